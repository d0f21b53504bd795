"""The description of an unsupported format, and the notices for a file in it."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, lru_cache

from kafkalint.core import memo, render_commands
from kafkalint.core import paths as local_paths
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.paths import directory_of
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.readers.unsupported_formats.patterns import COMMENT, TERRAFORM_FILE, compiled_marker
from kafkalint.readers.unsupported_formats.references import (
    has_own_broker,
    outputs_advice,
    stack_sources,
    starts_compose,
)
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.pulumi_previews import production_preview

RUNS_KAFKA = phrase("input.runs", product="Kafka")
SETS_UP_BROKER = phrase("input.sets-up-broker")
USE_LIVE = phrase("advice.use-live")


@dataclass(frozen=True)
class Format:
    """A way to deploy Kafka that no reader evaluates.

    Attributes:
        title: Its name in the plural.
        path: The pattern of its paths.
        markers: Patterns that must all occur outside comments. The first locates the notice.
            The last is searched first, which is fastest if it begins with a rare literal.
        command: The command that renders it, with `{file}` or `{directory}` for its path.
        project: The name of the file in whose directory the command must run. All sources below
            that directory are one deployment.
        way_out: The advice if there is no command.
        kind: "skipped" for files that usually only help to run a cluster described elsewhere.
        outputs: Readers with a path pattern for the files that describe the same cluster. They
            cover the sources below the directory that precedes the match. Property files do not
            cover a script with a broker of its own.
        unless: A pattern that shows that the markers have another purpose.
        confirm: A test of the path that needs to parse the file or to read others. It runs only
            if the markers match.
        sets_up_machines: Whether the outputs of the stack that uses it can describe the cluster.
        is_spread_over_files: Whether a deployment usually has several such files, which then count
            as one.
        is_script: Whether the reader of machines may evaluate such a file.
        words: If there are any, the markers cannot match a file without one of them.
    """

    title: Reason
    path: str
    markers: tuple[str, ...]
    command: str = ""
    project: str = ""
    way_out: Reason = USE_LIVE
    kind: NoticeKind = "unreadable"
    outputs: tuple[tuple[str, str], ...] = ()
    action: Reason = RUNS_KAFKA
    unless: str = ""
    confirm: Callable[[str, Workspace], bool] | None = None
    sets_up_machines: bool = False
    is_spread_over_files: bool = False
    is_script: bool = False
    words: tuple[bytes, ...] = ()

    def _reason(self, text: Text) -> Reason:
        sets_up_broker = PROPERTY_FILES in self.outputs and has_own_broker(text)
        action = SETS_UP_BROKER if sets_up_broker else self.action
        return phrase("input.unread-format", action=action, title=self.title)

    def _advice(self, path: str, workspace: Workspace | None) -> Reason:
        if self.sets_up_machines and workspace is not None:
            return outputs_advice(path, workspace) or self.way_out
        if not self.command:
            return self.way_out
        command = render_commands.for_path(self.command, path)
        if not self.project or workspace is None:
            return render_commands.run(command)
        directory = _project_directory(path, self.project, workspace)
        if command == render_commands.PULUMI_PREVIEW:
            command = production_preview(workspace.list(directory))
        return render_commands.run(command, directory)

    def _deployments(self, path: str, workspace: Workspace | None) -> list[str]:
        """Return the directories of the project or stacks that use a file, or else the file."""
        if workspace is None:
            return [path]
        if self.project:
            return [_project_directory(path, self.project, workspace)]
        if self.sets_up_machines and (sources := stack_sources(path, workspace)):
            return sorted({directory_of(source) for source in sources})
        if TERRAFORM_FILE.search(path):
            return [directory_of(path)]
        return [path]

    @cached_property
    def _path(self) -> re.Pattern[str]:
        return re.compile(self.path)

    def matching_line(self, path: str, content: bytes) -> int:
        """Return the line of the first marker if a file has the path and all markers, or else 0."""
        if not self._path.search(path):
            return 0
        if self.words and not any(word in content for word in self.words):
            return 0
        if not all(_search(marker, content) for marker in reversed(self.markers)):
            return 0
        code = _code(content)
        first, *others = (_search(marker, code) for marker in self.markers)
        if not first or not all(others) or (self.unless and _search(self.unless, code)):
            return 0
        return code.count(b"\n", 0, first.start()) + 1

    def notices(self, text: Text, content: bytes, workspace: Workspace | None) -> list[Notice]:
        """Return a notice for each deployment of a file in this format. `content` is its text."""
        path = text.path
        line = self.matching_line(path, content)
        if not line or (self.confirm and workspace and not self.confirm(path, workspace)):
            return []
        message = joined("; ", (self._reason(text), self._advice(path, workspace)))
        notice = Notice(self.kind, path, line, message, starts_compose=starts_compose(content))
        return [
            notice._replace(deployment=deployment)
            for deployment in self._deployments(path, workspace)
        ]


@lru_cache(maxsize=32)  # The formats share markers, and get one file after another.
def _search(marker: str, content: bytes) -> re.Match[bytes] | None:
    return compiled_marker(marker).search(content)


@memo.per_audit
def _code(content: bytes) -> bytes:
    return COMMENT.sub(b"", content)


def _project_directory(path: str, project_file: str, workspace: Workspace) -> str:
    for parent in local_paths.parents(path):
        if local_paths.normalize(local_paths.join(parent, project_file)) in workspace.list(parent):
            return parent
    return directory_of(path)


PROPERTY_FILES = ("server.properties", "")
