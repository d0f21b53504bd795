"""Parse a service's mounts: volumes, binds, tmpfs, secrets and configs."""

from __future__ import annotations

from collections.abc import Iterator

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
from kafkalint.syntax.placeholders import literal, placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_WINDOWS = regex(r"[A-Za-z]:[\\/]")
_MOUNT_FIELD = regex(r"(?:\$\{[^}]{0,300}+\}|[^:])+")
_NETWORK_TYPES = frozenset({"nfs", "nfs4", "cifs", "smb3", "smbfs", "glusterfs", "ceph", "lustre"})
_LOCAL_DRIVERS = frozenset({"", "local", "local-persist"})
MAX_SHARING = 20
"""The maximum number of services followed through `volumes_from`."""


def read(project: Project, service: Entry) -> tuple[Mount, ...]:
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
            at = mount.target.data or f"?{len(mounts)}"
            if entry is service or at not in mounts:
                mounts[at] = mount
        for item in scalars(node.get("volumes_from")):
            other = project.services.get(project.plain(item).partition(":")[0])
            if other is not None:
                pending.append(other)
    return tuple(mounts.values())


def _direct_mounts(project: Project, service: str, node: Mapping) -> Iterator[Mount]:
    logical = f"services.{service}.volumes"
    listed = node.get("volumes")
    for item in project.first(_items(listed), "volumes", listed or node):
        if isinstance(item, Scalar):
            yield _short(project, project.value(item, logical), item)
        elif isinstance(item, Mapping):
            yield _long(project, item, logical)
    for item in scalars(node.get("tmpfs")):
        value = project.value(item, f"services.{service}.tmpfs")
        target = value.map(lambda text: text.partition(":")[0])
        yield Mount("tmpfs", Value("", value.origins), literal(target), value.origins[0])
    for kind in ("secret", "config"):
        for item in _items(node.get(f"{kind}s")):
            yield from _secret_or_config(project, kind, item)


def _items(node: Node | None) -> list[Node]:
    return node.items if isinstance(node, Sequence) else []


def _short(project: Project, value: Value[str], node: Scalar) -> Mount:
    """Parse a volume in the short syntax, `source:target:mode`."""
    if value.is_unknown:  # a condition of a template decides about it
        return Mount("volume", value, value, value.origins[0])
    parts = _split(value.data.strip())
    modes = set(parts.pop().split(",")) if len(parts) > 2 else set()
    origins = value.origins
    target = literal(Value(parts[-1], origins))
    if len(parts) == 1:
        return Mount("anonymous", Value("", origins), target, origins[0], "ro" in modes)
    return _sourced(project, parts[0], target, origins, node, "ro" in modes)


def _split(text: str) -> list[str]:
    """Split a mount at colons, except those of a Windows drive or an unresolved variable."""
    parts = _MOUNT_FIELD.findall(text) or [""]
    if _WINDOWS.match(text) and len(parts) > 1:
        parts[:2] = [f"{parts[0]}:{parts[1]}"]
    return parts


def _sourced(
    project: Project,
    source: str,
    target: Value[str],
    origins: tuple[Origin, ...],
    node: Node,
    read_only: bool,
) -> Mount:
    """Return a bind mount if `source` is a host path, otherwise a named volume."""
    if source[:1] in ("/", ".", "~") or _WINDOWS.match(source):
        return _bind(project, source, target, origins, node, read_only)
    if placeholder(source):
        kind: MountKind = "bind" if "/" in source else "volume"
        return Mount(kind, literal(Value(source, origins)), target, origins[0], read_only)
    return _volume(project, source, target, origins, read_only)


def _bind(
    project: Project,
    source: str,
    target: Value[str],
    origins: tuple[Origin, ...],
    node: Node,
    read_only: bool,
) -> Mount:
    absolute = source[:1] in ("/", "~") or _WINDOWS.match(source)
    path = source if absolute else project.path(source, node)
    where = literal(Value(path, origins))
    return Mount("bind", where, target, origins[0], read_only)


