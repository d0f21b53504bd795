"""The further audits with which a baseline's entries are matched, or proven to be fixed."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from kafkalint.audit.options import TF_VAR, Inputs, Options
from kafkalint.audit.pipeline import audit_paths
from kafkalint.audit.units import STANDARD_INPUT
from kafkalint.core import log
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.engine.report import Report
from kafkalint.syntax.placeholders import placeholder_for
from kafkalint.workspace import disk
from kafkalint.workspace.text_cache import decode_file
from kafkalint.workspace.workspace import report_path

_REFERENCE = regex(r"""(?:\$\{?|\bvar\.|\bRef["']?:?\s+["']?)([A-Za-z_]\w*)""")
"""A variable of Compose or Terraform, or a parameter of CloudFormation."""
_JINJA = regex(r"\{[{%]([^{}]*)[}%]\}")
_NAME = regex(r"(?<![\w.])[A-Za-z_]\w*")
_BUILT_IN = regex(r"PWD|COMPOSE_\w+|item|groups|hostvars|(?:ansible|inventory)_\w+")
"""The variables that the tools set themselves, and that decide what is deployed at all."""


class BaselineAudits:
    """The `OtherAudits` of a report.

    Args:
        report: The result of an audit of files.
        paths: Its paths, with the name that `--stdin-filename` gives instead of "-".
        options: Its options.
    """

    def __init__(self, report: Report, paths: Sequence[str], options: Options) -> None:
        self._report = report
        self._paths = paths
        self._options = replace(options, progress=lambda step: None)
        self._by_directories: dict[tuple[str, ...], Report] = {}
        self._variables: dict[str, set[str]] = {}

    def of_directories(self, directories: tuple[str, ...]) -> Report:
        """Audit other paths."""
        if directories not in self._by_directories:
            self._by_directories[directories] = self._audit(directories, self._options)
        return self._by_directories[directories]

    def without_inputs(self) -> Report:
        """Audit without the variables, values and version of this run."""
        return self._without_inputs

    def with_unknown_variables(self) -> Report:
        """Audit with every variable unknown that this run was not given."""
        return self._with_unknown_variables

    def uses_variables(self, path: str) -> bool:
        """Return whether a file refers to a variable that an option can set."""
        return bool(self._variables_in(path))

    def _variables_in(self, path: str) -> set[str]:
        if path not in self._variables:
            self._variables[path] = set(_variable_names(self._text(path)))
        return self._variables[path]

    def _text(self, path: str) -> str:
        """Return a file that the audit has loaded, or "". A baseline can name any path."""
        if path not in self._report.used_paths:
            return ""
        try:
            content = self._options.contents.get(path) or disk.content(path)
            return decode_file(path, content).content
        except InputError, OSError:
            return ""

    @cached_property
    def _without_inputs(self) -> Report:
        options = replace(self._options, inputs=Inputs(), kafka_version=None)
        return self._audit(self._paths, options)

    @cached_property
    def _with_unknown_variables(self) -> Report:
        inputs = self._options.inputs
        variables = dict(inputs.variables)
        for path in sorted(self._report.used_paths):
            for name in sorted(self._variables_in(path)):
                if name not in variables and f"{TF_VAR}{name}" not in variables:
                    variables[name] = placeholder_for(name)
        options = replace(self._options, inputs=replace(inputs, variables=variables))
        return self._audit(self._paths, options)

    def _audit(self, paths: Sequence[str], options: Options) -> Report:
        if options.stdin_filename and options.stdin is not None:
            contents = {**options.contents, report_path(options.stdin_filename): options.stdin}
            options = replace(options, contents=contents)
            name = options.stdin_filename
            paths = [STANDARD_INPUT if path == name else path for path in paths]
        with log.muted():
            return audit_paths(paths, options, self._report.rules)


def _variable_names(text: str) -> Iterator[str]:
    names = _REFERENCE.findall(text)
    for expression in _JINJA.findall(text):
        names += _NAME.findall(expression)
    return (name for name in names if not _BUILT_IN.fullmatch(name))
