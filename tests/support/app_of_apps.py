"""A repository in which a chart of Argo CD Applications installs a local chart of Kafka."""

KAFKA = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    listeners:
      - {name: apps, port: 9093, type: internal, tls: {{ .Values.encrypted }} }
"""
APPLICATIONS = """\
{{- range .Values.apps }}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: {{ .name }}
spec:
  source:
    repoURL: https://git.example.org/platform.git
    path: apps/{{ .name }}
    {{- if .values }}
    helm:
      valuesObject: {{ toJson .values }}
    {{- end }}
  destination:
    namespace: shop-{{ $.Values.site }}
{{- end }}
"""
TEMPLATE = "apps/root/templates/applications.yaml"
DEFAULTS = "apps/root/values.yaml"
REPOSITORY = {
    "apps/events/Chart.yaml": "apiVersion: v2\nname: events\nversion: 1.0.0\n",
    "apps/events/values.yaml": "encrypted: true\n",
    "apps/events/templates/kafka.yaml": KAFKA,
    "apps/root/Chart.yaml": "apiVersion: v2\nname: root\nversion: 1.0.0\n",
    DEFAULTS: "site: seoul\napps: [{name: web}, {name: events}]\n",
    TEMPLATE: APPLICATIONS,
}
