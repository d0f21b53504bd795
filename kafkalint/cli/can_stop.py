"""`kafkalint can-stop`: whether nodes or zones of a running cluster can be stopped now."""

from __future__ import annotations

import gc
import json
import time
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import groupby
from typing import TYPE_CHECKING, Literal, NamedTuple

import click
from rich.table import Table

from kafkalint.cli import options, running_cluster
from kafkalint.cli.arguments import pass_arguments
from kafkalint.cli.configured import Command
from kafkalint.cli.running_cluster import ClusterArguments
from kafkalint.cli.terminal import ColorChoice, show, stdout_style
from kafkalint.core.errors import InputError
from kafkalint.core.exit_status import ExitStatus
from kafkalint.model import Cluster
from kafkalint.model.facts.availability import stopping
from kafkalint.model.facts.availability.stopping import ZONE, Stop
from kafkalint.model.facts.nodes import broker_id
from kafkalint.reporters.localization import plural
from kafkalint.reporters.redaction import redact_error
from kafkalint.reporters.text.paint import Paint

if TYPE_CHECKING:
    from kafkalint.network.cluster_reading import TaskName

POLL_SECONDS = 1.0
_TASKS: tuple[TaskName, ...] = (
    "topics",
    "topic settings",
    "brokers",
    "versions",
    "quorum",
    "ACLs",
    "log directories",
)
_EXIT_STATUS = {True: ExitStatus.OK, False: ExitStatus.FAILED, None: ExitStatus.INCOMPLETE}
_VERDICTS = {
    True: ("✓ safe", "ready"),
    False: ("✗ not safe", "not-ready"),
    None: ("? unknown", "unconfirmed"),
}


class CanStopArguments(ClusterArguments):
    """The arguments of `kafkalint can-stop`."""

    targets: tuple[str, ...]
    wait: float
    except_topic: tuple[str, ...]
    no_probe: bool
    format: Literal["text", "json"]
    color: ColorChoice


class _Assessment(NamedTuple):
    """The result of reading the cluster once.

    Attributes:
        cluster: None if it could not be read.
        stops: The consequences of stopping each target, by its name.
        worst: The stop that decides the exit status.
    """

    cluster: Cluster | None
    stops: dict[str, Stop]
    worst: Stop


@click.command(
    cls=Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint can-stop --bootstrap kafka-1:9092",
        "kafkalint can-stop --bootstrap kafka-1:9092 3",
        "kafkalint can-stop --bootstrap kafka-1:9092 --wait 900 zone:us-east-1a",
    ),
)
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
@running_cluster.no_probe_option
@running_cluster.cluster_options
@click.option(
    "--format", type=click.Choice(["text", "json"]), default="text", help="Output format."
)
@options.color_option
@pass_arguments(CanStopArguments)
def command(ctx: click.Context, args: CanStopArguments) -> ExitStatus:
    """Check whether nodes or zones can be stopped now. Read-only.

    TARGET is a node ID or zone:NAME. Stopping all targets together is safe if no partition goes
    offline or needs an unclean election, no working acks=all write is rejected, and a controller
    quorum remains. It is unknown if a remaining broker does not serve kafkalint, or a certificate
    between the nodes has expired. Without a target, every node and zone is listed, with an order
    for a rolling restart. For a broker, the result is about its process; a warning follows if
    ZooKeeper needs its machine. Only ZooKeeper servers on the brokers' hosts are checked.

    Exit status: 0 safe (without a target: for every single node); 1 not safe; 2 usage error;
    3 unknown.
    """
    paint = Paint(stdout_style(args.color))
    cluster, stops, worst = _wait_until_safe(ctx, args, paint)
    order = [*map(broker_id, stopping.restart_order(cluster))] if cluster else []
    if args.format == "json":
        document = _as_json(worst) if args.targets else _overview_as_json(stops, worst, order)
        show([json.dumps(document, indent=2)])
        if worst.unknown or worst.unclean or worst.host_warning or worst.is_zookeeper_unchecked:
            click.echo(f"kafkalint: {paint.text(_summary(worst)).plain}", err=True)
    elif args.targets or not order:
        show(_details(next(iter(stops)), worst, paint))
    else:
        show(_overview(stops, order, paint))
    return _EXIT_STATUS[worst.is_safe]


