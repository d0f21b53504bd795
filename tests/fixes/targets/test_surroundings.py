"""`fix --new` adapts security changes to how a cluster is started, and lists affected clients."""

import re
from collections.abc import Mapping
from pathlib import Path

import broker_attempts
import msk_attempts
import pytest
from directories import commit, write
from invocation import Audit, Cli, audit_files, run_cli

from kafkalint.engine.requirements import Status

pytestmark = pytest.mark.usefixtures("tree")

FIX = ("fix", "--new", "--write")
SECURE = (*FIX, "--select", broker_attempts.SECURITY)
RUNBOOK = ("explain", "no-client-authentication", ".")
ADVERTISED = "OUTSIDE://port.lan:1909§,PLAINTEXT://ferry§:9092"
BROKER = f"""\
  ferry§:
    image: apache/kafka:4.1.1
    ports: ["1909§:1909§"]
    environment:
      KAFKA_NODE_ID: §
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: OUTSIDE://:1909§,PLAINTEXT://:9092,QUORUM://:9093
      KAFKA_ADVERTISED_LISTENERS: {ADVERTISED}
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@ferry1:9093,2@ferry2:9093,3@ferry3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OUTSIDE:PLAINTEXT,PLAINTEXT:PLAINTEXT,QUORUM:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
"""
ADVERTISED_LINE = f"      KAFKA_ADVERTISED_LISTENERS: {ADVERTISED}\n"
START_SCRIPT = """\
    command:
      - sh
      - -c
      - |
        export KAFKA_ADVERTISED_LISTENERS="OUTSIDE://port.lan:1909§,PLAINTEXT://$$(cat /ip):9092"
        exec /etc/kafka/docker/run
"""
OVERRIDE = "services:\n  ferry1:\n    restart: always\n"
APPLICATIONS = """\
  tickets: {image: acme/tickets, environment: [BUS=ferry2:9092]}
  gates: {image: acme/gates, env_file: gates.env}
  boards: {image: acme/boards, entrypoint: [boards, "--from=ferry1:9092"]}
  topics: {image: acme/tools, entrypoint: [sh, /jobs/topics], volumes: ["./jobs:/jobs"]}
  signs: {image: acme/signs, depends_on: {ferry3: {condition: service_started}}}
  graphs: {image: acme/graphs, environment: [SCRAPE=ferry1:7071]}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: ferry}
spec:
  kafka:
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
"""
WORKLOAD = """\
apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  containers:
    - {name: main, image: acme/app, args: ["%s-kafka-bootstrap:9092"]}
"""
MSK_CLIENT = """
locals {
  brokers = aws_msk_cluster.main.bootstrap_brokers
}
resource "aws_lambda_function" "tickets" {
  environment {
    variables = { BUS = local.brokers }
  }
}
"""


def unwrapped_output(files: Mapping[str, str], *arguments: str) -> str:
    """Run kafkalint on the files, and return its stdout and stderr on one line."""
    result = run_cli(*arguments, files=files)
    return " ".join((result.stdout + result.stderr).split())


def project(broker: str = BROKER) -> str:
    return "services:\n" + "".join(broker.replace("§", number) for number in "123")


def is_secured() -> bool:
    report = audit_files()
    checklist = report.checklist_of(*report.kafka_clusters)
    return all(checklist[name].status is Status.MET for name in ("tls", "authentication", "acls"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "referrers"),
    [
        (
            {
                "compose.yml": project() + APPLICATIONS,
                "gates.env": "BUS=ferry3:9092\n",
                "jobs/topics": "kafka-topics.sh --bootstrap-server ferry1:9092 --list\n",
            },
            "tickets, gates, boards, topics, signs",
        ),
        (
            {
                "kafka.yaml": STRIMZI,
                "tickets.yaml": WORKLOAD % ("tickets", "ferry"),
                "trains.yaml": WORKLOAD % ("trains", "rail"),
            },
            "Pod tickets",
        ),
        ({"main.tf": msk_attempts.cluster() + MSK_CLIENT}, "aws_lambda_function.tickets"),
    ],
)
def test_other_clients_are_listed(files: dict[str, str], referrers: str) -> None:
    printed = unwrapped_output(files, *SECURE)

    assert printed.count("Credentials for all other clients") == 1
    assert f"referred to by: {referrers}." in printed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "options"),
    [
        ({"compose.yml": project(), "compose.override.yml": OVERRIDE}, ""),
        ({"`id`.yml": project()}, "-f FILE "),
        ({"my bus.yml": project()}, "-f 'my bus.yml' "),
        ({"docker-compose.yml": project(), "compose.yml": ""}, "-f docker-compose.yml "),
        (
            {"bus/compose.yml": project(), "bus/compose.override.yml": OVERRIDE},
            "-f bus/compose.yml -f bus/compose.override.yml ",
        ),
        ({"bus.yml": project(), ".env": "COMPOSE_FILE=bus.yml\n"}, ""),
    ],
)
def test_compose_commands_select_the_files(files: dict[str, str], options: str) -> None:
    for arguments in (("check", "--full"), RUNBOOK, SECURE):
        _, *commands = unwrapped_output(files, *arguments).split("docker compose ")

        assert commands
        for command in commands:
            assert command.startswith((f"{options}up", f"{options}exec"))


