"""Forked workers give the results and errors of `map`, and never outlive their parent."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks workers")

PRELUDE = """
import os, signal, time
from kafkalint.core.process_pool import map_forked
from kafkalint.core.record import Record

class Broker(Record):
    id: int

PARENT, BROKERS = os.getpid(), [Broker(number) for number in range(40)]

def mapped(function):
    return list(map_forked(function, BROKERS, 2, (Record,)))
"""


def run(program: str) -> subprocess.CompletedProcess[str]:
    """Run in a new process, because the test runner has threads."""
    return subprocess.run(
        [sys.executable, "-c", PRELUDE + dedent(program)],
        env={**os.environ, "PYTHONPATH": str(Path(__file__).parents[2])},
        capture_output=True,
        text=True,
        timeout=120,
    )


def test_results_come_from_workers_in_order_and_refer_to_the_original_records() -> None:
    result = run("""
        brokers, created, processes = zip(*mapped(lambda b: (b, Broker(-b.id), os.getpid())))
        print(list(brokers) == BROKERS, created[39].id, PARENT in processes)
    """)

    assert result.stdout == "True -39 False\n"


@pytest.mark.parametrize("failure", ["os.kill(os.getpid(), signal.SIGKILL)", "(lambda: 0)"])
def test_parent_takes_over_after_a_lost_worker_or_result(failure: str) -> None:
    result = run(
        f"print(mapped(lambda b: {failure} if b.id == 20 and os.getpid() != PARENT else b.id))"
    )

    assert result.stdout == f"{list(range(40))}\n"


def test_parent_takes_over_from_a_worker_that_dies_while_sending() -> None:
    result = run("""
        import multiprocessing
        results = map_forked(lambda broker: bytes(1_000_000), BROKERS, 2, (Record,))
        first = next(results)
        time.sleep(0.5)  # the workers fill their pipes
        for worker in multiprocessing.active_children():
            worker.kill()
        print([first, *results] == [first] * 40)
    """)

    assert result.stdout == "True\n"


def test_interrupt_stops_the_workers_and_is_reported_once() -> None:
    result = run("""
        signal.signal(signal.SIGINT, signal.default_int_handler)
        os.setpgrp()
        mapped(lambda broker: broker.id == 3 and (os.killpg(0, signal.SIGINT) or time.sleep(600)))
    """)

    assert result.stderr.count("KeyboardInterrupt") == 1


def test_error_is_raised_in_the_parent() -> None:
    result = run("mapped(lambda broker: 1 / (broker.id - 20))")

    assert result.returncode == 1
    assert result.stderr.count("ZeroDivisionError") == 1


def test_workers_close_the_output_when_the_parent_is_killed() -> None:
    result = run("mapped(lambda broker: os.kill(PARENT, signal.SIGKILL) or time.sleep(600))")

    assert result.returncode == -9
