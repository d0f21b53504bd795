"""The files around the ones that are judged, read at most once.

Every path is "as in the report": relative to the working directory with "/", or absolute
where the file is outside of it. Nothing but regular files of an honest size is ever opened,
because the paths come from the configuration that is judged.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from kafkalint.core.errors import InputError, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.syntax.text import Text, decode
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.git import TrackedFiles
from kafkalint.workspace.walk import Walk

if TYPE_CHECKING:
    from kafkalint.readers.kubernetes.helm.local_charts import RenderedChart

_ADDRESS_OF_MODULE = regex(rb'"Source"\s*:\s*"(?:[^"\\]|\\.)*+"')
"""In the list of what `terraform init` has fetched; it may have a login."""
_OF_VALUES = regex(r"\.(?:env(?:\.[\w-]+)?|tfvars(?:\.json)?|ya?ml|toml|properties)\Z")
"""Files that tools take values from by their name, which may change what others say."""
_VARIABLE = regex(r"""(?ms)^\s{0,8}"?([\w-]+)"?\s*[:=]\s*(.*?)(?=^\s{0,8}"?[\w-]+"?\s*[:=]|\Z)""")
"""A variable of a file in Terraform's language, and all that it is set to."""
_QUOTED = regex(r'"((?:[^"\\\n]|\\.)++)"?')
_WORD = regex(r"""[^\s"'\\/:=,;@?&\[\]{}]{5,}""")
_FIRST_OF_MARKS = (b"\xef", b"\xff", b"\xfe", b"\x00")


def report_path(path: str) -> str:
    """`path` as reports name it: normalised, relative to the working directory, with "/"."""
    path = os.path.normpath(path)
    if os.path.isabs(path):
        here = os.getcwd()
        if path == here:
            return "."
        if not path.startswith(here):  # it may lead here through a link: /tmp is one on macOS
            folder, name = os.path.split(path)
            real = os.path.join(disk.real_path(folder), name)
            path = real if real.startswith(os.path.join(here, "")) else path
        if path.startswith(os.path.join(here, "")):
            path = path[len(os.path.join(here, "")) :]
    return path.replace(os.sep, "/")


