"""The search for values of a local chart in files that no convention or installer ties to it.

A YAML file outside the charts counts if it has a section that is named after the chart, or only
keys that the chart reads, one of which no other chart has. Tests, examples and files for another
environment do not count.
"""

import posixpath
from collections.abc import Collection, Iterator
from functools import cache
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.interpreters.commands import is_illustration
from kafkalint.readers.helm import releases
from kafkalint.readers.helm.dependencies import ChartIndex
from kafkalint.readers.helm.known_dependencies import KnownCharts
from kafkalint.readers.kubernetes.helm_files import enclosing_chart
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping
from kafkalint.workspace import file_search
from kafkalint.workspace.access import read_or_none
from kafkalint.workspace.environment_files import (
    environment_of,
    environment_of_file,
    environment_word,
)
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files, as_utf8

_TOP_LEVEL_KEY = regex(rb"""\n["']?([\w-]++)["']?:""")
_COMMON_KEYS = frozenset(
    "replicaCount replicas image imagePullSecrets nameOverride fullnameOverride serviceAccount "
    "podAnnotations podLabels podSecurityContext securityContext service ingress resources "
    "livenessProbe readinessProbe autoscaling volumes volumeMounts nodeSelector tolerations "
    "affinity global enabled name namespace labels annotations env persistence metrics".split()
)
"""The keys of `helm create`, and others that do not show which chart they are for."""
_REGION = regex(r"(?i)[\w-]{0,20}(?:north|south|east|west|central)[\w-]{0,9}|(?:eu|us|ap)-?\d*")
"""The names of the regions of AWS, Google Cloud and Azure."""
_DEPLOYMENT_DIRECTORIES = releases.TARGETS | {"deploy", "deployment", "deployments", "config"}


class Candidate(NamedTuple):
    """Values that may be passed to a chart.

    Attributes:
        values: The values, or None if they are unavailable.
        section: The key above them in their file, or "".
        is_certain: Whether a command or a tool passes them to this chart.
        is_deployed: Whether that is known to be the installation of the release.
    """

    origin: Origin
    values: Mapping | None
    section: str = ""
    is_certain: bool = False
    is_deployed: bool = False


class _Chart(NamedTuple):
    """A local chart, the names that its section may have, and the top-level keys that it reads."""

    directory: str
    names: frozenset[str]
    keys: frozenset[str]


