"""A finding about a key that a `null` removes points at the `null`."""

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")


CHART = {
    "events/Chart.yaml": "apiVersion: v2\nname: events\nversion: 1.0.0\n",
    "events/values.yaml": """\
authorization: {type: simple}
authentication: {type: scram-sha-512}
config:
  default.replication.factor: 3
  min.insync.replicas: 2
""",
    "events/templates/kafka.yaml": """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    version: 3.9.0
    replicas: 3
    listeners:
      - name: plain
        port: 9092
        type: internal
        tls: false
        {{- with .Values.authentication }}
        authentication: {{ toJson . }}
        {{- end }}
    {{- if .Values.authorization }}
    authorization:
      type: {{ .Values.authorization.type }}
    {{- end }}
    config:
      {{- toYaml .Values.config | nindent 6 }}
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
""",
}
NULLS = (
    "{authorization: null,\n      authentication: null,\n      config: {min.insync.replicas: ~}}"
)
FLUX = f"""\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {{name: events}}
spec:
  chart: {{spec: {{chart: ./events, sourceRef: {{kind: GitRepository, name: flux-system}}}}}}
  values: {NULLS}
"""
ARGO = f"""\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {{name: events}}
spec:
  source:
    repoURL: https://git.example.com/shop.git
    path: events
    helm: {{valuesObject: {NULLS}}}
"""


def locations(files: dict[str, str]) -> dict[str, tuple[str, int]]:
    findings = audit_files(CHART | files).findings
    return {item.rule.id: (item.locations[0].path, item.locations[0].line) for item in findings}


@pytest.mark.parametrize(
    ("path", "content", "line"),
    [("events/values-prod.yaml", NULLS, 1), ("release.yaml", FLUX, 6), ("app.yaml", ARGO, 8)],
    ids=["values file", "Flux", "Argo CD"],
)
def test_each_finding_points_at_its_null(path, content, line):
    by_rule = locations({path: content})

    assert by_rule["authorizer-missing"] == (path, line)
    assert by_rule["no-client-authentication"] == (path, line + 1)
    assert by_rule["min-isr-too-low"] == (path, line + 2)
    assert by_rule["broker-rack-missing"][0] == "events/templates/kafka.yaml"


def test_null_that_deletes_nothing_is_not_a_location():
    files = {"events/values.yaml": "config: {a: b}\n", "events/values-prod.yaml": NULLS}

    assert locations(files)["authorizer-missing"][0] == "events/templates/kafka.yaml"
