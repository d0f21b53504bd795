"""A fixture that parses Pulumi programs, previews and exported stacks."""

from collections.abc import Callable, Mapping

import pytest
from directories import Tree, claimed_files
from stacks import ReadStacks

from kafkalint.core.notices import Notice
from kafkalint.readers import pulumi
from kafkalint.readers.pulumi.stacks import read_stacks
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., ReadStacks]:
    """Return a function that parses Pulumi.yaml's text, or {path: text}, to stacks and warnings."""

    def reader(files: str | Mapping[str, str]) -> ReadStacks:
        files = {"Pulumi.yaml": files} if isinstance(files, str) else files
        tree(files)
        workspace = Files()
        notices: list[Notice] = []
        return ReadStacks(
            list(read_stacks(claimed_files(pulumi, files, workspace), workspace, notices)), notices
        )

    return reader
