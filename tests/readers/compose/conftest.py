"""Fixtures that write Compose files and run the Compose reader on them."""

from collections.abc import Callable, Mapping
from textwrap import dedent

import pytest
from directories import Tree, claimed_files

from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.model import Cluster, Node
from kafkalint.readers import compose
from kafkalint.readers.interface import Reading
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., Reading]:
    """Return a function that writes files and returns what the Compose reader finds in them.

    If `named` is given, the reader gets only those paths. The paths in `beside` are marked as
    discovered by kafkalint, rather than given on the command line.
    """

    def reader(
        files: Mapping[str, str],
        variables: Mapping[str, str] | None = None,
        named: set[str] | None = None,
        beside: set[str] = frozenset(),
    ) -> Reading:
        files = {path: dedent(content) for path, content in files.items()}
        tree(files)
        workspace = Files(variables, mask=without_secret)
        asked = files if named is None else {path: files[path] for path in files if path in named}
        return compose.read(claimed_files(compose, asked, workspace, beside), workspace)

    return reader


@pytest.fixture
def read_one(read: Callable[..., Reading]) -> Callable[..., Cluster]:
    """Return a function that reads a text as compose.yml and returns its only cluster."""

    def reader(text: str, others: Mapping[str, str] | None = None, **options: object) -> Cluster:
        reading = read({"compose.yml": text, **(others or {})}, **options)
        assert len(reading.clusters) == 1, [cluster.name for cluster in reading.clusters]
        return reading.clusters[0]

    return reader


@pytest.fixture
def broker(read_one: Callable[..., Cluster]) -> Callable[..., Node]:
    """Return a function that reads one Kafka service with the given YAML and returns its node."""

    def reader(
        options: str = "",
        top: str = "",
        others: Mapping[str, str] | None = None,
        image: str = "confluentinc/cp-kafka:7.6.1",
        **rest: object,
    ) -> Node:
        indented = "".join(f"    {line}\n" for line in dedent(options).strip("\n").split("\n"))
        text = f"services:\n  kafka:\n    image: {image}\n{indented}{dedent(top)}"
        cluster = read_one(text, others, **rest)
        assert len(cluster.nodes) == 1
        return cluster.nodes[0]

    return reader
