"""The scripts in a file of any format, with what their jobs and targets give them."""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import replace
from functools import cached_property, lru_cache
from itertools import accumulate
from posixpath import basename

from kafkalint.core import memo, shell_words
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import files, is_test
from kafkalint.interpreters.commands.calls import MESSAGE, Argument, names_other_environment
from kafkalint.interpreters.commands.makefiles import Makefile
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.commands.variables import overridable
from kafkalint.syntax import failures, shell, tree_node, yaml
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Node, Scalar

type ScriptFilter = Callable[[str], object]
"""Returns whether a text is worth parsing as a script."""
type Arguments = Mapping[str, Sequence[Argument]]
ACTION = "uses"
"""The program that stands for a CI action. Its words are the action, and each `input=value`."""

_PROSE_KEYS = frozenset(
    "name description desc summary message msg fail_msg error_message title comment "
    "annotations output outputs help body".split()
)
# The keys of GitHub, GitLab, Azure, CircleCI, CodeBuild, Cloud Build, Task, Ansible and Kubernetes.
_NAME_KEYS = ("name", "environment", "stage", "displayName", "job")
_VARIABLE_KEYS = ("env", "variables", "environment", "vars")
_DIRECTORY_KEYS = ("working-directory", "workingDirectory", "working_directory", "dir", "chdir")
_ARGUMENT_KEYS = ("entrypoint", "command", "args", "argv")
_SCRIPT_KEYS = ("run", "script", "bash", "shell", "command", "cmd", "commands", "cmds")
_CONDITION_KEYS = ("if", "when", "condition", "tags")
_JOB_KEYS = frozenset(
    (*_NAME_KEYS, *_VARIABLE_KEYS, *_DIRECTORY_KEYS, *_ARGUMENT_KEYS, *_SCRIPT_KEYS)
) | {"uses", "task", "extends", "defaults", "if", "on"}
_MAX_TEMPLATES = 20

_CONTAINER_VARIABLE = regex(r"(?<!\$)\$\((\w+)\)")
_EXPORTED = regex(r"(?<!\w)(\w++)(?:=|<<)[^\n]{0,500}GITHUB_ENV|setvariable variable=(\w+)")
_VARIABLE_LINE = regex(r"(?:export )?TF_VAR_")
_LINE_END = regex(r"\n(?<!\\\n)(?<!\\\r\n)")
_CHAINED_LINE = regex(r"(?:&&|;)[ \t]*+\\\r?\n")
_COMMENT = regex(r"\s*(?:#|//|;|\*\s+[A-Za-z]|<!--)")
_PROSE_BLOCK = regex(
    r'(?ms)^[ \t]*(?:/\*.*?(?:\*/|\Z)|[{<]#.*?(?:#[}>]|\Z)|output "[^"\n]*" \{$.*?(?:^\}|\Z))'
)
"""A block comment, or an output of Terraform, which is only displayed."""
_LINE_PREFIX = regex(r"\s*(?:- +)?(?:RUN +|(?P<key>[\w.-]+) *(?:=>?|: ) *[-@+!]*)?")
_STRING = regex(r"""(?s)(?<!\\)"((?:\\.|[^"\\])*+)"|'([^']*+)'""")

_STAGE = regex(r"""\s*(?:stage ?\(["']|def |function )([^"'({]*)""")
_DOCSTRING = regex(r'(?ms)^[ \t]*+r?""".*?"""')
_CONTINUED = regex(r"(?<![\\ \t])[ \t]*+\r?\n(?=[ \t]*+[\"']?-)|[`^,(\[+][ \t]*+\r?\n")
"""The end of a line before an option, or after a sign that its statement goes on."""
_PROGRAM_TO_SHELL = (
    (regex(r"""(?:\$env:)?(TF_VAR_\w+)["'\]]*+ *+[=:] *+"""), r"\1="),
    (regex(r"\$\([^()\n]*+\)|\$\{[^{}\n]*+\}|(?<=\S)\{\w[^{}\n]*+\}|%\w+%|\$[\w:]+"), "$_"),
    (regex(r"""\b[fr](?=["'])|["'`]"""), ""),
    (regex(r"[(){}\[\]]|,(?=\s|-)|(?<![&>])&(?!&)"), " "),
)
"""Replacements that leave the words of a command, however a language quotes and joins them."""


def scripts(
    text: Text, is_relevant: ScriptFilter, arguments: Arguments | None = None
) -> Iterator[Script]:
    """Yield the scripts in a file that pass `is_relevant`, except its tests."""
    return (script for script in all_scripts(text, is_relevant, arguments) if not script.is_test)


