"""The evaluation of a straight-line shell script against a table of files."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.scripts import file_commands, programs
from kafkalint.interpreters.scripts.files import File, FileStep, FileTable, Line, absolute
from kafkalint.interpreters.scripts.programs import Call, parse_arguments
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.words import (
    UNKNOWN_DIRECTORY,
    Variables,
    Word,
    expand_fields,
    expand_line,
    expand_word,
    is_known,
)
from kafkalint.syntax import shell

_MAX_DEPTH = 8
"""Our limit on the nesting of scripts and functions."""
_STEPS_PER_COMMAND = 40

_ASSIGNMENT = regex(r"(?s)([A-Za-z_]\w*)(\[[^\]]*\])?(\+?)=(.*)")
_IDENTIFIER = regex(r"[A-Za-z_]\w*")
_HEREDOC_LINE = regex(r"(?:\\[\s\S]|[^\n\\])*+\n")
"""A line of a here-document, with the lines that continue it."""
_RAW_LINE = regex(r"[^\n]*+\n")
_SHELL_PROFILE = regex(
    r"/etc/(?:profile(?:\.d/[^/]+)?|environment|os-release|bashrc|bash\.bashrc)"
    r"|.*/\.(?:bashrc|bash_profile|profile)"
)
_DECLARATIONS = ("export", "readonly", "declare", "typeset", "local")
_LOCAL_DECLARATIONS = ("declare", "typeset", "local")
_PARAMETERS = tuple("123456789")
_VARIABLE_READERS = ("read", "unset", "mapfile", "readarray", "getopts")
_USER_SWITCHES = ("sudo", "su", "runuser")

type Handler = Callable[[Call], bool]
"""Sees each call first, and returns whether it has dealt with it."""


@dataclass
class _Shell:
    """The state of one shell process."""

    variables: Variables
    directory: str
    functions: dict[str, _Function] = field(default_factory=dict)
    shadowed: dict[str, Word | None] | None = None
    """In a function, the values that its local variables get back when it returns."""

    def subshell(self) -> _Shell:
        return _Shell(self.variables.copy(), self.directory, dict(self.functions))

    def make_local(self, name: str, step: FileStep) -> None:
        if self.shadowed is None or name in self.shadowed:
            return
        if not step.is_certain:
            self.variables.forget(name, step.origin)
        self.shadowed[name] = self.variables.values.get(name)

    def restore_shadowed(self) -> None:
        for name, word in (self.shadowed or {}).items():
            if word is None:
                self.variables.values.pop(name, None)
            else:
                self.variables.values[name] = word

    def change_directory(self, directory: str, origin: Origin) -> None:
        self.directory = directory
        self.variables.values["PWD"] = Word(directory, origin)


@dataclass(frozen=True)
class _Function:
    source: ScriptSource
    commands: list[shell.Command]
    is_certain: bool


class Evaluator:
    """Applies scripts to a table of files. Every method raises BudgetExceeded for hostile input.

    Attributes:
        files: The table.
        early_exit: The first command that may end a script successfully before its last line.
    """

    def __init__(self, files: FileTable, handler: Handler = lambda call: False) -> None:
        self.files = files
        self.early_exit: Origin | None = None
        self._handler = handler
        self._depth = 0

    def run(
        self, source: ScriptSource, variables: Variables, directory: str, is_certain: bool = True
    ) -> None:
        """Evaluate a script in a new shell, with these variables and this working directory."""
        state = _Shell(variables, directory)
        state.change_directory(directory, source.locate(0, 0))
        self.run_commands(source, self.parse(source), state, is_certain)

    def parse(self, source: ScriptSource) -> Sequence[shell.Command]:
        """Return the commands of a script."""
        self.files.budget.spend(source.content.count("\n"))
        self.files.budget.write(len(source.content))
        return shell.own_commands(source.content)

    def run_commands(
        self,
        source: ScriptSource,
        commands: Sequence[shell.Command],
        state: _Shell,
        is_certain: bool,
    ) -> None:
        """Evaluate the commands of a script or a function in a shell."""
        if self._depth == _MAX_DEPTH:
            raise BudgetExceeded(phrase("limit.script-depth"))
        self._depth += 1
        _Run(self, source, state, is_certain).run(commands)
        self._depth -= 1

    def call(self, call: Call) -> File:
        """Evaluate a program, and return its standard output."""
        output = File.unknown(call.step.origin)
        if self._handler(call) or programs.KAFKA_TOOL.fullmatch(call.program):
            return output
        if script := self._written_script(call):
            self._run_file(script, call)
        elif call.program in programs.SHELLS and call.is_system_program:
            self._run_shell(call)
        elif _runs_other_code(call):
            self.files.run_unread_code(call.step)
            file_commands.invalidate_named_files(call, self.files)
        elif call.program in file_commands.COMMANDS:
            output = file_commands.COMMANDS[call.program](call, self.files)
        elif call.program not in programs.HARMLESS:
            file_commands.invalidate_named_files(call, self.files)
        return output

    def _written_script(self, call: Call) -> File | None:
        """Return the file of a program, if it is one of the table's."""
        if call.is_passive:
            return None
        for path in call.possible_paths:
            file = self.files.read(path)
            is_download = bool(file.download) and "/" not in call.path
            if is_download or (file.lines and not file.has_unknown_start):
                return file
        return None

    def _run_shell(self, call: Call) -> None:
        arguments = parse_arguments(call.arguments, ("-o",), stops_at_operand=True)
        if not arguments.operands or arguments.has("-s"):
            if call.input is not None:
                self._run_file(call.input, call)
        elif arguments.has("-c"):
            script = arguments.operands[0]
            self._run_file(File.of_text(script.text, script.origin), call)
        else:
            path, *words = arguments.operands
            self.call(replace(call, path=call.absolute(path.text), arguments=tuple(words)))

    def _run_file(self, script: File, call: Call) -> None:
        if script.lines:
            is_certain = call.step.is_certain and all(line.is_certain for line in script.lines)
            first_line = script.lines[0].text
            if first_line.startswith("#!") and "sh" not in first_line:
                self.files.run_unread_code(call.step)
                return
            self.run(script.as_source(), call.environment, call.directory, is_certain)
        if not script.is_whole:
            self.files.run_unread_code(call.step)


