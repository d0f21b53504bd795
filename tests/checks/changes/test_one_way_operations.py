"""Some operations are safe in only one direction, or only in some states of the cluster."""

import pytest
from ready_clusters import example

from kafkalint.checks.changes.operations import KeyEdit, is_safe

STRIMZI = example("strimzi")
MACHINES = example("vms")
BROKER_DOWN = STRIMZI["monitoring.yaml"].partition("        - alert: KafkaBrokerDown")[1:]
MONITOR_NAME = "kind: PodMonitor\nmetadata:\n"
LABELLED = STRIMZI | {
    "monitoring.yaml": STRIMZI["monitoring.yaml"].replace(
        MONITOR_NAME, MONITOR_NAME + "  labels: {release: metrics, helm.sh/chart: events-1.0.0}\n"
    )
}


def with_jmx(options: str) -> dict[str, str]:
    kafka = STRIMZI["kafka.yaml"].replace("    rack:", f"    jmxOptions: {options}\n    rack:", 1)
    return STRIMZI | {"kafka.yaml": kafka}


def with_unit(options: str) -> dict[str, str]:
    unit = f"""\
[Service]
Environment="KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote {options}"
ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
"""
    return MACHINES | {"kafka-1/kafka.service": unit}


def to_review(result) -> str:
    messages = [item["message"] for item in result.changes if item["effect"] == "unchecked"]
    assert ("✅" in result.comment) is (not messages), result.comment
    return "".join(messages).partition("cannot tell what ")[2].partition(" does")[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "old", "new", "expected"),
    [
        (STRIMZI, "".join(BROKER_DOWN), "", "removing `KafkaBrokerDown` (alert)"),
        (STRIMZI, "alert: KafkaBrokerDown", "alert: BrokerDown", ""),
        (STRIMZI, "> 10000", "> 20000", ""),
        (MACHINES, "localhost:9308", "127.0.0.1:9308", ""),
        (
            LABELLED,
            "release: metrics, helm.sh/chart: events-1.0.0}\n  name: events",
            "}\n  name: brokers",
            "removing `metadata.labels.release` (PodMonitor brokers)",
        ),
        (
            MACHINES,
            'up{job="kafka"} == 0',
            "shop_orders_total == 0",
            "removing `KafkaBrokerDown` (alert)",
        ),
        (
            LABELLED,
            "release: metrics, ",
            "",
            "removing `metadata.labels.release` (PodMonitor events)",
        ),
        (LABELLED, "events-1.0.0", "events-1.0.1, team: data", ""),
        (
            with_jmx("{authentication: {type: password}}"),
            "{authentication: {type: password}}",
            "{}",
            "removing `jmxOptions.authentication.type`",
        ),
        (with_jmx("{}"), "jmxOptions: {}", "jmxOptions: {authentication: {type: password}}", ""),
        (
            with_unit("-Dcom.sun.management.jmxremote.authenticate=true"),
            "authenticate=true",
            "authenticate=false",
            "changing `KAFKA_JMX_OPTS` (systemd)",
        ),
        (with_unit("-Djava.rmi.server.hostname=a"), "jmxremote ", "jmxremote=true ", ""),
    ],
)
def test_edit(check_change, files, old, new, expected):
    edited = {path: text.replace(old, new) for path, text in files.items() if old in text}

    assert to_review(check_change(files, edited)) == expected


def test_last_monitor_is_removed(check_change):
    documents = STRIMZI["monitoring.yaml"].split("---\n")
    remaining = "---\n".join(text for text in documents if "PodMonitor" not in text)

    result = check_change(STRIMZI, {"monitoring.yaml": remaining})

    assert to_review(result) == "removing `PodMonitor events` (scrape target)"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("budget", "is_allowed"),
    [
        ("maxUnavailable: 1", True),
        ("maxUnavailable: 34%", True),
        ("minAvailable: 2", True),
        ("minAvailable: 60%", True),
        ("maxUnavailable: 0", False),
        ("maxUnavailable: 0%", False),
        ("minAvailable: 3", False),
        ("minAvailable: 70%", False),
    ],
)
def test_added_budget_must_allow_a_disruption(check_change, budget, is_allowed):
    manifest = f"""\
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{name: brokers, namespace: kafka}}
spec: {{{budget}, selector: {{matchLabels: {{strimzi.io/cluster: events}}}}}}
"""
    result = check_change(STRIMZI, {"budget.yaml": manifest})

    assert to_review(result) == ("" if is_allowed else "adding `PodDisruptionBudget brokers`")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "is_deleted"),
    [("Prune=false", False), ("Validate=false, Prune=confirm", False), ("Validate=false", True)],
)
def test_sync_options_keep_a_removed_topic(check_change, options, is_deleted):
    manifest = f"""\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: carts
  namespace: kafka
  labels: {{strimzi.io/cluster: events}}
  annotations: {{argocd.argoproj.io/sync-options: "{options}"}}
spec: {{partitions: 3, replicas: 3}}
"""
    result = check_change(STRIMZI | {"carts.yaml": manifest}, {"carts.yaml": ""})

    assert ("deletes-data" in dict(result.effects)) is is_deleted


