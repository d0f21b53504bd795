"""The calls that apply a root module, with the variables and the files that they pass.

Source: the options of `terraform plan` and `apply`.
"""

import posixpath
from collections.abc import Iterator, Sequence, Set
from dataclasses import replace
from itertools import dropwhile
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import (
    Argument,
    Call,
    Parsed,
    as_pattern,
    environment_of_names,
)
from kafkalint.interpreters.commands.files import is_for_secrets
from kafkalint.interpreters.commands.index import Assignment, resolved
from kafkalint.readers.terraform import is_variables
from kafkalint.workspace.environment_files import environment_of_file

PREFIX = "TF_VAR_"

_TAKES_VALUE = regex(
    r"--?(?:var|var-file|target|exclude|replace|out|state(?:-out)?|backup|parallelism|lock-timeout"
    r"|[\w-]+-(?:dir|config|role|source|level|path|parallelism))"
).fullmatch
_DIRECTORY_OPTIONS = ("-chdir", "--working-dir", "--terragrunt-working-dir")


class Command(NamedTuple):
    """A call that applies a root module, or saves a plan for it.

    Attributes:
        directories: Patterns for the root module.
        environment: The one that it is for, or "".
        files: The variable files that it passes, or that its script copies to the module.
        assignments: Its variables in rising precedence. Those of the environment keep `PREFIX`.
        is_certain: Whether it is certainly such a call, and is in a shell.
        ends_with_file: Whether a variable file follows a `-var`, and so may replace its value.
    """

    call: Call
    directories: tuple[str, ...]
    environment: str
    files: tuple[Argument, ...]
    assignments: tuple[Assignment, ...]
    is_certain: bool
    ends_with_file: bool


def selected_state(call: Call) -> str:
    """Return the workspace or the backend that a call selects, which may name an environment."""
    if "workspace" in call.arguments and {"select", "new"} & set(call.arguments):
        return call.words[-1].pattern
    backends = [as_pattern(value) for value in call.values("-backend-config")]
    return " ".join(value for value in backends if "=" not in value or value.startswith("key="))


def command_of(call: Call, workspace: str, plans: Set[str]) -> Command | None:
    """Return the command of a call that applies or saves a plan, or None for another call.

    Args:
        call: A call of Terraform or of a wrapper.
        workspace: The state that its job has selected, or "".
        plans: The names under which its file saves plans.
    """
    found = call.subcommand(("apply", "plan"), _TAKES_VALUE)
    if found is None:
        return None
    subcommand, rest = found
    words = replace(rest, words=(*_default_arguments(call), *rest.words)).parsed(_TAKES_VALUE, 1)
    if words.has("-destroy") or (subcommand == "plan" and not words.values("-out")):
        return None
    options = [Assignment.of(word, call) for word in words.values("-var", "--var")]
    files = words.values("-var-file", "--var-file")
    open_words = _open_words(words, plans)
    if words.operands and not (options or files or open_words):
        return None  # Terraform accepts no variables beside a saved plan.

    named = _named_environment(call, files, options, workspace)
    # A saved plan is applied later, whatever its step is called.
    of_job = environment_of_names(call.names, counts_trials=subcommand != "plan")
    return Command(
        call,
        _directories(call, words),
        named or of_job or environment_of_file(call.origin.path),
        tuple(files),
        (*_variables(call), *options, *(Assignment.open(word, call) for word in open_words)),
        is_certain=subcommand != "*" and call.is_exact,
        ends_with_file=_ends_with_file(words),
    )


def _default_arguments(call: Call) -> Iterator[Argument]:
    for name, values in call.variables("TF_CLI_ARGS").items():
        if name.removeprefix("TF_CLI_ARGS") in ("", "_apply", "_plan"):
            yield from (part for word in values for part in word.as_optional_words())


def _open_words(words: Parsed, plans: Set[str]) -> list[Argument]:
    others = (word for word in words.operands if not _is_saved_plan(word, plans))
    return [*words.open_words, *others]


def _is_saved_plan(operand: Argument, plans: Set[str]) -> bool:
    is_name = operand.pattern != "*" and not operand.text.startswith("@")  # PowerShell's `@args`
    return is_name or operand.text in plans or "plan" in operand.text.lower()


def _ends_with_file(words: Parsed) -> bool:
    names = (name.lstrip("-") for name, _ in words.options)
    return "var-file" in dropwhile(lambda name: name != "var", names)


def _directories(call: Call, words: Parsed) -> tuple[str, ...]:
    directories = call.directories
    for word in words.values(*_DIRECTORY_OPTIONS)[-1:]:
        path = word.guess(0) if word.pattern == "*" else word.text
        directories = tuple(resolved(start, path) for start in directories)
    if "run-all" in call.arguments or "--all" in call.arguments:
        directories += tuple(posixpath.join(start, "**") for start in directories)
    return directories


def _named_environment(
    call: Call, files: Sequence[Argument], options: Sequence[Assignment], workspace: str
) -> str:
    chosen = [item.value for item in options if item.name in ("env", "environment", "stage")]
    words = (*files, *call.variables("TF_WORKSPACE").get("TF_WORKSPACE", ()))
    return environment_of_file(
        " ".join(("", *(word.pattern for word in words), *chosen, workspace))
    )


def _variables(call: Call) -> Iterator[Assignment]:
    """Yield the variables of a call's environment, also those that a wrapper such as `env` sets."""
    for name, words in call.variables(PREFIX).items():
        for word in words:
            if word.is_optional or word.text != f"${{{name}}}":
                origin = word.origin if word.origin.path else call.origin
                item = Assignment(as_pattern(name), word.pattern, origin, call)
                yield item._replace(environment=word.environment)
    for word in call.prefix:
        if word.text.startswith(PREFIX):
            yield Assignment.of(word, call)._replace(is_literal=False)


def with_written_files(command: Command, written: Sequence[tuple[Call, str, str]]) -> Command:
    """Add the variable files that the file of a command writes, and that Terraform then loads."""
    passed = [posixpath.basename(word.pattern) for word in command.files]
    for call, name, source in written:
        is_loaded = is_variables(name) or name in passed
        if (
            not is_loaded
            or is_for_secrets(name)
            or call.environment not in ("", command.environment or "production")
        ):
            continue
        if source:
            kept = (word for word in command.files if posixpath.basename(word.pattern) != name)
            command = command._replace(files=(Argument(source, call.origin), *kept))
        else:
            unread = Assignment("*", "*", call.origin, call)
            command = command._replace(assignments=(unread, *command.assignments))
    return command
