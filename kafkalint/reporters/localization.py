"""Translation of reports from English to Korean.

Texts are looked up by key in `phrases.yaml` and `ko.yaml`. What is missing there stays English.
"""

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from typing import Any

import yaml

from kafkalint.core.package_data import read_data
from kafkalint.core.phrases import Reason, render
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report

LANGUAGES = ("en", "ko")

_active = "en"


def locale_language() -> str:
    """Return the locale's language if it is supported, otherwise "en"."""
    names = (os.environ.get(name) for name in ("LC_ALL", "LC_MESSAGES", "LANG"))
    localized_text = next(filter(None, names), "")[:2]
    return localized_text if localized_text in LANGUAGES else "en"


@contextmanager
def use_language(name: str) -> Iterator[None]:
    """Set the report language within the context."""
    global _active
    before = _active
    _active = name
    try:
        yield
    finally:
        _active = before


def current() -> str:
    """Return the code of the current report language."""
    return _active


def say(key: str, /, **values: object) -> str:
    """Return a text of `phrases.yaml` in the report language. Raises KeyError."""
    return render(key, values, _active)


def localize(text: Reason | str) -> str:
    """Return the text of a reason in the report language. A string is returned unchanged."""
    return text.render(_active) if isinstance(text, Reason) else text


def subject_name(name: str) -> str:
    """Return the name of a subject in the report language, if kafkalint generated it."""
    return say("subject.generated", subject=name)


def environment_name(name: str) -> str:
    """Return the name of an environment in the report language."""
    return say(f"environment.{name}")


def translation(*keys: str) -> Any:
    """Return the entry of `ko.yaml` at a path of keys; None in English, or if there is none."""
    entry = {} if _active == "en" else _translations(_active)
    for key in keys:
        entry = entry.get(key, {})
    return entry or None


@cache
def _translations(language: str) -> Any:
    return yaml.load(read_data("schemas", "data", f"{language}.yaml"), yaml.CBaseLoader)


def localized(report: Report) -> Report:
    """Return the report with the messages and fixes of its findings in the current language."""
    if _active == "en":
        return report
    findings = (localized_finding(report, finding) for finding in report.findings)
    changes = (localized_finding(report, change) for change in report.changes)
    deselected = (localized_finding(report, finding) for finding in report.deselected)
    return replace(
        report, findings=tuple(findings), changes=tuple(changes), deselected=tuple(deselected)
    )


def localized_finding(report: Report, finding: Finding) -> Finding:
    """Return a finding in the current language, without the secrets of the report."""
    return finding if _active == "en" else report.hide_finding(_rendered(finding))


def _rendered(finding: Finding) -> Finding:
    finding = finding._replace(language=_active, members=tuple(map(_rendered, finding.members)))
    if not finding.subjects:
        return finding
    defaults = localize(finding.defaults)
    outcome = finding.problem.render("outcome", finding.subjects)
    finding = finding._replace(
        message=finding.problem.render_message(finding.subjects, defaults),
        comparison=replace(finding.comparison, outcome=outcome),
    ).with_advice()
    return finding._replace(fix=_with_translated_comments(finding.fix))


def _with_translated_comments(text: str) -> str:
    """Translate the comments in the code of a fix, which all languages share."""
    for english, translated in translation("comments").items():
        text = text.replace(f"# {english}", f"# {translated}")
    return text


def plural(number: int, noun: str) -> str:
    """Return a number with its noun, for output that is only in English: "3 brokers"."""
    return f"{number} {noun if number == 1 else noun + 's'}"


def listed(items: Iterable[str], at_most: int = 6) -> str:
    """Return distinct items with commas between them: "a, b, c and 4 more"."""
    names = list(dict.fromkeys(items))
    if len(names) <= at_most + 1:
        return ", ".join(names)
    return say("list.truncated", names=", ".join(names[:at_most]), count=len(names) - at_most)
