"""Examples and suggestions in help, errors and hints work when they are followed."""

import re
import shlex
from pathlib import Path

import click
import pytest
from directories import Tree
from invocation import Cli
from transcripts import output_of

from kafkalint.cli.group import kafkalint
from kafkalint.syntax import checked_yaml

CONTEXT = click.Context(kafkalint)
BROKER = {"infra/server.properties": "broker.id=1\nzookeeper.connect=zk:2181\nlog.dirs=/data\n"}


@pytest.mark.parametrize("name", kafkalint.list_commands(CONTEXT))
def test_help_ends_with_examples_that_parse(cli: Cli, name: str) -> None:
    examples = cli(name, "--help").stdout.partition("Examples:\n")[2].splitlines()

    assert len(examples) in (2, 3)
    command = kafkalint.get_command(CONTEXT, name)
    assert command is not None
    for example in examples:
        arguments = shlex.split(example.split(f"kafkalint {name}")[1])
        command.make_parser(click.Context(command)).parse_args(arguments)


@pytest.mark.parametrize("name", kafkalint.list_commands(CONTEXT))
def test_short_help_fits_a_screen_and_has_examples_first(name: str) -> None:
    lines = output_of(f"{name} -h").splitlines()

    assert len(lines) <= 35
    assert max(map(len, lines)) <= 80
    assert lines.index("Examples:") < lines.index("Common options:")


def test_short_help_of_check_has_the_options_for_more_and_less_output() -> None:
    short_help = output_of("check -h")

    assert "  --full  " in short_help
    assert "  -q, --quiet  " in short_help


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "mark"),
    [
        ("-o report.sarif", '"runs"'),
        ("-o report.JSON", '"findings"'),
        ("-o report.html", "<html"),
        ("-o report.md", "### kafkalint"),
        ("-o report.txt", "  --> infra"),
        ("--format text -o report.json", "  --> infra"),
    ],
)
def test_extension_is_the_default_format(options: str, mark: str, tree: Tree) -> None:
    tree(BROKER)

    output_of(f"check {options}")

    assert mark in Path(options.split()[-1]).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("command", "advice"),
    [
        ("check --sarif", "Did you mean '--format sarif'?"),
        ("check --fix", "Did you mean 'kafkalint fix'?"),
        ("check --severity=high", "Did you mean '--fail-on'?"),
        ("live --severity high", "Did you mean '--fail-on'?"),
        ("live --security-protocol=SSL", "Did you mean '-X security.protocol=VALUE'?"),
        ("explain zone", "did you mean 'zones'?"),
        ("./infra", "did you mean `kafkalint check ./infra`?"),
        ("infra", "did you mean `kafkalint check infra`?"),
        ("chek", "did you mean 'check'?"),
        ("check ./infar", "did you mean './infra'?"),
        ("fix infr/server.propertes", "did you mean 'infra/server.properties'?"),
        ("check deploy/infra", "check the spelling"),
        ("check infra/server.properties/x", "check the spelling"),
    ],
)
def test_mistyped_command_line_gets_a_suggestion(cli: Cli, command: str, advice: str) -> None:
    result = cli(*command.split(), files=BROKER)
    assert result.status == 2
    assert advice in result.stderr


@pytest.mark.parametrize(
    ("command", "advice"), [("live --fix", "kafkalint fix"), ("init --severity", "--fail-on")]
)
def test_suggestion_is_omitted_where_it_does_not_apply(cli: Cli, command: str, advice: str) -> None:
    result = cli(*command.split())
    assert result.status == 2
    assert advice not in result.stderr


@pytest.mark.parametrize(
    "text",
    [
        *(f"{key}: [[]]" for key in checked_yaml.schema("config")["properties"]),
        "alerts: monitoring",
        "declared: monitoring",
        "declard: {}",
        "unheard-of: 1",
        "select: [unheard-of]",
        "kafka-version: newest",
        "alerts: [a]\nalerts: [b]",
        "- a list",
        "alerts: [",
    ],
)
def test_configuration_error_shows_a_valid_example(cli: Cli, text: str) -> None:
    result = cli("check", files={**BROKER, ".kafkalint.yaml": text})
    assert result.status == 2
    (example,) = re.findall("For example: `(.*)`", result.stderr)
    assert checked_yaml.validate("", example, "config")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["quorum", "monitoring"])
def test_declaration_in_a_hint_decides_the_requirement(tree: Tree, cli: Cli, name: str) -> None:
    def requirement() -> dict[str, str]:
        (cluster,) = cli("check", "--format=json").json["clusters"]
        return next(row for row in cluster["requirements"] if row["id"] == name)

    tree(BROKER)
    (entry,) = re.findall("`(declared: .*?)`", requirement()["hint"])
    Path(".kafkalint.yaml").write_text(entry.replace("REASON", "Verified by the SRE team"))

    assert requirement()["status"] == "met"
