"""Roles, counts, versions and platforms of brokers, controllers and ZooKeeper servers."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from kafkalint.core.closed_sets import find_member
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import (
    Value,
    absent,
    all_origins,
    any_of,
    collect,
    known,
    negate,
    unknown,
)
from kafkalint.knowledge import versions
from kafkalint.knowledge.charts import Chart
from kafkalint.knowledge.images import distribution
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.addresses import QUORUM_KEYS
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import NODE_ROLES, NodeRole
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.syntax.placeholders import partition, split_list

_DISCOVERY_KEYS = ("zookeeper.connect", "advertised.listeners")
"""If both settings use localhost, no broker on another host can join."""

_LAST_WITH_ZOOKEEPER = (3, 9)


@fact
def roles(node: Node) -> Value[tuple[NodeRole, ...]]:
    """Return its roles; Kafka's default is "broker"."""
    if node.software == "zookeeper":
        return known(("zookeeper",), node.anchor)
    value = effective(node, "process.roles")
    if value.is_unknown:
        return _implied_roles(node) or value
    if value.data:
        return value.map(_parse_roles)
    return known(("broker",), *_mode_setting(node).origins)


def _parse_roles(words: Iterable[object]) -> tuple[NodeRole, ...]:
    return tuple(find_member(word, NODE_ROLES) or "invalid" for word in role_words(words))


def role_words(words: Iterable[object]) -> list[str]:
    """Return the distinct words of process.roles, valid or not, sorted and in lower case."""
    return sorted({str(word).lower() for word in words})


def _implied_roles(node: Node) -> Value[tuple[NodeRole, ...]] | None:
    """Return the roles that follow from other settings if process.roles is unknown.

    The result is None if none do.

    A node with zookeeper.connect is a broker. Exactly the voters are controllers, or Kafka refuses
    to start (KafkaConfig.validateValues).
    """
    if node.settings.get("zookeeper.connect"):
        return known(("broker",), *_mode_setting(node).origins)
    votes = _is_voter(node)
    if votes.or_else(False):
        return votes.map(lambda _: ("broker", "controller")) if _must_be_broker(node) else None
    if votes.is_known or node.settings.get("broker.id"):
        return known(("broker",), *(votes.origins if votes.is_known else [node.anchor]))
    return None


def _is_voter(node: Node) -> Value[bool]:
    """Return whether the node's ID is among the static voters; unknown if either is."""
    voters, own = node.settings.get(QUORUM_KEYS[0]), effective(node, "node.id")
    written = is_set(node, "node.id") or is_set(node, "broker.id")
    if voters is None or not written or not own.is_known:
        return unknown("process.roles is not known", node.anchor)
    listed = [entry.strip().partition("@")[0] for entry in (voters.or_else("") or "").split(",")]
    if not all(entry.isdecimal() for entry in listed):
        return unknown("the voters have no value in these files", *voters.origins)
    return known(str(own.data) in listed, *all_origins((own, voters)))


def _must_be_broker(node: Node) -> bool:
    """Return whether it must be a broker: it advertises a client listener or is the only node."""
    text = node.settings.get("advertised.listeners", absent()).or_else("") or ""
    names = [part.partition("://")[0].strip().upper() for part in text.split(",")]
    return any(name and "CONTROLLER" not in name for name in names) or _is_alone(node)


def _is_alone(node: Node) -> bool:
    """Return whether the node is the only Kafka node of the cluster."""
    kafka = [other for other in node.cluster.nodes if other.software == "kafka"]
    is_whole = not node.cluster.gaps.unknown_nodes_reason and not is_set(node, "process.roles")
    return kafka == [node] and is_whole


def _mode_setting(node: Node) -> Value[object]:
    """Return zookeeper.connect, or the location of the node without it."""
    return node.settings.get("zookeeper.connect", absent(node.anchor))


@fact
def is_broker(node: Node) -> Value[bool]:
    """Return whether the node stores partitions and serves clients."""
    own = roles(node)
    if own.is_unknown and (not node.is_up.is_absent or _is_alone(node)):
        return known(True, node.anchor)
    return own.map(lambda names: "broker" in names)


@fact
def is_controller(node: Node) -> Value[bool]:
    """Return whether the node is a KRaft controller."""
    own = roles(node)
    if own.is_unknown and not is_set(node, "process.roles") and (votes := _is_voter(node)).is_known:
        return votes
    return own.map(lambda names: "controller" in names)


@fact
def is_combined(node: Node) -> Value[bool]:
    """Return whether the node is broker and controller in one process."""
    return roles(node).map(lambda names: "controller" in names and "broker" in names)


@fact
def is_kraft(node: Node) -> Value[bool]:
    """Return whether the node uses KRaft instead of ZooKeeper; false on a managed platform."""
    if node.software == "zookeeper" or node.cluster.managed is not None:
        return known(False, node.anchor)
    value, connect = effective(node, "process.roles"), _mode_setting(node)
    if value.or_else(()):
        return value.map(bool)
    if not value.is_unknown:  # Kafka 4 has no ZooKeeper mode to fall back to
        is_new = versions.at_least(node.version, "4.0").or_else(False)
        return known(is_new and connect.is_absent, *connect.origins)
    for key in QUORUM_KEYS:
        if is_set(node, key):
            return known(True, *node.settings[key].origins)
    return value if connect.is_absent else known(False, *connect.origins)


