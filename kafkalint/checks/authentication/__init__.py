"""Checks of SASL mechanisms, JAAS configurations, users, OAuth tokens and readable secrets.

Kafka: KafkaConfig.validateValues and JaasContext.loadServerContext.

The well-known passwords are from the documentation of Kafka (admin-secret, alice-secret) and
Confluent, the images of Bitnami and Lenses, Java's keystores (changeit), and lists of common
passwords.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain, product
from posixpath import basename
from typing import Final, NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Origin,
    Provenance,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    is_piped,
    known,
    negate,
    unknown,
)
from kafkalint.knowledge import jaas, versions
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model import Cluster, Container, Listener, Node, RelatedService, Secret
from kafkalint.model.facts import fact, subject, tokens
from kafkalint.model.facts.authentication import (
    CONTROLLER_MECHANISM,
    HANDLER,
    INTER_BROKER_MECHANISM,
    jaas_file,
    lists_users_in_jaas,
    login_modules,
    mechanisms,
    rejected_user,
)
from kafkalint.model.facts.listeners.resolution import controller_listener_names, listeners
from kafkalint.model.facts.nodes import (
    brokers,
    controllers,
    depends_on_version,
    is_fully_described,
    is_kraft,
    runs,
)
from kafkalint.model.facts.quorum import has_static_voters, quorum
from kafkalint.model.facts.releases import exact_release, possible_releases
from kafkalint.model.facts.settings import effective, effective_for, is_set
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import is_placeholder, may_set_option, placeholder

_KAFKA_TOOL = regex(
    r"kafka-(?:acls|broker-api-versions|cluster|configs|console-(?:consumer|producer)"
    r"|metadata-quorum|server-start|storage|topics)(?:\.sh)?"
)
_PASSWORD_LOGIN_MODULES = frozenset({"PlainLoginModule", "ScramLoginModule"})
_MECHANISM_PREFIXES = ("SCRAM", "OAUTH", "SASL")
_LOGIN_MODULES = {
    "GSSAPI": "Krb5LoginModule",
    "OAUTHBEARER": "OAuthBearerLoginModule",
    "PLAIN": "PlainLoginModule",
    "SCRAM-SHA-256": "ScramLoginModule",
    "SCRAM-SHA-512": "ScramLoginModule",
}
_QUOTED_OPTION = regex(r"""=\s*+(?:"[^"]*+"|'[^']*+')""")
# Keys with other prefixes configure the clients of plugins, such as a metrics reporter.
_BROKER_JAAS_PREFIXES = ("listener", "sasl.", *map(str.lower, _LOGIN_MODULES))

_FORMATTING_IMAGES = ("cp-kafka", "cp-server", "apache-kafka", "apache-kafka-native")
"""Images that format the storage of a KRaft node at its first start."""
_START_SCRIPT_DIRECTORY = "/docker"

_CLAIMS = ("issuer", "audience")
_CLAIMS_REQUIRED_SINCE = (4, 4)
"""The first version whose BrokerJwtValidator needs the expected claims (CVE-2026-110952)."""
_UNKNOWN_JVM_OPTIONS = phrase("security.jvm-options-unknown")
_ALLOWED_URLS_PROPERTY = "org.apache.kafka.sasl.oauthbearer.allowed.urls"

_CLIENT_AUTH: Final = "ssl.client.auth"

_KNOWN_MECHANISMS = frozenset(_LOGIN_MODULES)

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


@check
def sasl_config(listener: Listener) -> Problems:
    """Yield the errors that prevent SASL authentication, except on managed platforms."""
    if listener.node.cluster.managed is not None:
        return
    misspelt = list(_misspelt_mechanisms(listener))
    invalid = list(_invalid_jaas(listener))
    yield from misspelt
    yield from invalid
    if misspelt:
        return
    disabled = [
        *_disabled_mechanism(listener, listener.is_inter_broker, INTER_BROKER_MECHANISM),
        *_disabled_mechanism(listener, listener.is_controller, CONTROLLER_MECHANISM),
    ]
    yield from disabled
    yield from _scram_credentials(listener)
    if invalid:
        return
    yield from _plain_users(listener)
    # Mechanisms that are about to be replaced need no JAAS configuration.
    has_disabled_mechanism = any(isinstance(result, Problem) for result in disabled)
    is_replaced = has_disabled_mechanism and _fix_replaces_mechanisms(listener)
    if not runs(listener.node) and not is_replaced:
        yield from _missing_jaas(listener)


