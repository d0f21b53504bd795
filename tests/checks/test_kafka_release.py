"""A cluster gets one finding about its Kafka release, for the most serious known problem."""

import pytest
import yaml
from invocation import audit_files

from kafkalint.engine.findings import Finding
from kafkalint.fixes.changes import changes

pytestmark = pytest.mark.usefixtures("tree")

RULES = ("kafka-version-unsupported", "kafka-version-vulnerable")


def release_finding(images: list[str], bind: str, is_tiered: bool = False) -> Finding:
    services = {
        f"kafka-{number}": {
            "image": image,
            "ports": [f"{bind}:{number}9092:9092"],
            "environment": {
                "KAFKA_NODE_ID": number,
                "KAFKA_PROCESS_ROLES": "broker,controller",
                "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
                "KAFKA_CONTROLLER_LISTENER_NAMES": "CONTROLLER",
                "KAFKA_LISTENERS": "PLAINTEXT://:9092,CONTROLLER://:9093",
                "KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE": str(is_tiered).lower(),
            },
        }
        for number, image in enumerate(images, 1)
    }
    files = {"compose.yml": yaml.safe_dump({"services": services})}
    (finding,) = audit_files(files, select=RULES).findings
    return finding


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "bind", "is_tiered", "code", "severity", "target"),
    [
        ("4.2.0", "127.0.0.1", False, "vulnerable", "medium", "4.3.2"),
        ("4.2.0", "0.0.0.0", False, "exposed", "high", "4.3.2"),
        ("4.2.0", "0.0.0.0", True, "data-loss-bug", "high", "4.3.2"),
        ("4.2.2", "0.0.0.0", False, "power-loss-bug", "medium", "4.3.2"),
        ("4.2.2", "0.0.0.0", True, "data-loss-bug", "high", "4.3.2"),
        ("4.1.2", "127.0.0.1", False, "end-of-support", "medium", "4.3.2"),
        ("4.3.0", "127.0.0.1", False, "vulnerable", "medium", "4.3.2"),
        ("3.9.1", "127.0.0.1", False, "end-of-support", "medium", "4.3.2"),
        ("3.9.1", "0.0.0.0", False, "exposed", "high", "4.3.2"),
    ],
)
def test_most_serious_problem_is_reported_with_the_nearest_fix(
    release: str, bind: str, is_tiered: bool, code: str, severity: str, target: str
) -> None:
    finding = release_finding([f"apache/kafka:{release}"] * 3, bind, is_tiered)
    assert (finding.code, finding.severity.word) == (code, severity)
    assert finding.fix.startswith(f"Upgrade to Kafka {target}. ")
    assert len(finding.locations) == 3


@pytest.mark.parametrize(
    ("image", "upgraded"),
    [
        ("registry:5000/apache/kafka:4.2.0", ["registry:5000/apache/kafka:4.3.2"]),
        ("confluentinc/cp-kafka:7.5.0", ["confluentinc/cp-kafka:8.4.0"]),
        ("confluentinc/cp-kafka:7.2.0", []),
    ],
)
def test_edit_upgrades_all_nodes(image: str, upgraded: list[str]) -> None:
    finding = release_finding([image] * 3, "127.0.0.1")
    assert [change.new for change in changes(finding)] == upgraded * 3


def test_exposed_vulnerability_is_not_reported_as_mere_end_of_support() -> None:
    finding = release_finding(["apache/kafka:3.9.1"] * 3, "0.0.0.0")
    assert finding.rule.id == "kafka-version-vulnerable"


def test_mixed_releases_get_no_edit_that_could_downgrade_a_node() -> None:
    images = [f"apache/kafka:{tag}" for tag in ("4.4.0", "4.0.0", "3.9.1")]
    finding = release_finding(images, "127.0.0.1")
    assert finding.message.startswith("Kafka 3.9.1 ")
    assert changes(finding) == ()


def test_power_loss_bug_does_not_hide_a_vulnerability_of_another_node() -> None:
    images = [f"apache/kafka:{tag}" for tag in ("4.2.2", "4.2.2", "4.3.1")]
    assert release_finding(images, "127.0.0.1").code == "vulnerable"
