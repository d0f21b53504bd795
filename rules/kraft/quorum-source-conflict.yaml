id: quorum-source-conflict
title: Static and dynamic quorum settings conflict
impact: broken
severity: {production: medium, test: medium, development: low}
pedantic: true
for: node
when: node.is_kraft
check: kraft.quorum_source
references:
  - https://kafka.apache.org/documentation/#kraft_nodes
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-853%3A+KRaft+Controller+Membership+Changes
why: >-
  A static quorum uses controller.quorum.voters, and a dynamic one uses
  controller.quorum.bootstrap.servers. With both, the configuration does not show which controllers
  vote.
problems:
  both-set:
    title: Voters and bootstrap servers are both set
    message: >-
      {node.name} {sets|set} both controller.quorum.voters and controller.quorum.bootstrap.servers.
    fix:
      summary: Remove `controller.quorum.bootstrap.servers` from a static quorum
      unset:
        - controller.quorum.bootstrap.servers
      effect: rolling-restart
      note: "If kraft.version is 1, the quorum is dynamic: remove controller.quorum.voters instead."
ko:
  title: 정적 쿼럼과 동적 쿼럼 설정이 충돌합니다
  why: >-
    정적 쿼럼은 controller.quorum.voters를, 동적 쿼럼은
    controller.quorum.bootstrap.servers를 사용합니다. 둘 다 있으면 어느 컨트롤러가 투표하는지 설정만으로
    알 수 없습니다.
  problems:
    both-set:
      title: 투표자와 부트스트랩 서버가 모두 설정되었습니다
      message: "{node.name}에 controller.quorum.voters와 controller.quorum.bootstrap.servers가 모두 설정되어 있습니다."
      fix:
        summary: 정적 쿼럼에서는 `controller.quorum.bootstrap.servers`를 제거합니다
        note: kraft.version이 1이면 동적 쿼럼이므로 대신 controller.quorum.voters를 제거합니다.
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      # finding: both-set
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    name: a dynamic quorum
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093
      controller.listener.names=CONTROLLER
