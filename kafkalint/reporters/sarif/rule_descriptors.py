"""SARIF reporting descriptors for the rules of a report."""

from __future__ import annotations

import sarif_om as om

from kafkalint.core.package_data import json_table
from kafkalint.engine import requirements
from kafkalint.engine.findings import Finding, Report, Severity
from kafkalint.engine.rule import Rule
from kafkalint.reporters._prose import markdown, parts
from kafkalint.reporters.markdown import escaped

LEVELS = {
    Severity.CRITICAL: "error",
    Severity.HIGH: "error",
    Severity.MEDIUM: "warning",
    Severity.LOW: "note",
}
SECURITY_SEVERITY = {
    Severity.CRITICAL: "9.5",
    Severity.HIGH: "8.0",
    Severity.MEDIUM: "5.5",
    Severity.LOW: "2.5",
}
"""Within the bands that code scanning calls critical, high, medium and low."""


def _pascal(name: str) -> str:
    return "".join(word.capitalize() for word in name.split("-"))


NOTIFICATIONS = [
    om.ReportingDescriptor(
        id=f"kafkalint/{name}",
        name=_pascal(name),
        short_description=om.MultiformatMessageString(text=what),
        full_description=om.MultiformatMessageString(text=f"{what} {remedy}"),
        help=om.MultiformatMessageString(text=remedy, markdown=remedy),
    )
    for name, (what, remedy) in json_table("notifications.json").items()
]


class Rules:
    """The rule descriptors of a report; `index` maps rule IDs to their positions."""

    def __init__(self, report: Report) -> None:
        worst: dict[str, Severity] = {}
        rules: dict[str, Rule] = {}
        for finding in report.findings:
            name = finding.rule.id
            rules[name] = finding.rule
            worst[name] = max(finding.alarm, worst.get(name, Severity.LOW))
        for undecided in report.undecided:
            rules.setdefault(undecided.rule.id, undecided.rule)
        examples: dict[str, dict[str, Finding]] = {name: {} for name in rules}
        for finding in report.findings:
            examples.get(finding.rule.id, {}).setdefault(finding.code, finding)
        names = sorted(rules)
        self.index = {name: number for number, name in enumerate(names)}
        self.descriptors = [
            _descriptor(
                rules[name], worst.get(name), report.environment, [*examples[name].values()]
            )
            for name in names
        ]


def _descriptor(
    rule: Rule, worst: Severity | None, environment: str, examples: list[Finding]
) -> om.ReportingDescriptor:
    severity = worst or rule.severity.get(environment, rule.severity["production"]) or Severity.LOW
    return om.ReportingDescriptor(
        id=rule.id,
        name=_pascal(rule.id),
        short_description=om.MultiformatMessageString(text=_sentence(_title(rule))),
        full_description=om.MultiformatMessageString(text=_line(rule.why)),
        help=om.MultiformatMessageString(
            text=_help(rule, examples), markdown=_markdown(rule, examples)
        ),
        default_configuration=om.ReportingConfiguration(level=LEVELS[severity]),
        properties={
            "tags": _tags(rule),
            "precision": "very-high",
            "security-severity": SECURITY_SEVERITY[severity],
        },
    )


_SECURITY = frozenset({"encryption", "authentication", "authorization", "security", "acl"})


def _tags(rule: Rule) -> list[str]:
    tags = ["kafka", rule.group, *(["security"] if rule.group in _SECURITY else [])]
    requirement = requirements.of_rule(rule.id)
    return [*tags, f"requirement/{requirement.id}"] if requirement else tags


def _title(rule: Rule) -> str:
    return f"{rule.title} ({rule.written_in})" if rule.written_in else rule.title


def _help(rule: Rule, examples: list[Finding]) -> str:
    fixes = (f"{_fix_heading(finding)} {finding.fix}" for finding in examples)
    return "\n\n".join([_line(rule.why), *fixes, *rule.references])


def _fix_heading(finding: Finding) -> str:
    return f"{finding.problem.title}, for example in {finding.subject}:"


def _markdown(rule: Rule, examples: list[Finding]) -> str:
    """Return the reason, the fix of one finding per problem code, and the references."""
    sections = ["**Why**", markdown(rule.why)]
    for finding in examples:
        sections += ["**Fix**", escaped(_fix_heading(finding))]
        # Fixes contain names from the checked files, which must not become links or markup.
        for is_code, lines in parts(finding.fix):
            sections.append(
                "\n".join(f"    {line}" if is_code else escaped(line) for line in lines)
            )
    if rule.references:
        sections.append("\n".join(f"- <{reference}>" for reference in rule.references))
    return "\n\n".join(sections)


def _line(text: str) -> str:
    return _sentence(" ".join(text.split()))


def _sentence(text: str) -> str:
    return text if text.endswith((".", "!", "?")) else f"{text}."
