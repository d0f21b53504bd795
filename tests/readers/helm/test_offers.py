"""If kafkalint cannot check a Helm release, it suggests a command that makes the check work."""

import shlex
import subprocess
from typing import Any

import pytest
from directories import Tree
from invocation import Audit, Cli, audit_files
from tools import require

from kafkalint.core.render_commands import PIPE_TO_CHECK, advised_pipeline
from kafkalint.engine.requirements import Status

BROKERS = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: {{ .Values.brokers }}
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 100Gi, class: CLASS}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
"""
NESTED = "{{ .Values.site.storageClass }}"
SITE = "site: {storageClass: ssd}\ngateway: {}\nportal: {}\n"
STRIMZI = "kubectl get kafka,kafkanodepool,kafkatopic,kafkauser -A -o yaml" + PIPE_TO_CHECK
CHECK = "kafkalint check charts/events --values"
HELMFILE = """\
{{- $tier := env "TIER" | default "dev" }}
{{- range readDir "events" }}{{ end }}
releases:
  - name: events
    namespace: {{ requiredEnv "TEAM_TOKEN" }}
    chart: ./charts/events
    values:
      - events/values-{{ $tier }}.yaml
"""
PRODUCTION = {"charts/events/values-prod.yaml": "brokers: 5\n"}
TIERS = {"events/values-dev.yaml": "brokers: 1\n", "events/values-prod.yaml": "brokers: 5\n"}


def chart(storage_class: str = "ssd") -> dict[str, str]:
    return {
        "charts/events/Chart.yaml": "apiVersion: v2\nname: events\nversion: 1.0.0\n",
        "charts/events/values.yaml": "brokers: 3\n",
        "charts/events/templates/kafka.yaml": BROKERS.replace("CLASS", storage_class),
    }


def application(source: str) -> str:
    header = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: events}\n"
    return f"{header}spec:\n  destination: {{namespace: bus}}\n  source:\n{source}"


def suggested_commands(**options: Any) -> set[str]:
    report = audit_files(**options)
    assert report.incomplete
    return set(map(advised_pipeline, report.notices)) - {""}


def messages() -> str:
    return "\n".join(notice.message for notice in audit_files().notices)


class TestMissingValues:
    @pytest.mark.slow
    @pytest.mark.parametrize(
        "expression",
        [
            NESTED,
            '{{ index .Values "site" "storageClass" }}',
            '{{ required "Choose a class" .Values.storageClass }}',
            '{{ .Values.storageClass }}{{ if not .Values.storageClass }}{{ fail "" }}{{ end }}',
        ],
        ids=["nested", "index", "required", "fail"],
    )
    def test_offered_file_decides_the_requirements(
        self, cli: Cli, tree: Tree, expression: str
    ) -> None:
        tree(chart(expression) | {"fleet/north.yaml": f"{SITE}storageClass: ssd\n"})
        (command,) = suggested_commands()
        assert command == f"{CHECK} fleet/north.yaml"

        result = cli(*shlex.split(command)[1:], "--format", "json")
        assert result.status == 1
        report = result.json
        (cluster,) = report["clusters"]
        assert "unknown" not in {row["status"] for row in cluster["requirements"]}
        assert not report["notices"]

    def test_production_comes_first(self, tree: Tree) -> None:
        tree(chart(NESTED) | {"fleet/a-qa.yaml": SITE, "fleet/b-prod.yaml": SITE})
        assert suggested_commands() == {f"{CHECK} fleet/b-prod.yaml"}

    def test_environments_are_not_mixed(self, tree: Tree) -> None:
        tree(chart(NESTED) | PRODUCTION | {"fleet/qa.yaml": SITE})
        assert suggested_commands() == {STRIMZI}

    def test_file_is_offered_only_if_the_chart_renders_with_it(self, tree: Tree) -> None:
        both = NESTED + "{{ .Values.disk.suffix }}"
        tree(chart(both) | {"fleet/prod.yaml": SITE, "fleet/qa.yaml": SITE + "disk: {suffix: a}"})
        assert suggested_commands() == {f"{CHECK} fleet/qa.yaml"}

    def test_file_is_added_to_those_of_the_release(self, tree: Tree) -> None:
        tree(chart(NESTED) | {"charts/events/values-prod.yaml": "brokers: 5", "site.yaml": SITE})
        assert suggested_commands() == {
            f"{CHECK} charts/events/values-prod.yaml --values site.yaml"
        }

    @pytest.mark.parametrize(
        "others",
        [
            {},
            {"fleet/prod-secrets.yaml": SITE},
            {"portal/Chart.yaml": "name: portal", "portal/values.yaml": SITE},
            {"fleet/broken.yaml": SITE + "\tkey: ["},
            {"portal/prod.yaml": SITE + "image: nginx"},
        ],
        ids=["no file", "secrets", "another chart", "broken file", "another image"],
    )
    def test_without_a_file_kubernetes_is_asked(self, tree: Tree, others: dict[str, str]) -> None:
        tree(chart(NESTED) | others)
        assert suggested_commands() == {STRIMZI}

    def test_excluded_file_is_not_offered(self, tree: Tree) -> None:
        tree(chart(NESTED) | {"fleet/north.yaml": SITE})
        assert suggested_commands(exclude=("fleet",)) == {STRIMZI}

    def test_helm_is_not_offered_if_another_template_lacks_values(self, tree: Tree) -> None:
        files = chart('{{ printf "%x" 255 }}')
        tree(files)
        assert suggested_commands() == {"helm template charts/events" + PIPE_TO_CHECK}
        tree({"charts/events/templates/route.yaml": "host: {{ .Values.site.host }}"})
        assert suggested_commands() == {STRIMZI}


def test_helm_is_offered_for_a_function_that_only_it_has(audit: Audit) -> None:
    files = chart()
    template = "charts/events/templates/kafka.yaml"
    report = audit(files | {template: files[template].replace(".Values.brokers", 'adler32sum "a"')})
    quorum = report.checklist_of(report.clusters[0])["quorum"]
    assert not report.incomplete
    assert quorum.values["command"] == "helm template charts/events" + PIPE_TO_CHECK


def test_production_release_of_an_example_chart_keeps_the_audit_incomplete(
    audit: Audit, tree: Tree
) -> None:
    examples = {f"examples/{path}": content for path, content in chart().items()}
    header = BROKERS.partition("metadata")[0]
    examples["examples/charts/events/templates/kafka.yaml"] = header + "{{ toYaml .Values.a.b }}"
    files = examples | {"bus/kafka.yaml": BROKERS.replace("{{ .Values.brokers }}", "3")}
    assert not audit(files, environment="auto").incomplete
    assert audit(paths=["bus", "examples"], environment="auto").incomplete
    tree({"prod/app.yaml": application("    repoURL: a\n    path: examples/charts/events\n")})
    assert audit(environment="auto").incomplete


class TestBrokenChart:
    @pytest.mark.parametrize("expression", ['{{ include "disk.class" . }}', "{{ diskClass }}"])
    def test_template_that_helm_rejects_is_to_be_repaired(
        self, tree: Tree, expression: str
    ) -> None:
        tree(chart(expression))
        assert suggested_commands() == set()
        assert "repair charts/events/templates/kafka.yaml" in messages()

    def test_syntax_error_is_reported_without_a_command(self, tree: Tree) -> None:
        tree(chart("{{ if }}"))
        assert suggested_commands() == set()
        assert messages() == "not valid template syntax: an operand is missing"

    def test_dependency_may_define_the_named_template(self, tree: Tree) -> None:
        files = chart('{{ include "disk.class" . }}')
        files["charts/events/Chart.yaml"] += "dependencies: [{name: disk, repository: 'oci://a.b'}]"
        tree(files)
        (command,) = suggested_commands()
        assert command.startswith("(helm dependency build charts/events >&2 && helm template ")


class TestUnevaluatedRelease:
    SOURCE = (
        "    repoURL: a\n    path: charts/events\n    helm:\n      valueFiles: ['{{ .File }}']\n"
    )

    def test_values_file_is_checked_with_its_chart(self, tree: Tree) -> None:
        tree(chart() | PRODUCTION | {"argo.yaml": application(self.SOURCE)})
        assert suggested_commands() == {f"{CHECK} charts/events/values-prod.yaml"}

    def test_values_file_is_not_enough_beside_inline_values(self, tree: Tree) -> None:
        source = self.SOURCE + "      valuesObject: {brokers: 1}\n"
        tree(chart() | PRODUCTION | {"argo.yaml": application(source)})
        assert suggested_commands() == {STRIMZI}

    def test_all_files_of_a_script_are_passed(self, tree: Tree) -> None:
        script = "helm install events charts/events -f charts/events/values-prod.yaml -f eu.yaml"
        tree(chart() | PRODUCTION | {"deploy.sh": script, "eu.yaml": "brokers: 7\n"})
        assert suggested_commands() == {f"{CHECK} charts/events/values-prod.yaml --values eu.yaml"}

    def test_inline_values_of_a_remote_chart_do_not_follow_f(self, tree: Tree) -> None:
        source = "    repoURL: https://a.example\n    chart: kafka-ha\n    helm: {values: 'a: 1'}\n"
        tree({"argo.yaml": application(source)})
        kubectl = "kubectl get statefulset,deployment,configmap,service -n bus -o yaml"
        assert suggested_commands() == {kubectl + PIPE_TO_CHECK}


class TestHelmfile:
    def test_command_sets_the_variables(self, tree: Tree) -> None:
        tree(chart() | TIERS | {"helmfile.yaml.gotmpl": HELMFILE})
        assert "TEAM_TOKEN=VALUE TIER=prod helmfile -f helmfile.yaml.gotmpl template" in messages()

    def test_command_selects_production(self, tree: Tree) -> None:
        environments = "environments: {default: {}, qa: {}, live-prod: {}}\n---\n"
        release = "releases:\n  - name: kafka\n    chart: ./charts/events\n"
        helmfile = environments + '{{ range readDir "." }}{{ end }}\n' + release
        tree(chart() | {"helmfile.yaml.gotmpl": helmfile})
        command = "helmfile -f helmfile.yaml.gotmpl --environment live-prod template"
        assert suggested_commands() == {command + PIPE_TO_CHECK}

    def test_helmfile_that_lacks_values_is_not_offered(self, tree: Tree) -> None:
        helmfile = "releases:\n  - name: {{ .Values.bus.name }}\n    chart: ./charts/events\n"
        tree(chart() | {"helmfile.yaml.gotmpl": helmfile})
        assert suggested_commands() == {STRIMZI}

    def test_missing_values_file_is_to_be_generated(self, tree: Tree) -> None:
        helmfile = "releases: [{name: events, chart: ../charts/events, values: [sizing.yaml]}]"
        tree(chart() | {"eu/helmfile.yaml": helmfile})
        assert suggested_commands() == set()
        assert "create or generate eu/sizing.yaml" in messages()

    @pytest.mark.conformance
    def test_real_helmfile_renders_production(self, audit: Audit, tree: Tree) -> None:
        require("helmfile")
        tree(chart() | TIERS | {"helmfile.yaml.gotmpl": HELMFILE})
        (command,) = (command for command in suggested_commands() if "TIER=prod" in command)
        renderer = command.removesuffix(PIPE_TO_CHECK).replace("VALUE", "bus")
        output = subprocess.check_output(["sh", "-c", renderer])
        report = audit(paths=["-"], stdin=output)
        (cluster,) = report.clusters
        assert b"replicas: 5" in output
        assert report.checklist_of(cluster)["quorum"].status is Status.MET
