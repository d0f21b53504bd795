"""Size-limited file reads: a configured path may be an endless device."""

from __future__ import annotations

import errno
import os
from pathlib import Path

MAX_BYTES = 20_000_000


def content(path: str | Path) -> bytes:
    """Read a file. Raises OSError on failure or if it exceeds MAX_BYTES."""
    with Path(path).open("rb") as file:
        data = file.read(MAX_BYTES + 1)
    if len(data) > MAX_BYTES:
        raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
    return data