def _volume(
    project: Project,
    name: str,
    target: Value[str],
    origins: tuple[Origin, ...],
    read_only: bool,
) -> Mount:
    declared = project.section("volumes").mapping(name)
    source = f"{project.name}_{name}" if project.name else name
    if declared is None:
        return Mount(
            *("volume", Value(source, origins), target, origins[0], read_only),
            is_scoped=not project.name,
        )
    options = declared.mapping("driver_opts")
    texts = {e.key.text: project.plain(e.value) for e in options} if options else {}
    kind = options.get("type") if options else None
    named_driver = declared.get("driver")
    driver = project.plain(named_driver) or "local"
    server: Value[str] = absent()
    if isinstance(kind, Scalar) and _is_network(texts):
        server = project.value(kind)
    elif isinstance(named_driver, Scalar):
        server = file_server(project.value(named_driver))
    external = _is_external(project, declared)
    explicit_name = _volume_name(project, declared, external) or (name if external else "")
    source = explicit_name or source
    shared = driver not in _LOCAL_DRIVERS or _is_network(texts)
    device = texts.get("device", "")
    if driver == "local" and "bind" in texts.get("o", "").split(",") and device:
        where = literal(Value(device, origins))
        return Mount("bind", where, target, origins[0], read_only, external, driver, shared)
    if driver == "local" and texts.get("type") == "tmpfs":
        return Mount("tmpfs", Value("", origins), target, origins[0], read_only)
    named = literal(Value(source, origins))
    return Mount(
        *("volume", named, target, origins[0], read_only, external, driver, shared, server),
        file_system=texts.get("type", ""),
        is_scoped=not explicit_name and not project.name,
    )


def _is_network(options: dict[str, str]) -> bool:
    """Return whether a volume's driver options mount a network file system."""
    return options.get("type", "").lower() in _NETWORK_TYPES


def _is_external(project: Project, declared: Mapping) -> bool:
    external = declared.get("external")
    if isinstance(external, Scalar):
        return boolean(project.plain(external)) is True
    return external is not None


def _volume_name(project: Project, declared: Mapping, external: bool) -> str:
    old = declared.mapping("external")
    return project.plain(declared.get("name")) or (
        project.plain(old.get("name")) if external and old else ""
    )


def _long(project: Project, item: Mapping, logical: str) -> Mount:
    """Parse a volume in the long syntax, a mapping with `type`, `source` and `target`."""
    span = item.entries["target"].origin.span if "target" in item else item.span
    origins = (Origin(item.path, span, logical),)
    kind = project.plain(item.get("type")) or "volume"
    source = project.plain(item.get("source") or item.get("src"))
    written = item.get("target") or item.get("destination") or item.get("dst")
    target = literal(Value(project.plain(written), origins))
    flag = project.plain(item.get("read_only") or item.get("readonly"))
    read_only = boolean(flag) is True
    if kind == "tmpfs":
        return Mount("tmpfs", Value("", origins), target, origins[0], read_only)
    if kind == "bind":
        if placeholder(source):
            return Mount("bind", literal(Value(source, origins)), target, origins[0], read_only)
        return _bind(project, source, target, origins, item, read_only)
    if not source:
        return Mount("anonymous", Value("", origins), target, origins[0], read_only)
    if placeholder(source):
        return Mount("volume", literal(Value(source, origins)), target, origins[0], read_only)
    return _volume(project, source, target, origins, read_only)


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
    at = target if target.startswith("/") else directory + (target or name)
    yield Mount(kind, _content(project, kind, name, origin), Value(at, (origin,)), origin, True)


def _content(project: Project, kind: str, name: str, origin: Origin) -> Value[str]:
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

    def text(self, source: str) -> Text | None:
        """Load a file and mark it as used; return None if it is inline or unreadable."""
        if source in self.project.inline:
            return None
        text = self.project.documents.perhaps(source)
        if text is not None:
            self.project.used.add(text.path)
        return text

    def properties(self, source: str) -> list[Property] | None:
        """Parse a properties file or inline config; return None if it is missing or invalid."""
        inline = self.project.inline.get(source)
        text = inline.embedded_text() if inline is not None else self.project.documents.text(source)
        if text is None or not self.project.try_spend_on_file(text):
            return None
        try:
            entries = properties.read(text)
        except InputError as problem:
            notice = Notice("unreadable", text.path, problem.line, problem.text)
            self.project.documents.notices.append(notice)
            return None
        if inline is None:
            self.project.used.add(text.path)
            return entries
        variables = self.project.scopes[text.path].variables
        fill = self.project.interpolate
        return [
            entry._replace(value=fill(entry.value, variables, entry.origin).text)
            for entry in entries
        ]
