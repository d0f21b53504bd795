"""The settings and listeners that names add to a cluster, and what they mean for requirements."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Origin, Value, absent, all_origins, known, unknown
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts import authorization, racks
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import proven_broker_count
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.settings import effective
from kafkalint.model.inputs import Caveat
from kafkalint.model.managed import Outputs
from kafkalint.readers.cloud.outputs import vocabulary
from kafkalint.readers.cloud.outputs.names import Ignored, Name, Names
from kafkalint.readers.cloud.outputs.precedence import (
    AUTHENTICATION,
    SETTING_KEYS,
    VOTERS,
    Evidence,
    contradiction,
    doubt_about_switches,
    stated_protocol,
)
from kafkalint.readers.cloud.outputs.properties import LISTENER_KEYS, Settings
from kafkalint.readers.cloud.outputs.resources import OMITTED
from kafkalint.readers.cloud.outputs.vocabulary import Meaning
from kafkalint.syntax.scalar import whole_number

_CLIENT_LISTENER = "CLIENT"
_PROOFS: Mapping[RequirementId, tuple[Meaning, ...]] = {
    "quorum": (Meaning.BROKERS, *VOTERS, Meaning.ZOOKEEPER_CONNECT),
    "zones": (Meaning.ZONES, Meaning.RACK_AWARENESS),
    "replication": (Meaning.REPLICATION_FACTOR,),
    "min-isr": (Meaning.MIN_ISR, Meaning.REPLICATION_FACTOR),
}
"""The names that can be part of the proof of a requirement."""
_PROVING_KEYS: Mapping[RequirementId, tuple[str, ...]] = {
    "quorum": ("zookeeper.connect", *QUORUM_KEYS),
    "zones": ("broker.rack",),
    "replication": ("default.replication.factor",),
    "min-isr": ("default.replication.factor", "min.insync.replicas"),
    "tls": LISTENER_KEYS,
    "authentication": LISTENER_KEYS,
    "acls": (authorization.ALLOW_EVERYONE_KEY,),
    "storage": ("log.dirs", "log.dir"),
}
"""The settings by which properties are part of that proof."""


def properties_of(names: Names) -> tuple[Settings, Names]:
    """Return the settings of all properties, and the names with the settings that disagree."""
    settings: dict[str, Value[str]] = {}
    ignored = []
    conflicts = set()
    for name in names.of(Meaning.PROPERTIES):
        for key, value in name.settings.items():
            first = settings.setdefault(key, value)
            if first.or_else(None) != value.or_else(None):
                conflicts.add(key)
                ignored += _both_ignored(first.origins[0], value.origins[0])
    agreed = {key: value for key, value in settings.items() if key not in conflicts}
    return agreed, names + Names(ignored=tuple(ignored))


def _both_ignored(one: Origin, other: Origin) -> list[Ignored]:
    return [Ignored(one, contradiction(one, other)), Ignored(other, contradiction(other, one))]


def settings_of(names: Names) -> dict[str, Value[str]]:
    """Return the broker settings that names stand for on every platform."""
    settings = {}
    for meaning, key in SETTING_KEYS.items():
        for name in names.of(meaning)[:1]:
            settings[key] = Value(str(name.number), (name.origin,))
    for name in names.on(Meaning.ALLOW_EVERYONE)[:1]:
        settings[authorization.ALLOW_EVERYONE_KEY] = Value("true", (name.origin,))
    return settings


def zones_of(names: Names) -> Value[int]:
    """Return the number of zones that the names state; absent if they state none."""
    for name in names.off(Meaning.MULTI_AZ)[:1]:
        return known(1, name.origin)
    return names.count(Meaning.ZONES)


def with_settings(cluster: Cluster, settings: Settings) -> Cluster:
    """Return the cluster with more settings on every node."""
    nodes = []
    for node in cluster.nodes:
        supplied = node.supplied.difference(settings)
        nodes.append(replace(node, settings={**node.settings, **settings}, supplied=supplied))
    return replace(cluster, nodes=tuple(nodes))


def with_topics(cluster: Cluster, names: Names) -> Cluster:
    """Add the topics of collections. One that several outputs list alike is added once."""
    topics = {}
    for name in names.of(Meaning.TOPICS):
        for topic in name.topics:
            settings = (value.data for value in topic.settings.values())
            topics[topic.name, topic.replicas.or_else(None), *settings] = topic
    return replace(cluster, declared_topics=(*cluster.declared_topics, *topics.values()))


def violated_by(name: Name, default_replicas: int = 0) -> set[RequirementId]:
    """Return the requirements that the replica counts of a name would violate.

    `default_replicas` is the replication factor for a min ISR that has none; 0 if it is unknown.
    """
    settings = name.settings or settings_of(Names((name,)))
    counts = [(_number(settings, Meaning.REPLICATION_FACTOR), _number(settings, Meaning.MIN_ISR))]
    for topic in name.topics:
        counts.append((topic.replicas.or_else(0), _number(topic.settings, Meaning.MIN_ISR)))

    violated: set[RequirementId] = set()
    for replicas, min_isr in counts:
        if replicas == 1:
            violated.add("replication")
        lacks_spare = 0 < (replicas or default_replicas) <= min_isr
        if replicas in (1, 2) or min_isr == 1 or lacks_spare:
            violated.add("min-isr")
    return violated


def _number(settings: Settings, meaning: Meaning) -> int:
    text = settings.get(SETTING_KEYS[meaning], absent()).or_else("")
    return whole_number(text) or 0


def with_caveats(cluster: Cluster, ignored: Iterable[Ignored]) -> Cluster:
    """Keep names from meeting a requirement that an unused name of Kafka would violate."""
    outputs = cluster.source.outputs
    if outputs is None or not outputs.cited:
        return cluster
    default_replicas = _number(cluster.nodes[0].settings, Meaning.REPLICATION_FACTOR)
    caveats = list(cluster.gaps.caveats)
    unassigned = (entry.name for entry in ignored if entry.name is not None)
    for name in unassigned:
        doubted = tuple(sorted(violated_by(name, default_replicas).intersection(outputs.cited)))
        if doubted and name.origin.path in outputs.files:
            caveats.append(Caveat(name.origin.logical, name.origin, doubted, kind="minor"))
    return replace(cluster, gaps=replace(cluster.gaps, caveats=tuple(caveats)))


def with_insecure_listener(cluster: Cluster, names: Names) -> Cluster:
    """Add the listener for clients that names show to be unencrypted or unauthenticated."""
    return replace(cluster, nodes=tuple(_with_listener(node, names) for node in cluster.nodes))


def _with_listener(node: Node, names: Names) -> Node:
    protocols = names.of(Meaning.SECURITY_PROTOCOL)
    unencrypted = names.off(Meaning.TLS) or protocols
    unauthenticated = names.off(*AUTHENTICATION)
    if stated_protocol(names) == "PLAINTEXT":
        unauthenticated = unauthenticated or protocols

    # A listener that is known to be insecure has its own findings.
    present = listeners(node)
    for_clients = [listener for listener in present if listener.is_client.is_true]
    if any(uses_tls(listener).is_false for listener in for_clients):
        unencrypted = []
    if any(requires_authentication(listener).is_false for listener in for_clients):
        unauthenticated = []
    if not unencrypted and not unauthenticated:
        return node

    anchor = (unencrypted or unauthenticated)[0].origin
    listener = Listener(
        _CLIENT_LISTENER,
        anchor,
        node=node,
        protocol=unknown(OMITTED),
        host=unknown(OMITTED, anchor),
        port=unknown(OMITTED, anchor),
        advertised_host=unknown(OMITTED, anchor),
        advertised_port=unknown(OMITTED, anchor),
        is_controller=known(False, anchor),
        is_inter_broker=known(False, anchor),
        is_client=known(True, anchor),
        is_unencrypted=_is_any(unencrypted),
        is_unauthenticated=_is_any(unauthenticated),
    )
    return replace(node, explicit_listeners=(*present, listener))


def _is_any(names: Sequence[Name]) -> Value[bool]:
    return known(bool(names), *(name.origin for name in names))


def stated_by(names: Names) -> dict[RequirementId, list[Name]]:
    """Return the switches that meet each requirement, unless something else decides it."""
    switches: dict[RequirementId, list[Name]] = {
        "tls": names.on(Meaning.TLS),
        "authentication": names.on(*AUTHENTICATION),
        "acls": [*names.on(Meaning.ACLS), *names.off(Meaning.ALLOW_EVERYONE)],
    }
    return {requirement: stating for requirement, stating in switches.items() if stating}


def with_source(cluster: Cluster, source: Outputs, names: Names, evidence: Evidence) -> Cluster:
    """Mark a cluster as one from outputs, with the names that it has and that it lacks."""
    locations = {}
    for name in names.used:
        for origin in (name.origin, *all_origins(name.settings.values())):
            locations[origin] = name.origin.logical
    missing = {}
    for requirement, meanings in _missing(cluster, names, evidence):
        suggested = (vocabulary.suggested_name(meaning, source.tool) for meaning in meanings)
        missing[requirement] = tuple(suggested)

    outputs = replace(
        source,
        names=locations,
        cited=_spellings(_cited(names, evidence)),
        stated=_spellings(stated_by(names)),
        missing=missing,
    )
    files = tuple(dict.fromkeys((*cluster.files, *source.files)))
    return replace(cluster, source=replace(cluster.source, outputs=outputs), files=files)


def _cited(names: Names, evidence: Evidence) -> dict[RequirementId, list[Name]]:
    cited = {requirement: names.of(*meanings) for requirement, meanings in _PROOFS.items()}
    if evidence.is_msk and not cited["zones"] and not racks.zone_count(evidence.cluster).is_known:
        cited["zones"] = names.of(Meaning.BROKERS)  # MSK has as many brokers in each zone.
    for name in names.of(Meaning.PROPERTIES):
        for requirement, keys in _PROVING_KEYS.items():
            if not name.settings.keys().isdisjoint(keys):
                cited.setdefault(requirement, []).append(name)
    return cited


def _spellings(
    by_requirement: Mapping[RequirementId, Sequence[Name]],
) -> dict[RequirementId, tuple[str, ...]]:
    spellings = {}
    for requirement, names in by_requirement.items():
        if names:
            spellings[requirement] = tuple(dict.fromkeys(name.origin.logical for name in names))
    return spellings


def _missing(
    cluster: Cluster, names: Names, evidence: Evidence
) -> Iterator[tuple[RequirementId, list[Meaning]]]:
    """Yield each requirement with the outputs that would decide it."""
    if cluster.managed is not None and cluster.managed.brokers.is_absent:
        return  # No name counts on this platform.
    broker = cluster.nodes[0]
    cluster_quorum = quorum(cluster)
    voters: Value[int] = cluster_quorum.size if cluster_quorum else absent()
    is_known = {
        Meaning.BROKERS: proven_broker_count(cluster).is_known,
        Meaning.CONTROLLERS: evidence.is_msk or voters.is_known,
        Meaning.ZONES: racks.zone_count(cluster).is_known,
        Meaning.RACK_AWARENESS: racks.brokers_without_rack(cluster).is_known,
    }
    for meaning, key in SETTING_KEYS.items():
        is_known[meaning] = effective(broker, key).is_known

    def lacking(*meanings: Meaning) -> list[Meaning]:
        return [meaning for meaning in meanings if not is_known[meaning]]

    yield "quorum", lacking(Meaning.BROKERS, Meaning.CONTROLLERS)
    yield "zones", lacking(Meaning.BROKERS, Meaning.ZONES, Meaning.RACK_AWARENESS)
    yield "replication", lacking(Meaning.REPLICATION_FACTOR)
    yield "min-isr", lacking(Meaning.MIN_ISR, Meaning.REPLICATION_FACTOR)
    # Where a switch would not count, only the listeners in properties can decide.
    fallback = [] if evidence.is_msk or names.of(Meaning.PROPERTIES) else [Meaning.PROPERTIES]
    doubts_tls = doubt_about_switches(names, evidence, is_for_tls=True)
    yield "tls", fallback if doubts_tls else [Meaning.TLS]
    doubts_authentication = doubt_about_switches(names, evidence, is_for_tls=False)
    yield "authentication", fallback if doubts_authentication else [Meaning.AUTHENTICATION]
    if not evidence.is_msk:
        yield "acls", [Meaning.ACLS]
        yield "storage", [Meaning.PROPERTIES]
    elif not authorization.allows_everyone(broker).is_known:
        yield "acls", [Meaning.ALLOW_EVERYONE]
