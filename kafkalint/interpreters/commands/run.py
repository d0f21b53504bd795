"""The calls of a script, with its variables, loops and functions expanded.

It follows no condition. A variable that a branch sets has a placeholder after that branch, and the
values of the branches as guesses. The interpreter of machines, in `scripts`, decides conditions.
"""

import posixpath
from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from itertools import pairwise, takewhile

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.interpreters.commands import ADMIN_TOOLS, SERVER, STORAGE_TOOL
from kafkalint.interpreters.commands.calls import CUT, PRINTERS, Argument, Call, as_pattern
from kafkalint.interpreters.commands.variables import ALL, Place, Store, overridable, references
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import HIDDEN_COMMAND
from kafkalint.syntax.text import Lines, Text

EDITORS = ("sed", "perl", "yq", "tee", "crudini", "cp", "mv")
ANYWHERE = "**"
"""In the pattern of a directory, any number of leading names."""

_PROGRAMS_BY_PRIORITY = ((*ADMIN_TOOLS, SERVER), EDITORS, ("kubectl", "oc", "aws"), ("mount",))
"""The first group wins, because `kubectl exec` runs the others."""
_SCRIPT_RUNNERS = frozenset("ssh su runuser eval sh bash --run --command".split())
_DECLARATIONS = ("", "export", "readonly", "declare", "typeset", "local")
_TESTS = frozenset("[ [[ test true false exit return break continue sleep".split())
_STATEFUL = ("shift", "set", "source", ".", "eval", "export")
_DIRECTORY = "cd"
"""The name under which the working directory is stored."""
_ARRAY_ITEM = regex(rf"#[^\n]*|({shell.WORD})")
_COUNTED = regex(r"\b(\w++) *+(?:\+\+|--|[-+*/]?=(?!=))")
_EXTENSION = regex(r"\.(?:sh|bat|exe)\Z")

_MAX_REPEATED = 20_000
"""Our limit on the commands of loops and functions, where a hundred characters count as one."""
_MAX_DEPTH = 20
_MAX_DIRECTORIES = 8
_MAX_PATH = 1_000
_MAX_BRANCHES_TEXT = 10_000


@dataclass(frozen=True)
class Script:
    """Shell commands with their location.

    Attributes:
        text: The commands.
        environment: The variables that are set before they run.
        is_certain: False if they run under an undecided condition of a task or a template.
        rendered: The definitions of the template variables in `text`, by offset.
        source_origin: Locates a range of rendered text in its template.
        is_on_one_host: Whether one host runs them for all the hosts of a play.
        variables: The possible values of the variables of their job or Makefile.
        names: Those of their step, job or target, the innermost first.
        directory: The working directory that their job sets, as written, or "".
        job: The location of the steps or the recipe in which they run in order, if there is one.
        is_exact: False if they are taken from a program in another language, or from a
            line whose surroundings are not read.
        is_test: Whether their key or target is named as a test or as documentation.
    """

    text: Text
    environment: Mapping[str, Value[str]] = field(default_factory=dict)
    is_certain: bool = True
    rendered: Mapping[int, tuple[Origin, ...]] = field(default_factory=dict)
    source_origin: Callable[[int, int], Origin] | None = None
    is_on_one_host: bool = False
    variables: Mapping[str, Sequence[Argument]] = field(default_factory=dict)
    names: tuple[str, ...] = ()
    directory: str = ""
    job: Origin | None = None
    is_exact: bool = True
    is_test: bool = False

    @cached_property
    def calls(self) -> tuple[Call, ...]:
        """The distinct calls and assignments, in the order in which they run."""
        return tuple(dict.fromkeys(_Run(self, shell.commands(self.text.content)).calls()))

    def runs(self, is_relevant: Callable[[str], object]) -> Iterator[Call]:
        """Yield every run of the commands that may be relevant, and of those that they need."""
        given = {name for name in references(self.text.content) if self._has(name, is_relevant)}
        return _Run(self, _needed(shell.commands(self.text.content), is_relevant, given)).calls()

    def mentions(self, has_keywords: Callable[[str], object]) -> bool:
        """Return whether it has keywords, in its text or in the variables that it refers to."""
        content = self.text.content
        names = references(content) if self.variables else ()
        return bool(has_keywords(content)) or any(self._has(name, has_keywords) for name in names)

    def _has(self, variable: str, has_keywords: Callable[[str], object]) -> bool:
        return any(has_keywords(word.likely) for word in self.variables.get(variable, ()))

    @cached_property
    def locate(self) -> Callable[[int, int], Origin]:
        """Returns the location of a range of its text."""
        return self.source_origin or Lines(self.text).origin

    def located(self, call: Call, name: str, text: str) -> Value[str]:
        """Return the text of an option or setting, located at its call and its variable."""
        origin = call.origin
        for offset, definitions in self.rendered.items():
            if not call.start < offset < call.command.end:
                continue
            preceding = self.text.content[call.start : offset]
            if preceding.rstrip(" =\"'").endswith(name):
                use = origin if name == "--topic" else origin.supplied_by(definitions)
                return Value(text, (use, *definitions), Provenance.SUPPLIED)
        return Value(text, (origin,))

    def called_names(self) -> Iterator[str]:
        """Yield the file names of the programs and scripts that it runs."""
        for command in shell.commands(self.text.content):
            for word in command.words:
                name = posixpath.basename(word)
                if name not in ("sh", "bash", "sudo", "exec", "env") and not word.startswith("-"):
                    yield name
                    break


