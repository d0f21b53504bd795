"""Running clusters lose no acknowledged record when kafkalint's fixes are applied by restarts.

The clusters come from tests/deployments. Each node runs with the settings that kafkalint parses
before and after the fixes, but on loopback and with an unchanged data directory. One test follows
kafkalint's security runbook from PLAINTEXT to SASL_SSL with ACLs. Two tests start new clusters from
the files that `fix --new` writes.
"""

import re
import shutil
import socket
import threading
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, chdir, closing, contextmanager
from pathlib import Path
from textwrap import dedent

import pytest
from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from harness import auditing
from harness.archive import CLUSTER_ID
from harness.cluster import FAST_SETTINGS, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary, require_kafka
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, Release
from harness.tools import Tools
from harness.topologies import running
from harness.zookeeper import zookeeper_server
from invocation import audit_files, run_cli

from kafkalint import audit
from kafkalint.cli import run
from kafkalint.engine.requirements import Status

DEPLOYMENTS = Path(__file__).parents[1] / "deployments"
RELEASES = {"kraft": NEWEST, "confluent": LAST_WITH_ZOOKEEPER}
TOPIC = "orders"
RECORD_INTERVAL_SECONDS = 0.05
ENDPOINT = re.compile(r"(\w+)://[^,]*:(\d+)")
VOTER = re.compile(r"(\d+)@[^,]*:(\d+)")

type Settings = dict[str, str]


class Traffic:
    """An acks=all producer and a consumer that run in threads until they are closed."""

    def __init__(self, cluster: Cluster, name: str = "") -> None:
        self.acknowledged: set[bytes] = set()
        self.failures: list[str] = []
        self.consumed: set[bytes] = set()
        self._settings = cluster.client_config
        self._name = name
        self._stop_producer = threading.Event()
        self._stop_consumer = threading.Event()
        self._producer = threading.Thread(target=self._produce)
        self._consumer = threading.Thread(target=self._consume)
        self._producer.start()
        self._consumer.start()

    def close(self) -> None:
        """Stop the producer and the consumer."""
        self._stop_producer.set()
        self._producer.join()
        self._stop_consumer.set()
        self._consumer.join()

    def wait_for_progress(self) -> None:
        """Wait until 20 more records have been consumed."""
        target = len(self.consumed) + 20
        wait_until(lambda: len(self.consumed) >= target, "records are written and read")

    def drain(self) -> None:
        """Stop the producer, and wait until every acknowledged record has been consumed."""
        self._stop_producer.set()
        self._producer.join()
        wait_until(lambda: self.acknowledged <= self.consumed, "no acknowledged record is lost")

    def _produce(self) -> None:
        producer = Producer({**self._settings, "acks": "all"})
        number = 0
        while not self._stop_producer.wait(RECORD_INTERVAL_SECONDS):
            producer.produce(
                TOPIC, f"{self._name}{number}".encode(), on_delivery=self._record_delivery
            )
            producer.poll(0)
            number += 1
        producer.flush()

    def _record_delivery(self, error: KafkaError | None, message: Message) -> None:
        if error is None:
            self.acknowledged.add(message.value())
        else:
            self.failures.append(str(error))

    def _consume(self) -> None:
        group = {"group.id": f"readers {self._name}", "auto.offset.reset": "earliest"}
        with closing(Consumer({**self._settings, **group})) as consumer:
            consumer.subscribe([TOPIC])
            while not self._stop_consumer.is_set():
                message = consumer.poll(0.1)
                if message is not None and not message.error():
                    self.consumed.add(message.value())


