"""Commands that cure findings of a running cluster, ready to run."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core import shell_words
from kafkalint.engine.findings import Finding, Solution
from kafkalint.fixes.changes import PARTITIONS, REPLICAS, Change, changes
from kafkalint.knowledge.config_commands import alter_arguments
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Running
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.settings.effective_settings import is_set
from kafkalint.model.facts.storage.retention import LEGAL_NAME

_CONFIG_OPTIONS = {"kafka-cluster.sh": "--config", "kafka-leader-election.sh": "--admin.config"}
"""Tools that took --command-config only in Kafka 4.2, and their older name for it."""

MOST_SUBJECTS = 500
"""Topics or partitions of one finding for which commands are written."""


def solution(finding: Finding) -> Solution:
    """The commands for a finding, and by hand what no command changes while brokers run."""
    running = finding.cluster.running
    if running is None:
        return Solution()
    if left := finding.subjects[MOST_SUBJECTS:]:
        first = solution(finding._replace(subjects=finding.subjects[:MOST_SUBJECTS]))
        return first._replace(manual=(*first.manual, f"the same for {len(left):,} others"))
    wanted = changes(finding)
    commands = dict.fromkeys(_connected(text, running) for text in _written(finding))
    if any(change.key.endswith(REPLICAS) for change in wanted):
        # No command adds replicas; what else is meant for more of them would stop writes.
        return Solution(
            commands=tuple(commands),
            manual=tuple(f"{each.assignment} on {each.name}" for each in wanted),
        )
    manual = []
    for change in wanted:
        command_lines = [
            _connected(text, running) for text in _command(change, finding.cluster, wanted)
        ]
        commands.update(dict.fromkeys(command_lines))
        if not command_lines:
            manual.append(f"{change.assignment} on {change.name}, and restart it")
    return Solution(commands=tuple(commands), manual=tuple(dict.fromkeys(manual)))


def _written(finding: Finding) -> Iterator[str]:
    """Those that the rule itself gives."""
    for environment in finding.subjects:
        yield from finding.fix_template.commands_for(environment)


def _connected(command: str, running: Running) -> str:
    """A command with how to reach the cluster, as this audit did."""
    program, _, rest = command.partition(" ")
    if program == "kafka-cluster.sh":  # its options belong to the subcommand
        subcommand, _, rest = rest.partition(" ")
        program = f"{program} {subcommand}"
    reach = ["--bootstrap-server", ",".join(running.bootstrap) or "HOST:9092"]
    if running.command_config:
        option = _CONFIG_OPTIONS.get(program.partition(" ")[0], "--command-config")
        reach += [option, running.command_config]
    return f"{program} {shell_words.join(reach)} {rest}"


def _command(change: Change, cluster: Cluster, wanted: Sequence[Change]) -> Iterator[str]:
    alter = alter_arguments(change.key, change.new)
    if not alter:
        return
    if change.target == "topic":
        if change.key == PARTITIONS and LEGAL_NAME.fullmatch(change.name):
            # Alone among Kafka's tools, this one takes a pattern.
            pattern = shell_words.quote(change.name.replace(".", r"\."))
            yield f"kafka-topics.sh --alter --topic {pattern} --partitions {change.new}"
        elif change.key not in (PARTITIONS, REPLICAS):
            name = shell_words.quote(change.name)
            yield f"kafka-configs.sh --entity-type topics --entity-name {name} {alter}"
    elif change.target == "set" and cluster.managed is None:
        yield from _of_broker(change, alter, cluster, wanted)


def _of_broker(
    change: Change, alter: str, cluster: Cluster, wanted: Sequence[Change]
) -> Iterator[str]:
    """For all brokers where the key allows it, and for one whose own value would win."""
    node = next(node for node in cluster.nodes if node.anchor == change.anchor)
    definition = kafka_settings.definition(change.key, node.version.or_else("") or "4.0")
    mode = definition.update if definition else ""
    controllers_decide = change.key == "min.insync.replicas" and uses_eligible_replicas(cluster)
    if change.new is None and controllers_decide:
        return  # Kafka refuses to delete it
    everybody = {each.name for each in wanted if each.key == change.key} >= {
        node.name for node in cluster.nodes if node.name.startswith("broker ")
    }
    present = node.settings.get(change.key)
    place = present.origins[0].logical if present and present.origins else ""
    is_own = change.key in node.changed and place.startswith(f"{node.name} ")
    if mode == "cluster-wide" and (everybody or controllers_decide):
        yield f"kafka-configs.sh --entity-type brokers --entity-default {alter}"
        if not is_own or controllers_decide:
            return
    if is_set(node, change.key) and change.key not in node.changed:
        return  # one broker's file has it: that is where it differs from the others
    if mode in ("cluster-wide", "per-broker") and node.name.startswith("broker "):
        number = node.name.removeprefix("broker ")
        yield f"kafka-configs.sh --entity-type brokers --entity-name {number} {alter}"
