"""Conversion of running brokers, offline brokers and controllers to nodes."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.sentences import kafka_release
from kafkalint.core.values import Provenance, Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.versions import METADATA_LEVELS
from kafkalint.model import Directory, Listener, Node
from kafkalint.readers.live.model import running_state
from kafkalint.readers.live.model import settings as live_settings
from kafkalint.readers.live.model.liveness import Liveness, replica_broker_ids, voter_ids
from kafkalint.readers.live.model.settings import logical_origin
from kafkalint.readers.live.snapshot import (
    Broker,
    Config,
    Controllers,
    LogDir,
    QuorumMember,
    Snapshot,
    Synonym,
    advertised_listeners,
    broker_setting,
    controller_listener_names,
    listener_protocols,
    uses_zookeeper,
)

_ID_KEYS = ("node.id", "broker.id")
ON_LOOPBACK = phrase("live.loopback")

# Our choice, about 5% of the settings: authorizers and vendors' builds add their own.
_MAX_MISMATCHES = 15
# Our margin over the second-best release, so that one or two such settings cannot decide.
_MIN_LEAD = 3
_PROTOCOL_VERSION = "inter.broker.protocol.version"
_FIRST_WITHOUT_PROTOCOL_VERSION = "4.0"


def nodes(
    snapshot: Snapshot, liveness: Liveness, incomplete_reason: Reason = NO_REASON
) -> tuple[Node, ...]:
    """Return every node that any response mentions, brokers first, by id.

    `incomplete_reason` is the reason, if any, why Kafka's defaults do not apply to the brokers.
    """
    brokers = {
        broker.id: _broker(broker, snapshot, liveness, incomplete_reason)
        for broker in snapshot.brokers or ()
    }
    for broker_id in sorted(replica_broker_ids(snapshot) - brokers.keys()):
        brokers[broker_id] = _lost_broker(broker_id, snapshot)
    by_id = {number: replace(node, registered_id=number) for number, node in brokers.items()}
    for member in _known_voters(snapshot):
        if member.id not in by_id:
            by_id[member.id] = _controller(member, snapshot)
    return tuple(by_id.values())


def _known_voters(snapshot: Snapshot) -> Sequence[QuorumMember]:
    if snapshot.quorum:
        return snapshot.quorum.voters
    controllers = snapshot.controllers or Controllers()
    return [QuorumMember(number) for number in controllers.configs]


def _broker(
    broker: Broker, snapshot: Snapshot, liveness: Liveness, incomplete_reason: Reason
) -> Node:
    name = f"broker {broker.id}"
    anchor = logical_origin(name)
    is_registered = not broker.fenced or _has_rejoined(broker.id, snapshot)
    is_up = Value(is_registered and broker.id not in liveness.unfenced_down, (anchor,))
    settings = {"broker.rack": _rack(broker), "node.id": Value(str(broker.id), (anchor,))}
    if snapshot.quorum is None:
        settings["broker.id"] = settings["node.id"]
    if broker.configs is None or incomplete_reason:
        settings = live_settings.values(name, broker.configs or {}) | settings
        return _broker_without_configs(broker, snapshot, settings, is_up, incomplete_reason)
    node = _configured_node(name, broker.configs, snapshot, _host(broker, snapshot), is_up)
    if "broker.rack" not in broker.configs and broker.rack:
        node.settings["broker.rack"] = settings["broker.rack"]
    if not any(key in broker.configs for key in _ID_KEYS):
        node.settings["node.id"] = settings["node.id"]
    return _with_directories(node, broker)


def _configured_node(
    name: str, configs: dict[str, Config], snapshot: Snapshot, host: Value[str], is_up: Value[bool]
) -> Node:
    """Build a broker or controller from the settings that it reports."""
    configs = _without_redundant_id(configs)
    version = inferred_release(name, configs, _newest_level(snapshot))
    release_name = kafka_release(version.data) if version.is_known else "Kafka"
    return Node(
        name,
        logical_origin(name),
        settings=live_settings.written(name, configs),
        version=version,
        host=host,
        is_up=is_up,
        defaults=live_settings.Defaults(name, release_name, configs),
        overridden_settings=live_settings.overridden_settings(name, configs),
        changed=live_settings.changed(configs),
    )


def _newest_level(snapshot: Snapshot) -> int:
    """Return the newest metadata.version that the brokers support; 0 where none reports it."""
    feature = (snapshot.features or {}).get("metadata.version")
    return feature.supported[1] if feature and feature.supported else 0


def _without_redundant_id(configs: dict[str, Config]) -> dict[str, Config]:
    """Drop the redundant one of node.id and broker.id, which Kafka fills in itself."""
    node_id = configs.get("node.id")
    broker_id = configs.get("broker.id")
    if node_id is None or broker_id is None or node_id.value != broker_id.value:
        return configs
    roles = configs.get("process.roles")
    redundant_key = "broker.id" if roles is not None and roles.value else "node.id"
    return {key: config for key, config in configs.items() if key != redundant_key}


def _broker_without_configs(
    broker: Broker,
    snapshot: Snapshot,
    settings: dict[str, Value[str]],
    is_up: Value[bool],
    reason: Reason,
) -> Node:
    """Build a node from metadata alone, for a broker whose settings are unavailable."""
    name = f"broker {broker.id}"
    connection_error = running_state.unreachable_brokers(snapshot).get(broker.id, "")
    if connection_error:
        reason = phrase("request.not-connected", error=connection_error)
    reason = reason or running_state.refusal(snapshot, "DescribeConfigs", name)
    reason = reason or phrase("live.settings")
    if broker.fenced:
        reason = phrase("live.not-serving", id=broker.id)
    node = Node(
        name,
        logical_origin(name),
        incomplete_reason=reason,
        host=_host(broker, snapshot),
        is_up=is_up,
        defaults=settings,
    )
    identity = {"node.id": settings["node.id"], **_roles(broker.id, snapshot)}
    node.settings.update(identity)
    listeners = []
    if is_up.is_true:
        if not connection_error:
            listeners.append(connected_listener(node, broker, snapshot, reason))
        listeners.append(partial_listener("(unknown)", node, reason))
    node = replace(node, explicit_listeners=tuple(listeners))
    return _with_directories(node, broker)


def _roles(broker_id: int, snapshot: Snapshot) -> dict[str, Value[str]]:
    """Infer process.roles from the quorum's voters. In ZooKeeper mode, it is empty."""
    voters = voter_ids(snapshot)
    if uses_zookeeper(snapshot):
        roles = ""
    elif voters:
        roles = "broker,controller" if broker_id in voters else "broker"
    else:
        return {}
    return {"process.roles": Value(roles, (logical_origin(f"broker {broker_id}"),))}


