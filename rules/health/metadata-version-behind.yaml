id: metadata-version-behind
title: The metadata version is older than the nodes support
impact: upkeep
severity: {production: low, test: low, development: off}
pedantic: true
for: cluster
when: cluster.is_running && has(cluster.metadata_level) && has(cluster.metadata_level_possible)
require: cluster.metadata_level >= cluster.metadata_level_possible
message: >-
  metadata.version is at level {cluster.metadata_level}, but the nodes support level {cluster.metadata_level_possible}.
references:
  - https://kafka.apache.org/documentation/#upgrade
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-584%3A+Versioning+scheme+for+features
why: |
  Features such as eligible leader replicas and new group protocols stay disabled until
  metadata.version is raised after an upgrade. A level that is too old also blocks later upgrades.
fix:
  summary: Finalize the upgrade once you no longer need to roll back
  command: >-
    kafka-features.sh upgrade --feature metadata.version={cluster.metadata_level_possible}
  harm: irreversible
  unsafe: true
  note: This may be irreversible.
ko:
  title: 메타데이터 버전이 노드가 지원하는 버전보다 낮습니다
  message: >-
    metadata.version 레벨은 {cluster.metadata_level}이지만 노드는 {cluster.metadata_level_possible}까지
    지원합니다.
  why: >-
    업그레이드한 뒤 metadata.version을 올려야 ELR(eligible leader replicas)이나 새 그룹 프로토콜 같은 기능이 활성화됩니다.
    버전이 너무 낮으면 다음 업그레이드도 할 수 없습니다.
  fix:
    summary: 롤백할 필요가 없어지면 업그레이드를 확정합니다
    note: 되돌리지 못할 수 있습니다.
examples:
  - bad: snapshot.yaml
    finds: [cluster MkU3OEVBNTcwNTJENDM2Qg]
    text: |
      cluster_id: MkU3OEVBNTcwNTJENDM2Qg
      brokers: [{id: 1, host: kafka-1}]
      features: {metadata.version: {finalized: 21, supported: [7, 27]}}
  - good: snapshot.yaml
    text: |
      cluster_id: MkU3OEVBNTcwNTJENDM2Qg
      brokers: [{id: 1, host: kafka-1}]
      features: {metadata.version: {finalized: 27, supported: [7, 27]}}
  - good: snapshot.yaml
    name: ZooKeeper mode has no metadata version
    text: |
      brokers: [{id: 1, host: kafka-1}]
      features: {metadata.version: {supported: [1, 21]}}
