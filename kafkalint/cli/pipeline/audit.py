"""The whole way from paths to a report; the command line is only a caller of this."""

from __future__ import annotations

import gc
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from functools import partial

from kafkalint.cli.config.configuration import Configuration
from kafkalint.cli.pipeline.reading import STANDARD_INPUT, read_clusters
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.record import Record, field, replace
from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible
from kafkalint.engine import catalogue, evaluation, readiness
from kafkalint.engine.findings import Report
from kafkalint.engine.rule import Rule
from kafkalint.engine.suppression import Suppressions
from kafkalint.fixes.solver import Read, Solver
from kafkalint.model import Cluster
from kafkalint.readers.assembly.named_files import shown_unless
from kafkalint.reporters.redaction import Redaction
from kafkalint.workspace.workspace import Files, report_path

_MOST_NAMED = 10
"""How many of the files that a cluster was compared with are named."""


class Options(Record):
    """What the user chose. `select` and `ignore` hold rule ids and group names.

    `exclude` holds patterns as in a .gitignore file of the working directory.
    `var_files` are files of variables in Terraform's language, `variables` those of all others.
    `suppressions_from` is a revision: the own rules are those of it.
    `stdin` is the content that the path "-" stands for, judged as the file `stdin_filename`.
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
    stdin: bytes | None = None
    stdin_filename: str = ""
    contents: Mapping[str, bytes] = field(default_factory=dict)
    """What is read instead of the files of these paths: edits that are tried."""
    beside: bool = True  # take files beside those of the paths for context
    standalone: frozenset[str] = frozenset()  # property files to judge alone, too, where mounted
    writes: bool = False  # edits will be written: they are proven on all files, not on a cluster's
    private_files: tuple[str, ...] = ()  # that gave `variables`, and no other file may read
    configuration: Configuration = Configuration()


def audit_paths(
    paths: Sequence[str], options: Options, rules: Sequence[Rule] | None = None
) -> Report:
    """What is wrong with the Kafka deployments described at `paths`.

    `rules` are those that `load_rules` gave, where that was done already. Raises UsageError for
    paths that do not exist and for broken rules; what is wrong with the files themselves is in the
    report.
    """
    with no_collection():
        rules = rules or load_rules(options)
        clusters, notices, files = read_clusters(paths, options)
        return _report(rules, clusters, notices, options, files, _reader(paths, options, files))


def _reader(paths: Sequence[str], options: Options, files: Files) -> Read:
    """What reads files again with edits in them, for `fixes` to see what these change."""

    def read(names: Sequence[str], contents: Mapping[str, bytes]) -> Sequence[Cluster]:
        stdin = contents.get(report_path(options.stdin_filename), options.stdin)
        changed = replace(
            options,
            contents={**options.contents, **contents},
            stdin=stdin,
            beside=not names,  # which are all files of some clusters
        )
        stdin_paths = (
            {report_path(options.stdin_filename): STANDARD_INPUT} if stdin is not None else {}
        )
        named = [stdin_paths.get(name, name) for name in names or paths]
        with no_collection():
            return read_clusters(named, changed, files.tracked)[0]

    return read


def load_rules(options: Options) -> Sequence[Rule]:
    """The rules that the user chose; raises UsageError and FileError."""
    from kafkalint.workspace import git

    folders, revision = options.rules_dirs, options.suppressions_from
    with git.tree(revision) if folders and revision else nullcontext("") as root:
        if root:  # a pull request cannot weaken a rule that it breaks
            folders = tuple(git.folder_in(root, folder) for folder in folders)
        chosen = (options.select, options.ignore, options.configuration.judge_by)
        return catalogue.load(folders, *chosen, base=revision)


def audit_clusters(
    clusters: Sequence[Cluster],
    notices: Iterable[Notice],
    options: Options,
    rules: Sequence[Rule] | None = None,
) -> Report:
    """What is wrong with clusters that were not read from files; raises UsageError for rules.

    `rules` are those that `load_rules` gave, where that was done already.
    """
    with no_collection():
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
    """What is wrong with a running cluster, and where the files at `paths` differ from it.

    Raises UsageError for paths that do not exist or that do not describe just this cluster.
    """
    from kafkalint.readers.assembly import live_matching

    with no_collection():
        rules = rules or load_rules(options)
        clusters, file_notices, files = read_clusters(paths, options)
        all_notices = [*notices, *file_notices]
        with crashes.contained(all_notices, "comparing the cluster with the files"):
            running = replace(running, described=live_matching.described(clusters, running))
            all_notices.append(_comparison(running))
        configured = options.configuration.applied_to([running])
        return _report(rules, configured, all_notices, options, files)


def _comparison(running: Cluster) -> Notice:
    """Which files a running cluster was compared with, and how much differs."""
    from kafkalint.model.facts.drift import differences
    from kafkalint.readers.assembly.live_matching import is_recognised

    files = running.described.files if running.described is not None else ()
    names = ", ".join(visible(file) for file in files[:_MOST_NAMED])
    if len(files) > _MOST_NAMED:
        names += f" and {len(files) - _MOST_NAMED} more"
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
    is_shown = shown_unless(files.beside)
    judgement = evaluation.judge(
        clusters,
        rules,
        options.environment,
        suppressions,
        is_shown,
        configuration.environment,
    )
    declared = configuration.values.get("declared", {})
    checklists = {id(x): readiness.checklist(x, declared, judgement.notices) for x in clusters}
    places = [finding.locations for finding in judgement.findings]
    places += [undecided.locations for undecided in judgement.undecided]
    shown = {origin.path for origins in places for origin in origins if origin.path}
    shown.difference_update(map(report_path, options.var_files))
    about_suppressions = {*suppressions.notices, *configuration.notices}
    paths = {path for cluster in clusters for path in cluster.files}
    about_suppressions.update(suppressions.invalid(paths, partial(_rule_names, options)))
    if not files.is_excerpt:
        decided = _decided(rules, judgement, options)
        about_suppressions.update(suppressions.unused(paths, decided))
        if configuration.is_all_checked:
            about_suppressions.update(configuration.unmatched(paths))
            if "live" not in configuration.values:  # else they may be for a running cluster
                about_suppressions.update(suppressions.unused_entries(decided))
    report = Report(
        environment=options.environment,
        chosen_by=options.environment_chosen_by,
        environments=judgement.environments,
        clusters=clusters,
        checklists=checklists,
        findings=tuple(judgement.findings),
        implied=tuple(judgement.implied),
        undecided=tuple(judgement.undecided),
        passed=tuple(judgement.passed),
        notices=[*notices, *sorted(about_suppressions), *judgement.notices],
        rules=tuple(rule.id for rule in rules),
        texts={path: text for path in sorted(shown) if (text := files.content(path)) is not None},
    )
    with crashes.contained(cut_short.notices, "hiding secrets"):
        report = redaction.report(report)
    if cut_short.notices:
        return cut_short
    read = read or (lambda names, contents: clusters)
    solver = Solver(read, files.source, report.hide_line, is_unlimited=options.writes)
    return replace(report, findings=solver.take(report.findings))


def _rule_names(options: Options, names: Iterable[str]) -> set[str]:
    """Return the ids and groups of all rules, including those that the user deselected."""
    rules = load_rules(replace(options, select=(), ignore=()))
    return catalogue.selectors(rules, names)


def _decided(
    rules: Iterable[Rule], judgement: evaluation.Judgement, options: Options
) -> frozenset[str]:
    """Rules and groups all of whose findings are in the report."""
    environments = {each.name for each in judgement.environments.values()} or {options.environment}
    open_rules = {undecided.rule.id for undecided in judgement.undecided}
    open_rules.update(rule.id for rule in rules if rule.disabled_codes)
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
def no_collection() -> Iterator[None]:
    """Without the cyclic garbage collector: it would walk the growing trees again and again."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()
