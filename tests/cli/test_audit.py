"""The audit pipeline: which clusters the given paths select, and what the report contains."""

import gc
from collections.abc import Sequence

import pytest
from directories import Tree
from invocation import Audit

from kafkalint import readers
from kafkalint.audit import Options, audit_paths, read_clusters
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value
from kafkalint.model import Cluster, Node
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.workspace.access import Workspace

BROKER = """\
broker.id=1
zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
listeners=PLAINTEXT://:9092
log.dirs=/var/lib/kafka
default.replication.factor=1
"""


def cluster(*paths: str, settings_from: Sequence[str] = ()) -> Cluster:
    settings = {path: Value("1", (Origin(path),)) for path in settings_from}
    node = Node(paths[0], Origin(paths[0]), files=paths, settings=settings)
    return Cluster(paths[0], Origin(paths[0]), id=paths[0], nodes=(node,), files=paths)


class FakeReader:
    """A fake reader that makes one cluster of each file whose extension is the reader's name.

    In such a file, the line "use PATH" includes another file in the cluster, "put PATH" takes only
    settings from another file, and "say TEXT" produces a notice.
    """

    def __init__(self, name: str) -> None:
        self.NAME = name
        self.given: list[list[tuple[str, bool]]] = []

    def claims(self, path: str, content: bytes) -> bool:
        return path.endswith(f".{self.NAME}")

    def read(self, files: Sequence[SourceFile], workspace: Workspace) -> Reading:
        self.given.append([(file.path, file.named) for file in files])
        reading = Reading()
        for file in files:
            words = [line.partition(" ") for line in file.text.content.splitlines()]
            used = [path for verb, _, path in words if verb == "use" and workspace.read(path)]
            put_in = [path for verb, _, path in words if verb == "put" and workspace.read(path)]
            reading.clusters.append(cluster(file.path, *used, settings_from=put_in))
            reading.consumed.update(used)
            messages = [message for verb, _, message in words if verb == "say"]
            reading.notices.extend(
                Notice("unresolved", file.path, 1, verbatim(text)) for text in messages
            )
        return reading


type FakeReaders = tuple[FakeReader, FakeReader]


@pytest.fixture
def fake_readers(monkeypatch: pytest.MonkeyPatch) -> FakeReaders:
    """Replace the real readers with two fakes, for files that end in .outer and in .inner."""
    found = (FakeReader("outer"), FakeReader("inner"))
    monkeypatch.setattr(readers, "load", lambda: list(found))
    return found


def clusters_of(*paths: str) -> list[tuple[str, ...]]:
    clusters = read_clusters(paths, Options()).clusters
    return [cluster.files for cluster in clusters]


def notices_of(*paths: str) -> list[tuple[str, str]]:
    notices = read_clusters(paths, Options()).notices
    return [(notice.path, notice.message) for notice in notices]


class TestClusterSelection:
    def test_audits_all_clusters_in_a_directory(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"b.outer": "", "in/a.inner": ""})

        assert clusters_of(".") == [("b.outer",), ("in/a.inner",)]

    def test_audits_explicit_file_but_not_siblings(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "", "b.outer": "", "c.inner": ""})

        assert clusters_of("a.outer") == [("a.outer",)]
        assert fake_readers[0].given == [[("a.outer", True), ("b.outer", False)]]
        assert fake_readers[1].given == []

    def test_explicit_file_selects_every_cluster_that_contains_it(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "use part.outer", "part.outer": "", "other.outer": ""})

        assert clusters_of("part.outer") == [("a.outer", "part.outer"), ("part.outer",)]

    def test_unclaimed_input_file_selects_the_cluster_that_uses_it(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "put kafka.env", "kafka.env": "", "b.outer": ""})

        assert clusters_of("kafka.env") == [("a.outer",)]

    def test_audits_whole_cluster_across_sibling_files(self, tree: Tree) -> None:
        voters = ",".join(f"{number}@kafka{number}:9093" for number in (1, 2, 3))
        tree(
            {
                f"machine{number}.yml": (
                    f"services:\n  kafka{number}:\n    image: apache/kafka:4.1.0\n"
                    f"    environment:\n      KAFKA_NODE_ID: {number}\n"
                    "      KAFKA_PROCESS_ROLES: broker,controller\n"
                    f"      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}\n"
                )
                for number in (1, 2, 3)
            }
        )

        every = [("machine1.yml", "machine2.yml", "machine3.yml")]
        assert clusters_of(".") == every
        assert clusters_of("machine2.yml") == every

    def test_unused_explicit_file_selects_no_cluster(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "", "b.env": ""})

        assert clusters_of("b.env") == []


