"""Variables that Docker Compose truncates or does not pass to a container."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, known
from kafkalint.knowledge import images
from kafkalint.model import Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.containers.image_variables import EnvironmentVariable, family_of

_OF_BROKERS = ("log.", "message.", "offsets.", "replica.", "socket.", "transaction.", "unclean.")
_WITH_PASSWORD = regex(r"PASSWORD|SECRET|JAAS_CONFIG")
_LOST = regex(r"\w\$\{\w{1,99}-\}")


@fact
def loses_dollar(variable: EnvironmentVariable) -> bool:
    """Whether Docker Compose takes a part of a password for a variable, which nothing sets."""
    text = variable.value.or_else("") or ""
    return bool(_WITH_PASSWORD.search(variable.name) and _LOST.search(text))


@fact
def unpassed_settings(node: Node) -> Value[tuple[str, ...]]:
    """Variables beside the project that its image would map to settings, if it got them.

    Only those that mean nothing to clients, which may read the file themselves.
    """
    family, written = family_of(node), node.container.unpassed if node.container else {}
    meant = {
        name: value
        for name, value in written.items()
        if family and (images.property_of(family, name, node.version) or "").startswith(_OF_BROKERS)
    }
    return known(tuple(meant), *all_origins(meant.values()), node.anchor)
