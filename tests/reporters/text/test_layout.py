"""The text report fits the terminal, and Markdown, JUnit and SARIF have the readiness checklist."""

import json
import os
import re
import shutil
import subprocess
import sys
from itertools import product
from pathlib import Path
from xml.etree import ElementTree

import pytest
from invocation import audit_files

from kafkalint.engine.outcome import PassConditions
from kafkalint.reporters.markdown.escaping import escaped_prose
from tests.reporters.reports import render

pytestmark = pytest.mark.usefixtures("tree")

SINGLE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
LOCAL = SINGLE.replace("kafka.example.com", "localhost")


def render_files(files: dict[str, str], form: str = "text", **style: object) -> str:
    """Write the files, audit the working directory, and return the rendered report."""
    return render(audit_files(files, environment="auto"), form, **style)


def headings(text: str) -> list[str]:
    return re.findall(r"\w+\[([a-z-]+)[/\]]", text)


def matrix(text: str) -> list[str]:
    return text.split("\n\n")[-2].splitlines()


def test_one_cluster_fits_80_columns_and_nothing_is_cut() -> None:
    text = render_files({"compose.yml": SINGLE})

    assert "\ncompose.yml · Docker Compose · Kafka 4.1 · 1 combined node\nproduction" in text
    assert text.endswith("\nNOT READY: 9 of 9 requirements not met\n")
    assert "\nLosing a broker or the machine: the cluster stops\n" in text
    assert max(map(len, text.splitlines())) <= 80
    assert "…" not in text


def test_every_entry_and_step_has_a_location() -> None:
    text = render_files({"compose.yml": SINGLE}, conditions=PassConditions("never"))

    assert text.count("\n  --> compose.yml:") == len(headings(text)) > 5
    assert text.count("\n        --> compose.yml:") == text.count("\n  then: ") > 0


def test_full_report_has_the_same_order_and_keeps_merged_entries_apart() -> None:
    short = render_files({"compose.yml": SINGLE}, conditions=PassConditions("low"))
    full = render_files({}, full=True)

    merged = re.findall(r" \[([\w-]+)[\w/-]*\]$", short, re.MULTILINE)
    assert {"log-dirs-in-tmp", "client-listener-plaintext", "quorum-too-small"} <= set(merged)
    assert [rule for rule in headings(full) if rule not in merged] == headings(short)
    assert set(merged) <= set(headings(full))
    assert "also: " not in full


def test_development_cluster_is_never_called_ready() -> None:
    text = render_files({"dev/compose.yml": LOCAL})

    assert "development (assumed: its path contains 'dev'; see --env)" in text
    assert "\n✗ quorum " in text
    assert "CHECKED ONLY FOR DEVELOPMENT: 0 of 9 production requirements met" in text
    assert "READY" not in text


@pytest.mark.slow
@pytest.mark.parametrize("form", ["text", "github", "markdown"])
def test_low_findings_are_shown_only_if_they_fail_the_check(form: str, checkout: Path) -> None:
    shutil.copytree(checkout / "examples/vms", "vms")
    for path in Path("vms").rglob("*.properties"):
        path.write_text(f"{path.read_text()}\nssl.truststore.password=kT9w-r2Lq-88xz\n")

    assert "secret-in-plaintext" not in render_files({}, form)
    assert "secret-in-plaintext" in render_files({}, form, conditions=PassConditions("low"))


def test_several_clusters_are_a_matrix_with_the_worst_first(checkout: Path) -> None:
    shutil.copytree(checkout / "examples/msk", "prod/msk")
    Path("prod/msk/provider.tf").write_text('provider "aws" {}\n')

    text = render_files({"prod/compose.yml": SINGLE, "laptop/compose.yml": LOCAL})

    heading, *lines = matrix(text)
    assert heading == "                     Quorum Zones Repl MinISR TLS Auth ACLs Stor Mon Other"
    assert [line.partition(" (assumed")[0] for line in lines] == [
        "production",
        "✗ prod/compose.yml     ✗      ✗    ✗     ✗     ✗   ✗    ✗    ✗    ✗    ✗",
        "✓ prod/msk             ✓      ✓    ✓     ✓     ✓   ✓    ✓    ✓    ✓",
        "development",
        "· laptop/compose.yml   ✗      ✗    ✗     ✗     ✗   ✗    ✗    ✗    ✗",
        "✓ met  ✗ not met  ? unknown (why: --full)  · not required",
    ]
    assert text.endswith("\nNOT READY: 1 of 2 production clusters\n")


def test_module_that_nothing_uses_is_marked_if_a_default_applies(checkout: Path) -> None:
    shutil.copytree(checkout / "examples/msk", "modules/msk")
    assert "with the default values" not in render_files({})

    source = Path("modules/msk/main.tf").read_text().replace("nodes = 3", "nodes = var.brokers")
    text = render_files({"modules/msk/main.tf": source + 'variable "brokers" { default = 3 }\n'})

    assert text.startswith("modules/msk · ")
    assert text.count("with the default values") == 1


