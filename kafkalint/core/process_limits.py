"""Limits of memory and processor time, so that no input takes all that the machine has."""

from __future__ import annotations

import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress

MOST_BYTES = 2 << 30
MOST_SECONDS = 600


@contextmanager
def limited_memory() -> Iterator[None]:
    """Have what takes more than MOST_BYTES fail with a MemoryError, where the system can."""
    try:
        import resource

        before = resource.getrlimit(resource.RLIMIT_DATA)
        if before[0] == resource.RLIM_INFINITY:
            resource.setrlimit(resource.RLIMIT_DATA, (MOST_BYTES, before[1]))
    except (ImportError, ValueError, OSError):
        yield
        return
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_DATA, before)


def limit_processor_time() -> None:
    """End the process with status 3 after MOST_SECONDS, whatever it does, where the system can.

    Each part of a check has a limit of its own, which leaves a report. This one is for the rest.
    """
    with suppress(ImportError, ValueError, OSError):
        import resource

        soft, hard = resource.getrlimit(resource.RLIMIT_CPU)
        if soft == resource.RLIM_INFINITY:
            signal.signal(signal.SIGXCPU, _give_up)
            resource.setrlimit(resource.RLIMIT_CPU, (MOST_SECONDS, hard))


def _give_up(signal_number: int, frame: object) -> None:
    os.write(2, b"kafkalint: incomplete: this takes too much processor time: name fewer files\n")
    os._exit(3)
