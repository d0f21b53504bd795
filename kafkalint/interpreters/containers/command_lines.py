"""Determine what a container runs from its `entrypoint`, its `command` and their scripts.

Brokers, topic-creating jobs and shells share one image, so only the command distinguishes them.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, unknown
from kafkalint.interpreters.commands.overrides import STARTS_KAFKA, read_overrides
from kafkalint.knowledge.images import Family
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.model.kinds import Software
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import HIDDEN_COMMAND, split_list

_IMAGE_START = regex(
    r"/etc/(?:confluent|kafka)/docker/(?:run|launch)|start-kafka(?:\.sh)?\b"
    r"|/opt/bitnami/scripts/\w+/(?:run|entrypoint)\.sh|docker-entrypoint\.sh"
)
_LIBRARIES = ("/etc/confluent/docker/", "/etc/kafka/docker/", "/opt/bitnami/scripts/")
_ZOOKEEPER = regex(r"zookeeper-server-start|zkServer\.sh|QuorumPeerMain")
_PROGRAMS: tuple[tuple[str, ServiceRole], ...] = (
    (r"connect-(?:distributed|standalone)", "connect"),
    (r"mirror-maker|replicator(?!-)", "client"),
    (r"schema-registry-start", "schema-registry"),
    (r"ksql(?:db)?-server-start|ksql-server", "ksqldb"),
    (r"kafka-rest-start", "rest-proxy"),
)
_TOOL = regex(
    r"(?<![\w=@,:.-])kafka-(?:topics|configs|acls|console|consumer|producer|broker-api|verifiable"
    r"|reassign|leader|cluster|storage|get-offsets|dump-log|features|metadata|delegation|avro|json"
    r"|protobuf|run-class|ready)[\w-]{0,40}(?:\.sh\b|(?=[\"']?\s+\S))|\bcub\b|\bkcat\b|kafkacat|zookeeper-shell|zkCli|\brpk\b"
)
"""Kafka's CLI tools. An argument is required because a host may have the same name."""
# Setup jobs reuse the broker's image for its tools. These are our lists of their typical commands
# and script names, which keep them from being counted as brokers.
_ONE_OFF = regex(
    r"\bsleep\b|\btail\s+-f|wait[-_]for|\bcurl\b|\bwget\b|\bnc\b|\bkeytool\b|\bopenssl\b"
    r"|\bchown\b|\bmkdir\b|confluent-hub"
)
_ONE_OFF_SCRIPT = regex(
    r"(?i)(?:create|topic|init(?!d)|provision|wait|acl|consum|produc|seed|test|load|check|setup"
    r"|bootstrap|gener|import|export|migrat|register|client)[\w.-]{0,80}(?:\.(?:sh|py|bash))?"
    r"(?:\s|$|[\"';&])"
)
_NON_SERVER_PROGRAM = regex(
    r"(?:|\[\[?|(?:(?:[\w.${}/-]*/)?bin/)?(?:cub|kcat|kafkacat|nc|nslookup|getent|dig|curl|wget"
    r"|kafka-(?:topics|configs|acls|console-\w+|consumer-groups|broker-api-versions|storage)(?:\.sh)?"
    r"|echo|printf|sleep|exit|true|false|test|set|for|wait|grep|cat|tail|head|date|mkdir"
    r"|chown|chmod|keytool|openssl|export|local|read|break|continue|return))\Z"
)
"""Programs that cannot start a server."""
_SHELL = regex(r"^(?:/usr)?(?:/bin/)?(?:ba|z|a|da)?sh$|^cat$")
_NOTHING = regex(r"^(?:echo|true|/bin/true|exit 0|:)(?:\s[^;&|]*)?$")
_SCRIPT = regex(r"(?<![\w./-])((?:/[\w.-]+){2,}|(?:\.{0,2}/)?[\w./-]+\.(?:sh|bash))(?![\w/])")
_INTERPRETER = regex(
    r"^/(?:usr/)?(?:local/)?s?bin/|^/dev/|^/tmp/[^/]*\.(?:txt|log)$|\.properties(?:\.(?!sh$)[\w-]+)?$"
)
_PROPERTY_FILE = regex(r"(?:\s++|#.*+|\w++=[^\n;&|]*+)*+\w++\.[\w.-]++ *+=")
"""Text whose first line, apart from comments and assignments, sets a key with a dot."""
_COMPUTED_PART = regex(rf"{shell.EXPANSION}|[\"']")
_PLACEHOLDER = r"\$\{[^{}]*\}|\$\([^()]*\)"
# After a complete port, an expansion may append more listeners.
_LISTENER = regex(
    rf"\s*(?:[\w-]+://(?:[\w.-]|{_PLACEHOLDER})*:(?:\d+|\d{{0,3}}(?:{_PLACEHOLDER}))|{_PLACEHOLDER})"
)
_SIMPLE_COMMAND = regex(r"[\w-]+(?: -\w)?")
"""A command that may be shown. Other arguments can be secrets."""
_VARIABLES = regex(
    r"\$\{!KAFKA_\w*[@*]|\$\(\s*(?:/usr/bin/)?(?:env|printenv)\b|`(?:env|printenv)\b"
    r"|(?:^|[\s;&(<])(?:env|printenv)(?:\s+-0)?\s*(?:\||\))|\bcompgen\s+-e|\bos\.environ\b"
)


