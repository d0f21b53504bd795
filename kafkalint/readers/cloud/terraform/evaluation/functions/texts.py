"""Terraform's string, regular expression, encoding and file functions.

Multi-line results keep the origins of their lines where possible.
"""

from __future__ import annotations

import base64
import json
import posixpath
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Any

from kafkalint.core.bounded_patterns import PatternError, compile_bounded
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.readers.cloud.assembled_text import Encoded, LocatedText
from kafkalint.readers.cloud.embedded_documents import document
from kafkalint.readers.cloud.resource import Reference, plain
from kafkalint.readers.cloud.terraform.evaluation import templates
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.syntax import hcl, yaml
from kafkalint.syntax import json as json_nodes
from kafkalint.syntax.text import Lines, Text

_UNAVAILABLE = "does not exist or is outside the checked folder"
_GROUP = regex(r"\$(?:(\w+)|\{(\w+)\}|(\$))")
_LINE = regex(r"^[^\r\n]*", re.MULTILINE)
_VERB = regex(r"%(?:%|([-+# 0]*)(?:\[(\d{1,3})\])?(\d{0,4})((?:\.\d{0,4})?)([a-zA-Z]))")
_ODD_NUMBER = regex(r"(?:^|[\s\[{,])[-+]?(?:0\d+|\d+_[\d_]*)(?=[\s,}\]]|\Z)")


def _join(scope: Scope, separator: Value[Any], *lists: Value[Any]) -> Value[Any]:
    tf.require_known(separator, *lists)
    between = Value(tf.to_text(separator.data)), ""
    parts: list[templates.TextPart] = []
    for item in (item for sequence in lists for item in tf.to_list(sequence.data)):
        parts += [between, templates.part(item)] if parts else [templates.part(item)]
    return templates.text_of(parts, scope)


def _format(scope: Scope, template: Value[Any], *values: Value[Any]) -> Value[Any]:
    """Evaluate `format`, mapping Go's fmt verbs to Python's."""
    tf.require_known(template)
    text = tf.to_text(template.data)

    def parts() -> Iterator[templates.TextPart]:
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
            yield templates.part(value)
        if used < len(values) and "[" not in text:
            raise tf.EvaluationError("format has more values than verbs")
        yield Value(text[begin:]), ""

    return templates.text_of(parts(), scope)


def _format_verb(how: str, verb: str, value: Value[Any]) -> str:
    if verb in "dxXofeE":
        number = tf.to_number(value.data)
        return f"{how}{verb}" % (number if verb in "feE" else int(number))
    if verb == "v" and (value.data is None or isinstance(value.data, (tuple, dict))):
        return json.dumps(plain(value), separators=(",", ":"), ensure_ascii=False, sort_keys=True)
    text = f"{int(tf.to_number(value.data)):b}" if verb == "b" else tf.to_text(value.data)
    return f"{how}s" % (json.dumps(text, ensure_ascii=False) if verb == "q" else text)


def _trimspace(scope: Scope, text: Value[Any]) -> Value[Any]:
    if not isinstance(text.data, str):
        tf.require_known(text)
    before = tf.to_text(text.data)
    if not isinstance(before, LocatedText):
        return text.with_data(before.strip())
    blank = before[: len(before) - len(before.lstrip())]
    return text.with_data(LocatedText(before.strip(), before.lines[blank.count("\n") :]))


# Regular expressions: Go's, as far as Python's mean the same.


def _compiled(pattern: str, text: str) -> re.Pattern[str]:
    """Compile a pattern; raise NotKnown if it may be slow or behave differently from Go."""
    try:
        admitted = compile_bounded(pattern)
    except PatternError:
        admitted = None
    if admitted is None or len(text) > admitted.longest:
        raise tf.NotKnown(tf.unknown_from("an unsupported regular expression"))
    return admitted.regex


def _matched(match: re.Match[str]) -> Any:
    """Return the named groups of a match, or else its groups, or else its text."""
    return match.groupdict() or [*match.groups()] or match[0]


def _regex(pattern: str, text: str) -> Any:
    match = _compiled(pattern, text).search(text)
    if match is None:
        raise tf.EvaluationError("the pattern is not found in the text")
    return _matched(match)


def _single_letter(changed: str, letter: str) -> str:
    """Return the case-mapped letter unless it became several, which Terraform never does."""
    return changed if len(changed) == 1 else letter


