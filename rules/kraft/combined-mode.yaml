id: combined-mode
title: A node is both broker and controller
impact: upkeep
severity: {production: low, test: off, development: off, large-scale: high}
for: controller
require: "!controller.is_combined"
message: "{controller.name}: broker and controller share one process, so load on the broker can slow or stop the controller"
references:
  - https://kafka.apache.org/documentation/#kraft_role
why: |
  In combined mode, controllers share heap, disk and restarts with brokers, and cannot be restarted
  or scaled separately. Kafka's documentation advises against combined mode for critical
  deployments.
fix:
  summary: Run three dedicated controllers beside the brokers
  stages:
    - >-
      Look up kraft.version with `kafka-features.sh --bootstrap-server HOST:9092 describe`. If it is 0,
      upgrade Kafka to 4.1 or later, and run `kafka-features.sh --bootstrap-server HOST:9092 upgrade
      --feature kraft.version=1`. Then replace controller.quorum.voters by
      controller.quorum.bootstrap.servers on every node.
    - >-
      Add three controllers, one at a time. Format each with `kafka-storage.sh format --cluster-id ID
      --no-initial-controllers --config FILE`, and start it. When it has caught up, make it a voter with
      `kafka-metadata-quorum.sh --bootstrap-server HOST:9092 --command-config FILE add-controller`.
    - >-
      Turn the combined nodes into brokers, one at a time. Remove each from the quorum with
      `kafka-metadata-quorum.sh --bootstrap-server HOST:9092 remove-controller --controller-id ID
      --controller-directory-id DIRECTORY-ID`, and restart it with process.roles=broker.
examples:
  - bad: server.properties
    text: |
      # finding:
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
  - good: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    name: ZooKeeper mode has no KRaft controllers
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
