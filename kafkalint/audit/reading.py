"""Reading of clusters: discover files, run the readers and join their results."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING

from kafkalint import readers
from kafkalint.core import crashes
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.visible import visible
from kafkalint.engine import environments
from kafkalint.engine.findings import AUTO
from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.model import Cluster, Unit
from kafkalint.readers import Source, rendered, unread_forms
from kafkalint.readers import alerts as alert_files
from kafkalint.readers.assembly import brokerless, join, named_files
from kafkalint.readers.cloud.terraform import plans
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import helm, kustomize, strimzi
from kafkalint.readers.kubernetes.helm import rendering
from kafkalint.readers.properties import brokers
from kafkalint.syntax.escapes import unescaped
from kafkalint.workspace import discovery
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import environment_of, environment_word
from kafkalint.workspace.exclusion import Excluded, is_kafka_archive, is_program
from kafkalint.workspace.git import TrackedFiles
from kafkalint.workspace.workspace import Files, report_path

if TYPE_CHECKING:
    from kafkalint.audit import Options

STANDARD_INPUT = "-"

_OVERWRITTEN = (
    "differs from what Git tracks and is new, so it is checked without the files around it: "
    "check before steps change it"
)
_SWITCHED_OFF = "the parent chart's values disable it: pass values that enable it with --values"
_PACKED = "no cluster could be read from this archive: check the output of `helm template`"


def read_clusters(
    paths: Sequence[str], options: Options, tracked: TrackedFiles | None = None
) -> tuple[tuple[Cluster, ...], tuple[Notice, ...], Files]:
    """Return the clusters described at `paths`, notices about their files, and the workspace.

    `tracked` reuses Git's answers from an earlier call. Raises UsageError for missing paths.
    """
    notices: list[Notice] = []
    stdin = _standard_input(paths, options, notices)
    on_disk = [path for path in paths if path != STANDARD_INPUT]
    supplied = (*options.var_files, *options.private_files, *options.values)
    boundary = Boundary(
        [*on_disk, *stdin], supplied, options.contents, options.suppressions_from, tracked
    )
    files = Files(options.variables, stdin, options.var_files, boundary, without_secret)
    if options.suppressions_from:  # untrusted expressions could reveal a value in pieces
        files.concealed.update(files.supplied_texts(only_private=True))
    known = {source.NAME: source for source in readers.load()}
    claims = _claims(known, notices)
    configuration = options.configuration
    excluded = Excluded(options.exclude, configuration.excluded)
    discovered = discovery.discover(
        on_disk,
        claims,
        excluded,
        stdin,
        options.gitignore,
        boundary,
        options.beside,
        configuration.alerts,
        lambda path: configuration.environment_name(path) or environment_of(environment_word(path)),
    )
    notices += discovered.notices
    files.is_excerpt = bool(discovered.named_files)
    claimed: dict[str, list[SourceFile]] = {name: [] for name in known}
    selected = [report_path(path) for path in (*on_disk, *stdin)]
    selection = rendering.Selection(selected, excluded, options.values, not options.beside)
    overlays = kustomize.build_overlays(discovered, excluded, files, notices)
    discovered = overlays.remaining(discovered)
    built = [file for name, file in overlays.built if name == helm.NAME]
    releases = rendering.render_charts(discovered, selection, files, claims, built)
    discovered = releases.remaining(discovered)
    for name, source_file in (*releases.manifests, *overlays.built):
        claimed[name].append(source_file)
    for file in discovered.files:
        with crashes.contained(notices, "decoding it", file.path):
            try:
                text = files.take(file.path, file.written)
            except InputError as problem:
                notices.append(
                    _unread_notice(file, problem, known, file.path in discovered.named_files)
                )
                continue
            if not file.named:
                files.beside |= {file.path}
            for name in file.sources:
                claimed[name].append(SourceFile(file.path, text, file.named))
    readings = _Readings(known, claimed, discovered.named_files, files, options)
    readings.add(helm.NAME, releases.reading)
    readings.read_monitoring()
    nothing: tuple[Cluster, ...] = ()
    assembled = crashes.skip_crash(
        lambda clusters: join.assemble(clusters, options.kafka_version, configuration.clusters),
        [releases.completed(cluster) for cluster in readings.clusters()],
        nothing,
        lambda error, cluster: notices.append(
            crashes.notice(error, f"assembling the cluster {cluster.name}", cluster.anchor.path)
        ),
    )
    assembled = _with_observers(assembled, readings, options)
    audited, unattached = brokerless.select(
        readings.selected(configuration.applied_to(assembled)), discovered.named_files | {*stdin}
    )
    notices += unattached
    clusters = tuple(
        named_files.collapse_sample_cluster(cluster, discovered.named_files)
        for cluster in named_files.mark_fixtures(audited, discovered.named_files)
    )
    with crashes.contained(notices, "choosing the environments of mounted files"):
        mounted = _mounted_elsewhere(claimed.get(brokers.NAME, ()), audited, options)
        options = replace(options, standalone=options.standalone | mounted)
    if options.standalone != readings.standalone:
        return read_clusters(paths, options, files.tracked)
    audited_files = {path for cluster in clusters for path in cluster.files}
    for path in filter(is_kafka_archive, discovered.packed_charts):
        parent = path.rpartition("charts/")[0]
        if f"{parent}Chart.yaml" not in audited_files:
            is_off = parent.rstrip("/") in releases.switched_off
            notices.append(Notice("skipped", path, 0, _SWITCHED_OFF if is_off else _PACKED))
    left_out = {notice for notice in files.left_out if not excluded.ignores(notice.path)}
    all_notices = sorted(boundary.notices({*notices, *readings.notices(clusters), *left_out}))
    # Escape line breaks, so that quoted text cannot pass for advice.
    shown = tuple([notice._replace(message=visible(notice.message)) for notice in all_notices])
    return clusters, shown, files


def _mounted_elsewhere(
    files: Iterable[SourceFile], clusters: Sequence[Cluster], options: Options
) -> set[str]:
    """Return the production files that only clusters of other environments use."""
    configuration = options.configuration
    paths = {file.path for file in files if configuration.is_for_production(file.path)}
    if not paths or options.environment != AUTO:
        return set()
    users = [cluster for cluster in clusters if not paths.isdisjoint(cluster.used_files)]
    kept = [
        cluster.used_files
        for cluster in users
        if (
            configuration.environment(cluster) or environments.choose(cluster, options.env_files)
        ).is_production
    ]
    return {path for cluster in users for path in paths & cluster.used_files}.difference(*kept)


def _unread_notice(
    file: discovery.ClaimedFile, problem: InputError, known: Mapping[str, Source], is_named: bool
) -> Notice:
    for name in file.sources:
        refusal = getattr(known[name], "refusal", None)
        kind, message = refusal(file.content) if refusal is not None else ("", "")
        if kind:
            return Notice("unreadable" if is_named else kind, file.path, problem.line, message)
    may_deploy = discovery.looks_like_kafka(file.path) or discovery.is_read_by_name(file.path)
    kind = "unreadable" if may_deploy or b"kafka" in file.content.lower() else "skipped"
    return Notice(kind, file.path, problem.line, problem.message)


def _scope(reader: str, file: SourceFile) -> Unit | tuple[str, str] | None:
    """Return the key of the files that a reader gets together with this one.

    Strimzi's topics, users and operator are often in other overlays or releases than their Kafka.
    """
    if reader != strimzi.NAME:
        return file.unit
    return None if file.text.built else helm.helmfile_environment(file) or file.unit


class _Readings:
    """The results of all readers. A file that one reader consumes is withheld from the others."""

    def __init__(
        self,
        known: Mapping[str, Source],
        claimed: Mapping[str, Sequence[SourceFile]],
        named_paths: frozenset[str],
        files: Files,
        options: Options,
    ) -> None:
        self.known = known
        self.trusts_plans = not options.suppressions_from  # a committed plan may be outdated
        self.standalone = options.standalone
        self.files = files
        self.claimed = claimed
        self.named = {
            file.path for claimed_files in claimed.values() for file in claimed_files if file.named
        }
        claimed_paths = {file.path for claimed_files in claimed.values() for file in claimed_files}
        self.named_parts = named_paths - claimed_paths
        self.readings: dict[str, Reading] = {}
        self.crashes: list[Notice] = []
        read: dict[str, list[SourceFile]] = {}
        for name in (*claimed, *claimed):  # twice: a later reader may consume files
            left = self._unconsumed(name)
            if name == alert_files.NAME:
                self.readings[name] = Reading()  # keeps its position for `read_monitoring`
            elif (left and read.get(name) != left) or (name in read and not left):
                self.readings[name] = self._read(name, left)
                read[name] = left

    def add(self, name: str, reading: Reading) -> None:
        """Add selected clusters that were built without claimed files."""
        self.readings.setdefault(name, Reading()).add(reading)
        self.named.update(path for cluster in reading.clusters for path in cluster.files)

    def read_monitoring(self) -> None:
        """Read the alert files if there is a cluster to monitor, or if they mention Kafka."""
        files = self._unconsumed(alert_files.NAME)
        has_clusters = any(reading.clusters for reading in self.readings.values())
        if has_clusters or any("kafka" in file.text.plain.lower() for file in files):
            self.readings[alert_files.NAME] = self._read(alert_files.NAME, files)

    def clusters(self) -> list[Cluster]:
        """Return all clusters, including those of context files, which may complete others."""
        return [
            replace(cluster, reader=name)
            for name, reading in self.readings.items()
            for cluster in reading.clusters
        ]

    def selected(self, clusters: Iterable[Cluster]) -> tuple[Cluster, ...]:
        """Return the clusters that use a file selected on the command line."""
        return tuple(cluster for cluster in clusters if self._is_named(cluster))

    def notices(self, clusters: Sequence[Cluster]) -> list[Notice]:
        """Return the notices, except for context files that are not part of `clusters`.

        A node is not reported as skipped if another combination of files includes it.
        """
        beside = {file.path for files in self.claimed.values() for file in files} - self.named
        beside = beside.difference(*(cluster.files for cluster in clusters))
        notices = [notice for reading in self.readings.values() for notice in reading.notices]
        audited = {
            ("skipped", node.anchor.path, node.anchor.line)
            for cluster in clusters
            for node in cluster.nodes
        }
        notices = [
            notice
            for notice in unread_forms.without_audited(notices, clusters)
            if notice[:3] not in audited
        ]
        return [notice for notice in notices if notice.path not in beside] + self.crashes

    def _read(self, name: str, claimed_files: Sequence[SourceFile]) -> Reading:
        groups: dict[tuple[str, Unit | tuple[str, str] | None], list[SourceFile]] = {}
        for file in claimed_files:
            unit = _scope(name, file)
            groups.setdefault((self.files.trust_group(file.path), unit), []).append(file)
        whole = Reading()
        for path in {group for group, _ in groups} & {file.path for file in claimed_files}:
            whole.cut_short(path, _OVERWRITTEN)
        for (group, unit), together in groups.items():
            self.files.is_private = bool(group)
            reading = self._read_together(name, together)
            if isinstance(unit, Unit):
                reading.clusters[:] = [cluster.in_unit(unit) for cluster in reading.clusters]
            whole.add(reading)
        self.files.is_private = False
        return whole

    def _read_together(self, name: str, claimed_files: Sequence[SourceFile]) -> Reading:
        return crashes.skip_crash(
            lambda files: self.known[name].read(files, self.files),
            claimed_files,
            Reading(),
            lambda error, file: self.crashes.append(
                crashes.notice(error, f"reading it as {name}", file.path)
            ),
        )

    def _unconsumed(self, name: str) -> list[SourceFile]:
        """Return a reader's files, except those consumed by others with a selected cluster."""
        consumed = {
            path
            for other, reading in self.readings.items()
            if other != name and any(map(self._is_named, reading.clusters))
            if self.trusts_plans or other != plans.NAME
            for path in reading.consumed
            if name != brokers.NAME or path not in self.standalone
        }
        return [file for file in self.claimed.get(name, ()) if file.path not in consumed]

    def _is_named(self, cluster: Cluster) -> bool:
        if not self.named.isdisjoint(cluster.files):
            return True
        return bool(self.named_parts) and not self.named_parts.isdisjoint(cluster.used_files)


