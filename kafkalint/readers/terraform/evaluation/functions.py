"""The Terraform functions that Kafka configurations use.

Other functions return unknown rather than raise an error, which `try` would swallow.

In strings, unknown values become placeholders, so that the surrounding lines stay known.
Multi-line results keep the origins of their lines where possible.
"""

import json
import math
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator
from ipaddress import ip_network
from typing import Any, Literal, NamedTuple

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import Reason, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.assembled_text import (
    Base64,
    Encoded,
    LocatedText,
    base64_of,
    concatenate,
    substitutions_of,
)
from kafkalint.interpreters.stacks.resource import (
    MAX_ORIGINS,
    Reference,
    map_values,
    plain,
    referenced_name,
)
from kafkalint.interpreters.stacks.typed_arguments import document
from kafkalint.readers.terraform.evaluation import values as tf
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.evaluation.values import (
    ANYTHING,
    BOOL,
    NUMBER,
    STRING,
    Type,
    convert,
)
from kafkalint.syntax import json as json_nodes
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Node
from kafkalint.workspace.file_search import alternatives, has_wildcard

_MAX_RANGE_ITEMS = 1024
"""The maximum length of a `range` result."""
_STEPS_PER_NODE = 2
"""The cost of parsing and converting a key or a value of a document."""
_MIN_ZONES_PER_REGION = 3
"""The minimum number of zones assumed for a region that hosts brokers."""
_VARIABLE_PART = regex(r"\$?\{[^{}]*+\}|\[[^\[\]]*+\]|\\.")
"""A placeholder in a path, or a group, a class or an escape in a pattern."""

type TextPart = tuple[Value[Any], str]
"""A value and the placeholder to use if it is unknown; "" for literal text."""

_GROUP = regex(r"\$(?:(\w+)|\{(\w+)\}|(\$))")
_NAME = regex(r"[\w.-]+")
_LINE = regex(r"^[^\r\n]*", re.MULTILINE)
_VERB = regex(r"%(?:%|([-+# 0]*)(?:\[(\d{1,3})\])?(\d{0,4})((?:\.\d{0,4})?)([a-zA-Z]))")
_ODD_NUMBER = regex(r"(?:^|[\s\[{,])[-+]?(?:0\d+|\d+_[\d_]*)(?=[\s,}\]]|\Z)")

type ArgumentKind = Literal["texts", "data", "known", "any"]


class Function(NamedTuple):
    """A Terraform function, with the form in which its implementation takes the arguments.

    "texts" and "data" take fully known plain data. "known" takes known Values that may contain
    unknown ones. "any" takes the scope and unchecked Values.
    """

    argument_kind: ArgumentKind
    implementation: Callable[..., object]


# Numbers, collections and conversions.


def _range(*limits: Any) -> list[int | float]:
    numbers = [tf.to_number(limit) for limit in limits]
    start, end, *steps = numbers if len(numbers) > 1 else (0, *numbers)
    default_step = 1 if end >= start else -1
    step = steps[0] if steps else default_step
    count = math.ceil((end - start) / step) if step else -1
    if not 0 <= count <= _MAX_RANGE_ITEMS:
        raise tf.EvaluationError(phrase("hcl.invalid-range", limit=_MAX_RANGE_ITEMS))
    return [tf.normalize_number(start + number * step) for number in range(count)]


def _subnet(prefix: Any, new_bits: Any, number: Any) -> str:
    network = ip_network(tf.to_text(prefix), strict=False)
    new_bits = tf.to_integer(new_bits)
    number = tf.to_integer(number)
    length = network.prefixlen + new_bits
    if not network.prefixlen <= length <= network.max_prefixlen or not 0 <= number < 1 << new_bits:
        raise tf.EvaluationError(phrase("hcl.missing-subnet"))
    size = 1 << (network.max_prefixlen - length)
    return f"{network.network_address + number * size}/{length}"


