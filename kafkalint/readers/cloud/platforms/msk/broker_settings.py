"""The settings and listeners of MSK brokers, from MSK's defaults and the cluster's arguments.

Names and ports: Amazon MSK developer guide, "Port information", "Set custom advertised
listeners". TLS with client certificates and TLS without share a port.
"""

import base64
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase, verbatim
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.sentences import default_label, defaults_to
from kafkalint.core.values import Provenance, Value, absent, any_of, known, unknown
from kafkalint.interpreters.stacks.assembled_text import format_scalar
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack, default_variables
from kafkalint.interpreters.stacks.typed_arguments import (
    Settings,
    boolean,
    integer,
    items,
    read_settings,
    switch,
    text,
)
from kafkalint.knowledge import platforms
from kafkalint.knowledge.platforms import Platform
from kafkalint.model import Listener, Node
from kafkalint.model.inputs import Caveat
from kafkalint.readers.cloud.platforms import _kafka

# Public ports are 100 above the private ones ("Port information" in the MSK Developer Guide).
_PUBLIC_SHIFT = 100
_MECHANISMS = {"client_sasl_scram": "SCRAM-SHA-512", "client_iam": "AWS_MSK_IAM"}


class Configuration(NamedTuple):
    """The broker settings of an MSK cluster.

    Attributes:
        settings: The effective settings, including MSK's defaults.
        incomplete_reason: The reason why there may be more settings.
        is_custom: Whether the cluster has a custom configuration.
        resource: The custom configuration, if the stack defines it.
        custom_settings: The settings in `resource`, even those that MSK ignores.
        pinned_revision: The revision number, if it is hard-coded.
    """

    settings: dict[str, Value[str]]
    incomplete_reason: Reason
    is_custom: Value[bool]
    resource: Resource | None = None
    custom_settings: dict[str, Value[str]] = {}  # noqa: RUF012
    pinned_revision: Value[int] = absent()

    def argument(self, name: str) -> Value[object]:
        """Return an argument of `resource`, or absent if the stack does not define one."""
        return self.resource.value(name) if self.resource else absent()


def read_configuration(
    stack: Stack,
    cluster: Resource,
    platform: Platform,
    zones: Value[int],
    is_tiered: Value[bool],
) -> Configuration:
    """Return the settings of the brokers of `cluster`, including MSK's defaults."""
    blocks = cluster.value("configuration_info")
    if blocks.is_absent or (blocks.is_known and blocks.data == ()):
        defaults = platforms.settings(platform, zones, is_tiered, *cluster.places)
        variables = _deciding_variables(stack, cluster, blocks)
        defaults = {key: _through(variables, value) for key, value in defaults.items()}
        return Configuration(defaults, NO_REASON, known(False, *cluster.places))

    is_custom = known(True, *blocks.origins) if blocks.is_known else blocks.propagate()
    arn = cluster.value("configuration_info", "arn")
    resource = stack.find(arn, "aws_msk_configuration")
    if resource is None:
        fixed = platforms.fixed_settings(platform, *arn.origins[:1])
        return Configuration(fixed, _missing_configuration_reason(arn), is_custom)

    properties = resource.value("server_properties")
    custom = _parse_properties(properties)
    anchor = properties.origins[0] if properties.origins else resource.anchor
    origins = dict.fromkeys((anchor, *resource.related))
    defaults = platforms.settings(platform, zones, is_tiered, *origins)
    return Configuration(
        _effective_settings(platform, defaults, custom),
        custom.incomplete_reason,
        is_custom,
        resource,
        custom.settings,
        _pinned_revision(cluster, arn),
    )


def _deciding_variables(stack: Stack, cluster: Resource, block: Value[object]) -> list[str]:
    # An absent block also has the origins of its resource, such as the switch that creates it.
    own_origins = tuple(origin for origin in block.origins if origin not in cluster.places)
    return default_variables(block.at(own_origins), stack.defaults)


def _through[T](variables: Sequence[str], value: Value[T]) -> Value[T]:
    """Return MSK's default with the variables whose own defaults leave it in effect."""
    if not variables or value.reason.key != "default.of-source":
        return value
    reason = phrase(
        "default.through-variables", default=default_label(value.reason), names=", ".join(variables)
    )
    return Value(value.data, value.origins, value.provenance, reason)


def _missing_configuration_reason(arn: Value[object]) -> Reason:
    if arn.is_unknown and arn.reason:
        return phrase("msk.configuration-unknown", reason=arn.reason)
    return phrase("msk.configuration-missing")


def _effective_settings(
    platform: Platform, defaults: dict[str, Value[str]], custom: Settings
) -> dict[str, Value[str]]:
    if custom.incomplete_reason:
        # The unknown part may override any default that is not fixed.
        defaults = {key: value for key, value in defaults.items() if key in platform.fixed}
    overrides = {key: value for key, value in custom.settings.items() if key not in platform.fixed}
    return defaults | overrides


