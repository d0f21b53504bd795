"""Checks for Strimzi resources that are valid, but do not fit the cluster that they are for."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.kubernetes.strimzi_templates import hidden_templates
from kafkalint.core.regex import regex
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi import (
    CLUSTER_LABEL,
    ENTITY_OPERATORS,
    NEARBY_DISTANCE,
    USE_CONNECTORS,
    DescribedKafka,
    KafkaSuperUsers,
    StrimziClient,
    StrimziConnector,
    StrimziKafka,
    StrimziResource,
    UnownedResource,
    distance,
    share_namespace,
)
from kafkalint.syntax.placeholders import may_be_same_name, placeholder
from kafkalint.syntax.tree_node import Scalar

_LISTENER_AUTHENTICATION = {"tls": "tls", "tls-external": "tls", "scram-sha-512": "scram-sha-512"}
_BUNDLED_PACKAGES = ("org.apache.kafka.", "io.strimzi.")
_PROVIDER_REFERENCE = regex(r"\$\{(file|directory|env|secrets|configmaps):(?![-=?+])[^{}]+\}")
_STORAGE_KEYS = tuple(
    f"{name}.storage.replication.factor" for name in ("config", "offset", "status")
)
_DEFAULT_STORAGE_REPLICAS = 3  # DistributedConfig


@check
def without_effect(resource: DeclaredResource) -> Problems:
    """Yield the reasons why a resource, or a part of a `Kafka`, has no effect."""
    if isinstance(resource, KafkaSuperUsers):
        for user in resource.users.items():
            if (name := user.word.removeprefix("User:")) != user.word:
                yield Problem("super-user-prefixed", [user.place], name)
    elif isinstance(resource, UnownedResource):
        yield from _unowned(resource)
    elif isinstance(resource, StrimziConnector):
        yield from _connector(resource)
    elif isinstance(resource, StrimziClient):
        yield from _mirror_targets(resource.get("spec"))
        yield from _client(resource)
    elif isinstance(resource, StrimziKafka):
        yield from hidden_templates(resource.kafka)
    elif isinstance(resource, StrimziResource) and resource.kafka:
        yield from _topic_or_user(resource, resource.kafka)


def _wrong_label(
    resource: KubernetesResource, kind: str, name: str, shares_unit: bool = False
) -> Problem:
    origins = [resource.get("metadata", "labels", CLUSTER_LABEL).place]
    if label := resource.manifest.labels.get(CLUSTER_LABEL):
        return Problem(
            "cluster-label-unknown",
            origins,
            label=label,
            kind=kind,
            expected=name,
            shares_unit=shares_unit,
        )
    return Problem("cluster-label-missing", origins, expected=name)


def _unowned(resource: UnownedResource) -> Problems:
    manifest = resource.manifest
    kafka = resource.kafka
    index = resource.index
    label = manifest.labels.get(CLUSTER_LABEL, "")
    if placeholder(label):
        return
    if kafka is None:
        if resource.get("metadata", "labels", CLUSTER_LABEL).is_absent:
            yield _wrong_label(resource, "Kafka", resource.cluster_name)
    elif label == kafka.name:
        operator = root(kafka).get(
            "spec", "entityOperator", ENTITY_OPERATORS.get(manifest.kind, "")
        )
        if operator.get("watchedNamespace").is_absent:
            origins = [resource.get("metadata", "namespace").place]
            yield Problem(
                "namespace-not-watched",
                origins,
                actual=manifest.namespace,
                expected=kafka.namespace,
            )
    else:
        # Resources in other directories may be for a cluster that is defined elsewhere.
        is_adjacent = index.closest(manifest) is kafka and distance(manifest, kafka) <= 1
        if is_adjacent and label not in index.cluster_names:
            shares_unit = manifest.unit is not None and manifest.unit is kafka.unit
            shares_unit = shares_unit and manifest.namespace == kafka.namespace
            yield _wrong_label(resource, "Kafka", kafka.name, shares_unit)


def _topic_or_user(resource: StrimziResource, cluster: DescribedKafka) -> Problems:
    operator = ENTITY_OPERATORS.get(resource.manifest.kind)
    # A distant resource may be for a cluster of the same name that is defined elsewhere.
    if operator is None or distance(resource.manifest, cluster.resource) > NEARBY_DISTANCE:
        return
    if cluster.spec.get("entityOperator", operator).is_absent:
        yield Problem("entity-operator-missing", [resource.anchor], operator=operator)
    if resource.manifest.kind != "KafkaUser":
        return
    kind = resource.get("spec", "authentication", "type")
    acls = resource.get("spec", "authorization")
    required = _LISTENER_AUTHENTICATION.get(kind.word)
    offered = [listener.authentication for listener in cluster.listeners]
    if required and not any(
        value.is_unknown or value.or_else(None) in (required, "custom") for value in offered
    ):
        yield Problem("authentication-not-offered", [kind.place], kind=required)
    if acls.is_known and cluster.kafka.get("authorization").is_absent:
        yield Problem("authorization-disabled", [acls.place])
    yield from _mismatched_super_user(resource, cluster)


def _mismatched_super_user(user: StrimziResource, cluster: DescribedKafka) -> Problems:
    """Yield an entry of `superUsers` that names a user in the form of another authentication type.

    A TLS user is CN=NAME, and a SCRAM user is NAME (KafkaUserModel.getUserName, 0.32 and 1.2).
    """
    name = user.manifest.name
    kind = _user_authentication(user.manifest)
    if kind is None or not cluster.kafka.get("config", "principal.builder.class").is_absent:
        return
    principal, mistaken = (f"CN={name}", name) if kind == "tls" else (name, f"CN={name}")
    super_users = cluster.kafka.get("authorization", "superUsers").items()
    entries = {entry.word: entry for entry in super_users}
    if mistaken not in entries or principal in entries or "" in entries:
        return
    offered = {listener.authentication.or_else("") for listener in cluster.listeners}
    if kind == "tls" and offered <= {"tls", ""}:
        return  # The rule super-users-unsafe reports it.
    if not _may_mean_other_client(user, offered):
        origins = [entries[mistaken].place]
        yield Problem("super-user-mismatch", origins, mistaken, principal=principal)


def _may_mean_other_client(user: StrimziResource, offered: set[str]) -> bool:
    """Return whether a super user with this user's name may authenticate in another way."""
    kind = _user_authentication(user.manifest)
    for other in user.index.of_kind("KafkaUser"):
        if other.name == user.manifest.name and _user_authentication(other) != kind:
            return True
    # A user with ACLs works as it is, so the entry may be for a client of another listener.
    return offered != {kind} and not user.get("spec", "authorization").is_absent


