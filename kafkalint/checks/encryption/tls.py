"""Checks of TLS: stores, certificates, protocol versions and unencrypted connections.

Kafka: DefaultSslEngineFactory.createKeystore and createTruststore. Java opens PKCS12 as JKS.
"""

import time
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.encryption import probes
from kafkalint.core.phrases import phrase
from kafkalint.core.values import (
    Provenance,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    known,
    unknown,
)
from kafkalint.knowledge.definitions import tls_values
from kafkalint.model import Cluster, Endpoint, Listener, NamedCertificate, Node, RelatedService
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import client_auth, effective_key, has_truststore, uses_tls
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import connects_to_brokers, runs
from kafkalint.model.facts.settings import effective_for, is_set
from kafkalint.model.facts.storage.data_directories import is_within
from kafkalint.syntax.placeholders import may_set_option

_TRUSTSTORE_PROPERTY = "javax.net.ssl.trustStore"
_PEM = "PEM"
_FORMATS = {
    **dict.fromkeys(("pem", "crt", "cer"), _PEM),
    **dict.fromkeys(("p12", "pfx"), "PKCS12"),
    "jks": "JKS",
}
"""Store formats by file extension."""

# Our choice: enough time to issue a certificate and roll it out to all brokers.
_RENEWAL_DAYS = 30

_SECONDS_PER_DAY = 86_400

_INTER_BROKER_LISTENER = "inter.broker.listener.name"
_INTER_BROKER_PROTOCOL = "security.inter.broker.protocol"


@check
def tls_stores(listener: Listener) -> Problems:
    """Yield the problems of TLS values and stores, unless a platform or custom engine has them."""
    node = listener.node
    engine = effective_for(listener, "ssl.engine.factory.class")
    if node.cluster.managed is not None or node.is_up.is_true:
        return
    if (runs(node) and engine.is_unknown) or engine.get():
        return
    rejected = list(_rejected_values(listener))
    yield from rejected
    if rejected or runs(node):
        return
    yield from _keystore_location(listener)
    yield from _key_usage(listener)
    if problem := _store_format(listener, "ssl.keystore") or _keystore_password(listener):
        yield problem
    if problem := _store_format(listener, "ssl.truststore"):
        yield problem
    if problem := _ignored_truststore(listener):
        yield problem
    else:
        yield from _missing_truststore(listener)


def _rejected_values(listener: Listener) -> Iterator[Problem]:
    """Yield the values that Java rejects when a node opens the listener or connects to it."""
    node = listener.node
    has_provider = any(
        key.endswith(("security.providers", "ssl.provider")) for key in node.settings
    )
    for name in tls_values.KEYS:
        key = effective_key(listener, name)
        if not is_set(node, key) or not _is_used(listener, name):
            continue
        value = node.settings[key]
        text = value.or_else("").strip()
        if code := tls_values.syntax_error(name, text):
            yield Problem(code, value.origins, key)
        elif not has_provider and (example := tls_values.standard_spelling(name, text)):
            yield Problem("name-misspelt", value.origins, key, example=example)


def _is_used(listener: Listener, key: str) -> bool:
    """Return whether a TLS setting has an effect; that of a store needs the store itself."""
    if key.startswith("ssl.keystore"):
        return not _lacks_keystore(listener)
    if key.startswith("ssl.truststore"):
        return has_truststore(listener)
    return key != tls_values.HOST_CHECK or is_dialled_by_nodes(listener)


def is_dialled_by_nodes(listener: Listener) -> bool:
    """Return whether other nodes connect to it, and so verify its certificate."""
    if listener.is_controller.is_true:
        return True
    return listener.is_inter_broker.is_true and connects_to_brokers(listener.node)


def _keystore_location(listener: Listener) -> Problems:
    path = effective_for(listener, "ssl.keystore.location")
    if path.is_unknown:
        yield path
    elif path.get():
        if not path.is_default and _lacks_mount(listener.node, str(path.data)):
            yield Problem("keystore-not-mounted", path.origins, path=path)
    elif _lacks_keystore(listener):
        yield Problem("keystore-missing", listener.protocol.origins)


