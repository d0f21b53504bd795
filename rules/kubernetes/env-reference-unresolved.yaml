id: env-reference-unresolved
title: A variable has a reference that Kubernetes does not replace
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: cluster.platform == "kubernetes"
require: node.unresolved_reference == ""
message: "{node.name}: {node.unresolved_reference}, so Kafka gets the literal text"
references:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/
why: |
  Kubernetes replaces $(NAME), and only by variables that stand earlier in the list. Anything else, such as
  ${NAME}, stays in the text, and Kafka exits because it cannot read an address like
  PLAINTEXT://${POD_NAME}.kafka:9092.
fix: |
  Define the variable first, and refer to it with round brackets:

      env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_ADVERTISED_LISTENERS
          value: PLAINTEXT://$(POD_NAME).kafka-headless:9092

  From version 1.28, Kubernetes also tells the number of a StatefulSet's pod:

      - name: KAFKA_NODE_ID
        valueFrom:
          fieldRef:
            fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
examples:
  - bad: kubernetes
    name: the definition comes too late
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
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    # finding:
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
  - bad: kubernetes
    name: the number of the pod, as a shell would cut it out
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
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  # finding:
                  - {name: KAFKA_BROKER_ID, value: "${HOSTNAME##*-}"}
  - bad: kubernetes
    name: an environment variable is no place for a command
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
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    # finding:
                    value: PLAINTEXT://$(hostname -f):9092
  - bad: kubernetes
    name: the brackets of a shell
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
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    # finding:
                    value: PLAINTEXT://${HOSTNAME}.kafka:9092
  - good: kubernetes
    name: the container replaces them itself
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
                command: [sh, -c, 'export KAFKA_ADVERTISED_LISTENERS=$(eval echo $KAFKA_ADVERTISED_LISTENERS) && exec /etc/confluent/docker/run']
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://${HOSTNAME}.kafka:9092
  - good: kubernetes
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
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - good: kubernetes
    name: a ConfigMap that is not here may define it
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
                envFrom: [{configMapRef: {name: pod}}]
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
