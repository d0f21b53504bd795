"""The report as SARIF 2.1.0, as code scanning takes it."""

import json
import os
from collections.abc import Iterable, Iterator
from functools import cache
from importlib import metadata
from itertools import groupby
from operator import attrgetter
from pathlib import Path
from typing import Any, TextIO
from urllib.parse import quote

import attr
import sarif_om as om

from kafkalint import __version__
from kafkalint.core.crashes import contained
from kafkalint.core.environments import EnvironmentName, without_detection
from kafkalint.core.notices import Notice
from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, Origin, Span, is_piped
from kafkalint.core.visible import visible_texts
from kafkalint.engine import requirements
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.edits import Edit, cut_at_comments
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report, UndecidedRule
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import SECURITY_GROUPS, Rule
from kafkalint.reporters import PLAIN, Style
from kafkalint.reporters._locations import Repository, SourceLines, origins
from kafkalint.reporters.json import (
    acceptance_as_dict,
    change_as_dict,
    checklist_json,
    review_as_dict,
    verdict_json,
)
from kafkalint.reporters.markdown.escaping import escaped
from kafkalint.reporters.prose import markdown, parts

SCHEMA = (
    "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
)

_BRACKET = regex(r"(?<!\\)(\\*)([\[\]])")
_PLACEHOLDER = regex(r"\{(\d+)\}")

MOST_RESULTS = 5000
"""Code scanning takes no more results of one run, so the rest is only counted."""

MOST_RELATED = 100
"""Code scanning shows no more related locations of one result."""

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

_DEFAULT_HELP_URI = "https://kafka.apache.org/documentation/"
"""For a custom rule without `references`: the SARIF multitool expects a link (SARIF2012)."""


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the report as SARIF, with suppressed results only if `style.show` asks for them."""
    findings = tuple(finding for finding in report.findings if _is_listed(finding, style.show))
    log = om.SarifLog(schema_uri=SCHEMA, version="2.1.0", runs=[_run(report, findings)])
    plain = visible_texts(_as_json(log))
    print(json.dumps(plain, ensure_ascii=False, separators=(",", ":")), file=stream)


def _is_listed(finding: Finding, show: frozenset[str]) -> bool:
    """Return whether a finding becomes a result.

    GitHub's code scanning ignores the `suppressions` of a result, and would open an alert. A
    finding of the base revision is always listed, or its alert would be closed as fixed.
    """
    if finding.suppressed is not None:
        return "suppressed" in show
    if finding.is_in_baseline and not finding.new:
        return not show.isdisjoint({"suppressed", "accepted", "old"})
    return True


def _run(report: Report, findings: tuple[Finding, ...]) -> om.Run:
    """Convert a report to a SARIF run that has `findings` as its results."""
    places = LocationFactory(SourceLines(report))
    rules = Rules(report, findings)
    results = _results(report, findings, rules, places)
    notifications = [*_notifications(report, len(findings), rules, places)]
    tool = om.ToolComponent(
        name="kafkalint",
        version=__version__,
        semantic_version=__version__,
        information_uri=_project_url(),
        short_description=om.MultiformatMessageString(
            text="Tells whether an Apache Kafka deployment is fit for production."
        ),
        rules=rules.descriptors,
        notifications=NOTIFICATIONS,
    )
    invocation = om.Invocation(
        execution_successful=not any(_is_failure(report, notice) for notice in report.notices),
        tool_execution_notifications=notifications,
    )
    names = display_names(report.all_clusters)
    clusters = [
        {
            "id": cluster.id,
            "name": names[cluster],
            "verdict": verdict_json(report, cluster),
            "requirements": checklist_json(report, cluster),
        }
        for cluster in report.clusters
    ]
    changes = [change_as_dict(change, report) for change in report.changes]
    return om.Run(
        tool=om.Tool(driver=tool),
        column_kind="unicodeCodePoints",
        redaction_tokens=[HIDDEN],
        results=results,
        invocations=[invocation],
        properties={
            "environment": report.environment,
            "chosenBy": report.chosen_by,
            "clusters": clusters,
            **({"changes": changes} if changes else {}),
            **acceptance_as_dict(report),
        },
    )


def _project_url() -> str | None:
    """Return `Repository` of `[project.urls]` in pyproject.toml, as it was at installation."""
    try:
        entries = metadata.metadata("kafkalint").get_all("Project-URL", [])
    except metadata.PackageNotFoundError:  # It runs from a checkout that is not installed.
        return None
    for entry in entries:
        label, _, url = str(entry).partition(", ")
        if label == "Repository":
            return url
    return None


def _results(
    report: Report, findings: tuple[Finding, ...], rules: Rules, places: LocationFactory
) -> list[om.Result]:
    suppressing = len(report.active) < len(findings)
    results = []
    for finding in _worst(findings, MOST_RESULTS):
        with contained(report.notices, f"writing {finding.rule.id} in the SARIF report"):
            result = _result(finding, rules, places)
            result.fixes = _fixes(finding, places)
            if suppressing:  # on every result, or on none
                result.suppressions = _suppressions(finding, report)
            if report.known_from:
                result.baseline_state = "new" if finding.new else "unchanged"
            results.append(result)
    return results


def _worst(findings: tuple[Finding, ...], most: int) -> Iterable[Finding]:
    """Return at most `most` findings, the most severe, in the report's order."""
    if len(findings) <= most:
        return findings
    by_severity = sorted(range(len(findings)), key=lambda index: -findings[index].severity)
    return [findings[index] for index in sorted(by_severity[:most])]


