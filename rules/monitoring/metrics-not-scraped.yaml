id: metrics-not-scraped
title: Prometheus does not scrape an exporter
impact: upkeep
severity: {production: medium, test: low, development: off}
for: cluster
when: size(cluster.scrape_targets) > 0
require: size(cluster.unscraped_exporters) == 0
message: No Prometheus job scrapes {cluster.unscraped_exporters}.
guide: "6"
references:
  - https://prometheus.io/docs/prometheus/latest/configuration/configuration/#scrape_config
why: Metrics that are not scraped are not stored, and alerts on them stay silent during an outage.
fix: Add {cluster.unscraped_exporters} to the targets of a job in `scrape_configs`.
ko:
  title: Prometheus가 익스포터를 수집하지 않습니다
  message: '{cluster.unscraped_exporters}의 메트릭을 수집하는 Prometheus 작업이 없습니다.'
  why: 수집하지 않는 메트릭은 저장되지 않으며 관련 알람은 장애 중에도 발생하지 않습니다.
  fix: "`scrape_configs`의 작업에 {cluster.unscraped_exporters} 대상을 추가합니다."
examples:
  - bad: compose.yml
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          kafka-exporter:
            image: danielqsj/kafka-exporter:v1.9.0
            command: --kafka.server=kafka:9092
          console:
            image: redpandadata/console:v3.1.0
            environment: {KAFKA_BROKERS: "kafka:9092"}
      prometheus.yml: |
        scrape_configs:
          - job_name: applications
            static_configs:
              # finding:
              - targets: ["console:8080"]
  - good: compose.yml
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          kafka-exporter:
            image: danielqsj/kafka-exporter:v1.9.0
            command: --kafka.server=kafka:9092
      prometheus.yml: |
        scrape_configs:
          - job_name: kafka
            static_configs:
              - targets: ["kafka-exporter:9308"]
  - undecided: compose.yml
    name: Prometheus finds its targets itself
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          kafka-exporter:
            image: danielqsj/kafka-exporter:v1.9.0
            command: --kafka.server=kafka:9092
      prometheus.yml: |
        scrape_configs:
          - job_name: containers
            docker_sd_configs: [{host: "unix:///var/run/docker.sock"}]
