"""Values that may be passed to a local chart withdraw only the answers that they change."""

import re
import shlex
from pathlib import Path

import pytest
from deployed_examples import BUS, CHART, INSTALL
from directories import Tree, commit
from invocation import Cli, audit_files
from ready_clusters import ALL_UNKNOWN, DURABILITY_UNKNOWN, unmet_requirements

APPLICATION = """\
resource "argocd_application" "bus" {
  spec {
    source {
      path = "platform/charts/data/bus"
      helm {
        OPTIONS
      }
    }
  }
}
"""
PARAMETER = 'parameter {\nname = "copies"\nvalue = 1\n}'
WORKFLOW = """\
name: Test and deploy
jobs:
  JOB:
    steps:
      - run: >
          helm upgrade --install bus platform/charts/data/bus
          --set copies=1
"""
OFFLINE_ALERT = """\
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: offline, namespace: kafka}
spec:
  groups:
    - name: offline
      rules:
        - alert: KafkaOfflinePartitions
          expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
          for: 1m
"""
slow = pytest.mark.slow


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("up.sh", f"{INSTALL} --set copies=1"),
        ("up.sh", f"{INSTALL} -f {BUS}/values.yaml --set copies=1"),
        pytest.param("up.sh", f"cd {BUS}\nhelm install bus . --set copies=1", marks=slow),
        pytest.param("up.sh", f'A=(\n --set copies=1\n)\n{INSTALL} "${{A[@]}}"', marks=slow),
        pytest.param("Makefile", f"SET := --set copies=1\nup:\n\t{INSTALL} $(SET)", marks=slow),
        pytest.param(
            ".github/workflows/cd.yml",
            WORKFLOW.replace("JOB", "ship").replace("Test and ", ""),
            marks=slow,
        ),
        pytest.param("bin/up", f"#!/bin/sh\n{INSTALL} --set copies=1", marks=slow),
        pytest.param(
            "up.sh", f"{INSTALL} --dry-run=none --history-max 5 --set a=b,copies=1", marks=slow
        ),
    ],
)
def test_value_that_every_command_passes_is_evaluated(tree: Tree, path: str, text: str) -> None:
    tree({**CHART, path: f"{text}\n"})

    assert unmet_requirements()["replication"] == "not-met"


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("up.sh", f'{INSTALL} --set-string copies="$COPIES"'),
        pytest.param("up.sh", f"{INSTALL} --set copies=1\n{INSTALL}", marks=slow),
        pytest.param("up.sh", f"{INSTALL} --set copies=${{C:-3}}", marks=slow),
        pytest.param("up.sh", "./ship.sh --set copies=1", marks=slow),
        pytest.param("up.sh", f"{INSTALL} --set copies=$N,storageClass=local-path", marks=slow),
        pytest.param("up.sh", f"case $1 in dev|eu) {INSTALL} --set copies=1;; esac", marks=slow),
        pytest.param("cd.yml", WORKFLOW.replace("JOB", "build-test-deploy"), marks=slow),
        pytest.param(
            "up.sh", 'helm upgrade "$1" "platform/charts/data/$1" --set copies=1', marks=slow
        ),
        pytest.param(
            "up.sh", f"helm package {BUS}\nhelm install a bus-1.0.0.tgz --set copies=1", marks=slow
        ),
        pytest.param("up.ps1", f"{INSTALL} `\n  --set copies=1", marks=slow),
        pytest.param("deploy/prod/frankfurt/values.yaml", "copies: 1", marks=slow),
        pytest.param(
            "up.sh", f"argocd app create b --path {BUS}\nargocd app set b -p copies=1", marks=slow
        ),
        pytest.param("argo/main.tf", APPLICATION.replace("OPTIONS", PARAMETER), marks=slow),
        pytest.param(f"{BUS}/fleet.yaml", "helm:\n  values: {copies: 1}", marks=slow),
        pytest.param("dsf.yaml", f"apps:\n  b: {{chart: {BUS}, set: {{copies: 1}}}}", marks=slow),
        pytest.param("dsf.toml", f'[apps.b]\nchart = "{BUS}"\nset = {{copies = "1"}}', marks=slow),
        pytest.param(
            "skaffold.yaml",
            f"releases: [{{chartPath: {BUS}, setValues: {{copies: 1}}}}]",
            marks=slow,
        ),
        ("sites/prod.yaml", "web: {port: 80}\nbus: {copies: 1}"),
        pytest.param("sites/qa.yaml", "bus: {copies: 1}", marks=slow),
        pytest.param("deploy/envs/prod/values.yaml", "copies: 1", marks=slow),
        pytest.param("deploy/envs/prod/eu-west-1/values.yaml", "copies: 1", marks=slow),
        pytest.param("azure.yml", f"chartPath: {BUS}\noverrideValues: copies=1", marks=slow),
    ],
)
def test_only_the_changed_requirements_become_unknown(tree: Tree, path: str, text: str) -> None:
    tree({**CHART, path: f"{text}\n"})

    assert unmet_requirements() == DURABILITY_UNKNOWN


