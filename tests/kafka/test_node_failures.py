"""Compare kafkalint's predictions for broker and rack failures with real Kafka.

Six brokers are in three racks, and one per rack is also a controller. They host topics with various
replication factors and min.insync.replicas. One broker is killed, and then the rest of its rack.
After each step, every partition is written with acks=all and read.
"""

import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

import pytest
from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)
from confluent_kafka.admin import NewTopic, PartitionMetadata, TopicMetadata
from harness.auditing import parse_cluster, snapshot_of
from harness.cluster import Cluster, wait_until
from harness.installation import Kafka
from harness.pytest_support import add_to_summary
from harness.topologies import NodeSpec, kraft
from msgspec import structs

from kafkalint.advice.recommendations import remedies
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.values import Value, known
from kafkalint.model import Cluster as Model
from kafkalint.model import Topic
from kafkalint.model.facts import failure_formulas
from kafkalint.model.facts.availability import failure_outcomes, running_losses
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import zone_sizes
from kafkalint.model.facts.topics import (
    DEFAULT_TOPIC,
    effective_min_isr,
    min_isr,
    replication_factor,
    topics,
    unclean_election,
)
from kafkalint.readers.live.model import cluster as model_of

RACKS = {1: "a", 2: "b", 3: "c", 4: "a", 5: "b", 6: "c"}
VOTERS = (1, 2, 3)
FIRST_LOST, REST_OF_ITS_RACK = 6, 3
ONE_MORE_VOTER = 2

PARTITIONS = 6
RF_ISR = [(1, 1), (2, 1), (2, 2), (2, 3), (3, 1), (3, 2), (3, 3), (4, 2), (4, 3), (6, 4), (6, 5)]
"""The replication factor and min.insync.replicas of each test topic."""

DEFAULT_MIN_ISR = 2
SETTINGS = {
    "default.replication.factor": "3",
    "min.insync.replicas": str(DEFAULT_MIN_ISR),
    "num.partitions": str(PARTITIONS),
    "broker.session.timeout.ms": "3000",
    "broker.heartbeat.interval.ms": "500",
    "replica.fetch.wait.max.ms": "100",
    "replica.high.watermark.checkpoint.interval.ms": "500",
}
TOPIC_WITH_DEFAULTS = "broker-defaults"
SUCCESS_SECONDS = 120  # for an operation that should succeed
FAILURE_SECONDS = 5  # for an operation that should fail

type Partition = tuple[str, int]


class State(NamedTuple):
    """The operations that succeeded while the brokers in `lost` were down."""

    lost: frozenset[int]
    writable: frozenset[Partition]
    readable: frozenset[Partition]
    has_quorum: bool


class Experiment(NamedTuple):
    """The replicas of every partition, and the state observed after each failure.

    `live_model` is kafkalint's model of the running cluster before the first failure.
    """

    placement: dict[Partition, tuple[int, ...]]
    live_model: Model
    healthy: State
    without_a_broker: State
    without_a_rack: State
    without_a_quorum: State

    def partitions(self, topic: str) -> frozenset[Partition]:
        return frozenset(key for key in self.placement if key[0] == topic)


def topic_name(rf: int, isr: int) -> str:
    return f"rf-{rf}-min-isr-{isr}"


TOPIC_NAMES = [*(topic_name(rf, isr) for rf, isr in RF_ISR), TOPIC_WITH_DEFAULTS]


@pytest.fixture(scope="module")
def cluster(newest_kafka: Kafka, directory: Path) -> Iterator[Cluster]:
    specs = [
        NodeSpec(number, "broker,controller" if number in VOTERS else "broker", rack)
        for number, rack in RACKS.items()
    ]
    with kraft(newest_kafka, directory, specs, SETTINGS) as cluster:
        yield cluster


@pytest.fixture(scope="module")
def model(cluster: Cluster) -> Model:
    """Return kafkalint's model of the nodes' files, marked as complete, plus the test topics."""
    parsed = parse_cluster((node.file for node in cluster.nodes.values()), cluster.kafka)
    declared = tuple(
        Topic(
            topic_name(rf, isr),
            parsed.anchor,
            partitions=known(PARTITIONS),
            replicas=known(rf),
            settings={"min.insync.replicas": Value(str(isr), (parsed.anchor,))},
        )
        for rf, isr in RF_ISR
    )
    return replace(
        parsed, gaps=replace(parsed.gaps, unknown_nodes_reason=NO_REASON), declared_topics=declared
    )


def topic_of(model: Model, name: str) -> Topic:
    model_name = DEFAULT_TOPIC if name == TOPIC_WITH_DEFAULTS else name
    [topic] = [topic for topic in topics(model) if topic.name == model_name]
    return topic


