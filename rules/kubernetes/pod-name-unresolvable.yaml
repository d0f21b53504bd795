id: pod-name-unresolvable
title: Pods cannot resolve each other's names
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: cluster.platform == "kubernetes"
check: kubernetes.pods.dns_name
references:
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id
  - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
why: >-
  A pod has a DNS name such as kafka-0.kafka only if serviceName is a headless Service that selects
  it. Servers and clients that use such a name cannot connect.
problems:
  service-name-mismatch:
    title: serviceName is not the headless Service of the pods
    message: The serviceName of {node.name} is {service}, but the headless Service is named {headless}.
    fix:
      summary: Set `serviceName` to `{headless}`, and use that name in the addresses of the pods
      effect: restart
      note: >-
        This field is immutable. To change it, delete the StatefulSet with --cascade=orphan, which
        keeps its pods and volumes, and apply it again.
ko:
  title: 파드가 서로의 이름을 찾지 못합니다
  why: >-
    serviceName이 파드를 선택하는 헤드리스 Service일 때만 kafka-0.kafka 같은 DNS 이름이
    생깁니다. 이런 이름을 쓰는 서버와 클라이언트는 연결할 수 없습니다.
  problems:
    service-name-mismatch:
      title: serviceName이 파드의 헤드리스 Service가 아닙니다
      message: "{node.name}의 serviceName({service})이 헤드리스 Service의 이름({headless})과 다릅니다."
      fix:
        summary: "`serviceName: {headless}` 설정을 적용하고 파드 주소에도 그 이름을 사용합니다"
        note: 이 필드는 변경할 수 없습니다. 파드와 볼륨이 유지되도록 --cascade=orphan으로 StatefulSet을 삭제한 뒤 다시 적용하십시오.
examples:
  - bad: kubernetes
    name: the Service has another name
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: kafka-headless}
      spec:
        clusterIP: None
        selector: {app: kafka}
        ports: [{port: 9092}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        # finding: service-name-mismatch
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
  - good: kubernetes
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: kafka}
      spec:
        clusterIP: None
        selector: {app: kafka}
        ports: [{port: 9092}]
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
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
