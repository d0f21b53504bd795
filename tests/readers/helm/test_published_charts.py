"""kafkalint renders a release of a published chart from the chart's source in the repository."""

import pytest
from directories import Tree
from invocation import Audit, Cli

from kafkalint.engine.report import Report
from kafkalint.model.facts.nodes import brokers, process_count

CHART = {
    "charts/kafka/Chart.yaml": "apiVersion: v2\nname: kafka\nversion: 2.1.0\n",
    "charts/kafka/values.yaml": "brokers: 1\n",
    "charts/kafka/templates/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: {{ .Values.brokers }}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
""",
}
FLUX = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kafka, namespace: bus}
spec:
  chart:
    spec:
      chart: kafka
      version: 2.1.0
      sourceRef: {kind: HelmRepository, name: platform, namespace: flux-system}
  values: {brokers: 5}
"""
ARGO = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: kafka}
spec:
  source:
    repoURL: https://charts.acme.example
    chart: kafka
    targetRevision: 2.1.0
    helm: {valuesObject: {brokers: 5}}
"""
REPOSITORY = """\
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: platform, namespace: flux-system}
spec: {url: "https://charts.bitnami.com/bitnami"}
"""
FROM_CONFIG_MAP = FLUX.replace(
    "values: {brokers: 5}", "valuesFrom: [{kind: ConfigMap, name: sizing}]"
)
OVERLAY = {"apps/eu/kustomization.yaml": "resources: [kafka.yaml]\n"}


def flux_kustomization(path: str) -> str:
    return f"""\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {{name: {path.replace("/", "-")}, namespace: flux-system}}
