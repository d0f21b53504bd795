"""`fix` masks values that may be secrets in its diff of a tfvars or env file."""

from collections.abc import Mapping

import pytest
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

MAIN = """\
variable "brokers" {}
variable "release" { default = "3.9.x" }
variable "size" { default = "kafka.m5.large" }
variable "subnets" { default = ["subnet-a", "subnet-b", "subnet-c"] }
variable "pager" { sensitive = true }
resource "aws_msk_cluster" "bus" {
  cluster_name           = "bus"
  kafka_version          = var.release
  number_of_broker_nodes = var.brokers
  broker_node_group_info {
    instance_type   = var.size
    client_subnets  = var.subnets
    security_groups = ["sg-a"]
  }
}
"""
COMPOSE = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.6.0\n    env_file: {}\n"
ENVIRONMENT = """\
KAFKA_ZOOKEEPER_CONNECT=zk:2181
KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
{above}
KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true
{below}
"""


def fix_output(files: Mapping[str, str]) -> str:
    """Return the diff and the messages that `fix` prints for the files."""
    result = run_cli("fix", "--unsafe", "--select=msk,unclean-leader-election-enabled", files=files)
    return result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    "neighbour",
    [
        'pager = "4711"',
        "pager = 4711",
        'pager = { "4711" = "alice" }',
        'webhook = "walnut" # was 4711',
        'entry = { name = "db_password", value = 47114711 }',
        'webhook = "walnut-4711"',
        'logins = { alice = ["walnut-4711"] }',
        '# webhook = "walnut-4711"',
        "# pager = 4711",
        '/*\nwebhook = "walnut-4711" */',
        "notes = <<EOT\nwalnut-4711\nEOT",
    ],
)
@pytest.mark.parametrize("layout", ["brokers = 2\n{}\n", "{}\nbrokers = 2\n"])
def test_tfvars_value_is_masked(neighbour: str, layout: str) -> None:
    output = fix_output({"main.tf": MAIN, "terraform.tfvars": layout.format(neighbour)})
    assert "+brokers = 3" in output
    assert "4711" not in output


@pytest.mark.slow
@pytest.mark.parametrize(
    "neighbour",
    [
        'size = "kafka.m5.xlarge"',
        'release = "3.8.x"',
        'subnets = ["subnet-d", "subnet-e", "subnet-f"]',
        "days = 7",
        "enabled = true",
        "# ===== Network =====",
        '# at least 3 in "prod"',
    ],
)
def test_tfvars_setting_is_shown(neighbour: str) -> None:
    output = fix_output({"main.tf": MAIN, "terraform.tfvars": f"brokers = 2\n{neighbour}\n"})
    assert f"+brokers = 3\n {neighbour}\n" in output


def test_unchanged_value_in_a_changed_line_is_masked() -> None:
    main = MAIN.replace("var.brokers", "var.brokers.count")
    output = fix_output(
        {"main.tf": main, "prod.tfvars": 'brokers = { count = 2, hook = "walnut" }\n'}
    )
    assert "!+brokers = { count = 3, hook = ‹hidden› }" in output
    assert "walnut" not in output


def test_json_tfvars_value_is_masked() -> None:
    values = '{\n  "brokers": 2,\n  "hook": "walnut"\n}\n'
    output = fix_output({"main.tf": MAIN, "terraform.tfvars.json": values})
    assert '"hook": ‹hidden›' in output


def test_declared_variable_file_of_any_name_is_masked() -> None:
    declaration = "clusters: {bus: {path: ., var-files: [prod.vars]}}\n"
    values = 'brokers = 2\nhook = "walnut"\n'
    output = fix_output({"main.tf": MAIN, "prod.vars": values, ".kafkalint.yaml": declaration})
    assert "+brokers = 3" in output
    assert "walnut" not in output


@pytest.mark.slow
@pytest.mark.parametrize("name", ["kafka.env", "broker.conf"])
@pytest.mark.parametrize(
    "neighbour",
    [
        "SCRAM_USERS=alice:almond,bob:walnut",
        "KAFKA_LOGINS=walnut",
        "export HOOK='walnut'",
        'NOTES="walnut\nwalnut=1"',
        "#HOOK=walnut",
        "QmFzZTY0walnut=",
    ],
)
def test_env_value_is_masked(name: str, neighbour: str) -> None:
    variables = ENVIRONMENT.format(above=neighbour, below=neighbour)
    output = fix_output({"compose.yml": COMPOSE.format(name), name: variables})
    assert "+KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=false" in output
    assert "walnut" not in output
    assert "Use --write" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    "neighbour",
    ["KAFKA_COMPRESSION_TYPE=zstd", "KAFKA_HEAP_OPTS=-Xmx1G -Xms1G", "WORKERS=4", "DEBUG=false"],
)
def test_env_setting_is_shown(neighbour: str) -> None:
    variables = ENVIRONMENT.format(above="", below=neighbour)
    output = fix_output({"compose.yml": COMPOSE.format("a.env"), "a.env": variables})
    assert f"=false\n {neighbour}\n" in output
