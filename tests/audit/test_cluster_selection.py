"""`--cluster` selects several declared clusters, and the clusters of an environment."""

import json
import re
import shlex
from pathlib import Path

import pytest
from directories import Tree, commit, git
from invocation import Audit, Cli, CommandResult

from kafkalint.audit import Options, audit_with_sources
from kafkalint.audit.unselected import Unselected
from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")

RULE = "log-dirs-in-tmp"
PRODUCTION = ("--cluster", "env:production")
DECLARED = """\
clusters:
  a: {path: a}
  "b, the second": {path: b, environment: large-scale}
  c: {path: c, environment: test}
"""
COMPOSE = "services: {kafka: {image: 'apache/kafka:4.1.0'}}\n"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config:
      unclean.leader.election.enable: true
"""
MSK = """\
resource "aws_msk_cluster" "bus" {
  cluster_name           = "bus"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
}
"""
BROKEN = 'resource "aws_msk_cluster" "bus" {\n'


def brokers(*directories: str, data: str = "/tmp/kafka") -> dict[str, str]:
    return {
        f"{name}/server.properties": f"broker.id=1\nzookeeper.connect=zk{n}:2181\nlog.dirs={data}\n"
        for n, name in enumerate(directories)
    }


def overlays(**namespaces: str) -> dict[str, str]:
    files = {"base/kafka.yaml": KAFKA, "base/kustomization.yaml": "resources: [kafka.yaml]\n"}
    for name, namespace in namespaces.items():
        files[f"{name}/kustomization.yaml"] = f"resources: [../base]\nnamespace: {namespace}\n"
    return files


def directories(report: Report) -> str:
    return " ".join(sorted(cluster.anchor.path.partition("/")[0] for cluster in report.clusters))


def check_change(cli: Cli, *options: str) -> CommandResult:
    return cli("check", "--since", "HEAD", *options)


def unwrapped(result: CommandResult) -> str:
    return " ".join(result.stdout.split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ("a", "a"),
        (["a", "c"], "a c"),
        ("env:production", "a b prod"),
        ("env:large-scale", "b"),
        ("env:staging", "c staging"),
        (["env:dev", "c"], "c compose.yml"),
    ],
)
def test_values_add_their_clusters(audit: Audit, values: str | list[str], expected: str) -> None:
    files = brokers("a", "b", "c", "staging") | {"prod/main.tf": MSK}
    files |= {".kafkalint.yaml": DECLARED, "compose.yml": COMPOSE}

    assert directories(audit(files, environment="auto", cluster=values)) == expected


def test_variable_has_a_name_on_each_line(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KAFKALINT_CLUSTER", "b, the second\r\n\n c\n")

    files = brokers("a", "b", "c") | {".kafkalint.yaml": DECLARED}
    clusters = cli("check", "--format", "json", files=files).json["clusters"]

    assert [cluster["id"] for cluster in clusters] == ["b, the second", "c"]


@pytest.mark.parametrize("value", ["env:", "env:auto", "env:prd"])
def test_unknown_environment_is_a_usage_error(cli: Cli, value: str) -> None:
    result = cli("check", "--cluster", value, files=brokers("prod"))

    assert result.status == 2
    assert "choose from production" in result.stderr


@pytest.mark.parametrize("command", [["plan"], ["can-stop", "1"], ["access"]])
def test_command_for_one_cluster_rejects_several(cli: Cli, command: list[str]) -> None:
    result = cli(*command, "--cluster", "a", "--cluster", "b")

    assert result.status == 2
    assert "takes one cluster" in result.stderr


@pytest.mark.parametrize(
    ("options", "reason"),
    [((), "these paths are for test"), (("--env", "dev"), "checked for development (--env)")],
)
def test_selection_without_a_match_is_incomplete(
    cli: Cli, options: tuple[str, ...], reason: str
) -> None:
    result = cli("check", *PRODUCTION, *options, files=brokers("staging"))

    assert result.status == 3
    assert reason in unwrapped(result)
    assert "looks for Kafka" not in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "configuration", "environment", "is_incomplete"),
    [
        ("orders", "{}", "production", True),
        ("examples/prod", "{}", "production", True),
        ("staging", "{}", "production", False),
        ("staging", "{}", "test", True),
        ("staging", "environments: {production: [staging/]}", "production", True),
        ("staging", "clusters: {x: {path: staging, environment: production}}", "production", True),
        ("orders", "environments: {test: [orders/]}", "production", False),
        ("staging", "clusters: {x: {path: gone, environment: test}}", "production", False),
        ("staging", "clusters: {x: {path: gone}}", "production", True),
    ],
)
def test_unreadable_file_counts_unless_it_is_of_another_environment(
    audit: Audit, path: str, configuration: str, environment: str, is_incomplete: bool
) -> None:
    files = brokers("prod", "qa") | {f"{path}/main.tf": BROKEN, ".kafkalint.yaml": configuration}

    report = audit(files, environment="auto", cluster=f"env:{environment}")

    assert report.clusters
    assert report.incomplete is is_incomplete


@pytest.mark.parametrize(("actions", "is_removed"), [(["no-op"], False), (["delete"], True)])
def test_plan_keeps_its_effects_and_removes_no_unselected_cluster(
    audit: Audit, actions: list[str], is_removed: bool
) -> None:
    planned = []
    changes = []
    for name, action in {"prod": ["no-op"], "staging": ["no-op"], "orders": actions}.items():
        resource = {"address": f"aws_msk_cluster.{name}", "type": "aws_msk_cluster", "name": name}
        values = {"cluster_name": f"kafka-{name}", "number_of_broker_nodes": 3}
        if action != ["delete"]:
            planned.append({**resource, "mode": "managed", "values": values})
        change = {"actions": action, "before": values}
        changes.append({**resource, "mode": "managed", "change": change})
    plan = {"format_version": "1.2", "resource_changes": changes}
    plan["planned_values"] = {"root_module": {"resources": planned}}  # type: ignore[assignment]

    report = audit({"plan.json": json.dumps(plan)}, environment="auto", cluster="env:production")

    assert not any("staging" in cluster.name for cluster in report.all_clusters)
    assert bool(report.changes) is is_removed


def test_no_suppression_is_reported_as_unused(audit: Audit) -> None:
    files = brokers("prod", data="/srv/kafka")
    files["prod/server.properties"] += f"# kafkalint: ignore[{RULE}] scratch\nnum.io.threads=8\n"

    def count(**options: str) -> int:
        return sum(notice.kind == "suppression" for notice in audit(files, **options).notices)

    assert count() == 1
    assert count(cluster="env:production") == 0


def test_fix_edits_only_the_selected_environment(cli: Cli) -> None:
    files = {f"{name}/kafka.yaml": KAFKA for name in ("prod", "staging")}

    cli("fix", "--write", "--select", "unclean-leader-election-enabled", *PRODUCTION, files=files)

    assert [Path(path).read_text() == KAFKA for path in files] == [False, True]


def test_fix_sees_the_unselected_clusters_that_share_a_file(tree: Tree) -> None:
    tree(overlays(prod="orders", staging="trial"))

    options = Options(environment="auto", cluster="env:production")
    report, _ = audit_with_sources(["."], options)

    others = Unselected(["."], options, report.clusters, protects=False)

    assert [cluster.path for cluster in others.clusters] == ["staging"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "values",
    [("env:staging",), ("env:production",), ("a", "b, the second"), ("env:dev",), ("c", "env:dev")],
)
@pytest.mark.parametrize("command", [("check",), ("fix", "--new")])
def test_next_commands_select_a_cluster(
    cli: Cli, tree: Tree, command: tuple[str, ...], values: tuple[str, ...]
) -> None:
    tree({f"{name}/main.tf": MSK for name in ("a", "b", "c", "staging")})
    tree({".kafkalint.yaml": DECLARED, "compose.yml": COMPOSE})

    result = cli(*command, *(f"--cluster={value}" for value in values))

    offered = re.findall(r"  kafkalint (.*)$", result.stdout + result.stderr, re.M)
    assert offered or command == ("check",)
    for line in offered:
        assert "--cluster" in line
        following = cli(*shlex.split(line))
        assert following.status in (0, 1), line


class TestPullRequest:
    @pytest.mark.slow
    @pytest.mark.parametrize("is_moved", [False, True])
    def test_demotion_is_unchecked_and_no_removal(
        self, cli: Cli, tree: Tree, is_moved: bool
    ) -> None:
        tree({"kafka/main.tf": MSK} | brokers("prod"))
        commit()
        if is_moved:
            git("mv", "kafka", "staging")
        else:
            tree({"kafka/main.tf": MSK.replace('= "bus"', '= "kafka-staging"')})

        result = check_change(cli, *PRODUCTION)

        assert result.status == check_change(cli).status != 0
        assert "is now checked for test" in unwrapped(result)

    @pytest.mark.slow
    def test_promotion_keeps_the_effects_of_the_change(self, cli: Cli, tree: Tree) -> None:
        tree({"kafka/main.tf": MSK.replace('= "bus"', '= "kafka-staging"')})
        commit()
        tree({"kafka/main.tf": MSK})

        selected = check_change(cli, "--format=json", *PRODUCTION).json

        assert selected["changes"]
        assert selected["changes"] == check_change(cli, "--format=json").json["changes"]

    @pytest.mark.slow
    @pytest.mark.parametrize("content", ["", BROKEN])
    @pytest.mark.parametrize(("name", "is_passed"), [("prod", False), ("staging", True)])
    def test_lost_cluster_counts_only_if_selected(
        self, cli: Cli, tree: Tree, name: str, is_passed: bool, content: str
    ) -> None:
        tree({"prod/main.tf": MSK, "staging/main.tf": MSK})
        commit()
        tree({f"{name}/main.tf": content})

        result = check_change(cli, "--suppressions-from", "HEAD", *PRODUCTION)

        assert (result.status == 0) is is_passed
        assert "No cluster matches" not in result.stdout

    @pytest.mark.slow
    def test_unselected_cluster_cannot_overwrite_production(self, cli: Cli, tree: Tree) -> None:
        tree(overlays(prod="orders", staging="trial"))
        commit()
        tree(overlays(staging="orders"))

        assert "gives staging the namespace" in check_change(cli, *PRODUCTION).stdout

    @pytest.mark.slow
    def test_name_that_the_base_lacks_makes_no_old_finding_new(self, cli: Cli, tree: Tree) -> None:
        tree(brokers("a") | {".kafkalint.yaml": "clusters: {a: {path: a}}"})
        commit()
        tree(brokers("a", "b") | {".kafkalint.yaml": "clusters: {a: {path: a}, b: {path: b}}"})

        result = check_change(cli, "--select", RULE, "--cluster=a", "--cluster=b")

        assert "b/server.properties:3" in result.stdout
        assert "a/server.properties:3" not in result.stdout

    def test_broken_module_of_production_counts_in_any_directory(
        self, cli: Cli, tree: Tree
    ) -> None:
        tree({"prod/main.tf": 'module "kafka" { source = "../staging/msk" }\n'})
        tree({"staging/msk/main.tf": MSK} | brokers("live"))
        commit()
        tree({"staging/msk/main.tf": BROKEN})

        result = check_change(cli, *PRODUCTION)

        assert result.status == 3
        assert "staging/msk/main.tf" in result.stdout