class LocalMapping:
    """Maps the addresses and directories of a deployment's nodes to this machine."""

    def __init__(self, directory: Path, zookeeper_address: str) -> None:
        self._directory = directory
        self._zookeeper = zookeeper_address
        self.ports: dict[tuple[int, str], int] = defaultdict(free_port)

    def node(self, settings: Settings) -> Node:
        """Return a node with the given settings, but with local addresses and directories."""
        properties = {**FAST_SETTINGS, **settings}
        node_id = int(properties.get("node.id") or properties["broker.id"])
        ports = {
            name: self.ports[node_id, port] for name, port in _endpoints(properties["listeners"])
        }
        for key in ("listeners", "advertised.listeners"):
            names = [name for name, _ in _endpoints(properties[key])]
            properties[key] = ",".join(f"{name}://{LOOPBACK}:{ports[name]}" for name in names)
        if "process.roles" in properties:
            properties["controller.quorum.voters"] = ",".join(
                f"{voter}@{LOOPBACK}:{self.ports[int(voter), port]}"
                for voter, port in VOTER.findall(properties["controller.quorum.voters"])
            )
        else:
            properties["zookeeper.connect"] = self._zookeeper
        properties.pop("log.dirs", None)
        port = int(_endpoints(properties["advertised.listeners"])[-1][1])
        return Node(node_id, properties, self._directory / f"node-{node_id}", port)


def _endpoints(listeners: str) -> list[tuple[str, str]]:
    """Return the name and the port of each listener."""
    return ENDPOINT.findall(listeners)


def _parse_node_settings(project: Path) -> dict[str, Settings]:
    """Return the settings of each Kafka node of the only cluster in a directory."""
    with chdir(project):
        [cluster] = audit.read_clusters(["."], audit.Options()).clusters
    return {
        node.name: {key: value.data for key, value in node.settings.items() if value.is_known}
        for node in cluster.nodes
        if node.software == "kafka"
    }


def _rolling_restart(cluster: Cluster, nodes: Iterable[Node]) -> None:
    """Restart the nodes one by one with their new settings, waiting for the ISRs in between."""
    for node in nodes:
        cluster.nodes[node.id].properties = node.properties
        cluster.restart(node.id)
        cluster.wait_until_in_sync()


@contextmanager
def _running_with_fixes(deployment: str, release: Release, directory: Path) -> Iterator[Traffic]:
    """Run a deployment, apply all fixes in a rolling restart, and yield its client traffic."""
    kafka, project = require_kafka(release), directory / "project"
    shutil.copytree(DEPLOYMENTS / deployment, project)
    before = _parse_node_settings(project)
    with chdir(project):
        run(["fix", "--write", "--unsafe", "--env", "production"])
    after = _parse_node_settings(project)
    assert after != before

    with ExitStack() as stack:
        address = ""
        if not any("process.roles" in settings for settings in before.values()):
            address = stack.enter_context(zookeeper_server(kafka, directory / "zookeeper"))
        mapping = LocalMapping(directory, address)
        cluster = stack.enter_context(running(Cluster(kafka, map(mapping.node, before.values()))))
        cluster.create_topics(NewTopic(TOPIC, num_partitions=3))
        traffic = stack.enter_context(closing(Traffic(cluster)))
        traffic.wait_for_progress()
        _rolling_restart(cluster, map(mapping.node, after.values()))
        traffic.wait_for_progress()
        yield traffic


@pytest.mark.parametrize(("deployment", "release"), RELEASES.items(), ids=map(str, RELEASES))
def test_all_fixes_lose_no_acknowledged_record(
    deployment: str, release: Release, tmp_path: Path
) -> None:
    with _running_with_fixes(deployment, release, tmp_path) as traffic:
        traffic.drain()
    assert traffic.failures == []
    add_to_summary(f"{deployment} was fixed while {len(traffic.consumed)} records were delivered")


