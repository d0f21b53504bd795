"""Measure the CPU time and the memory that code uses.

Load from other processes inflates CPU time too, because cores share caches and execution units.
A fixed calibration loop, run before and after the code, scales the time to that of an idle machine.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from time import process_time

IDLE_CALIBRATION_SECONDS = 0.015
"""The duration of the calibration loop on the idle machine where the tests' limits were set."""


class CpuTime:
    """The CPU time of a block, scaled to an idle reference machine."""

    seconds = 0.0


@contextmanager
def measure_cpu_time() -> Iterator[CpuTime]:
    """Measure the CPU time of the `with` block. `seconds` is set when the block ends."""
    cpu_time = CpuTime()
    before = _calibration_seconds()
    start = process_time()
    yield cpu_time
    seconds = process_time() - start
    cpu_time.seconds = seconds * IDLE_CALIBRATION_SECONDS * 2 / (before + _calibration_seconds())


def peak_megabytes() -> int:
    """Return the peak resident memory of this process, on Linux.

    `getrusage` is unsuitable, because its peak includes the memory of the parent process.
    """
    status = Path("/proc/self/status").read_text(encoding="utf-8")
    return int(status.partition("VmHWM:")[2].split(maxsplit=1)[0]) // 1024


def _calibration_seconds() -> float:
    start = process_time()
    table = {}
    for number in range(150_000):
        table[number % 1009] = str(number)
    return process_time() - start
