"""Detection of the resource fields that Kustomize overlays change.

An overlay is one of several environments, so its patches are not applied. Patched fields
become unknown in the base, which prevents false findings.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.budget import Budget, BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, Workspace, read_or_none
from kafkalint.syntax import yaml
from kafkalint.syntax.manifest_files import KUSTOMIZATIONS
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_MAX_BASES = 1000
_TOO_MUCH = "its patches change too much: the resources that they are for are not checked"

Load = Callable[[str], Text | None]
"""Returns the text of a file, or None if it is unavailable."""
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


class Overlays:
    """The combined changes of a set of kustomizations.

    `labelled` lists the directories whose resources get labels. If applying the patches
    exceeds the budget, a notice is added to `reading`.
    """

    def __init__(self, overlays: list[Kustomization], reading: Reading, budget: Budget) -> None:
        self._reading = reading
        self._budget = budget
        self._by_base: dict[str, list[Kustomization]] = {}
        for overlay in overlays:
            for base in overlay.bases:
                self._by_base.setdefault(base, []).append(overlay)
        self.patch_files = {path for overlay in overlays for path in overlay.patch_files}
        self.images = {image for overlay in overlays for image in overlay.images}
        self.labelled = {
            posixpath.dirname(overlay.path) for overlay in overlays if overlay.adds_labels
        }

    def _including(self, resource: KubernetesObject) -> Iterator[Kustomization]:
        """Yield the kustomizations that include the resource's file or directory."""
        path = resource.root.path
        yield from self._by_base.get(path, ())
        for overlay in self._by_base.get(posixpath.dirname(path) or ".", ()):
            if path not in overlay.bases:
                yield overlay

    def apply(self, resource: KubernetesObject) -> KubernetesObject:
        """Return the resource with every patched field marked as unknown."""
        root = resource.root
        is_renamed, is_builtin = self.renames(resource), "." not in resource.group
        for overlay in self._including(resource):
            placeholder = f"${{{overlay.path}}}"
            changes = [
                fields
                for (kind, name), patches in overlay.patches.items()
                if _selects(kind, resource.kind) and _selects(name, resource.name, is_renamed)
                for fields in patches.values()
            ]
            try:
                for fields in changes:
                    root = mask_patched_fields(root, fields, placeholder, self._budget, is_builtin)
            except BudgetExceeded:
                self._reading.cut_short(overlay.path, _TOO_MUCH)
                root = mask_patched_fields(
                    resource.root, _whole_spec_patch(overlay.path), placeholder, Budget()
                )
                break
        return resource if root is resource.root else resource._replace(root=root)

    def renames(self, resource: KubernetesObject) -> bool:
        """Return whether a kustomization adds a prefix or suffix to the resource's name."""
        return any(overlay.renames for overlay in self._including(resource))


@lru_cache(maxsize=10_000)
def _selects(pattern: str, word: str, is_part: bool = False) -> bool:
    """Return whether a pattern may match a kind or name, which is partial if `is_part` is set."""
    if pattern in ("", word):
        return True
    if _PLAIN.fullmatch(pattern):
        return is_part and word in pattern
    try:
        return is_part or compile_bounded(f"^(?:{pattern})$").regex.search(word) is not None
    except PatternError:
        return True


def _whole_spec_patch(path: str) -> Mapping:
    return nested(["spec"], Scalar(path, Span(1, 1, 1, 1), ""))


def around(folders: Iterable[str], workspace: Workspace, reading: Reading) -> Overlays:
    """Load the kustomizations in `folders` and in their parent directories."""

    def load(path: str) -> Text | None:
        folder, name = posixpath.split(path)
        if name in KUSTOMIZATIONS and path not in workspace.list(folder):
            return None  # asking for a file that does not exist may be reported
        return read_or_none(workspace, path)

    budget = Budget()
    near = dict.fromkeys(
        path for folder_path in folders for path in (folder_path, posixpath.dirname(folder_path))
    )
    texts = (load(posixpath.join(folder, name)) for folder in near for name in KUSTOMIZATIONS)
    kustomizations = [_read(text, load, budget, reading) for text in texts if text is not None]
    return Overlays(kustomizations, reading, budget)


