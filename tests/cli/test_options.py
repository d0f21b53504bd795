"""Command-line options: environment variables, shell completion, help and output files."""

from pathlib import Path

import click
import pytest
from click.shell_completion import ShellComplete
from directories import Tree
from invocation import Cli

from kafkalint.cli.group import kafkalint

COMMANDS = kafkalint.list_commands(click.Context(kafkalint))


@pytest.mark.parametrize("name", COMMANDS)
def test_every_option_has_its_variable(name: str) -> None:
    command = kafkalint.get_command(click.Context(kafkalint), name)
    assert command is not None
    context = command.make_context(name, [], resilient_parsing=True)
    for option in command.params:
        if not isinstance(option, click.Option):
            continue
        flag = next((word for word in option.opts if word.startswith("--")), option.opts[0])
        variable = "KAFKALINT_" + flag.lstrip("-").replace("-", "_").upper()
        if (name, flag) == ("rules", "--format"):
            variable = "KAFKALINT_RULES_FORMAT"  # KAFKALINT_FORMAT is for reports.
        automatic = f"{context.auto_envvar_prefix}_{str(option.name).upper()}"
        assert (option.envvar or automatic) == variable


@pytest.mark.parametrize(
    ("line", "word"),
    [
        ("kafkalint ex", "explain"),
        ("kafkalint check --fail-on cr", "critical"),
        ("kafkalint check --format sa", "sarif"),
        ("kafkalint check --select min-isr-t", "min-isr-too-low"),
        ("kafkalint check --ignore zones", "zones"),
        ("kafkalint explain min-isr-t", "min-isr-too-low"),
    ],
)
def test_shell_completes_words(line: str, word: str) -> None:
    *before, begun = line.split()
    completion = ShellComplete(kafkalint, {}, "kafkalint", "_KAFKALINT_COMPLETE")
    assert [item.value for item in completion.get_completions(before[1:], begun)] == [word]


@pytest.mark.parametrize(
    ("short", "name"), [("prod", "production"), ("staging", "test"), ("dev", "development")]
)
def test_short_environment_names(short: str, name: str) -> None:
    command = kafkalint.get_command(click.Context(kafkalint), "check")
    assert command is not None
    with command.make_context("check", ["--no-config", "--env", short]) as context:
        assert context.params["environment"] == name


def test_configuration_selects_a_requirement(tree: Tree, cli: Cli) -> None:
    tree({"config.yaml": "select: [tls, acls]\nignore: [acls]\n"})
    result = cli("rules", "--config", "config.yaml")
    assert result.status == 0
    assert "inter-broker-plaintext" in result.stdout
    assert "authorizer-missing" not in result.stdout


def test_help_has_whole_summaries_in_a_narrow_terminal() -> None:
    text = kafkalint.get_help(click.Context(kafkalint, terminal_width=50))
    commands = text.partition("Commands:")[2]
    assert "can-stop" in commands
    assert "..." not in commands


def test_help_lists_the_main_commands_before_the_others() -> None:
    text = kafkalint.get_help(click.Context(kafkalint, terminal_width=200))
    main, other = text.partition("Commands:\n")[2].split("\nOther commands:\n")

    main_names = [row.split()[0] for row in main.splitlines()]
    other_names = [row.split()[0] for row in other.splitlines()]

    assert main_names == ["check", "fix", "live", "explain", "init"]
    assert main_names + other_names == COMMANDS


def test_help_groups_all_options_of_check(cli: Cli) -> None:
    result = cli("check", "--help")
    sections = dict(part.partition(":\n")[::2] for part in result.stdout.split("\n\n"))
    assert sections["Options"].count("--") == 1
    assert "--select RULE|GROUP|REQUIREMENT" in sections["Rule selection"]


BROKER = "broker.id=1\nzookeeper.connect=zk:2181\n"


@pytest.mark.parametrize(("formats", "start"), [([], "critical["), (["--format=json"], "{")])
def test_output_file_replaces_standard_output(cli: Cli, formats: list[str], start: str) -> None:
    result = cli("check", *formats, "-o", "report", files={"server.properties": BROKER})
    assert result.status == 1

    assert result.stdout == ""
    assert Path("report").read_text().startswith(start)


def test_output_file_that_no_format_uses_is_a_usage_error(cli: Cli) -> None:
    result = cli("check", "--format", "json=report.json", "-o", "report.txt")
    assert result.status == 2
    assert "--output is unused" in result.stderr


def test_short_verbose_option_logs(cli: Cli) -> None:
    result = cli("check", "-v", files={"server.properties": BROKER})

    assert "kafkalint: read " in result.stderr


@pytest.mark.parametrize("name", COMMANDS)
def test_help_lists_a_command_with_the_summary_of_its_own_help(name: str) -> None:
    context = click.Context(kafkalint, terminal_width=200)
    command = kafkalint.get_command(context, name)
    assert command is not None

    rows = [row.split(maxsplit=1) for row in kafkalint.get_help(context).splitlines()]

    assert [name, command.get_short_help_str(limit=200)] in rows
