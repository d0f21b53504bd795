"""Edits of a resource's arguments, in Terraform, CloudFormation and Pulumi's YAML."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from itertools import chain

from kafkalint.core.values import Value
from kafkalint.fixes.changes import Change
from kafkalint.fixes.source_text import SourceText, Way, indent_of
from kafkalint.fixes.written_entry import LITERAL, Place, Source, WrittenEntry, places
from kafkalint.model import Cluster, Node
from kafkalint.readers.cloud.aws_shapes import shapes

_GUARD = "lifecycle.prevent_destroy"
"""How a rule's `argument:` names what keeps a resource from being deleted, after Terraform."""
_GUARDS = {
    "Properties:": ["DeletionPolicy: Retain", "UpdateReplacePolicy: Retain"],
    "properties:": ["options:", "  protect: true"],
}
"""What CloudFormation and Pulumi have for it above the resource's properties."""
_OF_RESOURCE = ("number_of_broker_nodes", "kafka_version", "cluster_name")
"""Arguments of the resource itself, not of a block in it: beside them stands a new one."""
_MEMBERS = {
    how["name"]: (how["member"],)
    for shape in shapes().values()
    for how in shape.get("properties", {}).values()
    if "member" in how
}
"""Arguments that CloudFormation has in an object of their own, to the member that holds them."""


def possible_edits(change: Change, entity: Cluster | Node, source: Source) -> Iterator[Way]:
    """Ways to set an argument, the best first.

    Its key is a path as Terraform has it, "encryption_info.encryption_in_transit.client_broker".
    The blocks on the way that are there are used, and the others are written. With `change.old`
    the block of that name gets the name `change.new`: `basic {}` becomes `standard {}`.
    """
    if change.new is None:
        return
    added: list[Iterator[Way]] = []
    for value in _written(entity):
        locations = list(places(value.origins, source))
        if change.old:
            heads = (place for place in locations if place.content.startswith(change.old))
            yield from ((place.replacement(change.new, 0, len(change.old)),) for place in heads)
            continue
        if change.key != _GUARD:
            yield from _changed(change.key, change.new, str(value.data), locations)
        if not _is_for_others(value):
            added.append(_added(change.key, change.new, locations))
    yield from chain.from_iterable(added)


def _is_for_others(value: Value[object]) -> bool:
    """Whether it is in a module that its own examples call: what is fixed there binds all users."""
    folders = [posixpath.dirname(each.path) for each in value.origins if each.path.endswith(".tf")]
    own = f"{folders[0]}/".lstrip("/") if folders else ""
    return any(folder != folders[0] and folder.startswith(own) for folder in folders)


def _changed(key: str, new: str, present: str, locations: Sequence[Place]) -> Iterator[Way]:
    """The argument with another value, or the variable that its value comes from."""
    is_its_own = False
    for place in locations:
        entry = place.entry
        if entry is None:
            continue
        is_argument = entry.name == _path_like(entry.name, key.split("."))[-1]
        is_its_own = is_its_own or is_argument
        if is_its_own and (is_argument or entry.value == present) and _is_literal(entry):
            yield from place.with_value(entry.value, new)


def _added(key: str, new: str, locations: Sequence[Place]) -> Iterator[Way]:
    """The argument where the resource does not have it yet."""
    for place in locations:
        entry = place.entry
        if key == _GUARD:
            yield from _guarded(place)
        elif entry is not None and entry.name in {_named_like(entry.name, n) for n in _OF_RESOURCE}:
            names = _path_like(entry.name, key.split("."))
            if len(names) > 1:
                yield from _nested(place, "=" in entry.separator, names, new)
            else:
                yield from place.with_entry(names[0], new)


def _guarded(place: Place) -> Iterator[Way]:
    """The protection of the resource that is around this place, as its tool has it."""
    text, lines = place.text, place.text.lines()
    for above in range(place.line, -1, -1):
        heading = lines[above].strip()
        if heading in _GUARDS:
            indent = indent_of(lines[above])
            yield (text.inserted(above, [indent + line for line in _GUARDS[heading]]),)
            return
        if heading.startswith("resource "):
            last = next((n for n in range(above, len(lines)) if lines[n].startswith("}")), above)
            opening = (n for n in range(above, last) if lines[n].strip() == "lifecycle {")
            if number := next(opening, 0):
                yield (text.inserted(number + 1, ["    prevent_destroy = true"]),)
            elif last > above:
                block = ["  lifecycle {", "    prevent_destroy = true", "  }"]
                yield (text.paragraph(last, block),)
            return