@pytest.fixture(scope="module")
def experiment(cluster: Cluster) -> Experiment:
    created = create_test_topics(cluster)
    placement = {key: tuple(partition.replicas) for key, partition in created.items()}
    lost: set[int] = set()

    def lose(*ids: int) -> State:
        cluster.kill(*ids)
        lost.update(ids)
        return observe(cluster, wait_for_failover(cluster, placement, lost), lost)

    healthy = observe(cluster, created, lost)
    wait_until(
        lambda: not replicas_without_watermark(cluster, placement),
        "all replicas have checkpointed their high watermark",
        lambda: replicas_without_watermark(cluster, placement),
    )
    live_model = model_of_running(cluster)
    first = lose(FIRST_LOST)
    second = lose(REST_OF_ITS_RACK)
    cluster.kill(ONE_MORE_VOTER)
    has_quorum = can_create_topic(cluster, 2 * FAILURE_SECONDS)
    third = State(frozenset(lost), frozenset(), frozenset(), has_quorum)
    add_to_summary(
        f"Kafka {cluster.kafka.release}: predictions for {len(placement)} partitions "
        f"of {len(TOPIC_NAMES)} topics while a broker, a rack and the quorum are lost"
    )
    return Experiment(placement, live_model, healthy, first, second, third)


def model_of_running(cluster: Cluster) -> Model:
    """Return kafkalint's model of the running cluster, with only the test topics."""
    snapshot = snapshot_of(cluster.client_config)
    assert snapshot.complete and snapshot.refusals == ()
    test_topics = tuple(topic for topic in snapshot.topics or () if topic.name in TOPIC_NAMES)
    return model_of(structs.replace(snapshot, topics=test_topics))


def create_test_topics(cluster: Cluster) -> dict[Partition, PartitionMetadata]:
    """Create the test topics, and return their partitions once all brokers know them."""
    new_topics = [
        NewTopic(topic_name(rf, isr), PARTITIONS, rf, config={"min.insync.replicas": str(isr)})
        for rf, isr in RF_ISR
    ]
    new_topics.append(NewTopic(TOPIC_WITH_DEFAULTS))
    cluster.create_topics(*new_topics)
    expected: dict[Partition, tuple[int, ...]] = {
        (name, number): () for name in TOPIC_NAMES for number in range(PARTITIONS)
    }
    return wait_for_failover(cluster, expected, set())


def fetch_topics(cluster: Cluster) -> dict[str, TopicMetadata]:
    """Return the topics' metadata, or nothing if no broker responds."""
    try:
        topics: dict[str, TopicMetadata] = cluster.admin.list_topics(timeout=5).topics
    except KafkaException:
        return {}
    return topics


def wait_for_failover(
    cluster: Cluster, placement: dict[Partition, tuple[int, ...]], lost: set[int]
) -> dict[Partition, PartitionMetadata]:
    """Wait until leaders and ISRs contain exactly the surviving brokers; return the partitions."""
    current: dict[Partition, PartitionMetadata] = {}

    def has_failed_over(key: Partition) -> bool:
        if key not in current:
            return False
        partition = current[key]
        if placement[key] and lost.issuperset(placement[key]):
            return partition.leader == -1
        if partition.leader == -1 or partition.leader in lost:
            return False
        return set(partition.isrs) == set(partition.replicas) - lost

    def pending() -> list[Partition]:
        return [key for key in placement if not has_failed_over(key)]

    def has_settled() -> bool:
        current.clear()
        for name, topic in fetch_topics(cluster).items():
            current.update({(name, number): part for number, part in topic.partitions.items()})
        return not pending()

    wait_until(has_settled, f"leaders and ISRs reflect the loss of {lost}", pending)
    cluster.wait_for_metadata()
    return {key: current[key] for key in placement}


def replicas_without_watermark(
    cluster: Cluster, placement: dict[Partition, tuple[int, ...]]
) -> list[str]:
    """Return the replicas whose checkpointed high watermark is still 0.

    If such a replica became the leader, it would hide the first record from consumers.
    """
    pending = []
    for node_id, node in cluster.nodes.items():
        file = node.directory / "data" / "replication-offset-checkpoint"
        lines = file.read_text().splitlines() if file.exists() else []
        committed = {
            (name, int(part)) for name, part, offset in map(str.split, lines[2:]) if int(offset)
        }
        hosted = {key for key, replicas in placement.items() if node_id in replicas}
        pending += [f"{key} on broker {node_id}" for key in hosted - committed]
    return pending


