# The target configuration of a Strimzi cluster. Fragments start at the root of their resource.

defaults:
  name: my-cluster
  software: kafka
  namespace: NAMESPACE
  api_version: kafka.strimzi.io/v1
  authentication: scram-sha-512
  zone_label: topology.kubernetes.io/zone
  user: my-application
  lag_exporter: "kafkaExporter: {}"

fragments:
  controllers: |
    spec:
      replicas: 3
      roles:
        - controller
  replication: |
    spec:
      kafka:
        config:
          default.replication.factor: 3
          min.insync.replicas: 2
          offsets.topic.replication.factor: 3
          transaction.state.log.replication.factor: 3
          transaction.state.log.min.isr: 2
  rack: |
    spec:
      kafka:
        rack:
          topologyKey: @{zone_label}
  # matchLabelKeys balances controllers and brokers separately. Otherwise one zone can get two of
  # three controllers.
  zone_spread: |
    spec:
      @{software}:
        template:
          pod:
            topologySpreadConstraints:
              - topologyKey: @{zone_label}
                maxSkew: 1
                minDomains: 3
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels:
                    strimzi.io/name: @{name}-@{software}
                matchLabelKeys:
                  - strimzi.io/controller-role
  host_spread: |
    spec:
      @{software}:
        template:
          pod:
            topologySpreadConstraints:
              - topologyKey: kubernetes.io/hostname
                maxSkew: 1
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels:
                    strimzi.io/name: @{name}-@{software}
                matchLabelKeys:
                  - strimzi.io/controller-role
  # All pods have one role then, and the CRDs before Strimzi 0.32 lack matchLabelKeys.
  host_spread_without_pools: |
    spec:
      @{software}:
        template:
          pod:
            topologySpreadConstraints:
              - topologyKey: kubernetes.io/hostname
                maxSkew: 1
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels:
                    strimzi.io/name: @{name}-@{software}
  storage: |
    spec:
      storage:
        type: persistent-claim
        size: 100Gi
  listener: |
    spec:
      kafka:
        listeners:
          - name: secure
            port: 9095
            type: internal
            tls: true
            authentication:
              type: @{authentication}
  user_authentication: |
    spec:
      authentication:
        type: @{authentication}
  authorization: |
    spec:
      kafka:
        authorization:
          type: simple
  client_trust: |
    spec:
      tls:
        trustedCertificates:
          - secretName: @{name}-cluster-ca-cert
            certificate: ca.crt
  client_scram: |
    spec:
      authentication:
        type: scram-sha-512
        username: @{user}
        passwordSecret:
          secretName: @{user}
          password: password
  client_certificate: |
    spec:
      authentication:
        type: tls
        certificateAndKey:
          secretName: @{user}
          certificate: user.crt
          key: user.key
  metrics: |
    spec:
      kafka:
        metricsConfig:
          type: jmxPrometheusExporter
          valueFrom:
            configMapKeyRef:
              name: @{name}-metrics
              key: jmx-exporter.yaml
      @{lag_exporter}
  kafkaExporter: "kafkaExporter: {}"
  extraMetrics: "extraMetrics: {prometheusEndpoint: {}}"
  pod_monitor: |
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      name: @{name}-metrics
    spec:
      selector:
        matchLabels:
          strimzi.io/cluster: @{name}
          strimzi.io/kind: Kafka
      podMetricsEndpoints:
        - port: tcp-prometheus

