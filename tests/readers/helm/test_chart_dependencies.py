"""kafkalint renders local charts with their dependencies, and audits partly rendered charts."""

import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import Tree, all_files, write
from invocation import Audit, audit_files
from tools import require

from kafkalint.engine.report import Report
from kafkalint.readers.helm import local_charts
from kafkalint.syntax import yaml as positioned
from kafkalint.syntax.text import Text
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.workspace import Files

pytestmark = pytest.mark.usefixtures("tree")


PLATFORM = {
    "platform/Chart.yaml": """\
apiVersion: v2
name: platform
version: 1.0
dependencies:
  - {name: topic, version: 1.0.0, repository: "file://../topic", alias: orders, tags: [shop]}
  - {name: topic, version: 1.0.0, repository: "file://../topic", alias: audit,
     condition: "audit.unset,audit.enabled", tags: [shop]}
  - {name: naming, version: ~2.x-0, repository: "@house", import-values: [owner]}
""",
    "platform/values.yaml": "global: {replicas: 3}\norders: {config: {retention.ms: 5}}\n",
    "platform/templates/about.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "naming.full" . }}
data:
  chart: {{ printf "%s-%s" .Chart.Name .Chart.Version }}
  team: {{ .Values.team }}
  optional: {{ (.Values.absent).key | default "none" }}
  library: {{ .Subcharts.naming.Chart.Version }}
  id: {{ printf "%s/%s" .Release.Namespace .Release.Name | sha256sum | trunc 22 }}
  json: {{ toPrettyJson .Values.global | quote }}
""",
    "topic/Chart.yaml": "apiVersion: v2\nname: topic\nversion: 1.0.0\n",
    "topic/values.yaml": (
        "enabled: false\nglobal: {replicas: 1}\nconfig: {retention.ms: 1, cleanup.policy: delete}\n"
    ),
    "topic/templates/topic.yaml": """\
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: {{ include "naming.full" . }}
spec:
  replicas: {{ .Values.global.replicas }}
  config: {{- toYaml .Values.config | nindent 4 }}
""",
    "lib/naming/Chart.yaml": "apiVersion: v2\nname: naming\nversion: 2.4.0\ntype: library\n",
    "lib/naming/values.yaml": "exports: {owner: {team: data}}\n",
    "lib/naming/templates/_names.tpl": (
        '{{ define "naming.full" }}{{ .Release.Name }}-{{ .Chart.Name }}{{ end }}'
    ),
    "lib/naming/templates/unused.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: unused}\n",
    "lib/former/Chart.yaml": "apiVersion: v2\nname: naming\nversion: 1.0.0\ntype: library\n",
}
TOPICS = {
    "{orders: {config: {cleanup.policy: null}}}": {"eu-orders": 3},
    "{}": {"eu-orders": 3},
    "{audit: {enabled: true}, global: {replicas: 2}}": {"eu-orders": 2, "eu-audit": 2},
    "{tags: {shop: false}, team: web}": {},
    "{tags: {shop: false}, audit: {enabled: true}}": {"eu-audit": 3},
}
CHART = "apiVersion: v2\nname: events\nversion: 1.0.0\n"
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: {{ .Release.Name }}-events
  namespace: {{ .Release.Namespace }}
spec:
  entityOperator: {topicOperator: {}}
  zookeeper: {replicas: 3, storage: {type: ephemeral}}
  kafka:
    version: 3.9.0
    replicas: {{ add 1 2 }}
    storage: {type: ephemeral}
    listeners:
      - {name: secure, port: 9093, type: internal, tls: true}
"""
TOPIC = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: clicks, namespace: shop, labels: {strimzi.io/cluster: %s}}
spec: {partitions: 3, replicas: 3}
"""
BROKERS = """\
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: shop}
  ports: [{name: clients, port: 9092}, {name: quorum, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}-headless
  replicas: 1
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - {name: KAFKA_NODE_ID, value: "0"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@shop-0.shop-headless:9093"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://shop-0.shop-headless:9092"}
"""
EXPORTER = """\
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: exporter}
spec:
  template:
    spec:
      containers:
        - {name: exporter, image: danielqsj/kafka-exporter, args: ["--kafka.server=%s:9092"]}
