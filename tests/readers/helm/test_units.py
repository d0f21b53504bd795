"""Each release of a chart is one cluster, wherever its values are."""

import subprocess
from pathlib import Path

import pytest
from directories import Tree, write
from invocation import Audit, audit_files
from reports_with_edits import audit_with_edits

from kafkalint.audit import Inputs, Options

BITNAMI = "https://charts.bitnami.com/bitnami"
DESCRIPTION = "apiVersion: v2\nname: events\nversion: 1.0.0\n"
TEMPLATE = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: {{ .Values.bus.replicaCount }}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: ephemeral}
    config:
      auto.create.topics.enable: {{ .Values.bus.autoCreateTopicsEnable }}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
"""
DEPENDENCY = (
    f"dependencies:\n- {{name: kafka, alias: bus, version: 20.0.0, repository: {BITNAMI}}}\n"
)
CHARTS = {
    "templates": {"Chart.yaml": DESCRIPTION, "templates/kafka.yaml": TEMPLATE},
    "dependency": {"Chart.yaml": DESCRIPTION + DEPENDENCY},
}
HELMFILE = """\
environments:
  staging:
    values: [{sizing: {nodes: 2}}]
  production:
    values: [settings/live.yaml]
  laptop:
    values: [{bus: false}]
---
releases:
  - name: events
    chart: ./charts/events
    installed: {{ .Values | get "bus" true }}
    missingFileHandler: Warn
    values:
      - events.yaml.gotmpl
      - settings/{{ .Environment.Name }}-extra.yaml
"""
APPLICATION_SET = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: events}
spec:
  goTemplate: %s
  generators: [%s]
  template:
    metadata: {name: "events-{{SITE}}"}
    spec:
      source:
        repoURL: https://git.example.com/platform.git
        path: charts/events
        helm: {valueFiles: ["../../fleet/{{SITE}}/sizing.yaml"]}
"""


@pytest.fixture(autouse=True)
def _in_repository(tree: Tree) -> None:
    subprocess.run(["git", "init", "--quiet"], check=True)


@pytest.fixture(params=CHARTS)
def chart(request: pytest.FixtureRequest) -> Path:
    directory = Path("charts/events")
    write(directory, {**CHARTS[request.param], "values.yaml": f"{size(1)}web: {{}}\n"})
    return directory


def size(count: object) -> str:
    return f"bus:\n  replicaCount: {count}\n"


def replicas(path: str = ".", *values: str, software: str = "kafka") -> dict[str, int]:
    report = audit_files(paths=[path], inputs=Inputs(values=values))
    assert not report.notices
    names = [cluster.unit.name if cluster.unit else "" for cluster in report.clusters]
    assert len(set(names)) == len(names)
    return {
        name: sum(node.replicas.data for node in cluster.nodes if node.software == software)
        for name, cluster in zip(names, report.clusters, strict=True)
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    [
        "charts/events/values-eu.yaml",
        "charts/events/values/eu.yaml",
        "charts/events/environments/eu/values.yaml",
        "environments/eu/events.yaml",
        "values/prod.yaml",
    ],
)
def test_conventional_values_replace_the_defaults(chart: Path, path: str) -> None:
    write(Path(), {path: size(5)})
    expected = {f"charts/events + {path.removeprefix('charts/events/')}": 5}
    assert replicas() == replicas(path) == replicas(str(Path(path).parent)) == expected


def test_defaults_are_audited_if_no_values_are_for_production(chart: Path) -> None:
    write(chart, {"values-staging.yaml": size(2), "values-ingress.yaml": "web: {ingress: true}"})
    write(Path(), {"values/billing.yaml": size(7), "charts/events/ci/values.yaml": size(7)})
    assert replicas() == {"charts/events": 1, "charts/events + values-staging.yaml": 2}


def test_shared_values_apply_below_each_environment(chart: Path) -> None:
    write(chart / "values", {"common.yaml": size(3), "prod.yaml": "web: {}", "qa.yaml": size(2)})
    assert list(replicas().values()) == [3, 2]


