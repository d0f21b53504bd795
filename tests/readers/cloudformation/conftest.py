"""Templates of CloudFormation, read as an audit reads them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import claimed, write
from stacks import ReadStacks

from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.readers import cloudformation
from kafkalint.readers.cloudformation.stacks import read_stacks
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., ReadStacks]:
    """`read(template)` or `read({path: content})`: the one stack, and what was said."""
    monkeypatch.chdir(tmp_path)

    def reader(files: str | Mapping[str, str], **variables: str) -> ReadStacks:
        files = {"template.yaml": files} if isinstance(files, str) else files
        write(tmp_path, files)
        workspace = Files(variables, mask=without_secret)
        made = list(read_stacks(claimed(cloudformation, files, workspace), workspace))
        found = [stack for stack, _ in made if stack is not None]
        return ReadStacks(found, [notice for _, notices in made for notice in notices])

    return reader
