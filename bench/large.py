"""Generated repositories in which most of the content has nothing to do with Kafka."""

from itertools import product
from pathlib import Path

SERVER_PROPERTIES = """\
broker.id={{ groups['kafka'].index(inventory_hostname) }}
log.dirs=/data/kafka
listeners=PLAINTEXT://{{ inventory_hostname }}:9092
zookeeper.connect=z1:2181
"""
COMPOSE_BROKER = """\
services:
  bus:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""
SETTINGS_HELPER = """\
{{- define "NAME" -}}
{{- $all := dict "threads" 4 "timeout" 30 "level" "info" -}}
{{- $_ := set $all "limits" (dict "cpu" "500m" "memory" "1Gi") -}}
{{- mergeOverwrite $all .Values.NAME | toYaml -}}
{{- end -}}
"""
DEPLOYMENT = """\
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: %s
  annotations: {checksum: {{ include "settings" . | sha256sum | quote }}}
"""
MERGING_DEPLOYMENT = """\
---
apiVersion: apps/v1
kind: Deployment
metadata: {{ include "metadata" (merge (dict "service" "%s") .) }}
"""
METADATA_HELPER = '{{ define "metadata" }}{name: {{ .Release.Name }}-{{ .service }} }{{ end }}'
SERVICE_VALUES = """\
%s:
  image: {registry: example.com, name: shop, tag: "1.0"}
  resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {cpu: "1", memory: 2Gi}}
  probes: {liveness: {path: /health, period: 10}, readiness: {path: /ready, period: 5}}
  ports: [8080, 9090]
"""
KAFKA = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: events}
spec:
  kafka:
    replicas: 3
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    storage: {type: persistent-claim, size: 100Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
"""
SERVER_TASK = "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
SERVICE = "  - {name: s%d, enabled: true, port: %d, image: '{{ registry }}/s%d'}\n"
LOOP_TASK = """\
- template: {src: '{{ item.name }}.conf.j2', dest: '/etc/{{ item.name }}.conf'}
  loop: '{{ %s_units }}'
  when: item.enabled | bool
"""
MSK_CLUSTER = """\
resource "aws_msk_cluster" "this" {
  kafka_version = "3.9.x"
  number_of_broker_nodes = 3
}
"""
UNIT = """\
include "root" {
  path = find_in_parent_folders("root.hcl")
}
terraform {
  source = "../../modules/%s"
}
"""
CHART = "apiVersion: v2\nname: %s\nversion: 1.0.0\n"
FIELD = """\
  field%d:
    description: The key of the secret to select from, number %d.
    type: string
"""


def write_many_roles(root: Path) -> None:
    """Write a playbook with Kafka and 60 other roles, which render templates in loops."""
    roles = [f"app{number}" for number in range(60)]
    _write(root / "inventory/production", "[kafka]\nk1\nk2\nk3\n")
    _write(root / "site.yml", f"- hosts: all\n  roles: [kafka, {', '.join(roles)}]\n")
    _write(root / "roles/kafka/tasks/main.yml", SERVER_TASK)
    _write(root / "roles/kafka/templates/server.properties.j2", SERVER_PROPERTIES)
    services = "".join(SERVICE % (number, 8000 + number, number) for number in range(12))
    for role in roles:
        _write(root / f"roles/{role}/defaults/main.yml", f"registry: r\n{role}_units:\n{services}")
        _write(root / f"roles/{role}/tasks/main.yml", (LOOP_TASK % role) * 6)


def write_many_units(root: Path) -> None:
    """Write an MSK cluster and 150 other Terragrunt units, which all include the same file."""
    entries = "".join(f'  setting_{n} = {{ name = "n{n}", size = {n} }}\n' for n in range(150))
    _write(root / "root.hcl", f"locals {{\n{entries}}}\n")
    _write(root / "modules/app/main.tf", 'resource "aws_s3_bucket" "this" {}\n')
    _write(root / "modules/events/main.tf", MSK_CLUSTER)
    _write(root / "prod/events/terragrunt.hcl", UNIT % "events")
    for number in range(150):
        _write(root / f"prod/app{number}/terragrunt.hcl", UNIT % "app")


def write_large_chart(root: Path) -> None:
    """Write a chart whose dependency has 30 large CRDs."""
    _write(root / "Chart.yaml", CHART % "all" + "dependencies: [{name: tools, version: 1.0.0}]\n")
    _write(root / "templates/a.yaml", "kind: ConfigMap\n")
    _write(root / "charts/tools/Chart.yaml", CHART % "tools")
    fields = "".join(FIELD % (number, number) for number in range(6000))
    for number in range(30):
        _write(root / f"charts/tools/crds/crd{number}.yaml", f"name: c{number}\nspec:\n{fields}")


def write_many_includes(root: Path) -> None:
    """Write a chart with Kafka, and services whose helpers pass maps to each other as YAML."""
    services = [f"shop{number}" for number in range(12)]
    fields = ["port", "image", "tier", "threads", "timeout", "level"]
    values = "".join(f"{name}: {{port: 80, image: {name}, tier: web}}\n" for name in services)
    helpers = "".join(SETTINGS_HELPER.replace("NAME", name) for name in services)
    settings = ""
    for name, field in product(services, fields):
        settings += f'  {name}.{field}: {{{{ (include "{name}" . | fromYaml).{field} }}}}\n'
    helpers += '{{ define "settings" }}' + settings + "{{ end }}"
    _write(root / "Chart.yaml", CHART % "shop")
    _write(root / "values.yaml", values)
    for number, name in enumerate(("prod-eu", "prod-us", "staging", "qa", "dev")):
        _write(root / f"values-{name}.yaml", f"shop{number}: {{threads: 8}}\n")
    _write(root / "templates/_helpers.tpl", helpers)
    _write(root / "templates/services.yaml", "".join(DEPLOYMENT % name for name in services))
    _write(root / "templates/kafka.yaml", KAFKA)


def write_many_merges(root: Path) -> None:
    """Write a chart with Kafka, and 100 services that each merge their name with the context."""
    services = [f"shop{number}" for number in range(100)]
    _write(root / "Chart.yaml", CHART % "shop")
    _write(root / "values.yaml", "".join(SERVICE_VALUES % name for name in services))
    for number, name in enumerate(("prod-eu", "prod-us", "staging", "qa", "dev")):
        _write(root / f"values-{name}.yaml", f"shop{number}: {{ports: [80]}}\n")
    _write(root / "templates/_helpers.tpl", METADATA_HELPER)
    for name in services:
        _write(root / f"templates/{name}.yaml", MERGING_DEPLOYMENT % name)
    _write(root / "templates/kafka.yaml", KAFKA)


def write_many_stacks(root: Path) -> None:
    """Write six Compose projects with one broker each, and 1,500 files of their applications."""
    for number in range(6):
        _write(root / f"region{number}/production/compose.yml", COMPOSE_BROKER)
    for service, profile in product(range(150), range(10)):
        options = "".join(f"limit{number}: {service}\n" for number in range(40))
        _write(root / f"services/service{service}/profile{profile}.yaml", options)


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
