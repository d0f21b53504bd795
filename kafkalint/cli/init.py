"""`kafkalint init`: a first configuration."""

import json
from collections import Counter
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain

import click

from kafkalint.assembly.report_scope import is_about_unattached_alerts
from kafkalint.audit import Options, audit_paths, configuration
from kafkalint.audit.configuration import NAME, NAMES
from kafkalint.cli import options
from kafkalint.cli.configured import GroupedCommand
from kafkalint.cli.delivery import next_steps
from kafkalint.cli.verbose import verbose_option
from kafkalint.core import log
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import UsageError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import AUTO
from kafkalint.engine.report import Report
from kafkalint.model import Cluster
from kafkalint.reporters.localization import plural
from kafkalint.workspace import disk, writing

BASELINE = "kafkalint-baseline.json"

_PLAIN = regex(r"[\w.][\w./+-]*")
_WORD = regex(r"[a-z0-9]+")
_GENERIC = frozenset(
    "chart charts config deploy docker env environments envs hosts ini inventories inventory j2 "
    "json module modules overlays properties roles server templates tfvars tpl values vars yaml "
    "yml".split()
)
"""Words in paths that do not distinguish clusters."""


@click.command(
    cls=GroupedCommand,
    context_settings=options.SETTINGS,
    epilog=options.examples("kafkalint init", "kafkalint init --verbose"),
)
@verbose_option
def command() -> ExitStatus:
    """Write a .kafkalint.yaml for this directory.

    The file declares each discovered cluster and marks the guesses, for you to review.
    """
    for name in NAMES:
        if disk.exists(name):
            raise UsageError("exists already", path=name, remedy="delete it first to begin anew")
    # A guess that is written down also holds for runs that pass although they are incomplete.
    report = audit_paths(["."], Options(environment=AUTO, tolerates_unchecked=True))
    if not report.kafka_clusters:
        click.echo("kafkalint: no file here describes a Kafka cluster", err=True)
        for line in next_steps(report):
            click.echo(line, err=True)
        return ExitStatus.INCOMPLETE
    try:
        writing.write(NAME, _starter_configuration(report))
    except OSError as problem:
        raise UsageError(f"cannot be written: {disk.error_message(problem)}", path=NAME) from None
    numbers = Counter(report.environment_of(cluster).name for cluster in report.kafka_clusters)
    counts = ", ".join(
        f"{plural(number, 'cluster')} for {name}" for name, number in numbers.items()
    )
    click.echo(f"Wrote {NAME}: {counts}. Correct the lines marked as a guess.")
    if disk.exists(BASELINE):
        click.echo(f"Checks now accept the findings in {BASELINE}.")
    elif report.active:
        click.echo(
            f"\n{plural(len(report.active), 'finding')}. To accept them and report only new ones:\n"
            f"  kafkalint check --write-baseline {BASELINE}\n"
            f"Then add `baseline: {BASELINE}` to {NAME}."
        )
    return ExitStatus.OK


@dataclass(frozen=True)
class _Entry:
    path: str | tuple[str, ...]
    var_files: tuple[str, ...] = ()
    values: tuple[str, ...] = ()
    clusters: tuple[Cluster, ...] = ()
    is_active: bool = True


def _starter_configuration(report: Report) -> str:
    """Return a configuration with which a check has the statuses and findings of `report`.

    This is verified by auditing with it. An entry that changes the result becomes a list of files,
    and if that changes it too, a comment, so that its cluster is still discovered.
    """
    entries = _named(_entries(report.kafka_clusters))
    while changed := _changed(entries, report):
        for name in changed:
            entries[name] = _fallback(entries[name])
    return _render(entries, report)


def _entries(clusters: Iterable[Cluster]) -> list[_Entry]:
    groups: dict[_Entry, list[Cluster]] = {}
    for cluster in clusters:
        inputs = (cluster.unit.var_files, cluster.unit.values) if cluster.unit else ((), ())
        groups.setdefault(_Entry(cluster.entry_point, *inputs), []).append(cluster)
    return [replace(entry, clusters=(*group,)) for entry, group in groups.items()]


def _named(entries: Sequence[_Entry]) -> dict[str, _Entry]:
    """Name each entry by the shortest end of its path that no other has."""
    candidates = {entry: [*_candidate_names(entry)] for entry in entries}
    uses = Counter(name for names in candidates.values() for name in {*names})
    by_name = {}
    for number, (entry, names) in enumerate(candidates.items(), 1):
        unique_names = (name for name in names if uses[name] == 1)
        by_name[next(unique_names, f"{names[-1]}.{number}")] = entry
    return by_name


