id: listener-fails-on-some-nodes
title: Listener fails on some nodes only
impact: broken
severity: {production: high, test: medium, development: medium}
since: "0.3"
for: endpoint
when: cluster.is_running
check: listeners.probe_differences.listener_differences
guide: "7"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners
  - https://kafka.apache.org/documentation/#security_ssl_signing
why: >-
  A follower opens its own connections, so it stays in sync although nothing can connect to it.
  Writes fail once it leads their partitions, or the quorum.
fix:
  summary: Configure {endpoint.listener} on {endpoint.node_name} like on the other nodes
  effect: restart
problems:
  unreachable:
    title: Listener is unreachable, unlike on the other nodes
    message: >-
      {endpoint.listener} answers on the other nodes, but not on {endpoint.node_name}
      ({error}).
    fix:
      summary: >-
        Compare `listeners`, `advertised.listeners` and the firewall rules of {endpoint.node_name}
        with those of another node
      effect: restart
  protocol-differs:
    title: Listener has another protocol than on the other nodes
    message: "{endpoint.listener} uses {protocol} on {endpoint.node_name}, but {usual} on most nodes."
    fix:
      summary: >-
        Map {endpoint.listener} to {usual} in `listener.security.protocol.map` of
        {endpoint.node_name}
      note: To change the protocol, add a second listener and move the clients to it.
      effect: restart
  untrusted:
    title: Certificate is not trusted like those of the other nodes
    message: >-
      The certificate of {endpoint.listener} on {endpoint.node_name} is from {issuer}, and cannot be
      verified like those of the other nodes.
    fix:
      summary: Give {endpoint.node_name} a certificate from the CA of the other nodes
      note: >-
        If you are replacing the CA, and all nodes and clients trust both, add both to the
        truststore of kafkalint.
      effect: restart
  wrong-name:
    title: Certificate lacks its host, unlike on the other nodes
    message: >-
      The certificate of {endpoint.listener} on {endpoint.node_name} is not valid for {host}.
    fix:
      summary: Issue a certificate that contains {host}
      effect: restart
ko:
  title: 일부 노드에서만 리스너가 실패합니다
  why: >-
    팔로워는 직접 연결을 열기 때문에 아무도 접속할 수 없어도 동기화 상태를 유지합니다. 이 노드가 파티션이나 쿼럼의 리더가 되면 쓰기가 실패합니다.
  fix:
    summary: "{endpoint.node_name}의 {endpoint.listener} 리스너를 다른 노드와 같게 설정합니다"
  problems:
    unreachable:
      title: 다른 노드와 달리 리스너에 접속할 수 없습니다
      message: "{endpoint.listener} 리스너가 다른 노드에서는 응답하지만 {endpoint.node_name}에서는 응답하지 않습니다({error})."
      fix:
        summary: "{endpoint.node_name}의 `listeners`, `advertised.listeners`, 방화벽 규칙을 다른 노드와 비교합니다"
    protocol-differs:
      title: 리스너의 프로토콜이 다른 노드와 다릅니다
      message: "{endpoint.listener} 리스너의 프로토콜이 {endpoint.node_name}에서는 {protocol}, 대부분의 노드에서는 {usual}입니다."
      fix:
        summary: "{endpoint.node_name}의 `listener.security.protocol.map`에서 {endpoint.listener} 리스너에 {usual} 프로토콜을 지정합니다"
        note: 프로토콜을 바꾸려면 리스너를 하나 더 추가하고 클라이언트를 옮기십시오.
    untrusted:
      title: 인증서를 다른 노드의 것처럼 신뢰할 수 없습니다
      message: "{endpoint.node_name}의 {endpoint.listener} 인증서(발급자: {issuer})를 다른 노드의 인증서처럼 검증할 수 없습니다."
      fix:
        summary: "{endpoint.node_name}에 다른 노드와 같은 CA가 발급한 인증서를 설치합니다"
        note: CA를 교체하는 중이고 모든 노드와 클라이언트가 두 CA를 신뢰한다면 kafkalint의 트러스트스토어에도 둘 다 추가하십시오.
    wrong-name:
      title: 다른 노드와 달리 인증서에 호스트 이름이 없습니다
      message: "{endpoint.node_name}의 {endpoint.listener} 인증서는 {host}에 유효하지 않습니다."
      fix:
        summary: "{host} 이름이 포함된 인증서를 발급합니다"
