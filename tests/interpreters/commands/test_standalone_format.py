"""The quorum requirement is unknown if every controller may be formatted with `--standalone`."""

import json

import pytest
from checklists import statuses_of
from machine_stacks import SCRIPT, terraform

pytestmark = pytest.mark.usefixtures("tree")

FORMAT = "/opt/kafka/bin/kafka-storage.sh format -t abc -c /etc/kafka/server.properties"
STANDALONE = f"{FORMAT} --standalone"
JOIN = f"{FORMAT} --no-initial-controllers"
SPLIT = "unknown: kafka-storage format --standalone"
IMAGE = "apache/kafka:4.1.0"
SETTINGS = {
    "process.roles": "broker,controller",
    "controller.quorum.bootstrap.servers": "bus-0.bus:9093,bus-1.bus:9093,bus-2.bus:9093",
    "controller.listener.names": "CONTROLLER",
    "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
}
VARIABLES = {f"KAFKA_{key.upper().replace('.', '_')}": text for key, text in SETTINGS.items()}


def container(command):
    return {"image": IMAGE, "command": ["sh", "-c", f"{command}; exec /etc/kafka/docker/run"]}


def compose(first, others=None):
    services = {}
    for number, command in enumerate([first, others or first, others or first]):
        service = container(command.replace("$", "$$"))
        service["environment"] = VARIABLES | {"KAFKA_NODE_ID": number}
        services[f"bus-{number}.bus"] = service
    return {"compose.yml": json.dumps({"services": services}, indent=1)}


def stateful_set(command, initial="true"):
    variables = [{"name": name, "value": text} for name, text in VARIABLES.items()]
    pod = {
        "initContainers": [{"name": "prepare", "image": IMAGE, "command": ["sh", "-c", initial]}],
        "containers": [{"name": "kafka", "env": variables, **container(command)}],
    }
    spec = json.dumps({"replicas": 3, "serviceName": "bus", "template": {"spec": pod}}, indent=1)
    header = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: bus}\n"
    return {"bus.yaml": f"{header}spec: {spec}"}


def init_container(command):
    return stateful_set("true", command)


def ansible(command, keyword=""):
    lines = [f"{key}={text}" for key, text in SETTINGS.items()]
    return {
        "hosts.ini": "[kafka]\nbus-0.bus id=0\nbus-1.bus id=1\nbus-2.bus id=2\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/templates/server.properties.j2": "\n".join(["node.id={{ id }}", *lines]),
        "roles/kafka/tasks/main.yml": (
            "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
            f"- shell: >\n    {command}\n  {keyword}\n"
        ),
    }


def user_data(command):
    return terraform(script=SCRIPT.replace("\nEOF\n", f"\nEOF\n{command}\n"))


@pytest.mark.slow
@pytest.mark.parametrize("deployment", [compose, stateful_set, init_container, ansible])
@pytest.mark.parametrize(
    ("command", "status"),
    [
        (STANDALONE, SPLIT),
        (f'if [ "$HOSTNAME" = bus-0 ]; then {STANDALONE}; fi', "met"),
        (f'if [ "$DEBUG" != on ]; then {STANDALONE}; fi', SPLIT),
    ],
    ids=["all", "first", "same-condition"],
)
def test_command_that_all_controllers_share(deployment, command, status):
    assert statuses_of(deployment(command))["quorum"] == status


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "status"),
    [
        (f"sudo -u kafka {FORMAT} -s", SPLIT),
        (f"if [ ! -f /data/meta.properties ]; then {STANDALONE}; fi", SPLIT),
        (f"if is_first; then {STANDALONE}; else {JOIN}; fi", "met"),
        (f"case $HOSTNAME in *-0) {STANDALONE};; esac", "met"),
        (f"[ $ID -eq 0 ] && {STANDALONE}", "met"),
    ],
)
def test_only_a_condition_on_the_node_selects_one(command, status):
    assert statuses_of(compose(command))["quorum"] == status


def with_static_voters(files):
    voters = "0@bus-0.bus:9093,1@bus-1.bus:9093,2@bus-2.bus:9093"
    replacements = {
        SETTINGS["controller.quorum.bootstrap.servers"]: voters,
        "bootstrap.servers": "voters",
        "BOOTSTRAP_SERVERS": "VOTERS",
    }
    for old, new in replacements.items():
        files = {path: text.replace(old, new) for path, text in files.items()}
    return files


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "status"),
    [
        (compose(FORMAT), "met"),
        (compose(STANDALONE, FORMAT), SPLIT),
        (compose(f"[ $ID -eq 0 ] && {STANDALONE}"), SPLIT),
        (init_container(f"case $HOSTNAME in *-0) {STANDALONE};; esac"), SPLIT),
        (user_data(STANDALONE), SPLIT),
        (user_data(f'if [ "$HOSTNAME" = bus-0 ]; then {STANDALONE}; fi'), SPLIT),
        (ansible(STANDALONE, "run_once: true"), SPLIT),
        (ansible(STANDALONE, "when: inventory_hostname == groups['kafka'][0]"), SPLIT),
        (ansible(STANDALONE, "when: false"), "met"),
        (ansible("true") | {"format.sh": STANDALONE}, SPLIT),
        (ansible("true") | {"format.sh": STANDALONE.replace("server.", "laptop.")}, "met"),
        (compose("true") | {"format.sh": STANDALONE}, "met"),
    ],
)
def test_no_static_voter_may_be_formatted_alone(files, status):
    assert statuses_of(with_static_voters(files))["quorum"] == status


def test_other_controllers_join_the_first():
    assert statuses_of(compose(STANDALONE, JOIN))["quorum"] == "met"


@pytest.mark.parametrize(
    ("keyword", "status"),
    [
        ("run_once: true", "met"),
        ("when: inventory_hostname == groups['kafka'][0]", "met"),
        ("when: not formatted.stat.exists", SPLIT),
    ],
)
def test_hosts_of_a_task(keyword, status):
    assert statuses_of(ansible(STANDALONE, keyword))["quorum"] == status


@pytest.mark.parametrize(("others", "status"), [("true", SPLIT), (JOIN, "met")])
def test_loose_script_needs_a_command_for_the_other_nodes(others, status):
    files = compose("true") | {"format.sh": STANDALONE, "others.sh": others}
    assert statuses_of(files)["quorum"] == status
