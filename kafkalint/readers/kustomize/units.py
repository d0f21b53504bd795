"""Selection of the applied kustomizations, and their builds as input for manifest readers."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress

from kafkalint.core import crashes, render_commands
from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.phrases import joined
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.model import Unit
from kafkalint.readers import alerts, helm, strimzi
from kafkalint.readers.interface import Selection, SourceFile, Workspace, read_or_none
from kafkalint.readers.kubernetes import cfk, koperator, workloads
from kafkalint.readers.kustomize import (
    PATCH_DEPTH,
    Overlays,
    building,
    kustomizations,
    mentions_kafka,
)
from kafkalint.readers.kustomize.gitops import may_change_manifests, may_have_source
from kafkalint.readers.kustomize.kustomizations import Kustomization, Loader, is_remote
from kafkalint.readers.kustomize.resources import Build, Resource, items, text_of
from kafkalint.readers.kustomize.sources import Source, sources_of
from kafkalint.readers.strimzi.operator_releases import install_revision
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.manifest_files import is_kustomization
from kafkalint.syntax.text import Text
from kafkalint.workspace.discovery import ClaimedFile, Discovery
from kafkalint.workspace.environment_files import environment_of, environment_word

_READERS = (cfk, helm, koperator, strimzi, workloads)
_MANIFEST_OR_PATCH = regex(r"(?m)^(?:kind|- op):")
_FLUX_RELEASE = regex(r"\bkind\W{1,4}HelmRelease")
_ANY_RELEASE = regex(r"\bkind\W{1,4}(?:HelmRelease|Application)")
_DEPLOYMENT = regex(
    r"(?m)\bkind\W{1,4}Kafka(?:NodePool|Topic|Cluster)?\b"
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
_OMITTED = because(NO_CLUSTER, "its kustomization omits it; pass the file by name to check it")

_LISTING_KEYS = {"apiVersion", "kind", "metadata", "resources", "bases"}


def build_all(discovered: Discovery, selection: Selection, workspace: Workspace) -> Overlays:
    """Build the entry points that concern Kafka, and add notices for what is left out."""
    result = Overlays()
    excluded = selection.excluded
    built = result.manifests
    replaced = result.replaced
    notices = result.notices
    loader = Loader(workspace)
    steps = _MAX_STEPS
    named = discovered.named_files | {file.path for file in discovered.files if file.named}
    tops = _find_entry_points(discovered, loader)
    for top in tops:
        texts = _inputs(top, loader)
        if excluded.ignores(top.root.path) or not any(map(mentions_kafka, texts)):
            continue
        build = Build(Budget())
        if top.root.word("kind") == "Component":  # unused, so its patches apply to nothing
            patches = [text for text in texts if text.path in top.files]
            replaced.update(_replaced(top, patches, build, loader))
            continue
        build.budget.steps = allowed = min(build.budget.steps, steps)
        with crashes.contained(notices, "building it", top.root.path):
            siblings = [
                other for other in tops if other.directory == top.directory and other is not top
            ]
            manifests = _build(top, loader, build, siblings)
            if top.source:
                result.built_sources.update(
                    {file.unit: top.source for _, file in manifests if file.unit}
                )
            for resource in build.resources:
                result.rendered_sources.extend(sources_of(resource.root))
            replaced.update(_replaced(top, texts, build, loader))
            built += [
                (reader, file._replace(named=not named.isdisjoint((file.path, *unit.files))))
                for reader, file in manifests
                if (unit := file.unit) and not excluded.ignores(file.path)
            ]
            if any(text.path in named for text in texts):
                notices += _notices(top, build, texts)
        steps -= allowed - build.budget.steps
    for file in _omitted(discovered, tops, loader):
        content = file.content.decode(errors="replace")
        readers = (x for x in _READERS if x is not helm or _FLUX_RELEASE.search(content))
        if claims := {(x.NAME, file.path) for x in readers if x.NAME in file.sources}:
            replaced.update(claims)
            if file.named and _DEPLOYMENT.search(content):
                notices.append(Notice("skipped", file.path, 0, _OMITTED))
    return result


def _omitted(
    discovered: Discovery, tops: Sequence[Kustomization], loader: Loader
) -> Iterator[ClaimedFile]:
    """Yield the files beside a kustomization that no kustomization uses."""
    layers = {layer for top in tops for layer in loader.closure(top)}
    used = {path for layer in layers for path in (*layer.files, *layer.includes)}
    directories = {x.directory for x in layers if x.includes and not x.error}
    for file in discovered.files:
        is_unused = file.path not in used and file.path not in discovered.named_files
        if is_unused and (posixpath.dirname(file.path) or ".") in directories:
            yield file


def _inputs(top: Kustomization, loader: Loader) -> list[Text]:
    paths = {path for layer in loader.closure(top) for path in (*layer.files, *layer.includes)}
    texts = (read_or_none(loader.workspace, path) for path in sorted(paths) if loader.is_file(path))
    return [*filter(None, texts)]


def _release_test(top: Kustomization, loader: Loader) -> Callable[[str], object]:
    """Return a test for Helm releases. Unpatched Argo CD applications remain units of their own."""
    keys = (key for layer in loader.closure(top) for key in layer.root.entries)
    has_patches = any(key.startswith(("patches", "replacements", "transformers")) for key in keys)
    return (_ANY_RELEASE if has_patches else _FLUX_RELEASE).search


def _replaced(
    top: Kustomization, texts: Sequence[Text], build: Build, loader: Loader
) -> Iterator[tuple[str, str]]:
    """Yield the claims that a build replaces.

    Templates and Helm values keep their readers. So does a complete workload that is listed as
    a patch of nothing, which would otherwise be hidden from the audit.
    """
    names = {name for resource in build.resources for name, _ in resource.names}
    patches = {path for layer in loader.closure(top) for path in layer.files}
    has_release = _release_test(top, loader)
    releases = {text.path for text in texts if has_release(text.plain)}
    for text in texts:
        may_hide = text.path in patches and not build.gaps and "selector" in text.plain
        if may_hide and any(
            root.get("spec", "selector") and root.word("metadata", "name") not in names
            for root in yaml.roots(text)
        ):
            continue
        is_release = text.path in releases or (bool(releases) and text.path in patches)
        for reader in _READERS if text.path not in loader.invalid else ():
            if reader is not helm or is_release:
                yield reader.NAME, text.path
        # The rule files of a ConfigMap generator are read as they are.
        is_built = build.resources and text.path not in loader.invalid
        if is_built and not is_kustomization(text.path) and _MANIFEST_OR_PATCH.search(text.plain):
            yield alerts.NAME, text.path


def _build(
    top: Kustomization, loader: Loader, build: Build, siblings: Sequence[Kustomization]
) -> list[tuple[str, SourceFile]]:
    """Return the built manifests with their readers; a failure becomes the only gap.

    `siblings` are the other entry points with the same directory.
    """
    try:
        building.run(top, loader, build)
        # A kustomization can name the release of an operator.
        layers = [Resource(layer.root) for layer in loader.closure(top)]
        claimed = [*_claimed([*build.resources, *layers], _release_test(top, loader), build.budget)]
    except (InputError, BudgetExceeded, RecursionError) as error:
        cause = error if isinstance(error, InputError) else InputError("it is too complex")
        message = f"does not build: {cause.message}"
        build.gaps = [InputError(message, path=cause.path, line=cause.line)]
        return []
    path = top.root.path
    name = top.directory
    own = top.directory
    if top.source:
        name = f"{top.directory} + {path}"
        if siblings:
            own = path
        if any(sibling.root.path == path for sibling in siblings):
            name += f":{top.source.application}"
    inputs = (text.path for text in _inputs(top, loader) if text.path != path)
    unit = Unit(
        name=name,
        path=own,
        files=(path, *sorted({file for _, _, files in claimed for file in files} - {path})),
        uses_defaults=top.source is None and not _BASES.isdisjoint(top.directory.split("/")),
        inherited=tuple(
            file for file in inputs if local_paths.relative(file, own).startswith("../")
        ),
    )
    return [(reader, SourceFile(text.path, text, unit=unit)) for reader, text, _ in claimed]


def _claimed(
    resources: Sequence[Resource], is_release: Callable[[str], object], budget: Budget
) -> Iterator[tuple[str, Text, set[str]]]:
    """Yield the readers of each file's built resources, with the files that changed them."""
    by_path: dict[str, list[Resource]] = {}
    for resource in resources:
        if resource.kind != "CustomResourceDefinition":
            by_path.setdefault(resource.root.path, []).append(resource)
    references = {
        (item.word("kind"), item.word("name"))
        for resource in resources
        if resource.kind == "HelmRelease" and (spec := resource.root.get("spec"))
        for item in (*items(spec, "valuesFrom"), *filter(None, [spec.get("chartRef")]))
    }
    for path, group in by_path.items():
        roots = tuple(resource.root for resource in group)
        lines = [line for root in roots for line in _outline(root, "", budget)]
        text = Text(path, "".join(lines), built=roots)
        content = text.content.encode(errors="replace")
        name = path if is_kustomization(path) else f"{path}.yaml"
        has_release = is_release(text.content)
        is_referenced = any((resource.kind, resource.name) in references for resource in group)
        for reader in _READERS:
            is_claimed = reader.claims(name, content)
            if (is_referenced or (has_release and is_claimed)) if reader is helm else is_claimed:
                yield reader.NAME, text, {file for resource in group for file in resource.files}
        if not is_kustomization(path) and alerts.claims(name, content):
            yield alerts.NAME, text, set()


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


