"""A fixture that writes ZooKeeper configuration files and runs their reader."""

from collections.abc import Callable, Mapping

import pytest
from directories import Tree, claimed_files

from kafkalint.readers.interface import Reading
from kafkalint.readers.properties import zookeeper
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., Reading]:
    """Return a function that writes files and returns what the ZooKeeper reader finds in them."""

    def reader(files: Mapping[str, str]) -> Reading:
        tree(files)
        workspace = Files()
        return zookeeper.read(claimed_files(zookeeper, files, workspace), workspace)

    return reader
