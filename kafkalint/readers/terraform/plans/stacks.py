"""Conversion of Terraform plans and states to clusters, located in their source where possible."""

import json
import posixpath
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Span, Value, known, unknown
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import Resource, Stack, identities
from kafkalint.model.kinds import Guard
from kafkalint.model.provisioning import StackState, without_keys
from kafkalint.readers.cloud import platforms
from kafkalint.readers.cloud.json_documents import get_path, object_sources
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.terraform import module_files
from kafkalint.readers.terraform.module_files import ModuleLoader
from kafkalint.readers.terraform.plans import documents
from kafkalint.readers.terraform.plans.documents import (
    Document,
    DocumentKind,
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
from kafkalint.workspace.access import Workspace

_ENCRYPTION_KEY = "encryption_at_rest_kms_key_arn"


class TerraformOutput(NamedTuple):
    """A parsed "plan" or "state", with its stack and the source files that it supersedes."""

    kind: DocumentKind
    stack: Stack
    covers: set[str]
    named: bool = True


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load clusters from plans and states, with notices for unreadable input.

    A plan supersedes a state in the same directory, and the configuration that it came from,
    unless it leaves resources out.
    """
    reading = Reading()
    outputs: list[TerraformOutput] = []
    for file in files:
        output = read_file(file.text, workspace, reading.notices)
        if output is not None:
            outputs.append(output._replace(named=file.named))
    planned = {(_directory(output), output.named) for output in outputs if output.kind == "plan"}
    for output in outputs:
        directory = _directory(output)
        has_plan = (directory, True) in planned or (directory, output.named) in planned
        if output.kind == "state" and has_plan:
            message = phrase("terraform.plan-preferred")
            reading.notices.append(Notice("skipped", output.stack.files[0], 0, message))
            continue
        described = platforms.clusters(output.stack)
        reading.clusters.extend(described.clusters)
        reading.alerts.extend(described.alerts)
        reading.notices.extend(described.notices)
        reading.script_edits.update(described.script_edits)
        if described.clusters:
            reading.consumed.update(output.covers)
    return reading


def _directory(output: TerraformOutput) -> str:
    return posixpath.dirname(output.stack.files[0])


def read_file(text: Text, workspace: Workspace, notices: list[Notice]) -> TerraformOutput | None:
    """Parse one plan or state file, appending errors to `notices`."""
    try:
        document = documents.read(text)
        if document is None or not (document.resources or document.prior):
            return None
        stack, covers = _build_stack(document, text, workspace)
    except InputError as problem:
        notices.append(Notice("unreadable", text.path, problem.line, problem.reason))
        return None
    return TerraformOutput(document.kind, stack, covers)


def _build_stack(document: Document, text: Text, workspace: Workspace) -> tuple[Stack, set[str]]:
    """Return the document's stack and the paths of the source files that it supersedes."""
    path = text.path
    sources = SourceLines(workspace, posixpath.dirname(path))
    references = References(document.configuration, document.resources)
    texts = object_sources(text, [instance.values for instance in document.resources])
    resources = tuple(
        _resource(instance, document.incomplete_reason, part, sources.block(instance), references)
        for instance, part in zip(document.resources, texts, strict=True)
    )
    anchor = text.origin(1, 1, 1, 2)
    name = posixpath.basename(posixpath.dirname(path)) or posixpath.basename(path).split(".")[0]
    files = (path, *sorted(sources.files))
    provisioning = tuple(documents.provisioning(document.configuration, anchor))
    stack = Stack(
        name, anchor, resources, files, document.incomplete_reason, provisioning=provisioning
    )
    covers = set() if document.is_targeted else sources.files
    return replace(stack, state=_state(document, stack)), covers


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
        replaced=frozenset(
            (resource.type, resource.address)
            for resource in resources
            if resource.address in deleted and resource.address in planned
        ),
        is_plan=document.kind == "plan",
        prior=tuple(platforms.clusters(deployed).clusters),
    )


def _resource(
    instance: ResourceInstance,
    incomplete_reason: Reason,
    json_text: Text,
    block: Block | None,
    references: References,
) -> Resource:
    def origins_of(path: Path) -> tuple[Origin, ...]:
        return (_source_origin(block, path, instance.address),) if block is not None else ()

    def later(value: Value[Any], path: Path) -> Value[Any]:
        """Resolve a known-after-apply attribute to the resources that it refers to."""
        return references.later(instance, path).at(origins_of(path) or value.origins)

    arguments = planned_arguments(json_text, instance.address, origins_of)
    for mask in instance.hidden:
        arguments = apply_mask(arguments, mask, hidden)
    arguments = apply_mask(arguments, instance.unknown, later)
    if instance.type == "aws_msk_cluster":
        _remove_default_storage_mode(arguments.data, instance, references)
        _remove_default_encryption_key(arguments.data, instance, references, block)
    if block is not None:
        arguments = arguments.with_data(
            dict(_locate_heredocs(arguments.data, block, instance.address))
        )
    json_origin = json_text.origin(1, 1, 1, 2)._replace(logical=instance.address)
    return Resource(
        type=instance.type,
        address=instance.address,
        anchor=origins_of(())[0] if block is not None else json_origin,
        arguments=arguments.data,
        incomplete_reason=incomplete_reason,
        related=(json_origin,) if block is not None else (),
        identities=identities(arguments.data),
        guards=dict(_guards(block)),
        is_counted=instance.key == 0 and references.has_constant_count(instance),
    )