class TestIncludedFiles:
    def test_included_files_are_not_audited_twice(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "use server.inner", "server.inner": "", "other.inner": ""})

        assert clusters_of(".") == [("a.outer", "server.inner"), ("other.inner",)]

    def test_reader_excludes_consumed_files(self, tree: Tree, fake_readers: FakeReaders) -> None:
        tree({"a.outer": "use server.inner", "server.inner": "say once", "other.inner": ""})

        assert notices_of(".") == []
        assert fake_readers[1].given[-1] == [("other.inner", True)]

    def test_explicit_fragment_is_audited_within_its_includer(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "use conf/server.inner", "b.outer": "", "conf/server.inner": ""})

        assert clusters_of("b.outer", "conf") == [("a.outer", "conf/server.inner"), ("b.outer",)]

    def test_fragments_are_audited_alone_when_includer_is_out_of_scope(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "use conf/server.inner", "conf/server.inner": ""})

        assert clusters_of("conf/server.inner") == [("conf/server.inner",)]
        assert clusters_of("conf") == [("conf/server.inner",)]

    def test_mutually_including_files_are_audited_once(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"a.outer": "use b.inner", "b.inner": "use a.outer"})

        assert len(clusters_of(".")) == 1


class TestNotices:
    def test_sibling_file_notices_are_omitted(self, tree: Tree, fake_readers: FakeReaders) -> None:
        tree({"a.outer": "say A", "b.outer": "say B"})

        assert notices_of("a.outer") == [("a.outer", "A")]
        assert notices_of(".") == [("a.outer", "A"), ("b.outer", "B")]

    @pytest.mark.parametrize(
        ("path", "content", "kind"),
        [
            ("kafka.outer", b"\x00\x01", "unreadable"),
            ("data.outer", b" " * 5000 + b"KAFKA_BROKER_ID \x00", "unreadable"),
            ("data.outer", b" " * 5000 + b"\x00", "skipped"),
        ],
    )
    def test_claimed_binary_file_produces_a_notice(
        self, tree: Tree, fake_readers: FakeReaders, path: str, content: bytes, kind: str
    ) -> None:
        here = tree({})
        (here / path).write_bytes(content)

        clusters, notices, *_ = read_clusters(["."], Options())

        assert clusters == ()
        assert [(notice.kind, notice.path) for notice in notices] == [(kind, path)]


class TestStandardInput:
    def test_stdin_replaces_the_file_at_stdin_filename(
        self, tree: Tree, fake_readers: FakeReaders
    ) -> None:
        tree({"in/a.outer": "say old", "in/b.outer": ""})
        options = Options(stdin=b"say new", stdin_filename="in/a.outer")

        clusters, notices, files, _ = read_clusters(["-"], options)

        assert [cluster.files for cluster in clusters] == [("in/a.outer",)]
        assert [notice.message for notice in notices] == ["new"]
        assert files.content("in/a.outer") == "say new"
        assert fake_readers[0].given == [[("in/a.outer", True), ("in/b.outer", False)]]

    @pytest.mark.parametrize("options", [Options(), Options(stdin_filename="a.outer")])
    def test_missing_stdin_is_a_usage_error(
        self, tree: Tree, fake_readers: FakeReaders, options: Options
    ) -> None:
        with pytest.raises(UsageError, match="does not read standard input"):
            read_clusters(["-"], options)

    def test_stdin_is_audited_only_on_request(self, tree: Tree, fake_readers: FakeReaders) -> None:
        tree({})

        clusters = read_clusters(["."], Options(stdin=b"", stdin_filename="a.outer")).clusters

        assert clusters == ()


