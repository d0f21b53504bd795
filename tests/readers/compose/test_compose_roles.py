"""Brokers and ZooKeeper servers are distinguished from similar Compose services."""

from textwrap import indent

import pytest

KAFKA = """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""


@pytest.fixture
def role(read_one):
    """Return a function that adds a service next to a broker and returns its detected role.

    The role is "kafka", "zookeeper", another known program's role, or "" for an unknown program.
    """

    def of(service):
        cluster = read_one(KAFKA + "  other:\n" + indent(service.strip("\n") + "\n", "    "))
        for node in cluster.nodes:
            if node.name == "other":
                return node.software
        return next((c.role for c in cluster.related_services if c.name == "other"), "")

    return of


class TestImages:
    @pytest.mark.parametrize(
        ("image", "expected"),
        [
            ("confluentinc/cp-kafka-connect:7.6.1", "connect"),
            ("${REPOSITORY}/cp-server-connect-base:${TAG}", "connect"),
            ("debezium/connect:2.5", "connect"),
            ("confluentinc/cp-schema-registry:7.6.1", "schema-registry"),
            ("confluentinc/cp-kafka-rest:7.6.1", "rest-proxy"),
            ("confluentinc/cp-ksqldb-server:7.6.1", "ksqldb"),
            ("provectuslabs/kafka-ui:latest", "ui"),
            ("obsidiandynamics/kafdrop", "ui"),
            ("danielqsj/kafka-exporter:v1.7.0", "exporter"),
            ("edenhill/kcat:1.7.1", "client"),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "init"),
            ("postgres:16", ""),
            ("example.com/shop/kafka-consumer:1", ""),
        ],
    )
    def test_programs_beside_a_cluster(self, role, image, expected):
        assert role(f"image: {image}") == expected

    @pytest.mark.parametrize(
        "variable",
        ["KAFKA_BROKERS: kafka:9092", "KAFKA_LISTENERS: none", "KAFKA_ZOOKEEPER_CONNECT: zk:2181"],
    )
    def test_unknown_image_with_client_variables_is_not_a_broker(self, role, variable):
        assert not role(f"image: shop:1\nenvironment: {{{variable}}}")

    def test_connect_is_recognised_in_custom_image(self, role):
        assert role("image: shop:1\nenvironment: {CONNECT_BOOTSTRAP_SERVERS: 'k:1'}") == "connect"


class TestUnknownServers:
    @pytest.mark.parametrize(
        "environment",
        [
            "{KAFKA_PROCESS_ROLES: broker, KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093}",
            "{KAFKA_CFG_PROCESS_ROLES: broker}",
            "{KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://other:9092'}",
            "{KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', KAFKA_BROKER_ID: 2}",
        ],
    )
    def test_plainly_a_brokers_variables(self, read, environment):
        service = f"{{image: 'registry.example.com/streams:3', environment: {environment}}}"
        text = f"services: {{other: {service}}}"
        (cluster,) = read({"compose.yml": text}).clusters
        assert cluster.nodes[0].software == "kafka"
        assert str(cluster.nodes[0].incomplete_reason) == (
            "the image registry.example.com/streams:3 is unknown and may add settings of its own"
        )

    def test_plainly_a_zookeepers(self, read):
        text = "services: {a: {image: '${ZK}', environment: {ZOO_MY_ID: 1}}}"
        (cluster,) = read({"compose.yml": text}).clusters
        assert cluster.nodes[0].software == "zookeeper"

    def test_an_image_that_is_only_called_kafka(self, read):
        (cluster,) = read({"compose.yml": "services: {k: {image: 'example.com/kafka:3'}}"}).clusters
        assert "is unknown" in str(cluster.nodes[0].incomplete_reason)

    def test_a_build_without_its_dockerfile(self, read):
        environment = "{KAFKA_CFG_NODE_ID: 1, KAFKA_CFG_PROCESS_ROLES: broker}"
        text = f"services: {{k: {{build: ./k, environment: {environment}}}}}"
        (cluster,) = read({"compose.yml": text}).clusters
        assert cluster.nodes[0].settings["node.id"].data == "1"
        assert str(cluster.nodes[0].incomplete_reason) == "its image is unknown and may set it"


CP = "image: confluentinc/cp-kafka:7.6.1\n"


class TestJobsWithTheBrokersImage:
    @pytest.mark.parametrize(
        "command",
        [
            "command: kafka-topics --create --topic a --bootstrap-server kafka:9092",
            'entrypoint: ["/bin/sh", "-c"]\ncommand: "kafka-topics --list; echo done"',
            "command: \"bash -c 'cub kafka-ready -b kafka:9092 1 20 && kafka-configs --alter'\"",
            "command: /bin/bash",
            "command: sleep infinity",
            "entrypoint: tail -f /dev/null",
            "command: [kafka-console-consumer, --topic, a]",
            "command: ./create-topics.sh",
            "command: /scripts/provision.sh\nrestart: on-failure",
            "command: |\n  until nc -z kafka 9092; do sleep 1; done",
        ],
    )
    def test_jobs_are_not_brokers(self, role, command):
        assert role(CP + command) == "init"

    def test_service_awaited_to_completion_is_a_job(self, read_one):
        text = (
            KAFKA
            + """\
  kafka-1:
    image: confluentinc/cp-kafka:7.6.1
    command: /opt/work
    environment: {KAFKA_ADVERTISED_LISTENERS: none}
  app:
    image: app
    depends_on: {kafka-1: {condition: service_completed_successfully}}
