"""The model of an MSK or Confluent Cloud cluster that outputs identify."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from kafkalint.core import render_commands
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters.stacks.resource import Resource, Stack, snake, walk_values
from kafkalint.knowledge.platforms import platform
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY
from kafkalint.model.facts.settings import effective
from kafkalint.model.managed import Outputs
from kafkalint.readers.cloud import outputs, platforms
from kafkalint.readers.cloud.outputs import commands, precedence, resources, statements
from kafkalint.readers.cloud.outputs.descriptions import UNUSED_CONFIGURATION, Description
from kafkalint.readers.cloud.outputs.identification import Identified, Kind
from kafkalint.readers.cloud.outputs.names import Ignored, Names
from kafkalint.readers.cloud.outputs.precedence import Evidence
from kafkalint.readers.cloud.outputs.properties import Settings
from kafkalint.readers.cloud.outputs.resources import Exported
from kafkalint.readers.cloud.outputs.vocabulary import Meaning


@dataclass(frozen=True)
class ManagedCluster:
    """The result of `build`.

    Attributes:
        clusters: The cluster, and one for any topics that belong to another.
        used_properties: The location of the `server_properties` of its configuration.
        sensitive_texts: The texts of sensitive outputs that reached the model.
    """

    clusters: list[Cluster]
    names: Names
    used_properties: set[Origin]
    sensitive_texts: set[str]


def build(
    description: Description, identified: Identified, configurations: Sequence[Value[object]]
) -> ManagedCluster:
    """Build a cluster from its values and arguments, and complete it with its names."""

    def clusters_with(exported: Exported) -> list[Cluster]:
        resource, *parts = resources.build(identified, exported, configurations)
        named = _named(resource, _cluster_names(identified, resource))
        path = description.files[0]
        stack = Stack(path, named.anchor, (named, *parts), (path,), resources.OMITTED)
        return platforms.clusters(stack).clusters

    cluster, *others = clusters_with(description.exported)
    parts = resources.build(identified, description.exported, configurations)
    in_use = {part.anchor for part in parts if part.type == "aws_msk_configuration"}
    names = _without_arguments(description.names, has_configuration=bool(in_use))
    if identified.is_serverless or cluster.managed is None or cluster.managed.brokers.is_absent:
        title = platform("msk-serverless") if identified.is_serverless else platform_of(cluster)
        is_confluent = identified.first.kind is Kind.CONFLUENT_HOST
        topics = names.of(Meaning.TOPICS) if is_confluent else []  # They may lower min ISR.
        fixed = [name for name in names.used if name not in topics]
        names = names.without(fixed, phrase("outputs.fixed", platform=title.title))
        cluster = statements.with_topics(cluster, names)
        evidence = Evidence(cluster, ())
    else:
        settings, names = _properties(cluster, names)
        ports = frozenset(host.port for host in identified.of_kind(Kind.MSK_HOST) if host.port)
        base = statements.with_settings(cluster, settings)
        evidence = Evidence(base, description.addresses, ports)
        names = precedence.select(names, evidence)
        brokers = names.count(Meaning.BROKERS)
        exported = resources.with_layout(description.exported, brokers, statements.zones_of(names))
        cluster, *others = clusters_with(exported)
        cluster = _with_names(statements.with_settings(cluster, settings), names)

    source = _source(description, identified, parts)
    clusters = [statements.with_source(cluster, source, names, evidence)]
    clusters += [replace(other, source=replace(other.source, outputs=source)) for other in others]
    sensitive_texts = {text for part in parts for text in _sensitive_texts(part)}
    return ManagedCluster(clusters, names, in_use, sensitive_texts)


def _without_arguments(names: Names, has_configuration: bool) -> Names:
    """Rule out `server_properties`, which the cluster's resource holds as an argument."""
    arguments = (name for name in names.used if snake(name.key) == "server_properties")
    return names.without(arguments, NO_REASON if has_configuration else UNUSED_CONFIGURATION)


def _properties(cluster: Cluster, names: Names) -> tuple[Settings, Names]:
    """Return the settings in properties that users can set, and that no argument decides."""
    stated_properties, names = statements.properties_of(names)
    service = platform_of(cluster)
    settings = {}
    ignored = []
    for key, value in stated_properties.items():
        present = effective(cluster.nodes[0], key)
        if key not in service.keys or key in service.fixed:
            reason = phrase("outputs.fixed", platform=service.title)
            ignored.append(Ignored(value.origins[0], reason))
        elif not present.is_known or present.is_default:
            settings[key] = value
        elif cluster.nodes[0].settings[key].data != value.or_else(None):
            ignored.append(Ignored(value.origins[0], phrase("outputs.outranked")))
    return settings, names + Names(ignored=tuple(ignored))


def _with_names(cluster: Cluster, names: Names) -> Cluster:
    settings = statements.settings_of(names)
    opening = [*names.on(Meaning.ALLOW_EVERYONE), *names.off(Meaning.ACLS)]
    if opening and cluster.managed is not None:
        # MSK always has an authorizer, and whoever states this has clients to which ACLs apply.
        origins = (opening[0].origin,)
        settings[ALLOW_EVERYONE_KEY] = Value("true", origins)
        methods = {**cluster.managed.authentication, "other": Value(True, origins)}
        cluster = replace(cluster, managed=replace(cluster.managed, authentication=methods))
    cluster = statements.with_settings(cluster, settings)
    cluster = statements.with_topics(cluster, names)
    return statements.with_insecure_listener(cluster, names)


def _source(description: Description, identified: Identified, parts: Sequence[Resource]) -> Outputs:
    cluster_names = _cluster_names(identified, parts[0])
    paths = (*description.files, *(part.anchor.path for part in parts))
    return Outputs(
        description.tool,
        state_command=render_commands.pipeline(outputs.STATE_COMMANDS[description.tool]),
        live_command=commands.for_managed(identified),
        files=tuple(dict.fromkeys(paths)),
        cluster_name=cluster_names[0].data if cluster_names else "",
        is_name_from_host=identified.first.kind is Kind.MSK_HOST,
        region=identified.first.region,
    )


def _sensitive_texts(resource: Resource) -> Iterator[str]:
    for value in walk_values(Value(resource.arguments)):
        if value.sensitive and isinstance(value.known_part, str):
            yield value.known_part


def _cluster_names(cluster: Identified, resource: Resource) -> list[Value[str]]:
    """Return the names that the outputs give to a cluster, the most exact first."""
    names = [mention.value.with_data(mention.name) for mention in cluster.mentions if mention.name]
    display_name = resource.value("display_name")
    display_text = display_name.or_else(None)
    if cluster.first.kind is Kind.CONFLUENT_HOST and isinstance(display_text, str):
        names.insert(0, display_name.with_data(display_text))
    return names


def _named(resource: Resource, names: Sequence[Value[str]]) -> Resource:
    """Name a resource. If all names are sensitive, reports use the name of its output."""
    arguments = dict(resource.arguments)
    arguments.pop("cluster_name", None)
    arguments.pop("display_name", None)
    for name in names:
        if not name.sensitive:
            arguments |= {"cluster_name": name, "display_name": name}
            return replace(resource, address=name.data, arguments=arguments)
    if names:
        return replace(resource, arguments=arguments)
    enclosing_object = resource.address.rpartition(".")[0]
    return replace(resource, address=enclosing_object or "msk", arguments=arguments)
