id: log-dir-relative
title: The data directory depends on where Kafka is started
impact: data-loss
severity: {production: high, test: medium, development: low}
for: directory
require: directory.path.matches("^(/|[A-Za-z]:|$)")
message: "{directory.node.name}: {directory.path} is a relative path, so the data directory is created under the current working directory"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: |
  Kafka expands neither ~ nor quotes in a path. Started from another folder, as by systemd, it does not
  find its data, and begins with an empty directory.
fix:
  summary: Write the whole path of the folder that has the data now, without quotes
  effect: restart
  by-hand: where the present data is depends on how Kafka was started
examples:
  - bad: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      # finding:
      log.dirs=~/kafka-data
  - bad: server.properties
    name: quotes are part of the path
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      # finding:
      log.dirs="/var/lib/kafka"
  - good: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=/var/lib/kafka,C:/kafka/data
  - undecided: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=${DATA}
