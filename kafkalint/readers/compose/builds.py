"""Images that a project builds itself: the Dockerfile of a service."""

import contextlib
import json
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.errors import InputError, LimitExceeded
from kafkalint.core.notices import Notice
from kafkalint.core.values import Value
from kafkalint.interpreters.containers import command_lines
from kafkalint.interpreters.containers.files import join
from kafkalint.interpreters.containers.image_references import parse_image
from kafkalint.knowledge.images import recognise
from kafkalint.model import Image
from kafkalint.readers.compose.services import Reader
from kafkalint.readers.compose.trees import pairs
from kafkalint.syntax import dockerfile
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Scalar


class Build(NamedTuple):
    """The final stage of a service's Dockerfile; `image` is its base image.

    `directory` is its WORKDIR, or "" if that depends on the base image.
    `is_guess` means that only the directory name links the Dockerfile to the service.
    """

    image: Image
    environment: dict[str, Value[str]]
    volumes: tuple[str, ...]
    copies: tuple[tuple[str, str], ...]
    entrypoint: Value[str]
    command: Value[str]
    text: str
    directory: str
    is_guess: bool = False


def read(reader: Reader, image: Image | None) -> Build | None:
    """Parse the service's Dockerfile; return None if there is none.

    Without `build:`, look in a directory named after the image: the Dockerfile of
    `acme/kafka-broker` is usually in `kafka-broker`.
    """
    node = reader.node.get("build")
    if node is None:
        return _from_image_name(reader, image.repository if image else "")
    plain = reader.project.plain
    if isinstance(node, Scalar):
        return _from_file(reader, reader.project.path(plain(node), node), "", {}, "")
    if not isinstance(node, Mapping):
        return None
    context = node.get("context")
    directory = reader.project.path(plain(context) or ".", context or node)
    arguments = {
        item.key.text: plain(item.value)
        for item in pairs(node.get("args"))
        if isinstance(item.value, Scalar) and not item.value.is_null
    }
    target = plain(node.get("target"))
    inline = node.get("dockerfile_inline")
    if isinstance(inline, Scalar):
        return _parsed(reader, inline.embedded_text(), directory, arguments, target)
    return _from_file(reader, directory, plain(node.get("dockerfile")), arguments, target)


def starts_server(reader: Reader) -> bool:
    """Return whether the service's Dockerfile starts a broker or a ZooKeeper server."""
    if "build" not in reader.node:
        return False
    notices = reader.project.documents.notices
    first_notice = len(notices)
    build = read(reader, None)
    if build is not None:
        family = recognise(build.image.repository)
        if family is not None and family.role in ("broker", "zookeeper"):
            return True
        start = command_lines.read(build.entrypoint, build.command, family, lambda path: None)
        if start.runs in ("kafka", "zookeeper"):
            return True
    if not reader.project.is_cut_short:
        del notices[first_notice:]  # Problems in an unrelated Dockerfile are irrelevant.
    return False


def _from_image_name(reader: Reader, repository: str) -> Build | None:
    name = repository.rpartition("/")[2]
    if not name or placeholder(name):
        return None
    directory = reader.project.path(name, reader.node)
    text = reader.project.documents.perhaps(join(directory, "Dockerfile"))
    build = _parsed(reader, text, directory, {}, "") if text else None
    return build._replace(is_guess=True) if build else None


def _from_file(
    reader: Reader, directory: str, name: str, arguments: dict[str, str], target: str
) -> Build | None:
    path = join(directory, name or "Dockerfile")
    if placeholder(path) or "://" in directory:
        return None
    text = reader.project.documents.text(path)
    if text is None:
        return None
    reader.project.used.add(text.path)
    return _parsed(reader, text, directory, arguments, target)


def _parsed(
    reader: Reader, text: Text, directory: str, arguments: dict[str, str], target: str
) -> Build | None:
    if not reader.project.try_spend_on_file(text):
        return None
    try:
        stage = dockerfile.read(text, target, arguments)
    except InputError as problem:
        notice = Notice("unreadable", text.path, problem.line, problem.reason)
        reader.project.documents.notices.append(notice)
        if isinstance(problem, LimitExceeded) and "kafka" in text.content.lower():
            reader.project.is_cut_short = True  # Docker has no such limit, and may start a broker
        return None
    environment = {
        entry.key: Value(entry.value, (entry.origin._replace(logical=f"ENV {entry.key}"),))
        for entry in stage.environment
    }
    return Build(
        replace(parse_image(Value(stage.base.value, (stage.base.value_origin,))), is_base=True),
        environment,
        tuple(stage.volumes),
        tuple((join(directory, copy.source), copy.target) for copy in stage.copies),
        _start(reader, stage.entrypoint),
        _start(reader, stage.command),
        text.code,
        stage.directory if stage.has_own_directory else "",
    )


def _start(reader: Reader, instruction: Property | None) -> Value[str]:
    """Return an ENTRYPOINT or CMD in shell or exec form as one line."""
    if instruction is None:
        return reader.nothing
    text = instruction.value
    if text.startswith("["):
        with contextlib.suppress(ValueError, RecursionError):
            text = " ".join(str(word) for word in json.loads(text))
    return Value(text, (instruction.origin,))
