"""Checks that JMX clients outside Docker can use a published JMX port.

The port only answers with the host and the port of an RMI server, which the client then connects
to. `kafka-run-class.sh` gives that server the same port since Kafka 3.4, Confluent's images always.
"""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.regex import regex
from kafkalint.core.values import known
from kafkalint.knowledge import versions
from kafkalint.model.facts.listeners.published_ports import PublishedPort
from kafkalint.model.facts.monitoring import open_jmx_port

_RMI_PORT = regex(r"jmxremote\.rmi\.port=(\d+)")
_RMI_HOST = regex(r"(?:java\.rmi\.server\.hostname|KAFKA_JMX_HOSTNAME)=([\w.-]+)")


@check
def jmx_redirect(port: PublishedPort) -> Problems:
    """Yield the unreachable host and port to which a JMX port redirects its clients."""
    node, container = port.node, port.container
    number = open_jmx_port(node) if node is not None else known(0)
    if node is None or not number.or_else(0) or port.target.or_else(0) != number.data:
        return
    origins = (port.port.origin, *number.origins)
    configured = _RMI_PORT.search(" ".join(str(option.or_else("")) for option in node.jvm_options))
    rmi_port = int(configured[1]) if configured else number.data
    family = container.image.family if container.image else ""
    is_old = versions.at_least(node.version, "3.4").or_else(True) is False
    if configured is None and is_old and not family.startswith("cp-"):
        yield Problem("rmi-port-random", origins, number=rmi_port)
    elif rmi_port not in {mapping.published.or_else(None) for mapping in container.ports}:
        yield Problem("rmi-port-unpublished", origins, number=rmi_port)
    hosts = {
        match[1]: variable.value
        for variable in container.variables
        if (match := _RMI_HOST.search(f"{variable.name}={variable.value.or_else('x')}"))
    }
    for host, value in hosts.items():
        if host in container.names:
            yield Problem("rmi-host-internal", (*origins, *value.origins), host=host)
    # Java and Confluent's start script both default to the container's IP address.
    if not hosts and node.pod is None and not any(option.is_unknown for option in node.jvm_options):
        yield Problem("rmi-host-missing", origins)
