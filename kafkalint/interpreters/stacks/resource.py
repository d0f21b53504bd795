"""A resource and its arguments, in the names and shapes of Terraform's providers.

Arguments are `Value`s all the way down: text, numbers, booleans, None (null), a tuple of
Values, a dict of Values, or a `Reference`. A nested block is a tuple of dicts, one for each
time it is written, as in Terraform's own JSON.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from heapq import merge
from typing import Any, NamedTuple

from kafkalint.core.errors import ReasonError
from kafkalint.core.missing_inputs import InputKind
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import lacking, not_set_here
from kafkalint.core.values import Origin, Value, absent, all_origins, unknown
from kafkalint.model.kinds import Guard
from kafkalint.model.provisioning import ModuleRelease, StackState, Trigger, without_keys

MAX_ORIGINS = 12
_BREAK = regex(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])")
_DATA_SOURCE = regex(r"(?:module\.[\w-]++\.)*+data\.")
_NAME_ARGUMENTS = frozenset({"name", "cluster_name", "display_name", "topic_name"})
_WORDS = (("CloudWatch", "Cloudwatch"), ("cloudWatch", "cloudwatch"))


@cache
def snake(name: str) -> str:
    """Convert PascalCase or camelCase to snake_case, treating CloudWatch as one word."""
    for word, spelling in _WORDS:
        name = name.replace(word, spelling)
    return _BREAK.sub("_", name).lower()


@dataclass(frozen=True, slots=True)
class Reference:
    """An attribute of another resource, whose value is known only after creation."""

    address: str  # of a resource of the same stack
    attribute: str = ""  # "arn", "id"; "" for the whole; "a|b" for one of several

    def __str__(self) -> str:
        return f"{self.address}.{self.attribute}" if self.attribute else self.address


@dataclass(frozen=True)
class Endpoints:
    """What the addresses of a cluster prove, although they determine none of its arguments."""

    min_brokers: int = 0
    plaintext: Origin | None = None  # an address with the plaintext port


class Resource(Record):
    """A resource with a unique `address`.

    `incomplete_reason` is the reason why missing arguments may be set elsewhere. `related` are
    other places that determine it (the module's call, a variable's definition). `identities` are
    its ARN, ID and names, by which other resources refer to it.
    """

    type: str  # "aws_msk_cluster"
    address: str  # "module.kafka.aws_msk_cluster.this[0]"
    anchor: Origin
    arguments: dict[str, Value[Any]] = field(default_factory=dict)
    incomplete_reason: Reason = NO_REASON
    related: tuple[Origin, ...] = ()
    identities: tuple[str, ...] = ()
    guards: dict[Guard, Value[bool]] = field(default_factory=dict)
    """Protections against accidental deletion: "prevent_destroy", "retain"."""
    ignored_changes: str | None = None
    """The paths in `ignore_changes`, as text; None if the tool has no such list."""
    triggers: tuple[Trigger, ...] = ()
    uncertain: Reason = NO_REASON
    """Why it may not exist at all (`count = var.create`); "" if it certainly exists."""
    repetitions: dict[str, Value[object]] = field(default_factory=dict)
    """Its unknown "count", "for_each" or "enabled", and under "module" that of a call above it."""
    is_counted: bool = False
    """Whether a `count` or `for_each` sets its number of instances, rather than switches it on."""
    module: ModuleRelease | None = None  # the remote module that declares it
    state: StackState = StackState()  # that of its stack, set when clusters are built
    endpoints: Endpoints = Endpoints()
    expressions: dict[str, str] = field(default_factory=dict)
    """The source of unknown arguments, where the same source in a stack gives the same value."""
    destination: dict[str, Value[object]] = field(default_factory=dict)
    """Where it is deployed, by a path such as "provider.region" or "backend.s3.key"."""
    provider: dict[str, Value[object]] = field(default_factory=dict)
    """Of a topic or an ACL: its "provider", and arguments such as "provider.kafka_id"."""

    @property
    def places(self) -> tuple[Origin, ...]:
        """The origins of the resource and of related definitions."""
        return tuple(dict.fromkeys((self.anchor, *self.related)))

    def value(self, *path: str) -> Value[object]:
        """Return the argument at `path`, following the first block of each name.

        A missing argument, or null, is absent; its origins are the closest existing block and the
        call of the module, where it could be set. Arguments below an unknown value are unknown.
        """
        current: Value[object] = Value(self.arguments, (self.anchor,))
        for name in path:
            if not current.is_known:
                return self._absent(current) if current.is_absent else current
            member = _member(current.data, name)
            if member is None:
                is_unset = current.data is None or current.data == ()
                if self.incomplete_reason and not is_unset:
                    return unknown(not_set_here(name, self.incomplete_reason), *current.origins)
                return self._absent(current)
            current = member if member.origins else member.at(current.origins)
        is_missing = current.is_absent or (current.is_known and current.data is None)
        return self._absent(current) if is_missing else current

    def _absent(self, parent: Value[object]) -> Value[object]:
        return absent(*dict.fromkeys((*parent.origins, *self.related)))

    def blocks(self, *path: str) -> tuple[Value[dict[str, Value[Any]]], ...]:
        """Return all blocks at `path`, with one unknown Value if they are not known.

        Values that are not blocks are unknown as well.
        """
        argument = self.value(*path)
        if argument.is_unknown:
            return (argument.propagate(),)
        if argument.is_absent:
            return ()
        blocks = argument.data if isinstance(argument.data, tuple) else (argument,)
        return tuple(_as_block(block) for block in blocks)

    def has(self, *path: str) -> bool:
        """Return whether something is set at `path`, even if it is unknown."""
        return not self.value(*path).is_absent


@dataclass(frozen=True)
class Provisioning:
    """A provisioner or a run of Ansible, which can change anything on machines.

    Attributes:
        name: "file", "remote-exec" or "Ansible".
        address: The resource that it connects to, without instance keys; "" if it may be any.
    """

    name: str
    origin: Origin
    address: str = ""


class Alternative(NamedTuple):
    """The value of a map's entry or a conditional's branch. The key "" stands for all others."""

    key: str
    value: Value[object]
    is_selected: bool


class Stack(Record):
    """The resources of one root module, template, Pulumi stack or account.

    `name` and `anchor` identify clusters without a resource, such as an external cluster whose
    topics are defined here. `incomplete_reason` is the reason why there may be more resources.
    `outputs` are Terraform outputs, each with a `value` argument.
    """

    name: str
    anchor: Origin
    resources: tuple[Resource, ...] = ()
    files: tuple[str, ...] = ()
    incomplete_reason: Reason = NO_REASON
    outputs: tuple[Resource, ...] = ()
    environment: str = ""  # as a parameter or the name of a Pulumi stack declares it
    enabled_by: tuple[str, ...] = ()  # the parameters whose defaults were inverted
    state: StackState = StackState()
    defaults: Mapping[Origin, str] = field(default_factory=dict)
    """The name of each variable or parameter, by the location of its default.

    A `dynamic` block that has no instance because of a default is listed with that variable too.
    """
    provisioning: tuple[Provisioning, ...] = ()
    secrets: frozenset[str] = frozenset()  # the values that reports must not show
    other_blocks: Mapping[str, Callable[[], Resource]] = field(default_factory=dict)
    """What arguments can refer to besides `resources`, by address. Few need to be evaluated."""
    expressions_at: Callable[[Sequence[Origin]], list[str]] = field(default=lambda origins: [])
    """Returns the source of an unknown value, which shows whether a change edits it."""
    alternatives: Callable[[str], list[tuple[str, Alternative]]] = field(default=lambda address: [])
    """Returns what the arguments of a resource may select, each with the argument's path."""
    _by_type: dict[str, list[tuple[int, Resource]]] = field(init=False)
    _named: dict[tuple[str, object], tuple[int, Resource]] = field(init=False)

    def __post_init__(self) -> None:
        by_type: dict[str, list[tuple[int, Resource]]] = {}
        named: dict[tuple[str, object], tuple[int, Resource]] = {}
        for numbered in enumerate(self.resources):
            resource = numbered[1]
            by_type.setdefault(resource.type, []).append(numbered)
            for name in (Reference(resource.address), *resource.identities):
                named.setdefault((resource.type, name), numbered)
        object.__setattr__(self, "_by_type", by_type)
        object.__setattr__(self, "_named", named)

    def of_type(self, *types: str) -> Iterator[Resource]:
        """Return the resources of any of `types`, in order."""
        numbered = merge(*(self._by_type.get(type_, ()) for type_ in types))
        return (resource for _, resource in numbered)

    def find(self, named: Value[object], *types: str) -> Resource | None:
        """Return the resource of `types` that a reference, ARN, ID or name identifies."""
        name = named.data if named.is_known else None
        if isinstance(name, Reference):
            name = Reference(name.address)
        elif not isinstance(name, str):
            return None
        candidates = [self._named[type_, name] for type_ in types if (type_, name) in self._named]
        return min(candidates)[1] if candidates else None


