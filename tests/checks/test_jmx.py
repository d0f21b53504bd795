"""Remote JMX without authentication, in containers and on machines."""

import json
from collections.abc import Callable, Mapping

import pytest
from invocation import audit_files

pytestmark = pytest.mark.usefixtures("tree")

type Files = Mapping[str, str]
JMX = "-Dcom.sun.management.jmxremote"
NO_PASSWORD = f"{JMX}.authenticate=false"
BROKER = "broker.id=1\nlog.dirs=/srv/kafka\nzookeeper.connect=zk1:2181\n"
START = "/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties"
PORT = "Environment=JMX_PORT=9010"


def unit(*lines: str, command: str = START) -> str:
    return "\n".join(["[Service]", *lines, f"ExecStart={command}\n"])


def jmx_outcome(files: Files) -> str:
    """Return the severity of the `jmx-remote-open` finding, or else "unknown" or "closed"."""
    report = audit_files(files, select=("jmx-remote-open",))
    assert report.clusters
    if report.findings:
        return report.findings[0].severity.name.lower()
    return "unknown" if report.undecided else "closed"


def on_machine(variables: Files) -> Files:
    lines = [f'Environment="{name}={text}"' for name, text in variables.items()]
    return {"server.properties": BROKER, "kafka.service": unit(*lines)}


def in_container(variables: Files) -> Files:
    environment = json.dumps({"KAFKA_ZOOKEEPER_CONNECT": "zk1:2181", **variables})
    service = f"image: confluentinc/cp-kafka:7.9.0, network_mode: host, environment: {environment}"
    return {"compose.yml": f"services:\n  kafka: {{{service}}}\n"}


@pytest.mark.slow
@pytest.mark.parametrize("platform", [on_machine, in_container])
@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, "high"),
        ({"JMX_PORT": ""}, "closed"),
        ({"KAFKA_JMX_OPTS": ""}, "high"),
        ({"KAFKA_JMX_OPTS": f"{JMX}.ssl=false"}, "closed"),
        ({"KAFKA_JMX_OPTS": f"{NO_PASSWORD} {JMX}.host=localhost"}, "closed"),
        ({"KAFKA_JMX_OPTS": f"{NO_PASSWORD} {JMX}.host=0.0.0.0"}, "high"),
        ({"KAFKA_JMX_OPTS": f"{NO_PASSWORD} -Djava.rmi.server.hostname=127.0.0.1"}, "high"),
        ({"KAFKA_JMX_OPTS": f"{NO_PASSWORD} {JMX}.ssl.need.client.auth=true"}, "closed"),
        ({"KAFKA_JMX_OPTS": f"{JMX}.authenticate=true {NO_PASSWORD}"}, "high"),
        ({"KAFKA_JMX_OPTS": "${SITE_OPTIONS}"}, "unknown"),
        ({"KAFKA_JMX_OPTS": "-Dcom.sun.management.config.file=/etc/jmx.conf"}, "unknown"),
        ({"KAFKA_OPTS": f"{JMX}.authenticate=true"}, "closed"),
        ({"KAFKA_OPTS": f"{JMX}.host=127.0.0.1"}, "closed"),
        ({"JMX_PORT": "", "KAFKA_OPTS": f"{JMX}.port=9010"}, "high"),
    ],
)
def test_options_decide_whether_the_port_is_open(
    platform: Callable[[Files], Files], variables: Files, expected: str
) -> None:
    assert jmx_outcome(platform({"JMX_PORT": "9010", **variables})) == expected


ENVIRONMENT_FILE = "EnvironmentFile=-/etc/kafka/broker.vars"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"kafka.service": unit('Environment="LOG_DIR=/var/log" JMX_PORT=9010')}, "high"),
        ({"kafka.service": unit(f"#{PORT}")}, "closed"),
        ({"kafka.service": unit(PORT, "Environment=")}, "closed"),
        ({"kafka.service": unit(command=f"/bin/sh -c 'JMX_PORT=9010 {START}'")}, "high"),
        ({"mq.service": unit(), "mq.service.d/jmx.conf": f"[Service]\n{PORT}\n"}, "high"),
        ({"kafka.service": unit(ENVIRONMENT_FILE), "broker.vars": 'JMX_PORT="9010"\n'}, "high"),
        ({"kafka.service": unit(ENVIRONMENT_FILE, PORT), "broker.vars": "JMX_PORT=\n"}, "closed"),
        ({"kafka.service": unit(ENVIRONMENT_FILE, PORT)}, "unknown"),
        ({"kafka.service": unit(), "kafka.env": "JMX_PORT=9010\n"}, "closed"),
        ({"kafka-env.sh": "PORT=9010\nexport JMX_PORT=$PORT # for the agent\n"}, "high"),
        ({"confluent-server.service.d/jmx.conf": f"[Service]\n{PORT}\n"}, "high"),
        ({"kafka.env": "JMX_PORT=9010\nKAFKA_JMX_OPTS='-Da=b\n-Dc=d'\n"}, "unknown"),
        ({"default/kafka-connect": "JMX_PORT=9010\n"}, "closed"),
        ({"a.service": unit(), "b.service": unit(PORT, command="kafka-server-start b")}, "closed"),
    ],
)
def test_only_the_environment_of_the_brokers_service_counts(files: Files, expected: str) -> None:
    assert jmx_outcome({"server.properties": BROKER, **files}) == expected


@pytest.mark.parametrize(
    ("enabled", "expected"),
    [("true", "high"), ("false", "closed"), ("'{{ ansible_local.jmx }}'", "unknown")],
)
def test_ansible_renders_the_environment_for_each_host(enabled: str, expected: str) -> None:
    files = {
        "hosts.ini": "[kafka]\nmq1\n",
        "host_vars/mq1.yml": f"jmx_enabled: {enabled}\n",
        "site.yml": "- hosts: kafka\n  roles: [kafka]\n",
        "roles/kafka/defaults/main.yml": "jmx_enabled: false\njmx_port: 9010\n",
        "roles/kafka/tasks/main.yml": (
            "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n"
            "- template: {src: unit.j2, dest: /etc/systemd/system/kafka.service}\n"
            "- template: {src: environment.j2, dest: /etc/kafka/broker.vars}\n"
        ),
        "roles/kafka/templates/server.properties.j2": BROKER,
        "roles/kafka/templates/unit.j2": unit(ENVIRONMENT_FILE),
        "roles/kafka/templates/environment.j2": (
            "{% if jmx_enabled %}\nJMX_PORT={{ jmx_port }}\n{% endif %}\n"
            f'KAFKA_JMX_OPTS="{NO_PASSWORD} -Djava.rmi.server.hostname={{{{ ansible_fqdn }}}}"\n'
        ),
    }

    assert jmx_outcome(files) == expected


def test_cp_ansible_passes_its_environment_overrides() -> None:
    inventory = (
        "kafka_controller:\n  hosts:\n    mq0:\n"
        "kafka_broker:\n  hosts:\n    mq1:\n"
        "  vars:\n    kafka_broker_service_environment_overrides: {JMX_PORT: 9010}\n"
    )

    assert jmx_outcome({"hosts.yml": inventory}) == "high"
