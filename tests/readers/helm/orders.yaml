---
# Source: orders/templates/settings.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: release-name-orders
data:
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 0@release-name-orders-0.release-name-orders:9094,1@release-name-orders-1.release-name-orders:9094,2@release-name-orders-2.release-name-orders:9094
  limits.env: |
    ulimit=100000

---
# Source: orders/templates/kafka.yaml
apiVersion: v1
kind: Service
metadata:
  name: release-name-orders
  labels:
    app.kubernetes.io/name: orders
    app.kubernetes.io/instance: "release-name"
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: orders
    app.kubernetes.io/instance: "release-name"
  ports:
    - {name: client, port: 9092}
    - {name: internal, port: 9093}
---
# Source: orders/templates/kafka.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: release-name-orders
spec:
  serviceName: release-name-orders
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: orders
      app.kubernetes.io/instance: "release-name"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: orders
        app.kubernetes.io/instance: "release-name"
      annotations:
        checksum/config: e56f890fc775ff0fa228ac2621dbfb53e2e6c0ee560b86b6557e74deed374aa3
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: "confluentinc/cp-kafka:8.2.0"
          command:
            - sh
            - -c
            - KAFKA_NODE_ID=${HOSTNAME##*-} exec /etc/confluent/docker/run
          envFrom:
            - configMapRef: {name: release-name-orders}
          env:
            - name: KAFKA_AUTO_CREATE_TOPICS_ENABLE
              value: "true"
            - name: KAFKA_DEFAULT_REPLICATION_FACTOR
              value: "2"
            - name: KAFKA_LOG_SEGMENT_BYTES
              value: "1073741824"
          resources:
            limits:
              memory: 4Gi
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}

---
# Source: orders/templates/audit.yaml
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: release-name-audit
spec:
  kafka:
    version: 4.2.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    config:
      default.replication.factor: 1
      min.insync.replicas: 1
---
# Source: orders/templates/audit.yaml
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: all
  labels:
    strimzi.io/cluster: release-name-audit
spec:
  replicas: 2
  roles: [broker, controller]
  storage: {type: ephemeral}
---
# Source: orders/templates/audit.yaml
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: payments
  labels: {strimzi.io/cluster: release-name-audit}
spec:
  partitions: 3
  replicas: 1
