id: quorum-too-small
title: Quorum has fewer than three voters
impact: outage
severity: {production: critical, test: medium, development: low}
for: quorum
check: quorum.minimum_size
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft_deployment
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_zkMulitServerSetup
peers: [conduktor/KRAFT-004, strimzi/KafkaKRaftControllerNodeCount]
why: >-
  Leader elections and topic changes need a majority of the voters. With one or two voters, a single
  failure or restart leaves no majority.
problems:
  controllers:
    waits-for:
      rule: broker-count-below-three
      step: 2
      when: cluster.shown_broker_count < 3
    title: Controller quorum has fewer than three voters
    message: The controller quorum has {count} {voter|voters}{+defaults}, but needs 3.
    fix:
      summary: Run three controllers (five in large clusters), each in its own zone
      short:
        - when: &in-one-project cluster.platform == "compose" && cluster.is_on_one_machine
          text: Run 3 controllers. A running cluster needs a dynamic quorum to add them.
        - Run 3 controllers in 3 zones. A running cluster needs a dynamic quorum to add controllers.
      settings: |
        # For a new cluster only, on every node
        controller.quorum.voters=1@HOST1:9093,2@HOST2:9093,3@HOST3:9093
      stages:
        - when: cluster.needs_zookeeper
          text: Finalize the migration from ZooKeeper first. `kafkalint upgrade` shows its steps.
        - >-
          Check advertised.listeners of every node, or listeners for what it omits. If a node
          advertises localhost to other nodes, restart it with an address that their hosts can
          reach. Do this first: a dynamic quorum stores the controllers' addresses, and with
          localhost they do not start again. Until there are three voters, the restart of one
          interrupts the cluster.
        - text: >-
            Look up kraft.version:
          code: >-
            kafka-features.sh {cluster.describe_options} describe
        - text: >-
            If it is 0, upgrade to {cluster.version_names["4.1"]} or later, which needs such a
            restart, and run this. It cannot be undone.
          code: >-
            kafka-features.sh {cluster.admin_options} upgrade --feature kraft.version=1
        - >-
          On each new controller, list all three in controller.quorum.bootstrap.servers, omit
          controller.quorum.voters, and put its controller listener in advertised.listeners. To grow
          from one combined node, give both new nodes process.roles=broker,controller.
        - text: >-
            Format a new controller with `kafka-storage.sh format --cluster-id ID
            --no-initial-controllers --config FILE` and start it. Wait until this shows no lag for
            it:
          code: >-
            kafka-metadata-quorum.sh {cluster.describe_options} describe --replication
        - text: >-
            Make it a voter before you start the next one. Run this on its host, where
            server.properties is its configuration:
          code: >-
            {cluster.add_controller_command}
        - >-
          Give the topics three replicas, or they are offline during the next step.
        - >-
          On every earlier node, list all three in controller.quorum.bootstrap.servers, and remove
          controller.quorum.voters. Restart one node at a time, when `kafkalint can-stop` allows it.
          Begin with the brokers that have no vote: they are fenced if all controllers that they
          list stop.
      note: >-
        Add voters one at a time: two empty ones would be a majority, and could elect a leader
        without your topics.
      platforms:
        strimzi:
          summary: In a new cluster, run three controllers in their own KafkaNodePool
          code: "{cluster.strimzi_target.controllers}"
          stages: []
          note: >-
            Strimzi cannot change the controllers of an existing cluster. Create a new cluster, and
            copy the topics to it with a KafkaMirrorMaker2.
        bitnami-kafka <24:
          short: "Set `replicaCount: 3`. That needs a new cluster."
          code: |
            replicaCount: 3
          stages: []
          note: &new-release >-
            Do not change the controllers of a running cluster this way: new, empty controllers
            could elect a leader without your topics. Create a new cluster, and copy the topics with
            MirrorMaker 2.
        bitnami-kafka:
          short: "Set `controller.replicaCount: 3`. That needs a new cluster."
          code: |
            controller:
              replicaCount: 3
          stages: []
          note: *new-release
        cfk:
          short: Raise the replicas of the KRaftController to 3. That needs a new cluster.
          code: |
            kind: KRaftController
            spec:
              replicas: 3
          stages: []
          note: >-
            Do not change the controllers of a running cluster this way: new, empty controllers
            could elect a leader without your topics. Create a new cluster, and copy the topics with
            MirrorMaker 2.
        koperator:
          summary: In a new cluster, give three entries of `spec.brokers` the `controller` role
          code: |
            brokerConfig:
              processRoles: [controller]
          stages: []
          note: >-
            Do not change the controllers of a running cluster this way: new, empty controllers
            could elect a leader without your topics. Create a new cluster, and copy the topics with
            MirrorMaker 2.
  observers:
    title: Running controllers have not been added as voters
    message: The controller quorum has {count} {voter|voters}{+defaults}, but needs 3.
    fix:
      summary: Add the observing controllers as voters with the steps from `kafkalint plan --out DIR`
      stages:
        - text: >-
            Wait until this shows no lag for a controller:
          code: >-
            kafka-metadata-quorum.sh {cluster.describe_options} describe --replication
        - text: >-
            Run this on its host, where server.properties is its configuration:
          code: >-
            {cluster.add_controller_command}
        - >-
          Before a voter stops, restart each broker that has no vote with all controllers in
          controller.quorum.bootstrap.servers.
      note: Add one controller at a time.
  zookeeper:
    waits-for:
      rule: broker-count-below-three
      step: 2
      when: cluster.shown_broker_count < 3
    title: ZooKeeper ensemble has fewer than three servers
    message: The ZooKeeper ensemble has {count} {server|servers}{+defaults}, but needs 3.
    fix:
      summary: Run three ZooKeeper servers (five in large clusters), each in its own zone
      short:
        - when: *in-one-project
          text: Run 3 ZooKeeper servers. Add one at a time.
        - Run 3 ZooKeeper servers in different zones. Add one server at a time.
      stages:
        - >-
          Give every server, including the current ones, initLimit, syncLimit, all three server.N
          lines, and a file myid with its N in dataDir. It does not start without them. Container
          images take these from their variables.
        - >-
          Start only one new server. Then restart each current one with its data, the leader last.
          ZooKeeper is down meanwhile, which can stop writes.
        - when: quorum.size == 1
          text: >-
            Start the third server only after `echo srvr | nc HOST 2181` shows the second as a
            follower.
        - List all three in the brokers' zookeeper.connect, and restart the brokers one at a time.
      note: >-
        Add servers one at a time: two empty ones would be a majority, and could elect a leader
        without your topics.
      platforms:
        strimzi:
          summary: "Set `spec.zookeeper.replicas: 3` in the Kafka resource"
          # Without the key, because the location may be a value of the chart that renders it.
          short: Raise the number of ZooKeeper servers to 3
          stages: []
          note: The operator adds one server at a time.
        bitnami-kafka:
          short: "Set `zookeeper.replicaCount: 3`. Add one server at a time."
          code: |
            zookeeper:
              replicaCount: 3  # on a running ensemble, raise it by one at a time
          stages: []
        cp-helm-charts:
          short: "Set `cp-zookeeper.servers: 3`. Add one server at a time."
          code: |
            cp-zookeeper:
              servers: 3  # on a running ensemble, raise it by one at a time
          stages: []
        cfk:
          code: |
            kind: Zookeeper
            spec:
              replicas: 3  # on a running ensemble, raise it by one at a time
          stages: []
        vm:
          code: |
            initLimit=10
            syncLimit=5
            server.1=HOST1:2888:3888
            server.2=HOST2:2888:3888
            server.3=HOST3:2888:3888
