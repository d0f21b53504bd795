"""A service as a container: its runtime options for Docker Compose or Swarm."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.model import Container, Image, Mount
from kafkalint.readers.containers.compose import port_mappings, resolvable_names
from kafkalint.readers.containers.compose.projects.merge import scalars
from kafkalint.readers.containers.compose.scalars import boolean, number, seconds, size
from kafkalint.readers.containers.compose.service_options import Reader
from kafkalint.readers.containers.image_references import parse_image, repository_of
from kafkalint.syntax.numbers import whole_number
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.tree_node import Mapping, Scalar

IGNORED_BY_STACKS = (
    "build cgroup_parent cgroupns_mode container_name cpu_quota cpu_shares cpuset depends_on "
    "devices domainname extends external_links ipc links mac_address mem_limit memswap_limit "
    "network_mode pid privileged restart security_opt shm_size userns_mode volume_driver "
    "volumes_from"
).split()
"""docker/cli, cli/compose/types: the unsupported, deprecated and forbidden properties."""


def container(
    reader: Reader,
    image: Image | None,
    mounts: tuple[Mount, ...],
    partial: str = "",
) -> Container:
    """Build a `Container` from the service's runtime options."""
    options: dict[str, Any] = dict.fromkeys(_SCALAR_FIELDS, reader.nothing)
    for key, read in _OPTIONS.items():
        if key in reader.node.entries:
            options.update(read(reader))
    names = tuple(dict.fromkeys(filter(None, resolvable_names.names(reader))))
    return Container(
        service=reader.name,
        image=image,
        mounts=mounts,
        names=names,
        virtual_names=resolvable_names.virtual(reader) if reader.project.stack else frozenset(),
        resolves=resolvable_names.read(reader),
        is_network_joined=not reader.project.joined_networks.isdisjoint(names),
        has_prepared_mounts=reader.project.changes_permissions,
        healthy_for=reader.project.awaited(reader.name, "service_healthy"),
        waits_for_readiness=_waits_for_readiness(reader),
        is_built="build" in reader.node,
        partial=partial,
        ignored_options=_ignored_options(reader) if reader.project.stack else {},
        unpassed=_unused_dotenv_variables(reader),
        **options,
    )


_SCALAR_FIELDS = (
    "hostname command entrypoint restart restart_policy stop_grace memory_limit open_files "
    "healthcheck network_mode log_driver user replicas deploy_mode max_replicas_per_node"
).split()
"""The fields of a container that hold one value, absent unless it is written."""


def _waits_for_readiness(reader: Reader) -> bool:
    return any(
        reader.project.plain(entry.value.get("condition")) not in ("", "service_started")
        for entry in reader.node.mapping("depends_on") or ()
        if isinstance(entry.value, Mapping)
    )


def _logging(reader: Reader) -> dict[str, Any]:
    return {
        "log_driver": reader.text("logging", "driver"),
        "log_options": reader.texts("logging", "options"),
    }


def _open_files(reader: Reader) -> Value[int]:
    """Return the hard `nofile` limit, to which the JVM raises its soft limit."""
    hard = reader.typed(whole_number, "number", "ulimits", "nofile", "hard")
    return reader.typed(whole_number, "number", "ulimits", "nofile") if hard.is_absent else hard


def _deploy(reader: Reader) -> dict[str, Any]:
    """Return the container fields from `deploy`, which overrides the legacy options."""
    mode = reader.text("deploy", "mode")
    copies = reader.typed(number, "number", "deploy", "replicas")
    if mode.or_else("") == "global":
        copies = unknown("one replica on every machine of the swarm", *mode.origins)
    memory = reader.typed(size, "size", "deploy", "resources", "limits", "memory")
    most = reader.typed(number, "number", "deploy", "placement", "max_replicas_per_node")
    options: dict[str, Any] = {
        "deploy_mode": mode,
        "restart_policy": reader.text("deploy", "restart_policy", "condition"),
        "constraints": tuple(_constraints(reader)),
        "max_replicas_per_node": most,
        "labels": {**reader.texts("labels"), **reader.texts("deploy", "labels")},
    }
    for field, value in (("replicas", copies), ("memory_limit", memory)):
        if not value.is_absent:
            options[field] = value
    return options


def _constraints(reader: Reader) -> Iterator[Value[str]]:
    option = reader.find("deploy", "placement", "constraints")
    for item in scalars(option[0].value) if option else ():
        logical = f"services.{reader.name}.deploy.placement.constraints"
        yield literal(reader.project.value(item, logical))


