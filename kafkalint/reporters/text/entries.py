"""Findings as few entries: what follows from one cause, or is wrong in the same way, is one."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from kafkalint.findings import Finding, Severity
from kafkalint.regex import regex
from kafkalint.reporters import _language
from kafkalint.reporters._prose import first_sentence, parts
from kafkalint.rules.causes import Cause, cause_of
from kafkalint.rules.rule import IMPACTS

_DIGITS = regex(r"\d+")
_CONNECTION = regex(
    r"--bootstrap-server \S+(?: --(?:command-config|config|admin\.config) (?:'[^']*'|\S+))?"
)
"""How a command reaches the cluster, which is the same for all."""
_DESCRIBES = regex(r" (?:--)?describe\b")
_SETS = regex(r"(?<![\w.\"-])[\w.\"-]{1,100}+\s*[=:]\s*\S")


class Entry(NamedTuple):
    """Findings that one sentence can tell; the first of them speaks for all."""

    impact: str
    severity: Severity
    title: str
    brief: str  # the title where there is less room
    fix: str  # of the cause; "" where the first finding's is to be shown
    findings: tuple[Finding, ...]


def entries(findings: Iterable[Finding], by_rule: bool = False) -> list[Entry]:
    """All `findings`, in the order in which they should be read.

    `by_rule` makes one of all that fail the same rule, however they do; so does another language,
    which has one sentence for each rule.
    """
    groups: dict[tuple[str, str], list[Finding]] = {}
    causes: dict[tuple[str, str], Cause] = {}
    for finding in findings:
        cause = cause_of(finding)
        how = "" if by_rule or _language.of(finding.rule.id) else _without_names(finding)
        key = (cause.id, "") if cause else (finding.rule.id, how)
        groups.setdefault(key, []).append(finding)
        if cause:
            causes[key] = cause
    result = [_entry(group, causes.get(key)) for key, group in groups.items()]
    return sorted(result, key=lambda entry: (IMPACTS.index(entry.impact), -entry.severity))


def _entry(findings: list[Finding], cause: Cause | None) -> Entry:
    severity = max(finding.severity for finding in findings)
    if cause and len({finding.rule.id for finding in findings}) > 1:
        ordered = sorted(
            findings, key=lambda finding: (-finding.severity, cause.rules.index(finding.rule.id))
        )
        if cause.title:
            own = _language.of(cause.id)
            title, fix = own.get("title", cause.title), own.get("fix", cause.fix)
            return Entry(cause.impact, severity, title, title, fix, tuple(ordered))
        findings = ordered
    first = findings[0]
    impact = cause.impact if cause else first.impact
    if impact == "broken" and severity < Severity.HIGH:
        impact = "upkeep"  # a port that nothing needs is no reason to call a cluster broken
    own = _language.of(first.rule.id)
    title, brief = own.get("title", first.message), own.get("title", first.rule.title)
    about = f"about {first.subject}"  # which the message says, but not a title for all subjects
    if own and len(findings) == 1 and (name := _language.say(about)) != about:
        title += f" ({name})"
    if source := first.rule.written_in:
        title, brief = f"{source}: {title}", f"{source}: {brief}"
    return Entry(impact, severity, title, brief, "", tuple(findings))


def _without_names(finding: Finding) -> str:
    """The message without what differs between subjects that fail in the same way."""
    message = finding.message
    names = [finding.subject.rpartition(" ")[2], *(node.name for node in finding.cluster.nodes)]
    for name in sorted(names, key=len, reverse=True):
        message = message.replace(name, "")
    return _DIGITS.sub("", message)


def change(finding: Finding) -> str:
    """The one line that tells best what to change: of an edit, a command or the advice."""
    solution, place = finding.solution, finding.locations[0]
    edits = sorted(solution.edits, key=lambda edit: edit[:2] != (place.path, place.line))
    if line := _telling(line for edit in edits for line in edit.new if line not in edit.old):
        return line
    template = finding.rule.fix_template
    curing = [command for command in solution.commands if not _DESCRIBES.search(command)]
    if curing and not (template.is_staged(finding.subjects) or template.is_unsafe):
        command = _CONNECTION.sub("…", curing[0], count=1)
        if "'" not in command:  # this and later cuts could take a quote from a name
            return f"$ {command}"
    if fix := _language.of(finding.rule.id).get("fix"):
        return fix
    prose = ""
    for is_code, lines in parts(finding.fix):
        if not is_code:
            prose = prose or first_sentence(lines[0])
        elif prose.endswith(":") or not prose:
            return _telling(lines) or prose.replace(":", ".") or lines[0].strip()
    return prose


def written(finding: Finding) -> list[str]:
    """Every line that sets something, of the edits that cure the finding."""
    new = (line for edit in finding.solution.edits for line in edit.new if line not in edit.old)
    return [line.strip() for line in new if _SETS.search(line)]


def _telling(lines: Iterable[str]) -> str:
    """The first line that sets something; "" where that only names an item of a list."""
    line = next((line.strip() for line in lines if _SETS.search(line)), "")
    return "" if line.startswith("- name:") else line
