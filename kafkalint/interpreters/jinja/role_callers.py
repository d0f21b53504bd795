"""The plays that run a role, and the variables with which they may replace its defaults.

Nothing is evaluated: without an inventory, any play of the same playbook may run on the role's
hosts. The order of precedence is that of Ansible's `VariableManager.get_vars`.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, lru_cache, partial
from posixpath import dirname, join

from kafkalint.core.errors import InputError
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.jinja.ansible_projects import Play, Projects
from kafkalint.interpreters.jinja.ansible_tasks import Step, Tasks, elements, words
from kafkalint.syntax.tree_node import Node
from kafkalint.workspace.access import Workspace


@dataclass
class Callers:
    """What the users of a role may set.

    Attributes:
        plays: The plays that run it.
        play_variables: Their `vars_files` and the vars of their other roles, which override its
            defaults.
        overrides: Facts, included variables, task variables and parameters, which also override
            its vars.
        parameters: The names of its parameters, which even override its facts.
    """

    plays: list[Play] = field(default_factory=list)
    play_variables: list[dict[str, Node]] = field(default_factory=list)
    overrides: list[dict[str, Node]] = field(default_factory=list)
    parameters: set[str] = field(default_factory=set)

    def add_play(self, play: Play, role: str) -> None:
        """Record a play that runs the role. Raises InputError."""
        self.plays.append(play)
        for step in play.steps:
            if step.directories[0] == role and step.action in ("role", "template"):
                self.overrides.append(step.variables | step.parameters)
                self.parameters.update(step.parameters)
            elif step.action == "role":
                self.play_variables += play.tasks.role_layers(step.directories[:1]).variables
        start = Step(play.node, (dirname(play.node.path),))
        for entry in elements(play.node.get("vars_files")):
            for name in words(entry):
                self.play_variables += play.tasks.possible_variables(start, name)

    def add_steps(self, steps: Iterable[Step], tasks: Tasks) -> None:
        """Record the facts and included variables of tasks. Raises InputError."""
        for step in steps:
            self.overrides += tasks.assignments(step)


def callers_of(role: str, workspace: Workspace) -> Callers:
    """Return the users of the role in a directory, except tests and examples."""
    return _search(workspace.unscoped)(role)


@lru_cache(maxsize=1)  # Each template, unit and task of a role needs the result.
def _search(workspace: Workspace) -> Callable[[str], Callers]:
    return cache(partial(_find, Projects(workspace), workspace))


def _find(projects: Projects, workspace: Workspace, role: str) -> Callers:
    callers = Callers()
    with suppress(InputError):
        tasks = Tasks(workspace)
        callers.add_steps(tasks.of_role(role), tasks)
    for project in projects.that_may_run(role):
        for playbook in project.playbooks:
            running = [play for play in playbook if _runs(play, role)]
            if not running:
                continue
            with suppress(InputError):
                for play in running:
                    callers.add_play(play, role)
                callers.overrides += project.inherited.get(running[0].node.path, ())
                for play in playbook[: playbook.index(running[-1]) + 1]:
                    callers.add_steps(play.steps, play.tasks)
    return callers


def _runs(play: Play, role: str) -> bool:
    if is_illustration(play.node.path, join(role, "_")):
        return False
    return any(step.directories[0] == role for step in play.steps if step.action == "role")
