"""An input that kafkalint cannot read hides only the findings that the input could change."""

import pytest
import yaml
from invocation import Audit

from kafkalint.engine.report import Report

BROKER = "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\nnum.io.threads=many\n"
VARIABLES = {
    "KAFKA_ZOOKEEPER_CONNECT": "zk.example.com:2181",
    "KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092",
    "KAFKA_NUM_IO_THREADS": "many",
}
KAFKA = {"image": "confluentinc/cp-kafka:7.6.1", "environment": VARIABLES}


def compose(others: dict[str, object] | None = None, **options: object) -> dict[str, str]:
    return {"compose.yml": yaml.dump({"services": {"kafka": KAFKA | options, **(others or {})}})}


def with_script(script: str) -> dict[str, str]:
    return {"config/server.properties": BROKER, "bin/run.sh": script}


def rule_ids(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        (compose(command="/srv/launch.sh"), "/srv/launch.sh"),
        (compose(command="sh -c '. /srv/vars; /etc/confluent/docker/run'"), "/srv/vars"),
        (compose() | {".env": "COMPOSE_FILE=compose.yml:site.yml"}, "COMPOSE_FILE"),
        (with_script('F=/etc/server.properties\nsed -i "s/many/8/" "$F"'), "bin/run.sh"),
        (with_script("cat extra >> config/server.properties"), "bin/run.sh"),
        ({"server.properties": BROKER + "${EXTRA}\n"}, "line 5"),
        ({"testdata/server.properties": BROKER}, "fixture"),
    ],
)
def test_overridable_value_is_not_broken(audit: Audit, files: dict[str, str], reason: str) -> None:
    report = audit(files)
    assert "invalid-value" not in rule_ids(report)
    assert any(
        reason in str(item.reason) for item in report.undecided if item.rule.id == "invalid-value"
    )


@pytest.mark.parametrize(
    "files",
    [
        compose(),
        compose() | {".env": "COMPOSE_FILE=compose.yml:site.yml", "site.yml": "# Overrides\n"},
        with_script("kafka-server-start.sh config/server.properties > kafka.log"),
        with_script("cp server.properties server.properties.2; echo >> server.properties.2"),
        {"server.properties": "${EXTRA}\n" + BROKER},
        {"server.properties": BROKER + "listener.name.${NAME}.ssl.client.auth=none\n"},
    ],
)
def test_final_value_is_broken(audit: Audit, files: dict[str, str]) -> None:
    assert "invalid-value" in rule_ids(audit(files))


def test_client_fixture_is_only_audited_by_name(audit: Audit) -> None:
    path = "src/test/resources/worker.properties"
    files = {path: "bootstrap.servers=kafka:9092\nsecurity.protocol=SSL\n"}
    assert not audit(files).clusters
    assert audit(files, paths=[path]).findings


def test_compose_file_is_interpolated_and_defines_the_unit(audit: Audit) -> None:
    files = {
        ".env": "ENV=prod\nCOMPOSE_FILE=base.yml\nCOMPOSE_FILE=${COMPOSE_FILE}:parts/kafka.yml\n",
        "base.yml": "networks: {backend: {}}\n",
        "parts/kafka.yml": compose()["compose.yml"],
    }
    (cluster,) = audit(files).clusters
    assert cluster.unit.files == ("base.yml", "parts/kafka.yml", ".env")
    assert cluster.unit.environment == "prod"


def test_job_with_the_variables_of_a_broker_is_no_node(audit: Audit) -> None:
    job = KAFKA | {"command": "/opt/vendor/kafka/bin/kafka-topics.sh --list"}
    (cluster,) = audit(compose({"topics": job})).clusters
    assert [node.name for node in cluster.nodes] == ["kafka"]


@pytest.mark.parametrize(("receiver", "is_missing"), [("kafkametrics", False), ("otlp", True)])
def test_exporter_in_a_collector(audit: Audit, receiver: str, is_missing: bool) -> None:
    agent = {"image": "otel/opentelemetry-collector-contrib", "volumes": ["./otel.yml:/otel.yml"]}
    files = compose({"agent": agent}) | {"otel.yml": f"receivers:\n  {receiver}: {{}}\n"}
    assert ("no-metrics-pipeline" in rule_ids(audit(files))) is is_missing


@pytest.mark.parametrize(("target", "is_lost"), [("/srv/config", True), ("/srv", False)])
def test_unknown_log_directory_is_not_in_a_configuration_mount(
    audit: Audit, target: str, is_lost: bool
) -> None:
    files = compose(image="shop/kafka:1", volumes=[f"/host:{target}"])
    assert ("data-not-persistent" in rule_ids(audit(files))) is is_lost


def test_configuration_from_the_host_may_set_anything(audit: Audit) -> None:
    files = compose(image="apache/kafka:3.9.1", volumes=["${SITE}/conf:/mnt/shared/config"])
    assert "/mnt/shared/config" in str(audit(files).clusters[0].nodes[0].incomplete_reason)


def test_plaintext_does_not_depend_on_the_version(audit: Audit) -> None:
    command = (
        "kafka-server-start.sh config/server.properties "
        "--override zookeeper.connect=zk:2181 --override listeners=PLAINTEXT://:9092"
    )
    files = compose(image="shop/broker:1", environment={}, command=command)
    assert "client-listener-plaintext" in rule_ids(audit(files))


@pytest.mark.parametrize(("image", "count"), [("nginx:1", 0), ("apache/kafka:4.1.0", 1)])
def test_env_file_on_the_host_is_only_reported_for_kafka(
    audit: Audit, image: str, count: int
) -> None:
    files = compose({"edge": {"image": image, "env_file": "/srv/edge.env"}})
    assert [notice.path for notice in audit(files).notices] == ["/srv/edge.env"] * count


@pytest.mark.parametrize(
    ("image", "is_missing"), [("${IMAGE}", False), ("apache/kafka:${V}", True)]
)
def test_unresolved_image_may_expose_metrics(audit: Audit, image: str, is_missing: bool) -> None:
    assert ("no-metrics-pipeline" in rule_ids(audit(compose(image=image)))) is is_missing
