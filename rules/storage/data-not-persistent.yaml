id: data-not-persistent
title: Data is not on persistent storage
impact: data-loss
severity: {production: critical, test: medium, development: low}
escalate:
  - when: directory.node.gets_id_from_zookeeper
    severity: {production: critical, test: high, development: medium}
  - when: directory.locked_out_broker != ""
    severity: {production: critical, test: high, development: medium}
for: directory
when: "!cluster.is_running"
check: storage.persistence
yields-to: [volume-misses-log-dir]
guide: "3"
references:
  - https://docs.docker.com/engine/storage/volumes/
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: >-
  The node comes back empty, a broker without its records and offsets, and a controller or
  ZooKeeper server without the cluster's metadata. Data without another replica is lost.
fix:
  summary: Copy the data out of the container, then keep it on a named volume
  short:
    - when: directory.purpose == "log" && has(directory.new_mount) && !has(directory.kept_path)
      text: Copy the data out of the container, then add the volume `{directory.new_mount}`
    - when: has(directory.new_mount)
      text: >-
        Copy the data out of the container, then set {assignment} and add the volume
        `{directory.new_mount}`
      set: {log.dirs: "{directory.kept_path}"}
    - text: Move the data to a volume, then set {assignment}
      set: {log.dirs: "{directory.kept_path}"}
    - when: is_known(directory.path) && directory.is_temporary
      text: Copy the data out of the container, then keep it on a named volume outside `/tmp`
    - when: directory.is_relative
      text: Copy the data out, then use an absolute path on a named volume
  set:
    log.dirs: "{directory.kept_path}"
  service:
    volumes: "{directory.new_mount}"
  effect: rolling-restart
  unsafe: true
  note:
    - when: kind == "memory"
      text: >-
        Also remove the path from `tmpfs`. Data in memory is lost when the container stops, so
        change one node at a time, and continue when it has replicated its data from the others.
    - when: kind != "memory"
      text: >-
        The new location starts empty, and data in the container is deleted with it. Move one node
        at a time. Stop it, copy its data from the stopped container into the volume
        (`docker cp`), and start it with the change.
    - when: cluster.platform == "swarm"
      text: A local volume stays on its host, so pin the service to that host with a placement constraint.
    - when: directory.node.gets_id_from_zookeeper
      text: &note-4-text >-
        Also set broker.id to the current ID. Without it, an empty broker gets a new ID and its
        partitions lose their leader.
    - when: directory.locked_out_broker != ""
      text: &note-5-text >-
        If ZooKeeper loses this data, broker {directory.locked_out_broker} fails to start because
        its cluster ID no longer matches.
  platforms:
    kubernetes:
      summary: Give each pod its own volume with volumeClaimTemplates in a StatefulSet
      short:
        - when: is_known(directory.path) && directory.is_temporary
          text: >-
            Copy the data out, then use a StatefulSet with `volumeClaimTemplates`, a `subPath` and
            `{key}` outside `/tmp`
        - Copy the data out, then use a StatefulSet with `volumeClaimTemplates` and a `subPath`
      code: |
        spec:
          template:
            spec:
              containers:
                - volumeMounts:
                    - name: data
                      mountPath: {directory.usual_path}
                      subPath: logs  # without lost+found
          volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes: [ReadWriteOnce]
                resources:
                  requests:
                    storage: 100Gi
      stages:
        - Copy data that has no other replica out of the pods.
        - when: "!is_known(directory.path) || directory.is_temporary"
          text: Set {key} to the mountPath in the new manifest.
        - >-
          Claims cannot be added to an existing StatefulSet. Delete it with --cascade=orphan,
          which keeps its pods, and create it again with updateStrategy.type: OnDelete. A rolling
          update would empty the next pod before the previous one has its data back.
        - &kubernetes-stages-4 >-
          Delete one pod at a time, from 0 up, and wait each time until it has replicated its data
          from the others.
      note:
        - when: directory.node.gets_id_from_zookeeper
          text: *note-4-text
        - when: directory.locked_out_broker != ""
          text: *note-5-text
    bitnami-kafka <24:
      summary: Enable persistence in the chart's values
      short: >-
        Copy the data out, then set
        `{directory.node.software == "zookeeper" ? "zookeeper." : ""}persistence.enabled: true`.
        That needs a new StatefulSet.
      code: |
        {directory.node.software == "zookeeper" ? "zookeeper:" : ""}
        {directory.node.software == "zookeeper" ? "  " : ""}persistence:
        {directory.node.software == "zookeeper" ? "  " : ""}  enabled: true
      stages: &chart-stages
        - Copy data that has no other replica out of the pods.
        - >-
          Claims cannot be added to an existing StatefulSet. Delete it with --cascade=orphan,
          which keeps its pods, and run `helm upgrade` with the update strategy OnDelete. A rolling
          update would empty the next pod before the previous one has its data back.
        - *kubernetes-stages-4
      note: []
    bitnami-kafka:
      summary: Enable persistence in the chart's values
      short: >-
        Copy the data out, then set
        `{directory.node.software == "zookeeper" ? "zookeeper" : directory.node.is_controller ? "controller" : "broker"}.persistence.enabled: true`.
        That needs a new StatefulSet.
      code: |
        {directory.node.software == "zookeeper" ? "zookeeper" : directory.node.is_controller ? "controller" : "broker"}:
          persistence:
            enabled: true
      stages: *chart-stages
      note: []
    cp-helm-charts:
      summary: Enable persistence in the chart's values
      short: >-
        Copy the data out, then set `cp-{directory.node.software}.persistence.enabled: true`. That
        needs a new StatefulSet.
      code: |
        cp-{directory.node.software}:
          persistence:
            enabled: true
      stages: *chart-stages
      note: []
    strimzi without-node-pools:
      summary: In a new cluster, use persistent-claim storage
      short: Set the storage type to `persistent-claim`. Changing the type needs a new cluster.
      code: |
        spec:
          {directory.node.software}:
            storage:
              type: persistent-claim
              size: 100Gi
      stages: []
      note: The operator cannot change the type of a volume. Mirror the topics to the new cluster.
    strimzi:
      summary: Use a KafkaNodePool with persistent-claim storage
      short: >-
        Set the storage type to `persistent-claim`. That needs a new node pool, or a new cluster for
        controllers and ZooKeeper.
      code: "{cluster.strimzi_target.storage}"
      stages:
        - Create a new pool, because the operator cannot change the type of a volume.
        - Move the partitions to the new pool, and then remove the old one.
      note: >-
        Controllers and ZooKeeper servers cannot be moved this way. For them, create a new cluster
        and mirror the topics.
    koperator:
      summary: Replace emptyDir with pvcSpec under the brokers' storageConfigs
      short: Copy the data out, then replace `emptyDir` with `pvcSpec`
      note: >-
        First copy data that has no other replica out of the pods. Then change one pod at a time,
        and wait each time until it has replicated its data from the others.
