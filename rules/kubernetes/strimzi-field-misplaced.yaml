id: strimzi-field-misplaced
title: Strimzi resource has an unknown field
impact: broken
about-key: true
severity: {production: medium, test: medium, development: medium}
escalate:
  - when: resource.is_applied_by_flux
    impact: broken
    severity: {production: high, test: high, development: high}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_schema.unknown_fields
references:
  - https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation
  - https://github.com/fluxcd/kustomize-controller/issues/699
why: >-
  kubectl reports an unknown field as an error, and Flux stops applying the whole Kustomization.
  Helm and Argo CD apply the rest, and the cluster runs with defaults.
problems:
  field-misplaced:
    title: Strimzi resource has a field at the wrong level
    message: "{resource.name} {sets|set} {item}, which is not a field at that level."
    fix: Move `{item}` to `{target}`.
  field-misspelt:
    title: Strimzi resource has a misspelt field
    message: "{resource.name} {sets|set} {item}, but the field is called {similar}."
    fix: >-
      Rename `{item}` to `{similar}`. Review its value first, because it has had no effect so far.
  field-of-kubernetes:
    title: Strimzi resource has a field of Kubernetes
    message: "{resource.name} {sets|set} {item}, for which Strimzi has {target}."
    fix: Use `{target}` instead. Review the value first, because it has had no effect so far.
  field-unknown:
    impact: upkeep
    severity: {production: medium, test: medium, development: low}
    message: "{resource.name} {sets|set} {item}, which Strimzi's CRD does not define."
    fix: Remove `{item}`, or look up the intended field with `kubectl explain`.
ko:
  title: Strimzi 리소스에 알 수 없는 필드가 있습니다
  why: 알 수 없는 필드가 있으면 kubectl은 오류를 내고 Flux는 Kustomization 전체의 적용을 중단합니다. Helm과 Argo CD는 나머지를 적용하므로 클러스터가 기본값으로 실행됩니다.
  problems:
    field-misplaced:
      title: Strimzi 리소스의 필드가 잘못된 위치에 있습니다
      message: "{resource.name}의 {item} 필드는 그 위치에 올 수 없습니다."
      fix: "`{item}` 필드를 `{target}` 위치로 옮깁니다."
    field-misspelt:
      title: Strimzi 리소스의 필드 이름에 오타가 있습니다
      message: "{resource.name}에 있는 {item} 필드의 올바른 이름은 {similar}입니다."
      fix: "`{item}` 필드를 `{similar}` 필드로 바꿉니다. 지금까지 적용되지 않던 값이므로 먼저 검토합니다."
    field-of-kubernetes:
      title: Strimzi 리소스에 Kubernetes의 필드가 있습니다
      message: "{resource.name}의 {item} 필드 대신 Strimzi에서는 {target} 필드를 씁니다."
      fix: 대신 `{target}` 필드를 사용합니다. 지금까지 적용되지 않던 값이므로 먼저 검토합니다.
    field-unknown:
      message: "{resource.name}에 Strimzi CRD에 정의되지 않은 {item} 필드가 있습니다."
      fix: "`{item}` 필드를 제거하거나 `kubectl explain`으로 의도한 필드를 찾습니다."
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
  - bad: strimzi
    name: fields that do not exist
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          # finding: field-misspelt
          authorisation: {type: simple}
          # finding: field-unknown
          autoscaling: {enabled: true}
  - bad: strimzi
    name: the names of a PersistentVolumeClaim and a pod
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          template:
            pod:
              # finding: field-of-kubernetes
              nodeSelector: {pool: kafka}
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
          # finding: field-of-kubernetes
          storageClassName: fast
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
