"""Bumping a local Helm chart's version, or a release's pin of it, adds no new findings."""

import pytest
from checked_changes import CheckChange

TEMPLATE = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    replicas: {{ .Values.replicas }}
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
"""
PINS = {
    "umbrella": (
        "charts/DIRECTORY/Chart.yaml",
        "name: DIRECTORY\nversion: 0.1.0\n"
        "dependencies: [{name: NAME, version: PIN, repository: 'https://charts.example.com'}]\n",
    ),
    "Flux": (
        "apps/DIRECTORY/release.yaml",
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: kafka}\n"
        "spec:\n  chart:\n"
        "    spec: {chart: NAME, version: PIN, sourceRef: {kind: HelmRepository, name: shop}}\n",
    ),
    "Argo CD": (
        "apps/DIRECTORY/release.yaml",
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: kafka}\nspec:\n"
        "  source: {repoURL: 'https://charts.example.com', chart: NAME, targetRevision: PIN}\n",
    ),
}


def chart_yaml(name: str, version: str) -> dict[str, str]:
    return {"charts/bus/Chart.yaml": f"name: {name}\nversion: {version}\n"}


def chart(name: str, version: str) -> dict[str, str]:
    return chart_yaml(name, version) | {
        "charts/bus/templates/kafka.yaml": TEMPLATE,
        "charts/bus/values.yaml": "replicas: 3\n",
    }


def pin(tool: str, name: str, version: str, directory: str = "east") -> dict[str, str]:
    path, text = (part.replace("DIRECTORY", directory) for part in PINS[tool])
    files = {path: text.replace("NAME", name).replace("PIN", version)}
    if tool == "umbrella":
        files[f"charts/{directory}/values-prod.yaml"] = f"{name}: {{replicas: 5}}\n"
    return files


@pytest.mark.parametrize("name", ["bus", pytest.param("kafka-cluster", marks=pytest.mark.slow)])
@pytest.mark.parametrize("tool", PINS)
class TestPinnedChart:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        "edit",
        [{}, {"charts/bus/values.yaml": "replicas: 3\nteam: shop\n"}],
        ids=["alone", "with an unused value"],
    )
    def test_new_version(
        self, check_change: CheckChange, tool: str, name: str, edit: dict[str, str]
    ) -> None:
        base = chart(name, "1.0.0") | pin(tool, name, "1.0.0")
        result = check_change(base, chart_yaml(name, "1.1.0") | edit)
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])

    @pytest.mark.slow
    def test_new_version_with_a_new_problem(
        self, check_change: CheckChange, tool: str, name: str
    ) -> None:
        base = chart(name, "1.0.0") | pin(tool, name, "1.0.0")
        plaintext = {"charts/bus/templates/kafka.yaml": TEMPLATE.replace("true", "false")}
        result = check_change(base, chart_yaml(name, "1.1.0") | plaintext)
        if tool == "umbrella":
            assert "client-listener-plaintext" in result.new_rules
        assert result.status == 1 or "this edit was not checked" in result.comment
        assert "authorizer-missing" not in result.new_rules

    @pytest.mark.slow
    def test_raised_pin(self, check_change: CheckChange, tool: str, name: str) -> None:
        result = check_change(
            chart(name, "1.1.0") | pin(tool, name, "1.0.0"), pin(tool, name, "1.1.0")
        )
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])
        assert "this edit was not checked" in result.comment

    @pytest.mark.slow
    def test_one_of_two_pins_is_raised_with_the_chart(
        self, check_change: CheckChange, tool: str, name: str
    ) -> None:
        base = chart(name, "1.0.0") | pin(tool, name, "1.0.0") | pin(tool, name, "1.0.0", "west")
        result = check_change(base, chart_yaml(name, "1.1.0") | pin(tool, name, "1.1.0"))
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])

    @pytest.mark.slow
    def test_second_pin_is_raised(self, check_change: CheckChange, tool: str, name: str) -> None:
        base = chart(name, "1.1.0") | pin(tool, name, "1.1.0") | pin(tool, name, "1.0.0", "west")
        result = check_change(base, pin(tool, name, "1.1.0", "west"))
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])

    @pytest.mark.slow
    def test_added_release_has_new_findings(
        self, check_change: CheckChange, tool: str, name: str
    ) -> None:
        base = chart(name, "1.1.0") | pin(tool, name, "1.0.0")
        result = check_change(base, pin(tool, name, "1.1.0", "west"))
        assert "authorizer-missing" in result.new_rules

    @pytest.mark.slow
    def test_removed_release_deletes_data(
        self, check_change: CheckChange, tool: str, name: str
    ) -> None:
        release = pin(tool, name, "1.0.0")
        head = chart_yaml(name, "1.1.0") | dict.fromkeys(release, "")
        assert "cluster-removed" in check_change(chart(name, "1.0.0") | release, head).new_rules


def test_raised_pin_of_an_umbrella_without_values(check_change: CheckChange) -> None:
    base = chart("bus", "1.1.0") | pin("umbrella", "bus", "1.0.0")
    head = pin("umbrella", "bus", "1.1.0")
    del base["charts/east/values-prod.yaml"], head["charts/east/values-prod.yaml"]
    result = check_change(base, head)
    assert (result.status, result.new_rules, result.effects) == (0, set(), [])


class TestUmbrellaWithOtherValues:
    """The umbrella's values must not decide which findings the chart had by itself."""

    @staticmethod
    def queue(version: str, replicas: int, more: str = "") -> dict[str, str]:
        dependency = (
            "{name: kafka, version: 30.1.8, repository: 'oci://registry-1.docker.io/bitnamicharts'}"
        )
        description = f"apiVersion: v2\nname: queue\nversion: {version}\n"
        values = f"kafka: {{controller: {{replicaCount: {replicas}}}}}\n"
        return {
            "charts/queue/Chart.yaml": f"{description}dependencies: [{dependency}]\n",
            "charts/queue/values.yaml": values + more,
        }

    @staticmethod
    def umbrella(replicas: int) -> dict[str, str]:
        values = f"queue: {{kafka: {{controller: {{replicaCount: {replicas}}}}}}}\n"
        description = pin("umbrella", "queue", "^1.2.0")["charts/east/Chart.yaml"]
        return {"shop/Chart.yaml": description, "shop/values.yaml": values}

    @pytest.mark.slow
    @pytest.mark.parametrize(("in_chart", "in_umbrella"), [(3, 1), (1, 3)])
    def test_findings_of_the_chart_stay_old(
        self, check_change: CheckChange, in_chart: int, in_umbrella: int
    ) -> None:
        base = self.queue("1.4.0", in_chart) | self.umbrella(in_umbrella)
        result = check_change(base, self.queue("2.0.0", in_chart, "team: data\n"))
        assert (result.status, result.new_rules, result.effects) == (0, set(), [])
        assert "quorum:" not in result.comment

    def test_lowered_default_is_new(self, check_change: CheckChange) -> None:
        result = check_change(self.queue("1.4.0", 3) | self.umbrella(3), self.queue("2.0.0", 1))
        assert "broker-count-below-three" in result.new_rules