def _notices(top: Kustomization, build: Build, texts: Sequence[Text]) -> Iterator[Notice]:
    path = top.root.path
    has_charts = "helmCharts" in top.root or any(item.word("name") for item in build.unread)
    advice = render_commands.kustomize(top.directory, has_charts)
    if build.gaps and any(_DEPLOYMENT.search(text.plain) for text in texts):
        gap = build.gaps[0]
        place = "" if gap.path in ("", path) else f" ({gap.path}:{gap.line})"
        line = 0 if place else gap.line
        yield Notice("unreadable", path, line, joined("; ", (f"{gap.message}{place}", advice)))
        return
    changes_brokers = any(map(_is_for_brokers, build.unmatched))
    for item in build.unread:
        name = text_of(item)
        if install_revision(name):
            continue  # Strimzi's install files define the kind `Kafka`, but no cluster.
        if is_remote(name) and (changes_brokers or _BROKER_NAME.search(name)):
            line = item.span.line if item.path == path else 0
            yield Notice(
                "unreadable", path, line, joined("; ", ("its remote base is not fetched", advice))
            )
            return


def _is_for_brokers(change: tree_node.Node) -> bool:
    kind = change.word("kind")
    name = change.word("name") or change.word("metadata", "name")
    is_workload = kind in ("", "StatefulSet", "HelmRelease")
    return kind in ("Kafka", "KafkaNodePool") or (is_workload and bool(_BROKER_NAME.search(name)))


