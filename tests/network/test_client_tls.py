"""Loading client certificates and keys from the store formats that Kafka's tools accept.

`stores/` was made by keytool of Java 17: `own.jks` (its key has a different password than the
store), `trust.jks` and `trust.p12` with its certificate, `own-is-pkcs12.jks` and `own.jceks`.
"""

import ssl
import warnings
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_pem_private_key,
)

from kafkalint.network.client import single_connection
from kafkalint.network.client.connection_settings import Tls
from kafkalint.network.client.tls import (
    ClientCertificate,
    KeystoreProblem,
    client_certificate,
    pem_key,
    trusted_certificates,
)

STORES = Path(__file__).parent / "stores"


def store(name: str) -> str:
    return str(STORES / name)


def subjects(pem: str) -> list[str]:
    found = x509.load_pem_x509_certificates(pem.encode())
    return [certificate.subject.rfc4514_string() for certificate in found]


def key_matches_certificate(found: ClientCertificate) -> bool:
    """Return True if OpenSSL loads the key with the certificate. A mismatch raises an error."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    single_connection.load_client_certificate(
        context, Tls(certificates=found.certificates, key=found.key)
    )
    return True


@pytest.mark.parametrize("name", ["trust.jks", "trust.p12"])
def test_a_truststore_holds_whom_to_trust(name: str) -> None:
    assert subjects(trusted_certificates(store(name), "trust-word")) == ["CN=client"]


def test_a_jks_truststore_is_read_without_its_password_as_java_does() -> None:
    assert subjects(trusted_certificates(store("trust.jks"), None)) == ["CN=client"]


@pytest.mark.parametrize(
    ("name", "key_password"),
    [("own.jks", "key-word"), ("own-is-pkcs12.jks", None), ("own-is-pkcs12.jks", "ignored")],
)
def test_a_keystore_holds_a_certificate_and_its_key(name: str, key_password: str | None) -> None:
    found = client_certificate(store(name), "store-word", key_password)

    assert subjects(found.certificates) == ["CN=client"]
    assert key_matches_certificate(found)


def test_a_pem_file_holds_both(tmp_path: Path) -> None:
    found = client_certificate(store("own.jks"), "store-word", "key-word")
    path = tmp_path / "both.pem"
    path.write_text(found.key + found.certificates)

    assert client_certificate(str(path), None, None) == found


def test_an_encrypted_pem_key_is_opened() -> None:
    plain = client_certificate(store("own.jks"), "store-word", "key-word").key
    key = load_pem_private_key(plain.encode(), None)
    locked = key.private_bytes(
        Encoding.PEM, PrivateFormat.PKCS8, BestAvailableEncryption(b"pem-word")
    ).decode()

    assert pem_key(locked, "pem-word") == plain
    assert pem_key(plain, "of no use") == plain
    for wrong in ("wrong-word", None):
        with pytest.raises(KeystoreProblem, match=r"password|encrypted") as problem:
            pem_key(locked, wrong)
        assert "wrong-word" not in str(problem.value)


def test_an_old_style_pem_key_is_read() -> None:
    plain = client_certificate(store("own.jks"), "store-word", "key-word").key
    key = load_pem_private_key(plain.encode(), None)
    old = key.private_bytes(Encoding.PEM, PrivateFormat.TraditionalOpenSSL, NoEncryption())

    assert pem_key(old.decode(), None) == plain


@pytest.mark.parametrize(
    ("name", "password", "key_password", "says"),
    [
        ("own.jks", "wrong-word", "key-word", "wrong password"),
        ("own.jks", "store-word", "wrong-word", "different password"),
        ("own.jks", "store-word", None, "different password"),
        ("own.jks", None, None, "encrypted"),
        ("own-is-pkcs12.jks", "wrong-word", None, "password"),
        ("own-is-pkcs12.jks", None, None, "password"),
        ("own.jceks", "store-word", None, "JCEKS"),
        ("trust.jks", "trust-word", None, "no private key"),
        ("trust.p12", "trust-word", None, "no private key"),
        ("client.pem", None, None, "no private key"),
        ("missing.jks", None, None, "No such file"),
    ],
)
def test_store_errors_contain_no_secrets(
    name: str, password: str | None, key_password: str | None, says: str
) -> None:
    with pytest.raises(KeystoreProblem, match=says) as problem:
        client_certificate(store(name), password, key_password)
    assert not any(word in str(problem.value) for word in ("store-word", "wrong-word"))


@pytest.mark.parametrize("name", ["own.jks", "trust.jks", "trust.p12", "own-is-pkcs12.jks"])
def test_a_damaged_store_is_refused_wherever_it_is_cut(name: str, tmp_path: Path) -> None:
    whole = Path(store(name)).read_bytes()
    path = tmp_path / name
    for length in (1, 4, 11, 40, len(whole) // 2, len(whole) - 1):
        path.write_bytes(whole[:length])
        with pytest.raises(KeystoreProblem):
            trusted_certificates(str(path), None)
        with pytest.raises(KeystoreProblem):
            client_certificate(str(path), "store-word", "key-word")


@pytest.mark.parametrize("content", [b"", b"hello", b"\xfe\xed\xfe\xed" + b"\xff" * 60])
def test_invalid_store_is_rejected(content: bytes, tmp_path: Path) -> None:
    path = tmp_path / "store.jks"
    path.write_bytes(content)
    with pytest.raises(KeystoreProblem):
        trusted_certificates(str(path), None)


def test_a_damaged_certificate_is_refused(tmp_path: Path) -> None:
    data = bytearray(Path(store("trust.jks")).read_bytes())
    data[60:64] = b"\xff" * 4
    path = tmp_path / "trust.jks"
    path.write_bytes(data)
    with pytest.raises(KeystoreProblem, match="damaged"):
        trusted_certificates(str(path), None)


@pytest.mark.parametrize("kind", ["PEM", "JKS"])
def test_root_with_invalid_serial_number_loads_without_warning(tmp_path: Path, kind: str) -> None:
    """The JVM's `cacerts` has such roots."""
    certificate = x509.load_pem_x509_certificate((STORES / "client.pem").read_bytes())
    serial = certificate.serial_number.to_bytes((certificate.serial_number.bit_length() + 8) // 8)
    negative = b"\x80" + serial[1:]
    der = certificate.public_bytes(Encoding.DER).replace(serial, negative)
    pem = ssl.DER_cert_to_PEM_cert(der)
    jks = (STORES / "trust.jks").read_bytes().replace(serial, negative)
    path = tmp_path / "cacerts"
    path.write_bytes(jks if kind == "JKS" else pem.encode())

    with warnings.catch_warnings(action="error"):
        assert trusted_certificates(str(path), None) == pem
