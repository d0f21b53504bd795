"""Edits of Compose service attributes: image, restart, environment, volumes and ports."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.fixes.changes import LISTS, Change, Process
from kafkalint.fixes.editing.source_text import CandidateEdit, SourceText, indent_of
from kafkalint.fixes.editing.written_entry import Source, TextRange, needs_quotes, text_ranges
from kafkalint.model import Container, Mount, Port

_FIELDS = {
    "stop_grace_period": "stop_grace",
    "volumes": "mounts",
    "mem_limit": "memory_limit",
    "ulimits": "open_files",
}


_NAMED_VOLUME = regex(r"([A-Za-z0-9][\w.-]*):/")
_SHORT_MOUNT = regex(r"""["']?(?:[^\s:"']+:)?/[^\s:"']*["']?""")
_VOLUMES = regex(r"volumes:\s*(?:#.*)?")
_VOLUMES_IN_BRACES = regex(r"volumes:\s*\{\s*")
_SHORT_PORT = regex(
    r"""(?P<quote>["']?)(?P<ip>(?:\[[^\]]*\]|\d+(?:\.\d+){3}):)?(?P<rest>[^"'\s]+)"""
)
_HOST_IP = regex(r"""\bhost_ip:\s*["']?([\w.:]+)""")
_NEARBY = 4
"""How many lines before and after `target:` may hold the rest of the same port."""


def possible_edits(change: Change, node: Process, source: Source) -> Iterator[CandidateEdit]:
    """Yield candidate edits for an attribute of the node's Compose service, best first."""
    container = node.container
    new = change.new
    if container is None or new is None:
        return
    if change.key == "ports" and change.old:
        for port in container.ports:
            if port.published.map(str).or_else("") == change.old:
                for place in text_ranges([port.origin], source):
                    yield from _edit_port(port, place, new)
    elif change.key in LISTS:
        yield from _edit_list(change, node, container, new, source)
    elif change.key == "variables":
        yield from _rename_variable(change.old, container, new, source)
    elif change.key == "environment":
        yield from variable(change.old, node, new, source)
    else:
        value = _current_value(container, change.key)
        if value.is_absent or value.is_default:
            yield from _add_service_key(node, change.key, quoted(new), source)
        else:
            yield from _replace_value(value, new, source)


def _edit_port(port: Port, place: TextRange, new: str) -> Iterator[CandidateEdit]:
    """Yield edits that set a port's host address (if `new` is one) or its container port."""
    text = place.text
    target = port.target.map(str).or_else("?")
    match = None if port.long_syntax else _SHORT_PORT.match(place.content)
    if match and "." in new:
        yield (place.replacement(f"{new}:", match.end("quote"), len(match["ip"] or "")),)
    elif match and ":" in match["rest"]:
        at = match.start("rest") + match["rest"].rindex(":") + 1
        yield (place.replacement(new, at, len(target)),)
    elif port.long_syntax and "." not in new:
        yield (place.replacement(new, place.content.rfind(target), len(target)),)
    elif port.long_syntax:
        nearby = max(0, place.line - _NEARBY), place.line + _NEARBY
        for host_ip in _HOST_IP.finditer(text.content, *map(text.start_of, nearby)):
            yield (TextRange(text, host_ip.start(1), host_ip.end(1)).replacement(new),)
        yield from place.with_entry("host_ip", new)


def field_of(key: str) -> str:
    """Return the `Container` field that corresponds to a Compose service key."""
    return _FIELDS.get(key, key)


def _current_value(container: Container, key: str) -> Value[object]:
    if key == "image" and container.image is not None:
        return container.image.reference
    value = getattr(container, field_of(key), None)
    return value if isinstance(value, Value) else absent()


def _replace_value(value: Value[object], new: str, source: Source) -> Iterator[CandidateEdit]:
    for place in text_ranges(value.origins, source):
        if isinstance(value.data, str):
            yield from place.with_value(value.data, new)
        literal = place.entry.value if place.entry is not None else "$"
        is_piece = (
            literal in str(value.data) and literal != value.data
        )  # a variable that it only uses
        if "$" not in literal and not (is_piece and len(value.origins) > 1):
            yield from place.with_value(literal, new)