def acl(kind: str, name: str, user: str = "search", operation: str = "Read") -> str:
    pattern = "Prefixed" if name.endswith("-") else "Literal"
    return f"""\
resource "kafka_acl" "{kind}_{len(user)}_{len(name)}" {{
  resource_name                = "{name}"
  resource_type                = "{kind}"
  resource_pattern_type_filter = "{pattern}"
  acl_principal                = "User:{user}"
  acl_host                     = "*"
  acl_operation                = "{operation}"
  acl_permission_type          = "Allow"
}}
"""


def topic(name: str) -> str:
    return f"""\
resource "kafka_topic" "{name}" {{
  name               = "{name}"
  partitions         = 3
  replication_factor = 3
}}
"""


def open_cluster(method: str = "scram") -> dict[str, str]:
    cluster = f"""\
resource "aws_msk_cluster" "bus" {{
  cluster_name           = "bus"
  number_of_broker_nodes = 3
  client_authentication {{
    sasl {{ {method} = true }}
  }}
}}
provider "kafka" {{
  bootstrap_servers = [aws_msk_cluster.bus.bootstrap_brokers_sasl_{method}]
}}
"""
    topics = topic("orders") + topic("pay-in") + acl("Topic", "pay-in", "billing")
    return {"prod/main.tf": cluster, "prod/topics.tf": topics}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("added", "closed"),
    [
        (acl("Topic", "orders") + acl("Topic", "orders", "shop"), ["topic orders"]),
        (acl("Topic", "undeclared"), ["topic undeclared"]),
        (acl("Topic", "*", operation="Describe"), ["topic *"]),
        (acl("Group", "*"), ["group *"]),
        (acl("Group", "billing"), ["group billing"]),
        (acl("Topic", "pay-in") + acl("Group", "search-"), []),
        (acl("Group", "shared-search"), ["group shared-search"]),
        (acl("Group", "search-v2", "CN=search,O=Shop"), []),
        (acl("Topic", "carts") + topic("carts") + acl("Group", "checkout"), []),
        (acl("Topic", "${var.name}") + topic("carts").replace('= "carts"', "= var.name"), []),
        (acl("Topic", "pay-"), []),
        (acl("Topic", "carts") + topic("carts"), []),
        (acl("Topic", "orders") + acl("Topic", "orders", "*", "All"), []),
    ],
)
def test_first_acl_where_everyone_is_allowed(check_change, added, closed):
    result = check_change(open_cluster(), {"prod/added.tf": added})

    harms = [subject for effect, subject in result.effects if effect == "stops-clients"]
    assert harms == [f"ACLs of {name}" for name in closed]
    assert not closed or (result.status == 0 and "### ⚠️" in result.comment)


def test_first_acl_does_not_concern_clients_of_iam(check_change):
    result = check_change(open_cluster("iam"), {"prod/added.tf": acl("Topic", "orders")})

    assert "stops-clients" not in dict(result.effects)


@pytest.mark.parametrize(
    ("key", "old", "new", "expected"),
    [
        ("image", "apache/kafka:4.1.0", "apache/kafka:4.1.1", True),
        ("image", "apache/kafka:4.1.0", "apache/kafka:4.1.1-rc1", False),
        ("image", "apache/kafka:4.1.1", "apache/kafka:4.1.0", False),
        ("image", "apache/kafka:4.1.0", "other/kafka:4.1.1", False),
        ("stop_grace_period", "2m", "2.5m", True),
        ("stop_grace_period", "500ms", "2s", True),
        ("stop_grace_period", "2m", "90s", False),
        ("stop_grace_period", "2m", "20m", True),
        ("stop_grace_period", "2m", "20m1s", False),
    ],
)
def test_direction_of_an_edit(key, old, new, expected):
    assert is_safe(KeyEdit("node/service", key, [old], [new])) is expected
