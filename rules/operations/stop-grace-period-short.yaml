id: stop-grace-period-short
title: Broker cannot shut down cleanly
impact: outage
severity: {production: medium, test: low, development: off}
about-files: true
for: broker
when: broker.is_containerised || broker["controlled.shutdown.enable"] == false
check: operations.runtime.shutdown
references:
  - https://docs.docker.com/reference/compose-file/services/#stop_grace_period
  - https://kafka.apache.org/documentation/#basic_ops_restarting
why: >-
  A broker that is killed has not handed over partition leadership or closed its logs. Its
  partitions are offline for a while, and the next start has to recover the logs.
problems:
  grace-period-short:
    title: Broker has too little time to stop
    pedantic: true
    message: >-
      {broker.name} {has|have} only {seconds} {second|seconds} to shut down before being killed.
    fix:
      summary: Allow 120 seconds to stop, or more with many partitions
      service:
        stop_grace_period: 2m
      platforms:
        compose: Set `stop_grace_period` to `2m`, or more with many partitions
        strimzi: >-
          Set `template.pod.terminationGracePeriodSeconds` to 120, or more with many partitions
        kubernetes, helm: Set `terminationGracePeriodSeconds` to 120, or more with many partitions
  controlled-shutdown-disabled:
    title: Controlled shutdown is disabled
    message: "{broker.name} {has|have} controlled.shutdown.enable=false."
    why: The broker stops without handing over leadership, so its partitions go offline at every restart.
    fix:
      summary: Enable controlled shutdown
      short: Set {assignment}
      set:
        controlled.shutdown.enable: true
ko:
  title: 브로커가 정상적으로 종료될 수 없습니다
  why: >-
    강제 종료된 브로커는 파티션 리더를 넘기거나 로그를 닫지 못합니다. 파티션이 한동안 오프라인이 되고, 다음 시작 때
    로그를 복구해야 합니다.
  problems:
    grace-period-short:
      title: 브로커의 종료 대기 시간이 너무 짧습니다
      message: "{broker.name} 브로커는 {seconds}초 안에 종료하지 못하면 강제 종료됩니다."
      fix:
        summary: 종료 대기 시간을 120초로, 파티션이 많으면 더 길게 설정합니다
        platforms:
          compose: "`stop_grace_period`를 `2m`으로, 파티션이 많으면 더 길게 설정합니다"
          strimzi: "`template.pod.terminationGracePeriodSeconds`를 120으로, 파티션이 많으면 더 길게 설정합니다"
          kubernetes, helm: "`terminationGracePeriodSeconds`를 120으로, 파티션이 많으면 더 길게 설정합니다"
    controlled-shutdown-disabled:
      title: 제어된 종료가 꺼져 있습니다
      message: "{broker.name}에 controlled.shutdown.enable=false 설정이 있습니다."
      why: 브로커가 리더를 넘기지 않고 종료하므로 재시작할 때마다 파티션이 오프라인이 됩니다.
      fix:
        summary: 제어된 종료를 켭니다
        short: "{assignment} 설정을 적용합니다"
examples:
  - bad: server.properties
    name: leaders that are not moved
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: controlled-shutdown-disabled
      controlled.shutdown.enable=false
  - bad: compose
    name: Docker waits ten seconds by default
    text: |
      services:
        # finding: grace-period-short
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          # finding: grace-period-short
          stop_grace_period: 15s
  - good: manifest.yaml
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        replicas: 3
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            terminationGracePeriodSeconds: 180
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                command: [sh, -c, 'export KAFKA_BROKER_ID=${HOSTNAME##*-} && exec /etc/confluent/docker/run']
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          stop_grace_period: 1m30s
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          stop_grace_period: ${GRACE}
