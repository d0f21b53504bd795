"""Follow `kafkalint upgrade` on a running cluster, with no settings but those that it prints."""

import re
import subprocess
from collections.abc import Mapping
from typing import Any

import javaproperties
from invocation import run_cli

from harness.cluster import START_SECONDS, TIMEOUT, Cluster, Node, wait_until
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.ports import LOOPBACK, free_port
from harness.tools import Tools

type Json = dict[str, Any]
_PLACEHOLDER = re.compile(r"<[^<>]+>")
_CONTROLLER_METRIC = "kafka.controller:type=KafkaController,name={}"
_VOTERS = "controller.quorum.voters"


class MigratingCluster(Cluster):
    """A cluster whose nodes may be in both modes, and are formatted only by printed commands."""

    def wait_for_metadata(self) -> None:
        """Do nothing, because the two modes share no metadata offset."""

    def _send_start_commands(self, node: Node, jvm: Jvm) -> list[str]:
        node.write()
        jvm.send("start", node.file, START_SECONDS)
        return ["start"]

    @property
    def brokers(self) -> list[Node]:
        return [node for node in self.nodes.values() if node.port]

    @property
    def controllers(self) -> list[Node]:
        return [node for node in self.nodes.values() if node.is_controller]

    def controller_metric(self, name: str) -> int | None:
        """Return a metric of the active controller, or None if there is none."""
        for jvm in (self.jvm_of(node.id) for node in self.controllers):
            if jvm.jmx_value(_CONTROLLER_METRIC.format("ActiveControllerCount")):
                return jvm.jmx_value(_CONTROLLER_METRIC.format(name))
        return None


