"""Templates of strangers: none reads other files, and none takes long or much memory."""

from __future__ import annotations

from pathlib import Path

import pytest
from directories import write
from effort import effort

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.findings import Report

pytestmark = pytest.mark.conformance

KAFKA = (
    "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: a}\nspec:\n  kafka:\n"
    "    version: 4.2.0\n    listeners: [{name: plain, port: 9092, type: internal, tls: false}]\n"
)
TWICE = "{{ $x = dict `a` $x `b` $x }}"


def check(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, template: str) -> Report:
    chart = "apiVersion: v2\nname: shop\nversion: 1.0.0\n"
    files = {"Chart.yaml": chart, "templates/a.yaml": KAFKA, "templates/kafka.yaml": template}
    write(tmp_path / "chart", files)
    monkeypatch.chdir(tmp_path / "chart")
    return audit_paths(["."], Options())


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
def test_hostile_templates_are_audited_quickly(
    template: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with effort() as spent:
        report = check(tmp_path, monkeypatch, f"# kafka\n{template}")

    assert report.clusters
    assert spent.seconds < 5


def test_recursion_that_helm_allows_hides_no_broker_silently(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    more = "{{ if . }}{{ include `x` (rest .) }}{{ end }}"
    template = f"{{{{ define `x` }}}}{more}{{{{ end }}}}{{{{ include `x` (until 99) }}}}\n{KAFKA}"
    report = check(tmp_path, monkeypatch, template)
    assert report.incomplete


def test_templates_read_no_file_outside_their_chart(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    write(tmp_path, {"secret": "4.1.0"})
    version = "{{ .Files.Get `../secret` | default `3.9.0` }}"
    report = check(tmp_path, monkeypatch, KAFKA.replace("4.2.0", version).replace("a}", "b}"))

    releases = {node.version.data for cluster in report.clusters for node in cluster.nodes}
    assert releases == {"4.2", "3.9"}
