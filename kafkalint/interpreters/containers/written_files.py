"""What a container's start command does to the file of its server."""

from collections.abc import Iterator, Mapping, Sequence
from posixpath import basename
from typing import NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, unknown
from kafkalint.interpreters.containers.command_lines import is_image_script
from kafkalint.interpreters.containers.files import known_tail
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.interpreters.containers.server_file import WrittenFile
from kafkalint.interpreters.property_files.file import PropertyFile
from kafkalint.interpreters.scripts import SEARCH_PATH
from kafkalint.interpreters.scripts.evaluation import Evaluator
from kafkalint.interpreters.scripts.files import File, FileTable, Obstacle, absolute
from kafkalint.interpreters.scripts.programs import Call
from kafkalint.interpreters.scripts.settings import read_properties, without_later_changes
from kafkalint.interpreters.scripts.source import ScriptSource
from kafkalint.interpreters.words import Variables, Word
from kafkalint.model.kinds import SOFTWARE
from kafkalint.syntax import shell
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Scalar

_SERVER_START = regex(r"(?:.*/)?(?:kafka|zookeeper)-server-start(?:\.sh)?")
_SERVER_FILE = regex(r"(?:server|kafka|broker|controller|zookeeper)\.properties|zoo\.cfg")
_FILE_NAME = regex(r"(?<![\w.-])[\w.-]+\.(?:properties|cfg)")
_LAUNCHERS = ("/etc/confluent/docker/launch", "/opt/bitnami/scripts/kafka/run.sh")
"""The start scripts of images that take the file as earlier scripts have written it."""


def read(described: DescribedContainer) -> WrittenFile:
    """Evaluate the start command of a Kafka or ZooKeeper container."""
    start = described.start
    location = start.text.origins[0] if start.text.origins else described.anchor
    command = _StartCommand(described, location)
    try:
        command.run()
        if start.runs in SOFTWARE:
            return command.server_file()
        return command.image_file()
    except BudgetExceeded:
        return WrittenFile(unknown_edit=Obstacle(phrase("script.too-large"), location))


def command_source(line: str, words: Sequence[Scalar], fallback: Origin) -> ScriptSource:
    """Return a container's joined arguments as a script, located in its multi-line argument."""
    script = shell.without_shell_call(line)
    text = next((word.embedded_text() for word in words if "\n" in word.text.strip()), None)
    if text is None or text.content.strip().count("\n") != line.strip().count("\n"):
        return ScriptSource.at(script, fallback)
    lines = File.of_source(ScriptSource(text.content, Lines(text).origin)).lines

    def locate(start: int, _end: int) -> Origin:
        index = min(line.count("\n", 0, start), len(lines) - 1)
        return lines[index].origin._replace(logical=fallback.logical)

    return ScriptSource(script, locate)


class _ServerStart(NamedTuple):
    """The file that a server gets: as the command names it, its absolute path, and its text.

    The path is "" if the command may mean several files.
    """

    argument: str
    path: str
    file: File


