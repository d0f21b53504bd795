"""What the operator refuses, ignores or warns about in a `Kafka` and its node pools."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from kafkalint.kafka import strimzi_operator, versions
from kafkalint.kubernetes.fields import Field, root
from kafkalint.kubernetes.objects import KubernetesObject
from kafkalint.model import OperatorCheck
from kafkalint.sources.strimzi import listener_checks
from kafkalint.sources.strimzi.node_pools import KEPT_BY, Pool, volumes
from kafkalint.sources.strimzi.objections import Objection, check
from kafkalint.sources.strimzi.strimzi_settings import KRAFT, DescribedKafka
from kafkalint.values import Value, absent, all_origins, derive, unknown

_MIN_ISR = "transaction.state.log.min.isr"
_OLDEST_METADATA = (3, 3)
_WITHOUT_ZOOKEEPER = (4, 0)
_EVERYONE = "allow.everyone.if.no.acl.found"
_OFF = "disabled"
_PAUSE = "strimzi.io/pause-reconciliation"
_NOT_IN_KRAFT = ("inter.broker.protocol.version", "log.message.format.version")


def checks(
    cluster: DescribedKafka, pools: Sequence[Pool], config_maps: Iterable[KubernetesObject]
) -> Iterator[OperatorCheck]:
    """One for each part that the operator does not take as it is written, or may not."""
    name = f"Kafka {cluster.resource.name}"
    refused = (
        listener_checks.objections(cluster.listeners),
        _versions(cluster, pools),
        _pools(cluster, pools),
        _storage(pools or [Pool("the brokers", cluster.kafka, absent(), {})]),
        _counts(cluster, pools),
        _references(cluster.kafka, config_maps),
    )
    by_outcome = {
        ("refused", name): refused,
        ("ignored-setting", name): (_ignored_settings(cluster),),
        ("without-effect", f"a super user of {name}"): (_super_users(cluster.kafka),),
        ("without-effect", f"a listener of {name}"): (_listeners_without_rights(cluster),),
        ("warned", name): (
            _paused(cluster.resource),
            _unfinished_upgrade(cluster.kafka),
            _deprecated(cluster),
        ),
    }
    for (outcome, about), groups in by_outcome.items():
        yield from (check(about, outcome, *each) for group in groups for each in group)


def _paused(kafka: KubernetesObject) -> Iterator[Objection]:
    """Reconciliation left paused: the operator applies no change and renews no certificate."""
    if kafka.annotations.get(_PAUSE) == "true":
        text = "the operator is paused: it applies no changes and renews no certificates"
        place = root(kafka).get("metadata", "annotations", _PAUSE).place
        yield text, f"Remove the annotation {_PAUSE} once the repair is done", place


def _versions(cluster: DescribedKafka, pools: Sequence[Pool]) -> Iterator[Objection]:
    """Versions that the operator does not run as the cluster is described."""
    api, kafka, zookeeper = cluster.resource.version, cluster.kafka, cluster.spec.get("zookeeper")
    version, metadata = kafka.get("version").text(), kafka.get("metadataVersion").text()
    oldest = versions.parts(metadata.or_else(""))
    if oldest and oldest < _OLDEST_METADATA:
        text = f"metadata version {metadata.data} is older than 3.3-IV3"
        yield text, "Remove metadataVersion", *metadata.origins
    is_described = zookeeper.is_known and not kafka.get("replicas").is_absent
    if is_described and not pools and versions.at_least(version, "4.0").or_else(False):
        remedy = "Describe brokers and controllers in KafkaNodePools, or write a version before 4.0"
        yield f"Kafka {version.data} does not run with ZooKeeper", remedy, *version.origins
    # Up to 0.47 Strimzi wants to be asked for KRaft: KRaftUtils.validateKafkaCrForZooKeeper,
    # KafkaAssemblyOperator.reconcile.
    runs = strimzi_operator.possible_releases(api, str(version.data))
    is_clear = runs and not any(map(strimzi_operator.is_kraft_by_itself, runs))
    annotations = cluster.resource.annotations
    missing = [x for x in (KRAFT, "strimzi.io/node-pools") if annotations.get(x, _OFF) == _OFF]
    if is_clear and missing and zookeeper.is_absent:
        wanted = " and ".join(f"{key}: enabled" for key in missing)
        text = f"without ZooKeeper, Kafka {version.data} needs {wanted} in its annotations"
        yield text, f"Annotate the Kafka with {wanted}", root(cluster.resource).place


def _pools(cluster: DescribedKafka, pools: Sequence[Pool]) -> Iterator[Objection]:
    """A cluster without brokers or without controllers, where its pools stand beside it."""
    is_migrating = cluster.resource.annotations.get(KRAFT, _OFF) != _OFF
    is_on_zookeeper = cluster.spec.get("zookeeper").is_known and not is_migrating
    for pool in pools:
        if pool.roles.is_absent or pool.roles.or_else(None) == ():
            remedy = "Write roles: [broker], [controller] or both"
            yield f"{pool.name} has no roles", remedy, pool.field.place
        if is_on_zookeeper and "controller" in pool.roles.or_else(()):
            text = f"{pool.name} has controllers, and the cluster runs with ZooKeeper"
            remedy = "Write roles: [broker], or annotate the Kafka with strimzi.io/kraft: migration"
            yield text, remedy, *pool.roles.origins
    path = cluster.resource.root.path
    if not pools or any(pool.field.place.path != path for pool in pools):
        return  # others may be in files that are not here
    for role in ("broker", "controller"):
        total = _total(_members(pool, role) for pool in pools)
        if total.is_known and total.data == 0:
            text = f"no KafkaNodePool has a node with the role {role}"
            yield text, f"Add {role} to the roles of a node pool", *total.origins


def _members(pool: Pool, role: str) -> Value[int]:
    """How many nodes of a pool have a role."""
    return derive(lambda roles, number: number if role in roles else 0, pool.roles, pool.replicas)


def _storage(pools: Sequence[Pool]) -> Iterator[Objection]:
    for pool in pools:
        storage = pool.field.get("storage")
        is_jbod = storage.get("type").word == "jbod"
        if is_jbod and not volumes(storage) and not storage.is_open:
            text = f"{pool.name} has jbod storage without volumes"
            yield text, "List at least one volume", storage.place
        for volume in volumes(storage):
            text, kind = f"a volume of {pool.name} has", volume.get("type").text()
            if is_jbod and volume.get("id").is_absent:
                yield f"{text} no id", "Number the volumes with id, from 0", volume.place
            if kind.is_known and kind.data not in KEPT_BY:
                remedy = "Write persistent-claim, ephemeral or jbod"
                yield f"{text} the unknown type {kind.data}", remedy, kind.origins[0]
            if kind.data == "persistent-claim" and volume.get("size").is_absent:
                yield f"{text} no size", "Write its size, such as 100Gi", volume.place


def count_brokers(pools: Sequence[Pool], spec: Field) -> Value[int]:
    """How many brokers the pools have together."""
    members = [pool for pool in pools if "broker" in pool.roles.or_else(())]
    if not members:
        return unknown("no brokers are described here", spec.place)
    return _total(pool.replicas for pool in members)


def _total(counts: Iterable[Value[int]]) -> Value[int]:
    return derive(lambda *numbers: sum(numbers), *counts)


def _counts(cluster: DescribedKafka, pools: Sequence[Pool]) -> Iterator[Objection]:
    """What needs more brokers than there are; replication factors have a rule of their own."""
    brokers, cruise_control = count_brokers(pools, cluster.spec), cluster.spec.get("cruiseControl")
    least = cluster.kafka.get("config", _MIN_ISR).integer()
    if brokers.is_known and least.is_known and least.data > brokers.data:
        text = f"{_MIN_ISR} is {least.data} with {brokers.data} brokers"
        yield text, f"Set {_MIN_ISR} to {brokers.data} or less", *all_origins((least, brokers))
    if cruise_control.is_known and brokers.or_else(2) < 2:
        text = "Cruise Control needs two brokers or more"
        yield text, "Remove cruiseControl, or run at least two brokers", cruise_control.place


def _references(kafka: Field, config_maps: Iterable[KubernetesObject]) -> Iterator[Objection]:
    """Quotas that exclude each other, and metrics from a ConfigMap without the key for them."""
    names = ("minAvailableBytesPerVolume", "minAvailableRatioPerVolume")
    limits = [kafka.get("quotas", key).text() for key in names]
    if all(limit.is_known for limit in limits):
        yield f"quotas have both {' and '.join(names)}", "Keep one of the two", *all_origins(limits)
    reference = kafka.get("metricsConfig", "valueFrom", "configMapKeyRef")
    name, key = reference.get("name").text(), reference.get("key").text()
    if name.is_known and key.is_known:
        data = [root(each).get("data") for each in config_maps if each.name == name.data]
        if data and all(each.get(key.data).is_absent for each in data):
            text = f"ConfigMap {name.data} has no key {key.data}"
            remedy = f"Name a key that is under data of the ConfigMap {name.data}"
            yield text, remedy, *key.origins, data[0].place


def _ignored_settings(cluster: DescribedKafka) -> Iterator[Objection]:
    """Settings that the operator keeps to itself; its log is the only place that says so."""
    names = [each.identifier for each in cluster.listeners]
    for key, field in cluster.kafka.get("config").entries():
        is_ignored = strimzi_operator.ignores(key, cluster.releases, names)
        if is_ignored is None:
            reason = f"whether {key} is ignored depends on the operator's version"
            yield unknown(reason, field.place), ""
        elif is_ignored:
            instead = strimzi_operator.replacement(key)
            yield key, f"Remove the line{f' and use {instead}' if instead else ''}", field.place


def _super_users(kafka: Field) -> Iterator[Objection]:
    """Names to which the operator adds the `User:` that they have already."""
    for item in kafka.get("authorization", "superUsers").items():
        if item.word.startswith("User:"):
            text = f"the operator makes {item.word} User:{item.word}, and no client has that name"
            yield text, f"Write {item.word.removeprefix('User:')}", item.place


def _listeners_without_rights(cluster: DescribedKafka) -> Iterator[Objection]:
    """Listeners whose clients are User:ANONYMOUS, which no KafkaUser can give any right."""
    kafka, authorization = cluster.kafka, cluster.kafka.get("authorization")
    users = [item.word for item in authorization.get("superUsers").items()]
    everyone = kafka.get("config", _EVERYONE).text()
    is_strict = everyone.is_absent or everyone.or_else("true").lower() == "false"
    if authorization.get("type").word != "simple" or not is_strict or "ANONYMOUS" in users:
        return
    for listener in cluster.listeners:
        if listener.authentication.is_absent and listener.name.is_known:
            text = f'"{listener.name.data}" does not authenticate clients, so the authorizer denies'
            remedy = "Set authentication for the listener, and give each client a KafkaUser with"
            yield f"{text} all their requests", f"{remedy} ACLs", *listener.name.origins


def _unfinished_upgrade(kafka: Field) -> Iterator[Objection]:
    version, metadata = kafka.get("version").text(), kafka.get("metadataVersion").text()
    runs, stores = versions.parts(version.or_else("")), versions.parts(metadata.or_else(""))
    if runs and stores and stores < runs:
        text = f"metadataVersion {metadata.data} is older than version {version.data}"
        remedy = "When all brokers run the new version, raise metadataVersion or remove it"
        yield text, remedy, *all_origins((metadata, version))


def _deprecated(cluster: DescribedKafka) -> Iterator[Objection]:
    for listener in cluster.listeners:
        if listener.kind.data == "ingress":
            text = f"listener {listener.name.or_else('?')} has the deprecated type ingress"
            yield text, "Plan to move its clients to another type", *listener.kind.origins
    version = versions.parts(cluster.kafka.get("version").word)
    if not cluster.spec.get("zookeeper").is_absent or not version or version >= _WITHOUT_ZOOKEEPER:
        return  # from 4.0 on Kafka has neither of them
    for key in _NOT_IN_KRAFT:
        field = cluster.kafka.get("config", key)
        if field.is_known:
            yield f"{key} has no meaning in KRaft", "Remove the line", field.place