def _length(of: Value[Any]) -> int:
    if isinstance(of.data, str) and not of.data.isascii():
        raise tf.EvaluationError(phrase("hcl.grapheme-length"))
    if isinstance(of.data, (tuple, dict, str)):
        return len(of.data)
    raise tf.EvaluationError(phrase("hcl.no-length", type=tf.kind(of.data)))


def _merge(*maps: Value[Any]) -> dict[str, Value[Any]]:
    merged: dict[str, Value[Any]] = {}
    for mapping in maps:
        if mapping.data is not None:
            merged |= tf.to_map(mapping.data)
    return dict(sorted(merged.items()))


def _flatten(of: Value[Any]) -> list[Value[Any]]:
    flat: list[Value[Any]] = []
    stack = list(reversed(tf.to_list(of.data)))
    while stack:
        item = stack.pop()
        if item.is_unknown:
            raise tf.NotKnown(item)
        if isinstance(item.data, tuple):
            stack += reversed(item.data)
        else:
            flat.append(item)
    return flat


def _compact(of: Value[Any]) -> list[Value[Any]]:
    items = tf.to_list(of.data)
    for item in items:
        if item.is_unknown:
            raise tf.NotKnown(item)
    return [convert(item, STRING) for item in items if item.data not in (None, "")]


def _sort(of: Value[Any]) -> list[Value[Any]]:
    tf.require_known(*tf.to_list(of.data))
    return sorted((convert(item, STRING) for item in of.data), key=lambda item: str(item.data))


def _one(of: Value[Any]) -> Value[Any] | None:
    items = tf.to_list(of.data)
    if len(items) > 1:
        raise tf.EvaluationError(phrase("hcl.several-items"))
    return items[0] if items else None


def _element(scope: Scope, of: Value[Any], index: Value[Any]) -> Value[Any]:
    tf.require_known(index)
    number = tf.to_integer(index.data)
    if tf.are_zones(of.or_else(None)) and 0 <= number < _MIN_ZONES_PER_REGION:
        return tf.zone(of, number)
    tf.require_known(of)
    items = tf.to_list(of.data)
    if not items:
        raise tf.EvaluationError(phrase("hcl.empty-list"))
    return items[number % len(items)]


def _slice(scope: Scope, of: Value[Any], start: Value[Any], end: Value[Any]) -> Any:
    tf.require_known(start, end)
    first = tf.to_integer(start.data)
    last = tf.to_integer(end.data)
    if tf.are_zones(of.or_else(None)) and 0 <= first <= last <= 26:
        return [tf.zone(of, number) for number in range(first, last)]
    tf.require_known(of)
    items = tf.to_list(of.data)
    if not 0 <= first <= last <= len(items):
        raise tf.EvaluationError(phrase("hcl.slice-out-of-range"))
    return list(items[first:last])


def _lookup(scope: Scope, of: Value[Any], key: Value[Any], *default: Value[Any]) -> Value[Any]:
    tf.require_known(of, key)
    element = tf.to_map(of.data).get(tf.to_text(key.data), *default)
    if element is None:
        raise tf.EvaluationError(phrase("hcl.lookup-without-key"))
    return element


def _contains(scope: Scope, of: Value[Any], wanted: Value[Any]) -> Any:
    tf.require_known(of)
    answers = [tf.equal(item, wanted) for item in tf.to_list(of.data)]
    if None in answers and True not in answers:
        reason = wanted.reason if wanted.is_unknown else phrase("terraform.list")
        return tf.unknown_from(reason, of, wanted)
    return True in answers


def _coalesce(scope: Scope, *values: Value[Any]) -> Value[Any]:
    """Return the first value that is neither null nor empty, whether text or a list."""
    references = [value.known_part for value in values if isinstance(value.known_part, Reference)]
    addresses = {reference.address for reference in references}
    if len(references) == len(values) and len(addresses) == 1:
        # The resource is known, but not which of its attributes are empty.
        alternatives = "|".join(reference.attribute for reference in references)
        return values[0].with_data(Reference(references[0].address, alternatives))
    for value in values:
        if value.is_unknown or value.data not in (None, "", ()):
            return value
    raise tf.EvaluationError(phrase("hcl.empty-coalesce"))