def _fix_replaces_mechanisms(listener: Listener) -> bool:
    if mechanisms(listener).is_default:
        return True
    return bool(_mechanisms_to_enable(listener) or _mechanism_of_jaas_entry(listener))


def _mechanism_problem(
    code: str, origins: Iterable[Origin], listener: Listener, mechanism: object, item: str = ""
) -> Problem:
    """Return a problem with the settings that make the mechanisms match the JAAS configuration."""
    return Problem(
        code,
        origins,
        item,
        mechanism=mechanism,
        for_listener=_mechanisms_to_enable(listener),
        for_node=_mechanism_of_jaas_entry(listener),
        for_brokers=_corrected_inter_broker_mechanism(listener),
    )


def _misspelt_mechanisms(listener: Listener) -> Problems:
    enabled = mechanisms(listener)
    for name in enabled.or_else(()):
        if name in _KNOWN_MECHANISMS:
            continue
        # Names unlike those of Kafka may belong to a plugin.
        if name.upper() in _KNOWN_MECHANISMS or name.upper().startswith(_MECHANISM_PREFIXES):
            yield _mechanism_problem("mechanism-unknown", enabled.origins, listener, name, name)


def _disabled_mechanism(listener: Listener, is_used: Value[bool], key: str) -> Problems:
    """Yield a problem if nodes connect to the listener with a mechanism that it does not enable.

    Args:
        listener: The listener that accepts the connections.
        is_used: Whether nodes use the listener for the connections that `key` configures.
        key: The setting with the inter-broker or the controller mechanism.
    """
    if not is_used.is_known:
        yield is_used
        return
    if not is_used.data:
        return
    used = effective(listener.node, key)
    enabled = mechanisms(listener)
    if used.is_unknown:
        yield used
    elif enabled.is_unknown:
        yield enabled
    elif used.is_known and used.data not in enabled.data:
        explicit = [value for value in (used, enabled) if not value.is_default]
        origins = all_origins(explicit or (used, enabled))
        yield _mechanism_problem("mechanism-not-enabled", origins, listener, used, key)


def _invalid_jaas(listener: Listener) -> Problems:
    for key, value in listener.node.settings.items():
        is_for_listener = key.startswith(listener.prefix) and key.endswith("sasl.jaas.config")
        if is_for_listener and value.is_known and _has_syntax_error(value.data):
            yield Problem("jaas-invalid", value.origins, key)

    file = jaas_file(listener.node)
    if file.is_known and _is_sasl(listener):
        for section, body in jaas.bodies(file.data):
            if _has_syntax_error(body):
                yield Problem("jaas-invalid", file.origins, section)


def _has_syntax_error(jaas_entry: str) -> bool:
    # A placeholder in a quoted option supplies only that value. Any other may supply syntax.
    if not jaas_entry.strip() or placeholder(_QUOTED_OPTION.sub("=", jaas_entry)):
        return False
    return not jaas.is_valid(jaas_entry)


def _is_sasl(listener: Listener) -> bool:
    return str(listener.protocol.or_else("")).startswith("SASL")


def _missing_jaas(listener: Listener) -> Problems:
    """Yield the enabled mechanisms that have no JAAS entry, or one for another mechanism."""
    enabled = mechanisms(listener)
    if configured := _mechanisms_to_enable(listener):
        origins = all_origins([*_listener_jaas_settings(listener).values(), enabled])
        yield _mechanism_problem("jaas-mechanism-differs", origins, listener, configured)
        return
    for mechanism in enabled.need():
        modules = login_modules(listener, mechanism)
        if modules.is_absent:
            yield _missing_jaas_entry(listener, mechanism)
        elif modules.is_unknown:
            yield _ignored_jaas_entry(listener, mechanism) or modules
        elif mechanism == "GSSAPI" and _are_for_passwords(modules.data):
            settings = listener.node.settings.items()
            intended = [value for key, value in settings if key.startswith("sasl.enabled.")]
            origins = all_origins([*intended, enabled])
            module_name = modules.data[0].short
            yield _mechanism_problem("jaas-mechanism-differs", origins, listener, module_name)


