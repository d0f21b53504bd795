id: zk-no-authentication
title: Kafka's metadata in ZooKeeper is not protected
impact: exposure
severity: {production: medium, test: low, development: off}
for: cluster
when: cluster.has_zookeeper
check: zookeeper.metadata_access
guide: "6"
references:
  - https://kafka.apache.org/39/documentation.html#zk_authz
peers: [conduktor/ZK-001, conduktor/ZK-002, axonops/security.zookeeper.acl]
why: |
  Kafka's ACLs do not apply to its metadata in ZooKeeper. A client with access to ZooKeeper can
  grant itself any permission, change credentials and delete topics.
fix:
  summary: >-
    Authenticate the brokers to ZooKeeper, then protect the metadata with `zookeeper.set.acl=true`
  stages:
    - >-
      Enable SASL or client certificates in ZooKeeper if neither is enabled. Restart one server
      at a time.
    - >-
      Authenticate all brokers as the same user, or with certificates that have the same distinguished
      name. Restart one broker at a time.
    - text: Enable ACLs on every broker, and restart one at a time.
      settings: zookeeper.set.acl=true
    - >-
      Run zookeeper-security-migration.sh with --zookeeper.acl=secure to protect the existing
      metadata.
  note: Until then, allow only the brokers to reach ZooKeeper.
problems:
  anonymous-clients:
    title: ZooKeeper does not authenticate clients
    message: ZooKeeper accepts unauthenticated clients on {servers}.
  acls-not-set:
    title: Brokers set no ACLs in ZooKeeper
    message: The brokers' metadata in ZooKeeper has no ACLs.
ko:
  title: ZooKeeper에 저장된 Kafka 메타데이터가 보호되지 않습니다
  why: >-
    Kafka의 ACL은 ZooKeeper에 있는 메타데이터에는 적용되지 않습니다. ZooKeeper에 접근할 수 있는 클라이언트는 스스로 권한을 부여하고,
    인증 정보를 바꾸고, 토픽을 삭제할 수 있습니다.
  fix:
    summary: 브로커가 ZooKeeper에 인증하도록 한 뒤 `zookeeper.set.acl=true`로 메타데이터를 보호합니다
    stages:
      - ZooKeeper에 SASL이나 클라이언트 인증서 인증이 없다면 켜고 서버를 한 대씩 재시작합니다.
      - 모든 브로커가 같은 사용자나 DN이 같은 인증서로 인증하도록 하고 한 대씩 재시작합니다.
      - 모든 브로커에서 ACL을 켜고 한 대씩 재시작합니다.
      - zookeeper-security-migration.sh를 --zookeeper.acl=secure로 실행해 기존 메타데이터를 보호합니다.
    note: 그때까지는 브로커만 ZooKeeper에 접근할 수 있게 하십시오.
  problems:
    anonymous-clients:
      title: ZooKeeper가 클라이언트를 인증하지 않습니다
      message: ZooKeeper 서버({servers})가 인증하지 않은 클라이언트를 허용합니다.
    acls-not-set:
      title: 브로커가 ZooKeeper에 ACL을 설정하지 않습니다
      message: ZooKeeper에 있는 브로커 메타데이터에 ACL이 없습니다.
examples:
  - bad: zoo.cfg
    name: ZooKeeper does not authenticate clients by default
    text: |
      # finding: anonymous-clients
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - bad: server.properties
    name: brokers set no ACLs by default
    text: |
      # finding: acls-not-set
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: zoo.cfg.j2
    name: a template in which only the servers are variable
    text: |
      # finding: anonymous-clients
      tickTime=2000
      initLimit=10
      dataDir=/var/lib/zookeeper
      clientPort=2181
      {% for host in groups['zookeeper'] %}
      server.{{ hostvars[host].zookeeper_id }}={{ host }}:2888:3888
      {% endfor %}
  - good: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      requireClientAuthScheme=sasl
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      zookeeper.set.acl=${ZK_ACL}
