"""Brokers that speak the protocol of an older release than they are."""

from __future__ import annotations

from kafkalint.facts import Problems, problem
from kafkalint.facts.settings.effective_settings import effective, is_set
from kafkalint.kafka import versions
from kafkalint.model import Node
from kafkalint.values import all_origins, known

_KEY = "inter.broker.protocol.version"
_FORGETS_OFFSETS = (2, 1)


@problem
def unfinished_upgrade(node: Node) -> Problems:
    """What an old inter.broker.protocol.version holds back; "" where it is that of the release."""
    spoken = effective(node, _KEY)
    own = versions.parts(node.version.or_else(""))
    old = versions.parts(str(spoken.or_else("")))
    if own is None or old is None or not is_set(node, _KEY) or old >= own:
        return
    text = f"Kafka {node.version.data} still uses protocol version {'.'.join(map(str, old))}"
    if own == _FORGETS_OFFSETS:
        text += ", and can forget committed offsets when it restarts (KAFKA-8069)"
    else:
        text += ", so fixes and features of the new release stay off"
    yield known(text, *all_origins([spoken, node.version]))
