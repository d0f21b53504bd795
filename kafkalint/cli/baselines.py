"""`--baseline` and `--write-baseline`: findings that a team has accepted."""

from __future__ import annotations

import click

from kafkalint.cli.configured import configuration_of
from kafkalint.cli.options import combine_options
from kafkalint.engine.findings import Report

baseline_options = combine_options(
    click.option(
        "--baseline",
        metavar="FILE",
        type=click.Path(),
        help="Report only findings that are not in FILE.",
    ),
    click.option(
        "--write-baseline",
        metavar="FILE",
        type=click.Path(),
        envvar="KAFKALINT_WRITE_BASELINE",
        help="Accept all current findings by writing them to FILE.",
    ),
)


def apply_baseline(
    report: Report, ctx: click.Context, writes: bool = True, revision: str = ""
) -> Report:
    """Apply the baseline (read from `revision` if given), or write and apply a new one."""
    known, written = ctx.params["baseline"], writes and ctx.params["write_baseline"]
    if not known and not written:
        return report
    from kafkalint.engine import baseline

    mandatory = configuration_of(ctx).values.get("mandatory", ())
    if not written:
        return baseline.read(known, revision, mandatory).apply(report)
    today = baseline.known(report, baseline.empty(written, mandatory))
    baseline.write(today)
    return today.apply(report)
