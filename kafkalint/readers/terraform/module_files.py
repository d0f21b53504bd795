"""Loading and merging of the files of one Terraform module."""

import posixpath
from collections.abc import Iterable, Sequence

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, joined, phrase
from kafkalint.readers.terraform import is_configuration, is_override, is_variables
from kafkalint.syntax import hcl, json, scalar
from kafkalint.syntax.hcl.tree import (
    Attribute,
    Block,
    Body,
    Element,
    Expression,
    List,
    Literal,
    Object,
    block_type,
)
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar
from kafkalint.workspace.access import Workspace

type Named = dict[str, Block]
type Typed = dict[tuple[str, str], Block]


class Configuration:
    """The unevaluated declarations of one module directory, by name."""

    def __init__(self, directory: str) -> None:
        self.directory = directory
        self.files: list[str] = []
        self.variables: Named = {}
        self.outputs: Named = {}
        self.calls: Named = {}
        self.locals: dict[str, Attribute] = {}
        self.resources: Typed = {}
        self.data: Typed = {}
        self.providers: list[Block] = []
        self.refactorings: list[Block] = []  # moved, removed and import blocks
        self.variable_values: dict[
            str, Attribute
        ] = {}  # from the directory's own files of variables
        self.has_unreadable_values = False
        self.private: set[str] = set()  # set by a file that Git ignores
        self.notices: list[Notice] = []
        self.incomplete_reason = NO_REASON
        self.backends: list[Block] = []
        self.required_providers: dict[str, Attribute] = {}

    @property
    def is_reusable(self) -> bool:
        """Whether it is written to be called, rather than to be applied as a root module."""
        if self.backends or self.variable_values or not self.variables:
            return False
        return not self.providers or "modules" in self.directory.split("/")

    def declare(self, body: Body, is_override: bool) -> None:
        """Add the declarations of one file."""
        self.refactorings += body.of_type("moved", "removed", "import")
        for block in body.blocks:
            labels = block.labels
            if block.type == "locals":
                for name, attribute in block.body.attributes.items():
                    _put(self.locals, name, attribute, is_override)
            elif block.type in ("resource", "data") and len(labels) == 2:
                typed = self.resources if block.type == "resource" else self.data
                address = (labels[0], labels[1])
                # The block that it overrides may be in a file that cannot be parsed.
                if address in typed or not (is_override and self.incomplete_reason):
                    _declare(typed, address, block, is_override)
            elif block.type == "terraform":
                self._declare_settings(block.body)
            elif block.type == "provider" and len(labels) == 1:
                self.providers.append(block)
            elif len(labels) == 1 and block.type in ("variable", "output", "module"):
                named = {
                    "variable": self.variables,
                    "output": self.outputs,
                    "module": self.calls,
                }[block.type]
                _declare(named, labels[0], block, is_override)

    def _declare_settings(self, settings: Body) -> None:
        self.backends += settings.of_type("backend", "cloud")
        for required in settings.of_type("required_providers"):
            self.required_providers |= required.body.attributes


def load(directory: str, paths: Sequence[str], workspace: Workspace) -> Configuration:
    """Load a module from `paths`, reporting and skipping unreadable files."""
    configuration = Configuration(directory)
    for path in sorted(configuration_files(paths), key=is_override):
        body = _read(path, workspace, configuration)
        if body is not None:
            configuration.declare(body, is_override(path))
    for name, block in configuration.variables.items():
        if declares_secret(block):
            workspace.mark_sensitive(name)
    for path in variable_files(paths):
        body = _read(path, workspace, configuration)
        if body is not None:
            configuration.variable_values |= body.attributes
            is_private = workspace.is_ignored(path)
            change = (
                configuration.private.update
                if is_private
                else configuration.private.difference_update
            )
            change(body.attributes)
        else:
            configuration.variable_values.clear()  # This file may replace any of them.
            configuration.has_unreadable_values = True
    return configuration


def configuration_files(paths: Iterable[str]) -> list[str]:
    """Return the paths that are configuration files of a module.

    OpenTofu reads a.tofu in place of an a.tf beside it.
    """
    by_name = {posixpath.basename(path): path for path in paths if is_configuration(path)}
    tofu = {name.replace(".tofu", ".tf") for name in by_name if ".tofu" in name}
    return [by_name[name] for name in sorted(by_name.keys() - tofu)]


def variable_files(paths: Iterable[str]) -> list[str]:
    """Return the automatically loaded variable files, in increasing precedence."""
    by_name = {posixpath.basename(path): path for path in paths if is_variables(path)}
    return [by_name[name] for name in sorted(by_name, key=lambda name: (".auto." in name, name))]


