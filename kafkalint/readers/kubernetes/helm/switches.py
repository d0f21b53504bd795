"""The values with which a local chart switches Kafka off by default."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from dataclasses import replace

from kafkalint.core.regex import regex
from kafkalint.readers.kubernetes.helm import releases
from kafkalint.readers.kubernetes.helm.dependencies import ChartIndex
from kafkalint.readers.kubernetes.helm.known_dependencies import is_kafka
from kafkalint.readers.kubernetes.helm.releases import Release
from kafkalint.syntax.tree_node import Mapping, Scalar

BROKER = regex(r"(?m)^kind: *[\"']?Kafka\b|(?i:advertised[._]listeners|process[._]roles)")
"""Evidence of a broker in a template or a manifest."""
_CONDITION = regex(r"\{\{-? ?if ([^{}]{1,300})")
_VALUE = regex(r"(?<!not )\.Values\.([\w.]+)")


def switched_on(release: Release, defaults: Mapping, index: ChartIndex) -> Iterator[Release]:
    """Yield the release with each condition for Kafka met that only the defaults leave false."""
    for paths in _conditions(release.chart.folder or "", index):
        layers = {
            path: releases.parameter(path, Scalar(node.path, node.span, "true"))
            for path in paths
            if isinstance(node := defaults.get(*path.split(".")), Scalar) and node.text == "false"
            if release.values.get(*path.split(".")) is None
        }
        if layers:
            unit = replace(release.unit, enabled_by=tuple(layers))
            yield replace(release, layers=(*layers.values(), *release.layers), unit=unit)


def _conditions(folder: str, index: ChartIndex) -> Iterator[Sequence[str]]:
    for dependency in filter(is_kafka, index.dependencies(folder)):
        yield str(dependency.entry.get("condition") or "").replace(" ", "").split(",")
    for path in index.below(folder):
        text = index.read(path) if path.startswith(posixpath.join(folder, "templates/")) else None
        if text and BROKER.search(text.content):
            header = text.content.partition("apiVersion")[0]
            yield _VALUE.findall(" ".join(_CONDITION.findall(header)))
