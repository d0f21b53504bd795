id: related-service-refuses-to-start
title: Related service fails to start
impact: broken
severity: {production: critical, test: critical, development: high}
for: related-service
check: containers.related_services.service_startup
references:
  - https://docs.confluent.io/platform/current/installation/docker/config-reference.html
  - https://github.com/debezium/container-images
why: >-
  The service exits at startup if a required variable is missing or a deprecated one is set.
problems:
  variable-missing:
    title: Required variable is not set
    message: "{related_service.name} does not set {names}, which its image requires."
    fix:
      summary: Set {names} in the environment of the container
      effect: restart
  variable-forbidden:
    title: Image rejects a deprecated variable
    message: "{related_service.name} sets {item}, which its image rejects."
    fix:
      summary: Remove {item}, and set the host and port in the listener variables
      effect: restart
  service-link-conflict:
    title: Kubernetes injects a variable that the image rejects
    message: >-
      Kubernetes sets {item} in {related_service.name} for a Service, and the image rejects it.
    fix:
      summary: Disable service links in the pod spec
      code: "enableServiceLinks: false"
      effect: restart
  jvm-options-quoted:
    title: JVM options contain literal quotes
    message: The quotes around {item} on {related_service.name} are part of its value.
    why: >-
      Java treats an argument that does not begin with a dash as the main class, and exits.
    fix:
      summary: Remove the quotes from the value of {item}
      effect: restart
  jvm-option-without-dash:
    title: JVM option has no leading dash
    message: "{item} on {related_service.name} does not begin with a dash."
    why: >-
      Java treats an argument that does not begin with a dash as the main class, and exits.
    fix:
      summary: Begin each option in {item} with a dash, as in -Xmx2g
      effect: restart
  host-name-shared:
    title: Schema Registry instances share a host name
    message: >-
      {related_service.name} is one of {count} Schema Registry instances with the same {item}.
    why: Leader election fails if two instances of a group advertise the same URL.
    fix:
      summary: Give each instance its own {item}
      effect: restart
      platforms:
        kubernetes:
          summary: Set {item} to the IP address of the pod
          code: |
            env:
              - name: {item}
                valueFrom:
                  fieldRef:
                    fieldPath: status.podIP
  exporter-not-restarted:
    title: Exporter exits before the brokers are ready
    impact: outage
    severity: {production: medium, test: medium, development: medium}
    message: >-
      {related_service.name} neither waits for a healthy broker nor has a restart policy.
    why: >-
      Kafka Exporter exits if its first connection fails, and it starts faster than a broker.
    fix:
      summary: Add a restart policy to the exporter
      code: "restart: unless-stopped"
      effect: restart
  config-topic-partitioned:
    title: Connect's config topic has several partitions
    message: >-
      The config.storage.topic {topic.name} of {related_service.name} has {topic.partitions} partitions.
    why: >-
      Connect needs its configuration records in order, and fails to start unless the topic has
      one partition.
    fix:
      summary: Set config.storage.topic to a compacted topic with one partition
      effect: restart
      note: >-
        An existing topic cannot lose partitions. Save the connector configurations, and register
        them again with a new topic.
  daemon-in-simple-unit:
    title: systemd stops a server that runs as a daemon
    message: "{related_service.name} uses -daemon with Type={kind}."
    why: >-
      The start script exits immediately, and systemd then stops all processes of the unit.
    fix:
      summary: Remove -daemon from ExecStart
      effect: restart
  foreground-in-forking-unit:
    title: systemd waits for a server that never forks
    message: "{related_service.name} has Type=forking but starts the server without -daemon."
    why: systemd stops the server when the start timeout expires.
    fix:
      summary: Set Type=simple
      effect: restart
