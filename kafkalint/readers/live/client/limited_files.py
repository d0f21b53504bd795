"""Files that the settings of a client name, read up to a length: a device has no end."""

from __future__ import annotations

import errno
import os
from pathlib import Path

MAX_BYTES = 20_000_000


def content(path: str | Path) -> bytes:
    """Raises OSError, also for more than MAX_BYTES."""
    with Path(path).open("rb") as file:
        data = file.read(MAX_BYTES + 1)
    if len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
    return data
