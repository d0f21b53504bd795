"""What was found in earlier revisions, so that only what a branch adds is new.

Both revisions are judged whole, as a finding may follow from unchanged files.
"""

from __future__ import annotations

import os
import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import chdir
from pathlib import Path

from kafkalint.cli.pipeline import (
    gone_clusters,
    lost_checks,
    lost_records,
    new_values,
    unjudged_files,
)
from kafkalint.cli.pipeline.audit import Options, audit_paths, load_rules
from kafkalint.cli.pipeline.comparison import PRODUCTION, Comparison, files_of, name_of
from kafkalint.cli.pipeline.reading import STANDARD_INPUT
from kafkalint.core import crashes as bugs
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import absent
from kafkalint.engine import baseline, evaluation
from kafkalint.engine.findings import AUTO, FOR_PRODUCTION, Environment, Finding, Report, Severity
from kafkalint.model import Cluster
from kafkalint.workspace import disk, git
from kafkalint.workspace.environment_files import DEVELOPMENT, telling_word

_COMMIT = regex(r"[0-9a-f]{40}")
_OF_COMPOSE = regex(r"(?:docker-)?compose\.ya?ml")
_SEPARATED = "data-left-behind"
"""The rule that is for changes."""
_NOTHING = Report("", "")
_DEMOTED = (
    "judged for production because it was, but once this is merged it looks like development: "
    "name its environment in .kafkalint.yaml"
)


