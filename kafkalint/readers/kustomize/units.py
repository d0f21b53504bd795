"""Selection of the applied kustomizations, and their builds as input for manifest readers."""

import posixpath
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from kafkalint.core import crashes
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.model import Unit
from kafkalint.readers import alerts, helm, strimzi
from kafkalint.readers.interface import Selection, SourceFile
from kafkalint.readers.kubernetes import cfk, koperator, workloads
from kafkalint.readers.kustomize import (
    Overlays,
    building,
    kustomizations,
    mentions_kafka,
    obstacles,
    variables,
)
from kafkalint.readers.kustomize.flux_objects import FluxObjects
from kafkalint.readers.kustomize.gitops import may_change_manifests, may_have_source
from kafkalint.readers.kustomize.kustomizations import Kustomization, Loader, is_remote
from kafkalint.readers.kustomize.resources import Build, Resource, items
from kafkalint.readers.kustomize.sources import Source, sources_of
from kafkalint.readers.strimzi.operator_releases import install_revision
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import PATCH_DEPTH, is_kustomization
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import text_of
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.discovery import ClaimedFile, Discovery
from kafkalint.workspace.environment_files import environment_of, environment_word
from kafkalint.workspace.exclusion import Excluded

_READERS = (cfk, helm, koperator, strimzi, workloads)
_MANIFEST_OR_PATCH = regex(r"(?m)^(?:kind|- op):")
_FLUX_RELEASE = regex(r"\bkind\W{1,4}HelmRelease")
_ANY_RELEASE = regex(r"\bkind\W{1,4}(?:HelmRelease|Application)")
_DEPLOYMENT = regex(
    r"(?m)(?<![\w/-])kind\W{1,4}Kafka(?:NodePool|Topic|Cluster)?\b"
    r"|\b(?:image|newName|chart)\W{1,4}(?:\S{0,200}/)?(?:(?:cp-)?kafka|cp-server)(?![\w/.-])"
    r"|PROCESS_ROLES|process\.roles|ADVERTISED_LISTENERS|advertised\.listeners"
)
"""Evidence of brokers or topics, as opposed to clients."""
# Remote bases are not fetched, so only a name can indicate brokers; "kafka-ui" does not.
_BROKER_NAME = regex(r"(?i)\bkafka(?:-(?:cluster|brokers?|base|kraft))?(?![\w-])")
# Kustomize's conventional names for directories that overlays complete.
_BASES = {"base", "bases"}
_MAX_STEPS = 8_000_000
"""The limit for all builds together, since any number of overlays can share a large base."""
_OMITTED = because(NO_CLUSTER, phrase("kustomize.omitted"))

_LISTING_KEYS = {"apiVersion", "kind", "metadata", "resources", "bases"}


class _BuiltFile(NamedTuple):
    """The built resources of one file for one reader, and the files that changed them."""

    reader: str
    text: Text
    changed_by: set[str]


def build_all(discovered: Discovery, selection: Selection, workspace: Workspace) -> Overlays:
    """Build the entry points that concern Kafka, and add notices for what is left out."""
    loader = Loader(workspace)
    local = _local_kustomizations(discovered, loader)
    entry_points = _find_entry_points(discovered, local, loader)
    source_paths = [file.path for file in discovered.files if may_change_manifests(file)]
    flux_objects = FluxObjects(loader, local, source_paths)
    selected = discovered.named_files | {file.path for file in discovered.files if file.named}
    builder = _Builder(loader, entry_points, selected, selection.excluded, flux_objects)
    for entry_point in entry_points:
        builder.add_entry_point(entry_point)
    for file in _omitted(discovered, entry_points, loader):
        builder.add_omitted(file)
    return builder.result


