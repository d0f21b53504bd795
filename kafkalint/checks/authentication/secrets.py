"""The secrets that can be read in the files of a deployment.

The well-known passwords are from the documentation of Kafka (admin-secret, alice-secret) and
Confluent, the images of Bitnami and Lenses, Java's keystores (changeit), and lists of common
passwords.
"""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, is_piped, known, unknown
from kafkalint.knowledge import jaas
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Cluster, Node, RelatedService, Secret
from kafkalint.model.facts import fact, subject
from kafkalint.syntax.placeholders import placeholder

_WELL_KNOWN_PASSWORDS = frozenset(
    """
    admin admin123 admin-secret alice-secret bitnami bob-secret broker-secret changeit changeme
    client-secret confluent fastdata kafka kafka123 kafka-secret passw0rd password password123
    qwerty secret test test123 test1234 123456 1234567 12345678
    """.split()
)
# Our list of fillers for required but unused passwords. Like masks and paths, they leak nothing.
_FILLERS = frozenset({"", "dummy", "none", "null", "true", "false", "n/a", "unset", "empty"})
_MASK = regex(r"[*xX.]{3,}$")
# An init container of bitnami/kafka replaces these tokens with the values of a Secret.
_BITNAMI_TOKEN = regex(
    r"(?:interbroker|controller)-(?:password|client-secret)-placeholder|password-placeholder-\d+"
)
_PATH = regex(r"\.{0,2}/[\w./@-]+$")
# Kafka gives these PEM settings the type `password`, but certificates are public.
_CERTIFICATE_SUFFIXES = ("certificate.chain", "truststore.certificates")
_SECRET_IN_JVM_OPTIONS = regex(r"-D[\w.]*(?i:password|secret)=(\"[^\"]*\"|'[^']*'|\S+)")
_PASSWORD_IN_COMMAND = regex(r"\bpassword\s?=\s?\\?[\"']?([^\s\"'\\;,\])}$`<]+)")
# A service's other secrets, such as its database password, are out of scope.
_KAFKA_VARIABLE = regex(r"(?:^|_)KAFKA_")
_ROLES_MATCHED_BY_VARIABLE_NAME: tuple[ServiceRole, ...] = ("init", "client", "rest-proxy")
_JAAS_FILE = "the JAAS file"
_STORE_PASSWORD_NAME = regex(r"(?i)keystore|truststore|(?:key|certificate).password")
_DATABASE_NAME = regex(r"(?i)database|datasource|jdbc|postgres|mysql|mongo|(?:^|[._])db[._]")
_LIST_SEPARATOR = regex(r"[,;\s]+")


class _Credential(NamedTuple):
    """One of `Secret.parts`; `user` is "" if the text has no user name."""

    user: str
    secret: str


@subject("secret")
def readable_secrets(cluster: Cluster) -> Iterable[Secret]:
    """Yield the secrets in clear text, and the default passwords of images."""
    for node in cluster.nodes:
        yield from _node_secrets(node)
    for related_service in cluster.related_services:
        yield from _service_secrets(related_service)


def _node_secrets(node: Node) -> Iterator[Secret]:
    """Yield the secrets of a node: in variables, settings, JAAS files and commands."""
    variables = node.container.variables if node.container else ()
    variable_origins: set[Origin] = set()
    for variable in variables:
        if _may_hold_secret(variable.name) or is_sensitive(variable.key):
            variable_origins.update(variable.value.origins)
            key = variable.key or variable.name
            yield from _value_secrets(node, variable.name, key, variable.value)
    yield from _setting_secrets(node, variable_origins)
    yield from _jaas_file_secrets(node)
    yield from _command_secrets(node)


def _setting_secrets(node: Node, variable_origins: set[Origin]) -> Iterator[Secret]:
    """Yield the secrets that no variable sets, with only the first of an image's defaults."""
    secrets: list[Secret] = []
    for key, value in node.settings.items():
        if is_sensitive(key) and variable_origins.isdisjoint(value.origins):
            secrets += _value_secrets(node, key, key, value)
    defaults = [secret for secret in secrets if secret.value.is_default]
    for secret in secrets:
        if secret not in defaults[1:]:
            yield secret


def _jaas_file_secrets(node: Node) -> Iterator[Secret]:
    content = node.jaas.or_else("")
    credentials: list[_Credential] = []
    for module in chain.from_iterable(jaas.sections(content).values()):
        credentials += _login_module_secrets(module.options)
    yield from _text_secrets(node, _JAAS_FILE, node.jaas, credentials)


def _command_secrets(owner: Node | RelatedService) -> Iterator[Secret]:
    """Yield the passwords (`password="…"`) in a container's entrypoint and command."""
    container = owner.container
    if container is None:
        return
    commands = {"the entrypoint": container.entrypoint, "the command": container.command}
    for name, command in commands.items():
        passwords = _PASSWORD_IN_COMMAND.findall(command.or_else(""))
        credentials = [_Credential("", password) for password in passwords]
        yield from _text_secrets(owner, name, command, credentials)


def _text_secrets(
    owner: Node | RelatedService, name: str, text: Value[str], candidates: Iterable[_Credential]
) -> Iterator[Secret]:
    """Yield the secrets in a text, and mark the whole text as sensitive."""
    parts = tuple(part for part in dict.fromkeys(candidates) if _is_secret(part.secret))
    if parts:
        yield Secret(name, text.origins[0], owner=owner, value=text.as_secret(), parts=parts)


