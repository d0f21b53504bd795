"""An OAuth token endpoint on loopback, whose tokens a broker can verify."""

import base64
import json
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qsl

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from harness.ports import LOOPBACK

SECRET = "Zq9+planted/oauth~secret="
ENCODED_SECRET = "Zq9%2Bplanted%2Foauth%7Esecret%3D"
ISSUER = "tests"
AUDIENCE = "kafka"
_GRANT = "urn:ietf:params:oauth:grant-type:jwt-bearer"


class IdentityProvider(HTTPServer):
    """Issues tokens for SECRET, or for an assertion that it has signed.

    The path `/encoded` expects ENCODED_SECRET. `/busy` answers two of three requests with 503.
    """

    def __init__(self, directory: Path) -> None:
        super().__init__((LOOPBACK, 0), _Handler)
        self.url = f"http://{LOOPBACK}:{self.server_port}"
        self.busy_requests = 0
        self._key = rsa.generate_private_key(65537, 2048)
        self.key_file = directory / "assertion-key.pem"
        self.key_file.write_bytes(
            self._key.private_bytes(
                serialization.Encoding.PEM,
                serialization.PrivateFormat.PKCS8,
                serialization.NoEncryption(),
            )
        )
        modulus = self._key.public_key().public_numbers().n.to_bytes(256)
        public_key = {"kty": "RSA", "kid": "1", "e": "AQAB", "n": _encoded(modulus)}
        self.jwks_file = directory / "jwks.json"
        self.jwks_file.write_text(json.dumps({"keys": [public_key]}))

    def token(self) -> str:
        now = int(time.time())
        claims = {"sub": "audit", "iss": ISSUER, "aud": AUDIENCE, "iat": now, "exp": now + 3600}
        parts = ({"alg": "RS256", "kid": "1"}, claims)
        return self._signed(".".join(_encoded(json.dumps(part).encode()) for part in parts))

    def has_signed(self, jwt: str) -> bool:
        return jwt == self._signed(jwt.rpartition(".")[0])

    def _signed(self, content: str) -> str:
        signature = self._key.sign(content.encode(), padding.PKCS1v15(), hashes.SHA256())
        return f"{content}.{_encoded(signature)}"


class _Handler(BaseHTTPRequestHandler):
    server: IdentityProvider

    def do_POST(self) -> None:
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        status = self._status(form)
        self.send_response(status)
        self.end_headers()
        answer = {"access_token": self.server.token()} if status == 200 else {}
        self.wfile.write(json.dumps(answer).encode())

    def _status(self, form: dict[str, str]) -> int:
        if self.path == "/busy":
            self.server.busy_requests += 1
            if self.server.busy_requests % 3:
                return 503
        field = "assertion" if form["grant_type"] == _GRANT else "client_assertion"
        if field in form:
            return 200 if self.server.has_signed(form[field]) else 401
        login = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic "))
        secret = ENCODED_SECRET if self.path == "/encoded" else SECRET
        return 200 if login.decode() in (f"audit:{secret}", "simple:letters") else 401

    def log_message(self, *_: object) -> None:
        pass


def _encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


@contextmanager
def identity_provider(directory: Path) -> Iterator[IdentityProvider]:
    """Run a token endpoint, with its keys in `directory`."""
    with IdentityProvider(directory) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