class Earlier:
    """What was found at `paths` in earlier commits, each judged once and only where needed.

    `supply` gives options the variables of some files: of `var_files` as a commit has them.
    """

    def __init__(
        self,
        paths: Sequence[str],
        options: Options,
        var_files: Sequence[str] = (),
        supply: Callable[[Options, Sequence[str]], Options] = lambda options, paths: options,
    ) -> None:
        self._var_files = var_files
        self._supply = supply
        self._paths = paths
        self._options = options
        self._reports: dict[str, Report] = {}

    def only_new(self, report: Report, revision: str) -> Report:
        """`report`, in which what was found where the branch left `revision` is not new."""
        commit = git.branch_point(revision)
        comparison = self._compare(report, revision, commit, "all findings count as new")
        is_old = is_there = _is_old(comparison)
        tip, changed = git.commit(revision), set[Cluster]()
        if self._options.suppressions_from and tip != commit:
            is_there = _is_old(self._compare(report, revision, tip, "all findings count as new"))
            changed = comparison.changed_clusters(git.deleted(commit))

        def is_excused(finding: Finding) -> bool:
            """Any change of a cluster can bring back what the base has removed meanwhile."""
            return is_old(finding) and (finding.cluster not in changed or is_there(finding))

        return baseline.without(comparison.report, is_excused, f"older than {comparison.revision}")

    def separated(self, report: Report, revision: str) -> Report:
        """`report` with the clusters that a change since `revision` separates from their data."""
        rules = [each for each in load_rules(self._options) if each.id == _SEPARATED]
        commit = git.branch_point(revision)
        earlier = self._report(commit) if rules else None
        if earlier is None:
            return report
        comparison = Comparison(earlier, report, revision, git.changes(commit) or {})
        clusters = lost_records.with_earlier(comparison)
        judged = evaluation.judge(
            clusters, rules, AUTO, configured=lambda copy: report.environment_of(clusters[copy])
        )
        shown = [
            report.hide_finding(
                earlier.hide_finding(each._replace(cluster=clusters[each.cluster], also_in=()))
            )
            for each in judged.findings
        ]
        notices = [*report.notices, *judged.notices]
        return replace(report, findings=(*shown, *report.findings), notices=notices)

    def protect(self, report: Report, revision: str, least: Severity | None) -> Report:
        """`report` of a pull request, which takes away nothing that is known of `revision`.

        What is for production there still is, comments accept only what they accept there, and
        checks of at least a severity that are decided there still have to be. None only names them.
        """
        commit = git.commit(revision)
        instead = "the whole checkout was judged, and no suppressions count"
        comparison = self._compare(report, revision, commit, instead)
        options = self._options
        if standalone := comparison.mounted():
            options = replace(options, standalone=standalone)
            comparison = replace(comparison, report=audit_paths(self._paths, options))
        demoted = comparison.environments()
        environments = demoted | _applied_with_production(comparison, options)
        environments |= _configured_for_production(comparison, options)
        if environments:
            options = replace(options, environments=environments)
            comparison = replace(comparison, report=audit_paths(self._paths, options))
        report = _limit_suppressions(comparison, revision)
        new = self._taken_away(comparison, git.branch_point(revision), least or Severity.LOW)
        if least is None:
            new = [n._replace(kind="compared") if n.kind == "unreadable" else n for n in new]
        paths = dict.fromkeys(each.path for each in report.clusters if each.id in demoted)
        new += [Notice("compared", path, 0, _DEMOTED) for path in paths]
        notices = [*map(comparison.as_known, report.notices), *new]
        return replace(report, notices=notices, is_emptied=bool(comparison.earlier.clusters))

    def _taken_away(self, comparison: Comparison, commit: str, least: Severity) -> list[Notice]:
        """What a pull request makes unknown of its base's clusters, and what else it changes.

        It left the base at `commit`: what the base has changed since is none of its changes.
        """
        notices = [
            *lost_checks.newly_unknown(comparison, least),
            *lost_checks.changed_exposures(comparison, least),
            *lost_checks.programs(comparison),
            *lost_checks.new_and_undecided(comparison),
            *gone_clusters.of_unseen_modules(comparison),
            *new_values.of_terraform_init(comparison),
            *new_values.no_longer_read(comparison),
        ]
        notices += [*lost_records.notices(comparison), *unjudged_files.notices(comparison, commit)]
        if contents := new_values.without(comparison):  # nothing may deploy them
            options = replace(self._options, contents={**self._options.contents, **contents})
            notices += _judged_again(comparison, self._paths, options, least)[1]
        lost = comparison.lost()
        if files := comparison.files_without_takers(lost):
            options = replace(self._options, beside=False)
            alone, worse = _judged_again(comparison, files, options, least)
            notices += worse
            lost -= alone.kept()
            notices += sorted(_left_to_development(comparison, alone.kept()))
        return [*notices, *gone_clusters.notices(comparison, lost)]

    def _compare(self, report: Report, revision: str, commit: str, otherwise: str) -> Comparison:
        """`report` beside that of a commit; one that is not here has nothing."""
        earlier = self._report(commit)
        if earlier is None and all(each.kind != "base" for each in report.notices):
            why = f"{otherwise}, because {git.missing(revision)}"
            report.notices.append(Notice("base", "", 0, why))
        changes = git.changes(commit)
        if earlier is not None and changes is None:
            why = f"Git cannot compare the files in time with {revision}"
            report.notices.append(Notice("unreadable", "", 0, why))
        name = revision[:10] if _COMMIT.fullmatch(revision) else revision
        return Comparison(earlier or _NOTHING, report, name, changes or {})

    def _report(self, commit: str) -> Report | None:
        """What is wrong in a commit; None where that is not here."""
        if commit not in self._reports:
            with git.tree(commit) as root:
                if not root:
                    return None
                self._reports[commit] = self._audit(root)
        return self._reports[commit]

    def _audit(self, root: str) -> Report:
        """What is wrong in the tree `root`, by the rules that count today."""
        options = self._options
        rules = load_rules(options)
        here = disk.real_path(".")
        repository = disk.real_path(disk.repository(here) or here)
        old = replace(options, gitignore=False, stdin=None)  # what is committed is not ignored

        def as_written(path: str) -> str:
            """From here, without following links of the repository, which may be new."""
            name = git.name_of(path)
            return os.path.relpath(Path(repository, name) if name else disk.real_path(path), here)

        names = [options.stdin_filename if path == STANDARD_INPUT else path for path in self._paths]
        relative = [*map(as_written, names)]
        var_files = [(as_written(path), str(Path(path).absolute())) for path in self._var_files]
        tracked = git.TrackedFiles()
        folder = os.path.normpath(Path(root, os.path.relpath(here, repository)))
        if not Path(folder).is_dir() or disk.real_path(folder) != folder:  # a link, or none
            return _NOTHING
        with chdir(folder):
            present = [path for path in relative if disk.exists(path)]
            if not present:
                return _NOTHING
            earlier_files = [
                own if disk.exists(own) and git.name_of(own) else current
                for own, current in var_files
                if disk.exists(own) or not tracked.holds(current)
            ]
            try:
                old = self._supply(old, earlier_files)
            except UsageError:  # which the change may be about to repair
                old = self._supply(old, ())
            moved = os.path.relpath(disk.real_path(old.configuration.folder or here), repository)
            configuration = replace(old.configuration, folder=str(Path(root, moved)))
            return audit_paths(present, replace(old, configuration=configuration), rules)


def _judged_again(
    comparison: Comparison, paths: Sequence[str], options: Options, least: Severity
) -> tuple[Comparison, list[Notice]]:
    """The comparison without some new files, and what is worse then than in the revision."""
    report = audit_paths(paths, replace(options, environment=PRODUCTION))
    alone = replace(comparison, report=report)
    alone = replace(alone, report=_limit_suppressions(alone, comparison.revision))
    crashes = filter(bugs.is_crash, alone.report.notices)  # else one may hide the rest
    return alone, [*alone.worse(least), *crashes]


