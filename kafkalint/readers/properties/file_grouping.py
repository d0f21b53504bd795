"""Which files describe nodes of one cluster, and which are alternatives to each other.

Files that name the same quorum, the same ensemble or the same cluster belong together,
unless two of them are the same node: then they are different versions of it (a folder of
examples, test and production side by side), and the folders they are in tell them apart.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from posixpath import commonprefix
from typing import TYPE_CHECKING, TypeVar

from kafkalint.core.graphs import linked
from kafkalint.core.regex import regex

if TYPE_CHECKING:
    from kafkalint.readers.properties.file import PropertyFile

_PROPERTIES = regex(r"\.(?:properties|props|prop|cfg|conf|config)(?=[._-]|$)")
_OTHER_FORMATS = frozenset(
    """
    adoc bat c cc cpp css csv diff env go gradle groovy gz h hcl html ico ini ipynb jar java jpg js
    json jsonnet kt kts lock log md patch php pl png proto ps1 py pyc rb rs rst scala sh sql svg
    swift tf tfstate tfvars toml ts tsx txt xml yaml yml zip zsh
    bak dpkg-dist dpkg-old old orig rej rpmnew rpmsave save swp
    """.split()
)
"""Other formats, programs, and the left-over copies of editors and package managers."""
_OTHER_NAMES = ("dockerfile", "makefile", ".env", "license", "notice")
_LINE = regex(r"\s*(?:(?:[#!;]|[A-Za-z][\w.-]*\s*=).*)?", re.ASCII)
_ESCAPE = regex(rb"\\(?:u00([2-7][0-9a-fA-F])|\r?\n[ \t\f]*|\r[ \t\f]*|(.))")


def may_be_properties(path: str, content: bytes) -> bool:
    """Whether the file may be Java properties, or a template of them.

    The usual names are taken at their word; a file with any other name must consist of
    `key=value` lines and comments alone.
    """
    if is_named_properties(path):
        return True
    return all(map(_LINE.fullmatch, content.decode("latin-1").splitlines()))


def mentions(path: str, content: bytes, keys: Iterable[bytes]) -> bool:
    """Whether one of `keys` stands in the file as Java reads it: `broker\\.id` is broker.id."""
    if any(key in content for key in keys):
        return True
    if b"\\" not in content or not is_named_properties(path):
        return False
    plain = unescaped(content)
    return any(key in plain for key in keys)


def unescaped(content: bytes) -> bytes:
    """Java properties with the ASCII characters of their escapes, and continued lines as one."""
    return _ESCAPE.sub(_plain, content)


def _plain(escape: re.Match[bytes]) -> bytes:
    return bytes.fromhex(escape[1].decode()) if escape[1] else escape[2] or b""


def is_named_otherwise(path: str) -> bool:
    """Whether the name says that the file is something else."""
    name = path.rpartition("/")[2].lower()
    extension = name.rpartition(".")[2]
    is_other = name.startswith(_OTHER_NAMES) and extension != "properties"
    return extension in _OTHER_FORMATS or is_other or name.endswith("~")


def is_named_properties(path: str) -> bool:
    """Whether the name is one that properties usually have."""
    if is_named_otherwise(path):
        return False
    return _PROPERTIES.search(path.rpartition("/")[2].lower()) is not None


_NUMBER = regex(r"\d+")
_SUFFIX = regex(r"[-_.]?\d+")
_MAX_DEPTH = 5


class Member:
    """A property file as a node of a cluster that is still to be found."""

    def __init__(self, file: PropertyFile) -> None:
        self.file = file
        self.path = file.path
        self.folder, _, self.name = file.path.rpartition("/")

    @property
    def id(self) -> str:
        """The number of its node, "" where it is not known."""
        raise NotImplementedError

    @property
    def kind(self) -> Hashable:
        """What no alternatives to each other differ in."""
        raise NotImplementedError

    @property
    def peers(self) -> Collection[str]:
        """The nodes that the file names, its own with them."""
        raise NotImplementedError

    @property
    def place(self) -> tuple[str, str]:
        """What tells nodes apart on one machine: where this one listens, and where it stores."""
        raise NotImplementedError

    def links(self) -> Iterable[Hashable]:
        """What another file of the same cluster has in common with this one."""
        raise NotImplementedError


M = TypeVar("M", bound=Member)


def grouped(members: Sequence[M]) -> list[list[M]]:
    """The files of each cluster together, its nodes in order of their ids."""
    return [
        sorted(part, key=lambda each: (int(each.id) if each.id else 1 << 40, each.path))
        for group in linked(members, lambda member: member.links())
        for part in _without_alternatives(group)
    ]


def names(members: Sequence[Member]) -> tuple[str, list[str]]:
    """What a cluster is called by its files, "folder#a,b", and each of its nodes."""
    paths = sorted(member.path for member in members)
    folder = "/".join(commonprefix([path.split("/")[:-1] for path in paths]))
    start = len(f"{folder}/") if folder else 0
    together = paths[0] if len(paths) == 1 else f"{folder}#{','.join(x[start:] for x in paths)}"
    return together, [member.path[start:] for member in members]


def _without_alternatives(members: list[M], depth: int = 0) -> list[list[M]]:
    """The group in as few parts as possible in which no node is described twice.

    Versions are distinguished by what is in their names besides numbers (`server-1.properties`,
    `server-1.tls.properties`), by folder, or by their kind (combined and dedicated roles do not
    mix in alternatives); what cannot be told apart stands alone.
    """
    ids = [member.id for member in members if member.id]
    if len({*ids}) == len(ids) or _are_mistaken(members) or _are_copies(members):
        return [members]
    best = [[member] for member in members]
    shared = len(commonprefix([member.path.split("/")[:-1] for member in members]))
    partitions = (
        _by(members, lambda member: _SUFFIX.sub("", member.path)),
        _by(members, lambda member: tuple(member.path.split("/")[shared:-1][:1])),
        _by(members, lambda member: member.kind),
    )
    for parts in partitions if depth < _MAX_DEPTH else ():
        if len(parts) > 1:
            groups = [group for part in parts for group in _without_alternatives(part, depth + 1)]
            best = min(best, groups, key=len)
    return best


def _are_mistaken(members: Sequence[Member]) -> bool:
    """Whether nodes with one id are still different nodes: numbered, each with its own place.

    Their paths differ in one number alone, as server-1 and server-2 do.
    """
    shapes = {shape(member.path) for member in members}
    numbers = {tuple(_NUMBER.findall(member.path)) for member in members}
    places = {member.place for member in members}
    if (
        len(shapes) > 1
        or len(members[0].peers) < 2
        or not len(numbers) == len(places) == len(members)
    ):
        return False
    return sum(len(set(column)) > 1 for column in zip(*numbers, strict=True)) == 1


def _are_copies(members: Sequence[Member]) -> bool:
    """Whether nodes with one id run beside each other: each listens and stores somewhere else.

    They lie in one folder, as server.properties and server-1.properties do.
    """
    stems = {_SUFFIX.sub("", member.path) for member in members}
    listens, stores = ({*part} for part in zip(*(each.place for each in members), strict=True))
    is_complete = "" not in listens | stores and len(listens) == len(stores) == len(members)
    return len(stems) == 1 and is_complete


def shape(path: str) -> str:
    """`path` with its numbers made alike: `node1/server.properties` as node2's."""
    return _NUMBER.sub("0", path)


def numbered_as(path: str, number: str) -> str:
    """`path` without its last number if that is `number`: what node-1 and node-2 share; else ""."""
    before, separator, after = path.rpartition(number)
    return f"{before}#{after}" if separator and not _NUMBER.search(before[-1:] + after) else ""


def _by(members: Sequence[M], key: Callable[[M], Hashable]) -> list[list[M]]:
    parts: dict[Hashable, list[M]] = {}
    for member in members:
        parts.setdefault(key(member), []).append(member)
    return list(parts.values())
