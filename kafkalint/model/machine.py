"""Cloud machines that run self-managed brokers."""

from __future__ import annotations

from kafkalint.core.values import Value, absent
from kafkalint.model.cluster import RelatedService


class Machine(RelatedService):
    """An instance, or a template, group, pool, volume or scaling policy of instances.

    A field is absent if the resource does not have that property.
    """

    is_spot: Value[bool] = absent()
    min_healthy_percentage: Value[int] = absent()  # during an instance refresh
    replaced_on_user_data: Value[bool] = absent()
    follows_latest_image: Value[bool] = absent()
    deletes_data_disk: Value[bool] = absent()  # on termination
    scaled_group: Value[str] = absent()  # of a scaling policy or schedule
    common_zone: Value[str] = absent()  # the zone or subnet of all three or more such resources
    burstable_type: Value[str] = absent()  # of the instance or a data volume
