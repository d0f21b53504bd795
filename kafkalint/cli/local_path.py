"""The type of every command-line parameter that is a path."""

from __future__ import annotations

import click

from kafkalint.core import paths


class LocalPath(click.Path):
    """A path of this machine, converted to "/" as its separator."""

    def convert(
        self, value: paths.StrPath, param: click.Parameter | None, ctx: click.Context | None
    ) -> str:
        """Validate a path like `click.Path`, and return it with "/"."""
        super().convert(value, param, ctx)
        return paths.with_slashes(value)
