"""A container is said not to work only if that holds for its tag and its whole command."""

import json

import pytest

ZOOKEEPER = {"KAFKA_ZOOKEEPER_CONNECT": "zk.example.com:2181"}
ADVERTISED = {"KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092"}
ALLOWED = {"ALLOW_PLAINTEXT_LISTENER": "yes"}
BITNAMI_TLS = {"KAFKA_CFG_LISTENERS": "SSL://:9093", **ZOOKEEPER}
CONTROLLER = {"KAFKA_PROCESS_ROLES": "controller", **ADVERTISED}


@pytest.fixture
def problems(audit):
    """Return a function that gives the problem codes of one rule for a Compose service."""

    def run(rule: str, image: str, environment: dict[str, str], **more: object) -> set[str]:
        service = {"image": image, "environment": environment, **more}
        services = {"other": {"image": "apache/kafka:3.9.1"}} if "zookeeper" in image else {}
        compose = f"services: {json.dumps({'kafka': service, **services})}\n"
        findings = audit({"compose.yml": compose}).findings
        return {finding.problem.code for finding in findings if finding.rule.id == rule}

    return run


@pytest.mark.slow
@pytest.mark.parametrize(
    ("repository", "starts", "exits", "environment", "code"),
    [
        ("wurstmeister/kafka", "1.0.0", "1.1.0", ZOOKEEPER | ADVERTISED, "variable-missing"),
        ("wurstmeister/kafka", "${TAG}", "latest", ZOOKEEPER, "variable-missing"),
        ("wurstmeister/kafka", "1.0.1", "latest", ZOOKEEPER, "variable-missing"),
        ("wurstmeister/kafka", "0.10.2.1", "2.11-0.10.2.2", ADVERTISED, "variable-missing"),
        ("confluentinc/cp-kafka", "7.3.0", "7.4.0", CONTROLLER, "controller-advertises"),
        ("bitnami/kafka", "2.3.1", "2.5.0", BITNAMI_TLS | ALLOWED, "store-not-mounted"),
        ("bitnami/kafka", "2.1.1", "2.3.1", BITNAMI_TLS, "plaintext-not-allowed"),
    ],
)
def test_requirement_of_a_script_holds_from_its_release(
    problems, repository, starts, exits, environment, code
):
    assert code not in problems("image-refuses-to-start", f"{repository}:{starts}", environment)
    assert code in problems("image-refuses-to-start", f"{repository}:{exits}", environment)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("image", "target", "exits"),
    [
        ("wurstmeister/kafka:1.0.0", "/opt/kafka/config/server.properties", False),
        ("wurstmeister/kafka:2.11-1.0.2", "/opt/kafka/config/server.properties", True),
        ("wurstmeister/kafka", "/opt/kafka/config/server.properties", True),
        ("wurstmeister/zookeeper", "/opt/zookeeper-3.4.13/conf/zoo.cfg", False),
        ("confluentinc/cp-kafka:7.9.0", "/etc/kafka/log4j.properties", True),
        ("confluentinc/cp-kafka:8.0.0", "/etc/kafka/log4j.properties", False),
        ("confluentinc/cp-kafka:7.9.0", "/etc/kafka/log4j2.yaml", False),
        ("confluentinc/cp-kafka:8.0.0", "/etc/kafka/log4j2.yaml", True),
        ("confluentinc/cp-zookeeper:7.9.0", "/etc/kafka/log4j2.yaml", False),
        ("apache/kafka:3.9.1", "/opt/kafka/config/log4j2.yaml", False),
        ("apache/kafka:4.0.0", "/opt/kafka/config/log4j2.yaml", True),
        ("bitnami/kafka:2.2.1", "/opt/bitnami/kafka/conf/server.properties", False),
        ("bitnami/kafka:2.8.1", "/opt/bitnami/kafka/conf/server.properties", False),
        ("bitnami/kafka:2.8.1", "/opt/bitnami/kafka/config/server.properties", True),
        ("bitnami/kafka:2.3.1", "/opt/bitnami/kafka/config/log4j.properties", True),
        ("bitnami/kafka:2.4.1", "/opt/bitnami/kafka/config/log4j.properties", False),
    ],
)
def test_mounted_file_stops_only_the_tags_that_write_it(problems, image, target, exits):
    codes = problems("image-refuses-to-start", image, ZOOKEEPER, volumes=[f"./file:{target}:ro"])
    assert bool(codes & {"file-not-replaceable", "mount-read-only"}) is exits


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("kafka-broker-api-versions --bootstrap-server localhost:9092", set()),
        ("kafka-broker-api-versions --command-config /a --bootstrap-server=localhost:9092", set()),
        ("kafka-broker-api-versions --bootstrap-server localhost:9099", {"port-closed"}),
        ("kafka-topics --bootstrap-server localhost:9092 --list", {"redirected"}),
        (
            "unset JMX_PORT; kafka-topics --bootstrap-server localhost:9092 || exit 1",
            {"redirected"},
        ),
        ("kafka-topics --bootstrap-server localhost:9092 --list || exit 0", set()),
        ("nc -z localhost 9092 || nc -z localhost 9099", set()),
        ("set -e; nc -z localhost 9099; echo ok", {"port-closed"}),
        (
            "kafka-broker-api-versions --bootstrap-server localhost:9092 && "
            "kafka-topics --list --bootstrap-server localhost:9092",
            {"redirected"},
        ),
    ],
)
def test_health_check_fails_only_with_its_exit_status(problems, command, expected):
    environment = ZOOKEEPER | {
        "KAFKA_LISTENERS": "PLAINTEXT://:9092",
        "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://localhost:29092",
    }
    image = "confluentinc/cp-kafka:7.6.1"
    health = {"test": command}
    assert problems("health-check-always-fails", image, environment, healthcheck=health) == expected


@pytest.mark.parametrize(("host", "impact"), [("{name}", "outage"), ("localhost", "broken")])
def test_localhost_is_broken_only_without_another_address(audit, host, impact):
    services = {}
    for number, name in enumerate(("kafka1", "kafka2"), start=1):
        internal = f"INTERNAL://{host.format(name=name)}:{number}9092"
        environment = ZOOKEEPER | {
            "KAFKA_ADVERTISED_LISTENERS": f"{internal},HOST://localhost:{number}9094",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "INTERNAL:PLAINTEXT,HOST:PLAINTEXT",
            "KAFKA_INTER_BROKER_LISTENER_NAME": "INTERNAL",
        }
        ports = [f"{number}9094:{number}9094"]
        image = "confluentinc/cp-kafka:7.6.1"
        services[name] = {"image": image, "environment": environment, "ports": ports}
    report = audit({"compose.yml": f"services: {json.dumps(services)}\n"})
    findings = [item for item in report.findings if item.rule.id == "advertised-listener-unusable"]
    assert {finding.impact for finding in findings} == {impact}
