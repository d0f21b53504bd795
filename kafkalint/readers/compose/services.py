"""A Compose or Swarm service as a container: its options, ports, DNS names and host."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from kafkalint.core.hosts import is_address
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.interpreters.containers.image_references import parse_image, repository_of
from kafkalint.interpreters.containers.ports import (
    host_address,
    paired_ports,
    port_range,
    short_ports,
)
from kafkalint.model import Container, Image, Mount, Port
from kafkalint.readers.compose import volumes
from kafkalint.readers.compose.project import Project, entry_origin
from kafkalint.readers.compose.trees import boolean, dependencies, pairs, scalars, stringified
from kafkalint.syntax import tree_node
from kafkalint.syntax.docker_units import parse_duration, parse_size
from kafkalint.syntax.placeholders import literal, may_stand_for, placeholder, typed
from kafkalint.syntax.scalar import unsigned_number, whole_number
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar

_SCALAR_FIELDS = (
    "hostname command entrypoint restart restart_policy stop_grace memory_limit open_files "
    "healthcheck network_mode user replicas deploy_mode max_replicas_per_node"
).split()
"""The fields of a container that hold one value, absent unless the service sets them."""


_DEFAULT_NETWORKS = frozenset({"default"})
_BRIDGE = "bridge"
"""Docker's default network, where only `links` make names resolvable."""

# Stacks and Compose projects share a format, so the file name serves as supporting evidence.
_STACK_NAME = regex(r"(?i)swarm|(?:^|[/._-])stack(?:[/._-]|$)")
_NODE_CONSTRAINT = regex(r"\s*node\.(hostname|id)\s*==\s*(\S+)\s*\Z")
_TASK_TEMPLATE = regex(r"\{\{\s*\.(?:Node|Task|Service)\.")
_UPDATES = frozenset({"update_config", "rollback_config"})
_TEMPLATED = ("hostname", "environment", "volumes")
"""The options in which `docker service create` fills in templates."""
_NUMBER = phrase("value.number")
_SIZE = phrase("value.size")
_DURATION = phrase("value.duration")
SINGLE_HOST = "the Docker host"


class Reader:
    """An accessor for one service's options; `nothing` is the value of an absent option."""

    def __init__(self, project: Project, service: MappingEntry) -> None:
        """Wrap a service entry, treating a value that is not a mapping as empty."""
        self.project = project
        self.service = service
        self.name = service.key.text
        node = service.value
        self.node = node if isinstance(node, Mapping) else Mapping(node.path, node.span)
        self.anchor = Origin(service.key.path, service.key.span, f"services.{self.name}")
        self.nothing: Value[str] = absent(self.anchor)

    @cached_property
    def mounts(self) -> tuple[Mount, ...]:
        """All mounts of the service."""
        return volumes.read(self.project, self.service)

    def find(self, *keys: str) -> tuple[MappingEntry, tuple[Origin, ...]] | None:
        """Return the entry at a key path and the alias locations that its parents came through."""
        node: Node | None = self.node
        via = self.service.via
        entry: MappingEntry | None = None
        for key in keys:
            if not isinstance(node, Mapping) or (entry := node.entries.get(key)) is None:
                return None
            node = entry.value
            via = (*entry.via, *via)
        return (entry, via[len(entry.via) :]) if entry else None

    def raw(self, *keys: str) -> Value[str]:
        """Return the interpolated text at a key path; absent if it is missing or null."""
        option = self.find(*keys) if keys[0] in self.node.entries else None
        if option is None:
            return self.nothing
        entry, via = option
        if isinstance(entry.value, Scalar) and entry.value.is_null:
            return absent(entry.origin)
        return self.project.entry_value(entry, f"services.{self.name}.{'.'.join(keys)}", via)

    def text(self, *keys: str) -> Value[str]:
        """Return the text at a key path; unknown if it has an unresolved variable."""
        return literal(self.raw(*keys))

    def typed[T](self, parse: Callable[[str], T | None], type_name: Reason, *keys: str) -> Value[T]:
        """Parse the text at a key path; unknown if invalid. Messages use `type_name`."""
        return typed(self.raw(*keys), parse, type_name)

    def words(self, key: str) -> Value[str]:
        """Return a command in string or list form as one line, keeping unresolved variables."""
        node = self.node.get(key)
        if not isinstance(node, tree_node.Sequence):
            return self.raw(key)
        entry = self.node.entries[key]
        text = " ".join(self.project.plain(item) for item in scalars(node))
        origin = Origin(entry.key.path, entry.key.span, f"services.{self.name}.{key}")
        return Value(text, (origin, *entry.via, *self.service.via))

    def command_line(self) -> Iterator[tuple[str, Scalar]]:
        """Yield the logical path and source scalar of each part of `command` and `entrypoint`."""
        for key in ("command", "entrypoint"):
            for scalar in scalars(self.node.get(key)):
                yield f"services.{self.name}.{key}", scalar

    def texts(self, *keys: str) -> dict[str, Value[str]]:
        """Return an option in mapping or list form, such as `labels`, as a dictionary."""
        option = self.find(*keys) if keys[0] in self.node.entries else None
        if option is None:
            return {}
        entry, via = option
        logical = f"services.{self.name}.{'.'.join(keys)}."
        values = {}
        for item in pairs(entry.value):
            if isinstance(item.value, Scalar):
                origins = (entry_origin(item, logical + item.key.text), *item.via, *entry.via, *via)
                text = stringified(item.value)
                values[item.key.text] = literal(self.project.text(text, item.value, origins))
        return values