def _converted(to: Type) -> Any:
    return lambda scope, value: convert(value, to)


def _nonsensitive(scope: Scope, value: Value[Any]) -> Value[Any]:
    return value.as_public()


def _sensitive(scope: Scope, value: Value[Any]) -> Value[Any]:
    scope.world.conceal(value)
    scope.world.conceal_places(value)
    return map_values(value, Value.as_secret)


# Strings.


def join_parts(parts: Iterable[TextPart], scope: Scope, *around: Origin) -> Value[Any]:
    """Concatenate parts, keeping only their origins that lie outside `around`."""
    text = concatenate(parts, around, *(around or (Origin(""),)))
    scope.world.budget.write(len(text.known_part or ""))
    return text.at(text.origins[len(around) :][:MAX_ORIGINS])


def text_part(value: Value[Any], placeholder: str = "") -> TextPart:
    """Prepare a value for interpolation. Raises EvaluationError unless it is a scalar."""
    undecided = tf.unknown_inside(value)
    if undecided is None:
        return value.with_data(tf.to_text(value.data)), placeholder or "?"
    if isinstance(value.known_part, Reference):
        undecided = undecided.with_known_part(value.known_part)  # It identifies the placeholder.
    return undecided, placeholder or _placeholder_of(undecided)


def _placeholder_of(value: Value[Any]) -> str:
    """Return a `${...}` placeholder with the name of what is unknown."""
    # Without a name, the first word of the reason is a label for messages.
    name = referenced_name(value) or str(value.reason)
    word = _NAME.search(name)
    return "${" + (word[0] if word else "unknown") + "}"


def _join(scope: Scope, separator: Value[Any], *lists: Value[Any]) -> Value[Any]:
    tf.require_known(separator, *lists)
    separator_part = Value(tf.to_text(separator.data)), ""
    parts: list[TextPart] = []
    for item in (item for sequence in lists for item in tf.to_list(sequence.data)):
        if parts:
            parts.append(separator_part)
        parts.append(text_part(item))
    text = join_parts(parts, scope)
    if isinstance(text.known_part, LocatedText):
        # A missing line belongs in the list, not at its first item.
        return text.at(tf.places((*lists, text)))
    return text


def _format(scope: Scope, template: Value[Any], *values: Value[Any]) -> Value[Any]:
    """Evaluate `format`, mapping Go's fmt verbs to Python's."""
    tf.require_known(template)
    text = tf.to_text(template.data)

    def parts() -> Iterator[TextPart]:
        begin = used = 0
        for match in _VERB.finditer(text):
            yield Value(text[begin : match.start()]), ""
            begin = match.end()
            if match[0] == "%%":
                yield Value("%"), ""
                continue
            flags, number, width, precision, verb = match.groups()
            used = int(number) if number else used + 1
            value = values[used - 1]
            if tf.unknown_inside(value) is None:
                value = value.with_data(_format_verb(f"%{flags}{width}{precision}", verb, value))
            yield text_part(value)
        if used < len(values) and "[" not in text:
            raise tf.EvaluationError(phrase("hcl.surplus-format-values"))
        yield Value(text[begin:]), ""

    return join_parts(parts(), scope)


def _format_verb(specifier: str, verb: str, value: Value[Any]) -> str:
    if verb in "dxXofeE":
        number = tf.to_number(value.data)
        return f"{specifier}{verb}" % (number if verb in "feE" else int(number))
    if verb == "v" and (value.data is None or isinstance(value.data, (tuple, dict))):
        return json.dumps(plain(value), separators=(",", ":"), ensure_ascii=False, sort_keys=True)
    text = f"{int(tf.to_number(value.data)):b}" if verb == "b" else tf.to_text(value.data)
    return f"{specifier}s" % (json.dumps(text, ensure_ascii=False) if verb == "q" else text)


