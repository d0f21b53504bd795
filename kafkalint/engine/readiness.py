"""Evaluation of the readiness requirements.

A status comes from the model, never from findings. Each function below first looks for a certain
violation, then for a value that is unknown, and only then reports the requirement as met.
"""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from kafkalint.checks.authorization import lacks_working_authorizer
from kafkalint.checks.monitoring.alerts import working_alerts
from kafkalint.core import crashes
from kafkalint.core.missing_inputs import InputKind, inputs_of
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Undecided, Value, all_of, any_of, derive, is_piped, negate
from kafkalint.engine.requirements import Assessment, Checklist, EvidenceValue, Status
from kafkalint.knowledge.platforms import UndocumentedDefault
from kafkalint.model import Cluster, Listener, Topic, platform_of
from kafkalint.model.facts import authorization, nodes, once
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.authorization import grants_everything_to_all
from kafkalint.model.facts.availability import failure_outcomes, racks, running_losses
from kafkalint.model.facts.durability import mirrored_topics, two_zones_suffice
from kafkalint.model.facts.effective_access import anonymous_bypasses_acls
from kafkalint.model.facts.encryption import unencrypted_controller_listeners, uses_tls
from kafkalint.model.facts.health.running_cluster import has_active_controller
from kafkalint.model.facts.listeners.container_ports import is_exempt_loopback
from kafkalint.model.facts.listeners.resolution import all_listeners, listeners
from kafkalint.model.facts.managed import authenticates_only_by_iam
from kafkalint.model.facts.monitoring import has_metrics_pipeline
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import quorum, serves_only_its_node
from kafkalint.model.facts.storage import data_directories
from kafkalint.model.facts.topics import broker_variants, min_isr, replication_factor, used_topics
from kafkalint.syntax.placeholders import is_filled_in

_NEED_NO_BROKERS = ("quorum", "replication", "min-isr")
_STORAGE_EVIDENCE = {
    "container": "storage-container",
    "anonymous": "storage-anonymous",
    "hidden": "storage-anonymous",
    "pod": "storage-ephemeral",
    "emptied": "storage-lost-at-start",
    "renamed": "storage-lost-at-start",
}

_MAX_VARIABLES = 10
_PLAIN_SCALAR = regex(r"(?i)(?!(?:true|false|yes|no|on|off|null)\Z)(?:[a-z_/][\w./-]*|\.)")


def checklist(
    cluster: Cluster, declared: Mapping[str, str], notices: list[Notice], folder: str = ""
) -> Checklist:
    """Return the status of every requirement; none for resources without their cluster.

    Args:
        cluster: The cluster to evaluate.
        declared: The user's reasons why requirements are met, by requirement id. They decide only
            those that would be unknown.
        notices: Receives a notice for each evaluation that crashes.
        folder: The directory of the configuration file, for the paths in hints.
    """
    assessments = {}
    for name in _EVALUATORS if cluster.is_kafka else ():
        assessment = _unknown("crashed", "bug")
        with crashes.contained(notices, f"evaluating the requirement {name}", cluster.anchor.path):
            assessment = _assess(name, cluster)
            if assessment.status is Status.UNKNOWN and is_filled_in(declared.get(name, "")):
                assessment = _met("declared", reason=declared[name])
        assessments[name] = assessment
    return _with_input_hints(assessments, cluster, folder)


def _assess(name: str, cluster: Cluster) -> Assessment:
    if not brokers(cluster) and name not in _NEED_NO_BROKERS:
        return _unknown("no-brokers", _general_hint(cluster))
    if unread := cluster.unread_values:
        return _unknown("unresolved", _general_hint(cluster), reason=unread.reason)
    platform = platform_of(cluster)
    if name in platform.provides and brokers(cluster):
        return _met("provided", platform=platform.title)
    try:
        return _EVALUATORS[name](cluster)
    except Undecided as undecided:
        return _unknown("unresolved", _general_hint(cluster), reason=undecided.value.reason)


