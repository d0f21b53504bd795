"""Releases that Argo CD applications, application sets and Flux resources define.

https://argo-cd.readthedocs.io/en/stable/user-guide/helm/
https://fluxcd.io/flux/components/helm/helmreleases/#values-references
https://fluxcd.io/flux/components/source/helmcharts/#values-files
"""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from kafkalint.core import paths as local_paths
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.key_tables import key_table
from kafkalint.model import Unit
from kafkalint.model.kubernetes.objects import Field, root
from kafkalint.readers.helm import releases
from kafkalint.readers.helm.application_sets import (
    TAG,
    UNRESOLVED,
    UNRESOLVED_PATCH,
    ApplicationSet,
)
from kafkalint.readers.helm.published_charts import (
    has_all,
    is_known,
    with_local_source,
    with_repository_url,
)
from kafkalint.readers.helm.releases import ChartReference, Layer, Release
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.destinations import destination_of
from kafkalint.syntax import yaml
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Scalar
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import environment_word
from kafkalint.workspace.file_search import resolve

_SOURCE_REFERENCE = regex(r"(?:\$(?!ARGOCD_)[\w-]+)?/")
"""`$values/kafka.yaml` and `/kafka.yaml` are relative to the root of the repository."""
_COMPUTED_FILE = regex(r"[${]|://")
"""A variable such as `$ARGOCD_APP_NAME`, a template tag or a URL."""
_ALL_FILES = regex(r"/(?:\*\*(?:/\*)?)?\Z")
_KINDS = ("Application", "HelmRelease", "ArtifactGenerator")
_DATA = {"ConfigMap": "data", "Secret": "stringData"}

type Filter = Callable[[ChartReference], bool]


def read(
    text: Text,
    workspace: Workspace,
    notices: list[Notice],
    is_wanted: Filter,
    built: Sequence[Text] = (),
) -> list[Release]:
    """Return the releases of the wanted charts. `built` holds the manifests applied with `text`."""
    if not any(kind in text.plain for kind in _KINDS):
        return []
    defined: list[Release] = []
    budget = Budget()
    try:
        for resource in objects.read(text).objects:
            field = root(resource)
            if resource.kind == "HelmRelease":
                defined += _flux_release(field, text.path, workspace, is_wanted, built)
            elif resource.kind == "ArtifactGenerator":
                defined += _generated_charts(field, text.path, workspace, is_wanted)
            elif resource.kind == "Application":
                application = _Application(field, text.path, workspace)
                defined += application.releases(is_wanted)
            elif resource.kind == "ApplicationSet" and (spec := field.get("spec").node):
                for node in ApplicationSet(spec, workspace, budget).applications():
                    budget.spend(200)  # for its values files
                    generated = Field(resource, node, node.origin)
                    application = _Application(generated, text.path, workspace)
                    defined += application.releases(is_wanted)
    except BudgetExceeded as problem:
        message = phrase("chart.application-set-limit", problem=problem.reason)
        if defined or "kafka" in text.plain:
            notices.append(Notice("unreadable", text.path, 0, message))
        return []
    return list(releases.with_distinct_paths(defined))


def _unit(resource: Field, path: str, namespace: str, layers: Sequence[Layer]) -> Unit:
    name = resource.get("metadata", "name").word
    hints = ("", *(layer.name for layer in layers), namespace, name)
    files = releases.layer_files(layers, path)
    environment = environment_word(" ".join(hints))
    return Unit(f"{path}:{name}" if name else path, path, files, environment, origin=resource.place)


def _flux_release(
    resource: Field, path: str, workspace: Workspace, is_wanted: Filter, built: Sequence[Text]
) -> Iterator[Release]:
    spec = resource.get("spec")
    repository_root = file_search.repository_root(path, workspace)
    namespace = resource.get("metadata", "namespace").word
    reference = spec.get("chartRef")
    source = spec.get("chart", "spec")
    origin = source.place
    if reference.is_filled:
        source = _referenced_source(reference, namespace, workspace, built)
    chart = _flux_chart(source, repository_root, workspace)
    if not is_wanted(chart):
        return
    names = [item.word for item in source.get("valuesFiles").items()]
    if list(map(posixpath.normpath, names)) == ["values.yaml"]:  # `GetValuesFiles` ignores it.
        names = []
    layers = []
    if chart.directory is None:  # The files are inside the chart.
        layers += [Layer(name, None) for name in names if posixpath.normpath(name) != "values.yaml"]
    else:
        directory = chart.directory if chart.is_published else repository_root
        is_optional = source.get("ignoreMissingValuesFiles")
        for name in names:
            layers += _file(name, directory, directory, is_optional, workspace)
    layers += _flux_values(spec, namespace, workspace, built)
    target = spec.get("targetNamespace").word
    default_name = f"{target}-{resource.get('metadata', 'name').word}".strip("-")
    unit = _unit(resource, path, target or namespace, layers)
    name = spec.get("releaseName").word or default_name
    caveats = key_table("flux-helm-release").caveats(spec.node)
    yield Release(
        chart,
        origin,
        tuple(layers),
        unit,
        name,
        target or namespace,
        caveats,
        replaces_defaults=bool(names),
    )


