"""The containers of Kafka and ZooKeeper that a machine starts with `docker run`."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from posixpath import dirname

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import Origin, Value, absent, known
from kafkalint.interpreters.containers import command_lines, members, roles
from kafkalint.interpreters.containers.command_lines import Start
from kafkalint.interpreters.containers.files import ContainerFiles
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.interpreters.containers.ports import short_ports
from kafkalint.interpreters.scripts.files import File, FileTable, Obstacle, may_contain
from kafkalint.interpreters.scripts.programs import Arguments, Call, parse_arguments
from kafkalint.interpreters.scripts.settings import unknown_line, word_value
from kafkalint.interpreters.words import Word, is_known
from kafkalint.knowledge.images import Family
from kafkalint.knowledge.images.configuration import conceal
from kafkalint.model import Container, Image, Mount, Node, Topic
from kafkalint.model.kinds import MountKind
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text

_READ_OPTIONS = frozenset(
    """
    -e --env -v --volume -p --publish -h --hostname -u --user --name --network --net --restart
    """.split()
)
_UNREAD_OPTIONS = ("--env-file", "--entrypoint", "--mount", "--tmpfs", "--volumes-from")
"""These can change the settings or the storage."""
_LIMITS = ("-m", "--memory", "--stop-timeout", "--ulimit")
"""These are not read either, but decide no requirement."""
_OTHER_OPTIONS = """
    -l --label -w --workdir --add-host --cpus --dns --expose --health-cmd --health-interval
    --health-retries --health-start-period --health-timeout --link --log-driver --log-opt
    --memory-swap --network-alias --platform --pull --security-opt
    """.split()
_OPTIONS_WITH_VALUE = _READ_OPTIONS.union(_UNREAD_OPTIONS, _LIMITS, _OTHER_OPTIONS)
_FLAGS = frozenset("-d --detach -i --interactive -t --tty --rm --init --privileged".split())


@dataclass(frozen=True)
class DockerRun:
    """A call of `docker run` with the image of a broker or of ZooKeeper.

    Attributes:
        call: The call.
        arguments: Its options, and the image with any command as the operands.
        image: The image.
        family: The family of the image.
        mounts: Its volumes.
        files: The text of the mounted files when it starts, by their path on the machine.
    """

    call: Call
    arguments: Arguments
    image: Image
    family: Family
    mounts: tuple[Mount, ...]
    files: Mapping[str, File]

    @property
    def name(self) -> str:
        """The name of the container, or "" if Docker chooses it."""
        return self.arguments.value("--name")

    @property
    def environment(self) -> dict[str, Value[str]]:
        """The variables of the container."""
        variables = {}
        for word in self.arguments.values("-e", "--env"):
            name, equals, _ = word.text.partition("=")
            if not equals:  # It passes on the variable of the script.
                inherited = self.call.environment.values.get(name, Word(f"$({name})", word.origin))
                word = Word(f"{name}={inherited.text}", word.origin)
            variables[name] = conceal(name, word_value(name, word))
        return variables


class _MachineFiles:
    """The `MountedFiles` of a container on a machine."""

    def __init__(self, files: Mapping[str, File]) -> None:
        self._files = files

    def has(self, source: str) -> bool:
        return self.text(source) is not None

    def lacks(self, source: str) -> bool:
        return False  # The machine's image may have any file.

    def text(self, source: str) -> Text | None:
        file = self._files.get(source)
        return file.as_text() if file and file.is_whole else None

    def properties(self, source: str) -> list[Property] | None:
        text = self.text(source)
        try:
            return properties.read(text) if text else None
        except InputError:
            return None


def parse_run(call: Call, files: FileTable) -> DockerRun | None:
    """Return the container that a call of Docker runs; None unless it is a known server's."""
    words = call.arguments[1:] if call.texts[:1] == ["container"] else call.arguments
    if not words or words[0].text != "run":
        return None
    arguments = parse_arguments(words[1:], _OPTIONS_WITH_VALUE, stops_at_operand=True)
    if not arguments.operands:
        return None
    reference, *command = arguments.operands
    image = parse_image(Value(reference.text, (reference.origin,)))
    family = roles.family_of(image)
    if family is None or not family.is_known or family.role not in ("broker", "zookeeper"):
        return None
    line = Value(" ".join(word.text for word in command), (reference.origin,))
    program = command_lines.read(absent(), line, family, lambda path: None).runs
    if program not in ("image", "unknown", "kafka", "zookeeper"):
        return None  # It uses the image for one of Kafka's tools.

    mounts = tuple(_mount(word, call, files) for word in arguments.values("-v", "--volume"))
    return DockerRun(call, arguments, image, family, mounts, dict(files.items()))


