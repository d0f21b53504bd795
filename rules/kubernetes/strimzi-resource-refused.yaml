id: strimzi-resource-refused
title: Strimzi rejects the resource
impact: broken
severity: {production: critical, test: critical, development: critical}
for: resource
when: cluster.platform == "strimzi"
check: kubernetes.strimzi_validation.rejected
references:
  - https://strimzi.io/docs/operators/latest/configuring.html
peers: [strimzi/ListenersValidator, strimzi/NodePoolUtils]
why: >-
  The resource is rejected, often with no sign other than the status NotReady. A new cluster is not
  created, and an existing one receives no further changes.
problems:
  name-invalid:
    title: Resource name is not valid in Kubernetes
    message: The name of {resource.name} contains uppercase letters, underscores or spaces.
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix:
      summary: Use only lowercase letters, digits, hyphens and dots in `metadata.name`
      note:
        - when: kind == "KafkaTopic"
          text: Keep the topic's Kafka name in spec.topicName.
  listener-duplicate:
    title: Listeners share a name or port
    message: Several listeners of {resource.name} have {item}.
    fix: Give each listener a unique name and port.
  listener-name-invalid:
    title: Listener name is not valid in Strimzi
    message: "{resource.name} {has|have} the invalid listener name {item}."
    fix: Use a name of at most 11 lowercase letters and digits.
  listener-port-reserved:
    title: Listener uses a port that Strimzi reserves
    message: Listener {item} of {resource.name} uses the reserved port {port}.
    fix: Use port 9092 or higher, except 9404 and 9999.
  listener-needs-tls:
    title: Listener option requires TLS
    message: "Listener {item} of {resource.name} sets tls: false, but needs TLS for {options}."
    fix: "Set `tls: true` on listener {item}. Its clients must then connect with TLS."
  listener-option-unsupported:
    title: Listener type does not support an option
    message: Listener {listener} of {resource.name} sets {option}, which type {kind} does not support.
    fix: "Remove `{option}`, or use one of the listener types that support it: `{kinds}`."
  listener-option-missing:
    title: Listener lacks an option that its type requires
    message: Listener {item} of {resource.name} has type {kind}, but does not set {options}.
    fix: Set `{options}` in the `configuration` of listener {item}.
  listener-hosts-missing:
    title: Listener has fewer hosts than brokers
    message: >-
      Listener {item} of {resource.name} has a host for the node IDs of only {hosts} of {brokers}
      brokers.
    fix:
      summary: Add a host for each broker's node ID to `configuration.brokers` of listener {item}
      note: Strimzi 0.44 and later can derive the hosts from configuration.hostTemplate instead.
  listener-hosts-mismatch:
    title: Listener has no host for a broker's node ID
    message: >-
      Listener {listener} of {resource.name} has no host for {node_ids:node ID|node IDs} {node_ids}.
    fix:
      summary: Use the brokers' node IDs as `broker` in `configuration.brokers` of listener {listener}
      short:
        - when: has_pools && is_running
          text: >-
            Use these node IDs in `configuration.brokers`. Only added nodes get new IDs: from
            `strimzi.io/next-node-ids`, or else the lowest free ones
        - when: has_pools
          text: >-
            Use these node IDs in `configuration.brokers`. If the running brokers have others, list
            those first in `strimzi.io/next-node-ids`
      note: Strimzi 0.44 and later can derive the hosts from configuration.hostTemplate instead.
  mount-outside-mnt:
    title: Additional volume is mounted outside /mnt
    message: >-
      {resource.name} {mounts|mount} a volume at {directory}, but Strimzi allows additional mounts
      only under /mnt.
    fix: Set `mountPath` to a directory under `/mnt`, and update the settings that use the old path.
  pod-metadata-reserved:
    title: Pod label or annotation is in Strimzi's domain
    message: >-
      {resource.name} {sets|set} {key} in {field}, but the prefix strimzi.io/ is reserved for the
      operator.
    fix: Remove `{key}` from the pod template, or give it a prefix of your own.
  version-not-in-operator:
    title: Installed operator does not support the Kafka version
    message: "{resource.name} {uses|use} Kafka {version}, which Strimzi {release} does not support."
    fix: Use a supported version ({supported}), or install a Strimzi release that supports {version}.
  version-not-in-api:
    title: Kafka version does not fit the Strimzi API version
    message: >-
      {resource.name} {uses|use} Kafka {version}, which no release of Strimzi with the {api} API
      supports.
    fix:
      summary: >-
        Use a Kafka version and an apiVersion that the installed operator supports. Upgrade a
        running cluster one minor version at a time.
      short: >-
        Use a Kafka version and `apiVersion` that the operator supports. Upgrade one minor version
        at a time
  metadata-version-too-old:
    title: Metadata version is too old
    message: "{resource.name} {has|have} metadataVersion {version}, which is older than 3.3-IV3."
    fix: >-
      Remove `metadataVersion`, or set it to `status.kafkaMetadataVersion` if the cluster is
      running.
  metadata-version-unknown:
    title: Metadata version does not exist
    message: "{resource.name} {has|have} metadataVersion {version}, which Kafka does not define."
    fix: Use `{newest}`, or `status.kafkaMetadataVersion` if the cluster is running.
  version-without-patch:
    title: Kafka version lacks its patch number
    message: "{resource.name} {sets|set} version {version}, but Strimzi needs an exact release."
    fix: Write a release that the operator supports with all three numbers, such as {version}.0.
  zookeeper-unsupported:
    title: ZooKeeper is no longer supported
    about-removal: true
    message: "{resource.name} {uses|use} ZooKeeper, which {software} {version} does not support."
    fix:
      summary: Use KRaft, with brokers and controllers in KafkaNodePool resources
      note: >-
        Migrate an existing cluster to KRaft with Strimzi 0.45 and Kafka 3.9 first. Removing
        ZooKeeper without a migration loses its metadata.
  operator-not-pinned:
    title: Operator upgrades to a release without ZooKeeper
    impact: outage
    severity: {production: medium, test: medium, development: low}
    message: >-
      {resource.name} {uses|use} ZooKeeper, but the stable channel of {its|their} Subscription
      upgrades Strimzi to 0.46 or later.
    why: Strimzi 0.46 and later neither create nor manage clusters that use ZooKeeper.
    fix:
      summary: >-
        Set the Subscription's `channel` to `strimzi-0.45.x` until the cluster is migrated to KRaft
      note: >-
        OLM does not downgrade an operator. If you reinstall it, keep its CRDs, because deleting them
        deletes every Kafka cluster.
  kraft-not-enabled:
    title: Cluster has neither ZooKeeper nor KRaft
    message: >-
      {resource.name} {runs|run} Kafka {version} without ZooKeeper, but {resource.name:its|their}
      annotations do not enable {annotations}.
    fix:
      summary: Enable KRaft and node pools on the Kafka resource
      short: >-
        For a new cluster, set the annotations `strimzi.io/kraft` and `strimzi.io/node-pools` to
        `enabled`
      code: |
        metadata:
          annotations:
            strimzi.io/kraft: enabled
            strimzi.io/node-pools: enabled
      note: If the cluster already runs with ZooKeeper, restore spec.zookeeper and migrate it instead.
  node-pools-missing:
    title: Cluster has no node pool
    about-removal: true
    message: >-
      {resource.name} {has|have} no KafkaNodePool, and Strimzi {release} ignores
      spec.kafka.replicas.
    why: >-
      With the annotation strimzi.io/node-pools, and always since Strimzi 0.46, only node pools
      define brokers and controllers. Without one, no node starts.
    fix: >-
      Move `replicas` and `storage` to KafkaNodePool resources with the role `broker`, and in KRaft
      mode `controller`.
  pool-without-roles:
    title: Node pool has no roles
    message: In {resource.name}, {item} has no roles.
    fix: Set `spec.roles` to `[broker]`, `[controller]` or `[broker, controller]`.
  controller-with-zookeeper:
    title: ZooKeeper cluster has a controller pool
    message: "{resource.name} {uses|use} ZooKeeper, but {item} has the role controller."
    fix:
      summary: >-
        Remove the role controller. To migrate to KRaft instead, use a dedicated controller pool and
        the annotation strimzi.io/kraft: migration.
      short: Remove the role `controller`, or migrate to KRaft with a dedicated controller pool
  role-without-nodes:
    title: Cluster has no brokers or no controllers
    message: No KafkaNodePool of {resource.name} has a node with the role {item}.
    fix: Define a KafkaNodePool with the role `{item}` and at least one replica.
  storage-field-missing:
    title: Storage lacks a required field
    message: The storage of {owner} in {resource.name} has no {key}.
    fix:
      summary: >-
        Set {key}. JBOD storage needs volumes with a unique id each, and a persistent-claim needs a
        size such as 100Gi.
      short: Set `{key}` in the storage configuration
  value-invalid:
    title: Strimzi does not allow this value
    message: "{resource.name} {sets|set} {item}, which Strimzi's CRD does not allow."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Use one of the case-sensitive values `{allowed}`.
  type-invalid:
    title: Field has the wrong type
    message: >-
      {resource.name} {sets|set} {item} to a value of type {actual}, which Strimzi's CRD does not
      allow.
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Use an allowed type ({expected}). Quote strings, but not numbers or booleans.
  field-missing:
    title: Required field is missing
    message: "{resource.name} {does|do} not set {item}, which Strimzi's CRD requires."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Set `{item}`.
  fields-exclusive:
    title: Exactly one of two fields is required
    message: "{resource.name} {sets|set} both or neither of {fields} in {item}."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Set exactly one of `{fields}`.
  format-invalid:
    title: Value has the wrong format
    message: "{resource.name} {sets|set} {item}, which is not in the format that Strimzi's CRD requires."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Use a value that matches `{pattern}`.
  heap-size-invalid:
    title: Heap size is not in the JVM's units
    message: "{resource.name} {sets|set} {item}, which is not a heap size that Strimzi's CRD allows."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Write a whole number with the unit `m` or `g`, such as `512m` or `4g`.
  value-out-of-range:
    title: Value is out of range
    message: "{resource.name} {sets|set} {item}, but the {bound} in Strimzi's CRD is {limit}."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Use a value within the {bound} of {limit}.
  list-empty:
    title: List must not be empty
    message: "{resource.name} {sets|set} {item} to an empty list, which Strimzi's CRD does not allow."
    why: Kubernetes rejects the resource, so the operator never sees it.
    fix: Add an entry to `{item}`.
  setting-null:
    title: Setting has no value
    message: "{resource.name} {sets|set} {key} to null in {field}."
    why: >-
      The operator rejects a null. Client-side `kubectl apply` drops the key, but `kubectl create`
      and server-side apply, which Flux uses, pass it on.
    fix: Remove `{key}`, or give it a value. Write an empty value as `""`.
  setting-not-scalar:
    title: Setting is a list or a mapping
    message: "{resource.name} {sets|set} {key} to a list or a mapping in {field}."
    fix: Write each setting with its full dotted name, and a list as one comma-separated string.
  request-exceeds-limit:
    title: Resource request exceeds its limit
    message: "{resource.name} {sets|set} {item} to {request}, above the limit of {limit}."
    fix: Raise the limit to at least `{request}`, or lower the request.
  quantity-invalid:
    title: Value is not a Kubernetes quantity
    message: "{resource.name} {sets|set} {item}, which is not a Kubernetes quantity."
    fix: Use a unit such as `Mi`, `Gi` or `Ti` for sizes (`200Gi`), and `m` or no unit for CPU.
  min-isr-exceeds-brokers:
    title: Transaction log needs more brokers than exist
    message: >-
      {resource.name} {sets|set} transaction.state.log.min.isr to {min_isr}, but
      {resource.name:its|their} broker count is {brokers}.
    fix: >-
      Run at least {min_isr} {broker|brokers}, or lower `transaction.state.log.min.isr` to their
      number.
  replicas-exceed-brokers:
    title: Transaction log has more replicas than brokers
    message: >-
      {resource.name} {sets|set} transaction.state.log.replication.factor to {replicas}, but
      {resource.name:its|their} broker count is {brokers}.
    fix: Add brokers, or set `transaction.state.log.replication.factor` to {brokers} or less.
  cruise-control-single-broker:
    title: Cruise Control needs at least two brokers
    message: "{resource.name} {enables|enable} Cruise Control with fewer than two brokers."
    fix: Add brokers, or remove `spec.cruiseControl`.
  storage-quotas-conflict:
    title: Storage quotas are mutually exclusive
    message: >-
      {resource.name} {sets|set} both minAvailableBytesPerVolume and minAvailableRatioPerVolume.
    fix: >-
      Remove `minAvailableBytesPerVolume` or `minAvailableRatioPerVolume` from `spec.kafka.quotas`.
  metrics-key-missing:
    title: Metrics ConfigMap lacks the referenced key
    message: >-
      The metricsConfig of {resource.name} refers to key {key}, which ConfigMap {config_map} does
      not have.
    fix: Set `configMapKeyRef.key` to a key in the `data` of ConfigMap {config_map}.
  metrics-boolean-invalid:
    title: JMX exporter option is not true or false
    message: >-
      The JMX exporter of {resource.name} gets {item} as a string, because Strimzi 1.4 and later
      accept only true and false as booleans.
    why: The JMX exporter fails to start, and with it the container.
    fix: "Write `{item}: {correct}`."
  connect-cluster-unknown:
    title: connectCluster is not a defined alias
    message: >-
      {resource.name} {sets|set} connectCluster to {alias}, which is not an alias in spec.clusters.
    fix: Set `connectCluster` to the alias of the cluster that the mirrors write to.
  logger-unnamed:
    title: Log4j 2 logger has no name
    message: "{resource.name} {configures|configure} logger.{logger} without a name in {field}."
    why: >-
      Log4j 2 throws "No name attribute provided for Logger", and the process fails at its next
      start.
    fix:
      summary: Set `logger.{logger}.name` to the logger's Java package or class, or remove the logger
      note: >-
        The ID after `logger.` cannot contain dots. Write `logger.net.name: kafka.network` and
        `logger.net.level: DEBUG`.
