"""Published ports, as `docker run -p` and Compose write them."""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.model import Port
from kafkalint.syntax.placeholders import is_placeholder, literal, placeholder
from kafkalint.syntax.scalar import unsigned_number

_SHORT_PORT = regex(
    r"(?:(?:(?P<ip>\[[^\]]*\]|[^:]*|(?:[0-9a-fA-F]*:){2,}[0-9a-fA-F.]*):)?(?P<published>[^:]*):)?"
    r"(?P<target>[^:/]+)(?:/(?P<protocol>[a-zA-Z]+))?\Z"
)
MAX_PORT_RANGE = 1024
"""The longest port range that is expanded; a longer one is reduced to its two ends."""


class PortRange(NamedTuple):
    """The ports of "9092" or "9092-9094"; None where they are not known."""

    ports: list[int] | None
    reason: Reason = NO_REASON


def short_ports(value: Value[str]) -> Iterator[Port]:
    """Yield the ports of Compose's short syntax, which is that of `docker run -p`."""
    if is_placeholder(value.or_else("")):  # It may include the host's address and port.
        value = literal(value)
    if not value.is_known:
        any_port = PortRange(None, value.reason)
        any_address = unknown(value.reason, *value.origins)
        yield from paired_ports(any_port, any_port, any_address, value.origins, "tcp")
        return
    match = _SHORT_PORT.match(value.data.strip())
    if match is None:
        return
    host_ip = host_address((match["ip"] or "").strip("[]"), value.origins)
    protocol = (match["protocol"] or "tcp").lower()
    targets = port_range(match["target"])
    published = port_range(match["published"] or "")
    yield from paired_ports(targets, published, host_ip, value.origins, protocol)


def paired_ports(
    targets: PortRange,
    published: PortRange,
    host_ip: Value[str],
    origins: tuple[Origin, ...],
    protocol: str,
    mode: str = "",
    long_syntax: bool = False,
) -> Iterator[Port]:
    """Yield each port of the container with the port of the host that leads to it."""
    container_ports: list[Value[int]] = _port_values(targets, origins)
    host_ports: list[Value[int]] = _port_values(published, origins)
    if len(host_ports) == 1:
        host_ports = host_ports * len(container_ports)
    elif len(host_ports) != len(container_ports):
        chosen_by_docker = unknown(phrase("port.chosen-by-docker"), *origins)
        host_ports = [chosen_by_docker] * len(container_ports)
    for target, host_port in zip(container_ports, host_ports, strict=True):
        yield Port(target, host_port, host_ip, origins[0], protocol, mode, long_syntax)


def _port_values(numbers: PortRange, origins: tuple[Origin, ...]) -> list[Value[int]]:
    if numbers.ports is None:
        return [unknown(numbers.reason, *origins)]
    if not numbers.ports:
        return [absent(*origins)]
    return [Value(port, origins) for port in numbers.ports]


def port_range(text: str) -> PortRange:
    """Parse a port or a range of ports."""
    text = text.strip()
    if text.isdecimal() and len(text) < 6 and int(text) < 65536:
        return PortRange([int(text)])
    if not text:
        return PortRange([])
    unresolved = placeholder(text)
    if unresolved is not None:
        return PortRange(None, phrase("unknown.no-value", name=unresolved))
    first, dash, last = text.partition("-")
    low = unsigned_number(first)
    high = unsigned_number(last if dash else first)
    if low is None or high is None or high < low or high > 65535:
        return PortRange(None, phrase("port.invalid", text=text))
    if high - low > MAX_PORT_RANGE:
        return PortRange([low, high])
    return PortRange(list(range(low, high + 1)))


def host_address(text: str, origins: tuple[Origin, ...]) -> Value[str]:
    """Return the address to which a port is bound, or unknown for a placeholder."""
    unresolved = placeholder(text)
    if unresolved is not None:
        return unknown(phrase("unknown.no-value", name=unresolved), *origins)
    return Value(text, origins)
