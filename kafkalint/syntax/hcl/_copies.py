"""The trees of files with the same content, which root modules share by copies and links.

Every element knows its file, so each file needs a tree of its own. Unpickling one is about ten
times as fast as parsing it. No pickle leaves the process.
"""

import pickle
from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO

from kafkalint.core import memo
from kafkalint.syntax.hcl.tree import Body
from kafkalint.syntax.text import Lines, Text


@dataclass
class _Original:
    body: Body | None = None
    pickled: bytes = b""


class _WithoutLines(pickle.Pickler):
    def persistent_id(self, part: object) -> str | None:
        return "lines" if isinstance(part, Lines) else None


class _WithLines(pickle.Unpickler):
    def __init__(self, pickled: bytes, lines: Lines) -> None:
        super().__init__(BytesIO(pickled))
        self._lines = lines

    def persistent_load(self, _name: str) -> Lines:
        return self._lines


def parse(text: Text, build: Callable[[], Body]) -> Body:
    """Return what `build` returns for a text, which it only does for the first of equal files."""
    original = _original(text._replace(path=""))
    if original.body is None:
        original.body = build()
        return original.body
    if not original.pickled:
        stream = BytesIO()
        try:
            _WithoutLines(stream).dump(original.body)
        except RecursionError:  # A chain of thousands of operators
            return build()
        original.pickled = stream.getvalue()
    body: Body = _WithLines(original.pickled, Lines(text)).load()
    return body


@memo.per_audit
def _original(_content: Text) -> _Original:
    return _Original()
