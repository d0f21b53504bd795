id: data-on-windows
title: The broker stores its data on Windows
impact: outage
severity: {production: high, test: medium, development: medium}
for: directory
when: directory.node.software == "kafka"
require: '!directory.path.matches("^[A-Za-z]:[/\\\\]")'
message: "{directory.node.name}: on Windows, Kafka can crash and stay down when it deletes a topic or an expired segment"
references:
  - https://issues.apache.org/jira/browse/KAFKA-1194
  - https://kafka.apache.org/documentation/#os
why: |
  Kafka renames and deletes files that it still has open. Windows does not allow that, so the broker takes
  the folder for broken and shuts down, and fails again at the next start until the files are deleted by hand.
fix:
  summary: Run the broker on Linux (in WSL 2 or a container), with log.dirs on a Linux file system
  by-hand: another system is needed
examples:
  - bad: server.properties
    environment: development
    text: |
      broker.id=0
      zookeeper.connect=localhost:2181
      # finding:
      log.dirs=C:/kafka/data
  - good: server.properties
    environment: development
    text: |
      broker.id=0
      zookeeper.connect=localhost:2181
      log.dirs=/mnt/c/kafka/data
