"""A fixture that writes broker properties files and runs their reader."""

from collections.abc import Callable, Mapping

import pytest
from directories import Tree, claimed_files

from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.readers.interface import Reading
from kafkalint.readers.properties import brokers
from kafkalint.workspace.workspace import Files

type ReadDirectory = Callable[..., Reading]


@pytest.fixture
def read(tree: Tree) -> ReadDirectory:
    """Return a function that writes files and returns what the broker reader finds in them."""

    def reader(files: Mapping[str, str], variables: Mapping[str, str] | None = None) -> Reading:
        tree(files)
        workspace = Files(variables, mask=without_secret)
        return brokers.read(claimed_files(brokers, files, workspace), workspace)

    return reader
