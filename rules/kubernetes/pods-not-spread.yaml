id: pods-not-spread
title: Several Kafka pods can run on one machine
impact: outage
severity: {production: high, test: medium, development: off}
escalate:
  - when: node.separation == "preferred"
    severity: {production: medium, test: low, development: off}
for: node
when: has(node.separation) && node.pod_count >= 2
require: node.separation == "required"
message: "{node.name}: the {node.pod_count} pods can be scheduled on the same Kubernetes node, so one node failure can stop the cluster"
references:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  - https://strimzi.io/docs/operators/latest/deploying.html
peers: [kube-linter/no-anti-affinity]
why: |
  Kubernetes only prefers to spread pods, and gives that up when machines are full or being replaced. Two
  brokers on one machine fail together: partitions lose two of three replicas at once, and a quorum of
  three loses its majority. Strimzi adds no constraint by itself.
fix: |
  Allow only one pod on each machine, in {node.software == "zookeeper" ? "spec.zookeeper.template" : "spec.template of the KafkaNodePool or, for all pools, in spec.kafka.template"}
  of the Kafka resource. Pods that find no machine of their own then stay pending:

      pod:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                strimzi.io/name: {cluster.name}-{node.software}
examples:
  - bad: strimzi
    name: by omission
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
        # finding:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
  - bad: strimzi
    name: a preference is given up when machines are full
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
              # finding:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
                labelSelector:
                  matchLabels:
                    strimzi.io/cluster: orders
  - bad: strimzi
    name: a selector that matches no pod of Strimzi's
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
        # finding:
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
                labelSelector:
                  matchLabels:
                    app: kafka
  - bad: strimzi
    name: the brokers are kept apart, and ZooKeeper is not
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 3.9.0
          replicas: 3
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
          storage:
            type: persistent-claim
            size: 100Gi
          template:
            pod:
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      strimzi.io/name: orders-kafka
        zookeeper:
          # finding:
          replicas: 3
          storage:
            type: persistent-claim
            size: 20Gi
        entityOperator:
          topicOperator: {}
          userOperator: {}
  - good: strimzi
    name: a constraint that keeps pods pending instead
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
                labelSelector:
                  matchLabels:
                    strimzi.io/cluster: orders
  - undecided: strimzi
    name: the number of pods is a value of the chart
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
        replicas: {{ .Values.replicas }}
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
