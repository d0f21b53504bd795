"""Helm releases, and the values files that belong to a local chart by convention."""

import posixpath
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property, reduce
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.model import Unit
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm.chart_values import merged, with_indexed_items
from kafkalint.readers.kubernetes.helm_files import enclosing_chart
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, nested
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of, environment_word
from kafkalint.workspace.file_search import repository_root, resolve
from kafkalint.workspace.workspace import Files

MAX_RELEASES = 100
"""Maximum releases of one chart, and environments of one helmfile."""
_VALUES_SOURCE = regex(r"\.(?:ya?ml|json)\Z|^(?:ConfigMap|Secret) ")
_VALUES_FILE = regex(r"[^${]+\.(?:ya?ml|json)")
_TOP_LEVEL_KEY = regex(r"(?m)^\w[\w-]*+")
_DOT = regex(r"(?<!\\)\.")
_TYPED = regex(r"(?i)true|false|null|0|[1-9]\d{0,17}")
"""Values that `helm --set` converts from strings even if they are quoted."""

TARGETS = frozenset("environments environment envs env clusters stages regions sites".split())
"""Directories with one entry for each deployment."""
# Helm takes values files as arguments, which are often not in the repository. These are our lists
# of conventional names; ci/ holds the inputs of chart-testing, which are not deployed.
_VALUES = TARGETS | {"values", "value", "overrides", "override", "profiles", "vars"}
_SHARED = frozenset({"common", "base", "global", "shared", "default", "defaults"})
_NOT_VALUES = frozenset("templates charts crds ci tests docs examples snapshots".split())
_OTHER_FILES = frozenset({"secret", "secrets", "schema", "helmfile"})
_EXAMPLES = frozenset({"example", "sample", "template", "dist"})
_SEPARATOR = regex(r"[-_./]")
_VERSION = regex(r"v?(\d+\.\d+\.\d+)")
# Our choice: it reaches a project's root from deploy/charts/kafka/.
_MAX_LEVELS_UP = 3
_MAX_FILES = 300


class Layer(NamedTuple):
    """The name of a source of values ("" if inline), and its values (None if unavailable)."""

    name: str
    values: Mapping | None

    @property
    def file(self) -> str:
        """The path to pass to Helm, or "" if the values are not in a file of their own."""
        if self.values is None:
            return ""
        is_file = posixpath.basename(self.values.path) == posixpath.basename(self.name)
        return self.values.path if is_file else ""


class ChartReference(NamedTuple):
    """A chart in a chart repository, or in the local directory `directory`, or in both."""

    repository: str = ""
    name: str = ""
    version: str = ""
    directory: str | None = None

    @property
    def is_published(self) -> bool:
        """Whether it is a local chart that a release installs from a chart repository."""
        return self.directory is not None and bool(self.name)

    def template_command(
        self,
        values: Sequence[str] = (),
        name: str = "",
        namespace: str = "",
        needs: render_commands.HelmPrerequisites | None = None,
    ) -> str:
        """Return the command with which Helm renders this chart."""
        chart, url = self._location()
        version = self.version if self.directory is None else ""
        return render_commands.helm_command(
            chart, values, name, needs, repo=url, version=version, namespace=namespace
        )

    def _location(self) -> tuple[str, str]:
        """Return Helm's argument for the chart, and the value of `--repo` if it needs one."""
        if self.directory is not None:
            return self.directory or ".", ""
        if self.repository.startswith(("http://", "https://")):
            return self.name, self.repository
        if "/" in self.name or not self.repository:
            return self.name, ""
        if "." in self.repository or "/" in self.repository:  # Argo CD omits the scheme of OCI.
            registry = self.repository.removeprefix("oci://")
            return f"oci://{posixpath.join(registry, self.name)}", ""
        return self.name, "URL"  # Helm does not know the name of a Flux source.


