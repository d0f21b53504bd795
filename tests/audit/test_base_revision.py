"""`check --since` works in sparse checkouts and partial clones, or reports the missing files."""

import re
import shutil
import subprocess
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest
from directories import Tree, commit, git, write
from invocation import Cli, run_cli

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

type Clone = Callable[..., None]


@dataclass(frozen=True)
class ChangeSummary:
    status: int
    effects: list[str]
    missing: str
    """The text of the notices about files that the sparse checkout or partial clone lacks."""


@pytest.fixture
def clone(tmp_path: Path, tree: Tree) -> Clone:
    """Return a function that commits a change upstream and clones it into the working directory.

    In the change, None instead of a file's content deletes the file.
    """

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
        git("clone", *options, upstream.as_uri(), ".")
        if sparse:
            git("sparse-checkout", "set", *sparse)

    return make


def check_change(*arguments: str) -> ChangeSummary:
    result = run_cli("check", *arguments, "--since=HEAD~1", "--select=changes", "--format=json")
    report = result.json
    notices = [notice["message"] for notice in report["notices"] if notice["kind"] == "base"]
    effects = [change["effect"] for change in report["changes"]]
    return ChangeSummary(result.status, effects, "".join(notices))


def follow_advice(message: str) -> None:
    (command,) = re.findall(r"`(git .*?)`", message)
    subprocess.run(command, shell=True, check=True, stdout=subprocess.DEVNULL)


