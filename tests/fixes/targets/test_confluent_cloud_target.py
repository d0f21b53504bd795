"""`fix --new` and `explain` make a Confluent Cloud cluster meet all nine requirements."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli

from kafkalint.knowledge import signals
from tests.support.prometheus_alerts import alert, firing

MAIN = Path("main.tf")
CLUSTER = """\
resource "confluent_kafka_cluster" "orders" {
  display_name = "orders"
  availability = "%s"
  %s
}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("block", "old", "new"),
    [
        ("standard {}", "SINGLE_ZONE", "MULTI_ZONE"),
        ("standard {}", "LOW", "HIGH"),
        ("enterprise {}", "SINGLE_ZONE", "HIGH"),
        ("dedicated { cku = 2 }", "SINGLE_ZONE", "MULTI_ZONE"),
    ],
)
def test_cluster_gets_the_availability_of_its_type(
    cli: Cli, block: str, old: str, new: str
) -> None:
    result = cli("fix", "--new", "--write", files={"main.tf": CLUSTER % (old, block)})
    assert MAIN.read_text() == CLUSTER % (new, block)
    assert "job_name: confluent-cloud" in result.stderr
    assert "8 of 9 requirements met" in cli("check").stdout


@pytest.mark.parametrize(
    ("block", "step"),
    [
        ("basic {}", "`standard {}` instead"),
        ("dedicated { cku = 1 }", "Set cku = 2"),
        ("standard { max_ecku = 1 }", "Set max_ecku = 2"),
    ],
)
def test_larger_type_or_size_is_a_manual_step(cli: Cli, block: str, step: str) -> None:
    text = CLUSTER % ("SINGLE_ZONE", block)

    result = cli("fix", "--new", "--write", files={"main.tf": text})
    assert MAIN.read_text() == text
    assert step in " ".join(result.stderr.split())


@pytest.mark.slow
def test_running_cluster_is_ready_after_following_explain(tree: Tree, cli: Cli) -> None:
    tree({"main.tf": CLUSTER % ("HIGH", "standard {}")})

    page = cli("explain", "monitoring", ".").stdout
    assert "confluent_kafka_server_consumer_lag_offsets" in page
    assert "kafkalint fix . --select monitoring" in page

    cli("fix", ".", "--select", "monitoring", "--write")
    job = "".join(line for line in page.splitlines(keepends=True) if line.startswith(" " * 7))
    assert "job_name" in job
    Path("prometheus.yml").write_text(f"rule_files: [kafka-alerts.yml]\nscrape_configs:\n{job}")
    assert cli("check", "--require-ready").status == 0


def test_availability_shared_with_development_is_not_edited(cli: Cli) -> None:
    text = 'variable "env" {}\n' + CLUSTER % ("SINGLE_ZONE", "standard {}")
    MAIN.write_text(text)
    for environment in ("dev", "prod"):
        Path(f"{environment}.tfvars").write_text(f'env = "{environment}"\n')
    cli("fix", "--new", "--write", "--env", "auto")
    assert MAIN.read_text() == text


@pytest.mark.parametrize("block", ["basic {}", "standard { max_ecku = 1 }"])
def test_shared_availability_is_a_manual_step(cli: Cli, block: str) -> None:
    text = 'variable "zones" { default = "SINGLE_ZONE" }\n'
    text += CLUSTER % ("${var.zones}", "standard {}")
    text += CLUSTER.replace("orders", "rides") % ("${var.zones}", block)

    result = cli("fix", "--new", "--write", "--env", "auto", files={"main.tf": text})
    assert MAIN.read_text() == text
    assert "for this cluster only" in " ".join(result.stderr.split())


@pytest.mark.conformance
@pytest.mark.parametrize(
    ("values", "fires"),
    [
        ("1+100x60", True),
        ("500+0x60", True),
        ("1+0x60", False),
        ("9000-100x60", False),
        ("_x47 5 stale", False),
        ("_x45 5+100x15", False),
    ],
    ids=["growing", "stuck", "transaction-marker", "falling", "one-sample", "new-group"],
)
def test_lag_alert_needs_15_minutes_without_a_decrease(
    values: str, fires: bool, tmp_path: Path
) -> None:
    rule = alert("consumer lag", signals.load()["consumer lag"].expression("confluent-cloud"))
    series = {"confluent_kafka_server_consumer_lag_offsets": values}
    assert firing(series, tmp_path, rule) == [fires]
