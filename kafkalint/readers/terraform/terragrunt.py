"""Evaluation of Terragrunt units: module sources, inputs, locals and includes.

Resources missing from one unit may be defined in another. Outputs of other units,
environment variables and command output are unknown.

Sources: https://terragrunt.gruntwork.io/docs/reference/hcl/ and plans of Terragrunt 1.0.6.
"""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core import render_commands
from kafkalint.core.errors import InputError, SyntaxProblem, reason_of
from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import lacking
from kafkalint.core.values import Origin, Span, Value, absent
from kafkalint.interpreters.stacks.resource import walk_values
from kafkalint.interpreters.stacks.supplied_values import Values, declared_environment
from kafkalint.interpreters.stacks.typed_arguments import visible_items
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.readers.cloud import mentions_kafka
from kafkalint.readers.interface import SourceFile
from kafkalint.readers.terraform import (
    UNIT,
    is_configuration,
    is_hidden,
    is_unit,
    module_files,
    remote_modules,
)
from kafkalint.readers.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import EvaluationContext, Scope
from kafkalint.readers.terraform.evaluation.values import unknown_from
from kafkalint.readers.terraform.module_files import Configuration
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl.tree import Block, Body, Call, Expression
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none

_UNREAD = phrase("terraform.unit-not-evaluated")
_REMOTE = phrase("terraform.unit-module-remote")
_STACK = "terragrunt.stack.hcl"
_MODULE = regex(
    r'^[^#\n]*(?:source|module)[^\n]*/([\w.-]+)/*(?:\?[^"\n]*)?"', re.MULTILINE | re.IGNORECASE
)
_OVERRIDES = regex(r"-var\b|TF_VAR_|\.tfvars")
"""Text in `extra_arguments` or `generate` that can override the inputs."""
_VAR_FILES = ("required_var_files", "optional_var_files")
"""The variable file attributes, in the order in which Terraform receives them."""
_COPIES = frozenset({"include_in_copy", "exclude_from_copy"})
_KAFKA_DECLARATION = regex(r"(?m)^\s*+(?:resource|module) [^\n]{0,99}(?:(?<![a-z])msk|kafka)")
_DECLARES = regex(r"\b(?:resource|module|locals|variable)\b")
_GENERATED = phrase("terraform.unit-generates-module")
_COMMANDS = ("plan", "apply")
_IN_JSON = phrase("terraform.unit-in-json")
_NO_PATH = regex(r"..:|\0|\$\{|^(?:github\.com|bitbucket\.org)/")
"""A remote address or a string with an unknown part."""
_OUTPUT = regex(r"\bdependency\.([\w-]+)\.outputs\.([\w-]+)")
_KAFKA_PROVIDER = regex(r'\bprovider\s+"?kafka"?\s*\{')
_MAX_READ_DEPTH = 8
"""The maximum nesting of `read_terragrunt_config`."""


@dataclass(frozen=True)
class Dependency:
    """Another unit that is applied first.

    Attributes:
        label: The label of its `dependency` block; "" for a path in `dependencies`.
        directory: Its directory; None if that is unknown.
        outputs: The names of its outputs that the dependent unit uses.
    """

    label: str
    directory: str | None
    outputs: frozenset[str] = frozenset()


