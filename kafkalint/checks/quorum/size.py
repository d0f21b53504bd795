"""Checks of the number of voters, and of the losses that the quorum survives."""

from collections import Counter
from collections.abc import Iterable

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.health import is_only_broker, observers
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Member, Quorum
from kafkalint.model.facts import failure_formulas as failure
from kafkalint.model.facts import subject
from kafkalint.model.facts.availability.failure_outcomes import (
    survives_zone_loss,
    votes_by_host,
    votes_by_zone,
)
from kafkalint.model.facts.health.running_cluster import has_dynamic_quorum
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import zone_count

_MIN_VOTERS = 3
"""The smallest quorum that keeps a majority when one voter is down."""

# DNS names of StatefulSet pods and Compose services. Any other voter may run outside these files.
_POD_HOST = regex(r"[\w-]+-\d+\.[\w-]+(?:\.[\w-]+(?:\.svc(?:\.cluster\.local)?)?)?\.?")
_SERVICE_HOST = regex(r"[a-z][\w-]*")


@check
def minimum_size(quorum: Quorum) -> Problems:
    """Yield a problem if the quorum has fewer than three voters.

    Raises:
        Undecided: The number of voters is unknown.
    """
    if quorum.size.need() >= _MIN_VOTERS:
        return
    code = "zookeeper" if quorum.kind == "zookeeper" else "controllers"
    if quorum.size.data + len(addable_voters(quorum.cluster)) >= _MIN_VOTERS:
        code = "observers"
    yield Problem(code, quorum.size.origins, count=quorum.size)


def addable_voters(cluster: Cluster) -> list[Member]:
    """Return the controllers that run as observers of a dynamic quorum."""
    if not has_dynamic_quorum(cluster):
        return []
    return [member for member in observers(cluster) if is_only_broker(member).is_false]


@check
def failure_domains(quorum: Quorum) -> Problems:
    """Yield the single failures that leave no majority of the voters."""
    yield from _undeployed_voters(quorum)

    by_host = votes_by_host(quorum)
    if by_host.is_known:
        machine_problems = list(_critical_domain("machine", by_host))
        if machine_problems:
            yield from machine_problems
            return  # The zone of this machine would be a consequence.
    else:
        yield by_host

    survives = survives_zone_loss(quorum)
    if not survives.is_false:
        return
    if zone_count(quorum.cluster).or_else(0) == 1:
        return  # Another rule reports a cluster in one zone.
    by_zone = votes_by_zone(quorum)
    if by_zone.is_known:
        yield from _critical_domain("zone", by_zone)
    else:
        yield Problem("too-few-zones", survives.origins, survives=survives)


def _critical_domain(code: str, votes_by_domain: Value[dict[str, int]]) -> Problems:
    """Yield a problem if the quorum depends on the machine or zone that has the most voters."""
    votes = Counter(votes_by_domain.data)
    largest = max(votes, key=lambda domain: votes[domain], default="")
    if not failure.quorum_continues(votes.total(), lost=votes[largest]):
        yield Problem(code, votes_by_domain.origins, domain=largest, count=votes[largest])


def _undeployed_voters(quorum: Quorum) -> Problems:
    """Yield a problem if so many voters do not exist that only a bare majority is left."""
    nodes = quorum.cluster.nodes
    containers = [node.container for node in nodes if node.container]
    if any(node.pod for node in nodes):
        internal_host = _POD_HOST
    elif containers and all(container.resolves is not None for container in containers):
        internal_host = _SERVICE_HOST
    else:
        return

    deployed_hosts: set[str] = set()
    for container in containers:
        deployed_hosts.update(map(str.lower, container.names))
        deployed_hosts.update(map(str.lower, container.resolves or ()))

    missing_hosts = []
    origins = []
    for voter in quorum.voters:
        if voter.host.lower() in deployed_hosts:
            continue
        if not internal_host.fullmatch(voter.host):
            return
        missing_hosts.append(voter.host)
        origins.append(voter.origin)

    deployed = len(quorum.voters) - len(missing_hosts)
    if missing_hosts and deployed == quorum.size.map(failure.majority).or_else(None):
        yield Problem("voters-not-deployed", origins, hosts=missing_hosts)


@subject("quorum")
def the_quorum(cluster: Cluster) -> Iterable[Quorum]:
    """Return the controller quorum or the ZooKeeper ensemble; none if neither is known."""
    cluster_quorum = quorum(cluster)
    if cluster_quorum is None:
        return ()
    return (cluster_quorum,)
