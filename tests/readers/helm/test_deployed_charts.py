"""Argo CD and Flux merge Helm values from several sources, and all of them are audited."""

from typing import Any

import pytest
import yaml
from invocation import Audit

URL = "https://charts.bitnami.com/bitnami"
CHART = {"repoURL": URL, "chart": "kafka", "targetRevision": "32.4.3"}
RELEASE = {"chart": "kafka", "version": "32.4.3", "sourceRef": {"name": "bitnami"}}
THREE = {"controller": {"replicaCount": 3}}
FIVE = "controller: {replicaCount: 5}\n"
VALUES = {
    "apiVersion": "v1",
    "kind": "ConfigMap",
    "metadata": {"name": "values"},
    "data": {"values.yaml": FIVE},
}
PATH = {"name": "controller.replicaCount", "value": "5"}


def application(**helm: Any) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "Application", "spec": {"source": {**CHART, "helm": helm}}}


def release(**spec: Any) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "HelmRelease", "spec": {"chart": {"spec": RELEASE}, **spec}}


@pytest.mark.parametrize(
    ("resource", "beside", "brokers"),
    [
        (application(values=yaml.safe_dump(THREE), parameters=[PATH]), "", 5),
        (application(valueFiles=["$here/other/beside.yaml"]), FIVE, 5),
        (application(valueFiles=["$here/other/beside.yaml"], valuesObject=THREE), FIVE, 3),
        (application(valueFiles=["$here/elsewhere.yaml"]), "", None),
        (release(valuesFrom=[{"kind": "ConfigMap", "name": "values"}]), yaml.safe_dump(VALUES), 5),
        (release(valuesFrom=[{"kind": "ConfigMap", "name": "values"}], values=THREE), "", 3),
        (release(valuesFrom=[{"kind": "Secret", "name": "values"}]), yaml.safe_dump(VALUES), None),
    ],
)
def test_values_of_all_places_count(
    audit: Audit, resource: dict[str, Any], beside: str, brokers: int | None
) -> None:
    files = {"other/kafka.yaml": yaml.safe_dump(resource), "other/beside.yaml": beside}
    (cluster,) = audit(files, paths=["other/kafka.yaml"]).clusters
    replicas = cluster.nodes[0].replicas
    assert (replicas.data if replicas.is_known else None) == brokers


def test_parameters_change_a_chart_of_the_same_repository(audit: Audit) -> None:
    source = {"path": "deploy", "helm": {"parameters": [{**PATH, "name": f"kafka.{PATH['name']}"}]}}
    dependency = {"name": "kafka", "version": "32.4.3", "repository": URL}
    chart = {"name": "shop", "dependencies": [dependency]}
    files = {
        "app.yaml": yaml.safe_dump(
            {"apiVersion": "v1", "kind": "Application", "spec": {"source": source}}
        ),
        "deploy/Chart.yaml": yaml.safe_dump(chart),
        "deploy/values.yaml": yaml.safe_dump({"kafka": THREE}),
    }
    (cluster,) = audit(files).clusters
    assert cluster.nodes[0].replicas.data == 5
