"""Advice for a Helm dependency puts its values under the key of the dependency."""

import pytest

from tests.rules.test_advice_fits_release import findings

pytestmark = pytest.mark.usefixtures("tree")

CHART = """\
apiVersion: v2
name: billing
version: 2.1.0
dependencies:
  - name: kafka
    alias: events
    version: {version}
    repository: https://charts.bitnami.com/bitnami
"""
UMBRELLA = """\
apiVersion: v2
name: platform
version: 1.0.0
dependencies:
  - {name: billing, version: 2.1.0, repository: "file://charts/billing"}
"""
RELEASE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: errors}}
spec:
  source: {{repoURL: "{repository}", chart: {chart}, targetRevision: {version}}}
"""


def dependency(version: str, values: str = "events:\n  fullnameOverride: bus\n") -> dict[str, str]:
    return {"Chart.yaml": CHART.format(version=version), "values.yaml": values}


@pytest.mark.parametrize("version", ["20.0.6", "26.8.5", "32.4.3"])
@pytest.mark.parametrize("rule", ["image-withdrawn", "no-metrics-pipeline"])
def test_short_and_full_fix_name_the_alias(version: str, rule: str) -> None:
    finding, *_ = findings(dependency(version), rule)

    assert finding.short_fix.endswith(". Put these values under `events`.")
    assert "\n    events:\n      " in finding.fix


@pytest.mark.parametrize("version", ["20.0.6", "26.8.5", "32.4.3"])
def test_kafka_settings_are_nested_once(version: str) -> None:
    (finding,) = findings(dependency(version), "authorizer-missing")

    assert finding.fix.count("events:") == 1
    assert "events" not in finding.short_fix


def test_fix_for_a_misplaced_value_names_the_key_once() -> None:
    files = dependency("20.0.6", "offsetsTopicReplicationFactor: 3\n")

    (finding,) = findings(files, "helm-values-ignored")

    assert finding.short_fix.count("events") == 1


@pytest.mark.parametrize(
    ("outer", "inner", "key"),
    [
        ("billing: {events: {numPartitions: 6}}\n", "{}\n", "billing.events"),
        ("{}\n", "events: {numPartitions: 6}\n", "events"),
    ],
)
def test_key_starts_at_the_file_with_the_values(outer: str, inner: str, key: str) -> None:
    files = {f"charts/billing/{name}": text for name, text in dependency("20.0.6", inner).items()}
    files |= {"Chart.yaml": UMBRELLA, "values.yaml": outer}

    (finding,) = findings(files, "broker-count-below-three")

    assert finding.short_fix.startswith("Set `replicaCount: 3`")
    assert finding.short_fix.endswith(f". Put these values under `{key}`.")


@pytest.mark.parametrize(
    ("repository", "chart", "version", "ending"),
    [
        (
            "https://sentry-kubernetes.github.io/charts",
            "sentry",
            "23.0.0",
            " Put these values under `kafka`.",
        ),
        ("https://charts.bitnami.com/bitnami", "kafka", "26.8.5", ""),
    ],
)
def test_only_a_bundled_chart_has_a_key(
    repository: str, chart: str, version: str, ending: str
) -> None:
    release = RELEASE.format(repository=repository, chart=chart, version=version)

    finding, *_ = findings({"application.yaml": release}, "image-withdrawn")

    assert finding.short_fix == f"Set `image.repository: bitnamilegacy/kafka`.{ending}"
