"""What the subjects of rules are called in reports."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.model import Cluster, Entity, Node
from kafkalint.model.facts import once


def describe(kind: str, subject: Entity) -> str:
    """What a subject is called: "topic orders", "listener PLAINTEXT of kafka1".

    Names that include the kind stand alone: "the ZooKeeper ensemble", "topics using broker
    defaults".
    """
    own = getattr(subject, "described", None)
    if isinstance(own, str):
        return own
    owner = getattr(subject, "node", None)
    suffix = f" of {owner.name}" if isinstance(owner, Entity) else ""
    name = f"{subject.name}{suffix}"
    return name if name.startswith(("the ", f"{kind}s ", *_TITLES)) else f"{kind} {name}"


_TITLES = ("broker ", "controller ")  # what nodes of a running cluster are called


def stable(kind: str, subject: Entity, name: str, cluster: Cluster) -> str:
    """What tells a subject from others in the next run, also of other clusters in its file."""
    own = kind if isinstance(subject, Cluster) and cluster.nodes else name
    place, is_node = _place(cluster)
    is_unique = is_node and (isinstance(subject, Node) or hasattr(subject, "node"))
    return own if is_unique or not place else f"{own} in {place}"


@once
def _place(cluster: Cluster) -> tuple[str, bool]:
    """The name of a cluster in its file; whether it has none, and that of a node stands for it.

    Other nodes come and go.
    """
    name = cluster.id.partition("#")[2].partition(",")[0]
    return name, any(node.name == name for node in cluster.nodes)


def of_all(kind: str, names: Sequence[str]) -> str:
    """Several subjects of one kind in one text: "topics orders, payments"."""
    texts = list(dict.fromkeys(names))
    if len(texts) == 1:
        return texts[0]
    word = f"{kind} "
    if not all(text.startswith(word) for text in texts):
        return ", ".join(texts)
    plural = f"{kind[:-1]}ies" if kind.endswith("y") else f"{kind}s"
    return f"{plural} {', '.join(text.removeprefix(word) for text in texts)}"
