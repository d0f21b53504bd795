"""kafkalint connects with a Java client.properties file, for each authentication method."""

import re
import shutil
import subprocess
import warnings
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
from harness.certificates import CertificateAuthority
from harness.client_forms import FORMS, OAUTH_MODULE, PLAIN_MODULE, PLAIN_USERS, SCRAM_MODULE
from harness.cluster import FAST_SETTINGS, Cluster, Node
from harness.consuming import join_group, produce
from harness.identity_provider import AUDIENCE, ISSUER, SECRET, IdentityProvider, identity_provider
from harness.installation import Kafka
from harness.jvm import Jvm
from harness.ports import LOOPBACK, free_port
from harness.pytest_support import add_to_summary
from harness.secured import PASSWORD, SecuredCluster
from harness.topologies import running, single_node_settings

from kafkalint.core.errors import UsageError
from kafkalint.network.client import properties
from kafkalint.network.client import settings as client_settings
from kafkalint.network.client.tls import trusted_certificates
from kafkalint.network.cluster_reading import UnreachableCluster
from kafkalint.network.connection import ConnectionProblem, connect
from kafkalint.readers.live.snapshot import Snapshot

SECURITY_PACKAGE = "org.apache.kafka.common.security"
STORE_PASSWORD = "store-word"
ALLOWED = "-Dorg.apache.kafka.sasl.oauthbearer.allowed"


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
def provider(directory: Path) -> Iterator[IdentityProvider]:
    with identity_provider(directory) as server:
        yield server


@pytest.fixture(scope="module")
def forms_port() -> int:
    return free_port()


def forms_listener(provider: IdentityProvider, directory: Path) -> dict[str, str]:
    """Return the settings of a listener with TLS, PLAIN, SCRAM and signed bearer tokens."""
    handler = f"{SECURITY_PACKAGE}.oauthbearer.OAuthBearerValidatorCallbackHandler"
    settings = {
        "ssl.keystore.type": "PEM",
        "ssl.keystore.location": str(CertificateAuthority(directory).issue("broker")),
        "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-512,OAUTHBEARER",
        "plain.sasl.jaas.config": f"{PLAIN_MODULE} {PLAIN_USERS};",
        "scram-sha-512.sasl.jaas.config": f"{SCRAM_MODULE};",
        "oauthbearer.sasl.jaas.config": f"{OAUTH_MODULE};",
        "oauthbearer.sasl.server.callback.handler.class": handler,
        "sasl.oauthbearer.jwks.endpoint.url": provider.jwks_file.as_uri(),
        "sasl.oauthbearer.expected.audience": AUDIENCE,
        "sasl.oauthbearer.expected.issuer": ISSUER,
    }
    return {f"listener.name.forms.{key}": value for key, value in settings.items()}


@pytest.fixture(scope="module")
def oauth_cluster(
    newest_kafka: Kafka, directory: Path, provider: IdentityProvider, forms_port: int
) -> Iterator[tuple[Cluster, str]]:
    """Yield a cluster and the address of its listener for unsecured OAUTHBEARER tokens."""
    port, plaintext_port, controller_port = free_port(), free_port(), free_port()
    settings = {
        "listeners": f"PLAINTEXT://{LOOPBACK}:{plaintext_port},TOKENS://{LOOPBACK}:{port},"
        f"FORMS://{LOOPBACK}:{forms_port},CONTROLLER://{LOOPBACK}:{controller_port}",
        "listener.security.protocol.map": (
            "PLAINTEXT:PLAINTEXT,TOKENS:SASL_PLAINTEXT,FORMS:SASL_SSL,CONTROLLER:PLAINTEXT"
        ),
        "inter.broker.listener.name": "PLAINTEXT",
        "sasl.enabled.mechanisms": "OAUTHBEARER",
        "listener.name.tokens.oauthbearer.sasl.jaas.config": (
            f'{OAUTH_MODULE} unsecuredLoginStringClaim_sub="broker";'
        ),
        "delegation.token.secret.key": PASSWORD,
        **forms_listener(provider, directory),
        **single_node_settings(controller_port),
        **FAST_SETTINGS,
    }
    node = Node(
        1,
        settings,
        directory / "bearers",
        plaintext_port,
        scram_users=(f"SCRAM-SHA-512=[name=audit,password={PASSWORD}]",),
        java_options=(f"{ALLOWED}.urls={provider.jwks_file.as_uri()}",),
    )
    with running(Cluster(newest_kafka, [node])) as cluster:
        yield cluster, f"{LOOPBACK}:{port}"
    add_to_summary(f"Kafka {newest_kafka.release}: bearer tokens, and {len(FORMS)} client files")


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