class _Builder:
    """Collects the builds of all entry points, which share a limit on their steps.

    `selected` holds the paths of the files that the user selected.
    """

    def __init__(
        self,
        loader: Loader,
        entry_points: Sequence[Kustomization],
        selected: frozenset[str],
        excluded: Excluded,
        flux_objects: FluxObjects,
    ) -> None:
        self.result = Overlays()
        self._loader = loader
        self._entry_points = entry_points
        self._selected = selected
        self._excluded = excluded
        self._flux_objects = flux_objects
        self._remaining_steps = _MAX_STEPS

    def add_entry_point(self, entry_point: Kustomization) -> None:
        """Build an entry point, unless it is excluded or does not concern Kafka."""
        texts = _inputs(entry_point, self._loader)
        if self._excluded.ignores(entry_point.root.path) or not any(map(mentions_kafka, texts)):
            return
        build = Build(Budget())
        if entry_point.root.word("kind") == "Component":  # unused, so its patches apply to nothing
            patches = [text for text in texts if text.path in entry_point.files]
            self.result.replaced.update(_replaced(entry_point, patches, build, self._loader))
            return
        for text in texts:
            build.budget.allow_for(text.path, len(text.content))
        allowed_steps = min(build.budget.steps, self._remaining_steps)
        build.budget.steps = allowed_steps
        with crashes.contained(self.result.notices, "building it", entry_point.root.path):
            self._add_build(entry_point, texts, build)
        self._remaining_steps -= allowed_steps - build.budget.steps

    def add_omitted(self, file: ClaimedFile) -> None:
        """Withdraw a file that its kustomization omits from the readers of manifests."""
        content = file.content.decode(errors="replace")
        claims = set()
        for reader in _READERS:
            if reader.NAME not in file.sources:
                continue
            if reader is not helm or _FLUX_RELEASE.search(content):
                claims.add((reader.NAME, file.path))
        self.result.replaced.update(claims)
        if claims and file.named and _DEPLOYMENT.search(content):
            self.result.notices.append(Notice("skipped", file.path, 0, _OMITTED))

    def _add_build(self, entry_point: Kustomization, texts: Sequence[Text], build: Build) -> None:
        result = self.result
        find_objects: variables.ObjectFinder = variables.no_objects
        if entry_point.source:
            find_objects = partial(self._flux_objects.find, entry_point.source)
        built_files = _build(entry_point, self._loader, build, find_objects)
        if any(file.reader == helm.NAME for file in built_files):
            built_files += self._values_from_elsewhere(entry_point, build)
        unit = self._unit(entry_point, texts, built_files)
        roots = tuple(resource.root for resource in build.resources)
        result.builds[unit] = Text(entry_point.root.path, "", built=roots)
        if entry_point.source and built_files:
            result.built_sources[unit] = entry_point.source
        for resource in build.resources:
            result.rendered_sources.extend(sources_of(resource.root))
        result.replaced.update(_replaced(entry_point, texts, build, self._loader))
        for reader, text, _ in built_files:
            if not self._excluded.ignores(text.path):
                is_selected = not self._selected.isdisjoint((text.path, *unit.files))
                file = SourceFile(text.path, text, named=is_selected, unit=unit)
                result.manifests.append((reader, file))
        if any(text.path in self._selected for text in texts):
            result.notices.extend(_notices(entry_point, build, texts, self._loader))

    def _values_from_elsewhere(
        self, entry_point: Kustomization, build: Build
    ) -> Iterator[_BuiltFile]:
        """Yield the ConfigMaps of `valuesFrom` that another directory of the cluster applies."""
        seen = {(item.name, item.namespace) for item in build.resources if item.kind == "ConfigMap"}
        config_maps = []
        for release in (item for item in build.resources if item.kind == "HelmRelease"):
            for reference in items(release.root.get("spec"), "valuesFrom"):
                key = (reference.word("name"), release.namespace)
                if reference.word("kind") != "ConfigMap" or not release.namespace or key in seen:
                    continue
                seen.add(key)
                if root := self._flux_objects.find_values(
                    entry_point, reference, release.namespace
                ):
                    config_maps.append(Resource(root))
        for path, group in _by_path(config_maps).items():
            yield _BuiltFile(helm.NAME, _searchable_text(path, group, Budget()), set())

    def _unit(
        self, entry_point: Kustomization, texts: Sequence[Text], built_files: Sequence[_BuiltFile]
    ) -> Unit:
        path = entry_point.root.path
        name, unit_path = self._identity(entry_point)
        changed_by: set[str] = set()
        for file in built_files:
            changed_by |= file.changed_by
        inherited = []
        input_paths = {text.path for text in texts}
        for input_path in sorted((input_paths | changed_by) - {path}):
            if local_paths.relative(input_path, unit_path).startswith("../"):
                inherited.append(input_path)
        return Unit(
            name=name,
            path=unit_path,
            files=(path, *sorted(changed_by - {path})),
            uses_defaults=entry_point.source is None
            and not _BASES.isdisjoint(entry_point.directory.split("/")),
            inherited=tuple(inherited),
            invalid_files=tuple(self._loader.errors(sorted(input_paths))),
            origin=entry_point.source.spec.origin if entry_point.source else None,
        )

    def _identity(self, entry_point: Kustomization) -> tuple[str, str]:
        """Return a name and a path that distinguish a unit from others of its directory."""
        if entry_point.source is None:
            return entry_point.directory, entry_point.directory
        siblings = [
            other
            for other in self._entry_points
            if other.directory == entry_point.directory and other is not entry_point
        ]
        name = f"{entry_point.directory} + {entry_point.root.path}"
        if any(sibling.root.path == entry_point.root.path for sibling in siblings):
            name += f":{entry_point.source.application}"
        return name, entry_point.root.path if siblings else entry_point.directory


