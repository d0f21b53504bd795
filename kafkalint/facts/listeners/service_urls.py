"""A container's addresses for the services beside Kafka: registries, Connect, ksqlDB."""

from __future__ import annotations

import re
from collections.abc import Iterator
from re import Match
from typing import NamedTuple

from kafkalint.containers.addresses import places
from kafkalint.facts.containers.service_ports import (
    INTERFACES,
    answers_on,
    listening_ports,
    usual_port,
)
from kafkalint.facts.listeners.published_ports import has_own_network, is_on_host_network
from kafkalint.kafka import versions
from kafkalint.model import Container, RelatedService, Variable
from kafkalint.model.hosts import is_loopback
from kafkalint.regex import regex
from kafkalint.values import Origin, Provenance, all_origins, known

_URL = regex(
    r"(?P<scheme>https?://)?(?P<host>(?<![\w.-])[A-Za-z][\w.-]{0,253}|\d{1,3}(?:\.\d{1,3}){3}):(?P<port>\d{1,5})(?![\w.])"
)
_LOGIN = regex(r"https?://[^\s/]{0,300}@\Z")
_SERVICES = {
    "schema-registry": regex(r"(?i)schema_?registry(?!.*(?:kafkastore|bootstrap|listeners))"),
    "connect": regex(r"(?i)connect(?:_?\d+_?address|.*cluster|.*ur[il])"),
    "ksqldb": regex(r"(?i)ksql(?!.*(?:bootstrap|listeners))"),
    "rest-proxy": regex(r"(?i)rest_?proxy"),
}
"""By the role: what names it in another service's variables."""
_KAFKA = regex(r"(?i)bootstrap_?servers|brokers?(?:_?connect|_?list|_?url)?\Z")
_ZOOKEEPER = regex(r"(?i)zoo_?keeper|\Azk_?hosts?|zk_?connect|kafkastore_connection")
_OF_CMAK = "ZK_HOSTS"
"""CMAK works with no cluster that has no ZooKeeper."""
_FOR_BROWSERS = regex(r"(?i)advertised|external|public|(?:\A|_)host_")
_IN_BROWSERS = ("schema-registry-ui", "kafka-topics-ui")
"""Images whose pages ask the services themselves, unless PROXY is set."""


_LOOPBACK = regex(r"(?:localhost|127\.0\.0\.1)(?::\d+)?")
_NEAR = 60
"""Characters between a service's name in a configuration and its address."""
_EMBEDDED = "KSQL_CONNECT_"
"""Variables of the Connect worker that ksqlDB can run itself."""


class Failure(NamedTuple):
    """Why a service cannot connect, and the variable's text with an address that works.

    It `is_optional` where the service may never need the other one.
    """

    client: str
    reason: str
    origins: tuple[Origin, ...]
    variable: str = ""
    remedy: str = ""
    address: str = ""
    server: str = "Kafka"
    is_optional: bool = False


def misled(client: RelatedService) -> Failure | None:
    """The first address of another container of the project that does not lead there."""
    container = client.container
    if not isinstance(container, Container):
        return None
    if failure := _stranger(client, container):
        return failure
    if not has_own_network(container):
        return None
    is_page = container.image is not None and container.image.repository.endswith(_IN_BROWSERS)
    if is_page and all(variable.name != "PROXY" for variable in container.variables):
        return None
    for find in (_unread, _without_zookeeper, _at_home):
        if failure := find(client, container):
            return failure
    for variable, role, url in _named_services(client, container):
        if variable.value.provenance is Provenance.SUPPLIED:
            continue  # a default that the environment may replace
        others = [each for each in client.cluster.related_services if each.role == role]
        for other in others:
            if (reason := _fault(url, other, container, len(others) == 1)) is None:
                continue
            text, origins = reason
            port = next(iter(listening_ports(other) or {usual_port(other)}))
            assert isinstance(other.container, Container)
            scheme = url["scheme"] or ("" if _has_scheme(url) else "http://")
            address = f"{scheme}{other.container.names[0]}:{port}"
            return Failure(
                client.name,
                f" at {url[0]}: {text}",
                (*places(variable.value, url, "host"), *origins),
                variable.name,
                variable.value.data.replace(url[0], address),
                address,
                other.name,
            )
    return None


def _at_home(client: RelatedService, container: Container) -> Failure | None:
    """A server that a connector looks for where it runs itself, beside nothing but Connect."""
    for variable in container.variables:
        mark, _, key = variable.name.partition(".")
        url = (
            _LOOPBACK.search(str(variable.value.or_else("") or "")) if mark == "connector" else None
        )
        if url:
            reason = f": {key.partition('.')[2]} points to the Connect container itself"
            origins = variable.value.origins
            return Failure(f"connectors of {client}", reason, origins, server=url[0])
    return None


def _stranger(client: RelatedService, container: Container) -> Failure | None:
    """An address at which another program answers than the one that its variable is called for."""
    apis = INTERFACES["apis"]
    for variable, role, url in _named_services(client, container):
        others = [each for each in client.cluster.related_services if each is not client]
        there = [each for each in others if _is_at(url["host"], int(url["port"]), each, container)]
        if there and all(each.role in apis and each.role != role for each in there):
            wanted, reason = apis[role][0], f" at {url[0]}: this is {apis[there[0].role][0]}"
            origins = places(variable.value, url, "host")
            return Failure(client.name, reason, origins, address=wanted, server=wanted)
    return None


