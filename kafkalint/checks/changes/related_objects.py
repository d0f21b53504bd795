"""Finds the Kubernetes objects around a cluster, whose edits can reach it.

They are its own resources, Kafka's other kinds, its owners and its operator, what these refer to,
what selects or refers to the cluster, and what applies to its whole namespace. Applications are
clients, and are not among them.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from kafkalint.checks.changes.keys import Fields, without_indexes
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.safe_operations import is_in_group, operations_of
from kafkalint.model import Cluster, Node
from kafkalint.model.container import Definition, flatten
from kafkalint.model.facts.nodes import operator_of
from kafkalint.model.facts.storage.volumes import definition_of
from kafkalint.model.fingerprint import Block
from kafkalint.model.kubernetes.resources import HelmRelease, KubernetesResource, NodeWorkload
from kafkalint.model.kubernetes.strimzi import CLUSTER_LABEL
from kafkalint.syntax import tree_node, yaml

_MODELLED_KINDS = ("Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser")
"""The kinds of which the model knows to which cluster they belong."""
_NODE_KINDS = ("Kafka", "KafkaNodePool", "KRaftController", "Zookeeper")
_IGNORED_KEYS = ("apiVersion", "kind", "metadata", "status", "sops", "spec")

_LAST_WORD = regex(r"[A-Z][a-z]++\Z")
_SELECTOR = regex(r"(?:\w*+(?<=[Ss]elector))(?:\.matchLabels|\.labels)?(?:\.(?P<label>.++))?")
_SECRET_NAME = regex(r"secretName|target\.name")
"""Where a Certificate or an ExternalSecret has the name of the Secret that it creates."""
_HOST = regex(r"(?:\A|\.)hosts?\Z")
_GENERATED_SUFFIX = regex(r"(?:(?:-.+)?-(?:bootstrap|brokers|headless|external|\d++))?")
"""What operators and charts append to the name of a cluster for its Services."""


class RelatedObjects(NamedTuple):
    """The objects that are applied with a cluster, by a label such as "Secret keys".

    Attributes:
        around: The labels of those whose edits can reach the cluster.
    """

    blocks: Mapping[str, Block]
    around: set[str]


def related_objects(cluster: Cluster, namespaces: set[str]) -> RelatedObjects:
    """Return the objects of a cluster, given its known namespaces in both revisions."""
    owners = {_label(root, set()): root for root in cluster.source.inventory.owner_manifests}
    roots = {_label(root, namespaces): root for root in _manifests(cluster, namespaces)} | owners
    node_workloads = (item for item in cluster.resources if isinstance(item, NodeWorkload))
    workloads = {_label(item.manifest.root, namespaces) for item in node_workloads}
    blocks = {label: _block(root, label in workloads) for label, root in roots.items()}
    installing = list(_installing_origins(cluster))
    around = workloads.union(owners)
    for label, root in roots.items():
        if _contains_any(root, installing) or _reaches(cluster, root, blocks[label]):
            around.add(label)
    return RelatedObjects(blocks, _with_references(cluster, blocks, around))


def _manifests(cluster: Cluster, namespaces: set[str]) -> Iterator[tree_node.Mapping]:
    """Yield the objects that may belong to a cluster. A later version of one is more exact."""
    inventory = cluster.source.inventory
    installing = list(_installing_origins(cluster))
    for text in (*inventory.nearby, *inventory.manifests):
        for root in yaml.mappings(text):
            if _may_belong(root, namespaces) or _contains_any(root, installing):
                yield root
    for resource in cluster.resources:
        if isinstance(resource, KubernetesResource):
            yield resource.manifest.root


def _label(root: tree_node.Mapping, namespaces: set[str]) -> str:
    """Return the kind and the name of an object, with a namespace other than the cluster's."""
    name = root.word("metadata", "name")
    if _is_elsewhere(root, namespaces):
        name = f"{root.word('metadata', 'namespace')}/{name}"
    return f"{root.word('kind')} {name}"


