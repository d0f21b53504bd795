id: acl-resource-unmatched
title: ACL resource name matches nothing
impact: broken
severity: {production: medium, test: medium, development: medium}
for: acl
check: authorization.resource_name
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-290%3A+Support+for+Prefixed+ACLs
why: >-
  Kafka treats * as a wildcard only if it is the whole name of a literal ACL. Anywhere else it is an
  ordinary character, and the ACL has no effect.
fix:
  summary:
    - when: cluster.may_allow_everyone
      text: >-
        Give all clients of these resources ACLs at once, because the first ACL locks out the others
        if `allow.everyone.if.no.acl.found` is `true`. Write one `{literal_type}` ACL for each full
        name, or a `{prefix_type}` ACL for each prefix
    - Write one `{literal_type}` ACL for each full name, or a `{prefix_type}` ACL for each prefix
  short:
    - when: new_name == "*" && cluster.may_allow_everyone
      text: >-
        Use `*` with the pattern type `{new_type}` once the cluster denies by default. It can lock
        out clients
    - when: size(new_name) > 0 && cluster.may_allow_everyone
      text: >-
        Use `{new_name}` with the pattern type `{new_type}`. As a first ACL, it can lock out other
        clients
    - when: size(new_name) > 0
      text: Use the name `{new_name}` with the pattern type `{new_type}`
    - when: size(matching_topics) > 0 && cluster.may_allow_everyone
      text: >-
        Write one `{new_type}` ACL each for {matching_topics}. A first ACL can lock out other
        clients
    - when: size(matching_topics) > 0
      text: Write one `{new_type}` ACL each for {matching_topics}
    - when: cluster.may_allow_everyone
      text: >-
        Write one `{literal_type}` ACL for each full name, or a `{prefix_type}` ACL for each prefix.
        A first ACL can lock out other clients
    - Write one `{literal_type}` ACL for each full name, or a `{prefix_type}` ACL for each prefix
  note:
    - when: size(new_name) > 0
      text: Here, use the name "{new_name}" with the pattern type {new_type}.
    - when: size(matching_topics) > 0
      text: The declared topics that fit the name are {matching_topics}.
problems:
  cluster-name:
    title: Cluster ACL has the wrong resource name
    message: A cluster ACL has the resource name {acl.resource_name} instead of kafka-cluster.
    why: The cluster resource is always named kafka-cluster, and Kafka rejects an ACL for any other name.
    fix:
      summary:
        - when: cluster.may_allow_everyone
          text: >-
            Use the name `kafka-cluster` only once the cluster denies by default. Until then, a
            first ACL on it locks out clients and can stop the brokers.
        - Set the resource name to `kafka-cluster`.
  wildcard-prefixed:
    title: ACL uses * as a prefix
    message: The ACL for {acl.resource_type} * has a prefix pattern type.
    fix:
      summary:
        - when: cluster.may_allow_everyone
          text: >-
            Use the pattern type `{new_type}` only once the cluster denies by default. Until then, a
            first ACL on `*` locks out all clients without ACLs.
        - Use the pattern type `{new_type}`.
  wildcard-in-name:
    title: ACL uses * inside a resource name
    message: The ACL for {acl.resource_type} {acl.resource_name} uses * as part of a name.
  filter-pattern-type:
    title: ACL has a pattern type that only filters accept
    severity: {production: high, test: high, development: high}
    message: An ACL cannot be created with the pattern type {written_type}.
    why: >-
      MATCH and ANY only select existing ACLs, to list or delete them. Kafka rejects a new ACL unless
      it is literal or prefixed.
