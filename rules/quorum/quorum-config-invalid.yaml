id: quorum-config-invalid
title: Controller quorum configuration is invalid
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_kraft || node.has_quorum_settings
check: quorum.quorum_config
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_controller.quorum.voters
  - https://kafka.apache.org/documentation/#kraft_voter
why: >-
  Nodes must agree on the voters and be able to reach them. Without a majority, the controllers
  elect no leader and brokers cannot start.
fix:
  summary: >-
    List each controller once in `controller.quorum.voters` as `id@host:port`, identically on all
    nodes
  set: &set
    controller.quorum.voters: "{node.reachable_voters}"
  effect: restart
  note: &note >-
    On a running cluster, do not add controllers to the list: new ones have no data and could elect
    a leader without your topics.
problems:
  id-missing:
    title: KRaft node has no ID
    message: "{node.name} {does|do} not set node.id."
    why: &id-missing-why Kafka validates its roles, ID and quorum settings at startup and exits if they are invalid.
    fix: &id-missing-fix
      summary: >-
        Set `node.id` to the node's ID in the voter list, or to an unused ID on a dedicated broker
      set:
        node.id: "{node.missing_node_id}"
      effect: restart
  id-negative:
    title: KRaft node has a negative ID
    message: "{node.name} {has|have} node.id={id}, which is invalid in KRaft."
    why: *id-missing-why
    fix: *id-missing-fix
  voters-missing:
    title: KRaft node has no controller addresses
    message: "{node.name} {does|do} not set controller.quorum.voters."
    why: *id-missing-why
    fix:
      summary: >-
        List each controller once in `controller.quorum.voters` as `id@host:port`, identically on
        all nodes
      set:
        node.id: "{node.missing_node_id}"
        controller.quorum.voters: '{environment == "production" && supports_dynamic ? "" : node.reachable_voters}'
      effect: restart
      note:
        - when: supports_dynamic
          text: For a dynamic quorum, set controller.quorum.bootstrap.servers instead.
        - >-
          On a running cluster, do not add controllers to the list: new ones have no data and could
          elect a leader without your topics.
  voter-malformed:
    title: Voter entry is malformed
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but the form must be
      id@host:port.
    why: *id-missing-why
  voter-wildcard:
    title: Voter has the address 0.0.0.0
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but other nodes cannot connect
      to 0.0.0.0.
    why: *id-missing-why
  bootstrap-server-malformed:
    title: Controller bootstrap server is malformed
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.bootstrap.servers, but the form must
      be host:port.
    why: *id-missing-why
    fix:
      summary: Write each controller as `host:port`, separated by commas
      effect: restart
  protocol-version-too-old:
    title: Inter-broker protocol version is too old for KRaft
    message: >-
      {node.name} {has|have} inter.broker.protocol.version={version}, but KRaft needs 3.0 or later.
    why: *id-missing-why
    fix:
      summary: Remove `inter.broker.protocol.version`, which `metadata.version` replaces in KRaft
      effect: restart
  controller-not-voter:
    title: Controller is not in the voter list
    message: >-
      {node.name} {is|are} a controller, but node.id={id} is not in controller.quorum.voters.
    why: *id-missing-why
    fix:
      summary: Make `node.id` match its voter entry, or remove `controller` from `process.roles`
      effect: restart
      note: *note
  broker-is-voter:
    title: Dedicated broker is in the voter list
    message: "{node.name} {is|are} only a broker, but node.id={id} is in controller.quorum.voters."
    why: *id-missing-why
    fix:
      summary: List only controllers as voters, and give the broker an ID that no controller has
      effect: restart
      note: >-
        Do not change the ID of a Kafka node that has data: it starts only with the ID in its
        meta.properties.
  voter-repeated:
    title: Voter ID is listed more than once
    severity: {production: medium, test: medium, development: low}
    message: "{node.name} {lists|list} voter {item} more than once in controller.quorum.voters."
    why: Only the last entry of an ID counts, so the quorum has fewer voters than the list suggests.
  address-shared:
    title: Voters share an address
    message: "{node.name} {lists|list} {count} voters with the address {item}."
  quorums-disjoint:
    title: Nodes have no voter in common
    about-files: true
    message: "{node.name} and {other} have no voter in common in controller.quorum.voters."
    why: The nodes form separate clusters, each with its own topics.
  port-mismatch:
    title: Voter port is not the controller port
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but {node.name:its|their}
      controller listener uses port {port}.
  address-differs:
    title: Nodes list different addresses for a voter
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but other nodes list voter
      {item} as {usual}.
  voter-localhost:
    title: Voter in another container is listed as localhost
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but this address is
      {node.name:its|their} own container.
    fix: &voter-localhost-fix
      summary: Use each controller's service name as its host in the voter list
      set: *set
      effect: restart
      note: *note
  host-unknown:
    title: Voter host name does not exist
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but no container has such a
      name.
    fix: *voter-localhost-fix
  other-network:
    title: Voter is not on the node's network
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but cannot resolve the host on
      {node.name:its|their} network.
    fix:
      summary: Attach all nodes to the same user-defined network
      effect: restart
  service-unreachable:
    title: Voter's Service does not lead to the controller
    about-files: true
    message: >-
      {node.name} {lists|list} {entries} in controller.quorum.voters, but this Service address does
      not lead to a controller.
    fix:
      summary: Make the Service match the voter's address and pod
      note:
        - when: defect == "service-in-other-namespace"
          text: The Service is in another namespace. Use SERVICE.NAMESPACE as the host.
        - when: defect == "service-without-pods"
          text: The Service selects no pods. Set its selector to the labels of the Kafka pods.
        - when: defect == "service-port-missing"
          text: The Service does not have this port. Add it to spec.ports.
  controller-advertises-localhost:
    title: Controller advertises localhost
    about-files: true
    severity: {production: high, test: high, development: medium}
    message: Controller listener {item} on {node.name} advertises {host}.
    why: >-
      Since Kafka 3.9, the leader sends this address to the other nodes, which then connect to
      themselves.
    fix:
      summary: Advertise the host of the node's voter entry for {item}
      effect: restart
  quorum-stores-localhost:
    title: Dynamic quorum has stored a loopback address
    severity: {production: high, test: high, development: medium}
    message: The quorum has stored {host} as the controller address of {node.name}.
    why: >-
      The voters take each other's addresses from the metadata log. After a restart they connect to
      themselves, even if their files are corrected.
    fix:
      summary: Stop no node, and copy the topics to a new cluster with reachable addresses
  controller-binds-localhost:
    title: Controller listens only on localhost
    about-files: true
    message: >-
      Controller listener {item} on {node.name} listens only on {host}, but nodes connect to it over
      the network.
    fix:
      summary: In `listeners`, bind {item} to the address at which the other nodes reach it
      effect: restart
  roles-missing:
    title: KRaft node has no roles
    message: "{node.name} {does|do} not set process.roles."
    why: *id-missing-why
    fix:
      summary: Set `process.roles` to `broker`, `controller` or both. A voter must be a controller.
      effect: restart
