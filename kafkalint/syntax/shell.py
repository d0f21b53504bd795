"""Split shell scripts into simple commands with tree-sitter-bash, without running them."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from typing import TYPE_CHECKING, NamedTuple

from kafkalint.core import memo
from kafkalint.core.regex import regex
from kafkalint.syntax import comments

if TYPE_CHECKING:
    from tree_sitter import Node, Parser

# Limits for parsing: the grammar needs quadratic time for long runs of operators.
MAX_CHARACTERS = 100_000
MAX_OPERATORS = 2_000
MAX_HEREDOCS = 50
_MAX_NESTED_SHELLS = 4

_SHELL = r"(?<![\w./-])(?:/usr)?(?:/bin/)?(?:ba|z|a|da)?sh"
_SHELL_CALL = regex(rf"(?:{_SHELL}\s+|\A)(?:(?:-\w+|pipefail)\s+){{0,5}}-(?=\w*c)\w+\s+")
_SHELL_OPTION = regex(r"-(?<!\S-)\w*?c")
"""The part of `_SHELL_CALL` that begins with a literal, and so is found many times as fast."""
_SHELL_READS_INPUT = regex(rf"(?:{_SHELL}(?: -\w+)?|\bssh(?: -\S+(?: [^\s-]\S*)?){{0,8}} \S+) *\Z")
_TEMPLATE_TAG = regex(
    r"<< *(?:parameters|pipeline)\.[\w.-]+ *>>|\{\{[^{}\n]*\}\}|\$\{[\w-]++(?:[.(]|::)[^{}\n]*+\}"
)
"""A tag of CircleCI, Jinja or Go, or an expression of Terraform or CloudFormation."""
_CONTINUATION = regex(r"(?m)(?P<comment>^[ \t]*+#[^\r\n]*+)|\\[ \t\r]*\n|\r")
"""A backslash at the end of a comment continues nothing."""
_ASSIGNMENTS = ("variable_assignment", "variable_assignments")
_COMMANDS = ("command", "declaration_command", "unset_command", "test_command", *_ASSIGNMENTS)
_COMMAND_SEQUENCES = ("list", "pipeline", "program", "redirected_statement")
_BLOCKS = ("case_statement", "c_style_for_statement", "do_group")
_SUBSTITUTIONS = ("command_substitution", "process_substitution")
_STRAY_WORDS = ("word", "command_name", "concatenation", "string_content")
_TESTS = ("test_command", "negated_command", "||", "((")
_LEAVES = ("heredoc_body", *_TESTS)
"""The nodes without children that say something about a command."""
_TEST_PROGRAMS = frozenset("test grep egrep false command which type id pgrep mountpoint".split())
_REDIRECTS = ("file_redirect", "herestring_redirect", "heredoc_redirect")
_ARMS = ("if_statement", "elif_clause", "else_clause", "case_item", "while_statement")
_COMPARED_WORD = regex(r"""[^!|\n]{0,200}?\s==?\s*["']?([\w-]+)[^!|\n]*""")
_PIPES = ("|", "|&")
_OUTPUT_OPERATORS = (">", ">>", ">|", "&>", "&>>")
_OPERATOR = regex(r"(\d{0,3})(<<<|<<-?|<>|<&?|&?>[>|&]?)\s*")

STDIN = 0
STDOUT = 1

_PARENTHESES = r"\((?:[^()\n]|\((?:[^()\n]|\([^()\n]*+\))*+\))*+\)"
EXPANSION = rf"\${_PARENTHESES}|`[^`]*+`|\$\{{[^{{}}\n]*+\}}|\$\w+"
"""The pattern of a variable or a command substitution."""
_QUOTED = rf"\"(?:{EXPANSION}|[^\"])*+\"|'[^']*+'"
WORD = rf"(?:{_QUOTED}|{EXPANSION}|\\\S|[^\s;&|\"')\\])*+"
"""The pattern of a word. Quotes and substitutions may contain spaces."""


@dataclass(frozen=True)
class Redirect:
    """A redirection, or one end of a pipe.

    Attributes:
        start: Its offset in the script. The commands of a group share it, as do the ends of a pipe.
        operator: ">", ">>", "<", "<<", "<<-", "<<<", "|" and so on.
        descriptor: The file descriptor that it changes.
        target: The word after the operator, with its quotes.
        body: The offsets of the lines of a here-document.
    """

    start: int
    operator: str
    descriptor: int
    target: str = ""
    body: range = range(0)

    @property
    def writes_file(self) -> bool:
        """Whether `target` is a file that it opens for writing."""
        return self.operator in _OUTPUT_OPERATORS

    @property
    def appends(self) -> bool:
        """Whether it keeps the text that its file has."""
        return self.operator.endswith(">>")


