id: recovery-single-threaded
title: One thread recovers terabytes after a crash
impact: outage
severity: {production: low, test: off, development: off}
for: broker
when: has(broker.disk_bytes) && broker.disk_bytes >= 1099511627776
require: broker["num.recovery.threads.per.data.dir"] >= 2
message: num.recovery.threads.per.data.dir is 1 on {broker.name}, with at least 1 TiB of disks.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_num.recovery.threads.per.data.dir
why: >-
  After a crash, a broker checks the last segments of every partition before it rejoins. With one
  thread that can take hours, during which a second failure can cause an outage.
fix:
  summary: Raise num.recovery.threads.per.data.dir to 8
  set:
    num.recovery.threads.per.data.dir: 8
  effect: rolling-restart
ko:
  title: 장애 후 테라바이트급 데이터를 스레드 하나로 복구합니다
  message: "{broker.name}의 디스크는 1 TiB 이상인데 num.recovery.threads.per.data.dir=1입니다."
  why: >-
    비정상 종료된 브로커는 모든 파티션의 마지막 세그먼트를 검사한 뒤 복귀합니다. 스레드가 하나이면 몇 시간이 걸릴 수
    있고, 그사이 장애가 또 나면 서비스가 중단될 수 있습니다.
  fix: num.recovery.threads.per.data.dir을 8로 올립니다
examples:
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        storage: {type: persistent-claim, size: 4Ti, class: gp3}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.1.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          config:
            # finding:
            num.recovery.threads.per.data.dir: 1
  - good: strimzi
    name: a disk that one thread reads soon enough
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        storage: {type: persistent-claim, size: 100Gi, class: gp3}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.4.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          config: {num.recovery.threads.per.data.dir: 1}
