"""From a client's properties, Java's or librdkafka's, to settings."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from importlib import import_module
from urllib.parse import quote_plus

from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.knowledge import jaas
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.network.client.connection_settings import (
    PROTOCOLS,
    SENT_CREDENTIALS,
    Kerberos,
    Sasl,
    Settings,
    Tls,
    Tokens,
)
from kafkalint.network.client.properties import Entry, Properties, read_limited

DEFAULT_PORT = 9092
MECHANISMS = ("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI")
IAM = "AWS_MSK_IAM"
_JAAS = "sasl.jaas.config"
_MODULES = {
    "PlainLoginModule": ("PLAIN",),
    "ScramLoginModule": ("SCRAM-SHA-256", "SCRAM-SHA-512"),
    "OAuthBearerLoginModule": ("OAUTHBEARER",),
    "Krb5LoginModule": ("GSSAPI",),
    "IAMLoginModule": (IAM,),
}
_JWT_BEARER = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
_HANDLERS = ("sasl.client.callback.handler.class", "sasl.login.callback.handler.class")
_AMAZON = regex(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com(?:\.cn)?$")
_ADDRESS = regex(r"(?:[A-Z_]+://)?(\[[0-9a-f:.%]+\]|[^\s:,/@]+)(?::(\d{1,5}))?", re.IGNORECASE)


def settings(
    bootstrap: Sequence[str], properties: Properties, connect_to: Sequence[str] = ()
) -> Settings:
    """Build connection settings from client properties. Raises UsageError."""
    servers = tuple(bootstrap) or tuple(_split(properties.get("bootstrap.servers")))
    if not servers:
        raise UsageError("no cluster given", remedy="Set --bootstrap HOST:PORT.")
    addresses = tuple(_address(server) for server in servers)
    protocol = _protocol(properties)
    return Settings(
        addresses,
        protocol,
        _tls(properties) if "SSL" in protocol else Tls(),
        _sasl(properties, addresses) if "SASL" in protocol else None,
        properties.get("client.id") or "kafkalint",
        properties.file,
        tuple(properties.secrets()),
        dict(map(_mapping, connect_to)),
    )


def _mapping(text: str) -> tuple[str, str]:
    advertised, _, target = text.lower().partition("=")
    if not all(
        side.rpartition(":")[2].isdecimal() and ":" in side for side in (advertised, target)
    ):
        raise UsageError(
            f"--connect-to: '{text}' is not a pair of addresses",
            remedy="Write it as ADVERTISED_HOST:PORT=HOST:PORT.",
        )
    return _address(advertised), _address(target)


def _tls(properties: Properties) -> Tls:
    from kafkalint.network.client import tls

    return tls.tls(properties)


def _split(text: str) -> list[str]:
    return [part for item in text.split(",") if (part := item.strip())]


def is_address_list(text: str) -> bool:
    """Return whether text lists broker addresses. A lone host without a port may be any name."""
    servers = _split(text)
    return ":" in text and all(_ADDRESS.fullmatch(server) for server in servers)


def _address(server: str) -> str:
    """Normalize a broker address to "host:port". Raises UsageError."""
    match = _ADDRESS.fullmatch(server)
    if not match or (match[2] and not 0 < int(match[2]) < 65536):
        raise UsageError(f"'{server}' is not a broker address", remedy="Write it as HOST:PORT.")
    return f"{match[1]}:{match[2] or DEFAULT_PORT}"


def _protocol(properties: Properties) -> str:
    protocol = properties.get("security.protocol").upper() or "PLAINTEXT"
    if protocol not in PROTOCOLS:
        raise properties.problem(
            "security.protocol", f"'{protocol}' is not one of {', '.join(PROTOCOLS)}"
        )
    return protocol


def _sasl(properties: Properties, addresses: Sequence[str]) -> Sasl:
    module = _module(properties)
    key = "sasl.mechanisms" if "sasl.mechanisms" in properties else "sasl.mechanism"
    mechanism = properties.get(key).upper()
    if not mechanism and module:
        allowed = _MODULES.get(module.short, ())
        mechanism = allowed[0] if len(allowed) == 1 else ""
    if not mechanism and not properties.get("sasl.kerberos.service.name", "sasl.kerberos.keytab"):
        reason = "is not set, and its default, GSSAPI (Kerberos), is not configured"
        raise properties.problem(key, reason, f"Set it to one of {', '.join(MECHANISMS)}.")
    mechanism = mechanism or "GSSAPI"
    if mechanism not in (*MECHANISMS, IAM):
        raise properties.problem(
            key, f"'{mechanism}' is not one of {', '.join((*MECHANISMS, IAM))}"
        )
    if module and mechanism not in _MODULES.get(module.short, (mechanism,)):
        raise properties.problem(_JAAS, f"{module.short} does not log in with {mechanism}")
    if mechanism in ("OAUTHBEARER", IAM):
        return Sasl("OAUTHBEARER", tokens=_tokens(properties, mechanism, module, addresses))
    if mechanism == "GSSAPI":
        return Sasl(mechanism, kerberos=_kerberos(properties, key, module))
    return _password(properties, mechanism, module)


def _kerberos(properties: Properties, key: str, module: LoginModule | None) -> Kerberos:
    try:
        import_module("gssapi")
    except (ImportError, OSError):
        remedy = "Run pip install '.[kerberos]' in a checkout; it needs MIT Kerberos (libkrb5-dev)."
        raise properties.problem(key, "Kerberos needs the extra 'kerberos'", remedy) from None
    options = module.options if module else {}
    keytab = properties.get("sasl.kerberos.keytab")
    if options.get("useKeyTab", "").lower() == "true":
        keytab = options.get("keyTab", keytab)
    return Kerberos(
        options.get("serviceName") or properties.get("sasl.kerberos.service.name") or "kafka",
        options.get("principal") or properties.get("sasl.kerberos.principal"),
        keytab,
        options.get("ticketCache", ""),
    )


def _module(properties: Properties) -> LoginModule | None:
    text = properties.get(_JAAS)
    if not text:
        return None
    modules = jaas.modules(text)
    if not modules or not text.rstrip().endswith(";"):
        raise properties.problem(
            _JAAS,
            "not a login module",
            'Write: org.apache.kafka.….ScramLoginModule required username="…" password="…";',
        )
    return modules[0]


def _password(properties: Properties, mechanism: str, module: LoginModule | None) -> Sasl:
    options = module.options if module else {}
    user = options.get("username") or properties.get("sasl.username")
    password = options.get("password") or properties.get("sasl.password")
    if not user or not password:
        missing = "user" if not user else "password"
        raise properties.problem(
            _JAAS if module else "sasl.mechanism",
            f"{mechanism} needs a {missing}",
            "Set sasl.jaas.config, as for Kafka's own tools, or sasl.username and sasl.password.",
        )
    return Sasl(mechanism, user, password)


def _tokens(
    properties: Properties, mechanism: str, module: LoginModule | None, addresses: Sequence[str]
) -> Tokens:
    options = module.options if module else {}
    if mechanism == IAM or "software.amazon.msk" in properties.get(*_HANDLERS):
        return _amazon(properties, options, addresses)
    if _prefixed(options, "oauth.") or "io.strimzi" in properties.get(*_HANDLERS):
        return _strimzi(properties, _prefixed(options, "oauth."))
    extensions = _prefixed(options, "extension_") | dict(
        part.split("=", 1)
        for part in _split(properties.get("sasl.oauthbearer.extensions"))
        if "=" in part
    )
    scope = options.get("scope") or properties.get("sasl.oauthbearer.scope")
    url = properties.get("sasl.oauthbearer.token.endpoint.url")
    if url.startswith("file:"):
        path = re.sub(r"^file:(//)?", "", url)
        return Tokens("file", path, extensions=extensions)
    if url:
        return _endpoint(properties, options, url, scope, extensions)
    subject = options.get("unsecuredLoginStringClaim_sub") or _principal(properties)
    if subject:
        return Tokens("unsecured", subject=subject, scope=scope, extensions=extensions)
    raise properties.problem(
        "sasl.mechanism",
        "OAUTHBEARER needs a source of tokens",
        "Set sasl.oauthbearer.token.endpoint.url, with clientId and clientSecret in "
        "sasl.jaas.config, or file:/path of a token.",
    )


def _principal(properties: Properties) -> str:
    """Return the subject of an unsecured token from librdkafka's "principal=alice" option."""
    for part in properties.get("sasl.oauthbearer.config").split():
        name, _, value = part.partition("=")
        if name == "principal":
            return value
    return ""


