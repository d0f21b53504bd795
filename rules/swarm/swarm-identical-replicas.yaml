id: swarm-identical-replicas
title: Replicas share a data volume
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_containerised && node.has_many_copies
check: swarm.identical_replicas
guide: "3"
references:
  - https://docs.docker.com/engine/swarm/services/#replicated-or-global-services
  - https://docs.docker.com/reference/cli/docker/service/create/#create-services-using-templates
  - https://kafka.apache.org/documentation/#brokerconfigs_node.id
why: >-
  All replicas get the same configuration, but only one node can use a data directory.
  The others cannot join the cluster.
fix:
  summary: Define one service for each node, with its own ID, address and volume
  note:
    - >-
      Move the data of each node to its new volume first, and keep the ID that is stored with
      it.
    - when: cluster.platform == "swarm"
      text: >-
        To keep one service, make the values unique with templates such as {{.Task.Slot}} and
        {{.Node.Hostname}}.
  platforms:
    kubernetes:
      summary: >-
        Use a StatefulSet with `volumeClaimTemplates`, and derive the ID and the address from the
        pod name
problems:
  same-volume:
    title: Replicas use the same data volume
    message: All replicas of {node.name} store their data in {volume}.
ko:
  title: 레플리카들이 데이터 볼륨을 공유합니다
  why: 모든 레플리카가 같은 설정을 받지만 데이터 디렉터리는 한 노드만 쓸 수 있습니다. 나머지는 클러스터에 참여하지 못합니다.
  fix:
    summary: 노드마다 ID, 주소, 볼륨이 다른 서비스를 따로 정의합니다
    note:
      - 먼저 각 노드의 데이터를 새 볼륨으로 옮기고 데이터에 저장된 ID를 유지합니다.
      - 서비스 하나를 유지하려면 {{.Task.Slot}}, {{.Node.Hostname}} 같은 템플릿으로 값을 구분합니다.
    platforms:
      kubernetes: >-
        `volumeClaimTemplates`가 있는 StatefulSet을 쓰고 ID와 주소는 파드 이름에서 만듭니다
  problems:
    same-volume:
      title: 레플리카들이 같은 데이터 볼륨을 사용합니다
      message: "{node.name}의 모든 레플리카가 {volume}에 데이터를 저장합니다."
examples:
  - bad: compose
    name: the same volume, even with generated IDs
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {replicas: 3}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://:9092
          volumes:
            # finding: same-volume
            - data:/var/lib/kafka/data
      volumes: {data: {}}
  - good: swarm
    name: a global service has a volume on each machine
    text: |
      services:
        zk:
          image: zookeeper:3.9
          deploy: {mode: global}
          environment:
            ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
          volumes: ["data:/data", "log:/datalog"]
      volumes: {data: {}, log: {}}
  - good: swarm
    name: Swarm templates make the values unique
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          hostname: "{{.Node.Hostname}}"
          deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}
          environment:
            KAFKA_BROKER_ID: "{{.Task.Slot}}"
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://{{.Node.Hostname}}:9092"
          volumes: ["data:/var/lib/kafka/data"]
      volumes:
        data: {name: "data-{{.Task.Slot}}", driver: rexray/ebs}
  - good: swarm
    name: a single replica
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {replicas: 1, placement: {constraints: [node.hostname == kafka1]}}
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {replicas: "${BROKERS}"}
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          volumes: ["data:/var/lib/kafka/data"]
      volumes: {data: {}}
