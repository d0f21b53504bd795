"""`kafkalint check`: audit the deployments that files describe."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from functools import partial
from typing import Any

import click

from kafkalint.audit import audit_with_sources
from kafkalint.audit.baselines import with_baseline
from kafkalint.cli import options, outcome
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.outcome import baseline_of, baseline_options
from kafkalint.cli.progress import progress
from kafkalint.cli.verbose import verbose_option
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk
from kafkalint.workspace.workspace import as_utf8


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
@options.input_options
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
@click.option(
    "--stdin-filename",
    metavar="NAME",
    type=LocalPath(readable=False),
    help="Check standard input as this file.",
)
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
        stdin=piped,
        progress=ctx.with_resource(progress()),
        stdin_filename=args.stdin_filename or "",
    )
    report, sources = audit_with_sources(args.paths, chosen)
    if args.since or args.suppressions_from:
        from kafkalint.audit.pull_requests import PullRequestOptions, check_pull_request

        pull_request = PullRequestOptions(
            fails=partial(outcome.fails, fail_on=args.fail_on),
            since=args.since,
            allow_incomplete=args.allow_incomplete,
            baseline=baseline_of(ctx),
            var_files=args.var_files,
            tf_var_env=args.tf_var_env,
        )
        report = check_pull_request(report, args.paths, chosen, pull_request)
    else:
        report = with_baseline(report, baseline_of(ctx))
    return outcome.deliver(report, args, chosen.progress, sources)


def _stdin(paths: Sequence[str], filename: str | None) -> bytes | None:
    if "-" not in paths:
        if filename:
            raise click.UsageError("--stdin-filename only applies to standard input: use PATH '-'.")
        return None
    if not filename and sys.stdin.isatty():
        return b""  # report the formats instead of waiting for a pipe that does not exist
    content = sys.stdin.buffer.read(MAX_BYTES + 1)
    if len(content) <= MAX_BYTES:
        return content
    limit = disk.size_limit(content)
    content += sys.stdin.buffer.read(limit - MAX_BYTES)
    if len(content) > limit:
        return content  # the audit reports its size
    return as_utf8(content)  # a large plan would not fit in memory in both encodings
