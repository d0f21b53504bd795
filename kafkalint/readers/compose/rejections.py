"""Errors for which Docker rejects a whole project, so that none of its services starts.

Such a project may be a fragment that another file completes. An error is therefore no finding,
but a caveat for every requirement. Only certain errors count.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.model import Cluster, Container
from kafkalint.model.inputs import Caveat
from kafkalint.readers.compose.project import Project
from kafkalint.readers.compose.references import RESOURCE_SECTIONS, references
from kafkalint.readers.compose.trees import scalars
from kafkalint.syntax import tree_node
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar


class Rejection(NamedTuple):
    """An error in a project. `is_undefined` means that a further file can resolve it."""

    node: Node
    problem: Reason
    is_undefined: bool = False

    @property
    def caveat(self) -> Caveat:
        """The caveat that makes the met requirements unknown, and the audit incomplete."""
        origin = self.node.origin
        return Caveat(
            "Compose",
            origin,
            kind="rejected",
            cause=phrase("compose.rejected-at", path=origin.path, line=origin.line),
            advice=self._advice,
            error=phrase("compose.rejected", problem=self.problem),
        )

    @property
    def _advice(self) -> Reason:
        if self.is_undefined:
            return phrase("advice.define-in-project")
        return phrase("advice.repair-file", path=self.node.path)


def first_rejection(project: Project, cluster: Cluster) -> Rejection | None:
    """Return the first error that keeps Docker from starting the nodes of a cluster, or None."""
    if project.is_cut_short or project.files[0] not in project.documents.sources:
        return None
    containers = [node.container for node in cluster.nodes if node.container]
    for rejection in _rejections(project, _started_services(project, containers)):
        options = project.options_of(rejection.node.path)
        # Other options start a separate project, which only connects to the cluster.
        if any(container.compose_options == options for container in containers):
            return rejection
    return None


def _rejections(project: Project, services: Sequence[MappingEntry]) -> Iterator[Rejection]:
    # `docker stack deploy` has another loader, which ignores several options.
    if not project.is_swarm:
        yield from _duplicate_keys(project)
        yield from _repeated_container_names(project, services)
    yield from _malformed_sections(project)
    for service in services:
        for rejection in _malformed_networks(project, service):
            yield _with_profile(rejection, project, service)
        for rejection in _undefined_references(project, service):
            yield _with_profile(rejection, project, service)


def _with_profile(rejection: Rejection, project: Project, service: MappingEntry) -> Rejection:
    """Add the profile without which Compose does not check a service."""
    profiles = needed_profiles(project, service)
    if not profiles:
        return rejection
    problem = phrase("compose.with-profile", problem=rejection.problem, profile=min(profiles))
    return rejection._replace(problem=problem)


def _started_services(project: Project, containers: Sequence[Container]) -> list[MappingEntry]:
    """Return the services that are enabled whenever one of the containers is."""
    profile_sets = {frozenset(container.profiles) for container in containers if container.profiles}
    started = []
    for service in project.services.values():
        profiles = needed_profiles(project, service)
        if not profiles or any(map(profiles.issuperset, profile_sets)):
            started.append(service)
    return started


def needed_profiles(project: Project, service: MappingEntry) -> frozenset[str]:
    """Return the profiles of which a service needs one; none if `.env` enables it."""
    variable = project.scopes[project.files[0]].variables.get("COMPOSE_PROFILES")
    listed = variable.text if variable and not variable.is_doubtful else ""
    active = [name.strip() for name in listed.split(",")]
    profiles = frozenset(map(project.plain, scalars(service.value.get("profiles"))))
    is_off = profiles.isdisjoint(active) and "*" not in active
    return profiles if is_off else frozenset()


def _duplicate_keys(project: Project) -> Iterator[Rejection]:
    for path in project.files:
        for root in project.documents.sources.get(path, ()):
            for node in root.all():
                if isinstance(node, Mapping) and node.duplicates:
                    key = node.duplicates[0].key
                    yield Rejection(key, phrase("compose.duplicate-key", key=key.text))


def _repeated_container_names(
    project: Project, services: Sequence[MappingEntry]
) -> Iterator[Rejection]:
    """Yield the repeated names, except in alternatives: other profiles or separate projects."""
    owners: dict[tuple[object, ...], str] = {}
    for service in services:
        node = service.value.get("container_name")
        name = project.plain(node)
        if node is None or not name or placeholder(name):
            continue
        scope = (needed_profiles(project, service), project.options_of(service.key.path))
        owner = owners.setdefault((name, *scope), service.key.text)
        if owner != service.key.text:
            problem = phrase(
                "compose.repeated-container-name", first=owner, second=service.key.text, name=name
            )
            yield _with_profile(Rejection(node, problem), project, service)


def _malformed_sections(project: Project) -> Iterator[Rejection]:
    for section in RESOURCE_SECTIONS:
        entry = project.root.entry(section)
        if entry is None or _is_placeholder(entry.value):
            continue
        if isinstance(entry.value, Mapping):
            yield from _malformed_options(entry.value, section)
        else:
            yield Rejection(entry.key, phrase("compose.not-a-mapping", key=section))


def _malformed_networks(project: Project, service: MappingEntry) -> Iterator[Rejection]:
    entry = service.value.entry("networks")
    if entry is None or _is_placeholder(entry.value):
        return
    key = f"services.{service.key.text}.networks"
    networks = entry.value
    if isinstance(networks, Mapping):
        yield from _malformed_options(networks, key)
    elif not isinstance(networks, tree_node.Sequence) or not _has_only_scalars(networks):
        yield Rejection(entry.key, phrase("compose.not-names", key=key))
        return

    mode = project.plain(service.value.get("network_mode"))
    if mode and not placeholder(mode) and any(networks) and not project.is_swarm:
        yield Rejection(entry.key, phrase("compose.mode-and-networks", name=service.key.text))


def _has_only_scalars(items: tree_node.Sequence) -> bool:
    return all(isinstance(item, Scalar) for item in items)


def _malformed_options(resources: Mapping, parent_key: str) -> Iterator[Rejection]:
    """Yield the resources whose options are neither a mapping nor null."""
    for entry in resources:
        options = entry.value
        is_null = isinstance(options, Scalar) and options.is_null
        if not (is_null or isinstance(options, Mapping) or _is_placeholder(options)):
            key = f"{parent_key}.{entry.key.text}"
            yield Rejection(entry.key, phrase("compose.not-a-mapping", key=key))


def _is_placeholder(node: Node) -> bool:
    """Return whether a template may replace a scalar with a collection."""
    return isinstance(node, Scalar) and placeholder(node.text) is not None


def _undefined_references(project: Project, service: MappingEntry) -> Iterator[Rejection]:
    if project.incomplete_reason:
        return
    for reference in references(service.value, project.plain):
        is_ignored = reference.section == "services" and project.is_swarm
        if is_ignored or _may_define(project.root.get(reference.section), reference.name):
            continue
        problem = phrase(
            "compose.undefined",
            service=service.key.text,
            name=reference.name,
            section=reference.section,
        )
        yield Rejection(reference.node, problem, is_undefined=True)


def _may_define(section: Node | None, name: str) -> bool:
    if isinstance(section, Mapping):
        return name in section or any(map(placeholder, section.entries))
    return section is not None and _is_placeholder(section)