@dataclass(frozen=True)
class Release:
    """A chart with its layers of values. `name` and `namespace` are empty if unknown.

    Attributes:
        caveats: The open keys of the object that defines the release.
        helmfile_command: The command that renders it, if a helmfile defines it.
        has_variables: Whether that command needs environment variables, which may supply values.
        replaces_defaults: Whether the chart is installed without its own values.yaml.
    """

    chart: ChartReference
    origin: Origin
    layers: tuple[Layer, ...]
    unit: Unit
    name: str = ""
    namespace: str = ""
    caveats: tuple[Caveat, ...] = ()
    helmfile_command: str = ""
    has_variables: bool = False
    replaces_defaults: bool = False

    @cached_property
    def values(self) -> Mapping:
        """The available layers, merged."""
        available = (layer.values for layer in self.layers if layer.values is not None)
        return with_indexed_items(reduce(merged, available, empty_values(self.origin.path)))

    @property
    def missing(self) -> str:
        """The name of the first unavailable layer, or ""."""
        return next((layer.name for layer in self.layers if layer.values is None), "")

    @property
    def missing_inputs(self) -> list[MissingInput]:
        """The first unavailable layer, unless it is something that no values file replaces."""
        if not _VALUES_SOURCE.search(self.missing):
            return []
        files = []
        has_only_files = True
        for layer in self.layers:
            if layer.values is None:
                files.append("")
            else:
                files.append(layer.name)
                has_only_files &= layer.name.endswith((".yaml", ".yml"))
        # A declaration takes a local chart, and would lose inline values.
        if self.chart.directory is None or not has_only_files:
            return [MissingInput(InputKind.FILE, self.missing)]
        return [
            MissingInput(InputKind.HELM_VALUES, self.missing, self.chart.directory, tuple(files))
        ]

    @property
    def missing_file(self) -> str:
        """The name of the first unavailable layer if that is a values file, or else ""."""
        return self.missing if _VALUES_FILE.fullmatch(self.missing) else ""

    @property
    def values_files(self) -> tuple[str, ...] | None:
        """The files that give Helm its values, apart from switches; None if they are not enough."""
        if self.replaces_defaults:
            return None
        layers = self.layers[len(self.unit.enabled_by) :]
        files = [layer.file for layer in layers if layer.values is None or layer.values.entries]
        return None if "" in files else tuple(dict.fromkeys(files))

    @property
    def is_conventional(self) -> bool:
        """Whether its values are the defaults or values files, and no object defines it."""
        return self.unit.uses_defaults or bool(self.unit.values)


def literal_name(name: str) -> str:
    """Return the name of a release or namespace, or "" if a template or variable computes it."""
    return "" if "{" in name else name


def layer_files(layers: Sequence[Layer], *others: str) -> tuple[str, ...]:
    """Return `others` and the files of the available layers, without duplicates."""
    paths = (layer.values.path for layer in layers if layer.values is not None)
    return tuple(dict.fromkeys((*others, *paths)))


def with_distinct_paths(releases: Sequence[Release]) -> Iterator[Release]:
    """Identify each release of one manifest or helmfile by a file that only it uses."""
    uses = Counter(path for release in releases for path in release.unit.files)
    for release in releases:
        unit = release.unit
        exclusive_files = (path for path in unit.files if uses[path] == 1)
        yield replace(
            release, unit=replace(unit, path=next(exclusive_files, unit.name), entry=unit.files[0])
        )


def empty_values(path: str) -> Mapping:
    """Return an empty mapping that is located at the start of a file."""
    return Mapping(path, Span(1, 1, 1, 1))


def parse_values(text: Text) -> Mapping:
    """Parse a values file and merge its documents. Raises InputError."""
    roots = [document.root for document in yaml.read(text)]
    for root in roots:
        if isinstance(root, Scalar) and not placeholder(root.text):
            reason = phrase("syntax.yaml", problem=phrase("syntax.expected-entry"))
            raise SyntaxProblem(reason, path=text.path, line=root.span.line)
    documents = [root for root in roots if isinstance(root, Mapping)]
    return reduce(merged, documents) if documents else empty_values(text.path)


def load_layer(path: str, workspace: Workspace) -> Layer:
    """Load a values file."""
    try:
        text = workspace.read(path)
        return Layer(path, None if text is None else parse_values(text))
    except InputError as problem:
        workspace.leave_out(path, problem)
        return Layer(path, None)


def parameter(path: str, value: Node, is_text: bool = False) -> Layer:
    """Return the values of `--set path=value`, in which a backslash escapes a dot."""
    if isinstance(value, Scalar) and _TYPED.fullmatch(value.text) and not is_text:
        value = Scalar(value.path, value.span, value.text.lower())
    return Layer("", nested([key.replace("\\.", ".") for key in _DOT.split(path)], value))


def exists(path: str, workspace: Workspace) -> bool:
    """Return whether there is a file at `path`."""
    return path in workspace.list(posixpath.dirname(path))


