"""Recognition of scripts that set up a broker, as opposed to those that operate a known one."""

from collections.abc import Sequence
from posixpath import basename

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import SERVER, SERVER_FILES, jobs, setting_keys
from kafkalint.interpreters.commands.calls import Call
from kafkalint.interpreters.commands.effects import effect_of
from kafkalint.model.inputs import UnreadInput
from kafkalint.syntax import failures
from kafkalint.syntax.comments import without_comments
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Text

_UNPACKS = regex(r"(?i)\b(?:tar|unzip) ")
_START_WORDS = (SERVER, "kafka.Kafka", "systemctl")
_SERVICE_CALL = regex(r"service\s")
_SERVICE = regex(r"(?:confluent-)?kafka(?:-server|-broker)?(?:\.service)?|confluent-server")
_SERVICE_MANAGERS = frozenset({"systemctl", "service"})
_START_VERBS = frozenset({"start", "restart", "enable"})
_TEXT_WRITERS = frozenset({"cat", "echo", "printf", "tee"})
_UNPACKERS = frozenset({"tar", "unzip"})
_FILE_TRANSFERS = frozenset("cp mv ln install rsync scp curl wget gsutil envsubst".split())


def configures_and_starts_broker(text: Text) -> bool:
    """Return whether the commands in a file change a broker's property file and start Kafka."""
    return bool(_edits(_calls(text)))


def has_own_broker(text: Text) -> bool:
    """Return whether the commands in a file start Kafka with settings from no other file.

    They write the whole property file, or edit the sample of a release that they unpack.
    """
    calls = _calls(text)
    edits = _edits(calls)
    if not edits:
        return False
    if any(map(_takes_property_file, calls)):
        return False
    unpacks_release = any(not _UNPACKERS.isdisjoint(_words(call)) for call in calls)
    return unpacks_release or any(map(_replaces_text, edits))


def unread_edit(path: str, script: str) -> UnreadInput:
    """Return a machine's script as an input that may set any key, and changes those it names."""
    reason = phrase("container.script-edits", path=path)
    edited = setting_keys(without_comments(script))
    return UnreadInput(reason, phrase("advice.check-result"), edited=edited)


@failures.once
def _calls(text: Text) -> list[Call]:
    """Return the calls in a file, or none unless it mentions a property file and starts Kafka."""
    if ".properties" not in text.plain or not _may_start(text.plain):
        return []
    if jobs.is_read_by_line(text) and not _starts_broker(_runs(text, _may_start)):
        return []
    calls = _runs(text, _is_relevant)
    return calls if _starts_broker(calls) else []


def _runs(text: Text, is_relevant: jobs.ScriptFilter) -> list[Call]:
    return [call for script in jobs.scripts(text, is_relevant) for call in script.runs(is_relevant)]


def _may_start(script: str) -> bool:
    return any(word in script for word in _START_WORDS) or _SERVICE_CALL.search(script) is not None


def _is_relevant(script: str) -> bool:
    if has_keyword(script, ("kafka", "confluent", ".properties")):
        return True
    return has_keyword(script, ("tar ", "unzip ")) and _UNPACKS.search(script) is not None


def _words(call: Call) -> tuple[str, ...]:
    """Return the program with its arguments, because it may be a wrapper such as `sudo`."""
    return (call.program, *call.arguments)


def _starts_broker(calls: Sequence[Call]) -> bool:
    for call in calls:
        words = _words(call)
        starts_service = _SERVICE_MANAGERS.intersection(words) and _START_VERBS.intersection(words)
        if call.program == SERVER or (starts_service and any(map(_SERVICE.fullmatch, words))):
            return True
    return False


def _edits(calls: Sequence[Call]) -> list[Call]:
    """Return the calls that change the text of a broker's file, except by copying another."""
    names = set(SERVER_FILES)
    for call in calls:
        if call.program == SERVER:
            names.update(basename(word) for word in call.arguments if word.endswith(".properties"))

    edits = []
    for call in calls:
        effect = effect_of(call, Origin(""))
        if effect is None or effect.copied_file:
            continue
        if not names.isdisjoint(map(basename, effect.edited_files)):
            edits.append(call)
    return edits


def _takes_property_file(call: Call) -> bool:
    """Return whether a call may install a broker's file that the repository holds."""
    words = _words(call)
    if _FILE_TRANSFERS.isdisjoint(words):
        return False
    target = (*words, *call.outputs)[-1]
    if any(basename(target).startswith(f"{name}.") for name in SERVER_FILES):
        return False  # a backup
    return any(basename(word) in SERVER_FILES for word in (*words, *call.outputs))


def _replaces_text(edit: Call) -> bool:
    if edit.program == "tee":
        return {"-a", "--append"}.isdisjoint(edit.arguments)
    reads_file = "cat" in _words(edit) and _words(edit)[-1] != "cat"
    return (
        not _TEXT_WRITERS.isdisjoint(_words(edit)) and not edit.command.appends and not reads_file
    )
