"""What an audit was asked to check, which limits what it shows about a baseline."""

from collections.abc import Callable, Container, Sequence
from typing import Protocol

from kafkalint.core import paths as local_paths
from kafkalint.core.record import Record
from kafkalint.core.values import is_piped
from kafkalint.engine.baseline.entries import NO_INPUTS
from kafkalint.engine.report import Report


class OtherAudits(Protocol):
    """Audits that differ from the present one in their paths or inputs. Each runs at most once."""

    def of_directories(self, directories: tuple[str, ...]) -> Report:
        """Audit other paths."""

    def without_inputs(self) -> Report:
        """Audit without the variables, values and version of this run."""

    def with_unknown_variables(self) -> Report:
        """Audit with every variable unknown that this run was not given."""

    def uses_variables(self, path: str) -> bool:
        """Return whether a file refers to a variable that an option can set."""


class Scope(Record):
    """What an audit was asked to check. By default, that includes no file.

    Attributes:
        declared_names: The names of all declared clusters, including those not audited.
        paths: The files and directories that the user named.
        is_excluded: Returns whether the user excludes a path.
        is_never_checked: Returns whether the configuration does, so that no audit reads it.
        searched_files: Returns the files at `paths` that were offered to the readers.
        selects_clusters: Whether only some of the clusters at `paths` were asked for.
        discovers: Whether clusters are audited without being declared.
        inputs: The options that supply values or settings to this run only, with the paths of
            their files and the names of their variables, but never a value.
        other_audits: Further audits of the files; None for running clusters.
    """

    declared_names: Container[str] = ()
    paths: Sequence[str] = ()
    is_excluded: Callable[[str], bool] = lambda path: False
    is_never_checked: Callable[[str], bool] = lambda path: False
    searched_files: Callable[[], Sequence[str]] = tuple
    selects_clusters: bool = False
    discovers: bool = True
    inputs: str = NO_INPUTS
    other_audits: OtherAudits | None = None

    def excludes(self, path: str) -> bool:
        """Return whether the user excludes a file or a directory."""
        return self.is_excluded(path) or self.is_excluded(f"{path}/")

    def includes(self, path: str) -> bool:
        """Return whether the audit was asked about a file or a directory."""
        if self.excludes(path):
            return False
        if is_piped(path):
            return "-" in self.paths
        return any(local_paths.is_within(path, parent) for parent in self.paths)
