"""Measure the time and memory of `kafkalint live`, and compare them with two baselines.

    python bench/live.py [--rounds N] [--topics N] [--partitions N] [--bootstrap HOST:PORT]

The cluster has three real brokers, 2,000 topics, 10,000 partitions, ACLs and consumer groups.
Every command is a fresh process. Rounds are interleaved and medians are compared, so read the
ratios. kafkalint may take at most 1.5 times as long as the bare admin calls (`live_bare.py`), must
be at least 10 times as fast as Kafka's own scripts, and may use at most 300 MB. The exit status is
1 if a target is missed, or if kafkalint and the bare calls read different data.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE))

import live_cluster  # noqa: E402

import kafka_scripts  # noqa: E402  isort: skip
from harness.installation import install  # noqa: E402
from harness.releases import NEWEST  # noqa: E402

SLOWER_THAN_BARE, FASTER_THAN_SCRIPTS, MAX_MEGABYTES = 1.5, 10, 300
TIMEOUT = 1800


class Cost(NamedTuple):
    """The wall-clock and CPU seconds of a command. The CPU time excludes the brokers."""

    clock: float
    cpu: float


def timed(command: list[str], expected_statuses: tuple[int, ...]) -> tuple[Cost, str]:
    """Run a command, and return its cost and output. Exit if its status is unexpected."""
    before, started = os.times(), time.perf_counter()
    result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=TIMEOUT)
    seconds, after = time.perf_counter() - started, os.times()
    if result.returncode not in expected_statuses:
        raise SystemExit(f"{command} ended with {result.returncode}:\n{result.stderr[-2000:]}")
    cpu = sum(after[2:4]) - sum(before[2:4])
    return Cost(seconds, cpu), result.stdout


def kafkalint(bootstrap: str, *extra: str) -> list[str]:
    start = [sys.executable, "-m", "kafkalint"]
    return [*start, *live_arguments(bootstrap, *extra)]


def live_arguments(bootstrap: str, *extra: str) -> list[str]:
    return ["live", "--bootstrap", bootstrap, "--env", "production", *extra]


def snapshot_counts(bootstrap: str, directory: Path) -> dict[str, int]:
    """Return the numbers of topics, partitions and other objects in kafkalint's snapshot."""
    path = directory / "snapshot.json"
    timed(kafkalint(bootstrap, "--no-probe", "--snapshot", str(path)), (0, 1))
    snapshot = json.loads(path.read_bytes())
    groups = [group.get("offsets") or () for group in snapshot["groups"]]
    return {
        "partitions": sum(len(topic["partitions"]) for topic in snapshot["topics"]),
        "topics": len(snapshot["topics"]),
        "groups": len(snapshot["groups"]),
        "acls": len(snapshot["acls"]),
        "topic settings": sum(len(topic["configs"]) for topic in snapshot["topics"]),
        "offsets": sum(map(len, groups)),
    }


def watch(bootstrap: str, directory: Path) -> dict[str, Any]:
    """Return the peak memory and the request counts of one audit."""
    target = directory / "watched.json"
    program = [sys.executable, str(HERE / "live_watched.py"), str(target)]
    timed([*program, *live_arguments(bootstrap)], (0, 1))
    watched: dict[str, Any] = json.loads(target.read_text(encoding="utf-8"))
    return watched


def compare(commands: dict[str, list[str]], rounds: int) -> dict[str, Cost]:
    """Run the commands in interleaved rounds, and return the median cost of each."""
    costs: dict[str, list[Cost]] = {name: [] for name in commands}
    for _ in range(rounds):
        for name, command in commands.items():
            costs[name].append(timed(command, (0, 1))[0])
    return {
        name: Cost(*map(statistics.median, zip(*samples, strict=True)))
        for name, samples in costs.items()
    }


def run_scripts(commands: dict[str, list[str]]) -> dict[str, tuple[float, int]]:
    """Return each script's duration in seconds and the number of objects that it lists."""
    results = {}
    for name, command in commands.items():
        cost, printed = timed(command, (0,))
        results[name] = cost.clock, printed.count(kafka_scripts.OUTPUT_MARKERS[name])
    return results


def show(name: str, figure: str, extra: str = "") -> None:
    print(f"  {name:36} {figure:>12}   {extra}".rstrip(), flush=True)


