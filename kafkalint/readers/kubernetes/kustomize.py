"""What Kustomize changes in resources: a value that an overlay patches is not known from its base.

An overlay is one environment of several. Its patches are not applied here: the fields that they
change are unknown in the resource that they are for, so that nothing false is said of a base.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple

from kafkalint.core.bounded_patterns import PatternError, admit
from kafkalint.core.budget import Budget, BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, Workspace, readable
from kafkalint.readers.kubernetes.patched_fields import nested, open_fields
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import KUSTOMIZATIONS
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_MOST_BASES = 1000
_TOO_MUCH = "its patches change too much: the resources that they are for are not checked"

Load = Callable[[str], Text | None]
"""The text of the file at a path, None where there is none that can be read."""
Target = tuple[str, str]
"""Patterns of the kind and the name of the resources that a patch is for, "" for all of them."""
_PLAIN = regex(r"[\w-]*")
_STEP = regex(r"(?:\\.|[^.\\])+")
r"""A part of a path with dots, such as `spec.values.log\.dirs`."""


class Kustomization(NamedTuple):
    """One kustomization.yaml: the fields that it changes, and whether it adds labels.

    `bases` are the files and folders whose resources it takes, `patch_files` those with patches,
    and `images` the names of those that it replaces or gives another tag.
    """

    path: str
    patches: dict[Target, dict[int, Mapping]]
    bases: frozenset[str] = frozenset()
    patch_files: frozenset[str] = frozenset()
    images: frozenset[str] = frozenset()
    adds_labels: bool = True
    renames: bool = False


class Customized:
    """What the kustomizations of some folders change; an overlay is one environment of several.

    `labelled` are the folders to whose resources they add labels. Applying them all to everything
    may take more than the budget: `reading` gets a notice of what is not known for this reason.
    """

    def __init__(self, all_of_them: list[Kustomization], reading: Reading, budget: Budget) -> None:
        self._reading = reading
        self._budget = budget
        self._by_base: dict[str, list[Kustomization]] = {}
        for each in all_of_them:
            for base in each.bases:
                self._by_base.setdefault(base, []).append(each)
        self.patch_files = {path for each in all_of_them for path in each.patch_files}
        self.images = {image for each in all_of_them for image in each.images}
        self.labelled = {posixpath.dirname(each.path) for each in all_of_them if each.adds_labels}

    def _around(self, resource: KubernetesObject) -> Iterator[Kustomization]:
        """Those that take the resource, by its file or its folder."""
        path = resource.root.path
        yield from self._by_base.get(path, ())
        for each in self._by_base.get(posixpath.dirname(path) or ".", ()):
            if path not in each.bases:
                yield each

    def apply(self, resource: KubernetesObject) -> KubernetesObject:
        """The resource with every field unknown that one of them changes."""
        root = resource.root
        is_renamed, is_builtin = self.renames(resource), "." not in resource.group
        for each in self._around(resource):
            placeholder = f"${{{each.path}}}"
            changes = [
                fields
                for (kind, name), patches in each.patches.items()
                if _selects(kind, resource.kind) and _selects(name, resource.name, is_renamed)
                for fields in patches.values()
            ]
            try:
                for fields in changes:
                    root = open_fields(root, fields, placeholder, self._budget, is_builtin)
            except BudgetExceeded:
                self._reading.cut_short(each.path, _TOO_MUCH)
                root = open_fields(resource.root, _everything(each.path), placeholder, Budget())
                break
        return resource if root is resource.root else resource._replace(root=root)

    def renames(self, resource: KubernetesObject) -> bool:
        """Whether one of them gives the resource another name."""
        return any(each.renames for each in self._around(resource))


@lru_cache(maxsize=10_000)
def _selects(pattern: str, word: str, is_part: bool = False) -> bool:
    """Whether a pattern may match all of a kind or name, which can be a part of the real one."""
    if pattern in ("", word):
        return True
    if _PLAIN.fullmatch(pattern):
        return is_part and word in pattern
    try:
        return is_part or admit(f"^(?:{pattern})$").regex.search(word) is not None
    except PatternError:
        return True


def _everything(path: str) -> Mapping:
    """A change of the whole specification."""
    return nested(["spec"], Scalar(path, Span(1, 1, 1, 1), ""))


def around(folders: Iterable[str], workspace: Workspace, reading: Reading) -> Customized:
    """What the kustomizations in `folders` and right above them change, as far as they are read."""

    def load(path: str) -> Text | None:
        folder, name = posixpath.split(path)
        if name in KUSTOMIZATIONS and path not in workspace.list(folder):
            return None  # asking for a file that does not exist may be reported
        return readable(workspace, path)

    budget = Budget()
    near = dict.fromkeys(each for own in folders for each in (own, posixpath.dirname(own)))
    texts = (load(posixpath.join(folder, name)) for folder in near for name in KUSTOMIZATIONS)
    kustomizations = [_read(text, load, budget, reading) for text in texts if text is not None]
    return Customized(kustomizations, reading, budget)


def resources(text: Text) -> Iterator[str]:
    """The paths in and below its own folder that a kustomization takes resources from."""
    for item in _items(yaml.mapping(text), "resources"):
        name = posixpath.normpath(getattr(item, "text", ""))
        if "://" not in name and not name.startswith(("..", "/")):
            yield posixpath.join(posixpath.dirname(text.path), name)


def _read(text: Text, load: Load, budget: Budget, reading: Reading) -> Kustomization:
    """What a kustomization changes; nothing where it is no YAML."""
    root = yaml.mapping(text)
    if root is None:
        return Kustomization(text.path, {})
    patches: dict[Target, dict[int, Mapping]] = {}  # each once, however often it is listed
    files: set[str] = set()
    parts = _with_components(text.path, root, load)
    try:
        for path, part in parts.items():
            for target, fields in _changes_of(path, part, load, files, budget):
                patches.setdefault(target, {})[id(fields)] = fields
    except BudgetExceeded:
        reading.cut_short(text.path, _TOO_MUCH)
        patches = {("", ""): {0: _everything(text.path)}}
    return Kustomization(
        text.path,
        patches,
        _bases(text.path, root, load),
        frozenset(files - {text.path}),
        frozenset(
            name
            for part in parts.values()
            for each in _items(part, "images")
            if (name := each.word("name"))
        ),
        adds_labels=any("commonLabels" in part or "labels" in part for part in parts.values()),
        renames=any("namePrefix" in part or "nameSuffix" in part for part in parts.values()),
    )


def _with_components(path: str, root: Mapping, load: Load) -> dict[str, Mapping]:
    """A kustomization and the components that it applies to its resources, by their paths."""
    parts = {path: root}
    pending = [path]
    while pending:
        path = pending.pop()
        for item in _items(parts[path], "components"):
            inner = _kustomization(_beside(path, item), load)
            if inner and inner.path not in parts and len(parts) < _MOST_BASES:
                parts[inner.path] = inner
                pending.append(inner.path)
    return parts


def _beside(path: str, item: Node) -> str:
    """The file or folder that a kustomization names."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(path), getattr(item, "text", "")))


