"""Report formats, each in a module of the same name that implements `Reporter`.

Formats are listed in `FORMATS`, and imported on demand. Reports arrive already
redacted (see `redaction`); a report quotes only settings, through `_locations`.

`_outline.py` arranges a report as plain data: the entries by cluster, and the rows of the checklist
or the matrix. `_conclusion.py` has the total, and the words for what `engine/outcome.py`
decides. The text report, Markdown and HTML
print these. An `Entry` is the findings of one rule and problem code in one cluster, and
`_causes.py` merges the entries that have one cause. Only findings are counted.

Texts are looked up by key, and stay English if they have no Korean. Rules have their Korean in
their own files, requirements in `schemas/data/ko.yaml`, and everything else in
`schemas/data/phrases.yaml`.

Reporters call `say(key, **values)`. One audit can be written in two languages, so the other
packages call `phrase(key, **values)`, which returns a reason, and a reporter passes that to
`localize`.

The names that kafkalint generates ("broker 1", "the data directory") are part of fingerprints and
suppressions, so the model keeps them in English. `schemas/data/names.ko.yaml` lists their forms,
and they are translated when they fill a Korean sentence. Add a form there when a reader generates a
new kind of name. Commands, settings, locations and what the user wrote (`model/user_texts.py`) are
not translated. Parser errors and most notices stay English.
"""

import importlib
from collections.abc import Iterable
from typing import NamedTuple, Protocol, TextIO

from kafkalint.core.phrases import Reason
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import PassConditions
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity

FORMATS = ("concise", "github", "gitlab", "html", "json", "junit", "markdown", "sarif", "text")
"""The formats of both `check` and `live`."""

SHOWABLE = ("passed", "unknown", "suppressed", "accepted", "old")

TRANSLATED = ("text", "html")
"""The formats that are written in the language of the user; all others are in English."""


class NextCommand(NamedTuple):
    """A shell command that the user can paste, and the question or purpose that it answers."""

    label: Reason
    command: str


class Style(NamedTuple):
    """Display options of a report.

    `width` is in columns of the terminal; `show` are the parts of `SHOWABLE` to list in full;
    `full` shows every finding with its reason and all steps. Findings of severity low are
    only counted without `full` or `shows_low`, unless they fail the check. `quiet` shows only the
    findings that fail it, and the result. `conditions` decide that, and the heading.
    """

    color: bool = False
    width: int = 80
    show: frozenset[str] = frozenset()
    full: bool = False
    shows_low: bool = False
    quiet: bool = False
    conditions: PassConditions = PassConditions()
    next_commands: tuple[NextCommand, ...] = ()

    def shows(self, finding: Finding) -> bool:
        """Return whether a finding has an entry, as opposed to being only counted."""
        if self.quiet:
            return self.conditions.fails(finding)
        shows_low = self.full or self.shows_low or self.conditions.fails_on_low
        return finding.severity > Severity.LOW or shows_low

    def problems(self, findings: Iterable[Finding]) -> list[Finding]:
        """Return the findings above low, and the low ones if they fail the check."""
        if self.conditions.fails_on_low:
            return list(findings)
        return [finding for finding in findings if finding.severity > Severity.LOW]


PLAIN = Style()


class Reporter(Protocol):
    """The shape of a reporter module."""

    def write(self, report: Report, stream: TextIO, style: Style = PLAIN) -> None:
        """Write the report to the stream."""


def load(name: str) -> Reporter:
    """Return the reporter for the format `name`, one of `FORMATS` or "prometheus"."""
    module: Reporter = importlib.import_module(f"{__name__}.{name}")
    return module