def is_chart(directory: str, workspace: Workspace) -> bool:
    """Return whether a directory holds a Helm chart."""
    return exists(posixpath.join(directory, "Chart.yaml"), workspace)


# Values files that belong to a chart by convention.


class ValuesFiles:
    """The conventional values files in and around the charts of a repository."""

    def __init__(self, files: Files) -> None:
        self._files = files
        self._around = cache(self._candidates_in)
        self._load = cache(self._probe)
        self._errors: dict[str, InputError] = {}

    def error(self, stack: Sequence[Layer]) -> InputError | None:
        """Return the error of the first invalid file in one of the `stacks`."""
        return next(filter(None, (self._errors.get(layer.name) for layer in stack)), None)

    def _probe(self, path: str) -> Layer:
        try:
            text = self._files.read(path)
            with failures.probing():
                return Layer(path, None if text is None else parse_values(text))
        except InputError as error:
            if not error.is_in_template:
                self._errors[path] = error
        return Layer(path, None)

    def stacks(
        self,
        directory: str,
        defaults: Mapping,
        chart_keys: set[str],
        fixtures: set[str],
        are_alternatives: Callable[[str, str], bool],
    ) -> list[tuple[Layer, ...]]:
        """Return each values file of a chart, preceded by the files that it extends.

        `chart_keys` are the top-level keys that the chart accepts, and `fixtures` the files that
        only its tests use. No file extends one of its alternatives. Raises BudgetExceeded.
        """
        inside = self._inside(directory, chart_keys, fixtures)
        paths = [*inside, *self._outside(directory, chart_keys)]
        paths = [path for path in paths if _share_image(self._load(path).values, defaults)]
        if len(paths) > _MAX_FILES:
            raise BudgetExceeded(phrase("limit.values-files", limit=_MAX_FILES))
        bases = {}
        for path in paths:
            bases[path] = [base for base in _bases(path, paths) if not are_alternatives(base, path)]
        shared = {base for group in bases.values() for base in group if _is_shared(base)}
        return [
            tuple(map(self._load, (*group, path)))
            for path, group in bases.items()
            if path not in shared
        ]

    def _keys(self, path: str) -> Collection[str]:
        values = self._load(path).values
        if path in self._errors:
            keys = set(_TOP_LEVEL_KEY.findall(self._files.searchable_text(path)))
            return keys if are_values(keys) else ()
        if values is None or not are_values(values):
            return ()
        return values.entries.keys()

    def _inside(self, directory: str, chart_keys: set[str], fixtures: set[str]) -> Iterator[str]:
        for path in self._files.below(directory):
            name = path.removeprefix(posixpath.join(directory, ""))
            is_chart_file = name in ("values.yaml", "Chart.yaml", "requirements.yaml")
            if is_chart_file or path in fixtures or not _may_be_values(name):
                continue
            if enclosing_chart(path, self._files) != directory:
                continue
            file_keys = self._keys(path) if "/" not in name or _is_conventional(name) else ()
            is_plainly_values = "values" in _words(name) and "/" not in name
            if file_keys and (is_plainly_values or not chart_keys.isdisjoint(file_keys)):
                yield path

    def _outside(self, directory: str, chart_keys: set[str]) -> Iterator[str]:
        """Yield the files near the chart that are named after it, or after no other component."""
        chart = subject(posixpath.basename(directory))
        siblings = self._files.directories(posixpath.dirname(directory))
        is_alone = sum(is_chart(path, self._files) for path in siblings) == 1
        for parent in ancestors(directory, self._files):
            for path in self._around(parent):
                parts = posixpath.splitext(path.removeprefix(posixpath.join(parent, "")))[0]
                subjects = {subject(part) for part in parts.split("/")} - {()}
                if chart not in subjects and not is_alone:
                    continue
                file_keys = self._keys(path)
                accepted = chart_keys.intersection(file_keys)
                is_about_kafka = "kafka" in accepted and len(accepted) == len(file_keys)
                is_related = chart in subjects or not subjects or is_about_kafka
                # Charts share keys such as `image`, so we require a majority; stale keys rule out
                # requiring all.
                if is_related and 2 * len(accepted) > len(file_keys):
                    yield path

    def _candidates_in(self, directory: str) -> list[str]:
        paths = [*self._files.list(directory)]
        for child in self._files.directories(directory):
            name = posixpath.basename(child)
            if _VALUES.intersection(_words(name)) or environment_of(name):
                paths += self._files.below(child)
        candidates = []
        for path in dict.fromkeys(paths):
            name = path.removeprefix(posixpath.join(directory, ""))
            is_values = _may_be_values(name) and _is_conventional(name)
            if is_values and enclosing_chart(path, self._files) is None:
                candidates.append(path)
        return candidates


