"""The type of every command-line parameter that is a path."""

import click

from kafkalint.core import paths
from kafkalint.workspace import disk


class LocalPath(click.Path):
    """A path of this machine, converted to "/" as its separator."""

    def convert(
        self, value: paths.StrPath, param: click.Parameter | None, ctx: click.Context | None
    ) -> str:
        """Validate a path like `click.Path`, and return it with "/"."""
        path = disk.as_stored(paths.with_slashes(value))
        super().convert(path, param, ctx)
        return path
