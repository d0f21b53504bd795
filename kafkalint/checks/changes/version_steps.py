"""Checks of upgrades, downgrades and the migration from ZooKeeper to KRaft."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.migration_gates import (
    GATES,
    Gate,
    finalizing_edits,
    runs_with_zookeeper,
)
from kafkalint.checks.changes.provisioning import Update, updates
from kafkalint.checks.changes.transitions import node_pairs, strimzi_kafka, working_pairs
from kafkalint.checks.kubernetes.strimzi_validation import unsupported_version
from kafkalint.checks.settings.keys import missing_in_version, written_settings
from kafkalint.checks.settings.validity import is_harmless_leftover, is_of_minor_importance
from kafkalint.core.problems import Effect
from kafkalint.core.values import Origin, Value, absent, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions.settings import definition
from kafkalint.knowledge.strimzi_operator import api_removed_in
from kafkalint.knowledge.version_boundaries import Artifact, Boundary, VersionRange, artifacts
from kafkalint.knowledge.versions import is_older
from kafkalint.model import Cluster, Node, Setting, Transition
from kafkalint.model.data_coverage import later_releases
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import is_kraft
from kafkalint.model.facts.storage.volumes import may_equal
from kafkalint.model.facts.upgrade import format_version, sets_format_version
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import OperatedResource
from kafkalint.model.provisioning import REFERENCE


@dataclass(frozen=True)
class Version:
    """A version as reports show it, and the releases that it may stand for."""

    text: Value[str]
    range: VersionRange


@dataclass(frozen=True)
class Step:
    """The deployed and the new version of an artifact, which may be the same."""

    transition: Transition
    artifact: Artifact
    before: Version
    after: Version
    nodes: tuple[tuple[Node, Node], ...]

    @property
    def origins(self) -> tuple[Origin, ...]:
        """The locations of the new version."""
        return self.after.text.origins


@dataclass(frozen=True)
class _Match:
    """The details of a condition that holds; see `Problem`."""

    origins: tuple[Origin, ...] = ()
    values: Mapping[str, object] = field(default_factory=dict)
    item: str = ""


@check
def version_step(transition: Transition) -> Problems:
    """Yield why a version step fails, or else its consequences and what is unchecked."""
    if blocking := blocking_problem(transition):
        yield blocking
        return
    yield from (problem for _, problem in _crossed_boundaries(transition))
    major_steps = list(_unrecorded_major_steps(transition))
    yield from major_steps or _steps_beyond_data(transition)


def _unrecorded_major_steps(transition: Transition) -> Iterator[Problem]:
    for step in _steps(transition):
        if not step.artifact.covers(step.before.range, step.after.range):
            notes = step.artifact.notes or artifacts()["kafka"].notes
            yield _problem("unchecked", step, _Match((), {"notes": notes}, step.artifact.title))


def _steps_beyond_data(transition: Transition) -> Iterator[Problem]:
    if _is_other_cluster(transition):
        return
    deployed = later_releases(transition.base)
    for program, origin in later_releases(transition.head).items():
        if program not in deployed:
            yield Problem("later-than-data", [origin], program)


def blocking_problem(transition: Transition) -> Problem | None:
    """Return the first reason why the step as a whole is rejected, rather than one setting."""
    for boundary, problem in _crossed_boundaries(transition):
        is_certain = not problem.values.get("unproven")
        if boundary.effect == Effect.REFUSED and is_certain and not problem.item:
            return problem
    return None


@once
def _crossed_boundaries(transition: Transition) -> tuple[tuple[Boundary, Problem], ...]:
    if _reverts_unsupported_version(transition):
        return ()
    return tuple(
        (row, _problem(row.problem, step, match))
        for step in _steps(transition)
        for row in step.artifact.boundaries
        if step.before.range.meets(row.before) and step.after.range.meets(row.after)
        for match in CONDITIONS[row.condition](step)
    )


def _problem(code: str, step: Step, match: _Match) -> Problem:
    values = {"before": step.before.text, "after": step.after.text, **match.values}
    return Problem(code, match.origins or step.origins, match.item, **values)


def _steps(transition: Transition) -> Iterator[Step]:
    """Yield a step for each artifact that both revisions use, the outermost first."""
    if _is_other_cluster(transition):
        return
    pairs = working_pairs(transition)
    deployed = dict(_installers(transition.base))
    for artifact, version in _installers(transition.head):
        if artifact in deployed:
            yield Step(transition, artifact, deployed[artifact], version, pairs)
    if update := _msk_upgrade(transition):
        before = _version(update.before)
        after = _version(update.after)
        yield Step(transition, artifacts()["msk"], before, after, pairs)
    if transition.head.managed is not None:
        return
    for old, new in node_pairs(transition):
        images = dict(_image(old))
        for artifact, version in _image(new):
            if artifact in images and not (_has_kafka_tag(old) and _has_kafka_tag(new)):
                yield Step(transition, artifact, images[artifact], version, ((old, new),))
    for old, new in pairs:
        before = _version(old.version)
        after = _version(new.version)
        yield Step(transition, artifacts()["kafka"], before, after, ((old, new),))


def _is_other_cluster(transition: Transition) -> bool:
    """Return whether the platform creates the head as a new cluster, which needs no upgrade."""
    old = strimzi_kafka(transition.base)
    new = strimzi_kafka(transition.head)
    if old and new:
        return not may_equal(old.manifest.name, new.manifest.name)
    certain = (update for update in updates(transition) if not update.is_possible)
    return any(update.action == "replace" for update in certain)


def _msk_upgrade(transition: Transition) -> Update | None:
    """Return the change of an MSK cluster's Kafka version, unless it is a downgrade."""
    upgrades = (update for update in updates(transition) if update.action == "permanent")
    return next((update for update in upgrades if update.argument == "kafka_version"), None)


