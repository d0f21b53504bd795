"""Strategic merge patches and JSON patches (RFC 6902)."""

from __future__ import annotations

from kafkalint.core.budget import Budget
from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.kustomize import trees
from kafkalint.readers.kubernetes.kustomize.resources import Build, Resource
from kafkalint.readers.kubernetes.kustomize.trees import BuildError
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Sequence, plain

_DIRECTIVE = "$patch"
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


def apply(build: Build, patch: Node, item: Node) -> None:
    """Apply one document of a patch; `item` holds its `target` and `options`."""
    target = item.mapping("target")
    if target is not None:
        selected = build.find(lambda resource: resource.is_target(target))
        if not selected and build.unread:
            build.unmatched.append(target)
    elif isinstance(patch, Mapping):
        wanted = Resource(patch)
        selected = build.find(lambda resource: resource.is_same(wanted))
        if len(selected) != 1:
            build.miss(f"the patch matches no single {wanted.kind} {wanted.name}", patch)
    else:
        raise BuildError("a JSON patch needs a target", item)
    for index in reversed(selected):
        resource = build.resources[index]
        root: Node | None = resource.root
        if isinstance(patch, Mapping):
            root = _merge_resource(resource, patch, item, build.budget)
        elif isinstance(patch, Sequence):
            root = _json_patch(resource.root, patch, build.budget)
        else:
            raise BuildError("the patch is neither a resource nor a list of operations", patch)
        if isinstance(root, Mapping):
            build.set(index, root)
        else:
            del build.resources[index]


def _merge_resource(resource: Resource, patch: Mapping, item: Node, budget: Budget) -> Node | None:
    if patch.word(_DIRECTIVE) == "replace":  # Kustomize ignores it for a whole resource
        return resource.root
    keys = _MERGE_KEYS if resource.type["group"] in _GROUPS_WITH_MERGE_KEYS else {}
    keys = keys and _MERGE_KEYS_BY_KIND.get(resource.kind, keys)
    optional = {"metadata/name": "allowNameChange", "kind": "allowKindChange"}
    kept = [path for path, option in optional.items() if item.word("options", option) != "true"]
    for path in ("apiVersion", "metadata/namespace", *kept):
        patch = trees.put(patch, path, None, create=False)
    return _merge(resource.root, patch, "", keys, budget)


def _merge(
    base: Node | None, patch: Node, name: str, keys: dict[str, str], budget: Budget
) -> Node | None:
    budget.spend()
    directive = patch.word(_DIRECTIVE)
    if trees.is_missing(patch) or directive == "delete":
        return None
    if isinstance(patch, Sequence) and name in keys:
        return _merge_list(base, patch, keys[name], keys, budget)
    if not isinstance(patch, Mapping):
        return patch
    if not isinstance(base, Mapping) or directive == "replace":
        base = trees.mapping(patch)
    budget.spend(len(base.entries))
    result = trees.mapping(base, base)
    for key, change in patch.entries.items():
        old = base.entries.get(key)
        value = _merge(base.get(key), change.value, key, keys, budget)
        if value is None or key == _DIRECTIVE:
            result.entries.pop(key, None)
        else:
            source = old if old and old.value.origin == value.origin else change
            result.entries[key] = Entry(source.key, value, source.via)
    return result


def _merge_list(
    base: Node | None, patch: Sequence, key: str, keys: dict[str, str], budget: Budget
) -> Node | None:
    directives = {item.word(_DIRECTIVE) for item in patch if not item.word(key)}
    if "delete" in directives:
        return None
    if not isinstance(base, Sequence) or "replace" in directives:
        base = trees.sequence(patch, ())
    budget.spend(len(base) + len(patch))

    def identity(item: Node) -> tuple[str, str]:
        return item.word(key), item.word("protocol") or "TCP"

    old = {identity(item): item for item in base}
    changes = {identity(item): item for item in patch if item.word(key)}
    merged = [_merge(old.pop(name, None), new, "", keys, budget) for name, new in changes.items()]
    return trees.sequence(base, (item for item in (*merged, *old.values()) if item is not None))


def _json_patch(root: Node, patch: Sequence, budget: Budget) -> Node:
    for operation in patch:
        try:
            root = _operate(root, operation, budget)
        except LookupError:
            message = f"the patch cannot {operation.word('op')} {operation.word('path')}"
            raise BuildError(message, operation) from None
    return root


def _operate(root: Node, operation: Node, budget: Budget) -> Node:
    """Apply an operation. Raises LookupError if it does not apply."""
    action, value = operation.word("op"), operation.get("value")
    path, source = (
        [key.replace("~1", "/").replace("~0", "~") for key in operation.word(name).split("/")[1:]]
        for name in ("path", "from")
    )
    if action == "test" and plain(_find(root, path, budget)) == plain(value):
        return root
    if action in ("copy", "move"):
        value = _find(root, source, budget)
        if action == "move":
            root = _edit(root, source, "remove", None, budget)
        action = "add"
    if action not in ("add", "replace", "remove"):
        raise LookupError(action)
    return _edit(root, path, action, None if action == "remove" else value, budget)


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
    key = path[0]
    if len(path) > 1:
        action, value = "replace", _edit(_child(node, key), path[1:], action, value, budget)
    if isinstance(node, Mapping) and (action != "remove" or key in node):
        budget.spend(len(node.entries))
        return trees.with_field(node, key, value)
    if not isinstance(node, Sequence):
        raise LookupError(key)
    budget.spend(len(node) + 1)
    result, index = trees.sequence(node, node), _index(node, key)
    if action != "add":
        del result.items[index]
    if value is not None:
        result.items.insert(index if index >= 0 else len(result) + index + 1, value)
    return result
