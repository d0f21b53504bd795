"""Compare kafkalint's effective value of each setting with a real broker's DescribeConfigs."""

import contextlib
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from confluent_kafka import KafkaException
from confluent_kafka.admin import AdminClient, ConfigEntry, ConfigResource
from harness.archive import CLUSTER_ID
from harness.auditing import parse_cluster
from harness.cluster import describe_config, wait_until
from harness.installation import Kafka
from harness.jvm import JvmOwner
from harness.ports import LOOPBACK
from harness.pytest_support import add_to_summary
from harness.releases import Release
from harness.zookeeper import zookeeper_server
from sample_configurations import (
    PROPERTIES_DIRECTORY,
    RenderedConfig,
    load_sample,
    render,
    sample_names,
    with_random_settings,
)

from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Node
from kafkalint.model.facts.settings import effective

pytestmark = pytest.mark.source_comparison

TIMEOUT = 120
DUMMY_PORTS = (9092, 9094, 9093)  # only validated, never bound
RANDOM_CONFIGURATIONS = 4  # for each mode of each release

KNOWN_DEVIATIONS = {
    "set by formatting": (
        "With eligible leader replicas (new clusters since 4.1), the controller stores the "
        "min.insync.replicas of its file as a cluster-wide setting when its storage is formatted. "
        "The value is the same, but it is no longer a default."
    ),
    "no definition": (
        "Kafka hides the values of keys that have no ConfigDef. kafkalint knows that some of "
        "them, such as super.users, are not secrets."
    ),
    "duplicates removed": (
        "Kafka removes duplicate list items since 4.2 (KIP-1161). kafkalint keeps them, so that "
        "rules can report them."
    ),
    "string parsed as list": (
        "Keys such as listeners and log.dirs became lists in 4.2. kafkalint parses them as lists "
        "in every release, and drops the spaces between the items."
    ),
}
"""The intentional differences between kafkalint and Kafka, each with its reason."""

KEYS_WITHOUT_CONFIG_DEF = frozenset(
    "allow.everyone.if.no.acl.found config.providers metrics.jmx.exclude metrics.jmx.include "
    "super.users".split()
)


def known_deviation(entry: ConfigEntry, predicted: Value[Any], release: Release) -> str:
    """Return the name of the known deviation that explains a difference, or "" if none does."""
    if entry.is_sensitive:
        return "no definition" if entry.name in KEYS_WITHOUT_CONFIG_DEF else ""
    if isinstance(predicted.data, tuple) and entry.value is not None:
        if release.is_at_least("4.2"):
            deduplicated = ",".join(dict.fromkeys(predicted.data))
            return "duplicates removed" if entry.value == deduplicated else ""
        items = tuple(item.strip() for item in entry.value.split(","))
        return "string parsed as list" if items == predicted.data else ""
    if entry.name == "min.insync.replicas" and is_same_value(predicted, entry.value):
        return "set by formatting" if release.is_at_least("4.1") else ""
    return ""


@dataclass
class Comparison(JvmOwner):
    """Starts brokers one by one in one JVM, and compares their settings with kafkalint's values."""

    kafka: Kafka
    mode: str  # "kraft" or "zookeeper"
    directory: Path
    zookeeper: str = ""
    configuration_count: int = 0
    key_count: int = 0
    explicit_keys: set[str] = field(default_factory=set)
    deviations: Counter[str] = field(default_factory=Counter)
    differences: list[str] = field(default_factory=list)

    def accepts(self, text: str) -> bool:
        """Return whether KafkaConfig accepts the properties."""
        [error] = self.jvm.config_errors([render(text, self.directory, ports=DUMMY_PORTS).text])
        return not error

    def compare(self, config: RenderedConfig, directory: Path) -> list[str]:
        """Start a broker with a configuration, and return its differences from kafkalint."""
        file = directory / "server.properties"
        file.write_text(config.text, encoding="latin-1")
        [node] = parse_cluster([file], self.kafka).nodes
        if self.mode == "kraft":
            self.jvm.execute("format", "-t", CLUSTER_ID, "-c", file)
        try:
            self.jvm.execute("start", file, TIMEOUT)
            entries = describe_broker(config.port)
            self.jvm.execute("stop", TIMEOUT)
        except BaseException:
            self.jvm.kill()
            raise
        self.configuration_count += 1
        self.explicit_keys |= node.settings.keys() & entries.keys()
        self.key_count += len(entries)
        descriptions = (self._unexplained_difference(node, entry) for entry in entries.values())
        differences = list(filter(None, descriptions))
        self.differences += differences
        return differences

    def _unexplained_difference(self, node: Node, entry: ConfigEntry) -> str:
        """Describe how kafkalint's value differs from `entry`; "" if equal or a known deviation."""
        predicted = effective(node, entry.name)
        description = difference(entry, predicted, self.kafka.release)
        name = known_deviation(entry, predicted, self.kafka.release) if description else ""
        if not name:
            return description
        assert KNOWN_DEVIATIONS[name]
        self.deviations[name] += 1
        return ""

    def __str__(self) -> str:
        agreed = self.key_count - len(self.differences)
        deviations = ", ".join(f"{name} ({count})" for name, count in self.deviations.items())
        return (
            f"Kafka {self.kafka.release} ({self.mode}): {self.configuration_count} configurations "
            f"that set {len(self.explicit_keys)} different keys: "
            f"{agreed} of {self.key_count} keys match kafkalint ({agreed / self.key_count:.2%}); "
            f"deviations: {deviations}"
        )


