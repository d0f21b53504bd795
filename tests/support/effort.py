"""What a piece of work takes: processor time, in seconds of an idle machine, and memory.

A busy machine stretches processor time too: its cores share caches and execution units. A loop
that is always the same, run before and after the work, tells by how much.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from time import process_time

LOOP = 0.015
"""Seconds that `_loop` takes on the machine that the tests' limits were measured on, idle."""


class Effort:
    seconds = 0.0


@contextmanager
def effort() -> Iterator[Effort]:
    """What the block takes; `seconds` is there when it ends."""
    spent = Effort()
    before = _loop()
    start = process_time()
    yield spent
    seconds = process_time() - start
    spent.seconds = seconds * LOOP * 2 / (before + _loop())


def peak_megabytes() -> int:
    """The most memory that this process had at once, by Linux.

    What getrusage tells begins with the memory of the process that started this one.
    """
    status = Path("/proc/self/status").read_text(encoding="utf-8")
    return int(status.partition("VmHWM:")[2].split(maxsplit=1)[0]) // 1024


def _loop() -> float:
    start = process_time()
    table = {}
    for number in range(150_000):
        table[number % 1009] = str(number)
    return process_time() - start
