"""A cluster that its clients can use is not said to be broken."""

import json

import pytest

ZOOKEEPER = {
    "image": "confluentinc/cp-zookeeper:7.4.3",
    "environment": {"ZOOKEEPER_CLIENT_PORT": "2181"},
}
ENVIRONMENT = {
    "KAFKA_ZOOKEEPER_CONNECT": "zk:2181",
    "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
    "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": "1",
}


@pytest.fixture
def is_broken(audit):
    """Return a function that tells whether the findings of a rule call a Compose broker broken."""

    def run(rule: str, environment: dict[str, str], **options: object) -> bool:
        service = {"image": "confluentinc/cp-kafka:7.4.3", "environment": ENVIRONMENT | environment}
        compose = f"services: {json.dumps({'kafka': service | options, 'zk': ZOOKEEPER})}\n"
        findings = audit({"prod/compose.yml": compose}).findings
        impacts = {finding.impact for finding in findings if finding.rule.id == rule}
        assert impacts
        return "broken" in impacts

    return run


@pytest.mark.parametrize("creates_topics", [True, False])
@pytest.mark.parametrize(
    ("rule", "environment"),
    [
        ("rf-exceeds-brokers", {"KAFKA_DEFAULT_REPLICATION_FACTOR": "3"}),
        (
            "min-isr-blocks-writes",
            {
                "KAFKA_MIN_INSYNC_REPLICAS": "2",
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": "3",
            },
        ),
    ],
)
def test_unusable_defaults_break_only_brokers_that_create_topics(
    is_broken, rule, environment, creates_topics
):
    creation = {"KAFKA_AUTO_CREATE_TOPICS_ENABLE": str(creates_topics).lower()}

    assert is_broken(rule, environment | creation) is creates_topics


@pytest.mark.parametrize("ports", [["9095:9095"], []], ids=["published", "unpublished"])
def test_listener_that_is_not_advertised_is_broken_if_it_is_published(is_broken, ports):
    environment = {
        "KAFKA_LISTENERS": "PLAINTEXT://:9092,EXTERNAL://:9095",
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT",
    }

    assert is_broken("advertised-listener-unusable", environment, ports=ports) is bool(ports)
