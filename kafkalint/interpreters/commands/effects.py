"""The effects of shell commands on the requirements. Unresolved values have no effect."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from kafkalint.core.regex import regex
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import (
    ADMIN_REQUIREMENTS,
    ADMIN_TOOLS,
    SERVER,
    STORAGE_TOOL,
    topics,
)
from kafkalint.interpreters.commands.calls import Call, is_resolved
from kafkalint.interpreters.commands.operations import alteration_of, alters_brokers, operation_of
from kafkalint.interpreters.commands.run import Script
from kafkalint.model.commands import CommandEffect, ResourceName
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

_REPLICATION_KEYS = ("default.replication.factor", "offsets.topic.replication.factor")
_PROTOCOL = regex(r"(?:\A|[,:])\s*(PLAINTEXT|SASL_PLAINTEXT)(?=://|\s*,|\Z)")
_IN_PLACE = regex(r"-[a-zA-Z0]{0,4}i|--in-?place")
_SUBSTITUTION = regex(r"(?:/[^;]*/[!bn; ]*)?s([/|#,@%~])(?P<old>.{1,200}?)\1(?P<new>[^;\n]*)\1g?")
"""A script of sed with one substitution, after an optional selection of lines."""
_ASSIGNED_KEY = regex(r"(?<![\w.-])([\w.-]*+)=")
_HOST_VARIABLE = regex(r"ansible_\w+|(?:\w+_)?(?:id|index|ip|host)")
_IMAGE_KEY = regex(r"\W*(?:image|tag):")
_IMAGE_ASSIGNMENT = regex(r"[\w.-]*\.(?:image|tag) *=[^|]*")
_NAMED_WRITERS = ("echo", "printf", "cat", "sed", "awk", "envsubst", "grep", "yq")
"""Programs that reports name for a redirection. Any other first word could be a secret."""
_COMPARISON = regex(r"(?<!\S)\S++\s(?:[=!]?=|=~|-eq|-ne|-[gl][et])\s\S+|\bcase\s\S+")
_NODE_IDENTITY = regex(
    r"(?i)host|pod|node|ordinal|index|first|(?<![a-z])(?:id|ip)(?![a-z])|\A[\"']?(?:[\w.-]*-)?\d+\b"
)
"""A variable that identifies a node, or the pod's name or ordinal that has replaced it."""

_KUBECTL_EDITS = ("patch", "edit", "scale", "set")
_KUBECTL_VALUE_OPTIONS = frozenset(
    "-n --namespace --context --kubeconfig --type -p --patch --patch-file --replicas "
    "-l --selector -c --containers -o --output -f --filename".split()
)
_KIND_ALIASES = {
    "k": "kafka",
    "knp": "kafkanodepool",
    "kt": "kafkatopic",
    "sts": "statefulset",
    "deploy": "deployment",
    "cm": "configmap",
    "hr": "helmrelease",
}
MEMORY_FILE_SYSTEM = regex(r"(?:-t|--types=)?(?:tmpfs|ramfs)")
_MOUNT_VALUE_OPTIONS = ("-t", "--types", "-o", "--options")
_MSK_EDITS = ("update-cluster-configuration", "update-security", "update-broker-count")


def script_effects(
    script: Script, may_matter: Callable[[str], object] | None = None
) -> Iterator[CommandEffect]:
    """Yield the effects of a script's commands, or only of those whose text `may_matter`."""
    for call in dict.fromkeys(script.runs(may_matter)) if may_matter else script.calls:
        readings = [call]
        if call.program in ADMIN_TOOLS:
            readings += call.guessed()
        effects = (effect_of(reading, call.origin) for reading in readings)
        yield from filter(None, dict.fromkeys(effects))


def effect_of(call: Call, origin: Origin) -> CommandEffect | None:
    """Return the effect of a call, or None if it cannot affect a cluster."""
    effect = CommandEffect(
        call.program,
        origin,
        operation=operation_of(call, origin),
        alteration=alteration_of(call, origin),
    )
    if call.program in ADMIN_TOOLS and call.is_cut:
        return replace(effect, breaks=ADMIN_REQUIREMENTS)
    return _with_arguments(effect, call) or (effect if effect.operation else None)


