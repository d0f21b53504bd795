"""A Helm function that kafkalint does not implement makes only the dependent settings unknown."""

import pytest
from invocation import audit_files

from kafkalint.engine.report import Report

pytestmark = pytest.mark.usefixtures("tree")


KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders}
spec:
  kafka:
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      default.replication.factor: 3
"""
POD = "---\nkind: Pod\nspec:\n  containers:\n    - image: %s\n"


def audit_chart(addition: str) -> Report:
    chart = "name: orders\nversion: 1.0.0\n"
    return audit_files({"Chart.yaml": chart, "templates/kafka.yaml": KAFKA + addition})


@pytest.mark.parametrize(
    "entry",
    [
        "min.insync.replicas: {{ biggest 1 2 }}",
        "min.insync.replicas: {{ biggest 1 2 }}\n    jvmOptions: {-Xmx: {{ hello }}}",
        "{{ swapcase `MIN` }}.insync.replicas: 2",
        "{{ fromToml `` | toYaml }}",
    ],
)
def test_only_the_dependent_setting_is_unknown(entry: str) -> None:
    report = audit_chart(f"      {entry}\n")
    failed = {finding.rule.id for finding in report.findings}
    undecided = {check.rule.id for check in report.undecided}

    assert not report.notices
    assert "client-listener-plaintext" in failed
    assert "min-isr-too-low" in undecided - failed


def test_unknown_image_tag_hides_no_broker() -> None:
    assert not audit_chart(POD % "busybox:{{ hello }}").notices


@pytest.mark.parametrize(
    ("addition", "expected"),
    [
        ("{{ if isAbs `a` }}{{ end }}", "not rendered: the function isAbs"),
        ("{{ range chunk 1 list }}{{ end }}", "not rendered: the function chunk"),
        ("---\n{{ hello }}\n", "not rendered: whole resources"),
        ("---\nkind: List\nitems:\n- {{ hello }}\n", "partly rendered: the function hello"),
        ("---\nkind: Kafka\nspec:\n  {{ hello }}\n", "partly rendered: the function hello"),
        (POD % "{{ hello }}", "partly rendered: the function hello"),
        ("      a: {{ notInHelm }}\n", "partly rendered: Helm has no function notInHelm"),
    ],
)
def test_template_is_reported_if_more_than_a_setting_is_unknown(
    addition: str, expected: str
) -> None:
    notices = audit_chart(addition).notices
    assert any(expected in str(notice.message) for notice in notices)