class _StartCommand:
    """The evaluation of one container's command, with the scripts that it calls."""

    def __init__(self, described: DescribedContainer, location: Origin) -> None:
        self._described = described
        self._location = location
        self._scripts = _scripts_by_path(described)
        names = set(_FILE_NAME.findall(described.start.text.or_else("")))
        self._files = FileTable(self._provided, names)
        self._start: _ServerStart | None = None
        self._calls_launcher = False

    def run(self) -> None:
        """Apply the command to the container's files."""
        described = self._described
        words = [word for _, word in described.command_line]
        source = command_source(described.start.line, words, self._location)
        evaluator = Evaluator(self._files, self._handle)
        evaluator.run(source, self._variables(), described.files.directory)

    def server_file(self) -> WrittenFile:
        """Return the file that the command itself passes to the server."""
        if self._start is None:
            return self.image_file()
        argument, path, at_start = self._start
        if not path:
            return WrittenFile()
        if not self._files.is_changed(path):
            return WrittenFile(path if path.startswith("/") else argument)

        settings, obstacle = self._settings(at_start)
        final_settings, final_obstacle = self._settings(self._files.read(path))
        settings = without_later_changes(settings, final_settings)
        obstacle = obstacle or final_obstacle
        keys = frozenset(key for key, value in settings.items() if self._is_scripted(value))
        if at_start.has_unknown_start:
            return WrittenFile(path, appended=settings, scripted_keys=keys, unknown_edit=obstacle)
        return WrittenFile(path, settings=settings, scripted_keys=keys, unknown_edit=obstacle)

    def image_file(self) -> WrittenFile:
        """Return the changes to the files from which the image's start script may take settings."""
        path = next(filter(self._files.is_changed, self._image_paths()), None)
        if path is None:
            return WrittenFile()
        file = self._files.read(path)
        settings, obstacle = self._settings(file)
        if not self._calls_launcher:
            # The image may overwrite these settings, or prefer its variables.
            provided, _ = self._settings(FileTable(self._provided).read(path))
            settings = _changed_as_unknown(provided, settings)
        return WrittenFile(
            appended=settings, scripted_keys=frozenset(settings), unknown_edit=obstacle
        )

    def _image_paths(self) -> Iterator[str]:
        """Yield the files that the image is known to use, and any others with a server's name."""
        yield from self._configuration_paths()
        for path, _ in self._files.items():
            if _SERVER_FILE.fullmatch(basename(path)):
                yield path

    def _configuration_paths(self) -> Iterator[str]:
        described = self._described
        if described.family is not None:
            tag = described.image.tag.or_else("") if described.image else ""
            yield from described.family.config_paths(described.environment, tag)

    def _is_scripted(self, value: Value[str]) -> bool:
        paths = {self._location.path, *(script.path for script in self._scripts.values())}
        return value.origins[0].path in paths

    def _settings(self, file: File) -> tuple[dict[str, Value[str]], Obstacle | None]:
        properties = PropertyFile("", self._location)
        unknown_line = read_properties(file, properties)
        return properties.settings, file.unknown_edit or unknown_line

    def _variables(self) -> Variables:
        described = self._described
        variables = Variables(is_complete=not described.missing)
        for name, value in {"HOSTNAME": described.hostname, **described.environment}.items():
            origin = value.origins[0] if value.origins else self._location
            if value.is_known and not value.sensitive:
                variables.assign(name, Word(value.data, origin))
            else:
                variables.forget(name, origin)
            variables.exported.add(name)
        return variables

    def _provided(self, path: str) -> Text | None:
        if path in self._scripts:
            return self._scripts[path]
        paths = self._locations(path)
        return self._described.files.text(paths[0]) if len(paths) == 1 else None

    def _locations(self, path: str) -> list[str]:
        """Return the files that a path may name. A known image may mean its own."""
        files = self._described.files
        tail = known_tail(path)
        own = [name for name in self._configuration_paths() if tail and name.endswith(tail)]
        if replaced := next(filter(files.source, own), ""):
            return [replaced]
        mounted = files.locations(path)
        return list(dict.fromkeys((*mounted, *own))) if mounted else []

    def _handle(self, call: Call) -> bool:
        # Images wrap the server in all kinds of programs, such as tini.
        words = [call.path] if call.is_passive else [call.path, *call.texts]
        for index, word in enumerate(words):
            if _SERVER_START.fullmatch(word):
                self._record_start(call, [text for text in call.texts[index:] if text != "-daemon"])
                return True
        self._calls_launcher |= call.path in _LAUNCHERS
        is_local = not self._scripts.keys().isdisjoint(call.possible_paths)
        return is_image_script(call.path) and not is_local

    def _record_start(self, call: Call, arguments: Sequence[str]) -> None:
        if self._start is None and arguments and not arguments[0].startswith("--"):
            path = self._meant_file(call.absolute(arguments[0]))
            self._start = _ServerStart(arguments[0], path, self._files.read(path))

    def _meant_file(self, path: str) -> str:
        """Return the written or mounted file that a path below an unknown directory names.

        That is the path itself if there is none, and "" if there are several.
        """
        tail = known_tail(path)
        if tail is None or self._files.is_changed(path):
            return path
        written = [name for name, _ in self._files.items() if name.endswith(tail)]
        paths = written or self._locations(path) or [path]
        return paths[0] if len(paths) == 1 else ""


def _scripts_by_path(described: DescribedContainer) -> dict[str, Text]:
    """Return the scripts of the start command by each absolute path under which it finds them."""
    scripts = {}
    for path, content in described.start.scripts:
        text = described.files.script_text(path)
        if text is None:
            continue
        directories = [described.files.directory]
        if "/" not in path:
            directories.append(SEARCH_PATH[0])
        for directory in directories:
            scripts[absolute(path, directory)] = text._replace(content=content)
    return scripts


def _changed_as_unknown(
    provided: Mapping[str, Value[str]], settings: Mapping[str, Value[str]]
) -> dict[str, Value[str]]:
    reason = phrase("container.command-edits")
    return {
        key: unknown(reason, *value.origins)
        for key, value in settings.items()
        if key not in provided or provided[key].origins != value.origins
    }
