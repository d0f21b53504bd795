"""Drift between a running cluster and its files is reported once, with its cause and its fix."""

import html
import io
import json
import re
from itertools import pairwise, permutations
from pathlib import Path
from typing import Any

import pytest
from directories import write

from kafkalint import audit, reporters
from kafkalint.core.errors import UsageError
from kafkalint.core.values import known
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.solutions import combined_solution
from kafkalint.readers.live import model, snapshot
from kafkalint.reporters import text as text_report

pytestmark = pytest.mark.usefixtures("tree")

STATIC = "STATIC_BROKER_CONFIG"
FOR_ONE = "DYNAMIC_BROKER_CONFIG"
FOR_ALL = "DYNAMIC_DEFAULT_BROKER_CONFIG"
OF_TOPIC = "DYNAMIC_TOPIC_CONFIG"

PLAIN = """\
node.id={0}
process.roles=broker
controller.quorum.voters=9@controller:9093
min.insync.replicas=2
log.retention.hours=72
"""
"""A broker's server.properties, with `{0}` for its node id."""

TOPIC = """\
resource "kafka_topic" "orders" {
  name               = "orders"
  replication_factor = 3
  partitions         = 6
  config = {
    "retention.ms" = "86400000"
  }
}
"""

ELR = {"eligible.leader.replicas.version": {"finalized": 1, "supported": [0, 1]}}


def broker(number: int, *changed: tuple[str, str, str], **more: Any) -> dict[str, Any]:
    """Return a snapshot broker with the settings of `PLAIN` and (key, value, source) overrides."""
    lines = (line.split("=") for line in PLAIN.format(number).splitlines())
    configs = {key: {"value": value, "source": STATIC} for key, value in lines}
    configs |= {key: {"value": value, "source": source} for key, value, source in changed}
    return {"id": number, "host": f"kafka-{number}", "configs": configs, **more}


def compare(files: dict[str, str], *groups: str, **cluster: Any) -> Report:
    """Write the files, and audit their drift from a snapshot that has the fields in `cluster`."""
    write(Path(), files)
    plain = {"version": snapshot.VERSION, "complete": True, "bootstrap": ["b1:9092"], **cluster}
    running = model.cluster(snapshot.from_json(json.dumps(plain).encode(), "snapshot.json"))
    return audit.audit_against(running, [], ["."], audit.Options(select=("drift", *groups)))


def messages(report: Report) -> list[str]:
    return [finding.message for finding in report.active]


def commands(finding: Finding) -> tuple[str, ...]:
    return tuple(command.text for command in finding.solution.commands)


def topic(partitions: int = 6, **configs: dict[str, Any]) -> dict[str, Any]:
    parts = [
        {"id": number, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3]}
        for number in range(partitions)
    ]
    own = {key.replace("__", "."): config for key, config in configs.items()}
    return {"name": "orders", "partitions": parts, "configs": own}


def test_report_without_drift_lists_the_files() -> None:
    report = compare({"server.properties": PLAIN.format(1)}, brokers=[broker(1)])

    assert messages(report) == []
    assert [(notice.kind, notice.message) for notice in report.notices] == [
        ("compared", "the cluster with server.properties: no difference")
    ]


def test_equal_synonym_is_not_drift() -> None:
    changed = ("log.retention.ms", str(72 * 3_600_000), FOR_ONE)

    assert (
        messages(compare({"server.properties": PLAIN.format(1)}, brokers=[broker(1, changed)]))
        == []
    )


def test_differing_synonym_is_reported_once_with_both_values() -> None:
    changed = ("log.retention.ms", "3600000", FOR_ONE)

    report = compare({"server.properties": PLAIN.format(1)}, brokers=[broker(1, changed)])

    assert messages(report) == [
        "log.retention.ms of broker 1 is 72 (log.retention.hours) in the files but was changed to "
        "3600000 in the cluster."
    ]
    assert report.active[0].locations[0].line == 5
    assert commands(report.active[0]) == (
        "kafka-configs.sh --bootstrap-server b1:9092 --entity-type brokers --entity-name 1 "
        "--alter --delete-config log.retention.ms",
    )
    assert report.active[0].fix.startswith("Write the value of the cluster into")


