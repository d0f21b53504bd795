"""The options of the Java process: written ones, and those that start scripts add."""

from collections.abc import Iterable, Iterator, Mapping

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, quotable
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.startup import StartupError

_HEAP_OPTIONS = "KAFKA_HEAP_OPTS"
_VARIABLES = (
    "JAVA_TOOL_OPTIONS",
    _HEAP_OPTIONS,
    "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_GC_LOG_OPTS",
    "KAFKA_JMX_OPTS",
    "KAFKA_LOG4J_OPTS",
    "KAFKA_OPTS",
    "EXTRA_ARGS",
    "_JAVA_OPTIONS",
)
"""In the order in which Java gets them: what comes later wins.

The JVM itself reads the first and the last. The others are in the order of the command in
kafka-run-class.sh (Kafka 4.1), to which kafka-server-start.sh passes EXTRA_ARGS.
"""
_PASSED_ON = regex(r"KAFKA_(?:[A-Z0-9]+_)*OPTS")
_HEAP = regex(r"(-Xm[sx])(?:(\d{1,18}+)([kKmMgGtT]?+)(?![\w.${]))?")
_NO_SIZE = regex(r"-Xm[sx](?!\d+[kKmMgGtT]?(?:\s|[\"']|\Z))[^\s$`{]*(?=\s|\Z)")
_REMOVED = {
    11: regex(
        r"-XX:[+-]?(?:(?:UseParNewGC|UseGCLogFileRotation|UseCGroupMemoryLimitForHeap)\b"
        r"|Print(?:GC(?:Date|Time)Stamps|GCApplication\w+|GCCause|HeapAtGC|TenuringDistribution"
        r"|AdaptiveSizePolicy|ReferenceGC|PromotionFailure)\b|NumberOfGCLogFiles|GCLogFileSize)|-d64\b"
    ),
    17: regex(
        r"-XX:[+-]?(?:UseConcMarkSweepGC|UseCMS\w+|CMS\w+|UseParallelOldGC|AggressiveOpts"
        r"|(?:Max)?PermSize)\b"
    ),
    21: regex(r"-XX:[+-]?(?:UseBiasedLocking|BiasedLockingStartupDelay)\b"),
}
"""Removed JVM options, by the first Java version in images that rejects them."""
_NEEDS_JAVA_17 = "4.0"
"""The first Kafka whose brokers require Java 17 (minNonClientJavaVersion in its build.gradle)."""
_OPEN = "-Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false"


def read(draft: ImageConfiguration, *ports: str, heap: str = _HEAP_OPTIONS) -> None:
    """Add the JVM options from the environment to `draft`, with any startup errors.

    Args:
        draft: The configuration to update.
        *ports: The variables that open the remote JMX port, besides JMX_PORT.
        heap: The variable that holds the heap options.
    """
    environment = {name: draft.first_set(name) for name in _VARIABLES}
    environment["JMX_PORT"] = draft.first_set(*ports, "JMX_PORT")
    environment[_HEAP_OPTIONS] = draft.first_set(heap)
    if environment[_HEAP_OPTIONS] is None and (text := draft.family.heap):
        reason = phrase("image.java-options", image=draft.family.title, options=text)
        environment[_HEAP_OPTIONS] = draft.own(text, reason)
    draft.jvm_options.extend(start_script_options(environment))
    _check_heap_sizes(draft)
    _check_removed_options(draft)
    draft.refusals.extend(_malformed_options(draft.environment))
    # kafka-run-class.sh starts a debugger agent for any value, even "false".
    if (debugs := draft.first_set("KAFKA_DEBUG")) is not None:
        port = draft.first_set("JAVA_DEBUG_PORT") or debugs.map(lambda _: "5005")
        options = port.map(lambda number: f"-agentlib:jdwp=server=y,address={number.strip()}")
        draft.jvm_options.append(draft.first_set("JAVA_DEBUG_OPTS") or options)


def _check_heap_sizes(draft: ImageConfiguration) -> None:
    for value in draft.jvm_options:
        if wrong := _NO_SIZE.search(str(value.or_else(""))):
            draft.refuse("heap-size-invalid", quotable(wrong[0], wrong[0][:4]), value)
    draft.refusals.extend(heap_conflicts(draft.jvm_options))


def heap_conflicts(options: Iterable[Value[str]]) -> Iterator[StartupError]:
    """Yield an error if the last -Xms of these options is above the last -Xmx."""
    sizes: dict[str, tuple[int, str, Value[str]]] = {}
    for value in options:
        for match in _HEAP.finditer(str(value.or_else(""))):
            if match[2] is None:  # such as a placeholder
                sizes.pop(match[1], None)
                continue
            size = int(match[2]) << 10 * " kmgt".index(match[3].lower() or " ")
            sizes[match[1]] = size, match[0], value
    if len(sizes) == 2 and sizes["-Xms"][0] > sizes["-Xmx"][0]:
        (_, first, start), (_, most, end) = sizes["-Xms"], sizes["-Xmx"]
        origins = all_origins(value for value in (end, start) if not value.is_default)
        yield StartupError("heap-exceeds-limit", "", origins, {"initial": first, "maximum": most})


def _check_removed_options(draft: ImageConfiguration) -> None:
    versions = {_NEEDS_JAVA_17: 17, **draft.family.java}
    java = max(
        (major for kafka, major in versions.items() if draft.at_least(kafka).is_true), default=0
    )
    texts = [(str(value.or_else("")), value) for value in draft.jvm_options]
    if any("-XX:+IgnoreUnrecognizedVMOptions" in text for text, _ in texts):
        return
    for text, value in texts:
        matches = (pattern.search(text) for since, pattern in _REMOVED.items() if since <= java)
        if option := next(filter(None, matches), None):
            draft.refuse("jvm-option-removed", option[0], value, java=java)


def _malformed_options(environment: Mapping[str, Value[str]]) -> Iterator[StartupError]:
    """Yield errors for JVM options with literal quotes or without a leading dash.

    Quotes are literal in a Compose list item such as `- KAFKA_OPTS="-D…"`.
    kafka-run-class.sh splits the value at spaces, so that Java takes `"-D…` for the main class.
    """
    for name, value in environment.items():
        options = str(value.or_else("")).strip()
        if _PASSED_ON.fullmatch(name) and options.startswith(('"', "'")):
            yield StartupError("jvm-options-quoted", name, value.origins)
        elif name in _VARIABLES and options[:1].isalnum():
            yield StartupError("jvm-option-without-dash", name, value.origins)


def start_script_options(environment: Mapping[str, Value[str] | None]) -> Iterator[Value[str]]:
    """Yield the options that Java gets from kafka-run-class.sh, in order.

    The script disables the authentication and TLS of JMX if KAFKA_JMX_OPTS is empty.
    """
    variables = {
        name: value for name, value in environment.items() if value and value.or_else(None) != ""
    }
    defaults = "" if "KAFKA_JMX_OPTS" in variables else f" {_OPEN}"
    with_port = [option for option in variables.values() if "jmxremote.port=" in option.or_else("")]
    for name in _VARIABLES:
        if name in variables:
            yield variables[name]
        if name != "KAFKA_JMX_OPTS":
            continue
        if "JMX_PORT" in variables:
            yield variables["JMX_PORT"].map(
                lambda number: f"-Dcom.sun.management.jmxremote.port={number.strip()}{defaults}"
            )
        elif defaults and with_port:
            yield Value(_OPEN, with_port[0].origins)
