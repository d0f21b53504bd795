"""What a command may do to a cluster. Its text is not kept, because it may hold secrets."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import NamedTuple

from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Origin, Value

PARTITIONS = "partitions"
"""Stands for the number of a topic's partitions among the keys of its settings."""


@dataclass(frozen=True)
class ResourceName:
    """A resource of Kubernetes or a cloud. `kind` is in lower case; `name` is "" if unresolved."""

    kind: str
    name: str = ""


class Operation(NamedTuple):
    """A call of a tool that changes what a running cluster already has.

    Attributes:
        program: The tool: "kafka-configs".
        digest: The hash of its arguments. No report may show it: they may hold a password.
        deleted_topic: The topic that it deletes, if its name is literal.
        altered_topic: The topic to which it only adds `settings`, if all of that is literal.
        user: The user whose SCRAM credentials it only sets.
        is_narrow_grant: Whether it only lets named users use named topics and groups.
    """

    program: str
    origin: Origin
    digest: str
    deleted_topic: str = ""
    altered_topic: str = ""
    settings: tuple[tuple[str, str], ...] = ()
    user: str = ""
    is_narrow_grant: bool = False


class Alteration(NamedTuple):
    """A call of a tool, or a resource, that changes settings after the files have set them.

    Attributes:
        topic: The topic; "" if it may be any, and None for the brokers.
        keys: The settings, or `PARTITIONS`; None if they are unresolved.
        is_conditional: Whether its script may run without it.
    """

    program: str
    origin: Origin
    topic: str | None
    keys: frozenset[str] | None
    is_conditional: bool = False

    def changes(self, keys: Iterable[str]) -> bool:
        """Return whether it may change one of the keys."""
        return self.keys is None or not self.keys.isdisjoint(keys)

    def is_source_of(self, value: Value[object]) -> bool:
        """Return whether a reader has taken a value from this very call, which always runs."""
        if self.is_conditional:
            return False
        return any(self.origin.contains(link) for origin in value.origins for link in origin.chain)


@dataclass(frozen=True)
class CommandEffect:
    """The resolved values of a command that bear on the requirements.

    Attributes:
        program: Its name in reports: "kafka-configs", "kubectl patch".
        origin: Its location.
        topic: The topic that it creates or alters; "" for the brokers or an unresolved name.
        cluster_name: The name of the Strimzi cluster that it is for, or "".
        replicas: The replication factor that it sets.
        min_isr: The min.insync.replicas that it sets.
        public_operations: The operations on all topics that it allows to everybody, in lower case.
        breaks: The requirements that it may break in any cluster.
        overridden_keys: The settings that it passes to the server with `--override`.
        edited_files: The paths of the files that it changes, as it spells them.
        copied_file: The file with which it replaces those.
        may_add_host: Whether it appends a line that, in an Ansible inventory, only adds a host.
        edited_resource: The resource that it changes.
        memory_path: The directory on which it mounts a memory file system, as it spells it.
        bound_paths: The directories below `memory_path` that stay on the host's disks.
        server_file: The file that it passes to the server or to `kafka-storage`, as it spells it.
        is_standalone: Whether it formats a node as the only voter of a quorum.
        starts_quorum: Whether it does so on each node that runs it, instead of a selected one.
        runner: Identifies the container or host that starts that quorum; "" if it is unknown.
        operation: What it changes in a running cluster, for the comparison of two revisions.
        alteration: The settings that it changes there, whose listed values are then unknown.
    """

    program: str
    origin: Origin
    topic: str = ""
    cluster_name: str = ""
    replicas: int | None = None
    min_isr: int | None = None
    public_operations: frozenset[str] = frozenset()
    breaks: tuple[RequirementId, ...] = ()
    overridden_keys: frozenset[str] = frozenset()
    edited_files: tuple[str, ...] = ()
    copied_file: str = ""
    may_add_host: bool = False
    edited_resource: ResourceName | None = None
    memory_path: str = ""
    bound_paths: frozenset[str] = frozenset()
    server_file: str = ""
    is_standalone: bool = False
    starts_quorum: bool = False
    runner: str = ""
    operation: Operation | None = None
    alteration: Alteration | None = None

    def run_by(self, runner: str) -> CommandEffect:
        """Return the effect on one container or host. Most effects are the same on all."""
        return replace(self, runner=runner) if self.is_standalone else self


@dataclass(frozen=True)
class DeployedEffect:
    """The effect of a command with the variables of one deployment.

    Attributes:
        effect: The effect.
        entry_point: A file of that deployment, such as its inventory. The command belongs to the
            clusters that have this file, otherwise to those nearest to it.
    """

    effect: CommandEffect
    entry_point: str
