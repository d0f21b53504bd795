"""What the project's own Helm charts are installed with."""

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
from kafkalint.workspace.environment_files import DEVELOPMENT, chart_values, telling_word
from kafkalint.workspace.workspace import Files


class Release(NamedTuple):
    """The values that a chart gets beside its own, and the files that they are written in."""

    values: Mapping
    files: frozenset[str]
    is_for_development: bool = False


def deployed(
    discovered: Discovery, files: Files, notices: list[Notice]
) -> dict[str, list[Release]]:
    """What applications of Argo CD and releases of Flux set, by the folder of their chart."""
    by_chart: dict[str, list[Release]] = {}
    for file in discovered.files:
        may_deploy = any(kind.encode() in file.content for kind in deployed_charts.KINDS)
        if not may_deploy or not file.path.endswith((".yaml", ".yml")):
            continue
        if files.trust_group(file.path):  # a step's values are not for a stranger's templates
            continue
        is_for_development = telling_word(file.path).lower() in DEVELOPMENT
        with (
            crashes.contained(notices, "reading what it installs", file.path),
            suppress(InputError),
        ):
            resources = objects.read(files.take(file.path, file.written)).objects
            for each in (each for each in resources if each.kind in deployed_charts.KINDS):
                for chart in deployed_charts.read(each, files):
                    if chart.path and chart.written.entries:
                        release = Release(chart.written, chart.files, is_for_development)
                        by_chart.setdefault(posixpath.normpath(chart.path), []).append(release)
    return by_chart


def judged(folder: str, releases: Sequence[Release], files: Files) -> Sequence[Release]:
    """Which `releases` of the chart in a folder count, and its files for production.

    Where no release takes any of these files, Helm itself may be given them, whatever .helmignore
    says. Releases for development count only where there is nothing else.
    """
    chosen = [each for each in releases if not each.is_for_development]
    paths = chart_values(folder, files.list)
    if all(each.files.isdisjoint(paths) for each in chosen):
        chosen += _of_files(paths, files)
    return chosen or releases


def _of_files(paths: Sequence[str], files: Files) -> Iterator[Release]:
    for path in paths:
        try:
            text = files.read(path)
            values = text and yaml.read(text) and deployed_charts.values_in(text)
        except InputError as problem:
            files.leave_out(path, problem)
            continue
        if values and values.entries:
            yield Release(values, frozenset({path}))
