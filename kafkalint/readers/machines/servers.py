"""The nodes that the script of one machine sets up."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from posixpath import basename, join

from kafkalint.core.limits import Budget, BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.interpreters import systemd
from kafkalint.interpreters.commands import ADMIN_TOOLS, SERVER_FILES, STORAGE_TOOL, topics
from kafkalint.interpreters.commands.calls import PRINTERS
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.commands.overrides import STARTS_KAFKA
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.scripts.files import File, FileTable, Obstacle, may_contain
from kafkalint.interpreters.scripts.programs import parse_arguments
from kafkalint.interpreters.scripts.settings import (
    read_properties,
    unknown_line,
    without_later_changes,
    word_value,
)
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.server_files.host_files import memory_limit, release_of, restart_policy
from kafkalint.interpreters.server_files.zookeeper import Server
from kafkalint.interpreters.words import is_known
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.configuration import conceal
from kafkalint.knowledge.images.jvm import start_script_options
from kafkalint.knowledge.jaas import logins_from_options
from kafkalint.knowledge.signals import MBean
from kafkalint.model import Node, Topic
from kafkalint.model.commands import CommandEffect
from kafkalint.readers.alerts import jmx_exporter
from kafkalint.readers.machines import docker
from kafkalint.readers.machines.starts import Boot, ServerStart
from kafkalint.syntax import shell, yaml
from kafkalint.syntax.text import Text

_LOCAL_DISKS = ("/mnt", "/media")
"""Where cloud-init and Amazon Linux mount instance store volumes."""
_TEMPORARY_DIRECTORIES = ("/tmp", "/run", "/dev/shm")
_JMX_EXPORTER = regex(r"-javaagent:[^\s=]+=\S*\d:(?P<path>/\S+)")
_REQUIRED_MBEANS = {
    "broker": MBean("server", "ReplicaManager", "UnderReplicatedPartitions"),
    "controller": MBean("controller", "KafkaController", "OfflinePartitionsCount"),
}
_BROKER_HINT = regex(r"kafka-server-start|server\.properties|KAFKA_")


@dataclass(frozen=True)
class Setup:
    """What a script does on its machine.

    Attributes:
        nodes: The Kafka and ZooKeeper nodes that it starts; none if there is an obstacle.
        obstacle: Why it is not read, if it sets up or starts a server.
        mount_points: The directories that may be on other disks than the root volume.
        temporary_paths: The directories that it puts into memory or links to a temporary one.
        topics: The topics that it creates.
        commands: The effects of its calls of Kafka's tools. Each other command has an empty
            effect, because the nodes account for it.
        edits: With an obstacle, the base names of the property files that it changes.
    """

    nodes: tuple[Node, ...] = ()
    obstacle: Obstacle | None = None
    mount_points: tuple[str, ...] = ()
    temporary_paths: tuple[str, ...] = ()
    topics: tuple[Topic, ...] = ()
    commands: tuple[CommandEffect, ...] = ()
    edits: frozenset[str] = frozenset()


def read_setup(
    script: ScriptSource, name: str, anchor: Origin, budget: Budget | None = None
) -> Setup:
    """Evaluate the script of the machine `name`, which is defined at `anchor`.

    The machines of a stack share a `budget`, because `count` multiplies the work.
    """
    boot = Boot(budget or Budget())
    try:
        boot.run(script)
        if obstacle := next(_obstacles(boot, script), None):
            return Setup(obstacle=obstacle, edits=_edits(boot.files))
        return _setup(boot, script, name, anchor)
    except BudgetExceeded:
        if not _BROKER_HINT.search(script.content):
            return Setup()
        return Setup(obstacle=Obstacle(phrase("script.too-large"), script.locate(0, 0)))


def _obstacles(boot: Boot, script: ScriptSource) -> Iterator[Obstacle]:
    if shell.exceeds_limits(script.content):
        raise BudgetExceeded(phrase("script.too-large"))
    yield from boot.obstacles
    for start in boot.servers.values():
        yield from _obstacles_of_server(start, boot.files.read(start.path))
    for container in boot.containers:
        if obstacle := docker.obstacle_of(container, boot.files):
            yield obstacle
    has_broker = any(start.software == "kafka" for start in boot.servers.values())
    if not has_broker and not boot.containers:
        yield from _signs_of_broker(boot.files, script)


def _obstacles_of_server(start: ServerStart, final_file: File) -> Iterator[Obstacle]:
    for file in (start.file, final_file):
        if file.has_unknown_start or not file.lines:
            yield Obstacle(phrase("script.file-not-written"), start.origin)
        yield from filter(None, (file.unknown_edit, file.unread_code))
        # A ZooKeeper server without some of its lines only leaves the quorum unknown.
        if start.software == "kafka" and (obstacle := unknown_line(file)):
            yield obstacle

    arguments = parse_arguments(start.options, ("--override",))
    keys = [word.text.partition("=")[0] for word in arguments.values("--override")]
    if arguments.operands or not all(map(is_known, keys)):
        yield Obstacle(phrase("script.unknown-arguments"), start.origin)


def _signs_of_broker(files: FileTable, script: ScriptSource) -> Iterator[Obstacle]:
    """Yield the commands that prepare a broker which code that is not read may start."""
    for command in shell.commands(script.content):
        if command.program not in PRINTERS and STARTS_KAFKA.search(command.text):
            origin = script.locate(command.start, command.end)
            yield Obstacle(phrase("script.uncertain-start"), origin)
    for path, file in files.items():
        if basename(path) not in SERVER_FILES or "kafka" not in path.lower():
            continue
        edits = [line.origin for line in file.lines if not line.release]
        if file.has_unknown_start and file.unknown_edit:
            edits.append(file.unknown_edit.origin)
        if edits:
            yield Obstacle(phrase("script.no-start"), edits[0])


def _edits(files: FileTable) -> frozenset[str]:
    names = (basename(path) for path, file in files.items() if file.has_unknown_start)
    return frozenset(name for name in names if name.endswith(".properties"))


def _setup(boot: Boot, script: ScriptSource, name: str, anchor: Origin) -> Setup:
    kinds = [start.software for start in boot.servers.values()]
    kinds += ["kafka" if run.family.role == "broker" else "zookeeper" for run in boot.containers]
    names = iter(_node_names(name, kinds))
    nodes = [_node(start, next(names), boot.files) for start in boot.servers.values()]
    commands = _as_script(script)
    declared = list(topics.script_topics(commands))
    for container in boot.containers:
        node, image_topics = docker.read_node(container, next(names), anchor)
        nodes.append(node)
        declared += image_topics
    if not nodes:
        return Setup()
    return Setup(
        nodes=tuple(nodes),
        mount_points=_with_links([*_LOCAL_DISKS, *boot.mount_points], boot.files),
        temporary_paths=_with_links(boot.memory_paths, boot.files, _TEMPORARY_DIRECTORIES),
        topics=topics.merged(declared),
        commands=(
            *_effects(script, boot.files),
            *_metric_filters(nodes, boot.files),
            *boot.memory_file_systems(),
        ),
    )


def _metric_filters(nodes: Sequence[Node], files: FileTable) -> Iterator[CommandEffect]:
    """Yield the settings of the nodes' JMX exporters that drop a metric which alerts need."""
    for node in nodes:
        agent = _JMX_EXPORTER.search(" ".join(option.or_else("") for option in node.jvm_options))
        exporter = yaml.mapping(files.read(agent["path"]).as_text()) if agent else None
        if exporter is None or node.software != "kafka":
            continue
        roles = node.settings.get("process.roles", absent()).or_else("broker,controller")
        for role, mbean in _REQUIRED_MBEANS.items():
            key = jmx_exporter.dropping_key(exporter, mbean)
            if key and role in roles:
                yield CommandEffect(key, exporter.entries[key].origin, breaks=("monitoring",))


