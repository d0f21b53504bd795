id: kraft-startup-deadlock
title: The pods of the controller quorum wait for each other
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: cluster.platform == "kubernetes"
require: node.startup_deadlock == ""
message: "{node.name} cannot become ready on the first start: the readiness probe needs an elected controller, but {node.startup_deadlock}"
references:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies
  - https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/
why: |
  From Kafka 3.5 a combined node opens its ports for clients only when a controller is elected, which
  takes a majority of the voters. If the other voters are started or found only once this pod is ready,
  none is ever elected.
fix: |
  Start all pods at once, and publish their addresses before they are ready. The policy of an existing
  StatefulSet cannot change: delete it with --cascade=orphan and create it again.

      # StatefulSet
      spec:
        podManagementPolicy: Parallel
      # its headless Service
      spec:
        publishNotReadyAddresses: true
examples:
  - bad: kubernetes
    name: a single node that does not find itself
    text: |
      apiVersion: v1
      kind: Service
      # finding:
      metadata: {name: kafka}
      spec: {clusterIP: None, selector: {app: kafka}, ports: [{port: 9092}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env:
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@kafka-0.kafka:9093"}
                readinessProbe: {tcpSocket: {port: 9092}}
  - bad: kubernetes
    name: pods start one after the other
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                # finding:
                readinessProbe: {tcpSocket: {port: 9092}}
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - name: KAFKA_CONTROLLER_QUORUM_VOTERS
                    value: 0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
                  - name: KAFKA_NODE_ID
                    valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - bad: kubernetes
    name: names of pods that are not ready do not resolve
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                readinessProbe: {tcpSocket: {port: 9092}}
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - name: KAFKA_CONTROLLER_QUORUM_VOTERS
                    value: 0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
                  - name: KAFKA_NODE_ID
                    valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
      ---
      apiVersion: v1
      kind: Service
      metadata:
        # finding:
        name: kafka
      spec:
        clusterIP: None
        selector: {app: kafka}
        ports: [{port: 9092}]
  - bad: kubernetes
    name: the only voter by the name of a Service
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka
      spec:
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:3.9.1
                readinessProbe: {tcpSocket: {port: 9092}}
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@kafka-broker:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-broker:9092"}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        # finding:
        name: kafka-broker
      spec:
        selector: {app: kafka}
        ports: [{name: clients, port: 9092}, {name: controllers, port: 9093}]
  - good: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                readinessProbe: {tcpSocket: {port: 9092}}
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - name: KAFKA_CONTROLLER_QUORUM_VOTERS
                    value: 0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
                  - name: KAFKA_NODE_ID
                    valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka
      spec:
        clusterIP: None
        publishNotReadyAddresses: true
        selector: {app: kafka}
        ports: [{port: 9092}]
  - good: kubernetes
    name: the port for controllers opens at once
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                readinessProbe: {tcpSocket: {port: 9093}}
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - name: KAFKA_CONTROLLER_QUORUM_VOTERS
                    value: 0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
                  - name: KAFKA_NODE_ID
                    valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - good: kubernetes
    name: ZooKeeper is there already
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                readinessProbe: {tcpSocket: {port: 9092}}
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
