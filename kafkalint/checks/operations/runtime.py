"""Checks of how nodes are run: memory, restarts, shutdown, logs, limits and manifests.

Kafka's documentation on its operating system has the system limits. Java raises the soft limit of
open files to the hard one when it starts, so only the hard one counts.
"""

from collections.abc import Iterable, Iterator
from dataclasses import field
from typing import Any

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.containers.startup import tool_probes
from kafkalint.checks.containers.variables import EnvironmentVariable, family_of, opened_port
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Provenance, Value, absent, all_origins, known, unknown
from kafkalint.model import Cluster, Entity, Node, RelatedService, platform_of
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.amounts import format_bytes
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

_SMALLEST_HEAP = 10**9
"""-Xmx1000m is common for the 1 GB of Kafka's own start script."""
_HEAP_OF_TOOL = 256 << 20
"""-Xmx256M of kafka-run-class.sh, if KAFKA_HEAP_OPTS does not give it the broker's own."""
# Our choice, below the 6 GB that suffice according to Confluent's "Running Kafka in Production".
_PRODUCTION_HEAP = 4 << 30

# Our choice, which equals the default grace period of Kubernetes.
_MIN_STOP_SECONDS = 30

_ENDLESS = ("org.apache.log4j.DailyRollingFileAppender", "org.apache.log4j.FileAppender")
"""Log4j 1 never deletes what these write: only RollingFileAppender has a MaxBackupIndex."""