def test_cluster_wide_difference_is_reported_once() -> None:
    changed = ("log.retention.ms", "86400000", FOR_ALL)
    files = {f"broker-{number}.properties": PLAIN.format(number) for number in (1, 2, 3)}

    report = compare(files, brokers=[broker(number, changed) for number in (1, 2, 3)])

    assert messages(report) == [
        "log.retention.ms of all brokers is 72 (log.retention.hours) in the files "
        "but was changed to 86400000 in the cluster."
    ]
    assert {place.path for place in report.active[0].locations if place.path} == files.keys()
    assert "--entity-default --alter --delete-config" in commands(report.active[0])[0]


def test_min_isr_stored_by_kafka_is_not_drift() -> None:
    stored = ("min.insync.replicas", "2", FOR_ALL)
    files = {"server.properties": PLAIN.format(1)}

    assert messages(compare(files, brokers=[broker(1, stored)], features=ELR)) == []


def test_min_isr_in_a_file_that_kafka_no_longer_reads_is_set_in_the_cluster() -> None:
    stored = ("min.insync.replicas", "1", FOR_ALL)

    report = compare(
        {"server.properties": PLAIN.format(1)},
        brokers=[broker(1, stored)],
        topics=[topic()],
        features=ELR,
    )

    assert [finding.rule.id for finding in report.active] == ["change-never-applied"]
    assert commands(report.active[0]) == (
        "kafka-configs.sh --bootstrap-server b1:9092 --entity-type brokers --entity-default "
        "--alter --add-config min.insync.replicas=2",
    )


def test_stopped_broker_is_not_superfluous() -> None:
    files = {f"broker-{number}.properties": PLAIN.format(number) for number in (1, 2)}

    assert messages(compare(files, brokers=[broker(1), broker(2, fenced=True)])) == []


def test_controller_that_the_cluster_does_not_show_is_not_missing() -> None:
    controller = "node.id=9\nprocess.roles=controller\ncontroller.quorum.voters=9@controller:9093\n"
    files = {"broker.properties": PLAIN.format(1), "controller.properties": controller}

    assert messages(compare(files, brokers=[broker(1)])) == []


def test_topic_that_takes_the_brokers_value_was_not_changed() -> None:
    inherited = {"value": "259200000", "source": STATIC}

    report = compare(
        {"topics.tf": TOPIC}, brokers=[broker(1)], topics=[topic(retention__ms=inherited)]
    )

    assert messages(report) == [
        "retention.ms of topic orders is 86400000 in the files but still 259200000 in the cluster."
    ]
    assert "apply the Terraform configuration" in report.active[0].fix
    assert "the brokers' default" in report.active[0].fix
    assert commands(report.active[0]) == ()


def test_fix_never_reduces_partition_count() -> None:
    own = {"value": "86400000", "source": OF_TOPIC}

    report = compare(
        {"topics.tf": TOPIC}, brokers=[broker(1)], topics=[topic(12, retention__ms=own)]
    )

    (finding,) = report.active
    assert finding.rule.id == "changed-while-running"
    assert finding.fix.startswith("Write the value of the cluster into the files")
    assert "revert" not in finding.fix


def test_override_equal_to_broker_value_is_not_drift() -> None:
    own = {"value": "86400000", "source": OF_TOPIC}
    pinned = {"value": "2", "source": OF_TOPIC}

    topics = [topic(retention__ms=own, min__insync__replicas=pinned)]

    assert messages(compare({"topics.tf": TOPIC}, brokers=[broker(1)], topics=topics)) == []


def test_files_of_another_cluster_are_refused() -> None:
    compose = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 9@controller:9093
