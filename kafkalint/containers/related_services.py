"""What runs beside the nodes: Connect, Schema Registry, UIs, exporters, jobs and clients."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from re import Match

from kafkalint.containers import image_refusals
from kafkalint.containers.addresses import (
    Address,
    NetworkNames,
    mentioned,
    places,
    text_of,
)
from kafkalint.containers.cluster_membership import Group
from kafkalint.containers.container_members import ContainerMember
from kafkalint.containers.described_container import DescribedContainer
from kafkalint.containers.image_references import parse_image
from kafkalint.formats import flat_settings
from kafkalint.formats.placeholders import placeholder
from kafkalint.formats.text import Lines, Text
from kafkalint.kafka import certificates
from kafkalint.kafka.definitions import foreign_keys
from kafkalint.kafka.definitions import settings as definitions
from kafkalint.kafka.definitions.variable_names import confluent
from kafkalint.kafka.images import known_mistakes
from kafkalint.kafka.images.known_mistakes import Mistake, Places
from kafkalint.model import Image, RelatedService
from kafkalint.model.hosts import is_loopback
from kafkalint.model.node import LONGEST
from kafkalint.regex import regex
from kafkalint.values import Origin, Provenance, Value, absent, known

_PREFIXES = {
    "connect": ("CONNECT_",),
    "schema-registry": ("SCHEMA_REGISTRY_",),
    "ksqldb": ("KSQL_",),
    "rest-proxy": ("KAFKA_REST_",),
    "ui": ("CONTROL_CENTER_", "KAFKA_"),
    "cruise-control": ("CRUISE_CONTROL_", "KAFKA_CRUISE_CONTROL_"),
    "client": ("REPLICATOR_", "CONNECT_"),
}
_OWN_NAMES = {
    "BOOTSTRAP_SERVERS": "bootstrap.servers",
    "GROUP_ID": "group.id",
    "CONFIG_STORAGE_TOPIC": "config.storage.topic",
    "OFFSET_STORAGE_TOPIC": "offset.storage.topic",
    "STATUS_STORAGE_TOPIC": "status.storage.topic",
}
"""debezium/connect: docker-entrypoint.sh reads these without a prefix."""

_SHORT_NAMES = {"cp-kafka-connect": "CONNECT", "cp-ksqldb-server": "KSQL"}
_WORKER = "connect-worker"
_CLIENTS: dict[tuple[str, ...], str] = {("producers",): "producer", ("consumers",): "consumer"}
_PROTOCOL = "security.protocol"
_REGISTRYS_HOST = "SCHEMA_REGISTRY_HOST_NAME"
_REGISTRYS_IDENTITY = (
    _REGISTRYS_HOST,
    "SCHEMA_REGISTRY_LISTENERS",
    "SCHEMA_REGISTRY_SCHEMA_REGISTRY_GROUP_ID",
)
"""What one registry tells the others of its group about itself, and the group."""
_CONFIGURES = r"\.(?:ya?ml|json|toml|conf|cfg|ini|properties|sh)\Z"
_STARTED = regex(r"(?<![\w.-])/[\w./-]+\.(?:py|sql)\b")
"""A program, or its steps, in a command."""
_TRANSACTIONS = regex(
    r"(?m)^[ \t]*(?:[\w.-]+\.)?transaction\.timeout\.ms[ \t]*[=:][ \t]*(?P<time>\d{1,15})[ \t]*$"
)
_FOLLOWS = {
    "PostgresConnector": ("slot.name", "debezium"),
    "MySqlConnector": ("database.server.id", ""),
}
"""Where a database keeps how far a connector of Debezium has read, and the default."""
_MOST_SERVICES = 100
_HAS_SETTINGS = r"\.(?:properties|ya?ml|json)\Z"
_CLIENT = Image(known("client"), "client", absent())
"""Stands for any program that reads the settings of Kafka's own clients."""
_BUILT = Image(known("built program"), "built program", absent())
_TOPICS_OF_CONNECT = ("config.storage", "offset.storage", "status.storage")


