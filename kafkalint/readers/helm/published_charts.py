"""What a repository shows of a published chart: its source, and the URL of its chart repository."""

import posixpath
from collections.abc import Callable

from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.readers.helm.chart_values import find_bundle, recognise
from kafkalint.readers.helm.releases import ChartReference
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import yaml
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace


def with_local_source(chart: ChartReference, top: str, workspace: Workspace) -> ChartReference:
    """Return a published chart with the directory of its source, if that is below `top`.

    The source is the only chart with the same name and exact version. A known chart has none,
    because its publisher builds it from other files.
    """
    if not chart.name or not chart.version or is_known(chart):
        return chart
    name = posixpath.basename(chart.name)
    paths = (path for path in workspace.below(top) if posixpath.basename(path) == "Chart.yaml")
    directories = []
    for text in file_search.files_with(paths, has_all(name, chart.version), workspace):
        for description in yaml.roots(text):
            if (description.word("name"), description.word("version")) == (name, chart.version):
                directories.append(posixpath.dirname(text.path))
    return chart._replace(directory=directories[0]) if len(directories) == 1 else chart


def has_all(*words: str) -> Callable[[str], bool]:
    """Return a test for whether a text contains every word."""
    return lambda text: all(word in text for word in words)


def is_known(chart: ChartReference) -> bool:
    """Return whether the data of known charts covers a chart, or one that it bundles."""
    if recognise(chart.repository, chart.name, chart.version):
        return True
    return find_bundle(chart.repository, chart.name, chart.version) is not None


def with_repository_url(chart: ChartReference, top: str, workspace: Workspace) -> ChartReference:
    """Return a Kafka chart with the URL of its HelmRepository, if the files below `top` agree."""
    if not is_broker_chart(chart.name) or is_known(chart):
        return chart
    urls = set()
    has_keywords = has_all("HelmRepository", "url:", chart.repository)
    for text in file_search.files_with(workspace.below(top), has_keywords, workspace):
        for resource in objects.read(text).objects:
            if (resource.kind, resource.name) == ("HelmRepository", chart.repository):
                urls.add(resource.root.word("spec", "url"))
    return chart._replace(repository=urls.pop()) if len(urls) == 1 else chart