"""
    with pytest.raises(UsageError, match="4L6g3nShT-eMCtK--X86sw"):
        compare({"compose.yml": compose}, brokers=[broker(1)], cluster_id="MkU3OEVBNTcwNTJENDM2Qg")


def test_files_that_nothing_ties_to_the_cluster_are_reported() -> None:
    report = compare({"topics.tf": TOPIC}, brokers=[broker(1)], topics=[])

    assert report.notices[0].message.endswith(
        "nothing in these files shows that they describe this cluster"
    )


STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      min.insync.replicas: 2
      log.retention.hours: 24
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [broker], storage: {type: persistent-claim, size: 1Gi}}
"""


def test_brokers_of_an_operator_share_the_settings_of_its_resource() -> None:
    report = compare({"kafka.yaml": STRIMZI}, brokers=[broker(0), broker(1)])

    assert messages(report) == [
        "log.retention.hours of brokers 0 and 1 is 24 in the files but still 72 in the cluster.",
        "The number of brokers is 3 in the files but still 2 in the cluster.",
    ]


def effects(report: Report) -> list[tuple[str, bool]]:
    assert all(change.cluster is report.clusters[0] for change in report.changes)
    return [(str(change.effect), change.is_possible) for change in report.changes]


def test_harmful_difference_is_reported_as_an_effect_only() -> None:
    text = PLAIN.format(1).replace("=72", "=24") + "num.io.threads=16\n"
    brokers = [broker(1, ("num.io.threads", "8", STATIC))]

    report = compare({"server.properties": text}, "changes", brokers=brokers, topics=[topic()])

    assert effects(report) == [("deletes-data", False)]
    assert [finding.subject for finding in report.active if finding.rule.group == "drift"] == [
        "difference num.io.threads of broker 1"
    ]


@pytest.mark.parametrize(
    ("setting", "rule"),
    [
        (("num.io.threads", "16", STATIC), "only-in-the-cluster"),
        (("log.retention.ms", "3600000", FOR_ALL), "changed-while-running"),
    ],
)
def test_difference_without_harm_is_not_repeated_as_an_effect(
    setting: tuple[str, str, str], rule: str
) -> None:
    files = {"server.properties": PLAIN.format(1)}

    report = compare(files, "changes", brokers=[broker(1, setting)])

    assert effects(report) == []
    assert [finding.rule.id for finding in report.active] == [rule]


def test_effects_are_about_deploying_the_files() -> None:
    files = {"server.properties": PLAIN.format(1).replace("=72", "=24")}
    stream = io.StringIO()

    text_report.write(compare(files, "changes", brokers=[broker(1)], topics=[topic()]), stream)

    assert "\nIf these files are deployed\n" in stream.getvalue()


def test_changed_container_without_a_volume_may_lose_the_running_brokers_data() -> None:
    compose = """\
services:
  kafka:
    image: bitnami/kafka:3.9.0
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 9@controller:9093
      KAFKA_CFG_LOG_DIRS: /tmp/data
      KAFKA_CFG_LOG_RETENTION_HOURS: 96
"""
    report = compare({"compose.yml": compose}, "changes", brokers=[broker(1)])

    assert ("deletes-data", True) in effects(report)


@pytest.mark.parametrize(
    ("release", "expected"),
    [("3.7", {"deletes-data"}), ("3.8", set()), ("3.9", {"irreversible"})],
)
def test_msk_release_is_compared_with_the_version_of_the_running_brokers(
    release: str, expected: set[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "kafkalint.readers.live.model.nodes.inferred_release", lambda *_: known("3.8")
    )
    resource = f"""\
resource "aws_msk_cluster" "orders" {{
  cluster_name           = "orders"
  kafka_version          = "{release}.x.kraft"
  number_of_broker_nodes = 3
}}
"""
    rules = ("resource-replaced", "managed-cluster-update")

    report = compare({"msk.tf": resource}, *rules, brokers=[broker(1), broker(2), broker(3)])

    assert {effect for effect, _ in effects(report)} == expected


def test_manual_changes_on_msk_are_drift_but_its_own_settings_are_not() -> None:
    resource = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  number_of_broker_nodes = 3
  broker_node_group_info {
    client_subnets = ["subnet-0a1", "subnet-0b2", "subnet-0c3"]
  }
}
"""
    changed = broker(1, ("message.max.bytes", "5000000", FOR_ONE))

    report = compare({"msk.tf": resource}, brokers=[changed, broker(2), broker(3)])

    (message,) = messages(report)
    assert message.startswith("message.max.bytes of broker 1")


def test_strimzi_topics_are_compared_without_their_kafka_resource() -> None:
    resource = """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
