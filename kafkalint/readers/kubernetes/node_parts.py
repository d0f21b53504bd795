"""The parts of nodes that operators and charts generate, and the placement of their pods."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, Literal, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.hosts import file_server, is_zone_label
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Origin,
    Provenance,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    collect,
    derive,
    known,
    unknown,
)
from kafkalint.knowledge import images
from kafkalint.knowledge.images.configuration import conceal
from kafkalint.model import Directory, Image, Listener, Node, ZonePlacement
from kafkalint.model.container import Definition, flatten
from kafkalint.model.inputs import Caveat, invalid_file_reason
from kafkalint.model.kinds import DefinitionKind, Separation, StorageKind
from kafkalint.model.kubernetes import selectors
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.syntax import properties
from kafkalint.syntax.placeholders import literal
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar
from kafkalint.workspace.workspace import error_origin

_PROPERTY_KEY = regex(r"(?m)^[ \t]*+([\w.-]++)[ \t]*+[=:]")


PROBES = ("startupProbe", "readinessProbe", "livenessProbe")
ZONE_LABEL = "topology.kubernetes.io/zone"
STORAGE_KINDS = ("PersistentVolume", "StorageClass")
_REVISION_LABELS = ("controller-revision-hash", "pod-template-hash")
_HOST_LABEL = "kubernetes.io/hostname"
_NO_LABEL: Value[str] = absent()
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"

type ListenerPurpose = Literal["client", "external", "inter-broker", "controller"]
"""Who connects to a listener; "external" stands for clients outside Kubernetes."""


class ListenerSpec(NamedTuple):
    """A listener defined by an operator or chart."""

    name: str
    purpose: ListenerPurpose
    protocol: Value[str]
    port: Value[int]
    place: Origin
    is_external: Value[bool] = absent()  # if `purpose` does not determine it
    authentication_removal: Origin | None = None
    written_name: str = ""  # if it differs from `name` by more than its case


class DirectorySpec(NamedTuple):
    """A data directory defined by an operator or chart."""

    name: str
    place: Origin
    kept_by: Value[StorageKind]
    size: Value[int] = absent()
    storage_class: Value[str] = absent()
    path: Value[str] = absent()  # if it differs from `name`
    is_deleted_with_cluster: Value[bool] = absent()
    claim: Value[str] = absent()


def node(
    name: str,
    anchor: Origin,
    listeners: Iterable[ListenerSpec] | None,
    directories: Iterable[DirectorySpec] | None,
    **parts: Any,
) -> Node:
    """Build a node. Listeners or directories given as None are derived from its settings."""
    built = Node(name, anchor, **parts)
    if listeners is not None:
        built = replace(
            built, explicit_listeners=tuple(_listener(built, spec) for spec in listeners)
        )
    if directories is not None:
        built = replace(
            built, explicit_directories=tuple(_directory(built, spec) for spec in directories)
        )
    return built


def definition(
    kind: DefinitionKind, owner: KubernetesObject, parts: Mapping[str, Field]
) -> Definition:
    """Build the definition of a resource's pods from fields, given by their paths in it."""
    fields: dict[str, Value[str]] = {}
    for path, part in parts.items():
        fields |= flatten(part.node, path)
    is_partial = any(part.owner.conditional for part in parts.values())
    return Definition(kind, owner.name, owner.namespace, fields, is_partial)


def _listener(node: Node, spec: ListenerSpec) -> Listener:
    """Build a listener that binds all addresses and advertises the pod's name."""
    origin = spec.place
    purpose = spec.purpose
    removal = spec.authentication_removal
    has_external_purpose = known(purpose == "external", origin)
    return Listener(
        spec.name.upper(),
        origin,
        node=node,
        written_name=spec.written_name,
        protocol=spec.protocol,
        host=known("", origin),
        port=spec.port,
        advertised_host=absent(origin),
        advertised_port=spec.port,
        is_controller=known(purpose == "controller", origin),
        is_inter_broker=known(purpose == "inter-broker", origin),
        is_client=known(purpose in ("client", "external"), origin),
        is_external=has_external_purpose if spec.is_external.is_absent else spec.is_external,
        is_authentication_removed=known(True, removal) if removal else known(False),
    )


def _directory(node: Node, spec: DirectorySpec) -> Directory:
    return Directory(
        spec.name or "the data directory",
        spec.place,
        node=node,
        purpose="log" if node.software == "kafka" else "snapshot",
        path=known(spec.name, spec.place) if spec.path.is_absent else spec.path,
        kept_by=spec.kept_by,
        claim=spec.claim,
        file_server=file_server(spec.storage_class),
        is_deleted_with_cluster=spec.is_deleted_with_cluster,
        total=spec.size,
    )


