id: data-left-behind
title: Change separates the cluster from its data
impact: data-loss
severity: {production: critical, test: medium, development: "off"}
for: transition
check: changes.storage.separation
effect: deletes-data
references:
  - https://docs.docker.com/engine/storage/volumes/
  - https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
  - https://github.com/argoproj/argo-cd/issues/1640
why: The node starts without its data. Records and metadata that no other node holds are lost.
outcome: starts nodes without their data
fix: Keep `{before}`, or move the data before you deploy this change.
problems:
  storage-replaced:
    possible: is_possible
    message: The storage of {name} changes from {before} to {after}.
  pool-renamed:
    title: Renamed node pool loses its volumes
    possible: is_possible
    message: Node pool {before} is renamed to {after}, so its nodes get new, empty volumes.
    fix: Keep the pool {before} beside {after} until its data has been moved.
  owner-renamed:
    title: Renamed resource loses its volumes
    possible: is_possible
    message: "{before} is renamed to {after}, so its nodes get new, empty volumes."
    fix: Keep the name {before}, or move the data before you deploy this change.
  namespace-changed:
    title: Volumes stay in the previous namespace
    possible: is_possible
    message: The cluster moves from namespace {before} to {after}, but its volumes do not.
    fix: Keep the namespace {before}, or move the data before you deploy this change.
  server-changed:
    title: Volumes stay in the previous Kubernetes cluster
    possible: is_possible
    message: The Argo CD destination changes from {before} to {after}, but the volumes do not move.
    why: In another Kubernetes cluster, Argo CD starts Kafka without data. It no longer manages the previous brokers.
    fix: Keep the destination {before}, or add a second application and move the data to it first.
  host-changed:
    title: Node is pinned to another host than its data
    possible: is_possible
    message: "{name} is no longer pinned to the host with {before}, but its data stays there."
    fix: Keep `{before}`, or copy the data to the new host first.
  machine-removed:
    title: Change deletes a machine that holds data
    possible: is_possible
    message: "{name} is deleted, together with the data on its root volume."
    why: Records and metadata that no other node holds are lost.
    outcome: deletes machines with their data
    fix: Reassign its partitions first, or add a `moved` block or an alias if you only renamed it.
  machine-detached:
    title: Change deletes a machine whose disk is kept
    possible: is_possible
    message: "{name} is deleted. Its disk is kept, but no node uses it any more."
    why: The cluster loses the records and metadata that no other node holds.
    outcome: takes machines and their disks out of the cluster
    fix: Reassign its partitions first, or add a `moved` block or an alias if you only renamed it.
  argument-replaces:
    title: Changed argument replaces machines or volumes
    possible: is_possible
    message: The change to {argument} replaces {name}, and the replacement is empty.
    outcome: replaces {name}
    fix: Revert the change, or apply it to one node at a time and wait until that node has caught up.
  volume-deleted:
    title: Change deletes a volume of a node
    message: "{name} is deleted, together with its data."
    outcome: deletes volumes with their data
    fix: >-
      Reassign the node's partitions first, or add a `moved` block or an alias if you only renamed
      the volume.
  protected:
    title: Change would delete a protected resource
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    message: The change requires deleting {name}, which is protected from deletion.
    why: The deployment fails, which also blocks later changes to the stack.
    outcome: fails to delete {name}
    fix: Revert the change, or lift the protection and change one node at a time.
  machine-moved:
    title: Machine moves to another zone without its data
    possible: is_possible
    message: "{name} moves from {before} to {after}, so it is replaced by a new machine."
    fix: Keep `{before}`, or replace one machine at a time and wait until it has caught up.
  machine-replaced:
    title: Plan replaces a machine that holds data
    possible: is_possible
    message: "{name} is replaced by a new machine with an empty root volume."
    fix: Replace one machine at a time, and wait until it has caught up.
  name-overridden:
    title: Name override can replace the volumes
    possible: is_possible
    message: The change to fullnameOverride renames the volume claims, unless it equals the name that the chart derives from the release.
    fix: Check that the StatefulSets keep their names.
  project-changed:
    title: Change can rename the Compose volumes
    possible: is_possible
    message: >-
      {name} gets a new, empty volume unless the volume keeps its name. That depends on a Compose
      project name that the files do not show.
    why: Compose names volumes after the project, which by default has the name of its directory.
    fix: Check on the host that `docker compose config` shows the same project and volume names before and after the change.
  container-recreated:
    title: Change recreates a container that holds its data
    possible: is_possible
    message: Changing {field} recreates {name}, and the files show no volume that keeps its data.
    outcome: deletes the data in recreated containers
    fix: Copy the data to a persistent volume first, or reassign the partitions to brokers that have one.
  ephemeral-storage:
    title: Change deletes the data on ephemeral storage
    possible: is_possible
    message: The data of {name} is on the ephemeral storage at {location}, and does not survive the change to {field}.
    outcome: deletes the data on the ephemeral storage at {location}, which does not survive a restart
    fix: Copy the data to a persistent volume first, or reassign the partitions to brokers that have one.
  node-id-changed:
    title: Node ID no longer matches the stored data
    severity: &stops {production: high, test: medium, development: "off"}
    effect: stops-clients
    message: The data of {name} belongs to node {item}, but the node ID changes to {after}.
    why: &node-id-changed-why Kafka fails to start if the ID differs from the one in meta.properties of its data directory.
    outcome: stops node {item}
    fix: Keep the node ID {item}.
  cluster-id-changed:
    title: Cluster ID no longer matches the stored data
    severity: *stops
    effect: stops-clients
    possible: is_possible
    message: The cluster ID changes from {before} to {after}.
    why: *node-id-changed-why
    outcome: stops the nodes with a new cluster ID
    fix: Keep the cluster ID `{before}`.
  cluster-id-respelled:
    title: Kafka 3.7 rejects this spelling of the cluster ID
    severity: *stops
    effect: stops-clients
    possible: is_possible
    message: The nodes have stored the cluster ID as {before}, and Kafka 3.7 and later reject {after} for that data.
    why: Up to 3.6, Kafka clears the unused bits of the ID's last character. Later versions compare the text, and fail to start.
    outcome: stops the nodes, which have stored the cluster ID as {before}
    fix: Set the cluster ID to `{before}` on every node, in this change or before it.
  owner-pruned:
    title: Pruning can delete the cluster with its owner
    possible: is_possible
    message: "{tool} no longer applies {before}, so it can prune the cluster and its volumes."
    why: Deleting a Namespace deletes its contents. Deleting or renaming a Kustomization deletes what it applied.
    outcome: lets {tool} prune the cluster with {before}
    fix: Keep {before}, or turn off pruning in an earlier change.
