"""Marking of patched resource fields as unknown."""

from __future__ import annotations

from kafkalint.core.budget import Budget
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence


def nested(keys: list[str], value: Node) -> Mapping:
    """Wrap a value in one nested mapping per key, as in `spec: {replicas: 3}`."""
    for key in reversed(keys):
        around = Mapping(value.path, value.span)
        around.entries[key] = Entry(Scalar(value.path, value.span, key), value)
        value = around
    return around


def open_fields(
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
            opened: Node = open_fields(value, new, placeholder, budget, joins)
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
            item = open_fields(item, change, placeholder, budget)
        elif change is not None:
            item = Scalar(base.path, item.span, placeholder)
        merged.items.append(item)
    return merged
