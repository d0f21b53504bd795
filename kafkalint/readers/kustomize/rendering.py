"""The pipeline stage that builds Kustomize overlays, if any may concern Kafka."""

import posixpath
from dataclasses import replace
from functools import cache

from kafkalint.core import crashes
from kafkalint.core import paths as local_paths
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.readers.interface import Selection, Traits
from kafkalint.readers.kustomize import Overlays, mentions_kafka
from kafkalint.readers.kustomize.gitops import Applications, may_change_manifests
from kafkalint.readers.kustomize.inventories import Inventories
from kafkalint.syntax.manifest_files import PATCH_DEPTH, is_kustomization
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.conventions import FileConventions
from kafkalint.workspace.discovery import Discovery

_MAX_SEARCHED = 3_000  # characters; it is cheaper to parse a longer kustomization
_PATH = regex(r"(?a)[\w./+@-]+")
_DEFAULT_NAME = regex(r"(?i)(?:^|/)kustomization(?:\.ya?ml)?\Z")


class _KustomizeConventions(FileConventions):
    def is_loaded_by_name(self, path: str) -> bool:
        return _DEFAULT_NAME.search(path) is not None


TRAITS = Traits(conventions=_KustomizeConventions())


def render(
    discovered: Discovery, selection: Selection, workspace: Workspace, *_: object
) -> Overlays:
    """Build the overlays that concern Kafka."""
    notices: list[Notice] = []
    around = {
        directory
        for path in discovered.named_files
        for directory in local_paths.parents(path)[:PATCH_DEPTH]
    }
    paths = [file.path for file in discovered.files]
    paths += [path for directory in around for path in workspace.list(directory)]
    has_gitops = any(map(may_change_manifests, discovered.files))
    kustomizations = {*filter(is_kustomization, paths)}
    directories = {*map(posixpath.dirname, kustomizations)}
    beside = (file for file in discovered.files if posixpath.dirname(file.path) in directories)
    has_kafka_beside = any(b"kafka" in file.content for file in beside)
    overlays = Overlays(notices=notices)
    with crashes.contained(notices, "finding the Kustomize overlays"):
        if has_gitops or has_kafka_beside or _may_reach_kafka(kustomizations, workspace):
            from kafkalint.readers.kustomize import units

            overlays = units.build_all(discovered, selection, workspace)
    applications = Applications(
        discovered.files, selection, workspace, overlays.built_sources, overlays.rendered_sources
    )
    inventories = Inventories(overlays.builds, applications, workspace)
    return replace(overlays, applications=applications, inventory_of=inventories.of)


def _may_reach_kafka(kustomizations: set[str], workspace: Workspace) -> bool:
    """Search the possible inputs without parsing: any word of a kustomization may be a path."""
    entries = cache(
        lambda directory: {*workspace.list(directory), *workspace.directories(directory)}
    )
    has_plain_names = cache(lambda directory: all(map(_PATH.fullmatch, entries(directory))))
    pending = sorted(kustomizations)
    seen = set(kustomizations)
    for path in pending:
        text = read_or_none(workspace, path)
        if text is None or mentions_kafka(text):
            return True
        words = {*_PATH.findall(text.plain)} if is_kustomization(path) else set()
        if sum(map(len, words)) > _MAX_SEARCHED:
            return True
        for word in sorted(words):
            target = posixpath.join(posixpath.dirname(path), word)
            parent = posixpath.dirname(target)
            target = posixpath.normpath(target)
            if not has_plain_names(parent):
                return True  # the word may be the start of a name with other characters
            may_exist = target in entries(parent) or word.endswith((".", "/"))
            bases = filter(is_kustomization, workspace.list(target) if may_exist else ())
            inputs = ({target} if target in workspace.list(parent) else {*bases}) - seen
            pending += sorted(inputs)
            seen |= inputs
    return False
