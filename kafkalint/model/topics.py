"""The topics, ACLs and consumer groups of a cluster."""

from collections.abc import Mapping
from dataclasses import field

from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.values import Value, absent
from kafkalint.model.entity import EntityIdentity, Part
from kafkalint.model.kinds import TopicKind
from kafkalint.model.provisioning import Provisioned
from kafkalint.model.running import Partition
from kafkalint.model.target import Target

TOPIC_ATTRIBUTES = ("partitions", "replicas", "settings")


class ConsumerGroup(Part):
    """A consumer group.

    Attributes:
        lag: Uncommitted records by topic.
        written: Records ever written to the consumed partitions, by topic.
        near_start: Retained unread records, by topic, in partitions that have deleted records and
            of which the group has read less than a quarter of the remainder.
        growing: Whether the lag grew between two samples.
        incomplete_reason: Why its offsets are unknown, or NO_REASON.
    """

    state: Value[str] = absent()  # "stable", "empty", "dead"…
    protocol: Value[str] = absent()  # "consumer", "classic", "streams"
    members: Value[int] = absent()
    lag: dict[str, Value[int]] = field(default_factory=dict)
    written: dict[str, Value[int]] = field(default_factory=dict)
    near_start: dict[str, Value[int]] = field(default_factory=dict)
    growing: Value[bool] = absent()
    incomplete_reason: Reason = NO_REASON


class Topic(Part):
    """A topic that some source declares (an image variable, a script, a manifest).

    Attributes:
        settings: Its own topic-level settings as text. The others come from the brokers.
        newest: The latest timestamp of its records, in seconds since 1970.
    """

    partitions: Value[int] = absent()
    replicas: Value[int] = absent()  # as declared; -1 means the default
    settings: dict[str, Value[str]] = field(default_factory=dict)
    incomplete_reason: Reason = NO_REASON  # why other keys may be set as well
    kind: TopicKind = "declared"
    placement: Value[tuple[Partition, ...]] = absent()  # live clusters only
    newest: Value[float] = absent()
    defaults: Mapping[str, Value[str]] | None = None  # of a live broker or a managed service
    provisioned: Provisioned | None = None
    unnamed: Reason = (
        NO_REASON  # why its name is not known; `name` is then what its source calls it
    )
    manager: str = ""  # a key of schemas/data/changes/topic-managers.json; "" if it is only created
    declared_as: str = ""  # the resource by which its manager identifies it
    target: Target = ()
    unapplied: tuple[str, ...] = ()  # which of TOPIC_ATTRIBUTES its manager does not update
    is_retained: Value[bool] = absent()  # it stays in Kafka when its resource is deleted
    is_from_command: bool = False  # so its unknown values leave no requirement unknown
    as_scripted: Topic | None = None  # with all its values, if nothing shows that its command runs
    altered_keys: frozenset[str] = frozenset()  # the settings that a command sets even if it exists

    @property
    def is_from_loose_script(self) -> bool:
        """Whether nothing shows that its command is run."""
        return self.as_scripted is not None

    @property
    def identity(self) -> EntityIdentity:
        """Its name; none for the topics that use the brokers' defaults."""
        return EntityIdentity("" if self.kind == "default" else self.name)

    @property
    def title(self) -> str:
        """Its name, if it stands for many topics: "topics using broker defaults"."""
        return self.name if self.kind in ("default", "connector") else ""


class Acl(Part):
    """An ACL binding, with a `name` such as "allow User:app read topic orders".

    Words are Kafka's own in lower case: `permission` "allow" or "deny"; `operation` "read",
    "write", "all", "cluster_action"…; `resource_type` "topic", "group", "cluster",
    "transactional_id"…; `pattern` "literal" or "prefixed". `host` is "*" by default.
    """

    principal: Value[str] = absent()  # "User:app"
    permission: Value[str] = absent()
    operation: Value[str] = absent()
    resource_type: Value[str] = absent()
    resource_name: Value[str] = absent()
    pattern: Value[str] = absent()
    host: Value[str] = absent()
    provisioned: Provisioned | None = None
    target: Target = ()
