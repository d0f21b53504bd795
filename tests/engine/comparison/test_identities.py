"""A finding is matched by what its subject is, and not by its name in reports or its position."""

from collections.abc import Iterable, Sequence

import pytest
from checked_changes import CheckChange
from invocation import Cli, run_cli

BROKER = """\
  {cluster}{id}:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      KAFKA_BROKER_ID: {id}
      KAFKA_ZOOKEEPER_CONNECT: {cluster}-zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{cluster}{id}:9092
      KAFKA_LOG_RETENTION_HOURS: {hours}
"""
CONNECT = """\
  {name}:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus1:9092
      CONNECT_GROUP_ID: {name}
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
"""
MSK = """\
resource "aws_msk_cluster" "{name}" {{
  {count}
  cluster_name           = "bus"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {{
    client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
    security_groups = [aws_security_group.bus.id]
  }}
  client_authentication {{
    sasl {{ iam = true }}
  }}
}}
"""
UNIT = """\
[Service]
ExecStart=/opt/kafka/bin/kafka-server-start.sh server.properties
LimitNOFILE=1024
"""


def brokers(cluster: str, ids: Iterable[int] = (1, 2, 3)) -> list[str]:
    """Return services, of which the third has another retention."""
    return [BROKER.format(cluster=cluster, id=id_, hours=24 if id_ == 3 else 48) for id_ in ids]


def project(services: Sequence[str]) -> dict[str, str]:
    return {"prod/compose.yml": "services:\n" + "".join(services)}


def ingress(first: int, last: int, network: str = "0.0.0.0/0") -> str:
    return (
        f"  ingress {{\n    from_port = {first}\n    to_port = {last}\n"
        f'    protocol = "tcp"\n    cidr_blocks = ["{network}"]\n  }}\n'
    )


def stack(*rules: str, actions: Sequence[str] = ()) -> dict[str, str]:
    statements = (
        f'{{ Effect = "Allow", Action = "{name}", Resource = "*" }},\n' for name in actions
    )
    policy = f"policy = jsonencode({{ Statement = [\n{''.join(statements)}] }})"
    return {
        "prod/main.tf": MSK.format(name="bus", count=""),
        "prod/network.tf": f'resource "aws_security_group" "bus" {{\n{"".join(rules)}}}\n',
        "prod/iam.tf": f'resource "aws_iam_role_policy" "shop" {{\n  {policy}\n}}\n',
    }


def fingerprints(files: dict[str, str]) -> list[str]:
    report = run_cli("check", "--pedantic", "--format=json", files=files).json
    return sorted(finding["fingerprint"] for finding in report["findings"])


def new_findings() -> list[tuple[str, int]]:
    """Return the rule and the line of each finding that the last commit adds."""
    report = run_cli("check", "--since=HEAD~1", "--format=json").json
    added = (finding for finding in report["findings"] if finding["new"])
    return [(finding["rule"], finding["locations"][0]["line"]) for finding in added]


STATEMENTS = ("s3:GetObject", "kafka-cluster:*")
RULES = (ingress(22, 22, "10.0.0.0/8"), ingress(0, 65535))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        (project(brokers("bus")), project(brokers("bus", (3, 2, 1)))),
        (stack(*RULES, actions=STATEMENTS), stack(*RULES[::-1], actions=STATEMENTS[::-1])),
    ],
    ids=["services", "rules and statements"],
)
def test_order_changes_no_finding(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str]
) -> None:
    result = check_change(base, head)

    assert result.status == 0
    assert new_findings() == []
    assert fingerprints(head) == fingerprints(base) != []


@pytest.mark.usefixtures("tree")
def test_clusters_of_one_file_have_different_fingerprints() -> None:
    both = fingerprints(project([*brokers("bus"), *brokers("tram")]))

    assert len(set(both)) == len(both) > 0


@pytest.mark.usefixtures("tree")
def test_added_broker_keeps_the_fingerprints_of_its_cluster() -> None:
    def of_cluster(ids: Sequence[int]) -> list[str]:
        files = project(brokers("bus", ids))
        report = run_cli("check", "--select=authorizer-missing", "--format=json", files=files).json
        return [finding["fingerprint"] for finding in report["findings"]]

    assert of_cluster((2, 3, 4, 10)) == of_cluster((2, 3, 4)) != []