def claim_capacity(
    request: Field, storage_class: Field, resources: Iterable[KubernetesObject]
) -> Value[int]:
    """Return the bytes that a claim requests; unknown if it may bind a larger static volume.

    A claim gets the whole volume (Kubernetes documentation, "Persistent Volumes", Binding).
    """
    size = request.quantity()
    capacities = []
    static_classes = []
    for resource in resources:
        if resource.kind == "PersistentVolume":
            spec = root(resource).get("spec")
            if spec.get("storageClassName").word == storage_class.word:
                capacities.append(spec.get("capacity", "storage"))
        elif resource.kind == "StorageClass" and resource.name == storage_class.word:
            provisioner = root(resource).get("provisioner")
            if provisioner.word == "kubernetes.io/no-provisioner":
                static_classes.append(provisioner)

    for field in capacities or static_classes:
        capacity = field.quantity()
        if size.is_known and (not capacity.is_known or capacity.data > size.data):
            reason = phrase("volume.static", path=field.place.path, line=field.place.line)
            return unknown(reason, request.place)
    return size


def protocol(tls: bool, sasl: bool) -> str:
    """Return the security protocol for a combination of TLS and SASL."""
    return f"{'SASL_' if sasl else ''}{'SSL' if tls else 'PLAINTEXT'}"


def comma_separated(texts: Iterable[Value[str]]) -> Value[str]:
    """Join text values with commas."""
    return collect(texts).map(",".join)


def join_pairs(colon: str, values: Iterable[tuple[str, Value[object]]]) -> Value[str]:
    """Join name-value pairs into a Kafka list such as "CLIENT:SSL,EXTERNAL:SSL"."""
    return comma_separated(value.map(str).map(f"{name}{colon}".__add__) for name, value in values)


def kafka_version(image: Image) -> Value[str]:
    """Return the Kafka version that the image tag identifies."""
    tag = image.tag
    family = images.recognise(image.repository)
    version = images.kafka_version(family, tag.or_else("latest")) if family else None
    if version is None:
        program = f"{image.repository}:{tag.or_else('')}"
        later = images.later_kafka_version(family, tag, program) if family else None
        if later is not None:
            return later
        description = f"the tag {tag.data}" if tag.is_known else "the image"
        return unknown(phrase("version.not-in-image", image=description), *tag.origins)
    return Value(version, tag.origins, tag.provenance, tag.reason)


def written_settings(*fields: Field) -> Iterator[tuple[str, Value[str]]]:
    """Yield the Kafka settings in mappings or properties text, in order."""
    for field in fields:
        for key, entry in field.entries():
            yield key, conceal(key, entry.text())
        for line in _property_lines(field):
            if not _is_computed(line):
                value = Value(properties.trimmed(line.value), (line.origin,))
                if field.reason:
                    value = literal(value)
                yield line.key, conceal(line.key, value)
        yield from _unparsed_settings(field)


def _unparsed_settings(field: Field) -> Iterator[tuple[str, Value[str]]]:
    """Yield an unknown value for each key of a properties text that cannot be parsed."""
    for text in _property_texts(field):
        try:
            properties.read(text)
        except InputError as problem:
            origin = error_origin(problem, text.path)
            for key in _PROPERTY_KEY.findall(text.content):
                yield key, unknown(invalid_file_reason(origin), origin)


def has_computed_settings(field: Field) -> bool:
    """Return whether a placeholder stands for whole lines of a properties text."""
    return any(map(_is_computed, _property_lines(field)))


def _is_computed(line: properties.Property) -> bool:
    return "{" in line.key or "$" in line.key


def _property_lines(field: Field) -> Iterator[properties.Property]:
    for text in _property_texts(field):
        with suppress(InputError):
            yield from properties.read(text)


def _property_texts(field: Field) -> Iterator[Text]:
    has_placeholder = bool(field.reason.find("unknown.no-value"))
    if not field.is_known and not has_placeholder:
        return
    for item in field.items() or [field]:
        if isinstance(item.node, Scalar):
            yield item.node.embedded_text()


