"""Firewall rules of Google Cloud and Azure for machines that run self-managed Kafka."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known
from kafkalint.model.managed import Ingress
from kafkalint.readers.cloud.resource import Resource
from kafkalint.readers.cloud.typed_arguments import items, text

_GOOGLE = "google_compute_firewall"
_AZURE = ("azurerm_network_security_group", "azurerm_network_security_rule")
TYPES = frozenset({_GOOGLE, *_AZURE})

_PORTS = regex(r"(\d{1,5})(?:-(\d{1,5}))?")
_ANY_PORT = "0-65535"
_ANYWHERE = dict.fromkeys(("*", "Internet", "Any"), "0.0.0.0/0")
"""Azure's aliases for any source address."""


def ingress(firewalls: Iterable[Resource]) -> Iterator[Ingress]:
    """Yield an ingress rule for each port range and source that the firewalls allow."""
    for firewall in firewalls:
        if firewall.type == _GOOGLE:
            for allowed in firewall.blocks("allow"):
                rule = allowed.data if allowed.is_known else {}
                ports = _strings_at(rule, "ports") or [known(_ANY_PORT, *allowed.origins)]
                yield from _pairs(firewall, ports, _strings_at(firewall.arguments, "source_ranges"))
            continue
        for written in firewall.blocks("security_rule") or (known(firewall.arguments),):
            rule = written.data if written.is_known else {}
            words = [text(rule.get(key, absent())).or_else("") for key in ("access", "direction")]
            if words == ["Allow", "Inbound"]:
                ports = _strings_at(rule, "destination_port_range", "destination_port_ranges")
                ranges = _strings_at(rule, "source_address_prefix", "source_address_prefixes")
                yield from _pairs(firewall, ports, ranges)


def _strings_at(rule: dict[str, Value[Any]], *keys: str) -> list[Value[str]]:
    """Return the known strings at `keys`, flattening lists."""
    listed = []
    for value in (rule[key] for key in keys if key in rule):
        members = items(value) if isinstance(value.data, tuple) else (value,)
        listed += [text(item).at(item.origins or value.origins) for item in members or ()]
    return [value for value in listed if value.is_known]


def _pairs(
    firewall: Resource, ports: Iterable[Value[str]], ranges: Iterable[Value[str]]
) -> Iterator[Ingress]:
    for port in ports:
        match = _PORTS.fullmatch(port.data.replace("*", _ANY_PORT))
        if match is None:
            continue
        first, last = int(match[1]), int(match[2] or match[1])
        for source in ranges:
            yield Ingress(
                firewall.address,
                (source.origins or (firewall.anchor,))[0],
                range=source.with_data(_ANYWHERE.get(source.data, source.data)),
                from_port=port.with_data(first),
                to_port=port.with_data(last),
                zookeeper=known(True),
            )
