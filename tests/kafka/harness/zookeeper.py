"""Run ZooKeeper servers and ZooKeeper-mode brokers from the class path of Kafka 3.9."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

from harness.cluster import FAST_SETTINGS, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.ports import LOOPBACK, free_port
from harness.topologies import NO_SETTINGS, Settings, running


@contextmanager
def zookeeper_server(kafka: Kafka, directory: Path) -> Iterator[str]:
    """Run a standalone ZooKeeper server, and yield its "host:port"."""
    directory.mkdir(parents=True, exist_ok=True)
    with closing(Jvm(kafka, directory / "log")) as jvm:
        yield start_zookeeper(jvm, directory)


def start_zookeeper(jvm: Jvm, directory: Path) -> str:
    """Start a ZooKeeper server that runs inside `jvm`, and return its "host:port"."""
    port = free_port()
    file = directory / "zoo.cfg"
    file.write_text(
        f"dataDir={directory / 'data'}\nclientPort={port}\nclientPortAddress={LOOPBACK}\n"
        "tickTime=500\nadmin.enableServer=false\n",
        encoding="latin-1",
    )
    jvm.execute("run", "org.apache.zookeeper.server.ZooKeeperServerMain", file)
    _wait_for_port(jvm, port)
    return f"{LOOPBACK}:{port}"


@contextmanager
def ensemble(kafka: Kafka, directory: Path, size: int = 3) -> Iterator[dict[str, Jvm]]:
    """Run a ZooKeeper ensemble, and yield its servers by "host:port"."""
    numbers = range(1, size + 1)
    peers = "".join(f"server.{n}={LOOPBACK}:{free_port()}:{free_port()}\n" for n in numbers)
    with ExitStack() as stack:
        jvms = {}
        for number in numbers:
            data = directory / str(number)
            data.mkdir(parents=True)
            (data / "myid").write_text(str(number))
            port = free_port()
            file = data / "zoo.cfg"
            file.write_text(
                f"dataDir={data}\nclientPort={port}\nclientPortAddress={LOOPBACK}\n"
                f"initLimit=30\nsyncLimit=15\nadmin.enableServer=false\n{peers}",
                encoding="latin-1",
            )
            jvms[port] = stack.enter_context(closing(Jvm(kafka, data / "log")))
            jvms[port].execute("run", "org.apache.zookeeper.server.quorum.QuorumPeerMain", file)
        for port, jvm in jvms.items():
            _wait_for_port(jvm, port)
        yield {f"{LOOPBACK}:{port}": jvm for port, jvm in jvms.items()}


def is_serving(address: str) -> bool:
    """Return whether the ZooKeeper server at "host:port" serves requests."""
    host, _, port = address.partition(":")
    with socket.create_connection((host, int(port)), timeout=10) as connection:
        connection.sendall(b"srvr")
        with connection.makefile("rb") as response:
            return b"Mode: " in response.read()


def _wait_for_port(jvm: Jvm, port: int) -> None:
    def is_listening() -> bool:
        try:
            socket.create_connection((LOOPBACK, port), timeout=10).close()
        except OSError:
            return False
        return True

    wait_until(is_listening, f"ZooKeeper listens on {port} (log: {jvm.log})")


@contextmanager
def zookeeper_cluster(
    kafka: Kafka, directory: Path, brokers: int = 1, settings: Settings = NO_SETTINGS
) -> Iterator[Cluster]:
    """Run a standalone ZooKeeper server and brokers that use it."""
    with (
        zookeeper_server(kafka, directory / "zookeeper") as address,
        zookeeper_brokers(address, kafka, directory, brokers, settings) as cluster,
    ):
        yield cluster


@contextmanager
def zookeeper_brokers(
    connect: str, kafka: Kafka, directory: Path, count: int, settings: Settings = NO_SETTINGS
) -> Iterator[Cluster]:
    """Run `count` brokers that use the already running ZooKeeper at the address `connect`."""
    nodes = []
    for number in range(count):
        port = free_port()
        defaults = {
            "broker.id": str(number),
            "zookeeper.connect": connect,
            "listeners": f"PLAINTEXT://{LOOPBACK}:{port}",
            "offsets.topic.replication.factor": str(min(count, 3)),
            **FAST_SETTINGS,
        }
        nodes.append(Node(number, {**defaults, **settings}, directory / f"broker-{number}", port))
    with running(Cluster(kafka, nodes)) as cluster:
        yield cluster