problems:
  no-volume:
    title: Data is lost with the container
    message: "{directory.node.name} {has|have} no persistent volume for {path}."
  ephemeral-volume:
    title: Data is lost with the pod
    message: "{directory.node.name} {keeps|keep} {path} on ephemeral storage."
  in-memory:
    title: Data is only in memory
    message: "{directory.node.name} {keeps|keep} {path} on a tmpfs mount."
  hostname-in-path:
    title: Data directory changes with each new container
    message: >-
      The data directory {path} of {directory.node.name} is named after the container's random
      host name.
  deleted-at-start:
    title: Start command deletes the data
    message: The command of {directory.node.name} deletes the data in {path} before every start.
    fix: Remove the deletion from the container's command.
ko:
  title: 데이터가 영구 스토리지에 있지 않습니다
  why: >-
    노드가 빈 상태로 다시 시작됩니다. 브로커는 레코드와 오프셋을, 컨트롤러와 ZooKeeper 서버는 클러스터
    메타데이터를 잃습니다. 다른 복제본이 없는 데이터는 유실됩니다.
  fix:
    summary: 컨테이너에서 데이터를 복사해 둔 뒤, 이름 있는 볼륨에 보관합니다
    short:
      - 컨테이너 밖으로 데이터를 복사한 뒤 `{directory.new_mount}` 볼륨을 추가합니다
      - >-
        컨테이너 밖으로 데이터를 복사한 뒤 {assignment} 설정을 적용하고 `{directory.new_mount}`
        볼륨을 추가합니다
      - 데이터를 볼륨으로 옮긴 뒤 {assignment} 설정을 적용합니다
      - 컨테이너 밖으로 데이터를 복사한 뒤 `/tmp` 밖의 이름 있는 볼륨에 보관합니다
      - 컨테이너 밖으로 데이터를 복사한 뒤 이름 있는 볼륨의 절대 경로를 사용합니다
    note:
      - >-
        `tmpfs`에서도 이 경로를 제거합니다. 메모리의 데이터는 컨테이너가 멈추면 사라지므로 노드를 한 대씩
        바꾸고, 다른 노드에서 복제를 마치면 계속합니다.
      - >-
        새 위치는 비어 있고, 컨테이너 안의 데이터는 컨테이너와 함께 삭제됩니다. 노드를 한 대씩 중지하고, 중지된
        컨테이너의 데이터를 볼륨에 복사한 뒤(`docker cp`) 변경된 설정으로 시작합니다.
      - 로컬 볼륨은 호스트에 남으므로 배치 제약으로 서비스를 그 호스트에 고정합니다.
      - &ko-note-4 broker.id도 현재 ID로 설정합니다. 그러지 않으면 데이터를 잃은 브로커가 새 ID를 받아 파티션의 리더가 없어집니다.
      - &ko-note-5 >-
        ZooKeeper가 이 데이터를 잃으면 클러스터 ID가 맞지 않아
        {directory.locked_out_broker} 브로커가 시작되지 않습니다.
    platforms:
      kubernetes:
        summary: StatefulSet의 volumeClaimTemplates로 파드마다 볼륨을 할당합니다
        short:
          - >-
            데이터를 복사해 둔 뒤 `volumeClaimTemplates`와 `subPath`가 있는 StatefulSet을 사용하고
            `{key}` 값을 `/tmp` 밖의 경로로 설정합니다
          - 데이터를 복사해 둔 뒤 `volumeClaimTemplates`와 `subPath`가 있는 StatefulSet을 사용합니다
        stages:
          - 다른 복제본이 없는 데이터를 파드 밖으로 복사합니다.
          - 새 매니페스트에서 {key} 값을 mountPath로 설정합니다.
          - >-
            기존 StatefulSet에는 클레임을 추가할 수 없습니다. 파드가 유지되도록
            --cascade=orphan으로 삭제한 뒤 updateStrategy.type: OnDelete로 다시 만듭니다.
            롤링 업데이트는 이전 파드가 데이터를 복구하기 전에 다음 파드를 비웁니다.
          - 파드를 0번부터 하나씩 삭제하고, 매번 다른 파드에서 복제를 마칠 때까지 기다립니다.
        note:
          - *ko-note-4
          - *ko-note-5
      bitnami-kafka <24:
        summary: 차트의 values에서 persistence를 켭니다
        short: >-
          데이터를 복사해 둔 뒤
          `{directory.node.software == "zookeeper" ? "zookeeper." : ""}persistence.enabled: true`
          설정을 적용합니다. 새 StatefulSet이 필요합니다.
        stages: &ko-chart-stages
          - 다른 복제본이 없는 데이터를 파드 밖으로 복사합니다.
          - >-
            기존 StatefulSet에는 클레임을 추가할 수 없습니다. 파드가 유지되도록
            --cascade=orphan으로 삭제한 뒤 업데이트 전략을 OnDelete로 하여 `helm upgrade`를 실행합니다.
            롤링 업데이트는 이전 파드가 데이터를 복구하기 전에 다음 파드를 비웁니다.
          - 파드를 0번부터 하나씩 삭제하고, 매번 다른 파드에서 복제를 마칠 때까지 기다립니다.
      bitnami-kafka:
        summary: 차트의 values에서 persistence를 켭니다
        short: >-
          데이터를 복사해 둔 뒤
          `{directory.node.software == "zookeeper" ? "zookeeper" : directory.node.is_controller ? "controller" : "broker"}.persistence.enabled: true`
          설정을 적용합니다. 새 StatefulSet이 필요합니다.
        stages: *ko-chart-stages
      cp-helm-charts:
        summary: 차트의 values에서 persistence를 켭니다
        short: >-
          데이터를 복사해 둔 뒤 `cp-{directory.node.software}.persistence.enabled: true` 설정을
          적용합니다. 새 StatefulSet이 필요합니다.
        stages: *ko-chart-stages
      strimzi without-node-pools:
        summary: 새 클러스터에서 persistent-claim 스토리지를 사용합니다
        short: >-
          스토리지 유형을 `persistent-claim`으로 설정합니다. 유형을 바꾸려면 새 클러스터가
          필요합니다.
        note: 오퍼레이터는 볼륨 유형을 바꿀 수 없습니다. 토픽을 새 클러스터로 미러링하십시오.
      strimzi:
        summary: persistent-claim 스토리지가 있는 KafkaNodePool을 사용합니다
        short: >-
          스토리지 유형을 `persistent-claim`으로 설정합니다. 새 노드 풀이 필요하며, 컨트롤러와
          ZooKeeper는 새 클러스터가 필요합니다.
        stages:
          - 오퍼레이터는 볼륨 유형을 바꿀 수 없으므로 새 풀을 만듭니다.
          - 파티션을 새 풀로 옮긴 뒤 기존 풀을 제거합니다.
        note: 컨트롤러와 ZooKeeper 서버는 이 방법으로 옮길 수 없습니다. 이 경우 새 클러스터를 만들고 토픽을 미러링합니다.
      koperator:
        summary: 브로커의 storageConfigs에서 emptyDir을 pvcSpec으로 바꿉니다
        short: 데이터를 복사해 둔 뒤 `emptyDir`를 `pvcSpec`으로 바꿉니다
        note: >-
          먼저 다른 복제본이 없는 데이터를 파드 밖으로 복사합니다. 그런 다음 파드를 하나씩 바꾸고, 매번 다른
          파드에서 복제를 마칠 때까지 기다립니다.
  problems:
    no-volume:
      title: 컨테이너와 함께 데이터가 사라집니다
      message: "{directory.node.name}의 {path}에 영구 볼륨이 없습니다."
    ephemeral-volume:
      title: 파드와 함께 데이터가 사라집니다
      message: "{directory.node.name}의 데이터({path})가 임시 스토리지에 있습니다."
    in-memory:
      title: 데이터가 메모리에만 있습니다
      message: "{directory.node.name}의 데이터({path})가 tmpfs 마운트에 있습니다."
    hostname-in-path:
      title: 컨테이너를 만들 때마다 데이터 디렉터리가 바뀝니다
      message: "{directory.node.name}의 데이터 디렉터리({path}) 이름에 컨테이너의 임의 호스트 이름이 들어갑니다."
    deleted-at-start:
      title: 시작 명령이 데이터를 삭제합니다
      message: "{directory.node.name}의 명령이 시작할 때마다 {path}의 데이터를 삭제합니다."
      fix: 컨테이너의 명령에서 삭제 부분을 제거합니다.