def _name(label: str) -> str:
    return label.partition(" ")[2].rpartition("/")[2]


def _is_elsewhere(root: tree_node.Mapping, namespaces: set[str]) -> bool:
    key = "name" if root.word("kind") == "Namespace" else "namespace"
    namespace = root.word("metadata", key)
    return bool(namespace and namespaces) and namespace not in namespaces


def _is_kafka_kind(root: tree_node.Mapping) -> bool:
    return is_in_group(root.word("apiVersion").rpartition("/")[0], "kafka")


def _may_belong(root: tree_node.Mapping, namespaces: set[str]) -> bool:
    kind = root.word("kind")
    if not kind or not root.word("metadata", "name") or kind in _MODELLED_KINDS:
        return False
    return _is_kafka_kind(root) or not _is_elsewhere(root, namespaces)


def _block(root: tree_node.Mapping, is_node_workload: bool) -> Block:
    """Return an object without the fields that the definitions of the nodes have."""
    fields: dict[str, Value[str]] = {}
    for key in ("labels", "annotations", "finalizers"):
        fields |= flatten(root.get("metadata", key), f"metadata.{key}")
    for entry in root:
        if entry.key.text not in _IGNORED_KEYS:
            fields |= flatten(entry.value, entry.key.text)
    for path in [path for path in fields if path.startswith("stringData.")]:
        fields.pop(path.replace("stringData.", "data.", 1), None)  # The API server overwrites it.

    kind = root.word("kind")
    spec = flatten(root.get("spec"))
    if kind == "Kafka" and root.get("spec", "kafka"):
        fields |= {path: value for path, value in spec.items() if not _is_of_strimzi_nodes(path)}
        # Even an empty mapping, which has no fields, enables an operator.
        for key in ("topicOperator", "userOperator"):
            if operator := root.entry("spec", "entityOperator", key):
                fields[f"entityOperator.{key}"] = Value("", (operator.origin,))
    elif not is_node_workload and kind not in _NODE_KINDS:
        fields |= spec
    return Block(kind, root.origin, fields)


def _is_of_strimzi_nodes(path: str) -> bool:
    # The budget applies to all pools, even to those with a template of their own.
    is_budget = path.startswith("kafka.template.podDisruptionBudget.")
    return path.startswith(("kafka.", "zookeeper.")) and not is_budget


def _installing_origins(cluster: Cluster) -> Iterator[Origin]:
    """Yield locations in the objects that install the chart or the operator of a cluster."""
    yield from (item.anchor for item in cluster.resources if isinstance(item, HelmRelease))
    if operator := operator_of(cluster):
        yield from operator.pins


def _contains_any(root: tree_node.Mapping, origins: Iterable[Origin]) -> bool:
    lines = range(root.span.line, root.span.end_line + 1)
    return any(origin.path == root.path and origin.line in lines for origin in origins)


def _reaches(cluster: Cluster, root: tree_node.Mapping, block: Block) -> bool:
    """Return whether an object applies to a cluster without a reference to another object."""
    if _is_kafka_kind(root) or is_in_group(block.kind, "ambient"):
        return True
    if is_in_group(block.kind, "applications"):
        return False
    names = {definition.name for definition in _definitions(cluster)}
    label = root.word("metadata", "labels", CLUSTER_LABEL)
    if label and label in names:
        return True
    if any(_is_generated_service(name, names) for name in _references(block.fields, "Service")):
        return True
    return any(_may_select(block, node) for node in cluster.nodes)


def _definitions(cluster: Cluster) -> list[Definition]:
    return list(filter(None, map(definition_of, cluster.nodes)))


def _is_generated_service(service: str, cluster_names: set[str]) -> bool:
    suffixes = (service[len(name) :] for name in cluster_names if name and service.startswith(name))
    return any(map(_GENERATED_SUFFIX.fullmatch, suffixes))