def partial_listener(name: str, node: Node, reason: Reason, **known_fields: object) -> Listener:
    """Build a listener whose other fields are unknown for `reason`."""
    fields = ("protocol", "host", "port", "advertised_host", "advertised_port")
    roles = ("is_controller", "is_inter_broker", "is_client")
    values: dict[str, Value[Any]] = dict.fromkeys((*fields, *roles), unknown(reason, node.anchor))
    values |= {field: known(data, node.anchor) for field, data in known_fields.items()}
    return Listener(name, node.anchor, node=node, written_name="", **values)


def connected_listener(node: Node, broker: Broker, snapshot: Snapshot, reason: Reason) -> Listener:
    """Return the listener that the audit used; `reason` explains its unknown fields."""
    protocol = snapshot.security_protocol
    return partial_listener(
        f"{broker.host}:{broker.port}",  # The listener's name is unknown.
        node,
        reason,
        advertised_host=broker.host,
        advertised_port=broker.port,
        is_controller=False,
        is_client=True,
        **({"protocol": protocol} if protocol else {}),
    )


def _rack(broker: Broker) -> Value[str]:
    origin = logical_origin(f"broker {broker.id}", "broker.rack")
    return Value(broker.rack, (origin,)) if broker.rack else absent(origin)


def _host(broker: Broker, snapshot: Snapshot) -> Value[str]:
    """Return the broker's host, preferring its inter-broker address.

    The advertised address may be a load balancer's, so it identifies a machine only where
    no two brokers share it.
    """
    origin = logical_origin(f"broker {broker.id}", "advertised.listeners")
    inter_broker_host = _inter_broker_host(broker)
    brokers_per_host = Counter(other.host for other in snapshot.brokers or ())
    host = inter_broker_host or broker.host
    if is_loopback(host):
        return unknown(ON_LOOPBACK, origin)
    if not inter_broker_host and brokers_per_host[host] > 1:
        return unknown(phrase("live.shared-address"), origin)
    return known(host, origin) if host else unknown(phrase("live.address"), origin)


