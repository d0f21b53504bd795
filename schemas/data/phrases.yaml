# The labels and sentences of reports by key, in English and optionally in Korean.
#
# {name} is a value, in the syntax of Python's str.format. `one` replaces `en` if {count} is 1.
# tests/core/test_phrases.py checks the keys and placeholders against the code.

# Verdicts and the checklist
verdict.ready:
  en: ready
  ko: 준비됨
verdict.not-ready:
  en: not ready
  ko: 준비 안 됨
verdict.unconfirmed:
  en: unconfirmed
  ko: 미확인
status.met:
  en: met
  ko: 충족
status.not-met:
  en: not met
  ko: 미충족
status.unknown:
  en: unknown
  ko: 알 수 없음
readiness.no-verdict:
  en: no verdict
  ko: 판정 없음
readiness.checked-only-for:
  en: checked only for {environment}
  ko: "{environment} 기준으로만 검사함"
readiness.not-fit:
  en: not fit for {environment}
  ko: "{environment}에 부적합"
readiness.not-kafka:
  en: these files have no broker or topic
  ko: 이 파일들에는 브로커나 토픽이 없습니다
readiness.met:
  en: "{met} of {total} requirements met"
  ko: 요구 사항 {total}개 중 {met}개 충족
readiness.met-for-production:
  en: For production, {met} of {total} requirements are met
  ko: 프로덕션 요구 사항 {total}개 중 {met}개를 충족합니다
readiness.serious-problems:
  en: "{tally}, but there are serious problems"
  ko: "{tally}. 다만 심각한 문제가 있습니다"
readiness.none-found:
  en: No Kafka cluster was found.
  ko: Kafka 클러스터를 찾지 못했습니다.
readiness.none-checked:
  en: No Kafka cluster could be checked.
  ko: 검사할 수 있는 Kafka 클러스터가 없습니다.
readiness.not-audited:
  en: "{count} not audited"
  ko: 점검하지 못함 {count}개
conclusion.not-met:
  en: "{count} of {total} requirements not met"
  ko: 요구 사항 {total}개 중 {count}개 미충족
conclusion.for-production:
  en: "{met} of {total} production requirements met"
  ko: 프로덕션 요구 사항 {total}개 중 {met}개 충족
conclusion.serious:
  en: "{tally}, but a finding is high or critical"
  ko: "{tally}. 다만 high 이상인 발견 항목이 있습니다"
conclusion.no-alerts:
  en: "{tally}; monitoring is not in these files"
  ko: "{tally}. 모니터링은 이 파일들에 없습니다"
conclusion.to-confirm:
  en: "{tally}; still to confirm: {names}"
  ko: "{tally}. 확인할 항목: {names}"
conclusion.production-share:
  en: "{share} of {count} production clusters"
  one: "{share} of {count} production cluster"
  ko: 프로덕션 클러스터 {count}개 중 {share}개
conclusion.other-share:
  en: "{share} of {count} clusters; none is for production"
  one: "{share} of {count} cluster; none is for production"
  ko: 클러스터 {count}개 중 {share}개, 프로덕션 클러스터 없음
conclusion.others-unfit:
  en: "{count} other clusters fail the check"
  one: "{count} other cluster fails the check"
  ko: 그 외 클러스터 {count}개 검사 실패
exposure.listeners:
  en: "{count} listeners are reachable from outside: {names}"
  one: "{count} listener is reachable from outside: {names}"
  ko: "외부에서 접속할 수 있는 리스너 {count}개: {names}"
exposure.clusters:
  en: "Reachable from outside: {names}"
  ko: "외부에서 접속할 수 있는 클러스터: {names}"
checklist.hint:
  en: "to decide: {hint}"
  ko: "확인 방법: {hint}"
checklist.same:
  en: same as {requirement}
  ko: "{requirement} 항목과 같음"
checklist.follows:
  en: follows from {cause}
  ko: "{cause} 때문에 미충족"
checklist.stricter:
  en: "This is stricter than the guide, which allows RF 2 with min ISR 1. To follow the guide, set `min-isr: 1` in .kafkalint.yaml."
  ko: "가이드보다 엄격한 기준입니다. 가이드는 복제 계수 2와 최소 ISR 1을 허용합니다. 가이드를 따르려면 .kafkalint.yaml에 `min-isr: 1`을 설정합니다."
signal.under-replicated-partitions:
  en: under-replicated partitions
  ko: 복제 부족 파티션
signal.offline-partitions:
  en: offline partitions
  ko: 오프라인 파티션
signal.consumer-lag:
  en: consumer lag
  ko: 컨슈머 지연
matrix.legend:
  en: ✓ met, ✗ not met, ? unknown
  ko: ✓ 충족, ✗ 미충족, ? 알 수 없음
matrix.folded:
  en: "{count} more clusters"
  one: "{count} more cluster"
  ko: 그 외 클러스터 {count}개
matrix.not-audited:
  en: not audited
  ko: 점검하지 못함
matrix.if-enabled:
  en: "Off by default, and checked as if enabled: {names}"
  ko: "기본적으로 꺼져 있어 활성화했다고 가정하고 검사함: {names}"
matrix.with-defaults:
  en: "{count} clusters are checked with their defaults, as nothing uses them: {names}"
  one: "{count} cluster is checked with its defaults, as nothing uses it: {names}"
  ko: "사용하는 곳이 없어 기본값으로 검사한 클러스터 {count}개: {names}"
unread.unreachable:
  en: unreachable
  ko: 연결 불가
unread.misconfigured:
  en: misconfigured
  ko: 설정 오류
unread.failed:
  en: failed
  ko: 실패

# Counts and lists
count.cluster:
  en: "{count} clusters"
  one: "{count} cluster"
  ko: 클러스터 {count}개
