"""Compose files that are started by themselves but reach one another's services.

Files of one folder are one project to Compose, with one default network; others share a network
that is declared as external.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.readers.containers.compose.projects.documents import Documents
from kafkalint.readers.containers.compose.projects.merge import scalars
from kafkalint.syntax.tree_node import Mapping, Scalar

Layers = list[tuple[str, Mapping]]

_HOST = regex(r"(?<![\w.-])([A-Za-z][\w.-]{0,80}):(?:\d{4,5}(?!\d)|\$)")


class _Project(NamedTuple):
    """What others see of a project, and the `hosts` that it connects to.

    `places` are its folder and its external networks.
    """

    services: set[str]
    names: set[str]
    hosts: set[str]
    places: set[str]


def join(projects: Sequence[Layers], documents: Documents) -> list[Layers]:
    """The projects, each with those that it, and no other one, connects to.

    Files with a service of the same name are alternatives, and stay apart.
    """
    seen = [_read(layers, documents) for layers in projects]
    providers: dict[str, list[int]] = {}
    for index, project in enumerate(seen):
        for name in project.names:
            providers.setdefault(name, []).append(index)
    first = list(range(len(seen)))  # of the projects that each one belongs to
    for index, project in enumerate(seen):
        for host in sorted(project.hosts - project.names):
            others = [n for n in providers.get(host, ()) if seen[n].places & project.places]
            if len(others) != 1:
                continue
            one, other = sorted((first[index], first[others[0]]))
            if one != other and not seen[one].services & seen[other].services:
                seen[one].services.update(seen[other].services)
                first = [one if number == other else number for number in first]
    return [
        [
            layer
            for member, number in enumerate(first)
            if number == index
            for layer in projects[member]
        ]
        for index in sorted(set(first))
    ]


def _read(layers: Layers, documents: Documents) -> _Project:
    project = _Project(set(), set(), set(), {posixpath.dirname(layers[0][0])})
    for path, root in layers:
        text = documents.perhaps(path)
        project.hosts.update(_HOST.findall(text.content) if text else ())
        project.places.update(f"network {name}" for name in _external_networks(root))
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
