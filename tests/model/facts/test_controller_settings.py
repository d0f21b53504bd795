"""kafkalint takes a topic's default from the controllers' settings wherever Kafka does."""

import pytest
from model_builders import cluster, kafka, topic

from kafkalint.model import Topic
from kafkalint.model.facts.topics import (
    min_isr,
    partition_count,
    replication_factor,
    topics,
    unclean_election,
)


def topic_of(version: str, on_brokers: str, on_controllers: str, key: str) -> Topic:
    """Return a topic without overrides, in a cluster of one broker and one controller."""
    name = key.replace(".", "__")
    made = cluster(
        kafka("broker", version, process__roles="broker", **{name: on_brokers}),
        kafka("controller", version, process__roles="controller", **{name: on_controllers}),
        topics=(topic("orders", 3),),
    )
    return topics(made)[0]


class TestMinInsyncReplicas:
    KEY = "min.insync.replicas"

    def test_broker_value_applies_before_4_1(self) -> None:
        assert min_isr(topic_of("4.0", "2", "1", self.KEY)).data == 2

    def test_differing_controller_value_makes_min_isr_unknown_since_4_1(self) -> None:
        value = min_isr(topic_of("4.1", "2", "1", self.KEY))
        assert value.is_unknown
        assert "the controllers have min.insync.replicas=1" in str(value.reason)

    @pytest.mark.parametrize("version", ["3.9", "4.1"])
    def test_brokers_and_controllers_agree(self, version: str) -> None:
        assert min_isr(topic_of(version, "2", "2", self.KEY)).data == 2

    def test_the_topics_own_wins(self) -> None:
        made = cluster(
            kafka("broker", "4.1", process__roles="broker", min__insync__replicas="2"),
            kafka("controller", "4.1", process__roles="controller"),
            topics=(topic("orders", 3, min__insync__replicas="2"),),
        )
        assert min_isr(topics(made)[0]).data == 2


class TestUncleanElection:
    KEY = "unclean.leader.election.enable"

    @pytest.mark.parametrize("version", ["3.9", "4.1"])
    @pytest.mark.parametrize("on_controllers", ["true", "false"])
    def test_the_controllers_elect(self, version: str, on_controllers: str) -> None:
        on_brokers = "false" if on_controllers == "true" else "true"
        value = unclean_election(topic_of(version, on_brokers, on_controllers, self.KEY))
        assert value.data is (on_controllers == "true")

    def test_controllers_that_differ(self) -> None:
        made = cluster(
            kafka("broker", "4.1", process__roles="broker"),
            kafka(
                "c1", "4.1", process__roles="controller", unclean__leader__election__enable="true"
            ),
            kafka("c2", "4.1", process__roles="controller"),
            topics=(topic("orders", 3),),
        )
        assert unclean_election(topics(made)[0]).data is True  # c1 may become the active one


class TestTopicsThatAreMadeWithoutANumber:
    def made(self, replicas: int = -1) -> tuple[Topic, ...]:
        found = cluster(
            kafka(
                "broker",
                "4.1",
                process__roles="broker",
                num__partitions="7",
                default__replication__factor="3",
            ),
            kafka("controller", "4.1", process__roles="controller", num__partitions="5"),
            topics=(topic("orders", replicas),),
        )
        return topics(found)

    def test_declared_topic_uses_controller_defaults(self) -> None:
        declared = self.made()[0]
        assert partition_count(declared).data == 5
        assert replication_factor(declared).data == 1

    def test_brokers_auto_create_topics(self) -> None:
        default = self.made()[1]
        assert default.kind == "default"
        assert partition_count(default).data == 7
        assert replication_factor(default).data == 3

    def test_explicit_count_takes_precedence(self) -> None:
        assert replication_factor(self.made(2)[0]).data == 2
