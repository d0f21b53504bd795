"""Allocate free loopback ports that concurrent test processes cannot also get."""

import random
import socket
from collections.abc import Iterator

from harness.locks import try_to_reserve

LOOPBACK = "127.0.0.1"
_BLOCK_SIZE = 100
_BLOCK_STARTS = range(20000, 32000, _BLOCK_SIZE)  # below the ephemeral port range


def free_port() -> int:
    """Return a port that can be bound now and that has not been returned before."""
    for port in _ports:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind((LOOPBACK, port))
            except OSError:
                continue
        return port
    raise RuntimeError("no free port was found on loopback")


def _reserved_ports() -> Iterator[int]:
    """Yield ports from blocks that this process reserves until it exits."""
    for first in random.sample(_BLOCK_STARTS, len(_BLOCK_STARTS)):
        if try_to_reserve(f"ports-{first}"):
            yield from range(first, first + _BLOCK_SIZE)


_ports = _reserved_ports()