ko:
  title: 변경으로 클러스터가 기존 데이터와 분리됩니다
  why: 노드가 기존 데이터 없이 시작됩니다. 다른 노드에 없는 레코드와 메타데이터는 유실됩니다.
  outcome: 기존 데이터 없이 노드 시작
  fix: 기존 값(`{before}`)을 유지하거나, 배포하기 전에 데이터를 옮깁니다.
  problems:
    storage-replaced:
      message: "{name}의 스토리지가 기존 위치({before})에서 새 위치({after})로 바뀝니다."
    pool-renamed:
      title: 이름이 바뀐 노드 풀이 기존 볼륨을 잃습니다
      message: 노드 풀 이름이 기존 값({before})에서 새 값({after})으로 바뀌어 노드가 비어 있는 새 볼륨을 받습니다.
      fix: 데이터를 옮길 때까지 기존 풀({before})을 새 풀({after})과 함께 유지합니다.
    owner-renamed:
      title: 이름이 바뀐 리소스가 기존 볼륨을 잃습니다
      message: 이름이 기존 값({before})에서 새 값({after})으로 바뀌어 노드가 비어 있는 새 볼륨을 받습니다.
      fix: 기존 이름({before})을 유지하거나, 배포하기 전에 데이터를 옮깁니다.
    namespace-changed:
      title: 볼륨이 기존 네임스페이스에 남습니다
      message: 클러스터는 기존 네임스페이스({before})에서 새 네임스페이스({after})로 옮겨지지만 볼륨은 옮겨지지 않습니다.
      fix: 기존 네임스페이스({before})를 유지하거나, 배포하기 전에 데이터를 옮깁니다.
    server-changed:
      title: 볼륨이 기존 Kubernetes 클러스터에 남습니다
      message: Argo CD 배포 대상이 기존 값({before})에서 새 값({after})으로 바뀌지만 볼륨은 옮겨지지 않습니다.
      why: 다른 Kubernetes 클러스터에서는 Argo CD가 데이터 없이 Kafka를 시작합니다. 기존 브로커는 더 이상 관리되지 않습니다.
      fix: 기존 배포 대상({before})을 유지하거나, 애플리케이션을 하나 더 추가하고 먼저 데이터를 옮깁니다.
    host-changed:
      title: 노드가 데이터가 없는 호스트에 고정됩니다
      message: "{name} 노드가 기존 호스트({before})에 더 이상 고정되지 않지만 데이터는 그 호스트에 남습니다."
      fix: 기존 제약 조건(`{before}`)을 유지하거나, 먼저 데이터를 새 호스트에 복사합니다.
    machine-removed:
      title: 데이터가 들어 있는 머신이 삭제됩니다
      message: "{name} 머신이 루트 볼륨의 데이터와 함께 삭제됩니다."
      why: 다른 노드에 없는 레코드와 메타데이터는 유실됩니다.
      outcome: 머신과 데이터 삭제
      fix: 먼저 파티션을 재할당합니다. 이름만 바꾼 경우에는 `moved` 블록이나 alias를 추가합니다.
    machine-detached:
      title: 디스크가 보존되는 머신이 삭제됩니다
      message: "{name} 머신이 삭제됩니다. 디스크는 보존되지만 어떤 노드도 사용하지 않습니다."
      why: 다른 노드에 없는 레코드와 메타데이터가 클러스터에서 사라집니다.
      outcome: 머신과 디스크를 클러스터에서 제외
      fix: 먼저 파티션을 재할당합니다. 이름만 바꾼 경우에는 `moved` 블록이나 alias를 추가합니다.
    argument-replaces:
      title: 인수 변경으로 머신이나 볼륨이 교체됩니다
      message: "{argument} 변경으로 {name} 리소스가 빈 리소스로 교체됩니다."
      outcome: "{name} 교체"
      fix: 변경을 되돌리거나, 노드 한 대씩 적용하면서 복제가 따라잡을 때까지 기다립니다.
    volume-deleted:
      title: 노드의 볼륨이 삭제됩니다
      message: "{name} 볼륨이 데이터와 함께 삭제됩니다."
      outcome: 볼륨과 데이터 삭제
      fix: 먼저 노드의 파티션을 재할당합니다. 볼륨 이름만 바꾼 경우에는 `moved` 블록이나 alias를 추가합니다.
    protected:
      title: 보호된 리소스의 삭제가 필요합니다
      message: 삭제가 방지된 {name} 리소스를 삭제해야 하는 변경입니다.
      why: 배포가 실패하고 스택의 이후 변경도 막힙니다.
      outcome: "{name} 삭제 실패"
      fix: 변경을 되돌리거나, 보호를 해제하고 노드를 한 대씩 변경합니다.
    machine-moved:
      title: 머신이 데이터 없이 다른 가용 영역으로 옮겨집니다
      message: "{name} 머신이 기존 영역({before})에서 새 영역({after})으로 옮겨져 새 머신으로 교체됩니다."
      fix: 기존 영역(`{before}`)을 유지하거나, 머신을 한 대씩 교체하면서 복제가 따라잡을 때까지 기다립니다.
    machine-replaced:
      title: 플랜이 데이터가 들어 있는 머신을 교체합니다
      message: "{name} 머신이 루트 볼륨이 비어 있는 새 머신으로 교체됩니다."
      fix: 머신을 한 대씩 교체하면서 복제가 따라잡을 때까지 기다립니다.
    name-overridden:
      title: 이름 재정의로 볼륨이 교체될 수 있습니다
      message: fullnameOverride 값이 차트가 릴리스에서 만드는 이름과 다르면 볼륨 클레임의 이름이 바뀝니다.
      fix: StatefulSet의 이름이 그대로인지 확인합니다.
    project-changed:
      title: 변경으로 Compose 볼륨의 이름이 바뀔 수 있습니다
      message: 볼륨 이름이 바뀌면 {name} 노드가 비어 있는 새 볼륨을 받습니다. 그 이름은 파일에 없는 Compose 프로젝트 이름에 따라 정해집니다.
      why: Compose는 프로젝트 이름으로 볼륨 이름을 만들며, 프로젝트의 기본 이름은 디렉터리 이름입니다.
      fix: 호스트에서 `docker compose config`가 변경 전후에 같은 프로젝트 이름과 볼륨 이름을 출력하는지 확인합니다.
    container-recreated:
      title: 데이터가 들어 있는 컨테이너가 다시 생성됩니다
      message: "{field} 변경으로 {name} 노드가 다시 생성되지만, 데이터를 보존하는 볼륨이 파일에 없습니다."
      outcome: 다시 생성되는 컨테이너의 데이터 삭제
      fix: 먼저 데이터를 영구 볼륨에 복사하거나, 영구 볼륨이 있는 브로커로 파티션을 재할당합니다.
    ephemeral-storage:
      title: 변경으로 임시 스토리지의 데이터가 삭제됩니다
      message: "{name}의 데이터가 임시 스토리지({location})에 있어 {field} 변경 시 유지되지 않습니다."
      outcome: 재시작 시 유지되지 않는 임시 스토리지({location})의 데이터 삭제
      fix: 먼저 데이터를 영구 볼륨에 복사하거나, 영구 볼륨이 있는 브로커로 파티션을 재할당합니다.
    node-id-changed:
      title: 노드 ID가 저장된 데이터와 맞지 않습니다
      message: "{name}의 데이터는 {item}번 노드의 것이지만 노드 ID가 {after}번으로 바뀝니다."
      why: ID가 데이터 디렉터리의 meta.properties와 다르면 Kafka가 시작되지 않습니다.
      outcome: "{item}번 노드 중단"
      fix: 기존 노드 ID({item})를 유지합니다.
    cluster-id-changed:
      title: 클러스터 ID가 저장된 데이터와 맞지 않습니다
      message: 클러스터 ID가 기존 값({before})에서 새 값({after})으로 바뀝니다.
      why: ID가 데이터 디렉터리의 meta.properties와 다르면 Kafka가 시작되지 않습니다.
      outcome: 클러스터 ID가 바뀐 노드 중단
      fix: 기존 클러스터 ID(`{before}`)를 유지합니다.
    cluster-id-respelled:
      title: Kafka 3.7부터 이 표기의 클러스터 ID를 거부합니다
      message: 노드에 저장된 클러스터 ID({before})와 설정된 값({after})의 표기가 달라 Kafka 3.7 이상에서 거부됩니다.
      why: Kafka 3.6까지는 ID 마지막 문자의 사용하지 않는 비트를 지우고 저장합니다. 이후 버전은 문자열을 비교하므로 시작되지 않습니다.
      outcome: 저장된 클러스터 ID({before})와 표기가 다른 노드 중단
      fix: 이 변경에서 또는 그 전에 모든 노드의 클러스터 ID를 저장된 값(`{before}`)으로 설정합니다.
    owner-pruned:
      title: prune으로 상위 객체와 함께 클러스터가 삭제될 수 있습니다
      message: "{tool}에서 {before} 객체를 더 이상 적용하지 않으므로 클러스터와 볼륨이 삭제될 수 있습니다."
      why: Namespace를 삭제하면 그 안의 객체가 삭제됩니다. Kustomization을 삭제하거나 이름을 바꾸면 적용했던 객체가 삭제됩니다.
      outcome: "{tool}에서 {before} 객체와 함께 클러스터 삭제"
      fix: "{before} 객체를 유지하거나, 먼저 별도의 변경으로 prune을 끕니다."
