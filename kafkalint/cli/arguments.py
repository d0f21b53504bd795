"""Typed records of the values that click has parsed.

Each command has one record, with a field for each of its parameters. It inherits the fields of
shared options from the records here and in `running_cluster`. `tests/cli/test_arguments.py` checks
the names and types of the fields against click's declarations.
"""

from collections.abc import Callable
from functools import wraps

import click

from kafkalint.cli.options import Output
from kafkalint.cli.terminal import ColorChoice
from kafkalint.core.environments import EnvironmentChoice
from kafkalint.core.record import Record
from kafkalint.engine.outcome import FailOn, PassConditions


def pass_arguments[Arguments: Record, Result](
    record: type[Arguments],
) -> Callable[[Callable[[click.Context, Arguments], Result]], Callable[..., Result]]:
    """Return a decorator that calls a command with its context, and its parameters as `record`."""

    def decorate(command: Callable[[click.Context, Arguments], Result]) -> Callable[..., Result]:
        @wraps(command)
        def callback(**values: object) -> Result:
            return command(click.get_current_context(), record(**values))

        return callback

    return decorate


class SelectionArguments(Record):
    """The options that select the rules, and the environment that decides their severity."""

    environment: EnvironmentChoice
    select: tuple[str, ...]
    ignore: tuple[str, ...]
    pedantic: bool
    rules_dirs: tuple[str, ...]


class FileArguments(Record):
    """The options that select the files to audit, and supply values from outside them."""

    paths: tuple[str, ...]
    clusters: tuple[str, ...]
    kafka_version: str | None
    var_files: tuple[str, ...]
    values: tuple[str, ...]
    tf_var_env: bool
    exclude: tuple[str, ...]
    no_gitignore: bool


class ExplainArguments(FileArguments):
    """The arguments of `kafkalint explain`. `paths` is empty unless the user gives some."""

    name: str
    rules_dirs: tuple[str, ...]
    color: ColorChoice


class BaselineArguments(Record):
    """The files from which accepted findings are read, and to which they are written."""

    baseline: str | None
    write_baseline: str | None


class ReportArguments(Record):
    """The options that shape the report and the exit status."""

    outputs: list[Output]
    full: bool
    show: tuple[str, ...]
    quiet: bool
    color: ColorChoice
    fail_on: FailOn
    require_ready: bool
    allow_incomplete: bool

    @property
    def conditions(self) -> PassConditions:
        """The options that decide whether the run passes."""
        return PassConditions(self.fail_on, self.require_ready, self.allow_incomplete)
