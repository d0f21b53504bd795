"""Directories of manifests, read as an audit reads them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path
from textwrap import dedent

import pytest
from directories import claimed, write

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.findings import Report
from kafkalint.model import Cluster
from kafkalint.readers.interface import Reading
from kafkalint.readers.kubernetes import workloads
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., Reading]:
    """`read({path: content})`: what the source makes of these files."""
    monkeypatch.chdir(tmp_path)

    def reader(files: Mapping[str, str]) -> Reading:
        files = {path: dedent(content) for path, content in files.items()}
        write(tmp_path, files)
        workspace = Files()
        return workloads.read(claimed(workloads, files, workspace), workspace)

    return reader


@pytest.fixture
def read_one(read: Callable[..., Reading]) -> Callable[..., Cluster]:
    """`read_one(manifest, **others)`: the only cluster of kafka.yaml."""

    def reader(manifest: str, others: Mapping[str, str] | None = None) -> Cluster:
        reading = read({"kafka.yaml": manifest, **(others or {})})
        assert len(reading.clusters) == 1, [cluster.name for cluster in reading.clusters]
        return reading.clusters[0]

    return reader


@pytest.fixture
def check(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., Report]:
    """`check({path: content}, rule…)`: the report of these files, by these rules alone."""
    monkeypatch.chdir(tmp_path)

    def checker(files: Mapping[str, str], *rules: str) -> Report:
        write(tmp_path, {path: dedent(content) for path, content in files.items()})
        return audit_paths(["."], Options(select=rules, pedantic=True))

    return checker
