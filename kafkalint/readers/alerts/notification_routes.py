"""Evaluation of Alertmanager routes and Grafana notification policies.

Sources: prometheus.io/docs/alerting/latest/configuration and
grafana.com/docs/grafana/latest/alerting, file provisioning.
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
"""The address of Grafana's default contact point."""


class Routes(NamedTuple):
    """The routes of one configuration, and its receivers by their names."""

    system: str
    path: str
    root: Node
    receivers: dict[str, Mapping]

    def silent_receivers(self, labels: Labels[str, str]) -> list[Origin]:
        """Return the locations of the receivers for `labels` if none notifies anyone."""
        names = set(_receivers(self.root, labels, ""))
        if any(name not in self.receivers or _notifies(self.receivers[name]) for name in names):
            return []
        return [self.receivers[name].origin for name in sorted(names)]


def read(node: Mapping) -> Iterator[Routes]:
    """Yield the routing trees of an Alertmanager or Grafana configuration."""
    route, receivers = node.mapping("route"), node.sequence("receivers")
    if route is not None and receivers is not None:
        yield Routes("prometheus", node.path, route, _by_name(receivers))
    contacts = node.sequence("contactPoints")
    for policy in node.sequence("policies") or ():
        if contacts is not None:
            yield Routes("grafana", node.path, policy, _by_name(contacts))


def _by_name(receivers: Sequence) -> dict[str, Mapping]:
    return {
        receiver.word("name"): receiver for receiver in receivers if isinstance(receiver, Mapping)
    }


def _notifies(receiver: Mapping) -> bool:
    """Return whether the receiver configures a notification channel."""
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
    """Yield the receivers that may get an alert with at least these labels."""
    receiver = route.word("receiver") or inherited
    for child in route.sequence("routes") or ():
        verdicts = {_matches(*matcher, labels) for matcher in _matchers(child)}
        if False in verdicts:
            continue
        yield from _receivers(child, labels, receiver)
        if None not in verdicts and child.word("continue").lower() != "true":
            return
    yield receiver


def _matchers(route: Node) -> Iterator[tuple[str, str, str]]:
    """Yield each matcher's label, operator and value; "?" marks an unparsed matcher."""
    for key, operator in (("match", "="), ("match_re", "=~")):
        for entry in route.mapping(key) or ():
            yield entry.key.text, operator, _text(entry.value)
    for matcher in route.sequence("matchers") or ():
        match = _MATCHER.match(_text(matcher))
        yield (match[1], match[2], match[3] or match[4] or "") if match else ("", "?", "")
    for matcher in route.sequence("object_matchers") or ():
        parts = [_text(part) for part in matcher] if isinstance(matcher, Sequence) else []
        yield (parts[0], parts[1], parts[2]) if len(parts) == 3 else ("", "?", "")


def _text(node: Node) -> str:
    return node.text if isinstance(node, Scalar) else ""


def _matches(name: str, operator: str, value: str, labels: Labels[str, str]) -> bool | None:
    """Evaluate a matcher, or return None if it may depend on the labels of a series."""
    actual = labels.get(name)
    if actual is None or operator == "?":
        return None
    if operator in ("=", "!="):
        return (actual == value) == (operator == "=")
    try:
        is_equal = (
            bounded_patterns.compile_bounded(f"^(?:{value})$").regex.search(actual) is not None
        )
    except bounded_patterns.PatternError:
        return None
    return is_equal == (operator == "=~")
