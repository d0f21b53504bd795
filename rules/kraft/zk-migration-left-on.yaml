id: zk-migration-left-on
title: Migration from ZooKeeper is still enabled
impact: outage
severity: {production: medium, test: low, development: low}
pedantic: true
for: node
when: node.software == "kafka"
require: node["zookeeper.metadata.migration.enable"] != true
message: "{node.name} {has|have} zookeeper.metadata.migration.enable=true."
references:
  - https://kafka.apache.org/39/documentation.html#kraft_zk_migration
why: >-
  Until the migration is finalized, the controllers also write every change to ZooKeeper. The
  cluster still depends on ZooKeeper and cannot be upgraded to Kafka 4.0.
fix:
  summary:
    - when: is_known(cluster.migration_phase) && cluster.migration_phase == "dual-write"
      text: Finalize the migration, after which you cannot return to ZooKeeper
    - when: is_known(cluster.migration_phase) && cluster.migration_phase == "kraft"
      text: Remove `zookeeper.metadata.migration.enable`, which is left over from the migration
    - Finalize the migration only when all brokers run in KRaft mode
  note: "`kafkalint upgrade` shows the remaining steps, what blocks them, and the next edit."
ko:
  title: ZooKeeper 마이그레이션이 아직 활성화되어 있습니다
  message: "{node.name}에 zookeeper.metadata.migration.enable=true가 설정되어 있습니다."
  why: >-
    마이그레이션을 완료할 때까지 컨트롤러는 모든 변경을 ZooKeeper에도 기록합니다. 클러스터가 계속 ZooKeeper에 의존하며
    Kafka 4.0으로 업그레이드할 수 없습니다.
  fix:
    summary:
      - 마이그레이션을 확정합니다. 확정한 뒤에는 ZooKeeper로 되돌릴 수 없습니다
      - 마이그레이션 후 남은 `zookeeper.metadata.migration.enable` 설정을 제거합니다
      - 모든 브로커가 KRaft 모드로 실행된 뒤에만 마이그레이션을 확정합니다
    note: "`kafkalint upgrade` 명령으로 남은 단계와 차단 요인, 다음 수정 내용을 볼 수 있습니다."
examples:
  - bad: controller.properties
    text: |
      process.roles=controller
      node.id=3000
      controller.quorum.voters=3000@c1:9093,3001@c2:9093,3002@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      zookeeper.metadata.migration.enable=true
  - good: server.properties
    name: disabled by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      zookeeper.metadata.migration.enable=${MIGRATING}
