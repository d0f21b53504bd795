"""kafkalint reads a pod's Kafka settings from its variables, scripts and ConfigMaps."""

from collections.abc import Callable

import pytest
from pod_manifests import ADVERTISED, POD_INDEX, POD_NAME, VARIABLES, stateful_set

from kafkalint.model import Cluster
from kafkalint.readers.interface import Reading
from kafkalint.readers.kubernetes import workloads

OWN_PROPERTIES = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka-config}
data:
  KAFKA_NUM_PARTITIONS: "12"
  server.properties: |
    process.roles=broker,controller
    node.id=1
    num.partitions=7
"""


def settings(cluster: Cluster, key: str) -> list[object]:
    return [node.settings[key].data if key in node.settings else "" for node in cluster.nodes]


def test_each_replica_is_a_node_with_its_own_id_and_address(
    read_one: Callable[..., Cluster],
) -> None:
    cluster = read_one(stateful_set())

    assert [node.name for node in cluster.nodes] == ["kafka-0", "kafka-1", "kafka-2"]
    assert settings(cluster, "node.id") == ["0", "1", "2"]
    assert settings(cluster, "advertised.listeners")[1] == "PLAINTEXT://kafka-1.kafka:9092"
    assert str(cluster.gaps.unknown_nodes_reason) == ""


def test_pods_without_a_name_are_called_after_their_container(
    read_one: Callable[..., Cluster],
) -> None:
    cluster = read_one(stateful_set().replace("metadata: {name: kafka}", 'metadata: {name: ""}'))

    assert [node.name for node in cluster.nodes] == ["kafka-0", "kafka-1", "kafka-2"]


def test_reference_to_a_later_variable_stays_as_written(read_one: Callable[..., Cluster]) -> None:
    cluster = read_one(stateful_set(VARIABLES + ADVERTISED + POD_NAME + POD_INDEX))

    (address, *_) = settings(cluster, "advertised.listeners")
    assert address == "PLAINTEXT://$(POD_NAME).kafka:9092"


@pytest.mark.parametrize(
    "script",
    [
        "export KAFKA_NODE_ID=${HOSTNAME##*-} && exec /etc/confluent/docker/run",
        "KAFKA_NODE_ID=${POD_NAME##*-} exec /etc/confluent/docker/run",
        "N=$(hostname | awk -F'-' '{print $NF}'); export KAFKA_NODE_ID=$N; /etc/kafka/docker/run",
        "export KAFKA_NODE_ID=$(hostname | cut -d'-' -f2)\nexec /etc/confluent/docker/run",
    ],
)
def test_script_takes_the_node_id_from_the_host_name(
    read_one: Callable[..., Cluster], script: str
) -> None:
    lines = script.replace("\n", "\n    ")
    command = f"command: [sh, -c]\nargs:\n  - |\n    {lines}\n"
    variables = VARIABLES + POD_NAME + ADVERTISED + "- {name: KAFKA_NODE_ID, value: '7'}\n"

    assert settings(read_one(stateful_set(variables, command)), "node.id") == ["0", "1", "2"]


def test_configuration_that_an_init_container_writes_is_unknown(
    read_one: Callable[..., Cluster],
) -> None:
    mount = "volumeMounts: [{name: conf, mountPath: /opt/bitnami/kafka/config}]"
    pod = f"""\
    volumes: [{{name: conf, emptyDir: {{}}}}]
    initContainers: [{{name: write, image: busybox, {mount}}}]
    """
    cluster = read_one(stateful_set(POD_NAME, mount, pod, image="bitnami/kafka:3.6.0"))

    assert all(node.incomplete_reason and "log.dirs" not in node.settings for node in cluster.nodes)


def test_conditional_script_values_are_unknown(read_one: Callable[..., Cluster]) -> None:
    command = """\
    command: [sh, -c]
    args:
      - |
        if [ -f /tmp/id ]; then ID=$(cat /tmp/id); else ID=1; fi
        export KAFKA_NODE_ID=$ID
        exec /etc/confluent/docker/run
    """
    cluster = read_one(stateful_set(VARIABLES + POD_NAME + ADVERTISED, command))

    assert all(node.settings["node.id"].is_unknown for node in cluster.nodes)


def test_variable_of_a_config_map_points_at_its_line(read_one: Callable[..., Cluster]) -> None:
    manifest = stateful_set(container="envFrom: [{configMapRef: {name: kafka-config}}]")
    cluster = read_one(manifest, {"config.yaml": OWN_PROPERTIES})

    value = cluster.nodes[0].settings["num.partitions"]
    assert (value.data, value.origins[0].path, value.origins[0].line) == ("12", "config.yaml", 5)


def test_last_config_map_of_a_name_and_namespace_counts(read_one: Callable[..., Cluster]) -> None:
    manifest = stateful_set(container="envFrom: [{configMapRef: {name: kafka-config}}]")
    plain = "apiVersion: v1\nkind: ConfigMap\ndata: {{KAFKA_NUM_PARTITIONS: '{}'}}\nmetadata: {}\n"
    others = {
        "a.yaml": plain.format(3, "{name: kafka-config}"),
        "b.yaml": plain.format(6, "{name: kafka-config}"),
        "b.yaml.j2": plain.format(7, "{name: kafka-config}"),
        "c.yaml": plain.format(9, "{name: kafka-config, namespace: demo}"),
    }
    assert settings(read_one(manifest, others), "num.partitions") == ["6"] * 3


def test_service_need_not_mention_kafka() -> None:
    content = b"apiVersion: v1\nkind: Service\nspec: {selector: {a: b}, ports: [{port: 9092}]}\n"
    assert workloads.claims("public.yaml", content)


def test_config_map_need_not_mention_kafka() -> None:
    content = OWN_PROPERTIES.replace("kafka-config", "settings").replace("KAFKA_", "")
    assert workloads.claims("settings.yaml", content.encode())


@pytest.mark.parametrize("kind", ["configMapRef", "secretRef"])
def test_external_variables_make_other_settings_unknown(
    read_one: Callable[..., Cluster], kind: str
) -> None:
    cluster = read_one(stateful_set(container=f"envFrom: [{{{kind}: {{name: elsewhere}}}}]"))

    assert "elsewhere is not in these files" in str(cluster.nodes[0].incomplete_reason)


def test_mounted_server_properties_are_read_at_their_lines(
    read_one: Callable[..., Cluster],
) -> None:
    manifest = stateful_set(
        POD_NAME,
        container="""\
        command: [/opt/kafka/bin/kafka-server-start.sh, /config/server.properties]
        volumeMounts: [{name: config, mountPath: /config}]
        """,
        pod="volumes: [{name: config, configMap: {name: kafka-config}}]",
        image="apache/kafka:4.1.0",
        replicas=1,
    )
    cluster = read_one(manifest, {"config.yaml": OWN_PROPERTIES})

    value = cluster.nodes[0].settings["num.partitions"]
    assert (value.data, value.origins[0].path, value.origins[0].line) == ("7", "config.yaml", 9)
    assert str(cluster.nodes[0].incomplete_reason) == ""


def test_config_written_by_init_container_is_unknown(
    read_one: Callable[..., Cluster],
) -> None:
    manifest = stateful_set(
        POD_NAME,
        container="""\
        command: [/opt/kafka/bin/kafka-server-start.sh, /config/server.properties]
        volumeMounts: [{name: config, mountPath: /config}]
        """,
        pod="""\
        initContainers:
          - name: configure
            image: busybox
            volumeMounts: [{name: config, mountPath: /config}]
        volumes: [{name: config, emptyDir: {}}]
        """,
        image="apache/kafka:4.1.0",
    )

    assert "init container" in str(read_one(manifest).nodes[0].incomplete_reason)


def test_init_container_copies_the_files_of_a_config_map(read_one: Callable[..., Cluster]) -> None:
    manifest = """\
