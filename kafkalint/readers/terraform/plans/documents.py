"""The resource instances of Terraform plans and states, with their arguments and references.

Plans and shown states: https://developer.hashicorp.com/terraform/internals/json-format
State files (`terraform.tfstate`) are of format 4, which is that of Terraform 0.12 and later.

A plan lists the references of each expression but neither its operations nor its literals, so
`slice(aws_subnet.all[*].id, 0, 2)` looks like all subnets. References therefore only identify the
resource behind a value that the plan shows to exist. They never give the length of a list.
"""

import json
from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Literal, NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.errors import UnreadableError
from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, unknown
from kafkalint.interpreters.stacks.assembled_text import located_text
from kafkalint.interpreters.stacks.resource import Provisioning, Reference
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.readers.cloud.json_documents import as_list, get_path, load
from kafkalint.readers.machines import ANSIBLE, MACHINE_TYPES, provisioner_name
from kafkalint.syntax import json as json_nodes
from kafkalint.syntax import scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_STREAM = joined(
    ": ",
    (
        phrase("terraform.plan-events"),
        render_commands.plan(""),
    ),
)

type DocumentKind = Literal["plan", "state"]
type Path = tuple[str | int, ...]
"""An attribute path of names and block indexes."""
type SourceLocator = Callable[[Path], tuple[Origin, ...]]
"""A function that returns the Terraform source locations of an attribute path."""
_HIDDEN = phrase("terraform.sensitive")
_ZERO_IS_UNSET = frozenset({"datapoints_to_alarm", "period", "volume_throughput"})

_CLUSTER_SUFFIXES = ("msk_cluster", "msk_serverless_cluster", "kafka_cluster", "aiven_kafka")
_AFTER_APPLY = phrase("terraform.after-apply")
_LIST_AFTER_APPLY = phrase("terraform.list-after-apply")
_OWN_KEY = frozenset({"count.index", "each.key"})
_RESOURCE = regex(r"((?:data\.)?[a-z][\w-]*\.[\w-]+)(?:\[\"?([^\]]*?)\"?\])?(?:\.(\w+))?")
_NO_RESOURCE = frozenset({"local", "each", "count", "path", "terraform", "self"})
_STEP = regex(r"\[[^\]]{0,300}\]")
_MAX_DEPTH = 12


class ResourceInstance(NamedTuple):
    """A resource instance; `key` is its index and `values` are its attributes.

    `unknown` mirrors `values`, with true for attributes that are known only after apply. Each
    mask in `hidden` marks sensitive attributes in the same way.
    """

    address: str
    mode: str
    type: str
    name: str
    key: str | int | None
    values: dict[str, Any]
    unknown: Any = False
    hidden: tuple[Any, ...] = ()
    actions: tuple[Any, ...] = ()  # what a plan does with a deployed resource

    @property
    def local(self) -> str:
        """Its address in its module, without the index."""
        return f"{'data.' if self.mode == 'data' else ''}{self.type}.{self.name}"

    @property
    def module(self) -> str:
        """The address of its module."""
        return self.address.rpartition(self.local)[0].rstrip(".")


class Document(NamedTuple):
    """A parsed plan or state, with the root module's `configuration` if included."""

    kind: DocumentKind
    resources: list[ResourceInstance]
    configuration: Any = None
    incomplete_reason: Reason = NO_REASON
    prior: tuple[ResourceInstance, ...] = ()  # the deployed resources, if a plan changes any
    is_targeted: bool = False  # whether it leaves out resources, whose sources may differ


def read(text: Text) -> Document | None:
    """Parse a plan or state; None for other JSON. Raises SyntaxProblem and UnreadableError."""
    if '{"@level"' in text.content[:20]:  # and each line is a document
        raise UnreadableError(_STREAM, path=text.path, line=1)
    root = load(text)
    if "planned_values" not in root and any(
        map(_is_cluster, as_list(root.get("resource_changes")))
    ):
        raise UnreadableError(phrase("terraform.shortened-plan"), path=text.path, line=1)
    if root.keys() & {"format_version", "planned_values", "values"}:
        return _parse_show_output(root)
    version = root.get("version")
    if not isinstance(version, int) or not {"resources", "modules"} & root.keys():
        return None
    if version != 4:
        message = phrase(
            "terraform.old-state" if version < 4 else "terraform.new-state", version=version
        )
        raise UnreadableError(message, path=text.path, line=1)
    instances = (
        instance for item in as_list(root.get("resources")) for instance in _instances(item)
    )
    return Document("state", [*instances])


