"""Reports hide possible secrets after a setting's value, without garbling names or messages."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Audit, audit_files

from kafkalint import reporters
from kafkalint.audit import Inputs
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.engine.report import Report
from kafkalint.network.client.connection_settings import Sasl, Settings
from kafkalint.network.credential_redaction import redact_error
from kafkalint.reporters.redaction import Redaction
from tests.reporters.reports import render, render_tables

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("tree")]

BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
controller.listener.names=CONTROLLER
"""
SERVICE = """\
services:
  orders-1:
    image: apache/kafka:3.9.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@orders-1:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
"""


def render_all_formats(files: dict[str, str]) -> str:
    report = audit_files(files)
    return "".join(render(report, name) for name in reporters.FORMATS) + render_tables(report)


@pytest.mark.parametrize(
    ("line", "quoted"),
    [
        ("num.io.threads=8 # ask for tangerine", "num.io.threads=8 # ‹hidden› in"),
        ("num.io.threads=8 tangerine", "num.io.threads=8 ‹hidden›"),
        ("log.dirs=/srv/kafka # tangerine", "/srv/kafka # ‹hidden›"),
        ("compression.type=https://a.example/?k=tangerine", "https://a.example/?‹hidden›"),
        ("inter.broker.listener.name=a # tangerine", "A # ‹hidden›"),
        ("process.roles=broker,controller # ops, Tangerine7", "controller # ‹hidden›"),
        ("num.partitions=1 # tangerine\nnum.partitions=2", "num.partitions=1 # ‹hidden›"),
    ],
)
def test_text_after_a_value_is_in_no_format(line: str, quoted: str) -> None:
    files = {"server.properties": f"{BROKER}{line}\n"}
    shown = render_all_formats(files)
    assert quoted in shown
    assert "tangerine" not in shown.lower()


def test_line_of_a_diff_keeps_its_comment(audit: Audit) -> None:
    line = "num.io.threads=8 # one for each disk"
    report = audit({"server.properties": f"{BROKER}{line}\n"})
    assert report.hide_line("server.properties", line) == line


def test_reason_for_the_environment_names_a_supplied_host(audit: Audit, tree: Tree) -> None:
    tree({"compose.yml": SERVICE + "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST}:9092\n"})
    inputs = Inputs(variables={"HOST": "edge-17.corp-example.net"})
    report = audit(environment="auto", inputs=inputs)
    assert "‹HOST›" in str(report.environment_of(report.clusters[0]).reason)


@pytest.mark.parametrize("password", ["orders-1", "Kafka", "authentication", "kafka-exporter"])
def test_weak_password_changes_no_name_and_no_wording(password: str) -> None:
    files = {"compose.yml": f"{SERVICE}      KAFKA_SSL_KEY_PASSWORD: Xk29fQ7zLp\n"}
    expected = render_all_formats(files).count("‹hidden›")
    files = {"compose.yml": f"{SERVICE}      KAFKA_SSL_KEY_PASSWORD: {password}\n"}
    assert render_all_formats(files).count("‹hidden›") == expected


def test_name_of_an_unresolved_zone_is_not_withheld(audit: Audit, checkout: Path) -> None:
    report = audit(paths=[str(checkout / "examples/msk")])
    assert report.hide("the zone of subnet 1") == "the zone of subnet 1"


def test_name_that_is_made_of_a_password_stays_hidden() -> None:
    listeners = "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${DB_PASSWORD}:9092\n"
    password = "      KAFKA_SSL_KEY_PASSWORD: ${DB_PASSWORD}\n"
    files = {"compose.yml": SERVICE + listeners + password, ".env": "DB_PASSWORD=Tangerine7\n"}
    assert "Tangerine7" not in render_all_formats(files)


def test_notice_hides_a_weak_password_only_where_it_quotes_it() -> None:
    redaction = Redaction((), {}, lambda path: "password: *kafka")
    notice = Notice(
        "unreadable", "a.yml", 1, verbatim("undefined alias 'kafka'; use `kafkalint live`")
    )
    (shown,) = redaction.report(Report("production", "", notices=[notice])).notices
    assert shown.message == "undefined alias '‹hidden›'; use `kafkalint live`"


@pytest.mark.parametrize("password", ["kafka", "orders-1", "billing-app"])
def test_weak_password_of_a_client_changes_no_error(password: str) -> None:
    settings = Settings(("orders-1:9092",), sasl=Sasl("PLAIN", "billing-app", password))
    error = "orders-1:9092 rejected billing-app; see `kafkalint live --help`"
    assert redact_error(error, settings) == error
