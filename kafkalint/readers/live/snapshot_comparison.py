"""Comparison of two snapshots of one cluster. Data that was not read is never a difference."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping

from kafkalint.core.comparison import History, SnapshotDifference, pair_by_key
from kafkalint.core.values import HIDDEN
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.readers.live.model.settings import DEFAULT, OF_TOPIC
from kafkalint.readers.live.model.topics import unknown_topics_reason
from kafkalint.readers.live.snapshot import Config, Snapshot

_Values = Mapping[str, str | None]
_CONSUMING = ("consumer", "streams", "share", "")


def is_same_cluster(base: Snapshot, head: Snapshot) -> bool:
    """Return whether the cluster IDs are equal or, if one is unknown, an address is shared."""
    if base.cluster_id and head.cluster_id:
        return base.cluster_id == head.cluster_id
    return not set(base.bootstrap).isdisjoint(head.bootstrap)


def compare(base: Snapshot, head: Snapshot, hide: Callable[[str], str] = str) -> History:
    """Return what changed from `base` to `head`; `hide` redacts the values of settings."""
    old = _Contents(base)
    new = _Contents(head)
    differences = []
    unread = sorted(old.unread | new.unread)
    for change, present, absent in (("removed", old, new), ("added", new, old)):
        for kind, subjects in present.subjects.items():
            if kind not in absent.unread:
                differences += [
                    SnapshotDifference(change, x) for x in sorted(subjects - absent.subjects[kind])
                ]
    idle = list[str]()
    unknown = list[str]()
    for name in sorted(old.topics.keys() & new.topics.keys()):
        if len({old.topics[name].id, new.topics[name].id} - {""}) > 1:
            differences.append(SnapshotDifference("recreated", f"topic {name}"))
        elif not new.topics[name].internal and not _was_used(name, old, new):
            (idle if old.has_offsets(name) and new.has_offsets(name) else unknown).append(name)
        differences += _changed(f"topic {name}", old.layout(name), new.layout(name), hide)
    for subject in sorted(old.settings.keys() & new.settings.keys()):
        before = old.settings[subject]
        after = new.settings[subject]
        if before is None or after is None:
            unread.append(f"settings of {subject}")
        else:
            differences += _changed(subject, before, after, hide)
    return History(base.taken_at, tuple(differences), tuple(idle), tuple(unknown), tuple(unread))


class _Contents:
    """The comparable parts of a snapshot; `unread` has the lists that may be incomplete."""

    def __init__(self, snapshot: Snapshot) -> None:
        self.topics = {topic.name: topic for topic in snapshot.topics or ()}
        topics = {f"topic {x.name}": _explicit(x.configs, OF_TOPIC) for x in self.topics.values()}
        brokers = {f"broker {x.id}": _explicit(x.configs) for x in snapshot.brokers or ()}
        acls = {
            f"ACL {acl.permission} {acl.principal} {acl.operation} on {acl.pattern_type} "
            f"{acl.resource_type} {acl.resource_name} from {acl.host}"
            for acl in snapshot.acls or ()
        }
        self.settings = topics | brokers
        if snapshot.controllers:
            for number, configs in snapshot.controllers.configs.items():
                self.settings[f"controller {number}"] = _explicit(configs)
        self.subjects = {"topics": set(topics), "brokers": set(brokers), "ACLs": acls}
        missing = {
            "topics": unknown_topics_reason(snapshot),
            "brokers": snapshot.brokers is None,
            "ACLs": snapshot.acls is None and snapshot.authorizer is not False,
        }
        self.unread = {kind for kind, is_missing in missing.items() if is_missing}
        self._adding = {(x.topic, x.partition): x.adding for x in snapshot.reassignments or ()}
        self.has_commits = (
            snapshot.groups is not None
            and all(x.offsets is not None for x in snapshot.groups if x.protocol_type in _CONSUMING)
            and all(x.call not in ("Connect", "ListGroups") for x in snapshot.refusals)
        )
        self.ends = {name: dict(topic.end_offsets or {}) for name, topic in self.topics.items()}
        self.commits: defaultdict[str, set[tuple[str, int, int]]] = defaultdict(set)
        for group in snapshot.groups or ():
            for offset in group.offsets or ():
                self.commits[offset.topic].add((group.id, offset.partition, offset.committed))
                if offset.end is not None:  # older snapshots have no other end offsets
                    self.ends.get(offset.topic, {}).setdefault(offset.partition, offset.end)

    def has_offsets(self, name: str) -> bool:
        return self.has_commits and 0 < len(self.topics[name].partitions) <= len(self.ends[name])

    def layout(self, name: str) -> _Values:
        partitions = self.topics[name].partitions
        factors = {len(x.replicas) - len(self._adding.get((name, x.id), ())) for x in partitions}
        factor = "/".join(map(str, sorted(factors)))
        return {"partitions": str(len(partitions)), "replication factor": factor}


def _was_used(name: str, old: _Contents, new: _Contents) -> bool:
    count = len(old.topics[name].partitions)
    was_written = any(
        end != old.ends[name].get(number, end if number < count else 0)
        for number, end in new.ends[name].items()
    )
    return was_written or (old.has_commits and not new.commits[name] <= old.commits[name])


def _explicit(configs: Mapping[str, Config] | None, source: str = "") -> _Values | None:
    if configs is None:
        return None
    return {
        key: HIDDEN if config.sensitive or is_secret(key, config.value) else config.value
        for key, config in configs.items()
        if (config.source == source if source else config.source != DEFAULT)
    }


def _changed(
    subject: str, before: _Values, after: _Values, hide: Callable[[str], str]
) -> Iterator[SnapshotDifference]:
    for key, old, new in sorted(pair_by_key(before, after)):
        if old != new:
            yield SnapshotDifference("changed", subject, key, old and hide(old), new and hide(new))
