"""Checks of Connect workers, clients of Strimzi clusters and systemd units."""

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import absent, all_origins
from kafkalint.knowledge import versions
from kafkalint.model import RelatedService
from kafkalint.model.addresses import BootstrapService
from kafkalint.model.clients import unprefixed_client_settings
from kafkalint.syntax.scalar import whole_number

_CONFLUENT_CONNECT = ("cp-kafka-connect", "cp-server-connect")
_WITHOUT_REST_PORT = (7, 0)
"""The Confluent release with Kafka 3.0, which removed rest.port."""
_DEFAULT_REST_PORT = 8083


@check
def service_startup(service: RelatedService) -> Problems:
    """Yield the reasons why a service exits at startup."""
    yield from _config_topic(service)
    yield from _systemd_type(service)


@check
def service_config(service: RelatedService) -> Problems:
    """Yield the settings of a service that are ignored or cannot work."""
    yield from _rest_port(service)
    if service.bootstrap_service is not None:
        yield from _bootstrap_service(service.bootstrap_service)
    for key, client in unprefixed_client_settings(service).items():
        yield Problem("client-prefix-missing", service.settings[key].origins, key, client=client)
    for peer, group in service.group_peers.items():
        yield Problem("group-id-shared", group.origins, peer, group=group)


def _config_topic(service: RelatedService) -> Problems:
    """Check for the single partition that KafkaConfigBackingStore requires."""
    name = service.settings.get("config.storage.topic", absent())
    for topic in service.cluster.declared_topics:
        if topic.name == name.or_else("") and topic.partitions.or_else(1) > 1:
            yield Problem(
                "config-topic-partitioned", all_origins([topic.partitions, name]), topic=topic
            )


def _systemd_type(service: RelatedService) -> Problems:
    unit = service.settings
    if service.role != "host" or "ExecStart" not in unit:
        return
    command = unit["ExecStart"].or_else("")
    origins = unit["ExecStart"].origins
    kind = unit["Type"].or_else("") if "Type" in unit else "simple"
    is_daemon = " -daemon " in command
    if is_daemon and kind in ("simple", "exec") and "RemainAfterExit" not in unit:
        yield Problem("daemon-in-simple-unit", origins, kind=kind)
    is_background = is_daemon or command.rstrip("'\" ").endswith("&")
    if kind == "forking" and "-server-start.sh " in command and not is_background:
        yield Problem("foreground-in-forking-unit", (*unit["Type"].origins, *origins))


def _stock_image(service: RelatedService) -> tuple[str, str]:
    """Return the image's name and tag; they are empty if it is built or may be overridden."""
    container = service.container
    if (
        container is None
        or container.image is None
        or container.is_built
        or service.incomplete_reason
    ):
        return "", ""
    name = container.image.repository.rpartition("/")[2]
    tag = container.image.tag
    return name, "" if tag.is_unknown else tag.get() or "latest"


def _rest_port(service: RelatedService) -> Problems:
    name, tag = _stock_image(service)
    if not name.startswith(_CONFLUENT_CONNECT) or "listeners" in service.settings:
        return
    value = service.settings.get("rest.port", absent())
    port = whole_number(value.or_else(""))
    is_removed = tag == "latest" or (versions.parts(tag) or (0, 0)) >= _WITHOUT_REST_PORT
    if is_removed and port not in (None, _DEFAULT_REST_PORT):
        yield Problem("rest-port-ignored", value.origins, port=port)


def _bootstrap_service(target: BootstrapService) -> Problems:
    origins = target.host.origins
    host = target.host.data
    port = target.port
    if target.omitted_namespace:
        yield Problem("namespace-missing", origins, host, qualifier=target.omitted_namespace)
    if port not in target.ports:
        yield Problem("port-without-listener", origins, host, port=port, ports=target.ports)
    if target.missing_security:
        yield Problem(
            "security-missing", origins, host, port=port, required=target.missing_security
        )
