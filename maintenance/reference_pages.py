"""Write the generated parts of the manual: `python maintenance/reference_pages.py`.

They are the command line, the keys of `.kafkalint.yaml`, the Action's inputs and outputs, the
requirements and the Kafka releases. Each stands between two markers in its page.
"""

import inspect
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import click
import yaml

from kafkalint.cli.group import kafkalint as main_command
from kafkalint.engine import requirements
from kafkalint.knowledge import versions
from kafkalint.syntax import checked_yaml

ROOT = Path(__file__).resolve().parents[1]
PAGES = tuple(
    ROOT / f"docs/reference/{name}.md"
    for name in ("action", "commands", "configuration", "requirements", "versions")
)
_GENERATED = re.compile(r"(?s)(<!-- generated: (\w+) -->\n).*?(<!-- end of generated -->)")
_CODE_OR_LITERAL = re.compile(
    r"`[^`]*`|(?<![\w-])(--[a-z][\w-]*|\$\{[^}]*\}|\*(?!\w)|\.kafkalint\.yaml|[A-Z]+(?:_[A-Z]+)+)"
)


class OptionRow(NamedTuple):
    """An option as `--help` shows it, with its first long name."""

    name: str
    usage: str
    effect: str


def with_generated(page: str) -> str:
    """Return a page with the current content between its markers."""
    sections = {
        "commands": _commands,
        "keys": _keys,
        "inputs": _inputs,
        "outputs": _outputs,
        "requirements": _requirements,
        "releases": _releases,
    }

    def replacement(match: re.Match[str]) -> str:
        return match[1] + "\n\n".join(("", *sections[match[2]](), match[3])).removeprefix("\n")

    return _GENERATED.sub(replacement, page)


def _prose(text: str) -> str:
    """Return plain text as one line of Markdown, with its options and patterns as code."""
    line = " ".join(text.split())
    return _CODE_OR_LITERAL.sub(lambda match: f"`{match[1]}`" if match[1] else match[0], line)


def _table(headings: str, rows: Iterable[Iterable[str]]) -> str:
    names = headings.split(", ")
    lines = [f"| {' | '.join(names)} |", "|---" * len(names) + "|"]
    lines += (f"| {' | '.join(row)} |" for row in rows)
    return "\n".join(lines)


def _code(texts: Iterable[str]) -> str:
    return ", ".join(f"`{text}`" for text in texts)


def _options(command: click.Command) -> Iterator[OptionRow]:
    context = click.Context(command)
    for option in command.params:
        if isinstance(option, click.Option) and (record := option.get_help_record(context)):
            # GitHub and mkdocs disagree on how to escape a bar in a table.
            usage, effect = (text.replace("|", "/") for text in record)
            name = next((name for name in option.opts if name.startswith("--")), option.opts[0])
            yield OptionRow(name, f"`{usage}`", _prose(effect))


def _commands() -> Iterator[str]:
    context = click.Context(main_command)
    names = main_command.list_commands(context)
    commands = {name: found for name in names if (found := main_command.get_command(context, name))}
    users: dict[OptionRow, list[str]] = defaultdict(list)
    for name, command in commands.items():
        for row in _options(command):
            users[row].append(name)
    shared = {row: names for row, names in users.items() if len(names) > 1}

    yield _table("option, effect", (row[1:] for row in _options(main_command)))
    for name, command in commands.items():
        yield from _command(name, command, shared)
    yield "## Options of several commands"
    ordered = sorted(shared, key=lambda row: row.name.lstrip("-").lower())
    rows = ((row.usage, ", ".join(shared[row]), row.effect) for row in ordered)
    yield _table("option, commands, effect", rows)


def _command(
    name: str, command: click.Command, shared: Mapping[OptionRow, object]
) -> Iterator[str]:
    usage = " ".join(command.collect_usage_pieces(click.Context(command)))
    examples = re.findall(r"(?m)^ *(.*kafkalint .*)", command.epilog or "")
    yield f"## `kafkalint {name}`"
    yield "\n".join(("```text", f"kafkalint {name} {usage}", "", *examples, "```"))
    yield from map(_prose, inspect.cleandoc(command.help or "").replace("\b", "").split("\n\n"))

    options = list(_options(command))
    if own := [row[1:] for row in options if row not in shared]:
        yield _table("option, effect", own)
    if others := sorted(row.name for row in options if row in shared):
        yield f"[Shared options](#options-of-several-commands): {_code(others)}."


def _keys() -> Iterator[str]:
    schema = checked_yaml.schema("config")
    cluster = schema["$defs"]["cluster"]
    for heading, mapping in (
        ("At the top level", schema),
        ("In an entry of `clusters`", cluster),
        ("In `live` of a cluster", cluster["properties"]["live"]),
        ("In an entry of `suppress`", schema["properties"]["suppress"]["items"]),
    ):
        required = mapping.get("required", ())
        rows = []
        for key, definition in mapping["properties"].items():
            meaning = _meaning(definition, schema)
            rows.append((f"`{key}`", f"{meaning} Required." if key in required else meaning))
        yield f"### {heading}"
        yield _table("key, meaning", rows)


def _meaning(definition: Mapping[str, Any], schema: Mapping[str, Any]) -> str:
    referred = {}
    if "$ref" in definition:
        _, section, name = definition["$ref"].split("/")
        referred = schema[section][name]
    merged = {**referred, **definition}
    choices = f" One of {_code(merged['enum'])}." if "enum" in merged else ""
    return _prose(merged["description"]) + choices


def _action() -> Any:
    return yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))


def _inputs() -> Iterator[str]:
    rows = []
    for name, definition in _action()["inputs"].items():
        default = f"`{definition['default']}`" if definition["default"] else ""
        rows.append((f"`{name}`", default, _prose(definition["description"])))
    yield _table("input, default, meaning", rows)


def _outputs() -> Iterator[str]:
    outputs = _action()["outputs"].items()
    rows = ((f"`{name}`", _prose(output["description"])) for name, output in outputs)
    yield _table("output, meaning", rows)


def _requirements() -> Iterator[str]:
    for requirement in requirements.load().values():
        sections = ", ".join(f"§{section}" for section in requirement.guide)
        yield f"### `{requirement.id}`"
        yield f"{_prose(requirement.why)} (Guide {sections}.)"
        yield "\n".join(
            (
                f"- **Met:** {_prose(requirement.met)}",
                f"- **Not met:** {_prose(requirement.not_met)}",
                f"- **Rules:** {_code(requirement.rules)}",
            )
        )


def _releases() -> Iterator[str]:
    oldest, *_, newest = versions.released()
    yield (
        f"kafkalint knows the settings and defaults of **Apache Kafka {oldest} to {newest}**, "
        f"with ZooKeeper or KRaft. Its data about releases is from {versions.data_date()}."
    )


if __name__ == "__main__":
    for path in PAGES:
        path.write_text(with_generated(path.read_text(encoding="utf-8")), encoding="utf-8")