def _service_secrets(service: RelatedService) -> Iterator[Secret]:
    """Yield the secrets of a related service, which it needs to connect to the cluster."""
    variables = service.container.variables if service.container else ()
    names_by_origins = {variable.value.origins: variable.name for variable in variables}
    for key, value in service.settings.items():
        if is_sensitive(key):
            name = names_by_origins.get(value.origins, key)
            yield from _value_secrets(service, name, key, value)
    if service.role == "init":
        yield from _command_secrets(service)
    if service.role in _ROLES_MATCHED_BY_VARIABLE_NAME:
        yield from _unmapped_variable_secrets(service)


def _unmapped_variable_secrets(service: RelatedService) -> Iterator[Secret]:
    """Yield the secrets in variables for Kafka that are not among the service's settings."""
    if service.container is None:
        return
    setting_origins = {value.origins for value in service.settings.values()}
    for variable in service.container.variables:
        name = variable.name
        is_setting = variable.value.origins in setting_origins
        if _KAFKA_VARIABLE.search(name) and _may_hold_secret(name) and not is_setting:
            yield from _value_secrets(service, name, name, variable.value)


def _may_hold_secret(variable: str) -> bool:
    return is_sensitive(variable) or variable.endswith("_OPTS")


def _value_secrets(
    owner: Node | RelatedService, name: str, key: str, value: Value[str]
) -> Iterator[Secret]:
    """Yield the secret in `value`, unless it is a placeholder.

    An externally supplied secret is included only if it is easy to guess.
    """
    if not value.is_known:
        return
    parts = tuple(part for part in _candidate_secrets(key, value.data) if _is_secret(part.secret))
    is_guessable = any(_is_guessable(user, password) for user, password in parts)
    if value.provenance is Provenance.SUPPLIED and not is_guessable:
        return
    if parts:
        location = value.origins[0] if value.origins else owner.anchor
        yield Secret(name, location, owner=owner, value=value, parts=parts)


def _candidate_secrets(key: str, text: str) -> Iterator[_Credential]:
    """Yield the users and their secrets in `text`, the value of the setting `key`."""
    dotted_key = key.lower().replace("_", ".")
    if dotted_key.endswith("jaas.config"):
        for module in jaas.modules(text):
            yield from _login_module_secrets(module.options)
    elif dotted_key.endswith("opts"):
        for match in _SECRET_IN_JVM_OPTIONS.finditer(text):
            yield _Credential("", match[1].strip("\"'"))
    elif dotted_key.endswith("user.info"):
        user, _, secret = text.partition(":")
        yield _Credential(user, secret)
    elif dotted_key.endswith(("passwords", "passwords.file")):
        for secret in _LIST_SEPARATOR.split(text):
            yield _Credential("", secret)
    elif not dotted_key.endswith(_CERTIFICATE_SUFFIXES):
        yield _Credential("", text)


def _login_module_secrets(options: dict[str, str]) -> Iterator[_Credential]:
    for option, secret in options.items():
        if option.startswith("user_"):
            yield _Credential(option.removeprefix("user_"), secret)
        elif is_sensitive(option):
            yield _Credential(options.get("username", ""), secret)


def _is_secret(text: str) -> bool:
    stripped = text.strip()
    if stripped.lower() in _FILLERS or _MASK.match(stripped) or _PATH.match(stripped):
        return False
    return placeholder(stripped) is None and not _BITNAMI_TOKEN.fullmatch(stripped)


@fact
def is_written(secret: Secret) -> Value[bool]:
    """Return whether the secret is a literal in the repository, not a default or a variable."""
    origins = secret.value.origins
    if is_in_jaas_file(secret):
        origins = origins[-1:]  # The others are the options that refer to the file.
    is_explicit = secret.value.provenance is Provenance.EXPLICIT
    if is_explicit and any(is_piped(origin.path) for origin in origins):
        return unknown(phrase("security.piped-secret"), *origins)
    return known(is_explicit, *origins)


def _is_guessable(user: str, password: str) -> bool:
    if password.lower() in _WELL_KNOWN_PASSWORDS:
        return True
    # The JAAS examples in Kafka's documentation use "admin-secret" and "alice-secret".
    return bool(user) and password in (user, f"{user}-secret")


@fact
def is_well_known(secret: Secret) -> Value[bool]:
    """Return whether the secret is a well-known password, or can be guessed from the user name."""
    is_guessable = any(_is_guessable(user, password) for user, password in secret.parts)
    value = secret.value
    return Value(is_guessable, value.origins, value.provenance, value.reason)


@fact
def is_in_jaas_file(secret: Secret) -> bool:
    """Return whether the secret is in a JAAS file, where Kafka resolves no config providers."""
    return secret.name == _JAAS_FILE


@fact
def protects_store(secret: Secret) -> bool:
    """Return whether the secret is the password of a keystore, a truststore or a private key."""
    return bool(_STORE_PASSWORD_NAME.search(secret.name))


@fact
def is_for_database(secret: Secret) -> bool:
    """Return whether the secret is the password of a database, which gives no access to Kafka."""
    return not isinstance(secret.owner, Node) and bool(_DATABASE_NAME.search(secret.name))


@fact
def variable(secret: Secret) -> Value[str]:
    """Return the environment variable that holds it; absent if it is set elsewhere."""
    owner = secret.owner
    container = owner.container if isinstance(owner, Node | RelatedService) else None
    is_variable = container and any(entry.name == secret.name for entry in container.variables)
    return known(secret.name, secret.anchor) if is_variable else absent(secret.anchor)


@fact
def variable_reference(secret: Secret) -> Value[str]:
    """Return the Compose syntax that takes its variable from the environment."""
    return variable(secret).map(lambda name: f"${{{name}}}")
