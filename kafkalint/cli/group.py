"""The command `kafkalint` and its subcommands, each imported when it is used."""

import importlib

import click

from kafkalint import __version__
from kafkalint.core import paths, shell_words
from kafkalint.core.errors import did_you_mean

# The summaries repeat the first sentence of each command's help, so that listing imports none.
_MAIN_COMMANDS = {
    "check": "Check Kafka deployments described by files.",
    "fix": "Show the edits that fix the findings of `kafkalint check`, or write them.",
    "live": "Check a running Kafka cluster.",
    "explain": (
        "Explain a requirement, a rule, a Kafka setting, an image's variable or a kind of subject."
    ),
    "init": "Write a .kafkalint.yaml for this directory.",
}
_OTHER_COMMANDS = {
    "plan": "Write the steps that make a running cluster ready.",
    "upgrade": "Show the steps to Kafka 4, their blockers and the next edit.",
    "show": "Show the topics or the settings of clusters, or how clusters differ.",
    "can-stop": "Check whether nodes or zones can be stopped now.",
    "access": "Show who can use a topic, or what a principal can do.",
    "rules": "List all rules with their severity and requirements.",
    "lsp": "Show findings and fixes in an editor.",
}
_COMMANDS = (*_MAIN_COMMANDS, *_OTHER_COMMANDS)
_HELP_SECTIONS = {"Commands": _MAIN_COMMANDS, "Other commands": _OTHER_COMMANDS}


def _import_command(name: str) -> click.Command:
    module = f"kafkalint.cli.{name.replace('-', '_')}"
    command: click.Command = importlib.import_module(module).command
    return command


def _suggestion(word: str) -> str:
    """Return the advice for a first argument that is not a command."""
    from kafkalint.workspace import disk  # A valid command line does not need it yet.

    if disk.exists(word) or "/" in paths.with_slashes(word):
        return f"did you mean `kafkalint check {shell_words.quote(word)}`?"
    return did_you_mean(word, _COMMANDS) or f"choose from {', '.join(_COMMANDS)}"


class _Commands(click.Group):
    """A group that lazily imports each subcommand from the module of the same name."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(_COMMANDS)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in _COMMANDS:
            return None
        return _import_command(cmd_name)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands by section, and wrap the summaries that click would cut."""
        for heading, summaries in _HELP_SECTIONS.items():
            with formatter.section(heading):
                formatter.write_dl(list(summaries.items()))

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        if args and args[0] not in _COMMANDS and not args[0].startswith("-"):
            ctx.fail(f"Unknown command '{args[0]}': {_suggestion(args[0])}")
        return super().resolve_command(ctx, args)


def _print_version(ctx: click.Context, _option: click.Parameter, is_requested: bool) -> None:
    if not is_requested or ctx.resilient_parsing:
        return
    from kafkalint.knowledge.versions import data_date  # `--help` does not need the data.

    click.echo(f"kafkalint {__version__} (Kafka release data as of {data_date()})")
    ctx.exit()


@click.group(cls=_Commands, context_settings={"help_option_names": ["--help", "-h"]})
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_version,
    help="Show the version and the date of its Kafka release data, and exit.",
)
def kafkalint() -> None:
    """Audit Apache Kafka deployments.

    `kafkalint check` audits files; `kafkalint live` audits a running cluster.
    Every option can also be set in the environment: --fail-on as KAFKALINT_FAIL_ON.
    """
