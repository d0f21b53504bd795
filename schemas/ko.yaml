# What kafkalint says in Korean: for `--lang ko`, and where the user's locale is Korean.
#
# What is missing here is said in English. `readiness` has the keys of requirements.yaml. `rules` and `causes` stand by their ids; of the causes
# only those that have a title. `fix` is the summary of the rule's fix: one short line, without
# commas. `phrases` are all other texts of reports by their English, in which "{}" stands for any
# text, a number for any number, and a plural for the singular too.
# The first that fits is taken.

phrases:
  This rule reports nothing for this cluster.: 이 클러스터에는 이 규칙이 보고할 내용이 없습니다.
  # The verdict
  1 Kafka clusters: Kafka 클러스터 {}개
  1 clusters: 클러스터 {}개
  ready: 준비됨
  not ready: 준비 안 됨
  unconfirmed: 미확인
  1 ready: 준비됨 {}개
  1 not ready: 준비 안 됨 {}개
  1 unconfirmed: 미확인 {}개
  not fit for {}: "{}에 부적합"
  fit for {}: "{}에 적합"
  none for production: 프로덕션 클러스터 없음
  met: 충족
  not met: 미충족
  unknown: 알 수 없음
  1 of 1 requirements met: 요구 사항 {1}개 중 {0}개 충족
  1 not met: 미충족 {}개
  1 unknown: 알 수 없음 {}개
  "{}, but there are serious problems": "{}. 다만 심각한 문제가 있습니다"
  For production, 1 of 1 requirements are met (--env production): 프로덕션 요구 사항 {1}개 중 {0}개를 충족합니다 (--env production)
  1 with serious problems: 심각한 문제가 있는 클러스터 {}개
  no serious problems: 심각한 문제 없음
  "to decide: {}": "확인 방법: {}"
  "✓ met, ✗ not met, ? unknown": "✓ 충족, ✗ 미충족, ? 알 수 없음"
  "evidence: --full, or check one path": "근거: --full 또는 경로 하나만 검사"
  1 others: 그 외 {}개
  All: 전체
  new topics: 새 토픽
  under-replicated partitions: 복제 부족 파티션
  offline partitions: 오프라인 파티션
  consumer lag: 컨슈머 지연
  production: 프로덕션
  large-scale: 대규모 환경
  test: 테스트 환경
  development: 개발 환경
  No Kafka cluster was found.: Kafka 클러스터를 찾지 못했습니다.
  No Kafka cluster could be checked.: 검사할 수 있는 Kafka 클러스터가 없습니다.

  # Counts
  No problems found: 발견된 문제가 없습니다
  No problems found, but the check is incomplete: 발견된 문제는 없지만 검사가 완전하지 않습니다
  No new problems: 새로운 문제가 없습니다
  1 critical: critical {}건
  1 high: high {}건
  1 medium: medium {}건
  1 low: low {}건
  1 problems: 문제 {}건
  1 suggestions: 제안 {}건
  1 findings: 발견 항목 {}건
  1 checks: 검사 {}건
  1 rules: 규칙 {}개
  1 more findings: 발견 항목 {}건
  1 more notices: 알림 {}건
  details: 자세히
  "{} and 1 more": "{} 외 {}개"
  "and 1 more": 외 {}건
  "and {}": 그 외 {}
  "{} suppressed": "{} 제외"
  "{} accepted in {}": "{1}에서 {0} 허용"

  # What a cluster is, and for which environment it is checked
  broker and controller: 브로커 겸 컨트롤러
  1 brokers: 브로커 {}대
  1 controllers: 컨트롤러 {}대
  1 combined nodes: 브로커 겸 컨트롤러 {}대
  1 ZooKeeper servers: ZooKeeper 서버 {}대
  1 zones: 가용 영역 {}곳
  1 of {} up: "{1} 중 {0}대 실행 중"
  self-managed: 직접 운영
  a cluster described elsewhere: 다른 곳에서 정의한 클러스터
  "Checked for {}: {}.": "{} 기준 검사: {}."
  its path contains '{}': 경로에 '{}' 포함
  it matches {} in {}: "{1}의 패턴 {0}에 해당"
  no sign of development: 개발 환경이라는 단서 없음
  it has several brokers: 브로커가 여러 대임
  it advertises no address for clients outside Docker: Docker 외부 클라이언트용 주소 없음
  an advertised address is unknown: advertised 주소를 알 수 없음
  it advertises only {}: advertised 주소가 {}뿐임
  it advertises {}: advertised 주소가 {}임
  it is a running cluster: 실행 중인 클러스터

  the cluster was not read completely: 클러스터의 일부를 읽지 못했습니다

  # Each finding
  see --full: --full 참고
  related: 관련 문제
  see also {}: 관련 위치 {}
  same for {}: 같은 문제 {}
  new rule, fails no check yet: 새 규칙이라 아직 검사를 실패시키지 않음
  why: 이유
  fix: 조치
  suppressed: 제외됨
  accepted: 허용됨
  "suppressed: {}": "제외 사유: {}"
  This takes effect at once.: 바로 적용됩니다.
  This takes effect after a restart.: 재시작하면 적용됩니다.
  "Restart the brokers one at a time, and wait each time until no partition is under-replicated.": 브로커를 한 대씩 재시작하고, 복제가 부족한 파티션이 없어질 때까지 기다린 뒤 다음 브로커로 넘어갑니다.
  "This replaces the resource and deletes its data: copy the data first.": 리소스가 교체되면서 데이터가 삭제되므로 먼저 데이터를 복사합니다.
  This can only be chosen when the cluster is created.: 클러스터를 만들 때만 선택할 수 있습니다.
  "Apply this with `docker compose up -d`, which recreates the container.": "`docker compose up -d`를 실행하면 컨테이너가 다시 만들어지면서 적용됩니다."
  "Recreate the brokers one at a time with `docker compose up -d SERVICE`, and wait each time until no partition is under-replicated.": "`docker compose up -d SERVICE`로 브로커를 한 대씩 다시 만들고, 복제가 부족한 파티션이 없어질 때까지 기다린 뒤 다음 브로커로 넘어갑니다."
  "{} restarts the brokers one at a time.": "브로커 재시작은 {}에서 한 대씩 자동으로 진행합니다."
  "This needs several stages:": "여러 단계로 나누어 진행합니다."
  "This needs several stages: `kafkalint check --full` shows them for your cluster.": "여러 단계로 나누어 진행하며 단계별 내용은 `kafkalint check --full`에 표시됩니다."

  # What a cluster survives
  Losing a broker: 브로커 한 대를 잃으면
  Losing a server of the quorum: 쿼럼의 서버 한 대를 잃으면
  Losing the machine: 이 서버를 잃으면
  Losing a zone: 가용 영역 한 곳을 잃으면
  the cluster stops: 클러스터가 멈춥니다
  the quorum is lost: 쿼럼이 깨집니다
  1 of 1 partitions offline: 파티션 {1}개 중 {0}개 오프라인
  1 of 1 partitions rejecting acks=all writes: 파티션 {1}개 중 {0}개가 acks=all 쓰기 거부
  the cluster: 클러스터
  the controller quorum: 컨트롤러 쿼럼
  the ZooKeeper ensemble: ZooKeeper 앙상블
  topics using broker defaults: 브로커 기본값을 쓰는 토픽
  topics {}: 토픽 {}
  a majority is left: 과반수가 남습니다
  reads and writes continue: 읽기와 쓰기가 계속됩니다
  partitions go offline: 파티션이 오프라인이 됩니다
  acks=all writes stop: acks=all 쓰기가 멈춥니다
  acknowledged writes can be lost: 성공으로 응답한 메시지가 유실될 수 있습니다
  replication factor 1 takes partitions offline, and a lost disk loses their records: 복제 계수가 {}이라 파티션이 오프라인이 되고 디스크를 잃으면 메시지도 사라집니다
  replication factor 1 with min.insync.replicas 1 stops acks=all writes: 복제 계수 {}, min.insync.replicas {}이므로 acks=all 쓰기가 멈춥니다
  replication factor 1 with min.insync.replicas 1 can lose records that only one disk has: 복제 계수 {}, min.insync.replicas {}이므로 디스크 하나에만 있던 메시지가 유실될 수 있습니다
  unclean leader election can lose acknowledged records: 동기화되지 않은 복제본이 리더가 되면 성공으로 응답한 메시지가 유실될 수 있습니다
  replication factor 1 over 1 zones loses 1 of 1 replicas, which stops acks=all writes (min.insync.replicas is 1): "복제 계수 {0}, 가용 영역 {1}곳이므로 복제본 {3}개 중 {2}개를 잃어 acks=all 쓰기가 멈춥니다 (min.insync.replicas={4})"
  "the only voter is lost: there is no quorum": 하나뿐인 voter를 잃어 쿼럼이 깨집니다
  "fewer than 1 of 1 voters are left: no quorum": voter {1}대 중 과반수인 {0}대가 남지 않아 쿼럼이 깨집니다
  all brokers run on this machine: 모든 브로커가 이 서버에서 실행됩니다
  "unknown: {}": "알 수 없음: {}"
  the zone of {} is not known: "{}의 가용 영역을 알 수 없습니다"
  not every voter is described here: 일부 voter가 파일에 없습니다
  broker.rack is not set on {}: "{}에 broker.rack이 없습니다"
  not set: 설정되지 않음

  # The same of a running cluster
  lost: 상실
  reject acks=all: acks=all 거부
  offline: 오프라인
  quorum: 쿼럼
  kept: 유지
  nothing more: 현재 상태
  any broker: 아무 브로커 한 대
  any other broker: 다른 브로커 한 대
  any machine: 아무 서버 한 대
  any other machine: 다른 서버 한 대
  any rack: 아무 rack 하나
  any other rack: 다른 rack 하나
  1 more brokers, at worst: 브로커 {}대 더 (최악의 경우)
  1 more machines, at worst: 서버 {}대 더 (최악의 경우)
  1 more racks, at worst: rack {}개 더 (최악의 경우)
  1 of 1: "{1}개 중 {0}개"
  0, 1 unknown: 0, 알 수 없음 {1}개
  "hit worst by {}: {}": "{} 장애 시 영향이 가장 큰 토픽: {}"
  1 replicas: 복제본 {}개
  "{} to copy": "{} 복사 필요"
  bring the replicas of topic {} back in sync: 토픽 {}의 복제본을 다시 동기화
  bring the replicas of 1 topics back in sync: 토픽 {}개의 복제본을 다시 동기화
  lower min.insync.replicas of topic {} to 1: 토픽 {}의 min.insync.replicas를 {}(으)로 낮추기
  lower min.insync.replicas of 1 topics to 1: 토픽 {}개의 min.insync.replicas를 {}(으)로 낮추기
  spread the replicas of topic {} over the racks: 토픽 {}의 복제본을 여러 rack에 분산
  spread the replicas of 1 topics over the racks: 토픽 {}개의 복제본을 여러 rack에 분산
  raise the replication factor of topic {} to 1, with min.insync.replicas at 1: 토픽 {}의 복제 계수를 {}(으)로 올리고 min.insync.replicas는 {}(으)로 설정
  raise the replication factor of 1 topics to 1, with min.insync.replicas at 1: 토픽 {}개의 복제 계수를 {}(으)로 올리고 min.insync.replicas는 {}(으)로 설정
  add a third rack for topic {}: 세 번째 rack 추가 (토픽 {})
  add a third rack for 1 topics: 세 번째 rack 추가 (토픽 {}개)
  add one more broker for topic {}: 브로커 한 대 추가 (토픽 {})
  add one more broker for 1 topics: 브로커 한 대 추가 (토픽 {}개)
  add 1 more brokers for topic {}: 브로커 {}대 추가 (토픽 {})
  add 1 more brokers for 1 topics: 브로커 {}대 추가 (토픽 {}개)
  "add 1 controllers: three voters survive the loss of one": 컨트롤러 {}대 추가 (voter가 세 대면 한 대를 잃어도 유지됨)
  "move controllers to separate machines: one machine has too many voters": 한 서버에 몰린 컨트롤러를 다른 서버로 옮기기
  1 topics: 토픽 {}개
  topic {}: 토픽 {}
  machine: 서버
  what would help, the cheapest first: 도움이 되는 조치 (비용이 적은 순)

  # Unknown checks and notices
  passed: 통과
  "{} has no value in these files": "이 파일들에는 {} 값이 없습니다"
  the Kafka version is not known: Kafka 버전을 알 수 없습니다
  bug: 버그
  not checked: 검사하지 못함
  denied: 거부됨
  compared: 비교
  no effect: 효과 없음
  skipped: 건너뜀

  # Pages on rules, errors and the list of rules
  Why: 이유
  Fix: 조치
  Bad: 나쁜 예
  Good: 좋은 예
  References: 참고 자료
  Found: 발견한 원인
  Also possible: 그 밖에 가능한 원인
  Possible causes: 가능한 원인
  Not the cause here: 원인이 아닌 항목
  Also in this text: 함께 발견된 오류
  No known error is in this text.: 알려진 오류가 없는 텍스트입니다.
  "These errors are the closest, and only a guess:": 가장 비슷한 오류를 추측하면 다음과 같습니다.
  Broken in this deployment: 이 배포에서 동작하지 않는 부분
  Not checked: 검사하지 못함
  Finding: 보고 내용
  "Example and fix: {}": "예시와 해결 방법: {}"
  "{} defaults to {}": "{} 기본값: {}"
  "the {} image sets {}": "{} 이미지 기본값: {}"
  "No Kafka deployment was found to look for these causes: name its folder, or give --bootstrap for a running cluster.": 원인을 찾아볼 Kafka 구성이 없습니다. 폴더를 지정하거나 실행 중인 클러스터라면 --bootstrap을 지정하세요.
  "{}, with their severity for {}": "{}, {} 기준 심각도"
  readiness requirement, guide {}: 운영 준비 요구 사항, 가이드 {}
  Met: 충족
  Not met: 미충족
  Unknown: 알 수 없음
  Rules: 규칙
  "Anything else. The report says how to decide it, and .kafkalint.yaml can declare it:": "그 밖의 경우입니다. 확인 방법은 보고서에 표시되며 .kafkalint.yaml에 선언할 수도 있습니다."

  # The HTML page
  Cluster: 클러스터
  Requirements: 요구 사항
  Broken now: 지금 동작하지 않는 부분
  What a failure does: 장애가 나면
  The cluster: 클러스터 구성
  Zone unknown: 가용 영역 미확인
  Zone {}: 가용 영역 {}
  brokers: 브로커
  controllers: 컨트롤러
  role unknown: 역할을 알 수 없음
  ", down": ", 내려감"
  Beside the brokers: 그 밖의 서비스
  used by {}: "사용: {}"
  connects to {}: "접속 대상: {}"
  client: 클라이언트
  exporter: 메트릭 익스포터
  no TLS, no authentication: TLS와 인증 없음
  SASL, no TLS: SASL 인증, TLS 없음
  TLS and SASL: TLS와 SASL 인증
  mutual TLS: 상호 TLS
  protocol unknown: 프로토콜을 알 수 없음
  published: 외부에 공개
  reachable in its network: 같은 네트워크에서 접속 가능
  reachable on this machine: 이 서버에서만 접속 가능
  web console: 웹 콘솔
  runs once: 한 번만 실행
  on the brokers' machines: 브로커 서버에서 실행
  "cannot connect: {}": "접속할 수 없음: {}"
  Problems: 문제
  Suggestions: 제안
  Notices: 참고
  "{} unknown": "{} 결과를 알 수 없음"

