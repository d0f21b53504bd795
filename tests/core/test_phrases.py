"""The keys and placeholders of phrases.yaml agree with the code and between the languages."""

import ast
import copy
import json
import re
from collections.abc import Iterator
from pathlib import Path
from string import Formatter
from typing import get_args

import jinja2
import pytest
import yaml
from jinja2 import nodes

import kafkalint
from kafkalint.core.environments import ENVIRONMENTS
from kafkalint.core.package_data import read_data
from kafkalint.core.phrases import phrase, render, templates
from kafkalint.core.problems import Effect
from kafkalint.engine import requirements
from kafkalint.engine.expression.expression import Expression
from kafkalint.engine.findings import AUTO
from kafkalint.engine.outcome import Note, Verdict
from kafkalint.engine.requirements import Status
from kafkalint.fixes.targets.monitoring import REQUIRED_SIGNALS
from kafkalint.fixes.upgrade import Result
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.knowledge.upgrade_steps import RouteName, StepId, route
from kafkalint.knowledge.versions import known_bugs, known_vulnerabilities
from kafkalint.readers.live.permissions import NEEDS
from kafkalint.reporters import register
from kafkalint.reporters.notices import NOTICE_KINDS

PACKAGE = Path(kafkalint.__file__).parent
EVIDENCE_NOUNS = {
    noun
    for text in requirements.wording()["evidence"].values()
    for _, _, noun, _ in Formatter().parse(text)
    if noun
}
KEY = re.compile(r"[a-z-]+\.[a-z0-9-]+")
PROSE = re.compile(r"[A-Za-z]+ [a-z]+")
HARMS = ["replaces", *(effect for effect in Effect if effect.is_harmful)]
FIX_KEYS = json.loads(read_data("schemas", "rule.schema.json"))["$defs"]["fix"]["properties"]
UPGRADE_STEPS = [name.replace(".", "-") for name in get_args(StepId)]
UPGRADE_CHECKS = [
    check
    for name in get_args(RouteName)
    for step in route(name)
    for check in (step.before, step.after)
]
COMPUTED = {
    "answer.": [request.answer for request in NEEDS.values()],
    "attention.": [note for note in Note if note is not Note.MEDIUM_FINDINGS],
    "broker-status.": ["hung", "unreachable", "fenced", "down", "unknown"],
    "command-harm.": [name for name in FIX_KEYS["harm"]["enum"] if "{" not in name],
    "count.": [*EVIDENCE_NOUNS, "combined-node"],
    "defect.": [defect.id.lower() for defect in (*known_bugs(), *known_vulnerabilities())],
    "difference.": ["added", "removed", "recreated", "changed"],
    "effect.": [*Effect],
    "environment.": [*ENVIRONMENTS, AUTO],
    "harm.": HARMS,
    "hidden-settings.": [platform.name for platform in all_platforms() if platform.hides_settings],
    "lost.": ["broker", "host", "rack"],
    "lost-any.": ["broker", "host", "rack"],
    "lost-more.": ["broker", "host", "rack"],
    "lost-other.": ["broker", "host", "rack"],
    "notice.": [*NOTICE_KINDS],
    "possible-harm.": HARMS,
    "explain.first-": ["storage", "quorum", "authentication"],
    "register.": [*register._COLUMNS],
    "register.kind-": ["comment", "entry", "policy", "baseline", "setting"],
    "remedy.": ["heal", "lower-min-isr", "spread", "raise-replication", "add-brokers", "add-rack"],
    "show-duration.": ["day", "hour", "minute", "second"],
    "show-scope.": ["cluster", "brokers", "controllers"],
    "signal.": [name.replace(" ", "-") for name in REQUIRED_SIGNALS],
    "status.": [*Status],
    "unchecked.": ["lowered", "multiplied", "changed", "removed", "added"],
    "unread.": ["unreachable", "misconfigured", "failed"],
    "upgrade-check.": UPGRADE_CHECKS,
    "upgrade-result.": [*get_args(Result)],
    "upgrade-step.": UPGRADE_STEPS,
    "verdict.": [*Verdict],
}
"""The possible suffixes of each prefix from which the code builds a key of phrases.yaml."""

type Use = tuple[list[str], set[str]]
"""The keys of phrases.yaml that one message lookup can use, and the placeholders that it fills."""


def placeholders(text: str) -> set[str]:
    return {name for _, name, _, _ in Formatter().parse(text) if name is not None}


def keys_of(argument: object) -> list[str]:
    match argument:
        case ast.Constant(value=str(key)) | nodes.Const(value=str(key)):
            return [key]
        case ast.IfExp(body=first, orelse=second):
            return keys_of(first) + keys_of(second)
        case ast.JoinedStr(values=[start, _]) | nodes.Concat(nodes=[start, _]):
            [prefix] = keys_of(start)
            return [prefix + ending for ending in COMPUTED[prefix]]
    raise AssertionError(f"a key must be a literal, or start with one: {argument}")


def literal_text(argument: ast.expr) -> str:
    """Return a string's or f-string's literal text, with "…" in place of text in backticks."""
    parts = argument.values if isinstance(argument, ast.JoinedStr) else [argument]
    text = "…".join(str(part.value) for part in parts if isinstance(part, ast.Constant))
    return re.sub("`.*`", "…", text)


def python_uses(source: str) -> Iterator[Use]:
    for node in ast.walk(ast.parse(source)) if "say(" in source or "phrase(" in source else ():
        match node:
            case ast.Call(args=[ast.Attribute(attr="key")]):
                pass  # renders an existing phrase again
            case ast.Call(func=ast.Name("say" | "phrase") | ast.Attribute(attr="say" | "phrase")):
                yield keys_of(node.args[0]), {str(keyword.arg) for keyword in node.keywords}


