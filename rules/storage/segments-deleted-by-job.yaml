id: segments-deleted-by-job
title: Cleanup job deletes files that Kafka is using
impact: data-loss
severity: {production: critical, test: high, development: low}
for: directory
check: storage.directories.cleanup_jobs
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.hours
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.bytes
why: >-
  Consumers lose records that retention would have kept, and the broker can take the directory
  offline. No space is freed while Kafka has the file open.
problems:
  segments-deleted:
    message: A job in {item} deletes segment files in {directory.shown_path} of {directory.node.name}.
    fix: Remove the job, and let Kafka delete old records with log.retention.hours and log.retention.bytes.
ko:
  title: 정리 작업이 Kafka가 사용 중인 파일을 삭제합니다
  why: >-
    보존되어야 할 레코드가 유실되고 브로커가 디렉터리를 오프라인으로 전환할 수 있습니다. Kafka가 파일을 열고 있는
    동안에는 공간도 확보되지 않습니다.
  problems:
    segments-deleted:
      message: >-
        {item}의 작업이 {directory.node.name}의 {directory.shown_path}에서
        세그먼트 파일을 삭제합니다.
      fix: >-
        이 작업을 제거하고, log.retention.hours와 log.retention.bytes로 Kafka가
        오래된 레코드를 삭제하게 합니다.
examples:
  - bad: server.properties
    files:
      server.properties: &broker |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      cron.d/kafka: |
        # finding: segments-deleted
        0 3 * * * kafka find /var/lib/kafka -name '*.log' -mtime +3 -delete
  - bad: server.properties
    name: a script
    files:
      server.properties: *broker
      clean-up.sh: |
        #!/bin/sh
        # finding: segments-deleted
        find /var/lib/kafka/ -type f -mtime +7 -exec rm -f {} \;
  - bad: server.properties
    name: logrotate takes the records for log files
    files:
      server.properties: *broker
      logrotate.d/kafka: |
        # finding: segments-deleted
        /var/lib/kafka/*/*.log {
          daily
          rotate 7
        }
  - bad: server.properties
    name: systemd cleans the folder up
    files:
      server.properties: *broker
      tmpfiles.d/kafka.conf: |
        # finding: segments-deleted
        d /var/lib/kafka 0750 kafka kafka 10d
  - good: server.properties
    name: Kafka's own log files
    files:
      server.properties: *broker
      cron.d/kafka: |
        0 3 * * * kafka find /opt/kafka/logs -name '*.log.*' -mtime +3 -delete
        5 3 * * * kafka find /var/lib/kafka -name 'server.log.*' -mtime +3 -delete
      tmpfiles.d/kafka.conf: |
        d /var/lib/kafka 0750 kafka kafka -
