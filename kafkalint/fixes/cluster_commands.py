"""Kafka CLI commands that fix findings on a running cluster."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.engine.findings import Finding
from kafkalint.engine.solutions import Command, Solution
from kafkalint.fixes.changes import REPLICAS, Change, changes, manual_step
from kafkalint.knowledge.config_commands import alter_arguments
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Node, Topic
from kafkalint.model.facts import once_per_key
from kafkalint.model.facts.drift import harm_of_setting
from kafkalint.model.facts.drift_harm import Harm
from kafkalint.model.facts.health.partition_state import is_refusing
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import is_set
from kafkalint.model.facts.tool_options import (
    ALTER_BROKER_SETTINGS,
    ALTER_CLUSTER,
    Permission,
    alter_topic_settings,
    bootstrap_argument,
    client_file,
)
from kafkalint.model.facts.topics import is_set_for_all_brokers, min_isr, topics_by_name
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
    omitted = len(finding.subjects[MAX_SUBJECTS:])
    finding = finding._replace(subjects=finding.subjects[:MAX_SUBJECTS])
    wanted = changes(finding)
    commands = list(_rule_commands(finding))
    if any(change.key.endswith(REPLICAS) for change in wanted):
        # Existing topics need the ordered steps of `kafkalint plan`, to which the rule refers.
        wanted = tuple(filter(_is_default_replication, wanted))
        omitted = 0

    owners: dict[_ManualStep, list[str]] = {}
    for change in wanted:
        if _stops_writes(change, finding.cluster):
            timing = phrase("manual.once-in-sync")
        elif change_commands := list(_command(change, finding.cluster, wanted)):
            warning = _warning(_harm_of(change, cluster))
            commands += [Command(text, warning) for text in change_commands]
            continue
        else:
            timing = phrase("manual.with-restart") if change.target == "set" else NO_REASON
        owners.setdefault(_ManualStep(change.assignment, timing), []).append(change.name)

    manual = [step.describe(names) for step, names in owners.items()]
    if omitted:
        manual.append(phrase("manual.same-for-others", count=omitted))
    connected = tuple(_connected(command, cluster) for command in dict.fromkeys(commands))
    return Solution(commands=connected, manual=tuple(manual))


class _ManualStep(NamedTuple):
    assignment: Reason
    timing: Reason

    def describe(self, owners: Iterable[str]) -> Reason:
        step = manual_step(self.assignment, owners)
        return joined(", ", (step, self.timing)) if self.timing else step


def _is_default_replication(change: Change) -> bool:
    return change.target == "set" and REPLICAS in change.key


def conflicting_commands(findings: Iterable[Finding]) -> set[str]:
    """Return the commands that would undo one for a more severe finding of the same cluster."""
    values: dict[_AlteredSetting, str] = {}
    conflicts = set()
    for finding in sorted(findings, key=lambda finding: -finding.severity):
        if finding.fix_template.is_text:
            continue
        for command in solution(finding).commands:
            altered = _altered_settings(command.text)
            if any(values.get(setting, value) != value for setting, value in altered.items()):
                conflicts.add(command.text)
            else:
                values |= altered
    return conflicts


class _AlteredSetting(NamedTuple):
    entity_type: str
    entity_name: str | None  # None for the cluster default
    key: str


def _altered_settings(command: str) -> dict[_AlteredSetting, str]:
    """Return the "=value" that a command assigns to each setting, or "" if it deletes it."""
    match = _ALTERED.search(command)
    if match is None:
        return {}
    entity_type, entity_name, assignments = match.groups()
    return {
        _AlteredSetting(entity_type, entity_name, key): value
        for key, value in _ASSIGNMENT.findall(assignments)
    }


def _stops_writes(change: Change, cluster: Cluster) -> bool:
    """Return whether a change raises min.insync.replicas above the current ISR of a partition."""
    if change.key != "min.insync.replicas":
        return False
    new_min_isr = whole_number(change.new or "")
    if not new_min_isr:
        return False
    blocked = _blocked_topics(cluster, new_min_isr)
    if change.target == "topic":
        return any(topic.name == change.name for topic in blocked)
    return any(change.key not in topic.settings for topic in blocked)


@once_per_key
def _blocked_topics(cluster: Cluster, new_min_isr: int) -> list[Topic]:
    blocked = []
    for topic in cluster.declared_topics:
        if new_min_isr <= min_isr(topic).or_else(1):
            continue
        if any(is_refusing(partition, new_min_isr) for partition in topic.placement.or_else(())):
            blocked.append(topic)
    return blocked


def _rule_commands(finding: Finding) -> Iterator[Command]:
    template = finding.fix_template
    for environment in finding.subjects:
        for text in template.commands_for(environment):
            yield Command(text, _warning(template.harm_for(environment)))


def _harm_of(change: Change, cluster: Cluster) -> Harm:
    if change.target == "topic":
        topic = topics_by_name(cluster).get(change.name)
        return harm_of_setting(topic, change.key, change.new) if topic else ""
    node = next(node for node in cluster.nodes if node.anchor == change.anchor)
    return harm_of_setting(node, change.key, change.new)


def _warning(harm: str) -> Reason:
    return phrase(f"command-harm.{harm}") if harm else NO_REASON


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


def _connected(command: Command, cluster: Cluster) -> Command:
    file = client_file(cluster, _needed_permissions(command.text))
    return command._replace(text=with_connection(command.text, bootstrap_argument(cluster), file))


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
    mode = _update_mode(change.key, node)
    if mode not in ("cluster-wide", "per-broker"):
        return
    controllers_decide = change.key == "min.insync.replicas" and uses_eligible_replicas(cluster)
    is_dynamic = change.key in node.changed
    if change.new is None and (controllers_decide or not is_dynamic):
        return  # Kafka rejects the first deletion, and ignores that of a value from the file.

    changes_default = controllers_decide or _applies_to_all_brokers(change, node, cluster, wanted)
    if mode == "cluster-wide" and changes_default:
        yield f"kafka-configs.sh --entity-type brokers --entity-default {alter}"
        if controllers_decide or not _has_override(node, change.key):
            return
    yield from _override_command(node, change.key, alter)


def _update_mode(key: str, node: Node) -> str:
    """Return the dynamic update mode of a setting, or "" if a change would have no effect."""
    definition = kafka_settings.definition(key, node.version.or_else("") or "4.0")
    if not definition or kafka_settings.is_read_once(key):
        return ""
    return definition.update


def _applies_to_all_brokers(
    change: Change, node: Node, cluster: Cluster, wanted: Sequence[Change]
) -> bool:
    if change.new is None:  # A value can only be deleted where it is set.
        return not _has_override(node, change.key)
    changed_nodes = {other.name for other in wanted if other.key == change.key}
    return all(broker.name in changed_nodes for broker in brokers(cluster))


def _has_override(node: Node, key: str) -> bool:
    """Return whether a setting has a dynamic value for this broker alone."""
    value = node.settings.get(key)
    if key not in node.changed or key in node.keys_from_files or value is None:
        return False
    return not is_set_for_all_brokers(value)


def _override_command(node: Node, key: str, alter: str) -> Iterator[str]:
    if is_set(node, key) and key not in node.changed:
        return  # The difference must be fixed in this broker's properties file.
    if node.registered_id is not None:
        yield f"kafka-configs.sh --entity-type brokers --entity-name {node.registered_id} {alter}"