apiVersion: v1
kind: ConfigMap
metadata: {name: zookeeper}
data:
  init.sh: cp -Lur /given/* /etc/kafka/
  zookeeper.properties: |
    dataDir=/data
    clientPort=2181
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zoo}
spec:
  selector: {matchLabels: {app: zoo}}
  template:
    metadata: {labels: {app: zoo}}
    spec:
      initContainers:
        - name: init
          image: busybox
          command: [sh, /given/init.sh]
          volumeMounts: [{name: given, mountPath: /given}, {name: config, mountPath: /etc/kafka}]
      containers:
        - name: zookeeper
          image: solsson/kafka:2.1.0
          command: [./bin/zookeeper-server-start.sh, /etc/kafka/zookeeper.properties]
          volumeMounts: [{name: config, mountPath: /etc/kafka}]
      volumes: [{name: given, configMap: {name: zookeeper}}, {name: config, emptyDir: {}}]
"""
    assert read_one(manifest).nodes[0].settings["clientPort"].data == "2181"
    edit = r"; sed -i 's/client\w*=[0-9]*/clientPort=$PORT/' /etc/kafka/zookeeper.properties"
    edited = read_one(manifest.replace(" /etc/kafka/\n", f" /etc/kafka/{edit}\n"))
    assert edited.nodes[0].settings["dataDir"].data == "/data"
    assert edited.nodes[0].settings["clientPort"].data == "$PORT"
    file = "/etc/kafka/zookeeper.properties"
    link = f"    cp -Lur /given/* /etc/kafka/\n    ln -s {file} {file}.$HOSTNAME\n"
    linked = manifest.replace(" cp -Lur /given/* /etc/kafka/\n", f" |\n{link}")
    started = linked.replace(f"{file}]", f"{file}.zoo-0]")
    assert read_one(started).nodes[0].settings["clientPort"].data == "2181"


