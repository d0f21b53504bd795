id: resource-misconfigured
title: A resource for Kafka is refused or does not work as it is written
impact: broken
severity: {production: critical, test: critical, development: high}
escalate:
  - when: operator_check.outcome == "doubtful"
    severity: {production: medium, test: medium, development: medium}
  - when: operator_check.outcome == "limited"
    impact: outage
    severity: {production: medium, test: low, development: low}
for: operator-check
when: operator_check.outcome in ["misconfigured", "doubtful", "limited"]
require: operator_check.problem == ""
message: "{operator_check.name}: {operator_check.problem}"
references:
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
why: |
  The file can be read, so plans and templates pass. The cloud or Kubernetes refuses the resource when it is
  created, or what it creates never reaches the brokers, and the reason may be in another resource: a role, a
  route, the login that the cluster wants.
fix: |
  {operator_check.remedy}.
examples:
  - bad: values.yaml
    name: values of a chart that give several brokers one address
    text: |
      controller: {replicaCount: 3}
      extraConfig: default.replication.factor=3
      externalAccess:
        enabled: true
        controller:
          service:
            type: NodePort
            # finding:
            domain: kafka.example.com:30000
            # finding:
            nodePorts: [30000, 30001]
  - bad: values.yaml
    name: one address for all brokers of an older chart
    text: |
      replicaCount: 3
      defaultReplicationFactor: 3
      offsetsTopicReplicationFactor: 3
      # finding:
      advertisedListeners: PLAINTEXT://192.168.1.1:32500
  - bad: strimzi
    name: one address and port for several brokers
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - name: external
              port: 9094
              type: loadbalancer
              tls: true
              configuration:
                brokers:
                  # finding:
                  - {broker: 0, advertisedHost: kafka.example.com}
                  - {broker: 1, advertisedHost: kafka.example.com}
  - bad: values.yaml
    name: node ports that the chart or Kubernetes refuses
    text: |
      controller: {replicaCount: 3}
      extraConfig: log.dirs=/bitnami/kafka/data
      externalAccess:
        enabled: true
        controller:
          service:
            # finding:
            type: NodePort
        broker:
          service:
            # finding:
            nodePorts: [9094]
  - bad: strimzi
    name: volumes and node ports with numbers that cannot be
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: all, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage:
          type: jbod
          volumes:
            - {id: 0, type: persistent-claim, size: 100Gi}
            # finding:
            - {id: 0, type: persistent-claim, size: 100Gi}
            # finding:
            - {type: persistent-claim, size: 100Gi}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - name: external
              port: 9094
              type: nodeport
              tls: true
              configuration:
                # finding:
                bootstrap: {nodePort: 9094}
  - bad: strimzi
    name: certificates of another cluster
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaConnect
      metadata: {name: connect}
      spec:
        replicas: 3
        groupId: connect
        bootstrapServers: orders-kafka-bootstrap:9093
        tls:
          trustedCertificates:
            # finding:
            - {secretName: payments-cluster-ca-cert, pattern: "*.crt"}
  - bad: strimzi
    name: a topic under a name that Kubernetes refuses
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata:
        # finding:
        name: customer_addresses
        labels: {strimzi.io/cluster: orders}
      spec: {topicName: customer_addresses, partitions: 6, replicas: 3}
  - bad: helm
    name: addresses that the chart may not ask for
    text: |
      image:
        repository: bitnamilegacy/kafka
      controller:
        replicaCount: 3
      externalAccess:
        enabled: true
        autoDiscovery:
          # finding:
          enabled: true
  - bad: strimzi
    name: disks that neither grow nor follow their pods
    text: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: fast}
      # finding:
      provisioner: ebs.csi.aws.com
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: orders}}
      spec:
        replicas: 3
        roles: [controller, broker]
        storage: {type: persistent-claim, size: 100Gi, class: fast}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: kubernetes
    name: numbers and booleans where Kubernetes wants text
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: broker}
      spec:
        selector: {matchLabels: {app: broker}}
        template:
          metadata:
            labels: {app: broker}
            # finding:
            annotations: {prometheus.io/scrape: true}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: KAFKA_BROKER_ID
                    # finding:
                    value: 1
  - bad: kubernetes
    name: names that Kubernetes refuses
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        # finding:
        name: kafka_broker
      spec:
        selector: {matchLabels: {app: broker}}
        template:
          metadata: {labels: {app: broker}}
          spec:
            # finding:
            restartPolicy: OnFailure
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                ports:
                  - containerPort: 9092
                    # finding:
                    name: kafka-client-plaintext
  - bad: kubernetes
    name: amounts, labels and volumes that do not fit
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        # finding:
        selector: {matchLabels: {app: broker}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                # finding:
                volumeMounts: [{name: logs, mountPath: /var/lib/kafka}]
        volumeClaimTemplates:
          - metadata: {name: data}
            # finding:
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100GB}}}
  - bad: strimzi
    name: an annotation that is no text
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaConnect
      metadata:
        name: connect
        # finding:
        annotations: {strimzi.io/use-connector-resources: true}
      spec: {replicas: 3, groupId: connect, bootstrapServers: "orders-kafka-bootstrap:9092"}
  - good: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: customer-addresses, labels: {strimzi.io/cluster: orders}}
      spec: {topicName: customer_addresses, partitions: 6, replicas: 3}
