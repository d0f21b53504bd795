"""A pool of forked processes whose results can refer to the objects of the parent.

Workers inherit the model instead of receiving a copy. Its records are compared by identity, so a
result refers to an inherited record by its `id`, which forking preserves.
"""

from __future__ import annotations

import gc
import io
import multiprocessing
import os
import pickle
import signal
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from typing import Any, TypeVar

T = TypeVar("T")
R = TypeVar("R")

_ITEMS_PER_TASK = 8

_task: Callable[[int], bytes]
"""In a worker, the function that returns the pickled result for an index."""


def map_forked(
    function: Callable[[T], R], items: Sequence[T], workers: int, shared: tuple[type, ...]
) -> Iterator[R]:
    """Yield `function(item)` for each item in order, computed by `workers` processes.

    Existing instances of the `shared` classes keep their identity in the results. Side effects of
    `function` are lost. After any failure, this process computes the remaining items itself, so
    that it raises the same errors as `map`. The caller must have only one thread.
    """
    objects = {id(value): value for value in gc.get_objects() if issubclass(type(value), shared)}

    def task(index: int) -> bytes:
        stream = io.BytesIO()
        _Pickler(stream, objects).dump(function(items[index]))
        return stream.getvalue()

    done = 0
    with suppress(Exception):
        pool = ProcessPoolExecutor(workers, multiprocessing.get_context("fork"), _start, (task,))
        try:
            for data in pool.map(_run, range(len(items)), chunksize=_ITEMS_PER_TASK):
                yield _Unpickler(io.BytesIO(data), objects).load()
                done += 1
        finally:
            pool.shutdown(cancel_futures=True)
    yield from map(function, items[done:])


def _start(task: Callable[[int], bytes]) -> None:
    global _task
    _task = task
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # only the parent reports an interrupt
    threading.Thread(target=_exit_with_parent, daemon=True).start()


def _exit_with_parent() -> None:
    # The workers of a killed parent would wait for tasks forever, and keep its output open.
    if parent := multiprocessing.parent_process():
        parent.join()
        os._exit(1)


def _run(index: int) -> bytes:
    return _task(index)


class _Pickler(pickle.Pickler):
    def __init__(self, stream: io.BytesIO, objects: Mapping[int, object]) -> None:
        super().__init__(stream, pickle.HIGHEST_PROTOCOL)
        self._objects = objects

    def persistent_id(self, value: object) -> int | None:
        return id(value) if id(value) in self._objects else None


class _Unpickler(pickle.Unpickler):
    def __init__(self, stream: io.BytesIO, objects: Mapping[int, object]) -> None:
        super().__init__(stream)
        self._objects = objects

    def persistent_load(self, address: int) -> Any:
        return self._objects[address]
