"""Locations of findings, relative to the repository."""

from __future__ import annotations

import os
from pathlib import Path

from kafkalint.core.values import Origin, Span, is_piped
from kafkalint.core.visible import visible_name
from kafkalint.engine.findings import Finding
from kafkalint.workspace import disk


class Repository:
    """The repository around the working directory, which paths of a report start from."""

    def __init__(self) -> None:
        self._here = Path.cwd()
        around = os.environ.get("GITHUB_WORKSPACE", "")
        is_inside = bool(around) and self._here.is_relative_to(around)
        self._root = disk.repository(str(self._here)) or (around if is_inside else str(self._here))

    def path(self, path: str) -> str:
        """Return the POSIX path relative to the repository root; "" if it is outside."""
        relative = Path(os.path.relpath(self._here / path, self._root))
        return "" if is_piped(path) or relative.parts[:1] == ("..",) else relative.as_posix()


def origins(finding: Finding) -> list[Origin]:
    """Return a finding's file locations, the primary one first.

    A finding of a running cluster has a file that the cluster is known from, where there is one.
    """
    in_files = [origin for origin in dict.fromkeys(finding.locations) if origin.path]
    if in_files:
        return in_files
    logical = finding.locations[0].logical if finding.locations else ""
    anchor = finding.cluster.anchor
    if anchor.path:
        return [anchor._replace(logical=logical)]
    return [Origin(path, Span(1, 1, 1, 1), logical) for path in finding.cluster.files[:1]] or [
        Origin("", None, logical)
    ]


def location(origin: Origin) -> str:
    """Return "infra/compose.yml:14:7", which editors can open, or "broker 1 · log.dirs"."""
    if not origin.path:
        return " ".join(visible_name(origin.logical).split())
    path = visible_name(origin.path)
    position = f"{path}:{origin.span.line}:{origin.span.column}" if origin.span else path
    source = f" ({visible_name(origin.address)})" if origin.address else ""
    return address(origin) or position + source


def address(origin: Origin) -> str:
    """Return the resource's address if it replaces the position in reports, otherwise ""."""
    name = visible_name(origin.address or origin.logical) if origin.is_generated else ""
    return f"{visible_name(origin.path)} ({name})" if name and not is_piped(origin.path) else name
