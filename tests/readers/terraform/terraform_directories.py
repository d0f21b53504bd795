"""Evaluate Terraform files, and look up the resulting resources."""

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from directories import write

from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Resource, Stack, plain
from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.readers import terraform
from kafkalint.readers.interface import SourceFile
from kafkalint.readers.terraform.module import RootModule
from kafkalint.readers.terraform.stacks import _raised_recursion_limit, read_stacks
from kafkalint.workspace.workspace import Files


class RootModules:
    """The evaluated root modules of a directory, with their resources."""

    def __init__(self, read: list[tuple[RootModule, Stack | None]]) -> None:
        self.roots = [root for root, _ in read]
        self.stacks = [stack for _, stack in read if stack is not None]

    @property
    def stack(self) -> Stack:
        """The evaluated resources of the root module; there must be exactly one."""
        (stack,) = self.stacks
        return stack

    def __getitem__(self, address: str) -> Resource:
        """Return the resource with this Terraform address."""
        (found,) = (r for e in self.stacks for r in e.resources if r.address == address)
        return found

    @property
    def addresses(self) -> list[str]:
        return [resource.address for stack in self.stacks for resource in stack.resources]

    @property
    def notices(self) -> list[str]:
        """The warnings about all root modules' files, each as "KIND PATH:LINE MESSAGE"."""
        return [
            f"{notice.kind} {notice.path}:{notice.line} {notice.message}"
            for root in self.roots
            for notice in root.notices
        ]

    def value(self, address: str, *path: str) -> Value[Any]:
        return self[address].value(*path)

    def data(self, address: str, *path: str) -> Any:
        """Return a resource's argument as plain Python data, and assert that it is known."""
        value = self.value(address, *path)
        assert value.is_known, value
        return plain(value)


def read_root_modules(
    files: Mapping[str, str],
    variables: Mapping[str, str] | None = None,
    var_files: Sequence[str] = (),
) -> RootModules:
    """Write `files` to the working directory, and evaluate their root modules."""
    write(Path(), files)
    workspace = Files(variables, var_files=var_files, mask=without_secret)
    claimed = []
    for path in files:
        if terraform.claims(path, files[path].encode()):
            text = workspace.read(path)
            assert text is not None
            claimed.append(SourceFile(path, text))
    with _raised_recursion_limit():
        return RootModules(list(read_stacks(claimed, workspace)))


type Read = Callable[..., RootModules]
type Evaluate = Callable[..., Value[Any]]
