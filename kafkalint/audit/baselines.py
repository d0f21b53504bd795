"""The step that accepts the findings of a baseline file."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass, replace

from kafkalint.core import paths
from kafkalint.engine.findings import Report


@dataclass(frozen=True)
class BaselineOptions:
    """The baseline of an audit.

    Attributes:
        read_from: The path of the baseline to apply, or "".
        write_to: The path of a new baseline that accepts all findings and applies instead, or "".
        mandatory: The selectors of the findings that no baseline accepts.
        declared_names: The names of the clusters in the configuration.
    """

    read_from: str = ""
    write_to: str = ""
    mandatory: Container[str] = frozenset()
    declared_names: Container[str] = frozenset()


def with_baseline(report: Report, options: BaselineOptions, revision: str = "") -> Report:
    """Return the report with the baseline applied, which comes from a Git `revision` if given.

    Raises:
        UsageError: The file is invalid, or cannot be read or written.
    """
    if not options.read_from and not options.write_to:
        return report
    from kafkalint.engine import baseline  # most audits do not need it, nor msgspec

    if not options.write_to:
        accepted = baseline.read(options.read_from, revision, options.mandatory)
        return accepted.apply(report, options.declared_names)
    current = baseline.known(report, baseline.empty(options.write_to, options.mandatory))
    baseline.write(current)
    if paths.absolute(options.write_to) != paths.absolute(options.read_from):
        report = replace(report, unconfigured_baseline=options.write_to)
    return current.apply(report, options.declared_names)
