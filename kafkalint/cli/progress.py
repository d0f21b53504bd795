"""A transient progress line on the terminal."""

import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from kafkalint.cli.terminal import terminal_width
from kafkalint.core import log
from kafkalint.core.visible import visible
from kafkalint.reporters.text.paint import columns, fitted

WIDTH = 78
QUIET_SECONDS = 1.0
"""The delay before progress is first shown."""


@contextmanager
def progress(subject: str = "") -> Iterator[Callable[[str], None]]:
    """Yield a function that shows the current step on standard error, if that is a terminal.

    An empty step clears the line, which must precede any other output. The log of `--verbose`
    replaces the line.
    """
    stream = sys.stderr
    is_main_thread = threading.current_thread() is threading.main_thread()
    if log.is_enabled() or not (stream and stream.isatty() and is_main_thread):
        yield lambda step: None
        return
    due = time.monotonic() + QUIET_SECONDS
    current = ""
    shown = 0
    width = min(WIDTH, terminal_width(stream) - 1)  # a line that wraps cannot be overwritten

    def show(step: str) -> None:
        nonlocal current, shown
        current = step
        if (step or shown) and time.monotonic() >= due:
            text = ": ".join(filter(None, ("kafkalint", subject, step)))
            line = fitted(visible(text), width) if step else ""
            padding = " " * (shown - columns(line))
            shown = columns(line)
            stream.write(f"\r{line}{padding}" if step else f"\r{padding}\r")
            stream.flush()

    try:
        with _alarm(QUIET_SECONDS, lambda: None if shown else show(current)):
            yield show
    finally:
        show("")


@contextmanager
def _alarm(seconds: float, action: Callable[[], None]) -> Iterator[None]:
    """Run `action` once after a delay, without a thread, which would rule out forking workers."""
    if sys.platform == "win32":
        yield
        return
    previous = signal.signal(signal.SIGALRM, lambda *_: action())
    signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, previous)
