id: gc-log-unbounded
title: Garbage collection log is never rotated
impact: outage
severity: {production: medium, test: low, development: off}
pedantic: true
for: node
when: size(node.jvm_options) > 0
require: is_absent(node.endless_gc_log)
message: "{node.name} {has|have} the Java option {node.endless_gc_log} without log rotation."
references:
  - https://kafka.apache.org/documentation/#java
why: >-
  KAFKA_GC_LOG_OPTS replaces the rotation options of Kafka's start script. The log then grows for
  as long as the process runs and can fill the disk.
fix:
  summary: Remove `KAFKA_GC_LOG_OPTS`, or add rotation to it
  effect: rolling-restart
  note: >-
    With -Xlog, use filecount=10,filesize=100M. On Java 8, add -XX:+UseGCLogFileRotation
    -XX:NumberOfGCLogFiles=10 -XX:GCLogFileSize=100M.
ko:
  title: GC 로그가 순환되지 않습니다
  message: "{node.name}에서 Java 옵션({node.endless_gc_log})을 로그 순환 없이 사용합니다."
  why: >-
    KAFKA_GC_LOG_OPTS는 Kafka 시작 스크립트의 순환 옵션을 대체합니다. 프로세스가 실행되는 동안 로그가
    계속 커져 디스크를 채울 수 있습니다.
  fix:
    summary: "`KAFKA_GC_LOG_OPTS`를 제거하거나 순환 옵션을 추가합니다"
    note: >-
      -Xlog에는 filecount=10,filesize=100M을 사용합니다. Java 8에서는
      -XX:+UseGCLogFileRotation -XX:NumberOfGCLogFiles=10
      -XX:GCLogFileSize=100M을 추가합니다.
examples:
  - bad: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        Environment="KAFKA_GC_LOG_OPTS=-Xloggc:/var/log/kafka/gc.log -XX:+PrintGCDetails -XX:+PrintGCDateStamps"
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - bad: server.properties
    name: a shell sets the options
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka-env.sh: |
        # finding:
        export KAFKA_GC_LOG_OPTS="-Xlog:gc*:file=/var/log/kafka/gc.log:time:filecount=0"
  - good: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        Environment="KAFKA_GC_LOG_OPTS=-Xlog:gc*:file=/var/log/kafka/gc.log:time:filecount=10,filesize=100M"
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
