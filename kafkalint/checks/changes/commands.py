"""Compares the calls of Kafka's tools that a deployment runs, as an init service or a job does.

An added or edited call acts on the running cluster, and removing one undoes nothing. The files do
not prove that a call runs, so a deleted topic or a shorter retention is only possible.
"""

from collections.abc import Iterator
from dataclasses import replace

from kafkalint.checks.changes.keys import Difference
from kafkalint.core.values import Value
from kafkalint.model import Topic, Transition
from kafkalint.model.commands import Operation
from kafkalint.model.facts import once
from kafkalint.model.facts.topics import common_broker_value, topic_setting, topics_by_name


@once
def added_operations(transition: Transition) -> list[Operation]:
    """Return the calls of the head that the base does not have."""
    if not transition.is_between_revisions:
        return []
    deployed = {operation.digest for operation in transition.base.gaps.operations}
    return [item for item in transition.head.gaps.operations if item.digest not in deployed]


def altered_topics(transition: Transition) -> Iterator[tuple[Topic, Topic]]:
    """Yield each topic whose known settings an added call alters, before and after that call."""
    for operation in added_operations(transition):
        if old := _compared_topic(transition, operation):
            settings = {key: Value(text, (operation.origin,)) for key, text in operation.settings}
            yield old, replace(old, settings=old.settings | settings).attach(transition.head)


def unchecked_operations(transition: Transition) -> Iterator[Difference]:
    """Yield the added calls that are no safe operations, and that no rule compares."""
    for operation in added_operations(transition):
        is_compared = operation.deleted_topic or _compared_topic(transition, operation)
        if not is_compared and not _is_addition(transition, operation):
            yield Difference(operation.program, "added", (operation.origin,), "command")


def _compared_topic(transition: Transition, operation: Operation) -> Topic | None:
    topic = topics_by_name(transition.base).get(operation.altered_topic)
    if topic is None or not operation.settings:
        return None
    is_known = all(topic_setting(topic, key).is_known for key, _ in operation.settings)
    return topic if is_known else None


def _is_addition(transition: Transition, operation: Operation) -> bool:
    """Return whether a call adds a user or a narrow grant, or configures a topic that is added."""
    base = transition.base
    if operation.user:
        return all(operation.user != other.user for other in base.gaps.operations)
    if operation.is_narrow_grant:
        # Otherwise the first ACL of a resource denies it to everyone else.
        return not common_broker_value(transition.head, "allow.everyone.if.no.acl.found").is_true
    topic = topics_by_name(transition.head).get(operation.altered_topic)
    is_created = topic is not None and not topic.incomplete_reason
    return is_created and operation.altered_topic not in topics_by_name(base)
