"""An umbrella chart is found by its dependencies, whichever values it passes down."""

import pytest
from ready_clusters import unmet_requirements

pytestmark = pytest.mark.slow

GATEWAY = {
    "charts/gateway/Chart.yaml": """\
name: gateway
version: 1.0.0
dependencies:
  - {name: kafka, version: 20.1.1, repository: "https://charts.bitnami.com/bitnami"}
""",
    "charts/gateway/values.yaml": "kafka: {replicaCount: 3}\n",
}
NO_PERSISTENCE = "{kafka: {persistence: {enabled: false}}}"


def umbrella(name: str, dependency: str) -> str:
    entry = f"{{name: {dependency}, version: 1.0.0, repository: '@house'}}"
    return f"name: {name}\nversion: 1.0.0\ndependencies: [{entry}]\n"


@pytest.mark.parametrize("values_file", ["values.yaml", "values-prod.yaml"])
def test_values_of_a_distant_umbrella_reach_kafka(tree, values_file):
    files = {
        "bundles/suite/Chart.yaml": umbrella("suite", "gateway"),
        f"bundles/suite/{values_file}": f"gateway: {NO_PERSISTENCE}\n",
    }
    tree(GATEWAY | files)
    assert unmet_requirements()["storage"] == "not-met"


@pytest.mark.parametrize(
    ("versions", "is_used"),
    [("0.9.0 - 1.2.0", True), (">=0.9.0,<1.1.0", True), (">=0.9.0,<1.0.0", False)],
)
def test_local_chart_is_used_within_the_required_range(tree, versions, is_used):
    description = umbrella("suite", "gateway").replace("1.0.0,", f"'{versions}',")
    files = {
        "bundles/suite/Chart.yaml": description,
        "bundles/suite/values.yaml": f"gateway: {NO_PERSISTENCE}\n",
    }
    tree(GATEWAY | files)
    assert ("storage" in unmet_requirements()) is is_used


def test_values_pass_through_several_umbrellas(tree):
    files = {
        "bundles/suite/Chart.yaml": umbrella("suite", "gateway"),
        "sites/shop/Chart.yaml": umbrella("shop", "suite"),
        "sites/shop/values.yaml": f"suite: {{gateway: {NO_PERSISTENCE}}}\n",
    }
    tree(GATEWAY | files)
    assert unmet_requirements()["storage"] == "not-met"


def test_umbrella_of_an_example_does_not_replace_the_chart(tree):
    files = {
        "examples/suite/Chart.yaml": umbrella("suite", "gateway"),
        "examples/suite/values.yaml": f"gateway: {NO_PERSISTENCE}\n",
    }
    tree(GATEWAY | files)
    assert "storage" not in unmet_requirements()
