"""The `aws_msk_configuration` of a cluster, and the settings in it."""

import posixpath
import re
from collections.abc import Mapping
from textwrap import indent

from kafkalint.core.values import Value, absent
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, EditError, Phase
from kafkalint.fixes.editing.source_text import SourceText, indent_of
from kafkalint.fixes.targets.terraform_module import Module, skipped_instances, with_arguments
from kafkalint.fixes.unknown_inputs import has_unknown_msk_zones
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import (
    has_authentication,
    has_clients_without_iam,
    managed_settings,
)
from kafkalint.syntax.hcl import tree

_TYPE = "aws_msk_configuration"
_EVERYONE = "allow.everyone.if.no.acl.found"
_REPLICAS = "default.replication.factor"
_MIN_ISR = "min.insync.replicas"
_INTERNAL_REPLICAS = (
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
)
_ZONES = 3
_DURABLE_MIN_ISR = 2


def ask_for_zones(cluster: Cluster, draft: Draft) -> None:
    """Ask for the subnets and brokers that are missing."""
    managed = managed_settings(cluster)
    if min(managed.zones.or_else(_ZONES), managed.brokers.or_else(_ZONES)) < _ZONES:
        draft.ask(instruction("msk", "zones", cluster=cluster.name))


def attach(cluster: Cluster, draft: Draft) -> None:
    """Give a cluster without a configuration the module's unused one, or a new one."""
    settings = _durability(cluster) | _authorization(cluster)
    if skipped_instances(cluster, draft):
        # MSK's defaults adapt to a smaller cluster that shares the resource; literals would not.
        settings = {
            key: new for key, new in settings.items() if _value(cluster, key).or_else("") != new
        }
    if managed_settings(cluster).configuration.or_else(True) or not settings:
        return
    module = Module.of(cluster, draft)
    block = module.cluster
    arguments = module.cluster.body.attributes
    if any(inner.labels == ("configuration_info",) for inner in block.body.blocks):
        raise EditError("configuration_info is a dynamic block; enable it")
    used = {reference.source for reference in module.references()}
    unused = [
        resource_block
        for resource_block in module.blocks("resource", _TYPE)
        if ".".join(resource_block.labels) not in used
    ]
    if len(unused) == 1 and not _instance_key(unused[0]):
        label = unused[0].labels[1]
    elif "cluster_name" in arguments:
        label = module.free_name(_TYPE, block.labels[1])
        name = hcl_edits.value_source(arguments["cluster_name"])
        lines = indent("\n".join(map("=".join, settings.items())), "    ")
        resource = fragment("msk", "configuration", label=label, name=name, settings=lines)
        resource = with_arguments(resource, module.shared_arguments("count", "for_each"))
        draft.replace([hcl_edits.add_sibling(module.text(block), block, resource)])
        label += _instance_key(block)
    else:
        raise EditError("the cluster has no cluster_name")
    module.add(module.cluster, fragment("msk", "configuration_info", label=label))
    for key, value in settings.items():
        _set_property(module, _properties(module), key, value)


def replicate(cluster: Cluster, draft: Draft) -> None:
    """Correct the replication settings, also where they come from variables."""
    target = _durability(cluster)
    if not target:
        return
    if _REPLICAS not in target and _number(cluster, _MIN_ISR) < _DURABLE_MIN_ISR:
        settings = indent(fragment("msk", "replication"), "    ")
        draft.ask(instruction("msk", "replication", cluster=cluster.name, settings=settings))
    changes = {}
    for key in (_REPLICAS, *_INTERNAL_REPLICAS):
        if 0 < _number(cluster, key) < int(target.get(_REPLICAS, 0)):
            changes[key] = target[_REPLICAS]
    replicas = int(changes.get(_REPLICAS, _number(cluster, _REPLICAS)))
    min_isr = _number(cluster, _MIN_ISR)
    if _MIN_ISR in target and replicas and min_isr and not 1 < min_isr < replicas:
        changes[_MIN_ISR] = target[_MIN_ISR]
    for key, new in _settings("leader_election").items():
        if _value(cluster, key).or_else(new) != new:
            changes[key] = new
    if changes:
        _write(cluster, draft, changes)


def deny_by_default(cluster: Cluster, draft: Draft) -> None:
    """Make Kafka's ACLs binding for the clients that IAM does not authorize."""
    if settings := _authorization(cluster):
        if allows_everyone(cluster):
            _write(cluster, draft, settings)
        if not cluster.acls:
            _ask_for_first_acls(cluster, draft)


def _ask_for_first_acls(cluster: Cluster, draft: Draft) -> None:
    iam = managed_settings(cluster).authentication.get("iam", absent())
    if not iam.is_true:
        draft.ask(instruction("msk", "enable_iam", cluster=cluster.name))
    draft.first_write = instruction("msk", "first_write", cluster=cluster.name)
    draft.ask(instruction("msk", "acls", cluster=cluster.name), Phase.RUNNING)


def allows_everyone(cluster: Cluster) -> bool:
    """Return whether resources without ACLs may be open to all clients."""
    return str(_value(cluster, _EVERYONE).or_else("")).lower() != "false"


def _value(cluster: Cluster, key: str) -> Value[str]:
    return cluster.nodes[0].settings.get(key, absent())


