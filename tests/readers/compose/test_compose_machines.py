"""A Compose file's brokers share one host, unless their addresses suggest several hosts."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")


VOTERS = "1@10.0.1.5:9093,2@10.0.2.5:9093,3@10.0.3.5:9093"
ONE_HOST = {"single-host-deployment", "host-port-conflict", "storage-shared-between-brokers"}


def service(number, advertised, voters=VOTERS):
    return f"""\
  kafka{number}:
    image: apache/kafka:4.1.0
    ports: ["9092:9092", "9093:9093"]
    volumes: ["/srv/kafka:/var/lib/kafka/data"]
    environment:
      KAFKA_NODE_ID: {number}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,SSL://:9094,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: {advertised.replace("#", str(number))}
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_BROKER_RACK: zone-{number}
"""


def audit_services(*services):
    """Return the status of each requirement, and the ids of the rules that have findings."""
    report = audit_files({"compose.yml": "services:\n" + "".join(services)})
    (cluster,) = report.clusters
    statuses = {key: item.status for key, item in report.checklist_of(cluster).items()}
    return statuses, {finding.rule.id for finding in report.findings}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("advertised", "zones"),
    [
        ("PLAINTEXT://10.0.#.5:9092", "met"),
        ("PLAINTEXT://mq#.example.com:9092", "met"),
        ("PLAINTEXT://${HOST_#}:9092", "unknown"),
        ("PLAINTEXT://kafka#:9092,SSL://mq#.example.com:9094", "unknown"),
    ],
)
def test_brokers_that_advertise_different_machines_share_no_host(advertised, zones):
    statuses, rules = audit_services(*(service(number, advertised) for number in (1, 2, 3)))

    assert statuses["zones"] == zones
    assert not rules & ONE_HOST


@pytest.mark.slow
@pytest.mark.parametrize(
    "advertised",
    [
        "PLAINTEXT://kafka#:9092",
        "PLAINTEXT://misspelt#:9092",
        "PLAINTEXT://127.0.0.#:9092",
        "PLAINTEXT://${HOST}:909#",
        "PLAINTEXT://10.0.0.5:909#,SSL://mq#.example.com:9094",
    ],
)
def test_other_brokers_share_one_host(advertised):
    statuses, rules = audit_services(*(service(number, advertised) for number in (1, 2, 3)))

    assert statuses["zones"] == "not-met"
    assert rules >= ONE_HOST


@pytest.mark.parametrize("voters", ["${VOTERS}", "1@kafka1:9093,${OTHERS}", "<voters>"])
def test_placeholder_for_the_voters_leaves_nodes_and_machines_unknown(voters):
    statuses, rules = audit_services(service(1, "PLAINTEXT://kafka#:9092", voters))

    assert (statuses["quorum"], statuses["zones"]) == ("unknown", "unknown")
    assert "rf-exceeds-brokers" not in rules


def test_racks_do_not_prove_zones_if_the_machines_are_unknown():
    services = (service(number, "PLAINTEXT://kafka#:9092", "${VOTERS}") for number in (1, 2, 3))
    statuses, _ = audit_services(*services)

    assert statuses["zones"] == "unknown"


@pytest.mark.parametrize(("third_host", "zones"), [("10.0.3.5", "met"), ("${HOST}", "unknown")])
def test_three_racks_prove_zones_only_on_three_known_machines(third_host, zones):
    statuses, _ = audit_services(
        service(1, "PLAINTEXT://10.0.1.5:9092"),
        service(2, "PLAINTEXT://10.0.2.5:9092"),
        service(3, f"PLAINTEXT://{third_host}:9092"),
    )

    assert statuses["zones"] == zones


def test_placeholder_for_the_host_of_the_only_voter_is_still_one_node():
    statuses, _ = audit_services(service(1, "PLAINTEXT://kafka#:9092", "1@${HOST}:9093"))

    assert (statuses["quorum"], statuses["zones"]) == ("not-met", "not-met")


def test_voters_with_service_names_may_share_a_host_that_has_several_names():
    voters = "1@kafka1:9093,2@kafka2:9093,3@kafka3:9093"
    advertised = "PLAINTEXT://mq#.example.com:9092"

    statuses, _ = audit_services(*(service(number, advertised, voters) for number in (1, 2, 3)))

    assert statuses["zones"] == "unknown"


def test_three_racks_on_two_machines_prove_no_zones():
    voters = "4@10.1.1.9:9093,5@10.1.2.9:9093,6@10.1.3.9:9093"
    addresses = ("10.0.1.5:9092", "10.0.2.5:9092", "10.0.2.5:9192")
    brokers = [
        service(number, f"PLAINTEXT://{address}", voters).replace("broker,controller", "broker")
        for number, address in enumerate(addresses, 1)
    ]
    controllers = [
        service(number, "''", voters)
        .replace("broker,controller", "controller")
        .replace("PLAINTEXT://:9092,SSL://:9094,", "")
        .replace("      KAFKA_ADVERTISED_LISTENERS: ''\n", "")
        .replace(f"zone-{number}", f"zone-{number - 3}")
        for number in (4, 5, 6)
    ]

    statuses, _ = audit_services(*brokers, *controllers)

    assert statuses["zones"] == "unknown"
