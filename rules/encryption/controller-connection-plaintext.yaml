id: controller-connection-plaintext
title: A broker connects to its controllers without TLS
impact: exposure
severity: {production: high, test: medium, development: off}
for: broker
when: broker.is_kraft && size(cluster.controllers) == 0
require: size(broker.unencrypted_controller_listeners) == 0
message: "{broker.name}: the connection to the controllers on listener {join(broker.unencrypted_controller_listeners, ', ')} is unencrypted"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#listener_configuration
why: |
  Brokers fetch all metadata from the controllers, including ACLs and SCRAM credentials. The
  controllers are not in these files, but the broker's protocol map shows how it reaches them.
fix:
  summary: Use SSL or SASL_SSL for the controller listener, on the controllers and on all brokers
  note: >-
    On a running cluster, first add a second controller listener with TLS to every controller. Check
    the files of the controllers together with this one to get the steps.
  by-hand: the controllers have to change first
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
  - good: server.properties
    text: |
      process.roles=broker
      node.id=4
      controller.quorum.bootstrap.servers=controllers.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092
      inter.broker.listener.name=CLIENTS
      listener.security.protocol.map=CLIENTS:SSL,CONTROLLER:SSL
