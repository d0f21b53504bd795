"""Compare the predictions of `kafkalint can-stop` with the behavior of a real Kafka cluster.

    python maintenance/stop_predictions.py                                 the newest release
    python maintenance/stop_predictions.py --release 3.9 --predictions 10

Each round applies one seeded operation (reassign, shrink replicas, change min.insync.replicas,
stop or start a node), asks can-stop about a node, and stops that node cleanly or kills it. The
damage is measured without kafkalint: by an acks=all write to every partition before and after the
stop, by the leaders in the metadata, and by a metadata write for the quorum.

Needs Maven and JDK 17, and runs five JVMs on loopback. The exit status is 1 if a prediction differs
from Kafka or fewer than a third are "safe", 3 if the release cannot be fetched, and otherwise 0.
An "unknown" answer is counted, but is not a wrong prediction. If the quorum is lost, can-stop must
report that, but its partitions are only a lower bound: no controller elects leaders any more.
"""

import argparse
import json
import random
import shlex
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from pathlib import Path

import msgspec
from confluent_kafka import (
    ElectionType,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)
from confluent_kafka.admin import (
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    NewTopic,
    ResourceType,
)

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tests" / "kafka"))
sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tests" / "support"))

from harness.cluster import STOP_SECONDS, TIMEOUT, Cluster, wait_until
from harness.installation import install
from harness.java import UnavailableError
from harness.ports import LOOPBACK
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, TOOLS
from harness.tools import Tools
from harness.topologies import NodeSpec, kraft

RELEASES = {release.minor: release for release in (NEWEST, LAST_WITH_ZOOKEEPER)}
NODES = (
    NodeSpec(1, "broker,controller"),
    NodeSpec(2, "broker,controller"),
    NodeSpec(3, "broker"),
    NodeSpec(4, "broker"),
    NodeSpec(5, "controller"),
)
BROKERS = frozenset(node.id for node in NODES if "broker" in node.roles)
VOTERS = frozenset(node.id for node in NODES if "controller" in node.roles)
MAX_NODES_DOWN = 2
"""The limit before a prediction, which leaves a broker to observe after the stop."""

MIN_ISR = "min.insync.replicas"
DEFAULT_MIN_ISR = 2
SETTINGS = {
    MIN_ISR: str(DEFAULT_MIN_ISR),
    "broker.session.timeout.ms": "6000",
    "broker.heartbeat.interval.ms": "500",
    "auto.leader.rebalance.enable": "false",  # A leader must not move during a measurement.
}
TOPICS = ("a", "b", "c")
PARTITIONS_PER_TOPIC = 2
INITIAL_REPLICAS = 3

REQUEST_SECONDS = 3
WRITE_ATTEMPTS = 3
QUORUM_SECONDS = 20
"""The time without a successful metadata write after which the quorum counts as lost."""
DOUBTFUL_QUORUM = "the quorum depends on a voter that may be down"
"""The notice of can-stop for a quorum that is unknown, which its JSON cannot express."""
NO_LEADER = -1
ROW = "{:>3}  {:<9}{:<30}{:<6}{:<9}{:<10}{}"


class StopAnswer(StrEnum):
    """The answer of can-stop."""

    SAFE = "safe"
    NOT_SAFE = "not safe"
    UNKNOWN = "unknown"


ANSWER_BY_EXIT_STATUS = {0: StopAnswer.SAFE, 1: StopAnswer.NOT_SAFE, 3: StopAnswer.UNKNOWN}


@dataclass(frozen=True, order=True)
class PartitionId:
    """A topic name and a partition number."""

    topic: str
    partition: int

    def __str__(self) -> str:
        return f"{self.topic}-{self.partition}"


@dataclass(frozen=True)
class Placement:
    """The leader and the replicas of a partition, according to the metadata."""

    leader: int
    replicas: tuple[int, ...]
    in_sync: frozenset[int]

    def is_settled(self, running: frozenset[int]) -> bool:
        """Return whether Kafka has finished reacting to the nodes that stopped or started."""
        return self.leader == NO_LEADER or self.in_sync == running.intersection(self.replicas)

    def __str__(self) -> str:
        replicas = _comma_separated(self.replicas)
        in_sync = _comma_separated(sorted(self.in_sync))
        return f"leader {self.leader}, replicas {replicas}, ISR {in_sync or 'empty'}"


