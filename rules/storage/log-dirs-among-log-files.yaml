id: log-dirs-among-log-files
title: Records are kept among log files
impact: data-loss
severity: {production: medium, test: low, development: off}
for: directory
when: is_known(directory.path)
require: "!directory.is_among_log_files"
message: "{directory.node.name}: data is in {directory.shown_path}, next to application logs, so cleaning up old logs deletes records"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: |
  log.dirs is where Kafka keeps its records, not its log files. Segments end in .log too, so jobs that
  delete old log files delete them. And records grow by gigabytes: on the system's disk, they stop the
  whole machine.
fix:
  summary: Move the data to a disk of its own, and leave this directory to log files
  effect: restart
  note: |
    The new directory starts empty. Move one node at a time: stop it, copy its data there, and start it with
    the change.
  by-hand: which disk there is, no file says
examples:
  - bad: server.properties
    text: |
      broker.id=0
      # finding:
      log.dirs=/var/log/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: the folder of Kafka's own log files
    text: |
      broker.id=0
      # finding:
      log.dirs=/opt/kafka/logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/data/kafka/logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
