"""Whether JMX clients outside Docker can use a published JMX port.

The port only answers with the host and the port of an RMI server, which the client then connects
to. `kafka-run-class.sh` gives that server the same port since Kafka 3.4, Confluent's images always.
"""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.listeners.published_ports import PublishedPort, published_as
from kafkalint.facts.monitoring.metrics_pipeline import open_jmx_port
from kafkalint.kafka import versions
from kafkalint.regex import regex
from kafkalint.values import Value, known

_RMI_PORT = regex(r"jmxremote\.rmi\.port=(\d+)")
_RMI_HOST = regex(r"(?:java\.rmi\.server\.hostname|KAFKA_JMX_HOSTNAME)=([\w.-]+)")
_OWN_ADDRESS = "the container's IP address, which only the Docker host can reach, and only on Linux"
"""Java's default for `java.rmi.server.hostname`, which Confluent's start script sets, too."""


@fact
def jmx_detour(port: PublishedPort) -> Value[str]:
    """The host or port to which the JMX port leads clients in vain; "" if they can use it."""
    node, container = port.node, port.container
    number = open_jmx_port(node) if node is not None else known(0)
    if node is None or not number.or_else(0) or port.target.or_else(0) != number.data:
        return known("", port.anchor)
    options = " ".join(str(option.or_else("")) for option in node.jvm_options)
    written = _RMI_PORT.search(options)
    family = container.image.family if container.image else ""
    is_old = versions.at_least(node.version, "3.4").or_else(True) is False
    places = (port.port.origin, *number.origins)
    if written is None and is_old and not family.startswith("cp-"):
        return known("a second, random port", *places)
    second = int(written[1]) if written else number.data
    hosts = []
    for variable in container.variables:
        host = _RMI_HOST.search(f"{variable.name}={variable.value.or_else('x')}")
        if host and host[1] in container.names:
            text = f"the host name {host[1]}, which only containers resolve"
            return known(text, *places, *variable.value.origins)
        hosts += [host] if host else []
    shown = {each.published.or_else(None) for each in container.ports}
    if second in shown:
        is_open = any(option.is_unknown for option in node.jvm_options)
        text = "" if hosts or is_open or node.pod is not None else _OWN_ADDRESS
        return known(text, *places)
    if second == number.data:
        return known(f"port {second}, but the host publishes {published_as(port)}", *places)
    return known(f"port {second}, which is not published", *places)
