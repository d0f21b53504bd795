"""The releases of the Strimzi operator that the files allow.

The nearest pin narrows the range: an image, a chart version, a URL of the install files or an OLM
channel. An operator in the directory tree of another Kafka cluster does not count. Without a pin,
the status of an exported resource does.
"""

import posixpath
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.commands.calls import MESSAGE, Call
from kafkalint.interpreters.commands.files import is_script
from kafkalint.interpreters.commands.index import call_index
from kafkalint.knowledge.strimzi_operator import Operator, matching_releases
from kafkalint.model import Unit
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import (
    GROUP,
    StrimziIndex,
    distance,
    not_ready_condition,
    share_environment,
    shared_depth,
)
from kafkalint.readers.interface import SourceFile
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Scalar
from kafkalint.workspace.access import Workspace, read_or_none

KINDS = (
    *("Application", "ApplicationSet", "Deployment", "HelmChart", "HelmRelease"),
    *("Component", "Kustomization", "OCIRepository", "Subscription"),
)
"""The resource kinds that can install the operator, or that a Flux `chartRef` refers to."""
_NO_KIND = ""
CHART = "strimzi-kafka-operator"
_VERSION_KEYS = {
    "chart": ("version", "targetRevision"),  # Flux, Fleet, helmfile and Pulumi; Argo CD
    "chart_ref": ("chart_version",),  # Ansible
    "repoURL": ("targetRevision",),  # Argo CD, from an OCI registry or Strimzi's repository
}
"""The keys that can name a chart, and the keys beside them that hold its version."""
_IMAGE = regex(r"strimzi/operator:([\w.]+)")
_REVISION = r"(?:refs/(?:tags|heads)/)?(?:release-)?([\w.]+)"
"""A tag such as `0.48.0`, or a branch such as `release-0.48.x`."""
_INSTALL_FILES = r"(?:packaging/)?install/cluster-operator\b"
_INSTALL_URLS = (
    regex(rf"{CHART}/releases/download/{_REVISION}"),
    regex(rf"{CHART}/(?:raw/|blob/)?{_REVISION}/{_INSTALL_FILES}"),
    regex(rf"{CHART}(?:\.git)?/+{_INSTALL_FILES}\S*[?&](?:ref|version)={_REVISION}"),
)
"""A release asset, a file of the repository, and a directory as a remote base of Kustomize.

The repository's other files, such as its examples and dashboards, install no operator.
"""
_INSTALL_SOURCE = regex(rf"{CHART}|install/cluster-operator|strimzi\.io/install/")
"""The operator's chart or install files."""


@dataclass(frozen=True)
class _Pin:
    origin: Origin
    constraint: str
    follows_latest: bool = False


def operator_of(
    resource: KubernetesObject, index: StrimziIndex, kafka: KubernetesObject | None = None
) -> Operator:
    """Return the releases that the nearest pins, the API version and the Kafka version allow.

    The operator of the resource's cluster `kafka` also serves the resource, wherever its file is.
    """
    installers = nearest_installers(resource, index, kafka)
    pins = [pin for installer in installers for pin in _pins(installer)] or _reported(resource)
    operator = Operator(
        matching_releases([pin.constraint for pin in pins]),
        tuple(pin.origin for pin in pins),
        constraints=frozenset(pin.constraint for pin in pins),
        follows_latest=bool(pins) and all(pin.follows_latest for pin in pins),
    )
    spec = root(resource).get("spec")
    version = (spec.get("kafka") if resource.kind == "Kafka" else spec).get("version")
    return operator.running(resource.kind, resource.version, version.word)


def nearest_installers(
    resource: KubernetesObject, index: StrimziIndex, kafka: KubernetesObject | None = None
) -> list[KubernetesObject]:
    """Return the documents that install the operator of a resource, or of its cluster `kafka`."""
    served = (resource, kafka) if kafka else (resource,)
    by_distance: dict[int, list[KubernetesObject]] = {}
    for installer in index.installers:
        if not all(_is_of_other_installation(installer, item, index) for item in served):
            by_distance.setdefault(distance(installer, resource), []).append(installer)
    nearest = by_distance[min(by_distance)] if by_distance else []
    declared = [installer for installer in nearest if not is_script(installer.root.path)]
    return declared or nearest


