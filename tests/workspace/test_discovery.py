"""kafkalint finds the files to audit in the given paths, and reads sibling files as context."""

import os
import random
import socket
from collections.abc import Iterable
from pathlib import Path

import pytest
from directories import Tree, git
from system_features import needs_links, needs_pipes, needs_posix_names

from kafkalint import readers
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.syntax.text import MAX_BYTES
from kafkalint.workspace import disk, exclusion
from kafkalint.workspace.discovery import Discovery, discover, looks_like_kafka
from kafkalint.workspace.exclusion import Excluded

KAFKA = "services:\n  kafka1:\n    image: apache/kafka:4.1.0\n"


def claims(path: str, content: bytes) -> tuple[str, ...]:
    """Return the names of the fake readers that accept a file, by its content or by its name."""
    by_content = ("content",) if b"kafka" in content else ()
    return (*by_content, "name") if path.endswith("zoo.cfg") else by_content


def found(*paths: str, exclude: Iterable[str] = ()) -> list[str]:
    return [file.path for file in discover(paths or ["."], claims, Excluded(exclude)).files]


def roles(discovery: Discovery) -> dict[str, str]:
    return {file.path: "named" if file.named else "beside" for file in discovery.files}


class TestBelowADirectory:
    def test_every_claimed_file_is_found_in_the_order_of_the_paths(self, tree: Tree) -> None:
        tree(
            {
                "z.yml": KAFKA,
                "infra/prod/compose.yml": KAFKA,
                "infra/compose.yml": KAFKA,
                "infra/README.txt": "nothing of interest",
                "a/zoo.cfg": "clientPort=2181",
            }
        )

        assert found() == ["a/zoo.cfg", "infra/compose.yml", "infra/prod/compose.yml", "z.yml"]

    def test_discovered_file_has_content_and_claiming_readers(self, tree: Tree) -> None:
        tree({"zoo.cfg": "# for kafka\n"})

        (file,) = discover(["."], claims).files

        assert file.content == b"# for kafka\n"
        assert file.sources == ("content", "name")
        assert file.named

    def test_the_same_file_named_in_several_ways_is_found_once(self, tree: Tree) -> None:
        here = tree({"infra/compose.yml": KAFKA})

        again = str(here / "infra" / "compose.yml")
        assert found("infra", ".", "./infra/../infra", "infra/compose.yml", again) == [
            "infra/compose.yml"
        ]

    def test_a_directory_outside_of_the_working_directory_is_shown_as_named(
        self, tree: Tree, tmp_path: Path
    ) -> None:
        tree({"../other/compose.yml": KAFKA})

        assert found("../other") == ["../other/compose.yml"]
        assert found(str(tmp_path / "other")) == [(tmp_path / "other/compose.yml").as_posix()]

    def test_an_empty_directory_holds_nothing_and_needs_no_notice(self, tree: Tree) -> None:
        tree({"notes.txt": "nothing"})

        assert discover(["."], claims)._replace(skipped={}) == Discovery(
            [], [], seen_files=("notes.txt",)
        )

    def test_binary_files_are_offered_to_readers(self, tree: Tree) -> None:
        here = tree({})
        for name in ("program", "kafka.yml", "other.yml"):
            (here / name).write_bytes(b"\x7fELF\x00 kafka")

        assert found() == ["kafka.yml", "other.yml", "program"]

    def test_utf16_is_claimed_by_decoded_content(self, tree: Tree) -> None:
        here = tree({})
        (here / "compose.yml").write_text(KAFKA, encoding="utf-16")

        assert found() == ["compose.yml"]