"""
        )
        cluster = read_one(text)
        assert [node.name for node in cluster.nodes] == ["kafka"]
        assert cluster.related_services[0].role == "init"

    @pytest.mark.parametrize(
        ("command", "expected"),
        [
            ("command: connect-distributed /etc/kafka/connect.properties", "connect"),
            ("command: kafka-mirror-maker --consumer.config a", "client"),
            ("command: bin/connect-mirror-maker.sh mm2.properties", "client"),
        ],
    )
    def test_other_programs_from_the_same_image(self, role, command, expected):
        assert role(CP + command) == expected

    def test_connect_that_installs_plugins_first_is_still_connect(self, role):
        command = 'command: bash -c "confluent-hub install x && /etc/confluent/docker/run"'
        assert role(f"image: confluentinc/cp-kafka-connect:7.6.1\n{command}") == "connect"


START = "/etc/confluent/docker/run"


class TestCommandsThatStillStartTheBroker:
    @pytest.mark.parametrize(
        "command",
        [
            f"command: {START}",
            f"command: \"bash -c 'if [ ! -f /tmp/ready ]; then exit 1; else {START}; fi'\"",
            f'command: sh -c "(sleep 20; kafka-topics --create --topic a) & {START}"',
            f"entrypoint: [bash, -c]\ncommand:\n- |\n  echo starting\n  exec {START}",
        ],
    )
    def test_wrapper_command_keeps_settings_from_variables(self, read_one, command):
        text = KAFKA + indent(command + "\n", "    ")
        (node,) = read_one(text).nodes
        assert (node.settings["node.id"].data, str(node.incomplete_reason)) == ("1", "")

    @pytest.mark.parametrize(
        "command",
        [
            'command: [bash, -c, "kafka-topics --version; /etc/confluent/docker/ru?"]',
            'command: bash -c "kafka-topics --list $$(/etc/confluent/docker/ru?)"',
            "command: /start",
        ],
    )
    def test_variables_of_a_broker_outweigh_a_tool_and_a_service_that_waits(
        self, read_one, command
    ):
        waiting = "{kafka: {condition: service_completed_successfully}}"
        text = f"  never: {{image: app, profiles: [never], depends_on: {waiting}}}\n"
        (node,) = read_one(KAFKA + indent(command + "\n", "    ") + text).nodes
        assert node.settings["node.id"].data == "1"

    def test_tools_that_share_the_variables_of_a_broker_are_jobs(self, read_one):
        command = "until kafka-topics --list; do sleep 1; done; kafka-topics --create 2>&1"
        text = KAFKA + "  job:" + KAFKA.partition("  kafka:")[2]
        (node,) = read_one(f"{text}    command: bash -c '{command}'\n").nodes
        assert node.name == "kafka"

    def test_a_script_of_the_project_is_read(self, read_one):
        text = KAFKA + "    command: /scripts/start.sh\n    volumes: ['./scripts:/scripts']\n"
        script = {"scripts/start.sh": "#!/bin/sh\nset -e\nexec /etc/confluent/docker/run\n"}
        assert str(read_one(text, script).nodes[0].incomplete_reason) == ""
        (node,) = read_one(text).nodes
        assert node.settings["node.id"].data == "1"

    def test_missing_script_may_add_settings(self, read_one):
        text = KAFKA + "    command: /scripts/run-it\n    volumes: ['/opt/scripts:/scripts']\n"
        assert str(read_one(text).nodes[0].incomplete_reason) == (
            "the start script /scripts/run-it is not in these files and may change settings"
        )

    def test_a_variable_that_the_command_exports(self, read_one):
        command = "export KAFKA_BROKER_RACK=a KAFKA_X=1 && export KAFKA_NODE_ID=$$(id) && "
        text = KAFKA + f'    command: bash -c "{command} /etc/confluent/docker/run"\n'
        (node,) = read_one(text).nodes
        assert node.settings["broker.rack"].data == "a"
        assert str(node.settings["node.id"].reason) == (
            "KAFKA_NODE_ID is computed when the container starts"
        )

    def test_lines_that_it_appends_to_the_file(self, read_one):
        text = """\
            services:
              kafka:
                image: bitnami/kafka:3.7
                command:
                - bash
                - -c
                - |
                  cd /opt/bitnami/kafka
                  echo "authorizer.class.name=org.example.Own" >> config/server.properties
                  /opt/bitnami/scripts/kafka/run.sh
            """
        (node,) = read_one(text).nodes
        assert node.settings["authorizer.class.name"].data == "org.example.Own"
        assert str(node.incomplete_reason) == ""

    def test_an_edit_that_cannot_be_followed(self, read_one):
        edit = "sed -i s/a/b/ /etc/kafka/kafka.properties; /etc/confluent/docker/run"
        text = KAFKA + f"    command: bash -c '{edit}'\n"
        assert str(read_one(text).nodes[0].incomplete_reason) == (
            "the container's command edits the configuration before Kafka starts"
        )

    def test_an_edit_of_another_file_beside_a_configuration_that_is_only_read(self, read_one):
        text = (
            KAFKA
            + """\
    volumes: ["./prepare.sh:/scripts/prepare.sh"]
    command: bash -c '/scripts/prepare.sh && /etc/confluent/docker/run'
