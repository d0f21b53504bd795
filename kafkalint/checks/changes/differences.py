"""Lists the differences between two revisions of a cluster that are not known to be routine.

It compares what is rendered, so that a refactoring has no differences. The results are names and
never values, which may be secrets.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.nodes import field_default
from kafkalint.checks.changes.transitions import node_pairs
from kafkalint.core.enumerations import MOST_SHOWN
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.knowledge import routine_changes
from kafkalint.model import Cluster, Node, Transition
from kafkalint.model.cluster import StackState, is_within, without_keys
from kafkalint.model.container import flatten
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import described_process_count
from kafkalint.model.facts.orchestrators import namespaces_of
from kafkalint.model.facts.settings import effective
from kafkalint.model.facts.storage.volumes import definition_of
from kafkalint.model.kubernetes.resources import HelmRelease, KubernetesResource
from kafkalint.syntax import yaml
from kafkalint.syntax.text import Text

_STRIMZI_KINDS = ("Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser")
_LIST_ITEM = regex(r"[^,;\s]+")

_Fields = Mapping[str, Value[str]]


@check
def unchecked(transition: Transition) -> Problems:
    """Yield one problem with the names of all such differences."""
    if not transition.is_between_revisions or transition.head_state == "not-deployed":
        return
    names: list[str] = []
    for old, new in node_pairs(transition):
        names += _changed_settings(transition, old, new)
        names += _changed_variables(old, new)
        names += _changed_definition(transition, old, new)
    names += _changed_strimzi_resources(transition)
    names += _changed_objects(transition)
    names += _removed_resources(transition)
    names += transition.unread_edits
    names = list(dict.fromkeys(names))
    if names:
        yield Problem("names", (), names=names[:MOST_SHOWN], others=len(names[MOST_SHOWN:]))


@once
def _adds_nodes(transition: Transition) -> bool:
    before = described_process_count(transition.base.nodes)
    return described_process_count(transition.head.nodes) > before


def _may_grow(transition: Transition, name: str) -> bool:
    """Return whether added nodes explain further items of a setting, a key or a kind."""
    return _adds_nodes(transition) and routine_changes.is_per_node(name)


# Settings and variables


def _changed_settings(transition: Transition, old: Node, new: Node) -> Iterator[str]:
    for key in _differing_keys(_written_settings(old), _written_settings(new)):
        before = old.settings.get(key, absent())
        after = new.settings.get(key, absent())
        if routine_changes.is_routine_setting(key) or not any(map(_is_explicit, (before, after))):
            continue
        if _is_equal(effective(old, key), effective(new, key)):
            continue
        if not (_may_grow(transition, key) and _items(before) < _items(after)):
            yield key
    if str(old.jaas.known_part).split() != str(new.jaas.known_part).split():
        yield "JAAS"


def _written_settings(node: Node) -> _Fields:
    managed = node.cluster.managed
    if managed is None:
        return node.settings
    return (
        managed.configured_settings or {}
    )  # The others follow from arguments, which are compared.


def _differing_keys(before: _Fields, after: _Fields) -> Iterator[str]:
    for key in sorted({*before, *after}):
        if _content(before.get(key, absent())) != _content(after.get(key, absent())):
            yield key


def _content(value: Value[str]) -> tuple[bool, object]:
    return value.is_unknown, value.known_part


def _is_explicit(value: Value[str]) -> bool:
    return not value.is_absent and not value.is_default


def _is_equal(before: Value[object], after: Value[object]) -> bool:
    return before.is_known and after.is_known and before.data == after.data


def _items(setting: Value[str]) -> set[str]:
    return set(_LIST_ITEM.findall(setting.or_else("")))


def _changed_variables(old: Node, new: Node) -> Iterator[str]:
    for name in _differing_keys(_other_variables(old), _other_variables(new)):
        if not routine_changes.is_routine_variable(name):
            yield name


def _other_variables(node: Node) -> _Fields:
    variables = node.container.variables if node.container else ()
    return {variable.name: variable.value for variable in variables if not variable.key}


# Definitions


class _Key(NamedTuple):
    """The identity of a field.

    Attributes:
        path: Its dotted path without list indexes.
        outer_list: The path of the list that holds it, which stands for an added or removed item.
        items: The names of the list items on the path.
    """

    path: str
    outer_list: str
    items: tuple[str, ...]


def _changed_definition(transition: Transition, old: Node, new: Node) -> Iterator[str]:
    before = definition_of(old)
    after = definition_of(new)
    if before is None or after is None:
        return
    paths = _changed_paths(transition, before.fields, after.fields)
    if before.kind == after.kind == "chart":
        # A definition omits the values that equal the defaults of its version of the chart.
        paths = [path for path in paths if _is_edited_value(transition, path)]
    yield from paths


def _is_edited_value(transition: Transition, path: str) -> bool:
    before = _chart_values(transition.base)
    after = _chart_values(transition.head)
    return any(edited.endswith(path) for edited in _changed_paths(transition, before, after))


@once
def _chart_values(cluster: Cluster) -> _Fields:
    fields: dict[str, Value[str]] = {}
    for resource in cluster.resources:
        if isinstance(resource, HelmRelease):
            fields |= flatten(resource.values.node)
    return fields


def _changed_paths(transition: Transition, old: _Fields, new: _Fields) -> list[str]:
    before = _values_by_key(old)
    after = _values_by_key(new)
    common_items = {()} | ({key.items for key in before} & {key.items for key in after})
    paths: list[str] = []
    for key in sorted({*before, *after}):
        if before[key] == after[key] or routine_changes.is_routine_key(key.path):
            continue
        if _may_grow(transition, key.path) and before[key] < after[key]:
            continue
        path = key.path if key.items in common_items else key.outer_list
        paths.append(path.removeprefix("spec.template.").removeprefix("spec."))
    parents = tuple({f"{path}." for path in paths})
    return [path for path in paths if not path.startswith(parents)]


def _values_by_key(fields: _Fields) -> defaultdict[_Key, Counter[object]]:
    """Return the values that are not defaults, in a form that ignores the order of most lists."""
    values: defaultdict[_Key, Counter[object]] = defaultdict(Counter)
    for path, value in fields.items():
        if not value.is_known or value.data != field_default(path):
            values[_key(path, fields)][value.known_part] += 1
    return values


def _key(path: str, fields: _Fields) -> _Key:
    parts = path.split(".")
    names: list[str] = []
    items = []
    outer_list = ""
    for position, part in enumerate(parts, start=1):
        if part.isdecimal():
            name = fields.get(".".join([*parts[:position], "name"]), absent())
            is_ordered = bool(names) and routine_changes.is_ordered(names[-1])
            items.append(name.or_else(part if is_ordered else ""))
            outer_list = ".".join(names)
        else:
            names.append(part)
    return _Key(".".join(names), outer_list, tuple(items))


def _changed_strimzi_resources(transition: Transition) -> Iterator[str]:
    before = _strimzi_fields(transition.base)
    after = _strimzi_fields(transition.head)
    for name in sorted(before.keys() & after.keys()):
        for path in _changed_paths(transition, before[name], after[name]):
            yield f"{path} ({name})"


def _strimzi_fields(cluster: Cluster) -> dict[str, _Fields]:
    """Return the fields of each resource that are not in the definition of a node."""
    by_name: dict[str, _Fields] = {}
    for resource in cluster.resources:
        if not isinstance(resource, KubernetesResource):
            continue
        manifest = resource.manifest
        if manifest.group != "kafka.strimzi.io" or manifest.kind not in _STRIMZI_KINDS:
            continue
        fields: dict[str, Value[str]] = {}
        for key in ("labels", "annotations"):
            fields |= flatten(manifest.root.get("metadata", key), f"metadata.{key}")
        for key, part in resource.get("spec").entries():
            if manifest.kind != "KafkaNodePool" and key not in ("kafka", "zookeeper"):
                fields |= flatten(part.node, key)
        # An operator is enabled by an empty mapping, which has no fields.
        for key, _ in resource.get("spec", "entityOperator").entries():
            if key.endswith("Operator"):
                fields[f"entityOperator.{key}"] = Value("")
        by_name[resource.name] = fields
    return by_name


# Objects and resources


def _changed_objects(transition: Transition) -> Iterator[str]:
    """Yield the objects that join or leave the manifests of a cluster, or its owners."""
    base = transition.base.source.inventory
    head = transition.head.source.inventory
    namespaces = namespaces_of(transition.base) | namespaces_of(transition.head)
    before = _objects(base.manifests, namespaces)
    after = _objects(head.manifests, namespaces)
    names = {owner.label for owner in base.owners ^ head.owners}
    if before != after:
        names |= before - after - _objects(head.nearby, namespaces)
        added = after - before - _objects(base.nearby, namespaces)
        names |= {name for name in added if not _may_grow(transition, name.split()[0])}
    pruned = {owner.label for owner in base.pruned_by(head)}  # These have an effect of their own.
    yield from sorted(names - pruned)


def _objects(manifests: Iterable[Text], namespaces: set[str]) -> set[str]:
    """Return the kind and name of each object that is not routine and may be in the namespaces."""
    objects = set()
    for text in manifests:
        for root in yaml.mappings(text):
            kind = root.word("kind")
            name = root.word("metadata", "name")
            namespace = name if kind == "Namespace" else root.word("metadata", "namespace")
            if namespace and namespaces and namespace not in namespaces:
                continue
            if kind and name and not routine_changes.is_routine_kind(kind):
                objects.add(f"{kind} {name}")
    return objects


def _removed_resources(transition: Transition) -> Iterator[str]:
    successors = {stack.id: stack for stack in transition.head.source.stacks}
    for old in transition.base.source.stacks:
        new = successors.get(old.id)
        if new is None:
            continue
        for address, type_ in old.resource_types.items():
            if not routine_changes.is_routine_kind(type_) and not _is_kept(address, new):
                yield without_keys(address)


def _is_kept(address: str, stack: StackState) -> bool:
    if address in stack.resource_types or stack.releases(address):
        return True
    destination = stack.destination(address)
    return any(is_within(other, destination) for other in stack.resource_types)