def dotted_literals(expression: ast.AST) -> Iterator[ast.Constant]:
    for node in ast.walk(expression):
        if isinstance(node, ast.Constant) and KEY.fullmatch(str(node.value)):
            yield node


def lookups(module: ast.Module) -> Iterator[ast.Constant]:
    """Yield the message keys that the module passes to `.find()` or compares with `.key`."""
    constants = {}
    for statement in module.body:
        match statement:
            case ast.Assign(targets=[ast.Name(name)]):
                constants[name] = statement.value

    for node in ast.walk(module):
        match node:
            case ast.Call(func=ast.Attribute(attr="find"), args=[keys]):
                yield from dotted_literals(keys)
            case ast.Call(func=ast.Name("map"), args=[ast.Attribute(attr="find"), ast.Name(name)]):
                yield from dotted_literals(constants.get(name, node))
            case ast.Compare(left=ast.Attribute(attr="key"), comparators=[keys]):
                yield from dotted_literals(keys)
            case ast.Match(subject=ast.Attribute(attr="key")):
                for case in node.cases:
                    yield from dotted_literals(case.pattern)


def unchecked_keys(module: ast.Module) -> Iterator[ast.Constant]:
    """Yield the string literals that are keys of phrases.yaml but appear outside a message lookup.

    A lookup is a call of `say`, `phrase` or `.find`, or a comparison with `.key`.
    """
    checked = set(lookups(module))
    for node in ast.walk(module):
        match node:
            case ast.Call(func=ast.Name("say" | "phrase") | ast.Attribute(attr="say" | "phrase")):
                checked.update(dotted_literals(node.args[0]))
    for literal in dotted_literals(module):
        if literal.value in templates() and literal not in checked:
            yield literal


def template_uses(source: str) -> Iterator[Use]:
    for call in jinja2.Environment(autoescape=True).parse(source).find_all(nodes.Call):
        if isinstance(call.node, nodes.Name) and call.node.name == "say":
            yield keys_of(call.args[0]), {keyword.key for keyword in call.kwargs}


@pytest.fixture(scope="module")
def uses() -> list[Use]:
    return [
        use
        for pattern, find in (("*.py", python_uses), ("*.html", template_uses))
        for path in PACKAGE.rglob(pattern)
        for use in find(path.read_text(encoding="utf-8"))
    ]


@pytest.mark.slow
def test_no_key_is_missing_or_unused(uses: list[Use]) -> None:
    assert {key for keys, _ in uses for key in keys} == set(templates())


@pytest.mark.slow
def test_every_key_that_steers_logic_exists() -> None:
    missing = []
    unchecked = []
    for path in PACKAGE.rglob("*.py"):
        module = ast.parse(path.read_text(encoding="utf-8"))
        for literal in lookups(module):
            # Entries of property files have a `key` too.
            if literal.value not in templates() and not exists_in_any_version(literal.value):
                missing.append((path.name, literal.value))
        unchecked += [(path.name, literal.value) for literal in unchecked_keys(module)]

    assert missing == []
    assert unchecked == [], "`lookups` does not recognise how these keys are used"


def test_every_key_has_the_form_that_lookups_recognise() -> None:
    assert [key for key in templates() if not KEY.fullmatch(key)] == []


def test_no_key_is_defined_twice() -> None:
    root = yaml.compose(read_data("schemas", "data", "phrases.yaml"), yaml.CBaseLoader)
    assert [key.value for key, _ in root.value] == list(templates())


@pytest.mark.slow
def test_calls_pass_exactly_the_placeholders(uses: list[Use]) -> None:
    for keys, names in uses:
        assert {name for key in keys for name in placeholders(templates()[key]["en"])} == names, (
            keys
        )


def test_all_forms_of_a_text_have_the_same_placeholders() -> None:
    for key, forms in templates().items():
        english = placeholders(forms["en"])
        assert forms.keys() <= {"en", "ko", *(["one"] if "count" in english else [])}, key
        assert all(placeholders(text) == english for text in forms.values()), key


@pytest.mark.parametrize(
    ("count", "language", "text"),
    [(0, "en", "0 brokers"), (1, "en", "1 broker"), (1, "ko", "브로커 1대"), (1, "de", "1 broker")],
)
def test_form_depends_on_count_and_language(count: int, language: str, text: str) -> None:
    assert render("count.broker", {"count": count}, language) == text


def test_copy_of_a_phrase_keeps_its_text_and_key() -> None:
    original = phrase("subject.topic", name="{orders}")
    copied = copy.deepcopy(original)
    assert (str(copied), copied) == ("topic {orders}", original)


def test_expressions_treat_a_phrase_as_a_string() -> None:
    expression = Expression('reason == "not set" && size(reason) == 7')
    assert expression.run({"reason": phrase("unknown.not-set")}) is True


def test_every_text_has_a_korean_form() -> None:
    assert [key for key, forms in templates().items() if "ko" not in forms] == []


@pytest.mark.slow
def test_no_sentence_of_ours_is_passed_verbatim() -> None:
    sentences = []
    for path in PACKAGE.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        for node in ast.walk(ast.parse(source)) if "verbatim(" in source else ():
            match node:
                case ast.Call(func=ast.Name("verbatim"), args=[argument]):
                    sentences += PROSE.findall(literal_text(argument))
    assert sentences == []
