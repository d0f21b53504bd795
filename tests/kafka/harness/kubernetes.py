"""A Kubernetes API server with its etcd on loopback. It has no controllers and no nodes."""

import json
import secrets
import ssl
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPSConnection
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

from harness.ports import LOOPBACK, free_port

PROGRAMS = ("etcd", "kube-apiserver")
_START_SECONDS = 120
_REQUEST_SECONDS = 60
_DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
_REJECTED = (HTTPStatus.BAD_REQUEST, HTTPStatus.UNPROCESSABLE_ENTITY)

type Manifest = dict[str, Any]


@dataclass(frozen=True)
class ApiServer:
    """A client of the API server; `certificate` is the server's self-signed certificate."""

    port: int
    token: str
    certificate: Path

    def install(self, definitions: Sequence[Manifest]) -> None:
        """Create CRDs, and wait until their resources are served."""
        for definition in definitions:
            status, body = self._request("POST", _DEFINITIONS, definition)
            assert status == HTTPStatus.CREATED, body
        for definition in definitions:
            spec = definition["spec"]
            version = spec["versions"][0]["name"]
            self.wait_for(f"/apis/{spec['group']}/{version}/{spec['names']['plural']}")

    def rejection(self, manifest: Manifest, *, is_strict: bool) -> str:
        """Return why a server-side dry run rejects a resource, or "" if it is accepted.

        A strict request, as kubectl sends it, also fails for unknown fields.
        """
        plural = f"{manifest['kind'].lower()}s"
        path = f"/apis/{manifest['apiVersion']}/namespaces/default/{plural}"
        query = f"dryRun=All&fieldValidation={'Strict' if is_strict else 'Ignore'}"
        status, body = self._request("POST", f"{path}?{query}", manifest)
        if status == HTTPStatus.CREATED:
            return ""
        assert status in _REJECTED, body
        return str(json.loads(body)["message"])

    def wait_for(self, path: str) -> None:
        """Wait until a GET request for the API path returns 200. Raises TimeoutError."""
        deadline = time.monotonic() + _START_SECONDS
        while time.monotonic() < deadline:
            with suppress(OSError):  # The server does not listen yet.
                status, _ = self._request("GET", path)
                if status == HTTPStatus.OK:
                    return
            time.sleep(0.2)
        raise TimeoutError(f"{path} is not served; see the logs in {self.certificate.parent}")

    def _request(self, method: str, path: str, body: Manifest | None = None) -> tuple[int, str]:
        context = ssl.create_default_context(cafile=self.certificate)
        connection = HTTPSConnection(LOOPBACK, self.port, timeout=_REQUEST_SECONDS, context=context)
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        with closing(connection):
            connection.request(method, path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            return response.status, response.read().decode()


@contextmanager
def api_server(directory: Path) -> Iterator[ApiServer]:
    """Run kube-apiserver and etcd with their data and logs in `directory`; yield a client."""
    server = ApiServer(free_port(), secrets.token_hex(), directory / "apiserver.crt")
    tokens = directory / "tokens.csv"
    tokens.write_text(f"{server.token},tests,tests,system:masters\n")
    key = directory / "service-accounts.key"
    key.write_bytes(_private_key())
    client_url = f"http://{LOOPBACK}:{free_port()}"
    peer_url = f"http://{LOOPBACK}:{free_port()}"
    etcd = [
        "etcd",
        f"--data-dir={directory / 'etcd'}",
        f"--listen-client-urls={client_url}",
        f"--advertise-client-urls={client_url}",
        f"--listen-peer-urls={peer_url}",
        f"--initial-advertise-peer-urls={peer_url}",
        f"--initial-cluster=default={peer_url}",
    ]
    kube_apiserver = [
        "kube-apiserver",
        f"--etcd-servers={client_url}",
        f"--bind-address={LOOPBACK}",
        f"--advertise-address={LOOPBACK}",
        "--endpoint-reconciler-type=none",  # The default rejects a loopback address.
        f"--secure-port={server.port}",
        f"--cert-dir={directory}",
        f"--token-auth-file={tokens}",
        "--authorization-mode=RBAC",
        "--service-cluster-ip-range=10.0.0.0/24",
        "--service-account-issuer=https://kubernetes.default.svc",
        f"--service-account-key-file={key}",
        f"--service-account-signing-key-file={key}",
    ]
    with _running(etcd, directory), _running(kube_apiserver, directory):
        server.wait_for("/readyz")
        server.wait_for("/api/v1/namespaces/default")
        yield server


@contextmanager
def _running(command: Sequence[str], directory: Path) -> Iterator[None]:
    log_path = directory / f"{command[0]}.log"
    with log_path.open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
        try:
            yield
        finally:
            process.kill()


def _private_key() -> bytes:
    return ec.generate_private_key(ec.SECP256R1()).private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.TraditionalOpenSSL,
        serialization.NoEncryption(),
    )