def container(
    reader: Reader,
    image: Image | None,
    mounts: tuple[Mount, ...],
    incomplete_reason: Reason = NO_REASON,
) -> Container:
    """Build a `Container` from the service's runtime options."""
    options: dict[str, Any] = dict.fromkeys(_SCALAR_FIELDS, reader.nothing)
    for key, read in _OPTIONS.items():
        if key in reader.node.entries:
            options.update(read(reader))
    if network := _host_network(reader):
        options["network_mode"] = Value("host", (network.origin,))
    names = tuple(dict.fromkeys(filter(None, network_names(reader))))
    return Container(
        service=reader.name,
        image=image,
        mounts=mounts,
        names=names,
        virtual_names=_virtual_names(reader) if reader.project.is_swarm else frozenset(),
        resolves=_resolvable_names(reader),
        is_network_joined=not reader.project.joined_networks.isdisjoint(names),
        has_prepared_mounts=reader.project.changes_permissions,
        is_built="build" in reader.node,
        incomplete_reason=incomplete_reason,
        **options,
    )


def _open_files(reader: Reader) -> Value[int]:
    """Return the hard `nofile` limit, to which the JVM raises its soft limit."""
    hard = reader.typed(whole_number, _NUMBER, "ulimits", "nofile", "hard")
    return reader.typed(whole_number, _NUMBER, "ulimits", "nofile") if hard.is_absent else hard


def _deploy(reader: Reader) -> dict[str, Any]:
    """Return the container fields from `deploy`, which overrides the legacy options."""
    mode = reader.text("deploy", "mode")
    replicas = reader.typed(unsigned_number, _NUMBER, "deploy", "replicas")
    if mode.or_else("") == "global":
        replicas = unknown(phrase("placement.global-service"), *mode.origins)
    memory = reader.typed(parse_size, _SIZE, "deploy", "resources", "limits", "memory")
    max_per_node = reader.typed(
        unsigned_number, _NUMBER, "deploy", "placement", "max_replicas_per_node"
    )
    options: dict[str, Any] = {
        "deploy_mode": mode,
        "restart_policy": reader.text("deploy", "restart_policy", "condition"),
        "constraints": tuple(_constraints(reader)),
        "max_replicas_per_node": max_per_node,
        "labels": {**reader.texts("labels"), **reader.texts("deploy", "labels")},
    }
    for field, value in (("replicas", replicas), ("memory_limit", memory)):
        if not value.is_absent:
            options[field] = value
    return options


def _constraints(reader: Reader) -> Iterator[Value[str]]:
    logical = f"services.{reader.name}.deploy.placement.constraints"
    for item in scalars(reader.node.get("deploy", "placement", "constraints")):
        written = reader.project.value(item, logical)
        yield literal(written).with_known_part(written.or_else(""))


def _other_hosts(reader: Reader) -> dict[str, Any]:
    """Return the container fields for the host names that `extra_hosts` and `links` define."""
    plain = reader.project.plain
    names = [entry.key.text for entry in reader.node.mapping("extra_hosts") or ()]
    for item in scalars(reader.node.get("extra_hosts")):
        names.append(plain(item).replace("=", ":", 1).partition(":")[0])
    names += [plain(item).rpartition(":")[2] for item in scalars(reader.node.get("links"))]
    return {"other_hosts": tuple(names)}