readiness:
  requirements:
    quorum:
      title: 쿼럼
      column: 쿼럼
      why: 브로커가 세 대보다 적으면 장애 한 번에 데이터 사본이 하나만 남고, voter가 세 대보다 적으면 장애 한 번에 리더 선출이 멈춥니다.
      met: 브로커가 3대 이상이고, 플랫폼이 운영하지 않는다면 컨트롤러나 ZooKeeper 서버도 3대 이상입니다.
      not-met: 둘 중 하나라도 3대보다 적습니다.
    zones:
      title: 가용 영역
      column: AZ
      why: 가용 영역은 통째로 장애가 날 수 있습니다. 모든 브로커의 broker.rack에 가용 영역이 있어야 Kafka가 복제본을 영역별로 나누어 둡니다.
      met: >-
        브로커가 세 곳 이상의 가용 영역에 있고 복제본이 영역별로 배치되며, 한 영역에 voter나 복제본의 과반수가
        있다는 근거가 없습니다. 두 곳이라면 어느 쪽을 잃어도 쿼럼, 복제본 두 개, min.insync.replicas가 남아야
        합니다(복제 계수 4, 세 번째 영역의 voter).
      not-met: 서버 한 대, 영역 한 곳, 위 조건이 확인되지 않는 두 곳, 과반수가 몰린 영역이 있거나 broker.rack이 없습니다.
    replication:
      title: 복제
      column: RF
      why: 복제본이 하나뿐인 파티션은 브로커가 멈추면 오프라인이 되고 디스크와 함께 사라집니다.
      met: 브로커 기본값, 선언되었거나 존재하는 모든 토픽, __consumer_offsets의 복제 계수가 2 이상입니다. 트랜잭션과 share group 토픽은 사용 중일 때만 포함합니다.
      not-met: 복제 계수가 1인 토픽이 있습니다.
    min-isr:
      title: 최소 ISR
      column: ISR
      why: >-
        min.insync.replicas는 acks=all 쓰기가 성공하려면 레코드를 가져야 하는 복제본의 수입니다. 가이드는 설정만
        요구하므로 이 요구 사항이 더 엄격합니다. 가이드 그대로 따르려면 .kafkalint.yaml에 `min-isr: 1`을 씁니다.
      met: 모든 토픽에서 min.insync.replicas가 2 이상이고 복제 계수보다 작습니다.
      not-met: 1이어서 성공한 쓰기가 디스크 하나에만 있을 수 있거나, 복제 계수와 같아서 재시작 한 번에 쓰기가 멈춥니다. 복제 계수 2에서는 항상 둘 중 하나에 해당합니다.
    tls:
      why: TLS가 없으면 네트워크 경로의 어느 서버든 레코드와 인증 정보를 읽고 변조할 수 있습니다.
      met: 클라이언트, 브로커 간, 컨트롤러 리스너가 모두 암호화됩니다.
      not-met: 암호화되지 않은 리스너가 있습니다. 루프백 리스너와 ZooKeeper 연결은 제외합니다.
    authentication:
      title: 인증
      column: 인증
      why: 인증이 없으면 모든 클라이언트가 User:ANONYMOUS가 되어 ACL로 구분할 수 없습니다.
      met: 브로커 간 리스너를 포함한 모든 브로커 리스너가 SASL, 클라이언트 인증서 또는 IAM을 요구합니다. 루프백과 컨트롤러 리스너는 제외합니다.
      not-met: 익명 클라이언트를 받는 리스너가 있습니다.
    acls:
      title: ACL
      why: 인가가 없으면 접속한 모든 클라이언트가 모든 토픽을 읽고 쓰고 삭제할 수 있습니다.
      met: authorizer가 켜져 있고 기본적으로 거부하거나, 플랫폼이 항상 인가합니다(IAM만 쓰는 MSK, MSK Serverless, Confluent Cloud).
      not-met: authorizer가 없거나, allow.everyone.if.no.acl.found가 true(MSK 기본값)이거나, 모든 사용자에게 모든 권한을 주거나, 클라이언트 리스너에서 User:ANONYMOUS가 슈퍼 유저입니다.
    storage:
      title: 스토리지
      column: 디스크
      why: 다음 배포나 재부팅에서 모든 브로커가 사본을 잃는다면 복제도 레코드를 지키지 못합니다.
      met: 모든 로그 디렉터리가 프로세스, 컨테이너, 파드보다 오래 남는 스토리지에 있습니다.
      not-met: 컨테이너 레이어, 익명 볼륨, /tmp, emptyDir, ephemeral 스토리지에 있거나 볼륨이 다른 곳에 마운트되어 있습니다.
    monitoring:
      title: 모니터링
      column: 알림
      why: Kafka는 복제본을 잃어도 계속 동작하므로, 첫 번째 장애는 두 번째 장애로 서비스가 멈출 때까지 드러나지 않습니다.
      met: 이 클러스터의 복제 부족(또는 최소 ISR 미달) 파티션, 오프라인 파티션, 컨슈머 지연에 동작하는 알림이 있습니다. 컨슈머 지연만 제공하는 플랫폼에서는 그것으로 충분합니다. 알림이 다른 곳에 있으면 .kafkalint.yaml의 `alerts:`에 그 디렉터리를 적고, 저장소 밖이면 검사할 경로에도 넣습니다.
      not-met: 브로커가 메트릭을 노출하지 않거나, 파일에 있는 알림 중 셋 가운데 하나가 없거나 동작하지 않습니다.
  evidence:
    provided: "{platform}에서 제공"
    declared: "선언됨: {reason}"
    unresolved: "{reason}"
    no-brokers: 이 파일들에 브로커가 없음
    crashed: kafkalint가 평가에 실패함
    brokers: "{brokers:broker}"
    controllers: "{voters:controller}"
    zookeeper-servers: "{voters:ZooKeeper server}"
    brokers-and-controllers: "{brokers:broker}, {voters:controller}"
    brokers-and-zookeeper-servers: "{brokers:broker}, {voters:ZooKeeper server}"
    brokers-of-platform: "{brokers:broker}, 쿼럼은 {platform}에서 운영"
    no-quorum: 컨트롤러나 ZooKeeper 서버를 알 수 없음
    one-broker: 브로커가 한 대뿐임
    one-machine: 모든 브로커가 한 서버에서 실행됨
    no-rack: broker.rack이 없어 Kafka가 가용 영역을 고려하지 않음
    zone-count: "{count:zone}"
    zone-names: "{count:zone} ({zones})"
    two-safe-zones: 가용 영역 2곳, 어느 쪽을 잃어도 유지됨
    voters-together: 한 영역이나 서버에 voter가 몰려 있음
    replicas-together: "한 영역에 복제본의 과반수가 있음: {topics}"
    spread-over-zones: rack 인식과 가용 영역 필수 분산
    spread-not-required: 브로커를 서로 다른 영역에 두는 필수 조건이 없음
    rack-may-differ: broker.rack이 각 파드의 가용 영역인지 알 수 없음
    rack-is-no-zone: rack 기준 레이블({label})이 가용 영역이 아닐 수 있음
    no-topics: 이 파일들에 토픽이나 브로커 기본값이 없음
    lowest-replication: 복제 계수 {replicas}
    lowest-replication-of-several: 복제 계수 {replicas} 이상
    one-replica: "복제 계수 1: {topics}"
    min-isr-with-spare: "{least} (복제 계수 {replicas})"
    min-isr-low: "{least} ({topics})"
    min-isr-low-few-replicas: "{least} ({topics}), 안전한 값 2에는 복제 계수 3이 필요함"
    min-isr-reaches-replicas: "{least}, 복제 계수 {replicas} ({topics}): 재시작 한 번에 쓰기가 멈춤"
    too-few-replicas: 복제 계수 {replicas} ({topics}), 안전한 값 2에는 복제 계수 3이 필요함
    only-loopback: 모든 리스너가 루프백에 바인딩됨
    encrypted: 모든 리스너가 암호화됨
    unencrypted: "암호화 없음: {listeners}"
    authenticated: 모든 리스너에서 필수 ({methods})
    anonymous: "인증 없음: {listeners}"
    authorizer: authorizer가 기본적으로 거부함
    iam-only: IAM이 모든 클라이언트를 인가함
    no-authorizer: authorizer 없음
    allows-everyone: allow.everyone.if.no.acl.found=true
    anonymous-super-user: User:ANONYMOUS가 슈퍼 유저임
    everything-granted: ACL이 User:*에 모든 권한을 줌
    persistent: "{paths}"
    storage-container: "{paths}: 볼륨이 마운트되지 않음"
    storage-anonymous: "{paths}: 익명 볼륨"
    storage-ephemeral: "{paths}: 파드와 함께 사라짐"
    storage-temporary: "{paths}: 임시 스토리지"
    storage-lost-at-start: "{paths}: 다음 시작까지 남지 않음"
    storage-hidden: 실행 중인 클러스터에서는 디스크의 영속성을 알 수 없음
    alerts: "알림 있음: {signals}"
    no-metrics: 브로커가 메트릭을 노출하지 않음
    alerts-missing: "동작하는 알림 없음: {signals}"
    no-alerts: 이 파일들에 이 클러스터의 알림이 없음
    alerts-hidden: 실행 중인 클러스터에서는 알림을 알 수 없음
  hints:
    variables: 빠진 값을 --var-file로 전달하거나 `kafkalint live` 실행
    templates: "`kafkalint live` 실행, 템플릿이나 오버레이가 정하는 값이면 렌더링된 매니페스트 검사"
    files: 모든 노드의 파일을 함께 검사하거나 `kafkalint live` 실행
    permissions: 모든 브로커가 실행 중일 때 DescribeConfigs 권한으로 `kafkalint live` 실행
    spread: 가용 영역 분산을 필수로 하거나 `kafkalint live` 실행
    alerts: ".kafkalint.yaml에 `alerts: [DIR]`이나 `declared: {monitoring: REASON}` 설정"
    against: --against PATH를 추가하거나 직접 선언 (`kafkalint explain REQUIREMENT`)
    declare: "`kafkalint live`를 실행하거나 직접 선언 (`kafkalint explain REQUIREMENT`)"
    check: 파일에서 확인된 내용이며 자세한 내용은 `kafkalint check PATH` 참고
    bug: 버그 신고

causes:
  single-broker:
    title: 브로커가 한 대뿐입니다
    fix: 서버 세 대에 브로커를 한 대씩 두고 복제 계수 3과 min.insync.replicas=2를 씁니다.
  one-machine:
    title: 모든 브로커가 한 서버에서 실행됩니다
    fix: 브로커를 서로 다른 가용 영역의 서버에서 한 대씩 실행합니다.
  nothing-is-secured:
    title: 누구나 모든 토픽을 읽고 삭제할 수 있습니다
    fix: 모든 리스너에 TLS와 인증을 사용하고 authorizer를 켭니다.

