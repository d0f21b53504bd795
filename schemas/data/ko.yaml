# The Korean of requirements.yaml (`requirements`, `evidence`, `hints`) and of the titles of
# platforms, by their keys, and of the comments in the code of fixes, by their English text.
# Rules and phrases.yaml contain their own Korean.

requirements:
  quorum:
    title: 쿼럼
    why: 브로커가 세 대보다 적으면 장애 한 번에 데이터 사본이 하나만 남고, 투표자가 세 대보다 적으면 장애 한 번에 리더 선출이 멈춥니다.
    met: 브로커가 3대 이상이고, 플랫폼이 운영하지 않는다면 컨트롤러나 ZooKeeper 서버도 3대 이상입니다.
    not-met: 둘 중 하나라도 3대보다 적습니다.
  zones:
    title: 가용 영역
    abbreviation: 영역
    why: 가용 영역은 통째로 장애가 날 수 있습니다. 모든 브로커의 broker.rack에 가용 영역이 있어야 Kafka가 복제본을 영역별로 나누어 둡니다.
    met: >-
      브로커가 세 곳 이상의 가용 영역에 있고 복제본이 영역별로 배치되며, 한 영역에 투표자나 복제본의 과반수가
      있다는 근거가 없습니다. 두 곳이라면 어느 쪽을 잃어도 쿼럼, 복제본 두 개, min.insync.replicas가 남아야
      합니다(복제 계수 4, 세 번째 영역의 voter).
    not-met: 서버 한 대, 영역 한 곳, 위 조건이 확인되지 않는 두 곳, 과반수가 몰린 영역이 있거나 broker.rack이 없습니다.
  replication:
    title: 복제
    abbreviation: 복제
    why: 복제본이 하나뿐인 파티션은 브로커가 멈추면 오프라인이 되고 디스크와 함께 사라집니다.
    met: 브로커 기본값, 선언되었거나 미러링되거나 존재하는 모든 토픽(Helm 테스트 제외), __consumer_offsets의 복제 계수가 2 이상입니다. 트랜잭션과 share group 토픽은 사용 중일 때만 포함합니다.
    not-met: 복제 계수가 1인 토픽이 있습니다.
  min-isr:
    title: 최소 ISR
    abbreviation: 최소ISR
    why: >-
      min.insync.replicas는 acks=all 쓰기가 성공하려면 레코드를 가져야 하는 복제본의 수입니다. 가이드는 설정만
      요구하므로 이 요구 사항이 더 엄격합니다. 가이드 그대로 따르려면 .kafkalint.yaml에 `min-isr: 1`을 씁니다.
    met: 모든 토픽에서 min.insync.replicas가 2 이상이고 복제 계수보다 작습니다.
    not-met: 1이어서 성공한 쓰기가 디스크 하나에만 있을 수 있거나, 복제 계수와 같아서 재시작 한 번에 쓰기가 멈춥니다. 복제 계수 2에서는 항상 둘 중 하나에 해당합니다.
  tls:
    why: TLS가 없으면 네트워크 경로의 어느 서버든 레코드와 인증 정보를 읽고 변조할 수 있습니다.
    met: 클라이언트, 브로커 간, 컨트롤러 리스너가 모두 암호화됩니다.
    not-met: 암호화되지 않은 리스너가 있습니다. 단일 노드의 컨트롤러 리스너와 ZooKeeper 연결은 제외합니다. 루프백 리스너는 모든 브로커 리스너가 루프백일 때만 포함합니다.
  authentication:
    title: 인증
    abbreviation: 인증
    why: 인증이 없으면 모든 클라이언트가 User:ANONYMOUS가 되어 ACL로 구분할 수 없습니다.
    met: 브로커 간 리스너를 포함한 모든 브로커 리스너가 SASL, 클라이언트 인증서 또는 IAM을 요구합니다. 컨트롤러 리스너는 제외합니다. 루프백 리스너는 모든 브로커 리스너가 루프백일 때만 포함합니다.
    not-met: 익명 클라이언트나 서명되지 않은 OAuth 토큰을 받는 리스너가 있습니다.
  acls:
    title: ACL
    why: 인가가 없으면 접속한 모든 클라이언트가 모든 토픽을 읽고 쓰고 삭제할 수 있습니다.
    met: 인가자가 켜져 있고 기본적으로 거부하거나, 플랫폼이 항상 인가합니다(IAM만 쓰는 MSK, MSK Serverless, Confluent Cloud).
    not-met: 인가자가 없거나, allow.everyone.if.no.acl.found가 true(MSK 기본값)이거나, 모든 사용자가 모든 토픽을 읽고 쓰거나 클러스터를 변경할 수 있거나(항상 인가하는 플랫폼 포함), 클라이언트 리스너에서 User:ANONYMOUS가 슈퍼 유저이거나, 매핑 규칙이 모든 클라이언트 인증서를 슈퍼 유저로 만듭니다.
  storage:
    title: 스토리지
    abbreviation: 스토리지
    why: 다음 배포나 재부팅에서 모든 브로커가 사본을 잃는다면 복제도 레코드를 지키지 못합니다. ZooKeeper의 데이터가 사라지면 클러스터 ID, 토픽, ACL도 사라집니다.
    met: 모든 로그 디렉터리와 파일에 있는 ZooKeeper의 데이터가 프로세스, 컨테이너, 파드보다 오래 남는 스토리지에 있습니다.
    not-met: 컨테이너 레이어, 익명 볼륨, /tmp, emptyDir, ephemeral 스토리지에 있거나 볼륨이 다른 곳에 마운트되어 있습니다.
  monitoring:
    title: 모니터링
    abbreviation: 모니터
    why: Kafka는 복제본을 잃어도 계속 동작하므로, 첫 번째 장애는 두 번째 장애로 서비스가 멈출 때까지 드러나지 않습니다.
    met: 이 클러스터의 복제 지연(또는 최소 ISR 미달) 파티션, 오프라인 파티션, 컨슈머 지연에 동작하는 알람이 있습니다. 컨슈머 지연만 제공하는 플랫폼에서는 그것으로 충분합니다. 알람이 다른 곳에 있으면 .kafkalint.yaml의 `alerts:`에 그 디렉터리를 적고, 저장소 밖이면 검사할 경로에도 넣습니다.
    not-met: 브로커가 메트릭을 노출하지 않거나, 파일에 있는 알람 중 셋 가운데 하나가 없거나 일부 브로커만 감시하거나 동작하지 않습니다.