def program_name(word: Argument) -> str:
    """Return the name of the program that a word may be, without its directory and extension."""
    is_unknown = word.guesses and word.pattern.endswith("*")
    name = posixpath.basename(word.guesses[0] if word.is_optional or is_unknown else word.text)
    if name in PRINTERS and word.guesses:  # In other runs, the words after it are the command.
        return word.text
    return SERVER if name == "kafka.Kafka" else _EXTENSION.sub("", name)


def within(directory: str, path: str) -> str:
    """Return the pattern of a path, relative to where the script starts if `directory` is.

    A leading substitution usually computes the directory of the script or of the repository.
    """
    if path.startswith(HIDDEN_COMMAND):
        return posixpath.normpath(f".{as_pattern(path.removeprefix(HIDDEN_COMMAND))}")
    first, _, rest = as_pattern(path).partition("/")
    if first == "*":
        return posixpath.join(ANYWHERE, posixpath.normpath(rest).lstrip("./")).rstrip("/")
    if not first:  # The repository is checked out somewhere in this path.
        return posixpath.join(ANYWHERE, posixpath.basename(rest.rstrip("/")))
    joined = posixpath.normpath(posixpath.join(directory, as_pattern(path)))
    is_lost = len(joined) > _MAX_PATH or (directory == ANYWHERE and ANYWHERE not in joined)
    return ANYWHERE if is_lost else joined


