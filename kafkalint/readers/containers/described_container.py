"""The platform-independent description of a Kafka-related container."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.images import Family
from kafkalint.model import Image, Mount
from kafkalint.readers.containers.command_lines import Start
from kafkalint.readers.containers.files import ContainerFiles
from kafkalint.syntax.tree_node import Scalar

UNRENDERED_VARIABLES = "a template adds variables"
"""A reason for `missing`. In Kubernetes, the last variable with a name overrides the others."""


class DescribedContainer(NamedTuple):
    """A container as its deployment files declare it.

    Attributes:
        role: "kafka", "zookeeper" or the role of a related service.
        expand: Substitutes the container's variables in a part of its command line.
        command_line: The source scalars of the command, with their logical paths.
        written_image: The image reference, including unresolved variables.
        image_volumes: The volumes that the project's Dockerfile declares.
        missing: Why the description is incomplete, or "".
        is_built: Whether the project builds the image.
        may_be_partial: Whether another file may hold the rest of the description.
    """

    name: str
    anchor: Origin
    role: str
    image: Image | None
    family: Family | None
    start: Start
    environment: dict[str, Value[str]]
    mounts: tuple[Mount, ...]
    files: ContainerFiles
    hostname: Value[str]
    expand: Callable[[Value[str]], Value[str]]
    command_line: tuple[tuple[str, Scalar], ...] = ()
    written_image: str = ""
    image_volumes: tuple[str, ...] = ()
    missing: str = ""
    is_built: bool = False
    may_be_partial: bool = False
    read_only: Value[bool] = absent()  # whether it can write to its mounts alone