def _pinned_revision(cluster: Resource, arn: Value[object]) -> Value[int]:
    revision = integer(cluster.value("configuration_info", "revision"))
    # A deployed cluster always has a revision number, but an ARN instead of a reference.
    if revision.is_known and isinstance(arn.known_part, Reference):
        return revision
    return absent()


def revision_caveats(
    cluster: Resource, configuration: Configuration, access: Access
) -> Iterator[Caveat]:
    """Yield the revision in use if it may lack the settings in the files, which are the latest."""
    if configuration.resource is None:
        return
    revision = cluster.value("configuration_info", "revision")
    number = integer(revision)
    latest = integer(configuration.argument("latest_revision"))
    if number.is_known and latest.is_known:  # The output of a plan or a preview has both.
        may_differ = number.data != latest.data
    elif number.is_known:
        may_differ = number.data != 1
    else:
        may_differ = not revision.is_absent and not _is_latest(revision, configuration.resource)
    if not may_differ:
        return

    requirements: tuple[RequirementId, ...] = ("replication", "min-isr")
    other_methods = (enabled for name, enabled in access.methods.items() if name != "iam")
    if not all(enabled.is_false for enabled in other_methods):  # IAM ignores Kafka's ACLs.
        requirements += ("acls",)
    origin = next(iter(revision.origins), cluster.anchor)
    yield Caveat("revision", origin, requirements, kind="minor")


def _is_latest(revision: Value[object], configuration: Resource) -> bool:
    """Return whether a revision that is no number is an attribute of the configuration itself."""
    source = revision.known_part
    return isinstance(source, Reference) and source.address == configuration.address


def rejected_configuration_nodes(configurations: Iterable[Resource]) -> Iterator[Node]:
    """Yield a placeholder node for each configuration with keys that MSK rejects."""
    accepted = platforms.platform("msk").keys
    for resource in configurations:
        settings, _ = _parse_properties(resource.value("server_properties"))
        if any(key not in accepted for key in settings):
            name = f"configuration {resource.address}"
            reason = phrase("unknown.cluster-elsewhere")
            yield Node(
                name=name,
                anchor=resource.anchor,
                settings=settings,
                incomplete_reason=reason,
                replicas=unknown(reason, resource.anchor),
                explicit_directories=(),
                explicit_listeners=(),
                files=(resource.anchor.path,),
            )


def _parse_properties(text: Value[object]) -> Settings:
    """Parse server properties; Base64, which MSK rejects, gives only `platforms.ENCODED`."""
    if text.is_known and _is_base64(str(text.data)):
        origins = tuple(origin._replace(logical=platforms.ENCODED) for origin in text.origins)
        rejected = {platforms.ENCODED: Value("", origins)}
        return Settings(rejected, phrase("msk.base64"))
    return read_settings(text, verbatim("server_properties"))


def _is_base64(text: str) -> bool:
    """Return whether the text is Base64-encoded properties, which AWS clients encode again."""
    try:
        plain = base64.b64decode("".join(text.split()), validate=True).decode()
    except ValueError:
        return False
    return "=" in plain


class Access(NamedTuple):
    """Settings for client access; `methods` is as in `Managed.authentication`."""

    client_broker: Value[str]
    plaintext: Value[bool]
    in_cluster: Value[bool]
    methods: dict[str, Value[bool]]
    public: Value[bool]


def client_access(stack: Stack, cluster: Resource) -> Access:
    """Return the access settings of a provisioned cluster, with MSK's defaults."""
    transit = ("encryption_info", "encryption_in_transit")
    public = ("broker_node_group_info", "connectivity_info", "public_access", "type")
    client_broker = or_default(text(cluster.value(*transit, "client_broker")), "TLS", cluster)
    plaintext = client_broker.map(lambda kind: kind != "TLS")
    if cluster.endpoints.plaintext and not plaintext.or_else(False):
        plaintext = known(True, cluster.endpoints.plaintext)
    return Access(
        client_broker,
        plaintext,
        or_default(boolean(cluster.value(*transit, "in_cluster")), True, cluster),
        _authentication_methods(stack, cluster),
        or_default(text(cluster.value(*public)), "DISABLED", cluster).map(
            lambda kind: kind != "DISABLED"
        ),
    )


def or_default[T](value: Value[T], default: T, cluster: Resource, key: str = "") -> Value[T]:
    """Return the value, or MSK's `default` if it is absent; `key` appears in the reason."""
    if not value.is_absent:
        return value
    shown = format_scalar(default)
    if key:
        shown = f"{key}={shown}"
    origins = value.origins or cluster.places
    return _kafka.by_platform(default, defaults_to("MSK", shown), *origins)