def _is_cluster(data: object) -> bool:
    return _is_wanted(data) and str(get_path(data, "type")).endswith(_CLUSTER_SUFFIXES)


def _is_wanted(data: Any) -> bool:
    """Return whether a resource can matter to a Kafka cluster."""
    if not isinstance(data, dict) or data.get("deposed_key"):
        return False
    resource_type = str(data.get("type"))
    supported = json_table("cloud", "terraform.json")
    if data.get("mode") == "data":
        return resource_type in supported["data"]
    prefixes = filter(None, (platform.resource_prefix for platform in all_platforms()))
    return (
        resource_type.startswith((*prefixes, *supported["prefixes"]))
        or resource_type in supported["types"]
        or resource_type in MACHINE_TYPES
    )


def _parse_show_output(root: dict[str, Any]) -> Document:
    changes = {
        data.get("address"): data["change"]
        for data in as_list(root.get("resource_changes"))
        if _is_wanted(data) and isinstance(data.get("change"), dict)
    }
    resources = []
    for instance in _module_instances(
        get_path(root.get("planned_values", root.get("values")), "root_module")
    ):
        change = changes.get(instance.address, {})
        hidden = (*instance.hidden, change.get("after_sensitive"))
        resources.append(instance._replace(unknown=change.get("after_unknown"), hidden=hidden))
    planned = {resource.address for resource in resources}
    deployed = _module_instances(get_path(root, "prior_state", "values", "root_module"))
    omitted = [instance for instance in deployed if instance.address not in planned]
    resources += [instance for instance in omitted if instance.mode == "data"]
    untouched = _untouched(root, omitted, changes) if changes else []
    resources += untouched
    prior = (*_prior_instances(root), *untouched)
    return Document(
        "state" if "values" in root else "plan",
        resources,
        get_path(root, "configuration", "root_module"),
        phrase("terraform.plan-unfinished") if _is_unfinished(root) else NO_REASON,
        prior if any(instance.actions != ("no-op",) for instance in prior) else (),
        is_targeted=bool(untouched),
    )


def _is_unfinished(root: dict[str, Any]) -> bool:
    """Return whether a plan failed, or leaves a relevant resource for a later one (plan.go)."""
    deferred = (get_path(item, "resource_change") for item in as_list(root.get("deferred_changes")))
    return root.get("errored") is True or any(map(_is_wanted, deferred))


def _untouched(
    root: dict[str, Any], omitted: Iterable[ResourceInstance], changed: Container[str]
) -> list[ResourceInstance]:
    """Return the deployed resources that stay because `-target` or `-exclude` leaves them out."""
    if _is_unfinished(root):
        return []  # Their changes may be missing.
    return [
        instance._replace(actions=("no-op",))
        for instance in omitted
        if instance.mode != "data" and instance.address not in changed
    ]


def _prior_instances(root: dict[str, Any]) -> Iterator[ResourceInstance]:
    """Yield the deployed resources of a plan, at the addresses to which it moves them."""
    for data in as_list(root.get("resource_changes")):
        values = get_path(data, "change", "before")
        if _is_wanted(data) and isinstance(values, dict) and not data.get("deposed"):
            change = data["change"]
            instance = _shown_instance(data, values, change.get("before_sensitive"))
            yield instance._replace(actions=tuple(as_list(change.get("actions"))))


def _module_instances(root_module: Any) -> Iterator[ResourceInstance]:
    """Yield the resources of a module and of those within it."""
    pending = [root_module]
    for module in pending:  # grows while it runs
        pending += as_list(get_path(module, "child_modules"))
        for data in as_list(get_path(module, "resources")):
            if _is_wanted(data) and isinstance(data.get("values"), dict):
                yield _shown_instance(data, data["values"], data.get("sensitive_values"))


def _shown_instance(
    data: dict[str, Any], values: dict[str, Any], sensitive_mask: object
) -> ResourceInstance:
    """Convert a resource in the output of `terraform show -json`."""
    return ResourceInstance(
        address=str(data.get("address", "")),
        mode=str(data.get("mode", "")),
        type=str(data.get("type", "")),
        name=str(data.get("name", "")),
        key=data.get("index"),
        values=values,
        hidden=(sensitive_mask,),
    )


