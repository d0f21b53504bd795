"""The subjects of rules: their names in reports, and their identities across runs."""

from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

from kafkalint.core.enumerations import enumeration, is_plural, plural_of
from kafkalint.engine.expression.tree import Environment as ExpressionScope
from kafkalint.model import Cluster, Entity, Node
from kafkalint.model.entity import EntityIdentity, owning_node
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import brokers


class Subject:
    """An entity that rules are evaluated on.

    Attributes:
        kind: The `for` of those rules, such as "topic".
        entity: The part of the model.
        cluster: The cluster that it belongs to.
        scope: The variables of the rules' expressions.
    """

    def __init__(self, kind: str, entity: Entity, cluster: Cluster, scope: ExpressionScope) -> None:
        self.kind = kind
        self.entity = entity
        self.cluster = cluster
        self.scope = scope

    @cached_property
    def name(self) -> str:
        """Its name in reports."""
        return describe_subject(self.kind, self.entity)

    @property
    def stable_id(self) -> str:
        """Its kind, identity and cluster as one text, for baselines and fingerprints.

        This is a stored format, although it reads like a sentence. Users' baselines hold these
        texts, so rewording one, a kind or an `Entity.identity` makes accepted findings new.
        """
        entity = self.entity
        return stable_id(self.kind, entity, entity.identity, local_name_of(self.cluster))


class LocalName(NamedTuple):
    """The name of a cluster within its file. An unnamed one has the name of a node."""

    text: str
    is_node_name: bool


def stable_id(kind: str, entity: Entity, identity: EntityIdentity, cluster_name: LocalName) -> str:
    """Return the `Subject.stable_id` of an entity with this identity, in a cluster of this name."""
    names = " of ".join(filter(None, identity))
    text = f"{kind} {names}".rstrip()

    belongs_to_node = isinstance(entity, Node) or owning_node(entity) is not None
    if not cluster_name.text or (belongs_to_node and cluster_name.is_node_name):
        return text
    return f"{text} in {cluster_name.text}"


@once
def local_name_of(cluster: Cluster) -> LocalName:
    """Return the name with which the stored subjects of a cluster end."""
    # The declared name is not used, so that naming a cluster changes no fingerprint.
    if all(node.name != cluster.local_name for node in cluster.nodes):
        return LocalName(cluster.local_name, is_node_name=False)
    if cluster.is_alone:
        return LocalName("", is_node_name=False)  # so that it does not depend on the members
    # The lowest name does not depend on the order of the nodes.
    names = (node.name for node in brokers(cluster) or cluster.nodes)
    return LocalName(min(names), is_node_name=True)


def describe_subject(kind: str, entity: Entity) -> str:
    """Return a subject's name with its kind: "topic orders", "listener PLAINTEXT of kafka1"."""
    return entity.title or f"{kind} {_qualified_name(entity)}"


def _qualified_name(entity: Entity) -> str:
    node = owning_node(entity)
    return f"{entity.name} of {node.name}" if node else entity.name


def join_names(kind: str, entities: Sequence[Entity]) -> str:
    """Join the distinct names of subjects of one kind: "topics orders and payments"."""
    if any(entity.title for entity in entities):
        descriptions = (describe_subject(kind, entity) for entity in entities)
        return enumeration(list(dict.fromkeys(descriptions)))

    names = list(dict.fromkeys(map(_qualified_name, entities)))
    noun = plural_of(kind) if is_plural(names) else kind
    return f"{noun} {enumeration(names)}"