def attach(
    groups: Sequence[Group], members: Sequence[ContainerMember], names: NetworkNames
) -> list[list[ContainerMember]]:
    """The related services of each group: those that name one of its members, else the only
    group's."""
    beside: list[list[ContainerMember]] = [[] for _ in groups]
    home: dict[str, set[int]] = {}
    for index, group in enumerate(groups):
        for member in group.everyone:
            home.setdefault(member.name, set()).add(index)
    kafka = [index for index, group in enumerate(groups) if group.members]
    for member in members:
        if member.node is not None:
            continue
        named = {
            index
            for address in addresses(member)
            for other in names.find(address, member)
            for index in home.get(other.name, ())
        }
        if not named and len(kafka or groups) == 1:
            named = set(kafka or range(1))
        for index in named:
            beside[index].append(member)
    return beside


def addresses(member: ContainerMember) -> list[Address]:
    """What its variables and its command line name."""
    texts = [value.data for value in member.described.environment.values() if value.is_known]
    for value in (member.container.command, member.container.entrypoint):
        if value.is_known:
            texts.append(value.data)
    return [address for text in texts if ":" in text for address in mentioned(text[:LONGEST])]


def divided(
    member: ContainerMember, groups: Sequence[Group], names: NetworkNames
) -> Iterator[Value[str]]:
    """Lists of addresses whose brokers have different quorums, and so different topics."""
    for value in member.described.environment.values():
        text = value.or_else("") or ""
        targets = {
            broker.name: (broker, index)
            for address in (mentioned(text) if "," in text else ())
            for broker in names.find(address, member)
            for index, group in enumerate(groups)
            if broker in group.members and _has_own_quorum(broker, group)
        }
        if len({index for _, index in targets.values()}) > 1:
            places = (broker.described.anchor for broker, _ in targets.values())
            fault = f"{', '.join(targets)} are separate clusters, each with its own topics"
            yield known(fault, *value.origins, *places)


def _has_own_quorum(broker: ContainerMember, group: Group) -> bool:
    """Whether all of it is known: a ZooKeeper server elsewhere may belong to that of others."""
    host = text_of(broker, "zookeeper.connect").partition(":")[0]
    return bool(group.ensemble or text_of(broker, "controller.quorum.voters") or is_loopback(host))


def read(member: ContainerMember, others: Sequence[ContainerMember] = ()) -> RelatedService:
    """The related service with its own settings, by the keys of its program.

    `others` are those beside the same cluster, itself among them.
    """
    refusals, mistakes = sorted_out(_mistakes(member.described))
    settings = _settings(member)
    return RelatedService(
        member.name,
        member.described.anchor,
        role=member.described.role,
        settings=settings,
        container=member.container,
        certificates=certificates.expiries(
            member.described.environment, member.described.files.text, of_broker=False
        ),
        refusals=(
            *image_refusals.of_related_service(member.described),
            *_shared_names(member, others),
            *refusals,
        ),
        mistakes=(
            *mistakes,
            *_rivals(member.described.connectors),
            *misplaced(member.described.role, settings),
            *member.described.misled,
        ),
    )


def _shared_names(
    member: ContainerMember, others: Sequence[ContainerMember]
) -> Iterator[Value[str]]:
    """Registries of one group with the same address, which makes each of them stop."""
    value = member.described.environment.get(_REGISTRYS_HOST, absent())
    if value.or_else("") and not placeholder(value.data):
        own = _identity(member)
        same = [each for each in others if _identity(each) == own]
        copies = max(member.container.replicas.or_else(1), len(same))
        if copies > 1:
            text = f"{copies} Schema Registry instances share one {_REGISTRYS_HOST}"
            yield known(f"{text}, and each needs its own", *value.origins)


def _identity(member: ContainerMember) -> list[str | None]:
    environment = member.described.environment
    return [environment.get(name, absent()).data for name in _REGISTRYS_IDENTITY]


def _settings(member: ContainerMember) -> dict[str, Value[str]]:
    settings: dict[str, Value[str]] = {}
    prefixes = _PREFIXES.get(member.described.role, ())
    for name, value in member.described.environment.items():
        if member.described.role == "connect" and name in _OWN_NAMES:
            settings[_OWN_NAMES[name]] = value
        for prefix in prefixes:
            if name.startswith(prefix):
                settings[confluent(name[len(prefix) :])] = value
                break
    for path in member.described.files.named(_CONFIGURES):
        text = member.described.files.text(path)
        if text and (match := _TRANSACTIONS.search(text.content)):
            place = Lines(text).origin(*match.span("time"))
            settings["producer.transaction.timeout.ms"] = Value(match["time"], (place,))
    family = member.described.family
    if family and "CONNECT_CONFIG_STORAGE_TOPIC" in family.needs and _is_complete(member):
        with_defaults_of_connect(settings, member.described.anchor)
    if member.described.role == "connect" and image_refusals.certain(member.described, (absent(),)):
        with_protocols_of_connectors(settings)
    return settings


