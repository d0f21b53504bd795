"""The modules `lineinfile` and `replace`, as ansible-core 2.19 defines them."""

import re
from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, replace

from kafkalint.core.bounded_patterns import MAX_TEXT, PatternError, compile_bounded
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts.files import File, FileStep, Line, UnknownEdit, edited
from kafkalint.interpreters.scripts.settings import unknown_line

_PLACEHOLDER = regex(r"\{\{|\$\(")
_KEY = regex(r"\s*([\w.-]*)")
_ANY_REST = regex(r"(?<!\\)\.\*\$?\Z")
_CLASS_ESCAPE = regex(r"\\\w")
_WORD = regex(r"\w[\w.-]+\w(?![?*])")
_ANCHORED = regex(r"\^(?!\(?\.)[^|]*")
_WITHIN_LINE = regex(
    r"\[\^(?:\\r)?\\[ns]\]|\A[\^(]*+(?:#[?*]?|\\s[*?])*+|(?:\\s[*?])?=(?:\\s[*?])?"
)
"""A set without the line break, and the optional space before a key and around its `=`."""
_BEYOND_LINE = regex(r"\\[nrsxuADWZ\d]|\[\^|\(\?[^:]|\n")
"""The elements of a pattern that can match a line break, or depend on other lines."""
_MATCHING_STEPS_PER_STEP = 2_000


