"""Marks that skip a test where the operating system lacks a feature."""

import os
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

import pytest


def _can_create_links() -> bool:
    """Return whether this process can create symbolic links.

    Windows requires a privilege, and Wine reports success without creating the link.
    """
    with tempfile.TemporaryDirectory() as directory:
        link = Path(directory, "link")
        with suppress(OSError):
            link.symlink_to("target")
        return link.is_symlink()


_IS_WINDOWS = sys.platform == "win32"

needs_links = pytest.mark.skipif(not _can_create_links(), reason="cannot create symbolic links")
needs_pipes = pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="cannot create named pipes")
needs_posix_permissions = pytest.mark.skipif(_IS_WINDOWS, reason="Windows has no file modes")
needs_posix_names = pytest.mark.skipif(_IS_WINDOWS, reason="Windows rejects these file names")