ko:
  title: Strimzi가 리소스를 거부합니다
  why: 리소스가 거부되며, 흔히 status의 NotReady로만 드러납니다. 새 클러스터는 생성되지 않고 기존 클러스터에는 이후의 변경이 적용되지 않습니다.
  problems:
    name-invalid:
      title: Kubernetes에서 쓸 수 없는 리소스 이름입니다
      message: "{resource.name}의 이름에 대문자, 밑줄 또는 공백이 있습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix:
        summary: "`metadata.name`에는 소문자, 숫자, 하이픈, 점만 사용합니다"
        note:
          - Kafka의 토픽 이름은 spec.topicName에 유지하십시오.
    listener-duplicate:
      title: 리스너의 이름이나 포트가 중복됩니다
      message: "{resource.name}의 여러 리스너에 {item} 설정이 중복됩니다."
      fix: 리스너마다 고유한 이름과 포트를 지정합니다.
    listener-name-invalid:
      title: Strimzi에서 쓸 수 없는 리스너 이름입니다
      message: "{resource.name}의 리스너 이름({item})이 올바르지 않습니다."
      fix: 소문자와 숫자로 된 11자 이하의 이름을 사용합니다.
    listener-port-reserved:
      title: 리스너가 Strimzi의 예약 포트를 사용합니다
      message: "{resource.name}의 {item} 리스너가 예약된 {port} 포트를 사용합니다."
      fix: 9404와 9999를 제외한 9092 이상의 포트를 사용합니다.
    listener-needs-tls:
      title: TLS가 필요한 리스너 옵션입니다
      message: "{resource.name}의 {item} 리스너는 tls: false이지만 {options} 옵션에는 TLS가 필요합니다."
      fix: "{item} 리스너에 `tls: true`를 설정합니다. 이후 클라이언트는 TLS로 연결해야 합니다."
    listener-option-unsupported:
      title: 리스너 유형이 지원하지 않는 옵션입니다
      message: "{resource.name}의 {listener} 리스너에 {kind} 유형이 지원하지 않는 {option} 옵션이 있습니다."
      fix: "`{option}` 옵션을 제거하거나 이를 지원하는 리스너 유형(`{kinds}`)을 사용합니다."
    listener-option-missing:
      title: 리스너 유형에 필요한 옵션이 없습니다
      message: "{resource.name}의 {item} 리스너는 {kind} 유형이지만 {options} 옵션이 없습니다."
      fix: "{item} 리스너의 `configuration`에 `{options}` 옵션을 설정합니다."
    listener-hosts-missing:
      title: 리스너의 호스트가 브로커보다 적습니다
      message: "{resource.name}의 {item} 리스너에는 브로커 {brokers}대 중 {hosts}대의 노드 ID에만 호스트가 있습니다."
      fix:
        summary: "{item} 리스너의 `configuration.brokers`에 브로커의 노드 ID마다 호스트를 추가합니다"
        note: Strimzi 0.44부터는 configuration.hostTemplate으로 호스트를 만들 수도 있습니다.
    listener-hosts-mismatch:
      title: 리스너에 브로커의 노드 ID에 대한 호스트가 없습니다
      message: "{resource.name}의 {listener} 리스너에 노드 ID {node_ids}의 호스트가 없습니다."
      fix:
        summary: "{listener} 리스너의 `configuration.brokers`에서 `broker` 값을 브로커의 노드 ID로 지정합니다"
        short:
          - >-
            `configuration.brokers`에 이 노드 ID를 사용합니다. 실행 중인 노드는 ID를 유지하고, 추가되는
            노드는 `strimzi.io/next-node-ids`의 다음 미사용 ID나 가장 낮은 빈 ID를 받습니다
          - >-
            `configuration.brokers`에 이 노드 ID를 사용합니다. 실행 중인 브로커의 노드 ID가 다르면 그
            ID를 `strimzi.io/next-node-ids`의 맨 앞에 적습니다
        note: Strimzi 0.44부터는 configuration.hostTemplate으로 호스트를 만들 수도 있습니다.
    mount-outside-mnt:
      title: 추가 볼륨이 /mnt 밖에 마운트됩니다
      message: "{resource.name}의 볼륨이 {directory}에 마운트되지만 Strimzi는 /mnt 아래의 추가 마운트만 허용합니다."
      fix: "`mountPath`를 `/mnt` 아래의 디렉터리로 바꾸고 이전 경로를 쓰는 설정도 수정합니다."
    pod-metadata-reserved:
      title: 파드의 레이블이나 어노테이션이 Strimzi의 도메인을 사용합니다
      message: "{resource.name}의 {field}에 {key} 키가 있지만 strimzi.io/ 접두사는 오퍼레이터 전용입니다."
      fix: 파드 템플릿에서 `{key}` 키를 제거하거나 다른 접두사를 사용합니다.
    version-not-in-operator:
      title: 설치된 오퍼레이터가 Kafka 버전을 지원하지 않습니다
      message: "{resource.name}의 Kafka {version} 버전은 Strimzi {release}에서 지원되지 않습니다."
      fix: 지원되는 버전({supported})을 사용하거나 {version} 버전을 지원하는 Strimzi 릴리스를 설치합니다.
    version-not-in-api:
      title: Kafka 버전이 Strimzi API 버전과 맞지 않습니다
      message: "{resource.name}의 Kafka {version} 버전을 지원하면서 {api} API를 제공하는 Strimzi 릴리스는 없습니다."
      fix:
        summary: 설치된 오퍼레이터가 지원하는 Kafka 버전과 apiVersion을 사용합니다. 운영 중인 클러스터는 마이너 버전을 한 단계씩 올립니다.
        short: 오퍼레이터가 지원하는 Kafka 버전과 `apiVersion`을 사용합니다. 마이너 버전을 한 단계씩 올립니다
    metadata-version-too-old:
      title: 메타데이터 버전이 너무 낮습니다
      message: "{resource.name}의 metadataVersion({version})이 3.3-IV3보다 낮습니다."
      fix: "`metadataVersion`을 제거하거나, 운영 중인 클러스터라면 `status.kafkaMetadataVersion` 값으로 설정합니다."
    metadata-version-unknown:
      title: 존재하지 않는 메타데이터 버전입니다
      message: "{resource.name}의 metadataVersion({version})은 Kafka에 정의되어 있지 않습니다."
      fix: "`{newest}` 버전을 사용하거나, 운영 중인 클러스터라면 `status.kafkaMetadataVersion` 값을 사용합니다."
    version-without-patch:
      title: Kafka 버전에 패치 번호가 없습니다
      message: "{resource.name}의 version은 {version}이지만 Strimzi에는 정확한 릴리스가 필요합니다."
      fix: 오퍼레이터가 지원하는 릴리스를 {version}.0처럼 숫자 세 개로 씁니다.
    zookeeper-unsupported:
      title: ZooKeeper가 더 이상 지원되지 않습니다
      message: "{resource.name}에서 쓰는 ZooKeeper는 {software} {version}에서 지원되지 않습니다."
      fix:
        summary: 브로커와 컨트롤러를 KafkaNodePool 리소스에 정의하고 KRaft를 사용합니다
        note: >-
          기존 클러스터는 먼저 Strimzi 0.45와 Kafka 3.9에서 KRaft로 마이그레이션하십시오.
          마이그레이션 없이 ZooKeeper를 제거하면 메타데이터를 잃습니다.
    operator-not-pinned:
      title: 오퍼레이터가 ZooKeeper 없는 릴리스로 업그레이드됩니다
      message: "{resource.name} 리소스는 ZooKeeper를 쓰지만 Subscription의 stable 채널이 Strimzi를 0.46 이상으로 업그레이드합니다."
      why: Strimzi 0.46부터는 ZooKeeper를 쓰는 클러스터를 생성하거나 관리하지 않습니다.
      fix:
        summary: KRaft로 마이그레이션할 때까지 Subscription의 `channel`을 `strimzi-0.45.x`로 설정합니다
        note: OLM은 오퍼레이터를 다운그레이드하지 않습니다. CRD를 삭제하면 모든 Kafka 클러스터가 삭제되므로 재설치할 때 CRD를 유지하십시오.
    kraft-not-enabled:
      title: 클러스터에 ZooKeeper도 KRaft도 없습니다
      message: "{resource.name} 리소스는 ZooKeeper 없이 Kafka {version} 버전을 쓰지만 {annotations} 어노테이션이 켜져 있지 않습니다."
      fix:
        summary: Kafka 리소스에서 KRaft와 노드 풀을 활성화합니다
        short: 새 클러스터라면 `strimzi.io/kraft`와 `strimzi.io/node-pools` 어노테이션을 `enabled`로 설정합니다
        note: 이미 ZooKeeper로 운영 중인 클러스터라면 대신 spec.zookeeper를 복원하고 마이그레이션하십시오.
    node-pools-missing:
      title: 클러스터에 노드 풀이 없습니다
      message: "{resource.name}에 KafkaNodePool이 없으며 Strimzi {release}에서는 spec.kafka.replicas가 무시됩니다."
      why: strimzi.io/node-pools 어노테이션이 있거나 Strimzi 0.46 이상이면 노드 풀만 브로커와 컨트롤러를 정의하므로 어떤 노드도 시작되지 않습니다.
      fix: >-
        `replicas`와 `storage`를 `broker` 역할(KRaft 모드에서는 `controller` 역할도)의
        KafkaNodePool 리소스로 옮깁니다.
    pool-without-roles:
      title: 노드 풀에 역할이 없습니다
      message: "{resource.name}의 {item}에 roles가 없습니다."
      fix: "`spec.roles`를 `[broker]`, `[controller]`, `[broker, controller]` 중 하나로 설정합니다."
    controller-with-zookeeper:
      title: ZooKeeper 클러스터에 컨트롤러 풀이 있습니다
      message: "{resource.name} 리소스는 ZooKeeper를 쓰지만 {item}에 controller 역할이 있습니다."
      fix:
        summary: >-
          controller 역할을 제거합니다. KRaft로 마이그레이션하려면 전용 컨트롤러 풀과 strimzi.io/kraft: migration 어노테이션을
          사용합니다.
        short: "`controller` 역할을 제거하거나 전용 컨트롤러 풀로 KRaft 마이그레이션을 진행합니다"
    role-without-nodes:
      title: 클러스터에 브로커나 컨트롤러가 없습니다
      message: "{resource.name}의 어느 KafkaNodePool에도 {item} 역할의 노드가 없습니다."
      fix: 역할이 `{item}`이고 `replicas`가 1 이상인 KafkaNodePool을 정의합니다.
    storage-field-missing:
      title: 스토리지에 필수 필드가 없습니다
      message: "{resource.name}의 {owner} 스토리지에 {key} 필드가 없습니다."
      fix:
        summary: >-
          {key} 필드를 설정합니다. JBOD 스토리지에는 고유한 id를 가진 volumes가, persistent-claim에는 100Gi 같은 size가 필요합니다.
        short: 스토리지 설정에 `{key}` 필드를 지정합니다
    value-invalid:
      title: Strimzi가 허용하지 않는 값입니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD에서 허용되지 않습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "대소문자를 구분하여 `{allowed}` 중 하나를 사용합니다."
    type-invalid:
      title: 필드의 타입이 올바르지 않습니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD가 허용하지 않는 {actual} 타입입니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "허용되는 타입({expected})의 값을 사용합니다. 문자열은 따옴표로 감싸고 숫자와 불리언은 감싸지 않습니다."
    field-missing:
      title: 필수 필드가 없습니다
      message: "{resource.name}에 Strimzi CRD가 요구하는 {item} 필드가 없습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`{item}` 필드를 설정합니다."
    fields-exclusive:
      title: 두 필드 중 하나만 설정해야 합니다
      message: "{resource.name}의 {item}에 {fields} 필드가 모두 있거나 모두 없습니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`{fields}` 중 하나만 설정합니다."
    format-invalid:
      title: 값의 형식이 올바르지 않습니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD가 요구하는 형식이 아닙니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`{pattern}` 패턴에 맞는 값을 사용합니다."
    heap-size-invalid:
      title: 힙 크기가 JVM 단위가 아닙니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD가 허용하는 힙 크기가 아닙니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`512m`, `4g`처럼 정수와 `m` 또는 `g` 단위로 씁니다."
    value-out-of-range:
      title: 값이 허용 범위를 벗어났습니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD의 {bound}({limit})을 벗어납니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "{bound}({limit})을 벗어나지 않는 값을 사용합니다."
    list-empty:
      title: 목록이 비어 있으면 안 됩니다
      message: "{resource.name}의 {item} 값은 Strimzi CRD가 허용하지 않는 빈 목록입니다."
      why: Kubernetes가 리소스를 거부하므로 오퍼레이터에 전달되지 않습니다.
      fix: "`{item}`에 항목을 추가합니다."
    setting-null:
      title: 설정에 값이 없습니다
      message: "{resource.name}의 {field}에서 {key} 값이 null입니다."
      why: >-
        오퍼레이터는 null을 거부합니다. 클라이언트 측 `kubectl apply`는 이 키를 제거하지만 `kubectl create`와 Flux가
        사용하는 서버 측 적용은 그대로 전달합니다.
      fix: >-
        `{key}` 설정을 제거하거나 값을 지정합니다. 빈 값은 `""`로 씁니다.
    setting-not-scalar:
      title: 설정 값이 목록이나 매핑입니다
      message: "{resource.name}의 {field}에서 {key} 값이 목록이나 매핑입니다."
      fix: 설정은 점으로 이은 전체 이름으로 쓰고, 목록은 쉼표로 구분한 문자열 하나로 씁니다.
    request-exceeds-limit:
      title: 리소스 요청이 제한보다 큽니다
      message: "{resource.name}의 {item} 값({request})이 제한({limit})보다 큽니다."
      fix: 제한을 `{request}` 이상으로 올리거나 요청을 낮춥니다.
    quantity-invalid:
      title: Kubernetes 수량 형식이 아닌 값입니다
      message: "{resource.name}의 {item} 값은 Kubernetes 수량 형식이 아닙니다."
      fix: 크기는 `200Gi`처럼 `Mi`, `Gi`, `Ti` 단위로 쓰고 CPU는 `m` 단위나 단위 없이 씁니다.
    min-isr-exceeds-brokers:
      title: 트랜잭션 로그에 필요한 브로커가 부족합니다
      message: "{resource.name}의 transaction.state.log.min.isr은 {min_isr}이지만 브로커는 {brokers}대입니다."
      fix: 브로커를 {min_isr}대 이상 실행하거나 `transaction.state.log.min.isr`을 브로커 수까지 낮춥니다.
    replicas-exceed-brokers:
      title: 트랜잭션 로그의 복제본이 브로커보다 많습니다
      message: "{resource.name}의 transaction.state.log.replication.factor는 {replicas}이지만 브로커는 {brokers}대입니다."
      fix: 브로커를 추가하거나 `transaction.state.log.replication.factor`를 {brokers} 이하로 설정합니다.
    cruise-control-single-broker:
      title: Cruise Control에는 브로커가 두 대 이상 필요합니다
      message: "{resource.name}에서 브로커 두 대 미만으로 Cruise Control을 사용합니다."
      fix: 브로커를 추가하거나 `spec.cruiseControl`을 제거합니다.
    storage-quotas-conflict:
      title: 함께 쓸 수 없는 스토리지 쿼터입니다
      message: "{resource.name}에 minAvailableBytesPerVolume과 minAvailableRatioPerVolume이 모두 설정되어 있습니다."
      fix: >-
        `spec.kafka.quotas`에서 `minAvailableBytesPerVolume` 또는
        `minAvailableRatioPerVolume` 필드를 제거합니다.
    metrics-key-missing:
      title: 메트릭 ConfigMap에 참조한 키가 없습니다
      message: "{resource.name}의 metricsConfig가 ConfigMap {config_map}에 없는 {key} 키를 참조합니다."
      fix: "`configMapKeyRef.key`를 ConfigMap {config_map}의 `data`에 있는 키로 설정합니다."
    metrics-boolean-invalid:
      title: JMX 익스포터 옵션이 true나 false가 아닙니다
      message: >-
        Strimzi 1.4부터는 true와 false만 불리언으로 인식하므로 {resource.name}의 JMX 익스포터에
        {item} 옵션이 문자열로 전달됩니다.
      why: JMX 익스포터가 시작되지 않아 컨테이너도 시작되지 않습니다.
      fix: "`{item}: {correct}`로 적습니다."
    connect-cluster-unknown:
      title: connectCluster가 정의된 별칭이 아닙니다
      message: "{resource.name}의 connectCluster({alias})가 spec.clusters의 별칭에 없습니다."
      fix: "`connectCluster`를 미러가 기록하는 클러스터의 별칭으로 설정합니다."
    logger-unnamed:
      title: Log4j 2 로거에 이름이 없습니다
      message: "{resource.name}의 {field}에 있는 logger.{logger} 설정에 이름이 없습니다."
      why: Log4j 2가 "No name attribute provided for Logger" 예외를 던지므로 프로세스가 다음 시작 때 실패합니다.
      fix:
        summary: "`logger.{logger}.name`을 로거의 Java 패키지나 클래스로 설정하거나 로거를 제거합니다"
        note: >-
          `logger.` 뒤의 ID에는 점을 쓸 수 없습니다. `logger.net.name: kafka.network`와
          `logger.net.level: DEBUG`처럼 적으십시오.
