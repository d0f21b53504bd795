"""Topics that store application state and are read in full at every start."""

from __future__ import annotations

import re
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Node, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.settings.resolution import effective
from kafkalint.model.facts.storage.amounts import format_duration
from kafkalint.model.facts.storage.retention import duration


class Program(NamedTuple):
    """An application that stores its state in topics.

    Attributes:
        topics: The pattern of its usual topic names.
        is_log: Whether it needs every record, not only the latest per key.
        expires_by_design: Whether it deliberately expires old keys of compacted topics.
        keys: The settings that contain its topic names.
    """

    name: str
    topics: re.Pattern[str]
    is_log: bool = False
    expires_by_design: bool = False
    keys: tuple[str, ...] = ()


CONNECT = "Kafka Connect"
_PROGRAMS = (
    Program(
        "Schema Registry",
        regex(r"_schemas(?:[-_.].+)?"),
        keys=("kafkastore.topic",),
    ),
    Program("ksqlDB", regex(r"_confluent-ksql-.+_command_topic"), is_log=True),
    Program(
        CONNECT,
        regex(r"(?i)(?:.*[-_.])?(?:connect|mm2|mirror-?maker)(?:.*[-_.])?configs?(?:[-_.].+)?"),
        keys=("config.storage.topic",),
    ),
    Program(
        CONNECT,
        regex(
            r"(?i)(?:.*[-_.])?(?:connect|mm2|mirror-?maker)(?:[-_.]cluster)?[-_.]"
            r"(?:offsets?|status(?:es)?|storage[-_.]offsets?|offset-storage|status-storage)"
            r"(?:[-_.].*)?"
        ),
        keys=("offset.storage.topic", "status.storage.topic"),
    ),
    Program(
        CONNECT,
        regex(r"(?i)(?:debezium|dbz)[-_](?:offsets?|configs?|status(?:es)?)"),
    ),
    Program(
        "Debezium",
        regex(r"(?i)(?:.*[-_.])?(?:schema[-_.]?(?:history|changes)|db-?history)(?:[-_.].+)?"),
        is_log=True,
        keys=("schema.history.internal.kafka.topic", "database.history.kafka.topic"),
    ),
    Program("Apicurio Registry", regex("kafkasql-journal"), is_log=True),
    Program(
        "Kafka Streams",
        regex(r".+-(?:store|(?:KSTREAM|KTABLE)-.+)-changelog"),
        expires_by_design=True,
    ),
    Program("Confluent Platform", regex(r"_confluent-(?:license|command)")),
    Program("Kafka", regex("__transaction_state")),
    Program("Kafka", regex("__consumer_offsets")),
)
"""Names that these programs' own documentation gives the topics."""


@once
def state_program(topic: Topic) -> Program | None:
    """Return the program that keeps its state in the topic, if one is known to."""
    named = _by_setting(topic.cluster).get(topic.name)
    return named or next(
        (program for program in _PROGRAMS if program.topics.fullmatch(topic.name)), None
    )


@once
def _by_setting(cluster: Cluster) -> dict[str, Program]:
    """Map the state topics in the settings of related services to their applications."""
    return {
        service.settings[key].or_else("") or "": program
        for program in _PROGRAMS
        for key in program.keys
        for service in cluster.related_services
        if key in service.settings
    }


@fact
def state_owner(topic: Topic) -> str:
    """Return the program that keeps its state in the topic: "Kafka Connect".

    The result is "" if none is known to.

    Internal topics that do not exist yet are created as they have to be.
    """
    program = state_program(topic)
    is_expected = topic.kind == "internal" and topic.placement.is_absent
    return "" if program is None or is_expected else program.name


_MOST_MINUTES = 2**31 - 1  # of offsets.retention.minutes
_WEEK = 604_800_000


@fact
def offsets_retention_ms(node: Node) -> Value[int]:
    """Return offsets.retention.minutes, 7 days by default since 2.0 (KIP-186)."""
    return effective(node, "offsets.retention.minutes").map(lambda minutes: minutes * 60_000)


@fact
def offsets_retention_time(node: Node) -> str:
    """Return `offsets_retention_ms` as text, such as "1 day"."""
    return format_duration(offsets_retention_ms(node).or_else(0))


@fact
def needed_offsets_retention_ms(node: Node) -> Value[int]:
    """Return the default topic retention in ms if it is limited, but at least one week."""
    kept = duration(node.cluster, "log.retention")
    return kept.map(lambda age: age if _WEEK < age < _MOST_MINUTES * 60_000 else _WEEK)
