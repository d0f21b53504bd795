"""What became of the clusters of an earlier revision, whatever their files are called now."""

from __future__ import annotations

import os
import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import product

from kafkalint.core.hosts import is_loopback
from kafkalint.core.notices import Notice
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.engine.findings import Environment, Finding, Report, Severity
from kafkalint.engine.worse_findings import excuses
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import once
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, described_brokers
from kafkalint.model.facts.topics.resolution import DEFAULT_TOPIC
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary

PRODUCTION = "production"
SEVERE = {"broken": Severity.LOW, "exposure": Severity.LOW, "data-loss": Severity.CRITICAL}
"""From which severity on the impact of a rule may not be left open."""
_BETWEEN_BROKERS = ("inter-broker-plaintext", "controller-listener-plaintext")
_MISSING_ALERT = "alert-missing-"
_OF_MODULE = regex(r"\.(?:tf|tofu|tfvars)(?:\.json)?\Z")  # Terraform reads a folder as one


class Comparison(Record):
    """The `earlier` report of a `revision`, and a new one.

    `changes` has the earlier paths of changed files, "" for new ones.
    """

    earlier: Report
    report: Report
    revision: str
    changes: Mapping[str, str]

    @cached_property
    def before(self) -> Mapping[Cluster, Cluster]:
        """The earlier cluster of each one that is not new, by the surest sign that both have.

        One that takes the host of another is still itself, and the one with the fewest findings
        where it has those of several: it may have chosen them for what is known of the others.
        """
        hosts = Counter(host for each in self.earlier.clusters for host in hosts_of(each))
        today = {host for each in self.report.clusters for host in hosts_of(each)}
        faults = Counter(
            host for finding in self.earlier.findings for host in hosts_of(finding.cluster)
        )

        def own_hosts(cluster: Cluster) -> list[str]:
            own = (host for host in hosts_of(cluster) if hosts[host] == 1)
            return sorted(own, key=lambda host: (faults[host], host))

        def place(cluster: Cluster) -> list[tuple[str, str]]:
            return [(file, name_of(cluster)) for file in files_of(cluster)[:1]]

        kinds_of_signs: tuple[Callable[[Cluster], Iterable[Hashable]], ...] = (
            lambda each: product(own_hosts(each), place(each)),
            lambda each: place(each) if each in new or today.isdisjoint(hosts_of(each)) else (),
            own_hosts,
            place,
            lambda each: [(posixpath.dirname(file), name_of(each)) for file in files_of(each)[:1]],
            lambda each: [(self._was(file), name_of(each)) for file in files_of(each)],
            lambda each: map(self._was, files_of(each)),
            lambda each: {name_of(each)}.difference(node.name for node in each.nodes),
        )
        pairs: dict[Cluster, Cluster] = {}
        new = {*self.report.clusters}
        left = dict.fromkeys(self.earlier.clusters)
        for signs in kinds_of_signs:
            known = defaultdict[Hashable, list[Cluster]](list)
            for cluster, sign in [(each, sign) for each in left for sign in signs(each)]:
                known[sign].append(cluster)
            for cluster in [each for each in self.report.clusters if each not in pairs]:
                same = (each for sign in signs(cluster) for each in known[sign] if each in left)
                if earlier := next(same, None):
                    del left[earlier]
                    pairs[cluster] = earlier
        return pairs

    def _was(self, file: str) -> str:
        return self.changes.get(file) or file

    @cached_property
    def _earlier_production(self) -> set[Cluster]:
        environment_of = self.earlier.environment_of
        return {each for each in self.earlier.clusters if environment_of(each).is_production}

    @cached_property
    def production(self) -> Mapping[Cluster, Cluster]:
        """The same for those that were for production, and are not a part of others now."""
        return {
            now: earlier
            for now, earlier in self.before.items()
            if earlier in self._earlier_production
            and (
                not (own := self._own(now))
                or now.platform == "vm"  # whose brokers may each have a folder
                or now.path in {*own, *map(posixpath.dirname, own)}
                or (now.path in now.files and files_of(now)[0] in own)  # which includes the others
                or self._is_moved(now)
            )
        }

    def _is_moved(self, cluster: Cluster) -> bool:
        """Whether the file that described it first is gone, with nothing in it to judge."""
        first = files_of(self.before[cluster])[:1]
        return not any(map(disk.exists, first)) and first[0] not in self.changes.values()

    def _same(self, cluster: Cluster) -> Cluster | None:
        """The earlier cluster whose findings it may keep.

        A new file that includes or calls one for production deploys it once more, unless clients
        know both by the same hosts.
        """
        earlier = self.before.get(cluster)
        if earlier is None or not self.report.environment_of(cluster).is_production:
            return earlier
        is_known = (hosts := hosts_of(cluster)) and hosts == hosts_of(earlier)
        return None if self.is_taken_in(cluster) and not is_known else earlier

    def is_taken_in(self, cluster: Cluster) -> bool:
        """Whether it is an earlier one that another file now includes or calls.

        A broker's property file includes no other, whichever of them comes first.
        """
        own, entries = {*self._own(cluster)}, map(_from_here, cluster.entry_files)
        is_included = bool(own) and own.isdisjoint(entries) and cluster.platform != "vm"
        return is_included and not self._is_moved(cluster)

    def _own(self, cluster: Cluster) -> list[str]:
        """The files that it is still described by."""
        earlier = files_of(self.before[cluster])
        return [file for file in files_of(cluster) if self._was(file) in earlier]

    def lost(self) -> set[Cluster]:
        """Earlier clusters for production that are not described in their own right any more."""
        pairs = self.production.items()
        own = {
            each
            for now, each in pairs
            if {*files_of(now)[:1]}.issubset(self._own(now)) or self._is_moved(now)
        }
        return self._earlier_production - (own & self.kept())

    def kept(self) -> set[Cluster]:
        """Earlier clusters that are still there, and not just a module that nothing calls now."""

        def is_left_over(now: Cluster, earlier: Cluster) -> bool:
            callers = {*map(_from_here, earlier.entry_files)}
            entries = {self._was(_from_here(file)) for file in now.entry_files}
            is_part = not entries.isdisjoint(files_of(earlier)) and now.path not in now.files
            return is_part and callers.isdisjoint(map(self._was, files_of(now)))

        return {earlier for now, earlier in self.before.items() if not is_left_over(now, earlier)}

    def gone(self) -> list[Cluster]:
        """Earlier clusters for production that no file describes now."""
        gone = self._earlier_production - self.kept()
        return [each for each in self.earlier.clusters if each in gone]

    def files_today(self, clusters: Iterable[Cluster]) -> set[str]:
        """The files of earlier clusters, by their earlier names and those of today."""
        files = {file for each in clusters for file in files_of(each)}
        return files.union(now for now, earlier in self.changes.items() if earlier in files)

    def followed(self) -> set[str]:
        """The earlier names of files that the same cluster still uses."""
        files = set[str]()
        for now, earlier in self.before.items():
            names = {self._was(_from_here(file)) for file in now.used_files}
            files |= names.intersection(map(_from_here, earlier.used_files))
        return files

    def mounted(self) -> frozenset[str]:
        """Property files that were brokers for production, and are only parts of others now."""
        own = self.files_today(each for each in self._earlier_production if each.platform == "vm")
        parts = (each.used_files - {*each.files} for each in self.report.clusters)
        return frozenset(path for each in parts for path in each if os.path.relpath(path) in own)

    def files_without_takers(self, lost: Collection[Cluster]) -> list[str]:
        """The files of earlier clusters and those beside them, without what may take them in."""
        own, boundary = self.files_today(lost), Boundary()
        around = {file for path in own for file in boundary.files_in(posixpath.dirname(path))}
        takers = {
            file for now, each in self.before.items() if each in lost for file in now.files[:1]
        }
        takers.update(path for path in self.changes if not _OF_MODULE.search(path))
        return sorted(around - (takers - own))

    def environments(self) -> dict[str, Environment]:
        """Those of clusters for production that do not look like it any more, by ID."""
        return {
            now.id: Environment(self.earlier.environment_of(then).name, f"it is in {self.revision}")
            for now, then in self.production.items()
            if not self.report.environment_of(now).is_production
        }

    def known(self, findings: Iterable[Finding]) -> Callable[[Finding], bool]:
        """Whether a finding is one of these earlier `findings`, each of which is known again once.

        It has the same subjects in the same clusters, is no worse, and they are no more exposed.
        What another finding was more important than is not new either. A new topic of a single
        broker may have what all others have there, and a new node what all earlier ones had.
        """
        left = defaultdict[Hashable, list[Finding]](list)
        failed = set[Hashable]()
        for finding in findings:
            failed.update((cluster, finding.rule.id) for cluster in finding.clusters)
            for cluster, mark in product(finding.clusters, _marks(finding)):
                left[cluster, finding.rule.id, mark].append(finding)
                if node := _node(cluster, mark):
                    of_node = (node, _part(finding, node, mark))
                    left[cluster, finding.rule.id, of_node].append(finding)

        def is_known(finding: Finding) -> bool:
            clusters = [*map(self._same, finding.clusters)]
            keys = [*product(clusters, (finding.rule.id, *finding.rule.yields_to))]
            has_grown = finding.impact != "exposure" and self._has_grown(finding)
            if {key[0] for key in keys if key in failed} != {*clusters}:
                return False  # clusters that share a file share a finding, and no excuse

            def has(sign: Hashable) -> bool:
                """Whether there is one left with this subject, which it then excuses no more."""
                for known in [left[*key, sign] for key in keys]:
                    for each in known:
                        is_same = (
                            each.rule.id != finding.rule.id
                            or each.problem_key == finding.problem_key
                        )
                        if is_same and excuses(each, finding, has_grown):
                            if isinstance(sign, str) and sign != DEFAULT_TOPIC:
                                for cluster in each.clusters:  # which share it
                                    left[cluster, each.rule.id, sign].remove(each)
                            return True
                return False

            for mark in _marks(finding):
                nodes = [_node(now, mark) for now in finding.clusters]
                models: list[Hashable] = [
                    (each, _part(finding, node, mark))
                    for node in filter(None, nodes)
                    for each in self._models.get(node, ())
                ]
                if mark.startswith("topic ") and described_brokers(finding.cluster) == 1:
                    models.append(DEFAULT_TOPIC)
                if not has(mark) and not (models and all(map(has, models))):
                    return False
            return True

        return is_known

    def was_implied(self, finding: Finding) -> bool:
        """Whether it could not show earlier: a cluster has its first alerts or several brokers.

        These may fail at once, and talk as the single one did to its clients.
        """
        earlier = [each for now in finding.clusters if (each := self._same(now))]
        if finding.rule.id.startswith(_MISSING_ALERT):
            return bool(earlier) and not any(each.alerts for each in earlier)
        if not self._has_grown(finding):
            return False
        if finding.rule.id not in _BETWEEN_BROKERS:
            return finding.impact not in SEVERE
        own = [one for each in earlier for node in each.nodes for one in listeners(node)]
        return not any(uses_tls(one).or_else(True) for one in own)

    def _has_grown(self, finding: Finding) -> bool:
        """Whether its clusters had a single broker, and are for what they were."""
        return all(
            (then := self._same(now))
            and described_brokers(then) == 1 < described_brokers(now)
            and self.earlier.environment_of(then).name == self.report.environment_of(now).name
            for now in finding.clusters
        )

    @cached_property
    def _models(self) -> Mapping[Node, Sequence[Node]]:
        """The earlier nodes that a new one is like: the one it replaces, or all brokers.

        One that was only a controller is a new broker.
        """
        models: dict[Node, Sequence[Node]] = {}
        for cluster, earlier in self.before.items():
            now, then = _nodes(cluster), _nodes(earlier)
            new = [node for name, node in now.items() if name not in then]
            gone = [node for name, node in then.items() if name not in now]
            models.update((node, [old]) for node, old in zip(new, gone, strict=False))
            if len(new) != len(gone) or not new:
                known = {node.name for node in brokers(earlier)}
                others = [node for node in brokers(cluster) if node.name not in known]
                models.update(dict.fromkeys(others, brokers(earlier)))
        return models

    def changed_clusters(self, deleted: Iterable[str]) -> set[Cluster]:
        """The clusters that use a file which has changed, or used one."""
        paths = {*self.changes, *deleted}
        return {
            now
            for now in self.report.clusters
            for each in (now, self.before.get(now, now))
            if not paths.isdisjoint(map(_from_here, filter(None, each.used_files)))
        }

    def as_known(self, notice: Notice) -> Notice:
        """A notice of the new report; a file that was not readable earlier is nothing new."""
        known = (each._replace(line=notice.line) for each in self.earlier.notices)
        is_old = notice.path and notice.path not in self.changes and notice in known
        if not is_old or notice.kind != "unreadable":
            return notice
        message = f"{notice.message} (nor is it read in {self.revision})"
        return notice._replace(kind="compared", message=message)

    def worse(self, least: Severity) -> Iterator[Notice]:
        """What is new in clusters for production, where the new report leaves out other files."""
        is_known = self.known((*self.earlier.findings, *self.earlier.implied))
        for finding in self.report.active:
            if (
                finding.severity >= least
                and finding.cluster in self.production
                and not is_known(finding)
            ):
                place, rule = finding.locations[0], finding.rule.id
                message = f"{rule} where only files of {self.revision} are used: {finding.message}"
                yield Notice("unreadable", place.path, place.line, message)


