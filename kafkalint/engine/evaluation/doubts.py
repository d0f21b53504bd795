"""The reasons why the inputs do not prove the result of a rule.

A report states only what the inputs prove. See `UnreadInput` in `kafkalint.model`.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property

from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.problems import Problem
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster, Entity, Node, Quorum, Topic, Transition
from kafkalint.model.data_coverage import uncovered_program
from kafkalint.model.entity import owning_node
from kafkalint.model.inputs import UnreadInput, repair_advice

_SETTINGS_GROUPS = ("settings", "listeners", "encryption", "quorum", "monitoring", "zookeeper")
"""The groups of rules that can only pass if a running node reports all its settings."""


class Doubts:
    """The doubts about the results for one cluster. `NO_REASON` means that there is none."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster

    def about_pass(self, rule: Rule, entity: Entity) -> Reason:
        """Return why finding no problem in an entity proves nothing."""
        cluster = self._cluster
        if cluster.running is None:
            if cluster.gaps.unread and cluster.unread_values:
                return _with_hint(cluster.unread_values)
            return NO_REASON
        if isinstance(entity, Topic) and entity.kind == "internal" and entity.placement.is_absent:
            return entity.cluster.gaps.unknown_topics_reason  # It may exist, with other settings.
        if isinstance(entity, Node) and rule.group in _SETTINGS_GROUPS:
            return entity.incomplete_reason
        return NO_REASON

    def about_failure(self, rule: Rule, code: str, entity: Entity, location: Origin) -> Reason:
        """Return why the value at the primary location of a failure may not be deployed."""
        if isinstance(entity, Transition):
            return NO_REASON
        unread = self._cluster.unread_values
        if unread and location.path in unread.default_files:
            return _with_hint(unread)
        for caveat in self._cluster.gaps.caveats:
            if (rule.id, code) in caveat.problems:
                return joined("; ", (caveat.reason, caveat.advice))
        errors = self._cluster.gaps.invalid_files
        # These rules combine the cluster's files, so an invalid one may have what they miss.
        if errors and (rule.group == "monitoring" or self._may_lack_nodes(entity)):
            return joined("; ", (errors[0].reason, repair_advice(errors[0].reason)))
        return NO_REASON

    def _may_lack_nodes(self, entity: Entity) -> bool:
        cause = self._cluster.gaps.unknown_nodes_reason
        return isinstance(entity, (Cluster, Quorum)) and bool(repair_advice(cause))

    def about_breakage(
        self, entity: Entity, problem: Problem, locations: Sequence[Origin], *, is_removal: bool
    ) -> Reason:
        """Return why the files do not prove that an entity is broken, and how to decide it."""
        if self._cluster.running is not None:
            return NO_REASON
        program = uncovered_program(entity)
        if program and not is_removal:
            return phrase("unknown.no-data-use-live", source=program)
        for value in problem.values.values():
            if isinstance(value, Value) and value.is_unknown:
                hint = phrase("advice.supply-value")
                return _with_hint(UnreadInput(value.reason, hint))
        for location in locations:
            if unread := self._overriding_inputs.get(location):
                return _with_hint(unread)
        if self._cluster.gaps.unread:
            return _with_hint(self._cluster.gaps.unread[0])
        return NO_REASON

    def with_unread_overrides(self, entity: Entity) -> Iterator[tuple[Cluster, Reason]]:
        """Yield the cluster as a script may start it, first with each key and then with all.

        Only the keys that the entity's node lacks count. Their values are unknown.
        """
        node = entity if isinstance(entity, Node) else owning_node(entity)
        overrides = self._cluster.gaps.unread_overrides
        if not isinstance(node, Node) or node.software != "kafka":
            return
        missing = [key for key in overrides if key not in node.settings]
        if not missing:
            return
        for keys in dict.fromkeys((*((key,) for key in missing), tuple(missing))):
            supplied = {key: unknown(overrides[key], node.anchor) for key in keys}
            reason = _with_hint(UnreadInput(overrides[keys[0]]))
            yield self._cluster.with_settings(node, supplied), reason

    @cached_property
    def _overriding_inputs(self) -> dict[Origin, UnreadInput]:
        """The unread inputs, by the location of each setting that they can override."""
        inputs = {}
        for node in self._cluster.nodes:
            for unread in node.unread:
                for location in _overridable_locations(node, unread):
                    inputs[location] = unread
        return inputs


def _with_hint(unread: UnreadInput) -> Reason:
    return joined("; ", (unread.reason, unread.hint))


def _overridable_locations(node: Node, unread: UnreadInput) -> list[Origin]:
    locations = []
    if unread.keys is None:  # It can set anything, and defaults are located at the node.
        locations.append(node.anchor)
        locations.extend(node.switched_off.values())
        if node.settings_anchor:
            locations.append(node.settings_anchor)
    for key, value in node.settings.items():
        is_overridable = unread.keys is None or key in unread.keys
        if is_overridable and value.origins:
            locations.append(value.origins[0])
    return locations
