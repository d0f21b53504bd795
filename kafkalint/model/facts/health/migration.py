"""The controllers of a running cluster whose brokers migrate from ZooKeeper.

Once the metadata is copied, the KRaft controllers elect the leaders. Brokers in ZooKeeper mode
forward requests to them, but do not offer DescribeQuorum, so the state of the voters is unknown.
"""

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.model import Cluster, Node, addresses
from kafkalint.model.facts import once
from kafkalint.model.facts.failure_formulas import quorum_continues
from kafkalint.model.facts.migration import is_migrating
from kafkalint.model.facts.nodes import broker_id, brokers, controllers
from kafkalint.model.facts.settings import setting_text


@once
def migrating_brokers(cluster: Cluster) -> list[Node]:
    """Return the brokers that migrate; none if the cluster has reported its quorum."""
    if cluster.running is None or cluster.running.has_quorum:
        return []
    return [node for node in brokers(cluster) if is_migrating(node).is_true]


def migration_voters(cluster: Cluster) -> set[int]:
    """Return the IDs of the controllers that the migrating brokers list."""
    ids: set[int] = set()
    for node in migrating_brokers(cluster):
        listed = addresses.voters(setting_text(node, addresses.VOTERS_KEY))
        ids.update(int(voter.id) for voter in listed if voter.id.isdecimal())
    return ids


def answering_voters(cluster: Cluster) -> set[int]:
    """Return the controllers of a migration that answered a probe, or reported their settings."""
    endpoints = cluster.running.endpoints if cluster.running else ()
    ids = {endpoint.broker for endpoint in endpoints if endpoint.is_quorum and not endpoint.error}
    ids.update(broker_id(node) for node in controllers(cluster) if not node.incomplete_reason)
    return ids & migration_voters(cluster)


def former_leader_doubt(cluster: Cluster) -> Reason:
    """Return why the controller that answered the brokers may have no majority, or NO_REASON.

    A former leader still answers reads from its memory (QuorumController.ControllerReadEvent), and
    the brokers keep forwarding to it until it rejects a write (NodeToControllerRequestThread).
    """
    listed = migration_voters(cluster)
    if not migrating_brokers(cluster) or len(listed) == 1:
        return NO_REASON
    silent = listed - answering_voters(cluster)
    if listed and quorum_continues(len(listed), lost=len(silent)):
        return NO_REASON
    return phrase("quorum.former-leader")
