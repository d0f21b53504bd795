"""An instruction of an upgrade step, with its settings in the syntax of the platform."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.phrases import Reason
from kafkalint.core.values import Origin
from kafkalint.engine.settings_syntax import format_settings, settings_syntax
from kafkalint.knowledge.secrets.printable import is_printable
from kafkalint.model import Node
from kafkalint.model.facts.settings import image_family, is_set, text_of


class Edit(NamedTuple):
    """An instruction. Text in <angle brackets> in `lines` stands for a value that only users have.

    Attributes:
        lines: The settings, code or commands that follow the text.
        removed: The keys or variables to delete.
    """

    text: Reason
    origins: tuple[Origin, ...] = ()
    lines: Sequence[str] = ()
    removed: Sequence[str] = ()


def settings_edit(
    text: Reason,
    node: Node,
    settings: Mapping[str, str],
    origins: tuple[Origin, ...] = (),
    removed: Sequence[str] = (),
) -> Edit:
    """Return an edit of Kafka settings, spelled as in the files of `node`."""
    assignments = [f"{key}={value}" for key, value in settings.items()]
    lines = format_settings(assignments, node.cluster, node) if settings else []
    names = dict(settings_syntax(removed, node.cluster, node).names)
    if node.container is not None:
        names |= {item.key: item.name for item in node.container.variables if item.key in names}
    return Edit(text, origins, lines, [*names.values()])


def locations(nodes: Iterable[Node], key: str) -> tuple[Origin, ...]:
    """Return where each node's setting is written, or else where it would be added."""
    origins = []
    for node in nodes:
        written = node.settings[key].origins if is_set(node, key) else ()
        origins.append(written[0].source if written else node.settings_anchor or node.anchor)
    return tuple(dict.fromkeys(origins))


def written_keys(nodes: Iterable[Node], prefixes: tuple[str, ...]) -> list[str]:
    """Return the keys with one of the prefixes that a user set on any of the nodes."""
    keys = (key for node in nodes for key in node.settings if is_set(node, key))
    return [key for key in dict.fromkeys(keys) if key.startswith(prefixes)]


def copied_value(nodes: Sequence[Node], key: str, placeholder: str) -> str:
    """Return the value that the nodes share; `placeholder` if it is unknown or may be a secret."""
    values = [text_of(node, key) for node in nodes]
    texts = {value.or_else(None) for value in values}
    text = texts.pop()
    if texts or text is None or any(value.sensitive for value in values):
        return placeholder
    return text if is_printable(key, text) else placeholder


def cluster_id(node: Node) -> str:
    """Return the ID of a running cluster, as a shell word, or else a placeholder."""
    value = node.cluster.metadata.get("cluster.id")
    if value is None or node.cluster.running is None:
        return "<cluster.id>"
    return shell_words.quote(value.data) if value.is_known else "<cluster.id>"


def cluster_id_variable(node: Node) -> str:
    """Return the variable from which the node's image takes the cluster ID, or ""."""
    family = image_family(node)
    return family.cluster_id if family else ""