class _Run:
    """One evaluation of a script."""

    def __init__(self, script: Script, commands: Sequence[shell.Command]) -> None:
        self._script = script
        self._commands = commands
        self._bodies: dict[str, list[shell.Command]] = {}
        for command in commands:
            self._bodies.setdefault(command.function, []).append(command)
        self._uncalled = dict.fromkeys(self._bodies)
        self._store = Store(script.variables, script.environment)
        self._earlier_directories: list[Sequence[Argument]] = []
        self._remaining = _MAX_REPEATED

    def calls(self) -> Iterator[Call]:
        """Yield the calls. A function that nothing calls may run with any arguments."""
        top = Place(names=self._script.names)
        if self._script.directory:
            origin = Origin(self._script.text.path)
            start = self._store.fields(f'"{self._script.directory}"', origin, top)
            self._change_directory(start, top)
        called = {command.program for command in self._commands}
        for name in sorted(self._bodies, key=lambda name: (bool(name), name in called)):
            if name in self._uncalled:
                place = self._store.in_function(top, name).in_branch(-1) if name else top
                yield from self._body(name, place)

    def _body(self, function: str, place: Place) -> Iterator[Call]:
        self._uncalled.pop(function, None)
        body = self._bodies[function]
        is_redefined = body[0].function_start != body[-1].function_start
        return self._block(body, place.in_branch(-2) if is_redefined else place)

    def _block(
        self, commands: Sequence[shell.Command], outer: Place, entered: shell.Command | None = None
    ) -> Iterator[Call]:
        """Run commands. The branches and subshells of `entered` are in `outer` already."""
        run = self._store.new_run()
        index = 0
        while index < len(commands):
            command = commands[index]
            place = outer.inside(command, run, entered)
            index += 1
            if entered or outer.functions:
                self._remaining -= 1 + len(command.text) // 100
            if command.loop_end:
                end = bisect_right(commands, command.loop_end - 1, index, key=lambda c: c.start)
                yield from self._loop(command, commands[index:end], place)
                index = end
            else:
                yield from self._command(command, place)

    def _loop(
        self, header: shell.Command, body: Sequence[shell.Command], place: Place
    ) -> Iterator[Call]:
        items = self._words(header, place)[3:] if "in" in header.words[2:3] else None
        name = "".join(header.words[1:2])
        for item in self._store.words(ALL, place) if items is None else items:
            is_cut = self._remaining < 0 or place.depth > _MAX_DEPTH
            self._store.define(name, [Argument(CUT, item.origin) if is_cut else item], place)
            if place.depth > _MAX_DEPTH:  # Its inner loops run once too, without recursion.
                self._remaining -= len(body)
                for command in body:
                    yield from self._command(command, place)
            else:
                yield from self._block(body, place._replace(depth=place.depth + 1), header)
            if is_cut:
                return

    def _command(self, command: shell.Command, place: Place) -> Iterator[Call]:
        if command.words and not command.raw_words:
            yield from self._cut_line(command, place)
        elif command.program in ("((", "let"):
            for name in _assigned_names(command):
                self._store.define(name, overridable(name, ()), place)
        elif command.program == "export" and "$" in "".join(command.words):
            self._store.doubt_all()  # as in `export $(cat FILE)`
        elif command.program not in _DECLARATIONS:
            if not self._is_inert(command) and (words := self._words(command, place)):
                yield from self._program(command, words, place)
        elif assigned := [self._assign(command, text, place) for text in command.assignments]:
            yield self._call(command, (), assigned, place)

    def _cut_line(self, command: shell.Command, place: Place) -> Iterator[Call]:
        """Yield the programs that a line may run, if its script exceeds the parser's limits."""
        origin = self._origin(command.start, command.text)
        operands = [word for word in command.text.split() if not word.startswith("-")]
        if operands and not operands[0].startswith("#"):
            yield self._call(command, [Argument(w, origin) for w in (*operands, CUT)], (), place)

    def _program(
        self, command: shell.Command, words: Sequence[Argument], place: Place
    ) -> Iterator[Call]:
        if command.assignments:  # They apply only to this command.
            place = self._store.in_subshell(place)
        assigned = [self._assign(command, text, place) for text in command.assignments]
        name = words[0].text
        if name and name in self._bodies and name not in place.functions:
            yield from self._function(name, words[1:], place)
            return
        self._builtin(name, words[1:], place)
        call = self._call(command, words, assigned, place)
        yield call
        if name not in PRINTERS and not _SCRIPT_RUNNERS.isdisjoint(word.text for word in words):
            yield from self._quoted_script(call, words, place)

    def _is_inert(self, command: shell.Command) -> bool:
        """Return whether a command only tests or displays something. Most commands do."""
        if command.outputs or command.program in self._bodies:
            return False
        return command.program in PRINTERS or command.program in _TESTS

    def _function(self, name: str, arguments: Sequence[Argument], place: Place) -> Iterator[Call]:
        if self._remaining < 0 or place.depth > _MAX_DEPTH:
            self._store.define(ALL, [Argument(CUT, Origin(""))], Place())
            self._uncalled[name] = None  # It runs once more, with those arguments.
            return
        inside = self._store.in_function(place, name)
        self._store.define(ALL, arguments, inside, is_local=True)
        yield from self._body(name, inside)

    def _quoted_script(self, call: Call, words: Sequence[Argument], place: Place) -> Iterator[Call]:
        """Yield the calls of a command that is passed as one word, as in `ssh host "…"`."""
        script = "\n".join(word.text for word in words if " " in word.text)
        if not script or len(script) >= len(self._script.text.content) or self._remaining < 0:
            return
        self._remaining -= len(script) // 100
        inner = replace(
            self._script,
            text=self._script.text._replace(content=script),
            source_origin=lambda start, end: call.origin,
            names=place.names,
        )
        for nested in inner.calls:
            directories = [within(a, b) for a in call.directories for b in nested.directories]
            nested = replace(nested, start=call.start, command=call.command)
            yield self._with_branches(replace(nested, directories=tuple(directories)))

    def _words(self, command: shell.Command, place: Place) -> list[Argument]:
        words: list[Argument] = []
        position = 0
        for raw in command.raw_words:
            position = max(command.text.find(raw, position), position)
            origin = self._origin(command.start + position, raw)
            position += len(raw)
            if command.subshells:  # The script may itself be in double quotes.
                raw = raw.replace('\\"', "").replace("\\$", "$")
            words += self._fields(raw, origin, place)
        return words

    def _fields(self, raw: str, origin: Origin, place: Place) -> list[Argument]:
        try:
            fields = self._store.fields(raw, origin, place)
        except BudgetExceeded:
            return [Argument(CUT, origin)]
        self._remaining -= (sum(len(word.text) + 10 for word in fields) - len(raw)) // 100
        is_cut = self._remaining < -_MAX_REPEATED and len(fields) > 1
        return [Argument(CUT, origin)] if is_cut else fields

    def _origin(self, start: int, text: str) -> Origin:
        return self._script.locate(start, min(start + len(text), len(self._script.text.content)))

    def _assign(self, command: shell.Command, assignment: str, place: Place) -> Argument:
        """Evaluate `NAME=value`, and return it as one word."""
        target, _, raw = assignment.partition("=")
        name = target.removesuffix("+")
        origin = self._origin(command.start + max(command.text.find(assignment), 0), assignment)
        appends = target != name
        if raw.startswith("("):
            items = filter(None, _ARRAY_ITEM.findall(raw[1:-1].replace("\\\n", " ")))
            words = [word for item in items for word in self._fields(item, origin, place)]
        else:
            words, appends = self._store.scalar(name, raw, origin, place, appends=appends)
        is_local = command.program in ("local", "declare", "typeset")
        self._store.define(name, words, place, appends=appends, is_local=is_local)
        text = " ".join(word.text for word in words)
        return Argument(f"{name}={text}"[: shell.MAX_CHARACTERS // 100], origin)

    def _builtin(self, name: str, arguments: Sequence[Argument], place: Place) -> None:
        operands = [word for word in arguments if not word.text.startswith("-")]
        if name in ("read", "unset", "getopts", "mapfile"):
            for word in operands:
                self._store.define(word.text, [word._replace(text=f"${{{word.text}}}")], place)
        elif name in ("source", ".", "eval"):
            self._store.doubt_all()
        elif name == "shift":
            self._store.shift(operands[0].text if operands else "1", place)
        elif name == "set" and arguments and arguments[0].text == "--":
            self._store.define(ALL, arguments[1:], place, is_local=True)
        elif name in ("cd", "pushd") and operands:
            self._change_directory(operands[:1], place)
        elif name in ("cd", "popd") and self._earlier_directories:
            self._store.define(_DIRECTORY, self._earlier_directories.pop(), place)

    def _change_directory(self, targets: Sequence[Argument], place: Place) -> None:
        current = self._directories(place)
        self._earlier_directories.append([Argument(path, Origin("")) for path in current])
        paths = [
            path
            for word in targets
            for path in (word.guesses if word.pattern == "*" and word.guesses else [word.text])
        ]
        entered = (Argument(within(old, new), Origin("")) for old in current for new in paths)
        self._store.define(_DIRECTORY, list(entered), place)

    def _directories(self, place: Place) -> tuple[str, ...]:
        words = self._store.words(_DIRECTORY, place)
        paths = {
            "." if word.text == "${cd}" and not word.guesses else word.likely for word in words
        }
        return tuple(sorted(paths)) if len(paths) <= _MAX_DIRECTORIES else (ANYWHERE,)

    def _call(
        self,
        command: shell.Command,
        words: Sequence[Argument],
        assigned: Sequence[Argument],
        place: Place,
    ) -> Call:
        names = list(map(program_name, words)) or [""]
        index = _program_index(names)
        start = command.start + max(command.text.find(names[index]), 0)
        origin = self._origin(start, names[index])
        targets = command.outputs if words else ()
        outputs = (word.text for raw in targets for word in self._fields(raw, origin, place))
        call = Call(
            program=names[index],
            words=tuple(words[index + 1 :]),
            prefix=(*assigned, *words[:index]),
            origin=origin,
            start=start,
            command=command,
            outputs=tuple(outputs),
            directories=self._directories(place),
            names=place.names,
            variables=partial(self._store.with_prefix, place=place, step=self._store.step),
            is_conditional=bool(place.branches) or not self._script.is_certain,
            is_exact=self._script.is_exact and not command.is_unparsed,
        )
        return self._with_branches(call)

    def _with_branches(self, call: Call) -> Call:
        """Add the text between the unconditional commands around it; the first may be a test."""
        if call.program != STORAGE_TOOL or not call.command.is_conditional:
            return call
        content = self._script.text.content
        offsets = [other.start for other in shell.commands(content) if not other.is_conditional]
        before = list(takewhile(lambda offset: offset < call.start, offsets))
        start = before[-1] if before else 0
        end = offsets[len(before)] if len(before) < len(offsets) else len(content)
        return replace(call, branches=content[start:end][:_MAX_BRANCHES_TEXT])


def _needed(
    commands: Sequence[shell.Command], is_relevant: Callable[[str], object], carriers: set[str]
) -> Sequence[shell.Command]:
    """Return the commands that may be relevant, and those that give them their words.

    `carriers` are the variables and functions that may hold or be passed a relevant text. Leaving
    out the rest saves most of the time, which long scripts spend in their helper functions.
    """
    functions = {command.function for command in commands} - {""}
    needs = {"cd", "pushd", "popd"}  # variables and programs
    kept: set[int] = set()
    matching = [bool(is_relevant(command.text)) for command in commands]
    uses = list(map(_used_names, commands))
    sets = list(map(_assigned_names, commands))
    for _ in range(_MAX_DEPTH):
        before = len(carriers) + len(needs)
        for index, command in enumerate(commands):
            if matching[index] or not carriers.isdisjoint(uses[index]):
                carriers.update(sets[index], functions & {command.program})
            elif needs.isdisjoint((*sets[index], command.program)):
                continue
            kept.add(index)
            needs.update(uses[index], functions & {command.function})
        if len(carriers) + len(needs) == before:
            return [c for i, c in enumerate(commands) if i in kept or c.program in _STATEFUL]
    return commands


def _used_names(command: shell.Command) -> set[str]:
    """Return the variables of a command. Its function stands for the positional parameters."""
    names = references(command.text)
    return {command.function if name[0] in "123456789@*" else name for name in names} - {""}


def _assigned_names(command: shell.Command) -> set[str]:
    if command.program in ("for", "read", "unset", "getopts", "mapfile"):
        return set(command.words[1:])
    if command.program in ("((", "let"):
        return set(_COUNTED.findall(command.text))
    return {text.partition("=")[0].removesuffix("+") for text in command.assignments}


def _program_index(names: Sequence[str]) -> int:
    if names[0] in PRINTERS:
        return 0
    if (STORAGE_TOOL, "format") in pairwise(names):  # Volumes often have the tool's name.
        return names.index(STORAGE_TOOL)
    for programs in _PROGRAMS_BY_PRIORITY:
        for index, name in enumerate(names):
            if name in programs:
                return index
    return 0
