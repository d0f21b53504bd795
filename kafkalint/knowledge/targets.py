"""The target configurations of the readiness requirements, from `schemas/data/targets`.

Each file has `fragments` of configuration, and under `supply` the instructions for what only the
user can provide. Both contain placeholders such as `@{name}`; `defaults` has values for them.

An instruction is a line of text, followed by its indented commands. `ko` translates that line.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from string import Template

import yaml

from kafkalint.core.package_data import read_data


class _Template(Template):
    delimiter = "@"  # Terraform, Compose and Prometheus all use "$".


@dataclass(frozen=True)
class Instruction:
    """Something that the user must supply. Its values may be other instructions."""

    platform: str
    key: str
    values: Mapping[str, object]

    def render(self, language: str = "en") -> str:
        """Return the text in `language`, with indented commands. Raises KeyError."""
        data = _load(self.platform)
        text, line_break, commands = data["supply"][self.key].partition("\n")
        text = data.get(language, {}).get(self.key, text)
        values = {
            name: value.render(language) if isinstance(value, Instruction) else value
            for name, value in self.values.items()
        }
        return _fill(self.platform, text + line_break + commands, values)


def fragment(platform: str, key: str, /, **values: object) -> str:
    """Return a piece of a platform's target configuration. Raises KeyError."""
    return _fill(platform, _load(platform)["fragments"][key], values)


def instruction(platform: str, key: str, /, **values: object) -> Instruction:
    """Return an entry of a platform's `supply`, with the values of its placeholders."""
    return Instruction(platform, key, values)


def fragments(platform: str, /, **values: object) -> dict[str, str]:
    """Return all fragments of a platform by key, with defaults for the omitted values."""
    return {key: fragment(platform, key, **values) for key in _load(platform)["fragments"]}


@cache
def fragment_lines(platform: str) -> frozenset[str]:
    """Return the lines of a platform's fragments, with their placeholders not filled in."""
    texts = _load(platform)["fragments"].values()
    return frozenset(line for text in texts for line in text.splitlines())


def _fill(platform: str, template: str, values: Mapping[str, object]) -> str:
    defaults = _load(platform).get("defaults", {})
    return _Template(template).substitute({**defaults, **values})


@cache
def _load(platform: str) -> Mapping[str, Mapping[str, str]]:
    content = read_data("schemas", "data", "targets", f"{platform}.yaml")
    return dict(yaml.load(content, yaml.CSafeLoader))
