"""`check` reports requirement statuses and overall readiness for edited copies of `examples/`."""

import json
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from invocation import Cli, run_cli

from kafkalint.readers.live import snapshot

pytestmark = pytest.mark.usefixtures("tree")

EXAMPLES = Path(__file__).parents[3] / "examples"

type Edit = tuple[str, str, str]
"""A file glob, the text to replace in each matching file, and the replacement."""


class ReadinessReport(NamedTuple):
    """The exit status and JSON report of a check, with access to the requirements."""

    exit_status: int
    report: dict[str, Any]

    def cluster(self, file: str = "") -> dict[str, Any]:
        (cluster,) = (x for x in self.report["clusters"] if not file or file in x["files"])
        return cluster

    def requirement(self, name: str, file: str = "") -> dict[str, Any]:
        return next(each for each in self.cluster(file)["requirements"] if each["id"] == name)

    def deviations(self) -> dict[str, str]:
        return {
            x["id"]: x["status"] for x in self.cluster()["requirements"] if x["status"] != "met"
        }

    def severities(self, rule: str) -> set[str]:
        return {each["severity"] for each in self.report["findings"] if each["rule"] == rule}


def check_example(
    example: str, *edits: Edit, remove: Sequence[str] = (), options: Sequence[str] = ()
) -> ReadinessReport:
    """Copy a deployment from `examples/`, edit it, and check it for production."""
    shutil.copytree(EXAMPLES / example, ".", dirs_exist_ok=True)
    for pattern, old, new in edits:
        paths = sorted(Path().glob(pattern))
        assert paths
        for path in paths:
            assert old in path.read_text()
            path.write_text(path.read_text().replace(old, new))
    for name in remove:
        Path(name).unlink()
    result = run_cli("check", "--env", "production", "--format", "json", *options)
    return ReadinessReport(result.status, result.json)


def everywhere(old: str, new: str) -> Edit:
    return ("kafka-*/server.properties", old, new)


def pinned_to(zones: str) -> Edit:
    affinity = f"""\
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {{key: topology.kubernetes.io/zone, operator: In, values: [{zones}]}}
      topologySpreadConstraints:"""
    return ("kafka.yaml", "      topologySpreadConstraints:", affinity)


def mirror(config: str) -> Edit:
    resource = f"""\
kind: KafkaMirrorMaker2
metadata: {{name: copy, namespace: kafka}}
spec:
  target: {{alias: home, bootstrapServers: "events-kafka-bootstrap:9093"}}
  mirrors:
    - source: {{alias: plant, bootstrapServers: "plant.example.com:9093"}}
      sourceConnector: {{config: {config}}}
---
apiVersion: kafka.strimzi.io/v1
"""
    return ("kafka.yaml", "kind: Kafka\n", f"{resource}kind: Kafka\n")


RF_2 = everywhere("default.replication.factor=3", "default.replication.factor=2")
MIN_ISR_1 = everywhere("min.insync.replicas=2", "min.insync.replicas=1")
PLAINTEXT_CONTROLLERS = everywhere("CONTROLLER:SSL", "CONTROLLER:PLAINTEXT")
TWO_SUBNETS = ("main.tf", ", var.subnet_c]", "]")
FOUR_BROKERS = ("main.tf", "broker_nodes = 3", "broker_nodes = 4")

VIOLATIONS: dict[str, tuple[str, list[Edit], list[str]]] = {
    "two racks": ("vms", [("kafka-3/*", "zone-c", "zone-a")], ["zones"]),
    "one broker without a rack": ("vms", [("kafka-3/*", "broker.rack=zone-c", "")], ["zones"]),
    "one replica": ("vms", [everywhere("factor=3", "factor=1")], ["replication", "min-isr"]),
    "two replicas": ("vms", [RF_2], ["min-isr"]),
    "min ISR 1": ("vms", [MIN_ISR_1], ["min-isr"]),
    "min ISR 3 on one broker": (
        "vms",
        [("kafka-3/*", "insync.replicas=2", "insync.replicas=3")],
        ["min-isr"],
    ),
    "alarms on one broker": (
        "msk",
        [("alarms.tf", '"Broker ID" = id', '"Broker ID" = 2')],
        ["monitoring"],
    ),
    "monitor in another namespace": (
        "strimzi",
        [("monitoring.yaml", "events\n  namespace: kafka", "events\n  namespace: web")],
        ["monitoring"],
    ),
    "monitor of another cluster": (
        "strimzi",
        [("monitoring.yaml", "cluster: events", "cluster: logs")],
        ["monitoring"],
    ),
    "mirror with its default replicas": ("strimzi", [mirror("{}")], ["min-isr"]),
    "mirror with one replica": (
        "strimzi",
        [mirror("{replication.factor: 1}")],
        ["replication", "min-isr"],
    ),
    "plaintext controllers": ("vms", [PLAINTEXT_CONTROLLERS], ["tls"]),
    "Kerberos without TLS": (
        "vms",
        [everywhere("SASL_SSL", "SASL_PLAINTEXT"), everywhere("=SCRAM-SHA-512", "=GSSAPI")],
        ["tls"],
    ),
    "optional certificates": ("vms", [everywhere("=required", "=requested")], ["authentication"]),
    "no authorizer": ("vms", [everywhere("authorizer.class", "# authorizer.class")], ["acls"]),
    "data in /tmp": ("vms", [everywhere("/var/lib/kafka", "/tmp")], ["storage"]),
    "alert that cannot fire": ("vms", [("alerts.yml", "count > 0", "count < 0")], ["monitoring"]),
    "MSK in two zones": (
        "msk",
        [TWO_SUBNETS, FOUR_BROKERS, ("alarms.tf", '"3"]', '"3", "4"]')],
        ["zones"],
    ),
    "MSK with two brokers": (
        "msk",
        [TWO_SUBNETS, ("main.tf", "broker_nodes = 3", "broker_nodes = 2")],
        ["quorum", "zones"],
    ),
    "MSK with SCRAM": ("msk", [("main.tf", "iam = true", "scram = true")], ["acls"]),
    "pods in one zone": ("strimzi", [pinned_to("a")], ["zones"]),
    "pods in two zones": ("strimzi", [pinned_to("a, b")], ["zones"]),
    "ephemeral pods": ("strimzi", [("kafka.yaml", "persistent-claim", "ephemeral")], ["storage"]),
}
UNPROVEN = {"MSK with two brokers": ("replication", "min-isr")}


