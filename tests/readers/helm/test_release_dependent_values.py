"""kafkalint renders templates as Helm does; values that depend on `.Release` are unknown."""

import pytest
from invocation import audit_files

from kafkalint.core.limits import Budget
from kafkalint.syntax.go_templates import syntax
from kafkalint.syntax.go_templates.evaluation import Evaluator

pytestmark = pytest.mark.usefixtures("tree")


KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
  annotations:
    revision: "{{ .Release.Revision }}"
    checksum: {{ .Release | toYaml | sha256sum }}
spec:
  kafka:
    listeners:
      - {name: a, port: 9093, type: loadbalancer, tls: %s}
"""
RULE = "client-listener-plaintext"


def rule_passes(tls: str, others: dict[str, str] | None = None) -> bool | None:
    """Return whether a listener with this `tls` value counts as encrypted, or None if unknown."""
    files = {"Chart.yaml": "name: orders\nversion: 1.0.0\n", "templates/kafka.yaml": KAFKA % tls}
    report = audit_files({**files, **(others or {})})
    if RULE in {each.rule.id for each in report.findings}:
        return False
    return True if RULE in {each.rule.id for each in report.passed} else None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("condition", "expected"),
    [
        ("true", True),
        ("false", False),
        (".Release.IsInstall", None),
        ('or .Release.IsInstall (anything "else")', None),
        ('or .Release.IsInstall (fail "no upgrades")', True),
        ("eq (int .Release.Revision) 1", None),
        ('eq .Release.Namespace "default"', None),
        ('not (lookup "v1" "Namespace" "" "kube-system")', None),
        ('not (.Capabilities.APIVersions.Has "example.com/v1")', None),
        ('lt (int (now | date "2006")) 2020', None),
        ('eq (len "é") 1', None),
        ('not (.Capabilities.APIVersions.Has "security.openshift.io/v1")', True),
    ],
)
def test_release_dependent_value_is_unknown(condition: str, expected: bool | None) -> None:
    assert rule_passes(f"{{{{ if {condition} }}}}true{{{{ else }}}}false{{{{ end }}}}") is expected


def test_first_file_defines_a_template_and_ignored_ones_do_not() -> None:
    definition = '{{ define "tls" }}%s{{ end }}'
    files = {"templates/_a.tpl": definition % "false", "templates/_b.tpl": definition % "true"}
    assert rule_passes('{{ include "tls" . }}', files) is False
    ignored = {".helmignore": "# others\n_a.tpl\n"}
    assert rule_passes('{{ include "tls" . }}', ignored) is True


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ('title "aB cD"', "AB CD"),
        ("print 1 2", "1 2"),
        ("until -2", "[0 -1]"),
        ("seq 1 2 6", "1 3 5"),
        ("round 2.5 0", "3"),
        ("addf 0.1 0.2", "0.3"),
        ('toJson "<"', '"\\u003c"'),
        ('cat "a" nil "b"', "a b"),
        ('regexSplit "," "a,b,c" 2', "[a b,c]"),
        ('regexMatch "^a$" "a\\n"', "false"),
        ('int "010"', None),
        ('semverCompare ">=1.2.0" "1.3.0-beta"', None),
        ('semverCompare ">=0.45.0,<0.46.0" "0.45.1"', "true"),
        ('semverCompare ">=0.45.0-0,<0.46.0" "0.47.0"', "false"),
        ('printf "%05d" 5', None),
    ],
)
def test_functions_match_helm_or_fail(expression: str, expected: str | None) -> None:
    template = syntax.parse(f"{{{{ {expression} }}}}")
    try:
        result = Evaluator({}, Budget()).render(template, {})
    except syntax.TemplateError:
        result = None
    assert result == expected
