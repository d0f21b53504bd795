"""Dockerfile parser for a stage's base image, environment, volumes and copied files.

dockerfile-parse is not used because it reports no columns, treats heredoc lines as instructions and
needs a writable file.
"""

import json
import posixpath
import re
from collections import ChainMap
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.properties import Property, check_entries
from kafkalint.syntax.text import Lines, Text, check_size, limit_error

# Our limits on the memory and time that an untrusted file can use.
MAX_CHARACTERS = 1_000_000
MAX_EXPANSION = 4_000_000  # characters that all variables of a file may become
MAX_STAGES = 200

_FILLER = "\0"
"""Replaces comments and line continuations so that offsets are preserved."""
_BLANK = f" \t\r{_FILLER}"
_FILLED = regex(
    r"^[ \t]*#[^\n]*|(?<!\\)\\[ \t]*(?:\r?\n(?:[ \t]*(?:#[^\n]*)?\n|[ \t]*\r\n)*|\Z)", re.MULTILINE
)
_INSTRUCTION = regex(r"^[ \t\0]*([A-Za-z]+)(?![^\s\0])([^\n]*)", re.MULTILINE)
_HEREDOC = regex(r"(?<!<)<<(-?)(['\"]?)([A-Za-z_]\w*)\2")
_WORD = regex(r"""(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\])+|\S""", re.DOTALL)
_VARIABLE = (
    r"\$(?:(?P<name>\w+)|\{(?P<braced>\w+)(?:(?P<colon>:?)(?P<sign>[-+])"
    r"(?P<other>(?:[^{}]|\$\{[^{}]*\})*))?\})"
)
_PART = regex(
    r"""'(?P<literal>[^']*)'|"(?P<quoted>(?:\\.|[^"\\])*)"|\\(?P<escaped>.)|""" + _VARIABLE,
    re.DOTALL,
)
_QUOTED_PART = regex(r"\\(?P<escaped>[\"$\\])|" + _VARIABLE)
_PATTERN = regex(r"[*?\[]")


class Copy(NamedTuple):
    """A file or directory that COPY or ADD takes from the build context.

    `source` is as written and `target` is a path in the image. A source that could be a file or a
    directory is listed once per interpretation.
    """

    source: str
    target: str


@dataclass
class Dockerfile:
    """A build stage, including what it inherits from earlier stages.

    Attributes:
        base: The ultimate base image, with ARG defaults substituted.
        environment: ENV entries in order; the last wins. Unset variables stay as `${NAME}`.
        has_own_directory: Whether a WORKDIR is absolute. Otherwise `directory` assumes that the
            base image has none.
        variables: ENV variables, falling back to ARG variables.
    """

    base: Property
    line: int  # of its FROM
    environment: list[Property] = field(default_factory=list)
    volumes: list[str] = field(default_factory=list)
    copies: list[Copy] = field(default_factory=list)
    entrypoint: Property | None = None
    command: Property | None = None
    directory: str = "/"
    has_own_directory: bool = False
    variables: ChainMap[str, str] = field(default_factory=lambda: ChainMap({}, {}))

    def inside(self, path: str) -> str:
        """Resolve a path against WORKDIR, unless it starts with a variable."""
        if path.startswith("$"):
            return path
        return posixpath.normpath(posixpath.join(self.directory, path))


def read(text: Text, target: str = "", arguments: Mapping[str, str] | None = None) -> Dockerfile:
    """Parse a Dockerfile and return the stage `target`, by default the last.

    `arguments` are the build arguments. Raises SyntaxProblem if the stage does not exist, and
    LimitExceeded for oversized input.
    """
    check_size(text, MAX_CHARACTERS)
    reader = _Reader(text, arguments or {})
    stage = reader.stages.get(target.lower()) if target else reader.last
    if stage is None:
        raise SyntaxProblem(
            phrase("syntax.dockerfile-without-stage", target=repr(target))
            if target
            else phrase("syntax.dockerfile-without-from"),
            path=text.path,
            line=text.line,
            remedy="Start the Dockerfile with FROM and the base image.",
        )
    return stage


