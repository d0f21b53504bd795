"""The comparison of long files that repeat the same lines, such as a list of topics."""

from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import Match, SequenceMatcher
from itertools import pairwise


class AnchoredMatcher(SequenceMatcher[str]):
    """Matches the lines that both versions have once, and then the short ranges between them.

    In such files difflib needs quadratic time, and pairs a block with a distant one that is alike.
    """

    def __init__(self, old: Sequence[str], new: Sequence[str]) -> None:
        super().__init__(None, old, new)
        self._old = old
        self._new = new

    def get_matching_blocks(self) -> list[Match]:
        """Return the longest runs of equal lines in order, and an empty one at the end."""
        ends = len(self._old), len(self._new)
        blocks: list[Match] = []
        for (start, new_start), (end, new_end) in pairwise([(0, 0), *self._anchors(), ends]):
            for match in _matches(self._old[start:end], self._new[new_start:new_end]):
                _append(blocks, Match(start + match.a, new_start + match.b, match.size))
        return [*blocks, Match(*ends, 0)]

    def _anchors(self) -> Iterator[tuple[int, int]]:
        """Yield the positions of the unique lines in both versions. An edit moves no line."""
        old_counts = Counter(self._old)
        new_counts = Counter(self._new)
        positions = {line: number for number, line in enumerate(self._new)}
        latest = -1
        for number, line in enumerate(self._old):
            if old_counts[line] == new_counts[line] == 1 and positions[line] > latest:
                latest = positions[line]
                yield number, latest


def _matches(old: Sequence[str], new: Sequence[str]) -> list[Match]:
    matches = [Match(0, 0, len(old))]
    if old != new:
        matches = SequenceMatcher(None, old, new).get_matching_blocks()
    return [match for match in matches if match.size]


def _append(blocks: list[Match], block: Match) -> None:
    """Add a block, or extend the last one if it ends there: difflib's hunks need whole runs."""
    last = blocks[-1] if blocks else None
    if last and (last.a + last.size, last.b + last.size) == (block.a, block.b):
        blocks[-1] = last._replace(size=last.size + block.size)
    else:
        blocks.append(block)
