"""The edits of a cluster that its provisioning tool is told not to apply."""

from collections.abc import Iterable

from kafkalint.checks.changes.arguments import ChangedArgument, ignored_arguments
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.visible import visible
from kafkalint.engine.evaluation.locations import IsInRepository, locations_of
from kafkalint.model import Cluster, Transition
from kafkalint.model.provisioning import without_keys


def notices(transitions: Iterable[Transition], is_in_repository: IsInRepository) -> list[Notice]:
    """Return a notice for each ignored edit, and for each crash. They are not yet redacted."""
    found: list[Notice] = []
    for transition in transitions:
        head = transition.head
        with crashes.contained(found, "comparing its cluster", head.anchor.path):
            for change in ignored_arguments(transition):
                found.append(_notice(change, head, is_in_repository))
    return list(dict.fromkeys(found))  # The instances of a resource share their line.


def _notice(change: ChangedArgument, head: Cluster, is_in_repository: IsInRepository) -> Notice:
    location = locations_of(change.origins or (head.anchor,), head, is_in_repository)[0]
    infrastructure = head.source.infrastructure
    is_pulumi = infrastructure is not None and infrastructure.stack.tool == "pulumi"
    message = phrase(
        "comparison.ignored-edit",
        argument=visible(change.path.rpartition(".")[2]),
        resource=visible(without_keys(change.address)),
        option="ignoreChanges" if is_pulumi else "ignore_changes",
    )
    return Notice("compared", location.path, location.line, message)
