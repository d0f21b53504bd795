"""A report shows the settings that an edit changes, and no other text of their lines."""

import json
from pathlib import Path

import pytest
from invocation import Cli

from kafkalint.engine.edits import Edit

PRIVATE = "horse staple"
COMPOSE = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: [data:/var/lib/kafka/data]
    environment:%s
"""
UNCLEAN = "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE"
NODE = "\n      KAFKA_NODE_ID: 1\n      KAFKA_PROCESS_ROLES: broker,controller\n"
FILES = {
    "comment": {"compose.yml": COMPOSE % f'{NODE}      {UNCLEAN}: "true"  # {PRIVATE}'},
    "neighbour": {
        "compose.yml": COMPOSE % f' {{KAFKA_NODE_ID: 1, NOTE: {PRIVATE}, {UNCLEAN}: "true"}}'
    },
    "block comment": {
        "main.tf": f"""\
resource "kafka_topic" "orders" {{
  name               = "orders"
  partitions         = 3
  replication_factor = 3
  config = {{
    "unclean.leader.election.enable" = "true" /* {PRIVATE} */
  }}
}}
"""
    },
}
FILES["comment without a space"] = {
    "main.tf": FILES["block comment"]["main.tf"].replace(
        f'"true" /* {PRIVATE} */', f"true#{PRIVATE}"
    )
}
CHECK = ("check", "--env=production", "--select=unclean-leader-election-enabled")
each_file = pytest.mark.parametrize("files", FILES.values(), ids=FILES)


@pytest.mark.slow
@each_file
@pytest.mark.parametrize("option", ["--full", "--format=html"])
def test_page_shows_only_the_changed_setting(cli: Cli, files: dict[str, str], option: str) -> None:
    output = cli(*CHECK, option, files=files).stdout

    assert any("+ " in line and "false" in line for line in output.splitlines())
    assert PRIVATE not in output


@each_file
def test_json_has_a_reason_instead_of_the_whole_line(cli: Cli, files: dict[str, str]) -> None:
    (finding,) = cli(*CHECK, "--edits", "--format=json", files=files).json["findings"]

    assert finding["edits"] == []
    assert "kafkalint fix" in finding["no_edit_reason"]
    assert PRIVATE not in json.dumps(finding)


@each_file
def test_sarif_replaces_only_the_value(cli: Cli, files: dict[str, str]) -> None:
    result = cli(*CHECK, "--edits", "--format=sarif", files=files)

    ((fix,),) = [entry["fixes"] for entry in result.json["runs"][0]["results"]]
    ((replacement,),) = [change["replacements"] for change in fix["artifactChanges"]]
    region = replacement["deletedRegion"]
    line = Path(*files).read_text().splitlines()[region["startLine"] - 1]
    assert line[region["startColumn"] - 1 : region["endColumn"] - 1] == "true"
    assert replacement["insertedContent"]["text"] == "false"
    assert PRIVATE not in result.stdout


def test_explain_shows_no_comment_and_no_context(cli: Cli) -> None:
    settings = f"{NODE}      # {PRIVATE}\n      KAFKA_LOG_DIRS: /tmp/kafka # {PRIVATE}\n"
    files = {"compose.yml": COMPOSE % f"{settings}      NOTE: {PRIVATE}"}

    output = cli("explain", "storage", ".", files=files).stdout

    assert "-      KAFKA_LOG_DIRS: /tmp/kafka\n" in output
    assert PRIVATE not in output


@pytest.mark.parametrize(
    ("old", "new", "shown"),
    [
        ("listeners=A://:1,B://:2", "listeners=A://:1,B://:3", "listeners=A://:1,B://:3"),
        ("min.insync.replicas 1", "min.insync.replicas 2", "min.insync.replicas 2"),
        ("size = 1//note", "size = 2//note", "size = 2"),
        ("  KEY: ${VALUE:-1}", "  KEY: ${VALUE:-3}", "  KEY: ${VALUE:-3}"),
        ("- {name: KEY, value: 1}", "- {name: KEY, value: 3}", "- {name: KEY, value: 3}"),
        ("config: {a: x, b: 1, c: y}", "config: {a: x, b: 2, c: y}", "config: {…, b: 2, …}"),
        ("tool --a x --b 1 && y", "tool --a x --b 3 && y", "… --b 3 && …"),
        ("tool --set a=x,b=1", "tool --set a=x,b=2", "…,b=2"),
        ('text = "a=1\\nb=x\\nc=1"', 'text = "a=2\\nb=x\\nc=2"', 'text = "a=2…c=2"'),
    ],
)
def test_unchanged_words_are_omitted(old: str, new: str, shown: str) -> None:
    assert Edit("file", 1, 1, (old,), (new,)).shown().new == (shown,)
