"""Which modules Terragrunt calls, and with what: its units, their locals and what they include.

One unit may make what another one's cluster needs, so what is missing in a module may be made
elsewhere. Other configurations that a unit reads, and the outputs of other units, are unknown.
https://terragrunt.gruntwork.io/docs/reference/hcl/
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from kafkalint.cloud.supplied_values import Values
from kafkalint.errors import InputError
from kafkalint.findings import Notice
from kafkalint.formats import hcl
from kafkalint.formats.hcl.tree import Body, Call, Expression
from kafkalint.regex import regex
from kafkalint.safety.budget import BudgetExceeded
from kafkalint.source_interface import SourceFile, Workspace, readable
from kafkalint.sources.terraform import module_calls
from kafkalint.sources.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.sources.terraform.evaluation.expression_scope import Budget, Scope, Surroundings
from kafkalint.sources.terraform.evaluation.terraform_values import unknown_from
from kafkalint.sources.terraform.terraform_files import UNIT, speaks_of_kafka
from kafkalint.values import Value

_UNREAD = "this Terragrunt unit is not fully evaluated: check the output of `terragrunt show -json`"
_MODULE = regex(
    r'^[^#\n]*(?:source|module)[^\n]*/([\w.-]+)/*(?:\?[^"\n]*)?"', re.MULTILINE | re.IGNORECASE
)
_OVERRIDES = regex(r"-var\b|var_files|TF_VAR_|\.tfvars")
"""How `extra_arguments` and `generate` give values that come before the inputs."""
_HERE = "/working-directory"
"""Where the paths that functions return begin; it is taken for the root of the repository, too."""


class Unit(NamedTuple):
    """A deployment of the module in the folder `module`; `files` are the unit and its includes.

    Where it `is_whole`, it gives no other values than `inputs`: the module's defaults hold.
    """

    files: Sequence[str]
    module: str
    inputs: Values
    is_whole: bool

    @property
    def folder(self) -> str:
        """Where Terragrunt runs."""
        return posixpath.dirname(self.files[0])


def units(files: Iterable[SourceFile], workspace: Workspace) -> Iterator[Unit]:
    """All that can be read. One whose module is not in the project stands for its own folder."""
    for file in files:
        try:
            if _folder(file):
                yield _unit(file.path, hcl.read(file.text), workspace)
        except InputError as problem:
            workspace.leave_out(file.path, problem)
        except BudgetExceeded as problem:
            workspace.leave_out(file.path, InputError(str(problem)))


def _unit(path: str, body: Body, workspace: Workspace) -> Unit:
    own = _File(path, body, posixpath.dirname(path), workspace, Budget())
    included = [own.include(block.body) for block in body.of_type("include")]
    parts = [*included, own]
    known = [part for part in parts if part]
    sources = [
        part.path_of(source)
        for part in known
        for block in part.body.of_type("terraform")
        if (source := block.body.expression("source"))
    ]
    is_overridden = any(part.overrides_inputs() for part in known)
    layers: list[Any] = [layer for part in parts for layer in (part.inputs() if part else [None])]
    inputs: Values = {}
    while layers and not is_overridden and isinstance(layers[-1], dict):
        inputs = layers.pop() | inputs
    module = own.folder if not sources or sources[-1] is None else sources[-1]
    files = [part.path for part in reversed(known)]
    return Unit(files, module, inputs, is_whole=not (layers or is_overridden))


class _File(Surroundings):
    """A unit or what it includes, as it is evaluated for the unit in `folder`."""

    def __init__(
        self, path: str, body: Body, folder: str, workspace: Workspace, budget: Budget
    ) -> None:
        super().__init__(budget)
        self.path, self.body, self.folder, self._workspace = path, body, folder, workspace
        self._locals: Values = {}

    def name(self, root: str, name: str) -> Value[Any]:
        elsewhere = unknown_from(f"{root}.{name} is set when Terragrunt runs")
        if root == "local" and name not in self._locals:
            self._locals[name] = elsewhere  # it may refer to itself
            for block in self.body.of_type("locals"):
                if attribute := block.body.attributes.get(name):
                    value = self._value(attribute.value)
                    self._locals[name] = value.at((*value.origins, attribute.origin))
        return self._locals[name] if root == "local" else elsewhere

    def function(self, name: str, arguments: Sequence[Value[Any]]) -> Value[Any] | None:
        own = posixpath.dirname(self.path)
        if name == "path_relative_to_include":
            return Value(posixpath.relpath(self.folder or ".", own or "."))
        path = {
            "get_repo_root": ".",
            "get_terragrunt_dir": self.folder,
            "get_parent_terragrunt_dir": own,
        }.get(name)
        if name == "find_in_parent_folders":
            path = next(self._above(str(arguments[0].data) if arguments else UNIT), None)
        return None if path is None else Value(posixpath.join(_HERE, path))

    def _above(self, name: str) -> Iterator[str]:
        folder = self.folder
        while posixpath.basename(folder) not in ("", ".."):
            folder = posixpath.dirname(folder)
            if (path := posixpath.join(folder, name)) in self._workspace.list(folder):
                yield path

    def _value(self, expression: Expression) -> Value[Any]:
        return evaluate_or_unknown(expression, Scope(self))

    def path_of(self, expression: Expression | None) -> str | None:
        """The file or folder that it names; None where that is unknown, or an address."""
        text = self._value(expression).data if expression else None
        if not isinstance(text, str) or ":" in text:
            return None
        is_from_here = text.startswith(_HERE)
        named = text.replace(_HERE, ".", 1) if is_from_here else text
        return module_calls.folder("" if is_from_here else self.folder, named)

    def include(self, block: Body) -> _File | None:
        """None where it cannot be read, or is merged in another way than key by key."""
        path, strategy = self.path_of(block.expression("path")), block.expression("merge_strategy")
        text = readable(self._workspace, path) if path else None
        if text is None or (strategy and self._value(strategy).data != "shallow"):
            return None
        return _File(text.path, hcl.read(text), self.folder, self._workspace, self.budget)

    def inputs(self) -> list[Any]:
        """The maps that are merged to its inputs, the strongest last; unknown ones are none."""
        written = self.body.expression("inputs")
        if isinstance(written, Call) and written.name == "merge" and not written.expands:
            return [self._value(each).data for each in written.arguments]
        return [self._value(written).data] if written else []

    def overrides_inputs(self) -> bool:
        """Whether it gives Terraform values in other ways, too."""
        blocks = self.body.of_type("generate")
        for each in self.body.of_type("terraform"):
            blocks += each.body.of_type("extra_arguments")
        attributes = (item for block in blocks for item in block.body.attributes.values())
        return any(_OVERRIDES.search(f"{each.name} {each.value.source}") for each in attributes)


def modules(file: SourceFile) -> set[str]:
    """Names of the folders whose modules a file may call, its own folder's among them.

    Units that share a file with others often put the module's name together of their folder's.
    """
    return {*_MODULE.findall(file.text.content), *_folder(file)}


def notices(files: Iterable[SourceFile]) -> Iterator[Notice]:
    """One for each of these files, which are not understood, that calls a module of Kafka's."""
    for file in files:
        calls = [match[0] for match in _MODULE.finditer(file.text.content)]
        if speaks_of_kafka(" ".join([*calls, *_folder(file)]).encode()):
            yield Notice("unresolved", file.path, 1, _UNREAD)


def _folder(file: SourceFile) -> list[str]:
    """The name of the folder of a unit; none for a file that units include."""
    folder, name = posixpath.split(file.path)
    return [posixpath.basename(folder)] if name == UNIT else []
