"""The first stage of an audit: the units that its paths and its configuration select."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from kafkalint.audit.options import Inputs, Options
from kafkalint.core.errors import UsageError
from kafkalint.core.record import Record, field
from kafkalint.workspace.workspace import report_path

STANDARD_INPUT = "-"


class AuditUnit(Record):
    """Entry points with their inputs, which are read independently of other units.

    Attributes:
        paths: The files and directories on disk. Without any, the disk is not visible.
        contents: The files that are in memory, by path.
        context: Files and directories that may complete its clusters, but select none.
        is_exact: Whether `paths` lists all of its files, so that their siblings are no context.
        areas: The paths around which files may be read (see `Boundary`).
    """

    paths: tuple[str, ...] = ()
    inputs: Inputs = Inputs()
    contents: Mapping[str, bytes] = field(default_factory=dict)
    context: tuple[str, ...] = ()
    is_exact: bool = False
    areas: tuple[str, ...] = ()


def discover(paths: Sequence[str], options: Options) -> list[AuditUnit]:
    """Return the units to audit. Raises UsageError."""
    on_disk = tuple(path for path in paths if path != STANDARD_INPUT)
    contents = {}
    if STANDARD_INPUT in paths:
        if options.stdin is None or not options.stdin_filename:
            raise UsageError('the path "-" reads standard input, which needs a file name')
        contents = {report_path(options.stdin_filename): options.stdin}
    alerts = options.configuration.alerts
    return [AuditUnit(on_disk, options.inputs, contents, alerts, areas=(*on_disk, *contents))]