@subject("cluster")
def the_cluster(cluster: Cluster) -> Iterable[Cluster]:
    """Return the cluster itself."""
    return (cluster,)


@subject("broker")
@fact
def brokers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the nodes that are brokers, or may be because their roles are unknown."""
    kafka = [node for node in cluster.nodes if node.software == "kafka"]
    return tuple(node for node in kafka if is_broker(node).or_else(True))


@subject("controller")
@fact
def controllers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the nodes that are known to be KRaft controllers, combined ones included."""
    return tuple(node for node in cluster.nodes if is_controller(node).or_else(False))


@subject("zookeeper")
@fact
def zookeepers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the ZooKeeper servers that are described here."""
    return tuple(node for node in cluster.nodes if node.software == "zookeeper")


def may_run_together(one: Node, other: Node) -> bool:
    """Return whether no Compose profiles keep the two nodes from running together."""
    mine, theirs = (
        {*node.container.profiles} if node.container else set() for node in (one, other)
    )
    return not mine or not theirs or bool(mine & theirs)


@fact
def copies(node: Node) -> Value[int]:
    """Return the number of processes that run from this description."""
    return known(1, node.anchor) if node.replicas.is_absent else node.replicas


def process_count(nodes: Sequence[Node]) -> Value[int]:
    """Return the number of processes that run from the descriptions of some nodes."""
    return collect(map(copies, nodes)).map(sum)


@once
def serving_brokers(cluster: Cluster) -> tuple[Node, ...]:
    """Return the brokers whose settings are in effect: those that are not down, if any."""
    return tuple(node for node in brokers(cluster) if node.is_up.or_else(True)) or brokers(cluster)


@fact
def broker_count(cluster: Cluster) -> Value[int]:
    """Return the number of brokers; unknown if more may exist than are described."""
    if cluster.managed is not None:
        configured = cluster.managed.brokers
        if not configured.is_absent:
            return configured
        return unknown("the platform decides how many brokers there are", cluster.anchor)
    members = brokers(cluster)
    if cluster.gaps.unknown_nodes_reason and not (
        cluster.gaps.has_all_brokers or is_fully_described(cluster)
    ):
        return unknown(cluster.gaps.unknown_nodes_reason, *(node.anchor for node in members))
    for node in members:
        is_broker(node).need()
    counted = process_count(members)
    written = [roles(n) if is_set(n, "process.roles") else copies(n) for n in members]
    places = dict.fromkeys((*(node.anchor for node in members), *all_origins(written)))
    return counted.at(tuple(places)) if counted.is_known else counted


@fact
def shown_broker_count(cluster: Cluster) -> Value[int]:
    """Count the brokers, treating several property files of one quorum as the whole cluster.

    Unknown if the static quorum lists nodes that have no file, or a file is a template.
    """
    counted, members = broker_count(cluster), brokers(cluster)
    if counted.is_known or not platform_of(cluster).runs_on_hosts or len(members) < 2:
        return counted
    if any(is_combined(node).or_else(True) for node in members):
        voters = members[0].settings.get(QUORUM_KEYS[0], absent()).or_else("")
        if len(split_list(voters)) > len(controllers(cluster)):
            return counted
    ids = [effective(node, "node.id") for node in members]
    if not all(value.is_known for value in (*ids, *map(is_broker, members))):
        return counted
    return process_count(members).at(tuple(node.anchor for node in members))


@fact
def proven_broker_count(cluster: Cluster) -> Value[int]:
    """Count the brokers. If more may exist, three or more described ones are a lower bound."""
    count = shown_broker_count(cluster)
    if not count.is_known and cluster.managed and cluster.managed.min_brokers >= 3:
        return known(cluster.managed.min_brokers, cluster.anchor)
    if not count.is_known and described_brokers(cluster) >= 3:
        return known(described_brokers(cluster), cluster.anchor)
    return count


@fact
def has_one_broker(cluster: Cluster) -> bool:
    """Return whether the cluster is known to have a single broker."""
    return bool(broker_count(cluster).or_else(0) == 1)


@fact
def described_brokers(cluster: Cluster) -> int:
    """Return the number of brokers that are described here."""
    return described_process_count(brokers(cluster))


def described_process_count(members: Iterable[Node]) -> int:
    """Return the number of processes that the nodes stand for.

    One where the number of copies is unknown.
    """
    return sum(copies(node).or_else(1) for node in members)


def is_fully_described(cluster: Cluster) -> bool:
    """Return whether these files describe the whole cluster.

    Other machines cannot join a combined node whose voters or bootstrap servers are all on
    localhost, nor a broker that has ZooKeeper there and advertises only localhost. If every
    static voter is described here, so is the cluster.
    """
    members = brokers(cluster)
    is_alone = len(members) == 1
    if is_alone and all(_is_local(members[0], key) for key in _DISCOVERY_KEYS):
        return True
    if not members or (is_alone and not is_combined(members[0]).or_else(False)):
        return False
    for key in QUORUM_KEYS if is_alone else QUORUM_KEYS[:1]:
        for node in members if is_alone else cluster.nodes:
            if text := node.settings.get(key, absent()).or_else(""):
                listed = split_list(text)
                if is_alone:
                    hosts = (entry.split("@")[-1].rpartition(":")[0] for entry in listed)
                    return all(map(is_loopback, hosts))
                are_voters = all(partition(entry, "@")[1] for entry in listed)
                return are_voters and len(listed) == len(controllers(cluster))
    return False


def _is_local(node: Node, key: str) -> bool:
    """Return whether all addresses of a setting are on the machine itself."""
    listed = split_list(node.settings.get(key, absent()).or_else(""))
    hosts = [address.split("://")[-1].split("/")[0].rpartition(":")[0] for address in listed]
    return bool(hosts) and all(map(is_loopback, hosts))


@fact
def runs(node: Node) -> bool:
    """Return whether the node is up or operator-managed, so its settings cannot prevent a start."""
    return node.is_up.or_else(False) is True or is_operated(node.cluster)


@fact
def is_zookeeper_mode(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster's brokers use a self-managed ZooKeeper."""
    if cluster.managed is not None:
        return known(False, cluster.anchor)
    members = brokers(cluster)
    if not members:
        return known(bool(zookeepers(cluster)), cluster.anchor)
    return negate(any_of(map(is_kraft, members)))


