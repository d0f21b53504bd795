"""Charts whose templates define the Argo CD Applications of local charts: an "app of apps".

Such a chart is often installed once, with a command that is not in the repository. Its defaults
therefore count only if no file gives it other values, and if they install Kafka for production.
If another such chart installs it, it is rendered with the values that this chart passes.

https://argo-cd.readthedocs.io/en/stable/operator-manual/cluster-bootstrapping/
"""

import posixpath
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import chain

from kafkalint.core.regex import regex
from kafkalint.readers.helm import deployed_charts, known_dependencies, local_charts, releases
from kafkalint.readers.helm.application_sets import UNRESOLVED
from kafkalint.readers.helm.dependencies import chart_index
from kafkalint.readers.helm.deployed_charts import Filter
from kafkalint.readers.helm.installers import Installer
from kafkalint.readers.helm.releases import ChartReference, Release
from kafkalint.readers.kubernetes.helm_files import enclosing_chart
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.environment_files import environment_of
from kafkalint.workspace.workspace import Files

_METADATA_LINE = regex(r"(?m)^[ \t]*+(?:name|namespace|[\w.-]++/[\w.-]++): .*")
"""A line with the name, the namespace or a label of an object, on which no value depends."""
_SEPARATOR = regex(r"(?m)^(?=---)")
_KEY = regex(r"( *+)(\w++):")
_CONTROL_TAG = regex(r"\{\{-?\s*+(?:(?:if|else|end|range|with)\b|\$\w++ *+:?=)[^{}]*+\}\}")
_VALUES_KEY = regex(r"\b(?:values|valuesObject|valueFiles|parameters|fileParameters|plugin)\W?:")
_INSERTED_KEYS = regex(r"(?:^[ -]*+|(?:\bhelm|\bsources?|<<): *+)\{\{|\bn?indent\b")
_COMMENT = regex(r"(?s)\{\{-?\s?/\*.*?(?:\*/\s?-?\}\}|\Z)")
# Our limits on the charts that install each other, since each installation costs a rendering.
_MAX_DEPTH = 3
_MAX_INSTALLATIONS = 10

type ReleasesByChart = dict[str, list[Release]]
"""The releases of local charts, by the directory of the chart of Applications that defines them."""


def is_template_of(directory: str, path: str) -> bool:
    """Return whether a file is a template of the chart in `directory`."""
    return path.startswith(posixpath.join(directory, "templates/"))


def directories(unevaluated: Iterable[tuple[ChartReference, str]], files: Files) -> list[str]:
    """Return the charts whose templates define releases of local charts.

    Args:
        unevaluated: The chart and the file of each release that could not be evaluated.
        files: The files of the audit.
    """
    charts = set()
    for chart, path in unevaluated:
        if chart.directory is not None and "/templates/" in f"/{path}":
            charts.add(enclosing_chart(path, files))
    return sorted(chart for chart in charts if chart is not None)


def passes_values(release: Release, manifest: Text) -> bool:
    """Return whether a release has values, or the logic of its unrendered template may add some."""
    if release.layers or "/templates/" not in f"/{manifest.path}":
        return bool(release.layers)
    document = _COMMENT.sub("", _document_at(release.origin.line, manifest))
    for line in _source_lines(document):
        if _VALUES_KEY.search(line) or _INSERTED_KEYS.search(_CONTROL_TAG.sub("", line)):
            return True
    return False


def _document_at(line: int, manifest: Text) -> str:
    end = manifest.line
    for document in _SEPARATOR.split(manifest.code):
        end += document.count("\n")
        if line < end:
            break
    return document


def _source_lines(document: str) -> Iterator[str]:
    """Yield the lines of an Application's sources in all branches; all lines if it has none."""
    source_indentation = -1
    has_source = False
    for line in document.splitlines():
        key = _KEY.match(line)
        if key and key[2] in ("source", "sources", "sourceHydrator"):
            source_indentation = len(key[1])
            has_source = True
        elif key and len(key[1]) <= source_indentation:
            source_indentation = -1
        if source_indentation >= 0:
            yield line
    if not has_source:
        yield from document.splitlines()


