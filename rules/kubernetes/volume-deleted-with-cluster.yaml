id: volume-deleted-with-cluster
title: Deleting the resource deletes the data
impact: data-loss
severity: {production: medium, test: low, development: off}
for: directory
when: has(directory.is_deleted_with_cluster) && directory.storage_kind == "volume"
require: "!directory.is_deleted_with_cluster"
message: "{directory.node.name}: deleteClaim is true, so deleting the Strimzi resource also deletes the volumes and their data"
references:
  - https://strimzi.io/docs/operators/latest/configuring.html#type-PersistentClaimStorage-reference
why: |
  A resource is deleted by a wrong kubectl command, by Argo CD or Flux when its file moves, or with its
  namespace's contents. Without deleteClaim the volumes stay, and a cluster that is created again under the
  same name takes them over.
fix:
  summary: Set deleteClaim to false, and delete volumes by hand when you no longer need their data
  argument:
    deleteClaim: false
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
