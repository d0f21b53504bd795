"""The diff of a long, repetitive file has only the edited lines."""

import random

import pytest

from kafkalint.fixes.editing.anchored_matcher import AnchoredMatcher


def test_alike_blocks_are_not_paired_with_distant_ones() -> None:
    def topics(replicas: int) -> list[str]:
        return [
            line
            for number in range(400)
            for line in ("---", f"name: {number}", f"replicas: {3 if number % 10 else replicas}")
        ]

    opcodes = AnchoredMatcher(topics(1), topics(3)).get_opcodes()

    changed = [opcode for opcode in opcodes if opcode[0] != "equal"]
    assert changed == [("replace", n + 2, n + 3, n + 2, n + 3) for n in range(0, 1200, 30)]


@pytest.mark.parametrize("seed", range(20))
def test_opcodes_turn_any_text_into_the_other(seed: int) -> None:
    generator = random.Random(seed)
    old, new = ([str(generator.randrange(40)) for _ in range(seed * 3)] for _ in range(2))

    result = []
    for kind, start, end, new_start, new_end in AnchoredMatcher(old, new).get_opcodes():
        result += old[start:end] if kind == "equal" else new[new_start:new_end]

    assert result == new
