id: volume-misses-log-dir
title: Volume is not mounted at the data directory
impact: data-loss
severity: {production: critical, test: high, development: medium}
about-files: true
for: directory
check: storage.mount_target
guide: "3"
references:
  - https://docs.docker.com/engine/storage/volumes/
why: >-
  The node writes outside the volume that is meant for its data, so the data is lost when the
  container is removed.
fix:
  summary: Copy the data out of the container with `docker cp`, and then give each data directory its own volume
  short:
    - &outranked
      when: has(directory.outranked_path)
      text: >-
        Copy the data into the volume, then set {assignment}. Kafka prefers `log.dirs` to `log.dir`.
      set: {log.dirs: "{directory.outranked_path}"}
    - when: has(directory.mount_target) && size(directory.node.directories) > 1
      text: Copy the data out, then mount one volume per directory at `{directory.mount_target}`
    - when: has(directory.mount_target)
      text: Copy the data into the volume, then mount it at `{directory.mount_target}`
    - Copy the data into the volume, then set {assignment}
  set:
    log.dirs: "{directory.kept_path}"
  service:
    volumes:
      "{directory.misplaced_mount}": "{directory.mount_target}"
  effect: rolling-restart
  unsafe: true
  note: >-
    Without a copy, the data is lost when the container is recreated. Copy it into the volume
    before the node starts again.
  platforms:
    kubernetes, helm:
      summary: >-
        Back up the data, and then keep it in a subdirectory of the volume, away from `lost+found`
      short:
        - *outranked
        - when: has(directory.mount_target) && size(directory.node.directories) == 1
          text: >-
            Back up the data, then set `mountPath: {directory.mount_target}` and `subPath: logs`
        - text: Back up the data, then set {assignment}, which is a subdirectory of the volume
          set: {log.dirs: "{directory.kept_path}"}
      code: |
        volumeMounts:
          - name: data
            mountPath: {directory.mount_target}
            subPath: logs
      note: >-
        Each directory needs a subPath of its own. First copy data that has no other replica out of the pods. Then change one pod at a time,
        and wait each time until it has replicated its data from the others.
problems:
  wrong-target:
    message: The data is in {directory.path}, but the volume is at {target}.
  mount-hidden:
    title: Image's anonymous volume hides the data volume
    message: >-
      The data in {directory.path} goes to the image's anonymous volume, not to the mount at
      {target}.
ko:
  title: 볼륨이 데이터 디렉터리에 마운트되어 있지 않습니다
  why: 노드가 데이터용 볼륨 밖에 기록하므로 컨테이너를 제거하면 데이터가 유실됩니다.
  fix:
    summary: "`docker cp`로 컨테이너의 데이터를 복사해 둔 뒤 데이터 디렉터리마다 별도의 볼륨을 마운트합니다"
    short:
      - &ko-outranked >-
        데이터를 볼륨에 복사한 뒤 {assignment} 설정을 적용합니다. Kafka는 `log.dir`보다 `log.dirs`를
        우선합니다.
      - 데이터를 복사해 둔 뒤 `{directory.mount_target}`에 디렉터리마다 별도의 볼륨을 마운트합니다
      - 데이터를 볼륨에 복사한 뒤 `{directory.mount_target}`에 마운트합니다
      - 데이터를 볼륨에 복사한 뒤 {assignment} 설정을 적용합니다
    note: 복사하지 않으면 컨테이너를 다시 만들 때 데이터가 유실됩니다. 노드를 다시 시작하기 전에 볼륨에 복사해 넣으십시오.
    platforms:
      kubernetes, helm:
        summary: 데이터를 백업한 뒤 `lost+found`가 없는 볼륨의 하위 디렉터리에 보관합니다
        short:
          - *ko-outranked
          - >-
            데이터를 백업한 뒤 `mountPath: {directory.mount_target}` 및 `subPath: logs` 설정을
            적용합니다
          - 데이터를 백업한 뒤 {assignment} 설정을 적용합니다. 이 경로는 볼륨의 하위 디렉터리입니다.
        note: >-
          디렉터리마다 별도의 subPath가 필요합니다. 먼저 다른 복제본이 없는 데이터를 파드 밖으로 복사합니다. 그런 다음 파드를 하나씩 바꾸고, 매번 다른
          파드에서 복제를 마칠 때까지 기다립니다.
  problems:
    wrong-target:
      message: 데이터는 {directory.path}에 있지만 볼륨은 {target}에 있습니다.
    mount-hidden:
      title: 이미지의 익명 볼륨이 데이터 볼륨을 가립니다
      message: 데이터({directory.path})가 {target} 마운트가 아닌 이미지의 익명 볼륨에 저장됩니다.
examples:
  - bad: compose
    name: apache/kafka configured by variables writes to /tmp/kafka-logs
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          volumes:
            # finding: wrong-target
            - kafka:/var/lib/kafka/data
      volumes: {kafka: {}}
  - bad: compose
    name: the image's own volume hides the mount above it
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            # finding: mount-hidden
            - kafka:/var/lib/kafka
      volumes: {kafka: {}}
  - good: compose
    name: volumes for certificates and scripts
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            - certs:/etc/kafka/secrets
            - ./jmx:/opt/jmx
      volumes: {certs: {}}
  - good: compose
    name: a directory that containers exchange files by is not for the broker's data
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes: ["./data-transfer:/data-transfer"]
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment: {CONNECT_BOOTSTRAP_SERVERS: "kafka:9092"}
          volumes: ["./data-transfer:/data-transfer"]
  - good: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes: ["kafka:/bitnami"]
      volumes: {kafka: {}}
