id: zk-autopurge-disabled
title: ZooKeeper never deletes old snapshots
impact: upkeep
severity: {production: medium, test: low, development: off}
for: zookeeper
require: zookeeper.purge_interval > 0
message: ZooKeeper never purges old snapshots.
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_maintenance
why: |
  ZooKeeper regularly writes new snapshots and transaction logs, and by default deletes none of
  them. When the disk is full, the server stops. When a majority of the servers has stopped, the
  Kafka brokers fail as well.
fix:
  summary: Set `autopurge.purgeInterval=24` to delete old snapshots daily
  set:
    autopurge.purgeInterval: 24
  effect: restart
  note: >-
    ZooKeeper keeps the latest three snapshots and their logs, unless autopurge.snapRetainCount
    is higher.
ko:
  title: ZooKeeper가 오래된 스냅샷을 삭제하지 않습니다
  message: ZooKeeper가 오래된 스냅샷을 정리하지 않습니다.
  why: >-
    ZooKeeper는 스냅샷과 트랜잭션 로그를 주기적으로 새로 쓰지만 기본 설정에서는 하나도 지우지 않습니다. 디스크가 가득 차면 서버가 멈추고, 과반수가
    멈추면 Kafka 브로커도 장애가 납니다.
  fix:
    summary: 오래된 스냅샷을 매일 삭제하도록 `autopurge.purgeInterval=24`를 설정합니다
    note: autopurge.snapRetainCount를 높이지 않으면 최근 스냅샷 3개와 해당 로그가 보존됩니다.
examples:
  - bad: zoo.cfg
    name: ZooKeeper defaults to 0
    text: |
      tickTime=2000
      # finding:
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - bad: compose
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            # finding:
            ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 0
  - good: zoo.cfg
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
      autopurge.purgeInterval=24
  - undecided: compose
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: ${PURGE}
