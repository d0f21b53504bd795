"""What sources are given, and what they make of it: files, their surroundings, and clusters."""

from __future__ import annotations

import importlib
import posixpath
from collections.abc import Callable, Sequence
from typing import NamedTuple, Protocol

from kafkalint.core.errors import InputError
from kafkalint.core.notices import Notice
from kafkalint.core.record import Record, field
from kafkalint.core.values import Value
from kafkalint.model import Alert, Cluster, ScrapeTarget
from kafkalint.syntax.text import Text


class SourceFile(NamedTuple):
    """A file that a source claimed. `named` where the user asked for it, else it is context.

    `chart` is the folder of the Helm chart that rendered the text: all of it is applied together.
    """

    path: str  # relative to the working directory, with "/"
    text: Text
    named: bool = True
    chart: str | None = None

    @property
    def folder(self) -> str:
        """The folder whose files are applied together."""
        return posixpath.dirname(self.path) if self.chart is None else self.chart


class Workspace(Protocol):
    """The files around: sources read env files, includes, mounted files through it alone."""

    def read(self, path: str) -> Text | None:
        """The text at `path` (normalised, like SourceFile.path), None where there is none.

        Raises UnreadableError where it is there and cannot be read.
        """

    def list(self, folder: str) -> Sequence[str]:
        """The paths of the files directly in `folder`, sorted; empty where there is none."""

    def folders(self, folder: str) -> Sequence[str]:
        """The paths of the folders directly in `folder`; empty where there is none."""

    def refusal(self, path: str) -> str:
        """Why this check may not read the file or folder `path`, "" where it may.

        A notice says so, as it does for what `read` refuses: whether it exists stays unknown.
        """

    def is_hidden(self, path: str) -> bool:
        """Whether no expression may learn that there is a file at `path`."""

    def repository(self, path: str) -> str:
        """The absolute path of the repository around a file, or else of the working directory."""

    def is_ignored(self, path: str) -> bool:
        """Whether Git ignores the file `path`: it stays on this machine."""

    def is_rendered(self, chart: str) -> bool:
        """Whether the templates of the Helm chart in this folder are judged as rendered."""

    def rendered(self) -> Sequence[str]:
        """The folders of all such charts."""

    def variables(self) -> dict[str, str]:
        """Variables that the user gave with --var-file; empty otherwise."""

    concealed: set[str]
    """Texts that are never shown, whatever becomes of them: the files declare them secrets."""

    def leave_out(self, path: str, problem: InputError) -> None:
        """Say that the values in a file do not count, which other tools may read all the same.

        What is wrong in its own syntax is refused by them, too, unless a stranger wrote it so that
        only kafkalint fails.
        """

    def var_file(self, path: str) -> Text | None:
        """One of `var_files`, which `read` may refuse to other files. Raises InputError."""

    def is_withheld(self, var_file: str) -> bool:
        """Whether a stranger wrote the files, who is not to learn what this one says."""

    def var_files(self) -> Sequence[str]:
        """Files given with --var-file that are in a language of their own: Terraform's .tfvars."""


def readable(workspace: Workspace, path: str) -> Text | None:
    """The text at `path`, None where there is none or where it cannot be read."""
    try:
        return workspace.read(path)
    except InputError:
        return None


class Reading(Record):
    """What a source made of its files.

    `alerts` and `scrape_targets` are those that no file gives to a cluster: they watch the clusters
    around them. `sought` are the addresses at which programs look for Kafka.
    `consumed` are paths of files read as part of something else (a server.properties
    mounted into a service), which no other source should judge again.
    """

    clusters: list[Cluster] = field(default_factory=list)
    alerts: list[Alert] = field(default_factory=list)
    scrape_targets: list[ScrapeTarget] = field(default_factory=list)
    sought: list[Value[str]] = field(default_factory=list)
    notices: list[Notice] = field(default_factory=list)
    consumed: set[str] = field(default_factory=set)

    def add(self, other: Reading) -> None:
        """Take in what a source made of other files."""
        self.clusters.extend(other.clusters)
        self.alerts.extend(other.alerts)
        self.scrape_targets.extend(other.scrape_targets)
        self.sought.extend(other.sought)
        self.notices.extend(other.notices)
        self.consumed.update(other.consumed)

    def cut_short(self, path: str, reason: str) -> None:
        """Say that the audit leaves out a part of what a file describes."""
        self.notices.append(Notice("unreadable", path, 0, reason))


def reader(module: str) -> Callable[[Sequence[SourceFile], Workspace], Reading]:
    """`read_files` of a module, which is imported where a source has files to read."""

    def read(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
        reading: Reading = importlib.import_module(module).read_files(files, workspace)
        return reading

    return read
