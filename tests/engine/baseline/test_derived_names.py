"""A baseline holds when the same nodes are grouped differently, but not for another cluster."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli, run_cli

from kafkalint.cli import lsp

pytestmark = pytest.mark.usefixtures("tree")

FILE = "accepted.json"
SELECT = ("--select", "authorizer-missing,log-dirs-in-tmp", "--env", "production")
WRITE = ("--write-baseline", FILE)
AUTHORIZER = "KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer"

HOSTS = {
    f"hosts/k{number}/server.properties": (
        f"broker.id={number}\nzookeeper.connect=zk.example.org:2181\nlog.dirs=/tmp/kafka\n"
        f"listeners=PLAINTEXT://k{number}.example.org:9092\n"
    )
    for number in (1, 2, 3)
}
FIRST, SECOND, _ = HOSTS


def compose(secured: str = "", **ensembles: str) -> dict[str, str]:
    """Return a project with the ensemble of each broker. Only `secured` has an authorizer."""
    text = "services:\n"
    for number, (name, ensemble) in enumerate(ensembles.items()):
        text += (
            f"  {name}:\n    image: confluentinc/cp-kafka:7.6.1\n    environment:\n"
            f"      KAFKA_BROKER_ID: {number}\n      KAFKA_LOG_DIRS: /tmp/kafka\n"
            f"      KAFKA_ZOOKEEPER_CONNECT: {ensemble}.example.org:2181\n"
            f"      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:9092\n"
        )
        if name == secured:
            text += f"      {AUTHORIZER}\n"
    return {"compose.yml": text}


def clusters_with_new_findings(*arguments: str) -> set[str]:
    report = run_cli("check", "--baseline", FILE, *SELECT, *arguments, "--format=json").json
    assert report["findings"]
    return {finding["cluster"] for finding in report["findings"] if finding["new"]}


def test_entries_of_a_lone_file_hold_in_its_cluster(cli: Cli, tree: Tree) -> None:
    cli("check", *SELECT, *WRITE, files={FIRST: HOSTS[FIRST]})
    tree({path: text.replace("/tmp", "/srv") for path, text in HOSTS.items() if path != FIRST})

    assert clusters_with_new_findings() == set()


def test_entries_of_a_cluster_hold_for_its_last_file(cli: Cli) -> None:
    cli("check", *SELECT, *WRITE, files=HOSTS)
    for path in HOSTS.keys() - {FIRST}:
        Path(path).unlink()

    assert clusters_with_new_findings() == set()


def test_cluster_keeps_its_entries_when_it_gets_a_neighbour(cli: Cli, tree: Tree) -> None:
    cli("check", *SELECT, *WRITE, files=compose(old="a"))
    tree(compose(new="b", old="a"))

    assert clusters_with_new_findings() == {"compose.yml#new"}


def test_cluster_keeps_its_entries_when_it_loses_its_first_node(cli: Cli, tree: Tree) -> None:
    cli("check", *SELECT, *WRITE, files=compose(k1="a", k2="a", other="b"))
    tree(compose(k2="a", other="b"))

    assert clusters_with_new_findings() == set()


@pytest.mark.parametrize("before", [compose(left="a"), compose("right", left="a", right="b")])
def test_entry_of_a_neighbour_is_not_taken(cli: Cli, tree: Tree, before: dict[str, str]) -> None:
    cli("check", *SELECT, *WRITE, files=before)
    tree(compose("left", left="a", right="b"))

    assert clusters_with_new_findings("--ignore=log-dirs-in-tmp") == {"compose.yml#right"}


class TestOneFileOfADeclaredCluster:
    @pytest.fixture(autouse=True)
    def declared(self, cli: Cli) -> None:
        configuration = f"clusters: {{stock: {{path: hosts}}}}\nbaseline: {FILE}\n"
        cli("check", *WRITE, files=HOSTS | {".kafkalint.yaml": configuration})

    @pytest.mark.slow
    def test_check_accepts_its_findings(self, cli: Cli) -> None:
        report = cli("check", SECOND, "--format=json").json

        assert [cluster["id"] for cluster in report["clusters"]] == ["stock"]
        assert not any(finding["new"] for finding in report["findings"])

    @pytest.mark.slow
    def test_editor_accepts_its_findings(self) -> None:
        report = lsp.audit(SECOND, {SECOND: f"# edited\n{HOSTS[SECOND]}"}).report

        assert report.accepted
        assert not report.active
