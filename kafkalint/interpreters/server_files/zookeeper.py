"""Servers and ensembles built from ZooKeeper configuration files."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from kafkalint.core import paths
from kafkalint.core.errors import InputError, UnreadableError
from kafkalint.core.hosts import is_loopback
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, unknown
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.server_files import file_grouping
from kafkalint.interpreters.server_files.file_grouping import Footprint, Member, mask_numbers
from kafkalint.interpreters.server_files.host_files import HostFiles
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.interpreters.systemd import zookeeper_directives
from kafkalint.model import Cluster, Gaps, Node
from kafkalint.readers.interface import Reading, SourceFile, Workspace, read_or_none
from kafkalint.readers.properties.zookeeper import is_zookeeper, may_be_zookeeper
from kafkalint.syntax import failures
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text

_SERVER = regex(r"server\.\d+")
_MEMBERSHIP = ("server.", "group", "weight", "version")
_IMAGE_PREFIXES = ("admin.",)
_EVERYWHERE = ("0.0.0.0", "::")
_HOST = regex(r"\s*(\[[^\]]*\]|[^:;\s]*)")


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build a cluster without brokers for each ensemble that the files configure."""
    reading = Reading()
    servers = []
    for file in files:
        if not may_be_zookeeper(file.path, file.text.content.encode(errors="replace")):
            continue
        try:
            server = read_server(file.text, workspace)
        except InputError as problem:
            notice = Notice("unreadable", file.path, problem.line, problem.reason)
            if "zoo" in file.path.rsplit("/", 1)[-1].lower():
                reading.notices.append(notice)
                if not isinstance(problem, UnreadableError):
                    failures.report(file.text, problem)
            continue
        if is_zookeeper(file.path, server.file.settings):
            servers.append(server)
            reading.consumed.update(server.files[1:])
    included = {path for server in servers for path in server.file.included}
    servers = [server for server in servers if server.path not in included]
    host_files = HostFiles(workspace)
    reading.clusters.extend(
        _ensemble(group, host_files) for group in file_grouping.grouped(servers)
    )
    return reading


def _ensemble(servers: Sequence[Server], host_files: HostFiles) -> Cluster:
    name, names = file_grouping.names(servers)
    shared_ids = file_grouping.duplicate_ids(servers)
    nodes = []
    for server, label in zip(servers, names, strict=True):
        directives = zookeeper_directives(host_files.units_near(server.path))
        node = replace(server.node(label), directives=directives)
        # The `server.N` line of a shared ID has the host of at most one of these servers.
        nodes.append(replace(node, host=absent(node.anchor)) if server.id in shared_ids else node)
    return Cluster(
        name=name,
        anchor=nodes[0].anchor,
        id=name,
        unit=servers[0].file.unit,
        nodes=tuple(nodes),
        gaps=Gaps(unknown_nodes_reason=_unknown_nodes_reason(servers)),
        files=tuple(path for server in servers for path in server.files),
    )


def _unknown_nodes_reason(servers: Sequence[Server]) -> Reason:
    if servers[0].file.is_rendered:
        return phrase("template.server-count")
    if len(servers[0].peers) <= len(servers):
        return NO_REASON
    return phrase("quorum.some-servers", count=len(servers), total=len(servers[0].peers))


