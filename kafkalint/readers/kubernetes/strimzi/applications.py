"""Applications that connect to a Strimzi cluster through its bootstrap Service."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model import Container, RelatedService, Variable, client_security
from kafkalint.model.client_access import ClientAccess, used_resources
from kafkalint.model.client_routes import BootstrapService, Routes
from kafkalint.model.kubernetes.fields import Field, root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.strimzi import StrimziListener
from kafkalint.model.kubernetes.strimzi_index import StrimziIndex, share_namespace
from kafkalint.readers.containers.image_references import parse_image
from kafkalint.readers.kubernetes.strimzi.topics_and_users import acls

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
    return _pod(resource).get("containers").items()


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


def authorized_clients(
    kafka: KubernetesObject, resources: StrimziIndex, users: Sequence[KubernetesObject]
) -> Iterator[ClientAccess]:
    """Yield the containers that use the Secret of one KafkaUser whose ACLs are enforced."""
    spec = root(kafka).get("spec", "kafka")
    is_open = spec.get("config", "allow.everyone.if.no.acl.found").word not in ("", "false")
    if spec.get("authorization", "type").word != "simple" or is_open:
        return
    super_users = {
        name.word.removeprefix("CN=") for name in spec.get("authorization", "superUsers").items()
    }
    for resource in resources.of_kind(*KINDS):
        volumes = _pod(resource).get("volumes").items()
        for container in _containers(resource):
            env = container.get("env").items()
            secrets = {volume.get("secret", "secretName").word for volume in volumes}
            secrets.update(item.get("valueFrom", "secretKeyRef", "name").word for item in env)
            owners = [
                user for user in users if user.name in secrets and share_namespace(resource, user)
            ]
            if (
                len(owners) == 1
                and owners[0].name not in super_users
                and (rules := (*acls(owners),))
            ):
                variables = {item.get("name").word: item.get("value").text() for item in env}
                name, identity = f"{resource.kind} {resource.name}", f"KafkaUser {owners[0].name}"
                yield ClientAccess(
                    name, container.place, identity, (*used_resources(variables),), rules
                )
