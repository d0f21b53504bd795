"""Snapshots of healthy KRaft clusters, whose nodes run on kafka-1, kafka-2 and so on."""

from collections.abc import Mapping, Sequence

from kafkalint.readers.live import snapshot

NOW = 1_700_000_060_000
BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers"
VOTERS = "controller.quorum.voters"


def node_settings(number: int, roles: str, host: str = "") -> dict[str, str]:
    """Return the settings of a healthy node with the given `process.roles`."""
    host = host or f"kafka-{number}.example.com"
    by_role = {"broker": f"PLAINTEXT://{host}:9092", "controller": f"CONTROLLER://{host}:9093"}
    return {
        "node.id": str(number),
        "process.roles": roles,
        "listeners": ",".join(by_role[role] for role in roles.split(",")),
        "controller.listener.names": "CONTROLLER",
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name": "PLAINTEXT",
        "log.dirs": "/var/lib/kafka",
        "default.replication.factor": "3",
        "offsets.topic.replication.factor": "3",
        "min.insync.replicas": "2",
    }


def configs(settings: Mapping[str, str]) -> dict[str, snapshot.Config]:
    """Return the settings as the static broker configs of a DescribeConfigs response."""
    return {key: snapshot.Config(text, "STATIC_BROKER_CONFIG") for key, text in settings.items()}


def kraft(
    brokers: Sequence[int],
    voters: Sequence[int],
    settings: Mapping[str, str],
    *,
    host: str = "",
    is_dynamic: bool = True,
) -> snapshot.Snapshot:
    """Return a snapshot with no topics and one rack per broker. The last voter leads the quorum."""
    nodes = []
    for number in brokers:
        roles = "broker,controller" if number in voters else "broker"
        broker_configs = configs({**node_settings(number, roles, host), **settings})
        nodes.append(
            snapshot.Broker(
                number, f"kafka-{number}", 9092, f"zone-{number}", False, broker_configs
            )
        )
    members = []
    for number in voters:
        endpoint = snapshot.Endpoint("CONTROLLER", host or f"kafka-{number}.example.com", 9093)
        members.append(snapshot.QuorumMember(number, "", 9, 0, NOW, NOW, (endpoint,)))
    return snapshot.Snapshot(
        complete=True,
        cluster_id="MkU3OEVBNTcwNTJENDM2Qg",
        brokers=tuple(nodes),
        topics=(),
        reassignments=(),
        quorum=snapshot.Quorum(voters[-1], 1, 9, tuple(members)),
        features={"kraft.version": snapshot.Feature(int(is_dynamic))},
    )
