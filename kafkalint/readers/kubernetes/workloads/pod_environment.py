"""The environment of a container: `env` over `envFrom`, with `$(VARIABLE)` as Kubernetes fills it.

Semantics: the Kubernetes API reference, EnvVar, and k8s.io/kubernetes/third_party/forked/golang/
expansion: a reference to what is not defined before it stays as it is written.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import NamedTuple

from kafkalint.core.missing_inputs import missing_file
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.model.kubernetes.fields import Field
from kafkalint.readers.containers.described_container import UNRENDERED_VARIABLES
from kafkalint.readers.kubernetes.workloads.pods import GENERATED_NAME_REASON, Pod
from kafkalint.readers.kubernetes.workloads.resources import Resources
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Scalar

_REFERENCE = regex(r"\$(?:(\$)|\(([^()]*)\))")
_SERVICE_LINK = regex(r"_SERVICE_(?:HOST|PORT)|_PORT(?:_|\Z)")
"""Variables that Kubernetes sets for each Service."""
_SHELL_REFERENCE = regex(r"\$(?:\{(\w+)(?:[#%:/^,][^{}]*)?\}|(\w+))")
"""A reference that only a shell replaces."""
MAX_TEXT = 200_000
"""Maximum characters that references may expand to, as expansion can be exponential."""
MAX_SHARED = 3_000
"""Maximum variables that one container imports through `envFrom`."""
_POD_INDEX = "metadata.labels['apps.kubernetes.io/pod-index']"
_SOURCES = (("ConfigMap", "configMap"), ("Secret", "secret"))


class Environment(NamedTuple):
    """The environment variables of a container, in order.

    `missing` explains why there may be more, or is empty. `shared` lists those from `envFrom`,
    which other programs may also use, and `unresolved` those with a reference that Kubernetes
    does not expand.
    """

    variables: dict[str, Value[str]]
    missing: str = ""
    shared: frozenset[str] = frozenset()
    unresolved: tuple[tuple[str, Value[str]], ...] = ()


def written_text(field: Field) -> Value[str]:
    """Return a field's raw text with placeholders, or unknown if it is conditional."""
    node = field.node
    if not isinstance(node, Scalar) or node.is_null:
        return field.text()
    if node.span.line in field.owner.conditional:
        return unknown("the value depends on a condition in the template", field.place)
    return Value(node.text, (field.place,))


def expand(
    value: Value[str], variables: Mapping[str, Value[str]], longest: int = MAX_TEXT
) -> Value[str]:
    """Expand the `$(NAME)` references to known variables in `value`.

    The result is unknown if the substituted text exceeds `longest` characters.
    """
    if not value.is_known or "$" not in value.data:
        return value
    origins: list[Origin] = []
    length, is_sensitive = 0, value.sensitive

    def fill(match: re.Match[str]) -> str:
        nonlocal length, is_sensitive
        if match[1]:
            return "$"
        variable = variables.get(match[2])
        if variable is None or not variable.is_known:
            return match[0]
        length += len(variable.data)
        if length > longest:
            return ""
        is_sensitive = is_sensitive or variable.sensitive
        origins.extend(variable.origins)
        return variable.data

    text = _REFERENCE.sub(fill, value.data)
    if length > longest:
        return unknown("its variables expand to too much text", *value.origins)
    return Value(text, tuple(dict.fromkeys((*value.origins, *origins))), sensitive=is_sensitive)


