"""Forms of client.properties to try with Java's client and with kafkalint.

In their texts, <NAME> stands for a value that is known only when the broker runs.
"""

from typing import NamedTuple

from harness.identity_provider import SECRET
from harness.secured import PASSWORD

_SECURITY = "org.apache.kafka.common.security"
PLAIN_MODULE = f"{_SECURITY}.plain.PlainLoginModule required"
SCRAM_MODULE = f"{_SECURITY}.scram.ScramLoginModule required"
OAUTH_MODULE = f"{_SECURITY}.oauthbearer.OAuthBearerLoginModule required"
PLAIN_USERS = (
    f'user_audit="{PASSWORD}" user_latin="p\\u00e4ss" user_utf8="p\\u00c3\\u00a4ss" '
    'user_tab="a\\tb" user_quote="a\\\\"b\\\\\\\\c"'
)
"""The broker's JAAS options, as in its properties file."""

_TRUST = "ssl.truststore.type=PEM\nssl.truststore.location=<authority>\n"
_TLS = f"security.protocol=SASL_SSL\n{_TRUST}"
_PLAIN = f"{_TLS}sasl.mechanism=PLAIN\n"
_SCRAM = f"{_TLS}sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config={SCRAM_MODULE}"
_ASSERTION_FILE = "sasl.oauthbearer.assertion.file=<directory>/assertion\n"
_SIGNING = "sasl.oauthbearer.assertion.private.key.file=<key>\n"
_SIGNING += "sasl.oauthbearer.assertion.claim.iss=audit\n"
_GRANT = f"sasl.oauthbearer.jwt.retriever.class={_SECURITY}.oauthbearer.JwtBearerJwtRetriever\n"


class Form(NamedTuple):
    """A file, kafkalint's error for it ("" if it authenticates), and whether Java authenticates."""

    text: str
    error: str = ""
    works_in_java: bool = True
    encoding: str = "utf-8"


def _plain(password: str = PASSWORD, user: str = "audit") -> str:
    return f'{_PLAIN}sasl.jaas.config={PLAIN_MODULE} username="{user}" password="{password}";\n'


def _provider(alias: str, kind: str, parameter: str = "") -> str:
    prefix = f"config.providers.{alias}"
    class_name = f"org.apache.kafka.common.config.provider.{kind}ConfigProvider"
    declaration = f"config.providers={alias}\n{prefix}.class={class_name}\n"
    return f"{declaration}{prefix}.param.{parameter}\n" if parameter else declaration


def _oauth(path: str, options: str = "") -> str:
    return (
        f"{_TLS}sasl.mechanism=OAUTHBEARER\nsasl.jaas.config={OAUTH_MODULE} {options};\n"
        "sasl.login.callback.handler.class="
        f"{_SECURITY}.oauthbearer.OAuthBearerLoginCallbackHandler\n"
        f"sasl.oauthbearer.token.endpoint.url=<endpoint>/{path}\n"
    )


def _cacerts(name: str) -> str:
    store = f"ssl.truststore.location=<directory>/{name}\nssl.truststore.password=changeit\n"
    return _plain().replace(_TRUST, store)


_FROM_FILE = _plain("${secrets:<directory>/secrets.properties:password}")
_FROM_VARIABLE = _plain("${vars:AUDIT_PASSWORD}")
_WITH_SECRET = f'clientId="audit" clientSecret="{SECRET}"'
_SIMPLE = 'clientId="simple" clientSecret="letters"'

FORMS = {
    "plain": Form(_plain()),
    "scram": Form(f'{_SCRAM} \\\n  username="audit" \\\n  password="{PASSWORD}";\n'),
    "delegation token": Form(f'{_SCRAM} username="<id>" password="<hmac>" tokenauth=true;\n'),
    "provider called env": Form(_provider("env", "EnvVar") + _plain("${env:AUDIT_PASSWORD}")),
    "alias for variables": Form(
        _provider("vars", "EnvVar", "allowlist.pattern=AUDIT_.*") + _FROM_VARIABLE
    ),
    "alias for a file": Form(
        _provider("secrets", "File", "allowed.paths=<directory>") + _FROM_FILE
    ),
    "alias for a directory": Form(
        _provider("dir", "Directory") + _plain("${dir:<directory>:password}")
    ),
    "provider's file is UTF-8": Form(
        _provider("file", "File") + _plain("${file:<directory>/secrets.properties:latin}", "latin")
    ),
    "Latin-1": Form(_plain("päss", "latin"), encoding="latin-1"),
    "UTF-8 on both sides": Form(_plain("päss", "utf8")),
    "Unicode escape": Form(_plain("p\\u00e4ss", "latin")),
    "JAAS tab": Form(_plain("a\\\\tb", "tab")),
    "JAAS octal": Form(_plain("p\\\\344ss", "latin")),
    "JAAS quote and backslash": Form(_plain('a\\\\"b\\\\\\\\c', "quote")),
    "JAAS comment": Form(_plain().replace(";\n", "; // the auditor\n")),
    "cacerts as JKS": Form(_cacerts("cacerts.jks")),
    "cacerts as PKCS12": Form(_cacerts("cacerts.p12")),
    "OAuth": Form(_oauth("token", _SIMPLE)),
    "OAuth secret with + and =": Form(_oauth("token", _WITH_SECRET)),
    "OAuth with urlencode": Form(
        _oauth("encoded", _WITH_SECRET) + "sasl.oauthbearer.header.urlencode=true\n"
    ),
    "OAuth settings override JAAS": Form(
        _oauth("token", 'clientId="old" clientSecret="outdated"')
        + "sasl.oauthbearer.client.credentials.client.id=simple\n"
        + "sasl.oauthbearer.client.credentials.client.secret=letters\n"
    ),
    "OAuth after 503": Form(_oauth("busy", _SIMPLE)),
    "client assertion in a file": Form(_oauth("token") + _ASSERTION_FILE),
    "jwt-bearer in a file": Form(_oauth("token") + _GRANT + _ASSERTION_FILE),
    "client assertion to sign": Form(_oauth("token") + _SIGNING, "is not supported"),
    "jwt-bearer to sign": Form(_oauth("token") + _GRANT + _SIGNING, "is not supported"),
    "other provider": Form(_provider("secrets", "Vault") + _FROM_FILE, "not supported", False),
    "undeclared provider": Form(_FROM_FILE, "has no config.providers.NAME.class", False),
    "variable not allowed": Form(
        _provider("vars", "EnvVar", "allowlist.pattern=AUDIT") + _FROM_VARIABLE,
        "does not match",
        False,
    ),
    "path not allowed": Form(
        _provider("secrets", "File", "allowed.paths=<directory>/other") + _FROM_FILE,
        "is outside",
        False,
    ),
    "UTF-8 on one side": Form(_plain("päss", "latin"), "is read as Latin-1", False),
    "misspelt key": Form(
        _plain().replace("jaas.config", "jaas.confg"), "Did you mean sasl.jaas.config?", False
    ),
    "Spring's keys": Form(
        _plain().replace("sasl.", "spring.kafka.properties.sasl."), "spring.kafka.*", False
    ),
    "missing semicolon": Form(_plain().replace(";", ""), "does not end with ;", False),
    "missing backslash": Form(_plain().replace(" password", "\n password"), "end with \\", False),
}