def _general_hint(cluster: Cluster) -> str:
    if cluster.running is not None:
        if "permission" in cluster.running.failures:
            return "permissions"
        is_down = any(not node.is_up.or_else(True) for node in brokers(cluster))
        is_silent = cluster.running.failures & {"timeout", "unavailable"}
        return "retry" if is_down or is_silent else "not-reported"
    if platform_of(cluster).runs_on_hosts or not brokers(cluster):
        return "files"
    if cluster.platform == "msk" and cluster.anchor.path.endswith((".tf", ".tofu")):
        return "plan"
    return "templates" if platform_of(cluster).runs_on_kubernetes else "declare"


def _quorum(cluster: Cluster) -> Assessment:
    if not has_active_controller(cluster).or_else(True):
        return _not_met("quorum-lost")
    votes, has_brokers = quorum(cluster), bool(brokers(cluster))
    counts = {"brokers": nodes.shown_broker_count(cluster)} if has_brokers else {}
    if has_brokers and not counts["brokers"].is_known and nodes.described_brokers(cluster) > 2:
        counts["brokers"] = Value(nodes.described_brokers(cluster))
    if votes is not None:
        counts["voters"] = votes.size
    seen = {name: count.data for name, count in counts.items() if count.is_known}
    kind = "zookeeper-servers" if votes is not None and votes.kind == "zookeeper" else "controllers"
    evidence = "-and-".join("brokers" if name == "brokers" else kind for name in seen)
    if any(count < 3 for count in seen.values()):
        return _not_met(evidence, **seen)
    if not has_brokers:
        return _unknown("no-brokers", _general_hint(cluster))
    _need(counts.values())
    if cluster.managed is not None:
        return _met("brokers-of-platform", platform=platform_of(cluster).title, **seen)
    if cluster.running and (left := running_losses.quorum_left(cluster, frozenset())).is_unknown:
        raise Undecided(left.reason)
    return _met(evidence, **seen) if votes else _unknown("no-quorum", _general_hint(cluster))


def _zones(cluster: Cluster) -> Assessment:
    if nodes.has_one_broker(cluster):
        return _not_met("one-broker")
    if racks.is_on_one_machine(cluster):
        return _not_met("one-machine")
    if racks.brokers_without_rack(cluster).or_else(0):
        return _not_met("no-rack")
    count = racks.zone_count(cluster)
    if count.or_else(3) == 1 or (count.or_else(3) == 2 and not two_zones_suffice(cluster)):
        return _zone_count(Status.NOT_MET, cluster)
    votes = quorum(cluster)
    if votes is not None and failure_outcomes.is_concentrated(votes):
        return _not_met("voters-together")
    if crowded := _failing(used_topics(cluster), failure_outcomes.spreads_over_zones):
        return _not_met("replicas-together", topics=_topic_names(crowded))
    tolerant = failure_outcomes.topics_surviving_broker_loss(cluster)
    if stopped := _failing(tolerant, failure_outcomes.writes_survive_zone_loss):
        return _not_met("zone-stops-writes", topics=_topic_names(stopped))
    racks.brokers_without_rack(cluster).need()
    if undecided := _scheduled_zones(cluster):
        return undecided
    if count.need() == 2:
        return _met("two-safe-zones")
    return _zone_count(Status.MET, cluster)


def _scheduled_zones(cluster: Cluster) -> Assessment | None:
    """Return the status if a scheduler chooses the zones; None if each broker has a fixed one."""
    if not platform_of(cluster).has_scheduler:
        return None
    members = brokers(cluster)
    for node in members:
        label = node.zone_placement.rack_label.get()
        if label and not racks.reads_rack_from_zone(node):
            return _unknown("rack-is-no-zone", "declare", label=label)
    movable = [
        node
        for node in members
        if len(racks.allowed_zones(node).get() or ()) != 1 and not node.host.is_known
    ]
    if not movable:
        return None
    nodes.process_count(movable).need()
    if not racks.are_spread(movable):
        return _unknown("spread-not-required", "spread")
    if not all(map(racks.reads_rack_from_zone, members)):
        return _unknown("rack-may-differ", "declare")
    return _met("spread-over-zones")


def _zone_count(status: Status, cluster: Cluster) -> Assessment:
    count = racks.zone_count(cluster).data
    names = racks.possible_zones(brokers(cluster)).or_else(())
    if len(names) == count and (cluster.managed is None or cluster.running is not None):
        return Assessment(status, "zone-names", {"count": count, "zones": names})
    return Assessment(status, "zone-count", {"count": count})


