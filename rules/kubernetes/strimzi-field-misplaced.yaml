id: strimzi-field-misplaced
title: Strimzi resource has a field at the wrong level
impact: broken
severity: {production: high, test: high, development: medium}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_api.misplaced
references:
  - https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
why: >-
  Kubernetes drops unknown fields. kubectl reports an error, but Helm and Argo CD apply the rest,
  and the cluster runs with defaults.
problems:
  field-misplaced:
    message: "{resource.name} sets {item}, which is not a field at that level."
    fix: Move {item} to {target}.
ko:
  title: Strimzi 리소스의 필드가 잘못된 위치에 있습니다
  why: Kubernetes는 알 수 없는 필드를 버립니다. kubectl은 오류를 내지만 Helm과 Argo CD는 나머지를 적용하므로 클러스터가 기본값으로 실행됩니다.
  problems:
    field-misplaced:
      message: "{resource.name}의 {item} 필드는 그 위치에 올 수 없습니다."
      fix: "{item} 필드를 {target} 위치로 옮깁니다."
examples:
  - bad: strimzi
    name: settings and storage one level too high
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
        # finding: field-misplaced
        config:
          default.replication.factor: 3
          min.insync.replicas: 2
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
        # finding: field-misplaced
        size: 100Gi
        storage:
          type: persistent-claim
          size: 100Gi
  - bad: strimzi
    name: a setting beside config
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
          # finding: field-misplaced
          min.insync.replicas: 2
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
  - good: strimzi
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
            default.replication.factor: 3
            min.insync.replicas: 2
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