def _trimspace(scope: Scope, text: Value[Any]) -> Value[Any]:
    if not isinstance(text.known_part, str):
        tf.require_known(text)
    before = tf.to_text(text.known_part)
    if not isinstance(before, LocatedText):
        return text.with_known_part(before.strip())
    blank = before[: len(before) - len(before.lstrip())]
    after = LocatedText(before.strip(), before.lines[blank.count("\n") :])
    return text.with_known_part(after.with_substitutions(substitutions_of(before, -len(blank))))


def _base64encode(scope: Scope, text: Value[Any]) -> Value[Any]:
    if not isinstance(text.known_part, str):
        tf.require_known(text)
    return base64_of(convert(text, STRING), _placeholder_of(text))


def _base64gzip(scope: Scope, text: Value[Any]) -> Value[Any]:
    """Return an unknown value that keeps the text, which cloud-init decompresses."""
    compressed = Base64("${base64gzip}", value=text)
    reason = phrase("terraform.function", name="base64gzip")
    return tf.unknown_from(reason, text, partial=compressed)


# Regular expressions: Go's, as far as Python's mean the same.


def _compiled(pattern: str, text: str) -> re.Pattern[str]:
    """Compile a pattern; raise NotKnown if it may be slow or behave differently from Go."""
    try:
        bounded = compile_bounded(pattern)
    except PatternError:
        bounded = None
    if bounded is None or len(text) > bounded.longest:
        raise tf.NotKnown(tf.unknown_from(phrase("hcl.unsupported-pattern")))
    return bounded.regex


def _matched(match: re.Match[str]) -> Any:
    """Return the named groups of a match, or else its groups, or else its text."""
    return match.groupdict() or [*match.groups()] or match[0]


def _regex(pattern: str, text: str) -> Any:
    match = _compiled(pattern, text).search(text)
    if match is None:
        raise tf.EvaluationError(phrase("hcl.pattern-not-found"))
    return _matched(match)


def _single_letter(changed: str, letter: str) -> str:
    """Return the case-mapped letter unless it became several, which Terraform never does."""
    return changed if len(changed) == 1 else letter


def _regexall(pattern: str, text: str) -> list[Any]:
    matches = [*_compiled(pattern, text).finditer(text)]
    if any(match.start() == match.end() for match in matches):
        raise tf.EvaluationError(phrase("hcl.empty-matches"))
    return [*map(_matched, matches)]


def _replace(scope: Scope, text: Value[Any], wanted: Value[Any], other: Value[Any]) -> Value[Any]:
    tf.require_known(text, wanted, other)
    before, old, new = (tf.to_text(value.data) for value in (text, wanted, other))
    if len(old) > 2 and old[0] == old[-1] == "/":
        groups = _GROUP.sub(
            lambda match: "$" if match[3] else rf"\g<{match[1] or match[2]}>",
            new.replace("\\", "\\\\"),
        )
        pattern = _compiled(old[1:-1], before)
        matches = sum(1 for _ in pattern.finditer(before))
        scope.world.budget.write(len(before) * (1 + new.count("$")) + matches * len(new))
        after = pattern.sub(groups, before)
    else:
        scope.world.budget.write(len(before) + before.count(old) * len(new))
        after = before.replace(old, new)
    if isinstance(before, LocatedText) and after.count("\n") == before.count("\n"):
        after = LocatedText(after, before.lines)
    return tf.known_from(after, text, wanted, other)


# Documents in texts.


def _jsonencode(scope: Scope, value: Value[Any]) -> Value[Any]:
    """Serialize a value as JSON (also valid YAML), with placeholders for unknown parts."""
    undecided = tf.unknown_inside(value)
    if undecided is value:
        raise tf.NotKnown(value)
    text = json.dumps(_encodable(value), separators=(",", ":"), ensure_ascii=False)
    for character in "<>&\u2028\u2029":
        text = text.replace(character, f"\\u{ord(character):04x}")
    encoded = Encoded(text, value=value)
    if undecided is None:
        return tf.known_from(encoded, value)
    hides = value.sensitive or undecided.sensitive
    return tf.unknown_from(undecided.reason, undecided, value, partial=None if hides else encoded)