class Files:
    """The Workspace of one audit: the disk, with given contents (stdin) laid over it."""

    def __init__(
        self,
        variables: Mapping[str, str] | None = None,
        contents: Mapping[str, bytes] | None = None,
        var_files: Sequence[str] = (),
        boundary: Boundary | None = None,
    ) -> None:
        self._boundary = boundary or Boundary(files=var_files)
        self._var_files = tuple(var_files)
        self._raw_variables = variables or {}
        self._variables = {
            name: without_secret(name, text) for name, text in (variables or {}).items()
        }
        self._contents = {report_path(path): content for path, content in (contents or {}).items()}
        self.concealed: set[str] = set()
        self.left_out: set[Notice] = set()
        self.beside: frozenset[str] = frozenset()  # claimed files that the user did not name
        self.is_excerpt = False  # single files were named: what is elsewhere may matter to them
        self.is_private = False  # the files in work may hold secrets that a stranger is not to see
        self.charts: list[RenderedChart] = []
        self._texts: dict[str, Text | InputError | None] = {}
        self._folders: dict[str, tuple[str, ...]] = {}

    def take(self, path: str, content: bytes) -> Text:
        """The text of a file whose `content` is at hand already. Raises UnreadableError."""
        text = self._texts.get(path)
        if text is None:
            text = self._texts[path] = _decode(path, content)
        if isinstance(text, InputError):
            raise text
        return text

    def read(self, path: str) -> Text | None:
        path = report_path(path)
        if self.is_private:
            self._boundary.refuse_changed(path)
        if path not in self._texts:
            self._texts[path] = self._load(path)
        elif self._texts[path] is not None and path not in self._contents:
            self._boundary.refuse_private(path)  # it was taken to be judged, not for others to read
        text = self._texts[path]
        if isinstance(text, InputError):
            if _OF_VALUES.search(path):
                self.leave_out(path, text)
            raise text
        return text

    def leave_out(self, path: str, problem: InputError) -> None:
        if self._boundary.base or not isinstance(problem, SyntaxProblem):
            self.left_out.add(Notice("unreadable", path, problem.line, problem.message))

    def list(self, folder: str) -> Sequence[str]:
        folder = report_path(folder or ".")
        if folder not in self._folders:
            self._folders[folder] = self._scan(folder)
        return self._folders[folder]

    def folders(self, folder: str) -> Sequence[str]:
        return self._boundary.files_in(report_path(folder or "."), or_folders=True)

    def below(self, folder: str) -> Sequence[str]:
        """The paths of all files below a folder, without those that hold no configuration."""
        walk = Walk(report_path(folder or "."), Excluded(), self._boundary, gitignore=False)
        return [step.path for step in walk if not self.is_hidden(step.path)]

    def chart_around(self, path: str) -> str | None:
        """The folder of the Helm chart that a file is part of, the outermost of several."""
        folder, chart = os.path.dirname(path), None
        while True:
            if os.path.join(folder, "Chart.yaml") in self.list(folder):
                chart = folder
            elif chart is not None and os.path.basename(folder) != "charts":
                return chart
            if folder == os.path.dirname(folder):
                return chart
            folder = os.path.dirname(folder)

    def refusal(self, path: str) -> str:
        return self._boundary.refusal(report_path(path or "."))

    def is_hidden(self, path: str) -> bool:
        return path not in self._texts and self._boundary.is_hidden(path)

    def trust_group(self, path: str) -> str:
        """See `Boundary.trust_group`; standard input is the user's own."""
        return "" if path in self._contents else self._boundary.trust_group(path)

    @property
    def tracked(self) -> TrackedFiles:
        return self._boundary.tracked

    def repository(self, path: str) -> str:
        return disk.repository(os.path.dirname(path) or ".") or os.getcwd()

    def is_ignored(self, path: str) -> bool:
        return self.tracked.ignores(path)

    def is_rendered(self, chart: str) -> bool:
        return any(each.has(chart) for each in self.charts)

    def rendered(self) -> Sequence[str]:
        return [each.folder for each in self.charts if each.has(each.folder)]

    def variables(self) -> dict[str, str]:
        return self._variables

    def supplied_texts(self, only_private: bool = False) -> dict[str, str]:
        """What the user gave, each text with the name that is shown instead.

        With `only_private`, nothing of files that Git tracks as they are, which anyone can read.
        """
        variables = [*self._raw_variables.items()]
        for path in self._var_files:
            with suppress(InputError):
                text = self.var_file(path)
                if text and (not only_private or self.is_withheld(path)):
                    variables += _VARIABLE.findall(text.content)
        return {
            text: f"‹{name}›"
            for name, value in variables
            for text in (value, *_QUOTED.findall(value))
        }

    def supplied_pieces(self) -> dict[str, str]:
        """The words of what only the user has, each with the name that is shown instead.

        A stranger's file can have a value cut up as a path, a mount or a listener. Words that other
        files or their paths have, too, are known to all.
        """
        supplied = self.supplied_texts(only_private=True)
        own = {report_path(path) for path in self._var_files}
        texts = (each for each in self._texts.values() if isinstance(each, Text))
        known = [f"{each.path}\n{each.content}".lower() for each in texts if each.path not in own]
        return {
            written: name
            for text, name in supplied.items()
            for word in _WORD.findall(text)
            if not any(word.lower() in each for each in known)
            for written in (word, word.lower(), word.upper())
        }

    def is_withheld(self, var_file: str) -> bool:
        return bool(self._boundary.trust_group(var_file))

    def var_files(self) -> Sequence[str]:
        return self._var_files

    def var_file(self, path: str) -> Text | None:
        try:
            return self.take(report_path(path), self.source(report_path(path)))
        except (FileNotFoundError, NotADirectoryError):
            return None

    def source(self, path: str) -> bytes:
        """The bytes of a file as they stand now. Raises what `disk.content` does."""
        content = self._contents.get(path)
        return self._boundary.content(path) if content is None else content

    def content(self, path: str) -> str | None:
        """The characters of a file that was read during this audit, None for any other."""
        text = self._texts.get(path)
        return text.content if isinstance(text, Text) else None

    def contents(self) -> Sequence[str]:
        """The characters of every file that was read."""
        return [text.content for text in self._texts.values() if isinstance(text, Text)]

    def _load(self, path: str) -> Text | InputError | None:
        try:
            content = self._contents.get(path)
            if content is None:
                content = self._boundary.content_for_others(path)
            if os.path.basename(path) == "modules.json":
                content = _ADDRESS_OF_MODULE.sub(b'"Source":""', content)
            return _decode(path, content)
        except (FileNotFoundError, NotADirectoryError):
            return None
        except InputError as error:
            return error

    def _scan(self, folder: str) -> tuple[str, ...]:
        inside = "" if folder == "." else folder
        here = {path for path in self._contents if os.path.dirname(path) == inside}
        paths = here.union(self._boundary.files_in(folder))
        return tuple(sorted(paths))


def as_utf8(content: bytes) -> bytes:
    """What a byte order mark announces (UTF-16 from Windows) as UTF-8, the mark taken off."""
    if content[:1] not in _FIRST_OF_MARKS:
        return content
    try:
        return decode("", content).content.encode()
    except InputError:
        return content


def _decode(path: str, content: bytes) -> Text | InputError:
    try:
        return decode(path, content, disk.largest(content))
    except InputError as problem:
        return problem
