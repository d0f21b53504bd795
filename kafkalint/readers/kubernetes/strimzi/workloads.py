"""Consoles, exporters and other known programs that use a Strimzi bootstrap Service."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Container, RelatedService, Variable, client_security
from kafkalint.model.client_routes import BootstrapService, Routes
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi import StrimziListener
from kafkalint.model.kubernetes.strimzi_index import StrimziIndex, share_namespace
from kafkalint.readers.containers import roles
from kafkalint.readers.containers.image_references import parse_image

KINDS = ("Deployment", "StatefulSet", "Job", "CronJob", "Pod")
_ADDRESS = regex(r"(?<![\w.-])([a-z0-9][a-z0-9.-]{0,99}?-kafka-bootstrap[\w.-]{0,99}):(\d{2,5})")
_OTHER_CONFIG_FIELDS = ("command", "args", "envFrom", "volumeMounts")
"""Container fields other than `env` that may configure TLS."""


def misconfigured_clients(
    kafka: KubernetesObject, resources: StrimziIndex, listeners: Sequence[StrimziListener]
) -> Iterator[RelatedService]:
    """Yield the containers that use the wrong namespace, port or protocol for `kafka`.

    The bootstrap Service exposes only the internal listeners.
    """
    inner = [listener for listener in listeners if listener.kind.or_else("internal") == "internal"]
    if any(not listener.port.is_known for listener in inner):
        return
    for resource in resources.of_kind(*KINDS):
        for container in _containers(resource):
            for item in container.get("env").items():
                value = item.get("value").text()
                address = _ADDRESS.search(value.or_else(""))
                if address is None or resources.addressed(resource, address[1]) is not kafka:
                    continue
                host, port = address[1], int(address[2])
                resolves = "." in host or share_namespace(resource, kafka)
                target = BootstrapService(
                    Value(host, value.origins),
                    port,
                    omitted_namespace="" if resolves else kafka.namespace,
                    ports=tuple(listener.port.data for listener in inner),
                    missing_security=_missing_security(port, container, inner),
                )
                if not target.is_usable:
                    name = f"{resource.kind} {resource.name}"
                    yield RelatedService(name, container.place, routes=Routes(service=target))


def _containers(resource: KubernetesObject) -> list[Field]:
    """Return the containers of known programs; the variables of others prove nothing."""
    return [
        container
        for container in _pod(resource).get("containers").items()
        if roles.family_of(parse_image(container.get("image").text()))
    ]


def _pod(resource: KubernetesObject) -> Field:
    spec = root(resource).get("spec")
    if resource.kind == "CronJob":
        spec = spec.get("jobTemplate", "spec")
    return spec if resource.kind == "Pod" else spec.get("template", "spec")


def _missing_security(port: int, container: Field, listeners: Sequence[StrimziListener]) -> str:
    for listener in listeners:
        if listener.port.data == port and _is_unsecured(container):
            return (
                "TLS" if listener.tls.or_else(False) else listener.authentication.or_else("") or ""
            )
    return ""


def _is_unsecured(container: Field) -> bool:
    variables = [
        Variable(item.get("name").word, item.get("value").text())
        for item in container.get("env").items()
    ]
    image = parse_image(container.get("image").text())
    described = Container(container.get("name").word, image, variables=tuple(variables))
    is_whole = all(container.get(key).is_absent for key in _OTHER_CONFIG_FIELDS)
    return is_whole and client_security.is_unsecured(described)
