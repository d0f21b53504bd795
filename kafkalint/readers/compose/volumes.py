"""Parse a service's mounts: volumes, binds, tmpfs, secrets and configs."""

import posixpath
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import file_server
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.model import Mount
from kafkalint.model.kinds import MountKind
from kafkalint.readers.compose.project import Project
from kafkalint.readers.compose.trees import boolean, scalars
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import is_placeholder, literal, placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence

_WINDOWS = regex(r"[A-Za-z]:[\\/]")
_MOUNT_FIELD = regex(r"(?:\$\{[^}]{0,300}+\}|[^:])+")
_NETWORK_TYPES = frozenset({"nfs", "nfs4", "cifs", "smb3", "smbfs", "glusterfs", "ceph", "lustre"})
_LOCAL_DRIVERS = frozenset({"", "local", "local-persist"})
MAX_SHARING = 20
"""The maximum number of services followed through `volumes_from`."""


class _MountPoint(NamedTuple):
    """The container's side of a mount. `origins` locate the item of `volumes`."""

    target: Value[str]
    origins: tuple[Origin, ...]
    read_only: bool

    def mount(self, kind: MountKind, source: str = "") -> Mount:
        """Return a mount of `source`, which is unknown if it has an unresolved variable."""
        value = literal(Value(source, self.origins))
        return Mount(kind, value, self.target, self.origins[0], self.read_only)


def read(project: Project, service: MappingEntry) -> tuple[Mount, ...]:
    """Return all mounts of a service; the last mount at a target wins."""
    mounts: dict[str, Mount] = {}
    seen: set[str] = set()
    pending = [service]
    while pending and len(seen) < MAX_SHARING:
        entry = pending.pop(0)
        node = entry.value
        if entry.key.text in seen or not isinstance(node, Mapping):
            continue
        seen.add(entry.key.text)
        for mount in _direct_mounts(project, service.key.text, node):
            target = mount.target.or_else("") or f"?{len(mounts)}"
            if entry is service or target not in mounts:
                mounts[target] = mount
        for item in scalars(node.get("volumes_from")):
            other = project.services.get(project.plain(item).partition(":")[0])
            if other is not None:
                pending.append(other)
    return tuple(mounts.values())


def _direct_mounts(project: Project, service: str, node: Mapping) -> Iterator[Mount]:
    logical = f"services.{service}.volumes"
    listed = node.get("volumes")
    for item in project.first(_items(listed), phrase("compose.volumes"), listed or node):
        if isinstance(item, Scalar):
            yield _short_syntax(project, project.value(item, logical), item)
        elif isinstance(item, Mapping):
            yield _long_syntax(project, item, logical)
    for item in scalars(node.get("tmpfs")):
        value = project.value(item, f"services.{service}.tmpfs")
        target = value.map(lambda text: text.partition(":")[0])
        yield Mount("tmpfs", Value("", value.origins), literal(target), value.origins[0])
    for kind in ("secret", "config"):
        for item in _items(node.get(f"{kind}s")):
            yield from _secret_or_config(project, kind, item)


def _items(node: Node | None) -> list[Node]:
    return node.items if isinstance(node, Sequence) else []


def _short_syntax(project: Project, value: Value[str], node: Scalar) -> Mount:
    """Parse a volume in the short syntax, `source:target:mode`."""
    if is_placeholder(value.or_else("")):  # It may include the source.
        value = literal(value)
    if value.is_unknown:
        return Mount("volume", value, value, value.origins[0])
    parts = _split(value.data.strip())
    modes = set(parts.pop().split(",")) if len(parts) > 2 else set()
    target = literal(Value(parts[-1], value.origins))
    point = _MountPoint(target, value.origins, read_only="ro" in modes)
    if len(parts) == 1:
        return point.mount("anonymous")

    source = parts[0]
    if source.startswith(".") or _is_absolute(source):
        return _bind(project, source, point, node)
    if placeholder(source):
        return point.mount("bind" if "/" in source else "volume", source)
    return _named_volume(project, source, point)


