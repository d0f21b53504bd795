"""Whether a command replaces an input of a root module, a playbook or a template."""

from collections.abc import Iterable
from typing import NamedTuple

from kafkalint.interpreters.commands.index import Assignment
from kafkalint.model.fingerprint import digest
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.doubts import Doubt, DoubtKind


class Input(NamedTuple):
    """A variable or a parameter.

    Attributes:
        deployment: The root module, the inventory or the template.
        names: Its name, and any other by which a command can set it.
        data: Its value in the files.
        is_supplied: Whether the user supplied that value.
    """

    deployment: str
    names: tuple[str, ...]
    data: object
    is_supplied: bool

    def replacement(
        self, assignments: Iterable[Assignment], workspace: Workspace, kind: DoubtKind
    ) -> Assignment | None:
        """Record the doubts about it, and return the assignment of the first that applies.

        What the user supplies stands for what a command leaves unknown, but never for a literal.
        """
        for item in assignments:
            if not self._may_be_set_by(item, workspace):
                continue
            name = "*" if "*" in item.name else self.names[0]
            own_kind = "open" if item.is_open else "contradicting" if self.is_supplied else kind
            doubt = Doubt(item.origin.plain, self.deployment, name, own_kind, digest(item.value))
            if workspace.doubts.applies(doubt):
                return item
        return None

    def _may_be_set_by(self, item: Assignment, workspace: Workspace) -> bool:
        if "*" in item.name:
            has_file = workspace.declared.var_files or workspace.var_files()
            is_exact = item.is_open and (workspace.declared.paths or workspace.variables())
            return not (self.is_supplied or has_file or is_exact)
        if item.name not in self.names or (self.is_supplied and "*" in item.value):
            return False
        text = str(self.data).lower() if isinstance(self.data, bool) else str(self.data)
        return item.value != text