def read(container: Field, pod: Pod, resources: Resources) -> Environment:
    """Return the environment that a container's `envFrom` and `env` define."""
    variables, missing = _env_from(container.get("envFrom"), pod, resources)
    shared = set(variables)
    unresolved: list[tuple[str, Value[str]]] = []
    listed = container.get("env")
    known_to_shell = {"HOSTNAME", *(item.get("name").word for item in listed.items())}
    room = MAX_TEXT
    if listed.is_open:
        missing = UNRENDERED_VARIABLES
    for item in listed.items():
        name = item.node.word("name").strip() if item.node else ""
        if name and placeholder(name) is None:
            value = _value(item, pod, resources)
            if item.reason:  # a condition leaves the variable out, or gives it another value
                value = unknown(item.reason, item.place)
            variables[name] = expand(value, variables, room)
            if variables[name] is not value:
                room -= len(variables[name].or_else(""))
            shared.discard(name)
            reference = "" if missing else _undefined(variables[name], variables)
            if reference := reference or _shell_reference(value, known_to_shell):
                unresolved.append((name, Value(reference, value.origins)))
    return Environment(variables, missing, frozenset(shared), tuple(unresolved))


def _undefined(value: Value[str], variables: Mapping[str, Value[str]]) -> str:
    """Return the first `$(NAME)` reference to an undefined variable, if any."""
    for match in _REFERENCE.finditer(value.or_else("") or ""):
        name = match[2]
        if name and name not in variables and not _SERVICE_LINK.search(name):
            return match[0]
    return ""


def _shell_reference(value: Value[str], names: Collection[str]) -> str:
    """Return the first reference to one of `names` that only a shell would expand."""
    references = _SHELL_REFERENCE.finditer(value.or_else("") or "")
    return next((match[0] for match in references if (match[1] or match[2]) in names), "")


def _env_from(field: Field, pod: Pod, resources: Resources) -> tuple[dict[str, Value[str]], str]:
    variables: dict[str, Value[str]] = {}
    missing = "a template adds sources of variables" if field.is_open else ""
    room = MAX_SHARED
    for item in field.items():
        prefix = item.get("prefix").word
        for kind, key in _SOURCES:
            reference = item.get(f"{key}Ref")
            if reference.is_absent:
                continue
            name = reference.get("name").word
            entries = resources.data(kind, name, pod.namespace)
            if entries is None:
                missing = missing_file(f"the {kind} {name}".strip())
                continue
            room -= len(entries)
            if room < 0:
                return variables, f"more than {MAX_SHARED} variables come from ConfigMaps"
            for variable, entry in entries.items():
                value = entry.value
                variables[prefix + variable] = value.at((*value.origins, reference.place))
    return variables, missing


def _value(item: Field, pod: Pod, resources: Resources) -> Value[str]:
    source = item.get("valueFrom")
    if source.is_absent:
        value = item.get("value")
        return Value("", (value.place,)) if value.is_absent else written_text(value)
    for kind, key in _SOURCES:
        reference = source.get(f"{key}KeyRef")
        if not reference.is_absent:
            return _entry(kind, reference, pod, resources)
    field = source.get("fieldRef", "fieldPath")
    if field.is_absent:
        return unknown("it is known only when the pod runs", source.place)
    return _downward_api_value(field, pod)


def _entry(kind: str, reference: Field, pod: Pod, resources: Resources) -> Value[str]:
    name = reference.get("name").word
    key = reference.get("key").word
    entries = resources.data(kind, name, pod.namespace)
    if entries is None:
        return unknown(missing_file(f"the {kind} {name}"), reference.place)
    if key not in entries:
        return unknown(f"the {kind} {name} has no entry {key} here", reference.place)
    value = entries[key].value
    return value.at((*value.origins, reference.place))


def _downward_api_value(field: Field, pod: Pod) -> Value[str]:
    path = field.word
    if path == "metadata.name":
        is_stable = pod.workload.is_stateful
        return (
            pod.hostname.at((field.place,))
            if is_stable
            else unknown(GENERATED_NAME_REASON, field.place)
        )
    if path == "metadata.namespace" and pod.namespace:
        return known(pod.namespace, field.place)
    if path == _POD_INDEX and pod.workload.is_stateful:
        return known(str(pod.ordinal), field.place)
    label = path.removeprefix("metadata.labels['").removesuffix("']")
    if label != path and label in pod.workload.labels:
        return known(pod.workload.labels[label], field.place)
    return unknown(f"{path} is known only when the pod runs", field.place)
