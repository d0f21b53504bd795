"""Malicious Helm templates cannot read files outside their chart or make an audit slow."""

from pathlib import Path

import pytest
from invocation import audit_files
from resource_usage import limited_steps

from kafkalint.engine.report import Report

pytestmark = [pytest.mark.conformance, pytest.mark.usefixtures("tree")]

KAFKA = (
    "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: a}\nspec:\n  kafka:\n"
    "    version: 4.2.0\n    listeners: [{name: plain, port: 9092, type: internal, tls: false}]\n"
)
TWICE = "{{ $x = dict `a` $x `b` $x }}"


def audit_template(template: str) -> Report:
    chart = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
    files = {"Chart.yaml": chart, "templates/a.yaml": KAFKA, "templates/kafka.yaml": template}
    return audit_files(files)


@pytest.mark.parametrize(
    "template",
    [
        "{{ range until 999999999 }}{{ end }}",
        "{{ range until 9999 }}{{ range until 9999 }}a{{ end }}{{ end }}",
        "{{ repeat 999999999 `a` }}",
        "{{ $x := `ab` }}{{ range until 60 }}{{ $x = print $x $x }}{{ end }}",
        "{{ $x := list 1 }}{{ range until 60 }}{{ $x = concat $x $x }}{{ end }}",
        "{{ printf `%.999999999f` 1.5 | len }}",
        "{{ $x := `aa` }}{{ range until 9 }}{{ $x = replace `a` $x $x }}{{ end }}{{ $x }}",
        "{{ $x := dict }}{{ $_ := set $x `a` $x }}{{ deepEqual $x $x }}",
        "{{ $x := dict }}{{ range until 60 }}" + TWICE + "{{ end }}{{ toYamlPretty $x }}",
        "{{ regexFindAll `(a|a)+b` (repeat 40 `a`) -1 }}{{ divf 1e308 1e-308 1e-308 1e-308 }}",
        "{{ nindent 999999999 `a` }}",
        "{{ $x := dict }}{{ range until 60 }}" + TWICE + "{{ end }}{{ toYaml $x }}",
        "{{ $x := dict }}{{ range until 60 }}" + TWICE + "{{ end }}{{ $x }}",
        "{{ $x := dict }}{{ $_ := set $x `a` $x }}{{ toJson $x }}",
        "{{ define `x` }}{{ include `x` . }}{{ include `x` . }}{{ end }}{{ include `x` . }}",
        "{{ tpl .Values.x . }}{{ $x := `{{ tpl $.x . }}` }}{{ tpl $x (dict `x` $x) }}",
        "{{ regexMatch `(a*)*b` (repeat 4000 `a`) }}{{ regexFind `(a|a)+b` (repeat 40 `a`) }}",
        f"{{{{ {'(' * 20_000}1{')' * 20_000} }}}}",
        "{{ if 1 }}" * 20_000,
        "{{" * 400_000,
        "{{/*" * 200_000,
        "{{ `" * 200_000,
        f"{{{{ 1 -}}}}{' ' * 400_000}a",
        f"{' ' * 400_000}a{{{{- 1 }}}}",
    ],
    ids=lambda template: template[:40],
)
def test_hostile_templates_are_audited_quickly(template: str) -> None:
    with limited_steps(5_000_000):
        report = audit_template(f"# kafka\n{template}")

    assert report.clusters


def test_recursion_that_helm_allows_hides_no_broker_silently() -> None:
    more = "{{ if . }}{{ include `x` (rest .) }}{{ end }}"
    template = f"{{{{ define `x` }}}}{more}{{{{ end }}}}{{{{ include `x` (until 99) }}}}\n{KAFKA}"
    report = audit_template(template)
    assert report.incomplete


def test_templates_read_no_file_outside_their_chart() -> None:
    Path("../secret").write_text("4.1.0")
    version = "{{ .Files.Get `../secret` | default `3.9.0` }}"
    report = audit_template(KAFKA.replace("4.2.0", version).replace("a}", "b}"))

    releases = {node.version.data for cluster in report.clusters for node in cluster.nodes}
    assert releases == {"4.2", "3.9"}
