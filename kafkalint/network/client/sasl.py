"""The SASL mechanisms SCRAM, GSSAPI (RFC 4752) and OAUTHBEARER."""

import base64
import http.client
import json
import logging
import ssl
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable
from functools import cache
from typing import Any
from uuid import uuid4

import msgspec
from kafka.errors import SaslAuthenticationFailedError
from kafka.net.sasl.oauth import AbstractTokenProvider
from kafka.net.sasl.scram import SaslMechanismScram

from kafkalint.core import log
from kafkalint.network.aws.calls import AwsProblem, Session
from kafkalint.network.client.connection_settings import SENT_CREDENTIALS, Kerberos, Tokens
from kafkalint.network.client.files import read_limited

_logger = logging.getLogger(__name__)

MIN_ITERATIONS = 4096  # the least that Kafka's ScramSaslClient accepts, for either mechanism
MAX_ITERATIONS = 1_000_000  # about a second of computing

_NO_SECURITY_LAYER = b"\x01\x00\x00\x00"

TOKEN_REQUEST_SECONDS = 10
# Seconds for which an unsigned token is valid; our choice, to outlast an audit.
TOKEN_LIFETIME = 300
MAX_TOKEN_RESPONSE = 1_000_000  # bytes
_MOST_REASON = 200  # characters of an error that are shown

# Kafka 4.4's HttpJwtRetriever, with the defaults of sasl.login.retry.backoff.ms and .max.ms.
FIRST_BACKOFF_SECONDS = 0.1
RETRY_SECONDS = 10
_FINAL_STATUSES = frozenset({*range(300, 408), *range(409, 416), 501, 505})

_REUSE_SECONDS = 30  # an audit opens hundreds of connections to a large cluster
_RECENT_TOKENS: dict[bytes, tuple[float, str]] = {}


class ServerNotTrusted(SaslAuthenticationFailedError):  # type: ignore[misc]
    """The server's SCRAM message is invalid; `text` gives the reason."""

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self.text = text


class StrictScram(SaslMechanismScram):  # type: ignore[misc]
    """kafka-python's mechanism with the checks of Kafka's own client.

    kafka-python does the exchange, but accepts a single iteration. An attacker who answers in the
    broker's place could then try billions of passwords a second against the client's proof.
    """

    def __init__(self, **config: Any) -> None:
        super().__init__(**config)
        self._user_name: str = config["sasl_plain_username"]
        self._client_nonce = ""
        self._is_proof_sent = False

    def auth_bytes(self) -> bytes:
        """Return the client's next message."""
        message = bytes(super().auth_bytes())
        if self._client_nonce:
            self._is_proof_sent = True
            return message
        self._client_nonce = message.rpartition(b",r=")[2].decode()
        return self._first_message()

    def _first_message(self) -> bytes:
        """Return the client-first message, with the name escaped as in RFC 5802, section 5.1.

        kafka-python 3.0 does not escape it. Its message is replaced rather than its input escaped,
        so that a release which does cannot escape the name twice.
        """
        name = self._user_name.replace("=", "=3D").replace(",", "=2C")
        bare_message = f"n={name},r={self._client_nonce}".encode()
        self._scram_client.auth_message = bare_message  # the proof covers it
        return b"n,," + bare_message

    def receive(self, auth_bytes: bytes) -> bool:
        """Take the server's next message; raises ServerNotTrusted."""
        if not self._is_proof_sent:
            _check_server_first(auth_bytes, self._client_nonce)
        try:
            return bool(super().receive(auth_bytes))
        except ValueError, KeyError:
            problem = (
                "the server could not prove that it has the user's credential"
                if self._is_proof_sent
                else "the server's answer is not SCRAM"
            )
            raise ServerNotTrusted(problem) from None


class DelegationTokenScram(StrictScram):
    """SCRAM with the extension that Kafka's ScramLoginModule adds for `tokenauth=true`."""

    def auth_bytes(self) -> bytes:
        """Return the client's next message."""
        message = super().auth_bytes()
        if self._is_proof_sent:
            return message
        extension = b",tokenauth=true"
        self._scram_client.auth_message += extension  # the proof covers it
        return message + extension