def _instances(resource: Any) -> Iterator[ResourceInstance]:
    """Yield every instance of a resource of a state file."""
    if not _is_wanted(resource):
        return
    mode, resource_type, name = (str(resource.get(field, "")) for field in ("mode", "type", "name"))
    prefix = f"{resource['module']}." if resource.get("module") else ""
    for data in as_list(resource.get("instances")):
        values = get_path(data, "attributes")
        if isinstance(values, dict) and "deposed" not in data:
            index = data.get("index_key")
            key = f"[{json.dumps(index, ensure_ascii=False)}]" if index is not None else ""
            instance = ResourceInstance(
                "", mode, resource_type, name, index, values, hidden=(_sensitive_mask(data),)
            )
            yield instance._replace(address=f"{prefix}{instance.local}{key}")


def _sensitive_mask(instance: dict[str, Any]) -> dict[str | int, object]:
    """Return a mask of an instance's sensitive attributes, with lists keyed by index."""
    mask: dict[str | int, object] = {}
    for raw_path in as_list(instance.get("sensitive_attributes")):
        if path := _attribute_path(raw_path):
            _add_to_mask(mask, path)
    return mask


def _attribute_path(raw_path: object) -> Path:
    """Parse a path of a state file, up to a step that is no name or index, as into a set."""
    steps = raw_path if isinstance(raw_path, list) else [raw_path]
    path = []
    for step in steps:
        key = get_path(step, "value")
        if isinstance(key, dict):
            key = key.get("value")
        if not isinstance(key, (str, int)):
            break
        path.append(key)
    return tuple(path)


def _add_to_mask(mask: dict[str | int, Any], path: Path) -> None:
    for step in path[:-1]:
        if mask.get(step) is True:
            return
        mask = mask.setdefault(step, {})
    mask[path[-1]] = True


# Arguments.


def planned_arguments(text: Text, address: str, locate: SourceLocator) -> Value[Any]:
    """Return all attributes of the object in `text`; null means not set."""
    return _ArgumentConverter(address, locate).value(json_nodes.read(text), (), ())


class _ArgumentConverter(NamedTuple):
    """A converter of the JSON attributes of the resource at `address` to Values."""

    address: str
    locate: SourceLocator

    def value(self, node: Node, path: Path, origins: tuple[Origin, ...]) -> Value[Any]:
        """Convert the node at an attribute path. A block in a list has no `origins`."""
        if isinstance(node, Mapping):
            return self._block(node, path, origins)
        if isinstance(node, Sequence):
            return self._list(node, path, origins)
        assert isinstance(node, Scalar)
        return self._scalar(node, path, origins)

    def _block(self, node: Mapping, path: Path, origins: tuple[Origin, ...]) -> Value[Any]:
        members = {}
        for entry in node:
            member_path = (*path, entry.key.text)
            in_json = entry.origin._replace(logical=logical_path(self.address, member_path))
            member = self.value(entry.value, member_path, (*self.locate(member_path), in_json))
            if member.data is not None:
                members[entry.key.text] = member
        json_origin = Origin(node.path, node.span, logical_path(self.address, path))
        return Value(members, origins or self.locate(path) or (json_origin,))

    def _list(self, node: Sequence, path: Path, origins: tuple[Origin, ...]) -> Value[Any]:
        items = []
        for index, item in enumerate(node.items):
            item_origins = origins if isinstance(item, Scalar) else ()
            items.append(self.value(item, (*path, index), item_origins))
        return Value(tuple(items), origins)

    def _scalar(self, node: Scalar, path: Path, origins: tuple[Origin, ...]) -> Value[Any]:
        data = scalar.data(node)
        name = path[-1] if path else ""
        is_zero = data == 0 and data is not False
        if data == "" or (is_zero and name in _ZERO_IS_UNSET):
            return Value(None, origins)  # Providers store these for an attribute that is not set.
        if not isinstance(data, str):
            return Value(data, origins)
        text = located_text(node, data, logical_path(self.address, path))
        return Value(text, origins, sensitive=isinstance(name, str) and is_sensitive(name))


def apply_mask(
    value: Value[Any], shape: Any, change: Callable[[Value[Any], Path], Value[Any]], path: Path = ()
) -> Value[Any]:
    """Apply `change` to every part of the value where the parallel structure `shape` is true."""
    if shape is True:
        return change(value, path)
    data = value.known_part
    if isinstance(shape, dict) and isinstance(data, dict):
        missing: Value[Any] = Value(None, value.origins)
        for name, inner in shape.items():
            part = apply_mask(data.get(name, missing), inner, change, (*path, name))
            if part is not missing and not part.is_absent:
                data = {**data, name: part}
        return value.with_known_part(data)
    if isinstance(shape, (dict, list)) and isinstance(data, tuple):
        by_index = dict(enumerate(shape)) if isinstance(shape, list) else shape
        items = (
            apply_mask(item, by_index.get(index), change, (*path, index))
            for index, item in enumerate(data)
        )
        return value.with_known_part(tuple(items))
    return value