class TestReport:
    def test_broker_report_lists_audited_items(self, audit: Audit) -> None:
        report = audit({"conf/server.properties": BROKER}, environment_chosen_by="--env")

        (found,) = report.clusters
        assert found.files == ("conf/server.properties",)
        assert (report.environment, report.chosen_by) == ("production", "--env")
        assert report.rules
        assert report.findings
        assert report.passed
        assert not report.incomplete

    def test_keeps_just_the_texts_that_its_locations_are_in(self, audit: Audit) -> None:
        report = audit({"conf/server.properties": BROKER, "conf/client.properties": "acks=all\n"})

        assert report.texts == {"conf/server.properties": BROKER}

    def test_empty_input_gives_empty_incomplete_report(self, audit: Audit) -> None:
        report = audit({"notes.txt": "no brokers here"})

        assert (report.clusters, report.findings, report.notices) == ((), (), [])
        assert report.incomplete

    def test_unreadable_kafka_file_makes_report_incomplete(self, tree: Tree, audit: Audit) -> None:
        here = tree({"conf/server.properties": BROKER})
        (here / "kafka-compose.yaml").write_bytes(b"services:\n  kafka: {image: kafka}\x00\x01")

        report = audit()

        assert report.clusters
        assert report.incomplete

    def test_report_is_deterministic(self, tree: Tree, audit: Audit) -> None:
        tree({f"{name}/server.properties": BROKER for name in ("b", "a", "c")})

        first = audit()
        second = audit()

        assert [cluster.id for cluster in first.clusters] == [
            "a/server.properties",
            "b/server.properties",
            "c/server.properties",
        ]
        assert [(f.fingerprint, f.message) for f in first.findings] == [
            (f.fingerprint, f.message) for f in second.findings
        ]

    def test_uses_the_supplied_kafka_version(self, audit: Audit) -> None:
        report = audit({"server.properties": BROKER}, kafka_version="3.9")

        assert report.clusters[0].nodes[0].version.data == "3.9"

    def test_runs_only_the_selected_rules(self, tree: Tree, audit: Audit) -> None:
        tree({"server.properties": BROKER})
        every = audit()
        rule = every.findings[0].rule.id

        only = audit(select=(rule,))
        without = audit(ignore=(rule,))

        assert {finding.rule.id for finding in only.findings} == {rule}
        assert len(only.rules) == 1
        assert rule not in {finding.rule.id for finding in without.findings}
        assert len(without.rules) == len(every.rules) - 1

    def test_omits_excluded_paths(self, tree: Tree, audit: Audit) -> None:
        tree({"a/server.properties": BROKER, "tests/server.properties": BROKER})

        report = audit(exclude=("tests/",))

        assert [cluster.id for cluster in report.clusters] == ["a/server.properties"]


@pytest.mark.parametrize("enabled", [True, False])
def test_the_garbage_collector_is_left_as_it_was(tree: Tree, enabled: bool) -> None:
    tree({"server.properties": BROKER})
    was_enabled = gc.isenabled()
    try:
        (gc.enable if enabled else gc.disable)()
        audit_paths(["."], Options())
        assert gc.isenabled() is enabled
        with pytest.raises(UsageError):
            audit_paths(["missing"], Options())
        assert gc.isenabled() is enabled
    finally:
        (gc.enable if was_enabled else gc.disable)()


def test_errors_in_sibling_files_are_not_reported(tree: Tree, audit: Audit) -> None:
    """If only one file of a cluster is given, the cluster's other files are read as context."""
    voters = "controller.quorum.voters=1@c1.example.com:9093\n"
    controller = (
        f"process.roles=controller\nnode.id=1\n{voters}"
        "listeners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n"
    )
    broker = (
        f"process.roles=broker\nnode.id=2\n{voters}"
        "listeners=PLAINTEXT://:9092\ncontroller.listener.names=CONTROLLER\n"
        "auto.create.topics.enable=true\n"
    )
    tree({"controller.properties": controller, "broker.properties": broker})
    one_file = audit(paths=["controller.properties"], pedantic=True)
    all_files = audit(pedantic=True)
    assert len(one_file.clusters[0].nodes) == 2
    assert {"quorum-too-small"} <= {finding.rule.id for finding in one_file.findings}
    assert "auto-create-topics-enabled" not in {finding.rule.id for finding in one_file.findings}
    assert "auto-create-topics-enabled" in {finding.rule.id for finding in all_files.findings}


def test_control_character_hides_no_broker(tree: Tree) -> None:
    settings = b"broker.id=0\nlog.dirs=/srv/data\nzookeeper.connect=zk1:2181\n"
    (tree({}) / "app.properties").write_bytes(b"# \x00\n" + settings)

    (notice,) = read_clusters(["."], Options())[1]

    assert (notice.kind, notice.path) == ("unreadable", "app.properties")
    assert "has broker settings" in notice.message
