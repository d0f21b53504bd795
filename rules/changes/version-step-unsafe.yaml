id: version-step-unsafe
title: Running cluster cannot take this version step
impact: outage
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.version_steps.version_step
effect: refused
references:
  - https://kafka.apache.org/documentation/#upgrade
  - https://strimzi.io/docs/operators/latest/deploying
why: Nodes cannot use the existing metadata, so they fail to start or the operator rejects the change.
fix:
  summary: Apply the steps that `kafkalint upgrade` lists for the deployed files, one in each change.
  short:
    - when: transition.due_step != ""
      text: "First deploy the step that is due: {transition.due_step}. `kafkalint upgrade` lists all steps."
    - Apply the steps that `kafkalint upgrade` lists, one in each change
problems:
  zookeeper-dropped:
    title: New release cannot run a ZooKeeper cluster
    message: The cluster uses ZooKeeper, which the new release no longer supports.
    outcome: fails to upgrade a ZooKeeper cluster
  migration-skipped:
    title: Switch to KRaft skips the migration
    message: The brokers switch from ZooKeeper to KRaft without migrating their metadata.
    outcome: fails to switch to KRaft
  migration-unfinished:
    title: Kafka 4 is installed before the migration is finalized
    message: A node gets Kafka 4, but the migration from ZooKeeper is not finalized.
    why: >-
      Kafka 4 cannot take part in a migration. Its controllers start, but silently stop writing to
      ZooKeeper, which is the way back.
    outcome: abandons the migration to KRaft
  finalized-early:
    title: Migration is finalized too early
    message: Controllers leave migration mode before all brokers run in KRaft mode.
    why: Such controllers reject the brokers that still use ZooKeeper, and cannot resume the migration.
    outcome: locks out the brokers that use ZooKeeper
  kraft-final:
    title: KRaft cluster cannot return to ZooKeeper
    message: The change returns to ZooKeeper or to migration mode, but the cluster runs only on KRaft.
    why: ZooKeeper lacks the current metadata, and nothing copies it back.
    outcome: fails to return to ZooKeeper
    fix: Keep the nodes in KRaft mode, without migration mode.
  phases-conflict:
    title: Nodes are in conflicting phases of the migration
    message: Brokers that use ZooKeeper meet KRaft nodes, but not all of them are in migration mode.
    why: >-
      They form two clusters. Controllers that first start outside migration mode can never take over
      from ZooKeeper.
    outcome: splits the cluster between ZooKeeper and KRaft
    fix: >-
      Keep `zookeeper.metadata.migration.enable=true` on every controller, and on every ZooKeeper
      broker beside a KRaft broker.
  zookeeper-removed:
    title: ZooKeeper is removed during the migration
    message: ZooKeeper is removed while nodes are in migration mode.
    why: Until the migration is finalized, the controllers write to ZooKeeper, and a rollback needs it.
    outcome: removes the ZooKeeper that the migration needs
    fix: Keep ZooKeeper until the migration is finalized. `kafkalint upgrade` lists the steps.
  old-protocol:
    title: Protocol version is too old for the migration
    message: The brokers migrate with an inter.broker.protocol.version that is older than their release.
    why: The controllers reject brokers whose protocol version differs from their metadata version.
    outcome: fails to register the brokers with the controllers
    fix: First raise `inter.broker.protocol.version` to the brokers' release, which cannot be undone.
  phase-unknown:
    title: Step depends on an unknown state of the migration
    severity: {production: low, test: low, development: low}
    effect: unchecked
    message: "Whether a migration from ZooKeeper permits this step is unknown: {reason}."
    why: A step that comes too early in a migration can stop brokers or lose metadata.
    outcome: "review this: whether a migration from ZooKeeper permits this step is unknown ({reason})"
    fix: If the cluster ever used ZooKeeper, check its phase with `kafkalint live`.
  operator-unsupported:
    title: Operator rejects the version step
    message: The Strimzi operator does not support this release of Kafka {version}.
    why: The operator applies no further change to the cluster.
    outcome: stops the reconciliation of the cluster
    fix: Upgrade the operator and Kafka in turns, through versions that both support.
  release-too-old:
    title: Kafka release is older than the metadata version
    message: Kafka {version} cannot run a cluster with the metadata or protocol version {needed}.
    outcome: fails to run Kafka {version}
    fix: Use a release that supports {needed}. A rollback works only if the upgrade was never finalized.
  format-lowered:
    title: Metadata or protocol version is lowered
    message: The metadata or protocol version is lowered from {before} to {after}.
    why: Kafka does not support a downgrade across changes to the format of its metadata.
    outcome: fails to lower the metadata version
    fix: Keep the version {before}.
  format-raised:
    title: Version step cannot be undone
    severity: {production: low, test: low, development: low}
    effect: irreversible
    message: The metadata or protocol version rises from {before} to {after}.
    why: The cluster can no longer return to an older Kafka release.
    outcome: finalizes the upgrade to {after}
    fix: Pin the metadata or protocol version to {before} until you have verified the new release.
  migration-finalized:
    title: Migration to KRaft becomes final
    severity: {production: low, test: low, development: low}
    effect: irreversible
    message: The migration to KRaft is finalized.
    why: The cluster can no longer return to ZooKeeper.
    outcome: finalizes the migration to KRaft
    fix: First check that all brokers work in KRaft mode.
  old-clients:
    title: Upgrade drops support for old clients
    effect: stops-clients
    possible: "true"
    message: Kafka 4 no longer supports clients older than Kafka 2.1.
    why: Requests in the removed protocol versions fail.
    outcome: rejects clients older than Kafka 2.1
    fix: Check the `DeprecatedRequestsPerSec` metric, and upgrade those clients first.
  setting-removed:
    title: Upgrade disables a setting
    subject: setting {item}
    message: Kafka {version} no longer has the setting {item}.
    why: The setting stops working without an error.
    outcome: ignores {item}
    fix: Replace or remove `{item}` before you upgrade.
  kraft-too-old:
    title: KRaft cluster is too old for Kafka 4
    message: Kafka {after} needs a cluster whose release and metadata version are at least 3.3.
    outcome: fails to upgrade to Kafka {after}
    fix: Upgrade to Kafka 3.9 and raise the metadata version first. Raising it cannot be undone.
  node-pools-required:
    title: Operator needs KRaft and node pools
    message: The cluster uses ZooKeeper, but Strimzi {after} runs only KRaft clusters with node pools.
    why: The operator applies no further change to the cluster, and can no longer migrate it.
    outcome: stops the reconciliation of a ZooKeeper cluster
  api-not-converted:
    title: Operator upgrade skips the conversion to API v1
    message: Strimzi {after} no longer serves v1beta2, and the cluster's resources are not yet converted to v1.
    why: Kubernetes rejects resources and stored versions that the new CRDs lack.
    outcome: fails to apply v1beta2 resources
    fix:
      summary: >-
        On Strimzi 0.49 to 0.51, convert the manifests to v1, and run `v1-api-conversion.sh
        convert-resource --all-namespaces` and `v1-api-conversion.sh crd-upgrade`. Then upgrade the
        operator.
      short: >-
        On Strimzi 0.49 to 0.51, convert all resources and CRDs to `v1`, then upgrade the operator
  stored-api-not-converted:
    title: Operator upgrade needs the stored resources in API v1
    possible: unproven
    message: >-
      Kubernetes rejects the CRDs of Strimzi {after} unless `v1-api-conversion.sh crd-upgrade` has
      converted the stored resources.
    why: Strimzi 0.49 to 0.51 store resources as v1beta2, even if their manifests use v1.
    outcome: fails to upgrade the CRDs unless `v1-api-conversion.sh` has converted them
    fix:
      summary: >-
        Before the upgrade, run `v1-api-conversion.sh convert-resource --all-namespaces` and then
        `v1-api-conversion.sh crd-upgrade`. The tool is on Strimzi's release page.
      short: Run `v1-api-conversion.sh` with `convert-resource` and then `crd-upgrade` first
  image-discontinued:
    title: ZooKeeper image does not exist in this version
    message: There is no cp-zookeeper image of version {after}.
    why: Confluent Platform 8 has no ZooKeeper, so the image cannot be pulled.
    outcome: fails to pull cp-zookeeper {after}
    fix: Keep `cp-zookeeper` on 7.9 until the migration to KRaft is finalized, and then remove it.
  static-quorum-lost:
    title: Chart drops the static controller quorum
    effect: stops-clients
    possible: unproven
    message: Chart {after} configures a dynamic quorum, but the cluster was formatted with static voters.
    why: Without controller.quorum.voters, the controllers elect no leader and the brokers do not start.
    outcome: drops the static quorum
    fix: Use chart 32.3.0 or later, and set `kraftVersion` to 0.
  msk-migration-order:
    title: MSK migrates to KRaft only on Kafka 3.9
    message: The ZooKeeper cluster changes from {before} to the KRaft version {after}.
    why: MSK does not support this step on an existing cluster, so the deployment fails.
    outcome: fails to upgrade to {after}
  msk-kraft-final:
    title: MSK cluster cannot return to ZooKeeper
    message: The KRaft cluster changes from {before} to the ZooKeeper version {after}.
    why: MSK does not support this step on an existing cluster, so the deployment fails.
    outcome: fails to return to ZooKeeper
    fix: Choose a version that ends in `.kraft`.
  configuration-in-use:
    title: Module cannot replace the MSK configuration
    message: Version {after} of the module replaces the cluster's configuration when kafka_version changes.
    why: MSK neither deletes a configuration that is in use nor creates a second one with its name.
    outcome: fails to replace the MSK configuration
    fix: Upgrade the module to 2.9.0 or later first.
  security-group-replaced:
    title: Module upgrade replaces the cluster
    effect: deletes-data
    message: The step from module version {before} to {after} replaces the brokers' security group.
    why: A new security group makes Terraform delete the cluster and create an empty one.
    outcome: replaces the cluster
    fix:
      summary: >-
        Set security_group_description to the group's current description, move the group with
        terraform state mv, and verify that the plan keeps the cluster.
      short: >-
        Keep the group with `security_group_description` and `terraform state mv`, then check the
        plan
  unchecked:
    title: Major version step is not checked
    severity: {production: low, test: low, development: low}
    effect: unchecked
    message: "{item} changes from {before} to {after}, and kafkalint has no record of that step (see {notes})."
    why: A major version can change defaults, names and storage.
    outcome: "review this: kafkalint has no record of taking {item} from {before} to {after} (see {notes})"
    fix: Read the upgrade notes of {item}, and try the step on a test cluster.
  later-than-data:
    title: Step to a release without data is not checked
    severity: {production: low, test: low, development: low}
    effect: unchecked
    message: The cluster moves to {item}, which is later than kafkalint's data.
    why: A later release can change defaults and remove settings.
    outcome: "review this: {item} is later than kafkalint's data"
    fix: Update kafkalint, or read the release's upgrade notes and try the step on a test cluster.
