id: quorum-shared-failure-domain
title: Losing one machine or zone stops the quorum
impact: outage
severity: {production: high, test: low, development: low}
escalate:
  - when: size(quorum.votes_by_host) == 1
    severity: {production: critical}
about-files: true
for: quorum
when: quorum.size >= 3 && (cluster.platform != "compose" || (quorum.is_concentrated && !cluster.is_on_one_machine))
check: quorum.failure_domains
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft_deployment
why: >-
  Kafka can elect leaders after a failure only if the remaining voters are a majority. Two machines
  or zones are never enough, however the voters are split.
fix:
  summary: Spread the voters over three zones, each on its own machine
  short: Spread the voters over 3 zones. Move one voter at a time, with its data.
  note: Move one voter at a time, together with its data, and wait until it has caught up.
  platforms:
    strimzi, helm, kubernetes: >-
      Spread the voters' pods over three nodes and zones with `topologySpreadConstraints`
problems:
  machine:
    title: Losing one machine stops the quorum
    message: The quorum has {count} of {quorum.size} voters on machine {domain}.
  zone:
    title: Losing one zone stops the quorum
    message: The quorum has {count} of {quorum.size} voters in zone {domain}.
  too-few-zones:
    title: Voters are confined to fewer than three zones
    message: The {quorum.size} voters of the quorum can run in at most two zones.
  voters-not-deployed:
    title: Quorum lists voters that are not deployed
    message: These files do not deploy {size(hosts)} of the {quorum.size} voters ({hosts}).
    why: >-
      The deployed voters are a bare majority. If any of them fails or restarts, Kafka cannot elect
      leaders.
    fix:
      summary: Deploy the missing voters, or remove them from the list
      note: Restart one voter at a time, and wait until it has caught up.
ko:
  title: 서버 1대나 가용 영역 1곳 장애 시 쿼럼이 멈춥니다
  why: 장애 후 남은 투표자가 과반수여야 Kafka가 리더를 선출할 수 있습니다. 서버나 영역이 둘뿐이면 투표자를 어떻게 나누어도 충분하지 않습니다.
  fix:
    summary: 투표자를 세 영역의 서로 다른 서버에 분산합니다
    short: 투표자를 영역 3개에 분산합니다. 데이터와 함께 한 대씩 옮깁니다.
    note: 투표자는 데이터와 함께 한 번에 하나씩 옮기고, 따라잡을 때까지 기다리십시오.
    platforms:
      strimzi, helm, kubernetes: >-
        `topologySpreadConstraints`로 투표자 파드를 세 노드와 영역에 분산합니다
  problems:
    machine:
      title: 서버 1대 장애 시 쿼럼이 멈춥니다
      message: 투표자 {quorum.size}대 중 {count}대가 {domain} 머신에 있습니다.
    zone:
      title: 가용 영역 1곳 장애 시 쿼럼이 멈춥니다
      message: 투표자 {quorum.size}대 중 {count}대가 가용 영역 {domain}에 있습니다.
    too-few-zones:
      title: 투표자가 세 개 미만의 영역에 제한됩니다
      message: 투표자 {quorum.size}대가 가용 영역 최대 2곳에서만 실행됩니다.
    voters-not-deployed:
      title: 쿼럼에 배포되지 않은 투표자가 있습니다
      message: 투표자 {quorum.size}대 중 {size(hosts)}대({hosts})가 이 파일들에서 배포되지 않습니다.
      why: 배포된 투표자가 겨우 과반수입니다. 하나라도 장애가 나거나 재시작하면 Kafka가 리더를 선출할 수 없습니다.
      fix:
        summary: 빠진 투표자를 배포하거나 목록에서 제거합니다
        note: 투표자는 한 번에 하나씩 재시작하고, 따라잡을 때까지 기다리십시오.
examples:
  - bad: server.properties
    name: the same host with other ports is the same machine
    text: |
      process.roles=broker
      node.id=10
      # finding: machine
      controller.quorum.voters=1@ctl-a:9093,2@ctl-a:9094,3@ctl-b:9093
      controller.listener.names=CONTROLLER
  - bad: kubernetes
    name: two of five servers are not deployed
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: zk, namespace: kafka}
      spec:
        replicas: 3
        serviceName: zk
        selector: {matchLabels: {app: zk}}
        template:
          metadata: {labels: {app: zk}}
          spec:
            containers:
              - name: zookeeper
                image: confluentinc/cp-zookeeper:7.9.0
                env:
                  - {name: ZOOKEEPER_CLIENT_PORT, value: "2181"}
                  - name: ZOOKEEPER_SERVERS
                    # finding: voters-not-deployed
                    value: zk-0.zk:2888:3888;zk-1.zk:2888:3888;zk-2.zk:2888:3888;zk-3.zk:2888:3888;zk-4.zk:2888:3888
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka, namespace: kafka}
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
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk-0.zk:2181,zk-1.zk:2181,zk-2.zk:2181"}
  - bad: swarm
    name: one of three servers was never added
    text: |
      x-servers: &servers
        # finding: voters-not-deployed
        ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181
      services:
        zk1:
          image: zookeeper:3.9
          hostname: zk1
          environment: {<<: *servers, ZOO_MY_ID: 1}
          deploy: {endpoint_mode: dnsrr}
        zk2:
          image: zookeeper:3.9
          hostname: zk2
          environment: {<<: *servers, ZOO_MY_ID: 2}
          deploy: {endpoint_mode: dnsrr}
  - bad: server.properties
    name: two of three voters in one zone
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
        controller.listener.names=CONTROLLER
        # finding: zone
        broker.rack=a
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
        controller.listener.names=CONTROLLER
        broker.rack=a
      kafka-3/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
        controller.listener.names=CONTROLLER
        broker.rack=b
  - bad: strimzi
    name: controllers that may run in only two zones
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        storage: {type: persistent-claim, size: 100Gi}
        template:
          pod:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        # finding: too-few-zones
                        - {key: topology.kubernetes.io/zone, operator: In, values: [a, b]}
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@ctl-a:9093,2@ctl-b:9093,3@ctl-c:9093
      controller.listener.names=CONTROLLER
  - good: compose
    name: a Compose project runs on one machine, which another rule reports
    text: |
      x-node: &node
        image: apache/kafka:4.1.1
      services:
        c1: {<<: *node, environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@c1:9093,2@c2:9093,3@c3:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}}
        c2: {<<: *node, environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 2, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@c1:9093,2@c2:9093,3@c3:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}}
        c3: {<<: *node, environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 3, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@c1:9093,2@c2:9093,3@c3:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}}
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@${A}:9093,2@${B}:9093,3@${C}:9093
      controller.listener.names=CONTROLLER
