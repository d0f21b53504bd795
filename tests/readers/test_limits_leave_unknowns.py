"""A limit or a caught error in a reader leaves unknown what the skipped part may break."""

from pathlib import Path
from textwrap import dedent

import pytest
from directories import Tree
from invocation import audit_files
from ready_clusters import ALL_UNKNOWN, CREATE, DURABILITY_UNKNOWN, example, unmet_requirements

pytestmark = pytest.mark.usefixtures("tree")

COMMANDS_UNKNOWN = {**DURABILITY_UNKNOWN, "acls": "unknown"}
PLAYBOOK = """\
- hosts: localhost
  tasks:
    - include_tasks: prepare.yml
    - kafka_topic: {name: receipts, partitions: 3, replica_factor: 1}
"""


def write_undecodable(path: str, content: str) -> None:
    Path(path).write_bytes(content.encode() + "# end\r\n".encode("utf-16-le"))


def test_instances_beyond_the_limit(tree: Tree) -> None:
    topics = """
        provider "kafka" {
          bootstrap_servers = split(",", aws_msk_cluster.orders.bootstrap_brokers_sasl_iam)
        }
        resource "kafka_topic" "shard" {
          count              = 5001
          name               = "shard-${count.index}"
          partitions         = 3
          replication_factor = count.index == 5000 ? 1 : 3
        }
    """
    tree({**example("msk"), "topics.tf": topics})

    assert unmet_requirements() == DURABILITY_UNKNOWN


@pytest.mark.slow
def test_provisioner_beyond_the_budget(tree: Tree) -> None:
    expensive = "[for a in range(1000) : [for b in range(1000) : [for c in range(100) : c]]]"
    resource = f"""
        resource "terraform_data" "topics" {{
          provisioner "local-exec" {{
            command = "{CREATE} --replication-factor ${{length({expensive})}}"
          }}
        }}
    """
    tree({**example("msk"), "topics.tf": resource})

    assert unmet_requirements() == COMMANDS_UNKNOWN


@pytest.mark.parametrize(("replicas", "expected"), [(1, DURABILITY_UNKNOWN), (3, {})])
def test_last_command_of_a_long_chain(tree: Tree, replicas: int, expected: dict[str, str]) -> None:
    commands = [f"{CREATE}{number} --replication-factor 3" for number in range(120)]
    commands.append(f"{CREATE} --replication-factor {replicas}")
    recipe = " && \\\n\t".join(commands)
    tree({**example("strimzi"), "Makefile": f"topics:\n\t{recipe}\n"})

    assert unmet_requirements() == expected


@pytest.mark.slow
def test_command_beyond_the_limit_of_calls(tree: Tree) -> None:
    numbers = " ".join(map(str, range(900)))
    loop = f"for n in {numbers}; do\nfor m in {numbers}; do {CREATE}-$n-$m; done\ndone\n"
    tree({**example("strimzi"), "topics.sh": loop})

    assert unmet_requirements() == COMMANDS_UNKNOWN


@pytest.mark.parametrize("path", ["prepare.yml", "group_vars/all.yml"])
def test_topic_task_of_a_play_with_an_invalid_file(tree: Tree, path: str) -> None:
    tree({**example("vms"), "topics.yml": PLAYBOOK, "prepare.yml": "[]\n"})
    tree({path: "- name: [\n"})

    assert unmet_requirements() == DURABILITY_UNKNOWN


def test_topic_task_of_an_invalid_playbook(tree: Tree) -> None:
    tree({**example("vms"), "topics.yml": PLAYBOOK + "  vars: [\n"})

    assert unmet_requirements() == COMMANDS_UNKNOWN


def test_undecodable_script_that_edits_the_broker_file(tree: Tree) -> None:
    files = example("vms")
    tree({path: text.replace("authorizer.class.name", "# ") for path, text in files.items()})
    write_undecodable("boot.sh.tpl", "cat acls.txt >> /etc/kafka/server.properties\n")
    machine = """
        resource "aws_instance" "kafka" {
          user_data = templatefile("boot.sh.tpl", {})
        }
    """
    tree({"main.tf": machine})

    assert unmet_requirements() == ALL_UNKNOWN


@pytest.mark.slow
@pytest.mark.parametrize("rest", [" -n a" * 30_000, "\nhelm list" * 11_000], ids=["words", "calls"])
def test_installer_beyond_a_limit(tree: Tree, rest: str) -> None:
    templates = example("strimzi", "bus/templates")
    script = f"helm upgrade --install kafka ./bus --set isr=1{rest}\n"
    chart = "apiVersion: v2\nname: bus\nversion: 1.0.0\n"
    tree({**templates, "bus/Chart.yaml": chart, "install.sh": script})

    assert unmet_requirements() == ALL_UNKNOWN


def test_image_defaults_do_not_replace_an_undecodable_mounted_file(tree: Tree) -> None:
    compose = """
        services:
          bus:
            image: apache/kafka:4.1.0
            volumes: ["./bus.properties:/etc/kafka/docker/server.properties"]
    """
    tree({"compose.yml": dedent(compose)})
    write_undecodable("bus.properties", "node.id=1\nmin.insync.replicas=2\n")

    (cluster,) = audit_files().kafka_clusters

    assert cluster.nodes[0].incomplete_reason


def test_embedded_properties_with_an_invalid_escape(tree: Tree) -> None:
    resource = r"""
        apiVersion: kafka.banzaicloud.io/v1beta1
        kind: KafkaCluster
        metadata: {name: bus}
        spec:
          zkAddresses: ["zk:2181"]
          brokers: [{id: 0}, {id: 1}, {id: 2}]
          readOnlyConfig: |
            default.replication.factor=3
            ssl.truststore.location=C:\users
    """
    tree({"bus.yaml": dedent(resource)})

    assert unmet_requirements()["replication"] == "unknown"
