id: docker-socket-mounted
title: Container has access to the Docker socket
impact: exposure
severity: {production: medium, test: low, development: low}
for: node
when: node.is_containerised
require: is_absent(node.docker_socket)
message: "{node.name} mounts the Docker socket at {node.docker_socket}."
references:
  - https://docs.docker.com/engine/security/#docker-daemon-attack-surface
peers: [compose-lint/CL-0001]
why: >-
  The Docker socket gives full control of the host, even if it is mounted read-only. A vulnerability
  in the broker or a plugin then compromises the host and all its containers.
fix:
  summary: Remove the mount of the Docker socket
  effect: restart
  note: >-
    If the start script gets the host name or the published port from Docker, set the advertised
    listeners explicitly first.
ko:
  title: 컨테이너가 Docker 소켓에 접근할 수 있습니다
  message: "{node.name}의 {node.docker_socket} 경로에 Docker 소켓이 마운트되어 있습니다."
  why: >-
    Docker 소켓은 읽기 전용으로 마운트해도 호스트 전체를 제어할 수 있게 합니다. 브로커나 플러그인의 취약점이 호스트와 모든 컨테이너로 번집니다.
  fix:
    summary: Docker 소켓 마운트를 제거합니다
    note: 시작 스크립트가 Docker에서 호스트 이름이나 게시 포트를 조회한다면 먼저 advertised.listeners를 직접 설정합니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            # finding:
            - /var/run/docker.sock:/var/run/docker.sock:ro
            - kafka:/kafka
      volumes: {kafka: {}}
  - bad: compose
    name: within a folder of the host
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            # finding:
            - /:/host:ro
  - good: compose
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes: [kafka:/kafka]
      volumes: {kafka: {}}