class TestSkippedFiles:
    @pytest.mark.parametrize(
        "directory", [".git", "node_modules", ".terraform", ".venv", "__pycache__", "a/.tox/b"]
    )
    def test_directories_of_tools(self, tree: Tree, directory: str) -> None:
        tree({f"{directory}/compose.yml": KAFKA})

        assert found() == []

    @pytest.mark.parametrize(
        ("directory", "tool"),
        [
            ("target", "pom.xml"),
            ("target", "Cargo.toml"),
            ("build", "build.gradle.kts"),
            ("vendor", "go.mod"),
        ],
    )
    def test_build_directories_only_beside_the_tool_that_fills_them(
        self, tree: Tree, directory: str, tool: str
    ) -> None:
        tree({f"{directory}/compose.yml": KAFKA, f"app/{directory}/compose.yml": KAFKA})
        assert found() == [f"app/{directory}/compose.yml", f"{directory}/compose.yml"]

        tree({f"app/{tool}": ""})
        assert found() == [f"{directory}/compose.yml"]

    @pytest.mark.parametrize("directory", ["dist", "bin", "out", "deploy", "env", ".github"])
    def test_directories_that_people_keep_deployments_in_are_walked(
        self, tree: Tree, directory: str
    ) -> None:
        tree({f"{directory}/compose.yml": KAFKA, "package.json": "{}", "pyproject.toml": ""})

        assert found() == [f"{directory}/compose.yml"]

    @pytest.mark.parametrize(
        ("marker", "content"),
        [
            ("CACHEDIR.TAG", "Signature: 8a477f597d28d172789f06886806bc55\n# a cache\n"),
            ("pyvenv.cfg", "home = /usr/bin\nversion = 3.12.3\n"),
        ],
    )
    def test_skips_tagged_cache_directories(self, tree: Tree, marker: str, content: str) -> None:
        tree({f"py/{marker}": content, "py/lib/compose.yml": KAFKA})

        assert found() == []
        assert found("py") == ["py/lib/compose.yml"]

    @pytest.mark.parametrize(
        "name", ["Kafka.java", "kafka.PNG", "README.md", "kafka.log", "go.sum", "app.min.js"]
    )
    def test_skips_non_configuration_files(self, tree: Tree, name: str) -> None:
        tree({name: KAFKA})

        assert found() == []

    @pytest.mark.parametrize(
        "name",
        ["compose.yml.j2", "Dockerfile", ".env", "kafka", "server.properties.tmpl", "a.java.yml"],
    )
    def test_keeps_possible_configuration_files(self, tree: Tree, name: str) -> None:
        tree({name: KAFKA})

        assert found() == [name]

    def test_explicit_paths_are_never_skipped(self, tree: Tree) -> None:
        tree({"node_modules/kafka/compose.yml": KAFKA, "README.md": KAFKA})

        assert found("node_modules") == ["node_modules/kafka/compose.yml"]
        assert found("README.md") == ["README.md"]

    @needs_pipes
    def test_skips_special_files(self, tree: Tree) -> None:
        here = tree({"compose.yml": KAFKA})
        os.mkfifo(here / "kafka.yml")
        with socket.socket(socket.AF_UNIX) as listening:
            listening.bind("kafka.sock")
            assert discover(["."], claims).notices == []
            assert found() == ["compose.yml"]


class TestGitIgnore:
    @pytest.fixture(autouse=True)
    def repository(self, tree: Tree) -> None:
        git("init", "-q", directory=tree({}))

    def test_ignored_files_and_directories_are_left_out(self, tree: Tree) -> None:
        tree(
            {
                ".gitignore": "*.local.yml\n/generated/\n",
                "compose.yml": KAFKA,
                "compose.local.yml": KAFKA,
                "generated/compose.yml": KAFKA,
                "docs/.gitignore": "old.yml\n",
                "docs/old.yml": KAFKA,
                "docs/generated/compose.yml": KAFKA,
            }
        )

        assert found() == ["compose.yml", "docs/generated/compose.yml"]
        assert found("docs") == ["docs/generated/compose.yml"]
        files = discover(["docs"], claims, gitignore=False).files
        assert [file.path for file in files] == ["docs/generated/compose.yml", "docs/old.yml"]

    def test_explicit_path_is_never_ignored(self, tree: Tree) -> None:
        tree({".gitignore": "infra/\n", "infra/a/compose.yml": KAFKA})

        assert found("infra") == ["infra/a/compose.yml"]
        assert found("infra/a/compose.yml", ".") == ["infra/a/compose.yml"]
        assert found(".", "infra/a/compose.yml") == ["infra/a/compose.yml"]

    def test_ignored_kafka_file_is_reported(self, tree: Tree) -> None:
        tree({".gitignore": "*.yml", "kafka.yml": KAFKA, "other.yml": KAFKA, "a.yaml": KAFKA})

        (notice,) = discover(["."], claims).notices
        assert (notice.kind, notice.path) == ("skipped", "kafka.yml")
        assert "ignored by Git" in notice.message

    def test_all_ignored_files_are_reported_when_nothing_is_found(self, tree: Tree) -> None:
        tree({".gitignore": "*.yml", "b.yml": KAFKA, "a.yml": KAFKA, "c.yml": "x: 1\n"})
        assert [notice.path for notice in discover(["."], claims).notices] == ["a.yml", "b.yml"]
        tree({"stack.yaml": KAFKA})
        assert discover(["."], claims).notices == []


