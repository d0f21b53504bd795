id: env-reference-unresolved
title: Kubernetes does not expand a variable reference
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: cluster.platform == "kubernetes"
check: kubernetes.pods.variable_references
references:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/
why: >-
  Kubernetes only expands $(NAME), and only with variables defined earlier in env. The server
  receives any other reference as literal text, which is not a valid address, ID or credential.
problems:
  variable-undefined:
    title: Variable is used before it is defined
    message: "{item} of {node.name} refers to {reference}, which is not defined before it."
    fix: Define `{variable}` above `{item}` in `env`.
  shell-variable:
    title: Variable reference uses shell syntax
    message: "{item} of {node.name} refers to {reference}, but Kubernetes only expands $({variable})."
    fix:
      summary: Write `$({variable})`, and define `{variable}` above `{item}` in `env`
      note:
        - when: variable == "HOSTNAME"
          text: "Take the pod's name from the downward API:"
          code: |
            - name: HOSTNAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
  shell-expression:
    title: Variable contains a shell expression
    message: "{item} of {node.name} contains {reference}, which only a shell expands."
    fix:
      summary: >-
        Export {item} in the container's command, or define these variables above it and use
        $(POD_NAME) or $(POD_INDEX)
      short: Export `{item}` in the container's `command`
      code: |
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_INDEX  # StatefulSet, Kubernetes 1.28+
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
ko:
  title: Kubernetes가 변수 참조를 치환하지 않습니다
  why: Kubernetes는 env에서 앞서 정의된 변수의 $(NAME)만 치환합니다. 다른 참조는 글자 그대로 서버에 전달되어 올바른 주소, ID, 자격 증명이 되지 못합니다.
  problems:
    variable-undefined:
      title: 변수를 정의하기 전에 사용합니다
      message: "{node.name}의 {item}에 앞서 정의되지 않은 {reference} 참조가 있습니다."
      fix: "`env`에서 `{variable}` 변수를 `{item}`보다 위에 정의합니다."
    shell-variable:
      title: 변수 참조에 셸 문법을 사용합니다
      message: "{node.name}의 {item}에 {reference} 참조가 있지만 Kubernetes는 $({variable}) 형식만 치환합니다."
      fix:
        summary: "`$({variable})` 형식으로 쓰고 `env`에서 `{variable}` 변수를 `{item}`보다 위에 정의합니다"
        note:
          - "파드 이름은 downward API에서 가져옵니다:"
    shell-expression:
      title: 변수에 셸 표현식이 있습니다
      message: "{node.name}의 {item}에 셸에서만 치환되는 {reference} 표현식이 있습니다."
      fix:
        summary: >-
          컨테이너의 command에서 {item} 변수를 export하거나, 그 위에 다음 변수를 정의하고 $(POD_NAME) 또는 $(POD_INDEX)를 사용합니다
        short: 컨테이너의 `command`에서 `{item}` 변수를 export합니다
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
                    # finding: variable-undefined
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
                  # finding: shell-expression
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
                    # finding: shell-expression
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
                    # finding: shell-variable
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
