"""Comparison of two snapshots of one cluster. Data that was not read is never a difference."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from typing import Literal, NamedTuple

from kafkalint.core.comparison import History, SnapshotDifference, pair_by_key
from kafkalint.core.values import HIDDEN
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.readers.live.model.settings import DEFAULT, OF_TOPIC
from kafkalint.readers.live.model.topics import unknown_topics_reason
from kafkalint.readers.live.snapshot import Config, Snapshot

type _Values = Mapping[str, str | None]
type _ListName = Literal["topics", "brokers", "ACLs"]
_CONSUMING = ("consumer", "streams", "share", "")


def is_same_cluster(base: Snapshot, head: Snapshot) -> bool:
    """Return whether the cluster IDs are equal or, if one is unknown, an address is shared."""
    if base.cluster_id and head.cluster_id:
        return base.cluster_id == head.cluster_id
    return not set(base.bootstrap).isdisjoint(head.bootstrap)


def compare(base: Snapshot, head: Snapshot, hide: Callable[[str], str] = str) -> History:
    """Return what changed from `base` to `head`; `hide` redacts the values of settings."""
    before = _Contents(base)
    after = _Contents(head)
    differences = [SnapshotDifference("removed", subject) for subject in before.missing_from(after)]
    differences += [SnapshotDifference("added", subject) for subject in after.missing_from(before)]

    idle: list[str] = []
    unknown: list[str] = []
    for name in sorted(before.topics.keys() & after.topics.keys()):
        topic_ids = {before.topics[name].id, after.topics[name].id} - {""}
        if len(topic_ids) > 1:
            differences.append(SnapshotDifference("recreated", f"topic {name}"))
        elif not after.topics[name].internal and not _was_used(name, before, after):
            if before.has_offsets(name) and after.has_offsets(name):
                idle.append(name)
            else:
                unknown.append(name)
        differences += _changed(f"topic {name}", before.layout(name), after.layout(name), hide)

    unread: list[str] = sorted(before.unread | after.unread)
    for subject in sorted(before.settings.keys() & after.settings.keys()):
        base_settings = before.settings[subject]
        head_settings = after.settings[subject]
        if base_settings is None or head_settings is None:
            unread.append(f"settings of {subject}")
        else:
            differences += _changed(subject, base_settings, head_settings, hide)
    return History(base.taken_at, tuple(differences), tuple(idle), tuple(unknown), tuple(unread))


class _Commit(NamedTuple):
    group: str
    partition: int
    offset: int


class _Contents:
    """The comparable parts of a snapshot.

    Attributes:
        topics: The topics by name.
        settings: The explicit settings by subject, such as "broker 1"; None if they were not read.
        subjects: The subjects in each list of the snapshot.
        unread: The lists that may be incomplete.
        has_commits: Whether the committed offsets of all consumer groups were read.
        commits: The committed offsets by topic.
        end_offsets: The end offsets by topic and partition.
    """

    def __init__(self, snapshot: Snapshot) -> None:
        self.topics = {topic.name: topic for topic in snapshot.topics or ()}
        self.settings = _settings_by_subject(snapshot)
        self.subjects = _subjects(snapshot)
        self.unread = _incomplete_lists(snapshot)
        self.has_commits = _has_all_commits(snapshot)
        self.commits = _commits(snapshot)
        self.end_offsets = _end_offsets(snapshot)
        self._adding = {
            (move.topic, move.partition): move.adding for move in snapshot.reassignments or ()
        }

    def missing_from(self, other: _Contents) -> Iterator[str]:
        """Yield the subjects that `other` certainly lacks."""
        for list_name, subjects in self.subjects.items():
            if list_name not in other.unread:
                yield from sorted(subjects - other.subjects[list_name])

    def has_offsets(self, topic: str) -> bool:
        """Return whether all commits, and the end offsets of all partitions, were read."""
        partition_count = len(self.topics[topic].partitions)
        return self.has_commits and 0 < partition_count <= len(self.end_offsets[topic])

    def layout(self, topic: str) -> _Values:
        """Return the partition count and the replication factors, without replicas being added."""
        partitions = self.topics[topic].partitions
        factors = set()
        for partition in partitions:
            adding = self._adding.get((topic, partition.id), ())
            factors.add(len(partition.replicas) - len(adding))
        factor = "/".join(map(str, sorted(factors)))
        return {"partitions": str(len(partitions)), "replication factor": factor}


def _settings_by_subject(snapshot: Snapshot) -> dict[str, _Values | None]:
    settings = {}
    for topic in snapshot.topics or ():
        settings[f"topic {topic.name}"] = _explicit(topic.configs, OF_TOPIC)
    for broker in snapshot.brokers or ():
        settings[f"broker {broker.id}"] = _explicit(broker.configs)
    if snapshot.controllers:
        for controller_id, configs in snapshot.controllers.configs.items():
            settings[f"controller {controller_id}"] = _explicit(configs)
    return settings


def _subjects(snapshot: Snapshot) -> dict[_ListName, set[str]]:
    acls = {
        f"ACL {acl.permission} {acl.principal} {acl.operation} on {acl.pattern_type} "
        f"{acl.resource_type} {acl.resource_name} from {acl.host}"
        for acl in snapshot.acls or ()
    }
    return {
        "topics": {f"topic {topic.name}" for topic in snapshot.topics or ()},
        "brokers": {f"broker {broker.id}" for broker in snapshot.brokers or ()},
        "ACLs": acls,
    }


def _incomplete_lists(snapshot: Snapshot) -> set[_ListName]:
    incomplete: set[_ListName] = set()
    if unknown_topics_reason(snapshot):
        incomplete.add("topics")
    if snapshot.brokers is None:
        incomplete.add("brokers")
    if snapshot.acls is None and snapshot.authorizer is not False:
        incomplete.add("ACLs")
    return incomplete


def _has_all_commits(snapshot: Snapshot) -> bool:
    if snapshot.groups is None:
        return False
    if any(refusal.call in ("Connect", "ListGroups") for refusal in snapshot.refusals):
        return False
    consumer_groups = (group for group in snapshot.groups if group.protocol_type in _CONSUMING)
    return all(group.offsets is not None for group in consumer_groups)


def _commits(snapshot: Snapshot) -> defaultdict[str, set[_Commit]]:
    commits: defaultdict[str, set[_Commit]] = defaultdict(set)
    for group in snapshot.groups or ():
        for offset in group.offsets or ():
            commits[offset.topic].add(_Commit(group.id, offset.partition, offset.committed))
    return commits


def _end_offsets(snapshot: Snapshot) -> dict[str, dict[int, int]]:
    end_offsets = {topic.name: dict(topic.end_offsets or {}) for topic in snapshot.topics or ()}
    # Older snapshots have end offsets only beside the commits.
    for group in snapshot.groups or ():
        for offset in group.offsets or ():
            if offset.end is not None and offset.topic in end_offsets:
                end_offsets[offset.topic].setdefault(offset.partition, offset.end)
    return end_offsets


def _was_used(topic: str, base: _Contents, head: _Contents) -> bool:
    """Return whether records were produced to a topic, or offsets committed for it."""
    base_partition_count = len(base.topics[topic].partitions)
    for partition, head_end in head.end_offsets[topic].items():
        base_end = base.end_offsets[topic].get(partition)
        if base_end is None and partition >= base_partition_count:
            base_end = 0  # The partition was added since.
        if base_end is not None and head_end != base_end:
            return True
    return base.has_commits and not head.commits[topic] <= base.commits[topic]


def _explicit(configs: Mapping[str, Config] | None, source: str = "") -> _Values | None:
    """Return the redacted settings from `source`, or else from any source but the defaults."""
    if configs is None:
        return None
    values = {}
    for key, config in configs.items():
        is_explicit = config.source == source if source else config.source != DEFAULT
        if is_explicit:
            is_hidden = config.sensitive or is_secret(key, config.value)
            values[key] = HIDDEN if is_hidden else config.value
    return values


def _changed(
    subject: str, before: _Values, after: _Values, hide: Callable[[str], str]
) -> Iterator[SnapshotDifference]:
    for key, old, new in sorted(pair_by_key(before, after)):
        if old != new:
            yield SnapshotDifference("changed", subject, key, old and hide(old), new and hide(new))