class TestSparseCheckout:
    @pytest.mark.slow
    @pytest.mark.parametrize("path", ["deploy", "."])
    def test_comment_passes(self, clone: Clone, path: str) -> None:
        clone(COMMENT, sparse=CONE)

        assert check_change(path) == ChangeSummary(0, [], "")

    def test_deleted_production_cluster_fails(self, clone: Clone) -> None:
        clone(DELETION, sparse=CONE)

        result = check_change("deploy")

        assert (result.status, result.missing) == (1, "")
        assert "deletes-data" in result.effects

    def test_deletion_is_found_in_a_directory_whose_other_files_are_omitted(
        self, clone: Clone
    ) -> None:
        base = {**MONOREPO, "deploy/prod/README.md": "Production.\n"}
        clone(DELETION, sparse=("--no-cone", "/deploy/**/*.yaml", "/shared/"), base=base)

        assert "deletes-data" in check_change(".").effects

    def test_needed_file_outside_it_is_incomplete_until_it_is_added(self, clone: Clone) -> None:
        clone({"shared/topics/orders.yaml": TOPIC.replace("12", "6")}, sparse=("deploy",))

        result = check_change("deploy")
        assert result.status == 3
        assert "shared/topics/kustomization.yaml is outside the sparse checkout" in result.missing

        follow_advice(result.missing)
        assert check_change("deploy") == ChangeSummary(1, ["refused"], "")

    def test_change_that_starts_to_use_a_file_outside_it_is_incomplete(self, clone: Clone) -> None:
        module = {"modules/msk/main.tf": 'resource "aws_msk_cluster" "events" {}\n'}
        call = {"deploy/events/main.tf": 'module "events" {\n  source = "../../modules/msk"\n}\n'}
        clone(call, sparse=CONE, base={**MONOREPO, **module})

        assert (
            "modules/msk/main.tf is outside the sparse checkout" in check_change("deploy").missing
        )

    @pytest.mark.slow
    def test_declared_cluster_outside_it_is_incomplete_if_its_path_is_checked(
        self, clone: Clone
    ) -> None:
        configuration = {".kafkalint.yaml": "clusters:\n  analytics:\n    path: analytics/prod\n"}
        clone(COMMENT, sparse=CONE, base={**MONOREPO, **configuration})

        assert check_change("deploy").status == 0
        follow_advice(check_change(".").missing)
        assert check_change(".").status == 0

    @pytest.mark.slow
    def test_advice_works_in_a_subdirectory(
        self, clone: Clone, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        clone(COMMENT, sparse=("deploy",))
        monkeypatch.chdir("deploy")

        follow_advice(check_change(".").missing)
        assert check_change(".") == ChangeSummary(0, [], "")

    @pytest.mark.slow
    @pytest.mark.parametrize("path", ["analytics/prod/kafka.yaml", "billing/prod/kafka.yaml"])
    def test_change_to_kafka_outside_it_is_incomplete_if_its_path_is_checked(
        self, clone: Clone, path: str
    ) -> None:
        clone({path: CLUSTER.replace("100Gi", "1Gi")}, sparse=CONE)

        assert check_change("deploy").status == 0
        assert f"{path} is outside the sparse checkout" in check_change(".").missing

    def test_other_change_outside_it_passes(self, clone: Clone) -> None:
        clone({"services/shop/settings.yaml": "currency: KRW\n"}, sparse=CONE)

        assert check_change(".") == ChangeSummary(0, [], "")


class TestPartialClone:
    @pytest.mark.slow
    @pytest.mark.parametrize("sparse", [(), CONE])
    @pytest.mark.parametrize("option", [BLOBLESS, "--filter=tree:0"])
    def test_comment_passes_once_the_changed_files_are_fetched(
        self, clone: Clone, option: str, sparse: tuple[str, ...]
    ) -> None:
        clone(COMMENT, option, sparse=sparse)

        result = check_change(".")
        assert result.status == 3

        follow_advice(result.missing)
        assert check_change(".") == ChangeSummary(0, [], "")

    @pytest.mark.slow
    @pytest.mark.parametrize("sparse", [(), CONE])
    def test_deleted_production_cluster_never_passes(
        self, clone: Clone, sparse: tuple[str, ...]
    ) -> None:
        clone(DELETION, BLOBLESS, sparse=sparse)
        objects = git("count-objects", "-v")

        result = check_change("deploy")
        assert result.status == 3
        assert "Git cannot supply deploy/prod/kafka.yaml" in result.missing
        assert git("count-objects", "-v") == objects  # Nothing was fetched.

        follow_advice(result.missing)
        assert "deletes-data" in check_change("deploy").effects

    def test_missing_blob_that_the_audit_does_not_need_is_no_obstacle(self, clone: Clone) -> None:
        moved = {"services/shop/settings.yaml": None, "services/shop/app.yaml": "currency: KRW\n"}
        clone(moved, BLOBLESS)

        assert check_change("deploy", "--suppressions-from=HEAD~1") == ChangeSummary(0, [], "")

    def test_unchanged_baseline_outside_the_sparse_checkout_needs_its_directory(
        self, cli: Cli, clone: Clone
    ) -> None:
        baseline = {"lint/baseline.json": '{"version": 1, "findings": []}\n'}
        clone(
            {"deploy/README.md": "Kafka.\n"}, BLOBLESS, sparse=CONE, base={**MONOREPO, **baseline}
        )
        arguments = ["check", "deploy", "--suppressions-from=HEAD~1"]

        result = cli(*arguments, "--baseline=lint/baseline.json", "--select=changes")
        assert result.status == 3
        assert "add lint to `sparse-checkout`" in " ".join(result.stdout.split())

    @pytest.mark.parametrize(
        ("path", "arguments"),
        [(".kafkalint.yaml", ()), ("policy/topic-owner.yaml", ("--rules=policy",))],
    )
    def test_policy_without_its_blob_is_not_taken_for_absent(
        self, cli: Cli, clone: Clone, path: str, arguments: tuple[str]
    ) -> None:
        clone({path: "# Nothing is required.\n"}, BLOBLESS, base={**MONOREPO, path: "# Strict.\n"})

        result = cli("check", "deploy", "--suppressions-from=HEAD~1", *arguments)
        assert result.status == 3
        assert f"Git cannot supply {path}" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("command", ["merge-base", "ls-files", "ls-tree", "cat-file", "diff"])
def test_timeout_is_reported_as_one(
    clone: Clone, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    clone(COMMENT)
    run_process = subprocess.run

    def run_or_time_out(words: list[str], **options: object) -> object:
        if words[0] == shutil.which("git") and command in words:
            raise subprocess.TimeoutExpired(words, 30)
        return run_process(words, **options)

    monkeypatch.setattr(subprocess, "run", run_or_time_out)
    kafkalint_git.tree.cache_clear()

    result = check_change("deploy")

    assert result.status == 3
    assert f"`git {command}` timed out" in result.missing
