"""Detection of settings whose values differ between the brokers of one cluster."""

from model_builders import cluster, kafka

from kafkalint.checks.settings.values import common_value, config_drift
from kafkalint.model.facts.broker_differences import ConfigMismatch, config_mismatches


def mismatches(*brokers: dict[str, str]) -> list[ConfigMismatch]:
    """Return the mismatches in a cluster with one broker for each mapping of settings."""
    nodes = (
        kafka(f"kafka-{number}", "4.1", process__roles="broker,controller", **settings)
        for number, settings in enumerate(brokers, 1)
    )
    return list(config_mismatches(cluster(*nodes)))


def values_by_broker(mismatch: ConfigMismatch) -> list[tuple[str, ...]]:
    return [(value, *(node.name for node in nodes)) for value, nodes in mismatch.sides]


def test_minority_values_are_listed_first() -> None:
    two, one = {"min__insync__replicas": "2"}, {"min__insync__replicas": "1"}
    [found] = mismatches(two, one, two)
    assert values_by_broker(found) == [("1", "kafka-2"), ("2", "kafka-1", "kafka-3")]
    assert found.title == "min.insync.replicas of c"
    assert config_drift(found).problems[0].values["value"] == "1"


def test_default_value_counts_as_a_variant() -> None:
    [found] = mismatches({"message__max__bytes": "4000000"}, {})
    assert values_by_broker(found) == [("4000000", "kafka-1"), ("1048588", "kafka-2")]


def test_explicit_default_is_not_a_mismatch() -> None:
    assert not mismatches({"num__partitions": "1"}, {})


def test_retention_is_compared_whatever_its_unit() -> None:
    assert not mismatches({"log__retention__ms": "604800000"}, {"log__retention__hours": "168"})
    [found] = mismatches({"log__retention__hours": "24"}, {})
    assert values_by_broker(found) == [("86400000", "kafka-1"), ("604800000", "kafka-2")]


def test_list_order_is_ignored() -> None:
    users = [{"super__users": "User:a;User:b"}, {"super__users": "User:b; User:a"}]
    names = [{"sasl__enabled__mechanisms": "PLAIN,GSSAPI"}] * 2
    assert not mismatches(*({**user, **name} for user, name in zip(users, names, strict=True)))


def test_node_specific_settings_are_ignored() -> None:
    assert not mismatches({"broker__rack": "a", "num__io__threads": "4"}, {"broker__rack": "b"})


def test_unknown_values_are_ignored() -> None:
    assert not mismatches({"num__partitions": "${N}"}, {"num__partitions": "3"})


def test_listeners_between_brokers() -> None:
    own = {"listeners": "A://:9092,B://:9093", "inter__broker__listener__name": "A"}
    assert mismatches(own, {**own, "inter__broker__listener__name": "B"})


def test_any_server_leads_to_the_ensemble() -> None:
    def mismatches_of(*texts: str) -> list[object]:
        nodes = (kafka(f"k{text}", "3.9", zookeeper__connect=text) for text in texts)
        return [values_by_broker(found) for found in config_mismatches(cluster(*nodes))]

    assert mismatches_of("zk1:2181/kafka", "zk2:2181,zk1:2181/kafka") == []
    assert mismatches_of("zk1:2181/kafka", "zk2:2181") == [
        [("/kafka", "kzk1:2181/kafka"), ("/", "kzk2:2181")]
    ]


def test_controllers_are_not_brokers() -> None:
    broker = kafka("b", "4.1", process__roles="broker", num__partitions="3")
    controller = kafka("c", "4.1", process__roles="controller")
    assert not [*config_mismatches(cluster(broker, controller))]


def test_value_of_most_brokers_or_the_only_written_one_is_common() -> None:
    two, one = {"message__max__bytes": "2000000"}, {"message__max__bytes": "3000000"}
    [by_number] = mismatches(two, one, two)
    [by_writing] = mismatches(two, {})
    [undecided] = mismatches(two, one)
    assert common_value(by_number).data == common_value(by_writing).data == "2000000"
    assert common_value(undecided).is_absent


def test_min_isr_that_blocks_writes_is_not_proposed() -> None:
    [found] = mismatches({"min__insync__replicas": "2"}, {})
    assert common_value(found).is_absent


def test_access_settings_are_not_copied_from_other_brokers() -> None:
    [found] = mismatches({"super__users": "User:a"}, {})
    assert common_value(found).is_absent
