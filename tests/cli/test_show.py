"""`kafkalint show` prints what the inputs prove, and nothing that a rule only assumes."""

import csv
from pathlib import Path

import pytest
from directories import write
from invocation import run_cli
from rich.cells import cell_len

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
process.roles=broker,controller
node.id={id}
controller.quorum.voters=1@{name}-1:9093,2@{name}-2:9093,3@{name}-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{name}-{id}:9092,CONTROLLER://{name}-{id}:9093
log.dirs=/var/lib/kafka
default.replication.factor=3
min.insync.replicas=2
"""
MSK = """\
resource "aws_msk_cluster" "this" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x.kraft"
  number_of_broker_nodes = 3
  broker_node_group_info {
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }
}
"""
CONFLUENT_CLOUD = """\
resource "confluent_kafka_cluster" "this" {
  display_name = "orders"
  availability = "MULTI_ZONE"
  standard {}
}
"""
STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 12
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - name: KAFKA_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: KAFKA_PROCESS_ROLES, value: broker}
"""


def topic(name, replicas=3, config=""):
    label = name.encode().hex()
    body = (
        f'name = "{name}"\npartitions = 6\nreplication_factor = {replicas}\nconfig = {{{config}}}'
    )
    return f'resource "kafka_topic" "t{label}" {{\n{body}\n}}\n'


def write_brokers(name, *additions):
    """Write three brokers. The last addition is repeated for the remaining ones."""
    additions = (*additions, *additions[-1:] * 2)
    for number in (1, 2, 3):
        text = BROKER.format(id=number, name=name) + additions[number - 1]
        write(Path(), {f"{name}/kafka-{number}/server.properties": text})


def show(arguments):
    return run_cli("show", *arguments.split(), "--format=json").json


def topics(options=""):
    return {row["name"]: row for row in show(f"topics {options}")["clusters"][0]["topics"]}


def settings(options=""):
    rows = show(f"settings {options}")["clusters"][0]["settings"]
    return [(row["key"], row["cell"]["state"], row["cell"]["value"]) for row in rows]


def test_inherited_value_is_unknown_where_the_brokers_disagree():
    write_brokers("prod", "log.retention.hours=1\nnum.partitions=2", "log.retention.ms=3600000")

    values = topics()["topics using broker defaults"]["values"]

    assert values["partitions"]["state"] == "unknown"
    assert values["retention.ms"]["value"] == 3_600_000


def test_topic_without_brokers_inherits_nothing():
    write(Path(), {"topics.tf": topic("orders", config='"cleanup.policy" = "delete"')})

    row = topics()["orders"]

    states = {key: cell["state"] for key, cell in row["values"].items()}
    assert [key for key in states if states[key] == "unknown"] == [
        "min.insync.replicas",
        "retention.ms",
        "retention.bytes",
    ]
    assert row["status"] == "unknown"


@pytest.mark.slow
@pytest.mark.parametrize("text", [MSK, CONFLUENT_CLOUD])
@pytest.mark.parametrize("key", ["listeners", "log.dir", "broker.rack"])
def test_platform_chooses_its_own_settings(text, key):
    write(Path(), {"main.tf": text})

    assert settings(f"--key={key}") == [(key, "unknown", None)]
    assert key not in [name for name, _, _ in settings()]


def test_missing_version_is_unknown():
    write_brokers("prod", "")

    assert settings("--key=version") == [("version", "unknown", None)]