def _rename_variable(
    old: str, container: Container, new: str, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that rename a variable; in Kubernetes the name is above the value."""
    for value in (var.value for var in container.variables if var.name == old):
        for place in text_ranges(value.origins, source):
            above = place.text.start_of(max(0, place.line - 1))
            at = place.text.content.find(old, place.start, place.end)
            at = at if at >= 0 else place.text.content.rfind(old, above, place.start)
            if at >= 0:
                yield (TextRange(place.text, at, at + len(old)).replacement(new),)


def variable(name: str, node: Process, new: str, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits that change or append an environment variable of the node's container."""
    variables = node.container.variables if node.container else ()
    written = [var for var in variables if var.value.origins]
    existing = [var.value for var in written if var.name == name]
    for value in existing:
        yield from _replace_value(value, new, source)
    for last in reversed([] if existing else written):
        for place in text_ranges(last.value.origins[:1], source):
            yield from place.with_entry(name, new)
    if not written:
        yield from _add_service_key(node, "environment", [f"  {name}: {quoted(new)}"], source)


def _edit_list(
    change: Change, node: Process, container: Container, new: str, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that replace or append elements of `volumes` or `ports`."""
    members: Sequence[Mount | Port] = (
        container.mounts if change.key == "volumes" else container.ports
    )
    elements = [f"- {quoted(element)}" for element in new.splitlines()]
    for member in reversed(members):
        for place in text_ranges([member.origin], source):
            text = place.text
            if change.old:
                if member.target.map(str).or_else("") == change.old:
                    yield from place.with_value(change.old, new)
            elif _is_mounted_at(member, new):
                if _SHORT_MOUNT.fullmatch(place.content):
                    yield (place.replacement(quoted(new)), *_declare_volumes(new, text))
            elif place.before.strip() == "-":
                indent = indent_of(place.before)
                lines = text.inserted(place.line + 1, [indent + element for element in elements])
                yield (lines, *_declare_volumes(new, text))
    if not change.old and not members:
        for way in _add_service_key(
            node, change.key, [f"  {element}" for element in elements], source
        ):
            declaring = source(way[0].path)
            yield (*way, *(_declare_volumes(new, declaring) if declaring else ()))


def _is_mounted_at(member: Mount | Port, new: str) -> bool:
    """Return whether `member` is a mount with the same target as the mount `new`."""
    return isinstance(member, Mount) and member.target.or_else("") == new.rpartition(":")[2]


def _declare_volumes(mounts: str, text: SourceText) -> CandidateEdit:
    """Return the edits that add missing top-level declarations of named volumes."""
    named = (_NAMED_VOLUME.match(mount) for mount in mounts.splitlines())
    names = [match[1] for match in named if match is not None]
    lines = text.lines()
    for number, line in enumerate(lines):
        opening = _VOLUMES_IN_BRACES.match(line)
        if opening is not None:
            at = text.start_of(number) + opening.end()
            new = ", ".join(f"{name}: {{}}" for name in names if f"{name}:" not in line)
            comma = "" if line[opening.end() :].startswith("}") else ", "
            return (TextRange(text, at, at).replacement(new + comma),) if new else ()
    heading = next((n for n, line in enumerate(lines) if _VOLUMES.fullmatch(line)), None)
    if heading is None:
        last = len(lines) - (not lines[-1])
        section = (text.paragraph(last, ["volumes:"]),)  # once, even if other fixes add to it
        return (*section, *(text.inserted(last, [f"  {name}:"]) for name in names)) if names else ()
    below = [line for line in lines[heading + 1 :] if line.strip()]
    indent = (indent_of(below[0]) if below else "") or "  "
    written = {line.strip().partition(":")[0] for line in below}
    missing = (f"{indent}{name}:" for name in names if name not in written)
    return tuple(text.inserted(heading + 1, [line]) for line in missing)


def _add_service_key(
    node: Process, key: str, value: str | Sequence[str], source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that add a key to a Compose service, with a scalar or the lines of a block.

    The key goes after `image`, which several services may share, or else at the top.
    """
    lines = [f"{key}: {value}"] if isinstance(value, str) else [f"{key}:", *value]
    image = node.container.image if node.container else None
    for place in text_ranges(image.reference.origins if image else (), source):
        if place.entry is not None and place.entry.name == "image" and not place.before.strip():
            indented = [place.before + line for line in lines]
            yield (place.text.inserted(place.line + 1, indented),)
    for place in text_ranges([node.anchor], source):
        text = place.text
        written = place.text.lines()
        below = range(place.line + 1, len(written))
        number = next((n for n in below if written[n].strip(" ")[:1] not in ("", "#")), place.line)
        indent = indent_of(written[number])
        if len(indent) > len(indent_of(written[place.line])):
            number += written[number].startswith(f"{indent}<<: ")
            yield (text.inserted(number, [indent + line for line in lines]),)


def quoted(value: str) -> str:
    """Quote a value if YAML would not parse it as a string."""
    return f'"{value}"' if needs_quotes(value) else value
