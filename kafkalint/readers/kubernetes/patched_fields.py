"""The fields of a resource that a patch changes, which are unknown in it."""

from __future__ import annotations

from kafkalint.core.budget import Budget
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence


def nested(keys: list[str], value: Node) -> Mapping:
    """A value at the end of a path of `keys`: `spec: {replicas: 3}`."""
    for key in reversed(keys):
        around = Mapping(value.path, value.span)
        around.entries[key] = Entry(Scalar(value.path, value.span, key), value)
        value = around
    return around


def open_fields(
    base: Mapping, changes: Mapping, placeholder: str, budget: Budget, joins: bool = True
) -> Mapping:
    """The mapping with every field unknown that `changes` have.

    Kustomize `joins` lists by the names of their items only in Kubernetes' own resources.
    """
    budget.spend(len(base.entries) + len(changes.entries))
    merged = Mapping(base.path, base.span, base.tag)
    merged.entries = dict(base.entries)
    for key, change in changes.entries.items():
        if key == "command" and key in base:  # another way to start what it tells us runs here
            continue
        missing = Entry(Scalar(base.path, base.span, key), Scalar(base.path, base.span, ""))
        entry = base.entries.get(key, missing)
        value, new = entry.value, change.value
        if isinstance(value, Mapping) and isinstance(new, Mapping) and "$patch" not in new:
            opened: Node = open_fields(value, new, placeholder, budget, joins)
        elif isinstance(value, Sequence) and (
            isinstance(new, Mapping) or (joins and _are_named(value, new))
        ):
            opened = _open_items(value, new, placeholder, budget)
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
    """Lists that a strategic merge joins by the names of their items: containers, variables."""
    return all(
        isinstance(items, Sequence) and all(item.word("name") for item in items) for items in lists
    )


def _open_items(base: Sequence, changes: Node, placeholder: str, budget: Budget) -> Sequence:
    """The list with changes in its items, by their numbers (of a JSON patch) or their names."""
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
            item = open_fields(item, change, placeholder, budget)
        elif change is not None:
            item = Scalar(base.path, item.span, placeholder)
        merged.items.append(item)
    return merged
