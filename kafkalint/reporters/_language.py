"""Korean for what people read, where they ask for it. English is what the code itself says.

`schemas/data/ko.yaml` has causes by their ids, and everything else by its English, in which
"{}" stands for any text. What is missing there stays English.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from typing import TYPE_CHECKING, Any

from kafkalint.core.package_data import read_data

if TYPE_CHECKING:
    from kafkalint.engine.findings import Finding, Report

LANGUAGES = ("en", "ko")


class _Translation:
    """One language: `of` its causes, `say` everything else."""

    def __init__(self, name: str) -> None:
        import yaml

        written: dict[str, dict[str, Any]] = yaml.load(
            read_data("schemas", "data", f"{name}.yaml"), yaml.CBaseLoader
        )
        self.of: dict[str, Mapping[str, str]] = written["causes"]
        self.readiness: Mapping[str, Mapping[str, Any]] = written["readiness"]
        self.name = name
        self._patterns: list[tuple[re.Pattern[str], str]] = [
            (_pattern(text), own) for text, own in written["phrases"].items()
        ]

    def say(self, text: str) -> str:
        for pattern, own in self._patterns:
            if match := pattern.fullmatch(text):
                return own.format(*match.groups())
        return text


def _pattern(text: str) -> re.Pattern[str]:
    """Matches the English `text` with any text for "{}", any numbers, and in the singular."""
    pattern = re.sub(r"s\b", "s?", re.escape(text))
    return re.compile(re.sub(r"\d+", r"(\\d+)", pattern).replace(r"\{\}", "(.+?)"), re.DOTALL)


_translation = cache(_Translation)
_spoken: _Translation | None = None


def of_environment() -> str:
    """The language that the user's locale names, English where it is none of `LANGUAGES`."""
    names = (os.environ.get(name) for name in ("LC_ALL", "LC_MESSAGES", "LANG"))
    own = next(filter(None, names), "")[:2]
    return own if own in LANGUAGES else "en"


@contextmanager
def spoken(name: str) -> Iterator[None]:
    """Speak the language `name`, one of `LANGUAGES`, within the context."""
    global _spoken
    before, _spoken = _spoken, None if name == "en" else _translation(name)
    try:
        yield
    finally:
        _spoken = before


def current() -> str:
    """The language that is spoken."""
    return "en" if _spoken is None else _spoken.name


def say(text: str) -> str:
    """`text` in the language of the user."""
    return text if _spoken is None else _spoken.say(text)


def of(name: str) -> Mapping[str, str]:
    """The `title` and `fix` of a cause in the user's language; {} in English."""
    return {} if _spoken is None else _spoken.of.get(name, {})


def localized(report: Report) -> Report:
    """Return the report with the messages and fixes of its findings in the current language."""
    if _spoken is None:
        return report
    findings = (report.hide_finding(_localized(finding)) for finding in report.findings)
    return replace(report, findings=tuple(findings))


def _localized(finding: Finding) -> Finding:
    finding = finding._replace(language=current())
    if not finding.subjects:
        return finding
    defaults = "; ".join(map(say, finding.defaults.split("; ")))
    return finding._replace(
        message=finding.problem.render_message(finding.subjects, defaults),
        fix=finding.fix_template.render(finding.subjects),
    )


def readiness_text(section: str, key: str) -> Any:
    """Return the translation of an entry of `requirements.yaml`; None if there is none."""
    return None if _spoken is None else _spoken.readiness[section].get(key)


def plural(number: int, noun: str) -> str:
    """Return a number with its noun: "1 broker", "3 brokers"."""
    return say(f"{number} {noun if number == 1 else noun + 's'}")


def listed(items: Iterable[str], at_most: int = 6) -> str:
    """Return distinct items with commas between them: "a, b, c and 4 more"."""
    names = list(dict.fromkeys(items))
    if len(names) <= at_most + 1:
        return ", ".join(names)
    return say(f"{', '.join(names[:at_most])} and {len(names) - at_most} more")
