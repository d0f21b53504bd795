"""Values that older versions of bitnami/kafka accept, but with which their pods cannot work.

Source: statefulset.yaml and scripts-configmap.yaml of bitnami/kafka and bitnami/zookeeper;
kafka_initialize and zookeeper_initialize of their images.
"""

from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import NamedTuple

from kafkalint.core.values import Value, absent, all_origins, known
from kafkalint.knowledge.charts import Version
from kafkalint.knowledge.startup import StartupError
from kafkalint.model import Node
from kafkalint.model.kubernetes.objects import Field
from kafkalint.model.kubernetes.resources import UnboundPort
from kafkalint.readers.helm.chart_values import ChartValues

_NAMED_LISTENERS_SINCE = (11, 0, 0)
_PORT_MAPS_SINCE = (15, 0, 0)
"""The first version with service.ports, and with containerSecurityContext enabled by default."""
_BINDS_CONTAINER_PORTS_SINCE = (20, 0, 3)
_GENERATES_VOTERS_SINCE = (22, 1, 2)
_ADVERTISES_CONTAINER_PORTS_SINCE = (24, 0, 0)
_FIXED_CLIENT_PORT = 9092
_OTHER_ADDRESSES = ("advertisedListeners", "config", "existingConfigmap", "sidecars")
"""Values that replace the advertised addresses, or may open further ports in the pod."""


class _Server(NamedTuple):
    """A program whose start script writes a configuration file.

    Attributes:
        since: The first version of bitnami/kafka that applies its containerSecurityContext.
        until: The first version that mounts a writable volume for the file.
        final_files: The values that mount a file which the script leaves as it is.
    """

    prefix: str
    file: PurePosixPath
    since: Version
    until: Version
    final_files: tuple[str, ...] = ()


_SERVERS = {
    "kafka": _Server(
        "", PurePosixPath("/opt/bitnami/kafka/config/server.properties"), (14, 5, 0), (24, 0, 0)
    ),
    "zookeeper": _Server(
        "zookeeper.",
        PurePosixPath("/opt/bitnami/zookeeper/conf/zoo.cfg"),
        since=(14, 7, 1),
        until=(27, 0, 0),
        final_files=("zookeeper.configuration", "zookeeper.existingConfigmap"),
    ),
}


def read_only_errors(values: ChartValues, software: str) -> Iterator[StartupError]:
    """Yield an error if a read-only root keeps the image from writing its configuration."""
    server = _SERVERS[software]
    if not server.since <= values.chart.newest < server.until:
        return
    context = values.field(f"{server.prefix}containerSecurityContext")
    is_read_only = context.get("readOnlyRootFilesystem").boolean()
    is_enabled = context.get("enabled").boolean()
    if is_enabled.is_absent:
        is_enabled = known(software == "zookeeper" or values.chart.newest >= _PORT_MAPS_SINCE)
    if not is_read_only.is_true or not is_enabled.is_true:
        return

    repository = values.text(f"{server.prefix}image.repository").or_else("")
    is_original = repository.endswith((f"bitnami/{software}", f"bitnamilegacy/{software}"))
    if not is_original or not _starts_as_usual(values, server.prefix):
        return
    if any(_may_be_set(values.field(path)) for path in server.final_files):
        return
    if not _may_mount(values.field(f"{server.prefix}extraVolumeMounts"), server.file):
        details = {"key": f"{server.prefix}containerSecurityContext", "major": server.until[0]}
        directory = str(server.file.parent)
        yield StartupError("chart-root-read-only", directory, is_read_only.origins, details)


def _may_mount(mounts: Field, file: PurePosixPath) -> bool:
    if _is_hidden(mounts):
        return True
    return any(file.is_relative_to(mount.get("mountPath").word or "/") for mount in mounts.items())


def _starts_as_usual(values: ChartValues, prefix: str) -> bool:
    """Return whether all values are known, and the chart's own script starts the image."""
    if values.unseen or not values.flag(f"{prefix}diagnosticMode.enabled").is_false:
        return False
    command = values.field(f"{prefix}command")
    words = [item.word for item in command.items()]
    return command.is_absent or words == ["/scripts/setup.sh"]


def _may_be_set(field: Field) -> bool:
    return field.is_filled or bool(field.word or field.reason)


def _is_hidden(items: Field) -> bool:
    """Return whether a template or a variable may supply the items of a list."""
    return items.is_open or bool(items.word)


def unbound_ports(values: ChartValues, node: Node) -> Iterator[UnboundPort]:
    """Yield the ports that the chart advertises under the pods' names, but does not bind."""
    if not _NAMED_LISTENERS_SINCE <= values.chart.newest < _ADVERTISES_CONTAINER_PORTS_SINCE:
        return
    if not _starts_as_usual(values, "") or _is_hidden(values.field("extraEnvVars")):
        return
    if "advertised.listeners" in node.settings:
        return
    if any(_may_be_set(values.field(path)) for path in _OTHER_ADDRESSES):
        return
    for listener in node.explicit_listeners or ():
        key = _advertised_key(values, node, listener.name)
        advertised = values.number(key) if key else absent()
        bound = _bound_port(values, listener.name)
        if advertised.is_known and bound.is_known and advertised.data != bound.data:
            written = [port for port in (advertised, bound) if not port.is_default]
            yield UnboundPort(listener.name, key, advertised.data, bound.data, all_origins(written))


def _advertised_key(values: ChartValues, node: Node, listener: str) -> str:
    """Return the path of the value with the port that follows a pod's name, or ""."""
    if values.chart.newest < _PORT_MAPS_SINCE:
        return "service.port" if listener == "CLIENT" else ""
    if listener == "CONTROLLER":
        has_voters = "controller.quorum.voters" in node.settings or bool(node.unread)
        is_voter = "controller" in node.settings.get("process.roles", absent()).or_else("")
        if has_voters or not is_voter or values.chart.oldest < _GENERATES_VOTERS_SINCE:
            return ""
    return "" if listener == "EXTERNAL" else f"service.ports.{listener.lower()}"


def _bound_port(values: ChartValues, listener: str) -> Value[int]:
    """Return the port on which a listener listens; absent if the possible versions differ."""
    configured = values.number(f"containerPorts.{listener.lower()}")
    if values.chart.oldest >= _BINDS_CONTAINER_PORTS_SINCE:
        return configured
    earlier = values.number("service.ports.internal")
    if listener == "CLIENT":
        earlier = known(_FIXED_CLIENT_PORT)
    if values.chart.newest < _BINDS_CONTAINER_PORTS_SINCE or earlier.equals(configured):
        return earlier
    return absent()