def _key_usage(listener: Listener) -> Problems:
    """Yield the extended key usages that the listener's certificate lacks."""
    node = listener.node
    required = {"serverAuth"}
    # Between nodes, the same certificate is also the client certificate.
    is_internal = listener.is_inter_broker.is_true or listener.is_controller.is_true
    if is_internal and client_auth(listener).or_else("") == "required":
        required.add("clientAuth")
    for key in ("ssl.keystore.certificate.chain", "ssl.keystore.location"):
        if certificate := node.certificates.get(effective_key(listener, key)):
            for purpose in sorted(required & certificate.data.excluded_purposes):
                yield Problem("key-usage-missing", certificate.origins, purpose)


def _lacks_keystore(listener: Listener) -> bool:
    values = (effective_for(listener, f"ssl.keystore.{key}") for key in ("location", "key"))
    return not any(value.is_unknown or value.get() for value in values)


class _Store(NamedTuple):
    """The settings of a keystore or a truststore."""

    location: Value[str]
    type: Value[str]
    password: Value[str]


def _store(listener: Listener, prefix: str) -> _Store:
    return _Store(
        location=effective_for(listener, f"{prefix}.location"),
        type=effective_for(listener, f"{prefix}.type"),
        password=effective_for(listener, f"{prefix}.password"),
    )


def _store_format(listener: Listener, prefix: str) -> Problem | None:
    """Return a problem if the store's type does not fit its file extension or its password."""
    store = _store(listener, prefix)
    # A partly known path, such as "${directory}/kafka.jks", may still show its extension.
    _, _, file = (store.location.known_part or "").rpartition("/")
    configured = store.type.or_else("").upper()
    if not configured:
        return None
    extension = file.lower().rpartition(".")[2]
    actual = _FORMATS.get(extension, configured)
    if (actual == _PEM) != (configured == _PEM):
        causes = [store.location] if store.type.is_default else [store.type, store.location]
        origins = all_origins(causes)
        return Problem(
            "store-type-wrong", origins, prefix, file=file, actual=actual, configured=store.type
        )
    if configured != _PEM or not _is_used(listener, prefix):
        return None
    # Kafka rejects even an empty password, so it does not matter what a reference stands for.
    password = listener.node.settings.get(effective_key(listener, f"{prefix}.password"), absent())
    is_set_by_image = _is_set_by_image(password, listener.node)
    if password.known_part is not None or is_set_by_image:
        origins = store.password.origins
        return Problem("pem-with-password", origins, prefix, is_set_by_image=is_set_by_image)
    return None


def _is_set_by_image(password: Value[str], node: Node) -> bool:
    if not password.is_unknown or node.container is None:
        return False
    for variable in node.container.variables:
        is_source = not set(variable.value.origins).isdisjoint(password.origins)
        # The start script reads the file that such a variable names, and always sets a password.
        if is_source and variable.name.endswith("STORE_CREDENTIALS"):
            return True
    return False


def _keystore_password(listener: Listener) -> Problem | None:
    """Return a problem if a keystore that is not in PEM format has no password."""
    store = _store(listener, "ssl.keystore")
    needs_password = store.location.known_part and store.type.or_else(_PEM).upper() != _PEM
    if not needs_password or not store.password.is_absent:
        return None
    # A file without any password probably gets them when it is installed.
    other_keys = ("ssl.key.password", "ssl.truststore.password")
    if all(effective_for(listener, key).is_absent for key in other_keys):
        return None
    origins = listener.protocol.origins if store.location.is_default else store.location.origins
    return Problem("keystore-password-missing", origins)


def may_have_jvm_truststore(node: Node) -> bool:
    """Return whether an option of the JVM may replace its default truststore."""
    return any(may_set_option(option, _TRUSTSTORE_PROPERTY) for option in node.jvm_options)