class Unit(NamedTuple):
    """A deployment of the module directory `module`; `files` are the unit and its includes.

    `is_whole` means that `inputs` and `var_files` are complete, so module defaults apply.
    `is_overridden` means that any value from a file may be overridden. `remote` is the source
    of a module that is not in the repository, and `anchor` the unit's `inputs` or first line.
    `generated_providers` are the texts of generated files that configure the Kafka provider, and
    `generated_texts` the known parts of all. `remote_state` is the `config` of its backend.
    """

    files: Sequence[str]
    module: str
    inputs: Values
    var_files: Sequence[str]
    is_whole: bool
    is_overridden: bool
    remote: str
    anchor: Origin
    environment: str
    dependencies: tuple[Dependency, ...]
    generated_providers: tuple[Value[object], ...]
    generated_texts: tuple[str, ...]
    remote_state: Values

    @property
    def published(self) -> tuple[Configuration, str] | None:
        """The bundled model and the address of its module, if that is a well-known one."""
        release = remote_modules.module_release(self.remote, self.anchor)
        return remote_modules.find_published(release)

    @property
    def deploys_remote_kafka(self) -> bool:
        """Whether its module is remote and appears to deploy Kafka."""
        return bool(self.remote) and remote_modules.deploys_kafka(self.remote, self.inputs)

    @property
    def directory(self) -> str:
        """The directory in which Terragrunt runs."""
        return posixpath.dirname(self.files[0])

    def working_files(self, workspace: Workspace) -> list[str]:
        """Return the non-hidden files that Terragrunt copies; the unit's replace the module's."""
        paths = [*workspace.list(self.module), *workspace.list(self.directory)]
        return [*{posixpath.basename(path): path for path in paths if not is_hidden(path)}.values()]


def units(
    files: Iterable[SourceFile], workspace: Workspace, is_kafka_module: Callable[[str], bool]
) -> Iterator[Unit]:
    """Yield the readable units; one with a remote source uses its own directory as the module.

    `is_kafka_module` takes the name of a module's directory, for units that cannot be parsed.
    """
    for file in files:
        try:
            if f"{file.path}.json" in workspace.list(posixpath.dirname(file.path)):
                raise InputError(_with_command(_IN_JSON, file.path))
            if _directory(file):
                yield _unit(_File(file.text, workspace, Budget()), workspace)
        except SyntaxProblem as problem:
            if _may_deploy_kafka(file) or any(map(is_kafka_module, modules(file))):
                workspace.leave_out(problem.path, problem)
        except InputError as problem:
            workspace.leave_out(file.path, problem)
        except (BudgetExceeded, RecursionError) as problem:
            workspace.leave_out(file.path, InputError(reason_of(problem)))


def _unit(unit_file: _File, workspace: Workspace) -> Unit:
    """Evaluate a unit with its includes. Raises InputError and BudgetExceeded."""
    parts = unit_file.readable_parts()
    if any(part.generates_resources() for part in parts):
        raise InputError(_with_command(_GENERATED, unit_file.path))
    sources = [source for part in parts for source in part.sources()]
    var_files = _var_files(parts)
    is_overridden = var_files is None or any(part.overrides_inputs() for part in parts)
    layers = _input_layers(unit_file)
    inputs = _Inputs({}, is_complete=False) if is_overridden else _merge_inputs(layers, unit_file)
    source = _module_source(unit_file, sources[-1] if sources else None, workspace)
    return Unit(
        files=list(dict.fromkeys(part.path for part in reversed(parts))),
        module=source.directory,
        inputs=inputs.values,
        var_files=() if var_files is None or is_overridden else var_files,
        is_whole=inputs.is_complete,
        is_overridden=is_overridden,
        remote=source.remote,
        anchor=unit_file.anchor,
        environment=_environment(inputs.values, parts),
        dependencies=tuple(_dependencies(parts)),
        generated_providers=tuple(_generated_providers(parts)),
        generated_texts=tuple(map(str, _block_values(parts, "generate", "contents"))),
        remote_state=_remote_state(parts),
    )


def _block_values(parts: Sequence[_File], block_type: str, argument: str) -> Iterator[object]:
    for part in parts:
        for block in part.body.of_type(block_type):
            yield part.value(block.body.expression(argument)).known_part


def _remote_state(parts: Sequence[_File]) -> Values:
    merged: Values = {}
    for config in _block_values(parts, "remote_state", "config"):
        if isinstance(config, dict):
            merged |= config
    return merged


def _var_files(parts: Sequence[_File]) -> list[str] | None:
    """Return the variable files that `extra_arguments` passes, or None if any is unknown."""
    blocks = {block.labels: (part, block) for part in parts for block in part.extra_arguments()}
    paths = [path for part, block in blocks.values() for path in part.var_files(block.body)]
    if None in paths:
        return None
    return [path for path in paths if path]


