"""The severity, wording and fix that a rule file gives to one problem code."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import IntEnum
from functools import cache, cached_property
from typing import Literal, get_args

from kafkalint.core.closed_sets import find_member
from kafkalint.core.environments import ENVIRONMENTS, EnvironmentName
from kafkalint.core.problems import Effect
from kafkalint.core.sentences import normalize_message
from kafkalint.engine.expression import Expression, Template
from kafkalint.engine.expression.expression import reset_budget
from kafkalint.engine.expression.tree import Environment
from kafkalint.engine.rules import fix_template
from kafkalint.engine.rules.fix_template import FixTemplate
from kafkalint.engine.rules.rule_file import Field
from kafkalint.model import Cluster

_WORDS = ("", "low", "medium", "high", "critical")


class Severity(IntEnum):
    """How bad a finding is; larger is worse."""

    LOW = 1
    MEDIUM = 2
    HIGH = 3
    CRITICAL = 4

    @property
    def word(self) -> str:
        """The name in lower case."""
        return _WORDS[self]


Impact = Literal[
    "broken",  # something does not work
    "data-loss",  # records can be lost
    "exposure",  # data, secrets or control are open to others
    "outage",  # the cluster can become unavailable
    "upkeep",  # everything else
]
"""The consequence of a problem, in the order in which findings are reported."""

IMPACTS: tuple[Impact, ...] = get_args(Impact)

type Severities = dict[EnvironmentName, Severity | None]
"""The severity in each environment; None if the problem is not reported there."""

SEVERITIES: dict[str, Severity | None] = {
    **{severity.word: severity for severity in Severity},
    "off": None,
}


@dataclass(frozen=True)
class Escalation:
    """Severities, and optionally an impact, that apply if `when` holds."""

    when: Expression
    severity: Severities
    impact: Impact | None = None


_DEFAULTS_MARK = "{+defaults}"
"""Where a `message` has a remark such as " (Kafka's default)". It is no placeholder."""


@dataclass(frozen=True)
class Prerequisite:
    """The rule whose finding must be fixed first, for the subjects for which `when` holds.

    Attributes:
        step: The position among the fixes that wait for that rule; the lowest comes first.
        resolved_when: Where the fix of that rule resolves this finding too; None for nowhere.
    """

    rule: str
    step: int
    when: Expression | None
    resolved_when: Expression | None

    def resolves(self, scopes: Sequence[Environment]) -> bool:
        """Return whether a finding is known to need no step of its own."""
        return self.resolved_when is not None and _holds_for_all(self.resolved_when, scopes)

    def holds_for(self, scopes: Sequence[Environment]) -> bool:
        """Return whether all subjects of a finding are known to wait."""
        return _holds_for_all(self.when, scopes)


def _holds_for_all(condition: Expression | None, scopes: Sequence[Environment]) -> bool:
    if condition is None:
        return True
    for scope in scopes:
        reset_budget(scope)
        if condition.run(scope) is not True:
            return False
    return True


@dataclass(frozen=True)
class _Message:
    """One wording of a message, for the subjects for which `when` holds."""

    text: Template
    when: Expression | None

    def fits(self, scopes: Sequence[Environment]) -> bool:
        return _holds_for_all(self.when, scopes)


def _text_of(message: Field) -> Field:
    return message["text"] or message


def severities(field: Field) -> Severities:
    """Parse `severity`: one word for all environments, or a mapping. It defaults to medium.

    In a mapping, `large-scale` defaults to the severity in production.
    """
    if not field:
        return dict.fromkeys(ENVIRONMENTS, Severity.MEDIUM)
    if field.text:
        return dict.fromkeys(ENVIRONMENTS, SEVERITIES.get(field.text))

    by_environment: Severities = {}
    for name, word in field.items():
        if environment := find_member(name, ENVIRONMENTS):
            by_environment[environment] = SEVERITIES.get(word.text)
    if "production" in by_environment:
        by_environment.setdefault("large-scale", by_environment["production"])
    return by_environment


@dataclass(frozen=True, eq=False)
class ProblemType:
    """One problem code of a rule, in one language. Keys that it omits come from the rule.

    A rule with `require` has one problem type, whose code is the rule's id. Templates are compiled
    on first use, which raises FileError if they are invalid.
    """

    code: str
    language: str
    _own: Field
    _rule: Field

    def _field(self, key: str) -> Field:
        return self._own[key] or self._rule[key]

    @property
    def title(self) -> str:
        """The problem in one short line, without a subject. It defaults to the code in words."""
        return self._field("title").text or self.code.replace("-", " ").capitalize()

    @property
    def why(self) -> str:
        """The consequence of the problem; "" if a custom rule omits it."""
        return self._field("why").text

    @cached_property
    def message(self) -> Template:
        """The sentence that states the subject and the values seen, and fits every subject."""
        return self._messages[-1].text

    @cached_property
    def _messages(self) -> tuple[_Message, ...]:
        messages = []
        for entry in list(self._field("message")) or [self._field("message")]:
            text = _text_of(entry).template(is_message=True, language=self.language)
            when = entry["when"].expression() if entry["when"] else None
            messages.append(_Message(text, when))
        return tuple(messages)

    def message_for(self, scopes: Sequence[Environment]) -> Template:
        """Return the first message whose condition holds for all subjects of a finding."""
        fitting = (message.text for message in self._messages if message.fits(scopes))
        return next(fitting, self.message)

    @cached_property
    def impact(self) -> Impact:
        """The impact before escalations."""
        return find_member(self._field("impact").text, IMPACTS) or "upkeep"

    @cached_property
    def is_ineffective(self) -> bool:
        """Whether it is about configuration that has no effect, whatever its impact."""
        return self._field("ineffective").text == "true"

    @cached_property
    def is_about_files(self) -> bool:
        """Whether a running cluster can have this problem without showing it."""
        return self._field("about-files").text == "true"

    @cached_property
    def is_about_removal(self) -> bool:
        """Whether a release removed what the subject needs, so that later releases lack it too."""
        return self._field("about-removal").text == "true"

    @cached_property
    def is_about_key(self) -> bool:
        """Whether the name of a setting or variable is wrong, whatever its value is."""
        return self._field("about-key").text == "true"

    @cached_property
    def prerequisite(self) -> Prerequisite | None:
        """The rule under `waits-for`, if it has one."""
        field = self._field("waits-for")
        if not field:
            return None
        when = field["when"].expression() if field["when"] else None
        resolved_when = field["resolved-when"].expression() if field["resolved-when"] else None
        return Prerequisite(field["rule"].text, int(field["step"].text), when, resolved_when)

    @property
    def is_pedantic(self) -> bool:
        """Whether it is only reported on request, like hardening, conventions and tuning."""
        return bool(self._field("pedantic"))

    @cached_property
    def effect(self) -> Effect | None:
        """The effect on the running cluster, if the problem is about a change."""
        name = self._field("effect").text
        return Effect(name) if name else None

    def is_possible_on(self, scope: Environment) -> bool:
        """Return whether the effect depends on a topic or client that the inputs do not show."""
        reset_budget(scope)
        return any(field.expression().run(scope) is not False for field in self._field("possible"))

    def render(self, key: str, scopes: Sequence[Environment]) -> str:
        """Return the `subject` or the `outcome` of an effect; "" if the rule does not define it."""
        field = self._field(key)
        return (
            field.template(is_message=True, language=self.language).render(scopes) if field else ""
        )

    @cached_property
    def severity(self) -> Severities:
        """The severities before escalations."""
        return severities(self._field("severity"))

    @cached_property
    def escalations(self) -> tuple[Escalation, ...]:
        """The conditional severities; the first that holds applies."""
        return tuple(
            Escalation(
                entry["when"].expression(),
                severities(entry["severity"]),
                find_member(entry["impact"].text, IMPACTS),
            )
            for entry in self._field("escalate")
        )

    def severity_on(self, scope: Environment, environment: EnvironmentName) -> Severity | None:
        """Return the severity for the subject in `scope`, or None if it is not reported."""
        severity = self.severity.get(environment)
        escalation = next(self._escalations_on(scope), None)
        return escalation.severity.get(environment, severity) if escalation else severity

    def impact_on(self, scope: Environment) -> Impact:
        """Return the impact on the subject in `scope`."""
        impacts = (escalation.impact for escalation in self._escalations_on(scope))
        return next(filter(None, impacts), self.impact)

    def _escalations_on(self, scope: Environment) -> Iterator[Escalation]:
        for escalation in self.escalations:
            reset_budget(scope)
            if escalation.when.run(scope) is True:
                yield escalation

    @property
    def platform_variants(self) -> list[tuple[str, Field]]:
        """The entries of the fix's `platforms`."""
        return self._field("fix")["platforms"].items()

    @cached_property
    def fixes(self) -> dict[str, FixTemplate]:
        """The variants of the fix by platform selector. The general fix is last, under ""."""
        return {selector: self._fix(selector) for selector in self._variants}

    @cached_property
    def _variants(self) -> dict[str, Field]:
        return dict((*self.platform_variants, ("", self._field("fix"))))

    @cached_property
    def _fix(self) -> Callable[[str], FixTemplate]:
        """Parses a variant on first use, because most are for other platforms."""
        general = self._variants[""]  # FixTemplate recognizes it by identity.
        return cache(lambda selector: FixTemplate(self._variants[selector], general, self.language))

    def fix_for(
        self, cluster: Cluster, scopes: Sequence[Environment], is_production: bool
    ) -> FixTemplate:
        """Return the first variant of the fix for the platform, subjects and environment."""

        def has_tag(tag: str) -> bool:
            if tag == fix_template.PRODUCTION:
                return is_production
            if tag == fix_template.DEVELOPMENT:
                return bool(scopes) and scopes[0]["environment"] == tag
            if tag == fix_template.LOCAL_CLIENTS:
                return fix_template.have_local_clients(scopes)
            if tag == fix_template.WITH_SECURE_LISTENER:
                return fix_template.has_secure_alternatives(scopes)
            if tag == fix_template.BETWEEN_NODES:
                return fix_template.are_between_nodes(scopes)
            return fix_template.has_tag(cluster, tag)

        def applies(selector: str) -> bool:
            return any(all(map(has_tag, tags)) for tags in fix_template.parse_selector(selector))

        return self._fix(next(filter(applies, self._variants)))

    def render_message(self, scopes: Sequence[Environment], defaults: str = "") -> str:
        """Return the message for the subjects of a finding, with the source of its defaults.

        That source stands at the end, unless the message marks its position.
        """
        template = self.message_for(scopes)
        message = normalize_message(template.sentence(scopes))
        remark = f" ({defaults})" if defaults else ""
        if _DEFAULTS_MARK in template.text:
            return message.replace(_DEFAULTS_MARK, remark)
        return f"{message.removesuffix('.')}{remark}{'.' * message.endswith('.')}"

    def conditions(self) -> Iterator[Field]:
        """Yield the fields that contain a boolean expression."""
        yield from (entry["when"] for entry in self._field("escalate"))
        yield from self._field("possible")
        yield from self._field("waits-for")["when"]
        yield from self._field("waits-for")["resolved-when"]
        yield from (entry["when"] for entry in self._field("message") if entry["when"])
        for fix in self.fixes.values():
            yield from fix.conditions

    def templates(self) -> Iterator[Field]:
        """Yield the fields that contain a template."""
        yield from map(_text_of, self._field("message"))
        yield from (*self._field("subject"), *self._field("outcome"))
        for fix in self.fixes.values():
            yield from fix.templates