class Administrator:
    """Takes the steps of `kafkalint upgrade`, and fails on a check that it does not understand.

    It deviates only in the controllers' addresses, which are free ports on loopback, and in their
    number, which is `voters`.

    Args:
        target: The release that it installs when it is told to.
        tools: The tools of that release. They run in the parent of the nodes' directories.
        answers: The values of the placeholders that no node has, such as "<password>".
    """

    def __init__(
        self,
        cluster: MigratingCluster,
        target: Kafka,
        tools: Tools,
        answers: Mapping[str, str],
        voters: int = 1,
    ) -> None:
        self._cluster = cluster
        self._target = target
        self._tools = tools
        self._answers = answers
        self._voters = voters
        self._directory = cluster.brokers[0].directory.parent

    def ask(self) -> Json:
        """Return what `kafkalint upgrade` says about the nodes' files."""
        files = [str(node.file) for node in self._cluster.nodes.values()]
        release = f"--kafka-version={self._cluster.kafka.release.minor}"
        report = run_cli("upgrade", *files, release, "--no-config", "--format=json").json
        answer: Json
        (answer,) = report["clusters"]
        return answer

    def take_step(self, answer: Json) -> None:
        """Make the edits of the next step, between its two checks."""
        self.check(answer["before"])
        for edit in answer["edits"]:
            self._apply(edit)
        self.check(answer["verify"])

    def _apply(self, edit: Json) -> None:
        text = edit["text"]
        if text.startswith("Add three controllers"):
            self._add_controllers(edit)
        elif text.startswith("On the brokers, one at a time"):
            self._roll(self._cluster.brokers, edit)
        elif text.startswith("On the controllers, one at a time"):
            self._roll(self._cluster.controllers, edit)
        elif text.startswith("Format each"):
            self._format_and_start(edit)
        elif text.startswith(f"Install Kafka {self._target.release},"):
            self._install()
        else:
            assert not edit["remove"], edit
            for command in edit["set"]:
                self._run(command)

    def _add_controllers(self, edit: Json) -> None:
        settings = _settings(edit)
        ids = [int(number) for number in re.findall(r"\d+", settings["node.id"])]
        addresses = {number: f"{LOOPBACK}:{free_port()}" for number in ids[: self._voters]}
        settings[_VOTERS] = ",".join(f"{number}@{at}" for number, at in addresses.items())
        scheme = settings["listeners"].partition("://")[0]
        for number, address in addresses.items():
            node = Node(number, {}, self._directory / f"node-{number}")
            node.java_options = self._cluster.brokers[0].java_options
            own = {"node.id": str(number), "listeners": f"{scheme}://{address}"}
            for key, value in (settings | own).items():
                node.properties[key] = self._fill(node, key, value)
            node.write()
            self._cluster.nodes[number] = node

    def _format_and_start(self, edit: Json) -> None:
        scripts = self._directory / "bin"
        scripts.mkdir(exist_ok=True)
        present_tools = Tools(self._cluster.kafka, scripts)
        for node in self._cluster.controllers:
            for command in edit["set"]:
                present_tools.run(self._fill(node, "", command))
        self._cluster.start_nodes([node.id for node in self._cluster.controllers])

    def _roll(self, nodes: list[Node], edit: Json) -> None:
        for node in nodes:
            for key, value in _settings(edit).items():
                node.properties[key] = self._fill(node, key, value)
            for key in edit["remove"]:
                del node.properties[key]
            self._cluster.restart(node.id)
            self._wait_until_rejoined()

    def _install(self) -> None:
        self._cluster.kafka = self._target
        for node in (*self._cluster.controllers, *self._cluster.brokers):
            jvm = self._cluster.jvm_of(node.id)
            jvm.execute("stop", TIMEOUT)
            jvm.close()
            self._cluster.start_nodes([node.id])
            self._wait_until_rejoined()

    def _wait_until_rejoined(self) -> None:
        ids = {node.id for node in self._cluster.brokers}
        wait_until(lambda: self._cluster.live_brokers() == ids, "all brokers are registered")
        self._cluster.wait_until_in_sync()

    def _fill(self, node: Node, key: str, text: str) -> str:
        return _PLACEHOLDER.sub(lambda match: self._answer(node, key, match[0]), text)

    def _answer(self, node: Node, key: str, placeholder: str) -> str:
        broker = node if node.port else self._cluster.brokers[0]
        if listener := re.fullmatch(r"<as-for-(.+)>", placeholder):
            suffix = key.split(".", 3)[3]
            return broker.properties[f"listener.name.{listener[1].lower()}.{suffix}"]
        match placeholder:
            case "<as-on-the-brokers>":
                return broker.properties[key]
            case "<as-on-the-controllers>":
                return self._cluster.controllers[0].properties[key]
            case "<its broker.id>":
                return node.properties["broker.id"]
            case "<an empty directory on a persistent disk>":
                return str(node.directory / "data")
            case "<their file>":
                return str(node.file)
            case "<cluster.id>":
                text = (broker.directory / "data" / "meta.properties").read_text()
                return javaproperties.loads(text)["cluster.id"]
            case _:
                return self._answers[placeholder]

    def _run(self, command: str) -> str:
        command = command.replace("HOST:9092", self._cluster.bootstrap_servers)
        return self._tools.run(command, self._directory)

    def check(self, sentence: str) -> None:
        """Wait until each clause of a printed check holds."""
        for clause in sentence.split(", and "):
            self._check_clause(clause)

    def _check_clause(self, clause: str) -> None:
        cluster = self._cluster
        if metric := re.fullmatch(r"(\w+) is (\d) on the active controller", clause):
            wait_until(
                lambda: cluster.controller_metric(metric[1]) == int(metric[2]),
                clause,
                lambda: cluster.controller_metric(metric[1]),
            )
        elif clause == "no partition is under-replicated":
            cluster.wait_until_in_sync()
        elif clause == "every node has restarted with the last change":
            self._wait_until_rejoined()
        elif clause == "every broker runs in KRaft mode":
            assert all(node.is_kraft for node in cluster.brokers)
        elif clause == "`kafka-features.sh describe` shows metadata.version 3.3 or later":
            assert self._metadata_version() >= (3, 3)
        else:
            assert clause == "`kafka-features.sh describe` shows the new metadata.version"
            expected = tuple(map(int, self._target.release.minor.split(".")))
            wait_until(lambda: self._metadata_version() == expected, clause)

    def _metadata_version(self) -> tuple[int, ...]:
        options = "--bootstrap-server HOST:9092 --command-config admin.properties"
        features = self._run(f"kafka-features.sh {options} describe")
        match = re.search(r"metadata\.version.*FinalizedVersionLevel: (\d+)\.(\d+)", features)
        assert match, features
        return tuple(map(int, match.groups()))


def _settings(edit: Json) -> dict[str, str]:
    return javaproperties.loads("\n".join(edit["set"]))


def add_scram_user(kafka: Kafka, zookeeper: str, name: str, password: str) -> None:
    """Store SCRAM-SHA-512 credentials in ZooKeeper, as brokers need them before they start."""
    command = kafka.command("kafka.admin.ConfigCommand")
    command += ["--zookeeper", zookeeper, "--alter", "--entity-type=users", f"--entity-name={name}"]
    command += ["--add-config", f"SCRAM-SHA-512=[password={password}]"]
    subprocess.run(command, check=True, capture_output=True, timeout=START_SECONDS)
