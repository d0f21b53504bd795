"""The shell commands in a file of any format, without its comments, messages and tests."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from posixpath import basename

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import is_test_or_documentation
from kafkalint.interpreters.commands.invocations import Script
from kafkalint.syntax import shell, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

ScriptFilter = Callable[[str], bool]
"""Returns whether a text is worth parsing as a script."""

_TEMPLATE_SUFFIX = regex(r"\.(?:j2|tpl|tmpl|tftpl|template|erb|gotmpl)\Z")
_MAKEFILE = regex(r"(?i)\A(?:(?:gnu)?makefile|justfile)|\.mk\Z")
_TEXT_SUFFIXES = (".txt", ".text", ".org", ".out", ".patch", ".diff", ".properties")
_PROSE_KEYS = frozenset(
    "name description desc summary message msg fail_msg error_message title comment "
    "annotations output outputs".split()
)
_ARGUMENT_KEYS = ("entrypoint", "command", "args", "argv")

_MAKE_ASSIGNMENT = regex(r"(?:export +)?(\w+) *[:?]?= *(.*)")
_MAKE_TARGET = regex(r"([^\s:=#][^:=]*):(?!=)")
_MAKE_VARIABLE = regex(r"(?<!\$)\$\((\w+)\)")
_MAX_LINE = 10_000
_MAX_MAKE_VALUE = 2_000
_LOGICAL_LINE = regex(r"(?:\\\r?\n|[^\n])+")
_MESSAGE = regex(r"\b(?:echo|printf) [^\n;&|]*|\A[ -]*+(?:name|description): .*")
_FOLDED_LINE = regex(r"(?<!\\)(?<!\\\r)\n(?=[ \t]++--?\w)")
"""The line break before an option, in a command that YAML folds."""
_CHAINED_LINE = regex(r"(?:&&|;)[ \t]*+\\\r?\n")
_CONTINUATION = regex(r"\\\r?\n")
_COMMENT = regex(r"\s*(?:#|//|;|\*\s+[A-Za-z]|<!--)")
_PROSE_BLOCK = regex(
    r'(?ms)^[ \t]*(?:/\*.*?(?:\*/|\Z)|\{#.*?(?:#\}|\Z)|output "[^"\n]*" \{$.*?(?:^\}|\Z))'
)
"""A block comment, or an output of Terraform, which is only displayed."""
_LINE_PREFIX = regex(r"\s*(?:- +)?(?:RUN +|(?P<key>[\w.-]+) *(?:=>?|: ) *[-@+!]*)?")
_STRING = regex(r"""(?s)(?<!\\)"((?:\\.|[^"\\])*+)"|'([^']*+)'""")


