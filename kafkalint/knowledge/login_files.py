"""JAAS credentials in client property files next to a broker."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge.images.property_lines import conceal
from kafkalint.syntax import properties
from kafkalint.syntax.text import Text

_KEY = "sasl.jaas.config"
_NAME = regex(
    r"(?:\A|[/_.-])(?:client|producer|consumer|admin|command)[^/]*\.(?:properties|conf(?:ig)?)\Z"
)


def read(paths: Iterable[str], text_of: Callable[[str], Text | None]) -> tuple[Value[str], ...]:
    """Return the `sasl.jaas.config` of each of the files that has one."""
    logins = []
    for text in (text_of(path) for path in paths if _NAME.search(path)):
        if text is None or _KEY not in text.content:
            continue
        try:
            entries = {entry.key: entry for entry in properties.read(text)}
        except InputError:
            continue
        if entry := entries.get(_KEY):
            logins.append(conceal(_KEY, Value(entry.value, (entry.origin,))))
    return tuple(logins)
