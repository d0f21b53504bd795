"""The release of threads that a hung peer may still block."""

from _thread import start_new_thread
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress


def abandon(pool: ThreadPoolExecutor) -> None:
    """Cancel the pending tasks of a pool, and return without waiting for the running ones.

    Its threads are joined in the background. Until then each keeps its stack, typically 8 MB,
    which counts against `limited_memory`. The joining thread is detached, so it keeps none.
    """
    pool.shutdown(wait=False, cancel_futures=True)
    with suppress(RuntimeError):  # No thread can start; the error that led here matters more.
        start_new_thread(pool.shutdown, ())