def _result(finding: Finding, rules: Rules, places: LocationFactory) -> om.Result:
    primary, *further = origins(finding)
    return om.Result(
        rule_id=finding.rule.id,
        rule_index=rules.index[finding.rule.id],
        level=LEVELS[finding.alarm],
        message=_message(finding.message),
        locations=[places.location(primary, finding.subject)],
        related_locations=[
            places.location(origin, message="This decides it too.", number=number)
            for number, origin in enumerate(further[:MOST_RELATED], 1)
        ]
        or None,
        partial_fingerprints={"kafkalint/v1": finding.fingerprint},
        properties={
            "severity": finding.severity.word,
            "cluster": finding.cluster.id,
            "requirements": list(finding.all_requirements),
        },
    )


def _fixes(finding: Finding, places: LocationFactory) -> list[om.Fix] | None:
    """Return the finding's SARIF fixes; None if there are no edits or they are redacted."""
    solution = finding.solution
    if not solution.edits or not solution.is_whole:
        return None
    if any(map(_inserts_comment, solution.edits)):
        return None
    by_path = groupby(solution.edits, attrgetter("path"))
    changes = [places.change(path, list(edits)) for path, edits in by_path]
    text = _message("\n\n".join([finding.fix, *map(str, solution.effect_lines())]))
    return [om.Fix(artifact_changes=changes, description=text, properties=review_as_dict(solution))]


def _inserts_comment(edit: Edit) -> bool:
    """Return whether the new text has a comment, as it does if a line moves with its own."""
    texts = [text for _, text in edit.replacements()] if edit.old else edit.new
    lines = tuple("\n".join(texts).split("\n"))
    return cut_at_comments(lines) != lines


def _suppressions(finding: Finding, report: Report) -> list[om.Suppression]:
    if finding.suppressed is None:
        accepted = om.Suppression(kind="external", justification=str(report.known_from))
        return [accepted] if finding.is_in_baseline and not finding.new else []
    kind = "external" if finding.effect else "inSource"
    return [om.Suppression(kind=kind, justification=finding.suppressed or None)]


def _notifications(
    report: Report, finding_count: int, rules: Rules, places: LocationFactory
) -> Iterable[om.Notification]:
    if finding_count > MOST_RESULTS:
        text = f"Only the {MOST_RESULTS} most severe of {finding_count} findings are here."
        yield _notification("results-cut", text, "warning")
    for notice in report.notices_and_hints:
        level = "error" if _is_failure(report, notice) else "note"
        location = notice.path and places.location(
            Origin(notice.path, Span(notice.line, 1, notice.line, 1) if notice.line else None)
        )
        text = f"{notice.path}: {notice.message}" if notice.path else notice.message
        yield _notification(notice.kind, text, level, locations=[location] if location else None)
    for undecided in report.undecided[:MOST_RESULTS]:
        yield _not_decided(undecided, rules, places)
    if len(report.undecided) > MOST_RESULTS:
        text = f"Only {MOST_RESULTS} of {len(report.undecided)} undecided checks are here."
        yield _notification("results-cut", text, "warning")


def _not_decided(
    undecided: UndecidedRule, rules: Rules, places: LocationFactory
) -> om.Notification:
    rule = undecided.rule.id
    locations = [
        places.location(origin, undecided.subject)
        for origin in undecided.locations[:MOST_RELATED]
        if origin.path
    ]
    notification = _notification(
        "undecided",
        f"{rule} was not decided for {undecided.subject}: {undecided.reason}",
        "note",
        locations=locations or None,
    )
    notification.associated_rule = om.ReportingDescriptorReference(id=rule, index=rules.index[rule])
    return notification


