"""What `kafkalint explain RULE` shows: what it checks, why, the fix, and examples."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.findings import ENVIRONMENTS
from kafkalint.reporters import _language
from kafkalint.reporters._language import say
from kafkalint.reporters.text.paint import Paint
from kafkalint.rules import requirements, rule_file
from kafkalint.rules.rule import Example, Rule
from kafkalint.safety.visible import visible

_TITLES = {"bad": "Bad", "undecided": "Unknown", "good": "Good"}


def lines(rule: Rule, paint: Paint) -> Iterator[str]:
    """The whole explanation, line by line."""
    yield f"{paint(rule.id, 'bold')}  {paint(rule.written_in or rule.group, 'dim')}"
    own = _language.of(rule.id)
    yield from paint.wrap(own.get("title", rule.title), 0)
    yield ""
    yield from _facts(rule, paint)
    yield from paint.titled("Why", paint.prose(own.get("why", rule.why), 2))
    yield from paint.titled("Fix", paint.prose(rule.fix_in_general, 2))
    yield from _examples(rule, paint)
    if rule.references:
        yield from paint.titled("References", [f"  {visible(link)}" for link in rule.references])


def _facts(rule: Rule, paint: Paint) -> Iterator[str]:
    severities = " · ".join(
        f"{name} {paint(severity.word, severity.word) if severity else 'off'}"
        for name in ENVIRONMENTS
        for severity in [rule.severity[name]]
    )
    yield f"  severity  {severities}"
    if rule.is_preview:
        yield "  preview   new in this version: its findings fail no check yet"
    for name in ("when", "require"):
        if sentence := rule_file.text(rule.prose, name):
            yield from paint.wrap(f"{name:<8}  {' '.join(sentence.split())}", 2, 12)
    if requirement := requirements.of_rule(rule.id):
        yield f"  checks    the requirement {requirement.id}"
    if rule.guide:
        yield f"  guide     section {rule.guide}"
    if rule.peers:
        yield from paint.wrap(f"peers     {', '.join(rule.peers)}", 2, 12)


def _examples(rule: Rule, paint: Paint) -> Iterator[str]:
    """The first example of each verdict."""
    shown: dict[str, Example] = {}
    for example in rule.examples:
        shown.setdefault(example.verdict, example)
    for verdict, title in _TITLES.items():
        if verdict not in shown:
            continue
        example = shown[verdict]
        several = len(example.files) > 1
        body: list[str] = []
        for name, text in example.files.items():
            if several:
                body.append(paint(f"  {name}", "dim"))
            body += [f"    {line}".rstrip() for line in text.rstrip().split("\n")]
        heading = title if several else f"{say(title)}  {next(iter(example.files))}"
        yield from paint.titled(heading, body)
