id: log-dir-backslashes-lost
title: Windows data path loses its backslashes
impact: broken
severity: {production: medium, test: medium, development: medium}
for: directory
require: '!directory.path.matches("^[A-Za-z]:[^/\\\\]")'
message: The data directory of {directory.node.name} is parsed as {directory.path}, without its backslashes.
references:
  - https://docs.oracle.com/en/java/javase/21/docs/api/java.base/java/util/Properties.html#load(java.io.Reader)
why: >-
  In a properties file, a backslash starts an escape sequence. The server fails to create the
  directory, or writes its data below its working directory.
fix:
  summary: Write the path with forward slashes, as in `C:/kafka/data`
  effect: restart
  note: If the node already has data, stop it and move the data there first.
ko:
  title: Windows 데이터 경로의 백슬래시가 사라집니다
  message: "{directory.node.name}의 데이터 디렉터리가 백슬래시 없는 경로({directory.path})로 해석됩니다."
  why: properties 파일에서 백슬래시는 이스케이프 문자입니다. 서버가 디렉터리를 만들지 못하거나 작업 디렉터리 아래에 데이터를 씁니다.
  fix:
    summary: "`C:/kafka/data`처럼 경로를 슬래시로 적습니다"
    note: 노드에 이미 데이터가 있다면 먼저 노드를 중지하고 데이터를 그곳으로 옮기십시오.
examples:
  - bad: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      # finding:
      log.dirs=C:\kafka\logs
  - good: server.properties
    environment: test
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=C:/kafka/logs,D:\\kafka\\logs
  - undecided: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=${DATA}
