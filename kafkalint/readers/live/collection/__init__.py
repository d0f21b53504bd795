"""The admin requests that build a snapshot.

Each function takes a `Reader` and a snapshot with the reachable brokers and the controller, and
returns a partial snapshot. Failures of single items become refusals; a total failure raises.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from kafkalint.readers.live.read_only_client import Reader
from kafkalint.readers.live.refused_calls import refusal
from kafkalint.readers.live.snapshot import Broker, Plain, Refusal
from kafkalint.readers.live.snapshot_files import storable

P = TypeVar("P", bound=Plain)


def query_brokers(
    reader: Reader,
    brokers: Sequence[Broker],
    call: str,
    request: Callable[[Broker], Any],
    read: Callable[[Broker, Any], P],
) -> tuple[list[P], tuple[Refusal, ...]]:
    """Send a request to every broker; return the parsed responses and the failures."""
    answers = reader.fetch_all([(broker.id, request(broker)) for broker in brokers])
    results, refusals = [], []
    for broker, answer in zip(brokers, answers, strict=True):
        try:
            if isinstance(answer, BaseException):
                raise answer
            results.append(storable(read(broker, answer)))
        except Exception as error:
            refusals.append(refusal(call, f"broker {broker.id}", error))
    return results, tuple(refusals)
