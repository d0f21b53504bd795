id: log-dirs-among-log-files
title: Data is stored among application logs
impact: data-loss
severity: {production: medium, test: low, development: off}
for: directory
when: is_known(directory.path)
require: "!directory.is_among_log_files"
message: The data of {directory.node.name} is in {directory.shown_path}, a directory for application logs.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: >-
  Segment files also end in .log, so jobs that clean up old logs delete records. The data can also
  fill the system disk.
fix:
  summary: Move the data to a dedicated disk
  effect: restart
  note: >-
    The new directory starts empty. Move one node at a time. Stop it, copy its data there, and
    start it with the new path.
ko:
  title: 데이터가 애플리케이션 로그와 함께 저장됩니다
  message: >-
    {directory.node.name}의 데이터가 애플리케이션 로그용
    디렉터리({directory.shown_path})에 있습니다.
  why: 세그먼트 파일도 .log로 끝나므로 오래된 로그를 정리하는 작업이 레코드를 삭제합니다. 데이터가 시스템 디스크를 채울 수도 있습니다.
  fix:
    summary: 데이터를 전용 디스크로 옮깁니다
    note: 새 디렉터리는 비어 있습니다. 노드를 한 대씩 중지하고 데이터를 복사한 뒤 새 경로로 시작합니다.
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