def _is_at(host: str, port: int, other: RelatedService, client: Container) -> bool:
    """Whether the address leads from the client's container to the other program."""
    container, host = other.container, host.lower()
    if not isinstance(container, Container):
        return False
    if has_own_network(client) and host in map(str.lower, container.names):
        return bool(answers_on(other, port).or_else(False))
    if (has_own_network(client) and is_loopback(host)) or not (
        is_loopback(host) or host[0].isdecimal()
    ):
        return False
    if is_on_host_network(container):
        return bool(answers_on(other, port).or_else(False))
    ports = (each for each in container.ports if each.published.or_else(0) == port)
    return any(answers_on(other, each.target.or_else(0)).or_else(False) for each in ports)


def _unread(client: RelatedService, container: Container) -> Failure | None:
    """An address in a variable that the program does not read, or none where it needs one."""
    image, known_by = container.image, INTERFACES["addresses"]
    repository = image.repository if image else ""
    release = versions.parts(image.tag.data or "") if image else None
    reference = f"{repository}:{release[0] if release else ''}"
    if image and image.tag.is_unknown and any(f"{repository}:" in part for part in known_by):
        return None  # it depends on the version
    own_start = container.command.is_absent and container.entrypoint.is_absent
    reads: dict[str, list[str]] = next(
        (each for part, each in known_by.items() if part in reference), {}
    )
    names = [each.name.upper().replace(".", "_") for each in container.variables]  # as Spring does
    missing = {
        role: name
        for role, (name, pattern) in (reads.items() if own_start and not container.is_built else ())
        if not any(re.fullmatch(pattern, each) for each in names)
    }
    for variable, role, url in (
        *_named_services(client, container),
        *_named_brokers(container),
    ):
        if role in missing:
            reason = f": {variable.name} has no effect, because the program reads {missing[role]}"
            origins, text = variable.value.origins, variable.value.data
            return Failure(client.name, reason, origins, missing[role], text, url[0], url[0])
    for other in client.cluster.related_services if client.role == "ksqldb" else ():
        if other.role in missing and not any(name.startswith(_EMBEDDED) for name in names):
            name, port = missing[other.role], usual_port(other)
            assert isinstance(other.container, Container)
            address = f"http://{other.name}:{port}"
            reason = f": {name} is not set, so it looks in its own container (localhost:{port})"
            place = (client.anchor,)
            return Failure(client.name, reason, place, name, address, address, other.name, True)
    return None


def _named_brokers(container: Container) -> Iterator[tuple[Variable, str, Match[str]]]:
    """The variables that are called after Kafka, with the first broker in each."""
    for variable in container.variables:
        url = _URL.match(str(variable.value.or_else("") or ""))
        if url and _KAFKA.search(variable.name) and not url["scheme"]:
            yield variable, "kafka", url


def _without_zookeeper(client: RelatedService, container: Container) -> Failure | None:
    """A loopback address for ZooKeeper, which runs in another container or outside Docker."""
    ensemble = [node for node in client.cluster.nodes if node.software == "zookeeper"]
    names = [name for node in ensemble if node.container for name in node.container.names[:1]]
    nodes = [] if ensemble else client.cluster.nodes
    brokers = [name.lower() for node in nodes if node.container for name in node.container.names]
    if not client.cluster.nodes:
        names = ["host.docker.internal"]
    for variable in container.variables if names or brokers else ():
        text = str(variable.value.or_else("") or "")
        url = _URL.match(text) if _ZOOKEEPER.search(variable.name) else None
        if url and variable.name == _OF_CMAK and url["host"].lower() in brokers:
            reason = f" at {url[0]}: the brokers run without it (KRaft)"
            return Failure(client.name, reason, variable.value.origins, server="ZooKeeper")
        if url and names and is_loopback(url["host"]):
            port = url["port"]
            if ensemble:
                port = ensemble[0].settings.get("clientPort", known("2181")).or_else("2181")
            address = f"{names[0]}:{port}"
            reason = f" at {url[0]}: {url['host']} is its own container"
            places, new = variable.value.origins, text.replace(url[0], address)
            return Failure(client.name, reason, places, variable.name, new, address, "ZooKeeper")
    return None


def _named_services(
    client: RelatedService, container: Container
) -> Iterator[tuple[Variable, str, Match[str]]]:
    """The variables that are called like a service of another role, with the address in each."""
    for variable in container.variables:
        text = str(variable.value.or_else("") or "")
        for role, mark in _SERVICES.items() if ":" in text else ():
            if role == client.role or _FOR_BROWSERS.search(variable.name):
                continue
            if mark.search(variable.name) and (url := _URL.search(text)):
                yield variable, role, url
            for url in _URL.finditer(text) if "\n" in text else ():
                if role in text[max(0, url.start() - _NEAR) : url.start()]:
                    yield variable, role, url


def _has_scheme(url: re.Match[str]) -> bool:
    """Whether the address has one, right before its host or before a user and password."""
    return bool(url["scheme"] or _LOGIN.search(url.string, 0, url.start()))


def _fault(
    url: Match[str], other: RelatedService, client: Container, is_alone: bool
) -> tuple[str, tuple[Origin, ...]] | None:
    """Why the address does not lead to the other service, if it is meant; None if it does."""
    container, host, port = other.container, url["host"].lower(), int(url["port"])
    if not isinstance(container, Container) or not container.names:
        return None
    names = [name.lower() for name in container.names]
    if is_loopback(host):
        published = {each.published.or_else(None) for each in container.ports}
        is_meant = port in published or port == usual_port(other)
        return (f"{host} is its own container", ()) if is_meant else None
    if host not in names:
        if (
            not is_alone
            or "." in host
            or host in (*client.other_hosts, *(client.resolves or [host]))
        ):
            return None
        return f"no container is called {host}; the service is {names[0]}", ()
    if not _has_scheme(url) and other.role == "schema-registry":
        return "the registry's address needs http://", ()
    is_open = answers_on(other, port)
    if is_open.or_else(True):
        return None
    origins = all_origins((is_open, *(each.target for each in container.ports)))
    return f"nothing in {other} listens on this port", origins
