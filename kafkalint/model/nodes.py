"""Brokers, controllers and ZooKeeper servers: their machines, directories, listeners and quorum."""

from collections.abc import Callable, Mapping
from collections.abc import Container as Keys
from dataclasses import field, replace
from typing import TYPE_CHECKING, NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.record import Record
from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.knowledge.certificates import PemCertificate
from kafkalint.knowledge.startup import StartupError
from kafkalint.model.container import Container, Definition, Pod
from kafkalint.model.entity import Entity, EntityIdentity, Part
from kafkalint.model.host_setup import Task
from kafkalint.model.inputs import UnreadInput
from kafkalint.model.kinds import DirectoryPurpose, QuorumKind, Separation, Software, StorageKind
from kafkalint.model.kubernetes.objects import Field

if TYPE_CHECKING:
    from kafkalint.model.cluster import Cluster

MAX_VALUE_LENGTH = 10_000
"""The maximum length of a checked value; real values reach a third of it at most."""

UNKNOWN_DIRECTORY = "the data directory"
"""The name of a directory whose path is unknown."""
HOST_BROKER_REASON = phrase("unknown.host-broker")
SCALED_TO_ZERO = phrase("pod.scaled-elsewhere")
"""Why the replicas of a stopped node are unknown: it is checked for the time when it runs."""


class OverriddenSetting(NamedTuple):
    """A static setting that a dynamic setting overrides."""

    key: str
    static: Value[str]
    dynamic: Value[str]


class KeysUnder(Record):
    """The set of all keys that start with one of the prefixes."""

    prefixes: tuple[str, ...]

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str) and key.startswith(self.prefixes)


class ZonePlacement(Record):
    """The constraints of Kubernetes on the zones of a node's pods.

    Attributes:
        is_spread: Whether a required constraint spreads the pods evenly over zones.
        allowed: The only zones in which the pods can run; absent if they can run in any.
        rack_label: The label of the Kubernetes node that each pod takes as its `broker.rack`.
        spread_constraints: The constraints and anti-affinity terms that make `is_spread` true.
    """

    is_spread: Value[bool] = absent()
    allowed: Value[tuple[str, ...]] = absent()
    rack_label: Value[str] = absent()
    spread_constraints: tuple[Field, ...] = ()


class Machine(Record):
    """The virtual machine of a stack on which a node runs.

    Attributes:
        address: Its address in the stack.
        type: The type of its resource.
        zone: The name of its zone, or else of the expression or subnet that determines it.
        zone_scale: The list or kind of names within which another name is another zone, or "".
        is_rack_zone: Whether the node's broker.rack is a placeholder for that zone.
        doubtful_paths: The directories that may not persist, each with an unknown for the reason.
        has_separate_volume: Whether it has a disk that is a resource of its own.
        volumes: The addresses of those disks, if the stack declares them.
        attachments: The addresses of the resources that attach them.
        keeps_disk: Whether a disk of its own is kept when it is deleted.
        script_argument: The path of the argument with its script.
    """

    address: str
    type: str
    zone: Value[str]
    zone_scale: str = ""
    is_rack_zone: bool = False
    doubtful_paths: Mapping[str, Value[bool]] = field(default_factory=dict)
    has_separate_volume: bool = False
    volumes: tuple[str, ...] = ()
    attachments: tuple[str, ...] = ()
    keeps_disk: bool = False
    script_argument: str = ""


