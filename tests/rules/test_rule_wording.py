"""Rule files contain all wording, in every language, and no logic that depends on it."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
import rule_examples as examples

from kafkalint.engine.expression import Template
from kafkalint.engine.rules import catalogue, rule_file
from kafkalint.engine.rules.fix_template import _shows_assignment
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

VERBS = frozenset(
    """
    accept add advertise allow append apply attach authenticate back begin bind bring change check
    choose collect compare configure connect convert copy correct create declare define delete
    deliver deny deploy derive disable do elect enable encrypt enlarge export extend finalize find
    fire generate give grant ignore install issue keep let limit list look lower make map match
    migrate mount move open pass pin protect publish put raise read reassign refer remove rename
    reorder repeat replace require resolve restart restore restrict revert review roll rotate run
    schedule scrape secure select send separate set shorten spread start stop store switch treat
    try turn unset update upgrade use validate write
    """.split()
)
CONDITIONS = frozenset("after before for if in on once to unless when with without".split())
PLACEHOLDER = re.compile(r"\{[^{}]*\}")
CODE = re.compile(
    r"""
    \b[a-z][\w-]*\.[a-zA-Z]\w  # a dotted key, or a file
    | \w_\w | \w=              # a variable or an argument; an assignment
    | \b(?!mTLS|macOS)[a-z]+[A-Z]  # a field in camel case
    | (?<![\w/])/\w | (?<!\w)--?[a-zA-Z]  # a path; an option
    """,
    re.VERBOSE | re.ASCII,
)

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


@pytest.mark.slow
def test_every_problem_code_has_a_failing_example(rule: Rule) -> None:
    marked = {
        place.code or rule.id
        for example in rule.examples
        for place in examples.expected_locations(rule, example)
    }
    assert marked == set(rule.codes)


@pytest.mark.slow
def test_every_problem_has_a_short_title_a_sentence_and_a_fix(rule: Rule) -> None:
    problems = [rule.problem(code) for code in rule.codes]
    assert len({problem.title for problem in problems}) == len(problems)
    assert len(rule.title) <= 60
    for problem in problems:
        assert len(problem.title) <= 60
        assert problem.message.text.endswith(".")
        assert any(field.text for field in problem.fixes[""].templates), problem.code


@pytest.mark.slow
def test_nouns_have_no_optional_plural(rule: Rule) -> None:
    for path, text in texts(rule.prose):
        assert not re.search(r"[a-z]\(e?s\)", text), path


def short_templates(fix) -> list[str]:
    """Return the texts that `short` may choose from, with their placeholders."""
    lines = fix._short_lines
    templates = [line.text for line in lines]
    has_default = any(not line.when and not _shows_assignment(line.text) for line in lines)
    if not has_default:
        templates += (summary.text for summary in (*fix._special_summaries, fix._head))
    if fix._new is not None:
        templates.append(fix._new)
    return [template.text for template in templates if template.text]


def short_fixes(rule: Rule, language: str = "en") -> set[str]:
    """Return the texts that the default report can show as the fix of a rule."""
    found = set()
    for code in rule.codes:
        for fix in rule.problem(code, language).fixes.values():
            found.update(" ".join(text.split()) for text in short_templates(fix))
    return found


@pytest.mark.slow
def test_every_short_fix_fits_two_lines(rule: Rule) -> None:
    for text in short_fixes(rule):
        assert len(PLACEHOLDER.sub("x" * 12, text)) <= 144, text
        assert not text.endswith(":"), text


def test_every_short_fix_begins_with_a_verb_or_its_condition(rule: Rule) -> None:
    def is_instruction(text: str) -> bool:
        first, second, *_ = text.lower().split()
        if first in CONDITIONS:
            return any(clause.split()[0] in VERBS for clause in text.split(", ")[1:])
        return text[0].isupper() and (second if first == "first" else first).rstrip(",") in VERBS

    assert [text for text in short_fixes(rule) if " " not in text or not is_instruction(text)] == []


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "ko"])
def test_every_short_fix_marks_its_code(rule: Rule, language: str) -> None:
    def has_bare_code(text: str) -> bool:
        prose = re.sub(r"`[^`]+`", " ", PLACEHOLDER.sub("x", text))
        return "`" in prose or CODE.search(prose) is not None

    assert [text for text in short_fixes(rule, language) if has_bare_code(text)] == []


@pytest.mark.slow
def test_every_korean_short_fix_is_a_sentence(rule: Rule) -> None:
    fixes = short_fixes(rule, "ko") if "ko" in rule.prose else ()
    assert [text for text in fixes if not text.rstrip(".").endswith(("니다", "시오", "세요"))] == []


@pytest.mark.slow
def test_korean_is_complete_and_keeps_the_values(rule: Rule) -> None:
    if "ko" not in rule.prose:
        pytest.skip("Korean is optional: the rule is reported in English")
    korean = dict(texts(rule_file.translated(rule.prose, rule.prose["ko"])))
    for path, english in texts(rule.prose):
        assert re.search("[가-힣]", korean[path]), path
        assert placeholders(korean[path]) == placeholders(english), path


@pytest.mark.slow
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


@pytest.mark.slow
def test_commands_in_sentences_have_no_names_from_files(rule: Rule) -> None:
    """Inline code is not shell-quoted, so a name from the user's files could inject a command."""
    for _, text in texts(rule.prose):
        for code in re.findall(r"`[^`]*`", text):
            if placeholders(code):
                without_separators = re.sub(r" = |: |, ", "", PLACEHOLDER.sub("x", code))
                assert " " not in without_separators, code
