"""A release after the last one in a table lacks what that one removed, and is never a safe step."""

from collections.abc import Iterator
from typing import NamedTuple

import pytest
from checked_changes import CheckChange
from invocation import run_cli

from kafkalint.core.package_data import json_table
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.knowledge.images import family as images

COMPOSE = """\
services:
  kafka:
    image: {image}:VERSION
    environment:
      {mode}
      {prefix}ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
"""
INVENTORY = """\
all:
  vars: {{confluent_package_version: VERSION}}
{quorum}:
  hosts: {{q1.example.com: }}
kafka_broker:
  hosts: {{k1.example.com: }}
"""
HELMFILE = """\
repositories: [{{name: sentry, url: "https://sentry-kubernetes.github.io/charts"}}]
releases:
  - {{name: bus, chart: {chart}, version: VERSION, values: [{values}]}}
"""
CHART_WITH_ZOOKEEPER = """\
{kraft: {enabled: false}, zookeeper: {enabled: true}, controller: {replicaCount: 0},
     broker: {replicaCount: 3}}"""
OPERATOR = HELMFILE.format(chart="strimzi/strimzi-kafka-operator", values="{}")
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
"""
STRIMZI_WITH_ZOOKEEPER = (
    STRIMZI.replace("/v1", "/v1beta2") + "    replicas: 3\n  zookeeper: {replicas: 3}\n"
)
MSK = """\
resource "aws_msk_cluster" "bus" {
  cluster_name           = "bus"
  kafka_version          = "VERSION"
  number_of_broker_nodes = 3
}
"""


class Table(NamedTuple):
    """A table of versions, with deployments in which VERSION stands for one.

    Attributes:
        name: The name of the test.
        last: The last version in the table.
        files: A deployment that works with it.
        with_zookeeper: A deployment that needs ZooKeeper, and a version with which that works.
    """

    name: str
    last: str
    files: dict[str, str]
    with_zookeeper: tuple[dict[str, str], str] | None = None

    @property
    def later(self) -> str:
        """A version of the next major release, in the same notation."""
        major, _, rest = self.last.partition(".")
        return f"{int(major) + 1}.{rest}"


def image_tables() -> Iterator[Table]:
    repositories = json_table("images", "index.json")["families"]
    for name in images.names():
        family = images.family(name)
        if family.role != "broker" or not family.covered_tags or family.discontinued_at:
            continue
        prefix = "KAFKA_CFG_" if name == "bitnami-kafka" else "KAFKA_"
        connect = "ZOOKEEPER_CONNECT" if name == "debezium-kafka" else f"{prefix}ZOOKEEPER_CONNECT"
        tags = {kafka: tag for tag, kafka in family.tag_versions.items() if tag.count(".") == 1}
        kraft, zookeeper = (
            {"compose.yml": COMPOSE.format(image=repositories[name][0], mode=mode, prefix=prefix)}
            for mode in (f"{prefix}PROCESS_ROLES: broker", f"{connect}: zk.example.com:2181")
        )
        old = tags.get("3.9", "3.9")
        table = Table(name, f"{family.covered_tags[-1]}.0", kraft, (zookeeper, f"{old}.0"))
        # This image always sets process.roles.
        yield table._replace(with_zookeeper=None) if name == "confluent-local" else table


def other_tables() -> Iterator[Table]:
    confluent = images.family("cp-kafka").covered_tags[-1]
    yield Table(
        "cp-ansible",
        f"{confluent}.0",
        {"hosts.yml": INVENTORY.format(quorum="kafka_controller")},
        ({"hosts.yml": INVENTORY.format(quorum="zookeeper")}, "7.9.0"),
    )
    _, chart_major = json_table("charts", "bitnami-kafka.json")["covered_majors"]
    old_chart = HELMFILE.format(chart="bitnami/kafka", values=CHART_WITH_ZOOKEEPER)
    yield Table(
        "bitnami-chart",
        f"{chart_major}.0.0",
        {"helmfile.yaml": HELMFILE.format(chart="bitnami/kafka", values="{}")},
        ({"helmfile.yaml": old_chart}, "31.0.0"),
    )
    for bundle in json_table("charts", "bundles.json")["bundles"]:
        helmfile = HELMFILE.format(chart=f"{bundle['repository']}/{bundle['name']}", values="{}")
        yield Table(bundle["name"], f"{bundle['last_major']}.0.0", {"helmfile.yaml": helmfile})
    yield Table(
        "strimzi",
        f"{[*strimzi_operator.releases()][-1]}.0",
        {"helmfile.yaml": OPERATOR, "kafka.yaml": STRIMZI},
        ({"helmfile.yaml": OPERATOR, "kafka.yaml": STRIMZI_WITH_ZOOKEEPER}, "0.45.0"),
    )
    msk = {"main.tf": MSK}
    yield Table("msk", f"{versions.NEWEST}.x.kraft", msk, (msk, "3.8.x"))


TABLES = [*image_tables(), *other_tables()]
WITH_ZOOKEEPER = [table for table in TABLES if table.with_zookeeper]


def at(version: str, files: dict[str, str]) -> dict[str, str]:
    return {f"prod/{path}": text.replace("VERSION", version) for path, text in files.items()}


@pytest.mark.slow
@pytest.mark.parametrize("table", TABLES, ids=lambda table: table.name)
def test_step_to_a_later_release_is_unchecked(check_change: CheckChange, table: Table) -> None:
    result = check_change(at(table.last, table.files), at(table.later, table.files))

    assert "unchecked" in [effect for effect, _ in result.effects]
    notices = run_cli("check", "--format=json").json["notices"]
    assert any("has no data for" in notice["message"] for notice in notices)


@pytest.mark.slow
@pytest.mark.parametrize("table", WITH_ZOOKEEPER, ids=lambda table: table.name)
def test_later_release_has_no_zookeeper_mode(check_change: CheckChange, table: Table) -> None:
    assert table.with_zookeeper
    files, old = table.with_zookeeper

    result = check_change(at(old, files), at(table.later, files))

    assert result.status == 1
    assert "version-step-unsafe" in result.new_rules
    assert "refused" in [effect for effect, _ in result.effects]


def test_later_minor_release_is_unchecked(check_change: CheckChange) -> None:
    (table,) = (table for table in TABLES if table.name == "cp-kafka")

    result = check_change(at(table.last, table.files), at("8.99.0", table.files))

    assert "confluentinc/cp-kafka:8.99.0 is later than" in result.comment.replace("\\", "")


@pytest.mark.usefixtures("tree")
@pytest.mark.parametrize(("tag", "is_broken"), [("8.99.0", True), ("24.04", False)])
def test_tag_far_beyond_the_data_is_no_release(tag: str, is_broken: bool) -> None:
    (table,) = (table for table in TABLES if table.name == "cp-kafka")
    assert table.with_zookeeper
    files, _ = table.with_zookeeper

    result = run_cli("check", "--select=zookeeper-mode-deprecated", files=at(tag, files))

    assert ("does not work as written" in result.stdout) is is_broken