spec: {{path: ./{path}, sourceRef: {{kind: GitRepository, name: flux-system}}}}
"""


def sizing(count: int, namespace: str = "bus") -> str:
    metadata = f"metadata: {{name: sizing, namespace: {namespace}}}"
    return (
        f"apiVersion: v1\nkind: ConfigMap\n{metadata}\ndata: {{values.yaml: 'brokers: {count}'}}\n"
    )


def broker_counts(report: Report) -> list[int]:
    return [process_count(brokers(cluster)).or_else(0) for cluster in report.clusters]


class TestLocalSource:
    @pytest.mark.slow
    @pytest.mark.parametrize("release", [FLUX, ARGO], ids=["flux", "argo"])
    @pytest.mark.parametrize("overlay", [{}, OVERLAY], ids=["loose", "overlay"])
    @pytest.mark.parametrize("path", [".", "apps/eu"])
    def test_release_renders_the_chart_of_its_name_and_version(
        self, audit: Audit, release: str, overlay: dict[str, str], path: str
    ) -> None:
        files = (
            CHART | overlay | {"apps/eu/kafka.yaml": release, ".git/HEAD": "ref: refs/heads/main"}
        )
        report = audit(files, paths=[path])
        assert broker_counts(report) == [5]
        assert not report.incomplete

    def test_helmfile_renders_it_too(self, audit: Audit) -> None:
        release = "{name: bus, chart: acme/kafka, version: 2.1.0, values: [{brokers: 5}]}"
        assert broker_counts(audit(CHART | {"helmfile.yaml": f"releases: [{release}]"})) == [5]

    def test_report_names_the_chart(self, cli: Cli) -> None:
        result = cli("check", ".", files=CHART | {"apps/eu/kafka.yaml": FLUX})
        assert "Checked with charts/kafka, which has the name" in result.stdout

    @pytest.mark.parametrize("release", [FLUX, ARGO], ids=["flux", "argo"])
    @pytest.mark.parametrize("version", ["2.0.0", "2.x"])
    def test_another_version_is_not_checked(self, audit: Audit, release: str, version: str) -> None:
        report = audit(CHART | {"apps/eu/kafka.yaml": release.replace("2.1.0", version)})
        assert 5 not in broker_counts(report)
        assert report.incomplete

    def test_two_charts_of_that_name_and_version_are_ambiguous(self, audit: Audit) -> None:
        fork = {f"fork/{path}": content for path, content in CHART.items()}
        assert 5 not in broker_counts(audit(CHART | fork | {"apps/eu/kafka.yaml": FLUX}))

    def test_publisher_of_a_known_chart_does_not_serve_the_local_one(
        self, audit: Audit, tree: Tree
    ) -> None:
        files = CHART | {"apps/eu/kafka.yaml": FLUX, "sources/platform.yaml": REPOSITORY}
        tree({path: content.replace("2.1.0", "32.4.3") for path, content in files.items()})
        (installed,) = (item for item in audit().clusters if "apps/eu/kafka.yaml" in item.files)
        assert installed.platform == "helm"


class TestValuesFrom:
    RELEASE = CHART | {
        "apps/eu/kafka.yaml": FROM_CONFIG_MAP,
        "clusters/eu/apps.yaml": flux_kustomization("apps/eu"),
    }

    @pytest.mark.slow
    @pytest.mark.parametrize("overlay", [{}, OVERLAY], ids=["loose", "overlay"])
    @pytest.mark.parametrize(
        "files",
        [
            {"clusters/eu/sizing.yaml": sizing(7)},
            {
                "clusters/eu/config.yaml": flux_kustomization("config"),
                "config/sizing.yaml": sizing(7),
            },
            {
                "clusters/eu/sizing.yaml": sizing(7),
                "clusters/us/apps.yaml": flux_kustomization("apps/us"),
                "clusters/us/sizing.yaml": sizing(2),
            },
        ],
        ids=["beside the Kustomization", "applied by another", "namesake in another cluster"],
    )
    def test_config_map_of_the_same_cluster_is_used(
        self, audit: Audit, overlay: dict[str, str], files: dict[str, str]
    ) -> None:
        report = audit(self.RELEASE | overlay | files)
        assert broker_counts(report) == [7]
        assert not report.incomplete

    @pytest.mark.parametrize(
        "files",
        [
            {"clusters/eu/sizing.yaml": sizing(7, "other")},
            {"clusters/us/sizing.yaml": sizing(7)},
            {"clusters/eu/sizing.yaml": sizing(7), "clusters/eu/more.yaml": sizing(7)},
            {
                "clusters/eu/sizing.yaml": sizing(7),
                "clusters/us/apps.yaml": flux_kustomization("apps/eu"),
                "clusters/us/sizing.yaml": sizing(2),
            },
        ],
        ids=["other namespace", "other cluster", "two of that name", "two clusters disagree"],
    )
    def test_any_other_config_map_is_unavailable(self, audit: Audit, files: dict[str, str]) -> None:
        (notice,) = audit(self.RELEASE | OVERLAY | files).notices
        assert "the values of ConfigMap sizing are unavailable" in notice.message

    def test_config_map_is_found_if_only_the_overlay_is_checked(self, audit: Audit) -> None:
        files = {"clusters/eu/sizing.yaml": sizing(7), ".git/HEAD": "ref: refs/heads/main"}
        assert broker_counts(audit(self.RELEASE | OVERLAY | files, paths=["apps/eu"])) == [7]

    def test_nine_unknown_rows_become_one_sentence(self, cli: Cli) -> None:
        result = cli("check", ".", files=self.RELEASE)
        text = " ".join(result.stdout.split())
        assert "? all The 9 requirements are unknown: the values of ConfigMap sizing" in text
        assert "? quorum" not in text


class TestOtherApplications:
    TEMPLATE = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: NAME}
spec:
  source:
    repoURL: https://git.acme.example/sites.git
    path: {{ .Values.site }}
"""
    VALUES = "    helm: {valueFiles: [site.yaml]}\n"

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("name", "options", "may_install"),
        [
            ("kafka-eu", VALUES, True),
            ("kafka-eu", "", False),
            ("kafka-eu", VALUES + "    directory: {recurse: false}\n", True),
            ("kafka-eu", VALUES + "    directory: {recurse: true}\n", False),
            ("kafkaesque", VALUES, False),
        ],
    )
    def test_computed_path_may_mean_a_chart_that_is_named(
        self, audit: Audit, name: str, options: str, may_install: bool
    ) -> None:
        template = self.TEMPLATE.replace("NAME", name) + options
        files = CHART | {"root/Chart.yaml": "name: root", "root/templates/app.yaml": template}
        assert audit(files).incomplete is may_install