def resources(text: Text) -> Iterator[str]:
    """Yield the resource paths of a kustomization that are within its directory."""
    for item in _items(yaml.mapping(text), "resources"):
        name = posixpath.normpath(getattr(item, "text", ""))
        if "://" not in name and not name.startswith(("..", "/")):
            yield posixpath.join(posixpath.dirname(text.path), name)


def _read(text: Text, load: Load, budget: Budget, reading: Reading) -> Kustomization:
    """Parse a kustomization, treating invalid YAML as empty."""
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
        patches = {("", ""): {0: _whole_spec_patch(text.path)}}
    return Kustomization(
        text.path,
        patches,
        _bases(text.path, root, load),
        frozenset(files - {text.path}),
        frozenset(
            name
            for part in parts.values()
            for image in _items(part, "images")
            if (name := image.word("name"))
        ),
        adds_labels=any("commonLabels" in part or "labels" in part for part in parts.values()),
        renames=any("namePrefix" in part or "nameSuffix" in part for part in parts.values()),
    )


def _with_components(path: str, root: Mapping, load: Load) -> dict[str, Mapping]:
    """Return a kustomization and its transitive components, by path."""
    parts = {path: root}
    pending = [path]
    while pending:
        path = pending.pop()
        for item in _items(parts[path], "components"):
            inner = _kustomization(_resolve_path(path, item), load)
            if inner and inner.path not in parts and len(parts) < _MAX_BASES:
                parts[inner.path] = inner
                pending.append(inner.path)
    return parts


def _resolve_path(path: str, item: Node) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(path), getattr(item, "text", "")))


def _kustomization(folder: str, load: Load) -> Mapping | None:
    texts = (load(posixpath.join(folder, file)) for file in KUSTOMIZATIONS)
    return next((yaml.mapping(text) for text in texts if text), None)


def _changes_of(
    path: str, root: Mapping, load: Load, files: set[str], budget: Budget
) -> Iterator[tuple[Target, Mapping]]:
    """Yield the target and fields of each change, and add the patch files to `files`."""
    for item in _items(root, "patches", "patchesStrategicMerge", "patchesJson6902"):
        written = _patch_text(item, path, load)
        if written is not None:
            files.add(written.path)
            yield from _patches(written, item, budget)
    counts = {item.word("name"): item.get("count") for item in _items(root, "replicas")}
    for name, count in counts.items():  # for every workload of a name
        if count is not None:
            yield ("", name), nested(["spec", "replicas"], count)
    for item in _items(root, "replacements"):
        written = _patch_text(item, path, load)
        for document in yaml.roots(written) if written else [item]:
            for replacement in document if isinstance(document, Sequence) else [document]:
                yield from _replaced(replacement)
    if "transformers" in root:  # which may do anything
        yield ("", ""), _whole_spec_patch(path)


def _replaced(item: Node) -> Iterator[tuple[Target, Mapping]]:
    """Yield the fields that a replacement overwrites. A list counts as one field."""
    for target in _items(item, "targets"):
        selected = target.word("select", "kind"), target.word("select", "name")
        for field in _items(target, "fieldPaths"):
            steps = _STEP.findall(getattr(field, "text", ""))
            known = takewhile(lambda step: not (step.isdigit() or step[0] in "[*"), steps)
            keys = [re.sub(r"\\(.)", r"\1", step) for step in known]
            yield selected, nested(keys, Scalar(item.path, item.span, ""))


def _bases(path: str, root: Mapping, load: Load) -> frozenset[str]:
    """Return the paths that a kustomization includes, directly or transitively."""
    bases: set[str] = set()
    pending = [(path, root)]
    while pending:
        path, kustomization = pending.pop()
        for item in _items(kustomization, "resources", "bases", "components"):
            name = _resolve_path(path, item)
            if name in bases or "://" in name or len(bases) >= _MAX_BASES:
                continue
            bases.add(name)
            if inner := _kustomization(name, load):
                pending.append((inner.path, inner))
    return frozenset(bases)


def _items(root: Node | None, *keys: str) -> Iterator[Node]:
    for key in keys:
        yield from (root.sequence(key) if root else None) or ()


