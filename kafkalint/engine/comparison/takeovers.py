"""Finds the deployments outside production that newly have the target of a production cluster.

Only known targets are compared. What a deployment already shared in the base is not reported:
something outside the files, such as a workspace or a context, evidently separates the two.
"""

import posixpath
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.hosts import is_local
from kafkalint.core.values import Origin, absent
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.pairing import stack_ids, stack_of
from kafkalint.model import Acl, Cluster, Topic
from kafkalint.model.addresses import voter_host
from kafkalint.model.container import Definition
from kafkalint.model.facts import once
from kafkalint.model.facts.storage.volumes import definition_of
from kafkalint.model.kubernetes.objects import root
from kafkalint.model.kubernetes.strimzi import CLUSTER_LABEL, ENTITY_OPERATORS, StrimziResource
from kafkalint.model.target import DeploymentTarget, Takeover, Target
from kafkalint.syntax.placeholders import placeholder
from kafkalint.workspace.environment_files import environment_of, environment_word

_CLUSTER_IDS = ("kafka_cluster.id", "provider.kafka_id", "cluster_arn")
_ARGO_OWN_CLUSTER = ("https://kubernetes.default.svc", "in-cluster")
_KUBERNETES_DOMAINS = (".svc", ".cluster.local")


def takeovers_by_cluster(comparison: Comparison) -> dict[Cluster, list[Takeover]]:
    """Return the takeovers of each production cluster of the base that has any."""
    added = list(_added_targets(comparison))
    if not added:
        return {}
    users: dict[tuple[str, ...], set[Cluster]] = defaultdict(set)
    for base in comparison.base.clusters:
        if _is_applied(comparison, base):
            for target in _targets(base):
                users[target.identity].add(base)

    takeovers: dict[Cluster, list[Takeover]] = defaultdict(list)
    for head, takeover in added:
        target = takeover.target
        bases = users[target.identity]
        if target.kind == "namespace" and sum(bool(base.nodes) for base in bases) > 1:
            continue  # This repository repeats the name in several Kubernetes clusters.
        for base in bases:
            is_production = comparison.base.environment_of(base).is_production
            if is_production and not _selects_state_when_applied(base, head, target):
                takeovers[base].append(takeover)
    return dict(takeovers)


def _added_targets(comparison: Comparison) -> Iterator[tuple[Cluster, Takeover]]:
    """Yield the targets that the deployments outside production did not have in the base."""
    for head in comparison.head.clusters:
        if not _is_applied(comparison, head):
            continue
        if comparison.head.environment_of(head).is_production:
            takeovers = _of_joined_stacks(comparison, head)
        else:
            takeovers = _of_cluster(comparison, head)
        yield from ((head, takeover) for takeover in takeovers)


def _of_cluster(comparison: Comparison, head: Cluster) -> Iterator[Takeover]:
    bases = comparison.pairing.bases.get(head, ())
    former = {target.identity for base in bases for target in _targets(base)}
    # An example, a local overlay or a new `clusters/NAME` repeats the names in another Kubernetes.
    is_development = comparison.head.environment_of(head).name == "development"
    is_copy = not bases and (is_development or "/clusters/" in f"/{head.entry_point}")
    for target in _targets(head):
        if target.identity not in former and not (is_copy and target.kind == "namespace"):
            yield Takeover(head.unit.path if head.unit else head.path, target)


def _of_joined_stacks(comparison: Comparison, head: Cluster) -> Iterator[Takeover]:
    """Yield the new addresses of stacks that are in production only because they share one."""
    if len(head.source.stacks) < 2:
        return
    for stack_id in sorted(stack_ids(head)):
        bases = [base for base in comparison.base.clusters if stack_id in stack_ids(base)]
        if not _is_outside_production(comparison, stack_id, bases):
            continue
        former = {target.identity for base in bases for target in _targets(base)}
        for target in _stack_addresses(head, stack_id):
            if target.identity not in former:
                yield Takeover(stack_id, target)


def _is_outside_production(comparison: Comparison, stack_id: str, bases: Sequence[Cluster]) -> bool:
    if not bases:
        return environment_of(environment_word(stack_id)) in ("test", "development")
    return not any(comparison.base.environment_of(base).is_production for base in bases)


def _is_applied(comparison: Comparison, cluster: Cluster) -> bool:
    if cluster.source.outputs or cluster.enabled_by or cluster in comparison.pairing.leftovers:
        return False
    is_unused = cluster.unit is not None and cluster.unit.uses_defaults
    if is_unused and not cluster.source.gitops and not cluster.source.stacks:
        return False
    return comparison.deployment(cluster).exists


