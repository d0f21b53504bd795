"""A suggested `Kafkalint-Accept` commit trailer is short, and accepts only the reported changes."""

import re
from collections.abc import Iterable
from pathlib import Path

import pytest
from directories import Tree, commit, git, write
from invocation import CommandResult, run_cli

TOPICS = ("carts", "invoices", "orders", "payments", "refunds", "returns", "stock")
LONG_TOPIC = "warehouse.inventory.reservations.dead-letter-queue.retry-30m"
REGIONS = ("east", "north", "south", "west")
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop, namespace: REGION}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 9Gi}
    config: {default.replication.factor: 3, min.insync.replicas: 2}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 9Gi}}
  entityOperator: {topicOperator: {}}
"""


def topic(region: str, name: str, settings: str = "replicas: 3") -> dict[str, str]:
    metadata = f"name: {name}, namespace: {region}, labels: {{strimzi.io/cluster: shop}}"
    return {
        f"{region}/{name}.yaml": "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n"
        f"metadata: {{{metadata}}}\nspec: {{partitions: 6, {settings}}}\n"
    }


@pytest.fixture(autouse=True)
def repository(tree: Tree) -> None:
    """Commit four clusters with the same topics to `main`, and start a branch."""
    for region in REGIONS:
        tree({f"{region}/kafka.yaml": KAFKA.replace("REGION", region)})
        for name in (*TOPICS, LONG_TOPIC):
            tree(topic(region, name))
    commit()
    git("checkout", "-qb", "change")


def check_branch() -> CommandResult:
    return run_cli("check", "--since", "main", "--env", "production", "--format", "markdown")


def delete(regions: Iterable[str], topics: Iterable[str]) -> None:
    git("rm", *(f"{region}/{name}.yaml" for region in regions for name in topics))


def suggested_trailers(comment: str) -> set[str]:
    return set(re.findall(r"Kafkalint-Accept: (.*): REASON", comment))


def accept(label: str) -> None:
    git("commit", "--allow-empty", "-m", f"Change\n\nKafkalint-Accept: {label}: as planned")


def test_few_subjects_are_spelled_out_with_the_name_in_the_report() -> None:
    delete(["east"], TOPICS[:2])
    assert suggested_trailers(check_branch().stdout) == {
        "deletes-data topic carts in east/kafka.yaml",
        "deletes-data topic invoices in east/kafka.yaml",
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("regions", "topics"), [(["east"], TOPICS), (REGIONS, ["carts"]), (["east"], [LONG_TOPIC])]
)
def test_one_short_trailer_accepts_many_or_long_subjects(
    regions: list[str], topics: list[str]
) -> None:
    delete(regions, topics)
    (label,) = suggested_trailers(check_branch().stdout)
    assert len(label) <= 64
    accept(label)
    assert check_branch().status == 0


@pytest.mark.slow
@pytest.mark.parametrize(("region", "name"), [("east", "stock"), ("west", "carts")])
def test_checksum_does_not_accept_a_later_deletion(region: str, name: str) -> None:
    delete(["east"], TOPICS[:5])
    accept(*suggested_trailers(check_branch().stdout))
    write(Path(), topic("east", "refunds"))  # The number of deleted topics stays the same.
    delete([region], [name])
    result = check_branch()
    assert result.status == 1
    assert "Accept ignored" in result.stdout


@pytest.mark.slow
def test_comment_states_an_effect_once_with_all_that_its_trailer_accepts() -> None:
    delete(REGIONS, TOPICS)
    _, effects, *sections = check_branch().stdout.split("\n#### ")
    assert all(effects.count(f"deletes topic {name}") == 1 for name in TOPICS)
    assert all(effects.count(f"{region}/kafka.yaml") == 1 for region in REGIONS)
    assert [section.count("Fix:") for section in sections] == [1] * len(REGIONS)


@pytest.mark.slow
def test_comment_attributes_different_subjects_to_their_clusters() -> None:
    delete(["east"], ["carts"])
    delete(["west"], ["stock"])
    comment = check_branch().stdout
    assert "deletes topic carts in east/kafka.yaml" in comment
    assert "deletes topic stock in west/kafka.yaml" in comment


@pytest.mark.slow
def test_comment_lists_the_subjects_of_new_findings() -> None:
    for name in TOPICS:
        write(Path(), topic("east", f"new{name}", "replicas: 1, config: {min.insync.replicas: 1}"))
    row = check_branch().stdout.partition("`replication-factor-below-two`")[2]
    assert all(f"- topic new{name}\n" in row for name in TOPICS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("accepted", "status", "kind"), [(["east"], 3, "unreadable"), (["east", "west"], 0, "compared")]
)
def test_each_cluster_must_accept_a_shared_unreadable_file(
    accepted: list[str], status: int, kind: str
) -> None:
    files = {"shared/kafka.yaml": KAFKA.replace("REGION", "shared")}
    files["shared/kustomization.yaml"] = "resources: [kafka.yaml]\n"
    for site in ("east", "west"):
        files[f"sites/{site}/kustomization.yaml"] = (
            f"namespace: {site}2\nresources: [../../shared]\n"
        )
    git("checkout", "-q", "main")
    write(Path(), files)
    commit()
    git("checkout", "-qB", "change")
    write(Path(), {"shared/kafka.yaml": files["shared/kafka.yaml"] + "  kafka: {\n"})
    commit()
    trailers = suggested_trailers(check_branch().stdout)

    for site in accepted:
        (label,) = (label for label in trailers if site in label)
        accept(label)
    result = run_cli("check", "--since", "main", "--env", "production", "--format", "json")

    errors = [notice for notice in result.json["notices"] if "not valid YAML" in notice["message"]]
    assert result.status == status
    assert {notice["kind"] for notice in errors} == {kind}