def document_scripts(root: Node, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the scripts in a document that pass `is_relevant`, except its tests."""
    found = _Document(root, is_relevant).scripts()
    return (script for script in found if script.mentions(is_relevant) and not script.is_test)


def all_scripts(
    text: Text, is_relevant: ScriptFilter, arguments: Arguments | None = None
) -> Iterator[Script]:
    """Yield the scripts in a file that pass `is_relevant`. `arguments` are those of `make`."""
    found: Iterable[Script] = ()
    language = files.language(text.path, text.content)
    if language == "make":
        found = _recipes(text, arguments or {})
    elif language == "program":
        found = _program_scripts(text, is_relevant)
    elif language == "shell":
        found = _shell_scripts(Script(text), is_relevant)
    elif language == "other" and (roots := documents(text)):
        exported = _exported_names(text.content)
        readers = (_Document(root, is_relevant, exported) for root in roots)
        found = (script for document in readers for script in document.scripts())
    elif language == "other":
        found = _line_scripts(Script(text._replace(content=text.code)), is_relevant)
    else:  # A shell may source a list of variables under any name.
        found = _line_scripts(Script(text), _VARIABLE_LINE.match)
    return (script for script in found if script.mentions(is_relevant))


@lru_cache(maxsize=4)
def documents(text: Text) -> Sequence[Node]:
    """Return the documents of a YAML or JSON file; none for other or invalid files."""
    with failures.probing():  # Its reader reports the error, if a deployment uses it.
        return yaml.roots(text) if text.path.endswith((".yaml", ".yml", ".json")) else []


def named_mappings(
    node: Node, names: tuple[str, ...] = ()
) -> Iterator[tuple[tree_node.Mapping, tuple[str, ...]]]:
    """Yield the mappings of a document, each with the names of its step and job."""
    if isinstance(node, tree_node.Sequence):
        for item in node:
            yield from named_mappings(item, names)
    elif isinstance(node, tree_node.Mapping):
        names = (*_names(node), *names) if names else names
        yield node, names
        for entry in node:
            yield from named_mappings(entry.value, (entry.key.text, *names))


def _recipes(text: Text, arguments: Arguments) -> Iterator[Script]:
    makefile = Makefile(logical_lines(text), arguments, text.path)
    is_one_shell = ".ONESHELL" in text.content or " #!" in text.content
    for lines, names in makefile.recipes():
        job = lines[0].origin(1, 1, 1, 1) if lines else None
        base = Script(text, variables=makefile.variables, names=names, job=job)
        base = replace(base, is_test=any(map(is_test, names)))
        for texts in [lines] if is_one_shell and lines else ([line] for line in lines):
            yield from _joined(texts, base)


def logical_lines(text: Text, is_relevant: ScriptFilter = bool) -> Iterator[Text]:
    """Yield the lines that pass `is_relevant`, with their continuations and except comments."""
    offsets_by_line = _line_offsets(text.content)  # Generated scripts repeat most of their lines.
    relevant = filter(is_relevant, offsets_by_line)
    numbered = [(offset, line) for line in relevant for offset in offsets_by_line[line]]
    for offset, line in sorted(numbered):
        yield text._replace(content=line, line=text.line + offset)


@memo.per_audit
def _line_offsets(content: str) -> dict[str, list[int]]:
    """Return each logical line that is no comment, with the numbers of the lines above it."""
    if any(start in content for start in ("/*", "{#", "<#", 'output "')):
        content = _PROSE_BLOCK.sub(lambda block: "\n" * block[0].count("\n"), content)
    offsets: dict[str, list[int]] = {}
    offset = 0
    for line in _LINE_END.split(content):
        offsets.setdefault(line, []).append(offset)
        offset += line.count("\n") + 1
    return {line: offsets[line] for line in offsets if line and not _COMMENT.match(line)}


def _exported_names(content: str) -> set[str]:
    if "GITHUB_ENV" not in content and "setvariable" not in content:
        return set()
    return {"".join(names) for names in _EXPORTED.findall(content)}


def is_read_by_line(text: Text) -> bool:
    """Return whether a file is a script so long that each of its lines is parsed alone."""
    is_script = files.language(text.path, text.content) == "shell"
    return is_script and shell.exceeds_limits(text.content)


def _shell_scripts(script: Script, is_relevant: ScriptFilter = bool) -> Iterator[Script]:
    if shell.exceeds_limits(script.text.content):
        yield from _line_scripts(script, is_relevant)
    else:
        yield script


def _joined(texts: Sequence[Text], base: Script) -> Iterator[Script]:
    """Yield the script of some texts that run in one shell."""
    content = "\n".join(text.content for text in texts)
    if len(texts) == 1 or shell.exceeds_limits(content):
        for text in texts:
            yield from _shell_scripts(replace(base, text=text))
        return
    starts = [0, *accumulate(len(text.content) + 1 for text in texts)]

    def locate(start: int, end: int) -> Origin:
        index = bisect_right(starts, start) - 1
        return Lines(texts[index]).origin(start - starts[index], end - starts[index])

    yield replace(base, text=Text(texts[0].path, content), source_origin=locate)


def _line_scripts(whole: Script, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the commands of units, Dockerfiles, provisioners and other formats, line by line."""
    for line in logical_lines(whole.text, is_relevant):
        prefix = _LINE_PREFIX.match(line.content)
        key = prefix["key"] or "" if prefix else ""
        if prefix is None or _is_prose(key) or is_test(key):
            continue
        command = _without_quotes(line.content[prefix.end() :])
        if key.startswith("TF_VAR_"):
            command = f"{key}={command}"
        number = line.line
        for part in _CHAINED_LINE.split(command) if shell.exceeds_limits(command) else [command]:
            yield replace(whole, text=line._replace(content=part, line=number), is_exact=False)
            number += part.count("\n") + 1


def _without_quotes(value: str) -> str:
    """Return the commands in a string, in a list of strings, or in a list of arguments."""
    if not value.startswith(('"', "'", "[")):
        return value
    strings = [double or single for double, single in _STRING.findall(value)]
    is_argument_list = all(" " not in string for string in strings)
    return (" " if is_argument_list else "; ").join(strings).replace('\\"', '"')


def _program_scripts(text: Text, is_relevant: ScriptFilter) -> Iterator[Script]:
    """Yield the words of each statement of PowerShell, Groovy, Python and the like."""
    content = text.code
    if text.path.endswith(".py"):
        content = _DOCSTRING.sub(lambda block: "\n" * block[0].count("\n"), content)
    names: tuple[str, ...] = ()
    for line in logical_lines(text._replace(content=_CONTINUED.sub(r" \\\n", content))):
        if stage := _STAGE.match(line.content):
            names = (stage[1],)
        if not is_relevant(line.content):
            continue
        command = line.content
        for pattern, replacement in _PROGRAM_TO_SHELL:
            command = pattern.sub(replacement, command)
        if not any(map(MESSAGE.fullmatch, command.split()[:1])):
            # After `env`, no word of the other language is a keyword of the shell.
            yield Script(line._replace(content=f"env {command}"), names=names, is_exact=False)


def _is_prose(key: str) -> bool:
    return key.lower() in _PROSE_KEYS or key.endswith(".md")


class _Document:
    """A YAML or JSON document. Each mapping passes its names and variables on to its strings.

    Args:
        root: Its root.
        is_relevant: Passes the strings that are worth a look, besides those with variables.
        exported: The variables that a step sets for later ones, which are therefore unknown.
    """

    def __init__(
        self, root: Node, is_relevant: ScriptFilter, exported: Set[str] = frozenset()
    ) -> None:
        self._root = root
        self._exported = exported
        self._is_relevant = is_relevant
        self._seen: set[Node] = set()
        self._is_hidden = False

    def scripts(self) -> Iterator[Script]:
        """Yield the strings and the argument lists."""
        if "test" not in self._root.word("metadata", "annotations", "helm.sh/hook"):
            yield from self._of(self._root, Script(Text(self._root.path, "")))

    def _of(self, node: Node, base: Script) -> Iterator[Script]:
        if isinstance(node, Scalar):
            if base.job or self._may_be_relevant(node, base):
                yield from self._of_scalars([node], base)
        elif isinstance(node, tree_node.Sequence):
            for item in node:
                is_step = isinstance(item, tree_node.Mapping)
                yield from self._of_step(item, node, base) if is_step else self._of(item, base)
        elif isinstance(node, tree_node.Mapping):
            yield from self._of_mapping(node, replace(base, job=None) if base.job else base)

    def _may_be_relevant(self, scalar: Scalar, base: Script) -> bool:
        text = scalar.text
        has_variables = base.variables and ("$" in text or "{{" in text)
        return (" " in text or "=" in text) and bool(has_variables or self._is_relevant(text))

    def _of_step(self, step: Node, steps: Node, base: Script) -> Iterator[Script]:
        assert isinstance(step, tree_node.Mapping)
        if any(key in step for key in _CONDITION_KEYS):
            base = replace(base, is_certain=False)
        return self._of_mapping(step, base, steps.origin)

    def _of_scalars(self, scalars: Sequence[Scalar], base: Script) -> Iterator[Script]:
        if self._is_hidden and self._seen.issuperset(scalars):
            return  # GitLab runs a hidden job only as part of those that use it.
        self._seen.update(scalars)
        texts = [scalar.embedded_text() for scalar in scalars]
        is_manifest = texts[0].content.startswith(("apiVersion:", "---"))
        manifests = yaml.mappings(texts[0]) if is_manifest else []
        for manifest in manifests:
            yield from _Document(manifest, self._is_relevant).scripts()
        if not manifests:
            yield from _joined(texts, base)

    def _of_mapping(
        self, node: tree_node.Mapping, base: Script, job: Origin | None = None
    ) -> Iterator[Script]:
        lists: list[Node] = []
        if not _JOB_KEYS.isdisjoint(node.entries):
            layers = self._with_templates(node)
            base = self._with_settings(base, layers)
            if line := _action_line(node) or _argument_line(node):
                yield replace(base, text=line, job=job)
            lists = self._shared_shell(layers)
        if scalars := [item for part in lists for item in part.all() if isinstance(item, Scalar)]:
            yield from self._of_scalars(scalars, replace(base, job=job or lists[0].origin))
        is_root = node is self._root
        keys = sorted(node.entries, key=lambda key: key[:1] == ".") if is_root else node.entries
        for key in keys:
            value = node.entries[key].value
            self._is_hidden = key[:1] == "." if is_root else self._is_hidden
            if value not in lists and not _is_prose(key):
                yield from self._of_entry(key, value, base, job)

    def _of_entry(
        self, key: str, value: Node, base: Script, job: Origin | None
    ) -> Iterator[Script]:
        if isinstance(value, Scalar):
            if key.startswith("TF_VAR_"):
                yield replace(base, text=_line([f"{key}={value.text}"], value))
            if key not in _SCRIPT_KEYS and not self._may_be_relevant(value, base):
                return
        elif self._is_only_data(value, base):
            return
        inner = replace(
            base,
            names=(key, *base.names),
            is_test=base.is_test or is_test(key),
            job=(job or value.origin) if key in _SCRIPT_KEYS else None,
        )
        if key not in _ARGUMENT_KEYS and _are_options(value):
            yield replace(inner, text=_line([*filter(None, map(_text_of, value.all()))], value))
        yield from self._of(value, inner)

    def _is_only_data(self, collection: Node, base: Script) -> bool:
        """Return whether a collection is empty, or has only scalars that cannot be commands."""
        if not isinstance(collection, tree_node.Mapping):
            return isinstance(collection, tree_node.Sequence) and not collection.items
        for key, entry in collection.entries.items():
            if key in _JOB_KEYS or key.startswith("TF_VAR_") or not isinstance(entry.value, Scalar):
                return False
            if not _is_prose(key) and self._may_be_relevant(entry.value, base):
                return False
        return True

    def _with_templates(self, job: Node) -> list[Node]:
        """Return a job after the jobs that it extends in GitLab."""
        layers = [job]
        for layer in layers:  # The list grows.
            extended = layer.get("extends")
            names = list(map(_text_of, extended.all())) if extended else []
            if len(layers) < _MAX_TEMPLATES:
                layers += filter(None, map(self._root.mapping, reversed(names)))
        return layers[::-1]

    def _shared_shell(self, layers: Sequence[Node]) -> list[Node]:
        """Return the lists of commands that a job runs in one shell."""

        def last(key: str, nodes: Sequence[Node | None]) -> list[Node]:
            found = (node.get(key) for node in reversed(nodes) if node)
            return [node for node in found if node and not isinstance(node, tree_node.Mapping)][:1]

        commands = last("script", layers) or last("commands", layers)
        if not commands or any(isinstance(node, tree_node.Mapping) for node in commands[0].all()):
            return []
        return last("before_script", (self._root, self._root.get("default"), *layers)) + commands

    def _with_settings(self, base: Script, layers: Sequence[Node]) -> Script:
        """Return the script with the names, the variables and the directory that a job sets."""
        variables = self._variables(layers, base.variables)
        names: list[str] = []
        directory = base.directory
        for node in layers:
            if node is not self._root:  # A workflow's title covers jobs of several kinds.
                names[:0] = _names(node)
            for holder in filter(None, (node.get("defaults", "run"), node.get("args"), node)):
                directory = next(filter(None, map(holder.word, _DIRECTORY_KEYS)), directory)
        is_certain = base.is_certain and not self._may_be_for_others(layers[-1])
        if (
            variables is base.variables
            and not names
            and (directory, is_certain) == (base.directory, base.is_certain)
        ):
            return base
        return replace(
            base,
            variables=variables,
            names=(*names, *base.names),
            directory=directory,
            is_certain=is_certain,
        )

    def _may_be_for_others(self, job: Node) -> bool:
        """Return whether the title of a workflow or the condition of a job names an environment."""
        keys = ("name", "on") if job is self._root else ("if", "rules", "only")
        nodes = (node for key in keys if (value := job.get(key)) for node in value.all())
        text = " ".join(map(_text_of, nodes))
        return bool(text) and ("!=" in text or names_other_environment(text))

    def _variables(self, layers: Sequence[Node], outer: Arguments) -> Arguments:
        """Return the variables of a job. Those that something else may set are overridable."""
        own = {name: value for node in layers for name, value in _variables(node) if value.text}
        extended = layers[-1].get("extends")
        lacks_template = extended and not all(
            self._root.get(name) for name in filter(None, map(_text_of, extended.all()))
        )
        if not own and not lacks_template:
            return outer
        variables = {**outer}
        for name, value in own.items():
            variables[name] = [Argument(value.text, value.origin)]
        certain = dict(_variables(layers[-1])) if lacks_template else variables
        for name in variables if lacks_template else own:
            if self._is_hidden or name in self._set_elsewhere or name not in certain:
                variables[name] = overridable(name, variables[name])
        return variables

    @cached_property
    def _set_elsewhere(self) -> Set[str]:
        """The names that a step, a rule, a matrix, the call of a task or a command may set."""
        names = set(self._exported)
        for node in self._root.all():
            holders = [node.get(key) for key in ("rules", "matrix", "parallel")]
            for variables in filter(None, map(node.mapping, _VARIABLE_KEYS)):
                names.update(
                    name
                    for name in variables.entries
                    if node.get("task") or not variables.word(name)
                )
            parts = (part for holder in filter(None, holders) for part in holder.all())
            names.update(
                key for part in parts if isinstance(part, tree_node.Mapping) for key in part.entries
            )
        return names


def _names(job: Node) -> list[str]:
    return [name for key in _NAME_KEYS if (name := job.word(key) or job.word(key, "name"))]


def _variables(job: Node) -> Iterator[tuple[str, Scalar]]:
    for listed in filter(None, map(job.get, _VARIABLE_KEYS)):
        if isinstance(listed, tree_node.Mapping):
            pairs = [(name, listed.scalar(name)) for name in listed.entries]
        else:
            items = listed if isinstance(listed, tree_node.Sequence) else ()
            pairs = [(item.word("name"), item.scalar("value")) for item in items]
        yield from ((name, value) for name, value in pairs if value is not None)


def _are_options(node: Node) -> bool:
    """Return whether a node is a list of options and their values."""
    if not isinstance(node, tree_node.Sequence) or not node.items:
        return False
    return _text_of(node.items[0]).startswith("-") and all(map(_text_of, node))


def _text_of(node: Node) -> str:
    return node.text if isinstance(node, Scalar) else ""


def _action_line(step: tree_node.Mapping) -> Text | None:
    action = step.scalar("uses") or (step.scalar("task") if "inputs" in step else None)
    if action is None:
        return None
    inputs = step.mapping("with") or step.mapping("inputs") or ()
    words = [
        f"{item.key.text}={_text_of(item.value)}" for item in inputs if not _is_prose(item.key.text)
    ]
    return _line([ACTION, action.text, *words], action)


def _argument_line(node: tree_node.Mapping) -> Text | None:
    """Return the command in a list of arguments, unless it passes a script to a shell."""
    if node.word("name").startswith("TF_VAR_") and (value := node.scalar("value")):
        return _line([f"{node.word('name')}={value.text}"], value)
    words: list[Scalar] = []
    for key in _ARGUMENT_KEYS:
        words += [item for item in node.sequence(key) or () if isinstance(item, Scalar)]
    if not words or basename(words[0].text) in ("sh", "bash"):
        return None
    texts = [_CONTAINER_VARIABLE.sub(r"${\1}", word.text) for word in words]
    if "command" not in node and not node.sequence("entrypoint") and "/" in node.word("name"):
        texts.insert(0, node.word("entrypoint") or node.word("name"))  # an image of Cloud Build
    return _line(texts, words[0])


def _line(words: Sequence[str], location: Node) -> Text:
    quoted = (word if len(word.split()) == 1 else shell_words.quote(word) for word in words)
    return Text(location.path, " ".join(quoted), within=location.span)
