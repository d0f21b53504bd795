"""Record what real brokers answer to `kafkalint live`, for the tests that replay it.

    python maintenance/record_responses.py 2.7 3.9 4.4

Each cluster has three brokers with racks and an authorizer, and the client is a super user. Broker
3 is stopped, so that the ISR is smaller than the replicas. With KRaft, node 1 is the only voter.

Run it again when kafkalint's requests change. It needs Maven and JDK 17, and writes to
tests/network/recordings.
"""

import argparse
import socket
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

import msgspec
from confluent_kafka.admin import AclOperation, NewTopic, ResourcePatternType, ResourceType

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tests" / "kafka"))
sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "tests" / "support"))

from harness import consuming, topologies
from harness.acls import allow
from harness.cluster import FAST_SETTINGS, STOP_SECONDS, TIMEOUT, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.ports import LOOPBACK, free_port
from harness.zookeeper import start_zookeeper
from recorded_cluster import RECORDINGS, RecordedCluster, Recording
from startup_boundaries import JVM_OPTIONS, fetch

RACKS = {1: "zone-a", 2: "zone-b", 3: "zone-c"}
SETTINGS = {"super.users": "User:ANONYMOUS", "min.insync.replicas": "2"}
KRAFT_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"


class Recorder(RecordedCluster):
    """Forwards each request to the real broker, and keeps its response."""

    def answer(self, broker: int, name: str, request: Any) -> bytes:
        host, _, port = self.recording.addresses[broker - 1].partition(":")
        with socket.create_connection((host, int(port)), TIMEOUT) as connection:
            connection.sendall(request.encode(header=True, framed=True))
            with connection.makefile("rb") as stream:
                size = int.from_bytes(stream.read(4), "big")
                response = stream.read(size)[4:]
        self.recording.add(broker, request, response)
        return response


def _kraft_nodes(directory: Path) -> list[Node]:
    specs = [
        topologies.NodeSpec(number, "broker,controller" if number == 1 else "broker", rack)
        for number, rack in RACKS.items()
    ]
    settings = {**SETTINGS, "authorizer.class.name": KRAFT_AUTHORIZER}
    return topologies.kraft_nodes(directory, specs, settings)


def _zookeeper_brokers(directory: Path, connect: str) -> Iterator[Node]:
    for number, rack in RACKS.items():
        port = free_port()
        settings = {
            **FAST_SETTINGS,
            **SETTINGS,
            "broker.id": str(number),
            "broker.rack": rack,
            "listeners": f"PLAINTEXT://{LOOPBACK}:{port}",
            "zookeeper.connect": connect,
            "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
        }
        yield Node(number, settings, directory / f"node-{number}", port)


@contextmanager
def _running(kafka: Kafka) -> Iterator[Cluster]:
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        if kafka.release.is_at_least("3.3"):
            nodes = _kraft_nodes(directory)
        else:
            jvm = stack.enter_context(closing(Jvm(kafka, directory / "log", *JVM_OPTIONS)))
            nodes = list(_zookeeper_brokers(directory, start_zookeeper(jvm, directory)))
        yield stack.enter_context(topologies.running(Cluster(kafka, nodes)))


def record(kafka: Kafka) -> Recording:
    """Start a cluster, give it a topic, an ACL and a consumer, and read it."""
    with _running(kafka) as cluster:
        cluster.create_topics(NewTopic("orders", 1, replica_assignment=[[2, 3, 1]]))
        prefixed = ResourcePatternType.PREFIXED
        acl = allow("User:billing", AclOperation.READ, ResourceType.TOPIC, "ord", prefixed)
        cluster.create_acls([acl])
        consuming.produce(cluster, "orders", records=10)
        with closing(consuming.join_group(cluster, "billing", "classic", "orders", records=4)):
            _stop_third_broker(cluster)
            addresses = cluster.bootstrap_servers.split(",")[:2]
            recording = Recording(kafka.release.version, addresses)
            with closing(Recorder(recording)) as recorder:
                recorder.snapshot()
    return recording


def _stop_third_broker(cluster: Cluster) -> None:
    jvm = cluster.jvm_of(3)
    jvm.execute("stop", STOP_SECONDS)
    jvm.close()
    wait_until(lambda: cluster.live_brokers() == {1, 2}, "broker 3 has left")
    cluster.wait_for_metadata()


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("releases", metavar="RELEASE", nargs="+", help="such as 3.9")
    for release in parser.parse_args().releases:
        kafka = fetch(release)
        encoded = msgspec.json.encode(record(kafka), order="deterministic")
        path = RECORDINGS / f"{kafka.release.minor}.json"
        path.write_bytes(msgspec.json.format(encoded, indent=1) + b"\n")
        print(path)


if __name__ == "__main__":
    main()
