"""`kafkalint check` reads no file outside the repository, whatever its files and links refer to."""

import json
import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import Tree, commit, git, write
from invocation import Cli

pytestmark = pytest.mark.slow

FILE_ACCESS_TRACER = """
import os, sys
log = os.open(sys.argv.pop(1), os.O_WRONLY | os.O_CREAT)
def note(event, arguments):
    if event in ("open", "os.scandir", "os.listdir") and isinstance(arguments[0], (str, bytes)):
        os.write(log, os.fsencode(os.path.realpath(arguments[0])) + b"\\n")
sys.addaudithook(note)
from kafkalint.cli import main
main()
"""
"""A script that runs kafkalint and logs every file and directory that Python opens."""

BROKER = """\
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_MIN_INSYNC_REPLICAS: 1
"""
PROPERTIES = "node.id=1\nprocess.roles=broker\nlog.dirs=/tmp/kafka\nmin.insync.replicas=77\n"
OUTSIDE = {
    "Dockerfile": "FROM apache/kafka:4.1.0\nENV KAFKA_BROKER_ID=77\n",
    "compose.yml": BROKER,
    "kafka.env": "KAFKA_MIN_INSYNC_REPLICAS=77\n",
    "main.tf": 'resource "aws_msk_cluster" "leaked" {\n  cluster_name = "leaked"\n}\n',
    "server.properties": PROPERTIES,
    "stack.yaml": "Resources:\n  Leaked:\n    Type: AWS::MSK::Cluster\n",
    "config/kafka.yml": BROKER,
}
PROJECT = {
    "compose.yml": """\
include:
  - ../outside/compose.yml
services:
  mounted:
    image: apache/kafka:4.1.0
    env_file: [../outside/kafka.env, .git/config, git-link/config, /proc/self/environ]
    volumes:
      - ../outside/server.properties:/mnt/shared/config/server.properties
  configured:
    image: apache/kafka:4.1.0
    configs: [{source: broker, target: /mnt/shared/config/server.properties}]
    secrets: [{source: broker, target: /mnt/shared/config/broker.properties}]
  extended:
    extends: {file: ../outside/compose.yml, service: kafka}
  built:
    image: example/kafka
    build: ../outside
  copied:
    image: example/kafka
    build: copied
configs:
  broker: {file: ../outside/server.properties}
secrets:
  broker: {file: ../outside/server.properties}
""",
    "copied/Dockerfile": (
        "FROM apache/kafka:4.1.0\nCOPY server.properties /mnt/shared/config/server.properties\n"
    ),
    "terraform/main.tf": """\
module "kafka" {
  source = "../../outside"
}
resource "aws_msk_configuration" "linked" {
  name              = "linked"
  server_properties = file("${path.module}/linked.properties")
}
resource "aws_msk_configuration" "template" {
  name              = "template"
  server_properties = templatefile("../../outside/server.properties", {})
}
""",
    "cloudformation/stack.yaml": """\
Resources:
  Inner:
    Type: AWS::CloudFormation::Stack
    Properties:
      TemplateURL: ../../outside/stack.yaml
  Kafka:
    Type: AWS::MSK::Cluster
    Properties: {ClusterName: orders, NumberOfBrokerNodes: 3, KafkaVersion: 3.9.x}
""",
    "pulumi/Pulumi.yaml": """\
name: kafka
runtime: yaml
resources:
  settings:
    type: aws:msk:Configuration
    properties:
      name: settings
      serverProperties:
        fn::readFile: ../../outside/server.properties
""",
    "ansible/roles/kafka/templates/server.properties.j2": (
        "node.id=1\nprocess.roles=broker\nmin.insync.replicas={{ replicas }}\n"
    ),
}
LINKS = {
    ".env": "../outside/kafka.env",
    ".gitignore": "../outside/kafka.env",
    "ansible/roles/kafka/defaults": "../../../../outside/config",
    "copied/server.properties": "../../outside/server.properties",
    "git-link": ".git",
    "kafka.properties": ".git/config",
    "linked-directory": "../outside",
    "linked.yml": "hop.yml",
    "hop.yml": "../outside/compose.yml",
    "terraform/linked.properties": "../../outside/server.properties",
}


def link(directory: Path, links: Mapping[str, str]) -> None:
    for name, target in links.items():
        (directory / name).symlink_to(target)


@pytest.fixture
def project(tree: Tree) -> Path:
    """Create an empty Git repository in the working directory, and return its path."""
    git("init", "-q")
    return Path.cwd()


