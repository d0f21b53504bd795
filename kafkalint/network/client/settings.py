"""From a client's properties, Java's or librdkafka's, to settings."""

import os
import re
from collections.abc import Sequence
from importlib import import_module
from urllib.parse import quote_plus, unquote_plus

from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.knowledge import jaas
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.model.addresses import host_of, split_address
from kafkalint.network.client.connection_settings import (
    PROTOCOLS,
    SENT_CREDENTIALS,
    Kerberos,
    Sasl,
    Settings,
    Tls,
    Tokens,
)
from kafkalint.network.client.files import read_limited
from kafkalint.network.client.hints import hints
from kafkalint.network.client.properties import Entry, Properties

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
_JWT_BEARER_GRANT = "urn:ietf:params:oauth:grant-type:jwt-bearer"
_ENDPOINT = "sasl.oauthbearer.token.endpoint.url"
_ASSERTION_FILE = "sasl.oauthbearer.assertion.file"
_ASSERTION_ISSUER = "sasl.oauthbearer.assertion.claim.iss"
_RETRIEVER = "sasl.oauthbearer.jwt.retriever.class"
_HANDLERS = ("sasl.client.callback.handler.class", "sasl.login.callback.handler.class")
_AMAZON = regex(r"\.kafka(?:-serverless)?\.([a-z0-9-]+)\.amazonaws\.com(?:\.cn)?$")
_ADDRESS = regex(r"(?:[A-Z_]+://)?(\[[0-9a-f:.%]+\]|[^\s:,/@]+)(?::(\d{1,5}))?", re.IGNORECASE)


def settings(
    bootstrap: Sequence[str], properties: Properties, connect_to: Sequence[str] = ()
) -> Settings:
    """Build connection settings from client properties. Raises UsageError."""
    try:
        return _settings(bootstrap, properties, connect_to)
    except UsageError as problem:
        problem.remedy = "\n  ".join(filter(None, (problem.remedy, *hints(properties))))
        raise


def _settings(
    bootstrap: Sequence[str], properties: Properties, connect_to: Sequence[str]
) -> Settings:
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
        hints=tuple(hints(properties)),
    )


def _mapping(text: str) -> tuple[str, str]:
    advertised, _, target = text.lower().partition("=")
    addresses = map(split_address, (advertised, target))
    if not all(port.isdecimal() for _, port in addresses):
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
    except ImportError, OSError:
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
    if not properties.is_set(_JAAS):
        return None
    text = properties.get(_JAAS)
    modules = jaas.modules(text)
    if modules and (text.endswith(";") or jaas.is_valid(text)):
        return modules[0]
    if line := _line_after_break(properties):
        raise properties.problem(
            _JAAS,
            f"line {line} is not part of the value: the line before it does not end with \\",
            "End every line of the value but the last with \\, with no space after it.",
        )
    if not text:
        return None
    if modules and modules[0].name.endswith("LoginModule"):
        raise properties.problem(
            _JAAS, "the value does not end with ;", "End it with ; and put no \\ after that."
        )
    raise properties.problem(
        _JAAS,
        "not a login module",
        'Write: org.apache.kafka.….ScramLoginModule required username="…" password="…";',
    )


def _line_after_break(properties: Properties) -> int:
    """Return the line at which the rest of the JAAS text became settings of its own, or 0."""
    start = properties.entries[_JAAS].line
    later = {key: entry for key, entry in properties.entries.items() if 0 < start < entry.line}
    for key, entry in later.items():
        if not key.endswith(_JAAS) and (entry.value or key).endswith(";"):
            return min(following.line for following in later.values())
    return 0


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
    is_token = mechanism != "PLAIN" and options.get("tokenauth", "").lower() == "true"
    return Sasl(mechanism, user, password, is_delegation_token=is_token)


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
    scope = properties.get("sasl.oauthbearer.scope") or options.get("scope", "")
    url = properties.get(_ENDPOINT)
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
    """Build the request of Kafka 4.4's ClientCredentialsRequestFormatterFactory."""
    if not url.startswith(("https://", "http://")):
        raise properties.problem(_ENDPOINT, "not a URL")
    client = _credential(properties, "id", options.get("clientId", ""))
    secret = _credential(properties, "secret", options.get("clientSecret", ""))
    authorities = _authorities(properties, options)
    if form := _assertion_form(properties, client):
        return Tokens("endpoint", url, "", "", scope, extensions, authorities, form=form)
    if not client or not secret:
        raise properties.problem(
            _ENDPOINT,
            "the token endpoint needs a clientId and a clientSecret",
            "Write them into sasl.jaas.config.",
        )
    if properties.get("sasl.oauthbearer.header.urlencode").lower() == "true":
        client = _java_url_encoded(client)
        secret = _java_url_encoded(secret)
    else:
        scope = unquote_plus(scope)  # Java puts it into the form as it is
    return Tokens("endpoint", url, client, secret, scope, extensions, authorities)


def _credential(properties: Properties, name: str, jaas_option: str) -> str:
    """Return the client's "id" or "secret": Java's setting, its JAAS option, or librdkafka's."""
    java_setting = properties.get(f"sasl.oauthbearer.client.credentials.client.{name}")
    return java_setting or jaas_option.strip() or properties.get(f"sasl.oauthbearer.client.{name}")


def _java_url_encoded(text: str) -> str:
    return quote_plus(text, safe="*").replace("~", "%7E")


def _assertion_form(properties: Properties, client: str) -> dict[str, str]:
    """Return the request's fields for a jwt-bearer grant or a client assertion, if one is used."""
    is_grant = properties.get(_RETRIEVER).endswith(".JwtBearerJwtRetriever")
    if _ASSERTION_FILE not in properties:
        if is_grant or _ASSERTION_ISSUER in properties:
            raise properties.problem(
                _RETRIEVER if is_grant else _ASSERTION_ISSUER,
                "signing an assertion with a private key is not supported",
                f"Set {_ASSERTION_FILE} to a file with a signed assertion.",
            )
        return {}
    try:
        assertion = read_limited(properties.get(_ASSERTION_FILE)).decode().strip()
    except OSError, ValueError:
        raise properties.problem(_ASSERTION_FILE, "the file cannot be read") from None
    SENT_CREDENTIALS.extend((assertion, quote_plus(assertion)))
    if is_grant:
        return {"grant_type": _JWT_BEARER_GRANT, "assertion": assertion}
    form = {"client_assertion": assertion, "client_assertion_type": _JWT_BEARER}
    return {**form, "client_id": client} if client else form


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
        except OSError, ValueError:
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
    hosts = [_AMAZON.search(host_of(address)) for address in addresses]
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
