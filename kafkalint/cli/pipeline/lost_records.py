"""What a change makes clusters and topics lose."""

from __future__ import annotations

import posixpath
from collections import defaultdict
from collections.abc import Iterator, Mapping

from kafkalint.cli.pipeline.comparison import Comparison, files_of, hosts_of
from kafkalint.cli.pipeline.unjudged_files import text_of
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import absent
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts.storage.data_locations import DataLocation, data_places
from kafkalint.workspace.boundary import Boundary

_MOST = 5  # names
_MOVED = regex(r"(?m)^(?:moved|import) *\{[^}]{0,300}?\bto *= *([\w.\[\]\"-]+)")


def with_earlier(comparison: Comparison) -> dict[Cluster, Cluster]:
    """The clusters whose earlier data no other cluster has now, each with its earlier self.

    One for development does not take over the data of one for production.
    """
    compared, boundary = dict[Cluster, Cluster](), Boundary(base=comparison.revision)
    report, holders = comparison.report, defaultdict[DataLocation, set[Cluster]](set)
    for cluster in report.clusters:
        for place in data_places(cluster):
            holders[place].add(cluster)
    for now, earlier in comparison.before.items():
        if not _is_redeployed(now, earlier, comparison.changes):
            continue
        others = {each for place in data_places(earlier) for each in holders[place]} - {now}
        if report.environment_of(now).is_production:
            others = {each for each in others if report.environment_of(each).is_production}
        if not others:
            folders = {*map(posixpath.dirname, now.files)}
            near = [path for folder in folders for path in boundary.files_in(folder)]
            texts = [text_of(path, boundary) for path in near if path.endswith(".tf")]
            moved = tuple(target for text in texts for target in _MOVED.findall(text))
            compared[replace(now, earlier=earlier, moved=moved)] = now
    return compared


def _is_redeployed(now: Cluster, earlier: Cluster, changes: Mapping[str, str]) -> bool:
    """Whether it has the same host, folder or file, which may be renamed.

    The same name elsewhere may be another deployment.
    """

    def signs(cluster: Cluster) -> set[str]:
        folders = (posixpath.dirname(file) for file in cluster.entry_files)
        return {*files_of(cluster), *folders, *hosts_of(cluster)}

    earlier_names = {changes.get(file) or file for file in files_of(now)}
    return not signs(earlier).isdisjoint(signs(now) | earlier_names)


def notices(comparison: Comparison) -> Iterator[Notice]:
    """One for each cluster that is gone, or has topics that are gone or no longer compacted.

    These are no findings, as the change may be meant.
    """
    if gone := comparison.gone():
        names = _list([f"{each.name} ({each.path})" for each in gone])
        message = f"clusters that are gone may be deleted with their records: {names}"
        yield Notice("compared", "", 0, message)
    kept = {name for each in comparison.report.clusters for name in _topics(each)}
    for now, earlier in comparison.before.items():
        topics = _topics(now)
        removed = [name for name in _topics(earlier) if name not in kept]
        cut = [
            name
            for name, topic in _topics(earlier).items()
            if _policy(topic) == "compact" and "delete" in _policy(topics.get(name, topic))
        ]
        is_deleted = now.platform == "strimzi" or now.anchor.path.endswith(".tf")
        if removed and is_deleted:
            yield _notice(
                now, f"topics that are gone may be deleted with their records: {_list(removed)}"
            )
        if cut:
            yield _notice(now, f"old records are deleted, not compacted any more: {_list(cut)}")


def _topics(cluster: Cluster) -> dict[str, Topic]:
    return {each.name: each for each in cluster.declared_topics if not each.unnamed}


def _policy(topic: Topic) -> str:
    return topic.settings.get("cleanup.policy", absent()).or_else("") or ""


def _notice(cluster: Cluster, message: str) -> Notice:
    return Notice("compared", cluster.anchor.path, cluster.anchor.line, message)


def _list(names: list[str]) -> str:
    more = f" and {len(names) - _MOST} more" if len(names) > _MOST else ""
    return ", ".join(names[:_MOST]) + more
