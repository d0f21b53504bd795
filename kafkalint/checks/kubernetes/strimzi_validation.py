"""Checks of what the Strimzi operator rejects or ignores."""

from collections.abc import Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.kubernetes.strimzi_components import invalid_components
from kafkalint.checks.kubernetes.strimzi_logging import unnamed_loggers
from kafkalint.checks.kubernetes.strimzi_schema import violations
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, derive, unknown
from kafkalint.knowledge import strimzi_operator, versions
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.objects import Field, root
from kafkalint.model.kubernetes.strimzi import (
    KRAFT,
    NODE_POOLS,
    DescribedKafka,
    NotReadyStatus,
    Pool,
    StrimziClient,
    StrimziKafka,
    StrimziListener,
    StrimziResource,
    annotated_mode,
    volumes,
)
from kafkalint.model.kubernetes.strimzi_node_ids import (
    TYPES_WITH_HOSTS,
    broker_hosts,
    node_ids_without_host,
)
from kafkalint.syntax import scalar
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Scalar

_INVALID_IN_NAME = regex(r"[A-Z_\s]")
_OLDEST_METADATA = (3, 3)
_MINOR_VERSION = regex(r"\d{1,4}\.\d{1,4}")
_METADATA_STEP = regex(r"\d{1,4}\.\d{1,4}-IV(\d{1,4})")
_EXCLUSIVE_QUOTAS = ("minAvailableBytesPerVolume", "minAvailableRatioPerVolume")

_CRD_VIOLATIONS = (
    "field-missing",
    "fields-exclusive",
    "format-invalid",
    "heap-size-invalid",
    "list-empty",
    "quantity-invalid",
    "type-invalid",
    "value-invalid",
    "value-out-of-range",
)
_SPECIFIC_PROBLEMS = {
    ("format-invalid", "spec.kafka.listeners[].name"),
    ("value-out-of-range", "spec.kafka.listeners[].port"),
    ("field-missing", "spec.roles"),
}
"""The violations of a CRD for which a problem with better advice is reported, by code and field."""

_TYPES_WITH_TLS = ("route", "ingress")


@check
def rejected(resource: DeclaredResource) -> Problems:
    """Yield the problems for which Kubernetes or the operator rejects a Strimzi resource."""
    yield from _invalid_fields(resource)
    if not isinstance(resource, StrimziResource):
        return
    name = resource.manifest.name
    if _INVALID_IN_NAME.search(name) and not placeholder(name):
        yield Problem("name-invalid", [resource.anchor], kind=resource.manifest.kind)
    yield from unnamed_loggers(resource)
    if isinstance(resource, StrimziClient):
        yield from unsupported_version(resource, resource.get("spec", "version").text())
        yield from _connect_cluster(resource.get("spec"))
    elif isinstance(resource, StrimziKafka):
        cluster = resource.kafka
        yield from _invalid_listeners(cluster.listeners)
        yield from _missing_broker_hosts(cluster, resource.broker_ids)
        yield from unsupported_version(resource, cluster.kafka.get("version").text())
        yield from _version_format(cluster)
        yield from _metadata_version(cluster)
        yield from _zookeeper(resource)
        yield from _kraft(cluster)
        yield from _node_pools(cluster)
        yield from _roles(cluster)
        owners = {pool.name: pool.field for pool in cluster.pools} or {"spec.kafka": cluster.kafka}
        for owner, field in owners.items():
            yield from _storage(owner, field.get("storage"))
        yield from _limits(cluster)
        yield from _metrics_key(resource)


def _invalid_fields(resource: DeclaredResource) -> Problems:
    """Yield each invalid field once, although the CRD and the operator may both reject it."""
    reported = set()
    if isinstance(resource, StrimziResource):
        for problem in invalid_components(resource):
            reported.add((problem.code, problem.item))
            yield problem
    for violation in violations(resource, *_CRD_VIOLATIONS):
        if not isinstance(violation, Problem):
            yield violation
            continue
        field, _, _ = violation.item.partition("=")
        has_specific_problem = (violation.code, field) in _SPECIFIC_PROBLEMS
        if not has_specific_problem and (violation.code, violation.item) not in reported:
            yield violation


def unsupported_version(resource: StrimziResource, version: Value[str]) -> Problems:
    """Yield a problem if no operator that may run the resource supports the Kafka version."""
    operator = resource.operator
    api = resource.manifest.version
    if not operator.is_covered or operator.may_run(version.or_else("")):
        return
    if operator.pins:
        *_, newest = filter(None, map(strimzi_operator.releases().get, operator.releases))
        yield Problem(
            "version-not-in-operator",
            (*version.origins, *operator.pins),
            version=version,
            release=str(operator),
            supported=newest.kafka,
        )
    else:
        yield Problem("version-not-in-api", version.origins, version=version, api=api)


