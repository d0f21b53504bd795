"""Clusters take all their fixes, one broker after the other, while clients write and read.

The clusters are those of tests/deployments. A node runs with what kafkalint says that it is set
to, before the fixes and after, but on loopback and with its data where it was. Another cluster
follows the security runbook from PLAINTEXT to SASL_SSL with ACLs, and two start from `fix --new`.
"""

from __future__ import annotations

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
from conftest import Say, kafka_of
from harness import looking, zookeeper
from harness.archive import CLUSTER_ID
from harness.cluster import FAST, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.releases import LAST_WITH_ZOOKEEPER, NEWEST, Release
from harness.shapes import running
from harness.tools import Tools

from kafkalint import audit
from kafkalint.cli import run
from kafkalint.engine.requirements import Status

DEPLOYMENTS = Path(__file__).parents[1] / "deployments"
RELEASES = {"kraft": NEWEST, "confluent": LAST_WITH_ZOOKEEPER}
TOPIC = "orders"
PAUSE = 0.05  # seconds between records
ENDPOINT = re.compile(r"(\w+)://[^,]*:(\d+)")
VOTER = re.compile(r"(\d+)@[^,]*:(\d+)")

Settings = dict[str, str]


class Traffic:
    """A producer that waits for all replicas in sync, and a consumer; to be closed."""

    def __init__(self, cluster: Cluster, name: str = "") -> None:
        self.acknowledged: set[bytes] = set()
        self.refused: list[str] = []
        self.read: set[bytes] = set()
        self._settings = cluster.settings
        self._name = name
        self._is_written = threading.Event()
        self._is_over = threading.Event()
        self._producer = threading.Thread(target=self._produce)
        self._consumer = threading.Thread(target=self._consume)
        self._producer.start()
        self._consumer.start()

    def close(self) -> None:
        """Stop both."""
        self._is_written.set()
        self._producer.join()
        self._is_over.set()
        self._consumer.join()

    def flow(self) -> None:
        """Wait until more records go through."""
        some = len(self.read) + 20
        wait_until(lambda: len(self.read) >= some, "records are written and read")

    def end(self) -> None:
        """Write no more, and wait until all that was acknowledged is read."""
        self._is_written.set()
        self._producer.join()
        wait_until(lambda: self.acknowledged <= self.read, "no acknowledged record is lost")

    def _produce(self) -> None:
        producer = Producer({**self._settings, "acks": "all"})
        number = 0
        while not self._is_written.wait(PAUSE):
            producer.produce(TOPIC, f"{self._name}{number}".encode(), on_delivery=self._note)
            producer.poll(0)
            number += 1
        producer.flush()

    def _note(self, error: KafkaError | None, message: Message) -> None:
        if error is None:
            self.acknowledged.add(message.value())
        else:
            self.refused.append(str(error))

    def _consume(self) -> None:
        group = {"group.id": f"readers {self._name}", "auto.offset.reset": "earliest"}
        with closing(Consumer({**self._settings, **group})) as consumer:
            consumer.subscribe([TOPIC])
            while not self._is_over.is_set():
                message = consumer.poll(0.1)
                if message is not None and not message.error():
                    self.read.add(message.value())


class Surroundings:
    """Where the nodes of a deployment stand here: each port of each has one on loopback."""

    def __init__(self, directory: Path, zookeeper_address: str) -> None:
        self._directory = directory
        self._zookeeper = zookeeper_address
        self.ports: dict[tuple[int, str], int] = defaultdict(free_port)

    def node(self, described: Settings) -> Node:
        """The node with its settings, but for its addresses and directories."""
        told = {**FAST, **described}
        number = int(told.get("node.id") or told["broker.id"])
        ports = {name: self.ports[number, port] for name, port in _endpoints(told["listeners"])}
        for key in ("listeners", "advertised.listeners"):
            names = [name for name, _ in _endpoints(told[key])]
            told[key] = ",".join(f"{name}://{LOOPBACK}:{ports[name]}" for name in names)
        if "process.roles" in told:
            told["controller.quorum.voters"] = ",".join(
                f"{voter}@{LOOPBACK}:{self.ports[int(voter), port]}"
                for voter, port in VOTER.findall(told["controller.quorum.voters"])
            )
        else:
            told["zookeeper.connect"] = self._zookeeper
        told.pop("log.dirs", None)
        port = int(_endpoints(told["advertised.listeners"])[-1][1])
        return Node(number, told, self._directory / f"node-{number}", port)


def _endpoints(listeners: str) -> list[tuple[str, str]]:
    """The names of listeners and their ports."""
    return ENDPOINT.findall(listeners)


