# What `fix --new` says on any platform.

fragments:
  replication: |
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2

supply:
  unsupported: >-
    @{cluster}: `fix --new` cannot write the configuration for @{requirements}. It changes only
    single values for @{platform} in @{path}. It supports property files, Compose, Strimzi manifests,
    and MSK and Confluent Cloud in Terraform.
  template: >-
    @{cluster}: `fix --new` cannot write the configuration for @{requirements}. It changes only
    single values, because the Kafka resource in @{path} is a template or not a plain document. To
    see the edits, save the rendered manifests (`helm template` for a chart) in another directory
    and run `kafkalint fix --new` there.
  script: >-
    @{cluster}: `fix` does not edit scripts, so change the configuration for @{requirements}
    manually.
  script-settings: |
    These settings in the script in @{path}, with any $ escaped for the shell and the template:
    @{lines}
  replication: |
    These settings, once there are three brokers. With fewer, they prevent the creation of topics.
    @{settings}
  input: Change @{inputs} manually, so that the value at @{location} is @{value}.
  switch: >-
    Make the value at @{location} evaluate to @{value} manually. Its input is computed or unset, or
    also controls other settings.
  source: The input is set at @{location}.
  prerequisite: >-
    A change that avoids @{problem}; until then `fix --new` omits these edits. @{message}
  next-run: >-
    Do not deploy @{cluster} yet. With nodes for three zones in its files, `kafkalint fix --new`
    lists the start and the steps that follow it.
  start: Then deploy the cluster, and wait until it runs.
  start-others: Then deploy each cluster that has all its nodes, and wait until it runs.
  first-write: |
    A first topic and a test write, with the settings of an authorized user in client.properties:
        kafka-topics.sh --bootstrap-server '<host>:<port>' \
          --command-config client.properties --create --topic first-topic
        echo test | kafka-console-producer.sh --bootstrap-server '<host>:<port>' \
          --producer.config client.properties --sync --topic first-topic

ko:
  unsupported: >-
    @{cluster}: `fix --new`는 @{requirements} 설정을 작성할 수 없습니다. @{path}의 @{platform}에서는 개별
    값만 바꿉니다. 지원 대상은 프로퍼티 파일, Compose, Strimzi 매니페스트, Terraform의 MSK와
    Confluent Cloud입니다.
  template: >-
    @{cluster}: `fix --new`는 @{requirements} 설정을 작성할 수 없습니다. @{path}의 Kafka 리소스가
    템플릿이거나 일반 문서가 아니어서 개별 값만 바꿉니다. 수정안을 보려면 렌더링한 매니페스트(차트는
    `helm template`)를 다른 디렉터리에 저장하고 그곳에서 `kafkalint fix --new`를 실행하십시오.
  script: "@{cluster}: `fix`는 스크립트를 수정하지 않으므로 @{requirements} 설정을 직접 바꾸십시오."
  script-settings: "@{path}의 스크립트에 넣을 설정. $ 문자는 셸과 템플릿에 맞게 이스케이프합니다:"
  replication: 브로커가 3대가 된 뒤에 적용할 설정. 그보다 적으면 토픽을 만들 수 없게 됩니다.
  input: "@{location}의 값이 @{value} 값이 되도록 @{inputs} 입력을 직접 바꾸십시오."
  switch: >-
    @{location}의 값이 @{value} 값이 되도록 직접 바꾸십시오. 입력이 계산된 값이거나, 설정되지 않았거나, 다른
    설정도 제어합니다.
  source: "입력은 @{location}에 설정되어 있습니다."
  prerequisite: "@{problem} 문제를 피하는 변경. 그 전까지 `fix --new`는 이 수정을 생략합니다. @{message}"
  next-run: >-
    @{cluster} 클러스터는 아직 배포하지 마십시오. 가용 영역 3개의 노드를 파일에 추가하면 `kafkalint fix --new`가
    시작 방법과 그다음 단계를 안내합니다.
  start: 그다음 클러스터를 배포하고 실행될 때까지 기다립니다.
  start-others: 그다음 노드가 모두 갖춰진 클러스터만 배포하고 실행될 때까지 기다립니다.
  first-write: "권한이 있는 사용자의 설정을 client.properties에 저장한 뒤, 첫 토픽 생성과 쓰기 테스트:"
