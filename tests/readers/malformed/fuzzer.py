"""Deployments with a few of their lines changed, checked and reported in every format.

Run as a program with a directory, a seed and a number of seconds, it changes the files below that
directory again and again, and prints how many deployments it checked, what crashed, and the most
time and memory that one of them took. `--only NUMBER` repeats a single one and keeps its files
in the working directory.
"""

from __future__ import annotations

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

from solved_reports import audit_with_edits

from kafkalint import reporters
from kafkalint.audit import Options
from kafkalint.audit.pipeline import gc_disabled

Deployment = Mapping[str, str]
"""Paths to what the files hold."""

MOST_FILES = 12
MOST_CHARACTERS = 200_000
NUMBERS = ("0", "-1", "1", "2", "7", "2147483648", "9" * 30, "9" * 5000, "1e999", "1.5", "²", "")
STYLE = reporters.Style(color=True, show=frozenset(reporters.SHOWABLE))

_VALUE = re.compile(r"(?<=[:=])\s*\S.*$")
_NUMBER = re.compile(r"\d+")


class Outcome(NamedTuple):
    """Notices of crashes, how many findings, and the processor time with all reports."""

    crashes: list[str]
    findings: int
    seconds: float


def check(deployment: Deployment) -> Outcome:
    """Check the files of `deployment` in a directory of their own, and write every report."""
    with (
        tempfile.TemporaryDirectory() as directory,
        contextlib.chdir(directory),
        gc_disabled(),  # as the command runs
    ):
        write(deployment)
        begun = time.process_time()
        report = audit_with_edits(["."], Options())
        for name in reporters.names():
            reporters.load(name).write(report, io.StringIO(), STYLE)
        crashes = [each.message for each in report.crashes]
        return Outcome(crashes, len(report.findings), time.process_time() - begun)


def write(deployment: Deployment) -> None:
    """Write the files below the working directory."""
    for path, text in deployment.items():
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text, encoding="utf-8")


def mutated(deployment: Deployment, chance: random.Random) -> dict[str, str]:
    """`deployment` with one to four changes, in whichever of its files."""
    changed = dict(deployment)
    for _ in range(chance.randint(1, 4)):
        path = chance.choice(sorted(changed))
        if len(changed) > 1 and chance.random() < 0.1:
            del changed[path]
            continue
        lines = changed[path].split("\n")
        if chance.random() < 0.1:
            others = changed[chance.choice(sorted(changed))].split("\n")
            lines[chance.randrange(len(lines)) :] = others[chance.randrange(len(others)) :]
        else:
            chance.choice(MUTATIONS)(lines, chance)
        changed[path] = "\n".join(lines)
    return changed


def _delete(lines: list[str], chance: random.Random) -> None:
    start = chance.randrange(len(lines))
    del lines[start : start + chance.choice((1, 1, 1, 2, 5, 20))]


def _duplicate(lines: list[str], chance: random.Random) -> None:
    start = chance.randrange(len(lines))
    lines[start:start] = lines[start : start + chance.choice((1, 1, 3, 10))]


def _swap(lines: list[str], chance: random.Random) -> None:
    one, other = chance.randrange(len(lines)), chance.randrange(len(lines))
    lines[one], lines[other] = lines[other], lines[one]


def _change_number(lines: list[str], chance: random.Random) -> None:
    numbers = [(at, match) for at, line in enumerate(lines) for match in _NUMBER.finditer(line)]
    if numbers:
        at, match = chance.choice(numbers)
        line = lines[at]
        lines[at] = line[: match.start()] + chance.choice(NUMBERS) + line[match.end() :]


def _change_value(lines: list[str], chance: random.Random) -> None:
    valued = [at for at, line in enumerate(lines) if _VALUE.search(line)]
    if valued:
        at = chance.choice(valued)
        value = chance.choice(("${X}", "${X:-3}", "", "null", "[]", "{}", '""', "a,b", "://"))
        lines[at] = _VALUE.sub(lambda _: f" {value}", lines[at])


def _indent(lines: list[str], chance: random.Random) -> None:
    at = chance.randrange(len(lines))
    lines[at] = lines[at].lstrip() if chance.random() < 0.5 else f"  {lines[at]}"


def _truncate(lines: list[str], chance: random.Random) -> None:
    del lines[chance.randrange(len(lines)) + 1 :]
    lines[-1] = lines[-1][: chance.randint(0, len(lines[-1]))]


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
    """The first files of each directory below `root` and of those in it, if any speaks of Kafka."""
    found = []
    for directory, _, names in sorted(os.walk(root)):
        here = Path(directory)
        near = [here / name for name in sorted(names)]
        near += sorted(path for path in here.glob("*/*") if path.is_file())
        texts: dict[str, str] = {}
        for path in near[:MOST_FILES]:
            with contextlib.suppress(UnicodeDecodeError):
                text = path.read_text(encoding="utf-8")
                if len(text) <= MOST_CHARACTERS:
                    texts[str(path.relative_to(here))] = text
        if any("kafka" in text.lower() for text in texts.values()):
            found.append(texts)
    return found


def inputs(given: Sequence[Deployment], seed: int, start: int = 0) -> Iterator[dict[str, str]]:
    """Changed deployments without end; each depends on `seed` and its number alone."""
    while True:
        chance = random.Random(f"{seed}-{start}")
        yield mutated(chance.choice(given), chance)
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
        print(check(changed))
        return
    crashes: Counter[str] = Counter()
    slowest, checked, end = (0.0, 0), 0, time.monotonic() + chosen.seconds
    for number, changed in enumerate(inputs(given, chosen.seed)):
        if time.monotonic() > end:
            break
        outcome = check(changed)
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
