"""Kustomize's built-in transformers, and its generators of ConfigMaps and Secrets.

Generated names get no hash of the content, so that findings keep their identity when it changes.
"""

import posixpath
import re
from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial
from typing import Literal, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Span
from kafkalint.readers.kustomize import patches, resources
from kafkalint.readers.kustomize.resources import Build, BuildError, Resource
from kafkalint.syntax import tree_node
from kafkalint.syntax.text import Text, split_lines
from kafkalint.syntax.tree_node import Content, Mapping, MappingEntry, Node, Scalar, Sequence

_SCALED = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")
_WORKLOADS = (*_SCALED, "DaemonSet", "Job")
_BINDINGS = ("RoleBinding", "ClusterRoleBinding")
_WEBHOOKS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
_NEVER_RENAMED = ("CustomResourceDefinition", "APIService", "Namespace")
_CLUSTER_SCOPED = (
    *_NEVER_RENAMED,
    *_WEBHOOKS,
    *("ClusterRole", "ClusterRoleBinding", "PersistentVolume", "StorageClass", "PriorityClass"),
    *("IngressClass", "RuntimeClass", "CSIDriver", "PodSecurityPolicy", "Node"),
)
_CONTAINERS = ("containers", "initContainers")
_IMAGE = regex(r"(?s)((?:[^/]*+/)*+[^:@]*+)(?::([^@]*+))?(?:@(.*))?")
_VARIABLE = regex(r"\$\(([\w.-]++)\)")
_PLACEMENTS = [
    f"affinity/{affinity}/{term}"
    for affinity in ("podAffinity", "podAntiAffinity")
    for term in (
        "requiredDuringSchedulingIgnoredDuringExecution",
        "preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm",
    )
]

type GeneratedKind = Literal["ConfigMap", "Secret"]
GENERATOR_KINDS: dict[str, GeneratedKind] = {
    "configMapGenerator": "ConfigMap",
    "secretGenerator": "Secret",
}


class FieldSpec(NamedTuple):
    """A field of the given kinds, or of all kinds if there are none."""

    path: str
    kinds: tuple[str, ...] = ()
    create: bool = False


def _in_pods(*paths: str) -> list[FieldSpec]:
    pods = {
        "spec": ("Pod",),
        "spec/template/spec": _WORKLOADS,
        "spec/jobTemplate/spec/template/spec": ("CronJob",),
    }
    return [FieldSpec(f"{pod}/{path}", kinds) for pod, kinds in pods.items() for path in paths]


def _in_containers(*paths: str) -> list[FieldSpec]:
    return _in_pods(*(f"{key}/{path}" for key in _CONTAINERS for path in paths))


def _in_metadata(key: str) -> list[FieldSpec]:
    return [
        FieldSpec(f"metadata/{key}", (), True),
        FieldSpec(f"spec/template/metadata/{key}", _WORKLOADS, True),
        FieldSpec(f"spec/jobTemplate/metadata/{key}", ("CronJob",), True),
        FieldSpec(f"spec/jobTemplate/spec/template/metadata/{key}", ("CronJob",), True),
    ]


