"""`fix --new` makes typical first drafts of a Strimzi cluster meet all nine requirements."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import all_files
from invocation import Audit, Cli
from unready_strimzi import BASE, MONITORING, NODES, UNREADY_DEPLOYMENTS, fix, kafka, resource

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity

pytestmark = pytest.mark.usefixtures("tree")


def specs(text: str) -> dict[str, Any]:
    return {item["metadata"]["name"]: item.get("spec") for item in yaml.safe_load_all(text)}


def problems(report: Report) -> set[str]:
    return {finding.name for finding in report.findings if finding.severity >= Severity.MEDIUM}


@pytest.mark.slow
@pytest.mark.parametrize("name", UNREADY_DEPLOYMENTS)
def test_first_attempt_meets_all_requirements(audit: Audit, name: str) -> None:
    before = audit(UNREADY_DEPLOYMENTS[name])

    fixed = fix({})
    after = audit()

    (cluster,) = after.kafka_clusters
    checklist = after.checklist_of(cluster)
    assert [key for key, item in checklist.items() if item.status is not Status.MET] == []
    assert problems(after) <= problems(before)
    # This rule validates the fields against a table that is generated from Strimzi's CRDs.
    fields = audit(select=("strimzi-field-misplaced",))
    assert not (*fields.findings, *fields.undecided)
    for path, text in UNREADY_DEPLOYMENTS[name].items():
        assert fixed[path].count("# for now") == text.count("# for now")
        assert path not in BASE or fixed[path] == text
    assert fix({}) == fixed


@pytest.mark.slow
def test_pools_keep_their_inherited_template_and_are_spread_by_role() -> None:
    fixed = specs(fix(UNREADY_DEPLOYMENTS["shared pod template"])["kafka.yaml"])
    assert "template" not in fixed["voters"]
    for owner in (fixed["fleet"]["kafka"], fixed["data"]):
        pod = owner["template"]["pod"]
        assert pod["priorityClassName"] == "high"
        assert pod["topologySpreadConstraints"][0]["matchLabelKeys"]


@pytest.mark.slow
def test_listeners_offer_the_authentication_of_existing_users() -> None:
    user = resource("KafkaUser", "tracker", "authentication: {type: tls-external}")
    fixed = specs(fix({"kafka.yaml": kafka() + NODES + user})["kafka.yaml"])
    assert fixed["fleet"]["kafka"]["listeners"][0]["authentication"] == {"type": "tls"}


def test_running_cluster_gets_only_the_missing_monitoring() -> None:
    nodes = NODES.replace("ephemeral, sizeLimit", "persistent-claim, size")
    files = {"kafka.yaml": kafka() + nodes, "monitoring.yaml": MONITORING}
    fixed = fix(files, "--select=monitoring,tls,storage")
    assert nodes in fixed["kafka.yaml"]
    assert "tls: false" in fixed["kafka.yaml"]
    assert "strimzi.io/name: fleet-kafka-exporter" in fixed["fleet-monitoring.yaml"]
    assert "offlinepartitionscount" not in fixed["fleet-monitoring.yaml"]


def test_running_ephemeral_nodes_are_not_restarted_for_metrics() -> None:
    files = {"kafka.yaml": kafka() + NODES, "monitoring.yaml": MONITORING}
    assert fix(files, "--select=monitoring,storage") == files


def test_template_is_left_with_a_reason(cli: Cli) -> None:
    files = {
        "Chart.yaml": "apiVersion: v2\nname: fleet\nversion: 1.0.0\n",
        "values.yaml": "version: 4.1.0\n",
        "templates/kafka.yaml": kafka("  version: {{ .Values.version }}") + NODES,
    }
    result = cli("fix", "--write", "--env", "production", "--new", files=files)

    assert set(all_files()) == files.keys()
    assert "templates/kafka.yaml is" in " ".join(result.stderr.split())


@pytest.mark.parametrize(
    ("storage", "is_written"), [("ephemeral", False), ("persistent-claim, size: 10Gi", True)]
)
def test_running_cluster_gets_metrics_only_if_its_data_survives_a_restart(
    cli: Cli, storage: str, is_written: bool
) -> None:
    Path("kafka.yaml").write_text(f"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{name: bus}}
spec:
  kafka:
    replicas: 3
    listeners: [{{name: tls, port: 9093, type: internal, tls: true}}]
    storage: {{type: {storage}}}
  zookeeper: {{replicas: 3, storage: {{type: {storage}}}}}
""")
    result = cli("fix", "--select", "monitoring")
    assert ("metricsConfig" in result.stdout) is is_written
    assert "restarts the nodes" in " ".join(result.stderr.split())


@pytest.mark.slow
def test_shared_base_gets_replicas_in_the_run_that_adds_brokers_to_its_overlay() -> None:
    overlay = "resources: [../base]\npatches: [{path: nodes.yaml}]\n"
    files = {
        **BASE,
        ".kafkalint.yaml": "clusters: {central: {path: base}, edge: {path: edge}}\n",
        "edge/kustomization.yaml": overlay,
        "edge/nodes.yaml": resource("KafkaNodePool", "nodes", "replicas: 1"),
    }

    fixed = fix(files)

    assert "offsets.topic.replication.factor: 3" in fixed["base/kafka.yaml"]
    assert fix({}) == fixed