def _connect_cluster(spec: Field) -> Problems:
    alias = spec.get("connectCluster").text()
    aliases = [field.word for field in spec.find("clusters[].alias")]
    if alias.is_known and aliases and all(aliases) and alias.data not in aliases:
        yield Problem("connect-cluster-unknown", alias.origins, alias=alias)


def _zookeeper(resource: StrimziKafka) -> Problems:
    cluster = resource.kafka
    operator = resource.operator
    zookeeper = cluster.spec.get("zookeeper")
    replicas = cluster.kafka.get("replicas")
    if not zookeeper.is_known or replicas.is_absent or cluster.has_leftover_zookeeper:
        return
    version = cluster.kafka.get("version").text()
    is_kraft_only = operator.pins and operator.needs_node_pools
    if not cluster.pools and versions.at_least(version, "4.0").or_else(False):
        yield Problem("zookeeper-unsupported", version.origins, software="Kafka", version=version)
    elif is_kraft_only and replicas.is_known and _is_disabled(cluster, KRAFT):
        origins = (zookeeper.place, *operator.pins)
        yield Problem("zookeeper-unsupported", origins, software="Strimzi", version=str(operator))
    elif operator.follows_latest and _is_disabled(cluster, KRAFT):
        yield Problem("operator-not-pinned", (zookeeper.place, *operator.pins))


def _is_disabled(cluster: DescribedKafka, annotation: str) -> bool:
    return annotated_mode(cluster.resource, annotation) == "disabled"


def _version_format(cluster: DescribedKafka) -> Problems:
    """Yield a version without a patch number (KafkaVersion.Lookup.supportedVersion)."""
    field = cluster.kafka.get("version")
    is_text = isinstance(field.node, Scalar) and isinstance(scalar.data(field.node), str)
    if is_text and _MINOR_VERSION.fullmatch(field.word):  # The CRD rejects a number.
        yield Problem("version-without-patch", [field.place], version=field.word)


def _metadata_version(cluster: DescribedKafka) -> Problems:
    """Yield a metadata version that KafkaCluster.validateMetadataVersion rejects."""
    metadata = cluster.kafka.get("metadataVersion").text()
    minor = versions.parts(metadata.or_else(""))
    if minor is None:
        return
    if minor < _OLDEST_METADATA:
        yield Problem("metadata-version-too-old", metadata.origins, version=metadata)
        return
    # The operator ignores one that is newer than Kafka (KRaftVersionChangeCreator).
    kafka = versions.parts(cluster.kafka.get("version").word or cluster.operator.oldest_kafka)
    newest = versions.newest_metadata_step(versions.minor(metadata.data))
    step = _METADATA_STEP.fullmatch(metadata.data)
    if not (cluster.is_kraft and kafka and step) or newest is None:
        return
    if minor <= kafka and int(step[1]) > newest:
        suggestion = f"{versions.minor(metadata.data)}-IV{newest}"
        yield Problem(
            "metadata-version-unknown", metadata.origins, version=metadata, newest=suggestion
        )


def _kraft(cluster: DescribedKafka) -> Problems:
    version = cluster.kafka.get("version").text()
    # KRaft is opt-in up to Strimzi 0.47 (KafkaAssemblyOperator.reconcile).
    is_opt_in = version.is_known and cluster.operator.is_at_most("0.47")
    missing = tuple(key for key in (KRAFT, NODE_POOLS) if _is_disabled(cluster, key))
    lacks_zookeeper = cluster.spec.get("zookeeper").is_absent or cluster.has_leftover_zookeeper
    if is_opt_in and missing and lacks_zookeeper:
        origins = [root(cluster.resource).place]
        yield Problem("kraft-not-enabled", origins, version=version, annotations=missing)


def _node_pools(cluster: DescribedKafka) -> Problems:
    # Without spec.kafka.replicas, the pools are evidently in files that are not checked.
    operator = cluster.operator
    replicas = cluster.kafka.get("replicas")
    # Up to Strimzi 0.39, the CRD requires that field beside the pools.
    is_enabled = annotated_mode(cluster.resource, NODE_POOLS) == "enabled"
    needs_pools = operator.needs_node_pools and cluster.is_kraft
    needs_pools |= is_enabled and operator.is_at_least("0.40")
    if needs_pools and replicas.is_known and not cluster.pools:
        yield Problem("node-pools-missing", (replicas.place, *operator.pins), release=str(operator))


