"""Fast parsing of large JSON documents, with positions for selected objects only."""

import json
from collections.abc import Sequence
from hashlib import sha256
from typing import Any

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax import failures
from kafkalint.syntax.text import Lines, Text

_OBJECT = regex(r'"(?:attributes|inputs|outputs|values)"\s*:\s*(?=\{)')
"""The keys of objects that hold resource attributes."""


def load(text: Text) -> Any:
    """Parse JSON into plain data. Raises SyntaxProblem."""
    line = 1
    column = 0
    try:
        return json.loads(text.content)
    except json.JSONDecodeError as error:
        is_cut = error.pos >= len(text.content.rstrip()) or error.msg.startswith("Unterminated")
        message = phrase("syntax.incomplete-file") if is_cut else error.msg.lower()
        line, column = error.lineno, error.colno
    except RecursionError:
        message = phrase("limit.depth")
    except ValueError:
        message = phrase("limit.digits")
    raise failures.merge_conflict(text) or SyntaxProblem(
        phrase("syntax.json", problem=message), path=text.path, line=line, column=column
    )


def get_path(data: Any, *path: str) -> Any:
    """Return the value at a path of keys in nested dicts, or None."""
    for name in path:
        data = data.get(name) if isinstance(data, dict) else None
    return data


def as_list(data: Any) -> Sequence[Any]:
    """Return `data` if it is a list, otherwise an empty sequence."""
    return data if isinstance(data, list) else ()


def object_sources(text: Text, wanted: Sequence[Any]) -> list[Text]:
    """Return the source text and position of each `wanted` object in a JSON document."""
    missing: dict[bytes, list[int]] = {}  # the indexes in `wanted`, by the hash of their object
    for index, target in enumerate(wanted):
        missing.setdefault(_hash_of(target), []).append(index)
    sources: dict[int, Text] = {}
    lines = Lines(text)
    decoder = json.JSONDecoder()
    for match in _OBJECT.finditer(text.content):
        data, end = decoder.raw_decode(text.content, match.end())
        if indexes := missing.pop(_hash_of(data), None):
            line, column = lines.place(match.end())
            source = Text(text.path, text.content[match.end() : end], line, column)
            sources.update(dict.fromkeys(indexes, source))
        if not missing:
            break
    return [sources[index] for index in sorted(sources)]


def _hash_of(data: Any) -> bytes:
    return sha256(json.dumps(data, sort_keys=True).encode()).digest()
