"""Snapshots as files that people can read too."""

from __future__ import annotations

from typing import NoReturn, TypeVar

import msgspec

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.visible import visible_json
from kafkalint.readers.live.snapshot import VERSION, Plain, Snapshot

P = TypeVar("P", bound=Plain)


def storable(piece: P) -> P:
    """`piece`, if a file can hold it; raises what is wrong with it.

    A broker may send null for a name, a text without an end, and numbers that are none.
    """
    msgspec.json.decode(msgspec.json.encode(piece), type=type(piece))
    return piece


def to_json(snapshot: Snapshot) -> bytes:
    """`snapshot` as JSON that people can read too, its version always in it."""
    plain = {"version": snapshot.version, **msgspec.to_builtins(snapshot)}
    text = msgspec.json.format(msgspec.json.encode(plain), indent=1).decode()
    return visible_json(text).encode() + b"\n"


def from_json(data: bytes, path: str = "") -> Snapshot:
    """The snapshot that `to_json` wrote; raises SyntaxProblem, naming `path` and the place."""
    try:
        version = msgspec.json.decode(data, type=_Versioned).version
        if version > VERSION:
            _refuse(path, f"snapshot version {version} is not supported", "Use a newer kafkalint.")
        return msgspec.json.decode(data, type=Snapshot)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as problem:
        _refuse(path, f"not a snapshot: {problem}")


class _Versioned(msgspec.Struct):
    version: int


def _refuse(path: str, message: str, remedy: str = "") -> NoReturn:
    remedy = remedy or "`kafkalint live --bootstrap … --snapshot FILE` creates one."
    raise SyntaxProblem(message, path=path, remedy=remedy) from None
