"""Two Kustomize bases for tests: one with Strimzi resources and one with a StatefulSet."""

KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders, labels: {tier: data}}
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
  entityOperator: {topicOperator: {}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 100Gi}
"""
WORKLOAD = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 1
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      serviceAccountName: kafka
      topologySpreadConstraints:
        - {topologyKey: zone, maxSkew: 1, labelSelector: {matchLabels: {app: kafka}}}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          ports: [{containerPort: 9092}, {containerPort: 9093}]
          envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: passwords}}]
          env:
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_NUM_PARTITIONS, value: "6"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(SERVICE):9092"}
          volumeMounts: [{name: data, mountPath: /data}]
        - {name: agent, image: "example.org:5000/agent"}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]
---
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec: {clusterIP: None, selector: {app: kafka}, ports: [{name: client, port: 9092}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: kafka}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kafka}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: kafka}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: ebs.csi.aws.com
"""
STRIMZI = {"base/kafka.yaml": KAFKA, "base/kustomization.yaml": "resources: [kafka.yaml]\n"}
PODS = {
    "pods/kafka.yaml": WORKLOAD,
    "pods/kustomization.yaml": """\
resources: [kafka.yaml]
configMapGenerator:
  - {name: settings, literals: [KAFKA_LOG_DIRS=/data, 'KAFKA_MIN_INSYNC_REPLICAS="2"']}
secretGenerator:
  - {name: passwords, literals: [KAFKA_SSL_KEY_PASSWORD=tawny-owl-4711]}
""",
}


def json_patch(operations: str, target: str = "kind: Kafka", key: str = "patches") -> str:
    return f"{key}:\n- target: {{{target}}}\n  patch: |-\n    - {operations}\n"