class Branch(NamedTuple):
    """One way through a conditional statement.

    Attributes:
        statement: The offset of the statement, which the branches that exclude each other share.
        start: Its own offset.
        label: The patterns of a `case`, or the word with which an `if` compares a variable, or "".
    """

    statement: int
    start: int
    label: str = ""


class Command(NamedTuple):
    """A simple command, an assignment or the header of a `for` loop.

    Attributes:
        start: The offset of `text` in the script, in characters.
        text: The source text, including assignments and redirections to files.
        words: The program and its arguments, unexpanded and without outer quotes. Text that
            cannot be parsed is a single word.
        in_block: Whether it is in a branch, a loop or text that cannot be parsed.
        is_guarded: Whether it follows `||`, or a test and `&&`.
        is_substituted: Whether it is in a substitution such as `$(...)`.
        raw_words: The words with their quotes.
        assignments: The variables that it sets, as `NAME=value`.
        redirects: Those of the enclosing groups and then its own, so that the last one wins.
        function: The name of the function whose body it is in, or "".
        function_start: The offset of that function's definition.
        subshells: The offsets of the enclosing subshells and substitutions, outermost first.
        is_unparsed: Whether its words or redirections may differ from what a shell makes of it.
        branches: The enclosing branches, outermost first.
        loop_end: For the header of a `for` loop, the offset after its body.
    """

    start: int = 0
    text: str = ""
    words: tuple[str, ...] = ()
    in_block: bool = False
    is_guarded: bool = False
    is_substituted: bool = False
    raw_words: tuple[str, ...] = ()
    assignments: tuple[str, ...] = ()
    redirects: tuple[Redirect, ...] = ()
    function: str = ""
    function_start: int = 0
    subshells: tuple[int, ...] = ()
    is_unparsed: bool = False
    branches: tuple[Branch, ...] = ()
    loop_end: int = 0

    @property
    def end(self) -> int:
        """The offset after `text`."""
        return self.start + len(self.text)

    @property
    def is_conditional(self) -> bool:
        """Whether the script may run without it."""
        return self.in_block or self.is_guarded or bool(self.function)

    @property
    def program(self) -> str:
        """The first word, or "" for an assignment."""
        return self.words[0] if self.words else ""

    @property
    def outputs(self) -> tuple[str, ...]:
        """The files to which its output is redirected, as written."""
        return tuple(redirect.target for redirect in self.redirects if redirect.writes_file)

    @property
    def appends(self) -> bool:
        """Whether its standard output is appended to a file."""
        redirect = self.redirect_of(STDOUT)
        return redirect is not None and redirect.appends

    def redirect_of(self, descriptor: int) -> Redirect | None:
        """Return the redirection that determines a file descriptor, or None."""
        for redirect in reversed(self.redirects):
            if redirect.descriptor == descriptor:
                return redirect
        return None


@lru_cache(maxsize=64)
def commands(script: str) -> tuple[Command, ...]:
    """Return the commands of a script in source order.

    `sh -c SCRIPT` is replaced by the commands of SCRIPT, which may be unquoted because readers
    join a container's arguments with spaces. A script over the limits is only split into lines.
    """
    return _commands(script, _MAX_NESTED_SHELLS)


@lru_cache(maxsize=64)
def own_commands(script: str) -> tuple[Command, ...]:
    """Return the commands of a script in source order, with `sh -c SCRIPT` as one command."""
    return _commands(script, 0)


def function_bodies(script: Sequence[Command]) -> dict[str, list[Command]]:
    """Return the commands of each function, as they run when it is called.

    If a function has several definitions, the commands of all of them are conditional.
    """
    bodies: dict[str, list[Command]] = {}
    for command in script:
        if command.function:
            bodies.setdefault(command.function, []).append(command._replace(function=""))
    for name, body in bodies.items():
        if body[0].function_start != body[-1].function_start:
            bodies[name] = [command._replace(in_block=True) for command in body]
    return bodies


def without_shell_call(line: str) -> str:
    """Blank the `sh -c` before an unquoted script, as in a container's joined arguments."""
    call = _SHELL_CALL.search(line.partition("\n")[0] + "\n")
    if call is None or line.startswith(("'", '"'), call.end()):
        return line
    return " " * call.end() + line[call.end() :]