ko:
  title: 컨트롤러 쿼럼 설정이 올바르지 않습니다
  why: 노드들은 같은 투표자 목록을 사용하고 투표자에 접근할 수 있어야 합니다. 과반수가 없으면 컨트롤러가 리더를 선출하지 못하고 브로커도 시작되지 않습니다.
  fix:
    summary: >-
      모든 노드의 `controller.quorum.voters`에 각 컨트롤러를 `id@host:port` 형식으로 한 번씩
      동일하게 적습니다
    note: &ko-note 운영 중인 클러스터에서는 목록에 컨트롤러를 추가하지 마십시오. 새 컨트롤러에는 데이터가 없어 토픽이 없는 리더를 선출할 수 있습니다.
  problems:
    id-missing:
      title: KRaft 노드에 ID가 없습니다
      message: "{node.name}에 node.id가 설정되어 있지 않습니다."
      why: &ko-id-missing-why Kafka는 시작할 때 역할, ID, 쿼럼 설정을 검증하고 올바르지 않으면 종료합니다.
      fix: &ko-id-missing-fix >-
        `node.id`를 투표자 목록에 있는 이 노드의 ID로, 전용 브로커라면 사용되지 않는 ID로 설정합니다
    id-negative:
      title: KRaft 노드의 ID가 음수입니다
      message: "{node.name}의 node.id={id} 값은 KRaft에서 쓸 수 없습니다."
      why: *ko-id-missing-why
      fix: *ko-id-missing-fix
    voters-missing:
      title: KRaft 노드에 컨트롤러 주소가 없습니다
      message: "{node.name}에 controller.quorum.voters가 설정되어 있지 않습니다."
      why: *ko-id-missing-why
      fix:
        summary: >-
          모든 노드의 `controller.quorum.voters`에 각 컨트롤러를 `id@host:port` 형식으로 한 번씩
          동일하게 적습니다
        note:
          - 동적 쿼럼이라면 대신 controller.quorum.bootstrap.servers를 설정합니다.
          - 운영 중인 클러스터에서는 목록에 컨트롤러를 추가하지 마십시오. 새 컨트롤러에는 데이터가 없어 토픽이 없는 리더를 선출할 수 있습니다.
    voter-malformed:
      title: 투표자 항목 형식이 잘못되었습니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목이 id@host:port 형식이 아닙니다."
      why: *ko-id-missing-why
    voter-wildcard:
      title: 투표자의 주소가 0.0.0.0입니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목은 다른 노드가 연결할 수 없는 0.0.0.0 주소입니다."
      why: *ko-id-missing-why
    bootstrap-server-malformed:
      title: 컨트롤러 부트스트랩 서버 형식이 잘못되었습니다
      message: "{node.name}의 controller.quorum.bootstrap.servers에 있는 {entries} 항목이 host:port 형식이 아닙니다."
      why: *ko-id-missing-why
      fix: 각 컨트롤러를 `host:port` 형식으로 적고 쉼표로 구분합니다
    protocol-version-too-old:
      title: 브로커 간 프로토콜 버전이 KRaft에 비해 너무 낮습니다
      message: "{node.name}에 inter.broker.protocol.version={version} 설정이 있지만 KRaft에는 3.0 이상이 필요합니다."
      why: *ko-id-missing-why
      fix: KRaft에서는 `metadata.version`이 대신하므로 `inter.broker.protocol.version`을 제거합니다
    controller-not-voter:
      title: 컨트롤러가 투표자 목록에 없습니다
      message: "{node.name} 노드는 컨트롤러이지만 node.id={id} 값이 controller.quorum.voters에 없습니다."
      why: *ko-id-missing-why
      fix:
        summary: >-
          `node.id`와 투표자 항목을 일치시키거나 `process.roles`에서 `controller`를 제거합니다
        note: *ko-note
    broker-is-voter:
      title: 전용 브로커가 투표자 목록에 있습니다
      message: "{node.name} 노드는 전용 브로커이지만 node.id={id} 값이 controller.quorum.voters에 있습니다."
      why: *ko-id-missing-why
      fix:
        summary: 투표자에는 컨트롤러만 적고, 브로커에는 컨트롤러가 쓰지 않는 ID를 지정합니다
        note: 데이터가 있는 Kafka 노드의 ID는 바꾸지 마십시오. meta.properties에 있는 ID로만 시작됩니다.
    voter-repeated:
      title: 투표자 ID가 여러 번 적혀 있습니다
      message: "{node.name}의 controller.quorum.voters에 {item}번 투표자가 여러 번 있습니다."
      why: 같은 ID는 마지막 항목만 적용되므로 실제 투표자가 목록보다 적습니다.
    address-shared:
      title: 여러 투표자의 주소가 같습니다
      message: "{node.name}의 목록에서 투표자 {count}개가 같은 주소({item})를 사용합니다."
    quorums-disjoint:
      title: 노드 사이에 공통 투표자가 없습니다
      message: "{node.name} 노드와 {other} 노드의 controller.quorum.voters에 공통 투표자가 없습니다."
      why: 노드들이 토픽을 따로 가진 별개의 클러스터를 구성합니다.
    port-mismatch:
      title: 투표자의 포트가 컨트롤러 포트와 다릅니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목이 컨트롤러 리스너의 포트({port})와 다릅니다."
    address-differs:
      title: 노드마다 투표자의 주소가 다릅니다
      message: >-
        {node.name}의 controller.quorum.voters에 있는 {entries} 항목이 다른 노드에 적힌
        {item}번 투표자의 주소({usual})와 다릅니다.
    voter-localhost:
      title: 다른 컨테이너의 투표자가 localhost로 적혀 있습니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목이 자기 컨테이너를 가리킵니다."
      fix: &ko-voter-localhost-fix
        summary: 투표자 목록의 호스트로 각 컨트롤러의 서비스 이름을 사용합니다
        note: *ko-note
    host-unknown:
      title: 투표자의 호스트 이름이 존재하지 않습니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목의 이름을 가진 컨테이너가 없습니다."
      fix: *ko-voter-localhost-fix
    other-network:
      title: 투표자가 노드의 네트워크에 없습니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목의 호스트를 이 노드의 네트워크에서 찾을 수 없습니다."
      fix: 모든 노드를 같은 사용자 정의 네트워크에 연결합니다
    service-unreachable:
      title: 투표자의 Service가 컨트롤러로 연결되지 않습니다
      message: "{node.name}의 controller.quorum.voters에 있는 {entries} 항목의 Service 주소가 컨트롤러로 연결되지 않습니다."
      fix:
        summary: Service를 투표자의 주소와 파드에 맞춥니다
        note:
          - Service가 다른 네임스페이스에 있습니다. 호스트를 SERVICE.NAMESPACE 형식으로 적습니다.
          - Service가 선택하는 파드가 없습니다. selector를 Kafka 파드의 레이블로 설정합니다.
          - Service에 이 포트가 없습니다. spec.ports에 추가합니다.
    controller-advertises-localhost:
      title: 컨트롤러가 localhost를 광고합니다
      message: "{node.name}의 컨트롤러 리스너({item})가 {host} 주소를 광고합니다."
      why: Kafka 3.9부터 리더가 이 주소를 다른 노드에 알리므로 다른 노드는 자기 자신에게 연결하게 됩니다.
      fix: "{item} 리스너에 이 노드의 투표자 항목에 있는 호스트를 광고합니다"
    quorum-stores-localhost:
      title: 동적 쿼럼에 루프백 주소가 저장되었습니다
      message: 쿼럼에 {node.name}의 컨트롤러 주소로 {host} 값이 저장되어 있습니다.
      why: 투표자는 서로의 주소를 메타데이터 로그에서 읽습니다. 재시작하면 파일을 고쳤더라도 자기 자신에게 연결합니다.
      fix: 노드를 중지하지 말고, 접근 가능한 주소를 쓰는 새 클러스터로 토픽을 복사합니다
    controller-binds-localhost:
      title: 컨트롤러가 localhost에서만 수신합니다
      message: "{node.name}의 컨트롤러 리스너({item})는 {host}에서만 수신하지만 노드들은 네트워크로 연결합니다."
      fix: "`listeners`에서 {item} 리스너를 다른 노드가 접근하는 주소에 바인딩합니다"
    roles-missing:
      title: KRaft 노드에 역할이 없습니다
      message: "{node.name}에 process.roles가 설정되어 있지 않습니다."
      why: *ko-id-missing-why
      fix: >-
        `process.roles`를 `broker`, `controller` 또는 둘 다로 설정합니다. 투표자는 컨트롤러여야
        합니다.
