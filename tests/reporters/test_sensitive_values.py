"""What comes from a sensitive variable or a Secret is hidden, however ordinary it looks."""

import json
from base64 import b64encode
from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit, Cli

from kafkalint import reporters
from kafkalint.audit import Inputs, Options
from kafkalint.cli.live import audit_snapshot
from kafkalint.engine.report import Report
from kafkalint.readers.live.snapshot import Broker, Config, Snapshot
from kafkalint.reporters.tables import document
from kafkalint.reporters.tables.cells import Cell
from tests.reporters.reports import render, render_tables

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]

WORD = "banana"
NUMBER = "7341"
SECRET_SETTINGS = {
    "log.cleanup.policy": WORD,
    "num.io.threads": WORD,
    "inter.broker.listener.name": WORD,
    "num.partitions": NUMBER,
}
NODE = {
    "node.id": "1",
    "process.roles": "broker,controller",
    "controller.quorum.voters": "1@kafka:9093",
    "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
    "controller.listener.names": "CONTROLLER",
}


def properties(settings: dict[str, str]) -> str:
    return "".join(f"{key}={text}\n" for key, text in settings.items())


def variables(settings: dict[str, str]) -> dict[str, str]:
    return {"KAFKA_" + key.upper().replace(".", "_"): text for key, text in settings.items()}


def referring(word: str, number: str) -> dict[str, str]:
    """Return the secret settings, with expressions for their values."""
    return {key: word if text == WORD else number for key, text in SECRET_SETTINGS.items()}


def terraform(word: str, number: str, declarations: str = "") -> str:
    return f"""{declarations}
resource "aws_msk_configuration" "this" {{
  name              = "orders"
  server_properties = <<EOT
{properties(referring(f"${{{word}}}", f"${{{number}}}"))}num.network.threads=17
EOT
}}
resource "aws_msk_cluster" "this" {{
  cluster_name           = "orders"
  kafka_version          = "3.6.0"
  number_of_broker_nodes = {number}
  configuration_info {{
    arn = aws_msk_configuration.this.arn
  }}
  broker_node_group_info {{
    instance_type = {word}
    storage_info {{
      ebs_storage_info {{ volume_size = {number} }}
    }}
  }}
}}
provider "kafka" {{ bootstrap_servers = [aws_msk_cluster.this.bootstrap_brokers] }}
resource "kafka_topic" "refunds" {{
  name               = "refunds"
  partitions         = {number} + 0
  replication_factor = {word}
  config             = {{ "cleanup.policy" = {word}, "retention.ms" = {number} }}
}}
"""


def secret(**entries: object) -> str:
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{name: c}}\n{flow(entries)}---\n"


def flow(entries: dict[str, object], indent: int = 0) -> str:
    return "".join(f"{' ' * indent}{key}: {json.dumps(item)}\n" for key, item in entries.items())


def stateful_set(**container: object) -> str:
    return f"""\
apiVersion: apps/v1
kind: StatefulSet
metadata: {{name: kafka}}
spec:
  template:
    spec:
      volumes: [{{name: c, secret: {{secretName: c}}}}]
      containers:
        - name: kafka
          image: apache/kafka:3.9.0
{flow(container, 10)}"""


def compose(settings: dict[str, str]) -> str:
    environment = flow({**variables(NODE | settings)}, 6)
    return f"services:\n  kafka:\n    image: apache/kafka:3.9.0\n    environment:\n{environment}"


