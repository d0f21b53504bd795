"""Calls of programs, the wrappers around them, and the programs that are not evaluated."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from posixpath import basename, dirname

from kafkalint.core.regex import regex
from kafkalint.interpreters.scripts import SEARCH_PATH
from kafkalint.interpreters.scripts.files import File, FileStep, absolute
from kafkalint.interpreters.words import Variables, Word

SHELLS = frozenset("sh bash dash ash zsh".split())
_SYSTEM_DIRECTORIES = ("", "/usr/sbin", "/usr/bin", "/sbin", "/bin")

HARMLESS = frozenset(
    """
    [ [[ test set shopt ulimit umask wait sleep return break continue shift hash type which
    chown chgrp chmod chcon restorecon setfacl touch useradd adduser groupadd addgroup usermod
    apt apt-get yum dnf zypper apk rpm dpkg amazon-linux-extras
    ls stat df du grep egrep head tail wc diff cmp cut tr basename dirname realpath readlink
    find ps pgrep keytool openssl logger sha256sum sha512sum md5sum journalctl
    """.split()
)
"""Programs that change no property file, script or unit that they are given."""

_TEXT_PROGRAMS = frozenset("echo printf cat tee sed cp mv ln rm install".split())

RUN_OTHER_CODE = regex(
    r"python[\d.]*|perl|ruby|node|php|pwsh|xargs|make|cfn-init|cloud-init|puppet|salt-call"
    r"|ansible(?:-playbook|-pull)?|chef-(?:client|solo)|.*\.(?:sh|bash|py)"
)
"""Interpreters, configuration management, and scripts in the search path."""

KAFKA_TOOL = regex(
    r"(?:kafka-(?:storage|topics|configs|acls|features|cluster|metadata-quorum|broker-api-versions"
    r"|console-(?:consumer|producer)|consumer-groups|reassign-partitions|log-dirs)"
    r"|(?:kafka|zookeeper)-server-(?:start|stop)|zookeeper-shell|zkServer|zkCli"
    r"|connect-(?:distributed|standalone|mirror-maker)|schema-registry-start)(?:\.sh)?"
)
"""The programs of Kafka and ZooKeeper, none of which changes a property file."""

WRAPPERS = {
    "sudo": ("-u", "-g", "--user", "--group"),
    "runuser": ("-u", "-g"),
    "env": ("-u",),
    "nice": ("-n",),
    "timeout": ("-s", "-k"),
    **dict.fromkeys(("exec", "nohup", "setsid", "time", "command", "gosu", "su-exec"), ()),
}
"""Programs that run their operands as a command, with their options that take a value."""
WRAPPERS_WITH_OPERAND = ("timeout", "gosu", "su-exec")
"""These take a duration or a user before the command."""


@dataclass(frozen=True)
class Arguments:
    """The arguments of a call, split as getopt does.

    Attributes:
        options: Each option with its value, which is empty for a flag.
        operands: The other words.
    """

    options: list[tuple[str, Word]] = field(default_factory=list)
    operands: list[Word] = field(default_factory=list)

    def has(self, *names: str) -> bool:
        """Return whether one of the options is given."""
        return any(name in names for name, _ in self.options)

    def values(self, *names: str) -> list[Word]:
        """Return the values of all occurrences of the options."""
        return [value for name, value in self.options if name in names]

    def value(self, *names: str) -> str:
        """Return the last value of the options, or ""."""
        return "".join(value.text for value in self.values(*names)[-1:])


def parse_arguments(
    words: Sequence[Word], with_value: Collection[str] = (), *, stops_at_operand: bool = False
) -> Arguments:
    """Split words into options and operands.

    Args:
        words: The words after the program.
        with_value: The options that take a value.
        stops_at_operand: Whether all words from the first operand on belong to another command.
    """
    arguments = Arguments()
    remaining = iter(words)
    for word in remaining:
        if word.text == "--":
            arguments.operands.extend(remaining)
        elif word.text.startswith("-") and word.text != "-":
            for name, text in _options_in(word.text, with_value):
                value = replace(word, text=text or "")
                if name in with_value and text is None:
                    value = next(remaining, value)
                arguments.options.append((name, value))
        else:
            arguments.operands.append(word)
            if stops_at_operand:
                arguments.operands.extend(remaining)
    return arguments


def _options_in(text: str, with_value: Collection[str]) -> list[tuple[str, str | None]]:
    """Return the options of a word such as `--name=value` or `-xzf`, with any attached value."""
    if text.startswith("--"):
        name, equals, value = text.partition("=")
        return [(name, value if equals else None)]
    options: list[tuple[str, str | None]] = []
    for index in range(1, len(text)):
        name = f"-{text[index]}"
        if name in with_value:
            return [*options, (name, text[index + 1 :] or None)]
        options.append((name, None))
    return options


@dataclass(frozen=True)
class Call:
    """A call of a program with expanded words, without wrappers such as `sudo`.

    Attributes:
        path: The program as it is written.
        arguments: The words after it.
        step: Its location, and whether it certainly runs.
        directory: Its working directory.
        environment: The variables that it inherits.
        input: Its standard input, or None if that is not redirected.
    """

    path: str
    arguments: tuple[Word, ...]
    step: FileStep
    directory: str
    environment: Variables
    input: File | None

    @property
    def program(self) -> str:
        """The file name of the program."""
        return basename(self.path)

    @property
    def is_system_program(self) -> bool:
        """Whether the name alone identifies the program."""
        return dirname(self.path) in _SYSTEM_DIRECTORIES

    @property
    def is_passive(self) -> bool:
        """Whether the program is known not to run any of its arguments."""
        is_passive = self.program in HARMLESS or self.program in _TEXT_PROGRAMS
        return is_passive and self.program != "find"

    @property
    def possible_paths(self) -> list[str]:
        """The absolute paths at which the shell looks for the program."""
        directories = [self.directory] if "/" in self.path else SEARCH_PATH
        return [absolute(self.path, directory) for directory in directories]

    @property
    def texts(self) -> list[str]:
        """The text of each argument."""
        return [word.text for word in self.arguments]

    def absolute(self, path: str) -> str:
        """Return the absolute path of a file that it names."""
        return absolute(path, self.directory)