def _helm_release(cluster: Cluster) -> HelmRelease | None:
    """Return the release of a public chart that installs a cluster, if there is one."""
    return next((item for item in cluster.resources if isinstance(item, HelmRelease)), None)


def _version(text: Value[str]) -> Version:
    if oldest := versions.lower_bound(text):
        text = Value(f">={oldest}", text.origins)
    return Version(text, VersionRange.parse(text.or_else("")))


def _installers(cluster: Cluster) -> Iterator[tuple[Artifact, Version]]:
    if cluster.provisioned and (module := cluster.provisioned.module):
        name = module.address.partition("//")[0]
        # The address of a private module can contain credentials.
        yield artifacts().get(name, Artifact("Terraform module")), _version(module.version)
    if release := _helm_release(cluster):
        chart = release.chart
        text = Value(
            ".".join(map(str, chart.oldest)) if chart.oldest == chart.newest else chart.title,
            (release.anchor,),
        )
        span = VersionRange((*chart.oldest, 0, 0)[:3], chart.newest)
        yield artifacts().get(f"{chart.name}-chart", Artifact("Helm chart")), Version(text, span)
    if kafka := strimzi_kafka(cluster):
        operator = kafka.operator
        text = Value(str(operator), operator.pins or kafka.get("apiVersion").text().origins)
        span = VersionRange.parse(f">={operator.releases[0]}, <={operator.releases[-1]}")
        yield artifacts()["strimzi"], Version(text, span)


def _image(node: Node) -> Iterator[tuple[Artifact, Version]]:
    image = node.container.image if node.container else None
    # A tag without a dot is a build number or a commit, and a default one follows its chart.
    if image and versions.parts(image.tag.or_else("")) and not image.tag.is_default:
        yield artifacts().get(image.family, Artifact(image.repository)), _version(image.tag)


def _has_kafka_tag(node: Node) -> bool:
    return any(
        versions.minor(tag.text.data) == node.version.or_else(None) for _, tag in _image(node)
    )


def _is_unsupported(cluster: Cluster) -> bool:
    kafka = strimzi_kafka(cluster)
    return kafka is not None and any(
        unsupported_version(kafka, kafka.get("spec", "kafka", "version").text())
    )


def _reverts_unsupported_version(transition: Transition) -> bool:
    """Return whether Kafka is downgraded from a version that the operator may never have run."""
    if not _is_unsupported(transition.base):
        return False
    return any(is_older(new.version, old.version) for old, new in working_pairs(transition))


def _refused_by(gate: Gate, step: Step) -> Iterator[_Match]:
    is_refused = gate(step.transition)
    if is_refused.is_true:
        yield _Match(is_refused.origins)


def _undecided_gate(step: Step) -> Iterator[_Match]:
    for gate in GATES.values():
        is_refused = gate(step.transition)
        if is_refused.is_unknown:
            yield _Match(is_refused.origins, {"reason": is_refused.reason})
            return


def _migration_ends(step: Step) -> Iterator[_Match]:
    if edits := finalizing_edits(step.transition):
        yield _Match(edits)


def _is_early_kraft(step: Step) -> bool:
    return step.before.range.meets("<4") and any(
        is_kraft(old).or_else(False) and is_older(format_version(old), known("3.3"))
        for old, _ in step.nodes
    )


def _release_below_format(step: Step) -> Iterator[_Match]:
    for old, new in step.nodes:
        for needed in map(format_version, (old, new)):
            if is_older(new.version, needed) and not is_older(old.version, format_version(old)):
                yield _Match(values={"version": new.version, "needed": needed.data})


def _format_change(step: Step, rises: bool) -> Iterator[_Match]:
    for old, new in step.nodes:
        before = format_version(old)
        after = format_version(new)
        falls = is_older(after, before) and not is_older(old.version, before)
        if sets_format_version(new) and (is_older(before, after) if rises else falls):
            yield _Match(after.origins, {"before": before.data, "after": after.data})


