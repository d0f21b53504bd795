"""kafkalint applies its built-in data on images and charts only to versions the data covers."""

import pytest
from invocation import Audit, audit_files

from kafkalint.knowledge import versions

pytestmark = pytest.mark.usefixtures("tree")


@pytest.mark.parametrize(
    ("tag", "is_covered"), [("3.2.0", False), ("7.6.1", True), ("20.0.0", False)]
)
def test_only_a_covered_image_is_said_to_fail(audit: Audit, tag: str, is_covered: bool) -> None:
    files = {"compose.yml": f"services:\n  kafka:\n    image: confluentinc/cp-kafka:{tag}\n"}

    report = audit(files, select=("image-refuses-to-start",))

    assert bool(report.findings) == is_covered
    assert any("no data for" in str(check.reason) for check in report.undecided) != is_covered


@pytest.mark.parametrize("rule", ["helm-values-ignored", "broker-count-below-three"])
@pytest.mark.parametrize(
    ("version", "is_covered"), [("7.0.0", False), ("22.1.0", True), ("90.0.0", False)]
)
def test_chart_data_needs_a_covered_version(
    audit: Audit, rule: str, version: str, is_covered: bool
) -> None:
    values = "{controller: {heapOpts: -Xmx2g}}"
    release = f"{{name: bus, chart: bitnami/kafka, version: {version}, values: [{values}]}}"
    files = {"helmfile.yaml": f"releases:\n  - {release}\n"}

    report = audit(files, select=(rule,))

    assert report.clusters
    assert bool(report.findings) == is_covered


def notices_of(files: dict[str, str]) -> list[str]:
    report = audit_files(files, select=("kafka-version-unsupported",))
    assert not report.incomplete
    return [notice.message for notice in report.notices]


@pytest.mark.parametrize(
    ("image", "programs"),
    [
        ("apache/kafka:9.0.0", ["Kafka 9.0"]),
        ("confluentinc/cp-kafka:12.0.0", ["confluentinc/cp-kafka:12.0.0"]),
        (f"apache/kafka:{versions.NEWEST}.7", []),
    ],
)
def test_version_beyond_the_data_gets_one_notice(image: str, programs: list[str]) -> None:
    compose = f"services:\n  kafka:\n    image: {image}\n"

    notices = notices_of({"a/compose.yml": compose, "b/compose.yml": compose})

    assert [notice.partition(",")[0] for notice in notices] == [
        f"kafkalint has no data for {program}" for program in programs
    ]


def test_operator_beyond_the_data_gets_one_notice() -> None:
    operator = "releases:\n  - {name: op, chart: strimzi/strimzi-kafka-operator, version: 7.0.0}\n"
    resources = (
        "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: orders}\n"
        "spec: {kafka: {listeners: []}}\n---\n"
        "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\n"
        "metadata: {name: events, labels: {strimzi.io/cluster: orders}}\nspec: {}\n"
    )

    (notice,) = notices_of({"helmfile.yaml": operator, "kafka.yaml": resources})

    assert notice.startswith("kafkalint has no data for Strimzi 7.0,")


@pytest.mark.parametrize(
    ("files", "rule"),
    [
        (
            {
                "helmfile.yaml": "releases:\n  - {name: bus, chart: bitnami/kafka, version: 90.0.0,"
                " values: [{numPartitions: 3}]}\n"
            },
            "helm-values-ignored",
        ),
        (
            {
                "helmfile.yaml": "releases:\n"
                "  - {name: op, chart: strimzi/strimzi-kafka-operator, version: 7.0.0}\n",
                "kafka.yaml": "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\n"
                "metadata: {name: orders}\nspec: {kafka: {listeners: []}}\n",
            },
            "strimzi-api-removed",
        ),
    ],
)
def test_removal_holds_beyond_the_data(audit: Audit, files: dict[str, str], rule: str) -> None:
    assert audit(files, select=(rule,)).findings
