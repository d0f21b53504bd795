"""Clusters built from `Kafka` resources with their node pools, topics and users."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Value, known
from kafkalint.interpreters.containers.deployments import client_only_cluster
from kafkalint.interpreters.containers.related_services import is_auditable_alone
from kafkalint.model import (
    Acl,
    Cluster,
    DeclaredResource,
    Gaps,
    RelatedService,
    Source,
    Topic,
    Unit,
)
from kafkalint.model.cluster import Surroundings
from kafkalint.model.kubernetes import objects as fields
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import (
    CLUSTER_LABEL,
    GROUP,
    NEARBY_DISTANCE,
    DescribedKafka,
    KafkaSuperUsers,
    NotReadyStatus,
    OperatedResource,
    Pool,
    StrimziClient,
    StrimziConnector,
    StrimziIndex,
    StrimziKafka,
    StrimziResource,
    UnownedResource,
    described_kafka,
    distance,
    not_ready_condition,
    target_of,
)
from kafkalint.model.target import Target
from kafkalint.model.topics import TOPIC_ATTRIBUTES
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes.helm_files import helmfile_environment
from kafkalint.readers.kubernetes.node_parts import STORAGE_KINDS
from kafkalint.readers.kubernetes.objects import read_operator_resources
from kafkalint.readers.strimzi import clients as strimzi_clients
from kafkalint.readers.strimzi import operator_releases
from kafkalint.readers.strimzi.caveats import cluster_caveats, member_caveats, watch_caveats
from kafkalint.readers.strimzi.clients import WORKLOAD_KINDS, KafkaClient, misconfigured_clients
from kafkalint.readers.strimzi.node_pools import (
    describe_kafka,
    kafka_nodes,
    read_pool,
    zookeeper_node,
)
from kafkalint.syntax.placeholders import literal, placeholder_reason
from kafkalint.workspace.access import Workspace

_MORE_ACLS = phrase("operator.more-acls")

_CAPITAL = regex(r"(?<=[a-z])(?=[A-Z])")
_PATTERNS = {"prefix": "prefixed"}
_BY_CERTIFICATE = ("tls", "tls-external")


class _Scope(NamedTuple):
    """Resources that can refer to each other; `release` is the Helm release that renders them."""

    release: Unit | None
    resources: list[KubernetesObject]
    installers: list[KubernetesObject]


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the Strimzi clusters in these files, with notices for invalid documents."""
    reading = Reading()
    scopes = list(_read_scopes(files, workspace, reading))
    all_scopes = _combined_index(scopes)
    shared_config_maps = _shared_config_maps(scopes)
    for scope in scopes:
        installers = scope.installers or operator_releases.shared_installers(
            scope.resources, scope.release, all_scopes
        )
        shared = shared_config_maps if _has_kafka(scope) else []
        index = StrimziIndex([*scope.resources, *shared], installers)
        for cluster, resource in _clusters(index):
            if resource.kind == "Kafka":
                cluster = _with_installation(cluster, resource, index, workspace)
            if statuses := tuple(_not_ready(cluster)):
                cluster = replace(cluster, resources=(*cluster.resources, *statuses))
            unit = scope.release or resource.unit
            reading.clusters.append(cluster.in_unit(unit) if unit else cluster)
    return reading


def _with_installation(
    cluster: Cluster, kafka: KubernetesObject, index: StrimziIndex, workspace: Workspace
) -> Cluster:
    installers = operator_releases.nearest_installers(kafka, index)
    if not installers:
        return cluster
    from kafkalint.readers.strimzi.operator_values import operator_values  # It imports Helm.

    values = operator_values(installers, workspace)
    files = frozenset(installer.root.path for installer in installers)
    source = replace(cluster.source, operator_values=values, operator_files=files)
    described = described_kafka(cluster)
    caveats = watch_caveats(described, workspace) if described else ()
    gaps = replace(cluster.gaps, caveats=(*cluster.gaps.caveats, *caveats))
    return replace(cluster, source=source, gaps=gaps)


def _read_scopes(
    files: Sequence[SourceFile], workspace: Workspace, reading: Reading
) -> Iterator[_Scope]:
    kinds = ("Certificate", "ConfigMap", *STORAGE_KINDS, *WORKLOAD_KINDS, *operator_releases.KINDS)
    for key, scope_files in _by_scope(files).items():
        manifests = [file for file in scope_files if not file.path.endswith(".tf")]
        by_directory = read_operator_resources(manifests, workspace, reading, GROUP, kinds)
        resources = [resource for directory in by_directory.values() for resource in directory]
        installers = operator_releases.find_installers(resources, scope_files, workspace)
        yield _Scope(key if isinstance(key, Unit) else None, resources, installers)


