id: inter-broker-plaintext
title: Inter-broker listener is not encrypted
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: listener.is_exempt_loopback
    severity: {production: low, test: off, development: off}
  - when: cluster.broker_count == 1
    severity: {test: low}
for: listener
when: listener.is_inter_broker && (listener.is_chosen_for_brokers || !listener.is_client || !cluster.has_one_broker)
check: encryption.tls.inter_broker_listener
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_inter.broker.listener.name
  - https://kafka.apache.org/documentation/#security_ssl
peers:
  - conduktor/ENC-001
  - axonops/security.inter_broker_protocol
  - checkov/CKV_AWS_81
  - prowler/kafka_cluster_in_transit_encryption_enabled
  - cloudsploit/mskClusterEncryptionInTransit
  - securityhub/MSK.1
why: >-
  With more than one broker, replicated records cross the network in clear text, even if clients use
  TLS.
fix:
  summary: Move clients and brokers to SASL_SSL or mutual TLS
  new: Use `SASL_SSL` or mutual TLS for the inter-broker listener
  short:
    - when: "!cluster.can_use_scram && listener.is_client"
      text: >-
        Add a mutual TLS listener, move clients and brokers to it, then remove
        {listener.name:listener|listeners} {listener.name}
    - when: "!cluster.can_use_scram"
      text: Add a mutual TLS listener, then switch the brokers to it
    - when: listener.is_client
      text: >-
        Add a `SASL_SSL` listener, move clients and brokers to it, then remove
        {listener.name:listener|listeners} {listener.name}
    - Add a `SASL_SSL` or mutual TLS listener, then switch the brokers to it
  settings: "{listener.node.secured_settings}"
  code: "{listener.node.certificate_mount}"
  stages:
    - >-
      Add the secure listeners with new names and ports. Changing a listener in place disconnects
      its clients and can stop replication.
    - Move the nodes and the clients to them, then remove the old listeners.
  note:
    - when: "!cluster.can_use_scram"
      text: >-
        Clients without SASL get mutual TLS instead of SCRAM, because the brokers need their SCRAM
        user before they first start, and most images and old Kafka versions cannot create it then.
    - >-
      `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
      users and ACLs, for the configuration files at PATH.
    - when: cluster.platform == "vm" && !cluster.is_running
      text: For a new cluster, `kafkalint fix --new PATH` writes this and lists what you must supply.
    - when: cluster.platform == "compose" && !cluster.is_running && !cluster.has_template
      text: >-
        For a new cluster, `kafkalint fix --new --select tls,authentication,acls PATH` writes this
        and lists what you must supply.
  platforms:
    msk terraform:
      summary: &new-cluster >-
        Create a new cluster with encryption between brokers, mirror the data, and move the clients
      new: &msk-new Enable encryption between brokers, which MSK cannot do later
      short: &msk-short
        - text: Set {assignment}. That needs a new cluster
          argument: {encryption_info.encryption_in_transit.in_cluster: true}
      code: "{cluster.msk_target.broker_encryption}"
      stages: []
      note: &replacement >-
        MSK cannot enable this later. Changing it on the existing resource replaces the cluster and
        deletes its data.
    msk cloudformation:
      summary: *new-cluster
      new: *msk-new
      short: *msk-short
      code: |
        EncryptionInfo:
          EncryptionInTransit:
            InCluster: true
      stages: []
      note: *replacement
    msk:
      summary: *new-cluster
      new: *msk-new
      short: *msk-short
      stages: []
      note: *replacement
    strimzi:
      summary: Remove the annotation `strimzi.io/internal-cluster-security` from the Kafka resource
      short: Remove the annotation `strimzi.io/internal-cluster-security`. That needs downtime
      stages: []
      note: &downtime >-
        Plan downtime, because nodes with different protocols cannot connect to each other.
    cp-helm-charts:
      note: []
    bitnami-kafka <15.1:
      summary: >-
        Upgrade the chart to 15.1, then set `auth.interBrokerProtocol` to `sasl_tls`, with a
        Secret per broker in `auth.tls.existingSecrets`
      short: >-
        Upgrade the chart to 15.1, then set `auth.interBrokerProtocol` to `sasl_tls`. That needs
        downtime
      code: |
        auth:
          interBrokerProtocol: sasl_tls
      stages: []
      note: *downtime
    bitnami-kafka <24:
      summary: >-
        Set `auth.interBrokerProtocol` to `sasl_tls`, with a Secret of certificates for each broker
        in `auth.tls.existingSecrets`
      short: >-
        Set `auth.interBrokerProtocol` to `sasl_tls`, with `auth.tls.existingSecrets`. That needs
        downtime
      code: |
        auth:
          interBrokerProtocol: sasl_tls
      stages: []
      note: *downtime
    bitnami-kafka:
      summary: >-
        Use `SASL_SSL` for the listener in the chart's values, with certificates in
        `tls.existingSecret`
      short: >-
        Switch {listener.name:listener|listeners} {listener.name} to `SASL_SSL`, with certificates
        in `tls.existingSecret`. The switch needs downtime
      code: |
        listeners:
          interbroker:
            protocol: SASL_SSL
      stages: []
      note: *downtime
    cfk:
      summary: Enable TLS for the listener in the Kafka resource, with certificates under `spec.tls`
      short:
        - when: "!listener.can_authenticate"
          text: >-
            Set `tls.enabled: true` and authentication on {listener.name:listener|listeners}
            {listener.name}. That needs downtime
        - >-
          Set `tls.enabled: true` on {listener.name:listener|listeners} {listener.name}. That needs
          downtime
      code: |
        spec:
          listeners:
            replication:
              tls:
                enabled: true
      stages: []
      note: *downtime
    koperator:
      summary: "Set `type: ssl` on the listener under `spec.listenersConfig`"
      short: >-
        Set `type: ssl` on {listener.name:listener|listeners} {listener.name}. That needs downtime
      stages: []
      note: *downtime
problems:
  unencrypted:
    message:
      - when: cluster.is_msk
        text: Traffic between brokers is not encrypted.
      - Inter-broker {listener.name:listener|listeners} {listener.name} {is|are} not encrypted.
  anonymous:
    title: Inter-broker listener does not authenticate
    message:
      - when: cluster.is_msk
        text: Connections between brokers are not authenticated.
      - >-
        Inter-broker {listener.name:listener|listeners} {listener.name} {accepts|accept} connections
        without credentials.
    why: Any host that reaches the listener can connect with the permissions of a broker.
ko:
  title: 브로커 간 리스너가 암호화되지 않았습니다
  why: 브로커가 둘 이상이면 클라이언트가 TLS를 사용하더라도 복제되는 메시지가 네트워크에 평문으로 흐릅니다.
  fix:
    summary: 클라이언트와 브로커를 SASL_SSL 또는 상호 TLS로 옮깁니다
    new: 브로커 간 리스너에 `SASL_SSL` 또는 상호 TLS를 사용합니다
    short:
      - 상호 TLS 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.name} 리스너를 제거합니다
      - 상호 TLS 리스너를 추가한 뒤 브로커 간 통신을 옮깁니다
      - >-
        `SASL_SSL` 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.name} 리스너를
        제거합니다
      - "`SASL_SSL` 또는 상호 TLS 리스너를 추가한 뒤 브로커 간 통신을 옮깁니다"
    stages:
      - >-
        보안 리스너를 새 이름과 포트로 추가합니다. 사용 중인 리스너를 직접 바꾸면 클라이언트 연결이 끊기고 복제가 멈출 수
        있습니다.
      - 노드와 클라이언트를 새 리스너로 옮긴 뒤 기존 리스너를 제거합니다.
    note:
      - >-
        SASL을 쓰지 않는 클라이언트에는 SCRAM 대신 상호 TLS를 적용합니다. 브로커의 SCRAM 사용자는 첫 시작 전에 있어야
        하는데, 대부분의 이미지와 오래된 Kafka 버전은 그 시점에 사용자를 만들 수 없기 때문입니다.
      - >-
        `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정
        파일에 맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
      - >-
        새 클러스터라면 `kafkalint fix --new PATH`가 이 설정을 작성하고 직접 준비할 항목을
        알려 줍니다.
      - >-
        새 클러스터라면 `kafkalint fix --new --select tls,authentication,acls PATH`가 이 설정을
        작성하고 직접 준비할 항목을 알려 줍니다.
    platforms:
      msk terraform:
        summary: &ko-new-cluster >-
          브로커 간 암호화를 켠 새 클러스터를 만들고 데이터를 미러링한 뒤 클라이언트를 옮깁니다
        new: &ko-msk-new 브로커 간 암호화를 켭니다. MSK에서는 나중에 켤 수 없습니다
        short: &ko-msk-short
          - "{assignment} 설정을 적용합니다. 새 클러스터가 필요합니다"
        note: &ko-replacement >-
          MSK에서는 나중에 켤 수 없습니다. 기존 리소스에서 변경하면 클러스터가 교체되고 데이터가 삭제됩니다.
      msk cloudformation:
        summary: *ko-new-cluster
        new: *ko-msk-new
        short: *ko-msk-short
        note: *ko-replacement
      msk:
        summary: *ko-new-cluster
        new: *ko-msk-new
        short: *ko-msk-short
        note: *ko-replacement
      strimzi:
        summary: Kafka 리소스에서 `strimzi.io/internal-cluster-security` 애너테이션을 제거합니다
        short: >-
          `strimzi.io/internal-cluster-security` 어노테이션을 제거합니다. 중단 시간이 필요합니다
        note: &ko-downtime 프로토콜이 다른 노드끼리는 연결할 수 없으므로 중단 시간을 계획하십시오.
      bitnami-kafka <15.1:
        summary: >-
          차트를 15.1로 업그레이드한 뒤 `auth.interBrokerProtocol` 값을 `sasl_tls`로 설정하고,
          브로커별 인증서 Secret을 `auth.tls.existingSecrets`에 지정합니다
        short: >-
          차트를 15.1로 업그레이드한 뒤 `auth.interBrokerProtocol: sasl_tls`와
          `auth.tls.existingSecrets`를 설정합니다. 중단 시간이 필요합니다
        note: *ko-downtime
      bitnami-kafka <24:
        summary: >-
          `auth.interBrokerProtocol` 값을 `sasl_tls`로 설정하고, 브로커별 인증서 Secret을
          `auth.tls.existingSecrets`에 지정합니다
        short: >-
          `auth.interBrokerProtocol: sasl_tls`와 `auth.tls.existingSecrets`를 설정합니다. 중단
          시간이 필요합니다
        note: *ko-downtime
      bitnami-kafka:
        summary: >-
          차트 values에서 리스너에 `SASL_SSL`을 사용하고 인증서는 `tls.existingSecret`에 지정합니다
        short: >-
          {listener.name} 리스너를 `SASL_SSL`로 전환하고 인증서는 `tls.existingSecret`에 지정합니다.
          중단 시간이 필요합니다
        note: *ko-downtime
      cfk:
        summary: Kafka 리소스에서 리스너의 TLS를 켜고 인증서는 `spec.tls`에 지정합니다
        short:
          - >-
            {listener.name} 리스너에 `tls.enabled: true` 및 인증 설정을 적용합니다. 중단 시간이
            필요합니다
          - "{listener.name} 리스너에 `tls.enabled: true` 설정을 적용합니다. 중단 시간이 필요합니다"
        note: *ko-downtime
      koperator:
        summary: "`spec.listenersConfig`의 리스너에 `type: ssl` 설정을 지정합니다"
        short: "{listener.name} 리스너에 `type: ssl` 설정을 적용합니다. 중단 시간이 필요합니다"
        note: *ko-downtime
  problems:
    unencrypted:
      message:
        - 브로커 간 트래픽이 암호화되지 않았습니다.
        - 브로커 간 리스너({listener.name})가 암호화되지 않았습니다.
    anonymous:
      title: 브로커 간 리스너에 인증 정보가 필요 없습니다
      message:
        - 브로커 간 연결에 인증이 없습니다.
        - 브로커 간 리스너({listener.name})에 인증 없이 접속할 수 있습니다.
      why: 리스너에 접근할 수 있는 모든 호스트가 브로커의 권한으로 연결할 수 있습니다.