def _mount(word: Word, call: Call, files: FileTable) -> Mount:
    *sources, target = word.text.split(":")[:2]
    source = "".join(sources)
    kind: MountKind = "volume" if source else "anonymous"
    if "/" in source:
        kind = "bind"
        source = files.resolve(call.absolute(source))
    origins = (word.origin,)
    return Mount(
        kind,
        literal(Value(source, origins)),
        literal(Value(target, origins)),
        word.origin,
        read_only=word.text.endswith(":ro"),
    )


def obstacle_of(run: DockerRun, final_files: FileTable) -> Obstacle | None:
    """Return why the settings of a container are not known, or None if they are."""
    arguments = run.arguments
    unread = Obstacle(phrase("script.container-input"), run.call.step.origin)
    has_other_option = not (_OPTIONS_WITH_VALUE | _FLAGS).issuperset(dict(arguments.options))
    if has_other_option or not all(map(is_known, run.environment)):
        return Obstacle(phrase("script.unknown-arguments"), run.call.step.origin)
    if arguments.has(*_UNREAD_OPTIONS) or len(arguments.operands) > 1:
        return unread

    provided = ContainerFiles(_MachineFiles(run.files), run.mounts)
    for path in _mounted_configurations(run):
        source = provided.source(path)
        if not provided.has(path) or final_files.read(source) != run.files[source]:
            return unread
        if obstacle := unknown_line(run.files[source]):
            return obstacle
    return None


def _mounted_configurations(run: DockerRun) -> Iterator[str]:
    """Yield the files of the image's configuration that a volume may provide."""
    paths = run.family.config_paths(run.environment, run.image.tag.or_else(""))
    for path, effect in paths.items():
        for mount in run.mounts:
            target = mount.target.or_else(path)
            is_near = target.rstrip("/") in (path, dirname(path))
            is_written = mount.source.or_else("") + path.removeprefix(target) in run.files
            if effect != "overwritten" and may_contain(target, path) and (is_near or is_written):
                yield path


def read_node(run: DockerRun, name: str, anchor: Origin) -> tuple[Node, tuple[Topic, ...]]:
    """Return the node of a container, and the topics that its image creates."""
    hostname = _option(run, "-h", "--hostname")
    described = roles.DescribedContainer(
        name=name,
        anchor=run.call.step.origin,
        role="kafka" if run.family.role == "broker" else "zookeeper",
        image=run.image,
        family=run.family,
        start=Start("image", absent()),
        environment=run.environment,
        mounts=run.mounts,
        files=ContainerFiles(_MachineFiles(run.files), run.mounts),
        hostname=hostname,
        expand=lambda value: value,
        written_image=run.arguments.operands[0].text,
    )
    mappings = (
        Value(word.text, (word.origin,)) for word in run.arguments.values("-p", "--publish")
    )
    names = (run.name, hostname.or_else(""))
    container = Container(
        service=name,
        image=run.image,
        incomplete_reason=phrase("script.container-options")
        if run.arguments.has(*_LIMITS)
        else NO_REASON,
        mounts=run.mounts,
        ports=tuple(port for mapping in mappings for port in short_ports(mapping)),
        hostname=hostname,
        names=tuple(filter(None, names)),
        restart=_option(run, "--restart"),
        network_mode=_option(run, "--network", "--net"),
        user=_option(run, "-u", "--user"),
        has_prepared_mounts=True,  # The script or the machine's image may change their owner.
    )
    member = members.member(described, container, (described.anchor.path,), known(name, anchor))
    assert member.node is not None
    node = replace(
        member.node,
        unknown_jvm_options_reason=phrase("machine.other-programs"),
        is_started_by_script=True,
    )
    return node, member.topics


def _option(run: DockerRun, *names: str) -> Value[str]:
    words = run.arguments.values(*names)
    if not words:
        return absent(run.call.step.origin)
    return literal(Value(words[-1].text, (words[-1].origin,)))