def _combined_index(scopes: Iterable[_Scope]) -> StrimziIndex:
    """Return an index of the `Kafka` resources and the installers of all scopes."""
    kafkas = []
    installers = []
    for scope in scopes:
        kafkas += [resource for resource in scope.resources if resource.kind == "Kafka"]
        installers += scope.installers
    return StrimziIndex(kafkas, installers)


def _has_kafka(scope: _Scope) -> bool:
    return any(resource.kind == "Kafka" for resource in scope.resources)


def _shared_config_maps(scopes: Iterable[_Scope]) -> list[KubernetesObject]:
    """Return the ConfigMaps that are deployed apart from any `Kafka`, and so may serve each."""
    others = (scope for scope in scopes if not _has_kafka(scope))
    return [item for scope in others for item in scope.resources if item.kind == "ConfigMap"]


def _by_scope(files: Sequence[SourceFile]) -> dict[Hashable, list[SourceFile]]:
    """Group the files whose resources can refer to each other. Each Helm release is a group."""
    groups: dict[Hashable, list[SourceFile]] = {}
    for file in files:
        scope = None if file.text.built else helmfile_environment(file) or file.unit
        groups.setdefault(scope, []).append(file)
    return groups


def _clusters(index: StrimziIndex) -> Iterator[tuple[Cluster, KubernetesObject]]:
    """Yield each cluster with its main resource."""
    for kafka in index.clusters:
        yield _cluster(kafka, index), kafka
    for client in strimzi_clients.clients(None, index):
        service = strimzi_clients.related_service(client)
        declared, *connectors = _client_resources(client, None, index)
        depends_on_release = client.resource.has("version") or declared.operator.pins
        if is_auditable_alone(service) or connectors or depends_on_release:
            cluster = client_only_cluster([service], "strimzi", (service.anchor.path,))
            yield replace(cluster, resources=(declared, *connectors)), client.resource
    for members in index.external_cluster_members():
        yield _external_cluster(members[0].labels[CLUSTER_LABEL], members, index), members[0]


def _not_ready(cluster: Cluster) -> Iterator[NotReadyStatus]:
    for resource in cluster.resources:
        if isinstance(resource, OperatedResource) and (
            condition := not_ready_condition(resource.manifest)
        ):
            yield NotReadyStatus(resource.name, condition.place, condition)


def _client_resources(
    client: KafkaClient, kafka: DescribedKafka | None, index: StrimziIndex
) -> Iterator[OperatedResource]:
    manifest = client.resource
    operator = operator_releases.operator_of(manifest, index, kafka.resource if kafka else None)
    yield StrimziClient.of(
        manifest, kafka=kafka, index=index, operator=operator, target=client.target
    )
    if manifest.kind == "KafkaConnect":
        for connector in index.of_kind("KafkaConnector"):
            if distance(connector, manifest) <= 1:
                yield StrimziConnector.of(
                    connector, worker=manifest, index=index, operator=operator
                )


def _cluster_resources(
    kafka: DescribedKafka,
    members: Sequence[KubernetesObject],
    clients: Sequence[KafkaClient],
    index: StrimziIndex,
) -> Iterator[DeclaredResource]:
    manifest = kafka.resource
    operator = kafka.operator
    resource = StrimziKafka.of(manifest, kafka=kafka, index=index, operator=operator)
    yield resource
    if (authorization := kafka.kafka.get("authorization")).is_known:
        users = authorization.get("superUsers")
        yield KafkaSuperUsers(f"a super user of {resource.name}", users.place, users)
    for member in members:
        yield StrimziResource.of(member, kafka=kafka, index=index, operator=operator)
    for client in clients:
        yield from _client_resources(client, kafka, index)
    for other in index.unowned():
        if other.unit is manifest.unit and distance(other, manifest) <= NEARBY_DISTANCE:
            yield UnownedResource.of(other, cluster_name=manifest.name, kafka=manifest, index=index)


def _member_resources(
    name: str, members: Sequence[KubernetesObject], index: StrimziIndex
) -> Iterator[DeclaredResource]:
    files = {member.root.path for member in members}
    for member in members:
        operator = operator_releases.operator_of(member, index)
        yield StrimziResource.of(member, kafka=None, index=index, operator=operator)
    for other in index.of_kind("KafkaTopic", "KafkaUser"):
        if (
            other.unit is members[0].unit
            and other.root.path in files
            and not other.labels.get(CLUSTER_LABEL)
        ):
            yield UnownedResource.of(other, cluster_name=name, kafka=None, index=index)


