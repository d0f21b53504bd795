id: pods-on-spot-machines
title: Pods run on spot instances
impact: outage
severity: {production: medium, test: off, development: off}
for: node
when: has(node.spot)
require: size(node.spot) == 0
message: The pods of {node.name} run only on spot nodes ({node.spot}).
references:
  - https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-interruptions.html
  - https://cloud.google.com/kubernetes-engine/docs/concepts/spot-vms
why: >-
  The cloud reclaims spot instances at short notice, often several at once and regardless of a
  PodDisruptionBudget. Partitions then lose several replicas, and the quorum its majority.
fix: Select on-demand nodes in the nodeSelector or node affinity of the pods.
ko:
  title: 파드가 스팟 인스턴스에서 실행됩니다
  message: "{node.name}의 파드는 스팟 노드({node.spot})에서만 실행됩니다."
  why: >-
    클라우드는 PodDisruptionBudget과 관계없이 짧은 예고 후 스팟 인스턴스를, 흔히 여러 대를 한꺼번에
    회수합니다. 그러면 파티션은 여러 복제본을, 쿼럼은 과반수를 잃습니다.
  fix: 파드의 nodeSelector나 노드 어피니티에서 온디맨드 노드를 선택합니다.
examples:
  - bad: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            nodeSelector:
              # finding:
              eks.amazonaws.com/capacityType: SPOT
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: events}}
      spec:
        replicas: 3
        roles: [broker]
        storage: {type: persistent-claim, size: 100Gi}
        template:
          pod:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        # finding:
                        - {key: karpenter.sh/capacity-type, operator: In, values: [spot]}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
  - good: kubernetes
    name: other machines will do as well
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                    - matchExpressions:
                        - {key: karpenter.sh/capacity-type, operator: In, values: [spot, on-demand]}
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
                labelSelector: {matchLabels: {app: kafka}}
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