def _marks(finding: Finding) -> list[str]:
    """Its subjects, without the names of their clusters, which may have changed."""
    names = "|".join(re.escape(name_of(cluster)) for cluster in finding.clusters)
    return [re.sub(f" in (?:{names})$", "", mark) for mark in finding.marks]


@once
def _nodes(cluster: Cluster) -> Mapping[str, Node]:
    return {node.name: node for node in cluster.nodes}


def _node(cluster: Cluster, mark: str) -> Node | None:
    """The node that a finding is about, by its mark, which ends with that node's name."""
    names, rest = _nodes(cluster), mark
    while rest and rest not in names:
        rest = rest.partition(" ")[2]
    return names.get(rest)


def _part(finding: Finding, node: Node, mark: str) -> str:
    """Which listener, port or secret of a node is exposed: no other one is alike."""
    return mark.removesuffix(node.name) if finding.impact == "exposure" else ""


def files_of(cluster: Cluster) -> list[str]:
    """Its files from the working directory, however the command named them."""
    return [*map(_from_here, cluster.files)]


def _from_here(file: str) -> str:
    return os.path.relpath(file).replace(os.sep, "/")


def name_of(cluster: Cluster) -> str:
    """What it is called in its file: after its first node, where it has no other name."""
    return cluster.id.partition("#")[2].partition(",")[0]


def hosts_of(cluster: Cluster) -> set[str]:
    """What clients outside know it by."""
    advertised = [each.advertised_host for node in cluster.nodes for each in listeners(node)]
    hosts = {(each.or_else("") or "").lower() for each in advertised}
    return {host for host in hosts if "." in host and not is_loopback(host)}