def _topics(cluster: Cluster) -> list[Topic]:
    """Return the topics that count, without internal ones that a platform replicates by itself."""
    return [
        topic
        for shared in (*used_topics(cluster), *mirrored_topics(cluster))
        for topic in (shared, *broker_variants(shared))
        if topic.kind != "internal"
        or not isinstance(replication_factor(topic).reason, UndocumentedDefault)
    ]


def _replication(cluster: Cluster) -> Assessment:
    topics = _topics(cluster)
    if single := [topic for topic in topics if replication_factor(topic).or_else(2) < 2]:
        return _not_met("one-replica", topics=_topic_names(single))
    if not topics:
        return _unknown("no-topics", _general_hint(cluster))
    _need(failure_outcomes.unseen_topics(cluster))
    factors = {replication_factor(topic).need() for topic in topics}
    evidence = "lowest-replication" if len(factors) == 1 else "lowest-replication-of-several"
    return _met(evidence, replicas=min(factors))


def _min_isr(cluster: Cluster) -> Assessment:
    topics, required = _topics(cluster), cluster.configured.required_min_isr
    groups: dict[tuple[int | None, int | None], list[Topic]] = {}
    for topic in topics:
        numbers = (min_isr(topic).or_else(None), replication_factor(topic).or_else(None))
        groups.setdefault(numbers, []).append(topic)
    for (least, replicas), group in groups.items():
        are_few = replicas is not None and replicas <= required
        if least is not None and least < required:
            low = [topic for key, others in groups.items() if key[0] == least for topic in others]
            evidence = "min-isr-low-few-replicas" if are_few else "min-isr-low"
            return _not_met(evidence, least=least, topics=_topic_names(low))
        if least is not None and replicas is not None and least >= replicas:
            evidence, names = "min-isr-reaches-replicas", _topic_names(group)
            return _not_met(evidence, least=least, replicas=replicas, topics=names)
        if replicas is not None and are_few:
            return _not_met("too-few-replicas", replicas=replicas, topics=_topic_names(group))
    if not topics:
        return _unknown("no-topics", _general_hint(cluster))
    _need(failure_outcomes.unseen_topics(cluster))
    lowest = min((min_isr(topic).need(), replication_factor(topic).need()) for topic in topics)
    return _met("min-isr-with-spare", least=lowest[0], replicas=lowest[1])


def _tls(cluster: Cluster) -> Assessment:
    reachable = _reachable(
        listener for listener in all_listeners(cluster) if not serves_only_its_node(listener)
    )
    remote = [unencrypted_controller_listeners(node) for node in brokers(cluster)]
    names = [listener.name for listener in _failing(reachable, uses_tls)]
    names += [name for value in remote for name in value.or_else(())]
    if names:
        return _not_met("unencrypted", listeners=tuple(dict.fromkeys(names)))
    _need((*map(uses_tls, reachable), *remote))
    if not reachable:
        return _unknown("no-listeners", _general_hint(cluster))
    return _met("encrypted")


def _authentication(cluster: Cluster) -> Assessment:
    reachable = _reachable(
        listener
        for node in brokers(cluster)
        for listener in listeners(node)
        if not listener.is_controller.or_else(False)
    )

    def is_closed(listener: Listener) -> Value[bool]:
        return any_of([requires_authentication(listener), listener.is_controller])

    if anonymous := _failing(reachable, is_closed):
        return _not_met("anonymous", listeners=tuple(dict.fromkeys(x.name for x in anonymous)))
    _need(map(is_closed, reachable))
    for_clients = [
        listener for listener in reachable if listener.is_client.or_else(True)
    ] or reachable
    methods = {_method(listener) for listener in for_clients}
    if not methods:
        return _unknown("no-listeners", _general_hint(cluster))
    return _met("authenticated", methods=tuple(sorted(methods)))


def _method(listener: Listener) -> str:
    if listener.protocol.data == "SSL":
        return "mTLS"
    return "IAM" if listener.node.cluster.managed and "IAM" in listener.name else "SASL"


