"""Rule files contain all wording, in every language, and no logic that depends on it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import pytest
import rule_examples as examples

from kafkalint.engine.expression import Template
from kafkalint.engine.rules import catalogue, rule_file
from kafkalint.engine.rules.rule import Rule

RULES = catalogue.built_in()
TEXT_KEYS = {
    "title",
    "message",
    "why",
    "fix",
    "summary",
    "short",
    "new",
    "text",
    "note",
    "stages",
    "runbook",
}

pytestmark = pytest.mark.parametrize("rule", RULES, ids=lambda rule: f"{rule.group}/{rule.id}")


def texts(value: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """Yield the key path and the content of every user-facing text in a rule."""
    if isinstance(value, str):
        yield path, value
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from texts(item, f"{path}.{index}")
    else:
        for key, item in value.items():
            if key in {*TEXT_KEYS, "problems", "platforms"} or path.endswith(
                (".problems", ".platforms")
            ):
                yield from texts(item, f"{path}.{key}")


def placeholders(text: str) -> set[str]:
    return {expression.text for expression, _ in Template(text).expressions}


def test_every_problem_code_has_a_failing_example(rule: Rule) -> None:
    marked = {
        place.code or rule.id
        for example in rule.examples
        for place in examples.expected_locations(rule, example)
    }
    assert marked == set(rule.codes)


def test_every_problem_has_a_short_title_a_sentence_and_a_fix(rule: Rule) -> None:
    problems = [rule.problem(code) for code in rule.codes]
    assert len({problem.title for problem in problems}) == len(problems)
    assert len(rule.title) <= 60
    for problem in problems:
        assert len(problem.title) <= 60
        assert problem.message.text.endswith(".")
        assert any(field.text for field in problem.fixes[""].templates), problem.code


def test_nouns_have_no_optional_plural(rule: Rule) -> None:
    for path, text in texts(rule.prose):
        assert not re.search(r"[a-z]\(e?s\)", text), path


def test_every_fix_has_a_whole_phrase_that_fits_two_lines(rule: Rule) -> None:
    for code in rule.codes:
        for fix in rule.problem(code).fixes.values():
            short = [
                field.text
                for field in fix.templates
                if "short" in field.path and not {"set", "argument"} & {*field.path}
            ]
            for text in short or [fix.raw_summary]:
                assert len(re.sub(r"\{.*?\}", "x" * 12, text)) <= 108, text
                assert not text.endswith(":"), text


def test_korean_is_complete_and_keeps_the_values(rule: Rule) -> None:
    if "ko" not in rule.prose:
        pytest.skip("Korean is optional: the rule is reported in English")
    korean = dict(texts(rule_file.translated(rule.prose, rule.prose["ko"])))
    for path, english in texts(rule.prose):
        assert english == "{assignment}" or re.search("[가-힣]", korean[path]), path
        assert placeholders(korean[path]) == placeholders(english), path


def test_expressions_contain_no_wording(rule: Rule) -> None:
    problems = [rule.problem(code) for code in rule.codes]
    expressions = [
        *(rule.prose.get(key, "") for key in ("when", "require")),
        *(field.text for problem in problems for field in problem.conditions()),
        *(expression for _, text in texts(rule.prose) for expression in placeholders(text)),
    ]
    for expression in expressions:
        for _, literal in re.findall(r"""(["'])(.*?)\1""", expression):
            assert not re.search(r"[A-Za-z] | [A-Za-z]", literal), expression
    assert not re.search(r"""== (""|'')""", rule.prose.get("require", ""))


def test_commands_in_sentences_have_no_names_from_files(rule: Rule) -> None:
    """Inline code is not shell-quoted, so a name from the user's files could inject a command."""
    for _, text in texts(rule.prose):
        assert not [code for code in re.findall(r"`[^`]*`", text) if placeholders(code)]