class Node(Part):
    """A Kafka or ZooKeeper process with its configuration and runtime environment.

    Attributes:
        settings: The trimmed text of each setting that the user, the image or the platform sets, by
            its key in server.properties or zoo.cfg. An unresolved placeholder makes it unknown.
            Defaults are not included.
        memory_limit: The memory limit in bytes. For a node with a `container`, see that instead.
        incomplete_reason: Why other settings may be set as well, such as an overlay whose base is
            missing. Without such a reason, a key that is not in `settings` has Kafka's default.
        open_keys: The keys to which `incomplete_reason` applies, or None if it applies to all of
            them.
    """

    software: Software = "kafka"
    settings: dict[str, Value[str]] = field(default_factory=dict)
    incomplete_reason: Reason = NO_REASON
    open_keys: Keys[str] | None = None
    unread: tuple[UnreadInput, ...] = ()  # each makes all its defaults unknown
    supplied: frozenset[str] = frozenset()  # keys that a platform sets, possibly to unknown values
    scripted_keys: frozenset[str] = frozenset()  # set by its start command, over any variable
    version: Value[str] = absent()  # Kafka's "3.9"
    patch_release: Value[str] = absent()  # with its patch level, "3.9.1"; overrides an image's
    container: Container | None = None
    definition: Callable[[], Definition] | None = None  # lazy: only comparisons need it
    directives: Mapping[str, Value[str]] = field(default_factory=dict)  # of its systemd unit
    tasks: tuple[Task, ...] = ()  # the Ansible tasks and handlers that deploy it
    host: Value[str] = absent()  # the machine it runs on, where that is known
    machine: Machine | None = None  # set if a stack creates that machine
    replicas: Value[int] = absent()  # absent means 1
    separation: Value[Separation] = absent()
    zone_placement: ZonePlacement = ZonePlacement()
    pod: Pod | None = None  # set if a plain Kubernetes manifest describes it
    node_pool: str = ""  # the name of its KafkaNodePool
    pod_labels: Mapping[str, str] = field(default_factory=dict)  # as far as they are known
    memory_limit: Value[int] = absent()
    restart: Value[str] = absent()  # when systemd restarts it: "on-failure"
    starts_at_boot: Value[bool] = absent()  # false if tasks start its unit and never enable it
    reserves_memory: Value[bool] = absent()  # whether Kubernetes keeps memory free for its pod
    settings_anchor: Origin | None = None  # where a missing setting would be added
    jvm_options: tuple[Value[str], ...] = ()  # KAFKA_OPTS, KAFKA_HEAP_OPTS, KAFKA_JMX_OPTS…
    has_all_jvm_options: bool = False  # its systemd unit sets no other options
    is_started_by_script: bool = False  # its machine's script shows the whole start
    unknown_jvm_options_reason: Reason = NO_REASON  # why its container may pass other options
    allowed_metrics: Value[tuple[str, ...]] = absent()  # the patterns of its metrics reporter
    certificates: dict[str, Value[PemCertificate]] = field(default_factory=dict)  # by setting
    jaas: Value[str] = absent()  # the JAAS file
    refusals: tuple[StartupError, ...] = ()  # why its image exits before Kafka starts
    not_found: tuple[StartupError, ...] = ()  # files and classes that Java cannot load
    discards_defaults: bool = False  # a variable made its image drop the settings that it ships
    has_fragile_defaults: bool = False  # it runs on those settings, and any variable drops them
    ignores_environment: bool = False  # no variable becomes a setting: a file is read instead
    command_line_keys: frozenset[str] = frozenset()  # set with --override
    replaced: dict[str, tuple[Value[str], ...]] = field(default_factory=dict)
    """The earlier values of each key that is declared again, even with the same value."""
    switched_off: Mapping[str, Origin] = field(default_factory=dict)
    """For each key that a template's condition or a patch omits, the line that decides that."""
    files: tuple[str, ...] = ()
    explicit_listeners: tuple[Listener, ...] | None = None  # from a platform; None: use settings
    is_up: Value[bool] = absent()  # live clusters only
    registered_id: int | None = None  # of a live broker; its settings lack an ID that was generated
    defaults: Mapping[str, Value[str]] | None = None
    """The defaults that a running node reports for unset keys; absent is null. With these and
    without `incomplete_reason`, a key that is in neither is absent."""
    overridden_settings: tuple[OverriddenSetting, ...] = ()
    changed: frozenset[str] = frozenset()  # dynamically configured keys
    explicit_directories: tuple[Directory, ...] | None = None  # live nodes only
    is_from_files: bool = False  # a running node that was not read has the settings of its files
    keys_from_files: frozenset[str] = frozenset()  # those whose values a running node hides

    def __post_init__(self) -> None:
        super().__post_init__()
        self._discard_oversized_settings()
        self._apply_unread_inputs()
        self._adopt_explicit_parts()

    def _discard_oversized_settings(self) -> None:
        replacements: dict[str, Value[str]] = {}
        for key, value in self.settings.items():
            text = value.known_part
            if value.sensitive or type(text) is not str:
                continue
            if len(text) > MAX_VALUE_LENGTH:
                reason = phrase("limit.length", limit=MAX_VALUE_LENGTH)
                replacements[key] = unknown(reason, *value.origins)
        if replacements:
            object.__setattr__(self, "settings", {**self.settings, **replacements})

    def _apply_unread_inputs(self) -> None:
        for unread in self.unread:
            if not self.incomplete_reason or self.open_keys is not None:
                object.__setattr__(self, "incomplete_reason", unread.reason)
                object.__setattr__(self, "open_keys", None)
            object.__setattr__(self, "settings", unread.applied_to(self.settings))

    def _adopt_explicit_parts(self) -> None:
        # A copy of a node needs its own listeners and directories, because they refer back to it.
        if self.explicit_listeners:
            listeners = tuple(replace(part, node=self) for part in self.explicit_listeners)
            object.__setattr__(self, "explicit_listeners", listeners)
        if self.explicit_directories:
            directories = tuple(replace(part, node=self) for part in self.explicit_directories)
            object.__setattr__(self, "explicit_directories", directories)

    @property
    def identity(self) -> EntityIdentity:
        """Its name, as the owner of its parts."""
        return EntityIdentity(owner=self.name)

    @property
    def title(self) -> str:
        """Its name, if kafkalint generated that: "broker 1", "the brokers"."""
        cluster = self.cluster
        is_generated = cluster.running is not None or cluster.managed is not None
        return self.name if is_generated or self.name == ALL_BROKERS else ""


