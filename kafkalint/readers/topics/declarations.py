"""The topics of topicctl, Jikkou and NAIS documents, grouped by cluster."""

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, all_origins, known, unknown
from kafkalint.model import Cluster, Gaps, RelatedService, Topic, Unit
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.owners import PROVIDER_PREFIX
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.syntax import placeholders, tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of, environment_word

_EXPONENTIAL = regex(r"\d+(?:\.\d+)?[eE]\+?\d{1,2}")
_MINUTE_MS = 60_000
_HOUR_MS = 60 * _MINUTE_MS
_NAIS_SETTINGS = {
    "cleanupPolicy": "cleanup.policy",
    "maxCompactionLagMs": "max.compaction.lag.ms",
    "maxMessageBytes": "max.message.bytes",
    "minCompactionLagMs": "min.compaction.lag.ms",
    "minimumInSyncReplicas": "min.insync.replicas",
    "retentionBytes": "retention.bytes",
}
_NAIS_HOURS = {
    "deleteRetentionHours": "delete.retention.ms",
    "retentionHours": "retention.ms",
    "segmentHours": "segment.ms",
}
_NAIS_REMOVES_DATA = "kafka.nais.io/removeDataWhenResourceIsDeleted"
_NAIS_DEFAULTS = {"cleanup.policy": "delete", "min.insync.replicas": "2"}


