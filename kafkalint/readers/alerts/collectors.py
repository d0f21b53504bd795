"""Exporters and agent checks in any manifest, Compose file, values file or systemd unit.

Source for Datadog: docs.datadoghq.com/containers, "Integrations" for Kubernetes and for Docker.
"""

import posixpath
from collections.abc import Iterator, Sequence
from dataclasses import replace

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, known
from kafkalint.knowledge import signals
from kafkalint.model.addresses import Address
from kafkalint.model.exporter_options import EXPORTER, SERVER, ExporterOptions, parse_options
from kafkalint.model.inputs import Caveat
from kafkalint.model.monitoring import Collector
from kafkalint.model.nodes import MAX_VALUE_LENGTH
from kafkalint.readers.alerts import exporter_charts
from kafkalint.syntax.comments import without_comments
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace

GENERIC_EXPORTERS = ("", "jmx", "node_exporter")
"""Exporters that may watch any program."""
_ADDRESS = regex(r"(?<![\w.}-])([\w.-]{1,253}):(\d{1,5})(?![\w.])")
_DATADOG_KEY = regex(
    r"(?:ad\.datadoghq\.com/[^/=]+|com\.datadoghq\.ad)\.(?:checks|check_names|instances)\b"
)
_DATADOG_BROKER_CHECK = regex(r'"(?:kafka|confluent_platform|jmx|is_jmx)"')
_CHART_SWITCHES = {("replicaCount",): "0", ("serviceMonitor", "enabled"): "false"}
_COMMAND_KEYS = ("entrypoint", "command", "args")
"""In the order in which Compose and Kubernetes join them."""
_START = regex(
    r"(?m)^ExecStart=(?P<command>(?P<program>\S++)(?:.*\\\r?\n(?:[ \t]*[#;].*\n)*+)*+.*)"
)
_COMMENT_LINE = regex(r"(?m)^[ \t]*[#;].*")
_LINE = regex(r"(?m)^(?:.*\\\r?\n)*+.+")
"""A line with its continuations."""
_OVERRIDE_FILE = regex(r"\.(?:conf|ya?ml)(?:\.j2)?\Z")


def read(nodes: Sequence[Mapping], *, is_final: bool = False) -> Iterator[Collector]:
    """Yield the collectors among all mappings of a file, which are in document order.

    `is_final` is true if no template, overlay or other values may change their options.
    """
    stopped: set[int] = set()
    for node in nodes:
        if id(node) in stopped:
            continue
        if _is_stopped(node):
            stopped.update(map(id, node.all()))
            continue
        yield from _datadog_checks(node)
        for entry in node:
            if isinstance(entry.value, Scalar) and "\nExecStart=" in entry.value.text:
                yield from read_script(entry.value.embedded_text())
        for collector in (*_program(node, is_final), *_configurations(node, is_final)):
            yield _with_chart_switches(collector, node)


def _configurations(node: Mapping, is_final: bool) -> Iterator[Collector]:
    """Yield the exporters that a key of their configuration identifies."""
    if options := exporter_charts.options(node, is_final=is_final):
        yield _collector(EXPORTER, options.origins[0], options.servers, options)
    for key, entry in node.entries.items():
        # The OpenTelemetry Collector names its receivers TYPE or TYPE/NAME.
        exporter = signals.address_keys().get(key.partition("/")[0])
        if exporter:
            yield _collector(exporter, entry.origin, _addresses(_text(entry.value)))


def _with_chart_switches(collector: Collector, release: Mapping) -> Collector:
    """Return the collector as doubtful if its values switch off its pods or their monitor."""
    for node in release.all():
        for keys, off in _CHART_SWITCHES.items():
            switch = node.scalar(*keys)
            if switch is not None and switch.text == off:
                reason = Caveat(".".join(keys), switch.origin).reason
                return replace(collector, unknown_cluster_reason=reason)
    return collector


def read_unit(text: Text, *, is_final: bool) -> Iterator[Collector]:
    """Yield the exporter that a systemd unit starts.

    `is_final` is true if no drop-in may replace its command.
    """
    # Only the last command counts: an earlier one has to be reset.
    for start in list(_START.finditer(text.content))[-1:]:
        command = _COMMENT_LINE.sub("", start["command"])
        exporter = EXPORTER if SERVER in command else signals.exporter_called(start["program"])
        if exporter not in GENERIC_EXPORTERS:
            origin = Lines(text).origin(*start.span("program"))
            options = parse_options(known(command, origin), is_final=is_final)
            yield _collector(exporter, origin, _addresses(command), options)