def observe(
    cluster: Cluster, partitions: dict[Partition, PartitionMetadata], lost: set[int]
) -> State:
    with ThreadPoolExecutor() as pool:
        writable = pool.submit(writable_partitions, cluster, partitions)
        if not lost:
            writable.result()  # The partitions are empty until the first write.
        readable = pool.submit(readable_partitions, cluster, partitions)
        has_quorum = pool.submit(can_create_topic, cluster, SUCCESS_SECONDS)
        return State(frozenset(lost), writable.result(), readable.result(), has_quorum.result())


def writable_partitions(
    cluster: Cluster, partitions: dict[Partition, PartitionMetadata]
) -> frozenset[Partition]:
    """Return the partitions that accept a record with acks=all.

    Writes that should succeed get a long timeout, and the others a short one.
    """
    accepted: set[Partition] = set()
    expected = {key for key, partition in partitions.items() if has_min_isr(key[0], partition)}

    def record_delivery(error: object, message: Message) -> None:
        if error is None:
            accepted.add((str(message.topic()), int(message.partition() or 0)))

    long_timeout = {"acks": "all", "message.timeout.ms": 2 * SUCCESS_SECONDS * 1000}
    producer = Producer({**cluster.client_config, **long_timeout})
    for topic, partition in partitions:
        producer.produce(topic, b"record", partition=partition, on_delivery=record_delivery)
    for _ in poll_attempts(lambda: accepted, expected, len(partitions)):
        producer.poll(0.1)
    producer.purge()
    producer.flush(SUCCESS_SECONDS)
    return frozenset(accepted)


def has_min_isr(name: str, partition: PartitionMetadata) -> bool:
    """Return whether the ISR reaches min.insync.replicas, capped at the replication factor."""
    required = next((isr for rf, isr in RF_ISR if topic_name(rf, isr) == name), DEFAULT_MIN_ISR)
    return partition.leader != -1 and len(partition.isrs) >= min(required, len(partition.replicas))


def readable_partitions(
    cluster: Cluster, partitions: dict[Partition, PartitionMetadata]
) -> frozenset[Partition]:
    """Return the partitions from which a consumer receives a record."""
    consumer = Consumer({**cluster.client_config, "group.id": "probe"})
    consumer.assign([TopicPartition(*key, OFFSET_BEGINNING) for key in partitions])
    received: set[Partition] = set()
    expected = {key for key, partition in partitions.items() if partition.leader != -1}
    for _ in poll_attempts(lambda: received, expected, len(partitions)):
        for message in consumer.consume(100, timeout=0.1):
            if message.error() is None:
                received.add((str(message.topic()), int(message.partition() or 0)))
    consumer.close()
    return frozenset(received)


def poll_attempts(
    succeeded: Callable[[], set[Partition]], expected: set[Partition], total: int
) -> Iterator[None]:
    """Yield once per polling attempt until `total` partitions have succeeded or time runs out.

    The timeout drops to `FAILURE_SECONDS` once all `expected` partitions have succeeded.
    """
    start_time = time.monotonic()
    while len(succeeded()) < total:
        yield
        elapsed = time.monotonic() - start_time
        if elapsed > (FAILURE_SECONDS if succeeded() >= expected else SUCCESS_SECONDS):
            return


def can_create_topic(cluster: Cluster, seconds: float) -> bool:
    """Return whether a topic can be created within `seconds`."""
    topic = NewTopic(f"probe-{time.monotonic_ns()}", 1, 1)
    futures = cluster.admin.create_topics([topic], request_timeout=seconds)
    try:
        futures[topic.topic].result(timeout=seconds + SUCCESS_SECONDS)
    except KafkaException:
        return False
    return True


def rf_and_min_isr(model: Model, name: str) -> tuple[int, int]:
    """Return the replication factor and the effective min ISR that kafkalint resolves."""
    topic = topic_of(model, name)
    return replication_factor(topic).data, effective_min_isr(topic).data