def _runs_other_code(call: Call) -> bool:
    if not call.is_system_program or not is_known(call.path):
        return True
    if call.program == "find":
        return not {"-exec", "-execdir", "-ok"}.isdisjoint(call.texts)
    return programs.RUN_OTHER_CODE.fullmatch(call.program) is not None


class _Run:
    """One pass over the commands of a script or a function."""

    def __init__(
        self, evaluator: Evaluator, source: ScriptSource, state: _Shell, is_certain: bool
    ) -> None:
        self._evaluator = evaluator
        self._files = evaluator.files
        self._source = source
        self._is_certain = is_certain
        self._shells: dict[tuple[int, ...], _Shell] = {(): state}
        self._pipes: dict[int, File] = {}
        self._opened: dict[int, str] = {}  # the paths of redirections, which a group shares
        self._has_exited = False

    def run(self, commands: Sequence[shell.Command]) -> None:
        """Evaluate the commands in order."""
        bodies = shell.function_bodies(commands)
        for command in commands:
            if self._has_exited:
                return
            state = self._shell_of(command.subshells)
            # Programs and subshells get a copy of the variables.
            self._files.budget.spend(_STEPS_PER_COMMAND + len(state.variables.values))
            if command.function:
                self._define(command.function, bodies[command.function])
            else:
                self._run_command(command, state)

    def _define(self, name: str, body: list[shell.Command]) -> None:
        first = body[0]
        outside = tuple(start for start in first.subshells if start < first.function_start)
        self._shell_of(outside).functions[name] = _Function(self._source, body, self._is_certain)

    def _shell_of(self, subshells: tuple[int, ...]) -> _Shell:
        if len(subshells) > _MAX_DEPTH:
            raise BudgetExceeded(phrase("limit.script-depth"))
        if subshells not in self._shells:
            self._shells[subshells] = self._shell_of(subshells[:-1]).subshell()
        return self._shells[subshells]

    def _run_command(self, command: shell.Command, state: _Shell) -> None:
        origin = self._source.locate(command.start, command.end)
        step = FileStep(origin, self._is_certain and not command.is_conditional)
        if command.is_unparsed:
            self._files.run_unread_code(step)
            step = replace(step, is_certain=False)

        words = list(self._words(command, state.variables))
        standard_input = self._input(command, state, step)
        output = File()
        if not words or words[0].text in _DECLARATIONS:
            if command.program in _LOCAL_DECLARATIONS and state.shadowed is not None:
                _declare_locals(command, state, step)
            self._declare(command, words, state.variables, step)
        elif not self._run_builtin(command, words, state, step):
            assigned = dict(self._assignments(command, state.variables))
            environment = state.variables.inherited(assigned)
            call = Call("", tuple(words), step, state.directory, environment, standard_input)
            program = _without_wrappers(call, self._files.budget)
            output = self._evaluator.call(program) if program else output
        elif words[0].text in (*state.functions, "eval", "source", "."):
            output = File.unknown(origin)
        self._write_output(command, output, state, step)

    def _located(
        self, command: shell.Command, parts: Sequence[str]
    ) -> Iterator[tuple[str, Origin]]:
        """Yield parts of a command with their locations."""
        position = 0
        for part in parts:
            start = max(command.text.find(part, position), 0)
            position = start + len(part)
            yield part, self._source.locate(command.start + start, command.start + position)

    def _words(self, command: shell.Command, variables: Variables) -> Iterator[Word]:
        for raw, origin in self._located(command, command.raw_words):
            for word in expand_fields(raw, origin, variables):
                self._files.budget.write(len(word.text))
                self._files.budget.spend()
                yield word

    def _assignments(
        self, command: shell.Command, variables: Variables
    ) -> Iterator[tuple[str, Word]]:
        for raw, origin in self._located(command, command.assignments):
            match = _ASSIGNMENT.fullmatch(raw)
            if match is None:
                continue
            name, index, plus, value = match.groups()
            if index or value.startswith("("):  # Arrays are not evaluated.
                yield name, Word(f"$({name})", origin)
                continue
            word = expand_word(f"${{{name}:-}}{value}" if plus else value, origin, variables)
            self._files.budget.write(len(word.text))
            yield name, word

    def _declare(
        self, command: shell.Command, words: Sequence[Word], variables: Variables, step: FileStep
    ) -> None:
        names = [word.text for word in words[1:]]
        if not all(map(is_known, names)):  # export $(cat .env)
            variables.forget_all()
        for name, word in self._assignments(command, variables):
            names.append(name)
            if step.is_certain:
                variables.assign(name, word)
            else:
                variables.forget(name, word.origin)
        if command.program == "export":
            variables.exported.update(names)

    def _run_builtin(
        self, command: shell.Command, words: Sequence[Word], state: _Shell, step: FileStep
    ) -> bool:
        """Evaluate a command that changes the shell itself. Return False for any other."""
        name, *operands = (word.text for word in words)
        if name in state.functions:
            self._call_function(command, words, state, step)
        elif name in ("cd", "pushd", "popd"):
            state.change_directory(_new_directory(operands, state, step), step.origin)
        elif name in ("source", "."):
            self._include(absolute("".join(operands[:1]), state.directory), state, step)
        elif name == "eval":
            self._files.run_unread_code(step)
            state.variables.forget_all()
        elif name in ("((", "let"):
            for variable in _IDENTIFIER.findall(command.text):
                state.variables.forget(variable, step.origin)
        elif name == "exit":
            self._exit(command, operands, step)
        elif name == "return":
            self._is_certain = False
        else:
            for variable in _variables_set_by(name, operands):
                state.variables.forget(variable, step.origin)
            return name in _VARIABLE_READERS
        return True

    def _call_function(
        self, command: shell.Command, words: Sequence[Word], state: _Shell, step: FileStep
    ) -> None:
        name, *arguments = words
        function = state.functions[name.text]
        call = Call(name.text, tuple(arguments), step, state.directory, state.variables, None)
        file_commands.invalidate_named_paths(call, self._files)  # `$@` is not expanded.
        if any(redirect.operator == "|" for redirect in command.redirects):
            state = state.subshell()
        # Shells differ in whether such an assignment lasts after the call.
        for variable, word in self._assignments(command, state.variables):
            state.variables.forget(variable, word.origin)

        values = state.variables.values
        outer = state.shadowed
        state.shadowed = {number: values.pop(number, None) for number in _PARAMETERS}
        for number, argument in zip(_PARAMETERS, arguments, strict=False):
            values[number] = argument
            if not is_known(argument.text):
                break  # It may be any number of words.
        is_certain = step.is_certain and function.is_certain
        self._evaluator.run_commands(function.source, function.commands, state, is_certain)
        state.restore_shadowed()
        state.shadowed = outer

    def _include(self, path: str, state: _Shell, step: FileStep) -> None:
        file = self._files.read(path)
        if file.lines:
            source = file.as_source()
            is_certain = step.is_certain and all(line.is_certain for line in file.lines)
            self._evaluator.run_commands(source, self._evaluator.parse(source), state, is_certain)
        if not file.is_whole and not _SHELL_PROFILE.fullmatch(path):
            self._files.run_unread_code(step)
            state.variables.forget_all()

    def _exit(self, command: shell.Command, operands: Sequence[str], step: FileStep) -> None:
        is_in_function = self._shells[()].shadowed is not None
        if not (command.is_conditional or command.subshells or is_in_function):
            self._has_exited = True
            return
        # A script that fails deploys nothing. After `||`, a bare `exit` passes the failure on.
        status = "".join(operands)
        follows_failure = self._source.content[: command.start].rstrip().endswith("||")
        is_failure = status.isdecimal() and status != "0"
        is_failure |= follows_failure and status in ("", "${?}")
        if not is_failure:
            self._evaluator.early_exit = self._evaluator.early_exit or step.origin

    def _input(self, command: shell.Command, state: _Shell, step: FileStep) -> File | None:
        redirect = command.redirect_of(shell.STDIN)
        if redirect is None:
            return None
        if redirect.operator == "|":
            return self._pipes.pop(redirect.start, File.unknown(step.origin))
        if redirect.operator in ("<<", "<<-"):
            return self._here_document(redirect, state.variables)
        word = expand_word(redirect.target, step.origin, state.variables)
        if redirect.operator == "<<<":
            return File.of_text(f"{word.text}\n", word.origin)
        return self._files.read(absolute(word.text, state.directory))

    def _here_document(self, redirect: shell.Redirect, variables: Variables) -> File:
        is_quoted = any(quote in redirect.target for quote in "'\"\\")
        pattern = _RAW_LINE if is_quoted else _HEREDOC_LINE
        lines: list[Line] = []
        position = redirect.body.start
        while match := pattern.match(self._source.content, position, redirect.body.stop):
            position = match.end()
            text = match[0].replace("\r\n", "\n")
            start = position - len(match[0].lstrip())
            origin = self._source.locate(start, max(start, match.start() + len(match[0].rstrip())))
            if redirect.operator == "<<-":
                text = text.lstrip("\t")
            word = Word(text, origin) if is_quoted else expand_line(text, origin, variables)
            self._files.budget.write(len(word.text))
            lines += File.of_text(word.text, word.origin).lines
        return File(tuple(lines))

    def _write_output(
        self, command: shell.Command, output: File, state: _Shell, step: FileStep
    ) -> None:
        last = command.redirect_of(shell.STDOUT)
        if last is not None and last.operator == "|":
            self._write_pipe(last.start, output, step)
        for redirect in command.redirects:
            if redirect.writes_file and not redirect.target.startswith(">("):
                text = output if redirect is last else File()
                if command.program == "exec" or redirect.descriptor != shell.STDOUT:
                    text = File.unknown(step.origin)
                self._write_file(redirect, text, state, step)

    def _write_pipe(self, pipe: int, output: File, step: FileStep) -> None:
        if pipe in self._pipes or not step.is_certain:
            output = self._pipes.get(pipe, File()).followed_by(output, step)
        self._files.budget.spend(len(output.lines))
        self._pipes[pipe] = output

    def _write_file(
        self, redirect: shell.Redirect, text: File, state: _Shell, step: FileStep
    ) -> None:
        if redirect.start in self._opened:
            self._files.append(self._opened[redirect.start], text, step)
            return
        target = expand_word(redirect.target, step.origin, state.variables)
        path = absolute(target.text, state.directory)
        self._opened[redirect.start] = path
        if redirect.appends:
            self._files.append(path, text, step)
        else:
            self._files.write(path, text, step)


