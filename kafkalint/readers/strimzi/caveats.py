"""The fields of Strimzi's resources that are not evaluated, and may break a requirement."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.key_tables import key_table
from kafkalint.model.inputs import Caveat
from kafkalint.model.kubernetes.objects import KubernetesObject, root
from kafkalint.model.kubernetes.strimzi import (
    CLUSTER_LABEL,
    ENTITY_OPERATORS,
    NODE_POOLS,
    DescribedKafka,
    StrimziIndex,
)
from kafkalint.model.kubernetes.strimzi_node_ids import (
    HOSTS_KEY,
    broker_hosts,
    may_fit_new_cluster,
    node_ids_without_host,
)
from kafkalint.readers.strimzi.node_pools import INTERNAL_SECURITY, internal_security
from kafkalint.syntax.placeholders import MORE_ENTRIES
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace

_REQUIREMENTS_BY_KIND: Mapping[str, tuple[RequirementId, ...]] = {
    "KafkaTopic": ("replication", "min-isr"),
    "KafkaUser": ("acls",),
}
_ANNOTATIONS = "metadata.annotations."
WATCH_VARIABLE = "STRIMZI_ENTITY_OPERATOR_WATCHED_NAMESPACE_ENABLED"
_ALLOWS_WATCHING = regex(rf"{WATCH_VARIABLE}(?!\W{{1,99}}+(?:value\W{{1,9}}+)?(?i:false))")
_AFTER_ENTITY_OPERATOR: tuple[RequirementId, ...] = ("replication", "min-isr", "acls", "monitoring")
"""The requirements that depend on topics, users and the lag exporter, which is reconciled last."""


def cluster_caveats(kafka: DescribedKafka, index: StrimziIndex) -> Iterator[Caveat]:
    """Yield the caveats of a `Kafka`, and of its node pools, topics and users."""
    may_ignore_pools = kafka.pools and not kafka.operator.is_at_least("0.48")
    for caveat in _open_fields(kafka.resource):
        if caveat.name != NODE_POOLS or may_ignore_pools:
            yield caveat

    authentication = internal_security(kafka.resource, "authentication")
    if authentication.or_else("none") == "none":
        # The operator then makes ANONYMOUS a super user (KafkaBrokerConfigurationBuilder, 1.3).
        yield Caveat(INTERNAL_SECURITY, authentication.origins[0], ("acls",))

    config_map = kafka.metrics_reference.get("name")
    if config_map.word and not index.config_maps(kafka.resource, config_map.word):
        yield Caveat("metrics ConfigMap", config_map.place, ("monitoring",), kind="reference")

    yield from _doubtful_hosts(kafka)
    for pool in kafka.pools:
        yield from _open_fields(pool.field.owner)
        if kafka.may_hide_pod_template(pool):
            yield Caveat("spec.template", pool.field.get("template").place, ("zones",))
    for kind in _REQUIREMENTS_BY_KIND:
        for member in index.members(kafka.resource, kind):
            yield from member_caveats(member)
    for topic in index.possible_members(kafka.resource, "KafkaTopic"):
        label = root(topic).get("metadata", "labels", CLUSTER_LABEL)
        yield Caveat(CLUSTER_LABEL, label.place, _REQUIREMENTS_BY_KIND[topic.kind])


def _doubtful_hosts(kafka: DescribedKafka) -> Iterator[Caveat]:
    """Yield the listeners whose hosts fit only a cluster from which nodes have been removed."""
    for hosts in broker_hosts(kafka):
        has_enough = len(hosts.node_ids) >= kafka.broker_count.data
        is_rejected = not has_enough or node_ids_without_host(kafka, hosts)
        if not is_rejected and not may_fit_new_cluster(kafka, hosts):
            place = hosts.place
            cause = phrase("operator.other-node-ids", path=place.path, line=place.line)
            advice = phrase("advice.node-ids")
            yield Caveat(HOSTS_KEY, place, ("quorum",), cause=cause, advice=advice)


def watch_caveats(kafka: DescribedKafka, workspace: Workspace) -> list[Caveat]:
    """Return a caveat if a `watchedNamespace` needs a variable of the operator that no file sets.

    Since 1.0.1, the operator then deletes the Entity Operator, and fails the reconciliation
    (EntityOperatorReconciler). That is not proven, because the variable can be set elsewhere.
    """
    operator = kafka.operator
    namespace = root(kafka.resource).get("metadata", "namespace").word
    if not namespace or operator.is_before("1.0") or operator.constraints == {"1.0.0"}:
        return []
    entity_operator = kafka.spec.get("entityOperator")
    fields = [entity_operator.get(name, "watchedNamespace") for name in ENTITY_OPERATORS.values()]
    place = next((field.place for field in fields if field.word not in ("", namespace)), None)
    if place is None or _may_allow_watching(place.path, workspace):
        return []
    cause = phrase("operator.watch-disabled", path=place.path, line=place.line)
    advice = phrase("advice.operator-variable", name=WATCH_VARIABLE)
    return [Caveat("watchedNamespace", place, _AFTER_ENTITY_OPERATOR, cause=cause, advice=advice)]


def _may_allow_watching(cluster_file: str, workspace: Workspace) -> bool:
    """Search the whole repository, because values, patches and scripts can set the variable."""
    texts = file_search.files_with(
        workspace.below(file_search.repository_root(cluster_file, workspace)),
        lambda content: WATCH_VARIABLE in content,
        workspace,
        has_name=lambda path: not is_illustration(path, cluster_file),
    )
    return any(_ALLOWS_WATCHING.search(text.code) for text in texts)


def member_caveats(member: KubernetesObject) -> Iterator[Caveat]:
    """Yield the caveats of a `KafkaTopic` or a `KafkaUser`.

    They fail no pull request, because pausing or releasing one changes nothing in Kafka.
    """
    requirements = _REQUIREMENTS_BY_KIND[member.kind]
    for caveat in _open_fields(member):
        yield replace(caveat, requirements=requirements, kind="minor")


def _open_fields(resource: KubernetesObject) -> Iterator[Caveat]:
    for caveat in key_table("strimzi").caveats(resource.root):
        if caveat.name.endswith(MORE_ENTRIES):
            continue  # The fields that a template may add are already unknown.
        if caveat.name.startswith(f"{_ANNOTATIONS}strimzi.io/"):
            yield replace(caveat, name=caveat.name.removeprefix(_ANNOTATIONS))
        elif not caveat.name.startswith("metadata."):
            yield caveat