supply:
  restart: >-
    A time for a rolling restart. The operator restarts the nodes of @{name} to enable their
    metrics, so apply the files when no partition is under-replicated.
  capacity: |
    Capacity in Kubernetes for @{replicas} pods of @{pool} in @{name}.
  zones: |
    Kubernetes nodes in three zones; with fewer, pods stay Pending. Check their labels:
      kubectl get nodes -L @{zone_label}
  third_zone: |
    A third zone in the node affinity of @{name}, which allows only @{zones}.
  storage: |
    The volume size that @{name} needs (@{size} for now), and a default StorageClass that binds with WaitForFirstConsumer:
      kubectl get storageclass
  trust: |
    The cluster's CA certificate for each client:
      kubectl -n @{namespace} get secret @{name}-cluster-ca-cert \
        -o 'jsonpath={.data.ca\.crt}' | base64 -d > ca.crt
  users: |
    A KafkaUser with ACLs for each application; all other clients are denied. Strimzi stores its credentials in a Secret of the same name:
      apiVersion: @{api_version}
      kind: KafkaUser
      metadata:
        name: @{user}
        namespace: @{namespace}
        labels:
          strimzi.io/cluster: @{name}
      spec:
        authentication:
          type: @{authentication}
        authorization:
          type: simple
          acls:
    @{acls}
  acls: |2-
            - resource: {type: topic, name: my-topic}
              operations: [Describe, Read, Write]
            - resource: {type: group, name: @{user}}
              operations: [Read]
  single_operation_acls: |2-
            - resource: {type: topic, name: my-topic}
              operation: Read
            - resource: {type: topic, name: my-topic}
              operation: Write
            - resource: {type: group, name: @{user}}
              operation: Read
  client_user: |
    A KafkaUser named @{user} with @{authentication} authentication for @{client}, with ACLs for its topics and groups.
  client_secrets: |
    Copies of the Secrets that @{client} refers to, because Strimzi creates them in the namespace @{namespace}.
  prometheus: |
    The Prometheus Operator, with an Alertmanager that notifies you. Add the labels that its podMonitorSelector and ruleSelector require to @{path}:
      kubectl get prometheus --all-namespaces -o yaml
  alerts: |
    Scrapes of the kubelet and of Strimzi's Cluster Operator, for the disk and certificate alerts. If Prometheus scrapes other Kafka clusters, add a namespace matcher to the expressions.
  allow_list: |
    The metrics of the alerts in spec.kafka.metricsConfig.values.allowList. The default list lacks kafka_log_logmanager_offlinelogdirectorycount.
  first_topic: |-
    A first topic and a test write on @{name}, once it is Ready.@{operator} Create the topic with this resource:
      apiVersion: @{api_version}
      kind: KafkaTopic
      metadata:
        name: my-topic
        namespace: @{namespace}
        labels:
          strimzi.io/cluster: @{name}
      spec: {partitions: 3, replicas: 3}
    @{write}
  topic_operator: " Add `topicOperator: {}` to spec.entityOperator first."
  write_from_pod: |
    Then write to it as a KafkaUser with @{authentication} authentication and the Write ACL, here @{user}:
      kube() { kubectl -n @{namespace} "$@@"; }
      field() { kube get secret "$1" -o "jsonpath={.data.$2}" | base64 -d | tr '\n' ' '; }
      image=$(kube get pod -l strimzi.io/name=@{name}-kafka \
        -o 'jsonpath={.items[0].spec.containers[0].image}')
      printf '%s=%s\n' ssl.truststore.type PEM \
        ssl.truststore.certificates "$(field @{name}-cluster-ca-cert 'ca\.crt')" \
    @{credentials} |
        kube run test-write -i --rm --restart Never --image "$image" --command -- sh -c \
          'cat > /tmp/client.properties && echo test | bin/kafka-console-producer.sh \
          --bootstrap-server @{name}-kafka-bootstrap:@{port} \
          --producer.config /tmp/client.properties --sync --topic my-topic'
  write_with_scram-sha-512: |2-
        security.protocol SASL_SSL sasl.mechanism SCRAM-SHA-512 \
        sasl.jaas.config "$(field @{user} 'sasl\.jaas\.config')"
  write_with_tls: |2-
        security.protocol SSL ssl.keystore.type PEM \
        ssl.keystore.certificate.chain "$(field @{user} 'user\.crt')" \
        ssl.keystore.key "$(field @{user} 'user\.key')"
  write_from_client: |
    Then write to it, with the settings of an application in client.properties. The first command shows the addresses:
      kubectl -n @{namespace} get kafka @{name} \
        -o 'jsonpath={.status.listeners[*].bootstrapServers}'
      echo test | kafka-console-producer.sh --bootstrap-server '<host>:<port>' \
        --producer.config client.properties --sync --topic my-topic

ko:
  restart: >-
    롤링 재시작 시점. 메트릭을 켜기 위해 오퍼레이터가 @{name}의 노드를 재시작하므로, 복제가 부족한 파티션이 없을
    때 적용합니다.
  capacity: "@{name}의 @{pool} 파드 @{replicas}개를 실행할 Kubernetes 용량."
  zones: "가용 영역 3개의 Kubernetes 노드. 그보다 적으면 파드가 Pending 상태로 남습니다. 레이블 확인:"
  third_zone: "@{name}의 노드 어피니티에 추가할 세 번째 가용 영역 (현재 @{zones}만 허용)."
  storage: "@{name}에 필요한 볼륨 크기(현재 @{size})와 WaitForFirstConsumer로 바인딩하는 기본 StorageClass:"
  trust: "각 클라이언트에 줄 클러스터 CA 인증서:"
  users: >-
    애플리케이션별로 ACL이 있는 KafkaUser. 그 밖의 클라이언트는 거부됩니다. Strimzi는 인증 정보를 같은 이름의
    Secret에 저장합니다:
  client_user: "@{client}에 쓸 KafkaUser @{user} (@{authentication} 인증, 사용하는 토픽과 그룹의 ACL 포함)."
  client_secrets: "@{client}에서 참조하는 Secret의 사본. Strimzi는 Secret을 @{namespace} 네임스페이스에 만듭니다."
  prometheus: >-
    Prometheus Operator와 알람을 전달할 Alertmanager. podMonitorSelector와 ruleSelector가 요구하는 레이블을
    @{path}에 추가합니다:
  alerts: >-
    디스크와 인증서 알람에 필요한 kubelet과 Strimzi Cluster Operator의 수집. Prometheus가 다른 Kafka 클러스터도
    수집한다면 표현식에 네임스페이스 조건을 추가합니다.
  allow_list: >-
    spec.kafka.metricsConfig.values.allowList에 넣을 알람용 메트릭. 기본 목록에는
    kafka_log_logmanager_offlinelogdirectorycount가 없습니다.
  first_topic: "@{name} 클러스터가 Ready가 된 뒤 첫 토픽 생성과 쓰기 테스트.@{operator} 다음 리소스로 토픽을 만듭니다:"
  topic_operator: " 먼저 spec.entityOperator에 `topicOperator: {}`를 추가합니다."
  write_from_pod: "그다음 @{authentication} 인증과 Write ACL이 있는 KafkaUser(여기서는 @{user})로 씁니다:"
  write_from_client: "그다음 client.properties에 담은 애플리케이션 설정으로 씁니다. 첫 명령은 주소를 보여 줍니다:"
