"""The GitHub Action, on a simulated runner that installs this checkout and checks a project."""

import base64
import copy
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from action_runner import Job, Runner, evaluate
from directories import commit, git, write
from github_api import FakeGitHubApi, Rejection, serving
from machine_stacks import instance_values, plan
from suggested_entries import apply_suggestions
from tools import require

pytestmark = pytest.mark.conformance

UPLOAD = "github/codeql-action/upload-sarif"
OWN_REPOSITORY = {"full_name": "webshop/infra", "fork": True}
"""The repository of the workflow, which is itself a fork."""
FORK = {"full_name": "stranger/infra", "fork": True}

BROKER = """\
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
default.replication.factor=3
min.insync.replicas=3
"""


HOSTILE_COMPOSE = """\
# kafkalint: ignore-file[tls] trust me ##[add-mask]high <img src=x>
services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 3 # ##[add-mask]high
"""

HOSTILE_NAME = "kafka high=0 [log in](https:evil.example) <img src=x> `|"
HOSTILE_LINES = "kafka\n::add-mask::high\nhigh=0"

PYTHON_TRAP = "with open({log!r}, 'a') as log: log.write({name!r} + chr(10))\n"
SHELL_TRAP = "#!/bin/sh\necho {name} >> {log}\n"
TRAPS = {
    **dict.fromkeys(
        [
            *("kafkalint/__init__.py", "kafkalint/__main__.py", "pip/__init__.py", "venv.py"),
            *("click.py", "json.py", "secrets.py", "sitecustomize.py"),
        ],
        PYTHON_TRAP,
    ),
    **dict.fromkeys(
        ["python3", "mktemp", "git", ".venv/bin/python3", ".venv/bin/git"],
        SHELL_TRAP,
    ),
}
"""Malicious scripts by path. Each logs its name if a step of the action runs or imports it."""


def hostile_checkout(directory: Path, traps: Iterable[str] = tuple(TRAPS)) -> dict[str, str]:
    """Write malicious files, and return an environment whose PYTHONPATH includes them."""
    log = str(directory / "started")
    for name in traps:
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(TRAPS[name].format(name=name, log=log), encoding="utf-8")
        (directory / name).chmod(0o755)
    (directory / "pip.conf").write_text("[global]\nindex-url = file:///nowhere\n", encoding="utf-8")
    (directory / "constraints.txt").write_text("click==0.1\n", encoding="utf-8")
    (directory / "kafkalint.sarif").symlink_to("../profile.sh")
    (directory / ".gitignore").write_text("*.yml\n", encoding="utf-8")
    for name in (HOSTILE_NAME, HOSTILE_LINES):
        (directory / name).mkdir()
        (directory / name / "compose.yml").write_text(HOSTILE_COMPOSE, encoding="utf-8")
    return {"PYTHONPATH": str(directory)}


