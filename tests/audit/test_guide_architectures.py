"""kafkalint reports the expected requirement statuses for each architecture in the Korean guide.

The guide is "Kafka 클러스터 구성 가이드", the source of the requirements (see README.md).
"""

import pytest
import yaml
from directories import Tree
from invocation import Cli, run_cli
from ready_clusters import example

type Files = dict[str, str]

NODES = (1, 2, 3)
ENSEMBLE = "10.0.1.10:2181,10.0.2.10:2181,10.0.3.10:2181"
MARKS = {"met": "✓", "not-met": "✗", "unknown": "?"}

MSK = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }
}
"""
IAM = "  client_authentication {\n    sasl { iam = true }\n  }\n}\n"
CONFLUENT_CLOUD = """\
resource "confluent_kafka_cluster" "orders" {
  display_name = "orders"
  availability = "MULTI_ZONE"
  standard {}
}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
"""


def broker(number: int, host: str, zookeeper: str) -> dict[str, object]:
    environment = {
        "KAFKA_BROKER_ID": number,
        "KAFKA_ZOOKEEPER_CONNECT": zookeeper,
        "KAFKA_ADVERTISED_LISTENERS": f"PLAINTEXT://{host}:9092",
    }
    return {"image": "confluentinc/cp-kafka:7.9.0", "environment": environment}


def one_project(is_swarm: bool = False) -> Files:
    services: dict[str, object] = {"zookeeper": {"image": "zookeeper:3.9"}}
    for number in NODES:
        service = broker(number, f"broker-{number}", "zookeeper:2181")
        if is_swarm:
            service["deploy"] = {"placement": {"constraints": [f"node.hostname == s{number}"]}}
        services[f"broker-{number}"] = service
    return {"docker-compose.yml": yaml.safe_dump({"services": services})}


def project_on_each_server() -> Files:
    files = {}
    for number in NODES:
        service = broker(number, f"10.0.{number}.10", ENSEMBLE) | {"ports": ["9092:9092"]}
        project = {"services": {"kafka": service}}
        files[f"server-{number}/docker-compose.yml"] = yaml.safe_dump(project)
    return files


def vms_in_three_zones() -> Files:
    return {
        f"broker-{number}/server.properties": (
            f"broker.id={number}\nbroker.rack=az-{number}\nzookeeper.connect={ENSEMBLE}\n"
            f"listeners=PLAINTEXT://10.0.{number}.10:9092\nlog.dirs=/var/lib/kafka\n"
            "default.replication.factor=2\nmin.insync.replicas=1\n"
        )
        for number in NODES
    }


def secured_vms_with_two_replicas() -> Files:
    return {
        path: text.replace("factor=3", "factor=2").replace("insync.replicas=2", "insync.replicas=1")
        for path, text in example("vms").items()
    }


def marks_and_status(*options: str) -> tuple[str, int]:
    """Run a check, and return a mark (✓, ✗ or ?) for each requirement, and the exit status.

    The marks are in three groups: quorum, zones, replication and min-isr; the three security
    requirements; storage and monitoring.
    """
    result = run_cli("check", "--format=json", *options)
    (cluster,) = result.json["clusters"]
    marks = "".join(MARKS[row["status"]] for row in cluster["requirements"])
    return f"{marks[:4]} {marks[4:7]} {marks[7:]}", result.status


ARCHITECTURES = {
    "2-confluent-cloud": ({"main.tf": CONFLUENT_CLOUD}, ("✓✓✓✓ ✓✓✓ ✓?", 0), ("✓✓✓✓ ✓✓✓ ✓?", 0)),
    "3-compose": (one_project(), ("✗✗✗✗ ✗✗✗ ✗✗", 1), ("✗✗✗✗ ✗✗✗ ✗✗", 1)),
    "3-compose-on-each-server": (project_on_each_server(), ("✓✗✗✗ ✗✗✗ ✗✗", 1), ("✓✗✗✗ ✗✗✗ ✗✗", 1)),
    "3-swarm": (one_project(is_swarm=True), ("✗✗✗✗ ✗✗✗ ✗✗", 1), ("✗✗✗✗ ✗✗✗ ✗✗", 1)),
    "3-kubernetes": ({"kafka.yaml": STRIMZI}, ("✓✗✗✗ ✗✗✗ ✓✗", 1), ("✓✗✗✗ ✗✗✗ ✓✗", 1)),
    "4-vms": (vms_in_three_zones(), ("✓✓✓✗ ✗✗✗ ✓?", 1), ("✓✓✓✓ ✗✗✗ ✓?", 1)),
    "4-vms-with-6": (secured_vms_with_two_replicas(), ("✓✓✓✗ ✓✓✓ ✓✓", 1), ("✓✓✓✓ ✓✓✓ ✓✓", 0)),
    "5-msk": ({"main.tf": MSK}, ("✓✓✓✓ ✓✗✗ ✓?", 1), ("✓✓✓✓ ✓✗✗ ✓?", 1)),
    "5-msk-with-iam": (
        {"main.tf": MSK.removesuffix("}\n") + IAM},
        ("✓✓✓✓ ✓✓✓ ✓?", 1),
        ("✓✓✓✓ ✓✓✓ ✓?", 0),
    ),
}
"""Each architecture's files, its result by default, and its result with `--select=guide`.

A key starts with a section number of the Korean guide. A result is (✓✗? marks, exit status).
"""


@pytest.mark.slow
@pytest.mark.parametrize("name", ARCHITECTURES)
def test_result_by_default_and_for_exactly_the_guide(name: str, tree: Tree) -> None:
    files, by_default, by_guide = ARCHITECTURES[name]
    tree(files)
    assert marks_and_status() == by_default

    tree({".kafkalint.yaml": "min-isr: 1"})
    assert marks_and_status("--select=guide") == by_guide


def test_lower_threshold_alone_makes_two_replicas_ready(tree: Tree, cli: Cli) -> None:
    tree({**secured_vms_with_two_replicas(), ".kafkalint.yaml": "min-isr: 1"})

    assert cli("check", "--require-ready").status == 0


def test_compose_suits_development(cli: Cli) -> None:
    assert cli("check", "--env=development", files=one_project()).status == 0


@pytest.mark.parametrize(
    ("files", "severity"),
    [(project_on_each_server(), "medium"), (one_project(is_swarm=True), "low")],
)
def test_compose_on_each_server_is_worse_than_swarm(
    cli: Cli, files: Files, severity: str, tree: Tree
) -> None:
    tree(files)

    (finding,) = cli("check", "--format=json", "--select=platform-not-recommended").json["findings"]
    assert finding["severity"] == severity
