"""Lookup of the ZooKeeper server that brokers reach on localhost.

Ensembles with host names are matched during assembly. `localhost` is meaningful only among
adjacent files.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import is_loopback
from kafkalint.model import Node
from kafkalint.readers.interface import Workspace
from kafkalint.readers.properties.brokers.broker_file import BrokerFile
from kafkalint.readers.properties.file_grouping import is_named_properties
from kafkalint.readers.properties.zookeeper.files import is_zookeeper
from kafkalint.readers.properties.zookeeper.server import Server, read_server


class NearbyZooKeeper:
    """Cached access to the ZooKeeper files next to broker files."""

    def __init__(self, members: Sequence[BrokerFile], workspace: Workspace) -> None:
        self.brokers = {member.path for member in members}
        self.workspace = workspace
        self.servers: dict[str, tuple[Server, ...]] = {}

    def local_zookeeper(self, members: Sequence[BrokerFile]) -> tuple[Node, ...]:
        """Return the adjacent ZooKeeper server on the localhost port that all `members` use.

        The result is empty if several files match or the server belongs to an ensemble.
        """
        ports = {_local_port(member) for member in members}
        port = ports.pop() if len(ports) == 1 else ""
        if not port:
            return ()
        servers = [
            server
            for folder in dict.fromkeys(member.folder for member in members)
            for server in self._in(folder)
            if not server.peers and server.file.text("clientPort") == port
        ]
        return (servers[0].node(servers[0].name),) if len(servers) == 1 else ()

    def _in(self, folder: str) -> tuple[Server, ...]:
        if folder not in self.servers:
            self.servers[folder] = tuple(self._read(folder))
        return self.servers[folder]

    def _read(self, folder: str) -> Iterator[Server]:
        for path in self.workspace.list(folder):
            if path in self.brokers or not is_named_properties(path):
                continue
            try:
                text = self.workspace.read(path)
                server = None if text is None else read_server(text, self.workspace)
            except InputError:
                continue
            if server is not None and is_zookeeper(path, server.file.settings):
                yield server


def _local_port(member: BrokerFile) -> str:
    *addresses, _chroot = member.zookeeper or ("",)
    if len(addresses) != 1:
        return ""
    host, _, port = addresses[0].rpartition(":")
    return port if is_loopback(host) else ""