@pytest.mark.slow
def test_compose_is_secured_only_on_request() -> None:
    files = {"compose.yml": project() + APPLICATIONS, "gates.env": "BUS=ferry3:9092\n"}

    printed = unwrapped_output(files, *FIX)

    assert "SSL" not in Path("compose.yml").read_text()
    assert not Path("create-certificates.sh").exists()
    assert "They cut off tickets, gates, boards, signs and all other clients" in printed
    assert f"kafkalint fix --new --select {broker_attempts.SECURITY}" in printed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("selection", "is_edited"), [((), False), (("--select", "allow-everyone-if-no-acl"), True)]
)
def test_open_access_in_compose_is_closed_only_on_request(
    selection: tuple[str, ...], is_edited: bool
) -> None:
    unwrapped_output({"compose.yml": project()}, *SECURE)
    compose = Path("compose.yml")
    everyone = 'KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "true"'
    opened = compose.read_text().replace("KAFKA_NODE_ID", f"{everyone}\n      KAFKA_NODE_ID")

    unwrapped_output({"compose.yml": opened}, *FIX, *selection)

    assert (everyone not in compose.read_text()) == is_edited


@pytest.mark.slow
@pytest.mark.parametrize("line", ["explain tls .", "explain guide .", "check --full"])
def test_advice_offers_the_selection_that_secures_compose(line: str) -> None:
    printed = unwrapped_output({"compose.yml": project()}, *line.split())

    assert f"--select {broker_attempts.SECURITY}" in printed


@pytest.mark.slow
def test_commands_start_in_the_working_directory() -> None:
    printed = unwrapped_output({"bus/compose.yml": project()}, *SECURE)

    assert " sh bus/create-certificates.sh " in printed
    assert " cd " not in printed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("://ferry§:9092", "://:9092"),
        ("://ferry§:9092", "://${HOST:-}:9092"),
        (ADVERTISED_LINE, ""),
        ("LISTENER_NAME: PLAINTEXT", "LISTENER_NAME: INTERNAL"),
        ("LISTENER_NAME: PLAINTEXT", "LISTENER_NAME: QUORUM"),
        ("LISTENER_NAME: PLAINTEXT", "LISTENER_NAME: ''"),
    ],
)
def test_listeners_are_repaired_and_secured(old: str, new: str) -> None:
    unwrapped_output({"compose.yml": project(BROKER.replace(old, new))}, *FIX)
    assert "inter-broker-listener-invalid" not in {found.rule.id for found in audit_files().active}

    printed = unwrapped_output({}, *SECURE)

    written = Path("compose.yml").read_text().replace("'", "")
    assert is_secured(), printed
    assert "SECURE://ferry2:9092" in written
    assert "LISTENER_NAME: SECURE" in written
    assert "<host>" not in printed


@pytest.mark.slow
def test_listeners_that_a_script_computes_are_left_to_it() -> None:
    files = {"compose.yml": project(BROKER.replace(ADVERTISED_LINE, "") + START_SCRIPT)}

    assert "In the start command or script" in unwrapped_output(files, *RUNBOOK)
    for arguments in (("check", "--full"), RUNBOOK, SECURE):
        assert "$(...)" not in unwrapped_output(files, *arguments)
    assert is_secured()


@pytest.mark.slow
@pytest.mark.parametrize(("source", "is_declined"), [("./conf", True), (".", False)])
def test_mounted_property_files_are_not_secured(source: str, is_declined: bool) -> None:
    files = {f"conf/{name}": text for name, text in broker_attempts.ATTEMPTS["zookeeper"].items()}
    files["compose.yml"] = f"services:\n  bus: {{image: acme/bus, volumes: ['{source}:/kafka']}}\n"

    printed = unwrapped_output(files, *FIX)

    assert ("bus in compose.yml mounts the property files" in printed) == is_declined
    assert ("systemctl" in printed) != is_declined
    assert is_secured() != is_declined


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "host"),
    [
        ("compose.yml.j2", "port.lan"),
        ("docker-compose.yml.tftpl", "port.lan"),
        ("compose.yml", "{{ inventory_hostname }}"),
        ("roles/bus/files/compose.yml", "port.lan"),
    ],
)
def test_template_does_not_depend_on_new_files(path: str, host: str) -> None:
    advice = unwrapped_output({path: project().replace("port.lan", host)}, "check", "--full")
    printed = unwrapped_output({}, *FIX)

    assert "- ./" not in Path(path).read_text()
    assert f"{path} is a template" in printed
    assert "docker compose" not in printed
    assert advice.count("docker compose") == advice.count("docker compose -f DEPLOYED_FILE") > 0
    assert "For a new cluster" not in advice


