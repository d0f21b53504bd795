"""kafkalint connects with a Java client.properties file, for each authentication method."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from confluent_kafka import ConsumerGroupState
from confluent_kafka.admin import NewTopic
from cryptography import x509
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    load_pem_private_key,
    pkcs12,
)
from harness import auditing
from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.consuming import join_group, produce
from harness.installation import Kafka
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from harness.secured import PASSWORD, SecuredCluster
from harness.topologies import running, single_node_settings

from kafkalint.network.client import properties
from kafkalint.network.client import settings as client_settings
from kafkalint.network.cluster_reading import UnreachableCluster
from kafkalint.readers.live.snapshot import Snapshot

SECURITY_PACKAGE = "org.apache.kafka.common.security"
STORE_PASSWORD = "store-word"


def snapshot_with_properties(text: str, bootstrap: str, directory: Path) -> Snapshot:
    path = directory / "client.properties"
    path.write_text(text)
    loaded = properties.load(str(path), ())
    return auditing.take_snapshot(client_settings.settings((bootstrap,), loaded))


@pytest.fixture(scope="module")
def secured(newest_kafka: Kafka, shared_secured: SecuredCluster) -> SecuredCluster:
    add_to_summary(
        f"Kafka {newest_kafka.release}: Java's client.properties, with JKS, PKCS12 and PEM stores"
    )
    return shared_secured


@pytest.fixture
def truststores(secured: SecuredCluster, tmp_path: Path) -> dict[str, Path]:
    """Return the CA certificate as a PEM, a PKCS12 and a JKS truststore."""
    pem = Path(secured.admin["ssl.ca.location"])
    stores = {"PEM": pem, "PKCS12": tmp_path / "trust.p12", "JKS": tmp_path / "trust.jks"}
    certificate = x509.load_pem_x509_certificate(pem.read_bytes())
    entry = pkcs12.PKCS12Certificate(certificate, b"ca")
    stores["PKCS12"].write_bytes(
        pkcs12.serialize_java_truststore([entry], BestAvailableEncryption(STORE_PASSWORD.encode()))
    )
    keytool = shutil.which("keytool")
    if keytool:
        command = [keytool, "-importcert", "-noprompt", "-alias", "ca", "-file", str(pem)]
        store = ["-storetype", "JKS", "-keystore", str(stores["JKS"]), "-storepass", STORE_PASSWORD]
        subprocess.run([*command, *store], check=True, capture_output=True, timeout=60)
    return stores


@pytest.mark.parametrize("kind", ["PEM", "PKCS12", "JKS"])
@pytest.mark.parametrize(
    ("mechanism", "module", "user"),
    [
        ("SCRAM-SHA-512", "scram.ScramLoginModule", "admin"),
        ("PLAIN", "plain.PlainLoginModule", "operator"),
    ],
)
def test_passwords_over_tls(
    secured: SecuredCluster,
    truststores: dict[str, Path],
    tmp_path: Path,
    kind: str,
    mechanism: str,
    user: str,
    module: str,
) -> None:
    store = truststores[kind]
    if not store.exists():
        pytest.skip("keytool is needed to create a JKS store")
    password_line = "" if kind == "PEM" else f"ssl.truststore.password={STORE_PASSWORD}\n"

    snapshot = snapshot_with_properties(
        f"security.protocol=SASL_SSL\nsasl.mechanism={mechanism}\n"
        f'sasl.jaas.config={SECURITY_PACKAGE}.{module} required username="{user}" \\\n'
        f'  password="{PASSWORD}";\n'
        f"ssl.truststore.type={kind}\nssl.truststore.location={store}\n{password_line}",
        secured.admin["bootstrap.servers"],
        tmp_path,
    )

    assert snapshot.refusals == ()
    assert snapshot.principal == user
    assert snapshot.security_protocol == "SASL_SSL"


@pytest.mark.parametrize("kind", ["PEM", "PKCS12"])
def test_client_certificate(
    secured: SecuredCluster, truststores: dict[str, Path], tmp_path: Path, kind: str
) -> None:
    pem = Path(secured.application["ssl.certificate.location"])
    store = pem
    if kind == "PKCS12":
        store = tmp_path / "own.p12"
        key = load_pem_private_key(pem.read_bytes(), None)
        certificate = x509.load_pem_x509_certificates(pem.read_bytes())[0]
        encryption = BestAvailableEncryption(STORE_PASSWORD.encode())
        store.write_bytes(
            pkcs12.serialize_key_and_certificates(b"own", key, certificate, None, encryption)  # type: ignore[arg-type]
        )
    password_line = "" if kind == "PEM" else f"ssl.keystore.password={STORE_PASSWORD}\n"

    snapshot = snapshot_with_properties(
        f"security.protocol=SSL\nssl.keystore.type={kind}\nssl.keystore.location={store}\n{password_line}"
        f"ssl.truststore.location={truststores['PKCS12']}\nssl.truststore.password={STORE_PASSWORD}\n",
        secured.application["bootstrap.servers"],
        tmp_path,
    )

    assert {refusal.kind for refusal in snapshot.refusals} == {"permission"}  # authenticated


@pytest.fixture(scope="module")
def oauth_cluster(newest_kafka: Kafka, directory: Path) -> Iterator[tuple[Cluster, str]]:
    """Yield a cluster and the address of its listener for unsecured OAUTHBEARER tokens."""
    port, plaintext_port, controller_port = free_port(), free_port(), free_port()
    module = f"{SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule"
    settings = {
        "listeners": f"PLAINTEXT://{LOOPBACK}:{plaintext_port},TOKENS://{LOOPBACK}:{port},"
        f"CONTROLLER://{LOOPBACK}:{controller_port}",
        "listener.security.protocol.map": (
            "PLAINTEXT:PLAINTEXT,TOKENS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"
        ),
        "inter.broker.listener.name": "PLAINTEXT",
        "sasl.enabled.mechanisms": "OAUTHBEARER",
        "listener.name.tokens.oauthbearer.sasl.jaas.config": (
            f'{module} required unsecuredLoginStringClaim_sub="broker";'
        ),
        **single_node_settings(controller_port),
        **FAST_SETTINGS,
    }
    node = Node(1, settings, directory / "bearers", plaintext_port)
    with running(Cluster(newest_kafka, [node])) as cluster:
        yield cluster, f"{LOOPBACK}:{port}"
    add_to_summary(f"Kafka {newest_kafka.release}: bearer tokens")


def test_bearer_tokens_by_both_libraries(
    oauth_cluster: tuple[Cluster, str], tmp_path: Path
) -> None:
    """Both of kafkalint's clients authenticate: a consumer-protocol group needs confluent-kafka."""
    cluster, address = oauth_cluster
    cluster.create_topics(NewTopic("orders", 1, 1))
    produce(cluster, "orders", 1)
    consumer = join_group(cluster, "modern", "consumer", "orders")
    cluster.wait_for_groups(modern=ConsumerGroupState.STABLE)

    snapshot = snapshot_with_properties(
        "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n"
        f"sasl.jaas.config={SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule required \\\n"
        '  unsecuredLoginStringClaim_sub="audit";\n',
        address,
        tmp_path,
    )
    consumer.close()

    assert snapshot.refusals == ()
    (group,) = snapshot.groups or ()
    assert group.members


def test_rejected_token_is_reported(oauth_cluster: tuple[Cluster, str], tmp_path: Path) -> None:
    token = tmp_path / "token"
    token.write_text("planted-nonsense-token")

    with pytest.raises(UnreachableCluster) as raised:
        snapshot_with_properties(
            "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n"
            f"sasl.oauthbearer.token.endpoint.url=file://{token}\n",
            oauth_cluster[1],
            tmp_path,
        )

    assert "OAUTHBEARER" in raised.value.message
    assert "planted-nonsense-token" not in str(raised.value)