def _missing_jaas_entry(listener: Listener, mechanism: str) -> Problem:
    enabled = mechanisms(listener)
    file = jaas_file(listener.node)
    sections = tuple(jaas.sections(file.or_else("")))
    if sections:
        return Problem("jaas-section-missing", all_origins([file, enabled]), sections=sections)
    key = _jaas_key(listener, mechanism)
    return Problem("jaas-missing", enabled.origins, mechanism, key=key, enabled=enabled)


def _ignored_jaas_entry(listener: Listener, mechanism: str) -> Problem | None:
    """Return a problem if the only visible entry for a mechanism has a key that Kafka ignores."""
    node = listener.node
    expected_key = _jaas_key(listener, mechanism)
    if expected_key in node.settings or node.incomplete_reason or _refers_to_jaas_file(node):
        return None
    if mechanism not in _LOGIN_MODULES:
        return None
    for key in _ignored_jaas_keys(node):
        entry = node.settings[key]
        text = entry.or_else("")
        if _LOGIN_MODULES[mechanism] in text or is_placeholder(text):
            return Problem("jaas-key-ignored", entry.origins, key, key=expected_key)
    return None


def _ignored_jaas_keys(node: Node) -> list[str]:
    """Return the JAAS keys that lack the lower-case names of a listener and of a mechanism."""
    names = [listener.name for listener in listeners(node)]
    if "?" in names or any(map(placeholder, names)):
        return []
    names += controller_listener_names(node).or_else(())
    valid_keys = {
        f"listener.name.{name}.{mechanism}.sasl.jaas.config".lower()
        for name, mechanism in product(names, _KNOWN_MECHANISMS)
    }
    keys = [key for key in node.settings if key.endswith("jaas.config") and key not in valid_keys]
    return [key for key in keys if key.lower().startswith(_BROKER_JAAS_PREFIXES)]


def _refers_to_jaas_file(node: Node) -> bool:
    may_be_in_options = any(may_set_option(option, "login.config") for option in node.jvm_options)
    return may_be_in_options or not node.jaas.is_absent


def _are_for_passwords(modules: tuple[LoginModule, ...]) -> bool:
    return bool(modules) and all(module.short in _PASSWORD_LOGIN_MODULES for module in modules)


def _jaas_key(listener: Listener, mechanism: str) -> str:
    return f"{listener.prefix}{mechanism.lower()}.sasl.jaas.config"


def _mechanism_of_jaas_entry(listener: Listener) -> str:
    """Return PLAIN if only GSSAPI is enabled but its JAAS entry is for PLAIN, else ""."""
    if _listener_jaas_settings(listener) or mechanisms(listener).or_else(()) != ("GSSAPI",):
        return ""
    module_names = {module.short for module in login_modules(listener, "GSSAPI").or_else(())}
    return "PLAIN" if module_names == {"PlainLoginModule"} else ""


def _listener_jaas_settings(listener: Listener) -> dict[str, Value[str]]:
    """Return the listener's `sasl.jaas.config` settings by mechanism."""
    by_mechanism = {}
    for mechanism in sorted(_KNOWN_MECHANISMS):
        key = _jaas_key(listener, mechanism)
        if key in listener.node.settings:
            by_mechanism[mechanism] = listener.node.settings[key]
    return by_mechanism


def _may_have_jaas_file(node: Node, enabled: Value[tuple[str, ...]]) -> bool:
    """Return whether a JAAS file may configure the enabled mechanisms."""
    if node.container is not None or node.incomplete_reason or not node.jaas.is_absent:
        return not jaas_file(node).is_absent
    # Outside containers, some JVM options are not visible. A JAAS entry in the settings is assumed
    # to be the intended one, unless an option refers to a file or Kerberos is enabled explicitly.
    if _refers_to_jaas_file(node):
        return True
    return not enabled.is_default and "GSSAPI" in enabled.data