def is_data_source(address: str) -> bool:
    """Return whether an address is that of a Terraform data source."""
    return _DATA_SOURCE.match(without_keys(address)) is not None


def data_source_type(address: str) -> str:
    """Return the type of the Terraform data source at an address."""
    return without_keys(address).split(".")[-2]


def walk_values(value: Value[Any]) -> Iterator[Value[Any]]:
    """Yield the value and all nested values, depth first."""
    pending = [value]
    while pending:
        current = pending.pop()
        yield current
        if isinstance(current.known_part, dict):
            pending += reversed(current.known_part.values())
        elif isinstance(current.known_part, tuple):
            pending += reversed(current.known_part)


def default_variables(value: Value[Any], defaults: Mapping[Origin, str]) -> list[str]:
    """Return the variables of `Stack.defaults` that decide a value or one of its members."""
    names = []
    for member in walk_values(value):
        for origin in member.origins:
            names += [defaults[location] for location in origin.chain if location in defaults]
    return list(dict.fromkeys(names))


def without_empty_names(resource: Resource, stack: Stack) -> dict[str, Value[Any]]:
    """Return a resource's arguments, with `unless_left_empty` applied to its name."""
    arguments = resource.arguments
    keys = arguments.keys() & _NAME_ARGUMENTS
    return arguments | {key: unless_left_empty(arguments[key], stack) for key in keys}


