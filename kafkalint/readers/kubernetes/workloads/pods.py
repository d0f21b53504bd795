"""The resources of a deployment, and the pods that its workloads start."""

import base64
import binascii
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, cached_property
from itertools import islice
from typing import NamedTuple

from kafkalint.core.hosts import file_server
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, all_origins, known, unknown
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.model.nodes import SCALED_TO_ZERO
from kafkalint.syntax.scalar import is_text
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar

_APPLIED = (".yaml", ".yml", ".json")
"""Extensions that `kubectl apply` loads. These files take precedence over templates."""
_MAX_SERVICES = 50
"""Maximum Services audited per pod."""

WORKLOADS = (
    *("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController"),
    *("DeploymentConfig", "Pod", "Job", "CronJob"),
)
GENERATED_NAME_REASON = phrase("pod.generated-name")
_MAX_PODS = 50
"""Maximum pods per workload that are modelled individually."""


class DataEntry(NamedTuple):
    """An entry of a ConfigMap or Secret; `text` has the positions of its lines."""

    text: Text
    value: Value[str]


class Selector(NamedTuple):
    """The pod selector of a Service or PodDisruptionBudget."""

    owner: KubernetesObject
    labels: dict[str, str]
    has_expressions: bool


class Resources:
    """An index of resources that are applied together.

    Skipped resources are reported in `notices`. `release_namespace` is where Helm installs those
    without a namespace, or "" if Helm does not render them.
    """

    def __init__(
        self,
        objects: Sequence[KubernetesObject],
        notices: list[Notice],
        release_namespace: str,
    ) -> None:
        self.objects = objects
        self.release_namespace = release_namespace
        self.notices = notices
        self._by_name: dict[tuple[str, str], list[KubernetesObject]] = {}
        for resource in sorted(objects, key=lambda item: item.root.path.endswith(_APPLIED)):
            self._by_name.setdefault((resource.kind, resource.name), []).append(resource)
        # Cached because every pod repeats these lookups.
        self._selectors = cache(self._read_selectors)
        self._services = cache(self._find_services)
        self.data = cache(self._read_data)

    def named(self, kind: str, name: str, namespace: str) -> KubernetesObject | None:
        """Return the resource with this kind and name in a namespace, or None.

        As with `kubectl apply`, the last definition wins.
        """
        named = self._by_name.get((kind, name), ())
        exact = [resource for resource in named if resource.namespace == namespace]
        matches = exact or [resource for resource in named if _may_be_in(namespace, resource)]
        return matches[-1] if matches else None

    def secret_places(self) -> Iterator[Origin]:
        """Yield where the entries of the Secrets are written."""
        for secret in (root(owner) for owner in self.objects if owner.kind == "Secret"):
            for _, entry in (*secret.get("data").entries(), *secret.get("stringData").entries()):
                yield entry.place
                if entry.node is not None:
                    yield entry.node.origin

    def selectors(self, kind: str, namespace: str) -> Iterator[Selector]:
        """Yield the selectors of the resources of `kind` in a namespace."""
        return (item for item in self._selectors(kind) if _may_be_in(namespace, item.owner))

    def _read_selectors(self, kind: str) -> list[Selector]:
        selectors = []
        for owner in (resource for resource in self.objects if resource.kind == kind):
            selector = root(owner).get("spec", "selector")
            labels = selector if kind == "Service" else selector.get("matchLabels")
            has_expressions = not selector.get("matchExpressions").is_absent
            selectors.append(Selector(owner, texts(labels), has_expressions))
        return selectors

    def services(self, labels: Mapping[str, str], namespace: str) -> list[KubernetesObject]:
        """Return the Services that select pods with these labels."""
        return self._services(tuple(labels.items()), namespace)

    def _find_services(
        self, labels: tuple[tuple[str, str], ...], namespace: str
    ) -> list[KubernetesObject]:
        pod_labels = dict(labels)
        possible = self.selectors("Service", namespace)
        selecting = (item.owner for item in possible if selects(item.labels, pod_labels))
        services = list(islice(selecting, _MAX_SERVICES))
        first_skipped = next(selecting, None)
        if first_skipped is not None:
            origin = root(first_skipped).place
            message = phrase("limit.first-services", limit=_MAX_SERVICES)
            self.notices.append(Notice("unreadable", origin.path, origin.line, message))
        return services

    def claimed_volumes(self, claim: str, namespace: str) -> list[Field]:
        """Return the specs of the PersistentVolumes in the files that a claim may bind.

        Source: Kubernetes documentation, "Persistent Volumes", Reserving a PersistentVolume.
        """
        volumes = [item for item in self.objects if item.kind == "PersistentVolume"]
        resource = self.named("PersistentVolumeClaim", claim, namespace)
        if resource and (name := resource.root.word("spec", "volumeName")):
            return [root(volume).get("spec") for volume in volumes if volume.name == name]
        specs = [root(volume).get("spec") for volume in volumes]
        reserved = [spec for spec in specs if spec.get("claimRef", "name").word == claim]
        if reserved or resource is None:
            return reserved
        return _unreserved(specs, root(resource).get("spec", "storageClassName"))

    def storage_file_server(self, storage_class: Value[str]) -> Value[str]:
        """Return the type of network file system behind a storage class, if any.

        It is inferred from the class's name, provisioner or PersistentVolumes.
        """
        name = storage_class.or_else("")
        if not name or name not in self._file_servers:
            return file_server(storage_class)
        evidence = self._file_servers[name]
        return evidence[0].at(all_origins([storage_class, *evidence]))

    @cached_property
    def _file_servers(self) -> dict[str, list[Value[str]]]:
        """The evidence of a network file system, by storage class."""
        by_class: dict[str, list[Value[str]]] = {}
        for resource in self.objects:
            if resource.kind == "StorageClass":
                name = resource.name
                sources = [root(resource).get("provisioner").text()]
            elif resource.kind == "PersistentVolume":
                spec = root(resource).get("spec")
                name = spec.get("storageClassName").word
                sources = [spec.get("csi", "driver").text()]
                sources += [known(key, field.place) for key, field in spec.entries()]
            else:
                continue
            servers = (server for server in map(file_server, sources) if server.is_known)
            if server := next(servers, None):
                by_class.setdefault(name, []).append(server)
        return by_class

    def _read_data(self, kind: str, name: str, namespace: str) -> dict[str, DataEntry] | None:
        """Return the entries of a ConfigMap or Secret, or None if it is not defined."""
        owner = self.named(kind, name, namespace)
        if owner is None:
            return None
        is_secret = kind == "Secret"
        entries = dict(_entries(root(owner).get("data"), is_secret, is_secret))
        entries.update(_entries(root(owner).get("stringData"), False, is_secret))
        return entries