def _referenced_source(
    reference: Field, namespace: str, workspace: Workspace, built: Sequence[Text]
) -> Field:
    """Return the spec of the resource that a `chartRef` names; it is absent unless one is found."""
    namespace = reference.get("namespace").word or namespace
    if resource := _find_resource(reference, namespace, workspace, built):
        return resource.get("spec")
    # Repositories often keep all their sources in one directory.
    words = (reference.get("kind").word, reference.get("name").word)
    paths = workspace.below(file_search.repository_root(reference.place.path, workspace))
    texts = file_search.files_with(paths, has_all(*words), workspace)
    found = list(_named_resources(reference, namespace, texts))
    return found[0].get("spec") if len(found) == 1 else reference._replace(node=None)


def _flux_chart(source: Field, top: str, workspace: Workspace) -> ChartReference:
    """Return the chart, given the spec of a HelmChart or an OCIRepository."""
    name = source.get("chart").word
    if source.get("sourceRef", "kind").word == "GitRepository":
        return ChartReference(directory=resolve(top, name))
    if url := source.get("url").word:
        repository, _, name = url.rpartition("/")
        chart = ChartReference(repository, name, source.get("ref", "tag").word)
    elif source.get("chart").is_absent:
        return ChartReference(name=UNRESOLVED)
    else:
        repository = source.get("sourceRef", "name").word
        chart = ChartReference(repository, name, source.get("version").word)
        chart = with_repository_url(chart, top, workspace)
    return with_local_source(chart, top, workspace)


def _flux_values(
    spec: Field, namespace: str, workspace: Workspace, built: Sequence[Text]
) -> list[Layer]:
    """Return the layers of `valuesFrom` and `values`. A `targetPath` overwrites all others.

    Source: `ChartValuesFromReferences` in chartutil/values.go of fluxcd/pkg.
    """
    inline = list(_inline(spec))
    documents = []
    targeted = []
    for item in spec.get("valuesFrom").items():
        layer = _values_from(item, _find_resource(item, namespace, workspace, built), workspace)
        target = item.get("targetPath")
        if not target.word or target.node is None:
            documents.append(layer)
            continue
        targeted.append(layer)
        if layer.values is None and spec.get("values", *target.word.split(".")).node is not None:
            hidden = Scalar(target.node.path, target.node.span, UNRESOLVED)
            targeted.append(releases.parameter(target.word, hidden))
    return [*documents, *inline, *targeted]


def _generated_charts(
    generator: Field, path: str, workspace: Workspace, is_wanted: Filter
) -> Iterator[Release]:
    """Yield the charts that Flux copies into an ExternalArtifact, which may get any values."""
    top = file_search.repository_root(path, workspace)
    for artifact in generator.get("spec", "artifacts").items():
        for copy in artifact.get("copy").items():
            _, _, directory = _ALL_FILES.sub("", copy.get("from").word).partition("/")
            chart = ChartReference(directory=resolve(top, directory.replace("*", UNRESOLVED)))
            if is_wanted(chart):
                unit = _unit(generator, path, "", ())
                yield Release(chart, copy.place, (Layer(UNRESOLVED, None),), unit)


