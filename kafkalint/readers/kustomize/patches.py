"""Strategic merge patches, JSON patches (RFC 6902) and replacements."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.readers.kustomize import resources
from kafkalint.readers.kustomize.resources import Build, BuildError, Resource, Targets
from kafkalint.syntax import scalar, tree_node
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence, plain

_DIRECTIVE = "$patch"
_ANNOTATIONS = "metadata/annotations"
_INDEX = regex(r"-?[0-9]{1,9}")
_MERGE_KEYS = {
    **dict.fromkeys(
        ("containers", "initContainers", "env", "volumes", "imagePullSecrets", "webhooks"), "name"
    ),
    "volumeMounts": "mountPath",
    "volumeDevices": "devicePath",
    "hostAliases": "ip",
    "topologySpreadConstraints": "topologyKey",
    "ports": "containerPort",
}
"""The field that identifies the items of a list. All other lists are replaced as a whole."""
_MERGE_KEYS_BY_KIND = {
    "Service": {"ports": "port"},
    "ServiceAccount": {"secrets": "name"},
}
_GROUPS_WITH_MERGE_KEYS = ("", "apps", "batch", "admissionregistration.k8s.io")

_STEP = regex(r"\[([^\[\]]*+)\]|((?:\\.|[^.\\\[])++)")
_NAME = "metadata.name"


def apply_patch(
    build: Build, targets: Targets, patch: Node, item: Node, *, is_legacy: bool = False
) -> None:
    """Apply one document of a patch; `item` holds its `target` and `options`.

    `is_legacy` marks an entry of `patchesJson6902`.
    """
    target = item.mapping("target")
    if target is not None:
        selected = targets.selected_by(target)
        if not selected and build.unread:
            build.unmatched.append(target)
    elif isinstance(patch, Mapping):
        wanted = Resource(patch)
        selected = targets.named(wanted.name, lambda resource: resource.is_same(wanted))
        if len(selected) != 1:
            build.miss(
                phrase("kustomize.unmatched-patch", kind=wanted.kind, name=wanted.name), patch
            )
    else:
        raise BuildError(phrase("kustomize.patch-without-target"), item)
    for index in reversed(selected):
        resource = build.resources[index]
        root: Node | None = resource.root
        if isinstance(patch, Mapping):
            root = _merge_resource(resource, patch, item, build.budget)
        elif isinstance(patch, Sequence):
            if not is_legacy:
                resource = build.resources[index] = replace(resource, is_patched=True)
            root = _json_patch(_with_own_annotations(resource, patch), patch, build.budget)
        else:
            raise BuildError(phrase("kustomize.invalid-patch"), patch)
        if isinstance(root, Mapping):
            build.set(index, root)
        else:
            del build.resources[index]
        if not isinstance(root, Mapping) or build.resources[index].name != resource.name:
            targets.forget()


def _merge_resource(resource: Resource, patch: Mapping, item: Node, budget: Budget) -> Node | None:
    if patch.word(_DIRECTIVE) == "replace":  # Kustomize ignores it for a whole resource
        return resource.root
    keys = _MERGE_KEYS if resource.type["group"] in _GROUPS_WITH_MERGE_KEYS else {}
    keys = keys and _MERGE_KEYS_BY_KIND.get(resource.kind, keys)
    optional = {"metadata/name": "allowNameChange", "kind": "allowKindChange"}
    kept = [path for path, option in optional.items() if item.word("options", option) != "true"]
    for path in ("apiVersion", "metadata/namespace", *kept):
        patch = resources.put(patch, path, None, create=False)
    return _merge(resource.root, patch, "", keys, budget)


def _merge(
    base: Node | None, patch: Node, name: str, keys: dict[str, str], budget: Budget
) -> Node | None:
    budget.spend()
    directive = patch.word(_DIRECTIVE)
    if resources.is_missing(patch) or directive == "delete":
        return None
    if isinstance(patch, Sequence) and name in keys:
        return _merge_list(base, patch, keys[name], keys, budget)
    if isinstance(patch, Scalar):
        return _with_quotes_of(base, patch)
    if not isinstance(patch, Mapping):
        return patch
    if not isinstance(base, Mapping) or directive == "replace":
        base = resources.mapping(patch)
        base.duplicates = patch.duplicates
    budget.spend(len(base.entries))
    result = resources.copy_of(base)
    for key, change in patch.entries.items():
        old = base.entries.get(key)
        value = _merge(base.get(key), change.value, key, keys, budget)
        if value is None or key == _DIRECTIVE:
            if result.entries.pop(key, None):
                result.removed[key] = change.origin
        else:
            source = old if old and old.value.origin == value.origin else change
            result.entries[key] = MappingEntry(source.key, value, source.via)
    return result


def _with_quotes_of(base: Node | None, patch: Scalar) -> Scalar:
    """Return the value of a patch, which stays a string if it replaces a quoted one."""
    is_quoted = isinstance(base, Scalar) and bool(base.style)
    if is_quoted and not scalar.is_text(patch):
        return resources.string(patch.text, patch)
    return patch


def _merge_list(
    base: Node | None, patch: Sequence, key: str, keys: dict[str, str], budget: Budget
) -> Node | None:
    directives = {item.word(_DIRECTIVE) for item in patch if not item.word(key)}
    if "delete" in directives:
        return None
    if not isinstance(base, Sequence) or "replace" in directives:
        base = resources.sequence(patch, ())
    budget.spend(len(base) + len(patch))

    def identity(item: Node) -> tuple[str, str]:
        return item.word(key), item.word("protocol") or "TCP"

    old = {identity(item): item for item in base}
    changes = {identity(item): item for item in patch if item.word(key)}
    merged = [_merge(old.pop(name, None), new, "", keys, budget) for name, new in changes.items()]
    return resources.sequence(base, (item for item in (*merged, *old.values()) if item is not None))


def _with_own_annotations(resource: Resource, patch: Sequence) -> Mapping:
    """Return a resource with the `annotations` that a patch needs, if Kustomize has added them.

    It keeps a resource's former name there, before renaming it or applying an entry of `patches`.
    """
    root = resource.root
    has_own = resource.is_patched or resource.former
    is_needed = any(item.word("path").startswith(f"/{_ANNOTATIONS}") for item in patch)
    if has_own and is_needed and root.mapping("metadata", "annotations") is None:
        return resources.put(root, _ANNOTATIONS, resources.mapping(patch, ()), create=True)
    return root


def _json_patch(root: Node, patch: Sequence, budget: Budget) -> Node:
    for operation in patch:
        if "/openAPIV3Schema/" in operation.word("path"):
            continue  # The schemas of large files are not parsed, and no reader uses one.
        try:
            root = _operate(root, operation, budget)
        except LookupError:
            message = phrase(
                "kustomize.failed-operation",
                operation=operation.word("op"),
                path=operation.word("path"),
            )
            raise BuildError(message, operation) from None
    return root


def _operate(root: Node, operation: Node, budget: Budget) -> Node:
    """Apply an operation. Raises LookupError if it does not apply."""
    action = operation.word("op")
    value = operation.get("value")
    if value is not None:
        value = _as_json(value, budget)
    path = _pointer_keys(operation.word("path"))
    source = _pointer_keys(operation.word("from"))
    if action == "test" and plain(_find(root, path, budget)) == plain(value):
        return root
    if action in ("copy", "move"):
        value = _find(root, source, budget)
        if action == "move":
            root = _edit(root, source, "remove", operation.get("from"), budget)
        action = "add"
    if action not in ("add", "replace", "remove"):
        raise LookupError(action)
    return _edit(root, path, action, operation.get("path") if action == "remove" else value, budget)


def _pointer_keys(pointer: str) -> list[str]:
    """Return the unescaped keys of a JSON pointer (RFC 6901)."""
    return [key.replace("~1", "/").replace("~0", "~") for key in pointer.split("/")[1:]]


def _as_json(node: Node, budget: Budget) -> Node:
    """Return a value without duplicate keys: the conversion to JSON keeps the last of each."""
    budget.spend()
    if isinstance(node, Sequence):
        return resources.sequence(node, (_as_json(item, budget) for item in node))
    if isinstance(node, Mapping):
        entries = (MappingEntry(item.key, _as_json(item.value, budget), item.via) for item in node)
        return resources.mapping(node, entries)
    return node


def _child(node: Node, key: str) -> Node:
    child = node.items[_index(node, key)] if isinstance(node, Sequence) else node.get(key)
    if child is None:
        raise LookupError(key)
    return child


def _index(node: Sequence, key: str) -> int:
    if key != "-" and not (_INDEX.fullmatch(key) and abs(int(key)) <= len(node)):
        raise LookupError(key)
    return len(node) if key == "-" else int(key)


def _find(node: Node, path: list[str], budget: Budget) -> Node:
    for key in path:
        node = _child(node, key)
    for _ in node.all():  # repeated copies double the size
        budget.spend()
    return node


def _edit(node: Node, path: list[str], action: str, value: Node | None, budget: Budget) -> Node:
    """Add, replace or remove a field. For a removal, `value` is the pointer that requests it."""
    key = path[0]
    if len(path) > 1:
        value = _edit(_child(node, key), path[1:], action, value, budget)
        action = "replace"
    if isinstance(node, Mapping):
        budget.spend(len(node.entries))
        if action == "remove":
            return _without(node, key, value or node)
        return resources.with_field(node, key, value)
    if not isinstance(node, Sequence):
        raise LookupError(key)
    budget.spend(len(node) + 1)
    result = resources.sequence(node, node)
    index = _index(node, key)
    if action != "add":
        del result.items[index]
    if value is not None and action != "remove":
        result.items.insert(index if index >= 0 else len(result) + index + 1, value)
    return result


def _without(parent: Mapping, key: str, pointer: Node) -> Mapping:
    result = resources.copy_of(parent)
    del result.entries[key]  # KeyError is a LookupError.
    result.removed[key] = pointer.origin
    return result


# Replacements.


def apply_replacement(build: Build, replacement: Node) -> None:
    """Apply one replacement."""
    value = replacement.get("sourceValue") or _source(build, replacement)
    for target in resources.items(replacement, "targets"):
        change = partial(_new_value, value, target, build.budget)
        writer = _FieldWriter(change, target.word("options", "create") == "true", build.budget)
        paths = [*map(tree_node.text_of, resources.items(target, "fieldPaths"))] or [_NAME]
        for index in build.find(partial(_is_selected, target)):
            for path in paths:
                new = writer.write(build.resources[index].root, _steps(path))
                if not isinstance(new, Mapping):
                    raise BuildError(phrase("kustomize.missing-target-field", path=path), target)
                build.set(index, new)


def lookup(root: Node, path: str) -> Node | None:
    """Return the field at a path such as `spec.ports.[name=tls].port`, by default the name."""
    node: Node | None = root
    for step in _steps(path or _NAME):
        if isinstance(node, Sequence):
            indexes = _selected_indexes(node, step)
            node = node.items[indexes[0]] if indexes else None
        elif node is not None:
            node = node.get(step)
    return node


def _steps(path: str) -> list[str]:
    return [inner or key.replace("\\.", ".") for inner, key in _STEP.findall(path)]


def _selected_indexes(node: Sequence, step: str) -> list[int]:
    """Return the indexes of the items that `*`, an index, `key=value` or `=value` selects."""
    return [index for index, item in enumerate(node) if _selects(step, index, item)]


def _selects(step: str, index: int, item: Node) -> bool:
    if step in ("*", str(index)):
        return True
    key, equals, wanted = step.partition("=")
    if not equals:
        return False
    actual = item.word(key) if key else tree_node.text_of(item)
    return actual == wanted


def _source(build: Build, replacement: Node) -> Node:
    source = replacement.mapping("source")
    if source is None:
        raise BuildError(phrase("kustomize.replacement-without-source"), replacement)
    indexes = build.find(lambda resource: resource.has_id(source))
    path = source.word("fieldPath")
    value = lookup(build.resources[indexes[0]].root, path) if len(indexes) == 1 else None
    if value is None:
        build.miss(phrase("kustomize.unmatched-source"), source)
        return resources.string("${replacement}", source)
    if delimiter := source.word("options", "delimiter"):
        parts = tree_node.text_of(value).split(delimiter)
        index = _part_index(source)
        if not 0 <= index < len(parts):
            raise BuildError(phrase("kustomize.index-out-of-range"), source)
        return resources.string(parts[index], value)
    return value


def _part_index(selector: Node) -> int:
    index = selector.scalar("options", "index")
    return (scalar.integer(index) if index else None) or 0


def _is_selected(target: Node, resource: Resource) -> bool:
    def matches(selector: Node | None) -> bool:
        return selector is not None and resource.has_id(selector) and resource.has_labels(selector)

    return matches(target.get("select")) and not any(
        map(matches, resources.items(target, "reject"))
    )


def _new_value(value: Node, target: Node, budget: Budget, old: Node | None) -> Node:
    if not isinstance(value, Scalar):
        for _ in value.all():  # repeated copies double the size
            budget.spend()
        return value
    text = value.text
    if delimiter := target.word("options", "delimiter"):
        parts = tree_node.text_of(old).split(delimiter)
        index = _part_index(target)
        parts[max(index, 0) : max(index + 1, 0)] = [text]
        text = delimiter.join(parts)
    budget.write(len(text))
    is_string = isinstance(old, Scalar) and scalar.is_text(old)  # the field keeps its type
    return Scalar(value.path, value.span, text, '"' if is_string else "")


class _FieldWriter(NamedTuple):
    """Writes the value of a replacement to the fields of one target.

    Attributes:
        change: Returns the new value of a field, given the old one or None.
        create: Whether missing fields are created.
    """

    change: Callable[[Node | None], Node]
    create: bool
    budget: Budget

    def write(self, node: Node | None, steps: list[str]) -> Node | None:
        """Return the node with the fields at `steps` changed, or None if there are none."""
        if node is None and not self.create:
            return None
        if not steps:
            return self.change(node)
        step = steps[0]
        if node is None or resources.is_missing(node):
            node = self._empty_parent(step)
        if isinstance(node, Sequence):
            return self._write_items(node, step, steps[1:])
        if not isinstance(node, Mapping):
            return None
        self.budget.spend(len(node.entries))
        child = self.write(node.get(step), steps[1:])
        return None if child is None else resources.with_field(node, step, child)

    def _empty_parent(self, step: str) -> Node:
        """Return the list or mapping that `step` needs, located at the new value."""
        value = self.change(None)
        if "=" in step or step.isdigit():
            return resources.sequence(value, ())
        return resources.mapping(value)

    def _write_items(self, node: Sequence, step: str, rest: list[str]) -> Sequence | None:
        self.budget.spend(len(node))
        changed = {}
        for index, item in self._selected_items(node, step).items():
            new_item = self.write(item, rest)
            if new_item is not None:
                changed[index] = new_item
        if not changed:
            return None
        items = dict(enumerate(node)) | changed
        return resources.sequence(node, items.values())

    def _selected_items(self, node: Sequence, step: str) -> dict[int, Node | None]:
        """Return the selected items by index, or else the start of an item to append."""
        indexes = _selected_indexes(node, step)
        if indexes or not self.create:
            return {index: node.items[index] for index in indexes}
        key, equals, wanted = step.partition("=")
        if equals:
            identity = resources.entry(key, resources.string(wanted, node))
            return {len(node): resources.mapping(node, [identity])}
        if step == str(len(node)):
            return {len(node): None}
        return {}
