id: brokers-autoscaled
title: Autoscaler removes brokers that hold data
impact: outage
severity: {production: medium, test: low, development: low}
for: broker
when: has(broker.is_autoscaled)
require: broker.is_autoscaled == false
message: An autoscaler changes the number of broker pods in the workload of {broker.name}.
references:
  - https://kafka.apache.org/documentation/#basic_ops_cluster_expansion
why: >-
  Kafka does not move partitions automatically. A new broker takes no existing load, and removing a
  broker takes its replicas offline.
fix:
  summary: Set replicas to the current number of brokers and remove the autoscaler
  note: >-
    Before you remove a broker, move its partitions with kafka-reassign-partitions.sh or Cruise
    Control.
ko:
  title: 오토스케일러가 데이터가 있는 브로커를 제거합니다
  message: 오토스케일러가 {broker.name} 워크로드의 브로커 파드 수를 변경합니다.
  why: Kafka는 파티션을 자동으로 옮기지 않습니다. 새 브로커는 기존 부하를 나누지 못하고, 브로커를 제거하면 그 복제본이 오프라인이 됩니다.
  fix:
    summary: replicas를 현재 브로커 수로 설정하고 오토스케일러를 제거합니다
    note: 브로커를 제거하기 전에 kafka-reassign-partitions.sh나 Cruise Control로 파티션을 옮기십시오.
examples:
  - bad: manifest.yaml
    text: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: kafka}
      spec:
        # finding:
        scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: kafka}
        minReplicas: 3
        maxReplicas: 9
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.4.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
  - good: manifest.yaml
    name: the autoscaler of another program
    text: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop-of-kafka}
        minReplicas: 3
        maxReplicas: 9
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.4.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]