def _described(project: Path) -> dict[str, Settings]:
    """The settings of each Kafka node of the only cluster in a directory."""
    with chdir(project):
        [cluster], _, _ = audit.read_clusters(["."], audit.Options())
    return {
        node.name: {key: value.data for key, value in node.settings.items() if value.is_known}
        for node in cluster.nodes
        if node.software == "kafka"
    }


def _roll(cluster: Cluster, nodes: Iterable[Node]) -> None:
    """Restart one node after the other with its new settings, each when all are in sync."""
    for node in nodes:
        cluster.nodes[node.id].properties = node.properties
        cluster.restart(node.id)
        cluster.settle()


@contextmanager
def _fixed(deployment: str, release: Release, directory: Path) -> Iterator[Traffic]:
    """A deployment that has run without its fixes and runs with them now, and its traffic.

    Its files are in `directory / "project"`.
    """
    kafka, project = kafka_of(release), directory / "project"
    shutil.copytree(DEPLOYMENTS / deployment, project)
    before = _described(project)
    with chdir(project):
        run(["fix", "--write", "--unsafe", "--env", "production"])
    after = _described(project)
    assert after != before

    with ExitStack() as stack:
        address = ""
        if not any("process.roles" in settings for settings in before.values()):
            address = stack.enter_context(zookeeper.zookeeper(kafka, directory / "zookeeper"))
        here = Surroundings(directory, address)
        cluster = stack.enter_context(running(Cluster(kafka, map(here.node, before.values()))))
        cluster.make_topics(NewTopic(TOPIC, num_partitions=3))
        traffic = stack.enter_context(closing(Traffic(cluster)))
        traffic.flow()
        _roll(cluster, map(here.node, after.values()))
        traffic.flow()
        yield traffic


@pytest.mark.parametrize(("deployment", "release"), RELEASES.items(), ids=map(str, RELEASES))
def test_all_fixes_lose_no_acknowledged_record(
    deployment: str, release: Release, tmp_path: Path, say: Say
) -> None:
    with _fixed(deployment, release, tmp_path) as traffic:
        traffic.end()
    assert traffic.refused == []
    say(f"{deployment} takes its fixes while {len(traffic.read)} records are written and read")