def _declare_locals(command: shell.Command, state: _Shell, step: FileStep) -> None:
    if any(word.startswith("-") and "g" in word for word in command.words):
        return
    for assignment in command.assignments:
        state.make_local(assignment.partition("=")[0], step)
    for name in filter(_IDENTIFIER.fullmatch, command.words[1:]):
        state.make_local(name, step)
        state.variables.forget(name, step.origin)


def _new_directory(operands: Sequence[str], state: _Shell, step: FileStep) -> str:
    if len(operands) != 1 or operands == ["-"] or not step.is_certain:
        return UNKNOWN_DIRECTORY
    return absolute(operands[0], state.directory)


def _variables_set_by(program: str, operands: Sequence[str]) -> Sequence[str]:
    if program in _VARIABLE_READERS:
        return [operand.partition("=")[0] for operand in operands]
    if program == "shift" or (program == "set" and _sets_parameters(operands)):
        return _PARAMETERS
    if program in ("for", "select"):
        return operands[:1]
    return operands[1:2] if (program, *operands[:1]) == ("printf", "-v") else ()


def _sets_parameters(operands: Sequence[str]) -> bool:
    return "--" in operands or not "".join(operands).startswith(("-", "+"))


def _without_wrappers(call: Call, budget: Budget) -> Call | None:
    """Return the call whose program and arguments are those of `call`; None if it has none."""
    while call.arguments:
        # Each wrapper copies the remaining words and the variables.
        budget.spend(len(call.arguments) + len(call.environment.values))
        program, *words = call.arguments
        call = replace(call, path=program.text, arguments=tuple(words))
        if call.program in _USER_SWITCHES:
            call = _as_other_user(call)
        if call.program == "su" or (call.program == "runuser" and "-u" not in call.texts):
            scripts = parse_arguments(words, ("-c", "--command", "-s")).values("-c", "--command")
            option = replace(program, text="-c")
            return replace(call, path="sh", arguments=(option, scripts[-1]) if scripts else ())
        if call.program not in programs.WRAPPERS or not call.is_system_program:
            return call
        call = _unwrapped(call)
    return replace(call, path="sh") if call.program == "sudo" else None  # sudo -i <<EOF


def _as_other_user(call: Call) -> Call:
    """Return a call without the caller's variables, and in the user's home for a login."""
    options = parse_arguments(call.arguments, ("-u", "-g", "-c"), stops_at_operand=True)
    is_login = options.has("-i", "-l", "--login") or call.texts[:1] == ["-"]
    directory = UNKNOWN_DIRECTORY if is_login else call.directory
    return replace(call, directory=directory, environment=Variables(is_complete=False))


def _unwrapped(call: Call) -> Call:
    """Return a wrapper's call with only the words of the command that it runs."""
    options = programs.WRAPPERS[call.program]
    arguments = parse_arguments(call.arguments, options, stops_at_operand=True)
    words = arguments.operands
    if call.program == "command" and arguments.has("-v", "-V"):
        words = []
    if call.program in programs.WRAPPERS_WITH_OPERAND:
        words = words[1:]
    assigned = {}
    while words and (assignment := _ASSIGNMENT.fullmatch(words[0].text)):
        assigned[assignment[1]] = replace(words.pop(0), text=assignment[4])
    return replace(call, arguments=tuple(words), environment=call.environment.inherited(assigned))
