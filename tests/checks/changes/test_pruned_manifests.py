"""A manifest that Flux or Argo CD ceases to apply is pruned, and its alerts are not deployed."""

import pytest
from checked_changes import ChangeResult, CheckChange
from checklists import statuses_of
from monitored_strimzi import KAFKA, MONITOR, RULES

TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: payments, namespace: kafka, labels: {strimzi.io/cluster: orders}}
spec: {partitions: 6, replicas: 3}
"""
CLUSTER = {"bus/kafka.yaml": KAFKA + "  entityOperator: {topicOperator: {}}\n"}
FLAT = CLUSTER | {"bus/payments.yaml": TOPIC}
NESTED = CLUSTER | {"bus/topics/payments.yaml": TOPIC}
MOVED = {"bus/payments.yaml": "", "bus/topics/payments.yaml": TOPIC}
OVERLAY = {"bus/topics/kustomization.yaml": "resources: [payments.yaml]\n"}
RECURSE = "recurse: true"
PATCH = "patches: [{target: {kind: Kafka}, patch: '[{op: add, path: /spec/x, value: 1}]'}]"


def application(directory: str = "", path: str = "bus", prune: str = "true") -> dict[str, str]:
    name = path.replace("/", "-")
    return {
        f"apps/{name}.yaml": "apiVersion: argoproj.io/v1alpha1\nkind: Application\n"
        f"metadata: {{name: {name}}}\nspec:\n  syncPolicy: {{automated: {{prune: {prune}}}}}\n"
        f"  source: {{repoURL: 'https://example.com', path: {path}, directory: {{{directory}}}}}\n"
    }


def flux(options: str = "") -> dict[str, str]:
    return {
        "clusters/bus.yaml": "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        "metadata: {name: bus}\n"
        f"spec: {{path: ./bus, prune: true, sourceRef: {{name: flux-system}}, {options}}}\n"
    }


def repository(ignore: str) -> dict[str, str]:
    return {
        "clusters/flux-system/sync.yaml": "apiVersion: source.toolkit.fluxcd.io/v1\n"
        f"kind: GitRepository\nmetadata: {{name: flux-system}}\nspec: {{ignore: {ignore}}}\n"
    }


def deletions(result: ChangeResult) -> list[str]:
    return [subject for effect, subject in result.effects if effect == "deletes-data"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        (FLAT | application(), MOVED),
        (FLAT | application(), MOVED | OVERLAY),
        (FLAT | application(RECURSE), {"bus/payments.yaml": "", "topics/payments.yaml": TOPIC}),
        (NESTED | application(RECURSE), application()),
        (NESTED | application(RECURSE), application(f"{RECURSE}, exclude: 'topics/*'")),
        (FLAT | application(), application("include: '{kafka,users}.yaml'")),
        (
            FLAT | application("include: '*.yaml'"),
            {"bus/payments.yaml": "", "bus/payments.yml": TOPIC},
        ),
        (
            CLUSTER | {"topics/payments.yaml": TOPIC} | application(path="topics"),
            {"topics/payments.yaml": "", "topics/shop/payments.yaml": TOPIC},
        ),
        (NESTED | flux(), {".sourceignore": "topics/\n"}),
        (NESTED | flux(), {".sourceignore": "# Only these\n/*\n!/clusters\n!/bus/kafka.yaml\n"}),
        (NESTED | flux(), {"bus/.sourceignore": "/topics/*.yaml\n"}),
        (NESTED | flux(PATCH), {".sourceignore": "topics/\n"}),
        (NESTED | OVERLAY | flux(), {".sourceignore": "topics/\n"}),
        (FLAT | flux() | {".sourceignore": "topics/\n"}, MOVED),
        (NESTED | flux() | repository("docs/"), repository("topics/")),
    ],
)
def test_topic_that_is_no_longer_applied_is_deleted(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str]
) -> None:
    result = check_change(base, head)
    assert deletions(result) == ["topic payments"]
    assert "topic-deleted-or-resized" in result.new_rules


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        (FLAT, MOVED),
        (FLAT | application(RECURSE), MOVED),
        (FLAT | application(), MOVED | application(path="bus/topics")),
        (FLAT | flux(), MOVED),
        (FLAT | flux(), MOVED | OVERLAY),
        (NESTED | application(), {"bus/topics/refunds.yaml": TOPIC.replace("payments", "refunds")}),
        (NESTED | application(RECURSE), {".sourceignore": "topics/\n"}),
        (NESTED | flux(), {".sourceignore": "*.md\n/topics\n[\n"}),
        (NESTED | flux(), {".sourceignore": "/*\n!/bus\n!/clusters\n"}),
        (NESTED | flux(), {".sourceignore": "topics/\n", "bus/.sourceignore": "!payments.yaml\n"}),
    ],
)
def test_topic_that_stays_applied_or_never_was_is_kept(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str]
) -> None:
    result = check_change(base, head)
    assert not deletions(result)
    assert result.status == 0


def test_topic_that_gitops_never_applied_can_still_be_deleted(check_change: CheckChange) -> None:
    result = check_change(NESTED | application(), {"bus/topics/payments.yaml": ""})
    assert deletions(result) == ["topic payments"]


def test_filter_that_is_not_evaluated_deletes_nothing(check_change: CheckChange) -> None:
    assert not deletions(check_change(FLAT | application(), application("exclude: '[!k]*'")))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        (FLAT | application(prune="false"), MOVED),
        # The build fails, so Flux applies and prunes nothing.
        (NESTED | OVERLAY | flux(), {".sourceignore": "payments.yaml\n"}),
        (NESTED | flux() | {".sourceignore": "topics/\n"}, {".sourceignore": "docs/\n"}),
    ],
)
def test_other_departure_or_arrival_is_unchecked(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str]
) -> None:
    result = check_change(base, head)
    assert {effect for effect, _ in result.effects} == {"unchecked"}
    assert "bus/topics/payments.yaml" in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "head"),
    [
        (FLAT | flux(), {".sourceignore": "kafka.yaml\n"}),
        (FLAT | flux(PATCH), {".sourceignore": "kafka.yaml\n"}),
        (
            FLAT | application(),
            {"bus/kafka.yaml": "", "bus/main/kafka.yaml": CLUSTER["bus/kafka.yaml"]},
        ),
    ],
)
def test_cluster_that_is_no_longer_applied_is_removed(
    check_change: CheckChange, base: dict[str, str], head: dict[str, str]
) -> None:
    assert "cluster-removed" in check_change(base, head).new_rules


@pytest.mark.slow
@pytest.mark.usefixtures("tree")
@pytest.mark.parametrize("file", ["rules.yaml", "monitor.yaml"])
@pytest.mark.parametrize(
    ("gitops", "is_met"),
    [
        ({}, True),
        (application(), False),
        (application(RECURSE), True),
        (application(f"{RECURSE}, exclude: 'alerts/*'"), False),
        (application() | application(path="bus/alerts"), True),
        (flux(), True),
        (flux() | {".sourceignore": "alerts/\n"}, False),
        (flux(PATCH) | {".sourceignore": "alerts/\n"}, False),
    ],
)
def test_monitoring_needs_manifests_that_are_applied(
    gitops: dict[str, str], is_met: bool, file: str
) -> None:
    files = CLUSTER | {"bus/rules.yaml": RULES, "bus/monitor.yaml": MONITOR}
    files[f"bus/alerts/{file}"] = files.pop(f"bus/{file}")
    assert (statuses_of(files | gitops)["monitoring"] == "met") == is_met


def test_alert_that_is_no_longer_applied_is_removed(check_change: CheckChange) -> None:
    base = CLUSTER | application() | {"bus/rules.yaml": RULES, "bus/monitor.yaml": MONITOR}
    result = check_change(base, {"bus/rules.yaml": "", "bus/alerts/rules.yaml": RULES})
    assert "✅" not in result.comment