"""


def by_name(manifest: str) -> dict[str, Any]:
    return {item["metadata"]["name"]: item for item in yaml.safe_load_all(manifest) if item}


def rendered(values: str, name: str = "eu") -> dict[str, Any]:
    write(Path(), PLATFORM)
    files = Files(boundary=Boundary(["."]))
    layer = positioned.mapping(Text("eu.yaml", values))
    assert layer is not None
    chart = local_charts.render(
        "platform", files, lambda _, why: pytest.fail(why), layer, name, "shop"
    )
    return by_name("\n---\n".join(text.content for text in chart.texts.values()))


def audit_chart(template: str, description: str = CHART) -> Report:
    return audit_files({"Chart.yaml": description, "templates/all.yaml": template})


def rules(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


@pytest.mark.parametrize("values", TOPICS)
def test_conditions_tags_aliases_and_globals(values: str) -> None:
    objects = rendered(values)
    del objects["eu-platform"]
    assert {name: topic["spec"]["replicas"] for name, topic in objects.items()} == TOPICS[values]


@pytest.mark.conformance
@pytest.mark.parametrize("values", TOPICS)
def test_objects_match_helm(values: str) -> None:
    require("helm")
    objects = rendered(values)
    shutil.copytree("topic", "platform/charts/topic")
    shutil.copytree("lib/naming", "platform/charts/naming")
    command = ["helm", "template", "eu", "platform", "--namespace", "shop", "--values", "-"]
    done = subprocess.run(command, input=values, capture_output=True, text=True, check=True)
    assert objects == by_name(done.stdout)


@pytest.mark.parametrize(
    ("constraint", "version", "is_found"),
    [
        ("1.0 - 1.2", "1.2.5", True),
        ("1.0 - 1.2", "1.3.0", False),
        ("^0", "0.3.0", True),
        ("1.2.0-rc1", "1.2.0-rc1", True),
        ("", "1.2.0", True),
        ("${VERSION}", "1.2.0", True),
        ("1.2.0", "${VERSION}", False),
        ("1.2.0.1", "1.2.0.1", True),
    ],
)
def test_local_chart_is_found_by_its_version(constraint: str, version: str, is_found: bool) -> None:
    dependency = f"{{name: kafka-base, version: '{constraint}', repository: '@house'}}"
    files = {
        "app/Chart.yaml": f"name: app\nversion: 1.0.0\ndependencies: [{dependency}]\n",
        "base/Chart.yaml": f"name: kafka-base\nversion: '{version}'\n",
    }
    write(Path(), files)

    (found,) = local_charts.chart_index(Files(boundary=Boundary(["."]))).dependencies("app")

    assert (found.directory is not None) is is_found


def test_only_the_hash_of_an_unnamed_release_is_unknown() -> None:
    data = rendered("{}", name="")["release-name-platform"]["data"]
    assert (data["id"], data["team"]) == ("${unresolved.release}", "data")


@pytest.mark.parametrize(("label", "is_wrong"), [("shop-events", False), ("billing", True)])
def test_label_is_wrong_only_if_no_release_name_fits(label: str, is_wrong: bool) -> None:
    report = audit_chart(f"{KAFKA}---\n{TOPIC % label}")
    assert ("strimzi-resource-without-effect" in rules(report)) is is_wrong


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("", ""),
        ("serviceName: {{ .Release.Name }}", "serviceName: shop"),
        ("  app: shop", "  app: {{ .Release.Name }}"),
        ("  app: shop", '  {{- include "lib.labels" . | nindent 8 }}'),
        ("{{ .Release.Name }}", '{{ include "lib.name" . }}'),
    ],
)
def test_unknown_names_cause_no_findings(old: str, new: str) -> None:
    offsets = '            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}\n'
    template = BROKERS + offsets + EXPORTER % "shop-headless"
    expected = rules(audit_chart(template.replace("{{ .Release.Name }}", "shop")))
    found = rules(audit_chart(template.replace(old, new)))
    assert "client-listener-plaintext" in found
    assert found - expected == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("template", "indent", "rule"),
    [
        (KAFKA, 6, "client-listener-plaintext"),
        (KAFKA, 4, "authorizer-missing"),
        (f"{KAFKA}    config:\n", 6, "min-isr-too-low"),
        (f"{KAFKA}    config:\n      num.partitions: 3\n", 6, "min-isr-too-low"),
        (BROKERS, 12, "replication-factor-below-two"),
    ],
    ids=["list", "map", "whole map", "settings", "variables"],
)
def test_missing_helper_may_add_entries(template: str, indent: int, rule: str) -> None:
    report = audit_chart(f'{template}{{{{- include "lib.more" . | nindent {indent} }}}}\n')
    assert rule in {result.rule.id for result in report.undecided} - rules(report)
    # A known replication factor of 1 is reported in place of this consequence.
    assert set() < rules(report) - {"cannot-lose-one-broker"} <= rules(audit_chart(template))
    assert "only partly rendered: no chart in these files defines 'lib.more'" in str(
        [notice.message for notice in report.notices]
    )


@pytest.mark.parametrize(
    "action", ['{{ fail "no" }}', '{{ if include "lib.on" . }}{{ end }}', "{{ .Values.a.b }}"]
)
def test_failure_is_reported_only_for_kafka(action: str) -> None:
    write(Path(), {"templates/web.yaml": f"kind: Ingress\n{action}"})
    assert not audit_chart(KAFKA).incomplete
    assert audit_chart(KAFKA + action).incomplete


def test_loopback_address_counts_only_in_a_release(tree: Tree, audit: Audit) -> None:
    exporter = EXPORTER % "{{ .Values.host }}"
    tree({"values.yaml": "host: localhost\n"})
    audit_chart(exporter)
    assert "client-cannot-connect" not in rules(audit(paths=all_files()))
    tree({"values-prod.yaml": "host: 127.0.0.1\n"})
    assert "client-cannot-connect" in rules(audit(paths=all_files()))


def test_label_from_the_unknown_namespace_selects_the_only_kafka() -> None:
    topic = yaml.safe_dump(yaml.safe_load(TOPIC % "LABEL"))
    report = audit_chart(f"{KAFKA}---\n" + topic.replace("LABEL", "{{ .Release.Namespace }}"))
    assert [len(cluster.declared_topics) for cluster in report.clusters] == [1]


def test_dependency_cycle_is_reported() -> None:
    report = audit_chart(KAFKA, f"{CHART}dependencies: [{{name: events, repository: 'file://.'}}]")
    assert "nests its dependencies too deeply" in str([notice.message for notice in report.notices])


def test_partly_rendered_chart_is_not_reported_as_broken() -> None:
    template = f"{KAFKA}    config:\n      offsets.topic.replication.factor: 9\n"
    assert "broken" in {finding.impact for finding in audit_chart(template).findings}
    report = audit_chart(template + '{{- include "lib.more" . | nindent 6 }}\n')
    assert "broken" not in {finding.impact for finding in report.findings}
    assert "not fully rendered" in str(report.clusters[0].gaps.unread[0].reason)


@pytest.mark.parametrize(
    ("condition", "is_known"),
    [('not (lookup "v1" "KafkaTopic" "" "a")', True), ('eq .Release.Namespace "default"', False)],
)
def test_resource_that_is_created_unless_it_exists(condition: str, is_known: bool) -> None:
    template = f"{KAFKA}{{{{ if {condition} }}}}\n---\n{TOPIC % 'shop-events'}{{{{ end }}}}"
    report = audit_chart(template)
    assert bool(report.incomplete) is not is_known
    assert not is_known or len(report.clusters[0].declared_topics) == 1


def test_topics_join_the_kafka_of_another_release_in_their_environment(audit: Audit) -> None:
    charts = {"shop": KAFKA, "orders": TOPIC % "shop-events", "bills": TOPIC % "elsewhere"}
    for name, template in charts.items():
        write(Path(name), {"Chart.yaml": CHART, "templates/all.yaml": template})
    helmfile = {
        "environments": {"eu": {}, "us": {}},
        "releases": [{"name": name, "chart": f"./{name}"} for name in charts],
    }
    clusters = audit({"helmfile.yaml": yaml.safe_dump(helmfile)}).clusters
    assert {item.unit.name: len(item.declared_topics) for item in clusters if item.unit} == {
        f"helmfile.yaml:{site}/{name}": 1 for site in ("eu", "us") for name in ("shop", "bills")
    }
