id: hardware-fast-in-bursts
title: Disks or machines are fast only for a while
impact: outage
severity: {production: medium, test: off, development: off}
for: hardware
require: hardware.burst == ""
message: "{hardware.name}: {hardware.burst} is fast only until its burst credits are used up; after that, followers and clients fall behind"
references:
  - https://docs.aws.amazon.com/ebs/latest/userguide/general-purpose.html
  - https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/burstable-performance-instances.html
why: |
  A broker that comes back, or gets more partitions, copies records for hours. That uses up the credits
  of its disk or machine, on all brokers at about the same time. Followers then leave the in-sync
  replicas, and producers time out.
fix:
  summary: Use gp3 volumes with the IOPS and throughput that the brokers need, and machines without CPU credits
  by-hand: the load decides on the size
  note: AWS changes the type of a volume while it is in use.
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