count.broker:
  en: "{count} brokers"
  one: "{count} broker"
  ko: 브로커 {count}대
count.controller:
  en: "{count} controllers"
  one: "{count} controller"
  ko: 컨트롤러 {count}대
count.combined-node:
  en: "{count} combined nodes"
  one: "{count} combined node"
  ko: 브로커 겸 컨트롤러 {count}대
count.zookeeper-server:
  en: "{count} ZooKeeper servers"
  one: "{count} ZooKeeper server"
  ko: ZooKeeper 서버 {count}대
count.zone:
  en: "{count} zones"
  one: "{count} zone"
  ko: 가용 영역 {count}곳
count.finding:
  en: "{count} findings"
  one: "{count} finding"
  ko: 발견 항목 {count}건
count.topics:
  en: "{count} topics"
  ko: 토픽 {count}개
count.with-state:
  en: "{count} {state}"
  ko: "{state} {count}개"
count.with-severity:
  en: "{count} {severity}"
  ko: "{severity} {count}건"
count.share:
  en: "{count} of {total}"
  ko: "{total}개 중 {count}개"
list.complete:
  en: "{names} and {last}"
  ko: "{names}, {last}"
list.range:
  en: "{first} to {last}"
  ko: "{first}~{last}"
list.likewise:
  en: "{sentence}; likewise for {names}."
  ko: "{sentence}. {names}도 마찬가지입니다."
list.truncated:
  en: "{names} and {count} more"
  ko: "{names} 외 {count}개"

# Clusters and their environments
cluster.if-enabled:
  en: Off by default, and checked as if enabled ({switches}).
  ko: 기본적으로 꺼져 있어 활성화했다고 가정하고 검사했습니다({switches}).
cluster.with-defaults:
  en: Checked with its defaults, as nothing in these files uses it.
  ko: 이 파일들에서 사용하는 곳이 없어 기본값으로 검사했습니다.
environment.production:
  en: production
  ko: 프로덕션
environment.large-scale:
  en: large-scale
  ko: 대규모 환경
environment.test:
  en: test
  ko: 테스트 환경
environment.development:
  en: development
  ko: 개발 환경
environment.auto:
  en: auto
  ko: 자동
detection.checked-for:
  en: "Checked for {environment}: {reason}."
  ko: "{environment} 기준 검사: {reason}."
detection.assumed-for:
  en: "Assumed to be for {environment}: {reason}."
  ko: "{environment} 기준 검사(추정): {reason}."
detection.assumed-title:
  en: "{environment} (assumed: {reasons}; see --env)"
  ko: "{environment} (추정: {reasons}, --env로 변경)"
detection.how-to-change:
  en: To change that, use --env or `environments` in .kafkalint.yaml.
  ko: --env 또는 .kafkalint.yaml의 `environments`로 바꿀 수 있습니다.
detection.path:
  en: its path contains '{word}'
  ko: 경로에 '{word}' 포함
detection.declared:
  en: it is declared in {path}
  ko: "{path}에 선언됨"
detection.pattern:
  en: it matches {patterns} in {path}
  ko: "{path}의 패턴 {patterns}에 해당"
detection.unit:
  en: its environment is set to '{word}'
  ko: 환경이 '{word}'(으)로 설정됨
detection.default:
  en: no sign of development
  ko: 개발 환경이라는 단서 없음
detection.compose-beside:
  en: Compose beside a production cluster
  ko: 프로덕션 클러스터와 함께 있는 Compose
detection.compose-alone:
  en: Compose with no production cluster beside it
  ko: 함께 있는 프로덕션 클러스터가 없는 Compose
detection.changes-after-merge:
  en: >-
    {cluster} is assumed to be for {before}, as in the base. After the merge it will be assumed to
    be for {after}: {reason}. To keep its environment, set `environments` in .kafkalint.yaml.
  ko: >-
    {cluster} 클러스터는 기준 리비전과 같이 {before} 기준으로 검사했습니다. 병합 후에는 {after} 기준으로
    검사합니다: {reason}. 환경을 유지하려면 .kafkalint.yaml에 `environments`를 설정합니다.
detection.var-file:
  en: the path of --var-file contains '{word}'
  ko: --var-file 경로에 '{word}' 포함
detection.swarm:
  en: it is a Swarm stack
  ko: Swarm 스택임
detection.ansible:
  en: Ansible deploys it
  ko: Ansible로 배포함
detection.advertised:
  en: it advertises {host}
  ko: advertised 주소가 {host}임
detection.running:
  en: it is a running cluster
  ko: 실행 중인 클러스터
detection.workflow:
  en: a workflow starts it for its tests
  ko: 워크플로가 테스트용으로 실행함

# Findings
finding.why:
  en: why
  ko: 이유
finding.fix:
  en: fix
  ko: 조치
finding.see-also:
  en: see also {locations}
  ko: 관련 위치 {locations}
finding.also-at:
  en: also {locations}
  ko: 그 외 위치 {locations}
finding.also-line:
  en: also line {lines}
  ko: 그 외 {lines}행
finding.also-lines:
  en: also lines {lines}
  ko: 그 외 {lines}행
finding.in-files:
  en: according to its files
  ko: 파일 기준
finding.not-selected:
  en: not selected
  ko: 검사 대상으로 선택하지 않음
finding.more:
  en: and {count} more
  ko: 외 {count}건
finding.preview:
  en: new rule, fails no check yet
  ko: 새 규칙이라 아직 검사를 실패시키지 않음
finding.accepted:
  en: accepted
  ko: 허용됨
finding.suppressed:
  en: suppressed
  ko: 제외됨
finding.suppression-reason:
  en: "suppressed: {reason}"
  ko: "제외 사유: {reason}"
finding.not-new:
  en: not new
  ko: 기존 문제
finding.in-baseline:
  en: accepted in {path}
  ko: "{path}에서 허용"
