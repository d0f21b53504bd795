"""kafkalint evaluates each Strimzi field, lists it as irrelevant, or reports an unknown result."""

import json

import pytest
from ready_clusters import ALL_UNKNOWN, DURABILITY_UNKNOWN
from ready_strimzi import audit_example_with, child_resource, resource

from kafkalint.interpreters.key_tables import key_table
from kafkalint.knowledge.strimzi_operator import ITEMS, Schema, resource_schema
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text

pytestmark = pytest.mark.usefixtures("tree")


def with_every_field(schema: Schema) -> object:
    if ITEMS in schema.fields:
        return [with_every_field(schema.fields[ITEMS])]
    return {name: with_every_field(child) for name, child in schema.fields.items()} or "set"


def unlisted_fields(document: object) -> list[str]:
    root = yaml.mapping(Text("kafka.yaml", json.dumps(document)))
    assert root is not None
    caveats = key_table("strimzi").caveats(root)
    return [caveat.name for caveat in caveats if not caveat.blocks_pull_request]


@pytest.mark.parametrize("api", ["v1beta2", "v1"])
@pytest.mark.parametrize("kind", ["Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser"])
def test_table_classifies_every_field_of_the_schema(kind: str, api: str) -> None:
    schema = resource_schema(kind, api)
    assert schema is not None
    assert unlisted_fields(with_every_field(schema)) == []


@pytest.mark.parametrize(
    "parent",
    [
        "spec",
        "spec.kafka",
        "spec.kafka.authorization",
        "spec.kafka.listeners.0.authentication",
        "spec.kafka.template.pod",
        "spec.kafkaExporter",
        "spec.entityOperator.topicOperator",
    ],
)
def test_no_wildcard_classifies_a_new_field(parent: str) -> None:
    (name,) = unlisted_fields(resource("Kafka", {f"{parent}.bypass": True, "metadata": None}))
    assert name.endswith(".bypass")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("annotations", "expected"),
    [
        ({"strimzi.io/pause-reconciliation": "true"}, ALL_UNKNOWN),
        ({"strimzi.io/of-a-later-release": "on"}, ALL_UNKNOWN),
        ({"strimzi.io/pause-reconciliation": "false"}, {}),
        ({"strimzi.io/node-pools": "disabled"}, {}),
        ({"sidecar.istio.io/inject": "true"}, {}),
    ],
)
def test_only_strimzi_annotations_make_requirements_unknown(
    annotations: object, expected: object
) -> None:
    changes = {"metadata.annotations": annotations, "metadata.generation": 4}
    assert audit_example_with(resource("Kafka", changes)) == expected


def test_older_operator_ignores_disabled_node_pools() -> None:
    changes: dict[str, object] = {
        "apiVersion": "kafka.strimzi.io/v1beta2",
        "metadata.annotations": {"strimzi.io/node-pools": "disabled"},
    }
    assert audit_example_with(resource("Kafka", changes)) == ALL_UNKNOWN


def test_unsupported_pool_field_makes_only_its_requirement_unknown() -> None:
    pool = resource("KafkaNodePool", {"spec.template.pod.schedulerName": "packer"})
    assert audit_example_with(pool) == {"zones": "unknown"}


@pytest.mark.parametrize(
    ("kind", "expected"), [("KafkaTopic", DURABILITY_UNKNOWN), ("KafkaUser", {"acls": "unknown"})]
)
def test_paused_member_costs_only_the_requirements_of_its_kind(kind: str, expected: object) -> None:
    paused = child_resource(kind, {}, annotations={"strimzi.io/pause-reconciliation": "true"})
    assert audit_example_with(paused) == expected
