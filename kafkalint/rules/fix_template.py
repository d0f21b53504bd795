"""The `fix:` of a rule: a text, or a change of the model that `fixes` writes into the files."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from kafkalint.expression import ExpressionError, Template
from kafkalint.expression.expression import allow_work
from kafkalint.expression.expression_tree import Environment, Index, Select
from kafkalint.facts.listeners.listener_migration import ONE_BY_ONE, WAIT
from kafkalint.facts.nodes.node_roles import broker_count
from kafkalint.facts.nodes.platform_names import PLATFORMS
from kafkalint.formats import checked_yaml
from kafkalint.model import Cluster
from kafkalint.rules import rule_file
from kafkalint.safety import shell_words
from kafkalint.values import Value

EFFECTS = {
    "now": "This takes effect at once.",
    "restart": "This takes effect after a restart.",
    "rolling-restart": f"{ONE_BY_ONE}.",
    "replaces-resource": "This replaces the resource and deletes its data: copy the data first.",
    "new-clusters-only": "This can only be chosen when the cluster is created.",
}
"""How a change takes effect, mapped to its description."""

_RECREATED = {
    "restart": "Apply this with `docker compose up -d`, which recreates the container.",
    "rolling-restart": (
        f"Recreate the brokers one at a time with `docker compose up -d SERVICE`, {WAIT}."
    ),
}
"""The same in a Compose project, where a restart keeps the old settings."""

_ROLLING = ("strimzi", "cfk", "koperator")
"""Operators that apply a change to one broker after the other."""

_ELSEWHERE = "This needs several stages: `kafkalint check --full` shows them for your cluster."

CHANGES = ("set", "override", "service", "argument")
"""The keys of `fix:` that hold settings, a topic's own, attributes of a service, arguments."""


class Entry(NamedTuple):
    """What one key is changed to; `old` is the element of a list that `new` replaces.

    For the target "alert", `key` is a signal on which there has to be one.
    """

    target: str  # one of CHANGES, or "alert"
    key: str
    new: str | None  # None removes it
    old: str = ""


class _Pattern(NamedTuple):
    """An entry before its expressions are filled in."""

    target: str
    path: checked_yaml.Path
    key: Template
    new: Template | None
    old: Template | None = None


class FixTemplate:
    """What a rule says about curing what it finds.

    Raises MisplacedError for a template with a mistake in it.
    """

    def __init__(self, written: str | checked_yaml.Mapping) -> None:
        self.is_text = isinstance(written, str)
        fix = {"summary": written} if isinstance(written, str) else written
        self.effect = rule_file.text(fix, "effect")
        self.is_unsafe = rule_file.text(fix, "unsafe") == "true"
        self.commands = _texts(fix, "command")
        self.entries = tuple(_patterns(fix))
        self._lines = tuple(_lines(fix))
        self.stages = _texts(fix, "stages")
        self.by_hand = rule_file.text(fix, "by-hand")
        self._note = _texts(fix, "note")
        summary = rule_file.text(fix, "summary").strip()
        if not self.is_text:
            summary += "" if summary.endswith(".") else "."
        self._summary = _template(("summary",), summary)

    @property
    def summary(self) -> str:
        """The sentence before all else that is to be said; "" where that is one text with it."""
        return "" if self.is_text else self._summary.text

    def is_staged(self, environments: Sequence[Environment]) -> bool:
        """Whether the last state must not be written at once for the subjects of a finding."""
        return any(stage.render(environments).strip() for stage in self.stages)

    def render(self, environments: Sequence[Environment]) -> str:
        """The instructions shown beside the edits, for the subjects of one finding."""
        effect = self._effect(environments[0]["cluster"])
        return self._text(lambda template: template.render(environments), effect, ())

    @cached_property
    def text(self) -> str:
        """The same with the changes, its expressions not filled in: for a page about the rule."""
        has_steps = any(_is_worked_out(stage) for stage in self.stages)
        text = self._text(
            lambda template: "" if _is_worked_out(template) else template.text,
            "" if has_steps else EFFECTS.get(self.effect, ""),
            self._lines,
        )
        if has_steps:
            text += f"\n\n{_ELSEWHERE}"
        return f"{text}\n\nThis is done by hand: {self.by_hand}." if self.by_hand else text

    def _effect(self, cluster: Cluster) -> str:
        """How the change takes effect: platforms restart brokers, and commands need no restart."""
        is_single = broker_count(cluster).or_else(0) == 1
        if cluster.platform == "compose" and self.effect in _RECREATED:
            return _RECREATED["restart" if is_single else self.effect]
        if self.effect == "rolling-restart" and is_single:
            return EFFECTS["restart"]
        if "restart" in self.effect and self.entries:
            if cluster.running is not None:
                return ""
            if cluster.managed is not None or cluster.platform in _ROLLING:
                return f"{PLATFORMS[cluster.platform]} restarts the brokers one at a time."
        return EFFECTS.get(self.effect, "")

    def _text(self, render: Callable[[Template], str], effect: str, lines: Sequence[str]) -> str:
        stages = [text for stage in self.stages if (text := render(stage).strip())]
        effect = "This needs several stages:" if stages else effect
        parts = [
            f"{render(self._summary)} {effect}".rstrip(" "),
            *(f"{number}. {stage}" for number, stage in enumerate(stages, 1)),
            "\n".join(f"    {line}" for line in lines),
            *(render(note) for note in self._note),
        ]
        return "\n\n".join(part.strip("\n") for part in parts if part.strip())

    def templates(self) -> Iterator[tuple[checked_yaml.Path, Template]]:
        """Every template with its place below `fix:`."""
        yield (() if self.is_text else ("summary",)), self._summary
        lists = {"command": self.commands, "stages": self.stages, "note": self._note}
        for key, templates in lists.items():
            yield from (((key, number), each) for number, each in enumerate(templates))
        for pattern in self.entries:
            for template in (pattern.key, pattern.old, pattern.new):
                if template is not None:
                    yield pattern.path, template

    def changes(self, environment: Environment) -> tuple[Entry, ...]:
        """What is to be changed for one subject, without what comes out empty."""
        filled = [_fill(pattern, environment) for pattern in self.entries]
        return tuple(
            dict.fromkeys(
                entry._replace(key=key.strip())
                for entry in filled
                if entry is not None
                for key in entry.key.split(",")
            )
        )

    def commands_for(self, environment: Environment) -> tuple[str, ...]:
        """The commands for one subject of a running cluster, without those that are unclear.

        What is filled in is quoted, as a consumer group may have any name. A template that is
        nothing but an expression gives whole commands, one a line, which its fact has quoted.
        """
        lines: list[str] = []
        for command in self.commands:
            text = _text(command, environment)
            if text and any(isinstance(piece, str) and piece for piece in command.pieces):
                lines.append(_quoted(command, environment))
            else:
                lines += text.splitlines()
        return tuple(lines)


