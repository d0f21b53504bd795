"""The entries of clusters that have become one accept their findings, and no others."""

import json
import shutil
from pathlib import Path

import pytest
from directories import CHECKOUT, Tree
from invocation import run_cli

pytestmark = pytest.mark.usefixtures("tree")

STORED = CHECKOUT / "tests" / "stored"
FILE = "baseline.json"
CHECK = ("check", "--env", "production", "--baseline", FILE)
TASKS = "roles/ledger/tasks/main.yml"
TEMPLATE = "roles/ledger/templates/server.properties.j2"


def restore(deployment: str) -> None:
    """Write a deployment with the baseline from when it was several clusters."""
    shutil.copytree(STORED / "deployments" / deployment, ".", dirs_exist_ok=True)
    shutil.copy(STORED / "0.1.0" / "regrouped" / f"{deployment}.json", FILE)


def edit(path: str, old: str, new: str) -> None:
    text = Path(path).read_text()
    assert old in text
    Path(path).write_text(text.replace(old, new))


def files_with_new(rule: str) -> list[str]:
    findings = run_cli(*CHECK, "--select", rule, "--format=json").json["findings"]
    assert findings
    return [finding["locations"][0]["path"] for finding in findings if finding["new"]]


def files_with_entries(rule: str) -> list[str]:
    entries = json.loads(Path(FILE).read_text())["findings"]
    return [entry["place"] for entry in entries if entry["rule"] == rule]


@pytest.mark.parametrize(
    ("deployment", "path"),
    [("ensemble-files", "broker-2/server.properties"), ("ensemble-compose", "host-2/compose.yml")],
)
class TestBrokersOfOneEnsemble:
    def test_another_directory_is_new(self, deployment: str, path: str) -> None:
        restore(deployment)
        edit(path, "/tmp/ledger", "/tmp/ledger,/tmp/more")

        assert path in files_with_new("log-dirs-in-tmp")

    def test_broker_does_not_take_the_entry_of_a_fixed_one(
        self, deployment: str, path: str
    ) -> None:
        restore(deployment)
        content = json.loads(Path(FILE).read_text())
        content["findings"] = [entry for entry in content["findings"] if entry["place"] != path]
        Path(FILE).write_text(json.dumps(content))
        edit(path.replace("2", "1"), "/tmp/ledger", "/srv/ledger")

        assert path in files_with_new("log-dirs-in-tmp")

    @pytest.mark.slow
    def test_fixed_entry_is_pruned(self, deployment: str, path: str) -> None:
        restore(deployment)
        edit(path, "/tmp/ledger", "/srv/ledger")

        run_cli(*CHECK, "--prune-baseline")

        others = [path.replace("2", number) for number in "13"]
        assert files_with_entries("log-dirs-in-tmp") == others

    def test_entries_that_a_run_keeps_still_match(self, deployment: str, path: str) -> None:
        restore(deployment)

        run_cli(*CHECK, "--select", "log-dirs-in-tmp", "--write-baseline", FILE)

        assert files_with_new("no-client-authentication") == []

    @pytest.mark.slow
    def test_working_directory_does_not_matter(
        self, deployment: str, path: str, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        shutil.copytree(STORED / "deployments" / deployment, "infra")
        run_cli("check", "--env", "production", "--write-baseline", f"infra/{FILE}")
        monkeypatch.chdir("infra")

        assert files_with_new("log-dirs-in-tmp") == []


def test_single_address_is_the_same_problem_once_the_ensemble_is_known() -> None:
    restore("ensemble-files")
    for number in (1, 2, 3):
        Path(f"keeper-{number}").mkdir()
        shutil.copy("keeper/zoo.cfg", f"keeper-{number}")
        Path(f"keeper-{number}/myid").write_text(f"{number}\n")
    shutil.rmtree("keeper")

    assert files_with_new("zk-connect-incomplete") == []


def test_cluster_with_another_ensemble_takes_no_entry(tree: Tree) -> None:
    restore("ensemble-files")
    text = Path("broker-1/server.properties").read_text().replace("example.org", "example.net")
    tree({"other/server.properties": text})

    assert files_with_new("authorizer-missing") == ["other/server.properties"]


@pytest.mark.parametrize("select", ["tls", "replication"])
def test_stack_keeps_its_entries_when_they_are_written_again(select: str) -> None:
    restore("topic-stack")

    run_cli(*CHECK, "--select", select, "--write-baseline", FILE)

    assert files_with_new("replication-factor-below-two") == []
    assert files_with_entries("replication-factor-below-two").count("topics/main.tf") == 1


def test_another_topic_of_a_stack_is_new() -> None:
    restore("topic-stack")
    edit("topics/main.tf", '"postings"', '"refunds"')

    assert files_with_new("replication-factor-below-two") == ["topics/main.tf"]


def test_unknown_result_in_the_joined_cluster_fixes_no_entry() -> None:
    restore("topic-stack")
    edit("topics/main.tf", "replication_factor = 1", "replication_factor = data.a.b.copies")

    run_cli(*CHECK, "--prune-baseline")

    assert "topics/main.tf" in files_with_entries("replication-factor-below-two")


def test_finding_may_move_from_a_mounted_file_to_its_container() -> None:
    restore("mounted-file")
    edit(TASKS, "      KAFKA_HEAP", "      KAFKA_LOG_DIRS: /tmp/ledger\n      KAFKA_HEAP")

    assert files_with_new("log-dirs-in-tmp") == []


def test_entry_of_a_container_does_not_accept_a_worse_finding() -> None:
    restore("mounted-file")
    edit(FILE, '"critical","problem":"no-volume"', '"low","problem":"no-volume"')

    assert files_with_new("data-not-persistent") == [TASKS]


def test_template_keeps_its_entries_when_its_inventory_is_read(tree: Tree) -> None:
    restore("mounted-file")
    Path(FILE).unlink()
    inventory = Path("hosts.ini").read_text()
    Path("hosts.ini").unlink()
    Path(TASKS).write_text(Path(TASKS).read_text().partition("- community")[0])
    run_cli(*CHECK, "--write-baseline", FILE)
    assert files_with_entries("log-dirs-in-tmp") == [TEMPLATE]
    tree({"hosts.ini": inventory})

    assert files_with_new("log-dirs-in-tmp") == []