ko:
  title: ACL의 리소스 이름과 일치하는 것이 없습니다
  why: Kafka는 literal ACL의 이름 전체가 *일 때만 와일드카드로 봅니다. 그 밖에는 일반 문자이므로 ACL이 적용되지 않습니다.
  fix:
    summary:
      - >-
        `allow.everyone.if.no.acl.found`가 `true`이면 첫 ACL이 다른 클라이언트를 차단하므로 이
        리소스의 모든 클라이언트에 ACL을 한꺼번에 부여합니다. 전체 이름마다 `{literal_type}` ACL을,
        또는 접두사마다 `{prefix_type}` ACL을 작성합니다
      - 전체 이름마다 `{literal_type}` ACL을, 또는 접두사마다 `{prefix_type}` ACL을 작성합니다
    short:
      - >-
        클러스터가 기본적으로 접근을 거부하게 된 뒤에 이름은 `*`, 패턴 유형은 `{new_type}` 값을
        사용합니다. 다른 클라이언트를 차단할 수 있습니다
      - >-
        이름은 `{new_name}`, 패턴 유형은 `{new_type}` 값을 사용합니다. 첫 ACL이면 다른 클라이언트를
        차단할 수 있습니다
      - 이름은 `{new_name}`, 패턴 유형은 `{new_type}` 값을 사용합니다
      - >-
        {matching_topics} 각각에 `{new_type}` ACL을 작성합니다. 첫 ACL은 다른 클라이언트를 차단할 수
        있습니다
      - "{matching_topics} 각각에 `{new_type}` ACL을 작성합니다"
      - >-
        전체 이름마다 `{literal_type}` ACL을, 또는 접두사마다 `{prefix_type}` ACL을 작성합니다. 첫
        ACL은 다른 클라이언트를 차단할 수 있습니다
      - 전체 이름마다 `{literal_type}` ACL을, 또는 접두사마다 `{prefix_type}` ACL을 작성합니다
    note:
      - 여기서는 이름은 "{new_name}", 패턴 유형은 {new_type} 값을 사용합니다.
      - 선언된 토픽 중 이 이름에 해당하는 것은 {matching_topics}입니다.
  problems:
    cluster-name:
      title: 클러스터 ACL의 리소스 이름이 잘못되었습니다
      message: 클러스터 ACL의 리소스 이름이 kafka-cluster가 아니라 {acl.resource_name}입니다.
      why: 클러스터 리소스의 이름은 항상 kafka-cluster이며 다른 이름의 ACL은 거부됩니다.
      fix:
        summary:
          - >-
            클러스터가 기본적으로 접근을 거부하게 된 뒤에 리소스 이름을 `kafka-cluster`로
            설정합니다. 그 전에는 첫 ACL이 다른 클라이언트를 차단하고 브로커를 멈출 수 있습니다.
          - 리소스 이름을 `kafka-cluster`로 설정합니다.
    wildcard-prefixed:
      title: ACL이 *를 접두사로 사용합니다
      message: "{acl.resource_type} * ACL의 패턴 유형이 접두사입니다."
      fix:
        summary:
          - >-
            클러스터가 기본적으로 접근을 거부하게 된 뒤에 패턴 유형을 `{new_type}` 값으로 바꿉니다.
            그 전에는 `*`의 첫 ACL이 ACL이 없는 모든 클라이언트를 차단합니다.
          - 패턴 유형을 `{new_type}` 값으로 바꿉니다.
    wildcard-in-name:
      title: ACL의 리소스 이름 안에 *가 있습니다
      message: "{acl.resource_type} {acl.resource_name} ACL이 *를 이름의 일부로 사용합니다."
    filter-pattern-type:
      title: ACL이 필터 전용 패턴 유형을 사용합니다
      message: 패턴 유형이 {written_type}인 ACL은 만들 수 없습니다.
      why: MATCH와 ANY는 기존 ACL을 조회하거나 삭제할 때만 사용합니다. Kafka는 literal이나 prefixed가 아닌 새 ACL을 거부합니다.
examples:
  - bad: main.tf
    name: the id of the cluster
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        # finding: cluster-name
        resource_name       = "lkc-12345"
        resource_type       = "Cluster"
        acl_principal       = "User:app"
        acl_operation       = "IdempotentWrite"
        acl_permission_type = "Allow"
      }
  - bad: main.tf
    name: a wildcard in a name
    text: |
      resource "confluent_kafka_acl" "orders" {
        resource_type = "TOPIC"
        # finding: wildcard-in-name
        resource_name = "orders*"
        pattern_type  = "LITERAL"
        principal     = "User:sa-12345"
        host          = "*"
        operation     = "WRITE"
        permission    = "ALLOW"
      }
  - bad: main.tf
    name: the pattern type of a filter
    text: |
      resource "kafka_acl" "groups" {
        resource_name = "*"
        resource_type = "Group"
        # finding: filter-pattern-type
        resource_pattern_type_filter = "Any"
        acl_principal                = "User:monitor"
        acl_operation                = "Describe"
        acl_permission_type          = "Allow"
      }
  - bad: strimzi
    name: a prefix that is a wildcard
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: main
      spec:
        kafka:
          authorization: {type: simple}
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        entityOperator: {topicOperator: {}, userOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata:
        name: app
        labels: {strimzi.io/cluster: main}
      spec:
        authentication: {type: tls}
        authorization:
          type: simple
          acls:
            # finding: wildcard-prefixed
            - resource: {type: topic, name: "*", patternType: prefix}
              operations: [Describe]
  - good: main.tf
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "writes" {
        resource_name       = "kafka-cluster"
        resource_type       = "Cluster"
        acl_principal       = "User:app"
        acl_operation       = "IdempotentWrite"
        acl_permission_type = "Allow"
      }
      resource "kafka_acl" "orders" {
        resource_name                = "orders-"
        resource_type                = "Topic"
        resource_pattern_type_filter = "Prefixed"
        acl_principal                = "User:app"
        acl_operation                = "Write"
        acl_permission_type          = "Allow"
      }
      resource "kafka_acl" "all" {
        resource_name       = "*"
        resource_type       = "Topic"
        acl_principal       = "User:monitor"
        acl_operation       = "Describe"
        acl_permission_type = "Allow"
      }
  - undecided: main.tf
    name: a variable without a value
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      variable "given" {}
      resource "kafka_acl" "orders" {
        resource_name       = var.given
        resource_type       = "Topic"
        acl_principal       = "User:app"
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
