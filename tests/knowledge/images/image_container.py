"""Compute the configuration that a Kafka or ZooKeeper image generates from its variables."""

from typing import Any

from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Span, Value, absent, unknown
from kafkalint.knowledge import images
from kafkalint.knowledge.images import ImageConfiguration
from kafkalint.syntax import properties
from kafkalint.syntax.text import Text

SERVICE = Origin("compose.yml", Span(1, 1, 1, 6))


def line(number: int) -> Origin:
    """Return the source location of an environment variable on line `number` of compose.yml."""
    return Origin("compose.yml", Span(number, 7, number, 40))


def run_container(
    image: str, mounted: dict[str, str] | None = None, hostname: str | None = None, **variables: Any
) -> ImageConfiguration:
    """Simulate the image's start script, and return the configuration that it generates.

    `variables` is the container's environment. Each is located on its own line of compose.yml,
    from line 2, unless it is already a `Value`. `mounted` maps container paths to file contents.
    """
    repository, _, tag = image.partition(":")
    family = images.recognise(repository)
    assert family is not None
    version = images.kafka_version(family, tag or "latest")
    environment = {
        name: data if isinstance(data, Value) else Value(data, (line(number),))
        for number, (name, data) in enumerate(variables.items(), start=2)
    }
    files = {
        path: properties.read(Text("server.properties", text))
        for path, text in (mounted or {}).items()
    }
    return images.apply(
        family,
        environment,
        version=Value(version) if version else unknown(verbatim("the tag does not say")),
        anchor=SERVICE,
        mounted=files,
        hostname=Value(hostname, (SERVICE,)) if hostname else absent(SERVICE),
        tag=tag,
    )


def startup_errors(applied: ImageConfiguration) -> list[str]:
    return [str(refusal) for refusal in applied.refusals]


def texts(applied: ImageConfiguration) -> dict[str, str]:
    return {key: value.data for key, value in applied.settings.items()}