@dataclass(frozen=True)
class ApplicationCharts:
    """The charts of Applications of one audit, with everything that may install them.

    Attributes:
        has_other_values: Whether the user, a helmfile, a parent chart or a values file other than
            the given ones may supply values to the chart in a directory.
    """

    files: Files
    installers: Iterable[Installer]
    manifests: Sequence[Text]
    has_other_values: Callable[[str, Collection[str]], bool]

    def releases(self, directory: str, is_wanted: Filter) -> ReleasesByChart:
        """Return the releases of the wanted charts that a chart and those above it define.

        The result is empty if they do not show how Kafka is deployed for production.
        """
        wanted: ReleasesByChart = {}
        for chart, declared in self._follow(directory, ()).items():
            wanted[chart] = [release for release in declared if is_wanted(release.chart)]
        together = list(chain.from_iterable(wanted.values()))
        if not any(_has_brokers(release, self.files) for release in together):
            return {}  # Whoever installs it may add Kafka.
        if not _installs_each_for_production(together):
            return {}  # Whoever installs it may override a default such as `env: dev`.
        return wanted

    def _follow(self, directory: str, below: tuple[str, ...]) -> ReleasesByChart:
        """Render a chart after those that pass values to it; return nothing if any is unknown.

        `below` holds the charts that wait for its releases.
        """
        waiting = (*below, directory)
        followed: ReleasesByChart = {}
        for path in self._installing_files(directory, waiting):
            chart = enclosing_chart(path, self.files)
            if chart is None or not is_template_of(chart, path) or len(waiting) == _MAX_DEPTH:
                return {}
            if chart not in followed:
                followed |= self._follow(chart, waiting)
            if not _releases_of(directory, followed.get(chart, ())):
                return {}  # Whoever installs that chart may add this one.
        installations = _releases_of(directory, chain.from_iterable(followed.values()))
        if self._has_unknown_values(directory, installations, (*waiting, *followed)):
            return {}

        declared = _defined_releases(directory, installations, self.files)
        if not declared or any(map(_is_computed, declared)):
            return {}
        with_values = {release.chart.directory for release in declared if release.layers}
        if not with_values.isdisjoint((directory, *followed)):
            return {}  # It installs itself, or a chart above it, with other values.
        return {**followed, directory: declared}

    def _installing_files(self, directory: str, ignored: Sequence[str]) -> list[str]:
        """Return the files that install a chart, if any of them may pass values to it.

        The templates of the `ignored` charts do not count.
        """

        def may_be_chart(chart: ChartReference) -> bool:
            if chart.directory is None:
                return False
            return fnmatchcase(directory, chart.directory.replace(UNRESOLVED, "*"))

        with_values = []
        with_defaults = []
        for text in self.manifests:
            if any(is_template_of(chart, text.path) for chart in ignored):
                continue
            declared = deployed_charts.read(text, self.files, [], may_be_chart)
            if any(passes_values(release, text) for release in declared):
                with_values.append(text.path)
            elif _releases_of(directory, declared):
                with_defaults.append(text.path)
        return with_values + with_defaults if with_values else []

    def _has_unknown_values(
        self, directory: str, installations: Sequence[Release], rendered: Sequence[str]
    ) -> bool:
        if len(installations) > _MAX_INSTALLATIONS:
            return True
        if any(release.missing or release.replaces_defaults for release in installations):
            return True
        for installer in self.installers:
            is_rendered = any(is_template_of(chart, installer.path) for chart in rendered)
            if not is_rendered and _may_pass_values(installer, directory, self.files):
                return True
        used = {path for release in installations for path in release.unit.files}
        return self.has_other_values(directory, used)


def _releases_of(directory: str, declared: Iterable[Release]) -> list[Release]:
    return [release for release in declared if release.chart.directory == directory]


def _may_pass_values(installer: Installer, directory: str, files: Files) -> bool:
    if not installer.files and not installer.inline:
        return False
    if installer.chart == ".":  # The script may have changed to the chart's directory.
        script = read_or_none(files, installer.path)
        if script is not None and directory in script.code:
            return True
    return installer.may_install(directory, files)


def _defined_releases(
    directory: str, installations: Sequence[Release], files: Files
) -> list[Release]:
    """Return what a chart defines in all its installations; without any, with its defaults."""
    if not installations:
        no_values = releases.empty_values(posixpath.join(directory, "values.yaml"))
        rendered = _rendered_releases(directory, no_values, files)
        return [_defined_by(release, directory, files) for release in rendered]

    declared = []
    for installation in installations:
        rendered = _rendered_releases(directory, installation.values, files)
        if not rendered:
            return []
        for release in rendered:
            declared.append(_within(installation, _defined_by(release, directory, files)))
    return list(releases.with_distinct_paths(declared))


def _rendered_releases(directory: str, values: Mapping, files: Files) -> list[Release]:
    """Return the releases of all local charts; none unless every template renders completely."""
    incomplete: list[str] = []
    chart = local_charts.render(
        directory, files, lambda path, _reason: incomplete.append(path), values
    )
    if incomplete or chart.failed or chart.lacking_values or chart.lacking_definitions:
        return []

    declared: list[Release] = []
    for text in chart.texts.values():
        defined = deployed_charts.read(text, files, [], _is_local)
        if defined and _depends_on_release(read_or_none(files, text.path)):
            return []
        declared += defined
    return declared


def _depends_on_release(template: Text | None) -> bool:
    """Return whether values may depend on the name or namespace that the installer chooses."""
    return template is None or ".Release." in _METADATA_LINE.sub("", template.code)


def _is_local(chart: ChartReference) -> bool:
    return chart.directory is not None


def _is_computed(release: Release) -> bool:
    has_computed_path = "{" in (release.chart.directory or "")
    return has_computed_path or UNRESOLVED in dict(release.layers)


def _has_brokers(release: Release, files: Files) -> bool:
    return any(known_dependencies.broker_sources(release.chart.directory or "", chart_index(files)))


def _installs_each_for_production(declared: Sequence[Release]) -> bool:
    for_production = {
        release.chart
        for release in declared
        if environment_of(release.unit.environment) in ("", "production")
    }
    return all(release.chart in for_production for release in declared)


def _defined_by(release: Release, directory: str, files: Files) -> Release:
    defaults = posixpath.join(directory, "values.yaml")
    unit = replace(release.unit, application_chart=directory or ".")
    if releases.exists(defaults, files):
        unit = replace(unit, files=(*unit.files, defaults))
    return replace(release, unit=unit)


def _within(installation: Release, release: Release) -> Release:
    """Return a release with the files and environment of the one that installs its Application."""
    unit = replace(
        release.unit,
        files=tuple(dict.fromkeys((*release.unit.files, *installation.unit.files))),
        environment=release.unit.environment or installation.unit.environment,
        application_chart=installation.unit.application_chart,
    )
    return replace(release, unit=unit, caveats=release.caveats + installation.caveats)
