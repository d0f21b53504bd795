"""The settings that an image discards as soon as the other steps add a variable."""

from kafkalint.core.requirement_ids import RequirementId
from kafkalint.engine.rules.fix_template import image_defaults_note
from kafkalint.engine.settings_syntax import fragile_defaults, node_with_fragile_defaults
from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.fixes.targets.node_files import write_settings
from kafkalint.model import Cluster

_NEED_SETTINGS: tuple[RequirementId, ...] = (
    "replication",
    "min-isr",
    "tls",
    "authentication",
    "acls",
    "storage",
)


def _is_editable(cluster: Cluster) -> bool:
    return cluster.platform == "compose" and node_with_fragile_defaults(cluster) is not None


def _is_manual(cluster: Cluster) -> bool:
    return cluster.platform != "compose" and node_with_fragile_defaults(cluster) is not None


def _write(cluster: Cluster, draft: Draft) -> None:
    write_settings(draft, {node: fragile_defaults(node) for node in cluster.nodes})


def _ask(cluster: Cluster, draft: Draft) -> None:
    draft.ask(image_defaults_note(cluster, draft.language))


STEPS = (
    TargetStep(_NEED_SETTINGS, _is_editable, _write),
    TargetStep(_NEED_SETTINGS, _is_manual, _ask, only_asks=True),
)
