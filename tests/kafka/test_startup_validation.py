"""Compare kafkalint's predictions that a node fails to start with Kafka's own validation.

KafkaConfig of several releases validates every configuration, and a sample is really started. A
prediction is a critical finding of one of `RULES`. A prediction that Kafka does not confirm is a
false alarm, and none is allowed. An error that kafkalint does not predict is a miss, and a few are
allowed.
"""

import random
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from harness.archive import CLUSTER_ID
from harness.installation import Kafka
from harness.jvm import JvmOwner
from harness.ports import free_port
from harness.pytest_support import add_to_summary, require_kafka
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, VALIDATION_ONLY, Release
from invocation import audit_files
from startup_cases import BASES, Case, startup_cases

from kafkalint.engine.findings import Finding
from kafkalint.engine.rules.problem_type import Severity

_PROTOCOL_MAP = "listener.security.protocol.map"
MIN_AGREEMENT = 0.98
TIMEOUT = 120
STARTED_SAMPLE_SIZE = 2  # accepted configurations to start, for each startable release

RULES = tuple(
    """
    advertised-listener-unusable inter-broker-listener-invalid invalid-value listener-map-invalid
    node-id-duplicate quorum-config-invalid sasl-mechanism-mismatch zookeeper-mode-deprecated
    """.split()
)
"""The rules that can predict a startup failure."""


REJECTED_BY_PEERS = {
    ("controller-scram", ""),
    ("scram-unsupported", ""),
    ("broker-user-rejected", ""),
    ("mechanism-not-enabled", "sasl.mechanism.controller.protocol"),
}
"""The problem code and setting of SASL findings for nodes that start, but that peers reject."""

FAIL_AFTER_STARTUP = {
    "inter-broker-listener-invalid": {"protocol-mismatch"},
    "invalid-value": {"inside-log-directory"},
    "quorum-config-invalid": {"controller-binds-localhost", "port-mismatch", "voter-wildcard"},
    "sasl-mechanism-mismatch": {
        "controller-scram",
        "scram-unsupported",
        "broker-user-rejected",
    },
}
"""By rule id, finding codes for errors that pass config validation and fail the node later."""

KNOWN_LIMITATIONS = (
    # A file without the node's identity may get it at startup (--override).
    r"Missing (required )?configuration [`\"](node\.id|process\.roles|zookeeper\.connect)",
    # A duplicate role was never seen in a real deployment.
    r"Duplicate role names",
)
"""Patterns of Kafka's errors that kafkalint does not predict on purpose."""


def prevents_startup(finding: Finding) -> bool:
    if finding.rule.id == "advertised-listener-unusable":
        return finding.code == "wildcard" and any(
            scope["listener"].advertised_host.data == "0.0.0.0" for scope in finding.subjects
        )
    if finding.code == "mechanism-not-enabled":
        return finding.item != "sasl.mechanism.controller.protocol"
    return finding.code not in FAIL_AFTER_STARTUP.get(finding.rule.id, ())


def predict_errors(directory: Path, release: Release, case: Case) -> list[str]:
    """Write and audit a configuration, and return the findings that predict a startup failure."""
    paths = [str(write_properties(directory, case))]
    report = audit_files(paths=paths, kafka_version=release.version, select=RULES)
    return [
        f"{finding.rule.id}: {finding.message}"
        for finding in report.findings
        if finding.severity is Severity.CRITICAL
        and (finding.code, finding.item) not in REJECTED_BY_PEERS
        and prevents_startup(finding)
    ]


def is_known_limitation(error: str) -> bool:
    message = error.partition(": ")[2]
    return any(re.match(pattern, message) for pattern in KNOWN_LIMITATIONS)


