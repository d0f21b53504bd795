id: kafka-version-unsupported
title: Kafka version no longer receives fixes
impact: upkeep
severity: {production: medium, test: low, development: low}
for: cluster
when: size(cluster.brokers) > 0
check: operations.kafka_release.support
about-release: true
yields-to: [kafka-version-vulnerable]
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/Time+Based+Release+Plan
  - https://kafka.apache.org/downloads
peers: [prowler/kafka_cluster_uses_latest_version]
why: Vulnerabilities and bugs that lose data stay unfixed in versions that are out of support.
fix:
  summary:
    - when: phase == "dual-write"
      text: Finalize the migration to KRaft first, and then upgrade
    - when: step == "other-chart"
      text: Move to Strimzi or another maintained chart, because Bitnami's public one is frozen
    - when: step == "other-image" && cluster.has_zookeeper_brokers
      text: >-
        Migrate to KRaft and to a maintained image such as `apache/kafka`. The current image is
        discontinued
    - when: step == "other-image"
      text: Move to a maintained image such as `apache/kafka`. The current image is discontinued
    - when: step == "unknown" && cluster.platform == "strimzi"
      text: Raise `spec.kafka.version` to the newest version that the operator supports
    - when: step == "unknown"
      text: Upgrade to the newest release of the image, or of its operator
    - when: cluster.platform == "strimzi" && cluster.has_zookeeper_brokers && operator != ""
      text: >-
        Migrate to KRaft on Strimzi 0.45, then alternate between upgrading Strimzi and Kafka until
        you reach Strimzi {operator} and Kafka {target}
    - when: step == "operator-in-turns" && needs_conversion
      text: >-
        Upgrade the operator and Kafka in turns, converting the CRDs to `v1` before Strimzi 1.0, up
        to Strimzi {operator} with Kafka {target}
    - when: needs_conversion
      text: >-
        Convert the resources and CRDs to `v1`, upgrade Strimzi to {operator} if it is older, and
        set `spec.kafka.version` to {target}
    - when: step == "operator-in-turns"
      text: Upgrade the operator and Kafka in turns, up to Strimzi {operator} with Kafka {target}
    - when: step == "operator-first"
      text: Upgrade Strimzi to {operator} first, and then set `spec.kafka.version` to {target}
    - when: step == "operator-if-older"
      text: >-
        Upgrade Strimzi to {operator} if it is older, and then set `spec.kafka.version` to {target}
    - when: cluster.platform == "strimzi"
      text: Set `spec.kafka.version` to {target}
    - when: cluster.platform == "cfk"
      text: Upgrade to {product} {target}, after upgrading the operator to a release that supports it
    - when: phase == "unknown" && !cluster.has_zookeeper_brokers && at_least(release, '3.4')
      text: Upgrade to {product} {target}, once any migration from ZooKeeper is finalized
    - when: product != "Kafka"
      text: Upgrade to {product} {target}
    - when: cluster.has_zookeeper_brokers && at_least(release, '3.9')
      text: Migrate to KRaft, then upgrade to Kafka {target}
    - when: cluster.has_zookeeper_brokers
      text: Upgrade to Kafka 3.9, migrate to KRaft, then upgrade to Kafka {target}
    - when: cluster.has_kraft_nodes && !at_least(release, '3.3')
      text: Upgrade to Kafka 3.9 and raise `metadata.version`, and then upgrade to {target}
    - Upgrade to Kafka {target}
  service:
    image: "{image}"
  effect: rolling-restart
  unsafe: true
  note:
    - &defects
      when: size(defects) > 1
      text: The present release can {defects}.
    - &steps
      when: cluster.has_upgrade_steps
      text: >-
        `kafkalint upgrade` shows the remaining steps, what blocks them, and the next edit.
  platforms:
    msk terraform:
      summary: Set `kafka_version` to a version that MSK supports ({cluster.offered_versions})
      note: &msk-note
        - *defects
        - *steps
        - "`aws kafka get-compatible-kafka-versions` lists the versions that this cluster can be upgraded to."
    msk cloudformation:
      summary: Set `KafkaVersion` to a version that MSK supports ({cluster.offered_versions})
      note: *msk-note
    msk:
      summary: Upgrade to a version that MSK supports ({cluster.offered_versions})
      note: *msk-note
    strimzi:
      note:
        - *defects
        - *steps
        - when: needs_conversion
          text: >-
            Before Strimzi 1.0, convert the manifests to v1, and run `v1-api-conversion.sh
            convert-resource --all-namespaces` and `v1-api-conversion.sh crd-upgrade` on 0.49 to 0.51.