def _remove_default_storage_mode(
    arguments: dict[str, Value[Any]], cluster: ResourceInstance, references: References
) -> None:
    """Remove the storage mode if AWS supplied it, as it does even for brokers that forbid it."""
    mode = arguments.get("storage_mode")
    if mode is None or mode.known_part != "LOCAL":
        return
    expression = references.expression(cluster, ("storage_mode",))
    is_deployed = bool(cluster.values.get("arn"))
    # A variable may be null, and a deployed cluster then keeps the value from AWS.
    is_configured = get_path(expression, "constant_value") if is_deployed else expression
    if not is_configured:
        del arguments["storage_mode"]


def _remove_default_encryption_key(
    arguments: dict[str, Value[Any]],
    cluster: ResourceInstance,
    references: References,
    block: Block | None,
) -> None:
    """Remove the encryption key if AWS supplied it.

    An AWS managed key has an ordinary ARN, so its owner is unknown without the configuration.
    """
    path = ("encryption_info", _ENCRYPTION_KEY)
    for encryption in _nested_blocks(arguments, "encryption_info"):
        key = encryption.get(_ENCRYPTION_KEY)
        if key is None or not isinstance(key.known_part, str):
            continue
        configured = references.expression(cluster, path)
        if configured is None and block is not None:
            configured = _is_written(block, path)
        if configured is False:
            del encryption[_ENCRYPTION_KEY]
        elif configured is None and not references.declares("aws_kms_key", "arn", key.known_part):
            reason = phrase("msk.key-arn-ambiguous")
            encryption[_ENCRYPTION_KEY] = unknown(reason, *key.origins)


def _nested_blocks(arguments: dict[str, Value[Any]], name: str) -> list[dict[str, Value[Any]]]:
    """Return the arguments of each block with a name, which the caller may change in place."""
    blocks = arguments.get(name)
    if blocks is None or not isinstance(blocks.known_part, tuple):
        return []
    return [block.known_part for block in blocks.known_part if isinstance(block.known_part, dict)]


def _locate_heredocs(
    arguments: dict[str, Value[Any]], block: Block, address: str
) -> Iterator[tuple[str, Value[Any]]]:
    """Yield the arguments with multi-line strings located at their source heredocs."""
    for name, value in arguments.items():
        text = value.known_part
        if isinstance(text, LocatedText):
            lines = _source_lines(block, (name,), len(text.splitlines()), address)
            if lines:
                value = value.with_known_part(LocatedText(text, lines))
        yield name, value


def _guards(block: Block | None) -> Iterator[tuple[Guard, Value[bool]]]:
    """Yield `prevent_destroy` from the source block, since plans and states omit it."""
    if block is None:
        yield "prevent_destroy", unknown(phrase("terraform.not-in-plans"))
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

    def block(self, instance: ResourceInstance) -> Block | None:
        """Return the block that declares a resource, or None if its source is unavailable."""
        module = self.loader.load(self.directory)
        for name in calls_of(instance.module):
            call = module.calls.get(name)
            source = module_files.call_source(call) if call is not None else ""
            if not module_files.is_local_source(source):
                return None
            module = self.loader.load(module_files.resolve_directory(module.directory, source))
        table = module.data if instance.mode == "data" else module.resources
        block = table.get((instance.type, instance.name))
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


def _source_origin(block: Block, path: Path, address: str) -> Origin:
    """Return the origin of the attribute at `path`, or of the closest enclosing block."""
    return _find_source(block, path)[-1].origin._replace(logical=logical_path(address, path))


def _source_lines(block: Block, path: Path, count: int, address: str) -> tuple[Origin, ...]:
    """Return the origin of each line of a heredoc, or () unless it has `count` lines."""
    attribute = _find_source(block, path)[-1]
    if not isinstance(attribute, Attribute) or not attribute.value.source.startswith("<<"):
        return ()
    lines = attribute.value.source.splitlines()[1:-1]
    first = attribute.value.span.line + 1
    file = attribute.origin.path
    logical = logical_path(address, path)
    if len(lines) != count:
        return ()
    return tuple(
        Origin(file, Span(row, len(line) - len(line.lstrip()) + 1, row, len(line) + 1), logical)
        for row, line in enumerate(lines, first)
    )