def with_defaults_of_connect(settings: dict[str, Value[str]], anchor: Origin) -> None:
    """Add the default replication factors of a Connect worker where they are not set."""
    written = settings.get(f"{_TOPICS_OF_CONNECT[0]}.topic", absent())
    places = written.origins or (anchor,)
    default = Value("3", places, Provenance.KAFKA, "Kafka Connect defaults to 3 replicas")
    for topic in _TOPICS_OF_CONNECT:
        settings.setdefault(f"{topic}.replication.factor", default)


def with_protocols_of_connectors(settings: dict[str, Value[str]]) -> None:
    """Add what the producers and consumers of a Connect worker use, which inherit nothing of it."""
    places = settings.get(_PROTOCOL, absent()).origins
    default = Value("PLAINTEXT", places, Provenance.KAFKA, f"Kafka defaults to {_PROTOCOL}")
    for client in _CLIENTS.values():
        settings.setdefault(f"{client}.{_PROTOCOL}", default)


def unsecured_connectors(service: RelatedService) -> Value[str] | None:
    """The protocol with TLS or a login that only a Connect worker itself uses; None without one."""
    own = service.settings.get(_PROTOCOL, absent())
    theirs = (service.settings.get(f"{client}.{_PROTOCOL}") for client in _CLIENTS.values())
    is_secured = str(own.or_else("")).strip().upper().startswith(("SSL", "SASL_"))
    return own if is_secured and all(each and each.is_default for each in theirs) else None


def _is_complete(member: ContainerMember) -> bool:
    """Whether nothing but its variables can configure it."""
    described = member.described
    return not described.missing and not described.is_built and described.start.runs == "image"


def _mistakes(described: DescribedContainer) -> Iterator[tuple[Mistake, Value[str]]]:
    """What its program refuses or ignores, where all that configures it is here.

    Where variables may be missing, its command is still judged. Each mistake may depend on all
    other services, so programs of very large projects are left out.
    """
    if len([*described.services()]) > _MOST_SERVICES:
        return
    image, around = described.image, partial(_texts, described)
    for connector in described.connectors:
        yield from known_mistakes.of_file(image or _BUILT, connector.path, connector, around)
    if described.is_built:
        yield from (each for each in known_mistakes.read(_BUILT, around) if each[0].image)
    if image is None or described.is_built:
        return
    yield from known_mistakes.read(image, around)
    for path in [] if described.missing else described.files.named(_HAS_SETTINGS):
        text, of_java = described.files.text(path), path.endswith(".properties")
        if text and "kafka" in f"{path} {text.content}":
            yield from known_mistakes.of_file(_CLIENT if of_java else image, path, text)


def _rivals(connectors: Iterable[Text]) -> Iterator[Value[str]]:
    """Connectors for several topics that follow one database in a place where it serves only one.

    Files with one name, or one prefix of topics, are for the same connector.
    """
    followed: dict[tuple[str, ...], tuple[str, str]] = {}
    for settings in (each for text in connectors for each in flat_settings.read(text, text.path)):
        own = {key.removeprefix("config."): value for key, value in settings.items()}
        written = {key: str(value.data or "") for key, value in own.items()}
        kind = written.get("connector.class", "").rpartition(".")[2]
        key, default = _FOLLOWS.get(kind, ("", ""))
        host, place = written.get("database.hostname", ""), written.get(key, default)
        name, topics = written.get("name", ""), written.get("topic.prefix", "")
        if not (host and place and name and topics):
            continue
        other = followed.setdefault(
            (kind, host, written.get("database.port", ""), place), (name, topics)
        )
        if other[0] != name and other[1] != topics:
            text = (
                f"{name} and {other[0]} both have {key}={place}, and {host} serves only one of them"
            )
            yield Value(text, own.get(key, own["database.hostname"]).origins)