_TEMPLATE_LABELS = [
    *_in_metadata("labels"),
    FieldSpec("spec/volumeClaimTemplates[]/metadata/labels", ("StatefulSet",), True),
]
_COMMON_LABELS = [
    *_TEMPLATE_LABELS,
    FieldSpec("spec/selector", ("Service", "ReplicationController"), True),
    FieldSpec(
        "spec/selector/matchLabels", ("Deployment", "StatefulSet", "ReplicaSet", "DaemonSet"), True
    ),
    FieldSpec("spec/selector/matchLabels", ("Job", "PodDisruptionBudget")),
    *(
        FieldSpec(f"{path}/podSelector/matchLabels", ("NetworkPolicy",))
        for path in ("spec", "spec/ingress/from", "spec/egress/to")
    ),
    *(
        FieldSpec(
            f"spec/template/spec/{path}/labelSelector/matchLabels", ("Deployment", "StatefulSet")
        )
        for path in (*_PLACEMENTS, "topologySpreadConstraints")
    ),
]
_REFERENCES = {
    "ConfigMap": [
        *_in_pods("volumes/configMap/name", "volumes/projected/sources/configMap/name"),
        *_in_containers("env/valueFrom/configMapKeyRef/name", "envFrom/configMapRef/name"),
    ],
    "Secret": [
        *_in_pods("volumes/secret/secretName", "volumes/projected/sources/secret/name"),
        *_in_pods("imagePullSecrets/name"),
        *_in_containers("env/valueFrom/secretKeyRef/name", "envFrom/secretRef/name"),
        FieldSpec("spec/tls/secretName", ("Ingress",)),
    ],
    "Service": [
        FieldSpec("spec/serviceName", ("StatefulSet",)),
        FieldSpec("spec/rules/http/paths/backend/service/name", ("Ingress",)),
        FieldSpec("webhooks/clientConfig/service", _WEBHOOKS),
    ],
    "ServiceAccount": [*_in_pods("serviceAccountName"), FieldSpec("subjects", _BINDINGS)],
    "PersistentVolumeClaim": _in_pods("volumes/persistentVolumeClaim/claimName"),
    "PersistentVolume": [FieldSpec("spec/volumeName", ("PersistentVolumeClaim",))],
    "PriorityClass": _in_pods("priorityClassName"),
    "StorageClass": [
        FieldSpec("spec/storageClassName", ("PersistentVolume", "PersistentVolumeClaim")),
        FieldSpec("spec/volumeClaimTemplates/spec/storageClassName", ("StatefulSet",)),
    ],
    **{kind: [FieldSpec("roleRef/name", _BINDINGS)] for kind in ("Role", "ClusterRole")},
    **{
        kind: [FieldSpec("spec/scaleTargetRef/name", ("HorizontalPodAutoscaler",))]
        for kind in _SCALED
    },
}
"""The fields that refer to resources of each kind."""
_VARIABLE_FIELDS = [
    *_in_containers("args", "command", "env/value", "volumeMounts/mountPath"),
    FieldSpec("metadata/labels"),
    FieldSpec("metadata/annotations"),
]


def field_specs(key: str, *parents: Node) -> list[FieldSpec]:
    """Parse the lists of fields under `key`."""
    return [
        FieldSpec(
            item.word("path"), tuple(item.word("kind").split()), item.word("create") == "true"
        )
        for parent in parents
        for item in resources.items(parent, key)
    ]


def _fields(build: Build, specs: Iterable[FieldSpec]) -> Iterator[tuple[int, Resource, FieldSpec]]:
    for spec in dict.fromkeys(specs):
        for index in build.find(partial(_has_field, spec)):
            yield index, build.resources[index], spec


def _has_field(spec: FieldSpec, resource: Resource) -> bool:
    return not spec.kinds or resource.kind in spec.kinds


def change_fields(build: Build, specs: Iterable[FieldSpec], change: resources.Change) -> None:
    """Change the given fields of all resources."""
    for index, resource, spec in _fields(build, specs):
        build.set(index, resources.update(resource.root, spec.path, change, spec.create))


def add_entries(pairs: Mapping) -> resources.Change:
    """Return the change that adds labels or annotations to a mapping."""
    new = [
        MappingEntry(pair.key, resources.string(tree_node.text_of(pair.value), pair.value))
        for pair in pairs
    ]

    def add(old: Node | None) -> Node | None:
        if isinstance(old, Mapping):
            return resources.mapping(old, [*old, *new])
        return resources.mapping(pairs, new) if new else old

    return add


def set_namespace(build: Build, namespace: Scalar, unset_only: bool = False) -> None:
    """Move the resources into a namespace."""

    def change(old: Node | None) -> Node:
        return old if old is not None and unset_only else namespace

    def move_default_account(subjects: Node | None) -> Node | None:
        if not isinstance(subjects, Sequence):
            return subjects
        moved = []
        for subject in subjects:
            if isinstance(subject, Mapping) and subject.word("name") == "default":
                subject = resources.update(subject, "namespace", change, create=True)
            moved.append(subject)
        return resources.sequence(subjects, moved)

    for index in build.find(lambda resource: resource.kind not in _CLUSTER_SCOPED):
        root = build.resources[index].root
        build.set(index, resources.update(root, "metadata/namespace", change, create=True))
    configured = field_specs("namespace", *build.configurations)
    change_fields(build, [FieldSpec("metadata/name", ("Namespace",)), *configured], change)
    change_fields(build, [FieldSpec("subjects", _BINDINGS)], move_default_account)


