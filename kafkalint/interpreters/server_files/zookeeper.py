"""Servers built from ZooKeeper configuration files."""

from collections.abc import Hashable, Iterator
from functools import cached_property

from kafkalint.core import paths
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, unknown
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.server_files.file_grouping import Footprint, Member, mask_numbers
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.model import Node
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none

_SERVER = regex(r"server\.\d+")
_MEMBERSHIP = ("server.", "group", "weight", "version")
_IMAGE_PREFIXES = ("admin.",)
_EVERYWHERE = ("0.0.0.0", "::")
_HOST = regex(r"\s*(\[[^\]]*\]|[^:;\s]*)")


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