def _required_dependencies(reader: Reader) -> dict[str, Value[str]]:
    conditions = {}
    for name in dependencies(reader.node):
        required = reader.text("depends_on", name, "required")
        if required.is_absent or boolean(required.or_else("")):
            conditions[name] = reader.text("depends_on", name, "condition")
    return conditions


def _healthcheck(reader: Reader) -> Value[str]:
    """Return the health check command as one line, or "" if it is disabled."""
    entry = reader.node.entries.get("healthcheck")
    if entry is None or not isinstance(entry.value, Mapping):
        return absent(reader.anchor)
    plain = reader.project.plain
    test = entry.value.entries.get("test")
    words = [plain(item) for item in scalars(test.value)] if test else []
    if boolean(plain(entry.value.get("disable"))) is True:
        words = ["NONE"]
    elif test is None:
        return absent(reader.anchor)
    key = test.key if test else entry.key
    origin = Origin(key.path, key.span, f"services.{reader.name}.healthcheck")
    if words[:1] == ["CMD-SHELL"]:
        words = words[:2]  # `sh -c` takes further arguments as $0, $1 and so on.
    start = 1 if words[:1] in (["NONE"], ["CMD"], ["CMD-SHELL"]) else 0
    return known(" ".join(words[start:]), origin)


_OPTIONS: dict[str, Callable[[Reader], dict[str, Any]]] = {
    "ports": lambda reader: {
        "ports": _published_ports(reader.project, reader.name, reader.node.get("ports"))
    },
    "extra_hosts": _other_hosts,
    "links": _other_hosts,
    "hostname": lambda reader: {"hostname": reader.text("hostname")},
    "command": lambda reader: {"command": reader.words("command")},
    "entrypoint": lambda reader: {"entrypoint": reader.words("entrypoint")},
    "restart": lambda reader: {"restart": reader.text("restart")},
    "stop_grace_period": lambda reader: {
        "stop_grace": reader.typed(parse_duration, _DURATION, "stop_grace_period")
    },
    "healthcheck": lambda reader: {"healthcheck": _healthcheck(reader)},
    "depends_on": lambda reader: {"dependencies": _required_dependencies(reader)},
    "net": lambda reader: {"network_mode": reader.text("net")},
    "network_mode": lambda reader: {"network_mode": reader.text("network_mode")},
    "user": lambda reader: {"user": reader.text("user")},
    "profiles": lambda reader: {
        "profiles": tuple(
            reader.project.plain(item) for item in scalars(reader.node.get("profiles"))
        )
    },
    "labels": lambda reader: {"labels": reader.texts("labels")},
    "mem_limit": lambda reader: {"memory_limit": reader.typed(parse_size, _SIZE, "mem_limit")},
    "ulimits": lambda reader: {"open_files": _open_files(reader)},
    "scale": lambda reader: {"replicas": reader.typed(unsigned_number, _NUMBER, "scale")},
    "deploy": _deploy,
}
"""Parsers of container fields by service key; later entries override earlier ones."""


def image(reader: Reader) -> Image | None:
    """Parse the service's `image`; return None if it has none."""
    reference = reader.raw("image")
    if reference.is_absent:
        return None
    parsed = parse_image(reference)
    raw_reference = reader.node.word("image")
    if ":$" not in raw_reference:
        return parsed
    # A variable that supplies the whole tag is where the version is changed.
    tag_text = raw_reference[raw_reference.rindex(":$") + 1 :]
    use = reference.origins[0]
    tag = reader.project.text(tag_text, reader.node.entries["image"].value, (use,))
    if tag.data != parsed.tag.or_else(None):
        return parsed
    return replace(parsed, tag=parsed.tag.at((tag.origins[0], *reference.origins[1:])))


def repository(reader: Reader) -> str:
    """Return the repository of the service's image, or "" if it is absent or unresolved."""
    return repository_of(reader.project.plain(reader.node.get("image")))