class MisplacedError(ExpressionError):
    """A mistake in a template of `fix:`; `path` leads to it."""

    def __init__(self, path: checked_yaml.Path, mistake: ExpressionError) -> None:
        super().__init__(mistake.message, mistake.start, mistake.end)
        self.path = path


def _patterns(fix: checked_yaml.Mapping) -> Iterator[_Pattern]:
    for target in CHANGES:
        for key, value in rule_file.mapping(fix, target).items():
            path = (target, key)
            name = _template(path, key)
            if isinstance(value, dict):
                for old, new in value.items():
                    place = (*path, old)
                    yield _Pattern(target, place, name, _template(place, new), _template(path, old))
            else:
                yield _Pattern(target, path, name, _template(path, value))
    if signals := rule_file.text(fix, "alert"):
        yield _Pattern("alert", ("alert",), _template(("alert",), signals), None)
    for number, key in enumerate(rule_file.texts(fix, "unset")):
        yield _Pattern("set", ("unset", number), _template(("unset", number), key), None)


def _is_worked_out(template: Template) -> bool:
    """Whether it is nothing but a fact, which has no text where no cluster is spoken of."""
    expressions = template.expressions
    return not any(piece for piece in template.pieces if isinstance(piece, str)) and all(
        isinstance(expression.tree, (Select, Index)) for expression, _ in expressions
    )


def _fill(pattern: _Pattern, environment: Environment) -> Entry | None:
    key = _text(pattern.key, environment)
    if not key or pattern.new is None:
        return Entry(pattern.target, key, None) if key else None
    new = _text(pattern.new, environment)
    old = _text(pattern.old, environment) if pattern.old else ""
    if not new or (pattern.old is not None and not old):
        return None
    return Entry(pattern.target, key, new, old)


def _text(template: Template, environment: Environment) -> str:
    """The filled-in text, "" where a part of it is absent or unknown."""
    for expression, _ in template.expressions:
        allow_work(environment)
        result = expression.run(environment)
        if result is None or (type(result) is Value and not result.is_known):
            return ""
    return template.render([environment]).strip()


def _quoted(command: Template, environment: Environment) -> str:
    """The command, with everything that is filled in quoted for the shell."""
    return "".join(
        piece if isinstance(piece, str) else shell_words.quote(piece(environment))
        for piece in command.pieces
    )


def _lines(fix: checked_yaml.Mapping) -> Iterator[str]:
    """The changes as a properties file, a Compose file or Terraform would hold them."""
    separators = {"set": "=", "override": "=", "service": ": ", "argument": " = "}
    for target, separator in separators.items():
        for key, value in rule_file.mapping(fix, target).items():
            values: Sequence[Any] = [*value.values()] if isinstance(value, dict) else [value]
            yield from (f"{key}{separator}{each}" for each in values)


def _texts(fix: checked_yaml.Mapping, key: str) -> tuple[Template, ...]:
    one = rule_file.text(fix, key)
    texts = (one,) if one else rule_file.texts(fix, key)
    return tuple(_template((key, number), text) for number, text in enumerate(texts))


def _template(path: checked_yaml.Path, text: str) -> Template:
    try:
        return Template(text)
    except ExpressionError as mistake:
        raise MisplacedError(path, mistake) from None