def test_pods_do_not_share_the_id_of_the_first():
    write(Path(), {"kafka.yaml": STATEFUL_SET})

    assert settings("--key=node.id") != [("node.id", "known", 0)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "unknown"),
    [
        ("kafka-topics.sh --alter --topic orders --partitions 12", {("orders", "partitions")}),
        (
            "kafka-configs.sh --alter --topic orders --delete-config retention.ms",
            {("orders", "retention.ms")},
        ),
        (
            'kafka-configs.sh --alter --topic "$1" --add-config retention.bytes=5',
            {("orders", "retention.bytes"), ("refunds", "retention.bytes")},
        ),
        (
            "kafka-configs.sh --alter --entity-type brokers --entity-default "
            "--add-config log.retention.ms=5",
            {("refunds", "retention.ms")},
        ),
        ("kafka-configs.sh --describe --topic orders", set()),
    ],
)
def test_value_that_a_command_alters_is_unknown(command, unknown):
    declared = topic("orders", config='"retention.ms" = "86400000"') + topic("refunds")
    script = f"#!/bin/sh\n{command} --bootstrap-server broker:9092\n"
    write(Path(), {"main.tf": MSK + declared, "tune.sh": script})

    rows = topics()

    cells = {(name, key): cell for name in rows for key, cell in rows[name]["values"].items()}
    declared_cells = {place for place in cells if place[0] in ("orders", "refunds")}
    assert {place for place in declared_cells if cells[place]["state"] == "unknown"} == unknown
    assert any("tune.sh:2" in note for note in show("topics")["notes"]) == bool(unknown)


def test_conditional_command_does_not_prove_its_value():
    script = (
        "#!/bin/sh\nkafka-topics.sh --create --topic orders --config retention.ms=9000\n"
        '[ "$1" ] && kafka-configs.sh --alter --topic orders --add-config retention.ms=5\n'
    )
    write_brokers("prod", "")
    write(Path(), {"prod/topics.sh": script})

    assert topics()["orders"]["values"]["retention.ms"]["state"] == "unknown"


def test_altered_internal_topic_has_one_row():
    script = "kafka-configs.sh --alter --topic __consumer_offsets --add-config segment.ms=9000\n"
    write_brokers("prod", "")
    write(Path(), {"prod/topics.sh": script})

    names = [row["name"] for row in show("topics")["clusters"][0]["topics"]]

    assert names.count("__consumer_offsets") == 1


def test_resource_may_alter_the_settings_of_confluent_cloud():
    config = """
    resource "confluent_kafka_cluster_config" "this" {
      kafka_cluster { id = confluent_kafka_cluster.this.id }
      config = { "auto.create.topics.enable" = "true" }
    }
    """
    write(Path(), {"main.tf": CONFLUENT_CLOUD + config})

    assert ("auto.create.topics.enable", "unknown", None) in settings()


def test_volumes_of_a_broker_add_up():
    kafka = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: []
    storage:
      type: jbod
      volumes:
        - {id: 0, type: persistent-claim, size: 1Gi}
        - {id: 1, type: persistent-claim, size: 1Gi}