def _published_ports(project: Project, service: str, node: Node | None) -> tuple[Port, ...]:
    """Return a service's published ports, with ranges expanded and duplicates removed."""
    if not isinstance(node, tree_node.Sequence):
        return ()
    ports: dict[object, Port] = {}
    logical = f"services.{service}.ports"
    listed = (port for item in node for port in _port_mapping(project, item, logical))
    for port in project.first(listed, phrase("compose.ports"), node):
        key = (
            port.target.or_else(None) or port.target.reason,
            port.published.or_else(None) or port.published.reason,
            port.host_ip.or_else(None) or port.host_ip.reason,
            port.protocol,
        )
        ports[key] = port
    if project.is_swarm:  # docker stack deploy ignores the address and publishes on all of them
        return tuple(replace(port, host_ip=Value("", (port.origin,))) for port in ports.values())
    return tuple(ports.values())


def _port_mapping(project: Project, item: Node, logical: str) -> Iterator[Port]:
    if isinstance(item, Scalar):
        yield from short_ports(project.value(item, logical))
    elif isinstance(item, Mapping):
        yield from _long_ports(project, item, logical)


def _long_ports(project: Project, item: Mapping, logical: str) -> Iterator[Port]:
    parts = {entry.key.text: project.plain(entry.value) for entry in item}
    origins = (Origin(item.path, item.span, logical),)
    target = item.entries.get("target")
    if target is not None:
        origins = (Origin(item.path, target.origin.span, logical),)
    ports = paired_ports(
        port_range(parts.get("target", "")),
        port_range(parts.get("published", "")),
        host_address(parts.get("host_ip", "").strip("[]"), origins),
        origins,
        parts.get("protocol", "tcp") or "tcp",
        mode=parts.get("mode", ""),
        long_syntax=True,
    )
    yield from ports


def has_undefined_dependency(reader: Reader) -> bool:
    """Return whether `depends_on` has an undefined service, which requires another file."""
    services = reader.project.services
    return any(name not in services for name in dependencies(reader.node))


def _resolvable_names(reader: Reader) -> frozenset[str] | None:
    """Return the lower-case names that a service can resolve, or None if there may be more."""
    project = reader.project
    node = reader.node
    if _may_have_more_services(project) or has_undefined_dependency(reader):
        return None
    mode = project.plain(node.get("network_mode") or node.get("net"))
    if mode not in ("", _BRIDGE) or "external_links" in node or _has_external_networks(project):
        return None
    if mode == _BRIDGE:
        names = frozenset({project.plain(node.get("hostname")).lower()})
    else:
        names = _names_in_networks(project, joined_networks(node))
    other_hosts = _other_hosts(reader)["other_hosts"]
    return None if any(map(placeholder, (*names, *other_hosts))) else names


def _may_have_more_services(project: Project) -> bool:
    return bool(
        project.incomplete_reason
        or project.overlay
        or project.missing
        or project.documents.playbooks
    )


def _names_in_networks(project: Project, networks: frozenset[str]) -> frozenset[str]:
    """Return the lower-case names of the services that may join any of the networks."""
    if networks not in project.names_in:
        names: set[str] = set()
        for service in project.services.values():
            if isinstance(service.value, Mapping) and _may_overlap(
                networks, joined_networks(service.value)
            ):
                names.update(map(str.lower, network_names(Reader(project, service))))
        project.names_in[networks] = frozenset(names)
    return project.names_in[networks]


def _may_overlap(networks: frozenset[str], others: frozenset[str]) -> bool:
    return bool(networks & others) or any(map(placeholder, networks | others))


def network_names(reader: Reader) -> Iterator[str]:
    """Yield the host names and static addresses by which other containers reach the service."""
    node = reader.node
    plain = reader.project.plain
    hostname = plain(node.get("hostname"))
    domain = plain(node.get("domainname"))
    yield from (reader.name, plain(node.get("container_name")))
    if not is_address(hostname):  # clients never look up an address as a name
        yield hostname
    if hostname and domain:
        yield f"{hostname}.{domain}"
    for entry in node.mapping("networks") or ():
        if isinstance(entry.value, Mapping):
            yield from map(plain, scalars(entry.value.get("aliases")))
            yield plain(entry.value.get("ipv4_address"))
            if ipv6 := plain(entry.value.get("ipv6_address")):
                yield ipv6


def _virtual_names(reader: Reader) -> frozenset[str]:
    """Return the names that resolve to a Swarm service's virtual IP from inside the service.

    The hostname is excluded: Docker maps it to the container's address in /etc/hosts.
    """
    mode = reader.text("deploy", "endpoint_mode")
    if not (mode.is_absent or mode.or_else("") == "vip") or _may_name_itself(reader):
        return frozenset()
    excluded = {reader.project.plain(reader.node.get("hostname")).lower(), ""}
    return frozenset(map(str.lower, network_names(reader))) - excluded