spec: {partitions: 12, replicas: 3}
"""
    report = compare({"topic.yaml": resource}, brokers=[broker(1)], topics=[topic()])

    assert messages(report) == [
        "partitions of topic orders is 12 in the files but still 6 in the cluster."
    ]


@pytest.mark.parametrize(
    ("in_file", "rule"), [("2", "changed-while-running"), ("3", "config-drift")]
)
def test_one_drifted_value_is_one_finding(in_file: str, rule: str) -> None:
    key = "min.insync.replicas"
    files = {f"server-{n}.properties": PLAIN.format(n) for n in (2, 3)}
    files["server-1.properties"] = PLAIN.format(1).replace(f"{key}=2", f"{key}={in_file}")
    brokers = [broker(1, (key, "3", FOR_ONE)), broker(2), broker(3)]
    brokers[0]["configs"][key]["synonyms"] = [
        {"name": key, "value": "3", "source": FOR_ONE},
        {"name": key, "value": "2", "source": STATIC},
    ]

    report = compare(files, "config-drift", "dynamic-config-shadows-static", brokers=brokers)

    assert any(node.overridden_settings for node in report.clusters[0].nodes)
    assert [finding.rule.id for finding in report.active] == [rule]


def topics_script(*configs: str) -> dict[str, str]:
    """Return a broker's file, and a script that creates the topic orders with these settings."""
    options = "".join(f" --config {config}" for config in configs)
    command = "kafka-topics.sh --bootstrap-server kafka-1:9092 --create --topic orders"
    return {"server.properties": PLAIN.format(1), "topics.sh": f"#!/bin/sh\n{command}{options}\n"}


@pytest.mark.parametrize(
    ("in_files", "running", "arguments", "deletes_records"),
    [
        (["retention.ms=2592000000"], "7776000000", "--add-config retention.ms=2592000000", True),
        (["retention.ms=2592000000"], "-1", "--add-config retention.ms=2592000000", True),
        (["retention.ms=2592000000"], "1000", "--add-config retention.ms=2592000000", False),
        (["retention.ms=-1"], "7776000000", "--add-config retention.ms=-1", False),
        ([f"retention.ms={2**63 - 1}"], "-1", f"--add-config retention.ms={2**63 - 1}", False),
        ([], "7776000000", "--delete-config retention.ms", True),
        ([], "1000", "--delete-config retention.ms", False),
    ],
)
def test_reverting_a_topic_gives_it_the_retention_of_its_files(
    in_files: list[str], running: str, arguments: str, deletes_records: bool
) -> None:
    changed = topic(retention__ms={"value": running, "source": OF_TOPIC})

    report = compare(topics_script(*in_files), brokers=[broker(1)], topics=[changed])

    (finding,) = report.active
    (command,) = commands(finding)
    assert command.endswith(arguments)
    assert ("can delete records" in finding.fix) == deletes_records


def test_reverting_a_longer_retention_of_a_broker_warns_of_deleted_records() -> None:
    changed = broker(1, ("log.retention.ms", "7776000000", FOR_ALL))

    (finding,) = compare({"server.properties": PLAIN.format(1)}, brokers=[changed]).active

    assert "can delete records" in finding.fix