def _inter_broker_host(broker: Broker) -> str:
    """Return the advertised host of the inter-broker listener, or ""."""
    listener_name = broker_setting(broker, "inter.broker.listener.name")
    listener_name = listener_name or broker_setting(broker, "security.inter.broker.protocol")
    for name, host, _ in advertised_listeners(broker):
        if name == listener_name.upper():
            return "" if host in ("", "0.0.0.0", "[::]") else host
    return ""


def _with_directories(node: Node, broker: Broker) -> Node:
    if broker.log_dirs is None:
        return node
    return replace(
        node, explicit_directories=tuple(_directory(node, log_dir) for log_dir in broker.log_dirs)
    )


def _directory(node: Node, log_dir: LogDir) -> Directory:
    origin = logical_origin(node.name, log_dir.path)
    return Directory(
        log_dir.path,
        origin,
        node=node,
        path=Value(log_dir.path, (origin,)),
        is_offline=Value(bool(log_dir.error), (origin,)),
        total=_size(log_dir.total, log_dir.path, node),
        usable=_size(log_dir.usable, log_dir.path, node),
        sizes=log_dir.sizes,
        mean_unlisted_size=_mean_unlisted_size(log_dir),
    )


def _mean_unlisted_size(log_dir: LogDir) -> int | None:
    if log_dir.size is None or log_dir.replicas is None:
        return None
    unlisted_size = log_dir.size - sum(log_dir.sizes.values())
    unlisted_replicas = log_dir.replicas - len(log_dir.sizes)
    return max(0, unlisted_size) // max(1, unlisted_replicas)


def _size(size: int | None, path: str, node: Node) -> Value[int]:
    origin = logical_origin(node.name, path)
    if size is None or size < 0:
        return unknown(phrase("live.disk-size"), origin)
    return Value(size, (origin,))


def _lost_broker(broker_id: int, snapshot: Snapshot) -> Node:
    """Build the node of a broker that appears only in replica lists: down or decommissioned."""
    name = f"broker {broker_id}"
    anchor = logical_origin(name)
    is_up: Value[bool] = Value(_has_rejoined(broker_id, snapshot), (anchor,))
    if snapshot.brokers is None:
        is_up = unknown(phrase("unknown.brokers"), anchor)
    reason = phrase("live.down") if is_up.is_false else phrase("live.settings")
    node = Node(name, anchor, incomplete_reason=reason, is_up=is_up)
    node.settings["node.id"] = Value(str(broker_id), (anchor,))
    node.settings.update(_roles(broker_id, snapshot))
    if is_up.is_false:
        node = replace(node, explicit_listeners=())  # nothing listens there
    return node


def _has_rejoined(broker_id: int, snapshot: Snapshot) -> bool:
    """Return whether the broker had rejoined an ISR at the health recheck."""
    recheck = snapshot.second_look
    if recheck is None:
        return False
    # Without a leader, the last in-sync replica stays in the ISR although it is gone.
    return any(
        broker_id in partition.isr and partition.leader != -1 for partition in recheck.partitions
    )


def _controller(member: QuorumMember, snapshot: Snapshot) -> Node:
    """Build the node of a dedicated controller, from its settings or what the brokers report."""
    name = f"controller {member.id}"
    anchor = logical_origin(name)
    host = _controller_host(member, snapshot, name)
    if snapshot.controllers and member.id in snapshot.controllers.configs:
        configs = snapshot.controllers.configs[member.id]
        return _configured_node(name, configs, snapshot, host, known(True, anchor))

    node = Node(
        name,
        anchor,
        incomplete_reason=phrase("live.controller-settings"),
        host=host,
        is_up=running_state.is_up(member, snapshot, anchor),
        version=unknown(phrase("live.controller-version"), anchor),
    )
    node.settings["node.id"] = Value(str(member.id), (anchor,))
    node.settings["process.roles"] = Value("controller", (anchor,))
    return replace(node, explicit_listeners=tuple(_controller_listeners(node, member, snapshot)))


