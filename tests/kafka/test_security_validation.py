"""kafkalint reports the TLS and JAAS settings that Kafka's SslFactory and JaasContext reject.

KafkaConfig accepts every tested value; Kafka rejects the wrong ones only when it opens a listener.
kafkalint must also map certificate subjects to principals as Kafka's SslPrincipalMapper does.
"""

from collections.abc import Iterator, Mapping
from contextlib import closing
from pathlib import Path
from string import Template

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.serialization import pkcs12
from harness.certificates import CertificateAuthority
from harness.jvm import Jvm
from harness.pytest_support import require_kafka
from harness.releases import NEWEST
from invocation import audit_files

from kafkalint.knowledge.principal_mapping import mapped_name

type Settings = Mapping[str, str | None]

RULES = ("invalid-value", "sasl-mechanism-mismatch", "tls-material-missing")
PASSWORD = "k3VqT8wZ"
REFERENCE = "${file:$secrets:password}"
MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule"
ENTRY = f"{MODULE} required;"
JAAS_KEY = "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config"
ALGORITHM = "ssl.endpoint.identification.algorithm"
SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"

BROKER: Settings = {
    "process.roles": "broker",
    "node.id": "4",
    "log.dirs": "/var/lib/kafka",
    "controller.quorum.voters": "1@controller:9093",
    "controller.listener.names": "SSL",
    "listeners": "SASL_SSL://localhost:9092",
    "inter.broker.listener.name": "SASL_SSL",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512",
    "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
    JAAS_KEY: ENTRY,
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": "$pem",
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": "$authority",
    "config.providers": "file",
    "config.providers.file.class": "org.apache.kafka.common.config.provider.FileConfigProvider",
}
PKCS12: Settings = {"ssl.keystore.location": "$pkcs12", "ssl.keystore.password": REFERENCE}
INLINE: Settings = {
    "ssl.keystore.location": None,
    "ssl.keystore.key": "$pem_text",
    "ssl.keystore.certificate.chain": "$pem_text",
    "ssl.truststore.location": None,
    "ssl.truststore.certificates": "$authority_text",
}

IGNORED_JAAS_KEYS = [
    "sasl.jaas.config",
    "scram-sha-512.sasl.jaas.config",
    "listener.name.sasl_ssl.sasl.jaas.config",
    "listener.name.SASL_SSL.scram-sha-512.sasl.jaas.config",
    "listener.name.sasl_ssl.SCRAM-SHA-512.sasl.jaas.config",
    "listener.name.sasl.ssl.scram-sha-512.sasl.jaas.config",
    "listener.name.sasl_ssl.scram_sha_512.sasl.jaas.config",
    "listener.name.clients.scram-sha-512.sasl.jaas.config",
    "listener.sasl_ssl.scram-sha-512.sasl.jaas.config",
]

# The other settings, the key, a value that Kafka rejects, and a similar one that it accepts.
VALUES: list[tuple[Settings, str, str, str | None]] = [
    (
        {},
        JAAS_KEY,
        f'{MODULE} required password="{REFERENCE}"',
        f'{MODULE} required password="{REFERENCE}";',
    ),
    ({}, JAAS_KEY, f'{MODULE} password="{REFERENCE}";', "${file:$secrets:entry}"),
    ({}, "ssl.keystore.password", REFERENCE, None),
    ({}, "ssl.truststore.password", REFERENCE, None),
    ({}, "ssl.keystore.password", "", None),
    (INLINE, "ssl.keystore.password", REFERENCE, None),
    (INLINE, "ssl.truststore.password", PASSWORD, None),
    ({}, "ssl.keystore.location", '"$pem"', "$pem"),
    ({}, "ssl.truststore.location", "'$authority'", "$authority "),
    ({}, "ssl.keystore.location", "$pem # this node", "$pem"),
    ({}, "listener.name.sasl_ssl.ssl.keystore.location", '"$pem"', "$pem"),
    ({}, ALGORITHM, '""', ""),
    ({}, ALGORITHM, '"https"', "HTTPS"),
    ({}, ALGORITHM, "https # the default", "https"),
    ({}, ALGORITHM, " # off", " "),
    ({}, ALGORITHM, "none", ""),
    ({}, "ssl.keymanager.algorithm", '"PKIX"', "PKIX"),
    ({}, "ssl.trustmanager.algorithm", "PKIX # the default", "SunX509"),
    (INLINE, "ssl.keystore.key", "$pem", "$pem_text"),
    (INLINE, "ssl.keystore.certificate.chain", "$pem", "${file:$secrets:pem}"),
    (INLINE, "ssl.truststore.certificates", '"$authority"', '"$authority_text"'),
    (PKCS12, "ssl.keystore.type", "P12", "PKCS12"),
    (PKCS12, "ssl.keystore.type", "pfx", "pkcs12"),
    (PKCS12, "ssl.keystore.type", "PKCS#12", "jks"),
    (PKCS12, "ssl.keystore.type", '"PKCS12"', "PKCS12"),
    ({}, "ssl.truststore.type", "pem", "PEM"),
    ({}, "ssl.enabled.protocols", "TLS1.2,TLS1.3", "TLSv1.2, TLSv1.3"),
    ({}, "ssl.enabled.protocols", "TLSV1.3", "TLSv1.3"),
    ({}, "ssl.enabled.protocols", "TLSv1_2", "TLSv1.2"),
    ({}, "ssl.enabled.protocols", "TLSv1.2 TLSv1.3", "TLSv1.2,TLSv1.3"),
    ({}, "ssl.enabled.protocols", "TLSv1.2,TLSv1.0", "TLSv1.2,TLSv1"),
    ({}, "ssl.enabled.protocols", "TLS", "TLSv1.3"),
    ({}, "ssl.protocol", "TLSv1.2,TLSv1.3", "TLSv1.2"),
    ({}, "ssl.protocol", "TLS1.3", "tlsv1.3"),
    ({}, "ssl.protocol", '"TLS"', "TLS"),
    ({}, "ssl.cipher.suites", "ECDHE-ECDSA-AES256-GCM-SHA384", SUITE),
    ({}, "ssl.cipher.suites", SUITE.lower(), SUITE),
    ({}, "ssl.cipher.suites", f"TLS_AES_256_GCM_SHA384:{SUITE}", f"TLS_AES_256_GCM_SHA384,{SUITE}"),
]

