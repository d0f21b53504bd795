id: volume-deleted-with-cluster
title: Volumes are deleted with the Strimzi resource
impact: data-loss
severity: {production: medium, test: low, development: off}
pedantic: true
for: directory
when: has(directory.is_deleted_with_cluster) && directory.storage_kind == "volume"
require: "!directory.is_deleted_with_cluster"
message: The storage of {directory.node.name} sets deleteClaim to true.
references:
  - https://strimzi.io/docs/operators/latest/configuring.html#type-PersistentClaimStorage-reference
why: >-
  All data is lost if the resource is deleted by accident, for example when Argo CD or Flux prunes a
  file that was moved.
fix:
  summary: >-
    Set `deleteClaim` to `false`, and delete volumes manually when you no longer need their data
  argument:
    deleteClaim: false
ko:
  title: Strimzi 리소스를 삭제하면 볼륨도 삭제됩니다
  message: "{directory.node.name}의 스토리지에서 deleteClaim이 true입니다."
  why: Argo CD나 Flux가 옮겨진 파일을 정리하는 경우처럼 리소스가 실수로 삭제되면 모든 데이터가 사라집니다.
  fix: "`deleteClaim`을 `false`로 설정하고, 데이터가 필요 없어진 볼륨은 직접 삭제합니다"
examples:
  - bad: strimzi
    name: volumes that go with the node pool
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
          # finding:
          deleteClaim: true
  - good: strimzi
    name: Strimzi keeps them by default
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
  - undecided: strimzi
    name: a value of the chart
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
          deleteClaim: {{ .Values.deleteClaim }}
