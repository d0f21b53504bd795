"""One page for a browser, which needs nothing else: each cluster, drawn and judged."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any, TextIO

from kafkalint import __version__
from kafkalint.findings import Finding, Report, Severity
from kafkalint.reporters import PLAIN, Style, _language
from kafkalint.reporters._language import say
from kafkalint.reporters._lines import Lines, shown
from kafkalint.reporters._prose import parts
from kafkalint.reporters.html.cluster_section import sections
from kafkalint.reporters.text.blocks import where
from kafkalint.reporters.text.paint import Paint, plural
from kafkalint.reporters.text.screen import verdict
from kafkalint.safety.bugs import contained, up_to_crash
from kafkalint.safety.visible import visible


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the whole page."""
    from jinja2 import Environment, FileSystemLoader, StrictUndefined

    environment = Environment(
        loader=FileSystemLoader(Path(__file__).parent),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.finalize = partial(_shown, report.hide)
    environment.filters |= {"paragraphs": parts, "where": where, "plural": plural, "say": say}
    environment.globals |= {"own": _language.of, "advice": _language.advice}
    environment.globals["solution"] = partial(_solution, report)
    environment.globals["quoted"] = partial(_quoted, Lines(report))
    clusters = [*up_to_crash(sections(report), report.notices, "drawing the clusters")]
    page = environment.get_template("page.html").generate(
        version=__version__,
        language=_language.current(),
        verdict=verdict(report, Paint(PLAIN)),
        report=report,
        clusters=clusters,
        severities=[severity.word for severity in reversed(Severity)],
    )
    stream.writelines(page)


def _shown(hide: Callable[[str], str], value: Any) -> Any:
    """What a template prints: no secret, and nothing that hides or reorders what is beside it."""
    return visible(hide(value), keep="\n\t") if type(value) is str else value


def _solution(report: Report, findings: Sequence[Finding]) -> list[str]:
    """The lines of the edits and commands that cure findings of one rule."""
    first, lines = findings[0], list[str]()
    with contained(report.notices, f"writing the fix of {first.rule.id}"):
        for solution in first.solver.solve_together(findings) if first.solver else ():
            lines += solution.lines()
    return lines


def _quoted(lines: Lines, finding: Finding) -> str:
    """The first line that the finding is about."""
    origin = finding.locations[0] if finding.locations else None
    quoted = lines.quoted(origin.path, origin.span) if origin and origin.span else None
    return shown(quoted[0].strip()) if quoted else ""