def _unreserved(specs: Sequence[Field], storage_class: Field) -> list[Field]:
    if not storage_class.is_known:  # The default class provisions a volume.
        return []
    free = [spec for spec in specs if spec.get("claimRef").is_absent]
    return [spec for spec in free if spec.get("storageClassName").word == storage_class.word]


def _may_be_in(namespace: str, resource: KubernetesObject) -> bool:
    """Return whether a resource may be in a namespace. An empty namespace matches any."""
    return not namespace or resource.namespace in ("", namespace)


def _entries(field: Field, is_encoded: bool, is_secret: bool) -> Iterator[tuple[str, DataEntry]]:
    for key, entry in field.entries():
        if not isinstance(entry.node, Scalar):
            continue
        text = entry.node.embedded_text()
        if is_encoded:
            text = _decoded(entry.node)
        origin = entry.place
        value = Value(text.content, (origin,), sensitive=is_secret)
        if not is_text(entry.node):
            value = unknown(phrase("pod.value-not-text"), origin)
        yield key, DataEntry(text, value)


def _decoded(scalar: Scalar) -> Text:
    try:
        content = base64.b64decode(scalar.text, validate=False).decode("utf-8", "replace")
    except binascii.Error, ValueError:
        content = scalar.text
    return Text(scalar.path, content, within=scalar.span)


def selects(selector: Mapping[str, str], labels: Mapping[str, str]) -> bool:
    """Return whether an equality selector matches pods with these labels."""
    return bool(selector) and all(labels.get(key) == text for key, text in selector.items())


