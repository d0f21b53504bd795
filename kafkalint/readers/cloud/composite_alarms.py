"""The composite alarms of CloudWatch, and the alarms that their rules refer to."""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.assembled_text import substitutions_of
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack
from kafkalint.readers.alerts.metric_alerts import partial_text
from kafkalint.syntax.placeholders import may_stand_for, placeholder, placeholder_for

_TYPE = "aws_cloudwatch_composite_alarm"
_TOKEN = regex(r'"((?:\$\{[^{}]*+\}|[^"])*+)"|((?:\$\{[^{}]*+\}|[^(),"])++)|([()])')
"""The text in quotes, the text between parentheses and commas, or a parenthesis."""
_OPERATORS = regex(r"(?:AND|OR|NOT|ALARM|OK|INSUFFICIENT_DATA|AT_LEAST|TRUE|FALSE|\s)*+")
_NEGATION = regex(r"\b(?:NOT|OK|INSUFFICIENT_DATA)\b")
_MODULE = regex(r'(?:module\.[\w-]++(?:\["[^"]*+"\]|\[[^]]*+\])?\.)*+')
_ANY_ALARM = "${alarm}"


class _Rule(NamedTuple):
    """The alarms in the rule of a composite alarm.

    Attributes:
        members: The addresses of the alarms that it certainly includes.
        unresolved: The names, perhaps with placeholders, that identify no alarm of the stack.
    """

    composite: Resource
    members: set[str]
    unresolved: list[str]

    def may_include(self, alarm: Resource) -> bool:
        """Return whether the rule includes an alarm for some values of the unknown names."""
        if alarm.address in self.members:
            return True
        name = alarm.value("alarm_name")
        if name.is_absent:  # Only a reference can supply a generated name.
            return any(map(placeholder, self.unresolved))
        text = partial_text(name) or _ANY_ALARM
        return any(_may_be_equal(operand, text) for operand in self.unresolved)


class CompositeAlarms:
    """The hierarchy of the alarms in a stack."""

    def __init__(self, stack: Stack, metric_alarm_type: str) -> None:
        self._by_reference: dict[str, str] = {}
        self._by_name: dict[tuple[str, str], set[str]] = {}
        for alarm in stack.of_type(metric_alarm_type, _TYPE):
            self._by_reference[placeholder_for(alarm.address)] = alarm.address
            key = _name_key(partial_text(alarm.value("alarm_name")), alarm)
            self._by_name.setdefault(key, set()).add(alarm.address)
        self._rules = [self._parse(composite) for composite in stack.of_type(_TYPE)]

    def above(self, alarm: Resource) -> list[Resource]:
        """Return the composite alarms that certainly include an alarm, the nearest first."""
        return self._ancestors(alarm, is_certain=True)

    def possibly_above(self, alarm: Resource) -> list[Resource]:
        """Return the composite alarms that may include an alarm, the nearest first."""
        return self._ancestors(alarm, is_certain=False)

    def _ancestors(self, alarm: Resource, *, is_certain: bool) -> list[Resource]:
        reached = [alarm]
        remaining = self._rules  # Each rule is followed once, which also ends cycles.
        for child in reached:
            unmatched = []
            for rule in remaining:
                if is_certain:
                    is_parent = child.address in rule.members and not rule.composite.uncertain
                else:
                    is_parent = rule.may_include(child)
                if is_parent:
                    reached.append(rule.composite)
                else:
                    unmatched.append(rule)
            remaining = unmatched
        return reached[1:]

    def _parse(self, composite: Resource) -> _Rule:
        rule = _Rule(composite, set(), [])
        for operand in _operands(self._rule_text(composite)):
            if operand in self._by_reference:
                rule.members.add(self._by_reference[operand])
            elif addresses := self._by_name.get(_name_key(operand, composite)):
                rule.members.update(addresses)
            else:
                rule.unresolved.append(operand)
        return rule

    def _rule_text(self, composite: Resource) -> str:
        """Return the rule, with `${ADDRESS}` for each reference to an alarm."""
        rule = composite.value("alarm_rule")
        if reference := self._reference(rule):  # A plan shows only what the rule refers to.
            return reference
        text = partial_text(rule)
        pieces = []
        position = 0
        for substitution in substitutions_of(text):
            if reference := self._reference(substitution.value):
                pieces += [text[position : substitution.start], reference]
                position = substitution.end
        return "".join([*pieces, text[position:]]) or _ANY_ALARM

    def _reference(self, value: Value[object]) -> str:
        if not isinstance(value.known_part, Reference):
            return ""
        reference = placeholder_for(value.known_part.address)
        return reference if reference in self._by_reference else ""


def _operands(rule: str) -> Iterator[str]:
    """Yield the names of the alarms that can set off a rule, which may also give their ARNs.

    An alarm in `NOT ALARM(...)` or `OK(...)` can only silence it.
    """
    totals = [0]  # of the negations that apply within each open parenthesis
    pending = 0
    for quoted, bare, parenthesis in _TOKEN.findall(rule):
        if parenthesis == "(":
            totals.append(totals[-1] + pending)
            pending = 0
        elif parenthesis == ")" and len(totals) > 1:
            totals.pop()
        elif not quoted and _OPERATORS.fullmatch(bare):
            pending += len(_NEGATION.findall(bare))
        elif totals[-1] % 2 == 0:
            operand = quoted or bare.strip().strip("'")
            _, is_arn, name = operand.partition(":alarm:")
            yield name if is_arn else operand


def _name_key(name: str, resource: Resource) -> tuple[str, str]:
    """Return a name with its scope: a placeholder has the same value only within a module."""
    return name, _module_prefix(resource) if placeholder(name) else ""


def _module_prefix(resource: Resource) -> str:
    match = _MODULE.match(resource.address)
    return match[0] if match else ""


def _may_be_equal(one: str, other: str) -> bool:
    if placeholder(one) and placeholder(other):
        return True
    return may_stand_for(one, other) or may_stand_for(other, one)
