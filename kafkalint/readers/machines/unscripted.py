"""The notice for machines that are named for Kafka, and whose image may make them brokers."""

from collections.abc import Sequence

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.interpreters.stacks.resource import Resource, Stack, snake
from kafkalint.model.provisioning import without_keys
from kafkalint.readers.machines import LAUNCH_TYPES, MACHINE_TYPES, user_data, zones

_WORD = regex(r"[a-z]+")
_KAFKA = regex(r"kafka(?:broker|node|server|cluster)?s?")
# Nothing but its name says what such a machine is for, so these are conventional words.
_GENERIC = regex(r"this|main|default|ec|(?:broker|node|server|instance|vm|cluster)s?")
_OTHER_PURPOSE = regex(
    r"(?:client|producer|consumer|app|application|stream|tool|cli|admin|bastion|jump\w*|proxy|rest"
    r"|connect|connector|mirror\w*|mm|replicator|schema|registry|ksql\w*|ui|console|manager|cmak"
    r"|akhq|kafdrop|exporter|monitor\w*|prometheus|grafana|control|loadgen|zookeeper|zk|msk)s?"
)


def notice(stack: Stack) -> Notice | None:
    """Return one notice for all such machines of a stack, or None if it has none."""
    named = filter(_is_named_for_kafka, stack.of_type(*MACHINE_TYPES))
    machines = [machine for machine in named if not _has_script(machine)]
    if not machines:
        return None
    names = dict.fromkeys(without_keys(machine.address) for machine in machines)
    message = phrase("machine.unscripted", name=", ".join(names), size=_size(machines, stack))
    return Notice("skipped", machines[0].anchor.path, machines[0].anchor.line, message)


def _has_script(machine: Resource) -> bool:
    script = machine.value(*user_data.argument_path(machine))
    return script.is_unknown or bool(script.or_else(""))


def _is_named_for_kafka(machine: Resource) -> bool:
    modules, _, name = without_keys(machine.address).rpartition(".")
    words = _words(name)
    if all(map(_GENERIC.fullmatch, words)):
        words |= _words(modules)
    return any(map(_KAFKA.fullmatch, words)) and not any(map(_OTHER_PURPOSE.fullmatch, words))


def _words(name: str) -> set[str]:
    return set(_WORD.findall(snake(name)))


def _size(machines: Sequence[Resource], stack: Stack) -> Reason:
    if any(machine.uncertain or machine.type in LAUNCH_TYPES for machine in machines):
        return phrase("machine.count-unknown")
    count = phrase("machine.count", count=len(machines))
    located = [zone for machine in machines if (zone := zones.zone_of(machine, stack))]
    names = {zone.name for zone in located}
    scales = {zone.scale for zone in located}
    are_distinct = len(names) == 1 or (len(scales) == 1 and "" not in scales)
    if len(located) < len(machines) or not are_distinct:
        return count
    return phrase("machine.count-in-zones", machines=count, count=len(names))