@dataclass(frozen=True)
class Damage:
    """The damage that a stop adds, in the JSON format of can-stop."""

    safe: bool
    offline: frozenset[PartitionId]
    refusing_writes: frozenset[PartitionId]
    quorum_lost: bool

    def __str__(self) -> str:
        effects = ["quorum lost"] if self.quorum_lost else []
        if self.offline:
            effects.append(f"offline {_comma_separated(sorted(self.offline))}")
        if self.refusing_writes:
            effects.append(f"rejecting {_comma_separated(sorted(self.refusing_writes))}")
        return "; ".join(effects) or "no damage"


@dataclass(frozen=True)
class Prediction:
    """The exit status, the output and the standard error (`notice`) of can-stop."""

    answer: StopAnswer
    damage: Damage
    notice: str


@dataclass(frozen=True)
class Observation:
    """The measured state of the cluster.

    Attributes:
        write_errors: The name of the error for each partition whose acks=all write failed.
        offline: The partitions among them that have no running leader.
    """

    placements: Mapping[PartitionId, Placement]
    write_errors: Mapping[PartitionId, str]
    offline: frozenset[PartitionId]
    has_quorum: bool

    def damage_since(self, before: Observation) -> Damage:
        """Return the damage that was not present in an earlier observation."""
        offline = self.offline - before.offline
        newly_failing = frozenset(self.write_errors.keys() - before.write_errors.keys())
        rejecting = newly_failing - self.offline
        is_safe = self.has_quorum and not offline and not rejecting
        return Damage(is_safe, offline, rejecting, quorum_lost=not self.has_quorum)

    def describe(self, partition: PartitionId) -> str:
        """Return the placement of a partition and the result of the write to it."""
        return f"{self.placements[partition]}, write {self.write_errors.get(partition, 'ok')}"


@dataclass(frozen=True)
class Round:
    """One prediction with the observations before and after the stop."""

    operation: str
    already_down: frozenset[int]
    target: int
    is_kill: bool
    prediction: Prediction
    before: Observation
    after: Observation

    @property
    def damage(self) -> Damage:
        """The damage that Kafka showed."""
        return self.after.damage_since(self.before)

    @property
    def is_wrong(self) -> bool:
        """Whether can-stop gave an answer, and it or any detail differs from Kafka."""
        if self.prediction.answer is StopAnswer.UNKNOWN:
            return False
        if self.damage.safe or self.prediction.answer is StopAnswer.SAFE:
            return self.prediction.damage != self.damage
        if self.damage.quorum_lost:
            return not self._predicts_lost_quorum()
        return self.prediction.damage != self.damage

    def _predicts_lost_quorum(self) -> bool:
        """Compare a loss of the quorum, after which the listed partitions are a lower bound."""
        predicted = self.prediction.damage
        is_reported = predicted.quorum_lost or DOUBTFUL_QUORUM in self.prediction.notice
        failing = self.damage.offline | self.damage.refusing_writes
        return is_reported and failing >= predicted.offline | predicted.refusing_writes


def _comma_separated(values: Collection[object]) -> str:
    return ",".join(map(str, values))


def _has_majority(running: frozenset[int]) -> bool:
    return 2 * len(running & VOTERS) > len(VOTERS)


def running_nodes(cluster: Cluster) -> frozenset[int]:
    """Return the IDs of the nodes whose process runs."""
    nodes = cluster.nodes.values()
    return frozenset(node.id for node in nodes if node.jvm and node.jvm.is_running)


def _running_addresses(cluster: Cluster) -> str:
    brokers = sorted(running_nodes(cluster) & BROKERS)
    return ",".join(f"{LOOPBACK}:{cluster.nodes[broker].port}" for broker in brokers)


def stop_node(cluster: Cluster, node_id: int, *, is_kill: bool) -> None:
    """End the process of a node, after a controlled shutdown unless `is_kill`."""
    jvm = cluster.jvm_of(node_id)
    if not is_kill:
        jvm.execute("stop", STOP_SECONDS)
    jvm.kill()