def rename(build: Build, prefix: str, suffix: str, specs: Iterable[FieldSpec]) -> None:
    """Add a prefix and a suffix to the given fields."""
    if not prefix and not suffix:
        return

    def change(old: Node | None) -> Node | None:
        name = f"{prefix}{tree_node.text_of(old)}{suffix}"
        build.budget.write(len(name))
        return old and resources.string(name, old)

    for index, resource, spec in _fields(build, specs):
        if resource.kind not in _NEVER_RENAMED:
            if spec.path == "metadata/name":
                affixes = (*resource.affixes, prefix + suffix)
                build.resources[index] = replace(resource, affixes=affixes)
            build.set(index, resources.update(resource.root, spec.path, change))


def add_metadata(build: Build, kustomization: Node) -> None:
    """Apply `labels`, `commonLabels` and `commonAnnotations`."""
    common = _COMMON_LABELS + field_specs("commonLabels", *build.configurations)
    for item in resources.items(kustomization, "labels"):
        specs = [FieldSpec("metadata/labels", create=True), *field_specs("fields", item)]
        if item.word("includeSelectors") == "true":
            specs += common
        elif item.word("includeTemplates") == "true":
            specs += _TEMPLATE_LABELS + field_specs("templateLabels", *build.configurations)
        if pairs := item.mapping("pairs"):
            change_fields(build, specs, add_entries(pairs))
    if pairs := kustomization.mapping("commonLabels"):
        change_fields(build, common, add_entries(pairs))
    if pairs := kustomization.mapping("commonAnnotations"):
        configured = field_specs("commonAnnotations", *build.configurations)
        change_fields(build, _in_metadata("annotations") + configured, add_entries(pairs))


def set_replicas(build: Build, item: Node, custom_fields: Iterable[FieldSpec]) -> None:
    """Apply an item of `replicas` to workloads and to `custom_fields`."""
    name = item.word("name")
    is_matched = False
    specs = [FieldSpec("spec/replicas", _SCALED, True), *custom_fields]
    for index, resource, spec in _fields(build, specs):
        if name in dict(resource.names):
            is_matched = True
            build.set(
                index, resources.put(resource.root, spec.path, item.get("count"), spec.create)
            )
    if not is_matched:
        build.miss(phrase("kustomize.missing-workload", name=name), item)


