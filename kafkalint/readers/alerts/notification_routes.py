"""Whether a notification route leads alerts to people.

Alertmanager: prometheus.io/docs/alerting/latest/configuration. Grafana calls its routes policies:
grafana.com/docs/grafana/latest/alerting, section on provisioning with files.
"""

from __future__ import annotations

from collections.abc import Iterator
from collections.abc import Mapping as Labels
from typing import NamedTuple

from kafkalint.core import bounded_patterns
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_MATCHER = regex(r'^\s*"?([\w.-]+)"?\s*(=~|!~|!=|=)\s*(?:"([^"]*)"|([^"{},]*?))\s*$')
_PLACEHOLDER = "<example@email.com>"
"""The address of Grafana's own contact point."""


class Routes(NamedTuple):
    """The routes of one configuration, and its receivers by their names."""

    system: str
    path: str
    root: Node
    receivers: dict[str, Mapping]

    def dead_ends(self, labels: Labels[str, str]) -> list[Origin]:
        """The receivers that get an alert with these labels, if none of them notifies anyone."""
        names = set(_receivers(self.root, labels, ""))
        if any(name not in self.receivers or _notifies(self.receivers[name]) for name in names):
            return []
        return [self.receivers[name].origin for name in sorted(names)]


def read(node: Mapping) -> Iterator[Routes]:
    """The routes of a configuration of Alertmanager, or of files that provision Grafana."""
    route, receivers = node.mapping("route"), node.sequence("receivers")
    if route is not None and receivers is not None:
        yield Routes("prometheus", node.path, route, _by_name(receivers))
    contacts = node.sequence("contactPoints")
    for policy in node.sequence("policies") or ():
        if contacts is not None:
            yield Routes("grafana", node.path, policy, _by_name(contacts))


def _by_name(receivers: Sequence) -> dict[str, Mapping]:
    return {each.word("name"): each for each in receivers if isinstance(each, Mapping)}


def _notifies(receiver: Mapping) -> bool:
    """Whether it has a way to notify people, and not just a name."""
    return any(
        not _is_empty(entry.value)
        for key, entry in receiver.entries.items()
        if key not in ("name", "orgId")
    )


def _is_empty(node: Node) -> bool:
    if isinstance(node, Scalar):
        return node.is_null
    if isinstance(node, Sequence):
        return all(map(_is_empty, node))
    return node.word("settings", "addresses") == _PLACEHOLDER


def _receivers(route: Node, labels: Labels[str, str], inherited: str) -> Iterator[str]:
    """The names of all that may get an alert with at least these labels."""
    own = route.word("receiver") or inherited
    for child in route.sequence("routes") or ():
        verdicts = {_matches(*matcher, labels) for matcher in _matchers(child)}
        if False in verdicts:
            continue
        yield from _receivers(child, labels, own)
        if None not in verdicts and child.word("continue").lower() != "true":
            return
    yield own


def _matchers(route: Node) -> Iterator[tuple[str, str, str]]:
    """Name, operator and value of each condition; an operator "?" where it is not understood."""
    for key, operator in (("match", "="), ("match_re", "=~")):
        for entry in route.mapping(key) or ():
            yield entry.key.text, operator, _text(entry.value)
    for matcher in route.sequence("matchers") or ():
        match = _MATCHER.match(_text(matcher))
        yield (match[1], match[2], match[3] or match[4] or "") if match else ("", "?", "")
    for matcher in route.sequence("object_matchers") or ():
        parts = [_text(each) for each in matcher] if isinstance(matcher, Sequence) else []
        yield (parts[0], parts[1], parts[2]) if len(parts) == 3 else ("", "?", "")


def _text(node: Node) -> str:
    return node.text if isinstance(node, Scalar) else ""


def _matches(name: str, operator: str, value: str, labels: Labels[str, str]) -> bool | None:
    """Whether an alert fulfils a condition; None if a label of its series may decide."""
    own = labels.get(name)
    if own is None or operator == "?":
        return None
    if operator in ("=", "!="):
        return (own == value) == (operator == "=")
    try:
        is_equal = bounded_patterns.admit(f"^(?:{value})$").regex.search(own) is not None
    except bounded_patterns.PatternError:
        return None
    return is_equal == (operator == "=~")