def _with_arguments(effect: CommandEffect, call: Call) -> CommandEffect | None:
    if call.program == STORAGE_TOOL and "format" in call.arguments:
        return _with_format(effect, call)
    if call.program == "kafka-acls":
        return _with_acls(effect, call)
    if call.program == "kafka-topics" or topics.topic_name(call):
        return _with_topic(effect, call)
    if call.program == SERVER:
        operands = (word for word in call.arguments if not word.startswith("-"))
        keys = frozenset(topics.settings(call))
        effect = replace(effect, overridden_keys=keys, server_file=next(operands, ""))
        return _with_broker_settings(effect, call)
    if alters_brokers(call):
        return _with_broker_settings(effect, call)
    if call.program in ("kubectl", "oc"):
        return _with_kubernetes_edit(effect, call)
    if call.program == "aws" and not set(_MSK_EDITS).isdisjoint(call.arguments):
        return replace(effect, program="aws kafka", edited_resource=ResourceName("msk"))
    if call.program == "mount" and any(map(MEMORY_FILE_SYSTEM.fullmatch, call.arguments)):
        return _with_memory_path(effect, call)
    return _with_file_edit(effect, call)


def written_files(call: Call) -> tuple[Sequence[str], str]:
    """Return the files that a call writes or edits, and the file that it copies to them, or ""."""
    operands = [word for word in call.arguments if not word.startswith("-")]
    if call.program in ("cp", "mv", "ln") and len(operands) > 1:
        return operands[-1:], operands[-2]
    effect = _with_file_edit(CommandEffect(call.program, call.origin), call)
    is_copy = call.program == "cat" and len(operands) == 1
    return effect.edited_files if effect else (), operands[0] if is_copy else ""


def _with_memory_path(effect: CommandEffect, call: Call) -> CommandEffect | None:
    operands = [
        word
        for previous, word in pairwise(("", *call.arguments))
        if not word.startswith("-") and previous not in _MOUNT_VALUE_OPTIONS
    ]
    return replace(effect, memory_path=operands[-1]) if operands else None


def _with_format(effect: CommandEffect, call: Call) -> CommandEffect:
    is_standalone = not {"--standalone", "-s"}.isdisjoint(call.arguments)
    return replace(
        effect,
        server_file=call.value("--config", "-c"),
        is_standalone=is_standalone,
        starts_quorum=is_standalone and not _selects_node(call.branches),
    )


def _selects_node(branches: str) -> bool:
    """Return whether conditions distinguish the nodes. A test for a file is the same on all."""
    comparisons = _COMPARISON.findall(branches)
    if not comparisons:
        return "--no-initial-controllers" in branches
    return any(map(_NODE_IDENTITY.search, comparisons))


def _with_acls(effect: CommandEffect, call: Call) -> CommandEffect:
    """Add the grants to `User:*`. AclCommand defaults to all hosts and all operations."""
    arguments = call.arguments
    hosts = call.values("--allow-host") or ["*"]
    is_for_everybody = "User:*" in call.values("--allow-principal") and "*" in hosts
    if "--add" not in arguments or not is_for_everybody:
        return effect

    operations = {operation.lower() for operation in call.values("--operation")}
    if "--producer" in arguments:
        operations.add("write")
    if "--consumer" in arguments:
        operations.add("read")
    if not operations or "all" in operations:
        operations = {"read", "write", "alter"}

    if "--cluster" in arguments and not operations.isdisjoint(("alter", "clusteraction")):
        return replace(effect, breaks=("acls",))
    is_literal = call.value("--resource-pattern-type").lower() in ("", "literal")
    if is_literal and "*" in call.values("--topic"):
        return replace(effect, public_operations=frozenset(operations & {"read", "write"}))
    return effect


def _with_topic(effect: CommandEffect, call: Call) -> CommandEffect:
    name = topics.topic_name(call)
    return replace(
        effect,
        topic=name if is_resolved(name) else "",
        replicas=_positive(topics.replication_factor(call)),
        min_isr=_positive(topics.settings(call).get(topics.MIN_ISR, "")),
    )


def _with_broker_settings(effect: CommandEffect, call: Call) -> CommandEffect:
    if has_unresolved_key(call):
        return replace(effect, breaks=REQUIREMENT_IDS)
    settings = topics.settings(call)
    breaks: list[RequirementId] = []
    for key, text in settings.items():
        breaks += _broken_by_setting(key, text)
    factors = [_positive(settings.get(key, "")) for key in _REPLICATION_KEYS]
    return replace(
        effect,
        replicas=min(filter(None, factors), default=None),
        min_isr=_positive(settings.get(topics.MIN_ISR, "")),
        breaks=tuple(breaks),
    )


def has_unresolved_key(call: Call) -> bool:
    """Return whether an `--override` may set any key."""
    keys = [entry.partition("=")[0] for entry in call.values("--override")]
    return not all(map(is_resolved, keys))


def _broken_by_setting(key: str, text: str) -> tuple[RequirementId, ...]:
    if key in ("listeners", "listener.security.protocol.map"):
        protocols = _PROTOCOL.findall(text)
        if "PLAINTEXT" in protocols:
            return ("tls", "authentication")
        return ("tls",) if protocols else ()
    if key.endswith("ssl.client.auth") and text in ("none", "requested"):
        return ("authentication",)
    if (key, text) in (("allow.everyone.if.no.acl.found", "true"), ("authorizer.class.name", "")):
        return ("acls",)
    if key in ("log.dirs", "log.dir") and text.startswith("/tmp/"):
        return ("storage",)
    return ()