class _Application:
    """An Argo CD Application that the file `path` defines or generates."""

    def __init__(self, resource: Field, path: str, workspace: Workspace) -> None:
        self._resource = resource
        self._path = path
        self._workspace = workspace
        self._root = file_search.repository_root(path, workspace)
        self._name = resource.get("metadata", "name").word
        self._has_unresolved_patch = resource.get(UNRESOLVED_PATCH).node is not None

    def releases(self, is_wanted: Filter) -> Iterator[Release]:
        """Yield a release for each source with a wanted chart."""
        spec = self._resource.get("spec")
        dry_source = spec.get("sourceHydrator", "drySource")
        single = spec.get("source") if dry_source.node is None else dry_source
        for source in spec.get("sources").items() or [single]:
            if _is_plain_directory(source):
                continue
            chart = self._chart(source)
            if is_wanted(chart):
                yield self._release(source, chart)

    def _chart(self, source: Field) -> ChartReference:
        name = _with_parameters(source.get("chart"))
        if self._has_unresolved_patch and source.is_absent:
            name = UNRESOLVED
        source_path = _with_parameters(source.get("path"))
        chart = ChartReference(source.get("repoURL").word, name, source.get("targetRevision").word)
        if not name and (artifact := self._oci_chart(source)):
            chart = artifact
        elif source_path and not name:
            return ChartReference(directory=resolve(self._root, source_path))
        return with_local_source(chart, self._root, self._workspace)

    def _oci_chart(self, source: Field) -> ChartReference | None:
        """Return the chart that a whole OCI artifact is; None if it may hold other files."""
        url = _with_parameters(source.get("repoURL"))
        is_whole = posixpath.normpath(_with_parameters(source.get("path"))) == "."
        if not url.startswith("oci://") or not is_whole:
            return None
        repository, _, name = url.rstrip("/").rpartition("/")
        chart = ChartReference(repository, name, source.get("targetRevision").word)
        if is_known(chart):
            return chart
        is_repository_chart = releases.is_chart(resolve(self._root, "."), self._workspace)
        return chart if source.get("helm").is_filled and not is_repository_chart else None

    def _release(self, source: Field, chart: ChartReference) -> Release:
        layers = self._source_layers(source, chart)
        caveats = key_table("argo-source").caveats(source.node)
        for overrides in self._overrides(chart):
            layers += _argo_layers(Field(self._resource.owner, overrides, source.place).get("helm"))
            caveats += key_table("argo-source").caveats(overrides)
        name = source.get("helm").get("releaseName").word or self._name
        namespace = self._resource.get("spec").get("destination", "namespace").word
        unit = _unit(self._resource, self._path, namespace, layers)
        if application := self._resource.node:
            unit = replace(unit, destination=destination_of(application))
        return Release(
            chart,
            source.place,
            tuple(layers),
            unit,
            name=releases.literal_name(name),
            namespace=releases.literal_name(namespace),
            caveats=caveats,
        )

    def _source_layers(self, source: Field, chart: ChartReference) -> list[Layer]:
        directory = chart.directory
        if directory is None:
            directory = resolve(self._root, _with_parameters(source.get("path")))
        helm = source.get("helm")
        is_optional = helm.get("ignoreMissingValueFiles")
        layers: list[Layer] = []
        names = [item.word for item in helm.get("valueFiles").items()]
        for name in self._expanded(names, directory):
            layers += _file(name, directory, self._root, is_optional, self._workspace)
        layers += _argo_layers(helm)
        if self._has_unresolved_patch or source.get("plugin").is_filled:
            layers.append(Layer(UNRESOLVED, None))
        return layers

    def _expanded(self, names: Sequence[str], directory: str) -> Iterator[str]:
        """Yield the names of values files, with the matches of each pattern in its place.

        Source: "Glob Patterns in Value Files" in Argo CD's user guide.
        """
        seen = {resolve(*_split(name, directory, self._root)) for name in names}
        for name in names:
            base, pattern = _split(name, directory, self._root)
            if not file_search.has_wildcard(pattern) or _COMPUTED_FILE.search(pattern):
                yield name
                continue
            pattern = pattern.replace("[^", "[!") + ("/*" if pattern.endswith("**") else "")
            paths = file_search.glob(base, pattern, self._workspace, Budget())
            if not paths:
                yield name  # It is a missing file.
            # The files of a directory come before those of its subdirectories.
            for path in sorted(paths, key=lambda path: posixpath.dirname(path).split("/")):
                if path not in seen:
                    seen.add(path)
                    prefix = name[: name.index("/") + 1] if _SOURCE_REFERENCE.match(name) else ""
                    yield prefix + local_paths.relative(path, base)

    def _overrides(self, chart: ChartReference) -> Iterator[Mapping]:
        """Yield the files in a local chart to which Argo CD writes overrides back."""
        if chart.directory is None:
            return
        for suffix in ("", f"-{self._name}"):
            path = resolve(chart.directory, f".argocd-source{suffix}.yaml")
            if overrides := releases.load_layer(path, self._workspace).values:
                yield overrides


