"""Generate the snapshot of a large production cluster. The same arguments give the same file.

    python bench/snapshot.py snapshot.json
    kafkalint live --no-config --from-snapshot snapshot.json

The cluster runs Kafka 4.1 in three racks. By default it has about 10,000 topics, a group that reads
every second one, ACLs for their applications, and a few misconfigured or under-replicated topics.
"""

import sys
from collections.abc import Iterator, Sequence
from functools import cache
from heapq import nlargest
from pathlib import Path
from random import Random
from uuid import UUID

from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.versions import METADATA_LEVELS
from kafkalint.network.collection.cluster_state import LARGEST_REPLICAS
from kafkalint.readers.live import snapshot as live
from kafkalint.readers.live.snapshot import to_json

KAFKA = "4.1"
NOW_MS = 1_780_272_000_000
DAY_MS = 86_400_000
RACKS = 3
CONTROLLERS = (9001, 9002, 9003)
TEAMS = ("ads", "billing", "catalog", "fraud", "identity", "orders", "search", "shipping")
TOPIC_SIZES = {1: 150, 3: 150, 6: 200, 12: 220, 24: 140, 48: 90, 96: 40, 256: 8, 1000: 2}
"""The number of topics in a thousand that have each partition count."""

OVERRIDES: dict[str, tuple[float, Sequence[object]]] = {
    "retention.ms": (0.5, [DAY_MS // 24, *(DAY_MS * days for days in (1, 2, 3, 14, 30, 90)), -1]),
    "retention.bytes": (0.1, [gibibytes << 30 for gibibytes in (1, 5, 10, 50)]),
    "cleanup.policy": (0.25, ["compact", "compact", "delete", "compact,delete"]),
    "min.insync.replicas": (0.2, [*[2] * 18, 1, 3]),
    "compression.type": (0.1, ["lz4", "zstd", "producer"]),
    "max.message.bytes": (0.05, [2 << 20, 5 << 20, 10 << 20]),
    "segment.bytes": (0.08, [50 << 20, 256 << 20, 512 << 20]),
    "segment.ms": (0.08, [DAY_MS // 24, DAY_MS]),
    "message.timestamp.type": (0.05, ["CreateTime", "LogAppendTime"]),
    "unclean.leader.election.enable": (0.01, ["true", "false"]),
}
"""The share of topics that override each setting, and their values."""

LOG_DIRS = ("/data/1/kafka", "/data/2/kafka")
SERVER_PROPERTIES = {
    "process.roles": "broker",
    "controller.quorum.voters": ",".join(f"{n}@kafka-{n}.example.net:9093" for n in CONTROLLERS),
    "controller.listener.names": "CONTROLLER",
    "inter.broker.listener.name": "INTERNAL",
    "listeners": "INTERNAL://:9091,CLIENT://:9092",
    "listener.security.protocol.map": "INTERNAL:SSL,CLIENT:SASL_SSL,CONTROLLER:SSL",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512",
    "ssl.client.auth": "required",
    "ssl.keystore.location": "/etc/kafka/keystore.jks",
    "ssl.keystore.password": None,
    "ssl.truststore.location": "/etc/kafka/truststore.jks",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "auto.create.topics.enable": "false",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "log.dirs": ",".join(LOG_DIRS),
    "num.io.threads": "16",
    "num.replica.fetchers": "4",
}


def write(path: Path, brokers: int = 100, partitions: int = 200_000) -> None:
    """Write a snapshot as `kafkalint live --snapshot` does."""
    path.write_bytes(to_json(build(brokers, partitions)))


def build(brokers: int, partitions: int) -> live.Snapshot:
    """Return a snapshot with at least three brokers."""
    random = Random(0)
    topics = tuple(_topics(random, brokers, partitions))
    applications = {f"service-{at // 4}": topics[at : at + 4] for at in range(2, len(topics), 4)}
    members = [
        live.QuorumMember(number, _uuid(random), 9_000_000, 0, NOW_MS, NOW_MS)
        for number in (*CONTROLLERS, *range(brokers))
    ]
    unhealthy = tuple(
        live.PartitionHealth(topic.name, part.id, part.leader, part.isr)
        for topic in topics
        for part in topic.partitions
        if part.isr != part.replicas
    )
    level = METADATA_LEVELS[KAFKA]
    return live.Snapshot(
        tool="kafkalint",
        taken_at="2026-06-01T00:00:00+00:00",
        complete=True,
        bootstrap=("kafka-0.example.net:9092",),
        security_protocol="SASL_SSL",
        principal="audit",
        cluster_id="Zk3Vb1xQR0aT7mYwPn5LcA",
        controller_id=0,
        authorized_operations=("DESCRIBE", "DESCRIBE_CONFIGS"),
        features={"metadata.version": live.Feature(level, (7, level))},
        brokers=tuple(_brokers(random, brokers, topics)),
        broker_defaults={},
        quorum=live.Quorum(CONTROLLERS[0], 12, 9_000_000, (*members[:3],), (*members[3:],)),
        topics=topics,
        second_look=live.HealthRecheck(2.0, unhealthy),
        groups=tuple(_group(random, name, own[:2], brokers) for name, own in applications.items()),
        acls=tuple(_acls(applications)),
        authorizer=True,
        quotas=(live.Quota((live.QuotaEntity("user", None),), {"producer_byte_rate": 5e7}),),
        reassignments=(),
    )


def _uuid(random: Random) -> str:
    return str(UUID(int=random.getrandbits(128)))


@cache
def _defaults(scope: str) -> dict[str, live.Config]:
    definitions = (settings.definition(key, KAFKA, scope) for key in settings.keys(scope))
    return {
        entry.key: live.Config(
            entry.default, sensitive=entry.type == "password", read_only=entry.update == "read-only"
        )
        for entry in definitions
        if entry and not entry.internal
    }


def _topics(random: Random, brokers: int, partitions: int) -> Iterator[live.Topic]:
    internal = ["__transaction_state", "__consumer_offsets"]
    while partitions:
        if is_internal := bool(internal):
            name, size, factor = internal.pop(), 50, 3
            own = {"cleanup.policy": "compact", "segment.bytes": str(100 << 20)}
        else:
            name = f"{random.choice(TEAMS)}.events-{partitions}.v1"
            (size,) = random.choices([*TOPIC_SIZES], [*TOPIC_SIZES.values()])
            (factor,) = random.choices((1, 2, 3), (1, 2, 97))
            own = {
                key: str(random.choice(values))
                for key, (share, values) in OVERRIDES.items()
                if random.random() < share
            }
        size = min(size, partitions)
        partitions -= size
        configs = {
            **_defaults("topic"),
            "min.insync.replicas": live.Config("2", "STATIC_BROKER_CONFIG"),
            **{key: live.Config(value, "DYNAMIC_TOPIC_CONFIG") for key, value in own.items()},
        }
        ends = None if is_internal else {n: random.randrange(10**6, 10**8) for n in range(size)}
        placement = tuple(_partitions(random, brokers, size, factor))
        yield live.Topic(name, _uuid(random), is_internal, placement, configs, end_offsets=ends)


def _partitions(random: Random, brokers: int, size: int, factor: int) -> Iterator[live.Partition]:
    """Stripe the replicas over the racks and their brokers, from random starts, as KRaft does."""
    racks = [range(rack, brokers, RACKS) for rack in random.sample(range(RACKS), RACKS)]
    shuffled = [random.sample(rack, len(rack)) for rack in racks]
    for number in range(size):
        chosen = (shuffled[(number + replica) % RACKS] for replica in range(factor))
        replicas = tuple(rack[number % len(rack)] for rack in chosen)
        isr = replicas[:2] if random.random() < 0.0002 else replicas
        yield live.Partition(number, replicas[0], replicas, isr, (), ())


def _brokers(random: Random, count: int, topics: Sequence[live.Topic]) -> Iterator[live.Broker]:
    disks: list[list[dict[str, int]]] = [[{} for _ in LOG_DIRS] for _ in range(count)]
    for topic in topics:
        typical = random.lognormvariate(18, 1.8)
        for part in topic.partitions:
            size = int(typical * random.uniform(0.8, 1.2))
            for number in part.replicas:
                min(disks[number], key=len)[f"{topic.name}-{part.id}"] = size
    for number in range(count):
        host, rack = f"kafka-{number}.example.net", f"zone-{number % RACKS}"
        static = SERVER_PROPERTIES | {
            "node.id": str(number),
            "broker.id": str(number),
            "broker.rack": rack,
            "advertised.listeners": f"INTERNAL://{host}:9091,CLIENT://{host}:9092",
        }
        configs = _defaults("broker") | {key: _static(key, value) for key, value in static.items()}
        log_dirs = tuple(map(_log_dir, LOG_DIRS, disks[number], strict=False))
        yield live.Broker(number, host, 9092, rack, False, configs, log_dirs)


def _static(key: str, value: str | None) -> live.Config:
    default, source = _defaults("broker")[key], "STATIC_BROKER_CONFIG"
    synonyms = [live.Synonym(key, value, source)]
    if default.value is not None:
        synonyms.append(live.Synonym(key, default.value, default.source))
    return live.Config(value, source, default.sensitive, default.read_only, tuple(synonyms))


def _log_dir(path: str, sizes: dict[str, int]) -> live.LogDir:
    largest = {*nlargest(LARGEST_REPLICAS, sizes, key=sizes.__getitem__)}
    kept = {name: size for name, size in sizes.items() if name in largest or name[:2] == "__"}
    total, used = 4 << 40, sum(sizes.values())
    return live.LogDir(path, "", total, max(0, total - used), used, len(sizes), kept)


def _group(random: Random, name: str, topics: Sequence[live.Topic], brokers: int) -> live.Group:
    (count,) = random.choices((0, 1, 2, 3, 6), (1, 5, 5, 6, 3))
    members = tuple(
        live.Member(
            f"{name}-{_uuid(random)}",
            name,
            f"/10.1.{random.randrange(256)}.{random.randrange(256)}",
            assignment={t.name: (*range(number, len(t.partitions), count),) for t in topics},
        )
        for number in range(count)
    )
    offsets = []
    for topic in topics:
        for number, end in (topic.end_offsets or {}).items():
            lag, newest = random.randrange(200 if count else 500_000), NOW_MS - end % 60_000
            offsets.append(live.Offset(topic.name, number, end - lag, end, lag, end // 2, newest))
    state, assignor = ("STABLE", "range") if count else ("EMPTY", "")
    coordinator = random.randrange(brokers)
    return live.Group(
        name, state, "classic", "consumer", assignor, coordinator, members, tuple(offsets)
    )


def _acls(applications: dict[str, tuple[live.Topic, ...]]) -> Iterator[live.Acl]:
    def allow(user: str, operation: str, kind: str, name: str) -> live.Acl:
        pattern = "PREFIXED" if name.endswith(".") else "LITERAL"
        return live.Acl(kind, name, pattern, f"User:{user}", "*", operation, "ALLOW")

    yield allow("audit", "DESCRIBE", "GROUP", "*")
    for operation in ("DESCRIBE", "DESCRIBE_CONFIGS"):
        yield allow("audit", operation, "CLUSTER", "kafka-cluster")
        yield allow("audit", operation, "TOPIC", "*")
    for team, user in zip(TEAMS, applications, strict=False):
        yield allow(user, "WRITE", "TOPIC", f"{team}.")
    for user, topics in applications.items():
        yield allow(user, "READ", "GROUP", user)
        for number, topic in enumerate(topics):
            yield allow(user, "READ" if number < 2 else "WRITE", "TOPIC", topic.name)


if __name__ == "__main__":
    write(Path(sys.argv[1]))