def _roles(cluster: DescribedKafka) -> Problems:
    uses_zookeeper = not cluster.is_kraft and _is_disabled(cluster, KRAFT)
    # If a pool is in another file, more pools may be in files that are not checked.
    pool_files = {pool.field.place.path for pool in cluster.pools}
    has_all_pools = pool_files == {cluster.resource.root.path}
    for pool in cluster.pools:
        if pool.roles.is_absent or pool.roles.or_else(None) == ():
            has_all_pools = False
            yield Problem("pool-without-roles", [pool.field.place], pool.name)
        elif uses_zookeeper and "controller" in pool.roles.or_else(()):
            yield Problem("controller-with-zookeeper", pool.roles.origins, pool.name)
    if not has_all_pools:
        return
    required_roles = ("broker",) if uses_zookeeper else ("broker", "controller")
    for role in required_roles:
        counts = [_nodes_with_role(pool, role) for pool in cluster.pools]
        if all(count.or_else(None) == 0 for count in counts):
            yield Problem("role-without-nodes", all_origins(counts), role)


def _nodes_with_role(pool: Pool, role: str) -> Value[int]:
    return derive(lambda roles, count: count if role in roles else 0, pool.roles, pool.replicas)


def _storage(owner: str, storage: Field) -> Problems:
    is_jbod = storage.get("type").word == "jbod"
    missing: dict[str, list[Field]] = {"volumes": [], "id": [], "size": []}
    if is_jbod and not volumes(storage) and not storage.is_open:
        missing["volumes"].append(storage)
    for volume in volumes(storage):
        kind = volume.get("type").text()
        is_claim = kind.or_else("") == "persistent-claim"
        for key, is_required in (("id", is_jbod), ("size", is_claim)):
            if is_required and volume.get(key).is_absent:
                missing[key].append(volume)
    for key, fields in missing.items():
        if origins := [field.place for field in fields]:
            yield Problem("storage-field-missing", origins, f"{owner}.{key}", owner=owner, key=key)


def _limits(cluster: DescribedKafka) -> Problems:
    brokers = cluster.broker_count
    cruise_control = cluster.spec.get("cruiseControl")
    min_isr = cluster.kafka.get("config", "transaction.state.log.min.isr").integer()
    if min_isr.exceeds(brokers):
        origins = all_origins((min_isr, brokers))
        yield Problem("min-isr-exceeds-brokers", origins, min_isr=min_isr, brokers=brokers)
    replicas = cluster.kafka.get("config", "transaction.state.log.replication.factor").integer()
    if replicas.exceeds(brokers) and brokers.data > 0:  # whether or not a client uses transactions
        origins = all_origins((replicas, brokers))
        yield Problem("replicas-exceed-brokers", origins, replicas=replicas, brokers=brokers)
    if cruise_control.is_known and brokers.or_else(2) < 2:
        yield Problem("cruise-control-single-broker", [cruise_control.place])
    quotas = [cluster.kafka.get("quotas", key).text() for key in _EXCLUSIVE_QUOTAS]
    if all(quota.is_known for quota in quotas):
        yield Problem("storage-quotas-conflict", all_origins(quotas))


def _metrics_key(resource: StrimziKafka) -> Problems:
    reference = resource.kafka.metrics_reference
    name = reference.get("name").text()
    key = reference.get("key").text()
    if not (name.is_known and key.is_known):
        return
    config_maps = resource.index.config_maps(resource.manifest, name.data)
    entries = [root(config_map).get("data", key.data) for config_map in config_maps]
    is_in_files = any(config_map.name == name.data for config_map in config_maps)
    if is_in_files and all(entry.is_absent for entry in entries):
        origins = (*key.origins, entries[0].place)
        yield Problem("metrics-key-missing", origins, config_map=name, key=key)


@check
def ignored_settings(resource: DeclaredResource) -> Problems:
    """Yield the keys of `spec.kafka.config` that the operator drops."""
    if not isinstance(resource, StrimziKafka):
        return
    cluster = resource.kafka
    has_pools = not cluster.lacks_node_pools
    listeners = [listener.identifier for listener in cluster.listeners]
    for key, field in cluster.kafka.get("config").entries():
        is_ignored = strimzi_operator.ignores(key, cluster.operator.releases, listeners)
        if is_ignored is None:
            yield unknown(phrase("operator.ignored-by-version", key=key), field.place)
        elif is_ignored and (replacement := strimzi_operator.replacement(key, has_pools=has_pools)):
            yield Problem("setting-has-field", [field.place], key, replacement=replacement)
        elif is_ignored:
            yield Problem("setting-managed", [field.place], key)


