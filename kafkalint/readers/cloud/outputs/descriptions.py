"""What files of outputs say about each cluster, before it becomes a model."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from kafkalint.core.hosts import is_local
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Value
from kafkalint.model.addresses import Address, servers, share_address
from kafkalint.readers.cloud.outputs import addresses, names, properties, resources, vocabulary
from kafkalint.readers.cloud.outputs.addresses import BrokerAddress
from kafkalint.readers.cloud.outputs.collections import member_name, with_collections
from kafkalint.readers.cloud.outputs.document import Document, KeyPath, members
from kafkalint.readers.cloud.outputs.identification import (
    Identified,
    Kind,
    cluster_budget,
    clusters_in,
    identify,
    matches_in_other_files,
    subject_of,
)
from kafkalint.readers.cloud.outputs.names import Ignored, Name, Names
from kafkalint.readers.cloud.outputs.precedence import contradiction
from kafkalint.readers.cloud.outputs.resources import Exported
from kafkalint.readers.cloud.outputs.subjects import (
    SelfManaged,
    Subject,
    Subjects,
    names_another_cluster,
)
from kafkalint.readers.cloud.outputs.vocabulary import Meaning
from kafkalint.workspace.environment_files import environment_of_file

UNUSED_CONFIGURATION = phrase("outputs.unused-configuration")


@dataclass(frozen=True, eq=False)
class Description:
    """Everything that outputs say about one cluster.

    Attributes:
        tool: "terraform" or "pulumi".
        identified: The ARN and hosts of a managed cluster; None for a self-managed one.
        broker_addresses: The addresses that identify a self-managed cluster in other files.
        cluster_name: The `cluster_name` of a self-managed cluster, unless it is sensitive.
        is_about_kafka: Whether the names in its files show that they describe Kafka.
    """

    tool: str
    files: tuple[str, ...]
    identified: Identified | None
    names: Names
    addresses: tuple[BrokerAddress, ...]
    exported: Exported = field(default_factory=Exported)
    broker_addresses: frozenset[Address] = frozenset()
    cluster_name: str = ""
    is_about_kafka: bool = True

    @property
    def environments(self) -> set[str]:
        """The environments that the paths of its files name."""
        return set(filter(None, map(environment_of_file, self.files)))


@dataclass(frozen=True)
class OutputsFile:
    """The content of one file.

    Attributes:
        ignored: The names that describe no cluster.
        configurations: The exported MSK configurations.
    """

    path: str
    document: Document
    descriptions: tuple[Description, ...]
    ignored: tuple[Ignored, ...]
    configurations: tuple[Value[object], ...]
    is_about_kafka: bool


def describe(path: str, document: Document, tool: str) -> OutputsFile:
    """Assign the values and names of a file to its clusters. Raises BudgetExceeded."""
    clusters = identify(document)
    subjects = Subjects(document, clusters)
    found = _cluster_names(document, clusters)
    names_by_subject: dict[Subject, list[Name]] = {cluster: [] for cluster in clusters}
    ignored = list(found.ignored)
    for name in found.used:
        subject = subjects.of_name(name)
        if isinstance(subject, Reason):
            ignored.append(
                Ignored(name.origin, subject, name if subjects.may_apply(name) else None)
            )
        else:
            names_by_subject.setdefault(subject, []).append(name)

    addresses_by_subject = defaultdict(list)
    for address in addresses.find(document):
        addresses_by_subject[subjects.of_value(address.path)].append(address)

    is_about_kafka = bool(clusters) or _is_about_kafka(document, found)
    objects = _objects_by_cluster(document, clusters)
    budget = cluster_budget()
    descriptions = []
    for subject, own_names in names_by_subject.items():
        budget.spend()
        own_addresses = tuple(addresses_by_subject[subject])
        description = Description(tool, (path,), None, Names(tuple(own_names)), own_addresses)
        if isinstance(subject, SelfManaged):
            description = replace(
                description,
                broker_addresses=_remote_addresses(description, document),
                cluster_name=_public_name(subject, document),
                is_about_kafka=is_about_kafka,
            )
        else:
            exported = resources.collect(subject, objects[subject], document)
            description = replace(description, identified=subject, exported=exported)
        descriptions.append(description)

    configurations = tuple(filter(resources.configuration_arn, document.values()))
    return OutputsFile(
        path, document, tuple(descriptions), tuple(ignored), configurations, is_about_kafka
    )


def _cluster_names(document: Document, clusters: Sequence[Identified]) -> Names:
    """Return the names, except for the arguments of exported topics and configurations."""
    found = with_collections(names.find(document), document)
    parents = {name.path[:-1] for name in found.used}
    topics = {path for path in parents if path and resources.is_topic(document[path])}
    found = found.without(name for name in found.used if name.path[:-1] in topics)

    of_configurations = []
    for name in found.of(Meaning.PROPERTIES):
        parent = name.path[:-1]
        is_configuration = ":configuration/" in resources.configuration_arn(document[parent])
        if is_configuration and not clusters_in(parent, clusters):
            of_configurations.append(name)
    return found.without(of_configurations, UNUSED_CONFIGURATION)


def _is_about_kafka(document: Document, found: Names) -> bool:
    """Return whether the names show Kafka, without which they form no self-managed cluster."""
    if found.of(Meaning.MIN_ISR, Meaning.PROPERTIES):
        return True
    if found.of(Meaning.BROKERS) and found.of(Meaning.REPLICATION_FACTOR):
        return True
    return any(vocabulary.mentions_kafka(str(path[-1])) for path in document if path)


def _objects_by_cluster(
    document: Document, clusters: Sequence[Identified]
) -> Mapping[Identified, list[KeyPath]]:
    """Return the objects that describe each cluster, the innermost first."""
    objects: dict[Identified, list[KeyPath]] = {cluster: [] for cluster in clusters}
    msk = [cluster for cluster in clusters if cluster.first.kind is not Kind.CONFLUENT_HOST]
    for path in sorted(document, key=len, reverse=True):
        if not isinstance(document[path].data, dict):
            continue
        # All arguments that count at the top level are those of MSK.
        subject = subject_of(path, clusters if path else msk)
        if subject and not names_another_cluster(document, path, subject):
            objects[subject].append(path)
    for cluster, paths in objects.items():  # Objects that only lie beside it come last.
        paths.sort(key=cluster.enclosing.__contains__, reverse=True)
    return objects


def _public_name(cluster: SelfManaged, document: Document) -> str:
    for path, value in document.items():
        if vocabulary.is_cluster_member(path) and member_name(document, path) == cluster.name:
            return value.origins[0].logical if properties.is_sensitive(value) else cluster.name
        name = members(value).get("cluster_name")
        if name is not None and name.data == cluster.name and not name.sensitive:
            return cluster.name
    return ""


def _remote_addresses(description: Description, document: Document) -> frozenset[Address]:
    found = []
    for address in description.addresses:
        if address.is_certain:
            found.append(Address(address.host, str(address.port)))
    for name in description.names.of(Meaning.BROKERS):
        hosts, _ = servers(",".join(name.hosts))
        found += hosts
    for name in description.names.of(Meaning.PROPERTIES):
        found += properties.real_addresses(document[name.path])
    return frozenset(address for address in found if not is_local(address.host))


def join(descriptions: Iterable[Description]) -> list[Description]:
    """Return one description of each cluster. One that matches several others stays separate.

    Managed clusters match by their ARNs and hosts, and self-managed ones by a broker address.
    Files whose paths name different environments are never joined.
    """
    joined: list[Description] = []
    for description in sorted(descriptions, key=_precision):
        candidates = [other for other in joined if _may_join(description, other)]
        matches = _matches(description, candidates)
        if len(matches) == 1:
            joined[joined.index(matches[0])] = _merge(matches[0], description)
        else:
            joined.append(description)
    return joined


def _precision(description: Description) -> tuple[int, bool, bool]:
    """Return a key that sorts the descriptions that can tell clusters apart first."""
    lacks_environment = not description.environments
    identified = description.identified
    if identified is None:
        return 0, lacks_environment, False
    has_one_kind = identified.first.kind is identified.mentions[-1].kind
    return identified.first.kind.value, has_one_kind, lacks_environment


def _may_join(one: Description, other: Description) -> bool:
    is_other_file = set(one.files).isdisjoint(other.files)
    return is_other_file and len(one.environments | other.environments) <= 1


def _matches(description: Description, candidates: Sequence[Description]) -> list[Description]:
    if description.identified is None:
        own_addresses = description.broker_addresses
        return [
            other for other in candidates if share_address(own_addresses, other.broker_addresses)
        ]
    managed = {other.identified: other for other in candidates if other.identified}
    matches = matches_in_other_files(description.identified, list(managed))
    return [managed[match] for match in matches]


def _merge(one: Description, other: Description) -> Description:
    identified = None
    if one.identified and other.identified:
        identified = one.identified.joined_with(other.identified)
    exported, differences = resources.combine(one.exported, other.exported)
    ignored = []
    for first, second in differences:
        ignored.append(Ignored(first, contradiction(first, second)))
        ignored.append(Ignored(second, contradiction(second, first)))
    return Description(
        tool=one.tool,
        files=one.files + other.files,
        identified=identified,
        names=one.names + other.names + Names(ignored=tuple(ignored)),
        addresses=one.addresses + other.addresses,
        exported=exported,
        broker_addresses=one.broker_addresses | other.broker_addresses,
        cluster_name=one.cluster_name or other.cluster_name,
        is_about_kafka=one.is_about_kafka or other.is_about_kafka,
    )