"""
        )
        script = (
            "sed -i /zk-ready/d /etc/confluent/docker/ensure\n"
            "kafka-storage format -t $(cat /id) -c /etc/kafka/kafka.properties\n"
        )
        assert str(read_one(text, {"prepare.sh": script}).nodes[0].incomplete_reason) == ""
        script = "sed -i s/a/b/ \\\n  /etc/kafka/kafka.properties\n"
        assert "edits the configuration" in str(
            read_one(text, {"prepare.sh": script}).nodes[0].incomplete_reason
        )


class TestRedpanda:
    def test_redpanda_is_recognised_but_not_audited(self, read):
        text = """\
            services:
              redpanda:
                image: docker.redpanda.com/redpandadata/redpanda:v24.1.1
                command: redpanda start --kafka-addr 0.0.0.0:9092
            """
        reading = read({"compose.yml": text})
        assert reading.clusters == []
        (notice,) = reading.notices
        assert (notice.kind, notice.path, notice.line) == ("skipped", "compose.yml", 2)
        assert "Redpanda" in notice.message

    def test_redpanda_topic_job_is_ignored(self, read):
        text = """\
            services:
              topics:
                image: redpandadata/redpanda:v24.1.1
                entrypoint: rpk topic create a --brokers redpanda:9092
            """
        assert read({"compose.yml": text}).notices == []


class TestCompanions:
    def test_settings_by_the_key_of_their_own_program(self, read_one):
        cluster = read_one(
            KAFKA
            + """\
  connect:
    image: confluentinc/cp-kafka-connect:7.6.1
    ports: ["8083:8083"]
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka:9092
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
  registry:
    image: confluentinc/cp-schema-registry:7.6.1
    environment: {SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 1}
  ksqldb:
    image: confluentinc/cp-ksqldb-server:7.6.1
    environment: {KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 1}
