"""Redpanda, which is not checked itself: where its listeners send the programs beside it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.model.addresses import mentioned
from kafkalint.model.client_routes import LoopbackRedirect
from kafkalint.readers.containers.described_container import DescribedContainer

_OPTION = regex(r"--(advertise-)?kafka-addr(?:=|\s+)[\"']?([^\s\"']+)")
_LISTENS = "0.0.0.0:9092"


def redirects(
    client: DescribedContainer, servers: Sequence[DescribedContainer]
) -> Iterator[LoopbackRedirect]:
    """Yield the Redpanda listeners that the client uses and that advertise a loopback address."""
    for server in servers:
        names = {server.name.lower(), str(server.hostname.or_else("")).lower()}
        redirected = _redirected(server.start.text.or_else("") or "")
        for value in client.environment.values() if redirected else ():
            for address in mentioned(str(value.or_else(""))):
                if address.host in names and (shown := redirected.get(address.port)):
                    origins = (*value.origins, *server.start.text.origins)
                    yield LoopbackRedirect(server.name, address.port, shown, origins)


def _redirected(command: str) -> dict[str, str]:
    """The ports whose listener advertises localhost, each with that address."""
    written = {bool(is_shown): _by_name(text) for is_shown, text in _OPTION.findall(command)}
    shown = written.get(True, {})
    return {
        address.rpartition(":")[2]: shown[name]
        for name, address in written.get(False, {"": _LISTENS}).items()
        if is_loopback(shown.get(name, "").rpartition(":")[0])
    }


def _by_name(listeners: str) -> dict[str, str]:
    """The addresses of "internal://0.0.0.0:9092,external://0.0.0.0:19092" by these names."""
    parts = (each.rpartition("://") for each in listeners.split(","))
    return {name.lower(): address for name, _, address in parts}