SENSITIVE = terraform(
    "var.word",
    "var.number",
    'variable "word" { sensitive = true }\nvariable "number" { sensitive = true }',
)
FILE = properties(NODE | SECRET_SETTINGS)
ENV = [{"name": name, "value": text} for name, text in variables(NODE).items()]
KEY_REFERENCES = [
    {"name": name, "valueFrom": {"secretKeyRef": {"name": "c", "key": name}}}
    for name in variables(SECRET_SETTINGS)
]
FROM_SECRET = stateful_set(env=ENV, envFrom=[{"secretRef": {"name": "c"}}])
CHART_VALUES = {"controller": {"replicaCount": NUMBER, "extraConfig": properties(SECRET_SETTINGS)}}
PLANNED = {
    "address": "aws_msk_cluster.this", "mode": "managed", "name": "this", "type": "aws_msk_cluster",
    "values": {"cluster_name": "orders", "kafka_version": WORD, "number_of_broker_nodes": 7341},
    "sensitive_values": {"kafka_version": True, "number_of_broker_nodes": True},
}  # fmt: skip
SOURCES = {
    "sensitive variable": {
        "main.tf": SENSITIVE,
        "terraform.tfvars": f'word = "{WORD}"\nnumber = {NUMBER}\n',
    },
    "sensitive()": {"main.tf": terraform(f'sensitive("{WORD}")', f"sensitive({NUMBER})")},
    "plan": {
        "plan.json": json.dumps(
            {
                "format_version": "1.2",
                "terraform_version": "1.9.0",
                "planned_values": {"root_module": {"resources": [PLANNED]}},
            }
        )
    },
    "NoEcho": {
        "stack.yaml": f"""\
Parameters:
  Word: {{Type: String, NoEcho: true, Default: {WORD}}}
  Number: {{Type: Number, NoEcho: true, Default: {NUMBER}}}
Resources:
  Cluster:
    Type: AWS::MSK::Cluster
    Properties: {{ClusterName: orders, KafkaVersion: !Ref Word, NumberOfBrokerNodes: !Ref Number}}
"""
    },
    "Pulumi": {
        "Pulumi.yaml": f"""\
name: shop
runtime: yaml
resources:
  settings:
    type: aws:msk:Configuration
    properties:
      serverProperties: {{fn::secret: {json.dumps(properties(SECRET_SETTINGS))}}}
  orders:
    type: aws:msk:Cluster
    properties:
      numberOfBrokerNodes: {{fn::secret: {NUMBER}}}
      brokerNodeGroupInfo: {{fn::secret: {{instanceType: {WORD}}}}}
      configurationInfo: {{arn: "${{settings.arn}}", revision: 1}}
"""
    },
    "secretKeyRef": {
        "kafka.yaml": secret(stringData=variables(SECRET_SETTINGS))
        + stateful_set(env=[*ENV, *KEY_REFERENCES])
    },
    "envFrom": {"kafka.yaml": secret(stringData=variables(SECRET_SETTINGS)) + FROM_SECRET},
    "secretGenerator": {
        "kafka.yaml": FROM_SECRET,
        "kustomization.yaml": "resources: [kafka.yaml]\nsecretGenerator: [{name: c, env: c.env}]\n",
        "c.env": properties(variables(SECRET_SETTINGS)),
    },
    "mounted Secret": {
        "kafka.yaml": secret(data={"server.properties": b64encode(FILE.encode()).decode()})
        + stateful_set(
            command=["/opt/kafka/bin/kafka-server-start.sh", "/c/server.properties"],
            volumeMounts=[{"name": "c", "mountPath": "/c"}],
        )
    },
    "Flux": {
        "release.yaml": secret(stringData={"values.yaml": json.dumps(CHART_VALUES)})
        + """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka}
spec:
  chart: {spec: {chart: kafka, version: 30.1.8, sourceRef: {kind: HelmRepository, name: bitnami}}}
  valuesFrom: [{kind: Secret, name: c}]
"""
    },
    "Compose variable": {
        "compose.yml": compose(referring("${A_SECRET}", "${B_TOKEN}")),
        ".env": f"A_SECRET={WORD}\nB_TOKEN={NUMBER}\n",
    },
    "Compose default": {
        "compose.yml": compose(referring(f"${{A_SECRET:-{WORD}}}", f"${{B_TOKEN:-{NUMBER}}}"))
    },
    "Compose secret": {
        "compose.yml": """\
services:
  kafka:
    image: apache/kafka:3.9.0
    command: /opt/kafka/bin/kafka-server-start.sh /run/secrets/c
    secrets: [c]
secrets:
  c: {file: ./c.txt}
""",
        "c.txt": FILE,
    },
    "Ansible vault": {
        "inventory.ini": "[kafka]\nk1\n",
        "site.yml": "- hosts: kafka\n  tasks:\n"
        "    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n",
        "templates/server.properties.j2": properties(
            NODE | referring("{{ word }}", "{{ vault_number }}")
        ),
        "group_vars/kafka/vars.yml": 'word: "{{ vault_word }}"\n',
        "group_vars/kafka/vault.yml": f"vault_word: {WORD}\nvault_number: {NUMBER}\n",
    },
}


