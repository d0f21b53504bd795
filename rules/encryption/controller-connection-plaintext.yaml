id: controller-connection-plaintext
title: Connection to the controllers is not encrypted
impact: exposure
severity: {production: high, test: medium, development: low}
for: broker
when: size(cluster.controllers) == 0 && (broker.is_kraft || size(broker.unencrypted_controller_listeners) > 0)
require: size(broker.unencrypted_controller_listeners) == 0
message: Connections to the controllers ({broker.unencrypted_controller_listeners}) have no TLS.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#listener_configuration
why: >-
  Brokers fetch all metadata from the controllers, so ACLs and SCRAM credentials can be read on the
  network.
fix:
  summary: Move the controllers to a listener with mutual TLS
  note: >-
    The controllers have to change first. Run `kafkalint explain no-client-authentication PATH` on
    the files of all brokers and controllers for the steps.
ko:
  title: 컨트롤러 연결이 암호화되지 않았습니다
  message: 컨트롤러 연결({broker.unencrypted_controller_listeners})이 암호화되지 않았습니다.
  why: 브로커는 모든 메타데이터를 컨트롤러에서 가져오므로 ACL과 SCRAM 인증 정보를 네트워크에서 읽을 수 있습니다.
  fix:
    summary: 컨트롤러를 상호 TLS를 사용하는 리스너로 옮깁니다
    note: >-
      컨트롤러를 먼저 변경해야 합니다. 모든 브로커와 컨트롤러의 파일로 `kafkalint explain
      no-client-authentication PATH` 명령을 실행하면 단계를 볼 수 있습니다.
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=4
      controller.quorum.bootstrap.servers=controllers.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092
      inter.broker.listener.name=CLIENTS
      # finding: controller-connection-plaintext
      listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:PLAINTEXT
  - bad: server.properties
    name: a broker that migrates from ZooKeeper
    kafka-version: "3.9"
    text: |
      broker.id=4
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      zookeeper.metadata.migration.enable=true
      controller.quorum.voters=3000@controller.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092
      inter.broker.listener.name=CLIENTS
      # finding: controller-connection-plaintext
      listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:PLAINTEXT
  - good: server.properties
    text: |
      process.roles=broker
      node.id=4
      controller.quorum.bootstrap.servers=controllers.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092
      inter.broker.listener.name=CLIENTS
      listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
