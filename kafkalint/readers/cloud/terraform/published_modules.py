"""Modules that are published and that we know: what their arguments mean.

What our own text says of such a module is shown nowhere: a value that comes of it is a
default of the module, and stands at the call.
"""

from __future__ import annotations

import json
from functools import cache
from typing import Any

from kafkalint.core.package_data import read_data
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.readers.cloud.assembled_text import Written
from kafkalint.readers.cloud.terraform.module_files import Configuration
from kafkalint.syntax import hcl
from kafkalint.syntax.text import Text

FOLDER = "modules"
FETCHED = ".terraform/modules"
"""Where `terraform init` puts the modules that it fetches, below the root's folder."""

_OURS = "<"
_REPOSITORY = regex(
    r"(?:git::)?(?:https://|ssh://git@|git@)?github\.com[/:]([\w.-]+)/terraform-([a-z]+)-([\w.-]+?)"
    r"(?:\.git)?(//[\w./-]+)?(?:\?.*)?"
)
_REGISTRY = regex(r"(?:tfr:///|registry\.(?:terraform\.io|opentofu\.org)/)?([\w./-]+?)(?:\?.*)?")


@cache
def _index() -> dict[str, str]:
    index: dict[str, str] = json.loads(read_data("schemas", "data", FOLDER, "index.json"))
    return index


@cache
def _load(name: str) -> Configuration:
    text = read_data("schemas", "data", FOLDER, name).decode()
    configuration = Configuration(f"{_OURS}{name}>")
    configuration.declare(hcl.read(Text(f"{_OURS}{name}>", text)), is_override=False)
    return configuration


def address(source: str) -> str:
    """The registry's address of a module, however its source is written."""
    repository = _REPOSITORY.fullmatch(source)
    if repository is not None:
        owner, provider, name, below = repository.groups()
        return f"{owner}/{name}/{provider}{below or ''}"
    registry = _REGISTRY.fullmatch(source)
    return registry[1] if registry else source


def find(source: str) -> tuple[Configuration, str] | None:
    """What a module of that source makes of its arguments, and its name; None if not known."""
    named = address(source)
    file = _index().get(named)
    return (_load(file), named) if file is not None else None


def conceal(value: Value[Any], name: str, at: tuple[Origin, ...]) -> Value[Any]:
    """The value without places in our own text; what has no other is the module's default."""
    origins = tuple(origin for origin in value.origins if is_shown(origin))
    data = value.data
    if isinstance(data, dict):
        data = {key: conceal(item, name, origins or at) for key, item in data.items()}
    elif isinstance(data, Written):
        here = (origins or at)[:1]
        lines = (line if is_shown(line) or not here else here[0] for line in data.lines)
        data = Written(str(data), tuple(lines))
    elif isinstance(data, tuple):
        data = type(data)(conceal(item, name, origins or at) for item in data)
    provenance, reason = value.provenance, value.reason
    is_plain = not isinstance(data, (dict, tuple)) and data is not None
    if not origins and provenance is Provenance.EXPLICIT and is_plain:
        provenance, reason = Provenance.PLATFORM, f"set by {name}"
    return Value(data, origins or at, provenance, reason, value.sensitive)


def is_shown(origin: Origin) -> bool:
    """A place in what the user wrote: not in our text, nor in what was fetched."""
    return not origin.path.startswith(_OURS) and f"/{FETCHED}/" not in f"/{origin.path}"
