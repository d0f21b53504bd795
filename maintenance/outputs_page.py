"""Write the tables of docs/reference/outputs.md from schemas/data/cloud/output-names.json."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from kafkalint.core.package_data import json_table

_PAGE = Path(__file__).parents[1] / "docs/reference/outputs.md"
_GENERATED = re.compile(r"(?s)(<!-- generated: (\w+) -->\n).*?(<!-- end of generated -->)")
_TABLE = json_table("cloud", "output-names.json")
_FORMS = {
    "number": "number",
    "hosts": "hosts",
    "addresses": "text",
    "zones": "list, map or number",
    "boolean": "boolean",
    "switch": "switch",
    "protocol": "text",
    "properties": "text or map",
}


def with_tables(page: str) -> str:
    """Return the page with the current content between its markers."""
    sections = {
        "names": _names,
        "collections": _collections,
        "objects": _objects,
        "platforms": _platforms,
    }

    def replacement(match: re.Match[str]) -> str:
        return match[1] + "\n".join(("", *sections[match[2]](), "", match[3]))

    return _GENERATED.sub(replacement, page)


def _code(texts: Iterable[str]) -> str:
    return ", ".join(f"`{text}`" for text in texts)


def _names() -> Iterator[str]:
    yield "| name | not met | met |"
    yield "|---|---|---|"
    for row in _TABLE["names"].values():
        forms = (f"{_code(names)} ({_FORMS[form]})" for form, names in row["forms"].items())
        yield f"| {'; '.join(forms)} | {row['not-met']} | {row['met']} |"
    yield ""
    yield f"- Every name may start with `{_TABLE['prefix']}`."
    yield f"- `IPS` is `{_TABLE['IPS']}`."
    yield f"- A switch `X` is any of {_code(_TABLE['switch'])}."
    yield f"- `config` is the same as `kafka_config` in {_code(_TABLE['objects-with-config'])}."


def _collections() -> Iterator[str]:
    yield "| name | each member is | read from it |"
    yield "|---|---|---|"
    for name, row in _TABLE["collections"].items():
        keys = {key: _code(value) for key, value in row.items() if isinstance(value, list)}
        yield f"| `{name}` | {row['member']} | {row['read']} |".format(**keys)


def _objects() -> Iterator[str]:
    yield f"{_code(_TABLE['objects'])}, with the same prefixes as names."


def _platforms() -> Iterator[str]:
    yield f"{', '.join(_TABLE['other-platforms'])}."


if __name__ == "__main__":
    _PAGE.write_text(with_tables(_PAGE.read_text(encoding="utf-8")), encoding="utf-8")
