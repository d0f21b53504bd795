"""Conversion of input to the members of closed sets, which are `Literal` types."""

from collections.abc import Sequence


def find_member[Member: str](text: str, members: Sequence[Member]) -> Member | None:
    """Return `text` with the type of the set, or None if it is not a member."""
    for member in members:
        if member == text:
            return member
    return None


def parse_member[Member: str](text: str, members: Sequence[Member]) -> Member:
    """Return `text`, which a schema or an option has validated, with the type of the set.

    Raises:
        ValueError: If it is not a member.
    """
    member = find_member(text, members)
    if member is None:
        raise ValueError(f"{text!r} is not one of: {', '.join(members)}")
    return member