class TestExclude:
    def test_patterns_leave_out_files_and_directories(self, tree: Tree) -> None:
        tree({"tests/a.yml": KAFKA, "x/tests/b.yml": KAFKA, "c.yml": KAFKA, "d.yml": KAFKA})

        assert found(exclude=["tests/", "/d.yml"]) == ["c.yml"]

    def test_excludes_explicit_path_with_a_notice(self, tree: Tree) -> None:
        tree({"tests/a.yml": KAFKA, "b.yml": KAFKA})

        discovery = discover(["tests", "b.yml"], claims, Excluded(["tests/", "b.*"]))

        assert discovery.files == []
        assert [(notice.kind, notice.path) for notice in discovery.notices] == [
            ("skipped", "b.yml"),
            ("skipped", "tests"),
        ]

    def test_excludes_siblings_of_explicit_file(self, tree: Tree) -> None:
        tree({"a.yml": KAFKA, "b.yml": KAFKA})

        assert found("a.yml", exclude=["b.yml"]) == ["a.yml"]

    def test_invalid_pattern_is_a_usage_error(self, tree: Tree) -> None:
        with pytest.raises(UsageError, match=r"'\[z-a\]' is not a valid path pattern"):
            discover(["."], claims, Excluded(["[z-a]"]))


@needs_links
class TestLinks:
    def test_a_circle_of_links_ends(self, tree: Tree) -> None:
        here = tree({"a/b/compose.yml": KAFKA})
        (here / "a" / "b" / "up").symlink_to(here)
        (here / "a" / "b" / "self").symlink_to("self")
        (here / "gone").symlink_to(here / "nowhere")

        assert found() == ["a/b/compose.yml"]
        assert found("a/b/compose.yml") == ["a/b/compose.yml"]

    def test_a_second_name_of_a_found_file_is_forgotten(self, tree: Tree) -> None:
        here = tree({"compose.prod.yml": KAFKA, "z/compose.yml": KAFKA})
        (here / "compose.yml").symlink_to("compose.prod.yml")
        (here / "a").symlink_to("z")

        assert found() == ["compose.prod.yml", "z/compose.yml"]

    def test_links_to_same_file_are_deduplicated(self, tree: Tree) -> None:
        here = tree({".git/HEAD": "", "shared/compose.yml": KAFKA, "prod/values.txt": ""})
        (here / "prod" / "compose.yml").symlink_to("../shared/compose.yml")
        (here / "prod" / "same.yml").symlink_to("../shared/compose.yml")

        assert found("prod") == ["prod/compose.yml"]

    def test_a_link_to_a_directory_is_followed_within_the_repository(self, tree: Tree) -> None:
        here = tree({".git/HEAD": "", "base/kafka/compose.yml": KAFKA, "prod/values.txt": ""})
        (here / "prod" / "base").symlink_to("../base")

        assert found("prod") == ["prod/base/kafka/compose.yml"]
        assert found("prod", "base") == ["base/kafka/compose.yml"]

    def test_outward_link_is_not_followed(self, tree: Tree) -> None:
        here = tree({"../elsewhere/compose.yml": KAFKA})
        (here / "out").symlink_to("../elsewhere")

        assert found() == []
        assert found("out") == ["out/compose.yml"]

    def test_explicit_broken_link_is_a_usage_error(self, tree: Tree) -> None:
        here = tree({})
        (here / "compose.yml").symlink_to("gone.yml")

        with pytest.raises(UsageError, match=r"compose\.yml is a broken link"):
            discover(["compose.yml"], claims)


class TestBesideANamedFile:
    def test_sibling_files_are_context(self, tree: Tree) -> None:
        tree({"in/a.yml": KAFKA, "in/b.yml": KAFKA, "in/sub/c.yml": KAFKA, "d.yml": KAFKA})

        assert roles(discover(["in/a.yml"], claims)) == {"in/a.yml": "named", "in/b.yml": "beside"}

    def test_only_where_a_source_of_the_named_file_claims_them(self, tree: Tree) -> None:
        tree({"zoo.cfg": "clientPort=2181", "compose.yml": KAFKA, "b/zoo.cfg": "kafka"})

        assert roles(discover(["zoo.cfg"], claims)) == {"zoo.cfg": "named"}

    def test_unclaimed_file_gets_context_from_all_readers(self, tree: Tree) -> None:
        tree({"broker.env": "", "compose.yml": KAFKA, "zoo.cfg": ""})

        discovery = discover(["broker.env"], claims)

        assert roles(discovery) == {"compose.yml": "beside", "zoo.cfg": "beside"}
        assert discovery.named_files == {"broker.env"}

    def test_skips_siblings_of_non_configuration_file(self, tree: Tree) -> None:
        tree({"README.md": "", "compose.yml": KAFKA})

        assert discover(["README.md"], claims).files == []

    def test_includes_gitignored_siblings(self, tree: Tree) -> None:
        tree({".gitignore": "*.override.yml", "c.yml": KAFKA, "c.override.yml": KAFKA})

        assert roles(discover(["c.yml"], claims)) == {
            "c.yml": "named",
            "c.override.yml": "beside",
        }

    def test_unreadable_siblings_are_ignored(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"c.yml": KAFKA, "kafka.yml": KAFKA})
        deny_reading(monkeypatch, "kafka.yml")

        assert discover(["c.yml"], claims).notices == []

    def test_a_named_directory_has_no_context(self, tree: Tree) -> None:
        tree({"in/a.yml": KAFKA, "b.yml": KAFKA})

        assert roles(discover(["in"], claims)) == {"in/a.yml": "named"}


