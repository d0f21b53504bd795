"""kafkalint renders Helm subcharts that are vendored as archives, and never edits an archive."""

import io
import tarfile
from pathlib import Path

import pytest
from directories import Tree, commit
from invocation import Audit, Cli

from kafkalint.workspace import chart_archives
from kafkalint.workspace.workspace import Files

ARCHIVE = Path("app/charts/bus-2.0.0.tgz")
VALUES = Path("app/values.yaml")
BUS = {
    "bus/Chart.yaml": b"name: bus\nversion: 2.0.0\n",
    "bus/values.yaml": b"isr: 1\n",
    "bus/templates/cluster.yaml": b"""\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
    config:
      default.replication.factor: 3
      min.insync.replicas: {{ .Values.isr }}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
""",
}
MIN_ISR = ("--select", "min-isr-too-low", "--env", "production")


def packed(files: dict[str, bytes], link: str = "") -> bytes:
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w:gz") as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            if name == link:
                member.type, member.linkname = tarfile.SYMTYPE, "/etc/passwd"
            archive.addfile(member, io.BytesIO(content))
    return stream.getvalue()


@pytest.fixture(autouse=True)
def _chart(tree: Tree) -> None:
    ARCHIVE.parent.mkdir(parents=True)
    ARCHIVE.write_bytes(packed(BUS))
    Path("app/Chart.yaml").write_text("name: app\n")


@pytest.mark.parametrize(("values", "status"), [("{}", 1), ("bus: {isr: 2}", 0)])
def test_archive_is_rendered_with_the_values_of_its_parent(
    cli: Cli, values: str, status: int
) -> None:
    VALUES.write_text(values)
    assert cli("check", *MIN_ISR).status == status


def test_nested_archive_is_rendered(cli: Cli) -> None:
    ARCHIVE.write_bytes(packed({"a/Chart.yaml": b"name: a", "a/charts/bus-2.tgz": packed(BUS)}))
    assert cli("check", *MIN_ISR).status == 1


def test_fix_neither_edits_nor_unpacks_an_archive(cli: Cli) -> None:
    content, paths = ARCHIVE.read_bytes(), sorted(Path().rglob("*"))
    assert cli("fix", "--write", "--unsafe", *MIN_ISR).status in (0, 1)
    assert (ARCHIVE.read_bytes(), sorted(Path().rglob("*"))) == (content, paths)


def test_pull_request_compares_the_archives(cli: Cli) -> None:
    commit()
    VALUES.write_text("{}")
    result = cli("check", "--since=HEAD", "--suppressions-from=HEAD", "--format=json")

    assert result.status == 0
    assert {finding["new"] for finding in result.json["findings"]} == {False}


def test_links_and_escaping_names_are_ignored() -> None:
    names = ("bus/../../values.yaml", "/bus/a.yaml", "bus/a\n.yaml", "bus/link.yaml")
    ARCHIVE.write_bytes(packed(BUS | dict.fromkeys(names, b""), link=names[-1]))
    assert len(Files().below(str(ARCHIVE))) == len(BUS)


@pytest.mark.parametrize("limit", ["MAX_BYTES", "MAX_TOTAL_BYTES", "MAX_MEMBERS"])
def test_archive_beyond_a_limit_is_reported(
    audit: Audit, limit: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(chart_archives, limit, 2)
    report = audit()
    assert not report.clusters
    assert [notice.path for notice in report.notices] == [str(ARCHIVE)]


def test_truncated_archive_is_a_missing_dependency(cli: Cli) -> None:
    ARCHIVE.write_bytes(packed(BUS)[:100])
    assert cli("check").status == 3


def test_fix_edits_the_values_of_the_parent(cli: Cli) -> None:
    VALUES.write_text("bus:\n  isr: 1\n")
    cli("fix", "--write", "--unsafe", *MIN_ISR)
    assert "isr: 2" in VALUES.read_text()


def test_packed_bitnami_zookeeper_is_covered_by_the_data_for_its_kafka(audit: Audit) -> None:
    ARCHIVE.unlink()
    chart = "name: app\ndependencies:\n"
    for name, version in (("kafka", "14.9.3"), ("zookeeper", "7.0.5")):
        repository = "https://charts.bitnami.com/bitnami"
        chart += f"- {{name: {name}, version: {version}, repository: '{repository}'}}\n"
        files = {path.replace("bus", name): content for path, content in BUS.items()}
        files[f"{name}/Chart.yaml"] = f"name: {name}\nversion: {version}\n".encode()
        ARCHIVE.with_name(f"{name}-{version}.tgz").write_bytes(packed(files))
    Path("app/Chart.yaml").write_text(chart)
    VALUES.write_text("kafka: {replicaCount: 3}\n")
    (cluster,) = audit().clusters
    assert not any(".tgz" in path for path in cluster.files)
