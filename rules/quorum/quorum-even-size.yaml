id: quorum-even-size
title: Quorum has an even number of voters
impact: outage
severity: {production: medium, test: low, development: off}
pedantic: true
for: quorum
when: quorum.size >= 4
require: quorum.size % 2 == 1
message: >-
  The quorum has {quorum.size} voters and tolerates no more failures than one with {quorum.size -
  1}.
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft_deployment
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_zkMulitServerSetup
peers: [strimzi/KafkaKRaftControllerNodeCount]
why: >-
  Four voters need a majority of three, so they survive one failure, just like three voters. The
  extra voter adds work to every change but no fault tolerance.
fix:
  summary: Run three or five voters
  stages:
    - when: quorum.kind != "zookeeper" && cluster.needs_zookeeper
      text: Finalize the migration from ZooKeeper first. `kafkalint upgrade` shows its steps.
    - when: quorum.kind != "zookeeper"
      text: >-
        Check that no controller advertises localhost, because a dynamic quorum stores that
        address. Then look up kraft.version:
      code: >-
        kafka-features.sh {cluster.describe_options} describe
    - when: quorum.kind != "zookeeper"
      text: >-
        If it is 0, upgrade to {cluster.version_names["4.1"]} or later and run this. Then
        replace controller.quorum.voters with controller.quorum.bootstrap.servers on every node.
      code: >-
        kafka-features.sh {cluster.admin_options} upgrade --feature kraft.version=1
    - when: quorum.kind != "zookeeper"
      text: >-
        Remove one controller from the quorum:
      code: >-
        kafka-metadata-quorum.sh {cluster.admin_options} remove-controller --controller-id ID
        --controller-directory-id DIRECTORY-ID
    - when: quorum.kind == "zookeeper"
      text: >-
        Remove one server from the lists of the others, and restart these one at a time, the leader
        last.
    - Stop the removed node.
  platforms:
    strimzi:
      stages: []
      note:
        - when: quorum.kind != "zookeeper"
          text: >-
            Strimzi cannot change the controllers of an existing cluster. Create a new cluster, and
            copy the topics to it with a KafkaMirrorMaker2.
        - when: quorum.kind == "zookeeper"
          text: Set spec.zookeeper.replicas in the Kafka resource.
ko:
  title: 쿼럼의 투표자 수가 짝수입니다
  message: 쿼럼의 투표자가 {quorum.size}개이지만 견딜 수 있는 장애 수는 {quorum.size - 1}개일 때와 같습니다.
  why: 투표자가 4개이면 과반수가 3이므로 3개일 때와 똑같이 장애 하나만 견딥니다. 추가 투표자는 변경마다 작업만 늘리고 내결함성은 높이지 않습니다.
  fix:
    summary: 투표자를 3개 또는 5개로 운영합니다
    stages:
      - 먼저 ZooKeeper 마이그레이션을 확정합니다. 절차는 `kafkalint upgrade` 명령으로 볼 수 있습니다.
      - >-
        동적 쿼럼은 주소를 저장하므로 localhost를 광고하는 컨트롤러가 없어야 합니다. 그다음 kraft.version을 확인합니다:
      - >-
        0이면 {cluster.version_names["4.1"]} 이상으로 업그레이드하고 이 명령을 실행합니다. 그런 다음 모든 노드에서
        controller.quorum.voters를
        controller.quorum.bootstrap.servers로 바꿉니다.
      - >-
        컨트롤러 한 대를 쿼럼에서 제거합니다:
      - 다른 서버들의 목록에서 서버 한 대를 빼고, 리더를 마지막으로 하여 한 대씩 재시작합니다.
      - 제거한 노드를 중지합니다.
    platforms:
      strimzi:
        note:
          - Strimzi는 기존 클러스터의 컨트롤러를 바꿀 수 없습니다. 새 클러스터를 만들고 KafkaMirrorMaker2로 토픽을 복사합니다.
          - Kafka 리소스의 spec.zookeeper.replicas를 설정합니다.
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      # finding:
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093,4@c4:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=${VOTERS}
      controller.listener.names=CONTROLLER
