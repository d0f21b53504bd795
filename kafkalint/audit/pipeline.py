"""The entry points that turn paths or running clusters into a report."""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from functools import cache, partial

from kafkalint.audit.configuration import Configuration
from kafkalint.audit.reading import STANDARD_INPUT, read_clusters
from kafkalint.core import crashes
from kafkalint.core.effects import Effect
from kafkalint.core.notices import Notice
from kafkalint.core.record import Record, field, replace
from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible
from kafkalint.engine import catalogue, effects, evaluation, readiness
from kafkalint.engine.findings import Report
from kafkalint.engine.rule import Rule
from kafkalint.engine.suppression import Suppressions
from kafkalint.fixes.review import Reviewer
from kafkalint.fixes.solver import Read, Solver
from kafkalint.model import Cluster, Transition
from kafkalint.readers.assembly.named_files import context_file_filter
from kafkalint.reporters.addresses import with_addresses
from kafkalint.reporters.redaction import Redaction
from kafkalint.workspace.workspace import Files, report_path

_MAX_LISTED_FILES = 10
"""The maximum number of files listed in the notice of a drift comparison."""


class Options(Record):
    """The options of an audit.

    Attributes:
        select: The rule ids and groups to run.
        ignore: The rule ids and groups to skip.
        exclude: Patterns in .gitignore syntax, relative to the working directory.
        suppressions_from: The trusted revision, which also supplies the custom rules.
        variables: The supplied variables, except for those in `var_files`.
        var_files: The paths of Terraform variable files.
        env_files: The paths of the files that supplied `variables`.
        stdin: The content of the path "-", audited as the file `stdin_filename`.
    """

    environment: str = "production"
    environment_chosen_by: str = "default"
    select: tuple[str, ...] = ()
    ignore: tuple[str, ...] = ()
    rules_dirs: tuple[str, ...] = ()
    kafka_version: str | None = None
    exclude: tuple[str, ...] = ()
    gitignore: bool = True  # leave out what Git ignores
    suppressions: bool = True
    suppressions_from: str = ""
    variables: Mapping[str, str] = field(default_factory=dict)
    var_files: tuple[str, ...] = ()
    env_files: tuple[str, ...] = ()
    values: tuple[str, ...] = ()  # Helm values files, in increasing precedence
    stdin: bytes | None = None
    stdin_filename: str = ""
    contents: Mapping[str, bytes] = field(default_factory=dict)
    """Contents to read instead of the files at these paths, to verify edits."""
    beside: bool = True  # read the siblings of single files as context
    standalone: frozenset[str] = frozenset()  # property files to audit alone even if mounted
    writes: bool = False  # edits will be written: verify them against all files
    private_files: tuple[str, ...] = ()  # variable files that other files may not refer to
    configuration: Configuration = Configuration()
    progress: Callable[[str], None] = lambda step: None  # shows what the audit is doing


def audit_paths(
    paths: Sequence[str], options: Options, rules: Sequence[Rule] | None = None
) -> Report:
    """Audit the Kafka deployments described at `paths`.

    `rules` defaults to `load_rules(options)`. Raises UsageError for missing paths and invalid
    rules; unreadable files become notices in the report.
    """
    with gc_disabled():
        rules = rules or load_rules(options)
        options.progress("reading files")
        clusters, notices, files = read_clusters(paths, options)
        report = _report(rules, clusters, notices, options, files, _reader(paths, options, files))
        planned = list(effects.planned_transitions(report))
        return effects.with_effects(report, planned, rules) if planned else report


def _reader(paths: Sequence[str], options: Options, files: Files) -> Read:
    """Return a function that reads clusters from edited files, to verify fixes."""

    def read(names: Sequence[str], contents: Mapping[str, bytes]) -> Sequence[Cluster]:
        stdin = contents.get(report_path(options.stdin_filename), options.stdin)
        changed = replace(
            options,
            contents={**options.contents, **contents},
            stdin=stdin,
            progress=lambda step: options.progress("verifying fixes"),
            beside=not names,  # `names` already lists all files of the clusters
        )
        stdin_paths = (
            {report_path(options.stdin_filename): STANDARD_INPUT} if stdin is not None else {}
        )
        named = [stdin_paths.get(name, name) for name in names or paths]
        with gc_disabled():
            return read_clusters(named, changed, files.tracked)[0]

    return read


def load_rules(options: Options) -> Sequence[Rule]:
    """Load the selected built-in and custom rules. Raises UsageError or FileError."""
    from kafkalint.workspace import git

    folders, revision = options.rules_dirs, options.suppressions_from
    with git.temporary_checkout(revision) if folders and revision else nullcontext("") as root:
        if root:  # a pull request cannot weaken a rule that it breaks
            folders = tuple(git.folder_in(root, folder) for folder in folders)
        chosen = (options.select, options.ignore, options.configuration.configure_rules)
        return catalogue.load(folders, *chosen, base=revision)


def audit_clusters(
    clusters: Sequence[Cluster],
    notices: Iterable[Notice],
    options: Options,
    rules: Sequence[Rule] | None = None,
) -> Report:
    """Audit clusters that were not read from files.

    `rules` defaults to `load_rules(options)`. Raises UsageError for invalid rules.
    """
    with gc_disabled():
        rules = rules or load_rules(options)
        files = Files(options.variables, {}, options.var_files)
        return _report(rules, options.configuration.applied_to(clusters), notices, options, files)


