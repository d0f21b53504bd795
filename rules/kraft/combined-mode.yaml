id: combined-mode
title: Node is both broker and controller
impact: upkeep
severity: {production: low, test: off, development: off, large-scale: medium}
pedantic: true
for: controller
require: "!controller.is_combined"
message: The broker and controller roles share one process on {controller.name}.
references:
  - https://kafka.apache.org/documentation/#kraft_role
why: >-
  The controller shares heap, disk and restarts with the broker, so client load can delay leader
  elections. Kafka's documentation advises against combined mode for critical deployments.
fix:
  summary: >-
    Run three dedicated controllers with `process.roles=controller`, and brokers with
    `process.roles=broker`
  stages:
    - text: >-
        Check that no controller advertises localhost, because a dynamic quorum stores that
        address. Then look up kraft.version:
      code: >-
        kafka-features.sh {cluster.describe_options} describe
    - text: >-
        If it is 0, upgrade to {cluster.version_names["4.1"]} or later and run this. Then
        replace controller.quorum.voters with controller.quorum.bootstrap.servers on every node.
      code: >-
        kafka-features.sh {cluster.admin_options} upgrade --feature kraft.version=1
    - text: >-
        Format a new controller with `kafka-storage.sh format --cluster-id ID
        --no-initial-controllers --config FILE` and start it. Wait until this shows no lag for it:
      code: >-
        kafka-metadata-quorum.sh {cluster.describe_options} describe --replication
    - text: >-
        Make it a voter before you start the next one. Run this on its host, where
        server.properties is its configuration:
      code: >-
        {cluster.add_controller_command}
    - >-
      List the new controllers in controller.quorum.bootstrap.servers on every node. Restart the
      brokers that have no vote now, one at a time, or they lose the quorum in the next step.
    - text: >-
        Turn the combined nodes into brokers, one at a time. Remove each from the quorum with this
        command. Restart it with process.roles=broker, without its controller listener, and with
        the new controllers in controller.quorum.bootstrap.servers.
      code: >-
        kafka-metadata-quorum.sh {cluster.admin_options} remove-controller --controller-id ID
        --controller-directory-id DIRECTORY-ID
  platforms:
    strimzi:
      summary: In a new cluster, run three controllers in their own KafkaNodePool
      code: |
        spec:
          replicas: 3
          roles:
            - controller
      stages: []
      note: >-
        Strimzi cannot change the controllers of an existing cluster. Create a new cluster, and copy
        the topics to it with a KafkaMirrorMaker2.
    bitnami-kafka <24:
      summary: In a new release of chart 24 or later, run dedicated controllers and separate brokers
      stages: []
      note: []
    bitnami-kafka:
      summary: In a new release, run dedicated controllers and separate brokers
      code: |
        controller:
          replicaCount: 3
          controllerOnly: true
        broker:
          replicaCount: 3
      stages: []
      note: >-
        On a running cluster, add the brokers and reassign all partitions to them before you set
        controllerOnly, and keep the number of controllers. Partitions that remain on a controller
        go offline.
ko:
  title: 노드가 브로커와 컨트롤러를 겸합니다
  message: "{controller.name}에서 브로커와 컨트롤러 역할이 한 프로세스를 공유합니다."
  why: 컨트롤러가 힙, 디스크, 재시작을 브로커와 공유하므로 클라이언트 부하가 리더 선출을 지연시킬 수 있습니다. Kafka 문서는 중요한 환경에서 결합 모드를 권장하지 않습니다.
  fix:
    summary: >-
      전용 컨트롤러 3대는 `process.roles=controller`로, 브로커는 `process.roles=broker`로 실행합니다
    stages:
      - >-
        동적 쿼럼은 주소를 저장하므로 localhost를 광고하는 컨트롤러가 없어야 합니다. 그다음 kraft.version을 확인합니다:
      - >-
        0이면 {cluster.version_names["4.1"]} 이상으로 업그레이드하고 이 명령을 실행합니다. 그런 다음 모든 노드에서
        controller.quorum.voters를
        controller.quorum.bootstrap.servers로 바꿉니다.
      - >-
        `kafka-storage.sh format --cluster-id ID
        --no-initial-controllers --config FILE` 명령으로 새 컨트롤러를 포맷하고
        시작합니다. 이 명령의 결과에서 지연이 없어질 때까지 기다립니다:
      - >-
        다음 컨트롤러를 시작하기 전에 투표자로 추가합니다. 그 컨트롤러의 호스트에서 실행하며,
        server.properties는 그 설정 파일입니다:
      - >-
        모든 노드의 controller.quorum.bootstrap.servers에 새 컨트롤러를 적습니다. 투표권이 없는 브로커는 지금 한 대씩
        재시작합니다. 그러지 않으면 다음 단계에서 쿼럼을 찾지 못합니다.
      - >-
        결합 노드를 한 대씩 브로커로 바꿉니다. 이 명령으로 쿼럼에서 제거합니다. 컨트롤러 리스너를 빼고
        controller.quorum.bootstrap.servers에 새 컨트롤러를 적은 뒤
        process.roles=broker로 재시작합니다.
    platforms:
      strimzi:
        summary: 새 클러스터에서 컨트롤러 3대를 전용 KafkaNodePool로 실행합니다
        note: Strimzi는 기존 클러스터의 컨트롤러를 바꿀 수 없습니다. 새 클러스터를 만들고 KafkaMirrorMaker2로 토픽을 복사합니다.
      bitnami-kafka <24:
        summary: 차트 24 이상의 새 릴리스에서 전용 컨트롤러와 별도의 브로커를 실행합니다
      bitnami-kafka:
        summary: 새 릴리스에서 전용 컨트롤러와 별도의 브로커를 실행합니다
        note: >-
          운영 중인 클러스터에서는 controllerOnly를 설정하기 전에 브로커를 추가해 모든 파티션을 재할당하고, 컨트롤러
          수는 유지하십시오. 컨트롤러에 남은 파티션은 오프라인이 됩니다.
examples:
  - bad: server.properties
    text: |
      # finding:
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
  - good: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    name: ZooKeeper mode has no KRaft controllers
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
