"""Monitoring is met only if Prometheus searches the namespace where Argo CD installs Kafka."""

import pytest
from directories import Tree
from monitored_strimzi import KAFKA, MONITOR, RULES, monitoring_status

WITHOUT_NAMESPACE = KAFKA.replace(", namespace: kafka", "")
LAYOUTS = {
    "manifests": {"orders/kafka.yaml": WITHOUT_NAMESPACE},
    "overlay": {
        "orders/kafka.yaml": WITHOUT_NAMESPACE,
        "orders/kustomization.yaml": "resources: [kafka.yaml]",
    },
    "chart": {
        "orders/templates/kafka.yaml": WITHOUT_NAMESPACE,
        "orders/Chart.yaml": "apiVersion: v2\nname: orders\nversion: 1.0.0\n",
    },
}
OBSERVERS = {"watch/monitor.yaml": MONITOR, "watch/rules.yaml": RULES}


def application(path: str, namespace: str) -> dict[str, str]:
    text = f"""\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: {path}, namespace: argocd}}
spec:
  source: {{repoURL: "https://git.example.com/deploy.git", path: {path}}}
  destination: {{namespace: {namespace}}}
"""
    return {f"apps/{path}-{namespace}.yaml": text}


@pytest.mark.slow
@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize(("namespace", "expected"), [("kafka", "met"), ("shop", "not-met")])
def test_monitor_must_search_the_destination(
    tree: Tree, layout: str, namespace: str, expected: str
) -> None:
    parent = application("apps", "argocd")
    tree(LAYOUTS[layout] | OBSERVERS | application("orders", namespace) | parent)
    assert monitoring_status() == expected


def test_namespace_of_the_manifest_wins(tree: Tree) -> None:
    tree({"orders/kafka.yaml": KAFKA} | OBSERVERS | application("orders", "shop"))
    assert monitoring_status() == "met"


@pytest.mark.parametrize(("namespace", "expected"), [("kafka", "met"), ("metrics", "not-met")])
def test_monitor_without_a_namespace_searches_its_destination(
    tree: Tree, namespace: str, expected: str
) -> None:
    monitor = {"watch/monitor.yaml": MONITOR.replace(" namespace: kafka,", "")}
    tree({"orders/kafka.yaml": KAFKA} | OBSERVERS | monitor | application("watch", namespace))
    assert monitoring_status() == expected