@pytest.mark.parametrize(
    ("replicas", "is_safe"), [([1], False), ([1, 2], False), ([1, 2, 3], True)]
)
def test_min_isr_is_raised_only_if_every_topic_can_spare_a_replica(
    replicas: list[int], is_safe: bool
) -> None:
    stored = broker(1, ("min.insync.replicas", "1", FOR_ALL))
    partition = {"id": 0, "leader": 1, "replicas": replicas, "isr": replicas}
    orders = topic() | {"partitions": [partition]}

    report = compare(
        {"server.properties": PLAIN.format(1)}, brokers=[stored], topics=[orders], features=ELR
    )

    (finding,) = report.active
    assert bool(commands(finding)) == is_safe
    assert ("writes can stop" in finding.short_fix) != is_safe


def test_broker_that_started_with_another_value_gets_that_of_its_files() -> None:
    files = {"server.properties": PLAIN.format(1).replace("hours=72", "hours=4320")}
    changed = broker(1, ("log.retention.ms", "7776000000", FOR_ALL))

    (finding,) = compare(files, brokers=[changed]).active

    (command,) = commands(finding)
    assert command.endswith(f"--add-config log.retention.ms={4320 * 3_600_000}")


def test_reverting_a_higher_limit_warns_of_rejected_requests() -> None:
    changed = topic(max__message__bytes={"value": "10000000", "source": OF_TOPIC})
    files = topics_script("max.message.bytes=1000000")

    (finding,) = compare(files, brokers=[broker(1)], topics=[changed]).active

    assert "can reject clients" in finding.fix


DRIFTED_SETTINGS = {
    "compression.type": ("lz4", "gzip"),
    "retention.ms": ("86400000", "7776000000"),
    "cleanup.policy": ("compact", "delete"),
}
"""The values in the files and in the cluster. Reverting the last two deletes records."""


@pytest.mark.slow
@pytest.mark.parametrize("keys", list(permutations(DRIFTED_SETTINGS)), ids="-".join)
def test_every_format_prints_the_warning_directly_above_its_command(keys: tuple[str, ...]) -> None:
    script = "#!/bin/sh\n"
    topics = []
    for number, key in enumerate(keys):
        written, running = DRIFTED_SETTINGS[key]
        script += f"kafka-topics.sh --create --topic t{number} --config {key}={written}\n"
        configs = {key: {"value": running, "source": OF_TOPIC}}
        topics.append(topic() | {"name": f"t{number}", "configs": configs})
    files = {"server.properties": PLAIN.format(1), "topics.sh": script}

    report = compare(files, brokers=[broker(1)], topics=topics)

    with_commands = set()
    for name in reporters.FORMATS:
        stream = io.StringIO()
        reporters.load(name).write(report, stream, reporters.PLAIN._replace(full=True))
        lines = re.split(r"\n|\\n", html.unescape(stream.getvalue()))
        for above, line in pairwise(lines):
            if "--alter" in line:
                with_commands.add(name)
                is_warned = "Warning: this can delete records" in above
                assert is_warned == ("compression.type" not in line), name
    assert with_commands == {"text", "html", "json"}


def test_loop_over_many_topics_keeps_the_warning() -> None:
    names = [f"t{number}" for number in range(5)]
    script = "".join(f"kafka-topics.sh --create --topic {name}\n" for name in names)
    longer = topic(retention__ms={"value": "7776000000", "source": OF_TOPIC})
    files = {"server.properties": PLAIN.format(1), "topics.sh": script}

    report = compare(files, brokers=[broker(1)], topics=[longer | {"name": name} for name in names])

    warning, loop = combined_solution(report.active).lines()
    assert "can delete records" in warning
    assert loop.startswith("$ for name in t0 t1")


