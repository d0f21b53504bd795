"""The resource instances of Terraform plans and states, with their arguments and references.

Plans and shown states: https://developer.hashicorp.com/terraform/internals/json-format
State files (`terraform.tfstate`) are of format 4, which is that of Terraform 0.12 and later.

A plan lists the references of each expression but neither its operations nor its literals, so
`slice(aws_subnet.all[*].id, 0, 2)` looks like all subnets. References therefore only identify the
resource behind a value that the plan shows to exist. They never give the length of a list.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from kafkalint.core import render_commands
from kafkalint.core.errors import UnreadableError
from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, unknown
from kafkalint.knowledge.platforms import all_platforms
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.readers.cloud.assembled_text import located_text
from kafkalint.readers.cloud.json_documents import as_list, get_path, load
from kafkalint.readers.cloud.resource import Reference
from kafkalint.syntax import json as json_nodes
from kafkalint.syntax import scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_OLD_STATE = (
    "state format {} of Terraform before 0.12: run `terraform state pull` with a current "
    "version to get format 4"
)
_IDENTITY = ("address", "mode", "type", "name")
_NEW_STATE = "unknown state format {}; the newest known is 4"
_STREAM = joined(
    ": ",
    (
        "the events of `terraform plan -json` lack the arguments of resources",
        render_commands.plan(""),
    ),
)

Path = tuple[str | int, ...]
"""An attribute path of names and block indexes."""
Place = Callable[[Path], tuple[Origin, ...]]
"""A function that returns the Terraform source locations of an attribute path."""
_HIDDEN = phrase("terraform.sensitive")
_ZERO_IS_UNSET = frozenset({"datapoints_to_alarm", "period", "volume_throughput"})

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

    kind: str  # "plan", "state"
    resources: list[ResourceInstance]
    configuration: Any = None
    partial: Reason = NO_REASON
    prior: tuple[ResourceInstance, ...] = ()  # the deployed resources, if a plan changes any


def read(text: Text) -> Document | None:
    """Parse a plan or state; None for other JSON. Raises SyntaxProblem and UnreadableError."""
    if '{"@level"' in text.content[:20]:  # and each line is a document
        raise UnreadableError(_STREAM, path=text.path, line=1)
    top = load(text)
    if "format_version" in top:
        return _parse_show_output(top)
    version = top.get("version")
    if not isinstance(version, int) or not {"resources", "modules"} & top.keys():
        return None
    if version != 4:
        message = _OLD_STATE if version < 4 else _NEW_STATE
        raise UnreadableError(message.format(version), path=text.path, line=1)
    instances = (
        instance for item in as_list(top.get("resources")) for instance in _instances(item)
    )
    return Document("state", [*instances])


def _is_wanted(data: Any) -> bool:
    """Return whether a resource can matter to a Kafka cluster."""
    if not isinstance(data, dict) or data.get("deposed_key"):
        return False
    kind = str(data.get("type"))
    known = json_table("cloud", "terraform.json")
    if data.get("mode") == "data":
        return kind in known["data"]
    prefixes = filter(None, (platform.resource_prefix for platform in all_platforms()))
    return kind.startswith((*prefixes, *known["prefixes"])) or kind in known["types"]


def _parse_show_output(top: dict[str, Any]) -> Document:
    changes = {
        data.get("address"): data["change"]
        for data in as_list(top.get("resource_changes"))
        if _is_wanted(data) and isinstance(data.get("change"), dict)
    }
    resources = []
    for instance in _module_instances(
        get_path(top.get("planned_values", top.get("values")), "root_module")
    ):
        change = changes.get(instance.address, {})
        hidden = (*instance.hidden, change.get("after_sensitive"))
        resources.append(instance._replace(unknown=change.get("after_unknown"), hidden=hidden))
    planned = {resource.address for resource in resources}
    resources += [
        resource
        for resource in _module_instances(get_path(top, "prior_state", "values", "root_module"))
        if resource.mode == "data" and resource.address not in planned
    ]
    prior = tuple(_prior_instances(top))
    return Document(
        "state" if "values" in top else "plan",
        resources,
        get_path(top, "configuration", "root_module"),
        phrase("terraform.plan-unfinished") if top.get("errored") is True else NO_REASON,
        prior if any(instance.actions != ("no-op",) for instance in prior) else (),
    )


def _prior_instances(top: dict[str, Any]) -> Iterator[ResourceInstance]:
    """Yield the deployed resources of a plan, at the addresses to which it moves them."""
    for data in as_list(top.get("resource_changes")):
        values = get_path(data, "change", "before")
        if _is_wanted(data) and isinstance(values, dict) and not data.get("deposed"):
            address, mode, kind, name = (str(data.get(key, "")) for key in _IDENTITY)
            hidden = (data["change"].get("before_sensitive"),)
            actions = tuple(as_list(data["change"].get("actions")))
            yield ResourceInstance(
                address, mode, kind, name, data.get("index"), values, False, hidden, actions
            )


def _module_instances(module: Any) -> Iterator[ResourceInstance]:
    """Yield the resources of a module and of those within it."""
    waiting = [module]
    for here in waiting:  # grows while it runs
        waiting += as_list(get_path(here, "child_modules"))
        for data in as_list(get_path(here, "resources")):
            if _is_wanted(data) and isinstance(data.get("values"), dict):
                address, mode, kind, name = (str(data.get(key, "")) for key in _IDENTITY)
                hidden = (data.get("sensitive_values"),)
                yield ResourceInstance(
                    address, mode, kind, name, data.get("index"), data["values"], hidden=hidden
                )


def _instances(resource: Any) -> Iterator[ResourceInstance]:
    """Yield every instance of a resource of a state file."""
    if not _is_wanted(resource):
        return
    mode, kind, name = (str(resource.get(field, "")) for field in ("mode", "type", "name"))
    prefix = f"{resource['module']}." if resource.get("module") else ""
    for data in as_list(resource.get("instances")):
        values = get_path(data, "attributes")
        if isinstance(values, dict) and "deposed" not in data:
            index = data.get("index_key")
            key = f"[{json.dumps(index, ensure_ascii=False)}]" if index is not None else ""
            instance = ResourceInstance(
                "", mode, kind, name, index, values, hidden=(_sensitive_mask(data),)
            )
            yield instance._replace(address=f"{prefix}{instance.local}{key}")


def _sensitive_mask(instance: dict[str, Any]) -> dict[Any, Any]:
    """Return a mask of an instance's sensitive attributes, with lists keyed by index.

    A path step that is neither a name nor an index, as into a set, masks the whole subtree.
    """
    shape: dict[Any, Any] = {}
    paths = instance.get("sensitive_attributes")
    for path in paths if isinstance(paths, list) else ():
        steps = []
        for step in path if isinstance(path, list) else [path]:
            value = step.get("value") if isinstance(step, dict) else None
            value = value.get("value") if isinstance(value, dict) else value
            if not isinstance(value, (str, int)):
                break
            steps.append(value)
        here: Any = shape
        for step in steps[:-1]:
            here = here if here is True else here.setdefault(step, {})
        if steps and here is not True:
            here[steps[-1]] = True
    return shape


# Arguments.


def planned_arguments(text: Text, address: str, place: Place) -> Value[Any]:
    """Return all attributes of the object in `text`; null means not set."""
    return _value(json_nodes.read(text), (), (), address, place)


def _value(
    node: Node, path: Path, origins: tuple[Origin, ...], address: str, place: Place
) -> Value[Any]:
    node_origins = (Origin(node.path, node.span, logical_path(address, path)),)
    if isinstance(node, Mapping):
        members = {}
        for entry in node:
            at = (*path, entry.key.text)
            written_at = entry.origin._replace(logical=logical_path(address, at))
            value = _value(entry.value, at, (*place(at), written_at), address, place)
            if value.data is not None:
                members[entry.key.text] = value
        return Value(members, origins or place(path) or node_origins)
    if isinstance(node, Sequence):
        items = []
        for index, item in enumerate(node.items):
            here = origins if isinstance(item, Scalar) else ()
            items.append(_value(item, (*path, index), here, address, place))
        return Value(tuple(items), origins)
    data = scalar.data(node) if isinstance(node, Scalar) else None
    name = path[-1] if path else ""
    if data == "" or (data == 0 and data is not False and name in _ZERO_IS_UNSET):
        data = None  # providers keep it so where it is not set
    if not isinstance(data, str) or not isinstance(node, Scalar):
        return Value(data, origins)
    secret = isinstance(name, str) and is_sensitive(name)
    return Value(located_text(node, data, logical_path(address, path)), origins, sensitive=secret)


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
    return address + "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path)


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
    """All expressions of a plan's configuration, and the instances that there will be."""

    def __init__(self, configuration: Any, planned: Iterable[ResourceInstance]) -> None:
        self.configuration = configuration
        self.instances: dict[tuple[str, str], list[ResourceInstance]] = {}
        for resource in planned:
            self.instances.setdefault((resource.module, resource.local), []).append(resource)

    def later(self, of: ResourceInstance, path: Path) -> Value[Any]:
        """Resolve a known-after-apply attribute to the resources that it refers to.

        The result is absent if the attribute is not configured, so that the provider's default
        applies, and unknown if it cannot be resolved.
        """
        expression = self.expression(of, path)
        if expression is False:
            return absent()
        candidates = self._candidates(expression, of.module)
        if not candidates:
            return unknown(_AFTER_APPLY)
        if path and isinstance(path[-1], int):
            return _list_item(candidates, _part_at(of.unknown, path[:-1]), path[-1])
        # The masks of sensitive values show the type of an unknown collection.
        shapes = [_part_at(mask, path) for mask in of.hidden]
        if [] in shapes:
            return _list_of_unknown_length(candidates)
        if not _OWN_KEY.isdisjoint(_referenced_names(expression)):
            candidates = self._with_same_key(candidates, of)
        if {} in shapes or len(candidates) != 1:
            return unknown(_AFTER_APPLY)
        return candidates[0].reference

    def _with_same_key(
        self, candidates: list[_Candidate], of: ResourceInstance
    ) -> list[_Candidate]:
        """Select the counterpart of an instance if both resources have exactly the same keys."""
        own_keys = [instance.key for instance in self.instances[of.module, of.local]]
        if [candidate.instance.key for candidate in candidates] != own_keys:
            return candidates
        return [candidate for candidate in candidates if candidate.instance.key == of.key]

    def expression(self, of: ResourceInstance, path: Path) -> Any:
        """Return an attribute's configured expression, False if unset, or None if unknown."""
        resources = get_path(self._module(of.module), "resources")
        here = None
        for resource in resources if isinstance(resources, list) else ():
            if get_path(resource, "address") == of.local:
                here = get_path(resource, "expressions")
        for step in path:
            if isinstance(step, int):
                if isinstance(here, list):
                    here = here[step] if step < len(here) else None
                continue
            if isinstance(here, list):
                here = here[0] if len(here) == 1 else None
            if isinstance(here, dict) and step not in here and "references" not in here:
                # A plan's configuration leaves out dynamic blocks.
                written = json_table("cloud", "terraform.json")["written_blocks"]
                return None if step in written else False
            here = get_path(here, step)
        return here

    def declares(self, kind: str, attribute: str, data: str) -> bool:
        """Return whether a resource of type `kind` has `attribute` equal to `data`."""
        everything = (instance for instances in self.instances.values() for instance in instances)
        return any(
            instance.type == kind and instance.values.get(attribute) == data
            for instance in everything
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
        here = self.configuration
        for name in calls_of(address):
            here = get_path(here, "module_calls", name, "module")
        return here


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