def ancestors(path: str, files: Files) -> Iterator[str]:
    """Yield the nearest directories above `path` within its repository."""
    root = local_paths.absolute(repository_root(posixpath.join(path, "Chart.yaml"), files))
    for _ in range(_MAX_LEVELS_UP):
        if not local_paths.absolute(path).startswith(f"{root}/"):
            return
        path = resolve(path, "..")
        yield path


def names_deployment(stack: tuple[Layer, ...], directory: str) -> bool:
    """Return whether the last file is named for a deployment rather than an optional feature."""
    name = stack[-1].name.removeprefix(posixpath.join(directory, ""))
    if not all(_is_shared(layer.name) for layer in stack[:-1]):
        return environment_word(stack[-1].name) != environment_word(stack[-2].name)
    return bool(environment_word(name) or (TARGETS | {"values"}).intersection(name.split("/")))


def directory_version(path: str, chart: str) -> str:
    """Return the version that names a directory of a values file but not of its chart."""
    for name in posixpath.dirname(path).split("/"):
        version = _VERSION.fullmatch(name)
        if version and name not in chart.split("/"):
            return version[1]
    return ""


def are_values(document: Mapping | set[str]) -> bool:
    """Return False for a Kubernetes resource and for an encrypted file."""
    is_resource = "kind" in document and "metadata" in document
    return not is_resource and "sops" not in document


def is_named_like_values(path: str) -> bool:
    """Return False for files other than YAML, and for secrets, schemas and helmfiles."""
    file = posixpath.basename(path)
    return file.endswith((".yaml", ".yml")) and _OTHER_FILES.isdisjoint(_words(file))


def is_example(path: str) -> bool:
    """Return whether a values file is named as a model for the user's own."""
    return not _EXAMPLES.isdisjoint(_words(posixpath.basename(path)))


def _words(name: str) -> list[str]:
    return _SEPARATOR.split(name.lower())


def _stem(path: str) -> str:
    return posixpath.splitext(posixpath.basename(path))[0]


def subject(name: str) -> tuple[str, ...]:
    """Return the words that identify a component: ("kafka",) for "kafka-values-prod"."""
    generic = _VALUES | _SHARED | {"helm", "chart"}
    return tuple(word for word in _words(name) if word not in generic and not environment_of(word))


def _may_be_values(name: str) -> bool:
    *directories, _ = name.split("/")
    is_hidden = name.startswith(".")
    return is_named_like_values(name) and not is_hidden and _NOT_VALUES.isdisjoint(directories)


def _is_conventional(name: str) -> bool:
    stem = _stem(name)
    is_for_kafka = "kafka" in stem and environment_word(name)
    return bool(_VALUES.intersection(_words(name)) or environment_word(stem) or is_for_kafka)


def _is_shared(path: str) -> bool:
    return {*_words(_stem(path))} <= _SHARED | {"values"} or _in_shared_directory(path)


def _in_shared_directory(path: str) -> bool:
    return posixpath.basename(posixpath.dirname(path)) in _SHARED


def _bases(path: str, candidates: Sequence[str]) -> list[str]:
    """Return the files that a values file extends, the most general first."""
    return sorted((base for base in candidates if _extends(path, base)), key=_specificity)


def _extends(path: str, base: str) -> bool:
    """Return whether `base` is a shared file above `path`, or `a.yaml` is that of `a.b.yaml`."""
    if _specificity(base) >= _specificity(path):
        return False
    scope = posixpath.dirname(posixpath.dirname(base) if _in_shared_directory(base) else base)
    if _is_shared(base) and path.startswith(posixpath.join(scope, "")):
        return True
    return path.startswith(f"{posixpath.splitext(base)[0]}.")


def _specificity(path: str) -> tuple[int, bool, int]:
    return path.count("/") - _in_shared_directory(path), not _is_shared(path), len(path)


def _share_image(*layers: Mapping | None) -> bool:
    names = {layer.word("image", "repository").rpartition("/")[2] for layer in layers if layer}
    return len(names - {""}) < 2
