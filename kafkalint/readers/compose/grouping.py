"""Group Compose files that run together: base files, overrides, overlays and connected stacks."""

from __future__ import annotations

import posixpath
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import PIPED, Span
from kafkalint.readers.compose import may_run_kafka
from kafkalint.readers.compose.documents import Documents
from kafkalint.readers.compose.interpolation import VariableValue, interpolate
from kafkalint.readers.compose.trees import dependencies, scalars
from kafkalint.readers.containers.files import join
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax import dotenv
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Scalar

_DEFAULT = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")
_OVERRIDE = (
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
)
_STARTED_BY = ("image", "build", "extends", "provider")
_CONTENT = regex(r"(?m)^[ \t]*(?!---)[^#\s]")
_WORD = regex(r"[a-z0-9]+")

Layers = list[tuple[str, Mapping]]

# Ports of four or five digits cover those usual for Kafka, and exclude tags such as postgres:16.
_HOST = regex(r"(?<![\w.-])([A-Za-z][\w.-]{0,80}):(?:\d{4,5}(?!\d)|\$)")


class Stack(NamedTuple):
    """Compose files that run together.

    Attributes:
        layers: The paths and documents, base first.
        overlay: The last file, if its base is also audited separately.
        touched: The services that the overlay changes, or None to audit all services.
        own_directories: Whether paths are relative to each file, as for separately started files
            that connect to each other.
        env_file: The `.env` whose COMPOSE_FILE lists the files, or "".
        is_incomplete: Whether a listed file could not be loaded.
    """

    layers: list[tuple[str, Mapping]]
    overlay: str = ""
    touched: frozenset[str] | None = None
    own_directories: bool = False
    env_file: str = ""
    is_incomplete: bool = False


def stacks(files: Sequence[SourceFile], documents: Documents) -> list[Stack]:
    """Group files into stacks; only the base of an overlay appears in several.

    An overlay that the user did not select is omitted: it may never be combined with the base.
    """
    beside = {file.path for file in files if not file.named}
    roots = {
        file.path: root
        for file in files
        if may_run_kafka(file.text) and (root := documents.add(file.text)) is not None
    }
    result: list[Stack] = []
    alone: list[Layers] = []
    imported = _imported_files(roots)
    for stack in _listed_stacks(roots, documents):
        paths = {path for path, _ in stack.layers}
        if not imported.issuperset(roots.keys() & paths):
            result.append(stack)
            imported.update(paths)
    overrides = {override for path in roots if (override := _override_of(path, documents))}
    for path, root in roots.items():
        if path in overrides or path in imported:
            continue
        wanted = _incomplete_services(root)
        base = _base(path, wanted, documents) if wanted else None
        if base is not None and path in beside:
            continue
        if base is not None:
            touched = frozenset(_services(root).entries)
            result.append(Stack([*_with_override(*base, documents), (path, root)], path, touched))
        else:
            alone.append(_with_override(path, root, documents))
    result += (Stack(layers, own_directories=True) for layers in _join_neighbours(alone, documents))
    order = {path: number for number, path in enumerate(roots)}
    return sorted(result, key=lambda stack: order.get(stack.overlay or stack.layers[0][0], 0))


def command_options(stack: Stack, documents: Documents) -> dict[str, tuple[str, ...]]:
    """Return the options of `docker compose` that start each file from the working directory."""
    paths = [path for path, _ in stack.layers]
    if stack.env_file == ".env" or paths[0].startswith(PIPED) or paths[0] in documents.workflows:
        return dict.fromkeys(paths, ())
    if not stack.own_directories:
        env_file = ("--env-file", stack.env_file) if stack.env_file else ()
        return dict.fromkeys(paths, (*env_file, *_file_options(paths)))
    options: dict[str, tuple[str, ...]] = {}
    for path in paths:
        if path in options:
            continue
        # With -f, Compose no longer adds the override file by itself.
        override = _override_of(path, documents)
        files = [path, override] if override else [path]
        is_found = path in _DEFAULT and _is_default(path, documents)
        options |= dict.fromkeys(files, () if is_found else _file_options(files))
    return options


def _file_options(paths: Iterable[str]) -> tuple[str, ...]:
    return tuple(word for path in paths for word in ("-f", path))


def _is_default(path: str, documents: Documents) -> bool:
    """Return whether Compose chooses the file when it runs in that directory."""
    name = posixpath.basename(path)
    if name not in _DEFAULT:
        return False
    beside = {posixpath.basename(other) for other in documents.beside(path)}
    return beside.isdisjoint(_DEFAULT[: _DEFAULT.index(name)])


