"""Placeholders of template languages, and their masking so that the text can be parsed.

They are recognised, never evaluated. A value that holds one is unknown.

Control tags and comments are blanked. Output tags (`{{ name }}`) are mapped to Unicode private-use
characters, which YAML treats as letters, and the parser restores them.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator
from typing import NamedTuple

from kafkalint.core.missing_inputs import InputKind, MissingInput
from kafkalint.core.phrases import NO_REASON, Argument, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import unrendered
from kafkalint.core.values import Value, unknown
from kafkalint.syntax.text import Text, check_size

MORE_ENTRIES = "__MORE_ENTRIES__"
"""A key or list item that stands for entries of a template that could not be rendered."""
RELEASE_NAME = "release-name"
"""The name of a Helm release that nothing names, as in the output of `helm template`."""
FROM_RELEASE = "${unresolved.release}"
"""A value that is computed from the unknown name, namespace or state of a Helm release."""
REASON = "REASON"
"""Stands for the user's reason in the declarations and suppressions that kafkalint suggests."""

_HINT = regex(r"[{$<%@#\uff1c\u3008]|__")
HIDDEN_COMMAND = "$(...)"
"""The placeholder for a command substitution whose arguments may be secret."""

_DELIMITERS = (
    ("${{", "}}"),  # GitHub, Azure pipelines
    ("{{", "}}"),  # Jinja, Go and Helm, Mustache
    ("{%", "%}"),  # Jinja
    ("{#", "#}"),
    ("${", "}"),  # shells, Compose, Maven, Terraform, Spring
    ("$(", ")"),  # Kubernetes, shells
    ("#{", "}"),  # Ruby, token replacement
    ("<%", "%>"),  # ERB
    ("<#", ">"),  # FreeMarker
    ("</#", ">"),
)
# Unlike \w, this includes the combining marks of scripts such as Devanagari and Thai.
_NON_ASCII = r"[^\x00-\x7f\ue000-\uf8ff]"
_OPENING = "<\uff1c\u3008"  # with the full-width and CJK angle brackets
_CLOSING = ">\uff1e\u3009"
_BLANK = (
    rf"[{_OPENING}][0-9]{{0,3}}(?:[A-Za-z]|{_NON_ASCII})"
    rf"(?:[A-Za-z0-9_ ./()-]|{_NON_ASCII}){{0,63}}?[{_CLOSING}]"
)
"""The pattern of a blank for a person to fill in, in any writing system: `<host>`, `<1번 서버>`."""
_WORDS = regex(
    r"""
      (?<![\w$])\$[A-Z_][A-Z0-9_]{1,63}      # $BROKER_ID, for envsubst
    | (?<![A-Za-z0-9])\$\$[A-Z][A-Z0-9_.-]{1,63}\$\$  # $$BROKER_ID$$, but not PA$$WORD$$
    | %(?![0-9A-F]{2}%)[A-Z][A-Z0-9_]{1,63}% # %BROKER_ID%, but not %AB%CD, an encoded URL
    | @[A-Za-z_][A-Za-z0-9_.-]{0,63}@        # @broker.id@
    | (?<!\w)__[A-Z][A-Z0-9_]{0,63}__(?!\w)  # __BROKER_ID__
    | \#init\#                               # filled in by an init container
    | (?<![?A-Za-z0-9_])                     # <your-host>, but not (?<name>…)
    """
    + _BLANK,
    re.VERBOSE,
)
_LONGEST_WORD = 70  # an upper bound on the length of a match of _WORDS
_VARIABLES = {
    InputKind.SHELL_VARIABLE: regex(r"\$\{([A-Za-z_]\w{0,99})\}"),
    # Facts, host names and loop items differ by host, so that no single value can replace them.
    InputKind.JINJA_VARIABLE: regex(
        r"\{\{-? {0,9}(?!ansible_|inventory_|item\b)([A-Za-z_]\w{0,99}) {0,9}(?:\||-?\}\})"
    ),
}
_BRACED = regex(r"\{[^{}]*\}|<%(?:(?!<%|%>).)*+%>|\$\([^()]*\)")
"""A tag within which commas and colons separate nothing."""
_COMMA = regex(rf"{_BRACED.pattern}|(,)")