def _mechanisms_to_enable(listener: Listener) -> tuple[str, ...]:
    """Return the mechanisms with a JAAS configuration, if no enabled mechanism has one."""
    configured = tuple(_listener_jaas_settings(listener))
    enabled = mechanisms(listener)
    if not enabled.is_known or any(name in enabled.data for name in configured):
        return ()
    if _may_have_jaas_file(listener.node, enabled):
        return ()
    return configured


def _corrected_inter_broker_mechanism(listener: Listener) -> str:
    """Return a replacement for an inter-broker mechanism that is not enabled, or ""."""
    used = effective(listener.node, INTER_BROKER_MECHANISM)
    enabled = _mechanisms_to_enable(listener) or mechanisms(listener).or_else(())
    if not listener.is_inter_broker.is_true or not used.is_known or used.data in enabled:
        return ""
    return next((name for name in _listener_jaas_settings(listener) if name in enabled), "")


def _scram_credentials(listener: Listener) -> Problems:
    """Yield the reason why the listener can never have SCRAM credentials."""
    if problem := _controller_scram(listener) or _unsupported_scram(listener):
        yield problem
    elif _starts_without_users(listener.node):
        broker_listeners = [
            other for other in listeners(listener.node) if not other.is_controller.is_true
        ]
        if broker_listeners and all(map(_has_only_scram, broker_listeners)):
            yield Problem("scram-user-missing", mechanisms(listener).origins)


def _controller_scram(listener: Listener) -> Problem | None:
    """Return a problem if the voters of a static quorum authenticate each other with SCRAM."""
    node = listener.node
    if not listener.is_controller.is_true:
        return None
    used = effective(node, CONTROLLER_MECHANISM)
    if not _is_built_in_scram(listener, str(used.known_part)):
        return None
    # A dynamic quorum can start with one voter, which then passes the credentials on.
    if not has_static_voters(node):
        return None
    voters = quorum(node.cluster)
    if voters is None or voters.size.or_else(1) <= 1:
        return None
    return Problem("controller-scram", used.origins, mechanism=used.known_part)


def _unsupported_scram(listener: Listener) -> Problem | None:
    """Return a problem if the listener depends on SCRAM, which KRaft mode supports since 3.5."""
    node = listener.node
    enabled = mechanisms(listener)
    lacks_scram = versions.at_least(node.version, "3.5").is_false and is_kraft(node).is_true
    if not lacks_scram or not enabled.or_else(()):
        return None

    inter_broker = effective(node, INTER_BROKER_MECHANISM)
    is_explicit = not inter_broker.is_default and listener.is_controller.is_false
    needed = enabled.data
    if listener.is_inter_broker.is_true or is_explicit:
        needed = (str(inter_broker.known_part),)
    if not all(_is_built_in_scram(listener, name) for name in needed):
        return None
    origins = inter_broker.origins if enabled.is_default and is_explicit else enabled.origins
    return Problem(
        "scram-unsupported", origins, mechanism=needed[0], version=node.version.or_else(None)
    )


def _starts_without_users(node: Node) -> bool:
    """Return whether the node has no SCRAM users, which its controllers store, at first start."""
    cluster = node.cluster
    has_all_nodes = not cluster.gaps.unknown_nodes_reason or is_fully_described(cluster)
    if not has_all_nodes or not controllers(cluster):
        return False
    return all(map(_is_formatted_without_users, (node, *controllers(cluster))))


def _is_formatted_without_users(node: Node) -> bool:
    container = node.container
    if container is None or container.image is None or not is_kraft(node).is_true:
        return False
    if container.image.family not in _FORMATTING_IMAGES or _may_customize_start(container):
        return False
    return not _may_add_users(node)


def _may_customize_start(container: Container) -> bool:
    if container.is_built or not container.command.is_absent or not container.entrypoint.is_absent:
        return True
    for mount in container.mounts:
        if not mount.target.is_known or _START_SCRIPT_DIRECTORY in mount.target.data:
            return True
    return False