examples:
  - bad: compose.yml
    name: another volume
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            # finding: storage-replaced
            volumes: ["orders:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {orders: }
  - bad: kafka.yaml
    name: another name for the pool
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: main, labels: {strimzi.io/cluster: orders}}
        # finding: pool-renamed
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
  - bad: kafka.yaml
    name: another name for the cluster
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: sales}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: sales}}
        # finding: owner-renamed
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
  - bad: kafka.yaml
    name: another namespace
    files:
      pool.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
      before/pool.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: all, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders, namespace: kafka}
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata:
          name: orders
          # finding: namespace-changed
          namespace: streams
        spec: {kafka: {listeners: [{name: tls, port: 9093, type: internal, tls: true}]}}
  - bad: application.yaml
    name: another Kubernetes cluster
    files:
      before/application.yaml: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: orders}
        spec:
          source: {repoURL: registry-1.docker.io/bitnamicharts, chart: kafka, targetRevision: 32.4.3}
          destination: {name: east, namespace: kafka}
      application.yaml: |
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: orders}
        spec:
          source: {repoURL: registry-1.docker.io/bitnamicharts, chart: kafka, targetRevision: 32.4.3}
          # finding: server-changed
          destination: {name: west, namespace: kafka}
  - bad: stack.yml
    name: another host for a bind mount
    files:
      before/stack.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["/srv/kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
            deploy: {placement: {constraints: [node.hostname == db-1]}}
      stack.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["/srv/kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
            # finding: host-changed
            deploy: {placement: {constraints: [node.hostname == db-2]}}
  - good: compose.yml
    name: another name for the service with the same volume
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {kafka: }
      compose.yml: |
        services:
          broker:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {kafka: }
  - bad: compose.yml
    name: a literal name for a project whose name is unknown
    files:
      before/compose.yml: |
        name: ${PROJECT}
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {kafka: }
      compose.yml: |
        name: events
        services:
          kafka:
            image: apache/kafka:4.1.0
            # finding: project-changed
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs}
        volumes: {kafka: }
  - bad: compose.yml
    name: another cluster ID for the same volume
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.7.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_PROCESS_ROLES: broker, CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ}
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.7.0
            volumes: ["kafka:/data"]
            # finding: cluster-id-changed
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_PROCESS_ROLES: broker, CLUSTER_ID: b7Tk-2_ISia_zwGINzRvyQ}
        volumes: {kafka: }
  - bad: compose.yml
    name: an upgrade with unused bits in the cluster ID
    files:
      before/compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            volumes: ["kafka:/var/lib/kafka/data"]
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.7.1
            volumes: ["kafka:/var/lib/kafka/data"]
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              # finding: cluster-id-respelled
              CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
        volumes: {kafka: }
  - bad: compose.yml
    name: another node ID for the same volume
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_NODE_ID: 1}
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            # finding: node-id-changed
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_NODE_ID: 2}
        volumes: {kafka: }
  - bad: compose.yml
    name: a new image for a container that holds its data
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
      compose.yml: |
        services:
          kafka:
            # finding: container-recreated
            image: apache/kafka:4.1.1
  - bad: compose.yml
    name: a new image for a container whose data is in memory
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            tmpfs: [/tmp]
      compose.yml: |
        services:
          kafka:
            # finding: ephemeral-storage
            image: apache/kafka:4.1.1
            tmpfs: [/tmp]
  - bad: server.properties
    name: one log directory fewer
    files:
      before/server.properties: |
        node.id=1
        process.roles=broker
        listeners=PLAINTEXT://:9092
        log.dirs=/data/a,/data/b
        log.retention.hours=1
      server.properties: |
        node.id=1
        process.roles=broker
        listeners=PLAINTEXT://:9092
        # finding: storage-replaced
        log.dirs=/data/a
        log.retention.hours=1
  - bad: values.yaml
    name: a name override for an unknown release
    files:
      before/values.yaml: |
        image:
          repository: bitnami/kafka
          tag: 3.9.0
        controller:
          replicaCount: 3
        extraConfig: min.insync.replicas=2
      values.yaml: |
        image:
          repository: bitnami/kafka
          tag: 3.9.0
        controller:
          replicaCount: 3
        extraConfig: min.insync.replicas=2
        # finding: name-overridden
        fullnameOverride: orders-kafka
  - bad: main.tf
    name: another zone of the region
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          availability_zone = data.aws_availability_zones.all.names[0]
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
        data "aws_availability_zones" "all" {}
      main.tf: |
        resource "aws_instance" "kafka" {
          # finding: machine-moved
          availability_zone = data.aws_availability_zones.all.names[1]
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
        data "aws_availability_zones" "all" {}
  - bad: main.tf
    name: one machine fewer
    files:
      before/main.tf: |
        # finding: machine-removed
        resource "aws_instance" "kafka" {
          count = 2
          availability_zone = ["eu-west-1a", "eu-west-1b"][count.index]
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            echo "log.dirs=/var/lib/kafka" >> /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          count = 1
          availability_zone = ["eu-west-1a", "eu-west-1b"][count.index]
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            echo "log.dirs=/var/lib/kafka" >> /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: plan.json
    name: a plan that replaces a machine
    files:
      plan.json: |
        {"format_version": "1.2",
         "planned_values": {"root_module": {"resources": [{
           "address": "aws_instance.kafka", "mode": "managed", "type": "aws_instance", "name": "kafka",
           // finding: machine-replaced
           "values": {"user_data": "echo zookeeper.connect=zk:2181 > /kafka.properties; kafka-server-start.sh /kafka.properties"}}]}},
         "resource_changes": [{
           "address": "aws_instance.kafka", "mode": "managed", "type": "aws_instance", "name": "kafka",
           "change": {"actions": ["delete", "create"], "before": {
             "user_data": "echo zookeeper.connect=zk:2181 > /kafka.properties; kafka-server-start.sh /kafka.properties"}}}]}
  - bad: main.tf
    name: another image
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          ami = "ami-1"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          # finding: argument-replaces
          ami = "ami-2"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: main.tf
    name: another image for a protected machine
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          ami = "ami-1"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          # finding: protected
          ami = "ami-2"
          lifecycle { prevent_destroy = true }
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: main.tf
    name: one machine fewer, whose disk is kept
    files:
      before/main.tf: |
        # finding: machine-detached
        resource "aws_instance" "kafka" {
          count = 2
          root_block_device { delete_on_termination = false }
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          count = 1
          root_block_device { delete_on_termination = false }
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: main.tf
    name: a removed volume
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
        resource "aws_ebs_volume" "data" {}
        resource "aws_volume_attachment" "data" {
          instance_id = aws_instance.kafka.id
          volume_id   = aws_ebs_volume.data.id
        }
      main.tf: |
        # finding: volume-deleted
        resource "aws_instance" "kafka" {
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
  - bad: .
    name: a renamed Flux Kustomization
    files:
      before/streams/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: streams}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            storage: {type: persistent-claim, size: 100Gi}
          zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
      before/flux/streams.yaml: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: streams}
        spec: {path: ./streams, prune: true}
      flux/streams.yaml: |
        apiVersion: kustomize.toolkit.fluxcd.io/v1
        kind: Kustomization
        metadata: {name: events}
        spec: {path: ./streams, prune: true}
      streams/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: streams}
        spec:
          # finding: owner-pruned
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            storage: {type: persistent-claim, size: 100Gi}
          zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
