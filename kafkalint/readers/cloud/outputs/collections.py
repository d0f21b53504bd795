"""The lists and maps of brokers and topics that a `for` expression gives."""

from collections.abc import Iterator, Sequence

from kafkalint.core.phrases import NO_REASON
from kafkalint.core.values import Value, absent
from kafkalint.model import Topic
from kafkalint.model.facts.storage.retention import LEGAL_NAME
from kafkalint.readers.cloud.outputs import resources, vocabulary
from kafkalint.readers.cloud.outputs.document import Document, KeyPath, member_text, members
from kafkalint.readers.cloud.outputs.names import Name, Names, parse_name
from kafkalint.readers.cloud.outputs.properties import is_sensitive
from kafkalint.readers.cloud.outputs.vocabulary import CollectionKind, Form, Meaning, Term

_ID_KEYS = [key for key in vocabulary.BROKER_IDENTITY_KEYS if key.endswith("id")]
_HOST_KEYS = [key for key in vocabulary.BROKER_IDENTITY_KEYS if key not in _ID_KEYS]
_CONFIG_KEYS = ("config", "configs")


def with_collections(found: Names, document: Document) -> Names:
    """Add what collections state. The names that their topics use no longer describe a cluster."""
    stated: list[Name] = []
    topic_paths: set[KeyPath] = set()
    for path in document:
        kind = vocabulary.collection_at(path)
        objects = _objects(document, path) if kind else []
        if kind is CollectionKind.BROKERS and objects:
            stated += _broker_names(document, path, objects)
        elif kind is CollectionKind.TOPICS:
            stated += _topic_names(document, path, objects)
            topic_paths.update(objects)
    of_topics = [name for name in found.used if _is_topic_setting(name, topic_paths)]
    return found.without(of_topics) + Names(tuple(stated))


def member_name(document: Document, path: KeyPath) -> str:
    """Return the `cluster_name` of a member, or else its key or `name`. It may be sensitive."""
    member = document[path]
    key = path[-1]
    if name := member_text(member, "cluster_name"):
        return name
    if isinstance(key, str):
        # Each region or environment around the collection may have a cluster with this key.
        scopes = [str(step) for step in path[:-2] if not vocabulary.is_cluster_object(step)]
        return ".".join([*scopes, key])
    return member_text(member, "name") or member.origins[0].logical


def _objects(document: Document, path: KeyPath) -> list[KeyPath]:
    """Return the paths of the members of a list or map; none unless all are objects or null."""
    data = document[path].data
    if not isinstance(data, dict | tuple):
        return []
    keys = data if isinstance(data, dict) else range(len(data))
    paths: list[KeyPath] = [(*path, key) for key in keys if data[key].data is not None]
    return paths if all(isinstance(document[member].data, dict) for member in paths) else []


def _broker_names(document: Document, path: KeyPath, objects: Sequence[KeyPath]) -> Iterator[Name]:
    # A broker may be listed once for each of its listeners.
    by_identity = {_identity(document[member]): document[member] for member in objects}
    if () in by_identity:
        return
    brokers = by_identity.values()
    collection = document[path]
    hosts: set[str] = set()
    zones = []
    for broker in brokers:
        hosts.update(str(host.data).lower() for host in _scalars(broker, _HOST_KEYS))
        zones += _scalars(broker, vocabulary.BROKER_ZONE_KEYS)[:1]
    yield Name(Meaning.BROKERS, None, path, collection.origins[0], len(brokers), frozenset(hosts))

    zone_name = parse_name(
        Term(Meaning.ZONES, Form.ZONES), path, collection.with_data(tuple(zones))
    )
    if zone_name is not None and len(zones) == len(brokers):
        yield zone_name


def _identity(broker: Value[object]) -> tuple[object, ...]:
    """Return the IDs of a broker, or else its hosts with its port; empty if it has neither."""
    ids = _scalars(broker, _ID_KEYS)
    hosts = _scalars(broker, _HOST_KEYS)
    if hosts:
        hosts += _scalars(broker, ("port",))
    return tuple(value.data for value in ids or hosts)


def _scalars(described: Value[object], keys: Sequence[str]) -> list[Value[object]]:
    values = (value for key, value in members(described).items() if key in keys)
    return [value for value in values if isinstance(value.data, str | int)]


def _topic_names(document: Document, path: KeyPath, objects: Sequence[KeyPath]) -> Iterator[Name]:
    # The whole resource of a provider is read with its cluster.
    plain = (member for member in objects if not resources.is_topic(document[member]))
    topics = (_topic(document, member) for member in plain)
    replicated = tuple(topic for topic in topics if topic.replicas.is_known or topic.settings)
    if replicated:
        yield Name(Meaning.TOPICS, None, path, document[path].origins[0], "", topics=replicated)


def _topic(document: Document, path: KeyPath) -> Topic:
    described = document[path]
    origin = described.origins[0]
    key = path[-1]
    name = member_text(described, "name") or (key if isinstance(key, str) else "")
    is_shown = LEGAL_NAME.fullmatch(name) and not is_sensitive(described)
    min_isr = _topic_setting(described, Meaning.MIN_ISR)
    return Topic(
        name if is_shown else origin.logical,
        origin,
        replicas=_topic_setting(described, Meaning.REPLICATION_FACTOR),
        settings={"min.insync.replicas": min_isr.map(str)} if min_isr.is_known else {},
        unnamed=NO_REASON if is_shown else resources.OMITTED,
    )


def _topic_setting(topic: Value[object], meaning: Meaning) -> Value[int]:
    """Return a count in a topic or its `config`, whose key may have Kafka's dots."""
    settings = members(topic)
    for key in _CONFIG_KEYS:
        if key in settings:
            settings |= members(settings[key])
    for key, value in settings.items():
        term = vocabulary.term_of(key.replace(".", "_"))
        name = parse_name(term, (key,), value) if term and term.meaning is meaning else None
        if name is not None:
            return Value(name.number, value.origins)
    return absent(*topic.origins)


def _is_topic_setting(name: Name, topic_paths: set[KeyPath]) -> bool:
    parent = name.path[:-1]
    is_in_config = parent[:-1] in topic_paths and parent[-1] in _CONFIG_KEYS
    return is_in_config or parent in topic_paths
