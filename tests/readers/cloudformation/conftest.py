"""A fixture that parses CloudFormation templates."""

from collections.abc import Callable, Mapping

import pytest
from directories import Tree, claimed_files
from stacks import ReadStacks

from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.readers import cloudformation
from kafkalint.readers.cloudformation.stacks import read_stacks
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tree: Tree) -> Callable[..., ReadStacks]:
    """Return a function that parses CloudFormation templates into stacks and warnings.

    The function takes either one template's text or a mapping from paths to texts.
    """

    def reader(files: str | Mapping[str, str], **variables: str) -> ReadStacks:
        files = {"template.yaml": files} if isinstance(files, str) else files
        tree(files)
        workspace = Files(variables, mask=without_secret)
        results = list(read_stacks(claimed_files(cloudformation, files, workspace), workspace))
        stacks = [stack for stack, _ in results if stack is not None]
        return ReadStacks(stacks, [notice for _, notices in results for notice in notices])

    return reader
