"""How Docker or Kubernetes runs a node: its image, mounts, ports, limits and definition."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.model.kinds import DefinitionKind, MountKind
from kafkalint.syntax import tree_node
from kafkalint.syntax.placeholders import may_stand_for

_MEANINGFUL_IF_EMPTY = regex(r"\.(?:podSelector|namespaceSelector|\d++)\Z")
"""An empty selector or rule of a NetworkPolicy matches everything."""


class Image(Record):
    """A container image reference.

    Attributes:
        repository: The name without registry and tag, such as "confluentinc/cp-kafka".
        family: The name of its file in `schemas/data/images/`, or "" if unknown.
        is_base: Whether it is the base of an image that the project builds.
    """

    reference: Value[str]
    repository: str
    tag: Value[str]  # absent where none is written
    digest: str = ""
    family: str = ""
    is_base: bool = False

    @property
    def pulled_tag(self) -> str:
        """Its tag: "latest" if none is written, and "" if it is unknown."""
        return "" if self.tag.is_unknown else self.tag.or_else("latest")


class Mount(Record):
    """A container mount.

    Attributes:
        source: The volume name with its project scope and its subpath, the host path, or "".
        shared_storage: Whether all hosts see the same data (NFS, a cluster driver).
        is_per_host: Whether a claim has other data on each host that its pods may run on.
        file_server: The network file system, such as "nfs".
        has_unknown_kind: Whether a "volume" may be of any kind. `source` then has the reason.
        size: The size of a dedicated volume in bytes.
    """

    kind: MountKind
    source: Value[str]
    target: Value[str]
    origin: Origin
    read_only: bool = False
    external: bool = False
    driver: str = "local"
    shared_storage: bool = False
    is_per_host: bool = False
    file_server: Value[str] = absent()
    has_unknown_kind: bool = False
    size: Value[int] = absent()
    file_system: str = ""  # "ext4" where the volume is a disk of its own
    is_scoped: bool = False  # `source` is prefixed with an unknown project name
    is_undeclared: bool = False  # a named volume that is missing from its project's `volumes`


class Port(Record):
    """A published port. `host_ip` is "" where it is published on every address.

    `published` is absent where Docker picks one. `mode` is "host" or "ingress" (Swarm).
    A range is one Port per number.
    """

    target: Value[int]
    published: Value[int]
    host_ip: Value[str]
    origin: Origin
    protocol: str = "tcp"
    mode: str = ""
    long_syntax: bool = False


class Variable(Record):
    """An environment variable of a container and the Kafka key that its image makes of it.

    `key` is "" where the image does not turn it into a property.
    """

    name: str
    value: Value[str]
    key: str = ""


class Container(Record):
    """How Docker Compose or Swarm runs a node. Absent values are what Docker defaults.

    Attributes:
        stop_grace: The seconds between SIGTERM and SIGKILL.
        memory_limit: The memory limit in bytes.
    """

    service: str
    image: Image | None  # the base image if `is_built`
    is_built: bool = False
    emptied: tuple[Value[str], ...] = ()  # directories that its command empties before each start
    incomplete_reason: Reason = NO_REASON  # why other options may be set as well
    variables: tuple[Variable, ...] = ()
    mounts: tuple[Mount, ...] = ()
    ports: tuple[Port, ...] = ()
    hostname: Value[str] = absent()  # `hostname:`; see `names` for all DNS names
    names: tuple[str, ...] = ()  # service, container_name, hostname, network aliases
    virtual_names: frozenset[str] = frozenset()
    """Lower-case names that resolve to a service's virtual IP, which it cannot bind."""
    other_hosts: tuple[str, ...] = ()  # names that it alone resolves: extra_hosts, links
    resolves: frozenset[str] | None = None  # all names in its networks; None if unknown
    service_ports: dict[str, Value[tuple[int, ...]]] = field(default_factory=dict)
    """The ports of the Services in its variables, by name; empty if one selects no pod."""
    is_network_joined: bool = False  # another container runs in its network namespace
    has_prepared_mounts: bool = False  # a container of its project may change their owner or mode
    command: Value[str] = absent()
    entrypoint: Value[str] = absent()
    restart: Value[str] = absent()
    restart_policy: Value[str] = absent()  # deploy.restart_policy.condition
    stop_grace: Value[float] = absent()
    memory_limit: Value[int] = absent()
    open_files: Value[int] = absent()  # the hard limit; -1 is none
    healthcheck: Value[str] = absent()  # its command; "" where it is disabled
    dependencies: dict[str, Value[str]] = field(default_factory=dict)
    """The services without which Compose does not start it, each with its condition."""
    network_mode: Value[str] = absent()  # "host", "pod:NAME" where it shares that of a pod…
    user: Value[str] = absent()  # in Kubernetes the owner of its new volumes
    replicas: Value[int] = absent()  # deploy.replicas or scale
    deploy_mode: Value[str] = absent()  # "replicated", "global"
    constraints: tuple[Value[str], ...] = ()  # on the machines it runs on
    max_replicas_per_node: Value[int] = absent()
    profiles: tuple[str, ...] = ()
    compose_options: tuple[str, ...] = ()  # select its files from the working directory
    labels: dict[str, Value[str]] = field(default_factory=dict)
    volumes_from_image: tuple[str, ...] = ()  # VOLUME paths that the image declares

    def may_be_named(self, host: str) -> bool:
        """Return whether a name or static address with a placeholder may stand for `host`."""
        return any(may_stand_for(name, host) for name in self.names)