def check_report(
    *arguments: str, stdin: str = "", trace_file: Path | None = None
) -> dict[str, Any]:
    """Run `kafkalint check` in a subprocess; return its JSON report, plus the status as "exit"."""
    command = [sys.executable, "-m", "kafkalint"]
    if trace_file:
        command = [sys.executable, "-c", FILE_ACCESS_TRACER, str(trace_file)]
    done = subprocess.run(
        [*command, "check", "--format", "json", *arguments],
        input=stdin,
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    assert done.stdout, done.stderr
    return {**json.loads(done.stdout), "exit": done.returncode}


def skipped(report: Mapping[str, Any]) -> dict[str, str]:
    notices = [notice for notice in report["notices"] if notice["kind"] == "skipped"]
    assert len({notice["path"] for notice in notices}) == len(notices)
    return {notice["path"]: notice["message"] for notice in notices}


def clusters(report: Mapping[str, Any]) -> set[str]:
    return {path for cluster in report["clusters"] for path in cluster["files"]}


def rules(report: Mapping[str, Any]) -> set[str]:
    return {finding["rule"] for finding in report["findings"]}


class TestReferencesOutOfTheRepository:
    def test_nothing_outside_and_nothing_of_git_is_opened(
        self, project: Path, tmp_path: Path, checkout: Path
    ) -> None:
        write(tmp_path / "outside", OUTSIDE)
        write(project, PROJECT)
        link(project, LINKS)

        check_report(".", trace_file=tmp_path / "opened.txt")

        own = [Path(sys.prefix), *(Path(directory) for directory in sys.path if directory)]
        own += [checkout / name for name in ("kafkalint", "rules", "schemas")]
        opened = {Path(line) for line in (tmp_path / "opened.txt").read_text().splitlines()}
        others = {
            path
            for path in opened - {Path(os.devnull)}
            if not any(path.is_relative_to(directory.resolve()) for directory in own)
        }
        assert project / "compose.yml" in others
        assert {path for path in others if not path.is_relative_to(project)} == set()
        assert {path for path in others if ".git" in path.parts} == set()

    def test_outside_path_gets_one_notice_whether_or_not_it_exists(
        self, project: Path, tmp_path: Path
    ) -> None:
        write(project, PROJECT)
        link(project, LINKS)
        without = check_report(".")
        write(tmp_path / "outside", OUTSIDE)
        report = check_report(".")

        assert report == without
        assert skipped(report).keys() == {
            *("../outside/compose.yml", "../outside/kafka.env", "../outside/server.properties"),
            *("../outside", "../outside/Dockerfile", "../outside/stack.yaml", "/proc/self/environ"),
            *("../outside/.env", ".git/config", "git-link/config", *LINKS),
        }
        assert "add it to the command's paths" in skipped(report)["../outside/kafka.env"]
        assert "add its target" in skipped(report)["linked.yml"]
        assert "part of Git's own data" in skipped(report)["git-link/config"]

    def test_variable_that_an_unread_file_may_set_does_not_take_its_default(
        self, project: Path
    ) -> None:
        creating = "auto.create.topics.enable={{ creating | default('true') }}\n"
        template = "roles/kafka/templates/server.properties.j2"
        write(project, {template: f"node.id=1\nprocess.roles=broker\n{creating}"})
        assert "auto-create-topics-enabled" in rules(check_report("--pedantic"))

        link(project, {"roles/kafka/defaults": "../../../outside"})

        assert "auto-create-topics-enabled" not in rules(check_report("--pedantic"))

    def test_rule_that_is_a_link_out_of_the_repository_is_not_quoted(
        self, project: Path, tmp_path: Path, cli: Cli
    ) -> None:
        write(project, {"compose.yml": BROKER})
        write(tmp_path / "outside", {"config.json": '{"auths": "Zq7pXw2r"}'})
        (project / "rules").mkdir()
        link(project / "rules", {"a.yaml": "../../outside/config.json"})

        result = cli("check", "--rules", "rules")

        assert result.status == 2
        assert "rules/a.yaml: a link to a file outside" in result.stderr
        assert "Zq7pXw2r" not in result.stderr

    def test_unprintable_file_name_is_escaped(self, project: Path) -> None:
        link(project, {"a\udcff\n.yml": "../outside"})

        assert skipped(check_report()).keys() == {"a\\udcff\\n.yml"}


@pytest.mark.conformance
class TestWhatIsNamed:
    def test_path_outside_of_the_working_directory_is_read(
        self, project: Path, tmp_path: Path
    ) -> None:
        write(tmp_path / "other", {"infra/compose.yml": BROKER, "server.properties": PROPERTIES})

        assert clusters(check_report("../other/infra")) == {"../other/infra/compose.yml"}
        assert clusters(check_report("..")) == {
            "../other/infra/compose.yml",
            "../other/server.properties",
        }

    def test_each_path_opens_its_own_repository(self, project: Path, tmp_path: Path) -> None:
        mounting = "    env_file: ../common/kafka.env\n"
        for name in ("one", "two"):
            directory = tmp_path / name
            write(directory, {"infra/compose.yml": BROKER + mounting, "common/kafka.env": "A=1\n"})
            git("init", "-q", directory=directory)

        report = check_report("../one/infra", "../two/infra/compose.yml")

        assert len(report["clusters"]) == 2
        assert skipped(report) == {}

    def test_directory_without_a_repository_stands_for_itself(self, tree: Tree) -> None:
        mounting = "    env_file: ../kafka.env\n"
        tree({"download/compose.yml": BROKER + mounting, "kafka.env": "A=1\n"})

        assert skipped(check_report("download")).keys() == {"kafka.env"}
        assert skipped(check_report(".")) == {}

    def test_link_that_the_repository_brings_is_not_followed_out_of_it(
        self, project: Path, tmp_path: Path
    ) -> None:
        write(tmp_path / "outside", OUTSIDE)
        link(project, {"infra": "../outside", "server.properties": "../outside/server.properties"})
        git("add", "-A")

        for path in ("infra", "infra/config", "server.properties"):
            report = check_report(path)
            (notice,) = report["notices"]
            assert (notice["kind"], notice["path"], report["exit"]) == ("unreadable", path, 3)
            assert "add its target to the command's paths" in notice["message"]

    def test_link_of_the_users_own_is_followed(self, project: Path, tmp_path: Path) -> None:
        write(tmp_path / "outside", OUTSIDE)
        write(project, {"notes.txt": "Kafka\n"})
        git("add", "-A")
        link(project, {"latest": "../outside"})

        assert "latest/compose.yml" in clusters(check_report("latest"))

    def test_nothing_of_git_is_read_though_it_is_named(self, project: Path) -> None:
        write(project, {".git/server.properties": PROPERTIES, "sub/.GIT/compose.yml": BROKER})

        for path in (".", ".git", ".git/server.properties", "sub/.GIT"):
            assert clusters(check_report(path)) == set()

    def test_file_from_standard_input_has_the_repository_of_its_name(
        self, project: Path, tmp_path: Path
    ) -> None:
        write(tmp_path / "other", {"kafka.env": "A=1\n"})
        text = BROKER + "    env_file: [kafka.env, ../kafka.env]\n"

        report = check_report("-", "--stdin-filename", "../other/compose.yml", stdin=text)

        assert clusters(report) >= {"../other/compose.yml"}
        assert skipped(report).keys() == {"../kafka.env"}


@pytest.mark.conformance
class TestRepositoriesOfAllKinds:
    def test_repository_that_is_reached_through_a_link(self, project: Path, tmp_path: Path) -> None:
        write(project, {"infra/compose.yml": BROKER + "    env_file: ../a.env\n", "a.env": "A=1\n"})
        link(tmp_path, {"current": "project"})
        link(project, {"again": f"{tmp_path}/current/infra"})

        report = check_report(str(tmp_path / "current" / "infra"))

        assert len(report["clusters"]) == 1
        assert skipped(report) == {}
        assert skipped(check_report(".")) == {}

    def test_worktree_with_a_submodule(self, project: Path, tmp_path: Path) -> None:
        """In a worktree and in a submodule, `.git` is a file that points to the Git directory."""
        write(project, {"compose.yml": BROKER + "    env_file: [.git, sub/a.env]\n"})
        git("add", "-A")
        git("commit", "-qm", "Add a broker")
        git("worktree", "add", "-q", "../tree")
        write(
            tmp_path / "tree", {"sub/.git": "gitdir: ../.git/modules/sub\n", "sub/a.env": "A=1\n"}
        )

        assert skipped(check_report("../tree")).keys() == {"../tree/.git"}


@pytest.mark.conformance
class TestWhatGitTracks:
    def test_tracked_file_is_read_whatever_is_ignored(self, project: Path) -> None:
        write(project, {"a.yml": BROKER, "out/deep/b.yml": BROKER})
        git("add", "-A")
        write(project, {".gitignore": "*.yml\nout/\n", "c.yml": BROKER, "out/deep/d.yml": BROKER})

        assert clusters(check_report()) == {"a.yml", "out/deep/b.yml"}

    def test_mark_of_a_cache_counts_only_where_nothing_is_tracked(self, project: Path) -> None:
        mark = "Signature: 8a477f597d28d172789f06886806bc55\n"
        write(project, {"tracked/compose.yml": BROKER, "tracked/CACHEDIR.TAG": mark})
        git("add", "-A")
        write(project, {"cache/compose.yml": BROKER, "cache/CACHEDIR.TAG": mark})
        write(project, {"empty/compose.yml": BROKER, "empty/CACHEDIR.TAG": ""})

        assert clusters(check_report()) == {"tracked/compose.yml", "empty/compose.yml"}

    def test_build_file_beside_a_tracked_directory_does_not_hide_it(self, project: Path) -> None:
        write(project, {"build/compose.yml": BROKER, "build.gradle": ""})
        assert clusters(check_report()) == set()
        git("add", "build")
        assert clusters(check_report()) == {"build/compose.yml"}

    def test_pull_request_reads_no_untracked_file_that_it_names(self, project: Path) -> None:
        """An untracked file could hold cloud credentials that an earlier CI step left behind."""
        secret = 'join("-", [for letter in split("", file("link.json")) : letter])'
        cluster = f'resource "aws_msk_cluster" "a" {{\n  cluster_name = {secret}\n}}\n'
        mounted = BROKER + "    volumes: [./token.json:/mnt/shared/config/server.properties]\n"
        write(project, {"main.tf": cluster, "compose.yml": mounted})
        (project / "link.json").symlink_to("token.json")
        commit(project)
        write(project, {"token.json": "hunter=2\n"})

        report = check_report("--suppressions-from", "HEAD")

        assert "hunter" not in json.dumps(report).replace("-", "")
        assert "not tracked by Git" in skipped(report)["token.json"]
        commit(project)
        assert "h-u-n-t-e-r" in json.dumps(check_report("--suppressions-from", "HEAD"))

    def test_pull_request_learns_no_name_of_an_untracked_file(self, project: Path) -> None:
        names = 'join("-", fileset(path.module, "*.json"))'
        cluster = f'resource "aws_msk_cluster" "a" {{\n  cluster_name = {names}\n}}\n'
        write(project, {"main.tf": cluster, "known.json": "{}"})
        commit(project)
        write(project, {"credentials-17.json": "{}"})

        assert "credentials-17" in json.dumps(check_report())
        report = json.dumps(check_report("--suppressions-from", "HEAD"))
        assert "known" in report
        assert "credentials-17" not in report

    def test_file_that_does_not_exist_is_no_secret(self, project: Path) -> None:
        optional = "    env_file: [{path: none.env, required: false}]\n"
        write(project, {"a/compose.yml": BROKER + optional, "b/compose.yml": BROKER + optional})
        write(project, {"c/compose.yml": BROKER + optional.replace("none", "../a/none")})
        commit(project)

        assert skipped(check_report("--suppressions-from", "HEAD")) == {}

    def test_pull_request_cannot_read_a_tracked_file_overwritten_by_ci(self, project: Path) -> None:
        write(project, {"compose.yml": BROKER + "    env_file: job.env\n", "job.env": "A=1\n"})
        commit(project)
        assert skipped(check_report("--suppressions-from", "HEAD")) == {}
        write(project, {"job.env": "KAFKA_NUM_PARTITIONS=hunter2\n"})

        report = check_report("--suppressions-from", "HEAD")

        assert "hunter2" not in json.dumps(report)
        assert "not tracked by Git" in skipped(report)["job.env"]

    @pytest.mark.parametrize(
        ("links", "committed", "written", "read"),
        [
            ({"key.json": "job.yml"}, {}, "key.json", "job.yml"),
            ({}, {"key.yml": ""}, "key.yml", "key.yml"),
            (
                {".secrets": ".terraform/modules"},
                {".terraform/modules/.keep": ""},
                ".secrets/key",
                ".terraform/modules/key",
            ),
            ({}, {}, ".terraform/modules/copy/credentials", ".terraform/modules/copy/credentials"),
        ],
        ids=[
            "link to configuration",
            "empty file",
            "link to fetched modules",
            "copy of a directory",
        ],
    )
    def test_pull_request_cannot_read_a_ci_file_by_committing_its_name(
        self,
        project: Path,
        links: dict[str, str],
        committed: dict[str, str],
        written: str,
        read: str,
    ) -> None:
        write(project, {"job.yml": ""})
        commit(project)
        write(project, {"compose.yml": f"{BROKER}    env_file: {read}\n", **committed})
        link(project, links)
        commit(project)
        (project / written).parent.mkdir(parents=True, exist_ok=True)
        (project / written).write_text("KAFKA_NUM_PARTITIONS=hunter2\n")

        report = check_report("--suppressions-from", "HEAD~")

        assert "hunter2" not in json.dumps(report)
        [notice] = [each for each in report["notices"] if each["path"] == read]
        assert "not tracked by Git" in notice["message"]
        assert notice["kind"] == ("unreadable" if links else "skipped")

    def test_pull_request_cannot_read_an_untracked_config_map(self, project: Path) -> None:
        container = {"name": "kafka", "image": "apache/kafka:4.1.0"}
        container["envFrom"] = [{"configMapRef": {"name": "job"}}]
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kafka"}}
        write(project, {"pod.yaml": yaml.safe_dump({**pod, "spec": {"containers": [container]}})})
        commit(project)
        of_job = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "job"}}
        data = {"KAFKA_NUM_PARTITIONS": "hunter2"}
        write(project, {"kafka-job.yaml": yaml.safe_dump({**of_job, "data": data})})

        assert "hunter2" in json.dumps(check_report())
        assert "hunter2" not in json.dumps(check_report("--suppressions-from", "HEAD"))

    def test_pull_request_cannot_read_a_nested_repository(self, project: Path, cli: Cli) -> None:
        write(project, {"compose.yml": BROKER + "    env_file: infra/job.env\n"})
        commit(project)
        write(project, {"infra/job.env": "KAFKA_NUM_PARTITIONS=hunter2\n"})
        git("init", "-q", directory=project / "infra")
        commit(project / "infra")

        report = check_report("--suppressions-from", "HEAD")

        assert "hunter2" not in json.dumps(report)
        assert "not tracked by Git" in skipped(report)["infra/job.env"]
        commit(project)  # This turns `infra` into a submodule.
        assert "infra/job.env" not in skipped(check_report("--suppressions-from", "HEAD"))
        assert "infra/job.env" in skipped(check_report("--suppressions-from", "HEAD~"))
        write(project, {".gitmodules": '[submodule "infra"]\n\turl = ../private.git\n'})
        commit(project)
        repointed = check_report("--suppressions-from", "HEAD~")
        assert "hunter2" not in json.dumps(repointed)
        assert cli("check", "--fail-on", "never", "--suppressions-from", "HEAD~").status == 3

    def test_pull_request_cannot_read_an_untracked_file_that_is_audited(
        self, project: Path
    ) -> None:
        secret = 'join("-", split("", trimspace(file("own/server.properties"))))'
        cluster = f'resource "aws_msk_cluster" "a" {{\n  cluster_name = {secret}\n}}\n'
        write(project, {"main.tf": cluster})
        commit(project)
        broker = "process.roles=broker\nnode.id=hunter\n"
        write(project, {"own/server.properties": broker, "compose.yml": BROKER})

        report = check_report("--suppressions-from", "HEAD")

        assert "h-u-n-t-e-r" not in json.dumps(report)
        assert "not tracked by Git" in skipped(report)["own/server.properties"]
        assert {"own/server.properties", "compose.yml"} <= clusters(report)


