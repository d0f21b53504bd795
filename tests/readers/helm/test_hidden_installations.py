"""A Helm release is found despite comments, unused keys, unusual spelling or invalid values."""

from collections.abc import Mapping

import pytest
from invocation import Audit
from resource_usage import limited_backtracking, limited_steps

URL = "https://charts.bitnami.com/bitnami"
DEPENDENCY = f"{{name: kafka, version: 32.4.3, repository: {URL}}}"
SHOP = f"apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{DEPENDENCY}]\n"
COPY = f"apiVersion: v2\nname: kafka\nversion: 32.4.3\nhome: {URL}/kafka\n"
VALUES = "controller: {replicaCount: 1}\n"
SOURCE = f"{{repoURL: {URL}, chart : 'kafka', targetRevision: 32.4.3}}"
RELEASE = f"apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: {{source: {SOURCE}}}\n"
INSTALL = "helm install kafka bitnami/kafka --version 32.4.3 -f values.yaml\n"


@pytest.mark.parametrize(
    "files",
    [
        {"Chart.yaml": f"# {{{{-\n{SHOP}"},
        {"Chart.yaml": SHOP, "values.yaml": "kafka: {enabled: false}\n"},
        {"Chart.yaml": COPY, "values.yaml": f"enabled: false\n{VALUES}"},
        {"install.sh": INSTALL, "values.yaml": f"kind: x\n{VALUES}"},
        {"install.sh": INSTALL, "values.yaml": f"# kafka {{{{-\n{VALUES}"},
    ],
    ids=["comment", "switch without condition", "switch of a copy", "kind", "comment in values"],
)
def test_inert_lines_hide_no_installation(audit: Audit, files: Mapping[str, str]) -> None:
    marked = {path: f"# kafka\n{content}" for path, content in files.items()}
    assert [each.platform for each in audit(marked).clusters] == ["helm"]


def test_an_inert_kind_hides_no_layer(audit: Audit) -> None:
    layer = "# kafka\nkind: x\ncontroller: {replicaCount: 5}\n"
    files = {"Chart.yaml": COPY, "values.yaml": f"# kafka\n{VALUES}", "values-live.yaml": layer}
    (cluster,) = audit(files).clusters
    assert [node.replicas.data for node in cluster.nodes] == [5]


@pytest.mark.parametrize(
    ("path", "brokers"),
    [
        ("values-prod.yaml", 5),
        ("values/production.yaml", 5),
        ("env/prod/values.yaml", 5),
        ("prod/notes.yaml", 1),
    ],
)
def test_values_for_production_count_whatever_they_set(
    audit: Audit, path: str, brokers: int
) -> None:
    layer = "controller: {replicaCount: 5}\n"
    files = {"Chart.yaml": COPY, "values.yaml": f"# kafka\n{VALUES}", path: layer}
    (cluster,) = audit(files).clusters
    assert [node.replicas.data for node in cluster.nodes] == [brokers]


def test_a_secret_is_added_to_the_configuration(audit: Audit) -> None:
    values = "config: num.io.threads=4\nsecretConfig: unclean.leader.election.enable=true\n"
    (cluster,) = audit({"Chart.yaml": COPY, "values.yaml": f"# kafka\n{values}"}).clusters
    settings = cluster.nodes[0].settings
    assert {key: value.data for key, value in settings.items()} == {
        "num.io.threads": "4",
        "unclean.leader.election.enable": "true",
    }


@pytest.mark.parametrize("key", ["minAvailable", "maxUnavailable"])
def test_non_numeric_budget_does_not_stop_audit(audit: Audit, key: str) -> None:
    values = f"kafka: {{controller: {{pdb: {{create: true, {key}: x%}}}}}}\n"
    assert audit({"Chart.yaml": SHOP, "values.yaml": values}).clusters


@pytest.mark.slow
@pytest.mark.parametrize(
    "script",
    ["helm " * 1_000, f"helm install kafka bitnami/kafka --version $V\n{chr(10) * 2_000}"],
    ids=["a long line", "blank lines"],
)
def test_a_script_is_read_once(audit: Audit, script: str) -> None:
    with limited_steps(500_000), limited_backtracking(1_000_000):
        report = audit({"values.yaml": f"# kafka\n{VALUES}", "install.sh": script})
    assert "nothing names the chart of these values" in report.notices[0].message


def test_no_password_of_a_list_is_shown(audit: Audit) -> None:
    passwords = "auth: {sasl: {jaas: {clientPasswords: [marigold, tangerine]}}}\n"
    block = (
        "auth:\n  sasl:\n    jaas:\n      clientPasswords:\n      - marigold\n      - tangerine\n"
    )
    install = INSTALL.replace("32.4.3", "20.0.0")
    for values in (passwords, block):
        files = {"install.sh": install, "values.yaml": f"# kafka\nreplicaCount: 1\n{values}"}
        report = audit(files)
        shown = "\n".join(report.texts.values())
        assert "replicaCount" in shown
        assert "marigold" not in shown
        assert "tangerine" not in shown


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("", ""),
        ("kind:", "kind :"),
        ("kind:", '"kind":'),
        ("'kafka'", '"k\\x61fka"'),
        ("Application", '"\\x41pplication"'),
    ],
)
def test_spelling_hides_no_release(audit: Audit, old: str, new: str) -> None:
    report = audit({"release.yaml": RELEASE.replace(old, new)})
    assert [each.platform for each in report.clusters] == ["helm"]