ko:
  title: 쿼럼의 투표자가 3개 미만입니다
  why: 리더 선출과 토픽 변경에는 투표자 과반수가 필요합니다. 투표자가 1개나 2개이면 장애나 재시작 한 번으로 과반수를 잃습니다.
  problems:
    controllers:
      title: 컨트롤러 쿼럼의 투표자가 3개 미만입니다
      message: 컨트롤러 쿼럼의 투표자가 {count}대{+defaults}뿐이며 3대가 필요합니다.
      fix:
        summary: 컨트롤러 3대(대규모 클러스터는 5대)를 서로 다른 영역에서 실행합니다
        short:
          - 컨트롤러 3대를 실행합니다. 운영 중인 클러스터에 컨트롤러를 추가하려면 동적 쿼럼이 필요합니다.
          - >-
            가용 영역 3곳에서 컨트롤러 3대를 실행합니다. 운영 중인 클러스터에 컨트롤러를 추가하려면
            동적 쿼럼이 필요합니다.
        stages:
          - 먼저 ZooKeeper 마이그레이션을 확정합니다. 절차는 `kafkalint upgrade` 명령으로 볼 수 있습니다.
          - >-
            모든 노드의 advertised.listeners를 확인하고, 거기에 없는 리스너는 listeners에서 확인합니다.
            다른 노드에 localhost를 광고하는 노드는 다른 호스트에서 접근할 수 있는 주소로 재시작합니다. 동적 쿼럼은 컨트롤러의
            주소를 저장하며 localhost가 저장되면 다시 시작할 수 없으므로 이 작업을 먼저 합니다. 투표자가 3대가 될
            때까지는 투표자를 재시작하면 클러스터가 중단됩니다.
          - >-
            kraft.version을 확인합니다:
          - >-
            0이면 {cluster.version_names["4.1"]} 이상으로 업그레이드하고(재시작 필요) 이 명령을 실행합니다. 되돌릴 수 없습니다.
          - >-
            새 컨트롤러마다 controller.quorum.bootstrap.servers에 세 대를 모두 적고, controller.quorum.voters는 빼고,
            advertised.listeners에 컨트롤러 리스너를 적습니다. 결합 노드 한 대에서 늘린다면 새 노드 둘 다
            process.roles=broker,controller로 설정합니다.
          - >-
            `kafka-storage.sh format --cluster-id ID
            --no-initial-controllers --config FILE` 명령으로 새 컨트롤러를 포맷하고
            시작합니다. 이 명령의 결과에서 지연이 없어질 때까지 기다립니다:
          - >-
            다음 컨트롤러를 시작하기 전에 투표자로 추가합니다. 그 컨트롤러의 호스트에서 실행하며,
            server.properties는 그 설정 파일입니다:
          - 토픽의 복제본을 셋으로 늘립니다. 그러지 않으면 다음 단계에서 오프라인이 됩니다.
          - >-
            기존의 모든 노드에서 controller.quorum.bootstrap.servers에 세 대를 모두 적고 controller.quorum.voters를
            제거합니다. `kafkalint can-stop`이 허용할 때 한 대씩 재시작합니다. 투표권이 없는 브로커부터 시작합니다. 이런
            브로커는 설정에 적힌 컨트롤러가 모두 멈추면 펜싱됩니다.
        note: 투표자는 한 번에 하나씩 추가하십시오. 비어 있는 투표자 둘이 과반수가 되어 토픽이 없는 리더를 선출할 수 있습니다.
        platforms:
          strimzi:
            summary: 새 클러스터에서 컨트롤러 3대를 전용 KafkaNodePool로 실행합니다
            note: Strimzi는 기존 클러스터의 컨트롤러를 바꿀 수 없습니다. 새 클러스터를 만들고 KafkaMirrorMaker2로 토픽을 복사합니다.
          bitnami-kafka <24:
            short: "`replicaCount: 3` 설정을 적용합니다. 새 클러스터가 필요합니다."
            note: &ko-new-release >-
              운영 중인 클러스터의 컨트롤러를 이 방법으로 바꾸지 마십시오. 비어 있는 새 컨트롤러가 토픽이 없는 리더를
              선출할 수 있습니다. 새 클러스터를 만들고 MirrorMaker 2로 토픽을 복사합니다.
          bitnami-kafka:
            short: "`controller.replicaCount: 3` 설정을 적용합니다. 새 클러스터가 필요합니다."
            note: *ko-new-release
          cfk:
            short: KRaftController의 레플리카 수를 3으로 높입니다. 새 클러스터가 필요합니다.
            note: >-
              운영 중인 클러스터의 컨트롤러를 이 방법으로 바꾸지 마십시오. 비어 있는 새 컨트롤러가 토픽이 없는 리더를
              선출할 수 있습니다. 새 클러스터를 만들고 MirrorMaker 2로 토픽을 복사합니다.
          koperator:
            summary: 새 클러스터에서 `spec.brokers`의 항목 3개에 `controller` 역할을 지정합니다
            note: >-
              운영 중인 클러스터의 컨트롤러를 이 방법으로 바꾸지 마십시오. 비어 있는 새 컨트롤러가 토픽이 없는 리더를
              선출할 수 있습니다. 새 클러스터를 만들고 MirrorMaker 2로 토픽을 복사합니다.
    observers:
      title: 실행 중인 컨트롤러가 투표자로 추가되지 않았습니다
      message: 컨트롤러 쿼럼의 투표자가 {count}대{+defaults}뿐이며 3대가 필요합니다.
      fix:
        summary: >-
          `kafkalint plan --out DIR`의 절차에 따라 옵저버인 컨트롤러를 투표자로 추가합니다
        stages:
          - "이 명령의 결과에서 컨트롤러의 지연이 없어질 때까지 기다립니다:"
          - "그 컨트롤러의 호스트에서 실행하며, server.properties는 그 설정 파일입니다:"
          - 투표자를 중지하기 전에, 투표권이 없는 브로커의 controller.quorum.bootstrap.servers에 모든 컨트롤러를 적고 재시작합니다.
        note: 컨트롤러는 한 번에 하나씩 추가하십시오.
    zookeeper:
      title: ZooKeeper 앙상블의 서버가 3대 미만입니다
      message: ZooKeeper 서버가 {count}대{+defaults}뿐이며 3대가 필요합니다.
      fix:
        summary: ZooKeeper 서버 3대(대규모 클러스터는 5대)를 서로 다른 영역에서 실행합니다
        short:
          - ZooKeeper 서버 3대를 실행합니다. 서버는 한 대씩 추가합니다.
          - ZooKeeper 서버 3대를 서로 다른 영역에서 실행합니다. 서버는 한 대씩 추가합니다.
        stages:
          - >-
            기존 서버를 포함한 모든 서버에 initLimit, syncLimit, server.N 세 줄을 설정하고 dataDir의 myid 파일에 자신의 N을
            적습니다. 없으면 서버가 시작되지 않습니다. 컨테이너 이미지는 환경 변수로 설정합니다.
          - >-
            새 서버를 한 대만 시작합니다. 그다음 기존 서버를 데이터를 유지한 채 리더를 마지막으로 하여 재시작합니다. 그동안
            ZooKeeper가 중단되어 쓰기가 멈출 수 있습니다.
          - "`echo srvr | nc HOST 2181` 명령에서 두 번째 서버가 follower로 표시된 뒤에 세 번째 서버를 시작합니다."
          - 브로커의 zookeeper.connect에 세 서버를 모두 적고 브로커를 한 대씩 재시작합니다.
        note: 서버는 한 번에 하나씩 추가하십시오. 비어 있는 서버 둘이 과반수가 되어 토픽이 없는 리더를 선출할 수 있습니다.
        platforms:
          strimzi:
            summary: "Kafka 리소스에 `spec.zookeeper.replicas: 3` 설정을 적용합니다"
            short: ZooKeeper 서버 수를 3으로 높입니다
            note: 오퍼레이터가 서버를 한 대씩 추가합니다.
          bitnami-kafka:
            short: "`zookeeper.replicaCount: 3` 설정을 적용합니다. 서버는 한 대씩 추가합니다."
          cp-helm-charts:
            short: "`cp-zookeeper.servers: 3` 설정을 적용합니다. 서버는 한 대씩 추가합니다."
