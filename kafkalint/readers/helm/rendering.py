"""The pipeline stage that turns Helm releases into manifests and clusters."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.record import replace
from kafkalint.readers import helm
from kafkalint.readers.interface import Rendering, Selection, SourceFile
from kafkalint.workspace.discovery import Claims, Discovery
from kafkalint.workspace.workspace import Files, report_path


def render(
    discovered: Discovery,
    selection: Selection,
    files: Files,
    claims: Claims,
    built: Sequence[SourceFile] = (),
) -> Rendering:
    """Evaluate the selected releases, and register the rendered charts in `files`.

    `built` holds the releases that Kustomize overlays build, with the resources that they use.
    """
    paths = [*(file.path for file in discovered.files), *(f"{path}/" for path in selection.paths)]
    paths += discovered.packed_charts
    directories = {files.enclosing_chart(path.removeprefix("./")) for path in paths}
    is_excerpt = any(
        path.endswith((".yaml", ".yml", ".gotmpl"))
        for start in selection.paths
        if report_path(files.repository(f"{start}/")) != start
        for path in (start, *files.list(start))
    )
    is_claimed = built or any(helm.NAME in file.sources for file in discovered.files)
    charts = {directory for directory in directories if directory is not None}
    has_releases = charts or is_claimed or selection.values or (is_excerpt and not discovered.files)
    if not has_releases and not discovered.packed_charts:
        return Rendering()
    from kafkalint.readers.helm.units import Output, Units

    if not has_releases:
        return Output(packed=discovered.packed_charts)
    output = Units(selection, files, claims).evaluate(discovered, charts, built)
    return replace(output, packed=discovered.packed_charts)
