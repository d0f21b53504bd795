"""Checks for values that Kafka accepts although they stop or slow a cluster."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model.facts.settings.hazards import HazardousSetting


@check
def hazardous_value(setting: HazardousSetting) -> Problems:
    """Yield the hazard of a node's setting."""
    default = kafka_settings.default(setting.name, setting.node.version).or_else(None)
    yield Problem(
        setting.code.data, setting.code.origins, setting.name, value=setting.value, default=default
    )
