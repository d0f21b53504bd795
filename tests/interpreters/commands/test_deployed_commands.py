"""Kafka commands in systemd units, Ansible tasks, containers and Jobs affect the checklist."""

from pathlib import Path

import pytest
from ready_clusters import (
    ALL_UNKNOWN,
    CREATE,
    LOWER_MIN_ISR,
    ONE_REPLICA,
    example,
    unmet_requirements,
)

pytestmark = pytest.mark.slow

START = "/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties"
OVERRIDE = "--override min.insync.replicas"
UNIT = "kafka.service"
PLAIN_UNIT = f"[Service]\nExecStart={START}\n"
ALTER = "kafka-configs.sh --alter --entity-type topics --entity-name orders --add-config"


@pytest.mark.parametrize(
    ("files", "status"),
    [
        ({UNIT: f"ExecStart={START} \\\n  {OVERRIDE}=1"}, "not-met"),
        ({UNIT: f"ExecStart=/bin/sh -c '{START} {OVERRIDE}=1 > /var/log/kafka'"}, "not-met"),
        ({UNIT: f'Environment="MORE={OVERRIDE}=1"\nExecStart={START} $MORE'}, "not-met"),
        ({f"{UNIT}.d/a.conf": f"ExecStart=\nExecStart={START} {OVERRIDE}=1"}, "not-met"),
        ({UNIT: "ExecStart=/opt/run.sh", "run.sh": f"exec {START} {OVERRIDE}=1"}, "not-met"),
        ({UNIT: f"{PLAIN_UNIT}ExecStartPost=-/bin/{ONE_REPLICA}"}, "not-met"),
        ({"topics.service": "ExecStart=/opt/topics.sh", "topics.sh": ONE_REPLICA}, "not-met"),
        ({UNIT: f"ExecStart={START} {OVERRIDE}=${{ISR}}"}, "unknown"),
        ({UNIT: f"ExecStart={START} --override ${{SETTING}}"}, "unknown"),
        ({UNIT: f"{PLAIN_UNIT}ExecStartPost=/bin/{LOWER_MIN_ISR}"}, "unknown"),
        ({UNIT: f"ExecStart={START} {OVERRIDE}=2"}, None),
        ({UNIT: f"EnvironmentFile=/etc/a\nExecStart={START} {OVERRIDE}=2 --override b=$B"}, None),
        ({UNIT: f"{PLAIN_UNIT}#ExecStart={START} {OVERRIDE}=1"}, None),
        (
            {
                UNIT: f"ExecStart={START} {OVERRIDE}=1",
                f"{UNIT}.d/a.conf": f"ExecStart=\nExecStart={START}",
            },
            None,
        ),
    ],
)
def test_unit_decides_the_min_isr(tree, files, status):
    tree(example("vms") | {UNIT: PLAIN_UNIT} | files)
    assert unmet_requirements().get("min-isr") == status


def test_unit_that_edits_the_file_leaves_everything_unknown(tree):
    edit = "ExecStartPre=+/bin/sed -i s/a/b/ /etc/kafka/server.properties"
    tree(example("vms") | {UNIT: PLAIN_UNIT + edit})
    assert unmet_requirements() == ALL_UNKNOWN


@pytest.mark.parametrize("option", ["--unsafe", "--new"])
def test_fix_does_not_edit_a_file_that_an_override_outranks(cli, tree, option):
    files = example("vms")
    tree(files | {UNIT: f"ExecStart={START} {OVERRIDE}=1\n"})
    cli("fix", "--write", "--select", "min-isr", option)
    assert {path: Path(path).read_text() for path in files} == files


def ansible_project(task):
    settings = example("vms")["kafka-1/server.properties"]
    return {
        ".git/HEAD": "ref: refs/heads/main\n",
        "hosts.ini": "[kafka]\nkafka-[1:3].example.com\n",
        "site.yml": "- hosts: kafka\n  vars: {copies: 1}\n  roles: [kafka]\n",
        "roles/kafka/templates/server.properties.j2": settings.replace("id=1", "id={{ number }}"),
        "roles/kafka/templates/make.j2": f"{CREATE} --replication-factor {{{{ copies }}}}",
        "roles/kafka/files/topics.sh": f"{CREATE} --replication-factor $1",
        "roles/kafka/tasks/main.yml": (
            f"- template: {{src: server.properties.j2, dest: /etc/kafka/node.properties}}\n- {task}"
        ),
    }


