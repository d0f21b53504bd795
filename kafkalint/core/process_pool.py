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
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, suppress
from multiprocessing.connection import Connection, wait
from typing import Any, TypeVar

T = TypeVar("T")
R = TypeVar("R")


def map_forked(
    function: Callable[[T], R], items: Sequence[T], workers: int, shared: tuple[type, ...]
) -> Iterator[R]:
    """Yield `function(item)` for each item in order, computed by `workers` processes.

    Existing instances of the `shared` classes keep their identity in the results. Side effects of
    `function` are lost. After any failure, this process computes the remaining items itself, so
    that it raises the same errors as `map`. The caller must have only one thread.
    """
    objects = {id(value): value for value in gc.get_objects() if issubclass(type(value), shared)}

    def pickled_result(item: T) -> bytes:
        stream = io.BytesIO()
        _Pickler(stream, objects).dump(function(item))
        return stream.getvalue()

    done = 0
    with suppress(EOFError, OSError, pickle.UnpicklingError), ExitStack() as cleanup:
        # ProcessPoolExecutor shares one pipe, and hangs if a worker dies while writing to it.
        pipes = [
            _start((pickled_result(item) for item in items[first::workers]), cleanup)
            for first in range(workers)
        ]
        for data in _receive_in_order(pipes, len(items)):
            yield _Unpickler(io.BytesIO(data), objects).load()
            done += 1
    yield from map(function, items[done:])


def _start(results: Iterable[bytes], cleanup: ExitStack) -> Connection:
    """Start a worker that computes `results`, and return the pipe on which they arrive."""
    receiver, sender = multiprocessing.Pipe(duplex=False)
    cleanup.enter_context(receiver)
    with sender:
        worker = multiprocessing.get_context("fork").Process(target=_work, args=(results, sender))
        worker.start()
    cleanup.callback(worker.join)
    cleanup.callback(worker.kill)
    return receiver


def _receive_in_order(pipes: Sequence[Connection], count: int) -> Iterator[bytes]:
    """Yield `count` results, taking them from the pipes in turn. Raises EOFError or OSError."""
    expected = {pipe: first for first, pipe in enumerate(pipes)}
    received: dict[int, bytes] = {}
    for index in range(count):
        while index not in received:
            # Read ahead, because a worker stops when its pipe is full.
            ready = wait([pipe for pipe in pipes if expected[pipe] < count])
            for pipe in (pipe for pipe in pipes if pipe in ready):
                received[expected[pipe]] = pipe.recv_bytes()
                expected[pipe] += len(pipes)
        yield received.pop(index)


def _work(results: Iterable[bytes], pipe: Connection) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent reports it and stops the workers
    threading.Thread(target=_exit_with_parent, daemon=True).start()
    with suppress(Exception):  # the parent repeats the item and reports the error
        for result in results:
            pipe.send_bytes(result)


def _exit_with_parent() -> None:
    # The workers of a killed parent would keep its output open.
    if parent := multiprocessing.parent_process():
        parent.join()
        os._exit(1)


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
