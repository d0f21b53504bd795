image:
  repository: confluentinc/cp-kafka
  tag: ""
replicas: 3
storage:
  size: 100Gi
resources:
  limits: {memory: 4Gi}
environment:
  KAFKA_DEFAULT_REPLICATION_FACTOR: 2
  KAFKA_LOG_SEGMENT_BYTES: 1073741824
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
listeners:
  - {name: CLIENT, port: 9092}
  - {name: INTERNAL, port: 9093}
quotas:
  enabled: false
# Broker settings of the second cluster, which an operator runs.
strimzi:
  name: '{{ .Release.Name }}-audit'
  version: 4.2.0
  config:
    default.replication.factor: 1
    min.insync.replicas: 1
  topics:
    - name: payments
