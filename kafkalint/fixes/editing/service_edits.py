"""Edits of Compose service attributes: image, restart, environment, volumes and ports."""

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
                for location in text_ranges([port.origin], source):
                    yield from _edit_port(port, location, new)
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


def _edit_port(port: Port, location: TextRange, new: str) -> Iterator[CandidateEdit]:
    """Yield edits that set a port's host address (if `new` is one) or its container port."""
    text = location.text
    target = port.target.map(str).or_else("?")
    match = None if port.long_syntax else _SHORT_PORT.match(location.content)
    if match and "." in new:
        yield (location.replacement(f"{new}:", match.end("quote"), len(match["ip"] or "")),)
    elif match and ":" in match["rest"]:
        offset = match.start("rest") + match["rest"].rindex(":") + 1
        yield (location.replacement(new, offset, len(target)),)
    elif port.long_syntax and "." not in new:
        yield (location.replacement(new, location.content.rfind(target), len(target)),)
    elif port.long_syntax:
        nearby = max(0, location.line - _NEARBY), location.line + _NEARBY
        for host_ip in _HOST_IP.finditer(text.content, *map(text.start_of, nearby)):
            yield (TextRange(text, host_ip.start(1), host_ip.end(1)).replacement(new),)
        yield from location.with_entry("host_ip", new)


def field_of(key: str) -> str:
    """Return the `Container` field that corresponds to a Compose service key."""
    return _FIELDS.get(key, key)


def _current_value(container: Container, key: str) -> Value[object]:
    if key == "image" and container.image is not None:
        return container.image.reference
    value = getattr(container, field_of(key), None)
    return value if isinstance(value, Value) else absent()


def _replace_value(value: Value[object], new: str, source: Source) -> Iterator[CandidateEdit]:
    current = value.or_else(None)
    for location in text_ranges(value.origins, source):
        if isinstance(current, str):
            yield from location.with_value(current, new)
        literal = location.entry.value if location.entry is not None else "$"
        # The entry may be a variable that supplies only a part of the value.
        is_piece = literal in str(current) and literal != current
        if "$" not in literal and not (is_piece and len(value.origins) > 1):
            yield from location.with_value(literal, new)


