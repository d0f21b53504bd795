"""Hides the credentials of an audit where a broker or a library repeats them."""

import logging
from collections.abc import Iterable
from functools import cache, partial
from typing import Any

import msgspec
from msgspec.structs import asdict, replace

from kafkalint.core import log
from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.knowledge.secrets.own_wording import is_own_wording
from kafkalint.network.client import single_connection
from kafkalint.network.client.connection_settings import SENT_CREDENTIALS, Settings
from kafkalint.readers.live.snapshot import Plain, Snapshot

_SHORTEST_IN_NAMES = 8  # characters: shorter passwords occur in legitimate names
_LOG_SECRETS: set[str] = set()


def redact_error(text: str, settings: Settings) -> str:
    """Redact the client's secrets, including escaped forms, from an error message."""
    return _without(text, _forms(settings))


def _forms(settings: Settings) -> set[str]:
    return {form for secret in _maskable(settings) for form in (secret, visible(secret))}


def _maskable(settings: Settings) -> set[str]:
    """Return the secrets, except weak ones that masking would give away by their context."""
    names = "\n".join([*settings.bootstrap, settings.principal])
    return {
        secret
        for secret in set(settings.secrets())
        if secret not in names and not is_own_wording(secret)
    }


def redact_snapshot(snapshot: Snapshot, settings: Settings) -> Snapshot:
    """Redact the client's secrets from errors, and distinctive ones from all other fields."""
    hidden = cache(partial(_without, secrets=_forms(settings)))
    refusals = (replace(failure, error=hidden(failure.error)) for failure in snapshot.refusals)
    snapshot = replace(snapshot, refusals=tuple(refusals))
    encoded = msgspec.json.encode(snapshot)
    distinctive = _distinctive_forms(_maskable(settings))
    repeated = [form for form in distinctive if msgspec.json.encode(form)[1:-1] in encoded]
    return _everywhere(snapshot, repeated) if repeated else snapshot


def redact_log(settings: Settings) -> None:
    """Redact the client's secrets from logged addresses, which brokers choose.

    This lasts until the process ends, because a request may end after its audit.
    """
    if log.is_enabled():
        _LOG_SECRETS.update(_maskable(settings))
        logging.getLogger(single_connection.__name__).addFilter(_redact_record)


def _redact_record(record: logging.LogRecord) -> bool:
    secrets = _distinctive_forms([*_LOG_SECRETS, *SENT_CREDENTIALS])
    record.msg = _without(record.getMessage(), secrets)
    record.args = ()
    return True


def _distinctive_forms(secrets: Iterable[str]) -> list[str]:
    """Return the forms of secrets that are no part of a legitimate name."""
    forms = []
    for secret in set(secrets):  # a broker can ask for the same login again and again
        for form in {secret, secret.upper()}:  # as the name of a listener
            if len(form) >= _SHORTEST_IN_NAMES and is_distinct(form):
                forms.append(form)
    return forms


def _everywhere(data: Any, secrets: list[str]) -> Any:
    if isinstance(data, str):
        return _without(data, secrets)
    if isinstance(data, Plain):
        return replace(
            data, **{name: _everywhere(member, secrets) for name, member in asdict(data).items()}
        )
    if isinstance(data, dict):
        return dict(_everywhere(tuple(data.items()), secrets))
    return tuple(_everywhere(item, secrets) for item in data) if isinstance(data, tuple) else data


def _without(text: str, secrets: Iterable[str]) -> str:
    for secret in sorted(secrets, key=len, reverse=True):  # one may begin with another
        text = text.replace(secret, HIDDEN)
    return text
