"""Measure kafkalint against reference commands, as ratios within one run.

    python bench/speed.py [REPOSITORY…] [--corpus DIRECTORY] [--checkov PATH] [--trivy PATH]
    python bench/speed.py --corpus DIRECTORY --only formats since --rounds 1
    python bench/speed.py --corpus DIRECTORY --only regressions --baseline CHECKOUT

Every command is a new process. Rounds are interleaved, and their medians are compared. The goals
are for processor time, which includes child processes. The columns of checkov and trivy are
multiples of kafkalint's elapsed time and of its processor time. Prints a Markdown table, and exits
with status 1 if a goal is missed.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

import large
import tree

HERE = Path(__file__).resolve().parent
PYTHON = (sys.executable, "-P")
LENIENT = ("--fail-on=never", "--allow-incomplete")
CHECK = (*PYTHON, "-m", "kafkalint", "check", *LENIENT)
GIT = ("git", "-c", "user.name=bench", "-c", "user.email=bench@example.com")
PEER_OPTIONS = {
    "checkov": "--directory . --quiet --compact --soft-fail --skip-download",
    "trivy": "config . --quiet --skip-check-update --skip-version-check --disable-telemetry",
}
COMPOSE_FILE = HERE.parent / "examples/webshop/compose.yml"
SHORT_RUNS = 5  # per round, because one run is too short to measure
PEER_SECONDS = 30  # per directory; a slower tool is reported with a lower bound
TIMED_OUT = 124  # the exit status of timeout(1)


@dataclass(frozen=True)
class Cost:
    """The elapsed and processor seconds of a command, and the memory of its largest process."""

    elapsed: float
    processor: float
    megabytes: float


@dataclass(frozen=True, eq=False)
class Command:
    """A command that runs once in each directory, and the exit statuses of a complete run."""

    words: Sequence[str]
    directories: Sequence[Path]
    statuses: Container[int] = (0,)
    stdin: Path = Path(os.devnull)

    def run(self) -> Cost:
        """Return the total cost. Raises CalledProcessError, so that a crash never looks fast."""
        begun, processor, peak = time.perf_counter(), 0.0, 0
        for directory in self.directories:
            with self.stdin.open("rb") as stdin:
                process = subprocess.Popen(
                    self.words,
                    cwd=directory,
                    stdin=stdin,
                    stdout=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL,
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
    """A command that may take `goal` times as long as the sum of the `reference` commands.

    It may need `memory_goal` times as much memory as the largest of them.
    """

    name: str
    command: Command
    reference_name: str
    reference: Sequence[Command]
    goal: float
    max_megabytes: float = float("inf")
    memory_goal: float = float("inf")
    has_peers: bool = True


def formats(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield the formats against each other, and the corpus as JSON against yamllint."""
    directories = [COMPOSE_FILE.parent] * SHORT_RUNS
    text, json = (
        Command((*CHECK, COMPOSE_FILE.name, f"--format={name}"), directories)
        for name in ("text", "json")
    )
    name = f"one Compose file {SHORT_RUNS} times, text"
    yield Scenario(name, text, "JSON", [json], 1.1, has_peers=False)
    if options.corpus:
        text, json, sarif = (
            Command((*CHECK, f"--format={name}"), [options.corpus])
            for name in ("text", "json", "sarif")
        )
        yamllint = _yamllint([options.corpus], options)
        yield Scenario("the corpus, text", text, "JSON", [json], 1.1, has_peers=False)
        yield Scenario("the corpus, SARIF", sarif, "text", [text], 1.15, has_peers=False)
        yield Scenario("the corpus, JSON", json, "yamllint", [yamllint], 0.8)