def _notification(
    kind: str, text: str, level: str, locations: list[object] | None = None
) -> om.Notification:
    ids = [descriptor.id for descriptor in NOTIFICATIONS]
    name = f"kafkalint/{kind}"
    return om.Notification(
        message=_message(text),
        level=level,
        locations=locations,
        descriptor=om.ReportingDescriptorReference(id=name, index=ids.index(name)),
    )


def _is_failure(report: Report, notice: Notice) -> bool:
    is_optional = notice.deployment in report.optional
    return notice.kind in ("bug", "unreadable", "permission", "mandatory") and not is_optional


def _message(text: str) -> om.Message:
    """Build a literal message with final punctuation, since viewers concatenate messages.

    What would be a link or a placeholder is escaped as SARIF says in 3.11.5 and 3.11.6.
    """
    if "](" in text:
        text = _BRACKET.sub(lambda match: f"{2 * match[1]}\\{match[2]}", text)
    text = _PLACEHOLDER.sub(r"{{\1}}", text)
    return om.Message(text=_sentence(text))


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

    def __init__(self, report: Report, findings: tuple[Finding, ...]) -> None:
        worst: dict[str, Severity] = {}
        rules: dict[str, Rule] = {}
        for finding in findings:
            name = finding.rule.id
            rules[name] = finding.rule
            worst[name] = max(finding.alarm, worst.get(name, Severity.LOW))
        for undecided in report.undecided:
            rules.setdefault(undecided.rule.id, undecided.rule)
        examples: dict[str, dict[str, Finding]] = {name: {} for name in rules}
        for finding in findings:
            examples.get(finding.rule.id, {}).setdefault(finding.code, finding)
        names = sorted(rules)
        self.index = {name: number for number, name in enumerate(names)}
        self.descriptors = [
            _rule_descriptor(
                rules[name],
                worst.get(name),
                without_detection(report.environment),
                [*examples[name].values()],
            )
            for name in names
        ]


def _rule_descriptor(
    rule: Rule, worst: Severity | None, environment: EnvironmentName, examples: list[Finding]
) -> om.ReportingDescriptor:
    severity = worst or rule.severity.get(environment, rule.severity["production"]) or Severity.LOW
    examples = [finding for finding in examples if finding.fix]
    properties = {"tags": _rule_tags(rule), "precision": "very-high"}
    if _is_about_security(rule):
        properties["security-severity"] = SECURITY_SEVERITY[severity]
    return om.ReportingDescriptor(
        id=rule.id,
        name=_pascal(rule.id),
        short_description=om.MultiformatMessageString(text=_sentence(_rule_title(rule))),
        full_description=om.MultiformatMessageString(text=_line(_description(rule))),
        help=om.MultiformatMessageString(
            text=_help_text(rule, examples), markdown=_help_markdown(rule, examples)
        ),
        default_configuration=om.ReportingConfiguration(level=LEVELS[severity]),
        help_uri=next(iter(rule.references), _DEFAULT_HELP_URI),
        properties=properties,
    )


def _is_about_security(rule: Rule) -> bool:
    """Return whether code scanning should count the rule's results as security alerts."""
    return rule.impact == "exposure" or rule.group in SECURITY_GROUPS


def _rule_tags(rule: Rule) -> list[str]:
    """Return each tag once, as SARIF requires: a custom rule's group is any directory name."""
    tags = ["kafka", rule.group, *(["security"] if _is_about_security(rule) else [])]
    tags += [f"requirement/{entry.id}" for entry in requirements.of_rule(rule.id)]
    return list(dict.fromkeys(tags))


def _rule_title(rule: Rule) -> str:
    return f"{rule.title} ({rule.written_in})" if rule.written_in else rule.title


def _description(rule: Rule) -> str:
    """Return the reason for a rule, or else its title: code scanning requires a description."""
    return rule.why or _sentence(rule.title)


def _help_text(rule: Rule, examples: list[Finding]) -> str:
    fixes = (f"{_fix_heading(finding)} {finding.fix}" for finding in examples)
    return "\n\n".join([_line(_description(rule)), *fixes, *rule.references])


def _fix_heading(finding: Finding) -> str:
    return f"{finding.problem.title}, for example in {finding.subject}:"


