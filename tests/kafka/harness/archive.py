"""Create the JVM's class data sharing archive, which makes Kafka start faster."""

import contextlib
import tempfile
from pathlib import Path

from harness.installation import Kafka
from harness.jvm import HarnessError, Jvm
from harness.locks import exclusive_lock
from harness.ports import LOOPBACK, free_port

CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg"
TIMEOUT = 120


def create_class_archive(kafka: Kafka) -> None:
    """Create the archive, if it is missing, by starting and stopping a node. Ignore failures."""
    with exclusive_lock(f"archive-{kafka.release}"):
        if not kafka.archive.exists():
            _record_loaded_classes(kafka)


def _record_loaded_classes(kafka: Kafka) -> None:
    with tempfile.TemporaryDirectory(dir=kafka.archive.parent) as temporary:
        archive = Path(temporary) / kafka.archive.name
        client_port = free_port()
        client = Path(temporary) / "client.properties"
        client.write_text(f"bootstrap.servers={LOOPBACK}:{client_port}\n", encoding="latin-1")
        settings = _minimal_properties(Path(temporary) / "data", client_port)
        properties = Path(temporary) / "server.properties"
        properties.write_text(settings, encoding="latin-1")
        with contextlib.suppress(HarnessError, OSError):
            jvm = Jvm(kafka, Path(temporary) / "log", f"-XX:ArchiveClassesAtExit={archive}")
            jvm.execute("format", "-t", CLUSTER_ID, "-c", properties)
            jvm.execute("start", properties, TIMEOUT, seconds=TIMEOUT + 30)
            jvm.execute("connect", client)  # loads the classes that Kafka's tools need
            jvm.execute("stop", TIMEOUT, seconds=TIMEOUT + 30)
            jvm.close(seconds=TIMEOUT)
            archive.rename(kafka.archive)


def _minimal_properties(data: Path, client_port: int) -> str:
    controller_port = free_port()
    return (
        "process.roles=broker,controller\nnode.id=1\ncontroller.listener.names=CONTROLLER\n"
        f"controller.quorum.voters=1@{LOOPBACK}:{controller_port}\nlog.dirs={data}\n"
        f"listeners=PLAINTEXT://{LOOPBACK}:{client_port},CONTROLLER://{LOOPBACK}:{controller_port}\n"
    )