def scripts(text: Text, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the scripts in a file that pass `is_relevant`."""
    name = _TEMPLATE_SUFFIX.sub("", basename(text.path))
    if name.endswith(_TEXT_SUFFIXES):
        return
    if is_makefile(name):
        yield from _recipes(text, is_relevant)
    elif name.endswith((".sh", ".bash")) or text.content.startswith("#!"):
        yield from _shell_scripts(Script(text), is_relevant)
    elif roots := documents(text):
        for root in roots:
            yield from document_scripts(root, is_relevant)
    else:
        yield from _line_scripts(text, is_relevant)


def is_makefile(path: str) -> bool:
    """Return whether a file holds the recipes of Make or just."""
    return _MAKEFILE.search(basename(path)) is not None


def documents(text: Text) -> list[Node]:
    """Return the documents of a YAML or JSON file; none for other or invalid files."""
    return yaml.roots(text) if text.path.endswith((".yaml", ".yml", ".json")) else []


def _shell_scripts(script: Script, is_relevant: ScriptFilter) -> Iterator[Script]:
    if shell.exceeds_limits(script.text.content):
        yield from _line_scripts(script.text, is_relevant)
    else:
        yield script


def document_scripts(root: Node, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the strings and argument lists of a document that pass `is_relevant`."""
    if "test" not in root.word("metadata", "annotations", "helm.sh/hook"):
        yield from _node_scripts(root, is_relevant, {})


def _node_scripts(
    node: Node, is_relevant: ScriptFilter, environment: dict[str, Value[str]]
) -> Iterator[Script]:
    if isinstance(node, Scalar) and is_relevant(node.text):
        text = node.embedded_text()
        manifests = yaml.mappings(text) if node.text.startswith(("apiVersion:", "---")) else []
        for manifest in manifests:
            yield from document_scripts(manifest, is_relevant)
        if not manifests:
            yield from _shell_scripts(Script(text, environment), is_relevant)
    elif isinstance(node, Sequence):
        for item in node:
            yield from _node_scripts(item, is_relevant, environment)
    elif isinstance(node, Mapping):
        environment = environment | _environment(node)
        line = _argument_line(node)
        if line and is_relevant(line.content):
            yield Script(line, environment)
        for key, entry in node.entries.items():
            if not _is_prose(key):
                yield from _node_scripts(entry.value, is_relevant, environment)


def _is_prose(key: str) -> bool:
    return key.lower() in _PROSE_KEYS or key.endswith(".md") or is_test_or_documentation(key)


def _environment(node: Mapping) -> dict[str, Value[str]]:
    """Return the literal variables of a container or of a CI job."""
    variables = node.get("env") or node.get("variables")
    texts = {}
    if isinstance(variables, Mapping):
        texts = {name: variables.word(name) for name in variables.entries}
    elif isinstance(variables, Sequence):
        texts = {item.word("name"): item.word("value") for item in variables}
    return {name: Value(text) for name, text in texts.items() if text}


def _argument_line(node: Mapping) -> Text | None:
    """Return the command in a list of arguments, unless it passes a script to a shell."""
    words: list[Scalar] = []
    for key in _ARGUMENT_KEYS:
        words += [item for item in node.sequence(key) or () if isinstance(item, Scalar)]
    if not words or basename(words[0].text) in ("sh", "bash"):
        return None
    line = " ".join(_as_shell_word(word.text) for word in words)
    return Text(words[0].path, line, within=words[0].span)


def _as_shell_word(argument: str) -> str:
    # Kubernetes refers to variables as Make does.
    word = _MAKE_VARIABLE.sub(r"${\1}", argument)
    return shell_words.quote(word) if " " in word else word


def logical_lines(text: Text) -> Iterator[Text]:
    """Yield the lines with their continuations, except comments."""
    content = _PROSE_BLOCK.sub(lambda block: "\n" * block[0].count("\n"), text.content)
    number = text.line
    position = 0
    for match in _LOGICAL_LINE.finditer(content):
        number += content.count("\n", position, match.start())
        position = match.start()
        if not _COMMENT.match(match[0]):
            yield from _within_limit(text._replace(content=match[0], line=number))


def _within_limit(line: Text) -> Iterator[Text]:
    """Yield a line, or each of its commands if it is a chain that exceeds the limit."""
    if len(line.content) <= _MAX_LINE:
        yield line
        return
    number = line.line
    for command in _CHAINED_LINE.split(line.content):
        yield line._replace(content=command[:_MAX_LINE], line=number)
        number += command.count("\n") + 1


def command_lines(text: Text) -> dict[int, str]:
    """Return the lines by number, joined with their continuations and without messages."""
    code = text._replace(content=_FOLDED_LINE.sub("\\\\\n", text.code))
    lines = {}
    for line in logical_lines(code):
        joined = _CONTINUATION.sub(" ", line.content)
        lines[line.line] = _MESSAGE.sub("", joined)
    return lines


def _recipes(text: Text, is_relevant: ScriptFilter) -> Iterator[Script]:
    variables: dict[str, str] = {}

    def value_of(reference: re.Match[str]) -> str:
        return variables.get(reference[1], reference[0])

    is_test = False
    for line in logical_lines(text):
        content = _MAKE_VARIABLE.sub(value_of, line.content)
        if assignment := _MAKE_ASSIGNMENT.match(content.replace("\\\n", " ")):
            variables[assignment[1]] = assignment[2][:_MAX_MAKE_VALUE]
        elif target := _MAKE_TARGET.match(content):
            is_test = is_test_or_documentation(target[1])
        elif not is_test and is_relevant(content):
            yield Script(line._replace(content=content.lstrip("\t @+-").replace("$$", "$")))


def _line_scripts(text: Text, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the commands of units, Dockerfiles, provisioners and other formats, line by line."""
    for line in logical_lines(text):
        prefix = _LINE_PREFIX.match(line.content)
        if not is_relevant(line.content) or prefix is None or _is_prose(prefix["key"] or ""):
            continue
        command = line.content[prefix.end() :]
        if not command.startswith(('"', "'", "[")):
            yield Script(line._replace(content=command))
            continue
        strings = [double or single for double, single in _STRING.findall(command)]
        is_argument_list = all(" " not in string for string in strings)
        separator = " " if is_argument_list else "; "
        yield Script(line._replace(content=separator.join(strings).replace('\\"', '"')))
