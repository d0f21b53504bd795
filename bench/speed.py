"""Measure kafkalint against reference commands, as ratios within one run.

    python bench/speed.py [REPOSITORY…] [--corpus DIRECTORY] [--checkov PATH] [--trivy PATH]

Every command is a new process. Rounds are interleaved, and their medians are compared. The goals
are for elapsed time; processor time includes all workers. Prints a Markdown table, and exits with
status 1 if a goal is missed.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

import tree

HERE = Path(__file__).resolve().parent
PYTHON = (sys.executable, "-P")
LENIENT = ("--fail-on=never", "--allow-incomplete")
CHECK = (*PYTHON, "-m", "kafkalint", "check", *LENIENT)
PEER_OPTIONS = {
    "checkov": "--directory . --quiet --compact --soft-fail --skip-download",
    "trivy": "config . --quiet --skip-check-update --skip-version-check --disable-telemetry",
}
PEER_SECONDS = 30  # per directory; a slower tool is reported with a lower bound
TIMED_OUT = 124  # the exit status of timeout(1)


@dataclass(frozen=True)
class Cost:
    """The elapsed and processor seconds of a command, and the memory of its largest process."""

    elapsed: float
    processor: float
    megabytes: float


@dataclass(frozen=True)
class Command:
    """A command that runs once in each directory, and the exit statuses of a complete run."""

    words: Sequence[str]
    directories: Sequence[Path]
    statuses: Container[int] = (0,)

    def run(self) -> Cost:
        """Return the total cost. Raises CalledProcessError, so that a crash never looks fast."""
        begun, processor, peak = time.perf_counter(), 0.0, 0
        for directory in self.directories:
            process = subprocess.Popen(
                self.words, cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
            )
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            if process.returncode not in self.statuses:
                raise subprocess.CalledProcessError(process.returncode, self.words)
            processor += usage.ru_utime + usage.ru_stime
            peak = max(peak, usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024))
        return Cost(time.perf_counter() - begun, processor, peak / 1e6)


@dataclass(frozen=True)
class Scenario:
    """A command that may take `goal` times as long as the sum of the `reference` commands."""

    name: str
    command: Command
    reference_name: str
    reference: Sequence[Command]
    goal: float
    runs_per_round: int = 1
    max_megabytes: float = float("inf")
    has_peers: bool = True


def scenarios(scratch: Path, corpus: Path | None, repositories: list[Path]) -> Iterator[Scenario]:
    """Generate the inputs below `scratch`, and yield their scenarios."""
    compose, empty, unrelated = (scratch / name for name in ("compose", "empty", "unrelated"))
    compose.mkdir()
    empty.mkdir()
    (compose / "compose.yml").write_text(tree.COMPOSE_BROKER.format(n=1, patch=1, port=19001))
    yield Scenario(
        "one Compose file, JSON",
        Command((*CHECK, "compose.yml", "--format=json"), [compose]),
        "`import click, yaml`",
        [Command((*PYTHON, "-c", "import click, yaml"), [compose])],
        goal=3,
        runs_per_round=5,
    )
    for name, directories, goal in (
        ("the corpus", [corpus] if corpus else [], 0.5),
        (f"{len(repositories)} repositories", repositories, 0.15),
    ):
        if directories:
            yamllint = Command((*PYTHON, "-m", "yamllint", "."), directories, (0, 1))
            yield Scenario(name, Command(CHECK, directories), "yamllint", [yamllint], goal)
    tree.write_without_kafka(unrelated)
    yield Scenario(
        "10,000 files without Kafka",
        Command(CHECK, [unrelated]),
        "start-up + 3 × `grep -ril kafka`",
        [Command(CHECK, [empty]), Command(("grep", "-ril", "kafka", "."), [unrelated] * 3, (1,))],
        goal=1,
        runs_per_round=5,
    )
    # In its own process, because children inherit the peak memory of this one.
    Command((*PYTHON, str(HERE / "snapshot.py"), "live.json"), [scratch]).run()
    yield Scenario(
        "200,000 partitions on 100 brokers",
        Command(
            (*PYTHON, "-m", "kafkalint", "live", "--from-snapshot=live.json", *LENIENT), [scratch]
        ),
        "`json.load`",
        [Command((*PYTHON, "-c", "import json; json.load(open('live.json'))"), [scratch])],
        goal=6,
        max_megabytes=600,
        has_peers=False,
    )


def measure(commands: Sequence[Command], rounds: int) -> list[Cost]:
    """Return the median cost of each command. An extra run of the first warms the caches."""
    commands[0].run()
    samples = [[command.run() for command in commands] for _ in range(rounds)]
    return [
        Cost(
            median(cost.elapsed for cost in costs),
            median(cost.processor for cost in costs),
            max(cost.megabytes for cost in costs),
        )
        for costs in zip(*samples, strict=True)
    ]


def peer_ratio(name: str, program: str, scenario: Scenario, seconds: float) -> str:
    """Return the time of one run of another tool as a multiple of `seconds`."""
    if not scenario.has_peers:
        return "n/a"
    words = ("timeout", str(PEER_SECONDS), program, *PEER_OPTIONS[name].split())
    begun, bound = time.perf_counter(), ""
    try:
        Command(words, scenario.command.directories).run()
    except subprocess.CalledProcessError as error:
        if error.returncode != TIMED_OUT:
            return "failed"
        bound = "> "
    return f"{bound}{(time.perf_counter() - begun) / seconds:.1f}"


def report(scenario: Scenario, rounds: int, peers: Mapping[str, str]) -> bool:
    """Measure a scenario, print its row, and return whether it meets its goal."""
    own, *others = measure(
        [scenario.command, *scenario.reference], rounds * scenario.runs_per_round
    )
    seconds = sum(cost.elapsed for cost in others)
    is_met = own.elapsed <= scenario.goal * seconds and own.megabytes <= scenario.max_megabytes
    print_row(
        scenario.name,
        f"{own.elapsed:.2f} s, {own.megabytes:.0f} MB",
        scenario.reference_name,
        f"{own.elapsed / seconds:.2f}",
        f"{own.processor / sum(cost.processor for cost in others):.2f}",
        f"{scenario.goal:g}, {'met' if is_met else 'missed'}",
        *(peer_ratio(name, program, scenario, seconds) for name, program in peers.items()),
    )
    return is_met


def print_row(*cells: str) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("repositories", type=Path, nargs="*", metavar="REPOSITORY")
    parser.add_argument("--corpus", type=Path, help="a directory of only Kafka deployments")
    parser.add_argument("--rounds", type=int, default=3)
    for name in PEER_OPTIONS:
        parser.add_argument(f"--{name}", metavar="PATH", help=f"the {name} command")
    options = parser.parse_args()
    peers = {name: program for name in PEER_OPTIONS if (program := getattr(options, name))}
    os.environ["PYTHONPATH"] = str(HERE.parent)
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # an installed program has its bytecode
    headings = ("input", "kafkalint", "reference", "elapsed", "processor", "goal", *peers)
    print_row(*headings)
    print_row(*["---"] * len(headings))
    with tempfile.TemporaryDirectory() as scratch:
        selected = scenarios(Path(scratch), options.corpus, options.repositories)
        results = [report(scenario, options.rounds, peers) for scenario in selected]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
