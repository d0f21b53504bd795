"""Files that run Kafka and are not read."""

from __future__ import annotations

from pathlib import Path

import pytest
from folders import write

from kafkalint.cli.pipeline.audit import Options, audit_paths

RUN = "docker run -d -e KAFKA_BROKER_ID=1 confluentinc/cp-kafka:7.6.1\n"
RESOURCE = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: orders}\n"


@pytest.mark.parametrize(
    ("path", "text", "form"),
    [
        ("Dockerfile", "FROM apache/kafka:4.1.0\nENV KAFKA_NODE_ID=1\n", "Dockerfiles"),
        ("kafka.nomad", 'config { image = "apache/kafka:4.1.0" }\n', "Nomad jobs"),
        ("kafka.container", "Image=docker.io/apache/kafka:4.1.0\n", "Podman units"),
        ("kafka.service", "ExecStart=/opt/kafka/bin/kafka-server-start.sh x\n", "systemd units"),
        ("kafka-service.j2", "ExecStart={{ d }}/kafka-server-start.sh x\n", "systemd units"),
        (
            "tasks.yml",
            "- vars: {run: 'apache/kafka:4.1.0'}\n  docker_container: {image: '{{ run }}'}\n",
            "images in variables of Ansible",
        ),
        ("roles/k/defaults/main.yml", "image: docker.io/apache/kafka:4.1.0\n", "Ansible files"),
        ("site.yml", "- roles: [confluent.platform.kafka_broker]\n", "Ansible files"),
        ("start.sh", "bin/kafka-server-start.sh config/server.properties\n", "scripts"),
        ("start.sh", "# kafka-server-start.sh config/server.properties\n", ""),
        ("run.sh", RUN, "scripts with docker run"),
        ("connect.sh", RUN.replace("cp-kafka", "cp-kafka-connect"), ""),
        ("topics.sh", "docker run confluentinc/cp-kafka kafka-topics --list\n", ""),
        ("apply.sh", f"kubectl apply -f - <<EOF\n{RESOURCE}EOF\n", "resources in scripts"),
        (
            "apps.yaml",
            "kind: ApplicationSet\nspec: {template: {spec: {source: {chart: kafka}}}}\n",
            "charts of Argo CD ApplicationSets",
        ),
        ("apps.yaml", "kind: ApplicationSet\nchart: kafka-ui\n", ""),
        ("kustomization.yaml", "helmCharts:\n- name: kafka\n", "Kustomize's helmCharts"),
        (
            "kafka.tf",
            'resource "kubernetes_manifest" "kafka" {\n  manifest = {\n'
            '    apiVersion = "kafka.strimzi.io/v1"\n    kind = "Kafka"\n  }\n}\n',
            "Kubernetes manifests within Terraform",
        ),
        ("Dockerfile", "FROM python:3.12\nRUN pip install apache/kafka\n", ""),
    ],
)
def test_a_broker_in_another_form_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, path: str, text: str, form: str
) -> None:
    monkeypatch.chdir(tmp_path)
    write(tmp_path, {path: text})
    report = audit_paths(["."], Options())
    expected = [(path, f"runs Kafka, but {form} are not checked")] if form else []
    assert [(notice.path, notice.message) for notice in report.notices] == expected


def test_unit_beside_the_settings_of_its_broker_is_checked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    unit = "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh server.properties\n"
    broker = "broker.id=1\nlog.dirs=/srv/kafka\nzookeeper.connect=zk:2181\n"
    write(tmp_path, {"kafka.service": unit, "server.properties": broker})
    assert not audit_paths(["."], Options()).notices


def test_packed_chart_is_named_unless_the_chart_around_it_is_judged(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    known = "{name: kafka, version: 26.8.5, repository: 'https://charts.bitnami.com/bitnami'}"
    for folder, chart in (("own", "name: own\n"), ("known", f"dependencies: [{known}]\n")):
        archives = dict.fromkeys(("kafka-1.0.0.tgz", "kafka-ui-1.0.0.tgz"), "")
        write(tmp_path / folder, {"Chart.yaml": chart})
        write(tmp_path / folder / "charts", archives)
    (notice,) = audit_paths(["."], Options()).notices
    assert notice.path == "own/charts/kafka-1.0.0.tgz"
    assert "helm template" in notice.message