def hidden(value: Value[Any], _: Path) -> Value[Any]:
    """Return the unknown value that replaces a sensitive attribute."""
    return Value(None, value.origins, Provenance.UNKNOWN, _HIDDEN, True)


def logical_path(address: str, path: Path) -> str:
    """Format an attribute path as Terraform does: "aws_x.this.ingress[0].from_port"."""
    logical = address
    for step in path:
        logical += f"[{step}]" if isinstance(step, int) else f".{step}"
    return logical


# References.


@dataclass(frozen=True)
class _Candidate:
    """A resource instance that an expression refers to, and may or may not select.

    Attributes:
        is_named: Whether the argument itself names this instance and its attribute, rather than
            a variable, an output or all instances of the resource.
    """

    instance: ResourceInstance
    attribute: str
    is_named: bool

    @property
    def reference(self) -> Value[object]:
        return Value(Reference(self.instance.address, self.attribute))

    @property
    def is_computed(self) -> bool:
        return self.instance.values.get(self.attribute) is None


class References:
    """All expressions of a plan's configuration, and the planned instances."""

    def __init__(self, configuration: Any, planned: Iterable[ResourceInstance]) -> None:
        self.configuration = configuration
        self.instances: dict[tuple[str, str], list[ResourceInstance]] = {}
        for resource in planned:
            self.instances.setdefault((resource.module, resource.local), []).append(resource)

    def later(self, instance: ResourceInstance, path: Path) -> Value[Any]:
        """Resolve a known-after-apply attribute to the resources that it refers to.

        The result is absent if the attribute is not configured, so that the provider's default
        applies, and unknown if it cannot be resolved.
        """
        expression = self.expression(instance, path)
        if expression is False:
            return absent()
        candidates = self._candidates(expression, instance.module)
        if not candidates:
            return unknown(_AFTER_APPLY)
        if path and isinstance(path[-1], int):
            return _list_item(candidates, _part_at(instance.unknown, path[:-1]), path[-1])
        # The masks of sensitive values show the type of an unknown collection.
        shapes = [_part_at(mask, path) for mask in instance.hidden]
        if [] in shapes:
            return _list_of_unknown_length(candidates)
        if not _OWN_KEY.isdisjoint(_referenced_names(expression)):
            candidates = self._with_same_key(candidates, instance)
        if {} in shapes or len(candidates) != 1:
            return unknown(_AFTER_APPLY)
        return candidates[0].reference

    def _with_same_key(
        self, candidates: list[_Candidate], referrer: ResourceInstance
    ) -> list[_Candidate]:
        """Select the counterpart of an instance if both resources have exactly the same keys."""
        keys = [instance.key for instance in self.instances[referrer.module, referrer.local]]
        if [candidate.instance.key for candidate in candidates] != keys:
            return candidates
        return [candidate for candidate in candidates if candidate.instance.key == referrer.key]

    def expression(self, instance: ResourceInstance, path: Path) -> Any:
        """Return an attribute's configured expression, False if unset, or None if unknown."""
        expression = get_path(self._configured(instance), "expressions")
        for step in path:
            if isinstance(step, int):
                if isinstance(expression, list):
                    expression = expression[step] if step < len(expression) else None
                continue
            if isinstance(expression, list):
                expression = expression[0] if len(expression) == 1 else None
            if (
                isinstance(expression, dict)
                and step not in expression
                and "references" not in expression
            ):
                # A plan's configuration leaves out dynamic blocks.
                dynamic_blocks = json_table("cloud", "terraform.json")["written_blocks"]
                return None if step in dynamic_blocks else False
            expression = get_path(expression, step)
        return expression

    def has_constant_count(self, instance: ResourceInstance) -> bool:
        """Return whether the `count` of an instance's resource depends on no variable."""
        return bool(get_path(self._configured(instance), "count_expression", "constant_value"))

    def _configured(self, instance: ResourceInstance) -> object:
        """Return the configuration of an instance's resource, or None."""
        for resource in reversed(as_list(get_path(self._module(instance.module), "resources"))):
            if get_path(resource, "address") == instance.local:
                return resource
        return None

    def declares(self, resource_type: str, attribute: str, data: str) -> bool:
        """Return whether a resource of a type has `attribute` equal to `data`."""
        planned = (instance for instances in self.instances.values() for instance in instances)
        return any(
            instance.type == resource_type and instance.values.get(attribute) == data
            for instance in planned
        )

    def _candidates(self, expression: object, module: str, depth: int = 0) -> list[_Candidate]:
        """Return the instances that an expression refers to; none if it has any other input."""
        if depth > _MAX_DEPTH:
            return []
        candidates: list[_Candidate] = []
        for name in _referenced_names(expression):
            if name in _OWN_KEY:
                continue
            resolved = self._candidates_of_name(name, module, depth)
            if not resolved:
                return []
            candidates += resolved
        return candidates

    def _candidates_of_name(self, name: str, module: str, depth: int) -> list[_Candidate]:
        head, _, rest = name.partition(".")
        if head == "var":
            outer = module[: module.rfind("module.")].rstrip(".")
            path = ("module_calls", *calls_of(module)[-1:], "expressions", rest)
            return self._candidates(get_path(self._module(outer), *path), outer, depth + 1)
        if head == "module":
            called_as, _, output = rest.partition(".")
            inner = f"{module}.module.{called_as}".lstrip(".")
            path = ("outputs", output, "expression")
            return self._candidates(get_path(self._module(inner), *path), inner, depth + 1)
        match = _RESOURCE.fullmatch(name) if head not in _NO_RESOURCE else None
        if match is None:
            return []
        local, key, attribute = match.groups()
        matching = self.instances.get((module, local), [])
        if key is not None:
            matching = [instance for instance in matching if str(instance.key) == key]
        is_named = depth == 0 and attribute is not None
        return [_Candidate(instance, attribute or "id", is_named) for instance in matching]

    def _module(self, address: str) -> Any:
        """Return the configuration of the module at an address."""
        module = self.configuration
        for name in calls_of(address):
            module = get_path(module, "module_calls", name, "module")
        return module


