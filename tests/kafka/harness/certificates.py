"""A certificate authority for tests, which writes PEM files for brokers and clients."""

import ipaddress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from harness.ports import LOOPBACK


class CertificateAuthority:
    """A self-signed certificate authority; `certificate` is the PEM file that clients trust."""

    def __init__(self, directory: Path, days: int = 2) -> None:
        self._directory = directory
        self._days = days
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._name = _distinguished_name("the tests' authority")
        ca = x509.BasicConstraints(ca=True, path_length=0)
        certificate_pem = self._sign(self._name, self._key.public_key(), (ca, True))
        self.certificate = directory / "authority.pem"
        self.certificate.write_bytes(certificate_pem)

    def issue(self, name: str, days: float = 0, file: str = "", host: str = "") -> Path:
        """Write a private key and a certificate for CN=`name` to one PEM file; return its path.

        The certificate is valid for `days` (default: as long as the authority) and for `host`
        (default: loopback).
        """
        key = ec.generate_private_key(ec.SECP256R1())
        loopback_names = [x509.DNSName("localhost"), x509.IPAddress(ipaddress.ip_address(LOOPBACK))]
        names = x509.SubjectAlternativeName([x509.DNSName(host)] if host else loopback_names)
        certificate_pem = self._sign(
            _distinguished_name(name), key.public_key(), (names, False), days
        )
        key_pem = key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        )
        path = self._directory / f"{file or name}.pem"
        path.write_bytes(key_pem + certificate_pem)
        return path

    def _sign(
        self,
        name: x509.Name,
        key: ec.EllipticCurvePublicKey,
        extension: tuple[x509.ExtensionType, bool],
        days: float = 0,
    ) -> bytes:
        now = datetime.now(UTC)
        certificate = (
            x509.CertificateBuilder()
            .subject_name(name)
            .issuer_name(self._name)
            .public_key(key)
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - timedelta(hours=1))
            .not_valid_after(now + timedelta(days=days or self._days))
            .add_extension(extension[0], critical=extension[1])
            .sign(self._key, hashes.SHA256())
        )
        return certificate.public_bytes(serialization.Encoding.PEM)


def _distinguished_name(common_name: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common_name)])
