"""Among clusters with the same verdict, the likeliest production leads the report."""

import re

import pytest
from invocation import Cli

PROPERTIES = "broker.id=1\nzookeeper.connect=zk1:2181\n"


def strimzi(brokers: int) -> str:
    return f"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {{name: events}}
spec:
  kafka:
    replicas: {brokers}
    listeners: [{{name: plain, port: 9092, type: internal, tls: false}}]
    storage: {{type: persistent-claim, size: 100Gi}}
  zookeeper:
    replicas: 3
    storage: {{type: persistent-claim, size: 10Gi}}
"""


def rows(cli: Cli, files: dict[str, str], *options: str) -> list[str]:
    """Return the names in the matrix, in their order."""
    report = cli("check", *options, files=files).stdout
    return re.findall(r"^[✗·] (\S+) +[✓✗?] ", report, re.M)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "second"),
    [
        (("prod/kafka.yaml", strimzi(1)), ("a/kafka.yaml", strimzi(3))),
        (("site-b/kafka.yaml", strimzi(3)), ("a/kafka.yaml", strimzi(1))),
        (("site-b/kafka.yaml", strimzi(1)), ("a/server.properties", PROPERTIES)),
        (("z/kafka.yaml", strimzi(3)), ("a-old/kafka.yaml", strimzi(5))),
    ],
    ids=["named", "more brokers", "started by something", "shorter path"],
)
def test_likelier_production_comes_first(
    cli: Cli, first: tuple[str, str], second: tuple[str, str]
) -> None:
    assert rows(cli, dict([first, second])) == [first[0], second[0]]


def test_declared_property_file_that_nothing_starts_is_still_last(cli: Cli) -> None:
    files = {
        "a/server.properties": PROPERTIES,
        "b/kafka.yaml": strimzi(1),
        ".kafkalint.yaml": "clusters: {notes: {path: a, environment: production}}\n",
    }

    assert rows(cli, files) == ["b/kafka.yaml", "notes"]


def test_shortened_names_differ_across_environments(cli: Cli) -> None:
    directory = "platform/streaming/deployments/{}/kubernetes/manifests/cluster/kafka.yaml"
    files = {directory.format(name): strimzi(3) for name in ("prod", "dev")}

    production, development = rows(cli, files)

    assert "prod" in production
    assert "dev" in development


def test_shared_findings_stand_under_the_leading_cluster(cli: Cli) -> None:
    files = {
        "base/kafka.yaml": strimzi(3),
        "base/kustomization.yaml": "resources: [kafka.yaml]\n",
        "audit/kustomization.yaml": "resources: [../base]\nnamespace: audit\n",
        "prod/kustomization.yaml": "resources: [../base]\nnamespace: shop\n",
    }
    report = cli("check", files=files).stdout
    assert re.findall(r"^── (\S+)", report, re.M) == ["prod"]
    assert "also in audit" in report