@pytest.mark.slow
@pytest.mark.parametrize("name", VIOLATIONS)
def test_violation_is_not_met_and_has_a_serious_finding(name: str) -> None:
    example, edits, violated = VIOLATIONS[name]

    result = check_example(example, *edits)

    unproven = dict.fromkeys(UNPROVEN.get(name, ()), "unknown")
    assert result.deviations() == dict.fromkeys(violated, "not-met") | unproven
    assert (result.cluster()["verdict"], result.exit_status) == ("not-ready", 1)
    for requirement in map(result.requirement, violated):
        assert not requirement["accepted"]
        assert {"high", "critical"} & set().union(*map(result.severities, requirement["rules"]))


UNKNOWNS: dict[str, tuple[str, Edit, str]] = {
    "preferred spread": ("strimzi", ("kafka.yaml", "DoNotSchedule", "ScheduleAnyway"), "zones"),
    "placeholder in an alarm": ("msk", ("alarms.tf", '"billing"', '"<group>"'), "monitoring"),
    "loose spread": ("strimzi", ("kafka.yaml", "maxSkew: 1", "maxSkew: 2"), "zones"),
    "spread over machines": (
        "strimzi",
        (
            "kafka.yaml",
            "- topologyKey: topology.kubernetes.io/zone",
            "- topologyKey: kubernetes.io/hostname",
        ),
        "zones",
    ),
    "racks by machine": (
        "strimzi",
        ("kafka.yaml", "      topologyKey: topology.kubernetes.io/zone", "      topologyKey: host"),
        "zones",
    ),
    "alerts of another namespace": (
        "strimzi",
        ("monitoring.yaml", "consumergroup_lag)", 'consumergroup_lag{namespace="other"})'),
        "monitoring",
    ),
    "directory from a variable": ("vms", everywhere("/var/lib/kafka/data", "${DATA}"), "storage"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", UNKNOWNS)
def test_unproven_requirement_is_unknown_with_a_hint(name: str) -> None:
    example, edit, requirement = UNKNOWNS[name]

    result = check_example(example, edit, options=["--require-ready"])

    assert result.deviations() == {requirement: "unknown"}
    assert result.requirement(requirement)["hint"]
    assert (result.cluster()["verdict"], result.exit_status) == ("unconfirmed", 3)


def test_pods_that_may_run_in_three_zones_and_must_spread_are_met() -> None:
    assert check_example("strimzi", pinned_to("a, b, c")).deviations() == {}


def test_lone_file_shows_neither_the_brokers_nor_their_zones() -> None:
    result = check_example("vms", remove=["kafka-2/server.properties", "kafka-3/server.properties"])

    assert result.deviations() == {"quorum": "unknown", "zones": "unknown"}
    assert result.exit_status == 0


@pytest.mark.parametrize(("third_voter", "status"), [("c", "met"), ("a", "not-met")])
def test_two_zones_need_four_replicas_and_a_voter_in_a_third(third_voter: str, status: str) -> None:
    voters = "controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093\n"
    replicas = "default.replication.factor=4\noffsets.topic.replication.factor=4\n"
    for number, zone in enumerate(["a", "b", third_voter, "a", "a", "b", "b"], 1):
        role = "controller" if number <= 3 else "broker"
        Path(f"node-{number}.properties").write_text(
            f"node.id={number}\nprocess.roles={role}\nbroker.rack={zone}\n{voters}{replicas}"
            "min.insync.replicas=2\n"
        )

    result = check_example("vms", remove=[f"kafka-{n}/server.properties" for n in (1, 2, 3)])

    assert result.requirement("zones")["status"] == status
    assert result.severities("brokers-in-too-few-zones") == ({"high"} if status != "met" else set())


def test_alerts_that_name_one_cluster_do_not_count_for_its_neighbour(checkout: Path) -> None:
    kafka = (checkout / "examples/strimzi/kafka.yaml").read_text()
    Path("audit.yaml").write_text(kafka.replace("events", "audit"))

    result = check_example(
        "strimzi", ("monitoring.yaml", "group_lag)", 'group_lag{strimzi_io_cluster="events"})')
    )

    assert result.requirement("monitoring", "kafka.yaml")["status"] == "met"
    assert result.requirement("monitoring", "audit.yaml")["status"] == "not-met"


def test_unused_transaction_topic_with_one_replica_is_medium() -> None:
    lowered = "num.partitions=6\ntransaction.state.log.replication.factor=1"

    result = check_example("vms", everywhere("num.partitions=6", lowered))

    assert result.cluster()["verdict"] == "ready"
    assert result.severities("internal-topic-durability") == {"medium"}


def test_deselected_finding_leaves_the_requirement_not_met() -> None:
    result = check_example("vms", MIN_ISR_1, options=["--ignore", "min-isr-too-low"])

    assert (result.cluster()["verdict"], result.exit_status) == ("not-ready", 0)
    assert not result.requirement("min-isr")["accepted"]
    assert (
        check_example("vms", MIN_ISR_1, options=["--ignore", "durability", "--require-ready"])[0]
        == 1
    )


def test_requirements_are_evaluated_but_not_required_in_development() -> None:
    result = check_example("vms", MIN_ISR_1, options=["--env", "development", "--require-ready"])

    assert result.deviations() == {"min-isr": "not-met"}
    assert not result.requirement("min-isr")["required"]
    assert (result.cluster()["verdict"], result.exit_status) == ("ready", 3)


def test_declaration_applies_only_to_unknown_requirements() -> None:
    Path(".kafkalint.yaml").write_text("declared: {monitoring: Datadog 4711, tls: a VPN}")

    result = check_example("vms", PLAINTEXT_CONTROLLERS, remove=["alerts.yml"])

    assert result.deviations() == {"tls": "not-met"}
    assert result.requirement("monitoring")["declared"]
    assert result.requirement("monitoring")["evidence"] == "declared: Datadog 4711"


@pytest.mark.parametrize(
    ("comment", "message"),
    [
        ("\n# kafkalint: ignore[combined-mod] small", "did you mean 'combined-mode'?"),
        (" # kafkalint: ignore[combined-mode] small", "it becomes part of the value"),
    ],
)
def test_suppression_that_cannot_work_gets_a_notice(comment: str, message: str) -> None:
    edit = ("kafka-1/*", "broker.rack=zone-a", f"broker.rack=zone-a{comment}")

    notices = check_example("vms", edit, options=["--select", "storage"]).report["notices"]

    assert [message in notice["message"] for notice in notices] == [True]


@pytest.mark.slow
@pytest.mark.parametrize(("directory", "status"), [("/var/lib", "met"), ("/tmp", "not-met")])
def test_files_decide_the_storage_of_a_running_cluster(
    cli: Cli, directory: str, status: str
) -> None:
    check_example("vms", everywhere("/var/lib", directory))
    brokers = [{"id": number, "host": f"kafka-{number}"} for number in (1, 2, 3)]
    Path("snapshot.json").write_text(json.dumps({"version": snapshot.VERSION, "brokers": brokers}))

    def storage(*options: str) -> dict[str, Any]:
        result = cli("live", "--from-snapshot", "snapshot.json", "--format", "json", *options)
        return ReadinessReport(result.status, result.json).requirement("storage")

    assert storage()["status"] == "unknown"
    assert (storage("--against", ".")["status"], storage("--against", ".")["accepted"]) == (
        status,
        False,
    )


def test_explain_describes_a_requirement(cli: Cli) -> None:
    result = cli("explain", "zones")

    assert result.status == 0
    page = result.stdout
    assert page.startswith("zones  readiness requirement, guide §4, §6\n")
    assert "broker-rack-missing" in page


@pytest.mark.parametrize("reason", ["REASON", "<your reason>"])
def test_placeholder_is_not_a_declaration(reason: str) -> None:
    Path(".kafkalint.yaml").write_text(f"declared: {{monitoring: {reason}}}")

    assert check_example("vms", remove=["alerts.yml"]).deviations() == {"monitoring": "unknown"}


def test_useless_alert_beside_a_working_one_does_not_fail_the_check() -> None:
    result = check_example(
        "vms", ("alerts.yml", "underminisrpartitioncount > 0", "underminisrpartitioncount < 0")
    )

    assert (result.deviations(), result.severities("alert-ineffective")) == ({}, {"medium"})


@pytest.mark.parametrize(("datapoints", "status"), [(3, "met"), (4, "not-met")])
def test_alarm_may_require_every_evaluated_period(datapoints: int, status: str) -> None:
    periods = f"evaluation_periods = 3\n  datapoints_to_alarm = {datapoints}"

    result = check_example("msk", ("alarms.tf", "evaluation_periods  = 5", periods))

    assert result.requirement("monitoring")["status"] == status
    assert bool(result.severities("alert-ineffective")) is (status == "not-met")
