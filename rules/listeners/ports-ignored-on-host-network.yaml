id: ports-ignored-on-host-network
title: Published ports are ignored on the host network
impact: broken
severity: {production: low, test: low, development: low}
for: host-container
check: listeners.ports.ignored_ports
references:
  - https://docs.docker.com/engine/network/drivers/host/
  - https://docs.docker.com/desktop/features/networking/
why: >-
  On the host network, Docker discards port mappings and the program listens directly on the
  machine. With Docker Desktop, that machine is a VM, so by default clients on macOS or Windows find
  nothing on localhost.
problems:
  redundant:
    title: Published ports have no effect
    message: "{host_container.name} {publishes|publish} ports, but {is|are} on the host network."
    fix: Remove `ports`, or remove `network_mode` so that Docker publishes them.
  remapped:
    title: Remapped port is closed on the host network
    severity: {production: medium, test: medium, development: medium}
    message: >-
      {host_container.name} {is|are} on the host network, where nothing listens on {its|their}
      published {ports:port|ports} {ports}.
    fix: Remove `network_mode`, or remove `ports` and point clients at the container's own port.
ko:
  title: 호스트 네트워크에서는 게시된 포트가 무시됩니다
  why: >-
    호스트 네트워크에서는 Docker가 포트 매핑을 무시하고 프로그램이 호스트에서 직접 수신합니다. Docker Desktop에서는
    그 호스트가 VM이므로 기본 설정에서는 macOS나 Windows의 클라이언트가 localhost로 연결할 수 없습니다.
  problems:
    redundant:
      title: 게시된 포트가 효과가 없습니다
      message: "{host_container.name} 서비스가 포트를 게시하지만 호스트 네트워크를 사용합니다."
      fix: "`ports`를 제거하거나, Docker가 포트를 게시하도록 `network_mode`를 제거합니다."
    remapped:
      title: 호스트 네트워크에서는 다른 번호로 매핑한 포트가 열리지 않습니다
      message: "{host_container.name} 서비스가 호스트 네트워크를 사용하므로 게시된 {ports} 포트가 열리지 않습니다."
      fix: "`network_mode`를 제거하거나, `ports`를 제거하고 클라이언트가 컨테이너의 원래 포트를 사용하게 합니다."
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          ports:
            # finding: redundant
            - "9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: compose
    name: clients are sent to a port that is not published
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          ports:
            # finding: remapped
            - "19092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: compose
    name: a user interface
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          network_mode: host
          ports:
            # finding: remapped
            - "8090:8080"
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "localhost:9092"}
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: PLAINTEXT://10.0.0.5:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