def _omitted(
    discovered: Discovery, entry_points: Sequence[Kustomization], loader: Loader
) -> Iterator[ClaimedFile]:
    """Yield the files beside a kustomization that no kustomization uses."""
    layers = {layer for entry_point in entry_points for layer in loader.closure(entry_point)}
    used = {path for layer in layers for path in (*layer.files, *layer.includes)}
    directories = {layer.directory for layer in layers if layer.includes and not layer.error}
    for file in discovered.files:
        is_unused = file.path not in used and file.path not in discovered.named_files
        if is_unused and (directory_of(file.path)) in directories:
            yield file


def _inputs(entry_point: Kustomization, loader: Loader) -> list[Text]:
    paths = {
        path for layer in loader.closure(entry_point) for path in (*layer.files, *layer.includes)
    }
    texts = (read_or_none(loader.workspace, path) for path in sorted(paths) if loader.is_file(path))
    return [*filter(None, texts)]


def _release_test(entry_point: Kustomization, loader: Loader) -> Callable[[str], object]:
    """Return a test for Helm releases. Unpatched Argo CD applications remain units of their own."""
    keys = (key for layer in loader.closure(entry_point) for key in layer.root.entries)
    has_patches = any(key.startswith(("patches", "replacements", "transformers")) for key in keys)
    return (_ANY_RELEASE if has_patches else _FLUX_RELEASE).search


def _replaced(
    entry_point: Kustomization, texts: Sequence[Text], build: Build, loader: Loader
) -> Iterator[tuple[str, str]]:
    """Yield the claims that a build replaces.

    Templates and Helm values keep their readers. So does a complete workload that is listed as
    a patch of nothing, which would otherwise be hidden from the audit.
    """
    names = {name for resource in build.resources for name, _ in resource.names}
    patches = {path for layer in loader.closure(entry_point) for path in layer.files}
    has_release = _release_test(entry_point, loader)
    releases = {text.path for text in texts if has_release(text.plain)}
    for text in texts:
        is_patch = text.path in patches
        if is_patch and not build.gaps and _has_unbuilt_workload(text, names):
            continue
        if text.path in loader.invalid:
            continue
        is_release = text.path in releases or (bool(releases) and is_patch)
        for reader in _replaced_readers(text, build, is_release=is_release):
            yield reader, text.path


def _has_unbuilt_workload(patch: Text, built_names: set[str]) -> bool:
    if "selector" not in patch.plain:
        return False
    return any(
        root.get("spec", "selector") and root.word("metadata", "name") not in built_names
        for root in yaml.roots(patch)
    )


def _replaced_readers(text: Text, build: Build, *, is_release: bool) -> Iterator[str]:
    for reader in _READERS:
        if reader is not helm or is_release:
            yield reader.NAME
    # The rule files of a ConfigMap generator are read as they are.
    is_built = build.resources and not is_kustomization(text.path)
    if is_built and _MANIFEST_OR_PATCH.search(text.plain):
        yield alerts.NAME


def _build(
    entry_point: Kustomization, loader: Loader, build: Build, find_objects: variables.ObjectFinder
) -> list[_BuiltFile]:
    """Run a build and return the files that readers claim; a failure becomes the only gap."""
    try:
        building.run(entry_point, loader, build, find_objects)
        # A kustomization can name the release of an operator.
        layers = [Resource(layer.root) for layer in loader.closure(entry_point)]
        return [
            *_claimed([*build.resources, *layers], _release_test(entry_point, loader), build.budget)
        ]
    except (InputError, BudgetExceeded, RecursionError) as error:
        cause = (
            error if isinstance(error, InputError) else InputError(phrase("kustomize.too-complex"))
        )
        message = phrase("kustomize.does-not-build", reason=cause.reason)
        build.gaps = [InputError(message, path=cause.path, line=cause.line)]
        return []