def _authentication_methods(stack: Stack, cluster: Resource) -> dict[str, Value[bool]]:
    """Return which authentication methods are enabled; with none, MSK accepts all clients."""
    path = ("client_authentication", "sasl")
    methods = {method: switch(cluster.value(*path, method)) for method in ("iam", "scram")}
    certificates = boolean(cluster.value("client_authentication", "tls", "enabled"))
    if certificates.is_absent:
        authorities = cluster.value("client_authentication", "tls", "certificate_authority_arns")
        authority_arns = items(authorities)
        certificates = known(bool(authority_arns), *authorities.origins)
        if authority_arns is None:
            certificates = unknown(authorities.reason, *authorities.origins)
    methods["mtls"] = certificates
    anonymous = boolean(cluster.value("client_authentication", "unauthenticated"))
    has_authentication = any_of(list(methods.values()))
    if anonymous.is_absent:
        anonymous = has_authentication.map(lambda _: False)
        if has_authentication.is_known and not has_authentication.data:
            block = cluster.value("client_authentication")
            reason = defaults_to("MSK", "unauthenticated=true")
            anonymous = _kafka.by_platform(True, reason, *(block.origins or cluster.places))
            anonymous = _through(_deciding_variables(stack, cluster, block), anonymous)
    elif not anonymous.or_else(True) and not has_authentication.or_else(True):
        reason = phrase("msk.no-access")
        anonymous = unknown(reason, *anonymous.origins)
    return {**methods, "unauthenticated": anonymous}


def broker_listeners(node: Node, access: Access) -> Iterator[Listener]:
    """Yield the client listeners of a broker, and its inter-broker listener."""
    secure = access.client_broker.map(lambda encryption: encryption != "PLAINTEXT")
    yield from _listener(node, "CLIENT", 9092, "PLAINTEXT", access.plaintext)
    certificates = any_of([access.methods["mtls"], access.methods["unauthenticated"]])
    has_sasl = any_of([access.methods["iam"], access.methods["scram"]]).or_else(False)
    rejects_anonymous = not access.methods["unauthenticated"].or_else(True)
    if certificates.is_unknown and has_sasl and rejects_anonymous:
        # If this listener exists, it authenticates. As with SASL, only a known one is listed.
        certificates = known(False)
    shifts = {"": 0, "_PUBLIC": _PUBLIC_SHIFT} if access.public.or_else(False) else {"": 0}
    for suffix, shift in shifts.items():
        if secure.or_else(True):
            yield from _listener(node, f"CLIENT_SECURE{suffix}", 9094 + shift, "SSL", certificates)
        for method, name, port in (
            ("scram", "CLIENT_SASL_SCRAM", 9096),
            ("iam", "CLIENT_IAM", 9098),
        ):
            enabled = access.methods[method]
            if enabled.or_else(False):
                yield from _listener(node, f"{name}{suffix}", port + shift, "SASL_SSL", enabled)
    protocol = access.in_cluster.map(lambda enabled: "SSL" if enabled else "PLAINTEXT")
    name = "REPLICATION_SECURE" if access.in_cluster.or_else(True) else "REPLICATION"
    yield _kafka.listener(node, name, absent(node.anchor), protocol, is_client=False)


def _listener(
    node: Node, name: str, port: int, protocol: str, enabled: Value[bool]
) -> Iterator[Listener]:
    """Yield the listener, unless it is known to be disabled."""
    if not enabled.or_else(True):
        return
    if not enabled.is_unknown:
        protocol_value = enabled.with_data(protocol)
    elif protocol == "SSL":
        # No traffic is unencrypted, whether or not the listener exists.
        protocol_value = known(protocol, *enabled.origins)
    else:
        protocol_value = enabled.propagate()
    yield _kafka.listener(node, name, known(port, *enabled.origins), protocol_value)


def listener_settings(access: Access) -> dict[str, Value[str]]:
    """Return the listeners' settings under Kafka's own keys."""
    client_auth = _client_auth(access)
    result = {}
    for suffix in ("", "_public"):
        result[f"listener.name.client_secure{suffix}.ssl.client.auth"] = client_auth
        for name, mechanism in _MECHANISMS.items():
            key = f"listener.name.{name}{suffix}.sasl.enabled.mechanisms"
            result[key] = _kafka.by_platform(mechanism, phrase("platform.sets", source="MSK"))
    for name in ("replication", "replication_secure"):
        key = f"listener.name.{name}.ssl.client.auth"
        result[key] = _kafka.by_platform("required", phrase("platform.sets", source="MSK"))
    return result


def _client_auth(access: Access) -> Value[str]:
    mutual = access.methods["mtls"]
    anonymous = access.methods["unauthenticated"]
    for method in (anonymous, mutual):
        if method.is_unknown:
            return unknown(method.reason, *method.origins)
        if method.or_else(False):
            word = "none" if method is anonymous else "required"
            return Value(word, method.origins, Provenance.PLATFORM, method.reason)
    return Value("none", mutual.origins, Provenance.PLATFORM)