class DistantValues:
    """The YAML files outside all charts. Each repository is searched once."""

    def __init__(
        self, files: Files, excluded: Excluded, index: ChartIndex, known: KnownCharts
    ) -> None:
        self._files = files
        self._excluded = excluded
        self._index = index
        self._known = known
        self._keys_by_path = cache(self._scan)
        self._keys_of_others = cache(self._keys_of_other_charts)

    def candidates(self, directory: str, environment: str) -> Iterator[list[Candidate]]:
        """Yield the readings of each file that may have values for a chart, the likeliest first.

        Args:
            directory: The directory of the chart.
            environment: The environment that the name of its release shows, or "".
        """
        description = self._index.description(directory)
        names = {posixpath.basename(directory), description.word("name") if description else ""}
        chart = _Chart(directory, frozenset(names - {""}), frozenset(self._known.keys(directory)))
        chart_file = posixpath.join(directory, "Chart.yaml")
        keys_by_path = self._keys_by_path(file_search.repository_root(chart_file, self._files))
        for path in sorted(
            keys_by_path, key=lambda path: environment_of_file(path) != "production"
        ):
            keys = keys_by_path[path]
            may_be_whole = keys <= chart.keys and not keys <= _COMMON_KEYS
            if not may_be_whole and keys.isdisjoint(chart.names):
                continue
            if not _is_for(environment, path, keys_by_path) or not self._counts(path, chart_file):
                continue
            with failures.probing():
                values = yaml.mapping(read_or_none(self._files, path))
            if values is not None:
                readings = self._readings(values, chart)
            else:
                readings = self._invalid_reading(path, keys, chart)
            if readings:
                yield readings

    def _scan(self, top: str) -> dict[str, set[str]]:
        """Return the top-level keys of the files that may hold values, without parsing them."""
        keys_by_path = {}
        for path in self._files.below(top):
            if not releases.is_named_like_values(path) or "/templates/" in f"/{path}":
                continue
            try:
                content = as_utf8(self._files.source(path))
            except InputError, OSError:
                content = self._files.searchable_text(path).encode()
            keys = {key.decode() for key in _TOP_LEVEL_KEY.findall(b"\n" + content)}
            if releases.are_values(keys) and not releases.is_example(path):
                keys_by_path[path] = keys
        return keys_by_path

    def _counts(self, path: str, chart_file: str) -> bool:
        if is_illustration(path, chart_file) or self._excluded.ignores(path):
            return False
        is_above = path.startswith("../")  # Its parents would include the working directory.
        chart = enclosing_chart(local_paths.absolute(path) if is_above else path, self._files)
        return chart is None and not self._files.is_ignored(path)

    def _readings(self, values: Mapping, chart: _Chart) -> list[Candidate]:
        defaults = self._known.defaults(chart.directory)
        for entry in values:
            name = entry.key.text
            if name not in chart.names or not isinstance(entry.value, Mapping):
                continue
            as_file = Candidate(entry.origin, values)  # The chart may pick its own section.
            if (nested := defaults.mapping(name)) is not None:
                return [as_file] if _is_section(name, entry.value, nested.entries) else []
            as_section = Candidate(entry.origin, entry.value, name)
            return [as_section, as_file] if _is_section(name, entry.value, chart.keys) else []

        distinct_keys = self._distinct_keys(values.path, set(values.entries), chart)
        distinct = [entry for entry in values if entry.key.text in distinct_keys]
        return [Candidate(distinct[0].origin, values)] if distinct else []

    def _invalid_reading(self, path: str, keys: set[str], chart: _Chart) -> list[Candidate]:
        """Return unavailable values for a file that does not parse, if its keys are the chart's."""
        if placeholder(self._files.searchable_text(path)):
            return []  # It is the template of another tool.
        has_section = not keys.isdisjoint(chart.names - {"kafka"})
        if has_section or self._distinct_keys(path, keys, chart):
            return [Candidate(Origin(path, Span(1, 1, 1, 1)), None)]
        return []

    def _distinct_keys(self, path: str, keys: set[str], chart: _Chart) -> set[str]:
        """Return the keys which show that a whole file is for a chart."""
        if not keys <= chart.keys or self._names_other_component(path, chart):
            return set()
        return keys - _COMMON_KEYS - self._keys_of_others(chart.directory)

    def _names_other_component(self, path: str, chart: _Chart) -> bool:
        """Return whether a path's last name, apart from environments and sites, is another's."""
        names = posixpath.splitext(path)[0].split("/")
        for depth, name in reversed(list(enumerate(names))):
            if name in _DEPLOYMENT_DIRECTORIES:
                return False
            subject = releases.subject(name)
            if not subject or _REGION.fullmatch(name):
                continue
            if _is_own(subject, chart):
                return False
            if not self._may_be_site("/".join(names[:depth]), name, chart):
                return True
        return False

    def _may_be_site(self, parent: str, name: str, chart: _Chart) -> bool:
        """Return whether a name is below an environment, and nothing shows it to be a component."""
        above = posixpath.basename(parent)
        if above not in releases.TARGETS and not environment_of(above):
            return False
        top = file_search.repository_root(posixpath.join(parent, name), self._files)
        if any(f"/{path}".endswith(f"/{name}/Chart.yaml") for path in self._files.below(top)):
            return False
        siblings = (*self._files.directories(parent), *self._files.list(parent))
        stems = (posixpath.splitext(posixpath.basename(path))[0] for path in siblings)
        return not any(_is_own(releases.subject(stem), chart) for stem in stems)

    def _keys_of_other_charts(self, directory: str) -> set[str]:
        own = {directory, *self._index.used_by(directory)}
        top = file_search.repository_root(posixpath.join(directory, "Chart.yaml"), self._files)
        keys: set[str] = set()
        for path, file_keys in self._keys_by_path(top).items():
            other, name = posixpath.split(path)
            if name == "values.yaml" and other not in own and releases.is_chart(other, self._files):
                keys |= file_keys
        return keys


def _is_for(environment: str, path: str, all_paths: Collection[str]) -> bool:
    """Return whether a file may be for a release; its `environment` is "" if nothing names it."""
    own = environment_of_file(path)
    if own in ("", environment or "production"):
        return True
    if own != "test" or environment:
        return False
    # Staging stands in for a production file that is kept elsewhere.
    production = (other for other in all_paths if environment_of_file(other) == "production")
    return _family(path) not in map(_family, production)


def _family(path: str) -> str:
    """Return the directory that holds a file and those for the other environments."""
    return posixpath.dirname(path.partition(environment_word(path))[0])


def _is_section(name: str, section: Mapping, chart_keys: Collection[str]) -> bool:
    """Return whether most keys are the chart's. Clients and umbrella charts have `kafka:` too."""
    accepted = {key for key in section.entries if key in chart_keys}
    is_distinct = name != "kafka" or not accepted <= _COMMON_KEYS
    return is_distinct and 2 * len(accepted) > len(section.entries)


def _is_own(subject: tuple[str, ...], chart: _Chart) -> bool:
    return "kafka" in subject or subject in map(releases.subject, chart.names)
