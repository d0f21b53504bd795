"""Hints at errors in client properties that may explain a failure. They never show a value."""

from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.network.client.properties import Properties, intended_key

_JAAS = "sasl.jaas.config"
_SPRING = "spring.kafka."
_VARIABLE = regex(r"\$\{\w++\}")
_MAX_EXTRA_CHARACTERS = 2  # a longer key may end in a secret whose "=" is missing


def hints(properties: Properties) -> Iterator[str]:
    """Yield a line for each setting that probably does not do what its author meant."""
    spring_entries = [entry for key, entry in properties.entries.items() if key.startswith(_SPRING)]
    if spring_entries:
        yield (
            f"{spring_entries[0].location}: {_SPRING}* settings are ignored. Use Kafka's names, "
            "such as bootstrap.servers, security.protocol and sasl.jaas.config."
        )
    for key, entry in properties.entries.items():
        if _is_misspelt(properties, key):
            yield f"{entry.location}: {key} is ignored. Did you mean {intended_key(key)}?"
        if key in (_JAAS, "sasl.password") and _VARIABLE.search(entry.written):
            yield f"{entry.location}: ${{NAME}} in {key} is not expanded. Write ${{env:NAME}}."
        if key == _JAAS and not entry.written.isascii():
            yield (
                f"{entry.location}: {key} is read as Latin-1, as in Java. If the file is UTF-8, "
                "write characters outside ASCII as \\uXXXX, or use ${env:NAME}."
            )


def _is_misspelt(properties: Properties, key: str) -> bool:
    if key.startswith(_SPRING) or key not in properties:
        return False
    intended = intended_key(key)
    if not intended or properties.is_set(intended):
        return False
    return len(key) <= len(intended) + _MAX_EXTRA_CHARACTERS
