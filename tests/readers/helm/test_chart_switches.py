"""No setting of a supported chart causes a crash, in any chart version that kafkalint knows."""

from collections.abc import Iterator

import pytest
import yaml
from directories import Tree

from kafkalint.audit import Options, audit_paths
from kafkalint.core.package_data import json_table
from kafkalint.knowledge import charts

REFERENCES = {charts.BITNAMI: "bitnami/kafka", charts.CONFLUENT: "confluentinc/cp-helm-charts"}
CHOICES: dict[str, list[object]] = {
    "Protocol": ["tls", "mtls", "sasl", "sasl_tls"],
    ".protocol": ["PLAINTEXT", "SSL", "SASL_SSL"],
    "authorizerClassName": ["kafka.security.authorizer.AclAuthorizer"],
    "sslClientAuth": ["none"],
    "AntiAffinityPreset": ["hard"],
    "processRoles": ["broker", "controller"],
    "replicaCount": [0, 3],
    "ReplicationFactor": [3],
}
"""The values to try for non-boolean chart settings, by the suffix of the setting's path."""


def releases() -> Iterator[tuple[str, str]]:
    """Yield (chart, version) for each version in which the chart's keys or defaults change."""
    for name in REFERENCES:
        data = json_table("charts", f"{name}.json")
        versions = set().union(*data["defaults"].values(), *data["keys"].values()) - {""}
        yield from ((name, version) for version in sorted(versions))


def switches(chart: charts.Chart) -> Iterator[tuple[str, object]]:
    for path in json_table("charts", f"{chart.name}.json")["defaults"]:
        (default,) = chart.defaults(path) or [None]
        if isinstance(default, bool):
            yield path, not default
        for ending, values in CHOICES.items():
            if default is not None and path.endswith(ending):
                yield from ((path, value) for value in values)


@pytest.mark.conformance
@pytest.mark.parametrize(("name", "version"), list(releases()))
def test_each_switch_alone_and_all_together(tree: Tree, name: str, version: str) -> None:
    chart = charts.chart(name, version)
    parameters = [{"name": path, "value": value} for path, value in switches(chart)]
    variants = [*([parameter] for parameter in parameters), parameters]
    items = [
        {"name": f"bus-{number}", "chart": REFERENCES[name], "version": version, "set": variant}
        for number, variant in enumerate(variants)
    ]
    tree({"helmfile.yaml": yaml.safe_dump({"releases": items})})

    report = audit_paths(["."], Options(environment="production", pedantic=True))

    assert [notice.message for notice in report.crashes] == []
    assert len(report.clusters) > len(items) / 2  # A few switches remove the brokers.