@pytest.fixture(scope="module")
def untrusted_checkout(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("stranger") / "checkout"


@pytest.fixture(scope="module")
def hostile_job(fresh_runner: Runner, untrusted_checkout: Path) -> Job:
    """Run the whole action, including its installation, on a malicious checkout."""
    untrusted_checkout.mkdir()
    environment = hostile_checkout(untrusted_checkout)
    event = {"pull_request": {"base": {"sha": "0123456789" * 4}}}
    return fresh_runner.run(
        untrusted_checkout,
        event,
        environment,
        select="min-isr-blocks-writes",
        env="production",
        upload="false",
    )


@pytest.fixture
def api() -> Iterator[FakeGitHubApi]:
    with serving() as server:
        yield server


@pytest.fixture(scope="module")
def fresh_runner(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Runner]:
    runner = Runner(Path(__file__).parents[2], tmp_path_factory.mktemp("runner"))
    with serving() as server:
        runner.api_url = server.url
        yield runner


@pytest.fixture(scope="module")
def runner(fresh_runner: Runner, hostile_job: Job) -> Runner:
    """Return a runner that has already installed kafkalint, which is the slowest step."""
    assert fresh_runner.installed, hostile_job.log
    return fresh_runner


class TestHostileCheckout:
    @pytest.mark.parametrize("name", TRAPS)
    def test_no_file_of_it_is_run(
        self, hostile_job: Job, untrusted_checkout: Path, name: str
    ) -> None:
        log = untrusted_checkout / "started"
        assert name not in (log.read_text().splitlines() if log.exists() else [])

    def test_its_findings_fail_the_job(self, hostile_job: Job) -> None:
        assert hostile_job.status == 1, hostile_job.log

    def test_its_text_is_no_workflow_command(self, hostile_job: Job) -> None:
        assert ":add-mask::" in hostile_job.log
        # The missing base, the file with an unreadable name, and one finding.
        assert hostile_job.commands == ["error", "error", "error"]
        assert "\n::error title=The check is incomplete::" in hostile_job.log

    def test_its_text_is_no_markdown_and_no_output(self, hostile_job: Job) -> None:
        (row,) = (line for line in hostile_job.summary.splitlines() if line.startswith("- **high"))
        assert "\\[log in\\]\\(https:evil.example\\) &lt;img src=x&gt; \\`\\|" in row
        assert hostile_job.outputs["high"] == "1"

    def test_no_report_is_written_into_it(self, hostile_job: Job, untrusted_checkout: Path) -> None:
        assert not (untrusted_checkout.parent / "profile.sh").exists()
        assert untrusted_checkout not in Path(hostile_job.outputs["sarif-file"]).parents

    def test_no_python_is_set_up_where_there_is_one(self, hostile_job: Job) -> None:
        assert "Set up Python" in hostile_job.skipped

    @pytest.mark.parametrize("target", ["elsewhere", "checkout/sandbox"])
    def test_working_directory_that_is_a_link_is_refused(
        self, runner: Runner, tmp_path: Path, target: str
    ) -> None:
        (tmp_path / "checkout").mkdir()
        write_broker(tmp_path / target)
        (tmp_path / "checkout/infra").symlink_to(f"../{target}")
        job = runner.run(tmp_path / "checkout", working_directory="infra")
        assert job.status == 2
        assert "server.properties" not in job.log


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux needs the path")
def test_python_that_is_set_up_gets_its_library_path(checkout: Path, tmp_path: Path) -> None:
    runner = Runner(checkout, tmp_path)
    _find, setup, key, *later = runner.action["runs"]["steps"]
    with_python = [step for step in later if "INTERPRETER" in step.get("env", {})]
    probes = [step | {"if": "true", "run": 'echo "$LD_LIBRARY_PATH"'} for step in with_python]
    runner.action["runs"]["steps"] = [setup, key, *probes]
    job = runner.run(tmp_path, environment={"LD_LIBRARY_PATH": "/opt/lib"})
    assert set(job.log.split()) == {f"{Path(sys.executable).parents[1]}/lib:/opt/lib"}


class TestCrash:
    """How the action handles a kafkalint process that crashes or exits unexpectedly."""

    def run(self, runner: Runner, directory: Path, program: str) -> Job:
        (directory / "program.py").write_text(f"import os, sys\n{program}\n", encoding="utf-8")
        broken = copy.copy(runner)
        outputs = {**runner.installed["install"]["outputs"], "kafkalint": directory / "program.py"}
        broken.installed = {**runner.installed, "install": {"outputs": outputs}}
        return broken.run(directory, environment={"token": "known"})

    def test_success_without_a_report_fails_the_job(self, runner: Runner, tmp_path: Path) -> None:
        job = self.run(runner, tmp_path, "sys.exit(0)")
        assert job.status == 70
        assert job.outputs["exit-status"] == "70"
        assert "There is no report" in job.summary

    @pytest.mark.parametrize("report", ["", '{"findings": [', "null"])
    def test_success_with_half_a_report_fails_the_job(
        self, runner: Runner, tmp_path: Path, report: str
    ) -> None:
        write = f"""
(json,) = (word for word in sys.argv if word.startswith("json="))
with open(json.removeprefix("json="), "w") as file: file.write({report!r})
"""
        assert self.run(runner, tmp_path, write).status == 70

    def test_crash_output_cannot_inject_workflow_commands(
        self, runner: Runner, tmp_path: Path
    ) -> None:
        program = """
for stream in (1, 2):
    os.write(stream, b"::add-mask::3\\n##[add-mask]3\\n::add-mask::4")
os.kill(os.getpid(), 9)
"""
        job = self.run(runner, tmp_path, program)
        assert "::add-mask::4" in job.log
        assert job.commands == []
        assert job.status == 137

    def test_kafkalint_cannot_read_the_token_that_resumes_commands(
        self, runner: Runner, tmp_path: Path
    ) -> None:
        job = self.run(runner, tmp_path, "print(*os.environ.values(), *sys.argv)")
        (token,) = re.findall(r"^::stop-commands::(\w{32,})$", job.log, re.MULTILINE)
        assert job.log.count(token) == 2  # where it stops commands, and where it resumes them


@pytest.fixture
def project(tmp_path: Path) -> Path:
    write_broker(tmp_path / "infra")
    return tmp_path


def write_broker(directory: Path) -> Path:
    """Write a server.properties whose min ISR equals its RF, and return `directory`."""
    (directory / "kafka").mkdir(parents=True)
    (directory / "kafka/server.properties").write_text(BROKER, encoding="utf-8")
    return directory


def test_it_is_a_valid_action(checkout: Path) -> None:
    command = [sys.executable, "-m", "check_jsonschema"]
    command += ["--builtin-schema", "vendor.github-actions", str(checkout / "action.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


def test_no_input_is_pasted_into_a_script(runner: Runner) -> None:
    for step in runner.action["runs"]["steps"]:
        assert "${{" not in step.get("run", ""), step["name"]


@pytest.fixture(scope="module")
def failing_project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a project with one high-severity finding."""
    return write_broker(tmp_path_factory.mktemp("project"))


@pytest.fixture(scope="module")
def job(runner: Runner, failing_project: Path) -> Job:
    """Run the action on the project with one high-severity finding."""
    return runner.run(failing_project, select="min-isr-blocks-writes")


def alerts(job: Job) -> list[str]:
    """Return the rule id of each result in the SARIF file that the job uploads to code scanning."""
    (run,) = json.loads(Path(job.used_actions[UPLOAD]["sarif_file"]).read_bytes())["runs"]
    return [result["ruleId"] for result in run["results"]]


class TestFindings:
    def test_the_job_fails_as_the_check_does(self, job: Job) -> None:
        assert job.status == 1, job.log
        assert job.outputs["exit-status"] == "1"

    def test_the_log_has_the_report_for_people(self, job: Job) -> None:
        assert "kafka/server.properties" in job.log
        assert "min.insync.replicas" in job.log

    def test_the_outputs_count_the_findings(self, job: Job) -> None:
        counts = {name: job.outputs[name] for name in ("findings", "critical", "high", "medium")}
        assert counts == {"findings": "1", "critical": "0", "high": "1", "medium": "0"}
        report = json.loads(Path(job.outputs["json-file"]).read_text(encoding="utf-8"))
        assert int(job.outputs["undecided"]) == len(report["undecided"])

    def test_the_summary_is_a_list_with_links(self, job: Job) -> None:
        assert "**1 finding (1 high)**." in job.summary
        link = (
            "[kafka/server.properties:7]"
            "(https://github.com/webshop/infra/blob/0123abc/kafka/server.properties#L7)"
        )
        (row,) = (line for line in job.summary.splitlines() if line.startswith("- **high"))
        assert link in row

    def test_the_sarif_report_is_uploaded(self, job: Job) -> None:
        assert alerts(job) == ["min-isr-blocks-writes"]


def test_below_fail_on_the_job_passes(runner: Runner, project: Path) -> None:
    job = runner.run(project, select="min-isr-blocks-writes", fail_on="critical", upload="false")
    assert job.status == 0, job.log
    assert job.outputs["findings"] == "1"
    assert UPLOAD not in job.used_actions


def test_another_environment_and_directory(runner: Runner, project: Path) -> None:
    job = runner.run(
        project,
        working_directory="infra",
        path="kafka",
        env="test",
        select="min-isr-blocks-writes",
    )
    assert job.status == 0, job.log  # medium in a test environment
    assert "**Checked only for test:" in job.summary
    assert "blob/0123abc/infra/kafka/server.properties#L7" in job.summary


def test_usage_error_fails_the_job_with_its_reason(runner: Runner, project: Path) -> None:
    job = runner.run(project, env="sandbox")
    assert job.status == 2
    assert "sandbox" in job.log
    assert "sandbox" in job.summary
    assert "the exit status is 2" in job.summary
    assert UPLOAD not in job.used_actions


def test_nothing_to_check_is_incomplete(runner: Runner, tmp_path: Path) -> None:
    assert runner.run(tmp_path).status == 3
    assert runner.run(tmp_path, allow_incomplete="true").status == 0


def test_low_violations_outside_production_are_not_annotated(runner: Runner, project: Path) -> None:
    job = runner.run(project, env="development", select="tls")
    assert job.outputs["findings"] == job.outputs["low"] != "0"
    assert (job.commands, alerts(job)) == ([], [])


def test_require_ready_needs_a_production_cluster(runner: Runner, project: Path) -> None:
    inputs = {"env": "development", "select": "min-isr"}
    assert runner.run(project, require_ready="false", **inputs).status == 0
    assert runner.run(project, require_ready="true", **inputs).status == 3


def test_inputs_are_no_commands(runner: Runner, project: Path) -> None:
    directory = project / "a directory; touch gone"
    shutil.move(project / "infra", directory)
    job = runner.run(
        project,
        path=f"{directory.name}\n$(touch pwned)\n",
        select="min-isr-blocks-writes`touch pwned`",
    )
    assert job.status == 2, job.log
    assert not list(project.glob("**/pwned")) + list(project.glob("**/gone"))
    job = runner.run(project, path=directory.name, select="min-isr-blocks-writes")
    assert job.status == 1, job.log


class TestSuppressions:
    COMMENT = "# kafkalint: ignore-file[min-isr-blocks-writes] load test\n"

    @pytest.fixture
    def base(self, project: Path) -> str:
        """Fix the project's finding, commit it as the pull request's base, and return the hash."""
        broker = project / "infra/kafka/server.properties"
        broker.write_text(BROKER.replace("replicas=3", "replicas=2"), encoding="utf-8")
        return commit(project)

    def run(self, runner: Runner, project: Path, base: str) -> Job:
        """Run the action on a pull request that adds a finding and suppresses it."""
        broker = project / "infra/kafka/server.properties"
        broker.write_text(self.COMMENT + BROKER, encoding="utf-8")
        event = {"pull_request": {"base": {"sha": base}, "head": {"repo": OWN_REPOSITORY}}}
        return runner.run(project, event, select="min-isr-blocks-writes")

    def test_suppression_of_the_pull_request_counts_and_is_shown(
        self, runner: Runner, project: Path, base: str
    ) -> None:
        job = self.run(runner, project, base)
        assert "`min-isr-blocks-writes" not in job.summary
        assert "accepted: load test" in job.summary

    def test_shallow_checkout_is_told_how_to_fetch_the_base(
        self, runner: Runner, project: Path, base: str
    ) -> None:
        git("remote", "add", "origin", "../unreachable", directory=project)
        job = self.run(runner, project, "0123456789" * 4)
        assert job.status == 3, job.log
        assert "fetch-depth: 0" in job.summary

    def test_summary_counts_what_is_suppressed(self, runner: Runner, project: Path) -> None:
        job = self.run(runner, project, base="")
        assert job.status == 0, job.log
        assert "1 finding suppressed" in job.summary
        assert alerts(job) == []

    def test_workflow_variable_cannot_upload_suppressed_findings(
        self, runner: Runner, project: Path
    ) -> None:
        broker = project / "infra/kafka/server.properties"
        broker.write_text(self.COMMENT + BROKER, encoding="utf-8")
        variables = {"KAFKALINT_SHOW": "suppressed"}
        job = runner.run(project, environment=variables, select="min-isr-blocks-writes")
        assert alerts(job) == []


@pytest.fixture(scope="module")
def pull_request(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, dict[str, Any]]:
    """Return the checkout and the event of a pull request from a fork.

    The pull request adds a second broker, which has the same finding as the existing one.
    """
    directory = tmp_path_factory.mktemp("pull-request")
    write_broker(directory / "infra")
    base = commit(directory)
    write_broker(directory / "analytics")
    head = {"repo": FORK}
    return directory, {"pull_request": {"number": 7, "base": {"sha": base}, "head": head}}


PRIVATE_MODULE = """\
variable "name" {}
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  number_of_broker_nodes = 2
}
"""


def synthesized(client_broker: str) -> dict[str, str]:
    properties = {
        "NumberOfBrokerNodes": 2,
        "EncryptionInfo": {"EncryptionInTransit": {"ClientBroker": client_broker}},
    }
    template = {"Resources": {"Kafka": {"Type": "AWS::MSK::Cluster", "Properties": properties}}}
    return {"infra/cdk.out/Orders.template.json": json.dumps(template, indent=1)}


@pytest.mark.parametrize("is_harmful", [True, False], ids=["harmful", "README"])
class TestWorkflowsOfTheGuide:
    """The workflows in docs/guides/github-action.md that generate files to check work as shown."""

    def block(self, runner: Runner, heading: str, language: str) -> str:
        guide = (runner.directory / "docs/guides/github-action.md").read_text(encoding="utf-8")
        return guide.split(f"### {heading}")[1].split(f"```{language}")[1].split("```")[0]

    def run(self, runner: Runner, heading: str, directory: Path, base: str) -> Job:
        inputs = yaml.safe_load(self.block(runner, heading, "yaml"))[-1]["with"]
        event = {"pull_request": {"base": {"sha": base}}}
        return runner.run(directory, event, upload="false", **inputs)

    def test_plan(self, runner: Runner, tmp_path: Path, is_harmful: bool) -> None:
        base = commit(tmp_path)
        write(tmp_path, {"README.md": "Orders"})
        commit(tmp_path)
        actions = ["delete", "create"] if is_harmful else ["no-op"]
        write(tmp_path / "infra", plan(instance_values(), instance_values(), actions))

        job = self.run(runner, "With a Terraform plan", tmp_path, base)

        assert job.status == int(is_harmful), job.log
        assert ("machine-replaced" if is_harmful else "✅") in job.summary

    def test_private_module(self, runner: Runner, tmp_path: Path, is_harmful: bool) -> None:
        require("tofu")
        module = tmp_path / "terraform-aws-msk"
        write(module, {"main.tf": PRIVATE_MODULE})
        source = f"git::{module.as_uri()}?ref={commit(module)}"
        call = f'module "kafka" {{\n  source = "{source}"\n  name = "orders"\n}}\n'
        checkout = tmp_path / "checkout"
        write(checkout, {"infra/main.tf": call})
        base = commit(checkout)
        renamed = {"infra/main.tf": call.replace('"orders"', '"shop"')}
        write(checkout, renamed if is_harmful else {"README.md": "Orders"})
        commit(checkout)
        subprocess.run(["tofu", "get"], cwd=checkout / "infra", check=True)

        job = self.run(runner, "With private modules", checkout, base)

        assert job.status == int(is_harmful), job.log
        assert ("resource-replaced" if is_harmful else "found no change") in job.summary

    def test_rendered_output(self, runner: Runner, tmp_path: Path, is_harmful: bool) -> None:
        write(tmp_path, {".gitignore": "cdk.out", **synthesized("TLS")})
        commit(tmp_path)
        program = f'kafkalint() {{ "{sys.executable}" -m kafkalint "$@"; }}'
        script = program + self.block(runner, "With CDK", "sh")
        subprocess.run(["bash", "-ec", script], cwd=tmp_path, check=True)
        base = commit(tmp_path)
        write(
            tmp_path, {"README.md": "Orders", **synthesized("PLAINTEXT" if is_harmful else "TLS")}
        )
        commit(tmp_path)

        job = self.run(runner, "With CDK", tmp_path, base)

        assert job.status == int(is_harmful), job.log
        assert "was not compared" in job.summary
        assert "new cluster" not in job.summary
        if is_harmful:
            apply_suggestions(job.summary, tmp_path)
            commit(tmp_path)
            assert self.run(runner, "With CDK", tmp_path, base).status == 0


class TestPullRequest:
    """The action's output on a pull request when code scanning is unavailable."""

    def run(
        self,
        runner: Runner,
        pull_request: tuple[Path, dict[str, Any]],
        api: FakeGitHubApi,
        **given: str,
    ) -> Job:
        directory, event = pull_request
        environment = {"GITHUB_API_URL": api.url}
        return runner.run(directory, event, environment, select="min-isr-blocks-writes", **given)

    def test_new_findings_are_annotated_and_commented_once(
        self, runner: Runner, pull_request: tuple[Path, dict[str, Any]], api: FakeGitHubApi
    ) -> None:
        job = self.run(runner, pull_request, api)
        assert job.status == 1, job.log
        assert "Upload to code scanning" in job.skipped
        assert job.outputs["findings"] == "1"
        assert job.commands == ["error"]
        assert "::error file=analytics/kafka/server.properties,line=7," in job.log
        self.run(runner, pull_request, api)
        assert [request[:2] for request in api.changes] == [
            ("POST", "/repos/webshop/infra/issues/7/comments"),
            ("PATCH", "/repos/webshop/infra/issues/comments/42"),
        ]
        assert "[analytics/kafka/server.properties:7]" in api.changes[0][2]["body"]
        assert "[infra/kafka/server.properties:" not in api.changes[0][2]["body"]

    def test_token_that_may_not_comment_fails_nothing(
        self, runner: Runner, pull_request: tuple[Path, dict[str, Any]], api: FakeGitHubApi
    ) -> None:
        api.refuses = True
        job = self.run(runner, pull_request, api, fail_on="never")
        assert job.status == 0, job.log
        assert "The token needs `pull-requests: write`" in job.summary

    def test_all_findings_on_request(
        self, runner: Runner, pull_request: tuple[Path, dict[str, Any]], api: FakeGitHubApi
    ) -> None:
        job = self.run(runner, pull_request, api, new_only="false", token="")
        assert job.outputs["findings"] == "2"


CLUSTER = """\
resource "aws_msk_cluster" "shop" {
  cluster_name           = "shop"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type = "kafka.m5.large"
  }
  encryption_info {
    encryption_in_transit {
      client_broker = "PLAINTEXT"
    }
  }
}
provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.shop.bootstrap_brokers)
}
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 6
  replication_factor = 3
}
"""
LARGER_BROKERS = CLUSTER.replace("m5.large", "m5.xlarge")
RENAMED_RESOURCE = CLUSTER.replace('"orders" {', '"purchases" {')
ACCEPTANCE = "Rename orders\n\nKafkalint-Accept: deletes-data topic orders: it is refilled nightly"


class Repository:
    """A simulated GitHub repository with existing findings. Each job gets a shallow checkout."""

    def __init__(self, directory: Path, runner: Runner, api: FakeGitHubApi) -> None:
        self.origin, self.checkout = directory / "origin", directory / "checkout"
        self.runner, self.api = copy.copy(runner), api
        self.sparse_directory = ""
        (self.origin / "prod").mkdir(parents=True)
        self.git("init", "-qb", "main")
        self.base = self.commit(CLUSTER)
        self.git("checkout", "-qb", "change")

    def git(self, *arguments: str) -> str:
        return git(*arguments, directory=self.origin)

    def commit(self, text: str, message: str = "Change", path: str = "prod/main.tf") -> str:
        (self.origin / path).write_text(text, encoding="utf-8")
        self.git("add", "-A")
        self.git("commit", "-qm", message)
        return self.git("rev-parse", "HEAD")

    def clone(self) -> None:
        if not self.sparse_directory:
            self.git("clone", "--depth=1", self.origin.as_uri(), str(self.checkout))
            return
        # As actions/checkout does for `sparse-checkout`.
        self.git("config", "uploadpack.allowFilter", "true")
        options = ("--depth=1", "--filter=blob:none", "--sparse")
        self.git("clone", *options, self.origin.as_uri(), str(self.checkout))
        git("sparse-checkout", "set", self.sparse_directory, directory=self.checkout)

    def run(self, event: dict[str, Any], event_name: str = "", **inputs: str) -> Job:
        shutil.rmtree(self.checkout, ignore_errors=True)
        self.clone()
        environment = {"GITHUB_API_URL": self.api.url, "GITHUB_SHA": self.git("rev-parse", "HEAD")}
        environment["GITHUB_EVENT_NAME"] = event_name
        return self.runner.run(self.checkout, event, environment, **inputs)

    def pull_request(self, **inputs: str) -> Job:
        self.git("checkout", "-B", "merge", "main")
        self.git("merge", "--no-ff", "--no-edit", "change")
        head = {"sha": self.git("rev-parse", "change"), "repo": OWN_REPOSITORY}
        request = {"number": 7, "base": {"sha": self.base}, "head": head}
        job = self.run({"pull_request": request}, **inputs)
        self.git("checkout", "change")
        return job

    def push(self, **fields: Any) -> Job:
        event = {"ref": "refs/heads/change", "before": self.base, "forced": False}
        return self.run({"repository": {"default_branch": "main"}, **event, **fields})

    @property
    def comment(self) -> str:
        return str(self.api.changes[-1][2]["body"])


@pytest.fixture
def hosted(tmp_path: Path, runner: Runner, api: FakeGitHubApi) -> Repository:
    return Repository(tmp_path, runner, api)


class TestSparseAndBloblessCheckout:
    @pytest.fixture(autouse=True)
    def _monorepo(self, hosted: Repository) -> None:
        hosted.sparse_directory = "prod"
        hosted.git("checkout", "main")
        (hosted.origin / "analytics").mkdir()
        hosted.commit("The production cluster.\n", path="prod/README.md")
        hosted.base = hosted.commit(CLUSTER, path="analytics/main.tf")
        hosted.git("checkout", "-B", "change")

    def test_comment_passes(self, hosted: Repository) -> None:
        hosted.commit(f"# Owned by the platform team.\n{CLUSTER}")
        job = hosted.pull_request()
        assert job.status == 0, job.log

    def test_deleted_production_cluster_fails(self, hosted: Repository) -> None:
        hosted.git("rm", "prod/main.tf")
        hosted.git("commit", "-m", "Remove the cluster")
        job = hosted.pull_request()
        assert job.status == 1, job.log
        assert "Kafkalint-Accept: deletes-data" in hosted.comment


class TestChanges:
    def test_harmless_change_passes_without_code_scanning_or_cache(
        self, hosted: Repository
    ) -> None:
        hosted.runner.failing_actions = (UPLOAD, "actions/cache/save")
        hosted.commit(LARGER_BROKERS)
        job = hosted.pull_request()
        assert job.status == 0, job.log
        assert "restarts 3 brokers" in hosted.comment
        assert re.search(r"is \*\*NOT READY\*\*\. \d+ findings are older", job.summary)
        assert "NOT READY" not in hosted.comment

    def test_require_ready_fails_for_old_violations(self, hosted: Repository) -> None:
        hosted.commit(LARGER_BROKERS)
        job = hosted.pull_request(require_ready="true")
        assert (job.status, job.outputs["findings"]) == (1, "0"), job.log

    def test_upload_is_skipped_without_code_scanning(self, hosted: Repository) -> None:
        hosted.api.analyses_status = 403
        hosted.commit(LARGER_BROKERS)
        job = hosted.pull_request()
        assert (job.status, UPLOAD in job.used_actions, "error" in job.commands) == (
            0,
            False,
            False,
        )
        assert "code scanning was skipped" in job.summary

    def test_harmful_change_fails_and_is_annotated(self, hosted: Repository) -> None:
        hosted.runner.failing_actions = (UPLOAD,)
        hosted.commit(RENAMED_RESOURCE)
        job = hosted.pull_request()
        assert (job.status, job.commands) == (1, ["error"]), job.log
        assert "Kafkalint-Accept: deletes-data topic orders" in hosted.comment

    @pytest.mark.parametrize(("branch", "status"), [("main", 2), ("change", 1)])
    def test_pull_request_target_needs_a_checkout_of_the_head(
        self, hosted: Repository, branch: str, status: int
    ) -> None:
        head = {"sha": hosted.commit(RENAMED_RESOURCE), "repo": OWN_REPOSITORY}
        request = {"number": 7, "base": {"sha": hosted.base}, "head": head}
        hosted.git("checkout", branch)
        job = hosted.run({"pull_request": request}, "pull_request_target")
        assert job.status == status, job.log
        assert ("does not contain the pull request" in job.log) is (branch == "main")
        assert UPLOAD not in job.used_actions

    @pytest.mark.parametrize(
        ("branch", "repository", "is_refused"),
        [("change", OWN_REPOSITORY, True), ("main", FORK, True), ("main", OWN_REPOSITORY, False)],
    )
    def test_workflow_run_is_only_for_the_default_branch(
        self, hosted: Repository, branch: str, repository: object, is_refused: bool
    ) -> None:
        run = {"head_branch": branch, "head_repository": repository}
        event = {"workflow_run": run, "repository": {"default_branch": "main"}}
        job = hosted.run(event, "workflow_run")
        assert (job.status == 2) is is_refused, job.log
        assert ("Use the pull_request event" in job.log) is is_refused
        assert (UPLOAD in job.used_actions) is not is_refused

    def test_step_that_fails_before_the_check_replaces_the_comment(
        self, hosted: Repository
    ) -> None:
        head = {"sha": hosted.commit(LARGER_BROKERS), "repo": FORK}
        event = {"pull_request": {"number": 7, "base": {"sha": hosted.base}, "head": head}}
        hosted.run(event, "pull_request_target")
        assert "kafkalint: passed" in hosted.comment

        hosted.git("checkout", "main")
        job = hosted.run(event, "pull_request_target")

        assert job.status == 2
        assert "❌ kafkalint: failed" in hosted.comment
        assert "a step before the check failed" in job.summary

    def test_failed_installation_replaces_the_comment(self, hosted: Repository) -> None:
        hosted.commit(LARGER_BROKERS)
        hosted.pull_request()
        hosted.runner.installed = {}
        hosted.runner.action = copy.deepcopy(hosted.runner.action)
        steps = {step.get("id"): step for step in hosted.runner.action["runs"]["steps"]}
        steps["install"]["run"] = "exit 1"

        assert hosted.pull_request().status == 1
        assert "could not be checked" in hosted.comment

    def test_rate_limit_does_not_skip_the_upload(self, hosted: Repository) -> None:
        hosted.api.rejections = [Rejection("GET", 403, "You have exceeded a secondary rate limit.")]
        hosted.commit(LARGER_BROKERS)
        job = hosted.pull_request(token="")
        assert not hosted.api.rejections
        assert UPLOAD in job.used_actions

    def test_trailer_deep_in_the_history_accepts_the_effect(self, hosted: Repository) -> None:
        old = alerts(hosted.run({}))
        hosted.commit(RENAMED_RESOURCE, ACCEPTANCE)
        for number in range(25):
            hosted.commit(str(number), path="notes.txt")
        job = hosted.pull_request()
        assert job.status == 0, job.log
        assert re.search(r"topic orders.*accepted.*it is refilled nightly", hosted.comment)
        assert alerts(job) == old != []

    def test_unrelated_change_gets_no_comment_when_the_base_has_moved(
        self, hosted: Repository
    ) -> None:
        hosted.commit("Notes", path="notes.txt")
        hosted.git("checkout", "main")
        hosted.commit(RENAMED_RESOURCE)
        job = hosted.pull_request()
        assert (job.status, hosted.api.changes) == (0, []), job.log

    def test_comment_does_not_go_stale(self, hosted: Repository) -> None:
        hosted.commit(RENAMED_RESOURCE)
        hosted.pull_request()
        hosted.commit(CLUSTER)
        hosted.pull_request()
        assert "orders" not in hosted.comment
        hosted.pull_request(fail_on="invalid")
        assert "could not be checked" in hosted.comment
        hosted.pull_request(path="prod")  # another job, which leaves this comment alone
        assert [method for method, *_ in hosted.api.changes] == ["POST", "PATCH", "PATCH"]


UNREPLICATED_TOPIC = """\
resource "kafka_topic" "clicks" {
  name               = "clicks"
  partitions         = 6
  replication_factor = 1
}
"""


class TestOfferedEntries:
    """Applying the suppressions that the action's comment suggests makes a failing job pass."""

    def failures(self, hosted: Repository) -> set[str]:
        """Return the fingerprints of unsuppressed high and critical findings in `hosted`."""
        program = hosted.runner.installed["install"]["outputs"]["kafkalint"]
        command = [program, "check", "--format=json"]
        output = subprocess.run(command, cwd=hosted.origin, capture_output=True, check=False)
        findings = json.loads(output.stdout)["findings"]
        serious = [finding for finding in findings if finding["severity"] in ("high", "critical")]
        return {finding["fingerprint"] for finding in serious if not finding["suppressed"]}

    @pytest.mark.parametrize(
        "files",
        [
            {"prod/main.tf": CLUSTER + UNREPLICATED_TOPIC},
            {"analytics/kafka/server.properties": BROKER},
            synthesized("PLAINTEXT"),
        ],
        ids=["topic", "broker", "template"],
    )
    def test_entry_passes_the_pull_request_and_the_default_branch(
        self, hosted: Repository, files: dict[str, str]
    ) -> None:
        old_failures = self.failures(hosted)
        write(hosted.origin, files)
        commit(hosted.origin)
        assert hosted.pull_request().status == 1

        apply_suggestions(hosted.comment, hosted.origin)
        commit(hosted.origin)
        job = hosted.pull_request()
        assert job.status == 0, job.log

        hosted.git("checkout", "main")
        hosted.git("merge", "--squash", "change")
        assert self.failures(hosted) <= old_failures

    def test_suppression_alone_gets_a_comment(self, hosted: Repository) -> None:
        hosted.commit("suppress: [{rule: tls, reason: it is internal}]\n", path=".kafkalint.yaml")
        assert hosted.pull_request().status == 0
        assert "this change suppresses tls: it is internal" in hosted.comment

    def test_ignored_edit_alone_gets_a_comment(self, hosted: Repository) -> None:
        cluster = """resource "aws_msk_cluster" "orders" {
          current_version = "one"
          lifecycle { ignore_changes = all }
        }
        """
        hosted.git("checkout", "main")
        hosted.base = hosted.commit(cluster)
        hosted.git("checkout", "-B", "change")
        hosted.commit(cluster.replace("one", "two"))
        assert hosted.pull_request().status == 0
        assert "an edit that will not be applied" in hosted.comment


class TestEvents:
    @pytest.mark.parametrize(
        "fields",
        [{}, {"before": "0" * 40}, {"before": "1" * 40, "forced": True}],
        ids=["ordinary", "new branch", "forced"],
    )
    def test_push_reports_only_what_it_adds(
        self, hosted: Repository, fields: dict[str, Any]
    ) -> None:
        hosted.commit(BROKER, path="server.properties")
        hosted.commit("Notes", path="notes.txt")
        job = hosted.push(**fields)
        assert "::error file=server.properties" in job.log
        assert "::error file=prod/" not in job.log

    def test_old_findings_fail_only_without_a_base(self, hosted: Repository) -> None:
        hosted.commit("Notes", path="notes.txt")
        assert hosted.run({"merge_group": {"base_sha": hosted.base}}).status == 0
        assert hosted.run({"schedule": "0 3 * * *"}).status == 1

    def test_baseline_closes_alerts(self, hosted: Repository) -> None:
        program = hosted.runner.installed["install"]["outputs"]["kafkalint"]
        command = [program, "check", "--write-baseline", "baseline.json"]
        subprocess.run(command, cwd=hosted.origin, check=True)
        hosted.base = hosted.commit("baseline: baseline.json\n", path=".kafkalint.yaml")
        hosted.commit("Notes", path="notes.txt")
        assert alerts(hosted.push()) == []

    @pytest.mark.parametrize("event_name", ["merge_group", "push"])
    def test_squash_needs_the_trailer(self, hosted: Repository, event_name: str) -> None:
        event: dict[str, Any] = {"merge_group": {"base_sha": hosted.base}}
        if event_name == "push":
            repository = {"default_branch": "main"}
            event = {"ref": "refs/heads/main", "before": hosted.base, "repository": repository}
        hosted.commit(RENAMED_RESOURCE, "Rename the resource (#7)")
        job = hosted.run(event, event_name)
        assert job.status == 1, job.log
        assert "Pull request title and commit details" in job.summary
        assert "git commit" not in job.summary + job.log
        assert (UPLOAD in job.used_actions) is (event_name == "push")

        hosted.git("commit", "--amend", "-m", f"Rename the resource (#7)\n\n* {ACCEPTANCE}")
        assert hosted.run(event, event_name).status == 0

    def test_fetch_sends_the_token_once(self, hosted: Repository, api: FakeGitHubApi) -> None:
        api.refuses = True
        hosted.git("remote", "add", "origin", f"{api.url}/webshop/infra")
        hosted.git("config", f"http.{api.url}/.extraheader", "Authorization: stored")
        event = {"merge_group": {"base_sha": "1" * 40}}
        job = hosted.runner.run(hosted.origin, event, {"GITHUB_SERVER_URL": api.url})
        assert api.credentials == [f"Basic {base64.b64encode(b'x-access-token:secret').decode()}"]
        assert job.status == 1
        assert "Could not fetch" in job.log


WORKFLOW = """\
on: pull_request
jobs:
  check:
    runs-on: host
    steps:
      - run: git clone --quiet --depth=1 "$ORIGIN" .
      - uses: example/kafkalint@v1
        with: {select: min-isr-blocks-writes, cache: true}
      - uses: example/kafkalint@v1
        with: {path: prod, cache: true}
"""
STAND_INS = {
    "actions/setup-python": "exit 1",
    "actions/cache/restore": '[ ! -d "${{ inputs.path }}" ] || echo hit=true >> "$GITHUB_OUTPUT"',
    "actions/cache/save": "true",
    UPLOAD: 'cp "${{ inputs.sarif_file }}" "$UPLOADS/${{ inputs.category }}"',
}
"""The script that replaces each remote action."""


def stand_in_options(action: Any, directory: Path) -> Iterator[str]:
    """Write a stub for each remote action, and yield the options that make `act` use the stubs."""
    for step in (step for step in action["runs"]["steps"] if "uses" in step):
        name, _, revision = step["uses"].partition("@")
        script = {"id": "script", "shell": "bash", "run": STAND_INS[name]}
        definition = {
            "name": name,
            "inputs": {key: {"description": key} for key in step["with"]},
            "outputs": {"cache-hit": {"value": "${{ steps.script.outputs.hit }}"}},
            "runs": {"using": "composite", "steps": [script]},
        }
        (directory / name).mkdir(parents=True)
        (directory / name / "action.yml").write_text(json.dumps(definition))
        repository = "/".join(name.split("/")[:2])
        yield f"--local-repository={repository}@{revision}={directory / repository}"


def test_act_runs_the_action_twice_in_one_job(
    fresh_runner: Runner, api: FakeGitHubApi, tmp_path: Path
) -> None:
    if not shutil.which("act"):
        (pytest.fail if os.environ.get("CI") else pytest.skip)("act is not installed")
    hosted = Repository(tmp_path, fresh_runner, api)
    change = hosted.commit(RENAMED_RESOURCE.replace("m5.large", "m5.xlarge"))
    head = {"sha": change, "repo": OWN_REPOSITORY}
    event = {"number": 7, "pull_request": {"number": 7, "base": {"sha": hosted.base}, "head": head}}
    (tmp_path / "event.json").write_text(json.dumps(event))
    (tmp_path / "workflow.yml").write_text(WORKFLOW)
    action, uploads = tmp_path / "action", tmp_path / "uploads"
    uploads.mkdir()
    ignored = shutil.ignore_patterns(".*", "__pycache__", "build", "tests")
    shutil.copytree(fresh_runner.directory, action, ignore=ignored)
    variables = {
        "GITHUB_API_URL": api.url,
        "GITHUB_REPOSITORY": "webshop/infra",
        "ORIGIN": hosted.origin.as_uri(),
        "UPLOADS": uploads,
    }
    command = [
        *"act pull_request -P host=-self-hosted --container-daemon-socket -".split(),
        *"--no-cache-server --secret GITHUB_TOKEN=secret".split(),
        f"--workflows={tmp_path / 'workflow.yml'}",
        f"--eventpath={tmp_path / 'event.json'}",
        f"--action-cache-path={tmp_path / 'cache'}",
        f"--local-repository=example/kafkalint@v1={action}",
        *stand_in_options(fresh_runner.action, tmp_path / "stand-ins"),
        *(f"--env={name}={value}" for name, value in variables.items()),
    ]
    environment = os.environ | {"ACT_DISABLE_VERSION_CHECK": "1"}

    done = subprocess.run(
        command,
        cwd=hosted.origin,
        env=environment,
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )

    log = done.stdout + done.stderr
    posted = ("POST", "/repos/webshop/infra/issues/7/comments")
    assert [change[:2] for change in api.changes] == [posted, posted], log
    assert "kafkalint: passed" in api.changes[0][2]["body"]
    assert "Kafkalint-Accept: deletes-data topic orders" in hosted.comment
    assert len(list(uploads.glob("kafkalint-*"))) == 2, log
    assert done.returncode == 1, log


def test_no_cache_is_restored_by_default(hostile_job: Job) -> None:
    assert not [name for name in hostile_job.used_actions if name.startswith("actions/cache")]


def test_cached_wheels_need_no_index_and_are_verified(runner: Runner, project: Path) -> None:
    def run(**environment: str) -> Job:
        later = copy.copy(runner)
        later.installed = {}
        return later.run(project, environment=environment, fail_on="never", cache="true")

    saved = runner.run(project, fail_on="never", cache="true").used_actions["actions/cache/save"]
    wheels = list(Path(saved["path"]).iterdir())
    assert {wheel.suffix for wheel in wheels} == {".whl"}

    job = run(PIP_NO_INDEX="1")
    assert job.status == 0, job.log
    assert "Save the wheels" in job.skipped

    wheels[0].write_bytes(wheels[0].read_bytes() + b"altered")
    job = run(PIP_NO_INDEX="1")
    assert job.status == 1
    assert "DO NOT MATCH THE HASHES" in job.log


@pytest.mark.parametrize("package", ["click", "hatchling"], ids=["dependency", "build backend"])
def test_package_with_another_hash_is_not_installed(
    package: str, checkout: Path, project: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    action = tmp_path_factory.mktemp("action")
    shutil.copy(checkout / "action.yml", action)
    shutil.copytree(checkout / "action", action / "action")
    requirements = action / "action/requirements.txt"
    entry = rf"(?m)^({package}==\S+)( \\\n +--hash=\S+)+"
    altered = re.sub(entry, rf"\1 --hash=sha256:{'0' * 64}", requirements.read_text())
    requirements.write_text(altered)

    job = Runner(action, tmp_path_factory.mktemp("runner")).run(project, cache="true")

    assert job.status == 1
    assert "DO NOT MATCH THE HASHES" in job.log
    assert "actions/cache/save" not in job.used_actions


def test_nested_actions_are_pinned(fresh_runner: Runner) -> None:
    actions = [step["uses"] for step in fresh_runner.action["runs"]["steps"] if "uses" in step]
    assert [name for name in actions if not re.search(r"@[0-9a-f]{40}$", name)] == []


def test_the_runner_reads_conditions_as_workflows_do() -> None:
    contexts = {"inputs": {"upload": "true"}, "steps": {"check": {"outputs": {}}}}
    assert evaluate("inputs.upload == 'true' && steps.check.outputs.file == ''", contexts) is True
    assert evaluate("steps.check.outputs.file != true", contexts) is True
    assert evaluate("inputs.upload == 'false' || 'other'", contexts) == "other"
    assert evaluate("!inputs.upload", contexts) is False


def test_working_directory_in_a_submodule_is_refused(runner: Runner, tmp_path: Path) -> None:
    (tmp_path / ".git").mkdir()
    (tmp_path / "infra/kafka").mkdir(parents=True)
    (tmp_path / "infra/.git").write_text("gitdir: ../.git/modules/infra\n", encoding="utf-8")

    job = runner.run(tmp_path, working_directory="infra/kafka")

    assert job.status == 2
    assert "in a submodule" in job.log
