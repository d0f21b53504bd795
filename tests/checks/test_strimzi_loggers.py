"""A Log4j 2 logger needs a name, from the resource or from Strimzi's defaults."""

import pytest
import yaml
from invocation import Audit
from ready_strimzi import child_resource, resource

from kafkalint.model.kubernetes.strimzi import KRAFT, NODE_POOLS

RULE = ("strimzi-resource-refused",)
TOPICS = "spec.entityOperator.topicOperator"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "component", "keys", "findings", "unknown"),
    [
        ("4.0.0", "spec.kafka", ["logger.net.level"], 1, 0),
        ("4.0.0", "spec.kafka", ["logger.net.level", "logger.net.name"], 0, 0),
        ("4.0.0", "spec.kafka", ["logger.org.apache.level", "logger.org.apache.name"], 1, 0),
        ("4.0.0", "spec.kafka", ["logger.kafka.request.logger.level"], 0, 0),
        ("4.0.0", "spec.kafka", ["logger.root.level", "rootLogger.level"], 0, 0),
        ("4.0.0", "spec.kafka", ["logger.${ID}.name", "logger.net.level"], 0, 0),
        ("3.9.0", "spec.kafka", ["logger.net.level"], 0, 0),
        (None, "spec.kafka", ["logger.net.level"], 0, 1),
        ("3.7.0", TOPICS, ["logger.clients.level"], 0, 0),
        ("3.8.0", TOPICS, ["logger.clients.level"], 0, 1),
        ("3.9.0", TOPICS, ["logger.clients.level"], 1, 0),
        (None, TOPICS, ["logger.top.level"], 1, 0),
    ],
)
def test_logger_of_kafka_resource(
    audit: Audit, version: str | None, component: str, keys: list[str], findings: int, unknown: int
) -> None:
    logging = {"type": "inline", "loggers": dict.fromkeys(keys, "INFO")}
    kafka = resource(
        "Kafka", {f"{component}.logging": logging, "spec.kafka.version": version or ""}
    )
    kafka["apiVersion"] = "kafka.strimzi.io/v1beta2"
    kafka["metadata"]["annotations"] = dict.fromkeys((KRAFT, NODE_POOLS), "enabled")
    if version is None:
        del kafka["spec"]["kafka"]["version"]

    report = audit({"kafka.yaml": yaml.safe_dump(kafka)}, select=RULE)

    assert sum(finding.code == "logger-unnamed" for finding in report.findings) == findings
    assert len(report.undecided) == unknown


@pytest.mark.parametrize(
    ("kind", "named"), [("KafkaConnect", "reflections"), ("KafkaBridge", "healthy")]
)
def test_each_component_has_its_own_defaults(audit: Audit, kind: str, named: str) -> None:
    loggers = {f"logger.{named}.level": "INFO", "logger.authorizer.level": "INFO"}
    spec: dict[str, object] = {
        "bootstrapServers": "events-kafka-bootstrap:9093",
        "logging": {"type": "inline", "loggers": loggers},
    }
    documents = [resource("Kafka"), child_resource(kind, spec)]

    report = audit({"kafka.yaml": yaml.safe_dump_all(documents)}, select=RULE)

    (finding,) = (finding for finding in report.findings if finding.code == "logger-unnamed")
    assert "logger.authorizer" in finding.message
