id: liveness-probe-harmful
title: Liveness probe kills healthy brokers
impact: outage
severity: {production: medium, test: low, development: off}
pedantic: true
for: broker
when: broker.is_containerised
check: kubernetes.pods.liveness_probe
references:
  - https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
  - https://issues.apache.org/jira/browse/KAFKA-14658
why: >-
  After an unclean shutdown, a broker recovers its logs before it opens its port, which can take
  many minutes. A probe that kills it in that time causes a restart loop.
problems:
  interrupts-recovery:
    title: Liveness probe interrupts log recovery
    message: >-
      The liveness probe kills {broker.name} if log recovery after a crash takes more than {seconds}
      {second|seconds}.
    fix:
      summary: >-
        Allow 20 minutes for recovery with a startupProbe on the broker's port (periodSeconds: 10,
        failureThreshold: 120)
      short: Add a `startupProbe` that allows 20 minutes for recovery
      platforms:
        bitnami-kafka <15:
          summary: Allow 20 minutes for recovery in the liveness probe
          code: |
            livenessProbe:
              periodSeconds: 10
              failureThreshold: 120
        bitnami-kafka <24:
          code: |
            startupProbe:
              enabled: true
              periodSeconds: 10
              failureThreshold: 120
        bitnami-kafka:
          code: |
            controller:  # also broker
              startupProbe:
                enabled: true
                periodSeconds: 10
                failureThreshold: 120
ko:
  title: 활성 프로브가 정상 브로커를 종료합니다
  why: 비정상 종료 후 브로커는 포트를 열기 전에 로그를 복구하며, 이는 오래 걸릴 수 있습니다. 그 사이 프로브가 브로커를 종료하면 재시작이 반복됩니다.
  problems:
    interrupts-recovery:
      title: 활성 프로브가 로그 복구를 중단시킵니다
      message: 장애 후 로그 복구가 {seconds}초를 넘으면 활성 프로브가 {broker.name}의 브로커 프로세스를 종료합니다.
      fix:
        summary: >-
          브로커 포트에 대한 startupProbe(periodSeconds: 10, failureThreshold: 120)로 복구 시간을 20분 허용합니다
        short: 복구에 20분을 허용하는 `startupProbe`를 추가합니다
        platforms:
          bitnami-kafka <15: 활성 프로브에서 복구 시간을 20분까지 허용합니다
examples:
  - bad: manifest.yaml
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
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.4.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
                # finding: interrupts-recovery
                livenessProbe:
                  tcpSocket: {port: 9092}
                  initialDelaySeconds: 30
  - good: manifest.yaml
    name: a startup probe with patience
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.4.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
                startupProbe: {tcpSocket: {port: 9092}, failureThreshold: 120}
                livenessProbe: {tcpSocket: {port: 9092}}
  - good: manifest.yaml
    name: a probe that looks for the process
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.4.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
                livenessProbe: {exec: {command: [pgrep, -f, kafka]}}
