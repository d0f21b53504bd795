"""The zones and the lag alert of a Confluent Cloud cluster."""

from collections.abc import Iterable
from functools import partial

from kafkalint.checks.confluent_cloud import multi_zone_availability
from kafkalint.core.values import absent
from kafkalint.fixes.editing import hcl_edits
from kafkalint.fixes.editing.draft import Draft, EditError, Phase, TargetStep
from kafkalint.fixes.targets import monitoring
from kafkalint.fixes.targets.terraform_module import Module
from kafkalint.knowledge import targets
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import managed_settings
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.scalar import whole_number

_PLATFORM = "confluent-cloud"
_MULTI_ZONE_UNITS = 2
"""The fewest CKUs or eCKUs of a cluster in several zones."""

_instruction = partial(targets.instruction, _PLATFORM)


def applies(cluster: Cluster) -> bool:
    """Return whether the files create a cluster in Confluent Cloud."""
    return cluster.platform == _PLATFORM and cluster.provisioned is not None


def _is_in_terraform(cluster: Cluster) -> bool:
    return applies(cluster) and cluster.anchor.path.endswith(".tf")


def _zones(cluster: Cluster, draft: Draft) -> None:
    """Set `availability`, unless the user must first choose a larger type or size."""
    managed = managed_settings(cluster)
    if managed.zones.or_else(None) != 1:
        return
    module = Module.of(cluster, draft)
    availability = multi_zone_availability(cluster)
    values = {"cluster": cluster.name, "availability": availability}
    if managed.tier.or_else("basic") == "basic":
        draft.ask(_instruction("type", **values))
    elif argument := _limiting_argument(cluster, module):
        draft.ask(_instruction("capacity", argument=argument, **values))
    else:
        module.keeps_defaults = True  # A new default would replace the clusters of other callers.
        module.set_argument(["availability"], f'"{availability}"')


def verify_availability(
    cluster: Cluster, draft: Draft, before: Iterable[Cluster], after: Iterable[Cluster]
) -> None:
    """Raise EditError if the edits for a cluster would replace or invalidate another one."""
    previous = {other.id: _availability(other) for other in filter(_is_in_terraform, before)}
    for other in filter(_is_in_terraform, after):
        if other.id == cluster.id or _availability(other) == previous.get(other.id):
            continue
        is_skipped = any(skipped.id == other.id for skipped in draft.skipped)
        tier = managed_settings(other).tier.or_else("")
        is_same_type = tier == managed_settings(cluster).tier.or_else(None)
        if is_skipped or not is_same_type or _limiting_argument(other, Module.of(other, draft)):
            availability = multi_zone_availability(cluster)
            step = _instruction("shared", other=other.label, availability=availability)
            raise EditError(step.render(draft.language))


def _availability(cluster: Cluster) -> tuple[str, ...]:
    assert cluster.provisioned is not None
    return cluster.provisioned.arguments.get("availability", absent()).or_else(())


def _limiting_argument(cluster: Cluster, module: Module) -> str:
    """Return the argument that may allow too few units for several zones, or ""."""
    managed = managed_settings(cluster)
    if managed.tier.data == "dedicated":
        return "cku" if managed.capacity.or_else(0) < _MULTI_ZONE_UNITS else ""
    for piece in hcl_edits.descendants(module.cluster):
        if isinstance(piece, tree.Attribute) and piece.name == "max_ecku":
            units = whole_number(module.resolve(piece.value).source)
            if units is not None and units < _MULTI_ZONE_UNITS:
                return piece.name
    return ""


def _alerts(cluster: Cluster, draft: Draft) -> None:
    if "consumer lag" not in monitoring.missing_alerts(cluster, [_PLATFORM]):
        return
    directory = monitoring.entry_directory(cluster)
    monitoring.check_alert_system(cluster, draft, directory)
    paths = monitoring.write_alerts(cluster, draft, directory, [_PLATFORM])
    draft.ask(_instruction("scrape", paths=", ".join(paths)), Phase.RUNNING)
    draft.ask(_instruction("stopped-consumers"))


STEPS = (
    TargetStep(("zones",), _is_in_terraform, _zones),
    TargetStep(("monitoring",), applies, _alerts),
)
