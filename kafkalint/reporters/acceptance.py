"""How to accept the results that fail a check: commands with trailers, and entries to paste."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.visible import visible
from kafkalint.engine.comparison.suppression_entries import development_entry, path_pattern
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import CommitState, Report, UncheckedPart
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.reporters.localization import listed, say

_EMPTY_COMMIT = "git commit --allow-empty -m 'Accept the change'"
_PROGRAMS: Mapping[CommitState, Sequence[str]] = {
    # Without a commit of the branch, --amend would rewrite the base.
    "none": [_EMPTY_COMMIT],
    # --allow-empty, because the last commit may be an empty one.
    "committed": ["git commit --amend --no-edit --allow-empty", _EMPTY_COMMIT],
    # A pre-commit hook runs before there is a message, so it would fail again.
    "staged": ["git commit --no-verify -m MESSAGE"],
    "unstaged": ["git commit --no-verify --all -m MESSAGE"],
    "merged": [],
}

type Results = Sequence[Finding | UncheckedPart]


class Step(NamedTuple):
    """An instruction, and the lines of code that follow it."""

    text: str
    code: Sequence[str] = ()


def failing_results(report: Report) -> Results:
    """Return all results of a report that may need to be accepted."""
    return (*report.active, *report.unchecked_parts)


def commands(report: Report, results: Results, separator: str = " ") -> list[str]:
    """Return alternative commands that each accept all results, the preferred first."""
    options = [f"--trailer {shell_words.quote(trailer)}" for trailer in _trailers(results)]
    programs = _PROGRAMS[report.commit_state] if options else ()
    prefix = ""
    if report.untracked_paths:
        prefix = f"git add -- {shell_words.join(report.untracked_paths)} && "
    return [separator.join([prefix + program, *options]) for program in programs]


def suppression_entries(report: Report, results: Results) -> list[str]:
    """Return the entries of `suppress` that accept the results, each once."""
    findings = [result for result in results if isinstance(result, Finding)]
    if report.affected is not None:  # An entry accepts no effect of its own pull request.
        findings = [finding for finding in findings if not finding.effect]
    entries = (finding.comparison.suppression_entry for finding in findings)
    return [report.hide(entry) for entry in dict.fromkeys(entries) if entry]


def steps(report: Report, results: Results, separator: str = " \\\n  ") -> Iterator[Step]:
    """Yield the instructions that accept the results. `separator` precedes every trailer."""
    alternatives = commands(report, results, separator)
    entries = suppression_entries(report, results)
    if declarations := _declarations(report, results):
        text = say("accept.with-declaration", file=_file(report))
        yield Step(text, _list_lines(report, "clusters", declarations))
    if entries:
        text = say("accept.with-suppression", file=_file(report))
        yield Step(text, _list_lines(report, "suppress", entries))
    if alternatives:
        text = say("accept.also-with-trailer" if entries else "accept.with-trailer")
        yield Step(text, alternatives[0].split("\n"))
        yield from _trailer_remarks(report)
        yield from _after_merge(report, results)
    elif trailers := _trailers(results):
        yield Step(say("accept.keep-trailers"), trailers)

    findings = (result for result in results if isinstance(result, Finding))
    rules = listed(finding.rule.id for finding in findings if finding.comparison.must_be_fixed)
    if rules and (alternatives or entries):
        yield Step(say("accept.must-fix", rules=rules))


def lines(report: Report, results: Results) -> list[str]:
    """Return the instructions as plain text, with each command on one line."""
    return [line for text, code in steps(report, results, " ") for line in (text, *code)]


def brief(report: Report, finding: Finding) -> list[str]:
    """Return the preferred instruction and one line of code, for formats with one line each."""
    step = next(steps(report, [finding], " "), None)
    return [step.text, step.code[-1].strip()] if step else []


def _declarations(report: Report, results: Results) -> list[str]:
    """Return the entries of `clusters` for new Compose projects that are assumed to be production.

    Unlike `environments`, the declaration of a new cluster counts in the change that adds it.
    """
    clusters: list[Cluster] = []
    for finding in results:
        if isinstance(finding, Finding) and finding.severity >= Severity.HIGH:
            clusters += (cluster for cluster in finding.clusters if _may_be_local(report, cluster))
    entries = (development_entry(cluster, report) for cluster in dict.fromkeys(clusters))
    return list(dict.fromkeys(map(report.hide, entries)))


def _may_be_local(report: Report, cluster: Cluster) -> bool:
    environment = report.environment_of(cluster)
    is_added = (report.affected or {}).get(cluster, {}) is None
    is_assumed = environment.is_compose_default and environment.is_production
    return is_added and is_assumed and not cluster.configured.declaration


def _trailers(results: Results) -> list[str]:
    return list(dict.fromkeys(filter(None, map(_trailer, results))))


def _trailer(result: Finding | UncheckedPart) -> str:
    return result.trailer if isinstance(result, UncheckedPart) else result.comparison.trailer


def _trailer_remarks(report: Report) -> Iterator[Step]:
    if report.commit_state == "committed":
        yield Step(say("accept.with-empty-commit", command=_EMPTY_COMMIT))
    elif report.commit_state != "none":
        yield Step(say("accept.skips-hooks"))


def _after_merge(report: Report, results: Results) -> Iterator[Step]:
    """Yield how a check without a base passes, where no trailer accepts an unreadable file."""
    unchecked_parts = [
        result for result in results if isinstance(result, UncheckedPart) and result.trailer
    ]
    notices = [part.read_error for part in unchecked_parts if part.read_error]
    if not notices:
        return
    loses_cluster = any(part.cluster and part.read_error for part in unchecked_parts)
    if loses_cluster or not report.excludable.issuperset(item.deployment for item in notices):
        yield Step(say("accept.allow-incomplete"))
        return
    patterns = dict.fromkeys(path_pattern(notice.path, report) for notice in notices)
    entries = [report.hide(f"- {pattern}") for pattern in patterns]
    text = say("accept.with-exclusion", file=_file(report))
    yield Step(text, _list_lines(report, "exclude", entries))


def _file(report: Report) -> str:
    return visible(report.configuration_file.path)


def _list_lines(report: Report, key: str, entries: Sequence[str]) -> Sequence[str]:
    """Return entries, below their key unless the configuration already has that."""
    if key in report.configuration_file.lists:
        return entries
    return [f"{key}:", *(f"  {entry}" for entry in entries)]
