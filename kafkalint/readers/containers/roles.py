"""Kafka-related containers on any platform: brokers, ZooKeeper servers and related services."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Literal, NamedTuple, get_args

from kafkalint.core.closed_sets import find_member, parse_member
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge.images import Family, recognise
from kafkalint.knowledge.roles import SERVER_ROLES, ServerRole, ServiceRole
from kafkalint.model import Image, Mount
from kafkalint.model.kinds import Software
from kafkalint.readers.containers.command_lines import Start, starts_no_server
from kafkalint.readers.containers.files import ContainerFiles
from kafkalint.syntax.tree_node import Scalar

_PREFIXES = ("KAFKA_", "KAFKA_CFG_")
# Private images are recognized by the variables of the public ones. These identify a broker alone;
# clients may also set those of `_BROKER_TOGETHER`, which count only with ZOOKEEPER_CONNECT.
_BROKER_ALONE = ("ADVERTISED_LISTENERS", "CONTROLLER_QUORUM_VOTERS")
_BROKER_TOGETHER = ("LISTENERS", "BROKER_ID", "NODE_ID", "ADVERTISED_HOST_NAME", "ADVERTISED_PORT")
# An override file has no image, so only broker settings can identify its service.
_BROKER_OVERLAY = regex(
    r"KAFKA_(?:CFG_)?(?:MIN_INSYNC_REPLICAS|DEFAULT_REPLICATION_FACTOR|NUM_PARTITIONS|SUPER_USERS"
    r"|OFFSETS_TOPIC_|TRANSACTION_STATE_LOG_|AUTO_CREATE_TOPICS|LOG_(?:RETENTION|SEGMENT|DIRS?$)"
    r"|INTER_BROKER_|LISTENER|UNCLEAN_|AUTHORIZER_|BROKER_RACK|BROKER_ID|NODE_ID|CONTROLLER_)"
)
_ZOOKEEPER_ALONE = (
    "ZOO_MY_ID",
    "ZOO_SERVER_ID",
    "ZOOKEEPER_SERVER_ID",
    "ZOO_SERVERS",
    "ZOOKEEPER_CLIENT_PORT",
)
_BY_VARIABLE: tuple[tuple[str, ServiceRole], ...] = (
    ("CONNECT_BOOTSTRAP_SERVERS", "connect"),
    ("CONNECT_GROUP_ID", "connect"),
    ("CONFIG_STORAGE_TOPIC", "connect"),
    ("SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS", "schema-registry"),
    ("SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL", "schema-registry"),
    ("KSQL_BOOTSTRAP_SERVERS", "ksqldb"),
    ("KAFKA_REST_BOOTSTRAP_SERVERS", "rest-proxy"),
    ("KAFKA_REST_ZOOKEEPER_CONNECT", "rest-proxy"),
)
# These two are deliberately broad: a match only keeps a container under consideration.
_KAFKA_HINT = regex(r"kafka|zoo|bootstrap[._-]?server|broker|\bcub\b|kcat", re.IGNORECASE)
_SERVER_NAME = regex(r"kafka|broker|zoo|\bzk|controller", re.IGNORECASE)
# Matches "orders-kafka-1" but not "kafka-init". The name only decides between a server and a job
# when the command does not.
_SERVER_SERVICE = regex(
    r"(?i)(?:[a-z0-9]+[-_.])*(?:kafka|broker|controller|zookeeper|zk)[-_.]?\d*\Z"
)
_KAFKA_SERVICE = regex(r"(?i)(?:[a-z0-9]+[-_.])*kafka[-_.]?\d*\Z")
_ZOOKEEPER_NAME = regex(r"(?:^|[-_.])(?:zookeeper|zk)\d*\Z")

UNRENDERED_VARIABLES = phrase("template.adds-variables")
"""A reason for `missing`. In Kubernetes, the last variable with a name overrides the others."""

ContainerRole = Literal[Software, ServiceRole, "redpanda"]
"""What a container runs."""
_ROLES: tuple[ContainerRole, ...] = get_args(ContainerRole)


class Role(NamedTuple):
    """The classification of a container; `name` is None if it is unrelated to Kafka."""

    name: ContainerRole | None
    family: Family | None
    start: Start


class DescribedContainer(NamedTuple):
    """A container as its deployment files declare it.

    Attributes:
        expand: Substitutes the container's variables in a part of its command line.
        command_line: The source scalars of the command, with their logical paths.
        written_image: The image reference, including unresolved variables.
        image_volumes: The volumes that the project's Dockerfile declares.
        missing: Why the description is incomplete, or "".
        is_built: Whether the project builds the image.
        dockerfile: The text of the image's Dockerfile; "" if none was read.
        may_be_partial: Whether another file may hold the rest of the description.
    """

    name: str
    anchor: Origin
    role: ContainerRole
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
    missing: Reason = NO_REASON
    is_built: bool = False
    dockerfile: str = ""
    may_be_partial: bool = False
    read_only: Value[bool] = absent()  # whether it can write to its mounts alone


def assign(
    service: str,
    image: Image | None,
    environment: Mapping[str, Value[str]],
    start: Start,
    family: Family | None,
    is_bare: bool = False,
    is_awaited: bool = False,
    shares_env_file: bool = False,
) -> Role:
    """Determine a service's role from its image, then its command, then its variables.

    `is_bare` means that it has neither an image nor a build, as in an override file.
    `is_awaited` means that another service waits for it to complete.
    """
    if start.runs == "nothing":
        return Role(None, family, start)
    is_job = start.runs in ("tool", "one_off") or (
        start.runs == "unknown"
        and family is None
        and not _SERVER_NAME.search(image.repository if image else service)
    )
    if is_job and shares_env_file and not _SERVER_SERVICE.match(service):
        environment = _without_shared_broker_variables(environment)
    is_configured = _is_configured(environment)
    if is_configured and start.runs in ("tool", "one_off") and not starts_no_server(start):
        start = start._replace(runs="unknown")
    if family is None:
        return Role(_role_of_unknown_image(image, environment, start, is_bare), None, start)
    serves = family.role in ("broker", "zookeeper")
    if start.runs == "tool" or (serves and start.runs == "one_off"):
        return Role("init", family, start)
    if family.role == "client" and _is_server(environment, "broker"):
        return Role("kafka", None, start)
    if family.role != "broker" and family.role != "zookeeper":
        return Role(family.role, family, start)
    related_service = _by_variable(environment)
    if (
        related_service
        and start.runs in ("image", "unknown")
        and not _is_server(environment, "broker")
    ):
        return Role(related_service, family, start)
    # Strimzi's image has no command of its own, and is also the base of Kafka Connect images.
    lacks_command = start.runs == "image" and family.name == "strimzi-kafka"
    if (start.runs == "unknown" or lacks_command) and (
        (is_awaited and not is_configured) or not _may_serve(service, environment, family.role)
    ):
        return Role("init", family, start)
    if start.runs in ("image", "unknown"):
        return Role("kafka" if family.role == "broker" else "zookeeper", family, start)
    return Role(parse_member(start.runs, _ROLES), family, start)


def _without_shared_broker_variables(
    environment: Mapping[str, Value[str]],
) -> Mapping[str, Value[str]]:
    """Return only a job's own variables if it also loads the env file of a broker."""
    if not _is_server(environment, "broker"):
        return environment
    return {
        name: value
        for name, value in environment.items()
        if not any(".env_file." in origin.logical for origin in value.origins[:1])
    }


