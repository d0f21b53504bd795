id: cannot-lose-one-zone
title: The cluster does not survive the loss of one zone
impact: outage
severity: {production: critical, test: medium, development: off}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.is_on_one_machine && !cluster.spreads_itself && cluster.zone_count >= 2
require: cluster.survives_any_zone_loss
message: "losing one of {cluster.zone_count} zones stops the cluster: {join(cluster.zone_loss_causes, '; ')}"
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
  - https://kafka.apache.org/documentation/#kraft_deployment
why: |
  Kafka spreads the replicas of a partition over the zones as evenly as it can. After the loss of a
  zone, the remaining replicas must still reach min.insync.replicas, and the remaining voters must
  still be a majority. With two zones, one of them always holds too many voters.
fix:
  summary: Spread the brokers and the voters over three zones, and give every topic 3 replicas
  note: >-
    Brokers in two zones are enough if a third zone has a voter, and every topic has 4 replicas and
    min.insync.replicas=2.
  by-hand: it sums up other findings, which have their own changes
examples:
  - bad: files
    name: RF 3 over two zones leaves one replica
    files:
      a/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        # finding: cannot-lose-one-zone
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      b/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
      c/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      d/server.properties: |
        process.roles=broker,controller
        node.id=4
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
  - good: files
    name: three zones, RF 3, min.insync.replicas 2
    files:
      a/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      b/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
      c/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=c
        default.replication.factor=3
        min.insync.replicas=2
  - undecided: server.properties
    name: one file describes one broker, and there may be more
    text: |
      broker.id=1
      broker.rack=a
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
