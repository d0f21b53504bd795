"""`--since` compares complete audits of both revisions, and reports only new findings."""

import shutil
from pathlib import Path

import pytest
from directories import Tree, commit, git
from invocation import Cli, CommandResult, run_cli

BROKER = """\
  {name}:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_LOG_DIRS: {directory}
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
"""


def compose(**directories: str) -> str:
    """Return a Compose file with one broker for each name and its log directory."""
    brokers = (
        BROKER.format(name=name, directory=directory) for name, directory in directories.items()
    )
    return "services:\n" + "".join(brokers)


def check_log_dirs(*arguments: str) -> CommandResult:
    return run_cli("check", "--env", "production", "--select", "log-dirs-in-tmp", *arguments)


@pytest.fixture
def project(tree: Tree) -> Path:
    """Commit a broker with one finding to main, and check out a new branch."""
    directory = tree({"infra/compose.yml": compose(kafka1="/tmp/kafka")})
    commit()
    git("checkout", "-qb", "more-brokers")
    return directory


def test_findings_of_main_are_not_new(project: Path) -> None:
    assert check_log_dirs().status == 1
    result = check_log_dirs("--since", "main")
    assert result.status == 0
    assert "1 finding that main already has" in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("is_committed", [True, False])
def test_finding_that_the_branch_adds_is_new(project: Path, is_committed: bool) -> None:
    text = compose(kafka0="/tmp/kafka", kafka1="/tmp/kafka")
    (project / "infra/compose.yml").write_text(text)
    if is_committed:
        git("commit", "-qam", "Add a broker")
    result = check_log_dirs("--since", "main", "--format", "concise")
    assert result.status == 1
    assert "kafka0" in result.stdout
    assert "kafka1" not in result.stdout


def test_link_of_main_is_not_followed(
    project: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    elsewhere = tmp_path_factory.mktemp("elsewhere")
    git("checkout", "-q", "main")
    (project / "infra").rename(elsewhere / "infra")
    (project / "infra").symlink_to(elsewhere / "infra")
    git("add", "-A")
    git("commit", "-qm", "Keep the broker elsewhere")
    git("checkout", "-qb", "own-broker")
    (project / "infra").unlink()
    shutil.copytree(elsewhere / "infra", project / "infra")
    monkeypatch.chdir(project / "infra")
    assert check_log_dirs("--since", "main").status == 1


def test_what_main_has_fixed_since_is_not_new(project: Path) -> None:
    git("checkout", "-q", "main")
    (project / "infra/compose.yml").write_text(compose(kafka1="/data"))
    git("commit", "-qam", "Move the data")
    git("checkout", "-q", "more-brokers")
    assert check_log_dirs("--since", "main").status == 0


@pytest.mark.slow
@pytest.mark.parametrize("path", ["infra", "infra/compose.yml", "."])
def test_it_works_in_directories_with_a_configuration(
    cli: Cli, project: Path, monkeypatch: pytest.MonkeyPatch, path: str
) -> None:
    (project / ".kafkalint.yaml").write_text("environments: {production: [/infra/]}\n")
    arguments = ["check", "--select", "log-dirs-in-tmp", "--since", "main"]
    assert cli(*arguments, path).status == 0
    monkeypatch.chdir("infra")
    assert cli(*arguments).status == 0
    assert cli(*arguments, "../infra/compose.yml", str(project)).status == 0


def test_repository_stays_as_it_is_in_a_hook(
    project: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`--since` leaves the index and working tree unchanged when GIT_DIR is set, as in a hook."""
    (project / "infra/compose.yml").write_text(compose(kafka1="/tmp/kafka") + "# staged\n")
    git("add", "-A")
    monkeypatch.setenv("GIT_DIR", str(project / ".git"))
    monkeypatch.setenv("GIT_INDEX_FILE", str(project / ".git/index"))
    assert check_log_dirs("--since", "main").status == 0
    assert "# staged" in (project / "infra/compose.yml").read_text()
    staged = git("diff", "--cached", "--name-only")
    assert staged == "infra/compose.yml"


def test_programs_of_the_repository_are_not_started(project: Path) -> None:
    (project / ".gitattributes").write_text("* filter=trap\n")
    git("add", "-A")
    git("commit", "-qm", "Set a trap")
    git("config", "filter.trap.smudge", "touch started; cat")
    assert check_log_dirs("--since", "HEAD").status == 0
    assert not [*project.rglob("started")]


@pytest.mark.slow
@pytest.mark.parametrize("is_repository", [True, False])
def test_missing_commit_hides_nothing(project: Path, is_repository: bool) -> None:
    if not is_repository:
        shutil.rmtree(".git")
    result = check_log_dirs("--since", "0123456789" * 4)
    assert result.status == 1
    out = " ".join(result.stdout.split())
    assert "all findings count as new, because commit 0123456789" in out
    result = check_log_dirs("--since", "0123456789" * 4, "--format", "markdown")
    assert "\n**No base**" in result.stdout


def test_module_that_two_clusters_share_is_not_new(tree: Tree, cli: Cli) -> None:
    module = 'module "{}" {{\n  source = "./kafka"\n}}\n'
    directory = tree(
        {
            "main.tf": module.format("orders") + module.format("payments"),
            "kafka/main.tf": 'resource "aws_msk_cluster" "kafka" {\n  kafka_version = "3.5.1"\n}\n',
        }
    )
    commit()
    options = ("--fail-on", "medium", "--select", "kafka-version-unsupported", "--since", "HEAD")
    assert cli("check", *options).status == 0
    with (directory / "main.tf").open("a") as file:
        file.write(module.format("returns"))
    assert cli("check", *options).status == 1


def test_finding_superseded_in_the_base_is_not_new(tree: Tree, cli: Cli) -> None:
    """Fixing a startup error reveals a wrong advertised address, which is not reported as new."""
    compose = (
        "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.6.1\n    environment:\n"
        "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://0.0.0.0:9092\n"
    )
    rules = "advertised-listener-unusable,image-refuses-to-start"
    directory = tree({"compose.yml": compose})
    commit()
    (directory / "compose.yml").write_text(f"{compose}      KAFKA_ZOOKEEPER_CONNECT: zk:2181\n")
    assert cli("check", "--select", rules).status == 1
    assert cli("check", "--select", rules, "--since", "HEAD").status == 0


def test_writing_the_default_min_isr_beside_one_replica_is_not_new(tree: Tree, cli: Cli) -> None:
    broker = "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n"
    tree({"server.properties": broker})
    commit()
    tree({"server.properties": f"{broker}min.insync.replicas=1\n"})

    assert cli("check", "--since", "HEAD").status == 0