def _may_add_users(node: Node) -> bool:
    # The other services run a known program, which at most logs in.
    jobs = [service for service in node.cluster.related_services if service.role == "init"]
    owners: list[Node | RelatedService] = [*node.cluster.nodes, *jobs]
    for owner in owners:
        if owner.container is None:
            continue
        parts = (owner.container.entrypoint, owner.container.command)
        if any(part.is_unknown for part in parts):
            return True
        commands = shell.commands(" ".join(part.or_else("") for part in parts))
        if any(map(_may_add_user, commands)):
            return True
        if isinstance(owner, RelatedService) and any(map(_runs_custom_program, commands)):
            return True
    return False


def _runs_custom_program(command: shell.Command) -> bool:
    is_file = "/" in command.program and not command.program.startswith(("/bin/", "/usr/bin/"))
    return is_file and not _KAFKA_TOOL.fullmatch(basename(command.program))


def _may_add_user(command: shell.Command) -> bool:
    """Return whether a command may pass SCRAM credentials to a tool, or runs an unknown script.

    Kafka: `--add-scram` or `-S` of StorageTool, and `--add-config` of ConfigCommand.
    """
    names = [basename(word) for word in command.words]
    if any(name.endswith((".sh", ".py")) and not _KAFKA_TOOL.fullmatch(name) for name in names):
        return True
    options = {word.partition("=")[0] for word in command.words}
    if "format" in options and not options.isdisjoint(("--add-scram", "-S")):
        return True
    if "--add-config" in options:
        return "SCRAM-SHA-" in command.text or "$" in command.text
    return "--add-config-file" in options or command.is_unparsed


def _has_only_scram(listener: Listener) -> bool:
    enabled = mechanisms(listener).or_else(())
    if not _is_sasl(listener) or not enabled:
        return False
    return all(_is_built_in_scram(listener, name) for name in enabled)


def _is_built_in_scram(listener: Listener, mechanism: str) -> bool:
    """Return whether the mechanism is SCRAM without a custom callback handler."""
    if not mechanism.startswith("SCRAM"):
        return False
    handler = effective_for(listener, HANDLER, mechanism)
    return handler.is_absent or handler.or_else(None) == ""


def _plain_users(listener: Listener) -> Problems:
    """Yield a problem if the listener's list of PLAIN users is empty or rejects the brokers."""
    if effective_for(listener, HANDLER, "PLAIN").get():
        return
    modules = login_modules(listener, "PLAIN")
    has_only_plain = (
        mechanisms(listener).or_else(()) == ("PLAIN",)
        and modules.is_known
        and all(module.short == "PlainLoginModule" for module in modules.data)
    )
    if has_only_plain and lists_users_in_jaas(listener).is_false:
        yield Problem("plain-users-missing", modules.origins)
    else:
        yield from _rejected_broker_user(listener, modules)


def _rejected_broker_user(listener: Listener, modules: Value[tuple[LoginModule, ...]]) -> Problems:
    node = listener.node
    uses_plain = effective(node, INTER_BROKER_MECHANISM).or_else("") == "PLAIN"
    if not uses_plain or not listener.is_inter_broker.is_true:
        return
    # One JAAS entry has both the broker's credentials and the users that it accepts.
    rejected = rejected_user(client=modules.or_else(()), server=modules.or_else(()))
    if rejected is None:
        return
    # A single KRaft broker connects to itself only for transactions.
    if is_kraft(node).is_false or len(brokers(node.cluster)) != 1:
        user, is_listed = rejected
        yield Problem("broker-user-rejected", modules.origins, user=user, is_listed=is_listed)


@check
def token_verification(listener: Listener) -> Problems:
    """Yield a problem if the listener accepts unsigned tokens or its validator cannot start."""
    accepts_unsigned = tokens.accepts_unsigned_tokens(listener)
    if accepts_unsigned.need():
        yield _unsigned_tokens(listener, accepts_unsigned.origins)
        return
    # A platform that chooses the handler also writes its settings.
    is_chosen_by_user = not tokens.token_handler(listener).is_default
    if tokens.has_jwt_handler(listener) and is_chosen_by_user and not listener.node.is_up.is_true:
        yield from _validator_startup_errors(listener)