@dataclass(frozen=True)
class LineInFile:
    """One run of `lineinfile`.

    Attributes:
        lines: The rendered `line`, which may have line breaks. Empty for `state: absent`.
        pattern: The regular expression of `regexp` or `search_string`, or "".
        literal: The text of `line`, which selects a line if the pattern does not.
        has_position: Whether `insertafter` or `insertbefore` places a new line.
    """

    lines: tuple[Line, ...]
    pattern: str
    literal: str
    budget: Budget
    has_position: bool = False
    backrefs: bool = False
    firstmatch: bool = False

    def applied(self, file: File, step: FileStep) -> File:
        """Return a file after the task, with the lines in doubt that it may or may not change.

        Raises:
            UnknownEdit: It may change any setting.
        """
        selected = self._selected(file)
        is_certain = step.is_certain and file.is_whole and None not in selected.values()
        if not self.lines and is_certain:
            kept = (line for index, line in enumerate(file.lines) if index not in selected)
            return replace(file, lines=tuple(kept))

        if not is_certain or not all(file.lines[index].is_certain for index in selected):
            return self._doubted(file, selected, step)
        if selected:
            return self._replaced(file, min(selected) if self.firstmatch else max(selected))
        if self.backrefs:
            return file
        # The position of a new line only matters if another line has its key.
        if self.has_position and _keys(self.lines) & _keys(file.lines):
            return self._doubted(file, selected, step)
        return self._appended(file, step)

    def _doubted(self, file: File, selected: Collection[int], step: FileStep) -> File:
        if self.backrefs and selected and not _keys(self.lines):
            raise UnknownEdit
        lines = [
            line.doubted(step.origin) if index in selected else line
            for index, line in enumerate(file.lines)
        ]
        return self._appended(replace(file, lines=tuple(lines)), replace(step, is_certain=False))

    def _selected(self, file: File) -> dict[int, bool | None]:
        """Return True for the index of each line that matches, and None if it may match."""
        texts = [line.text.removesuffix("\n") for line in file.lines]
        matches: dict[int, bool | None] = {}
        if self.pattern:
            results = enumerate(map(self.matches, texts))
            matches = {index: result for index, result in results if result is not False}
        if matches or self.backrefs or (self.pattern and not self.lines):
            return matches
        results = enumerate(map(self._equals, texts))
        return {index: result for index, result in results if result is not False}

    def _equals(self, text: str) -> bool | None:
        if text.rstrip("\r") == self.literal:
            return True
        may_be_equal = _key(text) == _key(self.literal) and _PLACEHOLDER.search(text + self.literal)
        # An equal line that is added again changes no setting.
        return None if may_be_equal and not self.lines else False

    def matches(self, text: str) -> bool | None:
        """Return whether the pattern matches a line, or None if it may."""
        placeholder = _PLACEHOLDER.search(text)
        with suppress(PatternError):
            match = self._search(text)
            if placeholder is None:
                return match is not None
            if match:
                return True if match.end() <= placeholder.start() else None
        return None if self._may_concern(text) else False

    def _search(self, text: str) -> re.Match[str] | None:
        """Search a line. Raises PatternError if that could take too long."""
        source = self.pattern if self.backrefs else _ANY_REST.sub("", self.pattern)
        pattern = compile_bounded(source)
        if len(text) > pattern.longest:
            raise PatternError(phrase("pattern.too-slow"))
        self.budget.spend(pattern.worst_case(len(text)) // _MATCHING_STEPS_PER_STEP)
        return pattern.regex.search(text)

    def _may_concern(self, text: str) -> bool:
        """Return whether a line that cannot be searched may match, by the pattern's words."""
        words = _WORD.findall(_CLASS_ESCAPE.sub(" ", self.pattern).replace("\\", "").lower())
        text = text.lstrip("# \t").lower()
        if _ANCHORED.fullmatch(self.pattern):
            return not words or text.startswith(tuple(words))
        names_key = "=" in self.pattern or any("." in word for word in words)
        return not words or not names_key or any(word in text for word in words)

    def _replaced(self, file: File, index: int) -> File:
        lines = self.lines
        if self.backrefs:
            match = self._search(file.lines[index].text.removesuffix("\n"))
            origin = lines[0].origin
            if match is None or len(self.literal) > MAX_TEXT:
                raise UnknownEdit
            try:
                lines = File.of_text(match.expand(self.literal) + "\n", origin).lines
            except re.error, IndexError:
                raise UnknownEdit from None
        return replace(file, lines=(*file.lines[:index], *lines, *file.lines[index + 1 :]))

    def _appended(self, file: File, step: FileStep) -> File:
        return terminated(file).followed_by(File(self.lines), step)


@dataclass(frozen=True)
class Replace:
    """One run of `replace`, which is evaluated if its pattern stays within a line.

    Attributes:
        has_section: Whether `after` or `before` limits it to a part of the file.
    """

    pattern: str
    replacement: str
    origin: Origin
    budget: Budget
    has_section: bool

    def applied(self, file: File, step: FileStep) -> File:
        """Return a file after the task. Raises UnknownEdit if it may change any setting."""
        if _BEYOND_LINE.search(_WITHIN_LINE.sub("", self.pattern)) or not file.is_whole:
            raise UnknownEdit
        is_certain = step.is_certain and not self.has_section
        result = edited(file, self._edit, replace(step, is_certain=is_certain))
        if not result.is_whole or unknown_line(result):
            raise UnknownEdit
        return result

    def _edit(self, line: Line) -> Iterable[Line]:
        text = line.text.removesuffix("\n")
        matches = LineInFile((), self.pattern, "", self.budget).matches(text)
        if matches is False:
            return [line]
        if "=\\s" in self.pattern and text.rstrip().endswith("="):
            raise UnknownEdit  # The match continues in the next line.
        result = self._substituted(text) + line.text.removeprefix(text)
        lines = File.of_text(result, self.origin).lines
        if matches and line.is_certain:
            return lines
        if matches is None and "=" in self.replacement and _key(self.replacement):
            lines = (*File.of_text(f"{self.replacement}\n", self.origin).lines, *lines)
        return [
            either.doubted(self.origin) for either in (*terminated(File((line,))).lines, *lines)
        ]

    def _substituted(self, text: str) -> str:
        try:
            # A final `.*` cannot fail within a line, so it does not backtrack.
            bounded = compile_bounded(_ANY_REST.sub("", self.pattern))
            if len(text) > bounded.longest:
                raise UnknownEdit
            self.budget.write(len(text) * len(self.replacement))
            return re.sub(self.pattern, self.replacement, text)
        except PatternError, re.error, IndexError:
            raise UnknownEdit from None


def terminated(file: File) -> File:
    """Return a file whose last line has a line break."""
    if not file.lines or file.lines[-1].text.endswith("\n"):
        return file
    *lines, last = file.lines
    return replace(file, lines=(*lines, replace(last, text=f"{last.text}\n")))


def _keys(lines: Iterable[Line]) -> set[str]:
    return {_key(line.text) for line in lines} - {""}


def _key(text: str) -> str:
    match = _KEY.match(text)
    return match[1] if match else ""