def test_given_values_replace_the_discovered_ones(chart: Path) -> None:
    write(Path(), {"a.yaml": size(4), "b.yaml": size(6), "values/prod.yaml": size(5)})
    assert replicas(".", "a.yaml", "b.yaml") == {"charts/events + b.yaml": 6}


@pytest.mark.slow
def test_fix_edits_the_values_of_the_unit(chart: Path) -> None:
    write(Path(), {"values/prod.yaml": f"{size(3)}  autoCreateTopicsEnable: 'true'\n"})
    findings = audit_with_edits(["."], Options(select=("auto-create-topics-enabled",))).findings
    assert [edit.path for edit in findings[0].solution.edits] == ["values/prod.yaml"]


def test_helmfile_is_rendered_for_each_environment(chart: Path) -> None:
    files = {
        "helmfile.yaml.gotmpl": HELMFILE,
        "settings/live.yaml": "sizing: {nodes: 5}",
        "events.yaml.gotmpl": size("{{ .Values.sizing.nodes }}"),
    }
    write(Path(), files)
    production = {"helmfile.yaml.gotmpl:production/events": 5}
    assert replicas() == {**production, "helmfile.yaml.gotmpl:staging/events": 2}
    assert replicas("settings/live.yaml") == production


def test_nested_helmfile_installs_a_public_chart() -> None:
    nested = f"""\
repositories: [{{name: vendor, url: {BITNAMI}}}]
templates:
  default:
    values: ["{{{{`{{{{ .Release.Name }}}}`}}}}.yaml"]
releases:
  - {{name: kafka, chart: vendor/kafka, version: 32.4.3, inherit: [{{template: default}}]}}
"""
    files = {"bus/helmfile.yaml": nested, "bus/kafka.yaml": "controller:\n  replicaCount: 5"}
    write(Path(), {"helmfile.yaml": "helmfiles: ['*/helmfile.yaml']", **files})
    assert replicas() == {"bus/helmfile.yaml:kafka": 5}


@pytest.mark.parametrize("name", ["kafka", "redis"])
@pytest.mark.parametrize("problem", ["helmfiles: [helmfile.yaml]", "{{ if }}"])
def test_invalid_helmfile_is_reported_if_it_installs_kafka(
    audit: Audit, name: str, problem: str
) -> None:
    files = {"helmfile.yaml": f"{problem}\nreleases:\n- chart: bitnami/{name}\n"}
    kinds = [notice.kind for notice in audit(files).notices]
    assert kinds == (["unreadable"] if name == "kafka" else [])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("generator", "site"),
    [
        ("{list: {elements: [{site: eu}, {site: us}]}}", "site"),
        ("{git: {directories: [{path: fleet/*}]}}", "path[1]"),
        ("{git: {files: [{path: '**/sizing.yaml'}]}}", ".path.basename"),
        ("{matrix: {generators: [{clusters: {}}, {list: {elements: [a: eu, a: us]}}]}}", ".a"),
    ],
)
def test_application_set_generates_releases(chart: Path, generator: str, site: str) -> None:
    resource = APPLICATION_SET.replace("SITE", site) % (str(site[0] == ".").lower(), generator)
    sizes = {"fleet/eu/sizing.yaml": size(3), "fleet/us/sizing.yaml": size(5)}
    write(Path(), {"apps/set.yaml": resource, **sizes})
    expected = {"apps/set.yaml:events-eu": 3, "apps/set.yaml:events-us": 5}
    assert replicas() == replicas("apps") == expected


def test_flux_release_of_a_local_chart(chart: Path) -> None:
    release = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: events}
spec:
  chart: {spec: {chart: ./charts/events, sourceRef: {kind: GitRepository, name: platform}}}
  values: {bus: {replicaCount: 4}}
"""
    write(Path(), {"flux/events.yaml": release})
    assert replicas() == {"flux/events.yaml:events": 4}


def test_dependency_is_audited_only_through_its_parent(chart: Path) -> None:
    parent = "name: shop\ndependencies: [{name: events, repository: 'file://../events'}]"
    values = "events: {bus: {replicaCount: 4}}"
    write(chart.parent / "shop", {"Chart.yaml": parent, "values-prod.yaml": values})
    assert replicas() == {"charts/shop + values-prod.yaml": 4}


@pytest.mark.parametrize(("host", "servers"), [("coordinator", 2), ("zk.example.com", 0)])
def test_sibling_zookeeper_joins_the_brokers_that_use_it(host: str, servers: int) -> None:
    sibling = f"- {{name: zookeeper, version: 11.0.0, repository: {BITNAMI}}}"
    values = f"""\