def _split(text: str) -> list[str]:
    """Split a mount at colons, except those of a Windows drive or an unresolved variable."""
    parts = _MOUNT_FIELD.findall(text) or [""]
    if _WINDOWS.match(text) and len(parts) > 1:
        parts[:2] = [f"{parts[0]}:{parts[1]}"]
    return parts


def _is_absolute(source: str) -> bool:
    return source.startswith(("/", "~")) or _WINDOWS.match(source) is not None


def _bind(project: Project, source: str, point: _MountPoint, node: Node) -> Mount:
    path = source if _is_absolute(source) else project.path(source, node)
    return point.mount("bind", path)


class _Driver(NamedTuple):
    """The `driver` and `driver_opts` of a top-level volume."""

    name: str
    options: dict[str, str]
    file_server: Value[str]

    @property
    def is_shared(self) -> bool:
        """Whether all hosts see the same data."""
        return self.name not in _LOCAL_DRIVERS or _is_network(self.options)

    @property
    def bound_directory(self) -> str:
        """The host directory that the local driver binds, or ""."""
        if self.name == "local" and "bind" in self.options.get("o", "").split(","):
            return self.options.get("device", "")
        return ""

    @property
    def is_tmpfs(self) -> bool:
        return self.name == "local" and self.options.get("type") == "tmpfs"


def _driver(project: Project, volume: Mapping) -> _Driver:
    options = {}
    for option in volume.mapping("driver_opts") or ():
        options[option.key.text] = project.plain(option.value)
    driver = volume.scalar("driver")
    name = project.plain(driver) or "local"

    file_system = volume.scalar("driver_opts", "type")
    if file_system and _is_network(options):
        return _Driver(name, options, project.value(file_system))
    if driver:
        return _Driver(name, options, file_server(project.value(driver)))
    return _Driver(name, options, absent())


def _named_volume(project: Project, name: str, point: _MountPoint) -> Mount:
    """Return the mount of a named volume, which its driver may turn into a bind or a tmpfs."""
    scoped_name = project.volume_prefix + name
    volume = project.section("volumes").mapping(name)
    if volume is None:
        return replace(
            point.mount("volume"),
            source=Value(scoped_name, point.origins),
            is_scoped=not project.volume_prefix,
            is_undeclared=name not in project.section("volumes"),
        )

    driver = _driver(project, volume)
    is_external = _is_external(project, volume)
    explicit_name = _explicit_name(project, name, volume, is_external)
    if driver.bound_directory:
        bind = point.mount("bind", driver.bound_directory)
        return replace(bind, external=is_external, shared_storage=driver.is_shared)
    if driver.is_tmpfs:
        return point.mount("tmpfs")
    return replace(
        point.mount("volume", explicit_name or scoped_name),
        external=is_external,
        driver=driver.name,
        shared_storage=driver.is_shared,
        file_server=driver.file_server,
        file_system=driver.options.get("type", ""),
        is_scoped=not explicit_name and not project.volume_prefix,
    )


def _is_network(options: dict[str, str]) -> bool:
    """Return whether a volume's driver options mount a network file system."""
    return options.get("type", "").lower() in _NETWORK_TYPES


def _is_external(project: Project, declared: Mapping) -> bool:
    external = declared.get("external")
    if isinstance(external, Scalar):
        return boolean(project.plain(external)) is True
    return external is not None


def _explicit_name(project: Project, key: str, volume: Mapping, is_external: bool) -> str:
    """Return the volume's name in Docker, or "" if it gets the project's name as a prefix."""
    name = project.plain(volume.get("name"))
    if name or not is_external:
        return name
    return project.plain(volume.get("external", "name")) or key