def _acls(cluster: Cluster) -> Assessment:
    iam_only = authenticates_only_by_iam(cluster)
    if iam_only.or_else(False):
        return _met("iam-only")
    members = nodes.serving_brokers(cluster)
    enabled = [authorization.has_authorizer(node) for node in members]
    if cluster.running is not None:  # It shows its authorizer even if brokers hide their settings.
        enabled = [value for value in enabled if value.is_known]
    enabled.insert(0, authorization.is_authorizing(cluster))
    violations = {
        "no-authorizer": negate(all_of(enabled)),
        "allows-everyone": all_of(
            [any_of(map(authorization.allows_everyone, members)), negate(iam_only)]
        ),
        "anonymous-super-user": any_of(map(authorization.serves_anonymous_super_user, members)),
        "anonymous-without-acl": Value(anonymous_bypasses_acls(cluster)),
        "everything-granted": Value(any(map(grants_everything_to_all, cluster.acls))),
        "authorizer-unusable": Value(any(map(lacks_working_authorizer, cluster.nodes))),
    }
    for evidence, violated in violations.items():
        if violated.or_else(False):
            return _not_met(evidence)
    if cluster.running and any(map(authorization.hides_allow_everyone, members)):
        # The default of a platform may be true, so the setting must stay there.
        return _unknown("default-hidden", "not-reported" if cluster.managed else "remove-setting")
    _need(violations.values())
    if cluster.running and cluster.gaps.unknown_acls_reason:
        raise Undecided(cluster.gaps.unknown_acls_reason)
    return _met("authorizer")


def _storage(cluster: Cluster) -> Assessment:
    directories = [
        directory
        for directory in data_directories.all_directories(cluster)
        if directory.node.software == "kafka"
    ]
    if cluster.running is not None:
        temporary = [
            directory for directory in directories if data_directories.is_temporary(directory).data
        ]
        if temporary:
            return _not_met("storage-temporary", paths=_paths(temporary))
        return _from_files("storage", cluster, "storage-hidden")
    if lost := _failing(directories, data_directories.is_persistent):
        kind = data_directories.storage_kind(lost[0]).data
        alike = [
            directory for directory in lost if data_directories.storage_kind(directory).data == kind
        ]
        return _not_met(_STORAGE_EVIDENCE.get(kind, "storage-temporary"), paths=_paths(alike))
    if not directories:
        raise Undecided("the log directories are not in these files")
    _need(map(data_directories.is_persistent, directories))
    return _met("persistent", paths=_paths(directories))


def _paths(directories: Iterable[Any]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(data_directories.shown_path(x) or x.name for x in directories))


def _monitoring(cluster: Cluster) -> Assessment:
    if has_metrics_pipeline(cluster).or_else(True) is False:
        return _not_met("no-metrics")
    if not cluster.monitoring.alerts:
        if cluster.running is not None:
            return _from_files("monitoring", cluster, "alerts-hidden")
        return _unknown("no-alerts", "alerts")
    coverage = working_alerts(cluster)
    if missing := [signal for signal, works in coverage.items() if not works.or_else(True)]:
        return _not_met("alerts-missing", signals=_signal_names(missing))
    covered = derive(lambda *_: True, *coverage.values())
    if not covered.is_known:
        return _unknown("unresolved", "alerts", reason=covered.reason)
    return _met("alerts", signals=_signal_names(coverage))


@once
def is_monitored(cluster: Cluster) -> bool:
    """Return whether the requirement `monitoring` is met."""
    return _assess("monitoring", cluster).status is Status.MET


def _from_files(name: str, cluster: Cluster, otherwise: str) -> Assessment:
    """Return the status that the files of a running cluster give to what it does not show."""
    if cluster.described is None:
        return _unknown(otherwise, "against")
    assessment = _assess(name, cluster.described)
    # The rules run only on the running cluster, so no finding explains this status.
    return replace(assessment, hint="check") if assessment.status is Status.NOT_MET else assessment


def _reachable(candidates: Iterable[Listener]) -> list[Listener]:
    return [listener for listener in candidates if not is_exempt_loopback(listener)]