def texts(field: Field) -> dict[str, str]:
    """Return the raw text of a mapping's scalar entries, such as labels."""
    return {
        key: entry.node.text for key, entry in field.entries() if isinstance(entry.node, Scalar)
    }


class Workload(NamedTuple):
    """A resource that creates pods, with the pod spec in `pod` and the pod `labels`."""

    resource: KubernetesObject
    root: Field
    pod: Field
    labels: dict[str, str]
    replicas: Value[int]

    @property
    def is_stateful(self) -> bool:
        """Whether the workload is a StatefulSet."""
        return self.resource.kind == "StatefulSet"

    @property
    def is_job(self) -> bool:
        """Whether the workload is a Job or CronJob."""
        return self.resource.kind in ("Job", "CronJob")


class Pod(NamedTuple):
    """One pod of a workload.

    `name` appears in findings. `hostname` is unknown if Kubernetes generates it.
    """

    workload: Workload
    name: str
    ordinal: int
    hostname: Value[str]
    replicas: Value[int]

    @property
    def namespace(self) -> str:
        """The namespace of the workload, or "" if it is omitted."""
        return self.workload.resource.namespace

    @property
    def governing_service(self) -> str:
        """The Service that gives each pod of a StatefulSet its name."""
        return self.workload.root.get("spec", "serviceName").word

    @property
    def labels(self) -> dict[str, str]:
        """The pod template's labels, plus the per-pod labels of a StatefulSet."""
        if not self.workload.is_stateful:
            return self.workload.labels
        per_pod = {
            "apps.kubernetes.io/pod-index": str(self.ordinal),
            "statefulset.kubernetes.io/pod-name": self.name,
        }
        return {**self.workload.labels, **per_pod}


def read_workload(resource: KubernetesObject) -> Workload:
    """Parse a resource whose kind is in `WORKLOADS`."""
    top = root(resource)
    if resource.kind == "Pod":
        return Workload(resource, top, top.get("spec"), resource.labels, known(1, top.place))
    spec = top.get("spec", "jobTemplate", "spec") if resource.kind == "CronJob" else top.get("spec")
    template = spec.get("template")
    labels = texts(template.get("metadata", "labels"))
    return Workload(resource, top, template.get("spec"), labels, _replicas(resource, spec, top))


def command_words(container: Field) -> list[tuple[str, Scalar]]:
    """Return each word of a container's `command` and `args`, paired with that key."""
    words = [(key, item.node) for key in ("command", "args") for item in container.get(key).items()]
    return [(key, word) for key, word in words if isinstance(word, Scalar)]


def _replicas(resource: KubernetesObject, spec: Field, top: Field) -> Value[int]:
    if resource.kind == "DaemonSet":
        return unknown(phrase("placement.daemon-set"), top.place)
    if resource.kind in ("Job", "CronJob"):
        return known(1, top.place)
    replicas = spec.get("replicas").integer()
    if replicas.is_absent:
        return known(1, top.place, reason=phrase("pod.one-by-default"))
    if replicas.or_else(1) == 0:
        return unknown(SCALED_TO_ZERO, *replicas.origins)
    return replicas


def pods(workload: Workload) -> Iterator[Pod]:
    """Yield each pod, or one representative if their number is unknown or too large."""
    name = workload.resource.name
    origin = workload.root.place
    if not name:  # the name comes from chart values outside these files
        name = next((item.get("name").word for item in workload.pod.get("containers").items()), "")
    count = workload.replicas.or_else(1)
    first = workload.root.get("spec", "ordinals", "start").integer().or_else(0)
    if count > _MAX_PODS:
        count = 1
    represented = workload.replicas if count == 1 else known(1, *workload.replicas.origins)
    host = workload.pod.get("hostname").text()
    if host.is_absent:
        host = (
            known(name, origin)
            if workload.resource.kind == "Pod"
            else unknown(GENERATED_NAME_REASON, origin)
        )
    for ordinal in range(first, first + count):
        title = name if count == 1 else f"{name} (pod {ordinal - first + 1})"
        if workload.is_stateful:
            title = f"{name}-{ordinal}"
            host = (
                known(title, origin)
                if workload.resource.name
                else unknown(GENERATED_NAME_REASON, origin)
            )
        yield Pod(workload, title, ordinal, host, represented)
