"""Releases of local Helm charts."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from kafkalint.core import crashes
from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.helm import deployed_charts
from kafkalint.syntax import yaml
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace.discovery import Discovery
from kafkalint.workspace.environment_files import DEVELOPMENT, chart_values, environment_word
from kafkalint.workspace.workspace import Files


class Release(NamedTuple):
    """The values that override a chart's defaults, and the files that set them."""

    values: Mapping
    files: frozenset[str]
    is_for_development: bool = False


def deployed(
    discovered: Discovery, files: Files, notices: list[Notice]
) -> dict[str, list[Release]]:
    """Return the releases that Argo CD and Flux define, by chart directory."""
    by_chart: dict[str, list[Release]] = {}
    for file in discovered.files:
        may_deploy = any(kind.encode() in file.content for kind in deployed_charts.KINDS)
        if not may_deploy or not file.path.endswith((".yaml", ".yml")):
            continue
        if files.trust_group(file.path):  # keep trusted values away from untrusted templates
            continue
        is_for_development = environment_word(file.path).lower() in DEVELOPMENT
        with (
            crashes.contained(notices, "reading what it installs", file.path),
            suppress(InputError),
        ):
            resources = objects.read(files.take(file.path, file.written)).objects
            for resource in (item for item in resources if item.kind in deployed_charts.KINDS):
                for chart in deployed_charts.read(resource, files):
                    if chart.path and chart.written.entries:
                        release = Release(chart.written, chart.files, is_for_development)
                        by_chart.setdefault(posixpath.normpath(chart.path), []).append(release)
    return by_chart


def releases_to_audit(folder: str, releases: Sequence[Release], files: Files) -> Sequence[Release]:
    """Select the releases of a chart to audit.

    If no release uses a production values file, each such file counts as a release, regardless
    of .helmignore. Development releases count only if there are no others.
    """
    chosen = [release for release in releases if not release.is_for_development]
    paths = chart_values(folder, files.list)
    if all(release.files.isdisjoint(paths) for release in chosen):
        chosen += _releases_from_files(paths, files)
    return chosen or releases


def _releases_from_files(paths: Sequence[str], files: Files) -> Iterator[Release]:
    for path in paths:
        try:
            text = files.read(path)
            values = text and yaml.read(text) and deployed_charts.parse_values(text)
        except InputError as problem:
            files.leave_out(path, problem)
            continue
        if values and values.entries:
            yield Release(values, frozenset({path}))