@pytest.mark.parametrize(
    ("task", "status"),
    [
        (f"shell: {CREATE} --replication-factor={{{{ item }}}}\n  loop: [1]", "not-met"),
        (f"command:\n    cmd: {CREATE} --config min.insync.replicas={{{{ copies }}}}", "not-met"),
        (f"command:\n    argv: {ONE_REPLICA.split()}", "not-met"),
        (f"command: {CREATE}\n- command: {ALTER} min.insync.replicas=1", "not-met"),
        ("template: {src: make.j2, dest: /opt/make.sh}\n- command: /opt/make.sh", "not-met"),
        (f"command: {ONE_REPLICA}\n  when: ansible_hostname == 'a'", "unknown"),
        ("command: sed -i s/a/b/ /etc/kafka/node.properties", "unknown"),
        (f"command: {ONE_REPLICA}\n  when: copies == 2", None),
        (f"command: {CREATE} --replication-factor {{{{ ansible_local.copies }}}}", None),
        (f"command: {ALTER} retention.ms=-1", None),
        ("script: topics.sh", None),
    ],
)
def test_task_decides_the_min_isr(tree, task, status):
    tree(ansible_project(task))
    assert unmet_requirements().get("min-isr") == status


def test_script_task_runs_a_file_of_its_role(tree):
    tree(ansible_project("script: topics.sh") | {"roles/kafka/files/topics.sh": ONE_REPLICA})
    assert unmet_requirements()["replication"] == "not-met"


def test_play_on_the_control_node_counts_if_it_names_a_broker(tree):
    play = f"- hosts: localhost\n  tasks:\n  - command: {ONE_REPLICA}\n"
    tree(ansible_project("ping:") | {"topics.yml": play})
    assert unmet_requirements()["replication"] == "not-met"


COMPOSE = """\
services:
  kafka:
    image: apache/kafka:3.9.1
    command: sh -c "{before} /etc/kafka/docker/run"
    scale: 3
    environment:
      KAFKA_PROCESS_ROLES: broker
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
  topics:
    image: apache/kafka:3.9.1
    depends_on: [kafka]
    environment: [COPIES=1]
    volumes: [./topics.sh:/topics.sh]
    command: sh /topics.sh
"""


@pytest.mark.parametrize(
    ("before", "script", "status"),
    [
        ("", f"{CREATE} --replication-factor $COPIES", "not-met"),
        ("", f"{CREATE}\n{ALTER} min.insync.replicas=1", "not-met"),
        ("", LOWER_MIN_ISR, "unknown"),
        ("sed -i s/a/b/ /etc/kafka/server.properties;", CREATE, "unknown"),
        ("", f"{CREATE} --replication-factor $OTHER", None),
        ("", f"{CREATE} --config min.insync.replicas=$OTHER", None),
    ],
)
def test_container_decides_the_min_isr(tree, before, script, status):
    tree({"compose.yml": COMPOSE.format(before=before), "topics.sh": script})
    assert unmet_requirements().get("min-isr") == status


JOB = """\
apiVersion: batch/v1
kind: Job
metadata: {{name: topics, namespace: kafka}}
spec:
  template:
    spec:
      containers:
      - name: topics
        image: apache/kafka:3.9.1
        command: [kafka-topics.sh, --bootstrap-server, "{server}:9093"]
        args: [--create, --topic, orders, --replication-factor, "1"]
"""


@pytest.mark.parametrize(
    ("server", "resources", "status"),
    [
        ("events-kafka-bootstrap", "", "not-met"),
        ("events-kafka-bootstrap", "[kafka.yaml, job.yaml]", "not-met"),
        ("events-kafka-bootstrap", "[kafka.yaml]", "unknown"),
        ("$(SERVER)", "", "unknown"),
    ],
)
def test_job_is_evaluated_if_it_is_deployed_and_names_the_cluster(tree, server, resources, status):
    tree(example("strimzi") | {"job.yaml": JOB.format(server=server)})
    if resources:
        tree({"kustomization.yaml": f"resources: {resources}\n"})
    assert unmet_requirements()["replication"] == status