@dataclass(frozen=True)
class _Target:
    """What a document says about its cluster. `scope` separates clusters of the same name."""

    tool: str
    cluster: str = ""
    environment: str = ""
    scope: str = ""


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Return one cluster without nodes for each cluster and environment of the topics."""
    reading = Reading()
    documents: list[Field] = []
    for file in files:
        try:
            documents += _documents(file.text)
        except InputError as problem:
            reading.notices.append(Notice("unreadable", file.path, problem.line, problem.reason))
    groups: dict[_Target, list[Topic]] = {}
    for target, topic in _declared_topics(documents):
        word = environment_word(topic.anchor.path)
        # Files for production complete those that name no environment.
        environment = target.environment or ("" if environment_of(word) == "production" else word)
        managed = replace(topic, manager=target.tool.lower())
        groups.setdefault(replace(target, environment=environment), []).append(managed)
    providers = dict(_topicctl_clusters(documents))
    for target, topics in groups.items():
        reading.clusters.append(_cluster(target, topics, providers.get(target)))
    return reading


def _documents(text: Text) -> list[Field]:
    """Parse a file that may be a template. Raises InputError."""
    conditional: frozenset[int] = frozenset()
    try:
        documents = yaml.read(text)
    except SyntaxProblem:
        documents = yaml.read(placeholders.mask_tags(text))
        lines = enumerate(text.content.split("\n"), text.line)
        inserted = {number for number, line in lines if line.lstrip().startswith("{{")}
        conditional = placeholders.conditional_lines(text) | inserted
    return [
        _field(doc.root, conditional)
        for doc in documents
        if isinstance(doc.root, tree_node.Mapping)
    ]


def _field(node: tree_node.Mapping, conditional: frozenset[int]) -> Field:
    version = node.word("apiVersion")
    kind = node.word("kind")
    return root(KubernetesObject(version, kind, "", "", {}, {}, node, conditional))


def _cluster(target: _Target, topics: Sequence[Topic], provider: RelatedService | None) -> Cluster:
    paths = sorted({topic.anchor.path for topic in topics})
    directory = "/".join(common_prefix([path.split("/") for path in paths])) or "."
    label = " ".join(filter(None, dict.fromkeys((target.cluster, target.environment))))
    origins = all_origins(value for topic in topics for value in topic.settings.values())
    return Cluster(
        label or f"the cluster of these {target.tool} topics",
        topics[0].anchor,
        id=f"{directory}#{label or target.tool}",
        is_unnamed=not label,
        platform="kafka",
        unit=Unit(
            f"{directory} ({label})" if label else directory,
            directory,
            environment=target.environment,
        ),
        declared_topics=tuple(topics),
        related_services=(provider,) if provider else (),
        gaps=Gaps(unknown_nodes_reason=phrase("unknown.brokers-elsewhere")),
        files=tuple(dict.fromkeys((*paths, *(origin.path for origin in origins)))),
    )


def _declared_topics(documents: Sequence[Field]) -> Iterator[tuple[_Target, Topic]]:
    """Yield the topics that the documents declare, with their clusters."""
    config_maps: dict[str, list[Field]] = {}
    for document in documents:
        if document.owner.group.endswith(".jikkou.io") and document.owner.kind == "ConfigMap":
            config_maps.setdefault(document.get("metadata", "name").word, []).append(document)
    for document in documents:
        group = document.owner.group
        kind = document.owner.kind
        if (group, kind) == ("kafka.nais.io", "Topic"):
            yield _nais(document)
        elif group == "kafka.jikkou.io" and kind in ("KafkaTopic", "KafkaTopicList"):
            items = [document] if kind == "KafkaTopic" else document.get("items").items()
            yield from (_jikkou(item, config_maps) for item in items)
        elif not kind and _is_topicctl(document):
            yield _topicctl(document)


def _is_topicctl(document: Field) -> bool:
    required = (("meta", "name"), ("meta", "cluster"), ("spec", "replicationFactor"))
    return all(document.get(*keys).node is not None for keys in required)


def _topicctl_clusters(documents: Sequence[Field]) -> Iterator[tuple[_Target, RelatedService]]:
    """Yield the addresses to which topicctl sends the topics of each cluster."""
    for document in documents:
        servers = document.get("spec", "bootstrapAddrs")
        addresses = [item.word for item in servers.items()]
        if document.owner.kind or not addresses or not all(addresses):
            continue
        names = (document.get("meta", key).word for key in ("name", "environment", "region"))
        settings = {"bootstrap.servers": known(",".join(addresses), servers.place)}
        provider = RelatedService(f"{PROVIDER_PREFIX}topicctl", servers.place, settings=settings)
        yield _Target("topicctl", *names), provider


def _topicctl(document: Field) -> tuple[_Target, Topic]:
    meta = document.get("meta")
    spec = document.get("spec")
    settings = _settings(spec.get("settings"))
    retention = _milliseconds(spec.get("retentionMinutes"), _MINUTE_MS)
    if retention.is_unknown or retention.map(int).or_else(0) > 0:
        settings["retention.ms"] = retention
    target = _Target("topicctl", *(meta.get(k).word for k in ("cluster", "environment", "region")))
    return target, _topic(
        meta.get("name"),
        spec.get("partitions").integer(),
        spec.get("replicationFactor").integer(),
        settings,
        phrase("template.adds-settings") if spec.get("settings").is_open else NO_REASON,
    )


def _jikkou(item: Field, config_maps: Mapping[str, Sequence[Field]]) -> tuple[_Target, Topic]:
    spec = item.get("spec")
    directory = posixpath.dirname(item.place.path)
    settings = _settings(spec.get("configs"))
    incomplete_reason = (
        phrase("template.adds-settings") if spec.get("configs").is_open else NO_REASON
    )
    for reference in spec.get("configMapRefs").items():  # they override the topic's own settings
        named = config_maps.get(reference.word, ())
        near = [
            other for other in named if posixpath.dirname(other.place.path) == directory
        ] or named
        if len(near) == 1:
            settings |= _settings(near[0].get("data"))
        else:
            incomplete_reason = phrase("topic.config-map")
            settings = {key: unknown(incomplete_reason, reference.place) for key in settings}
    return _Target("Jikkou", scope=directory), _topic(
        item.get("metadata", "name"),
        spec.get("partitions").integer(),
        spec.get("replicas").integer(),
        settings,
        incomplete_reason,
    )


def _nais(document: Field) -> tuple[_Target, Topic]:
    config = document.get("spec", "config")
    pool = document.get("spec", "pool").word
    settings = {key: config.get(name).text().map(_decimal) for name, key in _NAIS_SETTINGS.items()}
    settings |= {key: _milliseconds(config.get(n), _HOUR_MS) for n, key in _NAIS_HOURS.items()}
    settings |= {key: _or_default(settings[key], data) for key, data in _NAIS_DEFAULTS.items()}
    namespace = document.get("metadata", "namespace").word
    topic = _topic(
        document.get("metadata", "name"),
        _or_default(config.get("partitions").integer(), 1),
        _or_default(config.get("replication").integer(), 3),
        {key: value for key, value in settings.items() if not value.is_absent},
        prefix=f"{namespace}." if namespace else "",
    )
    removes = document.get("metadata", "annotations", _NAIS_REMOVES_DATA).word == "true"
    return _Target("NAIS", pool, pool), replace(topic, is_retained=known(not removes, topic.anchor))


def _topic(
    name: Field,
    partitions: Value[int],
    replicas: Value[int],
    settings: dict[str, Value[str]],
    incomplete_reason: Reason = NO_REASON,
    prefix: str = "",
) -> Topic:
    return Topic(
        prefix + name.word if name.word else posixpath.basename(name.place.path),
        name.place,
        partitions=partitions,
        replicas=replicas,
        settings=settings,
        incomplete_reason=incomplete_reason,
        unnamed=NO_REASON if name.word else name.reason or phrase("unknown.name"),
    )


def _settings(mapping: Field) -> dict[str, Value[str]]:
    """Return the settings as text, with lists joined by commas."""
    settings = mapping.texts()
    for key, field in mapping.entries():
        words = [item.word for item in field.items()]
        if words and all(words):
            settings[key] = known(",".join(words), field.place)
    return settings


def _decimal(text: str) -> str:
    """Expand a number such as 3e+9, which reaches Kubernetes as an integer."""
    return f"{float(text):.0f}" if _EXPONENTIAL.fullmatch(text) else text


def _milliseconds(field: Field, unit_ms: int) -> Value[str]:
    return field.integer().map(lambda count: str(max(count * unit_ms, -1)))


def _or_default[T](value: Value[T], data: T) -> Value[T]:
    return known(data, *value.origins, provenance=Provenance.PLATFORM) if value.is_absent else value
