id: swarm-ignored-options
title: Swarm does not support an option of the service
impact: outage
severity: {production: medium, test: medium, development: low}
escalate:
  - when: node.works_without_unsupported_options
    severity: {production: low, test: low, development: off}
for: node
when: cluster.platform == "swarm"
require: node.unsupported_options == []
message: >-
  {node.name} sets {node.unsupported_options}, which docker stack deploy does not support.
references:
  - https://docs.docker.com/reference/cli/docker/stack/deploy/
  - https://docs.docker.com/reference/compose-file/deploy/
why: >-
  Swarm ignores some Compose options and rejects others. The service runs without the intended
  limits, networks or permissions, or is not deployed.
fix:
  summary: >-
    Remove {node.unsupported_options}, and use the equivalent under deploy where there is one
  effect: restart
  note:
    - when: size(node.rejected_options) > 0
      text: Deployment fails until you remove {node.rejected_options}.
    - >-
      Use deploy.resources.limits for memory and CPU, and deploy.restart_policy for restarts.
ko:
  title: Swarm이 서비스의 옵션을 지원하지 않습니다
  message: "{node.name}의 {node.unsupported_options} 옵션은 docker stack deploy에서 지원되지 않습니다."
  why: Swarm은 일부 Compose 옵션을 무시하거나 거부합니다. 서비스가 의도한 제한, 네트워크, 권한 없이 실행되거나 배포되지 않습니다.
  fix:
    summary: "{node.unsupported_options} 옵션을 제거하고 deploy 아래에 대응하는 옵션이 있으면 사용합니다"
    note:
      - "{node.rejected_options} 옵션을 제거하기 전에는 배포가 실패합니다."
      - 메모리와 CPU에는 deploy.resources.limits를, 재시작에는 deploy.restart_policy를 사용합니다.
examples:
  - bad: swarm
    name: rejected limits and a missing network
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          # finding:
          mem_limit: 4g
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
  - bad: swarm
    name: options that Swarm replaces or does not need
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          # finding:
          container_name: kafka
          restart: always
          depends_on: [zk]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
  - good: swarm
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy:
            placement: {constraints: [node.hostname == kafka1]}
            restart_policy: {condition: any}
            resources: {limits: {memory: 4G}}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
  - good: compose
    name: Compose supports all options, and `deploy` alone does not make a stack
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          restart: always
          container_name: kafka
          mem_limit: 4g
          deploy: {resources: {limits: {cpus: "2"}}}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
