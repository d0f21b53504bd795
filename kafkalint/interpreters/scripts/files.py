"""A table from path to text, and the steps that change it."""

import posixpath
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.words import MAX_LENGTH, UNKNOWN_PART, is_known
from kafkalint.syntax.placeholders import HIDDEN_COMMAND
from kafkalint.syntax.source_map import Marks, without_marks
from kafkalint.syntax.text import Text

_MAX_PATHS = 1_000
_MAX_LINKS = 8  # in one path
_SCANNED_CHARACTERS_PER_STEP = 100
_COMPARED_CHARACTERS_PER_STEP = 5_000
_PATTERN_WEIGHT = 6
"""Measured, so that a step of matching takes about as long as any other."""
_KEY = regex(r"\s*+((?:export )?[\w.-]++)[=:\s]")
_SYSTEM_FILE = regex(
    r"/etc/(?:hosts|hostname|fstab|environment|profile|resolv\.conf|sysctl\.conf"
    r"|(?:sysctl\.d|profile\.d|security|apt|yum\.repos\.d)/[\w./-]+)"
    r"|/var/log/[\w./-]+|/(?:root|home/[\w-]+)/\.(?:bashrc|bash_profile|profile)"
)
"""The files of the operating system. No unknown path of a server's file stands for one."""
_LINE = regex(r"[^\n]*\n|[^\n]+")

_CONDITIONAL_WRITE = phrase("script.conditional-write")
_UNKNOWN_EDIT = phrase("script.unknown-edit")


@dataclass(frozen=True)
class Obstacle:
    """Why something is not read, and the line that causes it."""

    reason: Reason
    origin: Origin


@dataclass(frozen=True)
class FileStep:
    """The location of a step, and whether it certainly runs."""

    origin: Origin
    is_certain: bool = True


@dataclass(frozen=True)
class Line:
    """A line of a file.

    Attributes:
        text: Its text with placeholders, and with its line break if it has one.
        origin: The location that last changed it.
        is_certain: Whether the file certainly has it.
        release: The Kafka release from whose sample file it comes unchanged, or "".
    """

    text: str
    origin: Origin
    is_certain: bool = True
    release: str = ""

    def doubted(self, origin: Origin) -> Line:
        """Return the line after a step at `origin` that may have changed it."""
        return Line(self.text, origin, is_certain=False)


