"""The servers that a machine's script starts: directly, as a service or in a container."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from posixpath import basename, dirname, join

from kafkalint.core.limits import Budget
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value
from kafkalint.interpreters import systemd
from kafkalint.interpreters.commands.overrides import STARTS_KAFKA
from kafkalint.interpreters.scripts.evaluation import Evaluator
from kafkalint.interpreters.scripts.files import File, FileStep, FileTable, Obstacle
from kafkalint.interpreters.scripts.programs import SHELLS, Call, parse_arguments
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.systemd import ServiceFiles, ServiceUnit
from kafkalint.interpreters.words import Variables, Word
from kafkalint.model.commands import CommandEffect
from kafkalint.model.kinds import Software
from kafkalint.readers.machines import docker

_START_SCRIPT = regex(r"(kafka|zookeeper)-server-(start|stop)(?:\.sh)?")
_MENTIONS_BROKER = regex(r"KAFKA_(?:CFG_)?(?:ADVERTISED_|PROCESS_ROLES|BROKER_ID|NODE_ID)")
_PACKAGED_SERVICE = regex(r"(?:confluent-)?kafka(?:-server|-broker)?|confluent-server")
_START_VERBS = ("start", "restart", "reload-or-restart")
_UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")


@dataclass(frozen=True)
class ServerStart:
    """The start of a server outside a container.

    Attributes:
        software: The server.
        origin: The command that starts it.
        path: Its property file.
        file: The text of that file when it starts.
        options: The words after the file on its command line.
        environment: Its variables.
        service: The name of the service that starts it, or "".
        unit: The files of that service's unit, by path.
    """

    software: Software
    origin: Origin
    path: str
    file: File
    options: Sequence[Word]
    environment: Variables
    service: str
    unit: ServiceFiles


class Boot:
    """The evaluation of a machine's script.

    Attributes:
        files: The files that it writes.
        servers: The last start of each server, by the path of its file.
        containers: The containers of Kafka and ZooKeeper that it runs.
        mount_points: The directories on which it mounts disks.
        memory_paths: The directories on which it mounts file systems in memory.
        obstacles: The commands that may start a server in a way that is not read.
    """

    def __init__(self, budget: Budget) -> None:
        self.files = FileTable(budget=budget)
        self.servers: dict[str, ServerStart] = {}
        self.containers: list[docker.DockerRun] = []
        self.mount_points: list[str] = []
        self.memory_paths: list[str] = []
        self.obstacles: list[Obstacle] = []
        self._evaluator = Evaluator(self.files, self._handle)
        self._stops: dict[str, FileStep] = {}  # of the servers that no longer run, by their file
        self._service = ""  # the one that is being started
        self._unit: ServiceFiles = {}
        self._enabled: dict[str, FileStep] = {}  # the services that start only after a reboot

    def run(self, script: ScriptSource) -> None:
        """Evaluate the script as cloud-init runs it. Raises BudgetExceeded."""
        # The machine's image and its profiles may set any variable.
        self._evaluator.run(script, Variables(is_complete=False), "/")
        for line in self.files.read("/etc/fstab").lines:
            self._mount(line.text.split()[1:2], is_in_memory="tmpfs" in line.text)
        for step in self._stops.values():
            self.obstacles.append(Obstacle(phrase("script.stopped"), step.origin))
        for start in self.servers.values():
            if start.unit and start.unit.keys() < set(self._unit_paths(start.service)):
                self.obstacles.append(Obstacle(phrase("script.unknown-arguments"), start.origin))
        if not self.servers and not self.containers:
            for name, step in list(self._enabled.items()):
                self._start_service(name, replace(step, is_certain=False))

    def memory_file_systems(self) -> Iterator[CommandEffect]:
        """Yield the tmpfs mounts of the mount units that it writes, and of its servers' units."""
        paths = [path for path, _ in self.files.items() if systemd.MOUNT_UNIT.search(path)]
        mounts = {path: self._unit_lines(path) for path in paths}
        for start in self.servers.values():
            lines = [line for file in start.unit.values() for line in file]
            yield from systemd.memory_file_systems(mounts, ServiceUnit(lines=lines))

    def _mount(self, directories: Sequence[str], *, is_in_memory: bool) -> None:
        (self.memory_paths if is_in_memory else self.mount_points).extend(directories)

    def _handle(self, call: Call) -> bool:
        if server := _START_SCRIPT.fullmatch(call.program):
            software: Software = "kafka" if server[1] == "kafka" else "zookeeper"
            if server[2] == "start":
                self._start_directly(software, call)
            else:
                self._stop(call.step, software=software)
        elif call.program == "zkServer.sh":
            self._run_zookeeper_script(call)
        elif call.program in ("systemctl", "service"):
            self._manage_services(call)
        elif call.program in ("docker", "podman", "docker-compose"):
            return self._run_docker(call)
        else:
            self._note_other_program(call)
            return False
        return True

    def _note_other_program(self, call: Call) -> None:
        if call.program == "mount":
            operands = parse_arguments(call.arguments, ("-o", "-t", "-L", "-U")).operands
            directories = [call.absolute(word.text) for word in operands[-1:]]
            self._mount(directories, is_in_memory="tmpfs" in call.texts)
        if call.is_passive or call.program in SHELLS:  # The script of a shell is evaluated.
            return
        if any(map(STARTS_KAFKA.search, call.texts)):
            self.obstacles.append(Obstacle(phrase("script.uncertain-start"), call.step.origin))

    def _is_certain_start(self, step: FileStep) -> bool:
        if not step.is_certain:
            self.obstacles.append(Obstacle(phrase("script.uncertain-start"), step.origin))
        elif self._evaluator.early_exit:
            self.obstacles.append(Obstacle(phrase("script.early-exit"), self._evaluator.early_exit))
        return step.is_certain and not self._evaluator.early_exit

    def _start(
        self,
        software: Software,
        path: str,
        step: FileStep,
        options: Sequence[Word] = (),
        environment: Variables | None = None,
    ) -> None:
        path = self.files.resolve(path)
        is_running = path in self.servers and path not in self._stops
        if is_running or not self._is_certain_start(step):
            return
        self._stops.pop(path, None)
        self.servers[path] = ServerStart(
            software=software,
            origin=step.origin,
            path=path,
            file=self.files.read(path),
            options=options,
            environment=environment or Variables(),
            service=self._service,
            unit=self._unit,
        )

    def _stop(self, step: FileStep, *, software: str = "", service: str = "") -> None:
        for path, start in self.servers.items():
            if start.software == software or (service and start.service == service):
                self._stops[path] = step

    def _start_directly(self, software: Software, call: Call) -> None:
        words = [word for word in call.arguments if word.text != "-daemon"]
        if words:
            path = call.absolute(words[0].text)
            self._start(software, path, call.step, words[1:], call.environment)

    def _run_zookeeper_script(self, call: Call) -> None:
        verb, *paths = call.texts or [""]
        if verb in ("stop", "restart"):
            self._stop(call.step, software="zookeeper")
        if verb in ("start", "start-foreground", "restart"):
            default = join(dirname(call.path), "../conf/zoo.cfg")
            self._start("zookeeper", call.absolute(paths[0] if paths else default), call.step)

    def _manage_services(self, call: Call) -> None:
        arguments = parse_arguments(call.arguments)
        operands = [word.text for word in arguments.operands]
        if call.program == "service":
            operands.reverse()
        verb, *units = operands or [""]
        for unit in units:
            name = basename(unit).removesuffix(".service")
            is_stopped = verb == "stop" or (verb == "disable" and arguments.has("--now"))
            if is_stopped or (verb in _START_VERBS[1:] and call.step.is_certain):
                self._stop(call.step, service=name)
            if verb in _START_VERBS or (verb == "enable" and arguments.has("--now")):
                self._start_service(name, call.step)
            elif verb == "enable":
                self._enabled[name] = call.step

    def _unit_paths(self, name: str) -> list[str]:
        """Return the unit of a service if the script has written it, and then its drop-ins."""
        paths = (join(directory, f"{name}.service") for directory in _UNIT_DIRECTORIES)
        written = [path for path in paths if self.files.read(path).lines]
        directory = join(_UNIT_DIRECTORIES[0], f"{name}.service.d")
        return [
            *written[:1],
            *(join(directory, file) for file in self.files.paths_below(directory)),
        ]

    def _start_service(self, name: str, step: FileStep) -> None:
        if self._service:
            return  # Units that start each other would never end.
        self._service = name
        paths = self._unit_paths(name)
        if paths and paths[0].endswith(".service"):
            self._start_unit(paths, step)
        elif _PACKAGED_SERVICE.fullmatch(name):
            self._start_packaged_service(paths, step)
        self._service = ""

    def _start_packaged_service(self, drop_ins: Sequence[str], step: FileStep) -> None:
        """Start Kafka with the only server.properties that the script has written."""
        paths = [
            path
            for path, file in self.files.items()
            if basename(path) == "server.properties" and _is_written_anew(file)
        ]
        if any("ExecStart" in self.files.read(path).text for path in drop_ins):
            self.obstacles.append(Obstacle(phrase("script.unknown-arguments"), step.origin))
        elif len(paths) == 1:
            self._start("kafka", paths[0], step)
        else:
            self.obstacles.append(Obstacle(phrase("script.file-not-written"), step.origin))

    def _start_unit(self, paths: Sequence[str], step: FileStep) -> None:
        """Run the commands of a unit with its variables (systemd.service(5))."""
        files = {path: self._unit_lines(path) for path in paths}
        unit = systemd.unit_at(files, paths[0])
        for line in unit.directives("EnvironmentFile"):
            name = line.value.data.removeprefix("-")
            if self.files.read(name).is_whole:
                files[name] = self._unit_lines(name)

        self._unit = files
        directory = unit.setting("WorkingDirectory").or_else("/")
        for line in unit.commands():
            source = ScriptSource.at(line.value.data, line.value.origins[0])
            is_certain = step.is_certain and line.is_certain
            self._evaluator.run(source, _unit_variables(files, unit), directory, is_certain)
        self._unit = {}
        if any(start.service == self._service for start in self.servers.values()):
            for file in map(self.files.read, paths):
                self.obstacles += filter(None, (file.unknown_edit, file.unread_code))

    def _unit_lines(self, path: str) -> list[systemd.Line]:
        lines = []
        pending = ""
        for line in self.files.read(path).lines:
            text = pending + line.text.strip()
            pending = text.removesuffix("\\") + " " if text.endswith("\\") else ""
            key, equals, value = text.partition("=")
            if equals and not pending and not text.startswith(("#", ";")):
                located = Value(value.strip(), (line.origin,))
                lines.append(systemd.Line(key.strip(), located, line.is_certain))
        return lines

    def _run_docker(self, call: Call) -> bool:
        if call.program == "docker-compose" or call.texts[:1] == ["compose"]:
            has_broker = any(_MENTIONS_BROKER.search(file.text) for _, file in self.files.items())
            if has_broker and "up" in call.texts:
                self.obstacles.append(Obstacle(phrase("script.compose"), call.step.origin))
            return False

        if call.texts[:1] == ["rm"]:
            self.containers = [run for run in self.containers if run.name not in call.texts]
        container = docker.parse_run(call, self.files)
        if container is None:
            if any(map(_MENTIONS_BROKER.search, call.texts)):
                self.obstacles.append(Obstacle(phrase("script.container-input"), call.step.origin))
            return False
        if self._is_certain_start(call.step):
            self.containers.append(container)
        return True


def _is_written_anew(file: File) -> bool:
    return bool(file.lines) and not any(line.release for line in file.lines)


def _unit_variables(files: ServiceFiles, unit: ServiceUnit) -> Variables:
    variables = Variables(is_complete=False)
    if systemd.has_missing_environment_file(files, unit):
        return variables  # That file may replace any of them.
    for name, value in systemd.broker_environment(files, unit).items():
        if value.is_known:
            variables.assign(name, Word(value.data, value.origins[0]))
            variables.exported.add(name)
    return variables
