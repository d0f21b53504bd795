"""Completion of a running cluster with what only its files show.

Kafka hides the values of some settings, and a node may be down, deny the request or not be asked.
The files never replace anything that the cluster reports.
"""

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, unknown
from kafkalint.knowledge.secrets.detection import is_secret
from kafkalint.model import Cluster, Listener, Managed, Node, Running, platform_of
from kafkalint.model.facts import drift
from kafkalint.model.facts.authentication import HANDLER
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY, has_authorizer
from kafkalint.model.facts.drift import numeric_node_id
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.managed import authenticates_only_by_iam, has_clients_without_iam
from kafkalint.model.facts.nodes import (
    controllers,
    dedicated_controllers,
    is_broker,
    is_zookeeper_mode,
    zookeepers,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.identity import ensemble_membership

_HIDDEN_KEYS = (ALLOW_EVERYONE_KEY, "super.users", HANDLER)
"""The ends of the keys that requirements depend on, and that DescribeConfigs may hide."""


def with_files(running: Cluster, described: Cluster) -> Cluster:
    """Return a running cluster that is linked to its files, and completed from them."""
    if running.running is None or described.unread_values or platform_of(running).hides_settings:
        return replace(running, described=described)
    nodes = (*completed_nodes(running, described), *_unseen_voters(running, described))
    managed = _completed_service(running.managed, described.managed)
    return replace(running, described=described, nodes=nodes, managed=managed)


def completed_nodes(running: Cluster, described: Cluster) -> tuple[Node, ...]:
    """Return the running nodes, with what only their files or their service's API show."""
    if platform_of(running).hides_settings:
        return running.nodes
    return tuple(_completed(node, drift.descriptions(node, described)) for node in running.nodes)


def _completed_service(running: Managed | None, described: Managed | None) -> Managed | None:
    """Return the service with the zones and authentication of its files, unless it shows them."""
    if running is None or described is None:
        return running
    if running.zones.is_unknown and described.zones.is_known:
        running = replace(running, zones=described.zones)
    if any(method.is_known for method in running.authentication.values()):
        return running
    return replace(
        running,
        authentication=described.authentication,
        client_encryption=described.client_encryption,
    )


def _completed(node: Node, descriptions: Sequence[Node]) -> Node:
    if not descriptions:
        return replace(node)
    is_contradicted = any(_contradicts(node, in_files) for in_files in descriptions)
    if node.incomplete_reason and not is_contradicted:
        return _with_all_settings(node, descriptions)
    completed = _with_hidden_values(node, _common_settings(descriptions))
    if node.cluster.managed is None or is_contradicted:
        return completed
    return _with_omitted_listeners(completed, descriptions[0])


def _with_omitted_listeners(node: Node, in_files: Node) -> Node:
    """Return a managed broker with the described listeners for each role that it does not show."""
    omitted_roles = {
        _role(listener) for listener in listeners(node) if not listener.protocol.is_known
    }
    added = [listener for listener in listeners(in_files) if _role(listener) in omitted_roles]
    if not added:
        return node
    kept = [listener for listener in listeners(node) if _role(listener) not in omitted_roles]
    prefixes = tuple(listener.prefix for listener in added)
    settings = {key: value for key, value in in_files.settings.items() if key.startswith(prefixes)}
    return replace(
        node,
        explicit_listeners=(*kept, *added),
        settings=settings | node.settings,
        keys_from_files=node.keys_from_files | {"listeners"},
    )


def _role(listener: Listener) -> str:
    return "replication" if listener.is_client.is_false else "clients"


def _common_settings(descriptions: Sequence[Node]) -> dict[str, Value[str]]:
    """Return the settings of several descriptions. One on which they differ is unknown."""
    settings: dict[str, Value[str]] = {}
    for in_files in descriptions:
        settings = in_files.settings | settings
    for key, value in settings.items():
        texts = {in_files.settings.get(key, absent()).or_else(None) for in_files in descriptions}
        if len(texts) > 1:
            settings[key] = unknown(phrase("live.files-differ", key=key), *value.origins)
    return settings


def _with_hidden_values(node: Node, in_files: Mapping[str, Value[str]]) -> Node:
    supplied = {}
    for key, value in node.settings.items():
        may_be_hidden = node.cluster.managed is not None or key.endswith(_HIDDEN_KEYS)
        is_hidden = value.is_unknown and may_be_hidden
        if is_hidden and in_files.get(key, absent()).is_known:
            supplied[key] = in_files[key]
    return replace(
        node,
        settings=node.settings | supplied,
        supplied=node.supplied.difference(supplied),
        keys_from_files=frozenset(supplied),
    )


def _contradicts(node: Node, in_files: Node) -> bool:
    """Return whether the little that an unread node shows proves that it runs with other files."""
    running = node.cluster.running
    if running and is_broker(node).is_true and node.is_up.is_true:
        authorizers = {running.authorizer.or_else(None), has_authorizer(in_files).or_else(None)}
        if authorizers == {True, False}:
            return True

    has_other_clients = has_clients_without_iam(node.cluster).is_true
    if has_other_clients and authenticates_only_by_iam(in_files.cluster).is_true:
        return True

    protocols = {listener.protocol.or_else(None) for listener in listeners(in_files)}
    if not protocols or None in protocols:
        return False
    return any(
        listener.protocol.or_else(None) not in protocols for listener in _observed_listeners(node)
    )


def _observed_listeners(node: Node) -> list[Listener]:
    return [listener for listener in listeners(node) if listener.protocol.is_known]


def _with_all_settings(node: Node, descriptions: Sequence[Node]) -> Node:
    running = node.cluster.running or Running()
    observed = {**running.dynamic_defaults, **(node.defaults or {}), **node.settings}
    settings = _without_secrets(_common_settings(descriptions))
    for key, value in observed.items():
        if value.is_absent:
            settings.pop(key, None)
        elif value.is_known:
            settings[key] = value

    first = descriptions[0]
    incomplete = [in_files for in_files in descriptions if in_files.incomplete_reason]
    # It stays partial, because its own dynamic settings are unknown. No key is open for that.
    incomplete_reason = node.incomplete_reason
    open_keys: Container[str] | None = frozenset()
    if incomplete:
        incomplete_reason = incomplete[0].incomplete_reason
        open_keys = incomplete[0].open_keys if len(incomplete) == 1 else None
    return replace(
        node,
        is_from_files=True,
        settings=settings,
        defaults=None,
        incomplete_reason=incomplete_reason,
        open_keys=open_keys,
        changed=frozenset(running.dynamic_defaults),
        supplied=first.supplied,
        settings_anchor=first.settings_anchor or first.anchor,
        explicit_listeners=_listeners(node, descriptions),
        # Storage is checked in the files themselves, which also have the volumes.
        explicit_directories=node.explicit_directories or (),
    )


def _listeners(node: Node, descriptions: Sequence[Node]) -> tuple[Listener, ...]:
    """Return the listeners in the files, and the observed ones unless those show them too."""
    by_protocol: dict[tuple[str, str | None], Listener] = {}
    for in_files in descriptions:
        for listener in listeners(in_files):
            by_protocol.setdefault((listener.name, listener.protocol.or_else(None)), listener)
    described = tuple(by_protocol.values())
    if described and all(listener.protocol.is_known for listener in described):
        return described
    return (*_observed_listeners(node), *described)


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
        is_counted = ensemble is not None and ensemble.size.is_known
        if is_counted or not _use_same_ensemble(running, described):
            return
        members = list(zookeepers(described))
    else:
        seen = {numeric_node_id(node) for node in controllers(running)}
        candidates = dedicated_controllers(described)
        members = [node for node in candidates if numeric_node_id(node) not in seen]

    for member in members:
        unread = Node(
            member.name,
            member.anchor,
            software=member.software,
            replicas=member.replicas,
            incomplete_reason=phrase("live.settings"),
        )
        yield _with_all_settings(unread.attach(running), [member])


def _use_same_ensemble(running: Cluster, described: Cluster) -> bool:
    observed = ensemble_membership(running)
    in_files = ensemble_membership(described)
    return observed is not None and in_files is not None and observed.ensemble == in_files.ensemble
