"""Brokers that replay the responses which `maintenance/record_responses.py` recorded."""

import base64
import re
import zlib
from pathlib import Path
from typing import Any

import msgspec
from fake_cluster import FakeCluster

from kafkalint.network import cluster_reading
from kafkalint.network.client import properties, settings
from kafkalint.readers.live.snapshot import Snapshot

RECORDINGS = Path(__file__).resolve().parent.parent / "network" / "recordings"


class Recording(msgspec.Struct):
    """The responses of a real cluster.

    Attributes:
        addresses: The advertised addresses of the running brokers, whose IDs start at 1.
        responses: By broker and request, the bytes after the correlation ID, in zlib and Base64.
    """

    release: str
    addresses: list[str]
    responses: dict[str, str] = {}

    def add(self, broker: int, request: Any, response: bytes) -> None:
        encoded = base64.b64encode(zlib.compress(response)).decode()
        self.responses[_key(broker, request)] = encoded

    def response(self, broker: int, request: Any) -> bytes:
        return zlib.decompress(base64.b64decode(self.responses[_key(broker, request)]))


def _key(broker: int, request: Any) -> str:
    return re.sub(r"timeout_ms=\d+", "timeout_ms=ANY", f"{broker}: {request!r}")


class RecordedCluster(FakeCluster):
    """A fake cluster that replays the responses of a recording."""

    def __init__(self, recording: Recording) -> None:
        super().__init__(len(recording.addresses))
        self.recording = recording

    def answer(self, broker: int, name: str, request: Any) -> bytes:
        return self.recording.response(broker, request)

    def snapshot(self) -> Snapshot:
        """Read the cluster as `kafkalint live --no-probe` does."""
        addresses = self.recording.addresses
        routes = ["=".join(pair) for pair in zip(addresses, self.bootstrap, strict=True)]
        client = settings.settings(addresses[:1], properties.load(None, ()), routes)
        return cluster_reading.take(client, seconds=60, call_seconds=30, probe=False)