rules:
  controller-connection-plaintext:
    title: 브로커가 컨트롤러에 TLS 없이 접속합니다
    why: >-
      브로커는 ACL과 SCRAM 인증 정보를 포함한 모든 메타데이터를 컨트롤러에서 가져옵니다. 컨트롤러는 이 파일들에
      없지만 브로커의 프로토콜 맵에서 접속 방식을 알 수 있습니다.
    fix: 컨트롤러와 모든 브로커에서 컨트롤러 리스너에 SSL이나 SASL_SSL을 사용합니다.
  anonymous-client-served:
    title: 리스너가 인증 정보 없는 접속을 허용했습니다
    why: >-
      이 리스너에는 사용자 이름이나 비밀번호 없이도 접속할 수 있습니다. 접속한 클라이언트가 무엇을
      할 수 있는지는 authorizer에 달려 있으며, authorizer가 없으면 아무 제한도 없습니다.
    fix: 리스너에 SASL이나 클라이언트 인증서를 필수로 설정합니다.
  default-credentials:
    title: 기본 비밀번호나 쉽게 추측할 수 있는 비밀번호를 사용합니다
    why: >-
      공격자는 문서에 나온 비밀번호, 이미지의 기본 비밀번호, 사용자 이름에서 만든 비밀번호부터
      시도합니다.
    fix: 길고 무작위로 만든 비밀번호로 바꾸고 파일 대신 시크릿에서 읽게 합니다.
  disks-unevenly-full:
    title: 한 브로커의 디스크 중 하나만 유난히 차 있습니다
    why: >-
      브로커는 크기와 관계없이 복제본 수가 가장 적은 디스크에 새 복제본을 두고, 나중에 옮기지
      않습니다. 다른 디스크에 여유가 있어도 가득 찬 디스크의 복제본은 오프라인이 됩니다.
    fix: kafka-reassign-partitions.sh나 Cruise Control로 복제본을 여유 있는 디스크로 옮깁니다.
  kafka-version-faulty:
    title: 데이터를 잃거나 클라이언트를 멈추게 하는 결함이 알려진 Kafka 릴리스입니다
    why: >-
      이 릴리스에 있는 결함이며, 이 클러스터의 설정만으로 나타날 수 있습니다. 이후의 패치 릴리스에서
      수정되었고, 그 외에 큰 변경은 없습니다.
    fix: 결함을 수정한 릴리스로 업그레이드합니다.
  log-cleaner-stopped:
    title: 브로커가 로그를 더 이상 컴팩션하지 않습니다
    why: >-
      로그 클리너는 손상된 메시지를 만나면 그 파티션을 제외하고 다시 처리하지 않으며, 다른 오류에서는
      완전히 멈춥니다. 겉으로는 드러나지 않지만 파티션이 디스크를 가득 채울 때까지 커지고, 새 그룹
      코디네이터가 오프셋을 읽는 데 몇 분에서 몇 시간이 걸립니다.
    fix: 브로커의 log-cleaner.log에서 원인을 찾아 해결하고 브로커를 재시작합니다.
  no-client-authentication:
    title: 리스너가 클라이언트를 인증하지 않습니다
    why: >-
      인증이 없으면 모든 클라이언트가 User:ANONYMOUS가 되어, ACL로 정상 서비스와 공격자를 구분할
      수 없습니다. authorizer가 막지 않는 한 포트에 접속할 수 있는 서버나 컨테이너는 모두 토픽을
      읽고 쓰고 삭제할 수 있으며, 누가 했는지 로그에도 남지 않습니다.
    fix: 클라이언트와 브로커를 TLS와 인증을 사용하는 리스너로 옮깁니다.
  oauthbearer-unsecured:
    title: OAuth 토큰을 검증하지 않습니다
    why: >-
      Kafka의 OAUTHBEARER 기본 핸들러는 테스트용이라 서명 없는 토큰도 받아들입니다. 따라서 누구나
      슈퍼 유저를 포함한 임의의 사용자로 토큰을 만들 수 있습니다. 안전한 핸들러를 쓰려면 인증
      제공자의 서명 키가 필요하며, Kafka 4.0부터는 명시적으로 허용한 URL에서만 키를 가져옵니다.
    fix: OAuthBearerValidatorCallbackHandler로 토큰의 서명을 검증합니다.
  sasl-mechanism-mismatch:
    title: SASL 설정이 맞지 않아 로그인할 수 없습니다
    why: >-
      Kafka는 기본적으로 GSSAPI(Kerberos)만 활성화하며, 브로커 간 통신도 마찬가지입니다. 활성화한
      메커니즘마다 로그인 설정이 따로 필요합니다. 설정이 서로 맞지 않으면 브로커가 시작하지
      못하거나 노드끼리 로그인하지 못합니다.
    fix: 메커니즘을 하나로 정해 리스너에 활성화하고 sasl.jaas.config를 설정합니다.
  sasl-over-plaintext:
    title: 암호화되지 않은 리스너로 로그인합니다
    why: >-
      PLAIN은 비밀번호를 그대로 전송합니다. SCRAM도 약한 비밀번호라면 전송된 데이터를 가로채
      오프라인에서 알아낼 수 있습니다. 어떤 메커니즘을 쓰든 네트워크에서 메시지를 읽거나 변조할 수
      있습니다.
    fix: 클라이언트와 브로커를 TLS와 인증을 사용하는 리스너로 옮깁니다.
  sasl-plain-static-users:
    title: 브로커 설정 파일에 사용자와 비밀번호가 들어 있습니다
    why: >-
      설정 파일을 볼 수 있는 사람은 user_… 항목의 비밀번호를 모두 읽을 수 있습니다. 비밀번호를
      바꿀 때마다 모든 브로커를 재시작해야 하므로, 유출된 비밀번호가 몇 년씩 그대로 쓰이는 경우가
      많습니다.
    fix: SCRAM으로 바꾸어 사용자를 클러스터에 저장합니다.
  ssl-client-auth-ignored:
    title: SASL_SSL 리스너에는 ssl.client.auth가 적용되지 않습니다
    why: >-
      Kafka는 ssl.client.auth를 SSL 리스너에만 적용합니다. SASL_SSL 리스너에서는 설정 이름 앞에
      리스너 접두사를 붙이지 않으면 경고만 남기고 무시하므로, 클라이언트가 인증서 없이 로그인할 수
      있습니다.
    fix: 효과가 없는 설정이므로 제거합니다.
  tls-listener-without-client-auth:
    title: TLS 리스너가 클라이언트를 인증하지 않습니다
    why: >-
      TLS는 브로커의 신원만 증명합니다. 클라이언트 인증서를 필수로 하지 않으면 누구나
      User:ANONYMOUS로 접속할 수 있습니다. ssl.client.auth=requested도 인증서 없는 클라이언트를
      받아들입니다.
    fix: 모든 클라이언트에 인증서를 요구합니다.
  acl-consumer-without-group:
    title: 컨슈머에 토픽이나 그룹을 읽을 권한이 없습니다
    why: >-
      토픽을 구독하는 컨슈머에는 토픽과 컨슈머 그룹에 대한 Read 권한이 모두 필요하며, 하나라도 없으면
      메시지를 받지 못합니다. 파티션을 직접 할당받고 오프셋을 Kafka 밖에 저장하는 컨슈머만 예외입니다.
    fix: 컨슈머가 읽는 토픽과 그룹(group.id)에 Read 권한을 추가합니다.
  acl-dangling-principal:
    title: ACL이 존재하지 않는 사용자를 가리킵니다
    why: >-
      사용자를 삭제하면서 ACL을 남겨 두었거나, 이름을 잘못 적어 정작 필요한 서비스가 거부되고 있는
      경우입니다. 나중에 같은 이름으로 사용자를 만들면 예전 권한을 그대로 물려받습니다.
    fix: 남은 ACL을 제거하거나 서비스에 필요한 사용자라면 새로 만듭니다.
  acl-ineffective-host:
    title: ACL의 호스트가 어떤 클라이언트와도 일치하지 않습니다
    why: >-
      Kafka는 ACL의 호스트를 클라이언트 IP 주소와 글자 그대로 비교합니다. 10.0.0.0/8이나
      app.example.com처럼 적으면 허용 규칙은 아무것도 허용하지 않고, 거부 규칙은 아무것도 막지
      못합니다.
    fix: 이 항목을 지우고 클라이언트의 IP 주소마다 항목을 추가합니다.
  acl-resource-unmatched:
    title: ACL의 리소스 이름과 일치하는 대상이 없습니다
    why: >-
      Kafka는 ACL의 이름을 글자 그대로 비교합니다. orders*는 패턴이 아니며 그런 이름의 토픽도
      없습니다. 패턴 유형을 prefixed로 하고 orders라고 적으면 그렇게 시작하는 모든 이름에
      적용됩니다. 클러스터 리소스의 이름은 ID와 관계없이 항상 kafka-cluster이며, 다른 이름의 ACL은
      거부됩니다.
  acl-overbroad-resource:
    title: ACL이 서비스에 필요한 것보다 많은 권한을 줍니다
    why: >-
      이런 권한이 있으면 서비스 하나의 버그나 비밀번호 유출이 클러스터 전체로 번집니다. 다른
      서비스의 토픽까지 읽거나 덮어쓰거나 삭제할 수 있습니다.
    fix: 필요한 권한만 담은 항목을 먼저 추가한 뒤 이 항목을 제거합니다.
  acl-principal-without-type:
    title: ACL의 주체에 유형이 없습니다
    why: >-
      Kafka는 주체를 콜론으로 나뉜 유형과 이름으로 읽습니다. 이름만 적은 ACL은 거부하며, 인증서의 고유
      이름도 마찬가지입니다. CN=app은 User:CN=app으로 적어야 합니다.
    fix: 주체 앞에 User:를 붙입니다.
  acl-wildcard-principal:
    title: ACL이 모든 클라이언트에 적용됩니다
    why: >-
      User:*는 User:ANONYMOUS를 포함한 모든 principal과 일치합니다. 리스너에 접속한 클라이언트는
      인증 여부와 관계없이 모두 이 권한을 얻습니다.
    fix: 서비스별 항목을 먼저 추가한 뒤 이 항목을 제거합니다.
  acl-without-authorizer:
    title: ACL을 정의했지만 authorizer가 없습니다
    why: >-
      authorizer가 없으면 Kafka는 ACL을 저장하지 못하고 모든 클라이언트에 전체 권한을 줍니다.
      여기에 정의한 권한은 적용되지 않습니다.
    fix: 브로커와 클라이언트가 차단되지 않도록 순서대로 authorizer를 켭니다.
  allow-everyone-if-no-acl:
    title: ACL이 없는 토픽은 모든 클라이언트에 열려 있습니다
    why: >-
      새 토픽에는 ACL이 없으므로, ACL을 추가할 때까지 누구나 읽고 쓸 수 있습니다. authorizer는
      이미 ACL이 있는 토픽만 보호합니다.
    fix: 빠진 ACL을 추가한 다음 ACL이 없는 토픽에 대한 접근을 막습니다.
  anonymous-may-administer:
    title: 인증하지 않은 클라이언트가 클러스터를 변경할 수 있습니다
    why: >-
      인증이 없는 리스너의 클라이언트는 User:ANONYMOUS입니다. 브로커가 PLAINTEXT로 통신할 수
      있도록 이 principal을 슈퍼 유저로 지정했다면, authorizer가 있어도 리스너에 접속한
      클라이언트는 모두 전체 권한을 가집니다. 브로커는 super.users 값을 알려 주지 않으므로, 이
      결과는 그런 클라이언트의 권한을 직접 확인한 것입니다.
    fix: 브로커가 인증하도록 바꾼 뒤 User:ANONYMOUS의 권한을 회수합니다.
  authorizer-misplaced:
    title: 노드에 authorizer가 없거나 동작할 수 없는 authorizer가 설정되어 있습니다
    why: >-
      AclAuthorizer는 ACL을 ZooKeeper에, StandardAuthorizer는 KRaft 메타데이터 로그에 저장합니다.
      맞지 않는 것을 쓰면 노드가 시작하지 못합니다. 다른 노드에 모두 authorizer가 있어도, 없는
      노드 하나가 모든 클라이언트에 전체 권한을 줍니다.
    fix: 모든 노드에 실행 모드에 맞는 같은 authorizer를 설정합니다.
  authorizer-missing:
    title: authorizer가 없어 모든 클라이언트가 전체 권한을 가집니다
    why: >-
      authorizer가 없으면 ACL도 없습니다. 버그가 있거나 탈취된 서비스 하나가 다른 서비스의 토픽을
      삭제하고, 메시지를 읽고, 클러스터 설정을 바꿀 수 있습니다.
    fix: 브로커와 클라이언트가 차단되지 않도록 순서대로 authorizer를 켭니다.
  inter-broker-principal-unauthorized:
    title: authorizer가 브로커 자신의 요청을 거부합니다
    why: >-
      브로커가 복제하고 KRaft 모드에서 등록하려면 ClusterAction 권한이 필요합니다. 브로커의
      principal이 슈퍼 유저도 아니고 이 권한도 없으면 복제본이 ISR에서 빠지고, KRaft 브로커는
      시작을 끝내지 못합니다. 로그에는 CLUSTER_AUTHORIZATION_FAILED만 남습니다.
    fix: 브로커가 인증하게 하고 그 principal을 모든 노드에서 슈퍼 유저로 지정합니다.
  super-users-unsafe:
    title: 슈퍼 유저 목록이 잘못되었거나 너무 넓습니다
    why: >-
      슈퍼 유저에게는 ACL이 적용되지 않습니다. User:ANONYMOUS가 들어 있으면 인증 없는 리스너의
      모든 클라이언트가 전체 권한을 가집니다. 항목을 세미콜론이 아닌 쉼표로 구분하면 Kafka가 목록
      전체를 이름 하나로 읽어, 아무도 슈퍼 유저가 되지 않습니다.
    fix: 브로커가 인증하게 한 뒤 관리자와 브로커만 세미콜론으로 구분해 적습니다.
  topic-without-acl:
    title: 토픽에 ACL이 없습니다
    why: >-
      이 토픽을 쓸 수 있는 서비스가 없거나, 서비스가 모든 권한을 가진 슈퍼 유저로 로그인하고 있는
      상태입니다. allow.everyone.if.no.acl.found=true라면 모든 클라이언트가 토픽을 쓸 수 있습니다.
    fix: 토픽을 읽거나 쓰는 서비스에 필요한 권한을 추가합니다.
  broker-count-below-three:
    title: 브로커가 세 대보다 적습니다
    why: >-
      브로커가 한 대면 재시작할 때마다 서비스가 중단되고, 디스크를 잃으면 모든 메시지가
      사라집니다. 두 대면 한 대가 내려갔을 때 복제본이 하나만 남고, min.insync.replicas=2인 토픽은
      acks=all 쓰기가 모두 막힙니다.
    fix: 브로커를 세 대 이상 두고 서로 다른 가용 영역(AZ)에 배치합니다.
  broker-rack-missing:
    title: 브로커에 rack이 설정되어 있지 않습니다
    why: >-
      rack이 없으면 Kafka는 가용 영역을 고려하지 않고 복제본을 배치하므로, 한 파티션의 복제본이
      모두 같은 영역에 놓일 수 있습니다. 일부 브로커에만 rack이 있으면 ZooKeeper 모드에서는 토픽을
      만들 수 없고, KRaft는 rack이 없는 브로커들을 별도의 rack 하나로 취급합니다.
    fix: broker.rack을 모든 브로커에 가용 영역 이름으로 설정하거나 모두 비웁니다.
  brokers-in-too-few-zones:
    title: 브로커가 가용 영역 세 곳에 나뉘어 있지 않습니다
    why: >-
      영역이 두 곳이고 복제 계수가 3이면, 일부 파티션은 한 영역에 복제본이 두 개 놓입니다. 그
      영역에 장애가 나면 min.insync.replicas=2 때문에 해당 파티션의 acks=all 쓰기가 막힙니다. 어느
      영역을 잃어도 견디려면 세 곳이 필요합니다.
    fix: 브로커를 가용 영역 세 곳에 같은 수로 배치합니다.
  cannot-lose-one-broker:
    title: 브로커 한 대만 잃어도 클러스터가 정상 동작하지 못합니다
    why: >-
      업그레이드, 패치, 비정상 종료가 있을 때마다 브로커 한 대가 한동안 내려갑니다. 남은 ISR이
      min.insync.replicas 이상이어야 파티션이 acks=all 쓰기를 받습니다. 브로커가 컨트롤러를
      겸한다면 남은 컨트롤러가 과반수여야 합니다.
    fix: 모든 토픽에 복제본 3개와 ISR 최소 2개를 유지하고 voter를 세 대 둡니다.
  cannot-lose-one-zone:
    title: 가용 영역 한 곳만 잃어도 클러스터가 정상 동작하지 못합니다
    why: >-
      Kafka는 파티션의 복제본을 가용 영역에 최대한 고르게 나눕니다. 영역 하나를 잃은 뒤에도 남은
      복제본은 min.insync.replicas 이상이어야 하고, 남은 voter는 과반수여야 합니다. 영역이 두
      곳이면 어느 한쪽에는 voter가 너무 많이 몰립니다.
    fix: 브로커와 voter를 영역 세 곳에 나누고 토픽마다 복제본을 3개 둡니다.
  single-host-deployment:
    title: 모든 브로커가 서버 한 대에서 실행됩니다
    why: >-
      Docker Compose는 모든 컨테이너를 한 서버에서 실행합니다. 브로커가 세 대여도 전원, 디스크,
      네트워크를 함께 쓰므로, 복제로 대비할 수 있는 것은 프로세스 비정상 종료뿐입니다.
    fix: 브로커를 서로 다른 가용 영역의 서버에서 실행합니다.
  cc-basic-cluster:
    title: 프로덕션에 적합하지 않은 클러스터 유형입니다
    why: >-
      Basic 클러스터는 한도와 보장 가용성이 가장 낮고, 감사 로그와 프라이빗 네트워크를 지원하지
      않습니다. 개발용으로 제공되는 유형입니다.
    fix: Standard 이상의 클러스터로 업그레이드하거나 CKU를 2개 이상 둡니다.
  cc-credentials-in-resource:
    title: 리소스에 API 시크릿이 들어 있습니다
    why: >-
      시크릿은 저장소 이력과 파일의 모든 사본에 계속 남습니다. 이 값을 얻은 사람은 어디서든 API
      키의 권한을 모두 쓸 수 있습니다.
    fix: 시크릿을 sensitive 변수나 환경 변수 또는 키를 만드는 리소스에서 읽습니다.
  cc-public-endpoint:
    title: 인터넷에서 클러스터에 접속할 수 있습니다
    why: >-
      API 키가 유출되면 어디서든 사용할 수 있습니다. 프라이빗 네트워크를 쓰면 키만으로는 접속할 수
      없습니다.
    fix: 프라이빗 네트워크를 쓰는 클러스터를 만들어 토픽과 클라이언트를 옮깁니다.
  cc-api-key-refused:
    title: 사용하는 Kafka 클러스터의 키가 아닌 API 키입니다
    why: >-
      Kafka API 키는 managed_resource로 지정한 클러스터 하나에서만 유효합니다. 이 블록이 없는 키는
      환경과 네트워크, 역할을 관리하는 Cloud API 키이므로, Terraform이 토픽이나 ACL을 만들 때 401
      Unauthorized로 중단됩니다.
  cc-topic-setting-fixed:
    title: Confluent Cloud에서는 토픽에 지정할 수 없는 설정입니다
    why: >-
      compression.type, min.cleanable.dirty.ratio 같은 일부 설정은 Confluent Cloud가 직접 정합니다.
      그래서 Terraform이 토픽을 변경할 때 "topic setting is read-only and cannot be updated"라는
      오류로 실패합니다.
    fix: Confluent Cloud가 직접 정하는 설정은 맡겨 둡니다.
  cc-role-too-broad:
    title: 서비스에 관리자 역할이 부여되어 있습니다
    why: >-
      이 계정의 키가 유출되면 공격자가 클러스터를 삭제하고, 모든 토픽을 읽고, 키를 더 만들 수
      있습니다. 서비스에는 자신의 토픽과 컨슈머 그룹에 대한 DeveloperRead나 DeveloperWrite만
      있으면 됩니다.
    fix: 필요한 토픽과 그룹에만 역할을 부여한 뒤 관리자 역할을 제거합니다.
  cc-user-owned-api-key:
    title: API 키가 개인 사용자 계정에 속해 있습니다
    why: >-
      이런 키는 사용자의 모든 역할을 가지며, 계정을 삭제하면 동작하지 않습니다. 서비스 계정은
      고유한 역할을 가지며 특정 사람에게 의존하지 않습니다.
    fix: 서비스 계정의 키를 새로 만들어 애플리케이션을 옮긴 뒤 이 키를 삭제합니다.
  docker-socket-mounted:
    title: 브로커 컨테이너가 Docker 소켓에 접근할 수 있습니다
    why: >-
      Docker 소켓에 접근할 수 있는 프로세스는 호스트 디스크를 마운트한 컨테이너를 띄울 수 있으며,
      읽기 전용으로 마운트해도 마찬가지입니다. 브로커나 플러그인의 취약점 하나가 호스트와 모든
      컨테이너로 번집니다.
    fix: Docker 소켓 마운트를 제거합니다.
  env-var-not-mapped:
    title: 이 이미지에서는 환경 변수가 Kafka 설정으로 적용되지 않습니다
    why: >-
      환경 변수를 설정으로 바꾸는 규칙은 이미지마다 다르며, 규칙에 맞지 않는 변수는 경고 없이
      무시됩니다. 파일만 보면 설정이 적용된 것 같지만 Kafka는 기본값으로 동작합니다.
    fix: 이미지 규칙에 맞는 이름으로 바꾸거나 Kafka 설정 파일에 직접 적습니다.
  host-port-conflict:
    title: 컨테이너 두 개가 호스트의 같은 포트를 사용합니다
    why: >-
      한 포트는 한 프로세스만 사용할 수 있습니다. Docker는 같은 포트를 공개하는 두 번째 컨테이너를
      시작하지 않으며, 호스트 네트워크에서는 두 번째 프로그램이 "Address already in use" 오류로
      종료됩니다. ZooKeeper는 AdminServer를 끄지 않으면 8080 포트도 사용합니다.
    fix: 둘 중 하나의 포트를 바꿉니다.
  image-defaults-discarded:
    title: 이미지의 기본 설정이 불완전한 설정으로 대체됩니다
    why: >-
      apache/kafka 이미지에는 완전한 기본 설정이 있습니다. 그러나 설정으로 변환되는 환경 변수를
      하나라도 지정하거나 server.properties를 마운트하면 기본 설정 전체가 대체됩니다. 그러면 역할,
      노드 ID, 리스너, 쿼럼 설정이 없어 Kafka가 시작하지 못합니다.
    fix: 이미지가 더 이상 채워 주지 않는 설정을 직접 지정합니다.
  image-refuses-to-start:
    title: Kafka가 시작하기 전에 컨테이너가 종료됩니다
    why: >-
      이미지의 시작 스크립트는 환경 변수를 검사해, 빠졌거나 서로 모순되는 값이 있으면 종료합니다.
      컨테이너는 재시작만 반복하고 Kafka는 실행되지 않습니다.
    fix: 이미지가 요구하는 변수를 지정하고 허용하지 않는 변수는 제거합니다.
  mounted-settings-ignored:
    title: 이미지가 마운트된 설정을 읽지 않습니다
    why: >-
      이미지의 시작 스크립트가 서버의 설정 파일을 직접 작성합니다. 직접 만든 파일은 스크립트가 찾는 경로에
      있을 때만 적용되며, 파일을 전혀 읽지 않는 이미지도 있습니다.
    fix: 파일을 이미지가 읽는 경로에 마운트하거나 설정을 환경 변수로 지정합니다.
  mounted-file-missing:
    title: 마운트한 파일이 이 이름으로 존재하지 않습니다
    why: >-
      Docker는 호스트에 없는 경로를 마운트하면 빈 폴더를 만듭니다. 컨테이너에 파일이 필요하면 시작하지
      못하고, 폴더에서 설정을 찾는 경우에는 기본값으로 실행됩니다.
    fix: 실제로 있는 파일을 마운트하고 Docker가 만든 빈 폴더를 삭제합니다.
  change-never-applied:
    title: 파일에서 바꾼 설정이 브로커에 적용되지 않았습니다
    why: >-
      브로커는 시작할 때만 설정 파일을 읽습니다. 재시작하지 않은 변경은 지금 적용되지 않으며,
      다음에 재시작할 때 예기치 않게 적용됩니다.
  changed-while-running:
    title: 클러스터에서 바꾼 설정이 파일에 반영되지 않았습니다
    why: >-
      실행 중에 바꾼 설정은 브로커의 설정 파일보다 우선하며 재시작해도 유지됩니다. 이때부터 파일은
      실제 상태와 다르고, 파일로 클러스터를 다시 만들면 다르게 동작합니다.
  only-in-the-cluster:
    title: 어떤 파일에도 없는 항목이 클러스터에 있습니다
    why: >-
      파일에 없는 항목은 검토를 거치지 않은 것이며, 파일로 클러스터를 다시 만들면 사라집니다.
  only-in-the-files:
    title: 파일에 정의된 항목이 클러스터에 없습니다
    why: >-
      애플리케이션이 실제로는 없는 토픽, ACL, 브로커에 의존하고 있을 수 있습니다.
  auxiliary-topic-rf-low:
    title: 애플리케이션의 상태를 담은 토픽에 복제본이 부족합니다
    why: >-
      Kafka Connect, Schema Registry, ksqlDB 같은 애플리케이션은 오프셋, 스키마 등의 상태를 토픽에
      저장합니다. 이런 토픽의 복제본이 하나뿐이면 해당 브로커가 내려갔을 때 애플리케이션이
      멈추거나 시작하지 못합니다.
    fix: 브로커 한 대를 잃어도 동작하도록 복제본을 늘립니다.
  internal-topic-durability:
    title: Kafka 내부 토픽에 복제본이 부족합니다
    why: >-
      커밋된 오프셋, 진행 중인 트랜잭션, share group의 상태는 내부 토픽에 저장됩니다. 복제본이
      하나면 브로커가 내려갔을 때 여기에 의존하는 컨슈머 그룹과 트랜잭션이 멈추고, 디스크를 잃으면
      상태도 사라집니다. 설정을 바꿔도 이미 만들어진 토픽은 바뀌지 않습니다.
    fix: 브로커 세 대에 복제 계수를 3으로 설정합니다.
  kraft-controller-config-missing:
    title: 브로커에 있는 설정이 컨트롤러에는 없습니다
    why: >-
      KRaft에서는 활성 컨트롤러가 자신의 설정으로 토픽을 만들고 정책을 적용합니다. 브로커의 기본
      복제 계수가 3이어도, 복제 계수를 지정하지 않은 토픽에는 컨트롤러의 기본값 1이 적용됩니다.
      authorizer가 없는 컨트롤러는 모든 요청을 받아들입니다.
    fix: 컨트롤러에도 브로커와 같은 값을 설정합니다.
  min-isr-blocks-writes:
    title: min.insync.replicas가 너무 커서 복제본 하나만 빠져도 쓰기가 막힙니다
    why: >-
      재시작, 패치, 비정상 종료가 있을 때마다 복제본 하나가 ISR에서 빠집니다.
      min.insync.replicas가 복제 계수와 같으면 그 복제본이 돌아올 때까지 acks=all 쓰기가
      NOT_ENOUGH_REPLICAS로 실패합니다. Kafka 3.7 이전에는 복제 계수보다 큰 값을 설정하면 처음부터
      모든 acks=all 쓰기가 실패합니다.
    fix: 복제본 하나가 빠져도 쓰기를 받을 수 있도록 여유를 둡니다.
  min-isr-too-low:
    title: 복제본 하나에만 기록되어도 쓰기가 성공한 것으로 응답합니다
    why: >-
      ISR에 리더만 남아 있어도 min.insync.replicas=1이면 acks=all 쓰기가 성공합니다. 다른 복제본이
      따라잡기 전에 그 브로커를 잃으면, 이미 성공으로 응답한 메시지가 유실됩니다.
    fix: 복제본 두 개 이상에 기록되어야 쓰기가 성공하도록 합니다.
  replication-factor-below-three:
    title: 복제본이 두 개면 가용성과 내구성 중 하나를 포기해야 합니다
    why: >-
      복제 계수 2에 min.insync.replicas=1이면, 성공으로 응답한 메시지가 장애가 난 브로커에만
      있었을 수 있습니다. min.insync.replicas=2면 둘 중 한 대만 내려가도 acks=all 쓰기가 모두
      멈춥니다. 복제 계수 3에 min.insync.replicas=2를 써야 두 문제를 모두 피할 수 있습니다.
    fix: 브로커 세 대에 복제본 3개를 두고 ISR을 최소 2개로 설정합니다.
  replication-factor-below-two:
    title: 토픽의 복제본이 하나뿐입니다
    why: >-
      복제본이 하나면 리더를 넘겨받을 브로커가 없습니다. 브로커를 재시작하는 동안 파티션을 읽거나
      쓸 수 없고, 디스크를 잃으면 메시지를 복구할 수 없습니다.
    fix: 브로커 세 대에 복제 계수 3과 min.insync.replicas=2를 사용합니다.
  rf-exceeds-brokers:
    title: 복제 계수가 브로커 수보다 큽니다
    why: >-
      Kafka는 브로커 수보다 복제본이 많은 토픽을 만들지 못합니다. __consumer_offsets가 없으면
      컨슈머 그룹이 시작하지 못하고, __transaction_state가 없으면 트랜잭션을 쓸 수 없습니다.
    fix: 복제 계수를 브로커 수 이하로 낮춥니다.
  unclean-leader-election-enabled:
    title: 동기화되지 않은 복제본이 리더가 될 수 있습니다
    why: >-
      ISR에 속한 복제본이 모두 내려가면 Kafka는 뒤처진 복제본을 리더로 선출합니다. 파티션은 다시
      쓸 수 있지만, 그 복제본에 없는 메시지는 이미 성공으로 응답한 것이라도 오류 없이 유실됩니다.
    fix: ISR에 속한 복제본만 리더가 되게 합니다.
  certificate-expiring:
    title: 인증서가 만료되었거나 곧 만료됩니다
    why: >-
      인증서가 만료되면 브로커 간 연결을 포함해 새로운 TLS 연결이 모두 실패합니다. 복제가 멈추고
      클라이언트는 다시 접속하지 못합니다.
    fix: 새 인증서를 발급받아 브로커의 키스토어에 넣습니다.
  certificate-file-expiring:
    title: 설정과 함께 있는 인증서가 만료되었거나 곧 만료됩니다
    why: >-
      인증서나 이를 발급한 CA 인증서가 만료되면 브로커 간 연결을 포함해 새로운 TLS 연결이 모두
      실패합니다. 복제가 멈추고 클라이언트는 다시 접속하지 못합니다.
    fix: 새 인증서를 발급합니다. CA라면 교체가 끝날 때까지 새것과 옛것을 함께 신뢰합니다.
  certificate-host-mismatch:
    title: 인증서가 advertised 호스트 이름과 일치하지 않습니다
    why: >-
      클라이언트는 접속하는 주소를 인증서에 적힌 이름과 비교하며, 일치하지 않으면 연결이
      실패합니다. 이 검사를 끄는 것은 해결책이 아닙니다. 같은 CA가 발급한 다른 인증서로 브로커를
      사칭할 수 있게 되기 때문입니다.
    fix: 인증서와 advertised.listeners의 호스트 이름을 일치시킵니다.
  certificate-weak:
    title: 인증서의 키나 서명이 약합니다
    why: >-
      짧은 키와 SHA-1, MD5 서명은 충분한 연산 능력만 있으면 깨집니다. 공격자는 위조한 인증서로
      브로커를 사칭하고 트래픽을 읽거나 변조할 수 있습니다.
    fix: RSA 2048비트 이상이나 타원 곡선 키에 SHA-256으로 서명한 인증서를 씁니다.
  client-listener-plaintext:
    title: 클라이언트 리스너가 TLS를 사용하지 않습니다
    why: >-
      TLS가 없으면 메시지, 컨슈머 오프셋, 토픽 이름이 네트워크에 평문으로 흐릅니다. 경로에 있는
      서버나 컨테이너는 내용을 모두 읽거나 브로커를 사칭할 수 있습니다.
    fix: 클라이언트와 브로커를 TLS와 인증을 사용하는 리스너로 옮깁니다.
  controller-listener-plaintext:
    title: 컨트롤러 리스너가 TLS를 사용하지 않습니다
    why: >-
      메타데이터 로그에는 토픽, ACL, SCRAM 인증 정보, 파티션 리더가 들어 있으며, TLS가 없으면
      네트워크에서 모두 읽을 수 있습니다. 리스너가 클라이언트도 인증하지 않는다면 누구나 브로커를
      등록하고 클러스터를 변경할 수 있습니다.
    fix: 기존 리스너를 둔 채 TLS 리스너를 추가하고 컨트롤러를 옮깁니다.
  data-at-rest-unencrypted:
    title: 저장 데이터가 AWS 관리형 키로 암호화됩니다
    why: >-
      MSK는 저장 데이터를 항상 암호화합니다. 하지만 AWS 관리형 키는 특정 사용자로 제한할 수 없고,
      보안 사고가 나도 비활성화할 수 없습니다. 고객 관리형 키는 둘 다 가능하지만 클러스터를 만들
      때만 선택할 수 있습니다.
    fix: 다음 클러스터를 만들 때 고객 관리형 키를 지정합니다.
  inter-broker-plaintext:
    title: 브로커 간 통신이 TLS를 사용하지 않습니다
    why: >-
      복제 트래픽에는 모든 토픽의 모든 메시지가 들어 있습니다. 클라이언트 구간을 TLS로 보호해도,
      같은 메시지가 브로커 사이에서 다시 평문으로 흐르면 소용이 없습니다.
    fix: 클라이언트와 브로커를 TLS와 인증을 사용하는 리스너로 옮깁니다.
  provider-tls-verify-disabled:
    title: Terraform이 Kafka에 로그인할 때 인증 정보가 노출될 수 있습니다
    why: >-
      이 프로바이더는 토픽, 사용자, ACL을 만들기 때문에 거의 모든 권한을 가진 계정으로 로그인합니다.
      인증서를 검증하지 않으면 브로커 주소에서 응답하는 서버가 무엇이든 그 로그인을 가로챌 수 있고,
      PLAIN 방식에서는 비밀번호까지 그대로 넘어갑니다.
    fix: TLS와 인증서 검증을 켜고, 브로커 인증서를 발급한 CA 인증서를 ca_cert에 지정합니다.
  tls-hostname-verification-disabled:
    title: 노드 간 TLS 연결에서 호스트 이름을 검증하지 않습니다
    why: >-
      호스트 이름을 검증하지 않으면, 인증서는 신뢰하는 CA가 발급했다는 사실만 증명합니다. 그런
      인증서를 가진 서버라면 무엇이든 브로커를 사칭해 복제되는 메시지를 읽을 수 있습니다.
    fix: 호스트 이름 검증을 켭니다.
  tls-material-missing:
    title: TLS 리스너에 사용할 수 있는 인증서가 없습니다
    why: >-
      인증서가 없으면 리스너가 TLS 핸드셰이크를 완료할 수 없습니다. 브로커가 사용하는 리스너라면
      노드가 시작하지 못하고, 그렇지 않으면 모든 클라이언트 연결이 실패합니다.
    fix: 인증서가 담긴 키스토어를 설정된 경로에 마운트합니다.
  tls-weak-protocol:
    title: 리스너가 오래된 TLS 버전이나 취약한 암호 스위트을 허용합니다
    why: >-
      TLS 1.0과 1.1은 폐기되었고(RFC 8996) SSL 3은 이미 깨졌습니다(RFC 7568). 아직 이를 쓰거나
      취약한 암호 스위트을 쓰는 클라이언트가 있으면, 네트워크의 공격자가 통신 내용을 해독할 수
      있습니다.
    fix: 최신 TLS 버전과 암호 스위트만 허용합니다.
  weak-tls-accepted:
    title: 오래된 TLS로 시도한 테스트 연결이 성공했습니다
    why: >-
      TLS 1.0, TLS 1.1, 취약한 암호 스위트을 쓰는 연결은 네트워크의 공격자가 해독할 수 있습니다.
      이 결과는 실제로 연결해 확인한 것으로, 브로커 설정에는 나타나지 않습니다.
    fix: 이 리스너에서 TLS 1.2와 1.3 그리고 최신 암호 스위트만 허용합니다.
  broker-down:
    title: 브로커가 다운되었습니다
    why: >-
      이 브로커에 복제본이 있는 파티션은 복제본이 하나 부족한 상태이며, 장애가 한 번 더 나면
      오프라인이 되거나 acks=all 쓰기가 막힐 수 있습니다. 영구히 제거한 브로커도 복제본을 옮기고
      등록을 해제할 때까지는 계속 집계됩니다.
    fix: 브로커를 재시작합니다. 영구히 제거한 브로커라면 등록을 해제합니다.
  consumer-group-abandoned:
    title: 컨슈머 그룹에 읽지 않은 메시지가 있지만 멤버가 없습니다
    why: >-
      그룹의 컨슈머가 모두 내려갔거나, 더는 쓰지 않는 그룹이라 오프셋을 삭제해도 되는 경우입니다.
      주기적으로 실행되는 작업도 실행 사이에는 이렇게 보입니다.
    fix: 그룹의 컨슈머를 재시작합니다.
  consumer-group-behind:
    title: 컨슈머 그룹이 처리 속도를 따라가지 못합니다
    why: >-
      그룹이 읽기 전에 보존 기간이 지나면 메시지가 오류 없이 삭제됩니다. 그전까지 후속 시스템은
      모두 오래된 데이터로 동작합니다.
    fix: 밀린 파티션을 찾아 해당 컨슈머를 고치거나 컨슈머를 늘립니다.
  consumer-group-losing-records:
    title: 컨슈머 그룹이 읽기 전에 메시지가 곧 삭제됩니다
    why: >-
      Kafka는 메시지를 읽었는지와 관계없이 보존 기간과 크기에 따라 삭제합니다. 이 그룹은 이미
      앞부분이 삭제되고 있는 로그의 맨 앞을 읽고 있어, 오류 없이 메시지를 잃게 됩니다.
    fix: 그룹이 따라잡을 때까지 메시지를 더 오래 보관하고 컨슈머를 고칩니다.
  controller-not-voting:
    title: 컨트롤러가 투표권 없는 observer입니다
    why: >-
      동적 쿼럼에서 새 컨트롤러는 voter로 추가할 때까지 observer로 남습니다. 컨트롤러 세 대 중 한
      대만 voter라면, 그 한 대를 잃는 순간 클러스터가 멈춥니다.
    fix: 해당 서버에서 컨트롤러의 설정 파일을 사용해 voter로 추가합니다.
  disk-nearly-full:
    title: 디스크가 거의 찼습니다
    why: >-
      디스크가 가득 차면 로그 디렉터리와 그 안의 모든 복제본이 오프라인이 됩니다. 토픽과 보존
      기간이 같은 다른 브로커도 대개 곧 같은 상태가 됩니다.
    fix: 디스크를 늘리거나 복제본을 옮기거나 가장 큰 토픽의 보존 기간을 줄입니다.
  dynamic-config-shadows-static:
    title: 동적 설정이 브로커의 설정 파일을 덮어씁니다
    why: >-
      kafka-configs로 바꾼 설정은 재시작한 뒤에도 파일보다 우선합니다. 파일에 적힌 값은 실제 값과
      다르고, 파일을 고쳐도 효과가 없습니다.
    fix: 브로커가 실제로 사용하는 값을 설정 파일에 반영합니다.
  leaders-not-preferred:
    title: 파티션 리더가 선호 브로커(preferred leader)에 있지 않습니다
    why: >-
      브로커를 재시작하면 리더는 다른 브로커로 옮겨 가고, 선호 리더 선출이 실행되어야 돌아옵니다.
      auto.leader.rebalance.enable이 false가 아니라면 Kafka가 몇 분마다 알아서 되돌립니다.
      그전까지는 일부 브로커에 부하가 몰리고, 그 브로커를 잃으면 더 많은 파티션이 영향을 받습니다.
    fix: 선호 리더 선출을 실행합니다.
  log-directory-offline:
    title: 로그 디렉터리가 오프라인입니다
    why: >-
      I/O 오류가 나면 브로커는 해당 로그 디렉터리만 사용을 멈추고 나머지로 계속 동작하므로
      겉으로는 정상으로 보입니다. 이 디렉터리에 복제본이 있는 파티션은 복제본이 하나 부족하고,
      다른 복제본이 없는 파티션은 오프라인입니다.
    fix: 로그에서 KafkaStorageException을 찾아 디스크를 고치고 재시작합니다.
  metadata-version-behind:
    title: 메타데이터 버전이 노드가 지원하는 버전보다 낮습니다
    why: >-
      업그레이드한 뒤 metadata.version을 올려야 ELR(eligible leader replicas)이나 새 그룹 프로토콜
      같은 기능이 활성화됩니다. 버전이 너무 낮으면 다음 업그레이드도 할 수 없습니다.
    fix: 이전 버전으로 되돌릴 일이 없으면 업그레이드를 확정합니다.
  no-active-controller:
    title: 응답하는 컨트롤러가 없어 리더를 선출할 수 없습니다
    why: >-
      voter의 과반수가 없으면 컨트롤러 쿼럼에 리더가 없습니다. 리더를 잃은 파티션은 오프라인으로
      남고, 살아 있는 브로커와 ISR 목록도 갱신되지 않아 이미 내려간 브로커가 그대로 표시됩니다.
    fix: 내려간 컨트롤러를 시작해 voter의 과반수를 회복합니다.
  partition-unhealthy:
    title: 파티션이 오프라인이거나 ISR이 부족합니다
    why: >-
      리더가 없는 파티션은 읽을 수도 쓸 수도 없습니다. ISR이 min.insync.replicas보다 적은 파티션은
      acks=all 쓰기를 거부합니다. 복제본 하나가 뒤처져 있으면 다음 장애 때 이런 상태가 될 수
      있습니다. 재시작할 때처럼 몇 초 안에 사라지는 문제는 보고하지 않습니다.
    fix: 빠진 복제본이 있는 브로커를 복구합니다.
  quorum-voter-behind:
    title: voter 하나가 쿼럼을 따라가지 못합니다
    why: >-
      내려갔거나 크게 뒤처진 voter는 장애 대비에 도움이 되지 않습니다. voter가 세 대인 쿼럼에서 한
      대를 더 잃으면 과반수가 깨져 리더를 선출하거나 토픽과 ACL을 변경할 수 없습니다.
    fix: 컨트롤러를 재시작합니다. 실행 중이라면 로그에서 원인을 확인합니다.
  record-from-the-future:
    title: 타임스탬프가 미래인 메시지가 있습니다
    why: >-
      Kafka는 세그먼트의 가장 늦은 타임스탬프가 보존 기간을 지나야 세그먼트를 삭제하며, 앞선
      세그먼트보다 먼저 삭제하지 않습니다. 따라서 미래의 메시지 하나가 이후의 메시지를 모두 붙들어
      두어 디스크가 가득 찹니다.
    fix: 프로듀서의 시계나 시간 단위를 고치고 이 메시지가 사라질 때까지 크기로 제한합니다.
  replicas-unevenly-spread:
    title: 복제본이 브로커에 고르게 분산되어 있지 않습니다
    why: >-
      Kafka는 이미 배치한 복제본을 스스로 옮기지 않습니다. 새 브로커는 비어 있고, 기존 브로커의
      부하와 디스크 사용량은 줄지 않습니다.
    fix: kafka-reassign-partitions.sh나 Cruise Control로 복제본을 옮깁니다.
  replication-throttle-left:
    title: 파티션 재할당 때 건 복제 속도 제한이 남아 있습니다
    why: >-
      kafka-reassign-partitions.sh는 재할당이 끝난 뒤 --verify로 실행해야만 속도 제한을
      해제합니다. 그전까지는 내려갔던 복제본이 제한된 속도로만 따라잡거나 영영 따라잡지 못합니다.
    fix: 복제 속도 제한을 해제합니다.
  retention-exceeds-capacity:
    title: 보존 설정이 허용하는 데이터가 디스크 용량보다 많습니다
    why: >-
      retention.bytes는 파티션마다 적용됩니다. 모든 파티션이 쓸 수 있는 양의 합계가 디스크보다
      크면, 데이터가 삭제되기 전에 디스크가 가득 차서 로그 디렉터리가 오프라인이 됩니다.
    fix: 디스크를 늘리거나 브로커를 추가하거나 큰 토픽의 retention.bytes를 줄입니다.
  combined-mode:
    title: 한 노드가 브로커와 컨트롤러를 겸합니다
    why: >-
      combined 모드에서는 컨트롤러가 브로커와 힙, 디스크를 함께 쓰고, 따로 재시작하거나 확장할 수
      없습니다. Kafka 문서도 중요한 환경에서는 combined 모드를 쓰지 말라고 권고합니다.
    fix: 브로커와 별도로 전용 컨트롤러를 세 대 운영합니다.
  quorum-source-conflict:
    title: 쿼럼 설정이 서로 충돌하거나 이 버전에 없습니다
    why: >-
      정적 쿼럼은 controller.quorum.voters에 voter를 나열하고, 동적 쿼럼은
      controller.quorum.bootstrap.servers를 사용합니다. 둘 다 설정하면 스토리지를 포맷한 방식에
      따라 하나만 적용되고, 나머지 하나는 혼란만 줍니다.
    fix: 이 버전이 지원하고 스토리지를 포맷한 방식에 맞는 설정 하나만 씁니다.
  zk-migration-left-on:
    title: ZooKeeper 마이그레이션 모드가 아직 켜져 있습니다
    why: >-
      마이그레이션 중에는 되돌릴 수 있도록 컨트롤러가 모든 변경을 ZooKeeper에도 기록합니다. 이
      설정을 켜 둔 채로는 클러스터가 계속 ZooKeeper에 의존합니다. Kafka 4.0에서는 설정 자체가
      없어졌습니다.
    fix: 마이그레이션을 완료합니다. 완료한 뒤에는 ZooKeeper로 되돌릴 수 없습니다.
  disruption-budget-missing:
    title: 노드를 drain하면 브로커 여러 대가 한꺼번에 멈출 수 있습니다
    why: >-
      클러스터 업그레이드나 오토스케일러는 노드를 여러 대씩 drain합니다. 한 번에 한 대로 제한하지
      않으면 같은 파티션의 복제본 두 개가 함께 내려가 acks=all 쓰기가 실패하고, 컨트롤러 쿼럼이
      과반수를 잃을 수 있습니다.
    fix: PodDisruptionBudget으로 파드가 한 번에 하나씩만 내려가게 합니다.
  env-reference-unresolved:
    title: 환경 변수에 Kubernetes가 치환하지 않는 참조가 있습니다
    why: >-
      Kubernetes는 목록에서 앞에 나온 변수만 $(NAME)으로 치환합니다. ${NAME} 같은 나머지는 글자
      그대로 남으므로, Kafka는 PLAINTEXT://${POD_NAME}.kafka:9092 같은 주소를 해석하지 못해
      종료됩니다.
    fix: 참조하는 변수를 목록에서 먼저 정의하고 둥근 괄호로 참조합니다.
  helm-values-ignored:
    title: Helm 차트가 읽지 않는 값이 있습니다
    why: >-
      bitnami/kafka 차트는 24 버전에서 거의 모든 값의 이름을 바꿨고, 32 버전에서 ZooKeeper 관련
      값을 없앴습니다. Helm은 아무도 읽지 않는 값이 있어도 오류를 내지 않으므로, 브로커 수,
      리스너, 비밀번호, 스토리지에는 차트의 기본값이 쓰입니다.
  kafka-not-statefulset:
    title: Deployment로는 Kafka 파드를 교체할 수 없습니다
    why: >-
      브로커의 ID, 주소, 볼륨은 파드가 바뀌어도 유지되어야 하며, 이를 보장하는 것은
      StatefulSet뿐입니다. 파드가 하나이고 볼륨이 있으면 기본 롤링 업데이트가 끝나지 않습니다. 새
      파드가 볼륨을 넘겨받거나 이전 파드의 로그 디렉터리 잠금이 풀리기를 계속 기다리기 때문입니다.
    fix: 브로커를 volumeClaimTemplates가 있는 StatefulSet으로 실행합니다.
  kraft-startup-deadlock:
    title: 컨트롤러 쿼럼의 파드가 서로를 기다립니다
    why: >-
      Kafka 3.5부터 combined 모드 노드는 컨트롤러가 선출된 뒤에야 클라이언트 포트를 열며, 선출에는
      voter의 과반수가 필요합니다. 이 파드가 ready 상태가 되어야만 다른 voter가 시작되거나 그
      주소를 찾을 수 있다면 컨트롤러는 영영 선출되지 않습니다.
    fix: 모든 파드를 동시에 시작하고 ready 상태가 되기 전에도 주소를 공개합니다.
  log-dir-is-volume-root:
    title: 새 볼륨에서 Kafka가 시작하지 못할 수 있습니다
    why: >-
      새 ext4 파일 시스템에는 lost+found 폴더가 있습니다. Kafka는 로그 디렉터리의 모든 폴더를
      파티션으로 보기 때문에, TOPIC-NUMBER 형식이 아닌 이 폴더를 만나면 종료됩니다.
    fix: 데이터를 볼륨의 최상위에서 하위 폴더로 옮깁니다.
  related-service-misconfigured:
    title: 브로커 옆의 서비스가 설정대로 동작하지 않습니다
    why: >-
      프로그램마다 읽는 변수와 파일이 정해져 있고, 나머지는 경고 없이 무시합니다. 그러면 UI에 클러스터가
      보이지 않거나, 파일에 적힌 듯한 로그인 없이 접속하거나, 리스너가 없는 포트에 접속합니다.
    fix: 이 프로그램이 읽는 방식으로 설정합니다.
  pod-name-unresolvable:
    title: 파드가 서로의 이름을 찾을 수 없습니다
    why: >-
      Kubernetes는 serviceName이 그 파드를 선택하는 헤드리스 서비스의 이름일 때만 StatefulSet의 파드에
      kafka-0.kafka 같은 고유한 이름을 줍니다. 그렇지 않으면 이 이름을 쓰는 컨트롤러와 브로커가 서로를 찾지
      못합니다.
    fix: serviceName에 파드를 선택하는 헤드리스 서비스(clusterIP None)의 이름을 적습니다.
  pods-not-spread:
    title: Kafka 파드 여러 개가 한 노드에서 실행될 수 있습니다
    why: >-
      Kubernetes는 파드를 되도록 분산할 뿐이며, 노드가 가득 찼거나 교체되는 중이면 한곳에
      몰아넣습니다. 한 노드에 있는 브로커 두 대는 함께 내려갑니다. 파티션은 복제본 세 개 중 두
      개를 한꺼번에 잃고, voter가 세 대인 쿼럼은 과반수를 잃습니다. Strimzi는 분산 제약을 자동으로
      추가하지 않습니다.
    fix: topologySpreadConstraints로 파드를 서로 다른 노드에 배치합니다.
  strimzi-api-outdated:
    title: 새 Strimzi 릴리스는 이 API 버전을 지원하지 않습니다
    why: >-
      그 릴리스로 업그레이드하면 Kubernetes가 이 파일을 거부하므로, 더는 이 파일로 클러스터를
      변경할 수 없습니다.
  strimzi-api-removed:
    title: Strimzi가 이 API 버전이나 필드를 더 이상 지원하지 않습니다
    why: >-
      Kubernetes는 오퍼레이터의 CRD가 제공하지 않는 버전의 리소스를 거부합니다. 해당 버전에 없는
      필드도 거부되며, 클라이언트가 엄격하게 검증하지 않으면 경고 없이 제거됩니다.
  strimzi-field-misplaced:
    title: Strimzi 리소스의 필드 위치가 잘못되었습니다
    why: >-
      Kubernetes는 리소스 정의에 없는 위치의 필드를 버립니다. kubectl은 오류를 표시하지만 Helm과
      Argo CD는 오류 없이 나머지만 적용하므로, 클러스터가 기본값으로 실행됩니다.
  strimzi-forbidden-config:
    title: Strimzi가 spec.kafka.config의 설정을 무시합니다
    why: >-
      오퍼레이터는 리스너, TLS, 인증, 권한, 노드 ID, 디렉터리를 다른 필드로 설정하고 여기에 적은
      값은 버립니다. 이 사실은 오퍼레이터 로그에만 남으므로, 매니페스트로는 보호된 것처럼 보이는
      클러스터가 실제로는 열려 있을 수 있습니다.
  strimzi-resource-refused:
    title: Strimzi 오퍼레이터가 리소스를 거부합니다
    why: >-
      kubectl apply는 성공하고 리소스의 status에만 NotReady가 표시됩니다. 새 클러스터는 만들어지지
      않고, 기존 클러스터는 이전 설정으로 계속 실행되며 이후의 변경도 적용되지 않습니다.
  strimzi-resource-without-effect:
    title: Strimzi 오퍼레이터가 리소스를 적용하지 않습니다
    why: >-
      노드 풀, 토픽, 사용자는 strimzi.io/cluster 레이블로 클러스터에 연결되며, 종류마다 담당하는
      오퍼레이터 구성 요소가 필요합니다. 없으면 Kubernetes에 리소스만 저장되고 아무 일도 일어나지
      않습니다. 토픽이 생기지 않거나 사용자에게 비밀번호가 없습니다.
  strimzi-warning:
    title: Strimzi 오퍼레이터가 리소스에 대해 경고합니다
    why: >-
      오퍼레이터는 리소스를 적용하지만 status에 Warning 조건을 남깁니다. 끝내지 않은 업그레이드나
      앞으로 없어질 기능을 알리는 내용인데, 여기를 확인하는 사람은 드뭅니다.
  volume-deleted-with-cluster:
    title: 리소스를 삭제하면 데이터도 삭제됩니다
    why: >-
      kubectl 명령을 잘못 입력하거나, 파일을 옮겨 Argo CD나 Flux가 리소스를 정리하거나,
      네임스페이스를 비우면 리소스가 삭제됩니다. deleteClaim을 켜지 않으면 볼륨이 남아, 같은
      이름으로 클러스터를 다시 만들 때 그대로 이어서 쓸 수 있습니다.
    fix: 볼륨을 남겨 두고 클러스터를 완전히 없앨 때만 직접 삭제합니다.
  advertised-listener-unusable:
    title: advertised.listeners의 주소로는 클라이언트가 접속할 수 없습니다
    why: >-
      클라이언트는 bootstrap 주소에서 클러스터 메타데이터만 받고, 그다음부터는
      advertised.listeners에 설정된 주소로 접속합니다. 이 주소가 localhost이거나 포트가 틀리면 첫
      연결은 성공해도 이후 요청이 모두 실패합니다.
    fix: 클라이언트와 다른 브로커가 접속할 수 있는 이름과 포트로 바꿉니다.
  broker-port-exposed:
    title: 브로커 포트가 호스트의 모든 주소에 공개되어 있습니다
    why: >-
      주소 없이 포트를 공개하면 Docker는 공인 IP를 포함한 호스트의 모든 주소에서 연결을 받으며,
      직접 추가한 방화벽 규칙도 우회합니다. 호스트 네트워크(`network_mode: host`)에서는 주소가 없는
      리스너가 모두 같은 방식으로 열립니다. TLS와 인증이 없으면 브로커를 보호하는 장치가 전혀
      없습니다.
    fix: 포트를 루프백이나 사설 주소에만 공개하거나 방화벽으로 제한합니다.
  client-cannot-connect:
    title: 서비스의 bootstrap 주소로는 브로커에 접속할 수 없습니다
    why: >-
      컨테이너 안에서 localhost는 그 컨테이너 자신입니다. 다른 컨테이너에는 호스트에 공개한 포트가
      아니라 서비스 이름과 컨테이너 내부 포트로 접속해야 합니다. 연결된 리스너는 이후에 사용할
      주소를 클라이언트에 알려 주므로, 그 주소도 클라이언트 컨테이너에서 접속할 수 있어야 합니다.
    fix: 컨테이너용 리스너의 주소와 그 리스너에 맞는 프로토콜로 접속합니다.
  control-port-exposed:
    title: 다른 서버에서 관리용 포트에 접속할 수 있습니다
    why: >-
      ZooKeeper나 컨트롤러에 쓸 수 있으면 브로커의 ACL을 우회할 수 있습니다. Kafka Connect는
      전달받은 커넥터를 무엇이든 실행하고, 웹 콘솔과 프록시는 모든 요청을 자신의 권한으로
      처리합니다. 모두 기본 설정에서는 로그인을 요구하지 않습니다.
    fix: 포트를 루프백이나 사설 주소에만 공개하거나 방화벽으로 제한합니다.
  inter-broker-listener-invalid:
    title: 브로커 간 리스너가 동작하지 않습니다
    why: >-
      브로커는 advertised listener 중에서 이름으로 브로커 간 리스너를 찾습니다. 해당 리스너가
      없거나 이름과 프로토콜을 둘 다 설정하면 브로커가 시작하다가 종료됩니다. 이름을 설정하지
      않으면 프로토콜과 이름이 같은 리스너를 사용합니다. 그 리스너의 프로토콜이 다르면 브로커가
      서로 복제할 수 없습니다.
    fix: advertised listener 하나를 골라 이름만으로 지정합니다.
  listener-map-invalid:
    title: 리스너 설정이 잘못되어 Kafka가 시작하지 못합니다
    why: >-
      Kafka는 시작할 때 리스너의 이름, 포트, 프로토콜을 검사하고 서로 모순되면 종료합니다. 노드는
      클러스터에 참여하지 못하며, 롤링 재시작 중이라면 브로커가 차례로 내려갑니다.
    fix: 리스너마다 고유한 이름과 포트를 주고 모든 이름에 보안 프로토콜을 지정합니다.
  operator-port-open:
    title: 관리용 포트가 인증을 요구하지 않습니다
    why: >-
      JMX 포트가 열려 있으면 브로커 안에서 코드를 실행할 수 있고, ZooKeeper 포트가 열려 있으면
      ACL, 인증 정보, 브로커 목록을 바꿀 수 있습니다. 이 진단을 실행한 서버에서 실제로 해당 포트에
      접속할 수 있었습니다.
    fix: 포트를 루프백에만 열거나 방화벽으로 막거나 인증을 요구하게 합니다.
  ports-ignored-on-host-network:
    title: 호스트 네트워크를 쓰는 컨테이너의 ports 설정은 무시됩니다
    why: >-
      호스트 네트워크에서는 Kafka가 서버의 리스너 포트를 직접 사용하므로 Docker가 포트 매핑을
      무시합니다. Docker Desktop에서는 그 서버가 가상 머신이므로, Mac이나 Windows에서
      localhost로는 접속할 수 없습니다.
    fix: network_mode를 제거해 포트를 공개하거나 ports를 제거합니다.
  published-port-mismatch:
    title: 공개한 포트에서 수신 대기하는 프로세스가 없습니다
    why: >-
      Docker는 컨테이너 안에서 사용하지 않는 포트도 공개합니다. 호스트로 들어온 연결은
      받아들여졌다가 바로 끊기므로, 이 포트를 쓰는 클라이언트는 접속할 수 없습니다.
    fix: 공개한 포트를 실제 리스너 포트에 연결하거나 제거합니다.
  security-group-open:
    title: 방화벽이 브로커를 모든 주소에 열어 둡니다
    why: >-
      클러스터가 프라이빗이어도 피어링, VPN, 트랜짓 게이트웨이로 VPC에 연결된 모든 네트워크에서
      브로커에 접속할 수 있습니다. 2181과 2182 포트는 MSK의 ZooKeeper로, 기본적으로 인증 없이
      메타데이터를 변경할 수 있습니다.
    fix: 클라이언트의 보안 그룹이나 주소 범위만 허용합니다.
  alert-ineffective:
    title: 알림이 문제를 놓치거나 계속 울립니다
    why: >-
      울리지 않는 알림은 문제가 없다고 착각하게 만듭니다. 오프라인 파티션 수는 활성 컨트롤러만
      보고하므로, 최댓값(Maximum)을 0과 비교해야 합니다.
    fix: 모든 브로커 중 최악의 값을 정상일 때는 넘지 않는 임계값과 비교합니다.
  alert-metric-not-emitted:
    title: 알림이 수집되지 않는 메트릭을 사용합니다
    why: >-
      CloudWatch와 Prometheus에서는 어떤 메트릭, 차원, 레이블로든 알림을 만들 수 있습니다. 정확히
      그 조합으로 수집되는 값이 없으면 장애 중에도 알림이 울리지 않습니다.
    fix: 클러스터가 실제로 보고하는 메트릭과 차원이나 레이블을 사용합니다.
  alert-missing-consumer-lag:
    title: 컨슈머 랙(consumer lag) 알림이 없습니다
    why: >-
      멈춘 컨슈머는 오류를 내지 않습니다. 랙이 계속 쌓이다가, 읽지 않은 메시지가 보존 기간이 지나
      삭제됩니다.
    fix: 컨슈머 그룹별 랙에 알림을 추가합니다.
  alert-missing-offline-partitions:
    title: 오프라인 파티션 알림이 없습니다
    why: >-
      오프라인 파티션은 읽을 수도 쓸 수도 없습니다. 클라이언트는 몇 분 동안 재시도한 뒤에야 오류를
      낼 수 있으므로, 알림이 장애를 가장 빨리 알 수 있는 방법입니다.
    fix: 오프라인 파티션 수(OfflinePartitionsCount)가 0보다 크면 알리게 합니다.
  alert-missing-recommended:
    title: 흔한 장애 전조에 대한 알림이 빠져 있습니다
    why: >-
      디스크 포화, 활성 컨트롤러 부재, CPU 과부하는 파티션이 오프라인이 되기 훨씬 전에 나타납니다.
      미리 알림을 받으면 대응할 시간이 있습니다.
    fix: 빠진 항목마다 알림을 추가합니다.
  alert-missing-under-replicated:
    title: 복제가 부족한(under-replicated) 파티션에 대한 알림이 없습니다
    why: >-
      복제본을 하나 잃은 파티션은 계속 동작하지만, 장애가 한 번 더 나면 오프라인이 되거나 메시지를
      잃을 수 있습니다. 브로커 문제는 대부분 복제 부족으로 가장 먼저 나타납니다.
    fix: UnderReplicatedPartitions가 0보다 크면 알리게 합니다.
  alert-without-action:
    title: 알람이 울려도 아무에게도 전달되지 않습니다
    why: >-
      액션이 없거나 actions_enabled = false인 알람은 CloudWatch 콘솔에서만 볼 수 있습니다.
      Alertmanager는 이름만 있는 리시버(receiver)로 가는 알림을 버립니다.
    fix: >-
      CloudWatch에서는 당직자가 받는 SNS 토픽으로 알람을 보내고 액션을 활성화합니다. Alertmanager에서는
      리시버에 pagerduty_configs나 email_configs 같은 전달 방법을 추가합니다.
  broker-logs-not-retained:
    title: 브로커 로그가 남지 않거나 디스크를 가득 채울 수 있습니다
    why: >-
      장애 원인을 조사하려면 브로커 로그가 필요합니다. Docker의 json-file 드라이버는 기본적으로
      크기 제한이 없고, none 드라이버는 로그를 버리며, MSK는 저장할 곳을 설정해야만 로그를
      남깁니다.
    fix: 로그를 보관하되 크기를 제한하거나 CloudWatch나 S3 같은 곳으로 보냅니다.
  controllers-not-scraped:
    title: 브로커의 메트릭만 수집하고 컨트롤러는 수집하지 않습니다
    why: >-
      KRaft에서는 오프라인 파티션과 활성 컨트롤러에 관한 메트릭을 컨트롤러만 보고합니다. 브로커만
      수집하면 이 메트릭을 쓰는 알림은 절대 울리지 않습니다.
    fix: 컨트롤러의 메트릭도 브로커와 같은 방식으로 수집합니다.
  jmx-remote-open:
    title: 원격 JMX에 인증이 없습니다
    why: >-
      JMX 포트를 설정하면 Kafka 스크립트가 그 포트의 인증과 TLS를 끕니다. 포트에 접속할 수 있으면
      누구나 브로커의 Java 프로세스에 코드를 올려 실행할 수 있습니다.
    fix: JMX 포트를 컨테이너 네트워크 안에만 두거나 비밀번호와 TLS를 요구합니다.
  debug-port-open:
    title: 다른 서버의 디버거가 Java에 접속할 수 있습니다
    why: >-
      Java 디버깅 프로토콜에는 비밀번호도 암호화도 없습니다. 포트에 접속할 수 있으면 누구나 브로커의
      메모리에서 비밀번호를 읽고 컨테이너에서 프로그램을 실행할 수 있습니다.
    fix: 디버깅 옵션을 제거합니다.
  connect-plugins-not-found:
    title: Kafka Connect가 커넥터를 찾지 못합니다
    why: >-
      워커는 플러그인 경로에 있는 폴더의 커넥터만 불러옵니다. 나머지가 없어도 시작은 되지만, 그
      커넥터를 만들려고 하면 "Failed to find any class that implements Connector"라며 거부합니다.
    fix: >-
      커넥터를 플러그인 경로 안의 폴더에 마운트하거나, 커넥터의 상위 폴더를 CONNECT_PLUGIN_PATH에
      추가합니다.
  jmx-port-unusable:
    title: Docker 밖의 JMX 클라이언트가 공개되지 않은 포트로 안내됩니다
    why: >-
      JMX 포트는 메트릭이 있는 호스트와 포트만 알려 줍니다. Kafka 3.4 이전에는 그 두 번째 포트가
      기본적으로 임의의 번호이고, 이후에는 Docker가 어떤 번호로 공개하든 컨테이너 안의 번호입니다.
    fix: >-
      JMX 포트를 같은 번호로 공개하고, KAFKA_JMX_OPTS에서 com.sun.management.jmxremote.rmi.port를 그
      번호로, java.rmi.server.hostname을 서버 이름으로 설정합니다.
  metrics-not-scraped:
    title: Prometheus가 익스포터의 메트릭을 수집하지 않습니다
    why: >-
      익스포터는 요청에 응답만 합니다. Prometheus에 이 익스포터를 수집하는 작업(job)이 없으면 메트릭이
      저장되지 않고, 장애가 나도 알림이 울리지 않습니다.
    fix: Prometheus의 scrape_configs에 있는 작업에 익스포터를 대상(target)으로 추가합니다.
  no-metrics-pipeline:
    title: 클러스터의 메트릭을 수집하지 않습니다
    why: >-
      복제본을 하나 잃은 파티션은 다음 복제본을 잃을 때까지 정상으로 보입니다. 메트릭이 없으면
      서비스가 중단된 뒤에야 문제를 알게 됩니다.
    fix: danielqsj/kafka-exporter 같은 익스포터를 별도 컨테이너로 실행합니다.
  scrape-target-without-metrics:
    title: Prometheus가 메트릭이 없는 포트를 수집합니다
    why: >-
      Kafka는 메트릭을 JMX로 제공하는데, Prometheus는 JMX를 읽지 못합니다. 이 포트에서 응답하는 익스포터가
      없으면 대상은 계속 다운 상태이고, 그 메트릭을 쓰는 알림은 절대 울리지 않습니다.
    fix: >-
      익스포터가 응답하는 포트를 수집합니다. JMX 익스포터는 브로커 안에서 Java 에이전트로 실행할 수
      있습니다.
  msk-broker-count-invalid:
    title: MSK가 서브넷 수나 서브넷별 브로커 수를 받아들이지 않습니다
    why: >-
      MSK는 가용 영역 두 개 또는 세 개의 서브넷을 요구하고, 서브넷마다 같은 수의 브로커를 실행합니다.
      그렇지 않으면 클러스터를 만들거나 확장할 수 없습니다.
    fix: 가용 영역 두세 개에 서브넷을 두고 브로커를 같은 수로 나눕니다.
  msk-burstable-instance:
    title: MSK 브로커가 버스트 가능 인스턴스를 사용합니다
    why: >-
      버스트 가능 인스턴스는 CPU의 5분의 1만 보장하고 나머지는 크레딧으로 충당합니다. 크레딧이
      떨어지면 브로커가 뒤처져 ISR에서 빠지고, 그 부하는 같은 크기의 다른 브로커로 옮겨 갑니다.
    fix: kafka.m5.large처럼 CPU 크레딧이 없는 브로커 유형을 사용합니다.
  msk-cluster-name-invalid:
    title: Amazon MSK에서 쓸 수 없는 클러스터나 구성의 이름입니다
    why: >-
      Terraform plan은 어떤 이름이든 통과시킵니다. 하지만 클러스터를 만들 때 Amazon MSK가 "The
      parameter value contains one or more characters that are not valid" 오류로 거부합니다.
    fix: MSK가 허용하는 문자로 이름을 바꿉니다.
  msk-config-revision-pinned:
    title: 바뀐 MSK 설정이 클러스터에 적용되지 않습니다
    why: >-
      aws_msk_configuration을 바꿀 때마다 새 리비전이 생깁니다. 클러스터에 리비전 번호를 직접 적어 두면
      계속 예전 리비전을 쓰므로, 설정을 바꿔도 브로커에는 아무 변화가 없습니다.
    fix: 번호 대신 설정 리소스의 최신 리비전을 참조합니다.
  msk-config-key-unsupported:
    title: MSK가 허용하지 않는 설정입니다
    why: >-
      MSK는 정해진 설정만 받으며 일부는 값의 범위도 제한합니다. 그 밖의 설정이나 값이 하나라도
      있으면 CreateConfiguration이 실패해 다른 변경도 적용되지 않습니다. 허용 목록은 계속
      늘어나며, 판단에 쓴 목록의 날짜는 메시지에 표시됩니다.
    fix: MSK가 받지 않는 설정을 빼고 나머지는 허용 범위에 맞춥니다.
  msk-connector-unguarded:
    title: MSK 커넥터에 암호화나 로그가 없습니다
    why: >-
      커넥터는 토픽 전체를 읽거나 씁니다. TLS가 없으면 네트워크에서 메시지를 읽을 수 있고, 로그가
      없으면 장애 원인을 찾을 수 없습니다.
    fix: 클러스터의 TLS 주소로 접속하고 워커 로그를 CloudWatch나 S3로 보냅니다.
  msk-express-conflict:
    title: MSK Express가 지원하지 않는 구성입니다
    why: >-
      Express 브로커는 가용 영역 세 곳에서 복제 계수 3, 최소 ISR 2, AWS가 관리하는 스토리지로
      실행됩니다. 다른 값을 지정하면 클러스터를 만들지 못하거나 값이 무시됩니다.
    fix: 복제와 스토리지는 MSK에 맡기고 브로커를 서브넷 세 곳에 같은 수로 둡니다.
  msk-iam-not-used:
    title: MSK 클라이언트가 IAM으로 로그인하지 않습니다
    why: >-
      IAM을 쓰면 클라이언트의 역할이 곧 신원이자 권한이며 인증 정보도 자동으로 교체됩니다. IAM을
      지원하지 않는 클라이언트에는 SCRAM을 쓸 수 있지만, 비밀번호는 직접 바꿀 때까지 계속
      유효합니다.
    fix: 기존 로그인 방식을 유지한 채 IAM을 켜고 클라이언트를 하나씩 옮깁니다.
  msk-iam-policy-wildcard:
    title: IAM 정책이 액션, 리소스, principal에 와일드카드를 사용합니다
    why: >-
      이 권한을 가진 클라이언트는 토픽을 삭제하고, 다른 서비스의 메시지를 읽고, 클러스터 설정을
      바꿀 수 있습니다. IAM 권한은 토픽과 그룹 단위로 제한할 수 있습니다. 클라이언트에는
      클러스터에 대한 Connect와 자신의 토픽에 대한 ReadData나 WriteData만 있으면 됩니다.
    fix: 필요한 액션·토픽·그룹과 이를 사용할 역할만 이름으로 지정합니다.
  msk-implicit-default-config:
    title: 클러스터가 MSK의 안전하지 않은 기본값을 사용합니다
    why: >-
      MSK의 기본값은 Kafka와 다릅니다. unclean.leader.election.enable=true이므로 장애가 나면
      동기화되지 않은 복제본이 리더가 되어, 성공으로 응답한 메시지가 유실될 수 있습니다.
      allow.everyone.if.no.acl.found=true이므로 SCRAM이나 TLS 클라이언트는 ACL이 없는 토픽을 모두
      쓸 수 있습니다.
    fix: 클러스터 전용 구성을 만들어 안전하지 않은 기본값을 바꿉니다.
  msk-monitoring-level-default:
    title: MSK의 기본 메트릭만 수집합니다
    why: >-
      DEFAULT 수준에는 복제가 부족한 파티션, 오프라인 파티션, 컨슈머 랙이 포함됩니다. 브로커가
      느린 원인을 알려 주는 메트릭(요청 핸들러 유휴율, 스로틀링, 볼륨 큐)을 보려면 CloudWatch
      요금이 드는 PER_BROKER나 Prometheus가 필요합니다.
    fix: 모니터링 수준을 PER_BROKER로 올리거나 Prometheus 오픈 모니터링을 켭니다.
  msk-partition-limit:
    title: 브로커의 파티션 수가 AWS 권장 한도를 넘습니다
    why: >-
      파티션이 너무 많으면 브로커가 재시작하고 따라잡는 데 오래 걸립니다. 클러스터가 과부하 상태면
      MSK가 구성, Kafka 버전, 브로커 크기의 변경을 거부할 수도 있습니다. 한도에는 리더와 팔로어
      복제본이 모두 포함됩니다.
    fix: 브로커를 더 큰 유형으로 바꾸거나 늘리거나 파티션을 줄입니다.
  msk-port-closed:
    title: 보안 그룹이 열어 둔 포트와 MSK가 사용하는 포트가 다릅니다
    why: >-
      Amazon MSK는 로그인 방식마다 포트가 다릅니다. TLS 없는 접속은 9092, TLS는 9094, SASL/SCRAM은
      9096, IAM은 9098입니다. 보안 그룹에서 열지 않은 포트로 접속하면 응답이 없어 타임아웃이
      발생합니다.
    fix: 쓰지 않는 포트 대신 로그인 방식에 맞는 포트를 엽니다.
  msk-public-access:
    title: 인터넷에서 MSK 브로커에 접속할 수 있습니다
    why: >-
      인증 정보 하나가 유출되거나 보안 그룹 하나가 열리면 모든 메시지가 노출될 수 있습니다. MSK는
      퍼블릭 액세스를 켜기 전에 인증과 TLS, SCRAM과 mTLS 클라이언트용 ACL을 요구하며, 없으면
      거부합니다.
    fix: 퍼블릭 액세스를 끕니다.
  msk-scram-secret-invalid:
    title: MSK의 SCRAM 인증에 쓸 수 없는 시크릿입니다
    why: >-
      MSK는 이름이 AmazonMSK_로 시작하고 고객 관리형 키로 암호화된 시크릿만 SCRAM 사용자로
      인정합니다. 그 밖의 시크릿은 연결이 거부되어 해당 사용자가 로그인할 수 없습니다.
      aws_msk_scram_secret_association은 클러스터의 시크릿 전체를 설정하므로, 여러 개가 있으면 마지막에
      적용된 것만 남습니다.
    fix: 이름과 암호화 키가 조건에 맞는 시크릿을 새로 만들어 클러스터에 연결합니다.
  msk-security-conflict:
    title: 암호화 없이 로그인을 켠 클러스터는 MSK에서 만들 수 없습니다
    why: >-
      MSK에서 IAM, SCRAM, TLS 인증을 쓰려면 브로커 사이의 통신을 암호화하고 클라이언트의 TLS 접속을
      허용해야 합니다. Terraform plan은 통과하지만 클러스터를 만들거나 바꿀 때 MSK가 거부합니다.
    fix: 로그인에 필요한 암호화를 켭니다.
  msk-serverless-conflict:
    title: MSK Serverless가 지원하지 않는 토픽 설정입니다
    why: >-
      MSK Serverless는 일부 토픽 설정만 지원하며 복제 계수는 항상 3입니다. 다른 설정이 있는 토픽은
      만들 수 없습니다.
    fix: 지원하는 설정만 쓰거나 이 토픽에는 프로비저닝 클러스터를 사용합니다.
  msk-storage-autoscaling-missing:
    title: MSK 브로커의 스토리지가 자동으로 늘어나지 않습니다
    why: >-
      디스크가 가득 찬 브로커는 멈춥니다. 디스크는 대개 같은 속도로 차기 때문에 모든 브로커가
      비슷한 시기에 멈춥니다. 스토리지는 클러스터를 운영하면서 늘릴 수 있지만, 오토 스케일링이
      없으면 운영자가 제때 알아차려야 합니다.
    fix: 스토리지 사용률에 따라 볼륨을 늘리는 Auto Scaling 정책을 추가합니다.
  auto-create-topics-enabled:
    title: 토픽이 자동으로 생성됩니다
    why: >-
      토픽 이름을 잘못 적으면 브로커 기본값으로 새 토픽이 생기고, 메시지는 받아야 할 컨슈머에
      도착하지 않습니다. 삭제한 토픽도 클라이언트가 요청하면 바로 다시 생깁니다.
    fix: 토픽 자동 생성을 끕니다.
  image-for-development:
    title: 개발용으로만 만들어진 이미지입니다
    why: >-
      명령 하나로 작은 Kafka를 띄우는 이미지입니다. 제작자도 운영 환경에는 권하지 않습니다. 힙과 캐시가
      작고, 한 프로그램의 장애가 같은 컨테이너의 나머지 프로그램까지 멈추게 할 수 있습니다.
    fix: Kafka는 apache/kafka나 confluentinc/cp-kafka로, 다른 프로그램은 각각의 컨테이너로 실행합니다.
  image-unmaintained:
    title: 더 이상 관리되지 않는 이미지입니다
    why: >-
      관리되지 않는 이미지에는 Kafka, Java, 운영체제의 보안 패치가 제공되지 않으며 새 Kafka 버전도
      나오지 않습니다.
    fix: 관리되는 이미지로 노드를 한 대씩 옮깁니다.
  image-unpinned:
    title: 이미지 버전이 고정되어 있지 않습니다
    why: >-
      태그에 버전이 없으면 이미지를 받을 때마다 다른 릴리스가 올 수 있습니다. 한 클러스터의
      브로커가 서로 다른 버전으로 실행되거나, 재시작이 되돌릴 수 없는 업그레이드로 이어질 수
      있습니다.
    fix: 실행 중인 버전이나 다이제스트를 태그에 명시합니다.
  data-on-windows:
    title: 브로커가 데이터를 Windows에 저장합니다
    why: >-
      Kafka는 아직 열려 있는 파일의 이름을 바꾸거나 파일을 삭제합니다. Windows는 이를 허용하지 않으므로
      브로커는 디렉터리에 문제가 있다고 보고 종료되며, 파일을 지울 때까지 다시 시작하지 못합니다.
    fix: 브로커를 Linux(WSL 2 또는 컨테이너)에서 실행합니다.
  dollar-sign-lost:
    title: Docker Compose가 비밀번호의 일부를 바꿉니다
    why: >-
      Compose는 모든 값에서 $name을 변수로 바꾸고, 그런 변수가 없으면 빈 문자열을 넣습니다. 경고만
      표시됩니다. 짧아진 비밀번호로는 키 저장소가 열리지 않거나 클라이언트가 로그인하지 못합니다.
    fix: 비밀번호에 있는 달러 기호를 $$로 적습니다.
  image-withdrawn:
    title: 더 이상 받을 수 없는 이미지입니다
    why: >-
      Bitnami는 2025년 9월에 모든 태그를 bitnamilegacy로 옮겼고, Debezium의 ZooKeeper에는 latest
      태그가 더 이상 없습니다. 이전 이름으로 받으면
      "manifest unknown"이나 "not found" 오류가 납니다. 이미지가 남아 있는 서버는 이미지를 지우거나
      컨테이너가 다른 서버에서 시작될 때까지 계속 동작합니다.
    fix: 같은 이미지를 새 위치에서 받습니다.
  jmx-port-for-every-tool:
    title: JMX_PORT 때문에 컨테이너에서 Kafka 도구가 실행되지 않습니다
    why: >-
      Kafka의 모든 스크립트는 JMX_PORT를 읽어 그 포트를 엽니다. 브로커 컨테이너에서는 브로커가
      이미 포트를 쓰고 있으므로, kafka-topics.sh 같은 도구와 헬스 체크가 "Port already in use"
      오류로 종료됩니다.
    fix: 브로커만 읽는 변수를 쓰거나 도구를 실행하기 전에 JMX_PORT를 해제합니다.
  kafka-version-unsupported:
    title: 패치가 더 이상 제공되지 않는 Kafka 버전입니다
    why: >-
      Apache Kafka는 최신 마이너 릴리스 세 개만 패치합니다. 이전 버전에서 발견된 보안 취약점과
      데이터 유실 버그는 그대로 남습니다.
    fix: 패치가 제공되는 버전으로 업그레이드합니다.
  kafka-version-vulnerable:
    title: 알려진 취약점이 있는 Kafka 릴리스입니다
    why: >-
      공개된 취약점은 수정 릴리스가 나온 직후부터 공격에 쓰입니다. 패치 릴리스에는 그 외에 큰
      변경이 없으며, 롤링 재시작으로 중단 없이 적용할 수 있습니다.
    fix: 취약점을 수정한 릴리스로 업그레이드합니다.
  latest-without-zookeeper:
    title: 이 이미지는 더 이상 ZooKeeper 모드를 지원하지 않습니다
    why: >-
      Kafka 4에서 ZooKeeper 모드가 없어졌으므로 process.roles가 없으면 컨테이너가 종료됩니다. latest
      태그도 Kafka 4로 바뀌었습니다. 이전 이미지가 남아 있는 서버는 새로 받을 때까지 계속 동작합니다.
    fix: ZooKeeper 모드를 지원하는 마지막 릴리스를 쓰면서 KRaft 전환을 준비합니다.
  memory-misconfigured:
    title: 힙 크기나 메모리 제한이 브로커에 맞지 않습니다
    why: >-
      Kafka는 힙이 쓰고 남은 메모리를 페이지 캐시로 활용해 읽기를 처리하며, Java는 힙 외에도 수백
      MiB를 사용합니다. 컨테이너 메모리 제한이 힙 크기와 비슷하면 브로커가 메모리 부족으로 강제
      종료됩니다. 힙이 너무 작으면 가비지 컬렉션이 끊이지 않습니다.
    fix: 힙은 1~6 GiB로 하고 컨테이너에는 그 두 배 이상의 메모리를 줍니다.
  no-deletion-protection:
    title: 클러스터에 삭제 방지 설정이 없습니다
    why: >-
      리소스 이름을 바꾸거나, 교체가 필요한 인수를 변경하거나, 스택을 삭제하면 클러스터가 통째로
      사라지고 빈 클러스터가 새로 생기거나 아예 없어집니다. 메시지를 복구할 백업은 없습니다.
    fix: 배포 과정에서 클러스터를 삭제할 수 없게 합니다.
  no-restart-or-healthcheck:
    title: 노드가 비정상 종료된 뒤 자동으로 재시작하지 않습니다
    why: >-
      Kafka가 메모리 부족으로 종료되거나 서버가 재부팅되면 직접 시작할 때까지 노드가 내려가
      있습니다. 그동안 복제본이 뒤처지고, 장애가 한 번 더 나면 파티션이 오프라인이 될 수 있습니다.
    fix: 컨테이너가 스스로 종료되면 Docker가 다시 시작하게 합니다.
  platform-not-recommended:
    title: 이 환경에 적합하지 않은 플랫폼입니다
    why: >-
      Docker Compose는 서버 한 대만 관리합니다. 여러 서버에서 각각 실행하더라도 서버에 장애가 났을
      때 브로커를 옮겨 주지 않습니다. Docker Swarm은 옮겨 주지만 소규모 클러스터에만 적합합니다.
    fix: 프로덕션에는 관리형 서비스나 Kubernetes의 Strimzi 또는 전용 서버를 씁니다.
  sample-config-unchanged:
    title: Kafka 배포판의 샘플 설정을 그대로 사용합니다
    why: >-
      샘플은 노트북에서 처음 실행해 보기 위한 설정입니다. 이 설정으로 서버를 시작하면 데이터를
      시스템이 비우는 디렉터리에 복제본 없이 저장하고, 모든 클라이언트의 접속을 받아들입니다.
      각각의 문제를 보려면 이 파일만 따로 검사하세요.
    fix: 서버를 시작하는 파일이면 새로 작성하고 아니면 검사 대상에서 제외합니다.
  segments-deleted-by-job:
    title: Kafka가 사용하는 파일을 다른 작업이 삭제합니다
    why: >-
      Kafka는 세그먼트를 모두 알고 있으며 계속 열어 둡니다. 세그먼트가 사라지면 아직 보존되어야 할
      레코드를 잃고, 브로커가 디렉터리 전체를 오프라인으로 처리하고 멈출 수 있습니다. Kafka가 파일을
      열어 두는 동안에는 디스크 공간도 확보되지 않습니다.
    fix: 그 작업을 없애고 log.retention.hours와 log.retention.bytes로 오래된 레코드를 삭제합니다.
  server-logs-unbounded:
    title: 브로커가 자신의 로그 파일을 삭제하지 않습니다
    why: >-
      Kafka 릴리스의 log4j.properties가 사용하는 DailyRollingFileAppender는 매시간 새 파일을
      만들고 지우지 않습니다. systemd나 셸이 Kafka의 출력을 보내는 파일도 정리되지 않습니다. 몇
      주나 몇 달이 지나면 디스크가 가득 차고, 같은 디스크에 데이터나 운영체제가 있는 브로커는
      멈춥니다.
    fix: 로그 파일의 크기와 개수를 제한합니다.
  stop-grace-period-short:
    title: 브로커가 정상 종료할 시간이 부족합니다
    why: >-
      브로커는 SIGTERM을 받으면 파티션 리더를 다른 브로커로 넘기고 로그를 닫습니다. 그전에 강제로
      종료되면 장애가 감지될 때까지 파티션에 리더가 없고, 다음에 시작할 때 로그를 복구해야 합니다.
    fix: 종료 대기 시간을 늘립니다. 파티션이 많으면 2분보다 길게 설정합니다.
  system-limit-low:
    title: 운영체제 제한이 낮아 데이터가 늘어나면 브로커가 멈춥니다
    why: >-
      브로커는 모든 로그 세그먼트와 연결을 열어 두고, 세그먼트마다 인덱스 파일 두 개를 메모리에
      매핑합니다. 제한에 도달하면 새 세그먼트나 연결을 열 수 없어, 로그 디렉터리가 오프라인이
      되거나 프로세스가 종료됩니다.
    fix: 열린 파일 100,000개와 메모리 맵 262,144개 이상을 허용합니다.
  cluster-id-copied:
    title: 예제에서 복사한 클러스터 ID를 사용합니다
    why: >-
      공개된 ID를 두 클러스터가 함께 쓰면, 설정이 잘못된 노드가 엉뚱한 클러스터에 참여할 수
      있습니다.
    fix: '새 클러스터라면 `kafka-storage.sh random-uuid`로 ID를 만들어 모든 노드에 설정합니다.'
  cluster-id-inconsistent:
    title: 클러스터 ID가 없거나 노드마다 다릅니다
    why: >-
      각 노드의 스토리지는 클러스터 ID로 포맷되며, 노드는 ID가 다른 클러스터에 참여하지 않습니다.
    fix: '`kafka-storage.sh random-uuid`로 만든 ID 하나를 모든 노드에 설정합니다.'
  node-id-duplicate:
    title: 노드 ID가 중복되었거나 broker.id와 node.id가 다릅니다
    why: >-
      Kafka는 같은 ID의 브로커가 살아 있으면 두 번째 브로커의 등록을 거부합니다. broker.id와
      node.id가 다른 노드는 시작하지 못합니다.
    fix: 노드마다 고유한 ID를 설정합니다.
  quorum-config-invalid:
    title: 컨트롤러 쿼럼 설정이 잘못되어 시작하거나 리더를 선출할 수 없습니다
    why: >-
      Kafka는 시작할 때 역할, 노드 ID, voter 목록을 대조해 서로 모순되면 종료합니다. 노드마다
      voter 목록이 다르면 리더가 영영 선출되지 않을 수 있습니다.
    fix: 모든 노드에 컨트롤러의 ID·호스트·포트만 담은 같은 voter 목록을 줍니다.
  quorum-even-size:
    title: 쿼럼의 voter 수가 짝수입니다
    why: >-
      voter가 네 대면 과반수가 세 대이므로, 세 대일 때와 똑같이 한 대의 장애만 견딥니다. 한 대를
      늘려도 변경할 때마다 할 일만 늘고 장애에 더 강해지지는 않습니다.
    fix: voter를 하나 더하거나 빼서 세 대나 다섯 대로 맞춥니다.
  quorum-shared-failure-domain:
    title: 서버나 가용 영역 하나만 잃어도 쿼럼이 멈춥니다
    why: >-
      서버나 가용 영역을 잃어도 남은 voter가 과반수여야 쿼럼이 유지됩니다. 영역이 두 곳이면
      voter를 어떻게 나누어도 부족하므로, 세 번째 영역에도 voter가 하나 이상 있어야 합니다.
    fix: 가용 영역 세 곳의 서로 다른 서버에 voter를 하나씩 차례로 옮깁니다.
  quorum-too-small:
    title: 쿼럼의 voter가 세 대보다 적습니다
    why: >-
      리더 선출, 토픽 변경, 설정 변경에는 모두 voter 과반수의 동의가 필요합니다. 한 대의 과반수는
      한 대, 두 대의 과반수는 두 대이므로 어느 쪽이든 voter 하나만 잃으면 멈춥니다.
    fix: voter를 서로 다른 가용 영역에 세 대 둡니다. 대규모 클러스터에는 다섯 대를 둡니다.
  config-drift:
    title: 모든 브로커에서 같아야 하는 설정이 서로 다릅니다
    why: >-
      요청을 처리하는 브로커나 파티션 리더에 따라 토픽 기본값과 클라이언트 권한이 달라집니다.
      차이는 대개 페일오버로 리더가 옮겨 간 뒤에야 드러납니다.
    fix: 공통 설정은 한곳에서 관리하고 브로커별 설정에는 ID와 주소 등만 둡니다.
  config-provider-missing:
    title: 정의하지 않은 config provider를 참조하는 설정이 있습니다
    why: >-
      Kafka는 config.providers에 나열하고 클래스를 지정한 provider만 사용해 `${file:/path:key}` 같은
      참조를 값으로 바꿉니다. 그렇지 않으면 참조 문자열 자체가 값이 됩니다. 그 값으로는 키스토어를
      열 수 없고 숫자로 읽을 수도 없으므로 프로세스가 시작하다가 실패합니다.
    fix: 참조하는 config provider를 정의합니다.
  deprecated-key:
    title: 지원 중단이 예고된(deprecated) 설정입니다
    why: >-
      deprecated 설정은 메이저 릴리스에서 제거될 때까지만 동작합니다. 그 버전으로 업그레이드하면
      Kafka는 이 설정을 무시하고 오류 없이 시작합니다.
    fix: 대체 설정으로 바꿉니다. 대체 설정이 없으면 제거합니다.
  invalid-value:
    title: Kafka가 허용하지 않는 설정값입니다
    why: >-
      Kafka는 시작할 때 설정값을 하나씩, 일부는 서로 대조해 검사하고 잘못된 값이 있으면
      종료합니다. 이전 파일로 실행 중인 노드도 다음에 재시작하면 시작하지 못합니다.
    fix: Kafka가 허용하는 형식과 범위의 값으로 고칩니다.
  key-not-in-version:
    title: 이 Kafka 버전에 없는 설정입니다
    why: >-
      Kafka는 이미 제거되었거나 이후 릴리스에 추가된 설정을 무시하고 오류 없이 시작합니다. 따라서
      파일에 적힌 쿼터, 주소, 보안 설정이 실제로는 적용되지 않을 수 있습니다.
    fix: 이 버전에서 같은 역할을 하는 설정으로 바꾸거나 제거합니다.
  secret-in-plaintext:
    title: 설정 파일에 시크릿이 평문으로 들어 있습니다
    why: >-
      저장소, 백업, CI에 접근할 수 있는 사람은 누구나 시크릿을 읽을 수 있습니다. Git 이력에
      남으므로 해당 줄을 지우는 것만으로는 부족합니다.
    fix: 시크릿을 새로 발급해 저장소 밖에 두고 참조만 남깁니다.
  topic-key-in-broker-config:
    title: 브로커 설정 파일에 토픽 설정이 들어 있습니다
    why: >-
      브로커는 자신의 설정 파일에 있는 토픽 설정을 무시하고 오류 없이 시작합니다. 의도한 보존
      기간, 크기 제한, 정리 정책이 적용되지 않으며, 디스크가 가득 차거나 메시지가 사라진 뒤에야
      알게 되는 경우가 많습니다.
    fix: 브로커의 기본값 설정으로 바꾸거나 필요한 토픽에 직접 설정합니다.
  unknown-key:
    title: Kafka에 없는 설정입니다
    why: >-
      Kafka는 모르는 설정을 무시하고 오류 없이 시작합니다. 파일은 맞아 보여도 의도한 설정은 기본값
      그대로입니다. min.insync.replicas에서 한 글자만 빠져도 복제본 하나에만 기록되어도 쓰기가
      성공합니다.
    fix: 올바른 설정 이름으로 고치거나 실제로 읽는 프로그램의 설정으로 옮깁니다.
  data-not-persistent:
    title: 컨테이너를 삭제하면 데이터도 사라집니다
    why: >-
      컨테이너의 파일 시스템은 컨테이너와 함께 삭제됩니다. 이미지에만 선언된 익명 볼륨은 docker
      compose down 이후 다시 쓰이지 않습니다. 그러면 브로커는 복제본, 오프셋, 클러스터 ID 없이,
      ZooKeeper 서버는 메타데이터 없이 시작합니다.
    fix: 데이터를 컨테이너에서 복사해 둔 뒤 컨테이너를 삭제해도 남는 디스크나 볼륨에 저장합니다.
  future-timestamps-accepted:
    title: 타임스탬프가 미래인 메시지는 삭제되지 않습니다
    why: >-
      Kafka는 세그먼트의 가장 늦은 타임스탬프가 보존 기간을 지나야 세그먼트를 삭제합니다.
      프로듀서의 시계가 틀렸거나 초와 밀리초를 혼동하면, 그 세그먼트와 이후의 모든 세그먼트가 수백
      년 동안 삭제되지 않습니다. Kafka 4.0부터는 브로커가 한 시간 넘게 앞선 타임스탬프를
      거부합니다.
    fix: Kafka 4.0처럼 한 시간 넘게 앞선 타임스탬프를 거부하게 합니다.
  kraft-jbod-unsupported:
    title: 이 버전의 KRaft는 로그 디렉터리 여러 개를 지원하지 않습니다
    why: >-
      Kafka 3.7 이전의 KRaft 브로커는 로그 디렉터리 하나에 장애가 나도 컨트롤러에 알리지 못하므로,
      그 안의 파티션에 리더가 없는 상태가 이어질 수 있습니다. 3.7의 여러 로그 디렉터리 지원은 얼리
      액세스입니다.
    fix: RAID나 LVM 볼륨에 디렉터리를 하나만 쓰거나 Kafka 3.8 이상을 씁니다.
  log-cleaner-disabled:
    title: 컴팩션 토픽이 끝없이 커집니다
    why: >-
      컴팩션 토픽의 오래된 메시지는 로그 클리너만 제거합니다. 로그 클리너가 꺼져 있으면
      __consumer_offsets가 커밋할 때마다 커져 디스크를 가득 채우고, 새 그룹 코디네이터가 파티션을
      읽는 데 몇 분에서 몇 시간이 걸립니다.
    fix: 로그 클리너를 켭니다.
  log-dir-relative:
    title: 데이터 디렉터리가 Kafka를 시작한 위치에 따라 달라집니다
    why: >-
      Kafka는 경로의 ~나 따옴표를 해석하지 않습니다. systemd처럼 다른 폴더에서 시작하면 기존 데이터를
      찾지 못하고 빈 디렉터리로 시작합니다.
    fix: 따옴표 없이 전체 경로를 적습니다.
  log-dir-backslashes-lost:
    title: Windows 경로인 데이터 디렉터리에서 백슬래시가 사라졌습니다
    why: >-
      속성 파일에서 백슬래시는 이스케이프 문자입니다. C:\tmp\kafka는 "C:", 탭, "mpkafka"가 됩니다. 그러면
      서버가 폴더를 만들지 못하거나, 실행한 위치 아래에 데이터를 씁니다.
    fix: C:/kafka/data처럼 경로를 슬래시로 적습니다.
  log-dirs-in-tmp:
    title: 데이터가 임시 디렉터리에 저장됩니다
    why: >-
      운영체제는 재부팅할 때나 며칠 동안 접근이 없으면 /tmp의 파일을 지웁니다. 빈 디렉터리로
      시작한 브로커는 복제본을 모두 잃고, KRaft에서는 클러스터 ID와 투표 기록도 잃습니다.
    fix: 데이터를 전용 디스크나 볼륨으로 복사하고 그곳에 저장합니다.
  network-file-system:
    title: Kafka 데이터가 네트워크 파일 시스템에 있습니다
    why: >-
      NFS 같은 파일 시스템에서는 열려 있는 파일을 삭제할 수 없습니다. Kafka는 파티션을 삭제하거나
      옮기다 난 오류를 디스크 고장으로 판단해 로그 디렉터리 전체의 사용을 멈춥니다. 파일 잠금과
      플러시도 믿을 수 없습니다.
    fix: 브로커마다 로컬 디스크나 EBS 같은 전용 블록 스토리지를 씁니다.
  brokers-autoscaled:
    title: 오토스케일러가 데이터를 가진 브로커를 제거합니다
    why: >-
      Kafka는 파티션을 스스로 옮기지 않습니다. 늘어난 브로커는 기존 파티션을 맡지 않아 부하가 줄지 않고,
      줄어든 브로커는 가지고 있던 복제본과 함께 사라집니다.
    fix: 오토스케일러를 없애고, 브로커 수를 바꿀 때는 파티션을 직접 재할당합니다.
  env-file-not-passed:
    title: .env에 있는 설정이 컨테이너에 전달되지 않습니다
    why: >-
      Docker Compose는 자기 파일의 변수를 채울 때만 .env를 읽습니다. 컨테이너가 저절로 받는 변수는 없으므로,
      .env에만 적은 제한은 적용되지 않습니다.
    fix: 서비스의 environment에 변수를 적거나 env_file로 파일을 지정합니다.
  log-dirs-among-log-files:
    title: 메시지가 로그 파일 사이에 저장됩니다
    why: >-
      log.dirs는 로그 파일이 아니라 메시지를 저장하는 곳입니다. 세그먼트 파일도 이름이 .log로 끝나므로 오래된
      로그를 지우는 작업이 메시지까지 지우고, 시스템 디스크가 가득 차면 서버 전체가 멈춥니다.
    fix: 데이터를 전용 디스크에 두고, 이 디렉터리는 로그 파일만 쓰게 합니다.
  mirrors-in-circles:
    title: 두 클러스터가 같은 메시지를 끝없이 서로 복사합니다
    why: >-
      MirrorMaker 2는 원본 클러스터 이름이 붙은 토픽 이름으로 복사본을 구별합니다. 이름을 그대로 두는 정책을
      양방향으로 쓰면 복사본이 상대 쪽에서는 다시 새 메시지가 됩니다.
    fix: 양쪽 모두 기본 복제 정책을 쓰거나, 방향마다 다른 토픽을 복제합니다.
  msk-size-refused:
    title: Amazon MSK가 지원하지 않는 스토리지나 인스턴스 유형입니다
    why: >-
      Terraform은 계획 단계에서 이를 막지 않고, Amazon MSK가 생성이나 변경을 거부합니다. 그때는 다른 리소스가
      이미 바뀐 뒤일 때가 많습니다.
    fix: MSK가 함께 지원하는 인스턴스 유형, 버전, 볼륨을 고릅니다.
  producer-ids-accumulating:
    title: 브로커가 너무 많은 프로듀서 ID를 메모리에 보관합니다
    why: >-
      브로커는 멱등 프로듀서마다 상태를 힙에 보관합니다. 요청이나 레코드마다 프로듀서를 새로 만드는 애플리케이션이
      있으면 이 상태가 쌓여 모든 레플리카의 힙이 가득 찹니다.
    fix: 애플리케이션 프로세스마다 프로듀서 하나를 만들어 계속 사용합니다.
  client-quotas-missing:
    title: 클라이언트 쿼터가 하나도 없습니다
    why: >-
      쿼터가 없으면 오작동하는 클라이언트 하나가 브로커의 네트워크와 디스크를 독차지해 다른 모든 클라이언트가
      느려집니다.
    fix: 가장 바쁜 클라이언트의 최대 처리량보다 넉넉하게 기본 쿼터를 설정합니다.
  quota-missing-for-some:
    title: 일부 클라이언트에만 쿼터가 있어 나머지가 브로커를 독차지할 수 있습니다
    why: >-
      쿼터는 테넌트를 서로에게서 보호합니다. 쿼터가 없는 클라이언트 하나가 쉬지 않고 메시지를 보내면, 쿼터를
      지키는 클라이언트까지 느려집니다.
    fix: 이 사용자들에게 프로듀서 쿼터를 설정하거나, 모든 사용자의 기본 쿼터를 정합니다.
  upgrade-unfinished:
    title: 브로커 업그레이드가 끝나지 않았습니다
    why: >-
      업그레이드할 때는 모든 브로커가 새 버전이 된 뒤 inter.broker.protocol.version을 올려야 합니다. 이를 잊으면
      새 버전의 수정 사항과 기능이 꺼진 채로 남습니다.
    fix: 모든 브로커가 새 버전이면 프로토콜 버전을 그에 맞게 올립니다.
  hazardous-value:
    title: 설정값 때문에 클러스터가 멈추거나 느려집니다
    why: >-
      Kafka가 오류 없이 받아들이지만 실제 부하에서는 쓸 수 없는 값이 있습니다. 가비지 컬렉션 한 번보다
      짧은 타임아웃, 파일 핸들을 다 써 버릴 만큼 작은 세그먼트, 일반 클라이언트까지 거부하는 제한이
      그렇습니다. 트래픽이 늘거나 서버가 잠깐 느려질 때 비로소 드러납니다.
    fix: Kafka의 기본값이나 그에 가까운 값을 씁니다.
  liveness-probe-harmful:
    title: 라이브니스 프로브가 정상인 브로커를 종료합니다
    why: >-
      비정상 종료 뒤 브로커는 세그먼트를 복구한 다음에야 포트를 엽니다. 포트를 확인하는 라이브니스
      프로브는 그사이에 브로커를 다시 종료하고, 복구할 데이터만 늘어납니다. ZooKeeper나 다른 브로커에
      묻는 프로브는 그쪽이 내려가면 모든 브로커를 한꺼번에 종료합니다.
    fix: startupProbe로 복구할 시간을 주거나, 라이브니스 프로브가 프로세스만 확인하게 합니다.
  retention-unbounded:
    title: 메시지가 삭제되지 않습니다
    why: >-
      시간이나 크기 제한이 없으면 Kafka는 모든 메시지를 보관합니다. 디스크가 가득 차면 로그
      디렉터리와 그 안의 모든 복제본이 오프라인이 됩니다.
    fix: 일주일이 지나면 삭제하고 오래 보관할 데이터는 별도 토픽에 둡니다.
  storage-shared-between-brokers:
    title: 노드 두 개가 같은 데이터 디렉터리를 사용합니다
    why: >-
      Kafka가 데이터 디렉터리를 잠그므로 두 번째 노드는 시작하지 못합니다. 잠금이 제대로 동작하지
      않는 네트워크 파일 시스템에서는 두 노드가 같은 파일에 써서 데이터를 손상시킵니다.
    fix: 노드마다 전용 볼륨이나 디렉터리를 사용합니다.
  volume-misses-log-dir:
    title: 볼륨이 데이터 디렉터리에 마운트되어 있지 않습니다
    why: >-
      브로커가 마운트한 볼륨 밖의 디렉터리에 데이터를 쓰므로 컨테이너를 삭제하면 데이터도
      사라집니다. 마운트한 경로 아래에 이미지가 선언한 볼륨이 있어도 그 볼륨이 마운트를 가려 같은
      문제가 생깁니다.
    fix: 데이터를 컨테이너에서 복사해 둔 뒤 브로커가 데이터를 쓰는 경로에 볼륨을 마운트합니다.
  swarm-identical-replicas:
    title: 서비스의 레플리카가 고유해야 할 값을 함께 사용합니다
    why: >-
      한 서비스의 레플리카는 모두 설정이 같습니다. ID가 같은 브로커는 하나만 클러스터에 참여할 수
      있고, advertised 주소가 같으면 클라이언트가 엉뚱한 브로커에 접속하며, 데이터 디렉터리가
      같으면 두 번째 브로커가 시작하지 못합니다.
    fix: 노드마다 ID·주소·볼륨이 따로 있는 서비스를 하나씩 정의합니다.
  swarm-ignored-options:
    title: Docker Swarm이 지원하지 않는 옵션이 있습니다
    why: >-
      Docker Swarm은 Docker Compose보다 지원하는 옵션이 적습니다. `docker stack deploy`는 일부
      옵션을 경고만 하고 무시하며, 일부 옵션이 있으면 실패합니다. 그러면 서비스가 파일에 정의한
      제한, 네트워크, 권한 없이 실행됩니다.
    fix: 해당 옵션을 deploy 아래의 Swarm용 옵션으로 바꿉니다.
  swarm-ingress-port:
    title: 브로커 포트가 Swarm의 라우팅 메시를 사용합니다
    why: >-
      클라이언트는 파티션의 리더인 브로커에 직접 접속해야 합니다. 라우팅 메시는 어느 서버에서든
      연결을 받아 서비스의 임의의 레플리카로 전달합니다. 클라이언트의 IP 주소도 가려지므로 쿼터,
      ACL, 로그에서 주소로 클라이언트를 구분할 수 없습니다.
    fix: 브로커가 실행되는 서버에 host 모드로 포트를 공개합니다.
  swarm-unpinned-local-volume:
    title: Swarm이 데이터가 없는 서버에서 브로커를 시작할 수 있습니다
    why: >-
      local 볼륨 드라이버는 태스크가 시작된 서버에 볼륨을 만듭니다. 장애나 재배포 후 Swarm이 다른
      서버에서 태스크를 시작하면 브로커의 디스크가 비어 있어 복제본을 모두 잃습니다. 다른 복제본이
      충분하지 않으면 메시지가 유실됩니다.
    fix: node.hostname 배치 제약으로 브로커를 데이터가 있는 서버에 고정합니다.
  cleanup-policy-compact-by-default:
    title: 새 토픽이 키가 없는 메시지를 거부합니다
    why: >-
      컴팩션 토픽은 키가 없는 메시지를 거부하고, 시간이 지나면 키마다 최신 메시지만 남깁니다.
      브로커 기본값으로 설정하면 이 사실을 모르고 만든 모든 토픽에 적용됩니다.
    fix: 기본값은 delete로 두고 필요한 토픽에만 compact를 설정합니다.
  offsets-retention-short:
    title: 메시지보다 컨슈머 그룹의 오프셋이 먼저 만료됩니다
    why: >-
      멤버가 없는 그룹의 오프셋은 offsets.retention.minutes 동안만 유지됩니다. Kafka 2.1 이전에는
      마지막으로 커밋한 시점부터 셉니다. 오프셋이 만료되면 그룹은 가장 오래된 메시지나 가장 최신
      메시지부터 시작하므로, 모두 다시 처리하거나 읽지 않은 메시지를 건너뜁니다.
    fix: 오프셋을 메시지 보존 기간만큼 그리고 최소 일주일 이상 유지합니다.
  partition-count-unreasonable:
    title: 파티션 수가 클러스터에 맞지 않습니다
    why: >-
      파티션마다 리더는 하나이고, 한 그룹에서 컨슈머 하나만 읽습니다. 파티션이 하나뿐이면 나머지
      브로커와 컨슈머는 할 일이 없습니다. 반대로 토픽 하나에 파티션이 수천 개면 페일오버와
      재시작이 느려집니다.
    fix: 브로커 수와 병렬로 처리할 컨슈머 수에 맞게 파티션 수를 정합니다.
  record-size-mismatch:
    title: 다른 곳에서 허용하는 크기의 메시지를 브로커가 거부합니다
    why: >-
      프로듀서의 max.request.size나 브로커의 message.max.bytes보다 큰 메시지는 거부됩니다.
      MirrorMaker와 Kafka Connect는 그런 메시지를 처음 만나면 멈추므로 이후의 메시지도 도착하지
      않습니다.
    fix: 대상 클러스터부터 시작해 모든 단계에서 같은 크기를 허용합니다.
  retention-too-short:
    title: 컨슈머가 장애에서 복구되기 전에 메시지가 삭제됩니다
    why: >-
      컨슈머가 보존 기간보다 오래 멈추거나 뒤처지면 그 사이의 메시지를 오류 없이 잃습니다. 밤이나
      주말에 난 장애는 복구하는 데 몇 시간을 쉽게 넘깁니다.
    fix: '가장 길었던 컨슈머 장애보다 오래 보관합니다(예: 3일).'
  state-topic-expires:
    title: 영구히 보관해야 하는 메시지를 Kafka가 삭제합니다
    why: >-
      Schema Registry, Kafka Connect, Debezium, 컨슈머 그룹은 시작할 때마다 이런 토픽을 처음부터
      읽습니다. 보존 기간이 지나 오래된 메시지가 삭제되면 스키마, 오프셋, 테이블 이력이 사라지고,
      다음에 재시작할 때까지 드러나지 않습니다.
    fix: 브로커 기본값과 관계없이 이 토픽의 메시지를 영구히 보관합니다.
  topic-definition-invalid:
    title: Kafka가 토픽 정의를 거부합니다
    why: >-
      Kafka는 이름이나 설정이 잘못된 토픽을 만들지 않습니다. 그 토픽이 필요한 애플리케이션은
      실패하거나, 자동 생성 기능이 브로커 기본값으로 토픽을 만듭니다.
    fix: 토픽 이름과 설정을 Kafka가 허용하는 값으로 고칩니다.
  topic-replicas-not-rack-spread:
    title: 복제본을 여러 rack에 나눌 수 있는데도 같은 rack에 몰려 있습니다
    why: >-
      Kafka는 파티션을 새로 배치할 때만 rack을 고려합니다. rack을 설정하기 전에 만든 토픽과
      수동으로 재할당한 토픽은 배치가 그대로이므로, 복제가 충분해 보여도 rack 하나를 잃으면 멈출
      수 있습니다.
    fix: Cruise Control이나 kafka-reassign-partitions로 파티션을 재할당합니다.
  topic-segment-retention-mismatch:
    title: 메시지가 보존 기간보다 오래 남아 있습니다
    why: >-
      Kafka는 만료된 메시지를 5분마다 확인하며, 세그먼트 단위로만 삭제합니다. 열려 있는 세그먼트는
      가장 최신 메시지까지 만료되어야 삭제됩니다. 그때까지 오래된 메시지가 디스크를 차지하고
      개인정보 보호 규정을 어길 수도 있습니다.
    fix: 보존 기간에 맞게 세그먼트를 더 자주 닫고 만료 여부도 더 자주 확인합니다.
  zk-admin-surface-open:
    title: ZooKeeper의 관리용 명령이 노출되어 있습니다
    why: >-
      dump, conf, cons 같은 명령은 포트에 접속한 모든 클라이언트에 세션, 클라이언트 주소, 설정을
      보여 줍니다. AdminServer도 같은 정보를 HTTP로 제공합니다.
    fix: 헬스 체크에 필요한 명령만 허용하고 AdminServer를 끕니다.
  zk-autopurge-disabled:
    title: ZooKeeper가 오래된 스냅샷을 삭제하지 않습니다
    why: >-
      ZooKeeper는 스냅샷과 트랜잭션 로그를 주기적으로 새로 쓰지만 기본 설정에서는 하나도 지우지
      않습니다. 디스크가 가득 차면 서버가 멈추고, 과반수가 멈추면 Kafka 브로커도 장애가 납니다.
    fix: 오래된 스냅샷을 매일 삭제하게 합니다.
  zk-client-plaintext:
    title: 브로커와 ZooKeeper 사이의 통신이 TLS를 사용하지 않습니다
    why: >-
      Kafka는 ACL, SCRAM 인증 정보, 토픽 설정을 ZooKeeper에 저장합니다. 이 트래픽을 변조할 수 있는
      공격자는 클러스터를 장악할 수 있습니다.
    fix: ZooKeeper 연결을 TLS 포트로 옮깁니다.
  zk-connect-incomplete:
    title: zookeeper.connect에 서버가 빠졌거나 브로커마다 값이 다릅니다
    why: >-
      앙상블의 서버 하나만 아는 브로커는 그 서버가 내려가면 세션을 잃습니다. chroot가 서로 다른
      브로커는 별개의 클러스터가 됩니다.
    fix: 모든 ZooKeeper 서버를 적고 마지막 서버 뒤에 같은 chroot를 한 번만 붙입니다.
  zk-ensemble-config-invalid:
    title: ZooKeeper 서버가 앙상블에 참여할 수 없습니다
    why: >-
      서버는 server.N 줄에서 자신의 myid를 찾아 사용할 포트를 알아내며, 리더를 따라가려면
      initLimit과 syncLimit이 필요합니다. 하나라도 빠졌거나 틀리면 서버가 종료되거나 앙상블에
      참여하지 못합니다.
    fix: 모든 서버에 같은 server.N 목록과 initLimit·syncLimit을 설정합니다.
  zk-no-authentication:
    title: ZooKeeper에 저장된 Kafka 메타데이터가 보호되지 않습니다
    why: >-
      Kafka의 ACL은 ZooKeeper에 있는 메타데이터에는 적용되지 않습니다. ZooKeeper에 접근할 수 있는
      클라이언트는 스스로 권한을 부여하고, 인증 정보를 바꾸고, 토픽을 삭제할 수 있습니다.
    fix: 브로커가 ZooKeeper에 로그인하게 한 다음 메타데이터에 ACL을 설정합니다.
  zk-unsafe-durability:
    title: ZooKeeper가 중요한 안전장치를 끈 채 실행됩니다
    why: >-
      정전이 나면 forceSync=no 때문에 이미 확정된 변경이 사라질 수 있습니다.
      snapshot.trust.empty=true면 데이터를 잃은 서버가 다시 참여해 투표할 수 있습니다.
      skipACL=yes면 ZooKeeper가 ACL을 검사하지 않습니다.
    fix: ZooKeeper의 안전한 기본값으로 되돌립니다.
  zookeeper-mode-deprecated:
    title: 브로커가 Kafka 4.0에서 지원하지 않는 ZooKeeper를 사용합니다
    why: >-
      ZooKeeper를 지원하는 마지막 릴리스는 Kafka 3.9입니다. 4.0으로 업그레이드하려면 먼저 KRaft로
      전환해야 합니다. 4.0 이상의 브로커는 ZooKeeper 설정으로 시작하지 못합니다.
    fix: 클러스터를 중단 없이 KRaft로 전환합니다.
  zookeeper-not-reached:
    title: zookeeper.connect의 주소로는 브로커가 ZooKeeper에 접속할 수 없습니다
    why: >-
      컨테이너 안에서 localhost는 그 컨테이너 자신입니다. 다른 컨테이너에는 호스트에 공개한 포트가
      아니라 서비스 이름과 컨테이너 내부 포트로 접속해야 합니다. ZooKeeper를 찾지 못한 브로커는
      zookeeper.connection.timeout.ms가 지나면 종료됩니다.
    fix: ZooKeeper 서비스 이름과 클라이언트 포트를 사용합니다.
  auxiliary-topic-exceeds-brokers:
    title: 애플리케이션이 브로커 수보다 많은 복제본을 요구합니다
    why: >-
      Kafka는 브로커보다 복제본이 많은 토픽을 만들지 않습니다. Connect는 커넥터, 오프셋, 상태를 기본적으로
      복제본 3개인 토픽에 저장하며, 토픽을 만들지 못하면 종료됩니다. Confluent Server의 라이선스, 밸런서,
      클러스터 링크도 마찬가지입니다.
    fix: 복제 계수를 브로커 수 이하로 낮춥니다.
  connect-topics-shared:
    title: 두 Kafka Connect 클러스터가 한 토픽에 상태를 저장합니다
    why: >-
      group.id가 같은 워커끼리 한 클러스터가 되며, 설정, 오프셋, 상태 토픽은 그 클러스터만 써야 합니다.
      다른 클러스터가 같은 토픽을 쓰면 첫 클러스터의 커넥터까지 실행하고 서로의 오프셋을 덮어씁니다.
    fix: Connect 클러스터마다 별도의 토픽을 쓰거나 모든 워커의 group.id를 같게 합니다.
  data-left-behind:
    title: 이 변경으로 클러스터가 데이터를 잃습니다
    why: >-
      볼륨, 네임스페이스, MSK 클러스터의 이름이 바뀌면 새로 만들어지고, Kafka는 토픽, 오프셋, 레코드 없이
      시작합니다. 노드 ID나 클러스터 ID가 데이터와 다르면 Kafka가 아예 시작되지 않습니다.
    fix: 이전 이름을 그대로 두거나 배포하기 전에 데이터를 옮깁니다.
  data-read-only:
    title: Kafka가 데이터를 쓸 수 없습니다
    why: Kafka는 시작할 때 데이터 디렉터리마다 잠금 파일을 만들며, 만들지 못하면 종료됩니다.
    fix: 볼륨을 ro나 read_only 없이 마운트합니다.
  hardware-fast-in-bursts:
    title: 디스크나 서버가 잠시 동안만 빠릅니다
    why: >-
      돌아온 브로커나 파티션을 더 받은 브로커는 몇 시간 동안 레코드를 복사합니다. 그러면 모든 브로커의 디스크나
      서버가 거의 동시에 버스트 크레딧을 다 써서, 팔로워가 동기화된 복제본에서 빠지고 프로듀서가 시간 초과됩니다.
    fix: 브로커에 필요한 IOPS와 처리량을 가진 gp3 볼륨과, 성능이 보장되는 서버를 씁니다.
  brokers-restarted-together:
    title: Ansible이 모든 브로커를 한꺼번에 다시 시작합니다
    why: >-
      Ansible은 각 작업과 핸들러를 플레이의 모든 호스트에서 실행한 뒤 다음으로 넘어갑니다. 핸들러가 Kafka를 다시
      시작하면 브로커가 다시 뜰 때까지 모든 파티션이 오프라인이 되고, 복제본이 적은 레코드는 잃을 수 있습니다.
    fix: 플레이에 serial을 1로 두고, 복제본이 따라잡을 때까지 기다립니다.
  certificate-renewal-unnoticed:
    title: 브로커가 만료될 때까지 예전 인증서를 씁니다
    why: >-
      Kafka는 시작할 때나 실행 중에 설정이 바뀔 때만 키 저장소를 읽습니다. cert-manager가 시크릿에 새 인증서를 써도
      여기서는 아무것도 브로커를 다시 시작하지 않으므로, 예전 인증서가 만료되면 브로커 사이의 연결까지 모두 실패합니다.
    fix: 시크릿이 바뀌면 브로커를 하나씩 다시 시작합니다. 예를 들어 Reloader를 씁니다.
  recovery-single-threaded:
    title: 비정상 종료 뒤 스레드 하나가 수 테라바이트를 복구합니다
    why: >-
      강제로 종료된 브로커는 다시 참여하기 전에 모든 파티션의 마지막 세그먼트를 검사합니다. 디스크마다 수 테라바이트가
      있는데 스레드가 하나면 오래 걸려서, 그 사이에 다른 브로커까지 장애가 날 수 있습니다.
    fix: 여러 스레드로 복구합니다.
  log-level-verbose:
    title: 브로커가 모든 요청을 로그에 남깁니다
    why: >-
      DEBUG와 TRACE에서 Kafka는 요청과 응답을 하나하나 기록합니다. 바쁜 브로커는 한 시간에 수 기가바이트의 로그를
      쓰고, 요청 스레드는 로그를 기다립니다.
    fix: INFO를 쓰고, kafka.request.logger에는 WARN을 씁니다.
  disk-of-one-machine:
    title: 데이터가 한 서버에만 있는 디스크에 있습니다
    why: >-
      로컬 볼륨은 파드를 한 서버에 묶습니다. 그 서버가 없어지면 클레임을 직접 지울 때까지 파드가 시작되지
      않으며, 그 뒤에는 빈 디스크로 시작해 모든 복제본을 다시 복사합니다.
    fix: 서버가 없어져도 남는 디스크의 스토리지 클래스를 씁니다.
  folder-belongs-to-root:
    title: 데이터 폴더의 소유자가 Kafka를 실행하는 사용자가 아닙니다
    why: >-
      마운트할 폴더가 없으면 Docker가 root 소유로 만듭니다. 이미지는 root로 실행되지 않으므로 Linux에서
      "Permission denied" 오류로 종료됩니다. Kubernetes가 클라우드에 만드는 디스크도 파드에 fsGroup이 없으면 root
      소유입니다.
    fix: 이름 있는 볼륨을 쓰거나 폴더의 소유자를 이미지의 사용자로 바꿉니다. Kubernetes에서는 fsGroup을 지정합니다.
  gc-log-unbounded:
    title: Java 가비지 컬렉션 로그가 제한 없이 커집니다
    why: >-
      Kafka의 시작 스크립트는 이 로그를 순환시키지만, KAFKA_GC_LOG_OPTS를 설정하면 그 옵션이 없어집니다.
      Java 8은 프로세스가 끝날 때까지 한 파일에 계속 씁니다.
    fix: KAFKA_GC_LOG_OPTS를 지우거나 로그 순환 옵션을 함께 지정합니다.
  health-check-always-fails:
    title: 헬스 체크가 절대 통과하지 못합니다
    why: >-
      브로커가 정상이 되기를 기다리는 서비스(condition: service_healthy)가 시작되지 않고, Swarm은 컨테이너를
      계속 교체합니다. 헬스 체크는 컨테이너 안에서 실행되므로 공개된 포트는 그곳에 없습니다.
    fix: 이미지에 있는 프로그램으로 컨테이너 안의 리스너 주소를 확인합니다.
  java-file-missing:
    title: Java가 컨테이너에서 파일이나 클래스를 찾지 못합니다
    why: >-
      옵션에 적힌 에이전트나 JAAS 파일을 열지 못하면 Java가 종료되고, 클래스를 불러오지 못하면 Kafka가
      종료됩니다. 경로는 컨테이너 안의 경로이며, 그곳에는 이미지의 파일과 마운트한 것만 있습니다.
    fix: 파일을 그 경로에 마운트하거나 옵션의 경로를 고칩니다.
  msk-address-empty:
    title: MSK 클라이언트가 받는 주소가 비어 있습니다
    why: >-
      Terraform에는 접속 방식마다 별도의 속성이 있고, 클러스터가 허용하는 방식의 속성에만 값이 있습니다.
      bootstrap_brokers는 TLS를 쓰지 않는 클라이언트용입니다.
    fix: bootstrap_brokers_tls나 클라이언트의 로그인 방식에 맞는 속성을 씁니다.
  msk-iam-connect-missing:
    title: MSK용 IAM 정책이 클라이언트의 접속을 허용하지 않습니다
    why: >-
      토픽이나 그룹 권한보다 먼저 클러스터에 대한 kafka-cluster:Connect 권한이 필요합니다. 없으면 로그인할 때
      "Access denied" 오류가 납니다.
    fix: 같은 정책에서 클러스터 ARN에 kafka-cluster:Connect를 허용합니다.
  msk-storage-size-reset:
    title: Terraform이 늘어난 MSK 스토리지를 되돌리려 합니다
    why: >-
      MSK 스토리지는 늘릴 수만 있습니다. 오토 스케일링으로 늘어난 뒤에는 volume_size가 실제 크기보다 작아서
      terraform apply가 매번 실패합니다.
    fix: 클러스터의 lifecycle 블록에서 volume_size의 변경을 무시합니다.
  producer-acks-weak:
    title: 프로듀서가 복제본을 기다리지 않습니다
    why: >-
      프로듀서가 acks=1을 쓰면 다른 브로커가 레코드를 받기 전에 리더가 응답하고, acks=0이면 응답도 기다리지 않습니다. 리더에
      장애가 나면 최신 레코드가 오류 없이 사라집니다.
    fix: 프로듀서에 acks=all을 설정합니다.
  published-port-not-advertised:
    title: Docker나 Kubernetes 밖의 클라이언트가 리스너를 쓸 수 없습니다
    why: >-
      클라이언트는 공개된 포트로 메타데이터만 받은 뒤 리스너가 알리는 주소로 접속합니다. 서비스나 컨테이너,
      파드의 이름은 밖에서 쓸 수 없어 UnknownHostException이 납니다.
    fix: 호스트의 주소를 알리는 리스너를 별도 포트로 추가합니다. 외부 클라이언트가 없으면 포트를 공개하지 않습니다.
  quota-below-a-batch:
    title: 쿼터 때문에 클라이언트가 멈춥니다
    why: >-
      쿼터의 단위는 킬로바이트나 레코드 수가 아니라 브로커마다의 초당 바이트입니다. 배치 하나가 쿼터보다 크면
      응답이 몇 초씩 늦어져 클라이언트의 제한 시간이 지납니다.
    fix: 쿼터를 초당 바이트로 계산해 여유 있게 올립니다.
  related-service-refuses-to-start:
    title: 브로커와 함께 쓰는 서비스가 시작 전에 종료됩니다
    why: >-
      이미지의 시작 스크립트가 환경 변수를 확인하고 필요한 변수가 없으면 종료됩니다. Kubernetes에서는 같은
      이름의 Service가 이미지가 거부하는 변수를 만들기도 합니다.
    fix: 이미지에 필요한 변수를 설정하고 거부하는 변수를 없앱니다.
  retention-without-size:
    title: 레코드가 다른 서비스와 함께 쓰는 디스크를 채울 수 있습니다
    why: >-
      Kafka는 기본적으로 레코드의 기간만 제한하고 크기는 제한하지 않습니다. 한 서버의 컨테이너는 디스크를 함께
      쓰므로, 며칠 동안 레코드가 많아지면 데이터베이스 같은 다른 서비스도 멈춥니다.
    fix: 파티션마다 크기도 제한합니다.
  setting-outranked:
    title: 다른 설정 때문에 효과가 없는 설정입니다
    why: >-
      Kafka는 프로토콜이 SASL_SSL이나 SASL_PLAINTEXT인 리스너에서만 로그인을 요구합니다.
      같은 설정이 파일에 두 번 있으면 마지막 줄이 적용되고, --override는 파일 전체보다 우선합니다.
      Kafka는 log.retention.ms, log.retention.minutes, log.retention.hours 순으로 적용하며, log.roll.ms가
      log.roll.hours보다 우선합니다.
    fix: 두 줄 가운데 하나만 남깁니다.
  machine-disposable:
    title: 브로커가 서버나 그 서버의 레코드를 잃을 수 있습니다
    why: >-
      복제본은 다른 브로커가 멈추지 않은 동안에만 도움이 됩니다. 디스크가 서버와 함께 삭제되면 새 브로커는 모든
      파티션을 다시 복사해야 하고, 스팟 서버는 여러 대가 한꺼번에 회수되기도 합니다.
    fix: 디스크를 서버와 따로 보존하고, 브로커에는 회수되지 않는 서버를 씁니다.
  pods-on-spot-machines:
    title: 브로커가 클라우드에서 회수될 수 있는 서버에서 실행됩니다
    why: >-
      클라우드는 필요할 때 스팟 서버를 회수하며, 같은 종류와 같은 영역의 서버를 한꺼번에 회수하기도 합니다.
      PodDisruptionBudget도 이를 막지 못하므로 파티션이 복제본 여러 개를 한꺼번에 잃습니다.
    fix: 회수되지 않는 서버를 쓰도록 합니다.
  tiered-storage-without-local-retention:
    title: 계층형 스토리지를 써도 브로커의 디스크가 줄지 않습니다
    why: >-
      전체 보존 기간은 두 곳에 모두 적용되고, 디스크에만 적용되는 보존 기간은 따로 있습니다. 따로 정하지 않으면
      전체 보존 기간과 같으므로 계층형 스토리지가 없을 때처럼 디스크가 가득 찹니다.
    fix: 디스크에는 컨슈머가 자주 읽는 기간만 보존합니다.
  topic-value-hazardous:
    title: 토픽 설정값 때문에 클러스터가 느려지거나 레코드를 잃습니다
    why: >-
      압축을 빨리 보여 주려는 예제는 세그먼트를 0.1초마다 닫고 삭제 표시도 바로 지웁니다. 운영 환경에서는
      파티션마다 1초에 여러 파일이 생겨 브로커의 파일 핸들이 바닥나고, 느린 컨슈머는 삭제된 키를 알지 못합니다.
    fix: 브로커의 기본값이나 그에 가까운 값을 씁니다.
  resource-misconfigured:
    title: Kafka를 위한 리소스가 거부되거나 설정대로 동작하지 않습니다
    why: >-
      파일의 문법은 올바르므로 계획과 템플릿 검사를 통과합니다. 그러나 생성할 때 클라우드나 Kubernetes가
      거부하거나, 만들어진 뒤에도 브로커에 연결되지 않습니다. 원인은 역할, 라우팅, 클러스터가 요구하는
      로그인처럼 다른 리소스에 있을 수 있습니다.
  topics-not-protected:
    title: Terraform이 토픽을 레코드와 함께 지울 수 있습니다
    why: >-
      토픽의 이름이나 주소가 바뀌거나, 파티션을 줄이거나, count 목록에서 항목을 빼면 Terraform이 토픽을 새로
      만듭니다. 새 토픽은 비어 있습니다.
    fix: 각 토픽에 prevent_destroy = true인 lifecycle 블록을 추가합니다.