class _Word(NamedTuple):
    """Source text, including quotes, with its offsets."""

    text: str
    start: int
    end: int


class _Reader:
    """Reads instruction by instruction; `stages` are by name and by number."""

    def __init__(self, text: Text, arguments: Mapping[str, str]) -> None:
        self.text = text
        self.lines = Lines(text)
        self.content = _FILLED.sub(lambda match: _FILLER * len(match[0]), text.content)
        self.build_arguments = arguments
        self.arguments: dict[str, str] = {}  # those before the first FROM
        self.stages: dict[str, Dockerfile] = {}
        self.last: Dockerfile | None = None
        self.number = 0  # of stages
        self.read_words = 0
        self.left = MAX_EXPANSION
        position = 0
        while match := _INSTRUCTION.search(self.content, position):
            position = match.end()
            for dash, _, delimiter in _HEREDOC.findall(match[2]):
                end = rf"^\t*{delimiter}\r?$" if dash else rf"^{delimiter}\r?$"
                closing = re.compile(end, re.MULTILINE).search(self.content, position)
                position = closing.end() if closing else len(self.content)
            self._read(match[1].upper(), match.start(1), _trimmed_word(match[2], match.start(2)))

    def _read(self, name: str, start: int, rest: _Word) -> None:
        """Apply an instruction, ignoring those that are irrelevant to the audit."""
        stage = self.last
        if name == "FROM":
            self._from(start, rest)
        elif name == "ARG":
            self._arg(rest)
        elif stage is None:
            return
        elif name == "ENV":
            self._env(stage, rest)
        elif name == "VOLUME":
            stage.volumes += self._listed(stage, rest)
        elif name == "WORKDIR":
            directory = self.expand(rest.text, stage.variables)
            stage.directory = stage.inside(directory)
            stage.has_own_directory |= directory.startswith("/")
        elif name in ("COPY", "ADD"):
            self._copy(stage, rest)
        elif name == "CMD":
            stage.command = self._property(name, rest.text.replace(_FILLER, ""), start, rest)
        elif name == "ENTRYPOINT":
            stage.entrypoint = self._property(name, rest.text.replace(_FILLER, ""), start, rest)
            if stage.command and stage.command.line < stage.line:  # of an earlier stage
                stage.command = None

    def _words(self, rest: _Word) -> Iterator[_Word]:
        for match in _WORD.finditer(self.content, rest.start, rest.end):
            word = _trimmed_word(match[0], match.start())
            if word.text:
                self.read_words += 1
                check_entries(self.text, self.read_words)
                yield word

    def _paths(self, rest: _Word) -> list[_Word]:
        """Return the words of an instruction without its flags."""
        return [word for word in self._words(rest) if not word.text.startswith("--")]

    def _property(self, name: str, value: str, start: int, word: _Word) -> Property:
        whole = self.lines.origin(start, word.end)
        return Property(name, value, whole, self.lines.origin(word.start, word.end))

    def expand(self, word: str, variables: Mapping[str, str]) -> str:
        """Remove quotes and escapes from a word and substitute known variables.

        Unknown variables are kept as written. Raises LimitExceeded.
        """

        def part(match: re.Match[str]) -> str:
            kind = match.lastgroup or ""
            if kind in ("literal", "escaped"):
                return match[kind]
            if kind == "quoted":
                return _QUOTED_PART.sub(part, match[kind])
            value = variables.get(match["name"] or match["braced"])
            if value == "" and match["colon"]:
                value = None
            if match["sign"] and (value is None) is (match["sign"] == "-"):
                return self.expand(match["other"], variables)
            if value is None:
                return "" if match["sign"] else match[0]
            self.left -= len(value)
            if self.left < 0:
                message = phrase("limit.variable-expansion", limit=MAX_EXPANSION)
                raise limit_error(self.text, message)
            return value

        return _PART.sub(part, word.replace(_FILLER, ""))

    def _listed(self, stage: Dockerfile, rest: _Word) -> list[str]:
        """Return the paths of an instruction in JSON or plain form, without flags."""
        words = self._paths(rest)
        texts = [word.text for word in words]
        if texts and texts[0].startswith("["):
            with suppress(ValueError, RecursionError):
                listed = json.loads(self.content[words[0].start : rest.end].replace(_FILLER, ""))
                texts = [str(item) for item in listed]
        return [self.expand(text, stage.variables) for text in texts]

    def _from(self, start: int, rest: _Word) -> None:
        words = self._paths(rest)
        if not words:
            return
        image = self.expand(words[0].text, self.arguments)
        base = self._property("FROM", image, start, words[0])
        self.last = Dockerfile(base, base.line)
        if known := self.stages.get(image.lower()):  # all but its ARGs are passed on
            self.last = replace(
                known,
                line=base.line,
                environment=known.environment[:],
                volumes=known.volumes[:],
                copies=known.copies[:],
                variables=ChainMap({**known.variables.maps[0]}, {}),
            )
        if len(words) > 2 and words[1].text.upper() == "AS":
            self.stages[words[2].text.lower()] = self.last
        self.stages.setdefault(str(self.number), self.last)
        self.number += 1
        if self.number > MAX_STAGES:
            raise limit_error(self.text, phrase("limit.stages", limit=MAX_STAGES), base.line)

    def _arg(self, rest: _Word) -> None:
        known = self.last.variables if self.last else self.arguments
        declared = self.last.variables.maps[1] if self.last else self.arguments
        for word in self._words(rest):
            name, equals, default = word.text.partition("=")
            if name in self.build_arguments:
                declared[name] = self.build_arguments[name]
            elif equals:
                declared[name] = self.expand(default, known)
            elif name in self.arguments:
                declared[name] = self.arguments[name]

    def _env(self, stage: Dockerfile, rest: _Word) -> None:
        """Apply `ENV NAME=value …` or `ENV NAME value`."""
        words = [*self._words(rest)]
        if words and "=" not in words[0].text:
            start = words[1].start if len(words) > 1 else rest.end
            line = _Word(self.content[start : rest.end], start, rest.end)
            pairs = [(words[0].text, words[0].start, line)]
        else:
            pairs = [
                (name, start, _Word(value, end - len(value), end))
                for text, start, end in words
                for name, _, value in [text.partition("=")]
            ]
        # One instruction does not see its own variables.
        values = [self.expand(value.text, stage.variables) for _, _, value in pairs]
        for (name, start, word), value in zip(pairs, values, strict=True):
            stage.variables[name] = value
            stage.environment.append(self._property(name, value, start, word))

    def _copy(self, stage: Dockerfile, rest: _Word) -> None:
        """Record copies from the build context, skipping `--from` and heredocs."""
        if any(word.text.startswith("--from") for word in self._words(rest)):
            return
        *sources, target = self._listed(stage, rest) or [""]
        into_directory = target.endswith("/") or target == "." or len(sources) > 1
        for source in sources:
            if "<<" in source:
                continue
            name = posixpath.basename(source)
            is_pattern = _PATTERN.search(name) is not None
            if not into_directory or "." not in name or is_pattern:  # a directory's own content
                stage.copies.append(Copy(source, stage.inside(target)))
            if into_directory and name and not is_pattern:
                stage.copies.append(Copy(source, stage.inside(posixpath.join(target, name))))


def _trimmed_word(text: str, start: int) -> _Word:
    """Return the word without surrounding whitespace and filler, with adjusted offsets."""
    trimmed = text.strip(_BLANK)
    start += len(text) - len(text.lstrip(_BLANK))
    return _Word(trimmed, start, start + len(trimmed))
