"""Helpers for the log that `--verbose` shows.

Modules log at the level DEBUG to `logging.getLogger(__name__)`. A message may contain paths, names
and counts. It must not contain the contents of a file, the value of a variable or a client setting,
or the text of an exception, unless that has been redacted.
"""

import logging
import time
from collections.abc import Iterator
from contextlib import contextmanager

PACKAGE_LOGGER = logging.getLogger("kafkalint")
"""The parent of all loggers of kafkalint."""


def is_enabled() -> bool:
    """Return whether the log is written, so that preparing a message is worth its cost."""
    return PACKAGE_LOGGER.isEnabledFor(logging.DEBUG)


@contextmanager
def timed(logger: logging.Logger, activity: str) -> Iterator[None]:
    """Log the elapsed time of a block, and the type of the exception if one ends it.

    Args:
        logger: The logger of the calling module.
        activity: The start of the message, such as "stage link".
    """
    start = time.monotonic()
    try:
        yield
    except BaseException as error:
        seconds = time.monotonic() - start
        logger.debug("%s: %s after %.3f s", activity, type(error).__name__, seconds)
        raise
    logger.debug("%s: %.3f s", activity, time.monotonic() - start)


@contextmanager
def muted() -> Iterator[None]:
    """Suspend the log in all threads, for an internal audit that would repeat earlier lines."""
    level = PACKAGE_LOGGER.level
    PACKAGE_LOGGER.setLevel(logging.WARNING)
    try:
        yield
    finally:
        PACKAGE_LOGGER.setLevel(level)