bus: {{zookeeper: {{enabled: false}}, externalZookeeper: {{servers: ["{host}:2181"]}}}}
zookeeper: {{fullnameOverride: coordinator, replicaCount: 2}}
"""
    write(Path("events"), {"Chart.yaml": DESCRIPTION + DEPENDENCY + sibling, "values.yaml": values})
    assert replicas(software="zookeeper") == {"events": servers}


def test_script_combines_the_values_of_a_public_chart() -> None:
    files = {
        "install.sh": "helm install a bitnami/kafka --version 20.0.0 -f all.yaml -f in-$SITE.yaml",
        "all.yaml": "replicaCount: 3",
        "in-eu.yaml": "heapOpts: -Xmx4g",
        "in-us.yaml": "replicaCount: 5",
    }
    write(Path("kafka"), files)
    names = [f"kafka/all.yaml + kafka/in-{site}.yaml" for site in ("eu", "us")]
    assert replicas() == {names[0]: 3, names[1]: 5}


def test_missing_values_of_a_rendered_chart_are_an_unread_input(audit: Audit) -> None:
    write(Path("events"), {**CHARTS["templates"], "values.yaml": size(1)})
    write(Path(), {"helmfile.yaml": "releases: [{name: a, chart: events, values: [site.yaml]}]"})
    report = audit()
    assert report.incomplete
    assert "site.yaml" in str(report.clusters[0].gaps.unread[0].reason)


@pytest.mark.parametrize(
    ("name", "header", "is_public"),
    [
        ("kafka", "", False),
        ("kafka", "# for bitnami/kafka\n", False),
        ("kafka", "image: {repository: bitnami/kafka}\n", True),
        ("events", "", True),
    ],
)
def test_example_of_a_local_kafka_chart_is_not_taken_for_a_public_one(
    audit: Audit, name: str, header: str, is_public: bool
) -> None:
    roles = "broker:\n  replicaCount: 3\ncontroller:\n  replicaCount: 1\n"
    files = {
        "charts/mq/Chart.yaml": DESCRIPTION.replace("events", name),
        "charts/mq/values.yaml": roles + "bus: {replicaCount: 3}\n",
        "charts/mq/templates/kafka.yaml": TEMPLATE,
        "examples/kafka/small.yml": header + roles + "commonLabels: {team: data}\n",
    }

    platforms = {cluster.platform for cluster in audit(files).clusters}

    assert platforms == ({"strimzi", "helm"} if is_public else {"strimzi"})


def test_missing_authentication_is_not_located_at_the_value_that_switches_tls(audit: Audit) -> None:
    files = {
        "Chart.yaml": DESCRIPTION,
        "values.yaml": "tls: false\nbus: {replicaCount: 3}\n",
        "templates/kafka.yaml": TEMPLATE.replace("tls: false", "tls: {{ .Values.tls }} "),
    }

    findings = audit(files).findings

    paths = {finding.rule.id: finding.locations[0].path for finding in findings}
    assert paths["client-listener-plaintext"] == "values.yaml"
    assert paths["no-client-authentication"] == "templates/kafka.yaml"


def test_missing_authentication_is_located_at_the_values_that_list_the_listeners(
    audit: Audit,
) -> None:
    listeners = "[{name: plain, port: 9092, type: internal, tls: false}]"
    passed = "{{- toYaml .Values.listeners | nindent 6 }}"
    files = {
        "Chart.yaml": DESCRIPTION,
        "values.yaml": f"listeners: {listeners}\nbus: {{replicaCount: 3}}\n",
        "templates/kafka.yaml": TEMPLATE.replace(listeners, passed),
    }

    (finding,) = audit(files, select=("no-client-authentication",)).findings

    assert finding.locations[0].path == "values.yaml"
