"""One rule: what is required of which subjects, how bad its breach is, and what to say.

Only the head of a rule file (everything before `why:`) is read to judge; the prose and
the examples are read on demand.
"""

from __future__ import annotations

import re
from functools import cache, cached_property
from typing import NamedTuple

from kafkalint import __version__
from kafkalint.errors import FileError
from kafkalint.expression import Expression, ExpressionError, Template
from kafkalint.expression.expression_tree import Environment
from kafkalint.findings import ENVIRONMENTS, Severity
from kafkalint.formats import checked_yaml
from kafkalint.rules import rule_file
from kafkalint.rules.fix_template import FixTemplate, MisplacedError
from kafkalint.safety.visible import visible

SEVERITIES: dict[str, Severity | None] = {
    **{severity.word: severity for severity in Severity},
    "off": None,
}


IMPACTS = ("broken", "data-loss", "exposure", "outage", "upkeep")
"""What a fault does, in the order in which findings are read: what does not work now is first."""


class Example(NamedTuple):
    """A deployment and what the rule says of it: "good", "bad" or "undecided".

    `files` are names to texts; in a bad one a comment `finding: rule-id` stands on the line
    above each finding, and `by_hand` says why no edit cures it, where none does. `check` is
    the file that is checked, "" for all of them. What a running cluster is found to be wrong in
    has no line: `finds` are the logical places of its findings.
    """

    verdict: str
    files: dict[str, str]
    check: str = ""
    environment: str = "production"
    kafka_version: str = ""
    name: str = ""
    finds: tuple[str, ...] = ()
    by_hand: str = ""


class Escalation(NamedTuple):
    """Other severities, of some environments, for the findings for which `when` holds.

    `impact` is theirs where it is another one than the rule's, else "".
    """

    when: Expression
    severity: dict[str, Severity | None]
    impact: str = ""


