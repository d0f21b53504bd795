"""Programs and stacks of Pulumi, read as an audit reads them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import claimed, write
from stacks import ReadStacks

from kafkalint.core.notices import Notice
from kafkalint.readers import pulumi
from kafkalint.readers.pulumi.stacks import read_stacks
from kafkalint.workspace.workspace import Files


@pytest.fixture
def read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., ReadStacks]:
    """`read(program)` or `read({path: content})`: the stacks, and what was said."""
    monkeypatch.chdir(tmp_path)

    def reader(files: str | Mapping[str, str]) -> ReadStacks:
        files = {"Pulumi.yaml": files} if isinstance(files, str) else files
        write(tmp_path, files)
        workspace = Files()
        notices: list[Notice] = []
        return ReadStacks(
            list(read_stacks(claimed(pulumi, files, workspace), workspace, notices)), notices
        )

    return reader
