"""Compares the systemd unit and the Ansible tasks of a node, of which rules read only parts.

The tasks are those of the play itself, of the roles that have a node's settings or unit, of roles
such as `kafka_disks` (but not `kafka_ui`), and any other that manages disks or names a data
directory. They are compared as they are rendered for each host.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator

from kafkalint.checks.changes.keys import Difference, Fields, changed_keys
from kafkalint.core.values import Value
from kafkalint.knowledge.safe_operations import operations_of
from kafkalint.model import Node
from kafkalint.model.host_setup import Task

_UNIT = "systemd"
_TASK = "Ansible"


def changed_host(old: Node, new: Node) -> Iterator[Difference]:
    """Yield the directives, variables and tasks whose edits are not safe operations."""

    def upgraded(fields: Fields) -> Fields:
        return _with_release(fields, old.patch_release, new.patch_release)

    for difference in changed_keys("unit", upgraded(old.directives), new.directives):
        yield difference._replace(name=difference.name.removeprefix("env."), owner=_UNIT)

    before = [task._replace(arguments=upgraded(task.arguments)) for task in old.tasks]
    for old_task, new_task in _edited_tasks(before, new.tasks):
        for difference in _changed_task(old_task, new_task):
            yield difference._replace(owner=_TASK)


def _with_release(fields: Fields, old: Value[str], new: Value[str]) -> Fields:
    """Return the fields with the new release of Kafka in their paths. Rules compare versions."""
    if not old.is_known or not new.is_known:
        return fields
    return {
        path: value.map(lambda text: text.replace(old.data, new.data))
        for path, value in fields.items()
    }


def _edited_tasks(
    old: Iterable[Task], new: Iterable[Task]
) -> Iterator[tuple[Task | None, Task | None]]:
    """Pair the tasks that differ, whatever their order and file. None stands for a missing one."""
    before = {_content(task): task for task in old}
    after = {_content(task): task for task in new}
    removed = [task for content, task in before.items() if content not in after]
    added = [task for content, task in after.items() if content not in before]
    identities: tuple[Callable[[Task], Hashable], ...] = (
        lambda task: (task.module, _texts(task.arguments)),
        lambda task: (task.module, task.name),
        lambda task: task.module,
    )
    for identity in identities:
        candidates: dict[Hashable, list[Task]] = {}
        for task in added:
            candidates.setdefault(identity(task), []).append(task)
        unpaired = []
        for task in removed:
            if successors := candidates.get(identity(task)):
                yield task, successors.pop(0)
            else:
                unpaired.append(task)
        removed = unpaired
        added = [task for tasks in candidates.values() for task in tasks]
    yield from ((task, None) for task in removed)
    yield from ((None, task) for task in added)


def _content(task: Task) -> Hashable:
    return task.module, _texts(task.arguments), _texts(task.keywords)


def _texts(fields: Fields) -> Hashable:
    return frozenset((path, value.data) for path, value in fields.items())


def _changed_task(old: Task | None, new: Task | None) -> Iterator[Difference]:
    differences = changed_keys("task", _arguments(old), _arguments(new))
    if old and new:
        yield from differences
        if "any" not in operations_of("task", new.module):
            yield from changed_keys("task", old.keywords, new.keywords)
    elif new and differences:
        yield Difference(f"{new.module} task", "added", (new.origin,))
    elif old and differences:
        yield Difference(f"{old.module} task", "removed", (old.origin,))


def _arguments(task: Task | None) -> Fields:
    if task is None:
        return {}
    fields = {f"{task.module}.{path}": value for path, value in task.arguments.items()}
    return fields or {task.module: Value("", (task.origin,))}