class Rule:
    """A rule file. Expressions are compiled when they are first asked for.

    `impact` is one of IMPACTS; `kind` is what `for:` says; `group` is the folder; `severity` has
    every environment, None where it is off; `yields_to` are the ids of rules whose finding
    already says it.
    """

    def __init__(self, path: str, group: str, text: str, built_in: bool = True) -> None:
        """Reads the head of `text`, the content of the file `path`. Raises FileError."""
        self.path = path
        self.group = group
        self.built_in = built_in
        self._text = text
        head = self._head = rule_file.head(text) if built_in else self.prose
        self.id = rule_file.text(head, "id")
        self.kind = rule_file.text(head, "for")
        self.impact = rule_file.text(head, "impact") or IMPACTS[-1]
        self.severity = severities(rule_file.mapping(head, "severity"))
        self.yields_to = rule_file.texts(head, "yields-to")

    def __repr__(self) -> str:
        return f"Rule({self.id})"

    def set_severity(self, word: str) -> None:
        """Have the severity `word` in every environment, whatever the rule says."""
        self.severity = dict.fromkeys(ENVIRONMENTS, SEVERITIES[word])
        self.escalations, self.may_escalate = (), False

    @cached_property
    def variable(self) -> str:
        """The name of the subject in expressions."""
        return self.kind.replace("-", "_")

    @property
    def written_in(self) -> str:
        """The file of a project's own rule, whose words are not kafkalint's; else ""."""
        return "" if self.built_in else visible(self.path)

    @cached_property
    def is_preview(self) -> bool:
        """New in this minor version of kafkalint: an upgrade must not fail checks by itself."""
        return rule_file.text(self._head, "since") == __version__.rpartition(".")[0]

    @cached_property
    def title(self) -> str:
        return rule_file.text(self._head, "title")

    @cached_property
    def when(self) -> Expression | None:
        return self._expression(("when",)) if rule_file.text(self._head, "when") else None

    @cached_property
    def require(self) -> Expression:
        return self._expression(("require",))

    @cached_property
    def message(self) -> Template:
        text = rule_file.text(self._head, "message")
        try:
            return Template(text, is_message=True)
        except ExpressionError as mistake:
            raise self.error(("message",), mistake.message, mistake.start, mistake.end) from None

    @cached_property
    def escalations(self) -> tuple[Escalation, ...]:
        return tuple(
            Escalation(
                self._expression(("escalate", index, "when"), entry["when"]),
                severities(entry["severity"]),
                entry.get("impact", ""),
            )
            for index, entry in enumerate(rule_file.entries(self._head, "escalate"))
        )

    @cached_property
    def may_escalate(self) -> bool:
        return bool(rule_file.entries(self._head, "escalate"))

    def impact_on(self, environment: Environment) -> str:
        """What the fault does to the subject in `environment`."""
        others = (each for each in self.escalations if each.impact)
        own = (each.impact for each in others if each.when.run(environment) is True)
        return next(own, self.impact)

    @cached_property
    def fix_template(self) -> FixTemplate:
        written = self.prose.get("fix", "")
        try:
            return FixTemplate(written)
        except MisplacedError as mistake:
            path = () if isinstance(written, str) else mistake.path
            raise self.error(("fix", *path), mistake.message, mistake.start, mistake.end) from None

    @cached_property
    def prose(self) -> checked_yaml.Mapping:
        """The whole file as plain mappings, lists and texts."""
        return (
            rule_file.ours(self._text)
            if self.built_in
            else checked_yaml.whole(self.path, self._text)
        )

    @cached_property
    def why(self) -> str:
        return rule_file.text(self.prose, "why")

    @cached_property
    def fix(self) -> str:
        """What to change, its placeholders not yet filled in."""
        return self.fix_template.text

    @cached_property
    def fix_in_general(self) -> str:
        """`fix` for a page that speaks of no deployment: placeholders are named, not filled in."""
        from kafkalint.expression.general import in_general

        return in_general(Template(self.fix))

    @property
    def guide(self) -> str:
        """The section of the guide that asks for it, "" where none does."""
        return rule_file.text(self.prose, "guide")

    @property
    def references(self) -> tuple[str, ...]:
        return rule_file.texts(self.prose, "references")

    @property
    def peers(self) -> tuple[str, ...]:
        """Ids of the same check elsewhere: "strimzi/…"."""
        return rule_file.texts(self.prose, "peers")

    @cached_property
    def examples(self) -> tuple[Example, ...]:
        return tuple(_example(entry) for entry in rule_file.entries(self.prose, "examples"))

    def mentions(self, setting: str) -> bool:
        """Whether it names the setting in its expressions, text or references, not in examples."""
        text = self._text.partition("\nexamples:")[0]
        return re.search(rf"(?<![A-Za-z\d.]){re.escape(setting)}(?!\.?\w)", text) is not None

    def check(self) -> None:
        """Check names, fields and types of every expression. Raises FileError."""
        from kafkalint import facts
        from kafkalint.expression import checker

        facts.load()
        scope = checker.scope(self.kind, self.variable)
        if scope is None:
            known = ", ".join(checker.kinds())
            raise self.error(("for",), f"unknown kind '{self.kind}'; choose from: {known}")
        if self.when is not None:
            self._check(("when",), self.when, scope, "bool")
        self._check(("require",), self.require, scope, "bool")
        for index, escalation in enumerate(self.escalations):
            self._check(("escalate", index, "when"), escalation.when, scope, "bool")
        fixes = [(("fix", *path), template) for path, template in self.fix_template.templates()]
        for place, template in ((("message",), self.message), *fixes):
            for expression, offset in template.expressions:
                self._check(place, expression, scope, "any", offset)

    def error(
        self, path: checked_yaml.Path, message: str, start: int = 0, end: int = 0
    ) -> FileError:
        """A mistake at offsets of the value at `path` in the file, shown there."""
        return checked_yaml.error(self.path, self._text, path, message, start, end)

    def _check(
        self,
        path: checked_yaml.Path,
        expression: Expression,
        scope: object,
        wanted: str,
        offset: int = 0,
    ) -> None:
        from kafkalint.expression import checker

        try:
            checker.check(expression.tree, scope, wanted)  # type: ignore[arg-type]
        except ExpressionError as mistake:
            shifted = mistake.shifted(offset)
            raise self.error(path, shifted.message, shifted.start, shifted.end) from None

    def _expression(self, path: checked_yaml.Path, text: str | None = None) -> Expression:
        written = rule_file.text(self._head, str(path[0])) if text is None else text
        try:
            return _compiled(written)
        except ExpressionError as mistake:
            raise self.error(path, mistake.message, mistake.start, mistake.end) from None


@cache
def _compiled(text: str) -> Expression:
    """Many rules apply under the same condition."""
    return Expression(text)


def severities(written: checked_yaml.Mapping) -> dict[str, Severity | None]:
    """For the environments that are named; `large-scale` is as bad as production unless it is."""
    by_environment = {name: SEVERITIES.get(str(word)) for name, word in written.items()}
    if "large-scale" not in by_environment and "production" in by_environment:
        by_environment["large-scale"] = by_environment["production"]
    return by_environment


_FILE_NAMES = {
    "compose": "compose.yml",
    "swarm": "stack.yml",
    "strimzi": "kafka.yaml",
    "kubernetes": "manifest.yaml",
    "helm": "values.yaml",
}
_VERDICTS = ("good", "bad", "undecided")


def _example(entry: checked_yaml.Mapping) -> Example:
    verdict = next(word for word in _VERDICTS if word in entry)
    kind = str(entry[verdict])
    files = entry.get("files")
    texts = (
        {name: str(text) for name, text in files.items()}
        if isinstance(files, dict)
        else {_FILE_NAMES.get(kind, kind): rule_file.text(entry, "text")}
    )
    return Example(
        verdict,
        texts,
        rule_file.text(entry, "check"),
        rule_file.text(entry, "environment") or "production",
        rule_file.text(entry, "kafka-version"),
        rule_file.text(entry, "name"),
        rule_file.texts(entry, "finds"),
        rule_file.text(entry, "by-hand"),
    )