def _invalid_listeners(listeners: Sequence[StrimziListener]) -> Problems:
    """Yield the problems for which the operator rejects these listeners."""
    yield from _duplicates("name", [listener.name for listener in listeners])
    yield from _duplicates("port", [listener.port for listener in listeners])
    for listener in listeners:
        name = listener.name.or_else("?")
        port = listener.port
        if listener.name.is_known and not strimzi_operator.LISTENER_NAME.fullmatch(name):
            yield Problem("listener-name-invalid", listener.name.origins, name)
        if port.is_known and strimzi_operator.is_reserved_port(port.data):
            yield Problem("listener-port-reserved", port.origins, name, port=port)
        yield from _missing_tls(listener, name)
        if listener.kind.is_known:
            configuration = listener.field.get("configuration")
            yield from _unsupported_options(configuration, name, listener.kind.data)
            yield from _missing_options(configuration, name, listener.kind.data)


def _duplicates(key: str, values: Sequence[Value[object]]) -> Problems:
    seen: dict[object, Value[object]] = {}
    for value in values:
        if value.is_known and (first := seen.setdefault(value.data, value)) is not value:
            origins = all_origins((value, first))
            yield Problem("listener-duplicate", origins, f"{key}: {value.data}")


def _missing_tls(listener: StrimziListener, name: str) -> Problems:
    options = {}
    if listener.kind.or_else("") in _TYPES_WITH_TLS:
        options[f"type: {listener.kind.data}"] = listener.kind.origins[0]
    if listener.authentication.or_else("") == "tls":
        options["authentication.type: tls"] = listener.authentication.origins[0]
    if (chain := listener.field.get("configuration", "brokerCertChainAndKey")).is_known:
        options["brokerCertChainAndKey"] = chain.place
    if options and listener.tls.is_unknown:
        yield listener.tls
    elif options and listener.tls.is_false:
        origins = (*listener.tls.origins, *options.values())
        yield Problem("listener-needs-tls", origins, name, options=tuple(options))


def _unsupported_options(configuration: Field, name: str, listener_type: str) -> Problems:
    parents = [(configuration, strimzi_operator.listener_options())]
    for address in (configuration.get("bootstrap"), *configuration.get("brokers").items()):
        parents.append((address, strimzi_operator.broker_address_options()))
    for parent, allowed in parents:
        for key, field in parent.entries():
            if key in allowed and listener_type not in allowed[key] and not field.is_absent:
                yield Problem(
                    "listener-option-unsupported",
                    [field.place],
                    f"{name}.{key}",
                    listener=name,
                    kind=listener_type,
                    option=key,
                    kinds=tuple(allowed[key]),
                )


def _missing_options(configuration: Field, name: str, listener_type: str) -> Problems:
    if listener_type not in TYPES_WITH_HOSTS:
        return
    required = {"bootstrap.host": configuration.get("bootstrap", "host")}
    if configuration.get("hostTemplate").is_absent:
        required["hostTemplate"] = configuration.get("brokers")
    if listener_type == "tlsroute":
        required["parentRefs"] = configuration.get("parentRefs")
    if missing := tuple(key for key, field in required.items() if field.is_absent):
        origins = [required[key].place for key in missing]
        yield Problem("listener-option-missing", origins, name, kind=listener_type, options=missing)


def _missing_broker_hosts(cluster: DescribedKafka, broker_ids: frozenset[int] | None) -> Problems:
    """Yield the listeners without a host for some broker (ListenersValidator.validateIngress).

    `broker_ids` come from the base of a pull request, and outrank the IDs of a new cluster.
    """
    brokers = cluster.broker_count
    for hosts in broker_hosts(cluster):
        name = hosts.listener
        count = len(hosts.node_ids)
        if broker_ids is None:
            missing = node_ids_without_host(cluster, hosts)
        else:
            missing = dict.fromkeys(sorted(broker_ids - hosts.node_ids), hosts.place)
        if count < brokers.data and not (broker_ids and missing):
            origins = (hosts.place, *brokers.origins)
            yield Problem("listener-hosts-missing", origins, name, hosts=count, brokers=brokers)
        elif missing:
            yield Problem(
                "listener-hosts-mismatch",
                tuple(dict.fromkeys((hosts.place, *missing.values()))),
                name if broker_ids is None else f"{name}={min(missing)}",
                listener=name,
                node_ids=tuple(map(str, missing)),
                has_pools=bool(cluster.pools),
                is_running=broker_ids is not None,
            )


@check
def not_ready(resource: DeclaredResource) -> Problems:
    """Yield the operator's reason why a resource is not ready."""
    if isinstance(resource, NotReadyStatus):
        reason = resource.condition.get("reason")
        message = resource.condition.get("message")
        detail = ": ".join(filter(None, (reason.word, " ".join(message.word.split()))))
        yield Problem("not-ready", (reason.place,), detail=detail.rstrip(".") or "NotReady")
