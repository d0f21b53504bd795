"""Snapshots of provisioned MSK clusters. They are reconstructed, not recorded from AWS."""

from collections.abc import Collection, Mapping, Sequence

from kraft_snapshots import NOW, configs

from kafkalint.readers.live import snapshot

DOMAIN = "orders.1ab2c3.c4.kafka.eu-central-1.amazonaws.com"
LISTENERS = {
    "CLIENT": (9092, "PLAINTEXT"),
    "CLIENT_SECURE": (9094, "SSL"),
    "CLIENT_SASL_SCRAM": (9096, "SASL_SSL"),
    "CLIENT_IAM": (9098, "SASL_SSL"),
    "CLIENT_IAM_VPCE": (14001, "SASL_SSL"),
    "REPLICATION": (9093, "PLAINTEXT"),
    "REPLICATION_SECURE": (9095, "SSL"),
}
CONTROLLERS = (10001, 10002, 10003)
HIDDEN = snapshot.Config(None, "STATIC_BROKER_CONFIG", sensitive=True)
"""A sensitive setting, whose value DescribeConfigs omits."""


def broker_settings(number: int, clients: Sequence[str]) -> dict[str, str]:
    hosts = dict.fromkeys(clients, f"b-{number}.{DOMAIN}")
    hosts |= dict.fromkeys(("REPLICATION", "REPLICATION_SECURE"), f"b-{number}-internal.{DOMAIN}")
    listeners = ",".join(f"{name}://{host}:{LISTENERS[name][0]}" for name, host in hosts.items())
    protocols = [f"{name}:{LISTENERS[name][1]}" for name in hosts]
    voters = [f"{voter}@c-{voter}.{DOMAIN}:9091" for voter in CONTROLLERS]
    return {
        "node.id": str(number),
        "process.roles": "broker",
        "broker.rack": f"euc1-az{number}",
        "listeners": listeners,
        "advertised.listeners": listeners,
        "listener.security.protocol.map": ",".join([*protocols, "CONTROLLER:SSL"]),
        "inter.broker.listener.name": "REPLICATION_SECURE",
        "controller.listener.names": "CONTROLLER",
        "controller.quorum.voters": ",".join(voters),
        "sasl.enabled.mechanisms": "OAUTHBEARER,AWS_MSK_IAM",
        "log.dirs": "/kafka/datalogs/logs",
        "default.replication.factor": "3",
        "offsets.topic.replication.factor": "3",
        "min.insync.replicas": "2",
        "num.partitions": "6",
        "unclean.leader.election.enable": "false",
        "auto.create.topics.enable": "false",
    }


def topic(name: str, replicas: tuple[int, ...] = (1, 2, 3)) -> snapshot.Topic:
    partition = snapshot.Partition(0, replicas[0], replicas, replicas)
    inherited = configs({"min.insync.replicas": "2", "unclean.leader.election.enable": "false"})
    return snapshot.Topic(name, partitions=(partition,), configs=inherited)


def msk(
    *clients: str, settings: Mapping[str, str] | None = None, omitted: Collection[str] = ()
) -> snapshot.Snapshot:
    """Return a snapshot of three brokers with the listeners `clients`, read via `clients[0]`."""
    port, protocol = LISTENERS[clients[0]]
    brokers = []
    for number in (1, 2, 3):
        texts = {**broker_settings(number, clients), **(settings or {})}
        reported = configs(texts) | {
            "allow.everyone.if.no.acl.found": HIDDEN,
            "super.users": HIDDEN,
        }
        shown = {key: config for key, config in reported.items() if key not in omitted}
        host = f"b-{number}.{DOMAIN}"
        brokers.append(snapshot.Broker(number, host, port, texts["broker.rack"], configs=shown))
    voters = tuple(snapshot.QuorumMember(number, "", 9, 0, NOW, NOW) for number in CONTROLLERS)
    return snapshot.Snapshot(
        complete=True,
        bootstrap=(f"b-1.{DOMAIN}:{port}",),
        security_protocol=protocol,
        brokers=tuple(brokers),
        quorum=snapshot.Quorum(CONTROLLERS[0], 1, 9, voters),
        topics=(topic("__amazon_msk_canary"), topic("__consumer_offsets"), topic("orders")),
        groups=(snapshot.Group("amazon.msk.canary.group.broker-1", "EMPTY"),),
        authorizer=True,
        acls=(),
        reassignments=(),
    )
