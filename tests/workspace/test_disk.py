"""All access to the user's files goes through `workspace.disk`, and `writing` writes safely."""

import ast
import os
import shutil
from pathlib import Path

import pytest
from system_features import needs_links, needs_posix_permissions

from kafkalint.workspace import disk, writing

FILE_SYSTEM_CALLS = {
    *("open", "io.open", "os.open", "os.stat", "os.lstat", "os.scandir", "os.listdir", "os.walk"),
    *("os.access", "os.readlink", "os.path.exists", "os.path.lexists", "os.path.isfile"),
    *("os.path.isdir", "os.path.islink", "os.path.realpath", "os.path.getmtime"),
}
ALLOWED_MODULES = {
    "workspace.disk": "all other modules ask here",
    "workspace.writing": "all other modules write here",
    "workspace.locks": "creates and removes lock files",
    "audit.configuration.search": "tells directories from files among the given paths",
    "core.paths": "resolves links for `disk`",
    "cli.terminal": "writes",
}


def called_functions(path: Path) -> set[str]:
    """Return the names of the functions that a Python file calls, such as `os.stat`."""
    tree = ast.parse(path.read_text(encoding="utf-8"))
    return {ast.unparse(node.func) for node in ast.walk(tree) if isinstance(node, ast.Call)}


def rewrite(path: str, content: bytes, around: list[str]) -> None:
    with writing.Transaction() as transaction:
        transaction.rewrite(path, content, around)


@pytest.mark.slow
def test_only_allowed_modules_access_the_file_system(checkout: Path) -> None:
    package = checkout / "kafkalint"
    found = {
        ".".join(path.relative_to(package).with_suffix("").parts): called_functions(path)
        & FILE_SYSTEM_CALLS
        for path in package.rglob("*.py")
        if "live" not in path.relative_to(package).with_suffix("").parts
    }

    assert {name for name, ways in found.items() if ways} == set(ALLOWED_MODULES)


@pytest.mark.usefixtures("tree")
class TestWriting:
    @pytest.mark.parametrize("content", [b"node.id=1\n", b"node.id=1\r\n", b"#\x1a\nnode.id=1"])
    def test_line_endings_and_control_characters_are_kept(
        self, tmp_path: Path, content: bytes
    ) -> None:
        path = tmp_path / "server.properties"

        writing.write(path.as_posix(), content.decode())
        assert path.read_bytes() == content

        rewrite(path.as_posix(), content * 2, [tmp_path.as_posix()])
        assert path.read_bytes() == content * 2
        assert disk.content(path.as_posix()) == content * 2

    @pytest.mark.parametrize("before", [None, 0o644, 0o600])
    @needs_posix_permissions
    def test_private_file_is_readable_only_by_its_owner(
        self, tmp_path: Path, before: int | None
    ) -> None:
        path = tmp_path / "snapshot.json"
        if before is not None:
            path.write_text("old")
            path.chmod(before)

        writing.write(str(path), "{}", 0o600)

        assert path.read_text() == "{}"
        assert path.stat().st_mode & 0o777 == 0o600

    @needs_posix_permissions
    def test_permissions_of_a_device_stay(self) -> None:
        before = Path("/dev/null").stat().st_mode

        writing.write("/dev/null", "{}", 0o600)

        assert Path("/dev/null").stat().st_mode == before

    @needs_links
    def test_link_in_the_repository_is_not_followed(self, tmp_path: Path) -> None:
        outside = tmp_path / "profile.sh"
        outside.write_text("PATH=/bin\n")
        Path("kafkalint.sarif").symlink_to("../profile.sh")
        Path("reports").symlink_to("..", target_is_directory=True)

        for path in ("kafkalint.sarif", "reports/profile.sh"):
            with pytest.raises(OSError, match="link"):
                writing.write(path, "report")
        assert outside.read_text() == "PATH=/bin\n"

    @needs_links
    def test_link_in_a_repository_is_not_followed_from_elsewhere(self, tmp_path: Path) -> None:
        (tmp_path / "checkout/.git").mkdir(parents=True)
        (tmp_path / "checkout/kafkalint.sarif").symlink_to("../profile.sh")
        (tmp_path / "workspace").symlink_to("checkout", target_is_directory=True)

        for directory in ("checkout", "workspace"):
            with pytest.raises(OSError, match="link"):
                writing.write(str(tmp_path / directory / "kafkalint.sarif"), "report")
        writing.write(str(tmp_path / "workspace/report.json"), "{}")

        assert not (tmp_path / "profile.sh").exists()

    @needs_links
    def test_link_outside_the_repository_is_followed(self, tmp_path: Path) -> None:
        (tmp_path / "latest.json").symlink_to("report.json")

        writing.write("../latest.json", "{}")

        assert (tmp_path / "report.json").read_text() == "{}"

    @needs_links
    def test_link_of_the_system_is_followed_from_its_root(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """In a container, kafkalint may run in `/` and must write through the link /dev/stdout."""
        (tmp_path / "stdout").symlink_to("report.json")
        monkeypatch.chdir("/")

        writing.write(str(tmp_path / "stdout"), "{}")

        assert (tmp_path / "report.json").read_text() == "{}"


@pytest.mark.skipif(not hasattr(os, "geteuid") or os.geteuid() != 0, reason="only root gives away")
def test_rewritten_file_keeps_its_owner(tmp_path: Path) -> None:
    path = tmp_path / "server.properties"
    path.write_text("node.id=1\n")
    os.chown(path, 1234, 1235)

    rewrite(str(path), b"node.id=2\n", [str(tmp_path)])

    assert (path.stat().st_uid, path.stat().st_gid) == (1234, 1235)


@needs_links
def test_long_chain_of_links_leads_to_no_file(tmp_path: Path) -> None:
    (tmp_path / "0").write_text("node.id=1\n")
    for number in range(1500):
        (tmp_path / str(number + 1)).symlink_to(str(number))

    assert not Path(disk.real_path(str(tmp_path / "1500"))).exists()


@needs_posix_permissions
def test_rewriting_changes_no_file_that_a_link_is_swapped_in_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path, other, copy = tmp_path / "server.properties", tmp_path / "other", shutil.copystat
    path.touch(0o644)
    other.touch(0o600)

    def swap(source: str, target: str) -> None:
        [beside] = tmp_path.glob("*.kafkalint")
        beside.unlink()
        beside.symlink_to(other)
        copy(source, target)

    monkeypatch.setattr(shutil, "copystat", swap)

    rewrite(str(path), b"node.id=2\n", [str(tmp_path)])

    assert other.stat().st_mode & 0o777 == 0o600
