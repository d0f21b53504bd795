"""Conversion of Terraform plans and states to clusters, located in their source where possible."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.record import replace
from kafkalint.core.values import Origin, Span, Value, known, unknown
from kafkalint.model.cluster import StackState, without_keys
from kafkalint.model.kinds import Guard
from kafkalint.readers.cloud import platforms
from kafkalint.readers.cloud.assembled_text import LocatedText
from kafkalint.readers.cloud.json_documents import get_path, object_sources
from kafkalint.readers.cloud.resource import Resource, Stack, identities
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.terraform import module_files
from kafkalint.readers.terraform.module_files import ModuleLoader
from kafkalint.readers.terraform.plans import documents
from kafkalint.readers.terraform.plans.documents import (
    Document,
    Path,
    References,
    ResourceInstance,
    apply_mask,
    calls_of,
    hidden,
    logical_path,
    planned_arguments,
)
from kafkalint.syntax.hcl.tree import Attribute, Block, Literal
from kafkalint.syntax.text import Text


class TerraformOutput(NamedTuple):
    """A parsed "plan" or "state", with its stack and the source files that it supersedes."""

    kind: str
    stack: Stack
    covers: set[str]
    named: bool = True


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load clusters from plans and states, with notices for unreadable input.

    A plan supersedes a state in the same directory, and the configuration that it came from.
    """
    reading = Reading()
    outputs: list[TerraformOutput] = []
    for file in files:
        read = read_file(file.text, workspace, reading.notices)
        if read is not None:
            outputs.append(read._replace(named=file.named))
    planned = {(_directory(read), read.named) for read in outputs if read.kind == "plan"}
    for read in outputs:
        same = (_directory(read), True) in planned or (_directory(read), read.named) in planned
        if read.kind == "state" and same:
            message = "the plan in the same directory is checked instead"
            reading.notices.append(Notice("skipped", read.stack.files[0], 0, message))
            continue
        described = platforms.clusters(read.stack)
        reading.clusters.extend(described.clusters)
        reading.alerts.extend(described.alerts)
        reading.notices.extend(described.notices)
        if described.clusters:
            reading.consumed.update(read.covers)
    return reading


def _directory(read: TerraformOutput) -> str:
    return posixpath.dirname(read.stack.files[0])


def read_file(text: Text, workspace: Workspace, notices: list[Notice]) -> TerraformOutput | None:
    """Parse one plan or state file, appending errors to `notices`."""
    try:
        document = documents.read(text)
        if document is None or not (document.resources or document.prior):
            return None
        stack, covers = _build_stack(document, text, workspace)
    except InputError as problem:
        notices.append(Notice("unreadable", text.path, problem.line, problem.text))
        return None
    return TerraformOutput(document.kind, stack, covers)


def _build_stack(document: Document, text: Text, workspace: Workspace) -> tuple[Stack, set[str]]:
    """Return the document's stack and the paths of the matching source files."""
    path = text.path
    sources = SourceLines(workspace, posixpath.dirname(path))
    references = References(document.configuration, document.resources)
    texts = object_sources(text, [instance.values for instance in document.resources])
    resources = tuple(
        _resource(instance, document.partial, part, sources.block(instance), references)
        for instance, part in zip(document.resources, texts, strict=True)
    )
    anchor = text.origin(1, 1, 1, 2)
    name = posixpath.basename(posixpath.dirname(path)) or posixpath.basename(path).split(".")[0]
    files = (path, *sorted(sources.files))
    stack = Stack(name, anchor, resources, files, document.partial)
    return replace(stack, state=_state(document, stack)), sources.files


def _state(document: Document, stack: Stack) -> StackState:
    """Return the actions of a plan, with the clusters as they are before it."""
    path = stack.anchor.path
    planned = {resource.address for resource in stack.resources}
    deleted = {instance.address for instance in document.prior if "delete" in instance.actions}
    references = References(document.configuration, list(document.prior))
    resources = tuple(
        _resource(instance, NO_REASON, Text(path, json.dumps(instance.values)), None, references)
        for instance in document.prior
    )
    deployed = replace(stack, resources=resources, state=StackState("terraform", path))
    return replace(
        deployed.state,
        released=tuple({resource.address for resource in resources} - planned - deleted),
        imported=tuple(map(without_keys, planned)),
        replaced=frozenset(deleted & planned),
        prior=tuple(platforms.clusters(deployed).clusters),
    )


def _resource(
    instance: ResourceInstance,
    partial: Reason,
    part: Text,
    block: Block | None,
    references: References,
) -> Resource:
    def origins_of(path: Path) -> tuple[Origin, ...]:
        return (_source_place(block, path, instance.address),) if block is not None else ()

    def later(value: Value[Any], path: Path) -> Value[Any]:
        """Resolve a known-after-apply attribute to the resources that it refers to."""
        return references.later(instance, path).at(origins_of(path) or value.origins)

    held = planned_arguments(part, instance.address, origins_of)
    for shape in instance.hidden:
        held = apply_mask(held, shape, hidden)
    held = apply_mask(held, instance.unknown, later)
    if instance.type == "aws_msk_cluster":
        _remove_aws_defaults(instance, held.data, references, block)
    if block is not None:
        held = held.with_data(dict(_locate_heredocs(held.data, block, instance.address)))
    json_origin = part.origin(1, 1, 1, 2)._replace(logical=instance.address)
    return Resource(
        type=instance.type,
        address=instance.address,
        anchor=origins_of(())[0] if block is not None else json_origin,
        arguments=held.data,
        partial=partial,
        related=(json_origin,) if block is not None else (),
        identities=identities(held.data),
        guards=dict(_guards(block)),
    )


