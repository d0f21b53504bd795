"""Parsing of a running broker's listener settings."""

from __future__ import annotations

from kafkalint.model.facts.listeners.resolution import Endpoint, endpoints
from kafkalint.readers.live.snapshot import Broker


def setting(broker: Broker, key: str) -> str:
    """Return the text of a setting, "" where the broker does not show it."""
    config = (broker.configs or {}).get(key)
    return (config.value or "") if config else ""


def advertised(broker: Broker) -> tuple[Endpoint, ...]:
    """Return the broker's `advertised.listeners`, falling back to `listeners`."""
    return endpoints(setting(broker, "advertised.listeners") or setting(broker, "listeners"))


def protocols(broker: Broker) -> dict[str, str]:
    """Return the protocols of listeners by their names."""
    pairs = (
        entry.strip().partition(":")
        for entry in setting(broker, "listener.security.protocol.map").split(",")
    )
    return {name.upper(): protocol.strip().upper() for name, _, protocol in pairs if protocol}


def controller_listener_names(broker: Broker) -> list[str]:
    """Return the names of the controller listeners."""
    names = setting(broker, "controller.listener.names").split(",")
    return [name.strip().upper() for name in names if name.strip()]
