id: difference-unchecked
title: Edit needs a review
impact: upkeep
severity: {production: low, test: "off", development: "off"}
for: transition
when: environment != "test" && environment != "development"
check: changes.differences.unchecked
effect: unchecked
references:
  - https://kafka.apache.org/documentation/#operations
why: It is none of the operations that are known to be safe for a running cluster, and no rule decides it.
fix: Review the edit manually, or apply it to a test cluster first.
problems:
  names:
    message: "Review this: kafkalint cannot tell what {edits} does."
    outcome: "review this: kafkalint cannot tell what {edits} does"
ko:
  title: 검토가 필요한 수정입니다
  why: 실행 중인 클러스터에 안전하다고 알려진 작업이 아니며, 그 영향을 판단하는 규칙도 없습니다.
  fix: 수정 내용을 직접 검토하거나 테스트 클러스터에 먼저 적용합니다.
  problems:
    names:
      message: "검토가 필요합니다. kafkalint는 {edits}의 영향을 알 수 없습니다."
      outcome: "검토 필요: {edits}의 영향을 알 수 없음"
examples:
  - bad: server.properties
    name: principals get other names
    files:
      before/server.properties: &base |
        node.id=1
        process.roles=broker
        controller.quorum.voters=100@controller-1:9093
        controller.listener.names=CONTROLLER
        listeners=SSL://:9093
        inter.broker.listener.name=SSL
        listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
      server.properties: |
        node.id=1
        process.roles=broker
        controller.quorum.voters=100@controller-1:9093
        controller.listener.names=CONTROLLER
        listeners=SSL://:9093
        inter.broker.listener.name=SSL
        listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
        # finding: names
        ssl.principal.mapping.rules=RULE:^CN=([^,]+).*$/$1/
  - good: server.properties
    name: more threads
    files:
      before/server.properties: *base
      server.properties: |
        node.id=1
        process.roles=broker
        controller.quorum.voters=100@controller-1:9093
        controller.listener.names=CONTROLLER
        listeners=SSL://:9093
        inter.broker.listener.name=SSL
        listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
        num.io.threads=16