MAPPING_RULES = [
    "DEFAULT",
    "RULE:^CN=(.*?),.*$/$1/",
    "RULE:^CN=(.*?),OU=Data.*$/$1/U, DEFAULT",
    "DEFAULT,RULE:^CN=(.*)$/$1/",
    "RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L,RULE:^CN=(.*)$/$1/,DEFAULT",
    "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L",
    "RULE:^CN=([^,]+)(,.*)?$/CN=$1$2/",
    "RULE:.*CN=([^,]*)(,.*|$)/$1/,",
    r"RULE:^CN=(\w+)\/(\w{1,9}),.*$/$2\/$1\$/,DEFAULT",
    r"RULE:CN=kafka-(\d+).*/node$1/",
    "RULE:(.*)/$1/L",
    "RULE:.*/node/",
    "RULE:^.*$/$0/U",
]
SUBJECTS = [
    "CN=kafka",
    "CN=kafka-1,OU=Data,O=Acme",
    "CN=Kafka.example.com,OU=Data Platform,O=Acme,L=Seoul,ST=Seoul,C=KR",
    "CN=kafka/node,O=Acme",
    r"O=Shop\, Inc.,CN=admin",
]


class Broker:
    """Checks variants of a server.properties with real TLS stores in Kafka and in kafkalint."""

    def __init__(self, jvm: Jvm, directory: Path) -> None:
        self._jvm = jvm
        self._variables = write_stores(directory)
        # An audit looks for service files in the parents, which must not hold other tests' files.
        self._file = directory / "hosts/broker/kafka/server.properties"
        self._file.parent.mkdir(parents=True)

    def verdicts(self, changes: Settings) -> tuple[str, list[str]]:
        """Return Kafka's error and kafkalint's finding codes for `BROKER` with `changes`."""
        settings = {**BROKER, **changes}
        lines = [f"{key}={value}\n" for key, value in settings.items() if value is not None]
        self._file.write_text(Template("".join(lines)).safe_substitute(self._variables))
        report = audit_files(paths=[str(self._file)], kafka_version=NEWEST.version, select=RULES)
        error = self._jvm.request("secure", self._file, "SASL_SSL")
        return error, [finding.code for finding in report.findings]


def write_stores(directory: Path) -> dict[str, object]:
    authority = CertificateAuthority(directory)
    pem = authority.issue("broker")
    key = serialization.load_pem_private_key(pem.read_bytes(), None)
    certificate = x509.load_pem_x509_certificate(pem.read_bytes())
    encryption = serialization.BestAvailableEncryption(PASSWORD.encode())
    store = directory / "broker.p12"
    store.write_bytes(
        pkcs12.serialize_key_and_certificates(b"broker", key, certificate, None, encryption)
    )
    secrets = directory / "secrets"
    secrets.write_text(f"password={PASSWORD}\nentry={ENTRY}\npem={one_line(pem)}\n")
    return {
        "pem": pem,
        "pem_text": one_line(pem),
        "authority": authority.certificate,
        "authority_text": one_line(authority.certificate),
        "pkcs12": store,
        "secrets": secrets,
    }


def one_line(file: Path) -> str:
    return file.read_text().replace("\n", " ")


@pytest.fixture(scope="module")
def jvm(directory: Path) -> Iterator[Jvm]:
    with closing(Jvm(require_kafka(NEWEST), directory / "log")) as started:
        yield started


@pytest.fixture(scope="module")
def broker(jvm: Jvm, directory: Path) -> Broker:
    return Broker(jvm, directory)


@pytest.mark.parametrize(("others", "key", "rejected", "accepted"), VALUES)
def test_value_is_reported_exactly_if_kafka_rejects_it(
    broker: Broker, others: Settings, key: str, rejected: str, accepted: str | None
) -> None:
    assert broker.verdicts({**others, key: accepted}) == ("", [])
    error, codes = broker.verdicts({**others, key: rejected})
    assert error
    assert len(codes) == 1, error


@pytest.mark.parametrize("key", IGNORED_JAAS_KEYS)
def test_ignored_jaas_key_is_reported_unless_the_right_one_is_set(broker: Broker, key: str) -> None:
    assert broker.verdicts({key: ENTRY}) == ("", [])
    error, codes = broker.verdicts({key: ENTRY, JAAS_KEY: None})
    assert "Could not find a 'KafkaServer'" in error
    assert codes == ["jaas-key-ignored"]


@pytest.mark.parametrize("rules", MAPPING_RULES)
def test_subjects_are_mapped_as_in_kafka(jvm: Jvm, rules: str) -> None:
    for subject in SUBJECTS:
        reply = jvm.request("map", rules, subject)
        expected = "" if reply.startswith("NoMatchingRule") else reply.removeprefix("ok\t")
        assert mapped_name(rules, subject) == expected, subject