class _Inputs(NamedTuple):
    values: Values
    is_complete: bool


def _input_layers(unit_file: _File) -> list[Values | None]:
    """Return the input maps of a unit in increasing precedence, with None for unknown ones."""
    layers: list[Values | None] = []
    for part in (*unit_file.included.values(), unit_file):
        if part is None:
            layers.append(None)
        else:
            layers += part.inputs()
    return layers


def _merge_inputs(layers: Sequence[Values | None], unit_file: _File) -> _Inputs:
    """Merge the layers above the last unknown one, which may override all those below it."""
    inputs: Values = {}
    for layer in reversed(layers):
        if layer is None:
            return _Inputs(inputs, is_complete=False)
        merged = layer | inputs
        if unit_file.is_merged_deeply:
            for name in layer.keys() & inputs.keys():
                if isinstance(inputs[name].known_part, (dict, tuple)):
                    merged[name] = unknown_from(phrase("terraform.terragrunt-merges"))
        inputs = merged
    return _Inputs(inputs, is_complete=True)


class _ModuleSource(NamedTuple):
    """The values of `Unit.module` and `Unit.remote`."""

    directory: str
    remote: str = ""


def _module_source(
    unit_file: _File, source: Value[Any] | None, workspace: Workspace
) -> _ModuleSource:
    """Locate the module of a unit, given the value of its `terraform.source`."""
    directory = unit_file.path_of(source) if source else unit_file.directory
    if directory is None:
        directory = unit_file.directory
    elif any(map(is_configuration, workspace.list(directory))):
        return _ModuleSource(directory)
    if source is None and None not in unit_file.included.values():
        return _ModuleSource(directory)  # It may only exist for other units to include.
    address = source.known_part if source else None
    return _ModuleSource(directory, str(address or posixpath.basename(unit_file.directory)))


def _environment(inputs: Values, parts: Sequence[_File]) -> str:
    """Return the environment that an input declares, or else the nearest local, or ""."""
    if environment := declared_environment(inputs, inputs.__getitem__):
        return environment
    for part in reversed(parts):
        if environment := part.environment():
            return environment
    return ""


def _generated_providers(parts: Sequence[_File]) -> Iterator[Value[object]]:
    """Yield the contents of the generated files that configure the Kafka provider."""
    for part in parts:
        for block in part.body.of_type("generate"):
            contents = block.body.expression("contents")
            if contents and _KAFKA_PROVIDER.search(contents.source):
                yield part.value(contents)


def _dependencies(parts: Sequence[_File]) -> Iterator[Dependency]:
    """Yield the dependencies of a unit, whose blocks replace included ones with the same label."""
    directories: dict[str, str | None] = {}
    for part in parts:
        for block in part.body.of_type("dependency"):
            config_path = block.body.expression("config_path")
            if block.labels and config_path:
                directories[block.labels[0]] = part.unit_directory(part.value(config_path))
        for block in part.body.of_type("dependencies"):
            for path in visible_items(part.value(block.body.expression("paths"))):
                yield Dependency("", part.unit_directory(path))
    used = [pair for part in parts for pair in _OUTPUT.findall(part.content)]
    for label, directory in directories.items():
        outputs = frozenset(output for owner, output in used if owner == label)
        yield Dependency(label, directory, outputs)