examples:
  - bad: compose
    name: a directory named after the host, which is another one in the next container
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            # finding: hostname-in-path
            - data:/kafka
      volumes: {data: {}}
  - bad: compose
    name: the same in Docker Swarm, where every update brings new containers
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            # finding: hostname-in-path
            - data:/kafka
          deploy: {placement: {constraints: [node.hostname == kafka-1]}}
      volumes: {data: {}}
  - good: compose
    name: a directory named after a fixed host name
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          hostname: kafka
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            - data:/kafka
      volumes: {data: {}}
  - bad: compose
    name: a directory named after the host, in a volume that only the image declares
    text: |
      services:
        # finding: no-volume
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            - /var/run/docker.sock:/var/run/docker.sock
  - bad: compose
    name: ZooKeeper forgets the ID of the cluster, and the broker keeps it
    text: |
      services:
        # finding: no-volume
        zookeeper:
          image: zookeeper:3.9
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          volumes: ["kafka:/var/lib/kafka/data"]
      volumes: {kafka: {}}
  - bad: compose
    name: a volume that the command empties
    by-hand: the command of the container has to change
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          # finding: deleted-at-start
          command: sh -c "rm -rf /srv/kafka/* && exec /opt/kafka/bin/kafka-server-start.sh /srv/server.properties --override log.dirs=/srv/kafka"
          volumes: ["kafka:/srv/kafka"]
      volumes: {kafka: }
  - bad: compose
    name: no volume is mounted
    text: |
      services:
        zk:
          image: zookeeper:3.9
          volumes: ["zk-data:/data", "zk-log:/datalog"]
        # finding: no-volume
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181
      volumes: {zk-data: {}, zk-log: {}}
  - bad: compose
    name: a volume that only the image declares is anonymous
    text: |
      services:
        # finding: no-volume
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          volumes:
            - ./secrets:/etc/kafka/secrets
  - bad: compose
    by-hand: tmpfs has to lose the path before a volume can be mounted there
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          tmpfs:
            # finding: in-memory
            - /var/lib/kafka/data
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          volumes:
            - kafka:/var/lib/kafka/data
      volumes:
        kafka: {external: true}
  - good: server.properties
    name: a machine without containers keeps its disk
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_DIRS: ${KAFKA_DATA}
          volumes:
            - kafka:/srv/kafka
      volumes: {kafka: {}}
  - undecided: compose
    name: the variables of a known image do not say where another one keeps its data
    text: |
      services:
        kafka:
          image: registry.example.com/platform/kafka:3.6
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 2@controller:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092
          volumes:
            - kafka:/opt/kafka/data
      volumes:
        kafka:
  - bad: strimzi
    by-hand: the operator cannot change the type of a volume
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        # finding: ephemeral-volume
        storage: {type: ephemeral}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
