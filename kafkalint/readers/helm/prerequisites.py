"""What `helm template` needs in order to render a local chart as an installation would."""

import posixpath
from collections.abc import Iterator

from kafkalint.core.render_commands import HelmPrerequisites
from kafkalint.readers.helm.capabilities import guarded_apis
from kafkalint.readers.helm.dependencies import ChartIndex, Dependency
from kafkalint.syntax.source_map import without_marks

_LOCK_FILES = ("Chart.lock", "requirements.lock")


def prerequisites(directory: str, index: ChartIndex) -> HelmPrerequisites:
    """Return the prerequisites of the chart in `directory`."""
    unbuilt = tuple(_unbuilt_charts(directory, index, set()))
    urls = (url for chart in unbuilt for url in _locked_repositories(chart, index))
    return HelmPrerequisites(
        repositories=tuple(dict.fromkeys(urls)),
        unbuilt_charts=unbuilt,
        api_versions=guarded_apis(list(templates(directory, index))),
    )


def _unbuilt_charts(directory: str, index: ChartIndex, seen: set[str]) -> Iterator[str]:
    """Yield the charts that lack a dependency, innermost first, because Helm does not recurse."""
    if directory in seen or directory.endswith(".tgz"):
        return
    seen.add(directory)
    lacks_dependency = False
    for dependency in index.dependencies(directory):
        is_vendored = _is_vendored(dependency, directory, index)
        is_local = is_vendored or _repository(dependency).startswith("file://")
        if is_local and dependency.directory is not None:
            yield from _unbuilt_charts(dependency.directory, index, seen)
        lacks_dependency |= not is_vendored
    if lacks_dependency:
        yield directory


def _is_vendored(dependency: Dependency, parent: str, index: ChartIndex) -> bool:
    subcharts = posixpath.join(parent, "charts")
    if dependency.directory is not None:
        return posixpath.dirname(dependency.directory) == subcharts
    archive = f"{subcharts}/{dependency.entry.get('name')}-{dependency.entry.get('version')}.tgz"
    return without_marks(archive) in index.below(parent)


def _locked_repositories(directory: str, index: ChartIndex) -> list[str]:
    """Return the URLs that need `helm repo add`, which Helm requires only with a lock file."""
    if not any(index.read(posixpath.join(directory, name)) for name in _LOCK_FILES):
        return []
    urls = map(_repository, index.dependencies(directory))
    return [url for url in urls if url.startswith(("http://", "https://"))]


def _repository(dependency: Dependency) -> str:
    return without_marks(str(dependency.entry.get("repository") or ""))


def templates(directory: str, index: ChartIndex) -> Iterator[str]:
    """Yield the source of each template of a chart and its local dependencies."""
    for chart in (directory, *index.used_by(directory)):
        prefix = posixpath.join(chart, "templates/")
        for path in index.files(chart):
            if path.startswith(prefix) and (text := index.read(path)):
                yield text.plain
