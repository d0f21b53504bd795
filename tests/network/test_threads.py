"""An abandoned pool blocks nobody, and releases its threads."""

import re
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from kafkalint.network.threads import abandon


def reserved_megabytes() -> int:
    return int(re.search(r"VmData:\s*(\d+)", Path("/proc/self/status").read_text())[1]) // 1024


def test_blocked_task_is_not_awaited() -> None:
    pool = ThreadPoolExecutor(1)
    answered = threading.Event()
    pool.submit(answered.wait)
    pending = pool.submit(answered.wait)

    abandon(pool)

    answered.set()
    assert pending.cancelled()


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_pools_that_are_still_referenced_keep_no_stacks() -> None:
    before = reserved_megabytes()
    pools = [ThreadPoolExecutor(4) for _ in range(20)]
    for pool in pools:
        list(pool.map(time.sleep, [0.01] * 4))
        abandon(pool)

    deadline = time.monotonic() + 10
    while reserved_megabytes() - before > 200 and time.monotonic() < deadline:
        time.sleep(0.05)
    assert reserved_megabytes() - before <= 200  # The 80 stacks would take 640.