@dataclass(frozen=True)
class File:
    """What is known of a file's text. Its `lines` are all of it only if it has no `obstacle`.

    Attributes:
        lines: The known lines.
        has_unknown_start: Whether they follow the text of an image, a package or a download.
        unknown_edit: The first step that may have changed it in any way.
        unread_code: The first script or program that ran after it was written, and was not read.
        download: The URL from which it comes, or "".
    """

    lines: tuple[Line, ...] = ()
    has_unknown_start: bool = False
    unknown_edit: Obstacle | None = None
    unread_code: Obstacle | None = None
    download: str = ""

    @classmethod
    def of_source(cls, source: ScriptSource) -> File:
        """Return a file with the text of `source`."""
        lines = []
        for match in _LINE.finditer(source.content):
            text = match[0]
            start = match.end() - len(text.lstrip())
            end = max(start, match.start() + len(text.rstrip()))
            lines.append(Line(text, source.locate(start, end)))
        return cls(tuple(lines))

    @classmethod
    def of_text(cls, text: str, origin: Origin) -> File:
        """Return a file whose lines all have one location."""
        return cls.of_source(ScriptSource.at(text, origin))

    @classmethod
    def unknown(cls, origin: Origin) -> File:
        """Return the output of a program that is not evaluated."""
        return cls(has_unknown_start=True, unknown_edit=Obstacle(_UNKNOWN_EDIT, origin))

    @property
    def text(self) -> str:
        """The text of the known lines."""
        return "".join(line.text for line in self.lines)

    @property
    def is_whole(self) -> bool:
        """Whether it has no other text than its lines."""
        return not (self.has_unknown_start or self.unknown_edit or self.unread_code)

    def as_source(self) -> ScriptSource:
        """Return the text, in which each part has the location of its line."""
        content = self.text

        def locate(start: int, _end: int) -> Origin:
            index = content.count("\n", 0, start)
            return self.lines[min(index, len(self.lines) - 1)].origin

        return ScriptSource(content, locate)

    def as_text(self) -> Text:
        """Return the known lines with their locations. A doubtful setting has a placeholder."""
        marks = Marks()
        pieces = []
        for line in self.lines:
            text = line.text
            if not line.is_certain and (key := _KEY.match(text)):
                text = f"{key[1]}={HIDDEN_COMMAND}\n"
            pieces += [marks.mark("action", line.origin), without_marks(text)]
        content, places = marks.read("".join(pieces))
        return Text(self.lines[0].origin.path if self.lines else "", content, places=places)

    def invalidated(self, origin: Origin, reason: Reason = NO_REASON) -> File:
        """Return the file after a step that may have changed it in any way."""
        obstacle = self.unknown_edit or Obstacle(reason or _UNKNOWN_EDIT, origin)
        return replace(self, unknown_edit=obstacle)

    def followed_by(self, other: File, step: FileStep) -> File:
        """Return the file with the text of another one appended."""
        added = [line if step.is_certain else line.doubted(line.origin) for line in other.lines]
        lines = list(self.lines)
        if lines and added and not lines[-1].text.endswith("\n"):
            lines += _joined_lines(lines.pop(), added.pop(0))
        result = replace(self, lines=(*lines, *added))
        return result if other.is_whole else result.invalidated(step.origin)


type Edit = Callable[[Line], Iterable[Line]]
"""Returns the lines that replace a line. Raises UnknownEdit if it cannot tell."""


class UnknownEdit(Exception):
    """The effect of an edit is not evaluated."""


def _joined_lines(unterminated: Line, added: Line) -> list[Line]:
    """Return what becomes of a last line without a line break when text is appended."""
    joined = replace(added, text=unterminated.text + added.text)
    if unterminated.is_certain and added.is_certain:
        return [joined]
    if not added.text.strip():
        return [replace(unterminated, text=joined.text)]
    return [joined.doubted(added.origin), added.doubted(added.origin)]


def edited(file: File, edit: Edit, step: FileStep) -> File:
    """Return a file after an edit of each line."""
    lines: list[Line] = []
    length = 0
    try:
        for line in file.lines:
            replacements = list(edit(line))
            if replacements != [line] and not step.is_certain:
                replacements = [either.doubted(step.origin) for either in (line, *replacements)]
            lines += replacements
            length += sum(len(replacement.text) for replacement in replacements)
            _check_length(length)
    except UnknownEdit:
        return file.invalidated(step.origin)
    result = replace(file, lines=tuple(lines))
    return result.invalidated(step.origin) if file.has_unknown_start else result


def _check_length(length: int) -> None:
    if length > MAX_LENGTH:
        raise BudgetExceeded(phrase("limit.text"))


def absolute(path: str, directory: str) -> str:
    """Return a normalised path. One that starts with a placeholder counts as absolute."""
    if not UNKNOWN_PART.match(path):
        path = posixpath.join(directory, path)
    normalised = posixpath.normpath(path)
    if normalised.startswith("/"):
        return "/" + normalised.lstrip("/")
    if UNKNOWN_PART.match(normalised):
        return normalised
    return f"{HIDDEN_COMMAND}/{normalised.lstrip('./')}"  # `..` removed the unknown part.


def is_exact(path: str) -> bool:
    """Return whether a path has neither a placeholder nor a wildcard."""
    return is_known(path) and "*" not in path and "?" not in path


def may_be_same(path: str, other: str) -> bool:
    """Return whether two paths are equal for some values of their placeholders and wildcards."""
    return path == other or _may_match(path, other) or _may_match(other, path)