examples:
  - bad: snapshot.yaml
    finds: ["broker 3 · PEERS [unreachable]"]
    text: |
      probes:
        - {broker: 1, host: 10.0.0.1, port: 9093, listener: PEERS, reachable: true}
        - {broker: 2, host: 10.0.0.2, port: 9093, listener: PEERS, reachable: true}
        - {broker: 3, host: 10.0.0.3, port: 9093, listener: PEERS, reachable: false, error: connection refused}
  - bad: snapshot.yaml
    name: one broker was left in plaintext
    finds: ["broker 3 · CLIENTS [protocol-differs]"]
    text: |
      brokers:
        - id: 1
          configs:
            listeners: {value: "CLIENTS://kafka-1:9092", source: STATIC_BROKER_CONFIG}
            listener.security.protocol.map: {value: "CLIENTS:SSL", source: STATIC_BROKER_CONFIG}
        - id: 2
          configs:
            listeners: {value: "CLIENTS://kafka-2:9092", source: STATIC_BROKER_CONFIG}
            listener.security.protocol.map: {value: "CLIENTS:SSL", source: STATIC_BROKER_CONFIG}
        - id: 3
          configs:
            listeners: {value: "CLIENTS://kafka-3:9092", source: STATIC_BROKER_CONFIG}
            listener.security.protocol.map: {value: "CLIENTS:PLAINTEXT", source: STATIC_BROKER_CONFIG}
      probes:
        - {broker: 1, host: kafka-1, port: 9092, listener: CLIENTS}
        - {broker: 2, host: kafka-2, port: 9092, listener: CLIENTS}
        - {broker: 3, host: kafka-3, port: 9092, listener: CLIENTS}
  - bad: snapshot.yaml
    name: kafkalint trusts the CA of the other broker
    finds: ["broker 2 · PEERS [untrusted]"]
    text: |
      probes:
        - {broker: 1, host: kafka-1, port: 9093, listener: PEERS, trusted: true, hostname_matches: true, chain: [{subject: CN=kafka-1, issuer: CN=ca}]}
        - {broker: 2, host: kafka-2, port: 9093, listener: PEERS, trusted: false, trust_error: unknown CA, chain: [{subject: CN=kafka-2, issuer: CN=ca}]}
  - bad: snapshot.yaml
    name: kafkalint trusts no internal CA
    finds: ["broker 3 · PEERS [untrusted]", "broker 4 · PEERS [wrong-name]"]
    text: |
      probes:
        - {broker: 1, host: kafka-1, port: 9093, listener: PEERS, trust_error: unknown CA, chain: [{subject: CN=kafka-1, issuer: CN=ca}]}
        - {broker: 2, host: kafka-2.internal, port: 9093, listener: PEERS, trust_error: unknown CA, chain: [{subject: CN=kafka, issuer: CN=ca, names: ["*.internal"]}]}
        - {broker: 3, host: kafka-3, port: 9093, listener: PEERS, trust_error: unknown CA, chain: [{subject: CN=kafka-3, issuer: CN=other}]}
        - {broker: 4, host: kafka-4, port: 9093, listener: PEERS, trust_error: unknown CA, chain: [{subject: CN=kafka-1, issuer: CN=ca}]}
  - good: snapshot.yaml
    name: a firewall admits kafkalint only to its own host
    text: |
      probes:
        - {broker: 1, host: 10.0.0.1, port: 9093, listener: PEERS, reachable: true}
        - {broker: 2, host: 10.0.0.2, port: 9093, listener: PEERS, reachable: false, error: connection timed out}
        - {broker: 3, host: 10.0.0.3, port: 9093, listener: PEERS, reachable: false, error: connection timed out}
  - good: snapshot.yaml
    name: each broker has a self-signed certificate
    text: |
      probes:
        - {broker: 1, host: kafka-1, port: 9093, listener: PEERS, trust_error: self-signed, chain: [{subject: CN=kafka-1, issuer: CN=kafka-1}]}
        - {broker: 2, host: kafka-2, port: 9093, listener: PEERS, trust_error: self-signed, chain: [{subject: CN=kafka-2, issuer: CN=kafka-2}]}
        - {broker: 3, host: kafka-3, port: 9093, listener: PEERS, trust_error: self-signed, chain: [{subject: CN=kafka-3, issuer: CN=kafka-3}]}