evidence:
  provided: "{platform}에서 제공"
  declared: "선언됨: {reason}"
  stated: "{names}에 명시됨"
  unresolved: "{reason}"
  no-brokers: 이 파일들에 브로커가 없음
  crashed: kafkalint가 평가에 실패함
  brokers-and-voters: "{brokers}, {voters}"
  brokers-of-platform: "{brokers}, 쿼럼은 {platform}에서 운영"
  min-brokers-of-platform: "{brokers:broker} 이상, 쿼럼은 {platform}에서 운영"
  one-file-controllers: "{voters:controller}, 파일 하나로는 브로커 수를 알 수 없음"
  one-file-zookeeper: "{voters:zookeeper-server}, 파일 하나로는 브로커 수를 알 수 없음"
  one-file-zookeeper-address: ZooKeeper 주소 1개, 파일 하나로는 노드 수를 알 수 없음
  one-file-dynamic-quorum: 동적 쿼럼, 파일 하나로는 노드 수를 알 수 없음
  no-quorum: 컨트롤러나 ZooKeeper 서버를 알 수 없음
  zone-count: "{count:zone}"
  zone-names: "{count:zone} ({zones})"
  two-safe-zones: 가용 영역 2곳, 1곳 장애 시에도 유지됨
  spread-over-zones: rack 인식과 가용 영역 필수 분산
  spread-not-required: 브로커를 서로 다른 가용 영역에 두는 필수 조건이 없음
  spread-over-both-roles: "{path}:{line}의 분산 조건이 브로커와 컨트롤러를 함께 셈"
  rack-may-differ: broker.rack이 각 파드의 가용 영역인지 알 수 없음
  racks-share-machine: "같은 주소에 바인딩하지만 rack이 서로 다름: {names}"
  rack-is-no-zone: rack 기준 레이블({label})이 가용 영역이 아닐 수 있음
  no-topics: 이 파일들에 토픽이나 브로커 기본값이 없음
  too-few-brokers: "{brokers}에는 복제본 {replicas}개를 배치할 수 없음"
  lowest-replication: 복제 계수 {replicas}
  lowest-replication-of-several: 복제 계수 {replicas} 이상
  min-isr-with-spare: "{least} (복제 계수 {replicas})"
  no-listeners: 브로커에 클라이언트용 리스너가 없음
  encrypted: 모든 리스너가 암호화됨
  encrypted-except: "{exempt} 외의 모든 리스너가 암호화됨"
  authenticated: 클라이언트({methods})와 브로커 간 연결에 필수
  authenticated-except: 클라이언트({methods})와 브로커 간 연결에 필수 ({exempt} 제외)
  authorizer: 인가자가 기본적으로 거부함
  other-authorizer: 사용자 정의 인가자가 기본적으로 접근을 허용할 수 있음
  other-authorizer-at: "{path}:{line}의 인가자가 기본적으로 접근을 허용할 수 있음"
  only-super-users: 모든 사용자가 슈퍼 유저여서 ACL이 적용되지 않음
  only-super-users-at: "{path}:{line}에서 허용하는 사용자가 모두 슈퍼 유저여서 ACL이 적용되지 않음"
  iam-only: IAM이 모든 클라이언트를 인가함
  default-hidden: Kafka가 allow.everyone.if.no.acl.found의 값을 숨김
  on-disk: "머신의 디스크에 저장: {paths}"
  on-volume: "영구 볼륨에 저장: {paths}"
  storage-hidden: 실행 중인 클러스터에서는 디스크의 영속성을 알 수 없음
  alerts: "알람 있음: {signals}"
  no-alerts: 복제 지연 파티션, 오프라인 파티션, 컨슈머 지연의 알람 규칙을 찾지 못함
  no-lag-alert: 컨슈머 지연의 알람 규칙을 찾지 못함
  distant-alerts: "{paths}의 알람 규칙은 클러스터의 파일에서 너무 멀어 연결되지 않음"
  alerts-hidden: 실행 중인 클러스터에서는 알람을 알 수 없음

