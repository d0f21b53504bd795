"""Format-independent editing of key-value entries such as `KEY: "3"` and `key = 3`."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.fixes.editing.source_text import CandidateEdit, Replacement, SourceText

type Source = Callable[[str], SourceText | None]
"""A function that returns a file's text, or None if the file cannot be edited."""

_ENTRY = regex(r"""(["']?)([\w.\-]+)(["']?)(\s*[:=]\s*|[ \t]+)(.*)\Z""")
_NEEDS_QUOTES = regex(
    r"(?i)(?:true|false|yes|no|on|off|null|~|)\Z|.*(?:: | #|:\Z)|[\[\]{}&*!|>%@`'\"#,?]|-(?!\d)"
)
"""Plain scalars that YAML does not parse as strings or that Compose rejects in variables."""
LITERAL = regex(r"-?\d+(?:\.\d+)?|true|false")
_PARTS = regex(r"[\w.]+|\W")


class WrittenEntry(NamedTuple):
    """A parsed entry: `around` quotes all of it, `name_quote` its key, `quote` its value."""

    around: str
    name_quote: str
    name: str
    separator: str
    quote: str
    value: str

    def like(self, name: str, value: str, width: int = 0) -> Iterator[str]:
        """Yield renderings of another entry in the same style, most likely first.

        `width` is the column of the separator if separators are aligned.
        """
        head = f"{self.around}{self.name_quote}{name}{self.name_quote}"
        separator = self.separator
        if separator.lstrip() != separator and "=" in separator:
            separator = " " * max(1, width - len(head)) + separator.lstrip()
        quotes_are_optional = "=" in self.separator or not needs_quotes(self.value)
        has_style = self.around or (self.quote and quotes_are_optional)
        quotes = [self.quote] if has_style else self._quotes(value)
        for quote in quotes:
            yield f"{head}{separator}{quote}{value}{quote}{self.around}"

    def lacks_quotes(self, wanted: str) -> bool:
        """Return whether it has the wanted number in plain YAML, which Helm may reformat.

        Helm parses plain numbers as floats, and prints an exponent from one million on.
        """
        is_plain = ":" in self.separator and not self.quote and not self.around
        is_large = wanted.isdecimal() and len(wanted) >= len("1000000")
        return is_plain and is_large and self.value == wanted

    def _quotes(self, value: str) -> list[str]:
        """Return the quote characters to try for a new value; "" means unquoted."""
        quote = self.quote or '"'
        if self.name_quote == '"' and ":" in self.separator:  # as JSON has it
            return [""] if LITERAL.fullmatch(value) else [quote]
        is_boolean = value in ("true", "false") and not self.name.isupper()
        is_text = ":" in self.separator and needs_quotes(value) and not is_boolean
        return [quote] if is_text else ["", quote]


def needs_quotes(value: str) -> bool:
    """Return whether YAML needs quotes to parse `value` as this string."""
    return _NEEDS_QUOTES.match(value) is not None


