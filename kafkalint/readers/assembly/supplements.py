"""Completion of a running cluster with what only its files show.

Kafka hides the values of some settings, and a node may be down, deny the request or not be asked.
The files never replace anything that the cluster reports.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.phrases import phrase
from kafkalint.core.record import replace
from kafkalint.core.values import Value, unknown
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.model import Cluster, Listener, Node, platform_of
from kafkalint.model.facts.authentication import HANDLER
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY, has_authorizer
from kafkalint.model.facts.drift import node_in_files, numeric_node_id
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import (
    controllers,
    dedicated_controllers,
    is_broker,
    is_zookeeper_mode,
    zookeepers,
)
from kafkalint.model.facts.quorum import quorum

_HIDDEN_KEYS = (ALLOW_EVERYONE_KEY, "super.users", HANDLER)
"""The ends of the keys that requirements depend on, and that DescribeConfigs may hide."""


def with_files(running: Cluster, described: Cluster) -> Cluster:
    """Return a running cluster that is linked to its files, and completed from them."""
    if running.running is None or described.unread_values or platform_of(running).hides_settings:
        return replace(running, described=described)
    nodes = [_completed(node, node_in_files(described, node)) for node in running.nodes]
    nodes += _unseen_voters(running, described)
    return replace(running, described=described, nodes=tuple(nodes))


def _completed(node: Node, in_files: Node | None) -> Node:
    if in_files is None:
        return replace(node)
    if node.partial and not _contradicts(node, in_files):
        return _with_all_settings(node, in_files)
    return _with_hidden_values(node, in_files)


def _with_hidden_values(node: Node, in_files: Node) -> Node:
    supplied = {}
    for key, value in node.settings.items():
        is_hidden = value.is_unknown and key.endswith(_HIDDEN_KEYS)
        if is_hidden and key in in_files.settings and in_files.settings[key].is_known:
            supplied[key] = in_files.settings[key]
    return replace(node, settings=node.settings | supplied, keys_from_files=frozenset(supplied))


def _contradicts(node: Node, in_files: Node) -> bool:
    """Return whether the little that an unread node shows proves that it runs with other files."""
    running = node.cluster.running
    if running and is_broker(node).is_true and node.is_up.is_true:
        authorizers = {running.authorizer.or_else(None), has_authorizer(in_files).or_else(None)}
        if authorizers == {True, False}:
            return True

    protocols = {listener.protocol.or_else(None) for listener in listeners(in_files)}
    if not protocols or None in protocols:
        return False
    return any(listener.protocol.data not in protocols for listener in _observed_listeners(node))


def _observed_listeners(node: Node) -> list[Listener]:
    return [listener for listener in listeners(node) if listener.protocol.is_known]


def _with_all_settings(node: Node, in_files: Node) -> Node:
    settings = _without_secrets(in_files.settings)
    for key, value in (*(node.defaults or {}).items(), *node.settings.items()):
        if value.is_absent:
            settings.pop(key, None)
        elif value.is_known:
            settings[key] = value

    explicit_listeners = in_files.explicit_listeners
    protocols = [listener.protocol for listener in listeners(in_files)]
    if not protocols or not all(protocol.is_known for protocol in protocols):
        explicit_listeners = (*_observed_listeners(node), *listeners(in_files))
    return replace(
        node,
        is_from_files=True,
        settings=settings,
        defaults=None,
        # It stays partial, because its dynamic settings and its state are still unknown.
        partial=in_files.partial or node.partial,
        open_keys=in_files.open_keys if in_files.partial else frozenset(),
        supplied=in_files.supplied,
        settings_anchor=in_files.settings_anchor or in_files.anchor,
        explicit_listeners=explicit_listeners,
        # Storage is checked in the files themselves, which also have the volumes.
        explicit_directories=node.explicit_directories or (),
    )


def _without_secrets(settings: dict[str, Value[str]]) -> dict[str, Value[str]]:
    """Return the settings as a running node would report them."""
    result: dict[str, Value[str]] = {}
    for key, value in settings.items():
        if value.sensitive or is_secret(key, value.or_else(None)):
            result[key] = unknown(phrase("live.hidden-setting", key=key), *value.origins)
        else:
            result[key] = value
    return result


def _unseen_voters(running: Cluster, described: Cluster) -> Iterator[Node]:
    """Yield the ZooKeeper servers or dedicated controllers if the cluster does not list them."""
    if running.managed or (running.running and running.running.has_quorum):
        return
    if is_zookeeper_mode(running).is_true:
        ensemble = quorum(running)
        if ensemble is not None and ensemble.size.is_known:
            return
        members = list(zookeepers(described))
    else:
        seen = {numeric_node_id(node) for node in controllers(running)}
        members = [x for x in dedicated_controllers(described) if numeric_node_id(x) not in seen]

    for member in members:
        unread = Node(
            member.name,
            member.anchor,
            software=member.software,
            replicas=member.replicas,
            partial=phrase("live.settings"),
        )
        yield _with_all_settings(unread.attach(running), member)
