"""Checks of TLS: stores, certificates, protocol versions and unencrypted connections.

Kafka: DefaultSslEngineFactory.createKeystore and createTruststore. Java opens PKCS12 as JKS.
"""

from __future__ import annotations

import time
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Final

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.encryption import probes
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import Provenance, Value, all_of, all_origins, known, unknown
from kafkalint.model import Cluster, Endpoint, Listener, NamedCertificate, Node, RelatedService
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import client_auth, has_truststore, uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import runs
from kafkalint.model.facts.settings import effective_for, is_set
from kafkalint.model.facts.storage.data_directories import is_within

_TRUSTSTORE = "javax.net.ssl.trustStore"
_PEM = "PEM"
_FORMATS = {
    **dict.fromkeys(("pem", "crt", "cer"), _PEM),
    **dict.fromkeys(("p12", "pfx"), "PKCS12"),
    "jks": "JKS",
}
"""Store formats by file extension."""

# Our choice: enough time to issue a certificate and roll it out to all brokers.
_RENEWAL_DAYS = 30
_HOST_CHECK: Final = "ssl.endpoint.identification.algorithm"

_DAY = 86_400

_NAME = "inter.broker.listener.name"
_PROTOCOL = "security.inter.broker.protocol"


@check
def tls_stores(listener: Listener) -> Problems:
    """Yield the problems of the stores, unless a platform or a custom SSL engine provides them."""
    node = listener.node
    engine = effective_for(listener, "ssl.engine.factory.class")
    if node.cluster.managed is not None or runs(node) or engine.get():
        return
    yield from _keystore_location(listener)
    yield from _key_usage(listener)
    yield from list(_store_format(listener, "ssl.keystore")) or _keystore_password(listener)
    yield from _store_format(listener, "ssl.truststore")
    yield from list(_ignored_truststore(listener)) or _missing_truststore(listener)


def _keystore_location(listener: Listener) -> Problems:
    path = effective_for(listener, "ssl.keystore.location")
    if path.is_unknown:
        yield path
    elif path.data:
        if not path.is_default and _lacks_mount(listener.node, str(path.data)):
            yield Problem("keystore-not-mounted", path.origins, path=path)
    elif _lacks_keystore(listener):
        yield Problem("keystore-missing", listener.protocol.origins)


def _key_usage(listener: Listener) -> Problems:
    """Yield the purposes that the certificate lacks. Between nodes, it is also a client's."""
    node = listener.node
    required = {"serverAuth"}
    is_internal = listener.is_inter_broker.or_else(False) or listener.is_controller.or_else(False)
    if is_internal and client_auth(listener).or_else("") == "required":
        required.add("clientAuth")
    for setting in ("ssl.keystore.certificate.chain", "ssl.keystore.location"):
        key = listener.prefix + setting if listener.prefix + setting in node.settings else setting
        if certificate := node.certificates.get(key):
            for purpose in sorted(required & certificate.data.excluded_purposes):
                yield Problem("key-usage-missing", certificate.origins, purpose)


def _lacks_keystore(listener: Listener) -> bool:
    values = (effective_for(listener, f"ssl.keystore.{key}") for key in ("location", "key"))
    return not any(value.is_unknown or value.data for value in values)


def _store_settings(listener: Listener, store: str) -> list[Value[object]]:
    return [effective_for(listener, f"{store}.{key}") for key in ("location", "type", "password")]


def _store_format(listener: Listener, store: str) -> Problems:
    path, kind, password = _store_settings(listener, store)
    file = str(path.data or "").rpartition("/")[2]
    configured = str(kind.data or "").upper()
    if not file or not configured:
        return
    actual = _FORMATS.get(file.lower().rpartition(".")[2], configured)
    if (actual == _PEM) != (configured == _PEM):
        origins = all_origins([path] if kind.is_default else [kind, path])
        yield Problem("store-type-wrong", origins, store, file=file, actual=actual, configured=kind)
    elif configured == _PEM and (password.data or _is_set_by_image(password, listener.node)):
        yield Problem("pem-with-password", password.origins, store)


def _is_set_by_image(password: Value[object], node: Node) -> bool:
    # The start script reads the file that such a variable names, and always sets a password.
    return password.is_unknown and any(
        variable.name.endswith("STORE_CREDENTIALS")
        and not set(variable.value.origins).isdisjoint(password.origins)
        for variable in (node.container.variables if node.container else ())
    )


def _keystore_password(listener: Listener) -> Problems:
    path, kind, password = _store_settings(listener, "ssl.keystore")
    # A file without any password probably gets them when it is installed.
    others = (effective_for(listener, f"ssl.{key}.password") for key in ("key", "truststore"))
    is_missing = password.is_absent and not all(other.is_absent for other in others)
    if path.data and is_missing and str(kind.or_else(_PEM)).upper() != _PEM:
        origins = listener.protocol.origins if path.is_default else path.origins
        yield Problem("keystore-password-missing", origins)


def _may_have_jvm_truststore(node: Node) -> bool:
    return any(_TRUSTSTORE in option.or_else(_TRUSTSTORE) for option in node.jvm_options)


