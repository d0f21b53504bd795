id: strimzi-api-removed
title: Strimzi removed this API version or field
impact: broken
severity: {production: high, test: high, development: high}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_schema.removed
references:
  - https://strimzi.io/docs/operators/latest/deploying.html#assembly-api-conversion-str
why: >-
  Kubernetes rejects API versions that the operator's CRDs do not serve. It rejects removed fields
  too, or drops them silently if the client does not validate strictly.
problems:
  version-removed:
    title: Strimzi no longer serves this API version
    about-removal: true
    message: >-
      {resource.name} {uses|use} apiVersion {version}, which Strimzi {release} and later reject.
    fix:
      summary: >-
        Convert the resource to the API version of your operator: `v1beta2` up to Strimzi 0.48, and
        `v1` from 0.49
      note: >-
        Use `api-conversion.sh convert-file` of Strimzi 0.22 for v1beta2, then `v1-api-conversion.sh
        convert-file` for v1. Both are on Strimzi's release page.
  field-removed:
    title: Field does not exist in the v1 API
    about-removal: true
    severity: {production: medium, test: medium, development: medium}
    escalate: &under-flux
      - when: resource.is_applied_by_flux
        severity: {production: high, test: high, development: high}
    message: "{resource.name} {sets|set} {item}, which the v1 API does not have."
    fix:
      summary: Convert `{item}` to the `v1` API
      note:
        - when: replacement != ""
          text: Replace it with {replacement}.
        - when: replacement == ""
          text: The v1beta2 API reference of Strimzi 0.51 gives its replacement, if there is one.
        - when: item == "spec.zookeeper"
          text: >-
            Migrate an existing cluster to KRaft with Strimzi 0.45 and Kafka 3.9 first. Removing
            ZooKeeper without a migration loses its metadata.
        - when: item == "spec.storage.overrides"
          text: Use one KafkaNodePool for each storage class.
  field-not-in-operator:
    title: Installed operator does not support a field
    severity: {production: medium, test: medium, development: medium}
    escalate: *under-flux
    message: "{resource.name} {sets|set} {item}, which Strimzi {releases} does not have."
    fix: >-
      Install a Strimzi release that supports `{item}` together with its CRDs, or remove the field.
  value-removed:
    title: Value does not exist in the v1 API
    about-removal: true
    message: "{resource.name} {sets|set} {item}, which the v1 API does not allow."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix:
      summary: Convert `{item}` to the `v1` API
      note:
        - when: replacement != ""
          text: Replace it with {replacement}.
        - when: replacement == ""
          text: The v1beta2 API reference of Strimzi 0.51 gives its replacement, if there is one.
  value-not-in-operator:
    title: Installed operator does not support a value
    message: "{resource.name} {sets|set} {item}, which Strimzi {releases} does not allow."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: >-
      Install a Strimzi release that supports `{item}` together with its CRDs, or use another value.
ko:
  title: Strimzi에서 제거된 API 버전이나 필드입니다
  why: Kubernetes는 오퍼레이터의 CRD가 제공하지 않는 API 버전을 거부합니다. 제거된 필드도 거부하며, 클라이언트가 엄격히 검증하지 않으면 알리지 않고 버립니다.
  problems:
    version-removed:
      title: Strimzi가 이 API 버전을 더 이상 제공하지 않습니다
      message: "{resource.name}의 apiVersion({version})은 Strimzi {release}부터 거부됩니다."
      fix:
        summary: 리소스를 오퍼레이터의 API 버전(Strimzi 0.48까지 `v1beta2`, 0.49부터 `v1`)으로 변환합니다
        note: >-
          v1beta2에는 Strimzi 0.22의 `api-conversion.sh convert-file`을, 이어서
          v1에는 `v1-api-conversion.sh convert-file`을 사용하십시오. 둘 다 Strimzi
          릴리스 페이지에 있습니다.
    field-removed:
      title: v1 API에 없는 필드입니다
      message: "{resource.name}에 v1 API에는 없는 {item} 필드가 있습니다."
      fix:
        summary: "`{item}` 필드를 `v1` API에 맞게 변환합니다"
        note:
          - 대신 {replacement} 필드를 사용하십시오.
          - 대체 필드가 있다면 Strimzi 0.51의 v1beta2 API 레퍼런스에 나와 있습니다.
          - >-
            기존 클러스터는 먼저 Strimzi 0.45와 Kafka 3.9에서 KRaft로 마이그레이션하십시오.
            마이그레이션 없이 ZooKeeper를 제거하면 메타데이터를 잃습니다.
          - 스토리지 클래스마다 KafkaNodePool을 하나씩 사용하십시오.
    field-not-in-operator:
      title: 설치된 오퍼레이터가 지원하지 않는 필드입니다
      message: "{resource.name}에 Strimzi {releases}에는 없는 {item} 필드가 있습니다."
      fix: "`{item}` 필드를 지원하는 Strimzi 릴리스를 CRD와 함께 설치하거나 필드를 제거합니다."
    value-removed:
      title: v1 API에 없는 값입니다
      message: "{resource.name}의 {item} 값은 v1 API에서 허용되지 않습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix:
        summary: "`{item}` 값을 `v1` API에 맞게 변환합니다"
        note:
          - 대신 {replacement} 설정을 사용하십시오.
          - 대체할 값이 있다면 Strimzi 0.51의 v1beta2 API 레퍼런스에 나와 있습니다.
    value-not-in-operator:
      title: 설치된 오퍼레이터가 지원하지 않는 값입니다
      message: "{resource.name}의 {item} 값은 Strimzi {releases}에서 허용되지 않습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`{item}` 값을 지원하는 Strimzi 릴리스를 CRD와 함께 설치하거나 다른 값을 사용합니다."
examples:
  - bad: strimzi
    name: brokers in the Kafka resource itself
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
          # finding: field-removed
          replicas: 3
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
    name: an API version of Strimzi 0.22
    text: |
      apiVersion: operators.coreos.com/v1alpha1
      kind: Subscription
      metadata: {name: strimzi}
      spec: {name: strimzi-kafka-operator, channel: strimzi-0.38.x}
      ---
      # finding: version-removed
      apiVersion: kafka.strimzi.io/v1beta1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: strimzi
    name: a field of a later release
    text: |
      apiVersion: operators.coreos.com/v1alpha1
      kind: Subscription
      metadata: {name: strimzi}
      spec: {name: strimzi-kafka-operator, channel: strimzi-0.38.x}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          # finding: field-not-in-operator
          quotas: {type: strimzi}
  - bad: strimzi
    name: a type of authentication that v1 has lost
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            # finding: value-removed
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: oauth}}
  - bad: strimzi
    name: a type of listener of a later release
    text: |
      apiVersion: operators.coreos.com/v1alpha1
      kind: Subscription
      metadata: {name: strimzi}
      spec: {name: strimzi-kafka-operator, channel: strimzi-0.30.x}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          # finding: value-not-in-operator
          listeners: [{name: tls, port: 9093, type: cluster-ip, tls: true}]
  - good: strimzi
    name: the current version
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
