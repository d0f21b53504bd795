"""Names and addresses of machines."""

from collections.abc import Iterable
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network

from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known

_LOOPBACK = frozenset({"localhost", "localhost.localdomain"})
_LOCALHOST = frozenset({"localhost", "127.0.0.1", "::1"})
DOCKER_HOST = frozenset(
    {
        "host.docker.internal",
        "gateway.docker.internal",
        "docker.for.mac.localhost",
        "docker.for.mac.host.internal",
        "docker.for.win.localhost",
    }
)
"""The names by which containers find the machine that runs them."""
_DOCKER_MACHINE = "192.168.99.100"  # in many examples since Docker Toolbox, given up in 2020
_DOCKER_BRIDGE_GATEWAY = "172.17.0.1"
_LOCAL_HOSTS = frozenset({"", *DOCKER_HOST, _DOCKER_MACHINE, _DOCKER_BRIDGE_GATEWAY})
_LOCAL_DOMAINS = (".localhost", ".docker.internal", ".containers.internal")
_PRIVATE = frozenset("corp home internal intranet lan local localdomain private svc test".split())
"""Domain suffixes that cannot be registered, so that no public authority signs for them."""
_PRIVATE_NETWORKS = tuple(
    map(ip_network, ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7", "fe80::/10"))
)
"""The ranges of RFC 1918, and the unique local and link-local addresses of IPv6."""
IPV6_HOST = r"\[[0-9A-Fa-f]*+:[0-9A-Fa-f]*+:[\w:.%]*+\]"
"""A pattern that finds an IPv6 address in a text, where it has brackets."""
_SERVER = rf"(?:[a-z_]+://)?(?:[\w.-]+|{IPV6_HOST}):\d+"
SERVERS = regex(
    rf"""(?ix)
      (?=[bk-]) (?:(?<![a-z]) | (?<=kafka))
      (?: bootstrap[_.-]?(?:servers?|ur[il]s?) | broker[_.-]?(?:s|list|connect|ur[il]s?)
        | kafka[_.-](?:servers?|hosts?|ur[il]s?|address(?:es)?|endpoints?) | -b )
      ["']? \s* (?:=>|[=:\s]) \s* (?:-\s+|\[\s*)? ["']?
      (?P<servers> {_SERVER} (?:,\s*{_SERVER})* ) (?![\w/:.-])
    """
)
"""Matches the first bootstrap address in a variable, command line or embedded configuration."""
_SHORTEST = 4  # shorter names are too similar to detect typos


def is_host_constraint(constraint: str) -> bool:
    """Return whether a label that a pod requires, as "key: value", selects one Kubernetes node."""
    key, _, host = constraint.partition(":")
    return key == "kubernetes.io/hostname" and bool(host.strip())


def is_zone_label(key: str) -> bool:
    """Return whether a label of Kubernetes or Swarm holds the availability zone of a machine."""
    name = key.lower().replace("_", "-").rpartition("/")[2].rpartition(".")[2]
    return name in ("zone", "zone-id", "availability-zone", "az")


def parsed_ip(host: str) -> IPv4Address | IPv6Address | None:
    """Return the IP address that a host is, or None for a name. IPv6 may have its brackets."""
    if ":" in host:
        host = host.strip("[]")
    elif not host[:1].isdecimal():
        return None  # Most hosts are names, and an exception is slow.
    try:
        return ip_address(host)
    except ValueError:
        return None


def is_address(host: str) -> bool:
    """Return whether a host is an IP address."""
    return parsed_ip(host) is not None


def is_loopback(host: str) -> bool:
    """Return whether a host is localhost, in 127.0.0.0/8, or ::1."""
    host = host.strip().lower()
    if host in _LOOPBACK or host.startswith("127."):  # The rest may be a variable.
        return True
    address = parsed_ip(host)
    return address is not None and address.is_loopback


def is_same_host(first: str, second: str) -> bool:
    """Return whether two names are equal, apart from a domain that one of them omits."""
    shorter, longer = sorted((first.lower(), second.lower()), key=len)
    return f"{longer}.".startswith(f"{shorter}.") or {shorter, longer} <= _LOCALHOST


def is_local(host: str) -> bool:
    """Return whether a host is loopback, link-local, unspecified or Docker's own host."""
    host = host.lower()
    if is_loopback(host) or host in _LOCAL_HOSTS or host.endswith(_LOCAL_DOMAINS):
        return True
    address = parsed_ip(host)
    return address is not None and (address.is_link_local or address.is_unspecified)


def is_private(host: str) -> bool:
    """Return whether a host name or address is valid only within a private network."""
    host = host.strip().lower()
    if address := parsed_ip(host):
        return address.is_loopback or any(address in network for network in _PRIVATE_NETWORKS)
    return ":" not in host and ("." not in host or host.rpartition(".")[2] in _PRIVATE)


def intended_name(host: str, names: Iterable[str]) -> str:
    """Return the name of which `host` is a misspelling; "" if it is correct or resembles none."""
    known = [name.lower() for name in names]
    if host in known or "." in host:
        return ""
    return next((name for name in known if "." not in name and _is_alike(host, name)), "")


def _is_alike(one: str, other: str) -> bool:
    """Return whether names differ by a separator, or by one added, missing or transposed letter.

    A replaced character does not count: kafka-a and kafka-b are different hosts.
    """
    words, others = (name.replace("_", "-").split("-") for name in (one, other))
    if len(words) != len(others):
        return "".join(words) == "".join(others)
    pairs = (sorted(pair, key=len) for pair in zip(words, others, strict=True))
    return all(short == long or _is_typo(short, long) for short, long in pairs)


def _is_typo(short: str, long: str) -> bool:
    if len(short) < _SHORTEST:
        return False
    if len(short) == len(long):
        differing = "".join(a + b for a, b in zip(short, long, strict=True) if a != b)
        return len(differing) == 4 and differing.isalpha() and differing == differing[::-1]
    added = len(common_prefix([short, long]))
    return long[added].isalpha() and long[added + 1 :] == short[added:]


# Storage classes and drivers are defined elsewhere, but are usually named after their protocol.
_FILE_SERVER = regex(r"(?i)nfs|efs|cephfs|gluster|azure-?file|smb|cifs|sshfs")


def file_server(name: Value[str]) -> Value[str]:
    """Return the network file system that the name of a storage class or volume driver implies."""
    if name.is_unknown:
        return name.propagate()
    kind = _FILE_SERVER.search(name.or_else(""))
    return known(kind[0].lower(), *name.origins) if kind else absent()