def _may_select(block: Block, node: Node) -> bool:
    """Return whether an object may apply to the pod of a node. Expressions may match any pod."""
    matches = ((_SELECTOR.fullmatch(path), value) for path, value in block.fields.items())
    selector = {match["label"] or "": value.or_else("") for match, value in matches if match}
    if not selector:
        return is_in_group(block.kind, "policies")
    labels = {
        key: value for key, value in selector.items() if key and "matchExpressions" not in key
    }
    definition = definition_of(node)
    if not labels or definition is None:
        return definition is not None
    if node.pod and definition.kind in ("StatefulSet", "workload"):
        pod_labels = node.pod.selector | _written_labels(definition)
        return labels.items() <= pod_labels.items()

    # The other labels come from an operator or a chart, and have these values.
    names = {definition.name, node.software, f"cp-{node.software}"}
    names |= {f"{definition.name}-{node.software}", *_written_labels(definition).values()}
    return any(key.startswith("strimzi.io/") or value in names for key, value in labels.items())


def _written_labels(definition: Definition) -> dict[str, str]:
    labels = {}
    for path, value in definition.fields.items():
        _, separator, key = path.replace("podLabels.", "labels.").partition("labels.")
        if separator:
            labels[key] = value.or_else("")
    return labels


def _with_references(cluster: Cluster, blocks: Mapping[str, Block], around: set[str]) -> set[str]:
    """Add the objects to which those around a cluster refer, and those that refer to them.

    The objects that share an issuer or a store with the cluster are not around it, so references
    are followed backwards only to a Service or to the workload of a node.
    """
    others = {
        label: block
        for label, block in blocks.items()
        if label not in around and not is_in_group(block.kind, "applications")
    }
    by_name: dict[tuple[str, str], list[str]] = {}
    for label, block in others.items():
        for name in _provided_names(label, block):
            by_name.setdefault(name, []).append(label)

    reached = set(around)
    kinds = {kind for kind, _ in by_name}
    pending = [blocks[label].fields for label in around]
    pending += [_unobserved(definition) for definition in _definitions(cluster)]
    for fields in pending:  # grows while it runs
        for name in _referenced_names(fields, kinds):
            found = by_name.pop(name, [])
            reached.update(found)
            pending += [blocks[label].fields for label in found]

    targets = {(blocks[label].kind, _name(label)) for label in reached}
    for label, block in others.items():
        if not targets.isdisjoint(_referenced_names(block.fields, ("Service", "StatefulSet"))):
            reached.add(label)
    return reached


def _unobserved(definition: Definition) -> Fields:
    """Return the fields of a definition, except those that only configure its metrics."""
    kind = f"node/{definition.kind}"
    return {
        path: value
        for path, value in definition.fields.items()
        if "any" not in operations_of(kind, without_indexes(path))
    }


def _provided_names(label: str, block: Block) -> Iterator[tuple[str, str]]:
    """Yield the kind and the name of an object, and of the Secret that it creates."""
    yield block.kind, _name(label)
    for path, value in block.fields.items():
        if _SECRET_NAME.fullmatch(path):
            yield "Secret", value.or_else("")
    if block.kind.endswith("Secret"):  # By default, that has the same name.
        yield "Secret", _name(label)


def _referenced_names(fields: Fields, kinds: Iterable[str]) -> Iterator[tuple[str, str]]:
    return ((kind, name) for kind in kinds for name in _references(fields, kind))


def _references(fields: Fields, kind: str) -> Iterator[str]:
    """Yield the names by which fields may refer to objects of a kind.

    By the API conventions of Kubernetes ("Object references"), such a field is named after the
    kind, as are `secretName` and `configMapRef.name`, or it has a `kind` beside it.
    """
    word = "".join(_LAST_WORD.findall(kind)).lower() or kind.lower()
    for path, value in fields.items():
        parent = path.rpartition(".")[0]
        has_kind = fields.get(f"{parent}.kind", absent()).or_else("") == kind
        if has_kind or word in path.lower():
            yield value.or_else("")
        elif kind == "Service" and ("backendRefs" in path or _HOST.search(without_indexes(path))):
            yield value.or_else("").partition(".")[0]