def _with_override(path: str, root: Mapping, documents: Documents) -> list[tuple[str, Mapping]]:
    override = _override_of(path, documents)
    over = documents.load(override) if override else None
    return [(path, root), (override, over)] if over is not None and override else [(path, root)]


def _override_of(path: str, documents: Documents) -> str:
    """Return the override file that `docker compose up` applies to `path` by default, or ""."""
    if not _is_default(path, documents):
        return ""
    directory = posixpath.dirname(path)
    beside = {posixpath.basename(other) for other in documents.beside(path)}
    override = next((n for n in _OVERRIDE if n in beside), "")
    return join(directory, override) if override else ""


def _services(root: Mapping) -> Mapping:
    return root.mapping("services") or Mapping(root.path, root.span)


def _incomplete_services(root: Mapping) -> frozenset[str]:
    """Return the services that lack an image or are undefined dependencies.

    Compose rejects such a file on its own, so it must be an overlay, unless it uses `include`.
    """
    if "include" in root:
        return frozenset()
    services = _services(root)
    wanted: set[str] = set()
    for entry in services:
        node = entry.value
        if not isinstance(node, Mapping) or not any(key in node for key in _STARTED_BY):
            wanted.add(entry.key.text)
            continue
        wanted.update(name for name in dependencies(node) if name not in services)
    return frozenset(wanted)


def _base(path: str, wanted: frozenset[str], documents: Documents) -> tuple[str, Mapping] | None:
    """Return the sibling file that defines the `wanted` services, or None if not unique."""
    candidates: dict[str, Mapping] = {}
    for other in documents.beside(path):
        if other == path or posixpath.basename(other) in _OVERRIDE:
            continue
        text = documents.perhaps(other)
        if text is None or not all(name in text.content for name in wanted):
            continue
        root = documents.add(text)
        if (
            root is not None
            and wanted <= _services(root).entries.keys()
            and not _incomplete_services(root)
        ):
            candidates[other] = root
    best = _closest(path, candidates)
    return (best, candidates[best]) if best else None


def _closest(path: str, candidates: Iterable[str]) -> str:
    """Choose a base: the default file, one whose name the overlay extends, or the only one.

    The real `-f` options are not in the files. By convention, kafka.prod.yml extends kafka.yml.
    """
    listed = list(candidates)
    defaults = [other for other in listed if posixpath.basename(other) in _DEFAULT]
    if defaults:
        return min(defaults, key=lambda other: _DEFAULT.index(posixpath.basename(other)))
    words = set(_WORD.findall(posixpath.basename(path).lower()))
    named = [
        other for other in listed if set(_WORD.findall(posixpath.basename(other).lower())) <= words
    ]
    for group in (named, listed):
        if len(group) == 1:
            return group[0]
    return ""


def _imported_files(roots: dict[str, Mapping]) -> set[str]:
    """Return the files that others include or that only hold services to extend."""
    return _included(roots) | _templates(roots)


def _included(roots: dict[str, Mapping]) -> set[str]:
    included: dict[str, str] = {}
    for path, root in roots.items():
        directory = posixpath.dirname(path)
        for item in root.sequence("include") or ():
            paths = item.get("path") if isinstance(item, Mapping) else item
            included.update({join(directory, name.text): path for name in scalars(paths)})
    return {path for path, by in included.items() if included.get(by) != path}


def _templates(roots: dict[str, Mapping]) -> set[str]:
    """Return non-default files whose services are all extended from a file that is run."""
    extended: dict[str, set[str]] = {}
    used: dict[str, set[str]] = {}
    for path, root in roots.items():
        for entry in _services(root):
            file, service = _extended(entry)
            if file:
                target = join(posixpath.dirname(path), file)
                extended.setdefault(target, set()).add(service)
                used.setdefault(path, set()).add(target)
    candidates = {
        path
        for path, names in extended.items()
        if path in roots
        and posixpath.basename(path) not in _DEFAULT
        and _services(roots[path]).entries.keys() <= names
    }
    reached: set[str] = set()
    pending = [path for path in roots if path not in candidates]
    while pending:
        new = used.get(pending.pop(), set()) - reached
        reached |= new
        pending.extend(new)
    return candidates & reached


def _extended(entry: Entry) -> tuple[str, str]:
    extends = entry.value.mapping("extends") if isinstance(entry.value, Mapping) else None
    file = extends.get("file") if extends else None
    service = extends.get("service") if extends else None
    if isinstance(file, Scalar) and isinstance(service, Scalar):
        return file.text, service.text
    return "", ""