_PRIVATE = 0xE000
_MASK = {code: chr(_PRIVATE + code) for code in range(0x20, 0x7F)}
_UNMASK = {_PRIVATE + code: chr(code) for code in range(0x20, 0x7F)}

MAX_TAG_CHARACTERS = 1_000_000

_CLOSERS = {"{{": "}}", "{%": "%}", "{#": "#}", "<%": "%>", "<#": ">", "</#": ">", "${": "}"}
_OPENER = regex(r"\{\{|\{%|\{#|<%|</?#(?=[a-z])|\$\{")
_WORD = regex(r"%[A-Z][A-Z0-9_]{0,63}%|@[A-Za-z_][A-Za-z0-9_.-]{0,63}@")
_COMMENT = regex(r"\{#|\{\{-?\s*/\*|<%#|<#--")
_OUTPUT = regex(
    r"\$\{|<%[-=]?=|[%@]\w"
    r"|\{\{(?!-?\s*(?:if|else|end|range|with|define|block|break|continue)\b|-?\s*\$\w+\s*:?=)"
)
_BEGINS = regex(
    r"(?:\{%[-+]?|\{\{[-#]?|<%-?|<#)\s*(?:if|unless|each|for|foreach|range|with|list)\b"
)
_ENDS = regex(
    r"\{%[-+]?\s*end(?:if|for|unless)\b|\{\{-?\s*end\b|<%-?\s*(?:end|\})|</#(?:if|list)"
    r"|\{\{/(?:if|unless|each|with)\b"
)
_NON_SPACE = regex(r"\S")
_LINE = regex(r"^[^\S\n]*(\S(?:.*\S)?)", re.MULTILINE)


def placeholder(text: str) -> str | None:
    """Return the first template placeholder in the text, or None.

    References to Kafka's config providers count, since only a running broker resolves them.
    """
    if _HINT.search(text) is None:
        return None
    start = end = len(text)
    for opener, closer in _DELIMITERS:
        first = text.find(opener, 0, start + len(opener))
        if 0 <= first < start:
            last = text.find(closer, first + len(opener))
            if last >= 0:
                start = first
                end = last + len(closer)
    if (word := _WORDS.search(text, 0, start + _LONGEST_WORD)) and word.start() <= start:
        return word[0]
    return text[start:end] or None


def variables_in(text: str) -> list[MissingInput]:
    """Return the placeholders of a text that are plain variables."""
    return [
        MissingInput(kind, name)
        for kind, pattern in _VARIABLES.items()
        for name in pattern.findall(text)
    ]


def no_value(text: str, subject: Argument = "") -> Reason:
    """Return the reason why a text with placeholders is unknown; `subject` replaces the text."""
    return unrendered(phrase("unknown.no-value", name=subject or text), variables_in(text))


def placeholder_reason(text: str) -> Reason:
    """Return why a text is unknown, or no reason if it has no placeholder."""
    unresolved = placeholder(text)
    return no_value(unresolved) if unresolved else NO_REASON


def blank_to_fill_in(text: str) -> str | None:
    """Return the first placeholder if it is meant for a person, like `<group>`, not for a tool."""
    first = placeholder(text) or ""
    return first if first and first[0] in _OPENING and first[1].isalnum() else None


def is_filled_in(reason: str) -> bool:
    """Return whether a user's reason has any words besides a placeholder."""
    words = reason.replace(placeholder(reason) or "", "").replace(REASON, "")
    return any(map(str.isalnum, words))


def may_be_same_name(one: str, other: str) -> bool:
    """Return whether two names are equal for some name of an unnamed Helm release."""
    if (RELEASE_NAME in one) is (RELEASE_NAME in other):
        return one == other
    pattern, name = (one, other) if RELEASE_NAME in one else (other, one)
    before, _, after = pattern.partition(RELEASE_NAME)
    # By convention, a chart omits its own name if the release name contains it.
    return name.startswith(before) and all(word in name for word in after.split("-"))


