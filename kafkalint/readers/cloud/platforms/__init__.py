"""Platforms that run Kafka: one module for each, which turns resources into clusters.

A platform is a module of this package with

    TYPES: frozenset[str]                        the resource types that it reads
    def clusters(stack) -> Iterable[Cluster]    their clusters, in order

and is discovered automatically; modules whose names start with `_` are shared helpers.
"""

from __future__ import annotations

import importlib
import pkgutil
from collections.abc import Iterable
from functools import cache
from typing import Protocol, cast

from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.model import Cluster, Unit
from kafkalint.readers.cloud.resource import Stack
from kafkalint.readers.interface import Reading

_UNREAD = {
    "azurerm_eventhub_namespace": "Azure Event Hubs",
    "google_managed_kafka_cluster": "Google Managed Kafka",
}


class Platform(Protocol):
    """The interface of a platform module."""

    TYPES: frozenset[str]

    def clusters(self, stack: Stack) -> Iterable[Cluster]:
        """Return the clusters that the stack defines on this platform."""


@cache
def load() -> tuple[Platform, ...]:
    """Import and return all platform modules, sorted by name."""
    names = sorted(
        module.name for module in pkgutil.iter_modules(__path__) if module.name[0] != "_"
    )
    modules = (importlib.import_module(f"{__name__}.{name}") for name in names)
    return tuple(cast(Platform, module) for module in modules)


def clusters(stack: Stack) -> Reading:
    """Return the clusters and alerts that the resources of `stack` describe; raises nothing."""
    types = {resource.type for resource in stack.resources}
    reading = Reading()
    for platform in load():
        if not types.isdisjoint(platform.TYPES):
            reading.clusters.extend(platform.clusters(stack))
    if types & {"kafka_topic", "kafka_acl", "kafka_quota"}:
        from kafkalint.readers.cloud.platforms.kafka_provider import merge_provider_topics

        reading.clusters[:] = merge_provider_topics(stack, reading.clusters)
    for resource in stack.of_type(*_UNREAD):
        message = f"{_UNREAD[resource.type]} is not checked"
        reading.notices.append(
            Notice("skipped", resource.anchor.path, resource.anchor.line, message)
        )
    if stack.environment:
        unit = Unit(stack.anchor.path, stack.anchor.path, environment=stack.environment)
        reading.clusters[:] = [replace(cluster, unit=unit) for cluster in reading.clusters]
    if "datadog_monitor" in types:
        from kafkalint.readers.cloud.monitors import alerts

        reading.alerts.extend(alerts(stack))
    return reading