@lru_cache(maxsize=64)
def without_comments(script: str) -> str:
    """Replace comments with spaces. The interpreter line, strings and here-documents stay."""
    if "#" not in script or exceeds_limits(script):
        return comments.without_comments(script)
    characters = list(script)
    for comment in _Script(script, 0).comments():
        characters[comment] = " " * (comment.stop - comment.start)
    return "".join(characters)


@memo.per_audit
def _commands(script: str, nested_shells: int) -> tuple[Command, ...]:
    if exceeds_limits(script):
        return tuple(_unparsed_lines(script))
    return tuple(_Script(script, nested_shells).commands(Command())) if script.strip() else ()


def exceeds_limits(script: str) -> bool:
    """Return whether a script is too large to be parsed as a whole."""
    return (
        len(script) > MAX_CHARACTERS
        or sum(map(script.count, "|()<>")) > MAX_OPERATORS
        or script.count("<<") > MAX_HEREDOCS
    )


def _unparsed_lines(script: str) -> Iterator[Command]:
    start = 0
    for line in script.split("\n"):
        yield Command(start, line, (line,), in_block=True, is_unparsed=True)
        start += len(line) + 1


@cache
def _parser() -> Parser:
    import tree_sitter_bash
    from tree_sitter import Language, Parser

    return Parser(Language(tree_sitter_bash.language()))


