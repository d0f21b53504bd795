"""Kafka CLI commands that fix findings on a running cluster."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.engine.findings import Finding, Solution
from kafkalint.fixes.changes import REPLICAS, Change, changes
from kafkalint.knowledge.config_commands import alter_arguments
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts import once_per_key
from kafkalint.model.facts.health.partition_state import is_refusing
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.settings import is_set
from kafkalint.model.facts.tool_options import (
    ALTER_BROKER_SETTINGS,
    ALTER_CLUSTER,
    Permission,
    alter_topic_settings,
    bootstrap_argument,
    client_file,
)
from kafkalint.model.facts.topics import min_isr
from kafkalint.syntax.scalar import whole_number

_CONFIG_OPTIONS = {"kafka-cluster.sh": "--config", "kafka-leader-election.sh": "--admin.config"}
"""Tools that took --command-config only in Kafka 4.2, and their older name for it."""

_DESCRIBES = regex(r"\S+ (?:--)?describe\b")
_ALTERED = regex(
    r"--entity-type (\w+) --entity-(?:default|name (\S+)) .*?--(?:add|delete)-config '?(.*?)'?$"
)
_ALTERED_TOPIC = regex(r"--entity-type topics --entity-name (\S+)")
_ASSIGNMENT = regex(r"([\w.-]+)(=\[.*?\]|=[^,]*)?")

MAX_SUBJECTS = 500
"""The maximum number of topics or partitions per finding that get commands."""


def solution(finding: Finding) -> Solution:
    """Return the commands for a finding, and manual steps for changes that have none."""
    cluster = finding.source_cluster
    if cluster.running is None:
        return Solution()
    left = len(finding.subjects[MAX_SUBJECTS:])
    finding = finding._replace(subjects=finding.subjects[:MAX_SUBJECTS])
    wanted = changes(finding)
    commands = [*_rule_commands(finding)]
    if any(change.key.endswith(REPLICAS) for change in wanted):
        # Existing topics need the ordered steps of `kafkalint plan`, to which the rule refers.
        wanted = tuple(c for c in wanted if c.target == "set" and REPLICAS in c.key)
        left = 0
    owners: dict[tuple[str, str], list[str]] = {}
    for change in wanted:
        is_early = _stops_writes(change, finding.cluster)
        lines = [] if is_early else [*_command(change, finding.cluster, wanted)]
        commands += lines
        if not lines:
            timing = ", with a restart" if change.target == "set" else ""
            timing = ", once the replicas are in sync" if is_early else timing
            owners.setdefault((change.assignment, timing), []).append(change.name)
    manual = [f"{text} on {', '.join(names)}{timing}" for (text, timing), names in owners.items()]
    return Solution(
        commands=tuple(_connected(text, cluster) for text in dict.fromkeys(commands)),
        manual=(*manual, *([f"the same for {left:,} others"] if left else ())),
    )


def conflicting_commands(findings: Iterable[Finding]) -> set[str]:
    """Return the commands that would undo one for a more severe finding of the same cluster."""
    values: dict[tuple[str, str, str], str] = {}
    conflicts = set()
    for finding in sorted(findings, key=lambda finding: -finding.severity):
        for command in () if finding.fix_template.is_text else solution(finding).commands:
            if match := _ALTERED.search(command):
                new = {(match[1], match[2], key): to for key, to in _ASSIGNMENT.findall(match[3])}
                if any(values.get(key, value) != value for key, value in new.items()):
                    conflicts.add(command)
                else:
                    values |= new
    return conflicts


def _stops_writes(change: Change, cluster: Cluster) -> bool:
    """Return whether it raises min.insync.replicas above the current ISR of a partition."""
    if change.key != "min.insync.replicas" or not (least := whole_number(change.new or "")):
        return False
    is_topic = change.target == "topic"
    return any(
        topic.name == change.name if is_topic else change.key not in topic.settings
        for topic in _blocked_topics(cluster, least)
    )


@once_per_key
def _blocked_topics(cluster: Cluster, least: int) -> list[Topic]:
    return [
        topic
        for topic in cluster.declared_topics
        if least > min_isr(topic).or_else(1)
        and any(is_refusing(part, least) for part in topic.placement.or_else(()))
    ]


def _rule_commands(finding: Finding) -> Iterator[str]:
    for environment in finding.subjects:
        yield from finding.fix_template.commands_for(environment)


def with_connection(command: str, servers: str, file: str) -> str:
    """Add connection options to a Kafka CLI command.

    Args:
        command: The program and its other arguments.
        servers: The bootstrap servers, as one shell word.
        file: The path of the client settings; "" for none.
    """
    program, _, rest = command.partition(" ")
    if program == "kafka-cluster.sh":  # its options belong to the subcommand
        subcommand, _, rest = rest.partition(" ")
        program = f"{program} {subcommand}"
    options = ["--bootstrap-server", servers]
    if file:
        option = _CONFIG_OPTIONS.get(program.partition(" ")[0], "--command-config")
        options += [option, shell_words.quote(file)]
    return f"{program} {' '.join(options)} {rest}"


def _connected(command: str, cluster: Cluster) -> str:
    file = client_file(cluster, _needed_permissions(command))
    return with_connection(command, bootstrap_argument(cluster), file)


def _needed_permissions(command: str) -> list[Permission]:
    if _DESCRIBES.match(command):
        return []
    if not command.startswith("kafka-configs.sh "):
        return [ALTER_CLUSTER]
    if topic := _ALTERED_TOPIC.search(command):
        return [alter_topic_settings(topic[1])]
    return [ALTER_BROKER_SETTINGS]


def _command(change: Change, cluster: Cluster, wanted: Sequence[Change]) -> Iterator[str]:
    alter = alter_arguments(change.key, change.new)
    if not alter:
        return
    if change.target == "topic":
        if change.key != REPLICAS:
            name = shell_words.quote(change.name)
            yield f"kafka-configs.sh --entity-type topics --entity-name {name} {alter}"
    elif change.target == "set" and cluster.managed is None:
        yield from _broker_commands(change, alter, cluster, wanted)


def _broker_commands(
    change: Change, alter: str, cluster: Cluster, wanted: Sequence[Change]
) -> Iterator[str]:
    """Yield kafka-configs.sh commands for the cluster default or a per-broker override."""
    node = next(node for node in cluster.nodes if node.anchor == change.anchor)
    definition = kafka_settings.definition(change.key, node.version.or_else("") or "4.0")
    if kafka_settings.is_read_once(change.key):
        return
    mode = definition.update if definition else ""
    controllers_decide = change.key == "min.insync.replicas" and uses_eligible_replicas(cluster)
    if change.new is None and (controllers_decide or change.key not in node.changed):
        return  # Kafka rejects the first deletion, and ignores that of a value from the file.
    affects_all_brokers = {other.name for other in wanted if other.key == change.key} >= {
        node.name for node in cluster.nodes if node.name.startswith("broker ")
    }
    present = node.settings.get(change.key)
    place = present.origins[0].logical if present and present.origins else ""
    has_override = change.key in node.changed and place.startswith(f"{node.name} ")
    if change.new is None:  # A value can only be deleted where it is set.
        affects_all_brokers = not has_override
    if mode == "cluster-wide" and (affects_all_brokers or controllers_decide):
        yield f"kafka-configs.sh --entity-type brokers --entity-default {alter}"
        if not has_override or controllers_decide:
            return
    if is_set(node, change.key) and change.key not in node.changed:
        return  # The difference must be fixed in this broker's properties file.
    if mode in ("cluster-wide", "per-broker") and node.name.startswith("broker "):
        number = node.name.removeprefix("broker ")
        yield f"kafka-configs.sh --entity-type brokers --entity-name {number} {alter}"
