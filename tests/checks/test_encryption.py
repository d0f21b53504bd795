"""TLS checks of listeners: protocols, ciphers, client certificates, stores and host names."""

import pytest
from model_builders import HERE, cluster, kafka, mount

from kafkalint.checks import CheckResult
from kafkalint.checks.encryption.tls import checks_host_names, tls_stores
from kafkalint.core.values import Value, absent, known
from kafkalint.engine.rules.vocabulary import load
from kafkalint.model import Container, Image, Listener, Mount, Node, Variable
from kafkalint.model.facts.encryption import client_auth, uses_tls, weak_tls
from kafkalint.model.facts.listeners.resolution import listeners

load()


def listener_with(name: str = "SSL", **settings: str) -> Listener:
    """Return the only listener of a ZooKeeper-mode broker with these settings."""
    node = kafka(zookeeper__connect="zk:2181", listeners=f"{name}://:9093", **settings)
    return only_listener(node)


def check_stores(**settings: str) -> CheckResult:
    return tls_stores(listener_with(**settings))


def only_listener(node: Node) -> Listener:
    cluster(node)
    (found,) = listeners(node)
    return found


@pytest.mark.parametrize(
    ("protocol", "encrypted"),
    [("PLAINTEXT", False), ("SSL", True), ("SASL_PLAINTEXT", False), ("SASL_SSL", True)],
)
def test_two_of_four_protocols_have_tls(protocol: str, encrypted: bool) -> None:
    assert uses_tls(listener_with(protocol)).data is encrypted


def test_invalid_protocol_is_unknown() -> None:
    value = uses_tls(listener_with("A", listener__security__protocol__map="A:TLS"))
    assert str(value.reason) == "TLS is not a security protocol"


@pytest.mark.parametrize(
    ("settings", "weak"),
    [
        ({"ssl.enabled.protocols": "TLSv1.2, TLSv1.3"}, ()),
        ({"ssl.enabled.protocols": "TLSv1.2,TLSv1.1,TLSv1"}, ("TLSv1.1", "TLSv1")),
        ({"ssl.enabled.protocols": "SSLv3"}, ("SSLv3",)),
        ({"ssl.protocol": "TLS"}, ()),
        ({"ssl.protocol": "TLSv1"}, ()),
        ({"ssl.cipher.suites": "TLS_AES_256_GCM_SHA384"}, ()),
        ({"ssl.cipher.suites": "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256"}, ()),
    ],
)
def test_versions_and_ciphers(settings: dict[str, str], weak: tuple[str, ...]) -> None:
    assert weak_tls(listener_with(**settings)).data == weak


@pytest.mark.parametrize(
    "suite",
    [
        "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
        "TLS_DH_anon_WITH_AES_128_GCM_SHA256",
        "SSL_RSA_WITH_RC4_128_MD5",
        "TLS_RSA_WITH_NULL_SHA256",
        "SSL_RSA_EXPORT_WITH_DES40_CBC_SHA",
    ],
)
def test_ciphers_that_are_broken(suite: str) -> None:
    listener = listener_with(ssl__cipher__suites=f"TLS_AES_256_GCM_SHA384,{suite}")
    assert weak_tls(listener).data == (suite,)


@pytest.mark.parametrize(("version", "weak"), [("2.4", True), ("2.5", False), ("4.1", False)])
def test_default_tls_settings_follow_kafka(version: str, weak: bool) -> None:
    node = kafka(version=version, zookeeper__connect="zk:2181", listeners="SSL://:9093")
    assert bool(weak_tls(only_listener(node)).data) is weak


def test_a_listeners_own_list_wins() -> None:
    own = {"listener.name.ssl.ssl.enabled.protocols": "TLSv1.3", "ssl.enabled.protocols": "TLSv1"}
    assert weak_tls(listener_with(**own)).data == ()


def test_weak_version_is_reported_with_unknown_ciphers() -> None:
    found = weak_tls(
        listener_with(ssl__enabled__protocols="TLSv1", ssl__cipher__suites="${SUITES}")
    )
    assert found.data == ("TLSv1",)
    assert weak_tls(listener_with(ssl__cipher__suites="${SUITES}")).is_unknown


@pytest.mark.parametrize(
    ("name", "settings", "wanted"),
    [
        ("SSL", {}, "none"),
        ("SSL", {"ssl.client.auth": "Required"}, "required"),
        ("SSL", {"listener.name.ssl.ssl.client.auth": "requested"}, "requested"),
        ("SASL_SSL", {"ssl.client.auth": "required"}, "none"),
        ("SASL_SSL", {"listener.name.sasl_ssl.ssl.client.auth": "required"}, "required"),
        ("SASL_SSL", {"listener.name.SASL_SSL.ssl.client.auth": "required"}, "none"),
        ("PLAINTEXT", {"ssl.client.auth": "required"}, "none"),
    ],
)
def test_detects_required_client_certificates(
    name: str, settings: dict[str, str], wanted: str
) -> None:
    assert client_auth(listener_with(name, **settings)).data == wanted