def _long_syntax(project: Project, item: Mapping, logical: str) -> Mount:
    """Parse a volume in the long syntax, a mapping with `type`, `source` and `target`."""
    span = item.entries["target"].origin.span if "target" in item else item.span
    origins = (Origin(item.path, span, logical),)
    kind = project.plain(item.get("type")) or "volume"
    source = project.plain(item.get("source") or item.get("src"))
    target_node = item.get("target") or item.get("destination") or item.get("dst")
    target = literal(Value(project.plain(target_node), origins))
    flag = project.plain(item.get("read_only") or item.get("readonly"))
    point = _MountPoint(target, origins, read_only=boolean(flag) is True)

    if kind == "tmpfs":
        return point.mount("tmpfs")
    if placeholder(source):
        return point.mount("bind" if kind == "bind" else "volume", source)
    if kind == "bind":
        return _bind(project, source, point, item)
    if not source:
        return point.mount("anonymous")
    mount = _named_volume(project, source, point)
    subpath = project.plain(item.get("volume", "subpath"))
    if not subpath or mount.kind == "tmpfs":
        return mount
    directory = mount.source.map(lambda volume: posixpath.normpath(f"{volume}/{subpath}"))
    return replace(mount, source=literal(directory))


def _secret_or_config(project: Project, kind: MountKind, item: Node) -> Iterator[Mount]:
    """Yield the mount of a secret or config, with the file that holds it as the source."""
    if isinstance(item, Scalar):
        name = project.plain(item)
        target = ""
        origin = item.origin
    elif isinstance(item, Mapping):
        name = project.plain(item.get("source"))
        target = project.plain(item.get("target"))
        origin = item.entries["source"].origin if "source" in item else item.origin
    else:
        return
    directory = "/run/secrets/" if kind == "secret" else "/"
    path = target if target.startswith("/") else directory + (target or name)
    source = _content(project, kind, name, origin)
    if kind == "secret" and source.is_known:
        inline = project.inline.get(source.data)
        project.documents.workspace.conceal_at(inline.origin if inline else Origin(source.data))
    yield Mount(kind, source, Value(path, (origin,)), origin, read_only=True)


def _content(project: Project, kind: MountKind, name: str, origin: Origin) -> Value[str]:
    """Return the path of a secret or config; inline content gets a key in `project.inline`."""
    declared = project.section(f"{kind}s").mapping(name)
    file = declared.get("file") if declared else None
    if isinstance(file, Scalar) and not file.is_null:
        return literal(Value(project.path(project.plain(file), file), (origin,)))
    content = declared.get("content") if declared else None
    if isinstance(content, Scalar):
        inline_path = f"{content.path}#{kind}s.{name}"
        project.inline[inline_path] = content
        return Value(inline_path, (content.origin,))
    return unknown(phrase("volume.external", kind=kind, name=name), origin)


class ProjectFiles:
    """The `MountedFiles` implementation for a Compose project."""

    def __init__(self, project: Project) -> None:
        """Serve the files of `project`."""
        self.project = project

    def has(self, source: str) -> bool:
        """Return whether the file exists."""
        return self.project.documents.has(source)

    def lacks(self, source: str) -> bool:
        """Return whether the file is neither present nor ignored."""
        return not (self.has(source) or self.project.documents.workspace.is_ignored(source))

    def _is_on_managed_host(self, source: str) -> bool:
        return _is_absolute(source) and self.project.files[0] in self.project.documents.playbooks

    def text(self, source: str) -> Text | None:
        """Load a file and mark it as used; return None if it is inline or unreadable."""
        if source in self.project.inline or self._is_on_managed_host(source):
            return None
        text = self.project.documents.perhaps(source)
        if text is not None:
            self.project.used.add(text.path)
        return text

    def properties(self, source: str) -> list[Property] | None:
        """Parse a properties file or inline config; return None if it is missing or invalid."""
        if self._is_on_managed_host(source):
            return None
        inline = self.project.inline.get(source)
        text = inline.embedded_text() if inline is not None else self.project.documents.text(source)
        if text is None or not self.project.try_spend_on_file(text):
            return None
        try:
            entries = properties.read(text)
        except InputError as problem:
            notice = Notice("unreadable", text.path, problem.line, problem.reason)
            self.project.documents.notices.append(notice)
            return None
        if inline is None:
            self.project.used.add(text.path)
            return entries
        variables = self.project.scopes[text.path].variables
        return [
            entry._replace(
                value=self.project.interpolate(entry.value, variables, entry.origin).text
            )
            for entry in entries
        ]
