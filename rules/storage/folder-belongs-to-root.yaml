id: folder-belongs-to-root
title: Data directory is owned by root
impact: outage
severity: {production: medium, test: medium, development: medium}
for: directory
when: directory.node.is_containerised && cluster.platform in ["compose", "kubernetes"]
check: storage.ownership
references:
  - https://docs.docker.com/engine/storage/bind-mounts/
  - https://github.com/bitnami/containers/tree/main/bitnami/kafka#persisting-your-data
why: The image does not run as root, so it cannot write its data and exits with "Permission denied".
problems:
  host-directory:
    title: Docker creates the host directory as root
    message: >-
      User {user} of {directory.node.name} cannot write to {directory.shown_path} if Docker on
      Linux has to create the host directory.
    fix:
      summary: Create the host directory before the first start, and make user {user} its owner
      code: mkdir -p DIRECTORY && sudo chown -R {user} DIRECTORY
      note: A named volume at the image's own data directory needs no such step.
  volume-outside-image:
    title: Volume at a path outside the image is owned by root
    message: >-
      User {user} of {directory.node.name} cannot write to a new volume at {directory.shown_path},
      which does not exist in the image.
    fix:
      summary: >-
        Use the image's own data directory for both the volume and the data, or make user {user} the
        volume's owner.
      short: Make user {user} the volume's owner
  fs-group-missing:
    title: Pod has no fsGroup for its data volume
    pedantic: true
    message: >-
      Without fsGroup, user {user} of {directory.node.name} cannot write to {directory.shown_path}
      on a new disk.
    fix:
      summary: Set `fsGroup` in the pod's `securityContext`
      code: |
        spec:
          template:
            spec:
              securityContext:
                fsGroup: {user}
ko:
  title: 데이터 디렉터리의 소유자가 root입니다
  why: 이미지가 root로 실행되지 않으므로 데이터를 쓰지 못하고 "Permission denied" 오류로 종료됩니다.
  problems:
    host-directory:
      title: Docker가 호스트 디렉터리를 root 소유로 만듭니다
      message: >-
        Linux의 Docker가 호스트 디렉터리를 새로 만들면 {directory.node.name}의
        사용자({user})는 {directory.shown_path}에 쓸 수 없습니다.
      fix:
        summary: 처음 시작하기 전에 호스트 디렉터리를 만들고 소유자를 컨테이너 사용자({user})로 바꿉니다
        note: 이미지의 기본 데이터 디렉터리에 이름 있는 볼륨을 마운트하면 이 작업이 필요 없습니다.
    volume-outside-image:
      title: 이미지에 없는 경로의 볼륨은 root 소유입니다
      message: >-
        {directory.node.name}의 사용자({user})는 이미지에 없는
        경로({directory.shown_path})의 새 볼륨에 쓸 수 없습니다.
      fix:
        summary: 볼륨과 데이터 경로 모두 이미지의 기본 데이터 디렉터리를 사용하거나, 볼륨 소유자를 컨테이너 사용자({user})로 바꿉니다.
        short: 사용자 {user}에게 볼륨의 소유권을 줍니다
    fs-group-missing:
      title: 파드에 데이터 볼륨을 위한 fsGroup이 없습니다
      message: >-
        fsGroup이 없으면 {directory.node.name}의 사용자({user})는 새 디스크의
        {directory.shown_path}에 쓸 수 없습니다.
      fix: 파드의 `securityContext`에 `fsGroup`을 설정합니다
examples:
  - bad: kubernetes
    name: a new disk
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
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                volumeMounts:
                  # finding: fs-group-missing
                  - {name: data, mountPath: /var/lib/kafka}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
  - good: kubernetes
    name: a group that gets the disk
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
            securityContext: {fsGroup: 1000}
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                volumeMounts:
                  - {name: data, mountPath: /var/lib/kafka/data, subPath: logs}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
  - bad: compose
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            # finding: host-directory
            - ./data/kafka:/bitnami/kafka
  - bad: compose
    name: a volume where the image has no directory
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
          volumes:
            # finding: volume-outside-image
            - kafka:/tmp/kraft-combined-logs
      volumes:
        kafka: {}
  - good: compose
    name: a named volume takes over the image's owner
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            - kafka:/bitnami/kafka
      volumes:
        kafka: {}
  - good: compose
    name: a container that runs as root
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          user: root
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            - ./data/kafka:/bitnami/kafka