examples:
  - bad: compose
    name: two brokers with a separate inter-broker listener
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment: &kafka
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:9092,CLIENTS://kafka1:9093
            # finding: unencrypted
            # finding: anonymous
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 2
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka2:9092,CLIENTS://kafka2:9093
  - bad: compose
    name: a single broker with a listener for others to come
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092,CLIENTS://kafka:9093
            # finding: unencrypted
            # finding: anonymous
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: swarm
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:9094
            # finding: unencrypted
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:SASL_PLAINTEXT,OUTSIDE:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: server.properties
    name: brokers use the listener PLAINTEXT by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: unencrypted
      listeners=PLAINTEXT://:9092,SSL://:9093
  - good: server.properties
    name: a listener called PLAINTEXT that uses TLS
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      listener.security.protocol.map=PLAINTEXT:SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093,PLAINTEXT://127.0.0.1:9092
      security.inter.broker.protocol=SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
  - good: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: INTERNAL://:9092
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CONTROLLER:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
          volumes: [/srv/tls:/etc/kafka/secrets]
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://:9092,CLIENTS://:9093
      listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENTS:SASL_SSL
      inter.broker.listener.name=${INTER_BROKER}
  - bad: main.tf
    name: MSK with in-cluster encryption disabled
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            # finding: unencrypted
            # finding: anonymous
            in_cluster = false
          }
        }
      }
  - good: main.tf
    name: MSK encrypts inter-broker traffic by default
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            client_broker = "TLS"
          }
        }
      }
