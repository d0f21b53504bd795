"""Directories of property files, read as an audit reads them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import claimed, write

from kafkalint.knowledge.secrets.detection import without_secret
from kafkalint.readers.interface import Reading
from kafkalint.readers.properties import brokers
from kafkalint.workspace.workspace import Files

ReadDirectory = Callable[..., Reading]


@pytest.fixture
def read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ReadDirectory:
    """`read({path: content})`: what the source makes of the files it claims of that directory."""
    monkeypatch.chdir(tmp_path)

    def reader(files: Mapping[str, str], variables: Mapping[str, str] | None = None) -> Reading:
        write(tmp_path, files)
        workspace = Files(variables, mask=without_secret)
        return brokers.read(claimed(brokers, files, workspace), workspace)

    return reader
