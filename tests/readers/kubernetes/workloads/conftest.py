"""Fixtures that write Kubernetes manifests and run the workload reader on them."""

from collections.abc import Callable, Mapping
from textwrap import dedent

import pytest
from directories import Tree, claimed_files

from kafkalint.model import Cluster
from kafkalint.readers.interface import Reading
from kafkalint.readers.kubernetes import workloads
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., Reading]:
    """Return a function that writes files and returns what the workload reader finds in them."""

    def reader(files: Mapping[str, str]) -> Reading:
        files = {path: dedent(content) for path, content in files.items()}
        tree(files)
        workspace = Files()
        return workloads.read(claimed_files(workloads, files, workspace), workspace)

    return reader


@pytest.fixture
def read_one(read: Callable[..., Reading]) -> Callable[..., Cluster]:
    """Return a function that reads a manifest as kafka.yaml and returns its only cluster."""

    def reader(manifest: str, others: Mapping[str, str] | None = None) -> Cluster:
        reading = read({"kafka.yaml": manifest, **(others or {})})
        assert len(reading.clusters) == 1, [cluster.name for cluster in reading.clusters]
        return reading.clusters[0]

    return reader
