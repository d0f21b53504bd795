"""kafkalint derives the processor architecture of an EC2 instance type from its family."""

import pytest

from kafkalint.knowledge.resource_updates import architecture


@pytest.mark.parametrize(
    ("families", "expected"),
    [
        ("a1 t4g m7g c6gn r8gd g5g im4gn is4gen hpc7g p6e-gb200", "arm64"),
        ("t3 m7a m7i-flex g4dn g5 gr6 i3en inf2 p6-b200 u-6tb1 u7in-16tb", "x86_64"),
        ("mac1", "x86_64_mac"),
        ("mac2 mac2-m2pro mac-m4", "arm64_mac"),
        ("kafka TYPE", ""),
    ],
)
def test_architecture_follows_the_family(families: str, expected: str) -> None:
    assert {architecture(f"{family}.large") for family in families.split()} == {expected}
