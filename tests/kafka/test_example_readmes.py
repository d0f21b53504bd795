"""The README commands of the deployments in examples/ start working clusters on real Kafka.

Bash runs the commands and the EC2 user data with local hosts, ports and paths. Programs that need
root or the internet are stubs. The harness starts each server with the properties file and the JMX
exporter agent from its start command.
"""

import contextlib
import json
import re
import shlex
import shutil
import subprocess
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import pytest
from confluent_kafka.admin import AdminClient, NewTopic
from harness.cluster import START_SECONDS, TIMEOUT, wait_until
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import require_jmx_exporter
from harness.releases import NEWEST
from harness.tools import Tools
from invocation import run_cli
from ready_clusters import EXAMPLES
from tools import require

NODES = (1, 2, 3)
CLIENT_PORT = 9092
METRICS_PORT = 7071
PORTS = (CLIENT_PORT, 9093, 9094, METRICS_PORT)
ADDRESS = re.compile(r"(?:kafka-|10\.0\.10)([123])(?:\.example\.com|\.10):(\d+)")
DIRECTORY = re.compile(r"/(?:etc|opt|var)/(?:lib/|log/)?(?:kafka|systemd)\b")
RELOCATED_KEYS = {
    *("listeners", "advertised.listeners", "controller.quorum.voters"),
    *("log.dirs", "ssl.keystore.location", "ssl.truststore.location"),
}
STUBS = """\
dnf() { :; }; tar() { :; }; useradd() { :; }; chown() { :; }; systemctl() { :; }; tofu() { :; }
curl() { while [ "$1" != -o ]; do shift; done; [[ $2 != *.jar ]] || cp "$AGENT" "$2"; }
aws() {
  [[ $* =~ --name\\ ([^ ]+) ]]
  local parameter=parameters${BASH_REMATCH[1]}
  case $2 in
    put-parameter) [[ $* =~ file://([^ ]+) ]]; install -D "${BASH_REMATCH[1]}" "$parameter" ;;
    get-parameter) cat "$parameter" ;;
  esac
}
"""


@dataclass(frozen=True)
class Site:
    """A copy of a deployment from examples/, with local directories and ports for its machines."""

    directory: Path
    ports: Mapping[tuple[int, int], int]
    tools: Tools
    agent: Path

    def relocated(self, text: str, node: int = 1) -> str:
        """Replace the hosts, ports and paths in a script or file of a node."""
        text = re.sub(r"subjectAltName=\S+", f"subjectAltName=IP:{LOOPBACK}", text)
        text = ADDRESS.sub(lambda match: self.address(int(match[1]), int(match[2])), text)
        text = re.sub(r"://:(\d+)", lambda match: f"://{self.address(node, int(match[1]))}", text)
        text = text.replace(f"={METRICS_PORT}:", f"={self.address(node, METRICS_PORT)}:")
        text = text.replace("/opt/kafka/bin/", "")
        return DIRECTORY.sub(lambda match: f"{self.root(node)}{match[0]}", text)

    def address(self, node: int, port: int) -> str:
        return f"{LOOPBACK}:{self.ports[node, port]}"

    def root(self, node: int) -> Path:
        return self.directory.parent / f"machine-{node}"

    def block(self, word: str) -> str:
        """Return the README's only block of commands that contains a word."""
        readme = (self.directory / "README.md").read_text(encoding="utf-8")
        (block,) = [text for text in re.findall(r"(?s)```sh\n(.*?)```", readme) if word in text]
        return str(block)

    def execute(self, script: str, node: int = 1) -> None:
        variables = f"n={node}; AGENT={shlex.quote(str(self.agent))}\n"
        commands = variables + STUBS + self.relocated(script, node)
        self.tools.run(shlex.join(["bash", "-euo", "pipefail", "-c", commands]), self.directory)

    def client(self, user: str, password_file: str) -> AdminClient:
        secrets = self.directory / "secrets"
        return AdminClient(
            {
                "bootstrap.servers": self.address(1, CLIENT_PORT),
                "security.protocol": "SASL_SSL",
                "ssl.ca.location": str(secrets / "ca.pem"),
                "sasl.mechanism": "SCRAM-SHA-512",
                "sasl.username": user,
                "sasl.password": (secrets / password_file).read_text().strip(),
            }
        )


