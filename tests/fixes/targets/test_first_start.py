"""`fix --new` prints all manual steps for starting a new cluster, in the order to run them."""

import re
from pathlib import Path

import broker_attempts
import msk_attempts
import pytest
from directories import Tree
from transcripts import output_of

pytestmark = pytest.mark.slow


SCRIPT = Path("create-certificates.sh")
COMPOSE = """\
services:
  bus1:
    image: apache/kafka:4.4.0
    ports: ["19094:9094"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_LISTENERS: PEERS://:9092,QUORUM://:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PEERS://bus1:9092,HOST://localhost:19094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PEERS:PLAINTEXT,QUORUM:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: PEERS
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
PROPERTIES = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@bus1.example.net:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://bus1.example.net:9092,CONTROLLER://bus1.example.net:9093
log.dirs=/srv/kafka
"""
COMPOSE_STEPS = [
    "sh create-certificates.sh",
    "docker compose up -d",
    "--create --topic first-topic",
    "User:CN=kafka-exporter",
    "kafkalint live --bootstrap localhost:19094",
]


def steps_of_fix() -> str:
    """Return the output of the run that secures the cluster; Compose needs a second one."""
    output = output_of("fix --new --write")
    if broker_attempts.SECURITY in output:
        output = output_of(f"fix --new --write --select {broker_attempts.SECURITY}")
    return " ".join(output.replace("\\\n", "").split())


def assert_in_order(steps: str, texts: list[str]) -> None:
    assert [text for text in texts if text not in steps] == []
    assert sorted(texts, key=steps.index) == texts


def add_brokers(*, own_directories: bool) -> None:
    """Copy the Compose service bus1 to bus2 and bus3, as `fix --new` tells the user to do."""
    text = Path("compose.yml").read_text()
    first = text[text.index("  bus1:") : text.index("  kafka-exporter:")]
    services = first
    for number in (2, 3):
        copy = first.replace("bus1", f"bus{number}").replace("19094", f"{number}9094")
        copy = copy.replace("NODE_ID: 1", f"NODE_ID: {number}").replace(f"@bus{number}", "@bus1")
        services += copy if own_directories else copy.replace(f"tls/bus{number}", "tls/bus1")
    text = text.replace(first, services) + "  bus2-data:\n  bus3-data:\n"
    voters = "1@bus1:9093,2@bus2:9093,3@bus3:9093"
    Path("compose.yml").write_text(text.replace("1@bus1:9093", voters))


def test_preparation_precedes_the_start_and_the_audit_is_last(tree: Tree) -> None:
    tree({"compose.yml": COMPOSE})

    steps = steps_of_fix()

    assert_in_order(steps, COMPOSE_STEPS)
    assert "--command-config tls/bus1/host.properties --against compose.yml" in steps


@pytest.mark.parametrize(
    ("own_directories", "call"),
    [
        (True, "tls/bus3 kafka-node DNS:bus3,DNS:localhost,IP:127.0.0.1\n"),
        (False, "tls/bus1 kafka-node DNS:bus1,DNS:localhost,IP:127.0.0.1,DNS:bus2,DNS:bus3\n"),
    ],
)
def test_second_run_gives_added_brokers_certificates(
    tree: Tree, own_directories: bool, call: str
) -> None:
    tree({"compose.yml": COMPOSE})
    steps_of_fix()
    add_brokers(own_directories=own_directories)
    SCRIPT.write_text(SCRIPT.read_text().rstrip())  # as some editors save it

    steps = steps_of_fix()

    script = SCRIPT.read_text()
    assert f"\nissue_certificate {call}" in script
    assert_in_order(steps, COMPOSE_STEPS)
    steps_of_fix()
    assert SCRIPT.read_text() == script


def test_deployment_waits_for_the_run_with_all_nodes(tree: Tree) -> None:
    tree({"bus1.properties": PROPERTIES})
    deployment = ["--add-scram", "deploy the cluster", "first-topic", "exporter's SCRAM user"]
    deployment += ["systemctl enable --now kafka-exporter"]

    first_steps = steps_of_fix()
    voters = "voters=3@bus3.example.net:9093,2@bus2.example.net:9093,1@"
    first = Path("bus1.properties").read_text().replace("voters=1@", voters)
    for number in (1, 2, 3):
        text = first.replace("//bus1", f"//bus{number}").replace("node.id=1", f"node.id={number}")
        Path(f"bus{number}.properties").write_text(text)
    second_steps = steps_of_fix()

    assert "Do not deploy bus1.properties yet" in first_steps
    assert [text for text in deployment if text in first_steps] == []
    assert "issue_certificate tls/bus2 kafka-node DNS:bus2.example.net" in SCRIPT.read_text()
    assert "cp tls/secrets.properties tls/bus2" in SCRIPT.read_text()
    assert_in_order(second_steps, [f"sh {SCRIPT}", *deployment])
    assert "<admin-properties>" not in second_steps


def test_what_does_not_work_is_fixed_before_the_start(tree: Tree) -> None:
    tree({"compose.yml": broker_attempts.ATTEMPTS["confluent"]["compose.yml"]})
    tree({"kafka.env": broker_attempts.ATTEMPTS["confluent"]["kafka.env"]})
    compose = Path("compose.yml")
    compose.write_text(compose.read_text().replace("cp-kafka:7.9.2", "cp-kafka:latest"))

    assert_in_order(steps_of_fix(), ["1. First", "latest-without-zookeeper", "up -d"])


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("://localhost:19094", "://bus1:9094", "--connect-to bus1:9094=localhost:19094"),
        ("    environment:", "    environment:\n      JMX_PORT: 9999", "-e JMX_PORT= bus1"),
        ("    ports:", "    profiles: [bus]\n    ports:", "docker compose --profile bus up -d"),
    ],
)
def test_commands_fit_the_service(tree: Tree, old: str, new: str, expected: str) -> None:
    tree({"compose.yml": COMPOSE.replace(old, new)})

    assert expected in steps_of_fix()


def test_cluster_without_a_published_listener_is_not_audited_from_the_host(tree: Tree) -> None:
    unpublished = COMPOSE.replace('    ports: ["19094:9094"]\n', "")
    tree({"compose.yml": unpublished.replace("localhost:19094", "bus1:9094")})

    assert "kafkalint live" not in steps_of_fix()


def test_first_acls_on_msk_without_iam_begin_by_enabling_it(tree: Tree) -> None:
    scram = "  client_authentication {\n    sasl { scram = true }\n  }\n"
    tree({"main.tf": msk_attempts.cluster(scram)})
    steps_of_fix()
    main = Path("main.tf")
    main.write_text(re.sub(r"iam += true", "iam = false", main.read_text()))

    steps = steps_of_fix()

    assert_in_order(steps, ["Set iam = true", "deploy the", "> iam.properties", "BROKER:9098"])


def test_second_run_keeps_the_script_of_each_cluster(tree: Tree) -> None:
    tree({"compose.yml": COMPOSE, "compose.tram.yml": COMPOSE.replace("bus1", "tram1")})
    steps_of_fix()
    scripts = {path: path.read_text() for path in Path().glob("*.sh")}

    steps_of_fix()

    assert len(scripts) == 2
    assert {path: path.read_text() for path in scripts} == scripts