problems:
  power-loss-bug:
    title: Kafka release can lose data after a power loss
    impact: data-loss
    severity: {production: medium, test: low, development: off}
    message: Kafka {release} can {first_defect}.
    why: The bug needs a host to stop before its writes reach the disk, and only a later release fixes it.
  end-of-support:
    message: Kafka {release} is no longer supported.
  data-loss-bug:
    title: Kafka release has a bug that loses data or stops clients
    impact: data-loss
    severity: {production: high, test: medium, development: low}
    message:
      - when: size(defects) > 1
        text: Kafka {release} has {size(defects)} known bugs, and can {first_defect}.
      - Kafka {release} can {first_defect}.
    why: The bug can occur with this cluster's current settings, and only a later release fixes it.
ko:
  title: 더 이상 수정이 제공되지 않는 Kafka 버전입니다
  why: 지원이 끝난 버전에서는 취약점과 데이터 유실 버그가 수정되지 않습니다.
  fix:
    summary:
      - 먼저 KRaft 마이그레이션을 확정한 뒤 업그레이드합니다
      - Bitnami의 공개 차트는 더 이상 갱신되지 않으므로 Strimzi나 유지보수되는 다른 차트로 이전합니다
      - KRaft로 마이그레이션하고 `apache/kafka`처럼 유지보수되는 이미지로 이전합니다. 현재 이미지는 단종되었습니다
      - "`apache/kafka`처럼 유지보수되는 이미지로 이전합니다. 현재 이미지는 단종되었습니다"
      - "`spec.kafka.version`을 오퍼레이터가 지원하는 최신 버전으로 올립니다"
      - 이미지나 오퍼레이터를 최신 릴리스로 업그레이드합니다
      - >-
        Strimzi 0.45에서 KRaft로 마이그레이션한 뒤 Strimzi {operator}, Kafka {target}까지
        Strimzi와 Kafka를 번갈아 업그레이드합니다
      - Strimzi {operator}, Kafka {target}까지 번갈아 업그레이드하되, Strimzi 1.0 전에 CRD를 `v1`로 변환합니다
      - 리소스와 CRD를 `v1`로 변환하고 Strimzi를 {operator} 이상으로 올린 뒤 `spec.kafka.version`을 {target} 버전으로 올립니다
      - Strimzi {operator}, Kafka {target}까지 오퍼레이터와 Kafka를 번갈아 업그레이드합니다
      - 먼저 Strimzi를 {operator} 버전으로 업그레이드한 뒤 `spec.kafka.version`을 {target} 버전으로 올립니다
      - Strimzi가 {operator} 미만이면 먼저 업그레이드한 뒤 `spec.kafka.version`을 {target} 버전으로 올립니다
      - "`spec.kafka.version`을 {target} 버전으로 올립니다"
      - 오퍼레이터를 {product} {target} 지원 릴리스로 먼저 올린 뒤 그 버전으로 업그레이드합니다
      - ZooKeeper 마이그레이션 중이라면 먼저 확정한 뒤 {product} {target} 버전으로 업그레이드합니다
      - "{product} {target} 버전으로 업그레이드합니다"
      - KRaft로 마이그레이션한 뒤 Kafka {target} 버전으로 업그레이드합니다
      - Kafka 3.9로 업그레이드하고 KRaft로 마이그레이션한 뒤 Kafka {target} 버전으로 업그레이드합니다
      - Kafka 3.9로 업그레이드하고 `metadata.version`을 올린 뒤 {target} 버전으로 업그레이드합니다
      - Kafka {target} 버전으로 업그레이드합니다
    note:
      - &ko-defects "현재 릴리스의 알려진 문제는 다음과 같습니다: {defects}."
      - &ko-steps "`kafkalint upgrade` 명령으로 남은 단계와 차단 요인, 다음 수정 내용을 볼 수 있습니다."
    platforms:
      msk terraform:
        summary: "`kafka_version`을 MSK가 지원하는 버전({cluster.offered_versions})으로 설정합니다"
        note: &ko-msk-note
          - *ko-defects
          - *ko-steps
          - 이 클러스터에서 업그레이드할 수 있는 버전은 `aws kafka get-compatible-kafka-versions`로 확인합니다.
      msk cloudformation:
        summary: "`KafkaVersion`을 MSK가 지원하는 버전({cluster.offered_versions})으로 설정합니다"
        note: *ko-msk-note
      msk:
        summary: MSK가 지원하는 버전({cluster.offered_versions})으로 업그레이드합니다
        note: *ko-msk-note
      strimzi:
        note:
          - *ko-defects
          - *ko-steps
          - >-
            Strimzi 1.0으로 올리기 전에 0.49~0.51에서 매니페스트를 v1로 변환하고 `v1-api-conversion.sh convert-resource
            --all-namespaces`와 `v1-api-conversion.sh crd-upgrade`를 실행합니다.
  problems:
    power-loss-bug:
      title: 전원 장애 후 데이터가 유실될 수 있는 릴리스입니다
      message: Kafka {release}에 {first_defect} 버그가 있습니다.
      why: 쓰기가 디스크에 반영되기 전에 호스트가 멈추면 발생하는 버그이며, 이후 릴리스에서만 수정되었습니다.
    end-of-support:
      message: Kafka {release} 버전은 더 이상 지원되지 않습니다.
    data-loss-bug:
      title: 데이터 유실이나 클라이언트 중단 버그가 있는 릴리스입니다
      message:
        - Kafka {release}에 {first_defect} 등 버그 {size(defects)}개가 있습니다.
        - Kafka {release}에 {first_defect} 버그가 있습니다.
      why: 이 클러스터의 현재 설정에서 발생할 수 있는 버그이며, 이후 릴리스에서만 수정되었습니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          # finding: end-of-support
          image: apache/kafka:3.7.0
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - bad: compose
    name: a version from 2016
    by-hand: it has to leave ZooKeeper first, in several upgrades
    text: |
      services:
        kafka:
          # finding: data-loss-bug
          image: wurstmeister/kafka:0.10.2.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_HOST_NAME: kafka.example.com}
  - bad: compose
    name: a version with a fault that loses data
    by-hand: it has to leave ZooKeeper first
    text: |
      services:
        kafka:
          # finding: data-loss-bug
          image: bitnami/kafka:3.1.0
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_CFG_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", ALLOW_PLAINTEXT_LISTENER: "yes"}
  - bad: compose
    name: a supported release with a bug in tiered storage
    text: |
      services:
        kafka:
          # finding: data-loss-bug
          image: apache/kafka:4.3.1
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: "true"}
  - bad: compose
    name: a supported release that does not flush its time index
    text: |
      services:
        kafka:
          # finding: power-loss-bug
          image: apache/kafka:4.2.2
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: apache/kafka:4.4.0
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - good: compose
    name: an unknown version is not reported
    environment: test
    text: |
      services:
        kafka:
          image: apache/kafka:${KAFKA_VERSION}
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - bad: main.tf
    name: a version that MSK no longer supports
    by-hand: the way up depends on the versions that MSK offers
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        # finding: data-loss-bug
        kafka_version          = "2.8.1"
        number_of_broker_nodes = 3
      }
  - good: main.tf
    name: MSK supports versions for longer than the Apache project
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
      }
