id: related-service-refuses-to-start
title: Related service fails to start
impact: broken
severity: {production: critical, test: critical, development: high}
for: related-service
check: containers.related_services.service_startup
references:
  - https://kafka.apache.org/documentation/#connect_running
  - https://www.freedesktop.org/software/systemd/man/latest/systemd.service.html
why: Kafka Connect or systemd stops the service during startup.
problems:
  config-topic-partitioned:
    title: Connect's config topic has several partitions
    message: >-
      The config.storage.topic {topic.name} of {related_service.name} has {topic.partitions} partitions.
    why: >-
      Connect needs its configuration records in order, and fails to start unless the topic has
      one partition.
    fix:
      summary: Set `config.storage.topic` to a compacted topic with one partition
      effect: restart
      note: >-
        An existing topic cannot lose partitions. Save the connector configurations, and register
        them again with a new topic.
  daemon-in-simple-unit:
    title: systemd stops a server that runs as a daemon
    message: "{related_service.name} {uses|use} -daemon with Type={kind}."
    why: >-
      The start script exits immediately, and systemd then stops all processes of the unit.
    fix:
      summary: Remove `-daemon` from `ExecStart`
      effect: restart
  foreground-in-forking-unit:
    title: systemd waits for a server that never forks
    message: >-
      {related_service.name} {has|have} Type=forking but {starts|start} the server without -daemon.
    why: systemd stops the server when the start timeout expires.
    fix:
      summary: Set `Type=simple`
      effect: restart
ko:
  title: 관련 서비스가 시작되지 않습니다
  why: Kafka Connect나 systemd가 시작 중인 서비스를 중지합니다.
  problems:
    config-topic-partitioned:
      title: Connect 설정 토픽의 파티션이 여러 개입니다
      message: >-
        {related_service.name}의 config.storage.topic({topic.name})에 파티션이 {topic.partitions}개 있습니다.
      why: Connect는 설정 레코드의 순서가 보장되어야 하므로 파티션이 하나가 아니면 시작되지 않습니다.
      fix:
        summary: "`config.storage.topic`을 파티션이 하나인 컴팩션 토픽으로 설정합니다"
        note: 기존 토픽의 파티션은 줄일 수 없습니다. 커넥터 설정을 보관한 뒤 새 토픽으로 다시 등록합니다.
    daemon-in-simple-unit:
      title: 데몬으로 실행된 서버를 systemd가 중지합니다
      message: "{related_service.name}에서 Type={kind} 설정과 -daemon을 함께 사용합니다."
      why: 시작 스크립트가 곧바로 끝나면 systemd가 유닛의 모든 프로세스를 중지합니다.
      fix: "`ExecStart`에서 `-daemon`을 제거합니다"
    foreground-in-forking-unit:
      title: 포크하지 않는 서버를 systemd가 기다립니다
      message: "{related_service.name} 유닛은 Type=forking인데 -daemon 없이 서버를 시작합니다."
      why: 시작 제한 시간이 지나면 systemd가 서버를 중지합니다.
      fix: "`Type=simple`로 설정합니다"
examples:
  - bad: server.properties
    name: a systemd unit that puts Kafka into the background
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        Type=simple
        # finding: daemon-in-simple-unit
        ExecStart=/opt/kafka/bin/kafka-server-start.sh -daemon /etc/kafka/server.properties
  - good: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        Type=simple
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - bad: server.properties
    name: systemd waits for Kafka to go into the background
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding: foreground-in-forking-unit
        Type=forking
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - bad: compose
    name: Connect's configuration in several partitions
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka
            # finding: config-topic-partitioned
            KAFKA_CREATE_TOPICS: configs:10:1:compact,offsets:10:1:compact
        connect:
          image: debezium/connect:1.9
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            GROUP_ID: connect
            CONFIG_STORAGE_TOPIC: configs
            OFFSET_STORAGE_TOPIC: offsets