def _candidate_names(entry: _Entry) -> Iterator[str]:
    """Yield names made of more and more of the entry's path, from its end."""
    path = "/".join([str(entry.path), *entry.var_files[-1:], *entry.values[-1:]])
    words_by_part = []
    for part in path.lower().split("/"):
        if words := [word for word in _WORD.findall(part) if word not in _GENERIC]:
            words_by_part.append(words)
    if not words_by_part:
        yield "kafka"
    for start in reversed(range(len(words_by_part))):
        yield "-".join(dict.fromkeys(chain.from_iterable(words_by_part[start:])))


def _fallback(entry: _Entry) -> _Entry:
    first, *others = entry.clusters
    if others or first.unit or not isinstance(entry.path, str):
        return replace(entry, is_active=False)
    alerts = {
        item.anchor.path for item in (*first.monitoring.alerts, *first.monitoring.scrape_targets)
    }
    files = (path for path in first.files if path not in alerts and disk.exists(path))
    return replace(entry, path=tuple(dict.fromkeys(files)) or (entry.path,))


def _changed(entries: Mapping[str, _Entry], report: Report) -> list[str]:
    """Return the names of the entries whose clusters differ from the discovered ones."""
    content = _render(entries, report).encode()
    parsed = configuration.parse(configuration.NAME, local_paths.working_directory(), content)
    with log.muted():
        after = audit_paths(["."], Options(AUTO, configuration=parsed))

    def differs(name: str, before: Sequence[Cluster]) -> bool:
        ids = {cluster.id for cluster in before}
        matching = [
            cluster
            for cluster in after.clusters
            if cluster.configured.declaration == name or cluster.id in ids
        ]
        return _results(report, before) != _results(after, matching)

    return [
        name for name, entry in entries.items() if entry.is_active and differs(name, entry.clusters)
    ]


def _results(report: Report, clusters: Iterable[Cluster]) -> Counter[Hashable]:
    """Count the clusters by their environment, requirement statuses and problems."""
    results: Counter[Hashable] = Counter()
    for cluster in clusters:
        environment = report.environment_of(cluster).name
        statuses = tuple(row.status for row in report.checklist_of(cluster).values())
        findings = report.findings_of(cluster)
        problems = frozenset((finding.rule.id, finding.code) for finding in findings)
        results[environment, statuses, problems] += 1
    return results


def _render(entries: Mapping[str, _Entry], report: Report) -> str:
    lines = [
        "# The Kafka clusters of this repository. Correct what is marked as a guess.",
        "# To drop a cluster, delete its entry and set `discover: false` below.",
        "# Without that, the cluster is discovered again.",
    ]
    if not all(entry.is_active for entry in entries.values()):
        lines += ["# With it, the clusters that are left to discovery are dropped too."]
    lines += [""]
    lines += ["clusters:" if any(entry.is_active for entry in entries.values()) else "# clusters:"]
    for name, entry in entries.items():
        prefix = "  " if entry.is_active else "  # "
        if not entry.is_active:
            lines += [f"{prefix}Left to discovery, because this entry would change its result:"]
        lines += [f"{prefix}{_yaml(name)}:"]
        lines += [f"{prefix}  {line}" for line in _keys(entry, report)]
    lines += ["", "fail-on: high  # lowest severity that fails a check"]
    if disk.exists(BASELINE):
        lines += [f"baseline: {BASELINE}  # accepted findings"]
    lines += ["# discover: false  # audit only the clusters above"]
    alerts = tuple(notice.path for notice in report.notices if is_about_unattached_alerts(notice))
    if alerts:
        lines += [f"# alerts: {_yaml(alerts)}  # guess: these may watch the clusters above"]
    return "\n".join(lines) + "\n"


def _keys(entry: _Entry, report: Report) -> Iterator[str]:
    yield f"path: {_yaml(entry.path)}"
    for key, paths in (("var-files", entry.var_files), ("values", entry.values)):
        if paths:
            yield f"{key}: {_yaml(paths)}  # guess: by name and location"
    unit = entry.clusters[0].unit
    if unit and unit.suggested_workspace:
        workspace = report.hide(_yaml(unit.suggested_workspace))
        yield f"# workspace: {workspace}  # guess: the module depends on terraform.workspace"
    first, *others = map(report.environment_of, entry.clusters)
    if all(other.name == first.name for other in others):
        # Declaring it would turn an advertised localhost into a finding.
        prefix = "# " if first.is_production and first.is_compose_default else ""
        reason = report.hide(visible(str(first.reason)))
        yield f"{prefix}environment: {first.name}  # guess: {reason}"


def _yaml(value: str | tuple[str, ...]) -> str:
    if isinstance(value, tuple):
        return f"[{', '.join(map(_yaml, value))}]"
    if _PLAIN.fullmatch(value) and value.lower() not in ("null", "true", "false"):
        return value
    return json.dumps(value, ensure_ascii=not value.isprintable())