default.of-source:
  en: "{source} defaults to {setting}"
  ko: "{source} 기본값: {setting}"
default.of-input:
  en: "{source} defaults to {name}: {value}"
  ko: "{source} 기본값: {name}: {value}"
default.of-image:
  en: "{image} sets {setting}"
  ko: "{image} 기본값: {setting}"
default.image:
  en: the {name} image
  ko: "{name} 이미지"
default.by-tiering:
  en: "{platform}'s default of {key} depends on tiered storage"
  ko: "{platform}의 {key} 기본값은 계층형 스토리지 사용 여부에 따라 다릅니다"
default.by-zones:
  en: "{platform}'s default of {key} depends on the number of zones"
  ko: "{platform}의 {key} 기본값은 가용 영역 수에 따라 다릅니다"
default.undocumented:
  en: "{platform} documents no default of {key} for {count} zones"
  one: "{platform} documents no default of {key} for {count} zone"
  ko: "{platform} 문서에는 가용 영역이 {count}개일 때의 {key} 기본값이 없습니다"
default.assumed:
  en: assuming Kafka's default
  ko: Kafka 기본값으로 가정
default.of-producers:
  en: producers default to {setting}
  ko: "프로듀서 기본값: {setting}"
repeat.reference:
  en: Same {blocks} as for {rule}.
  ko: "{blocks}: 위의 {rule} 항목과 같습니다."
repeat.rollout:
  en: rollout
  ko: 적용 방법
repeat.configuration:
  en: configuration
  ko: 설정
repeat.steps:
  en: steps
  ko: 절차
repeat.notes:
  en: notes
  ko: 주의 사항
repeat.edits:
  en: edits
  ko: 수정 내용
repeat.warning:
  en: warning ({effect})
  ko: 경고({effect})

# Warnings about the edits of a fix
effect.deletes-data:
  en: deletes-data
  ko: 데이터 삭제
effect.stops-clients:
  en: stops-clients
  ko: 클라이언트 중단
effect.refused:
  en: refused
  ko: 적용 거부
effect.irreversible:
  en: irreversible
  ko: 되돌릴 수 없음
effect.unchecked:
  en: unchecked
  ko: 영향 미확인
effect.restarts:
  en: restarts
  ko: 재시작
warning.certain:
  en: "{effect}: {message}"
warning.possible:
  en: "{effect} (possible): {message}"
  ko: "{effect}(가능성 있음): {message}"
fix.first-only:
  en: "{fix} (others: --full)"
  ko: "{fix} (나머지: --full)"
fix.instead-of:
  en: "{assignment} instead of {variable}"
  ko: "{variable} 대신 {assignment}"
fix.quoted:
  en: "{assignment}, with the quotes, so that the number is not reformatted"
  ko: "{assignment} (숫자 표기가 바뀌지 않도록 따옴표 포함)"
fix.assignment-in:
  en: "{assignment} in {location}"
  ko: "{location}에 {assignment}"
objection.unverified:
  en: The edit could not be verified.
  ko: 수정 내용을 검증하지 못했습니다.
objection.crashed:
  en: The analysis of the edit crashed.
  ko: 수정 내용을 분석하다가 오류가 발생했습니다.
objection.no-effect:
  en: The edit would have no effect. {message}
  ko: 이렇게 수정해도 효과가 없습니다. {message}
objection.finding-remains:
  en: The edit would not resolve this finding.
  ko: 이렇게 수정해도 이 문제는 해결되지 않습니다.
objection.new-finding:
  en: The edit would cause {rule}. {message}
  ko: 이렇게 수정하면 {rule} 문제가 생깁니다. {message}
objection.too-few-brokers:
  en: "{setting} needs more brokers than the files show."
  ko: "{setting} 설정에는 파일에 있는 것보다 많은 브로커가 필요합니다."
objection.image-version:
  en: The files do not show which version of the image is running.
  ko: 실행 중인 이미지 버전을 파일에서 알 수 없습니다.

# Changes and their acceptance
change.title:
  en: What this change does
  ko: 이 변경의 영향
change.in:
  en: in {names}
  ko: "대상: {names}"
change.outcome-in:
  en: "{outcome} in {names}"
  ko: "{names}: {outcome}"
change.possible:
  en: possible
  ko: 가능성 있음
change.assumed-environment:
  en: "This would fail in production, but the cluster is assumed to be for {environment}: {reason}."
  ko: "운영 환경이라면 실패하지만, 이 클러스터는 {environment} 환경으로 가정했습니다: {reason}."
accept.with-trailer:
  en: "If this is intended, accept it with your reason:"
  ko: "의도한 변경이라면 사유를 적어 허용합니다:"
accept.with-empty-commit:
  en: 'If the branch cannot be rewritten, add an empty commit ("Rebase and merge" drops it):'
  ko: '브랜치를 다시 쓸 수 없다면 빈 커밋을 추가합니다("Rebase and merge"는 빈 커밋을 버립니다):'
accept.with-suppression:
  en: "If this is intended, add to `suppress` in .kafkalint.yaml:"
  ko: "의도한 변경이라면 .kafkalint.yaml의 `suppress`에 추가합니다:"
accept.same-lines:
  en: "Accepting an effect also accepts the findings on its lines: {rules}."
  ko: "변경의 영향을 허용하면 같은 줄의 발견 항목도 함께 허용됩니다: {rules}."
accept.must-fix:
  en: To pass the check, you must also fix {rules}.
  ko: "검사를 통과하려면 다음 문제도 고쳐야 합니다: {rules}."

# The end of a report
total.new:
  en: "{count} new findings"
  one: "{count} new finding"
  ko: 새 발견 항목 {count}건
total.none:
  en: No findings
  ko: 발견 항목 없음
total.none-new:
  en: No new findings
  ko: 새 발견 항목 없음
