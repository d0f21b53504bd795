"""Addresses that Redpanda advertises to clients. Redpanda itself is not audited."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.model.addresses import find_addresses
from kafkalint.model.client_routes import LoopbackRedirect
from kafkalint.readers.containers.described_container import DescribedContainer

_OPTION = regex(r"--(advertise-)?kafka-addr(?:=|\s+)[\"']?([^\s\"']+)")
_DEFAULT_LISTENER = "0.0.0.0:9092"


def redirects(
    client: DescribedContainer, servers: Sequence[DescribedContainer]
) -> Iterator[LoopbackRedirect]:
    """Yield the Redpanda listeners that the client uses and that advertise a loopback address."""
    for server in servers:
        names = {server.name.lower(), str(server.hostname.or_else("")).lower()}
        redirected = _redirected(server.start.text.or_else("") or "")
        for value in client.environment.values() if redirected else ():
            for address in find_addresses(str(value.or_else(""))):
                if address.host in names and (advertised := redirected.get(address.port)):
                    origins = (*value.origins, *server.start.text.origins)
                    yield LoopbackRedirect(server.name, address.port, advertised, origins)


def _redirected(command: str) -> dict[str, str]:
    """Return the advertised loopback addresses by listener port."""
    written = {
        bool(is_advertised): _by_name(text) for is_advertised, text in _OPTION.findall(command)
    }
    advertised = written.get(True, {})
    return {
        address.rpartition(":")[2]: advertised[name]
        for name, address in written.get(False, {"": _DEFAULT_LISTENER}).items()
        if is_loopback(advertised.get(name, "").rpartition(":")[0])
    }


def _by_name(listeners: str) -> dict[str, str]:
    """Parse "internal://0.0.0.0:9092,..." into addresses by listener name."""
    parts = (listener.rpartition("://") for listener in listeners.split(","))
    return {name.lower(): address for name, _, address in parts}
