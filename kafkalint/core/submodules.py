"""Listing of a package's modules without `pkgutil`, which is slow to import."""

from __future__ import annotations

import os
from collections.abc import Iterable


def names(package: Iterable[str]) -> list[str]:
    """Return the sorted names of the public modules and packages in a `__path__`."""
    entries = {name.partition(".") for folder in package for name in os.listdir(folder)}
    return sorted(name for name, _, ending in entries if name[:1] > "_" and ending in ("", "py"))