def _controller_host(member: QuorumMember, snapshot: Snapshot, name: str) -> Value[str]:
    address = running_state.address(member, snapshot)
    if address is None:
        return unknown(phrase("live.address"), logical_origin(name))
    if is_loopback(address[0]):
        return unknown(ON_LOOPBACK, logical_origin(name))
    return known(address[0], logical_origin(name))


def _controller_listeners(
    node: Node, member: QuorumMember, snapshot: Snapshot
) -> Iterator[Listener]:
    """Yield the controller's listener, as inferred from broker settings."""
    for broker in snapshot.brokers or ():
        names = controller_listener_names(broker)
        if not names:
            continue
        name = names[0]
        address = running_state.address(member, snapshot)
        listener = partial_listener(
            name,
            node,
            node.incomplete_reason,
            is_controller=True,
            is_inter_broker=False,
            is_client=False,
            **({"port": address[1]} if address else {}),
        )
        not_advertised = absent(node.anchor)
        origin = logical_origin(f"broker {broker.id}", "listener.security.protocol.map")
        mapped = listener_protocols(broker).get(name)
        protocol: Value[str] = unknown(phrase("live.controller-protocol"), origin)
        if mapped:
            protocol = Value(mapped, (origin,), Provenance.DERIVED)
        yield replace(
            listener,
            protocol=protocol,
            advertised_host=not_advertised,
            advertised_port=not_advertised,
        )
        return


def inferred_release(owner: str, configs: Mapping[str, Config], level: int = 0) -> Value[str]:
    """Infer the minor Kafka version from the settings that a node reports; unknown if ambiguous.

    Before Kafka 4.0, the default of inter.broker.protocol.version is the release, such as
    "2.8-IV1". Later ones are told apart by the names of their settings: DescribeConfigs lists the
    whole ConfigDef, and each release changes it. Settings of plugins and vendors are ignored.

    `level` is the newest metadata.version that the cluster supports, or 0 if unknown. It decides
    between releases that have nearly the same settings.
    """
    origin = logical_origin(owner)
    if version := _default_protocol_version(configs):
        return known(version, origin)

    keys = {key for key, config in configs.items() if key in _lifetimes()}
    ranked = sorted(
        (len(keys ^ defined), version) for version, defined in _keys_by_version().items()
    )
    fewest_mismatches, version = ranked[0]
    candidates = [name for mismatches, name in ranked if mismatches < fewest_mismatches + _MIN_LEAD]
    if len(candidates) > 1:
        version = next(
            (name for name in candidates if level and METADATA_LEVELS.get(name) == level), ""
        )
    if fewest_mismatches > _MAX_MISMATCHES or not version:
        return unknown(phrase("live.version"), origin)
    return known(version, origin)


def _default_protocol_version(configs: Mapping[str, Config]) -> str:
    """Return the minor version in the default of inter.broker.protocol.version, or ""."""
    config = configs.get(_PROTOCOL_VERSION)
    if config is None:
        return ""
    candidates: list[Config | Synonym] = [config, *config.synonyms]
    for candidate in candidates:
        version = (candidate.value or "").partition("-")[0]
        if candidate.source == "DEFAULT_CONFIG" and versions.parts(version):
            return versions.minor(version)
    return ""


@cache
def _lifetimes() -> dict[str, tuple[str, str]]:
    """Return the versions that added and removed each public broker setting."""
    lifetimes = {}
    for key in settings.keys():  # noqa: SIM118
        since = settings.since(key) or "0.10"
        last = versions.before(settings.removed_in(key)) if settings.removed_in(key) else ""
        definition = settings.definition(key, last or versions.NEWEST)
        if definition is not None and not definition.internal:
            lifetimes[key] = (since, settings.removed_in(key))
    return lifetimes


@cache
def _keys_by_version() -> dict[str, frozenset[str]]:
    oldest = _FIRST_WITHOUT_PROTOCOL_VERSION
    return {version: _keys_in(version) for version in versions.known_from(oldest)}


def _keys_in(version: str) -> frozenset[str]:
    return frozenset(
        key
        for key, (added_in, removed_in) in _lifetimes().items()
        if _is_defined_in(version, added_in, removed_in)
    )


def _is_defined_in(version: str, added_in: str, removed_in: str) -> bool:
    release = versions.parts(version) or versions.FIRST
    addition = versions.parts(added_in) or versions.FIRST
    removal = versions.parts(removed_in) if removed_in else None
    return addition <= release and (removal is None or release < removal)