def _selects_state_when_applied(base: Cluster, head: Cluster, target: DeploymentTarget) -> bool:
    """Return whether the files show that workspaces or options of `init` separate two states."""
    if target.kind != "state":
        return False
    if any(cluster.unit and cluster.unit.suggested_workspace for cluster in (base, head)):
        return True
    roots = {stack.path for stack in base.source.stacks}
    return any(stack.path in roots for stack in head.source.stacks)


@once
def _targets(cluster: Cluster) -> list[DeploymentTarget]:
    targets = [stack.backend for stack in cluster.source.stacks if stack.backend]
    targets += cluster.source.inventory_hosts
    targets += _namespaces(cluster)
    for stack_id in sorted(stack_ids(cluster)):
        targets += _stack_addresses(cluster, stack_id)
    return _distinct(targets)


def _distinct(targets: Iterable[DeploymentTarget]) -> list[DeploymentTarget]:
    by_identity: dict[tuple[str, ...], DeploymentTarget] = {}
    for target in targets:
        by_identity.setdefault(target.identity, target)
    return list(by_identity.values())


def _stack_addresses(cluster: Cluster, stack_id: str) -> list[DeploymentTarget]:
    parts: tuple[Topic | Acl, ...] = (*cluster.declared_topics, *cluster.acls)
    selections = (part.target for part in parts if stack_of(part) == stack_id)
    return _distinct(target for selectors in selections for target in _addresses(selectors))


def _addresses(target: Target) -> Iterator[DeploymentTarget]:
    """Yield the IDs and addresses by which a topic or an ACL of a stack selects its cluster."""
    literals = {selector.key: sorted(selector.literals) for selector in target}
    for selector in target:
        for text in literals[selector.key]:
            if selector.key in _CLUSTER_IDS:
                yield DeploymentTarget("address", (text,), selector.location)
            elif selector.key == "service_name" and literals["project"]:
                yield DeploymentTarget("address", (*literals["project"], text), selector.location)
            elif selector.key == "provider.bootstrap_servers":
                servers = filter(_is_specific, map(str.strip, text.lower().split(",")))
                for server in servers:
                    yield DeploymentTarget("address", (server,), selector.location)


def _is_specific(server: str) -> bool:
    """Return whether an address denotes the same broker on every machine and in every network."""
    host = voter_host(server)
    is_distinctive = "." in host or environment_of(environment_word(host)) == "production"
    return is_distinctive and not is_local(host) and not host.endswith(_KUBERNETES_DOMAINS)


def _namespaces(cluster: Cluster) -> Iterator[DeploymentTarget]:
    """Yield the Kubernetes cluster, namespace and name of the nodes, or else of their `Kafka`."""
    for declared, origin in _declared_names(cluster):
        for context, default_namespace in _contexts(cluster):
            namespace = declared.namespace or default_namespace
            identity = (declared.kind, context, namespace, declared.name)
            if namespace and declared.name and not any(map(placeholder, identity)):
                yield DeploymentTarget("namespace", identity, origin)


def _declared_names(cluster: Cluster) -> Iterator[tuple[Definition, Origin]]:
    for node in cluster.nodes:
        definition = definition_of(node)
        if definition and definition.kind != "service" and node.software == "kafka":
            origins = cluster.metadata.get("namespace", absent()).origins
            yield definition, origins[0] if origins else cluster.anchor
    for resource in () if cluster.nodes else cluster.resources:
        if isinstance(resource, StrimziResource) and resource.manifest.kind in ENTITY_OPERATORS:
            manifest = resource.manifest
            name = manifest.labels.get(CLUSTER_LABEL, "")
            origin = root(manifest).get("metadata", "namespace").place
            yield Definition("strimzi", name, manifest.namespace, {}), origin


def _contexts(cluster: Cluster) -> Iterator[tuple[str, str]]:
    """Yield what the files show of each Kubernetes cluster, with the default namespace there."""
    unit = cluster.unit
    context = (unit.kube_context if unit else "") or _gitops_context(cluster)
    destinations = (unit.destination,) if unit and unit.destination else cluster.source.destinations
    if not destinations:
        yield context, cluster.source.default_namespace
    for destination in destinations:
        server = destination.server or destination.name
        if server:
            yield context if server in _ARGO_OWN_CLUSTER else server, destination.namespace


def _gitops_context(cluster: Cluster) -> str:
    """Return the kubeconfig of a Flux owner, or its directory in the layout `clusters/NAME`."""
    for owner in cluster.source.inventory.owner_manifests:
        if secret := owner.word("spec", "kubeConfig", "secretRef", "name"):
            return secret
        _, _, below = f"/{posixpath.dirname(owner.path)}".partition("/clusters/")
        if below:
            return below
    return ""
