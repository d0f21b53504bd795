"""Hides the credentials of an audit where a broker or a library repeats them."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache, partial
from typing import Any

import msgspec
from msgspec.structs import asdict, replace

from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.readers.live.client.connection_settings import Settings
from kafkalint.readers.live.snapshot import Plain, Snapshot

_SHORTEST_IN_NAMES = 8  # characters: shorter passwords are parts of honest names


def in_error(text: str, settings: Settings) -> str:
    """An error's text without any secret of `settings`, also where it is escaped."""
    return _without(text, _forms(settings))


def _forms(settings: Settings) -> set[str]:
    return {form for each in settings.secrets() for form in (each, visible(each))}


def in_snapshot(snapshot: Snapshot, settings: Settings) -> Snapshot:
    """`snapshot` without secrets in its errors, nor in names and values unless they are words."""
    hidden = cache(partial(_without, secrets=_forms(settings)))
    refusals = (replace(each, error=hidden(each.error)) for each in snapshot.refusals)
    snapshot = replace(snapshot, refusals=tuple(refusals))
    encoded = msgspec.json.encode(snapshot)
    repeated = [
        each
        for secret in {*settings.secrets()}  # a broker can ask for the same login again and again
        for each in {secret, secret.upper()}  # as the name of a listener
        if len(each) >= _SHORTEST_IN_NAMES and is_distinct(each)
        if msgspec.json.encode(each)[1:-1] in encoded
    ]
    return _everywhere(snapshot, repeated) if repeated else snapshot


def _everywhere(data: Any, secrets: list[str]) -> Any:
    if isinstance(data, str):
        return _without(data, secrets)
    if isinstance(data, Plain):
        return replace(data, **{name: _everywhere(x, secrets) for name, x in asdict(data).items()})
    if isinstance(data, dict):
        return dict(_everywhere(tuple(data.items()), secrets))
    return tuple(_everywhere(each, secrets) for each in data) if isinstance(data, tuple) else data


def _without(text: str, secrets: Iterable[str]) -> str:
    for secret in sorted(secrets, key=len, reverse=True):  # one may begin with another
        text = text.replace(secret, HIDDEN)
    return text