def _patch_text(item: Node, path: str, load: Load) -> Text | None:
    """Return the text of an inline patch or a patch file."""
    inline, file = item.scalar("patch"), item.scalar("path")
    if isinstance(item, Scalar):
        inline = file = item
    if inline is not None and (inline is not file or "\n" in inline.text):
        return inline.embedded_text()
    return load(_resolve_path(path, file)) if file else None


def _patches(text: Text, item: Node, budget: Budget) -> Iterator[tuple[Target, Mapping]]:
    """Yield each patch with its explicit target, or else its own kind and name."""
    target = item.mapping("target")
    selected = item.word("target", "kind"), item.word("target", "name")
    for own_kind, own_name, fields in _changes(text):
        budget.spend()
        yield selected if target else (own_kind, own_name), fields


@lru_cache(maxsize=256)
def _changes(text: Text) -> list[tuple[str, str, Mapping]]:
    """Return the kind, name and fields of each patch in a text."""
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
    """Return the field that a JSON patch operation changes, with list indexes as keys.

    Adding a named item gives a list of that item. Other operations change the whole list or
    map.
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


def nested(keys: list[str], value: Node) -> Mapping:
    """Wrap a value in one nested mapping per key, as in `spec: {replicas: 3}`."""
    for key in reversed(keys):
        around = Mapping(value.path, value.span)
        around.entries[key] = Entry(Scalar(value.path, value.span, key), value)
        value = around
    return around


def mask_patched_fields(
    base: Mapping, changes: Mapping, placeholder: str, budget: Budget, joins: bool = True
) -> Mapping:
    """Return `base` with each field that `changes` modifies replaced by `placeholder`.

    `joins` merges lists by item name, which Kustomize does only for built-in kinds.
    """
    budget.spend(len(base.entries) + len(changes.entries))
    merged = Mapping(base.path, base.span, base.tag)
    merged.entries = dict(base.entries)
    for key, change in changes.entries.items():
        if key == "command" and key in base:  # the base command still identifies the program
            continue
        missing = Entry(Scalar(base.path, base.span, key), Scalar(base.path, base.span, ""))
        entry = base.entries.get(key, missing)
        value, new = entry.value, change.value
        if isinstance(value, Mapping) and isinstance(new, Mapping) and "$patch" not in new:
            opened: Node = mask_patched_fields(value, new, placeholder, budget, joins)
        elif isinstance(value, Sequence) and (
            isinstance(new, Mapping) or (joins and _are_named(value, new))
        ):
            opened = _mask_items(value, new, placeholder, budget)
        elif isinstance(value, Scalar) and isinstance(new, Scalar):
            if value.text and value.text == new.text:  # "" is a change of unknown content
                continue
            names = {node.text.partition("@")[0].partition(":")[0] for node in (value, new)}
            is_retagged = key == "image" and len(names) == 1
            text = f"{names.pop()}:${{newTag}}" if is_retagged else placeholder
            opened = Scalar(base.path, entry.span, text)
        else:
            opened = Scalar(base.path, entry.span, placeholder)
        merged.entries[key] = Entry(entry.key, opened)
    return merged


def _are_named(*lists: Node) -> bool:
    """Return whether all list items have the names that a strategic merge needs."""
    return all(
        isinstance(items, Sequence) and all(item.word("name") for item in items) for items in lists
    )


def _mask_items(base: Sequence, changes: Node, placeholder: str, budget: Budget) -> Sequence:
    """Mask the changed items of a list, matched by index (JSON patch) or by name."""
    if isinstance(changes, Mapping):
        names = [str(number) for number in range(len(base.items))]
        changed = {key: entry.value for key, entry in changes.entries.items() if key in names}
    else:
        names = [item.word("name") for item in base]
        changed = {item.word("name"): item for item in getattr(changes, "items", ())}
    budget.spend(len(names) + len(changed))
    merged = Sequence(base.path, base.span, base.tag)
    added = [name for name in changed if name not in names]
    items = [*base, *(nested(["name"], Scalar(base.path, base.span, name)) for name in added)]
    for name, item in zip([*names, *added], items, strict=True):
        change = changed.pop(name, None)
        if isinstance(item, Mapping) and isinstance(change, Mapping):
            item = mask_patched_fields(item, change, placeholder, budget)
        elif change is not None:
            item = Scalar(base.path, item.span, placeholder)
        merged.items.append(item)
    return merged
