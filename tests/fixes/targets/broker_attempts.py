"""Typical first drafts of a cluster, in property files and Compose, as input for `fix --new`."""

SECURITY = "tls,authentication,acls"
"""The selection without which `fix --new` does not secure a Compose project."""


def _for_three_nodes(text: str) -> str:
    return "".join(text.replace("§", number) for number in "123")


def _files_of_three_nodes(path: str, text: str) -> dict[str, str]:
    return {path.replace("§", number): text.replace("§", number) for number in "123"}


_ZOOKEEPER_BROKER = """\
# Telemetry of the trams.
broker.id = §
broker.rack = depot-§
advertised.listeners = PLAINTEXT://tram§.example.net:9092
security.inter.broker.protocol = PLAINTEXT
log.dirs = /tmp/disk-a/kafka,/tmp/disk-b/kafka
zookeeper.connect = zk1.example.net:2181,zk2.example.net:2181,zk3.example.net:2181/trams
""".replace("\n", "\r\n")

_PARTLY_SECURED = """\
process.roles=broker,controller
node.id=§
broker.rack=room-§
controller.quorum.voters=1@10.4.0.1:9093,2@10.4.0.2:9093,3@10.4.0.3:9093
controller.listener.names=CONTROLLER
listeners=APPS://10.4.0.§:9092,CONTROLLER://10.4.0.§:9093,\\
  PEERS://10.4.0.§:9094
listener.security.protocol.map=APPS:PLAINTEXT,CONTROLLER:PLAINTEXT,PEERS:PLAINTEXT
inter.broker.listener.name=PEERS
config.providers=env
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ops;User:ANONYMOUS
allow.everyone.if.no.acl.found=true
"""

_BITNAMI = (
    "services:\n"
    + _for_three_nodes("""\
  kafka§:
    image: bitnamilegacy/kafka:4.0.0
    ports: ["§9094:9094"]
    environment:
      - KAFKA_CLUSTER_ID=q7Zr0mXbT1uJ4kVw8yHcNg
      - KAFKA_CFG_NODE_ID=§
      - KAFKA_CFG_PROCESS_ROLES=controller,broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
      - KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093,FROM_LAN://:9094
      - KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka§:9092,FROM_LAN://${HOST:-bus.lan}:§9094
      - KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,\
FROM_LAN:PLAINTEXT,PLAINTEXT:PLAINTEXT
    healthcheck:
      test: ["CMD", "kafka-topics.sh", "--list", "--bootstrap-server", "localhost:9092"]
""")
    + """\
  topics:
    image: bitnamilegacy/kafka:4.0.0
    entrypoint: [sh, -c]
    command:
      - |
        # One partition for each line.
        kafka-topics.sh --create --if-not-exists --topic arrivals --partitions 6 \\
          --replication-factor 1 --bootstrap-server kafka1:9092
  kafdrop:
    image: obsidiandynamics/kafdrop:4.1.0
    environment: {KAFKA_BROKERCONNECT: "kafka1:9092"}
  lag:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=kafka1:9092
"""
)

_CONFLUENT = (
    "services:\n"
    + _for_three_nodes("""\
  zk§:
    image: confluentinc/cp-zookeeper:7.9.2
    environment:
      ZOOKEEPER_SERVER_ID: §
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_SERVERS: zk1:2888:3888;zk2:2888:3888;zk3:2888:3888
  kafka§:
    image: confluentinc/cp-kafka:7.9.2
    env_file: kafka.env
    ports: ["127.0.0.1:909§:909§"]
    environment:
      KAFKA_BROKER_ID: §
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka§:29092,PLAINTEXT_HOST://localhost:909§
    healthcheck:
      test: kafka-broker-api-versions --bootstrap-server kafka§:29092 || exit 1
""")
    + """\
  registry:
    image: confluentinc/cp-schema-registry:7.9.2
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://kafka1:29092
"""
)
_CONFLUENT_VARIABLES = """\
KAFKA_ZOOKEEPER_CONNECT=zk1:2181,zk2:2181,zk3:2181
KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
KAFKA_SECURITY_INTER_BROKER_PROTOCOL=PLAINTEXT
"""

_APACHE = """\
x-node: &node
  image: apache/kafka:4.4.0
  volumes: [/etc/localtime:/etc/localtime:ro]
x-quorum: &quorum
  CLUSTER_ID: q7Zr0mXbT1uJ4kVw8yHcNg
  KAFKA_CONTROLLER_QUORUM_VOTERS: 11@voter1:9093,12@voter2:9093,13@voter3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
services:
""" + _for_three_nodes("""\
  voter§:
    <<: *node
    environment:
      <<: *quorum
      KAFKA_NODE_ID: 1§
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
  broker§:
    <<: *node
    environment:
      <<: *quorum
      KAFKA_NODE_ID: §
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: 'PLAINTEXT://:9092'
      KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker§:9092'
""")

ATTEMPTS = {
    "zookeeper": _files_of_three_nodes("tram§.properties", _ZOOKEEPER_BROKER),
    "partly-secured": _files_of_three_nodes("node§.properties", _PARTLY_SECURED),
    "bitnami": {"compose.yml": _BITNAMI},
    "confluent": {"compose.yml": _CONFLUENT, "kafka.env": _CONFLUENT_VARIABLES},
    "apache": {"compose.yml": _APACHE},
}
