"""The effects of the tasks that manage topics with a module instead of a command.

Source: the modules of the collection stephensorriaux.ansible_kafka_admin. They connect to Kafka
from any host, so their playbook need not be the one that installs the brokers.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from posixpath import dirname, join

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import is_loopback
from kafkalint.interpreters.commands import TOPIC_MODULES, TOPIC_TASK, is_illustration, jobs
from kafkalint.interpreters.commands.topics import MIN_ISR
from kafkalint.interpreters.jinja.ansible_projects import Play, Projects
from kafkalint.interpreters.jinja.ansible_tasks import Step, Tasks
from kafkalint.interpreters.jinja.role_variables import RoleVariables
from kafkalint.interpreters.jinja.variables import Variables, definitions
from kafkalint.model.commands import CommandEffect, DeployedEffect
from kafkalint.readers.ansible.hosts import Host, Site
from kafkalint.readers.ansible.inventory import Inventory
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace, read_or_none

_REPLICA_ARGUMENTS = ("replica_factor", "replication_factor")
"""The collection's name, and Kafka's, which a project's own module of that name may use."""
_OMITTED = "{{ omit }}"


class TopicTasks:
    """An evaluator of topic tasks with the variables of the plays that run them."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._projects = Projects(workspace)

    def effects(self, path: str) -> list[DeployedEffect]:
        """Return the effects of the tasks in a playbook or a file of tasks, for each inventory."""
        effects: list[DeployedEffect] = []
        is_loaded = False
        with suppress(InputError):
            project = self._projects.around(path)
            playbooks = [plays for plays in project.playbooks if _runs_tasks_of(path, plays)]
            for inventory in self._inventories(path) if playbooks else ():
                for playbook in playbooks:
                    site = Site(inventory, project, ())
                    effects += _playbook_effects(path, playbook, site)
            if playbooks:
                return effects
            is_loaded = True
        try:
            role_effects = list(self._role_effects(path))
        except InputError:
            return [*effects, *self._unevaluated_effects(path)]
        if not is_loaded and not role_effects:  # A playbook has no role to fall back on.
            effects += self._unevaluated_effects(path)
        return effects + role_effects

    def _unevaluated_effects(self, path: str) -> Iterator[DeployedEffect]:
        """Yield an effect with unknown values for each topic task that a file spells out."""
        text = read_or_none(self._workspace, path)
        for line in jobs.logical_lines(text) if text else ():
            if task := TOPIC_TASK.search(line.content):
                origin = line.origin(1, 1, 1, 1)
                module = task[0].removesuffix(":")
                effect = CommandEffect(module, origin, breaks=("replication", "min-isr"))
                yield DeployedEffect(effect, path)

    def _inventories(self, path: str) -> list[Inventory]:
        """Return the nearest inventories, or else an empty one in place of the file."""
        inventories = []
        for inventory_path in self._projects.inventories_near(path):
            text = read_or_none(self._workspace, inventory_path)
            if text and not is_illustration(inventory_path, path):
                with suppress(InputError):
                    inventories.append(Inventory(text))
        return inventories or [Inventory(Text(path, ""))]

    def _role_effects(self, path: str) -> Iterator[DeployedEffect]:
        """Yield the effects of tasks that no play is seen to run, with their role's variables."""
        role = f"/{path}".rpartition("/tasks/")[0].removeprefix("/") or dirname(path)
        variables = RoleVariables(join(role, "templates/*.j2"), self._workspace)
        for step in Tasks(self._workspace).of_file(path, role):
            if _is_topic_task(step, path):
                for effect in _step_effects(step, variables):
                    yield DeployedEffect(effect, path)


def _is_topic_task(step: Step, path: str) -> bool:
    return step.action in TOPIC_MODULES and step.task.path == path


def _runs_tasks_of(path: str, plays: Iterable[Play]) -> bool:
    deployed = (play for play in plays if not is_illustration(play.node.path, path))
    return any(_is_topic_task(step, path) for play in deployed for step in play.steps)


def _playbook_effects(path: str, playbook: Iterable[Play], site: Site) -> Iterator[DeployedEffect]:
    for play in playbook:
        # One host is enough, because all of them manage the same topics.
        hosts = site.hosts(play)[:1] or [play.pattern if is_loopback(play.pattern) else ""]
        host = Host(site, hosts[0], dirname(play.node.path))
        for step in host.walk(play, hosts):
            if _is_topic_task(step, path):
                for effect in _step_effects(step, host):
                    yield DeployedEffect(effect, site.inventory.path)


def _step_effects(step: Step, variables: Variables) -> Iterator[CommandEffect]:
    nodes = definitions(step.task.get("args")) | step.arguments
    for local, _ in step.passes(variables):
        with variables.bound(local):
            arguments = {name: variables.convert(name, node).data for name, node in nodes.items()}
        if arguments.get("resource", "topic") != "topic":
            continue  # kafka_lib also manages ACLs.
        topics = arguments.get("topics", [arguments])
        for topic in topics if isinstance(topics, list) else [topics]:
            if not isinstance(topic, dict):
                yield _unresolved_effect(step)
            elif topic.get("state") != "absent":
                yield _topic_effect(step, topic)


def _topic_effect(step: Step, topic: Mapping[str, object]) -> CommandEffect:
    replicas = next((topic[name] for name in _REPLICA_ARGUMENTS if name in topic), None)
    options = topic.get("options")
    min_isr = options.get(MIN_ISR) if isinstance(options, dict) else options
    if _is_unresolved(replicas):
        return _unresolved_effect(step)
    return CommandEffect(
        step.action,
        step.task.origin,
        topic=str(topic.get("name", "")),
        replicas=_positive(replicas),
        min_isr=_positive(min_isr),
        breaks=("min-isr",) if _is_unresolved(min_isr) else (),
    )


def _unresolved_effect(step: Step) -> CommandEffect:
    return CommandEffect(step.action, step.task.origin, breaks=("replication", "min-isr"))


def _is_unresolved(data: object) -> bool:
    return data is not None and data != _OMITTED and whole_number(str(data)) is None


def _positive(data: object) -> int | None:
    number = whole_number(str(data))
    return number if number is not None and number > 0 else None