def _ignored_truststore(listener: Listener) -> Problem | None:
    """Return a problem if the image does not turn its truststore variable into a setting."""
    container = listener.node.container
    if container is None or container.image is None:
        return None
    if not container.image.family.startswith(("cp-", "apache-")):
        return None
    if has_truststore(listener) or may_have_jvm_truststore(listener.node):
        return None
    if _lacks_keystore(listener):
        return None  # The image skips its whole TLS setup, which the missing keystore reports.
    if not listener.is_inter_broker.is_true:
        return None
    for variable in container.variables:
        if variable.name == "KAFKA_SSL_TRUSTSTORE_FILENAME":
            return Problem("truststore-ignored", variable.value.origins)
    return None


def _missing_truststore(listener: Listener) -> Problems:
    setting = client_auth(listener)
    if setting.need() != "required" or has_truststore(listener):
        return
    if listener.node.container is None or may_have_jvm_truststore(listener.node):
        yield unknown(phrase("security.truststore-in-options"), *setting.origins)
    else:
        yield Problem("truststore-missing", setting.origins)


def _lacks_mount(node: Node, path: str) -> bool:
    """Return whether no image, mount or command can provide the keystore at `path`."""
    container = node.container
    if container is None or node.incomplete_reason or container.is_built:
        return False
    if container.image is None or not container.image.family:
        return False
    if not container.command.is_absent or not container.entrypoint.is_absent:
        return False
    mentions = sum(path in variable.value.or_else("") for variable in container.variables)
    if mentions > 1:
        return False
    for mount in container.mounts:
        if not mount.target.is_known or is_within(path, mount.target.data):
            return False
    return True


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
    results = []
    candidates = []
    for listener in listeners(node):
        is_internal = any_of([listener.is_inter_broker, listener.is_controller])
        if is_internal.is_true:
            results.append(_checks_host_names(listener))
        elif is_internal.is_unknown:
            results.append(any_of([is_internal, _checks_host_names(listener)]))
        if listener.is_inter_broker.is_unknown and not listener.is_controller.is_true:
            candidates.append(_checks_host_names(listener))
    if candidates:  # One of them is the inter-broker listener.
        results.append(any_of(candidates))
    return all_of(results)


@once
def _checks_host_names(listener: Listener) -> Value[bool]:
    encrypted = uses_tls(listener)
    algorithm = effective_for(listener, tls_values.HOST_CHECK)
    if encrypted.is_false:
        return known(True, *encrypted.origins)
    if algorithm.get():
        return algorithm.with_data(True)
    encrypted.need()  # Without an algorithm, the result depends on the protocol.
    if algorithm.is_absent:
        reason = phrase("security.no-host-verification")
        return known(False, *algorithm.origins, provenance=Provenance.KAFKA, reason=reason)
    return known(False, *algorithm.origins)


@fact
def disabled_host_check(node: Node) -> str:
    """Return the empty setting that turns off the verification of host names; "" if none."""
    for key, value in node.settings.items():
        if key.endswith(tls_values.HOST_CHECK) and value.is_known and not value.data.strip():
            return key
    return ""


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
    return certificate.end.map(lambda seconds: int((seconds - time.time()) // _SECONDS_PER_DAY))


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
    if not requires_authentication(listener).need() and not listener.is_client.is_true:
        yield Problem("anonymous", encrypted.origins, encrypted=encrypted)


@fact
def is_chosen_for_brokers(listener: Listener) -> bool:
    """Return whether the files choose the inter-broker listener, instead of leaving it to Kafka."""
    return any(
        is_set(listener.node, key) for key in (_INTER_BROKER_LISTENER, _INTER_BROKER_PROTOCOL)
    )


@fact
def encrypts_replication(node: Node) -> Value[bool]:
    """Return whether every listener that may be its inter-broker listener uses TLS."""
    candidates = [listener for listener in listeners(node) if not listener.is_inter_broker.is_false]
    return all_of([uses_tls(listener) for listener in candidates])


@fact
def has_unknown_purpose(listener: Listener) -> bool:
    """Return whether neither clients, brokers nor controllers are known to use the listener."""
    purposes = (listener.is_client, listener.is_inter_broker, listener.is_controller)
    return not any(purpose.is_true for purpose in purposes)
