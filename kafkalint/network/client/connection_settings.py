"""Connection settings, independent of the properties dialect.

Secrets live in these records alone, in memory, and nothing prints them.
"""

from collections.abc import Iterator

import msgspec

SHORTEST_SECRET = 3  # shorter strings occur in ordinary words
SENT_CREDENTIALS: list[str] = []
"""Tokens and encoded authentication messages that were sent and must be redacted."""
PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")


class SecretSettings(msgspec.Struct, frozen=True, omit_defaults=True):
    """An immutable struct whose repr hides its fields."""

    def __repr__(self) -> str:
        return f"{type(self).__name__}(…)"


class Tls(SecretSettings, frozen=True):
    """TLS trust and client certificate settings, as PEM with a decrypted key.

    `authorities` None means those that the operating system trusts.
    """

    authorities: str | None = None
    certificates: str | None = None  # the client's own, with its chain
    key: str | None = None
    verify: bool = True
    check_hostname: bool = True
    only_newest: bool = False  # no TLS 1.2


class Tokens(SecretSettings, frozen=True):
    """Where bearer tokens come from.

    `source`: "endpoint" (a request to `url`), "file" (`url` is a path), "literal" (the token is
    `client_secret`), "unsecured" (claims of a test's own) or "msk" (signed with AWS's credentials).
    """

    source: str
    url: str = ""
    client_id: str = ""
    client_secret: str = ""
    scope: str = ""
    extensions: dict[str, str] = {}
    authorities: str | None = None  # PEM CAs for the endpoint; None uses the system's
    subject: str = ""
    region: str = ""
    profile: str = ""
    role: str = ""
    role_session: str = ""
    form: dict[str, str] = {}  # further fields of the request to the endpoint


class Kerberos(SecretSettings, frozen=True):
    """A Kerberos login: with `keytab` if set, otherwise with the named or default ticket cache."""

    service: str
    principal: str = ""
    keytab: str = ""
    ticket_cache: str = ""


class Sasl(SecretSettings, frozen=True):
    """A SASL login with a password, bearer tokens or Kerberos, depending on `mechanism`.

    With `is_delegation_token`, the user name and password are a token's ID and HMAC.
    """

    mechanism: str
    username: str = ""
    password: str = ""
    tokens: Tokens | None = None
    kerberos: Kerberos | None = None
    is_delegation_token: bool = False


class Settings(SecretSettings, frozen=True):
    """Everything a connection needs; `file` is the one that was named, "" where none was.

    `hidden` are all secrets that were given, of use here or not. `connect_to` maps advertised
    addresses to those that are contacted instead, both as "host:port" in lower case.
    `controllers` are the settings for the dedicated controllers, if those are to be read too.
    `hints` point at settings that may explain a failure to connect.
    """

    bootstrap: tuple[str, ...]
    protocol: str = "PLAINTEXT"
    tls: Tls = Tls()
    sasl: Sasl | None = None
    client_id: str = "kafkalint"
    file: str = ""
    hidden: tuple[str, ...] = ()
    connect_to: dict[str, str] = {}
    controllers: Settings | None = None
    hints: tuple[str, ...] = ()

    @property
    def is_encrypted(self) -> bool:
        """Whether the protocol uses TLS."""
        return self.protocol in ("SSL", "SASL_SSL")

    def secrets(self) -> Iterator[str]:
        """Return all strings that must be redacted."""
        texts = [self.tls.key, *self.hidden, *SENT_CREDENTIALS]
        if self.sasl:
            texts.append(self.sasl.password)
            texts += [self.sasl.tokens.client_secret] if self.sasl.tokens else []
        if self.controllers:
            texts += self.controllers.secrets()
        return (text for text in texts if text and len(text) >= SHORTEST_SECRET)

    @property
    def uses_iam(self) -> bool:
        """Whether the client authenticates to MSK with IAM."""
        return bool(self.sasl and self.sasl.tokens and self.sasl.tokens.source == "msk")

    @property
    def principal(self) -> str:
        """The SASL user name; "" if the broker determines the principal."""
        return self.sasl.username if self.sasl and not self.sasl.is_delegation_token else ""
