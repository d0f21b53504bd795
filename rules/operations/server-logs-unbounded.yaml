id: server-logs-unbounded
title: Application logs grow without limit
impact: outage
severity: {production: medium, test: low, development: off}
pedantic: true
for: related-service
when: related_service.role == "host"
check: operations.runtime.unbounded_logs
references:
  - https://logging.apache.org/log4j/1.x/apidocs/org/apache/log4j/DailyRollingFileAppender.html
  - https://logging.apache.org/log4j/1.x/apidocs/org/apache/log4j/RollingFileAppender.html
  - https://logging.apache.org/log4j/2.x/manual/appenders/rolling-file.html
why: >-
  After weeks or months the logs fill the disk. A broker with its data or operating system on that
  disk stops.
problems:
  default-log4j:
    title: Default Log4j configuration never deletes logs
    message: >-
      {related_service.name} {installs|install} Kafka with its default Log4j configuration, which
      keeps every server.log.* file.
    fix:
      summary: >-
        Install a Log4j configuration that deletes old files, and select it in `KAFKA_LOG4J_OPTS`
      effect: rolling-restart
  log4j-appender:
    title: Log4j appender never deletes old files
    message: &log4j-appender-message >-
      {related_service.name} {sets|set} no limit on the log files of {appenders}.
    fix:
      summary: Use `RollingFileAppender` with `MaxFileSize` and `MaxBackupIndex`
      set:
        "{keys}": org.apache.log4j.RollingFileAppender
        "{keys.map(key, key + '.MaxFileSize')}": 100MB
        "{keys.map(key, key + '.MaxBackupIndex')}": 10
      unset:
        - "{keys.map(key, key + '.DatePattern')}"
      effect: rolling-restart
      unsafe: true
  log4j2-appender:
    title: Log4j 2 appender never deletes old files
    message: *log4j-appender-message
    fix:
      summary: >-
        Give each appender a `DefaultRolloverStrategy` with a `Delete` action for its own files
      effect: rolling-restart
ko:
  title: 애플리케이션 로그가 제한 없이 커집니다
  why: 몇 주나 몇 달이 지나면 로그가 디스크를 채웁니다. 그 디스크에 데이터나 운영체제가 있는 브로커는 중단됩니다.
  problems:
    default-log4j:
      title: 기본 Log4j 설정은 로그를 삭제하지 않습니다
      message: >-
        {related_service.name}에서 server.log.* 파일을 모두 보관하는 기본 Log4j
        설정으로 Kafka를 설치합니다.
      fix: 오래된 파일을 삭제하는 Log4j 설정을 설치하고 `KAFKA_LOG4J_OPTS`에 지정합니다
    log4j-appender:
      title: Log4j 어펜더가 오래된 파일을 삭제하지 않습니다
      message: "{related_service.name}에 {appenders}의 로그 파일에 대한 제한이 없습니다."
      fix: "`RollingFileAppender`를 `MaxFileSize`, `MaxBackupIndex`와 함께 사용합니다"
    log4j2-appender:
      title: Log4j 2 어펜더가 오래된 파일을 삭제하지 않습니다
      message: "{related_service.name}에 {appenders}의 로그 파일에 대한 제한이 없습니다."
      fix: 각 어펜더에 자신의 파일만 지우는 `Delete` 액션이 있는 `DefaultRolloverStrategy`를 추가합니다
