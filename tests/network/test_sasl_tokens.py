"""Getting OAUTHBEARER tokens from an endpoint, a file or AWS IAM without leaking secrets."""

import base64
import json
import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlparse

import pytest
from certificates import self_signed
from fake_clock import FakeClock
from fake_cluster import ClusterFactory, response_class

from kafkalint.core.errors import UsageError
from kafkalint.network.client import properties, sasl
from kafkalint.network.client import settings as client_settings
from kafkalint.network.client.connection_settings import SENT_CREDENTIALS, Sasl, Settings, Tokens
from kafkalint.network.client.sasl import TokenProblem, bearer_token
from kafkalint.network.connection import connect
from kafkalint.network.credential_redaction import redact_error

PLANTED = "Xu7-planted-secret"


def claims(text: str) -> dict[str, object]:
    middle = text.split(".")[1]
    read: dict[str, object] = json.loads(
        base64.urlsafe_b64decode(middle + "=" * (-len(middle) % 4))
    )
    return read


def unsigned_jwt(**about: object) -> str:
    parts = [json.dumps(part).encode() for part in ({"alg": "none"}, about)]
    return ".".join([*(base64.urlsafe_b64encode(part).decode().rstrip("=") for part in parts), ""])


type Endpoint = Callable[..., str]


@pytest.fixture
def token_requests() -> list[tuple[str, str]]:
    """Return the list in which the token endpoint records each Authorization header and body."""
    return []


@pytest.fixture
def endpoint(token_requests: list[tuple[str, str]]) -> Iterator[Endpoint]:
    servers: list[HTTPServer] = []

    def start(status: int, body: str, tls: ssl.SSLContext | None = None, busy: int = 0) -> str:
        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                length = int(self.headers["Content-Length"])
                request_body = self.rfile.read(length).decode()
                token_requests.append((self.headers["Authorization"], request_body))
                self.send_response(503 if len(token_requests) <= busy else status)
                if status == 302:
                    self.send_header("Location", body)
                self.end_headers()
                self.wfile.write(body.encode())

            def do_GET(self) -> None:
                token_requests.append((self.headers["Authorization"], ""))
                self.send_response(status)
                self.end_headers()

            def log_message(self, *_: object) -> None:
                pass

        server = HTTPServer(("127.0.0.1", 0), Handler)
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        servers.append(server)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        return f"http{'s' if tls else ''}://127.0.0.1:{server.server_port}/token"

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


