"""Places where a Kafka deployment is described: one module (or package) for each.

A source is a module of this package with

    NAME: str                                          the name that rules' examples use
    def claims(path: str, content: bytes) -> bool      cheap: may this file be one of mine?
    def read(files, workspace) -> Reading              all claimed files at once, to clusters
    def refusal(content: bytes) -> tuple[str, str]     may be missing: kind and message of a notice
                                                       on content that is claimed and no text

and is listed in `_READERS`. `claims` looks at the name and the bytes only, in which escapes are
undone, and must never say no to a file that `read` would make something of. `read` raises
nothing: what cannot be read becomes a notice, and the rest is read on.
"""

from __future__ import annotations

import importlib
from collections.abc import Sequence
from typing import Protocol

from kafkalint.readers.interface import Reading, SourceFile, Workspace

_READERS = (
    "cloud.aws_controllers",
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
    "unread_forms",
    "properties.zookeeper",
)


class Source(Protocol):
    """The shape of a source module."""

    NAME: str

    def claims(self, path: str, content: bytes) -> bool: ...

    def read(self, files: Sequence[SourceFile], workspace: Workspace) -> Reading: ...


def load() -> list[Source]:
    """All sources, by name."""
    return [importlib.import_module(f"{__name__}.{name}") for name in _READERS]