@pytest.mark.slow
def test_extended_service_gets_nothing_that_the_extending_project_lacks(audit: Audit) -> None:
    extending = "  ferry§:\n    extends: {file: ../compose.yml, service: ferry§}\n"
    files = {"compose.yml": project(), "night/compose.yml": project(extending)}

    printed = unwrapped_output(files, "fix", "--new", "--write", "--select", "storage,tls")

    assert "TLS_STORE_PASSWORD" not in Path("compose.yml").read_text()
    assert "night/compose.yml extends its service" in printed
    report = audit()
    containers = [node.container for cluster in report.clusters for node in cluster.nodes]
    mounts = [mount for container in containers if container for mount in container.mounts]
    assert mounts
    assert not any(mount.is_undeclared for mount in mounts)


@pytest.mark.slow
def test_base_of_an_extending_service_is_not_half_secured(cli: Cli) -> None:
    extending = "  ferry§:\n    extends: {file: ../common/compose.yml, service: ferry§}\n"
    files = {"common/compose.yml": project(), "prod/compose.yml": project(extending)}

    cli("fix", "--new", "--write", "--select", "tls", files=files)

    assert "QUORUM:SSL" in Path("prod/compose.yml").read_text()
    assert "QUORUM:SSL" not in Path("common/compose.yml").read_text()


@pytest.mark.slow
def test_go_template_in_a_command_makes_no_template(cli: Cli) -> None:
    proxy = "  proxy: {image: traefik, command: '--rule={{ normalize .Name }}'} # {{ json }}\n"

    cli(*SECURE, files={"compose.yml": project() + proxy})

    assert is_secured()


