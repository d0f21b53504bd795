id: hardware-fast-in-bursts
title: Disk or machine depends on burst credits
impact: outage
severity: {production: medium, test: off, development: off}
for: hardware
require: is_absent(hardware.burst)
message: The type {hardware.burst}, used for {hardware.name}, slows down when its burst credits run out.
references:
  - https://docs.aws.amazon.com/ebs/latest/userguide/general-purpose.html
  - https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/burstable-performance-instances.html
why: >-
  Replication after a restart or reassignment can use up the credits on all brokers at once. Followers
  then leave the in-sync replicas, and producers time out.
fix:
  summary: Replace {hardware.burst} with a type that has constant performance
  note:
    - when: hardware.burst in ["gp2", "st1", "sc1"]
      text: >-
        Use gp3 with the IOPS and throughput that the brokers need. AWS can change the type of a volume
        while it is in use.
    - when: '!(hardware.burst in ["gp2", "st1", "sc1"])'
      text: Replace one machine at a time, and wait each time until no partition is under-replicated.
ko:
  title: 디스크나 머신이 버스트 크레딧에 의존합니다
  message: "{hardware.name}에 사용하는 {hardware.burst} 유형은 버스트 크레딧이 소진되면 느려집니다."
  why: 재시작이나 재할당 뒤의 복제로 모든 브로커의 크레딧이 동시에 소진될 수 있습니다. 그러면 팔로워가 ISR에서 빠지고 프로듀서가 시간 초과됩니다.
  fix:
    summary: "{hardware.burst} 대신 성능이 일정한 유형을 사용합니다"
    note:
      - 브로커에 필요한 IOPS와 처리량을 갖춘 gp3를 사용하십시오. AWS에서는 사용 중인 볼륨의 유형을 바꿀 수 있습니다.
      - 머신을 한 대씩 교체하고 매번 복제 부족 파티션이 없어질 때까지 기다립니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_ebs_volume" "kafka_data" {
        availability_zone = "eu-west-1a"
        # finding:
        type              = "gp2"
        size              = 500
      }
  - bad: main.tf
    name: a small machine
    text: |
      resource "aws_instance" "kafka" {
        ami           = "ami-1"
        # finding:
        instance_type = "t3.large"
      }
  - bad: strimzi
    name: a storage class of Kubernetes
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        storage:
          type: persistent-claim
          size: 100Gi
          # finding:
          class: gp2
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.1.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: manifest.yaml
    name: what a storage class makes
    text: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: fast}
      provisioner: ebs.csi.aws.com
      parameters: {type: gp2}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.4.0
                env: [{name: KAFKA_LOG_DIRS, value: /data/kafka}]
                volumeMounts: [{name: data, mountPath: /data}]
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              # finding:
              storageClassName: fast
              resources: {requests: {storage: 100Gi}}
  - good: main.tf
    name: a volume that needs no credits, and one that has none
    files:
      server.properties: |
        broker.id=0
        log.dirs=/data/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      main.tf: |
        resource "aws_ebs_volume" "kafka_data" {
          type = "gp2"
          size = 2000
        }
        resource "aws_ebs_volume" "kafka_more_data" {
          type = "gp3"
          size = 500
        }
