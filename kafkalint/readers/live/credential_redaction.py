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

_SHORTEST_IN_NAMES = 8  # characters: shorter passwords occur in legitimate names


def redact_error(text: str, settings: Settings) -> str:
    """Redact the client's secrets, including escaped forms, from an error message."""
    return _without(text, _forms(settings))


def _forms(settings: Settings) -> set[str]:
    return {form for secret in settings.secrets() for form in (secret, visible(secret))}


def redact_snapshot(snapshot: Snapshot, settings: Settings) -> Snapshot:
    """Redact the client's secrets from errors, and distinctive ones from all other fields."""
    hidden = cache(partial(_without, secrets=_forms(settings)))
    refusals = (replace(failure, error=hidden(failure.error)) for failure in snapshot.refusals)
    snapshot = replace(snapshot, refusals=tuple(refusals))
    encoded = msgspec.json.encode(snapshot)
    repeated = [
        form
        for secret in {*settings.secrets()}  # a broker can ask for the same login again and again
        for form in {secret, secret.upper()}  # as the name of a listener
        if len(form) >= _SHORTEST_IN_NAMES and is_distinct(form)
        if msgspec.json.encode(form)[1:-1] in encoded
    ]
    return _everywhere(snapshot, repeated) if repeated else snapshot


def _everywhere(data: Any, secrets: list[str]) -> Any:
    if isinstance(data, str):
        return _without(data, secrets)
    if isinstance(data, Plain):
        return replace(data, **{name: _everywhere(x, secrets) for name, x in asdict(data).items()})
    if isinstance(data, dict):
        return dict(_everywhere(tuple(data.items()), secrets))
    return tuple(_everywhere(item, secrets) for item in data) if isinstance(data, tuple) else data


def _without(text: str, secrets: Iterable[str]) -> str:
    for secret in sorted(secrets, key=len, reverse=True):  # one may begin with another
        text = text.replace(secret, HIDDEN)
    return text