ko:
  title: 실행 중인 클러스터에 적용할 수 없는 버전 변경입니다
  why: 노드가 기존 메타데이터를 사용할 수 없어 시작에 실패하거나 오퍼레이터가 변경을 거부합니다.
  fix:
    summary: 배포된 파일에 대해 `kafkalint upgrade`가 안내하는 단계를 변경마다 하나씩 적용합니다.
    short:
      - "먼저 다음 단계를 배포합니다: {transition.due_step}. 전체 단계는 `kafkalint upgrade`로 확인합니다."
      - "`kafkalint upgrade`가 안내하는 단계를 변경마다 하나씩 적용합니다"
  problems:
    zookeeper-dropped:
      title: 새 릴리스는 ZooKeeper 클러스터를 실행할 수 없습니다
      message: 클러스터가 새 릴리스에서 지원하지 않는 ZooKeeper를 사용합니다.
      outcome: ZooKeeper 클러스터 업그레이드 실패
    migration-skipped:
      title: 마이그레이션 없이 KRaft로 전환합니다
      message: 브로커가 메타데이터 마이그레이션 없이 ZooKeeper에서 KRaft로 전환됩니다.
      outcome: KRaft 전환 실패
    migration-unfinished:
      title: 마이그레이션을 확정하기 전에 Kafka 4를 설치합니다
      message: ZooKeeper 마이그레이션이 확정되지 않았는데 노드에 Kafka 4가 설치됩니다.
      why: Kafka 4는 마이그레이션에 참여할 수 없습니다. 컨트롤러는 시작되지만 롤백에 필요한 ZooKeeper 쓰기를 오류 없이 중단합니다.
      outcome: KRaft 마이그레이션 중단
    finalized-early:
      title: 마이그레이션을 너무 일찍 확정합니다
      message: 모든 브로커가 KRaft 모드로 실행되기 전에 컨트롤러의 마이그레이션 모드가 해제됩니다.
      why: 이 컨트롤러는 아직 ZooKeeper를 사용하는 브로커를 거부하며 마이그레이션을 재개할 수 없습니다.
      outcome: ZooKeeper를 사용하는 브로커 거부
    kraft-final:
      title: KRaft 클러스터는 ZooKeeper로 돌아갈 수 없습니다
      message: KRaft로만 실행되는 클러스터를 ZooKeeper 또는 마이그레이션 모드로 되돌립니다.
      why: ZooKeeper에는 현재 메타데이터가 없으며 다시 복사할 방법도 없습니다.
      outcome: ZooKeeper 복귀 실패
      fix: 노드를 마이그레이션 모드 없이 KRaft 모드로 유지합니다.
    phases-conflict:
      title: 노드의 마이그레이션 단계가 서로 충돌합니다
      message: ZooKeeper를 사용하는 브로커와 KRaft 노드가 함께 있지만 일부가 마이그레이션 모드가 아닙니다.
      why: 노드가 두 클러스터로 나뉩니다. 마이그레이션 모드 없이 처음 시작한 컨트롤러는 ZooKeeper를 대체할 수 없습니다.
      outcome: ZooKeeper와 KRaft로 클러스터 분리
      fix: 모든 컨트롤러와, KRaft 브로커와 함께 실행되는 모든 ZooKeeper 브로커에 `zookeeper.metadata.migration.enable=true`를 유지합니다.
    zookeeper-removed:
      title: 마이그레이션 중에 ZooKeeper를 제거합니다
      message: 노드가 마이그레이션 모드인데 ZooKeeper가 제거됩니다.
      why: 마이그레이션을 확정할 때까지 컨트롤러가 ZooKeeper에 쓰며 롤백에도 ZooKeeper가 필요합니다.
      outcome: 마이그레이션에 필요한 ZooKeeper 제거
      fix: 마이그레이션을 확정할 때까지 ZooKeeper를 유지합니다. 단계는 `kafkalint upgrade`로 확인합니다.
    old-protocol:
      title: 프로토콜 버전이 마이그레이션하기에는 너무 낮습니다
      message: 브로커가 릴리스보다 낮은 inter.broker.protocol.version으로 마이그레이션합니다.
      why: 컨트롤러는 프로토콜 버전이 자신의 메타데이터 버전과 다른 브로커를 거부합니다.
      outcome: 컨트롤러에 브로커 등록 실패
      fix: 먼저 `inter.broker.protocol.version`을 브로커의 릴리스로 올립니다. 올린 버전은 되돌릴 수 없습니다.
    phase-unknown:
      title: 마이그레이션 상태를 알 수 없어 변경을 검사하지 못했습니다
      message: "ZooKeeper 마이그레이션 상태에서 이 변경이 가능한지 알 수 없습니다: {reason}."
      why: 마이그레이션 단계를 너무 일찍 적용하면 브로커가 중지되거나 메타데이터가 유실될 수 있습니다.
      outcome: "검토 필요: ZooKeeper 마이그레이션 상태에서 이 변경이 가능한지 알 수 없음({reason})"
      fix: 클러스터가 ZooKeeper를 사용한 적이 있다면 `kafkalint live`로 단계를 확인합니다.
    operator-unsupported:
      title: 오퍼레이터가 버전 변경을 거부합니다
      message: Strimzi 오퍼레이터가 이 Kafka {version} 릴리스를 지원하지 않습니다.
      why: 오퍼레이터가 클러스터에 더 이상 변경을 적용하지 않습니다.
      outcome: 클러스터 조정 중단
      fix: 서로 지원하는 버전을 거치며 오퍼레이터와 Kafka를 번갈아 업그레이드합니다.
    release-too-old:
      title: Kafka 릴리스가 메타데이터 버전보다 낮습니다
      message: Kafka {version} 버전은 메타데이터 또는 프로토콜 버전이 {needed}인 클러스터를 실행할 수 없습니다.
      outcome: Kafka {version} 실행 실패
      fix: "{needed} 버전을 지원하는 릴리스를 사용합니다. 롤백은 업그레이드를 확정하기 전에만 가능합니다."
    format-lowered:
      title: 메타데이터 또는 프로토콜 버전이 낮아집니다
      message: 메타데이터 또는 프로토콜 버전이 {before}에서 {after} 버전으로 낮아집니다.
      why: Kafka는 메타데이터 형식이 달라지는 다운그레이드를 지원하지 않습니다.
      outcome: 메타데이터 버전 낮추기 실패
      fix: "{before} 버전을 유지합니다."
    format-raised:
      title: 되돌릴 수 없는 버전 변경입니다
      message: 메타데이터 또는 프로토콜 버전이 {before}에서 {after} 버전으로 올라갑니다.
      why: 클러스터를 이전 Kafka 릴리스로 되돌릴 수 없게 됩니다.
      outcome: "{after} 업그레이드 확정"
      fix: 새 릴리스를 검증할 때까지 메타데이터 또는 프로토콜 버전을 {before} 버전으로 고정합니다.
    migration-finalized:
      title: KRaft 마이그레이션이 확정됩니다
      message: KRaft 마이그레이션이 확정됩니다.
      why: 클러스터를 ZooKeeper로 되돌릴 수 없게 됩니다.
      outcome: KRaft 마이그레이션 확정
      fix: 먼저 모든 브로커가 KRaft 모드에서 동작하는지 확인합니다.
    old-clients:
      title: 업그레이드로 오래된 클라이언트 지원이 중단됩니다
      message: Kafka 4는 Kafka 2.1보다 오래된 클라이언트를 지원하지 않습니다.
      why: 제거된 프로토콜 버전의 요청은 실패합니다.
      outcome: Kafka 2.1 이전 클라이언트 거부
      fix: "`DeprecatedRequestsPerSec` 메트릭을 확인하고 해당 클라이언트를 먼저 업그레이드합니다."
    setting-removed:
      title: 업그레이드로 설정이 무효가 됩니다
      message: Kafka {version}에는 {item} 설정이 없습니다.
      why: 설정이 오류 없이 무시됩니다.
      outcome: "{item} 설정 무시"
      fix: 업그레이드하기 전에 `{item}` 설정을 대체하거나 제거합니다.
    kraft-too-old:
      title: KRaft 클러스터가 Kafka 4로 올리기에는 너무 오래되었습니다
      message: Kafka {after} 버전은 클러스터의 릴리스와 메타데이터 버전이 3.3 이상이어야 합니다.
      outcome: Kafka {after} 업그레이드 실패
      fix: 먼저 Kafka 3.9로 업그레이드하고 메타데이터 버전을 올립니다. 올린 버전은 되돌릴 수 없습니다.
    node-pools-required:
      title: 오퍼레이터에 KRaft와 노드 풀이 필요합니다
      message: 클러스터가 ZooKeeper를 사용하지만 Strimzi {after} 버전은 노드 풀이 있는 KRaft 클러스터만 실행합니다.
      why: 오퍼레이터가 클러스터에 변경을 적용하지 않으며 마이그레이션도 할 수 없습니다.
      outcome: ZooKeeper 클러스터 조정 중단
    api-not-converted:
      title: API v1 변환 없이 오퍼레이터를 업그레이드합니다
      message: Strimzi {after} 버전은 v1beta2를 제공하지 않지만 클러스터의 리소스가 아직 v1으로 변환되지 않았습니다.
      why: Kubernetes는 새 CRD에 없는 리소스 버전과 저장 버전을 거부합니다.
      outcome: v1beta2 리소스 적용 실패
      fix:
        summary: >-
          Strimzi 0.49~0.51에서 매니페스트를 v1으로 변환하고 `v1-api-conversion.sh convert-resource
          --all-namespaces`와 `v1-api-conversion.sh crd-upgrade`를 실행한 뒤 오퍼레이터를 업그레이드합니다.
        short: Strimzi 0.49~0.51에서 모든 리소스와 CRD를 `v1`로 변환한 뒤 오퍼레이터를 업그레이드합니다
    stored-api-not-converted:
      title: 오퍼레이터 업그레이드 전에 저장된 리소스를 API v1으로 변환해야 합니다
      message: "`v1-api-conversion.sh crd-upgrade`로 저장된 리소스를 변환하지 않았다면 Kubernetes가 Strimzi {after} 버전의 CRD를 거부합니다."
      why: Strimzi 0.49~0.51은 매니페스트가 v1이어도 리소스를 v1beta2로 저장합니다.
      outcome: "`v1-api-conversion.sh`로 변환하지 않았다면 CRD 업그레이드 실패"
      fix:
        summary: >-
          업그레이드 전에 `v1-api-conversion.sh convert-resource --all-namespaces`를 실행한 뒤
          `v1-api-conversion.sh crd-upgrade`를 실행합니다. 이 도구는 Strimzi 릴리스 페이지에 있습니다.
        short: 먼저 `v1-api-conversion.sh`의 `convert-resource`와 `crd-upgrade`를 차례로 실행합니다
    image-discontinued:
      title: 이 버전의 ZooKeeper 이미지는 없습니다
      message: cp-zookeeper 이미지에는 {after} 버전이 없습니다.
      why: Confluent Platform 8에는 ZooKeeper가 없어 이미지를 받을 수 없습니다.
      outcome: cp-zookeeper {after} 받기 실패
      fix: KRaft 마이그레이션을 확정할 때까지 `cp-zookeeper`를 7.9로 유지한 뒤 제거합니다.
    static-quorum-lost:
      title: 차트가 정적 컨트롤러 쿼럼을 제거합니다
      message: 차트 {after} 버전은 동적 쿼럼을 설정하지만 클러스터는 정적 쿼럼으로 포맷되었습니다.
      why: controller.quorum.voters가 없으면 컨트롤러가 리더를 선출하지 못해 브로커가 시작되지 않습니다.
      outcome: 정적 쿼럼 제거
      fix: 차트 32.3.0 이상을 사용하고 `kraftVersion`을 0으로 설정합니다.
    msk-migration-order:
      title: MSK는 Kafka 3.9에서만 KRaft로 마이그레이션합니다
      message: ZooKeeper 클러스터가 {before}에서 KRaft용 {after} 버전으로 바뀝니다.
      why: MSK가 기존 클러스터에서 이 변경을 지원하지 않아 배포가 실패합니다.
      outcome: "{after} 업그레이드 실패"
    msk-kraft-final:
      title: MSK 클러스터는 ZooKeeper로 돌아갈 수 없습니다
      message: KRaft 클러스터가 {before}에서 ZooKeeper용 {after} 버전으로 바뀝니다.
      why: MSK가 기존 클러스터에서 이 변경을 지원하지 않아 배포가 실패합니다.
      outcome: ZooKeeper 복귀 실패
      fix: "`.kraft`로 끝나는 버전을 선택합니다."
    configuration-in-use:
      title: 모듈이 MSK 구성을 교체할 수 없습니다
      message: 모듈 {after} 버전은 kafka_version이 바뀌면 클러스터의 구성을 교체합니다.
      why: MSK는 사용 중인 구성을 삭제하지 않으며 같은 이름의 구성을 만들지도 않습니다.
      outcome: MSK 구성 교체 실패
      fix: 먼저 모듈을 2.9.0 이상으로 업그레이드합니다.
    security-group-replaced:
      title: 모듈 업그레이드가 클러스터를 교체합니다
      message: 모듈을 {before}에서 {after} 버전으로 올리면 브로커의 보안 그룹이 교체됩니다.
      why: 보안 그룹이 바뀌면 Terraform이 클러스터를 삭제하고 빈 클러스터를 만듭니다.
      outcome: 클러스터 교체
      fix:
        summary: >-
          security_group_description을 그룹의 현재 설명으로 설정하고 terraform state mv로 그룹을 옮긴 뒤 플랜이 클러스터를 유지하는지
          확인합니다.
        short: "`security_group_description`과 `terraform state mv`로 그룹을 유지하고 플랜을 확인합니다"
    unchecked:
      title: 메이저 버전 변경을 검사하지 못했습니다
      message: "{item} 버전이 {before}에서 {after} 버전으로 바뀌지만 kafkalint에는 이 변경의 기록이 없습니다({notes} 참고)."
      why: 메이저 버전은 기본값, 이름, 스토리지를 바꿀 수 있습니다.
      outcome: "검토 필요: {item} {before}에서 {after} 버전으로 변경한 기록이 없음({notes} 참고)"
      fix: "{item} 업그레이드 노트를 읽고 테스트 클러스터에서 먼저 적용해 봅니다."
    later-than-data:
      title: 데이터가 없는 릴리스로의 변경을 검사하지 못했습니다
      message: 클러스터가 kafkalint의 데이터보다 새로운 {item} 릴리스로 바뀝니다.
      why: 새 릴리스는 기본값을 바꾸거나 설정을 제거할 수 있습니다.
      outcome: "검토 필요: {item} 릴리스가 kafkalint의 데이터보다 새로움"
      fix: kafkalint를 업데이트하거나, 릴리스의 업그레이드 노트를 읽고 테스트 클러스터에서 먼저 적용해 봅니다.
