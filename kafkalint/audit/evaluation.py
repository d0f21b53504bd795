"""The last stage of an audit: rules and requirements turn clusters into a report."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import nullcontext
from functools import cache, partial

from kafkalint.audit.addresses import with_addresses
from kafkalint.audit.options import Options
from kafkalint.audit.solutions import with_assignments, with_outlines
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.values import HIDDEN
from kafkalint.engine import catalogue, environments, evaluation, readiness, requirements
from kafkalint.engine.findings import AUTO, Report
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.engine.rule import Rule
from kafkalint.engine.suppression import Suppressions
from kafkalint.model import Cluster
from kafkalint.readers.assembly.report_scope import context_file_filter
from kafkalint.reporters.redaction import Redaction
from kafkalint.workspace import git
from kafkalint.workspace.workspace import Files, report_path


def load_rules(options: Options) -> Sequence[Rule]:
    """Load the selected built-in and custom rules. Raises UsageError or FileError."""
    directories, revision = options.rules_dirs, options.suppressions_from
    with git.temporary_checkout(revision) if directories and revision else nullcontext("") as root:
        if root:  # a pull request cannot weaken a rule that it breaks
            directories = tuple(git.directory_in(root, directory) for directory in directories)
        return catalogue.load(
            directories,
            options.select,
            options.ignore,
            options.configuration.configure_rules,
            base=revision,
            pedantic=options.pedantic,
            requested=options.configuration.requested_rules,
        )


def evaluate(
    rules: Sequence[Rule],
    clusters: tuple[Cluster, ...],
    notices: Iterable[Notice],
    options: Options,
    files: Files,
) -> Report:
    """Return the redacted report, without edits."""
    options.progress("checking the clusters")
    redaction, cut_short = None, Report(options.environment, options.environment_chosen_by)
    with crashes.contained(cut_short.notices, "looking for secrets"):
        pieces = files.supplied_pieces() if options.suppressions_from else {}
        others = {**pieces, **dict.fromkeys(files.concealed, HIDDEN), **files.supplied_texts()}
        redaction = Redaction(clusters, others, files.content, files.contents())
    if redaction is None:
        return cut_short
    text_of = files.content if options.suppressions else lambda path: None
    configuration = options.configuration
    suppressions = Suppressions(
        text_of,
        configuration.values.get("mandatory", ()),
        configuration.suppressions if options.suppressions else (),
        configuration.path,
    )
    is_shown = context_file_filter(files.beside)
    choice = None
    if options.environment == AUTO:
        choice = environments.choose(
            clusters, configuration.environment, options.inputs.env_files, options.compose_default
        )
    results = evaluation.evaluate(
        clusters,
        catalogue.with_requirement_rules(rules),
        options.environment,
        suppressions,
        is_shown,
        choice.by_cluster if choice else None,
        options.progress,
    )
    checklists = {
        id(cluster): readiness.checklist(
            cluster,
            results.violations.get(cluster),
            configuration.declared(cluster),
            results.notices,
            configuration.directory,
        )
        for cluster in clusters
    }
    places = [finding.locations for finding in results.findings]
    places += [undecided.locations for undecided in results.undecided]
    shown = {origin.path for origins in places for origin in origins if origin.path}
    paths = {path for cluster in clusters for path in cluster.files}
    shown |= paths  # effects are located later
    shown.difference_update(map(report_path, options.inputs.var_files))
    # Any line of outputs can hold a secret that nothing marks as one.
    shown -= {cluster.anchor.path for cluster in clusters if cluster.source.outputs}
    about_suppressions = {*suppressions.usage.notices, *configuration.notices}
    about_suppressions.update(suppressions.invalid(paths, partial(_rule_names, options)))
    if not files.named_files:
        # Deferred, because it parses all rules.
        decided = cache(partial(_decided, rules, results, checklists.values(), options))
        about_suppressions.update(suppressions.unused(paths, decided))
        # Entries may be for a cluster that is not audited.
        if configuration.is_all_checked and not configuration.running and not options.cluster:
            about_suppressions.update(suppressions.unused_entries(decided))
    report = Report(
        environment=options.environment,
        chosen_by=options.environment_chosen_by,
        environments=results.environments,
        compose_default=choice.compose_default if choice else None,
        clusters=clusters,
        checklists=checklists,
        findings=tuple(results.findings),
        deselected=tuple(results.deselected),
        implied=tuple(results.implied),
        undecided=tuple(results.undecided),
        passed=tuple(results.passed),
        notices=[*notices, *sorted(about_suppressions), *results.notices],
        rules=tuple(rules),
        used_paths=files.used_paths(),
        inputs=files.hashes(),
        configured_reason=suppressions.reason_for,
        texts={path: text for path in sorted(shown) if (text := files.content(path)) is not None},
    )
    with crashes.contained(cut_short.notices, "hiding secrets"):
        report = redaction.report(with_addresses(with_assignments(report)))
    if cut_short.notices:
        return cut_short
    return with_outlines(report)


def _rule_names(options: Options, names: Iterable[str]) -> set[str]:
    """Return the ids and groups of all rules, including those that the user deselected."""
    rules = _all_rules(options)
    return catalogue.selectors(rules, names)


def _all_rules(options: Options) -> Sequence[Rule]:
    return load_rules(replace(options, select=(), ignore=(), pedantic=True))


def _decided(
    rules: Iterable[Rule],
    results: evaluation.Evaluation,
    checklists: Iterable[Checklist],
    options: Options,
) -> frozenset[str]:
    """Return the rules, groups and requirements for which no result is unknown."""
    in_use = {env.name for env in results.environments.values()}
    if not in_use and options.environment != AUTO:
        in_use = {options.environment}
    open_rules = {undecided.rule.id for undecided in results.undecided}
    complete = {rule.id for rule in rules if all(map(rule.reports, rule.codes))}
    left_out = set()
    for rule in _all_rules(options):
        if rule.id in open_rules or rule.id not in complete or rule.group == "changes":
            open_rules.add(rule.id)
            left_out.add(rule.group)
    names = {
        rule.id
        for rule in rules
        if rule.id not in open_rules and any(map(rule.severity.get, in_use))
    }
    if not options.select and not options.ignore:
        names |= {rule.group for rule in rules} - left_out
    names |= requirements.selectors()
    for checklist in checklists:
        for name, assessment in checklist.items():
            if assessment.status is Status.UNKNOWN:
                names -= {name, requirements.GUIDE}
    return frozenset(names)
