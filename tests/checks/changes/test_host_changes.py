"""Edits of systemd units, Ansible tasks and Compose networks, as reported for pull requests."""

import pytest
from checked_changes import CheckChange

SETTINGS = """\
process.roles=broker
node.id={id}
controller.quorum.voters=100@controller.example.com:9093
controller.listener.names=CONTROLLER
listeners=SSL://:9092
inter.broker.listener.name=SSL
listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
log.dirs=/data/kafka
"""
UNIT = """\
[Unit]
Description=Kafka
After=network.target data.mount
[Service]
User=kafka
Environment="KAFKA_HEAP_OPTS=-Xms6g -Xmx6g" JAVA_HOME=/opt/java
ExecStart=/opt/kafka_2.13-3.9.0/bin/kafka-server-start.sh /etc/kafka/server.properties
LimitNOFILE=200000
TimeoutStopSec=300
Restart=on-failure
"""
NGINX = "[Service]\nExecStart=/usr/sbin/nginx\nUser=www\n"
ZOOKEEPER = "[Service]\nExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground\nUser=zk\n"
DIRECTORY = """\
- name: Data
  file: {path: "{{ data }}", state: directory, owner: "{{ user }}"}
"""
INSTALL = """\
- name: Unpack
  unarchive: {src: "kafka_2.13-{{ version }}.tgz", dest: /opt}
- name: Settings
  template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
  notify: restart kafka
- name: Threads
  lineinfile: {path: /etc/kafka/server.properties, line: num.io.threads=8}
- name: Unit
  template: {src: kafka.service.j2, dest: /etc/systemd/system/kafka.service}
- name: Reset
  command: rm -rf {{ data }}
  when: reset
"""
WAIT = "- wait_for: {port: 9092, timeout: 60}\n"
HANDLER = "- name: restart kafka\n  systemd: {name: kafka, state: restarted}\n"
WIPE = "- file: {path: /data/kafka, state: absent}\n"

SERVICE = "prod/kafka.service"
DROP_IN = "prod/kafka.service.d/override.conf"
TASKS = "roles/kafka/tasks/main.yml"
HANDLERS = "roles/kafka/handlers/main.yml"
DEFAULTS = "roles/kafka/defaults/main.yml"
TEMPLATE = "roles/kafka/templates/kafka.service.j2"
PRODUCTION = "inventories/production/hosts"
STAGING = "inventories/staging/hosts"

MACHINE = {
    "prod/server.properties": SETTINGS.format(id=1),
    SERVICE: UNIT,
    "prod/nginx.service": NGINX,
}
ENSEMBLE = {
    "prod/server.properties": "broker.id=1\nzookeeper.connect=localhost:2181\nlog.dirs=/data\n",
    "prod/zookeeper.properties": "dataDir=/data/zookeeper\nclientPort=2181\n",
    "prod/zookeeper.service": ZOOKEEPER,
}
ROLE = {
    TASKS: DIRECTORY + INSTALL + WAIT,
    HANDLERS: HANDLER,
    DEFAULTS: "data: /data/kafka\nuser: kafka\nversion: 3.9.0\nreset: false\n",
    TEMPLATE: UNIT.replace("3.9.0", "{{ version }}"),
    "roles/kafka/templates/server.properties.j2": SETTINGS.format(id="{{ id }}"),
}
ANSIBLE = ROLE | {
    "site.yml": "- hosts: kafka\n  serial: 1\n  become: true\n  roles: [nginx, kafka_ui, kafka]\n",
    "roles/kafka_ui/tasks/main.yml": "- user: {name: console}\n",
    "roles/nginx/tasks/main.yml": "- package: {name: nginx}\n",
    PRODUCTION: "[kafka]\na.example.com id=1\nb.example.com id=2\n[kafka:vars]\n",
    STAGING: "[kafka]\nc.example.com id=1\n[kafka:vars]\n",
}
RESCUED = ANSIBLE | {
    TASKS: INSTALL + "- block: []\n  rescue: [include_tasks: rescue.yml]\n",
    "roles/kafka/tasks/rescue.yml": "- command: echo failed\n",
}
WITH_ENSEMBLE = ANSIBLE | {
    "site.yml": "- hosts: kafka\n  roles: [kafka]\n- hosts: zk\n  roles: [zk]\n",
    PRODUCTION: "[kafka]\na.example.com\n[zk]\nzk.example.com\n",
    "roles/kafka/templates/server.properties.j2": (
        "broker.id=1\nzookeeper.connect=zk.example.com:2181\nlog.dirs=/data\n"
    ),
    "roles/zk/tasks/main.yml": (
        "- template: {src: zoo.cfg.j2, dest: /etc/zoo.cfg}\n"
        "- template: {src: zk.service.j2, dest: /etc/systemd/system/zk.service}\n"
    ),
    "roles/zk/templates/zoo.cfg.j2": ENSEMBLE["prod/zookeeper.properties"],
    "roles/zk/templates/zk.service.j2": ZOOKEEPER + "Group=zk\n",
}
CHART = {
    "prod/Chart.yaml": (
        "apiVersion: v2\nname: events\nversion: 1.0.0\ndependencies:\n"
        "  - {name: kafka, version: 31.0.0, repository: https://charts.bitnami.com/bitnami}\n"
    ),
    "prod/values.yaml": "kafka:\n  controller:\n    heapOpts: -Xms6g -Xmx6g\n",
}
COMPOSE = {
    "prod/compose.yaml": """\
services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    networks: [backend]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
networks:
  backend: {}
  frontend: {}
"""
}

