"""The replication settings that cannot be written until the user adds brokers."""

from textwrap import indent

from kafkalint.engine.settings_syntax import format_settings
from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.knowledge.targets import fragment, instruction
from kafkalint.model import Cluster
from kafkalint.model.facts.nodes import broker_count

_BROKERS = 3
_MIN_ISR = 2


def _lacks_brokers(cluster: Cluster) -> bool:
    has_settings = cluster.managed is None or cluster.platform == "msk"
    return has_settings and 0 < broker_count(cluster).or_else(_BROKERS) < _BROKERS


def _ask_for_settings(cluster: Cluster, draft: Draft) -> None:
    if cluster.configured.required_min_isr < _MIN_ISR:
        return
    target = fragment("general", "replication").splitlines()
    settings = "\n".join(format_settings(target, cluster, None))
    draft.ask(instruction("general", "replication", settings=indent(settings, "    ")))


STEPS = (TargetStep(("replication", "min-isr"), _lacks_brokers, _ask_for_settings, only_asks=True),)
