id: mirrors-in-circles
title: Two clusters copy the same records to each other without end
impact: broken
severity: {production: critical, test: critical, development: high}
for: cluster
when: size(cluster.mirrors) > 0
require: cluster.circling_mirror == ""
message: "MirrorMaker copies records back to their source ({cluster.circling_mirror}): the records loop until the disks are full"
references:
  - https://kafka.apache.org/documentation/#georeplication-flow-secure
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-382%3A+MirrorMaker+2.0
why: |
  MirrorMaker 2 tells a copy by the name of its topic, which begins with the name of the source. With
  IdentityReplicationPolicy, copies have the names of the originals: in both directions, each copy is a new
  record for the other side. Two names for the same cluster have that effect under any policy.
fix:
  summary: Use DefaultReplicationPolicy in both directions, or mirror different topics each way
  effect: restart
  unsafe: true
  by-hand: consumers read other topics afterwards
examples:
  - bad: server.properties
    name: both names lead to the same cluster
    by-hand: the address of the other cluster is not in the file
    files:
      server.properties: |
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        listeners=PLAINTEXT://kafka-1.example.net:9092
      mm2.properties: |
        clusters=kafka,backup
        # finding:
        kafka.bootstrap.servers=kafka-1.example.net:9092
        backup.bootstrap.servers=kafka-1.example.net:9092
        kafka->backup.enabled=true
  - bad: server.properties
    files:
      a/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        listeners=SSL://east-1.example.net:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      b/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        listeners=SSL://west-1.example.net:9092
        zookeeper.connect=zk4:2181,zk5:2181,zk6:2181
      mm2.properties: |
        clusters=east,west
        east.bootstrap.servers=east-1.example.net:9092
        west.bootstrap.servers=west-1.example.net:9092
        east->west.enabled=true
        west->east.enabled=true
        # finding:
        replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
  - good: server.properties
    name: each topic goes one way
    files:
      a/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        listeners=SSL://east-1.example.net:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      b/server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        listeners=SSL://west-1.example.net:9092
        zookeeper.connect=zk4:2181,zk5:2181,zk6:2181
      mm2.properties: |
        clusters=east,west
        east.bootstrap.servers=east-1.example.net:9092
        west.bootstrap.servers=west-1.example.net:9092
        east->west.enabled=true
        east->west.topics=orders, payments
        west->east.enabled=true
        west->east.topics=stock
        replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy
