id: strimzi-forbidden-config
title: Strimzi ignores a setting in spec.kafka.config
impact: broken
severity: {production: medium, test: medium, development: medium}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_validation.ignored_settings
references:
  - https://strimzi.io/docs/operators/latest/configuring.html#type-KafkaClusterSpec-reference
peers: [strimzi/KafkaClusterSpec]
why: >-
  The operator drops the setting and only logs a warning. A cluster can look secured in its manifest
  and still be unprotected.
problems:
  setting-has-field:
    title: Strimzi takes this setting from another field
    message: The operator ignores {item} in spec.kafka.config of {resource.name}.
    fix: Remove `{item}`, and use `{replacement}` instead.
  setting-managed:
    title: Strimzi manages this setting itself
    message: The operator ignores {item} in spec.kafka.config of {resource.name}.
    fix: Remove `{item}` from `spec.kafka.config`.
ko:
  title: Strimzi가 spec.kafka.config의 설정을 무시합니다
  why: 오퍼레이터는 설정을 버리고 로그에 경고만 남깁니다. 매니페스트에서는 안전해 보이는 클러스터가 실제로는 보호되지 않을 수 있습니다.
  problems:
    setting-has-field:
      title: Strimzi는 이 설정을 다른 필드에서 가져옵니다
      message: 오퍼레이터는 {resource.name}의 spec.kafka.config에 있는 {item} 설정을 무시합니다.
      fix: "`{item}` 설정을 제거하고 대신 `{replacement}` 필드를 사용합니다."
    setting-managed:
      title: Strimzi가 직접 관리하는 설정입니다
      message: 오퍼레이터는 {resource.name}의 spec.kafka.config에 있는 {item} 설정을 무시합니다.
      fix: "`spec.kafka.config`에서 `{item}` 설정을 제거합니다."
examples:
  - bad: strimzi
    name: an authorizer that is never turned on
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          listeners:
            - name: secure
              port: 9093
              type: internal
              tls: true
              authentication:
                type: scram-sha-512
          config:
            # finding: setting-has-field
            authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
            min.insync.replicas: 2
        entityOperator:
          topicOperator: {}
          userOperator: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels:
          strimzi.io/cluster: orders
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
  - bad: strimzi
    name: a broker ID
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          config:
            # finding: setting-managed
            broker.id: 1
  - good: strimzi
    name: exceptions that are passed on
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          listeners:
            - name: secure
              port: 9093
              type: internal
              tls: true
              authentication:
                type: scram-sha-512
          config:
            ssl.enabled.protocols: TLSv1.3
            controller.quorum.election.timeout.ms: 2000
        entityOperator:
          topicOperator: {}
          userOperator: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels:
          strimzi.io/cluster: orders
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
        template:
          pod:
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {strimzi.io/name: orders-kafka}}
  - undecided: strimzi
    name: Strimzi 0.49 and 0.50 ignore it, and 0.51 does not
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.1.0
          listeners:
            - name: secure
              port: 9093
              type: internal
              tls: true
              authentication:
                type: scram-sha-512
          config:
            listener.name.secure-9093.max.connections: 500
        entityOperator:
          topicOperator: {}
          userOperator: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels:
          strimzi.io/cluster: orders
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
