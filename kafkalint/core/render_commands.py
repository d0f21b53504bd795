"""Commands that pipe a deployment which kafkalint cannot evaluate into `check -`.

They run in the working directory. A word in capitals stands for what the files do not show.
"""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core import shell_words
from kafkalint.core.regex import regex

PIPE_TO_CHECK = " | kafkalint check -"
KUBECTL = "kubectl get kafka,kafkanodepool,kafkatopic,kafkauser -A -o yaml"

_LITERAL = regex(r"(?!-)[\w ./:+,=~^*<>()'-]+")
"""Excludes options, templates, credentials in URLs, and backticks, which end the command."""


def word(text: str, placeholder: str) -> str:
    """Quote untrusted text as one argument, or return `placeholder` if it is not literal."""
    return shell_words.quote(text) if _LITERAL.fullmatch(text) else placeholder


def run(command: str, directory: str = "") -> str:
    """Return the advice to check the output of a command that must run in `directory`."""
    if directory not in ("", "."):
        command = f"(cd {word(directory, 'DIR')} && {command})"
    elif " && " in command:
        command = f"({command})"
    return f"run `{command}{PIPE_TO_CHECK}`"


def plan(directory: str, program: str = "terraform") -> str:
    """Return the advice for a root module or a Terragrunt unit."""
    return run(f"{program} plan -out=tfplan >&2 && {program} show -json tfplan", directory)


def kustomize(directory: str) -> str:
    """Return the advice for an overlay."""
    return run(f"kustomize build {word(directory or '.', 'DIR')}")


def helmfile(path: str, environment: str = "") -> str:
    """Return the advice for a helmfile."""
    return run(f"helmfile -f {word(path, 'FILE')}{_options(environment=environment)} template")


def helm(chart: str, values: Iterable[str] = (), name: str = "", **options: str) -> str:
    """Return the advice for a chart. `chart` and each of `values` are "" if they are unknown."""
    words = [word(name, ""), word(chart, "CHART"), *(f"-f {word(x, 'VALUES')}" for x in values)]
    return run(f"helm template {' '.join(filter(None, words))}{_options(**options)}")


def helm_archive(path: str) -> str:
    """Return the advice for a chart archive: its parent chart, if it is a dependency."""
    parent, separator, _ = f"./{path}".rpartition("/charts/")
    return helm(parent.removeprefix("./") if separator else path)


def _options(**options: str) -> str:
    return "".join(f" --{key} {word(text, key.upper())}" for key, text in options.items() if text)
