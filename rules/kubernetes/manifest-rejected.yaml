id: manifest-rejected
title: Manifest cannot be applied
impact: broken
severity: {production: critical, test: critical, development: critical}
for: resource
check: kubernetes.manifests.rejected
references:
  - https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#environment-variables
  - https://github.com/fluxcd/flux2/issues/1522
why: A new cluster is not created, and an existing one receives no further changes.
problems:
  key-duplicate:
    title: Kustomize rejects a duplicate key
    message: "{resource.name} {sets|set} {item} more than once, which Kustomize rejects."
    why: >-
      The build fails, so kubectl, Flux and Argo CD apply nothing of that kustomization. Without
      Kustomize, kubectl and Helm use the last value.
    fix: Keep only one `{item}`.
  variable-not-string:
    title: Environment variable is not a string
    message: "{resource.name} {sets|set} {item} to a number or a boolean, but Kubernetes requires a string."
    why: >-
      Kubernetes rejects the workload. A new one is not created, and an existing one receives no
      further changes.
    fix: Put the value of `{item}` in quotes.
ko:
  title: 매니페스트를 적용할 수 없습니다
  why: 새 클러스터는 생성되지 않고, 기존 클러스터에는 이후의 변경이 적용되지 않습니다.
  problems:
    key-duplicate:
      title: Kustomize가 중복된 키를 거부합니다
      message: "{resource.name}에 {item} 키가 두 번 이상 있어 Kustomize가 거부합니다."
      why: 빌드가 실패하므로 kubectl, Flux, Argo CD는 해당 kustomization을 전혀 적용하지 않습니다. Kustomize를 쓰지 않으면 kubectl과 Helm은 마지막 값을 사용합니다.
      fix: "`{item}` 키를 하나만 남깁니다."
    variable-not-string:
      title: 환경 변수가 문자열이 아닙니다
      message: "{resource.name}의 {item} 값이 숫자나 불리언이지만 Kubernetes는 문자열만 허용합니다."
      why: Kubernetes가 워크로드를 거부합니다. 새 워크로드는 생성되지 않고, 기존 워크로드에는 이후의 변경이 적용되지 않습니다.
      fix: "`{item}` 값을 따옴표로 감쌉니다."
examples:
  - bad: kafka.yaml
    name: a setting twice under Kustomize
    files:
      kustomization.yaml: |
        resources: [kafka.yaml]
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config:
              log.retention.hours: 72
              min.insync.replicas: 2
              # finding: key-duplicate
              log.retention.hours: 168
  - bad: kubernetes
    name: a number without quotes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        template:
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_NUM_PARTITIONS
                    # finding: variable-not-string
                    value: 6
  - good: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        template:
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_NUM_PARTITIONS, value: "6"}