def _external_cluster(
    name: str, members: Sequence[KubernetesObject], index: StrimziIndex
) -> Cluster:
    """Build a cluster from topics and users whose `Kafka` is not in these files."""
    origin = fields.root(members[0]).place
    users = [member for member in members if member.kind == "KafkaUser"]
    return Cluster(
        name=name,
        anchor=origin,
        id=f"{origin.path}#{name}",
        platform="strimzi",
        declared_topics=tuple(
            _declared_topic(member, None, "strimzi-elsewhere")
            for member in members
            if _is_managed(member)
        ),
        gaps=Gaps(
            unknown_nodes_reason=phrase("operator.kafka-missing", name=name),
            unknown_acls_reason=_MORE_ACLS,
            caveats=tuple(chain.from_iterable(map(member_caveats, members))),
        ),
        files=_files(members),
        acls=tuple(_user_acls(users, None)),
        client_users=strimzi_clients.users(name, None, index),
        quotas=dict(_user_quotas(users)),
        resources=tuple(_member_resources(name, members, index)),
    )


def _files(members: Sequence[KubernetesObject]) -> tuple[str, ...]:
    units = dict.fromkeys(member.unit for member in members if member.unit)
    inputs = (path for unit in units for path in unit.files)
    return tuple(dict.fromkeys((*(member.root.path for member in members), *inputs)))


def _is_managed(resource: KubernetesObject) -> bool:
    return (
        resource.kind == "KafkaTopic" and resource.annotations.get("strimzi.io/managed") != "false"
    )


def _topic_manager(kafka: DescribedKafka) -> str:
    if kafka.spec.get("entityOperator", "topicOperator").node is None:
        return ""
    return "strimzi" if kafka.spec.get("cruiseControl").node is None else "strimzi-cruise-control"


def _cluster(resource: KubernetesObject, index: StrimziIndex) -> Cluster:
    pool_resources = index.members(resource, "KafkaNodePool")
    possible_pools = index.possible_members(resource, "KafkaNodePool")
    pools = (*map(read_pool, pool_resources), *map(_possible_pool, possible_pools))
    described = describe_kafka(resource, pools, operator_releases.operator_of(resource, index))
    kafka = described.kafka
    all_topics = index.members(resource, "KafkaTopic")
    topics = list(filter(_is_managed, all_topics))
    users = index.members(resource, "KafkaUser")
    clients = strimzi_clients.clients(resource, index)
    manifests = (
        resource,
        *pool_resources,
        *topics,
        *users,
        *(client.resource for client in clients),
    )
    namespace = fields.root(resource).get("metadata", "namespace").text()
    inline_pools = [Pool(ALL_BROKERS, kafka, known(("broker",), kafka.place), {})]
    services = [*strimzi_clients.related_services(clients)]
    services += misconfigured_clients(resource, index, described.listeners)
    connector_topics: list[Topic] = []
    for client in clients:
        connector_topics += strimzi_clients.created_topics(client, index)
    connector_files = [topic.anchor.path for topic in connector_topics]
    for exporter in described.lag_exporters:
        if (field := described.spec.get(exporter.key)).is_known:
            services.insert(0, RelatedService(exporter.title, field.place, role="exporter"))
    return Cluster(
        name=resource.name,
        anchor=kafka.place,
        id=f"{resource.root.path}#{resource.name}",
        platform="strimzi",
        source=Source(deployed_name=resource.deployed_name),
        nodes=(
            *kafka_nodes(described, pools or inline_pools, list(index.of_kind(*STORAGE_KINDS))),
            *(() if described.is_kraft else (zookeeper_node(described),)),
        ),
        declared_topics=tuple(
            _declared_topic(member, resource, _topic_manager(described)) for member in topics
        ),
        connector_topics=tuple(connector_topics),
        unmanaged_topics=tuple(
            _declared_topic(item, resource).name for item in all_topics if not _is_managed(item)
        ),
        related_services=tuple(services),
        client_users=strimzi_clients.users(resource.name, resource, index),
        surroundings=Surroundings(lambda: strimzi_clients.referrers(resource, index)),
        gaps=_gaps(described, index),
        files=tuple(dict.fromkeys((*_files(manifests), *connector_files))),
        acls=tuple(_user_acls(users, resource)),
        quotas=dict(_user_quotas(users)),
        metadata={} if namespace.is_absent else {"namespace": namespace},
        resources=tuple(
            _cluster_resources(described, (*pool_resources, *topics, *users), clients, index)
        ),
    )


