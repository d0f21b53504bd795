"""A Compose project: the files that are run together, merged into one tree of services."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple, TypeVar

from kafkalint.core.budget import Budget, BudgetExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, known, unknown
from kafkalint.knowledge.secrets.detection import is_sensitive
from kafkalint.readers.containers.compose.projects.documents import Documents
from kafkalint.readers.containers.compose.projects.interpolation import (
    Variables,
    VariableValue,
    interpolate,
)
from kafkalint.readers.containers.compose.projects.merge import dependencies
from kafkalint.readers.containers.files import join
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar

T = TypeVar("T")

MAX_LAYERS = 100
"""Files that include files, services that extend services: more of them are a mistake."""

MAX_ITEMS = 2_000
"""Ports, volumes or variables of one service."""

_STEPS_A_LINE = 10

SECTIONS = ("services", "volumes", "networks", "secrets", "configs")

_ASSIGNED = regex(r"""(?<![\w.-])([\w.-]{1,200})=\\?["']?\$\{?(\w+)""")
"""An option within a text that gets a variable: -Djavax.net.ssl.keyStorePassword=${PIN}."""


class Scope(NamedTuple):
    """What a file's relative paths start from, and the variables that it sees."""

    folder: str
    variables: Variables


class Project:
    """The files in order, `root` with their merged sections, and how to read each file's part.

    `headings` are the files' `services` keys. `overlay` is the last file where it is laid over
    a base that stands by itself too; `partial` says why there may be more services than are
    written here, `missing` what a service extends in vain; `extended` are services that others
    of their file extend. `used` are files read as a part of it (env files, Dockerfiles…),
    `inline` the contents of configs by a made-up path. `is_cut_short` where there is more
    than the `budget` and the other limits allow, and a notice says so.
    """

    def __init__(self, documents: Documents, root: Mapping) -> None:
        self.documents = documents
        self.root = root
        self.name = ""
        self.budget = Budget()
        self.is_cut_short = False
        self.files: list[str] = []
        self.scopes: dict[str, Scope] = {}
        self.services: dict[str, Entry] = {}
        self.headings: dict[str, Origin] = {}
        self.overlay = ""
        self.stack = False
        self.partial = ""
        self.missing: dict[str, str] = {}
        self.extended: set[str] = set()
        self.used: set[str] = set()
        self.inline: dict[str, Scalar] = {}
        self._awaited: dict[tuple[str, str], Value[str]] | None = None
        self._followers: dict[str, list[str]] | None = None
        self.names_in: dict[frozenset[str], frozenset[str]] = {}  # of all services in networks
        self.env_files: dict[tuple[str, bool], dict[str, VariableValue | None]] = {}

    def take(self, path: str, root: Mapping, scope: Scope) -> None:
        """Make the file at `path` a part of the project."""
        self.scopes[path] = scope
        self.files.append(path)
        for name, value in scope.variables.items():
            if is_sensitive(name):
                self.documents.workspace.concealed.add(value.text)
        services = root.entries.get("services")
        if services is not None:
            self.headings[path] = Origin(services.key.path, services.key.span, "services")

    def value(self, scalar: Scalar, logical: str = "", via: tuple[Origin, ...] = ()) -> Value[str]:
        """The interpolated text of `scalar`, with the places that it came through."""
        return self.text(scalar.text, scalar, (Origin(scalar.path, scalar.span, logical), *via))

    def entry_value(self, entry: Entry, logical: str, via: tuple[Origin, ...] = ()) -> Value[str]:
        """The same for the value of `entry`, located with its key; unknown for no scalar."""
        origins = (place(entry, logical), *entry.via, *via)
        if isinstance(entry.value, Scalar):
            return self.text(entry.value.text, entry.value, origins)
        return unknown(f"{entry.key.text} is not a single value", *origins)

    def text(self, text: str, written: Node, origins: tuple[Origin, ...]) -> Value[str]:
        """`text`, interpolated as the file is in which `written` stands."""
        if written.path in self.documents.conditional and self.is_conditional(written):
            return unknown("depends on a condition of the template", *origins)
        if "$" not in text:
            return Value(text, origins)
        variables = self.scopes[written.path].variables
        for key, name in _ASSIGNED.findall(text):
            if name in variables and is_sensitive(key):
                self.documents.workspace.concealed.add(variables[name].text)
        value = self.interpolate(text, variables, written)
        literal = value.text in (text, text.replace("$$", "$"))
        how = Provenance.EXPLICIT if literal else Provenance.SUPPLIED
        return Value(value.text, (*origins, *value.origins), how)

    def interpolate(self, text: str, variables: Variables, written: Node | Origin) -> VariableValue:
        """`text` with its variables resolved, as it is where the budget does not reach."""
        try:
            return interpolate(text, variables, self.budget)
        except BudgetExceeded as problem:
            self._report(problem, written)
            return VariableValue(text)

    def affords(self, steps: int, written: Node | Origin) -> bool:
        """Whether the budget reaches for what stands at `written`, which takes so many `steps`."""
        try:
            self.budget.spend(steps)
        except BudgetExceeded as problem:
            self._report(problem, written)
            return False
        return True

    def affords_reading(self, text: Text) -> bool:
        """Whether the budget reaches for a file that each of many services may read again."""
        steps = _STEPS_A_LINE * text.content.count("\n")
        return self.affords(steps, text.origin(1, 1, 1, 1))

    def first(self, items: Iterable[T], what: str, written: Node | Origin) -> Iterator[T]:
        """The `items`, up to a plausible number; a notice says where there are more."""
        for count, item in enumerate(items):
            if count == MAX_ITEMS:
                self.cut_short(f"only the first {MAX_ITEMS:,} {what} are checked", written)
                return
            yield item

    def cut_short(self, message: str, written: Node | Origin) -> None:
        """Say that the audit leaves out a part of what is written here."""
        self.is_cut_short = True
        line = written.span.line if written.span else 0
        self.documents.notices.append(Notice("unreadable", written.path, line, message))

    def _report(self, problem: BudgetExceeded, written: Node | Origin) -> None:
        """Say where the budget ended, once."""
        if self.budget.is_open:
            self.budget.is_open = False
            self.cut_short(str(problem), written)

    def plain(self, node: Node | None) -> str:
        """The interpolated text of a scalar, "" for anything else."""
        if not isinstance(node, Scalar) or node.is_null:
            return ""
        return self.text(node.text, node, ()).data or ""

    def path(self, relative: str, written: Node) -> str:
        """A path as `workspace.read` takes it, from one that stands in the file of `written`."""
        return join(self.scopes[written.path].folder, relative)

    def awaited(self, service: str, condition: str) -> Value[str]:
        """The first service whose `depends_on` waits for this one in that condition."""
        if self._awaited is None:
            self._awaited = {}
            for name, other in self.services.items():
                after = (
                    other.value.mapping("depends_on") if isinstance(other.value, Mapping) else None
                )
                for entry in after or ():
                    if isinstance(entry.value, Mapping):
                        stage = self.plain(entry.value.get("condition"))
                        value = known(name, place(entry, f"services.{name}.depends_on"))
                        self._awaited.setdefault((entry.key.text, stage), value)
        return self._awaited.get((service, condition), absent())

    def programs_after(self, service: str) -> tuple[str, ...]:
        """The programs that the project builds itself and starts after this service.

        Those on the host's network are left out.
        """
        if self._followers is None:
            self._followers = {}
            for other in self.services.values():
                node = other.value
                if isinstance(node, Mapping) and "build" in node and "network_mode" not in node:
                    for name in dependencies(node):
                        self._followers.setdefault(name, []).append(other.key.text)
        return tuple(self._followers.get(service, ()))

    def is_conditional(self, written: Node) -> bool:
        """A template's condition or loop may leave it out, or repeat it."""
        lines = self.documents.conditional.get(written.path)
        return lines is not None and written.span.line in lines

    def section(self, name: str) -> Mapping:
        """A top-level section, empty where there is none."""
        return self.root.mapping(name) or Mapping(self.files[0], self.root.span)


def place(entry: Entry, logical: str) -> Origin:
    """Where `entry` stands, as `Entry.origin` says it, with its logical place."""
    return Origin(entry.key.path, entry.span, logical)
