"""How a container stops: whether the signal reaches Kafka, and how long it waits."""

from __future__ import annotations

from kafkalint.containers.orchestrators import orchestrator
from kafkalint.facts import Problems, fact, problem
from kafkalint.facts.nodes.node_roles import broker_count
from kafkalint.facts.settings.effective_settings import effective
from kafkalint.facts.storage.amounts import shown_bytes
from kafkalint.facts.storage.disk_capacity import disk_bytes
from kafkalint.kafka import versions
from kafkalint.model import Node
from kafkalint.regex import regex
from kafkalint.values import Provenance, Value, absent, known, unknown

_LEAST, _LEAST_OF_LARGE = 30, 600
"""Seconds to stop that any broker needs, and one whose disks are at least `_LARGE`."""
_LARGE = 1 << 40
_STOPS = {"ExecStop", "KillSignal"}
_KILLS = regex(r"kill\b.*\s-s?\s?(?:9|KILL|SIGKILL)\b|\A(?:9|SIGKILL)\Z")
_SHELL = regex(r"^(?:/usr)?(?:/bin/)?sh\s+-\w*c\s")
_LAST_COMMAND = regex(r"(?s).*(?:&&|;|(?<!\\)\n)[\s\\]*(?=\S)")
_STARTS_KAFKA = regex(
    r"^(?!exec\b)\S*(?:kafka-server-start|docker/run\b|start-kafka|/run\.sh|/entrypoint\.sh)(?!.*[&|])"
)
_EXECUTES = "4.0"
"""In images of this Kafka, Confluent's shell is a bash that gives its place to the last command."""


@fact
def killer(node: Node) -> Value[str]:
    """The line of its systemd unit that kills it at every stop; absent where none does."""
    for service in node.cluster.related_services if node.container is None else ():
        for key in _STOPS & service.settings.keys():
            if _KILLS.search((line := service.settings[key]).or_else("") or ""):
                return line.with_data(f"{key}={line.data}")
    return absent(node.anchor)


@fact
def keeps_signal(node: Node) -> Value[bool]:
    """Whether a shell starts Kafka as its child: the first process alone gets SIGTERM."""
    container = node.container
    words = [container.entrypoint, container.command] if container else []
    line = " ".join(filter(None, (word.or_else("") for word in words)))
    if container is None or not _SHELL.search(line):
        return known(False, node.anchor)
    before = _LAST_COMMAND.match(line)
    is_child = before is not None and _STARTS_KAFKA.search(line[before.end() :].strip()) is not None
    family = container.image.family if container.image else ""
    if family.startswith("cp-") and versions.at_least(node.version, _EXECUTES).or_else(False):
        is_child = False
    return known(is_child, *container.command.origins)


@fact
def stop_seconds(node: Node) -> Value[float]:
    """Seconds between SIGTERM and SIGKILL."""
    container = node.container
    if container is None:
        return absent(node.anchor)
    if container.stop_grace.is_absent and container.partial:
        return unknown(container.partial, node.anchor)
    if container.stop_grace.is_absent:
        runs = orchestrator(node.cluster.platform)
        return Value(runs.stop_seconds, (node.anchor,), Provenance.PLATFORM, runs.stop_reason)
    return container.stop_grace


@problem
def shutdown_problem(node: Node) -> Problems:
    """Why it stops without moving its partition leaders to other brokers; "" if it does."""
    moves_leaders, seconds = effective(node, "controlled.shutdown.enable"), stop_seconds(node)
    if moves_leaders.or_else(True) is False:
        text = "controlled.shutdown.enable=false, so partitions lose their leader at every stop"
        yield known(text, *moves_leaders.origins)
    if (line := killer(node)).is_known:
        text = (
            f"{line.data} kills the broker at every stop, so the next start has to recover its logs"
        )
        yield line.with_data(text)
    yield keeps_signal(node).map(
        lambda is_kept: (
            "the startup shell does not forward the stop signal (SIGTERM), so every stop ends in "
            f"a kill after {seconds.or_else(0.0):g} seconds"
            if is_kept
            else ""
        )
    )
    if seconds.is_absent:
        return
    is_single = broker_count(node.cluster).or_else(0) == 1
    lost = (
        "it has closed its log segments, which slows the next start"
        if is_single
        else "it has handed over leadership, so its partitions go offline for a while"
    )
    killed = "with only {:g} seconds to stop, the broker is often killed before " + lost
    yield seconds.map(lambda time: killed.format(time) if time < _LEAST else "")
    size = disk_bytes(node).or_else(0) or 0
    if size >= _LARGE:
        killed = "with {:g} seconds to stop, the broker may be killed before it has closed"
        killed += f" the logs on {shown_bytes(size)} of disks"
        yield seconds.map(lambda time: killed.format(time) if time < _LEAST_OF_LARGE else "")