def _kustomization(folder: str, load: Load) -> Mapping | None:
    texts = (load(posixpath.join(folder, file)) for file in KUSTOMIZATIONS)
    return next((yaml.mapping(text) for text in texts if text), None)


def _changes_of(
    path: str, root: Mapping, load: Load, files: set[str], budget: Budget
) -> Iterator[tuple[Target, Mapping]]:
    """Each change that a kustomization itself makes; those written in other files join `files`."""
    for item in _items(root, "patches", "patchesStrategicMerge", "patchesJson6902"):
        written = _patch_text(item, path, load)
        if written is not None:
            files.add(written.path)
            yield from _patches(written, item, budget)
    counts = {each.word("name"): each.get("count") for each in _items(root, "replicas")}
    for name, count in counts.items():  # for every workload of a name
        if count is not None:
            yield ("", name), nested(["spec", "replicas"], count)
    for item in _items(root, "replacements"):
        written = _patch_text(item, path, load)
        for each in yaml.roots(written) if written else [item]:
            for one in each if isinstance(each, Sequence) else [each]:
                yield from _replaced(one)
    if "transformers" in root:  # which may do anything
        yield ("", ""), _everything(path)


def _replaced(item: Node) -> Iterator[tuple[Target, Mapping]]:
    """The fields that get the value of another one; of a list, all of it."""
    for target in _items(item, "targets"):
        selected = target.word("select", "kind"), target.word("select", "name")
        for field in _items(target, "fieldPaths"):
            steps = _STEP.findall(getattr(field, "text", ""))
            known = takewhile(lambda step: not (step.isdigit() or step[0] in "[*"), steps)
            keys = [re.sub(r"\\(.)", r"\1", step) for step in known]
            yield selected, nested(keys, Scalar(item.path, item.span, ""))