_DEFAULT_HEAP = 1 << 30
"""-Xmx1G of kafka-server-start.sh, used if KAFKA_HEAP_OPTS is not set."""
_HEAP = regex(r"-Xmx(\d{1,18})([kKmMgGtT]?)")
_SHARE = regex(r"-XX:MaxRAMPercentage=(\d{1,3})")
_UNITS = {"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30, "t": 1 << 40}

_GC_LOG = regex(r"-Xloggc:.*-XX:\+PrintGC(?:Date|Time)Stamps|-Xlog:gc\S*:file=\S*filecount=0\b")
"""GC log options without rotation. The first is for Java 8; later versions rotate by default."""


_MIN_MEMORY_LIMIT = 6 << 20
"""Docker rejects a lower limit (linuxMinMemory in moby's daemon), and no JVM starts within one."""
_MIN_OPEN_FILES = 100_000
_UNLIMITED = 1 << 62


@check
def memory(node: Node) -> Problems:
    """Yield the problems of a broker's memory request, memory limit and heap size."""
    # This rule runs on brokers, so it reports controllers and ZooKeeper servers through them.
    for member in filter(_has_unusable_limit, (node, *_other_nodes(node.cluster))):
        limit = memory_limit(member)
        example = "8Gi" if platform_of(node.cluster).runs_on_kubernetes else "8G"
        other = "" if member is node else member.name
        size = _size(limit.data)
        yield Problem("limit-too-small", limit.origins, other=other, limit=size, example=example)
    if _has_unusable_limit(node):
        return
    if node.reserves_memory.is_false:
        yield _problem("memory-not-requested", node, node.reserves_memory)
    yield from _limit_problems(node, heap_bytes(node))
    yield from _heap_problems(node, heap_bytes(node))


@once
def _other_nodes(cluster: Cluster) -> list[Node]:
    all_brokers = set(brokers(cluster))
    return [node for node in cluster.nodes if node not in all_brokers]


def _has_unusable_limit(node: Node) -> bool:
    return 0 < memory_limit(node).or_else(0) < _MIN_MEMORY_LIMIT


def _limit_problems(node: Node, heap: Value[int]) -> Problems:
    size = heap.need()
    limit = memory_limit(node)
    if limit.is_unknown:
        yield limit
    if not limit.is_known:
        return
    shown = _size(limit.data)
    if size >= limit.data:
        yield _problem("heap-exceeds-limit", node, limit, heap, limit=shown)
    elif 2 * size > limit.data and (inheriting := _probes_with_heap(node, heap)):
        yield _problem("healthcheck-inherits-heap", node, *inheriting, heap, limit, limit=shown)
    elif not _fits(size, limit):
        yield _problem("limit-close-to-heap", node, limit, heap, limit=shown)


def _probes_with_heap(node: Node, heap: Value[int]) -> list[Value[str]]:
    """Return the commands that inherit the KAFKA_HEAP_OPTS which sets the broker's heap."""
    return [
        probe.command
        for probe in tool_probes(node)
        if (options := probe.inherited.get("KAFKA_HEAP_OPTS"))
        and not {*heap.origins}.isdisjoint(options.value.origins)
    ]


def _heap_problems(node: Node, heap: Value[int]) -> Problems:
    buffer = effective(node, "log.cleaner.dedupe.buffer.size")
    has_cleaner = effective(node, "log.cleaner.enable").or_else(False)
    if has_cleaner and buffer.is_known and heap.data <= buffer.data:
        yield _problem("heap-below-cleaner-buffer", node, heap, buffer, buffer=_size(buffer.data))
    elif heap.data < _SMALLEST_HEAP:
        yield _problem("heap-too-small", node, heap)


def _problem(code: str, node: Node, *causes: Value[object], **values: Any) -> Problem:
    """Return a problem with the heap and limit to set, which all problems of a broker share."""
    heap = heap_bytes(node).or_else(_PRODUCTION_HEAP)
    target = _suitable_heap(node)
    keeps_limit = target != heap and _fits(target + _HEAP_OF_TOOL, memory_limit(node))
    if any(tool_probes(node)) and memory_limit(node).or_else(2 * target) < 2 * target:
        keeps_limit = False  # The health check inherits the new heap.
    units = platform_of(node.cluster).memory_units
    limit = ""
    if node.container is not None and heap_bytes(node).is_known and not keeps_limit:
        limit = _quantity(2 * target, *units)
    xmx = _quantity(target, "m", "g")
    return Problem(
        code,
        all_origins(causes),
        heap=heap_bytes(node).map(_size) if heap_bytes(node) in causes else None,
        xmx=xmx,
        memory=_quantity(max(2 * target, memory_limit(node).or_else(0)), *units),
        new_heap_options="" if target == heap else f"-Xms{xmx} -Xmx{xmx}",
        new_limit=limit,
        **values,
    )


def _fits(heap: int, limit: Value[int]) -> bool:
    # Our choice: 20% of the limit remains for metaspace, thread stacks and direct buffers.
    return not limit.is_known or heap <= limit.data * 8 // 10


def _suitable_heap(node: Node) -> int:
    heap: int = heap_bytes(node).or_else(_PRODUCTION_HEAP)
    if heap >= _SMALLEST_HEAP:
        return heap
    return _PRODUCTION_HEAP if platform_of(node.cluster).runs_on_hosts else _DEFAULT_HEAP


def _quantity(size: int, mebi: str, gibi: str) -> str:
    mebibytes = -(-size >> 20)
    return f"{mebibytes}{mebi}" if mebibytes % 1024 else f"{mebibytes // 1024}{gibi}"


def _size(number: int) -> str:
    # So little memory is a number that lacks its unit, so it is shown as written.
    return format_bytes(number, is_short=True) if number >= 1 << 20 else f"{number} bytes"


@check
def shutdown(node: Node) -> Problems:
    """Yield the problems that keep a broker from shutting down cleanly."""
    controlled = effective(node, "controlled.shutdown.enable")
    if controlled.is_false:
        yield Problem("controlled-shutdown-disabled", controlled.origins)
    seconds = stop_seconds(node)
    if seconds.is_absent:
        return
    if seconds.need() < _MIN_STOP_SECONDS:
        yield Problem("grace-period-short", seconds.origins, seconds=seconds)


@check
def parallel_restart(service: RelatedService) -> Problems:
    """Yield the Ansible plays that restart all brokers at once."""
    for hosts in service.host_setup.parallel_hosts:
        yield Problem("serial-missing", hosts.origins, hosts.data)


@check
def unbounded_logs(service: RelatedService) -> Problems:
    """Yield the log files that a Log4j configuration or Ansible task lets grow forever."""
    setup = service.host_setup
    if setup.default_log4j:
        yield Problem("default-log4j", [setup.default_log4j])
    if keys := tuple(_unbounded_appenders(service)):
        origins = all_origins(service.settings[key] for key in keys)
        names = tuple(key.rpartition(".")[2] for key in keys)
        yield Problem("log4j-appender", origins, appenders=names, keys=keys)
    # Log4j 2 limits the number of files per date only.
    if dated := {name: file for name, file in setup.rolling_files.items() if "%d" in file.data}:
        yield Problem("log4j2-appender", all_origins(dated.values()), appenders=tuple(dated))


def _unbounded_appenders(service: RelatedService) -> Iterator[str]:
    used = {
        name.strip()
        for key, value in service.settings.items()
        if value.is_known and key.startswith(("log4j.rootLogger", "log4j.logger."))
        for name in value.data.split(",")[1:]
    }
    for key, value in service.settings.items():
        prefix, _, name = key.rpartition(".")
        if prefix == "log4j.appender" and name in used and value.or_else("") in _ENDLESS:
            yield key


@check
def system_limit(limit: SystemLimit) -> Problems:
    """Yield a problem if a limit is below its recommended value. Negative means unlimited."""
    if 0 <= limit.value.need() < limit.needed:
        yield Problem("open-files", limit.value.origins, value=limit.value)


@fact
def port_in_tools(variable: EnvironmentVariable) -> str:
    """Return the broker port that the variable also makes CLI tools bind, or "" if none."""
    return opened_port(variable.variable) if variable.node.software == "kafka" else ""


@fact
def port_for_broker_alone(variable: EnvironmentVariable) -> str:
    """Return the variable that sets JMX_PORT only for the broker, or "" if the image has none."""
    family = family_of(variable.node) if variable.name == "JMX_PORT" else None
    return "KAFKA_JMX_PORT" if family and "KAFKA_JMX_PORT" in family.own else ""


@fact
def platform_title(cluster: Cluster) -> str:
    """Return the official name of the platform."""
    return platform_of(cluster).full_title


@fact
def heap_bytes(node: Node) -> Value[int]:
    """Return the maximum heap in bytes, from -Xmx, the image or Kafka's default of 1 GiB."""
    last: Value[int] | None = None
    open_text: Value[str] | None = None
    for option in node.jvm_options:
        if option.is_unknown:
            return unknown(option.reason, *option.origins)
        if placeholder(option.data):
            open_text = option
        for number, unit in _HEAP.findall(option.data):
            last = Value(
                int(number) * _UNITS[unit.lower()], option.origins, option.provenance, option.reason
            )
    if open_text is not None and (last is None or last.is_default):
        return unknown(
            phrase("unknown.no-value", name=phrase("part.java-option")), *open_text.origins
        )
    if last is not None:
        return last
    for option in node.jvm_options:
        if share := _SHARE.search(option.data):
            return _share_of_limit(node, int(share[1]), option)
    reason = phrase("image.java-options", image="kafka-server-start.sh", options="-Xmx1G")
    return Value(_DEFAULT_HEAP, (node.anchor,), Provenance.KAFKA, reason)


def _share_of_limit(node: Node, percent: int, option: Value[str]) -> Value[int]:
    """Return the heap size that MaxRAMPercentage derives from the memory limit."""
    limit = memory_limit(node)
    if not limit.is_known:
        return unknown(phrase("container.heap-share"), *option.origins)
    return known(limit.data * percent // 100, *all_origins([option, limit]))


def memory_limit(node: Node) -> Value[int]:
    """Return the memory limit of the node's container or systemd unit, in bytes."""
    return node.container.memory_limit if node.container else node.memory_limit


@fact
def endless_gc_log(node: Node) -> Value[str]:
    """Return the option that makes Java write a log of its garbage collection without a limit."""
    for option in node.jvm_options:
        text = option.or_else("")
        if (log_option := _GC_LOG.search(text)) and "+UseGCLogFileRotation" not in text:
            return known(log_option[0].split()[0], *option.origins)
    return absent(node.anchor)


@fact
def stop_seconds(node: Node) -> Value[float]:
    """Return the seconds between SIGTERM and SIGKILL."""
    container = node.container
    if container is None:
        return absent(node.anchor)
    if container.stop_grace.is_absent and container.incomplete_reason:
        return unknown(container.incomplete_reason, node.anchor)
    if container.stop_grace.is_absent:
        platform = platform_of(node.cluster)
        reason = defaults_to(*platform.stop_default) if platform.stop_default else NO_REASON
        return Value(platform.stop_seconds, (node.anchor,), Provenance.PLATFORM, reason)
    return container.stop_grace


class SystemLimit(Entity):
    """A limit as it is written for the processes of `owner`, a node or its service unit.

    `name` is the setting of systemd, or "ulimits" of a container.
    """

    owner: Entity = field(kw_only=True)
    value: Value[int] = field(kw_only=True)
    needed: int = _MIN_OPEN_FILES

    @property
    def identity(self) -> EntityIdentity:
        """The limit, and the node or unit that has it."""
        return EntityIdentity(self.name, self.owner.name)


@subject("system-limit")
def system_limits(cluster: Cluster) -> Iterable[SystemLimit]:
    """Yield the limits of the operating system that these files set."""
    for node in brokers(cluster):
        files = node.container.open_files if node.container else absent()
        if not files.is_absent:
            yield SystemLimit("ulimits", files.origins[0], owner=node, value=files)
    for service in cluster.related_services:
        if "LimitNOFILE" in service.settings:
            value = service.settings["LimitNOFILE"].map(_limit)
            yield SystemLimit("LimitNOFILE", value.origins[0], owner=service, value=value)


def _limit(text: str) -> int:
    """Parse the hard limit of "1024:524288"; "infinity" and 0 count as unlimited."""
    number = whole_number(text.rpartition(":")[2].strip())
    return _UNLIMITED if number is None or number <= 0 else number
