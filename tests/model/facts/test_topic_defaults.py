"""If brokers disagree on a topic default, kafkalint uses the lowest value or reports unknown."""

import pytest
from model_builders import cluster, kafka

from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Node
from kafkalint.model.facts.topics import common_broker_value

load()

FACTOR = "offsets.topic.replication.factor"


def broker(number: int, factor: str = "", incomplete_reason: Reason = NO_REASON) -> Node:
    settings = {"offsets__topic__replication__factor": factor} if factor else {}
    return kafka(
        f"kafka-{number}", "4.1", incomplete_reason, zookeeper__connect="zk:2181", **settings
    )


def test_lowest_broker_value_applies() -> None:
    assert common_broker_value(cluster(broker(1, "3"), broker(2, "2")), FACTOR).data == 2


@pytest.mark.parametrize(("factor", "decided"), [("1", True), ("2", False)])
def test_nothing_is_lower_than_one_replica(factor: str, decided: bool) -> None:
    unknown = broker(2, incomplete_reason=verbatim("an overlay without its base"))
    value = common_broker_value(cluster(broker(1, factor), unknown), FACTOR)
    assert value.is_known is decided


def test_one_unknown_value_makes_other_defaults_unknown() -> None:
    unknown = broker(2, incomplete_reason=verbatim("an overlay without its base"))
    one = kafka("kafka-1", "4.1", zookeeper__connect="zk:2181", num__partitions="1")
    assert common_broker_value(cluster(one, unknown), "num.partitions").is_unknown