def fetch_placements(cluster: Cluster) -> dict[PartitionId, Placement]:
    """Return the placement of every partition in the cluster."""
    placements = {}
    for name, topic in cluster.admin.list_topics(timeout=TIMEOUT).topics.items():
        for number, partition in topic.partitions.items():
            placement = Placement(
                partition.leader, tuple(partition.replicas), frozenset(partition.isrs)
            )
            placements[PartitionId(name, number)] = placement
    return placements


def wait_until_settled(cluster: Cluster) -> None:
    """Wait until stopped brokers are fenced and running replicas are in sync."""
    running = running_nodes(cluster)

    def is_settled() -> bool:
        if cluster.live_brokers() != running & BROKERS:
            return False
        placements = fetch_placements(cluster).values()
        return all(placement.is_settled(running) for placement in placements)

    wait_until(is_settled, "the running replicas are in sync", lambda: fetch_placements(cluster))
    cluster.wait_for_metadata()


def start_nodes(cluster: Cluster, node_ids: Collection[int]) -> None:
    """Start nodes, and elect a leader for offline partitions whose replicas all run."""
    cluster.start_nodes(sorted(node_ids))
    wait_until_settled(cluster)
    running = running_nodes(cluster)
    # Kafka 4 keeps brokers that a reassignment removed as eligible leader replicas (KIP-966), and
    # then waits for them instead of electing the last leader when it returns from a crash.
    stuck = [
        TopicPartition(key.topic, key.partition)
        for key, placement in fetch_placements(cluster).items()
        if placement.leader == NO_LEADER and running.issuperset(placement.replicas)
    ]
    if stuck:
        cluster.admin.elect_leaders(ElectionType.UNCLEAN, stuck).result(TIMEOUT)
        cluster.wait_for_metadata()
        wait_until_settled(cluster)