qualifiers:
  from-files: 파일 기준
  from-outputs: "{names} 기준"
  brokers-only: 브로커만 확인
  controllers-not-asked: 브로커만 확인 (--bootstrap-controller 추가)

hints:
  variables: .kafkalint.yaml에 `{entry}` 설정
  more-variables: .kafkalint.yaml의 클러스터 {cluster}에 `{entry}` 추가
  var-file: 파일에 한 줄씩 {entry} 작성 후 --var-file로 전달
  workspace: "`{command}` 실행"
  plan: "`{command}` 또는 `kafkalint live` 실행"
  live: "`{live}` 실행"
  state-or-live: "`{state}` 또는 `{live}` 실행"
  output: "스택에 출력 값 {names} 추가"
  output-or-live: "스택에 출력 값 {names} 추가 또는 `{live}` 실행"
  output-state-or-live: "스택에 출력 값 {names} 추가, 또는 `{state}`나 `{live}` 실행"
  output-storage: "log.dirs가 있는 출력 값 {names} 추가 또는 .kafkalint.yaml에 `{declaration}` 설정"
  values: "{input}의 값을 FILE에 저장하고 .kafkalint.yaml에 `{entry}` 설정"
  file: 검사할 파일에 {input} 추가 또는 `kafkalint live` 실행
  correct: "{input} 값 수정"
  render: "`{command}` 실행"
  templates: 템플릿을 렌더링하여 `kafkalint check -`에 파이프로 전달
  files: "`kafkalint live` 실행 또는 모든 호스트의 파일을 모아 검사"
  brokers: 브로커의 저장소 검사 또는 `kafkalint live` 실행
  permissions: 거부된 권한을 부여하고 `kafkalint live` 다시 실행
  describe-topics: 안내에 따라 권한을 주고 다시 실행
  static-setting: 브로커의 설정 파일에 지정하고 동적 값을 삭제한 뒤 브로커 재시작
  only-metrics: "`kafkalint live --msk` 실행"
  reach-brokers: "브로커에 접속할 수 있는 호스트에서 이름을 지정해 검사하거나 .kafkalint.yaml에 `{declaration}` 설정"
  retry: 모든 노드가 응답할 때 `kafkalint live` 다시 실행
  not-reported: 설정을 확인한 뒤 .kafkalint.yaml에 `{declaration}` 설정
  validator: JWKS URL과 함께 BrokerJwtValidator 사용 또는 `--kafka-version X.Y.Z` 지정
  remove-setting: 값이 false(기본값)이면 설정을 제거하거나 .kafkalint.yaml에 `{declaration}` 설정
  against-or-remove: --against PATH 추가 또는 값이 false(기본값)이면 설정 제거
  add-brokers: 브로커를 복제 계수 이상으로 실행
  rack-per-machine: broker.rack을 각 브로커 머신의 가용 영역으로 설정
  spread: 가용 영역 분산을 필수로 하거나 `kafkalint live` 실행
  spread-by-role: 그 조건의 `matchLabelKeys`에 strimzi.io/broker-role 추가
  spread-brokers: 그 조건의 `labelSelector`에서 브로커만 선택
  authorizer: 기본적으로 거부하는지 확인한 뒤 .kafkalint.yaml에 `{declaration}` 설정
  client-users: 애플리케이션마다 super.users에 없는 사용자를 만들거나 .kafkalint.yaml에 `{declaration}` 설정
  alerts: ".kafkalint.yaml에 `alerts: [DIR]` 또는 `{declaration}` 설정"
  attach-alerts: "이 클러스터의 알람이라면 .kafkalint.yaml에 `{entry}` 설정, 아니면 `{declaration}` 설정"
  alert-chain: 알람이 동작하는지 확인한 뒤 .kafkalint.yaml에 `{declaration}` 설정
  against: --against PATH 추가 또는 .kafkalint.yaml에 `{declaration}` 설정
  declare: "`kafkalint live` 실행 또는 .kafkalint.yaml에 `{declaration}` 설정"
  exact-inputs: ".kafkalint.yaml에 `{entry}` 설정, 명령이 값을 더 전달한다면 그 값도 함께 기재"
  one-cluster: "같은 클러스터라면 .kafkalint.yaml에 `{entry}` 설정, 아니라면 `{declaration}` 설정"
  advice: "{advice}"
  review: 해당 줄을 검토한 뒤 .kafkalint.yaml에 `{declaration}` 설정
  declare-storage: 볼륨을 확인한 뒤 .kafkalint.yaml에 `{declaration}` 설정
  bug: 버그 신고

platforms:
  vm: 직접 운영
  kafka: 다른 곳에서 정의한 클러스터

comments:
  For a new cluster only, on every node: 새 클러스터에서만, 모든 노드에 설정
  on a running ensemble, raise it by one at a time: 운영 중인 앙상블에서는 한 번에 하나씩 늘림
  for a custom listener, its entry under custom: 사용자 정의 리스너라면 custom 아래의 해당 항목
  a Secret volume: Secret 볼륨
  spec of the KafkaNodePool: KafkaNodePool의 spec
  and broker: broker도 동일
  "In the aws_msk_cluster resource:": "aws_msk_cluster 리소스에서:"
  Keep the current sasl and tls blocks.: 현재의 sasl 블록과 tls 블록은 유지합니다.
  also broker: broker도 동일
  without lost+found: lost+found 제외
  "producers:": "프로듀서:"