def _ignored_truststore(listener: Listener) -> Problems:
    container = listener.node.container
    if not (
        container and container.image and container.image.family.startswith(("cp-", "apache-"))
    ):
        return
    if has_truststore(listener) or _may_have_jvm_truststore(listener.node):
        return
    if _lacks_keystore(listener):
        return  # The image skips its whole TLS setup, which the missing keystore reports.
    for variable in container.variables if listener.is_inter_broker.or_else(False) else ():
        if variable.name == "KAFKA_SSL_TRUSTSTORE_FILENAME":
            yield Problem("truststore-ignored", variable.value.origins)


def _missing_truststore(listener: Listener) -> Problems:
    required = client_auth(listener)
    if required.need() != "required" or has_truststore(listener):
        return
    if listener.node.container is None or _may_have_jvm_truststore(listener.node):
        yield unknown("Java's options may name a truststore", *required.origins)
    else:
        yield Problem("truststore-missing", required.origins)


def _lacks_mount(node: Node, path: str) -> bool:
    """Whether nothing provides a keystore: no image, no mount, no command that may create it."""
    container = node.container
    if container is None or node.partial or container.is_built:
        return False
    texts = [variable.value.or_else("") or "" for variable in container.variables]
    may_be_made = container.command.is_known or container.entrypoint.is_known
    if may_be_made or sum(path in text for text in texts) > 1:
        return False
    targets = [mount.target for mount in container.mounts]
    is_mounted = any(not target.is_known or is_within(path, target.data) for target in targets)
    return container.image is not None and bool(container.image.family) and not is_mounted


@check
def served_expiry(endpoint: Endpoint) -> Problems:
    """Yield a problem if the chain that a listener serves has expired or expires soon."""
    days = probes.days_left(endpoint)
    if days.need() < _RENEWAL_DAYS:
        yield Problem("expired" if days.data < 0 else "expires-soon", days.origins)


@fact
def checks_host_names(node: Node) -> Value[bool]:
    """Return whether the node's TLS connections to other nodes verify host names.

    Kafka: SslFactory in client mode; servers do not use the setting. It applies to inter-broker
    and controller listeners with TLS.
    """
    return all_of(
        _checks_host_names(listener)
        for listener in listeners(node)
        if listener.is_inter_broker.or_else(True) or listener.is_controller.or_else(True)
    )


@once
def _checks_host_names(listener: Listener) -> Value[bool]:
    tls = uses_tls(listener)
    value = effective_for(listener, _HOST_CHECK)
    if not tls.or_else(True):
        return known(True, *tls.origins)
    if value.get():
        return value.map(lambda _: True)
    tls.need()
    reason = phrase("security.no-host-verification") if value.is_absent else NO_REASON
    return Value(False, value.origins, Provenance.KAFKA if reason else Provenance.DERIVED, reason)


@fact
def disabled_host_check(node: Node) -> str:
    """Return the empty setting that turns off the verification of host names; "" if none."""
    empty = (
        key
        for key, value in node.settings.items()
        if key.endswith(_HOST_CHECK) and value.is_known and not value.data.strip()
    )
    return next(empty, "")


@subject("certificate")
def certificates(cluster: Cluster) -> Iterable[NamedCertificate]:
    """Return the certificates of nodes and related services that are available in the files."""
    owners: tuple[Node | RelatedService, ...] = (*cluster.nodes, *cluster.related_services)
    return (
        NamedCertificate(name, value.origins[0], node=owner, end=value.map(lambda pem: pem.expiry))
        for owner in owners
        for name, value in owner.certificates.items()
    )


@fact
def days_left(certificate: NamedCertificate) -> Value[int]:
    """Return the days until it expires; negative if it has expired."""
    return certificate.end.map(lambda seconds: int((seconds - time.time()) // _DAY))


@fact
def last_day(certificate: NamedCertificate) -> str:
    """Return the day on which it expires: "2025-12-17"."""
    return datetime.fromtimestamp(certificate.end.or_else(0.0), UTC).date().isoformat()


@check
def inter_broker_listener(listener: Listener) -> Problems:
    """Yield a problem if it is not encrypted, and another if it does not authenticate either.

    Other rules report the missing authentication of TLS listeners and of listeners for clients.
    """
    encrypted = uses_tls(listener)
    if encrypted.need():
        return
    yield Problem("unencrypted", encrypted.origins, encrypted=encrypted)
    if not requires_authentication(listener).need() and not listener.is_client.or_else(False):
        yield Problem("anonymous", encrypted.origins, encrypted=encrypted)


@fact
def is_chosen_for_brokers(listener: Listener) -> bool:
    """Return whether the files choose the inter-broker listener, instead of leaving it to Kafka."""
    return any(is_set(listener.node, key) for key in (_NAME, _PROTOCOL))


@fact
def has_unknown_purpose(listener: Listener) -> bool:
    """Return whether neither clients, brokers nor controllers are known to use the listener."""
    purposes = (listener.is_client, listener.is_inter_broker, listener.is_controller)
    return not any(purpose.or_else(False) for purpose in purposes)
