"""Translation of the names that kafkalint generates: "broker 1", "the data directory".

Fingerprints, suppressions and rule expressions refer to these names, so the model keeps them as
English strings. `schemas/data/names.ko.yaml` lists their forms, and only Korean reports load it.
"""

import re
from collections.abc import Mapping
from functools import cache
from string import Formatter
from typing import NamedTuple

import yaml

from kafkalint.core.package_data import read_data

_OWNER = "owner"
_FIELD_PATTERNS = {"number": r"\d+", _OWNER: ".+"}
_WORD_PATTERN = r"\S+"
_MAX_LENGTH = 400  # characters; bounds the matching and the nesting of owners


class GeneratedName(NamedTuple):
    """A name as its Korean form, "브로커 {number}", and the values of the form's fields."""

    form: str
    fields: Mapping[str, str]


def parse_name(name: str) -> GeneratedName | None:
    """Return the Korean form of a generated name, or None for any other text."""
    if " " not in name or len(name) > _MAX_LENGTH:
        return None
    for pattern, form in _forms().items():
        match = pattern.fullmatch(name)
        if match is None:
            continue
        fields = match.groupdict()
        if _OWNER in fields:
            fields[_OWNER] = korean_name(fields[_OWNER])
        return GeneratedName(form, fields)
    return None


def korean_name(name: str) -> str:
    """Return a generated name in Korean. Any other text is returned unchanged."""
    parsed = parse_name(name)
    if parsed is None:
        return name
    return parsed.form.format_map(parsed.fields)


@cache
def _forms() -> Mapping[re.Pattern[str], str]:
    table = yaml.load(read_data("schemas", "data", "names.ko.yaml"), yaml.CBaseLoader)
    return {_pattern(english): korean for english, korean in table.items()}


def _pattern(form: str) -> re.Pattern[str]:
    pattern = ""
    for literal, field, _, _ in Formatter().parse(form):
        pattern += re.escape(literal)
        if field:
            pattern += f"(?P<{field}>{_FIELD_PATTERNS.get(field, _WORD_PATTERN)})"
    return re.compile(pattern)
