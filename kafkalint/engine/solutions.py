"""The edits, commands and manual changes that fix a finding."""

import shlex
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.problems import Effect
from kafkalint.core.values import HIDDEN
from kafkalint.engine.edits import Edit

if TYPE_CHECKING:
    from kafkalint.engine.findings import Finding

_COMMANDS = 3
"""More similar commands than this are shown as a loop."""


class Command(NamedTuple):
    """A shell command for a running cluster, with the harm that running it can do."""

    text: str
    warning: Reason = NO_REASON

    def lines(self, language: str = "en", prompt: str = "") -> list[str]:
        """Return the command, below its warning as a shell comment. Every format prints these."""
        comments = [f"# {self.warning.render(language)}"] if self.warning else []
        return [*comments, f"{prompt}{self.text}"]


class Solution(NamedTuple):
    """The edits, commands and manual changes that fix a finding, with secrets hidden.

    Attributes:
        joint_edits: The edits for all findings of the same rule, code and cluster, if there are
            several. Their separate edits may add the same key or change the same line.
        effects: What deploying the edits does to the running cluster.
        warning: The rule's notes on the edits.
        objection: Why no edits are offered, although they could be written.
        obstacle: The finding whose message the objection quotes.
        is_marked_unsafe: Whether the rule asks for `--unsafe` whatever the effects are.
        changes_retention: Whether the edits change retention or the size or age of segments.
    """

    edits: tuple[Edit, ...] = ()
    commands: tuple[Command, ...] = ()
    manual: tuple[Reason, ...] = ()
    effects: tuple[Finding, ...] = ()
    warning: str = ""
    objection: Reason = NO_REASON
    obstacle: Finding | None = None
    is_marked_unsafe: bool = False
    changes_retention: bool = False
    joint_edits: tuple[Edit, ...] = ()

    @property
    def is_safe(self) -> bool:
        """Whether the edits at most restart brokers."""
        only_restarts = all(change.effect is Effect.RESTARTS for change in self.effects)
        return only_restarts and not self.is_marked_unsafe and not self.needs_selection

    @property
    def needs_selection(self) -> bool:
        """Whether the edits can delete data or fill disks, so that `--unsafe` is not enough."""
        return self.changes_retention or bool(self.deletions)

    @property
    def deletions(self) -> set[str]:
        """The names of the effects that delete data."""
        return {change.name for change in self.effects if change.effect is Effect.DELETES_DATA}

    def effect_lines(self) -> list[Reason]:
        """Return a line for each effect: its class and its message."""
        return list(map(_effect_line, self.effects))

    @property
    def is_whole(self) -> bool:
        """Whether the edits contain no hidden secret, so that a program can apply them."""
        return not any(HIDDEN in line for edit in self.edits for line in (*edit.old, *edit.new))

    def lines(self, language: str = "en") -> list[str]:
        """Return `- old` and `+ new` below `path:line`, then `$ command` and manual changes.

        An edit that is the same in several locations is shown once, below all of them.
        """
        locations: dict[tuple[str, ...], list[str]] = {}
        for edit in map(Edit.shown, self.edits):
            diff = (*(f"- {line}" for line in edit.old), *(f"+ {line}" for line in edit.new))
            locations.setdefault(diff, []).append(f"{edit.path}:{edit.line}")
        lines = [line for diff, paths in locations.items() for line in (*paths, *diff)]
        for warning, run in groupby(self.commands, lambda command: command.warning):
            for text in _with_loop([command.text for command in run]):
                lines += Command(text, warning).lines(language, prompt="$ ")
        lines += [phrase("manual.step", step=step).render(language) for step in self.manual]
        return lines


def _effect_line(change: Finding) -> Reason:
    return phrase(
        "warning.possible" if change.is_possible else "warning.certain",
        effect=phrase(f"effect.{change.effect}"),
        message=change.message,
    )


def _with_loop(commands: Sequence[str]) -> Sequence[str]:
    """Replace many commands that differ in one word by a shell loop."""
    words = [shlex.split(command) for command in commands]
    if len(words) <= _COMMANDS or len({len(command) for command in words}) > 1:
        return commands
    columns = list(zip(*words, strict=True))
    varying = [index for index, column in enumerate(columns) if len(set(column)) > 1]
    if len(varying) != 1:
        return commands
    (index,) = varying
    body = list(map(shell_words.quote, words[0]))
    body[index] = '"$name"'
    return [f"for name in {shell_words.join(columns[index])}; do {' '.join(body)}; done"]


def combined_solution(findings: Iterable[Finding]) -> Solution:
    """Return the edits, commands and manual steps of findings of one rule, each once."""
    solutions = [finding.solution for finding in findings]
    edits = (edit for part in solutions for edit in part.joint_edits or part.edits)
    return Solution(
        edits=tuple(dict.fromkeys(edits)),
        commands=tuple(dict.fromkeys(line for part in solutions for line in part.commands)),
        manual=tuple(dict.fromkeys(line for part in solutions for line in part.manual)),
    )
