"""The verdicts, the exit status and the heading of a run, for each kind of situation."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from directories import Tree, commit, git
from invocation import run_cli
from ready_clusters import example

from kafkalint import __version__
from kafkalint.reporters import junit

type Files = Mapping[str, str]

READY = example("msk")
SOURCE = READY["main.tf"].replace("prevent_destroy = true", "")


def edited(old: str, new: str) -> Files:
    assert old in SOURCE
    return {"main.tf": SOURCE.replace(old, new)}


def custom_rule(severity: str, *, is_preview: bool = False) -> Files:
    """Return a rule that `FEW_PARTITIONS` violates, with one severity in all environments."""
    since = f'since: "{__version__.rpartition(".")[0]}"\n' if is_preview else ""
    text = (
        f"id: too-few-partitions\n{since}for: cluster\n"
        f"severity: {{production: {severity}, test: {severity}, development: {severity}}}\n"
        'require: cluster.brokers.all(broker, broker["num.partitions"] >= 3)\n'
        "message: New topics get too few partitions.\n"
    )
    return {"my-rules/too-few-partitions.yaml": text, ".kafkalint.yaml": "rules: [my-rules]\n"}


def two_clusters(first: str, second: str) -> Files:
    entries = f"a: {{path: ., environment: {first}}}, b: {{path: ., environment: {second}}}"
    return {".kafkalint.yaml": f"rules: [my-rules]\nclusters: {{{entries}}}\n"}


LOW_MIN_ISR = edited("insync.replicas=2", "insync.replicas=1")
FEW_PARTITIONS = edited("num.partitions=6", "num.partitions=1")
NO_ALERTS = dict.fromkeys(READY.keys() - {"main.tf"}, "")
UNREADABLE = {"kafka/compose.yml": "services:\n  kafka: {image: apache/kafka\n"}
UNREAD_EXAMPLE = {"dev/compose.yml": UNREADABLE["kafka/compose.yml"]}
RENAMED = edited('cluster_name           = "orders"', 'cluster_name = "shop"')
OTHER_SUBNET = edited("var.subnet_c]", "var.subnet_a2]")
NEW_TAG = edited("number_of_broker_nodes = 3", 'number_of_broker_nodes = 3\ntags = { team = "a" }')
SUPPRESSED = edited(
    "min.insync.replicas=2",
    "# kafkalint: ignore[min-isr-too-low] producers retry\n    min.insync.replicas=1",
)
BROKEN_IN_DEVELOPMENT = {
    **FEW_PARTITIONS,
    **{
        path: text.replace("production: high", "production: off")
        for path, text in custom_rule("high").items()
    },
    **two_clusters("development", "production"),
}
TOPIC = """\
resource "kafka_topic" "carts" {
  name               = "carts"
  partitions         = 6
  replication_factor = 3
}
"""
ACL = """\
resource "kafka_acl" "reader" {
  resource_name       = "carts"
  resource_type       = "Topic"
  acl_principal       = "User:shop"
  acl_host            = "*"
  acl_operation       = "Read"
  acl_permission_type = "Allow"
}
"""
SUPPRESSION = {
    ".kafkalint.yaml": "rules: [my-rules]\nsuppress: [{rule: too-few-partitions, reason: small}]\n"
}
IGNORED_TYPE = SOURCE.replace("lifecycle {", "lifecycle {\nignore_changes = all")
BASELINE = "--write-baseline=baseline.json"


@dataclass(frozen=True)
class Situation:
    """A run on the ready example, and its outcome.

    Attributes:
        files: The files that differ from the example. An empty text deletes one.
        options: The options of `kafkalint check`.
        verdicts: The verdicts of the clusters, separated by spaces.
        status: The exit status.
        last_line: The start of the text report's conclusion.
        heading: The start of the comment's heading. If it is set, `files` are a pull request.
        base: The files that both revisions of a pull request have.
        trailer: The commit trailer of a pull request.
    """

    files: Files
    options: str
    verdicts: str
    status: int
    last_line: str
    heading: str = ""
    base: Files = field(default_factory=dict)
    trailer: str = ""


AUDITS = {
    "ready": Situation({}, "--require-ready", "ready", 0, "READY: 9 of 9"),
    "requirement not met": Situation(LOW_MIN_ISR, "", "not-ready", 1, "NOT READY: 1 of 9"),
    "high finding below --fail-on": Situation(
        LOW_MIN_ISR,
        "--fail-on=critical",
        "not-ready",
        0,
        "NOT READY: 1 of 9 requirements not met; passes",
    ),
    "not ready, and readiness required": Situation(
        LOW_MIN_ISR, "--fail-on=never --require-ready", "not-ready", 1, "NOT READY"
    ),
    "suppressed violation": Situation(SUPPRESSED, "", "not-ready", 0, "NOT READY"),
    "high finding beside the requirements": Situation(
        FEW_PARTITIONS | custom_rule("high"), "", "not-ready", 1, "NOT READY: 1 high finding"
    ),
    "high finding in a baseline": Situation(
        FEW_PARTITIONS | custom_rule("high"), BASELINE, "not-ready", 0, "NOT READY"
    ),
    "preview rule": Situation(
        FEW_PARTITIONS | custom_rule("high", is_preview=True), "--fail-on=low", "ready", 0, "READY"
    ),
    "medium finding": Situation(FEW_PARTITIONS | custom_rule("medium"), "", "ready", 0, "READY"),
    "medium finding at --fail-on": Situation(
        FEW_PARTITIONS | custom_rule("medium"), "--fail-on=medium", "ready", 1, "FAILED"
    ),
    "large-scale is production": Situation(
        NO_ALERTS, "--env=large-scale", "unconfirmed", 0, "UNCONFIRMED: 8 of 9"
    ),
    "development needs no requirement": Situation(
        NO_ALERTS, "--env=development", "ready", 0, "CHECKED ONLY FOR"
    ),
    "readiness required without production": Situation(
        {}, "--require-ready --env=development", "ready", 3, "INCOMPLETE: checked only for"
    ),
    "unknown requirement": Situation(NO_ALERTS, "", "unconfirmed", 0, "UNCONFIRMED: 8 of 9"),
    "unknown requirement, and readiness required": Situation(
        NO_ALERTS, "--require-ready", "unconfirmed", 3, "INCOMPLETE"
    ),
    "unknown requirement, allowed": Situation(
        NO_ALERTS, "--require-ready --allow-incomplete", "unconfirmed", 0, "UNCONFIRMED: 8 of 9"
    ),
    "unreadable deployment": Situation(
        UNREADABLE, "", "ready", 3, "INCOMPLETE: 1 deployment not checked"
    ),
    "unreadable deployment, allowed": Situation(
        UNREADABLE, "--allow-incomplete", "ready", 0, "INCOMPLETE: 1 deployment not checked"
    ),
    "unreadable deployment for development": Situation(
        UNREAD_EXAMPLE, "", "ready", 0, "PASSED: 1 deployment not checked"
    ),
    "unreadable deployment for development, and readiness required": Situation(
        UNREAD_EXAMPLE | NO_ALERTS, "--require-ready", "unconfirmed", 3, "INCOMPLETE"
    ),
    "each cluster has its own environment": Situation(
        NO_ALERTS | custom_rule("low") | two_clusters("development", "production"),
        "",
        "ready unconfirmed",
        0,
        "UNCONFIRMED",
    ),
    "findings outrank an unreadable deployment": Situation(
        LOW_MIN_ISR | UNREADABLE, "", "not-ready", 1, "NOT READY"
    ),
    "development cluster that fails the check": Situation(
        BROKEN_IN_DEVELOPMENT, "", "not-ready ready", 1, "FAILED: 1 finding"
    ),
    "development cluster below --fail-on": Situation(
        BROKEN_IN_DEVELOPMENT, "--fail-on=never", "not-ready ready", 0, "READY"
    ),
    "development cluster, and readiness required": Situation(
        BROKEN_IN_DEVELOPMENT,
        "--fail-on=never --require-ready",
        "not-ready ready",
        1,
        "FAILED: ready",
    ),
    "nothing to check": Situation(
        dict.fromkeys(READY, "") | {"notes.txt": "Ask.\n"}, "", "", 3, "hint: "
    ),
    "only an unreadable deployment": Situation(
        dict.fromkeys(READY, "") | UNREADABLE, "", "", 3, "INCOMPLETE"
    ),
}

CHANGES = {
    "safe edit": Situation(NEW_TAG, "", "ready", 0, "PASSED", "✅ kafkalint: passed"),
    "old finding": Situation(
        {"notes.txt": "Ask the platform team.\n"}, "", "not-ready", 0, "PASSED", "✅", LOW_MIN_ISR
    ),
    "old finding, and readiness required": Situation(
        {"main.tf": LOW_MIN_ISR["main.tf"].replace("3.9.x.kraft", "4.0.x.kraft")},
        "--require-ready",
        "not-ready",
        1,
        "FAILED: after the change, not ready",
        "❌ kafkalint: failed\n",
        LOW_MIN_ISR,
    ),
    "unaffected cluster, and readiness required": Situation(
        {"notes.txt": "Ask the platform team.\n"},
        "--require-ready",
        "not-ready",
        1,
        "FAILED: after the change, not ready",
        "❌ kafkalint: failed\n",
        LOW_MIN_ISR,
    ),
    "new high finding": Situation(
        LOW_MIN_ISR, "", "not-ready", 1, "FAILED", "❌ kafkalint: failed\n"
    ),
    "new high finding below --fail-on": Situation(
        FEW_PARTITIONS,
        "--fail-on=critical",
        "not-ready",
        0,
        "WARNING",
        "⚠️ kafkalint: this change has 1 new high or critical finding",
        custom_rule("high"),
    ),
    "harmful effect": Situation(RENAMED, "", "not-ready", 1, "FAILED", "❌ kafkalint: failed\n"),
    "possible harm": Situation(
        OTHER_SUBNET, "", "ready", 0, "WARNING", "⚠️ kafkalint: this change may replace"
    ),
    "accepted effect": Situation(
        RENAMED | NO_ALERTS,
        "",
        "unconfirmed",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with an accepted effect",
        trailer="deletes-data cluster orders",
    ),
    "revoked access": Situation(
        {"acls.tf": ""},
        "",
        "ready",
        0,
        "PASSED: with revoked access",
        "ℹ️ kafkalint: passed, with revoked access\n",
        {"topics.tf": TOPIC, "acls.tf": ACL},
    ),
    "irreversible step": Situation(
        {"topics.tf": TOPIC.replace("= 6", "= 12")},
        "",
        "ready",
        0,
        "PASSED: with a step that cannot be undone",
        "ℹ️ kafkalint: passed, with a step that cannot be undone\n",
        {"topics.tf": TOPIC},
    ),
    "ignored edit": Situation(
        {"main.tf": IGNORED_TYPE.replace("m7g.large", "m7g.xlarge")},
        "",
        "ready",
        0,
        "PASSED: with an edit that will not be applied",
        "ℹ️ kafkalint: passed, with an edit that will not be applied\n",
        {"main.tf": IGNORED_TYPE},
    ),
    "accepted finding": Situation(
        FEW_PARTITIONS | SUPPRESSION,
        "",
        "ready",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with an edit that needs a review, an accepted finding\n",
        custom_rule("high"),
    ),
    "suppression that accepts nothing yet": Situation(
        SUPPRESSION,
        "",
        "ready",
        0,
        "PASSED: with a new suppression",
        "ℹ️ kafkalint: passed, with a new suppression\n",
        custom_rule("high"),
    ),
    "added topic that repeats a problem": Situation(
        {"topics.tf": TOPIC.replace("= 3", "= 2")},
        "",
        "not-ready",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with an addition that repeats an existing problem\n",
        edited("number_of_broker_nodes = 3", "number_of_broker_nodes = 2"),
    ),
    "harmful effect outside production": Situation(
        RENAMED,
        "--env=development",
        "ready",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with a harmful effect outside production",
    ),
    "new low finding": Situation(
        FEW_PARTITIONS,
        "",
        "ready",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with an edit that needs a review\n",
        custom_rule("low"),
    ),
    "new medium finding only in development": Situation(
        FEW_PARTITIONS,
        "",
        "ready ready",
        0,
        "PASSED",
        "✅",
        custom_rule("medium") | two_clusters("development", "test"),
    ),
    "new medium finding that a later cluster has in production": Situation(
        FEW_PARTITIONS,
        "",
        "ready ready",
        0,
        "PASSED",
        "ℹ️ kafkalint: passed, with 1 new medium finding",
        custom_rule("medium") | two_clusters("development", "production"),
    ),
    "new unreadable deployment": Situation(
        UNREADABLE, "", "ready", 3, "INCOMPLETE", "❌ kafkalint: failed, the check is incomplete"
    ),
    "lost requirement, allowed": Situation(
        NO_ALERTS,
        "--allow-incomplete",
        "unconfirmed",
        0,
        "INCOMPLETE",
        "⚠️ kafkalint: this change was not fully checked",
    ),
    "edit of a deployment that was never read": Situation(
        {"kafka/compose.yml": UNREADABLE["kafka/compose.yml"] + "  ui: {image: nginx\n"},
        "",
        "ready",
        0,
        "INCOMPLETE",
        "⚠️ kafkalint: this change was not fully checked",
        UNREADABLE,
    ),
}


def apply(tree: Tree, files: Files) -> None:
    tree(files)
    for path in (path for path, text in files.items() if not text):
        Path(path).unlink()


@pytest.mark.parametrize(
    "situation", [pytest.param(row, id=name) for name, row in (AUDITS | CHANGES).items()]
)
def test_outcome(tree: Tree, situation: Situation, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "120")
    options = [*situation.options.split(), "--format=text", "--format=json=report.json"]
    apply(tree, {**READY, "main.tf": SOURCE, **situation.base})
    if situation.heading:
        options += ["--since", commit(), "--format=markdown=comment.md"]
    apply(tree, situation.files)
    if situation.trailer:
        git("commit", "-am", f"Kafkalint-Accept: {situation.trailer}: agreed with the team")

    result = run_cli("check", *options)

    report = json.loads(Path("report.json").read_text(encoding="utf-8"))
    verdicts = " ".join(cluster["verdict"] for cluster in report["clusters"])
    conclusion = [line for line in result.stdout.splitlines() if not line.startswith(" ")][-1]
    assert (verdicts, result.status) == (situation.verdicts, situation.status)
    assert conclusion.startswith(situation.last_line)
    if situation.heading:
        comment = Path("comment.md").read_text(encoding="utf-8")
        assert comment.startswith(f"### {situation.heading}")


@pytest.mark.parametrize(
    ("files", "status"), [({}, 70), (UNREADABLE, 70), (LOW_MIN_ISR, 1)], ids=["ready", "3", "1"]
)
def test_only_findings_outrank_a_crash(
    tree: Tree, monkeypatch: pytest.MonkeyPatch, files: Files, status: int
) -> None:
    tree({**READY, **files})
    monkeypatch.delattr(junit, "write")

    result = run_cli("check", "--format=junit=report.xml", "--format=text")

    assert result.status == status
    assert result.stdout.splitlines()[-1].startswith("NOT READY" if status == 1 else "INCOMPLETE")
