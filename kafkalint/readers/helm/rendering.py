"""The pipeline stage that turns Helm releases into manifests and clusters."""

import posixpath
from collections.abc import Sequence
from dataclasses import replace

from kafkalint.readers import helm
from kafkalint.readers.interface import Rendering, Selection, SourceFile
from kafkalint.readers.kubernetes import helm_files
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.workspace import Files, report_path


def render(
    discovered: Discovery,
    selection: Selection,
    files: Files,
    claims: Claims,
    built: Sequence[SourceFile] = (),
) -> Rendering:
    """Evaluate the selected releases.

    `built` holds the releases that Kustomize overlays build, with the resources that they use.
    """
    charts = _enclosing_charts(discovered, selection, files)
    is_excerpt = _selects_yaml_below_root(selection, files)
    is_claimed = built or any(helm.NAME in file.sources for file in discovered.files)
    has_releases = charts or is_claimed or selection.values or (is_excerpt and not discovered.files)
    if not has_releases and not discovered.packed_charts:
        return Rendering()
    from kafkalint.readers.helm.units import Units
    from kafkalint.readers.helm.units.output import Output

    if not has_releases:
        return Output(packed=discovered.packed_charts)
    output = Units(selection, files, claims).evaluate(discovered, charts, built)
    return replace(output, packed=discovered.packed_charts)


def _enclosing_charts(discovered: Discovery, selection: Selection, files: Files) -> set[str]:
    """Return the directories of the charts that contain a discovered or selected path."""
    paths = [file.path for file in discovered.files]
    paths += [f"{path}/" for path in selection.paths]
    paths += discovered.packed_charts
    charts = set()
    one_in_each_directory = {posixpath.dirname(path): path for path in paths}
    for path in one_in_each_directory.values():
        chart = helm_files.enclosing_chart(path.removeprefix("./"), files)
        if chart is not None:
            charts.add(chart)
    return charts


def _selects_yaml_below_root(selection: Selection, files: Files) -> bool:
    """Return whether a selected path, other than a repository's root, is or holds a YAML file."""
    for selected in selection.paths:
        if report_path(files.repository(f"{selected}/")) == selected:
            continue
        paths = (selected, *files.list(selected))
        if any(path.endswith((".yaml", ".yml", ".gotmpl")) for path in paths):
            return True
    return False
