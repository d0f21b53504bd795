"""From a client's properties, Java's or librdkafka's, to settings."""

from __future__ import annotations

import re
from collections.abc import Sequence

from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.knowledge import jaas
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.readers.live.client.connection_settings import PROTOCOLS, Sasl, Settings, Tls, Tokens
from kafkalint.readers.live.client.properties import Entry, Properties

DEFAULT_PORT = 9092
MECHANISMS = ("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER")
IAM = "AWS_MSK_IAM"
_JAAS = "sasl.jaas.config"
_MODULES = {
    "PlainLoginModule": ("PLAIN",),
    "ScramLoginModule": ("SCRAM-SHA-256", "SCRAM-SHA-512"),
    "OAuthBearerLoginModule": ("OAUTHBEARER",),
    "IAMLoginModule": (IAM,),
}
_HANDLERS = ("sasl.client.callback.handler.class", "sasl.login.callback.handler.class")
_AMAZON = regex(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com(?:\.cn)?$")
_ADDRESS = regex(r"(?:[A-Z_]+://)?(\[[0-9a-f:.%]+\]|[^\s:,/@]+)(?::(\d{1,5}))?", re.IGNORECASE)


def settings(bootstrap: Sequence[str], properties: Properties) -> Settings:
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
    )


def _tls(properties: Properties) -> Tls:
    from kafkalint.readers.live.client import tls

    return tls.tls(properties)


def _split(text: str) -> list[str]:
    return [part for item in text.split(",") if (part := item.strip())]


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
    if not mechanism or mechanism == "GSSAPI":
        reason = "is not set, and defaults to GSSAPI" if not mechanism else "GSSAPI"
        raise properties.problem(
            key,
            f"{reason} (Kerberos), which kafkalint does not support",
            f"Use a user that logs in with one of {', '.join(MECHANISMS)}.",
        )
    if mechanism not in (*MECHANISMS, IAM):
        raise properties.problem(
            key, f"'{mechanism}' is not one of {', '.join((*MECHANISMS, IAM))}"
        )
    if module and mechanism not in _MODULES.get(module.short, (mechanism,)):
        raise properties.problem(_JAAS, f"{module.short} does not log in with {mechanism}")
    if mechanism in ("OAUTHBEARER", IAM):
        return Sasl("OAUTHBEARER", tokens=_tokens(properties, mechanism, module, addresses))
    return _password(properties, mechanism, module)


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
    extensions = {
        name.removeprefix("extension_"): value
        for name, value in options.items()
        if name.startswith("extension_")
    } | dict(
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
    from kafkalint.readers.live.client import tls

    entries = {key: Entry(value, properties.file, 0, value) for key, value in options.items()}
    authorities = tls.tls(Properties(entries, properties.file)).authorities
    return Tokens("endpoint", url, client, secret, scope, extensions, authorities)


def _amazon(properties: Properties, options: dict[str, str], addresses: Sequence[str]) -> Tokens:
    """MSK IAM, with the options of Amazon's own login module."""
    import os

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
