id: no-restart-or-healthcheck
title: Node does not restart after a crash or reboot
impact: outage
severity: {production: medium, test: low, development: off}
for: node
when: has(node.restarts)
require: node.restarts && (!has(node.starts_at_boot) || node.starts_at_boot)
message:
  - when: has(node.starts_at_boot) && (!is_known(node.restarts) || node.restarts)
    text: The service is started but never enabled, so it stays down after a reboot.
  - when: cluster.platform == "vm"
    text: The service is not restarted automatically after a crash.
  - "{node.name} {is|are} not restarted automatically after a crash."
guide: "3"
references:
  - https://docs.docker.com/reference/compose-file/services/#restart
why: >-
  The node stays down until someone starts it. Meanwhile its copy of the data falls behind, and
  the next failure can take partitions offline.
fix:
  summary: Set a restart policy that restarts the node after a crash
  service:
    restart: unless-stopped
  platforms:
    swarm: Set `deploy.restart_policy.condition` to `any`
    compose: "Set `restart: unless-stopped` on the service"
    kubernetes: "Set `restartPolicy: Always` in the pod's `spec`"
    vm:
      summary:
        - when: has(node.starts_at_boot) && (!is_known(node.restarts) || node.restarts)
          text: "Add `enabled: true` to the task that starts the service"
        - Set a restart policy that restarts the node after a crash
      note:
        - when: "!node.is_containerised && !node.restarts"
          text: Set Restart=on-failure under [Service] in the systemd unit, and run `systemctl daemon-reload`.
        - when: node.is_containerised
          text: Give the container the restart policy unless-stopped.
ko:
  title: 장애나 재부팅 후 노드가 재시작되지 않습니다
  message:
    - 서비스를 시작만 하고 활성화(enable)하지 않아, 재부팅 후 중단된 상태로 남습니다.
    - 서비스가 비정상 종료 후 자동으로 재시작되지 않습니다.
    - "{node.name} 노드는 비정상 종료 후 자동으로 재시작되지 않습니다."
  why: 누군가 시작할 때까지 노드가 중단된 상태로 남습니다. 그동안 데이터 복제가 뒤처지고, 다음 장애 때 파티션이 오프라인이 될 수 있습니다.
  fix:
    summary: 비정상 종료 후 노드를 다시 시작하도록 재시작 정책을 설정합니다
    platforms:
      swarm: "`deploy.restart_policy.condition`을 `any`로 설정합니다"
      compose: "서비스에 `restart: unless-stopped`를 설정합니다"
      kubernetes: "파드의 `spec`에 `restartPolicy: Always`를 설정합니다"
      vm:
        summary:
          - "서비스를 시작하는 태스크에 `enabled: true`를 추가합니다"
          - 비정상 종료 후 노드를 다시 시작하도록 재시작 정책을 설정합니다
        note:
          - >-
            systemd 유닛의 [Service]에 Restart=on-failure를 설정하고
            `systemctl daemon-reload`를 실행합니다.
          - 컨테이너의 재시작 정책을 unless-stopped로 설정합니다.
examples:
  - bad: server.properties
    name: systemd does not restart services by default
    by-hand: the unit is no file of Kafka's own
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        LimitNOFILE=100000
  - bad: server.properties
    name: a unit that is only started
    by-hand: the task is no file of Kafka's own
    files:
      hosts: "[kafka]\nk1\n"
      site.yml: |
        - hosts: kafka
          tasks:
            - copy: {src: server.properties, dest: /etc/kafka/server.properties}
            - copy: {src: kafka.service, dest: /etc/systemd/system/kafka.service}
            # finding:
            - systemd: {name: kafka, state: started}
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        Restart=on-failure
  - bad: compose
    name: Docker does not restart containers by default
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          restart: unless-stopped
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: swarm
    name: Swarm restarts tasks by default
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          deploy: {placement: {constraints: [node.hostname == kafka-a]}}
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          restart: ${RESTART}
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