def authorization(field: Field, classes: Callable[[str], str], user: str) -> dict[str, Value[str]]:
    """Return the authorizer and super user settings; `user` is the principal prefix."""
    name = field.get("type").text().map(classes)
    if field.is_absent:
        name = supplied("", field.place, phrase("security.no-authorization"))
    settings = {"authorizer.class.name": name}
    users = field.get("superUsers")
    if users.reason:
        settings["super.users"] = unknown(users.reason, users.place)
    elif users.items():
        names = (f"{user}{item.text().or_else('${user}')}" for item in users.items())
        settings["super.users"] = known(";".join(names), users.place)
    return settings


def supplied[T](data: T, origin: Origin, reason: Reason) -> Value[T]:
    """Return a value marked as set by an operator or chart."""
    return Value(data, (origin,), Provenance.PLATFORM, reason)


def probe_commands(probes: Iterable[Field]) -> tuple[Value[str], ...]:
    """Return the command of each exec probe as one line."""
    lines = []
    for probe in probes:
        command = probe.get("exec", "command")
        if words := [word.text() for word in command.items()]:
            lines.append(collect(words).map(" ".join).at((command.place,)))
    return tuple(lines)


def probe_timeout(probe: Field, delay: int = 0, threshold: int = 3) -> Value[int]:
    """Return the seconds until a failing probe kills a container, given its defaults."""

    def option(key: str, default: int) -> Value[int]:
        number = probe.get(key).integer()
        return known(default, probe.place) if number.is_absent else number

    seconds = derive(
        lambda initial_delay, failures, period: initial_delay + failures * period,
        option("initialDelaySeconds", delay),
        option("failureThreshold", threshold),
        option("periodSeconds", 10),
    )
    return seconds.at(tuple(dict.fromkeys((probe.place, *seconds.origins))))


def reserves_memory(resources: Field) -> Value[bool]:
    """Return whether a container requests memory. A limit implies a request."""
    amounts = [resources.get(key, "memory").text() for key in ("requests", "limits")]
    memory = next((value for value in amounts if not value.is_absent), None)
    return memory.map(bool) if memory else known(False, resources.place)


def replicas_or_unknown(replicas: Value[int]) -> Value[int]:
    """Return the replica count, treating an absent value as unknown."""
    if replicas.is_absent:
        return unknown(phrase("pod.replicas-unset"), *replicas.origins)
    return replicas