def _rename_variable(
    old: str, container: Container, new: str, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that rename a variable; in Kubernetes the name is above the value."""
    for value in (var.value for var in container.variables if var.name == old):
        for location in text_ranges(value.origins, source):
            above = location.text.start_of(max(0, location.line - 1))
            offset = location.text.content.find(old, location.start, location.end)
            if offset < 0:
                offset = location.text.content.rfind(old, above, location.start)
            if offset >= 0:
                yield (TextRange(location.text, offset, offset + len(old)).replacement(new),)


def variable(name: str, node: Process, new: str, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits that change or append an environment variable of the node's container."""
    variables = node.container.variables if node.container else ()
    located = [var for var in variables if var.value.origins]
    existing = [var.value for var in located if var.name == name]
    for value in existing:
        yield from _replace_value(value, new, source)
    if existing:
        return
    for sibling in reversed(located):
        for location in text_ranges(sibling.value.origins[:1], source):
            yield from location.with_entry(name, new)
    if not located:
        yield from _add_service_key(node, "environment", [f"  {name}: {quoted(new)}"], source)


def _edit_list(
    change: Change, node: Process, container: Container, new: str, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that replace or append elements of `volumes` or `ports`."""
    members: Sequence[Mount | Port] = (
        container.mounts if change.key == "volumes" else container.ports
    )
    if change.old:
        yield from _replace_target(members, change.old, new, source)
    elif members:
        yield from _extend_list(members, new, source)
    else:
        for edit in _add_service_key(node, change.key, _list_items(new, indent="  "), source):
            text = source(edit[0].path)
            declarations = _declare_volumes(new, text) if text else ()
            yield (*edit, *declarations)


def _replace_target(
    members: Sequence[Mount | Port], old: str, new: str, source: Source
) -> Iterator[CandidateEdit]:
    for member in reversed(members):
        for location in text_ranges([member.origin], source):
            if member.target.map(str).or_else("") == old:
                yield from location.with_value(old, new)


def _extend_list(
    members: Sequence[Mount | Port], new: str, source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that add elements after a member, or replace a mount with the same target."""
    for member in reversed(members):
        for location in text_ranges([member.origin], source):
            text = location.text
            if _is_mounted_at(member, new):
                if _SHORT_MOUNT.fullmatch(location.content):
                    yield (location.replacement(quoted(new)), *_declare_volumes(new, text))
            elif location.before.strip() == "-":
                items = _list_items(new, indent_of(location.before))
                yield (text.inserted(location.line + 1, items), *_declare_volumes(new, text))


def _list_items(elements: str, indent: str) -> list[str]:
    return [f"{indent}- {quoted(element)}" for element in elements.splitlines()]


def _is_mounted_at(member: Mount | Port, new: str) -> bool:
    """Return whether `member` is a mount with the same target as the mount `new`."""
    return isinstance(member, Mount) and member.target.or_else("") == new.rpartition(":")[2]


def _declare_volumes(mounts: str, text: SourceText) -> CandidateEdit:
    """Return the edits that add missing top-level declarations of named volumes.

    Unlike a host path, a named volume must be declared there (Compose specification, "volumes").
    """
    matches = (_NAMED_VOLUME.match(mount) for mount in mounts.splitlines())
    names = [match[1] for match in matches if match is not None]
    if not names:
        return ()
    lines = text.lines()
    for number, line in enumerate(lines):
        if opening := _VOLUMES_IN_BRACES.match(line):
            return _declare_in_braces(names, text, number, opening.end())
    for number, line in enumerate(lines):
        if _VOLUMES.fullmatch(line):
            return _declare_below_heading(names, text, number)
    return _declare_in_new_section(names, text)


def _declare_in_braces(
    names: Sequence[str], text: SourceText, number: int, column: int
) -> CandidateEdit:
    line = text.lines()[number]
    declarations = ", ".join(f"{name}: {{}}" for name in names if f"{name}:" not in line)
    if not declarations:
        return ()
    if not line[column:].startswith("}"):
        declarations += ", "
    offset = text.start_of(number) + column
    return (TextRange(text, offset, offset).replacement(declarations),)


def _declare_below_heading(names: Sequence[str], text: SourceText, heading: int) -> CandidateEdit:
    below = [line for line in text.lines()[heading + 1 :] if line.strip()]
    indent = "  "
    if below:
        indent = indent_of(below[0]) or indent
    declared = {line.strip().partition(":")[0] for line in below}
    missing = (name for name in names if name not in declared)
    return tuple(text.inserted(heading + 1, [f"{indent}{name}:"]) for name in missing)


def _declare_in_new_section(names: Sequence[str], text: SourceText) -> CandidateEdit:
    lines = text.lines()
    end = len(lines) if lines[-1] else len(lines) - 1
    # As a replacement of its own, the heading is written once even if other fixes add volumes.
    heading = text.paragraph(end, ["volumes:"])
    return (heading, *(text.inserted(end, [f"  {name}:"]) for name in names))


def _add_service_key(
    node: Process, key: str, value: str | Sequence[str], source: Source
) -> Iterator[CandidateEdit]:
    """Yield edits that add a key to a Compose service, with a scalar or the lines of a block.

    The key goes after `image`, which several services may share, or else at the top.
    """
    lines = [f"{key}: {value}"] if isinstance(value, str) else [f"{key}:", *value]
    image = node.container.image if node.container else None
    if image is not None:
        for location in text_ranges(image.reference.origins, source):
            yield from _insert_after_image(location, lines)
    for location in text_ranges([node.anchor], source):
        yield from _insert_at_top(location, lines)


def _insert_after_image(image: TextRange, lines: Sequence[str]) -> Iterator[CandidateEdit]:
    entry = image.entry
    if entry is not None and entry.name == "image" and not image.before.strip():
        indented = [image.before + line for line in lines]
        yield (image.text.inserted(image.line + 1, indented),)


def _insert_at_top(service: TextRange, lines: Sequence[str]) -> Iterator[CandidateEdit]:
    """Yield an edit that inserts lines as the first keys of a service, after any merge key."""
    file_lines = service.text.lines()
    for number in range(service.line + 1, len(file_lines)):
        if file_lines[number].strip(" ")[:1] not in ("", "#"):
            break
    else:
        return
    indent = indent_of(file_lines[number])
    if len(indent) <= len(indent_of(file_lines[service.line])):
        return
    if file_lines[number].startswith(f"{indent}<<: "):
        number += 1
    yield (service.text.inserted(number, [indent + line for line in lines]),)


def quoted(value: str) -> str:
    """Quote a value if YAML would not parse it as a string."""
    return f'"{value}"' if needs_quotes(value) else value