def _unsigned_tokens(listener: Listener, origins: tuple[Origin, ...]) -> Problem:
    if not tokens.has_jwt_handler(listener):
        return Problem("unsigned-tokens", origins)
    if tokens.validator_class(listener).or_else(None) == tokens.CLIENT_VALIDATOR:
        return Problem("client-validator", origins)
    release = exact_release(listener.node).map(versions.plain_release)
    url = tokens.oauth_setting(listener, tokens.JWKS_URL)
    code = "signing-keys-ignored" if url.is_unknown or url.get() else "signing-keys-missing"
    return Problem(code, origins, release=release)


def _validator_startup_errors(listener: Listener) -> Problems:
    node = listener.node
    origins = tokens.token_handler(listener).origins
    releases = possible_releases(node)
    validations = {tokens.token_validation(listener, release) for release in releases}
    if validations == {"handler-missing"}:
        yield Problem("handler-removed", origins)
        return

    missing = [_missing_oauth_settings(listener, release) for release in releases]
    if all(missing):
        yield Problem("settings-missing", origins, keys=missing[0])
    elif any(missing) or "handler-missing" in validations:
        yield depends_on_version(node).at(origins)
    if "verified" in validations:
        yield from _blocked_key_url(listener)


def _missing_oauth_settings(listener: Listener, release: str) -> list[str]:
    """Return the keys without which Kafka's validator does not start on a release."""
    validation = tokens.token_validation(listener, release)
    if validation not in ("verified", "url-missing"):
        return []
    missing = [tokens.JWKS_URL] if validation == "url-missing" else []
    if versions.release_numbers(release) < _CLAIMS_REQUIRED_SINCE:
        return missing
    for claim in _CLAIMS:
        key = f"sasl.oauthbearer.expected.{claim}"
        expected = tokens.oauth_setting(listener, key)
        is_expected = tokens.is_given(listener, key) if expected.is_unknown else expected.get()
        waiver = tokens.oauth_setting(listener, f"sasl.oauthbearer.allow.unverified.{claim}")
        if not is_expected and not waiver.get():
            missing.append(key)
    return missing


def _blocked_key_url(listener: Listener) -> Problems:
    """Yield a problem if the JWKS URL lacks the system property that allows it since Kafka 4.0."""
    node = listener.node
    url = tokens.oauth_setting(listener, tokens.JWKS_URL)
    if not str(url.known_part).startswith("http"):
        return
    needs_property = versions.at_least(node.version, "4.0")
    is_blocked = all_of([url.map(bool), needs_property, negate(_has_allowed_urls(node))])
    if is_blocked.need():
        yield Problem("jwks-url-not-allowed", is_blocked.origins)


def _has_allowed_urls(node: Node) -> Value[bool]:
    has_property = any_of(
        [option.map(lambda text: _ALLOWED_URLS_PROPERTY in text) for option in node.jvm_options]
    )
    if has_property.is_true:
        return has_property
    for option in node.jvm_options:
        if may_set_option(option, _ALLOWED_URLS_PROPERTY):
            return unknown(_UNKNOWN_JVM_OPTIONS, *option.origins)
    has_all_options = not node.container.is_built if node.container else node.has_all_jvm_options
    if node.incomplete_reason or not has_all_options:
        return unknown(_UNKNOWN_JVM_OPTIONS, node.anchor)
    return has_property


@fact
def ignores_client_auth(node: Node) -> Value[bool]:
    """Return whether ssl.client.auth is set but ignored, as all TLS listeners use SASL_SSL."""
    if not is_set(node, _CLIENT_AUTH):
        return known(False, node.anchor)
    client_auth = effective(node, _CLIENT_AUTH)
    is_enabled = str(client_auth.get()).lower() in ("required", "requested")
    has_ssl_listener = any(listener.protocol.or_else("") == "SSL" for listener in listeners(node))
    if not is_enabled or has_ssl_listener:
        return known(False, node.anchor)

    sasl_listeners = [
        listener for listener in listeners(node) if listener.protocol.need() == "SASL_SSL"
    ]
    has_listener_setting = any(
        listener.prefix + _CLIENT_AUTH in node.settings for listener in sasl_listeners
    )
    return known(bool(sasl_listeners) and not has_listener_setting, *client_auth.origins)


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
