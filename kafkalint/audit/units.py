"""The first stage of an audit: the units that its paths and its configuration select."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from kafkalint import readers
from kafkalint.audit.configuration import Declaration, is_within
from kafkalint.audit.options import Inputs, Options, is_tfvars, read_var_file
from kafkalint.core.errors import InputError, UsageError
from kafkalint.core.notices import MISSING_PATH, Notice
from kafkalint.core.record import Record, field, replace
from kafkalint.workspace import discovery, disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.exclusion import Excluded
from kafkalint.workspace.workspace import Files, report_path

STANDARD_INPUT = "-"


class AuditUnit(Record):
    """Entry points with their inputs, which are read independently of other units.

    Attributes:
        paths: The files and directories on disk.
        contents: The files that are in memory, by path.
        context: Files and directories that may complete its clusters, but select none.
        is_exact: Whether `paths` lists all of its files, so that their siblings are no context.
        areas: The paths around which files may be read. Without any, the disk is not visible.
        declaration: The entry of the configuration that defines it.
        is_requested: Whether its clusters are audited. Others only take part in linking.
        notices: Why it cannot be read.
    """

    paths: tuple[str, ...] = ()
    inputs: Inputs = Inputs()
    contents: Mapping[str, bytes] = field(default_factory=dict)
    context: tuple[str, ...] = ()
    is_exact: bool = False
    areas: tuple[str, ...] = ()
    declaration: Declaration | None = None
    is_requested: bool = True
    notices: tuple[Notice, ...] = ()

    @property
    def is_piped(self) -> bool:
        """Whether it is standard input without a file name."""
        return not self.areas and self.declaration is None


def discover(paths: Sequence[str], options: Options) -> list[AuditUnit]:
    """Return a unit for the files at `paths`, for piped input and for each declared cluster there.

    Raises:
        UsageError: If `options.cluster` is not declared, or standard input is missing.
    """
    on_disk = tuple(path for path in paths if path != STANDARD_INPUT)
    units, contents = [], {}
    if STANDARD_INPUT in paths:
        if options.stdin is None:
            raise UsageError("this command does not read standard input")
        if options.stdin_filename:
            contents = {report_path(options.stdin_filename): options.stdin}
        else:
            units.append(_piped(options.stdin, options.inputs))
    if options.cluster:
        options.configuration.declaration(options.cluster)
        if units:
            raise UsageError("--cluster does not apply to standard input")
    if areas := (*on_disk, *contents):
        alerts = options.configuration.alerts
        discovers = options.configuration.discovers and not options.cluster
        selected = AuditUnit(
            on_disk, options.inputs, contents, alerts, areas=areas, is_requested=discovers
        )
        units += [selected, *_DeclaredUnits(selected, options)]
    return units


def _piped(content: bytes, inputs: Inputs) -> AuditUnit:
    try:
        return AuditUnit(inputs=inputs, contents=readers.piped_files(content), is_exact=True)
    except InputError as problem:
        return AuditUnit(notices=(Notice("unreadable", problem.path, 0, problem.message),))


class _DeclaredUnits:
    """The units of the declared clusters that concern the selected files."""

    def __init__(self, selected: AuditUnit, options: Options) -> None:
        self._selected = selected
        self._options = options
        self._root = os.path.relpath(options.configuration.directory or ".")
        self._areas = (self._root, *selected.areas)

    def __iter__(self) -> Iterator[AuditUnit]:
        selected = self._selected.areas
        for declaration in self._options.configuration.clusters.values():
            paths = tuple(self._expand(declaration))
            own = (*paths, *declaration.input_files, *declaration.alerts)
            is_near = any(is_within(path, selected) for path in own) or any(
                is_within(path, own) for path in selected
            )
            name = self._options.cluster
            is_requested = name == declaration.name if name else is_near
            # An edit must not harm any other cluster that uses the file.
            if paths and (is_requested or is_near or self._options.writes):
                yield replace(self._unit(declaration, paths), is_requested=is_requested)

    def _expand(self, declaration: Declaration) -> Iterator[str]:
        for path in declaration.paths:
            pattern = declaration.patterns.get(path)
            yield from (pattern and [*filter(pattern.match, self._claimed)]) or [path]

    def _unit(self, declaration: Declaration, paths: tuple[str, ...]) -> AuditUnit:
        for path in (*paths, *declaration.input_files):
            if not disk.exists(path):
                message = f"{path} {MISSING_PATH.format(declaration.name)}"
                location = self._options.configuration.path, declaration.line
                notice = Notice("unreadable", *location, message)
                return AuditUnit(declaration=declaration, notices=(notice,))
        try:
            variables = self._variables(declaration)
        except UsageError as problem:
            notice = Notice("unreadable", problem.path, problem.line, problem.message)
            return AuditUnit(declaration=declaration, notices=(notice,))
        supplied = self._options.inputs
        inputs = replace(
            supplied,
            variables={**supplied.variables, **variables},
            values=(*declaration.values, *supplied.values),
        )
        related = () if declaration.is_list else self._related_files(paths)
        context = (*declaration.alerts, *related)
        return AuditUnit(paths, inputs, {}, context, declaration.is_list, self._areas, declaration)

    def _variables(self, declaration: Declaration) -> dict[str, str]:
        variables: dict[str, str] = {}
        for path in declaration.var_files:
            try:
                variables |= read_var_file([path], self._options.suppressions_from)
            except UsageError:
                if not is_tfvars(path):  # which the reader loads itself
                    raise
        for name, value in declaration.variables.items():
            variables[name] = value if isinstance(value, str) else json.dumps(value)
        return variables

    def _related_files(self, paths: Sequence[str]) -> list[str]:
        """Return the files elsewhere to which those at `paths` can refer by name."""
        own = {x for path, names in self._claimed.items() if is_within(path, paths) for x in names}
        sources = (source for source in readers.load() if source.NAME in own)
        wanted = {name for source in sources for name in readers.traits(source).context}
        related = (path for path, names in self._claimed.items() if not wanted.isdisjoint(names))
        return [path for path in related if self._files.enclosing_chart(path) is None]

    @cached_property
    def _files(self) -> Files:
        return Files(boundary=Boundary(self._areas))

    @cached_property
    def _claimed(self) -> dict[str, tuple[str, ...]]:
        """The readers of each file below the configuration's directory."""
        options = self._options
        excluded = Excluded(options.exclude, options.configuration.excluded)
        result = discovery.discover(
            [self._root], readers.claims([]), excluded, None, options.gitignore
        )
        return {report_path(os.path.relpath(file.path)): file.sources for file in result.files}
