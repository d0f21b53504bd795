"""The calls of Kafka's tools in a module's strings, and the provisioners that change machines."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.commands import ADMIN_REQUIREMENTS, ADMIN_TOOLS
from kafkalint.interpreters.commands.calls import is_resolved
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.stacks.assembled_text import LocatedText
from kafkalint.interpreters.stacks.resource import (
    Provisioning,
    Reference,
    referenced_name,
    walk_values,
)
from kafkalint.interpreters.stacks.typed_arguments import items, read_settings
from kafkalint.model import Cluster
from kafkalint.model.commands import CommandEffect
from kafkalint.model.provisioning import without_keys
from kafkalint.readers.machines import ANSIBLE, MACHINE_TYPES, provisioner_name
from kafkalint.readers.terraform import bodies
from kafkalint.readers.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.module import DeclaredBlock, RootModule
from kafkalint.syntax.hcl.tree import Attribute, Block
from kafkalint.syntax.text import Text

_TOOL = regex("|".join(ADMIN_TOOLS))
_COMMAND_ARGUMENTS = ("command", "inline")
"""The arguments of `local-exec` and `remote-exec`."""


@dataclass(frozen=True)
class Provisioner:
    """A provisioner, or another string of a module, that calls Kafka's tools.

    Attributes:
        effects: The effects of those calls.
        references: Its commands with their placeholders, and the references in its environment.
    """

    effects: tuple[CommandEffect, ...]
    references: str

    def targets(self, clusters: Sequence[Cluster]) -> Sequence[Cluster]:
        """Return the clusters of its stack to which it refers, or else all of them."""
        return list(filter(self._refers_to, clusters)) or clusters

    def _refers_to(self, cluster: Cluster) -> bool:
        if cluster.provisioned is None:
            return False
        return f"{cluster.provisioned.address}." in self.references


def read(root: RootModule) -> list[Provisioner]:
    """Return the provisioners of all resources of an evaluated root module that call the tools."""
    provisioners = []
    for address, declared in list(root.registry.items()):
        if not isinstance(declared, DeclaredBlock):
            continue
        for block in declared.block.body.of_type("provisioner"):
            scope = declared.scope.with_(self=Value(Reference(address)))
            try:
                provisioners.append(_provisioner(root, block, scope))
            except BudgetExceeded:
                effect = CommandEffect("provisioner", block.origin, breaks=ADMIN_REQUIREMENTS)
                provisioners.append(Provisioner((effect,), ""))
    for attribute, scope in _strings_with_tools(root):
        texts = walk_values(evaluate_or_unknown(attribute.value, scope))
        commands = [text.known_part for text in texts if isinstance(text.known_part, str)]
        scripts = (_script(command, attribute, {}) for command in commands)
        effects = (effect for script in scripts for effect in script_effects(script))
        calls = tuple(effect for effect in effects if effect.program in ADMIN_TOOLS)
        provisioners.append(Provisioner(calls, " ".join(commands)))
    return [provisioner for provisioner in provisioners if provisioner.effects]


def _strings_with_tools(root: RootModule) -> Iterator[tuple[Attribute, Scope]]:
    """Yield the local values and the arguments of resources that spell out a call of a tool."""
    blocks = [item for item in list(root.registry.values()) if isinstance(item, DeclaredBlock)]
    holders = [
        (module.configuration.locals, module.scope)
        for module in dict.fromkeys(item.module for item in blocks)
    ]
    for block, scope in blocks:
        if block.type == "resource" and block.labels[0] not in MACHINE_TYPES:
            bodies_with_text = (
                block.body,
                *(inner.body for inner in block.body.blocks if inner.type != "provisioner"),
            )
            holders += ((body.attributes, scope) for body in bodies_with_text)
    for attributes, scope in holders:
        for name, attribute in attributes.items():
            if name != "description" and _TOOL.search(attribute.value.source):
                yield attribute, scope


def of_machines(root: RootModule) -> Iterator[Provisioning]:
    """Yield what an evaluated root module runs on machines. Raises BudgetExceeded."""
    for address, declared in list(root.registry.items()):
        if not isinstance(declared, DeclaredBlock):
            continue
        if declared.block.labels[0].startswith("ansible_"):
            yield Provisioning(ANSIBLE, declared.block.origin)
        scope = declared.scope.with_(self=Value(Reference(address)))
        for block in declared.block.body.of_type("provisioner"):
            command = bodies.argument("command", block.body, scope)
            name = provisioner_name("".join(block.labels), str(command.known_part))
            if name == ANSIBLE:
                yield Provisioning(name, block.origin)
            elif name:
                host = _connected_machine(root, (block, declared.block), scope)
                is_machine = declared.block.labels[0] in MACHINE_TYPES
                own_address = address if is_machine else ""
                yield Provisioning(name, block.origin, without_keys(host or own_address))


def _connected_machine(root: RootModule, blocks: Sequence[Block], scope: Scope) -> str:
    """Return the address of the machine that the first `connection` refers to, or ""."""
    connections = [inner for block in blocks for inner in block.body.of_type("connection")]
    if not connections:
        return ""
    host = bodies.argument("host", connections[0].body, scope)
    address, _, _ = referenced_name(host).rpartition(".")
    target = root.registry.get(address)
    is_machine = isinstance(target, DeclaredBlock) and target.block.labels[0] in MACHINE_TYPES
    return address if is_machine else ""


def _provisioner(root: RootModule, block: Block, scope: Scope) -> Provisioner:
    variables = bodies.argument("environment", block.body, scope)
    environment = read_settings(variables, phrase("part.its-environment")).settings
    references = list(map(referenced_name, walk_values(variables)))
    effects: list[CommandEffect] = []
    for name in _COMMAND_ARGUMENTS:
        attribute = block.body.attributes.get(name)
        if attribute is None:
            continue
        argument = bodies.argument(name, block.body, scope)
        command = _command(items(argument) or (argument,))
        references.append(command)
        effects += script_effects(_script(command, attribute, environment))
        for text in _called_scripts(root, command):
            effects += script_effects(Script(text, environment))
    calls = tuple(effect for effect in effects if effect.program in ADMIN_TOOLS)
    return Provisioner(calls, " ".join(references))


def _script(command: str, attribute: Attribute, environment: Mapping[str, Value[str]]) -> Script:
    locate = partial(_line_origin, command, attribute.origin)
    return Script(Text(attribute.origin.path, command), environment, source_origin=locate)


def _command(lines: Sequence[Value[object]]) -> str:
    """Join the lines, in which unknown parts are placeholders. A single text keeps its origins."""
    texts = [line.known_part for line in lines if isinstance(line.known_part, str)]
    return texts[0] if len(texts) == 1 else "\n".join(texts)


def _line_origin(command: str, argument: Origin, start: int, _end: int) -> Origin:
    if not isinstance(command, LocatedText):
        return argument
    return command.line(command.count("\n", 0, start) + 1, argument)


def _called_scripts(root: RootModule, command: str) -> Iterator[Text]:
    """Yield the scripts of the repository that a command runs from the root module's directory."""
    for call in Script(Text("", command)).calls:
        for word in call.command.words:
            is_local_script = word.endswith(".sh") and not word.startswith("/")
            if is_local_script and is_resolved(word) and (text := root.file(word)):
                yield text