def _other_hosts(reader: Reader) -> dict[str, Any]:
    """Return the container fields for the host names that `extra_hosts` and `links` define."""
    hosts, links, project = reader.node.get("extra_hosts"), reader.node.get("links"), reader.project
    logical = f"services.{reader.name}.extra_hosts"
    entries = tuple(reader.node.mapping("extra_hosts") or ())
    written = [(entry.key.text, project.plain(entry.value), entry.value) for entry in entries]
    for item in scalars(hosts):
        name, _, address = project.plain(item).replace("=", ":", 1).partition(":")
        written.append((name, address, item))
    names = [name for name, *_ in written]
    names += [project.plain(item).rpartition(":")[2] for item in scalars(links)]
    loopback_hosts = {
        name.lower(): project.value(node, logical)
        for name, address, node in written
        if isinstance(node, Scalar) and is_loopback(address)
    }
    return {"other_hosts": tuple(names), "loopback_aliases": loopback_hosts}


def healthcheck(reader: Reader) -> Value[str]:
    """Return the health check command as one line, or "" if it is disabled."""
    entry = reader.node.entries.get("healthcheck")
    if entry is None or not isinstance(entry.value, Mapping):
        return absent(reader.anchor)
    plain, test = reader.project.plain, entry.value.entries.get("test")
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
    "ports": lambda r: {"ports": port_mappings.read(r.project, r.name, r.node.get("ports"))},
    "extra_hosts": _other_hosts,
    "links": _other_hosts,
    "hostname": lambda r: {"hostname": r.text("hostname")},
    "command": lambda r: {"command": r.words("command")},
    "entrypoint": lambda r: {"entrypoint": r.words("entrypoint")},
    "restart": lambda r: {"restart": r.text("restart")},
    "stop_grace_period": lambda r: {
        "stop_grace": r.typed(seconds, "duration", "stop_grace_period")
    },
    "healthcheck": lambda r: {"healthcheck": healthcheck(r)},
    "net": lambda r: {"network_mode": r.text("net")},
    "network_mode": lambda r: {"network_mode": r.text("network_mode")},
    "logging": _logging,
    "user": lambda r: {"user": r.text("user")},
    "profiles": lambda r: {
        "profiles": tuple(r.project.plain(item) for item in scalars(r.node.get("profiles")))
    },
    "labels": lambda r: {"labels": r.texts("labels")},
    "mem_limit": lambda r: {"memory_limit": r.typed(size, "size", "mem_limit")},
    "ulimits": lambda r: {"open_files": _open_files(r)},
    "scale": lambda r: {"replicas": r.typed(number, "number", "scale")},
    "deploy": _deploy,
}
"""Parsers of container fields by service key; later entries override earlier ones."""


def image(reader: Reader) -> Image | None:
    """Parse the service's `image`; return None if it has none."""
    reference = reader.raw("image")
    return None if reference.is_absent else parse_image(reference)


def repository(reader: Reader) -> str:
    """Return the repository of the service's image, or "" if it is absent or unresolved."""
    return repository_of(reader.project.plain(reader.node.get("image")))


def _unused_dotenv_variables(reader: Reader) -> dict[str, Value[str]]:
    """Return KAFKA_* variables in `.env` that are never referenced and so have no effect."""
    project, scope = reader.project, reader.project.scopes.get(reader.anchor.path)
    if scope is None or "env_file" in reader.node:
        return {}
    candidates = {
        name: Value(value.text, value.origins)
        for name, value in scope.variables.items()
        if name.startswith("KAFKA_") and value.origins and value.origins[0].path.endswith(".env")
    }
    files = filter(None, map(project.documents.perhaps, project.files if candidates else ()))
    used = "\n".join(text.content for text in files)
    return {name: value for name, value in candidates.items() if name not in used}


def _ignored_options(reader: Reader) -> dict[str, Value[str]]:
    """Return the service's options that `docker stack deploy` ignores."""
    ignored: dict[str, Value[str]] = {}
    for key in IGNORED_BY_STACKS:
        entry = reader.node.entries.get(key)
        if entry is not None:
            origin = Origin(entry.origin.path, entry.origin.span, f"services.{reader.name}.{key}")
            text = reader.project.plain(entry.value)
            ignored[key] = literal(Value(text, (origin, *entry.via, *reader.service.via)))
    return ignored
