id: log-dir-backslashes-lost
title: The data directory is a Windows path that has lost its backslashes
impact: broken
severity: {production: high, test: high, development: high}
for: directory
require: '!directory.path.matches("^[A-Za-z]:[^/\\\\]")'
message: "{directory.node.name}: the data directory becomes {directory.path}, because properties files drop single backslashes"
references:
  - https://docs.oracle.com/en/java/javase/21/docs/api/java.base/java/util/Properties.html#load(java.io.Reader)
why: |
  In a property file, a backslash begins an escape: C:\tmp\kafka becomes "C:", a tab and "mpkafka". The
  server then fails to create the folder, or writes its data below the folder that it was started in.
fix:
  summary: Write the path with slashes, as in C:/kafka/data
  effect: restart
  note: Where a broker already runs, stop it and move its data there first.
  by-hand: the intended folders cannot be told from what is left
examples:
  - bad: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      # finding:
      log.dirs=C:\kafka\logs
  - good: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=C:/kafka/logs,D:\\kafka\\logs
  - undecided: server.properties
    text: |
      broker.id=1
      zookeeper.connect=localhost:2181
      log.dirs=${DATA}