def _regexall(pattern: str, text: str) -> list[Any]:
    matches = [*_compiled(pattern, text).finditer(text)]
    if any(match.start() == match.end() for match in matches):
        raise tf.EvaluationError("Terraform counts empty matches otherwise")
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


def jsonencode(scope: Scope, value: Value[Any]) -> Value[Any]:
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
    return tf.unknown_from(undecided.reason, undecided, value, data=None if hides else encoded)


def _encodable(value: Value[Any]) -> Any:
    if isinstance(value.data, Reference):
        return f"${{{value.data}}}"
    if not value.is_known:
        return value.data if isinstance(value.data, str) else templates.placeholder_of(value)
    if isinstance(value.data, dict):
        return {key: _encodable(value.data[key]) for key in sorted(value.data)}
    if isinstance(value.data, tuple):
        return [_encodable(item) for item in value.data]
    return value.data


def _jsondecode(text: Value[Any]) -> Value[Any]:
    try:
        return document(json_nodes.read(Text("", tf.to_text(text.data))), text)
    except InputError:
        raise tf.EvaluationError("the text is not valid JSON") from None


def _yamldecode(text: Value[Any]) -> Value[Any]:
    if _ODD_NUMBER.search(tf.to_text(text.data)):
        raise tf.EvaluationError("the text has a number that Terraform may read otherwise")
    try:
        documents = yaml.read(Text("", tf.to_text(text.data)))
    except InputError:
        raise tf.EvaluationError("the text is not valid YAML") from None
    return document(documents[0].root if documents else None, text)


# Filesystem functions.


def _read(path: Value[Any], scope: Scope) -> Text:
    """Return a file's text; raise NotKnown if it is missing or outside the workspace."""
    tf.require_known(path)
    text = scope.world.file(tf.to_text(path.data))
    if text is None:
        raise tf.NotKnown(tf.unknown_from(f"{path.data} {_UNAVAILABLE}", path))
    return text


def _file(scope: Scope, path: Value[Any]) -> Value[Any]:
    text = _read(path, scope)
    lines = Lines(text)
    places = (lines.origin(*line.span()) for line in _LINE.finditer(text.content))
    return Value(LocatedText(text.content, tuple(places)), (Origin(text.path),))


def _templatefile(scope: Scope, path: Value[Any], variables: Value[Any]) -> Value[Any]:
    from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate

    text = _read(path, scope)
    tf.require_known(variables)
    try:
        template = hcl.read_template(text)
    except InputError as problem:
        raise tf.EvaluationError(f"{problem.path}:{problem.line}: {problem.message}") from None
    return evaluate(template, Scope(scope.world, tf.to_map(variables.data)))


def _fileset(scope: Scope, folder: Value[Any], pattern: Value[Any]) -> Value[Any]:
    tf.require_known(folder, pattern)
    wanted = tf.to_text(pattern.data).removeprefix("**/")  # of files directly in the folder
    files = scope.world.files(tf.to_text(folder.data))
    if files is None or "{" in wanted:
        return tf.unknown_from(f"{folder.data} {_UNAVAILABLE}", folder, pattern)
    matching = sorted(name for name in files if fnmatchcase(name, wanted))
    return tf.known_from(tf.Set(tf.known_from(name, folder) for name in matching), folder, pattern)


TEXTS = {
    "base64encode": lambda text: base64.b64encode(text.encode()).decode(),
    "basename": lambda path: posixpath.basename(path.rstrip("/")) or ("/" if path else "."),
    "dirname": lambda path: posixpath.normpath(posixpath.dirname(path) or "."),
    "lower": lambda text: "".join(_single_letter(letter.lower(), letter) for letter in text),
    "regex": _regex,
    "regexall": _regexall,
    "split": lambda separator, text: text.split(separator) if separator else [*text],
    "startswith": str.startswith,
    "upper": lambda text: "".join(_single_letter(letter.upper(), letter) for letter in text),
}
KNOWN = {"jsondecode": _jsondecode, "yamldecode": _yamldecode}
ANY = {
    "file": _file,
    "fileset": _fileset,
    "format": _format,
    "join": _join,
    "jsonencode": jsonencode,
    "replace": _replace,
    "templatefile": _templatefile,
    "trimspace": _trimspace,
    "yamlencode": jsonencode,
}