def _left_to_development(comparison: Comparison, earlier: Iterable[Cluster]) -> Iterator[Notice]:
    """Of earlier clusters that others take in, those that nothing deploys to production now."""
    report = comparison.report
    judged = (each for each in report.clusters if report.environment_of(each).is_production)
    files = {file for each in judged for file in files_of(each)}
    for cluster in comparison.lost().intersection(earlier):
        if files.isdisjoint(comparison.files_today([cluster])):
            yield Notice("compared", cluster.path, 0, _DEMOTED)


def _is_old(comparison: Comparison) -> Callable[[Finding], bool]:
    """What tells whether the earlier revision has a finding, or only could not show it."""
    earlier = comparison.earlier
    implied = (finding for finding in earlier.implied if finding.suppressed is None)
    is_known = comparison.known((*earlier.active, *implied))
    return lambda finding: comparison.was_implied(finding) or is_known(finding)


def _applied_with_production(comparison: Comparison, options: Options) -> dict[str, Environment]:
    """New resources, by ID, with the folder, namespace and name of a cluster for production.

    `kubectl apply` of the folder gives the cluster what the last file says, whatever its name.
    Compose takes one of the files that have a name of its own, whichever is the older.
    """
    report = comparison.report

    def place(cluster: Cluster) -> tuple[str, ...]:
        namespace = cluster.metadata.get("namespace", absent()).or_else("")
        folder, file = posixpath.split(cluster.anchor.path)
        name = cluster.name if cluster.platform == "strimzi" else cluster.id
        return folder, namespace, "" if _OF_COMPOSE.fullmatch(file) else name

    files = {each.anchor.path for each in comparison.production}
    taken = {*map(place, comparison.production)}
    taken |= {(folder, "", name) for folder, _, name in taken}  # the command may name the namespace
    return {
        each.id: Environment(PRODUCTION, "a cluster for production beside it has its name")
        for each in report.clusters
        if each not in comparison.before and not report.environment_of(each).is_production
        if each.platform == "strimzi" or each.anchor.path not in files  # else with an override
        if place(each) in taken and options.configuration.environment(each) is None
    }


def _configured_for_production(comparison: Comparison, options: Options) -> dict[str, Environment]:
    """New clusters, by ID, whose own file is for production, and that are not judged so.

    The configuration may give another file that they use to development. That is right where
    it only changes a cluster which is judged for production, too, as an override does.
    """
    report, configuration = comparison.report, options.configuration
    judged = [each for each in report.clusters if report.environment_of(each).is_production]
    covered = {(file, name_of(each)) for each in judged for file in each.own_files}

    def is_for_production(cluster: Cluster) -> bool:
        for entry in cluster.entry_files[:1]:
            is_elsewhere = Path(entry).parent != Path(cluster.own_files[0]).parent
            if is_elsewhere and configuration.is_for_production(entry):
                return True  # it includes the file that describes the cluster
        if names := {*map(configuration.environment_name, cluster.own_files)} - {""}:
            return names <= FOR_PRODUCTION
        is_borrowed = configuration.environment(cluster) is not None
        return is_borrowed and telling_word(cluster.path).lower() not in DEVELOPMENT

    return {
        each.id: Environment(PRODUCTION, "its own files are not for development")
        for each in report.clusters
        if each not in comparison.before or comparison.is_taken_in(each)
        if not report.environment_of(each).is_production
        if covered.isdisjoint((file, name_of(each)) for file in each.own_files[:1])
        if is_for_production(each)
    }


def _limit_suppressions(comparison: Comparison, revision: str) -> Report:
    """The new report, in which comments accept only findings that they accepted in `revision`.

    So does the configuration for a cluster that has moved or takes a setting from another file: it
    may accept more in that folder.
    """
    report = comparison.report
    accepted = (each for each in comparison.earlier.findings if each.suppressed is not None)
    is_accepted = comparison.known(accepted)
    moved = {now for now, then in comparison.before.items() if now.path != then.path}
    findings, notices = [], set()
    for finding in report.findings:
        is_moved = finding.suppressed is not None and finding.cluster in moved
        if (finding.needs_base or is_moved) and not is_accepted(finding):
            place = finding.locations[0]
            message = f"suppression ignored: {revision} does not accept this finding"
            notices.add(Notice("suppression", place.path, place.line, message))
            finding = finding._replace(suppressed=None, needs_base=False)
        findings.append(finding)
    return replace(report, findings=tuple(findings), notices=[*report.notices, *sorted(notices)])
