"""Paths have "/" as their separator on every system."""

import ntpath
import os
from pathlib import PureWindowsPath
from types import SimpleNamespace

import pytest
from directories import Tree

from kafkalint.core import paths


@pytest.fixture
def working_directory(tree: Tree) -> str:
    return tree({}).as_posix()


@pytest.fixture
def windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate Windows paths, with a working directory that was entered by its 8.3 short name."""
    long_names = {r"C:\INFRAS~1": r"C:\infrastructure"}
    monkeypatch.setattr(ntpath, "realpath", lambda path, strict: long_names[path])
    system = SimpleNamespace(
        name="nt", path=ntpath, fspath=os.fspath, getcwd=lambda: r"C:\INFRAS~1"
    )
    monkeypatch.setattr(paths, "os", system)
    monkeypatch.setattr(paths, "PurePath", PureWindowsPath)


class TestOnThisSystem:
    def test_relative_paths_start_at_the_working_directory(self, working_directory: str) -> None:
        assert paths.absolute("prod/../kafka") == f"{working_directory}/kafka"
        assert paths.relative(f"{working_directory}/prod/kafka") == "prod/kafka"

    def test_empty_path_is_the_working_directory(self, working_directory: str) -> None:
        assert paths.absolute("") == working_directory
        assert paths.relative("", "prod") == ".."
        assert paths.relative("prod", "") == "prod"

    @pytest.mark.parametrize(
        ("path", "expected"),
        [("prod", True), ("./prod/kafka", True), ("production", False), ("prod/../dev", False)],
    )
    def test_containment_compares_whole_names(self, path: str, expected: bool) -> None:
        assert paths.is_within(path, "prod") is expected

    def test_parents_of_a_relative_path_end_with_the_working_directory(self) -> None:
        assert paths.parents("prod/kafka/main.tf") == ["prod/kafka", "prod", "."]
        assert paths.parents(".") == []

    def test_prefix_has_one_trailing_separator_unless_it_is_empty(self) -> None:
        assert list(map(paths.as_prefix, ["prod", "/", ""])) == ["prod/", "/", ""]

    @pytest.mark.skipif(os.name == "nt", reason="a backslash is a separator there")
    def test_backslashes_and_drives_are_parts_of_posix_names(self) -> None:
        assert paths.with_slashes(r"prod\kafka") == r"prod\kafka"
        assert not paths.is_absolute("C:/infra")


@pytest.mark.usefixtures("windows")
class TestOnWindows:
    def test_results_have_slashes(self) -> None:
        assert paths.with_slashes(PureWindowsPath("prod/kafka")) == "prod/kafka"
        assert paths.join("prod", "kafka", "main.tf") == "prod/kafka/main.tf"
        assert paths.normalize(r".\prod\dev\..\kafka") == "prod/kafka"
        assert paths.relative("prod/kafka", "dev") == "../prod/kafka"

    def test_working_directory_has_its_canonical_name(self) -> None:
        assert paths.working_directory() == "C:/infrastructure"
        assert paths.absolute("prod") == "C:/infrastructure/prod"
        assert paths.relative("C:/infrastructure/prod") == "prod"

    @pytest.mark.parametrize("path", ["D:/kafka", "//server/share/kafka", "/etc/kafka"])
    def test_drives_shares_and_container_paths_are_absolute(self, path: str) -> None:
        assert paths.is_absolute(path)
        assert paths.join("prod", path) == path

    @pytest.mark.parametrize("root", ["C:/", "//server/share/"])
    def test_parents_end_at_the_root(self, root: str) -> None:
        assert paths.parents(f"{root}prod/main.tf") == [f"{root}prod", root]
        assert paths.with_parents(f"{root}prod") == [f"{root}prod", root]

    def test_directories_shared_with_the_working_directory_get_its_case(self) -> None:
        assert paths.absolute("c:/Infrastructure/Prod") == "C:/infrastructure/Prod"
        assert paths.absolute("c:/Other/Infrastructure") == "C:/Other/Infrastructure"

    def test_containment_ignores_case(self) -> None:
        assert paths.is_within("D:/Kafka/prod", "d:/kafka")

    def test_path_on_another_drive_stays_absolute(self) -> None:
        assert paths.relative("D:/kafka") == "D:/kafka"
        assert not paths.is_within("D:/infrastructure", ".")

    def test_only_directories_of_one_drive_have_a_common_directory(self) -> None:
        assert paths.common_directory(["C:/infra/prod", "C:/infra/dev"]) == "C:/infra"
        assert paths.common_directory(["C:/infra", "D:/infra"]) == ""
