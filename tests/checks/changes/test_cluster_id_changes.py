"""Kafka stores a cluster ID without its unused bits up to 3.6, and as written from 3.7."""

import pytest
from checked_changes import ChangeResult, CheckChange

from kafkalint.checks.quorum.ids import canonical_id

WRITTEN = "MkU3OEVBNTcwNTJENDM2Qk"
STORED = "MkU3OEVBNTcwNTJENDM2Qg"
OTHER = "b7Tk-2_ISia_zwGINzRvyQ"
OLD = "confluentinc/cp-kafka:7.6.1"
NEW = "confluentinc/cp-kafka:7.8.0"
UNKNOWN = "confluentinc/cp-kafka:${TAG}"
PATH = "prod/compose.yml"


def compose(*nodes: tuple[str, str]) -> dict[str, str]:
    numbers = range(1, len(nodes) + 1)
    voters = ",".join(f"{number}@kafka-{number}:9093" for number in numbers)
    text = "services:\n"
    for number, (image, cluster_id) in enumerate(nodes, 1):
        is_bitnami = "bitnami" in image
        prefix = "KAFKA_CFG" if is_bitnami else "KAFKA"
        text += f"""\
  kafka-{number}:
    image: {image}
    volumes: ["/srv/{number}:{"/bitnami/kafka" if is_bitnami else "/var/lib/kafka/data"}"]
    environment:
      {"KAFKA_KRAFT_CLUSTER_ID" if is_bitnami else "CLUSTER_ID"}: {cluster_id}
      {prefix}_NODE_ID: {number}
      {prefix}_PROCESS_ROLES: broker,controller
      {prefix}_CONTROLLER_QUORUM_VOTERS: {voters}
      {prefix}_CONTROLLER_LISTENER_NAMES: CONTROLLER
      {prefix}_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      {prefix}_ADVERTISED_LISTENERS: PLAINTEXT://kafka-{number}:9092
"""
    return {PATH: text}


def stop(result: ChangeResult) -> str:
    for change in result.changes:
        if change["effect"] == "stops-clients" and "cluster ID" in str(change["message"]):
            return "possible" if change.get("possible") else "certain"
    return "none"


@pytest.mark.parametrize(
    ("text", "expected"),
    [(WRITTEN, STORED), (f"{STORED}==", STORED), (OTHER, OTHER), ("orders", "orders")],
)
def test_canonical_id(text: str, expected: str) -> None:
    assert canonical_id(text) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ((OLD, WRITTEN), (NEW, WRITTEN), "certain"),
        ((OLD, STORED), (NEW, WRITTEN), "certain"),
        ((OLD, f"{OTHER}=="), (NEW, f"{OTHER}=="), "certain"),
        ((NEW, WRITTEN), (NEW, STORED), "certain"),
        ((OLD, WRITTEN), (UNKNOWN, WRITTEN), "possible"),
        ((UNKNOWN, WRITTEN), (NEW, STORED), "possible"),
        ((OLD, OTHER), (NEW, OTHER), "none"),
        ((NEW, WRITTEN), (OLD, WRITTEN), "none"),
        (("bitnami/kafka:3.6.2", WRITTEN), ("bitnami/kafka:3.7.1", WRITTEN), "none"),
    ],
)
def test_node_stops_if_the_format_step_sees_another_text(
    check_change: CheckChange, before: tuple[str, str], after: tuple[str, str], expected: str
) -> None:
    assert stop(check_change(compose(before), compose(after))) == expected


@pytest.mark.slow
@pytest.mark.parametrize("cluster_id", [WRITTEN, OTHER])
def test_advice_has_the_stored_id(check_change: CheckChange, cluster_id: str) -> None:
    result = check_change(compose((OLD, WRITTEN)), compose((NEW, cluster_id)))

    assert f"`{STORED}`" in result.comment
    assert f"`{WRITTEN}`" not in result.comment


@pytest.mark.slow
@pytest.mark.parametrize(
    "after",
    [
        [(NEW, STORED)] * 3,
        [(OLD, STORED)] * 3,
        [(NEW, STORED), (OLD, WRITTEN), (OLD, WRITTEN)],
    ],
)
def test_following_the_advice_passes(
    check_change: CheckChange, after: list[tuple[str, str]]
) -> None:
    result = check_change(compose(*[(OLD, WRITTEN)] * 3), compose(*after))

    assert result.status == 0
    assert not result.new_rules
    assert {effect for effect, _ in result.effects} == {"restarts"}


def test_upgrade_may_stop_a_node_whose_storage_is_unknown(check_change: CheckChange) -> None:
    base = compose((OLD, WRITTEN))[PATH].replace("/srv", "${DATA}")

    assert stop(check_change({PATH: base}, {PATH: base.replace(OLD, NEW)})) == "possible"
