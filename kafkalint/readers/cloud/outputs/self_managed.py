"""The model of a self-managed cluster that only the names of outputs describe."""

from dataclasses import replace

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, is_piped, known, unknown
from kafkalint.model import Cluster, Gaps, Layout, Node, Source
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY
from kafkalint.model.facts.listeners.resolution import PROTOCOL_MAP
from kafkalint.model.managed import Outputs
from kafkalint.readers.cloud.outputs import commands, precedence, statements, vocabulary
from kafkalint.readers.cloud.outputs.descriptions import Description
from kafkalint.readers.cloud.outputs.names import Name, Names
from kafkalint.readers.cloud.outputs.precedence import AUTHENTICATION, REQUIRED_NODES, VOTERS
from kafkalint.readers.cloud.outputs.properties import LISTENER_KEYS, Settings
from kafkalint.readers.cloud.outputs.resources import OMITTED
from kafkalint.readers.cloud.outputs.vocabulary import Form, Meaning

_RACK_KEY = "broker.rack"
_AUTHORIZER_KEY = "authorizer.class.name"
_CONTROLLER_LISTENERS_KEY = "controller.listener.names"
_CLUSTER_NAME = regex(r"[\w ./\[\]-]{1,64}")
_NEED_PREFIX = (*VOTERS, Meaning.ZOOKEEPER_CONNECT, Meaning.ZONES, Meaning.MULTI_AZ)
"""Besides switches, the names that are too common to show a Kafka cluster by themselves."""
_DECIDING_KEYS = frozenset(
    {
        *LISTENER_KEYS,
        *QUORUM_KEYS,
        PROTOCOL_MAP,
        *("default.replication.factor", "offsets.topic.replication.factor"),
        *("log.dir", "log.dirs", "zookeeper.connect"),
    }
)
"""The settings that can decide a requirement with any value."""
_VIOLATING_VALUES = {"min.insync.replicas": "1", ALLOW_EVERYONE_KEY: "true", _AUTHORIZER_KEY: ""}


def build(description: Description) -> tuple[Cluster | None, Names]:
    """Return the cluster, or None if the names show too little, and the names that count."""
    settings, names = statements.properties_of(description.names)
    source = Outputs(
        description.tool,
        state_command="",
        live_command=commands.for_self_managed(description.addresses, description.names),
        files=description.files,
        broker_addresses=description.broker_addresses,
    )
    base = replace(_from_properties(description, settings), source=Source(outputs=source))
    evidence = precedence.Evidence(base, description.addresses)
    names = precedence.select(names, evidence)
    cluster = _with_names(base, names)

    if not description.is_about_kafka or not _shows_cluster(cluster, names):
        return None, names.without(names.used, phrase("outputs.no-cluster"))
    if all(map(_needs_prefix, names.used)):
        for name in names.used:
            renamed = vocabulary.with_kafka_prefix(name.key)
            names = names.without([name], phrase("outputs.needs-prefix", name=renamed))
        return None, names
    return statements.with_source(cluster, source, names, evidence), names


def _from_properties(description: Description, settings: Settings) -> Cluster:
    """Build a cluster of one node, for which everything but `settings` is unknown."""
    path = description.files[0]
    anchor = description.names.used[0].origin
    node_settings = dict(settings)
    supplied: frozenset[str] = frozenset()
    if settings.get(_RACK_KEY, absent()).or_else(""):
        # The rack of one broker shows that racks are set, but not those of the others.
        node_settings[_RACK_KEY] = unknown(OMITTED, *settings[_RACK_KEY].origins)
        supplied = frozenset({_RACK_KEY})
    if _shows_only_broker_listeners(settings):
        node_settings[_CONTROLLER_LISTENERS_KEY] = Value("", (anchor,), Provenance.PLATFORM)
    node = Node(
        "the brokers",
        anchor,
        settings=node_settings,
        incomplete_reason=OMITTED,
        supplied=supplied,
        files=description.files,
    )
    has_name = _CLUSTER_NAME.fullmatch(description.cluster_name)
    name = description.cluster_name if has_name else "kafka"
    return Cluster(
        name=name if has_name or is_piped(path) else path,
        anchor=anchor,
        id=f"{path}#{name}",
        nodes=(node,),
        gaps=Gaps(unknown_nodes_reason=OMITTED),
        files=description.files,
    )


def _shows_only_broker_listeners(settings: Settings) -> bool:
    """Return whether settings have listeners, and no sign that one of them is for controllers."""
    if not settings.keys().isdisjoint((*QUORUM_KEYS, "process.roles", _CONTROLLER_LISTENERS_KEY)):
        return False
    texts = [settings[key].or_else("") for key in settings.keys() & {*LISTENER_KEYS, PROTOCOL_MAP}]
    return bool(texts) and not any("CONTROLLER" in text.upper() for text in texts)


def _with_names(cluster: Cluster, names: Names) -> Cluster:
    settings = statements.settings_of(names)
    for name in names.off(Meaning.ACLS)[:1]:
        settings[_AUTHORIZER_KEY] = Value("", (name.origin,))
    for name in names.off(Meaning.RACK_AWARENESS)[:1]:
        settings[_RACK_KEY] = Value("", (name.origin,))
    cluster = statements.with_settings(cluster, settings)

    (node,) = cluster.nodes
    layout = _layout(names)
    if names.on(Meaning.RACK_AWARENESS):
        node = replace(node, supplied=frozenset({_RACK_KEY}))
    if layout.brokers.is_known:
        # Properties are those of one broker, whose ID and addresses the others do not have.
        has_properties = bool(names.of(Meaning.PROPERTIES))
        node = replace(node, replicas=unknown(OMITTED) if has_properties else layout.brokers)
    cluster = replace(cluster, nodes=(node,), layout=layout)
    cluster = statements.with_topics(cluster, names)
    return statements.with_insecure_listener(cluster, names)


def _layout(names: Names) -> Layout:
    brokers = names.count(Meaning.BROKERS)
    zones = statements.zones_of(names)
    if zones.is_absent and brokers.is_known and brokers.data < REQUIRED_NODES:
        zones = known(brokers.data, *brokers.origins, reason=phrase("outputs.at-most-zones"))
    return Layout(
        brokers=brokers,
        voters=names.count(*VOTERS, Meaning.ZOOKEEPER_CONNECT),
        quorum_kind="kraft-static" if names.of(Meaning.CONTROLLERS) else "zookeeper",
        zones=zones,
    )


def _shows_cluster(cluster: Cluster, names: Names) -> bool:
    """Return whether the names count the brokers or decide a requirement."""
    layout = cluster.layout
    if layout.brokers.is_known or any(map(statements.violated_by, names.of(Meaning.TOPICS))):
        return True
    for count in (layout.voters, layout.zones):
        if count.is_known and count.data < REQUIRED_NODES:
            return True

    if statements.stated_by(names) or names.of(Meaning.SECURITY_PROTOCOL):
        return True
    if names.off(Meaning.TLS, *AUTHENTICATION, Meaning.RACK_AWARENESS):
        return True
    (node,) = cluster.nodes
    for key, value in node.settings.items():
        if key in _DECIDING_KEYS or value.or_else("?").lower() == _VIOLATING_VALUES.get(key):
            return True
    return False


def _needs_prefix(name: Name) -> bool:
    is_common = name.form is Form.SWITCH or name.meaning in _NEED_PREFIX
    return is_common and not name.has_kafka_prefix