def test_reverting_a_rotated_key_store_warns_of_failing_connections() -> None:
    key = "listener.name.clients.ssl.keystore.location"
    files = {"server.properties": f"{PLAIN.format(1)}{key}=/etc/kafka/2025.p12\n"}

    (finding,) = compare(files, brokers=[broker(1, (key, "/etc/kafka/2026.p12", FOR_ONE))]).active

    (command,) = finding.solution.commands
    assert "new connections can fail" in str(command.warning)
    assert "expired certificate" in finding.short_fix


def test_throttles_of_a_reassignment_are_no_drift() -> None:
    throttled_broker = broker(1, ("leader.replication.throttled.rate", "1000000", FOR_ONE))
    replicas = {"value": "0:1", "source": OF_TOPIC}
    throttled_topic = topic(follower__replication__throttled__replicas=replicas)

    report = compare(topics_script(), brokers=[throttled_broker], topics=[throttled_topic])

    assert messages(report) == []


def test_script_with_less_durable_topics_is_to_be_corrected_and_not_applied() -> None:
    files = topics_script("min.insync.replicas=1")
    files["topics.sh"] = files["topics.sh"].replace("--create", "--create --replication-factor 2")
    orders = topic(min__insync__replicas={"value": "2", "source": OF_TOPIC})

    report = compare(files, brokers=[broker(1)], topics=[orders])

    (finding,) = report.active
    assert len(finding.subjects) == 2
    assert finding.short_fix.endswith("into the script, or a rebuilt cluster is less durable.")
    assert commands(finding) == ()


def test_value_that_a_script_alters_later_is_no_drift() -> None:
    files = topics_script("min.insync.replicas=1")
    files["topics.sh"] += (
        "kafka-configs.sh --alter --entity-type topics --entity-name orders "
        "--add-config min.insync.replicas=2\n"
    )
    orders = topic(min__insync__replicas={"value": "2", "source": OF_TOPIC})

    assert messages(compare(files, brokers=[broker(1)], topics=[orders])) == []


def test_acls_of_a_script_are_said_not_to_be_compared() -> None:
    files = topics_script()
    files["topics.sh"] += "kafka-acls.sh --add --allow-principal User:shop --topic orders\n"

    (notice,) = compare(files, brokers=[broker(1)], topics=[topic()]).notices

    assert notice.message.endswith("; the ACLs of topics.sh are not compared")


@pytest.mark.parametrize(
    ("line", "rebuilt"), [("min.insync.replicas=1\n", "`1`"), ("", "the default")]
)
def test_dynamic_value_that_overrides_a_violation_is_said_to_be_kept(
    line: str, rebuilt: str
) -> None:
    text = PLAIN.replace("min.insync.replicas=2\n", f"default.replication.factor=3\n{line}")
    files = {f"broker-{number}.properties": text.format(number) for number in (1, 2, 3)}
    changed = [("min.insync.replicas", "2", FOR_ALL), ("default.replication.factor", "3", STATIC)]

    report = compare(files, brokers=[broker(number, *changed) for number in (1, 2, 3)])

    (finding,) = report.active
    assert finding.short_fix.endswith(f"keeps that value, but a rebuilt one gets {rebuilt}.")
    assert commands(finding) == ()


@pytest.mark.parametrize("has_unread_module", [False, True])
def test_acl_that_no_file_can_have_is_reported(has_unread_module: bool) -> None:
    stack = """
        resource "kafka_acl" "shop" {
          resource_name       = "orders"
          resource_type       = "Topic"
          acl_principal       = "User:shop"
          acl_host            = "*"
          acl_operation       = "Write"
          acl_permission_type = "Allow"
        }
        """
    if has_unread_module:
        stack += 'module "acls" { source = "example/acls/kafka" }\n'
    resource = {"resource_type": "TOPIC", "resource_name": "orders", "pattern_type": "LITERAL"}
    grant = {**resource, "operation": "WRITE", "host": "*", "permission": "ALLOW"}
    acls = [{**grant, "principal": name} for name in ("User:shop", "User:old")]
    files = {"server.properties": PLAIN.format(1), "acls.tf": stack}

    report = compare(files, brokers=[broker(1)], authorizer=True, acls=acls)

    expected = "ACL allow User:old write topic orders is in the cluster but not in the files."
    assert messages(report) == ([] if has_unread_module else [expected])


