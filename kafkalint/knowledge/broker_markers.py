"""The images, charts, commands and settings by which a text shows that it deploys brokers.

They serve for text that is not evaluated, so a match proves no cluster. The constants are the
sources of regular expressions, for use in larger ones.
"""

import re
from functools import lru_cache

from kafkalint.core.word_patterns import OnLinesWith
from kafkalint.syntax.escapes import has_keyword

KEYWORDS = (b"kafka", b"msk", b"cp-server", b"cp-helm-charts", b"redpanda")
"""A text without any of these words is not searched for markers."""

IMAGE = (
    r"(?<![\w-])(?:cp-(?:enterprise-)?kafka|cp-server"
    r"|(?:apache|bitnami\w{0,10}|wurstmeister|strimzi)/kafka)(?![\w/-])"
)
IMAGE_REFERENCE = rf"(?:image\w{{0,20}}: [^\n]{{0,99}}|confluentinc/){IMAGE}|{IMAGE}:[\d{{]"
"""An image by its key, publisher or tag. The bare name may be an account or a directory."""
CHART_NAME = (
    r"(?:(?:(?:apache|bitnami|confluent|cp|strimzi)-)?kafka(?:-(?:cluster|brokers?|kraft|ha))?"
    r"|strimzi-cluster|cp-helm-charts)"
)
"""Charts of brokers. Any other word beside "kafka" may mean a console, an exporter or a client."""
CHART = rf"[\"']?(?:\w[\w:./-]{{0,99}}/)?{CHART_NAME}(?![\w./-])"
CHART_ARGUMENT = rf"[cC]hart(?:_name|_ref)?[\"']? {{0,40}}[=:] {{0,9}}{CHART}"
BROKER = (
    r"kafka-server-start|\bKAFKA_(?:CFG_)?(?:ADVERTISED_(?:LISTENERS|HOST_NAME)|PROCESS_ROLES)\b"
    r"|(?i:kafka)[^\n]{0,99}(?<![\w.-])server\.properties"
)
"""A start command, a variable or a file that only brokers have."""
SERVICE = r"[\"']?(?:confluent-)?kafka(?:-server|-broker)?(?![\w-])"
COMMAND_TEXT = r"(?:\\\r?\n|[^\n]){0,500}?"
"""A part of one shell command, which may continue over several lines."""
BROKER_VARIABLE = (
    r"KAFKA_(?:CFG_)?(?:ADVERTISED_(?:LISTENERS|HOST_NAME)|PROCESS_ROLES|BROKER_ID|NODE_ID)\b"
)
BROKER_SETTING = (
    rf"{BROKER_VARIABLE}|(?:^[ \t]{{0,40}}|\b(?:sed|echo|printf)\b[^\n]{{0,99}}?)"
    r"(?:broker\.id|process\.roles|log\.dirs|advertised\.listeners)="
)
RUNS_BROKER = (
    rf"kafka-server-start|kafka-storage(?:\.sh)? format|{BROKER_SETTING}"
    rf"|systemctl[, ]{{1,2}}(?:--now )?(?:start|restart|enable)[, ]{{1,2}}(?:--now )?{SERVICE}"
    rf"|service {SERVICE} (?:re)?start"
    rf"|(?:docker|podman) run\b{COMMAND_TEXT}(?:-p|--publish)[ =][\d.:]{{1,30}}:9092\b"
)
"""Commands that start or configure a broker. A download is not one: clients need Kafka's tools."""

_VARIABLE_WORDS = (b"_advertised_", b"_process_roles", b"_broker_id", b"_node_id")
_SETTING_WORDS = (b"broker.id=", b"process.roles=", b"log.dirs=", b"listeners=", *_VARIABLE_WORDS)
_RUN_WORDS = (b"kafka-s", b"systemctl", b"service ", b"docker run", b"podman run", *_SETTING_WORDS)
_IMAGE_WORDS = (b"cp-", b"apache/", b"bitnami", b"wurstmeister/", b"strimzi/")
MARKER_WORDS = {
    BROKER: (b"kafka-server-start", b"server.properties", *_VARIABLE_WORDS),
    BROKER_SETTING: _SETTING_WORDS,
    BROKER_VARIABLE: _VARIABLE_WORDS,
    CHART_ARGUMENT: (b"chart",),
    IMAGE: _IMAGE_WORDS,
    RUNS_BROKER: _RUN_WORDS,
}
"""For each marker, the words of which one is on the first line of every match."""

_RUNS_BROKER_OR_IMAGE = OnLinesWith(
    (*_RUN_WORDS, *_IMAGE_WORDS), f"{RUNS_BROKER}|{IMAGE}".encode(), re.MULTILINE
)
_KAFKA_KIND = OnLinesWith(["kind:"], r"^ *+kind: *[\"']?Kafka\b", re.MULTILINE)


def has_strimzi_cluster(text: str) -> bool:
    """Return whether a manifest or a template has a resource of the kind `Kafka`."""
    return _KAFKA_KIND.search(text) is not None


@lru_cache(maxsize=1)  # Several readers ask about one file after another.
def may_run_broker(content: bytes) -> bool:
    """Return whether a text has a command, a setting or an image that only brokers need."""
    if not has_keyword(content, KEYWORDS):
        return False
    return _RUNS_BROKER_OR_IMAGE.search(content) is not None


def is_broker_chart(reference: str) -> bool:
    """Return whether the name or URL of a remote chart shows that it deploys brokers."""
    return re.fullmatch(CHART, reference) is not None


def installs_broker_chart(arguments: str) -> bool:
    """Return whether the source text of a module's arguments selects a chart of brokers."""
    return re.search(CHART_ARGUMENT, arguments) is not None
