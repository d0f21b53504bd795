"""`kafkalint check`: audit the deployments that files describe."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from functools import partial
from typing import Any

import click

from kafkalint.audit import Inputs, audit_with_sources
from kafkalint.audit.options import with_variables
from kafkalint.cli import options, outcome
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.outcome import apply_baseline, baseline_options
from kafkalint.cli.progress import progress
from kafkalint.cli.verbose import verbose_option
from kafkalint.core.errors import UsageError
from kafkalint.core.record import replace
from kafkalint.engine.findings import Report
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk
from kafkalint.workspace.workspace import report_path


@click.command(cls=Command, context_settings=options.SETTINGS)
@options.paths_argument
@options.environment_option
@options.format_option
@click.option(
    "--edits", is_flag=True, help="Add verified edits to JSON and SARIF reports (slower)."
)
@options.fail_on_option
@options.require_ready_option
@options.select_options
@options.pedantic_option
@options.kafka_version_option
@options.rules_option
@options.cluster_option
@config_options
@verbose_option
@options.display_options
@click.option(
    "--var-file",
    "var_files",
    metavar="FILE",
    type=click.Path(),
    multiple=True,
    envvar="KAFKALINT_VAR_FILE",
    help="Values for unset variables: NAME=value lines or .tfvars. Repeatable.",
)
@click.option(
    "--values",
    metavar="FILE",
    type=click.Path(exists=True, dir_okay=False),
    multiple=True,
    help="Check local Helm charts with this values file. Repeatable; the last file wins.",
)
@click.option(
    "--tf-var-env",
    is_flag=True,
    help="Read Terraform variables from TF_VAR_NAME in the environment, as Terraform does.",
)
@baseline_options
@click.option(
    "--since",
    metavar="REVISION",
    default="",
    help="Report only findings that are not in this Git revision, such as main.",
)
@options.exclude_options
@click.option(
    "--no-suppressions", is_flag=True, help="Also report findings that are suppressed by comments."
)
@click.option(
    "--suppressions-from",
    metavar="REVISION",
    default="",
    is_eager=True,
    help="Honour only suppressions and the configuration of this Git revision, such as a pull "
    "request's base.",
)
@click.option("--stdin-filename", metavar="NAME", help="Check standard input as this file.")
@options.allow_incomplete_option
@click.pass_context
def command(ctx: click.Context, /, **params: Any) -> int:
    """Check Kafka deployments described by files.

    PATH is a file or directory (default: the current directory); - reads the piped output of
    Terraform, Pulumi, CDK, Helm, Kustomize, Compose or kubectl.

    Exit status: 0 nothing at or above --fail-on; 1 findings; 2 usage error; 3 nothing to
    check was found, or a Kafka file could not be read.
    """
    args = outcome.Arguments(**params)
    outcome.check_output_directories(args.outputs)
    if args.since and "-" in args.paths and not args.stdin_filename:
        raise click.UsageError("--since cannot compare piped input: Git has no earlier version.")
    piped = _stdin(args.paths, args.stdin_filename)

    chosen = outcome.audit_options(
        ctx,
        suppressions=not args.no_suppressions,
        suppressions_from=args.suppressions_from,
        inputs=Inputs(values=tuple(map(report_path, args.values))),
        stdin=piped,
        progress=ctx.with_resource(progress()),
        stdin_filename=args.stdin_filename or "",
    )
    supply = partial(with_variables, tf_var_env=args.tf_var_env)
    chosen = supply(chosen, args.var_files)
    report, sources = audit_with_sources(args.paths, chosen)
    if not args.since and not args.suppressions_from:
        return outcome.deliver(apply_baseline(report, ctx), args, chosen.progress, sources)
    from kafkalint.audit.pull_requests import PullRequest

    pull_request = PullRequest(report, args.paths, chosen, args.var_files, supply)
    base = args.since or args.suppressions_from
    report = pull_request.with_base_assumption(base)
    if args.suppressions_from:
        report = pull_request.limit_suppressions(report, args.suppressions_from)
    if not args.since or not args.suppressions_from:  # else only what is in the base is known
        report = apply_baseline(report, ctx, revision=args.suppressions_from)
    else:
        report = _label_baseline(report, ctx, args.suppressions_from)
    if args.since:
        report = pull_request.mark_old_findings(report, args.since)
    report = pull_request.add_effects(report, base)
    report = pull_request.guard_coverage(report, base)
    fails = partial(outcome.fails, fail_on=args.fail_on)
    report = pull_request.apply_trailers(report, base, fails, args.allow_incomplete)
    return outcome.deliver(report, args, chosen.progress, sources)


def _label_baseline(report: Report, ctx: click.Context, revision: str) -> Report:
    """Label the findings that the baseline lists, without accepting any."""
    try:
        findings = apply_baseline(report, ctx, writes=False, revision=revision).findings
    except UsageError:  # the change may be the repair of this file
        return report
    return replace(report, findings=tuple(finding._replace(new=True) for finding in findings))


def _stdin(paths: Sequence[str], filename: str | None) -> bytes | None:
    if "-" not in paths:
        if filename:
            raise click.UsageError("--stdin-filename only applies to standard input: use PATH '-'.")
        return None
    if not filename and sys.stdin.isatty():
        return b""  # report the formats instead of waiting for a pipe that does not exist
    content = sys.stdin.buffer.read(MAX_BYTES + 1)
    if len(content) > MAX_BYTES:
        content += sys.stdin.buffer.read(max(0, disk.size_limit(content) - MAX_BYTES))
    return content
