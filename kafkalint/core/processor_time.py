"""Processor time, so that an input that takes too much of it costs only its own findings.

Reading and judging share an allowance, and each report has one. A part of the work may take half
of what is left, a part of that part half of its rest: something is left for all others.
"""

from __future__ import annotations

import gc
import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from threading import current_thread, main_thread
from time import thread_time
from types import FrameType

from kafkalint.core.errors import TimeExceeded

SECONDS = 10.0
SECONDS_A_FILE = 0.5
"""Several times what the largest and slowest of honest files need."""
MOST_SECONDS = 180.0
"""A pull request can add any number of files."""
TOPICS_A_FILE = 20
"""How many topics of a running cluster count as much as a file."""
_LEAST = 0.01  # no time at all would be no limit
_AGAIN = 0.1
"""Until it is raised once more, where what it was raised in does not pass exceptions on."""
_MANAGERS = (__name__, "contextlib", "kafkalint.core.crashes")

_left = SECONDS
_end = 0.0
"""The processor time of this thread at which the innermost block has to end; 0 outside of one."""
_of_programs = 0.0
"""What programs have taken that this one waited for."""


def _now() -> float:
    return thread_time() + _of_programs


@contextmanager
def of_program() -> Iterator[None]:
    """Count what a program takes that runs within the block, which the timer does not see.

    Raises TimeExceeded instead of starting it where the block around has no time left.
    """
    global _of_programs
    if _end and _end - _now() <= _LEAST:
        raise TimeExceeded
    before = os.times()
    try:
        yield
    finally:
        after = os.times()
        _of_programs += after.children_user - before.children_user
        _of_programs += after.children_system - before.children_system


def allow(files: int, topics: int = 0) -> None:
    """Have at least as much left as so many files and topics need."""
    global _left
    needed = SECONDS + (files + topics / TOPICS_A_FILE) * SECONDS_A_FILE
    _left = max(_left, min(needed, MOST_SECONDS))


def require() -> None:
    """Raise TimeExceeded where nothing is left, before more work begins."""
    if _left < _LEAST:
        raise TimeExceeded


@contextmanager
def limited(seconds: float = 0) -> Iterator[None]:
    """Raise TimeExceeded within the block where that takes more than its share, or `seconds`.

    It takes what it needs where there is no such timer: on Windows, and in threads.
    """
    global _left, _end
    begun, around = _now(), _end
    if not hasattr(signal, "SIGPROF") or current_thread() is not main_thread():
        yield
        return
    if not around:
        signal.signal(signal.SIGPROF, _stop)
    try:
        share = max((around - begun if around else _left) / 2, _LEAST)
        _end = begun + (seconds if seconds and not around else share)
        signal.setitimer(signal.ITIMER_PROF, _end - begun)
        yield
    finally:
        _end, now = around, _now()
        signal.setitimer(signal.ITIMER_PROF, max(around - now, _LEAST) if around else 0)
        _left -= 0 if around or seconds else now - begun


def _stop(signal_number: int, frame: FrameType | None) -> None:
    if not _end:
        return  # the outermost block ended meanwhile
    left = _end - _now()  # the timer counts what other threads take, too
    if left > 0 or _is_not_to_stop(frame):
        signal.setitimer(signal.ITIMER_PROF, max(left, _LEAST))
    else:
        signal.setitimer(signal.ITIMER_PROF, _AGAIN)
        raise TimeExceeded


def _is_not_to_stop(frame: FrameType | None) -> bool:
    """Whether this is a block's begin or end, or what the garbage collector calls: it passes
    no exception on.
    """
    return frame is not None and (
        frame.f_globals.get("__name__") in _MANAGERS
        or any(getattr(call, "__code__", None) is frame.f_code for call in gc.callbacks)
    )