def has_override_files(directory: str, workspace: Workspace) -> bool:
    """Return whether a local chart has files to which Argo CD writes overrides back."""
    names = map(posixpath.basename, workspace.list(directory))
    return any(name.startswith(".argocd-source") for name in names)


def _is_plain_directory(source: Field) -> bool:
    """Return whether Argo CD applies the files of a source as they are, and so installs no chart.

    https://argo-cd.readthedocs.io/en/stable/user-guide/directory/
    """
    options = source.get("directory")
    has_filter = bool(options.get("include").word or options.get("exclude").word)
    return source.get("chart").is_absent and (has_filter or options.get("recurse").word == "true")


def _with_parameters(field: Field) -> str:
    """Return the text of a field, with UNRESOLVED for each parameter or template tag."""
    return TAG.sub(UNRESOLVED, field.node.text) if isinstance(field.node, Scalar) else ""


def _argo_layers(helm: Field) -> Iterator[Layer]:
    yield from _inline(helm)
    for parameter in helm.get("fileParameters").items():
        yield Layer(parameter.get("path").word, None)
    for parameter in helm.get("parameters").items():
        if value := parameter.get("value").node:
            is_text = parameter.get("forceString").word == "true"
            yield releases.parameter(parameter.get("name").word, value, is_text)


def _inline(field: Field) -> Iterator[Layer]:
    """Yield the inline values. Argo CD prefers `valuesObject` to `values`."""
    for key in ("valuesObject", "values"):
        node = field.get(key).node
        values = yaml.mapping(node.embedded_text()) if isinstance(node, Scalar) else node
        if isinstance(values, Mapping):
            yield Layer("", values)
            return
        if isinstance(node, Scalar) and placeholder(node.text):
            yield Layer(UNRESOLVED, None)


def _split(name: str, directory: str, repository_root: str) -> tuple[str, str]:
    """Return the directory to which the name of a values file is relative, and its path there."""
    shared = _SOURCE_REFERENCE.match(name)
    return (repository_root, name[shared.end() :]) if shared else (directory, name)


def _file(
    name: str, directory: str, repository_root: str, is_optional: Field, workspace: Workspace
) -> list[Layer]:
    if not name or UNRESOLVED in name or "{{" in name:
        return [Layer(UNRESOLVED, None)]
    base, relative = _split(name, directory, repository_root)
    if _COMPUTED_FILE.search(relative):
        return [Layer(name, None)]
    path = resolve(base, relative)
    if is_optional.word == "true" and not releases.exists(path, workspace):
        return []
    return [releases.load_layer(path, workspace)._replace(name=name)]


def _values_from(reference: Field, resource: Field | None, workspace: Workspace) -> Layer:
    kind = reference.get("kind").word
    name = reference.get("name").word
    key = reference.get("valuesKey").word or "values.yaml"
    content = resource.get(_DATA.get(kind, ""), key).node if resource else None
    if not isinstance(content, Scalar):
        return Layer(f"{kind} {name}", None)
    if kind == "Secret":
        workspace.conceal_at(content.origin)
    if target := reference.get("targetPath").word:
        return releases.parameter(target, content, reference.get("literal").word == "true")
    return Layer(name, yaml.mapping(content.embedded_text()))


def _find_resource(
    reference: Field, namespace: str, workspace: Workspace, built: Sequence[Text]
) -> Field | None:
    """Return the referenced resource from `built` or from the directory of the reference."""
    paths = workspace.list(posixpath.dirname(reference.place.path))
    siblings = (read_or_none(workspace, path) for path in paths if path.endswith((".yaml", ".yml")))
    return next(_named_resources(reference, namespace, (*built, *filter(None, siblings))), None)


def _named_resources(reference: Field, namespace: str, texts: Iterable[Text]) -> Iterator[Field]:
    kind = reference.get("kind").word
    name = reference.get("name").word
    for text in texts:
        if name not in text.plain:
            continue
        for resource in objects.read(text).objects:
            is_near = not namespace or resource.namespace in ("", namespace)
            if (resource.kind, resource.name) == (kind, name) and is_near:
                yield root(resource)
