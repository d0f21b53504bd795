"""Encryption, authentication and the security group's ports of an MSK cluster."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from textwrap import indent
from typing import NamedTuple

from kafkalint.core.values import Value
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, Phase
from kafkalint.fixes.editing.source_text import Replacement, SourceText, indent_of
from kafkalint.fixes.editing.written_entry import text_ranges
from kafkalint.fixes.targets.msk.configuration import allows_everyone
from kafkalint.fixes.targets.msk.referrers import address_referrers
from kafkalint.fixes.targets.other_clients import ask_for_client_credentials
from kafkalint.fixes.targets.terraform_module import (
    Module,
    identifier,
    skipped_instances,
    with_arguments,
)
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import managed_settings
from kafkalint.syntax.hcl import tree

_BOOTSTRAP_ATTRIBUTES = {
    "scram": "bootstrap_brokers_sasl_scram",
    "mtls": "bootstrap_brokers_tls",
    "iam": "bootstrap_brokers_sasl_iam",
}

type _Rule = Value[tuple[int, int]]

_PORTS = {"mtls": 9094, "scram": 9096, "iam": 9098}
_CLIENT_PORTS = (9092, *_PORTS.values())
_ZOOKEEPER = 2181
_ZOOKEEPER_TLS = 2182
_DESCRIPTIONS = {9094: "Kafka TLS", 9096: "Kafka SCRAM", 9098: "Kafka IAM", 2182: "ZooKeeper TLS"}
_ANY_ADDRESS = {'"0.0.0.0/0"': "msk_client_cidr", '"::/0"': "msk_client_ipv6_cidr"}
"""The sources that a new rule does not copy, and the variables that replace them."""
_LOOP_ARGUMENTS = ("count", "for_each", "iterator")
_NOT_COPIED = ("description", "from_port", "to_port", "tags", *_LOOP_ARGUMENTS)


def secure(cluster: Cluster, draft: Draft) -> None:
    """Require TLS and authentication, and keep the methods that are already enabled."""
    managed = managed_settings(cluster)
    module = Module.of(cluster, draft)
    methods = _target_methods(cluster)
    open_ports(cluster, module, methods)
    if cluster.platform != "msk-serverless":
        _set_security_arguments(cluster, module, methods)

    if "iam" in methods:
        if not managed.grants:
            draft.ask(instruction("msk", "iam", cluster=cluster.name), Phase.RUNNING)
        draft.first_write = instruction("msk", "first_write", cluster=cluster.name)
    if "scram" in methods and not managed.credentials:
        draft.ask(instruction("msk", "scram", cluster=cluster.name))


def require_tls(cluster: Cluster, draft: Draft) -> None:
    """Require only TLS, for a shared resource in which `secure` would break a skipped cluster."""
    allows_plaintext = managed_settings(cluster).client_encryption.or_else("TLS") != "TLS"
    if allows_plaintext and skipped_instances(cluster, draft):
        path = ("encryption_info", "encryption_in_transit", "client_broker")
        Module.of(cluster, draft).set_argument(path, '"TLS"')


def _enabled_methods(cluster: Cluster) -> list[str]:
    authentication = managed_settings(cluster).authentication
    enabled = {name for name, value in authentication.items() if value.or_else(False)}
    return [name for name in _BOOTSTRAP_ATTRIBUTES if name in enabled]


def _target_methods(cluster: Cluster) -> list[str]:
    methods = _enabled_methods(cluster)
    # Once Kafka denies by default, only an IAM client can create the first ACL.
    if "iam" not in methods and (not methods or allows_everyone(cluster)):
        methods.append("iam")
    return methods


def _set_security_arguments(cluster: Cluster, module: Module, methods: list[str]) -> None:
    managed = managed_settings(cluster)
    is_set = {
        "unauthenticated": not managed.authentication["unauthenticated"].or_else(True),
        "iam": "iam" in _enabled_methods(cluster) or "iam" not in methods,
        "client_broker": managed.client_encryption.or_else("") == "TLS",
        "in_cluster": _encrypts_between_brokers(cluster),
    }
    target = fragment("msk", "client_access") + fragment("msk", "broker_encryption")
    for path, value in _arguments(hcl_edits.parse(SourceText("", target.encode()))):
        if not is_set[path[-1]] and not _keeps_default_encryption(module, path, value):
            module.set_argument(path, value)
    if not module.is_call:
        _update_bootstrap_attributes(cluster, module, methods)
    if not (is_set["unauthenticated"] and is_set["client_broker"]):
        ask_for_client_credentials(cluster, module.draft, address_referrers(module))


def _keeps_default_encryption(module: Module, path: Sequence[str], value: str) -> bool:
    """Return whether an argument has its secure default, with or without an optional block."""
    if module.is_call or path[0] != "encryption_info":
        return False
    return module.written_values(path) <= {value}


def _encrypts_between_brokers(cluster: Cluster) -> bool:
    listeners = cluster.nodes[0].explicit_listeners or ()
    internal = (listener for listener in listeners if listener.is_client.is_false)
    return all(listener.protocol.or_else("") == "SSL" for listener in internal)


def _arguments(body: tree.Body, *path: str) -> Iterator[tuple[tuple[str, ...], str]]:
    for name, attribute in body.attributes.items():
        yield (*path, name), attribute.value.source
    for block in body.blocks:
        yield from _arguments(block.body, *path, block.type)


def _update_bootstrap_attributes(cluster: Cluster, module: Module, methods: list[str]) -> None:
    """Edit the bootstrap attributes, unless the clients of an unselected cluster may read them.

    No model has a module's outputs, so the verification would not notice that harm.
    """
    draft = module.draft
    edits = list(_bootstrap_edits(module, methods))
    is_shared = any(other in draft.protected for other in skipped_instances(cluster, draft))
    if edits and is_shared:
        values = {"cluster": cluster.label, "attribute": edits[0].text, "path": edits[0].path}
        draft.ask(instruction("msk", "bootstrap_output", **values))
    else:
        draft.replace(edits)


def _bootstrap_edits(module: Module, methods: list[str]) -> Iterator[Replacement]:
    """Replace the bootstrap attributes that become empty, unless a working one is also read."""
    address = ".".join(module.cluster.labels)
    working = [_BOOTSTRAP_ATTRIBUTES[method] for method in methods]
    reads = [
        reference
        for reference in module.references()
        if reference.of.source.partition("[")[0] == address
    ]
    for piece in hcl_edits.descendants([*module.blocks()]):
        if isinstance(piece, tree.Splat) and piece.of.source == address:
            steps = hcl_edits.descendants(piece.each)
            reads += (step for step in steps if isinstance(step, tree.GetAttribute))
    if not any(read.name in working for read in reads):
        for read in reads:
            if read.name in ("bootstrap_brokers", "bootstrap_brokers_tls"):
                yield Replacement(read.origin.path, read.end - len(read.name), read.end, working[0])


def open_ports(cluster: Cluster, module: Module, methods: Sequence[str]) -> None:
    """Open the ports of `methods` to the sources that may already reach a Kafka port.

    This must be the first edit of a step, because it uses the positions in the model.
    """
    managed = managed_settings(cluster)
    rules = [rule for rule in managed.port_rules if rule.is_known]
    anonymous = managed.authentication.get("unauthenticated")
    clients_move = anonymous is not None and anonymous.or_else(False)
    edits: list[Replacement] = []
    new_names: set[str] = set()
    for port in _needed_ports(cluster, rules, methods):
        is_open = bool(_opening(rules, port.number))
        if is_open and not clients_move:
            continue
        port_edits = _open_port(module, port, rules, new_names)
        if not is_open and not port_edits:
            module.draft.ask(instruction("msk", "port", cluster=cluster.name, port=port.number))
        edits += port_edits
    module.draft.replace(edits)


class _NeededPort(NamedTuple):
    """A port to open to the sources that may reach one of the `former_ports`.

    Attributes:
        range_end: The highest port that those sources need, for a rule that cannot be copied.
    """

    number: int
    former_ports: Sequence[int]
    range_end: int


def _needed_ports(
    cluster: Cluster, rules: Sequence[_Rule], methods: Sequence[str]
) -> list[_NeededPort]:
    numbers = dict.fromkeys(_PORTS[method] for method in methods)
    ports = [_NeededPort(number, _CLIENT_PORTS, max(numbers)) for number in numbers]
    uses_zookeeper = ".kraft" not in managed_settings(cluster).release.or_else(".kraft")
    if uses_zookeeper and _opening(rules, _ZOOKEEPER):
        ports.append(_NeededPort(_ZOOKEEPER_TLS, [_ZOOKEEPER], _ZOOKEEPER_TLS))
    return ports


def _open_port(
    module: Module, port: _NeededPort, rules: Sequence[_Rule], new_names: set[str]
) -> list[Replacement]:
    """Return the edits that copy or extend rules, and add the new resources to `new_names`."""
    existing = _opening(rules, port.number)
    # AWS rejects a second rule for the same port and source.
    seen = {_copy(module, rule, port.number) for rule in existing}
    edits: list[Replacement] = []
    for rule in _opening(rules, *port.former_ports):
        copy = _copy(module, rule, port.number)
        if copy is None:
            if not existing:
                edits += _extend_range(module, rule, port.range_end)
        elif copy not in seen:
            seen.add(copy)
            if restricted := _with_client_network(module.root, rule, copy):
                edits.append(_insert(module, rule, restricted, port.number, new_names))
    return edits


def _with_client_network(root: Module, rule: _Rule, copy: str) -> str:
    """Return a rule with variables instead of any address; "" if the user could not set them."""
    for source, name in _ANY_ADDRESS.items():
        if source not in copy:
            continue
        if posixpath.dirname(rule.origins[0].path) != root.directory:
            return ""
        path = posixpath.join(root.directory, f"{name}.tf")
        if not (root.draft.exists(path) or root.blocks("variable", name)):
            root.draft.create(path, fragment("msk", "client_network", variable=name))
            root.draft.ask(instruction("msk", "client_network", variable=name))
        copy = copy.replace(source, f"var.{name}")
    return copy


def _opening(rules: Sequence[_Rule], *ports: int) -> list[_Rule]:
    """Return the rules that open any of the ports."""
    matching = []
    for rule in rules:
        from_port, to_port = rule.data
        if any(from_port <= port <= to_port for port in ports):
            matching.append(rule)
    return matching


def _declaration(module: Module, rule: _Rule) -> tuple[tree.Block, tree.Block]:
    """Return the block that declares a rule and the block with its arguments."""
    blocks = module.blocks_around(rule.origins[0])
    return blocks[-2 if blocks[-1].type == "content" else -1], blocks[-1]


def _copy(module: Module, rule: _Rule, port: int) -> str | None:
    """Return an unnamed rule for another port; None if the rule is an item of a collection."""
    if not rule.origins or not rule.origins[0].path.endswith(".tf"):
        return None
    outer, inner = _declaration(module, rule)
    attributes = inner.body.attributes
    iterator = outer.body.expression("iterator")
    if "from_port" not in attributes:
        return None
    loop_names = {iterator.source} if iterator else {"each", "count", "ingress"}

    def varies(*checked: tree.Attribute) -> bool:
        pieces = hcl_edits.descendants([*checked])
        return any(isinstance(piece, tree.Name) and piece.name in loop_names for piece in pieces)

    kept = [attributes[name] for name in sorted(attributes) if name not in _NOT_COPIED]
    loop = [
        _source(module, attribute)
        for attribute in outer.body.attributes.values()
        if attribute.name in _LOOP_ARGUMENTS
    ]
    if varies(attributes["from_port"]):
        if varies(*kept):
            return None
        loop = []
    lines = [f'description = "{_DESCRIPTIONS[port]}"', f"from_port = {port}", f"to_port = {port}"]
    body = _braces("\n".join([*lines, *(_source(module, attribute) for attribute in kept)]))
    if outer.type == "resource":
        return with_arguments(body, "\n".join(loop).splitlines())
    if loop:
        return 'dynamic "ingress" ' + _braces("\n".join([*loop, f"content {body}"]))
    return f"ingress {body}"


def _braces(body: str) -> str:
    return f"{{\n{indent(body, '  ')}\n}}"


def _source(module: Module, attribute: tree.Attribute) -> str:
    margin = indent_of(module.text(attribute).line(attribute.span.line - 1))
    return f"{attribute.name} = {hcl_edits.value_source(attribute)}".replace(f"\n{margin}", "\n")


def _insert(module: Module, rule: _Rule, copy: str, port: int, names: set[str]) -> Replacement:
    block, _ = _declaration(module, rule)
    if block.type == "resource":
        name = module.free_name(block.labels[0], identifier(_DESCRIPTIONS[port]), names)
        names.add(name)
        copy = f'resource "{block.labels[0]}" "{name}" {copy}'
    return hcl_edits.add_sibling(module.text(block), block, copy)


def _extend_range(module: Module, rule: _Rule, port: int) -> Iterator[Replacement]:
    """Raise the last port of a rule that is an item of a list or map."""
    for location in text_ranges(reversed(rule.origins), module.draft.source):
        matches = [*re.finditer(rf"\b{rule.data[1]}\b", location.content)]
        if len(matches) == 1 and port > rule.data[1]:
            yield location.replacement(str(port), matches[0].start(), len(matches[0][0]))
            return