class Operator:
    """Follows the printed runbook: writes its settings into the files and runs its commands.

    Only passwords, names in angle brackets, addresses and the directory of the stores are replaced.
    """

    def __init__(self, directory: Path, tools: Tools) -> None:
        self._directory, self._tools = directory, tools
        self._here = Surroundings(directory, "")
        self._verifications: set[str] = set()
        self.project = directory / "project"
        shutil.copytree(DEPLOYMENTS / "kraft", self.project)
        for name in _described(self.project):
            self._write(name, ["offsets.topic.replication.factor=3", "min.insync.replicas=2"])

    def nodes(self) -> list[Node]:
        """Return the nodes as the files describe them now."""
        nodes = []
        for name, settings in _described(self.project).items():
            stores = str(self._directory / "tls" / Path(name).parent)
            own = {key: text.replace("/etc/kafka/tls", stores) for key, text in settings.items()}
            nodes.append(self._here.node(own))
        return nodes

    def follow(self, step: str, cluster: Cluster) -> None:
        """Apply the blocks of a step, restart the nodes if their settings change, and verify it."""
        step, _, verification = step.partition("\n  Verify ")
        before = _described(self.project)
        for block in _blocks(step):
            if not re.match(r"# |[\w.-]+=", block):
                self.output([block])
                self._extend_timeouts()
                cluster.agree()
                continue
            lines = block.splitlines()
            for name in lines[0][2:].split(", ") if block.startswith("# ") else before:
                self._write(name, lines)
        for name in before:
            self._write(name, [], re.findall(r"Remove\s+(\S+)\s+from\s+every\s+node", step))
        if _described(self.project) != before:
            for node in self.nodes():
                assert self._can_stop(node, cluster)
                _roll(cluster, [node])
        commands = set(_blocks(verification)) - self._verifications  # Each one starts a JVM.
        assert "Partition:" not in self.output(commands)
        self._verifications |= commands

    def output(self, blocks: Iterable[str]) -> str:
        """Run commands, and return what they print."""
        return self._tools.run(f"set -e\n{self.local(''.join(blocks))}", self._directory)

    def _can_stop(self, node: Node, cluster: Cluster) -> bool:
        options = ["--bootstrap", cluster.settings["bootstrap.servers"], "--wait", "120"]
        if cluster.client:
            options += ["--command-config", "tls/admin.properties"]
        with chdir(self._directory):
            return run(["can-stop", str(node.id), *options]) == 0

    def local(self, text: str) -> str:
        """Return `text` with the addresses that the nodes have on loopback."""
        text = re.sub(r"DNS:kafka-\d\.example\.com", f"IP:{LOOPBACK}", text)
        return re.sub(
            r"kafka-(\d)\.example\.com:(\d+)",
            lambda match: f"{LOOPBACK}:{self._here.ports[int(match[1]), match[2]]}",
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
        kept = [
            line for line in file.read_text().splitlines() if line.partition("=")[0] not in keys
        ]
        file.write_text("\n".join([*kept, *lines, ""]))


def _blocks(step: str) -> list[str]:
    names = {"user": "shop", "topic": TOPIC, "group": "readers secure"}
    filled = re.sub(r"<([\w-]+)>", lambda match: names.get(match[1], f"x7-{match[1]}"), step)
    return [dedent(block) for block in re.findall(r"(?m)(?:^    .*\n)+", filled)]


def _administrator(directory: Path) -> Settings:
    password = (directory / "tls/admin.secret").read_text().strip()
    return {"sasl.username": "kafka-admin", "sasl.password": password}


def test_security_runbook_loses_no_acknowledged_record(
    newest: Kafka, tools: Tools, tmp_path: Path, say: Say, capsys: pytest.CaptureFixture[str]
) -> None:
    operator = Operator(tmp_path, tools)
    with chdir(operator.project):
        run(["explain", "no-client-authentication", "."])
    _, *steps = re.split(r"(?m)^\d+\. ", capsys.readouterr().out)
    [move] = [index for index, step in enumerate(steps) if "bootstrap.servers=" in step]

    with ExitStack() as stack:
        cluster = stack.enter_context(running(Cluster(newest, operator.nodes())))
        cluster.make_topics(NewTopic(TOPIC, 3, 3), NewTopic("payments", 1, 3))
        old = stack.enter_context(closing(Traffic(cluster)))
        old.flow()
        for step in steps[:move]:
            operator.follow(step, cluster)
            old.flow()

        printed = operator.local("".join(_blocks(steps[move])))
        client = dict(re.findall(r"(?m)^([\w.]+)=(.*)", printed))
        cluster.client = {  # without the settings that only Java clients have
            key: text for key, text in client.items() if not re.search("jaas|truststore", key)
        } | {"ssl.ca.location": str(tmp_path / client["ssl.ca.location"])}
        new = stack.enter_context(closing(Traffic(cluster, "secure")))
        application = AdminClient(cluster.settings)
        cluster.client |= _administrator(tmp_path)
        del cluster.admin  # which has the old addresses
        new.flow()
        old.end()
        old.close()
        for step in steps[move + 1 :]:
            operator.follow(step, cluster)
            new.flow()
        new.end()

        with closing(Traffic(cluster, "afterwards")) as reread:
            reread.acknowledged |= old.acknowledged | new.acknowledged
            reread.end()
        assert set(application.list_topics(timeout=60).topics) == {TOPIC}
        for node in cluster.nodes.values():
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection((LOOPBACK, node.port))
        live = looking.judge(looking.take(cluster.settings))

    assert live.checklist_of(*live.clusters)["acls"].status is Status.MET
    assert old.refused == new.refused == []
    report = audit.audit_paths([str(operator.project)], audit.Options())
    checklist = report.checklist_of(*report.clusters)
    assert {checklist[name].status for name in ("tls", "authentication", "acls")} == {Status.MET}
    say(f"kraft follows the security runbook while {len(new.read)} records are written and read")


class Installer:
    """Runs `fix --new` on a deployment, and then the commands that it lists."""

    def __init__(
        self, deployment: str, directory: Path, tools: Tools, capsys: pytest.CaptureFixture[str]
    ) -> None:
        self.project, self._tools = directory / "project", tools
        self._here = Surroundings(directory, "")
        shutil.copytree(DEPLOYMENTS / deployment, self.project)
        with chdir(self.project):
            run(["fix", "--new", "--write"])
        for script in self.project.rglob("create-certificates.sh"):
            names = r"DNS:kafka-\d\.example\.com"
            script.write_text(re.sub(names, f"IP:{LOOPBACK}", script.read_text()))
        items = re.split(r"(?m)^ +\d+\. ", capsys.readouterr().err)
        self._items = [re.sub(r"(?m)^ {5}(?! )", "", item) for item in items]

    def commands(self, words: str) -> str:
        """Return the commands of the only item with these words."""
        [item] = [item for item in self._items if words in item]
        return "".join(_blocks(item))

    def run(self, commands: str) -> None:
        self._tools.run(f"set -e\n{commands}", self.project)

    def local(self, text: str, node: str) -> str:
        """Return `text` with the directory in which the files of a node were created."""
        return text.replace("/etc/kafka/tls", str(self.project / "tls" / node.partition("/")[0]))

    def nodes(self) -> list[Node]:
        return [
            self._here.node({key: self.local(text, name) for key, text in settings.items()})
            for name, settings in _described(self.project).items()
        ]

    def admit_application(self, cluster: Cluster, commands: str, file: str) -> None:
        """Run commands against the cluster, with the client settings in tls/`file`."""
        path = self.project / "tls" / file
        timeout = "socket.connection.setup.timeout.ms=30000\n"  # for a busy machine
        path.write_text(self.local(path.read_text(), file) + timeout)
        options = f"--bootstrap-server {cluster.bootstrap_servers} --command-config {path}"
        self.run(re.sub(r"--bootstrap-server \S+ --command-config \S+", options, commands))
        cluster.make_topics(NewTopic(TOPIC, 3), NewTopic("payments", 1))
        first_write = re.sub(r"docker compose .*/bin/", "", self.commands("A first topic"))
        connection = rf"--bootstrap-server {cluster.bootstrap_servers} \1 {path}"
        self.run(re.sub(r"--bootstrap-server \S+ (--\S+config) \S+", connection, first_write))


def _assert_only_application_has_access(cluster: Cluster, credentials: Settings) -> None:
    application = Cluster(cluster.kafka, cluster.nodes.values(), cluster.client | credentials)
    with closing(Traffic(application, "secure")) as traffic:
        traffic.flow()
        traffic.end()
    assert traffic.refused == []
    assert set(application.admin.list_topics(timeout=60).topics) == {TOPIC}
    trusting = {"security.protocol": "SSL", "ssl.ca.location": cluster.client["ssl.ca.location"]}
    for anonymous in ({}, trusting):
        with pytest.raises(KafkaException):
            Cluster(cluster.kafka, cluster.nodes.values(), anonymous).admin.list_topics(timeout=3)


def test_new_cluster_from_property_files_is_secure(
    newest: Kafka, tools: Tools, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    installer = Installer("kraft", tmp_path, tools, capsys)
    installer.run(installer.commands("needs OpenSSL"))
    for number in "123":
        with (installer.project / f"kafka-{number}/server.properties").open("a") as file:
            file.write(f"broker.rack=zone-{number}\n")
    nodes = installer.nodes()
    for node in nodes:
        node.write()
        command = installer.commands("Formatted storage").replace("x7-cluster-id", CLUSTER_ID)
        installer.run(command.replace("x7-file", str(node.file)))
    client = _administrator(installer.project) | {
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": "SCRAM-SHA-512",
        "ssl.ca.location": str(installer.project / "tls/ca.crt"),
    }

    with running(Cluster(newest, nodes, client)) as cluster:
        installer.admit_application(
            cluster, installer.commands("each application"), "admin.properties"
        )
        credentials = {"sasl.username": "shop", "sasl.password": "x7-user-password"}
        _assert_only_application_has_access(cluster, credentials)
        live = looking.judge(looking.take(cluster.settings))

    for report in (live, audit.audit_paths([str(installer.project)], audit.Options())):
        checklist = report.checklist_of(*report.kafka_clusters)
        unmet = {name for name, item in checklist.items() if item.status is not Status.MET}
        # A running cluster shows neither its alerts nor whether its disks outlive it.
        assert unmet == ({"storage", "monitoring"} if report is live else set())


def test_new_cluster_with_the_settings_from_compose_is_secure(
    newest: Kafka, tools: Tools, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    installer = Installer("apache", tmp_path, tools, capsys)
    certificate, _, grant = installer.commands("each application").partition("docker compose")
    installer.run(installer.commands("needs OpenSSL") + certificate)
    tls, broker = installer.project / "tls", next(iter(_described(installer.project)))

    def credentials(name: str) -> Settings:
        files = {"ca": "ca.crt", "certificate": "tls.crt", "key": "tls.key"}
        return {f"ssl.{key}.location": str(tls / name / file) for key, file in files.items()}

    client = {"security.protocol": "SSL", **credentials(broker)}
    with running(Cluster(newest, installer.nodes(), client)) as cluster:
        grant = grant.partition("/opt/kafka/bin/")[2]
        installer.admit_application(cluster, grant, f"{broker}/client.properties")
        _assert_only_application_has_access(cluster, credentials("shop"))