total.incomplete:
  en: No findings, but the check is incomplete
  ko: 발견 항목은 없지만 검사가 완전하지 않습니다
footer.suppressed:
  en: "{count} findings suppressed"
  one: "{count} finding suppressed"
  ko: 발견 항목 {count}건 제외
footer.known:
  en: "{count} findings {source}"
  one: "{count} finding {source}"
  ko: 발견 항목 {count}건({source})
footer.more-notices:
  en: and {count} more notices
  one: and {count} more notice
  ko: 그 외 알림 {count}건
footer.passed:
  en: passed
  ko: 통과
footer.details:
  en: details
  ko: 자세히
footer.one-cluster:
  en: one cluster
  ko: 클러스터 하나만 보기
footer.edits:
  en: edits
  ko: 수정안
nothing.looks-for:
  en: "kafkalint looks for Kafka in server.properties, Compose files, Kubernetes manifests (also Strimzi, Helm and Kustomize), Ansible, Terraform, CloudFormation and Pulumi, including JSON plans, states and outputs. Pass their directory as PATH, or pipe output into `kafkalint check -`."
  ko: "kafkalint는 server.properties, Compose 파일, Kubernetes 매니페스트(Strimzi, Helm, Kustomize 포함), Ansible, Terraform, CloudFormation, Pulumi와 JSON 형식의 플랜, 상태, 출력에서 Kafka를 찾습니다. 해당 디렉터리를 PATH로 지정하거나 도구의 출력을 `kafkalint check -`에 파이프로 전달하세요."
nothing.running-cluster:
  en: "For a running cluster, use `kafkalint live HOST:PORT` or `live --msk ARN`."
  ko: "실행 중인 클러스터에는 `kafkalint live HOST:PORT` 또는 `live --msk ARN`을 사용하세요."
advice.run:
  en: run `{pipeline}`
input.no-cluster:
  en: creates no cluster
input.unread-format:
  en: "{action}, but {title} are not read"
input.unattached:
  en: "{subject} without a Kafka cluster; pass the files by name to check them"
input.missing-path:
  en: "{path} of cluster '{cluster}' does not exist"
  ko: "클러스터 '{cluster}'의 {path} 경로가 없습니다"
input.undefined-name:
  en: "{name} is not a parameter or resource of the template"
  ko: "템플릿에 {name} 파라미터나 리소스가 없습니다"
nothing.undeclared:
  en: "`discover: false` limits the audit to declared clusters, and none is at these paths. Add one to `clusters:`, or pass --no-config."
  ko: "`discover: false`이면 선언된 클러스터만 검사하는데, 이 경로에는 없습니다. `clusters:`에 추가하거나 --no-config를 지정하세요."
nothing.sources:
  en: "If these {tool} sources deploy Kafka, run"
  ko: "이 {tool} 소스가 Kafka를 배포한다면 다음을 실행하세요:"
nothing.sources-elsewhere:
  en: "{tool} sources are here and in {count} other directories. For those that deploy Kafka, run a command like"
  one: "{tool} sources are here and in {count} other directory. For those that deploy Kafka, run a command like"
  ko: "여기와 다른 디렉터리 {count}개에 {tool} 소스가 있습니다. Kafka를 배포하는 소스에 대해 다음과 같이 실행하세요:"
nothing.empty-input:
  en: "Check whether the command before the pipe failed. CDK prints nothing for an app with several stacks: check its cdk.out directory."
  ko: "파이프 앞의 명령이 실패했는지 확인하세요. CDK는 스택이 여러 개인 앱에서 아무것도 출력하지 않으므로 cdk.out 디렉터리를 검사하세요."
nothing.binary-plan:
  en: "A binary Terraform plan cannot be parsed. Run"
  ko: "바이너리 Terraform 플랜은 파싱할 수 없습니다. 다음을 실행하세요:"
nothing.text:
  en: "This is human-readable output, which kafkalint does not parse. Run"
  ko: "사람이 읽는 형식의 출력은 파싱하지 않습니다. 다음을 실행하세요:"
nothing.events:
  en: "Terraform's JSON events lack the arguments of resources. Run"
  ko: "Terraform의 JSON 이벤트에는 리소스의 인수가 없습니다. 다음을 실행하세요:"
nothing.empty-state:
  en: "This Terraform state is empty. Select another workspace, or run"
  ko: "이 Terraform 상태는 비어 있습니다. 다른 워크스페이스를 선택하거나 다음을 실행하세요:"
nothing.outputs:
  en: No output has the ARN or a broker address of an MSK or Confluent Cloud cluster. To check the state, run
  ko: "MSK나 Confluent Cloud 클러스터의 ARN 또는 브로커 주소가 출력 값에 없습니다. 상태를 검사하려면 실행:"
nothing.plain-outputs:
  en: No value has the ARN or a broker address of an MSK or Confluent Cloud cluster. Check `terraform show -json` or, for Pulumi, run
  ko: "MSK나 Confluent Cloud 클러스터의 ARN 또는 브로커 주소가 값에 없습니다. `terraform show -json`을 검사하거나 Pulumi에서는 실행:"
nothing.other-module:
  en: "No cluster was found in this plan or state. In the root module and workspace that create it, run"
  ko: "이 플랜 또는 상태에서 클러스터를 찾지 못했습니다. 클러스터를 생성하는 루트 모듈과 워크스페이스에서 다음을 실행하세요:"
nothing.unchanged-stack:
  en: "This Pulumi preview omits unchanged resources. Run"
  ko: "이 Pulumi 미리 보기에는 변경되지 않은 리소스가 빠져 있습니다. 다음을 실행하세요:"
nothing.other-stack:
  en: "For the stack that creates the cluster, run"
  ko: "클러스터를 생성하는 스택에 대해 다음을 실행하세요:"