def _claimed(
    resources: Sequence[Resource], is_release: Callable[[str], object], budget: Budget
) -> Iterator[_BuiltFile]:
    """Yield the built resources of each file, once for each reader that claims them."""
    references = _release_references(resources)
    for path, group in _by_path(resources).items():
        text = _searchable_text(path, group, budget)
        content = text.content.encode(errors="replace")
        name = path if is_kustomization(path) else f"{path}.yaml"
        has_release = bool(is_release(text.content))
        is_referenced = any((resource.kind, resource.name) in references for resource in group)
        changed_by = {file for resource in group for file in resource.files}
        for reader in _READERS:
            is_claimed = reader.claims(name, content)
            if reader is helm:
                is_claimed = is_referenced or (has_release and is_claimed)
            if is_claimed:
                yield _BuiltFile(reader.NAME, text, changed_by)
        if not is_kustomization(path) and alerts.claims(name, content):
            yield _BuiltFile(alerts.NAME, text, set())


def _by_path(resources: Sequence[Resource]) -> dict[str, list[Resource]]:
    """Group the resources by their file, without the definitions of custom resources."""
    by_path: dict[str, list[Resource]] = {}
    for resource in resources:
        if resource.kind != "CustomResourceDefinition":
            by_path.setdefault(resource.root.path, []).append(resource)
    return by_path


def _release_references(resources: Sequence[Resource]) -> set[tuple[str, str]]:
    """Return the kind and name of each resource that provides a HelmRelease's values or chart."""
    references: set[tuple[str, str]] = set()
    for resource in resources:
        if resource.kind != "HelmRelease":
            continue
        nodes = items(resource.root.get("spec"), "valuesFrom")
        if chart := resource.root.get("spec", "chartRef"):
            nodes.append(chart)
        references.update((node.word("kind"), node.word("name")) for node in nodes)
    return references


def _searchable_text(path: str, resources: Sequence[Resource], budget: Budget) -> Text:
    roots = tuple(resource.root for resource in resources)
    lines = [line for root in roots for line in _outline(root, "", budget)]
    return Text(path, "".join(lines), built=roots)


def _outline(node: tree_node.Node, key: str, budget: Budget) -> Iterator[str]:
    """Yield a `key: value` line for each node, in which readers search for keywords."""
    line = f"{key}: {text_of(node)}\n"
    budget.spend()
    budget.write(len(line))
    yield line
    if isinstance(node, tree_node.Mapping):
        for entry in node:
            yield from _outline(entry.value, entry.key.text, budget)
    elif isinstance(node, tree_node.Sequence):
        for item in node:
            yield from _outline(item, "-", budget)


def _notices(
    entry_point: Kustomization, build: Build, texts: Sequence[Text], loader: Loader
) -> Iterator[Notice]:
    path = entry_point.root.path
    if build.gaps and any(_DEPLOYMENT.search(text.plain) for text in texts):
        if errors := loader.errors(text.path for text in texts):
            for file, error in errors.items():
                loader.workspace.leave_out(file, error)
            return
        gap = build.gaps[0]
        reason = gap.reason
        line = gap.line
        if gap.path not in ("", path):
            reason = phrase("list.with-remark", text=reason, remark=f"{gap.path}:{gap.line}")
            line = 0
        advice = obstacles.of_build(entry_point, build, texts, loader).offer()
        yield Notice("unreadable", path, line, joined("; ", (reason, advice)))
        return
    changes_brokers = any(map(_is_for_brokers, build.unmatched))
    for item in build.unread:
        name = text_of(item)
        if install_revision(name):
            continue  # Strimzi's install files define the kind `Kafka`, but no cluster.
        if is_remote(name) and (changes_brokers or _BROKER_NAME.search(name)):
            line = item.span.line if item.path == path else 0
            advice = obstacles.of_build(entry_point, build, texts, loader).offer()
            yield Notice(
                "unreadable", path, line, joined("; ", (phrase("kustomize.remote-base"), advice))
            )
            return


def _is_for_brokers(change: tree_node.Node) -> bool:
    kind = change.word("kind")
    name = change.word("name") or change.word("metadata", "name")
    is_workload = kind in ("", "StatefulSet", "HelmRelease")
    return kind in ("Kafka", "KafkaNodePool") or (is_workload and bool(_BROKER_NAME.search(name)))


# The kustomizations that are applied, as opposed to their bases.


