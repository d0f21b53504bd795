"""Compare kafkalint's validation of broker settings with KafkaConfig's.

Every key of a release is tested with dozens of values, and keys that Kafka validates against each
other are tested in combination. kafkalint must report an error exactly if Kafka does.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.pytest_support import add_to_summary, require_kafka
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, VALIDATION_ONLY, Release
from startup_cases import Case
from test_startup_validation import StartupComparison, predict_errors
from value_cases import BASE_SETTINGS, combined_value_cases, single_value_cases

from kafkalint.knowledge.definitions import settings, validation

KNOWN_LIMITATIONS = (
    (r".*Class \S+\.\S+ could not be found", "the class may be in a plug-in's jar"),
    (r".*must not contain duplicate tag keys", "duplicate rack tags are not checked"),
)
"""Patterns of Kafka's errors that kafkalint does not predict, each with the reason."""


@dataclass
class Comparison:
    """Compares kafkalint with one Kafka release, and counts the agreements."""

    kafka: Kafka
    directory: Path
    jvm: Jvm
    agreed: int = 0
    rejected: int = 0
    known_limitations: int = 0
    disagreements: list[str] = field(default_factory=list)

    def record(self, case: Case, error: str, predicted: str) -> None:
        self.rejected += bool(error)
        if bool(error) == bool(predicted):
            self.agreed += 1
        else:
            self.disagreements.append(
                f"{case.name}: {error or 'accepted'}; kafkalint: {predicted or 'valid'}"
            )

    def kafka_errors(self, cases: Iterable[Case]) -> list[str]:
        return self.jvm.config_errors(case.text() for case in cases)

    def predicted_error(self, case: Case) -> str:
        return "; ".join(predict_errors(self.directory, self.kafka.release, case))

    def summarize(self, subject: str) -> None:
        total = self.agreed + len(self.disagreements)
        add_to_summary(
            f"Kafka {self.kafka.release}: of {total} {subject}, {self.rejected} are rejected; "
            f"kafkalint agrees on {self.agreed / total:.2%}; "
            f"{self.known_limitations} errors are known limitations"
        )
        for line in self.disagreements:
            add_to_summary(f"  {line}")


@pytest.fixture(params=[NEWEST, LAST_WITH_ZOOKEEPER, *VALIDATION_ONLY], ids=str, scope="module")
def kafka(request: pytest.FixtureRequest) -> Kafka:
    release: Release = request.param
    return require_kafka(release)


@pytest.fixture
def comparison(kafka: Kafka, tmp_path: Path) -> Iterator[Comparison]:
    with closing(Jvm(kafka, tmp_path / "log", "-Xmx768m")) as jvm:
        yield Comparison(kafka, tmp_path, jvm)


@pytest.mark.source_comparison
def test_single_values(comparison: Comparison) -> None:
    release = comparison.kafka.release
    cases = [*single_value_cases(release)]
    errors = comparison.kafka_errors(case for _, case in cases)
    for (key, case), error in zip(cases, errors, strict=True):
        predicted = str(validation.rejection_of(key, case.settings[key], release.minor) or "")
        if error and not predicted:
            predicted = comparison.predicted_error(case)
        is_known_limitation = any(re.match(pattern, error) for pattern, _ in KNOWN_LIMITATIONS)
        if is_known_limitation and not predicted:
            comparison.known_limitations += 1
            continue
        comparison.record(case, error, predicted)
    comparison.summarize("single values")
    assert comparison.disagreements == []


@pytest.mark.source_comparison
def test_combined_values(comparison: Comparison) -> None:
    release = comparison.kafka.release
    cases = [*combined_value_cases(release)]
    for case, error in zip(cases, comparison.kafka_errors(cases), strict=True):
        comparison.record(case, error, comparison.predicted_error(case))
    comparison.summarize("combinations")
    assert comparison.disagreements == []


@pytest.mark.source_comparison
def test_nonexistent_setting_is_ignored(comparison: Comparison) -> None:
    release = comparison.kafka.release
    unknown_keys = [
        key for key in settings.keys("broker") if settings.definition(key, release.minor) is None
    ]
    unknown_keys += ["log.cleanup.interval.mins", "min.insync.replica", "bootstrap.servers"]
    errors = comparison.kafka_errors(
        Case(key, {**BASE_SETTINGS, key: "anything"}) for key in unknown_keys
    )
    assert dict.fromkeys(unknown_keys, "") == dict(zip(unknown_keys, errors, strict=True))
    add_to_summary(f"Kafka {release} ignores {len(unknown_keys)} settings that it does not have")


VALIDATED_AT_STARTUP = (
    {"log.cleaner.min.compaction.lag.ms": "5", "log.cleaner.max.compaction.lag.ms": "2"},
    {"log.cleaner.min.compaction.lag.ms": "5", "log.cleaner.max.compaction.lag.ms": "5"},
    {"remote.log.storage.system.enable": "true"},
    {"metrics.recording.level": "loud"},
    {"metrics.recording.level": "debug"},
    {"authorizer.class.name": "StandardAuthorizer"},
    {"listener.name.plaintext.ssl.client.auth": "maybe"},
    {"listener.name.plaintext.connections.max.reauth.ms": "1h"},
    {"listener.name.plaintext.max.connections": "100"},
    {"listener.name.other.ssl.client.auth": "maybe"},
)
"""Settings that KafkaConfig accepts, but that may fail when the node starts."""


def test_values_validated_at_startup(kafka: Kafka, tmp_path: Path) -> None:
    if not kafka.release.is_startable:
        pytest.skip("this release is only validated, not started")
    with closing(StartupComparison(kafka, tmp_path)) as runner:
        for overrides in VALIDATED_AT_STARTUP:
            case = Case(str(overrides), {**BASE_SETTINGS, **overrides})
            error = runner.start(case)
            predicted = predict_errors(tmp_path, kafka.release, case)
            assert bool(error) == bool(predicted), f"{case.name}: {error}; kafkalint: {predicted}"