MAX_LINE = 10_000
MAX_TEXT = 200_000
"""Limits in characters, which bound the backtracking of the patterns above."""
MAX_SCRIPTS = 20
"""The maximum number of scripts loaded for one container."""

type Program = Literal[
    Software,  # started without the image's script
    ServiceRole,
    "image",  # the image's start script, which turns variables into settings
    "tool",  # one of Kafka's command-line tools
    "one_off",  # starts no server
    "nothing",  # disabled by an override file
    "unknown",
]
"""What a start command runs."""


class Start(NamedTuple):
    """The classified start command of a container.

    Attributes:
        text: The command line followed by the scripts that it calls, without comments.
        script: The missing script that makes `runs` unknown.
        line: The command line alone.
        scripts: The path in the container and the text of each script.
    """

    runs: Program
    text: Value[str]
    script: str = ""
    line: str = ""
    scripts: tuple[tuple[str, str], ...] = ()


def read(
    entrypoint: Value[str],
    command: Value[str],
    family: Family | None,
    script_at: Callable[[str], str | None],
) -> Start:
    """Classify a container's start command; `script_at` loads a script by container path."""
    parts = [value for value in (entrypoint, command) if value.is_known and value.data.strip()]
    if not parts:
        return Start("image", absent(*command.origins))
    line = " ".join(value.data for value in parts).strip()
    origins = all_origins(parts)
    if _is_too_long(line):
        return Start(
            "unknown", unknown(phrase("container.command-too-long"), *origins), "the command"
        )
    code = shell.without_comments(line)
    if _NOTHING.match(code.strip()):
        return Start("nothing", Value(code, origins))

    scripts = _scripts(code, script_at)
    text = "\n".join([code, *scripts.loaded.values()])
    start = Start("image", Value(text, origins), line=line, scripts=tuple(scripts.loaded.items()))
    if _configures_from_variables(text, scripts.loaded, family):
        return start
    if program := _program(text) or _one_off(code, text):
        return start._replace(runs=program)
    unknown_script = scripts.missing[0] if scripts.missing else line.split()[0]
    return start._replace(runs="unknown", script=unknown_script)


def _is_too_long(text: str) -> bool:
    return len(text) > MAX_TEXT or any(len(line) > MAX_LINE for line in text.split("\n"))


class _Scripts(NamedTuple):
    """The scripts that a command line calls.

    Attributes:
        loaded: The text of each script by path, including the scripts that these call.
        missing: The scripts in the command line itself that are absent or too long.
    """

    loaded: dict[str, str]
    missing: list[str]


def _scripts(line: str, script_at: Callable[[str], str | None]) -> _Scripts:
    """Load the scripts that a command calls, transitively."""

    def load(path: str) -> str | None:
        text = script_at(path)
        if text is None or _is_too_long(text) or is_property_file(text):
            return None
        return shell.without_comments(text)

    direct = {path: load(path) for path in _script_paths(line)}
    loaded = {path: script for path, script in direct.items() if script is not None}
    missing = [path for path in direct if path not in loaded]

    pending = list(loaded.values())
    while pending and len(loaded) + len(missing) < MAX_SCRIPTS:
        for path in _script_paths(pending.pop()):
            if path in direct or path in loaded:
                continue
            if (script := load(path)) is not None:
                loaded[path] = script
                pending.append(script)
    return _Scripts(loaded, missing)


def is_property_file(text: str) -> bool:
    """Return whether a file that a command names holds settings, which no shell expands."""
    return _PROPERTY_FILE.match(text) is not None


