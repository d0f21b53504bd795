"""A container that has to do with Kafka, as its source describes it."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.images import Family
from kafkalint.model import Image, Mount
from kafkalint.model.client_routes import LoopbackRedirect
from kafkalint.readers.containers.command_lines import Start
from kafkalint.readers.containers.files import ContainerFiles
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar


class DescribedContainer(NamedTuple):
    """`role` is "kafka", "zookeeper" or a related service's; `missing` says what is not in the
    files.

    `expand` puts the container's variables into a text of its command line; `command_line` holds
    the words of that where they are written, each with its logical place. `written_image` is the
    reference as its file has it, with open variables. `image_volumes` are those that the project's
    own Dockerfile declares, and `is_built` says that there is one. It `may_be_partial` where
    another file may have the rest.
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
    built_with: tuple[Value[str], ...] = ()  # what its Dockerfile runs
    checked_with: tuple[Value[str], ...] = ()  # what its health checks and hooks run
    connectors: tuple[Text, ...] = ()  # the files that are sent to its API
    redirects: tuple[LoopbackRedirect, ...] = ()
