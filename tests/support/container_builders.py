"""Builders of model objects for nodes that run in containers."""

from typing import Any

from model_builders import HERE, explicit_value

from kafkalint.core.phrases import NO_REASON, Reason, verbatim
from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import images
from kafkalint.model import Cluster, Container, Image, Node, Port, RelatedService, Variable


def port(target: int | str, published: int | str = 0, host_ip: str = "", mode: str = "") -> Port:
    """Return a published port.

    A string such as "$X" stands for an unresolved number. `published` defaults to `target`.
    """
    return Port(
        _number(target), _number(published or target), known(host_ip, HERE), HERE, mode=mode
    )


def _number(value: int | str) -> Value[int]:
    return (
        known(value, HERE)
        if isinstance(value, int)
        else unknown(verbatim(f"{value} is open"), HERE)
    )


def image(repository: str, tag: str = "3.7.0") -> Image:
    family = images.recognise(repository)
    name = family.name if family else ""
    return Image(known(f"{repository}:{tag}", HERE), repository, known(tag, HERE), family=name)


def variables(**values: str) -> tuple[Variable, ...]:
    return tuple(Variable(name, explicit_value(text)) for name, text in values.items())


def node(
    repository: str = "confluentinc/cp-kafka",
    settings: dict[str, str] | None = None,
    name: str = "kafka",
    software: str = "kafka",
    environment: dict[str, str] | None = None,
    jvm_options: tuple[str, ...] = (),
    incomplete_reason: Reason = NO_REASON,
    **container: Any,
) -> Node:
    """Return a node that runs the image `repository`; `container` sets fields of its Container."""
    fields: dict[str, Any] = {"names": (name,), **container}
    return Node(
        name,
        HERE,
        software=software,
        settings={key: explicit_value(text) for key, text in (settings or {}).items()},
        version=known("3.7", HERE),
        incomplete_reason=incomplete_reason,
        jvm_options=tuple(explicit_value(text) for text in jvm_options),
        replicas=fields.get("replicas", Node(name, HERE).replicas),
        container=Container(
            name, image(repository), variables=variables(**(environment or {})), **fields
        ),
    )


def related_service(repository: str, role: str, *ports: Port, **container: Any) -> RelatedService:
    """Return a service that runs next to the cluster, such as an exporter or a UI."""
    return RelatedService(
        "beside",
        HERE,
        role=role,
        container=Container("beside", image(repository), ports=ports, **container),
    )


def cluster_of(
    *nodes: Node, platform: str = "compose", related_services: tuple[RelatedService, ...] = ()
) -> Cluster:
    """Return a cluster of the nodes, and make it their parent."""
    return Cluster(
        "c", HERE, id="c", platform=platform, nodes=nodes, related_services=related_services
    )