def _claims(known: Mapping[str, Source], notices: list[Notice]) -> discovery.Claims:
    claims_by_source = tuple((name, source.claims) for name, source in known.items())

    def claims(path: str, content: bytes) -> tuple[str, ...]:
        content = unescaped(content)
        try:
            if is_program(path):
                return (unread_forms.NAME,) if unread_forms.claims(path, content) else ()
            return tuple([name for name, claim in claims_by_source if claim(path, content)])
        except Exception as error:
            notices.append(crashes.notice(error, "recognising it", path))
            return ()

    return claims


def _standard_input(
    paths: Sequence[str], options: Options, notices: list[Notice]
) -> dict[str, bytes]:
    if STANDARD_INPUT not in paths:
        return {}
    if options.stdin is None:
        raise UsageError("this command does not read standard input")
    if options.stdin_filename:
        return {options.stdin_filename: options.stdin}
    try:
        return rendered.split(options.stdin)
    except InputError as problem:
        notices.append(Notice("unreadable", problem.path, 0, problem.message))
        return {}


def _with_observers(
    assembled: tuple[Cluster, ...], readings: _Readings, options: Options
) -> tuple[Cluster, ...]:
    """Attach alerts and scrape targets to their clusters."""
    configuration = options.configuration
    combined = Reading()
    for reading in readings.readings.values():
        combined.add(reading)
    alerts, targets = combined.alerts, combined.scrape_targets
    if alerts or targets:
        from kafkalint.readers.assembly import monitoring as watched

        with_alerts = watched.attach_alerts(assembled, alerts, configuration.alerts)
        assembled = watched.attach_scrape_targets(with_alerts, targets, configuration.alerts)
    return assembled
