"""The stacks and resources of infrastructure as code that create a cluster or its parts."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import field
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Literal, NamedTuple

from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.resource_updates import UpdateBehaviour, update_behaviours
from kafkalint.model.fingerprint import Block, Branch, Fingerprint, digest
from kafkalint.model.kinds import Guard, ProvisioningTool
from kafkalint.model.target import DeploymentTarget

if TYPE_CHECKING:
    from kafkalint.model.cluster import Cluster

_DATA_SUFFIXES = (".yaml", ".yml", ".json", ".csv", ".txt", ".properties", "tpl", ".tmpl")

UNRESOLVED = "?"
"""An unknown item of an argument."""
REFERENCE = "ref:"
"""The prefix of an item that is the address of another resource."""
VOLUME_ATTACHMENTS = "volume_attachments"
"""The path under which a machine has its attachments, although they are separate resources."""
TRIGGERS = "replace_triggered_by"
"""The path under which a resource has the arguments of others that replace it."""
_INSTANCE_KEY = regex(r'\[(?:"[^"]*"|[^\[\]]*)\]')


def without_keys(address: str) -> str:
    """Return an address or attribute path without its indexes and instance keys."""
    return _INSTANCE_KEY.sub("", address)


def is_within(address: str, parent: str) -> bool:
    """Return whether an address or attribute path is `parent` or a part of it."""
    return address == parent or address.startswith((f"{parent}.", f"{parent}["))


def is_ignored(path: str, ignored: Iterable[str]) -> bool:
    """Return whether the entries of `ignore_changes`, which may be "all", cover an argument."""
    return any(parent == "all" or is_within(path, parent) for parent in ignored)


class Lifecycle(NamedTuple):
    """How Terraform deletes the instances of a resource block.

    Attributes:
        forgets: Whether it only removes them from the state, as `destroy = false` asks.
        creates_first: Whether it deletes them last, as `create_before_destroy` asks.
    """

    forgets: bool = False
    creates_first: bool = False


class Trigger(NamedTuple):
    """An item of `replace_triggered_by`. The attribute is "" for the whole resource."""

    address: str
    attribute: str


class StackState(Record):
    """How a stack's declarations map to the resources that are already deployed.

    Attributes:
        tool: Empty for resources that no stack declares.
        path: The directory or file that identifies the stack.
        moves: Former and new addresses of resources and modules.
        released: The addresses that the tool stops managing without deleting the resources.
        imported: The addresses, without instance keys, that adopt existing resources.
        replaced: The type and address of each resource that a plan replaces. In Pulumi, resources
            of different types may have the same name.
        var_file: The variable file that distinguishes it from other stacks with that path.
        is_plan: Whether it comes from a plan or a preview, which may change nothing.
        is_partial: Whether it may have further resources, as in a module that was not read.
        prior: The clusters before a plan is applied; empty for other inputs.
        anchors: The location of each resource, by address.
        blocks: Evaluates its resources, data sources and unread module calls, by address. It omits
            providers and the resources inside published modules. The first call may read files.
        computed_paths: The files that it may load under a path that is only partly known, as
            patterns in which `*` stands for any text.
        files: All files that its tool loads, including those without a part of the cluster.
        backend: Where its state is stored; None unless the files show the whole location.
        lifecycles: Those of all resource blocks of Terraform, by address without instance keys.
        required_providers: The constraints on the version of each Terraform provider, by name.
        locked_providers: The version of each in the lock file.
    """

    tool: Literal[ProvisioningTool, ""] = ""
    path: str = ""
    moves: tuple[tuple[str, str], ...] = ()
    released: tuple[str, ...] = ()
    imported: tuple[str, ...] = ()
    replaced: frozenset[tuple[str, str]] = frozenset()
    var_file: str = ""
    is_plan: bool = False
    is_partial: bool = False
    prior: tuple[Cluster, ...] = ()
    anchors: Mapping[str, Origin] = field(default_factory=dict)
    blocks: Callable[[], Mapping[str, Block]] = dict
    computed_paths: frozenset[str] = frozenset()
    files: frozenset[str] = frozenset()
    backend: DeploymentTarget | None = None
    lifecycles: Mapping[str, Lifecycle] = field(default_factory=dict)
    required_providers: Mapping[str, tuple[Value[str], ...]] = field(default_factory=dict)
    locked_providers: Mapping[str, Value[str]] = field(default_factory=dict)

    @property
    def id(self) -> str:
        """The path that identifies it among all stacks."""
        return f"{self.path}+{self.var_file}" if self.var_file else self.path

    def destination(self, address: str) -> str:
        """Return a deployed resource's address after all moves, without a final `[0]`.

        Terraform itself moves a resource to and from that index when `count` is added or removed.
        """
        pending = list(self.moves)
        while move := _first_applicable_move(address, pending):
            pending.remove(move)
            source, target = move
            address = target + address.removeprefix(source)
        return address.removesuffix("[0]")

    def may_load(self, path: str) -> bool:
        """Return whether a computed path may refer to a data file."""
        is_hidden = any(name.startswith(".") and name != ".." for name in path.split("/"))
        if is_hidden or not path.endswith(_DATA_SUFFIXES):
            return False
        # An unknown directory may be the current one.
        return any(fnmatchcase(path, pattern.replace("*/", "*")) for pattern in self.computed_paths)

    def lifecycle(self, address: str) -> Lifecycle:
        """Return the lifecycle of the block of a resource."""
        return self.lifecycles.get(without_keys(address), Lifecycle())

    def releases(self, address: str) -> bool:
        """Return whether a deployed resource outlives the removal of its declaration."""
        resource = without_keys(address)
        for parent in self.released:
            if is_within(address, parent) or is_within(resource, parent):
                return True
        destination = self.destination(address)
        is_declared = destination in self.anchors or f"{destination}[0]" in self.anchors
        return self.lifecycle(destination).forgets and not is_declared


def _first_applicable_move(address: str, moves: list[tuple[str, str]]) -> tuple[str, str] | None:
    for source, target in moves:
        is_other_instance = target.endswith("]") and address.startswith(f"{source}[")
        is_already_moved = is_within(address, target)
        if is_within(address, source) and not is_other_instance and not is_already_moved:
            return source, target
    return None


class ModuleRelease(Record):
    """A remote Terraform module, with the version or constraint that its call asks for."""

    address: str
    version: Value[str]


class Provisioned(Record):
    """The resource that creates a cluster, a topic, an ACL or a part of their infrastructure.

    Attributes:
        arguments: The sorted items of the arguments that have an update behaviour, by path.
        ignored: The argument paths whose changes the tool ignores, or "all".
        module: The remote module that declares it.
        fingerprints: All arguments by path, for the resources of an `Infrastructure`.
        dependencies: The addresses to which those arguments refer that can replace it, by path.
        is_uncertain: Whether an unknown condition, `count` or `for_each` decides if it exists.
        triggers: The resources whose changes replace it.
    """

    stack: StackState
    type: str
    address: str
    arguments: Mapping[str, Value[tuple[str, ...]]] = field(default_factory=dict)
    guards: frozenset[Guard] = frozenset()
    ignored: tuple[str, ...] = ()
    module: ModuleRelease | None = None
    fingerprints: Mapping[str, Fingerprint] = field(default_factory=dict)
    dependencies: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    region: Value[str] = absent()
    is_uncertain: bool = False
    triggers: tuple[Trigger, ...] = ()

    @property
    def behaviours(self) -> list[UpdateBehaviour]:
        """The rows of the table of update behaviours that can apply with its tool and switches."""
        rows = (row for row in update_behaviours(self.type) if row.is_for(self.stack.tool))
        return [row for row in rows if not row.switch or self._is_on(row.switch)]

    def _is_on(self, switch: str) -> bool:
        argument = self.fingerprints.get(switch)
        return argument is not None and argument.literal == digest("true")

    def behaviour(self, path: str) -> UpdateBehaviour | None:
        """Return the row for an argument, preferably one that has its default."""
        rows = [row for row in self.behaviours if is_within(path, row.argument)]
        return min(rows, key=lambda row: row.default is None, default=None)

    def ignores(self, path: str) -> bool:
        """Return whether the tool leaves an argument of the deployed resource as it is."""
        return is_ignored(path, self.ignored)


class Infrastructure(Record):
    """The part of a stack whose changes can replace or stop a cluster.

    Attributes:
        resources: By address, the cluster's resource or its machines, their volumes, and the
            resources, data sources and module calls on which their replacing arguments depend.
        addresses: Those of all resources, data sources and unread module calls of the stack.
        branches: What other variables may select for the arguments of `resources`.
        firewall_rules: The addresses of its security groups, and of the rules added to them.
    """

    stack: StackState
    resources: Mapping[str, Provisioned]
    addresses: frozenset[str]
    branches: tuple[Branch, ...] = ()
    firewall_rules: frozenset[str] = frozenset()

    def successor(self, address: str) -> Provisioned | None:
        """Return the resource that had an address in the deployed version."""
        destination = self.stack.destination(address)
        return self.resources.get(destination) or self.resources.get(f"{destination}[0]")

    def deletes(self, deployed: Provisioned) -> bool:
        """Return whether the stack certainly deletes a resource that it no longer declares."""
        address = self.stack.destination(deployed.address)
        if "[*]" in address or "retain" in deployed.guards or self.stack.releases(deployed.address):
            return False
        candidates = (address, f"{address}[0]", f"{without_keys(address)}[*]")
        return self.addresses.isdisjoint(candidates)