def _remove_aws_defaults(
    instance: ResourceInstance,
    held: dict[str, Value[Any]],
    references: References,
    block: Block | None,
) -> None:
    """Remove the storage mode and encryption key if AWS supplied them.

    An AWS managed key has an ordinary ARN, so its owner is unknown without the configuration.
    """
    mode = held.get("storage_mode")
    blocks = held.get("encryption_info")
    is_default = mode is not None and mode.known_part == "LOCAL"
    expression = references.expression(instance, ("storage_mode",))
    is_deployed = bool(instance.values.get("arn"))
    # A variable may be null, and a deployed cluster then keeps the value from AWS.
    is_configured = get_path(expression, "constant_value") if is_deployed else expression
    if is_default and not is_configured:
        del held["storage_mode"]  # AWS reports it even for brokers that forbid setting it.
    path = ("encryption_info", "encryption_at_rest_kms_key_arn")
    for inside in blocks.data if blocks is not None and isinstance(blocks.data, tuple) else ():
        key = inside.data.get(path[1]) if isinstance(inside.data, dict) else None
        if key is None or not isinstance(key.data, str):
            continue
        written = references.expression(instance, path)
        if written is None and block is not None:
            written = _is_written(block, path)
        if written is False:
            del inside.data[path[1]]
        elif written is None and not references.declares("aws_kms_key", "arn", key.data):
            reason = "an AWS managed key has the same form of ARN"
            inside.data[path[1]] = unknown(reason, *key.origins)


def _locate_heredocs(
    held: dict[str, Value[Any]], block: Block, address: str
) -> Iterator[tuple[str, Value[Any]]]:
    """Yield the arguments with multi-line strings located at their source heredocs."""
    for name, value in held.items():
        if isinstance(value.known_part, LocatedText):
            at = _source_lines(block, (name,), len(value.known_part.splitlines()), address)
            yield name, value.with_known_part(LocatedText(value.known_part, at)) if at else value
        else:
            yield name, value


def _guards(block: Block | None) -> Iterator[tuple[Guard, Value[bool]]]:
    """Yield `prevent_destroy` from the source block, since plans and states omit it."""
    if block is None:
        yield "prevent_destroy", unknown("plans and states do not show it")
        return
    for inner in block.body.of_type("lifecycle"):
        attribute = inner.body.attributes.get("prevent_destroy")
        if attribute is not None and isinstance(attribute.value, Literal):
            yield "prevent_destroy", known(attribute.value.value is True, attribute.origin)


class SourceLines:
    """The lazily loaded Terraform configuration in and below a directory."""

    def __init__(self, workspace: Workspace, directory: str) -> None:
        self.loader = ModuleLoader(workspace)
        self.directory = directory
        self.files: set[str] = set()
        """The files of the modules in which a resource was found."""

    def block(self, of: ResourceInstance) -> Block | None:
        """Return the block that declares a resource, None where it is not here."""
        module = self.loader.load(self.directory)
        for name in calls_of(of.module):
            call = module.calls.get(name)
            source = module_files.call_source(call) if call is not None else ""
            if not module_files.is_local_source(source):
                return None
            module = self.loader.load(module_files.resolve_directory(module.directory, source))
        table = module.data if of.mode == "data" else module.resources
        block = table.get((of.type, of.name))
        if block is not None:
            self.files.update(module.files)
        return block


def _find_source(block: Block, path: Path) -> list[Block | Attribute]:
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


def _is_written(block: Block, path: Path) -> bool | None:
    """Return whether the attribute at `path` is set, or None if a dynamic block may set it."""
    chain = _find_source(block, path)
    if isinstance(chain[-1], Attribute):
        return True
    is_dynamic = any(isinstance(step, Block) and step.type == "dynamic" for step in chain)
    return None if is_dynamic else False


def _source_place(block: Block, path: Path, address: str) -> Origin:
    """Return the origin of the attribute at `path`, or of the closest enclosing block."""
    return _find_source(block, path)[-1].origin._replace(logical=logical_path(address, path))


def _source_lines(block: Block, path: Path, count: int, address: str) -> tuple[Origin, ...]:
    """Return the origin of each line of a heredoc, or () unless it has `count` lines."""
    attribute = _find_source(block, path)[-1]
    if not isinstance(attribute, Attribute) or not attribute.value.source.startswith("<<"):
        return ()
    written = attribute.value.source.splitlines()[1:-1]
    first = attribute.value.span.line + 1
    file = attribute.origin.path
    logical = ""
    logical = logical_path(address, path)
    if len(written) != count:
        return ()
    return tuple(
        Origin(file, Span(at, len(line) - len(line.lstrip()) + 1, at, len(line) + 1), logical)
        for at, line in enumerate(written, first)
    )
