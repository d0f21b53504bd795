"""Compare kafkalint's model of the apache/kafka image with the image's real entry point.

KafkaDockerWrapper, which is in Kafka's jars, builds server.properties from a mounted file, the
environment and the image's default file. The tests run it and compare the result.
"""

import os
import random
import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest
from harness.installation import Kafka
from harness.pytest_support import add_to_summary

from kafkalint.core.values import Origin, Value
from kafkalint.knowledge import images
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import naming
from kafkalint.syntax import properties
from kafkalint.syntax.text import Text

DEFAULT_FILE = "process.roles=broker,controller\nnode.id=1\nnum.partitions=1\n"
MOUNTED_FILE = "node.id=7\nnum.partitions=3\nlog.dirs=/mounted\n"
NAME_PARTS = "A B AB NAME SSL SASL KAFKA CFG 256 SCRAM JMX OPTS VERSION LOG4J HEAP".split()
ODD_NAME_COUNT = 1500
LOG_CONFIGS = ("log4j.properties", "tools-log4j.properties", "log4j2.yaml", "tools-log4j2.yaml")
VALUES = ["text", " padded ", "a=b", "a:b", "#no comment", "c:\\\\dir", "\\u0041", "tab\\there", ""]
IMAGE_FAMILY = images.recognise("apache/kafka")
assert IMAGE_FAMILY is not None


class Wrapper:
    """Runs KafkaDockerWrapper with the same directory layout as in the image."""

    def __init__(self, kafka: Kafka, directory: Path) -> None:
        self._kafka = kafka
        self._directories = {name: directory / name for name in ("default", "mounted", "final")}
        for path in self._directories.values():
            path.mkdir(parents=True)
        for name in LOG_CONFIGS:
            (self._directories["default"] / name).write_text("")
        (self._directories["default"] / "server.properties").write_text(DEFAULT_FILE)

    def setup(
        self, variables: Mapping[str, str], mounted: str = ""
    ) -> subprocess.CompletedProcess[str]:
        """Run the wrapper's `setup`, which writes server.properties and formats the storage."""
        if mounted:
            (self._directories["mounted"] / "server.properties").write_text(mounted)
        command = self._kafka.command("kafka.docker.KafkaDockerWrapper")
        command.append("setup")
        for name, path in self._directories.items():
            command += [f"--{name}-configs-dir", str(path)]
        environment = {"PATH": os.environ["PATH"], "CLUSTER_ID": "x", **variables}
        return subprocess.run(
            command, env=environment, capture_output=True, text=True, timeout=300, check=False
        )

    def settings(self, variables: Mapping[str, str], mounted: str = "") -> dict[str, str]:
        """Return the settings that the wrapper writes, even if it then fails to format storage."""
        result = self.setup(variables, mounted)
        file = self._directories["final"] / "server.properties"
        assert file.is_file(), result.stderr[-2000:]
        return parse_properties(file.read_text(encoding="utf-8"))


def parse_properties(text: str) -> dict[str, str]:
    """Parse properties as Java does, and strip the values as Kafka does."""
    entries = properties.read(Text("server.properties", text))
    return {entry.key: entry.value.strip() for entry in entries}


def predicted_settings(
    kafka: Kafka, variables: Mapping[str, str], mounted: str = ""
) -> dict[str, str]:
    """Return the settings that kafkalint predicts for the variables and the mounted file."""
    origin = Origin("compose.yml")
    file = properties.read(Text("server.properties", mounted)) if mounted else []
    applied = images.apply(
        IMAGE_FAMILY,
        {name: Value(text, (origin,)) for name, text in variables.items()},
        version=Value(kafka.release.minor),
        anchor=origin,
        mounted={"/mnt/shared/config/server.properties": file} if file else {},
    )
    assert all(value.is_known for value in applied.settings.values())
    return {key: str(value.data) for key, value in applied.settings.items()}


def real_names(kafka: Kafka) -> Iterator[str]:
    """Yield the environment variable of each broker setting, then the image's other variables."""
    version = kafka.release.minor
    for key in settings.keys("broker"):
        if settings.definition(key, version):
            yield naming.variable_of(IMAGE_FAMILY, key, Value(version))
    yield from IMAGE_FAMILY.excluded
    yield from IMAGE_FAMILY.own


def odd_names() -> Iterator[str]:
    """Yield unusual variable names: with many underscores, repeated prefixes or lower case."""
    rng = random.Random(4)
    for _ in range(ODD_NAME_COUNT):
        parts = rng.choices(NAME_PARTS, k=rng.randint(1, 5))
        name = "".join(f"{part}{'_' * rng.randint(1, 5)}" for part in parts).rstrip("_")
        name = name.lower() if rng.random() < 0.05 else name
        yield f"{rng.choice(['KAFKA_', 'KAFKA_', 'KAFKA_', '', 'kafka_', 'MY_KAFKA_'])}{name}"