class _Script:
    def __init__(self, source: str, nested_shells: int) -> None:
        self._source = source
        self._nested_shells = nested_shells
        # Every replacement keeps the length, so byte offsets are offsets into `source`.
        masked = _TEMPLATE_TAG.sub(lambda tag: "_" * len(tag[0]), source)
        masked = _CONTINUATION.sub(lambda match: match["comment"] or " " * len(match[0]), masked)
        self._script_starts: set[int] = set()
        if nested_shells and _SHELL_OPTION.search(masked):
            self._script_starts = {call.end() for call in _SHELL_CALL.finditer(masked)}
            masked = _SHELL_CALL.sub(lambda call: " " * len(call[0]), masked)
        self._masked = masked + "\n"
        self._tree = _parser().parse(self._masked.encode("ascii", "replace"))
        self._redirect_ends: dict[int, int] = {}
        self._predicates: set[str] = set()  # the functions that contain a test
        self._unparsed_ends: set[int] = set()
        self._redirects: dict[int, list[Redirect]] = {}  # by the end of the redirected node
        self._pipes: dict[int, Redirect] = {}  # by the start of the node that reads from it

    def commands(self, outer: Command) -> Iterator[Command]:
        """Yield the commands, with the offset and the flags of `outer` applied."""
        root = self._tree.root_node
        last_test = -1
        pending = [(root, root, outer)]
        while pending:
            node, parent, context = pending.pop()
            # Operands are visited from left to right, so a test in this list precedes `node`.
            if last_test >= _start_of_list(parent):
                context = context._replace(is_guarded=True)
            if self._is_test(node):
                last_test = node.start_byte
                self._predicates.add(context.function)
            context = self._redirected(node, context)
            if self._nested_shells and (span := self._nested_script(node)):
                nested = _Script(self._source[span], self._nested_shells - 1)
                start = outer.start + span.start
                subshells = (*context.subshells, start)
                yield from nested.commands(context._replace(start=start, subshells=subshells))
                continue
            if parts := _command_parts(node, parent.type):
                command = self._command(parts, context)
                if node.type == "for_statement":
                    command = command._replace(loop_end=context.start + node.end_byte)
                yield command
            context = self._context_inside(node, context)
            children = node.children
            if node.type != "ERROR":  # Most nodes are words and punctuation.
                children = [item for item in children if item.child_count or item.type in _LEAVES]
            pending += [(child, node, context) for child in reversed(children)]

    def comments(self) -> Iterator[slice]:
        """Yield the spans of the comments, except the interpreter line."""
        pending = [self._tree.root_node]
        while pending:
            node = pending.pop()
            pending += node.children
            is_interpreter = node.start_byte == 0 and self._source.startswith("#!")
            if node.type == "comment" and not is_interpreter:
                yield slice(node.start_byte, node.end_byte)

    def _text(self, node: Node) -> str:
        return self._source[node.start_byte : node.end_byte]

    def _is_test(self, node: Node) -> bool:
        if node.type == "command_name":
            return self._text(node) in _TEST_PROGRAMS or self._text(node) in self._predicates
        return node.type in _TESTS

    def _nested_script(self, node: Node) -> slice | None:
        """Return the span of a quoted script or a here-document that is passed to a shell."""
        if node.type == "heredoc_body" and node.parent:
            end = node.parent.start_byte
            line_start = self._source.rfind("\n", 0, end) + 1
            is_script = _SHELL_READS_INPUT.search(self._source, line_start, end)
            return slice(node.start_byte, node.end_byte) if is_script else None
        if node.type != "command" or not self._script_starts:
            return None
        for child in node.children:
            quote = self._text(child)[:1]
            if child.start_byte in self._script_starts and quote in ("'", '"'):
                return slice(child.start_byte + 1, self._source.rfind(quote, 0, node.end_byte))
        return None

    def _command(self, parts: list[Node], context: Command) -> Command:
        start = parts[0].start_byte
        end = parts[-1].end_byte
        redirects = [self._redirect(part) for part in parts if part.type in _REDIRECTS]
        words, assignments = self._words_and_assignments(parts)
        return context._replace(
            start=context.start + start,
            text=self._source[start : self._redirect_ends.get(end, end)],
            words=tuple(word.strip("\"'") for word in words),
            raw_words=tuple(words),
            assignments=tuple(assignments),
            redirects=(*context.redirects, *redirects),
            # The grammar takes the path in `[ -e / ]` for an operator, and reads on.
            is_unparsed=context.is_unparsed or (parts[0].type == "[" and parts[-1].is_missing),
        )

    def _words_and_assignments(self, parts: list[Node]) -> tuple[list[str], list[str]]:
        """Return their texts. The grammar splits some assignments, as in `A=$B:1,$C.d-$E`."""
        words: list[str] = []
        assignments: list[str] = []
        assignment_end = -1
        for part in parts:
            if part.type in _REDIRECTS:
                continue
            if part.start_byte == assignment_end:
                assignments[-1] += self._text(part)
            elif part.type == "variable_assignments":
                assignments += map(self._text, part.children)
            elif part.type == "variable_assignment":
                assignments.append(self._text(part))
            else:
                words.append(self._text(part))
                continue
            assignment_end = part.end_byte
        return words, assignments

    def _redirected(self, node: Node, context: Command) -> Command:
        """Return the context with the redirections and pipes that apply to a node.

        The grammar attaches the redirection of `a && b > file` to the whole list. It is therefore
        recorded by its position, and applied to the command or group that ends there.
        """
        if node.type == "redirected_statement":
            self._record_redirects(node)
        elif node.type == "pipeline":
            self._record_pipes(node)
        if node.type in _COMMAND_SEQUENCES:
            return context

        redirects = self._redirects.pop(node.end_byte, [])
        if node.start_byte in self._pipes:
            redirects.insert(0, self._pipes.pop(node.start_byte))
        if redirects:
            context = context._replace(redirects=(*context.redirects, *redirects))
        if node.end_byte in self._unparsed_ends:
            context = context._replace(is_unparsed=True)
        return context

    def _record_redirects(self, statement: Node) -> None:
        body = statement.child_by_field_name("body")
        if body is None:
            return
        redirects = self._redirects.pop(statement.end_byte, [])
        for node in _redirect_nodes(statement):
            redirects.append(self._redirect(node))
            if not self._is_parsed_as_in_shell(node):
                self._unparsed_ends.add(body.end_byte)
        self._redirects[body.end_byte] = redirects
        for child in statement.children:
            if child.type == "file_redirect":
                self._redirect_ends[body.end_byte] = child.end_byte
            elif child.type == "heredoc_redirect":
                self._record_pipe_after_heredoc(child, body)

    def _record_pipes(self, pipeline: Node) -> None:
        for token in pipeline.children:
            if token.type not in _PIPES or token.next_named_sibling is None:
                continue
            reader = token.next_named_sibling
            self._pipes[reader.start_byte] = Redirect(token.start_byte, "|", STDIN)
            if token.prev_sibling:
                self._record_pipe_writer(token.prev_sibling, token)

    def _record_pipe_after_heredoc(self, heredoc: Node, body: Node) -> None:
        # In `cat <<EOF | tee`, the grammar makes `| tee` a part of the redirection.
        for child in heredoc.children:
            if child.type == "pipeline":
                self._record_pipe_writer(body, child.children[0])

    def _record_pipe_writer(self, writer: Node, token: Node) -> None:
        redirects = self._redirects.setdefault(writer.end_byte, [])
        redirects.insert(0, Redirect(token.start_byte, "|", STDOUT))

    def _redirect(self, node: Node) -> Redirect:
        match = _OPERATOR.match(self._masked, node.start_byte)
        if match is None:
            return Redirect(node.start_byte, "", STDOUT)
        number, operator = match.groups()
        default = STDIN if operator.startswith("<") else STDOUT
        redirect = Redirect(node.start_byte, operator, int(number or default))
        target = next((child for child in node.children if child.start_byte >= match.end()), None)
        if target is None:
            return redirect
        redirect = replace(redirect, target=self._text(target))
        if node.type == "heredoc_redirect":
            return replace(redirect, body=self._heredoc_lines(node, target))
        return redirect

    def _heredoc_lines(self, heredoc: Node, delimiter: Node) -> range:
        """Return the offsets of the whole lines; the grammar's body omits leading whitespace."""
        start = self._masked.find("\n", delimiter.end_byte) + 1
        end = self._source.rfind("\n", 0, heredoc.children[-1].start_byte) + 1
        return range(start, max(start, end))

    def _is_parsed_as_in_shell(self, node: Node) -> bool:
        """Return False if a redirection swallows arguments, or a here-document ends elsewhere."""
        has_arguments = len(node.children_by_field_name("destination")) > 1
        if has_arguments or node.child_by_field_name("argument"):
            return False
        if node.type != "heredoc_redirect":
            return True
        redirect = self._redirect(node)
        last_line = self._source[redirect.body.stop :].partition("\n")[0].rstrip("\r")
        if redirect.operator == "<<-":
            last_line = last_line.lstrip("\t")
        return last_line == redirect.target.strip("\"'\\")

    def _context_inside(self, node: Node, context: Command) -> Command:
        """Return the flags that the commands inside `node` inherit."""
        if node.type == "ERROR":
            return context._replace(in_block=True, is_unparsed=True)
        if node.type in _ARMS:
            return context._replace(in_block=True, branches=self._branches(node, context))
        if node.type in _BLOCKS:
            return context._replace(in_block=True)
        if node.type == "function_definition":
            name = node.child_by_field_name("name") or node
            return context._replace(
                in_block=context.in_block or bool(context.function),
                function=self._text(name),
                function_start=node.start_byte,
                is_unparsed=context.is_unparsed or bool(node.child_by_field_name("redirect")),
            )
        if node.type in _SUBSTITUTIONS:
            context = context._replace(is_substituted=True, redirects=())
        if node.type in ("subshell", *_SUBSTITUTIONS):
            return context._replace(subshells=(*context.subshells, context.start + node.start_byte))
        return context

    def _branches(self, arm: Node, context: Command) -> tuple[Branch, ...]:
        start = context.start + arm.start_byte
        outer = context.branches
        if arm.type == "case_item" and arm.parent:
            patterns = "|".join(map(self._text, arm.children_by_field_name("value")))
            return (*outer, Branch(context.start + arm.parent.start_byte, start, patterns))
        label = ""
        if arm.type in ("if_statement", "elif_clause") and arm.named_children:
            compared = _COMPARED_WORD.fullmatch(self._text(arm.named_children[0]))
            label = compared[1] if compared else ""
        if arm.type.endswith("_clause") and outer:  # The grammar nests it in the first branch.
            return (*outer[:-1], Branch(outer[-1].statement, start, label))
        return (*outer, Branch(start, start, label))


def _start_of_list(parent: Node) -> float:
    """Return the offset of the `&&` or `||` list that a node continues, or infinity."""
    if parent.type == "heredoc_redirect" and parent.parent:
        return parent.parent.start_byte
    return parent.start_byte if parent.type == "list" else math.inf


def _redirect_nodes(statement: Node) -> Iterator[Node]:
    for child in statement.children:
        if child.type in _REDIRECTS:
            yield child
            yield from _redirect_nodes(child)


def _command_parts(node: Node, parent_type: str) -> list[Node]:
    if node.type == "for_statement":
        return [child for child in node.children if child.type not in (";", "do_group", "comment")]
    if node.type in _ASSIGNMENTS:
        return [] if parent_type in _COMMANDS else [node]
    if node.type in _COMMANDS:
        return node.children
    if node.type == "compound_statement" and node.children[0].type == "((":
        return node.children
    if node.type == "redirected_statement" and node.child_by_field_name("body") is None:
        return node.children
    return [node] if parent_type == "ERROR" and node.type in _STRAY_WORDS else []
