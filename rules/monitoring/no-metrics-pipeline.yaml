id: no-metrics-pipeline
title: Cluster exports no metrics
impact: upkeep
severity: {production: high, test: medium, development: low}
for: cluster
when: >-
  size(cluster.brokers) > 0
  && !("metrics" in cluster.monitored_elsewhere)
require: cluster.has_metrics_pipeline
message: The cluster has no metrics exporter, agent or reporter.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#monitoring
peers: [superstream/metrics, conduktor/MON-006]
why: >-
  Lost replicas and growing consumer lag cause no errors at first. Without metrics, the first sign
  of trouble is the outage.
fix:
  summary: Run an exporter such as danielqsj/kafka-exporter, and scrape its port 9308 with Prometheus
  short: Run `kafka-exporter`, and scrape its port 9308 with Prometheus
  note:
    - >-
      The exporter reports under-replicated partitions and consumer lag without a broker restart. It
      connects as a client, so secure the listeners first: that changes its port and credentials.
    - >-
      For broker internals, add the JMX exporter as a Java agent in EXTRA_ARGS. Install its jar
      first, or the broker fails to start.
  platforms:
    compose:
      summary: >-
        Add a kafka-exporter service to the brokers' network, and scrape its port 9308 with
        Prometheus
      short: Run `kafka-exporter`, and scrape its port 9308 with Prometheus
      code: "{cluster.exporter_snippet}"
      note: &secured
        - when: cluster.migrated_exporter_address != ""
          text: >-
            Secure the listeners first, because this configuration uses TLS and authentication. The
            migration of a running cluster also changes the port: use
            {cluster.migrated_exporter_address} after it.
    kubernetes:
      summary: Run kafka-exporter in a Deployment, and scrape its port 9308 with Prometheus
      short: Run `kafka-exporter`, and scrape its port 9308 with Prometheus
      code: "{cluster.exporter_snippet}"
      note: *secured
    strimzi:
      summary: >-
        Enable broker metrics and the lag exporter in the Kafka resource, and scrape them with a
        PodMonitor
      short: >-
        Add `spec.kafka.metricsConfig` and `spec.{cluster.lag_exporter_field}`, and scrape both with
        a PodMonitor
      code: "{cluster.strimzi_target.metrics}"
      note: >-
        Strimzi restarts the brokers one at a time. `kafkalint fix --select monitoring` also writes
        the ConfigMap, the PodMonitor and the alerts.
    bitnami-kafka <31.1:
      summary: &chart-summary Enable the chart's JMX exporter and its ServiceMonitor
      short: >-
        Set `metrics.jmx.enabled: true` and
        `metrics.jmx.image.repository: bitnamilegacy/jmx-exporter`
      code: |
        metrics:
          jmx:
            enabled: true
            image:
              repository: bitnamilegacy/jmx-exporter
          serviceMonitor:
            enabled: true
      note: &chart-note >-
        The exporter runs in every broker pod, and its default image has left Docker Hub. A mirror
        must have its image too. The ServiceMonitor needs the Prometheus Operator. The upgrade
        restarts the brokers.
    bitnami-kafka:
      summary: *chart-summary
      short: >-
        Set `metrics.jmx.enabled: true`, `metrics.jmx.image.repository: bitnamilegacy/jmx-exporter`
        and `global.security.allowInsecureImages: true`
      code: |
        metrics:
          jmx:
            enabled: true
            image:
              repository: bitnamilegacy/jmx-exporter
          serviceMonitor:
            enabled: true
        global:
          security:
            allowInsecureImages: true
      note: *chart-note
ko:
  title: 클러스터가 메트릭을 내보내지 않습니다
  message: "클러스터에 메트릭 익스포터, 에이전트, 리포터가 없습니다."
  why: 복제본 손실과 컨슈머 지연 증가는 처음에는 오류를 내지 않습니다. 메트릭이 없으면 장애가 나서야 문제를 알게 됩니다.
  fix:
    summary: danielqsj/kafka-exporter 같은 익스포터를 실행하고 Prometheus로 9308 포트를 수집합니다
    short: "`kafka-exporter`를 실행하고 Prometheus로 9308 포트를 수집합니다"
    note:
      - >-
        이 익스포터는 브로커 재시작 없이 복제 지연 파티션과 컨슈머 지연을 보고합니다. 클라이언트로 연결하므로 리스너 보안을 먼저
        적용하십시오. 보안을 적용하면 포트와 자격 증명이 바뀝니다.
      - >-
        브로커 내부 메트릭에는 JMX 익스포터를 EXTRA_ARGS에 Java 에이전트로 추가합니다. jar를 먼저 설치하지 않으면 브로커가 시작되지
        않습니다.
    platforms:
      compose:
        summary: 브로커의 네트워크에 kafka-exporter 서비스를 추가하고 Prometheus로 9308 포트를 수집합니다
        short: "`kafka-exporter`를 실행하고 Prometheus로 9308 포트를 수집합니다"
        note: &secured-ko
          - >-
            이 설정은 TLS와 인증을 사용하므로 리스너 보안을 먼저 적용하십시오. 실행 중인 클러스터를 마이그레이션하면 포트도
            바뀌므로 그 뒤에는 {cluster.migrated_exporter_address} 주소를 사용합니다.
      kubernetes:
        summary: kafka-exporter를 Deployment로 실행하고 Prometheus로 9308 포트를 수집합니다
        short: "`kafka-exporter`를 실행하고 Prometheus로 9308 포트를 수집합니다"
        note: *secured-ko
      strimzi:
        summary: Kafka 리소스에서 브로커 메트릭과 컨슈머 지연 익스포터를 활성화하고 PodMonitor로 수집합니다
        short: "`spec.kafka.metricsConfig`와 `spec.{cluster.lag_exporter_field}`를 추가하고 PodMonitor로 둘 다 수집합니다"
        note: >-
          Strimzi가 브로커를 한 대씩 재시작합니다. `kafkalint fix --select monitoring`은
          ConfigMap, PodMonitor, 알람도 작성합니다.
      bitnami-kafka <31.1:
        summary: &ko-chart-summary 차트의 JMX 익스포터와 ServiceMonitor를 활성화합니다
        short: >-
          `metrics.jmx.enabled: true`,
          `metrics.jmx.image.repository: bitnamilegacy/jmx-exporter` 설정을 적용합니다
        note: &ko-chart-note >-
          익스포터는 모든 브로커 파드에서 실행되며 기본 이미지는 Docker Hub에서 삭제되었습니다. 미러를 쓴다면 미러에도 이
          이미지가 있어야 합니다. ServiceMonitor에는 Prometheus Operator가 필요합니다. 업그레이드하면 브로커가 재시작됩니다.
      bitnami-kafka:
        summary: *ko-chart-summary
        short: >-
          `metrics.jmx.enabled: true`,
          `metrics.jmx.image.repository: bitnamilegacy/jmx-exporter`,
          `global.security.allowInsecureImages: true` 설정을 적용합니다
        note: *ko-chart-note
examples:
  - bad: compose
    name: no metrics are set up
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        kafka-exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: --kafka.server=kafka:9092
  - good: compose
    name: JMX is enabled and may be scraped
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_JMX_PORT: 9101}
  - undecided: server.properties
    name: a Java agent does not show in a property file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - good: main.tf
    name: MSK reports its metrics to CloudWatch
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
