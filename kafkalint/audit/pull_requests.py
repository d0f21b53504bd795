"""Audits of base revisions, for `--since` and `--suppressions-from`.

Both revisions are audited in full, because a change can cause findings in unchanged files. If no
changed file can affect the audit, the report of the head is also that of the base.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from contextlib import chdir, suppress
from functools import partial
from itertools import starmap
from pathlib import Path

from kafkalint import readers
from kafkalint.audit import Options, audit_paths, load_rules
from kafkalint.audit.configuration import Configuration, Declaration, is_within
from kafkalint.audit.units import STANDARD_INPUT
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine import acceptance, baseline, effects
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.findings import AUTO, Finding, Report
from kafkalint.engine.rule import Rule
from kafkalint.model import Cluster
from kafkalint.workspace import disk, git
from kafkalint.workspace.exclusion import is_packed_chart
from kafkalint.workspace.workspace import as_utf8, report_path

_COMMIT_ID = regex(r"[0-9a-f]{40}")
_MAX_UNRELATED_FILES = 100
"""Each costs a Git process, so beyond this number it is cheaper to audit the base."""
_EMPTY_REPORT = Report(AUTO, "")


class PullRequest:
    """Compares the report of the working tree with those of base commits, each audited once.

    `load_variables` adds the variables of some files to the options. It is called with the base's
    versions of `var_files`.
    """

    def __init__(
        self,
        head: Report,
        paths: Sequence[str],
        options: Options,
        var_files: Sequence[str] = (),
        load_variables: Callable[[Options, Sequence[str]], Options] = lambda options, _: options,
    ) -> None:
        self._head = head
        self._paths = paths
        self._options = options
        self._var_files = var_files
        self._load_variables = load_variables
        self._reports: dict[str, Report | None] = {}
        self._entries: dict[str, Mapping[str, Declaration]] = {}

    def with_base_assumption(self, revision: str) -> Report:
        """Return the report of the head, with the environment that the base assumes for Compose.

        Otherwise adding a production cluster would exempt a Compose project from the check, and
        removing one would make all its findings new.
        """
        head = self._head
        if not any(environment.is_compose_default for environment in head.environments.values()):
            return head
        base = self._report(git.merge_base(revision)) or _EMPTY_REPORT
        before, after = base.compose_default, head.compose_default
        if not base.kafka_clusters or before is None or after is None or before == after:
            return head
        report = audit_paths(self._paths, replace(self._options, compose_default=before))
        for cluster in report.kafka_clusters:
            if report.environment_of(cluster).is_compose_default:
                message = phrase(
                    "detection.changes-after-merge",
                    cluster=visible(report.hide(cluster.label)),
                    before=phrase(f"environment.{before.name}"),
                    after=phrase(f"environment.{after.name}"),
                    reason=after.reason,
                )
                report.notices.append(Notice("compared", "", 0, message))
        self._head = report
        return report

    def limit_suppressions(self, report: Report, revision: str) -> Report:
        """Return the report with only the inline suppressions that also apply in `revision`."""
        comparison = self._compare(report, revision, git.commit(revision))
        is_suppressed_in_base = comparison.matcher(comparison.base.suppressed)
        message = f"suppression ignored: {revision} does not accept this finding"
        findings, notices = [], set()
        for shared in report.findings:
            if not shared.is_suppressed_inline:
                findings.append(shared)
                continue
            for finding in shared.split(is_suppressed_in_base):
                if not is_suppressed_in_base(finding):
                    location = finding.locations[0]
                    notices.add(Notice("suppression", location.path, location.line, message))
                    finding = finding._replace(suppressed=None, is_suppressed_inline=False)
                findings.append(finding)
        if self._report(git.commit(revision)) is None:
            consequence = "the whole checkout was checked, and no suppressions count"
            report = _with_missing_base(report, revision, consequence)
        return replace(
            report, findings=tuple(findings), notices=[*report.notices, *sorted(notices)]
        )

    def mark_old_findings(self, report: Report, revision: str) -> Report:
        """Return the report with the findings of the merge base with `revision` marked as old."""
        commit = git.merge_base(revision)
        comparison = self._compare(report, revision, commit)
        if self._report(commit) is None:
            report = _with_missing_base(
                report, revision, "effects are unknown and all findings count as new"
            )
        implied = (finding for finding in comparison.base.implied if finding.suppressed is None)
        is_old = comparison.matcher((*comparison.base.active, *implied), inherits=True)
        findings = (part for finding in report.findings for part in finding.split(is_old))
        report = replace(report, findings=tuple(findings))
        return baseline.mark_known(report, is_old, f"older than {comparison.revision}")

    def guard_coverage(self, report: Report, revision: str) -> Report:
        """Return the report, made incomplete if less of production is checked than in the base."""
        commit = git.merge_base(revision)
        comparison = self._compare(report, revision, commit)
        if self._report(commit) is None:
            report = _with_missing_base(report, revision, "the effects of the change are unknown")
        suffix = f" (nor is it read in {comparison.revision})"
        notices = [
            notice._replace(kind="compared", message=notice.message + suffix)
            if comparison.is_old_read_error(notice)
            else notice
            for notice in report.notices
        ]
        report = replace(report, gaps=tuple(comparison.lost_coverage()))
        notices += (gap.notice for gap in report.gaps)
        has_base = comparison.base is not _EMPTY_REPORT
        hints = () if has_base else report.hints  # A change without Kafka needs no action.
        return replace(report, notices=notices, hints=hints, has_base=has_base)

    def add_effects(self, report: Report, revision: str) -> Report:
        """Return the report with the effects of deploying the change since `revision`."""
        commit = git.merge_base(revision)
        comparison = self._compare(report, revision, commit)
        base, head, rules = comparison.base, report, load_rules(self._options)
        report = replace(
            head,
            hide=lambda text: head.hide(base.hide(text)),
            hide_prose=lambda text: head.hide_prose(base.hide_prose(head.hide(text))),
            changes=tuple(x for x in head.changes if comparison.is_edited(x.cluster)),  # of plans
            notices=[],
        )
        report = effects.with_effects(report, comparison.transitions(), rules, base.hide_finding)
        crashes = [crash._replace(message=report.hide(crash.message)) for crash in report.notices]
        affected = comparison.affected(report.changes)
        return replace(report, affected=affected, notices=head.notices + crashes)

    def apply_trailers(
        self,
        report: Report,
        revision: str,
        fails: Callable[[Finding], bool],
        allow_incomplete: bool,
    ) -> Report:
        """Return the report with the results accepted that commit trailers list.

        Args:
            report: The report of the head.
            revision: The base; only commits after its merge base with HEAD count.
            fails: Returns whether a finding fails the check.
            allow_incomplete: Whether an incomplete audit passes.
        """
        if not self._options.suppressions:
            return report
        mandatory = self._options.configuration.values.get("mandatory", ())
        policy = acceptance.Policy(mandatory, fails, allow_incomplete)
        messages = git.messages_since(git.merge_base(revision))
        return acceptance.with_trailers(report, messages, policy)

    def _compare(self, report: Report, revision: str, commit: str) -> Comparison:
        name = revision[:10] if _COMMIT_ID.fullmatch(revision) else revision
        base = self._report(commit) or _EMPTY_REPORT
        changes = None if base is self._head else git.changes(commit)
        return Comparison(
            base, report, name, changes or {}, partial(self._is_left_behind, commit, changes or {})
        )

    def _is_left_behind(
        self, commit: str, changes: Mapping[str, str], base: Cluster, path: str
    ) -> bool:
        """Return whether an edit of a cluster's entry drops a file that may still be deployed."""
        name = base.configured.declaration
        old = self._entries.get(commit, {}).get(name)
        new = self._options.configuration.clusters.get(name)
        if not (old and new and disk.exists(path) and disk.exists(base.anchor.path)):
            return False
        if path in old.input_files:
            return path in changes and path not in new.input_files
        return not {*old.paths} <= {*new.paths} and not is_within(path, new.paths)

    def _report(self, commit: str) -> Report | None:
        """Return the report of a commit, or None if the checkout does not contain the commit."""
        if commit not in self._reports and self._is_unaffected(commit):
            self._reports[commit] = self._head
        elif commit not in self._reports:
            with git.temporary_checkout(commit) as root:
                self._reports[commit] = self._audit(root, commit) if root else None
        return self._reports[commit]

    def _is_unaffected(self, commit: str) -> bool:
        """Return whether the audit used only tracked files that are the same in a commit."""
        edited = git.edited_files(commit)
        if edited is None or len(edited) > _MAX_UNRELATED_FILES or STANDARD_INPUT in self._paths:
            return False
        used = {*self._head.used_paths, *self._var_files}
        used.update(*(x.input_files for x in self._options.configuration.clusters.values()))
        # The changes of a nested repository are not among those of this one.
        repositories = {disk.repository(str(Path(disk.real_path(path)).parent)) for path in used}
        if repositories - {disk.repository(".")} or not all(map(git.TrackedFiles().holds, used)):
            return False
        used.update(notice.path for notice in self._head.notices if notice.path)
        used = {os.path.relpath(name) for path in used for name in (path, disk.real_path(path))}
        directories, claims = {Path(path).parent for path in used}, readers.claims([])

        def is_unrelated(path: str, is_new: bool) -> bool:
            # Files such as .gitignore and chart archives decide which others are read.
            is_used = path in used or path == self._options.configuration.path
            if is_used or Path(path).name.startswith(".") or is_packed_chart(path):
                return False
            if is_new:  # Its mere existence can matter to the files around it.
                return path.endswith(".md") or Path(path).parent not in directories
            before = git.committed(commit, path)
            return before is not None and not claims(report_path(path), as_utf8(before))

        return all(starmap(is_unrelated, edited.items()))

    def _audit(self, root: str, commit: str) -> Report:
        """Audit the checkout at `root` with the policy of the head and its own declarations."""
        rules = load_rules(self._options)
        options = replace(self._options, gitignore=False, stdin=None)
        cwd = disk.real_path(".")
        repository = disk.real_path(disk.repository(cwd) or cwd)

        def relative(path: str) -> str:
            name = git.path_in_repository(
                path
            )  # does not follow the repository's links, which may be new
            return os.path.relpath(Path(repository, name) if name else disk.real_path(path), cwd)

        names = [options.stdin_filename if path == STANDARD_INPUT else path for path in self._paths]
        paths = [relative(name) for name in names if name]  # Piped input has no base.
        var_files = [(relative(path), str(Path(path).absolute())) for path in self._var_files]
        tracked = git.TrackedFiles()
        declarations = None
        if (path := options.configuration.path) and git.path_in_repository(path):
            # A file that Git does not track applies to both revisions.
            declarations = git.committed(commit, path) or (b"" if tracked.holds(path) else None)
        directory = os.path.normpath(Path(root, os.path.relpath(cwd, repository)))
        if not Path(directory).is_dir() or disk.real_path(directory) != directory:
            return _EMPTY_REPORT
        with chdir(directory):
            paths = [path for path in paths if disk.exists(path)]
            if not paths:
                return _EMPTY_REPORT
            base_var_files = [
                in_base if disk.exists(in_base) and git.path_in_repository(in_base) else in_head
                for in_base, in_head in var_files
                if disk.exists(in_base) or not tracked.holds(in_head)
            ]
            try:
                options = self._load_variables(options, base_var_files)
            except UsageError:  # the change may be the repair of this file
                options = self._load_variables(options, ())
            config_directory = disk.real_path(options.configuration.directory or cwd)
            config_directory = str(Path(root, os.path.relpath(config_directory, repository)))
            configuration = replace(options.configuration, directory=config_directory, entries=None)
            if declarations is not None:
                with suppress(UsageError):  # the change may be the repair of this file
                    configuration = configuration.for_base(declarations)
            self._entries[commit] = configuration.clusters
            return _audit_base(paths, options, configuration, rules)


def _audit_base(
    paths: Sequence[str], options: Options, base: Configuration, rules: Sequence[Rule]
) -> Report:
    """Audit the base with its own entries, and the first entries that find a cluster in it."""
    added = options.configuration.first_entries(base)
    while not options.cluster or options.cluster in {*base.clusters, *added}:
        configuration = replace(base, entries={**base.clusters, **added})
        report = audit_paths(paths, replace(options, configuration=configuration), rules)
        found = {x.configured.declaration for x in report.clusters if not x.enabled_by}
        if added.keys() <= found:
            return report
        added = {name: entry for name, entry in added.items() if name in found}
    return _EMPTY_REPORT


def _with_missing_base(report: Report, revision: str, consequence: str) -> Report:
    if any(notice.kind == "base" for notice in report.notices):
        return report
    notice = Notice(
        "base", "", 0, f"{consequence}, because {git.missing_revision_message(revision)}"
    )
    return replace(report, notices=[*report.notices, notice])
