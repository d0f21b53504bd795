"""The secrets that the model of a deployment holds, wherever in it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import is_dataclass
from typing import Any

from kafkalint.kafka import jaas
from kafkalint.kafka.secrets import is_sensitive, random_words, resembles_sensitive
from kafkalint.model import Variable
from kafkalint.record import Record
from kafkalint.regex import regex
from kafkalint.values import Origin, Value

CLASS = regex(r"(?:[a-z]\w*\.)+[A-Z]\w*;?")
_PATH = regex(r"\.{0,2}(?:/[a-z\d_.-]+)+/?")
_JOINED = regex(r"([\w.-]++)[\s:=]+(.+)")
_ENCODED = regex(r"[A-Za-z0-9+/]{40,}")
_LEAVES = frozenset({str, bool, int, type(None), Origin})
"""What most fields of the model hold, and no secret is in."""


def secret_texts(data: object) -> Iterator[str]:
    """A secret, and the secrets in a login configuration; the name of a class alone is none."""
    if isinstance(data, str):
        if "=" in data or not CLASS.match(data):
            yield data
        for module in jaas.modules(data) if "=" in data else ():
            for name, text in module.options.items():
                if name.startswith("user_") or is_sensitive(name) or resembles_sensitive(name):
                    yield text
    elif isinstance(data, (tuple, list)):
        for item in data:
            yield from secret_texts(item.data if isinstance(item, Value) else item)
    elif isinstance(data, dict):
        yield from secret_texts(tuple(data.values()))


def records_and_secrets(entities: Iterable[Record]) -> Iterator[Any]:
    """Every record of the model, and every sensitive value that one holds."""
    seen: set[int] = set()
    pending: list[Any] = [*entities]
    while pending:
        item = pending.pop()
        kind = type(item)
        if kind in _LEAVES:
            continue
        if kind is Value:
            if item.sensitive:
                yield item
        elif kind is dict:
            pending += item.values()
            yield from _secrets_in_names(item)
        elif isinstance(item, (tuple, list)):
            pending += item
        elif is_dataclass(item) and id(item) not in seen:
            seen.add(id(item))
            yield item
            yield from _secrets_in_names([vars(item).get("name")])
            if isinstance(item, Variable) and _holds_secret(item):
                yield item.value
            pending += [value for name, value in vars(item).items() if name != "memo"]


def _holds_secret(variable: Variable) -> bool:
    """By its name: an image's own variables become no setting that would say so."""
    text = variable.value.or_else("")
    return is_sensitive(variable.name) and bool(text) and not _PATH.fullmatch(text)


def _secrets_in_names(names: Iterable[object]) -> Iterator[Value[str]]:
    """Secrets that a slip makes a part of a name.

    It is a wrong separator (`- KAFKA_SSL_KEY_PASSWORD: text`), or one between the lines of a key.
    """
    for name in (each for each in names if isinstance(each, str)):
        parts = _JOINED.match(name)
        if parts and (is_sensitive(parts[1]) or resembles_sensitive(parts[1])):
            yield Value(parts[2], sensitive=True)
        if any(any(random_words(each)) for each in _ENCODED.findall(name)):
            yield Value(name, sensitive=True)