@pytest.mark.parametrize("key", ["min.compaction.lag.ms", "delete.retention.ms"])
def test_reverting_a_longer_delay_of_compaction_warns_of_deleted_records(key: str) -> None:
    changed = topic(**{key: {"value": "604800000", "source": OF_TOPIC}})

    (finding,) = compare(topics_script(f"{key}=1000"), brokers=[broker(1)], topics=[changed]).active

    (command,) = finding.solution.commands
    assert "can delete records" in str(command.warning)


@pytest.mark.parametrize(("size", "is_harmful"), [(1_048_576, True), (104_857_600, False)])
def test_segment_smaller_than_a_batch_has_a_warning(size: int, is_harmful: bool) -> None:
    options = f"--config max.message.bytes=3000000 --config segment.bytes={size}"
    script = f"kafka-topics.sh --create --topic orders --partitions 6 {options}\n"
    running = topic(
        max__message__bytes={"value": "3000000", "source": OF_TOPIC},
        segment__bytes={"value": "1073741824"},
    )
    files = {"server.properties": PLAIN.format(1), "topics.sh": script}

    (finding,) = compare(files, brokers=[broker(1)], topics=[running]).active

    (command,) = finding.solution.commands
    assert f"segment.bytes={size}" in command.text
    assert bool(command.warning) == is_harmful


def test_default_report_shows_each_harmful_difference_with_its_own_harm() -> None:
    lost = {
        "ssl.keystore.type": "PEM",
        "ssl.truststore.type": "PEM",
        "message.max.bytes": "5000000",
        "num.io.threads": "5000000",
    }
    running = broker(1, *((key, value, STATIC) for key, value in lost.items()))
    report = compare({"server.properties": PLAIN.format(1)}, brokers=[running], topics=[topic()])
    stream = io.StringIO()

    text_report.write(report, stream, reporters.Style(width=200))

    entries = [part for part in stream.getvalue().split("\n\n") if "only-in-the-cluster" in part]
    (connections,) = [entry for entry in entries if "lock clients or nodes out" in entry]
    (requests,) = [entry for entry in entries if "can reject clients" in entry]
    assert "ssl.keystore.type" in connections and "ssl.truststore.type" in connections
    assert "message.max.bytes" in requests and "ssl." not in requests
    assert "num.io.threads" not in "".join(entries)


def test_files_halfway_to_a_dynamic_quorum_are_one_cluster() -> None:
    quorums = dict.fromkeys((2, 3), "bootstrap.servers=kafka-1:9093,kafka-2:9093,kafka-3:9093")
    quorums[1] = "voters=1@kafka-1:9093"
    files = {
        f"kafka-{number}/server.properties": (
            f"node.id={number}\nprocess.roles=broker,controller\ncontroller.quorum.{quorum}\n"
        )
        for number, quorum in quorums.items()
    }
    write(Path(), files)

    report = audit.audit_paths(["."], audit.Options(environment="production"))

    (cluster,) = report.clusters
    assert len(cluster.nodes) == 3
    assert report.checklist_of(cluster)["quorum"].status is Status.UNKNOWN


@pytest.mark.parametrize(
    "quorum",
    ["voters=1@kafka-1:9093,2@kafka-2:9093", "bootstrap.servers=kafka-1:9093,kafka-2:9093"],
)
def test_environments_that_share_a_controller_name_stay_apart(quorum: str) -> None:
    node = "process.roles=broker,controller\nnode.id={}\ncontroller.quorum.{}\n"
    development = node.format(1, "voters=1@kafka-1:9093")
    production = node.format(2, quorum)
    write(Path(), {"dev/server.properties": development, "prod/server.properties": production})

    assert len(audit.audit_paths(["."], audit.Options()).clusters) == 2
