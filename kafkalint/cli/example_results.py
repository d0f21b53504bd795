"""`kafkalint rules --test`: the results of the examples of custom rules."""

import json
import sys
from collections.abc import Iterator, Sequence
from typing import Literal

from kafkalint.audit import example_tests
from kafkalint.audit.example_tests import CRASHED, ExampleResult
from kafkalint.audit.examples import NO_CLUSTER, results
from kafkalint.cli.terminal import ColorChoice, prepare_stdout, show, stdout_style, write_stdout
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.visible import visible
from kafkalint.engine.rules.rule import Rule
from kafkalint.reporters import localization
from kafkalint.reporters.localization import say
from kafkalint.reporters.text.paint import Paint


def run_examples(
    rules: Sequence[Rule], format_: Literal["text", "json"], color: ColorChoice
) -> ExitStatus:
    """Run the examples of the custom ones among `rules`, and print the results.

    Raises:
        FileError: An example is invalid.
    """
    custom = [rule for rule in rules if not rule.built_in]
    by_rule = {rule: list(example_tests.run(rule, custom)) for rule in custom}
    if format_ == "text":
        show(_lines(by_rule, Paint(stdout_style(color, ()))))
    else:
        prepare_stdout(for_program=True)
        write_stdout(lambda: _write_json(by_rule))

    if not all(result.is_passed for outcomes in by_rule.values() for result in outcomes):
        return ExitStatus.FAILED
    return ExitStatus.OK if by_rule and all(by_rule.values()) else ExitStatus.INCOMPLETE


def _lines(by_rule: dict[Rule, list[ExampleResult]], paint: Paint) -> Iterator[str]:
    if not by_rule:
        yield from paint.wrap(say("rules.no-custom-rule"), 0)
        return
    count = 0
    passed = 0
    for rule, outcomes in by_rule.items():
        if not outcomes:
            text = say("rules.examples-missing", location=rule.written_in, rule=rule.id)
            yield from paint.wrap(text, 0, 2)
        for result in outcomes:
            count += 1
            if result.is_passed:
                passed += 1
                continue
            yield from paint.wrap(_failure(result), 0, 2)
            for detail in _details(result, localization.current()):
                yield from paint.wrap(visible(detail), 4, 6)
    yield say("rules.examples-total", passed=passed, count=count)


def _failure(result: ExampleResult) -> str:
    location = f"{result.rule.written_in}:{result.line}"
    rule = result.rule.id
    expected = result.example.verdict
    if result.actual == NO_CLUSTER:
        return say("rules.example-without-cluster", location=location, rule=rule, expected=expected)
    if result.actual == CRASHED:
        return say("rules.example-crashed", location=location, rule=rule, expected=expected)
    return say(
        "rules.example-failed",
        location=location,
        rule=rule,
        expected=expected,
        actual=result.actual,
    )


def _details(result: ExampleResult, language: str) -> Iterator[str]:
    """Yield the rule's findings, the reasons why it is unknown, and the notices of the audit."""
    for finding in results(result.report):
        if finding.rule.id == result.rule.id:
            yield finding.message
    for undecided in result.report.undecided:
        if undecided.rule.id == result.rule.id:
            yield undecided.reason.render(language)
    for notice in result.report.notices:
        text = notice.text.render(language)
        yield f"{notice.path}: {text}" if notice.path else text


def _write_json(by_rule: dict[Rule, list[ExampleResult]]) -> None:
    rules = [
        {"id": rule.id, "path": rule.path, "examples": list(map(_as_dict, outcomes))}
        for rule, outcomes in by_rule.items()
    ]
    json.dump({"version": 1, "rules": rules}, sys.stdout, ensure_ascii=False, indent=2)
    sys.stdout.write("\n")


def _as_dict(result: ExampleResult) -> dict[str, object]:
    return {
        "line": result.line,
        "name": result.example.name or None,
        "expected": result.example.verdict,
        "actual": result.actual,
        "passed": result.is_passed,
        "details": list(_details(result, "en")),
    }
