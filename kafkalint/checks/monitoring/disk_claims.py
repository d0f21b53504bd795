"""Whether the disk alerts of a Strimzi cluster select the claims of its brokers.

A claim is called data[-VOLUME]-CLUSTER-POOL-NODE (PersistentVolumeClaimUtils and KafkaPool,
Strimzi 1.4). Without node pools, POOL is "kafka".
"""

from collections.abc import Iterable, Iterator

from kafkalint.checks import Problem, Problems
from kafkalint.core.bounded_patterns import PatternError, compile_for_text
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.model import Alert, Cluster
from kafkalint.model.facts import once
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.strimzi import DescribedKafka, described_kafka, volumes
from kafkalint.syntax.placeholders import RELEASE_NAME, placeholder

_LABEL = "persistentvolumeclaim"
_METRIC_PREFIX = "kubelet_volume_stats_"
_DEFAULT_POOL = "kafka"
_MAX_STEPS = 5_000_000
_NUMBER = regex(r"\d{1,10}")
_SAMPLE_IDS = ("0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "100", "1000")


def unselected_claims(alert: Alert) -> Problems:
    """Yield each pool of brokers that an alert on the cluster's claims misses, as do all others."""
    kafka = described_kafka(alert.cluster)
    if kafka is None or alert.unknown_cluster_reason:
        return
    rules = _selecting_terms(alert.cluster)
    terms = rules.get(alert.anchor)
    if not terms or alert is not terms[0] or not all(rules.values()):
        return
    selector = alert.dimensions[_LABEL]
    name = kafka.resource.name
    if not selector.is_known or not _is_for_cluster(selector.data, kafka):
        return

    selectors = {term.dimensions[_LABEL].or_else(".*") for rule in rules.values() for term in rule}
    for claims in _claims_by_pool(kafka):
        if all(_matches(text, claims) is False for text in selectors):
            yield Problem(
                "claims-not-selected",
                selector.origins,
                claims=f"{claims[0]}-N",
                pattern=f"data(-[0-9]+)?-{name}-.+",
            )


@once
def _selecting_terms(cluster: Cluster) -> dict[Origin, list[Alert]]:
    """Return the terms that select claims, for each rule on the metrics of volumes."""
    rules: dict[Origin, list[Alert]] = {}
    for alert in cluster.monitoring.alerts:
        if alert.metric.is_unknown or alert.metric.or_else("").startswith(_METRIC_PREFIX):
            terms = rules.setdefault(alert.anchor, [])
            if _LABEL in alert.dimensions:
                terms.append(alert)
    return rules


def _is_for_cluster(selector: str, kafka: DescribedKafka) -> bool:
    """Return whether it would match with another pool or storage type, unlike another program's."""
    pools = (_DEFAULT_POOL, *_broker_storage(kafka))
    name = kafka.resource.name
    claims = [f"{prefix}-{name}-{pool}" for prefix in ("data", "data-0") for pool in pools]
    return _matches(selector, claims) is True


def _broker_storage(kafka: DescribedKafka) -> dict[str, Field]:
    """Return the `storage` of each pool that has brokers, by its name."""
    if kafka.has_inline_brokers:
        return {_DEFAULT_POOL: kafka.kafka.get("storage")}
    storage = {}
    for pool in kafka.pools:
        if "broker" in pool.roles.or_else(()) and pool.replicas.or_else(0) > 0:
            storage[pool.field.owner.name] = pool.field.get("storage")
    return storage


def _claims_by_pool(kafka: DescribedKafka) -> Iterator[list[str]]:
    """Yield the known names of each pool's claims, without the node ID."""
    for pool, storage in _broker_storage(kafka).items():
        claims = [f"{prefix}-{kafka.resource.name}-{pool}" for prefix in _prefixes(storage)]
        if claims and not any(placeholder(claim) or RELEASE_NAME in claim for claim in claims):
            yield claims


def _prefixes(storage: Field) -> Iterator[str]:
    for volume in volumes(storage):
        if volume.get("type").word == "persistent-claim":
            yield "data" if volume is storage else f"data-{volume.get('id').word or '${id}'}"


def _matches(selector: str, claims: Iterable[str]) -> bool | None:
    """Return whether a selector matches one of these claims with some node ID; None if unknown."""
    # The IDs in use depend on the cluster's history, so those in the selector are possible too.
    node_ids = {*_SAMPLE_IDS, *_NUMBER.findall(selector)}
    names = [f"{claim}-{node_id}" for claim in claims for node_id in node_ids]
    try:
        return any(compile_for_text(selector, name, _MAX_STEPS).fullmatch(name) for name in names)
    except PatternError:
        return None