def read_variables(text: Text) -> Body:
    """Parse a variable file. Raises SyntaxProblem and LimitExceeded.

    Strings in JSON files are literal: "${a}" is not interpolated.
    """
    if not text.path.endswith(".json"):
        return hcl.read(text)
    root = json.read(text)
    lines = Lines(text)
    if not isinstance(root, Mapping):
        raise SyntaxProblem(phrase("syntax.expected-object"), path=text.path, line=1)
    return Body(
        Attribute(lines, element.start, element.end, entry.key.text, element.value)
        for entry, element in zip(root, _elements(root, lines), strict=True)
    )


def _expression(node: Node, lines: Lines) -> Expression:
    line, column, end_line, end_column = node.span
    position = (
        lines,
        lines.starts[line - 1] + column - 1,
        lines.starts[end_line - 1] + end_column - 1,
    )
    if isinstance(node, Scalar):
        return Literal(*position, scalar.data(node))
    if isinstance(node, Mapping):
        return Object(*position, _elements(node, lines))
    return List(*position, [_expression(item, lines) for item in getattr(node, "items", ())])


def _elements(node: Mapping, lines: Lines) -> list[Element]:
    pairs = ((_expression(entry.key, lines), _expression(entry.value, lines)) for entry in node)
    return [Element(lines, key.start, value.end, key, value) for key, value in pairs]


def _read(path: str, workspace: Workspace, configuration: Configuration) -> Body | None:
    try:
        text = workspace.read(path)
        if text is None:
            return None
        configuration.files.append(path)
        if is_variables(path):
            return read_variables(text)
        if path.endswith(".json"):
            advice = render_commands.plan(posixpath.dirname(path))
            raise SyntaxProblem(
                joined(": ", (phrase("terraform.json-not-read"), advice)), path=path
            )
        return hcl.read(text)
    except InputError as problem:
        notice = Notice("unreadable", path, problem.line, problem.reason)
        configuration.notices.append(notice._replace(deployment=configuration.directory or "."))
        configuration.incomplete_reason = phrase(
            "terraform.file-unreadable", path=posixpath.basename(path)
        )
        return None


def _put(table: dict[str, Attribute], name: str, attribute: Attribute, overrides: bool) -> None:
    if overrides or name not in table:
        table[name] = attribute


def _declare[K](table: dict[K, Block], key: K, block: Block, overrides: bool) -> None:
    before = table.get(key)
    if before is None:
        table[key] = block
    elif overrides:
        table[key] = _overridden(before, block)


def _overridden(block: Block, by: Block) -> Block:
    """Merge an override block: attributes replace by name, nested blocks by type.

    Only `lifecycle` is merged by argument (Terraform documentation, "Override Files").
    """
    replaced = {block_type(inner) for inner in by.body.blocks}
    blocks = [inner for inner in block.body.blocks if block_type(inner) not in replaced]
    lifecycle = next(iter(block.body.of_type("lifecycle")), None)
    for inner in by.body.blocks:
        if inner.type == "lifecycle" and lifecycle is not None:
            blocks.append(_overridden(lifecycle, inner))
        else:
            blocks.append(inner)
    attributes = {**block.body.attributes, **by.body.attributes}
    body = Body(attributes.values(), blocks)
    return Block(block.lines, block.start, block.end, block.type, block.labels, body)


def has_flag(body: Body, name: str, expected: bool) -> bool:
    """Return whether an argument is the boolean literal `expected`, with or without quotes."""
    expression = body.expression(name)
    return isinstance(expression, Literal) and str(expression.value).title() == str(expected)


def declares_secret(block: Block) -> bool:
    """Return whether a variable or output is `sensitive` or `ephemeral`."""
    return has_flag(block.body, "sensitive", True) or has_flag(block.body, "ephemeral", True)


def call_source(block: Block) -> str:
    """Return the `source` of a module call, or "" if it is not a literal."""
    expression = block.body.expression("source")
    return str(expression.value) if isinstance(expression, Literal) else ""


def resolve_directory(base: str, named: str) -> str:
    """Resolve a local module source against the directory `base`."""
    path = local_paths.normalize(local_paths.join(base, named))
    return "" if path == "." else path


def is_local_source(named: str) -> bool:
    """Return whether a module source is a relative path."""
    return named.startswith(("./", "../")) or named in (".", "..")


class ModuleLoader:
    """A loader that caches module configurations by directory."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.loaded: dict[str, Configuration] = {}

    def load(self, directory: str) -> Configuration:
        """Return the module in `directory`."""
        if directory not in self.loaded:
            paths = self.workspace.list(directory)
            self.loaded[directory] = load(directory, paths, self.workspace)
        return self.loaded[directory]