class Operator:
    """Follows kafkalint's security runbook: writes its settings to files and runs its commands.

    It replaces only passwords, <placeholders>, addresses and the directory of the TLS stores.
    """

    def __init__(self, directory: Path, tools: Tools) -> None:
        self._directory, self._tools = directory, tools
        self._mapping = LocalMapping(directory, "")
        self._verifications: set[str] = set()
        self.project = directory / "project"
        shutil.copytree(DEPLOYMENTS / "kraft", self.project)
        for name in _parse_node_settings(self.project):
            self._write(name, ["offsets.topic.replication.factor=3", "min.insync.replicas=2"])

    def nodes(self) -> list[Node]:
        """Return the nodes as the files describe them now."""
        nodes = []
        for name, settings in _parse_node_settings(self.project).items():
            stores = str(self._directory / "tls" / Path(name).parent)
            local_settings = {
                key: text.replace("/etc/kafka/tls", stores) for key, text in settings.items()
            }
            nodes.append(self._mapping.node(local_settings))
        return nodes

    def follow(self, step: str, cluster: Cluster) -> None:
        """Apply a runbook step, restart the nodes if settings changed, and run its checks."""
        step, _, verification = step.partition("\n  Verify ")
        before = _parse_node_settings(self.project)
        for block in _code_blocks(step):
            if not re.match(r"# |[\w.-]+=", block):
                self.output([block])
                self._extend_timeouts()
                cluster.wait_for_metadata()
                continue
            lines = block.splitlines()
            for name in lines[0][2:].split(", ") if block.startswith("# ") else before:
                self._write(name, lines)
        for name in before:
            self._write(name, [], re.findall(r"Remove\s+(\S+)\s+from\s+every\s+node", step))
        if _parse_node_settings(self.project) != before:
            for node in self.nodes():
                assert self._can_stop(node, cluster)
                _rolling_restart(cluster, [node])
        commands = set(_code_blocks(verification)) - self._verifications  # Each one starts a JVM.
        assert "Partition:" not in self.output(commands)
        self._verifications |= commands

    def output(self, blocks: Iterable[str]) -> str:
        """Run commands, and return what they print."""
        return self._tools.run(f"set -e\n{self.localize(''.join(blocks))}", self._directory)

    def _can_stop(self, node: Node, cluster: Cluster) -> bool:
        options = ["--bootstrap", cluster.client_config["bootstrap.servers"], "--wait", "120"]
        if cluster.client_security:
            options += ["--command-config", "tls/admin.properties"]
        with chdir(self._directory):
            return run(["can-stop", str(node.id), *options]) == 0

    def localize(self, text: str) -> str:
        """Return `text` with the addresses that the nodes have on loopback."""
        text = re.sub(r"DNS:kafka-\d\.example\.com", f"IP:{LOOPBACK}", text)
        return re.sub(
            r"kafka-(\d)\.example\.com:(\d+)",
            lambda match: f"{LOOPBACK}:{self._mapping.ports[int(match[1]), match[2]]}",
            text,
        )

    def _extend_timeouts(self) -> None:
        # On a busy machine, a TLS handshake takes longer than Java waits by default.
        file = self._directory / "tls/admin.properties"
        if file.exists():
            file.write_text(f"{file.read_text()}socket.connection.setup.timeout.ms=30000\n")

    def _write(self, name: str, lines: list[str], removed: Iterable[str] = ()) -> None:
        file = self.project / name
        keys = {line.partition("=")[0] for line in lines}.union(removed)
        unchanged_lines = [
            line for line in file.read_text().splitlines() if line.partition("=")[0] not in keys
        ]
        file.write_text("\n".join([*unchanged_lines, *lines, ""]))


def _code_blocks(step: str) -> list[str]:
    names = {"user": "shop", "topic": TOPIC, "group": "readers secure"}
    filled = re.sub(r"<([\w-]+)>", lambda match: names.get(match[1], f"x7-{match[1]}"), step)
    return [dedent(block) for block in re.findall(r"(?m)(?:^    .*\n)+", filled)]


def _admin_credentials(directory: Path) -> Settings:
    password = (directory / "tls/admin.secret").read_text().strip()
    return {"sasl.username": "kafka-admin", "sasl.password": password}


