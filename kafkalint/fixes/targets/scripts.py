"""The target settings of nodes that a script sets up, which the user must write into it."""

from collections.abc import Sequence
from textwrap import indent

from kafkalint.advice.security_target import authorizer_settings, secured_settings
from kafkalint.core.values import all_of
from kafkalint.engine.settings_syntax import format_settings
from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Cluster
from kafkalint.model.facts.authorization import allows_everyone, has_authorizer
from kafkalint.model.facts.availability.failure_outcomes import (
    is_durable,
    writes_survive_broker_loss,
)
from kafkalint.model.facts.nodes import broker_count, brokers, kafka_nodes
from kafkalint.model.facts.racks import REQUIRED_ZONES, zone_count, zone_sizes
from kafkalint.model.facts.topics import used_topics

_BROKERS = 3


def _applies(cluster: Cluster) -> bool:
    return bool(cluster.source.scripts) and bool(brokers(cluster))


def _ask_for_racks(cluster: Cluster, draft: Draft) -> None:
    if not zone_sizes(cluster).is_known or zone_count(cluster).or_else(0) < REQUIRED_ZONES:
        draft.ask(instruction("brokers", "zones"))


def _ask_for_replication(cluster: Cluster, draft: Draft) -> None:
    topics = used_topics(cluster)
    is_safe = all_of([*map(is_durable, topics), *map(writes_survive_broker_loss, topics)])
    has_brokers = broker_count(cluster).or_else(_BROKERS) >= _BROKERS
    if has_brokers and not is_safe.is_true:  # With fewer brokers, another step lists them.
        lines = fragment("general", "replication").splitlines()
        _ask(cluster, draft, format_settings(lines, cluster, None))


def _ask_for_listeners(cluster: Cluster, draft: Draft) -> None:
    lines: list[str] = []
    for node in kafka_nodes(cluster):
        lines += format_settings(secured_settings(node).splitlines(), cluster, node)
    if lines:
        _ask(cluster, draft, lines)


def _ask_for_authorizer(cluster: Cluster, draft: Draft) -> None:
    for broker in brokers(cluster):
        if not has_authorizer(broker).is_true or not allows_everyone(broker).is_false:
            lines = authorizer_settings(cluster).splitlines()
            _ask(cluster, draft, format_settings(lines, cluster, broker))
            return


def _ask(cluster: Cluster, draft: Draft, lines: Sequence[str]) -> None:
    path = brokers(cluster)[0].anchor.path
    text = indent("\n".join(lines), "    ")
    draft.ask(instruction("general", "script-settings", path=path, lines=text))


STEPS = (
    TargetStep(("zones",), _applies, _ask_for_racks, only_asks=True),
    TargetStep(("replication", "min-isr"), _applies, _ask_for_replication, only_asks=True),
    TargetStep(("tls", "authentication"), _applies, _ask_for_listeners, only_asks=True),
    TargetStep(("acls",), _applies, _ask_for_authorizer, only_asks=True),
)