@slow
@pytest.mark.parametrize(
    "files",
    [
        {"deploy-prod.sh": f"{INSTALL} --set threads=$THREADS"},
        {"deploy-dev.sh": f"{INSTALL} --set copies=1"},
        {"up.sh": f"case $1 in\n  dev)\n    {INSTALL} --set copies=1\n    ;;\nesac"},
        {"up.sh": f'if [ "$ENV" = dev ]; then\n  {INSTALL} --set copies=1\nfi'},
        {"up.sh": "helm install bus acme/bus --set copies=1"},
        {"up.sh": f"echo {INSTALL} --set copies=1"},
        {"Makefile": f"local:\n\t{INSTALL} --set copies=1"},
        {".github/workflows/ci.yml": WORKFLOW.replace("JOB", "test")},
        {"sites/qa.yaml": "bus: {copies: 1}", "sites/prod.yaml": "bus: {threads: 16}"},
        {"up.sh": f'A=()\nif [ "$E" = dev ]; then A+=(--set copies=1); fi\n{INSTALL} "${{A[@]}}"'},
        {"up.sh": f'A=""\nif [ -n "$W" ]; then A="$A --wait"; fi\n{INSTALL} $A -n "$NAMESPACE"'},
        {"up.py": f'print("Try {INSTALL} --set copies=1")'},
        {"envs/prod/cache/values.yaml": "copies: 1", "envs/prod/bus/values.yaml": "threads: 4"},
        {"docs/prod.yaml": "bus: {copies: 1}"},
        {"apps/database/prod/values.yaml": "copies: 1"},
    ],
)
def test_values_for_something_else_change_nothing(tree: Tree, files: dict[str, str]) -> None:
    tree({**CHART, **files})

    assert unmet_requirements() == {}


@slow
@pytest.mark.parametrize(
    "files",
    [
        {"argo/main.tf": APPLICATION.replace("OPTIONS", "values = var.values")},
        {"deploy/envs/prod/values.yaml": "copies: [1\n"},
        {"up.sh": f"""{INSTALL} --set-json '{{"copies": 1}}'"""},
        {"up.sh": f'{INSTALL} "$@"'},
        {"up.sh": f"{INSTALL} --set {'a' * 2_000}=$N"},
        {"Makefile": f"FLAGS ?= --wait\nup:\n\t{INSTALL} $(FLAGS)"},
    ],
)
def test_unavailable_values_withdraw_everything(tree: Tree, files: dict[str, str]) -> None:
    tree({**CHART, **files})

    assert unmet_requirements() == ALL_UNKNOWN


def test_override_that_removes_an_alert_withdraws_monitoring(tree: Tree) -> None:
    # Another required alert is outside the chart, so the chart alone fails with either value.
    path = f"{BUS}/templates/monitoring.yaml"
    lag = r"(?s) {8}- alert: KafkaConsumerLag.*?15m\n"
    template = re.sub(lag, r"{{- if .Values.lagAlert }}\n\g<0>{{- end }}\n", CHART[path])
    tree(
        {
            **CHART,
            path: re.sub(r"(?s) {8}- alert: KafkaOfflinePartitions.*?1m\n", "", template),
            f"{BUS}/values.yaml": "copies: 3\nthreads: 8\nlagAlert: true\n",
            "monitoring/offline.yaml": OFFLINE_ALERT,
        }
    )
    assert unmet_requirements() == {}

    tree({"up.sh": f"{INSTALL} --set lagAlert=false\n{INSTALL}\n"})

    assert unmet_requirements() == {"monitoring": "unknown"}