examples:
  - bad: strimzi
    name: client certificates on a listener without TLS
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
              # finding: listener-needs-tls
              tls: false
              authentication:
                type: tls
          config:
            default.replication.factor: 3
            min.insync.replicas: 2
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
    name: a port that the operator uses itself
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          listeners:
            - name: external
              # finding: listener-port-reserved
              port: 9091
              type: nodeport
              tls: true
          config:
            default.replication.factor: 3
            min.insync.replicas: 2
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
    name: no node is a controller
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
        # finding: role-without-nodes
        roles: [broker]
        storage:
          type: persistent-claim
          size: 100Gi
  - bad: strimzi
    name: a mirror whose workers belong to no cluster
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: local
      spec:
        kafka:
          replicas: 3
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
        zookeeper:
          replicas: 3
          storage: {type: ephemeral}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaMirrorMaker2
      metadata:
        name: copy
      spec:
        # finding: connect-cluster-unknown
        connectCluster: orders
        clusters:
          - {alias: remote, bootstrapServers: "kafka.example.com:9093"}
          - {alias: local, bootstrapServers: "local-kafka-bootstrap:9093"}
        mirrors:
          - {sourceCluster: remote, targetCluster: local}
  - bad: strimzi
    name: Kafka 4 with ZooKeeper
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          # finding: zookeeper-unsupported
          version: 4.0.0
          replicas: 3
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
        zookeeper:
          replicas: 3
          storage: {type: ephemeral}
  - bad: strimzi
    name: KRaft in a release that waits to be asked for it
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        # finding: kraft-not-enabled
        name: orders
      spec:
        kafka:
          version: 3.7.0
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata:
        name: all
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 20Gi}
  - bad: strimzi
    name: the installed operator does not run this version
    text: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: strimzi}
      spec:
        chart:
          spec:
            chart: strimzi-kafka-operator
            version: 0.45.0
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: orders
        annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
      spec:
        kafka:
          # finding: version-not-in-operator
          version: 4.0.0
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
  - bad: strimzi
    name: the installed operator no longer runs ZooKeeper
    text: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources:
        - https://github.com/strimzi/strimzi-kafka-operator/releases/download/0.47.0/strimzi-cluster-operator-0.47.0.yaml
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 3.9.0
          replicas: 3
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
        # finding: zookeeper-unsupported
        zookeeper:
          replicas: 3
          storage: {type: ephemeral}
  - bad: strimzi
    name: invalid listeners
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            # finding: listener-name-invalid
            - {name: internal-tls, port: 9093, type: internal, tls: true}
            # finding: listener-duplicate
            - {name: plain, port: 9093, type: internal, tls: false}
            # finding: listener-option-missing
            - {name: external, port: 9094, type: ingress, tls: true}
            # finding: listener-option-unsupported
            - {name: nodes, port: 9095, type: nodeport, tls: true, configuration: {class: nginx}}
  - bad: strimzi
    name: old versions and conflicting quotas
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          # finding: version-not-in-api
          version: 3.9.0
          # finding: metadata-version-too-old
          metadataVersion: 3.2-IV0
          # finding: storage-quotas-conflict
          quotas: {type: strimzi, minAvailableBytesPerVolume: 1000000, minAvailableRatioPerVolume: 0.1}
  - bad: strimzi
    name: options that need more than one broker
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          # finding: min-isr-exceeds-brokers
          config: {transaction.state.log.min.isr: 2}
        # finding: cruise-control-single-broker
        cruiseControl: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 1
        roles: [broker, controller]
        storage: {type: ephemeral}
  - bad: strimzi
    name: an incomplete node pool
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
      # finding: pool-without-roles
      spec:
        replicas: 3
        storage:
          type: jbod
          volumes:
            # finding: storage-field-missing
            - {id: 0, type: persistent-claim}
            # finding: value-invalid
            - {id: 1, type: persistent, size: 100Gi}
  - bad: strimzi
    name: controllers in a ZooKeeper cluster
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 3.8.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
        zookeeper: {replicas: 3, storage: {type: ephemeral}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        # finding: controller-with-zookeeper
        roles: [broker, controller]
        storage: {type: ephemeral}
  - bad: strimzi
    name: metrics rules under another key
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          metricsConfig:
            type: jmxPrometheusExporter
            # finding: metrics-key-missing
            valueFrom: {configMapKeyRef: {name: metrics, key: kafka.yml}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: metrics}
      data: {rules.yml: "rules: []"}
  - bad: strimzi
    name: a number in quotes
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
        # finding: type-invalid
        zookeeper: {replicas: "3", storage: {type: ephemeral}}
  - bad: strimzi
    name: OLM installs every new release
    text: |
      apiVersion: operators.coreos.com/v1alpha1
      kind: Subscription
      metadata: {name: strimzi}
      spec: {name: strimzi-kafka-operator, channel: stable}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
        # finding: operator-not-pinned
        zookeeper: {replicas: 3, storage: {type: ephemeral}}
  - bad: strimzi
    name: a metadata version that Kafka 4.3 does not have
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.3.1
          # finding: metadata-version-unknown
          metadataVersion: 4.3-IV1
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
  - bad: strimzi
    name: only the minor version
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          # finding: version-without-patch
          version: "4.3"
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
  - bad: strimzi
    name: an unused transaction log with five replicas
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          config:
            # finding: replicas-exceed-brokers
            transaction.state.log.replication.factor: 5
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
  - good: strimzi
    name: a metadata version that is newer than Kafka, which the operator ignores
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          version: 4.2.0
          metadataVersion: 4.3-IV1
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
  - good: strimzi
    name: a ZooKeeper cluster needs no controllers
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders, annotations: {strimzi.io/node-pools: enabled}}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
        zookeeper: {replicas: 1, storage: {type: ephemeral}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 1
        roles: [broker]
        storage: {type: ephemeral}
  - good: strimzi
    name: a listener with passwords over TLS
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
  - undecided: strimzi
    name: whether the listener has TLS is a value of the chart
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
              tls: {{ .Values.tls }}
              authentication:
                type: tls
          config:
            default.replication.factor: 3
            min.insync.replicas: 2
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
    name: a topic whose name Kubernetes does not take
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
        entityOperator: {topicOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata:
        # finding: name-invalid
        name: open_orders
        labels: {strimzi.io/cluster: orders}
      spec: {partitions: 3, replicas: 3}
  - bad: strimzi
    name: every release that runs Kafka 4 needs node pools
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.0.0
          # finding: node-pools-missing
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: strimzi
    name: values that the CRD rejects
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            # finding: field-missing
            - {name: plain, port: 9092, type: internal}
          # finding: heap-size-invalid
          jvmOptions: {-Xmx: 4Gi}
          template:
            # finding: format-invalid
            pod: {tmpDirSizeLimit: 5MB}
            # finding: fields-exclusive
            kafkaContainer: {env: [{name: TZ}]}
        # finding: value-out-of-range
        clusterCa: {validityDays: 0}
        # finding: list-empty
        cruiseControl: {autoRebalance: []}
  - bad: strimzi
    name: values that only the operator rejects
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - name: apps
              port: 9093
              type: ingress
              tls: true
              configuration:
                bootstrap: {host: orders.example.com}
                # finding: listener-hosts-missing
                brokers: [{broker: 0, host: orders-0.example.com}]
          config:
            # finding: setting-null
            log.retention.ms: null
            # finding: setting-not-scalar
            log.cleanup.policy: [compact, delete]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [broker, controller]
        # finding: quantity-invalid
        storage: {type: persistent-claim, size: 200GB}
        resources:
          # finding: request-exceeds-limit
          requests: {memory: 8Gi}
          limits: {memory: 8G}
  - bad: strimzi
    name: hosts for other node IDs, and templates that the operator rejects
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - name: apps
              port: 9093
              type: ingress
              tls: true
              configuration:
                bootstrap: {host: orders.example.com}
                # finding: listener-hosts-mismatch
                brokers: [{broker: 0, host: orders-0.example.com}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: nodes
        labels: {strimzi.io/cluster: orders}
        annotations: {strimzi.io/next-node-ids: "[100-199]"}
      spec:
        replicas: 1
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 200Gi}
        template:
          pod:
            # finding: pod-metadata-reserved
            metadata: {labels: {strimzi.io/team: payments}}
            volumes: [{name: plugins, emptyDir: {}}]
          kafkaContainer:
            # finding: mount-outside-mnt
            volumeMounts: [{name: plugins, mountPath: /opt/plugins}]
  - bad: strimzi
    name: a level for a logger that has no name
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: orders
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
          logging:
            type: inline
            loggers:
              logger.authorizer.level: DEBUG
              # finding: logger-unnamed
              logger.network.level: DEBUG
  - bad: strimzi
    name: only Strimzi 1.4 and later run Kafka 4.4
    by-hand: the option is in a file within a ConfigMap
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.4.0
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
          metricsConfig:
            type: jmxPrometheusExporter
            valueFrom: {configMapKeyRef: {name: metrics, key: config.yaml}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: metrics}
      data:
        config.yaml: |
          # finding: metrics-boolean-invalid
          lowercaseOutputName: yes