def _encodable(value: Value[Any]) -> Any:
    if isinstance(value.known_part, Reference):
        return f"${{{value.known_part}}}"
    if not value.is_known:
        return value.known_part if isinstance(value.known_part, str) else _placeholder_of(value)
    if isinstance(value.data, dict):
        return {key: _encodable(value.data[key]) for key in sorted(value.data)}
    if isinstance(value.data, tuple):
        return [_encodable(item) for item in value.data]
    return value.data


def _source_text(text: Value[Any]) -> Text:
    """Return a string with the path of the file that holds it, which a syntax error needs."""
    lines = text.data.lines if isinstance(text.data, LocatedText) else ()
    return Text(lines[0].path if lines else "", tf.to_text(text.data))


def _jsondecode(scope: Scope, text: Value[Any]) -> Value[Any]:
    tf.require_known(text)
    try:
        root = json_nodes.read(_source_text(text))
    except LimitExceeded as problem:
        raise over_limit(problem) from None
    except InputError:
        raise tf.EvaluationError(phrase("hcl.invalid-json")) from None
    return _decoded(root, text, scope)


def _yamldecode(scope: Scope, text: Value[Any]) -> Value[Any]:
    tf.require_known(text)
    if _ODD_NUMBER.search(tf.to_text(text.data)):
        raise tf.EvaluationError(phrase("hcl.ambiguous-number"))
    try:
        documents = yaml.read(_source_text(text))
    except LimitExceeded as problem:
        raise over_limit(problem) from None
    except InputError:
        raise tf.EvaluationError(phrase("hcl.invalid-yaml")) from None
    return _decoded(documents[0].root if documents else None, text, scope)


def _decoded(root: Node | None, text: Value[Any], scope: Scope) -> Value[Any]:
    """Convert a document to a value. It is counted first, because that copies each alias."""
    for _ in root.all() if root is not None else ():
        scope.world.budget.spend(_STEPS_PER_NODE)
    return document(root, text)


def over_limit(problem: LimitExceeded) -> BudgetExceeded:
    """Return the error for a text that Terraform accepts, so that `try` must not catch it."""
    if not problem.path:
        return BudgetExceeded(problem.reason)
    return BudgetExceeded(because(verbatim(problem.path), problem.reason))


# Filesystem functions.


def _unavailable(path: Value[Any]) -> Reason:
    return phrase("hcl.file-unavailable", path=str(path.data))


def _path_pattern(path: Value[Any]) -> str:
    """Return a path with `*` for each unknown part."""
    text = path.known_part
    return _VARIABLE_PART.sub("*", text) if isinstance(text, str) else "*"


def read_file(path: Value[Any], scope: Scope) -> Text:
    """Return a file's text; raise NotKnown if it is missing or outside the workspace."""
    if tf.find_unknown(path) is not None:
        scope.world.record_computed_path(_path_pattern(path))
    tf.require_known(path)
    text = scope.world.file(tf.to_text(path.data))
    if text is None:
        raise tf.NotKnown(tf.unknown_from(_unavailable(path), path))
    return text


def _file(scope: Scope, path: Value[Any]) -> Value[Any]:
    text = read_file(path, scope)
    try:
        lines = Lines(text)
    except LimitExceeded as problem:
        raise over_limit(problem) from None
    scope.world.budget.spend(len(lines.starts))
    origins = (lines.origin(*line.span()) for line in _LINE.finditer(text.content))
    return Value(LocatedText(text.content, tuple(origins)), (Origin(text.path),))


def _fileset(scope: Scope, directory: Value[Any], pattern: Value[Any]) -> Value[Any]:
    files = _matching_files(scope, directory, pattern)
    if not files.is_known:
        scope.world.record_computed_path(f"{_path_pattern(directory)}/{_path_pattern(pattern)}")
    return files


