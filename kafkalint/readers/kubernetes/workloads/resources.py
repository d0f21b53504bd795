"""Lookup of a deployment's resources by name, label and namespace."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, cached_property
from itertools import islice
from typing import NamedTuple

from kafkalint.core.hosts import file_server
from kafkalint.core.notices import Notice
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.syntax.scalar import is_text
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar


class DataEntry(NamedTuple):
    """An entry of a ConfigMap or Secret; `text` has the positions of its lines."""

    text: Text
    value: Value[str]


class Selector(NamedTuple):
    """The pod selector of a Service or PodDisruptionBudget."""

    owner: KubernetesObject
    labels: dict[str, str]
    has_expressions: bool


_APPLIED = (".yaml", ".yml", ".json")
"""Extensions that `kubectl apply` loads. These files take precedence over templates."""
MAX_SERVICES = 50
"""Maximum Services audited per pod."""


class Resources:
    """An index of resources that are applied together.

    Skipped resources are reported in `notices`.
    """

    def __init__(
        self,
        objects: Sequence[KubernetesObject],
        notices: list[Notice],
    ) -> None:
        self.objects = objects
        self.notices = notices
        self._by_name: dict[tuple[str, str], list[KubernetesObject]] = {}
        for resource in sorted(objects, key=lambda item: item.root.path.endswith(_APPLIED)):
            self._by_name.setdefault((resource.kind, resource.name), []).append(resource)
        # Cached because every pod repeats these lookups.
        self._selectors = cache(self._read_selectors)
        self._services = cache(self._find_services)
        self.data = cache(self._read_data)

    def named(self, kind: str, name: str, namespace: str) -> KubernetesObject | None:
        """Return the resource with this kind and name in a namespace, or None.

        As with `kubectl apply`, the last definition wins.
        """
        named = self._by_name.get((kind, name), ())
        exact = [resource for resource in named if resource.namespace == namespace]
        return next(reversed(exact or [e for e in named if _may_be_in(namespace, e)]), None)

    def selectors(self, kind: str, namespace: str) -> Iterator[Selector]:
        """Yield the selectors of the resources of `kind` in a namespace."""
        return (item for item in self._selectors(kind) if _may_be_in(namespace, item.owner))

    def _read_selectors(self, kind: str) -> list[Selector]:
        selectors = []
        for owner in (resource for resource in self.objects if resource.kind == kind):
            selector = root(owner).get("spec", "selector")
            labels = selector if kind == "Service" else selector.get("matchLabels")
            has_expressions = not selector.get("matchExpressions").is_absent
            selectors.append(Selector(owner, texts(labels), has_expressions))
        return selectors

    def services(self, labels: Mapping[str, str], namespace: str) -> list[KubernetesObject]:
        """Return the Services that select pods with these labels."""
        return self._services(tuple(labels.items()), namespace)

    def _find_services(
        self, labels: tuple[tuple[str, str], ...], namespace: str
    ) -> list[KubernetesObject]:
        wanted, possible = dict(labels), self.selectors("Service", namespace)
        selecting = (item.owner for item in possible if selects(item.labels, wanted))
        services = list(islice(selecting, MAX_SERVICES))
        more = next(selecting, None)
        if more is not None:
            place = root(more).place
            message = f"only the first {MAX_SERVICES} Services of a pod are checked"
            self.notices.append(Notice("unreadable", place.path, place.line, message))
        return services

    def storage_file_server(self, storage_class: Value[str]) -> Value[str]:
        """Return the type of network file system behind a storage class, if any.

        It is inferred from the class's name, provisioner or PersistentVolumes.
        """
        name = storage_class.or_else("")
        if not name or name not in self._file_servers:
            return file_server(storage_class)
        places = self._file_servers[name]
        return places[0].at(all_origins([storage_class, *places]))

    def disk_type(self, storage_class: Value[str]) -> Value[str]:
        """Return the `type` parameter of a storage class, or else its name."""
        made_by = self.named("StorageClass", storage_class.or_else("") or "", "")
        kind = root(made_by).get("parameters", "type").text() if made_by else absent()
        return kind.at((*storage_class.origins, *kind.origins)) if kind.data else storage_class

    @cached_property
    def _file_servers(self) -> dict[str, list[Value[str]]]:
        """The evidence of a network file system, by storage class."""
        by_class: dict[str, list[Value[str]]] = {}
        for resource in self.objects:
            if resource.kind == "StorageClass":
                name, sources = resource.name, [root(resource).get("provisioner").text()]
            elif resource.kind == "PersistentVolume":
                spec = root(resource).get("spec")
                name = spec.get("storageClassName").word
                sources = [spec.get("csi", "driver").text()]
                sources += [known(key, field.place) for key, field in spec.entries()]
            else:
                continue
            servers = filter(lambda x: x.is_known, map(file_server, sources))
            if server := next(servers, None):
                by_class.setdefault(name, []).append(server)
        return by_class

    def _read_data(self, kind: str, name: str, namespace: str) -> dict[str, DataEntry] | None:
        """Return the entries of a ConfigMap or Secret, or None if it is not defined."""
        owner = self.named(kind, name, namespace)
        if owner is None:
            return None
        is_secret = kind == "Secret"
        entries = dict(_entries(root(owner).get("data"), is_secret, is_secret))
        entries.update(_entries(root(owner).get("stringData"), False, is_secret))
        return entries


def _may_be_in(namespace: str, resource: KubernetesObject) -> bool:
    """Return whether a resource may be in a namespace. An empty namespace matches any."""
    return not namespace or resource.namespace in ("", namespace)


def _entries(field: Field, is_encoded: bool, is_secret: bool) -> Iterator[tuple[str, DataEntry]]:
    for key, entry in field.entries():
        if not isinstance(entry.node, Scalar):
            continue
        text = entry.node.embedded_text()
        if is_encoded:
            text = _decoded(entry.node)
        place = entry.place
        value = Value(text.content, (place,), sensitive=is_secret)
        if not is_text(entry.node):
            value = unknown("Kubernetes refuses values here that are not text", place)
        yield key, DataEntry(text, value)


def _decoded(scalar: Scalar) -> Text:
    try:
        content = base64.b64decode(scalar.text, validate=False).decode("utf-8", "replace")
    except (binascii.Error, ValueError):
        content = scalar.text
    return Text(scalar.path, content, within=scalar.span)


def selects(selector: Mapping[str, str], labels: Mapping[str, str]) -> bool:
    """Return whether an equality selector matches pods with these labels."""
    return bool(selector) and all(labels.get(key) == text for key, text in selector.items())


def texts(field: Field) -> dict[str, str]:
    """Return the raw text of a mapping's scalar entries, such as labels."""
    return {
        key: entry.node.text for key, entry in field.entries() if isinstance(entry.node, Scalar)
    }