def difference(entry: ConfigEntry, predicted: Value[Any], release: Release) -> str:
    """Describe how `predicted` and `entry` differ in value, sensitivity or default flag, or ""."""
    if entry.is_sensitive:
        is_defined = settings.definition(entry.name, release.minor)
        is_hidden = is_sensitive(entry.name) or not is_defined
        return "" if is_hidden else f"{entry.name} is hidden by Kafka, and not by kafkalint"
    if predicted.is_unknown or not is_same_value(predicted, entry.value):
        return f"{entry.name} is {entry.value!r}, but kafkalint has {predicted!r}"
    is_default = entry.is_default
    if is_default != (predicted.is_default or predicted.is_absent):
        return (
            f"{entry.name} is {'a default' if is_default else 'set'}; kafkalint has {predicted!r}"
        )
    return ""


def describe_broker(port: int) -> dict[str, ConfigEntry]:
    """Return the configuration that the broker on `port` reports for itself."""
    admin = AdminClient({"bootstrap.servers": f"{LOOPBACK}:{port}"})
    brokers: list[int] = []

    def is_responding() -> bool:
        with contextlib.suppress(KafkaException):
            brokers[:] = admin.list_topics(timeout=10).brokers
        return bool(brokers)

    wait_until(is_responding, f"the broker at {port} responds")
    [broker] = brokers
    return describe_config(admin, ConfigResource.Type.BROKER, str(broker))


def is_same_value(predicted: Value[Any], kafka_value: str | None) -> bool:
    """Return whether a typed value equals Kafka's string for it (ConfigDef.convertToString)."""
    if not predicted.is_known or kafka_value is None:
        return predicted.is_absent and kafka_value is None
    if isinstance(predicted.data, bool):
        return kafka_value == str(predicted.data).lower()
    if isinstance(predicted.data, float):
        return float(kafka_value) == predicted.data
    if isinstance(predicted.data, tuple):
        return kafka_value == ",".join(predicted.data)
    return kafka_value == str(predicted.data)


def open_comparison(kafka: Kafka, mode: str, directory: Path) -> Iterator[Comparison]:
    directory = directory / f"{kafka.release}-{mode}"
    directory.mkdir()
    with ExitStack() as stack:
        address = ""
        if mode == "zookeeper":
            address = stack.enter_context(zookeeper_server(kafka, directory / "zookeeper"))
        comparison = stack.enter_context(closing(Comparison(kafka, mode, directory, address)))
        yield comparison
        add_to_summary(str(comparison))


@pytest.fixture(scope="module")
def kraft(kafka: Kafka, directory: Path) -> Iterator[Comparison]:
    yield from open_comparison(kafka, "kraft", directory)


@pytest.fixture(scope="module")
def zookeeper_mode(kafka39: Kafka, directory: Path) -> Iterator[Comparison]:
    yield from open_comparison(kafka39, "zookeeper", directory)


def assert_sample_matches(comparison: Comparison, name: str, directory: Path) -> None:
    config = load_sample(comparison.mode, name, directory, comparison.zookeeper)
    assert not comparison.compare(config, directory)


def assert_random_config_matches(comparison: Comparison, seed: int, directory: Path) -> None:
    base = (PROPERTIES_DIRECTORY / comparison.mode / "small.properties").read_text(encoding="ascii")
    text = with_random_settings(base, seed, comparison.kafka.release.minor, comparison.accepts)
    assert text.count("\n") > base.count("\n") + 20
    assert not comparison.compare(render(text, directory, comparison.zookeeper), directory)


@pytest.mark.parametrize("name", sample_names("kraft"))
def test_handwritten_kraft_config_matches_broker(
    kraft: Comparison, name: str, tmp_path: Path
) -> None:
    assert_sample_matches(kraft, name, tmp_path)


@pytest.mark.parametrize("seed", range(RANDOM_CONFIGURATIONS))
def test_random_kraft_config_matches_broker(kraft: Comparison, seed: int, tmp_path: Path) -> None:
    assert_random_config_matches(kraft, seed, tmp_path)


@pytest.mark.parametrize("name", sample_names("zookeeper"))
def test_handwritten_zookeeper_mode_config_matches_broker(
    zookeeper_mode: Comparison, name: str, tmp_path: Path
) -> None:
    assert_sample_matches(zookeeper_mode, name, tmp_path)


@pytest.mark.parametrize("seed", range(RANDOM_CONFIGURATIONS))
def test_random_zookeeper_mode_config_matches_broker(
    zookeeper_mode: Comparison, seed: int, tmp_path: Path
) -> None:
    assert_random_config_matches(zookeeper_mode, seed, tmp_path)