ko:
  title: 관련 서비스가 시작되지 않습니다
  why: 필수 변수가 없거나 폐기된 변수가 있으면 서비스가 시작 중에 종료됩니다.
  problems:
    variable-missing:
      title: 필수 변수가 설정되지 않았습니다
      message: "{related_service.name}에 이미지가 요구하는 {names} 변수가 없습니다."
      fix: 컨테이너 환경에 {names} 변수를 설정합니다
    variable-forbidden:
      title: 이미지가 폐기된 변수를 거부합니다
      message: "{related_service.name}에 이미지가 거부하는 {item} 변수가 있습니다."
      fix: "{item} 변수를 제거하고 호스트와 포트는 리스너 변수에 설정합니다"
    service-link-conflict:
      title: 이미지가 거부하는 변수를 Kubernetes가 주입합니다
      message: Kubernetes가 Service 때문에 {related_service.name}에 설정하는 {item} 변수를 이미지가 거부합니다.
      fix: 파드 spec에서 서비스 링크를 끕니다
    jvm-options-quoted:
      title: JVM 옵션에 따옴표가 들어 있습니다
      message: "{related_service.name}의 {item} 값에 따옴표가 그대로 포함됩니다."
      why: Java는 대시로 시작하지 않는 인수를 메인 클래스로 간주하고 종료합니다.
      fix: "{item} 값에서 따옴표를 제거합니다"
    jvm-option-without-dash:
      title: JVM 옵션 앞에 대시가 없습니다
      message: "{related_service.name}의 {item} 값이 대시로 시작하지 않습니다."
      why: Java는 대시로 시작하지 않는 인수를 메인 클래스로 간주하고 종료합니다.
      fix: "{item}의 각 옵션을 -Xmx2g처럼 대시로 시작합니다"
    host-name-shared:
      title: Schema Registry 인스턴스의 호스트 이름이 같습니다
      message: "{related_service.name} 등 Schema Registry 인스턴스 {count}개의 {item} 값이 같습니다."
      why: 한 그룹의 두 인스턴스가 같은 URL을 광고하면 리더 선출이 실패합니다.
      fix:
        summary: 인스턴스마다 다른 {item} 값을 지정합니다
        platforms:
          kubernetes: "{item} 값을 파드의 IP 주소로 설정합니다"
    exporter-not-restarted:
      title: 브로커가 준비되기 전에 익스포터가 종료됩니다
      message: "{related_service.name} 서비스는 브로커가 준비되기를 기다리지 않고 재시작 정책도 없습니다."
      why: Kafka Exporter는 첫 연결에 실패하면 종료되며 브로커보다 빨리 시작됩니다.
      fix: 익스포터에 재시작 정책을 추가합니다
    config-topic-partitioned:
      title: Connect 설정 토픽의 파티션이 여러 개입니다
      message: >-
        {related_service.name}의 config.storage.topic({topic.name})에 파티션이 {topic.partitions}개 있습니다.
      why: Connect는 설정 레코드의 순서가 보장되어야 하므로 파티션이 하나가 아니면 시작되지 않습니다.
      fix:
        summary: config.storage.topic을 파티션이 하나인 컴팩션 토픽으로 설정합니다
        note: 기존 토픽의 파티션은 줄일 수 없습니다. 커넥터 설정을 보관한 뒤 새 토픽으로 다시 등록합니다.
    daemon-in-simple-unit:
      title: 데몬으로 실행된 서버를 systemd가 중지합니다
      message: "{related_service.name}에서 Type={kind} 설정과 -daemon을 함께 사용합니다."
      why: 시작 스크립트가 곧바로 끝나면 systemd가 유닛의 모든 프로세스를 중지합니다.
      fix: ExecStart에서 -daemon을 제거합니다
    foreground-in-forking-unit:
      title: 포크하지 않는 서버를 systemd가 기다립니다
      message: "{related_service.name} 유닛은 Type=forking인데 -daemon 없이 서버를 시작합니다."
      why: 시작 제한 시간이 지나면 systemd가 서버를 중지합니다.
      fix: Type=simple로 설정합니다
examples:
  - bad: compose
    name: an exporter that is faster than the broker
    by-hand: it may also wait for the broker to be healthy
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        # finding: exporter-not-restarted
        exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: ["--kafka.server=kafka:9092"]
          depends_on: [kafka]
  - good: compose
    name: an exporter that Docker starts again
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: ["--kafka.server=kafka:9092"]
          restart: unless-stopped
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
    name: a missing variable
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        # finding: variable-missing
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          environment:
            SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka:9092
  - bad: compose
    name: a variable that newer releases no longer read
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          environment:
            SCHEMA_REGISTRY_HOST_NAME: registry
            # finding: variable-missing
            SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL: zk.example.com:2181
  - bad: compose
    name: quotes in a list belong to the value
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        rest:
          image: confluentinc/cp-kafka-rest:7.6.1
          environment:
            - KAFKA_REST_BOOTSTRAP_SERVERS=kafka:9092
            # finding: jvm-options-quoted
            - KAFKA_HEAP_OPTS="-Xmx512m"
  - bad: kubernetes
    name: a Service that sets a variable
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        # finding: service-link-conflict
        name: schema-registry
      spec:
        selector: {app: registry}
        ports: [{port: 8081}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: registry}
      spec:
        selector: {matchLabels: {app: registry}}
        template:
          metadata: {labels: {app: registry}}
          spec:
            containers:
              - name: registry
                image: confluentinc/cp-schema-registry:7.6.1
                env:
                  - {name: SCHEMA_REGISTRY_HOST_NAME, value: registry}
                  - {name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "kafka-0.kafka:9092"}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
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
  - bad: compose
    name: the Avro converter needs a registry
    by-hand: the values have to be chosen
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_GROUP_ID: connect
            CONNECT_CONFIG_STORAGE_TOPIC: configs
            CONNECT_OFFSET_STORAGE_TOPIC: offsets
            CONNECT_STATUS_STORAGE_TOPIC: status
            CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
            # finding: variable-missing
            CONNECT_VALUE_CONVERTER: io.confluent.connect.avro.AvroConverter
            CONNECT_REST_ADVERTISED_HOST_NAME: connect
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        rest:
          image: confluentinc/cp-kafka-rest:7.6.1
          environment:
            KAFKA_REST_BOOTSTRAP_SERVERS: kafka:9092
            # finding: variable-forbidden
            KAFKA_REST_PORT: 8082
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        rest:
          image: confluentinc/cp-kafka-rest:7.6.1
          environment:
            KAFKA_REST_BOOTSTRAP_SERVERS: kafka:9092
            # finding: jvm-option-without-dash
            KAFKA_HEAP_OPTS: Xmx1g
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          scale: 2
          environment:
            SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka:9092
            # finding: host-name-shared
            SCHEMA_REGISTRY_HOST_NAME: registry
  - good: compose
    name: an exporter that waits for a healthy broker
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          healthcheck:
            test: /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --list
        exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: ["--kafka.server=kafka:9092"]
          depends_on: {kafka: {condition: service_healthy}}
  - good: compose
    name: an image of the project's own may set the variable
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        connect:
          build: ./connect
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
