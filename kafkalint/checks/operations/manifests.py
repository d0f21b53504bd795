"""Checks of the Kubernetes resources that a cluster depends on."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import DeclaredResource
from kafkalint.model.kubernetes.fields import Field
from kafkalint.model.kubernetes.resources import KubernetesResource
from kafkalint.model.kubernetes.strimzi import StrimziKafka, StrimziListener

_WORKLOADS = ("StatefulSet", "Deployment", "DaemonSet")
_REMOVED_APIS = {
    ("PodDisruptionBudget", "policy/v1beta1"): ("1.25", "policy/v1"),
    **{
        (kind, api): ("1.16", "apps/v1")
        for kind in _WORKLOADS
        for api in ("extensions/v1beta1", "apps/v1beta1", "apps/v1beta2")
    },
}
"""The Kubernetes release that removed an API version of a kind, and its replacement."""
_ZONAL_PROVISIONERS = (
    "ebs.csi.aws.com",
    "pd.csi.storage.gke.io",
    "disk.csi.azure.com",
    "cinder.csi.openstack.org",
    *(f"kubernetes.io/{name}" for name in ("aws-ebs", "gce-pd", "azure-disk", "cinder")),
)


@check
def misconfigured(resource: DeclaredResource) -> Problems:
    """Yield removed API versions, unsuitable storage classes and shared broker addresses."""
    if not isinstance(resource, KubernetesResource):
        return
    kind, api = resource.manifest.kind, resource.get("apiVersion").text()
    if (kind, api.data) in _REMOVED_APIS:
        release, replacement = _REMOVED_APIS[kind, api.data]
        yield Problem(
            "kubernetes-api-removed", api.origins, api=api, release=release, replacement=replacement
        )
    elif kind == "StorageClass":
        yield from _storage_class(resource)
    elif isinstance(resource, StrimziKafka):
        for listener in resource.kafka.listeners:
            # With node ports, each broker has its own port.
            if listener.kind.or_else("nodeport") != "nodeport":
                yield from _shared_addresses(listener)


def _storage_class(resource: KubernetesResource) -> Problems:
    provisioner = resource.get("provisioner")
    if provisioner.word not in _ZONAL_PROVISIONERS:
        return
    expansion = resource.get("allowVolumeExpansion").boolean()
    if expansion.is_unknown:
        yield expansion
    elif not expansion.or_else(False):
        yield Problem("volume-expansion-disabled", [provisioner.place])
    binding = resource.get("volumeBindingMode").text()
    if resource.get("allowedTopologies").is_absent and binding.get() != "WaitForFirstConsumer":
        yield Problem("volume-binding-immediate", [provisioner.place])


def _shared_addresses(listener: StrimziListener) -> Problems:
    configuration = listener.field.get("configuration")
    has_default_port = configuration.get("advertisedPortTemplate").is_absent
    seen: dict[tuple[str, str], Field] = {}
    for broker in configuration.get("brokers").items():
        host, port = broker.get("advertisedHost"), broker.get("advertisedPort")
        is_known = host.word and (port.word or (port.is_absent and has_default_port))
        if is_known and (first := seen.setdefault((host.word, port.word), host)) is not host:
            origins, name = (first.place, host.place), listener.name.or_else("?")
            yield Problem("advertised-address-shared", origins, name, host=host.word)