TRAM = """\
broker.id=1
listeners=PLAINTEXT://tram.example.net:9092
log.dirs=/srv/kafka
zookeeper.connect=zk.example.net:2181
"""
TRAM_WITH_TLS = TRAM.replace("PLAINTEXT", "SSL") + "security.inter.broker.protocol=SSL\n"
STORES = "ssl.keystore.location=/etc/tram.jks\nssl.keystore.password=${file:/etc/tram:store}\n"
STORES += "config.providers=file\nconfig.providers.file.class="
STORES += "org.apache.kafka.common.config.provider.FileConfigProvider\n"
TASKS = "- template: {src: server.properties, dest: /opt/kafka/config/server.properties}\n"
ZOOKEEPER_STACK = """\
services:
  keeper: {image: acme/keeper}
  bus:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: keeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "files",
    [
        {"server.properties": TRAM.replace("tram.example.net", "{{ host }}")},
        {"roles/bus/files/server.properties": TRAM},
        {"roles/bus/files/server.properties": TRAM_WITH_TLS + STORES},
        {
            "roles/bus/templates/server.properties": TRAM,
            "roles/bus/tasks/main.yml": TASKS,
            "site.yml": "- hosts: kafka\n  roles: [bus]\n",
            "inventory.ini": "[kafka]\ntram\n",
        },
        {
            "server.properties": TRAM.replace("id=1", "id=${id}"),
            "main.tf": 'locals {\n  file = templatefile("server.properties", { id = 1 })\n}\n',
        },
    ],
    ids=["tag", "role", "only passwords", "inventory", "templatefile"],
)
def test_property_file_that_a_tool_deploys_is_not_secured(files: dict[str, str]) -> None:
    printed = unwrapped_output(files, *SECURE)

    assert "server.properties is a template" in printed
    assert {path: Path(path).read_text() for path in files} == files


def test_variable_of_a_template_stays() -> None:
    files = {
        "roles/bus/templates/server.properties": TRAM.replace("/srv/kafka", "{{ data }}"),
        "roles/bus/defaults/main.yml": "data: /tmp/kafka\n",
    }

    unwrapped_output(files, *FIX, "--select", "storage")

    assert "{{ data }}" in Path("roles/bus/templates/server.properties").read_text()


def test_broker_that_cannot_start_is_not_secured() -> None:
    printed = unwrapped_output({"server.properties": TRAM_WITH_TLS}, *SECURE)

    assert Path("server.properties").read_text() == TRAM_WITH_TLS
    assert not Path("create-certificates.sh").exists()
    assert "fix tls-material-missing first" in printed


def test_script_without_certificates_asks_for_the_authority() -> None:
    printed = unwrapped_output({"server.properties": TRAM_WITH_TLS + STORES}, *SECURE)

    assert "copy the certificate of the CA that signed those to tls/ca.crt" in printed


def test_what_does_not_work_comes_before_monitoring() -> None:
    files = {"compose.yml": ZOOKEEPER_STACK.replace("7.9.1", "latest")}

    printed = unwrapped_output(files, *FIX, "--select", "monitoring")

    first_step = printed.partition(" 1. ")[2].partition(" 2. ")[0]
    assert "[latest-without-zookeeper]" in first_step


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "is_listed"),
    [
        ("", "", True),
        ("acme/keeper", "acme/zookeeper", True),
        ("acme/keeper", "zookeeper:3.9", False),
        ("keeper:2181", "keeper.example.net:2181", False),
    ],
)
def test_zookeeper_with_an_unknown_image_needs_a_volume(
    old: str, new: str, is_listed: bool
) -> None:
    files = {"compose.yml": ZOOKEEPER_STACK.replace(old, new)}

    printed = unwrapped_output(files, *FIX, "--select", "storage")

    assert ("A volume for ZooKeeper's data in keeper" in printed) == is_listed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("task", "is_secured"),
    [
        ("ansible.builtin.template: {src: server.properties, dest: /etc/kafka}", False),
        ("copy: src=../kafka/server.properties dest=/etc/kafka", False),
        ('copy: {src: "{{ role }}.properties", dest: /etc/kafka}', False),
        ('{copy: {src: "{{ item }}", dest: /etc/kafka}, loop: [server.properties]}', False),
        ('{copy: {src: "{{ item }}", dest: /etc}, with_fileglob: ["*.properties"]}', False),
        ("ansible.posix.synchronize: {src: ../kafka/, dest: /etc/kafka}", False),
        ('copy: {src: "app/{{ stage }}.properties", dest: /etc/app}', True),
        ("copy: {src: nginx.conf, dest: /etc/nginx}  # not server.properties", True),
    ],
)
@pytest.mark.parametrize("path", ["ops/site.yml", "kafka/site.yml"])
def test_file_that_a_playbook_installs_is_not_secured(
    cli: Cli, task: str, is_secured: bool, path: str
) -> None:
    settings = (
        "process.roles=broker,controller\nnode.id=1\ncontroller.listener.names=CONTROLLER\n"
        "controller.quorum.voters=1@k1.lan:9093\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n"
        "advertised.listeners=PLAINTEXT://k1.lan:9092\nlog.dirs=/data\n"
    )
    playbook = f"- hosts: kafka\n  tasks:\n    - {task}\n"

    write(Path(), {"kafka/server.properties": settings, path: playbook})
    commit()

    result = cli(*FIX, "kafka")

    assert ("ssl.keystore.location" in Path("kafka/server.properties").read_text()) == is_secured
    assert (path in result.stderr) != is_secured


@pytest.mark.slow
@pytest.mark.parametrize("options", ["--select=monitoring", "--new"])
@pytest.mark.parametrize(
    "inputs", ["var-files: [root/%s.tfvars]", "variables: {stage: %s}"], ids=["file", "inline"]
)
def test_one_declared_cluster_adds_no_required_variable(
    cli: Cli, options: str, inputs: str
) -> None:
    resource = """
        variable "stage" {}
        resource "aws_msk_cluster" "this" {
          cluster_name           = "quotes-${var.stage}"
          kafka_version          = "3.9.x"
          number_of_broker_nodes = 3
          broker_node_group_info {
            instance_type   = "kafka.m7g.large"
            client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
            security_groups = ["sg-1"]
          }
        }
    """
    files = {"root/main.tf": resource, ".kafkalint.yaml": "clusters:\n"}
    for name in ("blue", "green"):
        files[f"root/{name}.tfvars"] = f'stage = "{name}"\n'
        files[".kafkalint.yaml"] += f"  {name}: {{path: root, {inputs % name}}}\n"

    cli("fix", "--write", "--cluster=blue", options, files=files)

    text = "".join(path.read_text() for path in Path("root").glob("*.tf"))
    added = re.findall(r'(?ms)^variable "\w+" \{\n.*?^\}', text)
    assert "aws_cloudwatch_metric_alarm" in text
    assert added and all("default" in variable for variable in added)