def _failing(entities: Iterable[Any], holds: Callable[[Any], Value[bool]]) -> list[Any]:
    return [entity for entity in entities if holds(entity).or_else(True) is False]


def _need(values: Iterable[Value[Any]]) -> None:
    for value in values:
        value.need()


def _signal_names(signals: Iterable[str]) -> tuple[str, ...]:
    return tuple(phrase(f"signal.{signal.replace(' ', '-')}") for signal in signals)


def _topic_names(topics: Iterable[Topic]) -> tuple[str, ...]:
    names = (
        phrase("checklist.new-topics") if topic.kind == "default" else topic.name
        for topic in topics
    )
    return tuple(dict.fromkeys(names))


def _met(evidence: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.MET, evidence, values)


def _not_met(evidence: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.NOT_MET, evidence, values)


def _unknown(evidence: str, hint: str, **values: EvidenceValue) -> Assessment:
    return Assessment(Status.UNKNOWN, evidence, values, hint)


_EVALUATORS: Mapping[str, Callable[[Cluster], Assessment]] = {
    "quorum": _quorum,
    "zones": _zones,
    "replication": _replication,
    "min-isr": _min_isr,
    "tls": _tls,
    "authentication": _authentication,
    "acls": _acls,
    "storage": _storage,
    "monitoring": _monitoring,
}


def _with_input_hints(checklist: Checklist, cluster: Cluster, folder: str) -> Checklist:
    """Return the checklist with hints that show how to supply the missing inputs.

    Each hint lists the variables of all requirements, so that one entry is enough. Its paths are
    relative to `folder`.
    """
    kinds = InputKind.PARAMETER.name, platform_of(cluster).placeholders
    inputs = {name: inputs_of(item.values.get("reason")) for name, item in checklist.items()}
    names = (item.name for items in inputs.values() for item in items if item.kind.name in kinds)
    variables = tuple(dict.fromkeys(names))[:_MAX_VARIABLES]

    def hinted(name: str) -> Assessment:
        assessment = checklist[name]
        for missing in inputs[name]:
            if missing.kind.name in kinds:
                hint, entry = _variables_hint(cluster, variables, folder)
            elif missing.kind is InputKind.HELM_VALUES:
                keys = _paths_entry("values", missing.values, folder)
                hint, entry = "values", _entry(cluster, missing.chart, folder, keys)
            elif missing.kind is InputKind.FILE:
                hint, entry = "file", ""
            else:
                continue
            values = {
                "input": missing.name,
                "entry": entry,
                "cluster": cluster.configured.declaration,
            }
            return replace(assessment, hint=hint, values={**assessment.values, **values})
        return assessment

    return {name: hinted(name) for name in checklist}


def _variables_hint(cluster: Cluster, names: Iterable[str], folder: str) -> tuple[str, str]:
    if is_piped(cluster.anchor.path):  # it has no path to declare
        return "var-file", ", ".join(f"`{name}=VALUE`" for name in names)
    assignments = ", ".join(f"{_scalar(name)}: VALUE" for name in names)
    keys = [f"variables: {{{assignments}}}"]
    if cluster.configured.declaration:
        return "more-variables", keys[0]
    if unit := cluster.unit:
        keys[:0] = (
            _paths_entry("var-files", unit.var_files, folder),
            _paths_entry("values", unit.values, folder),
        )
    return "variables", _entry(cluster, cluster.entry_point, folder, *keys)


def _entry(cluster: Cluster, path: str, folder: str, *inputs: str) -> str:
    keys = ", ".join(filter(None, (f"path: {_path(path, folder)}", *inputs)))
    return f"clusters: {{{_scalar(cluster.configured.declaration or 'NAME')}: {{{keys}}}}}"


def _paths_entry(key: str, paths: Sequence[str], folder: str) -> str:
    items = (_path(path, folder) if path else "FILE" for path in paths)
    return f"{key}: [{', '.join(items)}]" if paths else ""


def _path(path: str, folder: str) -> str:
    return _scalar(os.path.relpath(path or ".", folder or ".").replace(os.sep, "/"))


def _scalar(text: str) -> str:
    return text if _PLAIN_SCALAR.fullmatch(text) else json.dumps(text, ensure_ascii=False)
