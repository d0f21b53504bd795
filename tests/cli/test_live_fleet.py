"""`kafkalint live` with --all, --since and --format prometheus."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from threading import Barrier
from typing import Any

import pytest
import yaml
from directories import Tree
from fake_cluster import FakeCluster, cluster_factory
from invocation import Cli, CommandResult, run_cli
from jsonschema import validate
from prometheus_alerts import metric_problems

from kafkalint import reporters
from kafkalint.cli import live

SCHEMA = Path(__file__).parents[2] / "schemas" / "report.schema.json"
QUICK = ("--no-probe", "--fail-on", "never")


@pytest.fixture(autouse=True)
def orders(tree: Tree) -> Iterator[FakeCluster]:
    """Declare two reachable clusters and two unreadable ones, and yield the cluster "orders"."""
    with cluster_factory() as make:
        first, second = make(size=2), make()
        clusters = {
            "orders": {
                "live": {"bootstrap": ", ".join(first.bootstrap)},
                "environment": "production",
            },
            "staging": {"live": {"bootstrap": second.bootstrap[0]}, "environment": "test"},
            "billing": {"live": {"bootstrap": "127.0.0.1:1"}},
            "search": {
                "live": {"bootstrap": second.bootstrap[0], "command-config": "missing.properties"}
            },
        }
        Path(".kafkalint.yaml").write_text(json.dumps({"clusters": clusters}))
        yield first


def audit_live(*arguments: str) -> tuple[CommandResult, Any]:
    """Run `kafkalint live`, and return its result and its schema-validated JSON report."""
    result = run_cli("live", *QUICK, *arguments, "--format", "json=report.json")
    report = json.loads(Path("report.json").read_text())
    validate(report, json.loads(SCHEMA.read_text()))
    return result, report


@pytest.mark.slow
def test_every_cluster_is_reported_in_every_format() -> None:
    result, report = audit_live("--all", *(f"--format={x}={x}" for x in reporters.FORMATS))
    assert result.status == 3
    assert {x["id"]: x["environment"] for x in report["clusters"]} == {
        "orders": "production",
        "staging": "test",
    }
    states = {"billing": "unreachable", "search": "misconfigured"}
    assert {x["name"]: x["state"] for x in report["unread_clusters"]} == states
    for name, state in states.items():
        assert f"incomplete: {name}: " in result.stderr
        for form in ("text", "markdown", "html"):
            assert any(name in x and state in x for x in Path(form).read_text().splitlines())
        for form in ("sarif", "junit", "github"):
            assert f"{name}: " in Path(form).read_text()
    assert re.search(r"\ntest\n. staging ", Path("text").read_text())
    assert Path("concise").read_text().startswith("orders · ")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("--fail-on low", 1),
        ("--allow-incomplete --full --lang ko", 0),
        ("orders", 2),
        ("--canary probe", 2),
        ("-X client.id=a", 2),
        ("--no-config", 2),
        ("--since missing", 2),
    ],
)
def test_exit_status(cli: Cli, options: str, status: int) -> None:
    assert cli("live", "--all", *QUICK, *options.split()).status == status


def test_clusters_are_read_concurrently_and_crashes_are_contained(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    barrier, read = Barrier(4, timeout=30), live._read

    def read_together(args: Any, chosen: Any) -> Any:
        barrier.wait()
        if args.cluster == "orders":
            raise KeyError
        return read(args, chosen)

    monkeypatch.setattr(live, "_read", read_together)
    result, report = audit_live("--all", "--env", "development")
    assert result.status == 70
    assert [(x["name"], x["environment"]) for x in report["clusters"]] == [
        ("staging", "development")
    ]


@pytest.mark.slow
def test_deselected_violations_still_explain_their_requirement() -> None:
    result, merged = audit_live("--all", "--select", "health")
    _, single = audit_live("orders", "--select", "health")
    assert result.status == 3
    assert merged["clusters"][0]["requirements"] == single["clusters"][0]["requirements"]


@pytest.mark.slow
def test_baseline_of_one_cluster_applies_only_to_it() -> None:
    audit_live("orders", "--write-baseline", "baseline.json")
    _, report = audit_live("--all", "--env", "production", "--baseline", "baseline.json")
    assert {x["cluster"] for x in report["findings"] if x["new"]} == {"staging"}


@pytest.mark.slow
def test_snapshots_are_compared_before_they_are_replaced() -> None:
    rolling = ("--all", "--since", ".", "--snapshot", ".")
    assert "since" not in audit_live(*rolling)[1]["clusters"][0]
    saved = json.loads(Path("orders.json").read_text())
    saved["topics"].append({"name": "legacy\u202e"})
    Path("orders.json").write_text(json.dumps(saved))
    _, report = audit_live(*rolling, "--format=text=text", "--format=markdown=markdown")
    assert [len(x["since"]["differences"]) for x in report["clusters"]] == [1, 0]
    for file in ("text", "markdown", "report.json"):
        assert "topic legacy" in Path(file).read_text()
        assert "\u202e" not in Path(file).read_text()
    assert "legacy" not in Path("orders.json").read_text()


@pytest.mark.parametrize("was_complete", [True, False])
def test_partial_snapshot_replaces_only_a_partial_one(was_complete: bool) -> None:
    base = {"version": 1, "cluster_id": "shop", "complete": was_complete}
    denied = {"call": "DescribeAcls", "scope": "cluster", "kind": "permission", "error": ""}
    Path("base.json").write_text(json.dumps(base))
    Path("head.json").write_text(json.dumps(base | {"complete": True, "refusals": [denied]}))
    _, report = audit_live("--from-snapshot=head.json", "--since=base.json", "--snapshot=base.json")
    assert (json.loads(Path("base.json").read_text()) == base) is was_complete
    assert ("not replaced" in str(report["notices"])) is was_complete


def test_snapshot_of_another_cluster_is_rejected_and_kept(cli: Cli) -> None:
    Path("other.json").write_text(text := '{"version": 1, "cluster_id": "other"}')
    assert cli("live", "orders", *QUICK, "--since=other.json", "--snapshot=other.json").status == 2
    assert Path("other.json").read_text() == text


def test_metrics_are_replaced_atomically_and_keep_their_label(
    cli: Cli, orders: FakeCluster
) -> None:
    address, file = orders.bootstrap[0], Path("kafka.prom")
    command = [
        "live",
        *QUICK,
        "--timeout=10",
        "--bootstrap",
        address,
        f"--format=prometheus={file}",
    ]
    cli(*command)
    orders.close()
    with file.open() as collector:
        assert cli(*command).status == 3
        assert f'kafkalint_up{{cluster="{address}"}} 1.0' in collector.read()
    assert f'kafkalint_up{{cluster="{address}"}} 0.0' in file.read_text()
    assert "kafkalint_findings{" not in file.read_text()


def test_metrics_count_findings_like_the_other_formats() -> None:
    formats = ("--format=prometheus=metrics", "--format=text=text", "--format=markdown=markdown")
    _, report = audit_live("orders", *formats)
    series = re.findall(r'severity="(\w+)"} ([1-9]\d*)', Path("metrics").read_text())
    assert 0 < sum(int(count) for _, count in series) == len(report["findings"])
    assert f"all {len(report['findings'])} findings: --full" in Path("text").read_text()
    for severity, count in series:
        assert f"{count} {severity}" in Path("markdown").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("timeouts", "expected"), [(0, "1021"), (1, "1-2-"), (2, "1-2-")])
def test_health_gauges_omit_unknown_values(timeouts: int, expected: str) -> None:
    partitions = [{"id": n, "leader": 1, "replicas": [1, 2], "isr": [1]} for n in (0, 1)]
    calls = ("DescribeQuorum", "ListPartitionReassignments")[:timeouts]
    snapshot = {
        "version": 1,
        "complete": True,
        "controller_id": 1,
        "brokers": [{"id": 1}],
        "topics": [{"name": "orders", "partitions": partitions}],
        "reassignments": None if timeouts == 2 else [],
        "refusals": [
            {"call": call, "scope": "cluster", "kind": "timeout", "error": ""} for call in calls
        ],
    }
    Path("snapshot.json").write_text(json.dumps(snapshot))
    audit_live("--from-snapshot=snapshot.json", "--format=prometheus=metrics")
    values = dict(re.findall(r"kafkalint_(\w+){.*} (\d)", Path("metrics").read_text()))
    names = "brokers_down offline_partitions under_replicated_partitions active_controller"
    assert "".join(values.get(name, "-") for name in names.split()) == expected


@pytest.mark.conformance
def test_metrics_are_valid_and_agree_with_json() -> None:
    _, report = audit_live("--all", "--format=prometheus=kafka.prom")
    text = Path("kafka.prom").read_text()
    assert not metric_problems(text)
    assert metric_problems(text.replace("kafkalint_up", "kafkalint_up_total"))
    for row in report["clusters"][0]["requirements"]:
        assert f'"production",requirement="{row["id"]}",status="{row["status"]}"}} 1.0' in text


def test_documented_cron_job_runs_from_a_mounted_secret(cli: Cli, checkout: Path) -> None:
    job = yaml.safe_load(
        (checkout / "docs/guides/nightly.md").read_text().split("```yaml")[-1][:-4]
    )
    (container,) = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
    for name in ("snapshots", "metrics", "..2026"):
        Path(name).mkdir()
    Path(".kafkalint.yaml").rename("..2026/.kafkalint.yaml")
    Path("..data").symlink_to("..2026")
    Path(".kafkalint.yaml").symlink_to("..data/.kafkalint.yaml")
    assert cli(*[word.replace("=/", "=") for word in container["args"]]).status == 0
    assert [file.name for file in Path("metrics").iterdir()] == ["kafkalint.prom"]


def test_cluster_without_a_base_snapshot_is_audited() -> None:
    _, report = audit_live("--all", "--since", ".")
    assert len(report["clusters"]) == 2
    assert ("unreadable", "orders.json") in [(x["kind"], x["path"]) for x in report["notices"]]


@pytest.mark.slow
@pytest.mark.parametrize("selection", ["orders", "--all"])
def test_cluster_is_compared_with_its_declared_path(orders: FakeCluster, selection: str) -> None:
    entry = {"path": "server.properties", "live": {"bootstrap": orders.bootstrap[0]}}
    Path(".kafkalint.yaml").write_text(json.dumps({"clusters": {"orders": entry}}))
    result, report = audit_live(selection)
    assert (result.status, len(report["clusters"])) == (3, 1)
    assert "not compared with its declared path" in str(report)

    Path("server.properties").write_text("broker.id=1\nlog.dirs=/data\nlog.retention.ms=5000\n")
    assert "with server.properties: 2 differences" in str(audit_live(selection)[1])


@pytest.mark.parametrize("entry", ["{}", "{msk: a, bootstrap: b}", "{bootstrap: b, role: c}"])
def test_invalid_live_entry(cli: Cli, entry: str) -> None:
    Path(".kafkalint.yaml").write_text(f"clusters: {{orders: {{live: {entry}}}}}")
    assert cli("live", "--all").status == 2
