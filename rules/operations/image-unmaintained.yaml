id: image-unmaintained
title: Image is no longer maintained
impact: upkeep
severity: {production: medium, test: low, development: low}
for: node
when: node.is_containerised
require: node.image_is_maintained
message: "{node.name} has the image {node.image_name}, which no longer receives updates."
references:
  - https://hub.docker.com/r/apache/kafka
why: An unmaintained image gets no security fixes for Kafka, Java or the operating system.
fix:
  summary: Move to the image {node.maintained_image}, one node at a time
  stages:
    - Start with the version that you run now, and upgrade after the move.
    - when: node.software == "kafka"
      text: >-
        Convert the settings to the new image's variables. Keep the node ID, the cluster ID and
        the data directory.
    - when: node.software == "zookeeper"
      text: Convert the settings to the new image's variables. Keep myid and the data directory.
    - Give the new image's user access to the data directory, which must be on a volume.
    - when: node.software == "kafka"
      text: Replace one node, and continue when no partition is under-replicated.
    - when: node.software == "zookeeper"
      text: Replace one server, and continue when it has rejoined the quorum.
  platforms:
    bitnami-kafka:
      summary: Plan a move to a chart or operator with maintained images
      stages: []
      note: This chart only runs images that are built like Bitnami's.
ko:
  title: 더 이상 유지보수되지 않는 이미지입니다
  message: "{node.name}의 이미지({node.image_name})는 더 이상 업데이트되지 않습니다."
  why: 유지보수되지 않는 이미지에는 Kafka, Java, 운영체제의 보안 수정이 제공되지 않습니다.
  fix:
    summary: 노드를 한 대씩 {node.maintained_image} 이미지로 옮깁니다
    stages:
      - 현재 실행 중인 버전으로 옮기고, 업그레이드는 그 뒤에 합니다.
      - 설정을 새 이미지의 변수로 바꿉니다. 노드 ID, 클러스터 ID, 데이터 디렉터리는 유지합니다.
      - 설정을 새 이미지의 변수로 바꿉니다. myid와 데이터 디렉터리는 유지합니다.
      - 새 이미지의 사용자에게 데이터 디렉터리 권한을 줍니다. 이 디렉터리는 볼륨에 있어야 합니다.
      - 노드 한 대를 교체하고, 복제 부족 파티션이 없어지면 계속합니다.
      - 서버 한 대를 교체하고, 쿼럼에 다시 참여하면 계속합니다.
    platforms:
      bitnami-kafka:
        summary: 이미지가 유지보수되는 차트나 오퍼레이터로 이전을 계획합니다
        note: 이 차트는 Bitnami 방식으로 빌드한 이미지만 실행할 수 있습니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          # finding:
          image: wurstmeister/kafka:2.13-2.8.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: a mirror of an unmaintained image
    text: |
      services:
        kafka:
          # finding:
          image: mirror.example.com/docker/bitnamilegacy/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
