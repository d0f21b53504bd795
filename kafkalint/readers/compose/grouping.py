"""Group Compose files that run together: base files, overrides, overlays and connected stacks."""

import posixpath
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import PIPED, Span
from kafkalint.interpreters.containers.files import join
from kafkalint.readers.compose import is_named_compose, may_run_kafka
from kafkalint.readers.compose.documents import Documents
from kafkalint.readers.compose.interpolation import VariableValue, interpolate
from kafkalint.readers.compose.references import RESOURCE_SECTIONS, references
from kafkalint.readers.compose.trees import dependencies, scalars
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax import dotenv
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Scalar, text_of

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

type Layers = list[tuple[str, Mapping]]

# Ports of four or five digits cover those usual for Kafka, and exclude tags such as postgres:16.
_HOST = regex(r"(?<![\w.-])([A-Za-z][\w.-]{0,80}):(?:\d{4,5}(?!\d)|\$)")


class Stack(NamedTuple):
    """Compose files that run together.

    Attributes:
        layers: The paths and documents, base first.
        overlay: The last file, if it is one of the variants of its base.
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
    """Group files into stacks, in the order of `files`.

    Only the base of an overlay appears in several stacks. An overlay that the user did not select
    is omitted: it may never be combined with the base.
    """
    roots = _parse_candidates(files, documents)
    covered_paths = _imported_files(roots)
    result: list[Stack] = []
    for stack in _listed_stacks(roots, documents):
        paths = {path for path, _ in stack.layers}
        if not covered_paths.issuperset(roots.keys() & paths):
            result.append(stack)
            covered_paths.update(paths)
    covered_paths.update(_override_of(path, documents) for path in roots)

    remaining = {path: root for path, root in roots.items() if path not in covered_paths}
    context_paths = {file.path for file in files if not file.named}
    completed = list(_completed_stacks(remaining, files, documents))
    for stack in completed:
        for path, _ in stack.layers:
            remaining.pop(path, None)
    result += completed
    result += _conventional_stacks(remaining, context_paths, documents)
    result = _with_named_files_merged(result, documents)

    order = {path: number for number, path in enumerate(roots)}
    return sorted(result, key=lambda stack: order.get(stack.overlay or stack.layers[0][0], 0))


def _parse_candidates(files: Iterable[SourceFile], documents: Documents) -> dict[str, Mapping]:
    roots = {}
    for file in files:
        if may_run_kafka(file.text) and (root := documents.add(file.text)):
            roots[file.path] = root
    return roots


def _completed_stacks(
    roots: dict[str, Mapping], files: Sequence[SourceFile], documents: Documents
) -> Iterator[Stack]:
    """Yield each base that Docker rejects on its own, with each overlay that completes it."""
    named = {file.path: file for file in files if file.named}
    for path, root in roots.items():
        if _incomplete_services(root) or not _undeclared([(path, root)]):
            continue
        base = _with_override(path, root, documents)
        missing = _undeclared(base)
        if not missing:
            continue
        for sibling in sorted(named.keys() & documents.beside(path)):
            overlay = documents.add(named[sibling].text)
            if overlay is None or missing & _undeclared([*base, (sibling, overlay)]):
                continue
            if _base_of(sibling, overlay, documents) == (path, root):
                yield Stack([*base, (sibling, overlay)], overlay=sibling)


def _undeclared(layers: Layers) -> set[tuple[str, str]]:
    """Return the section and name of everything that services use and no layer declares."""
    used: set[tuple[str, str]] = set()
    declared: set[tuple[str, str]] = set()
    for _, root in layers:
        if "include" in root:
            return set()
        for section in ("services", *RESOURCE_SECTIONS):
            declared.update((section, entry.key.text) for entry in root.mapping(section) or ())
        for service in _services(root):
            used.update((item.section, item.name) for item in references(service.value, text_of))
    return used - declared


def _with_named_files_merged(found: list[Stack], documents: Documents) -> list[Stack]:
    """Merge the files that the user names, if Docker accepts them together but not as `found`."""
    named_files = documents.workspace.named_files & documents.sources.keys()
    selected = [stack for stack in found if stack.layers[0][0] in named_files]
    if not any(_undeclared(stack.layers) for stack in selected):
        return found
    layers = _named_layers(documents)
    if not layers or _undeclared(layers):
        return found
    if not documents.workspace.declared.paths and _may_be_separate(selected, layers):
        return found
    return [Stack(layers), *(stack for stack in found if stack not in selected)]


def _may_be_separate(selected: Sequence[Stack], layers: Layers) -> bool:
    """Return whether stacks are in several directories, or are alternatives for one service."""
    directories = {posixpath.dirname(stack.layers[0][0]) for stack in selected}
    images: Counter[str] = Counter()
    for _, root in layers:
        images.update(entry.key.text for entry in _services(root) if entry.value.get("image"))
    return len(directories) > 1 or any(count > 1 for count in images.values())


def _named_layers(documents: Documents) -> Layers:
    """Return the named Compose files in their declared order, or else with overlays last."""
    workspace = documents.workspace
    roots: dict[str, Mapping] = {}
    for path in workspace.declared.paths or sorted(workspace.named_files):
        is_candidate = path in workspace.named_files and is_named_compose(path)
        root = documents.load(path) if is_candidate else None
        if root is not None and path in documents.sources:
            roots.update(_with_override(path, root, documents))
    if workspace.declared.paths:
        return list(roots.items())
    return sorted(roots.items(), key=lambda layer: bool(_incomplete_services(layer[1])))


def _conventional_stacks(
    roots: dict[str, Mapping], context_paths: set[str], documents: Documents
) -> list[Stack]:
    """Put each overlay on its base, and join the standalone files that connect to each other."""
    overlay_stacks: list[Stack] = []
    standalone: list[Layers] = []
    for path, root in roots.items():
        base = _base_of(path, root, documents)
        if base is None:
            standalone.append(_with_override(path, root, documents))
        elif path not in context_paths:
            layers = [*_with_override(*base, documents), (path, root)]
            touched = frozenset(_services(root).entries)
            overlay_stacks.append(Stack(layers, overlay=path, touched=touched))

    connected = _join_neighbours(standalone, documents)
    return overlay_stacks + [Stack(layers, own_directories=True) for layers in connected]


def command_options(stack: Stack, documents: Documents) -> dict[str, tuple[str, ...]]:
    """Return the options of `docker compose` that start each file from the working directory."""
    paths = [path for path, _ in stack.layers]
    if stack.env_file == ".env" or paths[0].startswith(PIPED) or paths[0] in documents.workflows:
        return dict.fromkeys(paths, ())
    if any(map(documents.is_template, paths)):
        return dict.fromkeys(paths, _file_options(["FILE"]))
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
        is_chosen_by_default = path in _DEFAULT and _is_default(path, documents)
        options |= dict.fromkeys(files, () if is_chosen_by_default else _file_options(files))
    return options


def _file_options(paths: Iterable[str]) -> tuple[str, ...]:
    return tuple(word for path in paths for word in ("-f", path))


def _is_default(path: str, documents: Documents) -> bool:
    """Return whether Compose chooses the file when it runs in that directory."""
    name = posixpath.basename(path)
    if name not in _DEFAULT:
        return False
    sibling_names = {posixpath.basename(other) for other in documents.beside(path)}
    return sibling_names.isdisjoint(_DEFAULT[: _DEFAULT.index(name)])


def _with_override(path: str, root: Mapping, documents: Documents) -> Layers:
    layers = [(path, root)]
    override_path = _override_of(path, documents)
    if override_path and (override := documents.load(override_path)):
        layers.append((override_path, override))
    return layers


def override_error(stack: Stack, documents: Documents) -> SyntaxProblem | None:
    """Return the syntax error of an override file, with which Compose rejects the project."""
    if stack.env_file:
        return None
    errors = (documents.errors.get(_override_of(path, documents)) for path, _ in stack.layers)
    return next(filter(None, errors), None)


def _override_of(path: str, documents: Documents) -> str:
    """Return the override file that `docker compose up` applies to `path` by default, or ""."""
    if not _is_default(path, documents):
        return ""
    directory = posixpath.dirname(path)
    sibling_names = {posixpath.basename(other) for other in documents.beside(path)}
    override = next((name for name in _OVERRIDE if name in sibling_names), "")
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
    incomplete: set[str] = set()
    for entry in services:
        node = entry.value
        if not isinstance(node, Mapping) or not any(key in node for key in _STARTED_BY):
            incomplete.add(entry.key.text)
            continue
        incomplete.update(name for name in dependencies(node) if name not in services)
    return frozenset(incomplete)


def _base_of(path: str, root: Mapping, documents: Documents) -> tuple[str, Mapping] | None:
    """Return the sibling that completes an overlay; None if it is complete or lacks a clear one."""
    needed_services = _incomplete_services(root)
    if not needed_services:
        return None

    candidates: dict[str, Mapping] = {}
    for sibling in documents.beside(path):
        if sibling == path or posixpath.basename(sibling) in _OVERRIDE:
            continue
        text = documents.perhaps(sibling)
        if text is None or not all(name in text.content for name in needed_services):
            continue
        candidate = documents.add(text)
        if candidate is None or not needed_services <= _services(candidate).entries.keys():
            continue
        if not _incomplete_services(candidate):
            candidates[sibling] = candidate
    best = _choose_base(path, list(candidates))
    return (best, candidates[best]) if best else None


def _choose_base(overlay: str, candidates: Sequence[str]) -> str:
    """Choose a base: the default file, one whose name the overlay extends, or the only one.

    The real `-f` options are not in the files. By convention, kafka.prod.yml extends kafka.yml.
    """
    defaults = [path for path in candidates if posixpath.basename(path) in _DEFAULT]
    if defaults:
        return min(defaults, key=lambda path: _DEFAULT.index(posixpath.basename(path)))
    overlay_words = _name_words(overlay)
    extended_by_name = [path for path in candidates if _name_words(path) <= overlay_words]
    for group in (extended_by_name, candidates):
        if len(group) == 1:
            return group[0]
    return ""


def _name_words(path: str) -> set[str]:
    return set(_WORD.findall(posixpath.basename(path).lower()))


def _imported_files(roots: dict[str, Mapping]) -> set[str]:
    """Return the files that others include or that only hold services to extend."""
    return _included(roots) | _templates(roots)


def _included(roots: dict[str, Mapping]) -> set[str]:
    """Return the files that others include, except two files that include each other."""
    includers: dict[str, str] = {}
    for path, root in roots.items():
        directory = posixpath.dirname(path)
        for item in root.sequence("include") or ():
            paths = item.get("path") if isinstance(item, Mapping) else item
            for name in scalars(paths):
                includers[join(directory, name.text)] = path
    return {path for path, includer in includers.items() if includers.get(includer) != path}


def _templates(roots: dict[str, Mapping]) -> set[str]:
    """Return non-default files whose services are all extended from a file that is run."""
    extended_services: dict[str, set[str]] = {}
    extended_files: dict[str, set[str]] = {}
    for path, root in roots.items():
        for entry in _services(root):
            file, service = _extended(entry)
            if file:
                target = join(posixpath.dirname(path), file)
                extended_services.setdefault(target, set()).add(service)
                extended_files.setdefault(path, set()).add(target)
    candidates = {
        path
        for path, names in extended_services.items()
        if path in roots
        and posixpath.basename(path) not in _DEFAULT
        and _services(roots[path]).entries.keys() <= names
    }
    reached: set[str] = set()
    pending = [path for path in roots if path not in candidates]
    while pending:
        newly_reached = extended_files.get(pending.pop(), set()) - reached
        reached |= newly_reached
        pending.extend(newly_reached)
    return candidates & reached


def distant_extenders(stacks: Iterable[Stack]) -> dict[tuple[str, str], str]:
    """Return a file in another directory that extends each service, by its file and name."""
    extenders = {}
    for path, root in (layer for stack in stacks for layer in stack.layers):
        directory = posixpath.dirname(path)
        for file, service in map(_extended, _services(root)):
            target = join(directory, file)
            if file and posixpath.dirname(target) != directory:
                extenders[target, service] = path
    return extenders


def extended_files(stacks: Iterable[Stack]) -> set[str]:
    """Return the files with a service that another file extends."""
    files = set()
    for path, root in (layer for stack in stacks for layer in stack.layers):
        targets = (file for file, _ in map(_extended, _services(root)) if file)
        files |= {join(posixpath.dirname(path), file) for file in targets} - {path}
    return files


def _extended(entry: MappingEntry) -> tuple[str, str]:
    """Return the file and service in `extends`, or empty strings unless it has both."""
    file = entry.value.scalar("extends", "file")
    service = entry.value.scalar("extends", "service")
    if file and service:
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
    except InputError, BudgetExceeded:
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
    """A standalone project that others may connect to.

    Attributes:
        services: The names of its services.
        host_names: Its service names, container names and host names.
        networks: Its directory, which stands for the default network, and its external networks.
    """

    layers: Layers
    services: set[str]
    host_names: set[str]
    networks: set[str]


def _join_neighbours(projects: Sequence[Layers], documents: Documents) -> list[Layers]:
    """Merge each project with those that uniquely provide a host that it connects to.

    Files that define the same service name are alternatives and stay separate.
    """
    neighbours = [_neighbour(layers) for layers in projects]
    # A group is identified by the index of its first project.
    group_of = list(range(len(neighbours)))
    group_services = [set(neighbour.services) for neighbour in neighbours]
    for client, provider in _connections(neighbours, documents):
        kept, absorbed = sorted((group_of[client], group_of[provider]))
        if kept == absorbed or group_services[kept] & group_services[absorbed]:
            continue
        group_services[kept] |= group_services[absorbed]
        for index, group in enumerate(group_of):
            if group == absorbed:
                group_of[index] = kept

    layers_by_group: dict[int, Layers] = {}
    for group, layers in zip(group_of, projects, strict=True):
        layers_by_group.setdefault(group, []).extend(layers)
    return list(layers_by_group.values())


def _connections(projects: Sequence[_Neighbour], documents: Documents) -> Iterator[tuple[int, int]]:
    """Yield the indexes of a project and of the only reachable provider of a host that it uses.

    Files in one directory share a project and its default network. Other files can share an
    external network.
    """
    providers: dict[str, list[int]] = {}
    projects_per_network: Counter[str] = Counter()
    for index, project in enumerate(projects):
        projects_per_network.update(project.networks)
        for name in project.host_names:
            providers.setdefault(name, []).append(index)

    for index, project in enumerate(projects):
        if all(projects_per_network[network] == 1 for network in project.networks):
            continue
        for host in sorted(_used_hosts(project.layers, documents) - project.host_names):
            reachable = [
                provider
                for provider in providers.get(host, ())
                if projects[provider].networks & project.networks
            ]
            if len(reachable) == 1:
                yield index, reachable[0]


def _used_hosts(layers: Layers, documents: Documents) -> set[str]:
    hosts: set[str] = set()
    for path, _ in layers:
        if text := documents.perhaps(path):
            hosts.update(_HOST.findall(text.code))
    return hosts


def _neighbour(layers: Layers) -> _Neighbour:
    services: set[str] = set()
    other_names: set[str] = set()
    networks = {posixpath.dirname(layers[0][0])}
    for _, root in layers:
        networks.update(f"network {name}" for name in _external_networks(root))
        for entry in root.mapping("services") or ():
            services.add(entry.key.text)
            if isinstance(entry.value, Mapping):
                other_names.update(_other_names(entry.value))
    return _Neighbour(layers, services, services | other_names, networks)


def _external_networks(root: Mapping) -> Iterator[str]:
    for entry in root.mapping("networks") or ():
        network = entry.value
        if network.get("external") is not None:
            name = network.get("external", "name") or network.get("name")
            yield name.text if isinstance(name, Scalar) else entry.key.text


def _other_names(service: Mapping) -> Iterator[str]:
    for key in ("container_name", "hostname"):
        yield from (item.text for item in scalars(service.get(key)))
