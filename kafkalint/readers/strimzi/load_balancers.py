"""Whether the Services of a Strimzi listener can be reached from outside private networks.

A listener of type `loadbalancer` has one Service to bootstrap and one for each broker. Each gets
its annotations from the listener, and over those from a template.

Sources: KafkaCluster.generatePerPodServices, ListenersUtils.brokerAnnotations and
ServiceUtils.createService, Strimzi 1.2.
"""

from collections.abc import Sequence
from ipaddress import IPv4Network
from operator import eq, ge

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, collect, derive, known, negate, unknown
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.strimzi import DescribedKafka, Pool, StrimziListener
from kafkalint.readers.kubernetes.node_parts import replicas_or_unknown
from kafkalint.syntax.placeholders import literal

_INTERNAL = ("internal", "cluster-ip")
_PRIVATE = {
    "service.beta.kubernetes.io/aws-load-balancer-internal": "true",
    "service.beta.kubernetes.io/aws-load-balancer-scheme": "internal",
    "service.beta.kubernetes.io/azure-load-balancer-internal": "true",
    "networking.gke.io/load-balancer-type": "internal",
}
"""Annotations with which a cloud gives a load balancer no public address."""
_PRIVATE_RANGES = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")


def is_external(
    listener: StrimziListener, cluster: DescribedKafka, pools: Sequence[Pool]
) -> Value[bool]:
    """Return whether any Service of a listener is reachable from more than private networks."""
    if listener.kind.or_else("") == "loadbalancer":
        is_private = _is_private(listener.field.get("configuration"), cluster, pools)
        if not is_private.is_false:
            return negate(is_private).at(listener.kind.origins)
    return listener.kind.map(lambda kind: kind not in _INTERNAL)


def _is_private(
    configuration: Field, cluster: DescribedKafka, pools: Sequence[Pool]
) -> Value[bool]:
    ranges = configuration.get("loadBalancerSourceRanges")
    if ranges.reason:
        return unknown(ranges.reason, ranges.place)
    if ranges.items():
        return all_of(literal(item.text()).map(_is_private_range) for item in ranges.items())

    has_private_brokers = _has_private_brokers(configuration, cluster, pools)
    if configuration.get("createBootstrapService").boolean().is_false:
        return has_private_brokers
    has_private_bootstrap = _has_private_annotation(
        cluster.kafka.get("template", "externalBootstrapService", "metadata", "annotations"),
        configuration.get("bootstrap", "annotations"),
    )
    return all_of([has_private_bootstrap, has_private_brokers])


def _has_private_brokers(
    configuration: Field, cluster: DescribedKafka, pools: Sequence[Pool]
) -> Value[bool]:
    uncovered = []
    for pool in pools:
        if "broker" not in pool.roles.or_else(("broker",)):
            continue
        template = cluster.template(pool, "perPodService").get("metadata", "annotations")
        is_private = _has_private_annotation(template)
        if is_private.is_unknown:
            return is_private
        if is_private.is_false:
            uncovered.append(pool)
    if not uncovered:
        return known(True)

    listed = configuration.get("brokers")
    if listed.is_open:
        return unknown(listed.reason or phrase("template.sets-value"), listed.place)
    annotated = [broker for broker in listed.items() if not broker.get("annotations").is_absent]
    are_listed_private = all_of(
        _has_private_annotation(broker.get("annotations")) for broker in annotated
    )
    are_others_private = _has_private_annotation(configuration.get("perBrokerAnnotationsTemplate"))
    are_all_listed = _are_all_listed(annotated, uncovered, pools)
    return all_of([are_listed_private, any_of([are_others_private, are_all_listed])])


def _are_all_listed(
    brokers: Sequence[Field], pools: Sequence[Pool], all_pools: Sequence[Pool]
) -> Value[bool]:
    """Return whether entries of `configuration.brokers` cover all nodes of some pools.

    Which pool has which node IDs depends on its history, so only their number is compared.
    """
    if not brokers:
        return known(False)
    node_ids = collect(broker.get("broker").integer() for broker in brokers).map(set)
    has_enough = derive(ge, node_ids.map(len), _node_count(pools))
    if not has_enough.is_true:
        return has_enough
    # A new cluster numbers its nodes from 0. Only the running one shows whether it has other IDs.
    total = _node_count(all_pools).or_else(0)
    if sum(node_id < total for node_id in node_ids.data) < _node_count(pools).data:
        return unknown(Caveat("broker", brokers[-1].place).reason, brokers[-1].place)
    return has_enough


def _node_count(pools: Sequence[Pool]) -> Value[int]:
    return collect(replicas_or_unknown(pool.replicas) for pool in pools).map(sum)


def _has_private_annotation(*layers: Field) -> Value[bool]:
    """Return whether a Service is private, given its annotations in order of precedence."""
    matches = []
    for key, word in _PRIVATE.items():
        values = (annotations.get(key).text() for annotations in layers)
        annotation = next((value for value in values if not value.is_absent), None)
        if annotation is not None:
            matches.append(derive(eq, annotation.map(str.lower), known(word)))
    return any_of(matches)


def _is_private_range(text: str) -> bool:
    try:
        network = IPv4Network(text, strict=False)
    except ValueError:
        return False
    return any(network.subnet_of(IPv4Network(private)) for private in _PRIVATE_RANGES)