def _node_names(machine: str, kinds: Sequence[str]) -> list[str]:
    """Return the name of the machine for its first Kafka node, and with a suffix for the others."""
    names: list[str] = []
    for number, kind in enumerate(kinds, 1):
        name = machine if kind == "kafka" or len(kinds) == 1 else f"{machine} ({kind})"
        names.append(f"{machine} ({kind} {number})" if name in names else name)
    return names


def _with_links(
    paths: Sequence[str], files: FileTable, others: Sequence[str] = ()
) -> tuple[str, ...]:
    """Return directories, and the links that lead into them or into `others`."""
    links = []
    for link in files.links:
        if any(may_contain(directory, files.resolve(link)) for directory in (*paths, *others)):
            links.append(link)
    return (*paths, *links)


def _as_script(source: ScriptSource) -> Script:
    return Script(Text("", source.content), source_origin=source.locate)


def _effects(script: ScriptSource, files: FileTable) -> Iterator[CommandEffect]:
    for command in shell.commands(script.content):
        yield CommandEffect("", script.locate(command.start, command.end))
    # A cron job or a person may run the scripts that it writes.
    written = [file.as_source() for _, file in files.items() if "kafka-" in file.text]
    for source in (script, *written):
        for effect in script_effects(_as_script(source)):
            is_tool = effect.program in (*ADMIN_TOOLS, STORAGE_TOOL)
            yield effect if is_tool else CommandEffect("", effect.origin)


