"""Grouping of machines by their resource and by the quorum that their settings name."""

from collections.abc import Hashable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import is_local
from kafkalint.interpreters.stacks.resource import referenced_name
from kafkalint.model.addresses import QUORUM_KEYS, servers, voters, zookeeper_server
from kafkalint.model.facts.quorum import SERVER
from kafkalint.model.facts.settings import setting_text
from kafkalint.readers.machines.instances import Instance
from kafkalint.syntax.placeholders import placeholder

_ADDRESS_ATTRIBUTES = ("private_ip", "private_dns", "public_ip", "public_dns")


class _QuorumHost(NamedTuple):
    """A voter's host. Clusters share a ZooKeeper server if their chroots differ."""

    host: str
    chroot: str = ""


def grouped(instances: Sequence[Instance]) -> list[list[Instance]]:
    """Return the machines of each cluster, including those that are not read."""
    named = {instance: set(_named_hosts(instance)) for instance in instances}
    all_named = set[_QuorumHost]().union(*named.values())
    chroots = {host.chroot for host in all_named} - {""}
    chroot = chroots.pop() if len(chroots) == 1 else ""

    def links(instance: Instance) -> Iterator[Hashable]:
        yield instance.block
        yield from named[instance]
        for host in _own_hosts(instance):
            yield _QuorumHost(host)
            yield _QuorumHost(host, chroot)
        if instance.obstacle:
            script = _with_names(instance.user_data.script.content, instance).lower()
            yield from (host for host in all_named if host.host in script)

    return connected_components(instances, lambda instance: list(links(instance)))


def names_quorum(group: Sequence[Instance]) -> bool:
    """Return whether the other machines of a cluster can be recognised by its quorum."""
    return any(any(_named_hosts(instance)) for instance in group)


def _named_hosts(instance: Instance) -> Iterator[_QuorumHost]:
    for node in instance.setup.nodes:
        addresses, chroot = servers(setting_text(node, "zookeeper.connect"))
        for key in QUORUM_KEYS:
            addresses += voters(setting_text(node, key))
        for address in addresses:
            if host := _shared_name(address.host, instance):
                yield _QuorumHost(host, chroot)


def _own_hosts(instance: Instance) -> Iterator[str]:
    """Yield the names of the machine, and those of its ZooKeeper ensemble."""
    yield instance.host.or_else(instance.resource.address).lower()
    for attribute in _ADDRESS_ATTRIBUTES:
        yield f"{instance.resource.address}.{attribute}".lower()
    for node in instance.setup.nodes:
        for key in filter(SERVER.match, node.settings):
            host = zookeeper_server(setting_text(node, key)).host
            if name := _shared_name(host, instance):
                yield name


def _shared_name(host: str, instance: Instance) -> str:
    """Return a name that means the same host on every machine, or ""."""
    containers = [node.container for node in instance.setup.nodes if node.container]
    is_container = any(host in container.names for container in containers)
    name = _with_names(host, instance)
    return "" if is_container or is_local(host) or placeholder(name) else name.lower()


def _with_names(text: str, instance: Instance) -> str:
    """Replace placeholders by the variables and attributes on which they depend."""
    for token, value in instance.user_data.placeholders.items():
        text = text.replace(token, referenced_name(value) or token)
    return text
