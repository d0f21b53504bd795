"""kafkalint reports the effects, such as replacement, of cloud resource edits and of plans."""

import json

import pytest
from invocation import audit_files

from kafkalint.audit import Options, load_rules
from kafkalint.engine.comparison import Comparison, effects
from kafkalint.engine.comparison.transitions import cluster_changes
from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")


OPTIONS = Options(select=("changes",))
TOPIC = 'resource "kafka_topic" "a" {\n name = "orders"\n partitions = 6\n}\n'
CLUSTER = 'resource "aws_msk_cluster" "a" {\n cluster_name = "orders"\n}\n'
REMOVED = "removed {\n from = %s.a\n lifecycle { destroy = %s }\n}\n"
CALL = 'module "kafka" {\n source = "terraform-aws-modules/msk-kafka-cluster/aws"\n name = "a"\n}\n'
RENAMED_CALL = CALL.replace('"kafka"', '"msk"')
TEMPLATE = """\
Resources:
  Settings:
    Type: AWS::MSK::Configuration
    Properties: {Name: orders, ServerProperties: log.retention.hours=%d}
  Orders:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: orders
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
      ConfigurationInfo: {Arn: !Ref Settings, Revision: %d}
"""
DELETES = ["deletes-data"]


def audit_file(path: str, text: str) -> Report:
    return audit_files({path: text}, select=OPTIONS.select)


def effects_in(report: Report) -> list[str]:
    assert not report.notices
    return [str(change.effect) + "?" * change.is_possible for change in report.changes]


def compare(path: str, before: str, after: str) -> list[str]:
    base, head = audit_file(path, before), audit_file(path, after)
    transitions = cluster_changes(Comparison(base, head, "base", {path: path}))
    return effects_in(effects.with_effects(head, transitions, load_rules(OPTIONS)))


@pytest.mark.parametrize(("destroy", "expected"), [("true", DELETES), ("false", [])])
@pytest.mark.parametrize("kind", ["kafka_topic", "aws_msk_cluster"])
def test_removed_block(kind: str, destroy: str, expected: list[str]) -> None:
    before = TOPIC if kind in TOPIC else CLUSTER
    assert compare("main.tf", before, REMOVED % (kind, destroy)) == expected


def test_cluster_is_deleted_although_its_topics_stay_declared() -> None:
    assert compare("main.tf", CLUSTER + TOPIC, TOPIC) == DELETES


@pytest.mark.parametrize("name", ["var.name", '"${var.team}-orders"'])
def test_unresolved_name_is_a_possible_replacement(name: str) -> None:
    unresolved = CLUSTER.replace('"orders"', name)
    assert compare("main.tf", CLUSTER, unresolved) == ["deletes-data?"]
    assert compare("main.tf", unresolved, CLUSTER) == ["deletes-data?"]
    assert compare("main.tf", unresolved, unresolved + TOPIC) == []


@pytest.mark.parametrize(
    ("argument", "value", "expected"),
    [
        ("kafka_version = %s", '"3.8.x"', ["deletes-data?"]),
        ("broker_node_group_info { ebs_volume_size = %s }", "100", ["refused?"]),
        ("client_authentication { unauthenticated = %s }", "true", ["stops-clients?"]),
        ("client_authentication { unauthenticated = %s }", "false", ["unchecked"]),
    ],
)
def test_argument_that_becomes_unresolved_may_do_harm(
    argument: str, value: str, expected: list[str]
) -> None:
    cluster = CLUSTER.replace("}", f" {argument}\n}}")
    assert compare("main.tf", cluster % value, cluster % "var.input") == expected
    assert compare("main.tf", cluster % "var.input", cluster % "var.input" + TOPIC) == []


def test_cloudformation_may_reject_an_unresolved_version() -> None:
    before = TEMPLATE % (72, 1)
    assert compare("msk.yaml", before, before.replace("3.9.x", "!ImportValue v")) == ["refused?"]


def test_possible_replacement_hides_no_certain_effect() -> None:
    after = CLUSTER.replace('"orders"', "var.name") + TOPIC.replace('"a"', '"b"')
    assert compare("main.tf", CLUSTER + TOPIC, after) == [*DELETES, "deletes-data?"]