def _bases(path: str, root: Mapping, load: Load) -> frozenset[str]:
    """The files and folders that a kustomization names, and those that these name."""
    bases: set[str] = set()
    pending = [(path, root)]
    while pending:
        path, kustomization = pending.pop()
        for item in _items(kustomization, "resources", "bases", "components"):
            name = _beside(path, item)
            if name in bases or "://" in name or len(bases) >= _MOST_BASES:
                continue
            bases.add(name)
            if inner := _kustomization(name, load):
                pending.append((inner.path, inner))
    return frozenset(bases)


def _items(root: Node | None, *keys: str) -> Iterator[Node]:
    for key in keys:
        yield from (root.sequence(key) if root else None) or ()


def _patch_text(item: Node, path: str, load: Load) -> Text | None:
    """The text of a patch, which is written in place or in a file of its own."""
    inline, file = item.scalar("patch"), item.scalar("path")
    if isinstance(item, Scalar):
        inline = file = item
    if inline is not None and (inline is not file or "\n" in inline.text):
        return inline.read_on()
    return load(_beside(path, file)) if file else None


def _patches(text: Text, item: Node, budget: Budget) -> Iterator[tuple[Target, Mapping]]:
    """A patch is for its target, or names its resource itself."""
    target = item.mapping("target")
    selected = item.word("target", "kind"), item.word("target", "name")
    for own_kind, own_name, fields in _changes(text):
        budget.spend()
        yield selected if target else (own_kind, own_name), fields


@lru_cache(maxsize=256)
def _changes(text: Text) -> list[tuple[str, str, Mapping]]:
    """Kind, name and fields of each patch in a text, which many items may name."""
    changes = []
    for root in yaml.roots(text):
        if isinstance(root, Sequence):
            touched = (_operation(item, key) for item in root for key in ("path", "from"))
            changes += [("", "", fields) for fields in touched if fields]
        elif spec := root.get("spec"):
            name = root.word("metadata", "name")
            changes.append((root.word("kind"), name, nested(["spec"], spec)))
    return changes


def _operation(item: Node, key: str) -> Mapping | None:
    """The field that an operation of a JSON patch touches, with numbers as keys of list items.

    An item that is added by its name is a list of it; other changes are of the whole list or map.
    """
    keys, value = item.word(key).split("/")[1:], item.get("value")
    if len(keys) > 1 and (keys[-1] == "-" or keys[-1].isdigit()):
        del keys[-1]
        added = Sequence(item.path, item.span)
        if value is not None and item.word("op") == "add" and value.word("name"):
            added.items.append(value)
        value = added if added.items else None
    if isinstance(value, Mapping):
        value = None
    keys = [key.replace("~1", "/").replace("~0", "~") for key in keys]
    return nested(keys, value or Scalar(item.path, item.span, "")) if keys else None
