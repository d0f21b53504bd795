"""Saved defaults, test fixtures and the values of another version of a chart are not clusters."""

import pytest
from invocation import audit_files

CHART = {
    "relay/Chart.yaml": """\
name: relay
version: 3.0.2
appVersion: 4.0.0
dependencies:
  - {name: kafka, version: 32.4.3, repository: "https://charts.bitnami.com/bitnami"}
""",
    "relay/values.yaml": "kafka: {controller: {replicaCount: 3}}\n",
}
VALUES = "kafka: {controller: {replicaCount: 1}}\n"
DEFAULTS = """\
image: {repository: bitnami/kafka}
overrideConfiguration: {}
listeners:
  client: {protocol: SASL_PLAINTEXT}
controller: {replicaCount: 3, controllerOnly: false}
broker: {replicaCount: 0}
"""
SAVED = "reference/kafka-32.4.3.yaml"


def is_audited(path: str, argument: str = ".") -> bool:
    report = audit_files(paths=[argument])
    has_cluster = any(path in cluster.files for cluster in report.clusters)
    is_skipped = any(notice[:2] == ("skipped", path) for notice in report.notices)
    assert has_cluster is not is_skipped
    return has_cluster


def test_saved_defaults_are_audited_only_on_request(tree):
    tree(CHART | {SAVED: DEFAULTS})
    assert not is_audited(SAVED)
    assert is_audited(SAVED, SAVED)


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("kafka/values.yaml", DEFAULTS),
        (SAVED, DEFAULTS.replace("replicaCount: 3", "replicaCount: 1")),
        (SAVED, DEFAULTS.replace("{}", "{min.insync.replicas: 1}")),
        (SAVED, DEFAULTS.partition("controller:")[0]),
    ],
    ids=["usual name", "changed default", "broker setting", "few values"],
)
def test_other_values_are_audited(tree, path, content):
    tree({path: content})
    assert is_audited(path)


def test_values_of_another_version_are_audited_only_on_request(tree):
    path = "values/2.0.4/small.yaml"
    tree(CHART | {path: VALUES})
    assert not is_audited(path)
    assert is_audited(path, path)


@pytest.mark.parametrize("directory", ["3.0.2", "v3.0.2", "4.0.0", "32.4.3", "1.29"])
def test_values_of_a_current_version_are_audited(tree, directory):
    path = f"values/{directory}/small.yaml"
    tree(CHART | {path: VALUES})
    assert is_audited(path)


def test_values_that_a_script_installs_are_audited(tree):
    path = "values/2.0.4/small.yaml"
    tree(CHART | {path: VALUES, "deploy.sh": f"helm install relay ./relay -f {path}\n"})
    assert is_audited(path)


def test_defaults_that_a_script_installs_are_audited(tree):
    tree({SAVED: DEFAULTS, "deploy.sh": f"helm install kafka bitnami/kafka -f {SAVED}\n"})
    assert is_audited(SAVED)


def test_values_of_a_version_in_the_range_of_a_dependency_are_audited(tree):
    path = "values/32.4.3/small.yaml"
    description = CHART["relay/Chart.yaml"].replace("32.4.3", "~32.4.0")
    tree(CHART | {"relay/Chart.yaml": description, path: VALUES})
    assert is_audited(path)


@pytest.mark.parametrize("directory", ["test", "tests"])
def test_fixtures_of_a_chart_are_no_clusters(audit, directory):
    fixtures = {f"relay/{directory}/values/kafka-{name}.yaml": VALUES for name in ("tls", "prod")}
    files = CHART | fixtures | {f"relay/{directory}/values/kafka.yaml": DEFAULTS}
    (cluster,) = audit(files).clusters
    assert cluster.unit.uses_defaults


@pytest.mark.parametrize(
    ("others", "argument"),
    [
        ({}, "relay/test/values/small.yaml"),
        ({"deploy.sh": "helm install relay ./relay -f relay/test/values/small.yaml\n"}, "."),
    ],
    ids=["named", "installed"],
)
def test_values_below_test_are_audited_on_request(tree, others, argument):
    path = "relay/test/values/small.yaml"
    tree(CHART | others | {path: VALUES})
    assert is_audited(path, argument)


def test_values_of_a_test_environment_are_audited(tree):
    path = "relay/values/test/values.yaml"
    tree(CHART | {path: VALUES})
    assert is_audited(path)