def measure(
    kafka: Any, bootstrap: str, directory: Path, arguments: argparse.Namespace
) -> list[str]:
    """Print all measurements, and return the targets that were missed."""
    bare_command = [sys.executable, str(HERE / "live_bare.py"), bootstrap]
    bare = json.loads(timed(bare_command, (0,))[1])
    counts = snapshot_counts(bootstrap, directory)
    print("\nread: " + ", ".join(f"{number:,} {name}" for name, number in counts.items()))
    missed = [] if bare["counts"] == counts else [f"the bare calls read {bare['counts']}"]

    not_probing, probing = "kafkalint live --no-probe", "kafkalint live"
    medians = compare(
        {
            "bare admin calls": bare_command,
            not_probing: kafkalint(bootstrap, "--no-probe"),
            probing: kafkalint(bootstrap),
        },
        arguments.rounds,
    )
    print(f"\ntime, medians of {arguments.rounds} rounds")
    baseline = medians["bare admin calls"]
    for name, cost in medians.items():
        clock, cpu = cost.clock / baseline.clock, cost.cpu / baseline.cpu
        figures = f"{clock:.2f} x the bare calls; CPU {cost.cpu * 1000:,.0f} ms"
        show(name, f"{cost.clock * 1000:,.0f} ms", f"{figures}, {cpu:.2f} x")
    for name in (not_probing, probing):
        if medians[name].clock > SLOWER_THAN_BARE * baseline.clock:
            missed.append(f"{name}: more than {SLOWER_THAN_BARE} times the bare calls")

    watched = watch(bootstrap, directory)
    print("\npeak memory")
    show("kafkalint live", f"{watched['memory']:,.0f} MB", f"bound {MAX_MEGABYTES} MB")
    if watched["memory"] > MAX_MEGABYTES:
        missed.append(f"more than {MAX_MEGABYTES} MB")

    requests, needed = watched["requests"], sum(bare["requests"].values())
    print(f"\nrequests of a whole audit: {sum(requests.values())} (the bare calls: {needed})")
    print("  " + ", ".join(f"{name} {requests[name]}" for name in sorted(requests)))
    if sum(requests.values()) > counts["topics"] / 10 + 100:
        missed.append("requests grow with the topics")

    if arguments.scripts:
        print("\nKafka's own scripts, once")
        results = run_scripts(kafka_scripts.commands(kafka, bootstrap))
        for name, (seconds, number) in results.items():
            show(name, f"{seconds:,.1f} s", f"listed {number:,}")
        seconds = sum(seconds for seconds, _ in results.values())
        for name in (not_probing, probing):
            show("together", f"{seconds:,.1f} s", f"{seconds / medians[name].clock:.1f} x {name}")
        if seconds < FASTER_THAN_SCRIPTS * medians[probing].clock:
            missed.append(f"not {FASTER_THAN_SCRIPTS} times as fast as the scripts")
    return missed


def main() -> None:
    options = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    size = live_cluster.Size()
    options.add_argument("--rounds", type=int, default=5)
    options.add_argument("--topics", type=int, default=size.topics)
    options.add_argument("--partitions", type=int, default=size.partitions)
    options.add_argument("--no-scripts", dest="scripts", action="store_false")
    options.add_argument("--directory", type=Path, help="where brokers keep their files and logs")
    options.add_argument("--bootstrap", help="use an existing cluster")
    arguments = options.parse_args()
    os.environ["PYTHONPATH"] = str(HERE.parent)
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # An installed package has its bytecode.
    kafka = install(NEWEST)
    size = size._replace(topics=arguments.topics, partitions=arguments.partitions)
    with tempfile.TemporaryDirectory(dir=arguments.directory) as temporary, ExitStack() as stack:
        os.environ["PYTHONPYCACHEPREFIX"] = str(Path(temporary, "compiled"))
        bootstrap = arguments.bootstrap
        if not bootstrap:
            running = live_cluster.running(kafka, Path(temporary), size)
            bootstrap = stack.enter_context(running).bootstrap_servers
        print(f"Kafka {kafka.release} at {bootstrap}, Python {sys.version.split()[0]};")
        print(f"the scripts are Kafka's {kafka_scripts.RELEASE}", flush=True)
        missed = measure(kafka, bootstrap, Path(temporary), arguments)
    for line in missed:
        print(f"TARGET MISSED: {line}")
    sys.exit(bool(missed))


if __name__ == "__main__":
    main()
