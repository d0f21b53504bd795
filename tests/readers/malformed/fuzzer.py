"""Mutate deployments at random, audit them, and write the reports in every format.

As a program, it takes a directory, a seed and a number of seconds. It audits mutations of the files
in that directory, and prints the mutation count, the crashes, the longest time and the peak memory.
`--only NUMBER` repeats one mutation and keeps its files in the working directory.
"""

import argparse
import contextlib
import io
import os
import random
import re
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from reports_with_edits import audit_with_edits

from kafkalint import reporters
from kafkalint.audit import Options
from kafkalint.audit.pipeline import gc_disabled

type Deployment = Mapping[str, str]
"""File contents by path."""

MAX_FILES = 12
MAX_CHARACTERS = 200_000
NUMBERS = ("0", "-1", "1", "2", "7", "2147483648", "9" * 30, "9" * 5000, "1e999", "1.5", "²", "")
STYLE = reporters.Style(color=True, show=frozenset(reporters.SHOWABLE))

_VALUE = re.compile(r"(?<=[:=])\s*\S.*$")
_NUMBER = re.compile(r"\d+")


class Outcome(NamedTuple):
    """The crash messages, number of findings and CPU time of one audit with its reports."""

    crashes: list[str]
    findings: int
    seconds: float


def audit_deployment(deployment: Deployment) -> Outcome:
    """Audit the files in a temporary directory, and write the report in every format."""
    with (
        tempfile.TemporaryDirectory() as directory,
        contextlib.chdir(directory),
        gc_disabled(),  # as the command runs
    ):
        write(deployment)
        begun = time.process_time()
        report = audit_with_edits(["."], Options())
        for name in reporters.FORMATS:
            reporters.load(name).write(report, io.StringIO(), STYLE)
        crashes = [each.message for each in report.crashes]
        return Outcome(crashes, len(report.findings), time.process_time() - begun)


def write(deployment: Deployment) -> None:
    """Write the files below the working directory."""
    for path, text in deployment.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text, encoding="utf-8")


def mutated(deployment: Deployment, rng: random.Random) -> dict[str, str]:
    """Return a copy of the deployment with one to four random changes."""
    changed = dict(deployment)
    for _ in range(rng.randint(1, 4)):
        path = rng.choice(sorted(changed))
        if len(changed) > 1 and rng.random() < 0.1:
            del changed[path]
            continue
        lines = changed[path].split("\n")
        if rng.random() < 0.1:
            others = changed[rng.choice(sorted(changed))].split("\n")
            lines[rng.randrange(len(lines)) :] = others[rng.randrange(len(others)) :]
        else:
            rng.choice(MUTATIONS)(lines, rng)
        changed[path] = "\n".join(lines)
    return changed


def _delete(lines: list[str], rng: random.Random) -> None:
    start = rng.randrange(len(lines))
    del lines[start : start + rng.choice((1, 1, 1, 2, 5, 20))]


def _duplicate(lines: list[str], rng: random.Random) -> None:
    start = rng.randrange(len(lines))
    lines[start:start] = lines[start : start + rng.choice((1, 1, 3, 10))]


def _swap(lines: list[str], rng: random.Random) -> None:
    one, other = rng.randrange(len(lines)), rng.randrange(len(lines))
    lines[one], lines[other] = lines[other], lines[one]


def _change_number(lines: list[str], rng: random.Random) -> None:
    numbers = [(at, match) for at, line in enumerate(lines) for match in _NUMBER.finditer(line)]
    if numbers:
        at, match = rng.choice(numbers)
        line = lines[at]
        lines[at] = line[: match.start()] + rng.choice(NUMBERS) + line[match.end() :]


def _change_value(lines: list[str], rng: random.Random) -> None:
    valued = [at for at, line in enumerate(lines) if _VALUE.search(line)]
    if valued:
        at = rng.choice(valued)
        value = rng.choice(("${X}", "${X:-3}", "", "null", "[]", "{}", '""', "a,b", "://"))
        lines[at] = _VALUE.sub(lambda _: f" {value}", lines[at])


def _indent(lines: list[str], rng: random.Random) -> None:
    at = rng.randrange(len(lines))
    lines[at] = lines[at].lstrip() if rng.random() < 0.5 else f"  {lines[at]}"


def _truncate(lines: list[str], rng: random.Random) -> None:
    del lines[rng.randrange(len(lines)) + 1 :]
    lines[-1] = lines[-1][: rng.randint(0, len(lines[-1]))]


MUTATIONS: Sequence[Callable[[list[str], random.Random], None]] = (
    _delete,
    _duplicate,
    _swap,
    _change_number,
    _change_number,
    _change_value,
    _change_value,
    _indent,
    _truncate,
)


def deployments(root: Path) -> list[Deployment]:
    """Return a deployment for each directory below `root` whose files mention Kafka.

    It has up to `MAX_FILES` files from the directory and its direct subdirectories.
    """
    found = []
    for directory, _, names in sorted(os.walk(root)):
        here = Path(directory)
        near = [here / name for name in sorted(names)]
        near += sorted(path for path in here.glob("*/*") if path.is_file())
        texts: dict[str, str] = {}
        for path in near[:MAX_FILES]:
            with contextlib.suppress(UnicodeDecodeError):
                text = path.read_text(encoding="utf-8")
                if len(text) <= MAX_CHARACTERS:
                    texts[str(path.relative_to(here))] = text
        if any("kafka" in text.lower() for text in texts.values()):
            found.append(texts)
    return found


def inputs(given: Sequence[Deployment], seed: int, start: int = 0) -> Iterator[dict[str, str]]:
    """Yield mutated deployments endlessly, each reproducible from `seed` and its number."""
    while True:
        rng = random.Random(f"{seed}-{start}")
        yield mutated(rng.choice(given), rng)
        start += 1


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    parser.add_argument("seed", type=int)
    parser.add_argument("seconds", type=float)
    parser.add_argument("--only", type=int, metavar="NUMBER")
    chosen = parser.parse_args()
    given = deployments(chosen.directory)
    if chosen.only is not None:
        changed = next(inputs(given, chosen.seed, chosen.only))
        write(changed)
        print(audit_deployment(changed))
        return
    crashes: Counter[str] = Counter()
    slowest, checked, end = (0.0, 0), 0, time.monotonic() + chosen.seconds
    for number, changed in enumerate(inputs(given, chosen.seed)):
        if time.monotonic() > end:
            break
        outcome = audit_deployment(changed)
        for crash in outcome.crashes:
            if not crashes[crash]:
                print(f"{number}: {crash}", flush=True)
            crashes[crash] += 1
        slowest = max(slowest, (outcome.seconds, number))
        checked = number + 1
    import resource  # Windows lacks it, and the tests import this module.

    megabytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
    print(f"{checked} deployments, {crashes.total()} crashes, slowest {slowest[0]:.2f} s")
    print(f"(number {slowest[1]}), peak memory {megabytes} MB")


if __name__ == "__main__":
    main()