def _written(entity: Cluster | Node) -> Iterator[Value[object]]:
    """What is written about how the cloud runs the cluster, or Strimzi the node."""
    if isinstance(entity, Node):  # its volumes have an argument of their own
        own = [each.is_deleted_with_cluster for each in entity.explicit_directories or ()]
        return (value for value in own if not value.is_default and not value.is_absent)
    cluster = entity
    managed = vars(cluster.managed) if cluster.managed else {}
    values = [value for value in managed.values() if isinstance(value, Value)]
    if cluster.managed is not None:
        values += cluster.managed.authentication.values()
    for node in cluster.nodes[:1]:
        values += [node.version, *(each.protocol for each in node.explicit_listeners or ())]
    return (value for value in values if not value.is_default and not value.is_absent)


def _nested(place: Place, is_hcl: bool, names: Sequence[str], value: str) -> Iterator[Way]:
    """The argument in its blocks, below the innermost that is there already."""
    text, number, indent = place.text, place.line, place.before
    if indent.strip() or (is_hcl and f'dynamic "{names[0]}"' in text.content):
        return  # there may be that block already
    for depth in range(len(names) - 1, -1, -1):
        opening, inner = _innermost(text, number, indent, names[:depth])
        if opening is not None:
            lines = [inner + line for line in _lines(names[depth:], value, is_hcl)]
            if is_hcl and depth == 0:  # blocks stand below the arguments
                ends = (n for n, line in enumerate(text.lines()) if n > opening and line[:1] == "}")
                yield (text.paragraph(next(ends, opening + 1), lines),)
            else:
                yield (text.inserted(opening + 1, lines),)


def _innermost(
    text: SourceText, number: int, indent: str, names: Sequence[str]
) -> tuple[int | None, str]:
    """The line that opens the last of some nested blocks, and how what is in it is indented."""
    lines = text.lines()
    place, inner = number, indent
    for name in names:
        opening = [
            at
            for at in range(place if inner != indent else 0, len(lines))
            if lines[at].startswith(inner)
            and lines[at][len(inner) :].startswith((f"{name} {{", f"{name}:"))
            and not lines[at].rstrip().endswith("}")
        ]
        if not opening:
            return None, ""
        place = min(opening, key=lambda at: abs(at - number))
        below = next((line for line in lines[place + 1 :] if line.strip()), "")
        inner = indent_of(below)
    return place, inner


def _lines(names: Sequence[str], value: str, is_hcl: bool) -> list[str]:
    """The argument and the blocks around it, each a step further in."""
    *blocks, last = names
    literal = value if LITERAL.fullmatch(value) else f'"{value}"'
    if not is_hcl:
        steps = [f"{'  ' * depth}{name}:" for depth, name in enumerate(blocks)]
        return [*steps, f"{'  ' * len(blocks)}{last}: {value}"]
    opening = [f"{'  ' * depth}{name} {{" for depth, name in enumerate(blocks)]
    closing = [f"{'  ' * depth}}}" for depth in reversed(range(len(blocks)))]
    return [*opening, f"{'  ' * len(blocks)}{last} = {literal}", *closing]


def _is_literal(entry: WrittenEntry) -> bool:
    """Whether the value stands here itself, and not a variable or an expression that gives it."""
    if entry.quote or "=" not in entry.separator:
        return "${" not in entry.value and not entry.value.startswith("!")
    return LITERAL.fullmatch(entry.value) is not None


def _path_like(sibling: str, path: Sequence[str]) -> list[str]:
    """The path as a sibling's language has it: `iam` is `Iam.Enabled` in CloudFormation."""
    names = [_named_like(sibling, name) for name in path]
    return [*names, *_MEMBERS.get(path[-1], ())] if sibling[:1].isupper() else names


def _named_like(sibling: str, name: str) -> str:
    """`enhanced_monitoring` as EnhancedMonitoring or enhancedMonitoring where a sibling is."""
    if "_" in sibling:
        return name
    words = name.split("_")
    camel = "".join(word[:1].upper() + word[1:] for word in words)
    return camel if sibling[:1].isupper() else words[0] + camel[len(words[0]) :]
