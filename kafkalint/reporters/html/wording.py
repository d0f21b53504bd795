"""The texts of a report without the options of kafkalint, which an auditor does not run."""

from collections.abc import Mapping
from functools import cache

import yaml

from kafkalint.core.package_data import read_data


def without_options(text: str) -> str:
    """Return a text with the replacements of `html-wording.yaml`."""
    if "--" not in text:
        return text
    for part, replacement in replacements().items():
        text = text.replace(part, replacement)
    return text


@cache
def replacements() -> Mapping[str, str]:
    """Return the replacement of each part of a text, the longest part first."""
    entries = yaml.load(read_data("schemas", "data", "html-wording.yaml"), yaml.CBaseLoader)
    return {part: entries[part] for part in sorted(entries, key=len, reverse=True)}