def may_stand_for(text: str, name: str) -> bool:
    """Return whether a text has placeholders that may make it equal to `name`, ignoring case."""
    gap = placeholder(text)
    if gap is None:
        return False
    before, _, after = text.partition(gap)
    suffix = "" if placeholder(after) else after
    return name.lower().startswith(before.lower()) and name.lower().endswith(suffix.lower())


def is_placeholder(text: str) -> bool:
    """Return whether a text is nothing but a placeholder, which may stand for a whole list."""
    return placeholder(text) == text.strip()


def mentions(value: Value[str], *words: str) -> Value[bool]:
    """Return whether a text contains one of the words; unknown if a placeholder may supply one.

    A placeholder in the address of a listener stands only for a host or a port.
    """
    if not value.is_known:
        return value.propagate()
    written = _BRACED.sub("{}", value.data)
    if any(word in written for word in words):
        return value.with_data(True)
    names = ",".join(entry.partition("://")[0] for entry in split_list(value.data))
    return literal(value.with_data(names)).map(lambda _: False)


def may_set_option(options: Value[str], name: str) -> bool:
    """Return whether a command line has the option, or a placeholder in place of an option."""
    if not options.is_known:
        return options.is_unknown
    words = _BRACED.sub("{_}", options.data).split()
    return name in options.data or any(map(is_placeholder, words))


def typed[T](value: Value[str], parse: Callable[[str], T | None], type_name: Reason) -> Value[T]:
    """Convert a value with `parse`; unknown if it has a placeholder or is not a valid `what`."""
    if not value.is_known:
        return value.propagate()
    unresolved = placeholder(value.data)
    if unresolved is not None:
        return unknown(no_value(unresolved), *value.origins)
    data = parse(value.data)
    if data is None:
        return unknown(
            phrase("value.invalid", value=repr(value.data), kind=type_name), *value.origins
        )
    return Value(data, value.origins, value.provenance, value.reason)


def literal(value: Value[str]) -> Value[str]:
    """Return the value, or an unknown value if it contains a placeholder."""
    return typed(value, str, phrase("value.text"))


def split_list(text: str) -> list[str]:
    """Split text at commas outside template tags."""
    commas = [match.start() for match in _COMMA.finditer(text) if match[1]]
    starts = [0, *(comma + 1 for comma in commas)]
    return [text[a:b] for a, b in zip(starts, [*commas, len(text)], strict=True)]


def partition(text: str, separator: str) -> tuple[str, str, str]:
    """Partition text at the first separator outside template tags."""
    offset = _BRACED.sub(lambda match: "\0" * len(match[0]), text).find(separator)
    if offset < 0:
        return text, "", ""
    return text[:offset], separator, text[offset + len(separator) :]


def mask(text: str) -> str:
    """Map printable ASCII characters to private-use characters."""
    return text.translate(_MASK)


def unmask(text: str) -> str:
    """Restore the characters that `mask` replaced."""
    return text.translate(_UNMASK)


class Tag(NamedTuple):
    """A template tag with its offsets and source text."""

    start: int
    end: int
    source: str

    @property
    def is_output(self) -> bool:
        """Whether the tag produces output instead of controlling flow."""
        return _OUTPUT.match(self.source) is not None


def mask_tags(text: Text) -> Text:
    """Blank or mask all template tags, preserving positions.

    Both branches of a condition remain (see `conditional_lines`). Raises LimitExceeded for more
    than MAX_CHARACTERS.
    """
    content = text.content
    check_size(text, MAX_TAG_CHARACTERS)
    tags = _tags(content)
    lines = _Lines(content, tags)

    def written(tag: Tag) -> str:
        return _NON_SPACE.sub(" ", tag.source) if lines.should_blank(tag) else mask(tag.source)

    return text._replace(content=_replace_tags(written, content, tags), masked=True)


