"""A snapshot of the cluster that `examples/vms` describes."""

from collections.abc import Mapping

from kraft_snapshots import configs, kraft
from msgspec.structs import replace
from msk_snapshots import HIDDEN, topic
from ready_clusters import example

from kafkalint.readers.live.snapshot import Config, Snapshot


def running_vms(changes: Mapping[str, Config] | None = None) -> Snapshot:
    """Return a snapshot of `examples/vms` as a running cluster, with `changes` to its settings."""
    snapshot = kraft([1, 2, 3], [1, 2, 3], {}, is_dynamic=False)
    brokers = []
    for broker in snapshot.brokers or ():
        text = example("vms")[f"kafka-{broker.id}/server.properties"]
        settings = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)
        hidden = {key: HIDDEN for key in settings if key.endswith(("super.users", "jaas.config"))}
        reported = {**configs(settings), **hidden, **(changes or {})}
        brokers.append(replace(broker, rack=settings["broker.rack"], configs=reported))
    topics = (topic("orders"), topic("__consumer_offsets"))
    return replace(snapshot, brokers=tuple(brokers), topics=topics, acls=(), authorizer=True)