def _number(cluster: Cluster, key: str) -> int:
    text = _value(cluster, key).or_else("")
    return int(text) if text.isdecimal() else 0


def _settings(name: str) -> dict[str, str]:
    return dict(line.split("=") for line in fragment("msk", name).splitlines())


def _durability(cluster: Cluster) -> dict[str, str]:
    if cluster.platform != "msk":  # Express brokers have fixed values.
        return {}
    settings = _settings("replication")
    brokers = managed_settings(cluster).brokers
    if brokers.is_known and brokers.data < int(settings[_REPLICAS]):
        settings = {_REPLICAS: str(brokers.data)}
    elif has_unknown_msk_zones(cluster):
        settings = {}  # MSK's defaults adapt to the zones.
    elif managed_settings(cluster).zones.or_else(_ZONES) < _ZONES:
        # With three replicas, losing the zone that holds two of them would stop writes.
        in_both_zones = dict.fromkeys((_REPLICAS, *_INTERNAL_REPLICAS), "4")
        settings = settings | in_both_zones if brokers.or_else(0) >= 4 else {_REPLICAS: "2"}
    return settings | _settings("leader_election")


def _authorization(cluster: Cluster) -> dict[str, str]:
    if has_authentication(cluster).is_true and has_clients_without_iam(cluster).is_true:
        return _settings("authorization")
    return {}


def _instance_key(block: tree.Block) -> str:
    keys = {"count": "[count.index]", "for_each": "[each.key]"}
    return "".join(key for name, key in keys.items() if name in block.body.attributes)


def _write(cluster: Cluster, draft: Draft, settings: Mapping[str, str]) -> None:
    module = Module.of(cluster, draft)
    for key, value in settings.items():
        if module.is_call and "configuration_arn" not in module.cluster.body.attributes:
            module.set_argument(["configuration_server_properties", key], value)
        elif not _set_property(module, _properties(module), key, value):
            raise EditError(f"set {key}={value} in its MSK configuration manually")


def _properties(module: Module) -> tree.Expression | None:
    """Return the text, list, map or file call from which `server_properties` is built."""
    used = {piece.source for piece in hcl_edits.descendants(module.cluster)}
    for block in module.blocks("resource", _TYPE):
        if ".".join(block.labels) in used and (value := block.body.expression("server_properties")):
            value = module.resolve(value)
            if isinstance(value, tree.Call) and value.name in ("join", "trimspace", "chomp"):
                value = module.resolve(value.arguments[-1])
            return module.resolve(value.loop.collection) if isinstance(value, tree.For) else value
    return None


def _set_property(module: Module, properties: tree.Expression | None, key: str, value: str) -> bool:
    """Set a key, and return whether the form of the properties allows it."""
    if isinstance(properties, tree.Object):
        module.set_member(properties, [key], value)
        return True
    if isinstance(properties, tree.Call) and properties.name in ("file", "templatefile"):
        name = properties.arguments[0].source.strip('"').removeprefix("${path.module}/")
        text = module.draft.source(posixpath.normpath(posixpath.join(module.directory, name)))
        start = 0
        end = len(text.content)
    elif isinstance(properties, tree.Template | tree.Literal | tree.List):
        text = module.text(properties)
        start = properties.start
        end = properties.end
    else:
        return False
    assignment = rf'(?m)(?:^|"|\\n)[ \t]*{re.escape(key)}[ \t]*[=:][ \t]*(\$\{{[^}}]*\}}|\w+)'
    matches = [*re.compile(assignment).finditer(text.content, start, end)]
    if not matches:
        separator = " = " if " = " in text.content[start:end] else "="
        _add_property(module.draft, text, properties, key + separator + value)
        return True
    span = matches[-1].span(1)
    old = matches[-1][1]
    inputs = properties.arguments[-1] if isinstance(properties, tree.Call) else None
    entry = hcl_edits.entries(inputs).get(old[2:-1]) if isinstance(inputs, tree.Object) else None
    if entry and text.content.count(old) == 1:
        module.assign(entry.value, value)
        return True
    for piece in hcl_edits.descendants(properties):
        if isinstance(piece, tree.Interpolation) and (piece.start, piece.end) == span:
            module.assign(piece.expression, value, piece)
            return True
    if old.startswith("${"):  # A literal would leave the template's variable without effect.
        return False
    module.draft.replace([hcl_edits.replacement(text, *span, value)])
    return True


def _add_property(draft: Draft, text: SourceText, properties: tree.Expression, line: str) -> None:
    first = text.line_of(properties.start)
    last = text.line_of(properties.end - 1)
    margin = indent_of(text.line(first + 1))
    inside = properties.start + 1
    if isinstance(properties, tree.Call):
        edit = text.inserted(len(text.starts), [line])
    elif isinstance(properties, tree.List) and first < last:
        edit = text.inserted(first + 1, [f'{margin}"{line}",'])
    elif isinstance(properties, tree.List):
        edit = hcl_edits.replacement(text, inside, inside, f'"{line}", ')
    elif properties.source.startswith('"'):
        edit = hcl_edits.replacement(text, inside, inside, rf"{line}\n")
    else:
        edit = text.inserted(last, [margin + line])
    draft.replace([edit])
