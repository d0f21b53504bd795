"""A field of the Kafka resource's template is reported if no node gets it."""

import pytest
import yaml
from invocation import Audit
from ready_strimzi import resource

CLAIM = {"persistentVolumeClaim": {"metadata": {"labels": {"backup": "daily"}}}}


def variables(*names: str, value: str = "1") -> dict[str, object]:
    return {"kafkaContainer": {"env": [{"name": name, "value": value} for name in names]}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "templates", "findings", "unknown"),
    [
        ("4.2.0", [variables("B")], 1, 0),
        ("4.2.0", [variables("A", "B")], 0, 0),
        ("4.2.0", [variables("A", value="2")], 0, 0),
        ("4.2.0", [variables("${NAME}")], 0, 0),
        ("4.2.0", [variables("B"), None], 0, 0),
        ("4.2.0", [variables("B"), CLAIM], 0, 0),
        ("4.2.0", [CLAIM], 0, 0),
        ("4.0.0", [CLAIM], 0, 1),
        ("3.9.0", [CLAIM], 1, 0),
        ("3.9.0", [CLAIM, None], 0, 0),
    ],
)
def test_pools_replace_shared_variable(
    audit: Audit, version: str, templates: list[object], findings: int, unknown: int
) -> None:
    kafka = resource(
        "Kafka", {"spec.kafka.version": version, "spec.kafka.template": variables("A")}
    )
    kafka["apiVersion"] = "kafka.strimzi.io/v1beta2"
    pools = [
        resource("KafkaNodePool", {"metadata.name": f"pool-{number}", "spec.template": template})
        for number, template in enumerate(templates)
    ]

    report = audit(
        {"kafka.yaml": yaml.safe_dump_all([kafka, *pools])},
        select=("strimzi-resource-without-effect",),
    )

    assert (len(report.findings), len(report.undecided)) == (findings, unknown)


def test_pool_in_other_files_may_inherit_the_template(audit: Audit) -> None:
    kafka = resource("Kafka", {"spec.kafka.template": variables("A")})
    pool = resource(
        "KafkaNodePool", {"spec.roles": ["controller"], "spec.template": variables("B")}
    )

    report = audit(
        {"kafka.yaml": yaml.safe_dump_all([kafka, pool])},
        select=("strimzi-resource-without-effect",),
    )

    assert not report.findings
