id: kraft-startup-deadlock
title: Controllers wait for each other at startup
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: cluster.platform in ["kubernetes", "swarm"]
check: kraft.startup_deadlock
references:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies
  - https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/
  - https://github.com/moby/moby/issues/36737
why: >-
  From Kafka 3.5, a combined node opens its client ports only after a majority of the voters has
  elected a controller. If the voters start or resolve only once a pod is ready, no pod ever becomes
  ready.
problems:
  ordered-startup:
    title: Controller pods start one at a time
    message: >-
      The readiness probe of {node.name} needs an elected controller, but podManagementPolicy
      OrderedReady starts a pod only after the previous one is ready.
    fix:
      summary: Start all pods of the StatefulSet at once
      short: "Set `podManagementPolicy: Parallel`. Changing this field needs a new StatefulSet"
      code: |
        spec:
          podManagementPolicy: Parallel
      note: >-
        This field is immutable. To change it, delete the StatefulSet with --cascade=orphan, which
        keeps its pods and volumes, and apply it again.
  addresses-not-published:
    title: Service hides controllers that are not ready
    message: >-
      The readiness probe of {node.name} needs an elected controller, but Service {item} does not
      set publishNotReadyAddresses to true.
    fix:
      summary: Make Service {item} publish the addresses of pods that are not ready
      short: "Set `publishNotReadyAddresses: true` in Service {item}"
      code: |
        spec:
          publishNotReadyAddresses: true
  names-not-published:
    title: Swarm hides voters that are not healthy
    message: >-
      The health check of {node.name} needs an elected controller, but Swarm resolves the voters'
      names only after it passes.
    why: >-
      A broker listener responds only after the voters have elected a controller. They cannot reach
      each other by their service names before that, so no task ever becomes healthy.
    fix:
      summary: Let the health check connect to the controller listener, which opens before an election
      short: Check the port of the controller listener in the health check
      note: >-
        A healthy task then has not necessarily caught up. Before you restart the next node, wait
        until no partition is under-replicated.
ko:
  title: 컨트롤러가 시작할 때 서로를 기다립니다
  why: >-
    Kafka 3.5부터 겸용 노드는 투표자 과반수가 컨트롤러를 선출한 뒤에만 클라이언트 포트를 엽니다. 파드가 준비되어야
    투표자가 시작되거나 이름이 조회된다면 어떤 파드도 준비되지 못합니다.
  problems:
    ordered-startup:
      title: 컨트롤러 파드가 하나씩 시작됩니다
      message: >-
        {node.name}의 준비 프로브에는 선출된 컨트롤러가 필요하지만 podManagementPolicy
        OrderedReady는 앞 파드가 준비된 뒤에만 다음 파드를 시작합니다.
      fix:
        summary: StatefulSet의 모든 파드를 동시에 시작합니다
        short: "`podManagementPolicy: Parallel` 설정을 적용합니다. 이 필드를 바꾸려면 새 StatefulSet이 필요합니다"
        note: 이 필드는 변경할 수 없습니다. 파드와 볼륨이 유지되도록 --cascade=orphan으로 StatefulSet을 삭제한 뒤 다시 적용하십시오.
    addresses-not-published:
      title: Service가 준비되지 않은 컨트롤러를 숨깁니다
      message: >-
        {node.name}의 준비 프로브에는 선출된 컨트롤러가 필요하지만 Service {item}의
        publishNotReadyAddresses가 true가 아닙니다.
      fix:
        summary: Service {item}에서 준비되지 않은 파드의 주소도 게시합니다
        short: "Service {item}에 `publishNotReadyAddresses: true` 설정을 추가합니다"
    names-not-published:
      title: Swarm이 정상 상태가 아닌 투표자를 숨깁니다
      message: "{node.name}의 헬스 체크에는 선출된 컨트롤러가 필요하지만 Swarm은 헬스 체크가 성공한 뒤에만 투표자 이름을 조회해 줍니다."
      why: >-
        브로커 리스너는 투표자가 컨트롤러를 선출한 뒤에만 응답합니다. 그 전에는 투표자끼리 서비스 이름으로 연결할 수 없어 어떤 태스크도
        정상 상태가 되지 못합니다.
      fix:
        summary: 선출 전에 열리는 컨트롤러 리스너에 연결하도록 헬스 체크를 바꿉니다
        short: 헬스 체크에서 컨트롤러 리스너의 포트를 확인합니다
        note: 이 경우 정상 상태인 태스크도 복제를 따라잡지 못했을 수 있습니다. 다음 노드는 복제 부족 파티션이 없어진 뒤에 재시작하십시오.
examples:
  - bad: swarm
    name: a voter that is reached by its service name
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          hostname: log-1
          deploy: {replicas: 1, placement: {constraints: [node.hostname == store-1]}}
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            # finding: names-not-published
            test: nc -z localhost 9092
  - good: swarm
    name: a single voter that is reached by its own hostname
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          hostname: kafka
          deploy: {replicas: 1, placement: {constraints: [node.hostname == store-1]}}
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            test: nc -z localhost 9092
  - good: swarm
    name: a health check of the controller listener
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          hostname: log-1
          deploy: {replicas: 1, placement: {constraints: [node.hostname == store-1]}}
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            test: nc -z localhost 9093
  - bad: kubernetes
    name: a single node that does not find itself
    text: |
      apiVersion: v1
      kind: Service
      # finding: addresses-not-published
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
                # finding: ordered-startup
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
        # finding: addresses-not-published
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
        # finding: addresses-not-published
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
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
