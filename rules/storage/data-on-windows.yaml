id: data-on-windows
title: Broker stores its data on Windows
impact: outage
severity: {production: medium, test: low, development: low}
pedantic: true
about-files: true
for: directory
when: directory.node.software == "kafka"
require: '!directory.path.matches("^[A-Za-z]:[/\\\\]")'
message: >-
  The data of {directory.node.name} is in the Windows {directory.path:directory|directories}
  {directory.path}.
references:
  - https://issues.apache.org/jira/browse/KAFKA-1194
  - https://kafka.apache.org/documentation/#os
why: >-
  Windows does not let Kafka rename or delete open files. The broker can crash when it deletes a
  topic or an expired segment, and fail again at every start.
fix: Run the broker on Linux (WSL 2 or a container), with `log.dirs` on a Linux file system.
ko:
  title: 브로커가 Windows에 데이터를 저장합니다
  message: "{directory.node.name}의 데이터가 Windows 디렉터리({directory.path})에 있습니다."
  why: >-
    Windows에서는 Kafka가 열린 파일의 이름을 바꾸거나 삭제할 수 없습니다. 토픽이나 만료된 세그먼트를 삭제할 때
    브로커가 중단되고, 시작할 때마다 다시 실패할 수 있습니다.
  fix: 브로커를 Linux(WSL 2 또는 컨테이너)에서 실행하고 `log.dirs`를 Linux 파일 시스템에 둡니다.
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