def may_contain(directory: str, path: str) -> bool:
    """Return whether a path may be `directory` itself or lie below it."""
    return may_be_same(directory, path) or _may_match(_below(directory) + "*", path)


def _may_match(pattern: str, path: str) -> bool:
    if is_exact(pattern):
        return False
    return fnmatchcase(path, UNKNOWN_PART.sub("*", pattern).replace("[", "[[]"))


def _below(directory: str) -> str:
    return directory.rstrip("/") + "/"


class FileTable:
    """The files of a machine or a container, by absolute path.

    Every step raises BudgetExceeded if the files grow beyond those of any real deployment.

    Args:
        provided: Returns a file that exists before the first step, or None if it is not shown.
        names: The base names to look for when a directory of such files is copied.
        budget: The limit, if several tables share one.
    """

    def __init__(
        self,
        provided: Callable[[str], Text | None] = lambda path: None,
        names: Collection[str] = (),
        budget: Budget | None = None,
    ) -> None:
        self.budget = budget or Budget()
        self.releases: dict[str, Origin] = {}  # of Kafka, with the step that unpacks each
        self._provided = provided
        self._names = names
        self._files: dict[str, File] = {}
        self._links: dict[str, str] = {}
        self._directories: set[str] = set()
        self._unknown_edits: dict[str, FileStep] = {}  # also of the files that are not loaded yet

    def items(self) -> list[tuple[str, File]]:
        """Return the files that steps have changed, with their paths."""
        return list(self._files.items())

    @property
    def links(self) -> list[str]:
        """The symbolic links that steps have created."""
        return list(self._links)

    def is_changed(self, path: str) -> bool:
        """Return whether a step may have changed a file."""
        return self.resolve(path) in self._files or self.read(path).unknown_edit is not None

    def resolve(self, path: str) -> str:
        """Return a path without the symbolic links that steps have created."""
        for _ in range(_MAX_LINKS):
            self.budget.spend(len(self._links))
            link = next((name for name in self._links if _below(path).startswith(_below(name))), "")
            if not link:
                break
            path = self._links[link] + path.removeprefix(link)
        if not is_exact(path):
            self.budget.spend(len(path))  # It is compiled to a regular expression.
        return path

    def read(self, path: str) -> File:
        """Return what is known of a file."""
        path = self.resolve(path)
        if path in self._files:
            return self._files[path]
        text = self._provided(path)
        if text is None or len(text.content) > MAX_LENGTH:
            file = File(has_unknown_start=True)
        else:
            file = File.of_source(ScriptSource.of_text(text))
        self.budget.spend(len(file.lines))
        self._spend_on_matching(path, self._unknown_edits)
        for pattern, step in self._unknown_edits.items():
            if may_contain(pattern, path):
                return file.invalidated(step.origin)
        return file

    def write(self, path: str, file: File, step: FileStep) -> None:
        """Replace the text of a file."""

        def written(previous: File, step: FileStep) -> File:
            if step.is_certain:
                return file
            either = previous.followed_by(file, step) if previous.lines else file
            return either.invalidated(step.origin, _CONDITIONAL_WRITE)

        self._change(path, written, step)

    def append(self, path: str, file: File, step: FileStep) -> None:
        """Add text to the end of a file."""
        self._change(path, lambda previous, step: previous.followed_by(file, step), step)

    def substitute(self, path: str, edit: Edit, step: FileStep) -> None:
        """Edit each line of a file."""
        self._change(path, lambda previous, step: edited(previous, edit, step), step)

    def invalidate(self, path: str, step: FileStep) -> None:
        """Record a step that may change a file, or any below a directory, in any way."""
        path = self.resolve(path)
        self._spend_on_matching(path, self._files)
        self._unknown_edits.setdefault(path, step)
        for name, file in self.items():
            if may_contain(path, name):
                self._files[name] = file.invalidated(step.origin)

    def run_unread_code(self, step: FileStep) -> None:
        """Record a script or program that may change every file that is written so far."""
        obstacle = Obstacle(phrase("script.unread-code"), step.origin)
        self.budget.spend(len(self._files))
        for name, file in self.items():
            self._files[name] = replace(file, unread_code=file.unread_code or obstacle)

    def make_directory(self, path: str) -> None:
        """Record that a path is a directory."""
        self._directories.add(self.resolve(path))

    def is_directory(self, path: str) -> bool:
        """Return whether steps have shown that a path is a directory."""
        prefix = _below(self.resolve(path))
        return any(_below(name).startswith(prefix) for name in self._known_directories())

    def link(self, name: str, target: str, step: FileStep) -> None:
        """Make a path another name of a file or a directory."""
        name = posixpath.join(self.resolve(posixpath.dirname(name)), posixpath.basename(name))
        self._links.pop(name, None)
        if step.is_certain and is_exact(name):
            self._links[name] = target
        else:
            self.invalidate(name, step)
            self.invalidate(target, step)  # Later steps may reach it through the link.

    def matches(self, pattern: str) -> list[str]:
        """Return the known files and directories that a wildcard in the last name matches."""
        directory, name_pattern = posixpath.split(pattern)
        if "*" not in name_pattern:
            return [pattern]
        names = {relative.partition("/")[0] for relative in self.paths_below(directory)}
        self.budget.spend(len(name_pattern))
        self._spend_on_matching(name_pattern, names)
        matching = (name for name in sorted(names) if fnmatchcase(name, name_pattern))
        return [posixpath.join(directory, name) for name in matching]

    def paths_below(self, directory: str) -> list[str]:
        """Return the known files below a directory, relative to it."""
        prefix = _below(self.resolve(directory))
        self.budget.spend(len(self._files) + len(self._names))
        written = [path.removeprefix(prefix) for path in self._files if path.startswith(prefix)]
        links = [name.removeprefix(prefix) for name in self._links if name.startswith(prefix)]
        provided = [name for name in sorted(self._names) if self._provided(prefix + name)]
        return list(dict.fromkeys((*written, *links, *provided)))

    def _spend_on_matching(self, path: str, others: Iterable[str]) -> None:
        """Count the comparisons of paths. A wildcard is tried at each position of the other one."""
        is_pattern = not is_exact(path)
        for other in others:
            steps = 1 + (len(path) + len(other)) // _SCANNED_CHARACTERS_PER_STEP
            if is_pattern or not is_exact(other):
                steps += len(path) * len(other) // _COMPARED_CHARACTERS_PER_STEP
                steps *= _PATTERN_WEIGHT
            self.budget.spend(steps)

    def _known_directories(self) -> Iterator[str]:
        self.budget.spend(len(self._files) + len(self._directories))
        yield from self._directories
        yield from map(posixpath.dirname, self._files)

    def _change(self, path: str, change: Callable[[File, FileStep], File], step: FileStep) -> None:
        """Apply a step to a file, and as a doubtful one to the others that may be the same."""
        path = self.resolve(path)
        if path.startswith("/dev/"):
            return
        doubtful = replace(step, is_certain=False)
        self._spend_on_matching(path, self._files)
        others = [] if _SYSTEM_FILE.fullmatch(path) else self.items()
        for name, file in others:
            if name != path and may_be_same(name, path):
                self._store(name, change(file, doubtful))
        # Two anonymous placeholders may differ, so such a path does not even identify itself.
        self._store(path, change(self.read(path), doubtful if HIDDEN_COMMAND in path else step))
        if not is_exact(path):
            self._unknown_edits.setdefault(path, step)

    def _store(self, path: str, file: File) -> None:
        self.budget.spend(len(file.lines))
        _check_length(len(file.text))
        self._files[path] = file
        if len(self._files) > _MAX_PATHS:
            raise BudgetExceeded(phrase("limit.written-files"))