def _listed_stacks(paths: Iterable[str], documents: Documents) -> Iterator[Stack]:
    """Yield the project that COMPOSE_FILE defines in each `.env` in or above `paths`."""
    directories = {directory for path in paths for directory in _parent_directories(path)}
    for directory in sorted(directories):
        path = join(directory, ".env")
        text = documents.perhaps(path) if documents.has(path) else None
        if text is None or "COMPOSE_FILE" not in text.content:
            continue
        listed = tuple(join(directory, name) for name in _compose_files(text))
        roots = {file: _listed_root(file, documents) for file in listed}
        layers = [(file, root) for file, root in roots.items() if root is not None]
        if layers:
            yield Stack(layers, env_file=path, is_incomplete=len(layers) < len(roots))


def _compose_files(env_file: Text) -> list[str]:
    """Return the entries of COMPOSE_FILE, which may refer to earlier lines and to itself."""
    variables = {"PWD": VariableValue(".")}
    budget = Budget()
    try:
        for entry in dotenv.read(env_file):
            if entry.quote == "'":
                variables[entry.key] = VariableValue(entry.value)
            elif entry.is_set:
                variables[entry.key] = interpolate(entry.value, variables, budget)
    except (InputError, BudgetExceeded):
        return []
    texts = {name: value.text for name, value in variables.items()}
    listed = texts.get("COMPOSE_FILE", "").split(texts.get("COMPOSE_PATH_SEPARATOR") or ":")
    return [name.strip() for name in listed if name.strip()]


def _listed_root(path: str, documents: Documents) -> Mapping | None:
    text = documents.perhaps(path)
    if text is not None and not _CONTENT.search(text.content):
        return Mapping(path, Span(1, 1, 1, 1))
    return documents.load(path)


def _parent_directories(path: str) -> Iterator[str]:
    while path not in ("..", local_paths.parent(path)):
        path = local_paths.parent(path)
        yield path


class _Neighbour(NamedTuple):
    """A project's services and their host names.

    `networks` holds its directory and its external networks.
    """

    services: set[str]
    names: set[str]
    networks: set[str]


def _join_neighbours(projects: Sequence[Layers], documents: Documents) -> list[Layers]:
    """Merge each project with those that uniquely provide a host that it connects to.

    Files in one directory share a project and its default network. Other files can share an
    external network.

    Files that define the same service name are alternatives and stay separate.
    """
    seen = [_neighbour(layers) for layers in projects]
    providers: dict[str, list[int]] = {}
    for index, project in enumerate(seen):
        for name in project.names:
            providers.setdefault(name, []).append(index)
    users = Counter(network for project in seen for network in project.networks)
    first = list(range(len(seen)))  # The index of the first project in each project's group.
    for index, project in enumerate(seen):
        if all(users[network] == 1 for network in project.networks):
            continue
        texts = [text for path, _ in projects[index] if (text := documents.perhaps(path))]
        hosts = {host for text in texts for host in _HOST.findall(text.content)}
        for host in sorted(hosts - project.names):
            others = [n for n in providers.get(host, ()) if seen[n].networks & project.networks]
            if len(others) != 1:
                continue
            lower, higher = sorted((first[index], first[others[0]]))
            if lower != higher and not seen[lower].services & seen[higher].services:
                seen[lower].services.update(seen[higher].services)
                first = [lower if number == higher else number for number in first]
    groups: dict[int, Layers] = {}
    for number, layers in zip(first, projects, strict=True):
        groups.setdefault(number, []).extend(layers)
    return list(groups.values())


def _neighbour(layers: Layers) -> _Neighbour:
    project = _Neighbour(set(), set(), {posixpath.dirname(layers[0][0])})
    for _, root in layers:
        project.networks.update(f"network {name}" for name in _external_networks(root))
        for entry in root.mapping("services") or ():
            project.services.add(entry.key.text)
            project.names.add(entry.key.text)
            if isinstance(entry.value, Mapping):
                project.names.update(_other_names(entry.value))
    return project


def _external_networks(root: Mapping) -> Iterator[str]:
    for entry in root.mapping("networks") or ():
        network = entry.value
        external = network.get("external") if isinstance(network, Mapping) else None
        if isinstance(network, Mapping) and external is not None:
            inside = external.get("name") if isinstance(external, Mapping) else None
            name = inside or network.get("name")
            yield name.text if isinstance(name, Scalar) else entry.key.text


def _other_names(service: Mapping) -> Iterator[str]:
    for key in ("container_name", "hostname"):
        yield from (item.text for item in scalars(service.get(key)))
