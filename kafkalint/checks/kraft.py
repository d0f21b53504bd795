"""Checks that a KRaft quorum is either static or dynamic (KIP-853), and that it can form."""

from kafkalint.checks import Problem, Problems, check, swarm
from kafkalint.checks.kubernetes import pods
from kafkalint.core.values import absent, all_origins
from kafkalint.model import Node
from kafkalint.model.addresses import QUORUM_KEYS


@check
def quorum_source(node: Node) -> Problems:
    """Yield a problem if bootstrap servers are set together with voters."""
    voters, servers = (node.settings.get(key, absent()) for key in QUORUM_KEYS)
    if not (servers.get() or "").strip():
        return
    if (voters.get() or "").strip():
        yield Problem("both-set", all_origins((voters, servers)))


@check
def startup_deadlock(node: Node) -> Problems:
    """Yield the reasons why the orchestrator keeps the voters apart until they have a leader."""
    if node.cluster.platform == "swarm":
        yield from swarm.hidden_voters(node)
    else:
        yield from pods.waiting_for_readiness(node)
