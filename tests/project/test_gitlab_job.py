"""The GitLab job of docs/guides/ci.md, in a clone like the runner's and with GitLab's variables."""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from directories import CHECKOUT, commit, git, write

GUIDE = (CHECKOUT / "docs/guides/ci.md").read_text(encoding="utf-8")
JOB = yaml.safe_load(GUIDE.split("```yaml")[1].split("```")[0])["kafkalint"]
NO_COMMIT = "0" * 40
PROGRAMS = f'pip() {{ :; }}\nkafkalint() {{ "{sys.executable}" -m kafkalint "$@"; }}'

CLUSTER = """\
resource "aws_msk_cluster" "shop" {
  cluster_name           = "shop"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  encryption_info {
    encryption_in_transit {
      client_broker = "PLAINTEXT"
    }
  }
}
provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.shop.bootstrap_brokers)
}
"""
TOPIC = """\
resource "kafka_topic" "orders" {
  name               = "orders"
  partitions         = 6
  replication_factor = 3
}
"""


class Pipeline(NamedTuple):
    """The exit status and the log of the job, and its Code Quality issues by fingerprint."""

    status: int
    log: str
    issues: dict[str, Any]

    def without(self, other: Pipeline) -> list[str]:
        """Compare as GitLab's CodequalityReportsComparer does, and return the descriptions."""
        return [self.issues[key]["description"] for key in self.issues.keys() - other.issues.keys()]


class Project:
    """A repository whose default branch has a cluster with findings, and a topic."""

    def __init__(self, directory: Path) -> None:
        self.origin = directory / "origin"
        self.clone = directory / "clone"
        self.base = self.commit({"prod/main.tf": CLUSTER + TOPIC})
        git("clone", "--depth=1", self.origin.as_uri(), str(self.clone))

    def commit(self, files: dict[str, str]) -> str:
        write(self.origin, files)
        return commit(self.origin)

    def git(self, *arguments: str) -> str:
        return git(*arguments, directory=self.origin)

    def delete_topic_and_edit_readme(self) -> str:
        self.commit({"prod/main.tf": CLUSTER})
        return self.commit({"README.md": "The shop."})

    def push(self, before: str) -> Pipeline:
        return self._run(CI_COMMIT_BRANCH="main", CI_COMMIT_BEFORE_SHA=before)

    def merge_request(self, base: str, target: str = "", depth: int = 0) -> Pipeline:
        """Run a merge request pipeline; only one for merged results has a `target`."""
        return self._run(
            depth,
            CI_COMMIT_BEFORE_SHA=NO_COMMIT,
            CI_MERGE_REQUEST_DIFF_BASE_SHA=base,
            CI_MERGE_REQUEST_TARGET_BRANCH_SHA=target,
        )

    def _run(self, depth: int = 0, **variables: str) -> Pipeline:
        self._check_out(depth or JOB["variables"]["GIT_DEPTH"])
        inherited = {key: value for key, value in os.environ.items() if not key.startswith("CI_")}
        done = subprocess.run(
            ["sh", "-ec", "\n".join([PROGRAMS, *JOB["script"]])],
            cwd=self.clone,
            env=inherited | variables | {"CI_DEFAULT_BRANCH": "main"},
            capture_output=True,
            text=True,
            check=False,
        )
        issues = json.loads((self.clone / JOB["artifacts"]["reports"]["codequality"]).read_bytes())
        by_fingerprint = {issue["fingerprint"]: issue for issue in issues}
        return Pipeline(done.returncode, done.stdout + done.stderr, by_fingerprint)

    def _check_out(self, depth: int) -> None:
        """Fetch as GitLab Runner does, into the shallow clone that another job left."""
        options = [f"--depth={depth}"] if depth else []
        if not depth and (self.clone / ".git/shallow").exists():
            options = ["--unshallow"]
        git("fetch", *options, "origin", "+HEAD:refs/pipelines/1", directory=self.clone)
        git("checkout", "--force", "refs/pipelines/1", directory=self.clone)
        git("clean", "-ffdx", directory=self.clone)


@pytest.fixture
def hosted(tmp_path: Path) -> Project:
    return Project(tmp_path)


def test_job_runs_for_merge_requests_and_the_default_branch() -> None:
    """A job without rules runs in no merge request pipeline."""
    assert JOB["rules"] == [
        {"if": '$CI_PIPELINE_SOURCE == "merge_request_event"'},
        {"if": "$CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH"},
    ]


@pytest.mark.slow
class TestPipelines:
    def test_first_push_counts_every_finding(self, hosted: Project) -> None:
        pipeline = hosted.push(NO_COMMIT)

        assert pipeline.status == 1, pipeline.log
        assert "incomplete" not in pipeline.log.lower()
        assert pipeline.issues

    def test_merge_request_is_checked_as_a_whole(self, hosted: Project) -> None:
        base = hosted.push(NO_COMMIT)
        hosted.delete_topic_and_edit_readme()

        head = hosted.merge_request(hosted.base)

        assert head.status == 1, head.log
        (new,) = head.without(base)
        assert "deletes-data topic orders" in new

    def test_clone_that_stays_shallow_does_not_pass(self, hosted: Project) -> None:
        base = hosted.commit({"README.md": "A shop."})
        hosted.delete_topic_and_edit_readme()

        pipeline = hosted.merge_request(base, depth=1)

        assert pipeline.status != 0
        assert "is not in this checkout" in " ".join(pipeline.log.split())

    def test_push_is_checked_as_a_whole_and_leaves_nothing_to_resolve(
        self, hosted: Project
    ) -> None:
        tip = hosted.delete_topic_and_edit_readme()
        base = hosted.push(hosted.base)
        assert base.status == 1
        assert "deletes-data topic orders" in base.log
        assert "--amend" not in base.log

        hosted.commit({"README.md": "The web shop."})
        head = hosted.merge_request(tip)

        assert head.status == 0, head.log
        assert head.issues.keys() == base.issues.keys() != set()

    def test_fixed_finding_is_resolved(self, hosted: Project) -> None:
        base = hosted.push(NO_COMMIT)
        hosted.commit({"prod/main.tf": CLUSTER.replace("PLAINTEXT", "TLS") + TOPIC})

        resolved = base.without(hosted.merge_request(hosted.base))

        assert "Clients may connect without encryption." in resolved

    def test_merged_result_leaves_out_the_changes_of_the_target(self, hosted: Project) -> None:
        target = hosted.delete_topic_and_edit_readme()
        hosted.git("checkout", "-b", "notes", hosted.base)
        hosted.commit({"notes.txt": "Notes."})
        hosted.git("merge", "--no-edit", "main")

        pipeline = hosted.merge_request(hosted.base, target)

        assert pipeline.status == 0, pipeline.log

    def test_finding_of_a_shared_module_keeps_its_fingerprints(self, hosted: Project) -> None:
        call = 'module "kafka" {\n  source = "../modules/msk"\n}\n'
        before = hosted.commit({"modules/msk/main.tf": CLUSTER, "prod-eu/main.tf": call})
        tip = hosted.commit({"prod-us/main.tf": call})
        base = hosted.push(before)

        hosted.commit({"README.md": "The shop."})

        assert hosted.merge_request(tip).issues.keys() == base.issues.keys()