class TestGivenContent:
    def test_stands_for_the_file_of_its_name(self, tree: Tree) -> None:
        tree({"infra/a.yml": "old", "infra/b.yml": KAFKA})

        discovery = discover([], claims, contents={"./infra/a.yml": KAFKA.encode()})

        assert roles(discovery) == {"infra/a.yml": "named", "infra/b.yml": "beside"}
        assert discovery.files[0].content == KAFKA.encode()

    def test_supplied_content_needs_no_file_on_disk(self, tree: Tree) -> None:
        tree({})

        discovery = discover([], claims, contents={"new/a.yml": KAFKA.encode()})

        assert roles(discovery) == {"new/a.yml": "named"}

    def test_hides_the_file_of_its_name_from_a_walk(self, tree: Tree) -> None:
        tree({"a.yml": KAFKA})

        assert discover(["."], claims, contents={"a.yml": b"nothing"}).files == []

    def test_oversized_supplied_content_is_unreadable(self, tree: Tree) -> None:
        tree({})

        (notice,) = discover([], claims, contents={"a.yml": bytes(MAX_BYTES + 1)}).notices

        assert (notice.kind, notice.path) == ("unreadable", "a.yml")


class TestUnreadableFiles:
    def test_missing_path_is_a_usage_error(self, tree: Tree) -> None:
        tree({"file.yml": ""})

        for path in ("missing.yml", "file.yml/below", "bad\0name"):
            with pytest.raises(UsageError, match="does not exist"):
                discover([path], claims)

    def test_a_named_file_makes_the_audit_incomplete(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"deploy.yml": ""})
        deny_reading(monkeypatch, "deploy.yml")

        assert discover(["deploy.yml"], claims).notices == [
            Notice(
                "unreadable", "deploy.yml", 0, phrase("file.unreadable", cause="permission denied")
            )
        ]

    @pytest.mark.parametrize(
        ("path", "kind"),
        [
            ("infra/kafka.yml", "unreadable"),
            ("kafka/compose.yml", "unreadable"),
            ("server.properties", "unreadable"),
            ("brokers/one.properties", "unreadable"),
            ("app/deploy.yml", "skipped"),
            ("kafka/app/deploy.yml", "skipped"),
        ],
    )
    def test_unreadable_file_in_directory_counts_only_with_kafka_name(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch, path: str, kind: str
    ) -> None:
        tree({path: ""})
        deny_reading(monkeypatch, path)

        assert [(n.kind, n.path) for n in discover(["."], claims).notices] == [(kind, path)]

    def test_inaccessible_directory_is_reported(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"private/a.yml": KAFKA, "kafka/a.yml": KAFKA, "b.yml": KAFKA})
        enter = os.scandir
        monkeypatch.setattr(os, "scandir", lambda path: _deny() if path != "." else enter(path))

        discovery = discover(["."], claims)

        assert [file.path for file in discovery.files] == ["b.yml"]
        assert [(n.kind, n.path, n.message) for n in discovery.notices] == [
            ("skipped", "private/", "directory cannot be read: permission denied"),
            ("unreadable", "kafka/", "directory cannot be read: permission denied"),
        ]

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("name", "content", "kinds"),
        [
            ("kafka-dump.json", b"", ["unreadable"]),
            ("dump.json", b"kafka", ["skipped"]),
            ("dump.json", b"nothing", []),
            ("node1.conf", b"# kafka\nprocess.roles=broker", ["unreadable"]),
            ("node1.properties", b"proces\\u0073.roles=broker", ["unreadable"]),
            ("program", b"\x7fELF\x00kafka", []),
            ("compose.yml", b"image: apache/kafka", ["unreadable"]),
            ("main.tf", b"kafka_version = 4", ["unreadable"]),
            ("main.tf", b"nothing", []),
            ("z.yaml", b"apiVersion: kafka.strimzi.io/v1", ["unreadable"]),
        ],
    )
    @pytest.mark.usefixtures("low_size_limit")
    def test_oversized_kafka_file_is_reported(
        self, tree: Tree, name: str, content: bytes, kinds: list[str]
    ) -> None:
        here = tree({})
        (here / name).write_bytes(content + b" " * (disk.MAX_BYTES + 1))

        discovery = discover(["."], claims, conventions=readers.conventions())

        assert discovery.files == []
        assert [notice.kind for notice in discovery.notices] == kinds

    def test_pointers_of_git_lfs_in_the_place_of_manifests_are_named(self, tree: Tree) -> None:
        pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:1\nsize 9\n"
        tree(dict.fromkeys(("deploy/kafka.yaml", "deploy/compose.yml", "data/users.json"), pointer))

        notices = discover(["."], claims).notices

        assert [(notice.kind, notice.path) for notice in notices] == [
            ("skipped", "deploy/compose.yml"),
            ("unreadable", "deploy/kafka.yaml"),
        ]

    @needs_pipes
    def test_a_named_pipe_is_refused_with_a_way_out(self, tree: Tree) -> None:
        here = tree({})
        os.mkfifo(here / "pipe")

        (notice,) = discover(["pipe"], claims).notices

        assert notice.kind == "unreadable"
        assert "pipe its content to -" in notice.message

    def test_concurrently_deleted_file_is_ignored(
        self, tree: Tree, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        tree({"kafka.yml": KAFKA})
        monkeypatch.setattr(os, "open", _raise_not_found)

        assert discover(["."], claims)._replace(skipped={}) == Discovery([], [])

    @needs_posix_names
    def test_a_name_that_is_shown_as_that_of_another_file_is_refused(self, tree: Tree) -> None:
        here = tree({"kafka\\xad.yml": KAFKA})
        names = ["kafka\xad.yml", "kafka\n.yml", "kafka##[x].yml", os.fsdecode(b"kafka\xff.yml")]
        for name in names:
            (here / name).write_text(KAFKA)
        discovery = discover(["."], claims)

        assert [file.path for file in discovery.files] == ["kafka\\xad.yml"]
        assert {notice.kind for notice in discovery.notices} == {"unreadable"}
        assert len(discovery.notices) == len(names)
        assert "rename it" in discovery.notices[0].message


@pytest.mark.parametrize(
    ("path", "is_kafka"),
    [
        ("kafka.yml", True),
        ("my-kafka-values.yaml", True),
        ("conf/zoo.cfg", True),
        ("config/controller.properties", True),
        ("broker-1.properties", True),
        ("config/server.properties", True),
        ("kafka/secrets.yml", True),
        ("kafka/app/secrets.yml", False),
        ("brokerage.yml", False),
        ("docker-compose.yml", False),
    ],
)
def test_file_or_directory_name_indicates_kafka(path: str, is_kafka: bool) -> None:
    assert looks_like_kafka(path) is is_kafka


def test_a_thousand_files_are_read_once_each(tree: Tree, monkeypatch: pytest.MonkeyPatch) -> None:
    names = [f"d{number % 30}/f{number}.yml" for number in range(1000)]
    random.Random(1).shuffle(names)
    tree(dict.fromkeys(names, KAFKA))
    opened: list[str] = []
    real_open = os.open
    monkeypatch.setattr(
        os, "open", lambda path, flags: (opened.append(path), real_open(path, flags))[1]
    )

    assert found() == sorted(names)
    assert sorted(opened) == sorted(names)


def test_suffixes_of_configuration_are_not_among_the_skipped() -> None:
    for (
        suffix
    ) in "yml yaml json properties cfg conf env tf tfvars hcl j2 tpl tmpl xml toml".split():
        assert not exclusion.skips_file(f"kafka.{suffix}")


def deny_reading(monkeypatch: pytest.MonkeyPatch, path: str) -> None:
    """Make opening `path` raise PermissionError. File modes would not stop a test run as root."""
    real_open = os.open
    monkeypatch.setattr(
        os, "open", lambda opened, flags: _deny() if opened == path else real_open(opened, flags)
    )


def _deny() -> int:
    raise PermissionError(13, "Permission denied")


def _raise_not_found(path: str, flags: int) -> int:
    raise FileNotFoundError(2, "No such file or directory")