def conditional_lines(text: Text) -> frozenset[int]:
    """Return the lines of the file that a condition or a loop may leave out or repeat.

    A condition around everything decides whether the file exists, not what it says: it
    does not count.
    """
    tags = _tags(text.content)
    bare = _blank_tags(text.content, tags)
    everything = len(bare) - len(bare.lstrip()), len(bare.rstrip())
    breaks = [match.start() for match in re.finditer("\n", text.content)]
    lines: set[int] = set()
    begun: list[int] = []
    for tag in tags:
        if _BEGINS.match(tag.source):
            begun.append(tag.start)
        elif begun and _ENDS.match(tag.source):
            start = begun.pop()
            outermost = not begun or (len(begun) == 1 and begun[0] < everything[0])
            if outermost and not (start < everything[0] and tag.end > everything[1]):
                first = bisect_right(breaks, start)
                last = bisect_right(breaks, tag.end - 1)
                lines.update(range(text.line + first, text.line + last + 1))
    return frozenset(lines)


def _replace_tags(write: Callable[[Tag], str], content: str, tags: list[Tag]) -> str:
    pieces: list[str] = []
    position = 0
    for tag in tags:
        pieces += content[position : tag.start], write(tag)
        position = tag.end
    return "".join((*pieces, content[position:]))


def _blank_tags(content: str, tags: list[Tag]) -> str:
    return _replace_tags(lambda tag: _NON_SPACE.sub(" ", tag.source), content, tags)


def closed_tags(content: str, opener: re.Pattern[str]) -> Iterator[Tag]:
    """Yield the tags that start with `opener`, skipping unclosed ones."""
    unclosed: set[str] = set()
    index = 0
    while match := opener.search(content, index):
        start, index = match.span()
        closer = _CLOSERS[match[0]]
        end = -1 if closer in unclosed else content.find(closer, index)
        if end < 0:  # nor will there be one further on
            unclosed.add(closer)
            continue
        index = end + len(closer)
        yield Tag(start, index, content[start:index])


def _tags(content: str) -> list[Tag]:
    words = [Tag(*match.span(), match[0]) for match in _WORD.finditer(content)]
    return _without_overlap(sorted([*closed_tags(content, _OPENER), *words]))


def _without_overlap(tags: list[Tag]) -> list[Tag]:
    kept: list[Tag] = []
    for tag in tags:
        if not kept or tag.start >= kept[-1].end:
            kept.append(tag)
    return kept


class _Lines:
    """The lines of a template, seen without their tags."""

    def __init__(self, content: str, tags: list[Tag]) -> None:
        self.bare = _blank_tags(content, tags)
        self.starts = [0, *(match.end() for match in re.finditer("\n", content))]
        self.written = [match.span(1) for match in _LINE.finditer(self.bare)]  # non-blank lines

    def should_blank(self, tag: Tag) -> bool:
        """Return whether to blank a tag instead of masking it.

        Blanked are comments, control tags that start a line, and tags alone on their lines unless
        they are a key's only value. A control tag after a value is kept, since the value depends on
        it.
        """
        first = bisect_right(self.starts, tag.start) - 1
        last = bisect_left(self.starts, tag.end, first)
        end = self.starts[last] if last < len(self.starts) else len(self.bare)
        following = bisect_left(self.written, (self.starts[first], 0))
        ink = self.written[following][0] if following < len(self.written) else end
        if _COMMENT.match(tag.source):
            return True
        if tag.is_output:
            return ink >= end and not self._is_only_value(tag)
        return ink >= end or ink > tag.start

    def _is_only_value(self, tag: Tag) -> bool:
        """Return whether the tag is the only content indented below a key."""
        index = bisect_right(self.written, (tag.start, 0)) - 1
        if index < 0:
            return False
        start, end = self.written[index]
        key_indent = start - self._line_start(start)
        if self.bare[end - 1] != ":" or tag.start - self._line_start(tag.start) <= key_indent:
            return False
        if index + 1 == len(self.written):
            return True
        following = self.written[index + 1][0]
        return following - self._line_start(following) <= key_indent

    def _line_start(self, index: int) -> int:
        return self.starts[bisect_right(self.starts, index) - 1]


def placeholder_for(name: str) -> str:
    """Return the placeholder `${name}` for a withheld or unknown value."""
    return f"${{{name}}}"
