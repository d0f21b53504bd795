id: kafka-not-statefulset
title: Pods are not managed by a StatefulSet
impact: outage
severity: {production: medium, test: low, development: off}
for: node
when: cluster.platform == "kubernetes"
check: kubernetes.pods.replacement
references:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
why: >-
  A rolling update of a Deployment starts the new pod before it stops the old one. The update cannot
  finish while the old pod holds the volume or the broker ID.
fix:
  summary: Use a StatefulSet, or make the Deployment stop the old pod first
  code: |
    spec:
      strategy:
        type: Recreate
problems:
  no-stable-identity:
    title: Pods have no stable names or volumes
    impact: data-loss
    severity: {production: critical, test: medium, development: low}
    message: A {kind} runs the {node.pod_count} pods of {node.name} without stable names or volumes.
    why: >-
      Each server needs an ID, an address and a volume that outlive its pod. Without them, a
      replaced pod loses its identity and its data.
    fix:
      summary: Run the pods as a StatefulSet with `volumeClaimTemplates` and a headless Service
      note: The new volumes are empty. Keep the old pods until their data is replicated to the new ones.
  volume-in-use:
    title: Rolling update waits for the old pod's volume
    message: A rolling update of {node.name} starts a new pod while the old pod still uses the volume.
ko:
  title: 파드를 StatefulSet으로 관리하지 않습니다
  why: Deployment의 롤링 업데이트는 기존 파드를 멈추기 전에 새 파드를 시작합니다. 기존 파드가 볼륨이나 브로커 ID를 점유하는 동안에는 업데이트가 끝나지 않습니다.
  fix: StatefulSet을 사용하거나 Deployment가 기존 파드를 먼저 멈추도록 합니다
  problems:
    no-stable-identity:
      title: 파드에 고정된 이름과 볼륨이 없습니다
      message: "{kind} 리소스가 {node.name}의 파드 {node.pod_count}개를 고정된 이름과 볼륨 없이 실행합니다."
      why: 서버마다 파드보다 오래 유지되는 ID, 주소, 볼륨이 필요합니다. 그렇지 않으면 교체된 파드는 ID와 데이터를 잃습니다.
      fix:
        summary: "`volumeClaimTemplates`와 헤드리스 Service를 갖춘 StatefulSet으로 파드를 실행합니다"
        note: 새 볼륨은 비어 있습니다. 데이터가 새 파드로 복제될 때까지 기존 파드를 유지하십시오.
    volume-in-use:
      title: 롤링 업데이트가 기존 파드의 볼륨을 기다립니다
      message: "{node.name}의 롤링 업데이트는 기존 파드가 볼륨을 사용하는 중에 새 파드를 시작합니다."
examples:
  - bad: kubernetes
    name: two brokers with one description
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        # finding: no-stable-identity
        name: kafka
      spec:
        replicas: 2
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
  - bad: kubernetes
    name: the new pod waits for the volume of the old one
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        # finding: volume-in-use
        name: kafka
      spec:
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            volumes: [{name: data, persistentVolumeClaim: {claimName: kafka}}]
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
  - good: kubernetes
    name: the old pod is stopped first
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            volumes: [{name: data, persistentVolumeClaim: {claimName: kafka}}]
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
  - good: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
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
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