def _check_server_first(message: bytes, nonce: str) -> None:
    """Raise ServerNotTrusted if the server-first message has a bad nonce or iteration count."""
    fields = dict(part.partition("=")[::2] for part in message.decode("latin-1").split(","))
    if not fields.get("r", "").startswith(nonce):
        raise ServerNotTrusted("the server's nonce does not begin with the client's")
    count = fields.get("i", "")
    if not (count.isdecimal() and len(count) < 10):
        raise ServerNotTrusted("the server sent an invalid iteration count")
    if int(count) < MIN_ITERATIONS:
        raise ServerNotTrusted(
            f"the server uses {int(count)} iterations; Kafka clients require at least "
            f"{MIN_ITERATIONS}"
        )
    if int(count) > MAX_ITERATIONS:
        raise ServerNotTrusted(
            f"the server uses {int(count)} iterations; at most {MAX_ITERATIONS} are allowed"
        )


class KerberosProblem(Exception):
    """No ticket could be obtained, or the broker could not prove its identity."""


def kerberos_log_in(login: Kerberos, host: str, exchange: Callable[[bytes], bytes]) -> None:
    """Authenticate mutually; `exchange` sends a token to the broker. Raises KerberosProblem.

    kafka-python's mechanism uses only the default credentials of the process, whereas every cluster
    may have its own principal and keytab.
    """
    import gssapi

    try:
        context = gssapi.SecurityContext(
            name=gssapi.Name(f"{login.service}@{host}", gssapi.NameType.hostbased_service),
            creds=_kerberos_credentials(login),
            mech=gssapi.MechType.kerberos,
            usage="initiate",
        )
        challenge = None
        while not context.complete:
            challenge = exchange(context.step(challenge) or b"")
        context.unwrap(challenge)
        exchange(context.wrap(_NO_SECURITY_LAYER, False).message)
    except (gssapi.exceptions.GSSError, NotImplementedError) as problem:
        major, _, minor = str(problem).partition(", Minor")
        reason = (minor if minor and "Unknown code" not in minor else major).split("): ", 1)[-1]
        if login.keytab and isinstance(problem, gssapi.exceptions.MissingCredentialsError):
            reason = f"no ticket for the principal could be obtained with {login.keytab}"
        raise KerberosProblem(reason) from None


@cache
def _kerberos_credentials(login: Kerberos) -> Any:
    import gssapi

    name = gssapi.Name(login.principal, gssapi.NameType.user) if login.principal else None
    store = {"ccache": login.ticket_cache} if login.ticket_cache else None
    if login.keytab:  # the user's own ticket cache must not be overwritten
        store = {"client_keytab": login.keytab, "ccache": f"MEMORY:{uuid4()}"}
    mechanisms = [gssapi.MechType.kerberos]
    return gssapi.Credentials(name=name, usage="initiate", mechs=mechanisms, store=store)


class TokenProblem(Exception):
    """A token could not be obtained. The message contains no secret."""


def bearer_token(tokens: Tokens) -> str:
    """Obtain a bearer token and register it for redaction. Raises TokenProblem."""
    makers: dict[str, Callable[[Tokens], str]] = {
        "endpoint": _endpoint_token,
        "file": _file_token,
        "literal": lambda tokens: tokens.client_secret,
        "msk": _aws_token,
        "unsecured": _unsecured_token,
    }
    SENT_CREDENTIALS.append(bearer := makers[tokens.source](tokens))
    return bearer