class Server(Member):
    """The file of a server of ZooKeeper."""

    def __init__(self, file: PropertyFile, extra_files: tuple[str, ...] = ()) -> None:
        super().__init__(file)
        self.files = (file.path, *file.included, *extra_files)

    @cached_property
    def id(self) -> str:
        """The content of the adjacent myid file, or "" if there is none."""
        return self.file.text("myid")

    @property
    def kind(self) -> str:
        """The file name, which separates alternative configurations."""
        return self.name

    @cached_property
    def peers(self) -> dict[str, str]:
        """The `server.N` lines, by key; empty for a server that runs alone."""
        keys = [key for key in self.file.settings if _SERVER.fullmatch(key)]
        return {key: self.file.text(key).strip() for key in sorted(keys)}

    @property
    def footprint(self) -> Footprint:
        """The client port and the data directory."""
        return Footprint(self.file.text("clientPort"), self.file.text("dataDir"))

    def links(self) -> Iterator[Hashable]:
        """Yield keys that files of one ensemble share. A non-local server list is unique."""
        members = tuple(self.peers.items())
        if len(members) < 2 or not all(text for _, text in members):
            return
        if not all(is_loopback(_host_of(text)) for _, text in members):
            # Without IDs, only the same file in sibling directories stands for several servers.
            yield members if self.id else (members, self.name, self.directory.rpartition("/")[0])
        if any(_host_of(text) in _EVERYWHERE for _, text in members):  # the server's own entry
            yield from (
                (member, "numbered", mask_numbers(self.path))
                for member in members
                if _host_of(member[1]) not in _EVERYWHERE
            )
        yield (members, "directory", self.directory)
        yield (members, "numbered", mask_numbers(self.path))

    def node(self, name: str) -> Node:
        """Build the node that this file configures."""
        return Node(
            name=name,
            anchor=self.file.anchor,
            software="zookeeper",
            settings=dict(self.file.settings),
            incomplete_reason=self.file.incomplete_reason,
            open_keys=self.file.open_keys,
            unread=self.file.unread,
            host=self._host(),
            replicas=self._replicas(),
            files=self.files,
        )

    def _replicas(self) -> Value[int]:
        if self.file.is_rendered and not self.id:
            return unknown(phrase("template.per-server"), self.file.anchor)
        return absent(self.file.anchor)

    def _host(self) -> Value[str]:
        value = self.file.settings.get(f"server.{self.id}")
        host = _host_of(value.data) if value is not None and value.is_known else ""
        if value is None or not host or is_loopback(host) or placeholder(host):
            return absent(self.file.anchor)
        return Value(host, value.origins, Provenance.DERIVED)


def _host_of(server: str) -> str:
    """Return the host of an entry such as `host:2888:3888:participant;2181`."""
    match = _HOST.match(server)
    return match[1].strip("[]").lower() if match else ""


def read_server(text: Text, workspace: Workspace) -> Server:
    """Parse a ZooKeeper configuration with its adjacent myid and dynamic configuration.

    Raises SyntaxProblem if ZooKeeper would reject the file.
    """
    file = read_settings(text, workspace)
    directory = file.path.rpartition("/")[0]
    _read_id(file, directory, workspace)
    if not file.incomplete_reason and paths.join(directory, "Dockerfile") in workspace.list(
        directory
    ):
        file.incomplete_reason = phrase("image.of-file-may-set")
        file.prefixes += _IMAGE_PREFIXES
    dynamic = file.text("dynamicConfigFile")
    if not dynamic:
        return Server(file)
    beside = read_or_none(workspace, paths.join(directory, _file_name(dynamic)))
    if beside is None:  # it has no other keys (QuorumPeerConfig)
        file.incomplete_reason = file.incomplete_reason or phrase(
            "quorum.dynamic-file", path=dynamic
        )
        file.prefixes += _MEMBERSHIP
        return Server(file)
    members = read_settings(beside, workspace)
    file.settings = {**members.settings, **file.settings}
    if not file.incomplete_reason:
        file.incomplete_reason, file.prefixes, file.is_open = (
            members.incomplete_reason,
            members.prefixes,
            members.is_open,
        )
    return Server(file, (beside.path,))


def _read_id(file: PropertyFile, directory: str, workspace: Workspace) -> None:
    """Add the setting "myid" that ZooKeeper reads from a file in dataDir."""
    data = _file_name(file.text("dataDir"))
    for name in dict.fromkeys(("myid", f"{data}/myid", "data/myid")):
        text = read_or_none(workspace, paths.as_prefix(directory) + name.lstrip("/"))
        digits = text.content.strip() if text else ""
        if text is not None and digits.isascii() and digits.isdecimal() and len(digits) < 12:
            origin = text.origin(1, 1, 1, len(digits) + 1)._replace(logical="myid")
            file.settings["myid"] = Value(digits, (origin,))
            return


def _file_name(path: str) -> str:
    """Return the last component of a path, or "" if it is not a literal file name."""
    name = path.replace("\\", "/").rstrip("/").rsplit("/", 1)[-1]
    return "" if name in (".", "..") or placeholder(name) or "\0" in name else name
