"""Comments change no cluster, environment, status or finding."""

from collections.abc import Mapping

import pytest
from invocation import audit_files

from kafkalint.interpreters.commands.broker_setup import unread_edit

pytestmark = pytest.mark.usefixtures("tree")

REMARKS = (
    "Runs in dev and staging too, with logrotate and KAFKA_HEAP_OPTS.",
    "kafka-server-start.sh server.properties --override min.insync.replicas=1",
    "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/etc/jmx.yml",
    "EnvironmentFile=/etc/default/kafka",
    "kafka_replicas: 1",
    "variable_start_string: '[['",
    "apiVersion: v1",
    "- hosts: kafka",
)
TEMPLATE = """\
broker.id=1
zookeeper.connect=zookeeper-1:2181
log.dirs=/var/lib/kafka
default.replication.factor={{ kafka_replicas }}
"""
ROLE = {
    "roles/kafka/defaults/main.yml": "kafka_replicas: 1\n",
    "roles/kafka/tasks/main.yml": (
        "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
    ),
    "roles/kafka/templates/server.properties.j2": TEMPLATE,
}
INVENTORY = {
    **ROLE,
    "hosts.yml": "kafka:\n  hosts:\n    kafka-1:\n",
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
}
BUILT_IMAGE = {
    "compose.yml": """\
services:
  kafka:
    build: .
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  setup:
    image: confluentinc/cp-kafka:7.9.0
    command: /setup.sh
    volumes: [./setup.sh:/setup.sh]
""",
    "Dockerfile": "FROM confluentinc/cp-kafka:7.9.0\n",
    "setup.sh": "kafka-topics --bootstrap-server kafka:9092 --create --topic orders\n",
}
SERVICE_UNIT = {
    "server.properties": """\
broker.id=1
zookeeper.connect=zookeeper-1:2181
listeners=SASL_PLAINTEXT://kafka-1:9092
security.inter.broker.protocol=SASL_PLAINTEXT
sasl.enabled.mechanisms=PLAIN
sasl.mechanism.inter.broker.protocol=PLAIN
""",
    "kafka.service": (
        "[Service]\nExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties\n"
    ),
}


def answers(files: Mapping[str, str]) -> list[str]:
    report = audit_files(files, pedantic=True)
    lines = [f"{finding.rule.id}/{finding.code}" for finding in report.findings]
    for cluster in report.clusters:
        lines.append(f"{cluster.id}: {report.environment_of(cluster)}")
        for requirement, assessment in report.checklist_of(cluster).items():
            lines.append(f"{cluster.id}: {requirement} {assessment.status.value}")
    return sorted(lines)


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [ROLE, INVENTORY, BUILT_IMAGE, SERVICE_UNIT],
    ids=["role", "inventory", "built-image", "service-unit"],
)
def test_comments_in_every_file_change_no_answer(files: Mapping[str, str]) -> None:
    comments = "".join(f"# {remark}\n" for remark in REMARKS)
    expected = answers(files)

    assert expected
    assert answers({path: text + comments for path, text in files.items()}) == expected


def test_comment_in_a_script_names_no_edited_setting() -> None:
    script = "sed -i s/NODE/1/ /etc/kafka/server.properties\nsystemctl start kafka\n"

    edit = unread_edit("boot.sh", f"{script}# min.insync.replicas=1\n")

    assert "min.insync.replicas" not in edit.edited


def test_comment_does_not_tie_an_invalid_file_to_a_cluster() -> None:
    files = {**INVENTORY, "web/deploy.yml": "- hosts: web\n  tasks: [\n"}
    commented = {**files, "web/deploy.yml": files["web/deploy.yml"] + "# See kafka-topics.sh\n"}

    assert answers(commented) == answers(files)
