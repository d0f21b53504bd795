id: zk-unsafe-durability
title: ZooKeeper runs without important safeguards
impact: data-loss
severity: {production: high, test: medium, development: low}
for: zookeeper
check: zookeeper.safeguards
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#Unsafe+Options
why: |
  With forceSync=no, a power failure can undo acknowledged changes. With snapshot.trust.empty=true,
  a server that has lost its data can rejoin and vote. With skipACL=yes, ZooKeeper does not check
  ACLs.
problems:
  fsync-disabled:
    title: ZooKeeper does not sync writes to disk
    message: "{zookeeper.name} {has|have} {item}=no."
    why: A power failure can undo acknowledged changes.
    fix:
      summary: Remove `{item}=no`
      unset:
        - "{item}"
      effect: restart
      unsafe: true
  acls-skipped:
    title: ZooKeeper does not check ACLs
    impact: exposure
    message: "{zookeeper.name} {has|have} {item}=yes."
    why: Any client can change or delete Kafka's metadata.
    fix:
      summary: Remove {item}=yes
      short: Remove `skipACL`, once the brokers have the credentials that the ACLs require
      unset:
        - "{item}"
      effect: restart
      unsafe: true
      note: First make sure that the brokers have the credentials that the ACLs require.
  empty-snapshot-trusted:
    title: ZooKeeper starts without a snapshot
    severity: {production: medium, test: low, development: low}
    message: "{zookeeper.name} {has|have} {item}=true."
    why: A server that has lost its data can rejoin and vote, which can lose metadata.
    fix:
      summary: Remove {item}=true
      short: Remove `snapshot.trust.empty`, once the server has written a snapshot
      unset:
        - "{item}"
      effect: restart
      unsafe: true
      note: >-
        First wait until the server has written a snapshot. Without one, it fails to start.
ko:
  title: ZooKeeper가 중요한 안전장치를 끈 채 실행됩니다
  why: >-
    정전이 나면 forceSync=no 때문에 이미 확정된 변경이 사라질 수 있습니다. snapshot.trust.empty=true면 데이터를 잃은 서버가
    다시 참여해 투표할 수 있습니다. skipACL=yes면 ZooKeeper가 ACL을 검사하지 않습니다.
  problems:
    fsync-disabled:
      title: ZooKeeper가 쓰기를 디스크에 동기화하지 않습니다
      message: "{zookeeper.name}에 {item}=no 설정이 있습니다."
      why: 정전이 나면 이미 확인된 변경이 사라질 수 있습니다.
      fix: "`{item}=no` 설정을 제거합니다"
    acls-skipped:
      title: ZooKeeper가 ACL을 검사하지 않습니다
      message: "{zookeeper.name}에 {item}=yes 설정이 있습니다."
      why: 어떤 클라이언트든 Kafka 메타데이터를 바꾸거나 삭제할 수 있습니다.
      fix:
        summary: "{item}=yes 설정을 제거합니다"
        short: ACL에 필요한 인증 정보를 브로커에 준 뒤 `skipACL`을 제거합니다
        note: 먼저 ACL이 요구하는 인증 정보가 브로커에 있는지 확인하십시오.
    empty-snapshot-trusted:
      title: ZooKeeper가 스냅샷 없이도 시작됩니다
      message: "{zookeeper.name}에 {item}=true 설정이 있습니다."
      why: 데이터를 잃은 서버가 다시 참여해 투표하면 메타데이터가 유실될 수 있습니다.
      fix:
        summary: "{item}=true 설정을 제거합니다"
        short: 서버가 스냅샷을 기록한 뒤 `snapshot.trust.empty`를 제거합니다
        note: 먼저 서버가 스냅샷을 기록할 때까지 기다리십시오. 스냅샷이 없으면 시작되지 않습니다.
examples:
  - bad: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      # finding: fsync-disabled
      forceSync=no
  - bad: compose
    name: as an option of Java
    by-hand: the variable may hold other options
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            # finding: fsync-disabled
            KAFKA_OPTS: -Dzookeeper.forceSync=no
  - bad: zoo.cfg
    name: options left over from an upgrade
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      # finding: acls-skipped
      skipACL=yes
      # finding: empty-snapshot-trusted
      snapshot.trust.empty=true
  - good: zoo.cfg
    name: safe defaults
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  - undecided: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      forceSync=${SYNC}