def cells(report: Report) -> dict[str, Cell]:
    (cluster,) = document.build("settings", {report: ""}).clusters
    return {row.key: row.cell for row in cluster.settings}


def assert_hidden(report: Report) -> None:
    assert len(report.kafka_clusters) == 1
    tables = render_tables(report)
    assert NUMBER not in tables
    assert str(int(NUMBER) * 2**30) not in tables
    reports = [render(report, name, full=True) for name in reporters.FORMATS]
    assert WORD not in "".join([tables, *reports]).lower()


@pytest.mark.parametrize("source", SOURCES)
def test_word_is_in_no_report_and_number_in_no_table(audit: Audit, source: str) -> None:
    assert_hidden(audit(SOURCES[source], pedantic=True))


def test_sensitive_variable_from_the_command_line_is_hidden(audit: Audit) -> None:
    inputs = Inputs(variables={"word": WORD, "number": NUMBER})
    assert_hidden(audit({"main.tf": SENSITIVE}, inputs=inputs))


def test_word_is_not_in_the_plan_of_an_upgrade(cli: Cli, tree: Tree) -> None:
    settings = {"inter.broker.protocol.version": "${A_SECRET}", "log.cleanup.policy": "${A_SECRET}"}
    tree({"compose.yml": compose(settings), ".env": f"A_SECRET={WORD}\n"})
    result = cli("upgrade", "--to", "4.1")
    assert "4.1" in result.stdout
    assert WORD not in result.stdout + result.stderr


def test_word_of_kafkalint_is_hidden_only_as_the_value(audit: Audit) -> None:
    report = audit({"main.tf": SENSITIVE, "terraform.tfvars": 'word = "broker"\nnumber = 3\n'})
    shown = render(report, "json")
    assert "log.cleanup.policy=‹hidden›" in shown
    assert "=broker" not in shown
    assert "'broker'" not in shown
    assert report.hide("each broker") == "each broker"


def test_settings_beside_a_secret_are_shown(audit: Audit) -> None:
    shown = cells(audit(SOURCES["sensitive variable"]))
    assert shown["num.partitions"].state == "hidden"
    assert shown["num.network.threads"].value == 17
    assert shown["version"].value == "3.6"


def test_password_in_a_command_hides_no_other_option(audit: Audit) -> None:
    options = "--override ssl.key.password=${A_SECRET} --override num.io.threads=17"
    command = f"    command: kafka-server-start.sh /etc/kafka/server.properties {options}\n"
    report = audit({"compose.yml": compose({}) + command, ".env": f"A_SECRET={WORD}\n"})
    assert cells(report)["num.io.threads"].value == 17


def test_unresolved_value_of_a_plugin_is_unknown_without_its_reason(audit: Audit) -> None:
    settings = {"audit.topic": f"{WORD}-${{TEAM}}", "audit.password": "${GIVEN}"}
    shown = cells(audit({"compose.yml": compose(settings)}))
    assert shown["audit.topic"].state == "unknown"
    assert shown["audit.topic"].reason == "the inputs do not determine it"
    assert shown["audit.password"].state == "hidden"


def test_no_table_of_the_example_holds_a_secret(audit: Audit, checkout: Path) -> None:
    tables = render_tables(audit(paths=[str(checkout / "examples/webshop")]))
    assert "‹hidden›" in tables
    for password in ("tls-2021", "Jae3-iequ8-ohng", "winter-2023", "change-me-before-launch"):
        assert password not in tables


def test_what_a_snapshot_marks_as_sensitive_is_hidden() -> None:
    source = "STATIC_BROKER_CONFIG"
    configs = {key: Config(text, source, sensitive=True) for key, text in SECRET_SETTINGS.items()}
    snapshot = Snapshot(complete=True, brokers=(Broker(1, "kafka", 9092, configs=configs),))
    assert_hidden(audit_snapshot(snapshot, (), Options()))