def accepts_metadata_write(cluster: Cluster) -> bool:
    """Return whether the controllers commit a configuration change within QUORUM_SECONDS."""
    # A broker's configuration is changed through that broker, so a stopped one cannot interfere.
    broker = min(running_nodes(cluster) & BROKERS)
    deadline = time.monotonic() + QUORUM_SECONDS
    while time.monotonic() < deadline:
        # The controller may skip the write if the value is unchanged.
        new_value = str(time.time_ns() // 1000)
        entry = ConfigEntry(
            "log.retention.ms", new_value, incremental_operation=AlterConfigOpType.SET
        )
        resource = ConfigResource(ResourceType.BROKER, str(broker), incremental_configs=[entry])
        changes = cluster.admin.incremental_alter_configs(
            [resource], request_timeout=REQUEST_SECONDS
        )
        with suppress(KafkaException):
            changes[resource].result()
            return True
    return False


def write_once(cluster: Cluster, partitions: Collection[PartitionId]) -> dict[PartitionId, str]:
    """Write a record with acks=all to each partition; return the error names of failed writes."""
    errors = dict.fromkeys(partitions, "NO_DELIVERY_REPORT")

    def record_delivery(partition: PartitionId, error: KafkaError | None, _: Message) -> None:
        if error is None:
            del errors[partition]
        else:
            errors[partition] = error.name()

    settings = {
        **cluster.client_config,
        "bootstrap.servers": _running_addresses(cluster),
        "acks": "all",
        "retries": 0,
        "request.timeout.ms": REQUEST_SECONDS * 1000,
        "message.timeout.ms": REQUEST_SECONDS * 1000,
    }
    # A broker handles the requests of a connection in order: a blocked write would delay others.
    producers = {partition: Producer(settings) for partition in partitions}
    for partition, producer in producers.items():
        callback = partial(record_delivery, partition)
        producer.produce(
            partition.topic, b"probe", partition=partition.partition, on_delivery=callback
        )
    for producer in producers.values():
        producer.flush(TIMEOUT)
    return errors


def observe(cluster: Cluster) -> Observation:
    """Measure the quorum and every partition, once Kafka has reacted to the last change."""
    has_quorum = accepts_metadata_write(cluster)
    if has_quorum:
        wait_until_settled(cluster)
    placements = fetch_placements(cluster)
    running = running_nodes(cluster)
    # Without a quorum, the metadata keeps a killed broker as the leader.
    leaderless = {key for key, placement in placements.items() if placement.leader not in running}

    errors = write_once(cluster, placements)
    for _ in range(WRITE_ATTEMPTS - 1):
        # Any other error may be caused by a busy host or a leader that is still taking over.
        rejected = {key for key, error in errors.items() if error == "NOT_ENOUGH_REPLICAS"}
        inconclusive = errors.keys() - rejected - leaderless
        errors = {key: error for key, error in errors.items() if key not in inconclusive}
        errors |= write_once(cluster, inconclusive)
    return Observation(placements, errors, frozenset(errors.keys() & leaderless), has_quorum)


def predict(kafkalint: Sequence[str], cluster: Cluster, target: int) -> Prediction:
    """Run can-stop for a node; exit if it gives no answer."""
    command = [*kafkalint, "can-stop", "--no-config", "--format", "json"]
    command += ["--bootstrap", cluster.bootstrap_servers, str(target)]
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode not in ANSWER_BY_EXIT_STATUS or not done.stdout:
        raise SystemExit(f"can-stop {target} exited with {done.returncode}: {done.stderr}")
    damage = msgspec.json.decode(done.stdout, type=Damage)
    return Prediction(ANSWER_BY_EXIT_STATUS[done.returncode], damage, done.stderr.strip())


class Scenario:
    """Makes the seeded choices, and applies the operations to a cluster."""

    def __init__(self, cluster: Cluster, tools: Tools, directory: Path, seed: int) -> None:
        """Keep the reassignment plans for `tools` in `directory`."""
        self._cluster = cluster
        self._tools = tools
        self._directory = directory
        self._random = random.Random(seed)
        self._min_isr = dict.fromkeys(TOPICS, DEFAULT_MIN_ISR)

    @property
    def nodes_down(self) -> frozenset[int]:
        """The IDs of the nodes that are stopped."""
        return (BROKERS | VOTERS) - running_nodes(self._cluster)

    def create_topics(self) -> None:
        """Create the topics with a random placement."""
        for name in TOPICS:
            assignment = [
                self._random.sample(sorted(BROKERS), INITIAL_REPLICAS)
                for _ in range(PARTITIONS_PER_TOPIC)
            ]
            topic = NewTopic(name, PARTITIONS_PER_TOPIC, replica_assignment=assignment)
            self._cluster.create_topics(topic)
        wait_until_settled(self._cluster)

    def apply_operation(self) -> str:
        """Apply one of the operations that are possible now, and return its description."""
        operations: list[Callable[[], str]] = [self._change_min_isr]
        if self._partitions_in_sync(at_least=1):
            # Twice as likely, because it restores the redundancy that safe stops need.
            operations += [self._reassign, self._reassign]
        if self._partitions_in_sync(at_least=2):
            operations.append(self._shrink)
        if self.nodes_down:
            operations.append(self._start)
        if len(self.nodes_down) < MAX_NODES_DOWN:
            operations.append(self._stop)
        return self._random.choice(operations)()

    def choose_target(self, state: Observation, *, prefers_redundant: bool) -> int:
        """Return a running node; if asked for and possible, one whose stop looks harmless."""
        running = sorted(running_nodes(self._cluster))
        redundant = [node for node in running if self._looks_redundant(node, state)]
        if prefers_redundant and redundant:
            return self._random.choice(redundant)
        return self._random.choice(running)

    def choose_kill(self) -> bool:
        """Return whether the next stop is a kill rather than a controlled shutdown."""
        return self._random.choice((True, False))

    def recover(self, target: int) -> None:
        """Start the target again, or sometimes leave it as the only stopped node."""
        stays_down = self._random.random() < 1 / 3
        if stays_down and self.nodes_down == {target}:
            return
        starting = self.nodes_down if self._random.random() < 1 / 2 else {target}
        start_nodes(self._cluster, starting)

    def _looks_redundant(self, node: int, state: Observation) -> bool:
        # This estimate only steers the choice of targets. It is never compared with can-stop.
        for partition, placement in state.placements.items():
            is_at_minimum = len(placement.in_sync) <= self._min_isr[partition.topic]
            if is_at_minimum and node in placement.in_sync:
                return False
        return _has_majority(running_nodes(self._cluster) - {node})

    def _partitions_in_sync(self, *, at_least: int) -> dict[PartitionId, Placement]:
        return {
            partition: placement
            for partition, placement in sorted(fetch_placements(self._cluster).items())
            if placement.leader != NO_LEADER and len(placement.in_sync) >= at_least
        }

    def _change_min_isr(self) -> str:
        topic = self._random.choice(TOPICS)
        override = self._random.choice((None, 1, 1, 2, 3))
        value = None if override is None else str(override)
        self._cluster.configure(ResourceType.TOPIC, topic, MIN_ISR, value)
        self._min_isr[topic] = override or DEFAULT_MIN_ISR
        return f"min ISR of {topic} to {override or 'default'}"

    def _reassign(self) -> str:
        candidates = self._partitions_in_sync(at_least=1)

        def spare_replicas(partition: PartitionId) -> int:
            return len(candidates[partition].in_sync) - self._min_isr[partition.topic]

        shuffled = self._random.sample(list(candidates), len(candidates))
        partition = min(shuffled, key=spare_replicas)
        brokers = sorted(running_nodes(self._cluster) & BROKERS)
        replica_count = min(self._random.choice((3, 4)), len(brokers))
        replicas = self._random.sample(brokers, replica_count)
        self._assign(partition, replicas)
        return f"reassign {partition} to {_comma_separated(replicas)}"

    def _shrink(self) -> str:
        candidates = self._partitions_in_sync(at_least=2)
        partition = self._random.choice(list(candidates))
        in_sync = sorted(candidates[partition].in_sync)
        replica_count = self._random.randrange(1, len(in_sync))
        replicas = self._random.sample(in_sync, replica_count)
        self._assign(partition, replicas)
        return f"shrink {partition} to {_comma_separated(replicas)}"

    def _assign(self, partition: PartitionId, replicas: list[int]) -> None:
        move = {"topic": partition.topic, "partition": partition.partition, "replicas": replicas}
        plan = {"version": 1, "partitions": [move]}
        (self._directory / "plan.json").write_text(json.dumps(plan))
        self._tools.run(
            f"kafka-reassign-partitions.sh --bootstrap-server {_running_addresses(self._cluster)} "
            "--reassignment-json-file plan.json --execute",
            self._directory,
        )
        wait_until(
            lambda: fetch_placements(self._cluster)[partition].replicas == tuple(replicas),
            f"{partition} has the replicas {replicas}",
            lambda: fetch_placements(self._cluster)[partition],
        )

    def _start(self) -> str:
        node = self._random.choice(sorted(self.nodes_down))
        start_nodes(self._cluster, {node})
        return f"start {node}"

    def _stop(self) -> str:
        running = running_nodes(self._cluster)
        candidates = [node for node in sorted(running) if _has_majority(running - {node})]
        node = self._random.choice(candidates)
        is_kill = self.choose_kill()
        stop_node(self._cluster, node, is_kill=is_kill)
        return _describe_stop(node, is_kill=is_kill)


def _describe_stop(node: int, *, is_kill: bool) -> str:
    return f"kill {node}" if is_kill else f"stop {node}"


def run_rounds(
    cluster: Cluster, scenario: Scenario, kafkalint: Sequence[str], count: int
) -> Iterator[Round]:
    """Yield `count` rounds, steering the targets so that about half of the stops are harmless."""
    scenario.create_topics()
    harmless_stops = 0
    for number in range(1, count + 1):
        operation = scenario.apply_operation()
        before = observe(cluster)
        if not before.has_quorum:
            raise SystemExit(f"The controllers accept no write after: {operation}")
        already_down = scenario.nodes_down
        target = scenario.choose_target(before, prefers_redundant=2 * harmless_stops < number)
        is_kill = scenario.choose_kill()

        prediction = predict(kafkalint, cluster, target)
        stop_node(cluster, target, is_kill=is_kill)
        after = observe(cluster)

        result = Round(operation, already_down, target, is_kill, prediction, before, after)
        yield result
        if result.damage.safe:
            harmless_stops += 1
        if number < count:
            scenario.recover(target)


def print_round(number: int, result: Round) -> None:
    """Print the row of a round, and the measurements if the prediction is wrong."""
    answer = result.prediction.answer
    status = "-" if answer is StopAnswer.UNKNOWN else "ok"
    if result.is_wrong:
        status = "DIFFERS"
    down = _comma_separated(sorted(result.already_down)) or "-"
    stop = _describe_stop(result.target, is_kill=result.is_kill)
    lines = [ROW.format(number, status, result.operation, down, stop, answer, result.damage)]
    details = result.prediction.notice.splitlines()
    if result.is_wrong:
        details.append(f"predicted: {result.prediction.damage}")
        for partition in sorted(result.before.placements):
            before = result.before.describe(partition)
            after = result.after.describe(partition)
            details.append(f"{partition}: {before} -> {after}")
    lines += [f"{'':<14}{detail}" for detail in details]
    print("\n".join(lines), flush=True)


def summarize(results: Sequence[Round], seconds: float) -> bool:
    """Print the totals; return whether no prediction is wrong and enough of them are "safe"."""
    answers = Counter(result.prediction.answer for result in results)
    wrong = Counter(result.prediction.answer for result in results if result.is_wrong)
    print(f"\n{len(results)} predictions in {seconds:.0f} s")
    for answer in (StopAnswer.SAFE, StopAnswer.NOT_SAFE):
        print(f"  {answer}: {answers[answer]} ({wrong[answer]} wrong)")
    print(f"  {StopAnswer.UNKNOWN}: {answers[StopAnswer.UNKNOWN]}")

    coverage = {
        "kills": sum(result.is_kill for result in results),
        "another node down": sum(bool(result.already_down) for result in results),
        "offline partitions": sum(bool(result.damage.offline) for result in results),
        "rejected writes": sum(bool(result.damage.refusing_writes) for result in results),
        "quorum lost": sum(result.damage.quorum_lost for result in results),
    }
    print("Rounds with " + ", ".join(f"{name}: {count}" for name, count in coverage.items()))
    has_enough_safe = 3 * answers[StopAnswer.SAFE] >= len(results)
    if not has_enough_safe:
        print('Fewer than a third of the predictions are "safe".')
    return has_enough_safe and not wrong


def parse_arguments() -> argparse.Namespace:
    """Return the command-line options."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "--release", choices=RELEASES, default=NEWEST.minor, help="default: %(default)s"
    )
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    parser.add_argument(
        "--predictions", type=int, default=30, metavar="COUNT", help="default: %(default)s"
    )
    parser.add_argument(
        "--kafkalint",
        type=shlex.split,
        default=[sys.executable, "-m", "kafkalint"],
        metavar="COMMAND",
        help="the command to check; default: this interpreter with -m kafkalint",
    )
    arguments = parser.parse_args()
    if arguments.predictions < 1:
        parser.error("--predictions must be at least 1")
    return arguments


def main() -> int:
    """Run the rounds and return the exit status."""
    arguments = parse_arguments()
    try:
        kafka = install(RELEASES[arguments.release])
        tools_installation = install(TOOLS)
    except UnavailableError as error:
        print(error, file=sys.stderr)
        return 3

    print(f"Kafka {kafka.release}, seed {arguments.seed}")
    print(f"Brokers {_comma_separated(sorted(BROKERS))}; voters {_comma_separated(sorted(VOTERS))}")
    print(ROW.format("", "", "operation", "down", "target", "can-stop", "Kafka"), flush=True)
    start = time.monotonic()
    results: list[Round] = []
    with (
        tempfile.TemporaryDirectory() as scratch,
        kraft(kafka, Path(scratch), NODES, SETTINGS) as cluster,
    ):
        directory = Path(scratch)
        tools = Tools(tools_installation, directory)
        scenario = Scenario(cluster, tools, directory, arguments.seed)
        for result in run_rounds(cluster, scenario, arguments.kafkalint, arguments.predictions):
            results.append(result)
            print_round(len(results), result)
    return 0 if summarize(results, time.monotonic() - start) else 1


if __name__ == "__main__":
    sys.exit(main())
