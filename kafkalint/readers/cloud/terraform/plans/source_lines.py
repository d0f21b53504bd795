"""Mapping of plan and state resources to their Terraform source locations."""

from __future__ import annotations

from kafkalint.core.values import Origin, Span
from kafkalint.readers.cloud.terraform import module_calls
from kafkalint.readers.cloud.terraform.plans.documents import ResourceInstance
from kafkalint.readers.cloud.terraform.plans.planned_arguments import Path, logical_path
from kafkalint.readers.cloud.terraform.plans.references import calls_of
from kafkalint.readers.cloud.terraform.root_module import ModuleLoader
from kafkalint.readers.interface import Workspace
from kafkalint.syntax.hcl.tree import Attribute, Block


class SourceLines:
    """The lazily loaded Terraform configuration in and below a directory."""

    def __init__(self, workspace: Workspace, folder: str) -> None:
        self.loader = ModuleLoader(workspace)
        self.folder = folder
        self.files: set[str] = set()
        """The files of the modules in which a resource was found."""

    def block(self, of: ResourceInstance) -> Block | None:
        """Return the block that declares a resource, None where it is not here."""
        module = self.loader.load(self.folder)
        for name in calls_of(of.module):
            call = module.calls.get(name)
            source = module_calls.source(call) if call is not None else ""
            if not module_calls.is_local(source):
                return None
            module = self.loader.load(module_calls.folder(module.folder, source))
        table = module.data if of.mode == "data" else module.resources
        block = table.get((of.type, of.name))
        if block is not None:
            self.files.update(module.files)
        return block


def find(block: Block, path: Path) -> list[Block | Attribute]:
    """Return the chain of blocks and the attribute along `path`, as far as they exist."""
    chain: list[Block | Attribute] = [block]
    body = block.body
    for index, name in enumerate(path):
        if not isinstance(name, str):
            continue
        if name in body.attributes:
            return [*chain, body.attributes[name]]
        number = path[index + 1] if index + 1 < len(path) else 0
        blocks = [
            inner
            for inner in body.blocks
            if inner.type == name or (inner.type == "dynamic" and inner.labels == (name,))
        ]
        if not blocks:
            break
        inner = blocks[min(number, len(blocks) - 1) if isinstance(number, int) else 0]
        chain.append(inner)
        contents = inner.body.of_type("content") if inner.type == "dynamic" else []
        body = contents[0].body if contents else inner.body
    return chain


def is_written(block: Block, path: Path) -> bool | None:
    """Return whether the attribute at `path` is set, or None if a dynamic block may set it."""
    chain = find(block, path)
    if isinstance(chain[-1], Attribute):
        return True
    is_dynamic = any(isinstance(step, Block) and step.type == "dynamic" for step in chain)
    return None if is_dynamic else False


def place(block: Block, path: Path, address: str) -> Origin:
    """Return the origin of the attribute at `path`, or of the closest enclosing block."""
    return find(block, path)[-1].origin._replace(logical=logical_path(address, path))


def lines(block: Block, path: Path, count: int, address: str) -> tuple[Origin, ...]:
    """Return the origin of each line of a heredoc, or () unless it has `count` lines."""
    attribute = find(block, path)[-1]
    if not isinstance(attribute, Attribute) or not attribute.value.source.startswith("<<"):
        return ()
    written = attribute.value.source.splitlines()[1:-1]
    first, file, logical = attribute.value.span.line + 1, attribute.origin.path, ""
    logical = logical_path(address, path)
    if len(written) != count:
        return ()
    return tuple(
        Origin(file, Span(at, len(line) - len(line.lstrip()) + 1, at, len(line) + 1), logical)
        for at, line in enumerate(written, first)
    )
