"""kafkalint counts an offline-partitions alert only if a KRaft controller's metrics reach it."""

from collections.abc import Callable
from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli
from monitored_strimzi import MONITOR, RULES, monitoring_status

ALERTS = "groups:" + RULES.partition("groups:")[2]
AGENT = "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml"
BROKERS = "b1:7071, b2:7071, lag:9308"
NODES = {"c1": 1, "c2": 2, "b1": 11, "b2": 12}
ONE_ALERT = """\
groups:
  - name: kafka
    rules:
      - alert: UnderReplicated
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
"""
ANSIBLE_SETTINGS = {
    "node.id": "{{ id }}",
    "process.roles": "{{ role }}",
    "controller.quorum.voters": "1@c1:9093",
    "controller.listener.names": "CONTROLLER",
    "listeners": "{{ role | upper }}://{{ inventory_hostname }}:9093",
}
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders, namespace: kafka}
spec:
  kafka:
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    metricsConfig: {type: strimziMetricsReporter}
  kafkaExporter: {}
"""
POOL = """\
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: ROLEs, namespace: kafka, labels: {strimzi.io/cluster: orders}}
spec: {replicas: 3, roles: [ROLE], storage: {type: persistent-claim, size: 50Gi}}
"""


def settings(name: str) -> dict[str, str]:
    is_controller = name.startswith("c")
    return {
        "node.id": str(NODES[name]),
        "process.roles": "controller" if is_controller else "broker",
        "controller.quorum.voters": "1@c1:9093,2@c2:9093",
        "controller.listener.names": "CONTROLLER",
        "listeners": "CONTROLLER://:9093" if is_controller else f"PLAINTEXT://{name}:9092",
    }


def prometheus(targets: str) -> dict[str, str]:
    job = f"scrape_configs: [{{job_name: kafka, static_configs: [{{targets: [{targets}]}}]}}]\n"
    return {"prometheus.yml": f"{job}rule_files: [alerts.yml]\n", "alerts.yml": ALERTS}


def compose(without_agent: str = "") -> dict[str, str]:
    text = "services:\n  lag: {image: danielqsj/kafka-exporter, command: --kafka.server=b1:9092}\n"
    for name in NODES:
        text += f"  {name}:\n    image: apache/kafka:4.1.1\n    environment:\n"
        for key, value in settings(name).items():
            text += f"      KAFKA_{key.upper().replace('.', '_')}: {value}\n"
        if name not in without_agent:
            text += f"      KAFKA_OPTS: {AGENT}\n"
    return {"compose.yml": text}


def machines(names: str = "c1 c2 b1 b2") -> dict[str, str]:
    return {
        f"{name}.properties": "".join(f"{key}={value}\n" for key, value in settings(name).items())
        for name in names.split()
    }


def strimzi(*selectors: str) -> dict[str, str]:
    pools = "".join(POOL.replace("ROLE", role) for role in ("broker", "controller"))
    files = {"kafka.yaml": STRIMZI + pools, "rules.yaml": RULES}
    exporter = "{matchLabels: {strimzi.io/name: orders-kafka-exporter}}"
    for index, selector in enumerate((exporter, *selectors)):
        monitor = MONITOR.replace("{matchLabels: {strimzi.io/cluster: orders}}", selector)
        files[f"monitor-{index}.yaml"] = monitor.replace("{name: orders,", f"{{name: m{index},")
    return files


@pytest.mark.slow
@pytest.mark.parametrize("deployment", [compose, machines])
@pytest.mark.parametrize(
    ("further_targets", "expected"),
    [
        ("", "not-met"),
        ("c1:9100, shop:8080", "not-met"),
        ("c1:7071, c2:7071", "met"),
        ("c2:7071", "met"),
        ("10.0.0.5:7071", "unknown"),
        ("quorum-jmx:5556", "unknown"),
    ],
)
def test_static_targets_must_include_a_controller(
    tree: Tree, deployment: Callable[[], dict[str, str]], further_targets: str, expected: str
) -> None:
    tree(deployment() | prometheus(f"{BROKERS}, {further_targets}"))
    assert monitoring_status().partition(":")[0] == expected


def test_controllers_without_an_exporter_report_nothing(tree: Tree) -> None:
    tree(compose(without_agent="c1 c2") | {"alerts.yml": ALERTS})
    assert monitoring_status() == "not-met"


def test_controllers_that_are_described_elsewhere_may_be_scraped_there(tree: Tree) -> None:
    tree(machines("b1 b2") | prometheus(BROKERS))
    assert monitoring_status().startswith("unknown: only KRaft controllers report")


def test_alert_on_the_lag_exporter_needs_no_controller(tree: Tree) -> None:
    metric = "kafka_controller_kafkacontroller_offlinepartitionscount > 0"
    leaderless = "kafka_topic_partition_replicas unless kafka_topic_partition_leader"
    tree(compose() | prometheus(BROKERS) | {"alerts.yml": ALERTS.replace(metric, leaderless)})
    assert monitoring_status() == "met"


@pytest.mark.slow
@pytest.mark.parametrize("lag_target", ["", "kafka-exporter:9308"])
def test_fix_writes_no_alert_without_data_for_an_ansible_role(
    cli: Cli, tree: Tree, lag_target: str
) -> None:
    template = "".join(f"{key}={value}\n" for key, value in ANSIBLE_SETTINGS.items())
    task = "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
    tree(
        {
            "hosts": "[kafka]\nc1 role=controller id=1\nb1 role=broker id=2\n",
            "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
            "roles/kafka/tasks/main.yml": task,
            "roles/kafka/templates/server.properties.j2": template,
            **prometheus(f"b1:7071, {lag_target}"),
            "alerts.yml": ONE_ALERT,
        }
    )

    cli("fix", "--select", "monitoring", "--write")

    rules = Path("alerts.yml").read_text()
    assert ("kafka_topic_partition_leader" in rules) == bool(lag_target)
    assert "offlinepartitionscount" not in rules


BROKER_ROLE = "{matchLabels: {strimzi.io/broker-role: 'true'}}"


@pytest.mark.parametrize(
    ("selectors", "expected"),
    [
        (["{matchLabels: {strimzi.io/kind: Kafka}}"], "met"),
        ([BROKER_ROLE], "not-met"),
        (["{matchLabels: {strimzi.io/pool-name: brokers}}"], "not-met"),
        (
            ["{matchExpressions: [{key: strimzi.io/pool-name, operator: In, values: [brokers]}]}"],
            "not-met",
        ),
        ([BROKER_ROLE, "{matchLabels: {strimzi.io/controller-role: 'true'}}"], "met"),
        ([BROKER_ROLE, "{matchLabels: {injected: 'true'}}"], "unknown"),
    ],
)
def test_monitors_must_select_a_controller_pool(
    tree: Tree, selectors: list[str], expected: str
) -> None:
    tree(strimzi(*selectors))
    assert monitoring_status().partition(":")[0] == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        compose() | prometheus(BROKERS),
        compose(without_agent="c1 c2"),
        machines() | prometheus(BROKERS),
        strimzi(BROKER_ROLE),
    ],
    ids=["compose", "compose without agents", "machines", "strimzi"],
)
def test_fix_leaves_a_working_alert(cli: Cli, files: dict[str, str]) -> None:
    cli("fix", "--select", "monitoring", "--write", files=files)
    assert monitoring_status() == "met"
