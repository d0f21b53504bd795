"""Helm charts with very many releases are audited up to a limit, which a notice names."""

from collections.abc import Mapping

import pytest
from directories import Tree
from invocation import Audit

from kafkalint.readers.helm.releases import MAX_RELEASES

pytestmark = pytest.mark.conformance

CHART = "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n"
DEPENDENCY = "- {{name: kafka, version: 32.4.3, repository: '{}', alias: a{}}}\n"
DEPENDENCIES = "".join(
    DEPENDENCY.format("https://charts.bitnami.com/bitnami", number) for number in range(1_000)
)
VALUES = "image: {repository: bitnami/kafka}\nkraft: {}\ncontroller: {replicaCount: 3}\n"
LAYERS = {
    f"values-{layer}.yaml": "# kafka\nreplicaCount: 3\n"
    + "".join(f"a{number}: {{replicaCount: 3}}\n" for number in range(100))
    for layer in range(50)
}
COMMAND = "helm install k bitnami/kafka --version $V --set a=b -f other.yaml\n"


@pytest.mark.parametrize(
    ("files", "left_out"),
    [
        ({"Chart.yaml": CHART + DEPENDENCIES}, "first 100 installations"),
        ({"Chart.yaml": CHART + DEPENDENCIES, **LAYERS}, "first 100 installations"),
        (
            {f"values-{number}.yaml": VALUES for number in range(90)}
            | {f"{number}.sh": COMMAND * 3_000 for number in range(9)},
            "scripts of this directory are too long",
        ),
        ({"values.yaml": VALUES, "a.sh": f"helm install {'bitnami' * 15_000}"}, ""),
    ],
    ids=["dependencies", "layers", "scripts", "name"],
)
def test_repetitive_charts_are_audited_up_to_a_limit(
    tree: Tree, audit: Audit, files: Mapping[str, str], left_out: str
) -> None:
    tree(files)
    report = audit()
    assert 0 < len(report.clusters) <= MAX_RELEASES
    assert left_out in " ".join(notice.message for notice in report.notices)
    assert report.incomplete is bool(left_out)