def _texts(described: DescribedContainer) -> Iterator[tuple[str, Places]]:
    """What configures the program, each with the places of what is found in it."""
    variables = {} if described.missing else described.environment
    values = [(f"{name}=", value) for name, value in variables.items()]
    for start, value in (*values, ("$ ", described.start.text)):
        if value.is_known:
            yield f"{start}{value.data}", partial(_in_value, value)
    if described.missing:
        return
    for name, value in described.services():
        yield (
            f"{'&' if name == described.name else '+'} {value.data}",
            partial(_at, value.origins[0]),
        )
    for source in described.sources() if described.is_built else ():
        name = f"/{source.path}\n"
        yield f"{name}{source.content}", partial(_in_file, source, len(name), None)
    for mount in described.mounts:
        yield f"> {mount.target.or_else('/')}", partial(_at, mount.origin)
    started = _STARTED.findall(described.start.text.or_else("") or "")
    for path in (*described.files.named(_CONFIGURES), *started):
        if text := described.files.text(path):
            origin = next((m.origin for m in described.mounts if m.target.data == path), None)
            yield f"{path}\n{text.content}", partial(_in_file, text, len(path) + 1, origin)


def _at(origin: Origin, _: Match[str]) -> tuple[Origin, ...]:
    return (origin,)


def _in_value(value: Value[str], match: Match[str]) -> tuple[Origin, ...]:
    return places(value, match, _place(match))


def _place(match: Match[str]) -> str | int:
    """The group that is called so, else the whole."""
    return "place" if "place" in match.re.groupindex else 0


def _in_file(text: Text, start: int, mount: Origin | None, match: Match[str]) -> tuple[Origin, ...]:
    """Where it stands in a file after its path, or where the path itself is written."""
    first, last = (place - start for place in match.span(_place(match)))
    return (mount,) if mount and first < 0 else (Lines(text).origin(max(first, 0), max(last, 0)),)


def of_settings(
    name: str, anchor: Origin, role: str, written: Mapping[str, Value[str]], image: str
) -> RelatedService:
    """The program with its settings, and what is wrong with them by themselves.

    Confluent's `image` ("cp-kafka-connect:7.6.1") makes such settings of its variables, so what is
    known of these holds for it too.
    """
    repository = image.partition(":")[0]
    prefix = _SHORT_NAMES.get(repository, repository.removeprefix("cp-").upper().replace("-", "_"))

    def texts() -> Iterator[tuple[str, Places]]:
        for key, value in written.items():
            if value.is_known:
                text = f"{prefix}_{key.upper().replace('.', '_')}={value.data}"
                yield text, partial(_origins, value)

    reference = Value(f"confluentinc/{image}", (anchor,))
    refusals, mistakes = sorted_out(known_mistakes.read(parse_image(reference), texts))
    return RelatedService(
        name,
        anchor,
        role=role,
        settings=dict(written),
        refusals=refusals,
        mistakes=(*mistakes, *misplaced(role, written)),
    )


def _origins(value: Value[str], _: Match[str]) -> tuple[Origin, ...]:
    return value.origins


def sorted_out(
    mistakes: Iterable[tuple[Mistake, Value[str]]],
) -> tuple[tuple[Value[str], ...], tuple[Value[str], ...]]:
    """What stops the program, and what it ignores."""
    listed = list(mistakes)
    refusals = tuple(text for mistake, text in listed if mistake.stops)
    return refusals, tuple(text for mistake, text in listed if not mistake.stops)


def misplaced(role: str, written: Mapping[str, Value[str]]) -> tuple[Value[str], ...]:
    """Settings of a Connect worker that only its connectors' producers or consumers have.

    Without their prefix they reach neither: Worker.baseProducerConfigs, baseConsumerConfigs.
    """
    faults = []
    for key, value in written.items() if role == "connect" else ():
        client = _CLIENTS.get(foreign_keys.clients(key))
        if client and not definitions.exists_in_any_version(key, _WORKER) and "." in key:
            text = f"{key} does not reach its connectors, whose {client}s read {client}.{key}"
            faults.append(Value(text, value.origins))
    return tuple(faults)
