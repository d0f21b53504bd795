"""Time the hostile inputs of the tests, as multiples of the audit of one small file.

    python bench/hostile.py [PYTEST ARGUMENT…]

The tests limit the steps of a block, which leave out the work of built-in functions and libraries.
This runs the same blocks without counting, and prints the costliest. It exits with status 1 if a
test fails, or if a block misses the goal.
"""

import inspect
import statistics
import sys
import tempfile
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path
from time import process_time
from types import SimpleNamespace

import pytest

TESTS = Path(__file__).resolve().parents[1] / "tests"
sys.path[:0] = [str(TESTS / "support"), str(TESTS / "readers/malformed")]

import gallery  # noqa: E402
import resource_usage  # noqa: E402
from invocation import audit_files  # noqa: E402

LIMITS = ("limited_steps", "limited_backtracking")
SMALL = {"server.properties": "broker.id=1\nzookeeper.connect=zk1:2181\nlog.dirs=/tmp/kafka\n"}
GOAL = 400
ROWS = 20


class Timer:
    """A pytest plugin that selects the tests with a limit, and times their limited blocks."""

    def __init__(self) -> None:
        self.seconds: dict[str, float] = {}
        self.name = ""

    @contextmanager
    def timed(self, limit: int = 0) -> Iterator[object]:
        """Stand in for a limit, and keep the processor time of the current test's longest block."""
        start = process_time()
        yield SimpleNamespace(count=0)
        self.seconds[self.name] = max(self.seconds.get(self.name, 0), process_time() - start)

    def pytest_collection_modifyitems(self, items: list[pytest.Function]) -> None:
        """Keep the tests with a limit."""
        items[:] = [item for item in items if has_limit(inspect.getsource(item.function))]

    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        """Attribute the following blocks to this test."""
        self.name = item.name


def has_limit(source: str) -> bool:
    """Return whether the code uses one of the limits."""
    return any(f"{name}(" in source for name in LIMITS)


def seconds_of_small_audit() -> float:
    """Return the median processor time of the reference."""
    rounds = []
    with tempfile.TemporaryDirectory() as directory, chdir(directory):
        for _ in range(21):
            start = process_time()
            audit_files(SMALL)
            rounds.append(process_time() - start)
    return statistics.median(rounds)


def main() -> int:
    """Print the table, and return the exit status."""
    timer = Timer()
    for name in LIMITS:
        setattr(resource_usage, name, timer.timed)
    files = [str(path) for path in TESTS.rglob("test_*.py") if has_limit(path.read_text("utf-8"))]
    status = pytest.main(["-m", "", *sorted(files), *sys.argv[1:]], plugins=[timer])
    # Their tests parse these files in other processes.
    for broken in gallery.HOSTILE:
        timer.name = broken.name
        data = broken.make()
        with timer.timed():
            gallery.error_message(broken, data)

    reference = seconds_of_small_audit()
    ratios = sorted(
        ((each / reference, name) for name, each in timer.seconds.items()), reverse=True
    )
    print(f"The costliest of {len(ratios)} inputs, in audits of one file; the goal is {GOAL}.")
    for ratio, name in ratios[:ROWS]:
        print(f"{ratio:6.0f}{'!' if ratio > GOAL else ' '} {name[:90]}")
    return int(status != pytest.ExitCode.OK or ratios[0][0] > GOAL)


if __name__ == "__main__":
    sys.exit(main())