def test_further_instance_of_a_dynamic_block_is_new(check_change: CheckChange) -> None:
    def rules(ports: str) -> str:
        content = ingress(1, 1).replace("ingress", "content").replace("= 1", "= ingress.value")
        return f'dynamic "ingress" {{\n  for_each = [{ports}]\n{content}}}\n'

    check_change(stack(rules("9098")), stack(rules("9098, 9094")))

    assert new_findings()


def test_moved_policy_keeps_its_finding(check_change: CheckChange) -> None:
    base = stack(actions=STATEMENTS)
    moved = "moved {\n  from = aws_iam_role_policy.shop\n  to = aws_iam_role_policy.store\n}\n"

    check_change(base, {"prod/iam.tf": base["prod/iam.tf"].replace('"shop"', '"store"') + moved})

    assert new_findings() == []


def test_other_condition_for_a_cluster_is_unchecked(check_change: CheckChange) -> None:
    provider = 'provider "aws" { region = "eu-west-1" }\nvariable "on" {}\n'
    cluster = provider + MSK.format(name="bus", count="count = var.on ? 1 : 0")

    result = check_change({"main.tf": cluster}, {"main.tf": cluster.replace("1 : 0", "0 : 1")})

    assert [effect for effect, _ in result.effects] == ["unchecked"]


@pytest.mark.slow
def test_second_service_with_the_same_setting_is_new(check_change: CheckChange) -> None:
    services = [*brokers("bus"), CONNECT.format(name="search")]

    check_change(project(services), project([*services, CONNECT.format(name="payments")]))

    assert ("auxiliary-topic-rf-low", 34) in new_findings()
    assert ("auxiliary-topic-rf-low", 28) not in new_findings()


def test_only_the_added_rule_of_a_security_group_is_new(check_change: CheckChange) -> None:
    check_change(stack(ingress(9092, 9092)), stack(ingress(9092, 9092), ingress(9098, 9098)))

    assert [line for _, line in new_findings()] == [12]


def test_narrower_port_range_is_not_new(check_change: CheckChange) -> None:
    check_change(stack(ingress(9000, 9999)), stack(ingress(9098, 9098)))

    assert new_findings() == []


@pytest.mark.slow
@pytest.mark.usefixtures("tree")
def test_baseline_counts_the_subjects_of_one_identity(cli: Cli) -> None:
    cli("check", "--write-baseline=known.json", files=stack(ingress(9098, 9098)))
    check = ("check", "--baseline=known.json", "--fail-on=medium")

    assert cli(*check, files=stack(RULES[0], ingress(9098, 9098))).status == 0
    assert cli(*check, files=stack(ingress(9098, 9098), ingress(9098, 9098, "::/0"))).status == 1


@pytest.mark.slow
def test_added_machine_may_bring_a_copy_of_the_unit(check_change: CheckChange) -> None:
    def machine(number: int) -> dict[str, str]:
        settings = f"broker.id={number}\nzookeeper.connect=zk:2181\nlog.dirs=/srv/kafka\n"
        settings += f"listeners=PLAINTEXT://10.0.0.{number}:9092\n"
        return {f"k{number}/server.properties": settings, f"k{number}/kafka.service": UNIT}

    check_change(machine(1) | machine(2) | machine(3), machine(4))

    assert "system-limit-low" in run_cli("check", "--format=json").stdout
    assert new_findings() == []


def test_cluster_that_may_never_have_existed_is_only_possibly_deleted(
    check_change: CheckChange,
) -> None:
    plain = MSK.format(name="plain", count="count = var.is_private ? 0 : 1")
    private = MSK.format(name="private", count="count = var.is_private ? 1 : 0")
    provider = 'provider "aws" { region = "eu-west-1" }\n'
    base = {"main.tf": provider + plain + private, "variables.tf": 'variable "is_private" {}\n'}

    result = check_change(base, {"variables.tf": 'variable "is_private" { default = false }\n'})

    assert result.status != 1
    deletions = [change for change in result.changes if change["effect"] == "deletes-data"]
    assert [change.get("possible") for change in deletions] == [True]