@fact
def kafka_version(cluster: Cluster) -> Value[str]:
    """Return the version that all nodes run; unknown if one is unknown or they differ."""
    kafka = [node for node in cluster.nodes if node.software == "kafka"]
    if cluster.running is not None:  # controllers and brokers that are down do not report it
        kafka = [node for node in kafka if not node.partial] or kafka
    known_versions = [node.version for node in kafka]
    if not kafka:
        return absent(cluster.anchor)
    for version in known_versions:
        if not version.is_known:
            reason = version.reason or "the Kafka version is not in these files"
            return unknown(reason, *version.origins)
    if len({version.data for version in known_versions}) > 1:
        return unknown("the nodes run different versions", *all_origins(known_versions))
    return known_versions[0].at(all_origins(known_versions))


@fact
def is_running(cluster: Cluster) -> bool:
    """Return whether the cluster was read from the running cluster."""
    return cluster.running is not None


@fact
def is_observed(node: Node) -> bool:
    """Return whether the node is part of a running cluster, so that its availability is known."""
    return node.is_up.is_known


@fact
def is_msk(cluster: Cluster) -> bool:
    """Return whether the cluster is a provisioned MSK cluster, with Standard or Express brokers."""
    return cluster.platform in ("msk", "msk-express") and bool(cluster.nodes)


@fact
def is_operated(cluster: Cluster) -> bool:
    """Return whether a Kubernetes operator or Helm chart manages the cluster."""
    return platform_of(cluster).generates_config


@fact
def possible_versions(node: Node) -> tuple[str, ...]:
    """Return the possible minor versions, oldest first; only one if it is known.

    Otherwise all supported ones with the node's mode: ZooKeeper mode ends with 3.9. None is older
    than the protocol that the brokers speak.
    """
    if node.version.is_known:
        minor = versions.minor(node.version.data)
        return (minor,) if minor else versions.known_from(versions.OLDEST)
    protocol = node.settings.get("inter.broker.protocol.version", absent()).or_else("") or ""
    oldest = versions.minor(protocol) if protocol in versions.released() else ""
    supported = versions.known_from(oldest or versions.OLDEST)
    if is_kraft(node).or_else(True):
        return supported
    return (
        tuple(
            version
            for version in supported
            if (versions.parts(version) or ()) <= _LAST_WITH_ZOOKEEPER
        )
        or supported
    )


def combine_version_results(texts: Sequence[str], node: Node) -> Value[str]:
    """Return the text for the newest possible version; unknown if only some versions have a text.

    `texts` has one entry for each possible version, oldest first.
    """
    if not any(texts) or all(texts):
        return known(texts[-1], *node.version.origins)
    return unknown(
        "the result depends on the Kafka version, which is not known", *node.version.origins
    )


def chart_of(cluster: Cluster) -> Chart | None:
    """Return the chart whose values describe the cluster, if any."""
    return next((item.chart for item in cluster.resources if isinstance(item, HelmRelease)), None)


@fact
def chart_name(cluster: Cluster) -> str:
    """Return the name of the cluster's Helm chart, such as "bitnami-kafka", or "" if none."""
    chart = chart_of(cluster)
    return chart.name if chart else ""


@fact
def is_containerised(node: Node) -> bool:
    """Return whether the node runs in a container."""
    return node.container is not None


def is_sample(cluster: Cluster) -> bool:
    """Return whether the cluster consists of unchanged sample files of a Kafka release."""
    if cluster.platform != "vm" or not cluster.nodes:
        return False
    for node in cluster.nodes:
        texts = {key: value.or_else("") or "" for key, value in node.settings.items()}
        if node.container is not None or not distribution.is_sample(texts):
            return False
    return True