type Files = dict[str, str]
type Edit = tuple[Files, Files]


def replaced(files: Files, old: str, new: str) -> Edit:
    head = {path: text.replace(old, new) for path, text in files.items() if old in text}
    assert head
    return files, head


def appended(files: Files, path: str, text: str) -> Edit:
    return files, {path: files.get(path, "") + text}


HARMFUL = {
    "adding `ProtectSystem`": appended(MACHINE, SERVICE, "ProtectSystem=strict\n"),
    "lowering `TimeoutStopSec`": appended(MACHINE, DROP_IN, "[Service]\nTimeoutStopSec=5s\n"),
    "adding `MemoryMax`": appended(MACHINE, SERVICE, "MemoryMax=5%\n"),
    "adding `ExecStartPre`": appended(MACHINE, SERVICE, "ExecStartPre=/bin/rm -r /data/kafka\n"),
    "changing `After`": replaced(MACHINE, " data.mount", ""),
    "changing `JAVA_HOME`": replaced(MACHINE, "/opt/java", "/opt/jre8"),
    "changing `ExecStart`": replaced(MACHINE, "ExecStart=", "ExecStart=/usr/bin/nice "),
    "changing `prod/nginx.service`": replaced(MACHINE, "User=www", "User=root"),
    "removing `Restart`": replaced(MACHINE, "Restart=on-failure\n", ""),
    "changing `User`": replaced(ENSEMBLE, "User=zk", "User=nobody"),
    "adding `PrivateNetwork`": appended(ANSIBLE, TEMPLATE, "PrivateNetwork=yes\n"),
    "adding `file task`": appended(ANSIBLE, TASKS, WIPE),
    "changing `file.state`": replaced(ANSIBLE, "state: directory", "state: absent"),
    "changing `file.owner`": appended(ANSIBLE, PRODUCTION, "user=root\n"),
    "adding `command task`": replaced(ANSIBLE, "reset: false", "reset: true"),
    "`service.state`": replaced(ANSIBLE, "restarted", "stopped"),
    "adding `reboot task`": appended(ANSIBLE, "site.yml", "  post_tasks:\n    - reboot:\n"),
    "removing `wait_for task`": replaced(ANSIBLE, WAIT, ""),
    "removing `notify`": replaced(ANSIBLE, "  notify: restart kafka\n", ""),
    "changing `notify`": replaced(ANSIBLE, "name: restart kafka", "name: Restart"),
    "adding `file task` (Ansible)": appended(ANSIBLE, "roles/nginx/tasks/main.yml", WIPE),
    "adding `filesystem task`": appended(
        ANSIBLE, "site.yml", "- hosts: kafka\n  tasks: [filesystem: {dev: /dev/sdb, force: true}]\n"
    ),
    "changing `serial`": replaced(ANSIBLE, "serial: 1", "serial: 2"),
    "adding `shell task`": appended(ANSIBLE, TASKS, "- block: []\n  rescue: [shell: reboot]\n"),
    "changing `service.name`": replaced(ROLE, "name: kafka,", "name: other,"),
    "changing `command.cmd`": replaced(RESCUED, "echo failed", "reboot"),
    "changing `Group`": replaced(WITH_ENSEMBLE, "Group=zk", "Group=nobody"),
    "adding `project.networks.backend.internal`": replaced(
        COMPOSE, "backend: {}", "backend: {internal: true}"
    ),
}
HARMLESS = {
    "directory of another program": appended(
        ANSIBLE, "roles/nginx/tasks/main.yml", WIPE.replace("/data/kafka", "/data/kafka-ui")
    ),
    "unit reordered": (MACHINE, {SERVICE: UNIT.replace("User=kafka\n", "") + "User=kafka\n"}),
    "unit commented": appended(MACHINE, SERVICE, "# User=root\n; User=root\n;Nice=1\n"),
    "description": replaced(MACHINE, "Description=Kafka", "Description=Broker"),
    "limit raised in a drop-in": appended(MACHINE, DROP_IN, "[Service]\nLimitNOFILE=400000\n"),
    "time in minutes": replaced(MACHINE, "Sec=300", "Sec=10min"),
    "heap raised": replaced(MACHINE, "6g", "8g"),
    "lines split": replaced(MACHINE, " data.mount", "\nAfter=data.mount"),
    "variables split": replaced(MACHINE, " JAVA_HOME", "\nEnvironment=JAVA_HOME"),
    "tasks reordered": (ANSIBLE, {TASKS: INSTALL + DIRECTORY + WAIT}),
    "qualified module": replaced(ANSIBLE, "systemd:", "ansible.builtin.systemd_service:"),
    "task renamed and tagged": replaced(ANSIBLE, "name: Data", "name: Logs\n  tags: [disk]"),
    "handler renamed": replaced(ANSIBLE, "restart kafka", "Restart Kafka"),
    "tasks moved": (
        ANSIBLE,
        {TASKS: "- import_tasks: all.yml\n", "roles/kafka/tasks/all.yml": ROLE[TASKS]},
    ),
    "inline arguments": replaced(ANSIBLE, "{port: 9092, timeout: 60}", "port=9092 timeout=120"),
    "variable inlined": replaced(ANSIBLE, '"{{ user }}"', "kafka"),
    "message added": appended(ANSIBLE, TASKS, "- debug: {msg: done}\n  run_once: true\n"),
    "patch release": replaced(ANSIBLE, "3.9.0", "3.9.1"),
    "setting raised by a task": replaced(ANSIBLE, "threads=8", "threads=16"),
    "other role": appended(ANSIBLE, "roles/nginx/tasks/main.yml", "- command: nginx -t\n"),
    "application": replaced(ANSIBLE, "name: console", "name: ui"),
    "staging": appended(ANSIBLE, STAGING, "user=root\n"),
    "other network": replaced(COMPOSE, "frontend: {}", "frontend: {internal: true}"),
    "default driver": replaced(COMPOSE, "backend: {}", "backend: {driver: bridge, labels: [a=b]}"),
}


@pytest.mark.slow
@pytest.mark.parametrize("edit", HARMFUL)
def test_harmful_edit_needs_a_review(check_change: CheckChange, edit: str) -> None:
    result = check_change(*HARMFUL[edit])

    assert any(edit in str(change["message"]) for change in result.changes), result.comment


@pytest.mark.slow
@pytest.mark.parametrize("edit", HARMLESS)
def test_harmless_edit_needs_no_review(check_change: CheckChange, edit: str) -> None:
    result = check_change(*HARMLESS[edit])

    assert "unchecked" not in dict(result.effects), result.comment
    assert result.status == 0


@pytest.mark.parametrize("files", [MACHINE, ANSIBLE, CHART])
def test_initial_heap_above_the_maximum_fails(check_change: CheckChange, files: Files) -> None:
    result = check_change(*replaced(files, "-Xms6g", "-Xms8g"))

    assert "image-refuses-to-start" in result.new_rules