def unless_left_empty(value: Value[Any], stack: Stack) -> Value[Any]:
    """Return a required text, or an unknown value if it is or starts with an empty default.

    Such a default stands for a value that whoever deploys must supply, as in "${var.name}-kafka".
    """
    text = value.or_else(None)
    if not isinstance(text, str) or text[:1] not in ("", "-"):
        return value
    variables = default_variables(value, stack.defaults)
    if not variables:
        return value
    reason = phrase("stack.empty-default", name=variables[0])
    name = variables[0].removeprefix("var.")
    return unknown(lacking(reason, InputKind.PARAMETER, name), *value.origins)


def map_values(value: Value[Any], change: Callable[[Value[Any]], Value[Any]]) -> Value[Any]:
    """Apply `change` recursively to all nested values and then to the value itself."""
    data = value.known_part
    if isinstance(data, dict):
        data = {key: map_values(item, change) for key, item in data.items()}
    elif isinstance(data, tuple):
        data = type(data)(map_values(item, change) for item in data)
    return change(value.with_known_part(data))


def used_at(value: Value[Any], *origins: Origin) -> Value[Any]:
    """Return the value with the locations of its use prepended to its origins."""
    return value.at(tuple(dict.fromkeys((*origins, *value.origins))))


def supplied_to(value: Value[Any], use: Origin, *others: Origin) -> Value[Any]:
    """Return the value as `used_at` does, for a use whose whole value it supplies."""
    return used_at(value, use.supplied_by(value.origins), *others)