@dataclass
class StartupComparison(JvmOwner):
    """Compares kafkalint with one Kafka release, and records agreements and disagreements."""

    kafka: Kafka
    directory: Path
    agreed: Counter[str] = field(default_factory=Counter)  # by "accepted" or "rejected"
    known_limitations: int = 0
    false_alarms: list[str] = field(default_factory=list)
    misses: list[str] = field(default_factory=list)
    started: list[str] = field(default_factory=list)

    def compare(self, cases: Sequence[Case]) -> Iterator[Case]:
        """Compare kafkalint with Kafka, and yield the cases that Kafka accepts."""
        errors = self.jvm.config_errors(case.text() for case in cases)
        for case, error in zip(cases, errors, strict=True):
            if not self._compare_case(case, error):
                yield case

    def _compare_case(self, case: Case, error: str) -> str:
        """Record whether kafkalint and Kafka agree on a case, and return Kafka's error or ""."""
        predicted = predict_errors(self.directory, self.kafka.release, case)
        if predicted and not error and self.kafka.release.is_at_least("4.0"):
            error = self.format(localized(case, self.directory / "formatted"))
        if bool(error) == bool(predicted):
            self.agreed["rejected" if error else "accepted"] += 1
        elif predicted:
            self.false_alarms.append(f"{case.name}: {predicted}")
        elif is_known_limitation(error):
            self.known_limitations += 1
        else:
            self.misses.append(f"{case.name}: {error}")
        return error

    def start(self, case: Case) -> str:
        """Start and stop a node with the configuration, and return Kafka's error or ""."""
        data = self.directory / f"data-{len(self.started)}"
        self.started.append(case.name)
        local_case = localized(case, data)
        file = write_properties(self.directory, local_case)
        error = self.format(local_case) or self.jvm.request("start", file, TIMEOUT)
        if error:
            self.jvm.kill()
        else:
            self.jvm.execute("stop", TIMEOUT)
        return error

    def format(self, case: Case) -> str:
        """Format the node's storage, and return Kafka's error or ""."""
        file = write_properties(self.directory, case)
        return self.jvm.request("format", "-t", CLUSTER_ID, "-c", file, "--ignore-formatted")

    @property
    def agreement_rate(self) -> float:
        agreed = self.agreed.total()
        return agreed / (agreed + len(self.false_alarms) + len(self.misses))

    def __str__(self) -> str:
        return (
            f"Kafka {self.kafka.release}: of {self.agreed.total() + len(self.misses)} "
            f"configurations, {self.agreed['accepted']} are accepted and {self.agreed['rejected']} "
            f"rejected as predicted ({self.agreement_rate:.2%}); {len(self.misses)} misses, "
            f"{self.known_limitations} known limitations, {len(self.false_alarms)} false alarms; "
            f"{len(self.started)} were really started"
        )


def write_properties(directory: Path, case: Case) -> Path:
    file = directory / "server.properties"
    file.write_text(case.text(), encoding="latin-1")
    return file


def localized(case: Case, data: Path) -> Case:
    """Return the case with free ports and writable directories."""
    ports = {port: str(free_port()) for port in ("9092", "9093", "9094", "9095")}
    settings = {
        key: re.sub(r":(909[2-5])\b", lambda match: f":{ports[match[1]]}", text)
        for key, text in case.settings.items()
    }
    directories = {"log.dirs": str(data), "metadata.log.dir": f"{data}-metadata"}
    moved = {key: directory for key, directory in directories.items() if key in settings}
    return Case(case.name, {**settings, **moved})


def can_run_locally(case: Case) -> bool:
    """Return whether the case is a single-node cluster that runs on loopback without SASL."""
    has_base_identity = all(
        case.settings.get(key) == BASES["combined"][key]
        for key in ("process.roles", "controller.quorum.voters", "node.id")
    )
    listeners = f"{case.settings.get('listeners', '')} {case.settings.get(_PROTOCOL_MAP)}"
    return has_base_identity and not re.search(r"example|_|\[|SASL", listeners)


@pytest.fixture(params=[NEWEST, LAST_WITH_ZOOKEEPER, *VALIDATION_ONLY], ids=str, scope="module")
def comparison(request: pytest.FixtureRequest, directory: Path) -> Iterator[StartupComparison]:
    release: Release = request.param
    kafka = require_kafka(release)
    # An audit looks for service files in the parents, which must not hold other tests' files.
    node_directory = directory / str(release) / "hosts/broker/kafka"
    node_directory.mkdir(parents=True)
    with closing(StartupComparison(kafka, node_directory)) as comparison:
        yield comparison
    add_to_summary(str(comparison))
    for miss in comparison.misses:
        add_to_summary(f"  missed: {miss}")


def test_predicted_startup_errors_match_kafka(comparison: StartupComparison) -> None:
    accepted = [*comparison.compare([*startup_cases(comparison.kafka.release)])]
    assert not comparison.false_alarms
    assert comparison.agreement_rate >= MIN_AGREEMENT, comparison.misses
    if not comparison.kafka.release.is_startable:
        return
    runnable = [case for case in accepted if can_run_locally(case)]
    for case in random.Random(1).sample(runnable, STARTED_SAMPLE_SIZE):
        assert comparison.start(case) == ""
