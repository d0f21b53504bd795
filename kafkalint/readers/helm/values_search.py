"""The search for a file with the values that the templates of a local chart lack."""

import posixpath
from collections.abc import Iterable, Iterator
from itertools import islice

from kafkalint.core.regex import regex
from kafkalint.readers.helm import releases
from kafkalint.readers.helm.chart_values import merged
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.local_charts import RenderedChart
from kafkalint.readers.helm.releases import Layer, Release
from kafkalint.readers.kubernetes.helm_files import enclosing_chart
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.tree_node import Mapping, Scalar, plain
from kafkalint.workspace import file_search
from kafkalint.workspace.environment_files import environment_of_file
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files

_VALUE = regex(r'\.Values((?:\.\w++| ++"[\w.-]++"){1,10})')
"""The keys of `.Values.a.b`, and of `index .Values "a" "b"`."""
_KEY = regex(r'(?<=")[\w.-]++(?=")|\w++')
_ENVIRONMENT_ORDER = ("production", "", "test", "development")
_MAX_PARSED_FILES = 200  # Our limit, for keys that most files of a repository have.

type _KeyPath = tuple[str, ...]


def candidates(
    release: Release, rendered: RenderedChart, index: ChartIndex, files: Files, excluded: Excluded
) -> list[Layer]:
    """Return the files of the repository that set a value which a failing template lacks.

    Those for production come first, then those for no environment, each by the number of such
    values. A file for another environment than the release's, or for another image, is left out.
    """
    directory = rendered.directory
    defaults = index.description(directory, "values.yaml") or releases.empty_values(directory)
    unset = set(_unset_values(merged(defaults, release.values), _read_values(rendered, index)))
    top = file_search.repository_root(posixpath.join(directory, "Chart.yaml"), files)
    paths = (
        path
        for path in files.below(top)
        if _may_supply(path, release, files) and not excluded.ignores(path)
    )
    words = {f"{keys[-1]}:" for keys in unset}
    texts = file_search.files_with(paths, lambda text: any(word in text for word in words), files)

    ranked = []
    for text in islice(texts, _MAX_PARSED_FILES):
        with failures.probing():
            values = yaml.mapping(text)
        if values is None or not releases.are_values(values) or _has_other_image(values):
            continue
        if count := sum(_is_set(values, keys) for keys in unset):
            ranked.append(
                (_ENVIRONMENT_ORDER.index(environment_of_file(text.path)), -count, text.path)
            )
    return [releases.load_layer(path, files) for _, _, path in sorted(ranked)]


def _read_values(rendered: RenderedChart, index: ChartIndex) -> Iterator[_KeyPath]:
    """Yield the values that the failing templates and the named templates refer to."""
    helpers = (path for path in rendered.templates if posixpath.basename(path).startswith("_"))
    subcharts = {item.directory: item.key for item in index.dependencies(rendered.directory)}
    for text in filter(None, map(index.read, (*rendered.lacking_values, *helpers))):
        subchart_key = subcharts.get(text.path.rpartition("/templates/")[0])
        for reference in _VALUE.findall(text.plain):
            keys = tuple(_KEY.findall(reference))
            is_global = keys[0] == "global"
            yield (subchart_key, *keys) if subchart_key and not is_global else keys


def _unset_values(values: Mapping, read: Iterable[_KeyPath]) -> Iterator[_KeyPath]:
    """Yield the empty ones among these values and their entries, which `with` may read."""
    for keys in read:
        entries = [(*keys, entry.key.text) for entry in values.mapping(*keys) or ()]
        yield from (path for path in (keys, *entries) if not _is_set(values, path))


def _is_set(values: Mapping, keys: _KeyPath) -> bool:
    value = values.get(*keys)
    if isinstance(value, Scalar):
        return bool(value.text) and not value.is_null
    return bool(plain(value))


def _has_other_image(values: Mapping) -> bool:
    image = values.word("image") or values.word("image", "repository")
    return bool(image) and "kafka" not in image


def _may_supply(path: str, release: Release, files: Files) -> bool:
    if not releases.is_named_like_values(path) or "/templates/" in f"/{path}":
        return False
    environment = environment_of_file(release.unit.path) if release.unit.values else ""
    if environment and environment_of_file(path) not in ("", environment):
        return False
    return enclosing_chart(path, files) in (None, release.chart.directory)