def test_msk_may_remove_brokers_that_are_empty() -> None:
    sized = CLUSTER.replace("}", " number_of_broker_nodes = %d\n}")
    assert compare("main.tf", sized % 6, sized % 3) == ["refused?"]


@pytest.mark.parametrize(("tier", "expected"), [("basic", "refused"), ("enterprise", "refused?")])
def test_only_confirmed_rejections_are_certain(tier: str, expected: str) -> None:
    cluster = 'resource "confluent_kafka_cluster" "a" {\n display_name = "a"\n %s {}\n}\n'
    assert compare("main.tf", cluster % "standard", cluster % tier) == [expected]


def test_unconfirmed_effects_on_aiven_are_possible() -> None:
    service = 'resource "aiven_kafka" "a" {\n kafka_user_config {\n %s\n }\n}\n'
    version, public = service % 'kafka_version = "%s"', service % "public_access { kafka = %s }"
    assert compare("main.tf", version % "3.9", version % "3.8") == ["refused?"]
    assert compare("main.tf", public % "true", public % "false") == ["stops-clients?"]


def test_confluent_operator_may_reject_another_storage_class() -> None:
    kafka = (
        "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nmetadata: {name: bus}\n"
        "spec:\n  replicas: 3\n  dataVolumeCapacity: 9Gi\n  storageClass: {name: %s}\n"
        "  image: {application: confluentinc/cp-server:7.9.0}\n"
    )
    assert compare("kafka.yaml", kafka % "slow", kafka % "fast") == ["refused?"]


def test_more_zones_replace_a_confluent_cluster() -> None:
    cluster = 'resource "confluent_kafka_cluster" "a" {\n availability = "%s"\n}\n'
    assert compare("main.tf", cluster % "LOW", cluster % "HIGH") == DELETES
    assert compare("main.tf", cluster % "SINGLE_ZONE", cluster % "LOW") == []


def test_renamed_module_needs_a_moved_block() -> None:
    moved = "moved {\n from = module.kafka\n to = module.msk\n}\n"
    assert compare("main.tf", CALL, RENAMED_CALL) == DELETES
    assert compare("main.tf", CALL, RENAMED_CALL + moved) == []


@pytest.mark.parametrize(("revision", "expected"), [(1, ["refused"]), (2, [*DELETES, "restarts"])])
def test_settings_apply_only_with_a_new_revision(revision: int, expected: list[str]) -> None:
    assert compare("msk.yaml", TEMPLATE % (72, 1), TEMPLATE % (24, revision)) == expected


@pytest.mark.parametrize("kind", ["kafka_topic", "aws_msk_cluster"])
@pytest.mark.parametrize(
    ("actions", "expected"),
    [("delete", DELETES), ("delete create", DELETES), ("forget", []), ("update", [])],
)
def test_plan_actions(kind: str, actions: str, expected: list[str]) -> None:
    resource = {"address": f"{kind}.a", "mode": "managed", "type": kind, "name": "a"}
    values = {"name": "orders", "cluster_name": "orders"}
    planned = [] if actions in ("delete", "forget") else [{**resource, "values": values}]
    change = {"actions": actions.split(), "before": values}
    plan = {
        "format_version": "1.2",
        "planned_values": {"root_module": {"resources": planned}},
        "resource_changes": [{**resource, "previous_address": f"{kind}.b", "change": change}],
    }
    assert effects_in(audit_file("plan.json", json.dumps(plan))) == expected


@pytest.mark.parametrize("kind", ["kafka:index/topic:Topic", "aws:msk/cluster:Cluster"])
@pytest.mark.parametrize(
    ("operation", "retains", "expected"),
    [
        ("delete", False, DELETES),
        ("delete", True, []),
        ("replace", False, DELETES),
        ("same", False, []),
    ],
)
def test_preview_steps(kind: str, operation: str, retains: bool, expected: list[str]) -> None:
    state = {
        "urn": f"urn:pulumi:prod::shop::{kind}::orders",
        "type": kind,
        "inputs": {"name": "orders", "clusterName": "orders"},
        "retainOnDelete": retains,
    }
    step = {
        "op": operation,
        "oldState": state,
        "newState": None if operation == "delete" else state,
    }
    assert effects_in(audit_file("preview.json", json.dumps({"steps": [step]}))) == expected