def set_up_vms(site: Site) -> dict[int, str]:
    """Format each VM's storage as its README says, and return the start commands by node id."""
    for node in NODES:
        file = site.directory / f"kafka-{node}/server.properties"
        file.write_text(site.relocated(file.read_text(), node))
        site.execute(site.block("kafka-storage.sh format"), node)
    return dict.fromkeys(NODES, site.block("kafka-server-start.sh"))


def set_up_ec2(site: Site) -> dict[int, str]:
    """Run the EC2 example's README commands and user data; return the user data by node id."""
    site.execute(site.block("tofu apply"))
    scripts = dict(zip(NODES, user_data(site.directory), strict=True))
    for node, script in scripts.items():
        (site.root(node) / "etc/systemd/system").mkdir(parents=True)
        site.execute(script, node)
    return scripts


def user_data(directory: Path) -> list[str]:
    """Render each EC2 instance's user data with OpenTofu, without the huge AWS provider."""
    require("tofu")
    source = (directory / "main.tf").read_text()
    (local_values,) = re.findall(r"(?ms)^locals \{.*?^\}", source)
    (zone,) = re.findall(r"availability_zone += (.*)", source)
    (call,) = re.findall(r"(?s)templatefile\(.*?\}\)", source)
    call = call.replace("aws_subnet.kafka[count.index].availability_zone", zone)
    scripts = f"[for index in range(3) : {call.replace('count.index', 'index')}]"

    module = shutil.copytree(directory, directory.with_name("module"))
    output = f'output "scripts" {{\nvalue = {scripts}\n}}'
    (module / "main.tf").write_text(f'variable "cluster_id" {{}}\n{local_values}\n{output}\n')
    subprocess.run(["tofu", "apply", "-auto-approve"], cwd=module, check=True)
    state = json.loads((module / "terraform.tfstate").read_text())
    return list(state["outputs"]["scripts"]["value"])


@contextlib.contextmanager
def servers(kafka: Kafka, site: Site, start_commands: Mapping[int, str]) -> Iterator[None]:
    with contextlib.ExitStack() as cleanup:
        jvms = []
        for node, text in start_commands.items():
            command = site.relocated(text, node)
            (agent,) = re.findall(r"KAFKA_OPTS=(\S+)", command)
            (file,) = re.findall(r"kafka-server-start\.sh (\S+)", command)
            jvm = Jvm(kafka, site.root(node) / "log", agent)
            cleanup.callback(jvm.kill)
            jvm.send("start", file, START_SECONDS)
            jvms.append(jvm)
        for jvm in jvms:
            jvm.expect_ok("start", jvm.read_reply())
        yield


SET_UP = {"vms": set_up_vms, "ec2": set_up_ec2}


@pytest.fixture(scope="module", params=SET_UP)
def site(
    request: pytest.FixtureRequest, newest_kafka: Kafka, tools: Tools, persistent_directory: Path
) -> Iterator[Site]:
    agent = require_jmx_exporter(newest_kafka)
    name = request.param
    copy = shutil.copytree(EXAMPLES / name, persistent_directory / name / name)
    ports = {(node, port): free_port() for node in NODES for port in PORTS}
    site = Site(copy, ports, tools, agent)

    site.execute(site.block("openssl req"))
    with servers(newest_kafka, site, SET_UP[name](site)):
        site.execute(site.block("kafka-acls.sh"))
        yield site


def test_exporter_sees_a_topic_that_the_administrator_creates(site: Site) -> None:
    admin = site.client("admin", "admin-password")
    admin.create_topics([NewTopic("orders")])["orders"].result(TIMEOUT)

    exporter = site.client("kafka-exporter", "exporter-password")
    wait_until(lambda: "orders" in exporter.list_topics(timeout=TIMEOUT).topics, "orders is listed")