class Directory(Entity):
    """One of a node's data directories.

    `path` is unknown where it is a placeholder, or where an image that we do not know
    chooses it.

    Attributes:
        total: The size of its disk in bytes.
        usable: The free space of its disk in bytes.
        sizes: The bytes of its largest replicas, by name.
        mean_unlisted_size: The mean size in bytes of the replicas that are not in `sizes`.
    """

    node: Node = field(kw_only=True)
    purpose: DirectoryPurpose = "log"
    path: Value[str] = absent()
    parent: str = ""  # the parent directory, if only the end of `path` is unknown
    kept_by: Value[StorageKind] = absent()  # only if Kubernetes provides it
    claim: Value[str] = absent()  # an existing claim that all pods of the node share
    file_server: Value[str] = absent()  # "nfs" or the like, where its volume is a directory of one
    is_deleted_with_cluster: Value[bool] = absent()  # its volume is; known on Kubernetes alone
    total: Value[int] = absent()
    is_offline: Value[bool] = absent()  # this and the following fields: live nodes only
    usable: Value[int] = absent()
    sizes: dict[str, int] = field(default_factory=dict)
    mean_unlisted_size: int | None = None

    @property
    def identity(self) -> EntityIdentity:
        """Its path, if that is known, and its node."""
        return EntityIdentity("" if self.name == UNKNOWN_DIRECTORY else self.name, self.node.name)

    @property
    def title(self) -> str:
        """Its name in findings, if that is not a path."""
        return f"{self.name} of {self.node.name}" if self.name == UNKNOWN_DIRECTORY else ""


class Listener(Entity):
    """One listener of one node; `name` is upper case, as Kafka normalises it.

    Parts that hold a placeholder are unknown one by one: `SSL://${HOST}:9093` has a known
    protocol and port. `host` is "" where it binds every address.
    """

    node: Node = field(kw_only=True)
    written_name: str = ""  # in the user's file, if the operator gives Kafka another name
    protocol: Value[str] = absent()
    host: Value[str] = absent()
    port: Value[int] = absent()
    advertised_host: Value[str] = absent()
    advertised_port: Value[int] = absent()
    is_controller: Value[bool] = absent()
    is_inter_broker: Value[bool] = absent()
    is_client: Value[bool] = absent()
    is_external: Value[bool] = absent()  # a platform makes it reachable from outside
    is_unencrypted: Value[bool] = known(False)  # stated without the protocol, by a stack's outputs
    is_unauthenticated: Value[bool] = known(False)  # likewise
    is_authentication_removed: Value[bool] = known(False)  # by another file, such as Helm values

    @property
    def prefix(self) -> str:
        """The key prefix of this listener's settings."""
        return f"listener.name.{self.name.lower()}."

    @property
    def title(self) -> str:
        """The description in findings if the name is unknown; otherwise ""."""
        return f"the unknown listeners of {self.node.name}" if self.name == "?" else ""


class Voter(NamedTuple):
    """One voter as the configuration names it; `id` is 0 where only an address is known."""

    id: int
    host: str
    port: str
    origin: Origin


class Quorum(Entity):
    """The ZooKeeper ensemble or KRaft quorum of a cluster.

    Attributes:
        size: The number of voters; unknown if the configuration does not determine it.
        voters: The listed voters, whose hosts and zones determine fault tolerance.
    """

    cluster: Cluster = field(kw_only=True)
    kind: QuorumKind = field(kw_only=True)
    size: Value[int] = absent()
    voters: tuple[Voter, ...] = ()

    @property
    def identity(self) -> EntityIdentity:
        """Nothing but its cluster, which has one quorum."""
        return EntityIdentity()

    @property
    def title(self) -> str:
        """Its name: "the controller quorum" or "the ZooKeeper ensemble"."""
        return self.name