def key_of(kafka: Kafka, name: str) -> str | None:
    return images.property_of(IMAGE_FAMILY, name, Value(kafka.release.minor))


def image_only_keys(kafka: Kafka) -> set[str | None]:
    """Return the keys that the image derives from non-setting variables such as KAFKA_JMX_PORT."""
    keys = {key_of(kafka, name) for name in IMAGE_FAMILY.own}
    assert not any(key and settings.exists_in_any_version(key) for key in keys)
    return keys


@pytest.fixture
def wrapper(kafka: Kafka, tmp_path: Path) -> Wrapper:
    return Wrapper(kafka, tmp_path)


@pytest.mark.source_comparison
def test_variable_names_map_to_keys(kafka: Kafka, wrapper: Wrapper) -> None:
    """Each variable's value is its own name, so the file shows which key it became."""
    names = {*real_names(kafka), *odd_names()} - {""}
    # Skip listeners: the image's shell script derives them before the wrapper runs.
    variables = {name: name for name in sorted(names) if "LISTENERS" not in name}
    actual = wrapper.settings(variables)
    predicted = predicted_settings(kafka, variables)
    assert predicted.keys() == actual.keys() - image_only_keys(kafka)
    conflicts = {predicted[key]: actual[key] for key in predicted if predicted[key] != actual[key]}
    # Of two variables for one key, either one may win.
    for predicted_name, actual_name in conflicts.items():
        assert key_of(kafka, predicted_name) == key_of(kafka, actual_name)
    add_to_summary(
        f"Kafka {kafka.release}: KafkaDockerWrapper and kafkalint agree on "
        f"{len(actual)} keys from {len(variables)} variables"
    )


@pytest.mark.source_comparison
def test_prefix_inside_a_variable_name(kafka: Kafka, wrapper: Wrapper) -> None:
    variables = {"KAFKA_KAFKA_METRICS_REPORTERS": "twice", "KAFKA_A_KAFKA_B": "inside"}
    actual = wrapper.settings(variables)
    assert predicted_settings(kafka, variables) == actual
    assert ("kafka.metrics.reporters" in actual) == kafka.release.is_at_least("4.0")


@pytest.mark.source_comparison
def test_variable_values_are_parsed_as_properties(kafka: Kafka, wrapper: Wrapper) -> None:
    variables = {f"KAFKA_VALUE_{number}": text for number, text in enumerate(VALUES)}
    assert predicted_settings(kafka, variables) == wrapper.settings(variables)


@pytest.mark.source_comparison
def test_variables_over_a_mounted_file(kafka: Kafka, wrapper: Wrapper) -> None:
    variables = {"KAFKA_NUM_PARTITIONS": "12", "KAFKA_BROKER_RACK": "r1"}
    actual = wrapper.settings(variables, MOUNTED_FILE)
    assert predicted_settings(kafka, variables, MOUNTED_FILE) == actual


@pytest.mark.source_comparison
def test_a_mounted_file_alone(kafka: Kafka, wrapper: Wrapper) -> None:
    assert predicted_settings(kafka, {}, MOUNTED_FILE) == wrapper.settings({}, MOUNTED_FILE)


@pytest.mark.source_comparison
def test_one_variable_drops_the_shipped_file(kafka: Kafka, wrapper: Wrapper) -> None:
    """Even KAFKA_JMX_PORT, which is no broker setting, makes the image drop its default file."""
    variables = {"KAFKA_JMX_PORT": "9999"}
    assert wrapper.settings(variables) == {"jmx.port": "9999"}
    assert predicted_settings(kafka, variables) == {}


@pytest.mark.source_comparison
def test_default_file_applies_without_setting_variables(kafka: Kafka, wrapper: Wrapper) -> None:
    """KAFKA_OPTS keeps the default file: a stand-in for the wrapper, the real one in kafkalint."""
    variables = {"KAFKA_OPTS": "-Dx=y"}
    assert wrapper.settings(variables) == parse_properties(DEFAULT_FILE)
    assert predicted_settings(kafka, variables)["process.roles"] == "broker,controller"


def test_dynamic_quorum_fails_even_on_formatted_storage(wrapper: Wrapper, tmp_path: Path) -> None:
    node = (
        "process.roles=controller\nnode.id=1\ncontroller.listener.names=CONTROLLER\n"
        f"listeners=CONTROLLER://localhost:9093\nlog.dirs={tmp_path / 'data'}\n"
    )
    static = wrapper.setup({"KAFKA_CONTROLLER_QUORUM_VOTERS": "1@localhost:9093"}, node)
    assert static.returncode == 0

    dynamic = wrapper.setup({"KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS": "localhost:9093"}, node)
    assert dynamic.returncode == 1
    assert "--standalone" in dynamic.stderr
    assert "already formatted" not in dynamic.stdout + dynamic.stderr  # The image tolerates that.