@pytest.mark.parametrize("name", TOPIC_NAMES)
class TestEachTopic:
    def test_replica_count_matches_prediction(
        self, experiment: Experiment, model: Model, name: str
    ) -> None:
        rf, _ = rf_and_min_isr(model, name)
        assert {len(experiment.placement[key]) for key in experiment.partitions(name)} == {rf}

    def test_racks_hold_as_many_replicas_as_predicted(
        self, experiment: Experiment, model: Model, name: str
    ) -> None:
        rf, _ = rf_and_min_isr(model, name)
        max_per_rack = max(
            max(Counter(RACKS[broker] for broker in experiment.placement[key]).values())
            for key in experiment.partitions(name)
        )
        spread = failure_formulas.predicted_spread(rf, list(zone_sizes(model).data.values()))
        assert max_per_rack == spread.lost

    def test_topic_is_readable_and_writable_before_any_failure(
        self, experiment: Experiment, model: Model, name: str
    ) -> None:
        assert failure_outcomes.is_writable(topic_of(model, name)).data
        assert experiment.partitions(name) <= experiment.healthy.writable
        assert experiment.partitions(name) <= experiment.healthy.readable

    @pytest.mark.parametrize("loss", ["without_a_broker", "without_a_rack"])
    def test_each_partition_matches_prediction(
        self, experiment: Experiment, model: Model, name: str, loss: str
    ) -> None:
        rf, isr = rf_and_min_isr(model, name)
        state: State = getattr(experiment, loss)
        for key in experiment.partitions(name):
            lost = len(state.lost.intersection(experiment.placement[key]))
            assert (key in state.writable) == failure_formulas.writes_continue(rf, isr, lost), key
            assert (key in state.readable) == failure_formulas.reads_continue(rf, lost), key

    def test_loss_of_a_broker(self, experiment: Experiment, model: Model, name: str) -> None:
        topic = topic_of(model, name)
        is_writable = experiment.partitions(name) <= experiment.without_a_broker.writable
        is_readable = experiment.partitions(name) <= experiment.without_a_broker.readable
        assert failure_outcomes.writes_survive_broker_loss(topic).data is is_writable
        assert failure_outcomes.reads_survive_broker_loss(topic).data is is_readable

    def test_loss_of_a_rack(self, experiment: Experiment, model: Model, name: str) -> None:
        topic = topic_of(model, name)
        is_writable = experiment.partitions(name) <= experiment.without_a_rack.writable
        is_readable = experiment.partitions(name) <= experiment.without_a_rack.readable
        assert failure_outcomes.writes_survive_zone_loss(topic).data is is_writable
        assert failure_outcomes.reads_survive_zone_loss(topic).data is is_readable


def test_quorum_matches_prediction(experiment: Experiment, model: Model) -> None:
    voters = quorum(model)
    assert voters is not None
    assert voters.size.data == len(VOTERS)
    assert failure_outcomes.survives_voter_loss(voters).data
    assert failure_outcomes.survives_zone_loss(voters).data
    states = (experiment.without_a_broker, experiment.without_a_rack, experiment.without_a_quorum)
    for lost, state in enumerate(states):
        assert state.has_quorum is failure_formulas.quorum_continues(len(VOTERS), lost)


LOSSES = [("broker", "6", "without_a_broker"), ("rack", "c", "without_a_rack")]


@pytest.mark.parametrize(("kind", "name", "loss"), LOSSES, ids=["a broker", "a rack"])
class TestLivePredictions:
    def test_predicts_number_of_affected_partitions(
        self, experiment: Experiment, kind: str, name: str, loss: str
    ) -> None:
        state: State = getattr(experiment, loss)
        [prediction] = [
            candidate
            for candidate in running_losses.losses(experiment.live_model)
            if (candidate.kind, candidate.name) == (kind, name)
        ]
        assert frozenset(prediction.brokers) == state.lost
        assert prediction.partitions == len(experiment.placement)
        assert prediction.offline == len(experiment.placement) - len(state.readable)
        assert prediction.refusing == len(state.readable - state.writable)
        assert prediction.quorum.data is state.has_quorum

    def test_predicts_affected_partitions(
        self, experiment: Experiment, kind: str, name: str, loss: str
    ) -> None:
        state: State = getattr(experiment, loss)
        outcomes = {
            (topic.name, part.id): running_losses.state(
                part, min_isr(topic).data, unclean_election(topic).data, state.lost
            )
            for topic in experiment.live_model.declared_topics
            for part in topic.placement.data
        }
        readable = {key for key, outcome in outcomes.items() if outcome != failure_formulas.OFFLINE}
        writable = {key for key, outcome in outcomes.items() if outcome == failure_formulas.FINE}
        assert readable == state.readable
        assert writable == state.writable


def test_the_loss_of_one_more_voter(experiment: Experiment) -> None:
    assert experiment.without_a_rack.has_quorum
    assert not experiment.without_a_quorum.has_quorum
    racks = [loss for loss in running_losses.losses(experiment.live_model) if loss.kind == "rack"]
    assert all(loss.quorum.data for loss in racks)


def test_proposed_fixes_cover_unavailable_topics(experiment: Experiment) -> None:
    unavailable = {
        topic
        for state in (experiment.without_a_broker, experiment.without_a_rack)
        for topic, _ in experiment.placement.keys() - (state.writable & state.readable)
    }
    covered = {topic for change in remedies(experiment.live_model) for topic in change.topics}
    assert unavailable <= covered
