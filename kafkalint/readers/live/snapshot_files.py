"""JSON serialization of snapshots."""

from __future__ import annotations

from typing import NoReturn, TypeVar

import msgspec

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.visible import visible_json
from kafkalint.readers.live.snapshot import VERSION, Plain, Snapshot

P = TypeVar("P", bound=Plain)


def storable(piece: P) -> P:
    """Return `piece` after checking that it survives a JSON round trip; raise otherwise.

    A broker may send null names, oversized strings or NaN.
    """
    msgspec.json.decode(msgspec.json.encode(piece), type=type(piece))
    return piece


def to_json(snapshot: Snapshot) -> bytes:
    """Serialize a snapshot as indented JSON, always including its version."""
    plain = {"version": snapshot.version, **msgspec.to_builtins(snapshot)}
    text = msgspec.json.format(msgspec.json.encode(plain), indent=1).decode()
    return visible_json(text).encode() + b"\n"


def from_json(data: bytes, path: str = "") -> Snapshot:
    """Parse a snapshot. Raises SyntaxProblem with `path` if it is invalid."""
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