def test_security_runbook_loses_no_acknowledged_record(
    newest_kafka: Kafka, tools: Tools, tmp_path: Path
) -> None:
    operator = Operator(tmp_path, tools)
    with chdir(operator.project):
        runbook = run_cli("explain", "no-client-authentication", ".").stdout
    _, *steps = re.split(r"(?m)^\d+\. ", runbook)
    [client_step] = [index for index, step in enumerate(steps) if "bootstrap.servers=" in step]

    with ExitStack() as stack:
        cluster = stack.enter_context(running(Cluster(newest_kafka, operator.nodes())))
        cluster.create_topics(NewTopic(TOPIC, 3, 3), NewTopic("payments", 1, 3))
        plaintext_traffic = stack.enter_context(closing(Traffic(cluster)))
        plaintext_traffic.wait_for_progress()
        for step in steps[:client_step]:
            operator.follow(step, cluster)
            plaintext_traffic.wait_for_progress()

        printed = operator.localize("".join(_code_blocks(steps[client_step])))
        client = dict(re.findall(r"(?m)^([\w.]+)=(.*)", printed))
        cluster.client_security = {  # without the settings that only Java clients have
            key: text for key, text in client.items() if not re.search("jaas|truststore", key)
        } | {"ssl.ca.location": str(tmp_path / client["ssl.ca.location"])}
        secure_traffic = stack.enter_context(closing(Traffic(cluster, "secure")))
        application = AdminClient(cluster.client_config)
        cluster.client_security |= _admin_credentials(tmp_path)
        del cluster.admin  # The cached client has the old addresses.
        secure_traffic.wait_for_progress()
        plaintext_traffic.drain()
        plaintext_traffic.close()
        for step in steps[client_step + 1 :]:
            operator.follow(step, cluster)
            secure_traffic.wait_for_progress()
        secure_traffic.drain()

        with closing(Traffic(cluster, "afterwards")) as reread:
            reread.acknowledged |= plaintext_traffic.acknowledged | secure_traffic.acknowledged
            reread.drain()
        assert set(application.list_topics(timeout=60).topics) == {TOPIC}
        for node in cluster.nodes.values():
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection((LOOPBACK, node.port))
        live = auditing.audit_running(cluster.client_config)

    assert live.checklist_of(*live.clusters)["acls"].status is Status.MET
    assert plaintext_traffic.failures == secure_traffic.failures == []
    report = audit_files(paths=[str(operator.project)])
    checklist = report.checklist_of(*report.clusters)
    assert {checklist[name].status for name in ("tls", "authentication", "acls")} == {Status.MET}
    add_to_summary(f"kraft was secured while {len(secure_traffic.consumed)} records were delivered")


class Installer:
    """Runs `fix --new` on a deployment, and then the commands that it lists."""

    def __init__(self, deployment: str, directory: Path, tools: Tools) -> None:
        self.project, self._tools = directory / "project", tools
        self._mapping = LocalMapping(directory, "")
        shutil.copytree(DEPLOYMENTS / deployment, self.project)
        with chdir(self.project):
            instructions = run_cli("fix", "--new", "--write").stderr
            if offer := re.search(r"kafkalint fix --new (--select \S+)", instructions):
                instructions = run_cli("fix", "--new", "--write", *offer[1].split()).stderr
        for script in self.project.rglob("create-certificates.sh"):
            names = r"DNS:kafka-\d\.example\.com"
            script.write_text(re.sub(names, f"IP:{LOOPBACK}", script.read_text()))
        steps = re.split(r"(?m)^ +\d+\. ", instructions)
        self._steps = [re.sub(r"(?m)^ {5}(?! )", "", step) for step in steps]

    def commands(self, phrase: str) -> str:
        """Return the commands of the only printed step that contains `phrase`."""
        [step] = [step for step in self._steps if phrase in step]
        return "".join(_code_blocks(step))

    def run(self, commands: str) -> None:
        self._tools.run(f"set -e\n{commands}", self.project)

    def localize(self, text: str, node: str) -> str:
        """Replace /etc/kafka/tls in `text` with the local directory of a node's TLS files."""
        return text.replace("/etc/kafka/tls", str(self.project / "tls" / node.partition("/")[0]))

    def nodes(self) -> list[Node]:
        return [
            self._mapping.node({key: self.localize(text, name) for key, text in settings.items()})
            for name, settings in _parse_node_settings(self.project).items()
        ]

    def grant_application_access(self, cluster: Cluster, commands: str, file: str) -> None:
        """Run the access `commands` with the client config tls/`file`, then test a first write."""
        path = self.project / "tls" / file
        timeout = "socket.connection.setup.timeout.ms=30000\n"  # for a busy machine
        path.write_text(self.localize(path.read_text(), file) + timeout)
        options = f"--bootstrap-server {cluster.bootstrap_servers} --command-config {path}"
        self.run(re.sub(r"--bootstrap-server \S+ --command-config \S+", options, commands))
        cluster.create_topics(NewTopic(TOPIC, 3), NewTopic("payments", 1))
        first_write = re.sub(r"docker compose .*/bin/", "", self.commands("A first topic"))
        connection = rf"--bootstrap-server {cluster.bootstrap_servers} \1 {path}"
        self.run(re.sub(r"--bootstrap-server \S+ (--\S+config) \S+", connection, first_write))