def set_images(build: Build, items: list[Node], custom_fields: Iterable[FieldSpec]) -> None:
    """Apply the items of `images` to containers at any depth and to `custom_fields`."""

    def change(image: Node | None) -> Node | None:
        build.budget.spend(len(items) // 8)
        for item in items:
            image = _new_image(image, item)
        return image

    def visit(node: Node) -> Node:
        if isinstance(node, Sequence):
            return resources.sequence(node, map(visit, node))
        if not isinstance(node, Mapping):
            return node
        build.budget.spend()
        result = resources.mapping(
            node, (MappingEntry(old.key, visit(old.value), old.via) for old in node)
        )
        for key in filter(result.sequence, _CONTAINERS):
            result = resources.update(result, f"{key}/image", change)
        return result

    for index in build.find(lambda resource: resource.kind != "CustomResourceDefinition"):
        root = build.resources[index].root
        build.set(index, resources.update(root, "spec", lambda spec: spec and visit(spec)))
    change_fields(build, custom_fields, change)


def _new_image(image: Node | None, item: Node) -> Node | None:
    parts = _IMAGE.fullmatch(tree_node.text_of(image))
    source = item.get("newTag") or item.get("digest") or item.get("newName")
    if not parts or not source or item.word("name") not in (parts[0], parts[1]):
        return image
    name, tag, digest = parts.groups("")
    if item.word("newTag") or item.word("digest"):
        tag = item.word("newTag")
        digest = item.word("digest")
    name = item.word("newName") or name
    return resources.string(name + (tag and f":{tag}") + (digest and f"@{digest}"), source)


def update_references(build: Build) -> None:
    """Make references follow the resources that were renamed or moved."""
    references = [*_REFERENCES.items()] + [
        (item.word("kind"), field_specs("fieldSpecs", item))
        for configuration in build.configurations
        for item in resources.items(configuration, "nameReference")
    ]
    by_kind: dict[str, dict[str, list[Resource]]] = {}
    for resource in build.resources:
        for name in dict(resource.former):
            by_kind.setdefault(resource.kind, {}).setdefault(name, []).append(resource)
    for kind, specs in references:
        if kind not in by_kind:
            continue
        for index, resource, spec in _fields(build, specs):
            change = partial(_follow, resource, by_kind[kind])
            build.set(index, resources.update(resource.root, spec.path, change))


def _follow(user: Resource, renamed: dict[str, list[Resource]], node: Node | None) -> Node | None:
    """Return a reference in `user`, or a list of them, with the current name of its target.

    `renamed` has the resources of the target's kind by their former names.
    """
    if node is None:
        return None
    if isinstance(node, Sequence):
        return resources.sequence(node, (_follow(user, renamed, item) or item for item in node))
    name = tree_node.text_of(node) or node.word("name")
    target = _referenced_resource(user, node, renamed.get(name, []))
    if target is None:
        return node
    if isinstance(node, Mapping):
        moved = filter(None, (target.root.entry("metadata", key) for key in ("name", "namespace")))
        return resources.mapping(node, [*node, *moved])
    return node if target.name == name else resources.string(target.name, node)


def _referenced_resource(
    user: Resource, reference: Node, namesakes: list[Resource]
) -> Resource | None:
    """Return the only resource that a reference can mean, preferring those of the same overlays."""
    candidates = [target for target in namesakes if _can_refer_to(user, reference, target)]
    if len(candidates) > 1:
        candidates = [target for target in candidates if _share_overlays(target, user)]
    if len(candidates) > 1:
        candidates = [target for target in candidates if target.affixes == user.affixes]
    return candidates[0] if len(candidates) == 1 else None


def _can_refer_to(user: Resource, reference: Node, target: Resource) -> bool:
    if not target.has_id(reference):
        return False
    if target.namespace == user.namespace or reference.word("namespace"):
        return True
    return target.kind in _CLUSTER_SCOPED or user.kind in _CLUSTER_SCOPED


def _share_overlays(one: Resource, other: Resource) -> bool:
    length = min(len(one.affixes), len(other.affixes))
    return one.affixes[-length:] == other.affixes[-length:]


def expand_variables(build: Build) -> None:
    """Replace `$(NAME)` with the values of `vars`."""
    values: dict[str, Scalar] = {}
    for item in build.variables:
        path = item.word("fieldref", "fieldpath") or item.word("fieldref", "fieldPath")
        for index in build.find(partial(Resource.has_id, selector=item.get("objref") or item)):
            value = patches.lookup(build.resources[index].root, path)
            if isinstance(value, Scalar):
                values[item.word("name")] = value
    if values:
        specs = _VARIABLE_FIELDS + field_specs("varReference", *build.configurations)

        def text(match: re.Match[str]) -> str:
            result = values[match[1]].text if match[1] in values else match[0]
            build.budget.write(len(result))
            return result

        def expand(old: Scalar) -> Scalar:
            if whole := _VARIABLE.fullmatch(old.text):
                return values.get(whole[1], old)
            new = _VARIABLE.sub(text, old.text)
            return old if new == old.text else resources.string(new, old)

        change_fields(build, specs, lambda node: node and resources.map_scalars(node, expand))


# Generators.


def generator_inputs(item: Node) -> list[str]:
    """Return the relative paths of the files that a generator reads."""
    files = (tree_node.text_of(file).rpartition("=")[2] for file in resources.items(item, "files"))
    return [*_env_files(item), *files]


def generate(
    build: Build,
    kind: GeneratedKind,
    item: Node,
    options: Node | None,
    load: Callable[[str], Text | None],
) -> None:
    """Add a generated resource, or merge it into that of a base.

    Input files are often kept out of Git. Without them the resource is left out, which makes
    its values unknown.
    """
    new = Resource(_header(kind, item))
    existing = build.find(lambda resource: resource.is_same(new))
    inputs = generator_inputs(item)
    texts = {name: text for name in inputs if (text := load(name)) is not None}
    if texts.keys() != set(inputs):
        build.unread.append(item)
        for index in reversed(existing):
            del build.resources[index]
        return

    behavior = item.word("behavior")
    if behavior in ("merge", "replace"):
        if not existing:
            build.miss(
                phrase(
                    "kustomize.missing-generator-base", kind=kind, name=new.name, behavior=behavior
                ),
                item,
            )
            return
        index = existing[0]
    elif existing:
        raise BuildError(
            phrase("kustomize.generator-without-behavior", kind=kind, name=new.name), item
        )
    else:
        index = len(build.resources)
        build.resources.append(new)

    build.budget.write(sum(len(texts[name].content) for name in inputs))
    root = _with_data(build.resources[index].root, kind, item, texts)
    for generator_options in filter(None, (options, item.get("options"))):
        root = _with_options(root, generator_options)
    build.set(index, root)


def _with_data(root: Mapping, kind: GeneratedKind, item: Node, texts: dict[str, Text]) -> Mapping:
    data = list(_data(item, texts))
    if kind == "Secret":
        data = [_encoded(entry) for entry in data]
    if item.word("behavior") == "merge":
        data = [*(root.mapping("data") or ()), *data]
    return resources.with_field(root, "data", resources.mapping(item, data) if data else None)


def _with_options(root: Mapping, options: Node) -> Mapping:
    """Apply `generatorOptions`, or the `options` of one generator."""
    for key in ("labels", "annotations"):
        if pairs := options.mapping(key):
            root = resources.update(root, f"metadata/{key}", add_entries(pairs), create=True)
    if options.word("immutable") == "true":
        root = resources.with_field(root, "immutable", options.get("immutable"))
    return root


def _header(kind: GeneratedKind, item: Node) -> Mapping:
    words = {"apiVersion": "v1", "kind": kind}
    if kind == "Secret":
        words["type"] = item.word("type") or "Opaque"
    fields = [resources.entry(key, resources.string(word, item)) for key, word in words.items()]
    metadata = resources.mapping(item, filter(None, map(item.entry, ("name", "namespace"))))
    return resources.mapping(item, [*fields, resources.entry("metadata", metadata)])


def _env_files(item: Node) -> list[str]:
    return [
        *filter(None, map(tree_node.text_of, (*resources.items(item, "envs"), item.get("env"))))
    ]


def _data(item: Node, texts: dict[str, Text]) -> Iterator[MappingEntry]:
    for name in _env_files(item):
        for number, line in enumerate(split_lines(texts[name].content), 1):
            key, _, value = line.lstrip().partition("=")
            if key and not key.startswith("#"):
                span = Span(number, 1, number, len(line) + 1)
                yield resources.entry(key, Scalar(texts[name].path, span, value, '"'))
    for literal in resources.items(item, "literals"):
        key, _, value = tree_node.text_of(literal).partition("=")
        is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "\"'"
        yield resources.entry(key, resources.string(value[1:-1] if is_quoted else value, literal))
    for file in resources.items(item, "files"):
        key, _, name = tree_node.text_of(file).rpartition("=")
        content = Scalar(texts[name].path, Span(1, 1, 1, 1), texts[name].content, "|")
        content.content = Content(line=1, indent=0)
        yield MappingEntry(resources.string(key or posixpath.basename(name), file), content)


def _encoded(entry: MappingEntry) -> MappingEntry:
    text = b64encode(tree_node.text_of(entry.value).encode(errors="replace")).decode()
    return MappingEntry(entry.key, resources.string(text, entry.key))