def test_nodes_publish_the_metrics_of_the_alerts(site: Site) -> None:
    alerts = (site.directory / "alerts.yml").read_text()
    alert_metrics = set(re.findall(r"kafka_(?:server|controller)_\w+", alerts))
    assert alert_metrics

    for node in NODES:
        with urlopen(f"http://{site.address(node, METRICS_PORT)}/metrics") as response:
            assert alert_metrics <= set(re.findall(r"(?m)^\w+", response.read().decode()))


def test_cluster_meets_the_requirements_and_differs_only_in_hosts_ports_and_paths(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(EXAMPLES / site.directory.name)
    command = site.relocated(site.block("kafkalint live"))
    command = command.replace("secrets/", f"{site.directory}/secrets/")

    report = run_cli(*shlex.split(command)[1:], "--format=json").json

    subjects = " ".join(finding["subject"] for finding in report["findings"])
    keys = set(re.findall(r"difference (\S+)", subjects))
    # Where the files identify each machine, these two differences are effects of deploying them.
    effects = {"storage-replaced": "log.dirs", "port-changed": "listeners"}
    problems = {finding["problem"] for finding in report["findings"]}
    keys.update(key for problem, key in effects.items() if problem in problems)
    assert keys == RELOCATED_KEYS
    (cluster,) = report["clusters"]
    assert {requirement["status"] for requirement in cluster["requirements"]} == {"met"}


def described(site: Site, entity: str) -> dict[str, str]:
    """Return the settings that kafka-configs.sh prints for a broker or a topic."""
    server = site.address(1, CLIENT_PORT)
    options = f"--bootstrap-server {server} --command-config secrets/admin.properties"
    output = site.tools.run(f"kafka-configs.sh {options} --describe --all {entity}", site.directory)
    return dict(re.findall(r"(?m)^  (\S+?)=(.*?) sensitive=false", output))


def shown(view: str, *options: str) -> Any:
    [cluster] = run_cli("show", view, "--format=json", *options).json["clusters"]
    return cluster[view]


def as_text(cell: Mapping[str, Any]) -> str:
    """Return a value as Java prints it."""
    value = cell["value"]
    return value if isinstance(value, str) else str(value).lower().replace("e+", "E")


def test_show_agrees_with_kafka_for_the_files_and_a_snapshot(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if site.directory.name != "vms":
        pytest.skip("only this example's files are relocated")
    admin = site.client("admin", "admin-password")
    admin.create_topics([NewTopic("plain")])["plain"].result(TIMEOUT)
    broker = described(site, "--broker 1")
    topic = described(site, "--topic plain")
    monkeypatch.chdir(site.directory)
    snapshot = tmp_path / "cluster.json"
    client = "--command-config=secrets/admin.properties"
    run_cli("live", site.address(1, CLIENT_PORT), client, "--no-probe", f"--snapshot={snapshot}")

    for source in (f"--kafka-version={NEWEST.version}", f"--from-snapshot={snapshot}"):
        rows = shown("settings", "--key=*", source)
        values = {
            row["key"]: as_text(row["cell"])
            for row in rows
            if row["scope"] == "brokers" and not row["names"] and row["cell"]["state"] == "known"
        }
        # Kafka leaves a duration null if a coarser unit sets it.
        comparable = [key for key in values if broker.get(key, "null") != "null"]
        assert len(comparable) > 200
        assert {key: values[key] for key in comparable} == {key: broker[key] for key in comparable}

        [defaults] = (row for row in shown("topics", source) if row["kind"] == "default")
        settings = {key: as_text(cell) for key, cell in defaults["values"].items()}
        assert settings.pop("partitions") == broker["num.partitions"]
        assert settings.pop("replication.factor") == broker["default.replication.factor"]
        assert settings.items() <= topic.items()