def _reported(resource: KubernetesObject) -> list[_Pin]:
    version = root(resource).get("status", "operatorLastSuccessfulVersion")
    # A resource may be failing because the operator was upgraded since its last success.
    bound = ">=" if not_ready_condition(resource) else ""
    return [_Pin(version.place, bound + version.word)] if version.is_known else []


def find_installers(
    objects: Sequence[KubernetesObject], files: Sequence[SourceFile], workspace: Workspace
) -> list[KubernetesObject]:
    """Return the resources that install the operator, and such documents without a kind."""
    resources = [resource for resource in objects if resource.kind in KINDS]
    for file in _source_files(files, workspace):
        if CHART not in file.text.plain:
            continue
        with suppress(InputError):  # The file's own reader reports it.
            for document in _documents(file, workspace):
                resources.append(
                    KubernetesObject("", _NO_KIND, "", "", {}, {}, document, unit=file.unit)
                )
    for script in _scripts_beside(objects, workspace):
        calls = call_index(workspace).calls(script, _INSTALL_SOURCE.search)
        if call := next((call for _, call in calls if _installs_operator(call)), None):
            # The script may be outdated or run under a condition, so its version proves nothing.
            document = _release(script.path, call.origin, version="")
            resources.append(KubernetesObject("", _NO_KIND, "", "", {}, {}, document))
    return [resource for resource in resources if any(_pins(resource))]


def _installs_operator(call: Call) -> bool:
    if MESSAGE.fullmatch(call.program) or {"delete", "uninstall"} & set(call.arguments):
        return False
    return any(_INSTALL_SOURCE.search(word.likely) for word in (*call.prefix, *call.words))


def _scripts_beside(objects: Sequence[KubernetesObject], workspace: Workspace) -> Iterator[Text]:
    """Yield the scripts and Makefiles beside or just above a `Kafka`, except those for tests."""
    paths: set[str] = set()
    for cluster_file in {resource.root.path for resource in objects if resource.kind == "Kafka"}:
        directory = posixpath.dirname(cluster_file)
        parent = posixpath.dirname(directory)
        script_directories = [posixpath.join(above, "scripts") for above in (directory, parent)]
        for nearby in (directory, parent, *script_directories):
            scripts = filter(is_script, workspace.list(nearby))
            paths.update(path for path in scripts if not is_illustration(path, cluster_file))
    for path in sorted(paths):
        with suppress(InputError, OSError):
            # Only a script that mentions Strimzi counts as an input of the cluster.
            if b"strimzi" in workspace.source(path) and (text := workspace.read(path)):
                yield text


def _source_files(files: Sequence[SourceFile], workspace: Workspace) -> list[SourceFile]:
    """Return the files outside units, the kustomizations, and the Chart.yaml of each chart."""
    sources = [file for file in files if file.unit is None or is_kustomization(file.path)]
    for chart in sorted({file.chart for file in files if file.chart is not None}):
        text = read_or_none(workspace, posixpath.join(chart, "Chart.yaml"))
        if text and all(file.path != text.path for file in sources):
            sources.append(SourceFile(text.path, text))
    return sources


def shared_installers(
    resources: Sequence[KubernetesObject], release: Unit | None, all_scopes: StrimziIndex
) -> list[KubernetesObject]:
    """Return the installers of other scopes that serve resources whose scope has no installer.

    `all_scopes` has the `Kafka` resources and the installers of all scopes.
    """
    operated = [
        resource._replace(unit=release or resource.unit)
        for resource in resources
        if resource.group == GROUP
    ]
    installers = []
    for installer in all_scopes.installers:
        if any(_may_serve(installer, resource, all_scopes) for resource in operated):
            installers.append(installer)
    return installers


def _may_serve(
    installer: KubernetesObject, resource: KubernetesObject, index: StrimziIndex
) -> bool:
    if not share_environment(installer, resource):
        return False
    return not _is_of_other_installation(installer, resource, index)