def evictable(
    max_unavailable: Value[str], min_available: Value[str], total: Value[int]
) -> Value[int]:
    """Return how many pods can be evicted, given `maxUnavailable` and `minAvailable`."""
    budget = max_unavailable if min_available.is_absent else min_available
    text = budget.or_else("0")
    number = whole_number(text.removesuffix("%"))
    if number is None:
        return unknown(phrase("pod.invalid-count"), *budget.origins)
    if text.endswith("%"):  # Kubernetes rounds up
        number = -(-total.or_else(0) * number // 100)
    elif budget is max_unavailable:
        return budget.map(lambda _: number)
    if not total.is_known:
        return unknown(phrase("pod.count"), *budget.origins)
    return budget.map(
        lambda _: number if budget is max_unavailable else max(0, total.data - number)
    )


def separation(pod: Field, labels: Mapping[str, str]) -> Value[Separation]:
    """Return the anti-affinity of pods with `labels`.

    Constraints that do not select these pods are ignored.
    """
    by_strength: dict[Separation, list[Value[bool]]] = {}
    for strength, field, term in _constraints(pod):
        if field.reason:
            return unknown(field.reason, field.place)
        selects = selectors.selects_own_pods(term, labels)
        if selects.or_else(True):
            by_strength.setdefault(strength, []).append(selects.at((field.place,)))
    strongest_first: tuple[Separation, ...] = ("required", "preferred")
    for strength in strongest_first:
        if strength in by_strength:
            selects = any_of(by_strength[strength])
            return known(strength, selects.origins[0]) if selects.is_known else selects.propagate()
    for part in (pod.get("affinity", "podAntiAffinity"), pod.get("topologySpreadConstraints")):
        if part.reason:
            return unknown(part.reason, part.place)
    return known("none", pod.place)


def zone_placement(
    pod: Field, labels: Mapping[str, str], rack_label: Value[str] = _NO_LABEL
) -> ZonePlacement:
    """Return the constraints of a pod's spec on the zones of pods with these `labels`."""
    spreading = []
    even_spreads = []
    for strength, constraint, term in _constraints(pod):
        if strength != "required" or not is_zone_label(constraint.get("topologyKey").word):
            continue
        if selectors.selects(term.get("labelSelector"), labels).or_else(False):
            is_even = _spreads_evenly(constraint, labels)
            is_even = all_of([is_even, selectors.includes_own_namespace(term)])
            spreading.append(is_even)
            if is_even.is_true:
                even_spreads.append(constraint)
    return ZonePlacement(any_of(spreading), _allowed_zones(pod), rack_label, tuple(even_spreads))


def _spreads_evenly(constraint: Field, labels: Mapping[str, str]) -> Value[bool]:
    for key in constraint.get("matchLabelKeys").items():
        if key.word not in (*labels, *_REVISION_LABELS):  # Each pod may have its own value.
            return unknown(Caveat("matchLabelKeys", key.place).reason, key.place)
    policy = constraint.get("whenUnsatisfiable")
    if policy.reason:
        return unknown(policy.reason, policy.place)
    max_skew = constraint.get("maxSkew")
    if max_skew.is_absent:
        return known(True, constraint.place)
    # With a larger skew, one zone can hold most of three pods.
    return max_skew.integer().map(lambda skew: skew == 1)


def _constraints(pod: Field) -> Iterator[tuple[Separation, Field, Field]]:
    """Yield the strength, field and selecting term of each spread or anti-affinity constraint."""
    for item in pod.get("topologySpreadConstraints").items():
        policy = item.get("whenUnsatisfiable").text().or_else("DoNotSchedule")
        strength: Separation = "required" if policy == "DoNotSchedule" else "preferred"
        yield strength, item, item
    anti_affinity = pod.get("affinity", "podAntiAffinity")
    for term in anti_affinity.get(_REQUIRED).items():
        key = term.get("topologyKey").text().or_else(_HOST_LABEL)
        if key == _HOST_LABEL or is_zone_label(key):
            yield "required", term, term
    for item in anti_affinity.get(_PREFERRED).items():
        yield "preferred", item, item.get("podAffinityTerm")


def machine_labels(pod: Field) -> Iterator[Value[str]]:
    """Yield the node labels that a pod requires, such as "kubernetes.io/hostname: n1"."""
    for key, field in pod.get("nodeSelector").entries():
        yield known(f"{key}: {field.word}", field.place)
    if (name := pod.get("nodeName")).word:
        yield known(f"{_HOST_LABEL}: {name.word}", name.place)
    yield from required_machine_labels(pod.get("affinity", "nodeAffinity", _REQUIRED))


def required_machine_labels(selector: Field) -> Iterator[Value[str]]:
    """Yield the node labels that every term of a NodeSelector requires."""
    terms = selector.get("nodeSelectorTerms").items()
    alternatives = [dict(_required_labels(term)) for term in terms]
    if not alternatives:
        return
    for label, origin in alternatives[0].items():
        if all(label in labels for labels in alternatives):
            yield known(label, origin)


def _allowed_zones(pod: Field) -> Value[tuple[str, ...]]:
    """Return the zones to which a pod's spec confines it; absent if it can run in any.

    The node selector and the required node affinity must both hold. The terms of the affinity are
    alternatives (Kubernetes documentation, "Assigning Pods to Nodes").
    """
    for key, field in pod.get("nodeSelector").entries():
        if is_zone_label(key):
            return field.text().map(lambda zone: (zone,))
    terms = pod.get("affinity", "nodeAffinity", _REQUIRED, "nodeSelectorTerms")
    if terms.reason:
        return unknown(terms.reason, terms.place)
    alternatives = [_zones_of_term(term) for term in terms.items()]
    if not alternatives or any(zones.is_absent for zones in alternatives):
        return absent(pod.place)
    union = collect(alternatives).map(lambda lists: tuple(sorted(set().union(*lists))))
    return union.at(all_origins(alternatives))


def _zones_of_term(term: Field) -> Value[tuple[str, ...]]:
    for expression in term.get("matchExpressions").items():
        if is_zone_label(expression.get("key").word) and expression.get("operator").word == "In":
            values = expression.get("values")
            if values.is_open or not values.items():
                return unknown(values.reason or phrase("placement.zone-list"), values.place)
            return collect(literal(item.text()) for item in values.items()).map(tuple)
    return absent(term.place)


def _required_labels(term: Field) -> Iterator[tuple[str, Origin]]:
    for expression in term.get("matchExpressions").items():
        values = [item.word for item in expression.get("values").items()]
        if expression.get("operator").word == "In" and len(values) == 1:
            yield f"{expression.get('key').word}: {values[0]}", expression.place