def _matching_files(scope: Scope, directory: Value[Any], pattern: Value[Any]) -> Value[Any]:
    unresolved = tf.find_unknown(directory, pattern)
    if unresolved is not None:
        return tf.unknown_from(unresolved.reason, unresolved, directory, pattern)
    start = tf.to_text(directory.data)
    patterns = alternatives(tf.to_text(pattern.data))
    # Terraform joins both arguments, so the directory can be a pattern too.
    if patterns is None or has_wildcard(start) or "{" in start:
        return tf.unknown_from(phrase("hcl.unsupported-fileset"), directory, pattern)
    files: set[str] = set()
    for wanted in patterns:
        wanted = posixpath.normpath(wanted.lstrip("/"))
        if posixpath.basename(wanted) == "**":
            wanted += "/*"
        matches = scope.world.files(start, wanted)
        if matches is None:
            return tf.unknown_from(_unavailable(directory), directory, pattern)
        files.update(matches)
    names = tf.Set(tf.known_from(name, directory) for name in sorted(files))
    return tf.known_from(names, directory, pattern)


_DATA = {
    "ceil": lambda number: math.ceil(tf.to_number(number)),
    "cidrsubnet": _subnet,
    "floor": lambda number: math.floor(tf.to_number(number)),
    "max": lambda *numbers: max(map(tf.to_number, numbers)),
    "min": lambda *numbers: min(map(tf.to_number, numbers)),
    "range": _range,
}
_KNOWN = {
    "compact": _compact,
    "concat": lambda *lists: [item for sequence in lists for item in tf.to_list(sequence.data)],
    "distinct": lambda of: tf.distinct(tf.to_list(of.data)),
    "flatten": _flatten,
    "keys": lambda of: sorted(tf.to_map(of.data)),
    "length": _length,
    "merge": _merge,
    "one": _one,
    "sort": _sort,
    "values": lambda of: [item for _, item in sorted(tf.to_map(of.data).items())],
}
_ANY = {
    "base64encode": _base64encode,
    "base64gzip": _base64gzip,
    "coalesce": _coalesce,
    "coalescelist": _coalesce,
    "contains": _contains,
    "element": _element,
    "list": lambda scope, *items: [*items],  # as lists and maps were written before 0.12
    "lookup": _lookup,
    "map": lambda scope, *pairs: {
        tf.to_text(key.known_part): value
        for key, value in zip(pairs[::2], pairs[1::2], strict=True)
    },
    "nonsensitive": _nonsensitive,
    "sensitive": _sensitive,
    "slice": _slice,
    "tobool": _converted(BOOL),
    "tolist": _converted(Type("list", ANYTHING)),
    "tomap": _converted(Type("map", ANYTHING)),
    "tonumber": _converted(NUMBER),
    "toset": _converted(Type("set", ANYTHING)),
    "tostring": _converted(STRING),
    "file": _file,
    "filebase64": lambda scope, path: _base64encode(scope, _file(scope, path)),
    "fileset": _fileset,
    "format": _format,
    "join": _join,
    "jsondecode": _jsondecode,
    "jsonencode": _jsonencode,
    "replace": _replace,
    "trimspace": _trimspace,
    "yamldecode": _yamldecode,
    "yamlencode": _jsonencode,
}
_TEXTS = {
    "basename": lambda path: posixpath.basename(path.rstrip("/")) or ("/" if path else "."),
    "dirname": lambda path: posixpath.normpath(directory_of(path)),
    "lower": lambda text: "".join(_single_letter(letter.lower(), letter) for letter in text),
    "regex": _regex,
    "regexall": _regexall,
    "split": lambda separator, text: text.split(separator) if separator else [*text],
    "startswith": str.startswith,
    "trimprefix": str.removeprefix,
    "trimsuffix": str.removesuffix,
    "upper": lambda text: "".join(_single_letter(letter.upper(), letter) for letter in text),
}
_BY_KIND: dict[ArgumentKind, dict[str, Any]] = {
    "texts": _TEXTS,
    "data": _DATA,
    "known": _KNOWN,
    "any": _ANY,
}
LIBRARY = {
    name: Function(kind, implementation)
    for kind, table in _BY_KIND.items()
    for name, implementation in table.items()
}
"""The functions, by name."""