def since(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield `--since` for a commit that touches no Kafka file, in copies of the repositories."""
    copies = []
    for source in options.repositories or filter(None, [options.corpus]):
        copy = scratch / f"since-{len(copies)}"
        shutil.copytree(source, copy, symlinks=True, ignore=shutil.ignore_patterns(".git"))
        Command((*GIT, "init"), [copy]).run()
        for revision in ("base", "head"):
            (copy / "NOTES.md").write_text(revision)
            Command((*GIT, "add", "--force", "."), [copy]).run()
            Command((*GIT, "-c", "gc.auto=0", "commit", "-m", revision), [copy]).run()
        copies.append(copy)
    if copies:
        yield Scenario(
            "`--since`, no Kafka file changed",
            Command((*CHECK, "--since=HEAD~1"), copies),
            "a plain check",
            [Command(CHECK, copies)],
            goal=1.2,
            has_peers=False,
        )


def monorepo(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield `--since` for an edit of a cluster, in a repository of 100,000 other files."""
    root = scratch / "monorepo"
    tree.write_without_kafka(root, 100_000)
    shutil.copytree(HERE.parent / "examples/strimzi", root / "deploy")
    Command((*GIT, "init"), [root]).run()
    for revision in ("base", "head"):
        with (root / "deploy/kafka.yaml").open("a") as file:
            file.write(f"# {revision}\n")
        Command((*GIT, "add", "--force", "."), [root]).run()
        Command((*GIT, "-c", "gc.auto=0", "commit", "-m", revision), [root]).run()

    plain = Command((*CHECK, "deploy"), [root])
    since = (*plain.words, "--since=HEAD~1")
    for name, words in (
        ("`--since` beside 100,000 files", since),
        ("the same with `--suppressions-from`", (*since, "--suppressions-from=HEAD~1")),
    ):
        yield Scenario(name, Command(words, [root]), "a plain check", [plain], 3, has_peers=False)


def repositories(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield whole repositories against yamllint."""
    if paths := options.repositories:
        name, yamllint = f"{len(paths)} repositories", _yamllint(paths, options)
        yield Scenario(name, Command(CHECK, paths), "yamllint", [yamllint], 0.15)


def discovery(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield the search through a repository without Kafka."""
    empty, unrelated = scratch / "empty", scratch / "unrelated"
    empty.mkdir()
    tree.write_without_kafka(unrelated)
    yield Scenario(
        "10,000 files without Kafka",
        Command(CHECK, [unrelated]),
        "start-up + 3 × `grep -ril kafka`",
        [Command(CHECK, [empty]), Command(("grep", "-ril", "kafka", "."), [unrelated] * 3, (1,))],
        goal=1,
    )


def live(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield the audit of a large snapshot against parsing it."""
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


def stacks(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield `fix --new` for several Compose stacks beside many other files."""
    root = scratch / "many-stacks"
    large.write_many_stacks(root)
    yield Scenario(
        "`fix --new`, many-stacks",
        Command((*PYTHON, "-m", "kafkalint", "fix", "--new", *LENIENT), [root]),
        "a plain check",
        [Command(CHECK, [root])],
        goal=4,
        memory_goal=2,
        has_peers=False,
    )


def regressions(scratch: Path, options: argparse.Namespace) -> Iterator[Scenario]:
    """Yield the start-up, the corpus and inputs with much unrelated content against a baseline."""
    if not options.baseline:
        return
    short_runs = [COMPOSE_FILE.parent] * SHORT_RUNS
    commands = {
        "`--help`": Command((*PYTHON, "-m", "kafkalint", "--help"), short_runs),
        "one Compose file": Command((*CHECK, COMPOSE_FILE.name), short_runs),
    }
    if options.corpus:
        commands["the corpus, JSON"] = Command((*CHECK, "--format=json"), [options.corpus])
    for name, write in (
        ("many-roles", large.write_many_roles),
        ("many-units", large.write_many_units),
        ("large-chart", large.write_large_chart),
        ("many-includes", large.write_many_includes),
        ("many-merges", large.write_many_merges),
    ):
        write(scratch / name)
        commands[name] = Command(CHECK, [scratch / name])

    for name, command in commands.items():
        words = ("env", f"PYTHONPATH={options.baseline.resolve()}", *command.words)
        baseline = Command(words, command.directories)
        yield Scenario(name, command, "the baseline", [baseline], 1.05, has_peers=False)


def _yamllint(directories: Sequence[Path], options: argparse.Namespace) -> Command:
    """Return yamllint with a built-in configuration, in place of any that a repository has."""
    return Command((*PYTHON, "-m", "yamllint", "-d", options.yamllint, "."), directories, (0, 1))


GROUPS = {
    group.__name__: group
    for group in (
        formats,
        since,
        monorepo,
        repositories,
        discovery,
        live,
        stacks,
        regressions,
    )
}


def measure(scenarios: Sequence[Scenario], rounds: int) -> dict[Command, Cost]:
    """Return the median cost of each command. An extra run of the first warms the caches."""
    commands = [*{command: None for row in scenarios for command in (row.command, *row.reference)}]
    commands[0].run()
    samples = [[command.run() for command in commands] for _ in range(rounds)]
    return {
        command: Cost(
            median(cost.elapsed for cost in costs),
            median(cost.processor for cost in costs),
            max(cost.megabytes for cost in costs),
        )
        for command, *costs in zip(commands, *samples, strict=True)
    }


def peer_ratio(name: str, program: str, scenario: Scenario, own: Cost) -> str:
    """Return the elapsed and the processor time of one run of another tool, as multiples."""
    if not scenario.has_peers:
        return "n/a"
    words = ("timeout", str(PEER_SECONDS), program, *PEER_OPTIONS[name].split())
    try:
        cost = Command(words, scenario.command.directories, (0, TIMED_OUT)).run()
    except subprocess.CalledProcessError:
        return "failed"
    bound = "> " if cost.elapsed >= PEER_SECONDS else ""
    return f"{bound}{cost.elapsed / own.elapsed:.1f}, {bound}{cost.processor / own.processor:.1f}"


def report(scenario: Scenario, costs: Mapping[Command, Cost], peers: Mapping[str, str]) -> bool:
    """Print a scenario's row, and return whether it meets its goal."""
    own, others = costs[scenario.command], [costs[command] for command in scenario.reference]
    seconds = sum(cost.elapsed for cost in others)
    ratio = own.processor / sum(cost.processor for cost in others)
    reference_megabytes = max(cost.megabytes for cost in others)
    max_megabytes = min(scenario.max_megabytes, scenario.memory_goal * reference_megabytes)
    is_met = ratio <= scenario.goal and own.megabytes <= max_megabytes
    print_row(
        scenario.name,
        f"{own.elapsed:.2f} s, {own.megabytes:.0f} MB",
        scenario.reference_name,
        f"{own.elapsed / seconds:.2f}",
        f"{ratio:.2f}",
        f"{own.megabytes / reference_megabytes:.2f}",
        f"{scenario.goal:g}, {'met' if is_met else 'missed'}",
        *(peer_ratio(name, program, scenario, own) for name, program in peers.items()),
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
    parser.add_argument("--baseline", type=Path, help="a checkout of an earlier commit")
    parser.add_argument("--yamllint", choices=("default", "relaxed"), default="default")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--only", nargs="+", choices=GROUPS, default=GROUPS, help="rows to measure")
    for name in PEER_OPTIONS:
        parser.add_argument(f"--{name}", metavar="PATH", help=f"the {name} command")
    options = parser.parse_args()
    peers = {name: program for name in PEER_OPTIONS if (program := getattr(options, name))}
    os.environ["PYTHONPATH"] = str(HERE.parent)
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # an installed program has its bytecode
    headings = ("input", "kafkalint", "reference", "elapsed", "processor", "memory", "goal", *peers)
    print_row(*headings)
    print_row(*["---"] * len(headings))
    results: list[bool] = []
    with tempfile.TemporaryDirectory() as scratch:
        for name in options.only:
            if scenarios := [*GROUPS[name](Path(scratch), options)]:
                costs = measure(scenarios, options.rounds)
                results += [report(scenario, costs, peers) for scenario in scenarios]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
