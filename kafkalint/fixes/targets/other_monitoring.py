"""A first rule file for self-managed platforms whose exporters `fix` does not write."""

from posixpath import basename, dirname, join, normpath
from textwrap import indent

from kafkalint.fixes.editing.draft import Draft, TargetStep
from kafkalint.fixes.editing.yaml_edits import YamlDocument
from kafkalint.fixes.targets import compose_monitoring, monitoring
from kafkalint.fixes.targets.monitoring import REQUIRED_SIGNALS, missing_alerts, rule_groups
from kafkalint.model import Cluster, platform_of
from kafkalint.syntax.manifest_files import is_kustomization


def applies(cluster: Cluster) -> bool:
    """Return whether a cluster is self-managed and has no monitoring step of its own."""
    has_own_step = monitoring.applies_to_vms(cluster) or compose_monitoring.applies(cluster)
    has_own_step = has_own_step or cluster.platform == "strimzi"
    return bool(cluster.nodes) and cluster.managed is None and not has_own_step


def _ask_for_exporter(cluster: Cluster, draft: Draft) -> None:
    if cluster.monitoring.alerts:
        return
    alerts = missing_alerts(cluster)
    if unpublished := [signal for signal in REQUIRED_SIGNALS if signal not in alerts]:
        draft.ask(monitoring.instruction("exporter", signals=", ".join(unpublished)))


def _write(cluster: Cluster, draft: Draft) -> None:
    if cluster.monitoring.alerts:  # The edits of the rules extend existing alerts.
        return
    alerts = missing_alerts(cluster)
    if not alerts:
        return
    directory = monitoring.entry_directory(cluster)
    monitoring.check_alert_system(cluster, draft, directory)
    text = rule_groups(alerts)
    if platform_of(cluster).runs_on_kubernetes:
        text = monitoring.fragment("rule-resource") + indent(text, "  ")
    path = draft.create(join(directory, monitoring.RULE_FILE), text)
    unit_files = cluster.unit.files if cluster.unit else ()
    for file in unit_files:
        is_beside = normpath(dirname(file)) == normpath(directory)
        if is_beside and is_kustomization(file):
            YamlDocument(draft, file).append(("resources",), basename(path))
    draft.ask(monitoring.instruction("rules", path=path))


STEPS = (
    TargetStep(("monitoring",), applies, _ask_for_exporter, only_asks=True),
    TargetStep(("monitoring",), applies, _write),
)
