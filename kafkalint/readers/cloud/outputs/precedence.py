"""The names that remain beside stronger evidence, and beside each other.

Values, arguments and properties outrank names, so each step compares the names with a model of the
cluster that was built without them.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Value, all_of, any_of, negate
from kafkalint.model import Cluster, Listener, Node, platform_of
from kafkalint.model.facts import authorization, racks
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.managed import accepts_iam
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.settings import effective
from kafkalint.readers.cloud.outputs.addresses import PLAINTEXT_PORT, BrokerAddress
from kafkalint.readers.cloud.outputs.names import Name, Names
from kafkalint.readers.cloud.outputs.resources import PLAINTEXT_PORTS
from kafkalint.readers.cloud.outputs.vocabulary import Form, Meaning

REQUIRED_NODES = 3
"""The number of brokers, voters and zones that the requirements ask for."""
VOTERS = (Meaning.CONTROLLERS, Meaning.ZOOKEEPERS)
SETTING_KEYS = {
    Meaning.REPLICATION_FACTOR: "default.replication.factor",
    Meaning.MIN_ISR: "min.insync.replicas",
}
AUTHENTICATION = (Meaning.AUTHENTICATION, Meaning.SASL)

# "Port information" in the Amazon MSK Developer Guide: within AWS, public, and IPv6.
_MSK_CERTIFICATE_PORTS = frozenset({9094, 20094})
_MSK_IAM_PORTS = frozenset({9098, 9198, 20098})
_OUTRANKED = phrase("outputs.outranked")


@dataclass(frozen=True)
class Evidence:
    """The facts that outrank the names of a cluster.

    Attributes:
        cluster: The model without the names, except for properties.
        msk_ports: The ports of its MSK hosts.
    """

    cluster: Cluster
    addresses: Sequence[BrokerAddress]
    msk_ports: frozenset[int] = frozenset()

    @property
    def broker(self) -> Node:
        """A node with the settings and listeners that all brokers have."""
        return self.cluster.nodes[0]

    @property
    def is_msk(self) -> bool:
        """Whether the cluster is managed. No name counts on the other platforms."""
        return self.cluster.managed is not None

    @property
    def client_listeners(self) -> list[Listener]:
        """The listeners that clients may use."""
        return [listener for listener in listeners(self.broker) if not listener.is_client.is_false]

    @property
    def host_count(self) -> int:
        """The most broker hosts that one output lists."""
        if self.cluster.managed is not None:
            return self.cluster.managed.min_brokers
        hosts = defaultdict(set)
        for address in self.addresses:
            if address.is_certain and address.host:
                hosts[address.value.origins[0].path, address.output].add(address.host)
        return max(map(len, hosts.values()), default=0)


def select(names: Names, evidence: Evidence) -> Names:
    """Return the names that count. The names of one meaning in the result agree."""
    steps = (
        _without_fixed,
        _select_brokers,
        _select_voters,
        _without_disagreements,
        _select_settings,
        _select_zones,
        _without_conflicting_switches,
        _select_security_off,
        _select_security_on,
        _select_acls,
    )
    for step in steps:
        names = step(names, evidence)
    return names


def contradiction(origin: Origin, other: Origin) -> Reason:
    """Return the reason that the output at `origin` contradicts another one."""
    if other.path == origin.path:
        return phrase("outputs.contradicts", name=other.logical)
    return phrase("outputs.contradicts-file", name=other.logical, path=other.path)


def stated_protocol(names: Names) -> str:
    """Return the security protocol that the names state, or ""."""
    for name in names.of(Meaning.SECURITY_PROTOCOL):
        return str(name.data)
    return ""


def doubt_about_switches(names: Names, evidence: Evidence, is_for_tls: bool) -> Reason:
    """Return why a switch that is on would not show that every listener is secure."""
    broker_listeners = [
        listener for listener in listeners(evidence.broker) if not listener.is_controller.is_true
    ]
    listener_ports = set() if evidence.is_msk else _ports_without_protocol(broker_listeners)
    ports = listener_ports | {address.port for address in evidence.addresses}
    if PLAINTEXT_PORT in ports:
        return phrase("outputs.beside-port", port=PLAINTEXT_PORT)
    if _has_plaintext_protocol(names, evidence.addresses, broker_listeners):
        return phrase("outputs.beside-plaintext")

    certain_ports = {address.port for address in evidence.addresses if address.is_certain}
    if len(listener_ports | certain_ports) > 1 and not evidence.is_msk:
        return phrase("outputs.beside-two-ports")
    certificate_ports = evidence.msk_ports & _MSK_CERTIFICATE_PORTS
    if certificate_ports and not is_for_tls:
        return phrase("outputs.beside-port", port=min(certificate_ports))
    return NO_REASON


def _ports_without_protocol(broker_listeners: Iterable[Listener]) -> set[int]:
    ports = set()
    for listener in broker_listeners:
        if listener.port.is_known and not listener.protocol.is_known:
            ports.add(listener.port.data)
    return ports


def _has_plaintext_protocol(
    names: Names, addresses: Iterable[BrokerAddress], broker_listeners: Iterable[Listener]
) -> bool:
    protocols = {stated_protocol(names)}
    protocols.update(address.protocol for address in addresses)
    protocols.update(listener.protocol.or_else("") for listener in broker_listeners)
    return any(protocol.endswith("PLAINTEXT") for protocol in protocols)


def _without_fixed(names: Names, evidence: Evidence) -> Names:
    if not evidence.is_msk:
        return names
    platform = platform_of(evidence.cluster)
    fixed = [*VOTERS, Meaning.RACK_AWARENESS]
    fixed += [meaning for meaning, key in SETTING_KEYS.items() if key in platform.fixed]
    names = names.without(names.of(Meaning.ZOOKEEPER_CONNECT))  # Every MSK module exports it.
    return names.without(names.of(*fixed), phrase("outputs.fixed", platform=platform.title))


def _select_brokers(names: Names, evidence: Evidence) -> Names:
    names = _without_outranked(names, names.of(Meaning.BROKERS), broker_count(evidence.cluster))
    return _without_undercounts(names, Meaning.BROKERS, evidence.host_count)


def _select_voters(names: Names, evidence: Evidence) -> Names:
    cluster_quorum = quorum(evidence.cluster)
    if cluster_quorum is not None:
        voters = names.of(*VOTERS, Meaning.ZOOKEEPER_CONNECT)
        names = _without_outranked(names, voters, cluster_quorum.size)
    connected = names.count(Meaning.ZOOKEEPER_CONNECT).or_else(0)
    names = _without_undercounts(names, Meaning.ZOOKEEPERS, connected)
    names = _without_undercounts(names, Meaning.CONTROLLERS, 0)
    if names.of(*VOTERS):
        return names.without(names.of(Meaning.ZOOKEEPER_CONNECT))
    too_few = [name for name in names.of(Meaning.ZOOKEEPER_CONNECT) if name.number < REQUIRED_NODES]
    return names.without(too_few, phrase("outputs.some-servers"))


def _without_outranked(names: Names, candidates: Sequence[Name], proven: Value[int]) -> Names:
    """Rule out counts that are known without them. Only those that differ get a notice."""
    if not proven.is_known:
        return names
    different = [name for name in candidates if name.number != proven.data]
    return names.without(different, _OUTRANKED).without(candidates)


def _without_undercounts(names: Names, meaning: Meaning, host_count: int) -> Names:
    """Rule out counts below the number of hosts, and all but the longest lists of each file."""
    longest: dict[str, int] = defaultdict(int)
    lists = [name for name in names.of(meaning) if name.form is Form.HOSTS]
    for name in lists:
        longest[name.origin.path] = max(longest[name.origin.path], name.number)
    names = names.without(name for name in lists if name.number < longest[name.origin.path])

    by_minimum = defaultdict(list)
    for name in names.of(meaning):
        minimum = max(host_count, longest[name.origin.path])
        if name.number < minimum:
            by_minimum[minimum].append(name)
    for minimum, too_low in by_minimum.items():
        names = names.without(too_low, phrase("outputs.more-hosts", hosts=minimum))
    return names


def _without_disagreements(names: Names, _evidence: Evidence) -> Names:
    separate = (*VOTERS, Meaning.ZOOKEEPER_CONNECT)
    groups = [VOTERS, *((meaning,) for meaning in Meaning if meaning not in separate)]
    for meanings in groups:
        group = names.of(*meanings)
        agreeing = [name for name in group if name.data == group[0].data]
        different = [name for name in group if name.data != group[0].data]
        names = _without_conflict(names, agreeing, different)
    return names


def _without_conflict(names: Names, one: Sequence[Name], other: Sequence[Name]) -> Names:
    """Rule out both sides of a contradiction, if neither is empty."""
    if not one or not other:
        return names
    names = names.without(one, contradiction(one[0].origin, other[0].origin))
    return names.without(other, contradiction(other[0].origin, one[0].origin))


def _select_settings(names: Names, evidence: Evidence) -> Names:
    for meaning, key in SETTING_KEYS.items():
        names = _without_outranked(names, names.of(meaning), effective(evidence.broker, key))
    return names


def _select_zones(names: Names, evidence: Evidence) -> Names:
    proven = racks.zone_count(evidence.cluster)
    names = _without_outranked(names, names.of(Meaning.ZONES), proven)
    if proven.is_known:
        names = names.without(names.off(Meaning.MULTI_AZ), _OUTRANKED)
    names = _without_outranked_switch(
        names, Meaning.RACK_AWARENESS, negate(racks.lacks_rack(evidence.broker))
    )

    zones = names.of(Meaning.ZONES)
    is_multi_az = names.count(Meaning.ZONES).or_else(0) > 1
    denials = names.off(Meaning.MULTI_AZ) if is_multi_az else names.on(Meaning.MULTI_AZ)
    names = _without_conflict(names, zones, denials)
    if not zones and not proven.is_known:
        names = names.without(names.on(Meaning.MULTI_AZ), phrase("outputs.maybe-two-zones"))

    brokers = names.count(Meaning.BROKERS).or_else(broker_count(evidence.cluster).or_else(0))
    zone_count = names.count(Meaning.ZONES).or_else(0)
    if 0 < brokers < zone_count:
        return names.without(names.of(Meaning.ZONES), phrase("outputs.fewer-brokers"))
    is_uneven = any(name.is_uneven for name in zones)
    if is_uneven and REQUIRED_NODES <= zone_count < _replication_factor(names, evidence):
        # The model spreads replicas evenly, but the largest zone may hold most of them.
        return names.without(names.of(Meaning.ZONES), phrase("outputs.uneven-zones"))
    least_brokers = evidence.host_count if evidence.is_msk else 0
    if not brokers and zone_count >= REQUIRED_NODES and least_brokers < zone_count:
        return names.without(names.of(Meaning.ZONES), phrase("outputs.needs-brokers"))
    return names


def _replication_factor(names: Names, evidence: Evidence) -> int:
    """Return the replication factor of the names or the properties; 0 if it is unknown."""
    setting = effective(evidence.broker, SETTING_KEYS[Meaning.REPLICATION_FACTOR])
    return names.count(Meaning.REPLICATION_FACTOR).or_else(int(setting.or_else(0)))


def _without_outranked_switch(names: Names, meaning: Meaning, proven: Value[bool]) -> Names:
    if not proven.is_known:
        return names
    different = names.off(meaning) if proven.data else names.on(meaning)
    return names.without(different, _OUTRANKED).without(names.of(meaning))


def _without_conflicting_switches(names: Names, _evidence: Evidence) -> Names:
    """Rule out switches that are off, together with the names that need them to be on."""
    protocol = stated_protocol(names)
    protocols = names.of(Meaning.SECURITY_PROTOCOL)
    if protocol.endswith("SSL"):
        names = _without_conflict(names, protocols, names.off(Meaning.TLS))
    if protocol.startswith("SASL"):
        names = _without_conflict(names, protocols, names.off(*AUTHENTICATION))
    return _without_conflict(names, names.off(Meaning.AUTHENTICATION), names.on(Meaning.SASL))


def _select_security_off(names: Names, evidence: Evidence) -> Names:
    clients = evidence.client_listeners
    if _all_true(map(uses_tls, clients)):
        names = names.without(names.off(Meaning.TLS), _OUTRANKED)
        if stated_protocol(names).endswith("PLAINTEXT"):
            names = names.without(names.of(Meaning.SECURITY_PROTOCOL), _OUTRANKED)
    has_tls_address = any(address.protocol.endswith("SSL") for address in evidence.addresses)
    if has_tls_address or evidence.msk_ports.difference(PLAINTEXT_PORTS):
        names = names.without(names.off(Meaning.TLS), phrase("outputs.beside-tls"))

    managed = evidence.cluster.managed
    rejects_anonymous = managed is not None and managed.authentication["unauthenticated"].is_false
    if rejects_anonymous or _all_true(map(requires_authentication, clients)):
        names = names.without(names.off(*AUTHENTICATION), _OUTRANKED)
        if stated_protocol(names) == "PLAINTEXT":
            names = names.without(names.of(Meaning.SECURITY_PROTOCOL), _OUTRANKED)

    if names.off(Meaning.TLS):
        return _without_conflict(names, names.off(Meaning.SASL), names.on(Meaning.AUTHENTICATION))
    if names.of(Meaning.AUTHENTICATION):
        return names.without(names.off(Meaning.SASL))
    return names.without(names.off(Meaning.SASL), phrase("outputs.maybe-certificates"))


def _all_true(conditions: Iterable[Value[bool]]) -> bool:
    results = list(conditions)
    return bool(results) and all_of(results).is_true


def _select_security_on(names: Names, evidence: Evidence) -> Names:
    if reason := doubt_about_switches(names, evidence, is_for_tls=True):
        names = names.without(names.on(Meaning.TLS), reason)
    if reason := doubt_about_switches(names, evidence, is_for_tls=False):
        names = names.without(names.on(*AUTHENTICATION), reason)
    if all_of(map(requires_authentication, evidence.client_listeners)).is_false:
        names = names.without(names.on(*AUTHENTICATION), _OUTRANKED)

    if not stated_protocol(names).endswith("SSL"):
        return names
    reason = NO_REASON if names.on(Meaning.TLS) else phrase("outputs.one-client")
    return names.without(names.of(Meaning.SECURITY_PROTOCOL), reason)


def _select_acls(names: Names, evidence: Evidence) -> Names:
    if evidence.is_msk:
        return _select_msk_acls(names, evidence)
    allows_everyone = authorization.allows_everyone(evidence.broker)
    has_authorizer = authorization.has_authorizer(evidence.broker)
    names = _without_outranked_switch(names, Meaning.ALLOW_EVERYONE, allows_everyone)
    if has_authorizer.is_true:
        names = names.without(names.off(Meaning.ACLS), _OUTRANKED)
    if any_of([negate(has_authorizer), allows_everyone]).is_true:
        names = names.without(names.on(Meaning.ACLS), _OUTRANKED)
    if has_authorizer.is_true or names.of(Meaning.ACLS):
        return names
    return names.without(names.off(Meaning.ALLOW_EVERYONE), phrase("outputs.needs-authorizer"))


def _select_msk_acls(names: Names, evidence: Evidence) -> Names:
    """Select the names about ACLs on MSK, whose authorizer allows everyone by default."""
    allows_everyone = authorization.allows_everyone(evidence.broker)
    opening = [*names.off(Meaning.ACLS), *names.on(Meaning.ALLOW_EVERYONE)]
    if evidence.msk_ports & _MSK_IAM_PORTS or accepts_iam(evidence.cluster).is_true:
        names = names.without(opening, phrase("outputs.beside-iam"))
    if allows_everyone.is_false:
        return names.without(opening, _OUTRANKED)
    if allows_everyone.is_true:
        names = names.without(names.off(Meaning.ALLOW_EVERYONE), _OUTRANKED)
    names = _without_conflict(names, names.off(Meaning.ACLS), names.off(Meaning.ALLOW_EVERYONE))
    if names.of(Meaning.ALLOW_EVERYONE):
        return names
    return names.without(names.on(Meaning.ACLS), phrase("outputs.msk-allows-everyone"))