def _endpoint(
    properties: Properties,
    options: dict[str, str],
    url: str,
    scope: str,
    extensions: dict[str, str],
) -> Tokens:
    if not url.startswith(("https://", "http://")):
        raise properties.problem("sasl.oauthbearer.token.endpoint.url", "not a URL")
    prefix = "sasl.oauthbearer.client"
    client = options.get("clientId") or properties.get(
        f"{prefix}.id", f"{prefix}.credentials.client.id"
    )
    secret = options.get("clientSecret") or properties.get(
        f"{prefix}.secret", f"{prefix}.credentials.client.secret"
    )
    if not client or not secret:
        raise properties.problem(
            "sasl.oauthbearer.token.endpoint.url",
            "the token endpoint needs a clientId and a clientSecret",
            "Write them into sasl.jaas.config.",
        )
    authorities = _authorities(properties, options)
    return Tokens("endpoint", url, client, secret, scope, extensions, authorities)


def _authorities(properties: Properties, options: dict[str, str]) -> str | None:
    entries = {key: Entry(value, properties.file, 0, value) for key, value in options.items()}
    return _tls(Properties(entries, properties.file)).authorities


def _prefixed(options: dict[str, str], prefix: str) -> dict[str, str]:
    return {key[len(prefix) :]: text for key, text in options.items() if key.startswith(prefix)}


