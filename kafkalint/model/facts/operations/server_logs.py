"""Application and garbage collection logs of a broker."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known
from kafkalint.model import Node
from kafkalint.model.facts import fact

_LOGGERS = regex(
    r"KAFKA_LOG4J_(?:ROOT_LOGLEVEL|LOGGERS)|log4j\.rootLogger"
    r"|log4j\.logger\.(?:kafka|org\.apache\.kafka|kafka\.request\.logger)"
)
_VERBOSE = regex(
    r"(?:\A|(?:\A|[,\s])(?:kafka|org\.apache\.kafka|kafka\.request\.logger)=)(?:DEBUG|TRACE|ALL)\b"
)
_GC_LOG = regex(r"-Xloggc:.*-XX:\+PrintGC(?:Date|Time)Stamps|-Xlog:gc\S*:file=\S*filecount=0\b")
"""GC log options without rotation. The first is for Java 8; later versions rotate by default."""


@fact
def endless_gc_log(node: Node) -> Value[str]:
    """Return the option that makes Java write a log of its garbage collection without a limit."""
    for option in node.jvm_options:
        text = option.or_else("") or ""
        if (written := _GC_LOG.search(text)) and "+UseGCLogFileRotation" not in text:
            return known(written[0].split()[0], *option.origins)
    return absent(node.anchor)


@fact
def verbose_log(node: Node) -> Value[str]:
    """Return the variable or Log4j setting that enables debug logging; absent if none."""
    written = [(x.name, x.value) for x in node.container.variables] if node.container else []
    for service in node.cluster.related_services if node.container is None else ():
        written += service.settings.items()
    for key, level in written:
        if _LOGGERS.fullmatch(key) and _VERBOSE.search(level.or_else("") or ""):
            return level.with_data(f"{key}={level.data}")
    return absent(node.anchor)
