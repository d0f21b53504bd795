id: brokers-autoscaled
title: An autoscaler removes brokers that hold data
impact: outage
severity: {production: high, test: medium, development: low}
for: broker
when: has(broker.is_autoscaled)
require: broker.is_autoscaled == false
message: "{broker.name}: an autoscaler removes broker pods when the load drops, which takes their partitions offline"
references:
  - https://kafka.apache.org/documentation/#basic_ops_cluster_expansion
why: |
  Kafka moves no partitions by itself. A new broker gets none of the existing ones, so it takes no load from
  the others, and a broker that goes takes its replicas with it: partitions lose copies, or their only one.
fix:
  summary: Remove the autoscaler, and move partitions with kafka-reassign-partitions.sh or Cruise Control when the number of brokers changes
  by-hand: the autoscaler is a resource of its own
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
