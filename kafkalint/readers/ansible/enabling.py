"""The systemd units that tasks start, but that nothing enables.

systemd reads the section [Install] only for `systemctl enable` (systemd.unit(5)), so such a unit
does not start after a reboot.
"""

import re
from collections.abc import Collection, Sequence
from functools import partial

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.jinja.ansible_tasks import SERVICE_MODULES, Step, joined_text
from kafkalint.interpreters.jinja.variables import Variables
from kafkalint.syntax.comments import without_comments
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace

_STARTS = regex(r"systemctl (?:re)?start ([\w.@ -]+)")
_ENABLES = regex(
    r"systemctl\b.{0,200}?(?:enable|preset|add-)|\.(?:wants|requires)\b|chkconfig|@reboot|^enable "
    r"|special_time|rc\.local",
    re.MULTILINE,
)
_ENABLING_ARGUMENT = regex(r"""(?<![\w.])enabled["']?[:=]""")
_DEPENDENCY = regex(r"(?m)^(?:Wants|Requires|BindsTo|Upholds)=.*")
_MANAGES_SERVICES = regex(r"(?i)systemd|service|kafka")
_ANY_UNIT = "{{"


class Enabling:
    """What the tasks of one host start and may enable."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._starts: dict[str, Origin] = {}
        self._enabled: list[str] = []  # unit names, and commands with them

    def add(self, step: Step, variables: Variables, *, is_run: bool) -> None:
        """Record a task or a handler. One that is not seen to run may only enable a unit."""
        started: list[str] = []
        if step.action in SERVICE_MODULES:
            started = self._run_service_module(step, variables)
        elif step.action == "missing_role" and _MANAGES_SERVICES.search(step.argument("")):
            self._enabled.append(_ANY_UNIT)
        elif "systemctl" in (source := joined_text(step.module)) or _ENABLES.search(source):
            for local, _ in step.passes(variables):
                command = variables.text(source, local)
                if _ENABLES.search(command):
                    self._enabled.append(command)
                started += " ".join(_STARTS.findall(command)).split()
        if is_run:
            for name in started:
                self._starts.setdefault(service_name(name), step.task.origin)

    def _run_service_module(self, step: Step, variables: Variables) -> list[str]:
        """Record the units that a task may enable, and return those that it only starts."""
        started = []
        keywords = (step.task, *step.enclosing)
        has_more = step.task.get("args") or any(node.get("module_defaults") for node in keywords)
        for local, _ in step.passes(variables):
            text = partial(variables.text, local=local)
            name = text(step.argument("name", "service", "unit")) or _ANY_UNIT
            if has_more or text(step.argument("enabled")).lower() not in ("", "false", "no"):
                self._enabled.append(name)
            elif text(step.argument("state")) in ("started", "restarted"):
                started.append(name)
        return started

    def lone_start(self, service: str, evaluated: Collection[str]) -> Origin | None:
        """Return the task that starts a service, unless a task or another file may enable it.

        Args:
            service: Its `service_name`.
            evaluated: The files of the tasks that were recorded.
        """
        start = self._starts.get(service)
        if start is None or any(
            _ANY_UNIT in text or _names(text, service) for text in self._enabled
        ):
            return None
        return start if all(path in evaluated for path in self._files(service, start)) else None

    def _files(self, service: str, start: Origin) -> Sequence[str]:
        """Return the files of the repository that may enable a service, by a text search."""
        workspace = self._workspace
        top = file_search.repository_root(start.path, workspace)
        key = Enabling, top, service
        if key not in workspace.searches:
            may_enable = partial(_may_enable, service)
            paths = (path for path in workspace.below(top) if not path.endswith(".md"))
            workspace.searches[key] = [
                path for path in paths if file_search.mentions(path, may_enable, workspace)
            ]
        return workspace.searches[key]


def service_name(unit: str) -> str:
    """Return the name of a unit without its instance and suffix."""
    return unit.removesuffix(".service").partition("@")[0]


def _names(text: str, service: str) -> bool:
    return service in text and bool(re.search(rf"(?<![\w-]){re.escape(service)}(?![\w-])", text))


def _may_enable(service: str, text: str) -> bool:
    if service not in text:
        return False
    code = without_comments(text)
    if _names(" ".join(_DEPENDENCY.findall(code)), service):
        return True
    has_module = any(module in code for module in SERVICE_MODULES)
    return bool(_ENABLES.search(code) or (has_module and _ENABLING_ARGUMENT.search(code)))