@pytest.mark.parametrize(
    "source",
    [r"    metricsConfig:\n(?: {6}.*\n)+", pytest.param(r"  kafkaExporter:.*\n", marks=slow)],
)
def test_override_that_removes_the_metrics_of_other_alerts_withdraws_monitoring(
    tree: Tree, source: str
) -> None:
    files = dict(CHART)
    files["monitoring/bus.yaml"] = files.pop(f"{BUS}/templates/monitoring.yaml")
    path = f"{BUS}/templates/kafka.yaml"
    files[path] = re.sub(source, r"{{- if .Values.metrics }}\n\g<0>{{- end }}\n", CHART[path])
    tree({**files, f"{BUS}/values.yaml": "copies: 3\nthreads: 8\nmetrics: true\n"})
    assert unmet_requirements() == {}

    tree({"up.sh": f"{INSTALL} --set metrics=$METRICS\n"})

    assert unmet_requirements() == {"monitoring": "unknown"}


@slow
def test_override_that_stops_the_brokers_withdraws_everything(tree: Tree) -> None:
    tree({**CHART, "up.sh": f"{INSTALL} --set threads=0\n{INSTALL}\n"})

    assert unmet_requirements() == ALL_UNKNOWN


@slow
def test_chart_with_a_values_file_gets_the_override_too(tree: Tree) -> None:
    script = f"{INSTALL} -f {BUS}/values-prod.yaml --set copies=$C\n"
    tree({**CHART, f"{BUS}/values-prod.yaml": "threads: 16\n", "up.sh": script})

    assert unmet_requirements() == DURABILITY_UNKNOWN
    assert audit_files().incomplete


@slow
def test_script_counts_if_only_the_chart_is_checked(tree: Tree, cli: Cli) -> None:
    tree({**CHART, "up.sh": f"#!/bin/sh\n{INSTALL} --set copies=$C\n"})
    commit()

    assert f"up.sh:2 may replace the values of {BUS}" in cli("check", BUS).stdout


@slow
def test_violation_of_a_replaced_default_is_withdrawn(tree: Tree) -> None:
    tree({**CHART, f"{BUS}/values.yaml": "copies: 1\nthreads: 8\n"})
    assert unmet_requirements()["replication"] == "not-met"

    tree({"up.sh": f"{INSTALL} --set copies=3\n"})
    assert unmet_requirements() == {}

    tree({"up.sh": f"{INSTALL} --set copies=$C\n"})
    assert unmet_requirements() == DURABILITY_UNKNOWN
    assert audit_files().incomplete

    tree({"up.sh": f'{INSTALL} "$@"\n'})
    assert unmet_requirements()["replication"] == "not-met"


@slow
def test_each_withdrawn_violation_names_its_own_override(tree: Tree, cli: Cli) -> None:
    template = f"{BUS}/templates/kafka.yaml"
    tree(
        {
            **CHART,
            template: CHART[template].replace("tls: true", "tls: {{ .Values.encrypted }}"),
            f"{BUS}/values.yaml": "copies: 1\nthreads: 8\nencrypted: false\n",
            "copies.sh": f"{INSTALL} --set copies=3\n",
            "tls.sh": f"{INSTALL} --set encrypted=true\n",
        }
    )

    (cluster,) = cli("check", "--format", "json").json["clusters"]

    evidence = {row["id"]: row["evidence"] for row in cluster["requirements"]}
    assert "copies.sh:1" in evidence["replication"]
    assert "tls.sh:1" in evidence["tls"]


@slow
@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("up.sh", f"{INSTALL} --set copies=$C\n"),
        ("sites/prod.yaml", "bus:\n  copies: 1\n"),
        ("deploy/envs/prod/values.yaml", "copies: 1\n"),
    ],
)
def test_hint_decides_the_requirement(tree: Tree, cli: Cli, path: str, text: str) -> None:
    tree({**CHART, path: text})
    Path("FILE").write_text("copies: 1\n")

    (command,) = set(re.findall(r"`kafkalint (check [^`]+)`", cli("check").stdout))

    assert ("FILE" in command) is ("envs" not in path)
    assert "✗ replication" in cli(*shlex.split(command)).stdout