nothing.all-stacks:
  en: "To check all stacks of the app, run"
  ko: "앱의 모든 스택을 검사하려면 다음을 실행하세요:"
nothing.chart:
  en: "Templates that test for an API need --api-versions. If a value of this chart enables Kafka, run"
  ko: "API를 확인하는 템플릿에는 --api-versions가 필요합니다. 이 차트의 값으로 Kafka를 활성화한다면 다음을 실행하세요:"
nothing.manifests:
  en: "No brokers were found in these manifests. For Strimzi clusters in all namespaces, run"
  ko: "이 매니페스트에서 브로커를 찾지 못했습니다. 모든 네임스페이스의 Strimzi 클러스터를 검사하려면 다음을 실행하세요:"
nothing.profiles:
  en: "Compose omits the services of inactive profiles. To include them, run"
  ko: "Compose는 비활성 프로필의 서비스를 생략합니다. 포함하려면 다음을 실행하세요:"
notice.hint:
  en: hint
  ko: 힌트
notice.bug:
  en: bug
  ko: 버그
notice.base:
  en: no base
  ko: 비교 기준 없음
notice.unreadable:
  en: not checked
  ko: 검사하지 못함
notice.permission:
  en: denied
  ko: 거부됨
notice.suppression:
  en: no effect
  ko: 효과 없음
notice.compared:
  en: compared
  ko: 비교
notice.unresolved:
  en: unknown
  ko: 알 수 없음
notice.skipped:
  en: skipped
  ko: 건너뜀

# Why a result is unknown
unknown.with-reason:
  en: "unknown: {reason}"
  ko: "알 수 없음: {reason}"
unknown.not-set:
  en: not set
  ko: 설정되지 않음
unknown.not-set-here:
  en: "{key} is not set here: {reason}"
  ko: "{key} 설정이 여기에 없음: {reason}"
unknown.not-in-outputs:
  en: the outputs do not show it
  ko: 출력 값에 나타나지 않습니다
unknown.no-value:
  en: "{name} has no value in these files"
  ko: 이 파일들에는 {name} 값이 없습니다
unknown.version:
  en: the Kafka version is not known
  ko: Kafka 버전을 알 수 없습니다
unknown.zone:
  en: the zone of {node} is not known
  ko: "{node}의 가용 영역을 알 수 없습니다"
unknown.other-namespace:
  en: the Service is in the namespace {namespace}
  ko: Service가 {namespace} 네임스페이스에 있습니다
unknown.voters:
  en: not every voter is described here
  ko: 일부 voter가 파일에 없습니다
unknown.rack:
  en: broker.rack is not set on {node}
  ko: "{node}에 broker.rack이 없습니다"
unknown.cluster:
  en: the cluster was not read completely
  ko: 클러스터의 일부를 읽지 못했습니다
metrics.not-published:
  en: not published by {platform}
  ko: "{platform}에서 게시하지 않음"
metrics.no-data:
  en: no data in the last {minutes} minutes
  ko: 최근 {minutes}분 동안 데이터 없음
metrics.denied:
  en: needs {action}
  ko: "{action} 권한 필요"
metrics.failed:
  en: "{action} failed"
  ko: "{action} 실패"
metrics.some-brokers:
  en: data from only {count} of {total} brokers
  ko: 브로커 {total}대 중 {count}대의 데이터만 있음
metrics.some-groups:
  en: no recent data for some groups
  ko: 일부 그룹의 최근 데이터 없음
metrics.no-controller-sample:
  en: no recent data from an active controller
  ko: 활성 컨트롤러의 최근 데이터 없음
metrics.needs-brokers:
  en: needs a connection to the brokers
  ko: 브로커 연결 필요
metrics.allow:
  en: "{cluster}: to read its current state, allow {actions}"
  ko: "{cluster}: 현재 상태를 읽으려면 {actions} 권한을 허용하십시오"
metrics.only-in-snapshot:
  en: this snapshot has only CloudWatch metrics; `kafkalint live --msk` also checks the configuration
  ko: 이 스냅샷에는 CloudWatch 지표만 있습니다. 설정은 `kafkalint live --msk`로 검사하십시오
unknown.some-brokers:
  en: not reported by every broker
  ko: 보고하지 않은 브로커가 있음
unknown.stale-metadata:
  en: the metadata may be stale
  ko: 메타데이터가 최신이 아닐 수 있음
unknown.min-isr:
  en: min.insync.replicas was not read
  ko: min.insync.replicas를 읽지 못함
unknown.brokers:
  en: the brokers were not read
  ko: 브로커를 읽지 못함
unknown.topics:
  en: the topics were not read
  ko: 토픽을 읽지 못함
unknown.groups:
  en: the groups were not read
  ko: 그룹을 읽지 못함
unknown.committed-offsets:
  en: committed offsets were not read
  ko: 커밋된 오프셋을 읽지 못함
unknown.end-offset:
  en: the end offset of a partition is unknown
  ko: 파티션의 끝 오프셋을 알 수 없음
unknown.spare-replicas:
  en: some partitions may have no in-sync replica to spare now
  ko: 현재 일부 파티션에 여분의 동기화 복제본이 없을 수 있음
request.not-sent:
  en: "{call} was not requested"
  ko: "{call} 요청을 보내지 않음"
request.refused:
  en: was refused
  ko: 요청 거부됨
request.needs-permission:
  en: "was refused: it needs {needs}"
  ko: "요청 거부됨 (필요한 권한: {needs})"

# What a cluster survives
failure.broker:
  en: Losing a broker
  ko: 브로커 한 대를 잃으면
failure.voter:
  en: Losing a server of the quorum
  ko: 쿼럼의 서버 한 대를 잃으면
failure.machine:
  en: Losing the machine
  ko: 이 서버를 잃으면