def _removed_settings(step: Step) -> Iterator[_Match]:
    for old, new in step.nodes:
        if not is_older(old.version, new.version):
            continue
        for setting in written_settings(new.cluster):
            if setting.node is new and _loses_effect(setting, old):
                yield _Match(setting.value.origins, {"version": new.version}, setting.key)


def _loses_effect(setting: Setting, old: Node) -> bool:
    """Return whether an important setting worked on `old`, but the new version lacks it."""
    if setting.key not in old.settings or not definition(setting.key, old.version.data):
        return False
    if not missing_in_version(setting).problems:
        return False
    return not is_harmless_leftover(setting) and not is_of_minor_importance(setting)


def _unsupported_kafka(step: Step) -> Iterator[_Match]:
    if not _is_unsupported(step.transition.head):
        return
    was_unsupported = _is_unsupported(step.transition.base)
    for old, new in step.nodes:
        if not was_unsupported or old.version.or_else(None) != new.version.or_else(None):
            yield _Match(new.version.origins, {"version": new.version})


def _has_old_api(step: Step) -> bool:
    return any(
        api_removed_in(item.manifest.kind, item.manifest.version)
        for item in step.transition.head.resources
        if isinstance(item, OperatedResource) and item.operator.is_at_least("1.0")
    )


def _has_static_quorum(node: Node) -> bool | None:
    """Return whether Bitnami's chart gives a node a list of voters, or None if that is unknown."""
    release = _helm_release(node.cluster)
    if release is None:
        return None
    # Chart 32 introduced the dynamic quorum.
    if release.chart.newest < (32,) or "controller.quorum.voters" in node.settings:
        return True
    version = release.values.get("kraftVersion").text()
    if version.or_else("") == "0" and not release.chart.ignores("kraftVersion"):
        return True
    return (
        None if version.is_unknown or node.incomplete_reason or node.cluster.gaps.unread else False
    )


def _static_quorum_lost(step: Step) -> Iterator[_Match]:
    for old, new in step.nodes:
        is_static = _has_static_quorum(new)
        if is_kraft(old).or_else(False) and _has_static_quorum(old) and not is_static:
            yield _Match(values={"unproven": is_static is None})
            return


def _msk_uses_kraft(step: Step) -> tuple[bool, ...]:
    """Return whether the MSK versions before and after a step run in KRaft mode."""
    return tuple(
        version.text.data.endswith("kraft") or version.range.meets(">=4")
        for version in (step.before, step.after)
    )


def _has_module_configuration(cluster: Cluster) -> bool:
    if (resource := cluster.provisioned) is None:
        return False
    module = resource.address.rpartition(resource.type)[0]
    arns = resource.arguments.get("configuration_info.arn", absent()).or_else(())
    return any(arn.startswith(REFERENCE + module) for arn in arns)


def _configuration_replaced(step: Step) -> Iterator[_Match]:
    upgrade = _msk_upgrade(step.transition)
    clusters = (step.transition.base, step.transition.head)
    if upgrade and all(map(_has_module_configuration, clusters)):
        yield _Match((*upgrade.after.origins, *step.origins))


def _configuration_name_kept(step: Step) -> Iterator[_Match]:
    old = step.transition.base.managed
    new = step.transition.head.managed
    if old and new and old.configuration_name.known_part == new.configuration_name.known_part:
        yield from _configuration_replaced(step)


def _when(holds: Callable[[Step], bool]) -> Callable[[Step], Iterable[_Match]]:
    return lambda step: [_Match()] if holds(step) else []


CONDITIONS: Mapping[str, Callable[[Step], Iterable[_Match]]] = {
    "always": lambda _: [_Match()],
    "zookeeper": _when(lambda step: any(runs_with_zookeeper(old) for old, _ in step.nodes)),
    **{name: partial(_refused_by, gate) for name, gate in GATES.items()},
    "phase-unknown": _undecided_gate,
    "early-kraft": _when(_is_early_kraft),
    "release-below-format": _release_below_format,
    "format-lowered": lambda step: _format_change(step, rises=False),
    "format-raised": lambda step: _format_change(step, rises=True),
    "migration-ends": _migration_ends,
    "setting-removed": _removed_settings,
    "kafka-unsupported": _unsupported_kafka,
    "old-api": _when(_has_old_api),
    "stored-api-unknown": lambda _: [_Match(values={"unproven": True})],
    "static-quorum-lost": _static_quorum_lost,
    "msk-to-kraft": _when(lambda step: _msk_uses_kraft(step) == (False, True)),
    "msk-to-zookeeper": _when(lambda step: _msk_uses_kraft(step) == (True, False)),
    "configuration-replaced": _configuration_replaced,
    "configuration-name-kept": _configuration_name_kept,
}
"""The conditions that rows of `changes/versions.json` can have."""