def _help_markdown(rule: Rule, examples: list[Finding]) -> str:
    """Return the reason, the fix of one finding per problem code, and the references."""
    sections = [markdown(_description(rule))]
    if rule.why:
        sections.insert(0, "**Why**")
    for finding in examples:
        sections += ["**Fix**", escaped(_fix_heading(finding))]
        # Fixes contain names from the checked files, which must not become links or markup.
        for is_code, lines in parts(finding.fix):
            if is_code:
                sections.append("\n".join(f"    {line}" for line in lines))
            else:
                sections.append("\n".join(map(escaped, lines)))
    if rule.references:
        sections.append("\n".join(f"- <{reference}>" for reference in rule.references))
    return "\n\n".join(sections)


def _line(text: str) -> str:
    return _sentence(" ".join(text.split()))


def _sentence(text: str) -> str:
    return text if text.endswith((".", "!", "?")) else f"{text}."


class LocationFactory:
    """Makes locations of the paths of a report."""

    def __init__(self, lines: SourceLines) -> None:
        self._lines = lines
        self._repository = Repository()
        self._uri = cache(self._make_uri)

    def location(
        self,
        origin: Origin,
        subject: str = "",
        message: str = "",
        number: int = -1,
    ) -> om.Location:
        """Convert an origin to a SARIF location; `number` is its related-location ID."""
        name = origin.address or origin.logical or subject
        return om.Location(
            id=number,
            physical_location=self._physical(origin) if origin.path else None,
            logical_locations=[_logical_location(name, subject)] if name else None,
            message=om.Message(text=message) if message else None,
        )

    def change(self, path: str, edits: Iterable[Edit]) -> om.ArtifactChange:
        """Convert the edits of one file to a SARIF artifact change."""
        return om.ArtifactChange(
            artifact_location=om.ArtifactLocation(uri=self._uri(path)),
            replacements=[part for edit in edits for part in self._replacements(edit)],
        )

    def _replacements(self, edit: Edit) -> Iterator[om.Replacement]:
        for span, text in edit.replacements() if edit.old else [self._insertion(edit)]:
            region = self._region(Origin(edit.path, span))
            content = om.ArtifactContent(text=text)
            yield om.Replacement(deleted_region=region, inserted_content=content)

    def _insertion(self, edit: Edit) -> tuple[Span, str]:
        """Return where new lines go, adding the missing newline when appending to a file."""
        text = "\n".join(edit.new)
        if self._lines.line(edit.path, edit.line) is None and edit.line > 1:
            column = len(self._lines.line(edit.path, edit.line - 1) or "") + 1
            return Span(edit.line - 1, column, edit.line - 1, column), f"\n{text}"
        return Span(edit.line, 1, edit.line, 1), f"{text}\n"

    def _physical(self, origin: Origin) -> om.PhysicalLocation:
        return om.PhysicalLocation(
            artifact_location=om.ArtifactLocation(uri=self._uri(origin.path)),
            region=self._region(origin),
        )

    def _region(self, origin: Origin) -> om.Region:
        """Return the origin's region, or the start of the file if it has no span."""
        if origin.span is None:
            return om.Region(start_line=1, start_column=1, end_line=1, end_column=1)
        line, column, end_line, end_column = origin.span
        return om.Region(
            start_line=line,
            start_column=column,
            end_line=end_line,
            end_column=end_column,
        )

    def _make_uri(self, path: str) -> str:
        """Return a repository-relative URI, or a file URI for a path outside the repository."""
        inside = path if is_piped(path) else self._repository.path(path)
        return quote(os.fsencode(inside)) if inside else Path(path).resolve().as_uri()


def _logical_location(name: str, subject: str) -> om.LogicalLocation:
    return om.LogicalLocation(
        fully_qualified_name=name, name=subject if subject and subject != name else None
    )


def _as_json(data: Any) -> Any:
    """Convert sarif_om objects recursively to dicts with SARIF property names.

    Default values are omitted, except for `level`, which would fall back to the rule's level.
    """
    if isinstance(data, list):
        return [_as_json(item) for item in data]
    if isinstance(data, dict):
        return {key: _as_json(value) for key, value in data.items()}
    kind: type = type(data)
    properties = _json_properties(kind)
    if not properties:
        return data
    plain = {}
    for name, key, default in properties:
        value = getattr(data, name)
        if value is not None and (value != default or name == "level"):
            plain[key] = _as_json(value)
    return plain


@cache
def _json_properties(kind: type) -> list[tuple[str, str, Any]]:
    """Return the attribute name, SARIF name and default of each property of a sarif_om class."""
    if not attr.has(kind):
        return []
    return [
        (field.name, field.metadata["schema_property_name"], _attribute_default(field.default))
        for field in attr.fields(kind)
    ]


def _attribute_default(default: Any) -> Any:
    return default.factory() if isinstance(default, attr.Factory) else default  # type: ignore[arg-type]