failure.zone:
  en: Losing a zone
  ko: 가용 영역 한 곳을 잃으면
subject.cluster:
  en: the cluster
  ko: 클러스터
subject.controllers:
  en: the controller quorum
  ko: 컨트롤러 쿼럼
subject.zookeeper:
  en: the ZooKeeper ensemble
  ko: ZooKeeper 앙상블
subject.default-topics:
  en: topics using broker defaults
  ko: 브로커 기본값을 쓰는 토픽
subject.broker:
  en: broker {id}
  ko: 브로커 {id}
subject.topic:
  en: topic {name}
  ko: 토픽 {name}
subject.topics:
  en: topics {names}
  ko: 토픽 {names}
loss.cluster-stops:
  en: the cluster stops
  ko: 클러스터가 멈춥니다
loss.quorum:
  en: the quorum is lost
  ko: 쿼럼이 깨집니다
loss.offline:
  en: partitions go offline
  ko: 파티션이 오프라인이 됩니다
loss.writes-stop:
  en: acks=all writes stop
  ko: acks=all 쓰기가 멈춥니다
loss.not-durable:
  en: acknowledged writes can be lost
  ko: 성공으로 응답한 메시지가 유실될 수 있습니다
loss.harmless:
  en: reads and writes continue
  ko: 읽기와 쓰기가 계속됩니다
loss.majority-left:
  en: a majority is left
  ko: 과반수가 남습니다
loss.offline-share:
  en: "{count} of {total} partitions offline"
  ko: 파티션 {total}개 중 {count}개 오프라인
loss.rejecting-share:
  en: "{count} of {total} partitions rejecting acks=all writes"
  ko: 파티션 {total}개 중 {count}개가 acks=all 쓰기 거부
loss.one-replica:
  en: replication factor {replicas} takes partitions offline, and a lost disk loses their records
  ko: 복제 계수가 {replicas}이라 파티션이 오프라인이 되고 디스크를 잃으면 메시지도 사라집니다
loss.no-spare-replica:
  en: replication factor {replicas} with min.insync.replicas {min_isr} stops acks=all writes
  ko: 복제 계수 {replicas}, min.insync.replicas {min_isr}이므로 acks=all 쓰기가 멈춥니다
loss.low-min-isr:
  en: replication factor {replicas} with min.insync.replicas {min_isr} can lose records that only one disk has
  ko: 복제 계수 {replicas}, min.insync.replicas {min_isr}이므로 디스크 하나에만 있던 메시지가 유실될 수 있습니다
loss.unclean-election:
  en: unclean leader election can lose acknowledged records
  ko: 동기화되지 않은 복제본이 리더가 되면 성공으로 응답한 메시지가 유실될 수 있습니다
loss.crowded-zone:
  en: replication factor {replicas} over {zones} zones loses {lost} of {replicas} replicas, which stops acks=all writes (min.insync.replicas is {min_isr})
  ko: 복제 계수 {replicas}, 가용 영역 {zones}곳이므로 복제본 {replicas}개 중 {lost}개를 잃어 acks=all 쓰기가 멈춥니다 (min.insync.replicas={min_isr})
loss.only-voter:
  en: "the only voter is lost: there is no quorum"
  ko: 하나뿐인 voter를 잃어 쿼럼이 깨집니다
loss.too-few-voters:
  en: "fewer than {majority} of {total} voters are left: no quorum"
  ko: voter {total}대 중 과반수인 {majority}대가 남지 않아 쿼럼이 깨집니다
loss.one-machine:
  en: all brokers run on this machine
  ko: 모든 브로커가 이 서버에서 실행됩니다

# The table of losses of a running cluster
table.lost:
  en: lost
  ko: 상실
table.offline:
  en: offline
  ko: 오프라인
table.rejects:
  en: reject acks=all
  ko: acks=all 거부
table.quorum:
  en: quorum
  ko: 쿼럼
table.kept:
  en: kept
  ko: 유지
table.uncounted:
  en: 0, {count} unknown
  ko: 0, 알 수 없음 {count}개
table.rejecting:
  en: "{count} rejecting"
  ko: 쓰기 거부 {count}개
table.hidden-topics:
  en: "only of the topics that are visible: {reason}"
  ko: "조회할 수 있는 토픽만 계산함: {reason}"
table.worst-topics:
  en: "hit worst by {lost}: {topics}"
  ko: "{lost} 장애 시 영향이 가장 큰 토픽: {topics}"
table.remedies:
  en: what would help, the cheapest first
  ko: 도움이 되는 조치 (비용이 적은 순)
table.cost:
  en: "{count} replicas to copy"
  one: "{count} replica to copy"
  ko: 복제본 {count}개 복사 필요
table.more-brokers:
  en: "{count} more brokers"
  ko: 브로커 {count}대
table.one-more-broker:
  en: one more broker
  ko: 브로커 한 대
table.add-voters:
  en: "add {count} controllers: three voters survive the loss of one"
  one: "add {count} controller: three voters survive the loss of one"
  ko: 컨트롤러 {count}대 추가 (voter가 세 대면 한 대를 잃어도 유지됨)
table.separate-voters:
  en: "move controllers to separate machines: one machine has too many voters"
  ko: 한 서버에 몰린 컨트롤러를 다른 서버로 옮기기
lost.broker:
  en: broker {name}
  ko: 브로커 {name}
lost.host:
  en: machine {name}
  ko: 서버 {name}
lost.rack:
  en: rack {name}
lost-any.broker:
  en: any broker
  ko: 아무 브로커 한 대
lost-any.host:
  en: any machine
  ko: 아무 서버 한 대
lost-any.rack:
  en: any rack
  ko: 아무 rack 하나
lost-other.broker:
  en: any other broker
  ko: 다른 브로커 한 대
lost-other.host:
  en: any other machine
  ko: 다른 서버 한 대
