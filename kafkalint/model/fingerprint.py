"""What is kept of a resource's argument to compare it with another revision."""

from __future__ import annotations

from hashlib import sha256
from typing import NamedTuple

from kafkalint.core.values import Origin


class Fingerprint(NamedTuple):
    """An argument without its value. No report may show a hash: a password can be guessed from it.

    Attributes:
        literal: The hash of the known parts.
        references: The address and attribute of each resource that supplies a part.
        unresolved: The hash of the expressions of all other parts, or "" if there is none.
        line_breaks: The number of line breaks in the known parts.
    """

    literal: str
    references: frozenset[tuple[str, str]] = frozenset()
    unresolved: str = ""
    line_breaks: int = 0
    origins: tuple[Origin, ...] = ()


def digest(text: str) -> str:
    """Return the hash of a text, whichever line endings Git gave to its checkout."""
    return sha256(text.replace("\r\n", "\n").encode(errors="replace")).hexdigest()