class TestEndpoint:
    def test_request_uses_client_credentials(
        self, endpoint: Endpoint, token_requests: list[tuple[str, str]]
    ) -> None:
        jwt = unsigned_jwt(sub="audit", exp=2_000_000_000)
        url = endpoint(200, json.dumps({"access_token": jwt}))

        found = bearer_token(Tokens("endpoint", url, "me", PLANTED, "kafka"))

        assert found == jwt
        ((authorization, body),) = token_requests
        login = base64.b64decode(authorization.removeprefix("Basic ")).decode()
        assert login == f"me:{PLANTED}"
        # Registered credentials are redacted from error messages.
        assert authorization.removeprefix("Basic ") in SENT_CREDENTIALS
        assert parse_qs(body) == {"grant_type": ["client_credentials"], "scope": ["kafka"]}

    @pytest.mark.slow
    def test_request_is_logged_without_url_or_token(
        self, endpoint: Endpoint, caplog: pytest.LogCaptureFixture
    ) -> None:
        url = endpoint(200, json.dumps({"access_token": f"{PLANTED}-token"}))

        with caplog.at_level("DEBUG", "kafkalint"):
            bearer_token(Tokens("endpoint", f"{url}?key={PLANTED}", "me", PLANTED))

        assert "request POST to the OAuth token endpoint" in caplog.text
        assert PLANTED not in caplog.text

    @pytest.mark.slow
    def test_credentials_require_trusted_certificate(
        self, endpoint: Endpoint, token_requests: list[tuple[str, str]], tmp_path: Path
    ) -> None:
        pem = tmp_path / "endpoint.pem"
        pem.write_bytes(self_signed(datetime.now(UTC) - timedelta(1), timedelta(2)))
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(pem)
        url = endpoint(200, json.dumps({"access_token": "opaque"}), tls)
        trusted = pem.read_text().partition("-----END PRIVATE KEY-----\n")[2]

        with pytest.raises(TokenProblem, match="certificate"):
            bearer_token(Tokens("endpoint", url, "me", PLANTED))
        assert not token_requests
        assert bearer_token(Tokens("endpoint", url, "me", PLANTED, authorities=trusted)) == "opaque"

    @pytest.mark.slow
    def test_a_token_need_not_be_a_jwt(self, endpoint: Endpoint) -> None:
        url = endpoint(200, json.dumps({"access_token": "opaque"}))
        found = bearer_token(Tokens("endpoint", url, "me", PLANTED))
        assert found == "opaque"

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("status", "body", "says"),
        [
            (401, "{}", "answered 401"),
            (200, "not json", "cannot reach"),
            (200, "[" * 900_000, "cannot reach"),
            (200, "{}", "has no access_token"),
            (200, "[]", "has no access_token"),
        ],
    )
    def test_endpoint_error_is_reported(
        self, endpoint: Endpoint, status: int, body: str, says: str
    ) -> None:
        with pytest.raises(TokenProblem, match=says) as problem:
            bearer_token(Tokens("endpoint", endpoint(status, body), "me", PLANTED))
        assert PLANTED not in str(problem.value)

    @pytest.mark.slow
    def test_other_hosts_are_not_contacted(
        self, endpoint: Endpoint, token_requests: list[tuple[str, str]]
    ) -> None:
        other = endpoint(200, "{}")

        with pytest.raises(TokenProblem, match="answered 302"):
            bearer_token(Tokens("endpoint", endpoint(302, other), "me", PLANTED))

        assert len(token_requests) == 1

    @pytest.mark.slow
    def test_endless_answer_is_not_read_to_its_end(self, endpoint: Endpoint) -> None:
        endless = json.dumps({"access_token": "a" * 2_000_000})

        with pytest.raises(TokenProblem, match="cannot reach"):
            bearer_token(Tokens("endpoint", endpoint(200, endless), "me", PLANTED))

    def test_login_in_the_url_is_refused_and_not_repeated(self) -> None:
        with pytest.raises(TokenProblem, match="has a login") as problem:
            bearer_token(Tokens("endpoint", f"http://me:{PLANTED}@127.0.0.1/token", "me", "other"))
        assert PLANTED not in str(problem.value)

    def test_non_http_response_is_reported_briefly(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server:

            def answer() -> None:
                connection, _ = server.accept()
                with connection:
                    connection.recv(10_000)
                    connection.sendall(b"x" * 9_000 + b"\r\n\r\n")

            threading.Thread(target=answer, daemon=True).start()
            url = f"http://127.0.0.1:{server.getsockname()[1]}/token"
            with pytest.raises(TokenProblem, match="cannot reach") as problem:
                bearer_token(Tokens("endpoint", url, "me", PLANTED))
        assert len(str(problem.value)) < 300

    def test_missing_token_source_is_reported(self) -> None:
        with pytest.raises(TokenProblem, match="cannot reach"):
            bearer_token(Tokens("endpoint", "http://127.0.0.1:1/token", "me", PLANTED))


class TestRetries:
    def test_temporary_status_is_retried(self, endpoint: Endpoint) -> None:
        url = endpoint(200, json.dumps({"access_token": "opaque"}), busy=1)
        assert bearer_token(Tokens("endpoint", url, "me", PLANTED)) == "opaque"

    @pytest.mark.parametrize("status", [400, 401, 408, 415, 429, 500, 501, 503])
    def test_retries_end(
        self,
        endpoint: Endpoint,
        token_requests: list[tuple[str, str]],
        monkeypatch: pytest.MonkeyPatch,
        status: int,
    ) -> None:
        monkeypatch.setattr(sasl, "time", FakeClock())
        with pytest.raises(TokenProblem, match=f"answered {status}"):
            bearer_token(Tokens("endpoint", endpoint(status, "{}"), "me", PLANTED))
        assert (len(token_requests) > 1) == (status in (408, 429, 500, 503))

    def test_slow_endpoint_is_no_timeout_of_the_broker(
        self, cluster: ClusterFactory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        clock = FakeClock()
        monkeypatch.setattr("kafkalint.network.client.single_connection.time", clock)

        def slow_token(_: Tokens) -> str:
            clock.sleep(31)
            return "opaque"

        monkeypatch.setattr(sasl, "bearer_token", slow_token)
        offer = response_class("SaslHandshake")(error_code=0, mechanisms=["OAUTHBEARER"])
        success = response_class("SaslAuthenticate")(
            error_code=0, error_message=None, auth_bytes=b"", session_lifetime_ms=0
        )
        handlers = {"SaslHandshake": lambda _: offer, "SaslAuthenticate": lambda _: success}
        login = Sasl("OAUTHBEARER", tokens=Tokens("endpoint", "slow"))

        assert connect(
            Settings(cluster(handlers=handlers).bootstrap, "SASL_PLAINTEXT", sasl=login), 30
        )


class TestKafkasSettings:
    GRANT = "jwt.retriever.class=org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever"

    def tokens(self, directory: Path, url: str, *lines: str) -> Tokens:
        path = directory / "client.properties"
        path.write_text(
            "security.protocol=SASL_SSL\nsasl.jaas.config=OAuthBearerLoginModule required "
            'clientId="me" clientSecret="a+b= ~*" scope="x%20y";\n'
            + "".join(
                f"sasl.oauthbearer.{line}\n" for line in (f"token.endpoint.url={url}", *lines)
            )
        )
        settings = client_settings.settings(["kafka"], properties.load(str(path), ()))
        assert settings.sasl and settings.sasl.tokens
        return settings.sasl.tokens

    @pytest.mark.parametrize(
        ("line", "login", "scope"),
        [
            ("header.urlencode=false", "me:a+b= ~*", "x y"),
            ("header.urlencode=true", "me:a%2Bb%3D+%7E*", "x%20y"),
            ("client.credentials.client.secret=newer", "me:newer", "x y"),
        ],
    )
    def test_secret_is_sent_as_by_java(
        self,
        endpoint: Endpoint,
        token_requests: list[tuple[str, str]],
        tmp_path: Path,
        line: str,
        login: str,
        scope: str,
    ) -> None:
        bearer_token(self.tokens(tmp_path, endpoint(200, '{"access_token": "opaque"}'), line))

        ((authorization, body),) = token_requests
        assert base64.b64decode(authorization.removeprefix("Basic ")).decode() == login
        assert parse_qs(body)["scope"] == [scope]

    @pytest.mark.parametrize(
        ("line", "form"),
        [
            (GRANT, f"grant_type=urn:ietf:params:oauth:grant-type:jwt-bearer&assertion={PLANTED}"),
            (
                "assertion.claim.iss=ignored",
                f"grant_type=client_credentials&client_id=me&client_assertion={PLANTED}"
                "&client_assertion_type=urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
            ),
        ],
    )
    def test_assertion_replaces_the_secret(
        self,
        endpoint: Endpoint,
        token_requests: list[tuple[str, str]],
        tmp_path: Path,
        line: str,
        form: str,
    ) -> None:
        SENT_CREDENTIALS[:] = [text for text in SENT_CREDENTIALS if text != PLANTED]
        file = tmp_path / "assertion"
        file.write_text(f"{PLANTED}\n")
        url = endpoint(200, '{"access_token": "opaque"}')

        bearer_token(
            self.tokens(tmp_path, url, line, "scope=s", f"assertion.file={file.as_posix()}")
        )

        ((authorization, body),) = token_requests
        assert not authorization
        assert parse_qs(body) == parse_qs(f"{form}&scope=s")
        assert PLANTED in SENT_CREDENTIALS

    @pytest.mark.parametrize("line", [GRANT, "assertion.claim.iss=me"])
    def test_signing_is_rejected_before_connecting(self, tmp_path: Path, line: str) -> None:
        with pytest.raises(UsageError, match="is not supported"):
            self.tokens(tmp_path, "http://127.0.0.1/token", line)


class TestFile:
    def test_reads_token_from_file(self, tmp_path: Path) -> None:
        path = tmp_path / "token"
        path.write_text("opaque\n")
        assert bearer_token(Tokens("file", str(path))) == "opaque"
        assert "opaque" in Settings(("kafka:9092",)).secrets()  # Secrets are redacted.

    def test_missing_token_source_is_reported(self, tmp_path: Path) -> None:
        with pytest.raises(TokenProblem, match="No such file"):
            bearer_token(Tokens("file", str(tmp_path / "token")))


def test_an_unsecured_one_names_its_subject() -> None:
    found = bearer_token(Tokens("unsecured", subject="alice"))

    assert claims(found)["sub"] == "alice"
    assert found.endswith(".")


class TestAmazon:
    @pytest.fixture(autouse=True)
    def _environment(self, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
        for name in ("AWS_PROFILE", "AWS_SESSION_TOKEN", "AWS_ROLE_ARN"):
            monkeypatch.delenv(name, raising=False)
        monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
        monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(tmp_path / "credentials"))
        monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))

    def test_msk_token_is_a_presigned_connect_url(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", "AKIAEXAMPLE")
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", PLANTED)

        found = bearer_token(Tokens("msk", region="eu-west-1"))

        url = base64.urlsafe_b64decode(found + "=" * (-len(found) % 4)).decode()
        query = parse_qs(urlparse(url).query)
        assert urlparse(url).hostname == "kafka.eu-west-1.amazonaws.com"
        assert query["Action"] == ["kafka-cluster:Connect"]
        assert query["X-Amz-Credential"][0].startswith("AKIAEXAMPLE/")
        assert PLANTED not in url

    def test_a_profile_may_be_named(self, tmp_path: Path) -> None:
        (tmp_path / "credentials").write_text(
            f"[audit]\naws_access_key_id=AKIAPROFILE\naws_secret_access_key={PLANTED}\n"
        )
        found = bearer_token(Tokens("msk", region="eu-west-1", profile="audit"))
        url = base64.urlsafe_b64decode(found + "=" * (-len(found) % 4)).decode()
        assert "AKIAPROFILE" in url

    @pytest.mark.parametrize("profile", ["", "nobody"])
    def test_token_requires_credentials(
        self, monkeypatch: pytest.MonkeyPatch, profile: str
    ) -> None:
        for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
            monkeypatch.delenv(name, raising=False)
        with pytest.raises(TokenProblem, match="AWS credentials"):
            bearer_token(Tokens("msk", region="eu-west-1", profile=profile))


@pytest.mark.slow
def test_connections_share_a_token(
    endpoint: Endpoint, token_requests: list[tuple[str, str]]
) -> None:
    url = endpoint(200, json.dumps({"access_token": "opaque"}))
    for client in ("first", "first", "second"):
        sasl.token_provider(Tokens("endpoint", url, client, PLANTED)).token()
    assert len(token_requests) == 2


class TestStrimzi:
    def log_in(self, directory: Path, options: str) -> str:
        SENT_CREDENTIALS[:] = [text for text in SENT_CREDENTIALS if text != PLANTED]
        (directory / "secret").write_text(f"{PLANTED}\n")
        options = options.format(
            secret=f'"{PLANTED}"', file=f'"{(directory / "secret").as_posix()}"'
        )
        path = directory / "client.properties"
        path.write_text(
            "security.protocol=SASL_SSL\nsasl.jaas.config=OAuthBearerLoginModule required "
            f"oauth.sasl.extension.pool=a {options};"
        )
        settings = client_settings.settings(["kafka"], properties.load(str(path), ()))
        assert PLANTED not in redact_error(f"rejected {PLANTED}", settings)
        assert settings.sasl and settings.sasl.tokens
        assert settings.sasl.tokens.extensions == {"pool": "a"}
        return bearer_token(settings.sasl.tokens)

    @pytest.mark.parametrize("option", ["token={secret}", "token.location={file}"])
    def test_access_token_is_used_directly(self, tmp_path: Path, option: str) -> None:
        assert self.log_in(tmp_path, f"oauth.access.{option}") == PLANTED

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("options", "form"),
        [
            (
                "oauth.client.secret={secret} oauth.scope=s oauth.audience=a",
                "grant_type=client_credentials&scope=s&audience=a",
            ),
            (
                "oauth.refresh.token={secret}",
                f"grant_type=refresh_token&client_id=me&refresh_token={PLANTED}",
            ),
            (
                "oauth.password.grant.username=u oauth.password.grant.password={secret}",
                f"grant_type=password&client_id=me&username=u&password={PLANTED}",
            ),
            (
                "oauth.client.assertion.location={file}",
                f"grant_type=client_credentials&client_id=me&client_assertion={PLANTED}"
                "&client_assertion_type=urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
            ),
        ],
    )
    def test_options_select_the_grant(
        self,
        endpoint: Endpoint,
        token_requests: list[tuple[str, str]],
        tmp_path: Path,
        options: str,
        form: str,
    ) -> None:
        url = endpoint(200, json.dumps({"access_token": "opaque"}))
        options += f' oauth.client.id=me oauth.token.endpoint.uri="{url}"'

        assert self.log_in(tmp_path, options) == "opaque"

        ((authorization, body),) = token_requests
        assert parse_qs(body) == parse_qs(form)
        assert bool(authorization) == ("client.secret" in options)