def provisioning(module: object, origin: Origin, prefix: str = "") -> Iterator[Provisioning]:
    """Yield what a plan's configuration runs on machines. It does not show the connections."""
    for resource in as_list(get_path(module, "resources")):
        resource_type = str(get_path(resource, "type"))
        if resource_type.startswith("ansible_"):
            yield Provisioning(ANSIBLE, origin)
        for provisioner in as_list(get_path(resource, "provisioners")):
            command = get_path(provisioner, "expressions", "command", "constant_value")
            name = provisioner_name(str(get_path(provisioner, "type")), str(command))
            is_own = resource_type in MACHINE_TYPES and name != ANSIBLE
            if name:
                address = f"{prefix}{get_path(resource, 'address')}" if is_own else ""
                yield Provisioning(name, origin, address)
    calls = get_path(module, "module_calls")
    for name, call in calls.items() if isinstance(calls, dict) else ():
        yield from provisioning(get_path(call, "module"), origin, f"{prefix}module.{name}.")


def calls_of(address: str) -> list[str]:
    """Return the names of the calls that lead to a module: "module.a[0].module.b" is a, b."""
    return _STEP.sub("", address).split(".")[1::2]


def _list_item(candidates: list[_Candidate], mask: object, index: int) -> Value[object]:
    """Resolve an unknown item if the list has exactly one for each computed candidate."""
    flags = mask if isinstance(mask, list) else []
    computed = [candidate for candidate in candidates if candidate.is_computed]
    if not computed or len(computed) != flags.count(True):
        return unknown(_AFTER_APPLY)
    return computed[flags[:index].count(True)].reference


def _list_of_unknown_length(candidates: list[_Candidate]) -> Value[object]:
    """Return an unknown list, with the candidates as items unless it may select among them."""
    if len(candidates) > 1 and not all(candidate.is_named for candidate in candidates):
        return unknown(_LIST_AFTER_APPLY)
    members = tuple(candidate.reference for candidate in candidates)
    return unknown(_LIST_AFTER_APPLY).with_known_part(members)


def _part_at(mask: object, path: Path) -> object:
    for step in path:
        if isinstance(mask, list):
            mask = dict(enumerate(mask))
        mask = mask.get(step) if isinstance(mask, dict) else None
    return mask


def _referenced_names(expression: object) -> list[str]:
    """Return the references of an expression, without the prefixes that follow each one."""
    names = []
    previous = ""
    for name in map(str, as_list(get_path(expression, "references"))):
        if not previous.startswith((f"{name}.", f"{name}[")):
            names.append(name)
        previous = name
    return list(dict.fromkeys(names))
