"""Ports that a template of a Compose file may or may not publish."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

from kafkalint.cli.pipeline.audit import Options, audit_paths

TEMPLATE = """\
services:
  kafka:
    image: bitnami/kafka:3.6
{% if publishes %}
    ports:
      - {{ external_port }}:9093
{% endif %}
"""


def test_port_inside_a_condition_is_unknown(tree: Callable[[Mapping[str, str]], Path]) -> None:
    tree({"templates/docker-compose.j2": TEMPLATE})

    report = audit_paths(["."], Options())

    assert not report.crashes
    (node,) = report.clusters[0].nodes
    assert [port.published.is_unknown for port in node.container.ports] == [True]
