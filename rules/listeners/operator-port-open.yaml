id: operator-port-open
title: Administrative port does not require authentication
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: open_port.is_on_loopback
    severity: {production: low, test: low, development: off}
for: open-port
when: has(open_port.answers)
require: "!open_port.answers || open_port.rejects_anonymous"
message: "{open_port.service} on {open_port.name} accepts connections without authentication."
anonymous-access: if-serious
guide: "6"
references:
  - https://kafka.apache.org/documentation/#remote_jmx
  - https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_zkCommands
peers: [conduktor/JMX-001]
why: >-
  An open JMX port allows code execution inside the broker, and an open ZooKeeper port allows
  changes to ACLs and credentials. The port was reachable from the machine that ran this audit.
fix:
  summary: Restrict the port to the machines that need it, or enable authentication
  effect: restart
ko:
  title: 관리용 포트가 인증을 요구하지 않습니다
  message: "{open_port.name}의 {open_port.service} 서비스가 인증 없이 연결을 허용합니다."
  why: >-
    열린 JMX 포트로는 브로커 안에서 코드를 실행할 수 있고, 열린 ZooKeeper 포트로는 ACL과 자격 증명을 바꿀 수
    있습니다. 이 점검을 실행한 서버에서 포트에 접근할 수 있었습니다.
  fix: 포트를 필요한 서버에만 허용하거나 인증을 활성화합니다
examples:
  - bad: snapshot.yaml
    finds: ["zk-1:2181"]
    text: |
      open_ports:
        - {host: zk-1, port: 2181, service: zookeeper, answers: true}
        - {host: kafka-1, port: 9999, service: jmx, answers: false}
  - good: snapshot.yaml
    text: |
      open_ports: [{host: kafka-1, port: 9999, service: jmx}]
  - good: snapshot.yaml
    name: ZooKeeper requires SASL after the handshake
    text: |
      open_ports:
        - {host: zk-1, port: 2181, service: zookeeper, answers: true, rejects_anonymous: true}