def _may_name_itself(reader: Reader) -> bool:
    """Return whether an unresolved hostname may be the name of the service."""
    hostname = reader.node.get("hostname")
    return not _has_task_template(hostname) and may_stand_for(
        reader.project.plain(hostname), reader.name
    )


def joined_networks(node: Mapping) -> frozenset[str]:
    """Return the project networks that a service joins, taking `network_mode` into account."""
    mode = node.scalar("network_mode") or node.scalar("net")
    if mode is not None and mode.text in (_BRIDGE, "host", "none"):
        return frozenset()
    networks = node.get("networks")
    if isinstance(networks, Mapping):
        names = frozenset(networks.entries)
    else:
        names = frozenset(item.text for item in scalars(networks))
    return names or _DEFAULT_NETWORKS


def _host_network(reader: Reader) -> MappingEntry | None:
    """Return the external network `host` if a service joins it, as Swarm has no `network_mode`."""
    if not reader.project.is_swarm:
        return None
    joined = joined_networks(reader.node)
    for entry in reader.project.section("networks"):
        network = entry.value
        name = network.word("name") or network.word("external", "name") or entry.key.text
        if entry.key.text in joined and name == "host" and network.get("external") is not None:
            return entry
    return None


def _has_external_networks(project: Project) -> bool:
    networks = (entry.value for entry in project.section("networks"))
    externals = (network.get("external") for network in networks if isinstance(network, Mapping))
    return any(flag is not None and project.plain(flag).lower() != "false" for flag in externals)


def is_stack(project: Project, services: Sequence[Mapping]) -> bool:
    """Return whether the project is deployed to a swarm, based on its nodes' `services`.

    `deploy:` alone is no proof: Compose honours resources, replicas and restart policies. It
    ignores placement, updates and global mode. Overlay networks need a swarm, but attachable ones
    also serve Compose containers on separate hosts.
    """
    uses_deploy = any(service.mapping("deploy") is not None for service in services)
    if any(
        _is_overlay_network(project, entry.value, uses_deploy)
        for entry in project.section("networks")
    ):
        return True
    has_stack_name = any(_STACK_NAME.search(path.rpartition("/")[2]) for path in project.files)
    return any(_uses_swarm_options(project, service, has_stack_name) for service in services)


def _is_overlay_network(project: Project, network: object, uses_deploy: bool) -> bool:
    if not isinstance(network, Mapping) or project.plain(network.get("driver")) != "overlay":
        return False
    attachable = project.plain(network.get("attachable"))
    return uses_deploy or not (boolean(attachable) or placeholder(attachable))


def _has_task_template(node: tree_node.Node | None) -> bool:
    """Return whether a value has a Swarm template such as `{{.Node.Hostname}}`."""
    if isinstance(node, Scalar):
        return _TASK_TEMPLATE.search(node.text) is not None
    if isinstance(node, Mapping):
        return any(_has_task_template(entry.value) for entry in node)
    return isinstance(node, tree_node.Sequence) and any(map(_has_task_template, node))


def _uses_swarm_options(project: Project, service: Mapping, has_stack_name: bool) -> bool:
    if any(_has_task_template(service.get(key)) for key in _TEMPLATED):
        return True
    deploy = service.mapping("deploy")
    if deploy is not None:
        placement = deploy.mapping("placement")
        if placement is not None and placement.entries:
            return True
        if project.plain(deploy.get("mode")) == "global" or deploy.entries.keys() & _UPDATES:
            return True
        # Older Compose formats have resource limits only under `deploy`.
        if has_stack_name and deploy.entries.keys() - {"resources"}:
            return True
    ports = service.get("ports")
    return (
        has_stack_name
        and isinstance(ports, tree_node.Sequence)
        and any(isinstance(port, Mapping) and "mode" in port for port in ports)
    )


def host(project: Project, container: Container, anchor: Origin) -> Value[str]:
    """Return the host that a service runs on; Docker Compose uses one host for all services."""
    if not project.is_swarm:
        heading = project.headings.get(anchor.path, anchor)
        return known(SINGLE_HOST, heading)
    for constraint in container.constraints:
        match = _NODE_CONSTRAINT.match(constraint.data) if constraint.is_known else None
        if match:
            return Value(f"{match[1]} {match[2]}", constraint.origins)
    return unknown(phrase("placement.no-constraint"), anchor)
