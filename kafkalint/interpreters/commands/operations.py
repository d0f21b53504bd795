"""The calls of Kafka's tools that change what a running cluster already has."""

from itertools import pairwise

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import topics
from kafkalint.interpreters.commands.calls import Call, is_resolved
from kafkalint.model.commands import PARTITIONS, Alteration, Operation
from kafkalint.model.fingerprint import digest

CHANGING_TOOL = regex(
    r"kafka-(?:topics|configs|acls|delete-records|(?:consumer|share|streams)-groups|features"
    r"|reassign-partitions|leader-election|streams-application-reset)|\brpk\b"
)
_HARMLESS_OPTIONS = frozenset(
    "--create --list --describe --generate --dry-run --help --version".split()
)
_HARMLESS_SUBCOMMANDS = frozenset("create list describe info health produce consume".split())
_CONNECTION_OPTIONS = ("--bootstrap-server", "--zookeeper", "--command-config", "--brokers")
_NARROW_OPERATIONS = frozenset("read write create describe describeconfigs idempotentwrite".split())
_WIDE_ARGUMENTS = frozenset("--remove --deny-principal --cluster User:*".split())


def operation_of(call: Call, origin: Origin) -> Operation | None:
    """Return what a call changes; None if it only reads, creates a topic or runs another tool."""
    if not CHANGING_TOOL.fullmatch(call.program) or _is_harmless(call):
        return None
    operation = Operation(call.program, origin, _digest(call))
    if call.program == "kafka-acls":
        return operation._replace(is_narrow_grant=_is_narrow_grant(call))
    if call.program == "kafka-topics" and "--delete" in call.arguments:
        name = call.value("--topic")
        return operation._replace(deleted_topic=name if topics.is_name(name) else "")
    if call.program != "kafka-configs" or call.value("--delete-config", "--add-config-file"):
        return operation
    settings = topics.settings(call)
    if name := topics.topic_name(call):
        if all(map(is_resolved, (name, *call.values("--add-config")))):
            return operation._replace(altered_topic=name, settings=tuple(settings.items()))
    elif settings and all(key.startswith("SCRAM-") for key in settings):
        return operation._replace(user=call.value("--user", "--entity-name"))
    return operation


def alteration_of(call: Call, origin: Origin) -> Alteration | None:
    """Return the settings of topics or brokers that a call changes, if it changes any."""
    if call.program not in ("kafka-topics", "kafka-configs") or "--alter" not in call.arguments:
        return None
    name = topics.topic_name(call)
    if not name and not alters_brokers(call):
        return None
    topic = (name if topics.is_name(name) else "") if name else None

    keys = set(topics.settings(call))
    for listed in call.values("--delete-config"):
        keys.update(listed.split(","))
    if call.value("--partitions"):
        keys.add(PARTITIONS)
    entries = call.values("--add-config") + call.values("--config")
    has_open_entry = any(not is_resolved(entry.partition("=")[0]) for entry in entries)
    is_open = not keys or has_open_entry or not all(map(is_resolved, keys))
    changed = None if is_open else frozenset(keys)
    return Alteration(call.program, origin, topic, changed, call.is_conditional)


def alters_brokers(call: Call) -> bool:
    """Return whether it is a call of kafka-configs for one broker or for all."""
    if call.program != "kafka-configs":
        return False
    if "--broker-defaults" in call.arguments or call.value("--broker"):
        return True
    return call.value("--entity-type") == "brokers"


def _is_harmless(call: Call) -> bool:
    if call.program in ("rpk", "kafka-features"):
        return not _HARMLESS_SUBCOMMANDS.isdisjoint(call.arguments)
    return not _HARMLESS_OPTIONS.isdisjoint(call.arguments)


def _digest(call: Call) -> str:
    """Return the hash of what a call does, however it connects."""
    words = [call.program]
    for previous, word in pairwise(("", *call.arguments)):
        if previous not in _CONNECTION_OPTIONS and not word.startswith(_CONNECTION_OPTIONS):
            words.append(word)
    return digest("\n".join(words))


def _is_narrow_grant(call: Call) -> bool:
    """Return whether it lets named users use named topics. AclCommand defaults to `All`."""
    operations = {operation.lower() for operation in call.values("--operation")}
    has_role = "--producer" in call.arguments or "--consumer" in call.arguments
    if not (operations or has_role) or not operations <= _NARROW_OPERATIONS:
        return False
    words = {part for argument in call.arguments for part in argument.split("=")}
    has_named_topics = all(map(topics.is_name, call.values("--topic")))
    return "--add" in words and words.isdisjoint(_WIDE_ARGUMENTS) and has_named_topics
