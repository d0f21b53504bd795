"""`kafkalint can-stop`: whether nodes or zones of a running cluster can be stopped now."""

from __future__ import annotations

import gc
import json
import time
from collections.abc import Iterator
from dataclasses import replace
from itertools import groupby
from typing import Any

import click
from rich.table import Table

from kafkalint.cli import options, running_cluster
from kafkalint.cli.configured import Command
from kafkalint.cli.terminal import show, stdout_style
from kafkalint.core.errors import InputError
from kafkalint.model import Cluster
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.availability.stopping import ZONE, Stop
from kafkalint.model.facts.health.partition_state import broker_id
from kafkalint.reporters._language import plural
from kafkalint.reporters.redaction import redact_error
from kafkalint.reporters.text.paint import Paint

POLL_SECONDS = 1.0
_TASKS = ("topics", "topic settings", "brokers", "versions", "quorum", "ACLs", "log directories")
_EXIT_STATUS = {True: 0, False: 1, None: 3}
_VERDICTS = {
    True: ("✓ safe", "ready"),
    False: ("✗ not safe", "not-ready"),
    None: ("? unknown", "unconfirmed"),
}


@click.command(cls=Command, context_settings=options.SETTINGS)
@click.argument("targets", metavar="[TARGET]...", nargs=-1)
@click.option(
    "--wait",
    metavar="SECONDS",
    type=click.FloatRange(0),
    default=0,
    help="Check again until the stop is safe or this time has passed.",
)
@click.option(
    "--except-topic",
    metavar="GLOB",
    multiple=True,
    help="Topics that are listed but do not count, such as 'scratch.*'. Repeatable.",
)
@running_cluster.cluster_options
@click.option(
    "--format", type=click.Choice(["text", "json"]), default="text", help="Output format."
)
@options.color_option
@click.pass_context
def command(ctx: click.Context, /, targets: tuple[str, ...], wait: float, **params: Any) -> int:
    """Check whether nodes or zones can be stopped now. Read-only.

    TARGET is a node ID or zone:NAME. Stopping all targets together is safe if no partition goes
    offline, no working acks=all write is rejected, and a controller quorum remains. Without a
    target, every node and zone is listed, with an order for a rolling restart.

    Exit status: 0 safe (without a target: for every single node); 1 not safe; 2 usage error;
    3 unknown.
    """
    deadline = time.monotonic() + (0 if params["from_snapshot"] else wait)
    paint = Paint(stdout_style(params["color"]))
    previous = ""
    while True:
        cluster, stops = _check(ctx, targets)
        deciding = (stop for name, stop in stops.items() if targets or not name.startswith(ZONE))
        worst = max(
            deciding, key=lambda s: (s.is_safe is False, not s.is_safe, s.counts(s.unclean))
        )
        summary = paint.text(_summary(worst)).plain
        left = deadline - time.monotonic()
        if (worst.is_safe and not worst.counts(worst.unclean)) or left <= 0:
            break
        if summary != previous:
            click.echo(f"kafkalint: waiting: {summary}", err=True)
        previous = summary
        gc.collect()  # automatic collection is off, and each model has reference cycles
        time.sleep(min(POLL_SECONDS, left))
    order = [*map(broker_id, stopping.restart_order(cluster))] if cluster else []
    if params["format"] == "json":
        listed = {name: _as_json(stop) for name, stop in stops.items() if order}
        overview = {"safe": bool(worst.is_safe), "targets": listed, "restart_order": order}
        show([json.dumps(_as_json(worst) if targets else overview, indent=2)])
        if worst.unknown or worst.unclean:
            click.echo(f"kafkalint: {summary}", err=True)
    elif targets or not order:
        show(_details(next(iter(stops)), worst, paint))
    else:
        show(_overview(stops, order, paint))
    return _EXIT_STATUS[worst.is_safe]


def _check(ctx: click.Context, targets: tuple[str, ...]) -> tuple[Cluster | None, dict[str, Stop]]:
    label = ", ".join(targets) or "any node"
    globs = ctx.params["except_topic"]
    try:
        cluster, notices = running_cluster.load_cluster(ctx, *_TASKS)
    except InputError as problem:
        return None, {
            label: Stop(unknown=tuple(map(str.strip, redact_error(problem).splitlines())))
        }
    valid = stopping.targets(cluster)
    if valid and not targets:
        return cluster, {name: stopping.evaluate(cluster, [name], globs) for name in valid}
    is_partial = not valid or not cluster.running or cluster.running.quorum_error
    if not is_partial and (wrong := [name for name in targets if name not in valid]):
        raise click.UsageError(f"Unknown target '{wrong[0]}': choose from {', '.join(valid)}")
    stop = stopping.evaluate(cluster, targets or [label], globs)
    if stop.unknown:
        causes = (notice.message.partition("; ")[0] for notice in notices)
        stop = replace(stop, unknown=tuple(dict.fromkeys((*stop.unknown, *causes))))
    return cluster, {label: stop}


def _as_json(stop: Stop) -> dict[str, object]:
    return {
        "safe": bool(stop.is_safe),
        "offline": [part._asdict() for part in stop.offline],
        "refusing_writes": [part._asdict() for part in stop.refusing],
        "quorum_lost": stop.quorum_lost,
    }


def _consequences(stop: Stop) -> Iterator[tuple[str, tuple[tuple[str, int], ...]]]:
    if stop.quorum_lost:
        yield "the controller quorum would be lost", ()
    for partitions, effect in (
        (stop.offline, "go offline"),
        (stop.refusing, "reject acks=all writes"),
        (stop.unclean, "stay online but may lose records (unclean leader election)"),
    ):
        for noun, counts in (("partition", True), ("excepted partition", False)):
            if listed := tuple(part for part in partitions if stop.counts([part]) == counts):
                yield f"{plural(len(listed), noun)} would {effect}", listed
    yield from ((reason, ()) for reason in stop.unknown)


def _summary(stop: Stop) -> str:
    return "; ".join(text for text, _ in _consequences(stop))


def _details(label: str, stop: Stop, paint: Paint) -> Iterator[str]:
    yield from paint.wrap(paint.text(f"Stop {label}: ") + paint.text(*_VERDICTS[stop.is_safe]), 0)
    for text, partitions in _consequences(stop):
        yield from paint.wrap(text, 2, 4)
        for topic, parts in groupby(partitions, lambda part: part[0]):
            yield from paint.wrap(f"{topic}: {', '.join(str(part[1]) for part in parts)}", 4, 6)


def _overview(stops: dict[str, Stop], order: list[int], paint: Paint) -> Iterator[str]:
    grid = Table("target", "stop now", "reason", box=None, pad_edge=False, header_style="dim")
    for name, stop in stops.items():
        verdict = paint.text(*_VERDICTS[stop.is_safe])
        grid.add_row(paint.text(name), verdict, paint.text(_summary(stop)))
    yield from paint.render(grid)
    yield f"\nRolling restart order: {' '.join(map(str, order))}"
    yield "Run `kafkalint can-stop --wait SECONDS ID` before each stop."
