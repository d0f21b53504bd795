"""The text of a rule file of ours, its head or the whole of it, and what is in such a mapping."""

from __future__ import annotations

from functools import cache

import yaml

from kafkalint.formats.checked_yaml import Mapping

_PROSE = "\nwhy:"


@cache  # `fix` and the language server load the rules again for every check
def head(content: str) -> Mapping:
    """The keys that stand before `why:` in a rule of ours: all that it takes to judge."""
    return ours(content.partition(_PROSE)[0])


def ours(content: str) -> Mapping:
    """Everything in a rule of ours, by PyYAML's C parser: no mistake in it has to be located."""
    settings: Mapping = yaml.load(content, yaml.CBaseLoader)
    return settings


def mapping(values: Mapping, key: str) -> Mapping:
    """The mapping at `key`, empty where there is none."""
    value = values.get(key)
    return value if isinstance(value, dict) else {}


def text(mapping: Mapping, key: str) -> str:
    """The text at `key`, "" where there is none."""
    value = mapping.get(key)
    return value if isinstance(value, str) else ""


def texts(mapping: Mapping, key: str) -> tuple[str, ...]:
    """The texts of the list at `key`; empty where there is none."""
    value = mapping.get(key)
    return tuple(item for item in value if isinstance(item, str)) if isinstance(value, list) else ()


def entries(mapping: Mapping, key: str) -> tuple[Mapping, ...]:
    """The mappings of the list at `key`; empty where there is none."""
    value = mapping.get(key)
    return (
        tuple(item for item in value if isinstance(item, dict)) if isinstance(value, list) else ()
    )
