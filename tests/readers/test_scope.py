"""kafkalint does not audit client applications, but other containers can disprove a finding."""

import pytest
from invocation import Audit, audit_files

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
services:
  bus:
    image: confluentinc/cp-kafka:7.6.1
    volumes: ["./records:/var/lib/kafka/data"]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.net:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
"""
CLIENT = "  client:\n    image: {}\n    environment: [KAFKA_BROKERS=localhost:9092]\n"
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus}
spec: {kafka: {listeners: [{name: plain, port: 9092, type: internal, tls: false}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers:
    - {name: client, image: IMAGE, env: [{name: KAFKA_BROKERS, value: "bus-kafka-bootstrap:9999"}]}
"""


def problem_codes(text: str) -> set[str]:
    return {finding.problem.code for finding in audit_files({"deploy.yml": text}).findings}


@pytest.mark.parametrize(
    ("text", "code"),
    [(BROKER + CLIENT.format("IMAGE"), "localhost"), (STRIMZI, "port-without-listener")],
    ids=["compose", "strimzi"],
)
def test_only_known_programs_have_their_addresses_checked(text: str, code: str) -> None:
    assert code in problem_codes(text.replace("IMAGE", "redpandadata/console"))
    assert code not in problem_codes(text.replace("IMAGE", "example/billing"))


def test_job_reads_only_the_variables_in_its_command() -> None:
    job = BROKER + CLIENT.format("example/tools") + "    command: sh -c 'kafka-topics --list {}'\n"
    assert "localhost" in problem_codes(job.format("--bootstrap-server $$KAFKA_BROKERS"))
    assert "localhost" not in problem_codes(job.format("--bootstrap-server bus:9092"))


def test_application_files_are_not_a_cluster(audit: Audit) -> None:
    files = {
        "compose.yml": "services:\n" + CLIENT.format("example/billing"),
        "application.properties": "spring.kafka.bootstrap-servers=a:9092\nspring.kafka.acks=2\n",
        "streams.properties": "application.id=a\nbootstrap.servers=a:1,b:1\nreplication.factor=1\n",
    }
    assert not audit(files).clusters


@pytest.mark.parametrize(
    ("option", "code"),
    [
        ("network_mode: service:bus", "port-not-published"),
        ("command: [chown, '1000', /records]", "host-directory"),
    ],
)
def test_unknown_container_can_rule_out_a_finding(option: str, code: str) -> None:
    services = f"{BROKER}  other:\n    image: busybox\n"
    assert code in problem_codes(services)
    assert code not in problem_codes(f"{services}    {option}\n")