class _File(EvaluationContext):
    """A Terragrunt file, evaluated on its own or as an include of `including_unit`."""

    def __init__(
        self,
        text: Text,
        workspace: Workspace,
        budget: Budget,
        including_unit: _File | None = None,
        depth: int = 0,
    ) -> None:
        super().__init__(budget)
        budget.allow_for(text.path, len(text.content))
        budget.spend(len(text.content) // 10)
        self.path = text.path
        self.body = hcl.read(text)
        self.content = text.content
        self.directory: str = (
            including_unit.directory if including_unit else posixpath.dirname(text.path)
        )
        self._workspace = workspace
        self._including_unit = including_unit
        self._depth = depth
        self._locals: Values = {}
        self.is_merged_deeply = False
        self.included: dict[str, _File | None] = {}  # None if it cannot be evaluated
        self._unmerged: dict[str, _File | None] = {}  # only exposed to expressions
        for number, block in enumerate(self.body.of_type("include")):
            self._include((*block.labels, str(number))[0], block.body)

    def _include(self, label: str, block: Body) -> None:
        strategy = self.value(block.expression("merge_strategy")).or_else("shallow")
        self.is_merged_deeply |= strategy == "deep"
        text = self._read(self.value(block.expression("path")))
        file = None
        if text and not self._including_unit and strategy in ("shallow", "deep", "no_merge"):
            file = _File(text, self._workspace, self.budget, self, self._depth)
        files = self._unmerged if strategy == "no_merge" and file else self.included
        files[label] = file

    def _read(self, path: Value[Any]) -> Text | None:
        resolved = self.path_of(path)
        return read_or_none(self._workspace, resolved) if resolved else None

    def name(self, root: str, name: str) -> Value[Any]:
        elsewhere = unknown_from(phrase("terraform.terragrunt-reference", root=root, name=name))
        if root == "dependency":
            return unknown_from(lacking(elsewhere.reason, InputKind.DEPENDENCY, name))
        if root == "include" and (included := self.included.get(name) or self._unmerged.get(name)):
            return included.exposed()
        if root == "local" and name not in self._locals:
            self._locals[name] = elsewhere  # it may refer to itself
            for block in self.body.of_type("locals"):
                if attribute := block.body.attributes.get(name):
                    value = self.value(attribute.value)
                    self._locals[name] = value.at((*value.origins, attribute.origin))
                    if is_sensitive(name) and isinstance(value.known_part, str):
                        self._workspace.conceal(value.known_part)
        return self._locals[name] if root == "local" else elsewhere

    def file(self, path: str) -> Text | None:
        # In an include, only an absolute path is unambiguous.
        if self._including_unit and not local_paths.is_absolute(path):
            return None
        text = self._read(Value(path))
        if text is not None:
            self.budget.allow_for(text.path, len(text.content))
        return text

    def environment(self) -> str:
        """Return the environment that a local declares, or ""."""
        return declared_environment(self._local_names(), lambda name: self.name("local", name))

    def _local_names(self) -> list[str]:
        return [name for block in self.body.of_type("locals") for name in block.body.attributes]

    def exposed(self) -> Value[Any]:
        """Return the `locals` and `inputs` that other configurations can access."""
        local_values = Value({name: self.name("local", name) for name in self._local_names()})
        inputs = self.value(self.body.expression("inputs"))
        is_known = inputs.is_known and not self.included
        return Value(
            {"locals": local_values, "inputs": inputs if is_known else unknown_from(_UNREAD)}
        )

    def function(self, name: str, arguments: Sequence[Value[Any]]) -> Value[Any] | None:
        first = arguments[0] if arguments else Value(UNIT)
        if name == "get_terraform_commands_that_need_vars":
            return Value(tuple(map(Value, _COMMANDS)))  # among others
        if name == "read_terragrunt_config":
            text = self._read(first) if self._depth < _MAX_READ_DEPTH else None
            other = text and _File(text, self._workspace, self.budget, depth=self._depth + 1)
            return other.exposed() if other else None
        included = (
            self if self._including_unit else next(filter(None, self.included.values()), self)
        )
        unit_directory = local_paths.absolute(self.directory)
        parent = local_paths.absolute(posixpath.dirname(included.path))
        repository = self._workspace.repository(self.path)
        path = {
            "get_repo_root": repository,
            "get_path_to_repo_root": local_paths.relative(repository, unit_directory),
            "get_terragrunt_dir": unit_directory,
            "get_parent_terragrunt_dir": parent,
            "path_relative_to_include": local_paths.relative(unit_directory, parent),
            "path_relative_from_include": local_paths.relative(parent, unit_directory),
        }.get(name)
        if name == "find_in_parent_folders" and isinstance(first.known_part, str):
            path = next(
                map(local_paths.absolute, self._find_in_parents(first.known_part, repository)), None
            )
        return None if path is None else Value(path)

    def _find_in_parents(self, name: str, repository: str) -> Iterator[str]:
        directory = self.directory
        workspace = self._workspace
        while repository in local_paths.parents(local_paths.absolute(directory)):
            directory = module_files.resolve_directory(directory, "..")
            path = posixpath.join(directory, name)
            if path in workspace.list(directory):
                if not workspace.is_hidden(path):
                    yield path
            elif "." not in name and not all(map(workspace.is_hidden, self._files_below(path))):
                yield path

    def _files_below(self, directory: str) -> list[str]:
        """Return the files in a directory and its direct subdirectories."""
        directories = [directory, *self._workspace.directories(directory)]
        return [path for parent in directories for path in self._workspace.list(parent)]

    def value(self, expression: Expression | None) -> Value[Any]:
        """Evaluate an expression in this file; absent if there is none."""
        return evaluate_or_unknown(expression, Scope(self)) if expression else absent()

    def path_of(self, value: Value[Any]) -> str | None:
        """Resolve a value to a local path, or None if it is unknown or remote."""
        text = value.known_part
        if not isinstance(text, str) or _NO_PATH.search(text):
            return None
        if local_paths.is_absolute(text) and not local_paths.is_absolute(self.directory):
            text = local_paths.relative(text, self.directory)
        return module_files.resolve_directory(self.directory, text)

    def unit_directory(self, value: Value[object]) -> str | None:
        """Resolve the path of another unit, or of its file, to its directory."""
        path = self.path_of(value)
        return posixpath.dirname(path) if path and is_unit(path) else path

    @property
    def anchor(self) -> Origin:
        """The location of its `inputs`, or else its first line."""
        inputs = self.body.attributes.get("inputs")
        return inputs.origin if inputs else Origin(self.path, Span(1, 1, 1, 1))

    def readable_parts(self) -> list[_File]:
        """Return the includes that could be evaluated and itself, in increasing precedence."""
        return [part for part in (*self.included.values(), self) if part is not None]

    def sources(self) -> Iterator[Value[Any]]:
        """Yield the `source` of each `terraform` block."""
        for block in self.body.of_type("terraform"):
            if source := block.body.expression("source"):
                yield self.value(source)

    def inputs(self) -> list[Values | None]:
        """Return the input maps in increasing precedence, with None for unknown ones."""
        expression = self.body.expression("inputs")
        if expression is None:
            return []
        if isinstance(expression, Call) and expression.name == "merge" and not expression.expands:
            return [self._map(argument) for argument in expression.arguments]
        return [self._map(expression)]

    def _map(self, expression: Expression) -> Values | None:
        data = self.value(expression).known_part
        return data if isinstance(data, dict) else None

    def extra_arguments(self) -> list[Block]:
        """Return the `extra_arguments` blocks, which replace included ones of the same name."""
        blocks = self.body.of_type("terraform")
        return [extra for block in blocks for extra in block.body.of_type("extra_arguments")]

    def var_files(self, arguments: Body) -> Iterator[str | None]:
        """Yield the variable files of an `extra_arguments` block, with None for unknown ones.

        Terraform runs in a copy of the module, from where a relative path may lead anywhere.
        """
        is_for_deploying = self._applies_to_deploying(arguments)
        for expression in filter(None, map(arguments.expression, _VAR_FILES)):
            paths = self.value(expression).known_part
            if not is_for_deploying or not isinstance(paths, tuple):
                yield None
                continue
            for path in paths:
                is_outside = str(path.known_part).startswith("..")
                yield None if is_outside else self.path_of(path)

    def _applies_to_deploying(self, arguments: Body) -> bool:
        """Return whether an `extra_arguments` block applies to both `plan` and `apply`."""
        commands = self.value(arguments.expression("commands")).or_else(())
        if not isinstance(commands, tuple):
            return False
        names = [command.known_part for command in commands]
        return all(command in names for command in _COMMANDS)

    def overrides_inputs(self) -> bool:
        """Return whether the file passes values outside `inputs` or filters the copied files."""
        copies = (block.body.attributes for block in self.body.of_type("terraform"))
        texts = [*self._texts(self.extra_arguments()), *self._generated()]
        if any(map(_COPIES.intersection, copies)) or any(map(_OVERRIDES.search, texts)):
            return True
        return self._generates_unknown_override()

    def _generates_unknown_override(self) -> bool:
        """Return whether an override file has no text that `generates_resources` can search."""
        for block in self.body.of_type("generate"):
            is_override = any("override.tf" in text for text in self._texts([block]))
            if is_override and self.value(block.body.expression("contents")).known_part is None:
                return True
        as_attribute = self._texts((), self.body.expression("generate"))
        return any("override.tf" in text for text in as_attribute)

    def generates_resources(self) -> bool:
        """Return whether a generated file adds Kafka resources or overrides declarations."""
        texts = self._generated()
        pattern = _DECLARES if any("override." in text for text in texts) else _KAFKA_DECLARATION
        return any(map(pattern.search, texts))

    def _generated(self) -> list[str]:
        """Return the names and contents of generated files."""
        return self._texts(self.body.of_type("generate"), self.body.expression("generate"))

    def _texts(self, blocks: Iterable[Block], other: Expression | None = None) -> list[str]:
        """Return the source and evaluated strings of all attributes except variable files."""
        attributes = (attribute for block in blocks for attribute in block.body.attributes.values())
        expressions = [item.value for item in attributes if item.name not in _VAR_FILES]
        if other is not None:
            expressions.append(other)
        texts = [expression.source for expression in expressions]
        for expression in expressions:
            for part in walk_values(self.value(expression)):
                if isinstance(part.known_part, str):
                    texts.append(part.known_part)
        return texts


def modules(file: SourceFile) -> set[str]:
    """Return the directory names of the modules that a Terragrunt file may call.

    The unit's own directory is included because shared includes often derive the module name
    from it.
    """
    return {*_MODULE.findall(file.text.content), *_directory(file)}


def notices(files: Iterable[SourceFile], evaluated: Sequence[Unit]) -> Iterator[Notice]:
    """Yield a notice for each Kafka unit that is not evaluated, or only in part."""
    for unit in evaluated:
        if unit.deploys_remote_kafka and not unit.published:
            yield Notice("unreadable", unit.files[0], 1, _with_command(_REMOTE, unit.files[0]))
        elif not unit.is_whole and mentions_kafka(f"{unit.module} {unit.remote}".encode()):
            yield Notice("unresolved", unit.files[0], 1, _with_command(_UNREAD, unit.files[0]))
    evaluated_paths = {path for unit in evaluated for path in unit.files}
    for file in files:
        if (
            file.path not in evaluated_paths
            and not is_hidden(file.path)
            and _may_deploy_kafka(file)
        ):
            is_deployment = posixpath.basename(file.path) in (UNIT, _STACK)  # not an include
            yield Notice(
                "unreadable" if is_deployment else "unresolved",
                file.path,
                1,
                _with_command(_UNREAD, file.path),
            )


def _may_deploy_kafka(file: SourceFile) -> bool:
    sources = modules(file) - {*_directory(file)} or _directory(file)
    return any(remote_modules.deploys_kafka(name, ()) for name in sources)


def _directory(file: SourceFile) -> list[str]:
    """Return a list with the unit's directory name, or an empty list for an include."""
    directory, name = posixpath.split(file.path)
    return [posixpath.basename(directory)] if name == UNIT else []


def _with_command(reason: Reason, path: str) -> Reason:
    directory = posixpath.dirname(path)
    if path.endswith(_STACK):  # each generated unit has its own plan
        directory = posixpath.join(directory, ".terragrunt-stack/UNIT")
    return joined("; ", (reason, render_commands.plan(directory, "terragrunt")))
