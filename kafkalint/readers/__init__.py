"""Readers that turn deployment files into clusters.

A reader is a module that implements `Source` and is listed in `_READERS`. Rule examples
refer to it by its `NAME`. It may also define `refusal(content)`, which returns the kind
and message of the notice for a claimed file that is not text.
"""

from __future__ import annotations

import importlib
from collections.abc import Sequence
from typing import Protocol

from kafkalint.readers.interface import Reading, SourceFile, Workspace

_READERS = (
    "properties.ansible",
    "kubernetes.cfk",
    "properties.clients",
    "cloud.cloudformation",
    "containers.compose",
    "kubernetes.helm",
    "kubernetes.koperator",
    "kubernetes.workloads",
    "alerts",
    "cloud.pulumi",
    "properties.brokers",
    "kubernetes.strimzi",
    "cloud.terraform",
    "cloud.terraform.plans",
    "topics",
    "unread_forms",
    "properties.zookeeper",
)


class Source(Protocol):
    """The interface of a reader module."""

    NAME: str

    def claims(self, path: str, content: bytes) -> bool:
        """Return whether the path and unescaped bytes may belong to this reader.

        This test must be cheap and must accept every file that `read` can use.
        """

    def read(self, files: Sequence[SourceFile], workspace: Workspace) -> Reading:
        """Build clusters from all claimed files, recording errors as notices without raising."""


def load() -> list[Source]:
    """Import and return all reader modules."""
    return [importlib.import_module(f"{__name__}.{name}") for name in _READERS]
