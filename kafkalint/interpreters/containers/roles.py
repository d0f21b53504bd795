"""Kafka-related containers on any platform: brokers, ZooKeeper servers and related services."""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Literal, NamedTuple, get_args

from kafkalint.core.closed_sets import find_member, parse_member
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.interpreters.containers.command_lines import Program, Start, starts_no_server
from kafkalint.interpreters.containers.files import ContainerFiles
from kafkalint.knowledge.images import Family, recognise
from kafkalint.knowledge.roles import SERVER_ROLES, ServerRole, ServiceRole
from kafkalint.model import Image, Mount
from kafkalint.model.kinds import Software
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

_JOB_PROGRAMS: tuple[Program, ...] = ("tool", "one_off")

UNRENDERED_VARIABLES = phrase("template.adds-variables")
"""A reason for `missing`. In Kubernetes, the last variable with a name overrides the others."""

ContainerRole = Literal[Software, ServiceRole, "redpanda"]
"""What a container runs."""
_ROLES: tuple[ContainerRole, ...] = get_args(ContainerRole)


class Role(NamedTuple):
    """The classification of a container; `name` is None if it is unrelated to Kafka."""

    name: ContainerRole | None
    family: Family | None


class DescribedContainer(NamedTuple):
    """A container as its deployment files declare it.

    Attributes:
        expand: Substitutes the container's variables in a part of its command line.
        command_line: The source scalars of the command, with their logical paths.
        written_image: The image reference, including unresolved variables.
        image_volumes: The volumes that the project's Dockerfile declares.
        missing: Why the description is incomplete, or NO_REASON.
        is_built: Whether the project builds the image.
        dockerfile: The text of the image's Dockerfile; "" if none was read.
        may_be_partial: Whether another file may hold the rest of the description.
        read_only: Whether the root file system is read-only.
        unknown_edit: A command of an init container that changes the configuration in a way that is
            not evaluated.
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
    read_only: Value[bool] = absent()
    unknown_edit: Origin | None = None


def assign(
    service: str,
    image: Image | None,
    environment: Mapping[str, Value[str]],
    start: Start,
    family: Family | None,
    *,
    is_bare: bool = False,
    is_awaited: bool = False,
    shares_env_file: bool = False,
) -> Role:
    """Determine a service's role from its image, then its command, then its variables.

    Args:
        service: The name of the service.
        image: Its image, or the base image of its Dockerfile.
        environment: Its variables.
        start: Its classified start command.
        family: The family of its image, or None if that is not recognised.
        is_bare: Whether it has neither an image nor a build, as in an override file.
        is_awaited: Whether another service waits for it to complete.
        shares_env_file: Whether another service loads one of its env files.
    """
    program = start.runs
    if program == "nothing":
        return Role(None, family)
    if shares_env_file and _looks_like_job(service, image, program, family):
        environment = _without_shared_broker_variables(environment)
    if program in _JOB_PROGRAMS and _is_configured(environment) and not starts_no_server(start):
        program = "unknown"  # The command may also start the broker that the variables configure.

    if family is None:
        return Role(_role_of_unknown_image(image, environment, program, is_bare), None)
    if program == "tool":
        return Role("init", family)
    if family.role == "broker" or family.role == "zookeeper":
        role = _role_of_server_image(service, environment, program, family, is_awaited)
        return Role(role, family)
    if family.role == "client" and _is_server(environment, "broker"):
        return Role("kafka", None)
    return Role(family.role, family)


def _looks_like_job(
    service: str, image: Image | None, program: Program, family: Family | None
) -> bool:
    if _SERVER_SERVICE.match(service):
        return False
    if program == "unknown" and family is None:
        return not _SERVER_NAME.search(image.repository if image else service)
    return program in _JOB_PROGRAMS


def _role_of_server_image(
    service: str,
    environment: Mapping[str, Value[str]],
    program: Program,
    family: Family,
    is_awaited: bool,
) -> ContainerRole:
    """Return the role of a Kafka or ZooKeeper image, which jobs and related services also use."""
    if program == "one_off":
        return "init"
    if program not in ("image", "unknown"):
        return parse_member(program, _ROLES)
    related_service = _related_service_role(environment)
    if related_service and not _is_server(environment, "broker"):
        return related_service

    server_role: ServerRole = "broker" if family.role == "broker" else "zookeeper"
    # Strimzi's image has no command of its own, and is also the base of Kafka Connect images.
    if program == "unknown" or family.name == "strimzi-kafka":
        if is_awaited and not _is_configured(environment):
            return "init"
        if not _may_serve(service, environment, server_role):
            return "init"
    return "kafka" if server_role == "broker" else "zookeeper"


def _without_shared_broker_variables(
    environment: Mapping[str, Value[str]],
) -> Mapping[str, Value[str]]:
    """Return only a job's own variables if it also loads the env file of a broker."""
    if not _is_server(environment, "broker"):
        return environment
    return {name: value for name, value in environment.items() if not _is_from_env_file(value)}


def _is_from_env_file(value: Value[str]) -> bool:
    return bool(value.origins) and ".env_file." in value.origins[0].logical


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
        or _has_broker_setting(environment)
        or _SERVER_SERVICE.match(service) is not None
    )


def family_of(image: Image | None) -> Family | None:
    """Return the family of an image, or None if it is not recognised."""
    if image is None or not image.repository:
        return None
    return recognise(image.repository, image.tag.or_else(""))


def _role_of_unknown_image(
    image: Image | None, environment: Mapping[str, Value[str]], program: Program, is_bare: bool
) -> ContainerRole | None:
    if program == "tool":
        return "init"
    if role := find_member(program, _ROLES):
        return role

    may_start_server = program != "one_off"
    if may_start_server and _can_start_broker(environment):
        return "kafka"
    if related_service := _related_service_role(environment):
        return related_service
    if may_start_server and _is_server(environment, "broker"):
        return "kafka"
    if is_bare and _has_broker_setting(environment):
        return "kafka"
    if _looks_like_zookeeper(image, environment, may_start_server):
        return "zookeeper"
    return None


def _looks_like_zookeeper(
    image: Image | None, environment: Mapping[str, Value[str]], may_start_server: bool
) -> bool:
    image_name = image.repository.rpartition("/")[2].lower() if image else ""
    if image_name == "zookeeper" and may_start_server:
        return True
    if image_name and not _ZOOKEEPER_NAME.search(image_name):
        return False
    return _is_server(environment, "zookeeper")


def _has_broker_setting(environment: Mapping[str, Value[str]]) -> bool:
    return any(map(_BROKER_OVERLAY.match, environment))


def _related_service_role(environment: Mapping[str, Value[str]]) -> ServiceRole | None:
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
    for prefix in _PREFIXES:
        if prefix + "PROCESS_ROLES" in environment:
            return True
        uses_zookeeper = prefix + "ZOOKEEPER_CONNECT" in environment
        if uses_zookeeper and any(prefix + name in environment for name in _BROKER_TOGETHER):
            return True
    return False


def _is_configured(environment: Mapping[str, Value[str]]) -> bool:
    """Return whether the variables can start a broker, excluding those set to "ignored".

    Confluent's images require some of these variables even to run a tool.
    """
    return _can_start_broker(
        {name: value for name, value in environment.items() if value.or_else("") != "ignored"}
    )
