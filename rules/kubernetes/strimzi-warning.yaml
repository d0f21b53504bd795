id: strimzi-warning
title: Strimzi warns about the resource
impact: upkeep
severity: {production: low, test: low, development: low}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_validation.warnings
references:
  - https://strimzi.io/docs/operators/latest/deploying.html
peers: [strimzi/KafkaSpecChecker]
why: >-
  The operator reports this only in the status of the resource, where it is easily missed until it
  blocks an upgrade.
problems:
  reconciliation-paused:
    title: Reconciliation is paused
    message: "{resource.name} is paused by the annotation strimzi.io/pause-reconciliation."
    why: The operator applies no changes and renews no certificates.
    fix: >-
      Remove the annotation when the maintenance is finished. The operator then applies all pending
      changes.
  upgrade-unfinished:
    title: Kafka upgrade is not finished
    message: "{resource.name} has metadataVersion {metadata}, which is older than version {version}."
    why: Features of the new Kafka version stay disabled until the metadata version is raised.
    fix: >-
      When all nodes run {version}, raise or remove metadataVersion. After that, a downgrade may be
      impossible.
  ingress-deprecated:
    title: Listener type ingress is deprecated
    message: Listener {item} of {resource.name} has the deprecated type ingress.
    fix: Add a listener of another type, move the clients to it, and then remove {item}.
  setting-unused-in-kraft:
    title: Setting has no effect in KRaft mode
    message: "{resource.name} sets {item}, which KRaft mode does not use."
    fix: Remove {item} from spec.kafka.config.
ko:
  title: Strimzi가 리소스에 대해 경고합니다
  why: 오퍼레이터는 이를 리소스의 status에만 표시하므로 업그레이드가 막힐 때까지 놓치기 쉽습니다.
  problems:
    reconciliation-paused:
      title: 조정이 일시 중지되어 있습니다
      message: "{resource.name} 리소스가 strimzi.io/pause-reconciliation 어노테이션으로 일시 중지되어 있습니다."
      why: 오퍼레이터가 변경을 적용하지 않고 인증서도 갱신하지 않습니다.
      fix: 유지보수가 끝나면 어노테이션을 제거합니다. 그러면 오퍼레이터가 대기 중인 변경을 모두 적용합니다.
    upgrade-unfinished:
      title: Kafka 업그레이드가 끝나지 않았습니다
      message: "{resource.name}의 metadataVersion({metadata})이 version({version})보다 낮습니다."
      why: 메타데이터 버전을 올릴 때까지 새 Kafka 버전의 기능을 쓸 수 없습니다.
      fix: 모든 노드가 {version} 버전으로 실행되면 metadataVersion을 올리거나 제거합니다. 이후에는 다운그레이드가 불가능할 수 있습니다.
    ingress-deprecated:
      title: ingress 리스너 유형은 지원 중단 예정입니다
      message: "{resource.name}의 {item} 리스너가 지원 중단 예정인 ingress 유형입니다."
      fix: 다른 유형의 리스너를 추가하고 클라이언트를 옮긴 뒤 {item} 리스너를 제거합니다.
    setting-unused-in-kraft:
      title: KRaft 모드에서 효과가 없는 설정입니다
      message: "{resource.name}에 KRaft 모드에서 쓰지 않는 {item} 설정이 있습니다."
      fix: spec.kafka.config에서 {item} 설정을 제거합니다.
examples:
  - bad: strimzi
    name: the last step of an upgrade is missing
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          listeners:
            - name: secure
              port: 9093
              type: internal
              tls: true
              authentication:
                type: scram-sha-512
          config:
            default.replication.factor: 3
            min.insync.replicas: 2
          # finding: upgrade-unfinished
          metadataVersion: 4.2-IV1
        entityOperator:
          topicOperator: {}
          userOperator: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels:
          strimzi.io/cluster: orders
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
  - bad: strimzi
    name: a paused cluster with deprecated options
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      # finding: reconciliation-paused
      metadata: {name: orders, annotations: {strimzi.io/pause-reconciliation: "true"}}
      spec:
        kafka:
          version: 3.9.0
          listeners:
            # finding: ingress-deprecated
            - {name: external, port: 9094, type: ingress, tls: true}
          config:
            # finding: setting-unused-in-kraft
            inter.broker.protocol.version: "3.9"
  - good: strimzi
    name: metadata of the same version
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          listeners:
            - name: secure
              port: 9093
              type: internal
              tls: true
              authentication:
                type: scram-sha-512
          config:
            default.replication.factor: 3
            min.insync.replicas: 2
          metadataVersion: 4.3-IV0
        entityOperator:
          topicOperator: {}
          userOperator: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels:
          strimzi.io/cluster: orders
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: persistent-claim
          size: 100Gi
        template:
          pod:
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {strimzi.io/name: orders-kafka}}