@pytest.fixture(scope="module")
def java_client(newest_kafka: Kafka, directory: Path, provider: IdentityProvider) -> Iterator[Jvm]:
    """Yield a JVM that has the same environment variable as kafkalint."""
    urls = ",".join(f"{provider.url}/{path}" for path in ("token", "encoded", "busy"))
    files = f"{directory}/assertion,{provider.key_file}"
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("AUDIT_PASSWORD", PASSWORD)
        options = (f"{ALLOWED}.urls={urls}", f"{ALLOWED}.files={files}")
        jvm = Jvm(newest_kafka, directory / "client.log", *options)
        yield jvm
        jvm.close()


def write_form(name: str, values: dict[str, str]) -> Path:
    form = FORMS[name]
    text = re.sub(r"<(\w+)>", lambda match: values[match[1]], form.text)
    path = Path(values["directory"]) / "form.properties"
    path.write_text(f"bootstrap.servers={values['address']}\n{text}", encoding=form.encoding)
    return path


def write_cacerts(kafka: Kafka, directory: Path) -> None:
    """Write the JVM's own truststore, with the broker's authority added, as JKS and as PKCS12."""
    own = trusted_certificates(str(kafka.java.home / "lib/security/cacerts"), None)
    with warnings.catch_warnings(action="ignore"):  # about the serial numbers of some roots
        roots = x509.load_pem_x509_certificates(own.encode())
    roots += x509.load_pem_x509_certificates((directory / "authority.pem").read_bytes())
    entries = [pkcs12.PKCS12Certificate(root, b"%d" % n) for n, root in enumerate(roots)]
    store = pkcs12.serialize_java_truststore(entries, BestAvailableEncryption(b"changeit"))
    (directory / "cacerts.p12").write_bytes(store)
    command = [str(kafka.java.home / "bin/keytool"), "-importkeystore", "-deststoretype", "JKS"]
    command += ["-srckeystore", "cacerts.p12", "-srcstorepass", "changeit"]
    command += ["-destkeystore", "cacerts.jks", "-deststorepass", "changeit"]
    subprocess.run(command, cwd=directory, check=True, capture_output=True, timeout=60)


@pytest.fixture(scope="module")
def form_values(
    oauth_cluster: tuple[Cluster, str],
    java_client: Jvm,
    provider: IdentityProvider,
    forms_port: int,
    directory: Path,
) -> dict[str, str]:
    """Create the files and the delegation token that the forms use; return their placeholders."""
    cluster, _ = oauth_cluster
    write_cacerts(cluster.kafka, directory)
    (directory / "other").mkdir()
    (directory / "assertion").write_text(provider.token())
    (directory / "password").write_text(PASSWORD)
    secrets = f"password={PASSWORD}\nlatin=päss\n"
    (directory / "secrets.properties").write_text(secrets, encoding="utf-8")
    values = {
        "address": f"{LOOPBACK}:{forms_port}",
        "directory": str(directory),
        "authority": str(directory / "authority.pem"),
        "endpoint": provider.url,
        "key": str(provider.key_file),
    }
    _, token_id, hmac = java_client.request("token", write_form("scram", values)).split("\t")
    cluster.wait_for_metadata()
    return {**values, "id": token_id, "hmac": hmac}


@pytest.mark.parametrize("name", FORMS)
def test_form_beside_javas_client(name: str, form_values: dict[str, str], java_client: Jvm) -> None:
    form = FORMS[name]
    path = write_form(name, form_values)

    java_error = java_client.request("connect", path)
    try:
        connect(client_settings.settings((), properties.load(str(path), ())), auditing.TIMEOUT)
        error = ""
    except (UsageError, ConnectionProblem) as problem:
        error = f"{problem.message}\n{problem.remedy}"

    assert (not java_error) == form.works_in_java, java_error
    assert form.error in error
    assert bool(error) == bool(form.error), error
    assert not any(secret in error for secret in (PASSWORD, SECRET, form_values["hmac"]))
