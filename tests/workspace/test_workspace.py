"""The workspace lists and reads files, reads each only once, and accepts only regular files."""

import os
import re
from pathlib import Path

import pytest
from system_features import needs_links, needs_pipes

from kafkalint.core.errors import LimitExceeded, UnreadableError
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk
from kafkalint.workspace.workspace import Files, report_path

pytestmark = pytest.mark.usefixtures("tree")


class TestReportPath:
    @pytest.mark.parametrize(
        ("given", "shown"),
        [
            ("compose.yml", "compose.yml"),
            ("./infra//compose.yml", "infra/compose.yml"),
            ("infra/../compose.yml", "compose.yml"),
            ("../other/compose.yml", "../other/compose.yml"),
            (".", "."),
            ("infra/", "infra"),
        ],
    )
    def test_path_is_normalised(self, given: str, shown: str) -> None:
        assert report_path(given) == shown

    def test_an_absolute_path_within_the_working_directory_becomes_relative(self) -> None:
        assert report_path(str(Path.cwd() / "infra" / "compose.yml")) == "infra/compose.yml"
        assert report_path(str(Path.cwd())) == "."

    def test_external_absolute_path_is_unchanged(self) -> None:
        outside = Path.cwd().parent / "project-two" / "compose.yml"

        assert report_path(str(outside)) == outside.as_posix()

    @needs_links
    def test_an_absolute_path_that_leads_here_through_a_link_becomes_relative(self) -> None:
        (Path.cwd().parent / "link").symlink_to(Path.cwd(), target_is_directory=True)

        assert report_path(str(Path.cwd().parent / "link" / "zoo.cfg")) == "zoo.cfg"


class TestRead:
    def test_gives_the_text_with_its_path(self) -> None:
        Path("kafka.env").write_bytes(b"KAFKA_BROKER_ID=1\n")

        text = Files().read("./kafka.env")

        assert text is not None
        assert (text.path, text.content) == ("kafka.env", "KAFKA_BROKER_ID=1\n")

    def test_reads_a_file_once(self) -> None:
        Path("kafka.env").write_text("A=1")
        files = Files()
        first = files.read("kafka.env")
        Path("kafka.env").write_text("A=2")

        assert files.read("./kafka.env") is first

    @pytest.mark.parametrize(
        "path", ["missing.env", "file.txt/below.env", "bad\0name", "bad\ud800name", "long" * 99]
    )
    def test_returns_none_for_missing_file(self, path: str) -> None:
        Path("file.txt").write_text("")

        assert Files().read(path) is None

    def test_refuses_a_directory(self) -> None:
        Path("data").mkdir()

        with pytest.raises(UnreadableError, match="not a regular file"):
            Files().read("data")

    @needs_pipes
    def test_refuses_a_pipe_without_waiting_for_its_writer(self) -> None:
        os.mkfifo("pipe.env")

        with pytest.raises(UnreadableError, match="not a regular file"):
            Files().read("pipe.env")

    def test_rejects_file_without_permission(self, monkeypatch: pytest.MonkeyPatch) -> None:
        Path("secret.env").write_text("A=1")
        monkeypatch.setattr(os, "open", _raise_permission_error)
        files = Files()

        for _ in range(2):  # The second error comes from the cache.
            with pytest.raises(UnreadableError, match="permission denied"):
                files.read("secret.env")

    def test_refuses_a_file_over_the_limit(self) -> None:
        with Path("dump.json").open("wb") as file:
            file.truncate(2 * MAX_BYTES)

        with pytest.raises(LimitExceeded, match=r"100\.0 MB; files up to 50 MB"):
            Files().read("dump.json")

    def test_a_file_that_grows_while_it_is_read_is_read_to_its_old_end(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        Path("a.env").write_bytes(b"A=1\nB=2\n")
        slow = os.read
        monkeypatch.setattr(os, "read", lambda descriptor, size: slow(descriptor, min(size, 3)))

        text = Files().read("a.env")

        assert text is not None
        assert text.content == "A=1\nB=2\n"

    def test_rejects_binary_file(self) -> None:
        Path("server.properties").write_bytes(b"\x7fELF\x00\x01")

        with pytest.raises(UnreadableError, match="not text"):
            Files().read("server.properties")

    @pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
    def test_byte_order_marks_are_understood(self, encoding: str) -> None:
        Path("kafka.env").write_bytes("A=가\n".encode(encoding))

        text = Files().read("kafka.env")

        assert text is not None
        assert text.content == "A=가\n"

    def test_supplied_content_overrides_disk(self) -> None:
        Path("compose.yml").write_text("old")

        text = Files(contents={"./compose.yml": b"new"}).read("compose.yml")

        assert text is not None
        assert text.content == "new"

    def test_reports_use_cached_content_only(self) -> None:
        Path("a.env").write_text("A=1")
        Path("b.env").write_text("B=1")
        files = Files()
        files.read("a.env")

        assert files.cache.content("a.env") == "A=1"
        assert files.cache.content("b.env") is None


class TestList:
    def test_lists_the_files_of_a_directory_sorted(self) -> None:
        Path("infra/sub").mkdir(parents=True)
        for name in ("infra/b.env", "infra/a.yml", "infra/sub/c.yml", "top.yml"):
            Path(name).write_text("")

        assert list(Files().list("infra")) == ["infra/a.yml", "infra/b.env"]
        assert list(Files().list("./infra/")) == ["infra/a.yml", "infra/b.env"]
        assert list(Files().list("infra/sub")) == ["infra/sub/c.yml"]

    @pytest.mark.parametrize("directory", ["", "."])
    def test_lists_the_working_directory_without_a_prefix(self, directory: str) -> None:
        Path("zoo.cfg").write_text("")

        assert list(Files().list(directory)) == ["zoo.cfg"]

    @pytest.mark.parametrize("directory", ["nowhere", "bad\0name"])
    def test_missing_directory_lists_nothing(self, directory: str) -> None:
        assert list(Files().list(directory)) == []

    @pytest.mark.parametrize(
        ("given", "directory"), [("new.yml", "."), ("infra/new.yml", "infra"), ("../new.yml", "..")]
    )
    def test_given_files_are_listed_though_they_are_not_on_disk(
        self, given: str, directory: str
    ) -> None:
        assert given in Files(contents={given: b""}).list(directory)


def test_workspace_returns_supplied_variables() -> None:
    assert Files({"TAG": "7.6.1"}).variables() == {"TAG": "7.6.1"}


def test_a_word_is_found_across_blocks_and_in_any_case() -> None:
    Path("large.json").write_bytes(b" " * (2**20 - 2) + b"KAfka" + b" " * 2**20)
    word = re.compile(b"kafka")

    assert disk.file_matches("large.json", word)
    Path("other.json").write_bytes(b" " * 2**21)
    assert not disk.file_matches("other.json", word)
    assert not disk.file_matches("missing.json", word)
    Path("redirected.json").write_text('{"name": "Kafka"}', encoding="utf-16")
    assert disk.file_matches("redirected.json", word)


def _raise_permission_error(*arguments: object, **options: object) -> int:
    raise PermissionError(13, "Permission denied")