"""
    write(Path(), {"kafka.yaml": kafka})

    assert settings("--key=volume.bytes") == [("volume.bytes", "known", 2 * 1024**3)]


def test_secret_of_ansible_is_hidden_within_a_longer_value():
    template = BROKER.format(id=1, name="prod") + "super.users=User:{{ vault_user }}\n"
    files = {
        "hosts.ini": "[kafka]\nprod-1\n",
        "group_vars/kafka.yml": "vault_user: walrus\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/tasks/main.yml": "- template: {src: s.j2, dest: /etc/server.properties}\n",
        "roles/kafka/templates/s.j2": template,
    }
    write(Path(), files)

    assert settings("--key=super.users") == [("super.users", "hidden", None)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "values", "is_listed"),
    [
        ("group.consumer.assignors", ("uniform,range", "range,uniform"), True),
        ("log.cleanup.policy", ("compact,delete", "delete,compact"), False),
        ("super.users", ("User:a;User:b", "User:b;User:a"), False),
    ],
)
def test_diff_minds_the_order_of_a_list_unless_it_is_a_set(key, values, is_listed):
    write_brokers("prod", f"{key}={values[0]}")
    write_brokers("staging", f"{key}={values[1]}")

    assert (key in [row["key"] for row in show("diff")["differences"]]) == is_listed


def test_diff_does_not_prove_a_topic_with_an_unresolved_count():
    conditional = topic("orders").replace("name =", "count = var.wanted\nname =")
    write(Path(), {"prod/main.tf": MSK + topic("orders")})
    write(Path(), {"staging/main.tf": MSK + conditional + 'variable "wanted" {}'})

    rows = [row for row in show("diff")["differences"] if row["key"] == "declared"]

    assert [row["status"] for row in rows] == ["unknown"]


def test_accepted_finding_is_still_a_risk():
    write(Path(), {"main.tf": MSK + topic("orders") + topic("refunds", replicas=1)})
    run_cli("check", "--write-baseline=baseline.json")
    write(Path(), {".kafkalint.yaml": "baseline: baseline.json\n"})

    name, row = next(iter(topics().items()))

    assert (name, row["status"]) == ("refunds", "at-risk")
    assert row["risks"][0]["accepted"]


def test_many_topics_fold_unless_all_are_asked_for():
    safe = '"unclean.leader.election.enable" = "false"'
    declared = "".join(topic(f"fine-{number}", config=safe) for number in range(60))
    write(Path(), {"main.tf": MSK + declared + topic("refunds", replicas=1)})

    folded = run_cli("show", "topics").stdout

    assert "refunds" in folded
    assert "fine-7" not in folded
    assert "fine-7" in run_cli("show", "topics", "--full").stdout


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
@pytest.mark.parametrize("view", ["topics", "settings", "diff"])
def test_table_fits_the_terminal(view, language, monkeypatch):
    monkeypatch.setenv("COLUMNS", "100")
    for name in ("prod", "staging"):
        declared = topic(f"payments.authorizations.{name}.dead-letter-queue.v1", replicas=1)
        write(Path(), {f"infrastructure/terraform/environments/{name}/kafka.tf": MSK + declared})

    output = run_cli("show", view, f"--lang={language}").stdout

    assert 40 < max(map(cell_len, output.splitlines())) <= 100


def test_csv_has_text_and_no_formula():
    write(Path(), {"=주문/main.tf": MSK + topic("=1+1", config='"retention.ms" = "-1"')})

    output = run_cli("show", "topics", "--format=csv", "--lang=ko").stdout

    [row] = (row for row in csv.DictReader(output.splitlines()) if "1+1" in row["topic"])
    assert (row["cluster"], row["topic"], row["retention.ms"]) == ("'=주문", "'=1+1", "-1")
    assert row["risk"].isascii()


def test_nodes_are_named_only_where_they_differ():
    write_brokers("prod", "num.io.threads=4", "num.io.threads=16")

    rows = show("settings --key=num.*.threads")["clusters"][0]["settings"]

    names = {(row["key"], row["cell"]["value"]): len(row["names"]) for row in rows}
    assert names.items() >= {("num.io.threads", 4): 1, ("num.io.threads", 16): 2}.items()
    assert names["num.network.threads", 3] == 0


def test_diff_lists_what_is_set_before_the_defaults_of_releases():
    old = MSK.replace("3.9.x.kraft", "3.6.0") + topic("orders") + topic("refunds")
    new = MSK.replace("3.9.x", "4.1.x") + topic("orders", replicas=2)
    write(Path(), {"eu/main.tf": old, "us/main.tf": new})

    rows = [row for row in show("diff")["differences"] if row["status"] == "different"]

    keys = [(row["name"], row["key"]) for row in rows]
    assert keys[:3] == [("", "version"), ("orders", "replication.factor"), ("refunds", "declared")]
    assert ("", "num.recovery.threads.per.data.dir") in keys[3:]


@pytest.mark.slow
def test_diff_proves_nothing_about_hidden_values():
    write_brokers("eu", "ssl.key.password=first-one\nlog.cleanup.policy=compact,delete")
    write_brokers("us", "ssl.key.password=first-one\nlog.cleanup.policy=delete, compact")

    rows = show("diff --kafka-version=4.1")["differences"]

    assert [(row["key"], row["status"]) for row in rows] == [("ssl.key.password", "unknown")]


@pytest.mark.parametrize(
    ("arguments", "status"),
    [("diff", 2), ("topics --key=x", 2), ("topics empty", 3), ("diff empty", 3), ("settings", 0)],
)
def test_exit_status(arguments, status):
    write(Path(), {"main.tf": MSK, "empty/notes.txt": "nothing"})

    assert run_cli("show", *arguments.split()).status == status


def test_broken_file_is_noted():
    write(Path(), {"main.tf": MSK, "topics.tf": topic("orders") + 'resource "kafka_topic" {'})

    result = run_cli("show", "topics", "--format=csv")

    assert result.status == 3
    assert "topics.tf" in result.stderr