def merge_alternatives(one: Value[Any], other: Value[Any], cause: Value[Any]) -> Value[Any]:
    """Merge two alternatives: equal parts stay known, others get the unknown reason of `cause`."""
    left = one.known_part
    right = other.known_part
    if one.is_known and other.is_known and isinstance(left, bool) == isinstance(right, bool):
        if isinstance(left, dict) and isinstance(right, dict) and left.keys() == right.keys():
            return one.with_data(
                {key: merge_alternatives(left[key], right[key], cause) for key in left}
            )
        if isinstance(left, tuple) and isinstance(right, tuple) and len(left) == len(right):
            pairs = zip(left, right, strict=True)
            return one.with_data(type(left)(merge_alternatives(*pair, cause) for pair in pairs))
        if left == right:
            return one
    return unknown(cause.reason, *all_origins((cause, one, other))[:MAX_ORIGINS])


class UnresolvedData(ReasonError, ValueError):
    """A part of a value is unknown, or a reference that only a deployment resolves."""


def plain(value: Value[Any]) -> Any:
    """Unwrap nested Values to plain data; raise UnresolvedData if any part is unknown."""
    if value.is_unknown or isinstance(value.data, Reference):
        raise UnresolvedData(value.reason)
    if isinstance(value.data, dict):
        return {key: plain(item) for key, item in value.data.items()}
    if isinstance(value.data, tuple):
        return [plain(item) for item in value.data]
    return value.data


def wrap(data: Any, *origins: Origin, sensitive: bool = False) -> Value[Any]:
    """Wrap plain data in nested Values with `origins`, keeping existing Values."""
    if isinstance(data, Value):
        return data
    if isinstance(data, dict):
        data = {str(key): wrap(item, *origins, sensitive=sensitive) for key, item in data.items()}
    elif isinstance(data, (list, tuple)):
        tuple_type = tuple if isinstance(data, list) else type(data)
        data = tuple_type(wrap(item, *origins, sensitive=sensitive) for item in data)
    return Value(data, origins, sensitive=sensitive)


def _as_block(value: Value[object]) -> Value[dict[str, Value[Any]]]:
    if not value.is_known:
        return value.propagate()
    if not isinstance(value.data, dict):
        return unknown(phrase("value.not-block"), *value.origins)
    return value.with_data(value.data)


def _member(data: object, name: str) -> Value[object] | None:
    if isinstance(data, Reference):
        return unknown(phrase("stack.after-creation", name=data.address))
    if isinstance(data, tuple) and data:
        first: Value[object] = data[0]
        member = _member(first.data, name) if first.is_known else first
        return member if member is None or member.origins else member.at(first.origins)
    return data.get(name) if isinstance(data, dict) else None


_NAMES = (
    *("arn", "id", "identifier", "key_id", "cluster_id"),
    *("name", "cluster_name", "service_name", "alarm_name", "topic_name", "display_name"),
)


def identities(arguments: Mapping[str, Value[Any]]) -> tuple[str, ...]:
    """Return the known ARN, ID and names among a resource's arguments."""
    values = (arguments.get(name) for name in _NAMES)
    texts = (value.data for value in values if value is not None and value.is_known)
    return tuple(dict.fromkeys(text for text in texts if isinstance(text, str) and text))


def referenced_name(value: Value[object]) -> str:
    """Return what a value refers to, or is unknown because of: "aws_msk_cluster.main.arn".

    Returns "" if no attribute, variable or other named object is the cause.
    """
    if isinstance(value.known_part, Reference):
        return str(value.known_part)
    reason = value.reason.parts[0]
    match reason.key:
        case "terraform.variable":
            return f"var.{reason.value('name')}"
        case "terraform.reference" | "terraform.terragrunt-reference":
            return f"{reason.value('root')}.{reason.value('name')}"
        case (
            "terraform.attribute"
            | "terraform.counted-by-variable"
            | "terraform.data-source"
            | "terraform.unknown"
            | "terraform.undeclared"
            | "stack.after-creation"
        ):
            return str(reason.value("name"))
    return ""


def of_type(resources: list[Resource], *types: str) -> list[Resource]:
    """Return the resources that have one of the types."""
    return [resource for resource in resources if resource.type in types]
