"""The command lines of Helm, helmfile and `argocd app`.

Sources: the flags of `helm install` and `helm upgrade` in Helm 3 and 4, `helmfile apply` and
`argocd app create`.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands.calls import Argument, Call, Parsed
from kafkalint.interpreters.commands.index import Assignment

_TAKES_VALUE = regex(
    r"-[fnlop]|--(?:values(?:-literal-file)?|(?:helm-|state-values-)?set[\w-]*|parameter|namespace"
    r"|version|timeout|repo|kube(?!-insecure)[\w-]+|description|labels|history-max"
    r"|output(?:-dir)?|username|password|[a-z-]+-file|keyring|name-template|post-renderer(?:-args)?"
    r"|re[a-z]+-(?:config|cache)|burst-limit|qps|colou?r|content-cache|api-versions)"
).fullmatch
_HELMFILE_TAKES_VALUE = regex(r"-[bcek]|--(?:environment|file|selector|concurrency|[\w-]*args)")
_SETS = regex(r"-p|--parameter|--(?:helm-|state-values-)?set[\w-]*")
_FILE_OPTIONS = ("-f", "--values", "--values-literal-file")
_NOT_INSTALLING = ("diff", "plugin")
"""These have subcommands of the same names."""
_PAIR = regex(r"(?:\{[^{}]*\}|\\.|[^,])+")
_LATER_NAME = regex(r",([^,=\s\"]++)=")
"""A further key in `a=1,b=2`. A match inside a JSON string only makes one more value unknown."""


class Installation(NamedTuple):
    """A command that installs a chart.

    Attributes:
        subcommand: As written, or "*" if it is a variable.
        words: Its words, without those that only other environments add.
        chart: A pattern for the chart, or "".
    """

    call: Call
    subcommand: str
    words: Parsed
    chart: str

    @property
    def files(self) -> list[str]:
        """Patterns for its values files, in order."""
        words = self.words.values(*_FILE_OPTIONS)
        return [name for word in words for name in word.pattern.split(",")]

    @property
    def has_exact_files(self) -> bool:
        """Whether it passes the same values files in every run."""
        return not any(word.is_optional for word in self.words.values(*_FILE_OPTIONS))

    def assignments(self) -> Iterator[tuple[str, Assignment]]:
        """Yield the values that it sets itself, each with its option."""
        for option, word in self.words.options:
            if _SETS.fullmatch(option):
                yield from ((option, item) for item in self._pairs(option, word))

    def _pairs(self, option: str, word: Argument) -> Iterator[Assignment]:
        whole = Assignment.of(word, self.call)
        if option.endswith(("-json", "-file")):
            name = "*" if whole.name.lstrip().startswith("{") else whole.name
            for key in (name, *_LATER_NAME.findall(word.pattern)):
                yield whole._replace(name=key, value="*", is_literal=False)
            return
        for pair in [word.pattern] if option.endswith("-literal") else _PAIR.findall(word.pattern):
            text = pair.replace("*", "${value}")
            part = Argument(text, word.origin, names=word.names, is_doubted=word.is_doubted)
            item = Assignment.of(part, self.call)
            is_plain = not word.is_optional and set(pair).isdisjoint("{[\\")
            yield item._replace(is_literal=item.is_literal and is_plain)


def installation(call: Call, *, with_template: bool) -> Installation | None:
    """Return what a call of Helm installs, or None if it certainly installs nothing."""
    subcommands = ("install", "upgrade", *(["template"] if with_template else []))
    found = _for_production(call).subcommand((*subcommands, *_NOT_INSTALLING), _TAKES_VALUE)
    if found is None or found[0] in _NOT_INSTALLING:
        return None
    subcommand, rest = found

    def takes_value(option: str) -> object:
        # `--server-side` is a switch of the other subcommands.
        return _TAKES_VALUE(option) or (subcommand, option) == ("upgrade", "--server-side")

    words = rest.parsed(takes_value, 2)
    modes = [word.pattern for word in words.values("--dry-run") if not word.is_optional]
    if modes and modes[-1] not in ("none", "false", "*"):
        return None
    chart = words.operands[-1].likely if words.operands else ""
    return Installation(call, subcommand, words, chart)


def argo_installations(calls: Sequence[Call]) -> Iterator[Installation]:
    """Yield the calls of `argocd app` in one file. `app set` does not repeat the path."""
    path = ""
    for call in calls:
        if call.arguments[:2] in (("app", "create"), ("app", "set")):
            words = call.parsed(
                lambda name: _TAKES_VALUE(name) or name == "--path", len(call.words)
            )
            path = next((word.likely for word in words.values("--path")), path)
            if path:
                yield Installation(call, "*", words, f"./{path}")


def helmfile_installation(call: Call) -> Installation | None:
    """Return what a call of helmfile adds to its releases, or None if it installs nothing."""

    def takes_value(option: str) -> object:
        return _TAKES_VALUE(option) or _HELMFILE_TAKES_VALUE.fullmatch(option)

    found = _for_production(call).subcommand(("apply", "sync"), takes_value)
    return found and Installation(call, found[0], found[1].parsed(takes_value, 0), "")


def _for_production(call: Call) -> Call:
    own = ("", "production", call.environment)
    return replace(call, words=tuple(word for word in call.words if word.environment in own))
