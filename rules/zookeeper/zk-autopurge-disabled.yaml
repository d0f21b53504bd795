id: zk-autopurge-disabled
title: ZooKeeper never deletes old snapshots
impact: upkeep
severity: {production: medium, test: low, development: off}
for: zookeeper
require: zookeeper.purge_interval > 0
message: "{zookeeper.name}: automatic purging is off{is_set(zookeeper.purge_interval) ? ' (autopurge.purgeInterval)' : ''}, so old snapshots and transaction logs fill the disk"
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_maintenance
why: |
  ZooKeeper regularly writes new snapshots and transaction logs, and by default deletes none of
  them. When the disk is full, the server stops. When a majority of the servers has stopped, the
  Kafka brokers fail as well.
fix:
  summary: Delete old snapshots every day, with autopurge.purgeInterval=24
  set:
    autopurge.purgeInterval: 24
  effect: restart
  note: Three snapshots and their logs are kept unless autopurge.snapRetainCount is higher.
examples:
  - bad: zoo.cfg
    name: ZooKeeper defaults to 0
    text: |
      tickTime=2000
      # finding:
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - bad: compose
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            # finding:
            ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 0
  - good: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      autopurge.purgeInterval=24
  - undecided: compose
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: ${PURGE}
