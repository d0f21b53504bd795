"""A parser for JKS, the default keystore format before Java 9.

No maintained library exists: pyjks needs a compiler and fails on files from newer Java versions.
The format is stable: a sequence of entries, a password-prefixed SHA-1 checksum, and keys encrypted
with a SHA-1 keystream. Source: OpenJDK's sun.security.provider.JavaKeyStore and KeyProtector.
"""

from __future__ import annotations

from hashlib import sha1
from hmac import compare_digest
from typing import NamedTuple

MAGIC = b"\xfe\xed\xfe\xed"
JCEKS_MAGIC = b"\xce\xce\xce\xce"

_WHITENER = b"Mighty Aphrodite"
_DIGEST = 20
_KEY, _TRUSTED = 1, 2


class BadPasswordError(Exception):
    """The password is not the store's, or not the key's."""


class BadStoreError(Exception):
    """These are not the bytes of a JKS file."""


class Key(NamedTuple):
    """An encrypted private key with its DER certificate chain."""

    alias: str
    covered: bytes
    chain: tuple[bytes, ...]


class Store(NamedTuple):
    """The private keys and trusted DER certificates of a keystore."""

    keys: tuple[Key, ...]
    trusted: tuple[bytes, ...]


def read(data: bytes, password: str | None) -> Store:
    """Parse a keystore, verifying its integrity if a password is given.

    Raises BadStoreError or BadPasswordError.
    """
    body, digest = data[:-_DIGEST], data[-_DIGEST:]
    if not data.startswith(MAGIC) or len(data) < 12 + _DIGEST:
        raise BadStoreError("not a JKS keystore")
    if password is not None:
        expected = sha1(_bytes(password) + _WHITENER + body).digest()
        if not compare_digest(expected, digest):
            raise BadPasswordError("wrong password, or damaged file")
    cursor = _Cursor(body, 4)
    version, count = cursor.integer(), cursor.integer()
    keys, trusted = [], []
    for _ in range(count):
        tag, alias = cursor.integer(), cursor.text()
        cursor.take(8)  # creation time
        if tag == _KEY:
            covered = cursor.take(cursor.integer())
            chain = tuple(cursor.certificate(version) for _ in range(cursor.integer()))
            keys.append(Key(alias, covered, chain))
        elif tag == _TRUSTED:
            trusted.append(cursor.certificate(version))
        else:
            raise BadStoreError(f"it has an entry of unknown type ({tag})")
    return Store(tuple(keys), tuple(trusted))


def decrypt_key(key: Key, password: str) -> bytes:
    """Decrypt a private key to PKCS#8 DER. Raises BadPasswordError or BadStoreError."""
    outer = _Cursor(*_element(_Cursor(key.covered, 0), 0x30))
    _element(outer, 0x30)  # algorithm identifier; JKS has only one
    covered = _Cursor(*_element(outer, 0x04)).rest()
    salt, hidden, digest = covered[:_DIGEST], covered[_DIGEST:-_DIGEST], covered[-_DIGEST:]
    secret = _bytes(password)
    stream, last = bytearray(), salt
    while len(stream) < len(hidden):
        last = sha1(secret + last).digest()
        stream += last
    plain = bytes(a ^ b for a, b in zip(hidden, stream, strict=False))
    if not compare_digest(sha1(secret + plain).digest(), digest):
        raise BadPasswordError("the key has a different password")
    return plain


def _bytes(password: str) -> bytes:
    return password.encode("utf-16-be")


class _Cursor:
    """A sequential byte reader that raises BadStoreError at the end of the data."""

    def __init__(self, data: bytes, at: int) -> None:
        self._data = data
        self._at = at

    def take(self, length: int) -> bytes:
        end = self._at + length
        if end > len(self._data):
            raise BadStoreError("the file is truncated")
        taken = self._data[self._at : end]
        self._at = end
        return taken

    def rest(self) -> bytes:
        return self.take(len(self._data) - self._at)

    def integer(self, length: int = 4) -> int:
        return int.from_bytes(self.take(length), "big")

    def text(self) -> str:
        return self.take(self.integer(2)).decode("utf-8", "replace")

    def certificate(self, version: int) -> bytes:
        if version == 2:
            self.text()  # "X.509"
        return self.take(self.integer())


def _element(cursor: _Cursor, tag: int) -> tuple[bytes, int]:
    """Return the content of the next DER element and offset 0, as `_Cursor` arguments."""
    if cursor.integer(1) != tag:
        raise BadStoreError("a key in it is not in JKS format")
    length = cursor.integer(1)
    if length & 0x80:
        length = cursor.integer(length & 0x7F)
    return cursor.take(length), 0
