"""What a met requirement rests on: files beside a running cluster, or the names of outputs.

Qualifiers are keys of `qualifiers` in requirements.yaml.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.requirements import Assessment, Status
from kafkalint.engine.violations import hidden_while_running
from kafkalint.model import Cluster, Node
from kafkalint.model.facts.authentication import HANDLER
from kafkalint.model.facts.authorization import (
    ALLOW_EVERYONE_KEY,
    has_authorizer,
    serves_anonymous_clients,
)
from kafkalint.model.facts.failure_formulas import DURABLE_COPIES
from kafkalint.model.facts.managed import authenticates_only_by_iam
from kafkalint.model.facts.nodes import (
    brokers,
    controllers,
    dedicated_controllers,
    is_zookeeper_mode,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import are_spread, zone
from kafkalint.model.facts.settings import effective

FROM_FILES = "from-files"

_DEPEND_ON_CONTROLLERS: tuple[RequirementId, ...] = ("zones", "replication", "tls", "acls")
_DEPEND_ON_BROKER_SETTINGS: tuple[RequirementId, ...] = (
    "replication",
    "min-isr",
    "tls",
    "authentication",
    "acls",
)
_HIDDEN_INPUTS: Mapping[RequirementId, tuple[str, ...]] = {
    "replication": ("replication.factor",),
    "min-isr": ("min.insync.replicas",),
    "tls": ("listeners",),
    "authentication": ("listeners", "ssl.client.auth", HANDLER),
    "acls": ("listeners", ALLOW_EVERYONE_KEY),
}
"""The ends of the keys that a requirement depends on, and that a running node may not show."""


def qualifiers(requirement_id: RequirementId, cluster: Cluster) -> tuple[str, ...]:
    """Return whether a met status rests on the files, and whether it covers only the brokers."""
    if cluster.running is None:
        return ()
    result = []
    if _rests_on_files(requirement_id, cluster):
        result.append(FROM_FILES)
    if requirement_id == "storage" and _files_lack_controllers(cluster):
        result.append("brokers-only")
    elif _has_unproven_controllers(requirement_id, cluster):
        are_in_files = any(node.is_from_files for node in dedicated_controllers(cluster))
        were_read = cluster.running.has_asked_controllers or are_in_files
        result.append("brokers-only" if were_read else "controllers-not-asked")
    return tuple(result)


def with_output_names(
    requirement_id: RequirementId, assessment: Assessment, cluster: Cluster
) -> Assessment:
    """Cite the outputs that count because of their name, and let a switch decide an unknown."""
    outputs = cluster.source.outputs
    if outputs is None or assessment.is_declared:
        return assessment
    if assessment.status is Status.MET and requirement_id in outputs.cited:
        values = {**assessment.values, "names": as_code(outputs.cited[requirement_id])}
        return replace(assessment, values=values, qualifiers=("from-outputs",))
    is_undecided = assessment.status is Status.UNKNOWN and assessment.caveat is None
    if is_undecided and requirement_id in outputs.stated:
        return Assessment(Status.MET, "stated", {"names": as_code(outputs.stated[requirement_id])})
    return assessment


def as_code(names: Iterable[str]) -> str:
    """Return the names of outputs for a text, each in backticks."""
    return ", ".join(f"`{name}`" for name in names)


def _rests_on_files(requirement_id: RequirementId, cluster: Cluster) -> bool:
    if cluster.described is None:
        return False
    if requirement_id in hidden_while_running(cluster):
        return True
    if requirement_id == "zones" and _has_zones_from_files(cluster, cluster.described):
        return True
    return any(_has_input_from_files(requirement_id, node) for node in cluster.nodes)


def _has_zones_from_files(cluster: Cluster, described: Cluster) -> bool:
    if cluster.managed is None or described.managed is None:
        return False
    return cluster.managed.zones is described.managed.zones


def _has_input_from_files(requirement_id: RequirementId, node: Node) -> bool:
    if not node.is_from_files:
        return _has_hidden_input(requirement_id, node)
    if node.software == "zookeeper":
        return requirement_id == "quorum"
    if requirement_id == "zones":
        is_in_file = any(origin.path for origin in zone(node).origins)  # not in the metadata
        return is_in_file and zone(node).is_known
    if node in brokers(node.cluster):
        return requirement_id in _DEPEND_ON_BROKER_SETTINGS
    return requirement_id in _DEPEND_ON_CONTROLLERS


def _has_hidden_input(requirement_id: RequirementId, node: Node) -> bool:
    keys = node.keys_from_files
    if requirement_id == "acls" and authenticates_only_by_iam(node.cluster).is_true:
        return "listeners" in keys
    has_super_users = requirement_id == "acls" and "super.users" in keys
    if has_super_users and not serves_anonymous_clients(node).is_false:
        return True
    return any(key.endswith(_HIDDEN_INPUTS.get(requirement_id, ())) for key in keys)


def _files_lack_controllers(cluster: Cluster) -> bool:
    if cluster.managed or cluster.described is None or not dedicated_controllers(cluster):
        return False
    return not dedicated_controllers(cluster.described)


def _has_unproven_controllers(requirement_id: RequirementId, cluster: Cluster) -> bool:
    if cluster.managed or requirement_id not in _DEPEND_ON_CONTROLLERS:
        return False
    if _has_unlisted_voters(cluster):
        return True
    for controller in dedicated_controllers(cluster):
        if not _is_accounted_for(requirement_id, controller):
            return True
    return False


def _is_accounted_for(requirement_id: RequirementId, controller: Node) -> bool:
    if requirement_id == "acls":
        return has_authorizer(controller).is_known
    if requirement_id == "zones":
        return zone(controller).is_known or _files_spread_voters(controller.cluster)
    if requirement_id == "replication":
        return effective(controller, "default.replication.factor").or_else(0) >= DURABLE_COPIES
    return controller.is_from_files or not controller.incomplete_reason


def _files_spread_voters(cluster: Cluster) -> bool:
    return cluster.described is not None and are_spread(dedicated_controllers(cluster.described))


def _has_unlisted_voters(cluster: Cluster) -> bool:
    """Return whether there are voters that no node stands for, because the quorum was not read."""
    # Only brokers in KRaft mode offer DescribeQuorum.
    has_failed = cluster.running is not None and bool(cluster.running.quorum_error)
    if is_zookeeper_mode(cluster).or_else(not has_failed):
        return False
    voters = quorum(cluster)
    if voters is not None and voters.size.is_known:
        return voters.size.data > len(controllers(cluster))
    return not controllers(cluster)
