"""Reverse mapping from setting keys to environment variables."""

from collections.abc import Iterator

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.knowledge import images
from kafkalint.knowledge.images.family import Family

_CAMEL = regex("(?<=[a-z])(?=[A-Z])")
_NAME = regex("[A-Za-z_][A-Za-z0-9_]*")


def variable_of(family: Family, key: str, version: Value[str] | None = None) -> str:
    """Return the variable that sets `key` in a container of this family; "" if none does.

    The image's own name for it where it has one, else the name by its convention. Names that no
    shell can set (with a dash) do not count.
    """
    return next(
        (
            name
            for name in _candidates(family, key)
            if _NAME.fullmatch(name) and images.property_of(family, name, version) == key
        ),
        "",
    )


def _candidates(family: Family, key: str) -> Iterator[str]:
    dotted = key.replace(".", "_")
    escaped = key.replace("_", "__").replace("-", "___").replace(".", "_")
    yield f"KAFKA_CFG_{dotted.upper()}"
    for name in dict.fromkeys((dotted, escaped, _CAMEL.sub("_", dotted))):
        yield f"KAFKA_{name.upper()}"
    yield dotted.upper()  # of images whose variables once had no prefix
    yield from (name for name, mapped in family.keys.items() if mapped == key)
    yield f"ZOO_CFG_{dotted}"
