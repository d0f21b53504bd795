"""How the fields of Strimzi resources decide the statuses of the checklist requirements."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import commit
from invocation import Audit, Cli, audit_files
from ready_clusters import unmet_requirements
from ready_strimzi import audit_example_with, child_resource, resource, write_example_with

from kafkalint.model.facts.authorization import KEYCLOAK, STANDARD

pytestmark = pytest.mark.usefixtures("tree")

SPREAD = "spec.template.pod.topologySpreadConstraints.0"
ZONES_UNKNOWN = {"zones": "unknown"}
V1BETA2 = {"apiVersion": "kafka.strimzi.io/v1beta2"}
ANNOTATIONS = {"strimzi.io/kraft": "enabled", "strimzi.io/node-pools": "enabled"}


def fixes_of(rule: str) -> list[str]:
    findings = audit_files().findings
    return [str(finding.fix) for finding in findings if finding.rule.id == rule]


def pool(name: str, roles: str, changes: dict[str, object] | None = None) -> dict[str, Any]:
    identity = {"metadata.name": name, "spec.roles": roles.split()}
    return resource("KafkaNodePool", {**identity, **(changes or {})})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("authorization", "expected"),
    [
        ({"type": "custom", "authorizerClass": "com.example.Auditor"}, {"acls": "unknown"}),
        ({"type": "opa", "url": "http://opa:8181"}, {"acls": "unknown"}),
        ({"type": "custom", "authorizerClass": STANDARD}, {}),
        ({"type": "custom", "authorizerClass": KEYCLOAK}, {}),
        ({"type": "keycloak", "clientId": "kafka"}, {}),
    ],
)
def test_only_known_authorizers_deny_by_default(authorization: object, expected: object) -> None:
    kafka = resource("Kafka", {**V1BETA2, "spec.kafka.authorization": authorization})
    assert audit_example_with(kafka) == expected


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({}, {"authentication": "not-met"}),
        ({"sasl": False}, {"authentication": "not-met"}),
        ({"sasl": True}, {}),
        ({"listenerConfig": {"ssl.client.auth": "required"}}, {}),
    ],
)
def test_custom_authentication_needs_sasl_or_certificates(
    options: dict[str, object], expected: object
) -> None:
    custom = {"type": "custom", **options}
    kafka = resource("Kafka", {"spec.kafka.listeners.0.authentication": custom})
    assert audit_example_with(kafka) == expected


def test_internal_tls_without_authentication_is_fixed_in_the_annotation() -> None:
    security = json.dumps({"authentication": {"type": "none"}})
    annotations = {"strimzi.io/internal-cluster-security": security}
    kafka = resource("Kafka", {"metadata.annotations": annotations})
    assert audit_example_with(kafka) == {"authentication": "not-met", "acls": "unknown"}
    fixes = fixes_of("tls-listener-without-client-auth")
    assert fixes and all("Remove the annotation" in fix for fix in fixes)


@pytest.mark.parametrize(
    ("operator", "namespace", "status"),
    [
        ("topicOperator", "shop", "not-met"),
        ("topicOperator", "billing", None),
        ("userOperator", "shop", None),
    ],
)
def test_topic_counts_in_the_watched_namespace(operator: str, namespace: str, status: str) -> None:
    kafka = resource("Kafka", {f"spec.entityOperator.{operator}.watchedNamespace": namespace})
    topic = child_resource("KafkaTopic", {"replicas": 1}, namespace="shop")
    assert audit_example_with(kafka, topic).get("replication") == status


@pytest.mark.slow
@pytest.mark.parametrize("roles", ["broker", "broker controller"])
def test_spread_must_not_count_dedicated_controllers(cli: Cli, roles: str) -> None:
    controllers = pool("voters", "controller")
    assert audit_example_with(pool("data", roles), controllers) == ZONES_UNKNOWN
    result = cli("check", "--format", "json")
    assert "add strimzi.io/broker-role to the `matchLabelKeys`" in result.stdout
    by_role = pool("data", roles, {f"{SPREAD}.matchLabelKeys": ["strimzi.io/broker-role"]})
    assert audit_example_with(by_role, controllers) == {}


@pytest.mark.slow
@pytest.mark.parametrize("roles", ["broker", "broker controller"])
@pytest.mark.parametrize("changes", [{}, {"spec.template": None}])
def test_fix_spreads_separate_pools_by_role(
    cli: Cli, roles: str, changes: dict[str, object]
) -> None:
    voters = pool(
        "voters", "controller", {**changes, "spec.replicas": 3 if roles == "broker" else 2}
    )
    assert audit_example_with(pool("data", roles, changes), voters) == ZONES_UNKNOWN
    cli("fix", "--new", "--write")
    assert cli("check", "--require-ready").status == 0


def test_spread_within_pools_of_one_pod_proves_nothing() -> None:
    changes = {"spec.replicas": 1, f"{SPREAD}.matchLabelKeys": ["strimzi.io/pool-name"]}
    assert (
        audit_example_with(*(pool(name, "broker controller", changes) for name in "abc"))
        == ZONES_UNKNOWN
    )


def with_shared_spread(version: str, pool_template: object) -> dict[str, str]:
    changes = {
        **V1BETA2,
        "metadata.annotations": ANNOTATIONS,
        "spec.kafka.version": version,
        "spec.kafka.template": resource("KafkaNodePool")["spec"]["template"],
    }
    nodes = resource("KafkaNodePool", {**V1BETA2, "spec.template": pool_template})
    return audit_example_with(resource("Kafka", changes), nodes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "pool_template", "expected"),
    [
        ("3.9.0", None, {}),
        ("3.9.0", {"podSet": {}}, ZONES_UNKNOWN),
        ("4.1.0", {"podSet": {}}, ZONES_UNKNOWN),  # Strimzi 0.48 replaces, and 0.49 merges.
        ("4.2.0", {"podSet": {}}, {}),
        ("4.2.0", {"pod": {"priorityClassName": "high"}}, ZONES_UNKNOWN),
    ],
)
def test_template_of_a_pool_overrides_that_of_the_kafka(
    version: str, pool_template: object, expected: object
) -> None:
    assert with_shared_spread(version, pool_template) == expected


@pytest.mark.slow
def test_fix_copies_a_template_that_the_operator_may_not_merge(cli: Cli) -> None:
    with_shared_spread("4.1.0", {"podSet": {}})
    cli("fix", "--new", "--write")
    assert unmet_requirements() == {}


@pytest.mark.parametrize(("version", "is_refused"), [("4.1.1", False), ("3.8.0", True)])
def test_operator_without_zookeeper_ignores_its_section(version: str, is_refused: bool) -> None:
    zookeeper = {"replicas": 1, "storage": {"type": "ephemeral"}}
    changes = {**V1BETA2, "spec.kafka.version": version, "spec.zookeeper": zookeeper}
    statuses = audit_example_with(
        resource("Kafka", changes), resource("KafkaNodePool", {**V1BETA2})
    )
    assert ("quorum" in statuses) is is_refused
    assert bool(fixes_of("strimzi-resource-refused")) is is_refused


def volume(storage_class: str, size: str) -> dict[str, object]:
    spec = {"storageClassName": storage_class, "capacity": {"storage": size}}
    return {"kind": "PersistentVolume", "spec": spec}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("storage", "is_too_small"),
    [
        (volume("nvme", "2Ti"), False),
        (volume("nvme", "200Gi"), True),
        (volume("archive", "2Ti"), True),
        ({"kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner"}, False),
    ],
)
def test_claim_may_bind_a_larger_volume(storage: dict[str, object], is_too_small: bool) -> None:
    header = {"apiVersion": "v1", "metadata": {"name": "nvme"}}
    Path("disks.yaml").write_text(yaml.safe_dump(header | storage))
    topic = child_resource("KafkaTopic", {"partitions": 30, "config": {"retention.bytes": 10**10}})
    write_example_with(resource("KafkaNodePool", {"spec.storage.class": "nvme"}), topic)
    assert bool(fixes_of("retention-exceeds-capacity")) is is_too_small


@pytest.mark.parametrize(("zones", "expected"), [("abc", {}), ("aab", {"zones": "not-met"})])
def test_pools_that_are_pinned_to_zones(zones: str, expected: object) -> None:
    pools = []
    for number, zone in enumerate(zones):
        condition = {"key": "topology.kubernetes.io/zone", "operator": "In", "values": [zone]}
        terms = {"nodeSelectorTerms": [{"matchExpressions": [condition]}]}
        affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}
        changes = {"spec.replicas": 1, "spec.template.pod": {"affinity": affinity}}
        pools.append(pool(f"pool-{number}", "broker controller", changes))
    assert audit_example_with(*pools) == expected


def test_generated_settings_follow_the_mode_and_the_listeners(audit: Audit) -> None:
    write_example_with(pool("nodes", "${ROLE}"))
    (cluster,) = audit().clusters
    (node,) = cluster.nodes
    assert node.settings["listener.name.tls-9093.sasl.enabled.mechanisms"].data == "SCRAM-SHA-512"
    assert "zookeeper.ssl.client.enable" not in node.settings
    assert node.pod_labels["strimzi.io/broker-role"] not in ("true", "false")


def connect(name: str, group: str) -> dict[str, Any]:
    spec = {"bootstrapServers": "events-kafka-bootstrap:9093", "groupId": group, "replicas": 2}
    annotations = {"strimzi.io/use-connector-resources": "true"}
    return child_resource("KafkaConnect", spec, name=name, annotations=annotations)


def test_connector_in_another_file_creates_topics_through_its_worker(audit: Audit) -> None:
    config = {
        "topic.creation.default.replication.factor": 1,
        "topic.creation.default.partitions": 3,
    }
    spec: dict[str, object] = {
        "class": "io.debezium.connector.mysql.MySqlConnector",
        "config": config,
    }
    connector = child_resource("KafkaConnector", spec, labels={"strimzi.io/cluster": "capture"})
    Path("connector.yaml").write_text(yaml.safe_dump(connector))
    assert audit_example_with(connect("capture", "capture"))["replication"] == "not-met"
    codes = {finding.problem.code for finding in audit().findings}
    assert "plugin-missing" in codes


@pytest.mark.parametrize(("group", "peers"), [("capture", ["capture"]), ("export", [])])
def test_connect_clusters_with_one_group_are_peers(
    audit: Audit, group: str, peers: list[str]
) -> None:
    write_example_with(connect("capture", "capture"), connect("export", group))
    (cluster,) = audit().clusters
    assert [name for service in cluster.related_services for name in service.group_peers] == peers


@pytest.mark.parametrize(("release", "expected"), [("0.48.0", ZONES_UNKNOWN), ("0.50.0", {})])
def test_operator_outside_a_chart_decides_how_templates_merge(
    release: str, expected: object
) -> None:
    with_shared_spread("4.1.0", {"podSet": {}})
    source = {"chart": "strimzi-kafka-operator", "targetRevision": release}
    header = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application"}
    application = {**header, "metadata": {"name": "strimzi"}, "spec": {"source": source}}
    Path("operator.yaml").write_text(yaml.safe_dump(application))
    Path("events/templates").mkdir(parents=True)
    Path("events/Chart.yaml").write_text("apiVersion: v2\nname: events\nversion: 1.0.0\n")
    Path("kafka.yaml").rename("events/templates/kafka.yaml")
    assert unmet_requirements() == expected


def test_pods_of_a_pool_have_its_labels_and_not_those_of_the_kafka() -> None:
    kafka = resource("Kafka", {"metadata.labels": {"app": "bus"}})
    spread = {f"{SPREAD}.labelSelector": {"matchLabels": {"app": "bus"}}}

    assert audit_example_with(kafka, resource("KafkaNodePool", spread)) == ZONES_UNKNOWN
    assert (
        audit_example_with(resource("KafkaNodePool", {**spread, "metadata.labels.app": "bus"}))
        == {}
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scope", "expected"),
    [
        ({}, {}),
        ({"namespaces": ["default", "kafka"]}, {}),
        ({"namespaces": ["default"], "namespaceSelector": {}}, {}),
        ({"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kafka"}}}, {}),
        ({"namespaces": ["default"]}, ZONES_UNKNOWN),
        ({"namespaceSelector": {"matchLabels": {"team": "data"}}}, ZONES_UNKNOWN),
    ],
)
def test_anti_affinity_must_include_the_namespace_of_the_pods(
    scope: dict[str, object], expected: object
) -> None:
    term = {
        "topologyKey": "topology.kubernetes.io/zone",
        "labelSelector": {"matchLabels": {"strimzi.io/name": "events-kafka"}},
        **scope,
    }
    required = {"requiredDuringSchedulingIgnoredDuringExecution": [term]}
    pod = {"affinity": {"podAntiAffinity": required}}
    assert audit_example_with(resource("KafkaNodePool", {"spec.template.pod": pod})) == expected


@pytest.mark.parametrize("change", [{"metadata.name": "other"}, {"metadata.namespace": "other"}])
def test_monitoring_needs_the_metrics_config_map(change: dict[str, object]) -> None:
    assert audit_example_with(resource("ConfigMap", change)) == {"monitoring": "unknown"}
    assert fixes_of("strimzi-resource-refused") == []


@pytest.mark.slow
def test_pull_request_that_removes_the_metrics_config_map_fails(cli: Cli) -> None:
    cluster = [resource("Kafka"), resource("KafkaNodePool")]
    Path("kafka.yaml").write_text(yaml.safe_dump_all(cluster))
    Path("metrics.yaml").write_text(yaml.safe_dump(resource("ConfigMap")))
    commit()
    Path("metrics.yaml").unlink()

    result = cli("check", "--since", "HEAD")

    assert result.status == 3
    assert "the operator stops without it" in " ".join(result.stdout.split())


def test_name_from_kubernetes_is_reported_and_costs_no_requirement() -> None:
    changes = {"spec.storage.storageClass": "fast", "spec.template.pod.nodeSelector": {"a": "b"}}

    assert audit_example_with(resource("KafkaNodePool", changes)) == {}
    assert len(fixes_of("strimzi-field-misplaced")) == 2


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "is_reported"), [(0, False), (1, True)])
def test_ephemeral_pool_counts_only_with_replicas(replicas: int, is_reported: bool) -> None:
    spare = pool(
        "spare", "broker", {"spec.replicas": replicas, "spec.storage": {"type": "ephemeral"}}
    )

    open_statuses = audit_example_with(resource("KafkaNodePool"), spare)
    assert open_statuses == ({"storage": "not-met"} if is_reported else {})


@pytest.mark.parametrize(("version", "is_rejected"), [("3.8.0", True), ("3.6.1", False)])
def test_enabled_node_pools_must_exist_unless_the_crd_may_require_replicas(
    audit: Audit, version: str, is_rejected: bool
) -> None:
    changes = {"metadata.annotations": ANNOTATIONS, "spec.kafka.version": version}
    kafka = resource("Kafka", {**V1BETA2, **changes, "spec.kafka.replicas": 3})
    Path("kafka.yaml").write_text(yaml.safe_dump(kafka))

    names = [finding.name for finding in audit().findings]
    assert ("strimzi-resource-refused/node-pools-missing" in names) == is_rejected
