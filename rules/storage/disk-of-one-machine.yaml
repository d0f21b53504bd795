id: disk-of-one-machine
title: The data is on a disk that only one machine has
impact: outage
severity: {production: low, test: off, development: off}
for: directory
when: directory.node.software == "kafka"
require: is_absent(directory.machine_disk)
message: "{directory.node.name}: data is on local disks of the Kubernetes nodes (storage class {directory.machine_disk}), so a broker's pod cannot start once its node is replaced"
references:
  - https://kubernetes.io/docs/concepts/storage/volumes/#local
  - https://strimzi.io/docs/operators/latest/deploying
why: |
  A local volume binds its pod to one machine. When the machine is gone, the pod waits for a volume that
  does not exist any more, until its claim is deleted by hand. The broker then starts with an empty disk
  and copies all of its replicas again.
fix:
  summary: Use a storage class whose disks outlive the machines, or plan to delete the broker's PersistentVolumeClaim after a machine is lost
  note: Local disks are faster. They are no risk for the records as long as every topic has three replicas.
  by-hand: the data has to move
examples:
  - bad: strimzi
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
          class: local-nvme
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.1.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - good: strimzi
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
          version: 4.1.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
