"""Kubernetes resources and Helm releases as subjects of checks."""

from dataclasses import field
from typing import Any, NamedTuple, Self

from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.charts import Chart
from kafkalint.model import DeclaredResource
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.kubernetes.objects import Field, KubernetesObject, root
from kafkalint.syntax.tree_node import MappingEntry


class KubernetesResource(DeclaredResource):
    """A resource in a manifest, after Kustomize patches.

    Attributes:
        is_kustomized: Whether Kustomize builds it, also on behalf of Flux or Argo CD.
        is_in_flux: Whether it is part of a Flux Kustomization. A chart's resources are not.
    """

    manifest: KubernetesObject
    is_kustomized: bool = field(default=False, kw_only=True)
    is_in_flux: bool = field(default=False, kw_only=True)

    @classmethod
    def of(cls, manifest: KubernetesObject, **fields: Any) -> Self:
        """Return the resource of a manifest, with the `fields` of a subclass."""
        return cls(f"{manifest.kind} {manifest.name}", root(manifest).place, manifest, **fields)

    def get(self, *keys: str) -> Field:
        """Return the field at a path."""
        return root(self.manifest).get(*keys)

    @property
    def identity(self) -> EntityIdentity:
        """Its kind and its name, which a node may have too."""
        return EntityIdentity(self.manifest.kind, self.manifest.name)


class NodeWorkload(KubernetesResource):
    """A workload that runs nodes of the cluster; `pod` is the spec of its pods."""

    pod: Field


class DuplicateKeys(DeclaredResource):
    """The keys that a manifest has twice in one mapping, if Kustomize builds it.

    Attributes:
        keys: The locations of each key by its dotted path, the last occurrence first.
    """

    keys: dict[str, tuple[Origin, ...]]


class UnboundPort(NamedTuple):
    """A port that a chart advertises for a listener, from the value at `key`, but does not bind."""

    listener: str
    key: str
    advertised: int
    bound: int
    origins: tuple[Origin, ...]


class HelmRelease(DeclaredResource):
    """A chart with the values that the user supplies.

    Attributes:
        key: The key of these values in those of a parent chart.
        outside: Values of this chart that are next to `key` instead of below it.
        parent_keys: The keys above these values in the user's file, the outermost first.
        other_images: The images that it certainly runs besides Kafka's, by the path of their
            values, such as "metrics.jmx.image".
        ignored_client_auth: The listeners' sslClientAuth values without effect, by their path.
        generated_users: The clients whose passwords the chart generates; absent if there are none.
    """

    chart: Chart
    values: Field
    key: str
    outside: tuple[MappingEntry, ...]
    parent_keys: tuple[str, ...]
    other_images: dict[str, Value[str]]
    ignored_client_auth: dict[str, Origin]
    unbound_ports: tuple[UnboundPort, ...] = ()
    generated_users: Value[tuple[str, ...]] = field(default_factory=absent)

    @property
    def identity(self) -> EntityIdentity:
        """Its chart, without the version."""
        return EntityIdentity(self.chart.name)


SHARED_CLIENT_AUTH = "tls.sslClientAuth"
"""The value of bitnami/kafka that sets ssl.client.auth for listeners without their own."""


def client_auth_fields(values: Field) -> dict[str, Field]:
    """Return each listener's sslClientAuth in the values of bitnami/kafka, by its path."""
    names = ("client", "interbroker", "controller", "external")
    listeners = {name: values.get("listeners", name) for name in names}
    for index, extra in enumerate(values.get("listeners", "extraListeners").items()):
        listeners[f"extraListeners[{index}]"] = extra
    return {
        f"listeners.{name}.sslClientAuth": listener.get("sslClientAuth")
        for name, listener in listeners.items()
    }