def audit_against(
    running: Cluster,
    notices: Iterable[Notice],
    paths: Sequence[str],
    options: Options,
    rules: Sequence[Rule] | None = None,
) -> Report:
    """Audit a running cluster, its drift from the files at `paths`, and what deploying them does.

    Raises UsageError if the paths are missing or do not identify a single cluster.
    """
    from kafkalint.readers.assembly import live_matching

    with gc_disabled():
        rules = rules or load_rules(options)
        clusters, file_notices, files = read_clusters(paths, options)
        all_notices = [*notices, *file_notices]
        with crashes.contained(all_notices, "comparing the cluster with the files"):
            running = replace(running, described=live_matching.matching_cluster(clusters, running))
            all_notices.append(_drift_notice(running))
        configured = options.configuration.applied_to([running])
        report = _report(rules, configured, all_notices, options, files)
        transitions = [
            (Transition.between(base, base.described, clusters), report.environment_of(base).name)
            for base in report.clusters
            if base.described is not None
        ]
        return _without_repeated_drift(effects.with_effects(report, transitions, rules))


def _without_repeated_drift(report: Report) -> Report:
    """Drop the drift of values that are harmful to deploy, because it advises deploying them."""
    harmful = {
        (origin.path, origin.span)
        for change in report.changes
        if change.is_harmful and change.effect is not Effect.REFUSED and change.suppressed is None
        for origin in change.locations
        if origin.span
    }
    findings = (
        finding
        for finding in report.findings
        if finding.rule.id != "change-never-applied"
        or harmful.isdisjoint((origin.path, origin.span) for origin in finding.locations)
    )
    return replace(report, findings=tuple(findings))


def _drift_notice(running: Cluster) -> Notice:
    """Return a notice with the compared files and the number of differences."""
    from kafkalint.model.facts.drift import differences
    from kafkalint.readers.assembly.live_matching import is_recognised

    files = running.described.files if running.described is not None else ()
    names = ", ".join(visible(file) for file in files[:_MAX_LISTED_FILES])
    if len(files) > _MAX_LISTED_FILES:
        names += f" and {len(files) - _MAX_LISTED_FILES} more"
    number = len(differences(running))
    result = f"{number or 'no'} {'difference' if number < 2 else 'differences'}"
    if running.described is not None and not is_recognised(running.described, running):
        result += "; nothing in these files shows that they describe this cluster"
    return Notice("compared", "", 0, f"the cluster with {names}: {result}")


def _report(
    rules: Sequence[Rule],
    clusters: tuple[Cluster, ...],
    notices: Iterable[Notice],
    options: Options,
    files: Files,
    read: Read | None = None,
) -> Report:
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
    results = evaluation.evaluate(
        clusters,
        rules,
        options.environment,
        suppressions,
        is_shown,
        configuration.environment,
        options.progress,
        env_files=options.env_files,
    )
    declared = configuration.values.get("declared", {})
    checklists = {id(x): readiness.checklist(x, declared, results.notices) for x in clusters}
    places = [finding.locations for finding in results.findings]
    places += [undecided.locations for undecided in results.undecided]
    shown = {origin.path for origins in places for origin in origins if origin.path}
    paths = {path for cluster in clusters for path in cluster.files}
    shown |= paths  # effects are located later
    shown.difference_update(map(report_path, options.var_files))
    about_suppressions = {*suppressions.usage.notices, *configuration.notices}
    about_suppressions.update(suppressions.invalid(paths, partial(_rule_names, options)))
    if not files.is_excerpt:
        decided = cache(partial(_decided, rules, results, options))  # it parses all rules
        about_suppressions.update(suppressions.unused(paths, decided))
        if configuration.is_all_checked:
            about_suppressions.update(configuration.unmatched(paths))
            if "live" not in configuration.values:  # else they may be for a running cluster
                about_suppressions.update(suppressions.unused_entries(decided))
    report = Report(
        environment=options.environment,
        chosen_by=options.environment_chosen_by,
        environments=results.environments,
        clusters=clusters,
        checklists=checklists,
        findings=tuple(results.findings),
        implied=tuple(results.implied),
        undecided=tuple(results.undecided),
        passed=tuple(results.passed),
        notices=[*notices, *sorted(about_suppressions), *results.notices],
        rules=tuple(rule.id for rule in rules),
        inputs=files.hashes(),
        configured_reason=suppressions.reason_for,
        texts={path: text for path in sorted(shown) if (text := files.content(path)) is not None},
    )
    with crashes.contained(cut_short.notices, "hiding secrets"):
        report = redaction.report(with_addresses(report))
    if cut_short.notices:
        return cut_short
    read = read or (lambda names, contents: clusters)
    all_rules = cache(partial(load_rules, replace(options, select=(), ignore=())))
    reviewer = Reviewer(report, all_rules if options.select or options.ignore else lambda: rules)
    solver = Solver(read, files.source, reviewer, is_unlimited=options.writes)
    return replace(report, findings=solver.take(report.findings))


def _rule_names(options: Options, names: Iterable[str]) -> set[str]:
    """Return the ids and groups of all rules, including those that the user deselected."""
    rules = load_rules(replace(options, select=(), ignore=()))
    return catalogue.selectors(rules, names)


def _decided(
    rules: Iterable[Rule], results: evaluation.Evaluation, options: Options
) -> frozenset[str]:
    """Return the rules and groups that were evaluated without any undecided check."""
    environments = {env.name for env in results.environments.values()} or {options.environment}
    open_rules = {undecided.rule.id for undecided in results.undecided}
    open_rules.update(rule.id for rule in rules if rule.disabled_codes or rule.group == "changes")
    left_out = {rule.group for rule in rules if rule.id in open_rules}
    names = {
        rule.id
        for rule in rules
        if rule.id not in open_rules and any(map(rule.severity.get, environments))
    }
    if not options.select and not options.ignore:
        names |= {rule.group for rule in rules} - left_out
    return frozenset(names)


@contextmanager
def gc_disabled() -> Iterator[None]:
    """Disable the cyclic garbage collector, which would rescan the growing syntax trees."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()