def _possible_pool(resource: KubernetesObject) -> Pool:
    """Return a pool that may belong to another cluster, so that its size proves nothing."""
    pool = read_pool(resource)
    label = root(resource).get("metadata", "labels", CLUSTER_LABEL)
    return pool._replace(field=pool.field._replace(reason=label.reason))


def _gaps(kafka: DescribedKafka, index: StrimziIndex) -> Gaps:
    has_nodes = kafka.pools or kafka.has_inline_brokers
    return Gaps(
        unknown_nodes_reason=NO_REASON if has_nodes else phrase("operator.pools-missing"),
        unknown_acls_reason=_MORE_ACLS,
        caveats=tuple(cluster_caveats(kafka, index)),
    )


def _declared_topic(
    resource: KubernetesObject, kafka: KubernetesObject | None, manager: str = ""
) -> Topic:
    """Build the topic that a `KafkaTopic` declares."""
    field = root(resource)
    spec = field.get("spec")
    topic_name = spec.get("topicName").text()
    name = topic_name.or_else("") or resource.name
    config = spec.get("config")
    is_paused = resource.annotations.get("strimzi.io/pause-reconciliation") == "true"
    return Topic(
        name,
        field.place,
        unnamed=topic_name.reason or placeholder_reason(name),
        partitions=spec.get("partitions").integer(),
        replicas=spec.get("replicas").integer(),
        settings=config.texts(),
        incomplete_reason=phrase("template.adds-settings") if config.is_open else NO_REASON,
        manager=manager,
        declared_as=f"KafkaTopic {resource.name}",
        target=target_of(resource, kafka),
        unapplied=TOPIC_ATTRIBUTES if is_paused else (),
        is_retained=known(resource.is_kept, field.place),
    )


def _user_acls(users: Iterable[KubernetesObject], kafka: KubernetesObject | None) -> Iterator[Acl]:
    """Yield one ACL for each operation that a `KafkaUser` is allowed or denied."""
    for user in users:
        spec = root(user).get("spec")
        kind = spec.get("authentication", "type").word
        name = f"User:{'CN=' if kind in _BY_CERTIFICATE else ''}{user.name}"
        target = target_of(user, kafka)
        for rule in spec.get("authorization", "acls").items():
            for operation in _operations(rule):
                yield _acl(known(name, root(user).place), rule, operation, target)


def _user_quotas(users: Iterable[KubernetesObject]) -> Iterator[tuple[str, Value[float]]]:
    """Yield the producer and consumer quotas of each `KafkaUser` in bytes per second."""
    for user in users:
        for key in ("producerByteRate", "consumerByteRate"):
            limit = root(user).get("spec", "quotas", key).integer()
            if not limit.is_absent:
                yield f"{key} of user {user.name}", limit.map(float)


def _operations(rule: Field) -> list[Value[str]]:
    """Return an ACL rule's `operations` or v1beta2 `operation`, by default All."""
    operations = rule.get("operations")
    if operations.items():
        return [literal(item.text()) for item in operations.items()]
    operation = rule.get("operation").text()
    return [known("All", rule.place) if operation.is_absent else operation]


def _acl(principal: Value[str], rule: Field, operation: Value[str], target: Target) -> Acl:
    resource = rule.get("resource")
    kind = resource.get("type").text().map(_snake_case)
    name = resource.get("name").text()
    if kind.or_else("") == "cluster":
        name = known("kafka-cluster", resource.place)
    permission = _or_default(rule.get("type"), "allow").map(str.lower)
    pattern = _or_default(resource.get("patternType"), "literal")
    action = f"{operation.map(_snake_case).or_else('?')} {kind.or_else('?')} {name.or_else('?')}"
    return Acl(
        f"{permission.or_else('?')} {principal.data} {action}",
        rule.place,
        principal=principal,
        permission=permission,
        operation=operation.map(_snake_case),
        resource_type=kind,
        resource_name=name,
        pattern=pattern.map(lambda text: _PATTERNS.get(text, text)),
        host=_or_default(rule.get("host"), "*"),
        target=target,
    )


def _or_default(field: Field, default: str) -> Value[str]:
    value = field.text()
    return known(default, field.place) if value.is_absent else value


def _snake_case(text: str) -> str:
    return _CAPITAL.sub("_", text).lower()