def _user_authentication(user: KubernetesObject) -> str | None:
    return _LISTENER_AUTHENTICATION.get(root(user).get("spec", "authentication", "type").word)


def _connector(connector: StrimziConnector) -> Problems:
    worker = connector.worker
    index = connector.index
    label = connector.manifest.labels.get(CLUSTER_LABEL, "")
    if placeholder(label) or (label and placeholder(worker.name)):
        return
    if not may_be_same_name(label, worker.name):
        if all(other.name == worker.name for other in index.of_kind("KafkaConnect")):
            yield _wrong_label(connector, "KafkaConnect", worker.name)
        return
    if worker.annotations.get(USE_CONNECTORS, "false") == "false":
        yield Problem("connector-resources-disabled", [root(worker).place], worker=worker.name)
    spec = root(worker).get("spec")
    plugin = connector.get("spec", "class")
    is_stock_image = all(
        spec.get(key).is_absent for key in ("image", "build", "template", "plugins")
    )
    if is_stock_image and "." in plugin.word and not plugin.word.startswith(_BUNDLED_PACKAGES):
        yield Problem("plugin-missing", [plugin.place], worker=worker.name, plugin=plugin.word)
    yield from _config_providers(connector)


def _config_providers(connector: StrimziConnector) -> Problems:
    worker = connector.worker
    providers = root(worker).get("spec", "config", "config.providers").text()
    names = providers.or_else("").replace(" ", "").split(",")
    for scalar in (node for node in connector.manifest.root.all() if isinstance(node, Scalar)):
        for name in _PROVIDER_REFERENCE.findall(scalar.text):
            if providers.is_unknown:
                yield providers
            elif name not in names:
                yield Problem("config-provider-missing", [scalar.origin], name, worker=worker.name)


def _mirror_targets(spec: Field) -> Problems:
    """Yield the targets other than the cluster of the workers, which only write to their own."""
    alias = spec.get("connectCluster")
    if alias.word and alias.word in (field.word for field in spec.find("clusters[].alias")):
        for target in spec.find("mirrors[].targetCluster"):
            if target.word not in ("", alias.word):
                yield Problem(
                    "mirror-target-mismatch", [alias.place], target.word, alias=alias.word
                )


def _client(client: StrimziClient) -> Problems:
    cluster = client.kafka
    names = [kafka.name for kafka in client.index.clusters]
    if cluster is None or names.count(cluster.resource.name) > 1:
        return
    yield from _connection(client, cluster)
    config = client.target.get("config")
    brokers = cluster.broker_count
    keys = tuple(key for key in _STORAGE_KEYS if config.get(key).is_absent)
    is_small = brokers.is_known and brokers.data < _DEFAULT_STORAGE_REPLICAS
    if client.manifest.kind != "KafkaBridge" and keys and is_small:
        origins = (config.place, *brokers.origins)
        yield Problem("storage-topics-exceed-brokers", origins, keys=keys, brokers=brokers)


def _connection(client: StrimziClient, cluster: DescribedKafka) -> Problems:
    servers = client.target.get("bootstrapServers")
    kafka = cluster.resource
    host, _, port = servers.word.partition(",")[0].strip().partition(":")
    origins = [servers.place]
    if host and "." not in host and not share_namespace(client.manifest, kafka):
        yield Problem(
            "bootstrap-unresolvable",
            origins,
            host=host,
            actual=client.manifest.namespace,
            expected=kafka.namespace,
        )
    # The bootstrap Service only has the ports of internal listeners.
    by_port = {
        listener.port.map(str).or_else(""): listener
        for listener in cluster.listeners
        if listener.kind.or_else("internal") == "internal"
    }
    if "" in by_port or not port.isdecimal():
        return
    if (listener := by_port.get(port)) is None:
        yield Problem(
            "bootstrap-port-unknown", origins, address=servers.text(), ports=tuple(by_port)
        )
        return
    for key, value in (("tls", listener.tls), ("authentication", listener.authentication)):
        if value.or_else(None) and client.target.get(key).is_absent:
            yield Problem(
                "client-security-missing", origins, key, listener=listener.name, value=value
            )
