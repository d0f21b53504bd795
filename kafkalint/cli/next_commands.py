"""The commands with which a text report ends.

They repeat the user's paths and options, so that they can be pasted. The first that applies is:

1. For an incomplete audit in which nothing fails, the command of the first notice.
2. If one of several clusters is not ready or is unconfirmed, the audit of that cluster alone.
3. For an unmet requirement, `fix --new` and `explain REQUIREMENT`; for a running cluster `plan`,
   unless the platform places replicas itself or nodes must be restored first.
4. `fix`, if it has an edit for a reported finding.
5. For another finding that fails the run, `fix --new` if that resolves it, or else `explain RULE`.
6. `fix --select monitoring`, if the files have no alerts.

After it, a finding about the Kafka release or ZooKeeper adds `upgrade`.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath

import click

from kafkalint.audit import Audit, Sources
from kafkalint.audit.cluster_selection import ClusterSelection
from kafkalint.audit.configuration import NAMES as CONFIGURATION_NAMES
from kafkalint.audit.units import STANDARD_INPUT
from kafkalint.cli.configured import configuration_of
from kafkalint.cli.invocation import Invocation, invocation_of
from kafkalint.core import paths as local_paths
from kafkalint.core.phrases import phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine import requirements
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import PassConditions, Verdict, verdict_of
from kafkalint.engine.readiness.hints import yaml_path
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import editability
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.health.running_cluster import has_outage
from kafkalint.model.facts.nodes import has_one_broker
from kafkalint.model.facts.upgrade import has_upgrade_steps
from kafkalint.reporters import NextCommand, readiness
from kafkalint.reporters.notices import grouped_notices, split_commands
from kafkalint.workspace import disk

_PLAN_DIRECTORY = "kafka-plan"
_SNAPSHOT_FILE = "kafka-snapshot.json"
_MONITORING: RequirementId = "monitoring"
_UPGRADE_RULES = (
    "kafka-version-unsupported",
    "kafka-version-vulnerable",
    "zookeeper-mode-deprecated",
    "zk-migration-left-on",
)


@dataclass(frozen=True)
class Run:
    """A finished `check` or `live`.

    Attributes:
        command: Its name.
        conditions: The options that decide whether it passes.
        is_configured: Whether it has read a configuration file.
        is_full: Whether its report already shows each cluster in detail.
        sources: The audited files; None for a running cluster.
        select: The names of `--select`, or of the configuration.
        ignore: The names of `--ignore`, or of the configuration.
        selection: The values of `--cluster`.
    """

    command: str
    invocation: Invocation
    report: Report
    conditions: PassConditions
    is_configured: bool
    is_full: bool
    sources: Sources | None
    select: tuple[str, ...]
    ignore: tuple[str, ...]
    selection: ClusterSelection

    @property
    def failures(self) -> list[Finding]:
        """The findings that fail it, one for each cluster."""
        findings = (member for shared in self.report.active for member in shared.per_cluster())
        return list(filter(self.conditions.fails, findings))

    @property
    def is_piped(self) -> bool:
        """Whether it read standard input, which no command can read again."""
        return STANDARD_INPUT in self.invocation.arguments

    @property
    def files(self) -> Audit | None:
        """Its audit, if that is of files which another command can read again."""
        if self.sources is None or self.is_piped:
            return None
        return Audit(self.report, self.sources)


def next_commands(run: Run) -> tuple[NextCommand, ...]:
    """Return the ways to correct what was assumed, if they apply, the next step and the upgrade."""
    assumptions = (_for_development(run), _for_declaring_clusters(run))
    commands = (*assumptions, *_next_step(run), *_for_upgrade(run))
    return tuple(command for command in commands if command is not None)


def baseline_usage(report: Report, ctx: click.Context) -> tuple[NextCommand, ...]:
    """Return the option and the setting with which later runs read the baseline just written."""
    path = report.unconfigured_baseline
    if not path:
        return ()
    invocation = invocation_of(ctx).with_option("--baseline", path)
    configuration = configuration_of(ctx)
    configured_path = yaml_path(path, configuration.directory)
    return (
        NextCommand(phrase("next.baseline"), invocation.command_line(ctx.info_name or "")),
        NextCommand(
            phrase("next.baseline-setting", file=configuration.file.name),
            f"baseline: {configured_path}",
        ),
    )


def _for_development(run: Run) -> NextCommand | None:
    clusters = {finding.cluster for finding in run.failures}
    if not clusters or not all(_may_be_for_development(run.report, member) for member in clusters):
        return None
    if run.selection.environments:
        return None  # With --env, env:NAME would select other clusters.
    if run.is_piped:
        return NextCommand(phrase("next.development"), "--env development")
    invocation = run.invocation.with_option("--env", "development")
    return NextCommand(phrase("next.development"), invocation.command_line(run.command))


def _may_be_for_development(report: Report, cluster: Cluster) -> bool:
    """Return whether it is Compose or one broker, and production only for lack of evidence."""
    environment = report.environment_of(cluster)
    if environment.is_compose_default:
        return environment.is_production
    return environment.is_fallback and has_one_broker(cluster)


def _for_declaring_clusters(run: Run) -> NextCommand | None:
    """Return `init` if several clusters count as production, one of them for lack of evidence."""
    report = run.report
    is_whole_directory = all(map(_is_working_directory, run.invocation.arguments))
    if run.files is None or run.is_configured or report.has_base or not is_whole_directory:
        return None
    if "--exclude" in run.invocation.options:
        return None  # `init` would declare what the user has excluded.
    if any(map(disk.exists, CONFIGURATION_NAMES)):
        return None  # --no-config hides it, and `init` does not overwrite it.
    production = list(map(report.environment_of, readiness.production_clusters(report)))
    if len(production) > 1 and any(environment.is_fallback for environment in production):
        return NextCommand(phrase("next.init"), "kafkalint init")
    return None


def _for_upgrade(run: Run) -> Iterator[NextCommand]:
    """Yield `upgrade`. It does not connect, so a running cluster needs a snapshot first."""
    shown = (finding for finding in run.report.active if _is_shown(run, finding))
    outdated = (finding.cluster for finding in shown if finding.rule.id in _UPGRADE_RULES)
    if run.is_piped or run.report.has_base or not any(map(has_upgrade_steps, outdated)):
        return
    if run.report.is_fleet:
        return  # The report of one cluster offers it.

    invocation = run.invocation
    if run.files is None:
        saved = invocation.options.get("--from-snapshot") or invocation.options.get("--snapshot")
        if not saved:
            saved = (_SNAPSHOT_FILE,)
            command = f"{invocation.command_line('live')} --snapshot {_SNAPSHOT_FILE}"
            yield NextCommand(phrase("next.snapshot"), command)
        invocation = invocation.with_arguments().with_option("--from-snapshot", *saved)
    yield NextCommand(phrase("next.upgrade"), invocation.command_line("upgrade"))


def _is_working_directory(path: str) -> bool:
    return local_paths.relative(path) == "."


def _next_step(run: Run) -> Sequence[NextCommand | None]:
    report = run.report
    if report.incomplete and not run.failures and (command := _completing_command(report)):
        return [command]
    clusters = [cluster for cluster in readiness.summarized_clusters(report) if cluster.is_kafka]
    if (len(clusters) > 1 or report.is_fleet) and not run.is_full:
        worst = _worst_unready(run, clusters)
        if worst is not None:
            return [_one_cluster(run, worst)]
    for cluster in readiness.production_clusters(report):
        violations = _active_violations(report, cluster)
        if violations and (cluster.running is not None or has_outage(cluster)):
            return [_for_running_cluster(run, cluster, violations)]
        if violations:
            return list(_for_requirement(run, violations))
    return [_without_violations(run)]


def _without_violations(run: Run) -> NextCommand | None:
    return _safe_edits(run) or _for_other_failure(run) or _for_missing_alerts(run)


def _worst_unready(run: Run, worst_first: Sequence[Cluster]) -> Cluster | None:
    """Return the worst cluster that is not ready, or else one for production that is unconfirmed.

    If some clusters fail the run, it is one of those.
    """
    report = run.report
    failing = {finding.cluster for finding in run.failures}
    candidates = [cluster for cluster in worst_first if cluster in failing] or worst_first
    for cluster in candidates:
        if verdict_of(report, cluster) is Verdict.NOT_READY:
            return cluster
    for cluster in candidates:
        if verdict_of(report, cluster) is Verdict.UNCONFIRMED:  # Only production has this verdict.
            return cluster
    return None


def _active_violations(report: Report, cluster: Cluster) -> list[Finding]:
    violations = (finding for finding in report.findings_of(cluster) if finding.requirements)
    return [finding for finding in violations if finding.is_active]


def _completing_command(report: Report) -> NextCommand | None:
    """Return the command of the first notice that makes the audit incomplete and has one."""
    notices = filter(report.is_incomplete_for, report.notices)
    for notice, *_ in grouped_notices(notices):
        _, commands = split_commands(notice)
        if len(commands) == 1:
            command = commands[0].removeprefix("$ ").strip("`")
            return NextCommand(phrase("next.complete"), command)
    return None


def _one_cluster(run: Run, cluster: Cluster) -> NextCommand | None:
    """Return the command that audits only one cluster, or else shows each in detail."""
    if run.is_piped:
        return None  # The total offers --full.
    invocation = _narrowed(run, [cluster])
    if invocation is None:
        invocation = run.invocation.with_option("--full")
        return NextCommand(phrase("next.each-cluster"), invocation.command_line(run.command))
    return NextCommand(phrase("next.one-cluster"), invocation.command_line(run.command))


def _for_covered_clusters(run: Run) -> Invocation | None:
    """Return the invocation for only the affected clusters, or None if none selects them."""
    covered = [cluster for cluster in readiness.covered_clusters(run.report) if cluster.is_kafka]
    if len(covered) == len(run.report.kafka_clusters):
        return run.invocation
    return _narrowed(run, covered) if covered else None


def _narrowed(run: Run, clusters: Sequence[Cluster]) -> Invocation | None:
    """Return the invocation that audits only these clusters, or None if nothing selects them."""
    invocation = _selecting(run, clusters)
    environments = [run.report.environment_of(cluster) for cluster in clusters]
    if invocation is None or any(environment.is_production for environment in environments):
        return invocation
    for environment in environments:
        if environment.is_compose_default:  # Alone, Compose is assumed to be for production.
            if run.selection.environments:
                return None  # With --env, env:NAME would select other clusters.
            return invocation.with_option("--env", environment.name)
    return invocation


def _selecting(run: Run, clusters: Sequence[Cluster]) -> Invocation | None:
    others = [other for other in run.report.kafka_clusters if other not in clusters]
    names = {cluster.configured.declaration for cluster in clusters}
    # Paths do not limit the clusters that `--cluster` names.
    is_by_name = "" not in names and (len(names) == 1 or bool(run.selection.names))
    if is_by_name and any(other.configured.declaration in names for other in others):
        return None
    if run.command == "live":
        # With --all, --since is a directory of snapshots.
        alone = run.invocation.without({"--all", "--since"})
        return alone.with_arguments(*names) if is_by_name else None
    if is_by_name:
        return run.invocation.with_option("--cluster", *sorted(names))
    if run.selection.names:
        return None
    return _selecting_by_path(run, clusters, others)


def _selecting_by_path(
    run: Run, clusters: Sequence[Cluster], others: Sequence[Cluster]
) -> Invocation | None:
    paths = sorted({cluster.unit.path if cluster.unit else cluster.path for cluster in clusters})
    for path in paths:
        if not path or any(_is_at(other, path) for other in others):
            return None
    return run.invocation.with_arguments(*paths)


def _is_at(cluster: Cluster, path: str) -> bool:
    own_paths = {cluster.entry_point, cluster.unit.path if cluster.unit else cluster.path}
    return any(PurePosixPath(own_path).is_relative_to(path) for own_path in own_paths)


def _for_requirement(run: Run, violations: Sequence[Finding]) -> Iterator[NextCommand]:
    """Yield one command for a new cluster and one for a running one: files do not show which."""
    requirement = _worst_requirement(violations)
    invocation = _for_covered_clusters(run)
    if run.files is None or invocation is None:
        yield _documentation(requirement)
        return

    label = phrase("next.explain", requirement=requirement)
    if command := _for_new_cluster(run, invocation, violations):
        yield command
        label = phrase("next.running-cluster")
    yield NextCommand(label, invocation.explaining(requirement))


def _for_other_failure(run: Run) -> NextCommand | None:
    """Return the command for the findings that fail the run, but violate no requirement."""
    failures = [finding for finding in run.failures if finding.effect is None]
    invocation = _for_covered_clusters(run)
    if run.files is None or invocation is None or not failures:
        return None
    worst = max(failures, key=lambda finding: finding.severity)
    # Elsewhere, `fix --new` would also add all that only production requires.
    is_production = run.report.environment_of(worst.cluster).is_production
    if is_production and (command := _for_new_cluster(run, invocation, [worst])):
        return command
    return NextCommand(phrase("next.plan"), invocation.explaining(worst.rule.id))


def _for_missing_alerts(run: Run) -> NextCommand | None:
    """Return the command that writes the alerts of production clusters whose files have none."""
    report = run.report
    files = run.files
    if files is None or _for_covered_clusters(run) != run.invocation:
        return None
    if _MONITORING not in requirements.selected(run.select, run.ignore):
        return None
    checklists = map(report.checklist_of, readiness.production_clusters(report))
    if not any(checklist and checklist[_MONITORING].lacks_alerts for checklist in checklists):
        return None
    if not editability.has_edit_for_monitoring(files):
        return None
    invocation = run.invocation.with_option("--select", _MONITORING)
    return NextCommand(phrase("next.alerts"), invocation.command_line("fix"))


def _for_new_cluster(
    run: Run, invocation: Invocation, findings: Sequence[Finding]
) -> NextCommand | None:
    """Return `fix --new` if it has an edit, and does not skip the clusters of the findings."""
    files = run.files
    if files is None or _shares_files_with_unaffected(run.report):
        return None
    if invocation != run.invocation:  # The edit must be one for the selected clusters.
        clusters = invocation.options.get("--cluster", ())
        files = files.sources.audit_part(invocation.arguments, clusters)
    cluster_ids = {finding.cluster.id for finding in findings}
    if not editability.has_edit_for_new_cluster(files, run.select, run.ignore, cluster_ids):
        return None
    return NextCommand(
        phrase("next.new-cluster"), invocation.with_option("--new").command_line("fix")
    )


def _shares_files_with_unaffected(report: Report) -> bool:
    """Return whether an edit for the clusters of a change could reach one that it leaves alone."""
    covered = readiness.covered_clusters(report)
    covered_files = {path for cluster in covered for path in cluster.files}
    unaffected = (cluster for cluster in report.kafka_clusters if cluster not in covered)
    return any(not covered_files.isdisjoint(cluster.files) for cluster in unaffected)


def _for_running_cluster(
    run: Run, cluster: Cluster, violations: Sequence[Finding]
) -> NextCommand | None:
    if has_outage(cluster):
        return None  # The fixes of its findings come first.
    if _can_plan(cluster):
        return NextCommand(phrase("next.plan"), _plan_invocation(run, cluster).command_line("plan"))
    return _documentation(_worst_requirement(violations))


def _worst_requirement(violations: Sequence[Finding]) -> str:
    return max(violations, key=lambda finding: finding.severity).requirements[0]


def _documentation(requirement: str) -> NextCommand:
    label = phrase("next.explain", requirement=requirement)
    return NextCommand(label, f"kafkalint explain {requirement}")


def _can_plan(cluster: Cluster) -> bool:
    return cluster.managed is None or platform_of(cluster).allows_reassignment


def _plan_invocation(run: Run, cluster: Cluster) -> Invocation:
    """Return the connection of `live` as options of `plan`, which takes no argument."""
    invocation = run.invocation.with_arguments().with_option("--out", _PLAN_DIRECTORY)
    if cluster.configured.declaration:
        return invocation.with_option("--cluster", cluster.configured.declaration)
    if run.invocation.arguments:
        return invocation.with_option("--bootstrap", *run.invocation.arguments)
    return invocation


def _safe_edits(run: Run) -> NextCommand | None:
    files = run.files
    invocation = _for_covered_clusters(run)
    if files is None or invocation is None:
        return None
    shown = (finding for finding in run.report.active if _is_shown(run, finding))
    if editability.has_safe_edit(files, shown):
        return NextCommand(phrase("next.edits"), invocation.command_line("fix"))
    return None


def _is_shown(run: Run, finding: Finding) -> bool:
    return finding.severity > Severity.LOW or run.is_full or run.conditions.fails(finding)