def test_a_server_needs_a_keystore() -> None:
    assert check_stores().codes == ["keystore-missing"]
    store = {"ssl.keystore.location": "/k.p12"}
    assert check_stores(**store, ssl__keystore__password="secret") == CheckResult()
    missing = ["keystore-password-missing"]
    assert check_stores(**store, ssl__key__password="secret").codes == missing
    assert check_stores(**store) == CheckResult()  # Passwords may be added at installation.
    other = ["store-type-wrong"]
    assert check_stores(**store, ssl__keystore__type="PEM").codes == other
    pem = {"ssl.keystore.location": "/k.pem", "ssl.keystore.type": "PEM"}
    assert check_stores(**pem) == CheckResult()
    assert check_stores(ssl__keystore__location="${STORE}").unknown
    assert check_stores(ssl__keystore__key="${file:/k:key}") == CheckResult()
    assert check_stores(ssl__engine__factory__class="com.example.Own") == CheckResult()


def test_required_certificates_need_a_truststore() -> None:
    mutual_tls = {
        "ssl.keystore.location": "/k.p12",
        "ssl.keystore.password": "secret",
        "ssl.client.auth": "required",
    }
    assert check_stores(**mutual_tls, ssl__truststore__location="/t.p12") == CheckResult()
    assert str(check_stores(**mutual_tls).unknown.reason) == "Java's options may name a truststore"


def in_container(*mounts: Mount, built: bool = False, command: str = "", **variables: str) -> Node:
    plain = kafka(
        zookeeper__connect="zk:2181",
        listeners="SSL://:9093",
        ssl__keystore__location="/pki/k.p12",
        ssl__keystore__password="secret",
    )
    image = Image(known("wurstmeister/kafka", HERE), "wurstmeister/kafka", absent(HERE))
    image = Image(image.reference, image.repository, image.tag, family="wurstmeister-kafka")
    container = Container(
        "kafka",
        image,
        is_built=built,
        mounts=mounts,
        variables=tuple(Variable(name, Value(text)) for name, text in variables.items()),
        command=known(command, HERE) if command else absent(HERE),
    )
    return Node(plain.name, plain.anchor, settings=plain.settings, container=container)


LOCATION = {"KAFKA_SSL_KEYSTORE_LOCATION": "/pki/k.p12"}


def test_a_published_image_has_no_keystore_of_yours() -> None:
    gap = tls_stores(only_listener(in_container(**LOCATION)))
    assert gap.codes == ["keystore-not-mounted"]


@pytest.mark.parametrize(
    "node",
    [
        in_container(mount("bind", "./pki", "/pki"), **LOCATION),
        in_container(mount("volume", "certs", "/pki/"), **LOCATION),
        in_container(mount("secret", "k", "/pki/k.p12"), **LOCATION),
        in_container(built=True, **LOCATION),
        in_container(command="sh -c ./make-certificates", **LOCATION),
        in_container(RACK_COMMAND="curl https://pki/k -o /pki/k.p12", **LOCATION),
    ],
)
def test_a_keystore_may_come_with_a_mount_a_build_or_a_command(node: Node) -> None:
    assert tls_stores(only_listener(node)) == CheckResult()


@pytest.mark.parametrize(
    ("version", "settings", "checked"),
    [
        ("4.1", {}, True),
        ("4.1", {"ssl.endpoint.identification.algorithm": ""}, False),
        ("4.1", {"listener.name.ssl.ssl.endpoint.identification.algorithm": ""}, False),
        ("4.1", {"listener.name.other.ssl.endpoint.identification.algorithm": ""}, True),
        ("1.1", {}, False),
        ("1.1", {"ssl.endpoint.identification.algorithm": "HTTPS"}, True),
    ],
)
def test_nodes_check_the_names_of_those_they_connect_to(
    version: str, settings: dict[str, str], checked: bool
) -> None:
    node = kafka(
        version=version,
        zookeeper__connect="zk:2181",
        listeners="SSL://:9093",
        security__inter__broker__protocol="SSL",
        **settings,
    )
    cluster(node)
    assert checks_host_names(node).data is checked


def test_servers_check_no_names() -> None:
    node = kafka(
        zookeeper__connect="zk:2181",
        listeners="PLAINTEXT://:9092,SSL://:9093",
        ssl__endpoint__identification__algorithm="",
    )
    cluster(node)
    assert checks_host_names(node).data is True
