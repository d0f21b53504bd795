"""The property files that tasks write on a host, in the table of files of `scripts`.

The table has the lines that `lineinfile` searches. The settings are kept beside it, because
rendering knows more about a template than its lines show. An edit updates those that it changes.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, replace
from posixpath import basename, dirname, join

from kafkalint.core.errors import UnreadableError
from kafkalint.core.limits import Budget
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.interpreters.jinja.ansible_tasks import (
    COMMANDS,
    EDITS,
    LINE_EDITS,
    TRUE_WORDS,
    Step,
    Tasks,
    literal_ending,
    words,
)
from kafkalint.interpreters.jinja.expressions import passes_value
from kafkalint.interpreters.jinja.templates import render_file
from kafkalint.interpreters.jinja.variables import Locals, Variables
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.property_files.recognition import is_named_properties
from kafkalint.interpreters.scripts import files
from kafkalint.interpreters.scripts.file_commands import RELEASE_ARCHIVE
from kafkalint.interpreters.scripts.files import (
    File,
    FileTable,
    Line,
    UnknownEdit,
    may_be_same,
    may_contain,
)
from kafkalint.interpreters.scripts.settings import read_properties, unknown_line
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.server_files.settings import read_settings
from kafkalint.interpreters.systemd import installed_path
from kafkalint.interpreters.words import UNKNOWN_DIRECTORY
from kafkalint.knowledge.images.distribution import sample_files
from kafkalint.readers.ansible.installation import source_paths
from kafkalint.readers.ansible.lineinfile import LineInFile, Replace, terminated
from kafkalint.syntax.placeholders import HIDDEN_COMMAND
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar
from kafkalint.workspace.access import read_or_none

_SETTING = regex(r"(?m)^\s{0,9}([\w.-]+)[\s=:]")
_RENAMES = regex(r"\b(?:ln|mv)\s")
_STRIPS_DIRECTORY = regex(r"--strip(?:-components)?[= ]1")
_DECODED_ESCAPE = regex(r"""\\[\\'"abfnrtvxuUN0-7]""")
"""An escape that Ansible decodes in the arguments of the form `name=value`."""
_OTHER_EXECUTION = ("delegate_to", "run_once", "check_mode", "args")
"""Keywords with which a task may not do on this host what its arguments show."""


@dataclass(frozen=True)
class _Run:
    """One pass of a task's loop."""

    task: Step
    variables: Variables
    local: Locals
    step: files.FileStep

    def text(self, *names: str) -> str:
        return self.variables.text(self.task.argument(*names), self.local)

    def is_set(self, name: str) -> bool:
        return self.text(name).lower() in TRUE_WORDS

    def path(self, *names: str) -> str:
        return files.absolute(self.text(*names), UNKNOWN_DIRECTORY)

    @property
    def keeps_existing_file(self) -> bool:
        arguments = self.task.arguments
        return "creates" in arguments or ("force" in arguments and not self.is_set("force"))

    @property
    def has_escapes(self) -> bool:
        module = self.task.module
        return isinstance(module, Scalar) and _DECODED_ESCAPE.search(module.text) is not None


class WrittenFiles:
    """The property files of one host. `run` raises InputError and BudgetExceeded.

    Args:
        templates: The paths of the templates of servers.
        has_line_edits: Whether any task needs the lines of a template.
    """

    def __init__(self, tasks: Tasks, templates: Collection[str], *, has_line_edits: bool) -> None:
        self._tasks = tasks
        self._templates = templates
        self._has_line_edits = has_line_edits
        self._table = FileTable()
        self._alternatives: dict[str, list[PropertyFile]] = {}  # of each path
        self._unedited: set[str] = set()  # samples and plain copies, which prove no server
        self._rendered: set[str] = set()
        self._downloads: dict[str, str] = {}
        self._links: set[str] = set()
        self._has_unknown_links = False

    def property_files(self) -> list[PropertyFile]:
        """Return the files that tasks may have rendered or edited."""
        paths = (path for path in self._alternatives if path not in self._unedited)
        return [file for path in paths for file in self._alternatives[path]]

    def run(self, task: Step, variables: Variables) -> None:
        """Apply a task. A handler counts only as an edit that may not run."""
        if task.action in COMMANDS and _RENAMES.search(task.argument("cmd", "")):
            self._has_unknown_links = True
        modules = {
            "template": self._template,
            "copy": self._copy,
            "get_url": self._download,
            "unarchive": self._unarchive,
            "file": self._link,
        }
        is_handler = task.triggers is not None
        module = None if is_handler else modules.get(task.action)
        if task.action in EDITS and self._alternatives:
            module = self._edit
        if module is None:
            return
        if task.action == "template" and not self._may_affect_servers(task):
            return
        is_plain = not is_handler and not any(task.task.get(key) for key in _OTHER_EXECUTION)
        for local, is_certain in task.passes(variables):
            step = files.FileStep(task.task.origin, is_certain and is_plain)
            module(_Run(task, variables, local, step))

    def _may_affect_servers(self, task: Step) -> bool:
        """Return whether a `template` task may render or replace a server's file.

        This evaluates nothing, because the loops of unrelated roles would use up the budget.
        """
        source = literal_ending(task.argument("src"))
        destination = literal_ending(task.argument("dest"))
        if any(_may_name(source, path) for path in self._templates):
            return True
        paths = (*self._alternatives, *self._links)
        return any(_may_name(source, path) or _may_name(destination, path) for path in paths)

    def _template(self, run: _Run) -> None:
        source = run.text("src")
        paths = self._tasks.find(run.task, "templates", source)
        is_for_properties = is_named_properties(run.text("dest"))
        paths = [path for path in paths if is_for_properties or is_named_properties(path)]
        paths = sorted(path for path in paths if path in self._templates)
        if not paths:
            self._overwrite(run, basename(source))
        for path in paths:
            if any(name.endswith("_string") for name in run.task.arguments):
                raise UnreadableError(phrase("ansible.other-delimiters"), path=path)
            if text := run.variables.workspace.read(path):
                self._render(run, text)

    def _copy(self, run: _Run) -> None:
        content = run.task.arguments.get("content")
        destination = run.text("dest")
        if isinstance(content, Scalar) and is_named_properties(destination) and not run.has_escapes:
            self._render(run, content.embedded_text())
            return
        paths = source_paths(self._tasks, run.task, run.variables, run.local)
        is_properties = len(paths) == 1 and is_named_properties(
            installed_path(paths[0], destination)
        )
        if is_properties and (text := read_or_none(run.variables.workspace, paths[0])):
            file = File.of_source(ScriptSource.of_text(text))
            self._install(run, _parsed(file, text.origin(1, 1, 1, 1)), file, is_rendered=False)
            return
        self._downloads[destination] = run.text("src")
        self._overwrite(run, basename(run.text("src")))

    def _download(self, run: _Run) -> None:
        self._downloads[run.text("dest")] = run.text("url")
        self._overwrite(run, basename(run.text("url")))

    def _link(self, run: _Run) -> None:
        name = run.path("dest", "path", "name")
        target = files.absolute(run.text("src"), join(name, ".."))
        self._has_unknown_links |= not (run.step.is_certain and files.is_exact(name))
        self._links.add(name)
        self._table.link(name, target, replace(run.step, is_certain=True))

    def _unarchive(self, run: _Run) -> None:
        source = run.text("src")
        archive = RELEASE_ARCHIVE.fullmatch(basename(self._downloads.get(source, source)))
        options = " ".join(words(run.task.arguments.get("extra_opts")))
        is_partial = "include" in run.task.arguments or "exclude" in run.task.arguments
        if not archive or is_partial or (options and not _STRIPS_DIRECTORY.fullmatch(options)):
            self._overwrite(run, "")
            return
        directory = join(run.path("dest"), "" if options else archive["directory"])
        release = archive["release"]
        origin = run.step.origin
        for path, texts in sample_files(release).items():
            file = File(tuple(Line(f"{text}\n", origin, release=release) for text in texts))
            settings = _parsed(file, origin)
            settings.release = Value(release, (origin,))
            settings.target = join(directory, path)
            self._install(run, settings, file, is_rendered=False)

    def _render(self, run: _Run, text: Text) -> None:
        variables = run.variables
        with variables.bound(run.local), variables.rendering(run.task.whitespace(variables)):
            settings = read_settings(text, variables.workspace, variables)
            file = render_file(text, variables) if self._has_line_edits else File()
        self._install(run, settings, file, is_rendered=True)

    def _install(self, run: _Run, settings: PropertyFile, file: File, *, is_rendered: bool) -> None:
        """Write a file. One that may not be written is an alternative to the previous one."""
        settings.target = settings.target or run.text("dest")
        settings.notifies = tuple(map(run.variables.text, run.task.notifies))
        path = settings.target if settings.target.endswith("}}") else settings.installed_path
        path = self._table.resolve(files.absolute(path, UNKNOWN_DIRECTORY))
        is_in_use = path in self._alternatives and path not in self._unedited
        may_not_replace = not run.step.is_certain or "{{" in run.text("src") + path
        previous = []
        if run.keeps_existing_file or (is_in_use and may_not_replace):
            previous = self._alternatives.get(path, [])
        self._alternatives[path] = [*previous, settings]
        if is_rendered:
            self._rendered.add(path)
            self._unedited.discard(path)
        elif not is_in_use:
            self._unedited.add(path)

        if previous:
            file = terminated(self._table.read(path)).followed_by(file, run.step)
        if previous or settings.incomplete_reason:
            file = file.invalidated(run.step.origin)
        self._table.write(path, file, files.FileStep(run.step.origin))

    def _overwrite(self, run: _Run, name: str) -> None:
        """Record a task that writes unknown text to `dest`, or to `name` in that directory."""
        destination = self._table.resolve(run.path("dest"))
        below = files.absolute(name, destination)
        for path in list(self._alternatives):
            is_covered = may_be_same(destination, path) or may_contain(below, path)
            # Roles copy many files next to the template of a server.
            if path in self._rendered:
                is_covered = path in (destination, below) or (not name and dirname(path) == below)
            if is_covered:
                self._make_unknown(path, run)

    def _edit(self, run: _Run) -> None:
        path = self._table.resolve(run.path("path", "dest", "destfile", "name"))
        if not (is_named_properties(path) or path.endswith("}}") or path in self._alternatives):
            return
        is_evaluated = run.task.action in LINE_EDITS
        by_name = not is_evaluated or (self._has_unknown_links and path not in self._alternatives)
        for other in list(self._alternatives):
            if may_be_same(other, path) or (by_name and basename(other) == basename(path)):
                step = run.step if other == path else replace(run.step, is_certain=False)
                if is_evaluated:
                    self._edit_line(other, replace(run, step=step))
                else:
                    self._edit_otherwise(other, run)
        if is_evaluated:
            self._unedited.discard(path)

    def _edit_line(self, path: str, run: _Run) -> None:
        before = self._table.read(path)
        parse = _replace_edit if run.task.action == "replace" else _line_edit
        try:
            after = parse(run, self._table.budget).applied(before, run.step)
        except UnknownEdit:
            self._make_unknown(path, run)
            return
        self._table.write(path, after, files.FileStep(run.step.origin))
        for settings in self._alternatives[path]:
            _update(settings, before, after)

    def _edit_otherwise(self, path: str, run: _Run) -> None:
        """Make the settings unknown that a module which is not evaluated may change."""
        keys = _SETTING.findall(run.text("block"))
        if not keys:
            self._make_unknown(path, run)
            return
        origin = run.step.origin
        lines = File.of_text("".join(f"\n{key}={HIDDEN_COMMAND}\n" for key in keys), origin)
        self._table.append(path, lines, files.FileStep(origin, is_certain=False))
        for settings in self._alternatives[path]:
            settings.settings.update(dict.fromkeys(keys, unknown(_edited_by(run), origin)))

    def _make_unknown(self, path: str, run: _Run) -> None:
        self._table.invalidate(path, run.step)
        if path in self._unedited:
            del self._alternatives[path]
            self._unedited.remove(path)
        for file in self._alternatives.get(path, ()):
            file.settings = dict.fromkeys(file.settings, unknown(_edited_by(run), run.step.origin))
            file.incomplete_reason = _edited_by(run)
            file.is_open = True


def _may_name(ending: str, path: str) -> bool:
    """Return whether a name with this ending may be that of a file, or of a directory above it."""
    return f"{ending}/" in f"{path}/" or ending.endswith(literal_ending(path))


def _edited_by(run: _Run) -> Reason:
    return phrase("ansible.task-edits", action=run.task.action)


def _line_edit(run: _Run, budget: Budget) -> LineInFile:
    """Return a `lineinfile` task. Raises UnknownEdit if it may change any setting."""
    pattern = run.text("regexp", "regex") or re.escape(run.text("search_string"))
    state = run.text("state") or "present"
    options = run.text("backrefs") + run.text("firstmatch") + run.text("search_string")
    if "{{" in pattern + options or state not in ("present", "absent") or run.has_escapes:
        raise UnknownEdit
    line = _rendered_line(run)
    if unknown_line(line):
        raise UnknownEdit
    if not line.lines and not (pattern and state == "absent"):
        raise UnknownEdit
    return LineInFile(
        lines=line.lines if state == "present" else (),
        pattern=pattern,
        literal=line.text.removesuffix("\n"),
        budget=budget,
        has_position=run.text("insertbefore", "insertafter") not in ("", "EOF"),
        backrefs=run.is_set("backrefs") and state == "present",
        firstmatch=run.is_set("firstmatch"),
    )


def _replace_edit(run: _Run, budget: Budget) -> Replace:
    """Return a `replace` task. Raises UnknownEdit if it may change any setting."""
    pattern = run.text("regexp").removeprefix("(?m)")  # The module always sets this flag.
    node = run.task.arguments.get("replace")
    replacement = File()
    if isinstance(node, Scalar):
        with run.variables.bound(run.local):
            replacement = render_file(node.embedded_text(), run.variables)
    is_certain = all(line.is_certain for line in replacement.lines)
    if not pattern or "{{" in pattern or run.has_escapes or not is_certain:
        raise UnknownEdit
    origin = replacement.lines[0].origin if replacement.lines else run.step.origin
    has_section = bool(run.text("after") or run.text("before"))
    return Replace(pattern, replacement.text, origin, budget, has_section)


def _rendered_line(run: _Run) -> File:
    node = run.task.arguments.get("line") or run.task.arguments.get("value")
    if not isinstance(node, Scalar):
        return File()
    with run.variables.bound(run.local):
        file = render_file(node.embedded_text(), run.variables)
    supplier = run.variables.resolve(node.text, run.local) if passes_value(node.text) else None
    if supplier is not None:  # The whole line comes from a variable or a loop.
        origin = node.origin.supplied_by(supplier.origins)
        file = File(tuple(replace(line, origin=origin) for line in file.lines))
    return terminated(file if file.lines else File.of_text("\n", node.origin))


def _parsed(file: File, anchor: Origin) -> PropertyFile:
    result = PropertyFile(anchor.path, anchor)
    read_properties(file, result)
    return result


def _update(file: PropertyFile, before: File, after: File) -> None:
    """Apply the difference between two states of a file's lines to its settings."""
    base = _parsed(before, file.anchor)
    head = _parsed(after, file.anchor)
    for key in base.settings | head.settings:
        value = head.settings.get(key)
        if value == base.settings.get(key):
            continue
        file.replaced.pop(key, None)
        if value is None:
            file.settings.pop(key, None)
            continue
        file.settings[key] = value
        if value.is_known and key in head.replaced:
            file.replaced[key] = head.replaced[key]