def test_kustomize_base_has_no_default_values(checkout: Path) -> None:
    shutil.copytree(checkout / "examples/strimzi", "base")

    text = render_files({"base/kustomization.yaml": "resources: [kafka.yaml, monitoring.yaml]\n"})

    assert "base · Strimzi" in text
    assert "with the default values" not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("directory", "width", "heading"),
    [
        ("eu", 120, "Monitoring"),
        ("eu", 80, "Mon"),
        ("eu/orders-and-payments", 60, "Mon"),
        ("eu/orders-and-payments/of-the-whole-company", 40, "Mon"),
    ],
)
def test_matrix_fits_the_terminal(directory: str, width: int, heading: str) -> None:
    text = render_files({f"{directory}/compose.yml": SINGLE, "us/compose.yml": SINGLE}, width=width)

    lines = matrix(text)
    assert lines[0].split()[-2] == heading
    assert max(map(len, lines)) <= width
    assert f"{directory}/compose.yml" in "".join(line.removeprefix("… ") for line in lines)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("directory", "name"),
    [
        ("infrastructure/regions/{}/bus", "…/regions/{}/bus/…"),
        ("{}/orders-and-payments", "{}/orders-and-payments/…"),
        ("orders-and-payments-of-the-company-{}", "orders-and-…e-company-{}"),
    ],
)
def test_long_names_keep_what_distinguishes_them(directory: str, name: str) -> None:
    files = {f"{directory.format(region)}/compose.yml": SINGLE for region in ("eu", "us")}

    rows = [line for line in matrix(render_files(files, width=80)) if line.startswith("✗")]

    assert [row.split()[1] for row in rows] == [name.format("eu"), name.format("us")]
    assert all(row.endswith("✗") for row in rows)


def test_name_keeps_several_directories_that_distinguish_it() -> None:
    pairs = list(product(("eu", "us"), ("orders", "quotes")))
    paths = [
        f"infrastructure/{region}/messaging-systems/{team}/compose.yml" for region, team in pairs
    ]

    lines = matrix(render_files(dict.fromkeys(paths, SINGLE), width=80))

    names = [line.split()[1] for line in lines if line.startswith("✗")]
    assert names == [f"…/{region}/…/{team}/…" for region, team in pairs]


def test_names_stay_whole_if_they_would_be_ambiguous() -> None:
    paths = [f"orders-and-payments-{region}-of-the-company/compose.yml" for region in ("eu", "us")]

    lines = matrix(render_files(dict.fromkeys(paths, SINGLE), width=80))

    assert all(f"✗ {path}" in lines for path in paths)


def test_markdown_has_the_summary_and_then_the_entries() -> None:
    summary, _, entries = render_files({"compose.yml": SINGLE}, "markdown").partition(
        "#### Findings"
    )

    assert summary.splitlines()[2] == "**Not ready: 9 of 9 requirements not met**"
    assert summary.count("\n- **✗ ") >= 9
    assert re.search(
        r"\n- \*\*critical.*<br>compose.yml:\d+ · `no-client-authentication` · "
        r"fails tls, authentication<br>Also: [^<]+ `client-listener-plaintext`<br>Fix: ",
        entries,
    )
    assert "KAFKA_LISTENERS" not in entries


def test_markdown_shows_code_as_code() -> None:
    text = render_files({"compose.yml": SINGLE}, "markdown", conditions=PassConditions("never"))

    assert "Then: Set `KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3` once" in text
    assert "`restart: unless-stopped`" in text
    assert "\\`" not in text


@pytest.mark.parametrize(
    ("text", "markdown"),
    [
        ("set `a_b: [c]` for d_e", r"set `a_b: [c]` for d\_e"),
        ("run `helm | kafkalint`", "run `helm | kafkalint`"),
        ("`<img src=x>`", "<code>&lt;img src=x&gt;</code>"),
        ("an odd ` before [a](b)", r"an odd \` before \[a\]\(b\)"),
    ],
)
def test_backticks_in_markdown_cannot_add_markup(text: str, markdown: str) -> None:
    assert escaped_prose(text) == markdown


def test_junit_has_a_test_case_for_each_requirement(checkout: Path) -> None:
    shutil.copytree(checkout / "examples/vms/kafka-1", "kafka")
    broker = Path("kafka/server.properties").read_text().replace("/var/lib", "/tmp")

    suite = ElementTree.fromstring(render_files({"kafka/server.properties": broker}, "junit"))

    outcomes = {case.get("name"): [x.tag for x in case] for case in suite.iter("testcase")}
    assert sum(name.startswith("requirement: ") for name in outcomes) == 9
    assert outcomes["requirement: tls"] == []
    assert outcomes["requirement: storage"] == ["failure"]
    assert outcomes["requirement: monitoring"] == ["skipped"]


def test_sarif_tags_rules_with_their_requirement() -> None:
    (run,) = json.loads(render_files({"compose.yml": SINGLE}, "sarif"))["runs"]

    tags = {rule["id"]: rule["properties"]["tags"] for rule in run["tool"]["driver"]["rules"]}
    assert "requirement/acls" in tags["authorizer-missing"]
    assert run["properties"]["clusters"][0]["verdict"] == "not-ready"


def test_colour_adds_only_escape_sequences() -> None:
    coloured = render_files({"compose.yml": SINGLE}, color=True)

    assert "\x1b[1;31mNOT READY\x1b[0m" in coloured
    assert re.sub(r"\x1b\[[\d;]+m", "", coloured) == render_files({})


@pytest.mark.slow
def test_terminal_without_unicode_gets_ascii_symbols(checkout: Path) -> None:
    Path("compose.yml").write_text(SINGLE)
    environment = {**os.environ, "PYTHONIOENCODING": "ascii", "PYTHONPATH": str(checkout)}

    command = [sys.executable, "-m", "kafkalint", "check", "--lang", "en"]
    output = subprocess.run(command, capture_output=True, env=environment, check=False).stdout

    assert b"\nx zones  " in output
    assert b"\\u" not in output


def test_repository_without_kafka_is_reported() -> None:
    text = render_files({"compose.yml": "services: {web: {image: nginx}}"})

    assert text.startswith("No Kafka cluster was found.\n")


def test_option_for_details_stays_with_its_label() -> None:
    total = render_files({"compose.yml": SINGLE}).splitlines()[-2]
    text = render_files({}, width=len(total) - 1)

    assert re.search(r"\n  · all \d+ findings: --full\n", text)
