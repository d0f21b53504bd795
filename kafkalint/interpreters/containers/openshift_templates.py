"""Recognition of brokers in OpenShift Templates, whose images are usually parameters."""

from collections.abc import Iterator, Mapping

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.interpreters.containers.roles import is_called_kafka
from kafkalint.knowledge.images import recognise
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar, Sequence

_PARAMETER = regex(r"\$\{\{?(\w+)\}\}?")
_TAG = regex(r"[:@][^/]*\Z")
_CLIENT_COMMAND = regex(
    r"kafka[-_](?:topics|console|configs|acls|consumer|connect|exporter)|connect-distributed"
    r"|mirror[-_]maker|zookeeper[-_](?:server|run)|sleep infinity|tail -f"
)
_MAX_NAME_LENGTH = 300


def has_broker(text: Text) -> bool:
    """Return whether a template runs a broker with the defaults of its parameters."""
    try:
        templates = [node for node in yaml.nodes(text) if node.word("kind") == "Template"]
    except InputError:
        return False
    for template in templates:
        parameters = _items(template, "parameters")
        defaults = {item.word("name"): item.word("value") for item in parameters}
        if any(_is_broker(container, defaults) for container in _containers(template)):
            return True
    return False


def _containers(template: Node) -> Iterator[Node]:
    for resource in _items(template, "objects"):
        if resource.word("kind") in ("Job", "CronJob"):
            continue
        for node in resource.all():
            yield from _items(node, "containers")


def _is_broker(container: Node, defaults: Mapping[str, str]) -> bool:
    words = [*_items(container, "command"), *_items(container, "args")]
    command = " ".join(word.text for word in words if isinstance(word, Scalar))
    if _CLIENT_COMMAND.search(command):
        return False
    image = _substituted(container.word("image"), defaults)
    family = recognise(_TAG.sub("", image))
    if family is not None:
        return family.role == "broker"
    # An image stream or a required parameter hides the image.
    name = _substituted(container.word("name"), defaults)
    if is_called_kafka(name):
        return True
    ports = [
        _substituted(port.word("containerPort"), defaults) for port in _items(container, "ports")
    ]
    return "9092" in ports and "kafka" in f"{name} {image}".lower()


def _substituted(text: str, defaults: Mapping[str, str]) -> str:
    return _PARAMETER.sub(lambda match: defaults.get(match[1]) or match[0], text[:_MAX_NAME_LENGTH])


def _items(node: Node, key: str) -> list[Node]:
    value = node.get(key)
    return list(value.items) if isinstance(value, Sequence) else []
