"""What is asked of a cluster, subject by subject.

Every function takes what asks (`Reader`) and the `Snapshot` of what is known already: the brokers
that can be asked, and the controller. It gives a `Snapshot` of what it learned, in which failures
of single brokers, topics or groups are refusals. Where all of it fails, it raises.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from kafkalint.readers.live.read_only_client import Reader
from kafkalint.readers.live.refused_calls import refusal
from kafkalint.readers.live.snapshot import Broker, Plain, Refusal
from kafkalint.readers.live.snapshot_files import storable

P = TypeVar("P", bound=Plain)


def of_each_broker(
    reader: Reader,
    brokers: Sequence[Broker],
    call: str,
    request: Callable[[Broker], Any],
    read: Callable[[Broker, Any], P],
) -> tuple[list[P], tuple[Refusal, ...]]:
    """What `read` makes of the answers of all brokers, and a refusal for each that gave none."""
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