lost-other.rack:
  en: any other rack
  ko: 다른 rack 하나
lost-more.broker:
  en: "{count} more brokers, at worst"
  ko: 브로커 {count}대 더 (최악의 경우)
lost-more.host:
  en: "{count} more machines, at worst"
  ko: 서버 {count}대 더 (최악의 경우)
lost-more.rack:
  en: "{count} more racks, at worst"
  ko: rack {count}개 더 (최악의 경우)
remedy.heal:
  en: bring the replicas of {topics} back in sync
  ko: "{topics}의 복제본을 다시 동기화"
remedy.lower-min-isr:
  en: lower min.insync.replicas of {topics} to {in_sync}
  ko: "{topics}의 min.insync.replicas를 {in_sync}(으)로 낮추기"
remedy.spread:
  en: spread the replicas of {topics} over the racks
  ko: "{topics}의 복제본을 여러 rack에 분산"
remedy.raise-replication:
  en: raise the replication factor of {topics} to {target}, with min.insync.replicas at {in_sync}
  ko: "{topics}의 복제 계수를 {target}(으)로 올리고 min.insync.replicas는 {in_sync}(으)로 설정"
remedy.add-brokers:
  en: add {brokers} for {topics}
  ko: "{brokers} 추가 ({topics})"
remedy.add-rack:
  en: add a third rack for {topics}
  ko: 세 번째 rack 추가 ({topics})

# The state of a running cluster
state.title:
  en: Current state
  ko: 현재 상태
state.source:
  en: Source
  ko: 출처
state.source-age:
  en: "{source}, {count} minutes old when read"
  one: "{source}, {count} minute old when read"
  ko: "{source}, 조회 시점 기준 {count}분 전"
state.brokers:
  en: Brokers
  ko: 브로커
state.controllers:
  en: Controllers
  ko: 컨트롤러
state.partitions:
  en: Partitions
  ko: 파티션
state.leaders:
  en: Leaders
  ko: 리더
state.fullest-disk:
  en: Fullest disk
  ko: 디스크 최대 사용률
state.worst-lag:
  en: Worst lag
  ko: 최대 컨슈머 지연
state.reassignments:
  en: Reassignments
  ko: 재할당
state.none:
  en: none
  ko: 없음
state.incomplete:
  en: incomplete
  ko: 일부만 확인
state.brokers-up:
  en: "{up} of {count} brokers up"
  one: "{up} of {count} broker up"
  ko: 브로커 {count}대 중 {up}대 실행 중
state.active:
  en: active
  ko: 활성
state.no-controller:
  en: no active controller
  ko: 활성 컨트롤러 없음
state.active-node:
  en: node {id} is active
  ko: 노드 {id} 활성
state.voters:
  en: "voters in sync: {count} of {total}"
  ko: voter {total}대 중 {count}대 동기화됨
state.missing:
  en: missing
  ko: 누락
state.total:
  en: "{count} in total"
  ko: 전체 {count}개
state.offline:
  en: offline
  ko: 오프라인
state.under-min-isr:
  en: under min ISR
  ko: 최소 ISR 미달
state.under-replicated:
  en: under-replicated
  ko: 복제 부족
state.even-leaders:
  en: "{count} per broker"
  ko: 브로커당 {count}개
state.uneven-leaders:
  en: "{least} to {most} per broker, most on broker {id}"
  ko: 브로커당 {least}~{most}개, 브로커 {id}에 가장 많음
state.disk-usage:
  en: "{percent}% used on broker {id}"
  ko: 브로커 {id}에서 {percent}% 사용
state.disk-offline:
  en: disk offline on broker {id}
  ko: 브로커 {id}의 디스크 오프라인
state.lag:
  en: "{count:,} records in group {group}"
  ko: "{group} 그룹, 레코드 {count:,}개"
state.moving:
  en: "{count} partitions being moved"
  one: "{count} partition being moved"
  ko: 파티션 {count}개 이동 중
broker-status.hung:
  en: hung
  ko: 응답 없음
broker-status.unreachable:
  en: unreachable
  ko: 연결 불가
broker-status.fenced:
  en: fenced
  ko: 펜싱됨
broker-status.down:
  en: down
  ko: 다운
broker-status.unknown:
  en: unknown
  ko: 알 수 없음
canary.title:
  en: Canary on topic {topic}
  ko: 카나리(토픽 {topic})
canary.written:
  en: written in {latency:.1f} ms
  ko: 쓰기 {latency:.1f} ms
canary.read:
  en: "{count} of {total} records read back"
  ko: 레코드 {total}개 중 {count}개 읽음
canary.no-partition:
  en: leads no partition
  ko: 리더인 파티션 없음
canary.not-tested:
  en: not tested
  ko: 테스트하지 않음

# Changes since a snapshot
history.title:
  en: Changes in {cluster} since {time}
  ko: "{cluster}의 변경 사항({time} 이후)"
history.not-set:
  en: (not set)
  ko: (설정 안 됨)
history.no-changes:
  en: no changes found
  ko: 변경 사항 없음
history.more:
  en: "{count} more changes"
  one: "{count} more change"
  ko: 그 외 변경 {count}건
history.idle:
  en: neither written nor read by a consumer group
  ko: 쓰기와 컨슈머 그룹의 읽기가 모두 없음
history.unknown-activity:
  en: activity unknown, offsets were not read
  ko: 오프셋을 읽지 못해 사용 여부를 알 수 없음
history.not-compared:
  en: not compared, missing from a snapshot
  ko: 스냅샷에 없어 비교하지 못함
history.first-snapshot:
  en: the first snapshot was saved
  ko: 첫 스냅샷을 저장했습니다
difference.added:
  en: "added: {subject}"
  ko: "추가됨: {subject}"