examples:
  - bad: compose.yml
    name: Kafka 4 with ZooKeeper
    files:
      before/compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
      compose.yml: |
        services:
          kafka:
            # finding: zookeeper-dropped
            image: confluentinc/cp-kafka:8.0.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: server.properties
    name: KRaft in one step
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
      server.properties: |
        broker.id=1
        log.dirs=/data
        # finding: migration-skipped
        process.roles=broker
  - bad: compose.yml
    name: Kafka 4 in dual write
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_PROCESS_ROLES: broker
              KAFKA_NODE_ID: 1
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
          controller:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_PROCESS_ROLES: controller
              KAFKA_NODE_ID: 101
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: CONTROLLER://:9093
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ZOOKEEPER_METADATA_MIGRATION_ENABLE: "true"
      compose.yml: |
        services:
          kafka:
            # finding: migration-unfinished
            image: apache/kafka:4.1.0
            environment:
              KAFKA_PROCESS_ROLES: broker
              KAFKA_NODE_ID: 1
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
          controller:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_PROCESS_ROLES: controller
              KAFKA_NODE_ID: 101
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: CONTROLLER://:9093
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ZOOKEEPER_METADATA_MIGRATION_ENABLE: "true"
  - bad: kafka.yaml
    name: finalizing a rollback
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/kraft: rollback}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        # finding: finalized-early
        metadata: {name: orders, annotations: {strimzi.io/kraft: enabled}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
  - bad: kafka.yaml
    name: a rollback after finalizing
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/kraft: enabled}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        # finding: kraft-final
        metadata: {name: orders, annotations: {strimzi.io/kraft: rollback}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
  - bad: compose.yml
    name: a controller outside migration mode
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_BROKER_ID: 1
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_BROKER_ID: 1
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_ZOOKEEPER_METADATA_MIGRATION_ENABLE: "true"
          # finding: phases-conflict
          controller:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_PROCESS_ROLES: controller
              KAFKA_NODE_ID: 101
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: CONTROLLER://:9093
  - bad: kafka.yaml
    name: no ZooKeeper in dual write
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/kraft: migration}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        # finding: zookeeper-removed
        metadata: {name: orders, annotations: {strimzi.io/kraft: migration}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
  - bad: kafka.yaml
    name: a migration with a pinned protocol
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata:
          name: orders
          annotations: {strimzi.io/node-pools: enabled, strimzi.io/kraft: disabled}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            version: 3.9.0
            config: {inter.broker.protocol.version: "3.8"}
          zookeeper: {replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: kafka, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker]}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata:
          name: orders
          annotations: {strimzi.io/node-pools: enabled, strimzi.io/kraft: migration}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            version: 3.9.0
            # finding: old-protocol
            config: {inter.broker.protocol.version: "3.8"}
          zookeeper: {replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: kafka, labels: {strimzi.io/cluster: orders}}
        spec: {replicas: 3, roles: [broker]}
  - bad: compose.yml
    name: controllers in other files
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:3.9.1
            environment:
              KAFKA_PROCESS_ROLES: broker
              KAFKA_NODE_ID: 1
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
      compose.yml: |
        services:
          kafka:
            # finding: phase-unknown
            # finding: old-clients
            image: apache/kafka:4.1.0
            environment:
              KAFKA_PROCESS_ROLES: broker
              KAFKA_NODE_ID: 1
              KAFKA_CONTROLLER_QUORUM_VOTERS: 101@controller.example.com:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: kafka.yaml
    name: a version that the API never served
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.1.0
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            # finding: operator-unsupported
            version: 3.8.0
  - bad: kafka.yaml
    name: a downgrade after a finished upgrade
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.1.0
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            # finding: release-too-old
            version: 4.0.0
  - good: kafka.yaml
    name: a rollback before the upgrade is finalized
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.1.0
            metadataVersion: 4.0-IV3
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.0.0
            metadataVersion: 4.0-IV3
  - bad: kafka.yaml
    name: a lower metadata version
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.1.0
            metadataVersion: 4.1-IV1
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.1.0
            # finding: format-lowered
            metadataVersion: 4.0-IV3
  - bad: kafka.yaml
    name: Strimzi raises an unset metadata version
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 4.0.0
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            # finding: format-raised
            version: 4.1.0
  - bad: kafka.yaml
    name: the last phase of a migration
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/kraft: migration}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            replicas: 3
          zookeeper: {replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        # finding: migration-finalized
        metadata: {name: orders, annotations: {strimzi.io/kraft: enabled}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            replicas: 3
          zookeeper: {replicas: 3}
  - bad: kafka.yaml
    name: an upgrade to Kafka 4
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            version: 3.9.0
            metadataVersion: 3.9-IV0
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            # finding: old-clients
            version: 4.0.0
            metadataVersion: 3.9-IV0
  - bad: compose.yml
    name: a default quota
    files:
      before/compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:6.2.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
              KAFKA_INTER_BROKER_PROTOCOL_VERSION: "2.8"
              KAFKA_QUOTA_PRODUCER_DEFAULT: 1000000
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.0.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
              KAFKA_INTER_BROKER_PROTOCOL_VERSION: "2.8"
              # finding: setting-removed
              KAFKA_QUOTA_PRODUCER_DEFAULT: 1000000
  - bad: kafka.yaml
    name: an early KRaft cluster
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            version: 3.2.0
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            # finding: kraft-too-old
            version: 4.0.0
  - bad: kafka.yaml
    name: an operator without ZooKeeper
    files:
      before/kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 0.45.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
      kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        # finding: node-pools-required
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 0.46.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            replicas: 3
          zookeeper: {replicas: 3}
  - bad: kafka.yaml
    name: an operator without v1beta2
    files:
      before/kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 0.50.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        # finding: api-not-converted
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 1.0.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: kafka.yaml
    name: manifests in v1 that may be stored as v1beta2
    files:
      before/kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 0.51.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      kafka.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: operator}
        # finding: stored-api-not-converted
        spec: {chart: {spec: {chart: strimzi-kafka-operator, version: 1.0.0}}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: compose.yml
    name: ZooKeeper from Confluent 8
    files:
      before/compose.yml: |
        services:
          zookeeper:
            image: confluentinc/cp-zookeeper:7.8.0
            environment: {ZOOKEEPER_CLIENT_PORT: 2181}
      compose.yml: |
        services:
          zookeeper:
            # finding: image-discontinued
            image: confluentinc/cp-zookeeper:8.1.0
            environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  - bad: release.yaml
    name: the default quorum of chart 32
    files:
      before/release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          chart: {spec: {chart: kafka, version: 31.1.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
      release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          # finding: static-quorum-lost
          chart: {spec: {chart: kafka, version: 32.3.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
  - good: release.yaml
    name: chart 32 with a static quorum
    files:
      before/release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          chart: {spec: {chart: kafka, version: 31.1.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
      release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          chart: {spec: {chart: kafka, version: 32.3.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
            kraftVersion: 0
  - good: release.yaml
    name: chart 32 with explicit voters
    files:
      before/release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          chart: {spec: {chart: kafka, version: 31.1.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
      release.yaml: |
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: orders}
        spec:
          chart: {spec: {chart: kafka, version: 32.1.0, sourceRef: {kind: HelmRepository, name: bitnami}}}
          values:
            image: {tag: 3.9.0}
            overrideConfiguration: {controller.quorum.voters: '0@a:9093,1@b:9093,2@c:9093'}
  - bad: main.tf
    name: MSK from ZooKeeper to KRaft before 3.9
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          kafka_version = "3.8.x"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: msk-migration-order
          kafka_version = "3.9.x.kraft"
        }
  - bad: main.tf
    name: MSK from KRaft to ZooKeeper
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          kafka_version = "3.8.x.kraft"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: msk-kraft-final
          kafka_version = "3.9.x"
        }
  - bad: main.tf
    name: a configuration whose name is taken
    files:
      before/main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "2.6.0"
          name = "orders"
          kafka_version = "3.6.0"
        }
      main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "2.6.0"
          name = "orders"
          # finding: configuration-in-use
          kafka_version = "3.7.x"
        }
  - good: main.tf
    name: a constraint that allows the corrected module
    files:
      before/main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "~> 2.3"
          name = "orders"
          kafka_version = "3.6.0"
        }
      main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "~> 2.3"
          name = "orders"
          kafka_version = "3.7.x"
        }
  - good: main.tf
    name: a configuration from outside the module
    files:
      before/main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "2.3.0"
          create_configuration = false
          name = "orders"
          kafka_version = "3.6.0"
        }
      main.tf: |
        module "orders" {
          source = "terraform-aws-modules/msk-kafka-cluster/aws"
          version = "2.3.0"
          create_configuration = false
          name = "orders"
          kafka_version = "3.7.x"
        }
  - bad: main.tf
    name: a security group with a new address
    files:
      before/main.tf: |
        module "orders" {
          source = "github.com/cloudposse/terraform-aws-msk-apache-kafka-cluster?ref=0.7.2"
          name = "orders"
          kafka_version = "3.6.0"
        }
      main.tf: |
        # finding: security-group-replaced
        module "orders" {
          source = "github.com/cloudposse/terraform-aws-msk-apache-kafka-cluster?ref=0.8.0"
          name = "orders"
          kafka_version = "3.6.0"
        }
  - bad: compose.yml
    name: a release after the last known one
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.4.0
      compose.yml: |
        services:
          kafka:
            # finding: later-than-data
            image: apache/kafka:4.99.0
  - bad: main.tf
    name: a major version without a record
    files:
      before/main.tf: |
        module "orders" {
          source = "github.com/cloudposse/terraform-aws-msk-apache-kafka-cluster?ref=v2.4.0"
          name = "orders"
          kafka_version = "3.6.0"
        }
      main.tf: |
        # finding: unchecked
        module "orders" {
          source = "github.com/cloudposse/terraform-aws-msk-apache-kafka-cluster?ref=v7.0.0"
          name = "orders"
          kafka_version = "3.6.0"
        }