def _script_paths(text: str) -> list[str]:
    return [path for path in _SCRIPT.findall(text) if not _INTERPRETER.match(path)]


def _configures_from_variables(
    text: str, scripts: Mapping[str, str], family: Family | None
) -> bool:
    """Return whether the command runs an image's start script, or a script that acts like one."""
    if family is not None and family.runs_start_script(text):
        return True
    if _starts_an_image(text, scripts):
        return True
    is_known_image = family is not None and family.is_known
    return not is_known_image and any(map(_reads_variables, scripts.values()))


def _starts_an_image(text: str, local_scripts: Iterable[str]) -> bool:
    """Return whether an image's start script is called, and not a local script of that name."""
    for path in local_scripts:
        text = text.replace(path, "")
    return _IMAGE_START.search(text) is not None


def _reads_variables(script: str) -> bool:
    """Return whether a script starts a broker configured from all KAFKA_* variables."""
    return (
        "KAFKA_" in script
        and STARTS_KAFKA.search(script) is not None
        and _VARIABLES.search(script) is not None
    )


def _program(text: str) -> Program | None:
    if STARTS_KAFKA.search(text):
        return "kafka"
    if _ZOOKEEPER.search(text):
        return "zookeeper"
    for pattern, role in _PROGRAMS:
        if re.search(pattern, text):
            return role
    return None


def _one_off(line: str, text: str) -> Program | None:
    if _TOOL.search(text):
        return "tool"
    if _SHELL.match(line) or _ONE_OFF.search(text) or _ONE_OFF_SCRIPT.search(line):
        return "one_off"
    return None


def starts_server(command: str, family: Family | None) -> bool:
    """Return whether a simple command names a server's program or an image's start script."""
    if family is not None and family.runs_start_script(command):
        return True
    return any(pattern.search(command) for pattern in (_IMAGE_START, STARTS_KAFKA, _ZOOKEEPER))


def may_start_server(program: str) -> bool:
    """Return False for the programs that are known not to start a server."""
    return _NON_SERVER_PROGRAM.match(program) is None


def starts_no_server(start: Start) -> bool:
    """Return whether the command runs only programs that cannot start a server."""
    commands = shell.commands(start.text.or_else(""))
    return not any(may_start_server(command.program) for command in commands)


def sourced_files(start: Start) -> Iterator[str]:
    """Yield the files that the command loads into its shell, except those of known images."""
    text = start.text.or_else("")
    if "source " not in text and ". " not in text:
        return
    for command in shell.commands(text):
        if command.program in ("source", "."):
            yield from (path for path in command.words[1:2] if not path.startswith(_LIBRARIES))


def custom_scripts(start: Start) -> Iterator[str]:
    """Yield the shell scripts that the command runs, except those of Kafka and ZooKeeper."""
    for command in shell.commands(start.text.or_else("")):
        path = next((word for word in command.words if not _SHELL.match(word)), "")
        if path.endswith((".sh", ".bash")) and not (_program(path) or _TOOL.search(path)):
            yield path


def is_image_script(path: str) -> bool:
    """Return whether a script is part of a known image."""
    return path.startswith(_LIBRARIES) or _IMAGE_START.search(path) is not None


def overrides(start: Start) -> Iterator[tuple[str, Value[str]]]:
    """Yield the unexpanded `--override key=value` options of a server's command line."""
    for override in read_overrides(start.text.or_else("")):
        yield override.key, _value(start, override.key, override.text, override.is_conditional)


def computed_listeners(text: str) -> str | None:
    """Return a list of listeners with a placeholder for each part that the shell computes.

    Return None for other text, and if the name of a listener is computed.
    """
    listeners = _COMPUTED_PART.sub(_as_placeholder, text)
    is_list = all(map(_LISTENER.fullmatch, split_list(listeners)))
    return listeners if is_list and "://" in listeners else None


def _as_placeholder(match: re.Match[str]) -> str:
    part = match[0]
    if part in ("'", '"'):
        return ""
    if part.startswith("${"):
        return part
    if part.startswith(("$(", "`")):
        command = part.removeprefix("$")[1:-1]
        return f"$({command})" if _SIMPLE_COMMAND.fullmatch(command) else HIDDEN_COMMAND
    return f"${{{part.removeprefix('$')}}}"


def _value(start: Start, name: str, text: str, is_conditional: bool) -> Value[str]:
    if is_conditional:
        return unknown(phrase("container.conditional-variable", name=name), *start.text.origins)
    return Value(text, start.text.origins)
