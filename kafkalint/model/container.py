"""How a node is run by Docker or Kubernetes: its image, mounts, ports and limits."""

from __future__ import annotations

from kafkalint.core.record import Record, field
from kafkalint.core.values import Origin, Value, absent


class Image(Record):
    """A container image reference.

    `repository` is "confluentinc/cp-kafka": registry host and tag taken off; `family` is the
    name of the file in `schemas/data/images/` that describes it, "" where we do not know it.
    `is_base` where the project builds on it what it runs.
    """

    reference: Value[str]
    repository: str
    tag: Value[str]  # absent where none is written
    digest: str = ""
    family: str = ""
    is_base: bool = False


class Mount(Record):
    """Something mounted into a container.

    `kind`: "volume" (named), "bind" (host path), "anonymous", "tmpfs", "secret", "config", "pod"
    (a volume that ends with the pod).
    `source`: the volume's name (with project scope resolved), the host path, or "".
    `driver`: the volume's driver, "local" by default; `shared_storage` where its options
    make it one place for every host (NFS, a cluster driver). `file_server` is "nfs" or the like
    where it is a folder of a file server. `size` is that of a volume of its own, in bytes.
    """

    kind: str
    source: Value[str]
    target: Value[str]
    origin: Origin
    read_only: bool = False
    external: bool = False
    driver: str = "local"
    shared_storage: bool = False
    file_server: Value[str] = absent()
    size: Value[int] = absent()
    disk_type: Value[str] = absent()  # what its storage class is called, or makes: "gp2"
    file_system: str = ""  # "ext4" where the volume is a disk of its own
    is_declared: bool = True  # else Compose refuses the project
    is_scoped: bool = False  # the name of its project, which is not known, stands before `source`
    neighbour: str = ""  # what nearly has the name of `source`, which does not exist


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
    """How Docker Compose or Swarm runs a node. Absent values are what Docker defaults."""

    service: str
    image: Image | None  # what it is built from where the project builds it itself
    is_built: bool = False
    emptied: tuple[Value[str], ...] = ()  # folders that its command empties before each start
    partial: str = ""  # why options that are not here may be set all the same
    variables: tuple[Variable, ...] = ()
    mounts: tuple[Mount, ...] = ()
    ports: tuple[Port, ...] = ()
    hostname: Value[str] = absent()  # `hostname:`; names reach it below
    names: tuple[str, ...] = ()  # service, container_name, hostname, network aliases
    virtual_names: frozenset[str] = frozenset()
    """Those in lower case that lead it to the address of a service, which it cannot bind."""
    other_hosts: tuple[str, ...] = ()  # names that it alone resolves: extra_hosts, links
    sent_home: dict[str, Value[str]] = field(default_factory=dict)
    """Names that `extra_hosts` gives to a loopback address, and so to the container itself."""
    resolves: frozenset[str] | None = None  # the names of all in its networks; None if unclear
    service_ports: dict[str, Value[tuple[int, ...]]] = field(default_factory=dict)
    """Of the Services that its variables name, by that name; none where one selects no pod."""
    awaited_by: tuple[str, ...] = ()  # the project's own programs that wait until it runs
    healthy_for: Value[str] = absent()  # the first service that waits until it is healthy
    waits_for_readiness: bool = False  # until a dependency is healthy or has completed
    command: Value[str] = absent()
    entrypoint: Value[str] = absent()
    restart: Value[str] = absent()
    restart_policy: Value[str] = absent()  # deploy.restart_policy.condition
    stop_grace: Value[float] = absent()  # seconds
    memory_limit: Value[int] = absent()  # bytes
    open_files: Value[int] = absent()  # the hard limit; -1 is none
    healthcheck: Value[str] = absent()  # its command; "" where it is disabled
    network_mode: Value[str] = absent()  # "host", "pod:NAME" where it shares that of a pod…
    log_driver: Value[str] = absent()
    log_options: dict[str, Value[str]] = field(default_factory=dict)
    user: Value[str] = absent()  # in Kubernetes the owner of its new volumes
    replicas: Value[int] = absent()  # deploy.replicas or scale
    deploy_mode: Value[str] = absent()  # "replicated", "global"
    constraints: tuple[Value[str], ...] = ()  # on the machines it runs on
    max_replicas_per_node: Value[int] = absent()
    ignored_options: dict[str, Value[str]] = field(default_factory=dict)  # by `docker stack deploy`
    unpassed: dict[str, Value[str]] = field(default_factory=dict)
    """Variables that stand beside the project and reach none of its containers."""
    profiles: tuple[str, ...] = ()
    labels: dict[str, Value[str]] = field(default_factory=dict)
    volumes_from_image: tuple[str, ...] = ()  # VOLUME paths that the image declares


class Pod(Record):
    """The pod of a node that a plain manifest describes.

    `evictable` is how many pods of the workload a disruption budget allows to evict at once, absent
    without a budget; its origins after the first are then the budgets of other pods.
    `ready_port` has to answer before the pod counts as ready.
    `patience` is how many seconds it may take to open a port until Kubernetes starts it again;
    `lives_by` is another server, without whose answer Kubernetes does so too. `is_autoscaled` where
    its workload gets more and fewer pods with the load.
    `starts_one_by_one`: the next pod waits until this one is ready.
    `late_names` lead to it only once it is ready, each with the Service that it comes from.
    `renewed` is a mounted secret with a certificate that is renewed while nothing restarts the pod.
    `unresolved` are variables with a reference that Kubernetes does not resolve, each with that
    reference.
    """

    workload: Value[str]  # "StatefulSet", "Deployment"…
    update: Value[str] = absent()  # how a Deployment replaces its pods: "RollingUpdate", "Recreate"
    evictable: Value[int] = absent()
    ready_port: Value[int] = absent()
    patience: Value[int] = absent()
    lives_by: Value[str] = absent()
    is_autoscaled: Value[bool] = absent()
    starts_one_by_one: Value[bool] = absent()
    late_names: dict[str, Value[str]] = field(default_factory=dict)
    unresolved: tuple[tuple[str, Value[str]], ...] = ()
    undeclared_service: Value[str] = absent()  # its serviceName, if no file declares that Service
    headless_services: tuple[Value[str], ...] = ()  # those that select it
    selector: dict[str, str] = field(default_factory=dict)  # the labels of its workload's pods
    renewed: Value[str] = absent()