examples:
  - bad: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log4j.properties: |
        log4j.rootLogger=INFO, stdout, kafkaAppender
        log4j.appender.stdout=org.apache.log4j.ConsoleAppender
        # finding: log4j-appender
        log4j.appender.kafkaAppender=org.apache.log4j.DailyRollingFileAppender
        log4j.appender.kafkaAppender.DatePattern='.'yyyy-MM-dd-HH
        log4j.appender.kafkaAppender.File=${kafka.logs.dir}/server.log
  - bad: server.properties
    name: Kafka 4 uses Log4j 2
    by-hand: each appender needs a block that deletes old files
    files:
      server.properties: |
        process.roles=broker
        node.id=1
        controller.quorum.voters=101@c1:9093,102@c2:9093,103@c3:9093
        log.dirs=/var/lib/kafka
      log4j2.yaml: |
        Configuration:
          Appenders:
            RollingFile:
              - name: KafkaAppender
                fileName: "${sys:kafka.logs.dir}/server.log"
                # finding: log4j2-appender
                filePattern: "${sys:kafka.logs.dir}/server.log.%d{yyyy-MM-dd-HH}"
                TimeBasedTriggeringPolicy: {modulate: true, interval: 1}
  - bad: server.properties
    name: Log4j 2 in a property file
    by-hand: each appender needs an action that deletes old files
    files:
      server.properties: |
        process.roles=broker
        node.id=1
        controller.quorum.voters=101@c1:9093,102@c2:9093,103@c3:9093
        log.dirs=/var/lib/kafka
      log4j2.properties: |
        appender.file.type=RollingFile
        appender.file.name=file
        # finding: log4j2-appender
        appender.file.filePattern=/var/log/kafka/server.log.%d{yyyy-MM-dd}
        appender.pruned.type=RollingFile
        appender.pruned.filePattern=/var/log/kafka/controller.log.%d{yyyy-MM-dd}
        appender.pruned.strategy.action.type=Delete
  - good: server.properties
    name: Log4j 2 with a number of files, and with an age
    files:
      server.properties: |
        process.roles=broker
        node.id=1
        controller.quorum.voters=101@c1:9093,102@c2:9093,103@c3:9093
        log.dirs=/var/lib/kafka
      log4j2.yaml: |
        Configuration:
          Appenders:
            RollingFile:
              - name: KafkaAppender
                fileName: "${sys:kafka.logs.dir}/server.log"
                filePattern: "${sys:kafka.logs.dir}/server.log.%i"
                SizeBasedTriggeringPolicy: {size: 100MB}
                DefaultRolloverStrategy: {max: 10}
              - name: ControllerAppender
                fileName: "${sys:kafka.logs.dir}/controller.log"
                filePattern: "${sys:kafka.logs.dir}/controller.log.%d{yyyy-MM-dd}"
                TimeBasedTriggeringPolicy: {interval: 1}
                DefaultRolloverStrategy:
                  Delete:
                    basePath: "${sys:kafka.logs.dir}"
                    IfLastModified: {age: 7d}
  - good: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log4j.properties: |
        log4j.rootLogger=INFO, kafkaAppender
        log4j.appender.kafkaAppender=org.apache.log4j.RollingFileAppender
        log4j.appender.kafkaAppender.File=${kafka.logs.dir}/server.log
        log4j.appender.kafkaAppender.MaxFileSize=100MB
        log4j.appender.kafkaAppender.MaxBackupIndex=10
        log4j.appender.unused=org.apache.log4j.DailyRollingFileAppender
  - bad: server.properties
    name: a role that installs Kafka and leaves its logging as it is
    by-hand: the role needs a new file, and a task that installs it
    files:
      roles/kafka/templates/server.properties.j2: |
        broker.id={{ broker_id }}
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      roles/kafka/tasks/main.yml: |
        - name: Install Kafka
          # finding: default-log4j
          ansible.builtin.unarchive: {src: kafka_2.13-3.9.1.tgz, dest: /opt}
        - name: Configure Kafka
          ansible.builtin.template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
  - good: server.properties
    name: a role that installs its own configuration of Log4j
    files:
      roles/kafka/templates/server.properties.j2: |
        broker.id={{ broker_id }}
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      roles/kafka/tasks/main.yml: |
        - name: Install Kafka
          ansible.builtin.unarchive: {src: kafka_2.13-3.9.1.tgz, dest: /opt}
        - name: Configure Kafka
          ansible.builtin.template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
        - name: Configure the logs
          ansible.builtin.copy: {src: logging.properties, dest: /opt/kafka/config/log4j.properties}
