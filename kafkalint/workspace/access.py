"""The interface through which readers and interpreters access files."""

from collections.abc import Hashable, Iterable, Sequence, Set
from typing import Protocol

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import Reason
from kafkalint.core.values import Origin
from kafkalint.syntax.text import Text
from kafkalint.workspace.doubts import Doubts
from kafkalint.workspace.workspace import DeclaredInputs


class Workspace(Protocol):
    """The only way for readers to access other files, such as includes and env files."""

    doubts: Doubts
    searches: dict[Hashable, Sequence[str]]

    def __hash__(self) -> int: ...

    @property
    def unscoped(self) -> Workspace:
        """The workspace that this one shares with the other readers of its unit."""

    def read(self, path: str) -> Text | None:
        """Return the text at a normalised path, or None if there is no such file.

        Raises UnreadableError if the file exists but cannot be read.
        """

    def loaded_size(self, path: str) -> int:
        """Return the number of characters of a file that was read, or else 0."""

    def source(self, path: str) -> bytes:
        """Return a file's bytes, only to search them for keywords. Raises InputError or OSError."""

    def searchable_text(self, path: str) -> str:
        """Return what can be salvaged of an invalid file, only to search it for keywords."""

    def below(self, directory: str) -> Sequence[str]:
        """Return the paths of possible configuration files at any depth below `directory`."""

    def script_programs(self, directory: str) -> Sequence[str]:
        """Return the paths of the source code below `directory` that may script a deployment."""

    def list(self, directory: str) -> Sequence[str]:
        """Return the sorted paths of the files directly in `directory`."""

    def directories(self, directory: str) -> Sequence[str]:
        """Return the paths of the directories directly in `directory`."""

    def refusal(self, path: str) -> Reason:
        """Return why access to `path` is denied, or "" if it is allowed.

        A denial records a notice and does not reveal whether the path exists.
        """

    def is_hidden(self, path: str) -> bool:
        """Return whether the existence of `path` must be hidden from expressions."""

    def repository(self, path: str) -> str:
        """Return the absolute path of the file's repository, or the working directory."""

    def trust_group(self, path: str) -> str:
        """Return a name if the file is private to the CI job of a pull request, or else ""."""

    def is_ignored(self, path: str) -> bool:
        """Return whether Git ignores the file."""

    def is_excluded(self, path: str) -> bool:
        """Return whether the user has excluded the file, so that no search may find it."""

    def may_be_tracked(self, path: str) -> bool:
        """Return whether Git tracks the file; outside Git, whether it exists."""

    def rendered(self) -> Sequence[str]:
        """Return the directories of the Helm charts that are audited in rendered form."""

    def variables(self) -> dict[str, str]:
        """Return the variables supplied with --var-file."""

    @property
    def declared(self) -> DeclaredInputs:
        """The inputs of the declared cluster; empty for discovered ones."""

    @property
    def named_files(self) -> frozenset[str]:
        """The single files on the command line or in a declaration."""

    def conceal(self, *texts: str) -> None:
        """Record values that the files declare as secrets and that must never be printed."""

    @property
    def concealed(self) -> Set[str]:
        """The values that were passed to `conceal`."""

    def conceal_at(self, *places: Origin) -> None:
        """Record where the files declare secrets, so that all that derives from them is hidden."""

    def mark_sensitive(self, variable: str) -> None:
        """Record the name of a variable that is declared as a secret, even if it is unused."""

    def leave_out(self, path: str, problem: InputError) -> None:
        """Record that a deployment uses a file that cannot be loaded, unless it is a template."""

    def record_unreadable(self, path: str, problem: InputError, others: Iterable[str] = ()) -> None:
        """Record that a file cannot be loaded, so that what it may declare becomes unknown."""

    def var_file(self, path: str) -> Text | None:
        """Return the text of one of `var_files`, even if `read` denies access to it.

        Raises InputError if the file cannot be read.
        """

    def is_withheld(self, var_file: str) -> bool:
        """Return whether the variable file must be withheld from untrusted files."""

    def var_files(self) -> Sequence[str]:
        """Return the paths of the Terraform .tfvars files supplied with --var-file."""

    def terraform_workspace(self) -> str:
        """Return the Terraform workspace of the declaration or of --tf-var-env, or ""."""


def read_or_none(workspace: Workspace, path: str) -> Text | None:
    """Return the text at `path`, or None if the file is missing or unreadable."""
    try:
        return workspace.read(path)
    except InputError:
        return None