# The kustomizations that are applied, as opposed to their bases.


def _find_entry_points(discovered: Discovery, loader: Loader) -> list[Kustomization]:
    """Return the kustomizations at or around the discovered files that are entry points."""
    directories = {
        posixpath.dirname(file.path) or "."
        for file in discovered.files
        if is_kustomization(file.path)
    }
    directories.update(_owning_directories(discovered, loader))
    local = [*filter(None, map(loader.kustomization, sorted(directories)))]
    by_gitops = [*_gitops_kustomizations(discovered, local, loader)]
    overlays = [item for item in by_gitops if not _only_lists(item)]
    applied = {item.directory for item in by_gitops if _only_lists(item)}
    applied |= {*loader.workspace.declared.paths} - {item.directory for item in overlays}
    candidates = [item for item in local if not _lists_environments(item, loader)]
    reached = {item: set(loader.closure(item)) for item in (*candidates, *overlays)}
    used = {
        base
        for user, included in reached.items()
        for base in included
        if user not in reached.get(base, ())  # a cycle is built, and so reported
        if user in overlays or not _is_other_environment(base, user)
    }
    return [item for item in candidates if item not in used or item.directory in applied] + overlays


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
    own = _environment(base, user)
    if not own or "base" in posixpath.basename(base.directory):
        return False
    are_siblings = posixpath.dirname(base.directory) == posixpath.dirname(user.directory)
    return are_siblings or (own == "production" and _environment(user, base) not in ("", own))
