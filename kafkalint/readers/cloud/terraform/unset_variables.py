"""Notices about unset variables that an unloaded variable file would set."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from kafkalint.core.notices import Notice
from kafkalint.readers.cloud.terraform.root_module import RootModule

_MAX_LISTED = 3


def notices(root: RootModule) -> Iterator[Notice]:
    """Yield a notice that suggests --var-file if unloaded files define unset variables."""
    configuration = root.configuration
    supplied = {**root.supplied.fallback, **root.supplied.overriding}
    unset = {
        name: block
        for name, block in configuration.variables.items()
        if "default" not in block.body.attributes
        and name not in configuration.variable_values
        and (name not in supplied or supplied[name].is_unknown)
    }
    offered = root.supplied.offered
    files = [path for path, values in offered.items() if unset.keys() & values.keys()]
    if not files:
        return
    first = next(iter(unset.values())).origin
    shown = [posixpath.relpath(path, root.folder or ".") for path in files[:_MAX_LISTED]]
    more = ", …" if len(files) > _MAX_LISTED else ""
    verb = "is" if len(files) == 1 else "are"
    message = (
        f"variables have no value here, and {', '.join(shown)}{more} {verb} not loaded "
        f"automatically: choose one with --var-file"
    )
    yield Notice("unresolved", first.path, first.line, message)