"""
        )
        found = {
            c.name: {k: v.data for k, v in c.settings.items()} for c in cluster.related_services
        }
        assert found["connect"]["config.storage.replication.factor"] == "1"
        assert found["registry"] == {"kafkastore.topic.replication.factor": "1"}
        assert found["ksqldb"] == {"ksql.internal.topic.replicas": "1"}
        (connect, *_) = cluster.related_services
        assert connect.container.ports[0].published.data == 8083
        (origin,) = connect.settings["config.storage.replication.factor"].origins
        assert (origin.line, origin.logical) == (
            14,
            "services.connect.environment.CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR",
        )


class TestTopics:
    def test_reads_topics_created_by_a_job(self, read_one):
        cluster = read_one(
            KAFKA
            + """\
  init:
    image: confluentinc/cp-kafka:7.6.1
    entrypoint: ["/bin/sh", "-c"]
    command: |
      "
      kafka-topics --bootstrap-server kafka:9092 --list
      kafka-topics --bootstrap-server kafka:9092 --create --if-not-exists --topic orders \\
        --partitions 6 --replication-factor 1 --config min.insync.replicas=1
      kafka-topics --bootstrap-server kafka:9092 --create --topic $$NAME
      for topic in a b; do kafka-topics --create --topic $$topic; done
      kafka-topics --create --topic payments --partitions $$COUNT
      "
"""
        )
        orders, *looped, payments = cluster.declared_topics
        assert [topic.name for topic in looped] == ["a", "b"]
        assert (orders.name, orders.partitions.data, orders.replicas.data) == ("orders", 6, 1)
        assert orders.settings["min.insync.replicas"].data == "1"
        assert (orders.anchor.line, orders.anchor.span.column) == (15, 83)
        assert payments.name == "payments"
        assert payments.partitions.is_unknown and payments.replicas.is_absent

    def test_job_creates_topics_on_the_addressed_cluster(self, read):
        other = (
            KAFKA.replace("services:\n", "")
            .replace("kafka", "second")
            .replace("confluentinc/cp-second", "confluentinc/cp-kafka")
        )
        text = (
            KAFKA
            + other
            + """\
  init:
    image: confluentinc/cp-kafka:7.6.1
    command: >
      bash -c "kafka-topics --create --topic here --bootstrap-server kafka:9092 &&
      kafka-topics --create --topic there --bootstrap-server second:9092"
"""
        )
        clusters = read({"compose.yml": text}).clusters
        assert [[t.name for t in c.declared_topics] for c in clusters] == [["here"], ["there"]]


def test_server_without_copies_is_named_and_left_out(read):
    text = """\
services:
  kafka: {image: 'apache/kafka:4.1.0'}
  spare: {image: 'apache/kafka:4.1.0', deploy: {replicas: 0}}
"""
    reading = read({"compose.yml": text})
    assert [node.name for cluster in reading.clusters for node in cluster.nodes] == ["kafka"]
    assert [notice.message for notice in reading.notices] == ["spare has 0 replicas: not checked"]


def test_stopped_cluster_keeps_its_brokers(read):
    text = "services: {kafka: {image: 'apache/kafka:4.1.0', deploy: {replicas: 0}}}"
    (cluster,) = read({"compose.yml": text}).clusters
    assert [node.replicas.is_unknown for node in cluster.nodes] == [True]


@pytest.mark.parametrize(
    ("service", "image", "is_named"),
    [
        ("kafka", "registry.example.com/core:3", True),
        ("orders-kafka-2", "registry.example.com/core:3", True),
        ("kafka-consumer", "registry.example.com/core:3", False),
        ("kafka", "redpandadata/redpanda:v25.1.1", False),
    ],
)
def test_an_unknown_image_of_a_service_called_kafka_is_named(read, service, image, is_named):
    text = f"services:\n  {service}:\n    image: {image}\n    command: ./run_kafka.sh\n"
    messages = [notice.message for notice in read({"compose.yml": text}).notices]
    assert any("may be a broker" in message for message in messages) is is_named


@pytest.mark.parametrize("word", ['"/etc"/a.properties', '"/etc/a.properties"'])
def test_quotes_are_not_part_of_the_configuration_path(word, read_one):
    text = KAFKA + "    volumes: [./a.properties:/etc/a.properties]\n"
    text += f"    command: kafka-server-start {word} --override a=b\n"
    (node,) = read_one(text, {"a.properties": "node.id=7\n"}).nodes
    assert node.settings["node.id"].data == "7"
