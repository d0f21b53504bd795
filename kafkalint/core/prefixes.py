"""Common prefixes of paths and keys. Python 3.15 deprecates `os.path.commonprefix`."""

from collections.abc import Iterable, Sequence
from itertools import takewhile


def common_prefix(sequences: Iterable[Sequence[str]]) -> list[str]:
    """Return the leading items that all sequences share, such as the parts of split paths."""
    shared = takewhile(lambda items: len(set(items)) == 1, zip(*sequences, strict=False))
    return [items[0] for items in shared]
