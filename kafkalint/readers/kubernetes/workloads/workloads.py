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
MADE_UP = "Kubernetes makes up the name of the pod"
MAX_PODS = 50
"""Pods of one workload that are described one by one."""


class Workload(NamedTuple):
    """What starts pods. `pod` is the spec of these, `labels` are theirs."""

    resource: KubernetesObject
    root: Field
    pod: Field
    labels: dict[str, str]
    replicas: Value[int]

    @property
    def is_stateful(self) -> bool:
        return self.resource.kind == "StatefulSet"

    @property
    def is_job(self) -> bool:
        return self.resource.kind in ("Job", "CronJob")


class Pod(NamedTuple):
    """One pod of a workload.

    `name` is what it is called in findings; `hostname` is unknown where the cluster makes it up.
    """

    workload: Workload
    name: str
    ordinal: int
    hostname: Value[str]
    replicas: Value[int]

    @property
    def namespace(self) -> str:
        return self.workload.resource.namespace

    @property
    def governing_service(self) -> str:
        """The Service that gives each pod of a StatefulSet its name."""
        return self.workload.root.get("spec", "serviceName").word

    @property
    def labels(self) -> dict[str, str]:
        """Those of its workload, and what a StatefulSet adds to tell its pods apart."""
        if not self.workload.is_stateful:
            return self.workload.labels
        own = {
            "apps.kubernetes.io/pod-index": str(self.ordinal),
            "statefulset.kubernetes.io/pod-name": self.name,
        }
        return {**self.workload.labels, **own}


def read(resource: KubernetesObject) -> Workload:
    """The workload that a resource of one of the kinds in `WORKLOADS` describes."""
    top = root(resource)
    if resource.kind == "Pod":
        return Workload(resource, top, top.get("spec"), resource.labels, known(1, top.place))
    spec = top.get("spec", "jobTemplate", "spec") if resource.kind == "CronJob" else top.get("spec")
    template = spec.get("template")
    labels = texts(template.get("metadata", "labels"))
    return Workload(resource, top, template.get("spec"), labels, _replicas(resource, spec, top))


def command_words(container: Field) -> list[tuple[str, Scalar]]:
    """The words of a container's command and arguments, each with the key that they are under."""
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
    """Each pod of the workload; a single one for all where their number is not known."""
    name, place = workload.resource.name, workload.root.place
    if not name:  # its chart is given one elsewhere
        name = next((each.get("name").word for each in workload.pod.get("containers").items()), "")
    count = workload.replicas.or_else(1)
    first = workload.root.get("spec", "ordinals", "start").integer().or_else(0)
    if count > MAX_PODS:
        count = 1
    one = workload.replicas if count == 1 else known(1, *workload.replicas.origins)
    host = workload.pod.get("hostname").text()
    if host.is_absent:
        host = known(name, place) if workload.resource.kind == "Pod" else unknown(MADE_UP, place)
    for ordinal in range(first, first + count):
        title = name if count == 1 else f"{name} (pod {ordinal - first + 1})"
        if workload.is_stateful:
            title = f"{name}-{ordinal}"
            host = known(title, place) if workload.resource.name else unknown(MADE_UP, place)
        yield Pod(workload, title, ordinal, host, one)
