id: kafka-version-vulnerable
title: Kafka release has known vulnerabilities
impact: exposure
severity: {production: medium, test: low, development: off}
for: cluster
when: size(cluster.brokers) > 0 && !has(cluster.managed)
check: operations.kafka_release.security
about-release: true
references:
  - https://kafka.apache.org/community/cve-list/
  - https://github.com/CVEProject/cvelistV5
why: Attackers can use published vulnerabilities to stop a broker or to read data without permission.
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
    strimzi:
      note:
        - *defects
        - *steps
        - when: needs_conversion
          text: >-
            Before Strimzi 1.0, convert the manifests to v1, and run `v1-api-conversion.sh
            convert-resource --all-namespaces` and `v1-api-conversion.sh crd-upgrade` on 0.49 to 0.51.
problems:
  vulnerable:
    message:
      - when: size(defects) > 1
        text: Kafka {release} has {size(defects)} known vulnerabilities, and can {first_defect}.
      - Kafka {release} can {first_defect}.
  exposed:
    title: Kafka release is open to a known attack
    severity: {production: high, test: medium, development: off}
    message: Anyone who reaches a public listener can make Kafka {release} {first_defect}.
ko:
  title: 알려진 취약점이 있는 Kafka 릴리스입니다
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
      strimzi:
        note:
          - *ko-defects
          - *ko-steps
          - >-
            Strimzi 1.0으로 올리기 전에 0.49~0.51에서 매니페스트를 v1로 변환하고 `v1-api-conversion.sh convert-resource
            --all-namespaces`와 `v1-api-conversion.sh crd-upgrade`를 실행합니다.
  problems:
    vulnerable:
      message:
        - Kafka {release}에 {first_defect} 등 취약점 {size(defects)}개가 있습니다.
        - Kafka {release}에 {first_defect} 취약점이 있습니다.
    exposed:
      title: Kafka 릴리스가 알려진 공격에 노출되어 있습니다
      message: Kafka {release}의 {first_defect} 취약점은 공개 리스너에서 인증 없이 악용할 수 있습니다.
  why: 공격자가 공개된 취약점으로 브로커를 중단시키거나 권한 없이 데이터를 읽을 수 있습니다.
examples:
  - bad: compose
    name: a supported version without its latest patch
    text: |
      services:
        kafka:
          # finding: vulnerable
          image: apache/kafka:4.3.1
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - bad: compose
    name: a public listener
    text: |
      services:
        kafka:
          # finding: exposed
          image: apache/kafka:4.2.0
          ports: ["9092:9092"]
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - good: compose
    name: the patch that fixes them
    environment: test
    text: |
      services:
        kafka:
          image: apache/kafka:4.3.2
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - undecided: compose
    name: Confluent fixes its own builds
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:8.3.0
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