def _wait_until_safe(ctx: click.Context, args: CanStopArguments, paint: Paint) -> _Assessment:
    """Assess the stop until it is safe, or the time of --wait has passed."""
    deadline = time.monotonic() + (0 if args.from_snapshot else args.wait)
    previous_summary = ""
    while True:
        assessment = _assess(ctx, args)
        worst = assessment.worst
        seconds_left = deadline - time.monotonic()
        if worst.is_safe or seconds_left <= 0:
            return assessment
        summary = paint.text(_summary(worst)).plain
        if summary != previous_summary:
            click.echo(f"kafkalint: waiting: {summary}", err=True)
        previous_summary = summary
        gc.collect()  # Automatic collection is off, and each model has reference cycles.
        time.sleep(min(POLL_SECONDS, seconds_left))


def _assess(ctx: click.Context, args: CanStopArguments) -> _Assessment:
    label = ", ".join(args.targets) or "any node"
    tasks: tuple[TaskName, ...] = _TASKS if args.no_probe else (*_TASKS, "peers")
    try:
        cluster, notices = running_cluster.load_cluster(ctx, args, tasks)
    except InputError as problem:
        stop = Stop(unknown=tuple(map(str.strip, redact_error(problem).splitlines())))
        return _Assessment(None, {label: stop}, stop)

    valid_targets = stopping.targets(cluster)
    if valid_targets and not args.targets:
        return _assess_each(cluster, valid_targets, args.except_topic)
    is_partial = not valid_targets or not cluster.running or cluster.running.quorum_error
    invalid_targets = [name for name in args.targets if name not in valid_targets]
    if invalid_targets and not is_partial:
        raise click.UsageError(
            f"Unknown target '{invalid_targets[0]}': choose from {', '.join(valid_targets)}"
        )

    stop = stopping.evaluate(cluster, args.targets or [label], args.except_topic)
    if stop.unknown:
        causes = (notice.message.partition("; ")[0] for notice in notices)
        stop = replace(stop, unknown=tuple(dict.fromkeys((*stop.unknown, *causes))))
    return _Assessment(cluster, {label: stop}, stop)


def _assess_each(
    cluster: Cluster, targets: Iterable[str], excepted_topics: tuple[str, ...]
) -> _Assessment:
    """Assess each node and zone alone. Only the nodes decide the exit status."""
    stops = {name: stopping.evaluate(cluster, [name], excepted_topics) for name in targets}
    node_stops = (stop for name, stop in stops.items() if not name.startswith(ZONE))
    return _Assessment(cluster, stops, max(node_stops, key=_risk))


def _risk(stop: Stop) -> tuple[bool, ...]:
    """Rank an unsafe stop above an unknown one, and that above one with a warning."""
    return stop.is_safe is False, not stop.is_safe, bool(stop.host_warning)


def _overview_as_json(stops: dict[str, Stop], worst: Stop, order: list[int]) -> dict[str, object]:
    targets = {}
    if order:
        targets = {name: _as_json(stop) for name, stop in stops.items()}
    return {"safe": bool(worst.is_safe), "targets": targets, "restart_order": order}


def _as_json(stop: Stop) -> dict[str, object]:
    return {
        "safe": bool(stop.is_safe),
        "offline": [part._asdict() for part in stop.offline],
        "refusing_writes": [part._asdict() for part in stop.refusing],
        "quorum_lost": stop.quorum_lost,
    }


def _consequences(stop: Stop) -> Iterator[tuple[str, tuple[tuple[str, int], ...]]]:
    if stop.quorum_lost:
        yield "the quorum would be lost", ()
    for partitions, effect in (
        (stop.offline, "go offline"),
        (stop.refusing, "reject acks=all writes"),
        (stop.unclean, "stay online but may lose records (unclean leader election)"),
    ):
        for noun, counts in (("partition", True), ("excepted partition", False)):
            if listed := tuple(part for part in partitions if stop.counts([part]) == counts):
                yield f"{plural(len(listed), noun)} would {effect}", listed
    yield from ((reason, ()) for reason in stop.unknown)
    if stop.host_warning:
        yield stop.host_warning, ()
    if stop.is_zookeeper_unchecked and stop.is_safe:
        yield "ZooKeeper is not checked", ()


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