class TextRange(NamedTuple):
    """The character range from `start` up to `end` of a file."""

    text: SourceText
    start: int
    end: int

    @property
    def content(self) -> str:
        """The text in this range."""
        return self.text.content[self.start : self.end]

    @property
    def line(self) -> int:
        """The number of its first line, from 0."""
        return self.text.line_of(self.start)

    @property
    def before(self) -> str:
        """The text between the start of the line and this range."""
        return self.text.content[self.text.start_of(self.line) : self.start]

    def replacement(self, new: str, start: int = 0, length: int | None = None) -> Replacement:
        """Return a replacement of this range, or of `length` characters at offset `start`."""
        end = self.end if length is None else self.start + start + length
        return Replacement(self.text.path, self.start + start, end, new)

    @property
    def entry(self) -> WrittenEntry | None:
        """The single-line key-value entry in this range, or None."""
        match = None if "\n" in self.content else _ENTRY.match(self.content)
        if match is None:
            return None
        opening, name, closing, separator, value = match.groups()
        around = opening if opening and not closing else ""
        if around:
            if not value.endswith(around):
                return None
            opening = ""
            value = value[:-1]
        quote = value[0] if len(value) > 1 and value[0] in "\"'" and value[-1] == value[0] else ""
        value = value[1:-1] if quote else value
        return WrittenEntry(around, opening, name, separator, quote, value)

    def with_value(self, old: str, new: str) -> Iterator[CandidateEdit]:
        """Yield edits that change the value from `old` to `new`, most likely first.

        If the source contains a variable, only the differing parts are replaced, which preserves
        `${HOST}`.
        """
        content = self.content
        for parts in ([(old, new)], _changed_parts(old, new)):
            if parts and all(old_part and old_part in content for old_part, _ in parts):
                yield tuple(
                    self.replacement(new_part, content.rfind(old_part), len(old_part))
                    for old_part, new_part in parts
                )

    def with_entry(self, name: str, value: str) -> Iterator[CandidateEdit]:
        """Yield edits that add an entry after this one, in the same style."""
        entry = self.entry
        text = self.text
        number = self.line
        before = self.before
        if entry is None:
            return
        if entry.name == "value":
            yield from self._add_env_item(name, value)
            return
        rest = text.line(number)[len(before) + self.end - self.start :]
        is_alone = not before.strip(" \t-")
        for new_entry in entry.like(name, value, self._aligned_column() - len(before)):
            if is_alone:
                comma = "," if rest.lstrip().startswith(",") else ""
                yield (text.inserted(number + 1, [f"{before}{new_entry}{comma}"]),)
            if not is_alone or text.line(number - 1).rstrip().endswith(("{", ",")):
                between = f",{text.line_break()}{before}" if is_alone else ", "
                yield (Replacement(text.path, self.end, self.end, f"{between}{new_entry}"),)

    def _add_env_item(self, name: str, value: str) -> Iterator[CandidateEdit]:
        """Yield an edit that adds a Kubernetes `name:`/`value:` list item."""
        text = self.text
        number = self.line
        dash, _, rest = text.line(number).partition("- ")
        if rest.startswith("{"):
            line = f'{dash}- {{name: {name}, value: "{value}"}}'
            yield (text.inserted(number + 1, [line]),)
            return
        dash, _, rest = text.line(max(0, number - 1)).partition("- ")
        if rest.startswith("name:"):
            lines = [f"{dash}- name: {name}", f'{dash}  value: "{value}"']
            yield (text.inserted(number + 1, lines),)

    def _aligned_column(self) -> int:
        """Return the zero-based column of "=" if an adjacent line aligns with it, else 0."""
        column = self.text.line(self.line).find("=")
        beside = [number for number in (self.line - 1, self.line + 1) if number >= 0]
        is_shared = column in {self.text.line(number).find("=") for number in beside}
        return column if column > 0 and is_shared else 0


def text_ranges(origins: Iterable[Origin], source: Source) -> Iterator[TextRange]:
    """Yield the character ranges of the origins that are in editable files."""
    for origin in origins:
        text = source(origin.path)
        if text is not None and origin.span is not None:
            yield TextRange(text, *text.offsets(origin.span))


def _changed_parts(old: str, new: str) -> list[tuple[str, str]]:
    """Return the differing (old, new) substrings for each comma-separated element."""
    before = old.split(",")
    after = new.split(",")
    if len(before) != len(after):
        before = [old]
        after = [new]
    pairs = zip(before, after, strict=True)
    return [_trimmed(old_part, new_part) for old_part, new_part in pairs if old_part != new_part]


def _trimmed(old: str, new: str) -> tuple[str, str]:
    """Strip the common leading and trailing words, keeping at least one word of `old`."""
    before = _PARTS.findall(old)
    after = _PARTS.findall(new)
    while len(before) > 1 and after and before[0] == after[0]:
        before = before[1:]
        after = after[1:]
    while len(before) > 1 and after and before[-1] == after[-1]:
        before = before[:-1]
        after = after[:-1]
    return "".join(before), "".join(after)