class PortProbe(Record):
    """A probe that restarts its container unless `port` opens in time.

    Attributes:
        timeout: The seconds after which it restarts the container.
    """

    port: Value[int]
    timeout: Value[int]


class Pod(Record):
    """The pod of a node in a plain Kubernetes manifest.

    Attributes:
        evictable: How many pods a disruption budget allows to evict at once. Absent without a
            budget.
        ready_port: The port of the readiness probe.
        startup_probe: The startup probe, or else the liveness probe, if it dials a port of the pod.
        probes: The commands of its startup, readiness and liveness probes.
        chart_variables: The variables that a chart passes to these commands, besides settings.
        starts_one_by_one: Whether the next pod waits until this one is ready.
        late_names: Names that resolve only once the pod is ready, with their Services.
        unresolved: Variables with references that Kubernetes does not resolve, and the references.
    """

    workload: Value[str]  # "StatefulSet", "Deployment"…
    update: Value[str] = absent()  # how a Deployment replaces its pods: "RollingUpdate", "Recreate"
    evictable: Value[int] = absent()
    ready_port: Value[int] = absent()
    startup_probe: PortProbe | None = None
    probes: tuple[Value[str], ...] = ()
    chart_variables: tuple[Variable, ...] = ()
    starts_one_by_one: Value[bool] = absent()
    late_names: dict[str, Value[str]] = field(default_factory=dict)
    unresolved: tuple[tuple[str, Value[str]], ...] = ()
    undeclared_service: Value[str] = absent()  # its serviceName, if no file declares that Service
    headless_services: tuple[Value[str], ...] = ()  # those that select it
    selector: dict[str, str] = field(default_factory=dict)  # the labels of its workload's pods


@dataclass(frozen=True)
class Definition:
    """A Compose service, a workload, a custom resource or a chart's values for one role.

    Attributes:
        kind: Its key in `schemas/data/changes/containers.json`.
        name: The name by which the platform identifies it; "" if unknown.
        namespace: The Kubernetes namespace or the Compose project; "" if unknown.
        fields: Its scalars by dotted path. They may hold placeholders and secrets.
        is_partial: Whether templates or missing inputs may change the fields.
        role: The prefix of a chart's values for these pods, such as "broker.".
    """

    kind: DefinitionKind
    name: str
    namespace: str
    fields: Mapping[str, Value[str]]
    is_partial: bool = False
    role: str = ""


def flatten(
    tree: tree_node.Node | None,
    prefix: str = "",
    text: Callable[[tree_node.Scalar], str] = lambda scalar: scalar.text,
) -> dict[str, Value[str]]:
    """Return the scalars of a tree by dotted path, with list items under their ID or index.

    Args:
        tree: The parsed document, or None for no fields.
        prefix: The dotted path of `tree` itself.
        text: Converts a scalar to the text to store.
    """
    fields = {}
    pending: list[tuple[str, tree_node.Node, Origin]] = (
        [] if tree is None else [(prefix, tree, tree.origin)]
    )
    while pending:
        path, node, origin = pending.pop()
        if isinstance(node, tree_node.Mapping):
            pending += [(f"{path}.{entry.key.text}", entry.value, entry.origin) for entry in node]
            if not node.entries and _MEANINGFUL_IF_EMPTY.search(path):
                fields[path.removeprefix(".")] = Value("{}", (origin,))
        elif isinstance(node, tree_node.Sequence):
            for index, item in enumerate(node):
                pending.append((f"{path}.{item.word('id') or index}", item, item.origin))
        elif isinstance(node, tree_node.Scalar) and not node.is_null:
            fields[path.removeprefix(".")] = Value(text(node), (origin,))
    return fields
