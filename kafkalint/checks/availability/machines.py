"""Checks that the cloud machines of self-managed brokers keep running and keep their disks."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import Machine, RelatedService

_MIN_HEALTHY_PERCENTAGE = 50


@check
def disposable(machine: RelatedService) -> Problems:
    """Yield the arguments that can remove several brokers at once, or a broker's data."""
    if not isinstance(machine, Machine):
        return
    for code, argument in (
        ("spot-capacity", machine.is_spot),
        ("replaced-on-user-data", machine.replaced_on_user_data),
        ("disk-deleted", machine.deletes_data_disk),
        ("autoscaled", machine.scaled_group),
        ("replaced-on-new-image", machine.follows_latest_image),
        ("single-zone", machine.common_zone),
    ):
        if argument.or_else(False):
            yield Problem(code, argument.origins, value=argument)
    healthy = machine.min_healthy_percentage
    if healthy.or_else(100) < _MIN_HEALTHY_PERCENTAGE:
        yield Problem("refresh-too-fast", healthy.origins, value=healthy)
