"""The manifests of a cluster that pass through Kustomize, which is stricter than kubectl."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.values import Origin
from kafkalint.model import Cluster, DeclaredResource
from kafkalint.model.kubernetes.resources import DuplicateKeys, KubernetesResource
from kafkalint.syntax import tree_node
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.tree_node import Mapping, Node

_ANNOTATIONS = "metadata.annotations"
"""Kustomize rewrites the annotations of each resource, which merges their duplicates."""


@dataclass(frozen=True)
class Manifest:
    """A document as Kustomize builds it, and whether a Flux Kustomization applies it."""

    root: Node
    is_flux: bool


def with_manifests(cluster: Cluster, manifests: Sequence[Manifest]) -> Cluster:
    """Return a cluster whose resources record who builds them, and with their duplicate keys."""
    by_origin = {item.root.origin: item for item in manifests if _is_resource(item.root)}
    if not by_origin:
        return cluster
    resources = [_marked(resource, by_origin) for resource in cluster.resources]
    for manifest in by_origin.values():
        root = manifest.root
        if keys := dict(_duplicate_keys(root)):
            name = f"{root.word('kind')} {root.word('metadata', 'name')}"
            resources.append(DuplicateKeys(name, root.origin, keys))
    return replace(cluster, resources=tuple(resources))


def _marked(resource: DeclaredResource, by_origin: dict[Origin, Manifest]) -> DeclaredResource:
    if not isinstance(resource, KubernetesResource):
        return resource
    manifest = by_origin.get(resource.manifest.root.origin)
    if manifest is None:
        return resource
    return replace(resource, is_kustomized=True, is_in_flux=manifest.is_flux)


def _is_resource(root: Node) -> bool:
    return bool(root.word("apiVersion") and root.word("kind")) and not is_kustomization(root.path)


def _duplicate_keys(root: Node) -> Iterator[tuple[str, tuple[Origin, ...]]]:
    """Yield the dotted path and the locations of each key on which `kustomize build` fails."""
    pending = [("", root)]
    seen: set[Node] = set()  # Aliases repeat a node.
    while pending:
        path, node = pending.pop()
        if node in seen or path == _ANNOTATIONS:
            continue
        seen.add(node)
        if isinstance(node, tree_node.Sequence):
            pending += ((f"{path}[{index}]", item) for index, item in enumerate(node))
        if not isinstance(node, Mapping):
            continue
        for key, entry in node.entries.items():
            key_path = f"{path}.{key}" if path else key
            pending.append((key_path, entry.value))
            earlier = [item.key.origin for item in node.duplicates if item.key.text == key]
            if earlier and key_path != _ANNOTATIONS:
                yield key_path, (entry.key.origin, *earlier)
