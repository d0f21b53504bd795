"""The purpose of a listener, as far as the files state it."""

from __future__ import annotations

from kafkalint.model.facts import fact
from kafkalint.model.facts.settings.effective_settings import is_set
from kafkalint.model.node import Listener

_NAME = "inter.broker.listener.name"
_PROTOCOL = "security.inter.broker.protocol"


@fact
def is_chosen_for_brokers(listener: Listener) -> bool:
    """Return whether the files choose the inter-broker listener, instead of leaving it to Kafka."""
    return any(is_set(listener.node, key) for key in (_NAME, _PROTOCOL))


@fact
def has_unknown_purpose(listener: Listener) -> bool:
    """Return whether the listener is unknown if clients, brokers or controllers use it."""
    purposes = (listener.is_client, listener.is_inter_broker, listener.is_controller)
    return listener.is_client.is_unknown and not any(purpose.or_else(False) for purpose in purposes)
