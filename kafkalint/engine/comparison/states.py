"""The state of the clusters and resources of one revision, from which effects follow.

A resource is *refused* if a finding proves that the platform rejects it, so no rule is named here:

- A high or critical finding of impact `broken` about a Kubernetes resource rejects that resource.
- A critical one about a managed cluster as a whole counts as its rejection.
- If the problem code is `name-invalid`, the subject has never existed.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from kafkalint.core.regex import regex
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Acl, Cluster, DeclaredResource, Entity, Node, Topic
from kafkalint.model.facts.nodes import brokers, is_scaled_to_zero
from kafkalint.model.kinds import State
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi import UnownedResource

INVALID_NAME = "name-invalid"
_TOKEN = regex(r"[A-Z]{2}")
"""A word in capitals, as in `ENV-orders`, which a script may replace before it applies a file."""
_KINDS_WITH_NODES = ("Kafka", "KafkaNodePool", "StatefulSet", "Deployment", "DaemonSet", "Pod")


@dataclass(frozen=True)
class Deployment:
    """What one revision runs of a cluster.

    Attributes:
        state: The state of its brokers.
        exists: False if it is not deployed or has an invalid name. A cluster that is refused for
            another reason may still run in its earlier form.
        missing_parts: The nodes, topics, ACLs and resources that do not exist in that sense.
        undeployed_files: The manifests that are not deployed.
    """

    state: State
    exists: bool
    missing_parts: frozenset[Entity]
    undeployed_files: frozenset[str]

    def is_about_undeployed(self, finding: Finding) -> bool:
        """Return whether the offending value of a finding is not deployed."""
        return self.state == "not-deployed" or finding.origin.path in self.undeployed_files


def deployment_of(cluster: Cluster, report: Report) -> Deployment:
    """Return the state of a cluster of a report and of its parts."""
    findings = list(_breakages(cluster, report))
    invalid_names = (finding for finding in findings if finding.code == INVALID_NAME)
    misnamed = {part for part in _subjects(invalid_names) if not _may_be_substituted(part)}
    undeployed_files = _undeployed_files(cluster)
    missing_parts = set(_with_declared_parts(misnamed, cluster))
    for part in (*cluster.nodes, *cluster.declared_topics, *cluster.acls, *cluster.resources):
        if part.anchor.path in undeployed_files:
            missing_parts.add(part)

    state = _state(cluster, findings)
    has_invalid_name = cluster in misnamed or any(_kind(part) == "Kafka" for part in misnamed)
    has_only_missing_nodes = bool(cluster.nodes) and missing_parts.issuperset(cluster.nodes)
    exists = state != "not-deployed" and not has_invalid_name and not has_only_missing_nodes
    return Deployment(state, exists, frozenset(missing_parts), undeployed_files)


def is_deployed(cluster: Cluster) -> bool:
    """Return whether anything applies a cluster, or else one of its topics and users."""
    undeployed_files = _undeployed_files(cluster)
    if cluster.anchor.path not in undeployed_files:
        return True
    if cluster.nodes:
        return False
    return any(resource.anchor.path not in undeployed_files for resource in cluster.resources)


def _undeployed_files(cluster: Cluster) -> frozenset[str]:
    if cluster.configured.declaration and cluster.anchor.path in cluster.source.omitted_files:
        return frozenset()  # Its owners state that they deploy it in another way.
    return cluster.source.omitted_files


def _state(cluster: Cluster, breakages: Sequence[Finding]) -> State:
    if not is_deployed(cluster):
        return "not-deployed"
    if any(_rejects_nodes(finding, cluster) for finding in breakages):
        return "refused"
    if brokers(cluster) and all(map(is_scaled_to_zero, brokers(cluster))):
        return "stopped"
    return "running"


def _breakages(cluster: Cluster, report: Report) -> Iterator[Finding]:
    """Yield what does not work in a cluster. The effects of a change belong to no revision."""
    implied = (finding for finding in report.implied if finding.cluster is cluster)
    for finding in (*report.findings_of(cluster), *implied):
        if finding.impact == "broken" and finding.effect is None:
            yield finding


def _rejects_nodes(finding: Finding, cluster: Cluster) -> bool:
    if cluster.managed is not None:
        return finding.severity is Severity.CRITICAL and bool(finding.entities("cluster"))
    if finding.severity < Severity.HIGH:
        return False
    return any(_kind(resource) in _KINDS_WITH_NODES for resource in finding.entities("resource"))


def _subjects(findings: Iterable[Finding]) -> Iterator[Entity]:
    for finding in findings:
        yield from finding.entities(finding.rule.kind)


def _may_be_substituted(entity: Entity) -> bool:
    name = entity.manifest.name if isinstance(entity, KubernetesResource) else ""
    return _TOKEN.search(name) is not None


def _kind(entity: Entity) -> str:
    """Return the kind of a Kubernetes resource that belongs to its cluster, or else ""."""
    if isinstance(entity, KubernetesResource) and not isinstance(entity, UnownedResource):
        return entity.manifest.kind
    return ""


def _with_declared_parts(entities: Iterable[Entity], cluster: Cluster) -> Iterator[Entity]:
    """Yield the entities, and the nodes, topics and ACLs that the resources among them declare."""
    parts: tuple[Node | Topic | Acl, ...] = (
        *cluster.nodes,
        *cluster.declared_topics,
        *cluster.acls,
    )
    for entity in entities:
        yield entity
        if isinstance(entity, DeclaredResource):
            yield from (part for part in parts if _declaring_resource(part) == entity.name)


def _declaring_resource(part: Node | Topic | Acl) -> str:
    """Return the name of the Strimzi resource that would declare a part."""
    if isinstance(part, Topic):
        return part.declared_as
    if isinstance(part, Node):
        return f"KafkaNodePool {part.name.removeprefix('pool ')}"
    user = part.principal.or_else("").removeprefix("User:").removeprefix("CN=")
    return f"KafkaUser {user}"