def _documents(file: SourceFile, workspace: Workspace) -> Iterator[Mapping]:
    if file.path.endswith(".tf"):
        yield from _terraform_releases(file, workspace)
        return
    for document in yaml.read(file.text):
        nodes = document.root if isinstance(document.root, tree_node.Sequence) else [document.root]
        for node in nodes:
            if isinstance(node, Mapping) and not ("kind" in node and "apiVersion" in node):
                yield node


def _terraform_releases(file: SourceFile, workspace: Workspace) -> Iterator[Mapping]:
    # Most runs need no Terraform evaluator, which is slow to import.
    from kafkalint.readers.terraform.chart_versions import chart_versions

    for version in chart_versions(CHART, file, workspace):
        yield _release(file.path, version.origins[0], version.or_else(""))


def _release(path: str, origin: Origin, version: str) -> Mapping:
    """Return a document that installs the operator's chart, for a file in another language."""
    span = origin.span or Span(1, 1, 1, 1)
    release = Mapping(path, span)
    for key, text in (("chart", CHART), ("version", version)):
        value = Scalar(origin.path, span, text)
        release.entries[key] = MappingEntry(Scalar(origin.path, span, key), value)
    return release


def _is_of_other_installation(
    installer: KubernetesObject, resource: KubernetesObject, index: StrimziIndex
) -> bool:
    """Return whether a directory holds the installer and a `Kafka`, but not `resource`."""
    depth = shared_depth(installer, resource)
    return any(shared_depth(installer, kafka) > depth for kafka in index.clusters)


def _subscription(spec: Field) -> _Pin:
    channel = spec.get("channel")
    start = spec.get("startingCSV")
    approval = spec.get("installPlanApproval")
    if not channel.is_absent and channel.word != "stable":
        return _Pin(channel.place, channel.word.removeprefix("strimzi-"))
    # OLM upgrades from startingCSV, whether automatically or after an approval.
    floor = start.word.removeprefix("strimzi-cluster-operator.")
    is_automatic = approval.word != "Manual" and not approval.reason
    if not floor:
        return _Pin(channel.place, "", follows_latest=is_automatic)
    return _Pin(start.place, f">={floor}", follows_latest=is_automatic)


def install_revision(url: str) -> str:
    """Return the tag or branch in a URL of the operator's install files, or "" for another URL."""
    for pattern in _INSTALL_URLS:
        if match := pattern.search(url):
            return match[1]
    return ""


def _pins(installer: KubernetesObject) -> Iterator[_Pin]:
    document = root(installer)
    spec = document.get("spec")
    if installer.kind == "Subscription" and spec.get("name").word == CHART:
        yield _subscription(spec)
    for image in document.find("spec.template.spec.containers[].image"):
        if match := _IMAGE.search(image.word):
            yield _Pin(image.place, match[1])
    for url in (*document.find("resources[]"), *document.find("bases[]")):
        if revision := install_revision(url.word):
            yield _Pin(url.place, revision)
    if installer.kind == "Deployment":  # Its label `chart` does not refer to a chart.
        return
    for chart, version in _charts(document):
        if posixpath.basename(chart.word).removesuffix(".git") == CHART:
            yield _Pin(version.place, version.word)


def _charts(document: Field) -> Iterator[tuple[Field, Field]]:
    """Yield the name and the version of each Helm chart that a document may refer to."""
    spec = document.get("spec")
    for chart in (*document.get("dependencies").items(), *document.get("helmCharts").items()):
        yield chart.get("name"), chart.get("version")
    for release in _mappings(document):
        for chart_key, version_keys in _VERSION_KEYS.items():
            versions = [release.get(key) for key in version_keys]
            specified = (version for version in versions if not version.is_absent)
            yield release.get(chart_key), next(specified, versions[0])
    semver = spec.get("ref", "semver")
    yield spec.get("url"), spec.get("ref", "tag") if semver.is_absent else semver


def _mappings(document: Field) -> Iterator[Field]:
    """Yield every mapping of a document once, even if aliases repeat it."""
    pending = [document]
    seen: set[int] = set()
    while pending:
        field = pending.pop()
        if id(field.node) in seen:
            continue
        seen.add(id(field.node))
        if isinstance(field.node, Mapping):
            yield field
        pending += field.items()
        pending += (child for _, child in field.entries())