def _endpoint_token(tokens: Tokens) -> str:
    """Request a token (RFC 6749), by default with the client credentials grant."""

    class Redirects(urllib.request.HTTPRedirectHandler):
        """Rejects redirects, so that no other server's token reaches the broker."""

        def redirect_request(self, *_: object) -> None:
            return None

    if "@" in tokens.url.partition("//")[2].partition("?")[0]:  # urllib's error would repeat it
        raise TokenProblem(
            "the URL of the token endpoint has a login: use clientId and clientSecret"
        )
    form = {"grant_type": "client_credentials", **tokens.form}
    if tokens.client_id and not tokens.client_secret:
        form["client_id"] = tokens.client_id
    if tokens.scope:
        form["scope"] = tokens.scope
    login = f"{tokens.client_id}:{tokens.client_secret}"
    request = urllib.request.Request(
        tokens.url,
        urllib.parse.urlencode(form).encode(),
        {"Accept": "application/json"},
    )
    SENT_CREDENTIALS.append(basic := base64.b64encode(login.encode()).decode())
    if tokens.client_secret:
        request.add_header("Authorization", f"Basic {basic}")
    try:
        context = ssl.create_default_context(cadata=tokens.authorities)
        opener = urllib.request.build_opener(
            Redirects, urllib.request.HTTPSHandler(context=context)
        )
        # The URL is not logged: it may hold credentials.
        with (
            log.timed(_logger, "request POST to the OAuth token endpoint"),
            _open_with_retries(opener, request) as response,
        ):
            answer = json.loads(response.read(MAX_TOKEN_RESPONSE))
        text = str(answer["access_token"])
    except urllib.error.HTTPError as problem:
        problem.close()
        status = f"{problem.code} {problem.reason[:_MOST_REASON]}"
        raise TokenProblem(f"the token endpoint answered {status}") from None
    except (OSError, ValueError, RecursionError, http.client.HTTPException) as problem:
        reason = str(getattr(problem, "reason", problem))[:_MOST_REASON]
        raise TokenProblem(f"cannot reach the token endpoint: {reason}") from None
    except KeyError, TypeError:
        raise TokenProblem("the answer of the token endpoint has no access_token") from None
    return text


def _open_with_retries(
    opener: urllib.request.OpenerDirector, request: urllib.request.Request
) -> Any:
    """Send a request, and repeat it while its status is temporary, for at most RETRY_SECONDS."""
    deadline = time.monotonic() + RETRY_SECONDS
    backoff = FIRST_BACKOFF_SECONDS
    while True:
        try:
            return opener.open(request, timeout=TOKEN_REQUEST_SECONDS)
        except urllib.error.HTTPError as problem:
            seconds_left = deadline - time.monotonic()
            if problem.code in _FINAL_STATUSES or seconds_left <= 0:
                raise
            problem.close()
        time.sleep(min(backoff, seconds_left))
        backoff *= 2


def _file_token(tokens: Tokens) -> str:
    try:
        return read_limited(tokens.url).decode().strip()
    except OSError as problem:
        raise TokenProblem(
            f"the token file {tokens.url} cannot be read: {problem.strerror}"
        ) from None
    except UnicodeDecodeError:
        raise TokenProblem(f"the token file {tokens.url} is not text") from None


def _aws_token(tokens: Tokens) -> str:
    """Sign an MSK IAM token with the AWS credentials."""
    from aws_msk_iam_sasl_signer import MSKAuthTokenProvider as Signer
    from botocore.credentials import CredentialProvider
    from botocore.exceptions import BotoCoreError, ClientError

    class Provider(CredentialProvider):  # type: ignore[misc]  # botocore has no types
        """Combines a profile with a role, which the signer's own functions cannot do."""

        def load(self) -> Any:
            return Session(
                tokens.profile, tokens.role, tokens.region, tokens.role_session
            ).credentials

    try:
        text, _ = Signer.generate_auth_token_from_credentials_provider(tokens.region, Provider())
    except AwsProblem as problem:
        raise TokenProblem(f"AWS credentials cannot be used: {problem.message}") from None
    except (BotoCoreError, ClientError, ValueError, AttributeError) as problem:
        why = "none found" if isinstance(problem, AttributeError) else problem
        raise TokenProblem(f"AWS credentials cannot be used: {why}") from None
    return str(text)


def _unsecured_token(tokens: Tokens) -> str:
    """Create an unsigned token, like Kafka's development handler."""
    now = int(time.time())
    claims = {"sub": tokens.subject, "iat": now, "exp": now + TOKEN_LIFETIME}
    if tokens.scope:
        claims["scope"] = tokens.scope
    return f"{_encoded({'alg': 'none'})}.{_encoded(claims)}."


def _encoded(claims: object) -> str:
    return base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip("=")


def token_provider(tokens: Tokens) -> Any:
    """Return a kafka-python OAuth token provider."""

    class Provider(AbstractTokenProvider):  # type: ignore[misc]
        def token(self) -> str:
            key = msgspec.json.encode(tokens)
            now = time.monotonic()
            if key not in _RECENT_TOKENS or now - _RECENT_TOKENS[key][0] > _REUSE_SECONDS:
                _RECENT_TOKENS[key] = now, bearer_token(tokens)
            return _RECENT_TOKENS[key][1]

        def extensions(self) -> dict[str, str]:
            return dict(tokens.extensions)

    return Provider()
