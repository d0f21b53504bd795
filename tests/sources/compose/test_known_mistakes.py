"""What programs beside the brokers refuse or ignore of their configuration."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.cli import run

CONSOLE = (
    "redpandadata/console:v{}\n    volumes: [./x.yaml:/etc/redpanda/redpanda-console-config.yaml]"
)
BLANK = " \n" * 100
INSIDE = f"kafka:\n  brokers: [kafka:9092]\n{BLANK}  schemaRegistry:\n    enabled: true\n"
UI = "kafbat/kafka-ui:v1.3.0\n    environment:\n      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "
REST = "confluentinc/cp-kafka-rest:7.6.1\n    environment:\n      KAFKA_REST_BOOTSTRAP_SERVERS: "
LOGIN = "\n      KAFKA_REST_CLIENT_SASL_MECHANISM: PLAIN"
MSK = "b-1.orders.a1b2c3.c2.kafka.eu-west-1.amazonaws.com"
AKHQ = "tchiotludo/akhq:0.25.0\n    volumes: [./x.yaml:/app/application.{}]"
EXPORTER = (
    "danielqsj/kafka-exporter:v1.7.0\n    restart: always\n    command: --kafka.server=kafka:9092"
)
DEBEZIUM = (
    "debezium/connect:{}\n    volumes: [./x.yaml:{}]\n    environment:\n"
    "      BOOTSTRAP_SERVERS: kafka:9092\n      CONFIG_STORAGE_TOPIC: a\n"
    "      OFFSET_STORAGE_TOPIC: b\n      KEY_CONVERTER: io.confluent.connect.avro.AvroConverter"
)
REGISTRY = (
    "landoop/schema-registry-ui:0.9.5\n    environment:\n      SCHEMAREGISTRY_URL: http://{}:8081"
)
KAFDROP = "obsidiandynamics/kafdrop:4.0.2\n    volumes: [./x.yaml:/kafka.properties]"
BEAT = "elastic/filebeat:9.2.0\n    volumes: [./x.yaml:/usr/share/filebeat/filebeat.yml]"
OUTPUTS = "output.kafka:\n  hosts: [kafka:9092]\noutput.console:\n  enabled: {}\n"
MONGO = "\n  mongo:\n    image: mongo:8\n    command: {}"
LIST = "akhq:\n  connections:\n    one:\n      connect:\n        - name: connect\n          url: x"


@pytest.mark.parametrize(
    ("service", "file", "complaint"),
    [
        (CONSOLE.format("2.8.0"), INSIDE, ""),
        (CONSOLE.format("3.1.0"), INSIDE, "schemaRegistry belongs at the top level"),
        (CONSOLE.format("3.1.0"), INSIDE.replace("  schema", "schema"), ""),
        (CONSOLE.format("2.8.0"), INSIDE.replace("  schema", "schema"), "belongs under kafka"),
        (CONSOLE.format("3.1.0"), f"kafka:\n{BLANK}", ""),
        (AKHQ.format("yml"), LIST, ""),
        (AKHQ.format("yaml"), LIST, "the program reads /app/application.yml"),
        (AKHQ.format("yml"), LIST.replace("- name: connect\n  ", ""), "connect must be a list"),
        (f"{UI}{MSK}:9092", "", ""),
        (f"{UI}{MSK}:9094", "", f"{MSK}:9094 needs TLS"),
        (f"{UI}kafka.confluent.cloud:9092", "", "needs TLS"),
        (
            f"{UI}{MSK}:9096\n      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SSL",
            "",
            "needs SASL_SSL, but the client uses SSL",
        ),
        (f"{EXPORTER} --sasl.username=x", "", "--sasl.enabled is missing"),
        (f"{EXPORTER} --sasl.username=x --sasl.enabled", "", ""),
        (KAFDROP, "security.protocol=SSL\nsasl.jaas.config=x\n", "is SSL and not SASL_SSL"),
        (KAFDROP, "ssl.key.password=x\n", "security.protocol is not set"),
        (KAFDROP, "security.protocol=SASL_SSL\nsasl.jaas.config=x\n", ""),
        (f"{REST}kafka:9092{LOGIN}", "", "KAFKA_REST_CLIENT_SECURITY_PROTOCOL is not set"),
        (
            f"{REST}kafka:9092{LOGIN}\n      KAFKA_REST_CLIENT_SECURITY_PROTOCOL: SASL_PLAINTEXT",
            "",
            "",
        ),
        (DEBEZIUM.format("2.5", "/kafka/data"), "", "io.confluent.connect.avro.AvroConverter has"),
        (DEBEZIUM.format("2.5", "/kafka/connect/avro"), "", ""),
        (DEBEZIUM.format("1.9", "/kafka/data"), "", ""),
        (BEAT, OUTPUTS.format("true"), "it has two outputs"),
        (BEAT, OUTPUTS.format("false"), ""),
        (DEBEZIUM.format("1.9", "/kafka/data") + MONGO.format("mongod"), "", "a replica set"),
        (DEBEZIUM.format("1.9", "/kafka/data") + MONGO.format("--replSet a"), "", ""),
        (REGISTRY.format("registry"), "", "set PROXY=true"),
        (REGISTRY.format("localhost"), "", ""),
        (REGISTRY.format("registry") + "\n      PROXY: 'true'", "", ""),
    ],
)
def test_mistake_is_named(
    service: str,
    file: str,
    complaint: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    compose = (
        f"services:\n  kafka:\n    image: apache/kafka:4.1.0\n  beside:\n    image: {service}\n"
    )
    write(tmp_path, {"compose.yml": compose, "x.yaml": file})
    run(["check", "--full", "--env", "development", "."])
    text = " ".join(capsys.readouterr().out.split())
    is_named = "related-service-misconfigured" in text or "related-service-refuses" in text
    assert is_named == bool(complaint)
    assert complaint in text
    assert "not read" not in text  # for the time that it takes
