"""Replacements, which copy a field of one resource into others."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from kafkalint.core.budget import Budget
from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.kustomize import trees
from kafkalint.readers.kubernetes.kustomize.resources import Build, Resource
from kafkalint.readers.kubernetes.kustomize.trees import BuildError
from kafkalint.syntax import scalar
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_STEP = regex(r"\[([^\[\]]*+)\]|((?:\\.|[^.\\\[])++)")
_NAME = "metadata.name"


def apply(build: Build, replacement: Node) -> None:
    """Apply one replacement."""
    value = replacement.get("sourceValue") or _source(build, replacement)
    for target in trees.items(replacement, "targets"):
        change = partial(_new_value, value, target, build.budget)
        create = target.word("options", "create") == "true"
        for index in build.find(partial(_is_selected, target)):
            for path in [*map(trees.text_of, trees.items(target, "fieldPaths"))] or [_NAME]:
                old = build.resources[index].root
                new = _write(old, _steps(path), change, create, build.budget)
                if not isinstance(new, Mapping):
                    raise BuildError(f"the target of a replacement has no field {path}", target)
                build.set(index, new)


def lookup(root: Node, path: str) -> Node | None:
    """Return the field at a path such as `spec.ports.[name=tls].port`, by default the name."""
    node: Node | None = root
    for step in _steps(path or _NAME):
        if isinstance(node, Sequence):
            indexes = _indexes(node, step)
            node = node.items[indexes[0]] if indexes else None
        elif node is not None:
            node = node.get(step)
    return node


def _steps(path: str) -> list[str]:
    return [inner or key.replace("\\.", ".") for inner, key in _STEP.findall(path)]


def _indexes(node: Sequence, step: str) -> list[int]:
    key, equals, wanted = step.partition("=")
    return [
        index
        for index, item in enumerate(node)
        if step in ("*", str(index))
        or (equals and (item.word(key) if key else trees.text_of(item)) == wanted)
    ]


def _source(build: Build, replacement: Node) -> Node:
    source = replacement.mapping("source")
    if source is None:
        raise BuildError("a replacement has no source", replacement)
    located, path = build.find(lambda resource: resource.has_id(source)), source.word("fieldPath")
    value = lookup(build.resources[located[0]].root, path) if len(located) == 1 else None
    if value is None:
        build.miss("the source of a replacement is missing or ambiguous", source)
        return trees.string("${replacement}", source)
    if delimiter := source.word("options", "delimiter"):
        parts, index = trees.text_of(value).split(delimiter), _part_index(source)
        if not 0 <= index < len(parts):
            raise BuildError("the index of a replacement is out of range", source)
        return trees.string(parts[index], value)
    return value


def _part_index(selector: Node) -> int:
    index = selector.scalar("options", "index")
    return (scalar.integer(index) if index else None) or 0


def _is_selected(target: Node, resource: Resource) -> bool:
    def matches(selector: Node | None) -> bool:
        return selector is not None and resource.has_id(selector) and resource.has_labels(selector)

    return matches(target.get("select")) and not any(map(matches, trees.items(target, "reject")))


def _new_value(value: Node, target: Node, budget: Budget, old: Node | None) -> Node:
    if not isinstance(value, Scalar):
        for _ in value.all():  # repeated copies double the size
            budget.spend()
        return value
    text = value.text
    if delimiter := target.word("options", "delimiter"):
        parts, index = trees.text_of(old).split(delimiter), _part_index(target)
        parts[max(index, 0) : max(index + 1, 0)] = [text]
        text = delimiter.join(parts)
    budget.write(len(text))
    is_string = isinstance(old, Scalar) and scalar.is_text(old)  # the field keeps its type
    return Scalar(value.path, value.span, text, '"' if is_string else "")


def _write(
    node: Node | None,
    steps: list[str],
    change: Callable[[Node | None], Node],
    create: bool,
    budget: Budget,
) -> Node | None:
    """Return the node with the fields at `steps` changed, or None if there are none."""
    if node is None and not create:
        return None
    if not steps:
        return change(node)
    step, rest = steps[0], steps[1:]
    key, equals, wanted = step.partition("=")
    if node is None or trees.is_missing(node):
        at = change(None)
        node = trees.sequence(at, ()) if equals or step.isdigit() else trees.mapping(at)
    if isinstance(node, Mapping):
        budget.spend(len(node.entries))
        child = _write(node.get(step), rest, change, create, budget)
        return None if child is None else trees.with_field(node, step, child)
    if not isinstance(node, Sequence):
        return None
    budget.spend(len(node))
    selected: dict[int, Node | None] = {at: node.items[at] for at in _indexes(node, step)}
    if create and not selected and (equals or step == str(len(node))):
        named = trees.mapping(node, [trees.entry(key, trees.string(wanted, node))])
        selected[len(node)] = named if equals else None
    written = {
        index: new
        for index, item in selected.items()
        if (new := _write(item, rest, change, create, budget)) is not None
    }
    return trees.sequence(node, (dict(enumerate(node)) | written).values()) if written else None
