"""Following the suggested commands takes a VM, MSK or Compose deployment toward READY."""

import json
import re
import shlex
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
import yaml
from directories import write
from transcripts import output_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]

NEXT_COMMAND = re.compile(r"^\S.*[:?]\n?  +kafkalint (?P<arguments>.*)$", re.M)
MAX_COMMANDS = 8
NODES = (1, 2, 3)
ENSEMBLE = ",".join(f"kafka-{node}.example.com:2181" for node in NODES)

BROKER = """\
broker.id={node}
zookeeper.connect={ensemble}
listeners=PLAINTEXT://:9092
advertised.listeners=PLAINTEXT://kafka-{node}.example.com:9092
log.dirs=/var/lib/kafka
default.replication.factor=2
"""
ZOOKEEPER = """\
dataDir=/var/lib/zookeeper
clientPort=2181
tickTime=2000
initLimit=10
syncLimit=5
server.1=kafka-1.example.com:2888:3888
server.2=kafka-2.example.com:2888:3888
server.3=kafka-3.example.com:2888:3888
"""
MSK = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3

  broker_node_group_info {
    instance_type   = "kafka.m5.large"
    client_subnets  = ["subnet-0a1", "subnet-0b2", "subnet-0c3"]
    security_groups = ["sg-0d4"]
  }
}
"""
ZOOKEEPER_SERVICE = """\
services:
  zookeeper:
    image: confluentinc/cp-zookeeper:7.9.0
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
"""
BROKER_SERVICE = """\
  kafka-{node}:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      KAFKA_BROKER_ID: {node}
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-{node}:9092
"""

type Supply = Callable[[str], None]
"""A callback that acts as the user: it makes the edits listed under "What you must supply"."""


def follow_suggestions(arguments: str, supply: Supply) -> list[str]:
    """Run a command and, repeatedly, the next one that it suggests; return all that ran."""
    followed = []
    for _ in range(MAX_COMMANDS):
        followed.append(arguments)
        output = output_of(arguments)
        if "--write" in shlex.split(arguments):
            supply(output)
        offered = [match["arguments"] for match in NEXT_COMMAND.finditer(output)]
        offered = [command for command in offered if "--env development" not in command]
        # It is no step towards readiness.
        offered = [command for command in offered if not command.startswith("upgrade ")]
        if not offered or arguments.startswith("explain "):
            return followed
        arguments = offered[0]
    raise AssertionError(f"the commands go round in a circle: {followed}")


def statuses() -> Mapping[str, str]:
    (cluster,) = json.loads(output_of("check infra --format json"))["clusters"]
    return {row["id"]: row["status"] for row in cluster["requirements"]}


def verdict_line() -> str:
    return output_of("check infra --require-ready").splitlines()[-1]


def test_vms_are_ready_once_their_zones_are_supplied() -> None:
    for node in NODES:
        broker = BROKER.format(node=node, ensemble=ENSEMBLE)
        files = {"server.properties": broker, "zookeeper.properties": ZOOKEEPER}
        write(Path(f"infra/kafka-{node}"), files)

    def supply_zones(output: str) -> None:
        if "set broker.rack on each to its zone" not in " ".join(output.split()):
            return
        for node in NODES:
            with Path(f"infra/kafka-{node}/server.properties").open("a") as file:
                file.write(f"broker.rack=zone-{node}\n")

    followed = follow_suggestions("check infra", supply_zones)

    assert followed[:4] == [
        "check infra",
        "fix --new infra",
        "fix --new --write infra",
        "check infra",
    ]
    assert verdict_line() == "READY: 9 of 9 requirements met"


def test_msk_is_ready_once_its_variables_are_supplied() -> None:
    write(Path("infra"), {"main.tf": MSK})

    def supply_variables(output: str) -> None:
        names = set(re.findall(r"\bmsk_\w+_(?:arn|group|topic)\b", output))
        assert len(names) == 3
        values = "".join(f'{name} = "orders"\n' for name in sorted(names))
        write(Path("infra"), {"terraform.tfvars": values})

    followed = follow_suggestions("check infra", supply_variables)

    assert followed[-1] == "check infra"
    assert verdict_line() == "READY: 9 of 9 requirements met"


def test_compose_lacks_only_zones_once_its_ensemble_is_supplied() -> None:
    brokers = "".join(BROKER_SERVICE.format(node=node) for node in NODES)
    write(Path("infra"), {"compose.yml": ZOOKEEPER_SERVICE + brokers})

    def supply_ensemble(output: str) -> None:
        if "ZooKeeper servers: add 2 more" not in output:
            return
        path = Path("infra/compose.yml")
        project = yaml.safe_load(path.read_text())
        services = project["services"]
        image = services.pop("zookeeper")["image"]
        servers = ";".join(f"zookeeper-{node}:2888:3888" for node in NODES)
        clients = ",".join(f"zookeeper-{node}:2181" for node in NODES)
        for node in NODES:
            variables = {"SERVER_ID": node, "SERVERS": servers, "CLIENT_PORT": 2181}
            environment = {f"ZOOKEEPER_{name}": value for name, value in variables.items()}
            services[f"zookeeper-{node}"] = {"image": image, "environment": environment}
            services[f"kafka-{node}"]["environment"]["KAFKA_ZOOKEEPER_CONNECT"] = clients
        path.write_text(yaml.safe_dump(project))

    def supply(output: str) -> None:
        supply_ensemble(output)
        if command := re.search(r"kafkalint (fix --new infra --select .*)", output):
            output_of(f"{command[1]} --write")

    followed = follow_suggestions("check infra", supply)

    assert followed[-1] == "explain zones infra"
    assert "Amazon MSK" in output_of(followed[-1])
    assert [name for name, status in statuses().items() if status != "met"] == ["zones"]
    development = output_of("check infra --env development")
    assert development.splitlines()[-1].startswith("CHECKED ONLY FOR DEVELOPMENT")