def may_concern_kafka(
    name: str,
    repository: str,
    variables: Iterable[str],
    command_line: Iterable[str],
    is_built: bool = False,
) -> bool:
    """Return whether a container's name, image, variables or command may relate to Kafka."""
    if repository and (recognise(repository) is not None or _ZOOKEEPER_NAME.search(repository)):
        return True
    if (is_built or not repository) and _SERVER_NAME.search(f"{name} {repository}"):
        return True
    return any(map(_is_kafka_variable, variables)) or any(map(_KAFKA_HINT.search, command_line))


def _is_kafka_variable(variable: str) -> bool:
    return _KAFKA_HINT.search(variable) is not None


def may_be_built(service: str, image: Image | None, environment: Mapping[str, Value[str]]) -> bool:
    """Return whether the service's Dockerfile may define a server and should be parsed."""
    family = family_of(image)
    if family is not None and family.is_known:
        return False
    name = f"{service} {image.repository if image else ''}"
    return bool(_SERVER_NAME.search(name)) or any(
        _is_server(environment, role) for role in SERVER_ROLES
    )


def is_called_kafka(service: str) -> bool:
    """Return whether a service has a broker's name: "kafka", "orders-kafka", "kafka-2"."""
    return _KAFKA_SERVICE.match(service) is not None


def _may_serve(service: str, environment: Mapping[str, Value[str]], role: ServerRole) -> bool:
    """Return whether the variables or name suggest that a missing script starts a server."""
    return (
        _is_server(environment, role)
        or any(_BROKER_OVERLAY.match(variable) for variable in environment)
        or _SERVER_SERVICE.match(service) is not None
    )


def family_of(image: Image | None) -> Family | None:
    """Return the family of an image, or None if it is not recognised."""
    if image is None or not image.repository:
        return None
    return recognise(image.repository, image.tag.or_else("") or "")


def _role_of_unknown_image(
    image: Image | None, environment: Mapping[str, Value[str]], start: Start, is_bare: bool
) -> ContainerRole | None:
    if start.runs == "tool":
        return "init"
    if role := find_member(start.runs, _ROLES):
        return role
    if start.runs != "one_off" and _can_start_broker(environment):
        return "kafka"
    if related_service := _by_variable(environment):
        return related_service
    name = image.repository.rpartition("/")[2].lower() if image else ""
    if start.runs != "one_off" and _is_server(environment, "broker"):
        return "kafka"
    if is_bare and any(_BROKER_OVERLAY.match(variable) for variable in environment):
        return "kafka"
    if name == "zookeeper" and start.runs != "one_off":
        return "zookeeper"
    if _is_server(environment, "zookeeper") and (not name or _ZOOKEEPER_NAME.search(name)):
        return "zookeeper"
    return None


def _by_variable(environment: Mapping[str, Value[str]]) -> ServiceRole | None:
    """Return the related service's role that the variables imply, or None."""
    return next((role for variable, role in _BY_VARIABLE if variable in environment), None)


def _is_server(environment: Mapping[str, Value[str]], role: ServerRole) -> bool:
    """Return whether the environment has the conventional variables of a `role` server."""
    if role == "zookeeper":
        return any(name in environment for name in _ZOOKEEPER_ALONE)
    return _can_start_broker(environment) or any(
        prefix + name in environment for prefix in _PREFIXES for name in _BROKER_ALONE
    )


def _can_start_broker(environment: Mapping[str, Value[str]]) -> bool:
    """Return whether the environment has the settings that Kafka needs to start."""
    return any(
        prefix + "PROCESS_ROLES" in environment
        or (
            prefix + "ZOOKEEPER_CONNECT" in environment
            and any(prefix + name in environment for name in _BROKER_TOGETHER)
        )
        for prefix in _PREFIXES
    )


def _is_configured(environment: Mapping[str, Value[str]]) -> bool:
    """Return whether the variables can start a broker, excluding those set to "ignored".

    Confluent's images require some of these variables even to run a tool.
    """
    return _can_start_broker(
        {name: value for name, value in environment.items() if value.data != "ignored"}
    )