difference.removed:
  en: "removed: {subject}"
  ko: "제거됨: {subject}"
difference.recreated:
  en: "recreated: {subject}"
  ko: "다시 생성됨: {subject}"
difference.changed:
  en: "changed: {subject}"
  ko: "변경됨: {subject}"

# Headings
heading.broken:
  en: Broken now
  ko: 지금 동작하지 않는 부분
heading.ineffective:
  en: Not working as written
  ko: 작성한 대로 동작하지 않는 부분
heading.beyond:
  en: Beyond the guide
  ko: 가이드 외 항목
heading.unattached:
  en: Resources without their cluster
  ko: 클러스터 없이 선언된 리소스
heading.why:
  en: Why
  ko: 이유
heading.fix:
  en: Fix
  ko: 조치
heading.finding:
  en: Finding
  ko: 보고 내용
heading.problems:
  en: Problems
  ko: 문제
heading.notices:
  en: Notices
  ko: 참고
heading.references:
  en: References
  ko: 참고 자료
heading.met:
  en: Met
  ko: 충족
heading.not-met:
  en: Not met
  ko: 미충족
heading.unknown:
  en: Unknown
  ko: 알 수 없음
heading.rules:
  en: Rules
  ko: 규칙
heading.cluster:
  en: Cluster
  ko: 클러스터
heading.requirements:
  en: Requirements
  ko: 요구 사항
heading.failures:
  en: What a failure does
  ko: 장애가 나면

# The commands `explain`, `rules` and `why`
explain.nothing:
  en: This rule reports nothing for this cluster.
  ko: 이 클러스터에는 이 규칙이 보고할 내용이 없습니다.
explain.example:
  en: "Example and fix: kafkalint explain {rule}/CODE"
  ko: "예시와 해결 방법: kafkalint explain {rule}/CODE"
explain.requirement:
  en: readiness requirement, guide {sections}
  ko: 운영 준비 요구 사항, 가이드 {sections}
explain.guide:
  en: all nine readiness requirements
  ko: 아홉 가지 운영 준비 요구 사항 전체
explain.undecided:
  en: "Anything else. The report says how to decide it, and .kafkalint.yaml can declare it:"
  ko: 그 밖의 경우입니다. 확인 방법은 보고서에 표시되며 .kafkalint.yaml에 선언할 수도 있습니다.
rules.pedantic:
  en: Pedantic rules run with --pedantic, or if they are selected by id.
  ko: pedantic 규칙은 --pedantic을 주거나 id로 선택해야 실행됩니다.
rules.total:
  en: "{count} rules, with their severity for {environment}"
  one: "{count} rule, with their severity for {environment}"
  ko: 규칙 {count}개, {environment} 기준 심각도
why.found:
  en: Found
  ko: 발견한 원인
why.broken:
  en: Broken in this deployment
  ko: 이 배포에서 동작하지 않는 부분
why.also-possible:
  en: Also possible
  ko: 그 밖에 가능한 원인
why.possible:
  en: Possible causes
  ko: 가능한 원인
why.excluded:
  en: Not the cause here
  ko: 원인이 아닌 항목
why.other-errors:
  en: Also in this text
  ko: 함께 발견된 오류
why.not-checked:
  en: Not checked
  ko: 검사하지 못함
why.more:
  en: and {count} more findings
  one: and {count} more finding
  ko: 그 외 발견 항목 {count}건
why.unknown-error:
  en: No known error is in this text.
  ko: 알려진 오류가 없는 텍스트입니다.
why.no-deployment:
  en: "No Kafka deployment was found to look for these causes: name its directory, or give --bootstrap for a running cluster."
  ko: 원인을 찾아볼 Kafka 구성이 없습니다. 폴더를 지정하거나 실행 중인 클러스터라면 --bootstrap을 지정하세요.

# The diagram of the HTML report
diagram.title:
  en: The cluster
  ko: 클러스터 구성
diagram.zone:
  en: Zone {name}
  ko: 가용 영역 {name}
diagram.unknown-zone:
  en: Zone unknown
  ko: 가용 영역 미확인
diagram.down:
  en: ", down"
  ko: ", 내려감"
diagram.services:
  en: Beside the brokers
  ko: 그 밖의 서비스
diagram.connects-to:
  en: connects to {listeners}
  ko: "접속 대상: {listeners}"
role.broker:
  en: broker
  ko: 브로커
role.controller:
  en: controller
  ko: 컨트롤러
role.combined:
  en: broker and controller
  ko: 브로커 겸 컨트롤러
role.unknown:
  en: role unknown
  ko: 역할을 알 수 없음
role.client:
  en: client
  ko: 클라이언트
role.exporter:
  en: exporter
  ko: 메트릭 익스포터
role.ui:
  en: web console
  ko: 웹 콘솔
role.init:
  en: runs once
  ko: 한 번만 실행
role.host:
  en: on the brokers' machines
  ko: 브로커 서버에서 실행
listener.used-by:
  en: used by {users}
  ko: "사용: {users}"
listener.brokers:
  en: brokers
  ko: 브로커
listener.controllers:
  en: controllers
  ko: 컨트롤러
listener.plaintext:
  en: no TLS, no authentication
  ko: TLS와 인증 없음
listener.sasl:
  en: SASL, no TLS
  ko: SASL 인증, TLS 없음
listener.sasl-tls:
  en: TLS and SASL
  ko: TLS와 SASL 인증
listener.mutual-tls:
  en: mutual TLS
  ko: 상호 TLS
listener.unknown-protocol:
  en: protocol unknown
  ko: 프로토콜을 알 수 없음
listener.public:
  en: published
  ko: 외부에 공개
listener.network:
  en: reachable in its network
  ko: 같은 네트워크에서 접속 가능
listener.loopback:
  en: reachable on this machine
  ko: 이 서버에서만 접속 가능
