"""How a deployment's Kafka version is determined, and what is reported if it is unknown."""

from typing import Any

import pytest
from directories import Tree
from invocation import Cli, audit_files

from kafkalint.audit import Options, read_clusters
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Provenance, Value, unknown
from kafkalint.engine.report import Report
from kafkalint.engine.rules import vocabulary
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.model import Node
from kafkalint.model.facts import nodes
from kafkalint.model.facts.settings import effective

PROPERTIES = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=INTERNAL://:9092,CONTROLLER://:9093
listener.security.protocol.map=INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=INTERNAL
"""
RECOVERY_THREADS = "num.recovery.threads.per.data.dir"  # 1 up to Kafka 3.9, 2 since 4.0
RULE = f"""\
id: one-thread-recovers
title: One thread reads the logs after a crash
severity: {{production: high, test: medium, development: low}}
for: broker
require: broker["{RECOVERY_THREADS}"] >= 2
message: "{{broker.name}} recovers with {{broker[\\"{RECOVERY_THREADS}\\"]}} thread"
references: [https://kafka.apache.org/documentation/]
why: |
  A start after a crash reads all the logs, and one thread takes long over that.
fix: |
  Set {RECOVERY_THREADS}=2.
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=1
      # finding:
      {RECOVERY_THREADS}=1
  - good: server.properties
    text: |
      process.roles=broker
      node.id=1
      {RECOVERY_THREADS}=2
"""


def compose(image: str, **variables: str) -> str:
    environment = "".join(f"\n      {name}: '{value}'" for name, value in variables.items())
    return f"services:\n  kafka:\n    image: {image}\n    environment:{environment}\n"


CP = {"KAFKA_ZOOKEEPER_CONNECT": "zk:2181", "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092"}
KRAFT = {"KAFKA_PROCESS_ROLES": "broker,controller", "KAFKA_NODE_ID": "1"}
BITNAMI = {"KAFKA_CFG_PROCESS_ROLES": "broker,controller", "KAFKA_CFG_NODE_ID": "1"}


@pytest.fixture(autouse=True)
def _clean_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("KAFKALINT_KAFKA_VERSION", "KAFKALINT_RULES"):
        monkeypatch.delenv(name, raising=False)
    vocabulary.load()


def node(version: str | None = None) -> Node:
    """Return the only Kafka node of the deployment in the working directory."""
    clusters = read_clusters(["."], Options(kafka_version=version)).clusters
    [found] = [each for cluster in clusters for each in cluster.nodes if each.software == "kafka"]
    return found


def audit_with_custom_rule(version: str | None = None) -> Report:
    """Audit with only a custom rule about a setting whose default changed in Kafka 4.0."""
    files = {"house/one-thread-recovers.yaml": RULE}
    return audit_files(
        files, rules_dirs=("house",), select=("one-thread-recovers",), kafka_version=version
    )


class TestSources:
    @pytest.mark.parametrize(
        ("image", "variables", "kafka"),
        [
            ("confluentinc/cp-kafka:7.6.1", CP, "3.6"),
            ("confluentinc/cp-kafka:5.5.1-1-ubi8", CP, "2.5"),
            ("registry.example.com/mirror/confluentinc/cp-server:8.1.0", KRAFT, "4.1"),
            ("confluentinc/confluent-local:7.5.0", {}, "3.5"),
            ("apache/kafka:4.1.1", KRAFT, "4.1"),
            ("apache/kafka-native:3.9.0", KRAFT, "3.9"),
            ("bitnami/kafka:3.7.0-debian-12-r3", BITNAMI, "3.7"),
            ("bitnamilegacy/kafka:4.0", BITNAMI, "4.0"),
            ("wurstmeister/kafka:2.12-2.5.0", CP, "2.5"),
            ("wurstmeister/kafka", CP, "2.8"),
            ("debezium/kafka:2.7", {"ZOOKEEPER_CONNECT": "zk:2181"}, "3.7"),
            ("quay.io/debezium/kafka:3.2", {"NODE_ID": "1"}, "4.0"),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", {}, "3.9"),
            ("apache/kafka:${TAG:-4.0.0}", KRAFT, "4.0"),
        ],
    )
    def test_the_tag_of_an_image(
        self, tree: Tree, image: str, variables: dict[str, str], kafka: str
    ) -> None:
        tree({"compose.yml": compose(image, **variables)})
        assert node().version.data == kafka

    def test_the_value_points_at_the_tag(self, tree: Tree) -> None:
        tree({"compose.yml": compose("apache/kafka:4.1.1", **KRAFT)})
        [origin] = node().version.origins
        assert (origin.path, origin.line) == ("compose.yml", 3)

    def test_the_image_that_a_project_builds_on(self, tree: Tree) -> None:
        tree(
            {
                "Dockerfile": "FROM apache/kafka:3.8.1\nENV KAFKA_NODE_ID=1\n",
                "compose.yml": "services:\n  kafka:\n    build: .\n    environment:\n"
                "      KAFKA_PROCESS_ROLES: broker,controller\n",
            }
        )
        assert node().version.data == "3.8"

    @pytest.mark.parametrize(
        ("image", "reason"),
        [
            ("apache/kafka:latest", "the tag latest does not identify a Kafka version"),
            ("apache/kafka", "the image has no tag"),
            ("confluentinc/cp-kafka:7", "the tag 7 does not identify a Kafka version"),
            ("apache/kafka:${TAG}", "TAG"),
            ("acme/kafka:4.1.0", "the image is unknown"),
        ],
    )
    def test_sources_without_version_information(self, tree: Tree, image: str, reason: str) -> None:
        tree({"compose.yml": compose(image, **KRAFT)})
        version = node().version
        assert version.is_unknown
        assert reason in str(version.reason)

    def test_custom_file_does_not_determine_the_version(self, tree: Tree) -> None:
        tree({"server.properties": PROPERTIES})
        assert not node().version.is_known

    def test_supplied_version_overrides_the_image_tag(self, tree: Tree) -> None:
        tree({"compose.yml": compose("apache/kafka:3.9.0", **KRAFT)})
        version = node("4.1").version
        assert (version.data, version.provenance) == ("4.1", Provenance.SUPPLIED)
        tree({"compose.yml": compose("apache/kafka:latest", **KRAFT)})
        assert node("4.1").version.data == "4.1"

    def test_version_option_overrides_its_environment_variable(
        self, tree: Tree, cli: Cli, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"server.properties": PROPERTIES})
        monkeypatch.setenv("KAFKALINT_KAFKA_VERSION", "3.8.1")
        result = cli("check", "--fail-on", "never")
        assert "· Kafka 3.8 ·" in result.stdout
        result = cli("check", "--fail-on", "never", "--kafka-version", "4.0")
        assert "· Kafka 4.0 ·" in result.stdout

    def test_nonexistent_version(self, cli: Cli) -> None:
        result = cli("check", "--kafka-version", "9.9", files={"server.properties": PROPERTIES})
        assert result.status == 2
        assert "is not a known Apache Kafka version" in result.stderr

    def test_each_node_is_checked_with_its_own_version(self, tree: Tree) -> None:
        services = "services:\n"
        for number, tag in ((1, "3.9.0"), (2, "4.0.0")):
            services += (
                f"  kafka-{number}:\n    image: apache/kafka:{tag}\n    environment:\n"
                f"      KAFKA_NODE_ID: {number}\n      KAFKA_PROCESS_ROLES: broker,controller\n"
                "      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093\n"
            )
        tree({"compose.yml": services})
        report = audit_with_custom_rule()
        assert [finding.subject for finding in report.findings] == ["broker kafka-1"]
        assert [check.subject for check in report.passed] == ["broker kafka-2"]
        assert nodes.kafka_version(report.clusters[0]).is_unknown


class TestAgreement:
    """If the version is unknown, a default is used only if all supported versions share it."""

    def test_a_default_that_changed_is_left_undecided(self, tree: Tree) -> None:
        tree({"server.properties": PROPERTIES})
        report = audit_with_custom_rule()
        assert not report.findings
        [check] = report.undecided
        assert "the default changed between Kafka 3.9 and 4.0" in str(check.reason)
        assert "the version is not known" in str(check.reason)

    @pytest.mark.parametrize(("version", "findings"), [("2.8", 1), ("3.9", 1), ("4.0", 0)])
    def test_supplied_version_resolves_a_version_dependent_default(
        self, tree: Tree, version: str, findings: int
    ) -> None:
        tree({"server.properties": PROPERTIES})
        report = audit_with_custom_rule(version)
        assert len(report.findings) == findings
        assert not report.undecided

    def test_image_tag_resolves_a_version_dependent_default(self, tree: Tree) -> None:
        tree({"compose.yml": compose("apache/kafka:3.9.0", **KRAFT)})
        assert len(audit_with_custom_rule().findings) == 1
        tree({"compose.yml": compose("apache/kafka:4.0.0", **KRAFT)})
        assert not audit_with_custom_rule().findings

    def test_a_written_value_needs_no_version(self, tree: Tree) -> None:
        tree({"server.properties": f"{PROPERTIES}{RECOVERY_THREADS}=1\n"})
        assert len(audit_with_custom_rule().findings) == 1

    def test_a_default_that_all_of_them_share_is_known(self, tree: Tree) -> None:
        tree({"server.properties": PROPERTIES})
        value = effective(node(), "min.insync.replicas")
        assert (value.data, value.provenance) == (1, Provenance.KAFKA)

    @pytest.mark.parametrize("scope", ["broker", "topic", "producer", "consumer"])
    def test_default_is_known_only_if_all_supported_versions_agree(self, scope: str) -> None:
        no_version: Value[str] = unknown(verbatim("nobody says"))
        supported = versions.known_from(versions.OLDEST)
        disputed = 0
        for key in settings.keys(scope):
            having = [v for v in supported if settings.definition(key, v, scope) is not None]
            defaults = [settings.default(key, Value(v), scope) for v in having]
            agreed: Value[Any] = settings.default(key, no_version, scope)
            if len({(value.is_absent, value.or_else(None)) for value in defaults}) > 1:
                disputed += 1
                assert agreed.is_unknown, key
            elif defaults:
                assert (agreed.is_absent, agreed.or_else(None)) == (
                    defaults[0].is_absent,
                    defaults[0].or_else(None),
                ), key
        assert disputed > (0 if scope == "topic" else 3)

    def test_a_version_beyond_the_newest_that_is_known(self, tree: Tree) -> None:
        """A future Kafka release is checked with the defaults of the newest known one."""
        tree({"compose.yml": compose("apache/kafka:5.7.0", **KRAFT)})
        assert node().version.data == "5.7"
        assert not audit_with_custom_rule().findings