def _assert_only_application_has_access(cluster: Cluster, credentials: Settings) -> None:
    application = Cluster(
        cluster.kafka, cluster.nodes.values(), cluster.client_security | credentials
    )
    with closing(Traffic(application, "secure")) as traffic:
        traffic.wait_for_progress()
        traffic.drain()
    assert traffic.failures == []
    assert set(application.admin.list_topics(timeout=60).topics) == {TOPIC}
    tls_only = {
        "security.protocol": "SSL",
        "ssl.ca.location": cluster.client_security["ssl.ca.location"],
    }
    for anonymous in ({}, tls_only):
        with pytest.raises(KafkaException):
            Cluster(cluster.kafka, cluster.nodes.values(), anonymous).admin.list_topics(timeout=3)


def test_new_cluster_from_property_files_is_secure(
    newest_kafka: Kafka, tools: Tools, tmp_path: Path
) -> None:
    installer = Installer("kraft", tmp_path, tools)
    installer.run(installer.commands("needs OpenSSL"))
    for number in "123":
        with (installer.project / f"kafka-{number}/server.properties").open("a") as file:
            file.write(f"broker.rack=zone-{number}\n")
    nodes = installer.nodes()
    for node in nodes:
        node.write()
        command = installer.commands("Formatted storage").replace("x7-cluster-id", CLUSTER_ID)
        installer.run(command.replace("x7-file", str(node.file)))
    client = _admin_credentials(installer.project) | {
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": "SCRAM-SHA-512",
        "ssl.ca.location": str(installer.project / "tls/ca.crt"),
    }

    with running(Cluster(newest_kafka, nodes, client)) as cluster:
        installer.grant_application_access(
            cluster, installer.commands("each application"), "admin.properties"
        )
        credentials = {"sasl.username": "shop", "sasl.password": "x7-user-password"}
        _assert_only_application_has_access(cluster, credentials)
        live = auditing.audit_running(cluster.client_config)

    for report in (live, audit_files(paths=[str(installer.project)])):
        checklist = report.checklist_of(*report.kafka_clusters)
        unmet = {name for name, item in checklist.items() if item.status is not Status.MET}
        # A running cluster shows neither its alerts nor whether its disks outlive it.
        assert unmet == ({"storage", "monitoring"} if report is live else set())


def test_new_cluster_with_the_settings_from_compose_is_secure(
    newest_kafka: Kafka, tools: Tools, tmp_path: Path
) -> None:
    installer = Installer("apache", tmp_path, tools)
    certificate, _, grant = installer.commands("each application").partition("docker compose")
    installer.run(installer.commands("needs OpenSSL") + certificate)
    tls, broker = installer.project / "tls", next(iter(_parse_node_settings(installer.project)))

    def credentials(name: str) -> Settings:
        files = {"ca": "ca.crt", "certificate": "tls.crt", "key": "tls.key"}
        return {f"ssl.{key}.location": str(tls / name / file) for key, file in files.items()}

    client = {"security.protocol": "SSL", **credentials(broker)}
    with running(Cluster(newest_kafka, installer.nodes(), client)) as cluster:
        grant = grant.partition("/opt/kafka/bin/")[2]
        installer.grant_application_access(cluster, grant, f"{broker}/client.properties")
        _assert_only_application_has_access(cluster, credentials("shop"))