@pytest.mark.parametrize(
    ("command", "is_read"), [("[bin/zookeeper-server-start.sh, /zoo.cfg]", True), ("${RUN}", False)]
)
def test_an_unknown_command_of_an_unknown_image_may_start_anything(
    read: Callable[..., Reading], command: str, is_read: bool
) -> None:
    own = stateful_set("", container=f"command: {command}", image="example/kafka:3")

    clusters = read({"zoo.yaml": own.replace("name: kafka", "name: pzoo")}).clusters

    assert bool(clusters) is is_read


def test_image_of_any_name_may_run_the_broker_of_a_config_map(
    read: Callable[..., Reading],
) -> None:
    files = """\
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  server.properties: |
    zookeeper.connect=zookeeper:2181
"""
    reading = read({"kafka.yaml": stateful_set("", image="example.com/platform/kfk:3") + files})
    assert [notice.message for notice in reading.notices] == [
        "kafka may be a broker, but nothing is known of its image: not checked"
    ]


@pytest.mark.parametrize(
    ("command", "is_broker"), [("/scripts/setup.sh", True), ("sleep, infinity", False)]
)
def test_the_container_kafka_of_a_stateful_set_is_a_broker_whatever_script_starts_it(
    read: Callable[..., Reading], command: str, is_broker: bool
) -> None:
    own = stateful_set("", container=f"command: [{command}]", image="bitnami/kafka:3.4.0")

    reading = read({"kafka.yaml": own.replace("metadata: {name: kafka}", "metadata: {name: bus}")})

    assert bool(reading.clusters) is is_broker


@pytest.mark.parametrize(("host", "is_complete"), [("kafka-0.kafka", True), ("a-0.a", False)])
def test_mounted_quorum_address_may_be_the_pod_itself(read_one, host, is_complete):
    settings = (
        "node.id=0\\nprocess.roles=broker,controller\\n"
        f"controller.quorum.bootstrap.servers={host}.events.svc.cluster.local:9093"
    )
    manifest = stateful_set(
        POD_NAME,
        container="volumeMounts: [{name: config, mountPath: /mnt/shared/config}]",
        pod="volumes: [{name: config, configMap: {name: config}}]",
        image="apache/kafka:4.1.0",
        replicas=1,
    )
    manifest += "\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: config}\n"
    cluster = read_one(f'{manifest}data: {{server.properties: "{settings}"}}\n')
    assert bool(cluster.gaps.unknown_nodes_reason) is not is_complete