examples:
  - bad: server.properties
    name: no node ID
    by-hand: the ID has to be chosen
    text: |
      # finding: id-missing
      process.roles=broker,controller
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      log.dirs=/var/lib/kafka
  - bad: compose
    name: a voter by a name that Docker's own network does not have
    by-hand: the containers have to join a network of the project
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          network_mode: bridge
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
            # finding: other-network
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - bad: compose
    name: each node is a quorum of its own
    by-hand: which controllers have data is not in the file
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding: quorums-disjoint
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
        kafka2:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding: quorums-disjoint
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@kafka2:9093
  - bad: compose
    name: a controller that others seek on themselves
    by-hand: its address outside the project is not in the file
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            # finding: controller-advertises-localhost
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092,CONTROLLER://localhost:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
        kafka2:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092,CONTROLLER://kafka2:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
        kafka3:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 3
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka3:9092,CONTROLLER://kafka3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  - bad: kubernetes
    name: the voter's Service lacks the port for controllers
    by-hand: the Service needs that port
    text: |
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
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  # finding: service-unreachable
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@broker:9093"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: broker}
      spec:
        selector: {app: kafka}
        ports: [{port: 9092}]
  - good: server.properties
    name: what another file completes has neither a node ID nor a data directory
    text: |
      process.roles=broker,controller
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: compose
    name: a voter under a name that no container has
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            # finding: host-unknown
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the voters of two containers on localhost
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.1
          environment: &kafka
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            # finding: voter-localhost
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093,2@localhost:9094
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        kafka2:
          image: apache/kafka:4.1.1
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 2
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9094
  - bad: server.properties
    name: two voters behind one address
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      # finding: address-shared
      controller.quorum.voters=1@c1:9093,2@c1:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      log.dirs=/var/lib/kafka
  - good: compose
    name: each container is localhost to itself
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.1
          environment: &kafka
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093,2@kafka2:9093,3@c3.example.com:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        kafka2:
          image: apache/kafka:4.1.1
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@localhost:9093,3@c3.example.com:9093
  - good: compose
    name: a voter under a name that only this container resolves
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          extra_hosts: ["broker:10.20.0.7"]
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093,2@c2.example.com:9093,3@c3.example.com:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: server.properties
    name: a controller that is missing from the voters
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      # finding: controller-not-voter
      node.id=4
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a broker that is listed as a voter
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker
      # finding: broker-is-voter
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: neither voters nor bootstrap servers are set
    by-hand: which controllers have data is not in the file
    text: |
      # finding: voters-missing
      process.roles=broker,controller
      node.id=1
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a voter that is not in the form id@host:port
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker
      node.id=10
      # finding: voter-malformed
      controller.quorum.voters=c1:9093,c2:9093,c3:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: the voter's port differs from the port of the controller listener
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      # finding: port-mismatch
      controller.quorum.voters=1@c1:9094,2@c2:9094,3@c3:9094
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a voter listed twice, so the quorum is smaller than it looks
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=controller
      node.id=1
      # finding: voter-repeated
      controller.quorum.voters=1@c1:9093,1@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: invalid voters in ZooKeeper mode, which Kafka still parses
    by-hand: which controllers have data is not in the file
    kafka-version: "3.9"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: voter-malformed
      controller.quorum.voters=c1:9093,c2:9093,c3:9093
  - bad: compose
    name: one node has another address for a voter
    text: |
      services:
        oak:
          image: &image apache/kafka:4.1.0
          environment: &kafka
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093,2@elm:9093,3@ash:9093
        elm:
          image: *image
          environment: {<<: *kafka, KAFKA_NODE_ID: 2}
        ash:
          image: *image
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 3
            # finding: address-differs
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oka:9093,2@elm:9093,3@ash:9093
  - bad: server.properties
    name: settings left over from ZooKeeper mode
    by-hand: the file does not show the intended value
    kafka-version: "3.9"
    text: |
      process.roles=broker,controller
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      # finding: id-negative
      node.id=-1
      # finding: protocol-version-too-old
      inter.broker.protocol.version=2.8
  - bad: server.properties
    name: unusable controller addresses
    by-hand: the file does not show the intended value
    kafka-version: "3.9"
    text: |
      process.roles=broker,controller
      node.id=1
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      # finding: voter-wildcard
      controller.quorum.voters=1@0.0.0.0:9093,2@c2:9093,3@c3:9093
      # finding: bootstrap-server-malformed
      controller.quorum.bootstrap.servers=c1,c2,c3
  - good: server.properties
    name: the voter has a host name, and the listener binds all addresses
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    name: bootstrap servers instead of voters
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    text: |
      process.roles=broker,controller
      node.id=${ID}
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: the other voters cannot reach a listener on localhost
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: controller-binds-localhost
      listeners=CONTROLLER://localhost:9093
  - bad: server.properties
    name: a voter without roles
    text: |
      # finding: roles-missing
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=CONTROLLER://:9093
      log.dirs=/var/lib/kafka
  - bad: snapshot.yaml
    name: the quorum became dynamic while a voter advertised localhost
    finds: ["voter 1 [quorum-stores-localhost]"]
    text: |
      features: {kraft.version: {finalized: 1}}
      brokers:
        - id: 1
          host: kafka-1
          configs:
            process.roles: {value: "broker,controller", source: STATIC_BROKER_CONFIG}
            controller.listener.names: {value: CONTROLLER, source: STATIC_BROKER_CONFIG}
            advertised.listeners: {value: "PLAINTEXT://kafka-1:9092,CONTROLLER://localhost:9093", source: STATIC_BROKER_CONFIG}
      quorum:
        leader: 1
        epoch: 1
        high_watermark: 9
        voters:
          - {id: 1, lag: 0, endpoints: [{listener: CONTROLLER, host: localhost, port: 9093}]}
          - {id: 2, lag: 0, endpoints: [{listener: CONTROLLER, host: kafka-2, port: 9093}]}
