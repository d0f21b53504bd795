"""Convert YAML sources to the JSON that the CDK and the Pulumi CLI would print for them."""

import json
import re
from pathlib import Path
from typing import Any

from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"


def template_in_json(path: Path) -> str:
    """Return a CloudFormation template as the CDK writes it: JSON with long-form functions."""
    (document,) = yaml.read(Text(path.name, path.read_text()))
    assert document.root is not None
    return json.dumps(_long_form(document.root), indent=1)


def preview(path: Path) -> str:
    """Return the `pulumi preview --json` of a program, in which references are still unknown."""
    steps = [{"op": "create", "urn": state["urn"], "newState": state} for state in _states(path)]
    text = json.dumps({"config": {}, "steps": steps}, indent=4)
    return re.sub(rf"{UNKNOWN}:\w+:\w+", UNKNOWN, text)


def export(path: Path) -> str:
    """Return the `pulumi stack export` of a program after its deployment."""
    states = []
    for state in _states(path):
        arn = f"arn:aws:made:eu-west-1:123456789012:{state['urn'].rpartition('::')[2]}"
        states.append({**state, "id": f"id-{arn}", "outputs": {"arn": arn}})
    text = json.dumps({"version": 3, "deployment": {"resources": states}}, indent=4)
    for state in states:  # Replace the unknown markers with the deployed ARNs and ids.
        name = state["urn"].rpartition("::")[2]
        text = text.replace(f"{UNKNOWN}:{name}:arn", state["outputs"]["arn"])
        text = text.replace(f"{UNKNOWN}:{name}:id", state["id"])
    return re.sub(rf"{UNKNOWN}:\w+:\w+", "made", text)


def _long_form(node: Node) -> Any:
    if node.tag.startswith("!"):
        name, node.tag = node.tag[1:], ""
        arguments = _long_form(node)
        if name == "GetAtt" and isinstance(arguments, str):
            arguments = arguments.split(".", 1)
        return {name if name in ("Ref", "Condition") else f"Fn::{name}": arguments}
    if isinstance(node, Mapping):
        return {entry.key.text: _long_form(entry.value) for entry in node}
    if isinstance(node, Sequence):
        return [_long_form(item) for item in node]
    assert isinstance(node, Scalar)
    return _literal(node)


def _literal(scalar: Scalar) -> Any:
    if not scalar.style and re.fullmatch(r"-?\d+|true|false", scalar.text):
        return json.loads(scalar.text)
    return scalar.text


def _states(path: Path) -> list[dict[str, Any]]:
    """Return the resource states of a Pulumi program whose only expressions are references."""
    (document,) = yaml.read(Text(path.name, path.read_text()))
    assert isinstance(document.root, Mapping)
    resources = document.root.mapping("resources")
    assert resources is not None
    urns: dict[str, str] = {}
    for entry in resources:
        kind = _token(str(_long_form(entry.value)["type"]))
        urns[entry.key.text] = f"urn:pulumi:prod::orders::{kind}::{entry.key.text}"
    states = []
    for entry in resources:
        body = _long_form(entry.value)
        inputs = body.get("properties", {})
        known_names = {"cluster.clusterName": inputs.get("clusterName", "orders")}
        states.append(
            {
                "urn": urns[entry.key.text],
                "custom": True,
                "type": _token(body["type"]),
                "inputs": _resolved(inputs, known_names),
                "propertyDependencies": {
                    key: [urns[name] for name in dict.fromkeys(_names(value)) if name in urns]
                    for key, value in inputs.items()
                },
            }
        )
    return states


def _token(short: str) -> str:
    """Expand a Pulumi type such as "aws:msk:Cluster" to "aws:msk/cluster:Cluster"."""
    package, module, name = short.split(":")
    return f"{package}:{module}/{name[:1].lower()}{name[1:]}:{name}"


def _names(value: Any) -> list[str]:
    return re.findall(r"\$\{(\w+)", json.dumps(value))


def _resolved(value: Any, known_names: dict[str, Any]) -> Any:
    """Replace each `${resource.attribute}` with its known value, or else an unknown marker."""
    if isinstance(value, dict):
        return {key: _resolved(inner, known_names) for key, inner in value.items()}
    if isinstance(value, list):
        return [_resolved(inner, known_names) for inner in value]
    found = re.fullmatch(r"\$\{(\w+)\.(\w+)\}", value) if isinstance(value, str) else None
    if found is None:
        return value
    inside = f"{found[1]}.{found[2]}"
    return known_names.get(inside, f"{UNKNOWN}:{found[1]}:{found[2]}")