def _node(start: ServerStart, name: str, files: FileTable) -> Node:
    file = _property_file(start, files)
    if start.software == "zookeeper":
        _read_myid(file, files)
        return Server(file).node(name)

    arguments = parse_arguments(start.options, ("--override",))
    overrides = {}
    for word in arguments.values("--override"):
        key = word.text.partition("=")[0]
        overrides[key] = conceal(key, word_value(key, word))
        if key in file.settings:
            file.replaced[key] = (*file.replaced.get(key, ()), file.settings[key])

    unit = systemd.ServiceUnit()
    if start.unit:
        unit = systemd.unit_at(start.unit, next(iter(start.unit)))
    environment = systemd.broker_environment(start.unit, unit) if start.unit else {}
    for variable, word in start.environment.values.items():
        environment.setdefault(variable, Value(word.text, (word.origin,)))
    jvm_options = tuple(start_script_options(environment))
    release = _release(start, files)
    return Node(
        name=name,
        anchor=file.anchor,
        settings=file.settings | overrides,
        command_line_keys=frozenset(overrides),
        scripted_keys=frozenset(overrides),
        replaced=file.replaced,
        version=versions.minor_of(release),
        patch_release=release,
        jvm_options=jvm_options,
        is_started_by_script=bool(start.unit) or not start.service,
        jaas=logins_from_options(jvm_options, lambda path: _whole_text(files.read(path))),
        memory_limit=memory_limit(unit),
        restart=restart_policy(unit),
        directives=systemd.effective_directives(start.unit or {}, unit),
        files=(file.path,),
    )


def _property_file(start: ServerStart, files: FileTable) -> PropertyFile:
    own_lines = (line.origin for line in start.file.lines if not line.release)
    anchor = next(own_lines, start.origin).plain
    at_start = PropertyFile(anchor.path, anchor)
    at_end = PropertyFile(anchor.path, anchor)
    read_properties(start.file, at_start)
    read_properties(files.read(start.path), at_end)
    at_start.settings = without_later_changes(at_start.settings, at_end.settings)
    return at_start


def _read_myid(file: PropertyFile, files: FileTable) -> None:
    myid = files.read(join(file.text("dataDir"), "myid"))
    digits = myid.text.strip()
    is_certain = myid.is_whole and all(line.is_certain for line in myid.lines)
    if is_certain and digits.isascii() and digits.isdecimal() and len(digits) < 12:
        file.settings["myid"] = Value(digits, (myid.lines[0].origin._replace(logical="myid"),))


def _whole_text(file: File) -> Text | None:
    return file.as_text() if file.is_whole else None


def _release(start: ServerStart, files: FileTable) -> Value[str]:
    """Return the only release that the script unpacks, or else the one in the file's path."""
    if len(files.releases) != 1:
        return release_of(Value(start.path, (start.origin,)))
    ((release, origin),) = files.releases.items()
    return Value(release, (origin,))
