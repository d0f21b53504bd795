"""Paths on the command line are converted to "/" before any command sees them."""

import ntpath
import os
from types import SimpleNamespace

import click
import pytest

from kafkalint.cli.group import kafkalint
from kafkalint.cli.local_path import LocalPath
from kafkalint.core import paths

PATH_METAVARS = {"FILE", "DIR", "PATH", "[PATH]...", "SNAPSHOT"}


@pytest.mark.parametrize("name", kafkalint.list_commands(click.Context(kafkalint)))
def test_every_path_parameter_is_converted(name: str) -> None:
    command = kafkalint.get_command(click.Context(kafkalint), name)
    assert command is not None

    path_parameters = [param for param in command.params if param.metavar in PATH_METAVARS]

    assert [param.name for param in path_parameters if not isinstance(param.type, LocalPath)] == []


def test_windows_separators_become_slashes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(paths, "os", SimpleNamespace(path=ntpath, fspath=os.fspath))

    assert LocalPath().convert(r"..\prod\kafka", None, None) == "../prod/kafka"