def _positive(text: str) -> int | None:
    number = whole_number(text)
    return number if number is not None and number > 0 else None


def _with_kubernetes_edit(effect: CommandEffect, call: Call) -> CommandEffect | None:
    operands = _kubectl_operands(call.arguments)
    if not operands or operands[0] not in _KUBECTL_EDITS:
        return None
    patch = call.value("-p", "--patch")
    if "metadata" in patch and "spec" not in patch:
        return None  # It changes only labels, annotations or finalizers.
    verb, *target = operands
    effect = replace(effect, program=f"{call.program} {verb}")
    if manifest := call.value("-f", "--filename"):
        return replace(effect, edited_files=(manifest,))
    if verb == "set":
        target = target[1:]  # after `env` or `image`
    if not target:
        return None

    qualified_kind, _, name = target[0].partition("/")
    if not name and len(target) > 1:
        name = target[1]
    kind = qualified_kind.lower().partition(".")[0]
    kind = _KIND_ALIASES.get(kind) or kind.removesuffix("s")
    return replace(effect, edited_resource=ResourceName(kind, name if is_resolved(name) else ""))


def _kubectl_operands(arguments: Sequence[str]) -> list[str]:
    operands = []
    previous = ""
    for argument in arguments:
        if not argument.startswith("-") and previous not in _KUBECTL_VALUE_OPTIONS:
            operands.append(argument)
        previous = argument
    return operands


def _with_file_edit(effect: CommandEffect, call: Call) -> CommandEffect | None:
    program = call.program
    operands = tuple(word for word in call.arguments if not word.startswith("-"))
    is_in_place = any(map(_IN_PLACE.match, call.arguments))
    if is_in_place and _only_fills_in(operands):
        return None
    if program in ("cp", "mv") and len(operands) > 1 and operands[-1].endswith(".properties"):
        return replace(effect, edited_files=operands[-1:], copied_file=operands[-2])
    if program == "tee" or (program in ("sed", "perl", "yq") and is_in_place):
        return replace(effect, edited_files=operands)
    if program == "crudini" and "--get" not in call.arguments:
        return replace(effect, edited_files=operands[:1])
    if call.outputs and not _only_appends_password(call):
        return _with_redirection(effect, call, operands)
    return None


def _only_appends_password(call: Call) -> bool:
    """Return whether it adds one password to a file, on which no requirement depends."""
    if not call.command.appends or call.program not in ("echo", "printf"):
        return False
    keys = _ASSIGNED_KEY.findall(" ".join(call.arguments).replace("\\n", " "))
    match call.arguments:
        case [template, key, _] if template.replace("\\n", "") == "%s=%s":
            keys = [key]
    return len(keys) == 1 and keys[0].lower().endswith("password")


def _with_redirection(effect: CommandEffect, call: Call, operands: Sequence[str]) -> CommandEffect:
    words = (call.program, *operands)
    is_copy = words[-2:-1] == ("cat",) and words[-1].endswith(".properties")
    return replace(
        effect,
        program=call.program if call.program in _NAMED_WRITERS else ">",
        edited_files=call.outputs,
        copied_file=words[-1] if is_copy else "",
        may_add_host=call.program == "echo" and call.command.appends and _is_host(operands),
    )


def _is_host(operands: Sequence[str]) -> bool:
    """Return whether a line is a host whose variables are unresolved or only identify it."""
    host, *assignments = " ".join(operands).split() or ["["]
    if "=" in host or host.startswith("["):
        return False
    for assignment in assignments:
        name, equals, text = assignment.partition("=")
        if not equals or (is_resolved(text) and not _HOST_VARIABLE.fullmatch(name)):
            return False
    return True


def _only_fills_in(operands: Sequence[str]) -> bool:
    """Return whether an edit sets only images and placeholders, which no requirement uses."""
    expressions = [word for word in operands[:-1] if word not in ("", "e", "eval")]
    return bool(expressions) and all(map(_fills_in, expressions))


def _fills_in(expression: str) -> bool:
    substitution = _SUBSTITUTION.fullmatch(expression)
    if substitution is None:
        return _IMAGE_ASSIGNMENT.fullmatch(expression) is not None
    adds_setting = "=" in substitution["new"] or "\\n" in substitution["new"]
    replaced = substitution["old"].replace("\\", "")
    is_placeholder = placeholder(replaced) == replaced
    return not adds_setting and (is_placeholder or _IMAGE_KEY.match(replaced) is not None)