@pytest.mark.conformance
@pytest.mark.skipif(sys.platform != "linux", reason="other systems have shorter limits")
@pytest.mark.parametrize("by_link", [False, True])
def test_link_at_the_limit_of_a_path_leads_nowhere_outside(project: Path, by_link: bool) -> None:
    """A link out of the repository is not followed even if its absolute path exceeds PATH_MAX."""
    write(project.parent, {"outside/type.txt": "of-the-runner"})
    directory = "/".join(["a" * 250] * 16 + ["b" * 60])
    Path(directory).mkdir(parents=True)
    link(
        Path(), {f"{directory}/type.txt": f"{project.parent}/outside/type.txt", "short": directory}
    )
    path = f"{'short' if by_link else directory}/type.txt"
    nodes = f'broker_node_group_info {{ instance_type = file("{path}") }}'
    write(project, {"main.tf": f'resource "aws_msk_cluster" "orders" {{\n  {nodes}\n}}\n'})

    report = check_report("--env", "production")

    assert "of-the-runner" not in json.dumps(report)
    assert any("too long" in each["message"] for each in report["notices"])
    assert {each["kind"] for each in report["notices"]} == {"unreadable"}


def test_configured_alerts_let_no_other_file_be_written(project: Path, cli: Cli) -> None:
    base = BROKER + "      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'true'\n"
    extending = "services:\n  kafka:\n    extends: {file: ../other/base.yml, service: kafka}\n"
    files = {"own/compose.yml": extending, "own/.kafkalint.yaml": "alerts: ['..']\n"}
    write(project, {**files, "other/base.yml": base})

    arguments = ["--env", "production", "--select", "unclean-leader-election-enabled"]
    assert cli("fix", "--write", "--unsafe", *arguments, "own").status == 2
    assert (project / "other/base.yml").read_text() == base
