id: zk-client-plaintext
title: Traffic between brokers and ZooKeeper does not use TLS
impact: exposure
severity: {production: medium, test: low, development: off}
pedantic: true
for: cluster
when: size(cluster.brokers) > 0 && cluster.is_zookeeper_mode
require: "!cluster.has_plaintext_zookeeper_traffic"
message: The brokers connect to ZooKeeper without TLS.
guide: "6"
references:
  - https://kafka.apache.org/39/documentation.html#zk_authz
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#Quorum+TLS
peers: [conduktor/ENC-003, conduktor/ZK-003]
why: |
  Kafka stores ACLs, SCRAM credentials and topic settings in ZooKeeper. An attacker who can modify
  this traffic controls the cluster.
fix:
  summary: Connect the brokers to ZooKeeper's TLS port. That needs Kafka 2.5 or later
  settings: |
    zookeeper.ssl.client.enable=true
    zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
    zookeeper.ssl.truststore.location=<truststore>
  stages:
    - >-
      Give every ZooKeeper server a certificate, NettyServerCnxnFactory and a secureClientPort
      in addition to its current port. Restart one server at a time.
    - >-
      Apply the settings above, and use the new port in zookeeper.connect. Restart one broker
      at a time.
    - Close the plaintext port once no client uses it.
  note: Until then, allow only the brokers to reach ZooKeeper.
ko:
  title: 브로커와 ZooKeeper 사이의 통신이 TLS를 사용하지 않습니다
  message: 브로커가 TLS 없이 ZooKeeper에 연결합니다.
  why: >-
    Kafka는 ACL, SCRAM 인증 정보, 토픽 설정을 ZooKeeper에 저장합니다. 이 트래픽을 변조할 수 있는 공격자는 클러스터를 장악할 수 있습니다.
  fix:
    summary: 브로커를 ZooKeeper의 TLS 포트에 연결합니다. Kafka 2.5 이상이 필요합니다
    stages:
      - >-
        모든 ZooKeeper 서버에 기존 포트를 둔 채 인증서, NettyServerCnxnFactory, secureClientPort를 설정하고 한
        대씩 재시작합니다.
      - 위 설정을 적용하고 zookeeper.connect를 새 포트로 바꾼 뒤 브로커를 한 대씩 재시작합니다.
      - 사용하는 클라이언트가 없어지면 평문 포트를 닫습니다.
    note: 그때까지는 브로커만 ZooKeeper에 접근할 수 있게 하십시오.
examples:
  - bad: server.properties
    text: |
      # finding:
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2182,zk2:2182,zk3:2182
      zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
      zookeeper.set.acl=true
      zookeeper.ssl.client.enable=true
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2182,zk2:2182,zk3:2182
      zookeeper.ssl.client.enable=${ZK_TLS}