def read_script(text: Text) -> Iterator[Collector]:
    """Yield each kafka_exporter in a script as doubtful, because nothing shows that it runs."""
    if SERVER not in text.content:
        return
    for line in _LINE.finditer(without_comments(text.content, "script.sh")):
        if SERVER not in line[0]:
            continue
        origin = Lines(text).origin(*line.span())
        options = parse_options(known(line[0], origin), is_final=False)
        collector = _collector(EXPORTER, origin, _addresses(line[0]), options)
        location = f"{origin.path}:{origin.line}"
        reason = phrase("monitoring.may-collect", name=EXPORTER, location=location)
        yield replace(collector, unknown_cluster_reason=reason)


def may_replace_command(path: str, workspace: Workspace) -> bool:
    """Return whether a drop-in or a Compose override beside a file may start its exporter."""
    directory = posixpath.dirname(path)
    others = (*workspace.list(directory), *workspace.list(f"{path.removesuffix('.j2')}.d"))
    return any(
        file_search.mentions(other, lambda text: SERVER in text, workspace)
        for other in others
        if other != path and _OVERRIDE_FILE.search(other)
    )


def _is_stopped(node: Mapping) -> bool:
    replicas = node.word("replicas") or node.word("deploy", "replicas")
    return replicas == "0" or "false" in (node.word("enabled"), node.word("installed"))


def _program(node: Mapping, is_final: bool) -> Iterator[Collector]:
    """Yield the exporter that a container or a Helm release runs."""
    name = node.scalar("image") or node.scalar("chart") or node.scalar("chart", "spec", "chart")
    if name is None:
        return
    exporter = signals.exporter_called(name.text)
    if exporter in GENERIC_EXPORTERS:
        return
    addresses = _addresses(_text(node))
    is_compose_service = "image" in node and "name" not in node
    if is_compose_service and "networks" not in node:
        # The default network of its project resolves no service of another one.
        addresses = [address for address in addresses if "." in address.host]
    options = _container_options(node, name, is_final) if "image" in node else None
    yield _collector(exporter, name.origin, addresses, options)


def _container_options(container: Mapping, image: Scalar, is_final: bool) -> ExporterOptions | None:
    entries = [container.entries[key] for key in _COMMAND_KEYS if key in container]
    text = " ".join(_text(entry.value) for entry in entries)
    origin = entries[-1].origin if entries else image.origin
    is_changed = "build" in container or "extends" in container
    return parse_options(known(text, origin), image.text, is_final=is_final and not is_changed)


def _datadog_checks(node: Mapping) -> Iterator[Collector]:
    """Yield the Kafka checks in the annotations of a pod or the labels of a container."""
    settings = [entry.value for entry in node if _DATADOG_KEY.match(entry.key.text)]
    settings += [item for item in node.sequence("labels") or () if _DATADOG_KEY.match(_text(item))]
    if not settings:
        return
    text = " ".join(map(_text, settings))
    origin = settings[0].origin
    if _DATADOG_BROKER_CHECK.search(text):
        yield Collector("Datadog", origin, exporter=signals.DATADOG_BROKER_CHECK, is_local=True)
    if '"kafka_consumer"' in text:
        yield Collector(
            "Datadog",
            origin,
            exporter=signals.DATADOG_CONSUMER_CHECK,
            addresses=tuple(_addresses(text)),
            is_local="%%host%%" in text,
        )


def _collector(
    exporter: str,
    origin: Origin,
    addresses: Sequence[Address],
    options: ExporterOptions | None = None,
) -> Collector:
    return Collector(
        exporter, origin, exporter=exporter, addresses=tuple(addresses), options=options
    )


def _text(node: Node) -> str:
    return " ".join(child.text for child in node.all() if isinstance(child, Scalar))


def _addresses(text: str) -> list[Address]:
    addresses = []
    for host, port in _ADDRESS.findall(text[:MAX_VALUE_LENGTH]):
        if not host.isdigit():  # a published port
            addresses.append(Address(host.lower(), port))
    return addresses
