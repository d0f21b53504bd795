"""Fields of what is in the model, as rules see them: attributes, properties and facts."""

from annotationlib import Format, get_annotations
from collections.abc import Callable
from functools import cache
from operator import attrgetter
from typing import Any

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, unknown
from kafkalint.engine.expression import operations
from kafkalint.engine.rules import vocabulary
from kafkalint.model import FieldGroup, Node, Topic
from kafkalint.model.facts import settings, topics

type Getter = Callable[[Any], Any]

HIDDEN = frozenset(
    {"memo", "anchor", "definition", "blocks", "surroundings", "identity", "is_alone"}
    | {"directives", "tasks", "joined_from", "passed_values"}
)
"""The attributes that only the engine uses. Rules cannot read them."""
_PLAIN = (int, float, str, bool, tuple, list, frozenset, set)


def getter(kind: type, field: str) -> Getter | None:
    """Return the function that reads a field or fact of a class, or None if there is none."""
    if kind is dict:
        return lambda items: items.get(field, operations.ABSENT)
    if kind in _PLAIN:
        return lambda data: operations.mismatch(f".{field}", data)
    for name, group in groups(kind).items():
        if field in attributes(group):
            return attrgetter(f"{name}.{field}")
    if field in attributes(kind):
        return attrgetter(field)
    return vocabulary.find(kind, field)


def groups(kind: type) -> dict[str, type]:
    """Return the classes of a class's field groups, by the name of their attribute."""
    return {
        name: type(member) for name, member in vars(kind).items() if isinstance(member, FieldGroup)
    }


@cache
def attributes(kind: type) -> dict[str, Any]:
    """Return the public attributes and properties of a class, with their annotations."""
    fields: dict[str, Any] = {}
    for base in reversed(kind.__mro__):
        fields.update(get_annotations(base, format=Format.FORWARDREF))
        for name, member in base.__dict__.items():
            if isinstance(member, property) and member.fget is not None:
                fields[name] = return_annotation(member.fget)
    for name, group in groups(kind).items():
        del fields[name]
        fields.update(attributes(group))
    return {name: kind for name, kind in fields.items() if name[0] != "_" and name not in HIDDEN}


def return_annotation(function: Callable[..., Any]) -> Any:
    """Return the annotation of a function's result, or None if it has none."""
    return get_annotations(function, format=Format.FORWARDREF).get("return")


def setting(entity: Any, key: str) -> Any:
    """Return the effective setting of a node or topic, or the explicit one of other entities.

    Returns None if the entity has no settings.
    """
    if hasattr(entity, "software"):
        return _effective()(entity, key)
    if hasattr(entity, "declared_topics") or not hasattr(entity, "settings"):
        return None
    if hasattr(entity, "partitions"):
        return _topic_setting()(entity, key)
    return entity.settings.get(key, operations.ABSENT)


@cache
def _effective() -> Callable[[Any, str], Any]:
    return settings.effective


@cache
def _topic_setting() -> Callable[[Any, str], Any]:
    return topics.topic_setting


def is_set(entity: Any, key: str) -> Any:
    """Return whether a setting is explicit: True, False or an unknown Value."""
    if key in entity.settings:
        return bool(settings.is_set(entity, key))
    incomplete_reason: Reason = getattr(entity, "incomplete_reason", NO_REASON)
    if incomplete_reason and isinstance(entity, Node | Topic):
        return unknown(settings.unread_reason(entity, key), entity.anchor)
    if incomplete_reason:
        return unknown(
            phrase("unknown.not-set-here", key=key, reason=incomplete_reason), entity.anchor
        )
    return False


def place(entity: Any) -> Any:
    """Return the origin of a model entity, or None for other data."""
    kind = type(entity)
    if kind in _PLAIN or kind is Value or kind is dict:
        return None
    anchor = getattr(entity, "anchor", None)
    return anchor if anchor is not None else getattr(entity, "origin", None)
