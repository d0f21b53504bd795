"""The command line as the user typed it, for commands that repeat its paths and options."""

import os
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

import click

from kafkalint.audit.cluster_selection import parse_selection
from kafkalint.cli.group import kafkalint
from kafkalint.cli.local_path import LocalPath
from kafkalint.core import paths as local_paths
from kafkalint.core import shell_words
from kafkalint.core.render_commands import TF_WORKSPACE, in_workspace
from kafkalint.core.requirement_ids import SECURITY_REQUIREMENTS
from kafkalint.engine.findings import AUTO

_KEY = "kafkalint.cli.invocation"
_FOR_ONE_RUN = frozenset(
    {"--format", "--output", "--edits", "--quiet", "--verbose", "--color", "--show"}
    | {"--write-baseline", "--prune-baseline", "--snapshot", "--canary"}
)
"""Options that no other command repeats: they shape one report, or write something."""
_MODES = ("--new", "--write")
"""The flags that precede the arguments, because they change what a command does."""


@dataclass(frozen=True)
class Invocation:
    """The positional arguments and the options of a command line.

    Attributes:
        options: The values of each option by its first name, such as "--env". A flag has none.
    """

    arguments: tuple[str, ...]
    options: Mapping[str, tuple[str, ...]]

    def with_arguments(self, *arguments: str) -> Invocation:
        """Return it with other positional arguments."""
        return replace(self, arguments=arguments)

    def with_option(self, name: str, *values: str) -> Invocation:
        """Return it with an option that replaces any earlier values."""
        return replace(self, options={**self.options, name: values})

    def securing(self) -> Invocation:
        """Return it with the selection that makes `fix --new` secure a Compose cluster."""
        return self.without({"--ignore"}).with_option("--select", ",".join(SECURITY_REQUIREMENTS))

    def explaining(self, name: str) -> str:
        """Return the command line that explains a rule or a requirement for its paths."""
        paths = self.arguments or (".",)
        invocation = self.with_arguments(name, *paths)
        has_common_environment = self.options.get("--env", (AUTO,)) != (AUTO,)
        selection = parse_selection(self.options.get("--cluster", ()))
        if has_common_environment and selection.environments:
            # With --env, which `explain` lacks, env:NAME has selected every cluster.
            invocation = invocation.without({"--cluster"})
        return invocation.command_line("explain")

    def without(self, names: Container[str]) -> Invocation:
        """Return it without these options."""
        options = {name: values for name, values in self.options.items() if name not in names}
        return replace(self, options=options)

    def command_line(self, name: str) -> str:
        """Return a quoted command line for a command, with the options that it accepts."""
        command = kafkalint.get_command(click.Context(kafkalint), name)
        assert command is not None
        accepted = {param.opts[0] for param in command.params} - _FOR_ONE_RUN
        start = ["kafkalint", name]
        start += [mode for mode in _MODES if mode in self.options and mode in accepted]
        options = []
        for option, values in self.without(_MODES).options.items():
            if option in accepted:
                options += _words(option, values)
        # A path that looks like an option can only have followed the same separator.
        if any(argument.startswith("-") for argument in self.arguments):
            line = shell_words.join([*start, *options, "--", *self.arguments])
        else:
            line = shell_words.join([*start, *self.arguments, *options])
        if "--tf-var-env" in options:  # The variable may have been set for this run only.
            return in_workspace(line, os.environ.get(TF_WORKSPACE, ""))
        return line


def record(ctx: click.Context, words: Sequence[str]) -> None:
    """Keep a command's words for `invocation_of`. Raises click.UsageError."""
    values, _, params = ctx.command.make_parser(ctx).parse_args(list(words))
    arguments: list[str] = []
    options = {}
    for param in params:
        typed = _texts(values.get(param.name or ""))
        if isinstance(param.type, LocalPath):
            typed = tuple(map(local_paths.with_slashes, typed))
        if isinstance(param, click.Option):
            options[param.opts[0]] = typed
        else:
            arguments += typed
    ctx.meta[_KEY] = Invocation(tuple(arguments), options)


def invocation_of(ctx: click.Context) -> Invocation:
    """Return the command line that `record` kept."""
    invocation = ctx.meta[_KEY]
    assert isinstance(invocation, Invocation)
    return invocation


def _texts(value: object) -> tuple[str, ...]:
    """Return what the parser found for a parameter; nothing for a flag or a missing argument."""
    if isinstance(value, str):
        return (value,)
    return tuple(value) if isinstance(value, list | tuple) else ()


def _words(option: str, values: Iterable[str]) -> list[str]:
    return [word for value in values for word in (option, value)] or [option]
