"""What commands pass to a deployment: its hints, its edits and the exit status."""

import re
from pathlib import Path

import pytest
from deployed_examples import APPLY, BUS, CHART, INSTALL, STACK
from directories import Tree, commit
from invocation import Cli

pytestmark = pytest.mark.slow

PLAYBOOK = {
    "hosts.ini": "[kafka]\nk1 id=1\nk2 id=2\nk3 id=3\n",
    "group_vars/all.yml": "copies: 3\n",
    "site.yml": """\
- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
""",
    "templates/server.properties.j2": """\
process.roles=broker,controller
node.id={{ id }}
controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{{ inventory_hostname }}:9092,CONTROLLER://{{ inventory_hostname }}:9093
log.dirs=/var/lib/kafka
default.replication.factor={{ copies }}
""",
}
TEMPLATE = {
    "bus.yaml": """\
Parameters:
  Copies: {Type: Number, Default: 3}
Resources:
  Settings:
    Type: AWS::MSK::Configuration
    Properties:
      Name: bus
      ServerProperties: !Sub default.replication.factor=${Copies}
  Bus:
    Type: AWS::MSK::Cluster
    Properties:
      ClusterName: bus
      KafkaVersion: 3.9.x
      NumberOfBrokerNodes: 3
      BrokerNodeGroupInfo: {InstanceType: kafka.m5.large, ClientSubnets: [a, b, c]}
      ConfigurationInfo: {Arn: !Ref Settings, Revision: 1}
"""
}
HELMFILE = {**CHART, "helmfile.yaml": f"releases:\n  - {{name: bus, chart: ./{BUS}}}\n"}
RUN = "ansible-playbook -i hosts.ini site.yml"
DEPLOY = "aws cloudformation deploy --stack-name bus --template-file bus.yaml"


def replication(cli: Cli) -> dict[str, str]:
    (cluster,) = cli("check", "--format", "json").json["clusters"]
    return next(row for row in cluster["requirements"] if row["id"] == "replication")


@pytest.mark.parametrize(
    ("files", "command"),
    [
        (PLAYBOOK, f"{RUN} -e copies=1"),
        (PLAYBOOK, "./play.sh -e owner=a -e copies=1"),
        (PLAYBOOK, f'{RUN} --extra-vars "owner=a copies=$N"'),
        (PLAYBOOK, f"""{RUN} -e '{{"copies": 1}}'"""),
        (PLAYBOOK | {"extra/small.yml": "copies: 1\n"}, f"{RUN} -e @extra/small.yml"),
        (PLAYBOOK, f'{RUN} "$@"'),
        (TEMPLATE, f"{DEPLOY} --parameter-overrides Owner=a Copies=1"),
        (
            TEMPLATE,
            "aws cloudformation create-stack --parameters ParameterKey=Copies,ParameterValue=1",
        ),
        (TEMPLATE, f"{DEPLOY} --parameter-overrides $(cat parameters)"),
        (HELMFILE, "helmfile apply --set copies=1"),
    ],
)
def test_unknown_names_the_command(tree: Tree, cli: Cli, files: dict, command: str) -> None:
    tree({**files, "up.sh": f"#!/bin/sh\n{command}\n"})

    row = replication(cli)

    assert row["status"] == "unknown"
    assert "up.sh:2" in row["evidence"]


@pytest.mark.parametrize(
    ("files", "command"),
    [
        (PLAYBOOK, f'{RUN} -e copies=3 -e version="$V" -e @vault.yml --limit "$HOSTS"'),
        (PLAYBOOK, "docker run -e copies=1 web"),
        (PLAYBOOK, f"{RUN} --check -e copies=1"),
        (PLAYBOOK, "ansible-playbook -i hosts.ini web.yml -e copies=1"),
        (PLAYBOOK, "ansible-playbook -i dev.ini site.yml -e copies=1"),
        (TEMPLATE, f'{DEPLOY} --region "$REGION" --parameter-overrides Copies=3 Owner="$USER"'),
        (HELMFILE, 'helmfile diff --set copies=1; helmfile apply --set image.tag="$TAG"'),
    ],
)
def test_harmless_command_changes_nothing(tree: Tree, cli: Cli, files: dict, command: str) -> None:
    tree({**files, "up.sh": command})

    assert replication(cli)["status"] == "met"


@pytest.mark.parametrize(
    ("files", "command"),
    [
        (CHART, f'{INSTALL} "$@"'),
        (STACK, f'{APPLY} "$@"'),
        (PLAYBOOK, f'{RUN} "$@"'),
        (PLAYBOOK, f"{RUN} -e copies=$N"),
        (TEMPLATE, f"{DEPLOY} --parameter-overrides Copies=$N"),
    ],
)
def test_pasted_hint_decides(tree: Tree, cli: Cli, files: dict, command: str) -> None:
    tree({**files, "up.sh": command})
    report = " ".join(cli("check").stdout.split())
    entry = re.findall(r"`(clusters: [^`]+)`", report)[0]

    tree({".kafkalint.yaml": entry.replace("VALUE", "3")})

    assert replication(cli)["status"] == "met"


@pytest.mark.parametrize(
    ("files", "command"), [(CHART, f"{INSTALL} --set"), (STACK, f"{APPLY} -var")]
)
def test_literal_is_compared_and_fixed(tree: Tree, cli: Cli, files: dict, command: str) -> None:
    script = f"{command} password=hunter2-Xq9 {command.split()[-1]} copies=3\n"
    tree({**files, "up.sh": script})
    commit()
    tree({"up.sh": script.replace("=3", "=1")})

    result = cli("check", "--since", "HEAD", "--full")
    assert result.status == 1
    assert "up.sh:1" in result.stdout
    assert "hunter2" not in result.stdout

    cli("fix", "--write", "--unsafe")
    assert Path("up.sh").read_text() == script


@pytest.mark.parametrize(("arguments", "status"), [((), 3), (("--env", "development"), 0)])
def test_withdrawn_finding_makes_production_incomplete(
    tree: Tree, cli: Cli, arguments: tuple[str, ...], status: int
) -> None:
    default = STACK["infra/bus/copies.tf"].replace("3", "1")
    tree({**STACK, "infra/bus/copies.tf": default, "up.sh": f"{APPLY} -var copies=$N"})

    assert cli("check", *arguments).status == status


def test_supplied_values_do_not_hide_a_literal(tree: Tree, cli: Cli) -> None:
    tree({**CHART, "up.sh": f"{INSTALL} --set copies=1", "mine/a.yaml": "copies: 3\n"})
    commit()

    assert "✓ replication" not in cli("check", BUS, "--values", "mine/a.yaml").stdout
