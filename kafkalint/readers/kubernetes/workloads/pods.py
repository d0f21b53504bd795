"""StatefulSets, Deployments and other workloads, and the pods that they start."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.values import Value, known, unknown
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.kubernetes.workloads.resources import texts
from kafkalint.syntax.tree_node import Scalar

WORKLOADS = (
    *("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController"),
    *("DeploymentConfig", "Pod", "Job", "CronJob"),
)
GENERATED_NAME_REASON = "Kubernetes makes up the name of the pod"
MAX_PODS = 50
"""Maximum pods per workload that are modelled individually."""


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


def read(resource: KubernetesObject) -> Workload:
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
    words = [(key, x.node) for key in ("command", "args") for x in container.get(key).items()]
    return [(key, word) for key, word in words if isinstance(word, Scalar)]


def _replicas(resource: KubernetesObject, spec: Field, top: Field) -> Value[int]:
    if resource.kind == "DaemonSet":
        return unknown("one on every machine of the cluster", top.place)
    if resource.kind in ("Job", "CronJob"):
        return known(1, top.place)
    replicas = spec.get("replicas").integer()
    if replicas.is_absent:
        return known(1, top.place, reason="Kubernetes starts one pod")
    if replicas.or_else(1) == 0:
        return unknown("no replicas are written: it is scaled elsewhere", *replicas.origins)
    return replicas


def pods(workload: Workload) -> Iterator[Pod]:
    """Yield each pod, or one representative if their number is unknown or too large."""
    name, place = workload.resource.name, workload.root.place
    if not name:  # the name comes from chart values outside these files
        name = next((item.get("name").word for item in workload.pod.get("containers").items()), "")
    count = workload.replicas.or_else(1)
    first = workload.root.get("spec", "ordinals", "start").integer().or_else(0)
    if count > MAX_PODS:
        count = 1
    represented = workload.replicas if count == 1 else known(1, *workload.replicas.origins)
    host = workload.pod.get("hostname").text()
    if host.is_absent:
        host = (
            known(name, place)
            if workload.resource.kind == "Pod"
            else unknown(GENERATED_NAME_REASON, place)
        )
    for ordinal in range(first, first + count):
        title = name if count == 1 else f"{name} (pod {ordinal - first + 1})"
        if workload.is_stateful:
            title = f"{name}-{ordinal}"
            host = (
                known(title, place)
                if workload.resource.name
                else unknown(GENERATED_NAME_REASON, place)
            )
        yield Pod(workload, title, ordinal, host, represented)
