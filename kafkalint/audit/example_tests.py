"""The comparison of a custom rule's verdicts with those that its examples state."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.audit import examples
from kafkalint.core.errors import KafkalintError
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Example, Rule
from kafkalint.engine.rules.selection import Selection
from kafkalint.syntax import checked_yaml

CRASHED = "crashed"


class ExampleResult(NamedTuple):
    """The outcome of one example.

    Attributes:
        line: The line of the example in the rule file.
        actual: A result of `examples.verdict`, or `CRASHED`.
        report: The redacted report of its audit.
    """

    rule: Rule
    example: Example
    line: int
    actual: str
    report: Report

    @property
    def is_passed(self) -> bool:
        """Whether the example has the verdict that it states."""
        return self.actual == self.example.verdict


def run(rule: Rule, custom_rules: Sequence[Rule]) -> Iterator[ExampleResult]:
    """Yield the result of each example, regardless of the user's selection and severities.

    Args:
        rule: The rule to test.
        custom_rules: The rules to which it may yield, besides the built-in ones.

    Raises:
        FileError: The files of an example cannot be written or audited.
    """
    known = [*catalogue.built_in(), *custom_rules]
    for index, example in enumerate(rule.examples):
        replacing = examples.replacing_rule_ids(rule, expects_finding=example.verdict == "bad")
        ids = {rule.id, *replacing}
        rules = [item.with_selection(Selection(pedantic=True)) for item in known if item.id in ids]
        where = ("examples", index, example.verdict)
        try:
            report = examples.audit_in_temporary_directory(example, rules)
        except KafkalintError as error:
            location = f"{error.path}: " if error.path else ""
            raise rule.error(where, f"invalid example: {location}{error.message}") from None
        except OSError as error:
            raise rule.error(
                where, f"the example's files cannot be written: {error.strerror}"
            ) from None
        actual = CRASHED if report.crashes else examples.verdict(rule, report)
        line = checked_yaml.line_of(rule.path, rule.text, where)
        yield ExampleResult(rule, example, line, actual, report)
