"""Where findings are, in SARIF's terms: URIs relative to the repository, and regions."""

from __future__ import annotations

import os
from collections.abc import Iterable
from functools import lru_cache
from pathlib import Path
from urllib.parse import quote

import sarif_om as om

from kafkalint.core.values import Origin, is_piped
from kafkalint.engine.findings import Edit
from kafkalint.reporters._lines import Lines
from kafkalint.reporters._locations import Repository


class LocationFactory:
    """Makes locations of the paths of a report."""

    def __init__(self, lines: Lines) -> None:
        self._lines = lines
        self._repository = Repository()
        self._uri = lru_cache(maxsize=None)(self._make_uri)

    def location(
        self,
        origin: Origin,
        subject: str = "",
        message: str = "",
        number: int = -1,
    ) -> om.Location:
        """Convert an origin to a SARIF location; `number` is its related-location ID."""
        name = origin.address or origin.logical or subject
        return om.Location(
            id=number,
            physical_location=self._physical(origin) if origin.path else None,
            logical_locations=[_logical(name, subject)] if name else None,
            message=om.Message(text=message) if message else None,
        )

    def change(self, path: str, edits: Iterable[Edit]) -> om.ArtifactChange:
        """Convert the edits of one file to a SARIF artifact change."""
        return om.ArtifactChange(
            artifact_location=om.ArtifactLocation(uri=self._uri(path)),
            replacements=[self._replacement(edit) for edit in edits],
        )

    def _replacement(self, edit: Edit) -> om.Replacement:
        """Convert an edit, adding the missing newline when appending to a file."""
        text, region = "\n".join(edit.new), om.Region(start_line=edit.line, start_column=1)
        if edit.old:
            region.end_line, region.end_column = edit.end_line, len(edit.old[-1]) + 1
        elif self._lines.line(edit.path, edit.line) is None and edit.line > 1:
            column = len(self._lines.line(edit.path, edit.line - 1) or "") + 1
            region = om.Region(start_line=edit.line - 1, start_column=column, end_column=column)
            text = f"\n{text}"
        else:
            region.end_column = 1
            text += "\n"
        return om.Replacement(deleted_region=region, inserted_content=om.ArtifactContent(text=text))

    def _physical(self, origin: Origin) -> om.PhysicalLocation:
        return om.PhysicalLocation(
            artifact_location=om.ArtifactLocation(uri=self._uri(origin.path)),
            region=self._region(origin),
        )

    def _region(self, origin: Origin) -> om.Region:
        """Return the origin's region, or the start of the file if it has no span."""
        if origin.span is None:
            return om.Region(start_line=1, start_column=1, end_line=1, end_column=1)
        line, column, end_line, end_column = origin.span
        return om.Region(
            start_line=line,
            start_column=column,
            end_line=end_line,
            end_column=end_column,
        )

    def _make_uri(self, path: str) -> str:
        """Return a repository-relative URI, or a file URI for a path outside the repository."""
        inside = path if is_piped(path) else self._repository.path(path)
        return quote(os.fsencode(inside)) if inside else Path(path).resolve().as_uri()


def _logical(name: str, subject: str) -> om.LogicalLocation:
    return om.LogicalLocation(
        fully_qualified_name=name, name=subject if subject and subject != name else None
    )