def _strimzi(properties: Properties, options: dict[str, str]) -> Tokens:
    def secret(name: str) -> str:
        path = options.get(f"{name}.location")
        try:
            text = read_limited(path).decode().strip() if path else options.get(name, "")
        except (OSError, ValueError):
            raise properties.problem(_JAAS, f"oauth.{name}.location cannot be read") from None
        SENT_CREDENTIALS.extend((text, quote_plus(text)))
        return text

    extensions = _prefixed(options, "sasl.extension.")
    if token := secret("access.token"):
        return Tokens("literal", client_secret=token, extensions=extensions)
    form = {}
    if token := secret("refresh.token"):
        form = {"grant_type": "refresh_token", "refresh_token": token}
    elif user := options.get("password.grant.username"):
        password = secret("password.grant.password")
        form = {"grant_type": "password", "username": user, "password": password}
    elif not options.get("client.secret") and (token := secret("client.assertion")):
        kind = options.get("client.assertion.type", _JWT_BEARER)
        form = {"client_assertion": token, "client_assertion_type": kind}
    url = options.get("token.endpoint.uri", "")
    client = options.get("client.id", "")
    password = secret("client.secret")
    if not (url.startswith(("https://", "http://")) and client and (password or form)):
        remedy = "Set oauth.token.endpoint.uri (a URL), oauth.client.id and oauth.client.secret."
        raise properties.problem(_JAAS, "the oauth.* options are incomplete", remedy)
    if audience := options.get("audience"):
        form["audience"] = audience
    scope = options.get("scope", "")
    authorities = _authorities(properties, options)
    return Tokens("endpoint", url, client, password, scope, extensions, authorities, form=form)


def _amazon(properties: Properties, options: dict[str, str], addresses: Sequence[str]) -> Tokens:
    """MSK IAM, with the options of Amazon's own login module."""
    hosts = [_AMAZON.search(address.rpartition(":")[0]) for address in addresses]
    of_host = next((match[1] for match in hosts if match), "")
    environment = os.environ.get("AWS_REGION") or os.environ.get("AWS_DEFAULT_REGION", "")
    region = of_host or options.get("awsStsRegion", "") or environment
    if not region:
        raise properties.problem(
            "sasl.mechanism", "the AWS region of the cluster is unknown", "Set AWS_REGION."
        )
    return Tokens(
        "msk",
        region=region,
        profile=options.get("awsProfileName", ""),
        role=options.get("awsRoleArn", ""),
        role_session=options.get("awsRoleSessionName", ""),
    )