examples:
  - bad: server.properties
    text: |
      process.roles=broker,controller
      node.id=1
      # finding: controllers
      controller.quorum.voters=1@kafka-1:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: zoo.cfg
    name: ZooKeeper without server.N lines runs standalone
    text: |
      # finding: zookeeper
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - bad: compose
    text: |
      services:
        # finding: zookeeper
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: one ZooKeeper service is one server, whatever its image is
    text: |
      services:
        # finding: zookeeper
        zookeeper:
          image: registry.example.com/platform/zookeeper:4.1
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: server.properties
    name: one file lists all three voters
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: zoo.cfg
    name: observers do not vote
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      initLimit=5
      syncLimit=2
      # finding: zookeeper
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888:observer
  - undecided: compose
    name: a variable may list the whole ensemble
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.9.0
          environment: {ZOOKEEPER_SERVER_ID: 1, ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_SERVERS: "${SERVERS}"}
  - undecided: server.properties
    name: bootstrap servers are addresses, not voters
    text: |
      process.roles=broker
      node.id=1
      controller.quorum.bootstrap.servers=controllers.example.com:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: snapshot.yaml
    name: the running quorum reports its own voters
    finds: ["controller quorum [controllers]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101, log_end_offset: 9, lag: 0}]}
  - undecided: compose
    name: the command works the list of servers out
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.9.0
          command: bash -c "ZOOKEEPER_SERVER_ID=1 ZOOKEEPER_SERVERS=`cat /run/servers` /etc/confluent/docker/run"
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  - bad: snapshot.yaml
    name: the missing voters already run as observers
    finds: ["controller quorum [observers]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      features: {kraft.version: {finalized: 1}}
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101}], observers: [{id: 102}, {id: 103}]}
  - bad: snapshot.yaml
    name: a broker cannot become a voter
    finds: ["controller quorum [controllers]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      features: {kraft.version: {finalized: 1}}
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101}], observers: [{id: 1}, {id: 103}]}
  - bad: snapshot.yaml
    name: a static quorum cannot add voters
    finds: ["controller quorum [controllers]"]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      features: {kraft.version: {finalized: 0}}
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101}], observers: [{id: 102}, {id: 103}]}
