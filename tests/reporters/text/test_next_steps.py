"""The default report names what its reader has to change or decide next."""

import re

import pytest
from invocation import Cli
from ready_clusters import example

TOPIC = """\
resource "kafka_topic" "{0}" {{
  name               = "{0}"
  replication_factor = 1
  partitions         = 3
}}
"""
LAPTOP = """\
services:
  kafka:
    image: apache/kafka:4.1.1
    ports: ["29092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:29092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
MSK = """\
resource "aws_msk_cluster" "orders" {{
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {{
    instance_type  = "kafka.m7g.large"
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }}
{}
}}
"""
SERVERLESS = """\
resource "aws_msk_serverless_cluster" "orders" {
  cluster_name = "orders"
  client_authentication {
    sasl {
      iam { enabled = true }
    }
  }
}
"""
BROKER = "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\nlog.dirs=/srv/kafka\n"
SINGLE_NODE = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
"""


def one_line(text: str) -> str:
    return " ".join(text.split())


@pytest.mark.parametrize(
    ("count", "names"), [(3, "topic-1, topic-2 fix:"), (20, "topic-9, topic-10 and 9 more fix:")]
)
def test_entry_names_its_other_topics(cli: Cli, count: int, names: str) -> None:
    topics = "".join(TOPIC.format(f"topic-{number}") for number in range(count))

    report = one_line(cli("check", files={"main.tf": topics}).stdout)

    assert "also for: topic-1, " in report
    assert names in report


def test_medium_finding_that_is_broken_follows_the_critical_ones(cli: Cli) -> None:
    report = cli("check", files={"server.properties": f"{BROKER}num.partitons=3\n"}).stdout

    severities = re.findall(r"^(\w+)\[", report, re.M)
    assert "medium[unknown-key" in report
    assert severities == sorted(severities, key=["critical", "high", "medium"].index)


@pytest.mark.parametrize(("options", "count"), [([], 1), (["--full"], 3)])
def test_variable_that_leaves_rows_unknown_is_named_once(
    cli: Cli, options: list[str], count: int
) -> None:
    source = MSK.format("configuration_info { arn = aws_msk_configuration.main.arn }")
    source += 'variable "settings" {}\n'
    source += 'resource "aws_msk_configuration" "main" { server_properties = var.settings }\n'

    report = cli("check", *options, files={"main.tf": source}).stdout

    checklist = one_line(report[report.index("✓ quorum") : report.index("? monitoring")])
    assert checklist.count("var.settings is set when Terraform runs") == count


@pytest.mark.parametrize(
    ("block", "default"),
    [
        ("client_authentication {\nsasl { iam = var.iam }\n}", "false"),
        (
            'dynamic "client_authentication" {\nfor_each = var.iam == null ? [] : [1]\n'
            "content {\nsasl { iam = true }\n}\n}",
            "null",
        ),
    ],
)
def test_violation_names_the_variable_on_whose_default_it_rests(
    cli: Cli, block: str, default: str
) -> None:
    source = MSK.format(block) + f'variable "iam" {{ default = {default} }}\n'

    report = one_line(cli("check", files={"main.tf": source}).stdout)

    assert "without credentials (MSK's default, given the default of var.iam)" in report
    assert "open to everyone (MSK's default)" in report


def test_laptop_port_belongs_on_loopback(cli: Cli) -> None:
    report = cli("check", "--env", "development", files={"compose.yml": LAPTOP}).stdout
    (entry,) = re.findall(r'fix: .*("127.*")', report)
    repaired = LAPTOP.replace('"29092:9092"', entry)

    assert entry == '"127.0.0.1:29092:9092"'
    assert (
        "medium["
        not in cli("check", "--env", "development", files={"compose.yml": repaired}).stdout
    )


@pytest.mark.parametrize(
    ("environment", "host"),
    [("production", "localhost"), ("development", "10.0.0.5"), ("development", "${HOST}")],
)
def test_port_that_others_may_need_stays_published(cli: Cli, environment: str, host: str) -> None:
    compose = LAPTOP.replace("localhost:29092", f"{host}:29092")

    report = cli("check", "--env", environment, files={"compose.yml": compose}).stdout

    assert "[no-client-authentication]" in report
    assert '"127.0.0.1:' not in report
    assert ("`127.0.0.1` if only this machine" in report) == (environment == "development")


def test_unconfirmed_cluster_beside_compose_gets_a_command(cli: Cli) -> None:
    report = cli("check", files={"infra/main.tf": SERVERLESS, "compose.yml": LAPTOP}).stdout

    assert "One cluster in detail: kafkalint check infra" in one_line(report)


@pytest.mark.parametrize(
    ("path", "text", "is_offered"),
    [
        ("server.properties", SINGLE_NODE, True),
        ("prod/server.properties", SINGLE_NODE, False),
        ("server.properties", BROKER, False),
    ],
    ids=["assumed", "named for production", "one of several"],
)
def test_single_broker_is_offered_development(
    cli: Cli, path: str, text: str, is_offered: bool
) -> None:
    assert ("--env development" in cli("check", files={path: text}).stdout) == is_offered


def test_serverless_cluster_needs_only_an_alert_on_lag(cli: Cli) -> None:
    report = one_line(cli("check", files={"main.tf": SERVERLESS}).stdout)

    assert "No alert on consumer lag is in these files." in report
    assert report.endswith("monitoring is not in these files")


def test_distant_alerts_are_named_with_the_entry_that_attaches_them(cli: Cli) -> None:
    files = {"hosts/kafka/eu/server.properties": BROKER}
    files["roles/metrics/files/rules/kafka.yml"] = example("vms")["alerts.yml"]

    report = one_line(cli("check", files=files).stdout)
    (entry,) = re.findall(r"if they watch this cluster, set `(.*?)`", report)
    attached = cli("check", "--format", "json", files={".kafkalint.yaml": entry}).json

    assert "No alert on" not in report
    assert "roles/metrics/files/rules/kafka.yml" in attached["clusters"][0]["files"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", [["check", "--full"], ["explain", "zones", "."], ["fix", "--new"]]
)
def test_compose_on_one_host_is_only_told_to_use_another_platform(
    cli: Cli, command: list[str]
) -> None:
    result = cli(*command, files={"compose.yml": LAPTOP})

    output = one_line(result.stdout + result.stderr)
    assert "Amazon MSK" in output
    assert not re.search(r"different hosts|no substitute|set broker\.rack", output)