def _find_entry_points(
    discovered: Discovery, local: list[Kustomization], loader: Loader
) -> list[Kustomization]:
    """Return the kustomizations at or around the discovered files that are entry points."""
    overlays = []
    applied_directories = set()
    for kustomization in _gitops_kustomizations(discovered, local, loader):
        if _only_lists(kustomization) and not _has_loose_values_from(kustomization, loader):
            applied_directories.add(kustomization.directory)
        else:
            overlays.append(kustomization)
    overlay_directories = {overlay.directory for overlay in overlays}
    applied_directories |= set(loader.workspace.declared.paths) - overlay_directories

    candidates = [item for item in local if not _lists_environments(item, loader)]
    bases = _mere_bases(candidates, overlays, loader)
    entry_points = [
        item for item in candidates if item not in bases or item.directory in applied_directories
    ]
    return entry_points + overlays


def _local_kustomizations(discovered: Discovery, loader: Loader) -> list[Kustomization]:
    directories = {
        directory_of(file.path) for file in discovered.files if is_kustomization(file.path)
    }
    directories.update(_owning_directories(discovered, loader))
    return [*filter(None, map(loader.kustomization, sorted(directories)))]


def _mere_bases(
    candidates: Sequence[Kustomization], gitops_overlays: Sequence[Kustomization], loader: Loader
) -> set[Kustomization]:
    """Return the kustomizations that another one includes, and that are not deployed themselves."""
    included = {item: set(loader.closure(item)) for item in (*candidates, *gitops_overlays)}
    bases = set()
    for user, layers in included.items():
        for base in layers:
            if user in included.get(base, ()):
                continue  # A cycle is built, and so reported.
            if user in gitops_overlays or not _is_other_environment(base, user):
                bases.add(base)
    return bases


def _owning_directories(discovered: Discovery, loader: Loader) -> Iterator[str]:
    for path in discovered.named_files:
        for directory in local_paths.parents(path)[:PATCH_DEPTH]:
            owner = loader.kustomization(directory)
            if owner and (path in owner.files or path in owner.includes):
                yield directory


def _gitops_kustomizations(
    discovered: Discovery, local: list[Kustomization], loader: Loader
) -> Iterator[Kustomization]:
    """Yield the Flux Kustomizations, and the Argo CD sources of each patched directory."""
    sources = list(_unpatched_sources(discovered, local, loader))
    patched = {source.path for source in sources if source.changes}
    for source in sources:
        if not source.is_flux and source.path not in patched:
            continue
        if kustomization := kustomizations.of_source(source, loader):
            yield kustomization


def _unpatched_sources(
    discovered: Discovery, local: list[Kustomization], loader: Loader
) -> Iterator[Source]:
    """Yield the sources, except those that an overlay may patch in turn."""
    if not any(map(may_change_manifests, discovered.files)):
        return
    paths = {file.path for file in discovered.files if may_have_source(file)}
    for overlay in local:
        if any(key.startswith("patches") for key in overlay.root.entries):
            for layer in loader.closure(overlay):
                paths.difference_update(layer.includes, layer.files)
    for path in sorted(paths):
        with suppress(InputError):
            for root in loader.documents(path):
                yield from sources_of(root)


def _only_lists(kustomization: Kustomization) -> bool:
    return kustomization.root.entries.keys() <= _LISTING_KEYS


def _has_loose_values_from(applied: Kustomization, loader: Loader) -> bool:
    """Return whether a release has `valuesFrom` in a file that no kustomization would build."""
    paths = filter(loader.is_file, applied.includes)
    texts = filter(None, (read_or_none(loader.workspace, path) for path in paths))
    return any("valuesFrom" in text.plain and mentions_kafka(text) for text in texts)


def _environment(kustomization: Kustomization, other: Kustomization) -> str:
    """Return the environment in the part of a directory's path that the other does not share."""
    word = environment_word(
        local_paths.relative(kustomization.directory, other.directory).lstrip("./")
    )
    return environment_of(word)


def _lists_environments(kustomization: Kustomization, loader: Loader) -> bool:
    """Return whether a kustomization merely collects the overlays of several environments."""
    environments = {_environment(base, kustomization) for base in loader.bases(kustomization)}
    return _only_lists(kustomization) and len(environments - {""}) > 1


def _is_other_environment(base: Kustomization, user: Kustomization) -> bool:
    """Return whether a base is also deployed, as production is if staging is derived from it."""
    environment = _environment(base, user)
    if not environment or "base" in posixpath.basename(base.directory):
        return False
    are_siblings = posixpath.dirname(base.directory) == posixpath.dirname(user.directory)
    return are_siblings or (
        environment == "production" and _environment(user, base) not in ("", environment)
    )
