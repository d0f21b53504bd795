"""`--since` in the sparse and partial clones of a monorepo, made by real Git."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest
from directories import commit, git, write

from kafkalint.cli import run
from kafkalint.workspace import git as kafkalint_git

TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: orders
  labels: {strimzi.io/cluster: main}
spec: {partitions: 12, replicas: 3}
"""
CLUSTER = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: main}
spec:
  kafka:
    version: 3.9.0
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
  entityOperator: {topicOperator: {}}
"""
OVERLAY = "resources:\n  - kafka.yaml\n  - ../../shared/topics\n"
MONOREPO = {
    "deploy/README.md": "The deployments.\n",
    "deploy/prod/kustomization.yaml": OVERLAY,
    "deploy/prod/kafka.yaml": CLUSTER,
    "shared/topics/kustomization.yaml": "resources:\n  - orders.yaml\n",
    "shared/topics/orders.yaml": TOPIC,
    "analytics/prod/kafka.yaml": CLUSTER.replace("main", "analytics"),
    "services/shop/settings.yaml": "currency: EUR\n",
}
COMMENT = {"deploy/prod/kafka.yaml": f"# Owned by the platform team.\n{CLUSTER}"}
DELETION = {"deploy/prod/kafka.yaml": None, "deploy/prod/kustomization.yaml": None}
BLOBLESS = "--filter=blob:none"
CONE = ("deploy", "shared")

Clone = Callable[..., None]


@dataclass(frozen=True)
class Result:
    status: int
    effects: list[str]
    missing: str
    """The notice about what is missing of the base."""


@pytest.fixture
def clone(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Clone:
    """Commit a change to the monorepo, in which None deletes a file, and enter a clone of that."""

    def make(
        change: Mapping[str, str | None],
        *options: str,
        sparse: tuple[str, ...] = (),
        base: Mapping[str, str] = MONOREPO,
    ) -> None:
        upstream = tmp_path / "upstream"
        write(upstream, base)
        commit(upstream)
        git("config", "uploadpack.allowFilter", "true", directory=upstream)
        for path, text in change.items():
            if text is None:
                (upstream / path).unlink()
            else:
                write(upstream, {path: text})
        commit(upstream)

        options += ("--sparse",) if sparse else ()
        git("clone", *options, upstream.as_uri(), "clone", directory=tmp_path)
        monkeypatch.chdir(tmp_path / "clone")
        if sparse:
            git("sparse-checkout", "set", *sparse)

    return make


@pytest.fixture
def check(capsys: pytest.CaptureFixture[str]) -> Callable[..., Result]:
    def check_change(*arguments: str) -> Result:
        status = run(["check", *arguments, "--since=HEAD~1", "--select=changes", "--format=json"])
        report = json.loads(capsys.readouterr().out)
        notices = [notice["message"] for notice in report["notices"] if notice["kind"] == "base"]
        return Result(status, [change["effect"] for change in report["changes"]], "".join(notices))

    return check_change


def follow_advice(message: str) -> None:
    (command,) = re.findall(r"`(git .*?)`", message)
    subprocess.run(command, shell=True, check=True, stdout=subprocess.DEVNULL)


class TestSparseCheckout:
    @pytest.mark.parametrize("path", ["deploy", "."])
    def test_comment_passes(self, clone: Clone, check: Callable[..., Result], path: str) -> None:
        clone(COMMENT, sparse=CONE)

        assert check(path) == Result(0, [], "")

    def test_deleted_production_cluster_fails(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        clone(DELETION, sparse=CONE)

        result = check("deploy")

        assert (result.status, result.missing) == (1, "")
        assert "deletes-data" in result.effects

    def test_deletion_is_found_in_a_directory_whose_other_files_are_omitted(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        base = {**MONOREPO, "deploy/prod/README.md": "Production.\n"}
        clone(DELETION, sparse=("--no-cone", "/deploy/**/*.yaml", "/shared/"), base=base)

        assert "deletes-data" in check(".").effects

    def test_needed_file_outside_it_is_incomplete_until_it_is_added(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        clone({"shared/topics/orders.yaml": TOPIC.replace("12", "6")}, sparse=("deploy",))

        result = check("deploy")
        assert result.status == 3
        assert "shared/topics/kustomization.yaml is outside the sparse checkout" in result.missing

        follow_advice(result.missing)
        assert check("deploy") == Result(1, ["refused"], "")

    def test_change_that_starts_to_use_a_file_outside_it_is_incomplete(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        module = {"modules/msk/main.tf": 'resource "aws_msk_cluster" "events" {}\n'}
        call = {"deploy/events/main.tf": 'module "events" {\n  source = "../../modules/msk"\n}\n'}
        clone(call, sparse=CONE, base={**MONOREPO, **module})

        assert "modules/msk/main.tf is outside the sparse checkout" in check("deploy").missing

    def test_declared_cluster_outside_it_is_incomplete_if_its_path_is_checked(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        configuration = {".kafkalint.yaml": "clusters:\n  analytics:\n    path: analytics/prod\n"}
        clone(COMMENT, sparse=CONE, base={**MONOREPO, **configuration})

        assert check("deploy").status == 0
        follow_advice(check(".").missing)
        assert check(".").status == 0

    def test_advice_works_in_a_subdirectory(
        self, clone: Clone, check: Callable[..., Result], monkeypatch: pytest.MonkeyPatch
    ) -> None:
        clone(COMMENT, sparse=("deploy",))
        monkeypatch.chdir("deploy")

        follow_advice(check(".").missing)
        assert check(".") == Result(0, [], "")

    @pytest.mark.parametrize("path", ["analytics/prod/kafka.yaml", "billing/prod/kafka.yaml"])
    def test_change_to_kafka_outside_it_is_incomplete_if_its_path_is_checked(
        self, clone: Clone, check: Callable[..., Result], path: str
    ) -> None:
        clone({path: CLUSTER.replace("100Gi", "1Gi")}, sparse=CONE)

        assert check("deploy").status == 0
        assert f"{path} is outside the sparse checkout" in check(".").missing

    def test_other_change_outside_it_passes(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        clone({"services/shop/settings.yaml": "currency: KRW\n"}, sparse=CONE)

        assert check(".") == Result(0, [], "")


class TestPartialClone:
    @pytest.mark.parametrize("sparse", [(), CONE])
    @pytest.mark.parametrize("option", [BLOBLESS, "--filter=tree:0"])
    def test_comment_passes_once_the_changed_files_are_fetched(
        self, clone: Clone, check: Callable[..., Result], option: str, sparse: tuple[str, ...]
    ) -> None:
        clone(COMMENT, option, sparse=sparse)

        result = check(".")
        assert result.status == 3

        follow_advice(result.missing)
        assert check(".") == Result(0, [], "")

    @pytest.mark.parametrize("sparse", [(), CONE])
    def test_deleted_production_cluster_never_passes(
        self, clone: Clone, check: Callable[..., Result], sparse: tuple[str, ...]
    ) -> None:
        clone(DELETION, BLOBLESS, sparse=sparse)
        objects = git("count-objects", "-v")

        result = check("deploy")
        assert result.status == 3
        assert "Git cannot supply deploy/prod/kafka.yaml" in result.missing
        assert git("count-objects", "-v") == objects  # Nothing was fetched.

        follow_advice(result.missing)
        assert "deletes-data" in check("deploy").effects

    def test_missing_blob_that_the_audit_does_not_need_is_no_obstacle(
        self, clone: Clone, check: Callable[..., Result]
    ) -> None:
        moved = {"services/shop/settings.yaml": None, "services/shop/app.yaml": "currency: KRW\n"}
        clone(moved, BLOBLESS)

        assert check("deploy", "--suppressions-from=HEAD~1") == Result(0, [], "")

    def test_unchanged_baseline_outside_the_sparse_checkout_needs_its_directory(
        self, clone: Clone, capsys: pytest.CaptureFixture[str]
    ) -> None:
        baseline = {"lint/baseline.json": '{"version": 1, "findings": []}\n'}
        clone(
            {"deploy/README.md": "Kafka.\n"}, BLOBLESS, sparse=CONE, base={**MONOREPO, **baseline}
        )
        arguments = ["check", "deploy", "--suppressions-from=HEAD~1"]

        assert run([*arguments, "--baseline=lint/baseline.json", "--select=changes"]) == 3
        assert "add lint to `sparse-checkout`" in " ".join(capsys.readouterr().out.split())

    @pytest.mark.parametrize(
        ("path", "arguments"),
        [(".kafkalint.yaml", ()), ("policy/topic-owner.yaml", ("--rules=policy",))],
    )
    def test_policy_without_its_blob_is_not_taken_for_absent(
        self, clone: Clone, capsys: pytest.CaptureFixture[str], path: str, arguments: tuple[str]
    ) -> None:
        clone({path: "# Nothing is required.\n"}, BLOBLESS, base={**MONOREPO, path: "# Strict.\n"})

        assert run(["check", "deploy", "--suppressions-from=HEAD~1", *arguments]) == 3
        assert f"Git cannot supply {path}" in capsys.readouterr().err


@pytest.mark.parametrize("command", ["merge-base", "ls-files", "ls-tree", "cat-file", "diff"])
def test_timeout_is_reported_as_one(
    clone: Clone, check: Callable[..., Result], monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    clone(COMMENT)
    run_process = subprocess.run

    def run_or_time_out(words: list[str], **options: object) -> object:
        if words[0] == shutil.which("git") and command in words:
            raise subprocess.TimeoutExpired(words, 30)
        return run_process(words, **options)

    monkeypatch.setattr(subprocess, "run", run_or_time_out)
    kafkalint_git.tree.cache_clear()

    result = check("deploy")

    assert result.status == 3
    assert f"`git {command}` timed out" in result.missing
