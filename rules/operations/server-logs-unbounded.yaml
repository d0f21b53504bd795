id: server-logs-unbounded
title: Brokers never delete their own log files
impact: outage
severity: {production: medium, test: low, development: off}
for: related-service
when: related_service.role == "host"
require: related_service.endless_logs == ""
message: "{related_service.name}: application logs grow without limit and fill the disk ({related_service.endless_logs})"
references:
  - https://logging.apache.org/log4j/1.x/apidocs/org/apache/log4j/DailyRollingFileAppender.html
  - https://logging.apache.org/log4j/1.x/apidocs/org/apache/log4j/RollingFileAppender.html
  - https://logging.apache.org/log4j/2.x/manual/appenders/rolling-file.html
why: |
  The log4j.properties and log4j2.yaml of Kafka's releases start a new file every hour and keep all
  of them. After weeks or months the disk is full: a broker that has its data or its system there
  stops.
fix:
  summary: Limit the size and the number of the log files
  set:
    "{related_service.endless_appenders}": org.apache.log4j.RollingFileAppender
    "{related_service.endless_appenders.map(key, key + '.MaxFileSize')}": 100MB
    "{related_service.endless_appenders.map(key, key + '.MaxBackupIndex')}": 10
    StandardOutput: '{related_service.endless_output != "" && related_service.quiet_command == "" ? "journal" : ""}'
    ExecStart: '{related_service.endless_output == "" ? "" : related_service.quiet_command}'
    Type: '{related_service.endless_output == "kafkaServer.out" ? "simple" : ""}'
  unset:
    - "{related_service.endless_appenders.map(key, key + '.DatePattern')}"
  effect: rolling-restart
  note: "{related_service.endless_logs.contains('own Log4j') ? 'Install a Log4j configuration that deletes old files, and name it in KAFKA_LOG4J_OPTS' : size(related_service.dated_appenders) == 0 ? '' : 'Log4j 2 deletes old files where an appender has a DefaultRolloverStrategy with a Delete action'}"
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
        # finding:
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
                # finding:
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
        # finding:
        appender.file.filePattern=/var/log/kafka/server.log.%d{yyyy-MM-dd}
        appender.pruned.type=RollingFile
        appender.pruned.filePattern=/var/log/kafka/controller.log.%d{yyyy-MM-dd}
        appender.pruned.strategy.action.type=Delete
  - bad: server.properties
    name: systemd appends what Kafka prints to a file
    files:
      server.properties: &broker |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        # finding:
        StandardOutput=append:/var/log/kafka/output.log
  - bad: server.properties
    name: a shell writes it to a file
    files:
      server.properties: *broker
      kafka.service: |
        [Service]
        # finding:
        ExecStart=/bin/sh -c '/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties > /opt/kafka/kafka.log 2>&1'
  - bad: server.properties
    name: in the background, the start script writes it to kafkaServer.out
    files:
      server.properties: *broker
      kafka.service: |
        [Service]
        Type=forking
        # finding:
        ExecStart=/opt/kafka/bin/kafka-server-start.sh -daemon /etc/kafka/server.properties
  - good: server.properties
    name: logrotate takes care of the file
    files:
      server.properties: *broker
      logrotate.d/kafka: /var/log/kafka/*.log {copytruncate}
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        StandardOutput=append:/var/log/kafka/output.log
  - good: server.properties
    name: Log4j writes to its own files only
    files:
      server.properties: *broker
      log4j.properties: |
        log4j.rootLogger=INFO, kafkaAppender
        log4j.appender.kafkaAppender=org.apache.log4j.RollingFileAppender
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        StandardOutput=append:/var/log/kafka/output.log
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
          # finding:
          ansible.builtin.unarchive: {src: kafka_2.13-3.9.1.tgz, dest: /opt}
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
        - name: Configure the logs
          ansible.builtin.copy: {src: logging.properties, dest: /opt/kafka/config/log4j.properties}
